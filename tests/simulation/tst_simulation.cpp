// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: cores=0.5

#include "cluster.h"
#include "faultinjector.h"
#include "measurements.h"
#include "needs.h"
#include "simulation.h"
#include "store/version.h"

#include <QTest>

#include <algorithm>
#include <vector>

namespace tst_simulation
{

using namespace nesoi;
using namespace nesoi::simulation;
using namespace Qt::StringLiterals;

namespace
{

/// SIMULATION_SEEDS: number of seeds per kind of fault; fewer with sanitizers.
quint64 seedCount()
{
    bool isNumber = false;
    const int count = qEnvironmentVariableIntValue("SIMULATION_SEEDS", &isNumber);
    return isNumber && count > 0 ? static_cast<quint64>(count) : 3;
}

const ResourcePath application = *ResourcePath::parse("/app/a");

QByteArray body(int number)
{
    return R"({"name": "a", "config": )" + QByteArray::number(number) + '}';
}

/// Returns the history of the application: what all nodes know of it together.
std::vector<Version> history(Cluster &cluster)
{
    std::vector<Version> versions;
    for (int i = 0; i < cluster.size(); ++i) {
        for (const Row &row : cluster.node(i).dataFile()) {
            if (row.written && row.written->path() == application)
                versions.push_back({.record = row.written, .textHash = textHashOf(application, row.written->body())});
        }
    }
    // Only the node that accepted a change may know what it replaced.
    std::ranges::sort(versions, std::ranges::greater(), [](const Version &version) {
        return std::pair(version.record->version(), version.record->replaces);
    });
    const auto doubles
        = std::ranges::unique(versions, {}, [](const Version &version) { return version.record->version(); });
    versions.erase(doubles.begin(), doubles.end());
    relateVersions(versions, versions.front().record->time);
    return versions;
}

/// Returns whether all nodes are up and have the same version of the application.
bool isSettled(Cluster &cluster)
{
    const RecordPointer current = cluster.node(0).isUp() ? cluster.node(0).store().find(application) : RecordPointer();
    for (int i = 0; i < cluster.size(); ++i) {
        const RecordPointer here = cluster.node(i).isUp() ? cluster.node(i).store().find(application) : RecordPointer();
        if (!current || !here || here->version() != current->version())
            return false;
    }
    return true;
}

/// Waits until all nodes have the last change, and then for a change that is not on disk yet.
void settle(Cluster &cluster)
{
    do
        cluster.runFor(second);
    while (!isSettled(cluster));
}

} // namespace

class TestSimulation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void promisesAreKeptThroughFaults_data()
    {
        QTest::addColumn<Faults>("faults");
        QTest::newRow("none") << Faults();
        for (const FaultName &each : faultNames)
            QTest::newRow(each.name.toByteArray().constData()) << Faults(each.fault);
        QTest::newRow("all") << *faultsFromText("all");
    }
    void promisesAreKeptThroughFaults()
    {
        QFETCH(const Faults, faults);
        if (faults && faults != faultsFromText("all"))
            NEEDS("long");
        for (quint64 seed = 1; seed <= seedCount(); ++seed) {
            const Scenario scenario{.seed = seed, .faults = faults};
            const Verdict verdict = run(scenario);
            QVERIFY2(!verdict.violation,
                     verdict.violation.value_or(QByteArray()) + "; replay: " + replayCommand(scenario));
            QVERIFY(verdict.writes > 0);
        }
    }

    void equalSeedsTellEqualStories()
    {
        QByteArray traces[2];
        for (QByteArray &trace : traces)
            (void)run({.seed = 7, .minutes = 1, .faults = *faultsFromText("all")},
                      [&trace](const QByteArray &line) { trace += line + '\n'; });
        QVERIFY(traces[0].size() > 1000);
        QCOMPARE(traces[0], traces[1]);
    }

    void aKilledNodeIsDeadForAllWithinThreeSecondsAndItsLeadershipTakenWithinFive()
    {
        const Detection detection = measureDetection(3, 20, 1);
        QVERIFY2(detection.deadMax <= 3 * second, QByteArray::number(detection.deadMax));
        QVERIFY(detection.leaderKills > 0);
        QVERIFY2(detection.failoverMax <= 5 * second, QByteArray::number(detection.failoverMax));
    }

    void aNewLeaderRepeatsOnlyTheLatestNotifications()
    {
        const HandOver result = measureHandOver(3, 20, 1);
        QCOMPARE(result.kills, 20);
        QCOMPARE(result.untold, qsizetype(0));
        // There is a change every 20 ms, and the next leader knows of an accepted notification 150 ms later.
        QVERIFY2(result.repeated <= 8 * result.kills, QByteArray::number(result.repeated));
        QVERIFY2(result.oldest <= 250 * millisecond, QByteArray::number(result.oldest));
    }

    void noLiveNodeIsCalledDeadAtFivePercentLoss()
    {
        const Soak result = soak(3, 1, 0.05, 1);
        QCOMPARE(result.deaths, qsizetype(0));
    }

    void aHundredNodesConvergeOnAWriteWithinThreeSeconds()
    {
        NEEDS("long");
        const auto curve = measureCurve({100}, 1, 5);
        QVERIFY2(curve.front().max <= 3 * second, QByteArray::number(curve.front().max));
    }

    void changesOneAfterAnotherAreNotMarkedAsOverwritten_data()
    {
        QTest::addColumn<Faults>("faults");
        for (const char *faults : {"none", "loss,duplicate,reorder,delay", "partition,oneway", "restart,crash"})
            QTest::newRow(faults) << *faultsFromText(faults);
    }
    void changesOneAfterAnotherAreNotMarkedAsOverwritten()
    {
        QFETCH(const Faults, faults);
        constexpr int changes = 30;
        Cluster cluster({.seed = 1, .nodes = 3});
        FaultInjector injector(cluster, faults);
        cluster.node(0).write(application, body(0));
        settle(cluster);
        injector.start();
        for (int i = 1; i <= changes; ++i) {
            cluster.anyLive()->write(application, body(i));
            settle(cluster);
        }
        const std::vector<Version> versions = history(cluster);
        QVERIFY(versions.size() > changes / 2); // A crash can lose a change that was not acknowledged.
        QVERIFY(std::ranges::none_of(versions, &Version::isOverwritten));
    }

    void ofConcurrentChangesTheLoserIsMarked()
    {
        Cluster cluster({.seed = 1, .nodes = 3});
        cluster.node(0).write(application, body(0));
        settle(cluster);
        cluster.node(1).write(application, body(1));
        cluster.node(2).write(application, body(2));
        settle(cluster);
        cluster.node(0).write(application, body(3));
        settle(cluster);
        const std::vector<Version> versions = history(cluster);
        QCOMPARE(versions.size(), size_t(4));
        QVERIFY(!versions[0].isOverwritten && !versions[1].isOverwritten && !versions[3].isOverwritten);
        QVERIFY(versions[2].isOverwritten);
    }

    void namesOfFaultsAreRead()
    {
        QCOMPARE(faultsFromText("loss,crash"), Faults(Fault::Loss) | Fault::Crash);
        QCOMPARE(faultsFromText("none"), Faults());
        QCOMPARE(toText(*faultsFromText("all")), QByteArray("all"));
        QVERIFY(!faultsFromText("rain"));
    }
};

QTEST_APPLESS_MAIN(TestSimulation)

} // namespace tst_simulation

#include "tst_simulation.moc"
