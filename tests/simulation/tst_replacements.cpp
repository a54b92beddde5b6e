// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "cluster.h"
#include "gossip/wirecodec.h"

#include <QTest>

#include <algorithm>
#include <functional>
#include <set>

namespace tst_replacements
{

using namespace nesoi;
using namespace nesoi::simulation;

namespace
{

constexpr VirtualTime settling = 12 * second; // Until all nodes know who is there.
constexpr VirtualTime moment = 600 * millisecond; // Enough to meet a node, and too short to find one dead.

void crash(Cluster &cluster, std::initializer_list<int> numbers)
{
    for (const int number : numbers)
        cluster.node(number).crash(SimulatedNode::Tail::Lost);
}

void start(Cluster &cluster, std::initializer_list<int> numbers, VirtualTime runningTime)
{
    for (const int number : numbers)
        cluster.node(number).start();
    cluster.runFor(runningTime);
}

void restart(Cluster &cluster, std::initializer_list<int> numbers, VirtualTime runningTime)
{
    crash(cluster, numbers);
    start(cluster, numbers, runningTime);
}

/// Crashes a node, and starts a new one at its address.
void replace(Cluster &cluster, int number, VirtualTime runningTime)
{
    crash(cluster, {number});
    cluster.node(number).replaceDataFile(cluster.newDataFile());
    start(cluster, {number}, runningTime);
}

/// Lets two nodes that are down exchange their addresses.
void swapAddresses(Cluster &cluster, int left, int right)
{
    SimulatedNode::DataFile file = cluster.node(left).dataFile();
    cluster.node(left).replaceDataFile(cluster.node(right).dataFile());
    cluster.node(right).replaceDataFile(std::move(file));
}

/// Returns how many members the running nodes count for the majority, or −1 if they disagree.
int counted(const Cluster &cluster)
{
    std::set<qsizetype> counts;
    for (const SimulatedNode *node : cluster.live()) {
        const std::vector<Member> members = node->gossip().members(node->monotonicNow());
        counts.insert(std::ssize(members) - std::ranges::count(members, MemberState::Left, &Member::state));
    }
    return counts.size() == 1 ? static_cast<int>(*counts.begin()) : -1;
}

} // namespace

/// Tests nodes that run at the address of another node, or with a copy of its data file.
class TestReplacements : public QObject
{
    Q_OBJECT

    using Steps = std::function<void(Cluster &)>;

private Q_SLOTS:
    void aReplacedMemberNeverCountsAgain_data()
    {
        QTest::addColumn<Steps>("steps");
        QTest::newRow("the new node restarts") << Steps([](Cluster &cluster) {
            replace(cluster, 2, moment);
            restart(cluster, {2}, 0);
        });
        QTest::newRow("it restarts before it has met a node") << Steps([](Cluster &cluster) {
            replace(cluster, 2, 0);
            restart(cluster, {2}, moment);
            restart(cluster, {2}, 0);
        });
        QTest::newRow("it stays down") << Steps([](Cluster &cluster) {
            replace(cluster, 2, moment);
            crash(cluster, {2});
        });
        QTest::newRow("all restart") << Steps([](Cluster &cluster) {
            replace(cluster, 2, moment);
            restart(cluster, {0, 1, 2}, 0);
        });
        QTest::newRow("all crash, and only the others return") << Steps([](Cluster &cluster) {
            replace(cluster, 2, 2 * moment + 400 * millisecond);
            crash(cluster, {2});
            restart(cluster, {0, 1}, 0);
        });
        QTest::newRow("the new node is replaced, too") << Steps([](Cluster &cluster) {
            replace(cluster, 2, moment);
            replace(cluster, 2, moment);
            restart(cluster, {0, 1, 2}, 0);
        });
        QTest::newRow("it knows the old node only from late datagrams") << Steps([](Cluster &cluster) {
            cluster.network().setConditions({.extraDelay = second});
            cluster.runFor(settling);
            crash(cluster, {0, 1});
            replace(cluster, 2, 0);
            restart(cluster, {2}, 2 * second);
            cluster.network().setConditions({});
            start(cluster, {0, 1}, 0);
        });
        QTest::newRow("the only witness returns late") << Steps([](Cluster &cluster) {
            crash(cluster, {0});
            replace(cluster, 1, 0);
            replace(cluster, 2, settling);
            restart(cluster, {1, 2}, 2 * minute);
            start(cluster, {0}, 0);
        });
    }
    void aReplacedMemberNeverCountsAgain()
    {
        QFETCH(const Steps, steps);
        for (quint64 seed = 1; seed <= 10; ++seed) {
            Cluster cluster({.seed = seed, .nodes = 3});
            cluster.runFor(settling);
            steps(cluster);
            cluster.runFor(settling);
            QCOMPARE(counted(cluster), 3);
        }
    }

    void lateDatagramsDoNotReverseAReplacement()
    {
        for (quint64 seed = 1; seed <= 10; ++seed) {
            Cluster cluster({.seed = seed, .nodes = 3});
            cluster.runFor(settling);
            const NodeId predecessor = cluster.node(2).id();
            cluster.network().setConditions({.extraDelay = 2 * moment});
            cluster.runFor(moment);
            cluster.network().setConditions({});
            cluster.node(2).setClockOffset(-minute); // The new node reports the earlier start.
            replace(cluster, 2, moment);
            crash(cluster, {2});
            cluster.runFor(settling);
            QCOMPARE(cluster.node(0).remove(predecessor), GossipNode::Removal::Done);
            cluster.runFor(settling);
            QCOMPARE(counted(cluster), 3);
        }
    }

    void aWrongClockGetsNoFurtherVoteByAReplacement()
    {
        Cluster cluster({.nodes = 3});
        cluster.node(2).setClockOffset(60 * minute);
        for (int i = 0; i < 4; ++i) {
            replace(cluster, 2, settling);
            for (const SimulatedNode *node : cluster.live())
                QVERIFY(qAbs(node->clusterMicroseconds() - cluster.node(0).wallMicroseconds()) < second);
        }
    }

    /// It may be a predecessor, but the node cannot tell that without its address.
    void aMemberThatOnlyADigestHasNamedStopsCounting_data()
    {
        QTest::addColumn<Steps>("steps");
        QTest::newRow("with its removal") << Steps([](Cluster &cluster) { cluster.node(2).remove({2}); });
        QTest::newRow("with a restart") << Steps([](Cluster &cluster) { restart(cluster, {2}, 0); });
        QTest::newRow("with declared voters") << Steps([](Cluster &cluster) {
            cluster.node(0).declareVoters({cluster.node(0).id(), cluster.node(1).id(), cluster.node(2).id()},
                                          VoterChange::Agreed);
        });
    }
    void aMemberThatOnlyADigestHasNamedStopsCounting()
    {
        QFETCH(const Steps, steps);
        Cluster cluster({.nodes = 3});
        cluster.runFor(settling);
        const Message late{.header = {.kind = MessageKind::Push, .sender = cluster.node(0).id(), .generation = 1},
                           .entries = {{.id = {2}, .generation = 1, .heartbeat = 1, .revision = 1}}};
        cluster.network().send(0, 2, encode(late, clusterHash(cluster.world().gossip.cluster)));
        cluster.runFor(settling);
        QCOMPARE(cluster.node(2).gossip().majority(), 3);
        steps(cluster);
        cluster.runFor(settling);
        QCOMPARE(cluster.node(2).gossip().majority(), 2);
    }

    void aNodeThatMovesReplacesNoMember()
    {
        Cluster cluster({.nodes = 4});
        cluster.runFor(settling);
        for (int i = 0; i < 2; ++i) { // The second time, node 2 is back at its first address.
            crash(cluster, {2, 3});
            swapAddresses(cluster, 2, 3);
            start(cluster, {i == 0 ? 3 : 2}, settling);
            QCOMPARE(counted(cluster), 4);
            start(cluster, {i == 0 ? 2 : 3}, settling);
        }
    }

    void aNodeThatMovesReplacesNoMemberThatItHasNeverMet()
    {
        Cluster cluster({.nodes = 3});
        cluster.runFor(settling);
        crash(cluster, {2});
        cluster.addNode();
        cluster.runFor(settling);
        crash(cluster, {3});
        swapAddresses(cluster, 2, 3);
        start(cluster, {3}, settling);
        QCOMPARE(counted(cluster), 4);
    }

    void aReplacedMemberThatReturnsElsewhereCountsEvenIfItDies()
    {
        Cluster cluster({.nodes = 3});
        cluster.runFor(settling);
        const SimulatedNode::DataFile file = cluster.node(2).dataFile();
        replace(cluster, 2, settling);
        cluster.addNode(file);
        cluster.runFor(settling);
        QCOMPARE(counted(cluster), 4);
        crash(cluster, {3});
        restart(cluster, {2}, settling);
        QCOMPARE(counted(cluster), 4);
    }

    void aReplacementCanBeUndone()
    {
        Cluster cluster({.nodes = 3});
        cluster.runFor(settling);
        const SimulatedNode::DataFile file = cluster.node(2).dataFile();
        replace(cluster, 2, settling);
        crash(cluster, {2});
        cluster.node(2).replaceDataFile(file);
        start(cluster, {2}, settling);
        QVERIFY(cluster.considers(cluster.node(0), cluster.node(2), MemberState::Alive));
        QCOMPARE(counted(cluster), 3);
    }

    void aReplacementRefusesNoFeature()
    {
        Cluster cluster({.nodes = 3});
        cluster.runFor(settling);
        replace(cluster, 2, 0);
        for (VirtualTime time = 0; time < moment; time += 100) { // Shorter than the way of a datagram.
            cluster.runFor(100);
            for (const SimulatedNode *node : cluster.live())
                QVERIFY(!checkLevel(node->gossip().members(node->monotonicNow()), currentLevel, "It"));
        }
    }

    void copiesOfADataFileFindEachOtherWithoutTheSeeds_data()
    {
        QTest::addColumn<Steps>("steps");
        QTest::newRow("the original and a copy") << Steps([](Cluster &cluster) {
            crash(cluster, {0, 1});
            cluster.addNode(cluster.node(2).dataFile());
        });
        QTest::newRow("the original and three copies") << Steps([](Cluster &cluster) {
            crash(cluster, {0, 1});
            for (int i = 0; i < 3; ++i) {
                cluster.runFor(10 * millisecond);
                cluster.addNode(cluster.node(2).dataFile());
            }
        });
        QTest::newRow("two copies that have briefly met a seed") << Steps([](Cluster &cluster) {
            crash(cluster, {1, 2});
            for (int i = 0; i < 2; ++i) {
                cluster.addNode(cluster.node(2).dataFile());
                cluster.runFor(moment + 200 * millisecond);
            }
            crash(cluster, {0});
            restart(cluster, {3}, 10 * millisecond);
            restart(cluster, {4}, 0);
        });
    }
    void copiesOfADataFileFindEachOtherWithoutTheSeeds()
    {
        QFETCH(const Steps, steps);
        const ResourcePath application = *ResourcePath::parse("/app/a");
        for (quint64 seed = 1; seed <= 10; ++seed) {
            Cluster cluster({.seed = seed, .nodes = 2});
            cluster.addNode(); // It is no seed.
            cluster.node(0).write(application, R"({"name": "a", "config": 1})");
            cluster.runFor(settling);
            steps(cluster);
            cluster.live().front()->write(application, std::nullopt);
            cluster.runFor(settling);
            std::set<NodeId> ids;
            for (const SimulatedNode *node : cluster.live()) {
                QVERIFY(!node->store().find(application));
                QVERIFY(ids.insert(node->id()).second);
            }
        }
    }
};

QTEST_APPLESS_MAIN(TestReplacements)

} // namespace tst_replacements

#include "tst_replacements.moc"
