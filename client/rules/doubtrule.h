// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/turns/turnplace.h"

#include <chrono>
#include <optional>

namespace nesoi::client
{

/// Decides when an instance falls back from a version that has been healthy, and whose health check now fails. A
/// database may be the cause, so one instance tries the earlier version for all. It has no I/O and no clock.
class DoubtRule
{
public:
    using Time = std::chrono::steady_clock::time_point;

    static constexpr std::chrono::seconds patience{60}; ///< For the result of that comparison
    /// An instance that is told to compare first waits for the reports of those that have failed with it.
    static constexpr std::chrono::seconds gatheringTime{2};

    DoubtRule(std::chrono::seconds ttl, Time now)
        : m_ttl(ttl)
        , m_fallsBackAt(now + patience)
    {
    }

    /// advice: nothing if the node cannot give any.
    void observe(std::optional<DoubtAdvice> advice, Time now);
    [[nodiscard]] Time fallsBackAt() const { return m_fallsBackAt; }
    [[nodiscard]] DoubtAdvice advice() const { return m_advice; }

private:
    std::chrono::seconds m_ttl;
    Time m_fallsBackAt;
    Time m_patienceEnd = m_fallsBackAt;
    DoubtAdvice m_advice = DoubtAdvice::Unheard;
    Time m_advisedSince;
};

} // namespace nesoi::client
