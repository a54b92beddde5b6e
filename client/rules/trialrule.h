// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "rules/startlimit.h"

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

    /// ttl: that of the host. The others are the values of --fallback and --start-timeout, or 0.
    explicit TrialRule(std::chrono::seconds ttl, Duration fallback = {}, Duration startTimeout = {});

    /// isMeasurable: false if it may have started earlier.
    void programStarted(Time now, bool isMeasurable = true);
    /// candidate: what the program tries from now on, or null.
    void setCandidate(const SharedOffer &candidate, Time now);
    /// Something else may be restarting the program. That holds until a check succeeds.
    void suspectRestart() { m_mayBeRestarting = true; }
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

    [[nodiscard]] StartLimit &start() { return m_start; }
    [[nodiscard]] const StartLimit &start() const { return m_start; }

private:
    [[nodiscard]] Time deadline() const;

    Duration m_ttl;
    Duration m_fallback;
    StartLimit m_start;
    std::optional<Time> m_failsAt;
    SharedOffer m_candidate;
    Time m_triedSince;
    SharedOffer m_healthyCandidate; ///< The last one with which a check has succeeded
    int m_failures = 0; ///< Checks with the candidate since the last success
    std::bitset<60> m_lapses; ///< Which of the last checks with the candidate have failed right after a success
    int m_failuresOfProgram = 0; ///< Checks since its start or the last success
    bool m_mayBeRestarting = false;
    Time m_startedAt;
    std::optional<Time> m_exactStart; ///< m_startedAt, unless the program may have started earlier
    std::optional<Time> m_healthyAt; ///< The last success since the start
    Time m_recoveryEnd; ///< Until then, the program may be on its way back from a candidate.
};

} // namespace nesoi::client
