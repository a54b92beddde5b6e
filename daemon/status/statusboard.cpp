// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/statusboard.h"

#include <utility>

namespace nesoi
{

StatusBoard::StatusBoard(StatusBudget &budget)
    : m_budget(budget)
{
}

std::vector<StatusEntry> StatusBoard::replace(const QByteArray &source, std::vector<StatusEntry> entries, qint64 now)
{
    constexpr size_t maxPrintedRows = 2000;
    std::set<Key> ended;
    for (auto known = m_sources.lower_bound(source); known != m_sources.end() && known->first == source;)
        ended.insert(m_sources.extract(known++).mapped());
    std::map<Key, StatusRow> changed;
    for (StatusEntry &entry : entries) {
        const Key key{entry.type, entry.path};
        const auto known = m_state.rows.find(key);
        const bool isNew = known == m_state.rows.end();
        if (entry.since == 0)
            entry.since = isNew ? now : known->second.entry.since;
        PackedEntry packed(entry);
        if (!isNew && known->second.entry.bytes == packed.bytes) {
            ended.erase(key);
            m_sources.emplace(source, known->first);
            continue;
        }
        if (!isNew)
            known->second.share.reset(); // No reader looks at it.
        StatusRow row(entry, std::move(packed), m_state.rows.size() + changed.size() < maxPrintedRows);
        if (charge(source, row)) {
            changed.emplace(key, std::move(row));
            m_sources.emplace(source, key);
        }
    }
    if (!ended.empty() || !changed.empty()) {
        const std::lock_guard lock(m_mutex);
        for (const Key &key : ended)
            m_state.rows.erase(key);
        m_state.rows.merge(changed);
        touch();
    }
    return entries;
}

/// Returns false if the budget has no room.
bool StatusBoard::charge(const QByteArray &source, StatusRow &row)
{
    if (!source.startsWith('/'))
        return true;
    const qint64 texts = 2 * source.size() + row.entry.bytes.size() + row.related.size() + row.text.size();
    row.share = m_budget.share(StatusBudget::ownerOf(row.entry.type), 400 + texts);
    return bool(row.share);
}

void StatusBoard::setInstances(const QByteArray &application, const InstanceCounts &counts)
{
    const std::lock_guard lock(m_mutex);
    const std::lock_guard refusalsLock(m_refusalsMutex);
    if (counts.refused > 0 || counts.isHeld)
        m_refusals.insert(application, counts);
    else
        m_refusals.remove(application);
    if (counts.total() == 0 ? m_state.instances.remove(application)
                            : std::exchange(m_state.instances[application], counts) != counts)
        touch();
}

std::optional<InstanceCounts> StatusBoard::refusalOf(const Record &application) const
{
    const std::lock_guard lock(m_refusalsMutex);
    const InstanceCounts counts = m_refusals.value(application.path().text());
    const bool isRefused = counts.blaming() > 0 && counts.version == application.updatedAt().toMicroseconds();
    return isRefused ? std::optional(counts) : std::nullopt;
}

bool StatusBoard::isHeld(const ResourcePath &application) const
{
    const std::lock_guard lock(m_refusalsMutex);
    return m_refusals.value(application.text()).isHeld;
}

quint64 StatusBoard::revisionOfInstances(const ResourcePath &subject) const
{
    const ResourcePath path = subject.kind() == ResourceKind::Host ? subject.collection() : subject;
    return m_instanceRevisions.at(::qHash(path.text()) % m_instanceRevisions.size());
}

void StatusBoard::touchInstances(const ResourcePath &subject)
{
    for (const ResourcePath &path : {subject, ResourcePath::services()})
        ++m_instanceRevisions.at(::qHash(path.text()) % m_instanceRevisions.size());
    touch();
}

void StatusBoard::touchInstancesOfServices(const ResourcePath &application)
{
    size_t services = 0;
    const auto end = m_state.uses.end();
    for (auto use = m_state.uses.lower_bound({application.text(), {}}); use != end && use->first == application.text();
         ++use) {
        if (++services > m_instanceRevisions.size())
            return touchAllInstances();
        ++m_instanceRevisions.at(::qHash(use->second) % m_instanceRevisions.size());
    }
    if (services > 0)
        touch();
}

void StatusBoard::touchAllInstances()
{
    for (std::atomic<quint64> &revision : m_instanceRevisions)
        ++revision;
    touch();
}

void StatusBoard::setUse(const QByteArray &application, const QByteArray &service, bool isUsed)
{
    const std::lock_guard lock(m_mutex);
    if (isUsed)
        m_state.uses.insert({application, service});
    else
        m_state.uses.erase({application, service});
}

void StatusBoard::setUnhealthy(const QByteArray &service, const UnhealthyInstances &instances)
{
    if (m_state.unhealthy.value(service) == instances)
        return;
    const std::lock_guard lock(m_mutex);
    if (instances.isEmpty())
        m_state.unhealthy.remove(service);
    else
        m_state.unhealthy.insert(service, instances);
    touch();
}

void StatusBoard::setGaps(const std::set<StatusGap> &gaps, const QStringList &silentNodes)
{
    const std::lock_guard lock(m_mutex);
    if (std::exchange(m_state.silentNodes, silentNodes) != silentNodes)
        touch();
    if (m_state.gaps == gaps)
        return;
    m_state.gaps = gaps;
    touchAllInstances();
}

} // namespace nesoi
