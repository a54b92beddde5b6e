// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/hostfollower.h"

#include <QByteArray>

#include <algorithm>
#include <atomic>
#include <iterator>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

namespace nesoi
{

enum class HostOrder : quint8 { ByService, ByName };

/// The hosts of one service or of all, each with a value that was parsed from it. A change parses one host and copies
/// one chunk of rows. All readers share the other chunks.
///
/// Value::of(const Record &) returns an optional Value. A host without one has no row.
///
/// Threads: any.
template <typename Value>
class HostTable
{
public:
    struct Row {
        QByteArray service;
        QByteArray host;
        HostFollower::State state;
        Value value;

        [[nodiscard]] QByteArray path() const { return "/srv/" + service + '/' + host; }
    };
    struct Chunk {
        quint64 serial; ///< No other chunk or snapshot of such a table has it.
        std::vector<Row> rows; ///< Never empty.
    };
    /// The rows at one moment, in order. It never changes.
    struct Snapshot {
        quint64 serial = 0;
        std::vector<std::shared_ptr<const Chunk>> chunks{};
    };
    using SnapshotPointer = std::shared_ptr<const Snapshot>;

    HostTable(HostFollower follower, HostOrder order)
        : m_follower(std::move(follower))
        , m_order(order)
    {
    }

    /// Returns the present rows. Returns null if that needs more than about a millisecond, or if another thread works
    /// on them. Then the caller should serve other clients, and call it again.
    [[nodiscard]] SnapshotPointer read()
    {
        constexpr qsizetype hostsAtOnce = 64;
        const ServiceIndex::Stamp stamp = m_follower.latestStamp();
        if (const std::lock_guard lock(m_mutex); m_snapshot && m_stamp == stamp)
            return m_snapshot;
        const std::unique_lock updating(m_updating, std::try_to_lock);
        if (!updating || !m_follower.advance(hostsAtOnce, [this](const auto &update) { apply(update); }))
            return nullptr;
        m_published = nextSerial();
        auto snapshot = std::make_shared<const Snapshot>(Snapshot{m_published, {m_chunks.begin(), m_chunks.end()}});
        const std::lock_guard lock(m_mutex);
        m_stamp = stamp;
        m_snapshot = snapshot;
        return snapshot;
    }

private:
    static constexpr size_t maxRows = 256; ///< Of a chunk.

    static quint64 nextSerial()
    {
        static std::atomic<quint64> last{0};
        return ++last;
    }

    void apply(const HostFollower::Update &update)
    {
        const auto isBefore = [&](const Row &row) {
            return m_order == HostOrder::ByService
                ? std::tie(row.service, row.host) < std::tie(update.service, update.host)
                : std::tie(row.host, row.service) < std::tie(update.host, update.service);
        };
        if (m_chunks.empty())
            m_chunks.push_back(std::make_shared<Chunk>(Chunk{nextSerial(), {}}));
        const auto chunk = std::partition_point(m_chunks.begin(), std::prev(m_chunks.end()),
                                                [&](const auto &one) { return isBefore(one->rows.back()); });
        if ((*chunk)->serial < m_published)
            *chunk = std::make_shared<Chunk>(Chunk{nextSerial(), (*chunk)->rows});
        std::vector<Row> &rows = (*chunk)->rows;
        const auto row = std::ranges::partition_point(rows, isBefore);
        const bool isThere = row != rows.end() && row->host == update.host && row->service == update.service;
        if (update.hasSameText) {
            if (isThere)
                row->state = update.state;
        } else if (auto value = update.record ? Value::of(*update.record) : std::nullopt) {
            Row fresh{update.service, update.host, update.state, *std::move(value)};
            if (isThere)
                *row = std::move(fresh);
            else
                rows.insert(row, std::move(fresh));
        } else if (isThere) {
            rows.erase(row);
        }
        if (rows.empty()) {
            m_chunks.erase(chunk);
        } else if (rows.size() == maxRows) {
            const auto middle = rows.begin() + maxRows / 2;
            Chunk upper{nextSerial(), {std::make_move_iterator(middle), std::make_move_iterator(rows.end())}};
            rows.erase(middle, rows.end());
            rows.shrink_to_fit();
            m_chunks.insert(std::next(chunk), std::make_shared<Chunk>(std::move(upper)));
        }
    }

    std::mutex m_updating; ///< Guards what follows, up to the next mutex.
    HostFollower m_follower;
    const HostOrder m_order;
    std::vector<std::shared_ptr<Chunk>> m_chunks;
    quint64 m_published = 0; ///< A snapshot may have the chunks with a lower serial.
    std::mutex m_mutex; ///< Guards what follows.
    SnapshotPointer m_snapshot;
    ServiceIndex::Stamp m_stamp = 0; ///< m_snapshot has all changes up to it.
};

/// The HostTables that clients have asked for lately. A host is in at most three: that of its service, and that of all
/// services in each order. So their memory is in proportion to that of the Store, and none has to make room for
/// another.
///
/// Threads: any.
template <typename Value>
class HostTables
{
public:
    using Table = HostTable<Value>;

    HostTables(const Store &store, const ServiceIndex &index)
        : m_store(store)
        , m_index(index)
    {
    }

    /// Like HostTable::read(). service: a name; empty for all services.
    [[nodiscard]] typename Table::SnapshotPointer read(const QByteArray &service, HostOrder order = {})
    {
        if (!service.isEmpty() && m_index.stampOf(service) == 0)
            return std::make_shared<const typename Table::Snapshot>();
        std::unique_lock lock(m_mutex);
        Entry &entry = m_tables[{service, order}];
        if (!entry.table)
            entry.table = std::make_shared<Table>(HostFollower(m_store, m_index, service), order);
        entry.isUsed = true;
        const std::shared_ptr<Table> table = entry.table;
        lock.unlock();
        return table->read();
    }

    /// Frees the tables that were not read since the last call.
    void dropUnused()
    {
        std::vector<std::shared_ptr<Table>> unused; // They are freed without the lock.
        const std::lock_guard lock(m_mutex);
        for (auto &[key, entry] : m_tables) {
            if (!std::exchange(entry.isUsed, false))
                unused.push_back(std::move(entry.table));
        }
        std::erase_if(m_tables, [](const auto &one) { return !one.second.table; });
    }

private:
    struct Entry {
        std::shared_ptr<Table> table;
        bool isUsed = false;
    };

    const Store &m_store;
    const ServiceIndex &m_index;
    std::mutex m_mutex; ///< Guards what follows.
    std::map<std::pair<QByteArray, HostOrder>, Entry> m_tables;
};

} // namespace nesoi
