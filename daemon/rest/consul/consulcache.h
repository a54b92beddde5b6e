// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/hostcache.h"
#include "rest/consul/consulinstance.h"
#include "rest/consul/consulquery.h"
#include "storage/writer.h"
#include "store/store.h"

#include <QByteArray>
#include <QCache>

#include <array>
#include <atomic>
#include <mutex>
#include <optional>

namespace nesoi
{

/// The last responses of the view of Consul's API. A response is made once for each change of its data, however many
/// clients ask or wait. A refresh of a host is no change.
///
/// It must receive a commit before the EventBuffer does. Otherwise a blocking query would find the old response.
///
/// Threads: any.
class ConsulCache final : public CommitListener
{
public:
    struct Entry {
        QByteArray state; ///< stateOf() before the answer was made.
        ConsulAnswer answer;
        quint32 hash = 0; ///< For nextConsulIndex().
    };

    /// Returns a text that differs after each change in a ConsulQuery::scope. Takes constant time.
    [[nodiscard]] QByteArray stateOf(const Store &store, const ResourcePath &scope) const;
    [[nodiscard]] std::optional<Entry> find(const QByteArray &key, const QByteArray &state);
    /// Removes the least recently used entries if there is no room.
    void insert(const QByteArray &key, const Entry &entry);
    /// Like consulInstanceOf(), but parses each version of a host only once. After a change of one host, a list needs
    /// all others again.
    [[nodiscard]] std::optional<ConsulInstance> instanceOf(const Record &host);

    void committed(const Commit &commit) override;

private:
    void countChange(const Record &record);

    // The Store does not know which hosts have expired, so their changes are counted here.
    std::atomic<quint64> m_allChanges{0};
    std::array<std::atomic<quint64>, 1024> m_changes{}; ///< By the hash of a service's path.
    std::mutex m_mutex; ///< Guards what follows.
    QCache<QByteArray, Entry> m_entries{64 * 1024 * 1024};
    HostCache<std::optional<ConsulInstance>> m_hosts{64 * 1024 * 1024};
};

} // namespace nesoi
