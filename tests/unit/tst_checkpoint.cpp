// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/checkpoint.h"

#include <QTest>

namespace tst_checkpoint
{

using namespace nesoi;

namespace
{

constexpr NodeId self{1};

ResourcePath hookAt(int number)
{
    return *ResourcePath::fromRecordText("/app/shop/web-hooks/" + QByteArray::number(number));
}

Checkpoint checkpointOf(int hook, quint64 time, NodeId leader = self)
{
    return {.hook = hookAt(hook), .registration = {}, .time = {time}, .leader = leader};
}

Member memberOf(quint64 id, int priority = 0, MemberState state = MemberState::Alive, quint64 generation = 1)
{
    Member member;
    member.id = {id};
    member.address.port = 6553;
    member.priority = priority;
    member.state = state;
    member.generation = generation;
    return member;
}

std::vector<quint64> idsOf(const std::vector<Member> &members)
{
    std::vector<quint64> ids;
    for (const Member &member : members)
        ids.push_back(member.id.value);
    return ids;
}

} // namespace

class TestCheckpoint : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // ---- Checkpoints

    void theLatestCheckpointOfAHookCounts()
    {
        Checkpoints checkpoints;
        QVERIFY(checkpoints.merge(checkpointOf(1, 5)));
        QVERIFY(!checkpoints.merge(checkpointOf(1, 5)));
        QVERIFY(!checkpoints.merge(checkpointOf(1, 4)));
        QVERIFY(checkpoints.merge(checkpointOf(1, 6)));
        QCOMPARE(checkpoints.find(hookAt(1))->time.ticks, 6U);
        QCOMPARE(checkpoints.since(0).size(), 1U);
        QVERIFY(!checkpoints.find(hookAt(2)));
    }

    void aLeadersNextCheckpointIsLaterAlsoIfItsClockWasSetBack()
    {
        const Checkpoint first = checkpointOf(1, 100, {1});
        Checkpoint second = checkpointOf(1, 5, {2});
        second.succeed(first);
        second.time = {5}; // With another clock than the first.
        Checkpoint third = checkpointOf(1, 6, {1});
        third.succeed(second);
        QVERIFY(third.includes(first) && third.includes(second) && !second.includes(third));
    }

    void whoseLeadersDidNotKnowOfEachOtherIsNotAccepted()
    {
        const auto accepted = [](Checkpoint checkpoint, const std::optional<Checkpoint> &last = {}) {
            checkpoint.isAccepted = true;
            if (last)
                checkpoint.succeed(*last);
            return checkpoint;
        };
        const Checkpoint first = accepted(checkpointOf(1, 1, {1}));
        const Checkpoint second = accepted(checkpointOf(1, 9, {2}), first); // With a clock that is ahead.
        const Checkpoint third = accepted(checkpointOf(1, 5, {3}), first);
        QVERIFY(second.includes(first) && third.includes(first) && !second.includes(third) && !third.includes(second));
        Checkpoints one;
        Checkpoints another;
        for (const Checkpoint &checkpoint : {first, second, third, first})
            one.merge(checkpoint);
        for (const Checkpoint &checkpoint : {third, first, second, third})
            another.merge(checkpoint);
        QVERIFY(!one.find(hookAt(1))->isAccepted);
        QVERIFY(!another.find(hookAt(1))->isAccepted);
        QVERIFY(!one.merge(*another.find(hookAt(1))));

        const Checkpoint next = accepted(checkpointOf(1, 2, {2}), *one.find(hookAt(1)));
        QVERIFY(another.merge(next));
        QCOMPARE(*another.find(hookAt(1)), next);
    }

    void manyLeadersLeaveShortCheckpoints()
    {
        Checkpoint last = checkpointOf(1, 1, {1});
        const Checkpoint first = last;
        for (quint64 leader = 2; leader < 40; ++leader) {
            Checkpoint next = checkpointOf(1, leader, {leader});
            next.succeed(last);
            last = next;
        }
        QCOMPARE(last.others.size(), Checkpoint::maxOthers);
        QVERIFY(last.includes(first));
        QCOMPARE(parseLeaderTimes(toText(last.others)), last.others);
        QVERIFY(!parseLeaderTimes("00"));
        QVERIFY(!parseLeaderTimes(QByteArray(32, 'x')));
    }

    void whatChangedSinceARevisionIsKnown()
    {
        Checkpoints checkpoints;
        checkpoints.merge(checkpointOf(1, 5));
        checkpoints.merge(checkpointOf(2, 5));
        const quint64 revision = checkpoints.revision();
        QVERIFY(checkpoints.since(revision).empty());
        checkpoints.merge(checkpointOf(3, 5));
        checkpoints.merge(checkpointOf(1, 6));
        QCOMPARE(checkpoints.since(revision), (std::vector{checkpointOf(3, 5), checkpointOf(1, 6)}));
        checkpoints.remove(hookAt(3));
        checkpoints.remove(hookAt(3));
        QCOMPARE(checkpoints.since(0), (std::vector{checkpointOf(2, 5), checkpointOf(1, 6)}));
    }

    // ---- CheckpointSchedule

    void theNextLeadersComeFirst()
    {
        const auto others = CheckpointSchedule::liveOthers(
            {memberOf(1), memberOf(2), memberOf(3, 0, MemberState::Dead), memberOf(4, 5), memberOf(5)}, self);
        QCOMPARE(idsOf(others), (std::vector<quint64>{4, 2, 5}));
    }

    void aLeaderTellsTheNextTwoLeadersWhatIsNew()
    {
        CheckpointSchedule schedule;
        Checkpoints checkpoints;
        const std::vector others{memberOf(2), memberOf(3), memberOf(4)};
        QVERIFY(schedule.transfers(checkpoints, others, self, self).empty());
        checkpoints.merge(checkpointOf(1, 5, {9}));
        const auto first = schedule.transfers(checkpoints, others, self, self);
        QCOMPARE(first.size(), 2U);
        QCOMPARE(first[1].to.id.value, 3U);
        QCOMPARE(first[1].checkpoints, std::vector{checkpointOf(1, 5, {9})});

        checkpoints.merge(checkpointOf(2, 5));
        QVERIFY(schedule.transfers(checkpoints, others, self, self).empty()); // One at a time.
        QVERIFY(schedule.isSending());
        schedule.ended(first[0], true);
        schedule.ended(first[1], false);
        QVERIFY(!schedule.isSending());
        const auto second = schedule.transfers(checkpoints, others, self, self);
        QCOMPARE(second.size(), 2U);
        QCOMPARE(second[0].checkpoints, std::vector{checkpointOf(2, 5)});
        QCOMPARE(second[1].checkpoints.size(), 2U); // It missed the first.
    }

    void othersTellTheLeaderWhatTheyKnow()
    {
        CheckpointSchedule schedule;
        Checkpoints checkpoints;
        const std::vector others{memberOf(2), memberOf(3), memberOf(4)};
        checkpoints.merge(checkpointOf(1, 5, {9})); // Of another leader.
        QVERIFY(schedule.transfers(checkpoints, others, self, {}).empty()); // There is no leader.
        const auto transfers = schedule.transfers(checkpoints, others, self, {4});
        QCOMPARE(transfers.size(), 1U);
        QCOMPARE(transfers[0].to.id.value, 4U);
        QCOMPARE(transfers[0].checkpoints, std::vector{checkpointOf(1, 5, {9})});
        schedule.ended(transfers[0], true);
        QVERIFY(schedule.transfers(checkpoints, others, self, {4}).empty());
    }

    void aMemberThatMayBeAnotherIsToldEverything()
    {
        CheckpointSchedule schedule;
        Checkpoints checkpoints;
        checkpoints.merge(checkpointOf(1, 5));
        const auto tells = [&](const Member &leader) {
            const auto transfers = schedule.transfers(checkpoints, {leader}, self, leader.id);
            for (const auto &transfer : transfers)
                schedule.ended(transfer, true);
            return !transfers.empty();
        };
        Member member = memberOf(2);
        QVERIFY(tells(member));
        QVERIFY(!tells(member));
        ++member.generation; // It has restarted.
        QVERIFY(tells(member));
        ++member.address.port; // It has a copy of the other one's data file.
        QVERIFY(tells(member));
        QVERIFY(!tells(member));
    }

    void manyCheckpointsGoInParts()
    {
        CheckpointSchedule schedule;
        Checkpoints checkpoints;
        constexpr int count = int(CheckpointSchedule::maxTransfer) + 1;
        for (int i = 0; i < count; ++i)
            checkpoints.merge(checkpointOf(i, 5));
        const auto first = schedule.transfers(checkpoints, {memberOf(2)}, self, self);
        QCOMPARE(first.at(0).checkpoints.size(), CheckpointSchedule::maxTransfer);
        schedule.ended(first[0], true);
        const auto second = schedule.transfers(checkpoints, {memberOf(2)}, self, self);
        QCOMPARE(second.at(0).checkpoints, std::vector{checkpointOf(count - 1, 5)});
        schedule.ended(second[0], true);
        QVERIFY(schedule.transfers(checkpoints, {memberOf(2)}, self, self).empty());
    }

    void checkpointsAreKeptOnceASecondAtMost()
    {
        CheckpointSchedule schedule;
        Checkpoints checkpoints;
        checkpoints.merge(checkpointOf(1, 5));
        QCOMPARE(schedule.toKeepInTime(checkpoints, 5000).size(), 1U);
        QVERIFY(schedule.toKeepInTime(checkpoints, 9000).empty());
        checkpoints.merge(checkpointOf(2, 5));
        QCOMPARE(schedule.toKeepInTime(checkpoints, 9000).size(), 1U);
        checkpoints.merge(checkpointOf(2, 6));
        QVERIFY(schedule.toKeepInTime(checkpoints, 9999).empty());
        const auto kept = schedule.toKeepInTime(checkpoints, 10'000);
        QCOMPARE(kept.size(), 1U);
        QCOMPARE(kept[0].time.ticks, 6U);
        QVERIFY(kept[0].includes(checkpointOf(2, 6)));
    }

    void checkpointsForNotificationsAreKeptAtOnce()
    {
        CheckpointSchedule schedule;
        Checkpoints checkpoints;
        checkpoints.merge(checkpointOf(1, 5));
        QCOMPARE(schedule.toKeep(checkpoints).size(), 1U);
        checkpoints.merge(checkpointOf(2, 5));
        QCOMPARE(schedule.toKeep(checkpoints).size(), 1U);
        QVERIFY(schedule.toKeep(checkpoints).empty());
        schedule.keepFailed();
        QCOMPARE(schedule.toKeep(checkpoints).size(), 2U);
    }

    // ---- subjectState()

    void theStateDiffersAfterChangesAndDeathsButNotAfterRefreshes()
    {
        Store store;
        const auto write = [&store](const QByteArray &path, quint64 time, quint64 changedAt = 0) {
            RecordPointer record(Record::create(*ResourcePath::fromRecordText(path), {time}, {7}, Record::Kind::Value,
                                                "{}", {changedAt}));
            store.apply(record);
            return record;
        };
        const ResourcePath web = *ResourcePath::parse("/srv/web");
        QCOMPARE(subjectState(store, web, {}), 0U);
        const RecordPointer host = write("/srv/web/h1", 1);
        const RecordPointer other = write("/srv/web2/h1", 1);
        const quint64 alive = subjectState(store, web, {});
        const quint64 dead = subjectState(store, web, std::vector{host});
        QVERIFY(alive != 0 && dead != alive);
        QCOMPARE(subjectState(store, web, std::vector{other}), alive);
        QCOMPARE(subjectState(store, web, std::vector{other, host}), dead);

        const RecordPointer refreshed = write("/srv/web/h1", 2, 1);
        QCOMPARE(subjectState(store, web, {}), alive);
        QCOMPARE(subjectState(store, web, std::vector{refreshed}), dead);
        write("/srv/web/h1", 3);
        QVERIFY(subjectState(store, web, {}) != alive);
    }
};

QTEST_APPLESS_MAIN(TestCheckpoint)

} // namespace tst_checkpoint

#include "tst_checkpoint.moc"
