// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// How records spread: new ones are pushed from member to member; comparisons find missing ones, and bring
// all of them to a new node.

#include "gossip/gossipnode_p.h"
#include "gossip/wirecodec.h"
#include "store/expiryindex.h"
#include "store/recordfields.h"
#include "store/revocation.h"
#include "store/rotation.h"
#include "store/store.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t maxPushDatagrams = 64; // Per call and peer. Comparisons bring the rest.
// Records of a comparison that are relayed. If there are more, other nodes compare, too.
constexpr size_t maxRelayed = 64;
constexpr size_t maxRecent = 200'000;
constexpr size_t maxAnnouncing = 64; // Members.
constexpr size_t maxProposals = 8; // Sent at once. Other members receive the proposal in their rounds.
constexpr int betweenComparisons = 4; // Intervals.
constexpr quint64 newHeartbeats = betweenComparisons + 2; // Until then, a member may have compared only once.
constexpr int recentResponse = 3; // Intervals.
constexpr int longTtl = 4 * betweenComparisons; // Intervals.
constexpr int maxFailures = 5; // The node is also ready after this many failed comparisons.
constexpr size_t maxComparisons = 3; // In progress. The last place is kept for members that have not failed.
constexpr MonotonicMs overdueResponseMs = 2000;
constexpr int slowNodePriority = minPriority + 1;
constexpr MonotonicMs slowLeaderGraceMs = 5000;

RecordPointer withoutFields(const Record &record)
{
    return RecordPointer(Record::create(record.path(), record.time, record.author, record.kind, record.body(),
                                        record.changedAt, record.client(), record.replaces));
}

/// Records that a member has all that this node had at a time.
/// Compat(0.1.0): Format 2 covers only what it carries.
void noteHeld(KnownMember &member, MonotonicMs until, WireFormat format)
{
    member.holdsFormat2Until = std::max(member.holdsFormat2Until, until);
    if (format == WireFormat::V3)
        member.holdsUntil = std::max(member.holdsUntil, until);
}

} // namespace

// ---- Pushes

void GossipNode::push(std::span<const RecordPointer> records, MonotonicMs now)
{
    if (d->hasLeft || records.empty())
        return;
    d->setTime(now);
    d->spread(records, d->self.id);
}

/// Pushes new records to some members other than their sender.
void GossipNode::Private::spread(std::span<const RecordPointer> what, NodeId sender)
{
    std::vector<NodeId> targets = pushTargets(sender);
    // Compat(0.1.0): Members of level 0 do not pass on such records.
    if (std::ranges::any_of(what, [](const RecordPointer &record) { return needsFormat3(*record); }))
        targets = withFormat3Targets(std::move(targets), sender);
    const bool isSentToAll = sender == self.id && needsNoRelay(what, targets);
    pushTo(std::move(targets), what, isSentToAll);
}

/// Returns whether these are only keep-alives that all members are about to receive directly. If one is lost all the
/// same, the next one or a comparison makes up for it.
bool GossipNode::Private::needsNoRelay(std::span<const RecordPointer> what, const std::vector<NodeId> &targets) const
{
    const auto responds = [this](NodeId peer) {
        const KnownMember &member = *members.find(peer);
        return member.level >= keepAliveLevel && formatFor(peer) == WireFormat::V3 && member.respondedAt >= 0
            && now - member.respondedAt <= recentResponse * settings.intervalMs;
    };
    const auto canWait = [this](const RecordPointer &record) {
        return isKeepAlive(*record) && lifetimeOf(record->body()).ttl >= qint64(longTtl) * settings.intervalMs * 1000;
    };
    return targets.size() == members.peers().size() && std::ranges::all_of(targets, responds)
        && std::ranges::all_of(what, canWait);
}

/// Sends records to members. Each of them gets what its format carries.
void GossipNode::Private::pushTo(std::vector<NodeId> to, std::span<const RecordPointer> what, bool isSentToAll)
{
    if (what.empty())
        return;
    // Heartbeats pile up during a short stall. A busy node may answer a comparison too late for them.
    const auto heartbeats = std::ranges::count_if(what, [](const RecordPointer &one) { return one->isRefresh(); });
    const auto fill = [what](DatagramPacker &packer) {
        for (const RecordPointer &record : what) {
            // Compat(0.1.0): The level of the member may merely be unknown yet, and without the fields it would end an
            // overlap, or let latecomers restart together.
            if (packer.format() == WireFormat::V2
                && (!previousSecretsOf(*record).empty() || hasLatecomerRules(*record)))
                continue;
            if (!packer.add(record))
                break;
        }
    };
    push(std::move(to), maxPushDatagrams + static_cast<size_t>(heartbeats), fill, isSentToAll);
}

/// Returns the members to push to: the live members before and after this one in the order of ids, so that all are
/// reached, and a random one, so that it takes fewer steps. The sender is left out.
std::vector<NodeId> GossipNode::Private::pushTargets(const std::vector<NodeId> &peers, NodeId sender)
{
    if (peers.empty())
        return {};
    const auto next = static_cast<size_t>(std::ranges::lower_bound(peers, self.id) - peers.begin());
    std::set<NodeId> targets{peers[next % peers.size()], peers[(next + peers.size() - 1) % peers.size()],
                             peers[randomBelow(peers.size())]};
    targets.erase(sender);
    return {targets.begin(), targets.end()};
}

/// Compat(0.1.0): Adds targets among the members that speak format 3, if some targets do not. Old members would break
/// the ring.
std::vector<NodeId> GossipNode::Private::withFormat3Targets(std::vector<NodeId> targets, NodeId sender)
{
    if (std::ranges::all_of(targets, [this](NodeId peer) { return formatFor(peer) == WireFormat::V3; }))
        return targets;
    for (const NodeId peer : pushTargets(format3Peers(), sender)) {
        if (std::ranges::find(targets, peer) == targets.end())
            targets.push_back(peer);
    }
    return targets;
}

void GossipNode::Private::receiveRecords(const Message &message, KnownMember &sender)
{
    statistics.recordsReceived += message.records.size() + message.keepAlives.size();
    statistics.skippedRecords += message.skippedRecords;
    std::vector<RecordPointer> fresh;
    std::vector<RecordPointer> replies;
    for (const RecordPointer &record : message.records) {
        if (isNew(record, replies))
            fresh.push_back(record);
    }
    for (const KeepAlive &keepAlive : message.keepAlives) {
        // If this node lacks the refresh, a comparison brings the whole record.
        if (const RecordPointer record = keepAlive.toRecord(store); record && isNew(record, replies))
            fresh.push_back(record);
    }
    if (!message.isSentToAll)
        spread(fresh, sender.id);
    records.insert(records.end(), fresh.begin(), fresh.end());
    if (sender.canBeReached())
        pushTo({sender.id}, replies);
    if (!message.parts.empty() && (announced.size() < maxAnnouncing || announced.contains(sender.id)))
        announced[sender.id].insert(message.parts.begin(), message.parts.end());
}

/// Returns whether the Writer needs this record. This is true only once for each record, although it comes from several
/// members. replies: receives old tombstones that the sender lacks. Comparisons do not contain them, so they are sent
/// directly, and without fields, which may not fit into a datagram.
bool GossipNode::Private::isNew(const RecordPointer &record, std::vector<RecordPointer> &replies)
{
    const RecordPointer current = store.findIncludingTombstone(record->path());
    if (current && !supersedes(*record, *current)) {
        if (current->isTombstone() && current->version() > record->version()
            && store.grace().oldFrom(*current) <= period)
            replies.push_back(withoutFields(*current));
        // An outdated token or revocation may show that a secret was deleted.
        // Compat(0.1.0): Tests run nodes of level 0, which derive no revocations.
        if (!record->traits().needsClusterKey || self.level == 0 || deriveRevocations(store, {&record, 1}).empty())
            return false;
    }
    if (current && repeatSameRefresh(*record, *current)) // It does not wait for the disk.
        return true;
    const quint64 hash = fingerprintOf(*record, WireFormat::V3).low;
    if (recent[0].contains(hash) || recent[1].contains(hash))
        return false;
    if (recent[0].size() >= maxRecent) {
        ++statistics.refusedOverload;
        return false;
    }
    recent[0].insert(hash);
    return true;
}

// ---- Comparisons

/// Returns whether both nodes have the same records, or nothing if the message does not ask.
std::optional<bool> GossipNode::Private::compareState(const Message &message, const KnownMember &sender)
{
    if (!message.state)
        return std::nullopt;
    const WireFormat format = message.header.format;
    const bool isEqual = store.fingerprint(message.state->period, format).low == message.state->fingerprint;
    if (isEqual) {
        noteShared(now, format);
        if (sender.isLive()) // Otherwise noteCompared() would not know that it has more than format 2 carries.
            noteCompared(heartbeat, now, format, sender.id);
    } else {
        compareWith(sender.id, message.state->isUrgent);
    }
    return isEqual;
}

void GossipNode::Private::handleComparisonStatus(const Message &message, KnownMember &sender)
{
    const WireFormat format = message.header.format;
    if (message.holdsUntil) {
        noteHeld(sender, *message.holdsUntil, format);
        noteShared(std::min(*message.holdsUntil, now), format);
    }
    if (!message.isEqual)
        return;
    if (*message.isEqual) {
        const auto askedAt = static_cast<MonotonicMs>(message.header.echoUs / 1000);
        noteHeld(sender, std::min(askedAt, now), format);
        noteShared(std::min(askedAt, now), format);
        sender.fetchedUntil = std::max(sender.fetchedUntil, std::min(askedAt, now));
        noteCompared(heartbeat, askedAt, format, sender.id);
    } else {
        compareWith(sender.id, false);
    }
}

/// Records a finished comparison. heartbeatThen: the own heartbeat at its beginning.
void GossipNode::Private::noteCompared(quint64 heartbeatThen, MonotonicMs begunAt, WireFormat format, NodeId peer)
{
    if (!joining.isComplete())
        return;
    KnownMember *member = members.find(peer);
    if (member)
        hold.noteCompared(*member, heartbeatThen);
    // Equal fingerprints do not show that the node can fetch again. It would fall behind with the next large record.
    if (fetches.isBehind())
        return compareWith(peer, false);
    fetches.noteProgress();
    // Compat(0.1.0): A comparison in format 2 does not count if another member may have more than it covers.
    if (format == WireFormat::V2 && mayHaveFormat3Peer())
        return turnToFormat3(peer);
    if (member) {
        member->hasBeenCompared = true;
        hasCaughtUp = hasCaughtUp || member->heartbeat > newHeartbeats;
    }
    comparedHeartbeat = heartbeatThen;
    if (timeJump && !timeJump->isCaughtUp)
        timeJump->isCaughtUp = endsWaitAfterJump(member, begunAt);
    if (!timeJump || timeJump->isCaughtUp)
        waitsSince.reset();
    else if (begunAt < timeJump->at)
        sendSynTo(peer);
    failedComparisons = 0;
    updateReadiness();
}

/// Compat(0.1.0): Follows a comparison in format 2 by one with a newer member, which may be hard to meet among many
/// old ones.
void GossipNode::Private::turnToFormat3(NodeId peer)
{
    if (!inProgress.empty())
        return;
    // If the newer members cannot be reached, the node must become ready all the same.
    failedComparisons = std::min(failedComparisons + 1, maxFailures);
    if (!isReady)
        nextComparison = now;
    else if (comparedHeartbeat && heartbeat - *comparedHeartbeat < betweenComparisons)
        return;
    if (formatFor(peer) == WireFormat::V3)
        sendSynTo(peer);
    else if (const std::vector<NodeId> newer = format3Peers(); !newer.empty())
        sendSynTo(newer[randomBelow(newer.size())]);
}

void GossipNode::Private::compareWith(NodeId peer, bool isUrgent)
{
    if (isUrgent)
        urgentPeer = peer;
    const bool isDue = now >= nextComparison && fetches.failedAt(peer) <= now - settings.intervalMs;
    if (isHealthy && (isDue || isUrgent) && hasRoomToCompare(peer))
        begin(peer, {});
}

/// Fetches large records as soon as they are announced.
void GossipNode::Private::compareAnnounced()
{
    if (!isHealthy || !joining.hasData())
        return;
    const auto found = std::ranges::find_if(announced, [this](const auto &one) { return hasRoomToCompare(one.first); });
    if (found == announced.end())
        return;
    const auto next = announced.extract(found);
    begin(next.key(), next.mapped());
}

/// Comparisons run one after the other, so that records are fetched only once. But none waits for a member that may be
/// blocked: one whose last comparison has failed, or whose first response is overdue.
bool GossipNode::Private::hasRoomToCompare(NodeId peer) const
{
    const auto mayBeBlocked = [this](const auto &entry) {
        const auto &[member, running] = entry;
        return fetches.failedAt(member) || (!running.hasResponse && now - running.begunAt >= overdueResponseMs);
    };
    const size_t limit = fetches.failedAt(peer) ? maxComparisons - 1 : maxComparisons;
    return !inProgress.contains(peer) && inProgress.size() < limit && std::ranges::all_of(inProgress, mayBeBlocked);
}

void GossipNode::Private::begin(NodeId peer, const std::set<quint16> &parts)
{
    const KnownMember *member = members.find(peer);
    if (!member || !member->isLive() || !member->canBeReached()
        || !joining.mayCompareWith(*member, members, runningMs()) || awaitsVotersOf(*member))
        return;
    // Its level arrives within a round trip. Format 2 would bring records without the fields that clients act on.
    if (self.level > 0 && joining.hasData() && member->details.revision == 0)
        return;
    if (parts.empty()) {
        if (!fetches.failedAt(peer))
            nextComparison = now + betweenComparisons * settings.intervalMs;
        if (peer == urgentPeer)
            urgentPeer = {};
    }
    InProgress begun{
        .comparison = Comparison(store, period, parts, formatFor(peer)), .heartbeat = heartbeat, .begunAt = now};
    comparisons.push_back({.to = peer, .address = member->address, .request = *begun.comparison.next()});
    inProgress.emplace(peer, std::move(begun));
}

std::vector<RecordPointer> GossipNode::receiveComparison(NodeId peer, std::optional<CompareResponse> &&response,
                                                         MonotonicMs now)
{
    d->setTime(now);
    if (!d->inProgress.contains(peer))
        return {};
    Private::InProgress &running = d->inProgress.at(peer);
    if (!response || response->format != running.comparison.format()) {
        d->fetches.noteFailure(peer, now);
        d->endComparison(peer, false);
        return {};
    }
    if (!response->records.empty())
        d->fetches.noteProgress();
    running.hasResponse = true;
    running.isBeingWritten = true;
    d->statistics.skippedRecords += response->skippedRecords;
    std::vector<RecordPointer> fresh;
    std::vector<RecordPointer> replies;
    for (const RecordPointer &record : running.comparison.take(*std::move(response))) {
        ++d->statistics.recordsFetched;
        for (const quint64 hash = fingerprintOf(*record, WireFormat::V3).low; auto &known : d->recent)
            known.erase(hash); // The Writer may have refused it before.
        if (d->isNew(record, replies))
            fresh.push_back(record);
    }
    d->pushTo({peer}, replies);
    if (fresh.size() <= maxRelayed)
        d->spread(fresh, peer);
    return fresh;
}

void GossipNode::written(NodeId peer, bool isOnDisk, MonotonicMs now)
{
    d->setTime(now);
    if (!d->inProgress.contains(peer) || !d->inProgress.at(peer).isBeingWritten)
        return;
    Private::InProgress &running = d->inProgress.at(peer);
    running.isBeingWritten = false;
    const KnownMember *member = d->members.find(peer);
    if (!isOnDisk || !member || running.comparison.hasFailed()) {
        d->endComparison(peer, false);
        return;
    }
    if (auto request = running.comparison.next())
        d->comparisons.push_back({.to = member->id, .address = member->address, .request = *std::move(request)});
    else
        d->endComparison(peer, !running.comparison.hasSkipped());
}

void GossipNode::Private::endComparison(NodeId peer, bool isFinished)
{
    const InProgress ended = std::move(inProgress.extract(peer).mapped());
    if (!isFinished) {
        ++statistics.comparisonsFailed;
        nextComparison = std::min(nextComparison, now + settings.intervalMs);
        ++failedComparisons;
        updateReadiness();
    } else {
        ++statistics.comparisons;
        fetches.noteFinished(peer, ended.comparison.isComplete());
        if (ended.comparison.isComplete()) {
            const WireFormat format = ended.comparison.format();
            joining.noteCopied();
            noteCompared(ended.heartbeat, ended.begunAt, format, peer);
            if (KnownMember *member = members.find(peer); member && !hasLeft) {
                member->fetchedUntil = std::max(member->fetchedUntil, ended.begunAt);
                send(member->address,
                     encode({.header = header(MessageKind::Push, format), .holdsUntil = ended.comparison.respondedAt()},
                            cluster));
            }
        }
    }
    if (urgentPeer != NodeId())
        compareWith(urgentPeer, true);
}

void GossipNode::Private::updateReadiness()
{
    const auto lacksData = [this](NodeId peer) { return members.find(peer)->data != DataState::Complete; };
    const bool hasWaited = waitsSince && now - *waitsSince >= Joining::patience
        && (failedComparisons >= maxFailures || std::ranges::all_of(members.peers(), lacksData));
    const bool isAlone = waitsSince && members.all().empty() && areSeedsKnown();
    if (joining.hasData() && (hasWaited || isAlone))
        waitsSince.reset();
    if (timeJump && members.peers().empty() && isMajorityAlone())
        timeJump->isCaughtUp = true;
    if (joining.hasData())
        fetches.update(members, {.leader = leader, .isCutOff = isCutOff(), .hasWaited = hasWaited}, now);
    isReady = joining.hasData() && isHealthy && firstTick && !waitsSince && !fetches.isBehind();
    const auto isDone
        = [](const auto &member) { return member->hasBeenCompared || member->state == MemberState::Left; };
    hasCaughtUp = hasCaughtUp || hasWaited || (isReady && std::ranges::all_of(members.all(), isDone));
    const int priority = priorityToPublish();
    if (own.priority == priority)
        return;
    own.priority = priority;
    votedRevision.reset();
    changeDetails();
}

int GossipNode::Private::priorityToPublish() const
{
    if (!isReady || yieldsLead())
        return minPriority;
    if (!slowSince)
        return settings.priority;
    // The leader lowers its priority last, so that it keeps its role if all nodes are slow.
    const bool waits = leader == self.id && now - *slowSince < slowLeaderGraceMs;
    return waits ? own.priority : std::min(settings.priority, slowNodePriority);
}

void GossipNode::setDiskSlow(bool isSlow)
{
    d->isDiskSlow = isSlow;
}

bool GossipNode::isBehind() const
{
    return d->fetches.isBehind();
}

// ---- Joining

bool GossipNode::hasData() const
{
    return d->joining.hasData();
}

bool GossipNode::takeDataToMark()
{
    return d->isHealthy && d->joining.takeDataToMark();
}

void GossipNode::dataMarked(bool isOnDisk)
{
    if (!d->joining.marked(isOnDisk))
        return;
    d->publishDataState();
    d->updateReadiness();
}

/// Handles a datagram while this node lacks the data. Equal fingerprints never count: the datagram may be older than
/// the data of its sender.
void GossipNode::Private::seekData(const Message &message, KnownMember &sender)
{
    if (message.range && message.state)
        sender.proposesCluster = true;
    if (joining.noteSender(sender))
        publishDataState();
    if (!joining.isComplete())
        compareWith(sender.id, message.state && message.state->isUrgent);
}

void GossipNode::Private::considerBeginning()
{
    if (joining.isComplete())
        return;
    const Joining::Decision decision = joining.advance(
        members, {.runningMs = runningMs(), .areSeedsKnown = areSeedsKnown(), .hasRecords = store.size().stored > 0});
    if (decision.publishesState)
        publishDataState();
    if (decision.sendsProposal) {
        for (const NodeId peer : randomPeers(maxProposals))
            sendSynTo(peer);
    }
    if (decision.beginsCluster)
        waitsSince.reset();
}

void GossipNode::Private::publishDataState()
{
    own.version = VersionAndLevel{self.version, self.level, joining.state()}.toText();
    changeDetails();
}

// ---- Stopping

void GossipNode::handOver(MonotonicMs now)
{
    d->handsOverSince = d->handsOverSince.value_or(now);
    askToCompare(now);
}

void GossipNode::askToCompare(MonotonicMs now)
{
    d->setTime(now);
    std::vector<NodeId> targets = d->pushTargets(d->self.id);
    // Compat(0.1.0): Members of level 0 cannot take over all records.
    if (d->store.needsFormat3(d->period))
        targets = d->withFormat3Targets(std::move(targets), d->self.id);
    for (const NodeId peer : targets)
        d->sendSynTo(peer, true);
}

bool GossipNode::isHandedOver() const
{
    const std::vector<NodeId> &peers = d->members.peers();
    // Compat(0.1.0): A comparison in format 2 suffices if that format carries all records.
    const auto held = d->store.needsFormat3(d->period) ? &KnownMember::holdsUntil : &KnownMember::holdsFormat2Until;
    return !hasData() || peers.empty() || std::ranges::any_of(peers, [&](NodeId peer) {
        return d->handsOverSince && d->members.find(peer)->*held > *d->handsOverSince;
    });
}

} // namespace nesoi
