// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "electorate.h"
#include "expirychecker.h"
#include "gossip/diskspeed.h"
#include "gossip/gossipnode.h"
#include "mutant.h"
#include "random.h"
#include "receivers.h"
#include "simulatedhooks.h"
#include "simulatedlive.h"
#include "simulatednetwork.h"
#include "simulatedwrites.h"
#include "store/batch.h"
#include "store/hybridclock.h"
#include "store/keepalive.h"
#include "store/store.h"
#include "timeline.h"
#include "tracelog.h"
#include "writechecker.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace nesoi::simulation
{

class SimulatedNode;

constexpr int oldLevel = 0; ///< Such a node drops each message with anything that wire format 2 does not have.
constexpr int futureLevel = currentLevel + 1; ///< Such a node writes unknown kinds, and adds fields to some writes.

constexpr char racerPrefix[] = "racer"; ///< Record::client of RacingClients begins with it.

/// What all nodes of a run share.
struct World {
    Timeline &timeline;
    SimulatedNetwork &network;
    TraceLog &trace;
    WriteChecker &writeChecker;
    Receivers &receivers;
    ExpiryChecker &deaths;
    GossipSettings gossip{};
    int ticksPerInterval = 10;
    TombstoneGrace grace{};
    qint64 compareBytes = 1024 * 1024; ///< In one response.
    qint64 bufferedEvents = 16'384; ///< Number of events that streams can resume from.
    Mutant mutant = Mutant::None;
    double upgradeChance = 0; ///< That an old node has the current level after a restart.
    std::vector<NetworkAddress> seeds{};
    BeginAlone beginAlone = BeginAlone::IfEmpty; ///< Of each new data file.
    /// The last generation with which a member has left, or with which an administrator has removed it.
    std::map<NodeId, quint64> departed{};
    NodeIds replaced{}; ///< Members at whose address another id has run later.
    std::function<SimulatedNode *(int node)> nodeAt{}; ///< Null if it is down.
    std::function<void(const SimulatedNode &node, const RecordPointer &tombstone)> dropped{};
    std::function<void(const SimulatedNode &node)> started = [](const SimulatedNode &) {};
    std::function<void()> linksChanged = [] {}; ///< Called after each fault, its end, and each start of a node.
    std::function<void(const SimulatedNode &node)> gotData = [](const SimulatedNode &) {};
    std::function<void(const SimulatedNode &node, const Record &record, bool isSynced)> racerStored{};
    std::function<void(const SimulatedNode &node, const Commit &commit)> committed{};
    std::function<void(int from, int to, const QByteArray &datagram)> sent{};
};

/// A row of a simulated data file. Only one of its members is set.
struct Row {
    RecordPointer written{};
    RecordPointer dropped{};
    std::vector<Checkpoint> checkpoints{};
    NodeId memberId{};
    quint64 generation = 0; ///< The node started.
    qint64 notedTime = 0; ///< Written at the end of each period (TombstoneGrace).
    std::optional<bool> hasData{}; ///< A file without such a row has the cluster's data.
    NetworkAddress member{}; ///< An additional seed for the next start.
    std::shared_ptr<const Roster> roster{};
    std::shared_ptr<const Electorate> electorate{};
};

/// What a client remembers between its heartbeats.
struct HeartbeatState {
    RecordPointer put{}; ///< Its last PUT, if keep-alives may follow it.
    QByteArray body{}; ///< Of that PUT.
    RecordVersion known{};
};

/// One node: small replacements for nesoid's Writer and gossip thread, with the real Store, Batch and GossipNode. Its
/// data file is a list of rows. A crash loses the unsynced ones.
class SimulatedNode
{
public:
    using DataFile = std::vector<Row>;
    SimulatedNode(World &world, int number, DataFile file, Random random, int level);
    ~SimulatedNode();

    void start();
    enum class Tail : quint8 { Lost, Kept };
    void crash(Tail unsynced);
    /// Shuts down cleanly: refuses writes, waits until another node has everything (at most 10 s), hands over the
    /// web-hooks, leaves the cluster and stops.
    void leave(const std::function<void()> &left);

    /// Stops the machine and its clocks. Its events and the datagrams for it wait.
    void pause();
    /// Lets the machine continue. Its wall clock is behind by the pause.
    void resume();

    /// A client's PUT (a body) or DELETE (none).
    void write(const ResourcePath &path, const std::optional<QByteArray> &body);
    /// A heartbeat of `nesoi run`: a keep-alive if possible, otherwise a PUT. state: must outlive the node.
    void heartbeat(const ResourcePath &host, const QByteArray &body, HeartbeatState &state);
    void submit(WriteRequest &&request);
    void storeDeaths(std::vector<RecordPointer> hosts); ///< Liveness::Reaper::store.
    GossipNode::Removal remove(NodeId member);
    bool declareVoters(const std::vector<NodeId> &ids, VoterChange change); ///< Returns whether the node accepts it.
    void advanceHorizon();
    void measureClocks() { m_gossip->measureClocks(); }
    /// Sets how many writes of a future node get a field.
    void setFieldsChance(double chance) { m_fieldsChance = chance; }
    using Done = std::function<void(bool isOnDisk)>;
    void submit(Batch::Job job, Done done = {});
    void send(const OutgoingDatagram &datagram);
    void push(const RecordPointer &record);
    /// Keeps checkpoints of web-hooks in the data file.
    void keep(std::vector<Checkpoint> &&checkpoints, Done done);
    /// listener: called for each record that becomes visible here. For measurements.
    void setAppliedListener(std::function<void(const Record &)> listener) { m_appliedListener = std::move(listener); }

    [[nodiscard]] SimulatedHooks &hooks() { return *m_hooks; } ///< Only while it is up.
    [[nodiscard]] SimulatedLive &live() { return *m_live; } ///< The same.
    [[nodiscard]] const SimulatedLive &live() const { return *m_live; }
    [[nodiscard]] SimulatedWrites &writes() { return *m_writes; } ///< The same.
    [[nodiscard]] const GossipNode &gossip() const { return *m_gossip; } ///< The same.

    /// Returns the lists of voters that have reached this node; while it is down, those of its data file.
    [[nodiscard]] const Voters &voters() const { return isUp() ? m_gossip->voters() : m_roster.voters; }
    [[nodiscard]] VoterLists voterLists() const; ///< The ids of voters(). An empty list stands for all members.
    [[nodiscard]] bool hasVoters() const; ///< Returns whether one of these lists is not empty.
    [[nodiscard]] bool hasSavedVoters() const { return voters() == m_roster.voters; }
    /// Returns how the node behaves. Checkers compare this with the world, and never take it for the truth.
    [[nodiscard]] bool claimsMajority() const { return !m_gossip->isCutOff(); }
    [[nodiscard]] bool claimsReadiness() const; ///< The same.
    /// group: includes this node.
    [[nodiscard]] bool mayBeMajority(const NodeIds &group) const { return m_electorate.mayBeMajority(*this, group); }

    /// Returns the subject of a web-hook as this node's clients see it.
    [[nodiscard]] Subject subjectOf(const ResourcePath &hook) const;
    /// Returns a function that calls subjectOf() later. It returns nothing if the node went down meanwhile.
    [[nodiscard]] std::function<std::optional<Subject>()> reader(const ResourcePath &hook) const;

    // ---- The data file. It may be exchanged while the node is down.

    [[nodiscard]] const DataFile &dataFile() const { return m_file; }
    [[nodiscard]] size_t synced() const { return m_synced; } ///< The number of rows that survive a crash.
    void replaceDataFile(DataFile file);
    [[nodiscard]] VirtualTime fileReplacedAt() const { return m_fileReplacedAt; }
    /// Returns the known checkpoints; while it is down, those of its data file.
    [[nodiscard]] const Checkpoints &checkpoints() const;
    [[nodiscard]] const Checkpoints &keptCheckpoints() const { return m_checkpoints; } ///< Those of its data file.
    [[nodiscard]] bool hasData() const { return m_hasData; } ///< As the data file says.
    /// Sets the setting for the next starts with this data file.
    void setBeginAlone(BeginAlone beginAlone) { m_beginAlone = beginAlone; }
    [[nodiscard]] BeginAlone beginAlone() const { return m_beginAlone; }
    /// Makes the disk accept or refuse writes.
    void setDisk(bool isWorking);
    [[nodiscard]] bool isHealthy() const { return m_isHealthy; }
    [[nodiscard]] VirtualTime healthySince() const { return m_healthySince; } ///< In the future if it is not.
    /// Makes each sync that begins within a duration take this time.
    void slowDownDisk(VirtualTime syncTime, VirtualTime duration);
    /// Returns since when the disk has been neither slow nor failing. It is in the future if the disk still is.
    [[nodiscard]] VirtualTime fastSince() const { return std::max(m_healthySince, slowUntil()); }
    [[nodiscard]] VirtualTime slowUntil() const { return std::max(m_slowUntil, m_slowSyncEnd); }

    // ---- Clocks

    void setClockOffset(VirtualTime offset) { m_clockOffset = offset; }
    [[nodiscard]] VirtualTime clockOffset() const { return m_clockOffset; }
    [[nodiscard]] MonotonicMs monotonicNow() const { return steadyMicroseconds() / 1000; }
    [[nodiscard]] qint64 steadyMicroseconds() const { return toSteady(m_world.timeline.now()); }
    /// The steady clocks of machines differ. time: not before the end of the last pause.
    [[nodiscard]] qint64 toSteady(VirtualTime time) const { return time + m_steadyAhead; }
    [[nodiscard]] qint64 wallMicroseconds() const;
    [[nodiscard]] qint64 clusterMicroseconds() const { return steadyMicroseconds() + m_clusterAhead; }
    /// Returns when clusterMicroseconds() has last leapt.
    [[nodiscard]] std::optional<VirtualTime> timeLeaptAt() const { return m_timeLeaptAt; }

    /// Returns a function that does nothing if the node went down meanwhile, and that waits while it is paused.
    template <typename Event>
    [[nodiscard]] auto whileAlive(Event event) const
    {
        return [this, life = m_life, event = std::move(event)](const auto &...arguments) mutable {
            if (!isUp() || m_life != life)
                return;
            if (isPaused())
                m_deferred.emplace_back([event, arguments...]() mutable { event(arguments...); });
            else
                event(arguments...);
        };
    }

    [[nodiscard]] bool isUp() const { return m_gossip != nullptr; }
    [[nodiscard]] bool isServing() const { return isUp() && m_gossip->hasData(); } ///< Clients can use it.
    [[nodiscard]] bool isPaused() const { return m_pausedAt.has_value(); }
    [[nodiscard]] bool isLeaving() const { return m_isLeaving; }
    [[nodiscard]] quint64 life() const { return m_life; } ///< Number of the current start.
    [[nodiscard]] VirtualTime startedAt() const { return m_startedAt; }
    [[nodiscard]] VirtualTime upSince() const; ///< Since when the cluster has been up, as far as this node knows.
    [[nodiscard]] const World &world() const { return m_world; }
    [[nodiscard]] int level() const { return m_level; }
    [[nodiscard]] WireFormat bestFormat() const { return m_level == oldLevel ? WireFormat::V2 : WireFormat::V3; }
    [[nodiscard]] int number() const { return m_number; }
    [[nodiscard]] QByteArray name() const { return 'n' + QByteArray::number(m_number); } ///< In traces.
    [[nodiscard]] NodeId id() const { return m_id; }
    /// Returns the ids with which it has been started, with any data file.
    [[nodiscard]] const std::set<NodeId> &ids() const { return m_ids; }
    /// Returns those of ids() that its data file has replaced. There are none if an old node has created the file.
    [[nodiscard]] const std::set<NodeId> &predecessors() const { return m_predecessors; }
    [[nodiscard]] NodeId author() const { return m_author; }
    [[nodiscard]] const Store &store() const { return *m_store; }

private:
    // The Writer.
    [[nodiscard]] Batch::Context batchContext();
    void addWrite(Batch &batch, WriteRequest request);
    [[nodiscard]] bool keepAlive(const ResourcePath &host, HeartbeatState &state);
    void publishKeepAlives();
    void beginBatch();
    void append(Record *record);
    void commit(Batch &batch);
    void endBatch(Batch &batch);
    void measureDisk(VirtualTime syncTime);
    void merge(std::vector<RecordPointer> records, Done done = {});
    void load();
    void apply(size_t row, Commit &commit);
    void maintain();
    void checkStoredTokens();

    // The gossip thread.
    void meetOthers();
    [[nodiscard]] bool speaksFormatOf(const QByteArray &message) const;
    [[nodiscard]] bool overlooksOwnDeathAt(int sender) const;
    void receive(int from, const QByteArray &datagram);
    void tick();
    void flush();
    void compare(const OutgoingComparison &comparison);
    [[nodiscard]] QByteArray respond(const QByteArray &request) const;
    void takeResponse(NodeId member, const QByteArray &response);
    void markData();
    void changeId();
    void rememberMembers();
    void saveRoster();
    [[nodiscard]] qint64 notedTime() const { return std::max(m_notedTime, m_latest.toMicroseconds()); }
    [[nodiscard]] VirtualTime tickInterval() const
    {
        return m_world.gossip.intervalMs * millisecond / m_world.ticksPerInterval;
    }
    void handOver(VirtualTime end, const std::function<void()> &left);
    void finishLeaving(const std::function<void()> &left);

    void stop();
    void trace(const std::function<QByteArray()> &text) const { m_world.trace.add(m_number, text); }

    World &m_world;
    const int m_number;
    Random m_random;
    int m_level;
    BeginAlone m_beginAlone = BeginAlone::IfEmpty;
    double m_fieldsChance = 0.5;
    VirtualTime m_clockOffset = 0;
    qint64 m_clusterAhead = 0; ///< The cluster's time minus the steady clock.
    VirtualTime m_steadyAhead = 1000 * second * (m_number + 1);
    qint64 m_steadyAtStart = 0;
    std::optional<VirtualTime> m_timeLeaptAt;
    std::optional<VirtualTime> m_pausedAt;
    mutable std::vector<std::function<void()>> m_deferred; ///< The events of a pause.
    quint64 m_life = 0;
    VirtualTime m_startedAt = 0;
    std::set<NodeId> m_ids;
    std::set<NodeId> m_predecessors;

    DataFile m_file;
    size_t m_synced = 0; ///< Rows.
    VirtualTime m_fileReplacedAt = 0;

    // The content of the rows:
    NodeId m_id;
    bool m_hasData = true;
    quint64 m_generation = 0;
    qint64 m_notedTime = 0;
    HybridTime m_latest; ///< Of all records.
    std::vector<quint64> m_periodEnds; ///< The last row of each period for which the node ran.
    Checkpoints m_checkpoints;
    Roster m_roster;
    Electorate m_savedElectorate;
    std::optional<Store> m_store; ///< Created again at each start.

    std::optional<KeepAliveBuffer> m_keepAlives; ///< The same.
    NodeId m_author; ///< Of clients' writes.
    HybridClock m_clock;
    std::vector<std::pair<Batch::Job, Done>> m_inbox;
    std::vector<Done> m_done; ///< To be called after the batch that is being written.
    std::vector<RecordPointer> m_withFields; ///< Writes of clients in that batch that got a field.
    std::vector<RecordPointer> m_owed; ///< Batch::Context::owed.
    bool m_isCommitting = false;
    bool m_isHealthy = true;
    VirtualTime m_healthySince = 0;
    DiskSpeed m_diskSpeed;
    VirtualTime m_slowSyncTime = 0;
    VirtualTime m_slowUntil = 0;
    VirtualTime m_slowSyncEnd = 0; ///< Of the last slow sync.
    bool m_isLeaving = false;
    Electorate m_electorate;

    std::unique_ptr<GossipNode> m_gossip; ///< Null while the node is down.
    std::unique_ptr<SimulatedHooks> m_hooks; ///< The same.
    std::unique_ptr<SimulatedLive> m_live; ///< The same.
    std::unique_ptr<SimulatedWrites> m_writes; ///< The same.
    /// All seeds may be gone when this node comes back, or one with a copy of its data file.
    std::set<NetworkAddress> m_knownAddresses;
    std::function<void(const Record &)> m_appliedListener;
};

} // namespace nesoi::simulation
