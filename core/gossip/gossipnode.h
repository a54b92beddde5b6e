// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/comparison.h"
#include "gossip/expiryhorizon.h"
#include "gossip/level.h"
#include "gossip/member.h"
#include "gossip/networkaddress.h"
#include "gossip/roster.h"
#include "store/record.h"

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

class Store;

constexpr qint64 timeJumpUs = 1'000'000; ///< A larger change of a clock is a jump, and no error of a measurement.

/// When a node that lacks the cluster's data may begin a cluster, because it finds no live member with data.
enum class BeginAlone : quint8 {
    Never,
    IfEmpty, ///< Only if neither it nor a live member has ever found such a member.
    Always, ///< Also with a part of the data.
};

struct GossipSettings {
    QByteArray cluster{"nesoi"}; ///< Datagrams of a cluster with another name are ignored and counted.
    int intervalMs = 500; ///< Between two rounds.
    qsizetype mtu = 1400; ///< Maximum size of a datagram, in bytes of payload. 450…65,000.
    double phiThreshold = 8; ///< 8: a mistake "once in a hundred million" (Hayashibara et al., 2004).
    qint64 forgetAfterMs = 24 * 3600 * 1000; ///< For dead and departed members. A cut does not count for the dead.
    int priority = 0; ///< Priority of this node in the election; the highest wins. −1000…1000.
    qint64 holdMs = 600'000; ///< A node that is cut off expires no host for this time; 0: it ignores cuts.
    BeginAlone beginAlone = BeginAlone::IfEmpty;
};

/// The identity of this node.
struct GossipIdentity {
    NodeId id;
    quint64 generation = 0; ///< Counts the starts of this node (kept in its data file).
    qint64 startedAtMs = 0; ///< Wall clock at the start; distinguishes two processes with one id.
    NetworkAddress address; ///< Where other nodes reach it, as far as it knows.
    /// The address was set by --advertise. Otherwise other nodes use the address that datagrams come from.
    bool isAdvertised = false;
    QByteArray version; ///< Version of the software, at most 24 bytes.
    int level = currentLevel; ///< Only tests have another one.
    bool hasData = true; ///< GossipNode::hasData() at the start (kept in its data file).
};

struct OutgoingDatagram {
    NetworkAddress to;
    QByteArray bytes;
};

struct OutgoingComparison {
    NodeId to;
    NetworkAddress address;
    CompareRequest request;
};

/// The cluster as one node sees it, and the protocol between nodes: it pushes new records, decides which members to
/// compare with, knows the members, detects failures and elects a leader. Free of I/O: datagrams, responses and time
/// go in, datagrams, requests and records come out, so the simulator runs the same code.
///
/// Threads: one. It reads the Store (which is thread-safe) and never changes it: records go to the Writer.
///
/// Guarantees:
///  1. No datagram is larger than GossipSettings::mtu. Whatever a datagram contains, memory stays bounded.
///  2. All randomness comes from the random function: equal inputs give equal outputs.
class GossipNode
{
public:
    using Random = std::function<quint64()>; ///< Uniform over all 64-bit numbers.

    GossipNode(GossipIdentity self, GossipSettings settings, const Store &store, Random random);
    ~GossipNode();

    /// Sets addresses to try while no other member is known, and occasionally afterwards.
    /// hasUnresolved: the address of a further seed is not known yet. That seed counts as silent.
    void setSeeds(std::vector<NetworkAddress> seeds, bool hasUnresolved = false);
    /// Continues at another address of this machine, and tells the other members.
    void setAddress(const NetworkAddress &address);
    /// Sets whether the disk accepts writes and the process is running normally. If not, this node does not lead and
    /// does not compare.
    void setHealthy(bool isHealthy);
    /// Sets DiskSpeed::isSlow(). A node with a slow disk leads only if no faster one can.
    void setDiskSlow(bool isSlow);

    /// Continues with the roster() of the last run. Its members are dead until they are heard of. Call it before
    /// tick(). notedTime: the latest time in the data file, in microseconds since 1970.
    void restore(const Roster &roster, qint64 notedTime, MonotonicMs now, qint64 wallMicroseconds);

    /// Performs all due actions. Call it about ten times per interval. wallMicroseconds: since 1970.
    void tick(MonotonicMs now, qint64 wallMicroseconds);
    void receive(const NetworkAddress &from, QByteArrayView datagram, MonotonicMs now, qint64 wallMicroseconds);

    /// Sends records of this node's clients to other members. The records must be on disk.
    void push(std::span<const RecordPointer> records, MonotonicMs now);
    /// Returns whether there is a member to push to.
    [[nodiscard]] bool hasPeers() const;

    /// Records when a write of a client became part of the Store.
    void noteWrite(MonotonicMs at);

    enum class Removal : quint8 { Done, IsLive, IsUnknown, IsVoter };
    /// Makes a dead member count as one that has left, on all nodes. It counts again if it returns.
    [[nodiscard]] Removal remove(NodeId id, MonotonicMs now);

    /// Probes members, so that expiryHorizon() soon reaches the present. Repeat it as long as a host waits for that.
    void advanceHorizon(MonotonicMs now);
    /// Lets one of the next ticks probe members, because the cluster's time may have jumped.
    void measureClocks();

    // ---- Declared voters

    /// Begins a change of the voters, or returns why not. Without ids, all members count again.
    [[nodiscard]] std::optional<Problem> declareVoters(std::vector<NodeId> ids, VoterChange change, MonotonicMs now);
    [[nodiscard]] const Voters &voters() const;
    /// Returns whether former voters are still needed: a majority does not have the latest list alone on disk yet.
    [[nodiscard]] bool areVotersChanging() const;
    /// Returns whether roster() must be saved now, before the mark of takeDataToMark().
    [[nodiscard]] bool takeVotersToSave();
    void votersSaved(const Voters &voters); ///< Call it whenever a roster is on disk.

    // ---- Comparisons. At most one with each member is in progress.

    /// Processes the response to a request of takeComparisons(); nothing means that no response arrived in time.
    /// Returns the records to write. Call written() afterwards, even if there are none.
    [[nodiscard]] std::vector<RecordPointer> receiveComparison(NodeId peer, std::optional<CompareResponse> &&response,
                                                               MonotonicMs now);
    void written(NodeId peer, bool isOnDisk, MonotonicMs now);

    /// Asks some members to compare at once. Member::holdsUntil shows when they have done it.
    void askToCompare(MonotonicMs now);

    // ---- Stopping

    /// Like askToCompare(). Call it repeatedly once the node no longer accepts writes of clients.
    void handOver(MonotonicMs now);
    /// Returns whether a live member has all that this node had at the first handOver(), or no other member is alive.
    /// A member of level 0 counts only if format 2 carries all of that.
    [[nodiscard]] bool isHandedOver() const;
    /// Returns whether this node has been in a cluster, and no other member is known to have its last write.
    [[nodiscard]] bool hasLoneWrites() const;
    /// Tells the other members that this node leaves. Do not call tick() afterwards.
    void leave(MonotonicMs now);

    // ---- What is to be done now. Each call returns it and empties it.

    [[nodiscard]] std::vector<OutgoingDatagram> takeDatagrams();
    [[nodiscard]] std::vector<RecordPointer> takeRecords(); ///< Records of other nodes, for the Writer.
    [[nodiscard]] std::vector<OutgoingComparison> takeComparisons();
    /// Returns whether an older process has the same id because the data file was copied. The node must then continue
    /// under a new id.
    [[nodiscard]] bool takeIdConflict();
    /// Returns whether the data file must be marked as having the cluster's data. Call dataMarked() afterwards.
    [[nodiscard]] bool takeDataToMark();
    void dataMarked(bool isOnDisk);

    // ---- What is known

    /// Returns whether the data file has once been compared with a member that had the cluster's data, or has begun the
    /// cluster. Until then the node is not ready, and must not serve clients. It never becomes false again.
    [[nodiscard]] bool hasData() const;
    /// Returns whether this node has compared with a live member since its start, or found none in time. A member
    /// of level 0 counts only if no newer one is alive.
    [[nodiscard]] bool isReady() const;
    /// Returns whether this node is not ready because it cannot fetch from other members (FetchHealth).
    [[nodiscard]] bool isBehind() const;
    /// Returns whether this node has done what it can to get the changes that it has missed before its start. Readiness
    /// is not enough: it may come from a member that has just started, too. It never becomes false again.
    [[nodiscard]] bool hasCaughtUp() const;
    [[nodiscard]] std::vector<Member> members(MonotonicMs now) const; ///< By id, this node included.
    /// Returns the addresses that the data file should keep as additional seeds. They include that of this node, so
    /// that a copy of the file finds the original.
    [[nodiscard]] std::vector<NetworkAddress> addressesToKeep() const;
    /// Returns the seeds at which no live member is known.
    [[nodiscard]] std::vector<NetworkAddress> silentSeeds() const;
    /// Returns the smallest number that is more than half of the voters. If none are declared, these are the members
    /// that have not left, with dead ones and this node; then it is at least 2 for a node that has only silent seeds.
    [[nodiscard]] int majority() const;
    /// Returns whether the live members are no majority. A member that does not hear this node is not live.
    [[nodiscard]] bool isCutOff() const;
    [[nodiscard]] ExpiryHorizon expiryHorizon() const;
    [[nodiscard]] Roster roster() const; ///< To be saved when it changes, which is seldom.
    [[nodiscard]] NodeId leader() const; ///< 0 while the members do not agree.
    /// Returns how far the cluster's time is ahead of this node's wall clock, in microseconds. The cluster's time is
    /// the median of all wall clocks, as of the last tick.
    [[nodiscard]] qint64 clusterOffsetUs() const;
    /// Returns when the cluster's time has last jumped. The node is then not ready until it has caught up.
    [[nodiscard]] std::optional<MonotonicMs> timeJumpedAt() const;
    /// Returns since when the registry has been up without a break, as far as this node knows: the start of the live
    /// member that started first.
    [[nodiscard]] MonotonicMs upSince() const;

    struct Statistics {
        quint64 datagramsSent = 0, datagramsReceived = 0;
        quint64 bytesSent = 0, bytesReceived = 0;
        quint64 recordsSent = 0, recordsReceived = 0; ///< By datagrams.
        quint64 recordsFetched = 0; ///< By comparisons.
        quint64 comparisons = 0, comparisonsFailed = 0; ///< Over TCP, ended.
        quint64 refusedMalformed = 0, refusedVersion = 0, refusedCluster = 0;
        quint64 refusedMembers = 0; ///< Ids that were ignored because there are too many members.
        quint64 refusedOverload = 0; ///< Records that arrived faster than they were written.
        quint64 leaderChanges = 0;
        quint64 skippedRecords = 0; ///< Records in valid messages that this version cannot store.
    };
    [[nodiscard]] const Statistics &statistics() const;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace nesoi
