// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=0.5

#include "mutantsearch.h"
#include "simulatedrollouts.h"
#include "simulation.h"

#include <QTest>

#include <algorithm>

namespace tst_simulatedrollouts
{

using namespace nesoi;
using namespace nesoi::simulation;

class TestSimulatedRollouts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void promisesAreKeptThroughFaults_data()
    {
        QTest::addColumn<Faults>("faults");
        QTest::addColumn<bool>("isProtected");
        for (const char *faults : {"none", "loss,duplicate,reorder,delay", "partition,oneway,absence",
                                   "crash,restart,blackout,leave,disk", "skew,jump,wrongclock,partition", "all"}) {
            const Faults chosen = *faultsFromText(QByteArray(faults));
            QTest::newRow(faults) << chosen << false;
            QTest::addRow("%s, protected", faults) << chosen << true;
        }
    }
    void promisesAreKeptThroughFaults()
    {
        QFETCH(const Faults, faults);
        QFETCH(const bool, isProtected);
        Verdict verdict;
        // Now and then, the faults of a seed let no rollout start.
        for (quint64 seed = 1; seed <= 2 && verdict.promoted + verdict.takenBack == 0; ++seed) {
            const Scenario scenario{.seed = seed, .faults = faults, .hasRollouts = true, .isProtected = isProtected};
            verdict = run(scenario);
            QVERIFY2(!verdict.violation,
                     verdict.violation.value_or(QByteArray()) + "; replay: " + replayCommand(scenario));
        }
        QVERIFY(verdict.promoted + verdict.takenBack > 0);
        QVERIFY(faults || (verdict.promoted > 0 && verdict.takenBack > 0));
    }

    void rareFaultsDoNoHarm_data()
    {
        QTest::addColumn<quint64>("seed");
        QTest::newRow("the base of a rollout is lost with a disk") << quint64(127240090);
        QTest::newRow("a copy of a node with a wrong clock looks like a pause") << quint64(127240318);
    }
    void rareFaultsDoNoHarm()
    {
        QFETCH(const quint64, seed);
        const Verdict verdict
            = run({.seed = seed, .nodes = 3, .minutes = 1, .faults = *faultsFromText("all"), .hasRollouts = true});
        QVERIFY2(!verdict.violation, verdict.violation.value_or(QByteArray()));
    }

    void aRolloutSurvivesItsLeader_data()
    {
        QTest::addColumn<bool>("isGood");
        QTest::addColumn<bool>("isCutOff");
        QTest::newRow("good, killed") << true << false;
        QTest::newRow("bad, killed") << false << false;
        QTest::newRow("bad, cut off") << false << true;
    }
    void aRolloutSurvivesItsLeader()
    {
        QFETCH(const bool, isGood);
        QFETCH(const bool, isCutOff);
        const SimulatedConfig bad{.flaw = SimulatedConfig::Flaw::Check, .hits = {*ResourcePath::parse("/srv/web/w1")}};
        for (const int tenths : {1, 25, 50, 75}) {
            Cluster cluster({.seed = quint64(tenths)});
            SimulatedRollouts rollouts(cluster, false);
            rollouts.heal();
            rollouts.instanceChecker().promiseLimit();
            rollouts.write(cluster.node(0), rollouts.checker().add({}));
            cluster.runFor(8 * second);
            SimulatedNode *leader = cluster.leader();
            QVERIFY(leader);
            rollouts.start(*leader, rollouts.checker().add(isGood ? SimulatedConfig() : bad));
            cluster.runFor(tenths * second / 10);
            if (isCutOff)
                cluster.network().isolate(leader->number());
            else
                leader->crash(SimulatedNode::Tail::Lost);
            cluster.runFor(minute);
            QCOMPARE(cluster.writeChecker().violation(), std::nullopt);
            QCOMPARE(rollouts.checker().count(isGood ? RolloutState::Promoted : RolloutState::TakenBack), 1);
        }
    }

    void instancesReturnInTurnWithoutAnyNode()
    {
        for (const Mutant mutant : {Mutant::None, Mutant::NoReturnTimer}) {
            Cluster cluster({.mutant = mutant});
            SimulatedRollouts rollouts(cluster, false);
            rollouts.heal();
            rollouts.instanceChecker().promiseLimit();
            SimulatedNode &node = cluster.node(0);
            rollouts.write(node, rollouts.checker().add({}));
            cluster.runFor(8 * second);
            rollouts.start(node, rollouts.checker().add({}));
            cluster.runFor(second);
            const Rollout &rollout = rollouts.checker().rolloutIn(
                *node.store().find(RolloutChecker::application().part(ResourceKind::Rollout)));
            const auto tryingCount = [&] {
                return std::ranges::count(rollouts.instances(), rollout.version(), &SimulatedInstance::version);
            };
            while (tryingCount() < std::ssize(rollouts.instances()) && cluster.timeline().now() < minute)
                cluster.runFor(100 * millisecond);
            rollouts.abort(node, rollout, false);
            cluster.runFor(second);
            for (SimulatedNode *live : cluster.live())
                live->crash(SimulatedNode::Tail::Lost);
            QVERIFY(tryingCount() >= 4);
            cluster.runFor(2 * minute);
            QCOMPARE(tryingCount() > 0, mutant != Mutant::None);
            QCOMPARE(cluster.writeChecker().violation().has_value(), mutant != Mutant::None);
        }
    }

    void aPromotionWinsAgainstAnAbortBeyondAPartition()
    {
        for (const Mutant mutant : {Mutant::None, Mutant::AbortByClock}) {
            Cluster cluster({.mutant = mutant});
            SimulatedRollouts rollouts(cluster, false);
            rollouts.heal();
            rollouts.write(cluster.node(0), rollouts.checker().add({}));
            cluster.runFor(8 * second);
            SimulatedNode &leader = *cluster.leader();
            SimulatedNode &other = cluster.node((leader.number() + 1) % cluster.size());
            const int config = rollouts.checker().add({.isForced = true});
            rollouts.start(leader, config);
            cluster.runFor(second);
            const Rollout &rollout = rollouts.checker().rolloutIn(
                *other.store().find(RolloutChecker::application().part(ResourceKind::Rollout)));
            cluster.network().isolate(other.number());
            rollouts.write(leader, config);
            rollouts.abort(other, rollout, false);
            cluster.runFor(20 * second);
            cluster.network().rejoin(other.number());
            cluster.runFor(20 * second);
            QCOMPARE(rollouts.checker().count(RolloutState::Promoted), 1);
            QCOMPARE(cluster.writeChecker().violation().value_or("").contains("goes back"), mutant != Mutant::None);
        }
    }

    void aBrokenRuleIsCaught_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::addColumn<quint64>("firstSeed");
        QTest::addColumn<QByteArray>("faults");
        QTest::addColumn<QByteArray>("violation");
        QTest::addColumn<bool>("isProtected");
        bool isProtected = false;
        const auto add
            = [&isProtected](Mutant mutant, const char *faults, const char *violation, quint64 firstSeed = 1) {
                  QTest::newRow(toText(mutant).constData())
                      << mutant << firstSeed << QByteArray(faults) << QByteArray(violation) << isProtected;
              };
        add(Mutant::RollOutCutOff, "partition", "no majority");
        add(Mutant::TryOutOfTurn, "none", "tries it");
        add(Mutant::ReturnOutOfTurn, "none", "returns", 4);
        add(Mutant::ReturnAtNextRollout, "none", "returns in the next rollout", 5);
        add(Mutant::NoSubstitute, "none", "without an instance that has baked", 3);
        add(Mutant::MuteStop, "none", "is good, and fails");
        add(Mutant::MuteFailure, "none", "a wrong cause", 3);
        add(Mutant::FailureAsStop, "none", "step 1 with more failures", 32);
        add(Mutant::CrashAsStop, "none", "is crashed, but stopped", 5);
        add(Mutant::ForgetRefusal, "none", "starts again", 6);
        add(Mutant::TolerateMore, "none", "more failures than it tolerates", 2);
        add(Mutant::ReportByHeartbeat, "none", "is made alive");
        isProtected = true;
        add(Mutant::SkipPolicy, "none", "becomes the application");
        add(Mutant::ForgetAuthor, "none", "reaches /srv");
        add(Mutant::KeepProposalId, "none", "another candidate or base");
        add(Mutant::RebaseProposal, "none", "another candidate or base");
        add(Mutant::NeverStart, "none", "is still waiting");
        add(Mutant::MissingAsZero, "none", "without a good reading", 97);
        add(Mutant::CachedReading, "none", "without a good reading");
        add(Mutant::MeasureOthers, "none", "with a bad metric", 6);
    }
    void aBrokenRuleIsCaught()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const quint64, firstSeed);
        QFETCH(const QByteArray, faults);
        QFETCH(const QByteArray, violation);
        QFETCH(const bool, isProtected);
        const Scenario scenario{.seed = firstSeed,
                                .faults = *faultsFromText(faults),
                                .mutant = mutant,
                                .hasRollouts = true,
                                .isProtected = isProtected};
        // Only about 1 % of the seeds catch MissingAsZero.
        QVERIFY(isCaught(scenario, 400, [&](const QByteArray &text) { return text.contains(violation); }));
    }
};

QTEST_APPLESS_MAIN(TestSimulatedRollouts)

} // namespace tst_simulatedrollouts

#include "tst_simulatedrollouts.moc"
