// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/ledger/evidence.h"

#include <algorithm>

namespace nesoi::client
{

namespace
{

/// A version that was never healthy and keeps exiting is worse than one that only fails its check.
constexpr std::chrono::minutes restAfterExit{5};

} // namespace

void Evidence::passedCheck(Duration runTime)
{
    m_healthyFor = std::max(healthyFor(), runTime);
}

void Evidence::inherit(const Evidence &sameContent)
{
    m_healthyFor = std::max(m_healthyFor, sameContent.m_healthyFor);
    m_hasDiscardedFailures |= sameContent.m_hasDiscardedFailures;
}

void Evidence::exited(Time now)
{
    ++m_exits;
    if (hasExitedRepeatedly() && !mayBeGood())
        m_restsUntil = now + restAfterExit;
}

void Evidence::discardFailures()
{
    m_hasDiscardedFailures = true;
    m_secondTrials = 0;
}

bool Evidence::mayBeSlow() const
{
    return m_missedStart > Duration() && !mayBeGood() && !m_hasArrivedInOutage && !m_hasLostComparison && m_exits == 0;
}

bool Evidence::hadUnfairTrial(Duration startTime) const
{
    const bool hadTooLittleTime = mayBeSlow() && m_missedStart < 2 * startTime;
    return hadTooLittleTime || ((m_hasArrivedInOutage || m_haveOthersFailed) && !mayBeGood());
}

} // namespace nesoi::client
