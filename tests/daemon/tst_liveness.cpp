// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/changefeed.h"
#include "live/expirythread.h"
#include "live/liveness.h"
#include "store/keepalive.h"
#include "writerfixture.h"

#include <QDir>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

namespace tst_liveness
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr qint64 second = 1'000'000;
constexpr qint64 hour = 3600 * second;
constexpr NodeId other{0xb0b};

std::atomic<qint64> wallTime; ///< The cluster's time. It changes only when a test sets it.

/// Returns a host that accepts keep-alives, and whose ttl is over.
RecordPointer overdueRefresh()
{
    const auto time = HybridTime::fromMicroseconds(wallTime - 20 * second);
    const QByteArray text = "{\n  \"ttl\": 10,\n  \"updated_at\": \"" + time.toUpdatedAt() + "\"\n}\n";
    return RecordPointer(Record::create(path("/srv/dm/one"), time, other, Record::Kind::Value, text, {1}, {}, time));
}

/// Records the commits, with two words per host: "created one", "refreshed one", "expired one", …
class Listener final : public CommitListener
{
public:
    void committed(const Commit &commit) override
    {
        const std::lock_guard lock(m_mutex);
        for (const Change &change : commit.changes) {
            const bool isBack = std::ranges::find(commit.revived, change.after) != commit.revived.end();
            note(isBack ? "revived" : kindOf(change), change.after->path());
        }
        for (const RecordPointer &record : commit.expired)
            note("expired", record->path());
    }
    [[nodiscard]] QByteArray told() const
    {
        const std::lock_guard lock(m_mutex);
        return m_told.join(", ");
    }

private:
    static QByteArray kindOf(const Change &change)
    {
        if (change.kind == Change::Kind::Created)
            return "created";
        if (change.kind == Change::Kind::Deleted)
            return "deleted";
        return isRefresh(change) ? "refreshed" : "replaced";
    }
    void note(const QByteArray &what, const ResourcePath &path)
    {
        m_told.push_back(what + ' ' + path.name().toByteArray());
    }

    mutable std::mutex m_mutex;
    QByteArrayList m_told;
};

/// A Writer, the Liveness of its hosts, and clocks that only tests change.
class Node : public Fixture
{
public:
    explicit Node(const SqliteLog::Settings &log)
        : Fixture(log)
        , liveness(store,
                   {.cluster = [] { return wallTime.load(); },
                    .steady = [this] { return steady.load(); },
                    .upSince = [this] { return upSince.load(); }},
                   {.isLeader = [this] { return askLeader(); },
                    .isHealthy = [this] { return isHealthy.load(); },
                    .write = [this](WriteRequest &&request) { std::ignore = writer->submit(std::move(request)); },
                    .noteTime = [this] { writer->noteTime(); }},
                   writer->savedRoster().expiredUntil(writer->notedTime()))
        , feed(liveness, {&listener})
        , expiry(feed, liveness)
    {
        setTime(wallTime);
        liveness.start([this] { expiry.wake(); });
        expiry.start();
        writer->start({&feed});
    }
    ~Node()
    {
        writer->stop();
        expiry.stop();
    }

    WriteOutcome putHost(const QByteArray &name, const QByteArray &life)
    {
        setTime(wallTime);
        return Fixture::putHost(name, life);
    }

    /// Merges a write of another node.
    void mergeHost(const QByteArray &name, const QByteArray &life, qint64 writtenAt)
    {
        const auto time = HybridTime::fromMicroseconds(writtenAt);
        const QByteArray text = "{\n  \"endpoints\": {},\n  \"name\": \"" + name + "\",\n  " + life
            + ",\n  \"updated_at\": \"" + time.toUpdatedAt() + "\"\n}\n";
        writer->merge({RecordPointer(Record::create(path("/srv/dm/" + name), time, other, Record::Kind::Value, text))});
    }

    /// Advances the time.
    void pass(qint64 microseconds)
    {
        wallTime += microseconds;
        setTime(wallTime);
        steady += microseconds;
        expiry.wake();
    }

    [[nodiscard]] bool isAlive(const QByteArray &name) const { return liveness.isAlive(path("/srv/dm/" + name)); }

    Listener listener;
    std::atomic<qint64> steady = 77 * hour;
    std::atomic<qint64> upSince = 77 * hour;
    std::atomic<bool> leads = false;
    std::atomic<bool> isHealthy = true;
    std::atomic<int> askedForLeader = 0;
    std::function<void()> beforeReaping; ///< Set before any host is due for deletion.

    Liveness liveness; ///< It needs all members above.
    ChangeFeed feed;
    ExpiryThread expiry; ///< Destroyed first, because its thread uses the others.

private:
    bool askLeader()
    {
        if (beforeReaping)
            beforeReaping();
        ++askedForLeader;
        return leads;
    }
};

} // namespace

class TestLiveness : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        const QString memory = u"/dev/shm"_s;
        m_folder.emplace((QFileInfo(memory).isWritable() ? memory : QDir::tempPath()) + u"/tst_liveness-XXXXXX"_s);
        QVERIFY(m_folder->isValid());
        m_log = {.file = m_folder->filePath(u"nesoi.db"_s)};
        wallTime = june2026;
    }
    void cleanup() { m_folder.reset(); }

    // ---- Death and return

    void aHostDiesWhenItsTtlIsOver()
    {
        Node node(m_log);
        node.putHost("one", "\"ttl\": 10");
        node.pass(10 * second - 1);
        QVERIFY(node.isAlive("one"));
        node.pass(1);
        QTRY_COMPARE(node.listener.told(), "created one, expired one"_ba);
        QVERIFY(!node.isAlive("one"));
        QVERIFY(node.store.find(path("/srv/dm/one"))); // It is unchanged.
    }

    void byTheMachinesClockAHostDiesBySomeMilliseconds()
    {
        Fixture fixture(m_log);
        Listener listener;
        const qint64 startedAt = steadyMicroseconds();
        Liveness liveness(fixture.store,
                          {.cluster = [] { return wallTime.load(); },
                           .steady = steadyMicroseconds,
                           .upSince = [startedAt] { return startedAt; }},
                          {.isLeader = [] { return false; },
                           .isHealthy = [] { return true; },
                           .write = [](WriteRequest &&) {},
                           .noteTime = [] {}},
                          0);
        ChangeFeed feed(liveness, {&listener});
        ExpiryThread expiry(feed, liveness);
        liveness.start([&expiry] { expiry.wake(); });
        expiry.start();
        fixture.writer->start({&feed});
        Document document
            = *parseDocument(path("/srv/dm/one"), "{\"name\": \"one\", \"endpoints\": {}, \"ttl\": 0.02}", {});
        std::ignore = fixture.writer->submit({WriteRequest::Operation::Put, std::move(document)});
        QTRY_COMPARE(listener.told(), "created one, expired one"_ba);
        fixture.writer->stop();
    }

    void hostsWithoutTtlAndUnknownOnesAreAlive()
    {
        Node node(m_log);
        node.put("/srv/dm/one");
        node.put("/app/dm");
        QCOMPARE(node.liveness.watched(), 0);
        node.pass(1000 * hour);
        QVERIFY(node.isAlive("one"));
        QVERIFY(node.isAlive("missing"));
    }

    void theyExpireInTheOrderOfTheirDeaths()
    {
        Node node(m_log);
        node.putHost("c", "\"ttl\": 30");
        node.putHost("a", "\"ttl\": 10");
        node.putHost("b", "\"ttl\": 20");
        node.pass(60 * second);
        QTRY_COMPARE(node.listener.told(), "created c, created a, created b, expired a, expired b, expired c"_ba);
    }

    void aHostIsRevivedOnceByARefresh()
    {
        Node node(m_log);
        node.putHost("one", "\"ttl\": 10");
        node.pass(20 * second);
        QTRY_VERIFY(!node.isAlive("one"));
        node.putHost("one", "\"ttl\": 10");
        QVERIFY(node.isAlive("one"));
        node.putHost("one", "\"ttl\": 10");
        QCOMPARE(node.listener.told(), "created one, expired one, revived one, refreshed one"_ba);
        node.pass(10 * second);
        QTRY_COMPARE(node.listener.told(), "created one, expired one, revived one, refreshed one, expired one"_ba);
    }

    void aHostThatCameBackElsewhereAndDiedAgainIsReported()
    {
        Node node(m_log);
        node.putHost("one", "\"ttl\": 10");
        const qint64 born = wallTime;
        node.pass(30 * second);
        QTRY_COMPARE(node.listener.told(), "created one, expired one"_ba);
        node.mergeHost("one", "\"ttl\": 10", born + 15 * second);
        QTRY_COMPARE(node.listener.told(), "created one, expired one, replaced one, expired one"_ba);
        QVERIFY(!node.isAlive("one"));
    }

    void aNewHostThatIsMarkedExpiredIsNeverAlive()
    {
        Node node(m_log);
        node.liveness.missedRefreshes(); // So only the commit itself can report the death.
        node.writer->merge({markExpired(*overdueRefresh(), 0)});
        QTRY_COMPARE(node.listener.told(), "created one, expired one"_ba);
        QVERIFY(!node.isAlive("one"));
    }

    void aMarkCountsIfItsHostIsInTheSameCommit()
    {
        Node node(m_log);
        node.writer->merge({overdueRefresh(), markExpired(*overdueRefresh(), 0)});
        QTRY_COMPARE(node.listener.told(), "created one, expired one"_ba);
    }

    void aDeletedHostDoesNotDie()
    {
        Node node(m_log);
        node.putHost("one", "\"ttl\": 10");
        node.putHost("two", "\"ttl\": 10");
        node.write(Node::Operation::Delete, "/srv/dm/one");
        QCOMPARE(node.liveness.watched(), 1);
        node.pass(20 * second);
        QTRY_COMPARE(node.listener.told(), "created one, created two, deleted one, expired two"_ba);
    }

    void afterMissedRefreshesNoHostDiesForAWhile_data()
    {
        QTest::addColumn<bool>("wasPaused");
        QTest::newRow("paused") << true;
        QTest::newRow("the disk took no writes") << false;
    }
    void afterMissedRefreshesNoHostDiesForAWhile()
    {
        QFETCH(const bool, wasPaused);
        Node node(m_log);
        node.leads = true;
        node.putHost("refreshed", "\"ttl\": 10, \"reap\": 1");
        node.putHost("dead", "\"ttl\": 10");
        if (wasPaused)
            node.liveness.missedRefreshes();
        else
            node.isHealthy = false;
        const auto look = [&node] { std::ignore = node.feed.processExpirations(); };
        node.steady += Liveness::recoveryUs - 1;
        look();
        if (!wasPaused) {
            node.steady += 20 * second;
            look();
            QVERIFY(node.isAlive("refreshed"));
            node.isHealthy = true;
        } else {
            node.liveness.missedRefreshes();
            node.steady += Liveness::recoveryUs - 1;
            look();
        }
        QVERIFY(node.isAlive("refreshed") && node.isAlive("dead"));
        node.putHost("refreshed", "\"ttl\": 10, \"reap\": 1");
        node.steady += Liveness::recoveryUs;
        node.expiry.wake();
        QTRY_VERIFY(node.listener.told().endsWith("expired dead"));
        QVERIFY(!node.listener.told().contains("expired refreshed"));
        QVERIFY(node.isAlive("refreshed"));
    }

    void allDeadHostsAreKnown()
    {
        Node node(m_log);
        node.putHost("one", "\"ttl\": 10");
        node.putHost("lives", "\"ttl\": 100");
        QVERIFY(node.liveness.dead().empty());
        node.pass(60 * second);
        QTRY_COMPARE(node.liveness.dead().size(), size_t(1));
        QVERIFY(node.liveness.dead().front() == node.store.find(path("/srv/dm/one")));
        QCOMPARE(node.liveness.now(), wallTime.load());
    }

    // ---- Clocks

    void aJumpOfTheClustersTimeKillsNoHost_data()
    {
        QTest::addColumn<qint64>("by");
        QTest::newRow("forward") << hour;
        QTest::newRow("back") << -hour;
    }
    void aJumpOfTheClustersTimeKillsNoHost()
    {
        QFETCH(const qint64, by);
        Node node(m_log);
        node.putHost("one", "\"ttl\": 10");
        node.putHost("sooner", "\"ttl\": 5");
        wallTime += by;
        node.pass(5 * second); // One dies in time,
        QTRY_COMPARE(node.listener.told(), "created one, created sooner, expired sooner"_ba);
        QVERIFY(node.isAlive("one"));
        node.pass(5 * second - 2); // and the other too.
        QVERIFY(node.isAlive("one"));
        node.pass(2);
        QTRY_VERIFY(!node.isAlive("one"));
    }

    void settingTheClustersTimeBackRevivesNoHost()
    {
        Node node(m_log);
        node.putHost("one", "\"ttl\": 10");
        node.pass(60 * second);
        QTRY_VERIFY(!node.isAlive("one"));
        wallTime -= hour;
        node.putHost("sentinel", "\"ttl\": 1");
        node.pass(2 * second);
        QTRY_VERIFY(!node.isAlive("sentinel"));
        QVERIFY(!node.isAlive("one"));
    }

    void aHostsAgeIsComputedWhenItsRecordArrives_data()
    {
        QTest::addColumn<qint64>("age");
        QTest::addColumn<qint64>("diesAfter");
        QTest::newRow("at once") << qint64(0) << 10 * second;
        QTest::newRow("late") << 4 * second << 6 * second;
        QTest::newRow("the writer's clock is ahead") << -hour << 10 * second;
    }
    void aHostsAgeIsComputedWhenItsRecordArrives()
    {
        QFETCH(const qint64, age);
        QFETCH(const qint64, diesAfter);
        Node node(m_log);
        node.upSince = 0; // For a long time.
        std::ignore = node.feed.processExpirations(); // Reads that before the record arrives.
        node.mergeHost("one", "\"ttl\": 10", wallTime - age);
        QTRY_COMPARE(node.listener.told(), "created one"_ba);
        wallTime -= 20 * second; // It no longer counts.
        node.steady += diesAfter - second;
        std::ignore = node.feed.processExpirations();
        QVERIFY(node.isAlive("one"));
        node.pass(second);
        QTRY_COMPARE(node.listener.told(), "created one, expired one"_ba);
    }

    // ---- Restart

    void aDeadHostStaysDeadAndIsReportedOnce()
    {
        {
            Node node(m_log);
            node.putHost("dead", "\"ttl\": 10");
            node.putHost("alive", "\"ttl\": 30");
            node.pass(20 * second);
            QTRY_COMPARE(node.listener.told(), "created dead, created alive, expired dead"_ba);
        }
        Node again(m_log);
        QVERIFY(!again.isAlive("dead"));
        QVERIFY(again.isAlive("alive"));
        QCOMPARE(again.liveness.watched(), 2);
        again.putHost("dead", "\"ttl\": 10");
        QCOMPARE(again.listener.told(), "revived dead"_ba);
    }

    void aDeadHostStaysDeadIfTheClockWasCorrectedDuringItsTtl()
    {
        {
            Node node(m_log);
            node.mergeHost("dead", "\"ttl\": 10", wallTime);
            QTRY_COMPARE(node.listener.told(), "created dead"_ba);
            wallTime -= second / 20;
            node.pass(10 * second);
            QTRY_COMPARE(node.listener.told(), "created dead, expired dead"_ba);
        }
        wallTime += hour;
        QVERIFY(!Node(m_log).isAlive("dead"));
    }

    void aHostThatDiedJustBeforeACutStaysDead()
    {
        {
            Node node(m_log);
            node.mergeHost("dead", "\"ttl\": 10", wallTime);
            QTRY_COMPARE(node.listener.told(), "created dead"_ba);
            node.mergeHost("held", "\"ttl\": 10.2", wallTime);
            QTRY_COMPARE(node.listener.told(), "created dead, created held"_ba);
            node.pass(10 * second);
            QTRY_COMPARE(node.listener.told(), "created dead, created held, expired dead"_ba);
            node.writer->saveRoster({.heldSince = wallTime - 999}); // Gossip rounds down to milliseconds.
            setTime(wallTime + 60 * second);
            node.put("/app/dm");
        }
        wallTime += hour;
        const Node again(m_log);
        QVERIFY(!again.isAlive("dead"));
        QVERIFY(again.isAlive("held"));
    }

    void noHostDiesWhileTheClusterIsDown()
    {
        {
            Node node(m_log);
            node.leads = true;
            node.putHost("one", "\"ttl\": 10, \"reap\": 10");
        }
        wallTime += hour;
        Node again(m_log);
        again.leads = true;
        again.pass(10 * second - 1);
        std::ignore = again.feed.processExpirations();
        QVERIFY(again.isAlive("one"));
        again.pass(1);
        QTRY_COMPARE(again.listener.told(), "expired one"_ba);
        again.pass(10 * second);
        QTRY_COMPARE(again.listener.told(), "expired one, deleted one"_ba);
    }

    void aHostThatCouldHaveBeenRefreshedElsewhereIsDead()
    {
        {
            Node node(m_log);
            node.putHost("one", "\"ttl\": 10");
            node.putHost("recent", "\"ttl\": 7200");
        }
        wallTime += hour;
        Node again(m_log);
        std::ignore = again.feed.processExpirations();
        QVERIFY(again.isAlive("one"));
        again.upSince -= 2 * hour; // It finds another member.
        again.expiry.wake();
        QTRY_COMPARE(again.listener.told(), "expired one"_ba);
        QVERIFY(again.isAlive("recent"));
        again.upSince += 2 * hour; // That member has left.
        again.pass(hour + second);
        QTRY_COMPARE(again.listener.told(), "expired one, expired recent"_ba);
    }

    void whatArrivesAfterARestartIsTreatedAlike()
    {
        {
            Node node(m_log);
            node.put("/app/dm"); // The file knows this time.
        }
        const qint64 stoppedAt = wallTime;
        wallTime += hour;
        Node again(m_log);
        again.mergeHost("was-dead", "\"ttl\": 10", stoppedAt - 20 * second);
        QTRY_COMPARE(again.listener.told(), "created was-dead, expired was-dead"_ba);
        again.mergeHost("was-alive", "\"ttl\": 10", stoppedAt - 5 * second);
        QTRY_COMPARE(again.listener.told(), "created was-dead, expired was-dead, created was-alive"_ba);
        again.pass(10 * second - 1);
        std::ignore = again.feed.processExpirations();
        QVERIFY(again.isAlive("was-alive"));
    }

    void aDeadHostsRestIsReapedAfterARestart()
    {
        {
            Node node(m_log);
            node.putHost("one", "\"ttl\": 10, \"reap\": 10");
            node.pass(15 * second);
            QTRY_COMPARE(node.listener.told(), "created one, expired one"_ba);
        }
        wallTime += 60 * second;
        Node again(m_log);
        again.leads = true;
        again.expiry.wake();
        QTRY_COMPARE(again.listener.told(), "deleted one"_ba);
    }

    // ---- Reaping

    void theLeaderReaps()
    {
        Node node(m_log);
        node.leads = true;
        node.putHost("one", "\"ttl\": 10, \"reap\": 60");
        node.putHost("stays", "\"ttl\": 10");
        node.pass(10 * second);
        QTRY_VERIFY(!node.isAlive("stays"));
        node.pass(60 * second - 2);
        const RecordPointer dead = node.store.find(path("/srv/dm/one"));
        QVERIFY(dead);
        node.pass(2);
        QTRY_COMPARE(node.listener.told(), "created one, created stays, expired one, expired stays, deleted one"_ba);
        const RecordPointer deletion = node.store.findIncludingTombstone(path("/srv/dm/one"));
        QVERIFY(deletion->isTombstone());
        // So a refresh that another node has accepted meanwhile wins.
        QCOMPARE(deletion->time.ticks, dead->time.ticks + 1);
        QCOMPARE(node.liveness.watched(), 1);
    }

    void onlyTheLeaderDeletesHosts()
    {
        Node node(m_log);
        node.putHost("one", "\"ttl\": 10, \"reap\": 10");
        node.pass(20 * second);
        QTRY_VERIFY(node.askedForLeader > 1); // It was requested once, and is repeated automatically.
        QVERIFY(node.store.find(path("/srv/dm/one")));
        QCOMPARE(node.listener.told(), "created one, expired one"_ba);
        node.leads = true;
        QTRY_COMPARE(node.listener.told(), "created one, expired one, deleted one"_ba);
    }

    void aHostThatCameBackInBetweenIsNotDeleted()
    {
        Node node(m_log);
        node.leads = true;
        bool isFirst = true;
        node.beforeReaping = [&] { // The expiry thread has decided, and has not written yet.
            if (std::exchange(isFirst, false))
                node.putHost("one", "\"ttl\": 10, \"reap\": 10");
        };
        node.putHost("one", "\"ttl\": 10, \"reap\": 10");
        node.pass(20 * second);
        QTRY_COMPARE(node.writer->statistics().refused, quint64(1));
        QVERIFY(node.isAlive("one"));
        QVERIFY(node.store.find(path("/srv/dm/one")));
        QCOMPARE(node.listener.told(), "created one, expired one, revived one"_ba);
    }

    // ---- Threads

    void itCanBeStoppedWithoutHostsAndTwice()
    {
        Node node(m_log);
        node.expiry.stop();
        node.expiry.stop();
        node.putHost("one", "\"ttl\": 10"); // Commits are still reported.
        QCOMPARE(node.listener.told(), "created one"_ba);
    }

    void deathsAndReturnsAreReportedInOrder()
    {
        Node node(m_log);
        constexpr int rounds = 200;
        for (int i = 0; i < rounds; ++i) {
            node.putHost("one", "\"ttl\": 1");
            node.pass(second);
            if (i % 3 == 0)
                QTRY_VERIFY(!node.isAlive("one"));
        }
        node.pass(second);
        QTRY_VERIFY(node.listener.told().endsWith("expired one"));
        const QByteArrayList told = node.listener.told().split(',');
        bool isDead = false;
        for (const QByteArray &each : told) {
            QCOMPARE(each.contains("expired"), each.contains("expired") && !isDead);
            QCOMPARE(each.contains("revived"), isDead);
            isDead = each.contains("expired");
        }
    }

private:
    std::optional<QTemporaryDir> m_folder;
    SqliteLog::Settings m_log;
};

QTEST_GUILESS_MAIN(TestLiveness)

} // namespace tst_liveness

#include "tst_liveness.moc"
