// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/streams/rolloutwaits.h"

#include "rollout/records/rollout.h"

#include <algorithm>
#include <tuple>

namespace nesoi
{

namespace
{

/// Returns whether the turns differ only for the hosts between their counts.
bool isNextBatch(const RolloutTurns &before, const RolloutTurns &after)
{
    return std::tie(before.version, before.phase, before.step) == std::tie(after.version, after.phase, after.step)
        && (after.phase == RolloutTurns::Phase::Trying || before.lost == after.lost) && before.count <= after.count
        && before.repairs == after.repairs
        && std::ranges::mismatch(before.absent, after.absent).in1 == before.absent.end();
}

} // namespace

RolloutWaits::RolloutWaits(HostsBetween hostsBetween)
    : m_hostsBetween(std::move(hostsBetween))
{
}

void RolloutWaits::add(quint64 token, const Read &read)
{
    if (!read.rolloutHost.isEmpty())
        m_byApplication[read.path.subject()].byHost.emplace(read.rolloutHost, token);
}

void RolloutWaits::remove(quint64 token, const Read &read)
{
    const auto waits = read.rolloutHost.isEmpty() ? m_byApplication.end() : m_byApplication.find(read.path.subject());
    if (waits == m_byApplication.end())
        return;
    waits->second.byHost.erase({read.rolloutHost, token});
    if (waits->second.byHost.empty())
        m_byApplication.erase(waits);
}

void RolloutWaits::findConcerned(const RecordPointer &record, std::set<quint64> &tokens)
{
    const ResourceKind kind = record->pathKind();
    if (kind != ResourceKind::Rollout && kind != ResourceKind::Turns)
        return;
    const auto waits = m_byApplication.find(record->path().subject());
    if (waits == m_byApplication.end())
        return;
    auto &[byHost, turns] = waits->second;
    const auto before = kind == ResourceKind::Turns ? std::exchange(turns, turnsIn(record)) : std::nullopt;
    if (!before || !turns || !isNextBatch(*before, *turns)) {
        for (const auto &[host, token] : byHost)
            tokens.insert(token);
        return;
    }
    for (const QByteArray &host :
         m_hostsBetween(waits->first.part(ResourceKind::Rollout), before->count, turns->count)) {
        for (auto place = byHost.lower_bound({host, 0}); place != byHost.end() && place->first == host; ++place)
            tokens.insert(place->second);
    }
}

} // namespace nesoi
