// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "nodeprocess.h"
#include "restclient.h"

#include <QJsonArray>
#include <QTest>

#include <memory>
#include <vector>

namespace tst_search
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Returns "PATH:MATCHES" of each resource that was found.
QByteArrayList foundIn(const RawResponse &response)
{
    QByteArrayList found;
    for (const QJsonValue &resource : jsonOf(response)["resources"_L1].toArray())
        found.append(resource["path"_L1].toString().toLatin1() + ':'
                     + QByteArray::number(resource["matches"_L1].toInt()));
    return found;
}

QByteArray nextOf(const RawResponse &response)
{
    return jsonOf(response)["next"_L1].toString().toLatin1();
}

} // namespace

/// Tests GET /search. (What a token may find: TestAccess.)
class TestSearch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();

    void showsTheLinesAroundEachMatch();
    void findsText_data();
    void findsText();
    void refusesInvalidQueries_data();
    void refusesInvalidQueries();
    void longLinesAreShortened();
    void continuesAfterEachPage();
    void othersAreServedDuringASearch();
    void aSearchThatTakesTooLongSaysWhereToContinue();

private:
    void putLargeDocuments() const;

    std::unique_ptr<NodeProcess> m_node;
};

void TestSearch::initTestCase()
{
    m_node = std::make_unique<NodeProcess>();
    QVERIFY2(m_node->start({u"--threads"_s, u"1"_s}), m_node->log());
    RestClient client(m_node->port());
    client.put("/app/shop", applicationBody("shop", R"({"cache": 60, "database": "db1.example", "debug": false})"));
    client.put("/app/shop-eu", applicationBody("shop-eu", R"({"databases": ["DB1.example", "db2.example"]})"));
    client.put("/app/text", applicationBody("text", R"({"a": "say \"Grüße\"", "b": "C:\\temp\\x", "c": "100%"})"));
    client.put("/app/text/web-hooks/mine",
               hookBody("mine", "http://127.0.0.1:1/db1").chopped(1) + R"(, "secret": "0123456789abcdef"})");
    client.put("/srv/shop/web1", hostBody("web1", R"(, "database": "db1.example")"));
    client.put("/srv/shop-eu/web1", hostBody("web1", R"(, "database": "db1.example")"));
}

void TestSearch::showsTheLinesAroundEachMatch()
{
    RestClient client(m_node->port());
    const RawResponse response = client.get("/search?q=db1.example&path=/app/shop");
    QCOMPARE(response.status, 200);
    QCOMPARE(response.body,
             R"({
  "resources": [
    {
      "etag": ")" + client.get("/app/shop").field("ETag").replace('"', R"(\")")
                 + R"(",
      "lines": [
        {
          "after": "    \"debug\": false",
          "before": "    \"cache\": 60,",
          "line": 4,
          "text": "    \"database\": \"db1.example\","
        }
      ],
      "matches": 1,
      "path": "/app/shop"
    }
  ]
}
)");
}

void TestSearch::findsText_data()
{
    QTest::addColumn<QByteArray>("query");
    QTest::addColumn<QByteArray>("found");
    QTest::newRow("values, in the order of continuation")
        << "q=db1.example"_ba
        << "/app/shop:1 /app/shop-eu:1 /srv/shop/web1:1 /srv/shop-eu/web1:1"_ba;
    QTest::newRow("keys") << "q=databases"_ba
                          << "/app/shop-eu:1"_ba;
    QTest::newRow("a key with its value") << "q=%22database%22:+%22db1&path=/app"_ba
                                          << "/app/shop:1"_ba;
    QTest::newRow("in several lines") << "q=.example&path=/app"_ba
                                      << "/app/shop:1 /app/shop-eu:2"_ba;
    QTest::newRow("other case") << "q=dB1.EXAMPLE&path=/app"_ba
                                << "/app/shop:1 /app/shop-eu:1"_ba;
    QTest::newRow("the same case") << "q=DB1&case=true"_ba
                                   << "/app/shop-eu:1"_ba;
    QTest::newRow("quotes of a string") << "q=y+%22gr"_ba
                                        << "/app/text:1"_ba;
    QTest::newRow("a backslash") << R"(q=c:\temp\x)"_ba
                                 << "/app/text:1"_ba;
    QTest::newRow("as JSON escapes it") << R"(q=c:\\temp)"_ba
                                        << "/app/text:1"_ba;
    QTest::newRow("UTF-8") << "q=Gr%C3%BC%C3%9Fe&case=true"_ba
                           << "/app/text:1"_ba;
    QTest::newRow("other case outside ASCII") << "q=GR%C3%9CSSE"_ba
                                              << "/app/text:1"_ba;
    QTest::newRow("no wildcards") << "q=db.*example"_ba
                                  << ""_ba;
    QTest::newRow("percent") << "q=100%25"_ba
                             << "/app/text:1"_ba;
    QTest::newRow("web-hooks") << "q=1/db1"_ba
                               << "/app/text/web-hooks/mine:1"_ba;
    QTest::newRow("no secret") << "q=0123456789"_ba
                               << ""_ba;
    QTest::newRow("nothing that only the node uses") << "q=_seen"_ba
                                                     << ""_ba;
    QTest::newRow("below paths") << "q=db1&path=/app/text&path=/srv/shop"_ba
                                 << "/srv/shop/web1:1 /app/text/web-hooks/mine:1"_ba;
    QTest::newRow("after a path that does not exist") << "q=db1&after=/srv/shop-0/x"_ba
                                                      << "/srv/shop-eu/web1:1 /app/text/web-hooks/mine:1"_ba;
}

void TestSearch::findsText()
{
    QFETCH(const QByteArray, query);
    QFETCH(const QByteArray, found);
    const RawResponse response = RestClient(m_node->port()).get("/search?" + query);
    QCOMPARE(response.status, 200);
    QCOMPARE(foundIn(response).join(' '), found);
    QCOMPARE(nextOf(response), ""_ba);
}

void TestSearch::refusesInvalidQueries_data()
{
    QTest::addColumn<QByteArray>("query");
    QTest::newRow("no text") << ""_ba;
    QTest::newRow("empty text") << "?q="_ba;
    QTest::newRow("201 characters") << "?q=" + QByteArray(201, 'x');
    QTest::newRow("invalid UTF-8") << "?q=%C3"_ba;
    QTest::newRow("a line break") << "?q=a%0Ab"_ba;
    QTest::newRow("case") << "?q=a&case=1"_ba;
    QTest::newRow("path") << "?q=a&path=app"_ba;
    QTest::newRow("limit") << "?q=a&limit=0"_ba;
    QTest::newRow("after a collection") << "?q=a&after=/app"_ba;
    QTest::newRow("after no path") << "?q=a&after=../x"_ba;
}

void TestSearch::refusesInvalidQueries()
{
    QFETCH(const QByteArray, query);
    RestClient client(m_node->port());
    QCOMPARE(client.get("/search" + query).status, 400);
    QCOMPARE(client.get("/search?q=" + QByteArray("ü").repeated(200).toPercentEncoding()).status, 200);
}

void TestSearch::longLinesAreShortened()
{
    RestClient client(m_node->port());
    const QByteArray text = QByteArray("ü").repeated(1000) + "needle" + QByteArray("€").repeated(1000);
    client.put("/app/long", applicationBody("long", "[\"" + QByteArrayList(9, text).join("\", \"") + "\"]"));
    const QJsonObject found = jsonOf(client.get("/search?q=needle"))["resources"_L1][0].toObject();
    QCOMPARE(found["matches"_L1].toInt(), 9);
    const QJsonArray lines = found["lines"_L1].toArray();
    QCOMPARE(lines.size(), 5);
    QCOMPARE(lines[4]["line"_L1].toInt(), 7);
    QCOMPARE(lines[4]["text"_L1].toString(), u'…' + QString(50, u'ü') + u"needle"_s + QString(34, u'€') + u'…');
    QCOMPARE(lines[4]["before"_L1].toString(), u"    \""_s + QString(98, u'ü') + u'…');
    client.remove("/app/long");
}

void TestSearch::continuesAfterEachPage()
{
    RestClient client(m_node->port());
    for (const QByteArray &limit : {"1"_ba, "2"_ba, "3"_ba}) {
        QByteArrayList found;
        QByteArray after;
        do {
            const RawResponse page = client.get("/search?q=db1&limit=" + limit + "&after=" + after);
            QCOMPARE(page.status, 200);
            QVERIFY(foundIn(page).size() <= limit.toInt());
            found += foundIn(page);
            after = nextOf(page);
        } while (!after.isEmpty());
        QCOMPARE(found, foundIn(client.get("/search?q=db1")));
    }
}

void TestSearch::putLargeDocuments() const
{
    RestClient client(m_node->port());
    const QByteArray body = applicationBody("large", '"' + QByteArray(1'000'000, 'x') + '"');
    for (int i = 0; i < 30; ++i) {
        const QByteArray name = "large" + QByteArray::number(i);
        client.put("/app/" + name, QByteArray(body).replace("large", name));
    }
}

void TestSearch::othersAreServedDuringASearch()
{
    putLargeDocuments();
    RestClient other(m_node->port());
    const auto isServedFirst = [&] {
        RawClient searching(m_node->port());
        bool isServed
            = searching.request("GET", "/livez") && searching.send(RawClient::requestBytes("GET", "/search?q=xy"));
        for (int i = 0; i < 3; ++i) // The worker needs one turn to read the search, and one to begin it.
            isServed = isServed && other.get("/livez").status == 200 && !searching.hasInput();
        return searching.readResponse() && isServed;
    };
    QVERIFY(QTest::qWaitFor(isServedFirst, testPatienceMs)); // This process may be slow, too.
}

void TestSearch::aSearchThatTakesTooLongSaysWhereToContinue()
{
    putLargeDocuments();
    // The searches wait for each other. When a second has passed, each reads only a few resources.
    std::vector<RawClient> clients;
    for (int i = 0; i < 200; ++i) {
        clients.emplace_back(m_node->port());
        clients.back().send(RawClient::requestBytes("GET", "/search?q=web1"));
    }
    const auto last = clients.back().readResponse();
    QVERIFY(last);
    QCOMPARE(foundIn(*last), QByteArrayList());
    QVERIFY(nextOf(*last).startsWith("/app/large"));
    clients.clear();
    QByteArrayList found;
    for (RawResponse page = *last; !nextOf(page).isEmpty(); found += foundIn(page))
        page = RestClient(m_node->port()).get("/search?q=web1&after=" + nextOf(page));
    QCOMPARE(found, (QByteArrayList{"/srv/shop/web1:1", "/srv/shop-eu/web1:1"}));
}

QTEST_GUILESS_MAIN(TestSearch)

} // namespace tst_search

#include "tst_search.moc"
