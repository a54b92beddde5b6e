// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/networkaddress.h"
#include "gossip/voters.h"
#include "store/record.h"

#include <QByteArray>

#include <algorithm>
#include <vector>

namespace nesoi
{

/// What is needed to count a member without hearing from it.
struct RosterEntry {
    NodeId id;
    quint64 generation = 0;
    NetworkAddress address{};
    QByteArray version{}; ///< MemberDetails::version.
    bool hasLeft = false;
    qint64 downMs = 0; ///< KnownMember::downMs(). Time without a running node is left out.

    bool operator==(const RosterEntry &) const = default;
};

/// What a node keeps in its data file about its place in the cluster. Without it, a node that restarts in a minority
/// would be a majority of one.
struct Roster {
    /// The numbers are stored.
    enum class Past : quint8 {
        Alone = 0, ///< The node has never met a member.
        Unnamed = 1, ///< Compat(0.1.0): It has, but as an earlier release, which has saved only addresses.
        Named = 2,
    };

    /// What the node knew of the cluster's time when it last had another clock to compare with. In seconds.
    struct Time {
        static constexpr qint64 max = qint64(1) << 40; ///< Of both numbers, so that they fit as microseconds.

        qint64 offset = 0; ///< How far the cluster's time was ahead of the node's wall clock.
        qint64 reached = 0; ///< A time since 1970 that had passed; 0 if all members were live.

        bool operator==(const Time &) const = default;
    };

    Past past = Past::Alone;
    std::vector<RosterEntry> members{}; ///< By id, without this node.
    bool hasLoneWrites = false; ///< GossipNode::hasLoneWrites().
    /// The cluster's time in microseconds since which the node has expired no host, as it is cut off; 0: it is not.
    qint64 heldSince = 0;
    NetworkAddress firstAddress{}; ///< Where the node ran when it first met a member. Port 0: not known.
    Time time{};
    Voters voters{};

    /// Returns the time until which the node had expired hosts. notedTime: the latest time in the data file.
    [[nodiscard]] qint64 expiredUntil(qint64 notedTime) const
    {
        return heldSince > 0 ? std::min(heldSince, notedTime) : notedTime;
    }

    bool operator==(const Roster &) const = default;
};

} // namespace nesoi
