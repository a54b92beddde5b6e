// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "cluster.h"
#include "gossip/wirecodec.h"

#include <QTest>

#include <algorithm>

namespace tst_majority
{

using namespace nesoi;
using namespace nesoi::simulation;

namespace
{

const ResourcePath application = *ResourcePath::parse("/app/a");
const ResourcePath host = *ResourcePath::parse("/srv/a/one");
const QByteArray applicationText = R"({"name": "a", "config": 1})";
const QByteArray hostText = R"({"name": "one", "endpoints": {}, "ttl": 1, "reap": 1})";
constexpr VirtualTime settling = 12 * second; // Until all nodes know who is there.

std::optional<MemberState> stateAt(const SimulatedNode &observer, NodeId id)
{
    const std::vector<Member> members = observer.gossip().members(observer.monotonicNow());
    const auto found = std::ranges::find(members, id, &Member::id);
    return found == members.end() ? std::nullopt : std::optional(found->state);
}

void restart(SimulatedNode &node)
{
    node.crash(SimulatedNode::Tail::Lost);
    node.start();
}

/// Sends heartbeats to node 0. Returns whether the host has been alive at the observer all the time.
bool staysAlive(Cluster &cluster, const SimulatedNode &observer, VirtualTime time)
{
    bool isAlive = true;
    for (int step = 0; step < time / (10 * millisecond); ++step) {
        if (step % 30 == 0)
            cluster.node(0).write(host, hostText);
        cluster.runFor(10 * millisecond);
        isAlive = isAlive && observer.live().liveness().isAlive(host);
    }
    return isAlive && observer.store().find(host);
}

} // namespace

/// Tests who counts for the majority, and what a node does without one.
class TestMajority : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aNodeThatIsCutOffCountsDeadMembersUntilTheyAreRemoved()
    {
        Cluster cluster({.nodes = 5, .gossip = {.forgetAfterMs = 60'000}});
        cluster.runFor(settling);
        SimulatedNode &node = cluster.node(4);
        cluster.network().isolate(4);
        for (int i = 0; i < 5; ++i) {
            restart(node);
            QCOMPARE(node.gossip().majority(), 3);
            cluster.runFor(10 * second);
            QVERIFY(node.gossip().isCutOff());
        }
        cluster.runFor(3 * minute);
        QCOMPARE(node.gossip().majority(), 3);
        for (const int number : {0, 1, 2, 3})
            QCOMPARE(node.remove(cluster.node(number).id()), GossipNode::Removal::Done);
        QCOMPARE(node.gossip().majority(), 1);
        QVERIFY(!node.gossip().isCutOff());
    }

    void restartsDoNotKeepAMajorityFromForgetting()
    {
        Cluster cluster({.nodes = 4, .gossip = {.forgetAfterMs = 60'000}});
        cluster.runFor(settling);
        cluster.node(3).crash(SimulatedNode::Tail::Kept);
        for (int i = 0; i < 5; ++i) {
            restart(cluster.node(0));
            cluster.runFor(10 * second);
            QCOMPARE(cluster.node(0).gossip().majority(), 3);
        }
        cluster.runFor(25 * second);
        QCOMPARE(cluster.node(0).gossip().majority(), 2);
    }

    void aLongCutHealsWithoutTheSeeds()
    {
        Cluster cluster({.nodes = 1, .gossip = {.forgetAfterMs = 60'000}});
        for (int i = 0; i < 3; ++i)
            cluster.addNode();
        cluster.runFor(settling);
        cluster.node(0).leave([] {});
        cluster.runFor(settling);
        cluster.network().isolate(3);
        cluster.node(3).write(application, applicationText);
        cluster.runFor(3 * minute);
        cluster.network().rejoin(3);
        cluster.runFor(settling);
        QVERIFY(cluster.node(1).store().find(application));
    }

    void membersThatLeftDoNotCountAfterARestart()
    {
        Cluster cluster({.nodes = 3});
        for (const int number : {1, 2}) {
            cluster.runFor(settling);
            cluster.node(number).leave([] {});
        }
        cluster.runFor(settling);
        restart(cluster.node(0));
        cluster.runFor(second);
        QCOMPARE(cluster.node(0).gossip().majority(), 1);
        QVERIFY(!cluster.node(0).gossip().isCutOff());
    }

    void aNewNodeCountsDeadMembers_data()
    {
        QTest::addColumn<bool>("restarts");
        QTest::newRow("of which it is told by a witness") << false;
        QTest::newRow("that the others know from their data files") << true;
    }
    void aNewNodeCountsDeadMembers()
    {
        QFETCH(const bool, restarts);
        Cluster cluster({.nodes = 5, .gossip = {.forgetAfterMs = 60'000}});
        cluster.runFor(settling);
        for (const int number : {1, 2, 3, 4})
            cluster.node(number).crash(SimulatedNode::Tail::Kept);
        cluster.runFor(30 * second);
        if (restarts)
            restart(cluster.node(0));
        const SimulatedNode &joiner = cluster.node(cluster.addNode());
        cluster.runFor(2 * second);
        QCOMPARE(joiner.gossip().majority(), 4);
        QVERIFY(joiner.gossip().isCutOff());
        cluster.runFor(2 * minute);
        QCOMPARE(joiner.gossip().majority(), 4);
    }

    void anOldDataFileBringsNoForgottenMemberBack()
    {
        Cluster cluster({.nodes = 5, .gossip = {.forgetAfterMs = 60'000}});
        cluster.runFor(settling);
        for (const int number : {3, 4})
            cluster.node(number).crash(SimulatedNode::Tail::Kept);
        cluster.runFor(90 * second);
        cluster.node(3).start();
        cluster.runFor(settling);
        QVERIFY(!stateAt(cluster.node(0), cluster.node(4).id()));
    }

    void aLateResponseBringsNoForgottenMemberBack_data()
    {
        QTest::addColumn<bool>("isListed");
        QTest::addColumn<bool>("isDown");
        QTest::newRow("with only its details") << false << true;
        QTest::newRow("that lists it as dead") << true << true;
        QTest::newRow("unless it is live again") << true << false;
    }
    void aLateResponseBringsNoForgottenMemberBack()
    {
        QFETCH(const bool, isListed);
        QFETCH(const bool, isDown);
        Cluster cluster({.nodes = 4});
        cluster.runFor(settling);
        const SimulatedNode &original = cluster.node(0);
        const std::vector<Member> all = original.gossip().members(original.monotonicNow());
        const Member &lost = all[3];

        // This node is outside the network, so that the test decides when a datagram arrives.
        const GossipSettings settings{.forgetAfterMs = 1000};
        GossipNode node({.id = all[0].id, .generation = 1, .address = all[0].address, .version = "1"}, settings,
                        original.store(), [&cluster] { return cluster.random().next(); });
        MonotonicMs now = original.monotonicNow();
        const auto receive = [&](const Member &sender, MessageKind kind, Message message) {
            message.header = {.kind = kind, .sender = sender.id, .format = WireFormat::V3};
            node.receive(sender.address, encode(message, clusterHash(settings.cluster)), now, now * 1000);
            now += 50;
            node.tick(now, now * 1000);
        };
        receive(all[1], MessageKind::Push, {});
        receive(all[2], MessageKind::Push,
                {.header = {}, .dead = {{.id = lost.id, .generation = 1, .address = lost.address}}});
        QCOMPARE(node.majority(), 3);
        for (int i = 0; i < 20; ++i)
            receive(all[1], MessageKind::Push, {});
        QCOMPARE(node.majority(), 2);

        Message response;
        response.details = {{.id = lost.id, .generation = 1, .revision = 1, .address = lost.address}};
        if (isListed)
            response.entries = {{.id = lost.id, .generation = 1, .heartbeat = 1, .revision = 1, .down = isDown}};
        receive(all[1], isListed ? MessageKind::Ack : MessageKind::Ack2, response);
        QCOMPARE(node.statistics().refusedMalformed, 0U);
        QCOMPARE(node.majority(), isDown ? 2 : 3);
    }

    void aRemovalReachesAllNodesAndEndsWithAReturn_data()
    {
        QTest::addColumn<int>("level");
        QTest::newRow("current") << currentLevel;
        QTest::newRow("old") << oldLevel;
    }
    void aRemovalReachesAllNodesAndEndsWithAReturn()
    {
        QFETCH(const int, level);
        Cluster cluster({.nodes = 4, .levels = {currentLevel, level, currentLevel, level}});
        cluster.runFor(settling);
        const NodeId id = cluster.node(3).id();
        QCOMPARE(cluster.node(0).remove(id), GossipNode::Removal::IsLive);
        QCOMPARE(cluster.node(0).remove(cluster.node(0).id()), GossipNode::Removal::IsLive);
        QCOMPARE(cluster.node(0).remove({2}), GossipNode::Removal::IsUnknown);
        cluster.network().isolate(3);
        cluster.runFor(settling);
        cluster.node(2).crash(SimulatedNode::Tail::Kept);
        QCOMPARE(cluster.node(0).remove(id), GossipNode::Removal::Done);
        cluster.runFor(2 * second);
        QCOMPARE(stateAt(cluster.node(1), id), MemberState::Left);

        // Node 2 has missed it, and no node has it in memory any more.
        cluster.node(1).crash(SimulatedNode::Tail::Kept);
        restart(cluster.node(0));
        cluster.node(1).start();
        cluster.node(2).start();
        cluster.runFor(settling);
        QCOMPARE(stateAt(cluster.node(2), id), MemberState::Left);
        QCOMPARE(cluster.node(2).gossip().majority(), 2);

        cluster.network().rejoin(3);
        cluster.runFor(settling);
        QCOMPARE(cluster.node(3).id(), id);
        for (const SimulatedNode *node : cluster.live())
            QCOMPARE(node->gossip().majority(), 3);
    }

    void aNewNodeAtTheSameAddressReplacesTheDeadOne()
    {
        Cluster cluster({.nodes = 3});
        for (int i = 0; i < 6; ++i) {
            cluster.runFor(settling);
            SimulatedNode &node = cluster.node(i % 3);
            node.crash(SimulatedNode::Tail::Kept);
            cluster.runFor(i % 2 * settling);
            node.replaceDataFile(cluster.newDataFile());
            node.start();
        }
        cluster.runFor(settling);
        for (const SimulatedNode *node : cluster.live())
            QCOMPARE(node->gossip().majority(), 2);
    }

    void aHostWithAShortTtlOutlivesACut_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("minority");
        QTest::newRow("1 of 2") << 2 << 1;
        QTest::newRow("1 of 3") << 3 << 1;
        QTest::newRow("4 of 9") << 9 << 4;
    }
    void aHostWithAShortTtlOutlivesACut()
    {
        QFETCH(const int, nodes);
        QFETCH(const int, minority);
        Cluster cluster({.nodes = nodes});
        cluster.runFor(settling);
        SimulatedNode &node = cluster.node(nodes - 1);
        QVERIFY(staysAlive(cluster, node, second));
        for (int i = 1; i <= minority; ++i)
            cluster.network().setGroup(nodes - i, 1);
        QVERIFY(staysAlive(cluster, node, settling));
        QVERIFY(node.gossip().isCutOff());
        restart(node);
        QVERIFY(staysAlive(cluster, node, settling));
        cluster.network().joinGroups();
        QVERIFY(staysAlive(cluster, node, settling + 5 * second));
        cluster.runFor(1200 * millisecond);
        QVERIFY(!node.live().liveness().isAlive(host));
    }

    void theHoldEnds_data()
    {
        QTest::addColumn<qint64>("holdMs");
        QTest::newRow("after its time") << qint64(30'000);
        QTest::newRow("at once if it is turned off") << qint64(0);
    }
    void theHoldEnds()
    {
        QFETCH(const qint64, holdMs);
        Cluster cluster({.nodes = 3, .gossip = {.holdMs = holdMs}});
        cluster.runFor(settling);
        const SimulatedNode &node = cluster.node(2);
        QVERIFY(staysAlive(cluster, node, second));
        cluster.network().isolate(2);
        QVERIFY(staysAlive(cluster, node, holdMs * millisecond));
        QVERIFY(!staysAlive(cluster, node, holdMs == 0 ? 1100 * millisecond : 5 * second));
    }

    void aNodeKnowsOfWritesThatOnlyItHas()
    {
        Cluster alone({.nodes = 1});
        alone.runFor(settling);
        alone.node(0).write(application, applicationText);
        alone.runFor(second);
        QVERIFY(!alone.node(0).gossip().hasLoneWrites());

        Cluster cluster({.nodes = 3});
        SimulatedNode &node = cluster.node(0);
        cluster.runFor(settling);
        node.write(application, applicationText);
        cluster.runFor(2 * second);
        cluster.network().isolate(0);
        cluster.runFor(settling);
        QVERIFY(!node.gossip().hasLoneWrites());
        node.write(application, std::nullopt);
        cluster.runFor(3 * second);
        QVERIFY(node.gossip().hasLoneWrites());
        restart(node);
        cluster.runFor(settling);
        QVERIFY(node.gossip().hasLoneWrites());
        cluster.network().rejoin(0);
        cluster.runFor(settling);
        QVERIFY(!node.gossip().hasLoneWrites());
    }
};

QTEST_APPLESS_MAIN(TestMajority)

} // namespace tst_majority

#include "tst_majority.moc"
