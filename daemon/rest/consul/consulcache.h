// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/hosttable.h"
#include "live/serviceindex.h"
#include "rest/consul/consulinstance.h"
#include "rest/consul/consulquery.h"
#include "store/store.h"

#include <QByteArray>
#include <QCache>
#include <QHash>
#include <QList>

#include <mutex>
#include <utility>

namespace nesoi
{

/// What the view of Consul's API keeps between requests: the parsed hosts, and the last responses or their parts. So a
/// response is made once for each change of its data, however many clients ask or wait. If the responses need more room
/// than they have, some are printed again, but no host is parsed again.
///
/// Threads: any.
class ConsulCache
{
public:
    /// What a query finds in one chunk of a HostTable.
    struct Digest {
        quint64 hash = 0; ///< A sum, so that it does not matter where the chunks of a node end.
        qsizetype bytes = 0; ///< Estimated size of the text.
        /// For the list of services: each service with its tags, in order.
        QList<std::pair<QByteArray, QByteArrayList>> services{};
    };
    struct Entry {
        QByteArray state{}; ///< Identifies the data from which the answer was made. Empty if there is no answer.
        ConsulAnswer answer{}; ///< Without a source, which would keep old hosts in memory.
        quint64 sum = 0; ///< Of the hashes of the digests, when the answer was made.
        QHash<quint64, Digest> digests{}; ///< By the id of the chunk.
    };

    ConsulCache(const Store &store, const ServiceIndex &index);

    /// Returns the service that a client means: the one with this name, or else one that differs only in case.
    [[nodiscard]] QByteArray findService(const QByteArray &name) const;
    [[nodiscard]] HostTables<ConsulInstance> &instances() { return m_instances; }

    [[nodiscard]] Entry find(const QByteArray &key); ///< Returns an empty one if there is none.
    /// Removes the least recently used entries if there is no room.
    void insert(const QByteArray &key, const Entry &entry);
    /// Frees the tables that were not read since the last call, and the responses if none was.
    void dropUnused();

private:
    const Store &m_store;
    const ServiceIndex &m_index;
    HostTables<ConsulInstance> m_instances;
    std::mutex m_mutex; ///< Guards what follows.
    QCache<QByteArray, Entry> m_entries{64 * 1024 * 1024};
    bool m_isUsed = false;
};

} // namespace nesoi
