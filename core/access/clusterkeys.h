// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>
#include <QString>

#include <array>
#include <vector>

namespace nesoi
{

/// The secret keys that the nodes of a cluster share, as the key file lists them. Without keys, nodes run in open mode.
/// Contains only what is derived from the keys.
class ClusterKeys
{
public:
    /// What is derived from one key.
    struct Key {
        quint32 name = 0; ///< Lets nodes speak of a key without telling it.
        std::array<quint8, 32> encryption{}; ///< Encrypts messages between nodes.
        std::array<quint8, 32> storage{}; ///< Encrypts secrets. Only the keys of the secrets key file use it.
        QByteArray adminToken; ///< With it, clients may do everything: "nesoi_" and 40 hexadecimal digits.
    };

    static constexpr qsizetype maxKeys = 8;

    ClusterKeys() = default; ///< Open mode.

    /// Parses the text of a key file: one key per line, 32 bytes in base64. The error is a sentence about the file. It
    /// never contains a part of a key.
    [[nodiscard]] static Result<ClusterKeys, QString> parse(QByteArrayView text);
    /// Returns a line for the key file with a new random key.
    [[nodiscard]] static QByteArray newLine();

    /// Returns the keys in the order of the file. The first one encrypts, all of them decrypt.
    [[nodiscard]] const std::vector<Key> &all() const { return m_keys; }
    [[nodiscard]] bool isEmpty() const { return m_keys.empty(); }
    /// Returns null if there is no key with this name.
    [[nodiscard]] const Key *find(quint32 name) const;

    /// Returns the administrator's token of each key. Empty in open mode.
    [[nodiscard]] QByteArrayList adminTokens() const;

private:
    std::vector<Key> m_keys;
};

/// Returns the bytes in the type that libsodium takes.
[[nodiscard]] inline const quint8 *unsignedBytes(QByteArrayView bytes)
{
    return reinterpret_cast<const quint8 *>(bytes.data());
}

} // namespace nesoi
