// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rules/ledger/turnrule.h"

#include <optional>
#include <string>

namespace nesoi::client
{

/// Decides when a program that serves is restarted for new hosts in a template. It has no I/O and no clock.
class HostsTurn
{
public:
    using Time = TurnRule::Time;

    /// How long a program keeps the hosts of a list that has become empty, because they may return.
    static constexpr std::chrono::seconds longestGap{30};

    explicit HostsTurn(Time now)
        : m_begunAt(now)
    {
    }

    /// place: empty if the service has no restart budget, or the node gives no turns for hosts.
    void observe(const TurnPlace &place, Time now);
    /// No node has responded.
    void missPlace(Time now);
    /// While it is paused, no place begins the turn. That has no effect without a budget.
    void setPaused(bool isPaused) { m_isPaused = isPaused; }

    [[nodiscard]] bool isRecent(Time now) const { return now < m_begunAt + longestGap; }
    [[nodiscard]] bool hasCome() const { return m_needsNone || m_rule.state() == LateState::Trying; }
    /// Returns the cluster's time of its first place, or an empty string before that.
    [[nodiscard]] const std::string &waitsSince() const { return m_waitsSince; }
    [[nodiscard]] std::chrono::seconds pause() const;

private:
    Time m_begunAt;
    TurnRule m_rule{TurnReason::Budget};
    std::string m_waitsSince;
    bool m_needsNone = false;
    bool m_isPaused = false;
};

} // namespace nesoi::client
