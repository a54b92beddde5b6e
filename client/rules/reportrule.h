// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/instancestate.h"

#include <chrono>
#include <optional>
#include <string>

namespace nesoi::client
{

/// Decides what an instance says about itself while no heartbeat can, and from when on. It has no I/O and no clock.
class ReportRule
{
public:
    using Time = std::chrono::steady_clock::time_point;
    using Duration = std::chrono::steady_clock::duration;

    struct Report {
        InstanceState state = InstanceState::Waiting;
        std::string reason{};
        Time since{};
        Time dueAt{}; ///< If the state ends before this time, it is not worth a write.
        bool isUnplanned = false; ///< It has Stopped while it was unhealthy, or without being asked to.
    };

    /// interval: the time between two health checks, which is a third of the host's ttl.
    explicit ReportRule(Duration interval)
        : m_interval(interval)
    {
    }

    /// Crashed and Stopped are final, and only a new instance can be Waiting.
    void enter(InstanceState state, std::string reason, Time now);
    /// The program has exited with 0, although it was not asked to.
    void stopUnasked(std::string reason, Time now);
    /// The program starts, and is known to need up to this time. Until then, failing checks are no failure.
    void expectStart(Duration limit, Time now);
    /// A failure lasts until a check passes, even if the program is restarted. isUrgent: if the program has just
    /// served, this one failure is reported.
    void checkFailed(const std::string &detail, Time now, bool isUrgent = false);
    void checkPassed(Time now);
    /// isDisplaced: another instance has the host.
    void setDisplaced(bool isDisplaced, Time now);

    [[nodiscard]] std::optional<Report> report() const;
    [[nodiscard]] bool hasEnded() const;
    [[nodiscard]] bool isDisplaced() const { return m_displacedSince.has_value(); }
    [[nodiscard]] bool isFailing() const { return m_failingSince.has_value(); }
    /// Returns whether the program has served until a restart, and is not back yet.
    [[nodiscard]] bool isInterrupted() const { return m_isInterrupted; }
    /// Returns whether the host keeps expiring and coming back.
    [[nodiscard]] bool isFlapping() const { return m_recoveries >= 3; }

private:
    Duration m_interval;
    std::optional<Report> m_phase; ///< The state apart from failing checks
    std::optional<Report> m_failure; ///< Set once the checks have failed for long enough
    std::optional<Time> m_failingSince;
    std::optional<Time> m_passedAt;
    Time m_slowStartEnd;
    std::optional<Time> m_displacedSince;
    bool m_isInterrupted = false;
    int m_recoveries = 0; ///< Number of times that the host has come back, each soon after the one before
    Time m_recoveredAt;
};

} // namespace nesoi::client
