// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "offers.h"
#include "rules/versionrule.h"

#include <QTest>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tst_versionrule
{

using namespace nesoi;
using namespace std::chrono_literals;

namespace
{

constexpr VersionRule::Options plain{.usesFile = true, .reloadTime = 30s};
constexpr VersionRule::Options verified{.usesFile = true, .verifies = true, .reloadTime = 30s};

/// Returns the file of a version, or "none".
std::string textOf(const SharedOffer &offer)
{
    return offer ? offer->configuration.bytes : "none";
}

/// Sends a rule the events of one instance.
struct Driver {
    VersionRule rule;
    VersionRule::Choice choice{};
    VersionRule::Time now{1h};

    void choose() { choice = rule.choose(); }
    void put(const std::string &version, const std::string &text)
    {
        rule.setApplication(makeOffer(Offer::Source::Application, version, text));
        choose();
    }
    void rollOut(const std::string &version, const std::string &text, const std::string &base = "v1")
    {
        rule.setRollout(base, makeOffer(Offer::Source::Rollout, version, text));
        choose();
    }
    void rollBack(const std::string &base = "v1")
    {
        rule.setRollout(base, nullptr);
        choose();
    }
    void findLocalCopy()
    {
        rule.setLocalCopy(makeOffer(Offer::Source::File, "", "local"));
        choose();
    }
    void passVerification()
    {
        rule.accept(rule.toVerify());
        choose();
    }
    /// Returns whether the refusal is new.
    bool failVerification(const std::string &cause = "verify")
    {
        const RefusedVersion refusal{HostCause(cause), "", rule.toVerify()->version()};
        const bool isNew
            = rule.toVerify()->isCandidate() ? rule.refuseCandidate(refusal) : rule.refuseApplication(refusal);
        choose();
        return isNew;
    }
    void start()
    {
        rule.prepareStart();
        rule.confirmDelivery(true, now);
    }
    void reload() { rule.confirmDelivery(false, now); }
    void crash() { rule.refuseCandidate({HostCause::Exit, "", blamed()}); }

    [[nodiscard]] std::string chosen() const { return textOf(rule.chosen()); }
    [[nodiscard]] std::string toVerify() const { return textOf(rule.toVerify()); }
    [[nodiscard]] std::string blamed() const { return rule.versionToBlame(now).value_or("none"); }
    [[nodiscard]] std::string refused() const
    {
        const std::optional<RefusedVersion> refusal = rule.refusal();
        return refusal ? refusal->version + ' ' + refusal->cause.name() : "none";
    }
};

/// Returns an instance whose program runs the file "good" of version v1.
Driver running(VersionRule::Options options = plain)
{
    Driver instance{VersionRule(options)};
    instance.put("v1", "good");
    if (options.verifies)
        instance.passVerification();
    instance.start();
    return instance;
}

/// Returns an instance whose program has reloaded the candidate "new" of version v2.
Driver trying(VersionRule::Options options = plain)
{
    Driver instance = running(options);
    instance.rollOut("v2", "new");
    if (options.verifies)
        instance.passVerification();
    instance.reload();
    return instance;
}

/// Returns an instance whose program has exited with the file "bad" of version v2, and runs "good" again.
Driver fallenBack()
{
    Driver instance = running(verified);
    const SharedOffer good = instance.rule.current();
    instance.put("v2", "bad");
    instance.passVerification();
    instance.reload();
    instance.rule.fallBack(good, {HostCause::Exit, "", "v2"});
    instance.start();
    return instance;
}

} // namespace

class VersionRuleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // Ordinary changes

    void programCannotStartWithoutAConfiguration()
    {
        Driver instance{VersionRule(plain)};
        instance.choose();
        QCOMPARE(instance.chosen(), "none");
    }

    void eachVersionOfTheApplicationIsAcceptedOnceAndChosen()
    {
        Driver instance = running();
        instance.put("v2", "next");
        QCOMPARE(instance.choice.accepted, std::vector{instance.rule.application()});
        QCOMPARE(instance.chosen(), "next");
        QVERIFY(instance.rule.hasChanged());
        instance.reload();
        QVERIFY(!instance.rule.hasChanged());
        instance.choose();
        QVERIFY(instance.choice.accepted.empty());
    }

    void newVersionOfTheSameFileChangesOnlyWhatTheHostReports()
    {
        Driver instance = running();
        instance.put("v2", "good");
        QVERIFY(!instance.rule.hasChanged());
        instance.reload();
        QCOMPARE(instance.rule.current()->version(), "v2");
    }

    void versionsDifferOnlyInWhatTheProgramGets()
    {
        const Offer one{{.bytes = "a = 1", .values = jsonNumber(1)}};
        const Offer otherBytes{{.bytes = "a=1", .values = jsonNumber(1)}};
        const Offer otherValues{{.bytes = "a = 1", .values = jsonNumber(2)}};
        const Offer otherNames{{.bytes = "a = 1", .values = jsonNumber(1), .storedFormat = ConfigFormat::Env}};
        const VersionRule file({.usesFile = true});
        const VersionRule variables({.usesValues = true});
        const VersionRule both({.usesFile = true, .usesValues = true});
        QVERIFY(file.differ(one, otherBytes) && !variables.differ(one, otherBytes) && both.differ(one, otherBytes));
        for (const Offer &other : {otherValues, otherNames})
            QVERIFY(!file.differ(one, other) && variables.differ(one, other) && both.differ(one, other));
    }

    void localCopyServesUntilANodeResponds()
    {
        Driver instance{VersionRule(plain)};
        instance.findLocalCopy();
        QCOMPARE(instance.chosen(), "local");
        instance.put("v1", "good");
        QCOMPARE(instance.chosen(), "good");
    }

    void applicationThatCannotBeWrittenIsReportedUntilTheWriteSucceeds()
    {
        Driver instance = running();
        instance.put("v2", "next");
        instance.rule.failDelivery({HostCause::Write, "", "v2"});
        QCOMPARE(instance.refused(), "v2 write");
        QCOMPARE(instance.chosen(), "next");
        instance.reload();
        QCOMPARE(instance.refused(), "none");
    }

    void failureAfterAnOrdinaryChangeBlamesNoVersion()
    {
        Driver instance = running();
        instance.put("v2", "bad");
        instance.reload();
        QCOMPARE(instance.blamed(), "none");
    }

    // --verify

    void firstVersionIsExpectedButNotChosenBeforeItIsVerified()
    {
        Driver instance{VersionRule(verified)};
        instance.put("v1", "good");
        QCOMPARE(instance.toVerify(), "good");
        QCOMPARE(instance.chosen(), "none");
        instance.passVerification();
        QCOMPARE(instance.chosen(), "good");
        QCOMPARE(instance.toVerify(), "none");
    }

    void programKeepsItsFileWhileANewOneIsVerified()
    {
        Driver instance = running(verified);
        instance.put("v2", "next");
        QCOMPARE(instance.toVerify(), "next");
        QCOMPARE(instance.chosen(), "good");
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
        QCOMPARE(instance.rule.chosen()->version(), "v3");
    }

    void refusedVersionIsReportedUntilALaterOneIsAccepted()
    {
        Driver instance = running(verified);
        instance.put("v2", "bad");
        QVERIFY(instance.failVerification());
        instance.reload();
        QCOMPARE(instance.chosen(), "good");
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
        QVERIFY(!instance.rule.needsRetry());
        instance.put("v3", "bad");
        QCOMPARE(instance.toVerify(), "bad");
        QVERIFY(instance.failVerification());
    }

    void withoutAnyConfigurationARefusedVersionIsVerifiedAgain()
    {
        Driver instance{VersionRule(verified)};
        instance.put("v1", "bad");
        instance.failVerification();
        QVERIFY(instance.rule.needsRetry());
        QCOMPARE(textOf(instance.rule.unaccepted()), "bad");
        QVERIFY(!instance.rule.refuseApplication({HostCause::Verify, "", "v1"}));
    }

    void localCopyTakesThePlaceOfARefusedFirstVersion()
    {
        Driver instance{VersionRule(verified)};
        instance.put("v1", "bad");
        instance.failVerification();
        instance.findLocalCopy();
        instance.start();
        QCOMPARE(instance.chosen(), "local");
        QCOMPARE(instance.refused(), "v1 verify");
        QVERIFY(!instance.rule.needsRetry());
    }

    void verificationWhoseFileCannotBeWrittenIsRetried()
    {
        Driver instance = running(verified);
        instance.put("v2", "next");
        instance.failVerification("write");
        QVERIFY(instance.rule.needsRetry());
    }

    void retryLeavesAnAcceptedApplicationAlone()
    {
        Driver instance = running(verified);
        QCOMPARE(textOf(instance.rule.unaccepted()), "none");
    }

    // Rollouts

    void candidateIsChosenAndTheGoodVersionStays()
    {
        Driver instance = running();
        instance.rollOut("v2", "new");
        QCOMPARE(instance.choice.accepted, std::vector{instance.rule.chosen()});
        QCOMPARE(instance.chosen(), "new");
        QCOMPARE(textOf(instance.rule.good()), "good");
        QVERIFY(!instance.rule.isTrying());
        instance.reload();
        QVERIFY(instance.rule.isTrying());
    }

    void candidateWaitsForTheApplicationThatItChanges()
    {
        Driver instance = running();
        instance.rollOut("v3", "new", "v2");
        QCOMPARE(instance.chosen(), "good");
        instance.put("v2", "base");
        QCOMPARE(instance.chosen(), "new");
        QCOMPARE(textOf(instance.rule.good()), "base");
    }

    void candidateIsNotTriedWithoutAVersionToReturnTo()
    {
        Driver instance{VersionRule(verified)};
        instance.rollOut("v2", "new");
        instance.put("v1", "bad");
        instance.failVerification();
        QCOMPARE(instance.toVerify(), "none");
        QCOMPARE(instance.chosen(), "none");
    }

    void applicationIsVerifiedBeforeItsCandidate()
    {
        Driver instance{VersionRule(verified)};
        instance.rollOut("v2", "new");
        instance.put("v1", "good");
        QCOMPARE(instance.toVerify(), "good");
        instance.passVerification();
        QCOMPARE(instance.chosen(), "good");
        QCOMPARE(instance.toVerify(), "new");
    }

    void programNeverGetsACandidateThatVerifyRefuses()
    {
        Driver instance = running(verified);
        instance.rollOut("v2", "bad");
        QCOMPARE(instance.chosen(), "good");
        QVERIFY(instance.failVerification());
        QCOMPARE(instance.chosen(), "good");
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
        QVERIFY(!instance.rule.hasChanged());
        instance.reload();
        QCOMPARE(instance.rule.current()->version(), "v3");
        QVERIFY(!instance.rule.isTrying());
        QCOMPARE(instance.blamed(), "none");
    }

    void rollbackReturnsToTheGoodVersionAndRefusesNothing()
    {
        Driver instance = trying();
        instance.rollBack();
        QCOMPARE(instance.chosen(), "good");
        QCOMPARE(instance.refused(), "none");
    }

    void ordinaryWriteReplacesTheCandidateWithoutTheGoodVersionInBetween()
    {
        Driver instance = trying(verified);
        instance.put("v3", "other");
        instance.rollBack();
        QCOMPARE(instance.chosen(), "new");
        instance.passVerification();
        QCOMPARE(instance.chosen(), "other");
    }

    void refusedWriteDuringATrialReturnsToTheGoodVersion()
    {
        Driver instance = trying(verified);
        instance.put("v3", "bad");
        instance.failVerification();
        QCOMPARE(instance.chosen(), "good");
    }

    void candidateStaysIfTheNextRolloutArrivesBeforeThePromotion()
    {
        Driver instance = trying();
        instance.rule.setRollout("v3", nullptr);
        instance.choose();
        QCOMPARE(instance.chosen(), "new");
        QVERIFY(!instance.rule.hasChanged());
    }

    void candidateCanFixARefusedApplication()
    {
        Driver instance = running(verified);
        instance.put("v2", "bad");
        instance.failVerification();
        instance.rollOut("v3", "fixed", "v2");
        instance.passVerification();
        instance.reload();
        QCOMPARE(instance.refused(), "none");
        instance.rollBack("v2");
        instance.reload();
        QCOMPARE(instance.chosen(), "good");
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
        QCOMPARE(textOf(instance.rule.unaccepted()), "half");
        instance.rule.accept(instance.rule.unaccepted());
        instance.choose();
        QCOMPARE(instance.chosen(), "half");
        QCOMPARE(instance.refused(), "none");
        QVERIFY(!instance.rule.unaccepted());
    }

    void refusedCandidateIsNotVerifiedAgain()
    {
        Driver instance = running(verified);
        instance.rollOut("v2", "new");
        instance.failVerification();
        QVERIFY(!instance.rule.unaccepted());
    }

    // --fallback

    void fallbackMakesTheEarlierVersionTheGoodOne()
    {
        const Driver instance = fallenBack();
        QCOMPARE(instance.chosen(), "good");
        QCOMPARE(instance.refused(), "v2 exit");
        QVERIFY(!instance.rule.unaccepted());
    }

    void laterVersionEndsAFallback()
    {
        Driver instance = fallenBack();
        instance.put("v3", "bad");
        QCOMPARE(instance.toVerify(), "bad");
        instance.passVerification();
        QCOMPARE(instance.chosen(), "bad");
        QCOMPARE(instance.refused(), "none");
    }

    void fallbackKeepsALaterVersionThatIsAccepted()
    {
        Driver instance = running();
        const SharedOffer good = instance.rule.current();
        instance.put("v2", "bad");
        instance.reload();
        instance.put("v3", "repair");
        instance.rule.fallBack(good, {HostCause::Exit, "", "v2"});
        QCOMPARE(instance.chosen(), "repair");
        QCOMPARE(instance.refused(), "none");
    }

    void rolloutAfterAFallbackReturnsToTheEarlierVersion()
    {
        Driver instance = fallenBack();
        instance.rollOut("v3", "repair", "v2");
        instance.passVerification();
        instance.reload();
        QCOMPARE(instance.chosen(), "repair");
        QCOMPARE(instance.refused(), "none");
        instance.rollBack("v2");
        instance.reload();
        QCOMPARE(instance.chosen(), "good");
        QCOMPARE(instance.refused(), "v2 exit");
    }

    void cancelledFallbackBringsTheApplicationBack()
    {
        Driver instance = fallenBack();
        instance.rule.cancelFallback();
        instance.passVerification();
        QCOMPARE(instance.chosen(), "bad");
        QCOMPARE(instance.refused(), "none");
    }

    // Failures of the program

    void candidateIsBlamedOnlyAfterTheProgramHasGotIt()
    {
        Driver instance = running();
        instance.rollOut("v2", "new");
        QCOMPARE(instance.blamed(), "none");
        instance.reload();
        instance.now += 1000h;
        QCOMPARE(instance.blamed(), "v2");
    }

    void failedProgramReturnsToTheGoodVersionWithoutANode()
    {
        Driver instance = trying();
        instance.crash();
        QCOMPARE(instance.chosen(), "good");
        QCOMPARE(instance.refused(), "v2 exit");
        QVERIFY(!instance.rule.isTrying());
    }

    void refusedCandidateIsNotTriedAgainButTheNextOneIs()
    {
        Driver instance = trying();
        instance.crash();
        instance.rollOut("v2", "new");
        QCOMPARE(instance.chosen(), "good");
        instance.rollOut("v3", "new");
        QCOMPARE(instance.chosen(), "new");
        QCOMPARE(instance.refused(), "none");
    }

    void refusedCandidateThatIsPromotedIsAnOrdinaryChange()
    {
        Driver instance = trying();
        instance.crash();
        instance.start();
        instance.put("v3", "new");
        QCOMPARE(instance.chosen(), "new");
        QCOMPARE(instance.refused(), "none");
    }

    void firstCauseOfARefusalStays()
    {
        Driver instance = trying();
        QVERIFY(instance.rule.refuseCandidate({HostCause::Check, "", "v2"}));
        QVERIFY(!instance.rule.refuseCandidate({HostCause::Exit, "", "v2"}));
        QCOMPARE(instance.refused(), "v2 check");
    }

    void failureWithAnEarlierCandidateLeavesTheNextOneChosen()
    {
        Driver instance = trying();
        instance.rollOut("v3", "newer");
        instance.crash();
        QCOMPARE(instance.refused(), "v2 exit");
        QCOMPARE(instance.chosen(), "newer");
    }

    void candidateIsBlamedForThirtySecondsAfterAReloadOfTheGoodVersion()
    {
        Driver instance = trying();
        instance.rollBack();
        instance.reload();
        instance.now += 30s - 1ms;
        instance.reload();
        QCOMPARE(instance.blamed(), "v2");
        instance.now += 1ms;
        QCOMPARE(instance.blamed(), "none");
    }

    void failureAfterARestartWithTheGoodVersionIsFinal()
    {
        Driver instance = trying();
        instance.crash();
        instance.start();
        QCOMPARE(instance.blamed(), "none");
    }

    void failureIsFinalIfTheGoodVersionCannotBeWrittenForTheRestart()
    {
        Driver instance = trying();
        instance.crash();
        instance.rule.prepareStart();
        instance.rule.failDelivery({HostCause::Write, "", "v1"});
        QCOMPARE(instance.blamed(), "none");
        QCOMPARE(instance.refused(), "v2 exit");
    }
};

QTEST_APPLESS_MAIN(VersionRuleTest)

} // namespace tst_versionrule

#include "tst_versionrule.moc"
