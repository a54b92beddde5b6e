// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/history.h"

#include <QHashFunctions>
#include <QHashSeed>

#include <algorithm>
#include <limits>
#include <queue>
#include <tuple>

namespace nesoi
{

struct History::Candidate {
    /// In the order of deletion.
    enum Group : quint8 { Unlisted, BeyondLimits, Ordinary, LastText, ProtectedLastText };

    quint64 resource; ///< The hashes of its subject and its path.
    quint64 time;
    quint32 row; ///< Index in m_rows.
    quint32 order = 0; ///< Within its group.
    quint32 age = 0; ///< Number of newer rows of its resource.
    Group group = Ordinary;
};

struct History::Subject {
    std::span<Candidate> rest; ///< In the order of deletion; never empty.
    qint64 bytes = 0; ///< Of the rest.

    /// Returns whether the other one loses a row first.
    bool operator<(const Subject &other) const { return urgency() < other.urgency(); }
    [[nodiscard]] std::tuple<bool, qint64, qint64> urgency() const
    {
        return {rest.front().group != Candidate::ProtectedLastText, bytes, -qint64(rest.front().order)};
    }
};

void History::add(const Record &record, qint64 bytes, const Record &current)
{
    // The seed is different in each process, so no client can choose a path with the same hash as another one.
    const size_t seed = QHashSeed::globalSeed();
    m_rows.push_back({.sequence = qint64(record.sequence),
                      .time = record.time,
                      .subject = quint32(qHash(record.path().subject(), seed)),
                      .path = quint32(qHash(record.pathText(), ~seed)),
                      .bytes = quint32(std::min<qint64>(bytes, std::numeric_limits<quint32>::max())),
                      .isTombstone = record.isTombstone(),
                      .wasDeleted = current.kind == Record::Kind::Tombstone,
                      .isListed = record.traits().isListed});
    m_bytes += m_rows.back().bytes;
}

std::vector<qint64> History::candidatesFor(std::span<const RecordPointer> records) const
{
    std::vector<HybridTime> times;
    for (const RecordPointer &record : records)
        times.push_back(record->time);
    if (times.empty())
        return {};
    std::ranges::sort(times);
    // The records of one call are usually close in time, so these two exclude most rows.
    const quint64 first = times.front().ticks;
    const quint64 last = times.back().ticks;
    std::vector<qint64> sequences;
    for (const std::vector<Row> *rows : {&m_rows, &m_excess}) {
        for (const Row &row : *rows) {
            if (row.time.ticks >= first && row.time.ticks <= last && std::ranges::binary_search(times, row.time))
                sequences.push_back(row.sequence);
        }
    }
    std::ranges::sort(sequences);
    return sequences;
}

std::vector<qint64> History::excess(qint64 budget, size_t maxRows)
{
    if (m_excess.empty() && m_bytes > budget)
        chooseExcess(budget);
    std::vector<qint64> sequences;
    const size_t rows = std::min(maxRows, m_excess.size());
    for (auto row = m_excess.rbegin(); sequences.size() < rows; ++row)
        sequences.push_back(row->sequence);
    return sequences;
}

void History::removeExcess(size_t rows)
{
    for (; rows > 0; --rows) {
        m_bytes -= m_excess.back().bytes;
        m_excess.pop_back();
    }
}

/// Puts the rows of one subject into the order of deletion. candidates: by resource, and the newest first.
History::Subject History::rank(std::span<Candidate> candidates, qint64 budget) const
{
    Subject subject{.rest = candidates};
    const Candidate *newer = nullptr;
    qint64 resourceBytes = 0;
    for (Candidate &candidate : candidates) {
        const Row &row = m_rows[candidate.row];
        if (newer && newer->resource != candidate.resource)
            newer = nullptr;
        subject.bytes += row.bytes;
        resourceBytes = (newer ? resourceBytes : 0) + row.bytes;
        candidate.age = newer ? newer->age + 1 : 0;
        candidate.order = newer ? std::min(newer->order, candidate.row) : candidate.row;
        if (!row.isListed)
            candidate.group = Candidate::Unlisted;
        // Two nodes may have deleted the resource at the same time. Then a tombstone follows the last text.
        else if (row.wasDeleted && (!newer || (newer->group == Candidate::LastText && m_rows[newer->row].isTombstone)))
            candidate.group = Candidate::LastText;
        else if (newer && (candidate.age >= maxVersions || resourceBytes > budget / 4))
            candidate.group = Candidate::BeyondLimits;
        newer = &candidate;
    }
    std::sort(candidates.data(), candidates.data() + candidates.size(), [](const Candidate &a, const Candidate &b) {
        if (a.group != b.group)
            return a.group < b.group;
        return a.order != b.order ? a.order < b.order : a.age > b.age;
    });

    qint64 protectedBytes = 0;
    for (auto last = candidates.rbegin(); last != candidates.rend() && last->group == Candidate::LastText; ++last) {
        if (protectedBytes >= budget / 16)
            break;
        protectedBytes += m_rows[last->row].bytes;
        last->group = Candidate::ProtectedLastText;
    }
    return subject;
}

/// Chooses more rows than necessary, because this visits all rows.
void History::chooseExcess(qint64 budget)
{
    std::vector<Candidate> candidates;
    candidates.reserve(m_rows.size());
    for (const Row &row : m_rows)
        candidates.push_back({.resource = quint64(row.subject) << 32 | row.path,
                              .time = row.time.ticks,
                              .row = quint32(candidates.size())});
    std::sort(candidates.data(), candidates.data() + candidates.size(), [](const Candidate &a, const Candidate &b) {
        return a.resource != b.resource ? a.resource < b.resource : a.time > b.time;
    });
    std::priority_queue<Subject> subjects;
    for (auto begin = candidates.begin(); begin != candidates.end();) {
        const auto isOther = [&](const Candidate &one) { return one.resource >> 32 != begin->resource >> 32; };
        const auto end = std::find_if(begin, candidates.end(), isOther);
        subjects.push(rank({begin, end}, budget));
        begin = end;
    }

    for (qint64 rest = m_bytes; rest > budget - budget / 8;) {
        const Subject subject = subjects.top();
        subjects.pop();
        Row &row = m_rows[subject.rest.front().row];
        rest -= row.bytes;
        m_excess.push_back(row);
        row.sequence = 0;
        if (subject.rest.size() > 1)
            subjects.push({subject.rest.subspan(1), subject.bytes - row.bytes});
    }
    std::ranges::reverse(m_excess);
    std::erase_if(m_rows, [](const Row &row) { return row.sequence == 0; });
}

qsizetype History::remove(const std::vector<qint64> &sequences)
{
    const auto isGone = [&](const Row &row) {
        const bool found = std::ranges::binary_search(sequences, row.sequence);
        m_bytes -= found ? row.bytes : 0;
        return found;
    };
    const size_t removed = std::erase_if(m_rows, isGone) + std::erase_if(m_excess, isGone);
    return static_cast<qsizetype>(removed);
}

} // namespace nesoi
