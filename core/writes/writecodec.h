// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"
#include "writes/writeroster.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

constexpr qint64 maxWriteMessageBytes = 64 * 1024 * 1024; ///< Over TCP.

/// Asks a member to store a client's write (docs/internals/wire-format.md#calls).
struct WriteCall {
    struct Condition {
        ResourcePath path;
        RecordVersion replaced{}; ///< 0: the caller has neither a record nor a tombstone.
        /// Identifies the calling process if it wants a turn (WriteTurns), otherwise 0. Without records, it ends its
        /// turn.
        quint64 caller = 0;
    };

    quint64 number = 0; ///< The same in each repetition.
    /// For the leader: store the records only if you have no later version of this path.
    std::optional<Condition> condition{};
    std::vector<RecordPointer> records{}; ///< Empty if the caller only asks for a later version.
};

struct WriteAnswer {
    enum class Kind : quint8 {
        Stored = 1, ///< The disk has these records or later ones. With a condition: it is about to have them.
        Later = 2, ///< Nothing was stored, and nothing will be.
        TooLarge = 3, ///< The same, but the later version does not fit into a datagram.
        Waiting = 4, ///< No verdict yet, because another member has the turn: repeat the call.
    };

    quint64 number = 0;
    Kind kind = Kind::Stored;
    RecordPointer later{}; ///< Only for Kind::Later.
    qint64 clusterTimeUs = 0; ///< Only for Kind::Stored: the time of the member that answers; 0: not known.
};

/// The members that a message visits, from its sender to its receiver.
using NodeRoute = std::vector<NodeId>;

/// A message that members pass on (docs/internals/wire-format.md#detours).
struct DetourMessage {
    enum class Kind : quint8 {
        Carry = 3, ///< The content is for the last member of the route.
        Seek = 4, ///< Looks for routes to the last member. Each member that passes it on adds itself before that one.
        Found = 5, ///< Goes back along the route of a Seek that has arrived.
    };
    static constexpr size_t maxRelays = 3; ///< Members between the ends of a route.

    Kind kind = Kind::Carry;
    NodeRoute route{}; ///< At least two members, and none twice.
    quint64 search = 0; ///< Not for Kind::Carry: the number that the seeking member has chosen.
    size_t wantedRelays = 0; ///< Only for Kind::Seek: it is passed on until its route has this many.
    QByteArrayView content{}; ///< Only for Kind::Carry: the bytes of a WriteMessage. They end the message.
};

struct WriteMessage {
    WritePeer to{}; ///< Only with calls, and without an address.
    std::vector<WriteCall> calls{};
    std::vector<WriteAnswer> answers{};
};

// A message is a head, followed by any number of encoded calls or answers.
[[nodiscard]] QByteArray headOfCalls(quint64 cluster, const WritePeer &to);
[[nodiscard]] QByteArray headOfAnswers(quint64 cluster);
[[nodiscard]] QByteArray encode(const WriteCall &call);
[[nodiscard]] QByteArray encode(const WriteAnswer &answer);
[[nodiscard]] QByteArray encode(const DetourMessage &message, quint64 cluster);
/// Returns as few messages as needed for these encoded calls or answers, each of which must fit behind the head.
[[nodiscard]] std::vector<QByteArray> packWriteMessages(const QByteArray &head, std::span<const QByteArray> items,
                                                        qsizetype mtu);

/// Returns whether a datagram is for WriteCoordinator, and not for GossipNode.
[[nodiscard]] bool isWriteMessage(QByteArrayView bytes);
/// Returns nothing for a damaged message, or one of another cluster. Calls and answers of unknown kinds are left out.
[[nodiscard]] std::optional<WriteMessage> decodeWriteMessage(QByteArrayView bytes, quint64 cluster);
/// Returns nothing for a damaged message, or one of another cluster or kind. The content points into the bytes.
[[nodiscard]] std::optional<DetourMessage> decodeDetourMessage(QByteArrayView bytes, quint64 cluster);

} // namespace nesoi
