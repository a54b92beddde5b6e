// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/rolloutrecord.h"
#include "common/api/rollouts/rolloutrisks.h"
#include "rollout/rolloutreport.h"

#include <QTest>

#include <set>
#include <string>
#include <vector>

namespace tst_rolloutreport
{

using namespace nesoi;
using namespace nesoi::client;

namespace
{

/// Returns a rollout in the second of three steps. fields: further ones, each followed by a comma.
RolloutRecord inSecondStep(const std::string &state, const std::string &fields)
{
    const std::string steps = R"([["/srv/shop/a"], ["/srv/shop/b", "/srv/shop/c", "/srv/shop/d"], ["/srv/shop/e"]])";
    return RolloutRecord::parse('{' + fields + R"("version": "v2", "step": 2, "state": ")" + state + R"(", "steps": )"
                                + steps + '}')
        .value_or(RolloutRecord());
}

/// Returns the warnings of a running rollout, one in each line.
QString warningsWith(const std::string &fields)
{
    const RolloutRecord record = inSecondStep("running", fields);
    QString lines;
    for (const ApiWarning &warning : warnOfPlan(record))
        lines += QString::fromStdString(warning.text + '\n');
    return lines;
}

} // namespace

class RolloutReportTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aRolloutWithTurnsGetsNoWarning()
    {
        QCOMPARE(warningsWith(R"("max_unavailable": "25%", "turns_step": 2,)"), QString());
    }

    void itWarnsOfTheOldRulesIfAnOldNodeWasThereAtTheStart() { QVERIFY(warningsWith("").contains(u"the old rules")); }

    void itWarnsOfTheOldRulesIfAnOldLeaderHasBegunAStep()
    {
        QVERIFY(warningsWith(R"("max_unavailable": "25%", "turns_step": 1,)").contains(u"the old rules"));
    }

    void itNamesTheInstancesThatTakeNoTurns()
    {
        const QString warnings = warningsWith(R"("max_unavailable": "1", "old_clients": ["/srv/shop/d"],)");
        QVERIFY(warnings.endsWith(u"Upgrade nesoi on d.\n"));
        QVERIFY(!warnings.contains(u"the old rules"));
    }

    void aStepLineContinuesWithTheCauseOfTheFailure()
    {
        const RolloutRecord record = inSecondStep(
            "taken-back", R"("failure": {"host": "/srv/shop/b", "cause": "template", "detail": "The template…"},)");
        QVERIFY(RolloutReport(record).stepLine(2).ends_with("b: its template cannot be rendered with the change."));
    }

    void aStepIsNotDoneIfAllItsHostsWereSkipped()
    {
        const auto firstLineWith = [](const std::string &fields) {
            return QString::fromStdString(RolloutReport(inSecondStep("running", fields)).stepLine(1));
        };
        QVERIFY(firstLineWith(R"("skipped": [{"host": "/srv/shop/a", "cause": "gone"}],)").endsWith(u" skipped."));
        QVERIFY(firstLineWith(R"("skipped": [{"host": "/srv/shop/b", "cause": "gone"}],)").endsWith(u" done."));
    }

    void hostsAreReachedAtTheirTurnOrElseWithTheirStep()
    {
        using Hosts = std::set<std::string>;
        const std::string turns = R"("max_unavailable": "1", "reached": 2,)";
        QCOMPARE(inSecondStep("aborted", turns).reached, (Hosts{"/srv/shop/a", "/srv/shop/b"}));
        QCOMPARE(inSecondStep("aborted", turns + R"("old_clients": ["/srv/shop/d", "/srv/shop/e"],)").reached,
                 (Hosts{"/srv/shop/a", "/srv/shop/b", "/srv/shop/d"}));
        QCOMPARE(inSecondStep("aborted", "").reached,
                 (Hosts{"/srv/shop/a", "/srv/shop/b", "/srv/shop/c", "/srv/shop/d"}));
    }
};

QTEST_APPLESS_MAIN(RolloutReportTest)

} // namespace tst_rolloutreport

#include "tst_rolloutreport.moc"
