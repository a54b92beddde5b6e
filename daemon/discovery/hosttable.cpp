// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/hosttable.h"

#include <algorithm>
#include <iterator>

namespace nesoi
{

namespace
{

constexpr QByteArrayView hostPathPrefix("/srv/");

/// Returns whether a chunk must be split.
bool areTooManyRows(const std::vector<HostTable::Row> &rows)
{
    constexpr size_t maxRows = 128;
    constexpr qint64 maxTextBytes = 128 * 1024;
    qint64 bytes = 0;
    for (const HostTable::Row &row : rows)
        bytes += row.textSize;
    return rows.size() > maxRows || (bytes > maxTextBytes && rows.size() > 1);
}

HostTable::Chunks chunksWith(HostTable::Chunks all, QByteArrayView (HostTable::Row::*part)() const, QByteArrayView name)
{
    return {std::ranges::partition_point(all, [&](const auto &one) { return (one->rows.back().*part)() < name; }),
            std::ranges::partition_point(all, [&](const auto &one) { return (one->rows.front().*part)() <= name; })};
}

} // namespace

QByteArrayView HostTable::Row::service() const
{
    return QByteArrayView(path).sliced(hostPathPrefix.size()).chopped(nameSize + 1);
}

HostTable::Chunks HostTable::Snapshot::ofService(QByteArrayView service) const
{
    return chunksWith(byService, &Row::service, service);
}

HostTable::Chunks HostTable::Snapshot::ofHostsNamed(QByteArrayView name) const
{
    return chunksWith(byName, &Row::host, name);
}

const HostTable::Row *HostTable::Rows::lowerBound(const Key &key) const
{
    const auto isBefore = [&](const Row &row) { return keyOf(row) < key; };
    const auto chunk
        = std::ranges::partition_point(chunks, [&](const auto &one) { return isBefore(one->rows.back()); });
    return chunk == chunks.end() ? nullptr : &*std::ranges::partition_point((*chunk)->rows, isBefore);
}

HostTable::HostTable(const Store &store, const ServiceIndex &index)
    : m_store(store)
    , m_index(index)
    , m_byService{[](const Row &row) { return Key(row.service(), row.host()); }}
    , m_byName{[](const Row &row) { return Key(row.host(), row.service()); }}
{
}

HostTable::SnapshotPointer HostTable::read()
{
    m_isUsed = true;
    const ServiceIndex::Stamp stamp = m_index.stamp();
    if (const std::lock_guard lock(m_mutex); m_snapshot && m_stamp == stamp)
        return m_snapshot;
    const std::unique_lock updating(m_updating, std::try_to_lock);
    if (!updating || !advance())
        return nullptr;
    m_published = ++m_lastSerial;
    auto snapshot = std::make_shared<const Snapshot>(Snapshot{m_published,
                                                              {m_byService.chunks.begin(), m_byService.chunks.end()},
                                                              {m_byName.chunks.begin(), m_byName.chunks.end()}});
    const std::lock_guard lock(m_mutex);
    m_stamp = stamp;
    m_snapshot = snapshot;
    return snapshot;
}

RecordPointer HostTable::recordOf(const Row &row) const
{
    return m_index.listedRecordOf(row.service(), row.host());
}

void HostTable::dropUnused()
{
    if (m_isUsed.exchange(false))
        return;
    const std::scoped_lock lock(m_updating, m_mutex);
    m_byService.chunks.clear();
    m_byName.chunks.clear();
    m_pendingServices.clear();
    m_follower.reset();
    m_fetched = 0;
    m_snapshot.reset();
}

/// Applies the next changes. Returns whether the rows have all that happened before this call.
bool HostTable::advance()
{
    const HostFollower::Receiver receiver{
        [this](const ServiceIndex::Host &host) {
            update(m_follower->service(), host);
            return qsizetype(0);
        },
        [this](QByteArrayView after, QByteArrayView before) { removeBetween(m_follower->service(), after, before); }};
    qsizetype budget = 32 * 1024;
    for (bool hasFetched = false; budget > 0;) {
        if (m_follower) {
            if (m_follower->advance(budget, receiver))
                m_follower.reset();
        } else if (!m_pendingServices.empty()) {
            m_follower.emplace(m_index, std::move(m_pendingServices.back()), m_since);
            m_pendingServices.pop_back();
        } else if (!std::exchange(hasFetched, true)) {
            fetchServices();
        } else {
            m_pendingServices.shrink_to_fit();
            return true;
        }
    }
    return false;
}

void HostTable::fetchServices()
{
    ServiceIndex::ServiceChanges changes = m_index.servicesSince(m_fetched);
    m_since = std::exchange(m_fetched, changes.stamp);
    std::vector<QByteArray> gone;
    for (const Row *row = changes.isWhole ? m_byService.lowerBound({}) : nullptr; row;
         row = m_byService.lowerBound({row->service(), "\xFF"})) {
        if (!std::binary_search(changes.names.begin(), changes.names.end(), row->service().toByteArray()))
            gone.push_back(row->service().toByteArray());
    }
    m_pendingServices = std::move(changes.names);
    std::ranges::reverse(m_pendingServices);
    m_pendingServices.insert(m_pendingServices.end(), gone.begin(), gone.end());
}

void HostTable::update(const QByteArray &service, const ServiceIndex::Host &host)
{
    const Key key(service, host.name);
    const Row *known = m_byService.lowerBound(key);
    if (known && m_byService.keyOf(*known) != key)
        known = nullptr;
    if (!host.record) {
        if (known)
            replace(Row(*known), false);
        return;
    }
    const Record &record = host.standIn ? *host.standIn : *host.record;
    const bool hasSameText = known && known->changedAt == record.changedAt;
    Row row = hasSameText ? *known
                          : Row{.path = known ? known->path : record.pathText().toByteArray(),
                                .changedAt = record.changedAt,
                                .textSize = quint32(record.body().size()),
                                .nameSize = quint8(host.name.size())};
    row.isAlive = host.isAlive || host.standIn;
    row.hasMaintenance = host.isAlive ? !host.isInService : bool(m_store.maintenanceOf(record.path()));
    if (!hasSameText || row.isAlive != known->isAlive || row.hasMaintenance != known->hasMaintenance)
        replace(row, true);
}

void HostTable::removeBetween(const QByteArray &service, QByteArrayView after, QByteArrayView before)
{
    const QByteArray first = after.toByteArray().append('\1'); // No name is between these two.
    while (const Row *row = m_byService.lowerBound({service, first})) {
        if (row->service() != QByteArrayView(service) || (!before.isEmpty() && row->host() >= before))
            return;
        replace(Row(*row), false);
    }
}

/// row: must not be in the table. exists: otherwise the row with its path is removed.
void HostTable::replace(const Row &row, bool exists)
{
    replaceIn(m_byService, row, exists);
    replaceIn(m_byName, row, exists);
}

void HostTable::replaceIn(Rows &all, const Row &row, bool exists)
{
    const auto isBefore = [&, key = all.keyOf(row)](const Row &other) { return all.keyOf(other) < key; };
    auto &chunks = all.chunks;
    if (chunks.empty())
        chunks.push_back(std::make_shared<Chunk>(Chunk{++m_lastSerial, {}}));
    const auto chunk = std::partition_point(chunks.begin(), std::prev(chunks.end()),
                                            [&](const auto &one) { return isBefore(one->rows.back()); });
    if ((*chunk)->serial < m_published)
        *chunk = std::make_shared<Chunk>(Chunk{++m_lastSerial, (*chunk)->rows});
    std::vector<Row> &rows = (*chunk)->rows;
    if (exists && rows.size() == rows.capacity())
        rows.reserve(rows.size() + rows.size() / 8 + 1);
    const auto place = std::ranges::partition_point(rows, isBefore);
    if (!exists)
        rows.erase(place);
    else if (place != rows.end() && place->path == row.path)
        *place = row;
    else
        rows.insert(place, row);
    if (rows.empty())
        chunks.erase(chunk);
    else
        splitIfLarge(all, chunk - chunks.begin());
}

void HostTable::splitIfLarge(Rows &all, qsizetype chunk)
{
    std::vector<Row> &rows = all.chunks[size_t(chunk)]->rows;
    if (!areTooManyRows(rows))
        return;
    const auto middle = rows.begin() + std::ssize(rows) / 2;
    Chunk upper{++m_lastSerial, {std::make_move_iterator(middle), std::make_move_iterator(rows.end())}};
    rows.erase(middle, rows.end());
    rows.shrink_to_fit();
    all.chunks.insert(all.chunks.begin() + chunk + 1, std::make_shared<Chunk>(std::move(upper)));
    splitIfLarge(all, chunk + 1);
    splitIfLarge(all, chunk);
}

} // namespace nesoi
