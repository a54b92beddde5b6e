// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/streams/rolloutwaits.h"
#include "rollout/rolloutparts.h"
#include "rolloutnode.h"

#include <QTest>

#include <functional>
#include <set>

namespace tst_largerollouts
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

QByteArray hostNumber(size_t number)
{
    return "/srv/web/h" + QByteArray::number(quint64(number)).rightJustified(5, '0');
}

/// A leader whose rollout has just begun. It has one step.
struct LargeFleet : Node {
    explicit LargeFleet(size_t size)
    {
        write({.document = application("1")});
        for (size_t number = 0; number < size; ++number)
            heartbeat(hostNumber(number), "old", ", 'nesoi_rollout': 1, 'nesoi_turns': 1");
        start(application("2"), {.steps = "100%"});
    }

    RecordPointer giveTurns(size_t count, RolloutTurns::Phase phase = RolloutTurns::Phase::Trying)
    {
        const RolloutTurns turns{rollout().version().toStdString(), phase, 1, count};
        return write({.document = printTurns(record()->path(), turns)}).record;
    }
};

} // namespace

class LargeRolloutsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void batchConcernsOnlyTheLongPollsOfItsHosts()
    {
        LargeFleet fleet(20);
        const RolloutParts parts(fleet.store);
        RolloutWaits waits(std::bind_front(&RolloutParts::hostsBetween, &parts));
        for (size_t number = 0; number < 20; ++number)
            waits.add(number, {.path = shop, .rolloutHost = hostNumber(number)});
        const auto concerned = [&waits](const RecordPointer &record) {
            std::set<quint64> tokens;
            waits.findConcerned(record, tokens);
            return tokens;
        };
        QCOMPARE(concerned(fleet.record()).size(), 20U);
        QCOMPARE(concerned(fleet.giveTurns(2)).size(), 20U);
        QVERIFY(concerned(fleet.giveTurns(4)) == std::set<quint64>({2, 3}));
        waits.remove(4, {.path = shop, .rolloutHost = hostNumber(4)});
        QVERIFY(concerned(fleet.giveTurns(6)) == std::set<quint64>({5}));
        QCOMPARE(concerned(fleet.giveTurns(7, RolloutTurns::Phase::Returning)).size(), 19U);
        QVERIFY(concerned(fleet.store.find(pathOf(hostNumber(1)))).empty());
    }

    void rolloutIsParsedOnceForAllHostsAndBatches()
    {
        LargeFleet fleet(3);
        const RolloutParts parts(fleet.store);
        const auto first = parts.find(fleet.record()->path(), hostNumber(0));
        QVERIFY(first && !first->part.mayTry);
        fleet.giveTurns(2);
        const auto later = parts.find(fleet.record()->path(), hostNumber(1));
        QVERIFY(later && later->part.mayTry && later->candidate == first->candidate);
    }

    void leaderReadsALargeFleetInPortionsAndLessOften()
    {
        LargeFleet fleet(WatchedHost::maxFirstReadings + 1);
        const RolloutDriver::Progress first = fleet.advance();
        QVERIFY(first.moves.empty());
        QVERIFY(first.pause >= 5 * RolloutDriver::interval);
        const RolloutDriver::Progress next = fleet.advance();
        QCOMPARE(next.moves.size(), 1U);
        QCOMPARE(next.moves.front().toTurns.value_or(RolloutTurns()).count, WatchedHost::maxFirstReadings / 4);
    }
};

QTEST_APPLESS_MAIN(LargeRolloutsTest)

} // namespace tst_largerollouts

#include "tst_largerollouts.moc"
