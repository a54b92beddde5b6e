// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "live/eventbuffer.h"

#include <QTest>

#include <thread>

namespace tst_eventbuffer
{

using namespace nesoi;

namespace
{

/// changedAt: 0 if the record is more than a refresh.
RecordPointer record(QByteArrayView path, quint64 time, const QByteArray &filling = {}, quint64 changedAt = 0)
{
    const QByteArray text
        = "{\n  \"a\": \"" + filling + "\",\n  \"updated_at\": \"" + HybridTime{time}.toUpdatedAt() + "\"\n}\n";
    return RecordPointer(
        Record::create(*ResourcePath::parse(path), {time}, NodeId{1}, Record::Kind::Value, text, {changedAt}));
}

RecordPointer tombstone(QByteArrayView path, quint64 time)
{
    return RecordPointer(Record::create(*ResourcePath::parse(path), {time}, NodeId{1}, Record::Kind::Tombstone, {}));
}

/// Returns the commit that a Writer would report for these records, one after the other in an empty store.
Commit commitOf(const std::vector<RecordPointer> &records)
{
    Store store;
    Commit commit;
    for (const RecordPointer &each : records)
        commit.changes.push_back(store.apply(each));
    return commit;
}

QByteArray kinds(const EventBuffer::Events &events)
{
    QByteArrayList list;
    for (const LiveEvent &event : events.events)
        list.push_back(toText(event.kind).toByteArray() + (event.isRefresh ? "(refresh)" : ""));
    return list.join(' ');
}

} // namespace

class TestEventBuffer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aNewBufferIsEmptyAndMissesNothing()
    {
        const EventBuffer buffer("run");
        QCOMPARE(buffer.run(), QByteArray("run"));
        QCOMPARE(buffer.last(), quint64(0));
        QVERIFY(buffer.since(0).events.empty());
        QVERIFY(!buffer.since(0).missed);
    }

    void eventsAreNumberedFrom1WithoutGaps()
    {
        EventBuffer buffer("run");
        buffer.committed(commitOf({record("/app/a", 1), record("/app/b", 2)}));
        buffer.committed(commitOf({record("/app/c", 3)}));
        QCOMPARE(buffer.last(), quint64(3));
        const EventBuffer::Events events = buffer.since(0);
        QCOMPARE(events.events.size(), size_t(3));
        for (quint64 i = 0; i < 3; ++i)
            QCOMPARE(events.events[i].number, i + 1);
        QCOMPARE(buffer.since(2).events.front().record->pathText(), QByteArray("/app/c"));
        QVERIFY(buffer.since(3).events.empty());
    }

    void kindsAreAsClientsSeeThem()
    {
        EventBuffer buffer("run");
        buffer.committed(commitOf({record("/app/a", 1), record("/app/a", 2), record("/app/a", 3, "other"),
                                   tombstone("/app/a", 4), record("/app/a", 5)}));
        QCOMPARE(kinds(buffer.since(0)), QByteArray("created replaced replaced deleted created"));
        QVERIFY(buffer.since(3, 1).events.front().record->isTombstone());
    }

    void aHostThatHasNotChangedIsRefreshed()
    {
        EventBuffer buffer("run");
        buffer.committed(commitOf({record("/srv/dm/one", 1), record("/srv/dm/one", 2, {}, 1),
                                   record("/srv/dm/one", 3, "x"), record("/srv/dm/one", 4, "x", 3)}));
        QCOMPARE(kinds(buffer.since(0)), QByteArray("created replaced(refresh) replaced replaced(refresh)"));
    }

    void invisibleChangesAreNoEvents()
    {
        EventBuffer buffer("run");
        buffer.committed(commitOf({tombstone("/app/a", 1), tombstone("/app/a", 2)})); // There was nothing to delete.
        buffer.committed(commitOf({record("/app/b", 9), record("/app/b", 8)})); // Stale.
        QCOMPARE(kinds(buffer.since(0)), QByteArray("created"));
    }

    void deathsAndRevivalsAreReported()
    {
        EventBuffer buffer("run");
        const RecordPointer one = record("/srv/dm/one", 1);
        buffer.committed(commitOf({one}));
        buffer.committed({.expired = {one}});
        Commit back = commitOf({record("/srv/dm/one", 1), record("/srv/dm/other", 1), record("/srv/dm/one", 2),
                                record("/srv/dm/one", 3, {}, 2)});
        back.changes.erase(back.changes.begin());
        back.revived = {back.changes.at(1).after};
        buffer.committed(back);
        QCOMPARE(kinds(buffer.since(0)), QByteArray("created expired created revived replaced(refresh)"));
        QVERIFY(buffer.since(1, 1).events.front().record == one);
        QCOMPARE(buffer.since(3, 1).events.front().record->time.ticks, quint64(2));
        Commit late = commitOf({record("/srv/dm/one", 4), record("/srv/dm/one", 5, {}, 4)}); // The first was too old.
        late.revived = {late.changes.at(1).after};
        buffer.committed(late);
        QCOMPARE(kinds(buffer.since(5)), QByteArray("created revived"));
    }

    void noMoreComeAtOnceThanAskedFor()
    {
        EventBuffer buffer("run");
        for (quint64 i = 1; i <= 10; ++i)
            buffer.committed(commitOf({record("/app/a", i)}));
        const EventBuffer::Events events = buffer.since(3, 4);
        QCOMPARE(events.events.size(), size_t(4));
        QCOMPARE(events.events.front().number, quint64(4));
        QCOMPARE(events.events.back().number, quint64(7));
        QVERIFY(!events.missed);
    }

    void readersThatAreTooFarBehindMissEvents()
    {
        EventBuffer buffer("run", 4);
        for (quint64 i = 1; i <= 10; ++i)
            buffer.committed(commitOf({record("/app/a", i)}));
        QVERIFY(!buffer.since(6).missed); // 7 is the oldest.
        QCOMPARE(buffer.since(6).events.size(), size_t(4));
        QVERIFY(buffer.since(5).missed);
        QCOMPARE(buffer.since(0).events.front().number, quint64(7));
        QVERIFY(buffer.since(0).missed);
    }

    void aNumberThatThereWasNotYetHasMissedAll()
    {
        EventBuffer buffer("run");
        buffer.committed(commitOf({record("/app/a", 1)}));
        QVERIFY(buffer.since(2).missed);
        QVERIFY(buffer.since(2).events.empty());
    }

    void theTextsThatItKeepsAreBounded()
    {
        EventBuffer buffer("run", 1000, 10'000);
        for (quint64 i = 1; i <= 20; ++i)
            buffer.committed(commitOf({record("/app/a", i, QByteArray(3000, 'x'))}));
        QCOMPARE(buffer.since(0).events.size(), size_t(3));
        buffer.committed(commitOf({record("/app/a", 21, QByteArray(50'000, 'x'))}));
        QCOMPARE(buffer.since(20).events.size(), size_t(1)); // The newest event is always there, whatever its size.
        QVERIFY(buffer.since(19).missed);
        buffer.committed(commitOf({record("/app/b", 22)}));
        buffer.committed(commitOf({record("/app/b", 23)}));
        QCOMPARE(buffer.since(0).events.size(), size_t(2));
    }

    void onlyThoseWhoWantAreWoken()
    {
        EventBuffer buffer("run");
        std::atomic<bool> wants = false;
        std::atomic<bool> others = true;
        int woken = 0;
        int othersWoken = 0;
        buffer.addReader(wants, [&] { ++woken; });
        buffer.addReader(others, [&] { ++othersWoken; });
        buffer.committed(commitOf({record("/app/a", 1)}));
        QCOMPARE(woken, 0);
        QCOMPARE(othersWoken, 1);
        wants = true;
        buffer.committed(commitOf({record("/app/a", 2), record("/app/a", 3)}));
        QCOMPARE(woken, 1); // Once per commit.
        buffer.committed(commitOf({tombstone("/app/b", 1)}));
        buffer.committed({});
        QCOMPARE(woken, 1); // There were no new events.
        wants = false;
        buffer.committed(commitOf({record("/app/a", 4)}));
        QCOMPARE(woken, 1);
    }

    void refreshesNeitherDisplaceChangesNorWakeOtherReaders()
    {
        using enum EventBuffer::Refreshes;
        EventBuffer buffer("run", 2);
        const std::atomic<bool> wants = true;
        int woken = 0;
        int wokenByAll = 0;
        buffer.addReader(wants, [&] { ++woken; });
        buffer.addReader(
            wants, [&] { ++wokenByAll; }, Included);
        const RecordPointer host = record("/srv/dm/one", 1);
        buffer.committed(commitOf({host}));
        for (int i = 0; i < 5; ++i)
            buffer.committed({.changes = {{Change::Kind::Replaced, host, host}}});
        QCOMPARE(woken, 1);
        QCOMPARE(wokenByAll, 6);
        const EventBuffer::Events changes = buffer.since(0, 10, LeftOut);
        QCOMPARE(kinds(changes), QByteArray("created"));
        QVERIFY(!changes.missed);
        QCOMPARE(changes.position, quint64(6));
        const EventBuffer::Events all = buffer.since(0, 2, Included);
        QCOMPARE(kinds(all), QByteArray("created replaced(refresh)"));
        QVERIFY(all.missed && !all.missedChanges);
        QCOMPARE(all.position, quint64(5));
    }

    void aReaderFindsWhatItIsWokenFor()
    {
        EventBuffer buffer("run");
        const std::atomic<bool> wants = true;
        quint64 found = 0;
        buffer.addReader(wants, [&] { found = buffer.last(); }); // It can also read the buffer in its callback.
        buffer.committed(commitOf({record("/app/a", 1), record("/app/a", 2)}));
        QCOMPARE(found, quint64(2));
    }

    void readersOnOtherThreadsMissNothing()
    {
        EventBuffer buffer("run");
        constexpr quint64 all = 5000;
        std::thread writer([&] {
            for (quint64 i = 1; i <= all; ++i)
                buffer.committed(commitOf({record("/app/a", i)}));
        });
        quint64 last = 0;
        bool inOrder = true;
        while (last < all && inOrder) {
            for (const LiveEvent &event : buffer.since(last, 100).events)
                inOrder = inOrder && event.number == ++last;
        }
        writer.join();
        QVERIFY(inOrder);
        QCOMPARE(last, all);
    }
};

QTEST_APPLESS_MAIN(TestEventBuffer)

} // namespace tst_eventbuffer

#include "tst_eventbuffer.moc"
