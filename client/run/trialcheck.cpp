// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/trialcheck.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

constexpr std::size_t maxCheckLapses = 2; ///< A reload or a frozen machine can cause one.

} // namespace

TrialCheck::TrialCheck(EventLoop &loop, int ttl, std::function<void()> failed)
    : m_ttl(std::chrono::seconds(ttl))
    , m_failureTimer(loop, std::move(failed))
{
}

void TrialCheck::programStarted()
{
    setCandidate(nullptr);
    m_startedAt = Clock::now();
    m_healthyAt.reset();
}

void TrialCheck::setCandidate(const SharedOffer &candidate)
{
    if (candidate == m_candidate)
        return;
    m_candidate = candidate;
    m_failures = 0;
    m_lapses.reset();
    m_failureTimer.stop();
    m_recoveryEnd = Clock::now() + m_ttl;
}

Clock::duration TrialCheck::processCheck(bool isHealthy)
{
    const Clock::time_point now = Clock::now();
    m_lapses <<= 1;
    m_lapses[0] = m_candidate && !isHealthy && m_healthyAt && m_failures == 0;
    if (m_lapses.count() > maxCheckLapses) { // The successes in between would keep the host alive.
        m_failureTimer.start(0s);
    } else if (isHealthy) {
        if (!m_healthyAt)
            m_startTime = now - m_startedAt;
        m_healthyAt = now;
        m_failures = 0;
        m_failureTimer.stop();
    } else if (m_candidate && ++m_failures >= 2) { // One failure changes nothing: this machine may have been frozen.
        m_failureTimer.start(deadline() - now);
    }
    if (m_candidate)
        return 1s;
    return !isHealthy && now < m_recoveryEnd ? 250ms : m_ttl; // The refusal should arrive before the host expires.
}

Clock::time_point TrialCheck::deadline() const
{
    if (m_healthyAt)
        return *m_healthyAt + m_ttl * 3 / 4;
    if (m_candidate->timeout)
        return m_startedAt + std::chrono::ceil<Clock::duration>(std::chrono::duration<double>(*m_candidate->timeout));
    // Without a measured start, the program gets as much time as the leader gives it.
    return m_startedAt + std::max<Clock::duration>(m_ttl, m_startTime ? 3 * *m_startTime : 60s);
}

} // namespace nesoi
