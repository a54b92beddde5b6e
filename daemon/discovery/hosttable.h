// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/hostfollower.h"
#include "store/store.h"

#include <QAtomicInteger>
#include <QByteArray>
#include <QByteArrayView>

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace nesoi
{

/// The versions and states of all hosts, for the lists of Consul's API and for Prometheus. A change copies one chunk of
/// rows in each of two orders, and all readers share the other chunks. So a reader can keep what it has made of a
/// chunk.
///
/// A row has no RecordPointer, which would keep a copy of the host in memory after its next heartbeat.
///
/// Memory: about 140 bytes and the path for each host, whatever it contains, and only while clients ask.
///
/// Threads: any.
class HostTable
{
public:
    struct Row {
        QByteArray path;
        HybridTime changedAt{}; ///< Of its stand-in, if it is held.
        // Readers may note the result of parsing this version. They set the hash last.
        mutable QAtomicInteger<quint64> notedHash{}; ///< 0: nothing is noted.
        mutable QAtomicInteger<quint32> notedSize{};
        quint32 textSize = 0;
        quint8 nameSize = 0;
        bool isAlive = false; ///< Also if it is held.
        bool hasMaintenance = false;

        [[nodiscard]] QByteArrayView service() const;
        [[nodiscard]] QByteArrayView host() const { return QByteArrayView(path).last(nameSize); }
    };
    /// It has few enough hosts, or small enough ones, that a reader can parse them at once.
    struct Chunk {
        quint64 serial; ///< No other chunk or snapshot has it.
        std::vector<Row> rows; ///< Never empty.
    };
    using Chunks = std::span<const std::shared_ptr<const Chunk>>;
    /// The rows at one moment. It never changes.
    struct Snapshot {
        quint64 serial = 0;
        std::vector<std::shared_ptr<const Chunk>> byService{}; ///< Then by the host's name.
        std::vector<std::shared_ptr<const Chunk>> byName{}; ///< Then by the service.

        // These chunks may also have other rows.
        [[nodiscard]] Chunks ofService(QByteArrayView service) const;
        [[nodiscard]] Chunks ofHostsNamed(QByteArrayView name) const;
    };
    using SnapshotPointer = std::shared_ptr<const Snapshot>;

    HostTable(const Store &store, const ServiceIndex &index);

    /// Returns the present rows. Returns null if that needs more than about a millisecond, or if another thread works
    /// on them. Then the caller should serve other clients, and call it again.
    [[nodiscard]] SnapshotPointer read();
    /// Returns the present record of a row. It may be null or have another Record::changedAt, if the row is outdated.
    [[nodiscard]] RecordPointer recordOf(const Row &row) const;
    /// Frees the rows if they were not read since the last call.
    void dropUnused();

private:
    using Key = std::pair<QByteArrayView, QByteArrayView>;
    /// All rows in one order.
    struct Rows {
        Key (*keyOf)(const Row &);
        std::vector<std::shared_ptr<Chunk>> chunks{};

        /// Returns the first row that is not before this key, or null.
        [[nodiscard]] const Row *lowerBound(const Key &key) const;
    };

    [[nodiscard]] bool advance();
    void fetchServices();
    void update(const QByteArray &service, const ServiceIndex::Host &host);
    void removeBetween(const QByteArray &service, QByteArrayView after, QByteArrayView before);
    void replace(const Row &row, bool exists);
    void replaceIn(Rows &all, const Row &row, bool exists);
    void splitIfLarge(Rows &all, qsizetype chunk);

    const Store &m_store;
    const ServiceIndex &m_index;
    std::atomic<bool> m_isUsed = false;

    std::mutex m_updating; ///< Guards what follows, up to the next mutex.
    Rows m_byService;
    Rows m_byName;
    quint64 m_lastSerial = 0;
    quint64 m_published = 0; ///< A snapshot may have the chunks with a lower serial.
    std::vector<QByteArray> m_pendingServices; ///< The last one is next.
    std::optional<HostFollower> m_follower; ///< Of the service that is being updated.
    ServiceIndex::Stamp m_since = 0; ///< The pending services have all changes up to it.
    ServiceIndex::Stamp m_fetched = 0; ///< The same for the other services.

    std::mutex m_mutex; ///< Guards what follows.
    SnapshotPointer m_snapshot;
    ServiceIndex::Stamp m_stamp = 0; ///< m_snapshot has all changes up to it.
};

} // namespace nesoi
