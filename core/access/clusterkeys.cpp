// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/clusterkeys.h"

#include <QtEndian>

#include <algorithm>
#include <optional>

#include <sodium.h>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype keyBytes = crypto_auth_hmacsha256_KEYBYTES;
constexpr qsizetype adminTokenBytes = 20;

using Hash = std::array<quint8, crypto_auth_hmacsha256_BYTES>;

/// Returns the HMAC-SHA-256 of the purpose.
Hash derive(const QByteArray &key, QByteArrayView purpose)
{
    Hash hash;
    crypto_auth_hmacsha256(hash.data(), reinterpret_cast<const quint8 *>(purpose.data()),
                           static_cast<quint64>(purpose.size()), reinterpret_cast<const quint8 *>(key.data()));
    return hash;
}

std::optional<QByteArray> parseKey(QByteArrayView line)
{
    const auto decoded = QByteArray::fromBase64Encoding(line.toByteArray(), QByteArray::AbortOnBase64DecodingErrors);
    return decoded && decoded.decoded.size() == keyBytes ? std::optional(decoded.decoded) : std::nullopt;
}

} // namespace

Result<ClusterKeys, QString> ClusterKeys::parse(QByteArrayView text)
{
    ClusterKeys keys;
    int number = 0;
    for (const QByteArray &line : text.toByteArray().split('\n')) {
        ++number;
        if (line.trimmed().isEmpty())
            continue;
        const auto key = parseKey(line.trimmed());
        if (!key)
            return u"Line %1 is not a key: a key is 32 bytes in base64."_s.arg(number);
        keys.m_keys.push_back(
            {.name = qFromBigEndian<quint32>(derive(*key, "nesoi name").data()),
             .encryption = derive(*key, "nesoi node"),
             .storage = derive(*key, "nesoi secrets"),
             .adminToken = "nesoi_"
                 + QByteArray(reinterpret_cast<const char *>(derive(*key, "nesoi admin").data()), adminTokenBytes)
                       .toHex()});
    }
    if (keys.isEmpty())
        return u"The file has no key."_s;
    if (keys.m_keys.size() > maxKeys)
        return u"The file has more than %1 keys."_s.arg(maxKeys);
    return keys;
}

QByteArray ClusterKeys::newLine()
{
    if (sodium_init() < 0)
        qFatal("There is no source of random numbers.");
    QByteArray key(keyBytes, Qt::Uninitialized);
    randombytes_buf(key.data(), static_cast<size_t>(key.size()));
    return key.toBase64() + '\n';
}

const ClusterKeys::Key *ClusterKeys::find(quint32 name) const
{
    const auto found = std::ranges::find(m_keys, name, &Key::name);
    return found == m_keys.end() ? nullptr : &*found;
}

QByteArrayList ClusterKeys::adminTokens() const
{
    QByteArrayList tokens;
    for (const Key &key : m_keys)
        tokens.append(key.adminToken);
    return tokens;
}

} // namespace nesoi
