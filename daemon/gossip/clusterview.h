// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/gossipnode.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace nesoi
{

/// The cluster as this node saw it a moment ago. Immutable, so any thread may read it.
struct ClusterView {
    QByteArray cluster; ///< Its name.
    NodeId self;
    quint64 generation = 0; ///< Of this node.
    NodeId leader; ///< 0 while the members do not agree.
    bool hasData = true; ///< GossipNode::hasData().
    bool isReady = false; ///< GossipNode::isReady().
    bool isBehind = false; ///< GossipNode::isBehind().
    bool hasCaughtUp = false; ///< GossipNode::hasCaughtUp().
    std::vector<Member> members; ///< By id, this node included.
    bool isOpen = true; ///< This node has no cluster key.
    GossipNode::Statistics gossip;
    double clockOffsetMs = 0; ///< How far the cluster's time is ahead of this node's wall clock.
    std::optional<MonotonicMs> timeJumpedAt{}; ///< GossipNode::timeJumpedAt().
    MonotonicMs upSince = 0; ///< GossipNode::upSince().
    int majority = 1; ///< GossipNode::majority().
    bool isCutOff = false; ///< GossipNode::isCutOff().
    bool hasUnnamedMembers = false; ///< Compat(0.1.0): Roster::Past::Unnamed.
    Voters voters{};
    bool areVotersChanging = false; ///< GossipNode::areVotersChanging().
    ExpiryHorizon horizon{};
    /// Set while this node is stale, which means that it may lack changes of other nodes. It is stale from a fault of
    /// its disk, from falling behind, or from meeting a ready node after its start or a jump of the time, until it is
    /// ready.
    std::optional<MonotonicMs> staleSince{};
    /// Another node is alive and ready. One that has minPriority by its own setting does not count.
    bool hasReadyPeer = false;

    [[nodiscard]] bool isStale() const { return staleSince.has_value(); }
    /// Returns whether this node refuses clients that cannot see its marks, because another node has better data.
    [[nodiscard]] bool defersToPeers() const { return (isStale() || !hasData) && hasReadyPeer; }
    /// Returns whether this node is the leader and may act as one.
    [[nodiscard]] bool isLeading() const { return isReady && leader == self; }
    [[nodiscard]] bool isLeadingMajority() const { return isLeading() && !isCutOff; }
};

} // namespace nesoi
