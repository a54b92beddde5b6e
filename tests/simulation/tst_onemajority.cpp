// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=0.5

#include "cluster.h"
#include "electorate.h"
#include "mutantsearch.h"
#include "schedulefile.h"
#include "simulation.h"
#include "splitbrainchecker.h"

#include <QDir>
#include <QFile>
#include <QTest>

namespace tst_onemajority
{

using namespace nesoi;
using namespace nesoi::simulation;

QByteArray traceOf(const Scenario &scenario)
{
    QByteArray trace;
    (void)run(scenario, [&trace](const QByteArray &line) { trace += line + '\n'; });
    return trace;
}

void addRowsForVoters()
{
    QTest::addColumn<bool>("hasVoters");
    QTest::newRow("with voters") << true;
    QTest::newRow("without voters") << false;
}

/// Tests that a cluster has only one majority, and that the simulator would notice a second one.
class TestOneMajority : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theCheckerCountsADiskWithTwoIdsOnce()
    {
        const VoterLists lists{{NodeId{1}, NodeId{2}, NodeId{3}}};
        QVERIFY(!haveMostOfEach(lists, {{NodeId{1}, NodeId{2}}}));
        QVERIFY(!haveMostOfEach(lists, {{NodeId{1}}, {NodeId{1}}}));
        QVERIFY(haveMostOfEach(lists, {{NodeId{1}}, {NodeId{1}, NodeId{2}}}));
    }

    void promisesAreKeptThroughSwarms_data() { addRowsForVoters(); }
    void promisesAreKeptThroughSwarms()
    {
        QFETCH(const bool, hasVoters);
        for (quint64 seed = 1; seed <= 40; ++seed) {
            const Scenario scenario{
                .seed = seed, .minutes = 1, .faults = chooseSwarm(seed), .isQuick = seed > 3, .hasVoters = hasVoters};
            const Verdict verdict = run(scenario);
            QVERIFY2(!verdict.violation, verdict.violation.value_or("") + "; replay: " + replayCommand(scenario));
        }
    }

    void nodesThatJoinAMinorityMakeASecondMajorityOnlyWithoutVoters_data() { addRowsForVoters(); }
    void nodesThatJoinAMinorityMakeASecondMajorityOnlyWithoutVoters()
    {
        QFETCH(const bool, hasVoters);
        Cluster cluster({.nodes = 3});
        cluster.runFor(5 * second);
        SplitBrainChecker checker(cluster, SplitBrainChecker::Scope::Always);
        const std::vector<NodeId> ids{cluster.node(0).id(), cluster.node(1).id(), cluster.node(2).id()};
        if (hasVoters)
            QVERIFY(cluster.node(0).declareVoters(ids, VoterChange::Agreed));
        cluster.runFor(5 * second);
        for (const int number : {0, 1}) {
            cluster.network().setGroup(number, 1);
            cluster.addNode();
        }
        cluster.runFor(30 * second);
        QCOMPARE(cluster.writeChecker().violation().has_value(), !hasVoters);
    }

    void aVoterThatStartsBehindAOneWayLinkMakesNoMajority()
    {
        Cluster cluster({.nodes = 3});
        cluster.runFor(5 * second);
        QVERIFY(cluster.node(0).declareVoters({cluster.node(0).id(), cluster.node(1).id(), cluster.node(2).id()},
                                              VoterChange::Agreed));
        cluster.runFor(5 * second);
        cluster.network().cut(0, 1);
        cluster.network().cut(0, 2);
        for (int i = 0; i < 20; ++i) {
            cluster.node(1).crash(SimulatedNode::Tail::Kept);
            cluster.node(1).start();
            cluster.runFor(1500 * millisecond);
            QVERIFY(i < 6 || cluster.node(0).gossip().isCutOff());
        }
    }

    void aWrongCountIsCaught_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::addColumn<QByteArray>("violation");
        QTest::addColumn<int>("firstSeed");
        QTest::newRow("forgotten members") << Mutant::ForgetMembers << QByteArray("no majority hears it") << 8;
        QTest::newRow("forgotten voters") << Mutant::ForgetVoters << QByteArray("both act as a majority") << 60;
        QTest::newRow("forced changes") << Mutant::ForceVoters << QByteArray("both act as a majority") << 1;
        QTest::newRow("copies without a vote") << Mutant::CopyToAnyNode << QByteArray("of most voters") << 1;
        QTest::newRow("a node's own clock") << Mutant::OwnClock << QByteArray("most clocks are right") << 1;
    }
    void aWrongCountIsCaught()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const QByteArray, violation);
        QFETCH(const int, firstSeed);
        const Scenario scenario{.seed = quint64(firstSeed),
                                .minutes = 2,
                                .faults = *faultsFromText("absence,restart,remove,wrongclock"),
                                .mutant = mutant,
                                .isQuick = mutant != Mutant::CopyToAnyNode,
                                .hasVoters = mutant != Mutant::ForgetMembers};
        QVERIFY(isCaught(scenario, 200, [&](const QByteArray &text) { return text.endsWith(violation); }));
    }

    void aSavedScheduleThatOnceFailedPasses_data()
    {
        QTest::addColumn<QString>("path");
        for (const QFileInfo &file : QDir(QStringLiteral(SCHEDULES_DIR)).entryInfoList(QDir::Files))
            QTest::newRow(qPrintable(file.baseName())) << file.filePath();
    }
    void aSavedScheduleThatOnceFailedPasses()
    {
        QFETCH(const QString, path);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const std::optional<Scenario> scenario = parseScheduleFile(file.readAll());
        QVERIFY(scenario);
        QCOMPARE(run(*scenario).violation.value_or(""), "");
    }

    void aSavedScheduleRepeatsItsRun()
    {
        for (quint64 seed = 1; seed <= 3; ++seed) {
            Scenario scenario{
                .seed = seed, .minutes = 1, .faults = *faultsFromText("all"), .isQuick = true, .hasVoters = true};
            const QByteArray original = traceOf(scenario);
            scenario.schedule = run(scenario).injected;
            QCOMPARE(traceOf(parseScheduleFile(toScheduleFile(scenario)).value()), original);
        }
    }

    void shrinkingKeepsOnlyTheNeededFaults()
    {
        const auto scenario = parseScheduleFile("nodes 3\nminutes 1\nfaults all\nquick\nmutant forget-members\n"
                                                "5000000 duplicate n0 1\n6000000 absence n1 1\n"
                                                "7000000 restart n1 1\n8000000 reorder n0 1\n");
        const Scenario shrunk = shrink(scenario.value());
        QVERIFY(run(shrunk).violation);
        QCOMPARE(shrunk.schedule->size(), size_t(2));
    }

    void aScheduleWithAnInvalidLineIsRefused()
    {
        for (const char *line : {"nodes 0", "rain", "faults rain", "1 rain n0 1", "1 crash n-1 1", "1 crash n0"})
            QVERIFY2(!parseScheduleFile(line), line);
    }
};

QTEST_APPLESS_MAIN(TestOneMajority)

} // namespace tst_onemajority

#include "tst_onemajority.moc"
