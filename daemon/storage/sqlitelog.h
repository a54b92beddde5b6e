// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/roster.h"
#include "hooks/checkpoint.h"
#include "result.h"
#include "storage/database.h"
#include "storage/datafile.h"
#include "storage/descriptor.h"
#include "storage/history.h"
#include "storage/historybounds.h"
#include "storage/schema.h"
#include "store/store.h"

#include <QByteArray>
#include <QFile>
#include <QString>

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

/// Returns a new random id for a member or an author.
[[nodiscard]] NodeId randomNodeId();

/// The data file: an append-only log of records in SQLite (docs/internals/data-file.md). The newest row of a path is
/// its current record; older rows are history until they are pruned (History). Refreshes of a host do not become
/// history: when one is superseded, its row is outdated, and deleted together with one of the next writes. Neither
/// do versions of secrets, whose old rows are erased (eraseSecrets()).
///
/// Threads: one at a time. Only one process can use a data file: it holds a lock on FILE.lock from open() to
/// destruction.
///
/// Invariants:
///  1. Records of a successful append() are on disk (WAL, synchronous=FULL): they survive kill -9 and power loss.
///  2. After a failed append(), none of its records is there after a restart.
///  3. If open() refuses a file, it has not changed its content. If it fails otherwise, the file may be migrated.
class SqliteLog
{
public:
    struct Settings {
        QString file; ///< With inMemoryFile, nothing is on disk.
        qint64 historyBytes = 64 * 1024 * 1024; ///< Superseded rows are pruned beyond this much.
        bool hasClusterKey = false; ///< The node has a cluster key. The file remembers this.
        bool mayLoseKey = false; ///< Without a key, also open the file of a node that had one.
        QByteArray vfs{}; ///< The name of a SQLite VFS (for tests of I/O errors); empty: the default.
        HybridTime now{}; ///< Becomes HistoryBounds::since of a new or migrated file.
        /// A new file lacks the cluster's data until markData(). So does a file that was only used without this
        /// setting, and has never had a row or a member: open() resets it.
        bool joinsCluster = false;
    };

    /// Applies a record to the state and returns what that changed. Called with all records, in the order in which they
    /// were appended.
    using Loader = std::function<Change(const RecordPointer &)>;

    /// Opens the file, or creates it atomically. Reads every row, verifies its checksum and passes it to the loader;
    /// migrates a file of an earlier release; increments the generation. Errors say what to do: truncated, corrupt,
    /// foreign, of another version, empty, locked, unreadable.
    [[nodiscard]] static Result<std::unique_ptr<SqliteLog>, StorageError> open(const Settings &settings,
                                                                               const Loader &loader);

    struct CheckReport {
        bool exists = false;
        qint64 records = 0;
        bool isUsed = false; ///< It has had a row or a member.
    };
    /// Checks whether open() would accept the file, and changes nothing (`nesoid --check`).
    [[nodiscard]] static Result<CheckReport, StorageError> check(const Settings &settings);
    /// Checks a snapshot of the file of a running node. The writes of that node do not wait for it.
    [[nodiscard]] static Result<CheckReport, StorageError> checkWhileInUse(const Settings &settings);

    [[nodiscard]] NodeId nodeId() const { return m_meta.node; } ///< The member id.
    [[nodiscard]] quint64 generation() const { return m_meta.generation; } ///< Counts the starts, from 1.
    [[nodiscard]] qint64 notedTime() const { return m_meta.notedTime; } ///< In microseconds since 1970; 0: never noted.
    [[nodiscard]] bool hasData() const { return !m_meta.lacksData; } ///< See Settings::joinsCluster.
    [[nodiscard]] const HistoryBounds &historyBounds() const { return m_meta.bounds; }
    // These three read the file:
    [[nodiscard]] std::vector<NetworkAddress> members() const { return schema::readMembers(*m_database); }
    [[nodiscard]] Roster roster() const { return schema::readRoster(*m_database); }
    [[nodiscard]] std::vector<Checkpoint> checkpoints() const { return schema::readCheckpoints(*m_database); }

    /// Appends records in one transaction with one fsync, and sets their sequence. If there is an error, none of them
    /// was written. sweep: also deletes the outdated rows.
    [[nodiscard]] std::optional<StorageError> append(std::span<Record *const> records, bool sweep = false);
    /// Appends old versions as history, in one transaction. Skips heartbeats, secrets, versions that are already there,
    /// and those that are not older than the current record of their path in the store.
    [[nodiscard]] std::optional<StorageError> addHistory(std::span<const RecordPointer> records, const Store &store);
    /// Deletes the rows of these records and of what they superseded.
    [[nodiscard]] std::optional<StorageError> drop(std::span<const RecordPointer> records);
    [[nodiscard]] std::optional<StorageError> changeNodeId(NodeId id);
    [[nodiscard]] std::optional<StorageError> markData(); ///< Makes hasData() true.
    [[nodiscard]] std::optional<StorageError> noteTime(qint64 microseconds); ///< Since 1970.
    [[nodiscard]] std::optional<StorageError> mergeHistoryBounds(const HistoryBounds &bounds);
    /// Replaces members().
    [[nodiscard]] std::optional<StorageError> saveMemberAddresses(const std::vector<NetworkAddress> &members);
    [[nodiscard]] std::optional<StorageError> saveRoster(const Roster &roster);
    enum class OtherCheckpoints : quint8 { Stay, AreDropped };
    [[nodiscard]] std::optional<StorageError> keepCheckpoints(std::span<const Checkpoint> checkpoints,
                                                              OtherCheckpoints others = OtherCheckpoints::Stay);

    /// The last rows at the end of each period for which a node ran with this file, oldest first.
    [[nodiscard]] const std::vector<quint64> &lastRows() const { return m_lastRows; }
    /// Adds the current last row to lastRows(), and removes the oldest ones beyond max.
    [[nodiscard]] std::optional<StorageError> endPeriod(qint64 max);

    /// Records the effect of applying an appended record. The row of the superseded record becomes history, or outdated
    /// if it is a refresh or a copy of the same version.
    void noteChange(const RecordPointer &record, const Change &change);
    [[nodiscard]] size_t outdatedRows() const { return m_outdated.size(); }
    /// Returns whether the history exceeds its budget.
    [[nodiscard]] bool wantsPruning() const { return m_history.hasExcess(m_historyBudget); }
    /// Returns whether it exceeds twice its budget.
    [[nodiscard]] bool mustPrune() const { return m_history.bytes() > 2 * m_historyBudget; }
    /// Deletes the outdated rows and up to maxRows of the history beyond the budget, in one transaction.
    [[nodiscard]] std::optional<StorageError> prune(int maxRows);
    /// Returns whether the files may contain the ciphertext of a secret that was replaced or dropped.
    [[nodiscard]] bool hasSecretsToErase() const { return !m_replacedSecrets.empty() || m_needsCheckpoint; }
    /// Overwrites these ciphertexts, and empties the write-ahead log. If another connection still reads an earlier
    /// state, there is no error, but hasSecretsToErase() stays true.
    [[nodiscard]] std::optional<StorageError> eraseSecrets();
    /// Tests with a write that changes nothing whether the disk accepts writes again.
    [[nodiscard]] std::optional<StorageError> probe();
    /// Returns whether the disk has refused records, and has not taken a write or a probe of that size since.
    [[nodiscard]] bool mayLackSpace() const { return m_failedBytes > 0; }
    /// Moves the write-ahead log into the file (for a clean shutdown).
    [[nodiscard]] std::optional<StorageError> checkpoint();

    struct Statistics {
        quint64 transactions = 0; ///< Each is one fsync of the write-ahead log.
        quint64 rows = 0; ///< Appended since start.
        quint64 pruned = 0; ///< Deleted since start.
        qint64 liveRows = 0;
        qint64 historyRows = 0; ///< Without outdated ones.
        qint64 historyBytes = 0;
        bool hasSecretsToErase = false;
    };
    [[nodiscard]] Statistics statistics() const;
    /// Size of the data file and its write-ahead log. Can be called from any thread.
    [[nodiscard]] qint64 fileBytes() const;
    /// Free space on the disk with the data file. Can be called from any thread.
    [[nodiscard]] qint64 diskFreeBytes() const;

private:
    class LoadedRecords;

    explicit SqliteLog(const Settings &settings);
    [[nodiscard]] std::optional<StorageError> createInMemory(const Settings &settings);
    [[nodiscard]] std::optional<StorageError> openExisting(const QByteArray &vfs);
    [[nodiscard]] std::optional<StorageError> readVersion();
    [[nodiscard]] std::optional<StorageError> migrate(const Settings &settings);
    [[nodiscard]] std::optional<StorageError> read(const Settings &settings, const Loader &loader);
    [[nodiscard]] std::optional<StorageError> readMeta(const Settings &settings);
    [[nodiscard]] std::optional<StorageError> readRows(LoadedRecords &records);
    [[nodiscard]] bool isUsed() const;
    [[nodiscard]] std::optional<StorageError> renewIfUnused();
    [[nodiscard]] std::optional<StorageError> commitStart(HybridTime now);
    void leaveNoTrace();

    void prepare();
    [[nodiscard]] bool begin() { return m_beginStatement.run(); }
    [[nodiscard]] std::optional<StorageError> commit(bool written);
    [[nodiscard]] std::optional<StorageError> appendRows(std::span<Record *const> records,
                                                         const std::vector<qint64> &removed);
    [[nodiscard]] bool insert(const Record &record, qint64 sequence);
    [[nodiscard]] Result<std::vector<qint64>, StorageError> rowsUpTo(std::span<const RecordPointer> records);
    [[nodiscard]] bool remove(const std::vector<qint64> &sequences, schema::Meta &after);
    [[nodiscard]] std::optional<StorageError> removeNow(const std::vector<qint64> &sequences, schema::Meta after);
    [[nodiscard]] std::optional<StorageError> erase(const std::vector<qint64> &sequences, const schema::Meta &after);
    void noteRemoved(const schema::Meta &after);
    void overwriteTail();

    Descriptor m_lock; ///< Declared before the database, so that it is released after it.
    const bool m_isInMemory;
    const QString m_file;
    bool m_hadWal = false;
    bool m_hadSharedMemory = false;
    mutable std::optional<Database> m_database;
    Statement m_beginStatement;
    Statement m_commitStatement;
    Statement m_insertStatement;
    Statement m_deleteStatement;

    int m_version = 0; ///< Of the schema.
    schema::Meta m_meta;
    std::vector<quint64> m_lastRows;
    qint64 m_lastSequence = 0;
    const QByteArray m_nativeFile = QFile::encodeName(m_file);
    const bool m_joinsCluster;
    const qint64 m_historyBudget;
    qint64 m_failedBytes = 0; ///< Size of the largest rows that were refused, until the disk has taken as much.
    History m_history;
    std::vector<qint64> m_outdated; ///< In rows.
    std::vector<qint64> m_replacedSecrets; ///< Their rows.
    bool m_needsCheckpoint = false; ///< Old copies of pages may contain erased secrets.
    Statistics m_counters;
};

} // namespace nesoi
