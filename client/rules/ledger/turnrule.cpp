// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/ledger/turnrule.h"

#include "common/api/rollouts/rolloutstate.h"

#include <algorithm>
#include <utility>

namespace nesoi::client
{

namespace
{

/// All nodes know of the instances that have waited for a canary, so they need to learn only of its success.
constexpr std::chrono::seconds gatheringAfterCanary{2};

} // namespace

TurnRule::TurnRule(TurnReason reason, Time::duration ownBake)
    : m_reason(reason)
    , m_ownBake(ownBake)
    , m_place{.timeout = std::chrono::seconds(defaultRolloutTimeout), .bake = TurnPlace::canaryBake}
{
}

void TurnRule::observe(const TurnPlace &place, bool isFree, Time now, bool awaitsOthers)
{
    if (m_state == LateState::Trying || (m_reason != TurnReason::Waves && !place.advice))
        return;
    const TurnPlace last = std::exchange(m_place, place);
    const std::optional<Time> queuedAt = std::exchange(m_queuedAt, std::nullopt);
    m_state = place.isHeld || !place.refusedBy.empty() ? LateState::HeldBack : LateState::Waiting;
    if (m_state == LateState::HeldBack || place.isPaused) {
        m_placedAt = now;
        return;
    }
    if (isFree && !place.batchesAhead)
        m_state = LateState::Trying;
    if (!place.batchesAhead)
        return;

    m_placedAt = m_queuedAt = now;
    // The time without a link does not count. Nor does that behind a canary, because no other host has left it a place.
    const bool isKnown = queuedAt && now <= *queuedAt + maxPause + TurnPlace::gatheringTime;
    if (!isKnown || last.awaitsCanary != place.awaitsCanary || last.isUntried != place.isUntried) {
        m_placeSince = now;
        // The places for other applications may be maxPause old, and miss that the canary has passed with those too.
        const bool isQuick = isKnown && !place.isUntried && !awaitsOthers;
        m_gatheredAt = std::max(m_gatheredAt, now + (isQuick ? gatheringAfterCanary : TurnPlace::gatheringTime));
    }
    if (last.batchesAhead != place.batchesAhead)
        m_placeSince = now;
    // As in a rollback, a timer gets past the batches that never end.
    if (now >= m_gatheredAt
        && std::size_t((now - m_placeSince) / (place.patience() + m_ownBake)) >= *place.batchesAhead)
        m_state = LateState::Trying;
}

void TurnRule::continueWithNext()
{
    m_state = LateState::Waiting;
    m_place.isHeld = false;
}

bool TurnRule::shareTurn(bool hasJustBegun)
{
    const bool shares = m_state == LateState::Waiting && m_queuedAt && !m_place.awaitsCanary
        && (hasJustBegun || m_reason == TurnReason::Waves);
    if (shares)
        m_state = LateState::Trying;
    return shares;
}

bool TurnRule::skipQueue(bool evenIfHeld)
{
    const bool skips = m_reason >= TurnReason::Budget
        ? m_state == LateState::Waiting || evenIfHeld
        : m_reason == TurnReason::Waves && m_state == LateState::HeldBack && evenIfHeld;
    if (skips)
        m_state = LateState::Trying;
    return skips;
}

bool TurnRule::losePatience(std::size_t lot, Time now)
{
    m_placedAt = m_placedAt.value_or(now);
    return std::size_t((now - *m_placedAt) / m_place.patience()) > m_place.batchesAhead.value_or(lot) && skipQueue();
}

bool TurnRule::processCheck(bool isHealthyWithVersion, Time now)
{
    m_healthySince = isHealthyWithVersion ? std::optional(m_healthySince.value_or(now)) : std::nullopt;
    const auto bake = std::max<Time::duration>(m_place.bake, m_place.isUntried ? m_ownBake : Time::duration());
    return m_healthySince && now >= *m_healthySince + bake;
}

std::chrono::seconds TurnRule::pause() const
{
    return m_queuedAt && m_place.batchesAhead <= (m_place.awaitsCanary ? 4U : 1U) ? std::chrono::seconds(1) : maxPause;
}

} // namespace nesoi::client
