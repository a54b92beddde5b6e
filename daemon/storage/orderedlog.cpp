// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/orderedlog.h"

#include "storage/schema.h"

namespace nesoi
{

namespace
{

/// Sorts only the keys, so no text of a resource is written to a temporary file. Of two copies of a version, the later
/// row has the fields. The numbers are unsigned.
QByteArray orderedSequences(int version)
{
    // Compat(preview): Version 4 has another name for the column.
    const QByteArray author = version == 4 ? "CAST(origin AS INTEGER)" : "CAST(author AS INTEGER)";
    return "SELECT seq FROM log ORDER BY replace(path, '/', char(1)), CAST(time AS INTEGER) < 0 DESC, "
           "CAST(time AS INTEGER) DESC, "
        + author + " < 0 DESC, " + author + " DESC, seq DESC";
}

} // namespace

bool visitInOrder(Database &database, int version, const RecordVisitor &visit)
{
    const QByteArray sql = orderedSequences(version);
    Statement order(database.handle(), sql.constData());
    int result = order.step();
    if (result != SQLITE_ROW && result != SQLITE_DONE) { // There may be no folder or no space for temporary files.
        order = {};
        if (!database.run("PRAGMA temp_store = MEMORY"))
            return false;
        order = Statement(database.handle(), sql.constData());
        result = order.step();
    }
    Statement row(database.handle(), (schema::selectRowsOf(version) + "WHERE seq = ?1").constData());
    RecordPointer newer;
    for (; result == SQLITE_ROW; result = order.step()) {
        row.bind(1, order.integer(0));
        const RecordPointer record(row.step() == SQLITE_ROW ? schema::toRecord(schema::readRow(row)) : nullptr);
        if (!record)
            return false;
        row.reset();
        if (newer && newer->pathText() == record->pathText()
            && (record->isRefresh() || record->version() == newer->version()))
            continue;
        newer = record;
        if (!visit(record))
            return true;
    }
    return result == SQLITE_DONE;
}

} // namespace nesoi
