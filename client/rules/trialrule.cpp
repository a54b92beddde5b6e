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
constexpr TrialRule::Duration slowStartLimit = 5min;
constexpr TrialRule::Duration maxStartLimit = 1h;

} // namespace

TrialRule::TrialRule(std::chrono::seconds ttl, Duration fallback, Duration startTimeout)
    : m_ttl(ttl)
    , m_fallback(fallback)
    , m_startTimeout(startTimeout)
{
}

void TrialRule::remember(Starts earlier)
{
    m_startTime = std::max<Duration>(m_startTime, earlier.last);
    m_extendedLimit = std::max<Duration>(m_extendedLimit, earlier.extendedLimit);
}

TrialRule::Starts TrialRule::starts() const
{
    using std::chrono::seconds;
    return {std::chrono::ceil<seconds>(m_startTime), std::chrono::ceil<seconds>(m_extendedLimit)};
}

void TrialRule::extendStart(bool isLikelySlow)
{
    m_extendedLimit = isLikelySlow ? std::clamp(3 * knownStartLimit(), slowStartLimit, maxStartLimit)
                                   : std::max(m_extendedLimit, std::min(2 * startLimit(), slowStartLimit));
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
        if (!m_healthyAt && m_exactStart) {
            m_startTime = now - *m_exactStart;
            m_hasMeasuredStart = true;
        }
        m_extendedLimit = {};
        m_healthyAt = now;
        m_healthyCandidate = m_candidate;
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
                                   : m_startedAt + startLimit(std::chrono::seconds(defaultRolloutTimeout));
    return m_failuresOfProgram >= 2 && now >= limit;
}

bool TrialRule::isOverdue(Time now) const
{
    return isStarting() ? m_failuresOfProgram > 0 && now >= m_startedAt + m_startTime : isFailing(now);
}

bool TrialRule::isDown(Time now) const
{
    const Time since = std::max(m_healthyAt.value_or(m_startedAt), m_triedSince);
    return !m_candidate && isFailing(now) && now >= since + std::max(m_ttl * 3 / 4, m_startTime);
}

TrialRule::Duration TrialRule::knownStartLimit() const
{
    return std::max(usesStartTimeout() ? m_startTimeout : 3 * m_startTime, m_extendedLimit);
}

TrialRule::Duration TrialRule::startLimit(Duration firstLimit) const
{
    if (usesStartTimeout())
        return knownStartLimit();
    // An earlier version may have stopped working, and the stored one waits meanwhile.
    if (m_isEarlier && m_startTime > Duration())
        return std::max({2 * m_startTime, m_extendedLimit, m_ttl});
    // The first start may follow a reboot or a deploy, so a remembered time can only extend its limit.
    return std::max({knownStartLimit(), m_ttl, m_hasMeasuredStart ? Duration() : firstLimit});
}

TrialRule::Time TrialRule::deadline() const
{
    // A rollout must learn of a failure before the host expires. Otherwise each version gets its full time.
    const Time earliest = m_candidate->isCandidate() ? Time() : m_triedSince;
    if (m_healthyAt)
        return std::max(*m_healthyAt, earliest) + m_ttl * 3 / 4;
    if (m_candidate->timeout)
        return m_startedAt + std::chrono::ceil<Duration>(std::chrono::duration<double>(*m_candidate->timeout));
    // Without a measured start, the program gets as much time as the leader gives it.
    const Duration usual = std::chrono::seconds(defaultRolloutTimeout);
    const Duration unmeasured
        = m_candidate->isCandidate() || m_fallback == Duration() ? usual : std::min(usual, m_fallback);
    return std::max(m_startedAt, earliest) + startLimit(unmeasured);
}

} // namespace nesoi::client
