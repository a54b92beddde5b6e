// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/sqlitelog.h"

#include "storage/database.h"
#include "storage/datafile.h"
#include "storage/filelock.h"
#include "storage/history.h"
#include "storage/migration.h"
#include "storage/rostertables.h"
#include "storage/schema.h"

#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QRandomGenerator>
#include <QScopeGuard>

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <future>
#include <map>
#include <mutex>
#include <tuple>
#include <vector>

#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

namespace nesoi
{

namespace
{

using namespace Qt::StringLiterals;

constexpr qint64 rowOverhead = 48; // Approximate size of a row without its path and body.

/// secure_delete, which Debian enables, would write every pruned row once more, so only erase() uses it. While SQLite
/// moves the write-ahead log into the file, all writes wait: with 300 pages, 1 % of them wait for 5 ms under load; with
/// the default of 1,000, for 11 ms.
constexpr char tuning[] = "PRAGMA synchronous = FULL;"
                          "PRAGMA cache_size = -1024;"
                          "PRAGMA cell_size_check = ON;"
                          "PRAGMA secure_delete = OFF;"
                          "PRAGMA temp_store = MEMORY;"
                          "PRAGMA wal_autocheckpoint = 300;"
                          "PRAGMA journal_size_limit = 67108864;";

qint64 rowBytes(const Record &record)
{
    return record.pathText().size() + record.body().size() + record.fields().size() + rowOverhead;
}

qint64 fileSize(const QByteArray &file)
{
    struct stat status = {};
    return stat(file.constData(), &status) == 0 ? qint64(status.st_size) : 0;
}

/// The content of a new data file.
std::optional<StorageError> fillNew(const QString &file, const SqliteLog::Settings &settings)
{
    auto opened = Database::open(file, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, settings.vfs);
    if (!opened)
        return opened.error();
    Database database = *std::move(opened);
    if (!database.run("BEGIN IMMEDIATE") || !schema::create(database)
        || !schema::writeMeta(database, {.node = randomNodeId(), .lacksData = settings.joinsCluster})
        || !database.run("COMMIT") || !database.run("PRAGMA journal_mode = WAL"))
        return database.writeError();
    return std::nullopt;
}

/// Returns what is wrong with the structure of the file, such as wrongly linked pages.
std::optional<StorageError> checkStructure(const QString &file, const QByteArray &vfs)
{
    auto opened = Database::open(file, SQLITE_OPEN_READONLY, vfs);
    if (!opened)
        return opened.error();
    const std::optional<QString> damage = opened->findDamage();
    if (!damage)
        return opened->readError();
    return damage->isEmpty() ? std::nullopt : std::optional(damaged(file, *damage));
}

/// The loader of a check, which has no store.
Change countAsCreated(const RecordPointer &record)
{
    return {Change::Kind::Created, {}, record};
}

/// Passes the records of the file to another thread, in their order. That thread takes them in blocks, until an empty
/// one.
class LoadedRecords
{
public:
    static constexpr size_t blockSize = 1024;
    using Block = std::vector<RecordPointer>;

    void put(Block &&block)
    {
        {
            const std::lock_guard lock(m_mutex);
            m_blocks.push_back(std::move(block));
        }
        m_added.notify_one();
    }
    [[nodiscard]] Block take()
    {
        std::unique_lock lock(m_mutex);
        m_added.wait(lock, [this] { return !m_blocks.empty(); });
        Block block = std::move(m_blocks.front());
        m_blocks.pop_front();
        return block;
    }

private:
    std::mutex m_mutex;
    std::condition_variable m_added;
    std::deque<Block> m_blocks;
};

/// SQLite would go on writing to such files, and a crash would lose these writes.
std::optional<StorageError> refuseMovedFiles(const Database &database, const QString &file)
{
    int moved = 0;
    sqlite3_file_control(database.handle(), "main", SQLITE_FCNTL_HAS_MOVED, &moved);
    if (moved)
        return StorageError{
            u"%1 was moved or deleted while nesoid was running: put it back so that writes are accepted again, or "
            "restart nesoid."_s.arg(file)};
    if (!QFileInfo::exists(file + u"-wal"_s))
        return StorageError{
            u"%1-wal was moved or deleted while nesoid was running: put it back; or stop nesoid normally, which saves "
            "its last writes, and start it again."_s.arg(file)};
    return std::nullopt;
}

} // namespace

NodeId randomNodeId()
{
    NodeId id;
    while (id.value == 0)
        id.value = QRandomGenerator::system()->generate64();
    return id;
}

struct SqliteLog::Private {
    [[nodiscard]] std::optional<StorageError> openExisting(const QByteArray &vfs);
    [[nodiscard]] std::optional<StorageError> readVersion();
    [[nodiscard]] std::optional<StorageError> migrate(const Settings &settings);
    [[nodiscard]] std::optional<StorageError> read(const Settings &settings, const Loader &loader);
    [[nodiscard]] std::optional<StorageError> readMeta(const Settings &settings);
    [[nodiscard]] std::optional<StorageError> readRows(LoadedRecords &records);
    void noteChange(const RecordPointer &record, const Change &change);
    [[nodiscard]] std::optional<StorageError> renewIfUnused();
    [[nodiscard]] std::optional<StorageError> commitStart(HybridTime now);
    void leaveNoTrace();

    void prepare();
    [[nodiscard]] bool begin() { return beginStatement.run(); }
    [[nodiscard]] std::optional<StorageError> commit(bool written);
    [[nodiscard]] std::optional<StorageError> append(std::span<Record *const> records,
                                                     const std::vector<qint64> &removed);
    [[nodiscard]] bool insert(const Record &record, qint64 sequence);
    [[nodiscard]] Result<std::vector<qint64>, StorageError> rowsUpTo(std::span<const RecordPointer> records);
    [[nodiscard]] bool remove(const std::vector<qint64> &sequences, schema::Meta &after);
    [[nodiscard]] std::optional<StorageError> removeNow(const std::vector<qint64> &sequences, schema::Meta after);
    [[nodiscard]] std::optional<StorageError> erase(const std::vector<qint64> &sequences, const schema::Meta &after);
    void noteRemoved(const schema::Meta &after);
    void overwriteTail();

    FileLock lock; // Declared before the database, so that it is released after it.
    QString file;
    bool hadWal = false;
    bool hadSharedMemory = false;
    std::optional<Database> database;
    Statement beginStatement;
    Statement commitStatement;
    Statement insertStatement;
    Statement deleteStatement;

    int version = 0; // Of the schema.
    schema::Meta meta;
    std::vector<quint64> lastRows;
    qint64 lastSequence = 0;
    QByteArray nativeFile;
    QByteArray nativeWal;
    bool joinsCluster = false;
    qint64 historyBudget = 0;
    qint64 failedBytes = 0; // Size of the largest rows that were refused, until the disk has taken as much.
    History history;
    std::vector<qint64> outdated; // In rows.
    std::vector<qint64> replacedSecrets; // Their rows.
    bool needsCheckpoint = false; // Old copies of pages may contain erased secrets.
    Statistics counters;
};

SqliteLog::SqliteLog()
    : d(std::make_unique<Private>())
{
}

SqliteLog::~SqliteLog() = default;

// ---- Opening

Result<std::unique_ptr<SqliteLog>, StorageError> SqliteLog::open(const Settings &settings, const Loader &loader)
{
    std::unique_ptr<SqliteLog> log(new SqliteLog);
    Private &d = *log->d;
    d.file = resolvedFileName(settings.file);
    d.joinsCluster = settings.joinsCluster;
    d.historyBudget = settings.historyBytes;
    auto lock = FileLock::acquire(d.file, FileLock::Missing::Create);
    if (!lock)
        return lock.error();
    d.lock = *std::move(lock);

    std::optional<StorageError> error = refuseLostFile(d.file);
    if (!error && !QFileInfo::exists(d.file))
        error = createFile(d.file, [&](const QString &name) { return fillNew(name, settings); });
    if (!error)
        error = d.openExisting(settings.vfs);
    // Compat(0.1.0): A data file of version 10 or 4 is migrated.
    if (!error && d.version != schema::currentVersion)
        error = d.migrate(settings);
    if (!error)
        error = d.read(settings, loader);
    if (!error && settings.joinsCluster)
        error = d.renewIfUnused();
    if (!error)
        error = d.commitStart(settings.now);
    if (error) {
        d.leaveNoTrace();
        return *error;
    }
    hideFromOtherUsers(d.file);
    return log;
}

Result<SqliteLog::CheckReport, StorageError> SqliteLog::check(const Settings &settings)
{
    Private d;
    d.file = resolvedFileName(settings.file);
    const QString folder = QFileInfo(d.file).absolutePath();
    if (!QFileInfo(folder).isDir())
        return systemError(ENOENT, d.file);
    if (access(QFile::encodeName(folder).constData(), R_OK | W_OK | X_OK) != 0)
        return systemError(errno, d.file);
    if (const auto error = refuseLostFile(d.file))
        return *error;
    if (!QFileInfo::exists(d.file))
        return CheckReport{};

    auto lock = FileLock::acquire(d.file, FileLock::Missing::Ignore);
    if (!lock)
        return lock.error();
    d.lock = *std::move(lock);
    std::optional<StorageError> error = d.openExisting(settings.vfs);
    if (!error)
        error = d.read(settings, countAsCreated);
    d.leaveNoTrace();
    if (error)
        return *error;
    return CheckReport{.exists = true, .records = d.counters.liveRows};
}

/// Reads only through SQLite: inspectWriteAheadLog() could mistake a log that is being written for a damaged one.
Result<SqliteLog::CheckReport, StorageError> SqliteLog::checkWhileInUse(const Settings &settings)
{
    Private d;
    d.file = resolvedFileName(settings.file);
    auto opened = Database::open(d.file, SQLITE_OPEN_READONLY, settings.vfs);
    if (!opened)
        return opened.error();
    Database &database = d.database.emplace(*std::move(opened));
    if (!database.run("PRAGMA cell_size_check = ON; BEGIN"))
        return database.readError();
    if (const auto error = d.readVersion())
        return *error;
    if (const auto error = d.read(settings, countAsCreated))
        return *error;
    return CheckReport{.exists = true, .records = d.counters.liveRows};
}

/// Begins the transaction for reading everything. commitStart() or leaveNoTrace() ends it.
std::optional<StorageError> SqliteLog::Private::openExisting(const QByteArray &vfs)
{
    hadWal = QFileInfo::exists(file + u"-wal"_s);
    hadSharedMemory = QFileInfo::exists(file + u"-shm"_s);
    if (auto refusal = inspectHeader(file))
        return refusal;
    if (auto refusal = inspectWriteAheadLog(file))
        return refusal;
    auto opened = Database::open(file, SQLITE_OPEN_READWRITE, vfs);
    if (!opened)
        return opened.error();
    database = *std::move(opened);
    // A write-ahead log must not be moved into a file that will be refused. Without such a log, SQLite should close in
    // its usual way, which deletes the -wal and -shm that it creates for reading.
    sqlite3_db_config(database->handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, hadWal ? 1 : 0, nullptr);
    if (sqlite3_db_readonly(database->handle(), "main") == 1)
        return systemError(EACCES, file);
    if (!database->run(tuning) || !database->run("BEGIN IMMEDIATE"))
        return database->readError();
    return readVersion();
}

std::optional<StorageError> SqliteLog::Private::readVersion()
{
    const std::optional<qint64> found = database->integer("PRAGMA user_version");
    if (!found)
        return database->readError();
    version = int(*found);
    return schema::refuseVersion(file, version);
}

/// Compat(0.1.0): Converts a data file of version 10 or 4.
std::optional<StorageError> SqliteLog::Private::migrate(const Settings &settings)
{
    if (auto refusal = readMeta(settings))
        return refusal;
    if (auto error = Migration{file, version, settings.historyBytes, settings.now}.run(*database))
        return error;
    return database->run("BEGIN IMMEDIATE") ? readVersion() : database->readError();
}

/// Reads everything. Other threads load the records and check the file's structure meanwhile.
std::optional<StorageError> SqliteLog::Private::read(const Settings &settings, const Loader &loader)
{
    if (auto refusal = readMeta(settings))
        return refusal;
    auto damage = std::async(std::launch::async, [&] { return checkStructure(file, settings.vfs); });
    LoadedRecords records;
    auto loading = std::async(std::launch::async, [&] {
        for (auto block = records.take(); !block.empty(); block = records.take()) {
            for (const RecordPointer &record : block) {
                noteChange(record, loader(record));
                // The node may have stopped in the middle of eraseSecrets().
                needsCheckpoint = needsCheckpoint || (hadWal && isOfSecrets(record->pathText()));
            }
        }
    });
    auto error = readRows(records);
    records.put({});
    loading.get();
    return error ? error : damage.get();
}

std::optional<StorageError> SqliteLog::Private::readMeta(const Settings &settings)
{
    const std::optional<schema::Meta> found = schema::readMeta(*database, version);
    if (!found)
        return damaged(file, u"the table meta is corrupt"_s);
    meta = *found;
    if (meta.hasClusterKey && !settings.hasClusterKey && !settings.mayLoseKey)
        return StorageError{
            u"The node with the data file %1 had a cluster key: start it with --cluster-key-file, or once with --open "
            "if anyone may read and change its data from now on. --open deletes its tokens and secrets."_s.arg(file)};
    meta.hasClusterKey = settings.hasClusterKey;
    lastRows = schema::readLastRows(*database);
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::Private::readRows(LoadedRecords &records)
{
    LoadedRecords::Block block;
    schema::LogCheck check(version);
    Statement row(database->handle(), (schema::selectRowsOf(version) + "ORDER BY seq").constData());
    int result = row.step();
    for (; result == SQLITE_ROW; result = row.step()) {
        auto record = check.read(row);
        if (!record)
            return damaged(file, record.error());
        block.emplace_back(*record);
        if (block.size() == LoadedRecords::blockSize)
            records.put(std::exchange(block, {}));
    }
    if (result != SQLITE_DONE)
        return database->readError();
    if (!block.empty())
        records.put(std::move(block));
    if (const auto finding = check.finish(meta))
        return damaged(file, *finding);
    lastSequence = check.lastSequence();
    return std::nullopt;
}

/// Makes the file a new one if its node has only run without seeds, and has neither stored a record nor met another
/// node. The Debian package leaves such a file. Its emptiness says nothing about the cluster that the node joins.
std::optional<StorageError> SqliteLog::Private::renewIfUnused()
{
    if (meta.lacksData || lastSequence > 0 || schema::readRoster(*database).past != Roster::Past::Alone)
        return std::nullopt;
    meta = {.node = randomNodeId(), .hasClusterKey = meta.hasClusterKey, .lacksData = true};
    if (!schema::writeRoster(*database, {}))
        return database->writeError();
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::Private::commitStart(HybridTime now)
{
    if (meta.bounds.since == HybridTime::max)
        meta.bounds.since = now;
    ++meta.generation;
    meta.lastSequence = lastSequence;
    if (!schema::writeMeta(*database, meta) || !database->run("DELETE FROM meta WHERE key = 'probe'")
        || !database->run("COMMIT"))
        return database->writeError();
    sqlite3_db_config(database->handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 0, nullptr);
    if (!database->run("PRAGMA journal_mode = WAL")) // A user may have changed it with a shell.
        return database->writeError();
    nativeFile = QFile::encodeName(file);
    nativeWal = nativeFile + "-wal";
    prepare();
    return std::nullopt;
}

/// Closes the file without changing it or its folder.
void SqliteLog::Private::leaveNoTrace()
{
    if (!database)
        return;
    database->rollBack();
    database.reset();
    if (hadWal && !hadSharedMemory)
        QFile::remove(file + u"-shm"_s);
}

// ---- Writing

void SqliteLog::Private::prepare()
{
    sqlite3 *handle = database->handle();
    beginStatement = Statement(handle, "BEGIN IMMEDIATE");
    commitStatement = Statement(handle, "COMMIT");
    insertStatement = Statement(handle, schema::insertRow);
    deleteStatement = Statement(handle, "DELETE FROM log WHERE seq = ?1");
}

std::optional<StorageError> SqliteLog::append(std::span<Record *const> records, bool sweep)
{
    if (!sweep)
        return d->append(records, {});
    auto error = d->append(records, d->outdated);
    if (!error)
        d->outdated.clear();
    return error;
}

/// removed: rows to delete in the same transaction.
std::optional<StorageError> SqliteLog::Private::append(std::span<Record *const> records,
                                                       const std::vector<qint64> &removed)
{
    if (auto error = refuseMovedFiles(*database, file))
        return error;
    schema::Meta after = meta;
    bool written = begin() && (removed.empty() || remove(removed, after));
    qint64 sequence = lastSequence;
    for (auto record = records.begin(); written && record != records.end(); ++record)
        written = insert(**record, ++sequence);
    qint64 bytes = 0;
    for (const Record *record : records)
        bytes += rowBytes(*record);
    if (auto error = commit(written)) {
        failedBytes = std::max(failedBytes, bytes);
        return error;
    }
    if (bytes + schema::pageSize > failedBytes) // SQLite writes whole pages.
        failedBytes = 0;

    for (Record *record : records)
        record->sequence = quint64(++lastSequence);
    counters.rows += records.size();
    noteRemoved(after);
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::addHistory(std::span<const RecordPointer> records, const Store &store)
{
    std::map<std::pair<RecordVersion, QByteArray>, RecordPointer> missing; // The oldest first.
    const auto keyOf
        = [](const Record &record) { return std::pair(record.version(), record.pathText().toByteArray()); };
    for (const RecordPointer &record : records) {
        const RecordPointer current = store.findIncludingTombstone(record->path());
        if (!current || record->version() >= current->version() || record->isRefresh() || d->historyBudget == 0
            || isOfSecrets(record->pathText()))
            continue;
        RecordPointer &known = missing[keyOf(*record)];
        if (!known || supersedes(*record, *known))
            known = record;
    }
    if (missing.empty())
        return std::nullopt;

    std::vector<qint64> withoutFields; // Rows that are replaced by a complete copy.
    Statement row(d->database->handle(), "SELECT time, author, path, fields IS NULL FROM log WHERE seq = ?1");
    for (const qint64 sequence : d->history.candidatesFor(records)) {
        row.bind(1, sequence);
        if (row.step() != SQLITE_ROW)
            return d->database->readError();
        const RecordVersion version{{quint64(row.integer(0))}, {quint64(row.integer(1))}};
        if (const auto found = missing.find({version, row.bytes(2).toByteArray()}); found != missing.end()) {
            if (row.integer(3) != 0 && !found->second->fields().isEmpty())
                withoutFields.push_back(sequence);
            else
                missing.erase(found);
        }
        row.reset();
    }

    std::vector<Record *> copies; // The row numbers belong to this data file.
    for (auto &[key, record] : missing) {
        copies.push_back(record->copy());
        record = RecordPointer(copies.back());
    }
    if (auto error = copies.empty() ? std::nullopt : d->append(copies, withoutFields))
        return error;
    if (!withoutFields.empty())
        d->history.remove(withoutFields);
    for (const Record *copy : copies) {
        d->meta.bounds.noteStored(*copy);
        d->history.add(*copy, rowBytes(*copy), *store.findIncludingTombstone(copy->path()));
    }
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::drop(std::span<const RecordPointer> records)
{
    const auto rows = d->rowsUpTo(records);
    if (!rows)
        return rows.error();
    schema::Meta after = d->meta;
    for (const RecordPointer &record : records)
        after.bounds.noteDropped(*record);
    const bool hasSecrets
        = std::ranges::any_of(records, [](const RecordPointer &one) { return isOfSecrets(one->pathText()); });
    if (auto error = hasSecrets ? d->erase(*rows, after) : d->removeNow(*rows, after))
        return error;
    const auto isGone = [&](qint64 sequence) { return std::ranges::binary_search(*rows, sequence); };
    const size_t replaced = std::erase_if(d->outdated, isGone) + std::erase_if(d->replacedSecrets, isGone);
    d->counters.liveRows -= std::ssize(*rows) - d->history.remove(*rows) - qint64(replaced);
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::saveMemberAddresses(const std::vector<NetworkAddress> &members)
{
    return d->commit(d->begin() && schema::writeMembers(*d->database, members));
}

std::optional<StorageError> SqliteLog::saveRoster(const Roster &roster)
{
    return d->commit(d->begin() && schema::writeRoster(*d->database, roster));
}

std::optional<StorageError> SqliteLog::keepCheckpoints(std::span<const Checkpoint> checkpoints, OtherCheckpoints others)
{
    bool written = d->begin();
    if (written && others == OtherCheckpoints::AreDropped)
        written = d->database->run("DELETE FROM checkpoint");
    return d->commit(written && schema::writeCheckpoints(*d->database, checkpoints));
}

std::optional<StorageError> SqliteLog::changeNodeId(NodeId id)
{
    d->meta.node = id; // If this fails, the next write of meta includes it.
    return d->commit(d->begin() && schema::writeMeta(*d->database, d->meta));
}

std::optional<StorageError> SqliteLog::markData()
{
    schema::Meta after = d->meta;
    after.lacksData = false;
    // A node with seeds may bootstrap a cluster and restart before anything else happens. Its file skips the first seq,
    // so that it does not look unused. Compat(0.2.0): That release would refuse a file with another key in meta.
    if (d->joinsCluster && d->lastSequence == 0)
        after.lastSequence = after.deletedRows = 1;
    if (auto error = d->commit(d->begin() && d->database->run("DELETE FROM meta WHERE key = 'lacks_data'")
                               && schema::writeMeta(*d->database, after)))
        return error;
    d->meta = after;
    d->lastSequence = std::max(d->lastSequence, after.lastSequence);
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::noteTime(qint64 microseconds)
{
    d->meta.notedTime = microseconds;
    return d->commit(d->begin() && schema::writeMeta(*d->database, d->meta));
}

std::optional<StorageError> SqliteLog::mergeHistoryBounds(const HistoryBounds &bounds)
{
    schema::Meta after = d->meta;
    after.bounds.merge(bounds);
    if (auto error = d->commit(d->begin() && schema::writeMeta(*d->database, after)))
        return error;
    d->meta = after;
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::endPeriod(qint64 max)
{
    if (auto error = d->commit(d->begin() && schema::addLastRow(*d->database, d->lastSequence, max)))
        return error;
    d->lastRows.push_back(quint64(d->lastSequence));
    if (std::ssize(d->lastRows) > max)
        d->lastRows.erase(d->lastRows.begin());
    return std::nullopt;
}

/// Returns the rows of records and of those that they superseded, in ascending order. If the row that a tombstone
/// deleted stayed, it would be valid again after the next start.
Result<std::vector<qint64>, StorageError> SqliteLog::Private::rowsUpTo(std::span<const RecordPointer> records)
{
    std::vector<qint64> sequences;
    QHash<QByteArray, const Record *> byPath;
    for (const RecordPointer &record : records)
        byPath.insert(record->pathText().toByteArray(), record.data());
    Statement row(database->handle(), "SELECT seq, path, time, author FROM log ORDER BY seq");
    int result = row.step();
    for (; result == SQLITE_ROW; result = row.step()) {
        const QByteArrayView path = row.bytes(1);
        const Record *last = byPath.value(QByteArray::fromRawData(path.data(), path.size()));
        const std::pair written(HybridTime{quint64(row.integer(2))}, NodeId{quint64(row.integer(3))});
        if (last && written <= std::pair(last->time, last->author))
            sequences.push_back(row.integer(0));
    }
    if (result != SQLITE_DONE)
        return database->readError();
    return sequences;
}

bool SqliteLog::Private::insert(const Record &record, qint64 sequence)
{
    schema::bindRow(insertStatement, schema::toRow(record, sequence));
    return insertStatement.run();
}

/// Ends the transaction: commits it if everything in it was written, otherwise rolls it back and returns the error.
std::optional<StorageError> SqliteLog::Private::commit(bool written)
{
    const bool committed = written && commitStatement.run();
    if (!committed) {
        StorageError error = database->writeError();
        database->rollBack();
        if (written)
            overwriteTail();
        return error;
    }
    ++counters.transactions;
    return std::nullopt;
}

/// If only the fsync of a commit failed, its frames are complete in the write-ahead log, and after a crash SQLite would
/// treat them as committed. The next transaction overwrites them, so this writes one that changes nothing.
void SqliteLog::Private::overwriteTail()
{
    const QByteArray sameVersion = "PRAGMA user_version = " + QByteArray::number(schema::currentVersion);
    if (!database->run(sameVersion.constData()))
        database->rollBack();
}

void SqliteLog::noteChange(const RecordPointer &record, const Change &change)
{
    d->noteChange(record, change);
}

void SqliteLog::Private::noteChange(const RecordPointer &record, const Change &change)
{
    meta.bounds.noteStored(*record);
    ++counters.liveRows;
    const RecordPointer superseded = change.kind == Change::Kind::Stale ? record : change.before;
    if (!superseded)
        return;
    --counters.liveRows;
    const bool isCopy = change.before->version() == record->version();
    if (isOfSecrets(record->pathText()))
        replacedSecrets.push_back(qint64(superseded->sequence));
    else if (superseded->isRefresh() || isCopy)
        outdated.push_back(qint64(superseded->sequence));
    else
        history.add(*superseded, rowBytes(*superseded), *change.after);
}

size_t SqliteLog::outdatedRows() const
{
    return d->outdated.size();
}

bool SqliteLog::wantsPruning() const
{
    return d->history.hasExcess(d->historyBudget);
}

bool SqliteLog::mustPrune() const
{
    return d->history.bytes() > 2 * d->historyBudget;
}

std::optional<StorageError> SqliteLog::prune(int maxRows)
{
    std::vector<qint64> sequences = d->history.excess(d->historyBudget, size_t(maxRows));
    const size_t excess = sequences.size();
    sequences.insert(sequences.begin(), d->outdated.begin(), d->outdated.end());
    if (sequences.empty())
        return std::nullopt;
    if (auto error = d->removeNow(sequences, d->meta))
        return error;
    d->history.removeExcess(excess);
    d->outdated.clear();
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::Private::removeNow(const std::vector<qint64> &sequences, schema::Meta after)
{
    if (auto error = commit(begin() && remove(sequences, after)))
        return error;
    noteRemoved(after);
    return std::nullopt;
}

/// Like removeNow(), and overwrites the rows with zeros.
std::optional<StorageError> SqliteLog::Private::erase(const std::vector<qint64> &sequences, const schema::Meta &after)
{
    if (!database->run("PRAGMA secure_delete = ON"))
        return database->writeError();
    const auto restore = qScopeGuard([this] { std::ignore = database->run("PRAGMA secure_delete = OFF"); });
    needsCheckpoint = true;
    return removeNow(sequences, after);
}

bool SqliteLog::hasSecretsToErase() const
{
    return !d->replacedSecrets.empty() || d->needsCheckpoint;
}

std::optional<StorageError> SqliteLog::eraseSecrets()
{
    if (auto error = d->replacedSecrets.empty() ? std::nullopt : d->erase(d->replacedSecrets, d->meta))
        return error;
    d->replacedSecrets.clear();
    constexpr int waitForReadersMs = 20; // All writes wait, too. A backup may read for minutes.
    sqlite3_busy_timeout(d->database->handle(), waitForReadersMs);
    auto error = checkpoint();
    sqlite3_busy_timeout(d->database->handle(), Database::busyTimeoutMs);
    return error;
}

void SqliteLog::Private::noteRemoved(const schema::Meta &after)
{
    counters.pruned += quint64(after.deletedRows - meta.deletedRows);
    meta = after;
}

/// Deletes rows within the open transaction. after: the new meta, so that no seq is used again.
bool SqliteLog::Private::remove(const std::vector<qint64> &sequences, schema::Meta &after)
{
    const qint64 changesBefore = sqlite3_total_changes64(database->handle());
    for (const qint64 sequence : sequences) {
        deleteStatement.bind(1, sequence);
        if (!deleteStatement.run())
            return false;
    }
    after.deletedRows += sqlite3_total_changes64(database->handle()) - changesBefore;
    after.lastSequence = lastSequence;
    return schema::writeMeta(*database, after);
}

// ---- Upkeep

std::optional<StorageError> SqliteLog::probe()
{
    if (auto error = refuseMovedFiles(*d->database, d->file))
        return error;
    // After a checkpoint the write-ahead log reuses its space. This writes as much as was refused. Otherwise the probe
    // could succeed although the next write would fail again.
    sqlite3_wal_checkpoint_v2(d->database->handle(), "main", SQLITE_CHECKPOINT_PASSIVE, nullptr, nullptr);
    Statement put(d->database->handle(), "INSERT OR REPLACE INTO meta(key, value) VALUES('probe', ?1)");
    put.bindZeros(1, int(d->failedBytes) + 4 * schema::pageSize);
    if (!put.run() || !d->database->run("DELETE FROM meta WHERE key = 'probe'")) {
        StorageError error = d->database->writeError();
        d->database->rollBack();
        return error;
    }
    d->failedBytes = 0;
    return std::nullopt;
}

bool SqliteLog::mayLackSpace() const
{
    return d->failedBytes > 0;
}

std::optional<StorageError> SqliteLog::checkpoint()
{
    const int result
        = sqlite3_wal_checkpoint_v2(d->database->handle(), "main", SQLITE_CHECKPOINT_TRUNCATE, nullptr, nullptr);
    if (result == SQLITE_OK)
        d->needsCheckpoint = false;
    // Another process is reading. Then the write-ahead log stays, and nothing is lost.
    if (result == SQLITE_OK || (result & 0xff) == SQLITE_BUSY)
        return std::nullopt;
    return d->database->writeError();
}

NodeId SqliteLog::nodeId() const
{
    return d->meta.node;
}

quint64 SqliteLog::generation() const
{
    return d->meta.generation;
}

bool SqliteLog::hasData() const
{
    return !d->meta.lacksData;
}

qint64 SqliteLog::notedTime() const
{
    return d->meta.notedTime;
}

const HistoryBounds &SqliteLog::historyBounds() const
{
    return d->meta.bounds;
}

std::vector<NetworkAddress> SqliteLog::members() const
{
    return schema::readMembers(*d->database);
}

Roster SqliteLog::roster() const
{
    return schema::readRoster(*d->database);
}

std::vector<Checkpoint> SqliteLog::checkpoints() const
{
    return schema::readCheckpoints(*d->database);
}

const std::vector<quint64> &SqliteLog::lastRows() const
{
    return d->lastRows;
}

SqliteLog::Statistics SqliteLog::statistics() const
{
    Statistics statistics = d->counters;
    statistics.historyRows = d->history.rows();
    statistics.historyBytes = d->history.bytes();
    statistics.hasSecretsToErase = hasSecretsToErase();
    return statistics;
}

qint64 SqliteLog::fileBytes() const
{
    return fileSize(d->nativeFile) + fileSize(d->nativeWal);
}

qint64 SqliteLog::diskFreeBytes() const
{
    struct statvfs disk = {};
    return statvfs(d->nativeFile.constData(), &disk) == 0 ? qint64(disk.f_bavail * disk.f_frsize) : 0;
}

} // namespace nesoi
