// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/writer.h"

#include "http/workingmemory.h"
#include "logging.h"
#include "storage/diskhealth.h"
#include "storage/logmaintenance.h"
#include "store/keepalive.h"

#include <QScopedValueRollback>

#include <pthread.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <iterator>
#include <mutex>
#include <span>
#include <thread>
#include <utility>

namespace nesoi
{

namespace
{

using namespace std::chrono_literals;
using SteadyClock = std::chrono::steady_clock;

constexpr auto quickCommit = 2ms;
constexpr size_t maxMerges = 4096; ///< Merges that wait for the disk.
constexpr size_t maxCalls = 1024; ///< Other operations that wait for the disk.
constexpr size_t maxMembers = 1000; ///< Addresses in the data file.

Problem overloaded()
{
    return {503, "overloaded", "Too many writes are waiting for the disk: try again in a second."};
}

Problem stoppingProblem()
{
    return {503, "stopping", "This node is stopping: ask another one, or try again when it is back."};
}

using Done = std::function<void(bool isOnDisk)>;

/// Other nodes' records, or a job that adds about one.
struct Merge {
    std::vector<RecordPointer> records{};
    Done done;
    Batch::Job job{};
};

/// A write that is not a record, with a transaction of its own.
struct Call {
    DiskHealth::Operation operation;
    Done done;
};

struct Work {
    std::vector<WriteRequest> requests{};
    std::vector<Merge> merges{};
    std::vector<Call> calls{};

    [[nodiscard]] bool isEmpty() const { return requests.empty() && merges.empty() && calls.empty(); }
};

/// Returns all tokens and secrets, also deleted ones.
std::vector<RecordPointer> recordsNeedingClusterKey(const Store &store)
{
    std::vector<RecordPointer> records;
    for (const KindTraits &traits : resourceKinds) {
        if (traits.needsClusterKey)
            std::ranges::copy(store.liveRecords(traits.kind), std::back_inserter(records));
    }
    std::ranges::copy_if(store.tombstones(), std::back_inserter(records),
                         [](const RecordPointer &tombstone) { return tombstone->traits().needsClusterKey; });
    return records;
}

qint64 bytesOf(std::span<const WriteRequest> requests)
{
    qint64 bytes = 0;
    for (const WriteRequest &request : requests)
        bytes += request.document.text.size();
    return bytes;
}

} // namespace

struct Writer::Private {
    Private(std::unique_ptr<SqliteLog> openLog, Store &target, const Settings &writerSettings, const ClusterClock &time)
        : store(target)
        , settings(writerSettings)
        , clusterClock(time)
        , log(std::move(openLog))
        , refreshes(writerSettings.refreshes)
    {
    }

    void run();
    [[nodiscard]] std::optional<Work> awaitWork();
    void writeAll(Work &&work);
    [[nodiscard]] std::span<Merge> firstMerges(std::span<Merge> merges) const;
    [[nodiscard]] std::vector<WriteReply> writeBatch(std::span<WriteRequest> requests, std::span<Merge> merges = {});
    [[nodiscard]] Batch::Context batchContext();
    [[nodiscard]] bool commit(Batch &batch);
    void applyToStore(std::span<Record *const> records, std::span<const RecordPointer> derived);
    void count(const Batch &batch);
    void warnOfShortage(StorageLimits::Shortage shortage);
    void publish(size_t answered, qint64 bytes = 0);
    void add(Merge &&merge);
    void add(DiskHealth::Operation operation, Done done = {});

    Store &store;
    const Settings settings;
    const ClusterClock &clusterClock;
    const NodeId author = randomNodeId();
    const std::unique_ptr<SqliteLog> log;
    bool acceptsTokens = false;

    std::thread thread;

    std::mutex listenerMutex; // Locked from changing the Store until all listeners know of it.
    std::vector<CommitListener *> listeners;
    std::mutex storeMutex; // Locked while the Store changes, but never while waiting for the disk or for listeners.
    KeepAliveBuffer keepAlives{store};

    std::mutex writeMutex; // Locked while writing a batch and during maintenance. Guards what follows, and the log.
    HybridClock clock;
    std::vector<RecordPointer> owed; // Batch::Context::owed
    Statistics counters;
    DiskHealth disk{*log}; // Any thread may ask for its errors.
    LogMaintenance maintenance{*log, disk, store, clusterClock};
    SteadyClock::time_point maintenanceAt; // The Writer's thread waits for work no longer than this.
    SteadyClock::time_point nextStorageWarning;

    std::atomic<bool> isQuick = true; // The last batch was so fast that an HTTP worker may write the next one.

    mutable std::mutex mutex; // Guards what follows.
    std::condition_variable wake;
    Work inbox;
    // The Writer's thread must not wait: the inbox contains more than refreshes, or maintenance is due earlier.
    bool isUrgent = false;
    RefreshBatcher refreshes;
    qsizetype queued = 0; // Writes that are not yet answered.
    qint64 queuedBytes = 0;
    bool refusing = false; // Clients' writes are refused.
    bool stopping = false;
    Statistics published;
    HistoryBounds historyBounds;
    NodeId self = log->nodeId();
};

Writer::Writer(std::unique_ptr<Private> opened)
    : d(std::move(opened))
    , m_generation(d->log->generation())
    , m_hadData(d->log->hasData())
    , m_members(d->log->members())
    , m_roster(d->log->roster())
    , m_checkpoints(d->log->checkpoints())
{
}

Writer::~Writer()
{
    stop();
}

Result<std::unique_ptr<Writer>, StorageError>
Writer::open(const SqliteLog::Settings &logSettings, const Settings &settings, Store &store, const ClusterClock &clock)
{
    const auto begin = SteadyClock::now();
    HybridClock hybridClock;
    HybridTime latest;
    std::vector<RecordPointer> tokenVersions;
    SqliteLog::Settings fileSettings = logSettings;
    fileSettings.now = HybridTime::fromMicroseconds(clock.now());
    auto log = SqliteLog::open(fileSettings, [&](const RecordPointer &record) {
        hybridClock.observe(record->time, clock.now());
        if (record->time <= HybridTime::max)
            latest = std::max(latest, record->time);
        if (record->pathKind() == ResourceKind::Token && logSettings.hasClusterKey)
            tokenVersions.push_back(record);
        return store.apply(record);
    });
    if (!log)
        return log.error();
    std::unique_ptr<Writer> writer(new Writer(std::make_unique<Private>(*std::move(log), store, settings, clock)));
    Private &d = *writer->d;
    d.clock = hybridClock;
    d.acceptsTokens = logSettings.hasClusterKey;
    writer->m_notedTime = std::max(d.log->notedTime(), latest.toMicroseconds());
    const auto isGone = [&store](const Checkpoint &checkpoint) {
        return !store.findIncludingTombstone(hookOfSubscription(checkpoint.hook));
    };
    if (std::erase_if(writer->m_checkpoints, isGone) > 0)
        d.disk.run(
            [&] { return d.log->keepCheckpoints(writer->m_checkpoints, SqliteLog::OtherCheckpoints::AreDropped); });
    if (const auto refused = recordsNeedingClusterKey(store); !d.acceptsTokens && !refused.empty()) {
        d.disk.run([&] { return d.log->drop(refused); });
        store.drop(refused);
    }
    // Compat(0.1.0): That release has written no revocations, and has accepted edits that undo a deletion.
    Batch revocations(d.batchContext());
    revocations.addRevocations(tokenVersions);
    if (!d.commit(revocations))
        return *d.disk.error();
    d.publish(0);

    const std::chrono::duration<double, std::milli> taken = SteadyClock::now() - begin;
    const Store::Size size = store.size();
    qCInfo(lcStorage, "Opened %ls: %lld resources in %.0f ms, start number %llu.", qUtf16Printable(logSettings.file),
           qlonglong(size.of(ResourceKind::Application) + size.of(ResourceKind::Schema) + size.of(ResourceKind::Host)
                     + size.of(ResourceKind::Hook) + size.of(ResourceKind::Token)),
           taken.count(), qulonglong(writer->m_generation));
    return writer;
}

void Writer::start(std::vector<CommitListener *> listeners)
{
    d->listeners = std::move(listeners);
    d->thread = std::thread([this] { d->run(); });
    pthread_setname_np(d->thread.native_handle(), "writer");
}

void Writer::refuseWrites()
{
    const std::lock_guard lock(d->mutex);
    d->refusing = true;
}

void Writer::stop()
{
    {
        const std::lock_guard lock(d->mutex);
        if (std::exchange(d->stopping, true))
            return;
    }
    d->wake.notify_one();
    if (d->thread.joinable())
        d->thread.join();
    else
        d->run(); // Never started: waiting writes are written here.
    {
        const std::lock_guard lock(d->listenerMutex);
        d->listeners.clear(); // Keep-alives of other nodes may still arrive.
    }
    const std::lock_guard lock(d->writeMutex);
    d->maintenance.finish();
    if (const auto error = d->log->checkpoint())
        qCWarning(lcStorage, "The write-ahead log stays beside the data file: %ls", qUtf16Printable(error->sentence));
}

std::optional<WriteOutcome> Writer::submit(WriteRequest &&request, SubmitMode mode)
{
    if (const auto error = d->disk.errorIfHanging())
        return WriteOutcome{.token = request.token, .problem = storageProblem(*error)};
    const bool canWait = onlyRefreshes(request, d->store);
    std::unique_lock writeLock(d->writeMutex, std::defer_lock);
    {
        const std::lock_guard lock(d->mutex);
        if (d->refusing || d->stopping)
            return WriteOutcome{.token = request.token, .problem = stoppingProblem()};
        const qint64 bytes = bytesOf({&request, 1});
        if (d->queued >= d->settings.maxQueued || d->queuedBytes + bytes > d->settings.maxQueuedBytes)
            return WriteOutcome{.token = request.token, .problem = overloaded()};
        ++d->queued;
        d->queuedBytes += bytes;
        const bool mustWait = canWait && d->refreshes.add(SteadyClock::now());
        const bool nothingElse = d->queued == 1 && mode == SubmitMode::InlineIfIdle && d->isQuick;
        if (mustWait || !nothingElse || !writeLock.try_lock()) {
            // In the latter case, to update its wake-up time.
            const bool mustBeWoken = !mustWait || d->inbox.isEmpty();
            d->inbox.requests.push_back(std::move(request));
            d->isUrgent = d->isUrgent || !mustWait;
            if (mustBeWoken)
                d->wake.notify_one();
            return std::nullopt;
        }
    }
    std::vector<WriteReply> replies = d->writeBatch({&request, 1});
    d->maintenance.boundHistory();
    if (d->maintenance.due() < d->maintenanceAt) {
        const std::lock_guard lock(d->mutex);
        d->isUrgent = true;
        d->wake.notify_one();
    }
    return std::move(replies.front().outcome);
}

Result<RecordPointer, Problem> Writer::keepAlive(const ResourcePath &host, const RecordVersion &known,
                                                 QByteArrayView token)
{
    if (auto problem = refusal())
        return *std::move(problem);
    const std::lock_guard lock(d->storeMutex);
    return d->keepAlives.accept(host, known, d->clusterClock.now(), token);
}

void Writer::publishKeepAlives()
{
    std::unique_lock lock(d->storeMutex);
    if (d->keepAlives.isEmpty())
        return;
    lock.unlock();
    d->applyToStore({}, {});
}

std::optional<Problem> Writer::refusal() const
{
    if (const auto error = d->disk.error())
        return storageProblem(*error);
    return isStopping() ? std::optional(stoppingProblem()) : std::nullopt;
}

void Writer::addToBatch(Batch::Job job, std::function<void(bool isOnDisk)> done)
{
    d->add(Merge{.done = std::move(done), .job = std::move(job)});
}

void Writer::merge(std::vector<RecordPointer> &&records, std::function<void(bool isOnDisk)> done)
{
    std::erase_if(records, [this](const RecordPointer &record) {
        const std::lock_guard lock(d->storeMutex);
        return d->keepAlives.merge(record);
    });
    if (!records.empty() || done)
        d->add(Merge{.records = std::move(records), .done = std::move(done)});
}

void Writer::addHistory(std::vector<RecordPointer> &&records, std::function<void(bool isOnDisk)> done)
{
    auto add = [this, records = std::move(records)] {
        for (const RecordPointer &record : records) {
            const std::lock_guard lock(d->storeMutex);
            const RecordPointer current = d->store.findIncludingTombstone(record->path());
            if (record->pathKind() == ResourceKind::Host && current && record->version() < current->version())
                d->store.apply(record); // This changes only Store::originOf().
        }
        return d->log->addHistory(records, d->store);
    };
    d->add(std::move(add), std::move(done));
}

void Writer::mergeHistoryBounds(const HistoryBounds &bounds, std::function<void(bool isOnDisk)> done)
{
    d->add([this, bounds] { return d->log->mergeHistoryBounds(bounds); }, std::move(done));
}

HistoryBounds Writer::historyBounds() const
{
    const std::lock_guard lock(d->mutex);
    return d->historyBounds;
}

void Writer::markData(std::function<void(bool isOnDisk)> done)
{
    d->add([this] { return d->log->markData(); }, std::move(done));
}

void Writer::changeNodeId(NodeId id)
{
    {
        const std::lock_guard lock(d->mutex);
        d->self = id;
    }
    d->add([this, id] { return d->log->changeNodeId(id); });
}

void Writer::saveMemberAddresses(std::vector<NetworkAddress> members)
{
    if (members.size() > maxMembers)
        members.erase(members.begin() + maxMembers, members.end());
    d->add([this, members = std::move(members)] { return d->log->saveMemberAddresses(members); });
}

void Writer::saveRoster(Roster roster, std::function<void(bool isOnDisk)> done)
{
    d->add([this, roster = std::move(roster)] { return d->log->saveRoster(roster); }, std::move(done));
}

void Writer::keepCheckpoints(std::vector<Checkpoint> &&checkpoints, std::function<void(bool isOnDisk)> done)
{
    d->add([this, checkpoints = std::move(checkpoints)] { return d->log->keepCheckpoints(checkpoints); },
           std::move(done));
}

void Writer::noteTime()
{
    d->add([this] { return d->log->noteTime(d->clusterClock.now()); });
}

qint64 Writer::maxStorage() const
{
    return d->settings.maxStorage;
}

MemoryUse Writer::memory() const
{
    return d->settings.measureMemory();
}

NodeId Writer::nodeId() const
{
    const std::lock_guard lock(d->mutex);
    return d->self;
}

NodeId Writer::author() const
{
    return d->author;
}

std::optional<QString> Writer::storageError() const
{
    const auto error = d->disk.error();
    return error ? std::optional(error->sentence) : std::nullopt;
}

Problem Writer::notStored() const
{
    return storageProblem(
        d->disk.error().value_or(StorageError{.sentence = QStringLiteral("The node has not stored the change.")}));
}

bool Writer::isStopping() const
{
    const std::lock_guard lock(d->mutex);
    return d->refusing;
}

bool Writer::watchDisk()
{
    return d->disk.watch();
}

bool Writer::isDiskSlow() const
{
    return d->disk.isSlow();
}

Writer::Statistics Writer::statistics() const
{
    const std::lock_guard lock(d->mutex);
    Statistics statistics = d->published;
    statistics.queued = d->queued;
    statistics.fileBytes = d->log->fileBytes();
    return statistics;
}

qint64 Writer::diskFreeBytes() const
{
    return d->log->diskFreeBytes();
}

// ---- The Writer's thread

void Writer::Private::run()
{
    while (auto work = awaitWork()) {
        const std::lock_guard lock(writeMutex);
        writeAll(std::move(*work));
        maintenance.run();
        maintenanceAt = maintenance.due();
        publish(0);
    }
}

/// Waits until there is urgent work, or refreshes or maintenance are due. Returns nothing when the Writer should stop
/// and everything is written.
std::optional<Work> Writer::Private::awaitWork()
{
    std::unique_lock lock(mutex);
    while (!isUrgent && !stopping) {
        const std::optional<SteadyClock::time_point> due = refreshes.due(); // It changes when more refreshes arrive.
        const auto until = std::min(due.value_or(maintenanceAt), maintenanceAt);
        if (until <= SteadyClock::now())
            break;
        wake.wait_until(lock, until);
    }
    isUrgent = false;
    refreshes.take(SteadyClock::now());
    if (inbox.isEmpty() && stopping)
        return std::nullopt;
    return std::exchange(inbox, {});
}

/// Writes everything. Records of other nodes share transactions with clients' writes. Each other call has its own.
void Writer::Private::writeAll(Work &&work)
{
    std::span<WriteRequest> requests(work.requests);
    std::span<Merge> merges(work.merges);
    while (!requests.empty() || !merges.empty()) {
        disk.probeWhenDue();
        const auto someRequests = requests.first(std::min(requests.size(), size_t(settings.maxBatch)));
        const auto someMerges = firstMerges(merges);
        sendReplies(writeBatch(someRequests, someMerges));
        requests = requests.subspan(someRequests.size());
        merges = merges.subspan(someMerges.size());
        maintenance.boundHistory();
    }
    for (const Call &call : work.calls) {
        disk.probeWhenDue();
        // These writes are small: if one succeeds, there may still be no space for others.
        const bool isOnDisk = !disk.isFailing() && !disk.run(call.operation);
        maintenance.boundHistory();
        publish(0);
        if (call.done)
            call.done(isOnDisk);
    }
}

/// Returns the merges for the next batch.
std::span<Merge> Writer::Private::firstMerges(std::span<Merge> merges) const
{
    size_t records = 0;
    size_t size = 0;
    for (; size < merges.size() && records < size_t(settings.maxBatch); ++size)
        records += merges[size].job ? 1 : merges[size].records.size();
    return merges.first(size);
}

std::vector<WriteReply> Writer::Private::writeBatch(std::span<WriteRequest> requests, std::span<Merge> merges)
{
    const QScopedValueRollback keepsWriting(MemoryReservation::mustNotWait, true); // It may apply a patch again.
    const qint64 bytes = bytesOf(requests);
    Batch batch(batchContext());
    for (WriteRequest &request : requests)
        batch.add(std::move(request));
    for (const Merge &merge : merges) {
        for (const RecordPointer &record : merge.records)
            batch.add(record);
        if (merge.job)
            merge.job(batch);
    }
    batch.addRevocations();
    const bool isOnDisk = commit(batch);
    if (batch.shortage() != StorageLimits::Shortage::None)
        warnOfShortage(batch.shortage());
    owed = isOnDisk ? std::vector<RecordPointer>() : batch.promised();
    publish(batch.requests(), bytes);
    for (const Merge &merge : merges) {
        if (merge.done)
            merge.done(isOnDisk);
    }
    return batch.takeReplies();
}

void Writer::Private::warnOfShortage(StorageLimits::Shortage shortage)
{
    const auto now = SteadyClock::now();
    if (now < nextStorageWarning)
        return;
    nextStorageWarning = now + std::chrono::minutes(1);
    qCWarning(lcStorage, "A write was refused, because %s: %s.",
              shortage == StorageLimits::Shortage::Memory ? "the node has too little memory"
                                                          : "the data has reached --max-storage",
              describeLargestAccounts(store).constData());
}

Batch::Context Writer::Private::batchContext()
{
    return {.store = store,
            .clock = clock,
            .now = clusterClock.now(),
            .author = author,
            .maxStorage = settings.maxStorage,
            .memory = settings.measureMemory(),
            .acceptsTokens = acceptsTokens,
            .acceptsOpenSecrets = settings.acceptsOpenSecrets,
            .isDiskFailing = disk.isFailing(),
            .owed = owed};
}

/// Writes a batch. Returns whether all of it is on disk and in the Store.
bool Writer::Private::commit(Batch &batch)
{
    counters.refused += batch.refused();
    counters.stale += batch.stale();
    if (batch.isEmpty())
        return true;

    const bool sweep = maintenance.sweepIsDue();
    const auto begin = SteadyClock::now();
    const std::optional<StorageError> error = disk.run([&] { return log->append(batch.records(), sweep); });
    const auto end = SteadyClock::now();
    maintenance.noteBatch(end, sweep);
    const auto taken = end - begin;
    counters.commitSeconds += std::chrono::duration<double>(taken).count();
    isQuick = !error && taken < quickCommit;
    if (error) {
        counters.refused -= batch.refused();
        counters.failed += batch.writes() + batch.refused();
        batch.fail(storageProblem(*error));
        return false;
    }
    applyToStore(batch.records(), batch.derived());
    count(batch);
    return true;
}

/// Applies the records to the Store and calls the listeners, also for earlier keep-alives. The records are on disk.
void Writer::Private::applyToStore(std::span<Record *const> records, std::span<const RecordPointer> derived)
{
    const std::lock_guard listenerLock(listenerMutex);
    std::unique_lock storeLock(storeMutex);
    Commit committed = keepAlives.take();
    committed.derived.insert(committed.derived.end(), derived.begin(), derived.end());
    committed.changes.reserve(committed.changes.size() + records.size());
    for (Record *record : records) {
        const RecordPointer written(record);
        log->noteChange(written, committed.changes.emplace_back(store.apply(written)));
    }
    storeLock.unlock();
    // A keep-alive may have overtaken a record of the same refresh.
    std::erase_if(committed.changes, [](const Change &change) { return change.kind == Change::Kind::Stale; });
    if (committed.changes.empty())
        return;
    for (CommitListener *listener : listeners)
        listener->committed(committed);
}

void Writer::Private::count(const Batch &batch)
{
    const size_t records = batch.records().size();
    counters.writes += batch.writes();
    counters.merged += batch.merged();
    ++counters.batches;
    const auto bucket = std::lower_bound(std::begin(batchBounds), std::end(batchBounds), int(records));
    ++counters.batchBuckets[bucket - std::begin(batchBounds)];
}

void Writer::Private::publish(size_t answered, qint64 bytes)
{
    counters.log = log->statistics();
    counters.collected = maintenance.droppedTombstones();
    const std::lock_guard lock(mutex);
    published = counters;
    historyBounds = log->historyBounds();
    if (answered > 0)
        refreshes.written(SteadyClock::now());
    queued -= qsizetype(answered);
    queuedBytes -= bytes;
}

void Writer::Private::add(Merge &&merge)
{
    {
        const std::lock_guard lock(mutex);
        if (!stopping && (merge.done || inbox.merges.size() < maxMerges)) {
            inbox.merges.push_back(std::move(merge));
            isUrgent = true;
            wake.notify_one();
            return;
        }
    }
    if (merge.done)
        merge.done(false);
}

/// Adds a call. Drops it if too many are waiting, because the disk hangs.
void Writer::Private::add(DiskHealth::Operation operation, Done done)
{
    {
        const std::lock_guard lock(mutex);
        if (!stopping && inbox.calls.size() < maxCalls) {
            inbox.calls.push_back({std::move(operation), std::move(done)});
            isUrgent = true;
            wake.notify_one();
            return;
        }
    }
    if (done)
        done(false);
}

Problem storageProblem(const StorageError &error)
{
    return {503, "storage", error.sentence.toUtf8()};
}

} // namespace nesoi
