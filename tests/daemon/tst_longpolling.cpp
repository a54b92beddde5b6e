// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "prometheustext.h"
#include "restclient.h"

#include <QElapsedTimer>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#include <csignal>
#include <memory>
#include <optional>
#include <thread>
#include <vector>

namespace tst_longpolling
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr int longWait = 300; ///< Seconds. A successful test never waits for this long.

QByteArray waitFor(int seconds, const QByteArray &tag = {})
{
    const QByteArray prefer = "Prefer: wait=" + QByteArray::number(seconds) + "\r\n";
    return tag.isEmpty() ? prefer : prefer + "If-None-Match: " + tag + "\r\n";
}

QByteArray tagAt(const NodeProcess &node, QByteArrayView target)
{
    return RestClient(node.port()).head(target).field("ETag");
}

} // namespace

/// Tests long polling (Prefer: wait), and GET of live hosts.
class TestLongPolling : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();

    void aReadIsAnsweredWhenWhatItReadsChanges_data();
    void aReadIsAnsweredWhenWhatItReadsChanges();
    void aHeadWaitsToo();
    void aReadEndsWhenItsTimeIsUp();
    void whatDiffersIsAnsweredAtOnce();
    void readsWithoutThePreferenceDoNotWait_data();
    void readsWithoutThePreferenceDoNotWait();
    void theTimeIsCapped();
    void whatIsNotThereIsWaitedFor_data();
    void whatIsNotThereIsWaitedFor();
    void whatIsNotThereIsNewsToWhoKnewIt();
    void aDeletionIsNews();
    void anyTagWaitsForTheEnd();
    void aConditionThatFailsIsAnsweredAtOnce();
    void aDeliveryChangesTheHook();

    void aChangeOnAnotherNodeIsNews();
    void aTagIsGoodForAnotherNode();
    void noChangeIsMissed();
    void oneChangeAnswersAHundred();
    void aClientThatGoesIsForgotten();
    void aClientThatSaidAllIsAnsweredAtOnce();
    void allAreAnsweredWhenTheNodeStops();

    void onlyTheLivingAreShown();
    void theLivingArePagedThrough();
    void theMasterIsSoughtAmongTheLiving();
    void aliveIsTrueOrFalse_data();
    void aliveIsTrueOrFalse();
    void dyingAndComingBackIsNews();
    void refreshesAreNoNewsForAService();
    void aRefreshThatMakesAnotherHostTheMasterIsNews();
    void anotherPageIsNews();

private:
    /// Begins a read that must wait. Returns the client when the node has the read waiting.
    std::unique_ptr<RawClient> begin(const NodeProcess &node, QByteArrayView target, const QByteArray &tag,
                                     QByteArrayView method = "GET");
    void waitUntilWaiting(const NodeProcess &node, int reads);

    std::unique_ptr<NodeProcess> m_node;
    std::unique_ptr<RestClient> m_client;
};

void TestLongPolling::initTestCase()
{
    m_node = std::make_unique<NodeProcess>();
    QVERIFY2(m_node->start(), m_node->log().constData());
    m_client = std::make_unique<RestClient>(m_node->port());
}

void TestLongPolling::init()
{
    for (const char *path :
         {"/app/a", "/app/b", "/srv/s/h1", "/srv/s/h2", "/srv/t/h1", "/app/a/web-hooks/k", "/srv/s/web-hooks/k"})
        m_client->remove(path);
}

void TestLongPolling::waitUntilWaiting(const NodeProcess &node, int reads)
{
    QTRY_COMPARE(metric(node, "nesoi_waiting_reads").value_or(-1), double(reads));
}

std::unique_ptr<RawClient> TestLongPolling::begin(const NodeProcess &node, QByteArrayView target, const QByteArray &tag,
                                                  QByteArrayView method)
{
    auto client = std::make_unique<RawClient>(node.port());
    client->send(RawClient::requestBytes(method, target, {}, waitFor(longWait, tag)));
    waitUntilWaiting(node, 1);
    return client;
}

void TestLongPolling::aReadIsAnsweredWhenWhatItReadsChanges_data()
{
    QTest::addColumn<QByteArray>("target");
    QTest::addColumn<QByteArray>("changed"); ///< A path whose change ends the wait.
    QTest::addColumn<QByteArray>("other"); ///< A path whose change does not.

    const QByteArray app("/app/a");
    const QByteArray host("/srv/s/h1");
    const QByteArray hook("/app/a/web-hooks/k");
    QTest::newRow("application") << app << app << QByteArray("/app/b");
    QTest::newRow("applications") << QByteArray("/app") << app << host;
    QTest::newRow("applications by prefix") << QByteArray("/app?prefix=a") << app << QByteArray("/app/b");
    QTest::newRow("a page of applications") << QByteArray("/app?limit=1") << app << host;
    QTest::newRow("applications after one") << QByteArray("/app?after=a") << QByteArray("/app/b") << app;
    QTest::newRow("host") << host << host << QByteArray("/srv/s/h2");
    QTest::newRow("service") << QByteArray("/srv/s") << host << QByteArray("/srv/t/h1");
    QTest::newRow("service by prefix") << QByteArray("/srv/s?prefix=h1") << host << QByteArray("/srv/s/h2");
    QTest::newRow("master") << QByteArray("/srv/s?master=true") << host << QByteArray("/srv/s/h2");
    QTest::newRow("the living") << QByteArray("/srv/s?alive=true") << host << QByteArray("/srv/t/h1");
    QTest::newRow("services") << QByteArray("/srv") << host << app;
    QTest::newRow("services by prefix") << QByteArray("/srv?prefix=s") << host << QByteArray("/srv/t/h1");
    QTest::newRow("hook") << hook << hook << QByteArray("/srv/s/web-hooks/k");
    QTest::newRow("hooks") << QByteArray("/app/a/web-hooks") << hook << QByteArray("/srv/s/web-hooks/k");
    QTest::newRow("all hooks") << QByteArray("/web-hooks") << hook << QByteArray("/app/b");
    QTest::newRow("all hooks by prefix") << QByteArray("/web-hooks?prefix=/app/") << hook
                                         << QByteArray("/srv/s/web-hooks/k");
}

void TestLongPolling::aReadIsAnsweredWhenWhatItReadsChanges()
{
    QFETCH(QByteArray, target);
    QFETCH(QByteArray, changed);
    QFETCH(QByteArray, other);
    const auto write = [this](const QByteArray &path) {
        const QByteArray name = path.sliced(path.lastIndexOf('/') + 1);
        const QByteArray body = path.contains("web-hooks") ? hookBody(name, "http://127.0.0.1:1/")
            : path.startsWith("/app")                      ? applicationBody(name)
                                      : hostBody(name, path.endsWith("h1") ? R"(, "master": true)" : "");
        return m_client->put(path, body).status;
    };
    const RawResponse before = m_client->get(target);
    const QByteArray tag = before.field("ETag");
    QCOMPARE(tag.isEmpty(), before.status == 404);

    const auto waiting = begin(*m_node, target, tag);
    QCOMPARE(write(other), 201);
    waitUntilWaiting(*m_node, 1);
    QVERIFY(!waiting->hasInput());
    QCOMPARE(write(changed), 201);
    const auto answer = waiting->readResponse();
    QVERIFY(answer);
    QCOMPARE(answer->status, 200);
    QCOMPARE(answer->field("Preference-Applied"), "wait=" + QByteArray::number(longWait));
    const RawResponse after = m_client->get(target);
    QCOMPARE(answer->body, after.body);
    QCOMPARE(answer->field("ETag"), after.field("ETag"));
    QCOMPARE(answer->field("Link"), after.field("Link"));
}

void TestLongPolling::aHeadWaitsToo()
{
    m_client->put("/app/a", applicationBody("a"));
    const auto waiting = begin(*m_node, "/app/a", tagAt(*m_node, "/app/a"), "HEAD");
    const RawResponse written = m_client->put("/app/a", applicationBody("a", "1"));
    const auto answer = waiting->readResponse(true);
    QVERIFY(answer);
    QCOMPARE(answer->status, 200);
    QCOMPARE(answer->field("ETag"), written.field("ETag"));
    QVERIFY2(!waiting->readBytes(1), "No body came behind it.");
}

void TestLongPolling::aReadEndsWhenItsTimeIsUp()
{
    m_client->put("/app/a", applicationBody("a"));
    const QByteArray tag = tagAt(*m_node, "/app/a");
    QElapsedTimer timer;
    timer.start();
    const RawResponse answer = m_client->get("/app/a", waitFor(1, tag));
    QVERIFY(timer.elapsed() >= 1000);
    QCOMPARE(answer.status, 304);
    QCOMPARE(answer.field("ETag"), tag);
    QCOMPARE(answer.field("Preference-Applied"), QByteArray("wait=1"));
    QVERIFY(!answer.field("Link").isEmpty()); // Like in a 304 without waiting.
}

void TestLongPolling::whatDiffersIsAnsweredAtOnce()
{
    m_client->put("/app/a", applicationBody("a"));
    const RawResponse answer = m_client->get("/app/a", waitFor(longWait, "\"other\""));
    QCOMPARE(answer.status, 200);
    QCOMPARE(answer.field("Preference-Applied"), "wait=" + QByteArray::number(longWait));
    QCOMPARE(m_client->get("/app/a", waitFor(longWait)).status, 200);
    // An empty list of hosts is a valid response, too.
    QCOMPARE(m_client->get("/srv/s", waitFor(longWait)).status, 200);
}

void TestLongPolling::readsWithoutThePreferenceDoNotWait_data()
{
    QTest::addColumn<QByteArray>("prefer");
    QTest::newRow("nothing") << QByteArray();
    QTest::newRow("another preference") << QByteArray("Prefer: respond-async\r\n");
    QTest::newRow("no number") << QByteArray("Prefer: wait=long\r\n");
    QTest::newRow("negative") << QByteArray("Prefer: wait=-1\r\n");
    QTest::newRow("malformed") << QByteArray("Prefer: wait=\"300\r\n");
}

void TestLongPolling::readsWithoutThePreferenceDoNotWait()
{
    QFETCH(QByteArray, prefer);
    m_client->put("/app/a", applicationBody("a"));
    const RawResponse answer = m_client->get("/app/a", prefer + "If-None-Match: " + tagAt(*m_node, "/app/a") + "\r\n");
    QCOMPARE(answer.status, 304);
    QVERIFY(answer.field("Preference-Applied").isNull());
    QCOMPARE(m_client->get("/app/b", prefer).status, 404);
}

void TestLongPolling::theTimeIsCapped()
{
    m_client->put("/app/a", applicationBody("a"));
    QCOMPARE(m_client->get("/app/a", waitFor(100'000)).field("Preference-Applied"), QByteArray("wait=300"));
    const RawResponse none = m_client->get("/app/a", waitFor(0, tagAt(*m_node, "/app/a")));
    QCOMPARE(none.status, 304);
    QCOMPARE(none.field("Preference-Applied"), QByteArray("wait=0"));
}

void TestLongPolling::whatIsNotThereIsWaitedFor_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("body");
    QTest::newRow("application") << QByteArray("/app/a") << applicationBody("a");
    QTest::newRow("host") << QByteArray("/srv/s/h1") << hostBody("h1");
    QTest::newRow("hook") << QByteArray("/srv/s/web-hooks/k") << hookBody("k", "http://127.0.0.1:1/");
}

void TestLongPolling::whatIsNotThereIsWaitedFor()
{
    QFETCH(QByteArray, path);
    QFETCH(QByteArray, body);
    const RawResponse late = m_client->get(path, waitFor(1));
    QCOMPARE(late.status, 404);
    QCOMPARE(late.field("Preference-Applied"), QByteArray("wait=1"));

    const auto waiting = begin(*m_node, path, {});
    QCOMPARE(m_client->put(path, body).status, 201);
    const auto answer = waiting->readResponse();
    QVERIFY(answer);
    QCOMPARE(answer->status, 200);
    QCOMPARE(answer->field("ETag"), tagAt(*m_node, path));
}

void TestLongPolling::whatIsNotThereIsNewsToWhoKnewIt()
{
    QCOMPARE(m_client->get("/app/a", waitFor(longWait, "\"one-that-it-had\"")).status, 404);
}

void TestLongPolling::aDeletionIsNews()
{
    m_client->put("/srv/s/h1", hostBody("h1"));
    const auto waiting = begin(*m_node, "/srv/s/h1", tagAt(*m_node, "/srv/s/h1"));
    m_client->remove("/srv/s/h1");
    QCOMPARE(waiting->readResponse()->status, 404);
}

void TestLongPolling::anyTagWaitsForTheEnd()
{
    m_client->put("/app/a", applicationBody("a"));
    const auto waiting = begin(*m_node, "/app/a", "*");
    m_client->put("/app/a", applicationBody("a", "1"));
    waitUntilWaiting(*m_node, 1);
    QVERIFY(!waiting->hasInput());
    m_client->remove("/app/a");
    QCOMPARE(waiting->readResponse()->status, 404);
}

void TestLongPolling::aConditionThatFailsIsAnsweredAtOnce()
{
    m_client->put("/app/a", applicationBody("a"));
    QCOMPARE(m_client->get("/app/a", "If-Match: \"x\"\r\n" + waitFor(longWait)).status, 412);
    QCOMPARE(m_client->get("/app/a", waitFor(longWait, "no-quotes")).status, 400);
    QCOMPARE(m_client->get("/app?limit=x", waitFor(longWait)).status, 400);
}

void TestLongPolling::aDeliveryChangesTheHook()
{
    QTcpServer silentServer; // Accepts connections and never responds.
    QVERIFY(silentServer.listen(QHostAddress::LocalHost));
    const QByteArray endpoint = "http://127.0.0.1:" + QByteArray::number(silentServer.serverPort()) + '/';
    m_client->put("/app/a", applicationBody("a"));
    m_client->put("/app/a/web-hooks/k", hookBody("k", endpoint));
    QTRY_VERIFY(!silentServer.hasPendingConnections());
    const QByteArray tag = tagAt(*m_node, "/app/a/web-hooks/k");
    const auto waiting = begin(*m_node, "/app/a/web-hooks/k", tag);
    m_client->put("/app/a", applicationBody("a", "1"));
    const auto answer = waiting->readResponse();
    QVERIFY(answer);
    QCOMPARE(answer->status, 200);
    QVERIFY(answer->field("ETag") != tag);
}

void TestLongPolling::aChangeOnAnotherNodeIsNews()
{
    NodeProcess node; // Not m_node: if it missed that the other one has left, it would expire no hosts in later tests.
    NodeProcess other;
    QVERIFY(node.start(clusterOptions()) && other.start(clusterOptions({&node})));
    RestClient writer(other.port());
    writer.put("/app/a", applicationBody("a"));
    QTRY_VERIFY(!tagAt(node, "/app/a").isEmpty());
    const auto waiting = begin(node, "/app/a", tagAt(other, "/app/a"));
    const RawResponse written = writer.put("/app/a", applicationBody("a", "1"));
    const auto answer = waiting->readResponse();
    QVERIFY(answer);
    QCOMPARE(answer->status, 200);
    QCOMPARE(answer->field("ETag"), written.field("ETag"));
    QCOMPARE(answer->body, written.body);
    QCOMPARE(other.terminate(), 0);
}

void TestLongPolling::aTagIsGoodForAnotherNode()
{
    NodeProcess first;
    NodeProcess second;
    QVERIFY(first.start(clusterOptions()));
    QVERIFY(second.start(clusterOptions({&first})));
    RestClient(first.port()).put("/srv/s/h1", hostBody("h1"));
    QTRY_COMPARE(tagAt(second, "/srv/s"), tagAt(first, "/srv/s"));
    const QByteArray tag = tagAt(first, "/srv/s");

    const auto cut = begin(first, "/srv/s", tag);
    first.kill();
    QVERIFY(!cut->readResponse());
    const auto waiting = begin(second, "/srv/s", tag);
    RestClient(second.port()).put("/srv/s/h2", hostBody("h2"));
    const auto answer = waiting->readResponse();
    QVERIFY(answer);
    QCOMPARE(namesIn(*answer), (QByteArrayList{"h1", "h2"}));
}

void TestLongPolling::noChangeIsMissed()
{
    constexpr int writes = 400;
    m_client->put("/app/a", applicationBody("a", "0"));
    std::thread writer([port = m_node->port()] {
        RestClient client(port);
        for (int i = 1; i <= writes; ++i)
            client.put("/app/a", applicationBody("a", QByteArray::number(i)));
    });
    RawClient reader(m_node->port());
    QByteArray tag;
    int seen = 0;
    bool isInOrder = true;
    while (seen < writes && isInOrder) {
        const auto answer = reader.request("GET", "/app/a", {}, waitFor(longWait, tag));
        if (!answer || answer->status != 200)
            break;
        tag = answer->field("ETag");
        const int now = jsonOf(*answer)["config"_L1].toInt(-1);
        isInOrder = now >= seen;
        seen = now;
    }
    writer.join();
    QVERIFY(isInOrder);
    QCOMPARE(seen, writes);
}

void TestLongPolling::oneChangeAnswersAHundred()
{
    m_client->put("/srv/s/h1", hostBody("h1"));
    const QByteArray tag = tagAt(*m_node, "/srv/s");
    std::vector<RawClient> clients;
    for (int i = 0; i < 100; ++i) {
        clients.emplace_back(m_node->port());
        clients.back().send(RawClient::requestBytes("GET", "/srv/s", {}, waitFor(longWait, tag)));
    }
    waitUntilWaiting(*m_node, 100);
    m_client->put("/srv/s/h2", hostBody("h2"));
    const RawResponse now = m_client->get("/srv/s");
    for (RawClient &client : clients) {
        const auto answer = client.readResponse();
        QVERIFY(answer);
        QCOMPARE(answer->status, 200);
        QCOMPARE(answer->body, now.body);
    }
    waitUntilWaiting(*m_node, 0);
}

void TestLongPolling::aClientThatGoesIsForgotten()
{
    m_client->put("/app/a", applicationBody("a"));
    const QByteArray tag = tagAt(*m_node, "/app/a");
    // The other connection is that of the check itself. QTRY_COMPARE would check twice, and then count the connection
    // of the previous check.
    const auto onlyThisClientIsConnected = [this] { return metric(*m_node, "nesoi_http_connections") == 2.0; };
    QVERIFY(QTest::qWaitFor(onlyThisClientIsConnected, testPatienceMs));
    const auto waiting = begin(*m_node, "/app/a", tag);
    waiting->reset();
    waitUntilWaiting(*m_node, 0);
    begin(*m_node, "/app/a", tag).reset(); // Closes the connection, which looks like a half-close.
    waitUntilWaiting(*m_node, 0);
    QVERIFY(QTest::qWaitFor(onlyThisClientIsConnected, testPatienceMs));
    QCOMPARE(m_client->put("/app/a", applicationBody("a", "1")).status, 200);
}

void TestLongPolling::aClientThatSaidAllIsAnsweredAtOnce()
{
    m_client->put("/app/a", applicationBody("a"));
    const auto waiting = begin(*m_node, "/app/a", tagAt(*m_node, "/app/a"));
    waiting->finishSending();
    QCOMPARE(waiting->readResponse()->status, 304);
    QCOMPARE(waiting->waitForEnd(), RawClient::End::Closed);
}

void TestLongPolling::allAreAnsweredWhenTheNodeStops()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient(node.port()).put("/app/a", applicationBody("a"));
    const auto waiting = begin(node, "/app/a", tagAt(node, "/app/a"));
    node.signal(SIGTERM);
    const auto answer = waiting->readResponse();
    QVERIFY(answer);
    QCOMPARE(answer->status, 304);
    QCOMPARE(answer->field("Connection"), QByteArray("close"));
    QCOMPARE(node.waitForExit(), 0);
}

void TestLongPolling::onlyTheLivingAreShown()
{
    m_client->put("/srv/s/h1", hostBody("h1", R"(, "ttl": 3600)"));
    m_client->put("/srv/s/h2", hostBody("h2"));
    QCOMPARE(tagAt(*m_node, "/srv/s?alive=true"), tagAt(*m_node, "/srv/s")); // The same text while no host is dead.
    m_client->put("/srv/s/h1", hostBody("h1", R"(, "ttl": 1)"));
    const QByteArray both = tagAt(*m_node, "/srv/s");
    QTRY_COMPARE(namesIn(m_client->get("/srv/s?alive=true")), QByteArrayList{"h2"});
    const QByteArray one = tagAt(*m_node, "/srv/s?alive=true");
    QCOMPARE(namesIn(m_client->get("/srv/s")), (QByteArrayList{"h1", "h2"}));
    QCOMPARE(namesIn(m_client->get("/srv/s?alive=false")), (QByteArrayList{"h1", "h2"}));
    QCOMPARE(tagAt(*m_node, "/srv/s"), both);
    QCOMPARE(m_client->get("/srv/s?alive=true", "If-None-Match: " + one + "\r\n").status, 304);

    m_client->remove("/srv/s/h1"); // Changes of hosts that are not shown do not matter.
    QCOMPARE(tagAt(*m_node, "/srv/s?alive=true"), one);
    QVERIFY(!linkTarget(m_client->get("/srv/s?alive=true"), "Subscriptions").isNull());
}

void TestLongPolling::theLivingArePagedThrough()
{
    m_client->put("/srv/p/a", hostBody("a"));
    m_client->put("/srv/p/b", hostBody("b", R"(, "ttl": 1)"));
    m_client->put("/srv/p/c", hostBody("c"));
    m_client->put("/srv/p/d", hostBody("d"));
    QTRY_COMPARE(namesIn(m_client->get("/srv/p?alive=true")), (QByteArrayList{"a", "c", "d"}));
    const RawResponse first = m_client->get("/srv/p?alive=true&limit=2");
    QCOMPARE(namesIn(first), (QByteArrayList{"a", "c"}));
    const QByteArray next = linkTarget(first, "next");
    QVERIFY(next.startsWith("http://node/srv/p?"));
    const RawResponse second = m_client->get(next.sliced(qsizetype(qstrlen("http://node"))));
    QCOMPARE(namesIn(second), QByteArrayList{"d"});
    QVERIFY(linkTarget(second, "next").isNull());
    QVERIFY(first.field("ETag") != tagAt(*m_node, "/srv/p?alive=true"));
    QVERIFY(linkTarget(m_client->get("/srv/p?alive=true&limit=3"), "next").isNull());
    QCOMPARE(namesIn(m_client->get("/srv/p?alive=true&prefix=d")), QByteArrayList{"d"});
    QCOMPARE(namesIn(m_client->get("/srv/p?alive=true&prefix=b")), QByteArrayList());
}

void TestLongPolling::theMasterIsSoughtAmongTheLiving()
{
    m_client->put("/srv/m/a", hostBody("a", R"(, "master": true)"));
    m_client->put("/srv/m/b", hostBody("b", R"(, "master": true, "ttl": 1)"));
    m_client->put("/srv/m/c", hostBody("c"));
    QCOMPARE(namesIn(m_client->get("/srv/m?master=true")), QByteArrayList{"b"});
    QTRY_COMPARE(namesIn(m_client->get("/srv/m?master=true&alive=true")), QByteArrayList{"a"});
    QCOMPARE(namesIn(m_client->get("/srv/m?master=true")), QByteArrayList{"b"});
    m_client->remove("/srv/m/a");
    QCOMPARE(m_client->get("/srv/m?master=true&alive=true").body, QByteArray("{}\n"));
}

void TestLongPolling::aliveIsTrueOrFalse_data()
{
    QTest::addColumn<QByteArray>("query");
    for (const char *query : {"alive", "alive=", "alive=yes", "alive=True", "alive=1", "master=true&alive=x"})
        QTest::addRow("%s", query) << QByteArray(query);
}

void TestLongPolling::aliveIsTrueOrFalse()
{
    QFETCH(QByteArray, query);
    const RawResponse answer = m_client->get("/srv/s?" + query);
    QCOMPARE(answer.status, 400);
    QCOMPARE(problemType(answer), QByteArray("bad-query"));
}

void TestLongPolling::dyingAndComingBackIsNews()
{
    m_client->put("/srv/s/h1", hostBody("h1", R"(, "ttl": 2)"));
    const QByteArray whileAlive = tagAt(*m_node, "/srv/s");
    const RawResponse dead = m_client->get("/srv/s?alive=true", waitFor(longWait, whileAlive));
    QCOMPARE(dead.status, 200);
    QCOMPARE(dead.body, QByteArray("{}\n"));
    const auto coming = begin(*m_node, "/srv/s?alive=true", dead.field("ETag"));
    m_client->put("/srv/s/h1", hostBody("h1", R"(, "ttl": 60)"));
    const auto alive = coming->readResponse();
    QVERIFY(alive);
    QCOMPARE(namesIn(*alive), QByteArrayList{"h1"});
}

void TestLongPolling::refreshesAreNoNewsForAService()
{
    m_client->put("/srv/s/h1", hostBody("h1"));
    const QByteArray tag = tagAt(*m_node, "/srv/s");
    const auto waiting = begin(*m_node, "/srv/s", tag);
    RawClient impatient(m_node->port());
    impatient.send(RawClient::requestBytes("GET", "/srv/s", {}, waitFor(longWait, tag)));
    waitUntilWaiting(*m_node, 2);
    m_client->put("/srv/s/h1", hostBody("h1"));
    QVERIFY(tagAt(*m_node, "/srv/s") != tag);

    impatient.finishSending(); // Ends the wait.
    const auto timeIsUp = impatient.readResponse();
    QVERIFY(timeIsUp);
    QCOMPARE(timeIsUp->status, 200);
    QCOMPARE(timeIsUp->field("ETag"), tagAt(*m_node, "/srv/s"));
    waitUntilWaiting(*m_node, 1);
    QVERIFY(!waiting->hasInput());
    m_client->put("/srv/s/h1", hostBody("h1", R"(, "ttl": 60)"));
    QVERIFY(waiting->readResponse());
}

void TestLongPolling::anotherPageIsNews()
{
    m_client->put("/srv/s/h1", hostBody("h1"));
    const auto waiting = begin(*m_node, "/srv/s?limit=1", tagAt(*m_node, "/srv/s?limit=1"));
    m_client->put("/srv/s/h2", hostBody("h2"));
    const auto answer = waiting->readResponse();
    QVERIFY(answer);
    QVERIFY(!answer->field("Link").isEmpty());
}

void TestLongPolling::aRefreshThatMakesAnotherHostTheMasterIsNews()
{
    const QByteArray isMaster(R"(, "master": true)");
    m_client->put("/srv/s/h1", hostBody("h1", isMaster));
    m_client->put("/srv/s/h2", hostBody("h2", isMaster));
    const auto waiting = begin(*m_node, "/srv/s?master=true", tagAt(*m_node, "/srv/s?master=true"));
    m_client->put("/srv/s/h1", hostBody("h1", isMaster));
    const auto answer = waiting->readResponse();
    QVERIFY(answer);
    QCOMPARE(namesIn(*answer), QByteArrayList{"h1"});
}

QTEST_GUILESS_MAIN(TestLongPolling)

} // namespace tst_longpolling

#include "tst_longpolling.moc"
