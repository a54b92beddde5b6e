// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/rollout/latecomerrule.h"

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
                    .refusedBy = stringMember(object, "refused_by")};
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
    return printCompact(object);
}

void LatecomerRule::observe(const LatePlace &place, bool isHealthy, Time now)
{
    if (m_state == LateState::Trying)
        return;
    const bool hasMoved = std::exchange(m_place, place).batchesAhead != place.batchesAhead;
    const std::optional<Time> queuedAt = std::exchange(m_queuedAt, std::nullopt);
    m_state = place.refusedBy.empty() ? LateState::Waiting : LateState::HeldBack;
    if (m_state == LateState::HeldBack || place.isPaused)
        return;
    if (!isHealthy && !place.batchesAhead) // It has left discovery, so a restart costs nothing.
        m_state = LateState::Trying;
    if (!place.batchesAhead)
        return;
    m_queuedAt = now;
    if (!queuedAt || now > *queuedAt + maxPause + gatheringTime) // The time without a link does not count.
        m_queuedSince = m_placeSince = now;
    if (hasMoved)
        m_placeSince = now;
    // As in a rollback, a timer gets past the batches that never end.
    if (now >= m_queuedSince + gatheringTime
        && std::size_t((now - m_placeSince) / place.patience()) >= *place.batchesAhead)
        m_state = LateState::Trying;
}

bool LatecomerRule::shareTurn()
{
    const bool shares = m_state == LateState::Waiting && m_queuedAt;
    if (shares)
        m_state = LateState::Trying;
    return shares;
}

bool LatecomerRule::processCheck(bool isHealthyWithVersion, Time now)
{
    m_healthySince = isHealthyWithVersion ? std::optional(m_healthySince.value_or(now)) : std::nullopt;
    return m_healthySince && now >= *m_healthySince + m_place.bake;
}

std::chrono::seconds LatecomerRule::pause() const
{
    return m_queuedAt && m_place.batchesAhead <= 1U ? std::chrono::seconds(1) : maxPause;
}

} // namespace nesoi
