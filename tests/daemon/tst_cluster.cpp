// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "prometheustext.h"
#include "rawclient.h"
#include "restclient.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QJsonArray>
#include <QTcpSocket>
#include <QTest>
#include <QUdpSocket>

#include <algorithm>
#include <atomic>
#include <optional>
#include <thread>
#include <vector>

namespace tst_cluster
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr int manyResources = isSanitized ? 1200 : 4000; ///< More than gossip alone brings to a new node.

QByteArray putApplication(const NodeProcess &node, QByteArrayView name, QByteArrayView config = "{}")
{
    const RawResponse response
        = RestClient(node.port()).put("/app/" + name.toByteArray(), applicationBody(name, config));
    return response.status == 200 || response.status == 201 ? response.body : QByteArray();
}

/// Returns null if it does not exist.
QByteArray application(const NodeProcess &node, QByteArrayView name)
{
    const RawResponse response = RestClient(node.port()).get("/app/" + name.toByteArray());
    return response.status == 200 ? response.body : QByteArray();
}

QByteArray applications(const NodeProcess &node)
{
    return RestClient(node.port()).get("/app").body;
}

QJsonArray members(const NodeProcess &node)
{
    return jsonOf(RestClient(node.port()).get("/cluster"))["members"_L1].toArray();
}

QString idOf(const NodeProcess &node)
{
    return jsonOf(RestClient(node.port()).get("/cluster"))["self"_L1]["id"_L1].toString();
}

/// Returns a member as another node sees it; empty if it does not know it.
QString stateOf(const NodeProcess &seer, const QString &id)
{
    for (const QJsonValue &member : members(seer)) {
        if (member["id"_L1].toString() == id)
            return member["state"_L1].toString();
    }
    return {};
}

/// Replaces a data file by a copy of another. Both nodes must be stopped.
bool replaceDataFile(const QString &copy, const QString &file)
{
    for (const auto *suffix : {"", "-wal", "-shm"})
        QFile::remove(file + QLatin1StringView(suffix));
    return QFile::copy(copy, file);
}

/// Sends a GET over IPv6. Returns the whole response.
QByteArray getFromLoopback6(quint16 port, QByteArrayView target)
{
    QTcpSocket socket;
    socket.connectToHost(QHostAddress::LocalHostIPv6, port);
    if (!socket.waitForConnected())
        return {};
    socket.write("GET " + target.toByteArray() + " HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n");
    while (socket.waitForReadyRead())
        continue;
    return socket.readAll();
}

} // namespace

/// Tests clusters of real nodes.
class TestCluster : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aWriteIsReadOnEveryNode();
    void aResourceLargerThanAnyDatagramIsReadOnEveryNode();
    void aDeleteReachesEveryNode();
    void aClientReadsItsOwnWritesOnAnyNode();
    void aVersionThatDoesNotComeIsNotWaitedForLong();
    void concurrentWritesConverge();

    void aNodeThatWasKilledCatchesUp();
    void aNodeFindsTheOthersAgainWithoutASeed();
    void aNewNodeFetchesEverythingInBulk();

    void aNodeThatLeavesHasLeft();
    void whatWasAcknowledgedBeforeANodeStoppedIsOnTheOthers();
    void aNodeThatStopsWaitsForASuspectMember();
    void aNodeThatWasKilledIsDead();
    void anotherClusterIsIgnored();
    void aSeedMayBeAHostName();
    void nodesMeetOverIPv6();

    void theYoungerOfTwoNodesWithOneDataFileTakesAnotherId();
    void aRestoredBackupLosesAndOverwritesNothing();
    void aTakenUdpPortLeavesNoDataFile();
};

void TestCluster::aWriteIsReadOnEveryNode()
{
    NodeProcess a;
    NodeProcess b;
    NodeProcess c;
    QVERIFY(a.start(clusterOptions()) && b.start(clusterOptions({&a})) && c.start(clusterOptions({&a})));
    for (const NodeProcess *writer : {&a, &b, &c}) {
        const QByteArray written = putApplication(*writer, "shop");
        QVERIFY(!written.isNull());
        for (const NodeProcess *reader : {&a, &b, &c})
            QTRY_COMPARE(application(*reader, "shop"), written);
    }
}

void TestCluster::aResourceLargerThanAnyDatagramIsReadOnEveryNode()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(clusterOptions()) && b.start(clusterOptions({&a})));
    const QByteArray written = putApplication(a, "large", '"' + QByteArray(300'000, 'x') + '"');
    QVERIFY(!written.isNull());
    QTRY_COMPARE(application(b, "large"), written);
}

void TestCluster::aDeleteReachesEveryNode()
{
    NodeProcess a;
    NodeProcess b;
    NodeProcess c;
    QVERIFY(a.start(clusterOptions()) && b.start(clusterOptions({&a})) && c.start(clusterOptions({&a})));
    QVERIFY(!putApplication(a, "shop").isNull());
    for (const NodeProcess *reader : {&b, &c})
        QTRY_VERIFY(!application(*reader, "shop").isNull());
    QCOMPARE(RestClient(c.port()).remove("/app/shop").status, 204);
    for (const NodeProcess *reader : {&a, &b, &c})
        QTRY_VERIFY(application(*reader, "shop").isNull());
}

void TestCluster::aClientReadsItsOwnWritesOnAnyNode()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(patientClusterOptions()) && b.start(patientClusterOptions({&a})));
    QTRY_COMPARE(members(b).size(), 2);
    RestClient writer(a.port());
    RestClient reader(b.port());
    int reads = 0;
    for (int i = 0; i < 100; ++i) {
        const RawResponse written = writer.put("/app/shop", applicationBody("shop", QByteArray::number(i)));
        const QByteArray tag = written.field("ETag");
        const QDeadlineTimer maxUnseen(999);
        const RawResponse read = reader.get("/app/shop?seen=" + (i % 2 == 0 ? tag : tag.chopped(1).sliced(1)));
        if (maxUnseen.hasExpired() && problemType(read) == "not-yet-seen")
            continue; // The right response of a node that has stalled.
        ++reads;
        QCOMPARE(read.status, 200);
        QCOMPARE(read.body, written.body);
    }
    QCOMPARE_GT(reads, 50);
    const QByteArray tag = writer.put("/app/shop", applicationBody("shop")).field("ETag");
    QTRY_COMPARE(reader.get("/app/shop?seen=" + tag).status, 200);
    QCOMPARE(reader.remove("/app/shop").status, 204);
    QCOMPARE(reader.get("/app/shop?seen=" + tag).status, 404); // The deletion is later.
}

void TestCluster::aVersionThatDoesNotComeIsNotWaitedForLong()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient client(node.port());
    QByteArray tag = client.put("/srv/dm/one", hostBody("one")).field("ETag");
    QCOMPARE(client.get("/srv/dm/one?seen=" + tag).status, 200);
    tag[1] = 'f'; // Much later.
    QElapsedTimer timer;
    timer.start();
    const RawResponse response = client.get("/srv/dm/one?seen=" + tag);
    QVERIFY(timer.elapsed() >= 999);
    QCOMPARE(response.status, 503);
    QCOMPARE(problemType(response), QByteArray("not-yet-seen"));
    QCOMPARE(response.field("Retry-After"), QByteArray("1"));
    QCOMPARE(client.get("/srv/dm/one?seen=1").status, 400);
}

void TestCluster::concurrentWritesConverge()
{
    NodeProcess a;
    NodeProcess b;
    NodeProcess c;
    QVERIFY(a.start(clusterOptions()) && b.start(clusterOptions({&a})) && c.start(clusterOptions({&a})));
    std::vector<std::thread> writers;
    for (const NodeProcess *node : {&a, &b, &c}) {
        writers.emplace_back([node] {
            for (int i = 0; i < 100; ++i) {
                const QByteArray name = "shared" + QByteArray::number(i % 5);
                if (i % 7 == 6)
                    RestClient(node->port()).remove("/app/" + name);
                else
                    putApplication(*node, name, QByteArray::number(i));
            }
        });
    }
    std::ranges::for_each(writers, &std::thread::join);
    const auto areEqual = [&] { return applications(a) == applications(b) && applications(a) == applications(c); };
    QVERIFY(QTest::qWaitFor(areEqual,
                            testPatienceMs)); // Not QTRY_VERIFY: nodes can be equal and differ again a moment later.
    QVERIFY(applications(a).contains("shared"));
}

void TestCluster::whatWasAcknowledgedBeforeANodeStoppedIsOnTheOthers()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(patientClusterOptions()) && b.start(patientClusterOptions({&a})));
    QVERIFY(!putApplication(b, "first").isNull());
    QTRY_VERIFY(!application(a, "first").isNull());
    QByteArray last;
    std::atomic<int> written = 0;
    std::thread writer([&] {
        RawClient client(b.port());
        for (int i = 0; client.isOpen(); ++i) {
            const QByteArray name = "n" + QByteArray::number(i);
            const auto response = client.request("PUT", "/app/" + name, applicationBody(name));
            if (response && response->status == 201) {
                last = name;
                ++written;
            } else if (response && response->status != 503) {
                break;
            }
        }
    });
    const bool isBusy = QTest::qWaitFor([&] { return written > 200; }, testPatienceMs);
    const std::optional<int> code = b.terminate();
    writer.join();
    QVERIFY(isBusy);
    QCOMPARE(code, 0);
    QVERIFY2(!application(a, last).isNull(), last);
    QVERIFY2(!b.log().contains("last writes of this node"), b.log());
}

void TestCluster::aNodeThatWasKilledCatchesUp()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(clusterOptions()) && b.start(clusterOptions({&a})));
    QVERIFY(!putApplication(b, "own").isNull());
    QTRY_VERIFY(!application(a, "own").isNull());
    b.kill();
    const QByteArray missed = putApplication(a, "missed");
    QCOMPARE(RestClient(a.port()).remove("/app/own").status, 204);
    QVERIFY(b.start(clusterOptions({&a})));
    QTRY_COMPARE(application(b, "missed"), missed);
    QTRY_VERIFY(application(b, "own").isNull());
}

void TestCluster::aNodeFindsTheOthersAgainWithoutASeed()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(clusterOptions()) && b.start(clusterOptions({&a})));
    QTRY_COMPARE(members(b).size(), 2);
    QCOMPARE(b.terminate(), 0);
    const QByteArray missed = putApplication(a, "missed");
    QVERIFY(b.start(clusterOptions()));
    QTRY_COMPARE(application(b, "missed"), missed);
}

void TestCluster::aNewNodeFetchesEverythingInBulk()
{
    NodeProcess a;
    QVERIFY(a.start(clusterOptions()));
    RestClient client(a.port());
    for (int i = 0; i < manyResources; ++i) {
        const QByteArray name = "app" + QByteArray::number(i);
        QCOMPARE(client.put("/app/" + name, applicationBody(name)).status, 201);
    }
    NodeProcess b;
    QVERIFY(b.start(clusterOptions({&a})));
    QTRY_VERIFY(applications(b) == applications(a));
    QTRY_VERIFY(metric(b, "nesoi_comparisons_total", {{"result", "ok"}}) >= 1);
}

void TestCluster::aNodeThatLeavesHasLeft()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(clusterOptions()) && b.start(clusterOptions({&a})));
    const QString id = idOf(b);
    QTRY_COMPARE(stateOf(a, id), u"alive"_s);
    QCOMPARE(b.terminate(), 0);
    QTRY_COMPARE(stateOf(a, id), u"left"_s);
}

void TestCluster::aNodeThatStopsWaitsForASuspectMember()
{
    const QStringList slow{u"--gossip-interval"_s, u"2500"_s}; // A suspicion lasts two intervals.
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(clusterOptions({}, slow)) && b.start(clusterOptions({&a}, slow)));
    const QString id = idOf(a);
    QTRY_COMPARE(RestClient(b.port()).get("/readyz").status, 200);
    a.suspend();
    QTRY_COMPARE(stateOf(b, id), u"suspect"_s);
    b.signal(SIGTERM);
    QTRY_VERIFY(b.log().contains("Stopping: "));
    a.signal(SIGCONT);
    QCOMPARE(b.waitForExit(), 0);
    QVERIFY2(b.log().contains("waiting until another node has the last writes"), b.log());
}

void TestCluster::aNodeThatWasKilledIsDead()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(clusterOptions()) && b.start(clusterOptions({&a})));
    const QString id = idOf(b);
    QTRY_COMPARE(stateOf(a, id), u"alive"_s);
    b.kill();
    QTRY_COMPARE(stateOf(a, id), u"dead"_s);
}

void TestCluster::anotherClusterIsIgnored()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(clusterOptions()) && b.start(clusterOptions({&a}, {u"--cluster"_s, u"other"_s})));
    QVERIFY(!putApplication(a, "shop").isNull());
    QTRY_VERIFY(metric(a, "nesoi_gossip_refused_total", {{"reason", "cluster"}}) >= 5);
    QCOMPARE(members(a).size(), 1);
    QCOMPARE(members(b).size(), 1);
    QVERIFY(application(b, "shop").isNull());
}

void TestCluster::aSeedMayBeAHostName()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(clusterOptions()));
    QVERIFY(b.start(clusterOptions({}, {u"--seed"_s, u"localhost:%1"_s.arg(a.port())})));
    QTRY_COMPARE(members(a).size(), 2);
}

void TestCluster::nodesMeetOverIPv6()
{
    // NodeProcess knows 127.0.0.1 only.
    const QTemporaryDir folder;
    QUdpSocket finder;
    if (!finder.bind(QHostAddress::LocalHostIPv6))
        QSKIP("This machine has no IPv6.");
    const auto start = [&folder](QProcess &node, const QString &name, const QStringList &further) {
        node.setStandardErrorFile(folder.filePath(name + u".log"_s));
        node.start(QStringLiteral(NESOID_PATH),
                   QStringList{u"--address"_s, u"::1"_s, u"--port"_s, u"0"_s, u"--data-file"_s, folder.filePath(name)}
                       + clusterOptions({}, further));
        return node.waitForStarted();
    };
    QProcess a;
    QVERIFY(start(a, u"a"_s, {}));
    const auto loggedPort = [&folder] {
        QFile log(folder.filePath(u"a.log"_s));
        const QString text = log.open(QFile::ReadOnly) ? QString::fromUtf8(log.readAll()) : QString();
        return text.section(u"serves http://[::1]:"_s, 1).section(u',', 0, 0).toUShort();
    };
    QTRY_VERIFY(loggedPort() != 0);
    const quint16 port = loggedPort();
    QProcess b;
    QVERIFY(start(b, u"b"_s, {u"--seed"_s, u"[::1]:%1"_s.arg(port)}));
    QTRY_COMPARE(getFromLoopback6(port, "/cluster").count("\"address\": \"[::1]:"), 3);
    for (QProcess *node : {&a, &b}) {
        node->kill();
        node->waitForFinished();
    }
}

void TestCluster::theYoungerOfTwoNodesWithOneDataFileTakesAnotherId()
{
    NodeProcess a;
    QVERIFY(a.start(clusterOptions()));
    QVERIFY(!putApplication(a, "shop").isNull());
    QCOMPARE(a.terminate(), 0);
    const QTemporaryDir folder;
    const QString copy = folder.filePath(u"copy.db"_s);
    QVERIFY(QFile::copy(a.dataFile(), copy));

    QVERIFY(a.start(clusterOptions()));
    NodeProcess b(copy);
    QVERIFY(b.start(clusterOptions({&a})));
    const QString id = idOf(a);
    QTRY_VERIFY(idOf(b) != id);
    QCOMPARE(idOf(a), id);
    QTRY_COMPARE(stateOf(a, idOf(b)), u"alive"_s);
    const QByteArray written = putApplication(b, "shop", "2");
    QTRY_COMPARE(application(a, "shop"), written);
}

void TestCluster::aRestoredBackupLosesAndOverwritesNothing()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(b.start(clusterOptions()) && a.start(clusterOptions({&b})));
    QVERIFY(!putApplication(a, "old", "1").isNull());
    QCOMPARE(a.terminate(), 0);
    const QTemporaryDir folder;
    const QString backup = folder.filePath(u"backup.db"_s);
    QVERIFY(QFile::copy(a.dataFile(), backup));

    QVERIFY(a.start(clusterOptions({&b})));
    const QByteArray changed = putApplication(a, "old", "2");
    const QByteArray forgotten = putApplication(a, "forgotten");
    QTRY_COMPARE(application(b, "forgotten"), forgotten);
    QTRY_COMPARE(application(b, "old"), changed); // It is not pushed if it was written before the nodes met again.
    a.kill();
    QVERIFY(replaceDataFile(backup, a.dataFile()));

    // If it is written before it receives "changed" and "forgotten" again.
    QVERIFY(a.start(clusterOptions()));
    QVERIFY(!putApplication(a, "new").isNull());
    QCOMPARE(a.terminate(), 0);
    QVERIFY(a.start(clusterOptions({&b})));
    for (const NodeProcess *node : {&a, &b}) {
        QTRY_COMPARE(application(*node, "forgotten"), forgotten);
        QTRY_COMPARE(application(*node, "old"), changed);
        QTRY_VERIFY(!application(*node, "new").isNull());
    }
    QTRY_COMPARE(applications(a), applications(b));
}

void TestCluster::aTakenUdpPortLeavesNoDataFile()
{
    QUdpSocket squatter;
    QVERIFY(squatter.bind(QHostAddress::LocalHost));
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"nesoi.db"_s);
    NodeProcess node;
    QCOMPARE(node.run({u"--address"_s, u"127.0.0.1"_s, u"--port"_s, QString::number(squatter.localPort()),
                       u"--data-file"_s, file}),
             1);
    QVERIFY2(node.log().contains("Cannot listen on"), node.log());
    QVERIFY(!QFile::exists(file));
}

QTEST_GUILESS_MAIN(TestCluster)

} // namespace tst_cluster

#include "tst_cluster.moc"
