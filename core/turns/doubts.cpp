// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "turns/doubts.h"

#include <algorithm>

namespace nesoi
{

void Doubts::count(const Instance &instance, const ReportedVersions &versions, std::optional<DoubtState> doubt)
{
    if (instance.isAlive() || (instance.report && !hasExited(instance.state)))
        ++m_instances;
    if (doubt == DoubtState::Comparing)
        m_isComparing = true;
    else if (doubt == DoubtState::Excused)
        m_excusedSince = std::max(m_excusedSince.value_or(0), instance.since);
    else if (instance.isAlive() && versions.refused > versions.used && !versions.isUnwritable)
        m_working = std::min(m_working.value_or(versions.used), versions.used);
}

void Doubts::nominate(const Instance &instance, DoubtState doubt)
{
    if (doubt < DoubtState::Comparing && !isExcused(instance) && (!m_scout || doubt < m_scout->first))
        m_scout.emplace(doubt, instance.path);
}

DoubtAdvice Doubts::adviceFor(const Instance &instance, const ReportedVersions &versions,
                              std::optional<DoubtState> doubt) const
{
    if (m_instances <= 1)
        return DoubtAdvice::Alone;
    if (m_working && *m_working < versions.used)
        return DoubtAdvice::Follow;
    if (!doubt)
        return DoubtAdvice::Unheard;
    if (isExcused(instance))
        return DoubtAdvice::Keep;
    return !m_isComparing && m_scout && m_scout->second == instance.path ? DoubtAdvice::Compare : DoubtAdvice::Wait;
}

bool Doubts::isExcused(const Instance &instance) const
{
    return m_excusedSince && isSameOutage(instance.since, *m_excusedSince);
}

} // namespace nesoi
