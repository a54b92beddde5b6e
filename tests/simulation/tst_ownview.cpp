// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=0.5

#include "cluster.h"

#include <QTest>

#include <algorithm>
#include <cstdlib>

namespace tst_ownview
{

using namespace nesoi;
using namespace nesoi::simulation;

namespace
{

constexpr VirtualTime settling = 12 * second; // Until all nodes know who is there.
constexpr VirtualTime hour = 60 * minute;

/// Runs the cluster, and returns whether a condition has held all the time.
template <typename Condition>
bool holdsFor(Cluster &cluster, VirtualTime time, Condition condition)
{
    for (; time > 0 && condition(); time -= 50 * millisecond)
        cluster.runFor(50 * millisecond);
    return condition();
}

bool isNoneCutOff(const Cluster &cluster)
{
    return std::ranges::none_of(cluster.live(), [](const SimulatedNode *node) { return node->gossip().isCutOff(); });
}

bool agreeOnOwnLeader(const std::vector<SimulatedNode *> &side, bool isCutOff)
{
    const NodeId leader = side.front()->gossip().leader();
    return std::ranges::count(side, leader, &SimulatedNode::id) == 1
        && std::ranges::all_of(side, [=](const SimulatedNode *node) {
               return node->gossip().leader() == leader && node->gossip().isCutOff() == isCutOff;
           });
}

bool hasRightTime(const SimulatedNode *node)
{
    return std::abs(node->clusterMicroseconds() - node->wallMicroseconds() + node->clockOffset()) < 100 * millisecond;
}

} // namespace

/// Tests that a node does not act on a view that is only its own.
class TestOwnView : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void linksInOneDirectionAreAPartition_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("minority");
        QTest::addColumn<bool>("isDeaf");
        for (const auto &[nodes, minority] : {std::pair(3, 1), {5, 2}, {9, 4}, {40, 1}, {40, 15}}) {
            QTest::addRow("%d of %d cannot send", minority, nodes) << nodes << minority << false;
            QTest::addRow("%d of %d cannot receive", minority, nodes) << nodes << minority << true;
        }
    }
    void linksInOneDirectionAreAPartition()
    {
        QFETCH(const int, nodes);
        QFETCH(const int, minority);
        QFETCH(const bool, isDeaf);
        Cluster cluster({.nodes = nodes, .gossip = {.mtu = 450}}); // A digest of 40 nodes has several datagrams.
        cluster.runFor(settling);
        std::vector<SimulatedNode *> all = cluster.live();
        std::swap(all.front(), *std::ranges::find(all, cluster.leader()));
        const std::vector few(all.begin(), all.begin() + minority);
        const std::vector most(all.begin() + minority, all.end());
        for (const SimulatedNode *from : isDeaf ? most : few) {
            for (const SimulatedNode *to : isDeaf ? few : most)
                cluster.network().cut(from->number(), to->number());
        }
        cluster.runFor(9 * second);
        QVERIFY(holdsFor(cluster, 15 * second,
                         [&] { return agreeOnOwnLeader(few, true) && agreeOnOwnLeader(most, false); }));
        cluster.network().mend();
        cluster.runFor(5 * second);
        QVERIFY(agreeOnOwnLeader(all, false));
    }

    void aCopiedDataFileHidesNoLinkInOneDirection_data()
    {
        QTest::addColumn<int>("mute");
        QTest::newRow("the original cannot send") << 0;
        QTest::newRow("the copy cannot send") << 3;
    }
    void aCopiedDataFileHidesNoLinkInOneDirection()
    {
        QFETCH(const int, mute);
        Cluster cluster({.nodes = 3});
        cluster.runFor(settling);
        cluster.addNode(cluster.node(0).dataFile());
        cluster.runFor(settling);
        QVERIFY(cluster.node(3).id() != cluster.node(0).id());
        QVERIFY(isNoneCutOff(cluster));
        for (int other = 0; other < cluster.size(); ++other)
            cluster.network().cut(mute, other);
        cluster.runFor(9 * second);
        QVERIFY(holdsFor(cluster, minute, [&] { return cluster.node(mute).gossip().isCutOff(); }));
    }

    void oneBrokenLinkCutsNoNodeOff_data()
    {
        QTest::addColumn<int>("level");
        QTest::newRow("current") << currentLevel;
        QTest::newRow("beside an old node") << oldLevel;
    }
    void oneBrokenLinkCutsNoNodeOff()
    {
        QFETCH(const int, level);
        Cluster cluster({.nodes = 3, .levels = {currentLevel, currentLevel, level}});
        cluster.runFor(settling);
        for (const int from : {0, 1}) {
            cluster.network().cut(from, 1 - from);
            QVERIFY(holdsFor(cluster, 3 * minute, [&] { return isNoneCutOff(cluster); }));
        }
    }

    void lossAndDistanceCutNoNodeOff()
    {
        Cluster cluster({.nodes = 3});
        cluster.network().setConditions({.loss = 0.03, .extraDelay = 120 * millisecond});
        cluster.runFor(settling);
        QVERIFY(holdsFor(cluster, 10 * minute, [&] { return isNoneCutOff(cluster); }));
    }

    void aNodeThatCountsForgottenMembersDoesNotLead()
    {
        Cluster cluster({.nodes = 5, .gossip = {.forgetAfterMs = 120'000}});
        cluster.runFor(settling);
        for (const int number : {1, 2, 3, 4})
            cluster.node(number).crash(SimulatedNode::Tail::Kept);
        cluster.runFor(settling);
        for (const int number : {1, 2, 3, 4})
            QCOMPARE(cluster.node(0).remove(cluster.node(number).id()), GossipNode::Removal::Done);
        cluster.runFor(150 * second);
        cluster.node(0).setDisk(false); // The returning node becomes the leader.
        cluster.node(1).start();
        cluster.runFor(settling);
        QCOMPARE(cluster.leader(), &cluster.node(1));
        cluster.node(0).setDisk(true);
        cluster.runFor(settling);
        QVERIFY(cluster.node(1).gossip().isCutOff());
        QVERIFY(agreeOnOwnLeader({&cluster.node(0)}, false));
    }

    void aReturningNodeReapsOnlyAfterAComparison_data()
    {
        QTest::addColumn<qint64>("holdMs");
        QTest::addColumn<VirtualTime>("cut");
        QTest::newRow("after the hold") << qint64(5000) << 30 * second;
        QTest::newRow("without a hold") << qint64(0) << 30 * second;
        QTest::newRow("after the others have forgotten it") << qint64(5000) << 2 * minute;
    }
    void aReturningNodeReapsOnlyAfterAComparison()
    {
        QFETCH(const qint64, holdMs);
        QFETCH(const VirtualTime, cut);
        Cluster cluster({.nodes = 5, .gossip = {.forgetAfterMs = 60'000, .holdMs = holdMs}});
        const SimulatedNode &node = cluster.node(4);
        const auto reapsNothing = [&] { return node.gossip().expiryHorizon().reapUntilUs == ExpiryHorizon::never; };
        cluster.runFor(settling);
        cluster.network().setGroup(3, 1); // Equal data on this node proves nothing.
        cluster.network().setGroup(4, 1);
        cluster.runFor(5 * second);
        QVERIFY(holdsFor(cluster, 20 * second, reapsNothing));
        cluster.node(0).write(*ResourcePath::parse("/srv/a/one"), R"({"name": "one", "endpoints": {}})");
        cluster.runFor(cut);

        cluster.network().setConditions({.breaking = 1});
        cluster.network().joinGroups();
        while (!cluster.considers(node, cluster.node(0), MemberState::Alive) || node.gossip().majority() < 3)
            cluster.runFor(10 * millisecond);
        QVERIFY(holdsFor(cluster, minute, reapsNothing));
        cluster.network().setConditions({});
        cluster.runFor(settling);
        QVERIFY(node.gossip().expiryHorizon().reapUntilUs > node.steadyMicroseconds() - 5 * second);
    }

    void oneWrongClockDoesNotWinWhileANodeIsDown_data()
    {
        QTest::addColumn<VirtualTime>("before"); // The error of the clock of node 0.
        QTest::addColumn<VirtualTime>("after");
        QTest::addColumn<QList<int>>("restarted");
        for (const VirtualTime error : {hour, -hour}) {
            const char *side = error > 0 ? "ahead" : "behind";
            QTest::addRow("%s, the right node restarts", side) << error << error << QList{1};
            QTest::addRow("%s, the wrong node restarts", side) << error << error << QList{0};
            QTest::addRow("%s, both restart", side) << error << error << QList{0, 1};
            QTest::addRow("%s since the right node has stopped", side) << VirtualTime() << error << QList{1};
            QTest::addRow("%s until the restart", side) << error << VirtualTime() << QList{0};
        }
        QTest::newRow("the restart sets it back") << VirtualTime() << -hour << QList{0};
    }
    void oneWrongClockDoesNotWinWhileANodeIsDown()
    {
        QFETCH(const VirtualTime, before);
        QFETCH(const VirtualTime, after);
        QFETCH(const QList<int>, restarted);
        Cluster cluster({.nodes = 3});
        cluster.node(0).setClockOffset(before);
        cluster.runFor(settling);
        cluster.node(2).crash(SimulatedNode::Tail::Kept);
        cluster.runFor(settling);
        for (int round = 0; round < 2; ++round) {
            for (const int number : restarted)
                cluster.node(number).crash(SimulatedNode::Tail::Lost);
            cluster.node(0).setClockOffset(after);
            for (const int number : restarted) {
                cluster.node(number).start();
                cluster.runFor(settling);
            }
            QVERIFY(std::ranges::all_of(cluster.live(), hasRightTime));
        }
    }

    void nodesThatRestartTogetherDoNotCatchUpWithEachOther()
    {
        const ResourcePath application = *ResourcePath::parse("/app/a");
        for (quint64 seed = 1; seed <= 30; ++seed) {
            Cluster cluster({.seed = seed, .nodes = 5});
            cluster.runFor(settling);
            for (const int number : {0, 1})
                cluster.node(number).crash(SimulatedNode::Tail::Kept);
            cluster.node(2).write(application, R"({"name": "a", "config": 1})");
            cluster.runFor(settling);
            for (const int number : {0, 1})
                cluster.node(number).start();
            const SimulatedNode &node = cluster.node(0);
            while (!node.gossip().hasCaughtUp() && cluster.timeline().now() < node.startedAt() + 4 * second)
                cluster.runFor(millisecond / 10);
            QVERIFY(node.gossip().hasCaughtUp());
            QVERIFY(node.store().find(application));
        }
    }
};

QTEST_APPLESS_MAIN(TestOwnView)

} // namespace tst_ownview

#include "tst_ownview.moc"
