// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulselection.h"

#include "discovery/consulservice.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

ConsulSelection::ConsulSelection(ConsulQuery query, QByteArray service, TokenPointer restriction,
                                 const HostTable &table, HostTable::SnapshotPointer snapshot)
    : m_query(std::move(query))
    , m_service(std::move(service))
    , m_restriction(std::move(restriction))
    , m_table(table)
    , m_snapshot(std::move(snapshot))
{
    if (m_query.isOfService())
        m_chunks = m_snapshot->ofService(m_service);
    else if (m_query.isOfNode())
        m_chunks = m_snapshot->ofHostsNamed(m_query.argument);
    else
        m_chunks = m_query.endpoint == ConsulQuery::Endpoint::Nodes ? m_snapshot->byName : m_snapshot->byService;
}

ConsulInstance::Form ConsulSelection::form() const
{
    using Form = ConsulInstance::Form;
    switch (m_query.endpoint) {
    case ConsulQuery::Endpoint::ServiceHealth:
        return Form::HealthEntry;
    case ConsulQuery::Endpoint::Service:
        return Form::CatalogEntry;
    case ConsulQuery::Endpoint::Nodes:
        return Form::Node;
    case ConsulQuery::Endpoint::Node:
        return Form::Service;
    default:
        return Form::Check;
    }
}

std::vector<const ConsulSelection::Row *> ConsulSelection::rowsOf(size_t chunk)
{
    const bool isOfNodes = m_query.endpoint == ConsulQuery::Endpoint::Nodes;
    std::vector<const Row *> rows;
    // Hosts of several services with the same name are one node. It has the address of the first one.
    const Row *previous = continuesNode(chunk) ? &m_chunks[chunk]->rows.front() : nullptr;
    for (const Row &row : m_chunks[chunk]->rows) {
        if ((!isOfNodes || !previous || previous->host() != row.host()) && isSelected(row))
            previous = rows.emplace_back(&row);
    }
    return rows;
}

std::optional<ConsulInstance> ConsulSelection::instanceOf(const Row &row)
{
    const RecordPointer record = recordOf(row);
    if (!record)
        return std::nullopt;
    ++m_counts.parsed;
    std::optional<ConsulInstance> instance = ConsulInstance::of(*record);
    if (record->changedAt == row.changedAt) {
        row.notedSize.storeRelaxed(instance ? instance->outline().valuesSize : 0);
        row.notedHash.storeRelease(instance ? instance->outline().valuesHash : 1);
    }
    return instance;
}

std::optional<ConsulInstance::Outline> ConsulSelection::outlineOf(const Row &row)
{
    if (const quint64 hash = row.notedHash.loadAcquire(); hash != 0) {
        const quint32 size = row.notedSize.loadRelaxed();
        return size == 0 ? std::nullopt : std::optional(ConsulInstance::Outline{hash, size});
    }
    const std::optional<ConsulInstance> instance = instanceOf(row);
    return instance ? std::optional(instance->outline()) : std::nullopt;
}

RecordPointer ConsulSelection::recordOf(const Row &row)
{
    RecordPointer record = m_table.recordOf(row);
    m_counts.outdated += !record || record->changedAt != row.changedAt ? 1 : 0;
    m_counts.deleted += record ? 0 : 1;
    return record;
}

bool ConsulSelection::hasTags(const Row &row)
{
    if (m_query.tags.isEmpty())
        return true;
    const RecordPointer record = recordOf(row);
    return record && std::ranges::all_of(m_query.tags, [&](const QByteArray &tag) {
               bool isFound = false;
               visitConsulTags(record->body(), [&](QByteArrayView own) {
                   isFound = isFound || own.compare(tag, Qt::CaseInsensitive) == 0;
               });
               return isFound;
           });
}

bool ConsulSelection::isSelected(const Row &row)
{
    using enum ConsulQuery::Endpoint;
    if ((m_query.isOfService() && row.service() != QByteArrayView(m_service))
        || (m_query.isOfNode() && row.host() != QByteArrayView(m_query.argument)))
        return false;
    if (row.hasMaintenance || !mayRead(m_restriction, row.path))
        return false;
    const ConsulQuery::Endpoint endpoint = m_query.endpoint;
    if (endpoint == ServiceHealth && m_query.onlyPassing && !row.isAlive)
        return false;
    if (endpoint == ChecksInState && m_query.argument != "any"
        && m_query.argument != (row.isAlive ? "passing" : "critical"))
        return false;
    return ((endpoint != ServiceHealth && endpoint != Service) || hasTags(row)) && outlineOf(row);
}

/// Returns whether an earlier chunk has given the list of nodes the one with which this chunk begins.
bool ConsulSelection::continuesNode(size_t chunk)
{
    if (m_query.endpoint != ConsulQuery::Endpoint::Nodes)
        return false;
    const QByteArrayView node = m_chunks[chunk]->rows.front().host();
    while (chunk-- > 0) {
        const std::vector<Row> &rows = m_chunks[chunk]->rows;
        const auto last = std::find_if(rows.rbegin(), rows.rend(),
                                       [&](const Row &row) { return row.host() != node || isSelected(row); });
        if (last != rows.rend())
            return last->host() == node;
    }
    return false;
}

} // namespace nesoi
