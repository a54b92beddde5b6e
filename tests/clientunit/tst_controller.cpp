// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "controllerdriver.h"

#include <QTest>

#include <chrono>
#include <memory>
#include <string>

namespace tst_controller
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;

namespace
{

using Driver = ControllerDriver;
using Notice = Controller::Notice;
using ReloadFailure = Controller::ReloadFailure;

constexpr Controller::Options signalled{.notice = Notice::Direct, .hasHealthCheck = true, .ttl = 10s};
constexpr Controller::Options guarded{.notice = Notice::Direct, .hasHealthCheck = true, .ttl = 10s, .fallback = 1min};
constexpr Controller::Options reloaded{.notice = Notice::ReloadCommand};
constexpr Controller::Options beside{
    .notice = Notice::ReloadCommand, .hasChild = false, .hasHealthCheck = true, .ttl = 10s, .fallback = 1min};

SharedOffer stored(const std::string &version, const std::string &text)
{
    return makeOffer(Offer::Source::Application, version, text);
}

SharedOffer withoutSecret(const std::string &version)
{
    return std::make_shared<const Offer>(Offer{.configuration = {.version = version}, .failure = "No secret."});
}

/// Returns an instance whose program is healthy with the file "good" of version v1, for each application.
Driver running(Controller::Options options = signalled, int applications = 1)
{
    Driver instance(options);
    for (int i = 1; i < applications; ++i)
        instance.addApplication().store(stored("v1", "good"));
    instance.deliver("v1", "good");
    instance.check(true);
    return instance;
}

Driver trying()
{
    Driver instance = running();
    instance.rollOut("v2", "new");
    instance.act();
    return instance;
}

/// Returns an instance that has missed the rollout of the file "late" of version v2, and tries it in its turn.
Driver latecomer(Controller::Options options = signalled)
{
    Driver instance = running(options);
    instance.ledger.store(stored("v2", "late"), TurnReason::Waves);
    instance.ledger.observePlace({.version = "v2", .timeout = 1min, .bake = 5s}, true, instance.now);
    instance.act();
    return instance;
}

} // namespace

class ControllerTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // Restarts

    void serviceBesideIsCheckedEachSecondWhileItWaitsForItsTurn()
    {
        for (const Controller::Options &options : {beside, guarded}) {
            Driver instance = running(options);
            QVERIFY(!instance.controller.watchesForDeploy());
            instance.ledger.store(stored("v2", "new"), TurnReason::Budget);
            instance.act();
            QCOMPARE(instance.controller.watchesForDeploy(), !options.hasChild);
            QCOMPARE(instance.controller.checked(true, instance.now) == 1s, !options.hasChild);
        }
    }

    void onlyTheFailureOfARunningProgramIsBlamedOnItsConfiguration()
    {
        Driver waiting(signalled);
        QVERIFY(!waiting.crash());
        for (const bool isRunning : {true, false}) {
            Driver instance = trying();
            if (!isRunning)
                instance.controller.restart(instance.now);
            instance.crash();
            QCOMPARE(instance.refused(), isRunning ? "v2 exit" : "none");
        }
    }

    void programThatExitsByItselfIsNotRestarted() { QVERIFY(!running().crash()); }

    void programThatIsStoppedForAChangeStartsAgainOnce()
    {
        Driver instance = running();
        instance.controller.restart(instance.now);
        QVERIFY(instance.crash());
        instance.act();
        QVERIFY(instance.controller.isRunning());
        QVERIFY(!instance.crash());
    }

    void signalToExitCancelsARestart()
    {
        for (const bool isForwarded : {true, false}) {
            Driver instance = running();
            instance.controller.restart(instance.now);
            isForwarded ? instance.controller.askedToExit() : instance.controller.stop(instance.now);
            QVERIFY(!instance.crash());
        }
    }

    void programThatWasAskedToExitIsNotBlamedUntilItsNextChange()
    {
        for (const bool hasChanged : {false, true}) {
            Driver instance = trying();
            instance.controller.askedToExit();
            QVERIFY(instance.controller.isRunning());
            if (hasChanged)
                instance.rollOut("v3", "newer");
            instance.act();
            QCOMPARE(instance.crash(), hasChanged);
            QCOMPARE(instance.refused(), hasChanged ? "v3 exit" : "none");
        }
    }

    void programThatHasOutlivedASignalToExitCanBeRestarted()
    {
        Driver instance = trying();
        instance.controller.askedToExit();
        instance.controller.restart(instance.now);
        QVERIFY(instance.crash());
        instance.act();
        instance.crash();
        QCOMPARE(instance.refused(), "v2 exit");
    }

    // Several applications

    void candidateIsBlamedBeforeAVersionOnProbation()
    {
        Driver instance = running(guarded, 2);
        Ledger &other = *instance.ledgers[1];
        other.store(stored("v2", "next"));
        instance.rollOut("v3", "new");
        instance.act();
        QVERIFY(instance.crash());
        QVERIFY(!other.refusal());
        instance.act();
        QVERIFY(instance.crash());
        QVERIFY(other.refusal());
        QCOMPARE(instance.refused(), "v3 exit");
    }

    void allApplicationsOnProbationFallBack()
    {
        Driver instance = running(guarded, 3);
        instance.ledgers[1]->store(stored("v2", "next"));
        instance.deliver("v3", "bad");
        QVERIFY(instance.crash());
        QVERIFY(instance.ledger.refusal() && instance.ledgers[1]->refusal() && !instance.ledgers[2]->refusal());
    }

    void failureThatAnotherApplicationExplainsRestoresNothing()
    {
        Driver instance = running(guarded, 2);
        instance.deliver("v2", "bad");
        instance.crash();
        instance.ledgers[1]->store(stored("v3", "bad"));
        instance.act();
        QVERIFY(instance.crash());
        QCOMPARE(instance.refused(), "v2 exit");
    }

    // Reload commands

    void versionIsRefusedOnlyWhenTheOldFilesHaveLoaded()
    {
        Driver instance = running(reloaded, 2);
        instance.deliver("v2", "bad");
        QCOMPARE(instance.failReload(), ReloadFailure::OtherFiles);
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.refused(), "none");
        QVERIFY(!instance.ledger.memory().refusal);
        instance.passReload();
        QCOMPARE(instance.refused(), "v2 reload");
        QVERIFY(!instance.ledgers[1]->refusal());
    }

    void versionIsRestoredIfTheOldFilesFailToo()
    {
        Driver instance = running(reloaded);
        instance.deliver("v2", "next");
        instance.failReload();
        QCOMPARE(instance.failReload(), ReloadFailure::OtherFiles);
        QCOMPARE(instance.failReload(), ReloadFailure::Unexplained);
        QCOMPARE(instance.wanted(), "next");
        QCOMPARE(instance.ledger.usedVersion(), "v1");
        instance.wait(1s);
        instance.passReload();
        QCOMPARE(instance.ledger.usedVersion(), "v2");
    }

    void reloadKeepsFailingUntilItSucceeds()
    {
        Driver instance = running(reloaded);
        instance.deliver("v2", "next");
        for (int i = 0; i < 3; ++i)
            instance.failReload();
        instance.wait(1s);
        instance.failReload();
        QVERIFY(!instance.controller.isReloadFailing());
        instance.wait(2s);
        QVERIFY(instance.controller.isReloadFailing());
        instance.passReload();
        QVERIFY(!instance.controller.isReloadFailing());
    }

    void variablesChangeOnlyAtAStart()
    {
        Driver instance({}, {.waitsForStart = true});
        instance.deliver("v1", "old");
        instance.deliver("v2", "old");
        instance.deliver("v3", "new");
        QCOMPARE(instance.ledger.usedVersion(), "v2");
        QVERIFY(!instance.ledger.lastConfirmed());
        instance.controller.restart(instance.now);
        instance.act();
        QCOMPARE(instance.ledger.usedVersion(), "v3");
    }

    void changedFileIsUnconfirmedUntilAnUndoOrAStart()
    {
        Driver instance = running({});
        instance.deliver("v2", "good");
        QVERIFY(!instance.ledger.lastConfirmed());
        instance.deliver("v3", "new");
        instance.deliver("v4", "newer");
        QCOMPARE(instance.ledger.lastConfirmed()->version(), "v2");
        instance.deliver("v5", "good");
        QVERIFY(!instance.ledger.lastConfirmed());
        instance.deliver("v6", "new");
        instance.controller.restart(instance.now);
        instance.act();
        QVERIFY(!instance.ledger.lastConfirmed());
        QVERIFY(!trying().ledger.lastConfirmed());
    }

    void displacedInstanceLeavesTheCandidateToTheOtherOne()
    {
        Driver instance = trying();
        for (const bool isDisplaced : {true, false}) {
            instance.controller.setDisplaced(isDisplaced);
            instance.act();
            QCOMPARE(instance.wanted(), "good");
        }
        instance.rollOut("v3", "next");
        QCOMPARE(instance.wanted(), "next");
    }

    void displacedLatecomerHasNoTurn()
    {
        Driver instance = latecomer();
        for (const bool isDisplaced : {true, false}) {
            instance.controller.setDisplaced(isDisplaced);
            instance.ledger.observePlace({.version = "v2"}, true, instance.now);
            instance.act();
            QCOMPARE(instance.wanted(), isDisplaced ? "good" : "late");
        }
    }

    void versionGetsOneMoreAttemptIfTheServiceWasDown()
    {
        Driver instance = running(beside);
        instance.deliver("v2", "bad");
        for (const char *next : {"bad", "good"}) {
            QCOMPARE(instance.failReload(), ReloadFailure::OtherFiles);
            QCOMPARE(instance.failReload(), ReloadFailure::MayBeStarting);
            instance.check(true);
            instance.act();
            instance.passReload();
            QCOMPARE(instance.wanted(), next);
        }
        QCOMPARE(instance.refused(), "v2 reload");
    }

    void rolloutRollsBackEvenIfTheOldFilesFailToo()
    {
        Driver instance = running(reloaded);
        instance.rollOut("v2", "new");
        instance.act();
        instance.failReload();
        instance.failReload();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.refused(), "v2 reload");
        instance.rollBack();
        QCOMPARE(instance.refused(), "none");
    }

    void fileThatIsStoredAgainDuringItsReloadIsNoVersionToReturnTo()
    {
        Driver instance = running({.notice = Notice::ReloadCommand, .fallback = 1min});
        instance.deliver("v2", "bad");
        instance.put("v3", "bad");
        instance.passReload();
        instance.crash();
        QCOMPARE(instance.wanted(), "good");
    }

    void candidateThatIsPromotedDuringItsFailingReloadIsRefused()
    {
        Driver instance = running(reloaded);
        instance.rollOut("v2", "bad");
        instance.act();
        instance.put("v3", "bad");
        instance.failReload();
        QVERIFY(instance.controller.isReloading());
        instance.failReload();
        instance.passReload();
        QCOMPARE(instance.refused(), "v3 reload");
    }

    void oldFilesAreThoseThatWereLastLoaded()
    {
        Driver instance = running(reloaded);
        instance.deliver("v2", "bad");
        for (int i = 0; i < 3; ++i)
            instance.failReload();
        instance.deliver("v3", "worse");
        instance.failReload();
        QCOMPARE(instance.wanted(), "good");
    }

    void promotedCandidateFallsBackEvenIfNoReloadSucceeds()
    {
        Driver instance = running(beside);
        instance.rollOut("v2", "bad");
        instance.act();
        instance.passReload();
        instance.controller.renderingChanged();
        instance.act();
        instance.failReload();
        instance.deliver("v3", "bad");
        instance.failChecks();
        QCOMPARE(instance.wanted(), "good");
        QCOMPARE(instance.refused(), "v3 check");
    }

    void serviceThatStaysDownFallsBackToTheProvenVersion()
    {
        Driver instance = running(beside);
        for (const char *version : {"v2", "v3"}) {
            instance.deliver(version, version);
            instance.passReload();
            instance.check(true);
        }
        for (const char *next : {"v2", "good"}) {
            instance.failChecks();
            instance.act();
            QCOMPARE(instance.wanted(), next);
            instance.failReload();
        }
    }

    // Latecomers

    void failedRepairDoesNotBringARefusedLateVersionBack()
    {
        Driver instance = latecomer();
        QVERIFY(instance.crash());
        instance.act();
        instance.check(true);
        instance.rollOut("v3", "repair", "v2");
        instance.act();
        QVERIFY(instance.crash());
        instance.rollBack("v2");
        instance.act();
        QCOMPARE(instance.wanted(), "good");
        QVERIFY(instance.ledger.awaitedVersion().empty());
        QVERIFY(instance.ledger.refusal());
    }

    void lateVersionIsRestoredIfTheEarlierOneFailsToo()
    {
        Driver instance = latecomer();
        for (const char *next : {"good", "late"}) {
            instance.failChecks();
            instance.act();
            QCOMPARE(instance.wanted(), next);
        }
        QCOMPARE(instance.refused(), "none");
    }

    void lateVersionPassesEvenIfItArrivesAgainWithAFailure()
    {
        Driver instance = latecomer();
        instance.check(true);
        instance.ledger.store(withoutSecret("v2"), TurnReason::Waves);
        instance.wait(5s);
        instance.check(true);
        QCOMPARE(instance.good(), "late");
    }

    void crashAfterALateUndoDoesNotBringTheUndoneVersionBack()
    {
        Driver instance = running(guarded);
        instance.deliver("v2", "wrong");
        instance.check(true);
        instance.ledger.store(stored("v3", "good"), TurnReason::Waves);
        instance.ledger.observePlace({.version = "v3"}, true, instance.now);
        instance.act();
        QVERIFY(!instance.crash());
        QCOMPARE(instance.refused(), "none");
    }

    void latecomerWhoseSecretHasArrivedHoldsNoOthersBack()
    {
        Driver instance = running();
        instance.ledger.store(withoutSecret("v2"), TurnReason::Waves);
        QCOMPARE(instance.refused(), "v2 secret");
        instance.ledger.store(stored("v2", "late"), TurnReason::Waves);
        QCOMPARE(instance.refused(), "none");
        QCOMPARE(instance.ledger.awaitedVersion(), "v2");
    }

    void versionThatTheProgramHasHadDoesNotBecomeLate()
    {
        Driver instance = trying();
        instance.ledger.store(withoutSecret("v1"), TurnReason::Waves);
        instance.ledger.store(stored("v1", "good"), TurnReason::Waves);
        QVERIFY(!instance.ledger.lateState());
    }

    // The next run

    void refusalsOfALateVersionAndOfACandidateSurviveARestart()
    {
        Driver instance = latecomer();
        instance.crash();
        instance.rollOut("v3", "repair", "v2");
        instance.act();
        instance.crash();
        Driver next = instance.nextRun();
        next.put("v2", "late");
        QCOMPARE(next.refused(), "v2 exit");
        next.rollOut("v3", "repair", "v2");
        QCOMPARE(next.refused(), "v3 exit");
        QCOMPARE(next.wanted(), "good");
    }

    void fileThatCannotBeReplacedServesOnlyUntilItCan()
    {
        for (const bool crashes : {false, true}) {
            Driver next = running(guarded).nextRun();
            next.put("v1", "good");
            next.failWrite();
            next.ledger.keepFiles(makeOffer(Offer::Source::File, "", "edited"));
            next.act();
            QVERIFY(next.controller.isRunning());
            QCOMPARE(next.wanted(), "good");
            if (crashes) {
                next.crash();
                next.failWrite();
                QCOMPARE(next.plan().action, Controller::Action::Abort);
            }
        }
    }

    void nodeThatIsBehindEndsNoRefusal()
    {
        Driver instance = running(guarded);
        instance.deliver("v3", "bad");
        instance.crash();
        Driver next = instance.nextRun();
        next.put("v2", "bad");
        QCOMPARE(next.wanted(), "good");
        next.ledger.store(stored("v3", "bad"), TurnReason::None, true);
        QCOMPARE(next.refused(), "v3 exit");
    }

    void probationContinuesWhileAReloadIsPending()
    {
        Driver instance = running(beside);
        instance.deliver("v2", "bad");
        instance.passReload();
        Driver next = instance.nextRun();
        next.put("v2", "bad");
        next.write(next.plan());
        next.controller.started(true, next.now);
        next.controller.beginChecks(false, next.now);
        next.act();
        next.failReload();
        next.now += 1min;
        next.failChecks();
        QCOMPARE(next.wanted(), "good");
    }

    void arrivalOfASecretEndsNoRefusalForACrash()
    {
        Driver instance = running(guarded);
        instance.deliver("v2", "bad");
        Driver next = instance.nextRun();
        next.ledger.store(withoutSecret("v2"));
        next.findLocalCopy("bad");
        next.act();
        QVERIFY(next.crash());
        next.put("v2", "bad");
        QCOMPARE(next.refused(), "v2 exit");
    }
};

QTEST_APPLESS_MAIN(ControllerTest)

} // namespace tst_controller

#include "tst_controller.moc"
