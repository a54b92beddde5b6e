// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/roster.h"
#include "hooks/checkpoint.h"
#include "storage/database.h"
#include "storage/historybounds.h"
#include "store/record.h"

#include <functional>
#include <optional>
#include <span>
#include <vector>

/// The tables of the data file (docs/internals/data-file.md).
namespace nesoi::schema
{

constexpr qint32 applicationId = 0x4e65736f; ///< "Neso" in the header of the file.
constexpr int currentVersion = 11; ///< The user_version that this program writes.
constexpr int pageSize = 4096; ///< SQLite's default.

/// Creates the tables of a new database, in the open transaction.
[[nodiscard]] bool create(Database &database);
/// Turns the tables of version 10 into those of the current version, in the open transaction. It rewrites no row.
[[nodiscard]] bool upgradeFrom10(Database &database);
/// Returns the statements that create the tables of a version that this program accepts.
[[nodiscard]] QByteArray tablesOf(int version);

/// Returns why this program refuses a file of this version, or nothing if it accepts it.
[[nodiscard]] std::optional<StorageError> refuseVersion(const QString &file, qint64 found);

/// The content of the table meta.
struct Meta {
    NodeId node;
    quint64 generation = 0;
    qint64 lastSequence = 0; ///< At least the highest seq that was deleted.
    /// Since the file was created: the number of rows between 1 and the last seq that are missing.
    qint64 deletedRows = 0;
    qint64 notedTime = 0; ///< Microseconds since 1970; 0: never noted.
    bool hasClusterKey = false; ///< The last node with this file had one.
    HistoryBounds bounds{};
    bool lacksData = false; ///< The file has never had the cluster's data. Only then the table has this key.
};

/// Returns nothing if the table is incomplete or its checksum does not match.
[[nodiscard]] std::optional<Meta> readMeta(Database &database, int version);
[[nodiscard]] bool writeMeta(Database &database, const Meta &meta);

/// The addresses of other members: hints, without a checksum.
[[nodiscard]] std::vector<NetworkAddress> readMembers(Database &database);
[[nodiscard]] bool writeMembers(Database &database, const std::vector<NetworkAddress> &members);

/// Reads the tables roster and standing. Invalid rows are ignored, and gossip corrects the rest.
[[nodiscard]] Roster readRoster(Database &database);
/// Replaces their content, in the open transaction.
[[nodiscard]] bool writeRoster(Database &database, const Roster &roster);

/// Ignores a row whose checksum is wrong: its web-hook is notified once more.
[[nodiscard]] std::vector<Checkpoint> readCheckpoints(Database &database);
[[nodiscard]] bool writeCheckpoints(Database &database, std::span<const Checkpoint> checkpoints);

/// The last seq at the end of each period for which the node ran, oldest first (droppableTombstones()).
[[nodiscard]] std::vector<quint64> readLastRows(Database &database);
/// Adds one, and deletes the oldest ones beyond max.
[[nodiscard]] bool addLastRow(Database &database, qint64 sequence, qint64 max);

/// A row of the table log. Its texts belong to the statement or the record that it comes from.
struct Row {
    qint64 sequence = 0;
    HybridTime time;
    NodeId author;
    HybridTime changedAt;
    HybridTime replaces;
    qint64 kind = 0;
    QByteArrayView path;
    QByteArrayView client;
    QByteArrayView body;
    qint64 checksum = 0; ///< As stored. toRow() does not set it.
    QByteArrayView fields{};
};
/// Selects whole rows for readRow(). A condition or an order can follow.
inline constexpr char selectRows[]
    = "SELECT seq, time, author, changed_at, replaces, kind, path, client, body, checksum, fields FROM log ";
/// The same for any version that this program accepts. Version 4 has no changedAt and no replaces (format4.h), and one
/// more column at the end.
[[nodiscard]] QByteArray selectRowsOf(int version);
/// Inserts the row of bindRow().
inline constexpr char insertRow[] = "INSERT INTO log VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)";
[[nodiscard]] Row readRow(const Statement &statement);
/// Returns the record in a row, or null if this program does not know its path or kind. It is not shared yet.
[[nodiscard]] Record *toRecord(const Row &row);
[[nodiscard]] Row toRow(const Record &record, qint64 sequence);
/// Binds the row and its checksum to ?1, ?2, … in the order of the columns.
void bindRow(Statement &statement, const Row &row);
/// Returns the CRC-32 (zlib's) over seq, time, author, changed_at, replaces (8 bytes each, big-endian), kind (1 byte),
/// path, a zero byte, client, a zero byte, body, and, if there are any, the fields and their size (8 bytes).
[[nodiscard]] quint32 checksumOf(const Row &row);

/// Checks all rows of the log in the order of their seq, and visits their records. Returns like Database::findDamage().
[[nodiscard]] std::optional<QString> checkLog(Database &database, int version, const Meta &meta,
                                              const std::function<void(RecordPointer &&)> &visit);

/// Checks the structure of a file, the table meta and all rows. Returns like Database::findDamage().
[[nodiscard]] std::optional<QString> findDamage(Database &database, int version);

} // namespace nesoi::schema
