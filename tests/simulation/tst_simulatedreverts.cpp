// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=0.5

#include "mutantsearch.h"
#include "simulation.h"

#include <QTest>

namespace tst_simulatedreverts
{

using namespace nesoi::simulation;

class TestSimulatedReverts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void promisesAreKeptThroughFaults_data()
    {
        QTest::addColumn<Faults>("faults");
        for (const char *faults : {"none", "partition,oneway,absence", "crash,restart,blackout,leave,disk",
                                   "skew,jump,wrongclock,partition", "all"})
            QTest::newRow(faults) << *faultsFromText(faults);
    }
    void promisesAreKeptThroughFaults()
    {
        QFETCH(const Faults, faults);
        qsizetype reverts = 0;
        for (quint64 seed = 1; seed <= 20 && reverts < 3; ++seed) {
            const Scenario scenario{.seed = seed, .nodes = 3, .faults = faults, .hasReverts = true};
            const Verdict verdict = run(scenario);
            QVERIFY2(!verdict.violation,
                     verdict.violation.value_or(QByteArray()) + "; replay: " + replayCommand(scenario));
            reverts += verdict.reverts;
        }
        QVERIFY(reverts >= 3);
    }

    void aBrokenRuleIsCaught_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::addColumn<quint64>("firstSeed");
        QTest::addColumn<Faults>("faults");
        const auto add = [](Mutant mutant, const char *faults, const char *violation, quint64 firstSeed = 1) {
            QTest::newRow(violation) << mutant << firstSeed << *faultsFromText(faults);
        };
        add(Mutant::RollOutCutOff, "partition,absence", "no majority", 14);
        add(Mutant::CountTheDead, "none", "without most of its instances", 36);
        add(Mutant::RevertTooFar, "none", "to another version", 8);
        add(Mutant::RevertUnchecked, "none", "to an invalid version", 35);
        add(Mutant::RevertOne, "none", "without the other application", 4);
        add(Mutant::RevertDuringChange, "none", "while a change is under way", 44);
        add(Mutant::RevertByClock, "partition", "over the later write", 17);
        add(Mutant::ForgetRevert, "none", "after a revert", 21);
        add(Mutant::NeverRevert, "none", "is not reverted", 43);
    }
    void aBrokenRuleIsCaught()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const quint64, firstSeed);
        QFETCH(const Faults, faults);
        const Scenario scenario{.seed = firstSeed, .nodes = 3, .faults = faults, .mutant = mutant, .hasReverts = true};
        // Only 3 % of the seeds catch RevertByClock.
        QVERIFY(isCaught(scenario, 200, [](const QByteArray &text) { return text.contains(QTest::currentDataTag()); }));
    }
};

QTEST_APPLESS_MAIN(TestSimulatedReverts)

} // namespace tst_simulatedreverts

#include "tst_simulatedreverts.moc"
