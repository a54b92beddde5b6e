// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/rotation.h"

#include "resource/token.h"
#include "store/recordfields.h"
#include "store/store.h"

#include <QtEndian>

#include <algorithm>
#include <ranges>

namespace nesoi
{

namespace
{

constexpr qsizetype secretHashSize = 32;
constexpr qsizetype previousSecretSize = secretHashSize + 8 + 1; ///< Without its versions.
constexpr size_t maxOverlapVersions = 16;

void appendNumber(QByteArray &bytes, quint64 number)
{
    bytes.resize(bytes.size() + 8);
    qToBigEndian(number, bytes.data() + bytes.size() - 8);
}

} // namespace

/// Compat(0.2.0): Such a node takes a version with the new secret for the end of the old one. So does a node that
/// receives it in format 2, without its fields.
bool PreviousSecret::disregards(const Record &revocation) const
{
    return revocation.fields().isEmpty() && std::ranges::count(versions, revocation.version()) > 0;
}

std::vector<PreviousSecret> previousSecretsOf(const Record &token)
{
    std::vector<PreviousSecret> secrets;
    QByteArrayView rest = recordFieldIn(token.fields(), RecordTag::PreviousSecrets);
    while (rest.size() >= previousSecretSize) {
        PreviousSecret &secret = secrets.emplace_back();
        secret.hash = rest.first(secretHashSize).toByteArray().toHex();
        secret.until = qFromBigEndian<qint64>(rest.data() + secretHashSize);
        const auto count = static_cast<quint8>(rest[previousSecretSize - 1]);
        rest = rest.sliced(previousSecretSize);
        for (; secret.versions.size() < count && rest.size() >= 16; rest = rest.sliced(16))
            secret.versions.push_back(
                {{qFromBigEndian<quint64>(rest.data())}, {qFromBigEndian<quint64>(rest.data() + 8)}});
    }
    return secrets;
}

std::vector<PreviousSecret> unrevokedPreviousSecrets(const Store &store, const Record &token)
{
    std::vector<PreviousSecret> secrets = previousSecretsOf(token);
    std::erase_if(secrets, [&store](const PreviousSecret &secret) {
        const RecordPointer revocation = store.findIncludingTombstone(*ResourcePath::revocation(secret.hash));
        return revocation && !secret.disregards(*revocation);
    });
    return secrets;
}

RecordPointer asFinalRevocation(const Record &revocation)
{
    return RecordPointer(Record::create(revocation.path(), revocation.time, revocation.author, revocation.kind,
                                        revocation.body(), {}, revocation.client(), revocation.replaces,
                                        printRecordField(RecordTag::FinalRevocation, {})));
}

std::vector<PreviousSecret> previousSecretsAfterRotation(const Record &token, HybridTime time, qint64 overlap)
{
    const qint64 now = time.toMicroseconds();
    std::vector<PreviousSecret> secrets = previousSecretsOf(token);
    if (const QByteArrayView hash = secretHashIn(token.body()); !hash.isEmpty())
        secrets.push_back({hash.toByteArray(), now + overlap});
    for (PreviousSecret &secret : secrets)
        secret.until = std::min(secret.until, now + overlap);
    std::erase_if(secrets, [now](const PreviousSecret &secret) { return secret.until <= now; });
    return secrets;
}

QByteArray printPreviousSecrets(const std::vector<PreviousSecret> &secrets, RecordVersion version)
{
    QByteArray value;
    for (PreviousSecret secret : secrets | std::views::take(maxPreviousSecrets)) {
        secret.versions.push_back(version);
        secret.versions.resize(std::min(secret.versions.size(), maxOverlapVersions));
        value += QByteArray::fromHex(secret.hash).leftJustified(secretHashSize, '\0', true);
        appendNumber(value, static_cast<quint64>(secret.until));
        value += static_cast<char>(secret.versions.size());
        for (const auto &[time, author] : secret.versions) {
            appendNumber(value, time.ticks);
            appendNumber(value, author.value);
        }
    }
    return value.isEmpty() ? value : printRecordField(RecordTag::PreviousSecrets, value);
}

} // namespace nesoi
