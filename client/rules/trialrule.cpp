// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/trialrule.h"
#include "common/api/rollouts/rolloutstate.h"

#include <algorithm>
#include <cstddef>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr std::size_t maxCheckLapses = 2; ///< A reload or a frozen machine can cause one.

} // namespace

TrialRule::TrialRule(std::chrono::seconds ttl, Duration fallback, Duration startTimeout)
    : m_ttl(ttl)
    , m_fallback(fallback)
    , m_start(ttl, startTimeout)
{
}

void TrialRule::programStarted(Time now, bool isMeasurable)
{
    setCandidate(nullptr, now);
    m_startedAt = now;
    m_exactStart = isMeasurable ? std::optional(now) : std::nullopt;
    m_healthyAt.reset();
    m_failuresOfProgram = 0;
}

void TrialRule::setCandidate(const SharedOffer &candidate, Time now)
{
    if (candidate == m_candidate)
        return;
    m_candidate = candidate;
    m_triedSince = now;
    m_failures = 0;
    m_lapses.reset();
    m_failsAt.reset();
    m_recoveryEnd = now + m_ttl;
}

TrialRule::Duration TrialRule::processCheck(bool isHealthy, Time now)
{
    m_failuresOfProgram = isHealthy ? 0 : m_failuresOfProgram + 1;
    m_lapses <<= 1;
    m_lapses[0] = m_candidate && !isHealthy && m_healthyAt && m_failures == 0;
    if (m_lapses.count() > maxCheckLapses) { // The successes in between would keep the host alive.
        m_failsAt = now;
    } else if (isHealthy) {
        if (!m_healthyAt && m_exactStart)
            m_start.measure(now - *m_exactStart);
        m_start.endExtension();
        m_healthyAt = now;
        m_healthyCandidate = m_candidate;
        m_mayBeRestarting = false;
        m_failures = 0;
        m_failsAt.reset();
    } else if (m_candidate && ++m_failures >= 2) { // One failure changes nothing: this machine may have been frozen.
        const bool isAwaited = m_candidate->dueAt && m_candidate != m_healthyCandidate;
        m_failsAt = isAwaited ? std::min(deadline(), *m_candidate->dueAt) : deadline();
    }
    if (m_candidate)
        return 1s;
    return !isHealthy && now < m_recoveryEnd ? 250ms : m_ttl; // The refusal should arrive before the host expires.
}

bool TrialRule::isFailing(Time now) const
{
    const Time limit = m_healthyAt ? *m_healthyAt + m_ttl * 3 / 4
                                   : m_startedAt + m_start.limit(std::chrono::seconds(defaultRolloutTimeout));
    return m_failuresOfProgram >= 2 && now >= limit;
}

bool TrialRule::isOverdue(Time now) const
{
    return isStarting() ? m_failuresOfProgram > 0 && now >= m_startedAt + m_start.lastStart() : isFailing(now);
}

bool TrialRule::isDown(Time now) const
{
    const Time since = std::max(m_healthyAt.value_or(m_startedAt), m_triedSince);
    return !m_candidate && isFailing(now) && now >= since + std::max(m_ttl * 3 / 4, m_start.lastStart());
}

TrialRule::Time TrialRule::deadline() const
{
    // A rollout must learn of a failure before the host expires. Otherwise each version gets its full time.
    const Time earliest = m_candidate->isCandidate() ? Time() : m_triedSince;
    // A fallback can cost two starts, which a much shorter outage is not worth. A deploy takes a whole start.
    const Duration outage
        = m_mayBeRestarting && m_candidate == m_healthyCandidate ? m_start.knownLimit() : m_start.lastStart() / 4;
    const Duration patience = m_candidate->isCandidate() ? Duration() : outage;
    if (m_healthyAt)
        return std::max(*m_healthyAt, earliest) + std::max(m_ttl * 3 / 4, patience);
    if (m_candidate->timeout)
        return m_startedAt + std::chrono::ceil<Duration>(std::chrono::duration<double>(*m_candidate->timeout));
    // Without a measured start, the program gets as much time as the leader gives it.
    const Duration usual = std::chrono::seconds(defaultRolloutTimeout);
    const Duration unmeasured
        = m_candidate->isCandidate() || m_fallback == Duration() ? usual : std::min(usual, m_fallback);
    return std::max(m_startedAt, earliest) + m_start.limit(unmeasured);
}

} // namespace nesoi::client
