// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/doubtrule.h"

namespace nesoi::client
{

void DoubtRule::observe(std::optional<DoubtAdvice> advice, Time now)
{
    using enum DoubtAdvice;
    if (advice.value_or(Alone) != m_advice) {
        m_advice = advice.value_or(Alone);
        m_advisedSince = now;
    }
    if (m_advice == Keep)
        m_patienceEnd = now + patience;

    if (m_advice == Alone || (m_advice == Compare && now >= m_advisedSince + gatheringTime))
        m_switchesAt = now;
    else
        m_switchesAt = m_advice == Follow ? m_advisedSince + m_followDelay : m_patienceEnd;
}

} // namespace nesoi::client
