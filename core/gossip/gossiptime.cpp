// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The cluster's time: the median of all wall clocks, its jumps, and what a node keeps about it for its next start.

#include "gossip/gossipnode_p.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <span>
#include <utility>

namespace nesoi
{

namespace
{

struct ClockVote {
    NetworkAddress address;
    MonotonicMs silentMs = 0;
    qint64 aheadUs = 0; ///< Of the steady clock of this node.
    bool isOfVoter = false;

    auto operator<=>(const ClockVote &) const = default;
};

/// Of two values in the middle, returns the one that is nearer to `expected`, or else the higher one.
qint64 medianOf(std::span<qint64> values, std::optional<qint64> expected)
{
    const auto middle = values.begin() + std::ssize(values) / 2;
    std::ranges::nth_element(values, middle);
    if (values.size() % 2 == 1 || !expected)
        return *middle;
    const qint64 lower = *std::max_element(values.begin(), middle);
    return *expected < lower / 2 + *middle / 2 ? lower : *middle;
}

/// Returns the median of all IP addresses, each of which stands for the median of its nodes. votes: ascending.
qint64 medianOfMachines(const std::vector<ClockVote> &votes, std::optional<qint64> expected)
{
    std::vector<qint64> machines;
    std::vector<qint64> nodes;
    machines.reserve(votes.size());
    for (auto vote = votes.begin(); vote != votes.end(); ++vote) {
        nodes.push_back(vote->aheadUs);
        if (const auto next = vote + 1; next == votes.end() || next->address.ip != vote->address.ip) {
            machines.push_back(medianOf(nodes, expected));
            nodes.clear();
        }
    }
    return medianOf(machines, expected);
}

} // namespace

qint64 GossipNode::clusterOffsetUs() const
{
    return d->clusterTimeUs() - d->wallUs;
}

/// Dead members count, too, until they are forgotten: if most nodes stop, a wrong clock must not win. But each
/// address has only the clock that was heard there last, and three declared voters need no other clocks.
///
/// Of two clocks in the middle, all nodes take the later one. But if this node lacks a clock, as that of a dead member
/// after a restart, the others may see no tie. Then it takes the one that is nearer to the time that it expects.
qint64 GossipNode::Private::findClusterAheadUs() const
{
    const qint64 ownAhead = wallUs - now * 1000;
    std::vector<ClockVote> votes;
    votes.reserve(members.all().size() + 1);
    votes.push_back({self.address, -1, ownAhead, voters.contains(self.id)});
    for (const auto &member : members.all()) {
        if (const auto offset = member->clock.offsetUs())
            votes.push_back({member->address, now - member->heardAt, *offset, voters.contains(member->id)});
    }
    std::ranges::sort(votes);
    votes.erase(std::ranges::unique(votes, {}, &ClockVote::address).begin(), votes.end());
    const bool onlyVoters
        = std::cmp_greater_equal(std::ranges::count_if(votes, &ClockVote::isOfVoter), VoterList::minSize);
    if (onlyVoters)
        std::erase_if(votes, [](const ClockVote &vote) { return !vote.isOfVoter; });

    const bool lacksClock = std::ranges::any_of(members.all(), [&](const auto &member) {
        return (!onlyVoters || voters.contains(member->id))
            && !std::ranges::binary_search(votes, member->address, {}, &ClockVote::address);
    });
    const auto expected = lacksClock ? std::optional(expectedAheadUs.value_or(ownAhead)) : std::nullopt;
    return medianOfMachines(votes, expected);
}

std::optional<MonotonicMs> GossipNode::timeJumpedAt() const
{
    return d->timeJump ? std::optional(d->timeJump->at) : std::nullopt;
}

void GossipNode::measureClocks()
{
    d->wantsClocks = true;
}

/// A jump may mean that the machine was paused, so the node must catch up, unless it sees no live member.
void GossipNode::Private::updateClusterTime()
{
    const qint64 ahead = findClusterAheadUs();
    const qint64 jumpUs = ahead - std::exchange(clusterAheadUs, ahead).value_or(ahead);
    const qint64 ownAhead = wallUs - now * 1000;
    if (std::abs(ownAhead - std::exchange(ownAheadUs, ownAhead)) > timeJumpUs && firstTick)
        wantsClocks = true;
    if (wantsClocks && now >= nextConfirming) {
        wantsClocks = false;
        probePeers();
    }
    const bool hasJumped = std::abs(jumpUs) > timeJumpUs && !members.peers().empty();
    if (hasJumped) {
        timeJump = TimeJump{.at = now};
        waitsSince = waitsSince.value_or(now);
        nextComparison = now;
    }
    if (hasJumped || (timeJump && !timeJump->isCaughtUp && now >= nextRound)) {
        for (const NodeId peer : lastResponders())
            sendSynTo(peer);
    }
}

/// If a member's clock has leapt, either it was set, or this machine was paused. Only in a pause has the member also
/// made the rounds for that time.
void GossipNode::Private::measureClock(KnownMember &member, const MessageHeader &ack)
{
    const std::optional<qint64> before = member.clock.offsetUs();
    const qint64 errorBeforeUs = member.clock.maxErrorUs();
    const auto answeredAt = static_cast<qint64>(ack.sentAtUs);
    member.clock.add(static_cast<qint64>(ack.echoUs), answeredAt - static_cast<qint64>(ack.delayUs), answeredAt,
                     now * 1000);
    const qint64 leapUs = before ? member.clock.offsetUs().value_or(*before) - *before : 0;
    const auto last = std::exchange(member.measured, KnownMember::Measurement{now, ack.heartbeat, ack.startedAtMs});
    wantsClocks = wantsClocks || std::abs(leapUs) > timeJumpUs;
    const auto hasRunLongerBy = [&](qint64 timeUs) {
        const qint64 rounds = (now - last->at + timeUs / 1000) / settings.intervalMs;
        return ack.heartbeat > last->heartbeat && std::cmp_greater(ack.heartbeat - last->heartbeat - 1, rounds);
    };
    // Two nodes with copies of one data file have one id, but their own clocks and heartbeats.
    if (!last || last->startedAtMs != ack.startedAtMs || !hasRunLongerBy(timeJumpUs / 2))
        return;
    member.outranAt = now;
    const qint64 errorUs = errorBeforeUs + member.clock.maxErrorUs(); // Congestion alone can look like a pause.
    if (leapUs > timeJumpUs + errorUs && last->at >= ownPauseFoundAt && hasRunLongerBy(leapUs / 2))
        noteOwnPause(leapUs, last->at);
}

/// The clocks of the other members have run on, too. Those that cannot be measured again would keep the old time.
void GossipNode::Private::noteOwnPause(qint64 pauseUs, MonotonicMs after)
{
    ownPauseFoundAt = now;
    for (const auto &member : members.all())
        member->clock.discountPause(pauseUs, after * 1000);
    if (expectedAheadUs)
        *expectedAheadUs += pauseUs;
}

/// Other members may have been paused together with this node. So at first, it waits for one that has kept running.
bool GossipNode::Private::endsWaitAfterJump(const KnownMember *peer, MonotonicMs comparedAt) const
{
    const auto hasKeptRunning
        = [this](const auto &member) { return member->outranAt >= timeJump->at - settings.intervalMs; };
    return comparedAt >= timeJump->at
        && (now - timeJump->at >= Joining::patience || (peer && hasKeptRunning(peer))
            || std::ranges::none_of(members.all(), hasKeptRunning));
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
    const qint64 offsetUs = clusterTimeUs() - wallUs;
    const qint64 timeMs = std::ranges::all_of(members.all(), &KnownMember::isLive) ? 0 : clusterTimeUs() / 1000;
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
