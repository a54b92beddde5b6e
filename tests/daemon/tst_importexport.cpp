// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "restclient.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

#include <memory>

namespace tst_importexport
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Returns the paths in an exported file.
QByteArray pathsIn(const RawResponse &file)
{
    return jsonOf(file)["resources"_L1].toObject().keys().join(u' ').toLatin1();
}

QByteArray exportOf(const QByteArray &resources)
{
    return R"({"nesoi_export": 1, "resources": )" + resources + '}';
}

} // namespace

/// Tests GET /export, POST /import and earlier states (docs/guides/history.md).
class TestImportExport : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void anExportHasEverythingBelowAPath_data();
    void anExportHasEverythingBelowAPath();
    void anExportIsReadableAndHasNoSecret();
    void anImportRestoresWhatWasExported();
    void aDryRunChangesNothing();
    void anImportWithAnErrorChangesNothing_data();
    void anImportWithAnErrorChangesNothing();
    void anEarlierStateCanBeImported();

private:
    std::unique_ptr<NodeProcess> m_node;
};

void TestImportExport::init()
{
    m_node = std::make_unique<NodeProcess>();
    QVERIFY2(m_node->start(), m_node->log());
    RestClient client(m_node->port());
    client.put("/app/shop", applicationBody("shop", "[1, {\"two\": 3.50}]"));
    client.put("/app/shop-eu", applicationBody("shop-eu"));
    client.put("/app/shop/web-hooks/mine",
               hookBody("mine", "http://127.0.0.1:1/").chopped(1) + R"(, "secret": "0123456789abcdef"})");
    client.put("/srv/shop/web1", hostBody("web1", R"(, "zone": "a")"));
}

void TestImportExport::anExportHasEverythingBelowAPath_data()
{
    QTest::addColumn<QByteArray>("query");
    QTest::addColumn<QByteArray>("paths");
    const QByteArray applications = "/app/shop /app/shop-eu /app/shop/web-hooks/mine";
    QTest::newRow("everything") << ""_ba << applications + " /srv/shop/web1";
    QTest::newRow("applications") << "?path=/app"_ba << applications;
    QTest::newRow("an application") << "?path=/app/shop"_ba
                                    << "/app/shop /app/shop/web-hooks/mine"_ba;
    QTest::newRow("two paths") << "?path=/app/shop-eu&path=/srv/shop"_ba
                               << "/app/shop-eu /srv/shop/web1"_ba;
    QTest::newRow("nothing") << "?path=/app/none"_ba
                             << ""_ba;
}

void TestImportExport::anExportHasEverythingBelowAPath()
{
    QFETCH(const QByteArray, query);
    QFETCH(const QByteArray, paths);
    const RawResponse file = RestClient(m_node->port()).get("/export" + query);
    QCOMPARE(file.status, 200);
    QCOMPARE(pathsIn(file), paths);
}

void TestImportExport::anExportIsReadableAndHasNoSecret()
{
    const RawResponse file = RestClient(m_node->port()).get("/export?path=/app/shop&path=/srv");
    const qsizetype resources = file.body.indexOf("  \"nesoi_export\"");
    QCOMPARE(file.body.sliced(resources), R"(  "nesoi_export": 1,
  "resources": {
    "/app/shop": {
      "config": [
        1,
        {
          "two": 3.50
        }
      ],
      "name": "shop"
    },
    "/app/shop/web-hooks/mine": {
      "endpoint": "http://127.0.0.1:1/",
      "name": "mine",
      "secret": true
    },
    "/srv/shop/web1": {
      "endpoints": {
        "http": "http://localhost:5432/"
      },
      "name": "web1",
      "zone": "a"
    }
  }
}
)"_ba);
    QCOMPARE(jsonOf(file)["cluster"_L1].toString(), qEnvironmentVariable("NESOI_CLUSTER", u"nesoi"_s));
}

void TestImportExport::anImportRestoresWhatWasExported()
{
    RestClient client(m_node->port());
    const QByteArray file = client.get("/export").body;
    QCOMPARE(client.post("/import", file).body, "{}\n"_ba); // Nothing differs.
    client.put("/app/shop", applicationBody("shop"));
    client.remove("/app/shop/web-hooks/mine");
    client.remove("/srv/shop/web1");
    client.put("/app/new", applicationBody("new"));

    const RawResponse imported = client.post("/import", file);
    QCOMPARE(imported.status, 200);
    QCOMPARE(jsonOf(imported),
             (QJsonObject{{u"/app/shop"_s, u"replaced"_s},
                          {u"/app/shop/web-hooks/mine"_s, u"created"_s},
                          {u"/srv/shop/web1"_s, u"created"_s}}));
    QCOMPARE(client.post("/import", file).body, "{}\n"_ba);
    QCOMPARE(client.get("/app/new").status, 200); // It stays.
    QCOMPARE(QJsonDocument::fromJson(client.get("/app/shop/history").body).array().size(), 3);
}

void TestImportExport::aDryRunChangesNothing()
{
    RestClient client(m_node->port());
    const QByteArray before = client.get("/export").body;
    const QByteArray file = exportOf("{\"/app/shop\": " + applicationBody("shop") + "}");
    QCOMPARE(jsonOf(client.post("/import?dry_run=true", file)), (QJsonObject{{u"/app/shop"_s, u"replaced"_s}}));
    const qsizetype resources = before.indexOf("\"resources\"");
    QCOMPARE(client.get("/export").body.sliced(resources), before.sliced(resources));
}

void TestImportExport::anImportWithAnErrorChangesNothing_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<QByteArray>("type");
    QTest::addColumn<QByteArray>("pointer");
    const QByteArray good = "{\"/app/a\": " + applicationBody("a");
    QTest::newRow("no JSON") << "x"_ba
                             << "bad-json"_ba
                             << ""_ba;
    QTest::newRow("another object") << applicationBody("a") << "bad-export"_ba
                                    << ""_ba;
    QTest::newRow("another version") << R"({"nesoi_export": 2, "resources": {}})"_ba
                                     << "bad-export"_ba
                                     << ""_ba;
    QTest::newRow("no config") << exportOf(good + R"(, "/app/b": {"name": "b"}})") << "missing-member"_ba
                               << "/resources/~1app~1b"_ba;
    QTest::newRow("a collection") << exportOf(good + R"(, "/srv": {}})") << "bad-export"_ba
                                  << "/resources/~1srv"_ba;
    QTest::newRow("a token") << exportOf(good + R"(, "/tokens/ci": {"name": "ci", "allow": {}}})") << "bad-export"_ba
                             << "/resources/~1tokens~1ci"_ba;
}

void TestImportExport::anImportWithAnErrorChangesNothing()
{
    QFETCH(const QByteArray, file);
    QFETCH(const QByteArray, type);
    QFETCH(const QByteArray, pointer);
    RestClient client(m_node->port());
    const RawResponse response = client.post("/import", file);
    QCOMPARE(response.status, 400);
    QCOMPARE(problemType(response), type);
    QCOMPARE(jsonOf(response)["pointer"_L1].toString().toLatin1(), pointer);
    QCOMPARE(client.get("/app/a").status, 404);
}

void TestImportExport::anEarlierStateCanBeImported()
{
    RestClient client(m_node->port());
    QTRY_COMPARE(client.get("/readyz").status, 200); // Until then it refuses earlier states.
    const QByteArray before = client.get("/export").body;
    const QJsonObject last = jsonOf(client.get("/srv/shop/web1"));
    const QByteArray at = last["updated_at"_L1].toString().toLatin1().replace(' ', 'T');
    client.put("/app/shop", applicationBody("shop"));
    client.put("/app/new", applicationBody("new"));
    client.remove("/srv/shop/web1");

    const RawResponse then = client.get("/history?at=" + at);
    QCOMPARE(then.status, 200);
    const qsizetype resources = before.indexOf("\"resources\"");
    QCOMPARE(then.body.sliced(resources), before.sliced(resources));
    QCOMPARE(pathsIn(client.get("/history?path=/srv&at=" + at)), "/srv/shop/web1"_ba);
    QCOMPARE(jsonOf(client.post("/import", then.body)),
             (QJsonObject{{u"/app/shop"_s, u"replaced"_s}, {u"/srv/shop/web1"_s, u"created"_s}}));
    QCOMPARE(pathsIn(client.get("/history?at=2011-01-01T00:00:00Z")), ""_ba);
}

QTEST_GUILESS_MAIN(TestImportExport)

} // namespace tst_importexport

#include "tst_importexport.moc"
