// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=0.5

#include "mutantsearch.h"
#include "simulation.h"

#include <QTest>

namespace tst_linksandpauses
{

using namespace nesoi::simulation;

constexpr quint64 maxSeeds = 60;

class TestLinksAndPauses : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void promisesAreKept_data()
    {
        QTest::addColumn<bool>("hasPauses");
        QTest::addColumn<int>("nodes");
        for (const int nodes : {3, 5, 9}) {
            QTest::addRow("broken links among %d", nodes) << false << nodes;
            QTest::addRow("pauses among %d", nodes) << true << nodes;
        }
    }
    void promisesAreKept()
    {
        QFETCH(const bool, hasPauses);
        QFETCH(const int, nodes);
        for (quint64 seed = 1; seed <= 2; ++seed) {
            const Scenario scenario{.seed = seed,
                                    .nodes = nodes,
                                    .minutes = 2,
                                    .hasVoters = seed == 2,
                                    .hasBrokenLinks = !hasPauses,
                                    .hasPauses = hasPauses};
            const Verdict verdict = run(scenario);
            QVERIFY2(!verdict.violation,
                     verdict.violation.value_or(QByteArray()) + "; replay: " + replayCommand(scenario));
            QVERIFY(verdict.writes > 0);
        }
    }

    void aBrokenAlgorithmIsCaught_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::addColumn<bool>("hasPauses");
        QTest::addColumn<QByteArray>("violation");
        const QByteArray alone = "was decided alone or has failed in a healthy cluster";
        QTest::newRow("calls take no detour") << Mutant::NoDetours << false << alone;
        QTest::newRow("the leader seems dead") << Mutant::NoWitnesses << false << alone;
        QTest::newRow("copies come without the time")
            << Mutant::HideTime << true << QByteArray("loses against an earlier one");
        QTest::newRow("hosts expire after a jump") << Mutant::ExpireAfterJump << true << QByteArray("a live host");
        QTest::newRow("a jump makes no node stale") << Mutant::ReadyAfterJump << true << QByteArray("has caught up");
    }
    void aBrokenAlgorithmIsCaught()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const bool, hasPauses);
        QFETCH(const QByteArray, violation);
        const Scenario scenario{.mutant = mutant, .hasBrokenLinks = !hasPauses, .hasPauses = hasPauses};
        QVERIFY(isCaught(scenario, maxSeeds, [&](const QByteArray &text) { return text.endsWith(violation); }));
    }
};

QTEST_APPLESS_MAIN(TestLinksAndPauses)

} // namespace tst_linksandpauses

#include "tst_linksandpauses.moc"
