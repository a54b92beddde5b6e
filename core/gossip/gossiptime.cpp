// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The cluster's time: the median of all wall clocks, and what a node keeps about it for its next start.

#include "gossip/gossipnode_p.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace nesoi
{

qint64 GossipNode::clusterOffsetUs() const
{
    return d->clusterOffsetUs();
}

/// Dead members count, too, until they are forgotten: if most nodes stop, a wrong clock must not win.
///
/// Of two clocks in the middle, all nodes take the later one. But if this node lacks a clock, as that of a dead member
/// after a restart, the others may see no tie. Then it takes the one that is nearer to the time that it expects.
qint64 GossipNode::Private::clusterOffsetUs() const
{
    const qint64 ownAhead = wallUs - now * 1000;
    std::vector<qint64> ahead{ownAhead};
    for (const auto &member : members.all()) {
        if (const auto offset = member->clock.offsetUs())
            ahead.push_back(*offset);
    }
    const auto middle = ahead.begin() + static_cast<ptrdiff_t>(ahead.size() / 2);
    std::ranges::nth_element(ahead, middle);
    if (ahead.size() % 2 == 1 || ahead.size() > members.all().size())
        return *middle - ownAhead;
    const qint64 earlier = *std::max_element(ahead.begin(), middle);
    return (expectedAheadUs.value_or(ownAhead) < earlier / 2 + *middle / 2 ? earlier : *middle) - ownAhead;
}

/// A machine may lose its time when it is switched off, but the cluster's time does not go back.
void GossipNode::Private::restoreTime(const Roster::Time &time)
{
    savedTime = time;
    expectedAheadUs = std::max(wallUs + time.offset * 1'000'000, time.reached * 1'000'000) - now * 1000;
}

/// Each change costs a write, so the time advances in steps, and only while a restart would find a clock missing.
Roster::Time GossipNode::Private::timeToSave(qint64 stepMs) const
{
    if (std::ranges::none_of(members.all(), [](const auto &member) { return member->clock.offsetUs().has_value(); }))
        return savedTime;
    const qint64 offsetUs = clusterOffsetUs();
    const qint64 timeMs = std::ranges::all_of(members.all(), &KnownMember::isLive) ? 0 : (wallUs + offsetUs) / 1000;
    return {.offset = std::llround(static_cast<double>(offsetUs) / 1e6), .reached = (timeMs - timeMs % stepMs) / 1000};
}

MonotonicMs GossipNode::upSince() const
{
    MonotonicMs since = d->firstTick.value_or(std::numeric_limits<MonotonicMs>::max());
    for (const auto &member : d->members.all()) {
        const auto offset = member->clock.offsetUs();
        if (offset && member->isLive() && member->details.revision != 0)
            since = std::min(since, static_cast<MonotonicMs>(member->details.startedAtMs) - *offset / 1000);
    }
    return since;
}

} // namespace nesoi
