// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/networkaddress.h"
#include "store/record.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace nesoi
{

/// Milliseconds of a steady clock with an arbitrary starting point.
using MonotonicMs = qint64;

enum class MemberState : quint8 { Alive, Suspect, Dead, Left };
[[nodiscard]] QByteArrayView toText(MemberState state); ///< "alive", "suspect", "dead", "left".

/// A member of the cluster, as this node knows it.
struct Member {
    NodeId id;
    NetworkAddress address;
    quint64 generation = 0;
    quint64 heartbeat = 0;
    int priority = 0;
    QByteArray version;
    MemberState state = MemberState::Alive;
    double phi = 0; ///< Suspicion, 0…300; 0 for this node and for members that left.
    std::optional<double> clockOffsetMs{}; ///< Its wall clock minus this node's; nothing: not yet measured.
    /// Time since the beginning of its last finished comparison with any member. It has everything that the other
    /// member had then. Nothing: it has not finished one since its start.
    std::optional<MonotonicMs> comparedAgoMs{};
    NodeId vote{}; ///< The member that it votes for.
    bool hasOldKey = false; ///< Its first cluster key is not the newest one, or may not be (PeerSecurity).
    int level = 0; ///< What it understands (gossip/level.h). Also 0 if this node has never received its details.
    MonotonicMs holdsUntil = -1; ///< It has everything that this node had at this time; -1: not known.
    qsizetype partsToCompare = 0; ///< Differing parts that this node has yet to fetch from it; at least 1 meanwhile.
    quint64 startedAtMs = 0; ///< Its wall clock at the start of its process; 0: not known.
    bool isLevelKnown = true; ///< False until this node has received details of any of its generations.
    bool isDeaf = false; ///< Its last datagrams have shown that it does not hear this node.
    MonotonicMs respondedAt = -1; ///< When its last response to a datagram of this node arrived; -1: never.

    [[nodiscard]] bool isLive() const { return state == MemberState::Alive || state == MemberState::Suspect; }
};

} // namespace nesoi
