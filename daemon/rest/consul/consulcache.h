// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/hostlists.h"
#include "live/serviceindex.h"
#include "rest/consul/consulquery.h"
#include "store/store.h"

#include <QByteArray>
#include <QCache>
#include <QHash>

#include <algorithm>
#include <mutex>

namespace nesoi
{

/// What the view of Consul's API keeps between requests besides the HostLists: the last responses, and what their
/// queries have found. So a response is made once for each change of its data, however many clients ask or wait.
///
/// Threads: any.
class ConsulCache
{
public:
    /// What a query finds in one chunk of the HostTable.
    struct Digest {
        quint64 hash = 0; ///< A sum, so that it does not matter where the chunks of a node end.
        qsizetype bytes = 0; ///< Estimated size of the text.
        QByteArray services{}; ///< For the list of services: each service with its tags, in a QDataStream.
    };
    using Digests = QHash<quint64, Digest>; ///< By the id of the chunk.
    struct Entry {
        QByteArray state{}; ///< Identifies the data from which the answer was made. Empty if there is no answer.
        ConsulAnswer answer{}; ///< Without a source, which would keep an old table in memory.
        quint64 sum = 0; ///< Of the hashes of the digests, when the answer was made.
    };

    /// maxBytes: of the responses. The digests get half as much besides, so that no response displaces unfinished work.
    ConsulCache(const Store &store, const ServiceIndex &index, HostLists &lists, qsizetype maxBytes);

    /// Returns the service that a client means: the one with this name, or else one that differs only in case. Returns
    /// an empty name if there is none.
    [[nodiscard]] QByteArray findService(const QByteArray &name) const;
    [[nodiscard]] HostLists &lists() { return m_lists; }
    /// Returns the size up to which a list is made at once.
    [[nodiscard]] qsizetype maxWholeBytes() const { return std::min(maxWholeConsulBytes, m_maxBytes / 2); }

    // These return empty ones if there are none.
    [[nodiscard]] Entry find(const QByteArray &key);
    [[nodiscard]] Digests findDigests(const QByteArray &key);
    // These remove the least recently used ones if there is no room.
    void insert(const QByteArray &key, const Entry &entry);
    void insertDigests(const QByteArray &key, const Digests &digests);
    /// Frees everything if nothing was read since the last call.
    void dropUnused();

private:
    const Store &m_store;
    const ServiceIndex &m_index;
    HostLists &m_lists;
    const qsizetype m_maxBytes;
    std::mutex m_mutex; ///< Guards what follows.
    QCache<QByteArray, Entry> m_entries;
    QCache<QByteArray, Digests> m_digests;
    bool m_isUsed = false;
};

} // namespace nesoi
