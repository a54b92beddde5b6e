// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "access/clusterkeys.h"
#include "nodeprocess.h"
#include "restclient.h"

#include <QTemporaryFile>
#include <QTest>

#include <algorithm>
#include <vector>

namespace tst_largerequests
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr int fewPatches = isSanitized ? 2 : 8; ///< They must not wait until the queue refuses them.

QByteArray yamlOf(qsizetype size)
{
    QByteArray text;
    while (text.size() < size)
        text += "key" + QByteArray::number(text.size()) + ": [1, 2]\n";
    return text;
}

/// Sends patches of different keys, each on its own connection.
std::vector<RawClient> sendPatches(const NodeProcess &node, int count, const QByteArray &fields = {})
{
    std::vector<RawClient> clients;
    for (int i = 0; i < count; ++i) {
        const QByteArray patch = "{\"config\": {\"added" + QByteArray::number(i) + "\": 1}}";
        clients.emplace_back(node.port()).send(RawClient::requestBytes("PATCH", "/app/large", patch, fields));
    }
    return clients;
}

} // namespace

class TestLargeRequests : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theHeadersOfALargeRequestCount();
    void pipelinedRequestsKeepTheirOrder();
    void aSmallWriteDoesNotOvertakeALargeOne();
    void aStoppingNodeFinishesThoseThatWait();
    void aFullQueueRefusesAndOthersAreServed();
    void anEmergencyDoesNotWaitForOtherResources();
    void aDeletedTokenWritesNoMore();
};

void TestLargeRequests::theHeadersOfALargeRequestCount()
{
    NodeProcess node;
    QVERIFY2(node.start(), node.log());
    RestClient client(node.port());
    const QByteArray file = yamlOf(40'000);
    const RawResponse created
        = client.put("/app/large/config", file, "content-TYPE:  application/yaml \r\nNesoi-Reason: a: b\r\n");
    QCOMPARE(created.status, 201);
    QCOMPARE(client.get("/app/large/config").body, file);
    QVERIFY(client.get("/app/large/history").body.contains("\"a: b\""));
    const QByteArray stale = "If-Match: \"other\"\r\n";
    QCOMPARE(client.put("/app/large/config", file, stale).status, 412);
    QCOMPARE(client.put("/app/large/config", file, stale + "If-Match: " + created.field("ETag") + "\r\n").status, 200);
    QCOMPARE(problemType(client.put("/app/large/config", file, "Nesoi-Emergency:\r\n")), "bad-emergency");
    QCOMPARE(client.put("/app/large/config", file + "a: [").status, 400);
}

void TestLargeRequests::pipelinedRequestsKeepTheirOrder()
{
    NodeProcess node;
    QVERIFY2(node.start(), node.log());
    RawClient client(node.port());
    QVERIFY(client.send(QByteArray(RawClient::requestBytes("PUT", "/app/large/config?format=yaml", yamlOf(40'000))
                                   + RawClient::requestBytes("DELETE", "/app/large"))));
    QCOMPARE(client.readResponse().value_or(RawResponse()).status, 201);
    QCOMPARE(client.readResponse().value_or(RawResponse()).status, 204);
}

void TestLargeRequests::aSmallWriteDoesNotOvertakeALargeOne()
{
    NodeProcess node;
    QVERIFY2(node.start({u"--threads=1"_s}), node.log());
    RestClient client(node.port());
    QCOMPARE(client.put("/app/large/config?format=yaml", yamlOf(20'000)).status, 201);
    std::vector<RawClient> earlier = sendPatches(node, fewPatches);
    QCOMPARE(RestClient(node.port()).get("/livez").status, 200); // So the node has accepted the earlier connections.
    QCOMPARE(client.put("/app/large", R"({"name": "large", "config": {}})").status, 200);
    for (RawClient &one : earlier)
        QCOMPARE(one.readResponse().value_or(RawResponse()).status, 200);
    QCOMPARE(client.get("/app/large").body.count("added"), 0);
}

void TestLargeRequests::aStoppingNodeFinishesThoseThatWait()
{
    NodeProcess node;
    QVERIFY2(node.start({u"--threads=1"_s}), node.log());
    QCOMPARE(RestClient(node.port()).put("/app/large/config?format=yaml", yamlOf(20'000)).status, 201);
    std::vector<RawClient> clients = sendPatches(node, fewPatches);
    QCOMPARE(RestClient(node.port()).get("/livez").status, 200); // So the node has accepted the earlier connections.
    node.signal(SIGTERM);
    for (RawClient &client : clients)
        QCOMPARE(client.readResponse().value_or(RawResponse()).status, 200);
    clients.clear();
    QCOMPARE(node.waitForExit(), 0);
    QVERIFY2(node.start(), node.log());
    QCOMPARE(RestClient(node.port()).get("/app/large/config").body.count("added"), fewPatches);
}

void TestLargeRequests::aFullQueueRefusesAndOthersAreServed()
{
    NodeProcess node;
    QVERIFY2(node.start({u"--threads=1"_s}), node.log());
    RestClient other(node.port());
    QCOMPARE(other.put("/app/large/config?format=yaml", yamlOf(300'000)).status, 201);
    std::vector<RawClient> clients = sendPatches(node, 600);
    QCOMPARE(other.put("/srv/shop/web1", hostBody("web1")).status, 201);
    QCOMPARE(other.put("/app/second/config?format=yaml", yamlOf(40'000)).status, 201);
    const auto isRefused = [](RawClient &client) {
        const auto response = client.hasInput() ? client.readResponse() : std::nullopt;
        return response && problemType(*response) == "overloaded" && response->field("Retry-After") == "1";
    };
    QVERIFY(!std::ranges::all_of(clients, &RawClient::hasInput));
    QVERIFY(QTest::qWaitFor([&] { return std::ranges::any_of(clients, isRefused); }, testPatienceMs));
}

void TestLargeRequests::anEmergencyDoesNotWaitForOtherResources()
{
    NodeProcess node;
    QVERIFY2(node.start({u"--threads=1"_s}), node.log());
    RestClient client(node.port());
    QCOMPARE(client.put("/app/large/config?format=yaml", yamlOf(20'000)).status, 201);
    const QByteArray file = yamlOf(isSanitized ? 40'000 : 500'000);
    std::vector<RawClient> others;
    for (int i = 0; i < 40; ++i) {
        const QByteArray target = "/app/a" + QByteArray::number(i) + "/config?format=yaml";
        QVERIFY(others.emplace_back(node.port()).send(RawClient::requestBytes("PUT", target, file)));
    }
    QVERIFY(others.front().readResponse());
    QCOMPARE(client.put("/app/large/config", "a: 1", "Nesoi-Emergency: true\r\nNesoi-Reason: fire\r\n").status, 200);
    QVERIFY(std::ranges::count_if(others, &RawClient::hasInput) < 30);
}

void TestLargeRequests::aDeletedTokenWritesNoMore()
{
    const QByteArray key = QByteArray(32, 'k').toBase64();
    QTemporaryFile keyFile;
    QVERIFY(keyFile.open() && keyFile.write(key) == key.size() && keyFile.flush());
    const QByteArray admin = "Authorization: Bearer " + ClusterKeys::parse(key)->adminTokens().constFirst() + "\r\n";
    NodeProcess node;
    QVERIFY2(node.start({u"--threads=1"_s, u"--cluster-key-file"_s, keyFile.fileName()}), node.log());
    RestClient client(node.port());
    QCOMPARE(client.put("/app/large/config?format=yaml", yamlOf(100'000), admin).status, 201);
    const auto token = jsonOf(client.put("/tokens/ci", R"({"name": "ci", "allow": {"/app": "write"}})", admin));
    auto waiting = sendPatches(node, 100, "Authorization: Bearer " + token["token"_L1].toString().toLatin1() + "\r\n");
    QCOMPARE(RestClient(node.port()).get("/livez").status, 200); // So the node has accepted the earlier connections.
    QCOMPARE(client.remove("/tokens/ci", admin).status, 204);
    const qsizetype before = client.get("/app/large/config", admin).body.count("added");
    for (RawClient &one : waiting)
        QVERIFY(one.readResponse());
    QVERIFY(client.get("/app/large/config", admin).body.count("added") <= before + 5); // Those that had left the queue.
}

QTEST_GUILESS_MAIN(TestLargeRequests)

} // namespace tst_largerequests

#include "tst_largerequests.moc"
