// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// Decides which version of an application the program gets, and which one is blamed if the program fails. It has no
/// I/O and no clock.
///
/// The program gets the candidate of a rollout, or else the good version: the last one of the application that was not
/// refused. A version is first *accepted*, by --verify if there is one, then *chosen*, and *current* once the program
/// has it. Versions are compared by their names, which are times.
///
/// Call choose() after the events that bring a version or the result of a verification.
class VersionRule
{
public:
    using Time = std::chrono::steady_clock::time_point;

    struct Options {
        bool usesFile = false; ///< The program gets the bytes of the file.
        bool usesValues = false; ///< The program gets the values, as variables.
        bool verifies = false; ///< A new configuration must be verified or rendered before it is accepted.
        std::chrono::seconds reloadTime{}; ///< How long a running program may keep a version that was replaced
    };

    struct Choice {
        std::vector<SharedOffer> accepted; ///< The versions that choose() has accepted without a verification
    };

    explicit VersionRule(Options options);

    // Where versions come from

    /// A node has sent this version of the application. It is refused at once if it has a failure.
    void setApplication(SharedOffer application);
    /// The same for a version whose rollout had waves. If it would change a running program, it isDeferred().
    void deferApplication(SharedOffer application);
    /// The turn for the deferred application has come. trial: that as a candidate. If it passes, call setApplication().
    void tryDeferred(SharedOffer trial);
    /// base: the version of the application that the rollout changes. candidate: null unless this host is to try it.
    void setRollout(std::string base, SharedOffer candidate);
    /// Makes the configuration of the last run the good version. Call it only if there is no good version.
    void setLocalCopy(SharedOffer copy);
    /// The nodes were restored to an older version, on which their rollouts build. kept: stays the good version.
    void keepAfterRecovery(SharedOffer kept, std::string restoredVersion);

    [[nodiscard]] Choice choose();

    // What has become of a version

    /// --verify has succeeded.
    void accept(SharedOffer offer);
    /// --verify has refused the application. Returns false if it has refused this version before.
    bool refuseApplication(RefusedVersion refusal);
    /// Returns to the good version if this candidate is chosen. Returns false if the refusal is known or outdated.
    bool refuseCandidate(RefusedVersion refusal);
    /// The program also fails without the refused candidate. The host reports that only until its rollout has ended.
    void acquitCandidate() { m_isCandidateAcquitted = true; }
    /// The program has failed with the application. Makes an earlier version the good one, unless a later one is.
    void fallBack(SharedOffer earlier, RefusedVersion refusal);
    /// The program has also failed with the earlier version.
    void cancelFallback();
    /// The program is about to start, so it runs no earlier candidate.
    void prepareStart();
    /// The program has got the chosen version. isStart: it starts next.
    void confirmDelivery(bool isStart, Time now);
    /// The chosen version, which is no candidate, cannot be written. It stays chosen.
    void failDelivery(RefusedVersion refusal);

    // Decisions

    /// Returns the last version of the application that a node has sent, or null.
    [[nodiscard]] const SharedOffer &application() const { return m_application; }
    /// Returns whether the application waits for tryDeferred(), or is on trial.
    [[nodiscard]] bool isDeferred() const { return m_isDeferred && !isRefused(*m_application); }
    /// The same, or it was refused in that trial.
    [[nodiscard]] bool isLate() const { return m_isDeferred; }
    /// Returns null before tryDeferred(), and if a rollout has overtaken the trial.
    [[nodiscard]] const SharedOffer &deferredTrial() const { return m_deferredTrial; }
    /// Returns the version to which the program returns from a candidate, or null.
    [[nodiscard]] const SharedOffer &good() const { return m_good; }
    /// Returns the version that the program must get, or null if it cannot start yet.
    [[nodiscard]] const SharedOffer &chosen() const { return m_chosen; }
    /// Returns the version that needs accept() or a refusal, or null.
    [[nodiscard]] SharedOffer toVerify() const;
    /// Like toVerify(), but otherwise returns a refused version that another verification may accept.
    [[nodiscard]] SharedOffer unaccepted() const;
    /// Returns null before the first confirmDelivery().
    [[nodiscard]] const SharedOffer &current() const { return m_current; }

    /// Returns whether two versions differ for the program.
    [[nodiscard]] bool differ(const Offer &a, const Offer &b) const;
    /// Returns whether the chosen version changes something for the program.
    [[nodiscard]] bool hasChanged() const { return !m_current || differ(*m_chosen, *m_current); }
    /// Returns whether the current version is a candidate that is not refused.
    [[nodiscard]] bool isTrying() const;
    /// Returns the version to refuse if the program fails now. Returns nothing if there is none to return from.
    [[nodiscard]] std::optional<std::string> versionToBlame(Time now) const;
    /// Returns whether the refused application should be verified again after a while.
    [[nodiscard]] bool needsRetry() const;
    /// Returns what the host reports.
    [[nodiscard]] std::optional<RefusedVersion> refusal() const;

private:
    [[nodiscard]] SharedOffer usableCandidate() const;
    [[nodiscard]] bool needsVerification(const Offer &offer) const;
    [[nodiscard]] bool isRefused(const Offer &candidate) const;
    [[nodiscard]] bool hasFallenBack() const;

    Options m_options;
    SharedOffer m_application;
    SharedOffer m_unverified; ///< m_application, until it is accepted or refused
    std::optional<RefusedVersion> m_applicationRefusal;
    bool m_isDeferred = false;
    SharedOffer m_deferredTrial;
    SharedOffer m_good;
    std::optional<std::string> m_restoredVersion; ///< See keepAfterRecovery(); until a node sends another version

    std::string m_base;
    SharedOffer m_candidate;
    SharedOffer m_acceptedCandidate;
    std::optional<RefusedVersion> m_candidateRefusal;
    bool m_isCandidateAcquitted = false;

    SharedOffer m_chosen;
    SharedOffer m_current;
    std::string m_triedVersion; ///< Of the last candidate that the program got
    Time m_trialEnd; ///< Until then, the program may be running m_triedVersion.
};

} // namespace nesoi
