// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/hoststurn.h"

namespace nesoi::client
{

void HostsTurn::observe(const TurnPlace &place, Time now)
{
    m_needsNone |= !place.advice;
    if (m_needsNone)
        return;
    if (m_waitsSince.empty())
        m_waitsSince = place.version;
    TurnPlace own = place;
    own.isPaused |= m_isPaused;
    m_rule.observe(own, false, now);
    missPlace(now); // The node may not know the host.
}

void HostsTurn::missPlace(Time now)
{
    if (m_waitsSince.empty()) // Without a budget, it must not wait for long.
        m_needsNone |= now >= m_begunAt + TurnPlace::gatheringTime;
    else
        m_needsNone |= m_rule.losePatience(0, now);
}

std::chrono::seconds HostsTurn::pause() const
{
    return m_rule.place().batchesAhead ? m_rule.pause() : std::chrono::seconds(1);
}

} // namespace nesoi::client
