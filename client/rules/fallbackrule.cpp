// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/fallbackrule.h"

#include <utility>

namespace nesoi
{

FallbackRule::FallbackRule(Duration probation, bool hasChecks, State state)
    : m_probation(probation)
    , m_hasChecks(hasChecks)
    , m_state(std::move(state))
{
    if (m_probation == Duration())
        m_state.earlier.clear();
}

void FallbackRule::deliver(const SharedOffer &offer, bool isDifferent, Time now)
{
    advanceTo(now);
    auto &[current, earlier, refusal] = m_state;
    const bool isLocalCopy = offer->version().empty() || offer->source != Offer::Source::Application;
    if (current && (offer == current || isLocalCopy)) // A local copy is what the last run has left.
        return;
    if (current && offer->version() != current->version())
        refusal.reset();
    if (current && isDifferent && m_probation != Duration()) {
        if (earlier.empty() || m_isHealthy) {
            earlier.resize(earlier.empty() ? 0 : 1);
            earlier.push_back(current);
        }
        m_isReturning = false;
        beginProbation(now);
    }
    current = offer;
}

void FallbackRule::processCheck(bool isHealthy, Time now)
{
    advanceTo(now);
    m_isHealthy = isHealthy;
    m_isReturning = m_isReturning && !isHealthy;
    if (isHealthy)
        m_acquitted.clear();
    advanceTo(now);
}

bool FallbackRule::fallBack(RefusedVersion failure, Time now)
{
    advanceTo(now);
    auto &[current, earlier, refusal] = m_state;
    if (earlier.empty() || (failure.cause != HostCause::Exit && isAcquitted()))
        return false;
    failure.version = current->version();
    refusal = refusal.value_or(std::move(failure));
    current = earlier.back();
    earlier.pop_back();
    m_isReturning = m_hasChecks;
    beginProbation(now);
    return true;
}

void FallbackRule::refuseUndelivered(SharedOffer kept, RefusedVersion refusal)
{
    m_state.current = std::move(kept);
    m_state.refusal = std::move(refusal);
}

bool FallbackRule::acquit(const RefusedVersion &failure, Time now)
{
    const bool isEarlyExit = failure.cause == HostCause::Exit && m_end && now < *m_end;
    if (!m_state.refusal || !(m_isReturning || isEarlyExit))
        return false;
    m_acquitted = std::exchange(m_state.refusal, std::nullopt)->version;
    m_isReturning = false;
    return true;
}

void FallbackRule::advanceTo(Time now)
{
    if (m_isHealthy && m_end && now >= *m_end)
        m_state.earlier.clear();
}

SharedOffer FallbackRule::watched() const
{
    return m_isReturning || (!m_state.earlier.empty() && !isAcquitted()) ? m_state.current : nullptr;
}

std::optional<FallbackRule::Time> FallbackRule::dueTime() const
{
    return m_isHealthy && !m_state.earlier.empty() ? m_end : std::nullopt;
}

void FallbackRule::beginProbation(Time now)
{
    m_end = now + m_probation;
    m_isHealthy = !m_hasChecks;
}

bool FallbackRule::isAcquitted() const
{
    return !m_acquitted.empty() && m_state.current->version() == m_acquitted;
}

} // namespace nesoi
