// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "access/clusterkeys.h"

#include <QByteArray>
#include <QByteArrayList>

#include <memory>
#include <mutex>
#include <optional>

namespace nesoi
{

/// Returns the id of a key from a record or a message in a form that is safe for logs and responses.
[[nodiscard]] QByteArray printableKeyId(QByteArrayView id);

/// The keys in the secrets key file of a node. The first one encrypts, and all of them decrypt.
class SecretKeys
{
public:
    /// keys: of the secrets key file, which has the format of the cluster key file. Empty if there is none.
    explicit SecretKeys(ClusterKeys keys = {});

    [[nodiscard]] bool isEmpty() const { return m_ids.isEmpty(); }
    /// Returns 8 hexadecimal digits for each key. They tell nothing about it.
    [[nodiscard]] const QByteArrayList &ids() const { return m_ids; }

    /// Returns a random nonce followed by the ciphertext. There must be a key. place: needed again to decrypt it.
    [[nodiscard]] QByteArray encrypt(QByteArrayView value, QByteArrayView place) const;
    /// Returns nothing if there is no such key, or if it has not encrypted these bytes for this place.
    [[nodiscard]] std::optional<QByteArray> decrypt(QByteArrayView id, QByteArrayView encrypted,
                                                    QByteArrayView place) const;

private:
    ClusterKeys m_keys;
    QByteArrayList m_ids;
};

/// The SecretKeys that a node has at present. Threads: any.
class CurrentSecretKeys
{
public:
    [[nodiscard]] std::shared_ptr<const SecretKeys> get() const; ///< Never null.
    void set(SecretKeys keys);

private:
    mutable std::mutex m_mutex;
    std::shared_ptr<const SecretKeys> m_keys = std::make_shared<const SecretKeys>();
};

} // namespace nesoi
