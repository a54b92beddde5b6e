// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=0.5

#include "cluster.h"
#include "gossip/level.h"
#include "gossip/wirecodec.h"
#include "resource/document.h"
#include "simulation.h"

#include <QTest>

#include <algorithm>
#include <vector>

namespace tst_mixedversions
{

using namespace nesoi;
using namespace nesoi::simulation;

namespace
{

const ResourcePath application = *ResourcePath::parse("/app/a");
const ResourcePath schema = *ResourcePath::fromRecordText("/app/a/schema");
const QByteArray applicationText = R"({"name": "a", "config": 1})";

template <typename Condition>
bool runUntil(Cluster &cluster, VirtualTime max, Condition condition)
{
    const VirtualTime end = cluster.timeline().now() + max;
    while (!condition() && cluster.timeline().now() < end)
        cluster.runFor(10 * millisecond);
    return condition();
}

bool hasFields(const SimulatedNode &node)
{
    const RecordPointer record = node.store().find(application);
    return record && !record->fields().isEmpty();
}

/// Lets node 0, a future one, write a known kind with a field, and an unknown kind.
void writeBoth(Cluster &cluster)
{
    cluster.node(0).setFieldsChance(1);
    cluster.node(0).write(application, applicationText);
    cluster.node(0).write(schema, "{}");
}

void cutBothWays(Cluster &cluster, int one, int other)
{
    cluster.network().cut(one, other);
    cluster.network().cut(other, one);
}

std::vector<Member> membersOf(const SimulatedNode &node)
{
    return node.gossip().members(node.monotonicNow());
}

Member memberAt(const SimulatedNode &observer, const SimulatedNode &member)
{
    const std::vector<Member> members = membersOf(observer);
    const auto found = std::ranges::find(members, member.id(), &Member::id);
    return found == members.end() ? Member() : *found;
}

} // namespace

/// Tests clusters of old, current and future nodes.
class TestMixedVersions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void promisesAreKeptThroughFaults_data()
    {
        QTest::addColumn<Faults>("faults");
        for (const char *faults :
             {"none", "loss,duplicate,reorder,delay", "partition,oneway", "restart,crash,leave", "absence,join", "all"})
            QTest::newRow(faults) << *faultsFromText(faults);
    }
    void promisesAreKeptThroughFaults()
    {
        QFETCH(const Faults, faults);
        for (quint64 seed = 1; seed <= 2; ++seed) {
            const Scenario scenario{.seed = seed, .faults = faults, .isMixed = true};
            const Verdict verdict = run(scenario);
            QVERIFY2(!verdict.violation,
                     verdict.violation.value_or(QByteArray()) + "; replay: " + replayCommand(scenario));
            QVERIFY(verdict.writes > 0);
        }
    }

    void levelsPassThroughOldMembers()
    {
        Cluster cluster({.levels = {futureLevel, oldLevel, currentLevel}});
        cutBothWays(cluster, 0, 2);
        cluster.runFor(5 * second);
        for (int i = 0; i < cluster.size(); ++i) {
            QCOMPARE(memberAt(cluster.node(2), cluster.node(i)).level, cluster.node(i).level());
            QCOMPARE(memberAt(cluster.node(2), cluster.node(i)).version, "simulated");
        }
    }

    void onlyNodesThatNeedItGetFormat2_data()
    {
        QTest::addColumn<int>("levelOfLast");
        QTest::newRow("one release") << currentLevel;
        QTest::newRow("beside an old node") << oldLevel;
    }
    void onlyNodesThatNeedItGetFormat2()
    {
        QFETCH(const int, levelOfLast);
        std::vector<int> levels(6, currentLevel);
        levels.back() = levelOfLast;
        Cluster cluster({.nodes = 6, .levels = levels});
        cluster.runFor(15 * second);
        int probes = 0;
        int detailPushes = 0;
        int deathPushes = 0;
        int wrong = 0;
        cluster.world().sent = [&](int from, int to, const QByteArray &datagram) {
            const auto message = decode(datagram, clusterHash(cluster.world().gossip.cluster));
            if (!message || !cluster.node(to).isUp()) // Another release may start at the address of a stopped node.
                return;
            const bool hasOldEnd = cluster.node(from).level() == oldLevel || cluster.node(to).level() == oldLevel;
            wrong += int(message->header.format != (hasOldEnd ? WireFormat::V2 : WireFormat::V3));
            probes += int(message->header.kind == MessageKind::Syn && !message->range);
            detailPushes += int(message->header.kind == MessageKind::Push && !message->details.empty());
            deathPushes += int(message->header.kind == MessageKind::Push && !message->entries.empty());
        };

        cluster.network().isolate(1);
        QVERIFY(runUntil(cluster, 10 * second, [&] { return probes > 0; }));
        cluster.network().rejoin(1);
        cluster.runFor(10 * second);
        cluster.node(0).write(application, applicationText);
        cluster.node(2).crash(SimulatedNode::Tail::Kept);
        cluster.runFor(10 * second);
        cluster.node(3).leave([] {});
        cluster.runFor(10 * second);
        QVERIFY(detailPushes > 0 && deathPushes > 0);
        QCOMPARE(wrong, 0);
    }

    void pushesReachEachMemberInItsFormat()
    {
        std::vector<int> levels(20, oldLevel);
        levels[0] = futureLevel;
        levels[7] = levels[13] = currentLevel;
        Cluster cluster({.nodes = 20, .levels = levels});
        cluster.runFor(15 * second);
        writeBoth(cluster);
        cluster.runFor(300 * millisecond);
        for (const SimulatedNode *node : cluster.live()) {
            QVERIFY(node->store().find(application));
            QCOMPARE(hasFields(*node), node->level() != oldLevel);
            QCOMPARE(bool(node->store().find(schema)), node->level() != oldLevel);
        }
        QVERIFY(!cluster.writeChecker().violation());
    }

    void anOverlapIsNotPushedWithoutItsFields()
    {
        Cluster cluster({.nodes = 2, .levels = {currentLevel, oldLevel}});
        cluster.runFor(5 * second);
        const ResourcePath token = *ResourcePath::parse("/tokens/t");
        const auto fetchesRotationTo = [&](const QByteArray &secret, qint64 overlap) {
            const quint64 before = cluster.node(1).gossip().statistics().recordsFetched;
            const auto document = parseDocument(token, R"({"name": "t", "allow": {}})", {}, {.newSecret = secret});
            cluster.node(0).submit({.document = *document, .overlap = overlap});
            cluster.runFor(10 * second);
            return cluster.node(1).gossip().statistics().recordsFetched > before;
        };
        QVERIFY(!fetchesRotationTo("first", 0));
        QVERIFY(fetchesRotationTo("second", 60'000'000));
        QVERIFY(!cluster.difference());
    }

    void aCopyThatLostItsFieldsHeals()
    {
        Cluster cluster({.levels = {futureLevel, oldLevel, currentLevel}});
        cluster.runFor(5 * second);
        cutBothWays(cluster, 0, 2);
        writeBoth(cluster);
        cluster.runFor(5 * second);
        QVERIFY(cluster.node(2).store().find(application));
        QVERIFY(!hasFields(cluster.node(2)));
        cluster.network().mend();
        QVERIFY(runUntil(cluster, 10 * second, [&] { return !cluster.difference(); }));
        QVERIFY(hasFields(cluster.node(2)));
        QVERIFY(cluster.node(2).store().find(schema));
    }

    void anOldMemberThatComesLateGetsAllThatItUnderstands()
    {
        Cluster cluster({.nodes = 2, .levels = {futureLevel, currentLevel, oldLevel}});
        writeBoth(cluster);
        cluster.runFor(5 * second);
        const SimulatedNode &late = cluster.node(cluster.addNode());
        QVERIFY(runUntil(cluster, 3 * second, [&] { return late.gossip().isReady(); }));
        QVERIFY(late.store().find(application));
        QVERIFY(!late.store().find(schema));
        cluster.runFor(5 * second);
        const quint64 comparisons = late.gossip().statistics().comparisons;
        cluster.runFor(minute);
        QCOMPARE(late.gossip().statistics().comparisons, comparisons);
        QCOMPARE(late.gossip().statistics().comparisonsFailed, quint64(0));
    }

    void aNewNodeIsReadyOnlyWithTheNewerKinds()
    {
        for (quint64 seed = 1; seed <= 10; ++seed) {
            Cluster cluster({.seed = seed,
                             .nodes = 6,
                             .levels = {futureLevel, oldLevel, oldLevel, oldLevel, oldLevel, oldLevel, currentLevel}});
            writeBoth(cluster);
            cluster.runFor(5 * second);
            cluster.world().seeds = {SimulatedNetwork::addressOf(1)};
            const SimulatedNode &added = cluster.node(cluster.addNode());
            QVERIFY(runUntil(cluster, 4 * second, [&] { return added.gossip().isReady(); }));
            QVERIFY(added.store().find(schema));
            QVERIFY(hasFields(added));
        }
    }

    void aNodeThatReachesOnlyOldMembersIsReadyLaterAndHasNotCompared()
    {
        Cluster cluster({.nodes = 2, .levels = {futureLevel, oldLevel, currentLevel}});
        writeBoth(cluster);
        cluster.runFor(5 * second);
        cutBothWays(cluster, 0, 2);
        const SimulatedNode &added = cluster.node(cluster.addNode());
        cluster.runFor(4 * second);
        QVERIFY(!added.gossip().isReady());
        QVERIFY(!memberAt(added, added).comparedAgoMs);
        QVERIFY(runUntil(cluster, 10 * second, [&] { return added.gossip().isReady(); }));
    }

    void theOnlyNewNodeIsReadyAtOnce()
    {
        Cluster cluster({.nodes = 2, .levels = {oldLevel, oldLevel, currentLevel}});
        cluster.node(0).write(application, applicationText);
        cluster.runFor(5 * second);
        const SimulatedNode &added = cluster.node(cluster.addNode());
        QVERIFY(runUntil(cluster, 2 * second, [&] { return added.gossip().isReady(); }));
        QVERIFY(added.store().find(application));
    }

    void anOldMemberTakesOverOnlyWhatItCanHold_data()
    {
        QTest::addColumn<int>("peerLevel");
        QTest::addColumn<bool>("writesKind");
        QTest::addColumn<bool>("writesField");
        QTest::addColumn<bool>("isHandedOver");
        QTest::newRow("old, nothing new") << oldLevel << false << false << true;
        QTest::newRow("old, a kind") << oldLevel << true << false << false;
        QTest::newRow("old, a field") << oldLevel << false << true << false;
        QTest::newRow("current, both") << currentLevel << true << true << true;
    }
    void anOldMemberTakesOverOnlyWhatItCanHold()
    {
        QFETCH(const int, peerLevel);
        QFETCH(const bool, writesKind);
        QFETCH(const bool, writesField);
        QFETCH(const bool, isHandedOver);
        Cluster cluster({.levels = {futureLevel, oldLevel, peerLevel}});
        cluster.runFor(5 * second);
        cluster.node(0).setFieldsChance(writesField ? 1 : 0);
        cluster.node(0).write(writesKind ? schema : application, applicationText);
        cluster.runFor(5 * second);
        const MonotonicMs age = cluster.node(0).monotonicNow() - memberAt(cluster.node(0), cluster.node(2)).holdsUntil;
        QCOMPARE(age < 4000, isHandedOver);
        cluster.node(0).leave([] {});
        QCOMPARE(runUntil(cluster, 9 * second, [&] { return !cluster.node(0).isUp(); }), isHandedOver);
    }

    void aFeatureWaitsForDeadOldMembersButNotForThoseThatLeft()
    {
        Cluster cluster(
            {.nodes = 4, .gossip = {.forgetAfterMs = 30'000}, .levels = {currentLevel, oldLevel, oldLevel}});
        const auto problem = [&] { return checkLevel(membersOf(cluster.node(0)), currentLevel, "It"); };
        const auto names = [&](int node) { return problem()->detail.contains(cluster.node(node).id().toHex()); };
        cluster.runFor(5 * second);
        QVERIFY(problem() && names(1) && names(2) && !names(0));
        cluster.node(1).leave([] {});
        cluster.runFor(2 * second);
        cluster.node(2).crash(SimulatedNode::Tail::Kept);
        cluster.runFor(10 * second);
        QVERIFY(problem() && !names(1) && names(2));
        QVERIFY(runUntil(cluster, 30 * second, [&] { return !problem(); }));
    }

    void timeMakesNoMajorityOfAnUpgradedNode()
    {
        Cluster cluster({.nodes = 3,
                         .gossip = {.forgetAfterMs = 30'000},
                         .levels = {oldLevel, oldLevel, oldLevel},
                         .upgradeChance = 1});
        SimulatedNode &node = cluster.node(2);
        cluster.runFor(5 * second);
        cluster.network().isolate(2);
        node.crash(SimulatedNode::Tail::Kept);
        node.start();
        cluster.runFor(60 * second);
        QVERIFY(!node.declareVoters({}, VoterChange::Agreed));
        QVERIFY(node.gossip().isCutOff());
        QVERIFY(node.declareVoters({}, VoterChange::Forced));
        QVERIFY(!node.gossip().isCutOff());
        QVERIFY(!node.gossip().voters().wasEverDeclared());
    }

    void anUpgradedMemberGetsWhatItCouldNotHold()
    {
        Cluster cluster({.nodes = 2, .levels = {futureLevel, oldLevel}, .upgradeChance = 1});
        writeBoth(cluster);
        cluster.runFor(5 * second);
        cluster.node(1).crash(SimulatedNode::Tail::Kept);
        cluster.node(1).start();
        QVERIFY(runUntil(cluster, 4 * second, [&] { return cluster.node(1).gossip().isReady(); }));
        QVERIFY(hasFields(cluster.node(1)));
        QVERIFY(cluster.node(1).store().find(schema));
        QVERIFY(runUntil(cluster, second, [&] { return !checkLevel(membersOf(cluster.node(0)), currentLevel, "It"); }));
    }
};

QTEST_APPLESS_MAIN(TestMixedVersions)

} // namespace tst_mixedversions

#include "tst_mixedversions.moc"
