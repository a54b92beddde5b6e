// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/rotation.h"

#include "resource/token.h"
#include "store/recordfields.h"
#include "store/store.h"

#include <QtEndian>

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr char previousSecretsTag = 4;
constexpr qsizetype secretHashSize = 32;
constexpr qsizetype previousSecretSize = secretHashSize + 8 + 8;

} // namespace

std::vector<PreviousSecret> previousSecretsOf(const Record &token)
{
    std::vector<PreviousSecret> secrets;
    QByteArrayView rest = recordFieldIn(token.fields(), previousSecretsTag);
    for (; rest.size() >= previousSecretSize; rest = rest.sliced(previousSecretSize)) {
        secrets.push_back({.hash = rest.first(secretHashSize).toByteArray().toHex(),
                           .rotatedAt = {qFromBigEndian<quint64>(rest.data() + secretHashSize)},
                           .until = qFromBigEndian<qint64>(rest.data() + secretHashSize + 8)});
    }
    return secrets;
}

std::vector<PreviousSecret> unrevokedPreviousSecrets(const Store &store, const Record &token)
{
    std::vector<PreviousSecret> secrets = previousSecretsOf(token);
    std::erase_if(secrets, [&store](const PreviousSecret &secret) {
        // Compat(0.2.0): Such a node takes the rotation itself for the end of the secret.
        const RecordPointer revocation = store.findIncludingTombstone(*ResourcePath::revocation(secret.hash));
        return revocation && revocation->time != secret.rotatedAt;
    });
    return secrets;
}

std::vector<PreviousSecret> previousSecretsAfterRotation(const Record &token, HybridTime time, qint64 overlap)
{
    const qint64 now = time.toMicroseconds();
    std::vector<PreviousSecret> secrets = previousSecretsOf(token);
    if (const QByteArrayView hash = secretHashIn(token.body()); !hash.isEmpty())
        secrets.push_back({hash.toByteArray(), time, now + overlap});
    for (PreviousSecret &secret : secrets)
        secret.until = std::min(secret.until, now + overlap);
    std::erase_if(secrets, [now](const PreviousSecret &secret) { return secret.until <= now; });
    return secrets;
}

QByteArray printPreviousSecrets(const std::vector<PreviousSecret> &secrets)
{
    QByteArray value;
    for (const PreviousSecret &secret : secrets) {
        QByteArray one = QByteArray::fromHex(secret.hash).leftJustified(previousSecretSize, '\0', true);
        qToBigEndian(secret.rotatedAt.ticks, one.data() + secretHashSize);
        qToBigEndian(secret.until, one.data() + secretHashSize + 8);
        value += one;
    }
    return value.isEmpty() ? value : printRecordField(previousSecretsTag, value);
}

} // namespace nesoi
