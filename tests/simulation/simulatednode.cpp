// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatednode.h"

#include "gossip/comparecodec.h"
#include "gossip/wirecodec.h"
#include "store/partindex.h"

#include <QByteArrayList>

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <limits>

namespace nesoi::simulation
{

namespace
{

constexpr qint64 epoch = 1'782'000'000'000'000; // June 2026: wall clocks begin here.
constexpr VirtualTime handOverLimit = 10 * second;
constexpr size_t rowsInCache = 10; // Records that are not on disk yet, if a mutant does not wait for it.

/// Returns the datagram as if its sender considered a member live.
QByteArray withLiveEntry(const QByteArray &datagram, NodeId member, quint64 cluster)
{
    auto message = decode(datagram, cluster);
    if (!message)
        return datagram;
    const auto entry = std::ranges::find(message->entries, member, &DigestEntry::id);
    return entry != message->entries.end() && std::exchange(entry->down, false) ? encode(*message, cluster) : datagram;
}

bool asksAboutSuspects(const QByteArray &datagram, quint64 cluster)
{
    const auto message = decode(datagram, cluster);
    return message && message->header.kind == MessageKind::Syn && !message->range && !message->entries.empty();
}

void noteDeparture(World &world, const SimulatedNode &witness, NodeId id)
{
    for (const Member &member : witness.gossip().members(witness.monotonicNow())) {
        if (member.id == id)
            world.departed[id] = std::max(world.departed[id], member.generation);
    }
}

QByteArray describeIds(const std::vector<NodeId> &ids)
{
    QByteArrayList names;
    for (const NodeId id : ids)
        names.append(id.toHex().first(4));
    return '[' + names.join(' ') + ']';
}

QByteArray describeView(const SimulatedNode &node)
{
    const VirtualTime error = node.clusterMicroseconds() - node.wallMicroseconds() + node.clockOffset();
    QByteArray text = QByteArray(node.gossip().isCutOff() ? "is cut off" : "has a majority") + ", its time is off by "
        + QByteArray::number(error / millisecond) + " ms, it sees";
    for (const Member &member : node.gossip().members(node.monotonicNow())) {
        const int number = SimulatedNetwork::nodeAt(member.address);
        text += ' ' + member.id.toHex().first(4) + (number < 0 ? QByteArray() : "@n" + QByteArray::number(number)) + ':'
            + toText(member.state).toByteArray();
    }
    for (const std::vector<NodeId> &list : node.voterLists())
        text += ' ' + describeIds(list);
    return text;
}

} // namespace

SimulatedNode::SimulatedNode(World &world, int number, DataFile file, Random random, int level)
    : m_world(world)
    , m_number(number)
    , m_random(random)
    , m_level(level)
{
    replaceDataFile(std::move(file));
}

SimulatedNode::~SimulatedNode() = default;

// ---- Starting and stopping

void SimulatedNode::start()
{
    if (m_life > 0 && m_level == oldLevel && m_random.chance(m_world.upgradeChance))
        m_level = currentLevel;
    ++m_life;
    m_startedAt = m_world.timeline.now();
    m_steadyAtStart = steadyMicroseconds();
    m_healthySince = std::max(m_healthySince, m_startedAt);
    m_file.push_back({.generation = ++m_generation});
    if (m_level == oldLevel && !std::exchange(m_hasData, true)) // It serves whatever it has.
        m_file.push_back({.hasData = true});
    m_synced = m_file.size();
    m_author = {m_random.next() | 1};
    m_clock = {};
    m_diskSpeed = {};
    m_clusterAhead = wallMicroseconds() - steadyMicroseconds();
    trace([this] {
        return "starts as member " + m_id.toHex().first(4) + ", author " + m_author.toHex().first(4) + ", generation "
            + QByteArray::number(m_generation) + ", level " + QByteArray::number(m_level);
    });

    meetOthers();
    m_hooks = std::make_unique<SimulatedHooks>(m_world, *this, m_random.split(), m_checkpoints);
    m_live = std::make_unique<SimulatedLive>(m_world, *this, m_random.split(), *m_hooks,
                                             m_roster.expiredUntil(notedTime()));
    m_writes = std::make_unique<SimulatedWrites>(m_world, *this, m_random.next());
    m_live->start();
    m_world.network.listen(m_number,
                           whileAlive([this](int from, const QByteArray &datagram) { receive(from, datagram); }));
    m_world.timeline.after(m_random.between(0, m_world.gossip.intervalMs * millisecond),
                           whileAlive([this] { tick(); }));
    m_world.timeline.after(m_random.between(0, second), whileAlive([this] { maintain(); }));
    checkStoredTokens();
    m_world.started(*this);
    m_world.linksChanged();
}

/// Derives revocations from the data file, which an old node may have written.
void SimulatedNode::checkStoredTokens()
{
    std::vector<RecordPointer> versions;
    for (const Row &row : std::span(m_file).first(m_synced)) {
        if (row.written && row.written->pathKind() == ResourceKind::Token)
            versions.push_back(row.written);
    }
    if (versions.empty())
        return;
    merge(std::move(versions), [this](bool isOnDisk) {
        if (!isOnDisk) // nesoid does not start then.
            m_world.timeline.after(100 * millisecond, whileAlive([this] { checkStoredTokens(); }));
    });
}

void SimulatedNode::meetOthers()
{
    m_ids.insert(m_id);
    std::ranges::remove_copy(m_ids, std::inserter(m_world.replaced, m_world.replaced.end()), m_id);
    m_electorate = m_savedElectorate;
    GossipIdentity identity{.id = m_id,
                            .generation = m_generation,
                            .startedAtMs = wallMicroseconds() / 1000,
                            .address = SimulatedNetwork::addressOf(m_number),
                            .version = "simulated",
                            .level = m_level,
                            .hasData = m_hasData || (m_world.mutant == Mutant::ForgetNewFile && m_generation > 1)};
    if (m_world.mutant == Mutant::ForgetMembers)
        m_roster.members.clear();
    if (m_world.mutant == Mutant::ForgetVoters)
        m_roster.voters = {};
    GossipSettings settings = m_world.gossip;
    settings.beginAlone = m_beginAlone;
    if (m_level == oldLevel)
        settings.holdMs = 0;
    m_gossip = std::make_unique<GossipNode>(std::move(identity), std::move(settings), *m_store,
                                            [this] { return m_random.next(); });
    m_gossip->restore(m_roster, notedTime(), monotonicNow(), wallMicroseconds());
    m_gossip->setHealthy(m_isHealthy);
    std::vector<NetworkAddress> seeds = m_world.seeds;
    seeds.insert(seeds.end(), m_knownAddresses.begin(), m_knownAddresses.end());
    m_gossip->setSeeds(std::move(seeds));
}

void SimulatedNode::crash(Tail unsynced)
{
    trace([&] { return QByteArray(unsynced == Tail::Lost ? "crashes, unsynced rows are lost" : "crashes"); });
    stop();
    if (unsynced == Tail::Lost)
        m_file.resize(m_world.mutant == Mutant::AnswerBeforeSync ? m_synced - std::min(m_synced, rowsInCache)
                                                                 : m_synced);
    load();
}

void SimulatedNode::leave(const std::function<void()> &left)
{
    if (!std::exchange(m_isLeaving, true)) {
        trace([] { return QByteArray("is about to leave"); });
        m_live->drain();
        handOver(m_world.timeline.now() + handOverLimit, left);
    }
}

void SimulatedNode::handOver(VirtualTime end, const std::function<void()> &left)
{
    const bool isWritten = !m_isCommitting && m_inbox.empty() && m_writes->isIdle();
    if (!(isWritten && m_gossip->isHandedOver()) && m_world.timeline.now() < end) {
        m_gossip->handOver(monotonicNow());
        flush();
        m_world.timeline.after(tickInterval(), whileAlive([=, this] { handOver(end, left); }));
        return;
    }
    // nesoid completes the waiting writes before it ends. The empty job follows them.
    m_hooks->stop([=, this] {
        const auto written
            = [=, this](bool) { m_world.timeline.after(0, whileAlive([=, this] { finishLeaving(left); })); };
        submit([](Batch &) {}, written);
    });
}

void SimulatedNode::finishLeaving(const std::function<void()> &left)
{
    trace([] { return QByteArray("leaves"); });
    noteDeparture(m_world, *this, m_id);
    m_gossip->leave(monotonicNow());
    flush();
    stop();
    load();
    left();
}

void SimulatedNode::stop()
{
    m_world.network.stopListening(m_number);
    rememberMembers();
    m_writes.reset();
    m_live.reset();
    m_hooks.reset();
    m_gossip.reset();
    m_inbox.clear();
    m_done.clear();
    m_owed.clear();
    m_isCommitting = false;
    m_isLeaving = false;
}

void SimulatedNode::pause()
{
    trace([] { return QByteArray("is paused"); });
    m_pausedAt = m_world.timeline.now();
    m_world.network.blockTcp(m_number);
}

void SimulatedNode::resume()
{
    trace([] { return QByteArray("is resumed"); });
    const VirtualTime pause = m_world.timeline.now() - std::exchange(m_pausedAt, std::nullopt).value();
    m_steadyAhead -= pause;
    m_clockOffset -= pause;
    m_world.network.unblockTcp(m_number);
    for (std::function<void()> &event : std::exchange(m_deferred, {}))
        m_world.timeline.after(0, std::move(event));
}

// ---- The data file

void SimulatedNode::replaceDataFile(DataFile file)
{
    m_file = std::move(file);
    m_beginAlone = m_world.beginAlone;
    m_fileReplacedAt = m_world.timeline.now();
    load();
    if (m_generation == 0)
        m_predecessors = m_level == oldLevel ? std::set<NodeId>() : m_ids;
}

void SimulatedNode::load()
{
    m_store.emplace(m_world.grace);
    m_keepAlives.emplace(*m_store);
    m_hasData = true;
    m_generation = 0;
    m_notedTime = 0;
    m_latest = {};
    m_periodEnds.clear();
    m_checkpoints = {};
    m_roster = {};
    m_savedElectorate = {};
    for (Row &row : m_file) {
        if (m_world.mutant == Mutant::TrustStoredTimes && row.written && isKeptAlive(*row.written)) {
            Record *plain = row.written->copy();
            plain->replaces = {};
            row.written = RecordPointer(plain);
        }
    }
    Commit ignored;
    for (size_t row = 0; row < m_file.size(); ++row)
        apply(row, ignored);
    m_synced = m_file.size();
}

void SimulatedNode::apply(size_t number, Commit &commit)
{
    const Row &row = m_file[number];
    if (row.written) {
        commit.changes.push_back(m_store->apply(row.written));
        m_latest = std::max(m_latest, row.written->time);
    }
    if (row.dropped)
        m_store->drop({&row.dropped, 1});
    for (const Checkpoint &checkpoint : row.checkpoints) {
        m_checkpoints.remove(checkpoint.hook); // The data file has one row for each web-hook.
        m_checkpoints.merge(checkpoint);
    }
    if (row.memberId != NodeId())
        m_id = row.memberId;
    m_hasData = row.hasData.value_or(m_hasData);
    m_generation = std::max(m_generation, row.generation);
    if (row.member.port != 0)
        m_knownAddresses.insert(row.member);
    if (row.roster)
        m_roster = *row.roster;
    if (row.electorate)
        m_savedElectorate = *row.electorate;
    if (row.notedTime != 0) {
        m_notedTime = row.notedTime;
        m_periodEnds.push_back(number);
    }
}

void SimulatedNode::setDisk(bool isWorking)
{
    m_isHealthy = isWorking;
    m_healthySince = isWorking ? m_world.timeline.now() : std::numeric_limits<VirtualTime>::max();
    trace([&] { return QByteArray(isWorking ? "its disk takes writes again" : "its disk refuses writes"); });
    if (isUp())
        m_gossip->setHealthy(isWorking);
}

void SimulatedNode::slowDownDisk(VirtualTime syncTime, VirtualTime duration)
{
    m_slowSyncTime = syncTime;
    m_slowUntil = m_world.timeline.now() + duration;
    trace([&] {
        return "its disk needs " + QByteArray::number(syncTime / millisecond) + " ms for each sync, for "
            + QByteArray::number(duration / second) + " s";
    });
}

// ---- The Writer

void SimulatedNode::write(const ResourcePath &path, const std::optional<QByteArray> &body)
{
    if (m_isLeaving)
        return;
    if (!body) {
        submit({.operation = WriteRequest::Operation::Delete, .document = {path, QByteArray()}});
        return;
    }
    if (!path.isKnown()) {
        submit({.document = {path, *body}});
        return;
    }
    const DocumentContext hook{.seen = subjectState(*m_store, path.subject(), m_live->liveness().dead())};
    WriteRequest request{.document = *parseDocument(path, *body, {}, hook)};
    if (path.kind() != ResourcePath::Kind::Hook) {
        submit(std::move(request));
        return;
    }
    submit([this, request, subject = subjectOf(path)](Batch &batch) {
        const size_t before = batch.records().size();
        addWrite(batch, request);
        if (batch.records().size() > before)
            m_world.receivers.registered(*batch.records().back(), subject);
    });
}

void SimulatedNode::heartbeat(const ResourcePath &host, const QByteArray &body, HeartbeatState &state)
{
    if (m_isLeaving)
        return;
    const bool isAllowed = !checkKeepAliveLevel(m_gossip->members(monotonicNow()));
    if (isAllowed && state.put && state.body == body && keepAlive(host, state))
        return;
    state = {};
    const auto put = std::make_shared<RecordPointer>();
    const auto job = [=, this](Batch &batch) {
        addWrite(batch, {.document = *parseDocument(host, body, {}, {}), .asksForKeepAlives = isAllowed});
        *put = batch.current(host);
    };
    submit(job, [=, &state](bool isOnDisk) {
        if (isOnDisk && isKeptAlive(**put))
            state = {.put = *put, .body = body, .known = (*put)->version()};
    });
}

/// Returns false if the client must send a PUT.
bool SimulatedNode::keepAlive(const ResourcePath &host, HeartbeatState &state)
{
    if (!m_isHealthy)
        return true; // The client tries again later.
    const auto accepted = m_keepAlives->accept(host, state.known, clusterMicroseconds());
    if (!accepted)
        return false;
    RecordPointer record = *accepted;
    if (m_world.mutant == Mutant::KeepAliveAsWrite) {
        record = RecordPointer(
            Record::create(host, record->updatedAt(), record->author, record->kind, record->body(), record->changedAt));
        merge({record});
    }
    trace([&] { return "keeps alive " + WriteChecker::toText(*record); });
    state.known = record->version();
    if (m_world.writeChecker.issued(record))
        m_world.deaths.keepAlives().accepted(*record, state.put);
    m_world.deaths.written(*record);
    return true;
}

void SimulatedNode::publishKeepAlives()
{
    if (m_keepAlives->isEmpty())
        return;
    const Commit commit = m_keepAlives->take();
    m_live->committed(commit);
    if (m_world.committed)
        m_world.committed(*this, commit);
    m_gossip->push(commit.derived, monotonicNow());
}

void SimulatedNode::storeDeaths(std::vector<RecordPointer> hosts)
{
    if (m_level == oldLevel || m_world.mutant == Mutant::ForgetDeaths)
        return;
    for (const RecordPointer &host : hosts)
        m_world.writeChecker.issued(host);
    merge(std::move(hosts));
}

void SimulatedNode::submit(WriteRequest &&request)
{
    submit([this, request](Batch &batch) { addWrite(batch, request); });
}

/// This version has no way to write a field. So a future node makes the record aside, and adds a copy with a field.
void SimulatedNode::addWrite(Batch &batch, WriteRequest request)
{
    const auto hasSamePath = [&](const Record *record) { return record->path() == request.document.path; };
    if (m_level < futureLevel || std::ranges::any_of(batch.records(), hasSamePath)
        || request.operation == WriteRequest::Operation::Reap || !m_random.chance(m_fieldsChance))
        return batch.add(std::move(request));
    Batch aside(batchContext());
    aside.add(std::move(request));
    const size_t before = batch.records().size();
    for (const Record *plain : aside.records()) {
        Encoder fields;
        fields.varint(1000);
        fields.sized(QByteArray(m_random.chance(0.1) ? 2000 : 10, 'f'));
        batch.add(RecordPointer(Record::create(plain->path(), plain->time, plain->author, plain->kind, plain->body(),
                                               plain->changedAt, plain->client(), plain->replaces, fields.take())));
    }
    if (batch.records().size() > before)
        m_withFields.emplace_back(batch.records().back());
}

Batch::Context SimulatedNode::batchContext()
{
    return {.store = *m_store,
            .clock = m_clock,
            .now = clusterMicroseconds(),
            .author = m_author,
            .maxStorage = std::numeric_limits<qint64>::max(),
            .acceptsTokens = true,
            .isDiskFailing = !m_isHealthy,
            .owed = m_owed};
}

void SimulatedNode::keep(std::vector<Checkpoint> &&checkpoints, Done done)
{
    submit([this, checkpoints](Batch &) { m_file.push_back({.checkpoints = checkpoints}); }, std::move(done));
}

void SimulatedNode::merge(std::vector<RecordPointer> records, Done done)
{
    if (m_world.mutant == Mutant::IgnoreTombstone)
        std::erase_if(records, [](const RecordPointer &record) { return record->isTombstone(); });
    if (m_world.mutant == Mutant::FirstWriterWins)
        std::erase_if(records,
                      [this](const RecordPointer &r) { return m_store->findIncludingTombstone(r->path()) != nullptr; });
    std::erase_if(records, [this](const RecordPointer &record) { return m_keepAlives->merge(record); });
    if (records.empty() && !done)
        return;
    const auto add = [records = std::move(records)](Batch &batch) {
        for (const RecordPointer &record : records)
            batch.add(record);
    };
    submit(add, std::move(done));
}

void SimulatedNode::submit(Batch::Job job, Done done)
{
    m_inbox.emplace_back(std::move(job), std::move(done));
    beginBatch();
}

void SimulatedNode::beginBatch()
{
    if (m_isCommitting || m_inbox.empty())
        return;
    m_isCommitting = true;
    const auto batch = std::make_shared<Batch>(batchContext());
    m_withFields.clear();
    for (auto &[job, done] : std::exchange(m_inbox, {})) {
        job(*batch);
        if (done)
            m_done.push_back(std::move(done));
    }
    if (m_level != oldLevel && m_world.mutant != Mutant::NoRevocation)
        batch->addRevocations();
    for (Record *record : batch->records())
        append(record);
    for (const RecordPointer &record : batch->derived()) {
        if (m_world.writeChecker.issued(record))
            trace([&] { return "derives " + WriteChecker::toText(*record); });
    }
    VirtualTime fsync = m_random.chance(0.01) ? m_random.between(20, 200) * millisecond : m_random.between(300, 3000);
    if (m_world.timeline.now() < m_slowUntil) {
        fsync = m_slowSyncTime;
        m_slowSyncEnd = m_world.timeline.now() + fsync;
    }
    const VirtualTime duration = m_file.size() == m_synced ? 0 : fsync;
    m_world.timeline.after(duration, whileAlive([=, this] {
                               if (duration > 0)
                                   measureDisk(duration);
                               endBatch(*batch);
                           }));
}

/// The time of a sync does not depend on its size here, and there is one each second. So any can serve as a probe.
void SimulatedNode::measureDisk(VirtualTime syncTime)
{
    if (const auto due = m_diskSpeed.nextProbe(); due && *due <= monotonicNow())
        m_diskSpeed.noteProbe(syncTime / millisecond, monotonicNow());
    else
        m_diskSpeed.noteCommit(syncTime / millisecond, monotonicNow());
    m_gossip->setDiskSlow(m_diskSpeed.isSlow());
}

void SimulatedNode::append(Record *record)
{
    const RecordPointer pointer(record);
    record->sequence = m_file.size() + 1;
    m_file.push_back({.written = pointer});
    if (record->client().startsWith(racerPrefix)) // The leader stores a draft before its author does.
        m_world.racerStored(*this, *record, false);
    else if (record->author != m_author)
        return;
    if (m_world.mutant == Mutant::WallClockOnly && record->pathKind() != ResourcePath::Kind::Hook)
        record->time = HybridTime::fromMicroseconds(wallMicroseconds());
    if (!m_world.writeChecker.issued(pointer))
        return; // It was forgotten here and comes back from another node.
    trace([&] { return "writes " + WriteChecker::toText(*record); });
    m_world.deaths.written(*record);
}

void SimulatedNode::commit(Batch &batch)
{
    publishKeepAlives();
    Commit commit;
    for (; m_synced < m_file.size(); ++m_synced) {
        apply(m_synced, commit);
        const Row &row = m_file[m_synced];
        if (row.dropped)
            m_world.dropped(*this, row.dropped);
        if (row.written && row.written->client().startsWith(racerPrefix))
            m_world.racerStored(*this, *row.written, true);
        if (row.written && m_appliedListener)
            m_appliedListener(*row.written);
    }
    m_live->committed(commit);
    if (m_world.committed)
        m_world.committed(*this, commit);
    std::vector<RecordPointer> written = m_withFields;
    written.insert(written.end(), batch.derived().begin(), batch.derived().end());
    for (const WriteReply &reply : batch.takeReplies()) {
        if (reply.outcome.record)
            written.push_back(reply.outcome.record);
    }
    for (const RecordPointer &record : written)
        m_world.writeChecker.acknowledged(*record);
    if (!written.empty())
        m_gossip->noteWrite(monotonicNow());
    m_gossip->push(written, monotonicNow());
}

void SimulatedNode::endBatch(Batch &batch)
{
    if (m_isHealthy)
        commit(batch);
    else
        m_file.resize(m_synced);
    m_owed = m_isHealthy ? std::vector<RecordPointer>() : batch.promised();
    m_isCommitting = false;
    for (const Done &done : std::exchange(m_done, {}))
        done(m_isHealthy);
    m_writes->flush();
    flush();
    beginBatch();
}

/// Called once a second: drops old tombstones, and records the end of each period (TombstoneGrace).
void SimulatedNode::maintain()
{
    trace([this] { return describeView(*this); });
    submit([this](Batch &) {
        std::vector<RecordPointer> tombstones = m_store->tombstones();
        if (m_world.mutant != Mutant::DropAtOnce)
            tombstones = droppableTombstones(tombstones, m_world.grace, clusterMicroseconds(), m_periodEnds);
        for (const RecordPointer &tombstone : tombstones) {
            trace([&] { return "drops the " + WriteChecker::toText(*tombstone); });
            m_file.push_back({.dropped = tombstone});
        }
        m_file.push_back({.notedTime = clusterMicroseconds()});
        rememberMembers();
        saveRoster();
    });
    m_world.timeline.after(second, whileAlive([this] { maintain(); }));
}

// ---- The gossip thread

/// message: a datagram, or a request of a comparison.
bool SimulatedNode::speaksFormatOf(const QByteArray &message) const
{
    return static_cast<WireFormat>(message.at(2)) <= bestFormat();
}

/// Releases up to 0.3.0 do not ask whether the sender of a datagram hears them.
bool SimulatedNode::overlooksOwnDeathAt(int sender) const
{
    if (m_world.mutant != Mutant::IgnoreOwnDeath && m_world.mutant != Mutant::TrustTheDeaf)
        return m_level == oldLevel;
    const SimulatedNode *node = m_world.nodeAt(sender);
    return node && node->gossip().isCutOff() == (m_world.mutant == Mutant::TrustTheDeaf);
}

void SimulatedNode::receive(int from, const QByteArray &datagram)
{
    if (isWriteMessage(datagram) && m_level != oldLevel)
        return m_writes->receive(from, datagram);
    if (isWriteMessage(datagram) || !speaksFormatOf(datagram))
        return;
    if (m_world.mutant == Mutant::NeedAllLinks && !m_world.network.reaches(m_number, 0))
        return;
    if (m_world.mutant == Mutant::NoWitnesses && asksAboutSuspects(datagram, clusterHash(m_world.gossip.cluster)))
        return;
    m_world.deaths.cutOffs().received(*this, datagram);
    m_electorate.received(datagram);
    const quint64 malformed = m_gossip->statistics().refusedMalformed;
    const QByteArray read
        = overlooksOwnDeathAt(from) ? withLiveEntry(datagram, m_id, clusterHash(m_world.gossip.cluster)) : datagram;
    m_gossip->receive(SimulatedNetwork::addressOf(from), read, monotonicNow(), wallMicroseconds());
    if (m_gossip->statistics().refusedMalformed > malformed)
        m_world.writeChecker.violated(name() + " cannot read a datagram of n" + QByteArray::number(from) + ": "
                                      + datagram.toHex());
    flush();
}

void SimulatedNode::tick()
{
    publishKeepAlives();
    m_gossip->tick(monotonicNow(), wallMicroseconds());
    m_writes->forgetRoster();
    if (claimsMajority())
        m_electorate.age(tickInterval(), m_world.gossip.forgetAfterMs * millisecond);
    const qint64 offset = m_world.mutant == Mutant::OwnClock ? 0 : m_gossip->clusterOffsetUs();
    const qint64 before = std::exchange(m_clusterAhead, wallMicroseconds() - steadyMicroseconds() + offset);
    if (std::abs(m_clusterAhead - before) > second / 2)
        m_timeLeaptAt = m_world.timeline.now();
    m_world.deaths.cutOffs().ticked(*this);
    flush();
    if (m_gossip->takeIdConflict())
        changeId();
    m_world.timeline.after(tickInterval(), whileAlive([this] { tick(); }));
}

void SimulatedNode::send(const OutgoingDatagram &datagram)
{
    if (datagram.bytes.size() > m_world.gossip.mtu)
        m_world.writeChecker.violated(name() + " sent a datagram of " + QByteArray::number(datagram.bytes.size())
                                      + " bytes");
    const int to = SimulatedNetwork::nodeAt(datagram.to);
    if (to < 0)
        return;
    if (m_world.sent)
        m_world.sent(m_number, to, datagram.bytes);
    m_world.network.send(m_number, to, datagram.bytes);
}

void SimulatedNode::push(const RecordPointer &record)
{
    m_gossip->push({&record, 1}, monotonicNow());
}

void SimulatedNode::flush()
{
    m_gossip->votersSaved(m_roster.voters);
    for (const OutgoingDatagram &datagram : m_gossip->takeDatagrams())
        send(datagram);
    if (std::vector<RecordPointer> records = m_gossip->takeRecords(); !records.empty())
        merge(std::move(records));
    for (const OutgoingComparison &comparison : m_gossip->takeComparisons())
        compare(comparison);
    if (m_gossip->takeVotersToSave()) {
        m_writes->forgetRoster();
        submit([this](Batch &) { saveRoster(); }, [this](bool) { flush(); });
    }
    if (m_gossip->takeDataToMark())
        markData();
}

void SimulatedNode::compare(const OutgoingComparison &comparison)
{
    const int peer = SimulatedNetwork::nodeAt(comparison.address);
    const QByteArray request = encode(comparison.request, clusterHash(m_world.gossip.cluster));
    const auto response = std::make_shared<QByteArray>();
    const auto respond = [=, &world = m_world] {
        *response = world.nodeAt(peer)->respond(request);
        return request.size() + response->size();
    };
    const auto ended = [this, response, member = comparison.to, id = m_id](bool hasSucceeded) {
        if (id == m_id)
            takeResponse(member, hasSucceeded ? *response : QByteArray());
    };
    m_world.network.request(m_number, peer, respond, whileAlive(ended));
}

QByteArray SimulatedNode::respond(const QByteArray &request) const
{
    const quint64 cluster = clusterHash(m_world.gossip.cluster);
    const auto decoded = decodeCompareRequest(request, cluster);
    if (!decoded || !speaksFormatOf(request))
        return {};
    CompareResponse response = respondToComparison(*decoded, *m_store, m_world.compareBytes, monotonicNow());
    response.lacksData = !m_gossip->hasData();
    if (m_world.mutant == Mutant::SkipPart)
        std::erase_if(response.parts, [](const CompareResponse::Part &part) { return part.number % 4 == 0; });
    return encode(response, cluster);
}

/// response: empty if there was none in time.
void SimulatedNode::takeResponse(NodeId member, const QByteArray &response)
{
    std::vector<RecordPointer> records = m_gossip->receiveComparison(
        member, decodeCompareResponse(response, clusterHash(m_world.gossip.cluster)), monotonicNow());
    trace([&] {
        return response.isEmpty() ? QByteArray("gets no response to a comparison")
                                  : "gets " + QByteArray::number(records.size()) + " records by a comparison";
    });
    const auto written = [this, member, id = m_id](bool isOnDisk) {
        if (id == m_id)
            m_gossip->written(member, isOnDisk, monotonicNow());
    };
    if (records.empty())
        written(true);
    else
        merge(std::move(records), written);
    flush();
}

void SimulatedNode::markData()
{
    const auto marked = [this, id = m_id](bool isOnDisk) {
        if (id == m_id)
            m_gossip->dataMarked(isOnDisk);
        if (!isOnDisk)
            return;
        trace([] { return QByteArray("has the cluster's data"); });
        m_world.gotData(*this);
    };
    submit([this](Batch &) { m_file.push_back({.hasData = true}); }, marked);
}

/// An older process has this node's id, because one data file is a copy of the other.
void SimulatedNode::changeId()
{
    rememberMembers();
    m_id = {m_random.next() | 1};
    trace([this] { return "has a copied data file, and is member " + m_id.toHex().first(4) + " from now on"; });
    submit([id = m_id, this](Batch &) { m_file.push_back({.memberId = id}); });
    meetOthers();
}

void SimulatedNode::rememberMembers()
{
    for (const NetworkAddress &address : m_gossip->addressesToKeep()) {
        if (m_knownAddresses.insert(address).second)
            m_file.push_back({.member = address});
    }
}

void SimulatedNode::saveRoster()
{
    Roster roster = m_gossip->roster();
    if (m_level == oldLevel) // Its data file only shows whether it has met a member.
        roster = {.past = std::min(roster.past, Roster::Past::Unnamed)};
    else
        m_file.push_back({.electorate = std::make_shared<Electorate>(m_electorate)});
    if (roster != m_roster)
        m_file.push_back({.roster = std::make_shared<Roster>(std::move(roster))});
}

GossipNode::Removal SimulatedNode::remove(NodeId member)
{
    trace([member] { return "is asked to remove member " + member.toHex().first(4); });
    noteDeparture(m_world, *this, member);
    return m_gossip->remove(member, monotonicNow());
}

bool SimulatedNode::declareVoters(const std::vector<NodeId> &ids, VoterChange change)
{
    const std::optional<Problem> problem = m_gossip->declareVoters(ids, change, monotonicNow());
    trace([&] {
        return (change == VoterChange::Forced ? "is forced" : "is asked") + (" to declare " + describeIds(ids))
            + (problem ? ": " + problem->type : QByteArray());
    });
    flush();
    return !problem;
}

void SimulatedNode::advanceHorizon()
{
    m_gossip->advanceHorizon(monotonicNow());
    flush();
}

// ---- What is known

bool SimulatedNode::claimsReadiness() const
{
    return m_gossip->isReady() || (m_world.mutant == Mutant::ReadyAfterJump && m_timeLeaptAt);
}

VoterLists SimulatedNode::voterLists() const
{
    VoterLists lists;
    for (const VoterList &list : voters().lists())
        lists.push_back(list.ids);
    return lists;
}

bool SimulatedNode::hasVoters() const
{
    return std::ranges::any_of(voters().lists(), [](const auto &list) { return !list.ids.empty(); });
}

Subject SimulatedNode::subjectOf(const ResourcePath &hook) const
{
    Subject subject;
    const ResourcePath path = hook.subject();
    if (path.isRecord()) {
        if (const RecordPointer record = m_store->find(path))
            subject[path.text()] = {record->changedAt, false};
        return subject;
    }
    for (const RecordPointer &host : m_store->members(path, {}).records)
        subject[host->path().text()] = {host->changedAt, !m_live->liveness().isAlive(host->path())};
    return subject;
}

std::function<std::optional<Subject>()> SimulatedNode::reader(const ResourcePath &hook) const
{
    return [this, hook, life = m_life] {
        return isUp() && m_life == life ? std::optional(subjectOf(hook)) : std::nullopt;
    };
}

const Checkpoints &SimulatedNode::checkpoints() const
{
    return m_hooks ? m_hooks->checkpoints() : m_checkpoints;
}

VirtualTime SimulatedNode::upSince() const
{
    const MonotonicMs since = std::min(m_gossip->upSince(), m_steadyAtStart / millisecond);
    return since * millisecond - toSteady(0);
}

qint64 SimulatedNode::wallMicroseconds() const
{
    return epoch + m_world.timeline.now() + m_clockOffset;
}

} // namespace nesoi::simulation
