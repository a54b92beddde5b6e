// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/latecomerrule.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

LatePlace LatePlace::parse(const ConfigValue &object)
{
    const auto duration = [&object](const char *key) {
        constexpr std::size_t maxMilliseconds = 1'000'000'000; // It only prevents an overflow.
        return std::chrono::milliseconds(std::min(countMember(object, key), maxMilliseconds));
    };
    LatePlace place{.version = stringMember(object, "version"),
                    .timeout = duration("timeout_ms"),
                    .bake = duration("bake_ms"),
                    .isPaused = flagMember(object, "paused"),
                    .refusedBy = stringMember(object, "refused_by"),
                    .isUntried = flagMember(object, "untried"),
                    .awaitsCanary = flagMember(object, "awaits_canary"),
                    .isHeld = flagMember(object, "held"),
                    .isServiceDown = flagMember(object, "service_down"),
                    .startVersion = stringMember(object, "start_version"),
                    .advice = parseEnumName<DoubtAdvice>(doubtAdviceNames, stringMember(object, "advice"))};
    if (object.find("batches_ahead"))
        place.batchesAhead = countMember(object, "batches_ahead");
    return place;
}

std::string LatePlace::print() const
{
    ConfigValue object{ConfigValue::Type::Object};
    object.set("version", ConfigValue::string(version));
    object.set("timeout_ms", jsonNumber(timeout.count()));
    object.set("bake_ms", jsonNumber(bake.count()));
    object.set("paused", jsonBoolean(isPaused));
    if (batchesAhead)
        object.set("batches_ahead", jsonNumber(*batchesAhead));
    if (!refusedBy.empty())
        object.set("refused_by", ConfigValue::string(refusedBy));
    if (!startVersion.empty())
        object.set("start_version", ConfigValue::string(startVersion));
    if (advice) {
        object.set("untried", jsonBoolean(isUntried));
        object.set("awaits_canary", jsonBoolean(awaitsCanary));
        object.set("held", jsonBoolean(isHeld));
        object.set("service_down", jsonBoolean(isServiceDown));
        object.set("advice", ConfigValue::string(std::string(doubtAdviceNames.at(std::size_t(*advice)))));
    }
    return printCompact(object);
}

LatecomerRule::LatecomerRule(TurnReason reason, Time::duration ownBake)
    : m_reason(reason)
    , m_ownBake(ownBake)
    , m_place{.timeout = std::chrono::seconds(defaultRolloutTimeout), .bake = canaryBake}
{
}

void LatecomerRule::observe(const LatePlace &place, bool isHealthy, Time now)
{
    if (m_state == LateState::Trying || (m_reason != TurnReason::Waves && !place.advice))
        return;
    const LatePlace last = std::exchange(m_place, place);
    const std::optional<Time> queuedAt = std::exchange(m_queuedAt, std::nullopt);
    m_state = place.isHeld || !place.refusedBy.empty() ? LateState::HeldBack : LateState::Waiting;
    if (m_state == LateState::HeldBack || place.isPaused) {
        m_placedAt = now;
        return;
    }
    // It has left discovery, so a restart costs nothing. But under a budget, it may only be starting.
    const bool isFree = m_reason == TurnReason::Waves || (m_reason == TurnReason::Budget && place.isServiceDown);
    if (!isHealthy && !place.batchesAhead && isFree)
        m_state = LateState::Trying;
    if (!place.batchesAhead)
        return;

    m_placedAt = m_queuedAt = now;
    // The time without a link does not count. Nor does that behind a canary, because no other host has left it a place.
    if (!queuedAt || now > *queuedAt + maxPause + gatheringTime || last.awaitsCanary != place.awaitsCanary)
        m_queuedSince = m_placeSince = now;
    if (last.batchesAhead != place.batchesAhead)
        m_placeSince = now;
    // As in a rollback, a timer gets past the batches that never end.
    if (now >= m_queuedSince + gatheringTime
        && std::size_t((now - m_placeSince) / (place.patience() + m_ownBake)) >= *place.batchesAhead)
        m_state = LateState::Trying;
}

bool LatecomerRule::shareTurn(bool hasJustBegun)
{
    const bool shares = m_state == LateState::Waiting && m_queuedAt && !m_place.awaitsCanary
        && (hasJustBegun || m_reason == TurnReason::Waves);
    if (shares)
        m_state = LateState::Trying;
    return shares;
}

bool LatecomerRule::skipQueue(bool cannotStart)
{
    const bool skips = (m_state == LateState::Waiting || cannotStart) && m_reason == TurnReason::Budget;
    if (skips)
        m_state = LateState::Trying;
    return skips;
}

bool LatecomerRule::losePatience(std::size_t lot, Time now)
{
    m_placedAt = m_placedAt.value_or(now);
    return std::size_t((now - *m_placedAt) / m_place.patience()) > m_place.batchesAhead.value_or(lot) && skipQueue();
}

bool LatecomerRule::processCheck(bool isHealthyWithVersion, Time now)
{
    m_healthySince = isHealthyWithVersion ? std::optional(m_healthySince.value_or(now)) : std::nullopt;
    const auto bake = std::max<Time::duration>(m_place.bake, m_place.isUntried ? m_ownBake : Time::duration());
    const bool passes = m_healthySince && now >= *m_healthySince + bake;
    m_hasPassed |= passes;
    return passes;
}

std::chrono::seconds LatecomerRule::pause() const
{
    return m_queuedAt && m_place.batchesAhead <= 1U ? std::chrono::seconds(1) : maxPause;
}

} // namespace nesoi
