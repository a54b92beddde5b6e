// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "secrets/secretkeys.h"

#include <sodium.h>

namespace nesoi
{

namespace
{

constexpr qsizetype secretNonceBytes = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES;
constexpr qsizetype secretOverhead = secretNonceBytes + crypto_aead_xchacha20poly1305_ietf_ABYTES;

} // namespace

QByteArray printableKeyId(QByteArrayView id)
{
    constexpr qsizetype digits = 8;
    return id.toByteArray().left(digits).toPercentEncoding();
}

SecretKeys::SecretKeys(ClusterKeys keys)
    : m_keys(std::move(keys))
{
    if (!m_keys.isEmpty() && sodium_init() < 0)
        qFatal("There is no source of random numbers.");
    for (const ClusterKeys::Key &key : m_keys.all())
        m_ids.append(QByteArray::number(key.name, 16).rightJustified(8, '0'));
}

QByteArray SecretKeys::encrypt(QByteArrayView value, QByteArrayView place) const
{
    QByteArray encrypted(secretOverhead + value.size(), Qt::Uninitialized);
    auto *const nonce = reinterpret_cast<quint8 *>(encrypted.data());
    randombytes_buf(nonce, secretNonceBytes);
    crypto_aead_xchacha20poly1305_ietf_encrypt(nonce + secretNonceBytes, nullptr, unsignedBytes(value),
                                               quint64(value.size()), unsignedBytes(place), quint64(place.size()),
                                               nullptr, nonce, m_keys.all().front().storage.data());
    return encrypted;
}

std::optional<QByteArray> SecretKeys::decrypt(QByteArrayView id, QByteArrayView encrypted, QByteArrayView place) const
{
    const qsizetype index = m_ids.indexOf(id);
    if (index < 0 || encrypted.size() < secretOverhead)
        return std::nullopt;
    QByteArray value(encrypted.size() - secretOverhead, Qt::Uninitialized);
    const QByteArrayView ciphertext = encrypted.sliced(secretNonceBytes);
    const int result = crypto_aead_xchacha20poly1305_ietf_decrypt(
        reinterpret_cast<quint8 *>(value.data()), nullptr, nullptr, unsignedBytes(ciphertext),
        quint64(ciphertext.size()), unsignedBytes(place), quint64(place.size()), unsignedBytes(encrypted),
        m_keys.all()[size_t(index)].storage.data());
    return result == 0 ? std::optional(value) : std::nullopt;
}

std::shared_ptr<const SecretKeys> CurrentSecretKeys::get() const
{
    const std::lock_guard lock(m_mutex);
    return m_keys;
}

void CurrentSecretKeys::set(SecretKeys keys)
{
    const std::lock_guard lock(m_mutex);
    m_keys = std::make_shared<const SecretKeys>(std::move(keys));
}

} // namespace nesoi
