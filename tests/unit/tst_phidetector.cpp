// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/clockfilter.h"
#include "gossip/phidetector.h"

#include <QTest>

#include <cmath>

namespace tst_phidetector
{

using namespace nesoi;

namespace
{

/// Returns a detector with this many heartbeats, one every gapMs, the last one at time 0.
PhiDetector heardEvery(MonotonicMs gapMs, int times)
{
    PhiDetector detector(PhiSettings(500), -gapMs * times);
    for (int i = times - 1; i >= 0; --i)
        detector.reportHeartbeat(-gapMs * i);
    return detector;
}

} // namespace

class TestPhiDetector : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void phiRisesWithSilence();
    void phiReachesAThresholdWhenItSaysSo();
    void deviationsAreThoseOfTheNormalDistribution();
    void aSteadyMemberIsHeldForDeadWithinTwoSeconds();
    void irregularHeartbeatsEarnPatience();
    void shorterGapsDoNotMakeItHasty();
    void itForgetsABadHour();
    void aPauseOfOurOwnIsExcused();
    void clockOffsetsComeFromTheShortestRoundTrip();
    void congestionMovesNoClockUnlessItLasts();
    void aClockThatWasSetIsMeasuredAgain();
    void impossibleRoundTripsAreIgnored();
};

void TestPhiDetector::phiRisesWithSilence()
{
    const PhiDetector detector = heardEvery(500, 100);
    QCOMPARE(detector.phi(0), 0.0);
    double last = 0;
    for (MonotonicMs silence = 400; silence <= 20'000; silence += 200) {
        QVERIFY(detector.phi(silence) >= last);
        last = detector.phi(silence);
    }
    QCOMPARE(last, 300.0);
}

void TestPhiDetector::phiReachesAThresholdWhenItSaysSo()
{
    const PhiDetector detector = heardEvery(600, 100);
    for (const double threshold : {1.0, 2.0, 8.0, 12.0}) {
        const MonotonicMs reached = detector.reaches(PhiDetector::deviations(threshold));
        QVERIFY(detector.phi(reached) >= threshold - 0.001);
        QVERIFY(detector.phi(reached - 2) < threshold);
    }
}

void TestPhiDetector::deviationsAreThoseOfTheNormalDistribution()
{
    QVERIFY(std::abs(PhiDetector::deviations(2) - 2.326) < 0.001);
    QVERIFY(std::abs(PhiDetector::deviations(8) - 5.612) < 0.001);
}

void TestPhiDetector::aSteadyMemberIsHeldForDeadWithinTwoSeconds()
{
    const PhiDetector detector = heardEvery(500, 1000);
    QVERIFY(detector.phi(1500) < 8);
    QVERIFY(detector.phi(2000) > 8);
}

void TestPhiDetector::irregularHeartbeatsEarnPatience()
{
    PhiDetector detector(PhiSettings(500), 0);
    for (MonotonicMs now = 0; now < 100'000; now += 2000) {
        detector.reportHeartbeat(now);
        detector.reportHeartbeat(now + 200);
    }
    const MonotonicMs last = 98'200;
    QVERIFY(detector.phi(last + 3000) < 8);
}

void TestPhiDetector::shorterGapsDoNotMakeItHasty()
{
    QVERIFY(heardEvery(50, 1000).phi(1500) < 8);
}

void TestPhiDetector::itForgetsABadHour()
{
    PhiDetector detector(PhiSettings(500), 0);
    MonotonicMs now = 0;
    for (int i = 0; i < 100; ++i)
        detector.reportHeartbeat(now += i % 2 == 0 ? 100 : 5000);
    for (int i = 0; i < 2000; ++i)
        detector.reportHeartbeat(now += 500);
    QVERIFY(detector.phi(now + 2300) > 8);
}

void TestPhiDetector::aPauseOfOurOwnIsExcused()
{
    PhiDetector detector = heardEvery(500, 100);
    detector.discountPause(60'000);
    QCOMPARE(detector.phi(60'000), 0.0);
}

void TestPhiDetector::clockOffsetsComeFromTheShortestRoundTrip()
{
    ClockFilter filter;
    QVERIFY(!filter.offsetUs());
    filter.add(1000, 91'000, 91'000, 101'000); // Round trip of 100 ms, most of it in one direction.
    filter.add(200'000, 203'500, 203'600, 201'100); // Round trip of 1 ms.
    QCOMPARE(*filter.offsetUs(), 3000);
    for (int i = 0; i < 8; ++i)
        filter.add(0, 5000, 5000, 2000);
    QCOMPARE(*filter.offsetUs(), 4000);
}

void TestPhiDetector::congestionMovesNoClockUnlessItLasts()
{
    constexpr qint64 oneSecond = 1'000'000;
    ClockFilter filter;
    filter.add(0, 500, 500, 1000);
    const auto delayRequests = [&filter](qint64 from) {
        for (qint64 now = from; now < from + 20 * oneSecond; now += oneSecond)
            filter.add(now - 2 * oneSecond, now, now, now);
    };
    delayRequests(3 * oneSecond);
    QCOMPARE(*filter.offsetUs(), 0);
    delayRequests(3600 * oneSecond);
    QCOMPARE(*filter.offsetUs(), oneSecond);
}

void TestPhiDetector::aClockThatWasSetIsMeasuredAgain()
{
    ClockFilter filter;
    filter.add(0, 3000, 3000, 1000);
    filter.add(0, 3'600'000'000, 3'600'000'000, 5000); // A longer round trip than before.
    QCOMPARE(*filter.offsetUs(), 3'599'997'500);
}

void TestPhiDetector::impossibleRoundTripsAreIgnored()
{
    ClockFilter filter;
    filter.add(1000, 0, 0, 500);
    filter.add(0, 0, 0, 60'000'000);
    QVERIFY(!filter.offsetUs());
}

QTEST_APPLESS_MAIN(TestPhiDetector)

} // namespace tst_phidetector

#include "tst_phidetector.moc"
