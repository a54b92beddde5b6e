// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulation.h"

#include <QTest>

namespace tst_mutants
{

using namespace nesoi::simulation;

constexpr quint64 maxSeeds = 60;

class TestMutants : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aBrokenAlgorithmIsCaught_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::addColumn<QByteArray>("faults");
        QTest::newRow("skip a part in comparisons") << Mutant::SkipPart << QByteArray("partition");
        QTest::newRow("ignore a deletion") << Mutant::IgnoreTombstone << QByteArray("none");
        QTest::newRow("drop the hybrid clock") << Mutant::WallClockOnly << QByteArray("skew,jump");
        QTest::newRow("drop deletions at once") << Mutant::DropAtOnce << QByteArray("partition,crash");
        QTest::newRow("answer before the sync") << Mutant::AnswerBeforeSync << QByteArray("blackout");
        QTest::newRow("the first writer wins") << Mutant::FirstWriterWins << QByteArray("none");
        QTest::newRow("a notification counts as accepted before it is")
            << Mutant::AssumeAccepted << QByteArray("crash");
        QTest::newRow("a failed delivery counts as accepted") << Mutant::DropOnFailure << QByteArray("none");
        QTest::newRow("waiting clients sleep through gossip") << Mutant::SleepThroughGossip << QByteArray("none");
        QTest::newRow("reads wait for too long") << Mutant::Overstay << QByteArray("none");
        QTest::newRow("a resumed stream loses a change") << Mutant::SkipOnResume << QByteArray("none");
        QTest::newRow("death is seen late") << Mutant::LateExpiry << QByteArray("none");
        QTest::newRow("ages go by a clock that is wrong") << Mutant::OwnClock << QByteArray("wrongclock");
        QTest::newRow("a restart ends the first copy")
            << Mutant::ForgetNewFile << QByteArray("replace,restart,partition");
        QTest::newRow("a follower reaps") << Mutant::AllReap << QByteArray("none");
        QTest::newRow("web-hooks are not told of deaths") << Mutant::MuteDeath << QByteArray("none");
        QTest::newRow("hosts expire without a majority") << Mutant::ExpireCutOff << QByteArray("partition");
        QTest::newRow("hosts expire before a cut is detected") << Mutant::ExpireUnconfirmed << QByteArray("partition");
        QTest::newRow("hosts expire when a cut ends") << Mutant::ExpireAtHealing << QByteArray("partition");
        QTest::newRow("a keep-alive undoes a write") << Mutant::KeepAliveAsWrite << QByteArray("partition");
        QTest::newRow("a crash expires live hosts") << Mutant::TrustStoredTimes << QByteArray("blackout");
        QTest::newRow("a crash revives expired hosts") << Mutant::ForgetDeaths << QByteArray("blackout,restart");
        QTest::newRow("an edit brings a deleted secret back") << Mutant::NoRevocation << QByteArray("partition");
        QTest::newRow("the leader agrees to everything") << Mutant::LeaderAgrees << QByteArray("none");
        QTest::newRow("the leader forgets what it accepted") << Mutant::ForgetVerdicts << QByteArray("loss,duplicate");
        QTest::newRow("a copy is confirmed but not stored") << Mutant::ConfirmWithoutCopy << QByteArray("none");
    }
    void aBrokenAlgorithmIsCaught()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const QByteArray, faults);
        for (quint64 seed = 1; seed <= maxSeeds; ++seed) {
            if (run({.seed = seed, .faults = *faultsFromText(faults), .mutant = mutant}).violation)
                return;
        }
        QFAIL("survived");
    }

    void aWrongViewIsCaughtByItsOwnCheck_data()
    {
        QTest::addColumn<Mutant>("mutant");
        QTest::addColumn<QByteArray>("faults");
        const auto row = [](const char *violation, Mutant mutant, const char *faults) {
            QTest::newRow(violation) << mutant << QByteArray(faults);
        };
        row("while it is cut off", Mutant::ReapCutOff, "absence");
        row("right after a cut", Mutant::ReapAtHealing, "absence");
        row("although no majority hears it", Mutant::IgnoreOwnDeath, "oneway");
        row("which is cut off", Mutant::TrustTheDeaf, "oneway");
        row("although it reaches a majority", Mutant::NeedAllLinks, "oneway");
    }
    void aWrongViewIsCaughtByItsOwnCheck()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const QByteArray, faults);
        for (quint64 seed = 1; seed <= maxSeeds; ++seed) {
            const Verdict verdict = run({.seed = seed, .faults = *faultsFromText(faults), .mutant = mutant});
            if (verdict.violation.value_or(QByteArray()).endsWith(QTest::currentDataTag()))
                return;
        }
        QFAIL("survived");
    }
};

QTEST_APPLESS_MAIN(TestMutants)

} // namespace tst_mutants

#include "tst_mutants.moc"
