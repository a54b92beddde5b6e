// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QtGlobal>

#include <span>
#include <vector>

namespace nesoi
{

/// The rows of the log that a later write has superseded, and the order in which they are deleted if they need more
/// space than allowed.
///
/// The next row always comes from the subject that uses the most space (ResourcePath::subject()). So a subject can push
/// out only the history of those that use more. Within a subject, the order is:
///
///  1. records that are not KindTraits::isListed, such as the steps of rollouts
///  2. what a resource has beyond maxVersions rows or a quarter of the space
///  3. other rows, except for:
///  4. the last texts of deleted resources
///
/// Within each group, the row that was superseded first comes first. But a version never comes before an older one of
/// its resource. Last texts stay until no subject has other rows, as far as those of a subject fit into a sixteenth of
/// the space. Hosts with `ttl` and `reap` come and go all the time, so their last texts are ordinary rows.
class History
{
public:
    static constexpr quint32 maxVersions = 100; ///< Of one resource, if there is no space for more.

    /// record: its sequence is set. bytes: size of the row. current: the current record of its path.
    void add(const Record &record, qint64 bytes, const Record &current);
    /// Returns the rows that may contain one of these versions, in ascending order. It visits all rows.
    [[nodiscard]] std::vector<qint64> candidatesFor(std::span<const RecordPointer> records) const;

    /// Returns the next rows to delete, at most maxRows; none if all rows fit into the budget. They are counted until
    /// removeExcess().
    [[nodiscard]] std::vector<qint64> excess(qint64 budget, size_t maxRows);
    /// Removes the rows that the last excess() returned, because they are deleted.
    void removeExcess(size_t rows);
    /// Returns whether excess() would return any.
    [[nodiscard]] bool hasExcess(qint64 budget) const { return !m_excess.empty() || m_bytes > budget; }

    /// Removes the rows that are history and returns their number. sequences: in ascending order.
    qsizetype remove(const std::vector<qint64> &sequences);

    [[nodiscard]] qsizetype rows() const { return std::ssize(m_rows) + std::ssize(m_excess); }
    [[nodiscard]] qint64 bytes() const { return m_bytes; }

private:
    /// There may be hundreds of thousands, so it is small.
    struct Row {
        qint64 sequence;
        HybridTime time;
        quint32 subject; ///< A hash. Two subjects with the same one share their space.
        quint32 path; ///< Another hash.
        quint32 bytes;
        bool isTombstone;
        bool wasDeleted; ///< Its resource was deleted when the row was added.
        bool isListed; ///< KindTraits::isListed.
    };
    struct Candidate;
    struct Subject;
    [[nodiscard]] Subject rank(std::span<Candidate> candidates, qint64 budget) const;
    void chooseExcess(qint64 budget);

    std::vector<Row> m_rows; ///< In the order in which they were superseded.
    std::vector<Row> m_excess; ///< Chosen for deletion, the first one at the end.
    qint64 m_bytes = 0; ///< Of both.
};

} // namespace nesoi
