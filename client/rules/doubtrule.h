// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/turns/turnplace.h"

#include <chrono>
#include <optional>

namespace nesoi::client
{

/// Decides when an instance whose health check fails switches to its other version, which may be the earlier or the
/// stored one. A database may be the cause, so one instance tries that for all. It has no I/O and no clock.
class DoubtRule
{
public:
    using Time = std::chrono::steady_clock::time_point;

    static constexpr std::chrono::seconds patience{60}; ///< For the result of that comparison
    /// An instance that is told to compare first waits for the reports of those that have failed with it.
    static constexpr std::chrono::seconds gatheringTime{2};

    /// followDelay: how long it keeps its version after another instance has recovered with the other one.
    DoubtRule(Time::duration followDelay, Time now)
        : m_followDelay(followDelay)
        , m_switchesAt(now + patience)
    {
    }

    /// advice: nothing if the node cannot give any.
    void observe(std::optional<DoubtAdvice> advice, Time now);
    [[nodiscard]] Time switchesAt() const { return m_switchesAt; }
    [[nodiscard]] DoubtAdvice advice() const { return m_advice; }

private:
    Time::duration m_followDelay;
    Time m_switchesAt;
    Time m_patienceEnd = m_switchesAt;
    DoubtAdvice m_advice = DoubtAdvice::Unheard;
    Time m_advisedSince;
};

} // namespace nesoi::client
