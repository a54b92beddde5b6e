// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedrollouts.h"
#include "simulation.h"

#include <QTest>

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
        for (const char *faults : {"none", "loss,duplicate,reorder,delay", "partition,oneway,absence",
                                   "crash,restart,blackout,leave,disk", "skew,jump,wrongclock,partition", "all"})
            QTest::newRow(faults) << *faultsFromText(faults);
    }
    void promisesAreKeptThroughFaults()
    {
        QFETCH(const Faults, faults);
        const Scenario scenario{.faults = faults, .hasRollouts = true};
        const Verdict verdict = run(scenario);
        QVERIFY2(!verdict.violation, verdict.violation.value_or(QByteArray()) + "; replay: " + replayCommand(scenario));
        QVERIFY(verdict.promoted + verdict.takenBack > 0);
        QVERIFY(faults || (verdict.promoted > 0 && verdict.takenBack > 0));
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
            cluster.runFor(30 * second);
            QCOMPARE(cluster.writeChecker().violation(), std::nullopt);
            QCOMPARE(rollouts.checker().count(isGood ? RolloutState::Promoted : RolloutState::TakenBack), 1);
        }
    }

    void aBrokenRuleIsCaught_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::newRow("a leader without a majority goes on") << Mutant::RollOutCutOff;
        QTest::newRow("an abort has the time of its request") << Mutant::AbortByClock;
    }
    void aBrokenRuleIsCaught()
    {
        QFETCH(const Mutant, mutant);
        for (quint64 seed = 1; seed <= 60; ++seed) {
            if (run({.seed = seed, .faults = Fault::Partition, .mutant = mutant, .hasRollouts = true}).violation)
                return;
        }
        QFAIL("survived");
    }
};

QTEST_APPLESS_MAIN(TestSimulatedRollouts)

} // namespace tst_simulatedrollouts

#include "tst_simulatedrollouts.moc"
