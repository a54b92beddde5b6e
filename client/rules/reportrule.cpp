// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/reportrule.h"

#include <utility>

namespace nesoi::client
{

void ReportRule::enter(InstanceState state, std::string reason, Time now)
{
    const bool isNew = !m_phase || m_phase->state != state;
    if (hasEnded() || (m_phase && isNew && state == InstanceState::Waiting))
        return;
    if (state == InstanceState::Restarting)
        m_isInterrupted |= m_phase && m_phase->state == InstanceState::Serving && !m_failure;
    else if (state != InstanceState::Starting)
        m_isInterrupted = false;
    const bool isUsuallyBrief = state == InstanceState::Waiting || state == InstanceState::Starting;
    if (isNew)
        m_phase = Report{.state = state, .since = now, .dueAt = isUsuallyBrief ? now + std::chrono::seconds(2) : now};
    m_phase->reason = std::move(reason);
    m_phase->isUnplanned = state == InstanceState::Stopped && m_failure.has_value();
}

void ReportRule::stopUnasked(std::string reason, Time now)
{
    if (hasEnded())
        return;
    enter(InstanceState::Stopped, std::move(reason), now);
    m_phase->isUnplanned = true;
}

void ReportRule::expectStart(Duration limit, Time now)
{
    m_slowStartEnd = limit > 3 * m_interval ? now + limit : now;
}

void ReportRule::checkFailed(const std::string &detail, Time now, bool isUrgent)
{
    m_failingSince = m_failingSince.value_or(now);
    // Neither a single failure nor the usual start of a program makes it unhealthy.
    const bool hasLasted
        = now >= m_slowStartEnd && now - *m_failingSince >= (m_passedAt ? m_interval * 9 / 10 : 3 * m_interval);
    if (hasLasted || (isUrgent && m_phase && m_phase->state == InstanceState::Serving))
        m_failure = Report{InstanceState::Unhealthy, detail, *m_failingSince, now};
}

void ReportRule::checkPassed(Time now)
{
    const Duration ttl = 3 * m_interval;
    if (now > m_recoveredAt + 12 * ttl)
        m_recoveries = 0;
    if (m_failure && m_passedAt && now > *m_passedAt + ttl && m_phase->state == InstanceState::Serving) {
        ++m_recoveries;
        m_recoveredAt = now;
    }
    m_passedAt = m_slowStartEnd = now;
    m_failingSince.reset();
    m_failure.reset();
    enter(InstanceState::Serving, {}, now);
}

void ReportRule::setDisplaced(bool isDisplaced, Time now)
{
    m_displacedSince = isDisplaced ? std::optional(m_displacedSince.value_or(now)) : std::nullopt;
}

std::optional<ReportRule::Report> ReportRule::report() const
{
    if (hasEnded())
        return isDisplaced() ? std::nullopt : m_phase;
    if (m_displacedSince)
        return Report{InstanceState::Waiting, "Another instance has the same name.", *m_displacedSince};
    return m_failure || (m_phase && m_phase->state == InstanceState::Serving) ? m_failure : m_phase;
}

bool ReportRule::hasEnded() const
{
    return m_phase && hasExited(m_phase->state);
}

} // namespace nesoi::client
