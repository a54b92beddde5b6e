// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/document.h"
#include "config/candidaterule.h"

#include <QTest>

#include <chrono>
#include <string>
#include <utility>

namespace tst_candidaterule
{

using namespace nesoi;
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
};

QTEST_APPLESS_MAIN(CandidateRuleTest)

} // namespace tst_candidaterule

#include "tst_candidaterule.moc"
