// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossipnode_p.h"
#include "gossip/wirecodec.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr size_t maxResponseDatagrams = 32;
constexpr int duplicateSigns = 3; // A single datagram may be a late one of a former process.
constexpr MonotonicMs duplicateMs = 2000;
constexpr MonotonicMs duplicateLifetime = 60'000;

/// Returns whether the sender of a message hears a node, directly or through others, if the message shows that.
std::optional<bool> isHeardBySender(NodeId node, const Message &message)
{
    if (message.header.isResponse())
        return true;
    if (!message.range || !message.range->contains(node))
        return std::nullopt;
    const auto entry = std::ranges::find(message.entries, node, &DigestEntry::id);
    return entry != message.entries.end() && !entry->down;
}

} // namespace

void GossipNode::Private::process(const NetworkAddress &from, const Message &message)
{
    const MessageHeader &head = message.header;
    if (head.sender == self.id)
        return head.startedAtMs == own.startedAtMs ? respondToSelf(from, message) : respondToDuplicate(from, head);
    noteSeedOwner(from, head.sender);
    const auto [sender, isInContact] = noteSender(from, message);
    if (!sender)
        return;
    past = Roster::Past::Named;
    if (head.kind == MessageKind::Ack)
        measureClock(*sender, head);
    const bool wasLevelKnown = sender->details.revision != 0;
    updateDetails(message);
    updateEntries(message, isInContact);
    if (head.kind == MessageKind::Syn && !message.range && isInContact)
        shareSuspicions(message);
    if (message.range == IdRange() && isInContact)
        sender->majority = majorityOf(message.entries);
    if (sender->generation == 1 && sender->state != MemberState::Left)
        sender->firstRun = {.address = sender->address, .heardAt = now, .startedAtMs = head.startedAtMs};
    // After a restore of its data file, the sender may have reached the heartbeat and the revision of its former
    // process. These details make it continue with a higher generation.
    if (const MemberDetails &known = sender->details; head.kind == MessageKind::Syn && known.revision != 0
        && known.generation == head.generation && known.startedAtMs != head.startedAtMs)
        sendDetails(from, known, head.format);
    for (const RosterEntry &dead : message.dead) {
        if (dead.id != self.id)
            members.addDead(dead, now);
    }
    if (message.range || !wasLevelKnown)
        tellOfDead(*sender, message.range.value_or(IdRange()), message.entries);
    exchangeVoters(message, *sender);
    receiveRecords(message, *sender);
    handleComparisonStatus(message, *sender);
    if (!joining.hasData())
        seekData(message, *sender);
    const std::optional<bool> isEqual = joining.hasData() ? compareState(message, *sender) : std::nullopt;
    if (head.kind == MessageKind::Syn || (head.kind == MessageKind::Ack && !message.entries.empty()))
        respond(from, message, isEqual);
}

/// Records the sender of a datagram. Returns it, or null if it is not added, and whether it is in contact: it also
/// hears this node. Only then are its heartbeat and those that it passes on signs of life. So both ends of a link that
/// works in one direction find each other dead, unless other members connect them.
std::pair<KnownMember *, bool> GossipNode::Private::noteSender(const NetworkAddress &from, const Message &message)
{
    const MessageHeader &head = message.header;
    const std::optional<bool> isHeard = isHeardBySender(self.id, message);
    KnownMember *sender = members.find(head.sender);
    // A new process has had no time to hear this node. It is live until that time has passed. But an absent voter must
    // first respond to the probe below, or each of its starts behind a one-way link would make a second majority.
    if (!sender || head.generation > sender->generation) {
        const bool wasAbsent = !sender || !sender->isLive() || sender->isDeaf;
        if (isHeard == false && wasAbsent && voters.contains(head.sender)) {
            members.addDead({.id = head.sender, .generation = head.generation, .address = from}, now);
            sender = members.reportHeartbeat(head.sender, head.generation, 0, true, now);
        } else {
            sender = members.reportHeartbeat(head.sender, head.generation, head.heartbeat, false, now);
        }
    }
    if (!sender)
        return {nullptr, false};
    if (isHeard.has_value())
        sender->isDeaf = !*isHeard;
    // Probes and pushes are meant for live members, but all parts of a digest also go to dead ones.
    if (isHeard.value_or(!message.range && !sender->isDeaf)) {
        members.reportHeartbeat(head.sender, head.generation, head.heartbeat, false, now);
        sender->inContactAt = now;
    }
    if (isHeard == false && sender->state == MemberState::Dead)
        sendProbe(from, head.format); // If a partition has ended, the response shows it.
    sender->heardAt = now;
    if (head.isResponse())
        sender->respondedAt = now;
    members.updateAddress(*sender, from);
    return {sender, !sender->isDeaf && now - sender->inContactAt < settings.intervalMs};
}

void GossipNode::Private::noteSeedOwner(const NetworkAddress &address, NodeId owner)
{
    if (std::ranges::find(seeds, address) != seeds.end())
        seedOwners[address] = owner;
}

/// Handles a datagram with this node's id and start time. Usually a seed is this node. But a copy may have started in
/// the same millisecond, and then only the address in its details differs.
void GossipNode::Private::respondToSelf(const NetworkAddress &from, const Message &message)
{
    if (message.header.kind == MessageKind::Syn)
        return sendDetails(from, own, message.header.format);
    const auto details = std::ranges::find(message.details, self.id, &MemberDetails::id);
    if (details == message.details.end())
        return;
    if (details->address == self.address)
        noteSeedOwner(from, self.id);
    else
        breakTie(from, *details);
}

/// Of two processes with the same id and start time, the one with the higher address counts as started later.
void GossipNode::Private::breakTie(const NetworkAddress &reachedAt, const MemberDetails &other)
{
    if (std::ranges::count(formerAddresses, other.address) > 0)
        return; // These are this node's own details from before its address changed.
    if (other.address < self.address) {
        ++own.startedAtMs;
        changeDetails();
    } else {
        sendDetails(reachedAt, own, WireFormat::V2); // Compat(0.1.0): It is no member, so its level is not known.
    }
    noteDuplicate(reachedAt, other.startedAtMs, {other.generation, other.revision});
}

void GossipNode::Private::sendDetails(const NetworkAddress &to, const MemberDetails &details, WireFormat format)
{
    send(to, encode({.header = header(MessageKind::Push, format), .details = {details}}, cluster));
}

/// Handles a datagram with this node's id from another process. It may be a late one of its own former process, or come
/// from a node with a copy of its data file. The response lets that node notice the conflict.
void GossipNode::Private::respondToDuplicate(const NetworkAddress &from, const MessageHeader &head)
{
    noteDuplicate(from, head.startedAtMs, {head.generation, head.heartbeat});
    if (head.kind == MessageKind::Syn)
        send(from, encode({.header = header(MessageKind::Push, head.format)}, cluster));
}

/// Records a sign of another process with the same id. The process that was started later must take another id.
/// Until then they exchange no data. So they probe each other, in case the member that connects them fails.
void GossipNode::Private::noteDuplicate(const NetworkAddress &address, quint64 startedAtMs,
                                        std::pair<quint64, quint64> progress)
{
    if (address != self.address) {
        duplicateAddress = address;
        probesDuplicateUntil = now + duplicateLifetime;
    }
    if (startedAtMs >= own.startedAtMs)
        return;
    if (!duplicate || duplicate->startedAtMs != startedAtMs || now - duplicate->first > duplicateLifetime) {
        duplicate = {.startedAtMs = startedAtMs, .progress = progress, .first = now};
        return;
    }
    if (progress <= duplicate->progress)
        return;
    duplicate->progress = progress;
    ++duplicate->signs;
    hasIdConflict = hasIdConflict || (duplicate->signs >= duplicateSigns && now - duplicate->first >= duplicateMs);
}

void GossipNode::Private::updateDetails(const Message &message)
{
    for (const MemberDetails &details : message.details) {
        if (details.id != self.id) {
            // A response may bring the details of a dead member that this node has forgotten since it asked.
            const auto entry = std::ranges::find(message.entries, details.id, &DigestEntry::id);
            if (message.header.isResponse() && (entry == message.entries.end() || entry->down)) {
                const KnownMember *known = members.find(details.id);
                if (!known)
                    continue;
                // That a dead member has restarted at some time is no sign of life.
                if (!known->isLive())
                    members.reportHeartbeat(details.id, details.generation, 0, true, now);
            }
            if (members.updateDetails(details, now) && message.header.kind == MessageKind::Push)
                detailsToPush[details.id] = message.header.sender;
        } else if (details.startedAtMs != own.startedAtMs) {
            if (details.generation >= self.generation)
                adoptGenerationAbove(details.generation);
            else if (details.address == self.address)
                continue; // Members pass on the details of this node's former process for a while.
            noteDuplicate(details.address, details.startedAtMs, {details.generation, details.revision});
        } else if (details.address != self.address) {
            breakTie(details.address, details);
        }
    }
}

/// Handles a datagram of askAboutSuspects(). If this node has no newer heartbeat either, it tries to get one.
void GossipNode::Private::shareSuspicions(const Message &message)
{
    for (const DigestEntry &entry : message.entries) {
        KnownMember *member = members.find(entry.id);
        if (member && member->generation == entry.generation && member->heartbeat == entry.heartbeat)
            members.suspect(*member, now);
    }
}

void GossipNode::Private::updateEntries(const Message &message, bool isInContact)
{
    for (const DigestEntry &entry : message.entries) {
        if (entry.id == self.id) {
            if (std::pair(entry.generation, entry.heartbeat) > std::pair(self.generation, heartbeat))
                adoptGenerationAbove(entry.generation);
            continue;
        }
        if (entry.generation == 0 || !isInContact)
            continue;
        KnownMember *member = members.reportHeartbeat(entry.id, entry.generation, entry.heartbeat, entry.down, now);
        if (!member || member->generation != entry.generation || entry.compared == 0
            || entry.compared > entry.heartbeat + 1)
            continue;
        const quint64 began = entry.heartbeat + 1 - entry.compared;
        if (began > member->heartbeat)
            continue; // The heartbeat of a member that has left is not updated any more.
        if (member->comparedHeartbeat && began <= *member->comparedHeartbeat)
            continue;
        member->comparedHeartbeat = began;
        member->comparedAt = now
            - static_cast<MonotonicMs>(std::min<quint64>(member->heartbeat - began, 1'000'000)) * settings.intervalMs;
    }
}

/// Responds to a Syn with an Ack, and to an Ack with an Ack2 if there is something to send.
void GossipNode::Private::respond(const NetworkAddress &to, const Message &message, std::optional<bool> isEqual)
{
    const bool isSyn = message.header.kind == MessageKind::Syn;
    MessageHeader head = header(isSyn ? MessageKind::Ack : MessageKind::Ack2, message.header.format);
    head.echoUs = message.header.sentAtUs;
    DatagramPacker packer({.header = head, .isEqual = isEqual}, cluster, settings.mtu, maxResponseDatagrams);
    const Differences differences = this->differences(message);
    for (const DigestEntry &entry : differences.entries) {
        if (isSyn) // The sender of an Ack knows them.
            packer.add(entry);
    }
    for (const MemberDetails &details : differences.details)
        packer.add(details);
    if (!isSyn && packer.isEmpty())
        return;
    for (const QByteArray &datagram : packer.take())
        send(to, datagram);
}

/// Returns what the sender of this digest lacks, and names what it knows and this node lacks.
GossipNode::Private::Differences GossipNode::Private::differences(const Message &message)
{
    Differences differences;
    const auto find = [this](NodeId id) {
        const KnownMember *member = members.find(id);
        return id == self.id ? ownEntry() : member ? entryOf(*member) : DigestEntry{.id = id};
    };
    if (!message.range) {
        for (const DigestEntry &theirs : message.entries)
            addDifference(differences, theirs, find(theirs.id));
        return differences;
    }
    auto theirs = message.entries.begin();
    for (const DigestEntry &ours : digest(*message.range)) {
        for (; theirs != message.entries.end() && theirs->id < ours.id; ++theirs)
            addDifference(differences, *theirs, {.id = theirs->id});
        const bool isKnown = theirs != message.entries.end() && theirs->id == ours.id;
        addDifference(differences, isKnown ? *theirs++ : DigestEntry{.id = ours.id}, ours);
    }
    for (; theirs != message.entries.end(); ++theirs)
        addDifference(differences, *theirs, {.id = theirs->id});
    return differences;
}

void GossipNode::Private::addDifference(Differences &differences, const DigestEntry &theirs, const DigestEntry &ours)
{
    if (ours.down && theirs.generation == 0)
        return; // The other node may have forgotten the member on purpose.
    const bool isOwn = ours.id == self.id; // The header has its heartbeat.
    const bool isNewer
        = std::pair(ours.generation, ours.heartbeat) > std::pair(theirs.generation, theirs.heartbeat) && !isOwn;
    const bool lacksDetails = theirs.generation == ours.generation && theirs.revision > ours.revision && !isOwn;
    if (isNewer || lacksDetails)
        differences.entries.push_back(ours);
    if (ours.revision != 0 && std::pair(ours.generation, ours.revision) > std::pair(theirs.generation, theirs.revision))
        differences.details.push_back(isOwn ? own : members.find(ours.id)->details);
}

} // namespace nesoi
