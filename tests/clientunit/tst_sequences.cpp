// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "model/sequence.h"

#include <QTest>

#include <utility>

namespace tst_sequences
{

using namespace nesoi::client::model;

class SequencesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void randomEventsBreakNoPromise() { QCOMPARE(runSequences(2000).c_str(), ""); }

    void eachCheckCatchesAMutant()
    {
        using enum Mutant;
        for (const auto &[mutant, violation] : {
                 std::pair{ForgetsRefusals, "The program gets a refused version."},
                 {SkipsVerification, "The program gets a file that fails its verification."},
                 {KeepsOnlyTheLastVersion, "The last proven version is lost."},
                 {HidesFailedReloads, "The host reports a version that the program has not got."},
                 {IgnoresItsTurn, "The stored version is not reached."},
                 {HidesFailedChecks, "The last proven version is not reached."},
                 {ReloadsAgainAndAgain, "The instance does not come to rest."},
                 {HidesUndos, "The program gets an undone version."},
                 {HidesUndos, "The proven content is refused."},
                 {HidesFailedWrites, "The plan never waits."},
                 {NeverAdvances, "The due time spins."},
                 {KeepsTransitions, "The ledger keeps too many versions."},
             })
            QVERIFY2(!runSequences(10'000, mutant, violation).empty(), violation);
    }
};

QTEST_APPLESS_MAIN(SequencesTest)

} // namespace tst_sequences

#include "tst_sequences.moc"
