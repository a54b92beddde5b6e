// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "access/clusterkeys.h"

#include <QByteArray>
#include <QByteArrayView>

#include <array>
#include <optional>

namespace nesoi
{

/// What nodes send to each other: the content and what protects it (docs/internals/wire-format.md).
struct Envelope {
    enum class Kind : quint8 {
        Message = 1, ///< A datagram, or a request over TCP.
        Refusal = 2, ///< Of a message that cannot be read or has no valid ticket. Has a valid one and its nonce.
        Response = 3, ///< To a request over TCP.
    };
    using Nonce = std::array<quint8, 24>;

    static constexpr qsizetype maxOverhead = 3 + 24 + 8 + 4 + 16; ///< Bytes that are added to the content.

    Kind kind = Kind::Message;
    Nonce nonce{}; ///< Random, so that it never repeats.
    const ClusterKeys::Key *key = nullptr; ///< Encrypts it; null: it is not encrypted.
    quint64 ticket = 0;
    quint32 firstKey = 0; ///< Name of the first key of the sender; 0 if it has none.
    QByteArray content{};
};

enum class EnvelopeError : quint8 {
    Malformed, ///< Damaged, or not from another node.
    NotEncrypted, ///< The sender has no cluster key, but this node has one.
    Encrypted, ///< The sender has a cluster key, but this node has none.
    Undecipherable, ///< Encrypted with a key that this node does not have, or altered.
};

/// Returns what to send. request: for a Response, the nonce of the request. The receiver refuses an encrypted response
/// to another request.
[[nodiscard]] QByteArray seal(const Envelope &envelope, const Envelope::Nonce &request = {});

struct OpenedEnvelope {
    Envelope envelope{}; ///< If it cannot be decrypted, only kind and nonce are set.
    std::optional<EnvelopeError> error{};
};
/// Decrypts and checks what another node has sent. keys: must outlive the result.
[[nodiscard]] OpenedEnvelope open(QByteArrayView bytes, const ClusterKeys &keys, const Envelope::Nonce &request = {});

} // namespace nesoi
