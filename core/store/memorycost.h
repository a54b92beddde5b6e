// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <map>

namespace nesoi
{

/// Upper estimates of the memory that records need, in bytes (docs/internals/memory.md).
struct MemoryCost {
    /// For as long as they are stored, with their share of all indexes. Some of those are built after the write, or at
    /// the first read, so a measurement would come too late.
    qint64 lasting = 0;
    qint64 parsing = 0; ///< While the most expensive one is parsed. 0 if all are cheap.

    /// body: a canonical text; empty for a tombstone.
    [[nodiscard]] static MemoryCost of(ResourceKind kind, QByteArrayView path, QByteArrayView body);
    [[nodiscard]] static MemoryCost of(const Record &record);
    [[nodiscard]] static qint64 parsingOf(QByteArrayView body);
    /// Returns what it takes to write values into a resource: its document, and its file with the outline before and
    /// after the change.
    [[nodiscard]] static qint64 editingOf(QByteArrayView body);
};

/// The MemoryCost of all records in a Store, which locks it.
class MemoryCosts
{
public:
    /// Counts a record in place of another one with the same path. Either may be null.
    void replace(const Record *before, const Record *after);
    /// services: the number of those that have hosts. subscriptions: that of the applications of each PrefixHook.
    [[nodiscard]] MemoryCost total(qsizetype services, qsizetype subscriptions) const;

private:
    void count(const Record &record, qint64 sign);

    qint64 m_lasting = 0;
    qint64 m_floors = 0; ///< The number of policies that have one
    qint64 m_ofHolds = 0; ///< What floors would need to hold all hosts that can expire. Each gets a standInFor().
    std::map<qint64, qint64> m_parsing; ///< The number of records with each MemoryCost::parsing but 0
};

} // namespace nesoi
