// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "nodeprocess.h"
#include "prometheustext.h"
#include "rawclient.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTest>

#include <chrono>
#include <memory>
#include <vector>

#include <sys/resource.h>

namespace tst_hostile
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

using Clock = std::chrono::steady_clock;

constexpr qint64 mebi = 1024 * 1024;
constexpr qint64 sensibleRssKiB = 200 * 1024; ///< A node with almost no data never needs this much.

qint64 millisecondsSince(Clock::time_point begin)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - begin).count();
}

/// Returns the body of a PUT to /app/NAME with this size.
QByteArray application(QByteArrayView name, qsizetype size = 0)
{
    const QByteArray begin = "{\"name\":\"" + name.toByteArray() + "\",\"config\":\"";
    return begin + QByteArray(qMax<qsizetype>(0, size - begin.size() - 2), 'x') + "\"}";
}

QByteArray get(QByteArrayView target)
{
    return RawClient::requestBytes("GET", target);
}

QByteArray put(QByteArrayView name, qsizetype size = 0)
{
    return RawClient::requestBytes("PUT", "/app/" + name.toByteArray(), application(name, size));
}

/// The same with a chunked body, in chunks of one byte.
QByteArray chunkedPut(QByteArrayView name, qsizetype size = 0)
{
    QByteArray bytes
        = "PUT /app/" + name.toByteArray() + " HTTP/1.1\r\nHost: node\r\nTransfer-Encoding: chunked\r\n\r\n";
    for (const char byte : application(name, size))
        bytes.append("1\r\n").append(byte).append("\r\n");
    return bytes + "0\r\n\r\n";
}

bool isProblem(const RawResponse &response)
{
    const QJsonObject problem = QJsonDocument::fromJson(response.body).object();
    return response.field("Content-Type") == "application/problem+json"
        && problem.value(u"status"_s).toInt() == response.status && !problem.value(u"detail"_s).toString().isEmpty();
}

int statusOf(const std::optional<RawResponse> &response)
{
    return response ? response->status : 0;
}

/// Raises this process's limit on descriptors to its maximum.
rlim_t raiseDescriptorLimit()
{
    rlimit limit{};
    getrlimit(RLIMIT_NOFILE, &limit);
    limit.rlim_cur = limit.rlim_max;
    setrlimit(RLIMIT_NOFILE, &limit);
    return limit.rlim_cur;
}

} // namespace

/// Tests malicious clients with a real node. After each test, cleanup() checks that the node still works well.
class TestHostile : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void cleanup();

    void refusesWhatIsNoRequest_data();
    void refusesWhatIsNoRequest();
    void servesWhatOnlyLooksOdd_data();
    void servesWhatOnlyLooksOdd();
    void answersAreJsonWhateverWasAsked_data();
    void answersAreJsonWhateverWasAsked();
    void refusesAnEndlessHead();
    void refusesAnEndlessBody();
    void refusesWhatPrintsMuchLargerThanItWas();
    void randomBytesDoNoHarm();

    void closesOnSlowSenders_data();
    void closesOnSlowSenders();
    void closesOnWhoSendsAByteNowAndThen_data();
    void closesOnWhoSendsAByteNowAndThen();
    void closesIdleConnections();
    void answersHalfClosedConnections_data();
    void answersHalfClosedConnections();
    void closesWhenHalfARequestIsAllThatComes();
    void forgetsClientsThatVanish();

    void answersPipelinedRequestsInOrder();
    void splitsDoNoHarm();
    void takesABodyByteByByte_data();
    void takesABodyByteByByte();
    void closesAfterTheAnswerWhereAsked_data();
    void closesAfterTheAnswerWhereAsked();
    void answersNothingAfterClose();
    void saysContinueToWhoWaitsForIt();
    void headIsGetWithoutBody_data();
    void headIsGetWithoutBody();
    void refusesHeadWithoutBody_data();
    void refusesHeadWithoutBody();

    void pipeliningDoesNotKeepOthersWaiting_data();
    void pipeliningDoesNotKeepOthersWaiting();
    void boundsWhatWaitsForClientsThatDoNotRead();
    void boundsUnfinishedRequests_data();
    void boundsUnfinishedRequests();
    void keepsNoMemoryOfPastRequests();
    void capsConnections();
    void refusedClientsTakeNoPlaces();
    void refusedClientsLeaveDescriptorsToOthers();
    void servesAgainAfterRunningOutOfDescriptors();
    void servesBeside10000IdleConnections();

private:
    /// Starts the node to test.
    [[nodiscard]] bool startNode(const QStringList &options = {});
    [[nodiscard]] RawClient client(int timeoutMs = testPatienceMs) const
    {
        return RawClient(m_node->port(), timeoutMs);
    }
    [[nodiscard]] int statusOfGet(QByteArrayView target) const;
    /// Reads a number of /metrics, always on the same connection, which counts as one of the open ones.
    [[nodiscard]] double metric(QByteArrayView name);
    [[nodiscard]] bool awaitConnections(int count);

    std::unique_ptr<NodeProcess> m_node;
    std::optional<RawClient> m_observer;
    qint64 m_allowedRssKiB = sensibleRssKiB;
};

void TestHostile::initTestCase()
{
    raiseDescriptorLimit(); // The nodes inherit it.
}

bool TestHostile::startNode(const QStringList &options)
{
    m_node = std::make_unique<NodeProcess>();
    m_allowedRssKiB = sensibleRssKiB;
    return m_node->start(options);
}

/// The node is alive, serves other clients, needs no more memory than before, and shuts down cleanly
/// (sanitizers report by the exit code).
void TestHostile::cleanup()
{
    m_observer.reset();
    if (!m_node)
        return;
    QVERIFY2(m_node->isRunning(), m_node->log());
    QCOMPARE(statusOfGet("/srv"), 200);
    QVERIFY2(isSanitized || m_node->rssKiB() < m_allowedRssKiB, QByteArray::number(m_node->rssKiB()));
    QVERIFY2(m_node->terminate() == 0, m_node->log());
    m_node.reset();
}

int TestHostile::statusOfGet(QByteArrayView target) const
{
    return statusOf(client().request("GET", target));
}

/// Waits until the node has this number of connections, including the one that asks. It checks only once after each
/// wait, because the connection of the previous check may still exist.
bool TestHostile::awaitConnections(int count)
{
    return QTest::qWaitFor([this, count] { return metric("nesoi_http_connections") == count; }, testPatienceMs);
}

double TestHostile::metric(QByteArrayView name)
{
    if (!m_observer)
        m_observer = client();
    const auto page = m_observer->request("GET", "/metrics");
    const QByteArray lines = page ? '\n' + page->body : QByteArray();
    const qsizetype line = lines.indexOf('\n' + name.toByteArray() + ' ');
    if (line < 0)
        return -1;
    const qsizetype value = line + name.size() + 2;
    return lines.sliced(value, lines.indexOf('\n', value) - value).toDouble();
}

void TestHostile::refusesWhatIsNoRequest_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<int>("status");
    const auto row
        = [](const char *name, const QByteArray &bytes, int status) { QTest::newRow(name) << bytes << status; };
    const auto lines = [](const QByteArray &text) { return "PUT /app/dm HTTP/1.1\r\nHost: node\r\n" + text + "\r\n"; };

    row("garbage", QByteArray::fromHex("00ff80deadbeef0d0a0d0a"), 400);
    row("TLS ClientHello", QByteArray::fromHex("16030100c6010000c20303") + QByteArray(190, '\x5a'), 400);
    row("SSH", "SSH-2.0-OpenSSH_9.2\r\n\r\n", 400);
    row("HTTP/2 preface", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", 505);
    row("HTTP/0.9", "GET /app\r\n\r\n", 400);
    row("bare LF", "GET /app HTTP/1.1\nHost: node\n\n", 400);
    row("one bare LF", lines("A: b\nContent-Length: 3\r\n"), 400);
    row("folded line", lines("A: b\r\n c\r\n"), 400);
    row("NUL in head", lines(QByteArray("A: b\0c\r\n", 8)), 400);
    row("NUL in target", QByteArray("GET /a\0b HTTP/1.1\r\nHost: node\r\n\r\n", 33), 400);
    row("space before colon", lines("Content-Length : 3\r\n"), 400);
    row("no Host", "GET /app HTTP/1.1\r\n\r\n", 400);
    row("two Hosts", lines("Host: other\r\n"), 400);
    row("bad Host", "GET /app HTTP/1.1\r\nHost: no/de\r\n\r\n", 400);
    row("negative length", lines("Content-Length: -1\r\n"), 400);
    row("signed length", lines("Content-Length: +3\r\n"), 400);
    row("length twice", lines("Content-Length: 3\r\nContent-Length: 3\r\n") + "abc", 400);
    row("contradictory lengths", lines("Content-Length: 3\r\nContent-Length: 30\r\n") + "abc", 400);
    row("list of lengths", lines("Content-Length: 3, 3\r\n") + "abc", 400);
    row("absurd length", lines("Content-Length: " + QByteArray(40, '9') + "\r\n"), 400);
    row("length beyond 64 bits", lines("Content-Length: 18446744073709551619\r\n") + "abc", 400);
    row("chunked beside a length", lines("Content-Length: 3\r\nTransfer-Encoding: chunked\r\n") + "0\r\n\r\n", 400);
    row("chunked in HTTP/1.0", "PUT /app/dm HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", 400);
    row("another transfer encoding", lines("Transfer-Encoding: xchunked\r\n") + "0\r\n\r\n", 501);
    row("no chunk", lines("Transfer-Encoding: chunked\r\n") + "xyz\r\n", 400);
    row("chunk longer than its size", lines("Transfer-Encoding: chunked\r\n") + "3\r\nabcd\r\n0\r\n\r\n", 400);
    row("bare LF behind a chunk", lines("Transfer-Encoding: chunked\r\n") + "3\r\nabc\n0\r\n\r\n", 400);
    row("request as a trailer", lines("Transfer-Encoding: chunked\r\n") + "0\r\n" + get("/app"), 400);
    row("huge chunk", lines("Transfer-Encoding: chunked\r\n") + "1000001\r\n", 413);
    row("huge trailer", lines("Transfer-Encoding: chunked\r\n") + "0\r\nA: " + QByteArray(16 * 1024, 'b'), 431);
    row("gzip that is none", lines("Content-Length: 3\r\nContent-Encoding: gzip\r\n") + "abc", 400);
    row("another content encoding", lines("Content-Length: 3\r\nContent-Encoding: br\r\n") + "abc", 415);
    row("huge body", lines("Content-Length: 16777217\r\n"), 413);
    row("huge file", "PUT /app/dm/config HTTP/1.1\r\nHost: node\r\nContent-Length: 16777217\r\n\r\n", 413);
    row("huge host", "PUT /srv/dm/a HTTP/1.1\r\nHost: node\r\nContent-Length: 16777217\r\n\r\n", 413);
    row("huge body, not sent before it is asked for",
        lines("Content-Length: 999999999999999999\r\nExpect: 100-continue\r\n"), 413);
    row("another expectation", lines("Expect: miracles\r\n"), 417);
    row("huge head", lines("A: " + QByteArray(16 * 1024, 'b') + "\r\n"), 431);
    row("too many fields", lines(QByteArray("A: b\r\n").repeated(200)), 431);
    row("user in the target", "GET http://user@node/app HTTP/1.1\r\nHost: node\r\n\r\n", 400);
    row("no host in the target", "GET http:///app HTTP/1.1\r\nHost: node\r\n\r\n", 400);
    row("WebSocket",
        lines("Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
              "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"),
        400);
}

void TestHostile::refusesWhatIsNoRequest()
{
    QFETCH(QByteArray, bytes);
    QFETCH(int, status);
    QVERIFY(startNode());
    RawClient bad = client();
    QVERIFY(bad.send(bytes + get("/app"))); // Data after it must not be handled as a request.
    const auto response = bad.readResponse();
    QCOMPARE(statusOf(response), status);
    QVERIFY2(isProblem(*response), response->body);
    QCOMPARE(response->field("Connection"), "close");
    QVERIFY(!bad.readResponse());
    QVERIFY(!bad.isOpen());
    QCOMPARE(statusOfGet("/app/dm"), 404); // It changed nothing.
}

void TestHostile::servesWhatOnlyLooksOdd_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<int>("status");
    QTest::newRow("empty lines before") << "\r\n\r\n" + get("/app") << 200;
    QTest::newRow("absolute form") << get("http://node/app") << 200;
    QTest::newRow("absolute form without a path") << get("http://node?a=/app/none") << 200;
    QTest::newRow("fragment of an absolute form") << get("http://node#/app") << 400;
    QTest::newRow("escapes") << get("/%61pp") << 200;
    QTest::newRow("upgrade to HTTP/2 offered")
        << RawClient::requestBytes("GET", "/app", {}, "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n") << 200;
    QTest::newRow("upgrade not asked for")
        << RawClient::requestBytes("GET", "/app", {}, "Upgrade: websocket\r\n") << 200;
    QTest::newRow("connection to be upgraded to nothing")
        << RawClient::requestBytes("GET", "/app", {}, "Connection: upgrade\r\n") << 200;
    QTest::newRow("body of a GET") << RawClient::requestBytes("GET", "/app", "GET / HTTP/1.1\r\n\r\n") << 200;
    QTest::newRow("non-ASCII field") << RawClient::requestBytes("GET", "/app", {}, "X: \xc3\xa4\xff\r\n") << 200;
    QTest::newRow("100 fields") << RawClient::requestBytes("GET", "/app", {}, QByteArray("A: b\r\n").repeated(99))
                                << 200;
    QTest::newRow("unknown method") << RawClient::requestBytes("BREW", "/app") << 405;
    QTest::newRow("lower case method") << RawClient::requestBytes("get", "/app") << 405;
    QTest::newRow("PATCH") << RawClient::requestBytes("PATCH", "/app", "{}") << 405;
    QTest::newRow("TRACE") << RawClient::requestBytes("TRACE", "/app") << 405;
    QTest::newRow("CONNECT") << RawClient::requestBytes("CONNECT", "node:6553") << 400;
    QTest::newRow("asterisk") << RawClient::requestBytes("OPTIONS", "*") << 204;
    QTest::newRow("two slashes") << get("//app") << 404;
    QTest::newRow("a port that is none") << get("http://node:99999999/app") << 200;
    QTest::newRow("steps upwards") << get("/app/../srv") << 404;
    QTest::newRow("brackets") << get("http://[::1/app") << 200;
    QTest::newRow("long target") << get("/app?prefix=" + QByteArray(8000, 'p')) << 200;
}

void TestHostile::servesWhatOnlyLooksOdd()
{
    QFETCH(QByteArray, bytes);
    QFETCH(int, status);
    QVERIFY(startNode());
    RawClient odd = client();
    QVERIFY(odd.send(bytes + get("/livez")));
    QCOMPARE(statusOf(odd.readResponse()), status);
    const auto next = odd.readResponse();
    QVERIFY2(next && next->body.contains("alive"), "What follows is another request.");
}

void TestHostile::answersAreJsonWhateverWasAsked_data()
{
    QTest::addColumn<QByteArray>("target");
    QTest::newRow("invalid UTF-8") << QByteArray("/%ff");
    QTest::newRow("invalid UTF-8 as a name") << QByteArray("/app/%ff%fe");
    QTest::newRow("quotes") << QByteArray("/%22%5c");
    QTest::newRow("quotes in a name") << QByteArray("/app/%22%7d");
    QTest::newRow("lone surrogate") << QByteArray("/app/%ed%a0%80");
    QTest::newRow("right-to-left override") << QByteArray("/app/%e2%80%ae");
    QTest::newRow("markup") << QByteArray("/%3Cscript%3E");
    QTest::newRow("invalid UTF-8 in the query") << QByteArray("/app?limit=%ff");
}

void TestHostile::answersAreJsonWhateverWasAsked()
{
    QFETCH(QByteArray, target);
    QVERIFY(startNode());
    const auto response = client().request("GET", target);
    QVERIFY(statusOf(response) >= 400);
    QVERIFY2(isProblem(*response), response->body);
    QCOMPARE(QString::fromUtf8(response->body).toUtf8(), response->body);
}

void TestHostile::refusesAnEndlessHead()
{
    QVERIFY(startNode());
    RawClient endless = client();
    QVERIFY(endless.send("GET /app HTTP/1.1\r\nHost: node\r\n"));
    while (endless.send(QByteArray("A: b\r\n").repeated(1000))) { }
    QCOMPARE(statusOf(endless.readResponse()), 431);
    QVERIFY(endless.waitForEnd() != RawClient::End::StillOpen);
}

void TestHostile::refusesAnEndlessBody()
{
    QVERIFY(startNode());
    RawClient endless = client();
    QVERIFY(endless.send("PUT /app/dm HTTP/1.1\r\nHost: node\r\nContent-Length: 99999999999\r\n\r\n"));
    while (endless.send(QByteArray(64 * 1024, ' '))) { }
    QCOMPARE(statusOf(endless.readResponse()), 413);
    QVERIFY(endless.waitForEnd() != RawClient::End::StillOpen);
}

/// The indentation of deep arrays would make a body of 1 MiB 65 times as large.
void TestHostile::refusesWhatPrintsMuchLargerThanItWas()
{
    QVERIFY(startNode());
    const int depth = 60;
    const QByteArray zeros = QByteArray("0,").repeated(500'000) + '0';
    const QByteArray body = R"({"name":"dm","config":)" + QByteArray(depth, '[') + zeros + QByteArray(depth, ']') + '}';
    QVERIFY(body.size() < mebi);
    const auto response = client().request("PUT", "/app/dm", body);
    QCOMPARE(statusOf(response), 400);
    QVERIFY2(isProblem(*response), response->body);
}

void TestHostile::randomBytesDoNoHarm()
{
    QVERIFY(startNode());
    QRandomGenerator random(20110803);
    const QByteArray request = put("dm", 300);
    for (int round = 0; round < 1000; ++round) {
        QByteArray bytes = request;
        for (int change = 0; change < 1 + round % 4; ++change)
            bytes[random.bounded(bytes.size())] = static_cast<char>(random.bounded(256));
        RawClient bad = client();
        QVERIFY(bad.send(bytes));
        bad.finishSending();
        const auto response = bad.readResponse(); // None if the changed length requires more data.
        QVERIFY2(!response || response->status < 500 || response->status == 505, bytes);
        QVERIFY2(bad.waitForEnd() != RawClient::End::StillOpen, bytes);
    }
}

void TestHostile::closesOnSlowSenders_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("one byte") << QByteArray("G");
    QTest::newRow("half a head") << QByteArray("GET /app HTTP/1.1\r\nHost:");
    QTest::newRow("head without its last byte") << QByteArray("GET /app HTTP/1.1\r\nHost: node\r\n\r");
    QTest::newRow("body without its last byte") << put("dm").chopped(1);
    QTest::newRow("half of a second request") << put("dm") + "GET /app HT";
    QTest::newRow("chunked body without its last byte") << chunkedPut("dm").chopped(1);
}

void TestHostile::closesOnSlowSenders()
{
    QFETCH(QByteArray, bytes);
    QVERIFY(startNode({u"--request-timeout"_s, u"1"_s}));
    const auto begin = Clock::now();
    RawClient slow = client();
    QVERIFY(slow.send(bytes));
    auto response = slow.readResponse();
    if (bytes.startsWith(put("dm"))) {
        QCOMPARE(statusOf(response), 201);
        response = slow.readResponse();
    }
    QCOMPARE(statusOf(response), 408);
    QVERIFY(isProblem(*response));
    QCOMPARE(slow.waitForEnd(), RawClient::End::Closed);
    QVERIFY(millisecondsSince(begin) >= 1000);
}

/// Sending single bytes does not extend the time.
void TestHostile::closesOnWhoSendsAByteNowAndThen_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("body") << put("dm", 1000);
    QTest::newRow("chunked body") << chunkedPut("dm", 1000);
}

void TestHostile::closesOnWhoSendsAByteNowAndThen()
{
    QFETCH(QByteArray, bytes);
    QVERIFY(startNode({u"--request-timeout"_s, u"1"_s}));
    RawClient slow = client(50);
    std::optional<RawResponse> response;
    for (const char byte : bytes) {
        if (!slow.send(QByteArrayView(&byte, 1)))
            break;
        if ((response = slow.readResponse()))
            break;
    }
    QCOMPARE(statusOf(response), 408);
}

void TestHostile::closesIdleConnections()
{
    QVERIFY(startNode({u"--idle-timeout"_s, u"1"_s}));
    RawClient silent = client();
    RawClient served = client();
    QCOMPARE(statusOf(served.request("GET", "/app")), 200);
    QCOMPARE(silent.waitForEnd(), RawClient::End::Closed);
    QCOMPARE(served.waitForEnd(), RawClient::End::Closed);
}

void TestHostile::answersHalfClosedConnections_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<QList<int>>("statuses");
    QTest::newRow("GET") << get("/app") << QList<int>{200};
    QTest::newRow("PUT") << put("dm") << QList<int>{201};
    QTest::newRow("several") << put("dm") + get("/app/dm") + put("dm") + get("/app/dm")
                             << QList<int>{201, 200, 200, 200};
    QTest::newRow("one and a half") << put("dm") + "GET /app" << QList<int>{201};
}

void TestHostile::answersHalfClosedConnections()
{
    QFETCH(QByteArray, bytes);
    QFETCH(QList<int>, statuses);
    QVERIFY(startNode());
    RawClient half = client();
    QVERIFY(half.send(bytes));
    half.finishSending();
    for (const int status : statuses)
        QCOMPARE(statusOf(half.readResponse()), status);
    QVERIFY(!half.hasInput());
    QCOMPARE(half.waitForEnd(), RawClient::End::Closed);
}

void TestHostile::closesWhenHalfARequestIsAllThatComes()
{
    QVERIFY(startNode());
    RawClient half = client();
    QVERIFY(half.send("GET /app HT"));
    half.finishSending();
    QVERIFY(!half.readResponse());
    QVERIFY(!half.isOpen());
}

void TestHostile::forgetsClientsThatVanish()
{
    QVERIFY(startNode());
    for (int i = 0; i < 50; ++i)
        QCOMPARE(statusOf(client().request("PUT", "/app/a" + QByteArray::number(i),
                                           application("a" + QByteArray::number(i), 100'000))),
                 201);
    const QByteArray doings[] = {
        "",
        "GET /a",
        put("dm", 5000).first(3000),
        chunkedPut("dm", 20'000).first(100'000),
        put("dm"),
        get("/app/dm"),
        get("/app"), // 5 MB
        put("dm") + put("dm") + get("/app") + put("dm"),
        RawClient::requestBytes("DELETE", "/app/dm"),
        "\x16\x03\x01",
        "PUT /app/dm HTTP/1.1\r\nHost: node\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n",
    };
    for (size_t i = 0; i < 1000; ++i) {
        RawClient bad = client();
        QVERIFY(bad.send(doings[i % std::size(doings)]));
        if (i % 3 == 0)
            QVERIFY(bad.hasInput() || bad.isOpen()); // Sometimes it has read a part of the response.
        bad.reset();
    }
    QVERIFY(awaitConnections(1));
    QTRY_COMPARE(metric("nesoi_http_input_buffered_bytes"), 0);
    QTRY_COMPARE(metric("nesoi_http_output_buffered_bytes"), 0);
}

void TestHostile::answersPipelinedRequestsInOrder()
{
    QVERIFY(startNode());
    QByteArray bytes;
    for (int i = 0; i < 50; ++i) {
        const QByteArray name = "a" + QByteArray::number(i);
        bytes += (i % 2 == 0 ? put(name) : chunkedPut(name)) + get("/app/" + name)
            + RawClient::requestBytes("DELETE", "/app/" + name) + get("/app/" + name);
    }
    RawClient pipelining = client();
    QVERIFY(pipelining.send(bytes));
    for (int i = 0; i < 50; ++i) {
        const QByteArray quoted = "\"a" + QByteArray::number(i) + '"';
        const auto created = pipelining.readResponse();
        QCOMPARE(statusOf(created), 201);
        QVERIFY(created->body.contains(quoted));
        const auto read = pipelining.readResponse();
        QCOMPARE(statusOf(read), 200);
        QCOMPARE(read->body, created->body);
        QCOMPARE(statusOf(pipelining.readResponse()), 204);
        QCOMPARE(statusOf(pipelining.readResponse()), 404);
    }
    QVERIFY(!pipelining.hasInput());
}

void TestHostile::splitsDoNoHarm()
{
    QVERIFY(startNode({u"--threads"_s, u"1"_s}));
    RawClient witness = client();
    const QByteArray bytes = chunkedPut("dm") + get("/app/dm") + RawClient::requestBytes("DELETE", "/app/dm");
    for (qsizetype split = 0; split <= bytes.size(); ++split) {
        RawClient pipelining = client();
        QVERIFY(pipelining.send(bytes.first(split)));
        QCOMPARE(statusOf(witness.request("GET", "/livez")),
                 200); // Before that, the only thread has read the first part.
        QVERIFY(pipelining.send(bytes.sliced(split)));
        QCOMPARE(statusOf(pipelining.readResponse()), 201);
        QCOMPARE(statusOf(pipelining.readResponse()), 200);
        QCOMPARE(statusOf(pipelining.readResponse()), 204);
    }
}

void TestHostile::takesABodyByteByByte_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("body") << put("dm", 5000);
    QTest::newRow("chunked body") << chunkedPut("dm", 1000);
}

void TestHostile::takesABodyByteByByte()
{
    QFETCH(QByteArray, bytes);
    QVERIFY(startNode({u"--threads"_s, u"1"_s, u"--request-timeout"_s, u"900"_s}));
    RawClient witness = client();
    RawClient slow = client();
    for (const char byte : bytes) {
        QVERIFY(slow.send(QByteArrayView(&byte, 1)));
        QCOMPARE(statusOf(witness.request("GET", "/livez")), 200);
    }
    QCOMPARE(statusOf(slow.readResponse()), 201);
    QCOMPARE(statusOf(slow.request("GET", "/app/dm")), 200);
}

void TestHostile::closesAfterTheAnswerWhereAsked_data()
{
    QTest::addColumn<QByteArray>("head");
    QTest::addColumn<bool>("closes");
    QTest::newRow("HTTP/1.1") << QByteArray("HTTP/1.1\r\nHost: node\r\n") << false;
    QTest::newRow("HTTP/1.1, close") << QByteArray("HTTP/1.1\r\nHost: node\r\nConnection: close\r\n") << true;
    QTest::newRow("HTTP/1.0") << QByteArray("HTTP/1.0\r\n") << true;
    QTest::newRow("HTTP/1.0, keep-alive") << QByteArray("HTTP/1.0\r\nConnection: keep-alive\r\n") << false;
}

void TestHostile::closesAfterTheAnswerWhereAsked()
{
    QFETCH(QByteArray, head);
    QFETCH(bool, closes);
    QVERIFY(startNode());
    const QByteArray body = application("dm");
    const QByteArray bytes[]
        = {"GET /app " + head + "\r\n",
           "PUT /app/dm " + head + "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body};
    for (const QByteArray &request : bytes) {
        RawClient polite = client();
        QVERIFY(polite.send(request));
        const auto response = polite.readResponse();
        QVERIFY(statusOf(response) == 200 || statusOf(response) == 201);
        if (closes) {
            QCOMPARE(response->field("Connection"), "close");
            QCOMPARE(polite.waitForEnd(), RawClient::End::Closed);
        } else {
            QVERIFY(response->field("Connection") != "close");
            QVERIFY(polite.send(request));
            QCOMPARE(statusOf(polite.readResponse()), 200);
        }
    }
}

void TestHostile::answersNothingAfterClose()
{
    QVERIFY(startNode());
    RawClient impolite = client();
    QVERIFY(impolite.send(RawClient::requestBytes("GET", "/app", {}, "Connection: close\r\n") + put("dm")));
    QCOMPARE(statusOf(impolite.readResponse()), 200);
    QVERIFY(!impolite.readResponse());
    QCOMPARE(statusOfGet("/app/dm"), 404);
}

void TestHostile::saysContinueToWhoWaitsForIt()
{
    QVERIFY(startNode());
    RawClient waiting = client();
    for (const int status : {201, 200}) {
        const QByteArray bytes
            = RawClient::requestBytes("PUT", "/app/dm", application("dm"), "Expect: 100-continue\r\n");
        const qsizetype head = bytes.size() - application("dm").size();
        QVERIFY(waiting.send(bytes.first(head)));
        QCOMPARE(statusOf(waiting.readResponse()), 100);
        QVERIFY(waiting.send(bytes.sliced(head)));
        QCOMPARE(statusOf(waiting.readResponse()), status);
    }
}

void TestHostile::headIsGetWithoutBody_data()
{
    QTest::addColumn<QByteArray>("target");
    for (const char *target :
         {"/", "/app", "/app/dm", "/app/none", "/app/b%61d%20name", "/srv", "/srv/dm", "/srv/dm/host1",
          "/app/dm/web-hooks", "/cluster", "/livez", "/readyz", "/nothing", "/app?limit=1", "/app?limit=0"})
        QTest::newRow(target) << QByteArray(target);
}

void TestHostile::headIsGetWithoutBody()
{
    QFETCH(QByteArray, target);
    QVERIFY(startNode());
    RawClient reader = client();
    QCOMPARE(statusOf(reader.request("PUT", "/app/dm", application("dm"))), 201);
    QCOMPARE(statusOf(reader.request("PUT", "/app/dn", application("dn"))), 201);
    QCOMPARE(statusOf(reader.request("PUT", "/srv/dm/host1", R"({"name":"host1","endpoints":{}})")), 201);
    auto got = reader.request("GET", target);
    auto head = reader.request("HEAD", target);
    QVERIFY(got && head);
    QCOMPARE(head->status, got->status);
    const auto isDate = [](const auto &field) { return field.first == "Date"; };
    QCOMPARE(std::erase_if(got->fields, isDate), 1U);
    QCOMPARE(std::erase_if(head->fields, isDate), 1U);
    const std::pair<QByteArray, QByteArray> close("Connection", "close");
    // There is no length, because curl -X HEAD would wait for that many bytes.
    QCOMPARE(std::erase(head->fields, close), 1U);
    QCOMPARE(std::erase_if(got->fields, [](const auto &field) { return field.first == "Content-Length"; }), 1U);
    QCOMPARE(head->fields, got->fields);
    QVERIFY(head->body.isEmpty());
    QVERIFY2(!reader.readBytes(1), "No body follows.");
    QVERIFY(!reader.isOpen());
}

/// If the transport refuses it before the API sees it. RFC 9110, 9.3.2.
void TestHostile::refusesHeadWithoutBody_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<int>("status");
    const auto row
        = [](const char *name, const QByteArray &bytes, int status) { QTest::newRow(name) << bytes << status; };
    const auto lines = [](const QByteArray &text) { return "HEAD /app HTTP/1.1\r\nHost: node\r\n" + text + "\r\n"; };
    row("bad field", lines("A : b\r\n"), 400);
    row("bad host in the target", "HEAD http://user@node/ HTTP/1.1\r\nHost: node\r\n\r\n", 400);
    row("after empty lines", "\r\n\r\n" + lines("A : b\r\n"), 400);
    row("slow", lines({}).chopped(1), 408);
    row("slow body", lines("Content-Length: 100\r\n"), 408);
    row("slow chunked body", lines("Transfer-Encoding: chunked\r\n"), 408);
    row("bad chunk", lines("Transfer-Encoding: chunked\r\n") + "x\r\n", 400);
    row("no gzip", lines("Content-Length: 3\r\nContent-Encoding: gzip\r\n") + "abc", 400);
    row("large body", lines("Content-Length: 1048577\r\n"), 413);
    row("expectation", lines("Expect: miracles\r\n"), 417);
    row("large head", lines("A: " + QByteArray(16 * 1024, 'b') + "\r\n"), 431);
    row("too many fields", lines(QByteArray("A: b\r\n").repeated(101)), 431);
    row("too many large requests", lines("Content-Length: 200000\r\n") + QByteArray(100'000, ' '), 503);
    row("too many large chunked requests",
        lines("Transfer-Encoding: chunked\r\n") + "30000\r\n" + QByteArray(100'000, ' '), 503);
    row("version", "HEAD /app HTTP/2.0\r\n\r\n", 505);
}

void TestHostile::refusesHeadWithoutBody()
{
    QFETCH(QByteArray, bytes);
    QFETCH(int, status);
    QVERIFY(
        startNode({u"--request-timeout"_s, status == 408 ? u"1"_s : u"3600"_s, u"--max-input-buffered"_s, u"64K"_s}));
    for (const QByteArray &before : {QByteArray(), get("/app")}) {
        RawClient bad = client();
        QVERIFY(bad.send(before + bytes));
        if (!before.isEmpty())
            QCOMPARE(statusOf(bad.readResponse()), 200);
        const auto response = bad.readResponse(true);
        QCOMPARE(statusOf(response), status);
        QCOMPARE(response->field("Content-Type"), "application/problem+json");
        QVERIFY(response->field("Content-Length").isNull());
        QVERIFY2(!bad.readResponse() && !bad.isOpen(), "The connection is closed.");
        QVERIFY2(!bad.hasInput(), "No body follows.");
    }
}

void TestHostile::pipeliningDoesNotKeepOthersWaiting_data()
{
    QTest::addColumn<QByteArray>("request");
    QTest::addColumn<QByteArray>("route");
    QTest::addColumn<int>("status");
    QTest::newRow("reads") << RawClient::requestBytes("GET", "/app?prefix=a", {}, "If-None-Match: *\r\n") << "/app"_ba
                           << 304;
    QTest::newRow("writes") << put("a0") << "/app/{name}"_ba << 200;
}

void TestHostile::pipeliningDoesNotKeepOthersWaiting()
{
    QFETCH(QByteArray, request);
    QFETCH(QByteArray, route);
    QFETCH(int, status);
    QVERIFY(startNode({u"--threads"_s, u"1"_s}));
    QByteArrayList resources; // Enough that even a fast machine needs several turns for the reads.
    for (int i = 0; i < 1000; ++i) {
        const QByteArray name = "a" + QByteArray::number(i);
        resources << "\"/app/" + name + "\":" + application(name);
    }
    RawClient other = client();
    RawClient greedy = client();
    QCOMPARE(
        statusOf(other.request("POST", "/import", R"({"nesoi_export":1,"resources":{)" + resources.join(',') + "}}")),
        200);
    QVERIFY(greedy.send(request));
    QCOMPARE(statusOf(greedy.readResponse()), status);

    const int count = 60'000 / static_cast<int>(request.size()); // Few enough for the node to read all of them at once.
    m_node->suspend();
    const bool areSent = greedy.send(request.repeated(count)) && other.send(get("/metrics"));
    m_node->signal(SIGCONT);
    QVERIFY(areSent);
    const auto page = PrometheusText::parse(other.readResponse().value_or(RawResponse()).body);
    QVERIFY(page.ok());
    QCOMPARE_LT(page->value("nesoi_http_request_duration_seconds_count", {{"route", route}}).value_or(count),
                double(count));
    for (int i = 0; i < count; ++i)
        QCOMPARE(statusOf(greedy.readResponse()), status);
}

void TestHostile::boundsWhatWaitsForClientsThatDoNotRead()
{
    QVERIFY(startNode({u"--max-output-buffered"_s, u"32M"_s}));
    for (int i = 0; i < 40; ++i) {
        const QByteArray name = "a" + QByteArray::number(i);
        QCOMPARE(statusOf(client().request("PUT", "/app/" + name, application(name, 200'000))), 201);
    }
    std::vector<RawClient> greedy;
    for (int i = 0; i < 50; ++i) {
        // 8 MB each. The kernel takes up to 4 MB (tcp_wmem), and as much as there is room for at the client.
        const QByteArray request = get("/app?prefix=a&limit=" + QByteArray::number(1000 + i));
        QVERIFY(greedy.emplace_back(m_node->port(), testPatienceMs, 65'536).send(request.repeated(2)));
    }
    QTRY_VERIFY(metric("nesoi_http_output_buffered_bytes") > 1.0 * mebi);
    QCOMPARE(statusOfGet("/srv"), 200);
    QVERIFY(metric("nesoi_http_output_buffered_bytes") <= 32.0 * mebi);
    QVERIFY2(isSanitized || m_node->rssKiB() < m_allowedRssKiB, QByteArray::number(m_node->rssKiB()));
}

void TestHostile::boundsUnfinishedRequests_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("body") << put("dm", mebi - 100).chopped(1);
    QTest::newRow("chunked body") << "PUT /app/dm HTTP/1.1\r\nHost: node\r\nTransfer-Encoding: chunked\r\n\r\nfff00\r\n"
            + QByteArray(mebi - 300, ' ');
}

void TestHostile::boundsUnfinishedRequests()
{
    QFETCH(QByteArray, bytes);
    QVERIFY(startNode({u"--max-input-buffered"_s, u"8M"_s, u"--request-timeout"_s, u"3600"_s}));
    std::vector<RawClient> many;
    for (int i = 0; i < 200; ++i) {
        many.push_back(client());
        QVERIFY(many.back().send(bytes));
    }
    QTRY_VERIFY(std::ranges::count_if(many, &RawClient::hasInput) >= 190);
    QCOMPARE(statusOf(client().request("PUT", "/app/small", application("small"))), 201);
    QVERIFY(std::ranges::count_if(many, &RawClient::hasInput) < 200);
    for (RawClient &one : many)
        QVERIFY(!one.hasInput() || statusOf(one.readResponse()) == 503);
}

void TestHostile::keepsNoMemoryOfPastRequests()
{
    QVERIFY(startNode({u"--idle-timeout"_s, u"3600"_s}));
    std::vector<RawClient> many;
    for (int i = 0; i < 300; ++i) {
        many.push_back(client()); // The path does not matter; this one does not have to be parsed.
        QCOMPARE(statusOf(many.back().request("PUT", "/nothing", QByteArray(mebi, 'x'))), 404);
    }
    QCOMPARE(metric("nesoi_http_connections"), 301);
    qInfo("%lld KiB after 300 requests of 1 MiB.", m_node->rssKiB());
    QVERIFY2(isSanitized || m_node->rssKiB() < m_allowedRssKiB, QByteArray::number(m_node->rssKiB()));
}

void TestHostile::capsConnections()
{
    QVERIFY(startNode({u"--max-connections"_s, u"50"_s}));
    QCOMPARE(metric("nesoi_http_connections"), 1);
    std::vector<RawClient> many;
    for (int i = 0; i < 49; ++i) {
        many.push_back(client());
        QCOMPARE(statusOf(many.back().request("GET", "/app")), 200);
    }
    RawClient oneMore = client();
    const auto response = oneMore.readResponse();
    QCOMPARE(statusOf(response), 503);
    QVERIFY(isProblem(*response));
    QCOMPARE(response->field("Retry-After"), "1");
    QCOMPARE(oneMore.waitForEnd(), RawClient::End::Closed);
    for (RawClient &one : many)
        QCOMPARE(statusOf(one.request("GET", "/app")), 200);
    many.pop_back();
    QVERIFY(awaitConnections(49));
    QCOMPARE(statusOfGet("/app"), 200);
    many.clear();
    QVERIFY(awaitConnections(1));
}

void TestHostile::refusedClientsTakeNoPlaces()
{
    QVERIFY(startNode({u"--max-connections"_s, u"10"_s}));
    QCOMPARE(metric("nesoi_http_connections"), 1);
    std::vector<RawClient> served;
    for (int i = 0; i < 9; ++i) {
        served.push_back(client());
        QCOMPARE(statusOf(served.back().request("GET", "/app")), 200);
    }
    std::vector<RawClient> turnedAway;
    for (int i = 0; i < 50; ++i) {
        turnedAway.push_back(client());
        QCOMPARE(statusOf(turnedAway.back().request("GET", "/app")), 503);
    }
    QCOMPARE(metric("nesoi_http_connections"), 10);
    served.pop_back();
    QVERIFY(awaitConnections(9));
    QCOMPARE(statusOfGet("/app"), 200); // While refused clients have not closed their connections yet.
    QTRY_COMPARE(metric("nesoi_http_refused_total{reason=\"too_many_connections\"}"), 50);
    QTRY_COMPARE(metric("nesoi_http_connections_total"), 61);
    served.clear();
    QVERIFY(awaitConnections(1));
}

/// With 80 descriptors, 3 clients receive a 503. More are disconnected without a response.
void TestHostile::refusedClientsLeaveDescriptorsToOthers()
{
    QVERIFY(startNode({u"--max-connections"_s, u"20"_s}));
    const rlimit few{80, 80};
    QCOMPARE(prlimit(static_cast<pid_t>(m_node->pid()), RLIMIT_NOFILE, &few, nullptr), 0);
    std::vector<RawClient> served;
    for (int i = 0; i < 19; ++i) {
        served.push_back(client());
        QCOMPARE(statusOf(served.back().request("GET", "/app")), 200);
    }
    QCOMPARE(metric("nesoi_http_connections"), 20);
    const auto begin = Clock::now();
    std::vector<RawClient> turnedAway;
    for (int i = 0; i < 200; ++i)
        turnedAway.push_back(client());
    int told = 0;
    for (RawClient &one : turnedAway) {
        const auto response = one.readResponse();
        QVERIFY(!response || response->status == 503);
        QVERIFY(response || !one.isOpen());
        told += response.has_value();
    }
    const qint64 rounds = 1 + millisecondsSince(begin) / 1000; // A refused client keeps its place for longer than that.
    QVERIFY2(told >= 3 && told <= 3 * rounds, QByteArray::number(told));
    QCOMPARE(metric("nesoi_http_connections"), 20);
    QTRY_COMPARE(metric("nesoi_http_refused_total{reason=\"too_many_connections\"}"), 200);
    QTRY_COMPARE(metric("nesoi_http_connections_total"), 220);
    for (RawClient &one : served)
        QCOMPARE(statusOf(one.request("GET", "/app")), 200);
    QVERIFY2(!m_node->log().contains("Cannot accept connections"), m_node->log());
    served.clear();
    QVERIFY(awaitConnections(1));
}

void TestHostile::servesAgainAfterRunningOutOfDescriptors()
{
    QVERIFY(startNode());
    const rlimit few{60, 60};
    QCOMPARE(prlimit(static_cast<pid_t>(m_node->pid()), RLIMIT_NOFILE, &few, nullptr), 0);
    RawClient first = client();
    QCOMPARE(statusOf(first.request("GET", "/app")), 200);
    std::vector<RawClient> many;
    for (int i = 0; i < 100; ++i) // The kernel accepts them; the node cannot.
        many.push_back(client());
    QTRY_VERIFY(m_node->log().contains("Cannot accept connections"));
    QCOMPARE(statusOf(first.request("PUT", "/app/dm", application("dm"))), 201);
    many.clear();
    QCOMPARE(statusOfGet("/app"), 200);
}

void TestHostile::servesBeside10000IdleConnections()
{
    constexpr int count = 10'000;
    if (raiseDescriptorLimit() < count + 1500)
        QSKIP("The hard limit on open files (ulimit -Hn) is below 11,500.");
    QVERIFY(startNode({u"--idle-timeout"_s, u"3600"_s}));
    QCOMPARE(statusOfGet("/app"), 200);
    const qint64 before = m_node->rssKiB();
    std::vector<RawClient> many;
    many.reserve(count);
    for (int i = 0; i < count; ++i) {
        many.push_back(client());
        QVERIFY(many.back().isOpen());
        if (i % 2 == 0) // Half of them have sent a valid request before.
            QVERIFY(many.back().send(get("/app")));
    }
    for (int i = 0; i < count; i += 2)
        QCOMPARE(statusOf(many[static_cast<size_t>(i)].readResponse()), 200);
    QVERIFY(awaitConnections(count + 1));
    QCOMPARE(statusOfGet("/app"), 200);
    const double kibEach = double(m_node->rssKiB() - before) / count;
    qInfo("10,000 idle connections: %.2f KiB each.", kibEach);
    QVERIFY(isSanitized || kibEach < 4);
}

QTEST_GUILESS_MAIN(TestHostile)

} // namespace tst_hostile

#include "tst_hostile.moc"
