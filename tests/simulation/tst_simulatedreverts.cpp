// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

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
        QTest::addColumn<Faults>("faults");
        const auto add = [](Mutant mutant, const char *faults, const char *violation) {
            QTest::newRow(violation) << mutant << *faultsFromText(faults);
        };
        add(Mutant::RollOutCutOff, "partition,absence", "no majority");
        add(Mutant::CountTheDead, "none", "without most of its instances");
        add(Mutant::RevertTooFar, "none", "to another version");
        add(Mutant::RevertUnchecked, "none", "to an invalid version");
        add(Mutant::RevertOne, "none", "without the other application");
        add(Mutant::RevertDuringChange, "none", "while a change is under way");
        add(Mutant::RevertByClock, "partition", "over the later write");
        add(Mutant::ForgetRevert, "none", "after a revert");
        add(Mutant::NeverRevert, "none", "is not reverted");
    }
    void aBrokenRuleIsCaught()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const Faults, faults);
        for (quint64 seed = 1; seed <= 200; ++seed) { // Only 3 % of the seeds catch RevertByClock.
            const Verdict verdict
                = run({.seed = seed, .nodes = 3, .faults = faults, .mutant = mutant, .hasReverts = true});
            if (verdict.violation.value_or(QByteArray()).contains(QTest::currentDataTag()))
                return;
        }
        QFAIL("survived");
    }
};

QTEST_APPLESS_MAIN(TestSimulatedReverts)

} // namespace tst_simulatedreverts

#include "tst_simulatedreverts.moc"
