// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/statusboard.h"

#include <utility>

namespace nesoi
{

namespace
{

StatusBoard::Row printStatusRow(StatusEntry entry)
{
    StatusBoard::Row row{entry, entry.print()};
    const auto hide = [&](QStringView path, std::initializer_list<QStringView> itsFields) {
        if (!entry.details.contains(path))
            return;
        row.related = entry.details.take(path).toString().toLatin1();
        for (const QStringView key : itsFields)
            entry.details.remove(key);
        entry.situation = traitsOf(entry.situation).withoutRelated.value_or(entry.situation);
        row.textWithoutRelated = entry.print();
    };
    // No entry names more than one resource in these.
    if (!entry.path.startsWith("/srv/")) // Those who see the entry of a service may read its hosts.
        hide(u"host", {u"cause", u"subcause", u"detail", u"exit_code"});
    hide(u"application", {u"changed_at", u"by", u"reason", u"working_version", u"policy", u"deleted_at"});
    hide(u"action_application", {u"stored_version", u"policy"});
    hide(u"token", {u"issuer"});
    hide(u"resource", {});
    return row;
}

} // namespace

std::vector<StatusEntry> StatusBoard::replace(const QByteArray &source, std::vector<StatusEntry> entries, qint64 now)
{
    std::set<Key> ended = m_sources.take(source);
    std::map<Key, Row> changed;
    for (StatusEntry &entry : entries) {
        const Key key{entry.type, entry.path};
        const auto known = m_state.rows.find(key);
        const bool isNew = known == m_state.rows.end();
        if (entry.since == 0)
            entry.since = isNew ? now : known->second.entry.since;
        if (isNew || known->second.entry != entry)
            changed.emplace(key, printStatusRow(entry));
        else
            ended.erase(key);
        m_sources[source].insert(key);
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
    const auto used = m_state.services.find(application.text());
    if (used == m_state.services.end())
        return;
    if (used->second.size() > m_instanceRevisions.size())
        return touchAllInstances();
    for (const QByteArray &service : used->second)
        ++m_instanceRevisions.at(::qHash(service) % m_instanceRevisions.size());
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
    std::set<QByteArray> &services = m_state.services[application];
    if (isUsed)
        services.insert(service);
    else
        services.erase(service);
    if (services.empty())
        m_state.services.erase(application);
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
