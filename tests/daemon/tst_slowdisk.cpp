// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "nodeprocess.h"
#include "notifysocket.h"
#include "prometheustext.h"
#include "rawclient.h"
#include "restclient.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <memory>
#include <tuple>

namespace tst_slowdisk
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

int statusOf(const std::optional<RawResponse> &response)
{
    return response ? response->status : 0;
}

} // namespace

/// Tests that only writes wait for a hanging disk.
class TestSlowDisk : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();

    void othersAreServedMeanwhile_data();
    void othersAreServedMeanwhile();
    void newClientsAreServedMeanwhile_data();
    void newClientsAreServedMeanwhile();
    void whatWasAskedMeanwhileIsWrittenAfterwards();
    void systemdIsInformedMeanwhileThatTheNodeRuns_data();
    void systemdIsInformedMeanwhileThatTheNodeRuns();
    void afterFiveSecondsTheNodeSaysSo();
    void aPauseOfTheProcessIsNoHangingDisk();
    void aLeaderWithAStuckDiskIsReplacedAndDeletesNoLivingHost();

private:
    /// Waits until it is ready.
    [[nodiscard]] bool startNode(int threads, const QStringList &further = {});
    [[nodiscard]] RawClient client() const { return RawClient(m_node->port()); }
    /// Makes the disk hang with a write of this client.
    [[nodiscard]] bool hang(RawClient &writer);
    void letGo();
    [[nodiscard]] static bool write(RawClient &client, const QByteArray &name);

    QTemporaryDir m_folder;
    QString m_switch = m_folder.filePath(u"hangs"_s); ///< While this folder is there, the disk hangs.
    std::unique_ptr<NodeProcess> m_node;
};

void TestSlowDisk::initTestCase()
{
    qputenv("ASAN_OPTIONS", qgetenv("ASAN_OPTIONS") + ":verify_asan_link_order=0"); // The disk is loaded first.
    qputenv("HANGING_DISK", m_switch.toLocal8Bit());
}

void TestSlowDisk::init()
{
    m_node = std::make_unique<NodeProcess>();
}

void TestSlowDisk::cleanup()
{
    letGo();
    QVERIFY2(m_node->terminate() == 0, m_node->log());
    m_node.reset();
}

bool TestSlowDisk::startNode(int threads, const QStringList &further)
{
    qputenv("LD_PRELOAD", HANGING_DISK_PATH);
    const bool started = m_node->start(QStringList{u"--threads"_s, QString::number(threads)} + further);
    qunsetenv("LD_PRELOAD");
    const auto isReady = [this] { return statusOf(client().request("GET", "/readyz")) == 200; };
    return started && QTest::qWaitFor(isReady, testPatienceMs);
}

void TestSlowDisk::letGo()
{
    // One attempt fails if the disk creates its file again before the folder is removed.
    QVERIFY(QTest::qWaitFor([this] { return QDir(m_switch).removeRecursively(); }, testPatienceMs));
}

bool TestSlowDisk::write(RawClient &client, const QByteArray &name)
{
    return client.send(RawClient::requestBytes("PUT", "/app/" + name, R"({"name":")" + name + R"(","config":{}})"));
}

bool TestSlowDisk::hang(RawClient &writer)
{
    for (int i = 0; i < 20; ++i) { // The disk has been fast so far. Only then does a worker write on its own thread.
        if (!write(writer, "quick") || statusOf(writer.readResponse()) == 0)
            return false;
    }
    const QString waiting = m_switch + u"/waiting"_s;
    return QDir().mkpath(m_switch) && write(writer, "slow")
        && QTest::qWaitFor([&] { return QFile::exists(waiting); }, testPatienceMs);
}

void TestSlowDisk::othersAreServedMeanwhile_data()
{
    QTest::addColumn<int>("threads");
    QTest::addColumn<QByteArray>("target");
    for (const int threads : {1, 2}) {
        for (const char *target : {"/app/quick", "/app", "/livez", "/readyz", "/cluster", "/metrics"})
            QTest::addRow("%s, threads: %d", target, threads) << threads << QByteArray(target);
    }
}

void TestSlowDisk::othersAreServedMeanwhile()
{
    QFETCH(int, threads);
    QFETCH(QByteArray, target);
    QVERIFY(startNode(threads));
    RawClient writer = client();
    RawClient readers[] = {client(), client(), client()}; // At least one of them is served by the writer's thread.
    for (RawClient &reader : readers)
        QCOMPARE(statusOf(reader.request("GET", "/livez")), 200);
    QVERIFY(hang(writer));
    for (RawClient &reader : readers)
        QCOMPARE(statusOf(reader.request("GET", target)), 200);
    QVERIFY(!writer.hasInput());
    letGo();
    QCOMPARE(statusOf(writer.readResponse()), 201);
}

void TestSlowDisk::newClientsAreServedMeanwhile_data()
{
    QTest::addColumn<int>("threads");
    for (const int threads : {1, 2, 3})
        QTest::addRow("threads: %d", threads) << threads;
}

/// Also if the client had a worker of its own.
void TestSlowDisk::newClientsAreServedMeanwhile()
{
    QFETCH(int, threads);
    QVERIFY(startNode(threads));
    RawClient writer = client();
    QVERIFY(hang(writer));
    for (int i = 0; i < 2 * threads; ++i)
        QCOMPARE(statusOf(client().request("GET", "/app/quick")), 200);
    QVERIFY(!writer.hasInput());
    letGo();
    QCOMPARE(statusOf(writer.readResponse()), 201);
}

void TestSlowDisk::whatWasAskedMeanwhileIsWrittenAfterwards()
{
    QVERIFY(startNode(2));
    RawClient writer = client();
    RawClient another = client();
    QVERIFY(hang(writer));
    QVERIFY(write(another, "meanwhile"));
    RawClient reader = client();
    QCOMPARE(statusOf(reader.request("GET", "/app/slow")), 404); // Nothing is visible before it is on disk.
    QCOMPARE(statusOf(reader.request("GET", "/app/meanwhile")), 404);
    QVERIFY(!writer.hasInput() && !another.hasInput());
    letGo();
    QCOMPARE(statusOf(writer.readResponse()), 201);
    QCOMPARE(statusOf(another.readResponse()), 201);
    QCOMPARE(statusOf(reader.request("GET", "/app/meanwhile")), 200);
}

void TestSlowDisk::systemdIsInformedMeanwhileThatTheNodeRuns_data()
{
    newClientsAreServedMeanwhile_data();
}

/// A watchdog that ends the node would not make the disk faster.
void TestSlowDisk::systemdIsInformedMeanwhileThatTheNodeRuns()
{
    QFETCH(int, threads);
    const NotifySocket systemd;
    QVERIFY(startNode(threads));
    if (systemd.receive().isEmpty()) // READY=1
        QSKIP("This nesoid was built without libsystemd.");
    RawClient writer = client();
    QVERIFY(hang(writer));
    std::ignore = systemd.dropAll();
    for (int i = 0; i < 4; ++i)
        QCOMPARE(systemd.receive(), QByteArray("WATCHDOG=1"));
    QVERIFY(!writer.hasInput());
    letGo();
    QCOMPARE(statusOf(writer.readResponse()), 201);
}

void TestSlowDisk::afterFiveSecondsTheNodeSaysSo()
{
    QVERIFY(startNode(2));
    RawClient writer = client();
    QVERIFY(hang(writer));
    QCOMPARE(statusOf(client().request("GET", "/readyz")), 200);
    QTRY_COMPARE(statusOf(client().request("GET", "/readyz")), 503);
    const auto refused = client().request("PUT", "/app/another", R"({"name":"another","config":{}})");
    QCOMPARE(statusOf(refused), 503);
    QVERIFY2(refused->body.contains("has not finished a write for"), refused->body);
    QTRY_VERIFY(m_node->log().contains("has not finished a write for"));
    QVERIFY(!writer.hasInput());
    letGo();
    QCOMPARE(statusOf(writer.readResponse()), 201);
    QVERIFY(QTest::qWaitFor([&] { return statusOf(client().request("GET", "/readyz")) == 200; }, testPatienceMs));
    QCOMPARE(statusOf(client().request("GET", "/app/another")), 404);
}

void TestSlowDisk::aPauseOfTheProcessIsNoHangingDisk()
{
    QVERIFY(startNode(2));
    RawClient writer = client();
    QVERIFY(hang(writer));
    m_node->suspend();
    QTest::qWait(5500); // The length of the pause is the subject of this test.
    m_node->signal(SIGCONT);
    QCOMPARE(statusOf(client().request("GET", "/readyz")), 200);
    letGo();
    QCOMPARE(statusOf(writer.readResponse()), 201);
    QVERIFY2(!m_node->log().contains("The disk has"), m_node->log());
}

/// The host is refreshed at the other node. The leader does not receive that while its disk hangs.
void TestSlowDisk::aLeaderWithAStuckDiskIsReplacedAndDeletesNoLivingHost()
{
    const auto put = [](const NodeProcess &node) {
        const QByteArray host = hostBody("h1", R"(, "ttl": 3, "reap": 1)");
        return statusOf(RawClient(node.port()).request("PUT", "/srv/s/h1", host));
    };
    const auto leads = [](const NodeProcess &node) { return metric(node, "nesoi_cluster_is_leader") == 1; };
    QVERIFY(startNode(2, clusterOptions({}, {u"--priority"_s, u"1"_s})));
    NodeProcess other;
    QVERIFY2(other.start(clusterOptions({m_node.get()})), other.log());
    QTRY_VERIFY(leads(*m_node) && !leads(other));
    QCOMPARE(put(other), 201);
    QTRY_COMPARE(statusOf(client().request("GET", "/srv/s/h1")), 200);

    RawClient writer = client();
    QVERIFY(hang(writer));
    const auto refreshUntilLeads = [&](const NodeProcess &node, int minRefreshes) {
        const QDeadlineTimer deadline(testPatienceMs);
        for (int i = 0; i < minRefreshes || !leads(node); ++i) {
            QVERIFY(!deadline.hasExpired());
            QCOMPARE(put(other), 200); // 201 would mean that the host had been deleted.
            QTest::qWait(250); // The host's heartbeat.
        }
    };
    refreshUntilLeads(other, 48);
    letGo();
    QCOMPARE(statusOf(writer.readResponse()), 201);
    refreshUntilLeads(*m_node, 16);
}

QTEST_GUILESS_MAIN(TestSlowDisk)

} // namespace tst_slowdisk

#include "tst_slowdisk.moc"
