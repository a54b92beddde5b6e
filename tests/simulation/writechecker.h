// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/partindex.h"

#include <QByteArray>

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace nesoi::simulation
{

/// Records every write of a run, and checks the final state of all nodes: each resource must have the newest record
/// that was acknowledged to a client, or a later one. The first violated guarantee is stored as the violation.
class WriteChecker
{
public:
    /// Records a client's write that was accepted. It may not be on disk yet. Returns false if it is already known.
    bool issued(const RecordPointer &record);
    /// The write was acknowledged to its client.
    void acknowledged(const Record &record) { m_acknowledged.insert(keyWithFieldsOf(record)); }
    /// All disks that had this write were lost.
    void lost(const Record &record) { m_lost.insert(keyOf(record)); }
    /// A node dropped an old tombstone.
    void dropped(const RecordPointer &tombstone);
    /// A node that was isolated for longer than the grace has this record. If it was deleted, it may come back.
    void mayReturn(const Record &record) { m_returning.insert(keyOf(record)); }
    /// The same, if the tombstone of a later deletion has been dropped already.
    void mayHaveOutlived(const Record &record);

    void violated(const QByteArray &what);
    [[nodiscard]] const std::optional<QByteArray> &violation() const { return m_violation; }

    using Writes = std::map<QByteArray, std::vector<RecordPointer>>; ///< By the text of the path.
    [[nodiscard]] const Writes &writes() const { return m_issued; }
    /// Returns what is wrong with a resource whose current record (null: none) all nodes agree on.
    [[nodiscard]] std::optional<QByteArray> objection(const QByteArray &path, const RecordPointer &current) const;
    [[nodiscard]] qsizetype acknowledgedCount() const { return static_cast<qsizetype>(m_acknowledged.size()); }

    [[nodiscard]] static QByteArray toText(const Record &record);

private:
    using Key = quint64;
    [[nodiscard]] static Key keyOf(const Record &record) { return fingerprintOf(record).low; }
    /// A write that the disk refused may have had the same version as the next one.
    [[nodiscard]] static Key keyWithFieldsOf(const Record &record) { return fingerprintOf(record, WireFormat::V3).low; }

    Writes m_issued;
    std::set<Key> m_known;
    std::set<Key> m_acknowledged;
    std::set<Key> m_lost;
    std::set<Key> m_returning;
    std::map<QByteArray, RecordPointer> m_dropped; ///< The latest tombstone that was dropped, by path.
    std::optional<QByteArray> m_violation;
};

} // namespace nesoi::simulation
