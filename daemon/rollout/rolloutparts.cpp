// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutparts.h"

#include "common/files/formats/format.h"
#include "rollout/records/rollout.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

RolloutParts::RolloutParts(const Store &store)
    : m_store(store)
{
}

std::optional<RolloutParts::Found> RolloutParts::find(const ResourcePath &rollout, const QByteArray &host) const
{
    const std::lock_guard lock(m_mutex);
    const Parsed *parsed = parse(rollout);
    if (!parsed)
        return std::nullopt;
    return Found{parsed->seats->partOf(asStd(host)), parsed->candidate};
}

std::vector<QByteArray> RolloutParts::hostsBetween(const ResourcePath &rollout, size_t begin, size_t end) const
{
    const std::lock_guard lock(m_mutex);
    const Parsed *parsed = parse(rollout);
    std::vector<QByteArray> hosts;
    for (size_t index = begin; parsed && index < std::min(end, parsed->seats->size()); ++index)
        hosts.push_back(toByteArray(parsed->seats->hostAt(index)));
    return hosts;
}

const RolloutParts::Parsed *RolloutParts::parse(const ResourcePath &rollout) const
{
    const RecordPointer record = m_store.find(rollout);
    if (!record) {
        m_parsed.erase(rollout);
        return nullptr;
    }
    if (m_parsed.size() > m_sweepSize) {
        std::erase_if(m_parsed, [this](const auto &entry) { return m_store.find(entry.first) != entry.second.record; });
        m_sweepSize = 2 * m_parsed.size();
    }
    Parsed &parsed = m_parsed[rollout];
    if (parsed.record != record) {
        // Instances take an invalid text for no rollout.
        const ConfigValue value = parseJsonOrNull(asStd(record->body()), {.maxDepth = maxStoredDepth + 1});
        parsed = {.record = record,
                  .turns = {},
                  .seats = std::make_unique<RolloutSeats>(value),
                  .candidate = std::make_shared<const std::string>(printCompact(value.at("application")))};
    }
    const RecordPointer turns = m_store.find(rollout.part(ResourceKind::Turns));
    if (std::exchange(parsed.turns, turns) != turns)
        parsed.seats->setTurns(turnsIn(turns));
    return &parsed;
}

} // namespace nesoi
