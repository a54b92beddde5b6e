// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulcache.h"

#include <utility>

namespace nesoi
{

ConsulCache::ConsulCache(const Store &store, const ServiceIndex &index, HostLists &lists, qsizetype maxBytes)
    : m_store(store)
    , m_index(index)
    , m_lists(lists)
    , m_maxBytes(maxBytes)
    , m_entries(maxBytes)
    , m_digests(maxBytes / 2)
{
}

QByteArray ConsulCache::findService(const QByteArray &name) const
{
    return m_index.stampOf(name) == 0 ? m_store.matchService(name).service : name;
}

ConsulCache::Entry ConsulCache::find(const QByteArray &key)
{
    const std::lock_guard lock(m_mutex);
    m_isUsed = true;
    const Entry *entry = m_entries.object(key);
    return entry ? *entry : Entry();
}

ConsulCache::Digests ConsulCache::findDigests(const QByteArray &key)
{
    const std::lock_guard lock(m_mutex);
    const Digests *digests = m_digests.object(key);
    return digests ? *digests : Digests();
}

void ConsulCache::insert(const QByteArray &key, const Entry &entry)
{
    constexpr qsizetype overhead = 768;
    const std::lock_guard lock(m_mutex);
    // QCache owns it and deletes entries that are too large.
    m_entries.insert(key, new Entry(entry), overhead + key.size() + entry.answer.body.size());
}

void ConsulCache::insertDigests(const QByteArray &key, const Digests &digests)
{
    constexpr qsizetype overhead = 3072; // The smallest QHash.
    constexpr qsizetype digestOverhead = 80;
    qsizetype bytes = overhead + key.size();
    for (const Digest &digest : digests)
        bytes += digestOverhead + digest.services.size();
    const std::lock_guard lock(m_mutex);
    // Without its digests, a query would never be finished. Only those of the list of services can be too large, and
    // they have passed a MemoryReservation of many times their size.
    m_digests.insert(key, new Digests(digests), std::min(bytes, m_digests.maxCost())); // QCache owns it.
}

void ConsulCache::dropUnused()
{
    const std::lock_guard lock(m_mutex);
    if (std::exchange(m_isUsed, false))
        return;
    m_entries.clear();
    m_digests.clear();
}

} // namespace nesoi
