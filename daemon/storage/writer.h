// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "clocks.h"
#include "gossip/networkaddress.h"
#include "hooks/checkpoint.h"
#include "result.h"
#include "storage/historybounds.h"
#include "storage/refreshbatcher.h"
#include "storage/sqlitelog.h"
#include "store/batch.h"
#include "store/store.h"
#include "store/writerequest.h"

#include <QString>

#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

/// Receives the changes of each commit, on the thread that wrote. It must not block.
class CommitListener
{
public:
    /// The Store already contains it. Called for one commit at a time.
    virtual void committed(const Commit &commit) = 0;

protected:
    ~CommitListener() = default;
};

/// The only class that changes the node's state. It collects all waiting writes as one batch, checks their
/// preconditions, assigns the cluster's time, and appends them to the data file in one transaction with one fsync
/// (group commit). Then readers see them, and clients receive their responses. Writes of other nodes are merged here as
/// well: last writer wins.
///
/// Threads: everything except open(), start() and stop() can be called from any thread. Batches are written one at a
/// time, by the Writer's own thread, which runs from start() to stop(), or by the thread that calls submit().
///
/// Invariants:
///  1. A WriteOutcome without a problem is on disk, and every later read of the Store sees it.
///  2. A write of a batch sees those before it: preconditions hold at its place in the order.
///  3. If writing a batch fails, nothing of it becomes visible, and each of its writes is answered with the reason
///     (503). The Writer then tests once a second whether the disk accepts writes again.
///  4. While the disk hangs, new writes are refused at once (503).
class Writer
{
public:
    struct Settings {
        qsizetype maxBatch = 1024; ///< Writes per transaction.
        qsizetype maxQueued = 65536; ///< Waiting writes beyond this are refused (503).
        qint64 maxQueuedBytes = 256 * 1024 * 1024; ///< The same for the bytes of their documents.
        /// Maximum size of the stored data. Clients' writes that would exceed it are refused (507).
        qint64 maxStorage = std::numeric_limits<qint64>::max();
        /// Called for each batch, on any thread. Clients' writes are also refused if the memory runs short.
        std::function<MemoryUse()> measureMemory = [] { return MemoryUse(); };
        RefreshBatcher::Settings refreshes{};
        bool acceptsOpenSecrets = false; ///< See Batch::Context.
    };

    /// Opens the data file and loads it into the store, on the calling thread. clock: must outlive the Writer.
    ///
    /// Without a cluster key (SqliteLog::Settings), the Writer accepts no tokens or secrets from clients or other
    /// nodes, and removes those in the data file. So no token can be left behind before the cluster gets a key.
    [[nodiscard]] static Result<std::unique_ptr<Writer>, StorageError>
    open(const SqliteLog::Settings &logSettings, const Settings &settings, Store &store, const ClusterClock &clock);
    ~Writer(); ///< Calls stop().

    /// listeners: must outlive the Writer.
    void start(std::vector<CommitListener *> listeners = {});
    /// Refuses further writes of clients (503), because the node is about to stop. Waiting writes are completed.
    void refuseWrites();
    /// Completes the waiting writes and moves the write-ahead log into the file. Later writes are refused (503).
    void stop();

    enum class SubmitMode : quint8 {
        Queued, ///< Return at once; the listener receives the outcome.
        /// If no other write is waiting, write on this thread. This saves waking two threads.
        InlineIfIdle,
    };
    /// Returns the outcome if it is already known. Otherwise returns nothing, and the listener receives it later. A
    /// mere refresh of a host with a ttl may wait (RefreshBatcher), so that it is written together with others.
    [[nodiscard]] std::optional<WriteOutcome> submit(WriteRequest &&request, SubmitMode mode = SubmitMode::Queued);

    /// KeepAliveBuffer::accept(), on the calling thread. It never waits for the disk, but is refused like refusal().
    [[nodiscard]] Result<RecordPointer, Problem> keepAlive(const ResourcePath &host, const RecordVersion &known,
                                                           QByteArrayView token);
    /// Tells the listeners of the keep-alives that no commit has told them of. Call it many times a second.
    void publishKeepAlives();

    /// Returns why a write must not be sent to other nodes now: the disk hangs or fails, or the node is stopping.
    [[nodiscard]] std::optional<Problem> refusal() const;
    /// Runs a job on a later batch, in the order of the calls. done: called once, like that of merge().
    void addToBatch(Batch::Job job, std::function<void(bool isOnDisk)> done);

    /// Writes other nodes' records that are newer than the local ones. done: called once with whether all of them are
    /// on disk; on the Writer's thread, or after stop() on the caller's. If too many are waiting, records without done
    /// are dropped: a later comparison brings them again. Keep-alives stay in memory, and are visible at once.
    void merge(std::vector<RecordPointer> &&records, std::function<void(bool isOnDisk)> done = {});

    /// Stores old versions as history (SqliteLog::addHistory()). This changes no current record, and no listener is
    /// called. They count towards the size of the history, so they may be pruned at once. Each call is one transaction
    /// and visits the list of all history rows: pass about a thousand records, and wait for done before the next ones.
    /// done: called once, like that of merge().
    void addHistory(std::vector<RecordPointer> &&records, std::function<void(bool isOnDisk)> done);
    /// Merges another member's bounds into historyBounds() and saves them. done: called once, like that of merge().
    void mergeHistoryBounds(const HistoryBounds &bounds, std::function<void(bool isOnDisk)> done);
    [[nodiscard]] HistoryBounds historyBounds() const;

    /// Marks the data file as having the cluster's data. done: called once, like that of merge().
    void markData(std::function<void(bool isOnDisk)> done);
    [[nodiscard]] bool hadData() const { return m_hadData; } ///< Whether the data file had this mark at the start.

    /// Changes the member id, because another process has the same one.
    void changeNodeId(NodeId id);
    /// Saves the addresses of other members as additional seeds for the next start. Replaces the previous ones.
    void saveMemberAddresses(std::vector<NetworkAddress> members);
    [[nodiscard]] std::vector<NetworkAddress> savedMemberAddresses() const { return m_members; } ///< As at the start.
    void saveRoster(Roster roster, std::function<void(bool isOnDisk)> done = {});
    [[nodiscard]] const Roster &savedRoster() const { return m_roster; } ///< As it was at the start.
    /// Saves these checkpoints of web-hooks; others stay. The next start removes those of web-hooks that have neither a
    /// record nor a tombstone. done: called once, like that of merge().
    void keepCheckpoints(std::vector<Checkpoint> &&checkpoints, std::function<void(bool isOnDisk)> done = {});
    [[nodiscard]] const std::vector<Checkpoint> &checkpoints() const { return m_checkpoints; } ///< As at the start.
    /// Writes the current time to the data file. Hosts that are dead by then are still dead after a restart.
    void noteTime();
    /// Returns the latest time in the data file at the start, in microseconds since 1970: that of noteTime() or of a
    /// record. 0: the file is new.
    [[nodiscard]] qint64 notedTime() const { return m_notedTime; }

    // ---- What is known of it

    [[nodiscard]] qint64 maxStorage() const; ///< Settings::maxStorage.
    [[nodiscard]] MemoryUse memory() const; ///< Settings::measureMemory.
    [[nodiscard]] NodeId nodeId() const; ///< The member id; may change: changeNodeId().
    [[nodiscard]] NodeId author() const; ///< Author of clients' writes. A new number at each start.
    [[nodiscard]] quint64 generation() const { return m_generation; }

    /// Returns why the disk does not accept writes: the last one failed, or one has not finished for 5 s. Returns
    /// nothing if it does.
    [[nodiscard]] std::optional<QString> storageError() const;
    /// Returns the problem for a client whose work was not stored: a callback has got false for isOnDisk.
    [[nodiscard]] Problem notStored() const;
    /// Returns whether clients' writes are refused because the node is stopping.
    [[nodiscard]] bool isStopping() const;
    /// Returns whether the disk is healthy (DiskHealth::watch()). Call it at least once a second, and always on the
    /// same thread. The Writer's own thread cannot notice that the disk hangs, because it waits for the disk.
    [[nodiscard]] bool watchDisk();
    [[nodiscard]] bool isDiskSlow() const; ///< DiskSpeed::isSlow().

    /// Upper bounds of the batch size histogram's buckets.
    static constexpr int batchBounds[] = {1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024};

    struct Statistics {
        quint64 writes = 0; ///< Records committed.
        quint64 refused = 0; ///< By precondition, absence or conflict.
        quint64 failed = 0; ///< Because of the disk.
        quint64 batches = 0;
        quint64 batchBuckets[std::size(batchBounds) + 1] = {}; ///< Batches by size, not cumulative; the last is "more".
        quint64 merged = 0; ///< Records of other nodes that were committed.
        quint64 stale = 0; ///< Records of other nodes that were not newer than the local ones.
        quint64 collected = 0; ///< Old tombstones that were dropped.
        qsizetype queued = 0;
        double commitSeconds = 0; ///< Time spent in commits.
        SqliteLog::Statistics log{};
        qint64 fileBytes = 0; ///< Of the data file and its write-ahead log.
    };
    [[nodiscard]] Statistics statistics() const;
    [[nodiscard]] qint64 diskFreeBytes() const; ///< On the disk with the data file.

private:
    struct Private;
    explicit Writer(std::unique_ptr<Private> opened);
    std::unique_ptr<Private> d;

    // State of the data file when it was opened:
    const quint64 m_generation;
    const bool m_hadData;
    const std::vector<NetworkAddress> m_members;
    const Roster m_roster;
    std::vector<Checkpoint> m_checkpoints;
    qint64 m_notedTime = 0;
};

/// Returns the 503 Problem of a data file that cannot be read or written.
[[nodiscard]] Problem storageProblem(const StorageError &error);

} // namespace nesoi
