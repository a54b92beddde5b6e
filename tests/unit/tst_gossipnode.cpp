// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossipnode.h"
#include "gossip/wirecodec.h"
#include "store/store.h"

#include <QTest>

#include <algorithm>
#include <map>
#include <optional>
#include <random>

namespace tst_gossipnode
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr qint64 wallAtStart = 1'790'000'000'000'000;
constexpr MonotonicMs tickMs = 50;

NetworkAddress addressOf(size_t index)
{
    return *NetworkAddress::fromText("10.0.0." + QByteArray::number(index + 1) + ":6553");
}

NodeId idOf(size_t index)
{
    return {index + 1};
}

/// A node with its store. It does the Writer's work immediately.
struct TestNode {
    std::unique_ptr<Store> store = std::make_unique<Store>();
    std::unique_ptr<GossipNode> gossip;
    HybridClock clock;
    quint64 generation = 0;
    qint64 clockAheadUs = 0;
    bool isRunning = false;
    bool hasFullDisk = false;
    quint64 comparisons = 0; ///< Requests.
    bool hasIdConflict = false;
    std::multimap<MonotonicMs, NodeId> timeouts; ///< Of requests that are blocked.
};

/// Nodes with a virtual clock and an in-memory network, which delivers at the next tick.
class Cluster
{
public:
    GossipSettings settings;
    double loss = 0;
    std::function<bool(size_t from, size_t to)> isCut = [](size_t, size_t) { return false; };
    std::function<bool(size_t from, size_t to)> isTcpBlocked;
    MonotonicMs tcpTimeoutMs = 10'000;
    MonotonicMs now = 1000;
    qsizetype largestDatagram = 0;
    qint64 maxResponseBytes = 100'000;
    std::optional<NetworkAddress> guessedAddress; ///< What all nodes take for their own address, as in containers.

    /// Adds nodes that have the first one as their seed.
    explicit Cluster(size_t nodes, GossipSettings nodeSettings = {})
        : settings(std::move(nodeSettings))
        , m_nodes(nodes)
    {
    }

    [[nodiscard]] TestNode &operator[](size_t index) { return m_nodes[index]; }
    [[nodiscard]] size_t size() const { return m_nodes.size(); }
    [[nodiscard]] GossipNode &gossip(size_t index) { return *m_nodes[index].gossip; }

    void start(size_t index, std::vector<NetworkAddress> seeds = {addressOf(0)}, std::optional<NodeId> id = {})
    {
        TestNode &node = m_nodes[index];
        GossipIdentity identity{.id = id.value_or(idOf(index)),
                                .generation = ++node.generation,
                                .startedAtMs = (wallAtStart + now * 1000) / 1000,
                                .address = guessedAddress.value_or(addressOf(index)),
                                .version = "0.1.0"};
        node.gossip = std::make_unique<GossipNode>(identity, settings, *node.store, [this] { return m_random(); });
        node.gossip->setSeeds(std::move(seeds));
        node.isRunning = true;
    }

    void startAll()
    {
        for (size_t i = 0; i < m_nodes.size(); ++i)
            start(i);
    }

    /// Returns the index of the leader.
    size_t startAndElect()
    {
        startAll();
        run(10'000);
        return leader().value - 1;
    }

    void blockTcpOf(size_t index)
    {
        isTcpBlocked = [index](size_t from, size_t to) { return from == index || to == index; };
    }

    void writeLarge(size_t index, QByteArrayView path) { write(index, path, '"' + QByteArray(3000, 'x') + '"'); }

    void kill(size_t index) { m_nodes[index].isRunning = false; }

    void write(size_t index, QByteArrayView path, const QByteArray &body = "{}\n"_ba)
    {
        TestNode &node = m_nodes[index];
        const RecordPointer record(Record::create(*ResourcePath::parse(path), node.clock.tick(wallOf(node)),
                                                  idOf(index), Record::Kind::Value, body));
        node.store->apply(record);
        if (node.isRunning)
            node.gossip->push({&record, 1}, now);
        collect(index);
    }

    /// Returns the record of a heartbeat by PUT, without storing it.
    RecordPointer heartbeat(size_t index, int ttl, int number)
    {
        TestNode &node = m_nodes[index];
        const ResourcePath host = *ResourcePath::parse("/srv/shop/web" + QByteArray::number(number));
        const HybridTime time = node.clock.tick(wallOf(node));
        const QByteArray body
            = "{\n  \"ttl\": " + QByteArray::number(ttl) + ",\n  \"updated_at\": \"" + time.toUpdatedAt() + "\"\n}\n";
        return RecordPointer(Record::create(host, time, idOf(index), Record::Kind::Value, body, {1}, {}, time));
    }

    /// Stores a heartbeat on all nodes, and returns a keep-alive for it that one of them has accepted.
    RecordPointer keepAlive(size_t index, int ttl, int number = 1)
    {
        TestNode &node = m_nodes[index];
        const RecordPointer put = heartbeat(index, ttl, number);
        for (TestNode &other : m_nodes)
            other.store->apply(RecordPointer(put->copy()));
        return *KeepAliveBuffer(*node.store).accept(put->path(), put->version(), wallOf(node) + 1000);
    }

    void push(size_t index, const std::vector<RecordPointer> &records)
    {
        gossip(index).push(records, now);
        collect(index);
    }

    void run(MonotonicMs duration)
    {
        for (const MonotonicMs end = now + duration; now < end;) {
            now += tickMs;
            deliver();
            for (size_t i = 0; i < m_nodes.size(); ++i) {
                if (!m_nodes[i].isRunning)
                    continue;
                m_nodes[i].gossip->tick(now, wallOf(m_nodes[i]));
                collect(i);
            }
        }
    }

    /// Runs until the condition is true. Returns the time that it took, or nothing if it took longer than the limit.
    template <typename Condition>
    std::optional<MonotonicMs> runUntil(MonotonicMs most, Condition condition)
    {
        for (const MonotonicMs begin = now; now - begin <= most; run(tickMs)) {
            if (condition())
                return now - begin;
        }
        return std::nullopt;
    }

    [[nodiscard]] MemberState stateOf(size_t member, size_t seenBy)
    {
        const auto members = gossip(seenBy).members(now);
        const auto found = std::ranges::find(members, idOf(member), &Member::id);
        return found == members.end() ? MemberState::Dead : found->state;
    }

    [[nodiscard]] std::optional<MonotonicMs> comparedAgo(size_t seenBy, size_t member)
    {
        const auto members = gossip(seenBy).members(now);
        return std::ranges::find(members, idOf(member), &Member::id)->comparedAgoMs;
    }

    [[nodiscard]] bool allSee(size_t member, MemberState state)
    {
        for (size_t i = 0; i < m_nodes.size(); ++i) {
            if (i != member && m_nodes[i].isRunning && stateOf(member, i) != state)
                return false;
        }
        return true;
    }

    [[nodiscard]] bool isWhole()
    {
        for (size_t i = 0; i < m_nodes.size(); ++i) {
            if (m_nodes[i].isRunning && !allSee(i, MemberState::Alive))
                return false;
        }
        return true;
    }

    /// Returns the leader if all running nodes agree on it, otherwise 0.
    [[nodiscard]] NodeId leader()
    {
        std::optional<NodeId> common;
        for (TestNode &node : m_nodes) {
            if (!node.isRunning)
                continue;
            if (common.value_or(node.gossip->leader()) != node.gossip->leader())
                return {};
            common = node.gossip->leader();
        }
        return common.value_or(NodeId());
    }

    [[nodiscard]] std::vector<size_t> notReady()
    {
        std::vector<size_t> indexes;
        for (size_t i = 0; i < m_nodes.size(); ++i) {
            if (m_nodes[i].isRunning && !gossip(i).isReady())
                indexes.push_back(i);
        }
        return indexes;
    }

    /// Returns whether exactly these nodes stay not ready, while a ready node is elected and keeps the lead.
    [[nodiscard]] bool staysAt(const std::vector<size_t> &indexes)
    {
        if (runUntil(6000, [&] { return notReady() != indexes; }))
            return false;
        const NodeId elected = leader();
        return elected != NodeId() && gossip(elected.value - 1).isReady()
            && !runUntil(60'000, [&] { return notReady() != indexes || leader() != elected; });
    }

    [[nodiscard]] bool allHave(QByteArrayView path)
    {
        return std::ranges::all_of(m_nodes, [&](const TestNode &node) {
            return !node.isRunning || node.store->find(*ResourcePath::parse(path));
        });
    }

    [[nodiscard]] bool isConverged()
    {
        const QByteArray tag = m_nodes.front().store->membersTag(ResourcePath::applications());
        return std::ranges::all_of(m_nodes, [&](const TestNode &node) {
            return !node.isRunning || node.store->membersTag(ResourcePath::applications()) == tag;
        });
    }

private:
    struct InFlight {
        size_t from;
        OutgoingDatagram datagram;
    };

    [[nodiscard]] qint64 wallOf(const TestNode &node) const { return wallAtStart + now * 1000 + node.clockAheadUs; }

    void collect(size_t index)
    {
        TestNode &node = m_nodes[index];
        if (!node.gossip)
            return;
        while (!node.timeouts.empty() && node.timeouts.begin()->first <= now) {
            const NodeId peer = node.timeouts.extract(node.timeouts.begin()).mapped();
            write(node, node.gossip->receiveComparison(peer, std::nullopt, now));
        }
        write(node, node.gossip->takeRecords());
        for (OutgoingDatagram &datagram : node.gossip->takeDatagrams()) {
            largestDatagram = std::max(largestDatagram, datagram.bytes.size());
            m_flying.push_back({index, std::move(datagram)});
        }
        for (const OutgoingComparison &comparison : node.gossip->takeComparisons())
            compare(index, comparison);
        node.hasIdConflict = node.gossip->takeIdConflict() || node.hasIdConflict;
    }

    void write(TestNode &node, const std::vector<RecordPointer> &records)
    {
        if (node.hasFullDisk)
            return;
        for (const RecordPointer &record : records) {
            node.clock.observe(record->time, wallOf(node));
            node.store->apply(record);
        }
    }

    /// The response comes immediately, unless TCP is blocked.
    void compare(size_t index, const OutgoingComparison &comparison)
    {
        TestNode &node = m_nodes[index];
        ++node.comparisons;
        const auto to = std::ranges::find_if(
            m_nodes, [&](const TestNode &other) { return addressOf(indexOf(other)) == comparison.address; });
        if (isTcpBlocked && isTcpBlocked(index, indexOf(*to))) {
            node.timeouts.emplace(now + tcpTimeoutMs, comparison.to);
            return;
        }
        std::optional<CompareResponse> response;
        if (to->isRunning && !isCut(index, indexOf(*to)))
            response = respondToComparison(comparison.request, *to->store, maxResponseBytes, now);
        write(node, node.gossip->receiveComparison(comparison.to, std::move(response), now));
        node.gossip->written(comparison.to, !node.hasFullDisk, now);
        collect(index);
    }

    [[nodiscard]] size_t indexOf(const TestNode &node) const
    {
        return static_cast<size_t>(std::distance(m_nodes.data(), &node));
    }

    void deliver()
    {
        std::uniform_real_distribution<> chance;
        for (const InFlight &flying : std::exchange(m_flying, {})) {
            for (size_t to = 0; to < m_nodes.size(); ++to) {
                if (addressOf(to) != flying.datagram.to || !m_nodes[to].isRunning || isCut(flying.from, to)
                    || chance(m_random) < loss)
                    continue;
                m_nodes[to].gossip->receive(addressOf(flying.from), flying.datagram.bytes, now, wallOf(m_nodes[to]));
                collect(to);
            }
        }
    }

    std::vector<TestNode> m_nodes;
    std::vector<InFlight> m_flying;
    std::mt19937_64 m_random{7};
};

} // namespace

class TestGossipNode : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nodesMeetThroughOneSeed();
    void aWriteReachesThreeNodesWithTheFirstPush();
    void keepAlivesAreRelayedOnlyIfThatMayHelp_data();
    void keepAlivesAreRelayedOnlyIfThatMayHelp();
    void aLostKeepAliveArrivesByAComparison();
    void heartbeatsThatHavePiledUpAreAllPushed_data();
    void heartbeatsThatHavePiledUpAreAllPushed();
    void aWriteReachesFiftyNodesWithinThreeSeconds();
    void writesConvergeInSpiteOfLoss();
    void aPartitionThatHealsConverges();
    void aNewNodeFetchesAllByComparison();
    void aRecordTooLargeForADatagramIsFetchedAtOnce();
    void noDatagramIsLargerThanTheMtu();
    void anIdleNodeSendsAndReceivesLessThanAKilobyteASecond();
    void aKilledNodeIsDeadForAllWithinThreeSeconds_data();
    void aKilledNodeIsDeadForAllWithinThreeSeconds();
    void noLiveNodeIsCalledDeadAtFivePercentLoss();
    void anOwnPauseIsNoDeathOfOthers();
    void aRestartedNodeIsAliveAtOnce();
    void aRestartedNodeExpiresNoHostBeforeItHasCompared();
    void aNodeThatLeavesHasLeftForAll();
    void aNodeThatLeavesTellsThoseThatSeemDead();
    void theForgottenStayForgotten();
    void oneLeaderIsElectedAndStaysWhenOthersJoin();
    void theHighestPriorityLeads();
    void aLeaderThatIsNotHealthyIsReplaced();
    void aNodeThatStopsKnowsWhenAnotherHasItsWrites();
    void aNodeIsReadyWhenItHasComparedOrFoundNoMember();
    void onlyABlockedNodeFallsBehind_data();
    void onlyABlockedNodeFallsBehind();
    void theLeaderStaysReadyIfAllAreBlocked();
    void ofTwoNodesTheOneThatCannotFetchFallsBehind();
    void aNodeStaysBehindUntilItCanFetch();
    void aNodeThatIsCutOffIsNotBehind();
    void aSlowLeaderYieldsOnlyToAFasterNode();
    void aKilledLeaderIsReplacedWithinFiveSeconds();
    void bothSidesOfAPartitionHaveALeader();
    void clockOffsetsAreMeasured();
    void writesWithAWrongClockReachAll();
    void theYoungerOfTwoProcessesWithOneIdFindsOut();
    void oneOfTwoCopiesThatStartTogetherFindsOut();
    void aSeedThatIsTheNodeItselfIsNoCopy();
    void aRestartIsNoCopy();
    void lateDetailsOfAFormerProcessAreNoCopy();
    void aRestoredBackupFetchesWhatItForgot();
    void aRestoredBackupIsNotTakenForItsFormerProcess();
    void otherClustersAndVersionsAreCounted();
    void itIsKnownWhenEachMemberComparedLast();
    void aLateEntryOfAMemberThatHasLeftIsIgnored();
    void anOldDeletionIsSentToAMemberThatMissedIt();
    void anOldDeletionWithLargeFieldsIsSentToo();
    void anOldDeletionIsSentAgainAfterAFullDisk();
    void aRunningMemberWithTheSameAddressIsNoPredecessor();
    void aLateDatagramOfAPredecessorReplacesNoMember();
    void equalInputsGiveEqualOutputs();
};

void TestGossipNode::nodesMeetThroughOneSeed()
{
    Cluster cluster(7);
    cluster.startAll();
    const auto met = cluster.runUntil(5000, [&] { return cluster.isWhole(); });
    QVERIFY(met);
    for (const Member &member : cluster.gossip(6).members(cluster.now)) {
        QCOMPARE(member.address, addressOf(member.id.value - 1));
        QCOMPARE(member.version, "0.1.0"_ba);
    }
}

void TestGossipNode::aWriteReachesThreeNodesWithTheFirstPush()
{
    Cluster cluster(3);
    cluster.startAll();
    cluster.run(5000);
    cluster.write(1, "/app/a");
    cluster.run(tickMs);
    QVERIFY(cluster.allHave("/app/a"));
}

void TestGossipNode::keepAlivesAreRelayedOnlyIfThatMayHelp_data()
{
    QTest::addColumn<int>("nodes");
    QTest::addColumn<int>("ttl");
    QTest::addColumn<bool>("isLinkDown");
    QTest::addColumn<bool>("isRelayed");
    QTest::newRow("all are reached") << 3 << 10 << false << false;
    QTest::newRow("a short ttl") << 3 << 5 << false << true;
    QTest::newRow("one does not receive from the sender") << 3 << 10 << true << true;
    QTest::newRow("more members than targets") << 5 << 10 << false << true;
}

void TestGossipNode::keepAlivesAreRelayedOnlyIfThatMayHelp()
{
    QFETCH(int, nodes);
    QFETCH(int, ttl);
    QFETCH(bool, isLinkDown);
    QFETCH(bool, isRelayed);
    Cluster cluster(static_cast<size_t>(nodes));
    cluster.startAll();
    cluster.run(5000);
    cluster.isCut = [=](size_t from, size_t to) { return isLinkDown && from == 0 && to == 2; };
    cluster.run(2000);
    const RecordPointer record = cluster.keepAlive(0, ttl);
    cluster.push(0, {record});
    cluster.run(2 * tickMs);
    quint64 sent = 0;
    for (size_t i = 1; i < cluster.size(); ++i) {
        QVERIFY(cluster[i].store->find(record->path())->version() == record->version());
        sent += cluster.gossip(i).statistics().recordsSent;
    }
    QCOMPARE(sent > 0, isRelayed);
}

void TestGossipNode::aLostKeepAliveArrivesByAComparison()
{
    Cluster cluster(3);
    cluster.startAll();
    cluster.run(7000);
    cluster.isCut = [](size_t from, size_t to) { return from != 1 && to != 1; };
    const RecordPointer record = cluster.keepAlive(0, 10);
    cluster.push(0, {record});
    QVERIFY(
        cluster.runUntil(3000, [&] { return cluster[2].store->find(record->path())->version() == record->version(); }));
}

void TestGossipNode::heartbeatsThatHavePiledUpAreAllPushed_data()
{
    QTest::addColumn<bool>("byPut");
    QTest::newRow("keep-alives") << false;
    QTest::newRow("PUT") << true;
}

void TestGossipNode::heartbeatsThatHavePiledUpAreAllPushed()
{
    QFETCH(const bool, byPut);
    constexpr int hosts = 5000;
    Cluster cluster(3);
    cluster.startAll();
    cluster.run(5000);
    std::vector<RecordPointer> records;
    records.reserve(hosts);
    for (int i = 0; i < hosts; ++i)
        records.push_back(byPut ? cluster.heartbeat(0, 10, i) : cluster.keepAlive(0, 10, i));
    cluster.push(0, records);
    cluster.run(tickMs);
    for (const size_t node : {size_t(1), size_t(2)})
        QCOMPARE(cluster.gossip(node).statistics().recordsReceived, hosts);
}

void TestGossipNode::aWriteReachesFiftyNodesWithinThreeSeconds()
{
    Cluster cluster(50);
    cluster.startAll();
    QVERIFY(cluster.runUntil(20'000, [&] { return cluster.isWhole(); }));
    cluster.write(17, "/app/a");
    const auto took = cluster.runUntil(3000, [&] { return cluster.allHave("/app/a"); });
    QVERIFY(took);
}

void TestGossipNode::writesConvergeInSpiteOfLoss()
{
    Cluster cluster(5);
    cluster.loss = 0.2;
    cluster.startAll();
    cluster.run(5000);
    for (int i = 0; i < 400; ++i) {
        cluster.write(static_cast<size_t>(i % 5), "/app/a" + QByteArray::number(i % 150));
        if (i % 4 == 0)
            cluster.run(tickMs);
    }
    QVERIFY(cluster.runUntil(10'000, [&] { return cluster.isConverged(); }));
    QCOMPARE(cluster[3].store->size().of(ResourceKind::Application), 150);
}

void TestGossipNode::aPartitionThatHealsConverges()
{
    Cluster cluster(4);
    cluster.startAll();
    cluster.run(5000);
    cluster.isCut = [](size_t from, size_t to) { return (from < 2) != (to < 2); };
    cluster.run(10'000);
    QVERIFY(cluster.stateOf(0, 3) == MemberState::Dead);
    cluster.write(0, "/app/both", "{\"side\": 1}\n");
    cluster.run(1000);
    cluster.write(3, "/app/both", "{\"side\": 2}\n");
    cluster.write(1, "/app/left");
    cluster.isCut = [](size_t, size_t) { return false; };
    QVERIFY(cluster.runUntil(5000, [&] { return cluster.isConverged() && cluster.isWhole(); }));
    QCOMPARE(cluster[0].store->find(*ResourcePath::parse("/app/both"))->body(), "{\"side\": 2}\n"_ba);
}

void TestGossipNode::aNewNodeFetchesAllByComparison()
{
    Cluster cluster(2);
    cluster.start(0, {});
    for (int i = 0; i < 5000; ++i)
        cluster.write(0, "/app/a" + QByteArray::number(i));
    cluster.start(1);
    QVERIFY(cluster.runUntil(1000, [&] { return cluster.isConverged(); }));
    QVERIFY(cluster[1].comparisons > 10); // Several responses.
    QCOMPARE(cluster[1].store->size().of(ResourceKind::Application), 5000);
}

void TestGossipNode::aRecordTooLargeForADatagramIsFetchedAtOnce()
{
    Cluster cluster(3);
    cluster.startAll();
    cluster.run(5000);
    cluster.write(0, "/app/small");
    cluster.write(0, "/app/large", QByteArray(5000, 'x'));
    cluster.write(0, "/app/after");
    QVERIFY(cluster.runUntil(200, [&] { return cluster.allHave("/app/large") && cluster.allHave("/app/after"); }));
}

void TestGossipNode::noDatagramIsLargerThanTheMtu()
{
    GossipSettings settings;
    settings.mtu = 512;
    Cluster cluster(30, settings);
    cluster.startAll();
    cluster.run(3000);
    for (int i = 0; i < 300; ++i) {
        cluster.write(static_cast<size_t>(i % 30), "/app/a" + QByteArray::number(i), QByteArray(i, 'x') + "\n");
        if (i % 10 == 0)
            cluster.run(tickMs);
    }
    QVERIFY(cluster.runUntil(5000, [&] { return cluster.isConverged(); }));
    QVERIFY(cluster.largestDatagram > 450);
    QVERIFY(cluster.largestDatagram <= 512);
}

void TestGossipNode::anIdleNodeSendsAndReceivesLessThanAKilobyteASecond()
{
    Cluster cluster(3);
    cluster.startAll();
    for (size_t i = 0; i < 3; ++i)
        cluster.write(i, "/app/a" + QByteArray::number(i));
    cluster.run(10'000);
    const GossipNode::Statistics before = cluster.gossip(1).statistics();
    cluster.run(100'000);
    const GossipNode::Statistics &after = cluster.gossip(1).statistics();
    const quint64 bytes = after.bytesSent + after.bytesReceived - before.bytesSent - before.bytesReceived;
    QVERIFY2(bytes < 100'000, QByteArray::number(bytes).constData());
    QVERIFY(bytes > 10'000);
}

void TestGossipNode::aKilledNodeIsDeadForAllWithinThreeSeconds_data()
{
    QTest::addColumn<MonotonicMs>("lived");
    for (const MonotonicMs lived : {3000, 10'000, 10'150, 10'300, 60'000, 60'450, 600'000})
        QTest::addRow("after %lld ms", lived) << lived;
}

void TestGossipNode::aKilledNodeIsDeadForAllWithinThreeSeconds()
{
    QFETCH(const MonotonicMs, lived);
    Cluster cluster(3);
    cluster.startAll();
    cluster.run(lived);
    cluster.kill(2);
    const auto took = cluster.runUntil(3000, [&] { return cluster.allSee(2, MemberState::Dead); });
    QVERIFY(took);
    QVERIFY2(*took >= 1000, QByteArray::number(*took).constData());
}

void TestGossipNode::noLiveNodeIsCalledDeadAtFivePercentLoss()
{
    Cluster cluster(3);
    cluster.loss = 0.05;
    cluster.startAll();
    cluster.run(5000);
    for (int i = 0; i < 3600 * 5; ++i) { // An hour.
        cluster.run(200);
        for (size_t by = 0; by < 3; ++by) {
            for (size_t member = 0; member < 3; ++member)
                QVERIFY(cluster.stateOf(member, by) != MemberState::Dead);
        }
    }
}

void TestGossipNode::anOwnPauseIsNoDeathOfOthers()
{
    Cluster cluster(3);
    cluster.startAll();
    cluster.run(10'000);
    cluster[2].isRunning = false; // Stopped, not ended.
    cluster.run(20'000);
    cluster[2].isRunning = true;
    cluster.run(tickMs);
    QCOMPARE(cluster.stateOf(0, 2), MemberState::Alive);
    QVERIFY(cluster.runUntil(2000, [&] { return cluster.isWhole(); }));
}

void TestGossipNode::aRestartedNodeIsAliveAtOnce()
{
    Cluster cluster(3);
    cluster.startAll();
    cluster.run(10'000);
    cluster.kill(1);
    cluster.run(10'000);
    QVERIFY(cluster.allSee(1, MemberState::Dead));
    cluster.start(1);
    QVERIFY(cluster.runUntil(1500, [&] { return cluster.isWhole(); }));
    QCOMPARE(cluster.gossip(0).members(cluster.now)[1].generation, quint64(2));
}

void TestGossipNode::aRestartedNodeExpiresNoHostBeforeItHasCompared()
{
    Cluster cluster(3);
    cluster.startAll();
    cluster.run(5000);
    const Roster roster = cluster.gossip(1).roster();
    cluster.kill(1);
    cluster.write(0, "/app/missed");
    cluster.run(200);
    cluster.start(1);
    cluster.gossip(1).restore(roster, 0, cluster.now, wallAtStart + cluster.now * 1000);
    cluster.write(0, "/app/early"); // It arrives before the first tick, like all that waits in the socket at a start.
    cluster[1].hasFullDisk = true; // No comparison can finish.
    cluster.run(1000);
    QVERIFY(cluster.gossip(1).expiryHorizon().isHeld);
    cluster[1].hasFullDisk = false;
    QVERIFY(cluster.runUntil(5000, [&] { return !cluster.gossip(1).expiryHorizon().isHeld; }));
    QVERIFY(cluster.allHave("/app/missed"));
}

void TestGossipNode::aNodeThatLeavesHasLeftForAll()
{
    Cluster cluster(4);
    cluster.startAll();
    cluster.run(10'000);
    cluster.gossip(1).leave(cluster.now);
    cluster.run(2 * tickMs);
    cluster.kill(1);
    QVERIFY(cluster.allSee(1, MemberState::Left));
    cluster.run(10'000);
    QVERIFY(cluster.allSee(1, MemberState::Left));
    cluster.start(1);
    QVERIFY(cluster.runUntil(2000, [&] { return cluster.isWhole(); }));
}

void TestGossipNode::aNodeThatLeavesTellsThoseThatSeemDead()
{
    Cluster cluster(2);
    cluster.startAll();
    cluster.run(10'000);
    cluster.isCut = [](size_t from, size_t) { return from == 0; };
    QVERIFY(cluster.runUntil(60'000, [&] { return !cluster.gossip(1).hasPeers(); }));
    cluster.gossip(1).leave(cluster.now);
    cluster.run(2 * tickMs);
    cluster.kill(1);
    QVERIFY(cluster.allSee(1, MemberState::Left));
    QVERIFY(!cluster.gossip(0).isCutOff());
}

void TestGossipNode::theForgottenStayForgotten()
{
    GossipSettings settings;
    settings.forgetAfterMs = 20'000;
    Cluster cluster(4, settings);
    cluster.startAll();
    cluster.run(5000);
    cluster.kill(3);
    cluster.run(15'000);
    cluster.kill(2);
    cluster.start(2); // It knows of the dead one only from other members.
    cluster.run(20'000);
    for (size_t i = 0; i < 3; ++i)
        QCOMPARE(cluster.gossip(i).members(cluster.now).size(), size_t(3));
}

void TestGossipNode::oneLeaderIsElectedAndStaysWhenOthersJoin()
{
    Cluster cluster(4);
    for (size_t i : {2, 1, 3})
        cluster.start(i, {addressOf(2)});
    cluster.run(5000);
    const NodeId leader = cluster.leader();
    QVERIFY(leader != NodeId());
    const quint64 changes = cluster.gossip(3).statistics().leaderChanges;
    cluster.start(0, {addressOf(3)}); // The smallest id, the same priority.
    cluster.run(10'000);
    QVERIFY(cluster.isWhole());
    QCOMPARE(cluster.leader(), leader);
    QCOMPARE(cluster.gossip(3).statistics().leaderChanges, changes);
}

void TestGossipNode::theHighestPriorityLeads()
{
    Cluster cluster(3);
    cluster.start(0);
    cluster.settings.priority = 5;
    cluster.start(1);
    cluster.settings.priority = -5;
    cluster.start(2);
    QVERIFY(cluster.runUntil(5000, [&] { return cluster.leader() == idOf(1); }));
}

void TestGossipNode::aLeaderThatIsNotHealthyIsReplaced()
{
    Cluster cluster(3);
    cluster.startAll();
    cluster.run(10'000);
    const NodeId leader = cluster.leader();
    QVERIFY(leader != NodeId());
    cluster.gossip(leader.value - 1).setHealthy(false);
    const auto isReplaced = [&] { return cluster.leader() != NodeId() && cluster.leader() != leader; };
    QVERIFY(cluster.runUntil(1000, isReplaced));
    const NodeId next = cluster.leader();
    cluster.gossip(leader.value - 1).setHealthy(true);
    cluster.run(5000);
    QCOMPARE(cluster.leader(), next); // A healthy leader stays.
}

void TestGossipNode::aNodeThatStopsKnowsWhenAnotherHasItsWrites()
{
    Cluster cluster(3);
    cluster.start(0, {});
    cluster.run(100);
    QVERIFY(cluster.gossip(0).isHandedOver()); // There is no other member.
    cluster.start(1);
    cluster.start(2);
    cluster.run(5000);
    cluster.loss = 1;
    cluster.write(0, "/app/dm");
    cluster.gossip(0).handOver(cluster.now);
    cluster.run(200);
    QVERIFY(!cluster.gossip(0).isHandedOver());
    cluster.loss = 0;
    const auto isHandedOver = [&] {
        cluster.gossip(0).handOver(cluster.now);
        return cluster.gossip(0).isHandedOver();
    };
    QVERIFY(cluster.runUntil(500, isHandedOver));
    QVERIFY(cluster[1].store->find(*ResourcePath::parse("/app/dm"))
            || cluster[2].store->find(*ResourcePath::parse("/app/dm")));
}

void TestGossipNode::aNodeIsReadyWhenItHasComparedOrFoundNoMember()
{
    Cluster cluster(3);
    cluster.start(0, {});
    cluster.run(tickMs);
    QVERIFY(cluster.gossip(0).isReady()); // It has no seeds.
    for (int i = 0; i < 3000; ++i)
        cluster.write(0, "/app/a" + QByteArray::number(i));
    cluster.start(1);
    cluster.run(tickMs);
    QVERIFY(!cluster.gossip(1).isReady());
    QVERIFY(cluster.runUntil(2000, [&] { return cluster.gossip(1).isReady(); }));
    QVERIFY(cluster.isConverged());
    cluster.start(2, {addressOf(9)}); // There is no node.
    cluster.isCut = [](size_t from, size_t to) { return from == 2 || to == 2; };
    cluster.run(4000);
    QVERIFY(!cluster.gossip(2).isReady());
    cluster.run(2000);
    QVERIFY(cluster.gossip(2).isReady());
}

void TestGossipNode::onlyABlockedNodeFallsBehind_data()
{
    QTest::addColumn<int>("size");
    QTest::addColumn<bool>("leads");
    QTest::addColumn<int>("timeoutMs");
    for (const int size : {3, 12}) {
        for (const int timeoutMs : {0, 10'000}) {
            QTest::addRow("follower of %d, %d ms", size, timeoutMs) << size << false << timeoutMs;
            QTest::addRow("leader of %d, %d ms", size, timeoutMs) << size << true << timeoutMs;
        }
    }
}

void TestGossipNode::onlyABlockedNodeFallsBehind()
{
    QFETCH(int, size);
    QFETCH(bool, leads);
    QFETCH(int, timeoutMs);
    Cluster cluster(static_cast<size_t>(size));
    const size_t blocked = (cluster.startAndElect() + (leads ? 0 : 1)) % cluster.size();
    const size_t writer = (blocked + 1) % cluster.size();
    const size_t reader = (blocked + 2) % cluster.size();
    cluster.tcpTimeoutMs = timeoutMs;
    cluster.blockTcpOf(blocked);
    cluster.writeLarge(writer, "/app/shop");
    QVERIFY(!cluster.runUntil(7000, [&] { return !cluster.notReady().empty(); }));
    QVERIFY(cluster.runUntil(40'000, [&] { return cluster.gossip(blocked).isBehind(); }));
    QVERIFY(cluster.staysAt({blocked}));
    for (int i = 0; i < 20; ++i) {
        const QByteArray path = "/app/a" + QByteArray::number(i);
        cluster.writeLarge(writer, path);
        cluster.run(300);
        QVERIFY(cluster[reader].store->find(*ResourcePath::parse(path)));
    }
    cluster.isTcpBlocked = {};
    QVERIFY(cluster.runUntil(15'000, [&] { return cluster.notReady().empty() && cluster.isConverged(); }));
}

void TestGossipNode::theLeaderStaysReadyIfAllAreBlocked()
{
    for (const size_t size : {2U, 3U, 5U}) {
        Cluster cluster(size);
        const size_t leader = cluster.startAndElect();
        cluster.isTcpBlocked = [](size_t, size_t) { return true; };
        for (size_t i = 0; i < size; ++i)
            cluster.writeLarge(i, "/app/a" + QByteArray::number(i));
        QVERIFY(cluster.runUntil(60'000, [&] { return cluster.notReady().size() == size - 1; }));
        QVERIFY(cluster.staysAt(cluster.notReady()));
        QCOMPARE(cluster.leader(), idOf(leader));
        cluster.kill(leader);
        cluster.run(90'000);
        QVERIFY(cluster.staysAt(cluster.notReady()));
    }
}

void TestGossipNode::ofTwoNodesTheOneThatCannotFetchFallsBehind()
{
    Cluster cluster(2);
    const size_t leader = cluster.startAndElect();
    cluster.isTcpBlocked = [leader](size_t from, size_t) { return from == leader; };
    cluster.writeLarge(1 - leader, "/app/shop");
    cluster.run(25'000);
    QVERIFY(cluster.staysAt({leader}));
}

void TestGossipNode::aNodeStaysBehindUntilItCanFetch()
{
    Cluster cluster(3);
    cluster.startAndElect();
    cluster.blockTcpOf(2);
    cluster.writeLarge(0, "/app/shop");
    cluster.run(25'000);
    cluster.tcpTimeoutMs = 0;
    cluster.run(10'000);
    cluster.start(2);
    QVERIFY(cluster.staysAt({2}));
    cluster.write(1, "/app/shop");
    QVERIFY(cluster.staysAt({2}));
    QVERIFY(cluster.isConverged());
    cluster.kill(0);
    QVERIFY(cluster.staysAt({2}));
    cluster.isTcpBlocked = {};
    QVERIFY(cluster.runUntil(3000, [&] { return cluster.notReady().empty(); }));
}

void TestGossipNode::aNodeThatIsCutOffIsNotBehind()
{
    Cluster cluster(5);
    cluster.startAndElect();
    cluster.blockTcpOf(4);
    cluster.writeLarge(0, "/app/shop");
    QVERIFY(cluster.runUntil(40'000, [&] { return cluster.gossip(4).isBehind(); }));
    for (size_t i = 0; i < 3; ++i)
        cluster.kill(i);
    cluster.run(10'000);
    QVERIFY(cluster.staysAt({}));
}

void TestGossipNode::aSlowLeaderYieldsOnlyToAFasterNode()
{
    Cluster cluster(3);
    const size_t leader = cluster.startAndElect();
    for (size_t i = 0; i < 3; ++i) {
        cluster.gossip((leader + i) % 3).setDiskSlow(true);
        QVERIFY(!cluster.runUntil(2000, [&] { return cluster.leader() != idOf(leader); }));
    }
    QVERIFY(cluster.staysAt({}));
    QCOMPARE(cluster.leader(), idOf(leader));
    const size_t faster = (leader + 1) % 3;
    cluster.gossip(faster).setDiskSlow(false);
    QVERIFY(cluster.runUntil(1000, [&] { return cluster.leader() == idOf(faster); }));
}

void TestGossipNode::aKilledLeaderIsReplacedWithinFiveSeconds()
{
    Cluster cluster(5);
    cluster.startAll();
    cluster.run(20'000);
    const NodeId leader = cluster.leader();
    QVERIFY(leader != NodeId());
    cluster.kill(leader.value - 1);
    const auto isReplaced = [&] { return cluster.leader() != NodeId() && cluster.leader() != leader; };
    QVERIFY(cluster.runUntil(5000, isReplaced));
}

void TestGossipNode::bothSidesOfAPartitionHaveALeader()
{
    Cluster cluster(5);
    cluster.startAll();
    cluster.run(10'000);
    cluster.isCut = [](size_t from, size_t to) { return (from < 2) != (to < 2); };
    cluster.run(10'000);
    QVERIFY(cluster.gossip(0).leader() != NodeId());
    QCOMPARE(cluster.gossip(0).leader(), cluster.gossip(1).leader());
    QVERIFY(cluster.gossip(2).leader() != cluster.gossip(0).leader());
    QCOMPARE(cluster.gossip(2).leader(), cluster.gossip(4).leader());
    const NodeId ofTheLarger = cluster.gossip(2).leader();
    cluster.isCut = [](size_t, size_t) { return false; };
    cluster.run(10'000);
    QCOMPARE(cluster.leader(), ofTheLarger);
}

void TestGossipNode::clockOffsetsAreMeasured()
{
    Cluster cluster(3);
    cluster[1].clockAheadUs = 4'000'000;
    cluster[2].clockAheadUs = 7'000'000;
    cluster.startAll();
    cluster.run(10'000);
    const auto members = cluster.gossip(0).members(cluster.now);
    QVERIFY(std::abs(*members[1].clockOffsetMs - 4000) <= 50);
    QVERIFY(std::abs(*members[2].clockOffsetMs - 7000) <= 50);
    QVERIFY(std::abs(cluster.gossip(0).clusterOffsetUs() - 4'000'000) <= 50'000);
    QVERIFY(std::abs(cluster.gossip(2).clusterOffsetUs() + 3'000'000) <= 50'000);
    cluster[0].clockAheadUs = -3600LL * 24 * 365 * 1'000'000; // One clock is changed by a year.
    cluster.run(tickMs);
    QVERIFY(std::abs(cluster.gossip(0).clusterOffsetUs() - 4'000'000 + cluster[0].clockAheadUs) <= 50'000);
    cluster.kill(1);
    cluster.kill(2);
    cluster.run(60'000);
    QVERIFY(std::abs(cluster.gossip(0).clusterOffsetUs() - 4'000'000 + cluster[0].clockAheadUs) <= 50'000);
}

void TestGossipNode::writesWithAWrongClockReachAll()
{
    Cluster cluster(2);
    cluster.startAll();
    cluster.run(5000);
    cluster[1].clockAheadUs = 3600LL * 1'000'000;
    cluster.write(1, "/app/a");
    cluster.run(tickMs);
    cluster[1].clockAheadUs = 0;
    cluster.write(1, "/app/b");
    QVERIFY(cluster.runUntil(1000, [&] { return cluster.isConverged(); }));
    QCOMPARE(cluster[0].store->size().of(ResourceKind::Application), 2);
}

void TestGossipNode::theYoungerOfTwoProcessesWithOneIdFindsOut()
{
    Cluster cluster(4);
    for (size_t i : {0, 1, 2})
        cluster.start(i);
    cluster.run(10'000);
    cluster.start(3, {addressOf(2)}, idOf(2)); // It knows only the node of which it is a copy.
    cluster.run(20'000);
    QVERIFY(cluster[3].hasIdConflict);
    QVERIFY(!cluster[2].hasIdConflict);
    QVERIFY(!cluster[0].hasIdConflict);
}

void TestGossipNode::oneOfTwoCopiesThatStartTogetherFindsOut()
{
    // One knows the other, each knows the other, or both know only a third node. Node 3 is down.
    for (const auto &[firstSeed, secondSeed] : {std::pair<size_t, size_t>(3, 1), {2, 3}, {2, 1}, {0, 0}}) {
        Cluster cluster(4);
        cluster.loss = 0.1;
        cluster.start(0);
        cluster.start(1, {addressOf(firstSeed)});
        cluster.start(2, {addressOf(secondSeed)}, idOf(1));
        // A third node cannot tell them apart until their heartbeats have drifted.
        QVERIFY(cluster.runUntil(firstSeed == 0 ? 600'000 : 10'000, [&] { return cluster[2].hasIdConflict; }));
        cluster.run(10'000);
        QVERIFY(!cluster[1].hasIdConflict);
    }
}

void TestGossipNode::aSeedThatIsTheNodeItselfIsNoCopy()
{
    Cluster cluster(1);
    cluster.guessedAddress = addressOf(7);
    cluster.startAll();
    cluster.run(20'000);
    QVERIFY(!cluster[0].hasIdConflict);
    QVERIFY(cluster.gossip(0).silentSeeds().empty());
}

void TestGossipNode::aRestartIsNoCopy()
{
    Cluster cluster(3);
    cluster.startAll();
    for (int i = 0; i < 5; ++i) {
        cluster.run(4000);
        cluster.kill(1);
        cluster.run(100);
        cluster.start(1);
    }
    cluster.run(10'000);
    QVERIFY(!cluster[1].hasIdConflict);
    QVERIFY(cluster.isWhole());
}

void TestGossipNode::lateDetailsOfAFormerProcessAreNoCopy()
{
    Cluster cluster(1);
    cluster[0].generation = 1;
    cluster.startAll();
    for (quint64 revision = 1; revision <= 5; ++revision) {
        const Message late{.header = {.kind = MessageKind::Push, .sender = idOf(1)},
                           .details
                           = {{.id = idOf(0), .generation = 1, .revision = revision, .address = addressOf(0)}}};
        cluster.gossip(0).receive(addressOf(1), encode(late, clusterHash("nesoi")), cluster.now, wallAtStart);
        cluster.run(1000);
    }
    QCOMPARE(cluster.gossip(0).members(cluster.now).size(), size_t(2));
    QVERIFY(!cluster[0].hasIdConflict);
}

void TestGossipNode::aRestoredBackupFetchesWhatItForgot()
{
    Cluster cluster(3);
    cluster.startAll();
    cluster[1].generation = 5;
    cluster.start(1);
    cluster.run(5000);
    for (int i = 0; i < 20; ++i)
        cluster.write(1, "/app/a" + QByteArray::number(i));
    cluster.run(5000);
    cluster.kill(1);
    cluster[1].store = std::make_unique<Store>();
    cluster[1].generation = 1;
    cluster.start(1);
    QVERIFY(cluster.runUntil(5000, [&] { return cluster.isWhole() && cluster.isConverged(); }));
    QCOMPARE(cluster[1].store->size().of(ResourceKind::Application), 20);
    QVERIFY(cluster.runUntil(1000, [&] { return cluster.gossip(0).members(cluster.now)[1].generation > 6; }));
}

void TestGossipNode::aRestoredBackupIsNotTakenForItsFormerProcess()
{
    Cluster cluster(2);
    cluster.startAll();
    cluster.run(5000);
    cluster.isCut = [](size_t, size_t) { return true; };
    cluster.run(10'000);
    cluster[1].generation = 0;
    cluster.start(1);
    cluster.run(30'000); // Its heartbeat passes that of the former process.
    cluster.isCut = [](size_t, size_t) { return false; };
    const auto startOf = [&](size_t seenBy) {
        const std::vector<Member> members = cluster.gossip(seenBy).members(cluster.now);
        const auto restored = std::ranges::find(members, idOf(1), &Member::id);
        return restored == members.end() ? -1 : restored->startedAtMs;
    };
    QVERIFY(cluster.runUntil(10'000, [&] { return startOf(0) == startOf(1); }));
}

void TestGossipNode::otherClustersAndVersionsAreCounted()
{
    Cluster cluster(1);
    cluster.startAll();
    const Message probe{.header = {.sender = idOf(8)}};
    QByteArray datagram = encode(probe, clusterHash("nesoi"));
    const auto receive = [&](const QByteArray &bytes) { cluster.gossip(0).receive(addressOf(8), bytes, 2000, 0); };
    receive(encode(probe, clusterHash("other")));
    receive(datagram.chopped(1));
    receive({});
    datagram[2] = 4;
    receive(datagram);
    const GossipNode::Statistics &counted = cluster.gossip(0).statistics();
    QCOMPARE(counted.refusedCluster, quint64(1));
    QCOMPARE(counted.refusedMalformed, quint64(2));
    QCOMPARE(counted.refusedVersion, quint64(1));
    QCOMPARE(counted.datagramsReceived, quint64(4));
    QCOMPARE(cluster.gossip(0).members(2000).size(), size_t(1));
}

void TestGossipNode::aLateEntryOfAMemberThatHasLeftIsIgnored()
{
    Cluster cluster(1);
    cluster.startAll();
    const auto receive = [&](const Message &message) {
        cluster.gossip(0).receive(addressOf(1), encode(message, clusterHash("nesoi")), cluster.now, wallAtStart);
    };
    const MessageHeader header{.kind = MessageKind::Push, .sender = idOf(1)};
    receive({.header = header, .entries = {{.id = idOf(2), .generation = 1, .heartbeat = 5}}});
    receive({.header = header,
             .details = {{.id = idOf(2), .generation = 1, .revision = 2, .address = addressOf(2), .left = true}}});
    receive({.header = header, .entries = {{.id = idOf(2), .generation = 1, .heartbeat = 9, .compared = 1}}});
    QCOMPARE(cluster.stateOf(2, 0), MemberState::Left);
    QVERIFY(!cluster.comparedAgo(0, 2));
}

void TestGossipNode::itIsKnownWhenEachMemberComparedLast()
{
    Cluster cluster(4);
    cluster.startAll();
    cluster.run(10'000);
    for (size_t member = 0; member < 4; ++member)
        QVERIFY(cluster.comparedAgo(0, member).value_or(99'999) < 5000);
    cluster.isCut = [](size_t from, size_t to) { return from == 3 || to == 3; };
    cluster.run(30'000);
    QVERIFY(cluster.comparedAgo(0, 3).value_or(0) > 25'000);
    QVERIFY(cluster.comparedAgo(0, 0).value_or(99'999) < 5000);
}

namespace
{

/// Starts two nodes: the first one has a deletion that no comparison contains, because it is decades old. The other one
/// still has the deleted resource. Returns its path.
ResourcePath startWithOldDeletion(Cluster &cluster)
{
    const ResourcePath path = *ResourcePath::parse("/app/a");
    cluster[0].store->apply(
        RecordPointer(Record::create(path, HybridTime::fromMicroseconds(1000), {7}, Record::Kind::Tombstone, {})));
    cluster[1].store->apply(
        RecordPointer(Record::create(path, HybridTime::fromMicroseconds(999), {7}, Record::Kind::Value, "{}\n")));
    cluster.startAll();
    return path;
}

} // namespace

void TestGossipNode::anOldDeletionIsSentToAMemberThatMissedIt()
{
    Cluster cluster(2);
    const ResourcePath path = startWithOldDeletion(cluster);
    QVERIFY(cluster.runUntil(5000, [&] { return !cluster[1].store->find(path); }));
    QVERIFY(!cluster[0].store->find(path));
}

void TestGossipNode::anOldDeletionWithLargeFieldsIsSentToo()
{
    Cluster cluster(2);
    const ResourcePath path = *ResourcePath::fromRecordText("/app/a/schema");
    cluster[0].store->apply(RecordPointer(Record::create(path, {2}, {7}, Record::Kind::Tombstone, {}, {}, {}, {},
                                                         QByteArray(Record::maxFieldsSize, 'f'))));
    cluster[1].store->apply(RecordPointer(Record::create(path, {1}, {7}, Record::Kind::Value, "{}")));
    cluster.startAll();
    QVERIFY(cluster.runUntil(5000, [&] { return !cluster[1].store->find(path); }));
}

void TestGossipNode::anOldDeletionIsSentAgainAfterAFullDisk()
{
    Cluster cluster(2);
    const ResourcePath path = startWithOldDeletion(cluster);
    cluster[1].hasFullDisk = true;
    cluster.gossip(1).setHealthy(false);
    cluster.run(4500);
    QVERIFY(cluster[1].store->find(path));
    cluster[1].hasFullDisk = false;
    cluster.gossip(1).setHealthy(true);
    QVERIFY(cluster.runUntil(4000, [&] { return !cluster[1].store->find(path); }));
}

void TestGossipNode::aRunningMemberWithTheSameAddressIsNoPredecessor()
{
    Cluster cluster(4);
    cluster.guessedAddress = addressOf(3); // No node runs there, so nodes 1 and 2 know each other only through node 0.
    for (size_t i = 0; i < 3; ++i) {
        cluster[i].generation = 1;
        cluster.start(i);
    }
    cluster.run(60 * MonotonicMs(cluster.settings.intervalMs));
    QCOMPARE(cluster.stateOf(2, 1), MemberState::Alive);
    QCOMPARE(std::ssize(cluster.gossip(1).roster().members), 2);

    cluster.kill(2);
    QVERIFY(cluster.runUntil(30'000, [&] { return cluster.stateOf(2, 1) == MemberState::Dead; }));
    cluster.run(5000);
    QVERIFY(cluster.allSee(2, MemberState::Dead));
}

void TestGossipNode::aLateDatagramOfAPredecessorReplacesNoMember()
{
    Cluster cluster(2);
    cluster.start(0);
    const auto hear = [&cluster](NodeId sender, quint64 startedAtMs) {
        cluster.run(tickMs);
        const MessageHeader header{
            .kind = MessageKind::Syn, .sender = sender, .generation = 1, .heartbeat = 1, .startedAtMs = startedAtMs};
        cluster.gossip(0).receive(addressOf(1), encode({.header = header}, clusterHash(cluster.settings.cluster)),
                                  cluster.now, wallAtStart + cluster.now * 1000);
    };
    const auto savedAsLeft
        = [&cluster] { return std::ranges::count(cluster.gossip(0).roster().members, true, &RosterEntry::hasLeft); };
    hear(idOf(2), 2000);
    hear(idOf(1), 1000);
    QCOMPARE(savedAsLeft(), 0);
    hear(idOf(3), 3000);
    QCOMPARE(savedAsLeft(), 2);
}

void TestGossipNode::equalInputsGiveEqualOutputs()
{
    const auto story = [] {
        Cluster cluster(5);
        cluster.loss = 0.1;
        cluster.startAll();
        cluster.run(10'000);
        QByteArray text;
        for (size_t i = 0; i < 5; ++i)
            text += QByteArray::number(cluster.gossip(i).statistics().bytesSent) + ' ';
        return text;
    };
    QCOMPARE(story(), story());
}

QTEST_APPLESS_MAIN(TestGossipNode)

} // namespace tst_gossipnode

#include "tst_gossipnode.moc"
