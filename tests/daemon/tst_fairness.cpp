// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "prometheustext.h"
#include "rawclient.h"

#include <QDeadlineTimer>
#include <QTest>

#include <algorithm>
#include <csignal>
#include <memory>
#include <vector>

using namespace Qt::StringLiterals;

namespace tst_fairness
{

using namespace nesoi;

namespace
{

constexpr int listBytes = 3'000'000; ///< About the size of GET /app. The kernel takes far less for a slow client.

QByteArray application(const QByteArray &name, int bytes)
{
    return "{\"name\": \"" + name + "\", \"config\": \"" + QByteArray(bytes, 'x') + "\"}";
}

QByteArray host(const QByteArray &name, int ttl)
{
    return "{\"name\": \"" + name + "\", \"endpoints\": {}, \"ttl\": " + QByteArray::number(ttl) + '}';
}

int statusOf(const std::optional<RawResponse> &response)
{
    return response ? response->status : 0;
}

} // namespace

/// Tests that lists wait instead of others, and are not refused.
class TestFairness : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aSmallRequestOvertakesLists();
    void aListThatManyShareCountsOnce();
    void aListWaitsForRoom_data();
    void aListWaitsForRoom();
    void aListWaitsForRoomNoLongerThanTheRequestTimeout();
    void aHostDoesNotExpireWhileItsHeartbeatWaits();

private:
    [[nodiscard]] bool startWithList(const QStringList &options);
    /// Returns a client that has sent a GET, and reads only when the test says so.
    [[nodiscard]] RawClient slowGet(QByteArrayView target, QByteArrayView fields = {}) const;
    [[nodiscard]] std::optional<RawResponse> request(QByteArrayView method, QByteArrayView target,
                                                     QByteArrayView body = {}) const;
    [[nodiscard]] double metric(const QByteArray &name) const;

    std::unique_ptr<NodeProcess> m_node;
};

bool TestFairness::startWithList(const QStringList &options)
{
    m_node = std::make_unique<NodeProcess>();
    bool isReady = m_node->start(options);
    for (const QByteArray name : {"a0", "a1", "a2", "a3", "a4", "a5"})
        isReady = isReady && statusOf(request("PUT", "/app/" + name, application(name, listBytes / 6))) == 201;
    return isReady;
}

RawClient TestFairness::slowGet(QByteArrayView target, QByteArrayView fields) const
{
    RawClient client(m_node->port(), testPatienceMs, 128 * 1024);
    client.send(RawClient::requestBytes("GET", target, {}, fields));
    return client;
}

std::optional<RawResponse> TestFairness::request(QByteArrayView method, QByteArrayView target,
                                                 QByteArrayView body) const
{
    return RawClient(m_node->port()).request(method, target, body);
}

double TestFairness::metric(const QByteArray &name) const
{
    const auto page = PrometheusText::parse(request("GET", "/metrics").value_or(RawResponse()).body);
    return page ? page->value(name).value_or(-1) : -1;
}

void TestFairness::aSmallRequestOvertakesLists()
{
    constexpr int count = 50;
    QVERIFY(startWithList({u"--threads"_s, u"1"_s}));
    std::vector<RawClient> clients;
    for (int i = 0; i <= count; ++i)
        QCOMPARE(statusOf(clients.emplace_back(m_node->port()).request("GET", "/livez")), 200);
    m_node->suspend();
    for (size_t i = 0; i < count; ++i) // A page is printed for each of them.
        clients[i].send(RawClient::requestBytes("GET", "/app?limit=3"));
    clients.back().send(RawClient::requestBytes("GET", "/metrics"));
    m_node->signal(SIGCONT);
    const auto page = PrometheusText::parse(clients.back().readResponse().value_or(RawResponse()).body);
    QVERIFY(page.ok());
    QCOMPARE_LT(page->value("nesoi_http_request_duration_seconds_count", {{"route", "/app"}}).value_or(0), count / 2.0);
    for (size_t i = 0; i < count; ++i)
        QCOMPARE(statusOf(clients[i].readResponse()), 200);
}

void TestFairness::aListThatManyShareCountsOnce()
{
    constexpr int count = 40;
    QVERIFY(startWithList({u"--max-output-buffered"_s, u"16M"_s}));
    const QByteArray fields = "Prefer: wait=300\r\nIf-None-Match: " + request("GET", "/app")->field("ETag") + "\r\n";
    std::vector<RawClient> clients;
    clients.reserve(count);
    for (int i = 0; i < count; ++i)
        clients.push_back(slowGet("/app", fields));
    QTRY_COMPARE(metric("nesoi_waiting_reads"), count);
    QCOMPARE(statusOf(request("PUT", "/app/new", application("new", 1))), 201);
    QTRY_VERIFY(std::ranges::all_of(clients, &RawClient::hasInput));
    const QByteArray list = request("GET", "/app")->body;
    for (RawClient &client : clients)
        QVERIFY(client.readResponse().value_or(RawResponse()).body == list);
    QTRY_COMPARE(metric("nesoi_http_output_buffered_bytes"), 0);
}

void TestFairness::aListWaitsForRoom_data()
{
    QTest::addColumn<bool>("isLongPoll");
    QTest::newRow("plain") << false;
    QTest::newRow("long poll") << true;
}

void TestFairness::aListWaitsForRoom()
{
    QFETCH(const bool, isLongPoll);
    QVERIFY(startWithList({u"--max-output-buffered"_s, u"4M"_s, u"--threads"_s, u"1"_s}));
    RawClient first = slowGet("/app");
    QTRY_VERIFY(first.hasInput());
    QCOMPARE(statusOf(request("PUT", "/app/other", application("other", 1))), 201); // So the two share no list.
    const QByteArray poll = "Prefer: wait=300\r\nIf-None-Match: "
        + RawClient(m_node->port()).request("GET", "/app", {}, "If-None-Match: *\r\n")->field("ETag") + "\r\n";
    RawClient second = slowGet("/app", isLongPoll ? poll : QByteArray());
    second.send(RawClient::requestBytes("GET", "/livez"));
    if (isLongPoll) {
        QTRY_COMPARE(metric("nesoi_waiting_reads"), 1);
        QCOMPARE(statusOf(request("PUT", "/app/new", application("new", 1))), 201);
        QTRY_COMPARE(metric("nesoi_waiting_reads"), 0);
    }
    QCOMPARE(statusOf(request("GET", "/app/a0")), 200);
    QVERIFY(!second.hasInput());
    QCOMPARE(statusOf(first.readResponse()), 200);
    const auto list = second.readResponse();
    QCOMPARE(statusOf(list), 200);
    QVERIFY(list->body == request("GET", "/app")->body);
    QCOMPARE(statusOf(second.readResponse()), 200);
}

void TestFairness::aListWaitsForRoomNoLongerThanTheRequestTimeout()
{
    QVERIFY(startWithList({u"--max-output-buffered"_s, u"4M"_s, u"--request-timeout"_s, u"3"_s}));
    RawClient first = slowGet("/app");
    QTRY_VERIFY(first.hasInput());
    QCOMPARE(statusOf(request("PUT", "/app/other", application("other", 1))), 201); // So the two share no list.
    RawClient second = slowGet("/app");
    for (int bytes = 0; !second.hasInput() && bytes < listBytes * 3 / 4; bytes += 10'000) { // It keeps its room.
        QVERIFY(first.readBytes(10'000));
        QTest::qWait(25);
    }
    QCOMPARE(statusOf(second.readResponse()), 503);
}

void TestFairness::aHostDoesNotExpireWhileItsHeartbeatWaits()
{
    m_node = std::make_unique<NodeProcess>();
    QVERIFY(m_node->start());
    RawClient events = slowGet("/events");
    QTRY_VERIFY(events.hasInput());
    QCOMPARE(statusOf(request("PUT", "/srv/s/waiting", host("waiting", 2))), 201);
    QCOMPARE(statusOf(request("PUT", "/srv/s/silent", host("silent", 2))), 201);
    const QDeadlineTimer ttl(2100);
    m_node->suspend(); // For so short a time that the node does not notice a pause.
    RawClient heartbeat(m_node->port());
    heartbeat.send(RawClient::requestBytes("PUT", "/srv/s/waiting", host("waiting", 300)));
    QTRY_VERIFY(ttl.hasExpired());
    m_node->signal(SIGCONT);
    QCOMPARE(statusOf(heartbeat.readResponse()), 200);
    for (std::optional<QByteArray> chunk; (chunk = events.readLine());) {
        if (const qsizetype expired = chunk->indexOf("event: expired"); expired >= 0) {
            QVERIFY2(!chunk->sliced(expired).contains("/srv/s/waiting"), *chunk);
            return;
        }
    }
    QFAIL("The silent host has not expired.");
}

QTEST_GUILESS_MAIN(TestFairness)

} // namespace tst_fairness

#include "tst_fairness.moc"
