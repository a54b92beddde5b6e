// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// How a node with a new data file gets the cluster's data, or finds that there is none (docs/replication.md).
//
// Until then it says so in its details, and sends no fingerprint. So no member takes it for a source, not even one of
// level 0. There is one exception: a fingerprint from such a node proposes to begin a new cluster.

#include "gossip/gossipnode_p.h"
#include "store/store.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t maxProposals = 8; // Sent at once. Other members receive it in their rounds.

/// Returns whether a member is known to have the cluster's data. One of level 0 only shows whether it is ready.
bool holdsData(const KnownMember &member)
{
    if (member.details.revision == 0 || member.data != DataState::Complete)
        return false;
    return member.level > 0 || member.details.priority != minPriority || member.comparedHeartbeat;
}

} // namespace

bool GossipNode::hasData() const
{
    return d->hasData;
}

bool GossipNode::takeDataToMark()
{
    if (d->hasData || d->data != DataState::Complete || !d->isHealthy)
        return false;
    return !std::exchange(d->isMarking, true);
}

void GossipNode::dataMarked(bool isOnDisk)
{
    d->isMarking = false;
    if (!isOnDisk || d->data != DataState::Complete)
        return;
    d->hasData = true;
    d->publishDataState();
    d->updateReadiness();
}

bool GossipNode::Private::hasWaitedForSeeds() const
{
    return firstTick && now - *firstTick >= patience;
}

/// Returns whether a comparison with this member would give this node the cluster's data.
bool GossipNode::Private::isSource(const KnownMember &member) const
{
    if (holdsData(member))
        return true;
    // A member of level 0 that has no other peer is not ready before this node is, even if it has the data.
    return member.details.revision != 0 && member.level == 0 && hasWaitedForSeeds()
        && std::ranges::none_of(members.all(), [](const auto &other) { return other->isLive() && holdsData(*other); });
}

/// Handles a datagram while this node lacks the data. Equal fingerprints never count: the datagram may be older than
/// the data of its sender.
void GossipNode::Private::seekData(const Message &message, KnownMember &sender)
{
    if (message.range && message.state)
        sender.proposesCluster = true;
    if (holdsData(sender))
        noteClusterFound();
    if (data != DataState::Complete)
        compareWith(sender.id, message.state && message.state->isUrgent);
}

/// Begins a new cluster if nothing shows that one exists. That needs no patience if all members propose it. A proposal
/// lists the members that its sender knows, so none of them waits for a silent seed then.
void GossipNode::Private::considerBeginning()
{
    if (data == DataState::Complete)
        return;
    const auto showsCluster
        = [](const auto &member) { return holdsData(*member) || member->data == DataState::Partial; };
    if (store.size().stored > 0 || std::ranges::any_of(members.all(), showsCluster))
        noteClusterFound();
    const bool isForced = settings.beginAlone == BeginAlone::Always;
    const auto isWithoutData = [isForced](const auto &member) {
        return !member->isLive() || member->data == DataState::None || (isForced && member->data == DataState::Partial);
    };
    const bool mayBegin = settings.beginAlone != BeginAlone::Never && (data == DataState::None || isForced)
        && std::ranges::all_of(members.all(), isWithoutData);
    const bool proposes = mayBegin && areSeedsKnown();
    if (!std::exchange(proposesCluster, proposes) && proposes) {
        for (const NodeId peer : randomPeers(maxProposals))
            sendSynTo(peer);
    }
    const auto agrees = [](const auto &member) { return member->proposesCluster; };
    if (mayBegin && (hasWaitedForSeeds() || (proposes && std::ranges::all_of(members.all(), agrees)))) {
        data = DataState::Complete;
        waitsSince.reset();
    }
}

/// From now on the node knows that it lacks something.
void GossipNode::Private::noteClusterFound()
{
    if (data != DataState::None)
        return;
    data = DataState::Partial;
    proposesCluster = false;
    publishDataState();
}

void GossipNode::Private::publishDataState()
{
    own.version = VersionAndLevel{self.version, self.level, data}.toText();
    changeDetails();
}

} // namespace nesoi
