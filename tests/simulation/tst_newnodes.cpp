// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "cluster.h"
#include "gossip/comparecodec.h"

#include <QTest>

#include <algorithm>
#include <vector>

namespace tst_newnodes
{

using namespace nesoi;
using namespace nesoi::simulation;

namespace
{

constexpr int resources = 200;

template <typename Condition>
bool runUntil(Cluster &cluster, VirtualTime max, Condition condition)
{
    const VirtualTime end = cluster.timeline().now() + max;
    while (!condition() && cluster.timeline().now() < end)
        cluster.runFor(millisecond);
    return condition();
}

void fill(Cluster &cluster)
{
    for (int i = 0; i < resources; ++i) {
        const QByteArray name = 'a' + QByteArray::number(i);
        cluster.node(0).write(*ResourcePath::parse("/app/" + name), "{\"config\": 1, \"name\": \"" + name + "\"}");
    }
    cluster.runFor(5 * second);
}

SimulatedNode &addWithSeeds(Cluster &cluster, const std::vector<int> &seeds)
{
    cluster.world().seeds.clear();
    for (const int seed : seeds)
        cluster.world().seeds.push_back(SimulatedNetwork::addressOf(seed));
    return cluster.node(cluster.addNode());
}

bool anyServes(const std::vector<SimulatedNode *> &nodes)
{
    return std::ranges::any_of(nodes, [](const SimulatedNode *node) { return node->isServing(); });
}

bool allServe(const Cluster &cluster)
{
    return std::ranges::all_of(cluster.live(), [](const SimulatedNode *node) { return node->isServing(); });
}

qsizetype held(const SimulatedNode &node)
{
    return node.store().size().of(ResourceKind::Application);
}

} // namespace

/// Tests when a node with a new data file begins to serve.
class TestNewNodes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void newNodesBeginAClusterWithoutWaiting()
    {
        for (quint64 seed = 1; seed <= 10; ++seed) {
            for (const int nodes : {1, 2, 3, 5, 9}) {
                Cluster cluster({.seed = seed, .nodes = 0});
                for (int i = 0; i < nodes; ++i)
                    addWithSeeds(cluster, {0, 1 % nodes, 2 % nodes});
                QVERIFY(runUntil(cluster, (nodes <= 3 ? 1500 : 4000) * millisecond, [&] { return allServe(cluster); }));
                QVERIFY(runUntil(cluster, 2 * second, [&] { return !cluster.leaderTrouble(); }));
            }
        }
    }

    void newNodesWaitForASilentSeedOfAnyOfThem()
    {
        for (quint64 seed = 1; seed <= 20; ++seed) {
            Cluster cluster({.seed = seed, .nodes = 1});
            fill(cluster);
            cluster.network().isolate(0);
            std::vector<SimulatedNode *> chain;
            chain.reserve(4);
            for (int i = 0; i < 4; ++i)
                chain.push_back(&addWithSeeds(cluster, {i}));
            QVERIFY(!runUntil(cluster, 3 * second, [&] { return anyServes(chain); }));
            cluster.network().rejoin(0);
            QVERIFY(runUntil(cluster, 5 * second, [&] { return anyServes(chain); }));
            for (const SimulatedNode *node : chain)
                QVERIFY(!node->isServing() || held(*node) == resources);
        }
    }

    void anUnresolvedSeedCountsAsSilent()
    {
        for (const BeginAlone beginAlone : {BeginAlone::IfEmpty, BeginAlone::Never}) {
            const Store store;
            GossipNode node({.id = {1}, .generation = 1, .address = {}, .version = {}, .hasData = false},
                            {.beginAlone = beginAlone}, store, [] { return quint64(0); });
            node.setSeeds({}, true);
            for (MonotonicMs now = 0; now <= 5000; now += 50) {
                node.tick(now, now * 1000);
                QCOMPARE(node.takeDataToMark(), now == 5000 && beginAlone == BeginAlone::IfEmpty);
            }
            node.dataMarked(false);
            QVERIFY(!node.hasData() && !node.isReady());
            QCOMPARE(node.takeDataToMark(), beginAlone == BeginAlone::IfEmpty);
            node.dataMarked(true);
            QCOMPARE(node.isReady(), beginAlone == BeginAlone::IfEmpty);
        }
    }

    void failedComparisonsDoNotEndTheWait()
    {
        Cluster cluster({.nodes = 1});
        fill(cluster);
        cluster.network().setConditions({.breaking = 1});
        const SimulatedNode &added = addWithSeeds(cluster, {0});
        cluster.runFor(minute);
        QVERIFY(added.gossip().statistics().comparisonsFailed > 5);
        QVERIFY(!added.isServing() && !added.gossip().isReady());
        cluster.network().setConditions({});
        QVERIFY(runUntil(cluster, 15 * second, [&] { return added.isServing(); }));
        QCOMPARE(held(added), resources);
    }

    void aPartOfTheDataIsServedOnlyOnRequest()
    {
        Cluster cluster({.nodes = 1, .compareBytes = 1000});
        fill(cluster);
        SimulatedNode &partial = addWithSeeds(cluster, {0});
        QVERIFY(runUntil(cluster, 2 * second, [&] { return held(partial) > 0; }));
        cluster.node(0).crash(SimulatedNode::Tail::Kept);
        partial.crash(SimulatedNode::Tail::Kept);
        partial.start();
        SimulatedNode &empty = addWithSeeds(cluster, {1});
        cluster.runFor(minute);
        QVERIFY(held(partial) < resources);
        QVERIFY(!anyServes({&partial, &empty}) && !cluster.leader());

        partial.crash(SimulatedNode::Tail::Kept);
        partial.setBeginAlone(BeginAlone::Always);
        partial.start();
        QVERIFY(runUntil(cluster, 7 * second, [&] { return allServe(cluster); }));
        QCOMPARE(held(empty), held(partial));
    }

    void aNodeThatIsWipedDuringAComparisonDoesNotCount()
    {
        const Store store;
        Comparison comparison(store, 0);
        QVERIFY(comparison.take({}).empty() && comparison.isComplete());
        const QByteArray bytes = encode(CompareResponse{.format = WireFormat::V3, .lacksData = true}, 1);
        QVERIFY(comparison.take(*decodeCompareResponse(bytes, 1)).empty() && !comparison.isComplete());
    }

    void anOldMemberThatIsNotReadyDoesNotCount()
    {
        Cluster cluster({.nodes = 1, .levels = {oldLevel, oldLevel, currentLevel}});
        fill(cluster);
        cluster.network().isolate(0);
        const SimulatedNode &old = addWithSeeds(cluster, {0});
        const SimulatedNode &added = addWithSeeds(cluster, {1});
        cluster.runFor(3 * second);
        QVERIFY(!old.gossip().isReady() && !added.isServing());
        cluster.network().rejoin(0);
        QVERIFY(runUntil(cluster, 5 * second, [&] { return added.isServing(); }));
        QCOMPARE(held(added), resources);
    }

    void aRestartedMemberAndANewNodeDoNotWaitForEachOther()
    {
        for (const int level : {oldLevel, currentLevel}) {
            Cluster cluster({.nodes = 1, .levels = {level, currentLevel}});
            fill(cluster);
            cluster.node(0).crash(SimulatedNode::Tail::Kept);
            const SimulatedNode &added = addWithSeeds(cluster, {0, 1});
            cluster.node(0).start();
            QVERIFY(runUntil(cluster, 7 * second, [&] { return added.isServing(); }));
            QCOMPARE(held(added), resources);
            QVERIFY(runUntil(cluster, 3 * second, [&] { return !cluster.leaderTrouble(); }));
        }
    }
};

QTEST_APPLESS_MAIN(TestNewNodes)

} // namespace tst_newnodes

#include "tst_newnodes.moc"
