// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/diskspeed.h"

#include <QTest>

#include <initializer_list>

namespace tst_diskspeed
{

using namespace nesoi;

namespace
{

/// Returns a disk after a slow commit, and after probes that took these times.
DiskSpeed afterProbes(std::initializer_list<MonotonicMs> durations)
{
    DiskSpeed speed;
    speed.noteCommit(3000, 0);
    for (const MonotonicMs duration : durations)
        speed.noteProbe(duration, speed.nextProbe().value() + duration);
    return speed;
}

} // namespace

class TestDiskSpeed : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aFastDiskIsNotProbed()
    {
        DiskSpeed speed;
        speed.noteCommit(499, 0);
        QVERIFY(!speed.nextProbe());
        QVERIFY(!afterProbes({5}).nextProbe());
    }

    void largeCommitsNeitherCountNorDelayTheProbe()
    {
        DiskSpeed speed;
        for (MonotonicMs now = 0; now < 60'000; now += 3000)
            speed.noteCommit(3000, now);
        QVERIFY(!speed.isSlow());
        QCOMPARE(speed.nextProbe().value(), 1000);
    }

    void threeSlowProbesInARowMakeADiskSlow()
    {
        QVERIFY(!afterProbes({500, 500, 499}).isSlow());
        QVERIFY(afterProbes({500, 500, 500}).isSlow());
    }

    void aSlowDiskMustBeClearlyFastForAMinute()
    {
        QVERIFY(afterProbes({500, 500, 500, 5, 5, 5, 5, 5, 250, 5}).isSlow());
        const DiskSpeed recovered = afterProbes({500, 500, 500, 5, 5, 5, 5, 5, 5});
        QVERIFY(!recovered.isSlow());
        QVERIFY(!recovered.nextProbe());
    }
};

QTEST_APPLESS_MAIN(TestDiskSpeed)

} // namespace tst_diskspeed

#include "tst_diskspeed.moc"
