// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/hash128.h"
#include "store/record.h"
#include "store/wireformat.h"

#include <array>
#include <map>
#include <span>
#include <unordered_set>
#include <vector>

namespace nesoi
{

/// Returns the hash of a record's path and version; the same on every node.
[[nodiscard]] Fingerprint fingerprintOf(const Record &record);
/// Returns the hash that stands for a record in comparisons. In format 3 it also says whether the record has fields, so
/// a node fetches them if its copy has lost them.
[[nodiscard]] Fingerprint fingerprintOf(const Record &record, WireFormat format);

/// How long deletions are remembered. Time is counted in periods, of which the cluster's time makes one number. All
/// nodes must use the same values; only the simulator has others than these.
struct TombstoneGrace {
    qint64 periodUs = 3'600'000'000;
    qint64 grace = 30 * 24; ///< Periods.
    qint64 shortGrace = 24; ///< Periods, of short-lived tombstones.

    [[nodiscard]] qint64 periodOf(qint64 microseconds) const { return microseconds / periodUs; }
    /// Returns the first period in which a tombstone is old: from then on no comparison contains it. Those of tokens
    /// never are, so that a node that was switched off for long cannot bring a token back.
    [[nodiscard]] qint64 oldFrom(const Record &tombstone) const;
};

/// All current records by the hash of their path, so that two nodes find their differences without telling each other
/// everything. Not thread-safe: the Store guards it.
///
/// Records are divided into parts, and parts into groups. Old tombstones are left out; which ones are old depends on
/// the period that a comparison names, so two nodes agree about them although their clocks differ a little.
class PartIndex
{
public:
    static constexpr size_t partCount = 4096;
    static constexpr size_t groupSize = 16; ///< Number of parts in a group.
    static constexpr size_t groupCount = partCount / groupSize;

    explicit PartIndex(const TombstoneGrace &grace);

    [[nodiscard]] static size_t partOf(QByteArrayView path);

    void add(const RecordPointer &record);
    void remove(const Record &record);

    [[nodiscard]] qint64 period() const { return m_period; }
    /// Excludes the tombstones that are old in this period, and no others.
    void setPeriod(qint64 period);

    // These cover the records that the format carries.
    [[nodiscard]] Fingerprint total(WireFormat format) const { return m_total.in(format); }
    [[nodiscard]] Fingerprint sum(size_t part, WireFormat format) const { return m_parts[part].sums.in(format); }
    [[nodiscard]] Fingerprint groupSum(size_t group, WireFormat format) const;
    [[nodiscard]] std::vector<RecordPointer> records(size_t part, WireFormat format) const;

private:
    struct Sums {
        Fingerprint v2{}; ///< Compat(0.1.0): Of what format 2 carries.
        Fingerprint v3{};

        [[nodiscard]] const Fingerprint &in(WireFormat format) const { return format == WireFormat::V2 ? v2 : v3; }
    };
    [[nodiscard]] static Sums sumsOf(const Record &record);

    struct Part {
        Sums sums{}; ///< Without old tombstones.
        std::vector<RecordPointer> records{}; ///< With them.
    };
    [[nodiscard]] bool isOld(const Record &record) const;
    void addToSums(Part &part, const Record &record);
    void removeFromSums(Part &part, const Record &record);

    const TombstoneGrace m_grace;
    qint64 m_period = 0;
    Sums m_total;
    std::vector<Part> m_parts;
    /// By the period from which they are old. Their parts own them.
    std::map<qint64, std::unordered_set<const Record *>> m_tombstones;
};

/// Returns the tombstones that a node may drop: comparisons no longer contain them, and the node has been running for
/// the length of the grace since they arrived. If it was switched off during that time, some nodes that still have the
/// deleted resource may not have received the tombstone from it.
///
/// now: the cluster's time in microseconds since 1970. lastRows: the last Record::sequence at the end of each period
/// for which the node ran, oldest first.
[[nodiscard]] std::vector<RecordPointer> droppableTombstones(std::span<const RecordPointer> tombstones,
                                                             const TombstoneGrace &grace, qint64 now,
                                                             std::span<const quint64> lastRows);

} // namespace nesoi
