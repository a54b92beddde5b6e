// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=0.5

#include "system/comparison.h"
#include "system/plaincomparison.h"
#include "system/scripts/namedscripts.h"

#include <QByteArrayList>
#include <QTest>

namespace tst_simulatedsystem
{

using namespace nesoi::simulation;

/// Returns the violation of one check, or an empty text.
QByteArray violationOf(const SystemScenario &scenario, Check check)
{
    const std::vector<QByteArray> violations = PlainComparison({check}).add(scenario);
    return violations.empty() ? QByteArray() : violations.front();
}

class TestSimulatedSystem : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void promisesAreKeptAndRequestsAreSaved()
    {
        const std::vector protections{Protection::Budget, Protection::Fallback};
        ProtectionComparison comparison;
        for (quint64 seed = 1; seed <= 20; ++seed) {
            const std::optional<QByteArray> violation = comparison.add({.seed = seed}, protections);
            QVERIFY2(!violation, "seed " + QByteArray::number(seed) + ": " + violation.value_or(QByteArray()));
        }
        for (const Protection protection : protections)
            QVERIFY(comparison.totalOf(protection).failedWith < comparison.totalOf(protection).failedWithout);
    }

    void rareSituationsKeepThePromises_data()
    {
        QTest::addColumn<int>("seed");
        QTest::newRow("the last live host of a site is rolled back") << 158;
        QTest::newRow("a version stalls during an outage") << 382;
        QTest::newRow("a rollout begins while a replaced write stalls") << 548;
        QTest::newRow("an outage restores a version that has failed before") << 928;
        QTest::newRow("a write is replaced while its canary returns") << 2344;
        QTest::newRow("a revert meets instances that have missed a rollback") << 3608;
        QTest::newRow("programs keep crashing while no node responds") << 6100;
        QTest::newRow("an outage restores a rotation and the bad version after it") << 99400868;
        QTest::newRow("a rollout waits for many second trials") << 99401345;
        QTest::newRow("half refuse a version while another one restarts") << 99402556;
        QTest::newRow("a canary returns in a site that counts as lost") << 99200036;
        QTest::newRow("a version fails after the password of the other application was revoked") << 5189;
        QTest::newRow("a reverted version loses its last comparison") << 116200433;
    }

    void rareSituationsKeepThePromises()
    {
        QFETCH(const int, seed);
        const SystemVerdict verdict = runSystem({.seed = quint64(seed)});
        QCOMPARE(verdict.violation.value_or(QByteArray()), QByteArray());
        QVERIFY(verdict.failedRequests < verdict.requests / 3);
    }

    void equalScenariosGiveEqualRuns()
    {
        std::array<QByteArray, 2> traces;
        for (QByteArray &trace : traces)
            QVERIFY(runSystem({.seed = 448}, [&trace](const QByteArray &line) { trace += line; }).requests > 0);
        QCOMPARE(traces[0], traces[1]);
        QVERIFY(traces[0].contains("promoted") && traces[0].contains("revoke the password"));
    }

    void aBrokenRuleIsCaught_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::addColumn<quint64>("firstSeed");
        QTest::addColumn<QByteArray>("violation");
        const auto add = [](Mutant mutant, const char *violation, quint64 firstSeed = 1) {
            QTest::newRow(toText(mutant).constData()) << mutant << firstSeed << QByteArray(violation);
        };
        add(Mutant::BlameAtOnce, "is reverted", 88);
        add(Mutant::ShortProbation, "ends up with");
        add(Mutant::DoubleBudget, "are interrupted", 10);
        add(Mutant::EmptyBelowFloor, "discovery is empty", 60);
    }

    void aBrokenRuleIsCaught()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const quint64, firstSeed);
        QFETCH(const QByteArray, violation);
        quint64 seed = firstSeed;
        while (!runSystem({.seed = seed, .mutant = mutant}).violation.value_or(QByteArray()).contains(violation))
            QVERIFY(++seed < firstSeed + 500);
        QVERIFY(!runSystem({.seed = seed}).violation);
    }

    void knownEventsDoNoHarm_data()
    {
        QTest::addColumn<QByteArray>("name");
        for (const NamedScript &script : namedScripts())
            QTest::newRow(script.name) << QByteArray(script.name);
    }

    void knownEventsDoNoHarm()
    {
        QFETCH(const QByteArray, name);
        const NamedScript *script = findNamedScript(name);
        const QByteArray violation = violationOf({.setup = script->setup, .named = script}, script->check);
        QVERIFY2(violation.isEmpty(), violation);
    }

    void nesoiIsNeverWorseThanPlainFiles_data()
    {
        QTest::addColumn<Setup>("setup");
        for (const Setup setup : {Setup::Fallback, Setup::Budget, Setup::All})
            QTest::newRow(setupNames.at(size_t(setup))) << setup;
    }

    void nesoiIsNeverWorseThanPlainFiles()
    {
        QFETCH(const Setup, setup);
        PlainComparison comparison(PlainComparison::checksOf(setup));
        QByteArrayList violations;
        for (quint64 seed = 1; seed <= 60; ++seed) {
            for (const QByteArray &violation : comparison.add({.seed = seed, .setup = setup}))
                violations.append("seed " + QByteArray::number(seed) + ": " + violation);
        }
        QVERIFY2(violations.isEmpty(), violations.join('\n'));
    }

    void rareEpisodesDoNoHarm_data()
    {
        QTest::addColumn<int>("seed");
        QTest::newRow("a liveness probe meets a start that has grown") << 118;
        QTest::newRow("a database moves while the disk is full") << 249;
        QTest::newRow("a generator restarts new machines") << 1272;
        QTest::newRow("a slow stop follows a database move") << 1705;
        QTest::newRow("an undo arrives while a job fails") << 1881;
        QTest::newRow("a short outage hits a slow program") << 2586;
        QTest::newRow("the first version of a job is flawed") << 116000861;
        QTest::newRow("the first version of a slow server is flawed") << 116002164;
        QTest::newRow("the start grows while the other application is refused") << 116002242;
        QTest::newRow("a liveness probe stops an old version after a move") << 116010995;
        QTest::newRow("a new machine crashes until an undo") << 116021454;
        QTest::newRow("a liveness probe ends each comparison") << 116032002;
        QTest::newRow("the only instance would fall back to an address that has closed") << 116101943;
        QTest::newRow("the others recover with the stored version of another application") << 117821395;
        QTest::newRow("a short outage hits the only instance, which starts slowly") << 117821405;
        QTest::newRow("a refused version must return to a full disk after an exit") << 117822179;
    }

    void rareEpisodesDoNoHarm()
    {
        QFETCH(const int, seed);
        PlainComparison comparison(PlainComparison::checksOf(Setup::Fallback));
        QCOMPARE(comparison.add({.seed = quint64(seed), .setup = Setup::Fallback}), std::vector<QByteArray>());
    }

    void rareEpisodesDoNoHarmWithAllProtections_data()
    {
        QTest::addColumn<int>("seed");
        QTest::newRow("an outage hits instances that start with a write") << 13949;
        QTest::newRow("a worker ends during its turn") << 20720;
        QTest::newRow("a second trial falls back while another application is in doubt") << 117002209;
        QTest::newRow("a first trial falls back with another application") << 117604703;
        QTest::newRow("a full disk stops a second trial, and then the database moves") << 117602720;
        QTest::newRow("a new master and new replicas have missed a rollout with waves") << 117702343;
        QTest::newRow("a failing instance is the first to get an undo") << 117604589;
        QTest::newRow("writes interrupt the first run of a job") << 117800473;
        QTest::newRow("frequent writes hide that the start has grown") << 117000561;
        QTest::newRow("a worker recycles itself early in its second trial") << 117402152;
        QTest::newRow("a start version can be written only later") << 117704079;
        QTest::newRow("a test service refuses a version while production crashes") << 117704256;
        QTest::newRow("the only master is replaced during its trial") << 117802611;
        QTest::newRow("a short outage follows a start that has grown") << 117810937;
        QTest::newRow("a rollback waits for the host whose loss has caused it") << 117811143;
        QTest::newRow("programs exit in an outage, and start with a waiting write") << 117811587;
        QTest::newRow("a new machine starts slowly after the canary has passed") << 117811636;
        QTest::newRow("a test service refuses a write while production is stopped") << 126090618;
    }

    void rareEpisodesDoNoHarmWithAllProtections()
    {
        QFETCH(const int, seed);
        PlainComparison comparison(PlainComparison::checksOf(Setup::All));
        QCOMPARE(comparison.add({.seed = quint64(seed), .setup = Setup::All}), std::vector<QByteArray>());
    }

    void plainFilesPassAllChecks()
    {
        PlainComparison comparison(PlainComparison::checksOf(Setup::Plain));
        for (quint64 seed = 1; seed <= 20; ++seed)
            QCOMPARE(comparison.add({.seed = seed, .setup = Setup::Plain}), std::vector<QByteArray>());
        for (const PlainComparison::Episode &episode : comparison.episodes())
            QCOMPARE(episode.failed, episode.failedWithPlainFiles);
    }

    void anEventWithoutTrialsCostsTheSameAsWithPlainFiles()
    {
        PlainComparison comparison({});
        comparison.add({.setup = Setup::Fallback, .named = findNamedScript("new-hosts")});
        const PlainComparison::Episode &episode = comparison.episodes().front();
        QVERIFY(episode.failed > 0);
        QCOMPARE(episode.failed, episode.failedWithPlainFiles);
    }

    void aBrokenRuleIsCaughtInEpisodes_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::addColumn<Check>("check");
        QTest::addColumn<QByteArray>("script");
        QTest::newRow("long-drain") << Mutant::LongDrain << Check::Cost << QByteArray("new-hosts");
        QTest::newRow("success-as-crash") << Mutant::SuccessAsCrash << Check::Jobs << QByteArray("job-after-change");
        QTest::newRow("miss-writes") << Mutant::MissWrites << Check::Arrival << QByteArray("frequent-writes");
        QTest::newRow("hide-deploy") << Mutant::HideDeploy << Check::Gate << QByteArray("write-during-deploy");
        QTest::newRow("hosts-out-of-turn") << Mutant::HostsOutOfTurn << Check::Gate << QByteArray("new-hosts");
        QTest::newRow("hide-master") << Mutant::HideMaster << Check::Master << QByteArray("master-as-canary");
        QTest::newRow("no-scout") << Mutant::NoScout << Check::Hold << QByteArray("held-move");
        QTest::newRow("forget-wait") << Mutant::ForgetWait << Check::Lag << QByteArray("frequent-writes");
        QTest::newRow("forget-undo") << Mutant::ForgetUndo << Check::Undo << QByteArray("urgent-undo");
        QTest::newRow("hide-action") << Mutant::HideAction << Check::Reason << QByteArray("slow-rollout");
        QTest::newRow("count-all-services")
            << Mutant::CountAllServices << Check::Production << QByteArray("slow-rollout");
    }

    void aBrokenRuleIsCaughtInEpisodes()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const Check, check);
        QFETCH(const QByteArray, script);
        const Setup setup = check == Check::Production ? Setup::All
            : check >= Check::Hold                     ? Setup::Budget
                                                       : Setup::Fallback;
        SystemScenario scenario{.setup = setup, .named = findNamedScript(script), .mutant = mutant};
        QVERIFY(!violationOf(scenario, check).isEmpty());
        scenario.mutant = Mutant::None;
        QCOMPARE(violationOf(scenario, check), QByteArray());
    }
};

QTEST_APPLESS_MAIN(TestSimulatedSystem)

} // namespace tst_simulatedsystem

#include "tst_simulatedsystem.moc"
