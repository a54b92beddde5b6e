// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=0.5

#include "mutantsearch.h"
#include "simulation.h"

#include <QTest>

namespace tst_simulatedsites
{

using namespace nesoi;
using namespace nesoi::simulation;

namespace
{

Scenario scenarioOf(quint64 seed, Faults faults, Mutant mutant = Mutant::None)
{
    return {.seed = seed, .minutes = 6, .faults = faults, .mutant = mutant, .hasRollouts = true, .hasSites = true};
}

} // namespace

class TestSimulatedSites : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void promisesAreKept()
    {
        qsizetype promoted = 0;
        qsizetype takenBack = 0;
        for (quint64 seed = 1; seed <= 8; ++seed) {
            const Scenario scenario = scenarioOf(seed, *faultsFromText(seed % 4 == 0 ? "all" : "none"));
            const Verdict verdict = run(scenario);
            QVERIFY2(!verdict.violation,
                     verdict.violation.value_or(QByteArray()) + "; replay: " + replayCommand(scenario));
            promoted += verdict.promoted;
            takenBack += verdict.takenBack;
        }
        QVERIFY(promoted > 0 && takenBack > 0);
    }

    void aBrokenRuleIsCaught_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::addColumn<quint64>("firstSeed");
        QTest::addColumn<QByteArray>("violation");
        const auto add = [](Mutant mutant, const char *violation, quint64 firstSeed = 1) {
            QTest::newRow(toText(mutant).constData()) << mutant << firstSeed << QByteArray(violation);
        };
        add(Mutant::SwapWaves, "out of order");
        add(Mutant::TryOutOfTurn, "tries while");
        add(Mutant::BlameLostSite, "is blamed for a lost link", 13);
        add(Mutant::LoseCanary, "counts as lost", 3);
        add(Mutant::LeaveOutMore, "leaves out more sites");
        add(Mutant::ReturnTogether, "returns while", 8);
        add(Mutant::LateTogether, "catches up while", 3);
        add(Mutant::LateForever, "does not use the application", 3);
        add(Mutant::IgnoreRefusal, "has refused", 5);
        add(Mutant::ForgetRefusal, "starts again");
        add(Mutant::KeepWaves, "waits for a direct write");
    }

    void aBrokenRuleIsCaught()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const quint64, firstSeed);
        QFETCH(const QByteArray, violation);
        QVERIFY(isCaught(scenarioOf(firstSeed, {}, mutant), 200,
                         [&](const QByteArray &text) { return text.contains(violation); }));
    }
};

QTEST_APPLESS_MAIN(TestSimulatedSites)

} // namespace tst_simulatedsites

#include "tst_simulatedsites.moc"
