// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/reloadrule.h"

#include <algorithm>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr ReloadRule::Duration maxCheckedStart = 60s;
constexpr ReloadRule::Duration maxUncheckedStart = 5s; ///< No check can end it, and a bad file stays for that long.
constexpr int retriesPerExamination = 5;

} // namespace

void ReloadRule::expectStart(bool isOwed, Time now)
{
    if (!m_options.interrupts && m_health == Health::Unknown && (m_options.hasChecks || isOwed))
        m_startEnd = now + (m_options.hasChecks ? maxCheckedStart : maxUncheckedStart);
}

void ReloadRule::processCheck(bool isHealthy, Time now)
{
    if (!isHealthy)
        m_health = Health::Unknown;
    if (!isHealthy || !m_options.hasChecks || m_health != Health::Unknown)
        return;
    m_health = Health::Healthy;
    m_startEnd = {};
    if (m_retryAt && !m_options.interrupts) {
        m_health = Health::Recovered;
        m_retryAt = now;
    }
}

bool ReloadRule::succeed()
{
    m_startEnd = {};
    return std::exchange(m_awaitsRecovery, false);
}

bool ReloadRule::fail(bool hasOldFiles, Time now)
{
    if (m_isExcused)
        return true;
    m_hasFailed = true;
    const bool canRecover = m_options.hasChecks && !m_options.interrupts && m_options.fallback > Duration();
    m_awaitsRecovery = canRecover && hasOldFiles && !m_awaitsRecovery;
    if (m_awaitsRecovery) {
        m_health = Health::Unknown; // The next check that passes ends the wait.
        m_startEnd = now + std::min(maxCheckedStart, m_options.fallback);
    }
    return m_awaitsRecovery;
}

void ReloadRule::scheduleRetry(bool isNeeded, Time now)
{
    const std::chrono::seconds pause = std::min(1s * (1 << std::min(m_retries, 5)), 30s);
    m_retryAt = isNeeded ? std::optional(now + (m_options.interrupts ? 10 * pause : pause)) : std::nullopt;
    m_retries = isNeeded ? m_retries : 0;
    m_hasFailed &= isNeeded;
}

ReloadRule::Retry ReloadRule::retry()
{
    ++m_retries;
    if (m_health == Health::Unknown)
        return Retry::Run;
    if (m_options.interrupts) // No retry interrupts a service that works.
        return Retry::Skip;
    const bool isDue = m_health == Health::Recovered || m_retries % retriesPerExamination == 0;
    m_health = Health::Healthy;
    return isDue ? Retry::Reexamine : Retry::Run;
}

} // namespace nesoi::client
