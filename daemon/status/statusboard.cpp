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
    row.host = entry.details.take(u"host").toString().toLatin1();
    if (!row.host.isEmpty()) {
        for (const QStringView key : {u"cause", u"subcause", u"detail", u"exit_code"})
            entry.details.remove(key);
        row.textWithoutHost = entry.print();
    }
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
    if (counts.total() == 0 ? m_state.instances.remove(application)
                            : std::exchange(m_state.instances[application], counts) != counts)
        touch();
}

void StatusBoard::setGaps(const std::set<StatusGap> &gaps)
{
    const std::lock_guard lock(m_mutex);
    if (std::exchange(m_state.gaps, gaps) != gaps)
        touch();
}

} // namespace nesoi
