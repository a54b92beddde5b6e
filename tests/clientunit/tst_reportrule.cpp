// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/reportrule.h"

#include <QTest>

#include <chrono>
#include <string_view>

namespace tst_reportrule
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;

namespace
{

using State = InstanceState;

struct Started {
    Started() { rule.enter(State::Starting, "", now); }

    /// results: a + or a - for each second.
    void check(std::string_view results)
    {
        for (const char result : results) {
            now += 1s;
            result == '+' ? rule.checkPassed(now) : rule.checkFailed("It fails.", now);
        }
    }
    void restart()
    {
        rule.enter(State::Restarting, "", now);
        rule.enter(State::Starting, "", now);
    }
    [[nodiscard]] bool reports(State state) const
    {
        const auto report = rule.report();
        return report && report->state == state && report->dueAt <= now;
    }

    ReportRule rule{1s};
    ReportRule::Time now{1h};
};

} // namespace

class ReportRuleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyASlowStartIsReported()
    {
        Started instance;
        instance.check("-");
        QVERIFY(!instance.reports(State::Starting));
        instance.check("-");
        QVERIFY(instance.reports(State::Starting));
        instance.check("+-");
        QVERIFY(!instance.rule.report());
    }

    void anUrgentFailureIsReportedAtOnceUnlessTheProgramStarts()
    {
        Started instance;
        instance.rule.checkFailed("It fails.", instance.now, true);
        QVERIFY(!instance.reports(State::Unhealthy));
        instance.check("+");
        instance.rule.checkFailed("It fails.", instance.now, true);
        QVERIFY(instance.reports(State::Unhealthy));
    }

    void aStartThatIsKnownToBeSlowIsNoFailure()
    {
        Started instance;
        instance.rule.expectStart(6s, instance.now);
        instance.check("-----");
        QVERIFY(instance.reports(State::Starting));
        instance.check("-");
        QVERIFY(instance.reports(State::Unhealthy));
    }

    void restartIsReportedAtOnceButHidesNoFailure()
    {
        Started instance;
        instance.rule.enter(State::Restarting, "", instance.now);
        instance.rule.enter(State::Waiting, "", instance.now);
        QVERIFY(instance.reports(State::Restarting));
        for (int i = 0; i < 4; ++i) {
            instance.check("-");
            instance.restart();
        }
        QVERIFY(instance.reports(State::Unhealthy));
    }

    void crashIsFinal()
    {
        Started instance;
        instance.check("+--");
        instance.rule.enter(State::Crashed, "", instance.now);
        instance.rule.enter(State::Stopped, "", instance.now);
        QVERIFY(instance.reports(State::Crashed));
    }

    void stopIsUnplannedWhileTheInstanceIsUnhealthy()
    {
        for (const std::string_view results : {"+", "-", "+--", "+--+"}) {
            Started instance;
            instance.check(results);
            instance.rule.enter(State::Stopped, "", instance.now);
            instance.rule.stopUnasked("", instance.now);
            QCOMPARE(instance.rule.report().value().isUnplanned, results == "+--");
        }
    }

    void displacedInstanceReportsNothingElse()
    {
        Started instance;
        instance.rule.setDisplaced(true, instance.now);
        instance.check("+--");
        QVERIFY(instance.reports(State::Waiting));
        instance.rule.enter(State::Crashed, "", instance.now);
        QVERIFY(!instance.rule.report());
    }

    void healthFlapsAfterThreeExpiriesUntilItIsStable()
    {
        Started instance;
        instance.check("+-+--+--+---+---+");
        QVERIFY(!instance.rule.isFlapping());
        instance.check("---+");
        instance.check(std::string(36, '+'));
        QVERIFY(instance.rule.isFlapping());
        instance.check("+");
        QVERIFY(!instance.rule.isFlapping());
    }

    void slowRestartsAreNoFlapping()
    {
        Started instance;
        for (int i = 0; i < 5; ++i) {
            instance.restart();
            instance.check("----+");
        }
        QVERIFY(!instance.rule.isFlapping());
    }
};

QTEST_APPLESS_MAIN(ReportRuleTest)

} // namespace tst_reportrule

#include "tst_reportrule.moc"
