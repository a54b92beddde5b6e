// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/reloadrule.h"

#include <QTest>

#include <chrono>

namespace tst_reloadrule
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;
using Retry = ReloadRule::Retry;

namespace
{

constexpr ReloadRule::Time start(1h);

/// Lets a command fail at this time after the start.
bool isExcused(ReloadRule &rule, ReloadRule::Duration time, bool hasOldFiles = false)
{
    rule.commandStarted(start + time);
    return rule.fail(hasOldFiles, start + time);
}

} // namespace

class ReloadRuleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aServiceHasAMinuteToStart()
    {
        ReloadRule rule({.hasChecks = true});
        rule.expectStart(false, start);
        QVERIFY(isExcused(rule, 59s));
        QVERIFY(!isExcused(rule, 60s));
    }

    void aCheckEndsTheStartForTheNextCommand()
    {
        ReloadRule rule({.hasChecks = true});
        rule.expectStart(true, start);
        rule.commandStarted(start);
        rule.processCheck(true, start + 1s);
        QVERIFY(rule.fail(false, start + 2s));
        QVERIFY(!isExcused(rule, 3s));
    }

    void withoutChecksOnlyAReloadAtTheStartIsExcused()
    {
        for (const bool isOwed : {false, true}) {
            ReloadRule rule({});
            rule.expectStart(isOwed, start);
            rule.processCheck(true, start);
            QCOMPARE(isExcused(rule, 4s), isOwed);
            QVERIFY(!isExcused(rule, 5s));
        }
    }

    void aRestartHasNoExcuse()
    {
        ReloadRule rule({.interrupts = true, .hasChecks = true, .fallback = 5min});
        rule.expectStart(true, start);
        QVERIFY(!isExcused(rule, 0s));
        QVERIFY(!isExcused(rule, 1s, true));
    }

    void theOldFilesGetAMinuteWithAFallback()
    {
        ReloadRule rule({.hasChecks = true, .fallback = 5min});
        QVERIFY(!isExcused(rule, 0s));
        QVERIFY(isExcused(rule, 1s, true));
        QVERIFY(isExcused(rule, 60s, true));
        QVERIFY(ReloadRule(rule).succeed());
        QVERIFY(!isExcused(rule, 61s, true));
        QVERIFY(!rule.succeed());
    }

    void theyGetNoTimeIfTheServiceStaysHealthy()
    {
        ReloadRule rule({.hasChecks = true, .fallback = 5min});
        rule.processCheck(true, start);
        QVERIFY(isExcused(rule, 0s, true));
        rule.scheduleRetry(true, start);
        rule.processCheck(true, start + 1ms);
        QVERIFY(rule.retryAt() == start + 1ms);
        QVERIFY(!isExcused(rule, 1ms, true));
    }

    void thePausesGrowUntilAllIsLoaded()
    {
        ReloadRule rule({.hasChecks = true});
        rule.processCheck(true, start);
        for (const auto pause : {1s, 2s, 4s, 8s, 16s, 30s, 30s}) {
            rule.scheduleRetry(true, start);
            QVERIFY(rule.retryAt() == start + pause);
            QCOMPARE(rule.retry(), pause == 16s ? Retry::Reexamine : Retry::Run);
        }
        rule.scheduleRetry(false, start);
        QVERIFY(!rule.retryAt());
        rule.scheduleRetry(true, start);
        QVERIFY(rule.retryAt() == start + 1s);
    }

    void aHealthyServiceIsNotRestartedAgain()
    {
        ReloadRule rule({.interrupts = true, .hasChecks = true});
        rule.scheduleRetry(true, start);
        rule.processCheck(true, start);
        QVERIFY(rule.retryAt() == start + 10s);
        QCOMPARE(rule.retry(), Retry::Skip);
        rule.processCheck(false, start);
        QCOMPARE(rule.retry(), Retry::Run);
    }
};

QTEST_APPLESS_MAIN(ReloadRuleTest)

} // namespace tst_reloadrule

#include "tst_reloadrule.moc"
