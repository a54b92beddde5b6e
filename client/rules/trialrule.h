// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"

#include <bitset>
#include <chrono>
#include <optional>

namespace nesoi::client
{

/// Decides from the results of the health check when a candidate has failed, and how often to check meanwhile. A
/// version that --fallback watches is treated like a candidate. It has no I/O and no clock.
class TrialRule
{
public:
    using Time = std::chrono::steady_clock::time_point;
    using Duration = std::chrono::steady_clock::duration;

    /// What the next run of `nesoi` should know about the program's starts. 0 stands for no value.
    struct Starts {
        std::chrono::seconds last{}; ///< The time until its first successful check
        std::chrono::seconds extendedLimit{}; ///< See extendStart().

        bool operator==(const Starts &) const = default;
    };

    /// ttl: that of the host. The others are the values of --fallback and --start-timeout, or 0.
    explicit TrialRule(std::chrono::seconds ttl, Duration fallback = {}, Duration startTimeout = {});

    void remember(Starts earlier);
    /// Two versions have missed the limit, so it may be too short. This lasts until a start succeeds.
    /// isLikelySlow: nothing else explains it, so the limit grows by minutes.
    void extendStart(bool isLikelySlow);
    /// isEarlier: the program runs a version that has worked before, in place of a later one.
    void setEarlier(bool isEarlier) { m_isEarlier = isEarlier; }
    /// isMeasurable: false if it may have started earlier.
    void programStarted(Time now, bool isMeasurable = true);
    /// candidate: what the program tries from now on, or null.
    void setCandidate(const SharedOffer &candidate, Time now);
    /// Returns an upper limit for the time until the next check.
    Duration processCheck(bool isHealthy, Time now);

    /// Returns when the candidate has failed unless a check succeeds before. Returns nothing if it is not in doubt.
    [[nodiscard]] std::optional<Time> failsAt() const { return m_failsAt; }
    /// Returns whether the checks have failed for longer than a lapse or a start explains, with any version.
    [[nodiscard]] bool isFailing(Time now) const;
    /// Like isFailing(), but outside a trial, and for at least as long as a start takes.
    [[nodiscard]] bool isDown(Time now) const;
    /// Returns whether no check has passed since the start.
    [[nodiscard]] bool isStarting() const { return !m_healthyAt; }
    /// Like isFailing(), but a start gets only as much time as the last one took.
    [[nodiscard]] bool isOverdue(Time now) const;
    [[nodiscard]] Starts starts() const;
    /// Returns the time that --start-timeout or earlier starts call for, or 0.
    [[nodiscard]] Duration knownStartLimit() const;
    /// Returns how long a start may take. firstLimit: the least that it gets until this run has measured one.
    [[nodiscard]] Duration startLimit(Duration firstLimit = {}) const;

private:
    [[nodiscard]] Time deadline() const;
    /// Returns false if the program has outgrown --start-timeout, or if that is not given.
    [[nodiscard]] bool usesStartTimeout() const { return m_startTimeout > m_startTime; }

    Duration m_ttl;
    Duration m_fallback;
    Duration m_startTimeout;
    std::optional<Time> m_failsAt;
    SharedOffer m_candidate;
    Time m_triedSince;
    SharedOffer m_healthyCandidate; ///< The last one with which a check has succeeded
    int m_failures = 0; ///< Checks with the candidate since the last success
    std::bitset<60> m_lapses; ///< Which of the last checks with the candidate have failed right after a success
    int m_failuresOfProgram = 0; ///< Checks since its start or the last success
    Time m_startedAt;
    std::optional<Time> m_exactStart; ///< m_startedAt, unless the program may have started earlier
    std::optional<Time> m_healthyAt; ///< The last success since the start
    Duration m_startTime{}; ///< From a start to its first success, the last time there was one
    Duration m_extendedLimit{};
    bool m_hasMeasuredStart = false;
    bool m_isEarlier = false;
    Time m_recoveryEnd; ///< Until then, the program may be on its way back from a candidate.
};

} // namespace nesoi::client
