// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossipnode.h"

#include "gossip/gossipnode_p.h"
#include "gossip/wirecodec.h"
#include "store/store.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t maxProbes = 128; // Per tick.
constexpr MonotonicMs minStall = 1000; // Other nodes wait this long for their leader.
constexpr MonotonicMs stallMemory = 60'000;
constexpr int stallsUntilSlow = 3;
constexpr int probesBeforeAsking = 2;
constexpr size_t maxAskedSuspects = 6; // They fit into the smallest datagram.
constexpr size_t maxLastResponders = 3;
constexpr size_t maxDigestDatagrams = 64; // Per round.
constexpr size_t maxOutgoing = 16'384;
constexpr size_t maxSeedsTried = 8; // Per round.
constexpr size_t maxGoodByes = 64;
constexpr size_t maxDetailsDatagrams = 16; // Per tick and peer.
constexpr size_t urgentFanout = 8; // Deaths and own details: few and small.
constexpr int patienceIntervals = 10; // A new node looks for a leader for this time before it votes for itself.
constexpr MonotonicMs recentLifetime = 5000;
// After this time, a member could bring back what was deleted meanwhile.
constexpr MonotonicMs triesLostMembersFor = MonotonicMs(30) * 24 * 3600 * 1000;

Membership::Settings membershipSettings(const GossipSettings &settings)
{
    return {.intervalMs = settings.intervalMs,
            .phiThreshold = settings.phiThreshold,
            .forgetAfterMs = settings.forgetAfterMs};
}

} // namespace

GossipNode::Private::Private(GossipIdentity identity, GossipSettings nodeSettings, const Store &nodeStore,
                             Random randomNumbers)
    : self(std::move(identity))
    , settings(std::move(nodeSettings))
    , store(nodeStore)
    , random(std::move(randomNumbers))
    , cluster(clusterHash(settings.cluster))
    , joining(settings.beginAlone, {.isMarked = self.hasData, .hasRecords = store.size().stored > 0})
    , own{.id = self.id,
          .generation = self.generation,
          .revision = 1,
          .address = self.address,
          .priority = minPriority, // Until it is ready.
          .startedAtMs = static_cast<quint64>(self.startedAtMs),
          .isAdvertised = self.isAdvertised,
          .version = VersionAndLevel{self.version, self.level, joining.state()}.toText()}
    , members(membershipSettings(settings))
    , hold({.intervalMs = settings.intervalMs, .holdMs = settings.holdMs})
{
    if (joining.state() == DataState::Partial)
        changeDetails();
}

GossipNode::GossipNode(GossipIdentity self, GossipSettings settings, const Store &store, Random random)
    : d(std::make_unique<Private>(std::move(self), std::move(settings), store, std::move(random)))
{
}

GossipNode::~GossipNode() = default;

void GossipNode::setSeeds(std::vector<NetworkAddress> seeds, bool hasUnresolved)
{
    d->hasUnresolvedSeed = hasUnresolved;
    d->seeds = std::move(seeds);
    std::erase_if(d->seedOwners,
                  [this](const auto &owner) { return std::ranges::find(d->seeds, owner.first) == d->seeds.end(); });
}

void GossipNode::setHealthy(bool isHealthy)
{
    if (d->isHealthy == isHealthy)
        return;
    d->isHealthy = isHealthy;
    d->waitsSince = d->now; // It has missed writes of other nodes.
    d->recent = {}; // They are new again when they are sent again.
    d->updateReadiness();
}

void GossipNode::tick(MonotonicMs now, qint64 wallMicroseconds)
{
    if (d->hasLeft)
        return;
    d->setTime(now, wallMicroseconds);
    d->updateClusterTime();
    d->period = d->store.grace().periodOf(std::max<qint64>(d->clusterTimeUs(), 0));
    d->keepAbsentMembers();
    d->discountPause();
    d->members.advance(now);
    d->sendProbes();
    d->askAboutSuspects();
    d->pushDeaths();
    d->removeReplaced();
    if (now >= d->nextRound)
        d->beginRound();
    d->compareAnnounced();
    d->considerBeginning();
    d->updateReadiness();
    d->updateHold();
    d->vote();
    d->pushDetails();
}

void GossipNode::receive(const NetworkAddress &from, QByteArrayView datagram, MonotonicMs now, qint64 wallMicroseconds)
{
    if (d->hasLeft)
        return;
    d->setTime(now, wallMicroseconds);
    if (!d->firstTick) // Otherwise the first tick may find a majority, and hosts expire before the node has caught up.
        d->updateHold();
    ++d->statistics.datagramsReceived;
    d->statistics.bytesReceived += static_cast<quint64>(datagram.size());
    if (const auto message = decode(datagram, d->cluster))
        d->process(from, *message);
    else if (message.error() == WireError::OtherCluster)
        ++d->statistics.refusedCluster;
    else if (message.error() == WireError::UnknownVersion)
        ++d->statistics.refusedVersion;
    else
        ++d->statistics.refusedMalformed;
}

void GossipNode::setAddress(const NetworkAddress &address)
{
    constexpr size_t maxFormerAddresses = 8;
    if (address == d->self.address || d->hasLeft)
        return;
    if (d->formerAddresses.size() == maxFormerAddresses)
        d->formerAddresses.erase(d->formerAddresses.begin());
    d->formerAddresses.push_back(d->self.address);
    d->noteSeedOwner(d->self.address, d->self.id); // Such a seed is no other node to wait for.
    d->self.address = address;
    d->own.address = address;
    if (d->past == Roster::Past::Alone)
        d->firstAddress = address;
    d->changeDetails();
}

bool GossipNode::hasPeers() const
{
    return !d->members.peers().empty();
}

void GossipNode::leave(MonotonicMs now)
{
    if (d->hasLeft)
        return;
    d->setTime(now);
    d->own.left = true;
    d->changeDetails();
    std::vector<NodeId> told = d->randomPeers(maxGoodByes);
    // A member may only seem dead. If it is not told, it counts this node for its majority.
    told.insert(told.end(), d->members.lost().begin(), d->members.lost().end());
    told.resize(std::min(told.size(), maxGoodByes));
    d->push(told, 1, [this](DatagramPacker &packer) { packer.add(d->own); });
    d->hasLeft = true;
}

std::vector<OutgoingDatagram> GossipNode::takeDatagrams()
{
    return std::exchange(d->outgoing, {});
}

std::vector<RecordPointer> GossipNode::takeRecords()
{
    return std::exchange(d->records, {});
}

std::vector<OutgoingComparison> GossipNode::takeComparisons()
{
    return std::exchange(d->comparisons, {});
}

bool GossipNode::takeIdConflict()
{
    return std::exchange(d->hasIdConflict, false);
}

bool GossipNode::isReady() const
{
    return d->isReady;
}

bool GossipNode::hasCaughtUp() const
{
    return hasData() && d->hasCaughtUp;
}

std::vector<Member> GossipNode::members(MonotonicMs now) const
{
    const qint64 ownAhead = d->wallUs - d->now * 1000;
    // Compat(0.1.0): A comparison in format 2 suffices if that format carries all records.
    const bool needsFormat3 = d->store.needsFormat3(d->period);
    std::vector<Member> list{{.id = d->self.id,
                              .address = d->self.address,
                              .generation = d->self.generation,
                              .heartbeat = d->heartbeat,
                              .priority = d->own.priority,
                              .version = VersionAndLevel::parse(d->own.version).version,
                              .state = d->hasLeft ? MemberState::Left : MemberState::Alive,
                              .clockOffsetMs = 0,
                              .vote = d->own.vote,
                              .level = d->self.level,
                              .startedAtMs = d->own.startedAtMs}};
    if (d->comparedHeartbeat)
        list.front().comparedAgoMs = static_cast<qint64>(d->heartbeat - *d->comparedHeartbeat) * d->settings.intervalMs;
    for (const auto &member : d->members.all()) {
        Member &known
            = list.emplace_back(Member{.id = member->id,
                                       .address = member->address,
                                       .generation = member->generation,
                                       .heartbeat = member->heartbeat,
                                       .priority = member->details.priority,
                                       .version = VersionAndLevel::parse(member->details.version).version,
                                       .state = member->state,
                                       .phi = member->state == MemberState::Left ? 0 : member->detector.phi(now),
                                       .vote = member->details.vote,
                                       .level = member->level,
                                       .holdsUntil = needsFormat3 ? member->holdsUntil : member->holdsFormat2Until,
                                       .startedAtMs = member->details.startedAtMs,
                                       .isLevelKnown = member->isLevelKnown,
                                       .isDeaf = member->isDeaf,
                                       .respondedAt = member->respondedAt});
        if (const auto running = d->inProgress.find(member->id); running != d->inProgress.end())
            known.partsToCompare = std::max<qsizetype>(1, running->second.comparison.partsLeft());
        if (const auto offset = member->clock.offsetUs())
            known.clockOffsetMs = static_cast<double>(*offset - ownAhead) / 1000;
        if (member->comparedAt)
            known.comparedAgoMs = std::max<MonotonicMs>(now - *member->comparedAt, 0);
    }
    std::ranges::sort(list, {}, &Member::id);
    return list;
}

std::vector<NetworkAddress> GossipNode::addressesToKeep() const
{
    if (d->members.all().empty())
        return {}; // A single node must neither wait for its former address, nor join a copy of itself.
    std::vector<NetworkAddress> addresses{d->self.address};
    if (d->now < d->probesDuplicateUntil)
        addresses.push_back(d->duplicateAddress);
    for (const auto &member : d->members.all()) {
        if (member->canBeReached())
            addresses.push_back(member->address);
    }
    return addresses;
}

std::vector<NetworkAddress> GossipNode::silentSeeds() const
{
    std::vector<NetworkAddress> silent = d->seeds;
    std::erase_if(silent, [this](const NetworkAddress &seed) {
        const auto isThere = [&seed](const auto &member) { return member->isLive() && member->address == seed; };
        return d->isSeedKnown(seed) || std::ranges::any_of(d->members.all(), isThere);
    });
    return silent;
}

NodeId GossipNode::leader() const
{
    return d->leader;
}

const GossipNode::Statistics &GossipNode::statistics() const
{
    d->statistics.refusedMembers = d->members.refused();
    return d->statistics;
}

void GossipNode::Private::setTime(MonotonicMs monotonic, qint64 wallMicroseconds)
{
    now = monotonic;
    wallUs = std::max<qint64>(wallMicroseconds, 0);
}

/// If this process was paused (suspend, debugger), the pause does not count as silence of the other members.
void GossipNode::Private::discountPause()
{
    if (now - lastStall > stallMemory)
        stalls = 0;
    if (firstTick && now - lastTick > settings.intervalMs) {
        members.discountPause(now - lastTick);
        if (now - lastTick >= minStall) {
            lastStall = now;
            stalls = std::min(stalls + 1, stallsUntilSlow);
        }
    }
    const bool isSlow = isDiskSlow || stalls == stallsUntilSlow;
    slowSince = isSlow ? std::optional(slowSince.value_or(now)) : std::nullopt;
    if (!firstTick) {
        firstTick = now;
        waitsSince = now;
    }
    lastTick = now;
    if (now - recentSince >= recentLifetime) {
        recent[1] = std::exchange(recent[0], {});
        recentSince = now;
    }
}

/// Sends a Syn to one live member. All members get their turn in a random order. This makes the gaps between heartbeats
/// more regular than choosing a random member each time.
void GossipNode::Private::beginRound()
{
    const auto interval = static_cast<quint64>(settings.intervalMs);
    nextRound = now + static_cast<MonotonicMs>(interval * 9 / 10 + random() % (interval / 5 + 1));
    ++heartbeat;
    replacedRevision = 0;

    const std::vector<NodeId> &peers = members.peers();
    std::erase_if(nextPeers, [&peers](NodeId id) { return !std::ranges::binary_search(peers, id); });
    if (nextPeers.empty()) {
        nextPeers = peers;
        shuffle(nextPeers);
    }
    if (!nextPeers.empty()) {
        sendSynTo(nextPeers.back());
        nextPeers.pop_back();
    }
    const std::vector<NodeId> &lost = members.lost();
    if (!lost.empty() && randomBelow(peers.size() + 1) < lost.size()) {
        if (const NodeId id = lost[randomBelow(lost.size())]; now - members.find(id)->since < triesLostMembersFor)
            sendSynTo(id);
    }
    if (!joining.hasData() || randomBelow(peers.size() + 1) == 0)
        sendSynsToSeeds();
    if (now < probesDuplicateUntil) // It may have a new id by now, and would take a probe as a sign of being heard.
        sendSynTo(duplicateAddress, WireFormat::V2);
}

void GossipNode::Private::sendSynTo(NodeId peer, bool isUrgent)
{
    if (const KnownMember *member = members.find(peer); member && member->canBeReached())
        sendSynTo(member->address, formatFor(peer), isUrgent, peer);
}

/// The first datagram also has the fingerprint of all records, unless this node lacks the data. It is the one with the
/// entry of the peer, which tells the peer whether the others count (noteSender()).
void GossipNode::Private::sendSynTo(const NetworkAddress &address, WireFormat format, bool isUrgent, NodeId peer)
{
    const MessageHeader head = header(MessageKind::Syn, format);
    std::optional<StoreState> state;
    // Compat(0.1.0): A member of level 0 would take a proposal for the fingerprint of a node with data.
    if (joining.hasData() || (joining.proposesCluster() && format != WireFormat::V2))
        state = {.period = period, .fingerprint = store.fingerprint(period, format).low, .isUrgent = isUrgent};
    std::vector<DigestPart> parts = splitDigest(digest({}), settings.mtu - encodedSize(head));
    const size_t first = parts.size() > maxDigestDatagrams ? randomBelow(parts.size()) : 0;
    std::swap(parts[first], *std::ranges::find_if(parts, [peer](const auto &one) { return one.range.contains(peer); }));
    for (size_t i = 0; i < std::min(parts.size(), maxDigestDatagrams); ++i) {
        DigestPart &part = parts[(first + i) % parts.size()];
        send(address,
             encode({.header = head,
                     .range = part.range,
                     .state = std::exchange(state, std::nullopt),
                     .entries = std::move(part.entries)},
                    cluster));
    }
}

void GossipNode::Private::sendSynsToSeeds()
{
    std::vector<NetworkAddress> unknown;
    std::ranges::copy_if(seeds, std::back_inserter(unknown), [this](const auto &seed) { return !isSeedKnown(seed); });
    const size_t wanted = members.peers().empty() || !joining.hasData() ? maxSeedsTried : 1;
    for (size_t i = 0; i < wanted && !unknown.empty(); ++i) {
        const auto chosen = unknown.begin() + static_cast<ptrdiff_t>(randomBelow(unknown.size()));
        sendSynTo(*chosen, WireFormat::V2); // Compat(0.1.0): The level of a seed is not known.
        unknown.erase(chosen);
    }
}

/// Returns whether a seed is one of the live members or this node.
bool GossipNode::Private::isSeedKnown(const NetworkAddress &seed) const
{
    if (seed == self.address)
        return true;
    if (const auto owner = seedOwners.find(seed); owner != seedOwners.end()) {
        const KnownMember *member = members.find(owner->second);
        return owner->second == self.id || (member && member->isLive());
    }
    return false;
}

bool GossipNode::Private::areSeedsKnown() const
{
    return !hasUnresolvedSeed
        && std::ranges::all_of(seeds, [this](const NetworkAddress &seed) { return isSeedKnown(seed); });
}

/// Probes suspect members.
void GossipNode::Private::sendProbes()
{
    for (const KnownMember *member : members.takeDueProbes(now, maxProbes)) {
        if (member->canBeReached())
            sendProbe(member->address, formatFor(member->id));
    }
}

/// Asks other members for the heartbeats of suspects that do not respond, because only the links to these may be
/// broken. Rounds alone bring such heartbeats too late now and then.
void GossipNode::Private::askAboutSuspects()
{
    if (members.suspects().empty() || now < nextAskingAbout)
        return;
    std::vector<DigestEntry> entries;
    for (const NodeId id : members.suspects()) {
        if (const KnownMember &suspect = *members.find(id);
            suspect.probes >= probesBeforeAsking && entries.size() < maxAskedSuspects)
            entries.push_back(entryOf(suspect));
    }
    if (entries.empty())
        return;
    nextAskingAbout = now + members.probeInterval();
    for (const NodeId id : lastResponders())
        send(members.find(id)->address,
             encode({.header = header(MessageKind::Syn, formatFor(id)), .entries = entries}, cluster));
}

void GossipNode::Private::sendProbe(const NetworkAddress &to, WireFormat format)
{
    send(to, encode({.header = header(MessageKind::Syn, format)}, cluster));
}

void GossipNode::Private::vote()
{
    if (votedRevision == members.revision() && own.vote != NodeId())
        return;
    std::vector<Candidate> candidates{{.id = self.id, .priority = own.priority, .vote = own.vote}};
    for (const auto &member : members.all()) {
        if (member->isLive() && member->details.revision != 0) {
            const MemberDetails &details = member->details;
            candidates.push_back({.id = member->id, .priority = details.priority, .vote = details.vote});
        }
    }
    if (mayVote(candidates)) {
        if (const NodeId choice = chooseVote(candidates); choice != own.vote) {
            own.vote = choice;
            candidates.front().vote = choice;
            changeDetails();
        }
    }
    votedRevision = members.revision();
    if (const NodeId winner = elected(candidates); winner != leader) {
        leader = winner;
        ++statistics.leaderChanges;
    }
}

/// Returns whether this node may vote. A new node first waits until it has found the current leader, if there is one.
/// Otherwise its vote would only disturb the election.
bool GossipNode::Private::mayVote(const std::vector<Candidate> &candidates) const
{
    if (own.vote != NodeId() || runningMs() >= patienceIntervals * settings.intervalMs)
        return true;
    if (candidates.size() == 1)
        return areSeedsKnown();
    return std::ranges::all_of(candidates, [this](const Candidate &voter) {
        const KnownMember *wanted = members.find(voter.vote);
        return voter.vote == NodeId() || voter.vote == self.id
            || (wanted && wanted->isLive() && wanted->details.revision != 0);
    });
}

/// Publishes a change of this node's own details.
void GossipNode::Private::changeDetails()
{
    ++own.revision;
    detailsToPush[self.id] = self.id;
}

/// Continues with a higher generation than other nodes know of this node. They know such a generation if this node's
/// data file was restored from a backup or copied. They accept its details again only with a higher one.
void GossipNode::Private::adoptGenerationAbove(quint64 generation)
{
    if (generation >= DigestEntry::endOfNumbers / 2)
        return; // No node restarts this often, so the number is invalid.
    self.generation = generation + 1;
    own.generation = self.generation;
    changeDetails();
}

/// Sends changes of members' details (a vote, leaving) that were pushed to this node or are its own.
void GossipNode::Private::pushDetails()
{
    if (detailsToPush.empty())
        return;
    std::vector<MemberDetails> changed;
    for (const auto &[id, teller] : detailsToPush) {
        const KnownMember *member = members.find(id);
        if (id == self.id)
            changed.push_back(own);
        else if (member && member->details.revision != 0)
            changed.push_back(member->details);
    }
    const bool isUrgent = detailsToPush.contains(self.id);
    const NodeId teller = detailsToPush.size() == 1 ? detailsToPush.begin()->second : NodeId();
    detailsToPush.clear();
    if (changed.empty())
        return;
    push(isUrgent ? randomPeers(urgentFanout) : pushTargets(teller), maxDetailsDatagrams, [&](DatagramPacker &packer) {
        for (const MemberDetails &details : changed)
            packer.add(details);
    });
}

/// Sends the members that this node has found dead to other members, so that all nodes agree soon.
void GossipNode::Private::pushDeaths()
{
    const auto died = members.takeDied();
    if (died.empty())
        return;
    push(randomPeers(urgentFanout), 1, [&](DatagramPacker &packer) {
        for (const NodeId id : died)
            packer.add(entryOf(*members.find(id)));
    });
}

/// Returns live members in a random order.
std::vector<NodeId> GossipNode::Private::randomPeers(size_t max)
{
    std::vector<NodeId> peers = members.peers();
    shuffle(peers);
    peers.resize(std::min(peers.size(), max));
    return peers;
}

/// Returns the few live members whose links are most likely to work.
std::vector<NodeId> GossipNode::Private::lastResponders() const
{
    std::vector<NodeId> peers = members.peers();
    std::erase_if(peers, [this](NodeId id) { return members.find(id)->probes >= probesBeforeAsking; });
    std::ranges::stable_sort(peers, std::greater(), [this](NodeId id) { return members.find(id)->respondedAt; });
    peers.resize(std::min(peers.size(), maxLastResponders));
    return peers;
}

/// Returns the best format that a member is known to speak. Another version may run at the address of a dead one.
/// Compat(0.1.0): All later releases speak format 3.
WireFormat GossipNode::Private::formatFor(NodeId member) const
{
    const KnownMember *known = members.find(member);
    const bool isNewer = known && known->isLive() && known->details.revision != 0 && known->level > 0;
    return isNewer && self.level > 0 ? WireFormat::V3 : WireFormat::V2;
}

/// Compat(0.1.0): Returns the live members that speak format 3, in ascending order.
std::vector<NodeId> GossipNode::Private::format3Peers() const
{
    std::vector<NodeId> peers = members.peers();
    std::erase_if(peers, [this](NodeId peer) { return formatFor(peer) == WireFormat::V2; });
    return peers;
}

/// Compat(0.1.0): Returns whether a live member with the data speaks format 3, or its level is not known yet.
bool GossipNode::Private::mayHaveFormat3Peer() const
{
    return self.level > 0 && std::ranges::any_of(members.all(), [](const auto &member) {
               return member->isLive() && member->data == DataState::Complete
                   && (member->level > 0 || member->details.revision == 0);
           });
}

/// Returns what this node knows of the members in a range of ids, itself included, by id.
std::vector<DigestEntry> GossipNode::Private::digest(const IdRange &range) const
{
    std::vector<DigestEntry> entries;
    const auto known = members.within(range);
    entries.reserve(known.size() + 1);
    for (const auto &member : known)
        entries.push_back(entryOf(*member));
    if (range.contains(self.id))
        entries.insert(std::ranges::lower_bound(entries, self.id, {}, &DigestEntry::id), ownEntry());
    return entries;
}

DigestEntry GossipNode::Private::entryOf(const KnownMember &member) const
{
    return {.id = member.id,
            .generation = member.generation,
            .heartbeat = member.heartbeat,
            .revision = member.details.revision,
            .compared = member.comparedHeartbeat ? member.heartbeat - *member.comparedHeartbeat + 1 : 0,
            .down = !member.isLive()};
}

DigestEntry GossipNode::Private::ownEntry() const
{
    return {.id = self.id,
            .generation = self.generation,
            .heartbeat = heartbeat,
            .revision = own.revision,
            .compared = comparedHeartbeat ? heartbeat - *comparedHeartbeat + 1 : 0};
}

MessageHeader GossipNode::Private::header(MessageKind kind, WireFormat format) const
{
    const bool isResponse = kind == MessageKind::Ack || kind == MessageKind::Ack2;
    return {.kind = kind,
            .sender = self.id,
            .generation = self.generation,
            .heartbeat = heartbeat,
            .startedAtMs = own.startedAtMs,
            .sentAtUs = static_cast<quint64>(isResponse ? wallUs : now * 1000),
            .format = format};
}

void GossipNode::Private::send(const NetworkAddress &to, const QByteArray &datagram)
{
    if (outgoing.size() >= maxOutgoing)
        return; // The datagram counts as lost.
    ++statistics.datagramsSent;
    statistics.bytesSent += static_cast<quint64>(datagram.size());
    outgoing.push_back({to, datagram});
}

/// Sends members the items that `fill` adds, unless there are none.
/// Compat(0.1.0): The members are grouped by format, and `fill` is called for each group.
void GossipNode::Private::push(std::vector<NodeId> to, size_t maxDatagrams,
                               const std::function<void(DatagramPacker &)> &fill, bool isSentToAll)
{
    while (!to.empty()) {
        const WireFormat format = formatFor(to.front());
        const auto rest = std::ranges::partition(to, [&](NodeId peer) { return formatFor(peer) == format; });
        DatagramPacker packer({.header = header(MessageKind::Push, format), .isSentToAll = isSentToAll}, cluster,
                              settings.mtu, maxDatagrams);
        fill(packer);
        const std::vector<QByteArray> datagrams = packer.isEmpty() ? std::vector<QByteArray>() : packer.take();
        for (const NodeId peer : std::span(to.begin(), rest.begin())) {
            statistics.recordsSent += packer.records();
            for (const QByteArray &datagram : datagrams)
                send(members.find(peer)->address, datagram);
        }
        to.erase(to.begin(), rest.begin());
    }
}

void GossipNode::Private::shuffle(std::vector<NodeId> &ids)
{
    for (size_t i = ids.size(); i > 1; --i)
        std::swap(ids[i - 1], ids[randomBelow(i)]);
}

} // namespace nesoi
