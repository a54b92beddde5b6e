// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/access/jwtverifier.h"

#include <QHash>

#include <memory>

namespace nesoi
{

/// The JWTs whose signatures a worker knows to be right, by the value of Authorization. It forgets expired ones, and
/// all if they need too much memory.
///
/// Threads: the worker's.
class SignInCache
{
public:
    struct Entry {
        QByteArray authorization;
        std::shared_ptr<const VerifiedJwt> jwt;
    };

    /// Returns null if there is none. The result is valid until the next change.
    [[nodiscard]] Entry *find(QByteArrayView authorization);
    /// memory: the worker's share of the node's memory. The cache takes at most a 32nd of it.
    void insert(Entry entry, qint64 now, qint64 memory);
    void remove(QByteArrayView authorization);

private:
    QHash<size_t, Entry> m_entries; ///< By the hash of the end of the signature.
    qint64 m_bytes = 0; ///< Of the entries that were kept by the last sweep, or inserted since.
    qint64 m_sweepAt = 0; ///< The value of m_bytes for the next sweep.
};

} // namespace nesoi
