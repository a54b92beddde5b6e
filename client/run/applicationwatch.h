// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/nodes.h"
#include "net/orderedwatch.h"
#include "run/candidatewatch.h"
#include "run/localcopy.h"
#include "run/run.h"
#include "run/verifier.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// Follows an application and its rollout for `nesoi run`, and chooses the version that the program gets.
///
/// That is the candidate of a rollout, or else the good version: the last one of the application that was not refused.
class ApplicationWatch
{
public:
    /// Returns the variables that the program would get with this configuration, or nothing if they are not known yet.
    using Variables = std::function<std::optional<std::vector<std::string>>(const ApplicationWatch &, const Offer &)>;

    /// changed: called if apply() may have something to do, or refusal() may have changed.
    ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                     const RunOptions &options, Variables variables, std::function<void()> changed);

    void start();
    /// The program has ended for good. Leaves no candidate in the file.
    void finish() { m_copy.restoreGoodFile(); }
    /// Handles SIGCHLD.
    void collectVerification();

    /// Returns whether two versions differ for the program.
    [[nodiscard]] bool differ(const Offer &a, const Offer &b) const;
    /// Returns whether apply() changes something for the program.
    [[nodiscard]] bool hasChanged() const { return !m_current || differ(*m_chosen, *m_current); }

    /// Makes the chosen version the current one, and writes the file. Returns why this failed.
    /// isStart: the program starts next, so it also needs a configuration that has not changed.
    std::optional<Error> apply(bool isStart);

    /// Refuses the candidate that the program may still be running, so that apply() goes back to the good version.
    /// Returns false if there is none.
    bool refuseTriedCandidate(RefusedVersion refusal);

    [[nodiscard]] bool isAvailable() const { return m_chosen != nullptr; }
    /// Returns the version that the program will probably get next, or null.
    [[nodiscard]] const SharedOffer &expected() const { return m_chosen ? m_chosen : m_unverified; }
    /// Returns null before the first apply().
    [[nodiscard]] const SharedOffer &current() const { return m_current; }
    /// Returns whether the current version is a candidate that is not refused.
    [[nodiscard]] bool isTrying() const;
    /// Returns what the host reports.
    [[nodiscard]] std::optional<RefusedVersion> refusal() const;
    [[nodiscard]] const std::string &path() const { return m_path; }

private:
    void receive(const HttpResponse &response);
    void receiveDocument(const std::string &text);
    void useLocalCopy(const std::string &reason);
    void choose();
    [[nodiscard]] SharedOffer usableCandidate() const;
    [[nodiscard]] bool needsVerification(const Offer &offer) const;
    void verify(const SharedOffer &offer);
    void processVerification(std::optional<RefusedVersion> refusal);
    void accept(SharedOffer offer);
    void refuseApplication(RefusedVersion refusal);
    void refuseCandidate(RefusedVersion refusal);
    [[nodiscard]] std::optional<Error> write(bool isStart);
    void noteTrial(bool isStart);

    std::string m_path; ///< "/app/NAME"
    bool m_hasFile;
    const RunOptions &m_options;
    Variables m_variables;
    std::function<void()> m_changed;
    OrderedWatch m_watch;
    LocalCopy m_copy;
    std::optional<CandidateWatch> m_rollout;
    std::optional<Verifier> m_verifier;
    Timer m_verifyAgain;

    SharedOffer m_application; ///< The last one that a node has sent
    SharedOffer m_unverified; ///< m_application, until it is accepted or refused
    SharedOffer m_inVerification;
    SharedOffer m_good;
    SharedOffer m_acceptedCandidate;
    SharedOffer m_chosen;
    SharedOffer m_current;
    std::optional<RefusedVersion> m_applicationRefusal;
    std::optional<RefusedVersion> m_candidateRefusal;
    std::string m_triedVersion; ///< Of the last candidate that the program got
    Clock::time_point m_trialEnd; ///< Until then, the program may be running m_triedVersion.
};

} // namespace nesoi
