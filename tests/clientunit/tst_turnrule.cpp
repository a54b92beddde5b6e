// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/ledger/turnrule.h"

#include <QTest>

#include <chrono>

namespace tst_turnrule
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;

class TurnRuleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aTimerGetsALatecomerPastABatchThatNeverEnds()
    {
        const TurnPlace place{.timeout = 10s, .bake = 5s, .batchesAhead = 2};
        TurnRule rule;
        rule.observe(place, true, {});
        std::chrono::seconds time = 1h; // The link was down until then.
        for (; rule.state() == LateState::Waiting && time < 2h; ++time)
            rule.observe(place, true, TurnRule::Time(time));
        QCOMPARE((time - 1h).count(), 61);
    }
};

QTEST_APPLESS_MAIN(TurnRuleTest)

} // namespace tst_turnrule

#include "tst_turnrule.moc"
