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
/// Returns as few messages as needed for these encoded calls or answers, each of which must fit behind the head.
[[nodiscard]] std::vector<QByteArray> packWriteMessages(const QByteArray &head, std::span<const QByteArray> items,
                                                        qsizetype mtu);

/// Returns whether a datagram is for decodeWriteMessage(), and not for GossipNode.
[[nodiscard]] bool isWriteMessage(QByteArrayView bytes);
/// Returns nothing for a damaged message, or one of another cluster. Calls and answers of unknown kinds are left out.
[[nodiscard]] std::optional<WriteMessage> decodeWriteMessage(QByteArrayView bytes, quint64 cluster);

} // namespace nesoi
