// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/restartrule.h"

#include <QTest>

namespace tst_restartrule
{

using namespace nesoi;

namespace
{

RestartRule started()
{
    RestartRule rule;
    rule.programStarted();
    return rule;
}

} // namespace

class RestartRuleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyTheFailureOfARunningProgramIsBlamedOnItsConfiguration()
    {
        RestartRule rule;
        QVERIFY(!rule.blamesConfiguration());
        rule.programStarted();
        QVERIFY(rule.blamesConfiguration());
        rule.restart();
        QVERIFY(!rule.blamesConfiguration());
    }

    void programThatExitsByItselfIsNotRestarted()
    {
        RestartRule rule = started();
        rule.stop();
        QVERIFY(!rule.restarts());
    }

    void programThatIsStoppedForAChangeStartsAgainOnce()
    {
        RestartRule rule = started();
        rule.restart();
        rule.stop();
        QVERIFY(rule.restarts());
        rule.programStarted();
        rule.stop();
        QVERIFY(!rule.restarts());
    }

    void signalToExitCancelsARestart()
    {
        for (const auto signal : {&RestartRule::askedToExit, &RestartRule::cancelRestart}) {
            RestartRule rule = started();
            rule.restart();
            (rule.*signal)();
            rule.stop();
            QVERIFY(!rule.restarts());
        }
    }

    void programThatWasAskedToExitIsNotBlamedUntilItsNextChange()
    {
        RestartRule rule = started();
        rule.askedToExit();
        QVERIFY(rule.isRunning());
        QVERIFY(!rule.blamesConfiguration());
        rule.configurationChanged();
        QVERIFY(rule.blamesConfiguration());
    }

    void programThatHasOutlivedASignalToExitCanBeRestarted()
    {
        RestartRule rule = started();
        rule.askedToExit();
        rule.restart();
        QVERIFY(rule.restarts());
        rule.programStarted();
        QVERIFY(rule.blamesConfiguration());
    }
};

QTEST_APPLESS_MAIN(RestartRuleTest)

} // namespace tst_restartrule

#include "tst_restartrule.moc"
