// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "restclient.h"

#include <QJsonDocument>
#include <QStringEncoder>
#include <QTest>

#include <memory>
#include <thread>

namespace tst_configfiles
{

using namespace nesoi;
using namespace Qt::StringLiterals;

/// Tests applications with files, and the order of their members (docs/guides/files.md).
class TestConfigFiles : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void aFileComesBackAndHasValues();
    void theFormatComesFromQueryTypeOrApplication();
    void aSyntaxErrorStoresNothing();
    void noBrowserRunsAFile();
    void otherMembersSurviveConcurrentWrites();
    void aUsersOwnMembersStayTheirs();
    void patchesNeedKeys();
    void conditionsPollsAndHistoryWork();
    void aWholeDocumentMustAgreeWithItsFile();
    void aStoredMismatchCanBeUndoneAndImported();
    void maxBodyLimitsTheFileOrTheCompactJson();
    void orderAndSpellingSurviveExportAndImport();
    void documentsAndImportsMayComeFromWindows();
    void aLargeFileReachesOtherNodesAndSurvivesARestart();

private:
    RawResponse putYaml(QByteArrayView text, QByteArrayView fields = {})
    {
        return m_client->put("/app/shop/config?format=yaml", text, fields);
    }
    RawResponse getFile() { return m_client->get("/app/shop/config"); }

    std::unique_ptr<NodeProcess> m_node;
    std::unique_ptr<RestClient> m_client;
};

void TestConfigFiles::init()
{
    m_node = std::make_unique<NodeProcess>();
    QVERIFY2(m_node->start({u"--max-body=1000"_s}), m_node->log());
    m_client = std::make_unique<RestClient>(m_node->port());
}

void TestConfigFiles::aFileComesBackAndHasValues()
{
    QCOMPARE(getFile().status, 404);
    const QByteArray file = "# caf\xE9\r\nz: 1.10\r\na: NO";
    QCOMPARE(putYaml(file).status, 201);
    QCOMPARE(getFile().body, file);
    QCOMPARE(getFile().field("Content-Type"), "application/yaml; charset=iso-8859-1");
    QVERIFY(m_client->get("/app/shop").body.contains("\"config\": {\n    \"z\": 1.10,\n    \"a\": \"NO\"\n  }"));
    QCOMPARE(putYaml("").status, 200);
    QCOMPARE(getFile().body, "");
    QCOMPARE(m_client->remove("/app/shop/config").field("Allow"), "GET, HEAD, PUT, OPTIONS");
    QCOMPARE(m_client->put("/srv/shop/config", hostBody("config")).status, 201);
    QCOMPARE(m_client->put("/app/config", applicationBody("config", "[1.0]")).status, 201);
    QCOMPARE(m_client->get("/app/config/config/").body, "[\n  1.0\n]\n");
}

void TestConfigFiles::theFormatComesFromQueryTypeOrApplication()
{
    const auto formatAfter = [this](const QByteArray &query, const QByteArray &type) {
        const RawResponse response = m_client->put("/app/shop/config" + query, "1", "Content-Type: " + type + "\r\n");
        return response.status < 300 ? getFile().field("Nesoi-Format") : problemType(response);
    };
    QCOMPARE(formatAfter("", "application/x-www-form-urlencoded"), "json");
    QCOMPARE(formatAfter("?format=ini", "application/yaml"), "ini");
    QCOMPARE(formatAfter("", "application/yaml"), "yaml");
    QCOMPARE(formatAfter("", "text/plain"), "yaml");
    QCOMPARE(formatAfter("?format=xml", "application/yaml"), "bad-query");
}

void TestConfigFiles::aSyntaxErrorStoresNothing()
{
    const RawResponse refused = putYaml("a: 1\nb: c: d");
    QCOMPARE(problemType(refused), "bad-syntax");
    QVERIFY2(refused.body.contains("line 2, column 5") && refused.body.contains("format=text"), refused.body);
    const RawResponse misdirected = m_client->put("/app/shop", "a: 1");
    QVERIFY2(misdirected.body.contains("/app/shop/config"), misdirected.body);
    QCOMPARE(getFile().status, 404);
}

void TestConfigFiles::noBrowserRunsAFile()
{
    m_client->put("/app/shop/config?format=text", "<script>1</script>", "Content-Type: text/html\r\n");
    m_client->put("/app/shop/config", "<script>2</script>", "Content-Type: text/html\r\n");
    for (const RawResponse &response : {getFile(), m_client->get("/app/shop/config/history/previous")}) {
        QCOMPARE(response.field("Content-Type"), "text/plain; charset=utf-8");
        QCOMPARE(response.field("X-Content-Type-Options"), "nosniff");
        QVERIFY(response.field("Content-Security-Policy").contains("sandbox"));
    }
}

void TestConfigFiles::otherMembersSurviveConcurrentWrites()
{
    const std::jthread files([port = m_node->port()](const std::stop_token &stop) {
        for (RestClient client(port); !stop.stop_requested();)
            client.put("/app/shop/config?format=yaml", "a: 1");
    });
    for (int i = 1; i <= 100; ++i) {
        const QByteArray tag
            = m_client->put("/app/shop", applicationBody("shop", "0, \"owner\": " + QByteArray::number(i)))
                  .field("ETag");
        const QJsonObject next
            = jsonOf(m_client->get("/app/shop", "Prefer: wait=300\r\nIf-None-Match: " + tag + "\r\n"));
        QVERIFY(next.contains("config_file"_L1));
        QCOMPARE(next["owner"_L1].toInt(), i);
    }
}

void TestConfigFiles::aUsersOwnMembersStayTheirs()
{
    for (const QByteArray own : {R"("shop.yml")", R"({"format": "yaml", "text": "2", "x": {"nesoi_file": 1}})",
                                 R"({"format": "yaml", "nesoi_file": "1", "text": "2"})"}) {
        const RawResponse stored = m_client->put("/app/shop", applicationBody("shop", "1, \"config_file\": " + own));
        QCOMPARE(getFile().body, "1\n");
        QVERIFY(getFile().field("Nesoi-Warning").isNull());
        QCOMPARE(putYaml("3").status, 409);
        QCOMPARE(m_client->get("/app/shop").body, stored.body);
    }
    m_client->put("/app/shop", applicationBody("shop", R"(1, "for": "sales")"));
    QCOMPARE(jsonOf(putYaml("3"))["for"_L1].toString(), "sales"_L1);
}

void TestConfigFiles::patchesNeedKeys()
{
    const QByteArray patches = R"("for": {"canary": {"a": 2}},)";
    QCOMPARE(problemType(m_client->put("/app/shop", putYaml("- a: 1").body.insert(1, patches))), "bad-patch");
    QCOMPARE(m_client->put("/app/shop", applicationBody("shop").insert(1, patches)).status, 200);
    QCOMPARE(problemType(m_client->put("/app/shop/config?format=text", "a: 1")), "for-needs-json");
    QVERIFY(m_client->put("/app/shop/config", R"({"a": 1,})").body.contains("canary"));
}

void TestConfigFiles::conditionsPollsAndHistoryWork()
{
    const QByteArray tag = putYaml("a: 1", "If-None-Match: *\r\n").field("ETag");
    QCOMPARE(getFile().field("ETag"), tag);
    QCOMPARE(m_client->get("/app/shop/config", "If-None-Match: " + tag + "\r\n").status, 304);
    RawClient poll(m_node->port());
    poll.send(
        RawClient::requestBytes("GET", "/app/shop/config", {}, "Prefer: wait=300\r\nIf-None-Match: " + tag + "\r\n"));
    QCOMPARE(putYaml("a: 1 # why", "If-Match: " + tag + "\r\n").status, 200);
    QCOMPARE(poll.readResponse().value().body, "a: 1 # why");
    QCOMPARE(putYaml("a: 3", "If-Match: " + tag + "\r\n").status, 412);
    QCOMPARE(m_client->get("/app/shop/config/history").body, m_client->get("/app/shop/history").body);
    QCOMPARE(m_client->get("/app/shop/config/history/" + tag.sliced(1).chopped(1)).body, "a: 1");
}

void TestConfigFiles::aWholeDocumentMustAgreeWithItsFile()
{
    const RawResponse stored = putYaml("z: 1.10\na: old");
    QJsonObject document = jsonOf(stored); // Qt sorts members and spells numbers in its own way.
    QCOMPARE(withoutTimes(m_client->put("/app/shop", QJsonDocument(document).toJson())), withoutTimes(stored));
    QCOMPARE(problemType(m_client->put("/app/shop", QByteArray(stored.body).replace("\"old\"", "2"))), "file-mismatch");
    QCOMPARE(problemType(m_client->put("/app/shop", QByteArray(stored.body).replace("utf-8", "koi8"))), "bad-file");
    document.remove("config"_L1);
    QVERIFY(m_client->put("/app/shop", QJsonDocument(document).toJson().replace("old", "new"))
                .body.contains(R"("a": "new")"));
    QCOMPARE(getFile().body, "z: 1.10\na: new");
}

void TestConfigFiles::aStoredMismatchCanBeUndoneAndImported()
{
    const RawResponse mismatch = m_client->put("/app/shop?restore=true", putYaml("- old").body.replace("\"old\"", "2"));
    QCOMPARE(getFile().body, "[\n  2\n]\n");
    QVERIFY(!getFile().field("Nesoi-Warning").isEmpty());
    const QByteArray exported = m_client->get("/export").body;
    QCOMPARE(m_client->put("/app/shop", mismatch.body).status, 200);

    QVERIFY(m_client->put("/app/shop/config", "- new").body.contains(R"("format": "yaml")"));
    QVERIFY(m_client->post("/import?dry_run=true", exported).field("Nesoi-Warning").contains("/app/shop"));
    const QByteArray previous = m_client->get("/app/shop/history/previous").body;
    QCOMPARE(m_client->put("/app/shop", previous, "If-None-Match: *\r\n").status, 412);
    QCOMPARE(withoutTimes(m_client->put("/app/shop", previous)), withoutTimes(mismatch));
    m_client->remove("/app/shop");
    QCOMPARE(m_client->post("/import", exported).status, 200);
    QCOMPARE(withoutTimes(m_client->get("/app/shop")), withoutTimes(mismatch));
    QVERIFY(m_client->put("/app/shop/config", getFile().body).body.contains(R"("format": "json")"));
}

void TestConfigFiles::maxBodyLimitsTheFileOrTheCompactJson()
{
    const QByteArray withFile = putYaml("- x\n"_ba.repeated(250)).body;
    QCOMPARE(m_client->put("/app/shop", withFile).status, 200);
    QCOMPARE(m_client->put("/app/shop", QByteArray(withFile).replace("\"- x", "\"-  x")).status, 413);
    QCOMPARE(m_client->put("/app/shop", QByteArray(withFile).insert(1, '"' + QByteArray(1000, 'k') + "\": 1,")).status,
             413);
    QCOMPARE(putYaml(QByteArray(1001, 'x')).status, 413);

    const QByteArray compact = R"({"name":"shop","config":[)" + "1,"_ba.repeated(486) + "1]}";
    QCOMPARE(compact.size(), 1000);
    QCOMPARE(m_client->put("/app/shop", m_client->put("/app/shop", compact).body).status, 200);
    QCOMPARE(m_client->put("/app/shop", QByteArray(compact).replace("[", "[1")).status, 413);
}

void TestConfigFiles::orderAndSpellingSurviveExportAndImport()
{
    const auto compact = [this](QByteArrayView path) { return m_client->get(path).body.simplified().replace(" ", ""); };
    const QByteArray members = R"({"z":1.10,"a":{"y":1e6,"b":2}},"for":{"z":{"y":1,"x":2},"a":{}})";
    m_client->put("/app/shop", applicationBody("shop", members));
    const QByteArray exported = m_client->get("/export").body;
    m_client->put("/app/shop",
                  applicationBody("shop", QByteArray(members).replace(R"("y":1e6,"b":2)", R"("b":2,"y":1e6)")));
    QVERIFY(m_client->post("/import", exported).body.contains("replaced"));
    QVERIFY(compact("/app/shop").contains(members));

    m_client->put("/srv/shop/web1", hostBody("web1", R"(, "config": {"z": 1, "a": 2})"));
    QVERIFY(compact("/srv/shop/web1").contains(R"({"a":2,"z":1})"));
}

void TestConfigFiles::documentsAndImportsMayComeFromWindows()
{
    const auto utf16 = [](const QByteArray &text) {
        return QByteArray(
            QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(QString::fromUtf8(text)));
    };
    QCOMPARE(m_client->put("/srv/shop/web1", "\xEF\xBB\xBF" + hostBody("web1")).status, 201);
    QCOMPARE(m_client->put("/app/shop", utf16(applicationBody("shop", R"("é # x")"))).status, 201);
    const QByteArray exported = "# backup\r\n" + m_client->get("/export").body.replace("\n", "\r\n");
    m_client->remove("/app/shop");
    QCOMPARE(m_client->post("/import", utf16(exported)).status, 200);
    QCOMPARE(getFile().body, "\"é # x\"\n");
    QVERIFY(m_client->post("/import", "# backup\n{x").body.contains("line 2, column 2"));
    QVERIFY(m_client->post("/import", R"([{"key": "a", "value": ""}])").body.contains("consul"));
}

void TestConfigFiles::aLargeFileReachesOtherNodesAndSurvivesARestart()
{
    NodeProcess first;
    NodeProcess second;
    QVERIFY(first.start(clusterOptions({}, {u"--max-body=2000000"_s})) && second.start(clusterOptions({&first})));
    const QByteArray file(500'000, '\x01'); // Each byte takes twelve in the document.
    RestClient client(first.port());
    QCOMPARE(client.put("/app/shop/config?format=text", file).status, 201);
    QVERIFY(client.put("/app/shop/config?format=text", file.repeated(3)).body.contains("16 MiB"));
    QTRY_COMPARE(RestClient(second.port()).get("/app/shop").status, 200);
    first.kill();
    second.kill();
    QVERIFY(second.start());
    QVERIFY(RestClient(second.port()).get("/app/shop/config").body == file);
}

QTEST_GUILESS_MAIN(TestConfigFiles)

} // namespace tst_configfiles

#include "tst_configfiles.moc"
