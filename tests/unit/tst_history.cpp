// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "needs.h"
#include "storage/history.h"

#include <QTest>

#include <algorithm>

namespace tst_history
{

using namespace nesoi;

namespace
{

constexpr qint64 rowBytes = 500;

/// A history as the data file keeps it.
struct Rows {
    /// Adds rows of this resource and returns the last one.
    qint64 add(const QByteArray &path, int count = 1, qint64 bytes = rowBytes)
    {
        for (int i = 0; i < count; ++i)
            addVersion(path, quint64(sequence) + 1, bytes, Record::Kind::Value);
        return sequence;
    }

    /// Adds the last text of a resource that is deleted, and returns its row.
    qint64 addDeleted(const QByteArray &path, qint64 bytes = rowBytes, Record::Kind tombstone = Record::Kind::Tombstone)
    {
        return addVersion(path, quint64(sequence) + 1, bytes, tombstone);
    }

    qint64 addVersion(const QByteArray &path, quint64 time, qint64 bytes, Record::Kind currentKind)
    {
        const ResourcePath parsed = *ResourcePath::parse(path);
        const QExplicitlySharedDataPointer record(Record::create(parsed, {time}, {1}, Record::Kind::Value, "{}\n"));
        const RecordPointer current(Record::create(parsed, HybridTime::max, {1}, currentKind, {}));
        record->sequence = quint64(++sequence);
        history.add(*record, bytes, *current);
        prune();
        return sequence;
    }

    void prune()
    {
        while (history.hasExcess(budget)) {
            const std::vector<qint64> rows = history.excess(budget, 2048);
            deleted.insert(deleted.end(), rows.begin(), rows.end());
            history.removeExcess(rows.size());
        }
    }

    [[nodiscard]] bool isDeleted(qint64 row) const { return std::ranges::find(deleted, row) != deleted.end(); }

    History history;
    qint64 budget = 100 * rowBytes;
    qint64 sequence = 0;
    std::vector<qint64> deleted; ///< In their order.
};

} // namespace

/// Tests which rows of the history are deleted first.
class TestHistory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nothingIsDeletedWithinTheBudget()
    {
        Rows rows;
        rows.add("/app/a", 100);
        QVERIFY(rows.deleted.empty());
        QCOMPARE(rows.history.rows(), 100);
        QCOMPARE(rows.history.bytes(), rows.budget);
    }

    void whatWasReplacedFirstIsDeletedFirst()
    {
        Rows rows;
        for (int i = 0; i < 150; ++i)
            rows.add("/app/" + QByteArray::number(i));
        QVERIFY(rows.deleted.size() >= 50);
        QVERIFY(std::ranges::is_sorted(rows.deleted));
        QVERIFY(rows.history.bytes() <= rows.budget);
        QCOMPARE(rows.history.rows() + qsizetype(rows.deleted.size()), 150);
    }

    void hostsMakeSpaceForOthers()
    {
        Rows rows;
        const qint64 application = rows.add("/app/a");
        const qint64 host = rows.add("/srv/s/one");
        for (int i = 0; i < 1000; ++i)
            rows.add("/srv/s/" + QByteArray::number(i));
        QVERIFY(rows.isDeleted(host));
        QVERIFY(!rows.isDeleted(application));
    }

    void rolloutsMakeSpaceForTheirApplication()
    {
        Rows rows;
        const qint64 first = rows.add("/app/a");
        for (int i = 0; i < 80; ++i) {
            rows.add("/app/a/rollout", 4);
            rows.add("/app/" + QByteArray::number(i % 2) + "/rollout");
            rows.add("/app/a", i % 4 == 0 ? 1 : 0);
        }
        QVERIFY(!rows.deleted.empty());
        QVERIFY(!rows.isDeleted(first));
    }

    void aResourceBeyondItsLimitsMakesSpaceForOthers_data()
    {
        QTest::addColumn<qint64>("bytes");
        QTest::newRow("many versions") << qint64(1);
        QTest::newRow("large versions") << 10 * rowBytes;
    }
    void aResourceBeyondItsLimitsMakesSpaceForOthers()
    {
        QFETCH(const qint64, bytes);
        Rows rows;
        const qint64 application = rows.add("/app/a");
        const qint64 host = rows.add("/srv/s/one");
        const qint64 last = rows.add("/app/busy", int(3 * rows.budget / bytes), bytes);
        QVERIFY(!rows.deleted.empty());
        QVERIFY(!rows.isDeleted(application) && !rows.isDeleted(host) && !rows.isDeleted(last));
    }

    void aMillionChangesAndManyHostsSpareAnotherApplication()
    {
        NEEDS("long");
        Rows rows;
        rows.budget = 64 * 1024 * 1024;
        const qint64 last = rows.add("/app/quiet", 50);
        rows.add("/app/busy", 1'000'000);
        for (int i = 0; i < 100'000; ++i)
            rows.add("/srv/jobs/" + QByteArray::number(i), 2);
        QVERIFY(rows.deleted.size() > 500'000);
        QVERIFY(std::ranges::none_of(rows.deleted, [last](qint64 row) { return row <= last; }));
    }

    void anApplicationAndItsHooksSpareTheHistoryOfOthers_data()
    {
        QTest::addColumn<bool>("deletes");
        QTest::newRow("replaced hooks") << false;
        QTest::newRow("deleted hooks") << true;
    }
    void anApplicationAndItsHooksSpareTheHistoryOfOthers()
    {
        QFETCH(const bool, deletes);
        Rows rows;
        rows.budget = 64 * 1024 * 1024;
        for (int i = 0; i < 1000; ++i)
            rows.add("/app/" + QByteArray::number(i), 4, 10'000);
        const qint64 others = rows.add("/srv/s/host");
        for (int i = 0; i < 900; ++i) {
            if (deletes)
                rows.addDeleted("/app/x/web-hooks/" + QByteArray::number(i), 1'000'000);
            else
                rows.add("/app/x/web-hooks/" + QByteArray::number(i % 8), 1, 1'000'000);
        }
        QVERIFY(rows.deleted.size() > 800);
        QVERIFY(std::ranges::min(rows.deleted) > others);
    }

    void theLastTextOfADeletedResourceIsKeptLongest()
    {
        Rows rows;
        const qint64 older = rows.add("/app/deleted");
        const qint64 last = rows.addDeleted("/app/deleted", 10 * rowBytes);
        const qint64 reaped = rows.addDeleted("/srv/s/reaped", rowBytes, Record::Kind::ShortLivedTombstone);
        for (int i = 0; i < 1000; ++i)
            rows.add("/app/" + QByteArray::number(i));
        QVERIFY(rows.isDeleted(older) && rows.isDeleted(reaped));
        QVERIFY(!rows.isDeleted(last));
    }

    void theOldestVersionIsDeletedFirstEvenIfItArrivedLast()
    {
        Rows rows;
        for (const quint64 time : {30U, 40U, 10U, 20U})
            rows.addVersion("/app/a", time, rowBytes, Record::Kind::Tombstone);
        QCOMPARE(rows.history.excess(0, 4), (std::vector<qint64>{3, 4, 1, 2}));
    }

    void rowsThatAreRemovedOtherwiseDoNotCount()
    {
        Rows rows;
        rows.add("/app/a", 10);
        QCOMPARE(rows.history.remove({2, 3, 11}), 2);
        QCOMPARE(rows.history.rows(), 8);
        QCOMPARE(rows.history.bytes(), 8 * rowBytes);
    }

    void rowsStayUntilTheyAreDeleted()
    {
        Rows rows;
        rows.add("/app/a", 10);
        const std::vector<qint64> excess = rows.history.excess(0, 4);
        QCOMPARE(excess, (std::vector<qint64>{1, 2, 3, 4}));
        QCOMPARE(rows.history.excess(0, 4), excess); // Deleting them has failed.
        QCOMPARE(rows.history.rows(), 10);
        rows.history.removeExcess(4);
        QCOMPARE(rows.history.excess(0, 100), (std::vector<qint64>{5, 6, 7, 8, 9, 10}));
    }
};

QTEST_APPLESS_MAIN(TestHistory)

} // namespace tst_history

#include "tst_history.moc"
