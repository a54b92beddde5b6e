// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/partindex.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <optional>

namespace nesoi
{

Fingerprint fingerprintOf(const Record &record)
{
    Hash128 hash;
    hash.absorb(record.pathText());
    hash.absorb(record.time.ticks);
    hash.absorb(record.author.value);
    return hash.result();
}

Fingerprint fingerprintOf(const Record &record, WireFormat format)
{
    const Fingerprint plain = fingerprintOf(record);
    // Compat(0.1.0): Format 2 leaves out the fields of a record.
    if (format == WireFormat::V2 || record.fields().isEmpty())
        return plain;
    return {mixBits(plain.low), mixBits(plain.high)};
}

qint64 TombstoneGrace::oldFrom(const Record &tombstone) const
{
    if (tombstone.traits().keepsTombstone)
        return std::numeric_limits<qint64>::max();
    const bool isShort = tombstone.kind == Record::Kind::ShortLivedTombstone;
    return periodOf(tombstone.time.toMicroseconds()) + (isShort ? shortGrace : grace) + 1;
}

PartIndex::PartIndex(const TombstoneGrace &grace)
    : m_grace(grace)
    , m_parts(partCount)
{
}

size_t PartIndex::partOf(QByteArrayView path)
{
    Hash128 hash;
    hash.absorb(path);
    return hash.high % partCount;
}

void PartIndex::add(const RecordPointer &record)
{
    Part &part = m_parts[partOf(record->pathText())];
    part.records.push_back(record);
    if (record->isTombstone())
        m_tombstones[m_grace.oldFrom(*record)].insert(record.get());
    if (!isOld(*record))
        addToSums(part, *record);
}

void PartIndex::remove(const Record &record)
{
    Part &part = m_parts[partOf(record.pathText())];
    const auto place
        = std::ranges::find(part.records, &record, [](const RecordPointer &candidate) { return candidate.get(); });
    if (place == part.records.end())
        return;
    if (!isOld(record))
        removeFromSums(part, record);
    if (record.isTombstone()) {
        const auto ofPeriod = m_tombstones.find(m_grace.oldFrom(record));
        ofPeriod->second.erase(&record);
        if (ofPeriod->second.empty())
            m_tombstones.erase(ofPeriod);
    }
    *place = part.records.back(); // This comes last, because it may drop the last reference to the record.
    part.records.pop_back();
}

void PartIndex::setPeriod(qint64 period)
{
    if (period == m_period)
        return;
    const bool isLater = period > m_period;
    const auto begin = m_tombstones.upper_bound(std::min(period, m_period));
    const auto end = m_tombstones.upper_bound(std::max(period, m_period));
    for (auto entry = begin; entry != end; ++entry) {
        for (const Record *record : entry->second) {
            Part &part = m_parts[partOf(record->pathText())];
            if (isLater)
                removeFromSums(part, *record);
            else
                addToSums(part, *record);
        }
    }
    m_period = period;
}

PartIndex::Sums PartIndex::sumsOf(const Record &record)
{
    const Fingerprint hash = fingerprintOf(record, WireFormat::V3);
    // Compat(0.1.0): Format 2 has a sum of its own.
    if (!needsFormat3(record))
        return {hash, hash};
    return {carries(WireFormat::V2, record) ? fingerprintOf(record, WireFormat::V2) : Fingerprint(), hash};
}

void PartIndex::addToSums(Part &part, const Record &record)
{
    const Sums hashes = sumsOf(record);
    for (Sums *sums : {&part.sums, &m_total}) {
        sums->v2 += hashes.v2;
        sums->v3 += hashes.v3;
    }
}

void PartIndex::removeFromSums(Part &part, const Record &record)
{
    const Sums hashes = sumsOf(record);
    for (Sums *sums : {&part.sums, &m_total}) {
        sums->v2 -= hashes.v2;
        sums->v3 -= hashes.v3;
    }
}

Fingerprint PartIndex::groupSum(size_t group, WireFormat format) const
{
    Fingerprint sum;
    for (size_t part = group * groupSize; part < (group + 1) * groupSize; ++part)
        sum += m_parts[part].sums.in(format);
    return sum;
}

std::vector<RecordPointer> PartIndex::records(size_t part, WireFormat format) const
{
    std::vector<RecordPointer> records;
    std::ranges::copy_if(m_parts[part].records, std::back_inserter(records),
                         [&](const RecordPointer &record) { return !isOld(*record) && carries(format, *record); });
    return records;
}

bool PartIndex::isOld(const Record &record) const
{
    return record.isTombstone() && m_grace.oldFrom(record) <= m_period;
}

std::vector<RecordPointer> droppableTombstones(std::span<const RecordPointer> tombstones, const TombstoneGrace &grace,
                                               qint64 now, std::span<const quint64> lastRows)
{
    const auto lastRowBefore = [&](qint64 periods) -> std::optional<quint64> {
        const auto size = static_cast<qint64>(lastRows.size());
        return periods < size ? std::optional(lastRows[static_cast<size_t>(size - 1 - periods)]) : std::nullopt;
    };
    const auto lastRow = lastRowBefore(grace.grace);
    const auto lastShortRow = lastRowBefore(grace.shortGrace);
    const qint64 period = grace.periodOf(now);

    std::vector<RecordPointer> droppable;
    std::ranges::copy_if(tombstones, std::back_inserter(droppable), [&](const RecordPointer &tombstone) {
        const bool isShort = tombstone->kind == Record::Kind::ShortLivedTombstone;
        return grace.oldFrom(*tombstone) < period && tombstone->sequence <= (isShort ? lastShortRow : lastRow);
    });
    return droppable;
}

} // namespace nesoi
