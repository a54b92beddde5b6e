// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "rawclient.h"
#include "rest/routes.h"
#include "restclient.h"

#include <QJsonObject>
#include <QMetaEnum>
#include <QRegularExpression>
#include <QTest>

#include <set>
#include <type_traits>
#include <vector>

namespace tst_routes
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

static_assert(std::is_constructible_v<Route, Route::Method, const char *, Access, Route::Handler>);
static_assert(!std::is_constructible_v<Route, Route::Method, const char *, Route::Handler>, "A row needs its Access.");
static_assert(!std::is_aggregate_v<Route>, "Otherwise a row could leave it out.");

QString nameOf(Route::Method method)
{
    return QString::fromLatin1(QMetaEnum::fromType<Route::Method>().valueToKey(int(method))).toLower();
}

/// Returns the next head as it was sent, with a fixed date and a fixed entity tag.
QByteArray readHead(RawClient &client)
{
    QByteArray head;
    for (auto line = client.readLine(); line && !line->isEmpty(); line = client.readLine())
        head += (line->startsWith("Date: ") || line->startsWith("ETag: \"") ? line->first(6) + "*" : *line) + '\n';
    return head;
}

} // namespace

/// Tests the route table, and what QHttpServer makes of requests and responses.
class TestRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_node.start({u"--max-head"_s, u"1M"_s}), m_node.log()); }

    void openApiDescribesExactlyTheTable();
    void noPathMatchesTwoPatterns();
    void theIndexListsThePathsForClients();
    void allowListsTheMethodsOfAPath_data();
    void allowListsTheMethodsOfAPath();
    void theFirstSegmentIsNoHost();
    void headsKeepTheirSpelling_data();
    void headsKeepTheirSpelling();
    void aStatusKeepsItsName();
    void anUpgradeIsIgnored();
    void aLongCookieHidesNoCondition();
    void longFieldsAreAccepted();
    void aFieldThatIsTooLongForQtIsRefused();
    void manyWritesWaitTogether();
    void cleanupTestCase()
    {
        QVERIFY2(!m_node.log().contains("qt.") && !m_node.log().contains("QTcp") && !m_node.log().contains("QObject"),
                 m_node.log());
    }

private:
    NodeProcess m_node;
};

void TestRoutes::openApiDescribesExactlyTheTable()
{
    QStringList table;
    for (const Route &route : routes()) {
        for (const QByteArray &path : route.paths())
            table.append(nameOf(route.method) + u' ' + QString::fromLatin1(path));
    }
    QStringList described;
    const QJsonObject paths = jsonOf(RestClient(m_node.port()).get("/openapi.json"))["paths"_L1].toObject();
    for (const QString &path : paths.keys()) {
        for (const QString &key : paths[path].toObject().keys()) {
            if (key != u"parameters" && key != u"summary" && key != u"description")
                described.append(key + u' ' + path);
        }
    }
    table.sort();
    described.sort();
    QCOMPARE(described, table);
}

/// Otherwise the order of the rows would decide which right a request needs.
void TestRoutes::noPathMatchesTwoPatterns()
{
    const std::vector<RouteRule> rules = routeRules();
    std::vector<QRegularExpression> expressions;
    std::set<QString> words;
    QStringList paths;
    for (size_t row = 0; row < rules.size(); ++row) {
        expressions.emplace_back(rules[row].pattern);
        for (const QByteArray &path : routes()[row].paths()) {
            paths.append(QString::fromLatin1(path));
            for (const QString &word : paths.last().split(u'/', Qt::SkipEmptyParts))
                words.insert(word);
        }
    }
    // Each word of the API takes the place of each name.
    for (const QString &path : std::as_const(paths)) {
        for (const QRegularExpressionMatch &name : QRegularExpression(u"\\{\\w+\\}|$"_s).globalMatch(path)) {
            for (const QString &word : words) {
                const QString tried = name.capturedLength() == 0 ? path : QString(path).replace(name.captured(), word);
                std::set<QByteArray> patterns;
                for (size_t row = 0; row < rules.size(); ++row) {
                    if (expressions[row].match(tried).hasMatch())
                        patterns.insert(routes()[row].pattern);
                }
                QVERIFY2(patterns.size() == 1 || (patterns.empty() && word == u"web-hooks"), qPrintable(tried));
            }
        }
    }
}

void TestRoutes::theIndexListsThePathsForClients()
{
    QCOMPARE(
        jsonOf(RestClient(m_node.port()).get("/"))["resources"_L1].toVariant().toStringList().join(u' '),
        u"/app /srv /maintenance /web-hooks /prefix-hooks /history /export /import /batch /search /status "
        "/instances /overview /cluster /discovery/prometheus /events /livez /readyz /metrics /openapi.json /policies "
        "/secrets"_s);
}

void TestRoutes::allowListsTheMethodsOfAPath_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("allow");
    const auto row
        = [](const char *path, const char *allow) { QTest::newRow(path) << QByteArray(path) << QByteArray(allow); };
    row("/srv/a/history", "GET, HEAD, PUT, PATCH, DELETE, OPTIONS"); // A host.
    row("/srv/a/web-hooks/", "GET, HEAD, POST, OPTIONS");
    row("/srv/a/web-hooks/history", "GET, HEAD, PUT, DELETE, OPTIONS");
    row("/srv/a/web-hooks/history/test", "POST, OPTIONS");
    row("/policies/history", "GET, HEAD, PUT, DELETE, OPTIONS");
    row("/app/history/config", "GET, HEAD, PUT, OPTIONS");
    row("/app/a/config/history/previous", "GET, HEAD, OPTIONS");
}

void TestRoutes::allowListsTheMethodsOfAPath()
{
    QFETCH(const QByteArray, path);
    QFETCH(const QByteArray, allow);
    for (const QByteArrayView method : {"OPTIONS", "TRACE", "UNKNOWN"}) {
        const RawResponse response = RestClient(m_node.port()).request(method, path);
        QCOMPARE(response.status, method == "OPTIONS" ? 204 : 405);
        QCOMPARE(response.field("Allow"), allow);
    }
}

void TestRoutes::theFirstSegmentIsNoHost()
{
    for (const char *path : {"//node/livez", "http://node//node/livez", "/openapi-json", "/livez%C2%85", "/livez//"})
        QCOMPARE(RestClient(m_node.port()).get(path).status, 404);
}

void TestRoutes::headsKeepTheirSpelling_data()
{
    QTest::addColumn<QByteArray>("request");
    QTest::addColumn<QByteArray>("head");
    const auto row = [](const char *name, const QByteArray &request, const QByteArray &head) {
        QTest::newRow(name) << request << head;
    };
    row("created", RawClient::requestBytes("PUT", "/srv/spelled/h", R"({"name": "h", "endpoints": {}})"),
        "HTTP/1.1 201 Created\nDate: *\nContent-Type: application/json\nContent-Length: 83\nETag: *\n"
        "Cache-Control: no-cache\nLocation: /srv/spelled/h\n");
    const char *const unchanged = "HTTP/1.1 304 Not Modified\nDate: *\nETag: *\nCache-Control: no-cache\n";
    row("unchanged", RawClient::requestBytes("GET", "/srv/spelled/h", {}, "If-None-Match: *\r\n"), unchanged);
    row("long poll", RawClient::requestBytes("GET", "/srv/spelled/h", {}, "If-None-Match: *\r\nPrefer: wait=1\r\n"),
        unchanged + "Preference-Applied: wait=1\n"_ba);
    row("head", RawClient::requestBytes("HEAD", "/livez"),
        "HTTP/1.1 200 OK\nDate: *\nContent-Type: application/json\nCache-Control: no-cache\nConnection: close\n");
    row("old client", "GET /livez HTTP/1.0\r\nConnection: keep-alive\r\n\r\n",
        "HTTP/1.1 200 OK\nDate: *\nContent-Type: application/json\nContent-Length: 24\nCache-Control: no-cache\n"
        "Connection: keep-alive\n");
    row("deleted", RawClient::requestBytes("DELETE", "/srv/spelled/h"),
        "HTTP/1.1 204 No Content\nDate: *\nCache-Control: no-cache\n");
}

void TestRoutes::headsKeepTheirSpelling()
{
    QFETCH(const QByteArray, request);
    QFETCH(const QByteArray, head);
    RawClient client(m_node.port());
    QVERIFY(client.send(request));
    QCOMPARE(readHead(client), head);
}

void TestRoutes::aStatusKeepsItsName()
{
    RawClient large(m_node.port());
    QVERIFY(large.send(
        RawClient::requestBytes("PUT", "/app/a", applicationBody("a", '"' + QByteArray(1 << 20, 'x') + '"'))));
    QCOMPARE(large.readLine(), "HTTP/1.1 413 Content Too Large");
}

void TestRoutes::anUpgradeIsIgnored()
{
    RestClient client(m_node.port());
    QCOMPARE(client.get("/livez", "Connection: Upgrade\r\nUpgrade: h2c\r\n").status, 200);
    QCOMPARE(client.get("/livez", "Connection: not-upgrade\r\nUpgrade: websocket\r\n").status, 200);
}

void TestRoutes::aLongCookieHidesNoCondition()
{
    const QByteArray fields = "Cookie: " + QByteArray(300'000, 'c') + "\r\nIf-Match: \"other\"\r\n";
    QCOMPARE(RestClient(m_node.port()).put("/app/cookie", applicationBody("cookie"), fields).status, 412);
}

/// The defaults of Qt 6.11 are 48 KiB for one field and 64 KiB for all.
void TestRoutes::longFieldsAreAccepted()
{
    const QByteArray value(100'000, 'x');
    const QByteArray fields = "X-First: " + value + "\r\nX-Second: " + value + "\r\nIf-Match: \"other\"\r\n";
    QCOMPARE(RestClient(m_node.port()).put("/app/long", applicationBody("long"), fields).status, 412);
}

void TestRoutes::aFieldThatIsTooLongForQtIsRefused()
{
    const QByteArray fields = "X-Long: " + QByteArray(300'000, 'x') + "\r\nIf-Match: \"other\"\r\n";
    const RawResponse response = RestClient(m_node.port()).put("/app/long", applicationBody("long"), fields);
    QCOMPARE(problemType(response), QByteArray("head-too-large"));
    QCOMPARE(RestClient(m_node.port()).get("/app/long").status, 404);
}

/// Each write that waits for the disk keeps a responder. Some of their clients leave.
void TestRoutes::manyWritesWaitTogether()
{
    std::vector<RawClient> clients;
    clients.reserve(300);
    for (int i = 0; i < 300; ++i)
        clients.emplace_back(m_node.port());
    const auto nameAt = [](size_t i) { return "many" + QByteArray::number(qint64(i)); };
    for (size_t i = 0; i < clients.size(); ++i) {
        QVERIFY(clients[i].send(RawClient::requestBytes("PUT", "/app/" + nameAt(i), applicationBody(nameAt(i)))));
        if (i % 7 == 0)
            clients[i].reset();
    }
    for (size_t i = 0; i < clients.size(); ++i) {
        if (i % 7 == 0)
            continue;
        const auto response = clients[i].readResponse();
        QVERIFY(response);
        QCOMPARE(response->field("Location"), "/app/" + nameAt(i));
    }
}

QTEST_GUILESS_MAIN(TestRoutes)

} // namespace tst_routes

#include "tst_routes.moc"
