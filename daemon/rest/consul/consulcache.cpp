// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulcache.h"

#include <algorithm>

namespace nesoi
{

ConsulCache::ConsulCache(const Store &store, const ServiceIndex &index)
    : m_store(store)
    , m_index(index)
    , m_instances(store, index)
{
}

QByteArray ConsulCache::findService(const QByteArray &name) const
{
    const QByteArray other = m_index.stampOf(name) == 0 ? m_store.matchService(name).service : QByteArray();
    return other.isEmpty() ? name : other;
}

ConsulCache::Entry ConsulCache::find(const QByteArray &key)
{
    const std::lock_guard lock(m_mutex);
    m_isUsed = true;
    const Entry *entry = m_entries.object(key);
    return entry ? *entry : Entry();
}

void ConsulCache::insert(const QByteArray &key, const Entry &entry)
{
    constexpr qsizetype overhead = 512;
    constexpr qsizetype digestOverhead = 96;
    qsizetype bytes = overhead + key.size() + entry.answer.body.size();
    for (const Digest &digest : entry.digests)
        bytes += digestOverhead + (digest.services.isEmpty() ? 0 : digest.bytes);
    const std::lock_guard lock(m_mutex);
    // The largest responses must stay, too: they take longest to make.
    m_entries.insert(key, new Entry(entry), std::min(bytes, m_entries.maxCost() / 2)); // QCache owns it.
}

void ConsulCache::dropUnused()
{
    m_instances.dropUnused();
    const std::lock_guard lock(m_mutex);
    if (!std::exchange(m_isUsed, false))
        m_entries.clear();
}

} // namespace nesoi
