// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/arrivalhorizon.h"

#include <QTest>

#include <functional>
#include <vector>

namespace tst_arrivalhorizon
{

using namespace nesoi;

class TestArrivalHorizon : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_markers.clear(); }

    void advancesToWhenTheMarkerWasSent()
    {
        qint64 now = 100;
        ArrivalHorizon horizon([&now] { return now; }, {queue(), queue()});
        now = 200;
        horizon.advance();
        now = 300;
        horizon.advance();
        QCOMPARE(m_markers.size(), size_t(1));
        leaveQueue();
        QCOMPARE(horizon.untilUs(), 100);
        leaveQueue();
        QCOMPARE(horizon.untilUs(), 200);
        horizon.advance();
        leaveQueue();
        leaveQueue();
        QCOMPARE(horizon.untilUs(), 300);
    }

    void aStuckQueueHoldsItForALimitedTime()
    {
        qint64 now = 0;
        ArrivalHorizon horizon([&now] { return now; }, {queue()});
        horizon.advance();
        now = ArrivalHorizon::maxLagUs + 7;
        QCOMPARE(horizon.untilUs(), 7);
    }

private:
    [[nodiscard]] ArrivalHorizon::Queue queue()
    {
        return [this](const std::function<void()> &done) { m_markers.push_back(done); };
    }
    void leaveQueue()
    {
        const std::function<void()> done = m_markers.back();
        m_markers.pop_back();
        done();
    }

    std::vector<std::function<void()>> m_markers;
};

QTEST_APPLESS_MAIN(TestArrivalHorizon)

} // namespace tst_arrivalhorizon

#include "tst_arrivalhorizon.moc"
