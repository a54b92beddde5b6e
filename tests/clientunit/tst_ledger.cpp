// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "controllerdriver.h"

#include <QTest>

#include <chrono>
#include <string>
#include <vector>

namespace tst_ledger
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;

namespace
{

using Driver = ControllerDriver;

constexpr Controller::Options signalled{.notice = Controller::Notice::Direct, .hasHealthCheck = true, .ttl = 10s};
constexpr Controller::Options guarded{.notice = Controller::Notice::Direct, .fallback = 1min};
constexpr Ledger::Options plain{};
constexpr Ledger::Options verified{.verifies = true};

using Names = std::vector<std::string>;

/// Returns the versions that have reached a state since the last call.
Names takeVersions(Driver &instance, VersionState state)
{
    Names versions;
    for (const Ledger::Transition &transition : instance.ledger.takeTransitions()) {
        if (transition.to.state() == state)
            versions.push_back(transition.to.offer->version());
    }
    return versions;
}

/// Returns an instance whose program runs the file "good" of version v1.
Driver running(Ledger::Options options = plain, Controller::Options program = signalled)
{
    Driver instance(program, options);
    instance.put("v1", "good");
    if (options.verifies)
        instance.passVerification();
    instance.act();
    instance.check(true);
    takeVersions(instance, VersionState::Ready);
    return instance;
}

/// Returns an instance whose program has reloaded the candidate "new" of version v2.
Driver trying(Ledger::Options options = plain)
{
    Driver instance = running(options);
    instance.rollOut("v2", "new");
    if (options.verifies)
        instance.passVerification();
    instance.act();
    return instance;
}

/// Returns an instance whose program has exited with the file "bad" of version v2, and runs "good" again.
Driver fallenBack()
{
    Driver instance = running(verified, guarded);
    instance.put("v2", "bad");
    instance.passVerification();
    instance.act();
    instance.crash();
    instance.act();
    return instance;
}

} // namespace

class LedgerTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // Ordinary changes

    void programCannotStartWithoutAConfiguration()
    {
        Driver instance(signalled, plain);
        QCOMPARE(instance.wanted(), "none");
        QCOMPARE(instance.plan().action, Controller::Action::Wait);
    }

    void eachVersionOfTheApplicationIsAcceptedOnceAndChosen()
    {
        Driver instance = running();
        instance.put("v2", "next");
        QCOMPARE(takeVersions(instance, VersionState::Ready), Names{"v2"});
        QCOMPARE(instance.wanted(), "next");
        QVERIFY(instance.ledger.hasChanged());
        instance.act();
        QVERIFY(!instance.ledger.hasChanged());
        QVERIFY(takeVersions(instance, VersionState::Ready).empty());
    }

    void newVersionOfTheSameFileChangesOnlyWhatTheHostReports()
    {
        Driver instance = running();
        instance.put("v2", "good");
        QVERIFY(!instance.ledger.hasChanged());
        instance.act();
        QCOMPARE(instance.ledger.usedVersion(), "v2");
    }

    void versionsDifferOnlyInWhatTheProgramGets()
    {
        const Offer one{{.bytes = "a = 1", .values = jsonNumber(1)}};
        const Offer otherBytes{{.bytes = "a=1", .values = jsonNumber(1)}};
        const Offer otherValues{{.bytes = "a = 1", .values = jsonNumber(2)}};
        const Offer otherNames{{.bytes = "a = 1", .values = jsonNumber(1), .storedFormat = ConfigFormat::Env}};
        const Ledger file({Ledger::Content::File}, {});
        const Ledger variables({Ledger::Content::Values}, {});
        const Ledger both({Ledger::Content::FileAndValues}, {});
        QVERIFY(file.differ(one, otherBytes) && !variables.differ(one, otherBytes) && both.differ(one, otherBytes));
        for (const Offer &other : {otherValues, otherNames})
            QVERIFY(!file.differ(one, other) && variables.differ(one, other) && both.differ(one, other));
    }

    void localCopyServesUntilANodeResponds()
    {
        Driver instance(signalled, plain);
        instance.findLocalCopy();
        QCOMPARE(instance.wanted(), "local");
        instance.put("v1", "good");
        QCOMPARE(instance.wanted(), "good");
    }

    void applicationThatCannotBeWrittenIsReportedUntilTheWriteSucceeds()
    {
        Driver instance = running();
        instance.put("v2", "next");
        instance.failWrite();
        QCOMPARE(instance.refused(), "v2 write");
        QCOMPARE(instance.wanted(), "next");
        instance.wait(10s);
        QCOMPARE(instance.refused(), "none");
    }

    void failureAfterAnOrdinaryChangeBlamesNoVersion()
    {
        Driver instance = running();
        instance.put("v2", "bad");
        instance.act();
        QVERIFY(!instance.crash());
    }

    // --verify

    void firstVersionIsExpectedButNotChosenBeforeItIsVerified()
    {
        Driver instance(signalled, verified);
        instance.put("v1", "good");
        QCOMPARE(instance.toVerify(), "good");
        QCOMPARE(instance.wanted(), "none");
        instance.passVerification();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.toVerify(), "none");
    }

    void programKeepsItsFileWhileANewOneIsVerified()
    {
        Driver instance = running(verified);
        instance.put("v2", "next");
        QCOMPARE(instance.toVerify(), "next");
        QCOMPARE(instance.wanted(), "good");
    }

    void newerVersionOvertakesTheOneInVerification()
    {
        Driver instance = running(verified);
        instance.put("v2", "slow");
        instance.put("v3", "newer");
        QCOMPARE(instance.toVerify(), "newer");
    }

    void fileThatTheProgramHasIsNotVerifiedAgain()
    {
        Driver instance = running(verified);
        instance.put("v2", "slow");
        instance.put("v3", "good");
        QCOMPARE(instance.toVerify(), "none");
        QCOMPARE(instance.ledger.wanted()->version(), "v3");
    }

    void refusedVersionIsReportedUntilALaterOneIsAccepted()
    {
        Driver instance = running(verified);
        instance.put("v2", "bad");
        instance.failVerification();
        instance.act();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.toVerify(), "none");
        instance.put("v3", "fixed");
        QCOMPARE(instance.refused(), "v2 verify");
        instance.passVerification();
        QCOMPARE(instance.refused(), "none");
    }

    void refusedFileIsTriedAgainOnlyIfItIsStoredAgain()
    {
        Driver instance = running(verified);
        instance.put("v2", "bad");
        instance.failVerification();
        QCOMPARE(instance.toVerify(), "none");
        instance.put("v3", "bad");
        QCOMPARE(instance.toVerify(), "bad");
        instance.failVerification();
        QCOMPARE(instance.refused(), "v3 verify");
    }

    void withoutAnyConfigurationARefusedVersionIsVerifiedAgain()
    {
        Driver instance(signalled, verified);
        instance.put("v1", "bad");
        instance.failVerification();
        QCOMPARE(takeVersions(instance, VersionState::Invalid), Names{"v1"});
        QCOMPARE(instance.toVerifyAgain(), "bad");
        instance.failVerification();
        QVERIFY(takeVersions(instance, VersionState::Invalid).empty());
    }

    void localCopyTakesThePlaceOfARefusedFirstVersion()
    {
        Driver instance(signalled, verified);
        instance.put("v1", "bad");
        instance.failVerification();
        instance.findLocalCopy();
        instance.act();
        QCOMPARE(instance.wanted(), "local");
        QCOMPARE(instance.refused(), "v1 verify");
        QCOMPARE(instance.toVerify(), "none");
    }

    void verificationWhoseFileCannotBeWrittenIsRetried()
    {
        Driver instance = running(verified);
        instance.put("v2", "next");
        instance.failVerification(HostCause::Write);
        QCOMPARE(instance.refused(), "v2 write");
        QCOMPARE(instance.toVerifyAgain(), "next");
    }

    void retryLeavesAnAcceptedApplicationAlone()
    {
        Driver instance = running(verified);
        QVERIFY(!instance.ledger.toVerify());
    }

    // Rollouts

    void candidateIsChosenAndTheGoodVersionStays()
    {
        Driver instance = running();
        instance.rollOut("v2", "new");
        QCOMPARE(takeVersions(instance, VersionState::Ready), Names{"v2"});
        QCOMPARE(instance.wanted(), "new");
        QCOMPARE(instance.good(), "good");
        QVERIFY(!instance.ledger.isTrying());
        instance.act();
        QVERIFY(instance.ledger.isTrying());
    }

    void candidateWaitsForTheApplicationThatItChanges()
    {
        Driver instance = running();
        instance.rollOut("v3", "new", "v2");
        QCOMPARE(instance.wanted(), "good");
        instance.put("v2", "base");
        QCOMPARE(instance.wanted(), "new");
        QCOMPARE(instance.good(), "base");
    }

    void candidateIsNotTriedWithoutAVersionToReturnTo()
    {
        Driver instance(signalled, verified);
        instance.rollOut("v2", "new");
        instance.put("v1", "bad");
        instance.failVerification();
        QCOMPARE(instance.toVerify(), "none");
        QCOMPARE(instance.wanted(), "none");
    }

    void applicationIsVerifiedBeforeItsCandidate()
    {
        Driver instance(signalled, verified);
        instance.rollOut("v2", "new");
        instance.put("v1", "good");
        QCOMPARE(instance.toVerify(), "good");
        instance.passVerification();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.toVerify(), "new");
    }

    void programNeverGetsACandidateThatVerifyRefuses()
    {
        Driver instance = running(verified);
        instance.rollOut("v2", "bad");
        QCOMPARE(instance.wanted(), "good");
        instance.failVerification();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.toVerify(), "none");
        QCOMPARE(instance.refused(), "v2 verify");
    }

    void rollbackCancelsTheVerificationOfTheCandidate()
    {
        Driver instance = running(verified);
        instance.rollOut("v2", "slow");
        instance.rollBack();
        QCOMPARE(instance.toVerify(), "none");
    }

    void promotionNeitherVerifiesNorChangesAnything()
    {
        Driver instance = trying(verified);
        instance.put("v3", "new");
        QCOMPARE(instance.toVerify(), "none");
        QVERIFY(!instance.ledger.hasChanged());
        instance.act();
        QCOMPARE(instance.ledger.usedVersion(), "v3");
        QVERIFY(!instance.ledger.isTrying());
        QVERIFY(!instance.crash());
    }

    void rollbackReturnsToTheGoodVersionAndRefusesNothing()
    {
        Driver instance = trying();
        instance.rollBack();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.refused(), "none");
    }

    void ordinaryWriteReplacesTheCandidateWithoutTheGoodVersionInBetween()
    {
        Driver instance = trying(verified);
        instance.put("v3", "other");
        instance.rollBack();
        QCOMPARE(instance.wanted(), "new");
        instance.passVerification();
        QCOMPARE(instance.wanted(), "other");
    }

    void refusedWriteDuringATrialReturnsToTheGoodVersion()
    {
        Driver instance = trying(verified);
        instance.put("v3", "bad");
        instance.failVerification();
        QCOMPARE(instance.wanted(), "good");
    }

    void candidateStaysIfTheNextRolloutArrivesBeforeThePromotion()
    {
        Driver instance = trying();
        instance.ledger.setRollout("v3", nullptr);
        QCOMPARE(instance.wanted(), "new");
        QVERIFY(!instance.ledger.hasChanged());
    }

    void candidateCanFixARefusedApplication()
    {
        Driver instance = running(verified);
        instance.put("v2", "bad");
        instance.failVerification();
        instance.rollOut("v3", "fixed", "v2");
        instance.passVerification();
        instance.act();
        QCOMPARE(instance.refused(), "none");
        instance.rollBack("v2");
        instance.act();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.refused(), "v2 verify");
    }

    void hostReportsTheLaterOfTwoRefusals()
    {
        Driver instance = running(verified);
        instance.put("v2", "bad");
        instance.failVerification();
        instance.rollOut("v3", "worse", "v2");
        instance.failVerification();
        QCOMPARE(instance.refused(), "v3 verify");
        instance.put("v4", "worst");
        instance.failVerification();
        QCOMPARE(instance.refused(), "v4 verify");
    }

    // Further verifications

    void refusedApplicationCanBeAcceptedLater()
    {
        Driver instance = running(verified);
        instance.put("v2", "half");
        instance.failVerification();
        QCOMPARE(instance.toVerify(), "none");
        QCOMPARE(instance.toVerifyAgain(), "half");
        instance.passVerification();
        QCOMPARE(instance.wanted(), "half");
        QCOMPARE(instance.refused(), "none");
        QVERIFY(!instance.ledger.toVerify());
    }

    void refusedCandidateIsNotVerifiedAgain()
    {
        Driver instance = running(verified);
        instance.rollOut("v2", "new");
        instance.failVerification();
        QVERIFY(!instance.ledger.toVerify());
    }

    // --fallback

    void fallbackMakesTheEarlierVersionTheGoodOne()
    {
        const Driver instance = fallenBack();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.refused(), "v2 exit");
        QVERIFY(!instance.ledger.toVerify());
    }

    void laterVersionEndsAFallback()
    {
        Driver instance = fallenBack();
        instance.put("v3", "bad");
        QCOMPARE(instance.toVerify(), "bad");
        instance.passVerification();
        QCOMPARE(instance.wanted(), "bad");
        QCOMPARE(instance.refused(), "none");
    }

    void fallbackKeepsALaterVersionThatIsAccepted()
    {
        Driver instance = running(plain, guarded);
        instance.put("v2", "bad");
        instance.act();
        instance.put("v3", "repair");
        instance.crash();
        QCOMPARE(instance.wanted(), "repair");
        QCOMPARE(instance.refused(), "none");
    }

    void rolloutAfterAFallbackReturnsToTheEarlierVersion()
    {
        Driver instance = fallenBack();
        instance.rollOut("v3", "repair", "v2");
        instance.passVerification();
        instance.act();
        QCOMPARE(instance.wanted(), "repair");
        QCOMPARE(instance.refused(), "none");
        instance.rollBack("v2");
        instance.act();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.refused(), "v2 exit");
    }

    void cancelledFallbackBringsTheApplicationBack()
    {
        Driver instance = fallenBack();
        instance.crash();
        QVERIFY(!instance.ledger.toVerify());
        QCOMPARE(instance.wanted(), "bad");
        QCOMPARE(instance.refused(), "none");
    }

    // Failures of the program

    void candidateIsBlamedOnlyAfterTheProgramHasGotIt()
    {
        Driver early = running();
        early.rollOut("v2", "new");
        QVERIFY(!early.crash());
        QCOMPARE(early.refused(), "none");

        Driver late = trying();
        late.wait(1000h);
        QVERIFY(late.crash());
        QCOMPARE(late.refused(), "v2 exit");
    }

    void failedProgramReturnsToTheGoodVersionWithoutANode()
    {
        Driver instance = trying();
        instance.crash();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.refused(), "v2 exit");
        QVERIFY(!instance.ledger.isTrying());
    }

    void refusedCandidateIsNotTriedAgainButTheNextOneIs()
    {
        Driver instance = trying();
        instance.crash();
        instance.rollOut("v2", "new");
        QCOMPARE(instance.wanted(), "good");
        instance.rollOut("v3", "new");
        QCOMPARE(instance.wanted(), "new");
        QCOMPARE(instance.refused(), "none");
    }

    void refusedCandidateThatIsPromotedIsAnOrdinaryChange()
    {
        Driver instance = trying();
        instance.crash();
        instance.act();
        instance.put("v3", "new");
        QCOMPARE(instance.wanted(), "new");
        QCOMPARE(instance.refused(), "none");
    }

    void firstCauseOfARefusalStays()
    {
        Driver instance = trying();
        instance.failChecks();
        QVERIFY(instance.crash());
        QCOMPARE(instance.refused(), "v2 check");
    }

    void failureWithAnEarlierCandidateLeavesTheNextOneChosen()
    {
        Driver instance = trying();
        instance.rollOut("v3", "newer");
        instance.crash();
        QCOMPARE(instance.refused(), "v2 exit");
        QCOMPARE(instance.wanted(), "newer");
    }

    void candidateIsBlamedForThirtySecondsAfterAReloadOfTheGoodVersion()
    {
        for (const bool isInTime : {true, false}) {
            Driver instance = trying();
            instance.rollBack();
            instance.act();
            instance.wait(isInTime ? 30s - 1ms : 30s);
            QCOMPARE(instance.crash(), isInTime);
            QCOMPARE(instance.refused(), isInTime ? "v2 exit" : "none");
        }
    }

    void failureAfterARestartWithTheGoodVersionIsFinal()
    {
        Driver instance = trying();
        instance.crash();
        instance.act();
        QVERIFY(!instance.crash());
    }

    void failureIsFinalIfTheGoodVersionCannotBeWrittenForTheRestart()
    {
        Driver instance = trying();
        instance.crash();
        instance.failWrite();
        QCOMPARE(instance.plan().action, Controller::Action::Abort);
        QCOMPARE(instance.refused(), "v2 exit");
    }
};

QTEST_APPLESS_MAIN(LedgerTest)

} // namespace tst_ledger

#include "tst_ledger.moc"
