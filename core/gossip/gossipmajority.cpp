// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Which members count for the majority, and what a node keeps about them. CutOffHold has the rules for a node
// that sees no majority.

#include "gossip/gossipnode_p.h"
#include "gossip/wirecodec.h"
#include "store/store.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qint64 downTimeSteps = 144; // Per forgetAfterMs. Each step changes the roster, which costs a write.
constexpr quint64 newcomerHeartbeats = 120;
constexpr size_t maxConfirmingProbes = 128;
constexpr MonotonicMs minConfirmingPause = 100;
constexpr MonotonicMs pausePerProbe = 5;
constexpr MonotonicMs minHoldAfterJump = 10'000;

bool hasNotLeft(const std::unique_ptr<KnownMember> &member)
{
    return member->state != MemberState::Left;
}

bool countsFor(const VoterList &list, const std::unique_ptr<KnownMember> &member)
{
    return list.ids.empty() ? hasNotLeft(member) : list.contains(member->id);
}

/// Returns the members at whose address a node with a new data file has been heard since their last sign of life. That
/// node must also have started and appeared later, or a delayed datagram of its predecessor would count against it.
std::set<NodeId> replacedByOthers(const Membership &members)
{
    std::map<NetworkAddress, const KnownMember *> lastHeard;
    for (const auto &member : members.all()) {
        if (member->firstRun.heardAt < 0)
            continue;
        const KnownMember *&last = lastHeard[member->firstRun.address];
        if (!last || last->firstRun.heardAt < member->firstRun.heardAt)
            last = member.get();
    }
    std::set<NodeId> replaced;
    for (const auto &member : members.all()) {
        const auto found = lastHeard.find(member->address);
        if (found == lastHeard.end() || found->second == member.get())
            continue;
        const KnownMember &successor = *found->second;
        if (successor.firstRun.heardAt > member->heardAt
            && successor.firstRun.startedAtMs >= member->firstRun.startedAtMs
            && successor.knownSince >= member->liveSince)
            replaced.insert(member->id);
    }
    return replaced;
}

RosterEntry rosterEntryOf(const KnownMember &member, MonotonicMs now)
{
    return {.id = member.id,
            .generation = member.generation,
            .address = member.address,
            .version = VersionAndLevel{VersionAndLevel::parse(member.details.version).version, member.level}.toText(),
            .hasLeft = member.state == MemberState::Left,
            .downMs = member.downMs(now)};
}

} // namespace

// ---- The majority

int GossipNode::majority() const
{
    int largest = 1;
    for (const VoterList &list : d->voters.lists())
        largest = std::max(largest, d->majority(list));
    return largest;
}

bool GossipNode::isCutOff() const
{
    return d->isCutOff();
}

int GossipNode::Private::majority(const VoterList &list) const
{
    if (!list.ids.empty())
        return static_cast<int>(list.ids.size()) / 2 + 1;
    const auto others = static_cast<int>(std::ranges::count_if(members.all(), hasNotLeft));
    const bool missesSeeds = past != Roster::Past::Named && !areSeedsKnown();
    return (std::max(others, missesSeeds ? 1 : 0) + 1) / 2 + 1;
}

int GossipNode::Private::othersNeeded(const VoterList &list) const
{
    return majority(list) - (list.ids.empty() || list.contains(self.id) ? 1 : 0);
}

/// Returns whether this node and some members are more than half of each list.
bool GossipNode::Private::isMajority(const Voters &of, const std::function<bool(const KnownMember &)> &belongs) const
{
    return std::ranges::all_of(of.lists(), [&](const VoterList &list) {
        const auto counts = [&](const auto &member) { return countsFor(list, member) && belongs(*member); };
        return std::ranges::count_if(members.all(), counts) >= othersNeeded(list);
    });
}

bool GossipNode::Private::isMajorityAlone() const
{
    return std::ranges::all_of(voters.lists(), [this](const VoterList &list) { return othersNeeded(list) == 0; });
}

bool GossipNode::Private::isCutOff() const
{
    return !isMajority(voters, &KnownMember::isLive);
}

/// Returns the highest value that enough members for a majority reach. Returns nothing if too few have a value, or if
/// none are needed.
std::optional<MonotonicMs>
GossipNode::Private::reachedByMajority(std::optional<MonotonicMs> (*timeOf)(const KnownMember &)) const
{
    std::optional<MonotonicMs> reached;
    for (const VoterList &list : voters.lists()) {
        const int needed = othersNeeded(list);
        if (needed == 0)
            continue;
        std::vector<MonotonicMs> times;
        for (const auto &member : members.all()) {
            if (const auto time = timeOf(*member); time && countsFor(list, member))
                times.push_back(*time);
        }
        if (needed > std::ssize(times))
            return std::nullopt;
        const auto last = times.begin() + needed - 1;
        std::ranges::nth_element(times, last, std::greater());
        reached = std::min(reached.value_or(*last), *last);
    }
    return reached;
}

/// Returns the latest time since which enough other members for a majority have been in contact, or −1.
MonotonicMs GossipNode::Private::heardFromMajority() const
{
    return reachedByMajority([](const KnownMember &member) { return std::optional(member.inContactAt); }).value_or(-1);
}

/// Returns until when this node has all hosts of a majority that has been live since a time, or nothing. Members that
/// were live before the majority was complete may have been cut off with this node, so their data does not count.
std::optional<MonotonicMs> GossipNode::Private::fetchedFromMajority(MonotonicMs liveSince) const
{
    const auto seniority = reachedByMajority(
        [](const KnownMember &member) { return member.isLive() ? std::optional(-member.liveSince) : std::nullopt; });
    if (!seniority)
        return std::nullopt;
    const MonotonicMs completeSince = -*seniority;
    MonotonicMs fetched = -1;
    for (const auto &member : members.all()) {
        if (member->isLive() && member->liveSince >= completeSince)
            fetched = std::max(fetched, member->fetchedUntil);
    }
    return completeSince <= std::min(liveSince, fetched) ? std::optional(fetched) : std::nullopt;
}

/// Time alone makes no majority: a node that is cut off does not come closer to forgetting the dead. No node forgets a
/// declared voter.
void GossipNode::Private::keepAbsentMembers()
{
    if (!firstTick || members.peers().size() == members.all().size())
        return;
    const bool keepsDead = isCutOff();
    for (const auto &member : members.all()) {
        if ((keepsDead && hasNotLeft(member)) || voters.contains(member->id))
            member->keptMs += std::min(now - lastTick, member->downMs(now));
    }
}

/// Returns the majority that the sender of a whole digest needs. The digest does not say which members have left.
int GossipNode::Private::majorityOf(std::span<const DigestEntry> digest) const
{
    const auto counts = [this](const DigestEntry &entry) {
        const KnownMember *member = entry.down ? members.find(entry.id) : nullptr;
        return !entry.down || (member && member->state != MemberState::Left);
    };
    return static_cast<int>(std::ranges::count_if(digest, counts)) / 2 + 1;
}

/// Returns whether this node is cut off, while a live member that can lead is not. This happens if the data file lists
/// dead members that the others have forgotten. Declared voters are the same on all nodes.
bool GossipNode::Private::yieldsLead() const
{
    const auto live = std::ssize(members.peers()) + 1;
    const auto hasMajority = [live](const auto &member) {
        return member->isLive() && member->details.priority > minPriority && member->majority > 0
            && member->majority <= live;
    };
    return !voters.isDeclared() && !members.lost().empty() && isCutOff()
        && std::ranges::any_of(members.all(), hasMajority);
}

// ---- The roster

void GossipNode::restore(const Roster &roster, qint64 notedTime, MonotonicMs now, qint64 wallMicroseconds)
{
    d->setTime(now, wallMicroseconds);
    d->restoreTime(roster.time);
    d->past = roster.past;
    d->voters = roster.voters;
    d->savedVoters = roster.voters;
    if (roster.past != Roster::Past::Alone)
        d->firstAddress = roster.firstAddress;
    d->hold.restore(roster.expiredUntil(notedTime), now);
    if (roster.hasLoneWrites)
        d->lastWrite = now;
    for (const RosterEntry &entry : roster.members) {
        KnownMember *member = entry.id == d->self.id ? nullptr : d->members.addDead(entry, now);
        if (!member)
            continue;
        member->mayBePredecessor = entry.hasLeft && entry.address == d->self.address;
        if (entry.hasLeft)
            d->remove(*member, member->since);
    }
}

/// A replaced member may still seem alive, and a restart loses the evidence against it. So it is saved as having left.
/// A predecessor of this node is left out instead: the node recognizes it again, but only if it is not in the roster.
Roster GossipNode::roster() const
{
    Roster roster{.past = d->past,
                  .hasLoneWrites = hasLoneWrites() && (!hasPeers() || d->hasLeft),
                  .heldSince = d->hold.heldSince(d->now),
                  .firstAddress = d->past == Roster::Past::Alone ? NetworkAddress() : d->firstAddress,
                  .voters = d->voters};
    const std::set<NodeId> replaced = replacedByOthers(d->members);
    const qint64 step = std::max<qint64>(d->settings.forgetAfterMs / downTimeSteps, 1);
    roster.time = d->timeToSave(step);
    for (const auto &member : d->members.all()) {
        if (!member->canBeReached() || (hasNotLeft(member) && d->isPredecessor(*member)))
            continue;
        RosterEntry &entry = roster.members.emplace_back(rosterEntryOf(*member, d->now));
        entry.hasLeft = entry.hasLeft || replaced.contains(member->id);
        entry.downMs -= entry.downMs % step;
    }
    return roster;
}

/// Sends the dead members that another member does not know: digests do not introduce them. A member that this node
/// has not seen die may be long forgotten by all others, so only newcomers are told of it. A node at its
/// address is told as long as it may lack that address, which it needs to recognize its predecessor.
void GossipNode::Private::tellOfDead(const KnownMember &to, const IdRange &range, std::span<const DigestEntry> known)
{
    // Compat(0.1.0): Format 2 has no list of dead members.
    if (members.lost().empty() || formatFor(to.id) != WireFormat::V3)
        return;
    std::vector<NodeId> unknown;
    for (const NodeId id : members.lost()) {
        const KnownMember &dead = *members.find(id);
        // Nodes do not forget at the same moment.
        const MonotonicMs nearlyForgotten = settings.forgetAfterMs - settings.forgetAfterMs / 24;
        const bool isSoonForgotten = dead.downMs(now) > nearlyForgotten;
        const bool hasDiedLately = dead.wasSeenDying && now - dead.since <= nearlyForgotten;
        const auto theirs = std::ranges::lower_bound(known, id, {}, &DigestEntry::id);
        const bool isKnown = theirs != known.end() && theirs->id == id;
        // A removed member stays in lost(). The receiver would count it for the majority.
        const bool isNews
            = !isKnown && dead.state == MemberState::Dead && (hasDiedLately || to.heartbeat < newcomerHeartbeats);
        const bool mayBeSuccessor = to.address == dead.address && (!isKnown || theirs->revision == 0);
        if (range.contains(id) && !isSoonForgotten && (isNews || mayBeSuccessor))
            unknown.push_back(id);
    }
    if (unknown.empty())
        return;
    Message message{.header = header(MessageKind::Push, WireFormat::V3)};
    shuffle(unknown); // The rest follows in later rounds.
    const auto room = static_cast<size_t>((settings.mtu - encodedSize(message.header) - 2) / maxDeadMemberSize);
    unknown.resize(std::min(unknown.size(), room));
    for (const NodeId id : unknown)
        message.dead.push_back(rosterEntryOf(*members.find(id), now));
    send(to.address, encode(message, cluster));
}

// ---- Removing members

GossipNode::Removal GossipNode::remove(NodeId id, MonotonicMs now)
{
    d->setTime(now);
    KnownMember *member = d->members.find(id);
    if (id == d->self.id || (member && member->isLive()))
        return Removal::IsLive;
    if (d->voters.contains(id))
        return Removal::IsVoter;
    if (!member)
        return Removal::IsUnknown;
    if (member->state == MemberState::Dead) {
        d->remove(*member, now);
        d->detailsToPush[id] = d->self.id;
    }
    return Removal::Done;
}

/// Publishes in the name of a dead member that it has left, which all versions understand and pass on. If it still
/// runs, it takes these details for those of another process, and continues with a higher generation.
void GossipNode::Private::remove(KnownMember &member, MonotonicMs since)
{
    const MemberDetails details{.id = member.id,
                                .generation = member.generation,
                                .revision = DigestEntry::endOfNumbers / 2,
                                .address = member.canBeReached() ? member.address : self.address,
                                .priority = member.details.priority,
                                .startedAtMs = static_cast<quint64>(wallUs / 1000),
                                .left = true,
                                .version = rosterEntryOf(member, now).version};
    members.updateDetails(details, since);
}

/// Returns whether this node has taken the place of a member: it has joined the cluster at the member's address, and
/// did not know it before. This outlasts restarts, and does not hold for nodes that have exchanged their addresses.
bool GossipNode::Private::isPredecessor(const KnownMember &member) const
{
    return member.mayBePredecessor && member.address == self.address && self.address == firstAddress;
}

/// Removes dead members whose place a node with a new data file has taken. That node counts instead, so the majority
/// is no smaller than before. Both the new node and its peers do this, because each of them may fail meanwhile.
void GossipNode::Private::removeReplaced()
{
    // Compat(0.1.0): Tests run nodes of level 0, which replace no member.
    if (self.level == 0 || members.lost().empty()
        || std::exchange(replacedRevision, members.revision()) == members.revision())
        return;
    const std::set<NodeId> replaced = replacedByOthers(members);
    for (const NodeId id : std::vector(members.lost())) {
        if (KnownMember &dead = *members.find(id); replaced.contains(id) || isPredecessor(dead)) {
            remove(dead, now);
            detailsToPush[id] = self.id;
        }
    }
}

// ---- Holding back the expiry of hosts

ExpiryHorizon GossipNode::expiryHorizon() const
{
    const bool isAlone = d->isMajorityAlone();
    const MonotonicMs heardAt = d->heardFromMajority();
    ExpiryHorizon horizon = d->hold.horizon(heardAt, isAlone, d->now);
    if (!isAlone) {
        // A cut before this time has been detected. This does not rely on the hold, which can be turned off.
        const MonotonicMs before = d->now - CutOffHold::detectionIntervals * d->settings.intervalMs;
        const std::optional<MonotonicMs> fetched = d->fetchedFromMajority(before);
        horizon.reapUntilUs = fetched ? std::min(*fetched, std::max(heardAt, before)) * 1000 : ExpiryHorizon::never;
    }
    // After a jump, the records of live hosts look old until their later heartbeats have arrived.
    const MonotonicMs maxWait = std::max<qint64>(d->settings.holdMs, minHoldAfterJump);
    if (d->timeJump && !d->timeJump->isCaughtUp && d->now - d->timeJump->at < maxWait)
        horizon.untilUs = horizon.reapUntilUs = ExpiryHorizon::never;
    return horizon;
}

void GossipNode::advanceHorizon(MonotonicMs now)
{
    if (d->hasLeft || now < d->nextConfirming)
        return;
    d->setTime(now);
    d->probePeers();
}

void GossipNode::Private::probePeers()
{
    std::vector<NodeId> peers = randomPeers(members.peers().size());
    std::ranges::stable_partition(peers, [this](NodeId peer) { return voters.contains(peer); });
    peers.resize(std::min(peers.size(), maxConfirmingProbes));
    for (const NodeId peer : peers)
        sendProbe(members.find(peer)->address, formatFor(peer));
    nextConfirming = now + std::max<MonotonicMs>(minConfirmingPause, std::ssize(peers) * pausePerProbe);
}

void GossipNode::Private::updateHold()
{
    if (isCutOff()) {
        hold.noteCutOff({.heardAt = heardFromMajority(),
                         .clusterTimeUs = clusterTimeUs(),
                         .heartbeat = heartbeat,
                         .isReady = isReady},
                        now);
    } else {
        hold.noteMajority(members, isMajorityAlone(), now);
    }
}

// ---- Writes that only this node has

void GossipNode::noteWrite(MonotonicMs at)
{
    d->lastWrite = std::max(d->lastWrite.value_or(at), at);
}

bool GossipNode::hasLoneWrites() const
{
    // Compat(0.1.0): A comparison in format 2 suffices if that format carries all records.
    return d->past != Roster::Past::Alone && d->lastWrite
        && *d->lastWrite >= (d->store.needsFormat3(d->period) ? d->sharedUntil : d->sharedFormat2Until);
}

/// Records that another member has all that this node had at a time.
/// Compat(0.1.0): Format 2 covers only what it carries.
void GossipNode::Private::noteShared(MonotonicMs until, WireFormat format)
{
    sharedFormat2Until = std::max(sharedFormat2Until, until);
    if (format == WireFormat::V3)
        sharedUntil = std::max(sharedUntil, until);
}

} // namespace nesoi
