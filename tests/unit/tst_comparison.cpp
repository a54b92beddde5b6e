// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/comparecodec.h"
#include "gossip/comparison.h"

#include <QRandomGenerator>
#include <QTest>

namespace tst_comparison
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr quint64 cluster = 5;

RecordPointer record(int number, quint64 time, const QByteArray &body = "{}\n"_ba)
{
    const auto kind = body.isEmpty() ? Record::Kind::Tombstone : Record::Kind::Value;
    return RecordPointer(
        Record::create(*ResourcePath::parse("/app/a" + QByteArray::number(number)), {time}, {1}, kind, body));
}

/// Compares and applies the received records. Returns the number of requests; 0 if the comparison failed.
int compare(Store &store, const Store &other, qint64 maxBytes = 10'000, std::set<quint16> parts = {})
{
    Comparison comparison(store, 0, std::move(parts));
    int requests = 0;
    while (const auto request = comparison.next()) {
        ++requests;
        const auto received = decodeCompareRequest(encode(*request, cluster), cluster);
        const CompareResponse response = respondToComparison(*received, other, maxBytes, 17);
        for (const RecordPointer &each : comparison.take(*decodeCompareResponse(encode(response, cluster), cluster)))
            store.apply(each);
    }
    return comparison.hasFailed() ? 0 : requests;
}

} // namespace

class TestComparison : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void equalStoresNeedOneRequest()
    {
        Store one;
        Store other;
        for (Store *store : {&one, &other})
            store->apply(record(1, 5));
        QCOMPARE(compare(one, other), 1);
    }

    void aFewDifferencesNeedTwoRequests()
    {
        Store one;
        Store other;
        for (int i = 0; i < 5000; ++i) {
            one.apply(record(i, 5));
            other.apply(record(i, i % 1000 == 0 ? 6 : 5));
        }
        QCOMPARE(compare(one, other), 2);
        QCOMPARE(one.fingerprint(0), other.fingerprint(0));
    }

    void bothSidesAgreeWhateverDiffers()
    {
        QRandomGenerator random(1);
        Store one;
        Store other;
        for (int i = 0; i < 20'000; ++i) {
            Store &store = random.bounded(2) ? one : other;
            store.apply(record(random.bounded(8000), random.bounded(100u) + 1,
                               random.bounded(4) ? QByteArray(random.bounded(50) + 1, 'x') : QByteArray()));
        }
        QVERIFY(compare(one, other, 3000) > 10);
        QVERIFY(compare(other, one, 3000) > 10);
        QCOMPARE(one.fingerprint(0), other.fingerprint(0));
    }

    void aRecordThatIsLargerThanAResponseComesAlone()
    {
        Store one;
        Store other;
        for (int i = 0; i < 10; ++i)
            other.apply(record(i, 5, QByteArray(2000, 'x')));
        QCOMPARE(compare(one, other, 100), 11);
        QCOMPARE(one.fingerprint(0), other.fingerprint(0));
    }

    void onlyTheNamedPartsAreCompared()
    {
        Store one;
        Store other;
        const RecordPointer wanted = record(1, 5);
        const RecordPointer another = record(2, 5);
        other.apply(wanted);
        other.apply(another);
        QCOMPARE(compare(one, other, 1000, {static_cast<quint16>(PartIndex::partOf(wanted->pathText()))}), 1);
        QVERIFY(one.find(wanted->path()));
        QVERIFY(!one.find(another->path()));
    }

    /// For example because this node has a deletion that is too old for comparisons.
    void recordsThatAreNotTakenDoNotMakeItEndless()
    {
        Store one;
        Store other;
        other.apply(record(1, 5, QByteArray(2000, 'x')));
        Comparison comparison(one, 0);
        int requests = 0;
        for (auto request = comparison.next(); request && requests < 10; request = comparison.next(), ++requests)
            (void)comparison.take(respondToComparison(*request, other, 100, 0));
        QVERIFY(requests < 10);
    }

    void aResponseWithoutProgressEndsIt()
    {
        Store one;
        Store other;
        other.apply(record(1, 5));
        Comparison comparison(one, 0);
        (void)comparison.take(respondToComparison(*comparison.next(), other, 100, 0));
        QVERIFY(comparison.next());
        (void)comparison.take({});
        QVERIFY(comparison.hasFailed());
        QVERIFY(!comparison.next());
    }

    void everyCutMessageIsRefused()
    {
        Store store;
        store.apply(record(1, 5));
        const CompareRequest request{
            .period = 3, .groups = {{1, 2}}, .parts = {{.number = 4095, .records = {1, 2}}, {.number = 0}}};
        const QByteArray bytes = encode(request, cluster);
        const QByteArray response
            = encode({.at = 5, .parts = {{3, {4, 5}}}, .completed = 2, .records = {record(1, 5)}}, cluster);
        QVERIFY(decodeCompareRequest(bytes, cluster));
        QVERIFY(decodeCompareResponse(response, cluster));
        QVERIFY(!decodeCompareRequest(bytes, cluster + 1));
        QVERIFY(!decodeCompareRequest(bytes + '\0', cluster));
        for (qsizetype size = 0; size < bytes.size(); ++size)
            QVERIFY(!decodeCompareRequest(bytes.first(size), cluster));
        for (qsizetype size = 0; size < response.size(); ++size)
            QVERIFY(!decodeCompareResponse(response.first(size), cluster));
    }
};

QTEST_APPLESS_MAIN(TestComparison)

} // namespace tst_comparison

#include "tst_comparison.moc"
