// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/hosttable.h"
#include "rest/access/tokenindex.h"
#include "rest/consul/consulinstance.h"
#include "rest/consul/consulquery.h"

#include <optional>
#include <vector>

namespace nesoi
{

/// The instances that a query of Consul's catalog or health selects from a snapshot, chunk by chunk.
///
/// Threads: one at a time.
class ConsulSelection
{
public:
    using Row = HostTable::Row;

    /// What the calls so far have come across.
    struct Counts {
        qint64 parsed = 0; ///< Hosts.
        qint64 outdated = 0; ///< Rows whose hosts have changed since the snapshot. Their present records were used.
        qint64 deleted = 0; ///< Those of them that were left out.
    };

    /// service: the one that the query means; empty for all. restriction: the client's token, or null if it may read
    /// all rows.
    ConsulSelection(ConsulQuery query, QByteArray service, TokenPointer restriction, const HostTable &table,
                    HostTable::SnapshotPointer snapshot);

    [[nodiscard]] const ConsulQuery &query() const { return m_query; }
    [[nodiscard]] ConsulInstance::Form form() const;
    [[nodiscard]] HostTable::Chunks chunks() const { return m_chunks; }
    [[nodiscard]] const Counts &counts() const { return m_counts; }

    /// Returns a number that is the same as long as rowsOf() is.
    [[nodiscard]] quint64 idOf(size_t chunk) { return 2 * m_chunks[chunk]->serial + continuesNode(chunk); }
    [[nodiscard]] std::vector<const Row *> rowsOf(size_t chunk);

    // These return nothing if the host is no instance for Consul.
    [[nodiscard]] std::optional<ConsulInstance> instanceOf(const Row &row);
    /// Parses each version of a host only once.
    [[nodiscard]] std::optional<ConsulInstance::Outline> outlineOf(const Row &row);
    [[nodiscard]] RecordPointer recordOf(const Row &row); ///< Returns null if the host was deleted.

private:
    [[nodiscard]] bool hasTags(const Row &row);
    [[nodiscard]] bool isSelected(const Row &row);
    [[nodiscard]] bool continuesNode(size_t chunk);

    const ConsulQuery m_query;
    const QByteArray m_service;
    const TokenPointer m_restriction;
    const HostTable &m_table;
    const HostTable::SnapshotPointer m_snapshot;
    HostTable::Chunks m_chunks; ///< Those of m_snapshot that may match.
    Counts m_counts;
};

} // namespace nesoi
