// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/backupfile.h"

#include "resource/document.h"
#include "storage/database.h"
#include "storage/descriptor.h"
#include "storage/format4.h"
#include "storage/immutablevfs.h"
#include "storage/orderedlog.h"
#include "storage/schema.h"
#include "store/recovery.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <set>

#include <fcntl.h>
#include <unistd.h>

namespace nesoi
{

namespace
{

using namespace Qt::StringLiterals;

// ---- Reading

StorageError damagedBackup(const QString &what)
{
    return {u"The backup is damaged (%1): copy it again, or use another one."_s.arg(what)};
}

StorageError noBackup()
{
    return {u"The backup is not a data file of nesoid: use a file from --backup-dir, or one that SQLite's .backup has "
            "made. An export file must be imported instead."_s};
}

/// Returns the error of the last failed call. SQLite's message could quote the file, so only its code is used.
StorageError backupError(const Database &database)
{
    const int code = sqlite3_errcode(database.handle()) & 0xff;
    const QString reason = QString::fromUtf8(sqlite3_errstr(code == SQLITE_OK ? SQLITE_CORRUPT : code));
    if (code == SQLITE_NOTADB)
        return noBackup();
    if (code == SQLITE_IOERR || code == SQLITE_NOMEM || code == SQLITE_FULL || code == SQLITE_CANTOPEN)
        return {u"The backup cannot be read (%1): check the disk and the memory of the node."_s.arg(reason)};
    return damagedBackup(reason);
}

/// Lets SQLite run nothing that the file contains (https://www.sqlite.org/security.html).
bool distrust(Database &database)
{
    sqlite3 *handle = database.handle();
    sqlite3_db_config(handle, SQLITE_DBCONFIG_DEFENSIVE, 1, nullptr);
    sqlite3_db_config(handle, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, nullptr);
    sqlite3_db_config(handle, SQLITE_DBCONFIG_ENABLE_VIEW, 0, nullptr);
    sqlite3_drop_modules(handle, nullptr);
    sqlite3_limit(handle, SQLITE_LIMIT_SQL_LENGTH, 10'000);
    sqlite3_limit(handle, SQLITE_LIMIT_ATTACHED, 0);
    return database.run("PRAGMA cell_size_check = ON; PRAGMA cache_size = -1024; PRAGMA temp_store = FILE; BEGIN");
}

/// Returns the statements that have created tables, views, indexes and triggers, without the statistics of ANALYZE.
std::set<QByteArray> definitionsIn(Database &database)
{
    std::set<QByteArray> definitions;
    Statement row(database.handle(), "SELECT substr(sql, 1, 10000) FROM sqlite_schema LIMIT 100");
    while (row.step() == SQLITE_ROW)
        definitions.insert(row.bytes(0).toByteArray());
    definitions.erase("CREATE TABLE sqlite_stat1(tbl,idx,stat)");
    definitions.erase("CREATE TABLE sqlite_stat4(tbl,idx,neq,nlt,ndlt,sample)");
    return definitions;
}

/// Returns the version of the schema if the file has exactly its tables.
Result<int, StorageError> checkTables(Database &database)
{
    const std::optional<qint64> application = database.integer("PRAGMA application_id");
    const std::optional<qint64> version = application ? database.integer("PRAGMA user_version") : std::nullopt;
    if (!version)
        return backupError(database);
    if (application != schema::applicationId)
        return noBackup();
    if (*version > schema::currentVersion)
        return StorageError{u"The backup was made by a newer nesoid (schema version %1, this one knows up to %2): "
                            "upgrade this node first."_s.arg(*version)
                                .arg(schema::currentVersion)};
    if (auto refusal = schema::refuseVersion(u"The backup"_s, *version))
        return *refusal;
    auto model = Database::open(u":memory:"_s, SQLITE_OPEN_READWRITE, {});
    if (!model)
        return model.error();
    if (!model->run(schema::tablesOf(int(*version)).constData()))
        return backupError(*model);
    if (definitionsIn(database) != definitionsIn(*model))
        return damagedBackup(u"it has other tables, views, indexes or triggers than a data file"_s);
    return int(*version);
}

// ---- Writing

StorageError notCopied(const QString &target, const QString &reason)
{
    return {u"%1 cannot be written (%2): check its folder, its permissions and the free space on its disk."_s.arg(
        target, reason)};
}

/// Returns why the pages were not copied. descriptor: of the copy.
std::optional<QString> copyPages(Database &source, const QString &copy, int descriptor,
                                 const std::function<bool()> &goOn)
{
    constexpr int pagesPerStep = 256;
    constexpr int stepsPerSync = 16; // One large sync would delay the node's writes to the same disk.
    auto target = Database::open(copy, SQLITE_OPEN_READWRITE, {});
    if (!target)
        return target.error().sentence;
    const bool isReady = target->run("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF");
    sqlite3_backup *backup = isReady ? sqlite3_backup_init(target->handle(), "main", source.handle(), "main") : nullptr;
    if (!backup)
        return QString::fromUtf8(sqlite3_errmsg(target->handle()));
    int result = SQLITE_OK;
    for (int step = 1; result == SQLITE_OK; ++step) {
        result = goOn() ? sqlite3_backup_step(backup, pagesPerStep) : SQLITE_INTERRUPT;
        if (result == SQLITE_OK && step % stepsPerSync == 0 && fdatasync(descriptor) != 0)
            result = SQLITE_IOERR;
    }
    sqlite3_backup_finish(backup);
    return result == SQLITE_DONE ? std::nullopt : std::optional(QString::fromUtf8(sqlite3_errstr(result)));
}

/// Overwrites the replaced versions of secrets that the node has not erased yet, in the open transaction.
bool eraseReplacedSecrets(Database &database, schema::Meta &meta)
{
    const std::optional<qint64> last = database.integer("SELECT coalesce(max(seq), 0) FROM log");
    if (!last
        || !database.run("PRAGMA secure_delete = ON; DELETE FROM log WHERE seq IN (SELECT seq FROM ("
                         "SELECT seq, row_number() OVER (PARTITION BY path "
                         "ORDER BY time DESC, author < 0 DESC, author DESC, fields IS NULL) AS age "
                         "FROM log WHERE path GLOB '/secrets/*') WHERE age > 1)"))
        return false;
    meta.deletedRows += sqlite3_changes64(database.handle());
    meta.lastSequence = std::max(meta.lastSequence, *last);
    return true;
}

/// Notes when a copy was made, in microseconds since 1970, and erases its replaced secrets. A copy of an older format
/// stays as it is.
bool finishCopy(const QString &copy, qint64 time)
{
    auto database = Database::open(copy, SQLITE_OPEN_READWRITE, {});
    // Compat(0.1.0): A file of version 10 or 4 is not changed.
    if (!database || database->integer("PRAGMA user_version") != schema::currentVersion)
        return database.ok();
    std::optional<schema::Meta> meta = schema::readMeta(*database, schema::currentVersion);
    if (!meta)
        return true; // The check of the copy reports this.
    meta->notedTime = std::max(meta->notedTime, time);
    return database->run("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; BEGIN")
        && eraseReplacedSecrets(*database, *meta) && schema::writeMeta(*database, *meta) && database->run("COMMIT");
}

/// Returns why the copy was not written. time: of the state that source reads.
std::optional<QString> writeCopy(Database &source, qint64 time, const QString &copy, const std::function<bool()> &goOn)
{
    const Descriptor descriptor(copy, O_WRONLY | O_CREAT | O_EXCL);
    if (descriptor.get() < 0)
        return qt_error_string(errno);
    if (auto reason = copyPages(source, copy, descriptor.get(), goOn))
        return reason;
    // With these bytes in its header, readers of the copy create no write-ahead log
    // (https://www.sqlite.org/fileformat2.html, 1.3.3).
    constexpr off_t journalModeOffset = 18;
    if (pwrite(descriptor.get(), "\1\1", 2, journalModeOffset) != 2)
        return qt_error_string(errno);
    if (!finishCopy(copy, time))
        return u"the copy cannot be updated"_s;
    if (fsync(descriptor.get()) != 0)
        return qt_error_string(errno);
    return std::nullopt;
}

} // namespace

HistoryBounds BackupNotes::boundsAfterLoss(HybridTime now) const
{
    return {.forgotten = std::min(bounds.forgotten, reaches),
            .forgottenHosts = std::min(bounds.forgottenHosts, reaches),
            .lostAfter = std::min(bounds.lostAfter, reaches),
            .lostUntil = now};
}

qint64 maxBytesToTransfer(qint64 maxStorage)
{
    constexpr qint64 growth = 4; // An export is indented further, and may have been saved as UTF-16.
    constexpr qint64 beside = qint64(1) << 30; // A backup also has the history.
    return std::min(maxStorage, qint64(1) << 50) * growth + beside;
}

bool isRestorable(const Record &record)
{
    return record.pathKind() == ResourceKind::SecretVersion || record.pathKind() == ResourceKind::PrefixHook
        || (record.traits().isListed && record.pathText() != Recovery::path().text()
            && record.pathText() != AwaitedHosts::path().text() && record.pathText() != RestoreWarning::path().text());
}

std::optional<StorageError> checkRestoredText(const Record &record)
{
    const bool isIntact = record.pathKind() == ResourceKind::Schema
        ? parseDocument(record.path(), record.body(), storedLimits).ok()
        : parseCanonicalObject(record.body(), maxStoredDepth).ok();
    if (isIntact)
        return std::nullopt;
    return StorageError{
        u"The text of %1 in the backup is damaged: use another backup."_s.arg(QString::fromLatin1(record.pathText()))};
}

std::optional<StorageError> readBackup(const QString &file, const std::function<bool(const RecordPointer &)> &visit,
                                       BackupNotes *notes)
{
    if (QFileInfo(file + u"-wal"_s).size() > 0)
        return StorageError{u"The backup has a write-ahead log beside it, so it is not complete: copy it with SQLite's "
                            ".backup, and use the copy."_s};
    auto database = Database::open(QFileInfo(file).absoluteFilePath(), SQLITE_OPEN_READONLY, immutableVfs());
    if (!database)
        return StorageError{
            u"The backup cannot be opened: check its path, and that it is a file that nesoid may read."_s};
    if (!distrust(*database))
        return backupError(*database);
    const auto version = checkTables(*database);
    if (!version)
        return version.error();
    const std::optional<QString> damage = schema::findDamage(*database, *version);
    if (!damage)
        return backupError(*database);
    if (!damage->isEmpty())
        return damagedBackup(damage->simplified());
    if (notes) {
        const schema::Meta meta = schema::readMeta(*database, *version).value_or(schema::Meta());
        const HybridTime newest{quint64(database->integer("SELECT coalesce(max(time), 0) FROM log").value_or(0))};
        const qint64 noted = std::clamp<qint64>(meta.notedTime, 0, HybridTime::max.toMicroseconds());
        *notes = {std::min(std::max(newest, HybridTime::fromMicroseconds(noted)), HybridTime::max), meta.bounds,
                  meta.hasClusterKey,
                  *version == schema::currentVersion && schema::readRoster(*database).voters.isDeclared()};
    }
    if (!visit)
        return std::nullopt;
    // Compat(preview): A backup of version 4 is converted while it is read.
    const bool isRead = *version == 4 ? format4::visitRecords(*database, format4::defaultHistoryBytes, visit)
                                      : visitInOrder(*database, *version, visit);
    return isRead ? std::nullopt : std::optional(backupError(*database));
}

std::optional<StorageError> writeBackup(const QString &dataFile, const QString &target,
                                        const std::function<bool()> &goOn)
{
    // Only SQLite opens the data file: it keeps the locks of the node's connection when this one closes.
    auto source = Database::open(resolvedFileName(dataFile), SQLITE_OPEN_READONLY, {});
    if (!source)
        return source.error();
    const qint64 time = QDateTime::currentMSecsSinceEpoch() * 1000;
    // Without a transaction, each write of the node would start the copy again.
    if (!source->run("BEGIN") || !source->integer("SELECT count(*) FROM meta"))
        return source->readError();
    const QString copy = QFileInfo(target).absoluteFilePath() + u".new"_s;
    QFile::remove(copy);
    std::optional<QString> reason = writeCopy(*source, time, copy, goOn);
    if (!reason && std::rename(QFile::encodeName(copy).constData(), QFile::encodeName(target).constData()) != 0)
        reason = qt_error_string(errno);
    if (reason) {
        QFile::remove(copy);
        return notCopied(target, *reason);
    }
    const Descriptor folder(QFileInfo(target).absolutePath(), O_RDONLY);
    if (folder.get() < 0 || (fsync(folder.get()) != 0 && errno != EINVAL)) // Some network disks sync no folders.
        return notCopied(target, qt_error_string(errno));
    return std::nullopt;
}

} // namespace nesoi
