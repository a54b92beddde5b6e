// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/changecounter.h"

#include "clocks.h"

#include <algorithm>
#include <iterator>

namespace nesoi
{

ChangeCounter::ChangeCounter(const Store &store)
    : m_store(store)
{
}

void ChangeCounter::committed(const Commit &commit)
{
    const auto isChange = [](const Change &change) { return change.kind != Change::Kind::Stale; };
    if (const qint64 changes = std::ranges::count_if(commit.changes, isChange); changes > 0)
        add(changes, monotonicMilliseconds());
}

void ChangeCounter::add(qint64 changes, MonotonicMs at)
{
    constexpr size_t maxTotals = 8192;
    const std::lock_guard lock(m_mutex);
    if (m_totals.size() >= maxTotals)
        thinOut();
    if (m_totals.empty() || m_totals.back().at != at)
        m_totals.push_back({.at = at, .changes = m_totals.empty() ? 0 : m_totals.back().changes});
    m_totals.back().changes += changes;
}

/// Drops the totals without which behind() is only about 2 % too high. At most some thousands remain.
void ChangeCounter::thinOut()
{
    const qint64 all = m_totals.back().changes;
    size_t kept = 1;
    for (size_t i = 1; i < m_totals.size(); ++i) {
        if (i + 1 == m_totals.size()
            || m_totals[i].changes - m_totals[kept - 1].changes > (all - m_totals[i].changes) / 50)
            m_totals[kept++] = m_totals[i];
    }
    m_totals.resize(kept);
}

qint64 ChangeCounter::behind(const ClusterView &view, const Member &member) const
{
    if (member.id == view.self)
        return lacking(view);
    const Store::Size size = m_store.size();
    const qint64 records = size.live + size.tombstones + size.revocations;
    if (member.holdsUntil < 0)
        return records;
    const std::lock_guard lock(m_mutex);
    const auto firstUnknown = std::ranges::lower_bound(m_totals, member.holdsUntil, {}, &Total::at);
    const qint64 known = firstUnknown == m_totals.begin() ? 0 : std::prev(firstUnknown)->changes;
    return m_totals.empty() ? 0 : std::min(m_totals.back().changes - known, records);
}

qint64 ChangeCounter::lacking(const ClusterView &view)
{
    qint64 parts = 0;
    for (const Member &member : view.members)
        parts += member.partsToCompare;
    return view.isReady ? parts : std::max<qint64>(parts, 1);
}

} // namespace nesoi
