// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "offers.h"
#include "rules/trialrule.h"

#include <QTest>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace tst_trialrule
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;

namespace
{

/// A program with a ttl of 12 seconds that has just started, and its clock.
struct Checked {
    Checked() { rule.programStarted(now); }

    void reloadWithCandidate(std::optional<double> timeout = {})
    {
        const Offer offer{.configuration = {}, .source = Offer::Source::Rollout, .timeout = timeout, .dueAt = dueAt};
        rule.setCandidate(std::make_shared<const Offer>(offer), now);
    }
    void reloadOnProbation() { rule.setCandidate(makeOffer(Offer::Source::Application, "v2"), now); }
    void restartWithCandidate(std::optional<double> timeout = {})
    {
        rule.programStarted(now);
        reloadWithCandidate(timeout);
    }
    /// Makes one check after each second: "+" succeeds, and "-" fails. Returns the last limit for the next one.
    TrialRule::Duration check(std::string_view results)
    {
        TrialRule::Duration interval{};
        for (const char result : results)
            interval = rule.processCheck(result == '+', now += 1s);
        return interval;
    }

    TrialRule rule{12s, 20s};
    TrialRule::Time now{1h};
    std::optional<TrialRule::Time> dueAt; ///< Of the next candidate
};

} // namespace

class TrialRuleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void failingChecksBlameNothingWithoutACandidate()
    {
        Checked program;
        program.check("+-+-+-+-----");
        QVERIFY(!program.rule.failsAt());
    }

    void checkMustFailTwice()
    {
        Checked program;
        program.restartWithCandidate();
        program.now += 1h;
        program.check("-");
        QVERIFY(!program.rule.failsAt());
        program.check("-");
        QVERIFY(program.rule.failsAt() && program.rule.failsAt() < program.now);
    }

    void healthyProgramFailsThreeQuartersOfTheTtlAfterItsLastSuccess()
    {
        Checked program;
        program.check("+");
        const TrialRule::Time healthyAt = program.now;
        program.reloadWithCandidate(600);
        program.check("----");
        QVERIFY(program.rule.failsAt() == healthyAt + 9s);
    }

    void slowProgramOnProbationOutlastsAShortOutage()
    {
        Checked program;
        program.now += 119s;
        program.check("+");
        program.reloadOnProbation();
        const TrialRule::Time healthyAt = program.now;
        program.check("--");
        QVERIFY(program.rule.failsAt() == healthyAt + 30s);
    }

    void restartFromOutsideGetsTheTimeToStartDuringAProbation()
    {
        Checked program;
        program.now += 19s;
        program.check("+");
        program.reloadOnProbation();
        program.check("+");
        program.rule.suspectRestart();
        program.check("--");
        QVERIFY(program.rule.failsAt() == program.now - 2s + 60s);
        program.check("+--");
        QVERIFY(program.rule.failsAt() == program.now - 2s + 9s);
    }

    void restartFromOutsideExcusesNoVersionThatWasNeverHealthy()
    {
        Checked program;
        program.now += 19s;
        program.check("+");
        program.reloadOnProbation();
        program.rule.suspectRestart();
        program.check("--");
        QVERIFY(program.rule.failsAt() == program.now - 2s + 9s);
    }

    void successEndsTheDoubt()
    {
        Checked program;
        program.reloadWithCandidate();
        program.check("+---+");
        QVERIFY(!program.rule.failsAt());
    }

    void candidateFailsWhenTheCheckBeginsToFailForTheThirdTime()
    {
        Checked program;
        program.reloadWithCandidate();
        program.check("+-+---+");
        QVERIFY(!program.rule.failsAt());
        program.check("-");
        QVERIFY(program.rule.failsAt() == program.now);
    }

    void onlyTheLastSixtyChecksCount()
    {
        for (const bool isWithinSixty : {true, false}) {
            Checked program;
            program.reloadWithCandidate();
            program.check("+-+-" + std::string(isWithinSixty ? 56 : 57, '+') + '-');
            QCOMPARE(program.rule.failsAt().has_value(), isWithinSixty);
        }
    }

    void failuresWhileTheProgramStartsAreNoLapse()
    {
        Checked program;
        program.restartWithCandidate();
        program.check("--+-+-+");
        QVERIFY(!program.rule.failsAt());
    }

    void restartedProgramHasTheTimeoutOfTheRollout()
    {
        Checked program;
        program.check("+");
        program.restartWithCandidate(2.5);
        const TrialRule::Time startedAt = program.now;
        program.check("--");
        QVERIFY(program.rule.failsAt() == startedAt + 2500ms);
    }

    void withoutATimeoutAStartMayTakeThreeTimesAsLongAsTheLastOne()
    {
        Checked program;
        program.check("----+++");
        program.restartWithCandidate();
        const TrialRule::Time startedAt = program.now;
        program.check("--");
        QVERIFY(program.rule.failsAt() == startedAt + 15s);
    }

    void programThatStartsQuicklyHasAtLeastTheTtl()
    {
        Checked program;
        program.check("+");
        program.restartWithCandidate();
        const TrialRule::Time startedAt = program.now;
        program.check("--");
        QVERIFY(program.rule.failsAt() == startedAt + 12s);
    }

    void programThatWasNeverHealthyHasAMinute()
    {
        Checked program;
        program.restartWithCandidate();
        const TrialRule::Time startedAt = program.now;
        program.check("--");
        QVERIFY(program.rule.failsAt() == startedAt + 60s);
    }

    void candidateFailsBeforeTheLeaderStopsWaiting()
    {
        Checked program;
        program.dueAt = program.now + 5s;
        program.restartWithCandidate();
        program.check("--");
        QVERIFY(program.rule.failsAt() == program.dueAt);
    }

    void leaderWaitsOnlyForTheFirstSuccess()
    {
        Checked program;
        program.dueAt = program.now + 5s;
        program.restartWithCandidate();
        program.check("+");
        const TrialRule::Time healthyAt = program.now;
        program.check("--");
        QVERIFY(program.rule.failsAt() == healthyAt + 9s);
    }

    void versionOnProbationIsNotBlamedForTheTimeBeforeIt()
    {
        Checked program;
        program.check("+--------");
        program.reloadOnProbation();
        const TrialRule::Time changedAt = program.now;
        program.check("--");
        QVERIFY(program.rule.failsAt() == changedAt + 9s);
    }

    void programThatWasNeverHealthyHasAtMostItsProbation()
    {
        Checked program;
        program.check("---");
        program.reloadOnProbation();
        const TrialRule::Time changedAt = program.now;
        program.check("--");
        QVERIFY(program.rule.failsAt() == changedAt + 20s);
    }

    void nextCandidateIsNotBlamedForEarlierFailures()
    {
        Checked program;
        program.reloadWithCandidate();
        program.check("+-+--");
        program.reloadWithCandidate();
        QVERIFY(!program.rule.failsAt());
        program.check("-");
        QVERIFY(!program.rule.failsAt());
    }

    void sameCandidateKeepsItsFailures()
    {
        Checked program;
        const SharedOffer candidate = makeOffer(Offer::Source::Rollout, "v2");
        program.rule.setCandidate(candidate, program.now);
        program.check("+--");
        program.rule.setCandidate(candidate, program.now);
        QVERIFY(program.rule.failsAt());
    }

    void restartEndsTheDoubt()
    {
        Checked program;
        program.reloadWithCandidate();
        program.check("+--");
        program.rule.programStarted(program.now);
        QVERIFY(!program.rule.failsAt());
    }

    void checkRunsEachSecondDuringATrial()
    {
        Checked program;
        QVERIFY(program.check("+") == 12s);
        program.reloadWithCandidate();
        QVERIFY(program.check("+") == 1s);
        QVERIFY(program.check("-") == 1s);
    }

    void failingCheckRunsOftenForOneTtlAfterATrial()
    {
        Checked program;
        program.reloadWithCandidate();
        program.check("+--");
        program.rule.setCandidate(nullptr, program.now);
        QVERIFY(program.check("+") == 12s);
        QVERIFY(program.check(std::string(10, '-')) == 250ms);
        QVERIFY(program.check("-") == 12s);
    }
};

QTEST_APPLESS_MAIN(TrialRuleTest)

} // namespace tst_trialrule

#include "tst_trialrule.moc"
