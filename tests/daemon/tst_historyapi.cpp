// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "restclient.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

#include <algorithm>
#include <memory>

namespace tst_historyapi
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

QJsonArray versionsAt(const NodeProcess &node, const QByteArray &target)
{
    return QJsonDocument::fromJson(RestClient(node.port()).get(target).body).array();
}

/// Returns an attribute of all versions, such as "created replaced".
QByteArray attributes(const QJsonArray &versions, QLatin1StringView name)
{
    QByteArrayList values;
    for (const QJsonValue &version : versions)
        values.append(version[name].toVariant().toByteArray());
    return values.join(' ');
}

/// Does what docs/guides/history.md says about undoing a change. Returns the status of the PUT.
int undo(const NodeProcess &node, const QByteArray &path)
{
    RestClient client(node.port());
    const RawResponse previous = client.get(path + "/history/previous");
    return previous.status == 200 ? client.put(path, previous.body).status : previous.status;
}

int putConfig(const NodeProcess &node, const QByteArray &config)
{
    return RestClient(node.port()).put("/app/shop", applicationBody("shop", config)).status;
}

QByteArray config(const NodeProcess &node)
{
    return jsonOf(RestClient(node.port()).get("/app/shop"))["config"_L1].toVariant().toByteArray();
}

} // namespace

/// Tests the history in the REST API (docs/guides/history.md).
class TestHistoryApi : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void undoBringsBackWhatWasReplacedOrDeleted();
    void undoSkipsWhatWasWrittenAgain();
    void theHistoryListsAllVersions();
    void pagesFollowEachOther();
    void pathsSelectVersions();
    void heartbeatsAreNoVersions();
    void theDeletionOfAnExpiredHostIsThatOfNesoi();
    void aWebHookComesBackWithoutItsSecret();
    void whatIsNotThereIsNotFound_data();
    void whatIsNotThereIsNotFound();
    void badQueriesAreRefused_data();
    void badQueriesAreRefused();
    void aResourceCanBeCalledHistory();
    void theHistorySurvivesARestart();

    void everyNodeUndoesAChangeThatItHasMissed();
    void nodesThatWereCutOffMarkOnlyTheLoser();

private:
    std::unique_ptr<NodeProcess> m_node;
};

void TestHistoryApi::init()
{
    if (m_node)
        return;
    m_node = std::make_unique<NodeProcess>();
    QVERIFY2(m_node->start(), m_node->log());
}

void TestHistoryApi::undoBringsBackWhatWasReplacedOrDeleted()
{
    QCOMPARE(putConfig(*m_node, "1"), 201);
    QCOMPARE(putConfig(*m_node, "2"), 200);
    QCOMPARE(undo(*m_node, "/app/shop"), 200);
    QCOMPARE(config(*m_node), "1"_ba);
    QCOMPARE(undo(*m_node, "/app/shop"), 200); // Undoes that.
    QCOMPARE(config(*m_node), "2"_ba);
    QCOMPARE(RestClient(m_node->port()).remove("/app/shop").status, 204);
    QCOMPARE(undo(*m_node, "/app/shop"), 201);
    QCOMPARE(config(*m_node), "2"_ba);
}

void TestHistoryApi::undoSkipsWhatWasWrittenAgain()
{
    putConfig(*m_node, "\"before\"");
    for (int i = 0; i < 3; ++i)
        putConfig(*m_node, "\"after\"");
    QCOMPARE(undo(*m_node, "/app/shop"), 200);
    QCOMPARE(config(*m_node), "before"_ba);
}

void TestHistoryApi::theHistoryListsAllVersions()
{
    RestClient client(m_node->port());
    const RawResponse first = client.put("/app/list", applicationBody("list", "1"));
    const RawResponse second = client.put("/app/list", applicationBody("list", "2"));
    client.remove("/app/list");
    client.put("/app/list", applicationBody("list", "3"));
    const QJsonArray versions = versionsAt(*m_node, "/app/list/history");
    QCOMPARE(attributes(versions, "event"_L1), "created deleted replaced created"_ba);
    QCOMPARE(attributes(versions, "by"_L1), "127.0.0.1 127.0.0.1 127.0.0.1 127.0.0.1"_ba);
    QCOMPARE(attributes(versions, "overwritten"_L1), "   "_ba);
    const QJsonObject version = versions[2].toObject();
    QCOMPARE(version["etag"_L1].toString().toLatin1(), second.field("ETag"));
    QCOMPARE(version["replaces"_L1].toString().toLatin1(), first.field("ETag"));
    QCOMPARE(version["size"_L1].toInteger(), second.body.size());
    QCOMPARE(version["updated_at"_L1].toString(), jsonOf(second)["updated_at"_L1].toString());
    QCOMPARE(version["path"_L1].toString(), u"/app/list"_s);
    QVERIFY(version["uri"_L1].toString().endsWith(u"/app/list"_s));
    QVERIFY(versions[3]["replaces"_L1].isNull());

    const QByteArray tag = first.field("ETag");
    for (const QByteArray &name : {tag.sliced(1).chopped(1), "%22" + tag.sliced(1).chopped(1) + "%22"}) {
        const RawResponse text = client.get("/app/list/history/" + name);
        QCOMPARE(text.body, first.body);
        QCOMPARE(text.field("ETag"), tag);
    }
    const QByteArray deletion = versions[1]["etag"_L1].toString().toLatin1();
    QCOMPARE(client.get("/app/list/history/" + deletion.sliced(1).chopped(1)).status, 404);
}

void TestHistoryApi::pagesFollowEachOther()
{
    RestClient client(m_node->port());
    for (int i = 0; i < 5; ++i)
        client.put("/app/pages", applicationBody("pages", QByteArray::number(i)));
    QByteArrayList sizes;
    QByteArrayList tags;
    for (QByteArray target = "/app/pages/history?limit=2"; !target.isNull();) {
        const RawResponse page = client.get(target);
        const QJsonArray versions = QJsonDocument::fromJson(page.body).array();
        sizes.append(QByteArray::number(versions.size()));
        tags.append(attributes(versions, "etag"_L1));
        const QByteArray next = linkTarget(page, "next");
        target = next.isNull() ? QByteArray() : next.sliced(next.indexOf("/app"));
    }
    QCOMPARE(sizes.join(' '), "2 2 1"_ba);
    QCOMPARE(tags.join(' '), attributes(versionsAt(*m_node, "/app/pages/history"), "etag"_L1));
}

void TestHistoryApi::pathsSelectVersions()
{
    RestClient client(m_node->port());
    client.put("/app/one", applicationBody("one"));
    client.put("/app/two", applicationBody("two"));
    client.put("/srv/paths/host", hostBody("host"));
    QCOMPARE(attributes(versionsAt(*m_node, "/history?limit=3"), "path"_L1), "/srv/paths/host /app/two /app/one"_ba);
    QCOMPARE(attributes(versionsAt(*m_node, "/history?path=/srv/paths&path=/app/one"), "path"_L1),
             "/srv/paths/host /app/one"_ba);
}

void TestHistoryApi::heartbeatsAreNoVersions()
{
    RestClient client(m_node->port());
    for (int i = 0; i < 3; ++i)
        client.put("/srv/alive/host", hostBody("host", R"(, "ttl": 60)"));
    QCOMPARE(attributes(versionsAt(*m_node, "/srv/alive/host/history"), "event"_L1), "created"_ba);
    client.put("/srv/alive/host", hostBody("host", R"(, "ttl": 70)"));
    QCOMPARE(attributes(versionsAt(*m_node, "/srv/alive/host/history"), "event"_L1), "replaced created"_ba);
    QCOMPARE(undo(*m_node, "/srv/alive/host"), 200);
    QCOMPARE(jsonOf(client.get("/srv/alive/host"))["ttl"_L1].toInt(), 60);
}

void TestHistoryApi::theDeletionOfAnExpiredHostIsThatOfNesoi()
{
    RestClient client(m_node->port());
    client.put("/srv/brief/host", hostBody("host", R"(, "ttl": 0.1, "reap": 0.1)"));
    QTRY_COMPARE(client.get("/srv/brief/host").status, 404);
    const QJsonArray versions = versionsAt(*m_node, "/srv/brief/host/history");
    QCOMPARE(attributes(versions, "event"_L1), "deleted created"_ba);
    QCOMPARE(attributes(versions, "by"_L1), "nesoi 127.0.0.1"_ba);
    QCOMPARE(undo(*m_node, "/srv/brief/host"), 201);
}

void TestHistoryApi::aWebHookComesBackWithoutItsSecret()
{
    RestClient client(m_node->port());
    const QByteArray path = "/app/shop/web-hooks/mine";
    const QByteArray body = hookBody("mine", "http://127.0.0.1:1/").chopped(1) + R"(, "secret": "0123456789abcdef"})";
    QCOMPARE(client.put(path, body).status, 201);
    QCOMPARE(client.put(path, hookBody("mine", "http://127.0.0.1:2/").chopped(1) + R"(, "secret": true})").status, 200);
    QVERIFY(client.get(path + "/history/previous").body.contains("\"secret\": true"));
    QCOMPARE(undo(*m_node, path), 200);
    QCOMPARE(jsonOf(client.get(path))["endpoint"_L1].toString(), u"http://127.0.0.1:1/"_s);
    client.remove(path);
    QVERIFY(!client.get(path + "/history/previous").body.contains("secret"));
    QCOMPARE(undo(*m_node, path), 201);
    for (const QJsonValue &version : versionsAt(*m_node, path + "/history")) {
        const QByteArray tag = version["etag"_L1].toString().toLatin1();
        const QByteArray text = client.get(path + "/history/" + tag.sliced(1).chopped(1)).body;
        QVERIFY(!text.contains("0123456789abcdef") && !text.contains("_seen"));
    }
}

void TestHistoryApi::whatIsNotThereIsNotFound_data()
{
    QTest::addColumn<QByteArray>("target");
    QTest::newRow("no previous text") << "/app/never/history/previous"_ba;
    QTest::newRow("unknown version") << "/app/shop/history/0000000000000001-0000000000000001"_ba;
    QTest::newRow("no version") << "/app/shop/history/yesterday"_ba;
    QTest::newRow("of a collection") << "/app/shop/web-hooks/history/previous"_ba;
}

void TestHistoryApi::whatIsNotThereIsNotFound()
{
    QFETCH(const QByteArray, target);
    const RawResponse response = RestClient(m_node->port()).get(target);
    QCOMPARE(response.status, 404);
    QCOMPARE(problemType(response), "not-found"_ba);
}

void TestHistoryApi::badQueriesAreRefused_data()
{
    QTest::addColumn<QByteArray>("target");
    for (const char *target :
         {"/history?before=x", "/history?limit=0", "/history?path=x", "/app/shop/history?limit=x",
          "/history?at=yesterday", "/history?at=2026-13-01%2000:00:00", "/history?at=2026,01-01%2000:00:00",
          "/history?at=2026-01-01%2000:00:00.1234567", "/export?path=/nothing"})
        QTest::newRow(target) << QByteArray(target);
}

void TestHistoryApi::badQueriesAreRefused()
{
    QFETCH(const QByteArray, target);
    QCOMPARE(problemType(RestClient(m_node->port()).get(target)), "bad-query"_ba);
}

void TestHistoryApi::aResourceCanBeCalledHistory()
{
    RestClient client(m_node->port());
    QCOMPARE(client.put("/app/history", applicationBody("history")).status, 201);
    QCOMPARE(client.put("/srv/history/history", hostBody("history")).status, 201);
    QCOMPARE(jsonOf(client.get("/srv/history/history"))["name"_L1].toString(), u"history"_s);
    QCOMPARE(versionsAt(*m_node, "/app/history/history").size(), 1);
    QCOMPARE(versionsAt(*m_node, "/srv/history/history/history").size(), 1);
}

void TestHistoryApi::theHistorySurvivesARestart()
{
    NodeProcess node;
    QVERIFY(node.start());
    putConfig(node, "1");
    putConfig(node, "2");
    const QJsonArray versions = versionsAt(node, "/history");
    QCOMPARE(versions.size(), 2);
    node.kill();
    QVERIFY(node.start());
    QCOMPARE(attributes(versionsAt(node, "/history"), "etag"_L1), attributes(versions, "etag"_L1));
    QCOMPARE(undo(node, "/app/shop"), 200);
    QCOMPARE(config(node), "1"_ba);
}

void TestHistoryApi::everyNodeUndoesAChangeThatItHasMissed()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(patientClusterOptions()) && b.start(patientClusterOptions({&a})));
    putConfig(a, "1");
    QTRY_COMPARE(config(b), "1"_ba);
    b.kill();
    putConfig(a, "2");
    putConfig(a, "3");
    RestClient(a.port()).remove("/app/shop");
    QVERIFY(b.start(patientClusterOptions({&a})));
    QTRY_COMPARE(RestClient(b.port()).get("/app/shop").status, 404);

    QTRY_COMPARE(attributes(versionsAt(b, "/app/shop/history"), "event"_L1), "deleted replaced replaced created"_ba);
    QTRY_COMPARE(attributes(versionsAt(b, "/app/shop/history"), "etag"_L1),
                 attributes(versionsAt(a, "/app/shop/history"), "etag"_L1));
    QCOMPARE(undo(b, "/app/shop"), 201);
    QCOMPARE(config(b), "3"_ba);
    QTRY_COMPARE(config(a), "3"_ba);
}

/// The nodes get new ports at each start, so they cannot find each other without a seed.
void TestHistoryApi::nodesThatWereCutOffMarkOnlyTheLoser()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(patientClusterOptions()) && b.start(patientClusterOptions({&a})));
    putConfig(a, "0");
    QTRY_COMPARE(config(b), "0"_ba);
    a.kill();
    b.kill();
    QVERIFY(a.start(patientClusterOptions()));
    putConfig(a, "1");
    a.kill();
    QVERIFY(b.start(patientClusterOptions()));
    putConfig(b, "2");
    QVERIFY(a.start(patientClusterOptions({&b})));
    QTRY_COMPARE(config(a), "2"_ba);
    for (const NodeProcess *node : {&a, &b}) {
        QJsonArray versions;
        const auto areComplete = [&] { return (versions = versionsAt(*node, "/app/shop/history")).size() == 3; };
        QVERIFY(QTest::qWaitFor(areComplete, testPatienceMs));
        QCOMPARE(attributes(versions, "overwritten"_L1), " true "_ba);
        QCOMPARE(versions[0]["replaces"_L1], versions[2]["etag"_L1]);
        QCOMPARE(versions[1]["replaces"_L1], versions[2]["etag"_L1]);
    }
    b.kill(); // It had accepted the winner.
    QTRY_COMPARE(attributes(versionsAt(a, "/app/shop/history"), "overwritten"_L1), " true "_ba);
}

QTEST_GUILESS_MAIN(TestHistoryApi)

} // namespace tst_historyapi

#include "tst_historyapi.moc"
