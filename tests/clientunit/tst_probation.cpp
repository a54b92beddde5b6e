// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "controllerdriver.h"

#include <QTest>

#include <chrono>
#include <string>

namespace tst_probation
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;

namespace
{

/// A program with a probation of a minute that has been healthy with version v1, and its clock.
struct Guarded : ControllerDriver {
    explicit Guarded(bool hasChecks = true)
        : ControllerDriver({.notice = Controller::Notice::Direct,
                            .hasHealthCheck = hasChecks,
                            .ttl = hasChecks ? std::optional(10s) : std::nullopt,
                            .fallback = 1min})
    {
        reload("v1");
        if (hasChecks)
            check(true);
        now += 1h;
    }

    /// The file of each version is its name.
    void reload(const std::string &version) { deliver(version, version); }
    /// Returns the file that the program gets, "restored" or "nothing".
    std::string fail(const std::string &cause = "exit")
    {
        const std::string before = wanted();
        if (cause == "exit")
            crash();
        else
            failChecks();
        act();
        if (wanted() == before)
            return "nothing";
        return ledger.refusal() ? wanted() : "restored";
    }

    /// Lets one health check fail. Returns whether the next one follows sooner than usual, because its result matters.
    bool isWatched() { return controller.checked(false, now) == 1s; }
    [[nodiscard]] std::string refusedVersion() const { return ledger.refusal() ? ledger.refusal()->version : "none"; }
};

} // namespace

class ProbationTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void firstVersionHasNothingToReturnTo()
    {
        Guarded program;
        QVERIFY(!program.isWatched());
        QCOMPARE(program.fail(), "nothing");
    }

    void failureCountsOnlyDuringTheProbation()
    {
        for (const bool hasChecks : {true, false}) {
            for (const bool isInTime : {true, false}) {
                Guarded program(hasChecks);
                program.reload("v2");
                if (hasChecks)
                    program.check(true);
                QVERIFY(program.controller.dueTime() == program.now + 1min);
                program.now += isInTime ? 59s : 60s;
                QCOMPARE(program.fail(), isInTime ? "v1" : "nothing");
                QCOMPARE(program.refusedVersion(), isInTime ? "v2" : "none");
            }
        }
    }

    void probationLastsUntilTheProgramIsHealthy()
    {
        Guarded program;
        program.reload("v2");
        program.now += 1h;
        QVERIFY(program.isWatched() && !program.controller.dueTime());
        program.check(true);
        QVERIFY(!program.isWatched());
        QCOMPARE(program.fail(), "nothing");
    }

    void slowStopDoesNotUseUpTheProbation()
    {
        Guarded program(false);
        program.reload("v2");
        program.controller.restart(program.now);
        program.wait(2min);
        program.now += 59s;
        QCOMPARE(program.fail(), "v1");
    }

    void sameContentBeginsNoProbation()
    {
        Guarded program;
        program.deliver("v2", "v1");
        QCOMPARE(program.fail(), "nothing");
    }

    void versionThatWasNeverHealthyIsLeftOut()
    {
        Guarded program;
        program.reload("v2");
        program.reload("v3");
        QCOMPARE(program.fail(), "v1");
    }

    void lastHealthyVersionComesBeforeTheOneThatHasPassed()
    {
        Guarded program;
        for (const char *version : {"v2", "v3", "v4"}) {
            program.reload(version);
            program.check(true);
        }
        QCOMPARE(program.fail(), "v3");
        QCOMPARE(program.fail(), "v1");
        QCOMPARE(program.refusedVersion(), "v4");
        QCOMPARE(program.fail(), "restored");
    }

    void newVersionIsNotBlamedIfTheOldOneFailsToo()
    {
        for (const char *cause : {"exit", "check"}) {
            Guarded program;
            program.reload("v2");
            QCOMPARE(program.fail(cause), "v1");
            QVERIFY(program.isWatched());
            QCOMPARE(program.fail(cause), "restored");
            QCOMPARE(program.refusedVersion(), "none");
        }
    }

    void laterCrashOfTheOldVersionKeepsTheRefusal()
    {
        Guarded program;
        program.reload("v2");
        program.fail();
        program.check(true);
        QVERIFY(!program.isWatched());
        program.now += 1min;
        QCOMPARE(program.fail(), "nothing");
        QCOMPARE(program.refusedVersion(), "v2");
    }

    void refusedVersionComesBackIfTheOldOneStopsWorking()
    {
        for (const bool works : {true, false}) {
            Guarded program;
            program.reload("v2");
            program.fail();
            program.check(true);
            QCOMPARE(program.fail("check"), "restored");
            program.check(works);
            program.wait(10s);
            QCOMPARE(program.wanted(), works ? "v2" : "v1");
        }
    }

    void restoredVersionIsBlamedForItsHealthOnlyAfterASuccess()
    {
        Guarded program;
        program.reload("v2");
        program.fail("check");
        program.fail("check");
        QCOMPARE(program.ledger.usedVersion(), "v2");
        QVERIFY(!program.isWatched());
        QCOMPARE(program.fail("check"), "nothing");
        program.check(true);
        QCOMPARE(program.fail("check"), "v1");
    }

    void laterVersionEndsTheRefusal()
    {
        Guarded program;
        program.reload("v2");
        program.fail();
        QCOMPARE(program.refusedVersion(), "v2");
        program.deliver("v3", "v1");
        QCOMPARE(program.refusedVersion(), "none");
    }

    void nextStartContinuesTheProbationEvenWithALocalCopy()
    {
        for (const bool hasNode : {true, false}) {
            Guarded program;
            program.reload("v2");
            ControllerDriver next = program.nextRun();
            hasNode ? next.put("v2", "v2") : next.findLocalCopy("v2");
            next.wait(2h);
            next.check(true);
            QVERIFY(next.crash());
            QCOMPARE(next.wanted(), "v1");
            QCOMPARE(next.refused(), "v2 exit");
        }
    }

    void crashAfterAnUndoDoesNotBringTheUndoneVersionBack()
    {
        Guarded program;
        program.reload("v2");
        program.check(true);
        program.deliver("v3", "v1");
        QCOMPARE(program.fail(), "nothing");
        QCOMPARE(program.refusedVersion(), "none");
        QCOMPARE(program.ledger.memory().versions.size(), 1U);
    }

    void undoToAVersionOnProbationDropsTheVersionsInBetween()
    {
        Guarded program;
        for (const char *version : {"v2", "v3"}) {
            program.reload(version);
            program.check(true);
        }
        program.deliver("v4", "v2");
        QCOMPARE(program.fail(), "v1");
        QCOMPARE(program.refusedVersion(), "v4");
    }

    void restoredVersionIsComparedAgainAfterFiveMinutes()
    {
        Guarded program;
        program.reload("v2");
        program.fail("check");
        QCOMPARE(program.fail("check"), "restored");
        program.wait(5min);
        QCOMPARE(program.wanted(), "v1");
        QCOMPARE(program.refusedVersion(), "none");
        program.check(true);
        program.act();
        QCOMPARE(program.wanted(), "v2");
        QCOMPARE(program.fail("check"), "v1");
    }

    void startWithoutNodesDoesNotUseARefusedFile()
    {
        Guarded program;
        program.reload("v2");
        program.crash();
        ControllerDriver next = program.nextRun();
        next.findLocalCopy("v2");
        QCOMPARE(next.wanted(), "v1");
    }

    void earlierVersionGetsItsFullTimeAfterItIsLoaded()
    {
        Guarded program;
        program.reload("v2");
        program.failChecks();
        program.failWrite();
        program.check(false);
        program.check(false);
        program.wait(10s);
        QCOMPARE(program.ledger.usedVersion(), "v1");
        QCOMPARE(program.refusedVersion(), "v2");
    }

    void outageDoesNotRestoreAVersionWhoseRefusalWasConfirmed()
    {
        Guarded program;
        program.reload("v2");
        program.check(true);
        program.reload("v3");
        QCOMPARE(program.fail(), "v2");
        program.check(true);
        QCOMPARE(program.fail("check"), "v1");
        QCOMPARE(program.fail("check"), "v2");
        QCOMPARE(program.refusedVersion(), "v3");
    }

    void furtherFailuresDoNotPostponeTheNextComparison()
    {
        Guarded program;
        program.reload("v2");
        program.fail("check");
        program.fail("check");
        const auto due = program.controller.dueTime();
        QCOMPARE(program.fail("exit"), "v1");
        QCOMPARE(program.fail("check"), "restored");
        QVERIFY(due && program.controller.dueTime() == due);
    }
};

QTEST_APPLESS_MAIN(ProbationTest)

} // namespace tst_probation

#include "tst_probation.moc"
