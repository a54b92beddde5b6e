// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/startlimit.h"

#include <algorithm>

namespace nesoi::client
{

namespace
{

constexpr StartLimit::Duration firstExtendedLimit = std::chrono::minutes(1);
constexpr StartLimit::Duration slowStartLimit = std::chrono::minutes(5);
constexpr StartLimit::Duration maxExtendedLimit = std::chrono::hours(1);

} // namespace

void StartLimit::recall(Memory memory)
{
    m_lastStart = std::max<Duration>(m_lastStart, memory.lastStart);
    m_extendedLimit = m_extendedEarlierLimit = std::max<Duration>(m_extendedLimit, memory.extendedLimit);
}

void StartLimit::measure(Duration time)
{
    m_lastStart = time;
    m_hasMeasured = true;
}

void StartLimit::extend(bool isLikelySlow)
{
    // A short outage may only have hit the earlier version's start. So that soon gets another quick look.
    const bool isFirstRound = isLikelySlow && m_hasMeasured && m_extendedLimit == Duration();
    if (isLikelySlow)
        m_extendedLimit
            = std::clamp(3 * knownLimit(), isFirstRound ? firstExtendedLimit : slowStartLimit, maxExtendedLimit);
    else
        m_extendedLimit = std::max(m_extendedLimit, std::min(2 * limit(), slowStartLimit));
    if (!isFirstRound)
        m_extendedEarlierLimit = m_extendedLimit;
}

void StartLimit::noteMiss()
{
    if (m_extendedLimit >= firstExtendedLimit)
        m_limitAfterMiss = slowStartLimit;
}

StartLimit::Duration StartLimit::limit(Duration firstLimit) const
{
    // An earlier version may have stopped working, and the stored one waits meanwhile.
    if (m_isEarlier && m_lastStart > Duration())
        return std::max(usesOption() ? m_option : std::max(2 * m_lastStart, m_ttl), m_extendedEarlierLimit);
    return limitOfStored(firstLimit);
}

StartLimit::Duration StartLimit::limitOfStored(Duration firstLimit) const
{
    // The first start may follow a reboot or a deploy, so a remembered time can only extend its limit.
    const Duration known = std::max(knownLimit(), m_limitAfterMiss);
    return usesOption() ? known : std::max({known, m_ttl, m_hasMeasured ? Duration() : firstLimit});
}

StartLimit::Duration StartLimit::knownLimit() const
{
    return std::max(usesOption() ? m_option : 3 * m_lastStart, m_extendedLimit);
}

StartLimit::Memory StartLimit::memory() const
{
    using std::chrono::seconds;
    return {std::chrono::ceil<seconds>(m_lastStart), std::chrono::ceil<seconds>(m_extendedLimit)};
}

} // namespace nesoi::client
