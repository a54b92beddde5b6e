// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/nodes.h"
#include "net/orderedwatch.h"
#include "rules/versionrule.h"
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

/// Follows an application and its rollout for a VersionRule, and carries out its decisions: runs --verify, and writes
/// the file.
class ApplicationWatch
{
public:
    /// Returns the variables that the program would get with this configuration, or nothing if they are not known yet.
    using Variables = std::function<std::optional<std::vector<std::string>>(const ApplicationWatch &, const Offer &)>;

    /// changed: called if apply() may have something to do, or the refusal may have changed.
    ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                     const RunOptions &options, Variables variables, std::function<void()> changed);

    void start();
    /// The program has ended for good. Leaves no candidate in the file.
    void finish() { m_copy.restoreGoodFile(); }
    /// Handles SIGCHLD.
    void collectVerification();

    /// Makes the chosen version the current one, and writes the file. Returns why this failed.
    /// isStart: the program starts next, so it also needs a configuration that has not changed.
    std::optional<Error> apply(bool isStart);

    /// Refuses the candidate that the program may still be running, so that apply() goes back to the good version.
    /// Returns false if there is none.
    bool refuseTriedCandidate(RefusedVersion refusal);

    [[nodiscard]] const VersionRule &rule() const { return m_rule; }
    [[nodiscard]] bool isAvailable() const { return m_rule.chosen() != nullptr; }
    [[nodiscard]] const std::string &path() const { return m_path; }

private:
    void receive(const HttpResponse &response);
    void receiveDocument(const std::string &text);
    void useLocalCopy(const std::string &reason);
    void choose();
    void verify(const SharedOffer &offer);
    void processVerification(std::optional<RefusedVersion> refusal);
    void processAccepted(const Offer &offer);
    void refuseApplication(const RefusedVersion &refusal);
    void refuseCandidate(const RefusedVersion &refusal);
    [[nodiscard]] std::optional<Error> write(bool isStart);

    std::string m_path; ///< "/app/NAME"
    bool m_hasFile;
    const RunOptions &m_options;
    Variables m_variables;
    std::function<void()> m_changed;
    VersionRule m_rule;
    OrderedWatch m_watch;
    LocalCopy m_copy;
    std::optional<CandidateWatch> m_rollout;
    std::optional<Verifier> m_verifier;
    Timer m_verifyAgain;
    SharedOffer m_inVerification;
};

} // namespace nesoi
