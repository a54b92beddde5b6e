// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/sqlitelog.h"

#include "storage/database.h"
#include "storage/datafile.h"
#include "storage/filelock.h"
#include "storage/history.h"
#include "storage/schema.h"

#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QRandomGenerator>

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <future>
#include <mutex>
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
constexpr int pageSize = 4096;

/// secure_delete, which Debian enables, would write every pruned row once more. While SQLite moves the write-ahead log
/// into the file, all writes wait: with 300 pages, 1 % of them wait for 5 ms under load; with the default of 1,000, for
/// 11 ms.
constexpr char tuning[] = "PRAGMA synchronous = FULL;"
                          "PRAGMA cache_size = -1024;"
                          "PRAGMA cell_size_check = ON;"
                          "PRAGMA secure_delete = OFF;"
                          "PRAGMA temp_store = MEMORY;"
                          "PRAGMA wal_autocheckpoint = 300;"
                          "PRAGMA journal_size_limit = 67108864;";

qint64 rowBytes(const Record &record)
{
    return record.pathText().size() + record.body().size() + rowOverhead;
}

qint64 fileSize(const QByteArray &file)
{
    struct stat status = {};
    return stat(file.constData(), &status) == 0 ? qint64(status.st_size) : 0;
}

/// The content of a new data file.
std::optional<StorageError> fillNew(const QString &file, const QByteArray &vfs)
{
    auto opened = Database::open(file, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, vfs);
    if (!opened)
        return opened.error();
    Database database = *std::move(opened);
    if (!database.run("BEGIN IMMEDIATE") || !schema::create(database)
        || !schema::writeMeta(database, {.node = randomNodeId()}) || !database.run("COMMIT")
        || !database.run("PRAGMA journal_mode = WAL"))
        return database.writeError();
    return std::nullopt;
}

/// Returns what is wrong with the structure of the file, such as wrongly linked pages.
std::optional<StorageError> checkStructure(const QString &file, const QByteArray &vfs)
{
    auto opened = Database::open(file, SQLITE_OPEN_READONLY, vfs);
    if (!opened)
        return opened.error();
    Database database = *std::move(opened);
    if (!database.run("PRAGMA cell_size_check = ON"))
        return database.readError();
    Statement quickCheck(database.handle(), "PRAGMA quick_check(1)");
    if (quickCheck.step() != SQLITE_ROW)
        return database.readError();
    const QByteArrayView finding = quickCheck.bytes(0);
    return finding == "ok" ? std::nullopt : std::optional(damaged(file, QString::fromUtf8(finding)));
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
    [[nodiscard]] std::optional<StorageError> read(const Settings &settings, const Loader &loader);
    [[nodiscard]] std::optional<StorageError> readMeta(const Settings &settings);
    [[nodiscard]] std::optional<StorageError> readRows(LoadedRecords &records);
    [[nodiscard]] Result<Record *, StorageError> readRow(const Statement &statement);
    void noteChange(const RecordPointer &record, const Change &change);
    [[nodiscard]] std::optional<StorageError> commitStart();
    void leaveNoTrace();

    void prepare();
    [[nodiscard]] bool begin() { return beginStatement.run(); }
    [[nodiscard]] std::optional<StorageError> commit(bool written);
    [[nodiscard]] bool insert(const Record &record, qint64 sequence);
    [[nodiscard]] Result<std::vector<qint64>, StorageError> rowsUpTo(std::span<const RecordPointer> records);
    [[nodiscard]] bool remove(const std::vector<qint64> &sequences, schema::Meta &after);
    [[nodiscard]] std::optional<StorageError> removeNow(const std::vector<qint64> &sequences);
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

    schema::Meta meta;
    std::vector<quint64> lastRows;
    qint64 lastSequence = 0;
    QByteArray nativeFile;
    QByteArray nativeWal;
    qint64 historyBudget = 0;
    qint64 failedBytes = 0; // Size of the rows that could not be written last.
    History history;
    std::vector<qint64> outdated; // In rows.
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
    d.historyBudget = settings.historyBytes;
    auto lock = FileLock::acquire(d.file, FileLock::Missing::Create);
    if (!lock)
        return lock.error();
    d.lock = *std::move(lock);

    std::optional<StorageError> error;
    if (!QFileInfo::exists(d.file))
        error = createFile(d.file, [&](const QString &name) { return fillNew(name, settings.vfs); });
    if (!error)
        error = d.openExisting(settings.vfs);
    if (!error)
        error = d.read(settings, loader);
    if (!error)
        error = d.commitStart();
    if (error) {
        d.leaveNoTrace();
        return *error;
    }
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
    const std::optional<qint64> version = database.integer("PRAGMA user_version");
    if (const auto error = version ? schema::refuseVersion(d.file, *version) : database.readError())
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
    const std::optional<qint64> version = database->integer("PRAGMA user_version");
    return version ? schema::refuseVersion(file, *version) : database->readError();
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
            for (const RecordPointer &record : block)
                noteChange(record, loader(record));
        }
    });
    auto error = readRows(records);
    records.put({});
    loading.get();
    if (error)
        return error;
    lastSequence = std::max(lastSequence, meta.lastSequence);
    if (counters.liveRows + history.rows() + qint64(outdated.size()) + meta.deletedRows != lastSequence)
        return damaged(file, u"rows of the log are missing"_s);
    return damage.get();
}

std::optional<StorageError> SqliteLog::Private::readMeta(const Settings &settings)
{
    const std::optional<schema::Meta> found = schema::readMeta(*database);
    if (!found)
        return damaged(file, u"the table meta is not what was written"_s);
    meta = *found;
    if (meta.hasClusterKey && !settings.hasClusterKey && !settings.mayLoseKey)
        return StorageError{u"The node with the data file %1 had a cluster key: start it with --cluster-key-file, or "
                            u"once with --open if "
                            "everybody may read and change its data from now on."_s.arg(file)};
    meta.hasClusterKey = settings.hasClusterKey;
    lastRows = schema::readLastRows(*database);
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::Private::readRows(LoadedRecords &records)
{
    LoadedRecords::Block block;
    Statement row(database->handle(), (schema::selectRows + "ORDER BY seq"_ba).constData());
    int result = row.step();
    for (; result == SQLITE_ROW; result = row.step()) {
        auto record = readRow(row);
        if (!record)
            return record.error();
        block.emplace_back(*record);
        if (block.size() == LoadedRecords::blockSize)
            records.put(std::exchange(block, {}));
    }
    if (result != SQLITE_DONE)
        return database->readError();
    if (!block.empty())
        records.put(std::move(block));
    return std::nullopt;
}

/// Returns a new record, which is not shared yet.
Result<Record *, StorageError> SqliteLog::Private::readRow(const Statement &statement)
{
    const schema::Row row = schema::readRow(statement);
    const auto where = [&] { return u"row %1, %2"_s.arg(row.sequence).arg(QString::fromUtf8(row.path)); };
    if (schema::checksumOf(row) != row.checksum || row.sequence <= lastSequence)
        return damaged(file, where() + u", is not what was written"_s);
    Record *record = schema::toRecord(row);
    if (!record)
        return damaged(file, where() + u", is nothing that this nesoid knows"_s);
    lastSequence = row.sequence;
    return record;
}

std::optional<StorageError> SqliteLog::Private::commitStart()
{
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
    insertStatement = Statement(handle, "INSERT INTO log VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)");
    deleteStatement = Statement(handle, "DELETE FROM log WHERE seq = ?1");
}

std::optional<StorageError> SqliteLog::append(std::span<Record *const> records, bool sweep)
{
    int moved = 0;
    sqlite3_file_control(d->database->handle(), "main", SQLITE_FCNTL_HAS_MOVED, &moved);
    if (moved)
        return StorageError{u"%1 was moved or deleted while nesoid runs: put it back, and writes are taken again; or "
                            "start nesoid again."_s.arg(d->file)};
    schema::Meta after = d->meta;
    bool written = d->begin() && (!sweep || d->remove(d->outdated, after));
    qint64 sequence = d->lastSequence;
    for (auto record = records.begin(); written && record != records.end(); ++record)
        written = d->insert(**record, ++sequence);
    if (auto error = d->commit(written)) {
        d->failedBytes = 0;
        for (const Record *record : records)
            d->failedBytes += rowBytes(*record);
        return error;
    }

    for (Record *record : records)
        record->sequence = quint64(++d->lastSequence);
    d->counters.rows += records.size();
    d->noteRemoved(after);
    if (sweep)
        d->outdated.clear();
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::drop(std::span<const RecordPointer> records)
{
    const auto rows = d->rowsUpTo(records);
    if (!rows)
        return rows.error();
    if (auto error = d->removeNow(*rows))
        return error;
    const auto isGone = [&](qint64 sequence) { return std::ranges::binary_search(*rows, sequence); };
    d->counters.liveRows -= std::ssize(*rows) - d->history.remove(*rows) - qint64(std::erase_if(d->outdated, isGone));
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::saveMemberAddresses(const std::vector<NetworkAddress> &members)
{
    return d->commit(d->begin() && schema::writeMembers(*d->database, members));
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

std::optional<StorageError> SqliteLog::noteTime(qint64 microseconds)
{
    d->meta.notedTime = microseconds;
    return d->commit(d->begin() && schema::writeMeta(*d->database, d->meta));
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
        const StorageError error = database->writeError();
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
    ++counters.liveRows;
    const RecordPointer superseded = change.kind == Change::Kind::Stale ? record : change.before;
    if (!superseded)
        return;
    --counters.liveRows;
    if (superseded->isRefresh())
        outdated.push_back(qint64(superseded->sequence));
    else
        history.add(*superseded, rowBytes(*superseded));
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
    if (auto error = d->removeNow(sequences))
        return error;
    d->history.removeExcess(excess);
    d->outdated.clear();
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::Private::removeNow(const std::vector<qint64> &sequences)
{
    schema::Meta after = meta;
    if (auto error = commit(begin() && remove(sequences, after)))
        return error;
    noteRemoved(after);
    return std::nullopt;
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
    // After a checkpoint the write-ahead log reuses its space. This writes as much as was refused. Otherwise the probe
    // could succeed although the next write would fail again.
    sqlite3_wal_checkpoint_v2(d->database->handle(), "main", SQLITE_CHECKPOINT_PASSIVE, nullptr, nullptr);
    Statement put(d->database->handle(), "INSERT OR REPLACE INTO meta(key, value) VALUES('probe', ?1)");
    put.bindZeros(1, int(d->failedBytes) + 4 * pageSize);
    if (!put.run() || !d->database->run("DELETE FROM meta WHERE key = 'probe'")) {
        const StorageError error = d->database->writeError();
        d->database->rollBack();
        return error;
    }
    d->failedBytes = 0;
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::checkpoint()
{
    const int result
        = sqlite3_wal_checkpoint_v2(d->database->handle(), "main", SQLITE_CHECKPOINT_TRUNCATE, nullptr, nullptr);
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

qint64 SqliteLog::notedTime() const
{
    return d->meta.notedTime;
}

std::vector<NetworkAddress> SqliteLog::members() const
{
    return schema::readMembers(*d->database);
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
