// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/applicationcatalog.h"

#include "client/transport/timeparser.h"

namespace nesoi
{

ApplicationCatalog::ApplicationCatalog(ClusterClient &client, QObject *parent)
    : CatalogPart(parent)
    , m_reader(client, ResourcePath::applications().text(), 2'000)
{
    connect(&m_reader, &CollectionReader::pageRead, this, &ApplicationCatalog::merge);
    connect(&m_reader, &CollectionReader::finished, this, [this] {
        m_changedMeanwhile.clear();
        markComplete();
    });
}

void ApplicationCatalog::reload()
{
    m_isComplete = false;
    m_changedMeanwhile.clear();
    m_reader.start();
}

void ApplicationCatalog::apply(const ChangeEvent &event)
{
    const QByteArray name = event.path.name().toByteArray();
    if (m_reader.isActive())
        m_changedMeanwhile.insert(name);
    if (event.kind != ChangeEvent::Kind::Deleted) {
        m_table.put({name, event.updatedAt});
    } else if (const qsizetype row = m_table.find(name); row >= 0) {
        m_table.remove(row, row);
    }
}

void ApplicationCatalog::clear()
{
    m_reader.stop();
    m_changedMeanwhile.clear();
    m_isComplete = false;
    m_table.clear();
}

void ApplicationCatalog::merge(const CollectionPage &page)
{
    QList<ApplicationRow> fresh;
    fresh.reserve(page.members.size());
    for (const CollectionMember &member : page.members)
        fresh.append({member.name.toByteArray(), parseTime(member.updatedAt).value_or(0)});
    const qsizetype first = page.after.isEmpty() ? 0 : upperBound(m_table, QByteArrayView(page.after));
    const qsizetype end = page.isLast ? m_table.size() : upperBound(m_table, QByteArrayView(page.last()));
    mergeRows(m_table, first, end, std::move(fresh), m_changedMeanwhile, &ApplicationRow::name);
}

} // namespace nesoi
