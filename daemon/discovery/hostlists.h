// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/hosttable.h"

#include <QByteArray>
#include <QCache>

#include <functional>
#include <mutex>

namespace nesoi
{

/// What the lists of Consul's API and Prometheus' targets keep between requests: the HostTable, and texts that were
/// printed from its chunks. If these need more room than they have, hosts are parsed and printed again.
///
/// Threads: any.
class HostLists
{
public:
    /// Appends the texts of some chunks to the parts of one response.
    class Printer
    {
    public:
        /// Returns a number that is the same as long as the text of a chunk is.
        using IdOf = std::function<quint64(size_t chunk)>;
        /// Appends the text of a chunk. Returns false if one of its rows was outdated.
        using Print = std::function<bool(size_t chunk, QByteArray &out)>;

        /// key: equal for the lists that print a chunk in the same way. The chunks must outlive this object.
        Printer(HostLists &lists, QByteArray key, HostTable::Chunks chunks);

        /// Appends the next few chunks. Returns whether it has reached the end.
        [[nodiscard]] bool append(QByteArray &part, const IdOf &idOf, const Print &print);

    private:
        HostLists &m_lists;
        const QByteArray m_key;
        const HostTable::Chunks m_chunks;
        size_t m_next = 0;
        qsizetype m_cost = 0; ///< Of the texts so far, in the cache.
    };

    /// maxTextBytes: of all texts together. The least recently used ones are removed first.
    HostLists(const Store &store, const ServiceIndex &index, qsizetype maxTextBytes);

    [[nodiscard]] HostTable &table() { return m_table; }
    /// Frees the table and the texts if they were not read since the last call.
    void dropUnused();

private:
    struct Text {
        quint64 id = 0; ///< Printer::IdOf; 0 if there is no text.
        QByteArray bytes{};
    };

    [[nodiscard]] Text find(const QByteArray &key);
    void insert(const QByteArray &key, const Text &text, qsizetype cost);

    HostTable m_table;
    const qsizetype m_maxTextBytes;
    std::mutex m_mutex; ///< Guards what follows.
    QCache<QByteArray, Text> m_texts;
    bool m_isUsed = false;
};

} // namespace nesoi
