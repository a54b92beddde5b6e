// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hookreceiver.h"
#include "nodeprocess.h"
#include "prometheustext.h"
#include "restclient.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QMessageAuthenticationCode>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>
#include <array>
#include <deque>
#include <set>

#include <sqlite3.h>
#include <sys/resource.h>
#include <unistd.h>

namespace tst_webhooks
{

using namespace Qt::StringLiterals;
using namespace nesoi;

namespace
{

QJsonArray arrayOf(const RawResponse &response)
{
    return QJsonDocument::fromJson(response.body).array();
}

QJsonObject bodyOf(const ReceivedNotification &notification)
{
    return QJsonDocument::fromJson(notification.body).object();
}

bool leads(const NodeProcess &node)
{
    const QJsonObject cluster = jsonOf(RestClient(node.port()).get("/cluster"));
    return cluster["leader"_L1] == cluster["self"_L1]["id"_L1];
}

/// Registers a hook, and waits until the thread of web-hooks has seen it: that thread responds to the GET. If it found
/// a later change together with the new hook, it would report this as "replaced", and perhaps twice.
bool registerHook(RestClient &client, const QByteArray &subject, const QByteArray &body)
{
    const QByteArray hooks = subject + "/web-hooks";
    return client.post(hooks, body).status == 201 && client.get(hooks).status == 200;
}

/// Waits for the second retry of a new hook. First retries of earlier notifications are due before that.
bool awaitLaterRetry(const NodeProcess &node)
{
    RestClient client(node.port());
    client.put("/app/later/web-hooks/h", hookBody("h", "http://127.0.0.1:1/"));
    client.put("/app/later", applicationBody("later"));
    const auto isRetried = [&] { return jsonOf(client.get("/app/later/web-hooks/h"))["failures"_L1].toInt() >= 3; };
    return QTest::qWaitFor(isRetried, testPatienceMs);
}

/// Returns whether the data file says that this hook has accepted a notification.
bool hasStoredDelivery(const NodeProcess &node, const QByteArray &hook)
{
    const QByteArray query = "SELECT 1 FROM checkpoint WHERE accepted AND state <> 0 AND hook = '" + hook + '\'';
    sqlite3 *file = nullptr;
    sqlite3_stmt *statement = nullptr;
    const bool isFound = sqlite3_open_v2(qPrintable(node.dataFile()), &file, SQLITE_OPEN_READONLY, nullptr) == SQLITE_OK
        && sqlite3_prepare_v2(file, query.constData(), -1, &statement, nullptr) == SQLITE_OK
        && sqlite3_step(statement) == SQLITE_ROW;
    sqlite3_finalize(statement);
    sqlite3_close(file);
    return isFound;
}

bool know(const std::array<NodeProcess, 2> &nodes, QByteArrayView path)
{
    return std::ranges::all_of(
        nodes, [path](const NodeProcess &node) { return RestClient(node.port()).get(path).status == 200; });
}

} // namespace

/// Tests web-hooks from end to end, with real nodes and a real receiver. (Failing leaders and split networks:
/// tests/cluster.)
class TestWebHooks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();

    void everyKindOfChangeIsReported();
    void receiversLeaveOpenFilesForClients();
    void aNegativeChunkEndsNoNodeWithLittleAddressSpace();
    void notificationsOfAServiceNameTheChangedHosts();
    void aHostThatIsOnlyRefreshedIsNoNewsUnlessOneAsks();
    void aHostsDeathReturnAndDeletionAreDelivered();
    void changesDuringADeliveryAreFoldedIntoOne();
    void notificationsAreSignedWithTheSecret();
    void whatPublicUrlSaysIsWhatNotificationsPointTo();

    void aReceiverThatFailsIsTriedAgain();
    void aHangingReceiverDelaysNoOthers();
    void aHangingReceiverTimesOut();
    void aCorrectedHookIsNotifiedAtOnce();
    void aHookThatPointsAtNesoiChangesNothing_data();
    void aHookThatPointsAtNesoiChangesNothing();
    void noHookReachesWhatThePolicyForbids();
    void nothingIsSentToADeletedHook();

    void aHookOfOneNodeIsNotifiedOfAChangeOnAnother();
    void anyNodeSaysHowAHookIsDoing();
    void anyNodeHasATestSent();
    void anotherNodeDeliversTheRestOfAStoppedOne();
    void aRestartDeliversOnlyUndeliveredChanges();
    void aHostThatIsNotRefreshedAfterTheStartExpires();

private:
    /// A node that is the leader, and a hook of /app/shop with this path of the receiver.
    void startOne(NodeProcess &node, QByteArrayView path = "/ok", const QStringList &options = {});
    void startTwo(std::array<NodeProcess, 2> &nodes, QByteArrayView path = "/ok");

    HookReceiver m_receiver;
};

void TestWebHooks::initTestCase()
{
    qputenv("NESOI_HOOK_TIMEOUT", "60");
    qputenv("NESOI_HOOK_CONNECT_TIMEOUT", "60");
    QVERIFY(m_receiver.start());
}

void TestWebHooks::startOne(NodeProcess &node, QByteArrayView path, const QStringList &options)
{
    m_receiver.kill();
    QVERIFY(m_receiver.start());
    QVERIFY2(node.start(options), node.log());
    // Until it has sent a notification. From then on changes are delivered.
    RestClient client(node.port());
    QVERIFY(registerHook(client, "/app/warm", hookBody("warm", m_receiver.url())));
    client.put("/app/warm", applicationBody("warm"));
    QVERIFY(m_receiver.waitFor(1));
    client.remove("/app/warm/web-hooks/warm");
    m_receiver.kill();
    QVERIFY(m_receiver.start());
    QVERIFY(registerHook(client, "/app/shop", hookBody("mine", m_receiver.url(path))));
}

void TestWebHooks::startTwo(std::array<NodeProcess, 2> &nodes, QByteArrayView path)
{
    m_receiver.kill();
    QVERIFY(m_receiver.start());
    QVERIFY2(nodes[0].start(patientClusterOptions()), nodes[0].log());
    QVERIFY2(nodes[1].start(patientClusterOptions({&nodes[0]})), nodes[1].log());
    const auto agree = [&nodes] {
        return leads(nodes[0]) != leads(nodes[1])
            && jsonOf(RestClient(nodes[0].port()).get("/cluster"))["members"_L1].toArray().size() == 2;
    };
    QVERIFY(QTest::qWaitFor(agree, testPatienceMs));
    QCOMPARE(RestClient(nodes[0].port()).post("/app/shop/web-hooks", hookBody("mine", m_receiver.url(path))).status,
             201);
    QVERIFY(QTest::qWaitFor([&nodes] { return know(nodes, "/app/shop/web-hooks/mine"); }, testPatienceMs));
}

// ---- What is told

void TestWebHooks::everyKindOfChangeIsReported()
{
    NodeProcess node;
    startOne(node);
    RestClient client(node.port());
    const QString created = jsonOf(client.put("/app/shop", applicationBody("shop")))["updated_at"_L1].toString();
    QVERIFY(m_receiver.waitFor(1));
    client.put("/app/shop", applicationBody("shop", "1"));
    QVERIFY(m_receiver.waitFor(2));
    client.remove("/app/shop");
    QVERIFY(m_receiver.waitFor(3));

    const auto received = m_receiver.received();
    QCOMPARE(received.size(), size_t(3));
    QStringList events;
    std::set<QByteArray> ids;
    for (const ReceivedNotification &one : received) {
        QCOMPARE(one.method, "POST"_ba);
        QCOMPARE(one.field("Content-Type"), "application/json"_ba);
        QVERIFY(one.body.startsWith(R"({"name": "mine", "uri": "http://127.0.0.1:)"));
        QCOMPARE(bodyOf(one)["uri"_L1].toString(), u"http://127.0.0.1:%1/app/shop"_s.arg(node.port()));
        events << bodyOf(one)["event"_L1].toString();
        ids.insert(one.field("webhook-id"));
    }
    QCOMPARE(events, QStringList({u"created"_s, u"replaced"_s, u"deleted"_s}));
    QCOMPARE(bodyOf(received[0])["updated_at"_L1].toString(), created);
    QCOMPARE(ids.size(), size_t(3));
}

void TestWebHooks::aNegativeChunkEndsNoNodeWithLittleAddressSpace()
{
    NodeProcess node;
    const QByteArray response = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n-80000001\r\n";
    startOne(node, "/raw?hex=" + response.toHex() + "&repeat=" + QByteArray(100, 'x').toHex());
    QFile memory(u"/proc/%1/statm"_s.arg(node.pid()));
    QVERIFY(memory.open(QFile::ReadOnly));
    const rlim_t bytes = memory.readAll().split(' ').first().toULongLong() * rlim_t(sysconf(_SC_PAGESIZE)) + (1U << 30);
    const rlimit little{bytes, bytes};
    if (!isSanitized) // Sanitizers end a program whose allocation fails.
        QCOMPARE(prlimit(static_cast<pid_t>(node.pid()), RLIMIT_AS, &little, nullptr), 0);
    RestClient client(node.port());
    for (int i = 1; i <= 3; ++i) {
        QVERIFY(client.put("/app/shop", applicationBody("shop", QByteArray::number(i))).status / 100 == 2);
        QVERIFY(m_receiver.waitFor(i));
    }
    QCOMPARE(node.terminate(), 0);
}

/// Without a limit, the connections to these receivers would need 288 files.
void TestWebHooks::receiversLeaveOpenFilesForClients()
{
    std::deque<HookReceiver> receivers;
    NodeProcess node;
    node.limitOpenFiles(256);
    QVERIFY2(node.start(), node.log());
    RestClient client(node.port());
    constexpr int hooksEach = 12;
    for (int i = 0; i < 8; ++i) {
        QVERIFY(receivers.emplace_back().start());
        for (int hook = 0; hook < hooksEach; ++hook)
            client.post("/app/shop/web-hooks", hookBody(QByteArray::number(i * 100 + hook), receivers.back().url()));
    }
    QCOMPARE(client.put("/app/shop", applicationBody("shop")).status, 201);
    for (HookReceiver &receiver : receivers)
        QVERIFY(receiver.waitFor(hooksEach));
    std::deque<RestClient> clients;
    for (int i = 0; i < 120; ++i)
        QCOMPARE(clients.emplace_back(node.port()).get("/livez").status, 200);
    QVERIFY(client.get("/metrics").body.contains("nesoi_hook_deliveries_total{outcome=\"unreachable\"} 0\n"));
    QVERIFY2(!node.log().contains("Cannot accept"), node.log());
}

void TestWebHooks::notificationsOfAServiceNameTheChangedHosts()
{
    NodeProcess node;
    startOne(node);
    RestClient client(node.port());
    QVERIFY(registerHook(client, "/srv/shop", hookBody("hosts", m_receiver.url())));
    client.put("/srv/shop/web1", hostBody("web1"));
    QVERIFY(m_receiver.waitFor(1));
    const QJsonObject body = bodyOf(m_receiver.received().front());
    QCOMPARE(body["changes"_L1].toArray(), QJsonArray{u"/srv/shop/web1"_s});
    QCOMPARE(body["event"_L1].toString(), u"created"_s);
    QVERIFY(body["uri"_L1].toString().endsWith("/srv/shop"_L1));
}

void TestWebHooks::aHostThatIsOnlyRefreshedIsNoNewsUnlessOneAsks()
{
    NodeProcess node;
    startOne(node);
    RestClient client(node.port());
    QVERIFY(registerHook(client, "/srv/shop", hookBody("plain", m_receiver.url("/ok/plain"))));
    const QByteArray keen = R"({"name": "keen", "refreshes": true, "endpoint": ")" + m_receiver.url("/ok/keen") + "\"}";
    QVERIFY(registerHook(client, "/srv/shop", keen));
    client.put("/srv/shop/web1", hostBody("web1"));
    QVERIFY(m_receiver.waitFor(2)); // From now on both are served.
    client.put("/srv/shop/web1", hostBody("web1"));
    QVERIFY(m_receiver.waitFor(3));
    QCOMPARE(m_receiver.received().back().target, "/ok/keen"_ba);
    client.put("/srv/shop/web1", hostBody("web1", R"(, "zone": "b")"));
    QVERIFY(m_receiver.waitFor(5));
    QByteArrayList targets;
    for (const ReceivedNotification &one : m_receiver.received())
        targets << one.target;
    QCOMPARE(targets.count("/ok/keen"_ba), 3);
    QCOMPARE(targets.count("/ok/plain"_ba), 2);
}

void TestWebHooks::aHostsDeathReturnAndDeletionAreDelivered()
{
    NodeProcess node;
    startOne(node);
    RestClient client(node.port());
    QVERIFY(registerHook(client, "/srv/shop", hookBody("hosts", m_receiver.url())));
    const auto lastEvent = [this] {
        const auto received = m_receiver.received();
        return received.empty() ? QString() : bodyOf(received.back())["event"_L1].toString();
    };
    for (const auto &[life, event] : {std::pair{R"(, "ttl": 3600)", u"created"_s},
                                      {R"(, "ttl": 5)", u"expired"_s},
                                      {R"(, "ttl": 3600)", u"revived"_s},
                                      {R"(, "ttl": 1, "reap": 1)", u"deleted"_s}}) {
        client.put("/srv/shop/web1", hostBody("web1", life));
        QTRY_COMPARE(lastEvent(), event);
    }
    QStringList events;
    for (const ReceivedNotification &one : m_receiver.received()) {
        QCOMPARE(bodyOf(one)["changes"_L1].toArray(), QJsonArray{u"/srv/shop/web1"_s});
        events << bodyOf(one)["event"_L1].toString();
    }
    // A slow node folds an event into the next one, unless the test has waited for it.
    const QRegularExpression expected(u"^created (replaced )?expired revived (replaced )?(expired )?deleted$"_s);
    QVERIFY2(events.join(u' ').contains(expected), qPrintable(events.join(u' ')));
}

void TestWebHooks::changesDuringADeliveryAreFoldedIntoOne()
{
    NodeProcess node;
    startOne(node, "/held");
    RestClient client(node.port());
    for (int i = 0; i < 20; ++i)
        client.put("/app/shop", applicationBody("shop", QByteArray::number(i)));
    const QString last = jsonOf(client.get("/app/shop"))["updated_at"_L1].toString();
    QVERIFY(m_receiver.answer("/held", 200));
    const auto isNotifiedOfTheLast = [&] {
        const auto received = m_receiver.received();
        return !received.empty() && bodyOf(received.back())["updated_at"_L1].toString() == last;
    };
    QVERIFY(QTest::qWaitFor(isNotifiedOfTheLast, testPatienceMs));
    QVERIFY(m_receiver.received().size() <= 3);
}

void TestWebHooks::notificationsAreSignedWithTheSecret()
{
    NodeProcess node;
    startOne(node);
    RestClient client(node.port());
    client.put("/app/shop/web-hooks/mine",
               R"({"name": "mine", "secret": "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "endpoint": ")"
                   + m_receiver.url() + "\"}");
    client.put("/app/shop", applicationBody("shop"));
    QVERIFY(m_receiver.waitFor(1));
    const ReceivedNotification got = m_receiver.received().front();
    const QByteArray signedText = got.field("webhook-id") + '.' + got.field("webhook-timestamp") + '.' + got.body;
    const QByteArray expected
        = QMessageAuthenticationCode::hash(signedText, QByteArray::fromBase64("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"),
                                           QCryptographicHash::Sha256)
              .toBase64();
    QCOMPARE(got.field("webhook-signature"), "v1," + expected);
    QVERIFY(!node.log().contains("MfKQ9r8G"));
}

void TestWebHooks::whatPublicUrlSaysIsWhatNotificationsPointTo()
{
    NodeProcess node;
    startOne(node, "/ok", {u"--public-url"_s, u"https://config.example.org/nesoi/"_s});
    RestClient(node.port()).put("/app/shop", applicationBody("shop"));
    QVERIFY(m_receiver.waitFor(1));
    QCOMPARE(bodyOf(m_receiver.received().front())["uri"_L1].toString(),
             u"https://config.example.org/nesoi/app/shop"_s);
}

// ---- What goes wrong

void TestWebHooks::aReceiverThatFailsIsTriedAgain()
{
    NodeProcess node;
    startOne(node, "/status?code=503");
    RestClient client(node.port());
    client.put("/app/shop", applicationBody("shop"));
    QVERIFY(m_receiver.waitFor(1));
    QJsonObject state;
    const auto fails = [&] {
        state = jsonOf(client.get("/app/shop/web-hooks/mine"));
        return state["failures"_L1].toInt() > 0 && state["next_try"_L1].isString();
    };
    QVERIFY(QTest::qWaitFor(fails, testPatienceMs));
    QCOMPARE(state["last_status"_L1].toInt(), 503);

    QVERIFY(m_receiver.answer("/status?code=503", 204));
    const auto recovers
        = [&] { return jsonOf(client.get("/app/shop/web-hooks/mine"))["last_status"_L1].toInt() == 204; };
    QVERIFY(QTest::qWaitFor(recovers, testPatienceMs));
    const auto received = m_receiver.received();
    QVERIFY(received.size() >= 2);
    QCOMPARE(received.front().field("webhook-id"), received.back().field("webhook-id"));
    QVERIFY(received.back().atUs - received.front().atUs >= 700'000); // A second minus at most a fifth.
    const QJsonArray deliveries = arrayOf(client.get("/app/shop/web-hooks/mine/deliveries"));
    QCOMPARE(deliveries.size(), qsizetype(received.size()));
    QCOMPARE(deliveries.first()["outcome"_L1].toString(), u"received"_s);
    QCOMPARE(deliveries.last()["response"_L1].toString(), u"status 503"_s);
    QCOMPARE(node.log().count("was not received by"), 1);
    QCOMPARE(node.log().count("again, after"), 1);
}

void TestWebHooks::aHangingReceiverDelaysNoOthers()
{
    NodeProcess node;
    startOne(node, "/hang");
    HookReceiver other;
    QVERIFY(other.start());
    RestClient client(node.port());
    for (int i = 0; i < 40; ++i) {
        const QByteArray name = "hanging" + QByteArray::number(i);
        client.post("/app/shop/web-hooks", hookBody(name, m_receiver.url("/hang")));
    }
    client.post("/app/shop/web-hooks", hookBody("well", other.url()));
    client.put("/app/shop", applicationBody("shop"));
    QVERIFY(m_receiver.waitFor(1));
    QVERIFY(other.waitFor(1));
    QCOMPARE(metric(node, "nesoi_hook_deliveries_total", {{"outcome", "timeout"}}), 0.0); // They still hang.
}

void TestWebHooks::aHangingReceiverTimesOut()
{
    NodeProcess node;
    startOne(node, "/hang", {u"--hook-timeout"_s, u"1"_s, u"--hook-connect-timeout"_s, u"1"_s});
    RestClient client(node.port());
    client.put("/app/shop", applicationBody("shop"));
    QTRY_COMPARE(jsonOf(client.get("/app/shop/web-hooks/mine"))["last_status"_L1].toString(), u"timeout"_s);
}

void TestWebHooks::aCorrectedHookIsNotifiedAtOnce()
{
    NodeProcess node;
    startOne(node, "/status?code=500");
    RestClient client(node.port());
    client.put("/app/shop", applicationBody("shop"));
    const auto state = [&] { return jsonOf(client.get("/app/shop/web-hooks/mine")); };
    QTRY_VERIFY(state()["failures"_L1].toInt() >= 4); // The next try is some eight seconds away.
    const QString nextTry = state()["next_try"_L1].toString();
    client.put("/app/shop/web-hooks/mine", hookBody("mine", m_receiver.url("/ok")));
    QTRY_COMPARE(state()["last_status"_L1].toInt(), 200);
    QCOMPARE_LT(state()["last_delivery"_L1].toString(), nextTry);
    QCOMPARE(m_receiver.received().back().target, "/ok"_ba);
}

void TestWebHooks::aHookThatPointsAtNesoiChangesNothing_data()
{
    QTest::addColumn<QByteArray>("target");
    QTest::newRow("its own registration") << QByteArray("/app/shop/web-hooks");
    QTest::newRow("its own test") << QByteArray("/app/shop/web-hooks/mine/test");
    QTest::newRow("what members tell each other") << QByteArray("/cluster/hooks");
}

void TestWebHooks::aHookThatPointsAtNesoiChangesNothing()
{
    QFETCH(const QByteArray, target);
    NodeProcess node;
    startOne(node);
    RestClient client(node.port());
    client.put("/app/shop/web-hooks/mine",
               hookBody("mine", "http://127.0.0.1:" + QByteArray::number(node.port()) + target));
    client.put("/app/shop", applicationBody("shop"));
    const auto isRefused
        = [&] { return jsonOf(client.get("/app/shop/web-hooks/mine"))["last_status"_L1].toInt() == 403; };
    QVERIFY(QTest::qWaitFor(isRefused, testPatienceMs));
    QVERIFY(arrayOf(client.get("/app/shop/web-hooks/mine/deliveries"))
                .first()["response"_L1]
                .toString()
                .contains("hook-loop"_L1));
    QCOMPARE(namesIn(client.get("/app/shop/web-hooks")), QByteArrayList{"mine"});
    QVERIFY(node.isRunning());
    QCOMPARE(node.terminate(), std::optional(0));
}

void TestWebHooks::noHookReachesWhatThePolicyForbids()
{
    NodeProcess node;
    QVERIFY2(node.start({u"--hook-deny"_s, u"127.0.0.0/8"_s, u"--hook-deny"_s, u"::1"_s}), node.log());
    RestClient client(node.port());
    const qsizetype before = qsizetype(m_receiver.received().size());
    // A name is not known to be forbidden before it is looked up.
    const QByteArray endpoint = "http://localhost:" + QByteArray::number(m_receiver.port()) + "/ok";
    client.put("/app/shop/web-hooks/named", hookBody("named", endpoint));
    client.put("/app/shop", applicationBody("shop"));
    const auto isForbidden = [&] {
        return jsonOf(client.get("/app/shop/web-hooks/named"))["last_status"_L1].toString() == u"forbidden"_s;
    };
    QVERIFY(QTest::qWaitFor(isForbidden, testPatienceMs));
    QCOMPARE(qsizetype(m_receiver.received().size()), before);
}

void TestWebHooks::nothingIsSentToADeletedHook()
{
    NodeProcess node;
    startOne(node, "/status?code=500");
    RestClient client(node.port());
    client.put("/app/shop", applicationBody("shop"));
    QVERIFY(m_receiver.waitFor(1));
    QCOMPARE(client.remove("/app/shop/web-hooks/mine").status, 204);
    QVERIFY(registerHook(client, "/app/shop", hookBody("other", m_receiver.url("/ok"))));
    client.put("/app/shop", applicationBody("shop", "2"));
    QTRY_COMPARE(m_receiver.received().back().target, "/ok"_ba);
    const size_t count = m_receiver.received().size();
    QVERIFY(awaitLaterRetry(node));
    QCOMPARE(m_receiver.received().size(), count);
}

// ---- A cluster

void TestWebHooks::aHookOfOneNodeIsNotifiedOfAChangeOnAnother()
{
    std::array<NodeProcess, 2> nodes;
    startTwo(nodes);
    for (const NodeProcess &node : nodes) {
        const QString written
            = jsonOf(RestClient(node.port()).put("/app/shop", applicationBody("shop")))["updated_at"_L1].toString();
        const auto isNotified = [&] {
            const auto received = m_receiver.received();
            return !received.empty() && bodyOf(received.back())["updated_at"_L1].toString() == written;
        };
        QVERIFY(QTest::qWaitFor(isNotified, testPatienceMs));
    }
    QCOMPARE(m_receiver.received().size(), size_t(2));
}

void TestWebHooks::anyNodeSaysHowAHookIsDoing()
{
    std::array<NodeProcess, 2> nodes;
    startTwo(nodes);
    RestClient(nodes[0].port()).put("/app/shop", applicationBody("shop"));
    QVERIFY(m_receiver.waitFor(1));
    const auto areSame = [&] {
        const RawResponse one = RestClient(nodes[0].port()).get("/app/shop/web-hooks/mine");
        const RawResponse other = RestClient(nodes[1].port()).get("/app/shop/web-hooks/mine");
        return jsonOf(one)["last_status"_L1].toInt() == 200 && one.body == other.body
            && one.field("ETag") == other.field("ETag");
    };
    QVERIFY(QTest::qWaitFor(areSame, testPatienceMs));
    for (const NodeProcess &node : nodes) {
        const QJsonArray deliveries = arrayOf(RestClient(node.port()).get("/app/shop/web-hooks/mine/deliveries"));
        QCOMPARE(deliveries.size(), 1);
        QCOMPARE(deliveries.first()["id"_L1].toString().toLatin1(), m_receiver.received().front().field("webhook-id"));
    }
}

void TestWebHooks::anyNodeHasATestSent()
{
    std::array<NodeProcess, 2> nodes;
    startTwo(nodes, "/status?code=418");
    for (const NodeProcess &node : nodes) {
        const RawResponse response = RestClient(node.port()).post("/app/shop/web-hooks/mine/test", "");
        QCOMPARE(response.status, 200);
        QCOMPARE(jsonOf(response)["status"_L1].toInt(), 418);
        QCOMPARE(jsonOf(response)["outcome"_L1].toString(), u"refused"_s);
    }
    QCOMPARE(m_receiver.received().size(), size_t(2));
    QCOMPARE(bodyOf(m_receiver.received().front())["event"_L1].toString(), u"test"_s);
    QVERIFY(awaitLaterRetry(nodes[0])); // A test is not repeated.
    QCOMPARE(m_receiver.received().size(), size_t(2));
}

void TestWebHooks::anotherNodeDeliversTheRestOfAStoppedOne()
{
    std::array<NodeProcess, 2> nodes;
    startTwo(nodes, "/status?code=503");
    NodeProcess &leader = leads(nodes[0]) ? nodes[0] : nodes[1];
    RestClient(nodes[0].port()).put("/app/shop", applicationBody("shop"));
    QVERIFY(m_receiver.waitFor(1));
    QCOMPARE(leader.terminate(), std::optional(0));
    QVERIFY(m_receiver.answer("/status?code=503", 204));
    const ReceivedNotification first = m_receiver.received().front();
    // Each leader sends its own.
    QTRY_VERIFY(m_receiver.received().back().field("webhook-id") != first.field("webhook-id"));
    QCOMPARE(bodyOf(first)["uri"_L1].toString().section(u'/', 3), u"app/shop"_s);
    QCOMPARE(bodyOf(m_receiver.received().back())["uri"_L1].toString().section(u'/', 3), u"app/shop"_s);
}

void TestWebHooks::aRestartDeliversOnlyUndeliveredChanges()
{
    NodeProcess node;
    startOne(node, "/status?code=503");
    RestClient client(node.port());
    QVERIFY(registerHook(client, "/app/other", hookBody("other", m_receiver.url("/ok/other"))));
    client.put("/app/other", applicationBody("other"));
    client.put("/app/shop", applicationBody("shop"));
    QVERIFY(m_receiver.waitFor(2));
    QTRY_VERIFY(hasStoredDelivery(node, "/app/other/web-hooks/other"));
    node.kill();
    const auto before = std::ssize(m_receiver.received());
    QVERIFY2(node.start(), node.log());
    QVERIFY(m_receiver.waitFor(before + 1));
    QVERIFY(awaitLaterRetry(node));
    QByteArrayList targets;
    for (const ReceivedNotification &one : m_receiver.received(before))
        targets << one.target;
    QVERIFY(targets.contains("/status?code=503"_ba));
    QVERIFY(!targets.contains("/ok/other"_ba));
}

void TestWebHooks::aHostThatIsNotRefreshedAfterTheStartExpires()
{
    NodeProcess node;
    startOne(node);
    RestClient client(node.port());
    client.put("/srv/shop/web2", hostBody("web2"));
    QVERIFY(registerHook(client, "/srv/shop", hookBody("hosts", m_receiver.url())));
    client.put("/srv/shop/web1", hostBody("web1", R"(, "ttl": 8)"));
    QTRY_VERIFY(hasStoredDelivery(node, "/srv/shop/web-hooks/hosts"));
    node.kill();
    const auto before = static_cast<qsizetype>(m_receiver.received().size());
    QTest::qWait(8000); // The node is down for longer than the host's ttl.
    QVERIFY2(node.start(), node.log());
    QVERIFY(m_receiver.waitFor(before + 1));
    QCOMPARE(bodyOf(m_receiver.received()[static_cast<size_t>(before)])["event"_L1].toString(), u"expired"_s);
    QCOMPARE(bodyOf(m_receiver.received()[static_cast<size_t>(before)])["changes"_L1].toArray(),
             QJsonArray{u"/srv/shop/web1"_s});
}

QTEST_GUILESS_MAIN(TestWebHooks)

} // namespace tst_webhooks

#include "tst_webhooks.moc"
