// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QList>

#include <vector>

namespace nesoi
{

/// Records to be read once, in order. It shares its chunks with the Store, which copies a chunk before it changes it.
/// So a queue of a million records, or a copy of it, costs almost no time and memory. It frees what was read.
class RecordQueue
{
public:
    using Chunk = QList<RecordPointer>;
    static constexpr qsizetype chunkSize = 254; ///< With the head of a QList, these are 2 KiB.

    RecordQueue() = default;
    explicit RecordQueue(const std::vector<RecordPointer> &records) { append(Chunk(records.begin(), records.end())); }

    void append(const Chunk &chunk)
    {
        if (!chunk.isEmpty())
            m_chunks.append(chunk);
    }
    void append(const RecordPointer &record)
    {
        if (m_chunks.isEmpty() || m_chunks.constLast().size() >= chunkSize)
            m_chunks.emplaceBack();
        m_chunks.last().append(record);
    }
    [[nodiscard]] bool isEmpty() const { return m_chunks.isEmpty(); }
    /// The queue must not be empty.
    [[nodiscard]] const RecordPointer &first() const { return m_chunks.constFirst().at(m_position); }
    /// The queue must not be empty.
    [[nodiscard]] const RecordPointer &last() const { return m_chunks.constLast().constLast(); }
    /// The queue must not be empty.
    RecordPointer takeFirst()
    {
        RecordPointer record = first();
        if (++m_position == m_chunks.constFirst().size()) {
            m_chunks.removeFirst();
            m_position = 0;
        }
        return record;
    }

private:
    QList<Chunk> m_chunks; ///< None is empty.
    qsizetype m_position = 0; ///< In the first chunk.
};

} // namespace nesoi
