// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/envelope.h"

#include <QtEndian>

#include <algorithm>
#include <optional>

#include <sodium.h>

namespace nesoi
{

namespace
{

constexpr QByteArrayView envelopeMagic("NE", 2);
constexpr quint8 encrypted = 0x10; // Added to the kind.
constexpr qsizetype kindOffset = envelopeMagic.size();
constexpr qsizetype nonceOffset = kindOffset + 1;
constexpr qsizetype bodyOffset = nonceOffset + qsizetype(sizeof(Envelope::Nonce));
constexpr qsizetype contentOffset = sizeof(quint64) + sizeof(quint32); // In the body.
constexpr qsizetype tagSize = crypto_aead_xchacha20poly1305_ietf_ABYTES;

static_assert(sizeof(Envelope::Nonce) == crypto_aead_xchacha20poly1305_ietf_NPUBBYTES);
static_assert(sizeof(ClusterKeys::Key::encryption) == crypto_aead_xchacha20poly1305_ietf_KEYBYTES);
static_assert(Envelope::maxOverhead == bodyOffset + contentOffset + tagSize);

/// Returns what is not encrypted but protected against changes: the kind, and for a response the nonce of its request.
QByteArray boundData(char kind, const Envelope::Nonce &request)
{
    const bool isResponse = (quint8(kind) & ~encrypted) == quint8(Envelope::Kind::Response);
    return kind
        + QByteArray(reinterpret_cast<const char *>(request.data()), isResponse ? qsizetype(request.size()) : 0);
}

/// Returns nothing if another key was used or a byte was changed.
std::optional<QByteArray> decrypt(QByteArrayView body, const ClusterKeys::Key &key, const Envelope::Nonce &nonce,
                                  const QByteArray &bound)
{
    QByteArray plain(body.size() - tagSize, Qt::Uninitialized);
    const int failure = crypto_aead_xchacha20poly1305_ietf_decrypt(
        reinterpret_cast<quint8 *>(plain.data()), nullptr, nullptr, unsignedBytes(body), quint64(body.size()),
        unsignedBytes(bound), quint64(bound.size()), nonce.data(), key.encryption.data());
    return failure == 0 ? std::optional(plain) : std::nullopt;
}

} // namespace

QByteArray seal(const Envelope &envelope, const Envelope::Nonce &request)
{
    const char kind = char(quint8(envelope.kind) + (envelope.key ? encrypted : 0));
    const qsizetype bodySize = contentOffset + envelope.content.size();
    QByteArray bytes(bodyOffset + bodySize + (envelope.key ? tagSize : 0), Qt::Uninitialized);
    char *const start = bytes.data();
    std::ranges::copy(envelopeMagic, start);
    start[kindOffset] = kind;
    std::ranges::copy(envelope.nonce, start + nonceOffset);
    qToBigEndian(envelope.ticket, start + bodyOffset);
    qToBigEndian(envelope.firstKey, start + bodyOffset + sizeof(quint64));
    std::ranges::copy(envelope.content, start + bodyOffset + contentOffset);
    if (envelope.key) {
        auto *const body = reinterpret_cast<quint8 *>(start + bodyOffset);
        const QByteArray bound = boundData(kind, request);
        crypto_aead_xchacha20poly1305_ietf_encrypt(body, nullptr, body, quint64(bodySize), unsignedBytes(bound),
                                                   quint64(bound.size()), nullptr, envelope.nonce.data(),
                                                   envelope.key->encryption.data());
    }
    return bytes;
}

OpenedEnvelope open(QByteArrayView bytes, const ClusterKeys &keys, const Envelope::Nonce &request)
{
    if (bytes.size() < bodyOffset + contentOffset || !bytes.startsWith(envelopeMagic))
        return {.error = EnvelopeError::Malformed};
    const char kind = bytes[kindOffset];
    const bool isEncrypted = (quint8(kind) & encrypted) != 0;
    Envelope envelope{.kind = Envelope::Kind(quint8(kind) & ~encrypted)};
    if (envelope.kind < Envelope::Kind::Message || envelope.kind > Envelope::Kind::Response
        || (isEncrypted && bytes.size() < Envelope::maxOverhead))
        return {.error = EnvelopeError::Malformed};
    std::copy_n(bytes.begin() + nonceOffset, envelope.nonce.size(), envelope.nonce.begin());
    if (isEncrypted == keys.isEmpty())
        return {envelope, isEncrypted ? EnvelopeError::Encrypted : EnvelopeError::NotEncrypted};

    const QByteArrayView body = bytes.sliced(bodyOffset);
    std::optional<QByteArray> plain;
    if (!isEncrypted)
        plain = body.toByteArray();
    for (const ClusterKeys::Key &key : keys.all()) {
        plain = decrypt(body, key, envelope.nonce, boundData(kind, request));
        if (plain) {
            envelope.key = &key;
            break;
        }
    }
    if (!plain)
        return {envelope, EnvelopeError::Undecipherable};
    envelope.ticket = qFromBigEndian<quint64>(plain->constData());
    envelope.firstKey = qFromBigEndian<quint32>(plain->constData() + sizeof(quint64));
    envelope.content = std::move(*plain);
    envelope.content.remove(0, contentOffset);
    return {envelope};
}

} // namespace nesoi
