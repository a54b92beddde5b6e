// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/cutoffhold.h"
#include "gossip/datagrampacker.h"
#include "gossip/election.h"
#include "gossip/fetchhealth.h"
#include "gossip/gossipnode.h"
#include "gossip/joining.h"
#include "gossip/membership.h"
#include "gossip/message.h"

#include <array>
#include <functional>
#include <limits>
#include <map>
#include <set>
#include <unordered_set>

namespace nesoi
{

/// The implementation of GossipNode. gossipnode.cpp contains what happens at certain times (rounds, probes, votes),
/// gossipexchange.cpp what happens when a datagram arrives, gossiprecords.cpp how records spread and reach a new node,
/// gossipmajority.cpp what depends on the majority, gossipvoters.cpp how the voters change, and gossiptime.cpp the
/// cluster's time. It carries out what Joining and CutOffHold decide.
struct GossipNode::Private {
    Private(GossipIdentity identity, GossipSettings nodeSettings, const Store &nodeStore, Random randomNumbers);

    // ---- Time
    void setTime(MonotonicMs monotonic, qint64 wallMicroseconds);
    void setTime(MonotonicMs monotonic) { setTime(monotonic, wallUs + (monotonic - now) * 1000); }
    [[nodiscard]] MonotonicMs runningMs() const { return now - firstTick.value_or(now); }
    void discountPause();
    void beginRound();
    void sendSynTo(const NetworkAddress &address, WireFormat format, bool isUrgent = false, NodeId peer = {});
    void sendSynTo(NodeId peer, bool isUrgent = false);
    void sendSynsToSeeds();
    [[nodiscard]] bool isSeedKnown(const NetworkAddress &seed) const;
    [[nodiscard]] bool areSeedsKnown() const;
    void sendProbes();
    void askAboutSuspects();
    void probePeers();
    void sendProbe(const NetworkAddress &to, WireFormat format);
    void vote();
    [[nodiscard]] bool mayVote(const std::vector<Candidate> &candidates) const;
    void changeDetails();
    void updateReadiness();
    [[nodiscard]] int priorityToPublish() const;
    void adoptGenerationAbove(quint64 generation);
    void pushDetails();
    void pushDeaths();

    // ---- The cluster's time
    [[nodiscard]] qint64 findClusterAheadUs() const; ///< Sorts the clocks of all members.
    [[nodiscard]] qint64 clusterTimeUs() const
    {
        return now * 1000 + (clusterAheadUs ? *clusterAheadUs : findClusterAheadUs());
    }
    void updateClusterTime();
    void measureClock(KnownMember &member, const MessageHeader &ack);
    void noteOwnPause(qint64 pauseUs, MonotonicMs after);
    [[nodiscard]] bool endsWaitAfterJump(const KnownMember *peer, MonotonicMs comparedAt) const;
    void restoreTime(const Roster::Time &time);
    [[nodiscard]] Roster::Time timeToSave(qint64 stepMs) const;

    // ---- Datagrams
    void process(const NetworkAddress &from, const Message &message);
    [[nodiscard]] std::pair<KnownMember *, bool> noteSender(const NetworkAddress &from, const Message &message);
    void noteSeedOwner(const NetworkAddress &address, NodeId owner);
    void respondToSelf(const NetworkAddress &from, const Message &message);
    void breakTie(const NetworkAddress &reachedAt, const MemberDetails &other);
    void sendDetails(const NetworkAddress &to, const MemberDetails &details, WireFormat format);
    void respondToDuplicate(const NetworkAddress &from, const MessageHeader &header);
    void noteDuplicate(const NetworkAddress &address, quint64 startedAtMs, std::pair<quint64, quint64> progress);
    void updateDetails(const Message &message);
    void updateEntries(const Message &message, bool isInContact);
    void shareSuspicions(const Message &message);
    void respond(const NetworkAddress &to, const Message &message, std::optional<bool> isEqual);
    struct Differences {
        std::vector<DigestEntry> entries{}; ///< By id.
        std::vector<MemberDetails> details{};
    };
    [[nodiscard]] Differences differences(const Message &message);
    void addDifference(Differences &differences, const DigestEntry &theirs, const DigestEntry &ours);

    // ---- Records
    void receiveRecords(const Message &message, KnownMember &sender);
    [[nodiscard]] bool isNew(const RecordPointer &record, std::vector<RecordPointer> &replies);
    void spread(std::span<const RecordPointer> what, NodeId sender);
    [[nodiscard]] bool needsNoRelay(std::span<const RecordPointer> what, const std::vector<NodeId> &targets) const;
    void pushTo(std::vector<NodeId> to, std::span<const RecordPointer> what, bool isSentToAll = false);
    [[nodiscard]] std::vector<NodeId> pushTargets(NodeId sender) { return pushTargets(members.peers(), sender); }
    [[nodiscard]] std::vector<NodeId> pushTargets(const std::vector<NodeId> &peers, NodeId sender);
    [[nodiscard]] std::vector<NodeId> withFormat3Targets(std::vector<NodeId> targets, NodeId sender);
    [[nodiscard]] std::optional<bool> compareState(const Message &message, const KnownMember &sender);
    void handleComparisonStatus(const Message &message, KnownMember &sender);
    void noteCompared(quint64 heartbeatThen, MonotonicMs begunAt, WireFormat format, NodeId peer);
    void turnToFormat3(NodeId peer);
    void compareWith(NodeId peer, bool isUrgent);
    void compareAnnounced();
    [[nodiscard]] bool hasRoomToCompare(NodeId peer) const;
    void begin(NodeId peer, const std::set<quint16> &parts);
    void endComparison(NodeId peer, bool isFinished);

    // ---- Joining
    void seekData(const Message &message, KnownMember &sender);
    void considerBeginning();
    void publishDataState();

    // ---- The majority
    [[nodiscard]] int majority(const VoterList &list) const;
    [[nodiscard]] int othersNeeded(const VoterList &list) const;
    [[nodiscard]] bool isMajority(const Voters &of, const std::function<bool(const KnownMember &)> &belongs) const;
    [[nodiscard]] bool isMajorityAlone() const;
    [[nodiscard]] std::optional<MonotonicMs>
        reachedByMajority(std::optional<MonotonicMs> (*timeOf)(const KnownMember &)) const;
    [[nodiscard]] MonotonicMs heardFromMajority() const;
    [[nodiscard]] std::optional<MonotonicMs> fetchedFromMajority(MonotonicMs liveSince) const;
    void keepAbsentMembers();
    [[nodiscard]] bool isCutOff() const;
    [[nodiscard]] int majorityOf(std::span<const DigestEntry> digest) const;
    [[nodiscard]] bool yieldsLead() const;
    void tellOfDead(const KnownMember &to, const IdRange &range, std::span<const DigestEntry> known);
    void remove(KnownMember &member, MonotonicMs since);
    [[nodiscard]] bool isPredecessor(const KnownMember &member) const;
    void removeReplaced();
    void updateHold();
    void noteShared(MonotonicMs until, WireFormat format);

    // ---- Declared voters
    [[nodiscard]] std::optional<Problem> checkNewVoters(const std::vector<NodeId> &ids, VoterChange change) const;
    void setVoters(Voters next);
    [[nodiscard]] bool areVotersConfirmed() const;
    void completeVoterChange();
    void exchangeVoters(const Message &message, KnownMember &sender);
    [[nodiscard]] bool awaitsVotersOf(const KnownMember &member) const;
    void sendVoters(KnownMember &to, bool wantsReply);

    // ---- Formats
    [[nodiscard]] WireFormat formatFor(NodeId member) const;
    [[nodiscard]] std::vector<NodeId> format3Peers() const;
    [[nodiscard]] bool mayHaveFormat3Peer() const;

    // ---- Digests and sending
    [[nodiscard]] std::vector<DigestEntry> digest(const IdRange &range) const;
    [[nodiscard]] DigestEntry entryOf(const KnownMember &member) const;
    [[nodiscard]] DigestEntry ownEntry() const;
    [[nodiscard]] MessageHeader header(MessageKind kind, WireFormat format) const;
    void send(const NetworkAddress &to, const QByteArray &datagram);
    void push(std::vector<NodeId> to, size_t maxDatagrams, const std::function<void(DatagramPacker &)> &fill,
              bool isSentToAll = false);
    [[nodiscard]] std::vector<NodeId> randomPeers(size_t max);
    [[nodiscard]] std::vector<NodeId> lastResponders() const;
    [[nodiscard]] size_t randomBelow(size_t bound) { return static_cast<size_t>(random() % bound); }
    void shuffle(std::vector<NodeId> &ids);

    /// An older process with this node's id.
    struct Duplicate {
        quint64 startedAtMs;
        std::pair<quint64, quint64> progress; ///< Generation, then heartbeat or revision.
        MonotonicMs first;
        int signs = 1;
    };
    struct TimeJump {
        MonotonicMs at;
        bool isCaughtUp = false;
    };
    struct InProgress {
        Comparison comparison;
        quint64 heartbeat; ///< Own heartbeat at its beginning.
        MonotonicMs begunAt;
        bool hasResponse = false;
        bool isBeingWritten = false; ///< The Writer has not finished the records of the last response.
    };

    GossipIdentity self;
    const GossipSettings settings;
    const Store &store;
    const Random random;
    const quint64 cluster; ///< clusterHash().

    Joining joining;
    MemberDetails own;
    quint64 heartbeat = 0;
    bool hasLeft = false;
    Membership members;
    Voters voters;
    Voters savedVoters; ///< Those in the data file.
    bool hasVotersToSave = false;
    Roster::Past past = Roster::Past::Alone;
    NetworkAddress firstAddress = self.address; ///< Roster::firstAddress.
    std::vector<NetworkAddress> formerAddresses; ///< The last few that setAddress() has replaced.
    quint64 replacedRevision = 0; ///< Membership::revision() at the last removeReplaced() of this round.
    std::optional<Duplicate> duplicate;
    NetworkAddress duplicateAddress; ///< Where another process with this node's id was last seen.
    MonotonicMs probesDuplicateUntil = std::numeric_limits<MonotonicMs>::min();
    bool hasIdConflict = false;
    NodeId leader;
    std::optional<quint64> votedRevision; ///< Membership::revision() at the last vote.

    std::vector<NetworkAddress> seeds;
    bool hasUnresolvedSeed = false;
    std::map<NetworkAddress, NodeId> seedOwners; ///< The members that responded from these addresses.

    MonotonicMs now = 0;
    qint64 wallUs = 0;
    Roster::Time savedTime; ///< From the data file.
    std::optional<qint64> clusterAheadUs; ///< The cluster's time minus the steady clock, as of the last tick.
    std::optional<qint64> expectedAheadUs; ///< The same, as savedTime suggests it.
    qint64 ownAheadUs = 0; ///< The wall clock minus the steady clock, as of the last tick.
    bool wantsClocks = false; ///< GossipNode::measureClocks().
    std::optional<TimeJump> timeJump; ///< The last one.
    std::optional<MonotonicMs> ownPauseFoundAt; ///< Of the last noteOwnPause().
    qint64 period = 0; ///< Period of the cluster's time (TombstoneGrace) at the last tick.
    std::optional<MonotonicMs> firstTick;
    MonotonicMs lastTick = 0;
    MonotonicMs nextRound = 0;
    MonotonicMs nextAskingAbout = 0; ///< askAboutSuspects() sends nothing earlier.
    std::vector<NodeId> nextPeers; ///< The members to talk to in the next rounds, from the back.
    /// Members whose details will be pushed, each with the member that sent them.
    std::map<NodeId, NodeId> detailsToPush;

    bool isHealthy = true;
    bool isDiskSlow = false;
    int stalls = 0; ///< Long pauses of the process that have followed each other closely.
    MonotonicMs lastStall = 0;
    std::optional<MonotonicMs> slowSince; ///< Since when the disk or the stalls make this node a bad leader.
    /// Since when the node has been waiting for a comparison with a live member: since its start, its last
    /// storage error or a jump of the time.
    std::optional<MonotonicMs> waitsSince;
    bool isReady = false;
    bool hasCaughtUp = !self.hasData; ///< A node without data has missed nothing when it has copied all of it.
    int failedComparisons = 0; ///< In a row, including those in format 2 that did not count.
    std::map<NodeId, InProgress> inProgress; ///< The comparisons, by member.
    FetchHealth fetches{settings.intervalMs};
    MonotonicMs nextComparison = 0; ///< The next regular comparison does not begin earlier.
    std::optional<quint64> comparedHeartbeat; ///< Own heartbeat at the beginning of the last finished comparison.
    NodeId urgentPeer; ///< A member that is about to stop and has asked for a comparison; 0: none.
    std::map<NodeId, std::set<quint16>> announced; ///< Parts with new records that are too large for a datagram.

    CutOffHold hold;
    MonotonicMs nextConfirming = 0; ///< probePeers() does not probe earlier.

    std::optional<MonotonicMs> lastWrite;
    MonotonicMs sharedUntil = -1; ///< Some member has had everything that this node had at this time.
    MonotonicMs sharedFormat2Until = -1; ///< Compat(0.1.0): The same for all that format 2 carries.
    std::optional<MonotonicMs> handsOverSince;
    /// Fingerprints of records that were given to the Writer in the last seconds, and in the seconds before. They may
    /// not be in the Store yet.
    std::array<std::unordered_set<quint64>, 2> recent;
    MonotonicMs recentSince = 0;

    std::vector<OutgoingDatagram> outgoing;
    std::vector<RecordPointer> records;
    std::vector<OutgoingComparison> comparisons;
    Statistics statistics;
};

} // namespace nesoi
