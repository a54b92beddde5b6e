// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QByteArray>
#include <QCache>

#include <utility>

namespace nesoi
{

/// Keeps a value that was parsed from a host until the host has another version. If there is no room, it removes the
/// least recently used values.
///
/// Threads: one at a time.
template <typename Value>
class HostCache
{
public:
    explicit HostCache(qsizetype maxCost)
        : m_entries(maxCost)
    {
    }

    /// Returns null if there is no value for this version. The result is valid until the next insert().
    [[nodiscard]] const Value *find(const Record &host)
    {
        const Entry *entry = m_entries.object(host.pathText().toByteArray());
        return entry && entry->version == host.version() ? &entry->value : nullptr;
    }

    void insert(const Record &host, Value value, qsizetype cost = 1)
    {
        // QCache owns the entry.
        m_entries.insert(host.pathText().toByteArray(), new Entry{host.version(), std::move(value)}, cost);
    }

private:
    struct Entry {
        RecordVersion version;
        Value value;
    };

    QCache<QByteArray, Entry> m_entries; ///< By the path of the host.
};

} // namespace nesoi
