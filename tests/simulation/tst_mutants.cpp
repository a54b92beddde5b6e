// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=0.5

#include "mutantsearch.h"
#include "simulation.h"

#include <QTest>

namespace tst_mutants
{

using namespace nesoi::simulation;

constexpr quint64 maxSeeds = 60;

void addColumns()
{
    QTest::addColumn<Mutant>("mutant");
    QTest::addColumn<QByteArray>("faults");
    QTest::addColumn<quint64>("firstSeed");
}

void row(const char *name, Mutant mutant, const char *faults, quint64 firstSeed = 1)
{
    QTest::newRow(name) << mutant << QByteArray(faults) << firstSeed;
}

class TestMutants : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aBrokenAlgorithmIsCaught_data()
    {
        addColumns();
        row("skip a part in comparisons", Mutant::SkipPart, "partition");
        row("ignore a deletion", Mutant::IgnoreTombstone, "none");
        row("drop the hybrid clock", Mutant::WallClockOnly, "skew,jump");
        row("drop deletions at once", Mutant::DropAtOnce, "partition,crash");
        row("answer before the sync", Mutant::AnswerBeforeSync, "blackout");
        row("the first writer wins", Mutant::FirstWriterWins, "none");
        row("a notification counts as accepted before it is", Mutant::AssumeAccepted, "crash", 3);
        row("a failed delivery counts as accepted", Mutant::DropOnFailure, "none");
        row("waiting clients sleep through gossip", Mutant::SleepThroughGossip, "none");
        row("reads wait for too long", Mutant::Overstay, "none");
        row("a resumed stream loses a change", Mutant::SkipOnResume, "none");
        row("death is seen late", Mutant::LateExpiry, "none");
        row("ages go by a clock that is wrong", Mutant::OwnClock, "wrongclock");
        row("a restart ends the first copy", Mutant::ForgetNewFile, "replace,restart,partition", 32);
        row("a follower reaps", Mutant::AllReap, "none");
        row("web-hooks are not told of deaths", Mutant::MuteDeath, "none");
        row("hosts expire without a majority", Mutant::ExpireCutOff, "partition");
        row("hosts expire before a cut is detected", Mutant::ExpireUnconfirmed, "partition");
        row("hosts expire when a cut ends", Mutant::ExpireAtHealing, "partition");
        row("a keep-alive undoes a write", Mutant::KeepAliveAsWrite, "partition", 5);
        row("a crash expires live hosts", Mutant::TrustStoredTimes, "blackout", 4);
        row("a crash revives expired hosts", Mutant::ForgetDeaths, "blackout,restart");
        row("an edit brings a deleted secret back", Mutant::NoRevocation, "partition", 2);
        row("the leader agrees to everything", Mutant::LeaderAgrees, "none");
        row("the leader forgets what it accepted", Mutant::ForgetVerdicts, "loss,duplicate");
        row("a copy is confirmed but not stored", Mutant::ConfirmWithoutCopy, "none");
    }
    void aBrokenAlgorithmIsCaught()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const quint64, firstSeed);
        QFETCH(const QByteArray, faults);
        const Scenario scenario{.seed = firstSeed, .faults = *faultsFromText(faults), .mutant = mutant};
        QVERIFY(isCaught(scenario, maxSeeds, [](const QByteArray &) { return true; }));
    }

    void aWrongViewIsCaughtByItsOwnCheck_data()
    {
        addColumns();
        row("while it is cut off", Mutant::ReapCutOff, "absence");
        row("right after a cut", Mutant::ReapAtHealing, "absence", 21);
        row("although no majority hears it", Mutant::IgnoreOwnDeath, "oneway", 6);
        row("which is cut off", Mutant::TrustTheDeaf, "oneway", 37);
        row("although it reaches a majority", Mutant::NeedAllLinks, "oneway", 10);
    }
    void aWrongViewIsCaughtByItsOwnCheck()
    {
        QFETCH(const Mutant, mutant);
        QFETCH(const quint64, firstSeed);
        QFETCH(const QByteArray, faults);
        const Scenario scenario{.seed = firstSeed, .faults = *faultsFromText(faults), .mutant = mutant};
        QVERIFY(isCaught(scenario, maxSeeds,
                         [](const QByteArray &text) { return text.endsWith(QTest::currentDataTag()); }));
    }
};

QTEST_APPLESS_MAIN(TestMutants)

} // namespace tst_mutants

#include "tst_mutants.moc"
