// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/refreshbatcher.h"

#include <QTest>

namespace tst_refreshbatcher
{

using namespace nesoi;
using namespace std::chrono_literals;

namespace
{

constexpr RefreshBatcher::Settings settings{.maxDelay = 10ms, .gap = 2ms, .minBatch = 4, .pause = 100ms};
const RefreshBatcher::Time start{1h};

/// Returns a RefreshBatcher after a write at this time.
RefreshBatcher batcherAfterWrite(RefreshBatcher::Time written)
{
    RefreshBatcher batcher(settings);
    batcher.written(written);
    return batcher;
}

} // namespace

class TestRefreshBatcher : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aLoneRefreshIsWrittenAtOnce()
    {
        RefreshBatcher batcher = batcherAfterWrite(start);
        QVERIFY(!batcher.add(start + 10ms));
        QVERIFY(!batcher.due());
    }

    void oneSoonAfterAWriteWaitsForOthers()
    {
        RefreshBatcher batcher = batcherAfterWrite(start);
        QVERIFY(batcher.add(start + 1ms));
        QVERIFY(batcher.due() == start + 3ms);
        QVERIFY(batcher.add(start + 2ms));
        QVERIFY(batcher.due() == start + 4ms);
    }

    void noneWaitsForLongerThanTheLongest()
    {
        RefreshBatcher batcher = batcherAfterWrite(start);
        for (auto at = start + 1ms; at < start + 10ms; at += 1ms)
            QVERIFY(batcher.add(at));
        QVERIFY(batcher.due() == start + 10ms);
        QVERIFY(batcher.add(start + 10ms)); // The Writer is about to write, so it is included.
    }

    void whereManyComeTheyGoOnWaiting()
    {
        RefreshBatcher batcher = batcherAfterWrite(start);
        for (int i = 0; i < 4; ++i)
            QVERIFY(batcher.add(start + 1ms));
        batcher.take(start + 3ms);
        QVERIFY(!batcher.due());
        batcher.written(start + 4ms);
        QVERIFY(batcher.add(start + 5ms));
    }

    void whereFewComeNoneWaitsForAWhile()
    {
        RefreshBatcher batcher = batcherAfterWrite(start);
        for (int i = 0; i < 3; ++i)
            QVERIFY(batcher.add(start + 1ms));
        batcher.take(start + 3ms);
        batcher.written(start + 102ms);
        QVERIFY(!batcher.add(start + 102ms));
        QVERIFY(batcher.add(start + 103ms));
    }

    void beingTakenAlongBeforeTheirTimeSaysNothing()
    {
        RefreshBatcher batcher = batcherAfterWrite(start);
        QVERIFY(batcher.add(start + 1ms));
        batcher.take(start + 2ms); // Another write came.
        batcher.written(start + 3ms);
        QVERIFY(batcher.add(start + 4ms));
    }
};

QTEST_APPLESS_MAIN(TestRefreshBatcher)

} // namespace tst_refreshbatcher

#include "tst_refreshbatcher.moc"
