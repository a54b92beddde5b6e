// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/sqlitelog.h"

#include "inmemory.h"
#include "storage/migration.h"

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

/// Writes the content of a new data file.
std::optional<StorageError> fillDatabase(Database &database, const SqliteLog::Settings &settings)
{
    if (!database.run("BEGIN IMMEDIATE") || !schema::create(database)
        || !schema::writeMeta(database, {.node = randomNodeId(), .lacksData = settings.joinsCluster})
        || !database.run("COMMIT") || !database.run("PRAGMA journal_mode = WAL"))
        return database.writeError();
    return std::nullopt;
}

std::optional<StorageError> fillNew(const QString &file, const SqliteLog::Settings &settings)
{
    auto opened = Database::open(file, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, settings.vfs);
    return opened ? fillDatabase(*opened, settings) : opened.error();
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

/// SQLite would go on writing to such files, and a crash would lose these writes.
std::optional<StorageError> refuseMovedFiles(const Database &database, const QString &file)
{
    if (file == inMemoryFile)
        return std::nullopt;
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

/// Passes the records of the file to another thread, in their order. That thread takes them in blocks, until an empty
/// one. Only a few small blocks wait, because the history may be larger than the free memory.
class SqliteLog::LoadedRecords
{
public:
    static constexpr size_t blockSize = 1024;
    static constexpr qint64 maxBlockBytes = 1 << 20;
    static constexpr size_t maxBlocks = 8;
    using Block = std::vector<RecordPointer>;

    void put(Block &&block)
    {
        {
            std::unique_lock lock(m_mutex);
            m_taken.wait(lock, [this] { return m_blocks.size() < maxBlocks; });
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
        m_taken.notify_one();
        return block;
    }

private:
    std::mutex m_mutex;
    std::condition_variable m_added;
    std::condition_variable m_taken;
    std::deque<Block> m_blocks;
};

SqliteLog::SqliteLog(const Settings &settings)
    : m_isInMemory(settings.file == inMemoryFile)
    , m_file(m_isInMemory ? settings.file : resolvedFileName(settings.file))
    , m_joinsCluster(settings.joinsCluster)
    , m_historyBudget(settings.historyBytes)
{
}

// ---- Opening

Result<std::unique_ptr<SqliteLog>, StorageError> SqliteLog::open(const Settings &settings, const Loader &loader)
{
    std::unique_ptr<SqliteLog> log(new SqliteLog(settings));
    if (log->m_isInMemory) {
        if (auto error = log->createInMemory(settings))
            return *std::move(error);
        return log;
    }
    auto lock = lockDataFile(log->m_file, MissingLock::Create);
    if (!lock)
        return lock.error();
    log->m_lock = *std::move(lock);

    std::optional<StorageError> error = refuseLostFile(log->m_file);
    if (!error && !QFileInfo::exists(log->m_file))
        error = createFile(log->m_file, [&](const QString &name) { return fillNew(name, settings); });
    if (!error)
        error = log->openExisting(settings.vfs);
    // Compat(0.1.0): A data file of version 10 or 4 is migrated.
    if (!error && log->m_version != schema::currentVersion)
        error = log->migrate(settings);
    if (!error)
        error = log->read(settings, loader);
    if (!error && settings.joinsCluster)
        error = log->renewIfUnused();
    if (!error)
        error = log->commitStart(settings.now);
    if (error) {
        log->leaveNoTrace();
        return *error;
    }
    hideFromOtherUsers(log->m_file);
    return log;
}

Result<SqliteLog::CheckReport, StorageError> SqliteLog::check(const Settings &settings)
{
    SqliteLog log(settings);
    const QString folder = QFileInfo(log.m_file).absolutePath();
    if (!QFileInfo(folder).isDir())
        return systemError(ENOENT, log.m_file);
    if (access(QFile::encodeName(folder).constData(), R_OK | W_OK | X_OK) != 0)
        return systemError(errno, log.m_file);
    if (const auto error = refuseLostFile(log.m_file))
        return *error;
    if (!QFileInfo::exists(log.m_file))
        return CheckReport{};

    auto lock = lockDataFile(log.m_file, MissingLock::Ignore);
    if (!lock)
        return lock.error();
    log.m_lock = *std::move(lock);
    std::optional<StorageError> error = log.openExisting(settings.vfs);
    if (!error)
        error = log.read(settings, countAsCreated);
    const bool isUsed = !error && log.isUsed();
    log.leaveNoTrace();
    if (error)
        return *error;
    return CheckReport{.exists = true, .records = log.m_counters.liveRows, .isUsed = isUsed};
}

/// Reads only through SQLite: inspectWriteAheadLog() could mistake a log that is being written for a damaged one.
Result<SqliteLog::CheckReport, StorageError> SqliteLog::checkWhileInUse(const Settings &settings)
{
    SqliteLog log(settings);
    auto opened = Database::open(log.m_file, SQLITE_OPEN_READONLY, settings.vfs);
    if (!opened)
        return opened.error();
    Database &database = log.m_database.emplace(*std::move(opened));
    if (!database.run("PRAGMA cell_size_check = ON; BEGIN"))
        return database.readError();
    if (const auto error = log.readVersion())
        return *error;
    if (const auto error = log.read(settings, countAsCreated))
        return *error;
    return CheckReport{.exists = true, .records = log.m_counters.liveRows, .isUsed = log.isUsed()};
}

std::optional<StorageError> SqliteLog::createInMemory(const Settings &settings)
{
    auto opened = Database::openInMemory(SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE);
    if (!opened)
        return opened.error();
    Database &database = m_database.emplace(*std::move(opened));
    if (auto error = fillDatabase(database, settings))
        return error;
    if (!database.run(tuning) || !database.run("BEGIN IMMEDIATE"))
        return database.readError();
    m_version = schema::currentVersion;
    const auto error = readMeta(settings);
    return error ? error : commitStart(settings.now);
}

/// Begins the transaction for reading everything. commitStart() or leaveNoTrace() ends it.
std::optional<StorageError> SqliteLog::openExisting(const QByteArray &vfs)
{
    m_hadWal = QFileInfo::exists(m_file + u"-wal"_s);
    m_hadSharedMemory = QFileInfo::exists(m_file + u"-shm"_s);
    if (auto refusal = inspectHeader(m_file))
        return refusal;
    if (auto refusal = inspectWriteAheadLog(m_file))
        return refusal;
    auto opened = Database::open(m_file, SQLITE_OPEN_READWRITE, vfs);
    if (!opened)
        return opened.error();
    m_database = *std::move(opened);
    // A write-ahead log must not be moved into a file that will be refused. Without such a log, SQLite should close in
    // its usual way, which deletes the -wal and -shm that it creates for reading.
    sqlite3_db_config(m_database->handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, m_hadWal ? 1 : 0, nullptr);
    if (sqlite3_db_readonly(m_database->handle(), "main") == 1)
        return systemError(EACCES, m_file);
    if (!m_database->run(tuning) || !m_database->run("BEGIN IMMEDIATE"))
        return m_database->readError();
    return readVersion();
}

std::optional<StorageError> SqliteLog::readVersion()
{
    const std::optional<qint64> found = m_database->integer("PRAGMA user_version");
    if (!found)
        return m_database->readError();
    m_version = int(*found);
    return schema::refuseVersion(m_file, m_version);
}

/// Compat(0.1.0): Converts a data file of version 10 or 4.
std::optional<StorageError> SqliteLog::migrate(const Settings &settings)
{
    if (auto refusal = readMeta(settings))
        return refusal;
    if (auto error = Migration{m_file, m_version, settings.historyBytes, settings.now}.run(*m_database))
        return error;
    return m_database->run("BEGIN IMMEDIATE") ? readVersion() : m_database->readError();
}

/// Reads everything. Other threads load the records and check the file's structure meanwhile.
std::optional<StorageError> SqliteLog::read(const Settings &settings, const Loader &loader)
{
    if (auto refusal = readMeta(settings))
        return refusal;
    auto damage = std::async(std::launch::async, [&] { return checkStructure(m_file, settings.vfs); });
    LoadedRecords records;
    // If an exception ended only this thread, put() would wait forever.
    auto loading = std::async(std::launch::async, [&]() noexcept {
        for (auto block = records.take(); !block.empty(); block = records.take()) {
            for (const RecordPointer &record : block) {
                noteChange(record, loader(record));
                // The node may have stopped in the middle of eraseSecrets().
                m_needsCheckpoint = m_needsCheckpoint || (m_hadWal && isOfSecrets(record->pathText()));
            }
        }
    });
    auto error = readRows(records);
    records.put({});
    loading.get();
    return error ? error : damage.get();
}

std::optional<StorageError> SqliteLog::readMeta(const Settings &settings)
{
    const std::optional<schema::Meta> found = schema::readMeta(*m_database, m_version);
    if (!found)
        return damaged(m_file, u"the table meta is corrupt"_s);
    m_meta = *found;
    if (m_meta.hasClusterKey && !settings.hasClusterKey && !settings.mayLoseKey)
        return StorageError{
            u"The node with the data file %1 had a cluster key: start it with --cluster-key-file, or once with --open "
            "if anyone may read and change its data from now on. --open deletes its tokens and secrets."_s.arg(m_file)};
    m_meta.hasClusterKey = settings.hasClusterKey;
    m_lastRows = schema::readLastRows(*m_database);
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::readRows(LoadedRecords &records)
{
    LoadedRecords::Block block;
    qint64 bytes = 0;
    m_lastSequence = m_meta.lastSequence;
    const std::optional<QString> damage = schema::checkLog(*m_database, m_version, m_meta, [&](RecordPointer &&record) {
        m_lastSequence = std::max(m_lastSequence, qint64(record->sequence));
        bytes = (block.empty() ? 0 : bytes) + rowBytes(*record);
        block.push_back(std::move(record));
        if (block.size() == LoadedRecords::blockSize || bytes >= LoadedRecords::maxBlockBytes)
            records.put(std::exchange(block, {}));
    });
    if (!damage || !damage->isEmpty())
        return damage ? damaged(m_file, *damage) : m_database->readError();
    if (!block.empty())
        records.put(std::move(block));
    return std::nullopt;
}

bool SqliteLog::isUsed() const
{
    return m_lastSequence > 0 || roster().past != Roster::Past::Alone;
}

/// Makes the file a new one if its node has only run without seeds, and has neither stored a record nor met another
/// node. The Debian package leaves such a file. Its emptiness says nothing about the cluster that the node joins.
std::optional<StorageError> SqliteLog::renewIfUnused()
{
    if (m_meta.lacksData || isUsed())
        return std::nullopt;
    m_meta = {.node = randomNodeId(), .hasClusterKey = m_meta.hasClusterKey, .lacksData = true};
    if (!schema::writeRoster(*m_database, {}))
        return m_database->writeError();
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::commitStart(HybridTime now)
{
    if (m_meta.bounds.since == HybridTime::max)
        m_meta.bounds.since = now;
    ++m_meta.generation;
    m_meta.lastSequence = m_lastSequence;
    if (!schema::writeMeta(*m_database, m_meta) || !m_database->run("DELETE FROM meta WHERE key = 'probe'")
        || !m_database->run("COMMIT"))
        return m_database->writeError();
    sqlite3_db_config(m_database->handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 0, nullptr);
    if (!m_database->run("PRAGMA journal_mode = WAL")) // A user may have changed it with a shell.
        return m_database->writeError();
    prepare();
    return std::nullopt;
}

/// Closes the file without changing it or its folder.
void SqliteLog::leaveNoTrace()
{
    if (!m_database)
        return;
    m_database->rollBack();
    m_database.reset();
    if (m_hadWal && !m_hadSharedMemory)
        QFile::remove(m_file + u"-shm"_s);
}

// ---- Writing

void SqliteLog::prepare()
{
    sqlite3 *handle = m_database->handle();
    m_beginStatement = Statement(handle, "BEGIN IMMEDIATE");
    m_commitStatement = Statement(handle, "COMMIT");
    m_insertStatement = Statement(handle, schema::insertRow);
    m_deleteStatement = Statement(handle, "DELETE FROM log WHERE seq = ?1");
}

std::optional<StorageError> SqliteLog::append(std::span<Record *const> records, bool sweep)
{
    if (!sweep)
        return appendRows(records, {});
    auto error = appendRows(records, m_outdated);
    if (!error)
        m_outdated.clear();
    return error;
}

/// removed: rows to delete in the same transaction.
std::optional<StorageError> SqliteLog::appendRows(std::span<Record *const> records, const std::vector<qint64> &removed)
{
    if (auto error = refuseMovedFiles(*m_database, m_file))
        return error;
    schema::Meta after = m_meta;
    bool written = begin() && (removed.empty() || remove(removed, after));
    qint64 sequence = m_lastSequence;
    for (auto record = records.begin(); written && record != records.end(); ++record)
        written = insert(**record, ++sequence);
    qint64 bytes = 0;
    for (const Record *record : records)
        bytes += rowBytes(*record);
    if (auto error = commit(written)) {
        m_failedBytes = std::max(m_failedBytes, bytes);
        return error;
    }
    if (bytes + schema::pageSize > m_failedBytes) // SQLite writes whole pages.
        m_failedBytes = 0;

    for (Record *record : records)
        record->sequence = quint64(++m_lastSequence);
    m_counters.rows += records.size();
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
        if (!current || record->version() >= current->version() || record->isRefresh() || m_historyBudget == 0
            || isOfSecrets(record->pathText()))
            continue;
        RecordPointer &known = missing[keyOf(*record)];
        if (!known || supersedes(*record, *known))
            known = record;
    }
    if (missing.empty())
        return std::nullopt;

    std::vector<qint64> withoutFields; // Rows that are replaced by a complete copy.
    Statement row(m_database->handle(), "SELECT time, author, path, fields IS NULL FROM log WHERE seq = ?1");
    for (const qint64 sequence : m_history.candidatesFor(records)) {
        row.bind(1, sequence);
        if (row.step() != SQLITE_ROW)
            return m_database->readError();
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
    if (auto error = copies.empty() ? std::nullopt : appendRows(copies, withoutFields))
        return error;
    if (!withoutFields.empty())
        m_history.remove(withoutFields);
    for (const Record *copy : copies) {
        m_meta.bounds.noteStored(*copy);
        m_history.add(*copy, rowBytes(*copy), *store.findIncludingTombstone(copy->path()));
    }
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::drop(std::span<const RecordPointer> records)
{
    const auto rows = rowsUpTo(records);
    if (!rows)
        return rows.error();
    schema::Meta after = m_meta;
    for (const RecordPointer &record : records)
        after.bounds.noteDropped(*record);
    const bool hasSecrets
        = std::ranges::any_of(records, [](const RecordPointer &one) { return isOfSecrets(one->pathText()); });
    if (auto error = hasSecrets ? erase(*rows, after) : removeNow(*rows, after))
        return error;
    const auto isGone = [&](qint64 sequence) { return std::ranges::binary_search(*rows, sequence); };
    const size_t replaced = std::erase_if(m_outdated, isGone) + std::erase_if(m_replacedSecrets, isGone);
    m_counters.liveRows -= std::ssize(*rows) - m_history.remove(*rows) - qint64(replaced);
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::saveMemberAddresses(const std::vector<NetworkAddress> &members)
{
    return commit(begin() && schema::writeMembers(*m_database, members));
}

std::optional<StorageError> SqliteLog::saveRoster(const Roster &roster)
{
    return commit(begin() && schema::writeRoster(*m_database, roster));
}

std::optional<StorageError> SqliteLog::keepCheckpoints(std::span<const Checkpoint> checkpoints, OtherCheckpoints others)
{
    bool written = begin();
    if (written && others == OtherCheckpoints::AreDropped)
        written = m_database->run("DELETE FROM checkpoint");
    return commit(written && schema::writeCheckpoints(*m_database, checkpoints));
}

std::optional<StorageError> SqliteLog::changeNodeId(NodeId id)
{
    m_meta.node = id; // If this fails, the next write of meta includes it.
    return commit(begin() && schema::writeMeta(*m_database, m_meta));
}

std::optional<StorageError> SqliteLog::markData()
{
    schema::Meta after = m_meta;
    after.lacksData = false;
    // A node with seeds may bootstrap a cluster and restart before anything else happens. Its file skips the first seq,
    // so that it does not look unused. Compat(0.2.0): That release would refuse a file with another key in meta.
    if (m_joinsCluster && m_lastSequence == 0)
        after.lastSequence = after.deletedRows = 1;
    if (auto error = commit(begin() && m_database->run("DELETE FROM meta WHERE key = 'lacks_data'")
                            && schema::writeMeta(*m_database, after)))
        return error;
    m_meta = after;
    m_lastSequence = std::max(m_lastSequence, after.lastSequence);
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::noteTime(qint64 microseconds)
{
    m_meta.notedTime = microseconds;
    return commit(begin() && schema::writeMeta(*m_database, m_meta));
}

std::optional<StorageError> SqliteLog::mergeHistoryBounds(const HistoryBounds &bounds)
{
    schema::Meta after = m_meta;
    after.bounds.merge(bounds);
    if (auto error = commit(begin() && schema::writeMeta(*m_database, after)))
        return error;
    m_meta = after;
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::endPeriod(qint64 max)
{
    if (auto error = commit(begin() && schema::addLastRow(*m_database, m_lastSequence, max)))
        return error;
    m_lastRows.push_back(quint64(m_lastSequence));
    if (std::ssize(m_lastRows) > max)
        m_lastRows.erase(m_lastRows.begin());
    return std::nullopt;
}

/// Returns the rows of records and of those that they superseded, in ascending order. If the row that a tombstone
/// deleted stayed, it would be valid again after the next start.
Result<std::vector<qint64>, StorageError> SqliteLog::rowsUpTo(std::span<const RecordPointer> records)
{
    std::vector<qint64> sequences;
    QHash<QByteArray, const Record *> byPath;
    for (const RecordPointer &record : records)
        byPath.insert(record->pathText().toByteArray(), record.data());
    Statement row(m_database->handle(), "SELECT seq, path, time, author FROM log ORDER BY seq");
    int result = row.step();
    for (; result == SQLITE_ROW; result = row.step()) {
        const QByteArrayView path = row.bytes(1);
        const Record *last = byPath.value(QByteArray::fromRawData(path.data(), path.size()));
        const std::pair written(HybridTime{quint64(row.integer(2))}, NodeId{quint64(row.integer(3))});
        if (last && written <= std::pair(last->time, last->author))
            sequences.push_back(row.integer(0));
    }
    if (result != SQLITE_DONE)
        return m_database->readError();
    return sequences;
}

bool SqliteLog::insert(const Record &record, qint64 sequence)
{
    schema::bindRow(m_insertStatement, schema::toRow(record, sequence));
    return m_insertStatement.run();
}

/// Ends the transaction: commits it if everything in it was written, otherwise rolls it back and returns the error.
std::optional<StorageError> SqliteLog::commit(bool written)
{
    const bool committed = written && m_commitStatement.run();
    if (!committed) {
        StorageError error = m_database->writeError();
        m_database->rollBack();
        if (written)
            overwriteTail();
        return error;
    }
    ++m_counters.transactions;
    return std::nullopt;
}

/// If only the fsync of a commit failed, its frames are complete in the write-ahead log, and after a crash SQLite would
/// treat them as committed. The next transaction overwrites them, so this writes one that changes nothing.
void SqliteLog::overwriteTail()
{
    const QByteArray sameVersion = "PRAGMA user_version = " + QByteArray::number(schema::currentVersion);
    if (!m_database->run(sameVersion.constData()))
        m_database->rollBack();
}

void SqliteLog::noteChange(const RecordPointer &record, const Change &change)
{
    m_meta.bounds.noteStored(*record);
    ++m_counters.liveRows;
    const RecordPointer superseded = change.kind == Change::Kind::Stale ? record : change.before;
    if (!superseded)
        return;
    --m_counters.liveRows;
    const bool isCopy = change.before->version() == record->version();
    if (isOfSecrets(record->pathText()))
        m_replacedSecrets.push_back(qint64(superseded->sequence));
    else if (superseded->isRefresh() || isCopy)
        m_outdated.push_back(qint64(superseded->sequence));
    else
        m_history.add(*superseded, rowBytes(*superseded), *change.after);
}

std::optional<StorageError> SqliteLog::prune(int maxRows)
{
    std::vector<qint64> sequences = m_history.excess(m_historyBudget, size_t(maxRows));
    const size_t excess = sequences.size();
    sequences.insert(sequences.begin(), m_outdated.begin(), m_outdated.end());
    if (sequences.empty())
        return std::nullopt;
    if (auto error = removeNow(sequences, m_meta))
        return error;
    m_history.removeExcess(excess);
    m_outdated.clear();
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::removeNow(const std::vector<qint64> &sequences, schema::Meta after)
{
    if (auto error = commit(begin() && remove(sequences, after)))
        return error;
    noteRemoved(after);
    return std::nullopt;
}

/// Like removeNow(), and overwrites the rows with zeros.
std::optional<StorageError> SqliteLog::erase(const std::vector<qint64> &sequences, const schema::Meta &after)
{
    if (!m_database->run("PRAGMA secure_delete = ON"))
        return m_database->writeError();
    const auto restore = qScopeGuard([this] { std::ignore = m_database->run("PRAGMA secure_delete = OFF"); });
    m_needsCheckpoint = true;
    return removeNow(sequences, after);
}

std::optional<StorageError> SqliteLog::eraseSecrets()
{
    if (auto error = m_replacedSecrets.empty() ? std::nullopt : erase(m_replacedSecrets, m_meta))
        return error;
    m_replacedSecrets.clear();
    if (m_isInMemory) // It has no write-ahead log, and a longer busy timeout.
        return checkpoint();
    constexpr int waitForReadersMs = 20; // All writes wait, too. A backup may read for minutes.
    sqlite3_busy_timeout(m_database->handle(), waitForReadersMs);
    auto error = checkpoint();
    sqlite3_busy_timeout(m_database->handle(), Database::busyTimeoutMs);
    return error;
}

void SqliteLog::noteRemoved(const schema::Meta &after)
{
    m_counters.pruned += quint64(after.deletedRows - m_meta.deletedRows);
    m_meta = after;
}

/// Deletes rows within the open transaction. after: the new meta, so that no seq is used again.
bool SqliteLog::remove(const std::vector<qint64> &sequences, schema::Meta &after)
{
    const qint64 changesBefore = sqlite3_total_changes64(m_database->handle());
    for (const qint64 sequence : sequences) {
        if (!m_deleteStatement.runWith(sequence))
            return false;
    }
    after.deletedRows += sqlite3_total_changes64(m_database->handle()) - changesBefore;
    after.lastSequence = m_lastSequence;
    return schema::writeMeta(*m_database, after);
}

// ---- Upkeep

std::optional<StorageError> SqliteLog::probe()
{
    if (auto error = refuseMovedFiles(*m_database, m_file))
        return error;
    // After a checkpoint the write-ahead log reuses its space. This writes as much as was refused. Otherwise the probe
    // could succeed although the next write would fail again.
    sqlite3_wal_checkpoint_v2(m_database->handle(), "main", SQLITE_CHECKPOINT_PASSIVE, nullptr, nullptr);
    Statement put(m_database->handle(), "INSERT OR REPLACE INTO meta(key, value) VALUES('probe', ?1)");
    put.bindZeros(1, int(m_failedBytes) + 4 * schema::pageSize);
    if (!put.run() || !m_database->run("DELETE FROM meta WHERE key = 'probe'")) {
        StorageError error = m_database->writeError();
        m_database->rollBack();
        return error;
    }
    m_failedBytes = 0;
    return std::nullopt;
}

std::optional<StorageError> SqliteLog::checkpoint()
{
    const int result
        = sqlite3_wal_checkpoint_v2(m_database->handle(), "main", SQLITE_CHECKPOINT_TRUNCATE, nullptr, nullptr);
    if (result == SQLITE_OK)
        m_needsCheckpoint = false;
    // Another process is reading. Then the write-ahead log stays, and nothing is lost.
    if (result == SQLITE_OK || (result & 0xff) == SQLITE_BUSY)
        return std::nullopt;
    return m_database->writeError();
}

SqliteLog::Statistics SqliteLog::statistics() const
{
    Statistics statistics = m_counters;
    statistics.historyRows = m_history.rows();
    statistics.historyBytes = m_history.bytes();
    statistics.hasSecretsToErase = hasSecretsToErase();
    return statistics;
}

qint64 SqliteLog::fileBytes() const
{
    return m_isInMemory ? 0 : fileSize(m_nativeFile) + fileSize(m_nativeFile + "-wal");
}

qint64 SqliteLog::diskFreeBytes() const
{
    if (m_isInMemory)
        return maxInMemoryBytes;
    struct statvfs disk = {};
    return statvfs(m_nativeFile.constData(), &disk) == 0 ? qint64(disk.f_bavail * disk.f_frsize) : 0;
}

} // namespace nesoi
