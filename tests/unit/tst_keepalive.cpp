// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/datagrampacker.h"
#include "gossip/wirecodec.h"
#include "resource/canonicaljson.h"
#include "store/batch.h"
#include "store/keepalive.h"

#include <QTest>

#include <limits>

namespace tst_keepalive
{

using namespace nesoi;

namespace
{

constexpr qint64 second = 1'000'000;
constexpr qint64 minute = 60 * second;
constexpr qint64 start = 1'782'000'000 * second;

ResourcePath hostPath(const QByteArray &name = "web1")
{
    return *ResourcePath::parse("/srv/shop/" + name);
}

/// A node with a store and no disk.
struct Node {
    explicit Node(quint64 id)
        : author{id << 48}
    {
    }

    RecordPointer write(WriteRequest request, qint64 now)
    {
        Batch batch({.store = store,
                     .clock = clock,
                     .now = now,
                     .author = author,
                     .maxStorage = std::numeric_limits<qint64>::max()});
        return store.apply(batch.decide(request).record).after;
    }

    RecordPointer put(qint64 now, const QByteArray &name = "web1", const QByteArray &more = {})
    {
        const QByteArray body = R"({"endpoints": {}, "ttl": 10, "name": )" + jsonString(name) + more + '}';
        return write({.document = *parseDocument(hostPath(name), body, {}), .asksForKeepAlives = true}, now);
    }

    /// Registers a host, and repeats that at `start`.
    RecordPointer begin(const QByteArray &name = "web1")
    {
        put(start - second, name);
        return put(start, name);
    }

    RecordPointer keep(const Record &last, qint64 now) { return *buffer.accept(last.path(), last.version(), now); }
    int refusal(const Record &last, qint64 now)
    {
        const auto outcome = buffer.accept(last.path(), last.version(), now);
        return outcome ? 0 : outcome.error().status;
    }

    NodeId author;
    Store store;
    HybridClock clock;
    KeepAliveBuffer buffer{store};
};

} // namespace

class TestKeepAlive : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aKeepAliveLooksLikeARefresh()
    {
        Node node(1);
        const RecordPointer put = node.begin();
        const RecordPointer kept = node.keep(*put, start + 3 * second);
        const HybridTime time = HybridTime::fromMicroseconds(start + 3 * second);
        QCOMPARE(kept->updatedAt().ticks, time.ticks);
        QCOMPARE(kept->body().toByteArray(),
                 put->body().toByteArray().replace(put->time.toUpdatedAt(), time.toUpdatedAt()));
        QVERIFY(entityTag(*kept) != entityTag(*put));
        QVERIFY(node.store.find(hostPath()) == kept);
        const Commit commit = node.buffer.take();
        QVERIFY(commit.changes.size() == 1 && isRefresh(commit.changes.front()));
        QVERIFY(commit.derived == std::vector{kept});
    }

    void theVersionAdvancesAlsoIfTheClockGoesBack()
    {
        Node node(1);
        const RecordPointer first = node.keep(*node.begin(), start + 3 * second);
        const RecordPointer next = node.keep(*first, start - minute);
        QVERIFY(next->version() > first->version() && next->updatedAt() > first->updatedAt());
        QVERIFY(node.put(start - minute)->updatedAt() > next->updatedAt());
    }

    void anotherNodeAcceptsATagThatItHasNotSeen()
    {
        Node one(1);
        Node other(2);
        const RecordPointer put = one.begin();
        other.store.apply(put);
        const RecordPointer first = one.keep(*put, start + 3 * second);
        QVERIFY(other.keep(*first, start + second)->version() > first->version());
        QCOMPARE(one.refusal(*put, start + 6 * second), 0); // The response was lost.
    }

    void aKeepAliveUndoesNoOtherWrite()
    {
        Node one(1);
        const RecordPointer put = one.begin();
        const RecordPointer kept = one.keep(*put, start + 9 * second);
        for (const bool deletes : {false, true}) {
            Node other(2);
            other.store.apply(put);
            const WriteRequest deletion{.operation = WriteRequest::Operation::Delete, .document = {hostPath(), {}}};
            // With a clock that is behind, the write is as early as it can be.
            const RecordPointer write = deletes ? other.write(deletion, start - minute)
                                                : other.put(start - minute, "web1", R"(, "weight": 2)");
            QVERIFY(supersedes(*write, *kept));
            QVERIFY(!KeepAlive::of(*kept).toRecord(other.store));
            QVERIFY(!other.buffer.merge(kept));
            QCOMPARE(other.refusal(*kept, start + 10 * second), deletes ? 404 : 412);
        }
    }

    void ofTwoWritesWithOneTimeTheLoserStaysTheLoser()
    {
        Node one(1);
        Node other(2);
        const RecordPointer loser = one.begin();
        const RecordPointer winner = other.begin();
        QCOMPARE(loser->time.ticks, winner->time.ticks);
        const RecordPointer kept = one.keep(*loser, start + 19 * minute);
        QVERIFY(supersedes(*winner, *kept));
        QVERIFY(!KeepAlive::of(*kept).toRecord(other.store));
        QCOMPARE(other.refusal(*kept, start + second), 412);
    }

    void onlyARecentRefreshAcceptsKeepAlives()
    {
        Node node(1);
        QCOMPARE(node.refusal(*node.put(start - second), start), 409);
        const RecordPointer put = node.put(start);
        QCOMPARE(node.refusal(*put, start + 20 * minute), 0);
        QCOMPARE(node.refusal(*put, start + 40 * minute), 409);
        // A crash may have lost later keep-alives, so the host has not expired for all this node knows.
        QVERIFY(node.put(start + 40 * minute)->isRefresh());
    }

    void anExpiredHostComesBackByAChange()
    {
        Node node(1);
        const RecordPointer kept = node.keep(*node.begin(), start + 3 * second);
        QVERIFY(node.store.apply(markExpired(*kept, start)).kind == Change::Kind::Completed);
        QCOMPARE(node.refusal(*kept, start + 20 * second), 409);
        QVERIFY(!node.put(start + 20 * second)->isRefresh());
    }

    void aLaterKeepAliveOfAnotherNodeReplacesTheMarkOnDisk()
    {
        Node one(1);
        Node other(2);
        const RecordPointer put = one.begin();
        other.store.apply(markExpired(*put, start + second));
        const RecordPointer kept = one.keep(*put, start + 3 * second);
        const RecordPointer received = KeepAlive::of(*kept).toRecord(other.store);
        QVERIFY(received && isKeptAlive(*received));
        QVERIFY(!other.buffer.merge(received));
    }

    void manyKeepAlivesShareADatagram()
    {
        constexpr qsizetype mtu = 1400;
        constexpr size_t hosts = 300;
        Node one(1);
        Node other(2);
        DatagramPacker packer({.header = {.kind = MessageKind::Push, .sender = {1}, .format = WireFormat::V3}}, 0, mtu,
                              100);
        for (size_t i = 0; i < hosts; ++i) {
            const RecordPointer put = one.begin("web" + QByteArray::number(i));
            other.store.apply(put);
            QVERIFY(packer.add(one.keep(*put, start + 3 * second)));
        }
        const std::vector<QByteArray> datagrams = packer.take();
        QVERIFY(datagrams.size() <= hosts / 30);
        for (const QByteArray &datagram : datagrams) {
            QVERIFY(datagram.size() <= mtu);
            const auto message = decode(datagram, 0);
            for (const KeepAlive &keepAlive : message->keepAlives) {
                const RecordPointer record = keepAlive.toRecord(other.store);
                QCOMPARE(record->body().toByteArray(), one.store.find(keepAlive.host)->body().toByteArray());
                QVERIFY(other.buffer.merge(record));
            }
        }
        QVERIFY(one.store.fingerprint(0) == other.store.fingerprint(0));
    }

    void aKeepAliveBeyondAllTimesIsIgnored()
    {
        Node node(1);
        KeepAlive keepAlive = KeepAlive::of(*node.begin());
        keepAlive.elapsedUs = std::numeric_limits<quint64>::max() / 4;
        QVERIFY(!keepAlive.toRecord(node.store));
    }
};

QTEST_APPLESS_MAIN(TestKeepAlive)

} // namespace tst_keepalive

#include "tst_keepalive.moc"
