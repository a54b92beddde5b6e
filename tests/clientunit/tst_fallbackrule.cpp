// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "offers.h"
#include "rules/fallbackrule.h"

#include <QTest>

#include <chrono>
#include <string>

namespace tst_fallbackrule
{

using namespace nesoi;
using namespace std::chrono_literals;

namespace
{

/// A program with a probation of a minute that has been healthy with version v1, and its clock.
struct Guarded {
    explicit Guarded(bool hasChecks = true)
        : rule(1min, hasChecks, {})
    {
        start("v1");
        if (hasChecks)
            check(true);
        now += 1h;
    }

    void reload(const std::string &version, bool isDifferent = true)
    {
        rule.deliver(makeOffer(Offer::Source::Application, version), isDifferent, now);
    }
    void start(const std::string &version, bool isDifferent = true)
    {
        reload(version, isDifferent);
        rule.programStarted(now);
    }
    void check(bool isHealthy) { rule.processCheck(isHealthy, now); }
    /// Returns the version that the program gets, "acquitted" or "nothing".
    std::string fail(const std::string &cause = "exit")
    {
        if (rule.fallBack({HostCause(cause), ""}, now))
            return rule.state().current->version();
        return rule.acquit({HostCause(cause), ""}, now) ? "acquitted" : "nothing";
    }

    [[nodiscard]] std::string refused() const { return rule.state().refusal ? rule.state().refusal->version : "none"; }

    FallbackRule rule;
    FallbackRule::Time now{1h};
};

} // namespace

class FallbackRuleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void firstVersionHasNothingToReturnTo()
    {
        Guarded program;
        QVERIFY(!program.rule.watched());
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
                QVERIFY(program.rule.dueTime() == program.now + 1min);
                program.now += isInTime ? 59s : 60s;
                QCOMPARE(program.fail(), isInTime ? "v1" : "nothing");
                QCOMPARE(program.refused(), isInTime ? "v2" : "none");
            }
        }
    }

    void probationLastsUntilTheProgramIsHealthy()
    {
        Guarded program;
        program.reload("v2");
        program.now += 1h;
        program.check(false);
        QVERIFY(program.rule.watched() && !program.rule.dueTime());
        program.check(true);
        QVERIFY(!program.rule.watched());
        QCOMPARE(program.fail(), "nothing");
    }

    void slowStopDoesNotUseUpTheProbation()
    {
        Guarded program(false);
        program.reload("v2");
        program.check(false);
        program.now += 2min;
        program.start("v2", false);
        program.now += 59s;
        QCOMPARE(program.fail(), "v1");
    }

    void sameContentBeginsNoProbation()
    {
        Guarded program;
        program.reload("v2", false);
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
        QCOMPARE(program.refused(), "v4");
        QCOMPARE(program.fail(), "acquitted");
    }

    void newVersionIsNotBlamedIfTheOldOneFailsToo()
    {
        for (const char *cause : {"exit", "check"}) {
            Guarded program;
            program.reload("v2");
            QCOMPARE(program.fail(cause), "v1");
            QVERIFY(program.rule.watched());
            QCOMPARE(program.fail(cause), "acquitted");
            QCOMPARE(program.refused(), "none");
        }
    }

    void laterFailureOfTheOldVersionKeepsTheRefusal()
    {
        Guarded program;
        program.reload("v2");
        program.fail();
        program.check(true);
        QVERIFY(!program.rule.watched());
        QCOMPARE(program.fail("check"), "nothing");
        program.now += 1min;
        QCOMPARE(program.fail(), "nothing");
        QCOMPARE(program.refused(), "v2");
    }

    void acquittedVersionIsBlamedForItsHealthOnlyAfterASuccess()
    {
        Guarded program;
        program.reload("v2");
        program.fail("check");
        program.fail("check");
        program.reload("v2");
        QVERIFY(!program.rule.watched());
        QCOMPARE(program.fail("check"), "nothing");
        program.check(true);
        QCOMPARE(program.fail("check"), "v1");
    }

    void laterVersionEndsTheRefusal()
    {
        Guarded program;
        program.reload("v2");
        program.fail();
        program.start("v1", false);
        QCOMPARE(program.refused(), "v2");
        program.reload("v3", false);
        QCOMPARE(program.refused(), "none");
    }

    void nextStartContinuesTheProbationEvenWithALocalCopy()
    {
        for (const char *version : {"v2", ""}) {
            Guarded program;
            program.reload("v2");
            program.rule = FallbackRule(1min, true, program.rule.state());
            program.now += 1h;
            program.start(version, false);
            program.check(true);
            QCOMPARE(program.fail(), "v1");
            QCOMPARE(program.refused(), "v2");
        }
    }
};

QTEST_APPLESS_MAIN(FallbackRuleTest)

} // namespace tst_fallbackrule

#include "tst_fallbackrule.moc"
