// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/canonicaljson.h"
#include "store/batch.h"
#include "store/floors.h"

#include <QTest>

#include <functional>
#include <memory>
#include <tuple>

namespace tst_floors
{

using namespace nesoi;

namespace
{

constexpr qint64 second = 1'000'000;
constexpr qint64 minute = 60 * second;
constexpr qint64 hour = 60 * minute;

ResourcePath pathOf(char host)
{
    return *ResourcePath::parse(QByteArray("/srv/shop/") + host);
}

/// A leader with a floor of 50%. Each host has one letter as its name.
class Node
{
public:
    explicit Node(QByteArrayView hosts)
    {
        setFloor("50%");
        revive(hosts);
    }

    void setFloor(const QByteArray &floor)
    {
        write(*ResourcePath::parse("/policies/keep"), R"("covers": "/srv/s*", "floor": )" + jsonString(floor));
    }
    void revive(QByteArrayView hosts)
    {
        for (const char host : hosts)
            write(pathOf(host), R"("endpoints": {})");
    }
    /// late: how long the node does not look.
    void kill(QByteArrayView hosts, qint64 late = 0)
    {
        for (const char host : hosts)
            write(pathOf(host), R"("endpoints": {}, "ttl": 1, "reap": 3600)");
        pass(2 * second + late);
    }
    void remove(QByteArrayView hosts)
    {
        for (const char host : hosts)
            apply({.operation = WriteRequest::Operation::Delete, .document = {pathOf(host), {}}});
    }
    /// Writes a host of any service. more: further fields.
    void place(const QByteArray &host, const QByteArray &endpoint, const QByteArray &more = {})
    {
        write(*ResourcePath::parse(host), R"("endpoints": {"a": )" + jsonString(endpoint) + '}' + more);
    }
    void erase(const QByteArray &path)
    {
        apply({.operation = WriteRequest::Operation::Delete, .document = {*ResourcePath::parse(path), {}}});
    }
    void report(QByteArrayView hosts, const QByteArray &members = R"("detail": "HTTP 500")")
    {
        for (const char host : hosts)
            write(pathOf(host).part(ResourceKind::Health), members);
    }
    void setToken(const QByteArray &expires)
    {
        write(*ResourcePath::parse("/tokens/web"),
              R"("name": "web", "allow": {"/": "write"}, "expires": )" + jsonString(expires));
    }
    void disable(char host) { write(pathOf(host).part(ResourceKind::Maintenance), R"("reason": "")"); }

    void pass(qint64 time)
    {
        now += time;
        for (const RecordPointer &host : index.expire(now))
            floors->note(*host);
        std::ignore = floors->settle({now, now});
        for (WriteRequest &request : floors->dueWrites({now, now}))
            apply(std::move(request));
    }

    void restart()
    {
        index = {};
        for (const RecordPointer &host : store.liveRecords(ResourceKind::Host))
            index.put(host, host->time.toMicroseconds(), now);
        floors = std::make_unique<Floors>(store, index);
        pass(0);
    }

    [[nodiscard]] QByteArray held() const
    {
        QByteArray names;
        for (const RecordPointer &host : index.dead())
            names.append(index.isHeld(host->path()) ? host->name() : QByteArrayView());
        return names;
    }

    qint64 now = 1'800'000'000 * second;
    Store store;
    ExpiryIndex index;
    std::unique_ptr<Floors> floors = std::make_unique<Floors>(store, index);

private:
    void write(const ResourcePath &path, const QByteArray &members)
    {
        apply({.document = printDocument(path, *parseCanonicalObject(QByteArray('{' + members + '}'), 4)),
               .client = "web"});
    }
    void apply(WriteRequest request)
    {
        Batch batch({.store = store,
                     .clock = m_clock,
                     .now = now,
                     .author = {1},
                     .maxStorage = 1 << 30,
                     .acceptsTokens = true});
        const RecordPointer record = batch.decide(request).record;
        store.apply(record);
        if (record->pathKind() == ResourceKind::Host)
            index.put(record, now, now);
        floors->note(*record);
        std::ignore = floors->settle({now, now});
    }

    HybridClock m_clock;
};

} // namespace

class TestFloors : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyRecentAndLaterHostsAreHeld()
    {
        Node node("abcdef");
        node.kill("a");
        node.pass(10 * second);
        node.kill("b");
        node.pass(290 * second);
        node.kill("c");
        QCOMPARE(node.held(), "");
        node.kill("d");
        QCOMPARE(node.held(), "bcd");
        node.pass(hour);
        node.kill("ef");
        QCOMPARE(node.held(), "bcdef");
        node.revive("bc");
        node.restart();
        QCOMPARE(node.held(), "def");
        node.revive("x");
        QCOMPARE(node.held(), "");
    }

    void deletedAndDisabledHostsCountOnNeitherSide()
    {
        Node node("abcdefg");
        node.kill("abc");
        node.disable('d');
        QCOMPARE(node.held(), "");
        node.remove("ef");
        QCOMPARE(node.held(), "abc");
        node.disable('a');
        QCOMPARE(node.held(), "bc");
        node.remove("b");
        QCOMPARE(node.held(), "");
    }

    void anEndedHoldDoesNotReturnWhenAnInstanceRestarts()
    {
        Node node("ab");
        node.kill("ab");
        node.pass(10 * minute);
        node.revive("xy");
        node.pass(minute);
        node.remove("x");
        QCOMPARE(node.held(), "");
        node.restart();
        QCOMPARE(node.held(), "");
        QVERIFY(!node.floors->isBusy());
    }

    void heldHostsAreReapedOnlyAfterADay()
    {
        Node node("ab");
        node.kill("ab");
        node.pass(24 * hour - minute);
        node.restart();
        QCOMPARE(node.held(), "ab");
        QCOMPARE(node.index.toBeReaped(node.now).size(), 0);
        node.pass(minute);
        QCOMPARE(node.held(), "");
        QCOMPARE(node.index.toBeReaped(node.now).size(), 2);
    }

    void hostsThatDieLateAreHeldAlsoAfterARestart()
    {
        Node node("abc");
        node.kill("a");
        node.pass(10 * minute);
        node.kill("bc", hour);
        QCOMPARE(node.held(), "bc");
        node.restart();
        QCOMPARE(node.held(), "bc");
    }

    void aChangedPolicyCountsAtOnce()
    {
        Node node("abcd");
        node.kill("ab");
        node.setFloor("51%");
        QCOMPARE(node.held(), "ab");
        node.setFloor("0%");
        QCOMPARE(node.held(), "");
        node.setFloor("100%");
        QCOMPARE(node.held(), "ab");
    }

    void failingHostsAreHeldOnlyBelowHalfTheFloor()
    {
        Node node("abcde");
        node.kill("abc");
        node.report("ab");
        QCOMPARE(node.held(), "c");
        node.report("c");
        node.pass(10 * minute);
        node.restart();
        QCOMPARE(node.held(), "");
        node.kill("d");
        QCOMPARE(node.held(), "abcd");
        node.revive("a");
        QCOMPARE(node.held(), "d");
        node.report("b", R"("nesoi_state": "stopped")");
        node.report("c", R"("nesoi_state": "stopped", "nesoi_unplanned": true)");
        QCOMPARE(node.held(), "bd");
    }

    void hostsWithExpiredTokensCountForADay()
    {
        Node node("abcdx");
        node.kill("x");
        node.pass(10 * minute);
        node.setToken("2027-01-15 08:05:00");
        for (const char *host : {"a", "b", "c"}) {
            QCOMPARE(node.held(), "");
            node.kill(host);
            node.pass(6 * minute);
        }
        QCOMPARE(node.held(), "abc");
        node.restart();
        QCOMPARE(node.held(), "abc");
        node.pass(24 * hour - 15 * minute);
        QCOMPARE(node.held(), "bc");
        node.pass(10 * minute);
        QCOMPARE(node.held(), "");
    }

    void aHostIsReleasedIfAnotherServiceTakesItsAddress_data()
    {
        QTest::addColumn<QString>("endpoint");
        QTest::addColumn<QString>("other");
        QTest::addColumn<bool>("isReleased");
        const auto row = [](const char *endpoint, const char *other, bool isReleased) {
            QTest::newRow(other) << QString::fromLatin1(endpoint) << QString::fromLatin1(other) << isReleased;
        };
        row("http://10.0.0.1/shop", "10.0.0.1:80", true);
        row("[fd00:0::1]:80", "[FD00::1]:80", true);
        row("web1:80", "WEB1:80", true);
        row("10.0.0.1:80", "10.0.0.1:81", false);
        for (const char *own : {"127.0.0.2:80", "[::1]:80", "[::ffff:127.0.0.1]:80", "localhost:80", "10.0.0.1"})
            row(own, own, false);
    }

    void aHostIsReleasedIfAnotherServiceTakesItsAddress()
    {
        QFETCH(const QString, endpoint);
        QFETCH(const QString, other);
        QFETCH(const bool, isReleased);
        for (const bool isDuringHold : {false, true}) {
            Node node("abc");
            node.place("/srv/mail/m", "10.9.9.9:80");
            node.place("/srv/shop/a", endpoint.toLatin1(), R"(, "ttl": 1)");
            node.kill(isDuringHold ? "b" : "");
            node.place("/srv/mail/m", other.toLatin1());
            node.kill(isDuringHold ? "" : "b");
            QCOMPARE(node.held(), isReleased ? "b" : "ab");
            node.erase("/srv/mail/m");
            node.restart();
            QCOMPARE(node.held(), isReleased ? "b" : "ab");
        }
    }

    void anAddressThatWasSharedBeforeReleasesNothing()
    {
        Node node("");
        node.place("/srv/mail/m", "10.0.0.1:80");
        node.place("/srv/shop/a", "10.0.0.1:80", R"(, "ttl": 1)");
        node.pass(minute);
        node.erase("/srv/mail/m");
        node.place("/srv/mail/m", "10.0.0.1:80", R"(, "zone": 1)");
        node.restart();
        QCOMPARE(node.held(), "a");
        node.erase("/srv/mail/m");
        node.pass(hour);
        node.place("/srv/mail/m", "10.0.0.1:80");
        node.pass(second);
        QCOMPARE(node.held(), "");
    }

    void aHistoryThatArrivesLateCorrectsAHold()
    {
        Node earlier("a");
        earlier.place("/srv/mail/m", "10.0.0.2:80");
        Node node("");
        node.pass(second);
        node.place("/srv/shop/b", "10.0.0.2:80", R"(, "ttl": 1)");
        node.pass(minute);
        node.place("/srv/mail/m", "10.0.0.2:80", R"(, "zone": 1)");
        node.kill("a");
        QCOMPARE(node.held(), ""); // The host a seems to be in a crash loop, and the address of b seems taken.
        for (const RecordPointer &old : earlier.store.liveRecords(ResourceKind::Host))
            node.store.apply(old);
        node.pass(second);
        QCOMPARE(node.held(), "ab");
    }

    void aCrashLoopDoesNotBreakTheFloor()
    {
        Node node("abc");
        for (int i = 0; i < 20'000; ++i) {
            node.place("/srv/shop/pod" + QByteArray::number(i), "", R"(, "ttl": 1)");
            node.pass(second / 100);
        }
        node.pass(2 * second);
        QCOMPARE(node.held(), "");
        node.restart();
        QCOMPARE(node.held(), "");
    }

    void aCrashLoopAddsNothingToAHold()
    {
        Node node("abcdef");
        node.kill("abcdef");
        node.pass(second);
        node.kill("x");
        node.kill("y");
        QCOMPARE(node.held(), "abcdef");
        node.revive("uvw");
        QCOMPARE(node.held(), "");
    }

    void aRestartBringsBackDeadHostsOnlyIfNoneIsAlive()
    {
        Node node("abcd");
        node.kill("ab");
        node.report("cd", R"("nesoi_state": "restarting")");
        node.remove("c");
        QCOMPARE(node.held(), "");
        node.restart();
        QCOMPARE(node.held(), "");
        node.remove("d");
        QCOMPARE(node.held(), "ab");
        node.revive("cd");
        node.pass(minute);
        node.kill("c");
        QCOMPARE(node.held(), "abc");
    }

    void aMassExpiryIsAFewChanges()
    {
        constexpr qint64 hosts = 10'000;
        constexpr qint64 step = 1000;
        Node node("a");
        for (qint64 i = 0; i < hosts; ++i) {
            const ResourcePath path = *ResourcePath::parse("/srv/shop/h" + QByteArray::number(i));
            const RecordPointer host(Record::create(path, {1}, {1}, Record::Kind::Value, "{\n  \"ttl\": 1\n}\n"));
            node.index.put(host, i * step - second, -second);
        }
        QList<qint64> changes;
        for (qint64 now = 0; node.index.deadCount() < hosts; now += step) {
            const auto died = node.index.expire(now, 1000, std::bind_front(&Floors::endOfPause, node.floors.get()));
            node.floors->pauseAfter(died, now);
            if (!died.empty())
                changes.append(now);
        }
        QCOMPARE(changes.first(), 0);
        QVERIFY(changes.size() <= 8);
        QVERIFY(changes.last() <= hosts * step + 5 * second);
    }
};

QTEST_GUILESS_MAIN(TestFloors)

} // namespace tst_floors

#include "tst_floors.moc"
