// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/document.h"
#include "common/api/rollouts/candidaterule.h"

#include <QTest>

#include <chrono>
#include <string>
#include <utility>

namespace tst_candidaterule
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;

namespace
{

/// The host "b", which is in the second of three steps, and its clock.
struct Follower {
    explicit Follower(std::string lastFailure = {})
        : rule("/srv/shop/b", std::move(lastFailure))
    {
    }

    bool receive(const std::string &version, const std::string &state, int step)
    {
        const ConfigValue rollout = jsonObject({
            {"base", jsonString("base of " + version)},
            {"state", jsonString(state)},
            {"step", jsonNumber(step)},
            {"steps", parseResponse(R"([["/srv/shop/a"], ["/srv/other/c", "/srv/shop/b"], ["/srv/shop/c"]])")},
            {"version", jsonString(version)},
        });
        return rule.observe(rollout, now);
    }
    void wait(std::chrono::milliseconds time) { rule.advanceTo(now += time); }
    [[nodiscard]] std::string candidate() const { return rule.candidate().empty() ? "none" : rule.candidate(); }

    CandidateRule rule;
    CandidateRule::Time now{1h};
};

/// A host of a rollout with turns, in which one host may be unavailable and has 10 s.
struct TurnTaker {
    explicit TurnTaker(const std::string &name)
        : rule("/srv/shop/" + name, {})
    {
    }

    /// more: further keys, each with a comma after it.
    void receive(const std::string &version, const std::string &state, int step, const std::string &more = {},
                 const std::string &lastStep = R"("/srv/shop/b", "/srv/other/b", "/srv/shop/c")")
    {
        rule.observe(parseResponse("{" + more + R"("base": "v1", "max_unavailable": "1", "timeout": 10, "version": ")"
                                   + version + R"(", "state": ")" + state + R"(", "step": )" + std::to_string(step)
                                   + R"(, "steps": [["/srv/shop/a"], [)" + lastStep + "]]}"),
                     now);
    }
    void give(const RolloutTurns &turns) { rule.observeTurns(turns, now); }
    /// Lets it take the candidate v2, and aborts that.
    void tryAndAbort()
    {
        receive("v2", "running", 2);
        give({.version = "v2", .step = 2, .count = 4});
        receive("v2", "aborted", 2);
    }
    void wait(std::chrono::milliseconds time) { rule.advanceTo(now += time); }

    CandidateRule rule;
    CandidateRule::Time now{1h};
};

constexpr RolloutTurns::Phase returning = RolloutTurns::Phase::Returning;

} // namespace

class CandidateRuleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void hostGetsTheCandidateWhenItsStepBegins()
    {
        Follower b;
        QVERIFY(b.receive("v2", "running", 1));
        QCOMPARE(b.candidate(), "none");
        QCOMPARE(b.rule.base(), "base of v2");
        QVERIFY(b.receive("v2", "running", 2));
        QCOMPARE(b.candidate(), "v2");
    }

    void hostThatHasMissedItsStepGetsTheCandidateInALaterOne()
    {
        Follower b;
        b.receive("v2", "running", 3);
        QCOMPARE(b.candidate(), "v2");
    }

    void hostThatIsInNoStepNeverGetsTheCandidate()
    {
        Follower b;
        b.rule = CandidateRule("/srv/other/b", "");
        b.receive("v2", "running", 99);
        QCOMPARE(b.candidate(), "none");
    }

    void candidateStaysTheSameThroughLaterStepsAndThePromotion()
    {
        Follower b;
        b.receive("v2", "running", 2);
        for (const char *state : {"running", "promoting", "promoted"}) {
            QVERIFY(b.receive("v2", state, 3));
            QCOMPARE(b.candidate(), "v2");
        }
    }

    void everyOtherStateEndsTheTrialAndIsStored()
    {
        for (const char *state : {"taken-back", "aborted", "superseded", "of-a-later-release", ""}) {
            Follower b;
            b.receive("v2", "running", 3);
            QVERIFY(b.receive("v2", state, 2));
            QCOMPARE(b.rule.lastFailure(), "v2");
            QCOMPARE(b.candidate(), "none");
        }
    }

    void failureIsNotStoredIfTheRolloutHasNotReachedTheHost()
    {
        Follower b;
        b.receive("v2", "running", 1);
        QVERIFY(b.receive("v2", "taken-back", 1));
        QCOMPARE(b.rule.lastFailure(), "");
    }

    void earlierStepOrRolloutOfANodeThatIsBehindIsIgnored()
    {
        Follower b;
        b.receive("v2", "running", 2);
        QVERIFY(!b.receive("v2", "running", 1));
        QVERIFY(!b.receive("v1", "aborted", 3));
        QCOMPARE(b.candidate(), "v2");
        QCOMPARE(b.rule.base(), "base of v2");
    }

    void failedRolloutDoesNotRunAgain()
    {
        Follower b;
        b.receive("v2", "aborted", 1);
        QVERIFY(!b.receive("v2", "running", 3));
        QCOMPARE(b.candidate(), "none");
    }

    void storedFailureHoldsAfterARestartUntilTheNextRollout()
    {
        Follower b("v2");
        QVERIFY(!b.receive("v2", "running", 2));
        QVERIFY(b.receive("v3", "running", 2));
        QCOMPARE(b.candidate(), "v3");
    }

    void newRolloutReplacesTheCandidate()
    {
        Follower b;
        b.receive("v2", "running", 3);
        b.receive("v3", "running", 2);
        QCOMPARE(b.candidate(), "v3");
        b.receive("v4", "running", 1);
        QCOMPARE(b.candidate(), "none");
    }

    void candidateIsDroppedIfTheRolloutIsMissingForTenSeconds()
    {
        Follower b;
        b.receive("v2", "running", 2);
        b.rule.observeAbsence(b.now);
        b.wait(10s - 1ms);
        b.rule.observeAbsence(b.now);
        QCOMPARE(b.candidate(), "v2");
        b.wait(1ms);
        QCOMPARE(b.candidate(), "none");
        QCOMPARE(b.rule.base(), "");
        QVERIFY(!b.rule.dueTime());
    }

    void earlierStateCountsAsAMissingRollout()
    {
        Follower b;
        b.receive("v2", "running", 2);
        b.receive("v1", "promoted", 3);
        QVERIFY(b.rule.dueTime() == b.now + 10s);
    }

    void candidateStaysIfTheNodeGetsTheKnownStateInTime()
    {
        Follower b;
        b.receive("v2", "running", 2);
        b.rule.observeAbsence(b.now);
        b.wait(9s);
        b.receive("v2", "running", 2);
        b.wait(1h);
        QCOMPARE(b.candidate(), "v2");
    }

    void lostRolloutContinuesWhenItIsFoundAgain()
    {
        Follower b;
        b.receive("v2", "running", 2);
        b.rule.observeAbsence(b.now);
        b.wait(10s);
        QVERIFY(b.receive("v2", "running", 2));
        QCOMPARE(b.candidate(), "v2");
    }

    void applicationWithoutARolloutHasNoneToLose()
    {
        Follower b;
        b.rule.observeAbsence(b.now);
        QVERIFY(!b.rule.dueTime());
    }

    // ---- Turns

    void hostWaitsForItsTurnInThisRolloutAndStep()
    {
        TurnTaker c("c");
        c.receive("v2", "running", 2);
        for (const RolloutTurns &turns : {RolloutTurns{.version = "v1", .step = 2, .count = 4},
                                          RolloutTurns{.version = "v2", .step = 1, .count = 4},
                                          RolloutTurns{.version = "v2", .step = 2, .count = 3}}) {
            c.give(turns);
            QVERIFY(c.rule.awaitsTurn());
        }
        c.give({.version = "v2", .step = 2, .count = 4});
        QCOMPARE(c.rule.candidate(), "v2");
        QVERIFY(!c.rule.awaitsTurn());
        QVERIFY(c.rule.timeout() == 10s);
    }

    void hostOfALaterStepCanReplaceTheCanary()
    {
        TurnTaker b("b");
        b.give({.version = "v2", .step = 1, .count = 2});
        b.receive("v2", "running", 1);
        QCOMPARE(b.rule.candidate(), "v2");
    }

    void hostThatWasAbsentAtItsTurnDoesNotTakeItLater()
    {
        TurnTaker b("b");
        b.receive("v2", "running", 2);
        b.give({.version = "v2", .step = 2, .count = 4, .absent = {"/srv/shop/b"}});
        QCOMPARE(b.rule.candidate(), "");
    }

    void hostThatIsRemovedFromTheStepsGivesUpTheCandidate()
    {
        TurnTaker b("b");
        b.receive("v2", "running", 1);
        b.give({.version = "v2", .step = 1, .count = 2});
        b.receive("v2", "running", 2, {}, R"("/srv/shop/c")");
        QCOMPARE(b.rule.candidate(), "");
    }

    void hostThatWasAnOldClientAtTheStartTakesNoTurns()
    {
        TurnTaker c("c");
        const std::string oldClients = R"("old_clients": ["/srv/shop/c"], )";
        c.receive("v2", "running", 2, oldClients);
        QCOMPARE(c.rule.candidate(), "v2");
        QCOMPARE(c.rule.versionToReport(), "");
        c.receive("v2", "aborted", 2, oldClients);
        QCOMPARE(c.rule.candidate(), "");
    }

    void hostNeedsNoTurnInAStepThatAnOldLeaderHasBegun()
    {
        TurnTaker c("c");
        c.receive("v2", "running", 1, R"("turns_step": 1, )");
        QVERIFY(c.rule.awaitsTurn());
        c.receive("v2", "running", 2, R"("turns_step": 1, )");
        QCOMPARE(c.rule.candidate(), "v2");
    }

    void healthyHostReturnsAtItsTurn()
    {
        TurnTaker c("c");
        c.tryAndAbort();
        c.give({.version = "v2", .phase = returning, .count = 3});
        QVERIFY(c.rule.isWithdrawn());
        c.give({.version = "v2", .phase = returning, .count = 4});
        QCOMPARE(c.rule.candidate(), "");
        QVERIFY(!c.rule.dueTime());
    }

    void failingHostAndAnUrgentAbortSkipTheQueue()
    {
        TurnTaker failing("c");
        failing.tryAndAbort();
        failing.rule.skipQueue();
        QCOMPARE(failing.rule.candidate(), "");

        TurnTaker urged("c");
        urged.tryAndAbort();
        urged.receive("v2", "aborted", 2, R"("now": true, )");
        QCOMPARE(urged.rule.candidate(), "");
    }

    void withoutALeaderHostsOfAServiceReturnOneAfterAnother()
    {
        for (const auto &[name, time] : {std::pair("a", 15s), std::pair("b", 30s), std::pair("c", 45s)}) {
            TurnTaker host(name);
            host.tryAndAbort();
            host.wait(time - 1ms);
            QCOMPARE(host.rule.candidate(), "v2");
            host.wait(1ms);
            QCOMPARE(host.rule.candidate(), "");
        }
    }

    void eachBatchOfTheLeaderStartsTheTimerAgain()
    {
        TurnTaker c("c");
        c.tryAndAbort();
        c.wait(40s);
        c.give({.version = "v2", .phase = returning, .count = 1});
        QVERIFY(c.rule.dueTime() == c.now + 30s);
    }

    void newRolloutDoesNotReleaseAWaitingHost()
    {
        TurnTaker c("c");
        c.tryAndAbort();
        const auto due = c.rule.dueTime();
        c.receive("v3", "running", 1);
        c.give({.version = "v3", .step = 1, .count = 1});
        QCOMPARE(c.rule.candidate(), "v2");
        QVERIFY(c.rule.dueTime() == due);
    }

    void hostReportsOnlyWhileTheLeaderMayWaitForIt()
    {
        TurnTaker c("c");
        QCOMPARE(c.rule.versionToReport(), "");
        c.receive("v2", "running", 1);
        QCOMPARE(c.rule.versionToReport(), "v2");
        c.tryAndAbort();
        QCOMPARE(c.rule.versionToReport(), "v2");
        c.give({.version = "v2", .phase = RolloutTurns::Phase::Returned});
        QCOMPARE(c.rule.versionToReport(), "");
    }
};

QTEST_APPLESS_MAIN(CandidateRuleTest)

} // namespace tst_candidaterule

#include "tst_candidaterule.moc"
