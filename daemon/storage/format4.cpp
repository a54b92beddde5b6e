// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/format4.h"

#include "logging.h"
#include "storage/format4hooks.h"
#include "storage/schema.h"
#include "store/version.h"

#include <QDeadlineTimer>

#include <algorithm>
#include <limits>
#include <utility>
#include <vector>

namespace nesoi::format4
{

namespace
{

constexpr int formatVersion = 4;
constexpr int progressIntervalMs = 2000;

/// What is known about the rows that the old release has deleted.
struct Losses {
    quint64 firstRow = std::numeric_limits<quint64>::max();
    bool mayBeHistory = false; ///< Otherwise they were heartbeats, or resources that were deleted and forgotten.

    /// Returns Record::replaces for the oldest row of a path.
    [[nodiscard]] HybridTime before(const Record &oldest) const
    {
        const bool mayBeLost = firstRow < oldest.sequence && (mayBeHistory || oldest.pathKind() == ResourceKind::Host);
        return mayBeLost || oldest.isTombstone() ? unknownVersion : HybridTime();
    }
};

/// The file does not say why a row was deleted. It was history if there is no other explanation, or if the history is
/// about as large as it was allowed to be.
std::optional<Losses> findLosses(Database &database, qint64 historyBytes)
{
    const std::optional<qint64> deleted = database.integer("SELECT value FROM meta WHERE key = 'deleted_rows'");
    if (deleted == 0)
        return Losses();
    const std::optional<qint64> firstRow
        = database.integer("SELECT ifnull(min(seq), 0) + 1 FROM log l WHERE EXISTS (SELECT 1 FROM log WHERE seq = 1) "
                           "AND NOT EXISTS (SELECT 1 FROM log WHERE seq = l.seq + 1)");
    const std::optional<qint64> forgotten = database.integer("SELECT count(*) FROM mark WHERE collected <> 0");
    bool hasHosts = false;
    qint64 history = 0;
    qint64 largest = 0;
    RecordPointer newer;
    const auto measure = [&](const RecordPointer &record) {
        constexpr qint64 rowOverhead = 48;
        const qint64 bytes = record->pathText().size() + record->body().size() + rowOverhead;
        hasHosts = hasHosts || record->pathKind() == ResourceKind::Host;
        history += newer && newer->pathText() == record->pathText() ? bytes : 0;
        largest = std::max(largest, bytes);
        newer = record;
        return true;
    };
    if (!deleted || !firstRow || !forgotten || !visitInOrder(database, formatVersion, measure))
        return std::nullopt;
    const bool isFull = history + largest >= std::min(historyBytes, defaultHistoryBytes) / 2;
    return Losses{.firstRow = quint64(*firstRow), .mayBeHistory = isFull || (!hasHosts && forgotten == 0)};
}

bool isHeartbeatOf(const Record &newer, const Record &older)
{
    return newer.pathKind() == ResourceKind::Host && !newer.isTombstone() && !older.isTombstone()
        && textHashOf(newer.path(), newer.body()) == textHashOf(older.path(), older.body());
}

/// Returns a time that no forgotten deletion is after, or nothing if there is an error. The table mark has the counter
/// of the last one for each node, so the next write of that node was later.
std::optional<HybridTime> lastForgottenDeletion(Database &database, HybridTime now)
{
    constexpr qint64 minGraceUs = 3'600'000'000;
    Statement query(database.handle(),
                    "SELECT ifnull(max(min(?1, ifnull(next, ?1))), 0) FROM (SELECT (SELECT min(time) FROM log "
                    "WHERE origin = mark.origin AND version > collected) AS next FROM mark WHERE collected <> 0)");
    query.bind(1, qint64(HybridTime::fromMicroseconds(now.toMicroseconds() - minGraceUs).ticks));
    return query.step() == SQLITE_ROW ? std::optional(HybridTime{quint64(query.integer(0))}) : std::nullopt;
}

struct KeptRow {
    qint64 sequence;
    HybridTime replaces;
};

/// Moves rows from the old table to the new one. In this order, the new rows reuse the pages of the old ones.
bool moveRows(Database &database, std::vector<KeptRow> rows)
{
    std::ranges::sort(rows, {}, &KeptRow::sequence);
    const QByteArray oldRows = schema::selectRowsOf(formatVersion).replace("FROM log", "FROM old_log");
    Statement select(database.handle(), (oldRows + "WHERE seq = ?1").constData());
    Statement insert(database.handle(), schema::insertRow);
    Statement remove(database.handle(), "DELETE FROM old_log WHERE seq = ?1");
    QDeadlineTimer nextReport(progressIntervalMs);
    for (size_t i = 0; i < rows.size(); ++i) {
        select.bind(1, rows[i].sequence);
        if (select.step() != SQLITE_ROW)
            return false;
        schema::Row row = schema::readRow(select);
        row.replaces = rows[i].replaces;
        schema::bindRow(insert, row);
        if (!insert.run())
            return false;
        select.reset();
        remove.bind(1, rows[i].sequence);
        if (!remove.run())
            return false;
        if (nextReport.hasExpired()) {
            qCInfo(lcStorage, "Converted %zu of %zu rows.", i + 1, rows.size());
            nextReport.setRemainingTime(progressIntervalMs);
        }
    }
    return true;
}

} // namespace

bool visitRecords(Database &database, qint64 historyBytes, const RecordVisitor &visit)
{
    const std::optional<Losses> losses = findLosses(database, historyBytes);
    if (!losses)
        return false;
    RecordPointer newer; // It waits for the row that it has replaced.
    const auto visitNewer = [&](HybridTime replaces) {
        const QExplicitlySharedDataPointer record(newer->copy());
        record->replaces = replaces;
        record->sequence = newer->sequence;
        return visit(RecordPointer(record.data()));
    };
    bool goesOn = true;
    const bool isRead = visitInOrder(database, formatVersion, [&](const RecordPointer &record) {
        const bool isOlder = newer && newer->pathText() == record->pathText();
        if (isOlder && isHeartbeatOf(*newer, *record))
            return true;
        goesOn = !newer || visitNewer(isOlder ? record->time : losses->before(*newer));
        newer = record;
        return goesOn;
    });
    if (isRead && goesOn && newer)
        visitNewer(losses->before(*newer));
    return isRead;
}

bool convert(Database &database, qint64 historyBytes, HybridTime now)
{
    std::optional<schema::Meta> meta = schema::readMeta(database, formatVersion);
    const std::optional<qint64> lastRow = database.integer("SELECT max(seq) FROM log");
    const std::optional<HybridTime> forgotten = lastForgottenDeletion(database, now);
    if (!meta || !lastRow || !forgotten)
        return false;
    HookRegisters registers(database, meta->node);
    std::vector<KeptRow> rows;
    qCInfo(lcStorage, "Sorting the rows by resource.");
    QDeadlineTimer nextReport(progressIntervalMs);
    const bool isRead = visitRecords(database, historyBytes, [&](const RecordPointer &record) {
        rows.push_back({qint64(record->sequence), record->replaces});
        registers.add(record);
        if (nextReport.hasExpired()) {
            qCInfo(lcStorage, "Read %zu rows.", rows.size());
            nextReport.setRemainingTime(progressIntervalMs);
        }
        return true;
    });
    if (!isRead)
        return false;
    const std::vector<Checkpoint> checkpoints = registers.finish();
    const std::vector<NetworkAddress> members = schema::readMembers(database);
    meta->lastSequence = std::max(meta->lastSequence, *lastRow);
    meta->deletedRows = meta->lastSequence - std::ssize(rows);
    meta->notedTime = registers.lastTime();
    meta->bounds.forgotten = *forgotten;
    return database.run("DROP VIEW IF EXISTS resource; ALTER TABLE log RENAME TO old_log; DROP TABLE meta; "
                        "DROP TABLE member; DROP TABLE mark; DROP TABLE doubt; DROP TABLE hook_register")
        && schema::create(database) && moveRows(database, std::move(rows)) && database.run("DROP TABLE old_log")
        && schema::writeMeta(database, *meta) && schema::writeMembers(database, members)
        && schema::writeCheckpoints(database, checkpoints);
}

} // namespace nesoi::format4
