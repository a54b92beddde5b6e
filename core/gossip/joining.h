// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/gossipnode.h"
#include "gossip/membership.h"

namespace nesoi
{

/// Decides how a node with a new data file gets the cluster's data: which members it may copy from, and when it begins
/// a cluster instead (docs/reference/cluster.md). The node serves clients only when hasData() is true.
///
/// Until then the node publishes its state() and sends no fingerprint, so no other node copies data from it. There is
/// one exception: a fingerprint from such a node proposes to begin a new cluster.
///
/// Threads: one.
///
/// Always true:
///  1. state() only moves forward: from None to Partial, and from both to Complete.
///  2. state() is Complete only if the data file says so. So it is still Complete after a crash.
///  3. The node begins no cluster while a live member has the data, or may have it.
class Joining
{
public:
    static constexpr MonotonicMs patience = 5000; ///< How long a node waits for silent seeds after its start.

    /// What the node finds in its data file at the start.
    struct DataFile {
        bool isMarked = false; ///< The file says that it has the cluster's data.
        bool hasRecords = false;
    };
    struct Facts {
        MonotonicMs runningMs = 0; ///< Time since the node's first tick.
        bool areSeedsKnown = false; ///< Each seed is a live member or this node. Also true without seeds.
        bool hasRecords = false;
    };
    /// What the node must do, in this order.
    struct Decision {
        bool publishesState = false; ///< state() has changed.
        bool sendsProposal = false; ///< proposesCluster() has become true.
        bool beginsCluster = false; ///< isComplete() has become true without a comparison.
    };

    Joining(BeginAlone beginAlone, DataFile file);

    /// Decides whether the node begins a new cluster. Call it in each tick.
    [[nodiscard]] Decision advance(const Membership &members, const Facts &facts);
    /// Records a datagram of a member. Returns whether state() has changed.
    [[nodiscard]] bool noteSender(const KnownMember &sender);
    /// Returns whether the node may compare with a member. Without the data, it needs a member that can supply it.
    [[nodiscard]] bool mayCompareWith(const KnownMember &member, const Membership &members,
                                      MonotonicMs runningMs) const;
    /// Records that a comparison of all parts with such a member is on disk.
    void noteCopied() { m_isComplete = true; }

    /// Returns whether the data file must be marked as having the cluster's data. Call marked() afterwards.
    [[nodiscard]] bool takeDataToMark();
    /// Records the result of marking the data file. Returns whether the node must publish its state().
    [[nodiscard]] bool marked(bool isOnDisk);

    /// Returns what the node tells other members about its data.
    [[nodiscard]] DataState state() const { return m_state; }
    /// Returns whether the node has copied the data or begun a cluster. The data file may not say so yet.
    [[nodiscard]] bool isComplete() const { return m_isComplete; }
    /// Returns whether the data is complete, and the data file says so.
    [[nodiscard]] bool hasData() const { return m_state == DataState::Complete; }
    /// Returns whether all seeds have responded, and the node is willing to begin a cluster with its members.
    [[nodiscard]] bool proposesCluster() const { return m_proposesCluster; }

private:
    [[nodiscard]] bool noteClusterFound();
    [[nodiscard]] bool mayBegin(const Membership &members) const;

    BeginAlone m_beginAlone;
    DataState m_state;
    bool m_isComplete;
    bool m_isMarking = false; ///< Between takeDataToMark() and marked().
    bool m_proposesCluster = false;
};

} // namespace nesoi
