// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/restoredfile.h"

#include "http/requestbody.h"
#include "http/spool.h"
#include "secrets/secretversion.h"
#include "storage/backupfile.h"
#include "storage/sqlitelog.h"
#include "store/expiryindex.h"
#include "store/keepalive.h"
#include "store/recovery.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

using namespace Qt::StringLiterals;

/// Copies the records of a backup into a new data file. It keeps only one transaction in memory.
class BackupCopier
{
public:
    BackupCopier(QString file, const SecretKeys &keys, HybridTime now, RestoredFile &report)
        : m_file(std::move(file))
        , m_keys(keys)
        , m_now(now)
        , m_report(report)
    {
    }

    [[nodiscard]] std::optional<StorageError> copy(const QString &backup);

private:
    [[nodiscard]] std::optional<StorageError> visit(const RecordPointer &record);
    [[nodiscard]] std::optional<StorageError> addResource(const RecordPointer &record);
    void add(Record *record);
    [[nodiscard]] std::optional<StorageError> flush();

    static constexpr qint64 transactionBytes = qint64(2) << 20;

    const QString m_file;
    const SecretKeys &m_keys;
    const HybridTime m_now;
    RestoredFile &m_report;
    const NodeId m_author = randomNodeId();
    BackupNotes m_notes;
    AwaitedHosts m_awaited;
    QByteArray m_lastPath;
    std::unique_ptr<SqliteLog> m_log; ///< Opened by the first flush(), when m_notes is known.
    std::vector<Record *> m_pending;
    std::vector<RecordPointer> m_owned; ///< Owns the records of m_pending.
    qint64 m_pendingBytes = 0;
};

std::optional<StorageError> BackupCopier::copy(const QString &backup)
{
    std::optional<StorageError> error;
    const auto visitRestorable = [&](const RecordPointer &record) {
        error = isRestorable(*record) ? visit(record) : std::nullopt;
        if (!error && m_pendingBytes >= transactionBytes)
            error = flush();
        return !error;
    };
    if (const auto unreadable = readBackup(backup, visitRestorable, &m_notes); error || unreadable)
        return error ? error : unreadable;
    if (m_lastPath.isEmpty())
        return StorageError{QString::fromLatin1(emptyBackupSentence)};
    m_report.reaches = m_notes.reaches;
    m_report.hadVoters = m_notes.hasVoters;
    add(m_awaited.toRecord(m_now, m_author)->copy());
    if (m_report.hasCredentials)
        add(RestoreWarning{m_now, m_notes.reaches}.toRecord(m_author)->copy());
    add(Recovery{m_now}.toRecord(m_author)->copy());
    error = flush();
    if (!error)
        error = m_log->mergeHistoryBounds(m_notes.boundsAfterLoss(m_now));
    return error ? error : m_log->checkpoint();
}

/// Takes the records of a path, the newest first.
std::optional<StorageError> BackupCopier::visit(const RecordPointer &record)
{
    const bool isCurrent = std::exchange(m_lastPath, record->pathText().toByteArray()) != record->pathText();
    if (isCurrent && !record->isTombstone() && record->traits().isKnown)
        return addResource(record);
    if (isCurrent || record->pathKind() != ResourceKind::SecretVersion) // A replaced ciphertext is no history.
        add(record->copy());
    return std::nullopt;
}

std::optional<StorageError> BackupCopier::addResource(const RecordPointer &record)
{
    if (auto error = checkRestoredText(*record))
        return error;
    if (record->traits().needsClusterKey)
        m_report.hasCredentials = true;
    if (record->pathKind() == ResourceKind::Token)
        m_report.tokens.add(record->name().toByteArray());
    if (record->pathKind() == ResourceKind::SecretVersion && !decryptSecret(m_keys, record))
        m_report.missingKeys.insert(QString::fromLatin1(printableKeyId(SecretVersion::of(record).key)));
    add(record->copy());
    const Lifetime life = record->pathKind() == ResourceKind::Host ? lifetimeOf(record->body()) : Lifetime();
    if (!life.ttl) {
        ++m_report.resources;
        return std::nullopt;
    }
    const bool wasAlive
        = isKeptAlive(*record) || (!isMarkedExpired(*record) && endOfTtl(*record) > m_notes.reaches.toMicroseconds());
    if (wasAlive && m_awaited.counts.size() < AwaitedHosts::maxServices)
        ++m_awaited.counts[record->path().collection()];
    // It is not enough to let the host expire, because a floor would list it again.
    const HybridTime deletedAt{std::max(record->updatedAt(), std::min(m_notes.reaches, m_now)).ticks + 1};
    const auto kind = life.reap ? Record::Kind::ShortLivedTombstone : Record::Kind::Tombstone;
    add(Record::create(record->path(), deletedAt, m_author, kind, {}, {}, "nesoi", record->changedAt));
    return std::nullopt;
}

void BackupCopier::add(Record *record)
{
    m_pendingBytes += storedSizeOf(*record);
    m_pending.push_back(record);
    m_owned.emplace_back(record);
}

std::optional<StorageError> BackupCopier::flush()
{
    if (!m_log) {
        // If the lost node had a cluster key, a start without one must not open the data to everyone.
        auto log = SqliteLog::open({.file = m_file, .hasClusterKey = m_notes.hasClusterKey, .now = m_now},
                                   [](const RecordPointer &) { return Change(); });
        if (!log)
            return log.error();
        m_log = *std::move(log);
    }
    auto error = m_log->append(m_pending);
    m_pending.clear();
    m_owned.clear();
    m_pendingBytes = 0;
    return error;
}

StorageError notDecompressed(const Problem &problem, qint64 maxBytes)
{
    if (problem.type == "bad-gzip")
        return {u"The backup is not exactly one complete gzip stream: copy it again, or use another one."_s};
    if (problem.type == "body-too-large")
        return {u"The compressed backup holds more than %1 bytes: raise --max-storage, or decompress it first."_s.arg(
            maxBytes)};
    return {u"The backup cannot be decompressed beside the data file: check the disk, and that it has space for the "
            "backup and the data file."_s};
}

/// Returns the name of a file that SQLite can read: the backup itself, or that of the spool if it is compressed.
Result<QString, StorageError> decompressIfNeeded(const QString &backup, Spool &spool, qint64 maxBytes)
{
    QFile file(backup);
    if (!QFileInfo(backup).isFile() || !file.open(QFile::ReadOnly) || file.peek(2) != "\x1f\x8b")
        return backup;
    GzipBody gzip(maxBytes, [&spool](QByteArrayView bytes) { return spool.append(bytes); });
    while (!file.atEnd()) {
        const QByteArray bytes = file.read(Spool::memoryBytes);
        if (bytes.isEmpty())
            return StorageError{u"The backup cannot be read (%1): check its disk."_s.arg(file.errorString())};
        if (const auto problem = gzip.decode(bytes))
            return notDecompressed(*problem, maxBytes);
    }
    if (const auto problem = gzip.finish())
        return notDecompressed(*problem, maxBytes);
    const auto name = spool.fileName();
    if (!name)
        return notDecompressed(name.error(), maxBytes);
    return *name;
}

} // namespace

Result<RestoredFile, StorageError> restoreDataFile(const QString &backup, const QString &dataFile,
                                                   const SecretKeys &keys, HybridTime now, qint64 maxStorage)
{
    const QString file = resolvedFileName(dataFile);
    if (QFileInfo::exists(file))
        return StorageError{u"%1 exists, and --restore never overwrites a data file: stop all nodes, and move it away "
                            "with its -wal and -shm. For a running cluster, use nesoi restore."_s.arg(file)};
    if (resolvedFileName(backup) == resolvedFileName(file + u".new"_s))
        return StorageError{u"%1 is the name for the unfinished data file: rename the backup."_s.arg(backup)};
    const auto lock = lockDataFile(file, MissingLock::Create);
    if (!lock)
        return lock.error();
    if (auto refusal = refuseLostFile(file))
        return *std::move(refusal);
    Spool spool(file);
    const auto readable = decompressIfNeeded(backup, spool, maxBytesToTransfer(maxStorage));
    if (!readable)
        return readable.error();
    RestoredFile report;
    const auto fill = [&](const QString &unfinished) {
        auto error = BackupCopier(unfinished, keys, now, report).copy(*readable);
        QFile::remove(unfinished + u".lock"_s);
        return error;
    };
    if (auto error = createFile(file, fill))
        return *std::move(error);
    return report;
}

} // namespace nesoi
