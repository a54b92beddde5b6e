// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulcache.h"

#include <algorithm>

namespace nesoi
{

/// A commit arrives a moment after the Store has changed. So the Store is asked, too, as far as this is quick.
QByteArray ConsulCache::stateOf(const Store &store, const ResourcePath &scope) const
{
    switch (scope.kind()) {
    case ResourceKind::Services:
        return store.servicesTag() + QByteArray::number(m_allChanges.load());
    case ResourceKind::Service:
        return QByteArray::number(store.changesOf(scope)) + ' '
            + QByteArray::number(m_changes[qHash(scope) % m_changes.size()].load());
    case ResourceKind::Applications:
        return store.membersTag(scope);
    default:
        return QByteArray::number(store.changesOf(scope));
    }
}

std::optional<ConsulCache::Entry> ConsulCache::find(const QByteArray &key, const QByteArray &state)
{
    const std::lock_guard lock(m_mutex);
    const Entry *entry = m_entries.object(key);
    return entry && entry->state == state ? std::optional(*entry) : std::nullopt;
}

void ConsulCache::insert(const QByteArray &key, const Entry &entry)
{
    constexpr qsizetype overhead = 256;
    const std::lock_guard lock(m_mutex);
    // The largest responses must stay, too: they take longest to make.
    const qsizetype cost = std::min(key.size() + entry.answer.body.size() + overhead, m_entries.maxCost() / 2);
    m_entries.insert(key, new Entry(entry), cost); // QCache owns it.
}

std::optional<ConsulInstance> ConsulCache::instanceOf(const Record &host)
{
    constexpr qsizetype overhead = 1024;
    constexpr qsizetype bytesAroundTag = 64;
    std::unique_lock lock(m_mutex);
    if (const auto *known = m_hosts.find(host))
        return *known;
    lock.unlock();
    auto instance = consulInstanceOf(host);
    const qsizetype cost = overhead + host.body().size() + (instance ? instance->tags.size() * bytesAroundTag : 0);
    lock.lock();
    m_hosts.insert(host, instance, cost);
    return instance;
}

void ConsulCache::committed(const Commit &commit)
{
    for (const Change &change : commit.changes) {
        if (!isRefresh(change))
            countChange(*change.after);
    }
    for (const RecordPointer &host : commit.expired)
        countChange(*host);
    for (const RecordPointer &host : commit.revived)
        countChange(*host);
}

void ConsulCache::countChange(const Record &record)
{
    if (record.pathKind() != ResourceKind::Host && record.pathKind() != ResourceKind::Maintenance)
        return;
    ++m_changes[qHash(record.path().subject()) % m_changes.size()];
    ++m_allChanges;
}

} // namespace nesoi
