// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "applicationfiles.h"
#include "client/jobs/comparisonjob.h"
#include "client/jobs/deliveries.h"
#include "client/jobs/exportjob.h"
#include "client/jobs/exportparser.h"
#include "client/jobs/importjob.h"
#include "client/jobs/resourcetexts.h"
#include "client/transport/metricsreader.h"
#include "config/encoding.h"
#include "hookreceiver.h"
#include "keyfile.h"
#include "manyresources.h"
#include "nodeprocess.h"
#include "rejectingproxy.h"
#include "resource/canonicaljson.h"
#include "restclient.h"
#include "waitfor.h"

#include <QSignalSpy>
#include <QtTest>

namespace tst_jobs
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

ResourcePath pathOf(QByteArrayView text)
{
    return *ResourcePath::parse(text);
}

/// A node and a client that is connected to it.
struct Cluster {
    [[nodiscard]] bool start(const QStringList &options = {})
    {
        if (!node.start(options))
            return false;
        client.connectTo({{u"127.0.0.1"_s, node.port()}});
        return waitFor([this] { return client.isOnline(); });
    }
    [[nodiscard]] RestClient rest() const { return RestClient(node.port()); }

    NodeProcess node;
    ClusterClient client;
};

bool plan(ImportJob &job)
{
    const QSignalSpy planned(&job, &ImportJob::planned);
    job.plan();
    return waitFor([&] { return !planned.isEmpty(); });
}

bool apply(ImportJob &job)
{
    const QSignalSpy finished(&job, &ImportJob::finished);
    job.apply();
    return waitFor([&] { return !finished.isEmpty(); });
}

/// Returns null if the export failed.
QByteArray exported(ClusterClient &client, const QList<ResourcePath> &selection)
{
    ExportJob job(client);
    const QSignalSpy finished(&job, &ExportJob::finished);
    job.start(selection);
    return waitFor([&] { return !finished.isEmpty(); }) ? job.document().print() : QByteArray();
}

} // namespace

/// Tests operations that need several requests: exports and imports.
class JobsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void restoresExactTexts();
    void testsAHookAndReadsItsDeliveries();
    void parsesItsOwnFiles();
    void rejectsInvalidFiles_data();
    void rejectsInvalidFiles();
    void importsAnExportIntoAnotherCluster();
    void dryRunChangesNothing();
    void importDoesNotOverwriteNewerVersions();
    void importCanBeCancelledAndContinued();
    void importStopsIfTheNodeFails();
    void exportsThousandsOfResources();
    void exportsAndImportsDeepResources();
    void importsAnExportWithMuchIndentation();
    void findsDifferences();
    void measuresTheLoadOfNodes();
    void saysWhyANodeIsNotMeasured();
    void exportAndImportKeepFilesAndOrder();
    void comparesOrderOnlyInApplications();
    void parsesFilesFromWindows();
};

void JobsTest::restoresExactTexts()
{
    const QByteArray shown("{\"updated_at\": \"2026-11-24 21:13:33.123456\", \"name\": \"a\", "
                           "\"config\": {\"pi\": 3.10, \"updated_at\": 1, \"big\": 12345678901234567890}}");
    QCOMPARE(storedText(ResourcePath::Kind::Application, shown),
             QByteArray("{\n  \"config\": {\n    \"pi\": 3.10,\n    \"updated_at\": 1,\n"
                        "    \"big\": 12345678901234567890\n  },\n  \"name\": \"a\"\n}\n"));
    const QByteArray hook("{\"endpoint\": \"http://h/\", \"failing\": true, \"failures\": 3, \"last_delivery\": null, "
                          "\"last_status\": 500, \"name\": \"h\", \"next_try\": null, \"secret\": true}");
    QCOMPARE(storedText(ResourcePath::Kind::Hook, hook),
             QByteArray("{\n  \"endpoint\": \"http://h/\",\n  \"name\": \"h\",\n  \"secret\": true\n}\n"));
    QVERIFY(hasHiddenSecret(hook) && !hasHiddenSecret(shown));
    QVERIFY(!storedText(ResourcePath::Kind::Application, "[]"));
    QCOMPARE(withoutIndent("{\n    \"a\": [\n      1\n    ]\n  }"), QByteArray("{\n  \"a\": [\n    1\n  ]\n}\n"));
}

void JobsTest::testsAHookAndReadsItsDeliveries()
{
    HookReceiver receiver;
    QVERIFY(receiver.start());
    Cluster cluster;
    QVERIFY(cluster.start());
    cluster.rest().put("/app/a/web-hooks/h", hookBody("h", receiver.url()));
    const ResourcePath hook = pathOf("/app/a/web-hooks/h");
    std::optional<DeliveryAttempt> attempt;
    cluster.client
        .send(ApiRequest::testHook(hook), this,
              [&](const ApiResponse &response) { attempt = parseDelivery(response.body); })
        .detach();
    QVERIFY(waitFor([&] { return attempt.has_value(); }));
    QVERIFY(attempt->isReceived() && attempt->isTest);
    QVERIFY(attempt->at > 0 && attempt->status >= 200 && attempt->durationMs > 0);
    std::optional<QList<DeliveryAttempt>> deliveries;
    cluster.client
        .send(ApiRequest::deliveries(hook), this,
              [&](const ApiResponse &response) { deliveries = parseDeliveries(response.body); })
        .detach();
    QVERIFY(waitFor([&] { return deliveries.has_value(); }));
    QCOMPARE(*deliveries, QList{*attempt});
    QVERIFY(!parseDeliveries("{}") && !parseDelivery("{}"));
}

void JobsTest::parsesItsOwnFiles()
{
    const ExportDocument document{"nesoi",
                                  "2026-11-24 21:13:33.123000",
                                  {{"/app/dm",
                                    "{\n  \"config\": {\n    \"a\": [\n      1.10\n    ]\n  },\n"
                                    "  \"name\": \"dm\"\n}\n"},
                                   {"/srv/web/h", "{\n  \"endpoints\": {},\n  \"name\": \"h\"\n}\n"}}};
    const auto read = parseExportFile(document.print());
    QVERIFY(read);
    QCOMPARE(*read, document);
    QCOMPARE(read->print(), document.print());
    const auto canonical = parseCanonicalObject(document.print(), 100);
    QCOMPARE(canonical->print(), document.print()); // It has the canonical format.
    QCOMPARE(*parseExportFile(ExportDocument{"", ""}.print()), (ExportDocument{"", ""}));
}

void JobsTest::rejectsInvalidFiles_data()
{
    QTest::addColumn<QByteArray>("file");

    QTest::newRow("nothing") << QByteArray();
    QTest::newRow("no JSON") << QByteArray("nesoi_export");
    QTest::newRow("an application") << QByteArray("{\"name\": \"dm\", \"config\": {}}");
    QTest::newRow("another version") << QByteArray("{\"nesoi_export\": 2, \"resources\": {}}");
    QTest::newRow("no resources") << QByteArray("{\"nesoi_export\": 1, \"resources\": []}");
}

void JobsTest::rejectsInvalidFiles()
{
    QFETCH(QByteArray, file);
    ClusterClient client;
    ImportJob job(client, file);
    const QSignalSpy failed(&job, &ImportJob::failed);
    job.plan();
    QVERIFY(waitFor([&] { return !failed.isEmpty(); }));
    QVERIFY(!failed.first().first().toString().isEmpty());
}

void JobsTest::importsAnExportIntoAnotherCluster()
{
    Cluster from;
    Cluster to;
    QVERIFY(from.start() && to.start());
    from.rest().put("/app/a", applicationBody("a", "{\"pi\": 3.10}"));
    from.rest().put("/srv/web/h", hostBody("h", ", \"ttl\": 100"));
    from.rest().put("/app/a/web-hooks/w", hookBody("w", "http://127.0.0.1:9/"));
    const QList<ResourcePath> selection{pathOf("/app/a"), pathOf("/srv/web/h"), pathOf("/app/a/web-hooks/w"),
                                        pathOf("/app/gone")};
    const QByteArray file = exported(from.client, selection);
    QVERIFY(!file.isNull());
    ImportJob job(to.client, file);
    QVERIFY(plan(job));
    QCOMPARE(job.items().size(), 3);
    QCOMPARE(job.count(ImportJob::Action::Create), 3);
    QVERIFY(apply(job));
    QCOMPARE(job.count(ImportJob::Result::Done), 3);

    const auto content = [](const QByteArray &text) { return parseExportFile(text)->resources; };
    QCOMPARE(content(exported(to.client, selection)), content(file));
    ImportJob again(to.client, file);
    QVERIFY(plan(again));
    QCOMPARE(again.count(ImportJob::Action::Unchanged), 3);
}

void JobsTest::dryRunChangesNothing()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    cluster.rest().put("/app/same", applicationBody("same"));
    cluster.rest().put("/app/other", applicationBody("other", "{\"a\": 1}"));
    const QByteArray before = cluster.rest().get("/app").body;
    ImportJob job(cluster.client, R"({"nesoi_export": 1, "resources": {
        "/app/new": {"name": "new", "config": 1}, "/app/other": {"name": "other", "config": {"a": 2}},
        "/app/same": {"name": "same", "config": {}, "updated_at": "2001-01-01 00:00:00.000000"},
        "/app/bad": {"name": "bad"}, "/app/misnamed": {"name": "x", "config": 1}, "/app": {}, "elsewhere": 7,
        "/app/a/web-hooks/h": {"name": "h", "endpoint": "http://127.0.0.1:9/", "secret": true}}})");
    QVERIFY(plan(job));
    QMap<QByteArray, ImportJob::Action> actions;
    for (const ImportJob::Item &item : job.items()) {
        actions[item.path] = item.action;
        QCOMPARE(item.reason.isEmpty(), item.action != ImportJob::Action::Refuse);
        QCOMPARE(item.result, ImportJob::Result::Pending);
    }
    using Action = ImportJob::Action;
    const QMap<QByteArray, Action> expected{{"/app/new", Action::Create},      {"/app/other", Action::Replace},
                                            {"/app/same", Action::Unchanged},  {"/app/bad", Action::Refuse},
                                            {"/app/misnamed", Action::Refuse}, {"/app", Action::Refuse},
                                            {"elsewhere", Action::Refuse},     {"/app/a/web-hooks/h", Action::Refuse}};
    QCOMPARE(actions, expected);
    QCOMPARE(cluster.rest().get("/app").body, before);

    QVERIFY(apply(job));
    QCOMPARE(job.count(ImportJob::Result::Done), 2);
    QCOMPARE(namesIn(cluster.rest().get("/app")), (QByteArrayList{"new", "other", "same"}));
    QVERIFY(cluster.rest().get("/app/other").body.contains("\"a\": 2"));
}

void JobsTest::importDoesNotOverwriteNewerVersions()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    cluster.rest().put("/app/a", applicationBody("a"));
    cluster.rest().put("/app/b", applicationBody("b"));
    ImportJob job(cluster.client, R"({"nesoi_export": 1, "resources": {"/app/a": {"name": "a", "config": 1},
        "/app/b": {"name": "b", "config": 1}, "/app/c": {"name": "c", "config": 1}}})");
    QVERIFY(plan(job));
    cluster.rest().put("/app/a", applicationBody("a", "{\"theirs\": 1}"));
    cluster.rest().remove("/app/b");
    cluster.rest().put("/app/c", applicationBody("c", "{\"theirs\": 1}"));
    QVERIFY(apply(job));
    QCOMPARE(job.count(ImportJob::Result::Failed), 3);
    for (const ImportJob::Item &item : job.items())
        QVERIFY(!item.reason.isEmpty());
    QVERIFY(cluster.rest().get("/app/a").body.contains("theirs"));
    QCOMPARE(cluster.rest().get("/app/b").status, 404);
    QVERIFY(cluster.rest().get("/app/c").body.contains("theirs"));
}

void JobsTest::importCanBeCancelledAndContinued()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    QByteArray resources;
    for (int i = 0; i < 20; ++i) {
        const QByteArray name = "a" + QByteArray::number(i);
        resources += (i ? ", \"/app/" : "\"/app/") + name + "\": " + applicationBody(name);
    }
    ImportJob job(cluster.client, "{\"nesoi_export\": 1, \"resources\": {" + resources + "}}");
    QVERIFY(plan(job));
    const auto connection = connect(&job, &ImportJob::progressed, this, [&](qsizetype done) {
        if (done == 5)
            QMetaObject::invokeMethod(&job, &ImportJob::cancel, Qt::QueuedConnection);
    });
    QVERIFY(apply(job));
    QVERIFY(job.count(ImportJob::Result::Done) >= 5);
    QVERIFY(job.count(ImportJob::Result::Pending) > 0);
    disconnect(connection);
    QVERIFY(apply(job));
    // The request in flight may have succeeded before. Then the resource is not written again.
    QVERIFY(job.count(ImportJob::Result::Done) >= 19);
    QCOMPARE(namesIn(cluster.rest().get("/app")).size(), 20);
}

void JobsTest::importStopsIfTheNodeFails()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    ImportJob job(cluster.client, R"({"nesoi_export": 1, "resources": {"/app/a": {"name": "a", "config": 1},
        "/app/b": {"name": "b", "config": 1}}})");
    QVERIFY(plan(job));
    cluster.node.kill();
    QVERIFY(apply(job));
    QCOMPARE(job.count(ImportJob::Result::Failed), 1);
    QCOMPARE(job.count(ImportJob::Result::Pending), 1);
}

void JobsTest::exportsThousandsOfResources()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    constexpr int applications = 3'000;
    QVERIFY(putMany(cluster.node.port(), applications, [](int i) {
        const QByteArray name = "a" + QByteArray::number(i);
        return TestResource{"/app/" + name, applicationBody(name, "{\"nested\": {\"pi\": 3.10}}")};
    }));
    QList<ResourcePath> selection;
    for (int i = 0; i < applications; i += 2)
        selection.append(pathOf("/app/a" + QByteArray::number(i)));
    selection.append(pathOf("/app/gone"));
    const QByteArray file = exported(cluster.client, selection);
    const auto document = parseExportFile(file);
    QVERIFY(document);
    QCOMPARE(std::ssize(document->resources), applications / 2);
    QCOMPARE(document->resources.begin()->second,
             *storedText(ResourcePath::Kind::Application, cluster.rest().get("/app/a0").body));
    ImportJob job(cluster.client, file);
    QVERIFY(plan(job));
    QCOMPARE(job.count(ImportJob::Action::Unchanged), applications / 2);
}

void JobsTest::exportsAndImportsDeepResources()
{
    Cluster cluster;
    QVERIFY(cluster.start({u"--max-depth"_s, u"200"_s}));
    const QByteArray config = QByteArray(150, '[') + QByteArray(150, ']');
    QCOMPARE(cluster.rest().put("/app/deep", applicationBody("deep", config)).status, 201);
    const QByteArray file = exported(cluster.client, {pathOf("/app/deep")});
    QCOMPARE(cluster.rest().remove("/app/deep").status, 204);

    ImportJob job(cluster.client, file);
    QVERIFY(plan(job) && apply(job));
    QCOMPARE(job.count(ImportJob::Result::Done), 1);
    QCOMPARE(cluster.rest().get("/app/deep").body.count('['), 150);
}

void JobsTest::importsAnExportWithMuchIndentation()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    const QByteArray config = QByteArray(50, '[') + QByteArray("0,").repeated(5000) + '0' + QByteArray(50, ']');
    QList<ResourcePath> selection;
    for (int i = 0; i < 40; ++i) {
        const QByteArray name = "a" + QByteArray::number(i);
        QCOMPARE(cluster.rest().put("/app/" + name, applicationBody(name, config)).status, 201);
        selection.append(pathOf("/app/" + name));
    }
    const QByteArray file = exported(cluster.client, selection);
    QVERIFY(file.size() > 20'000'000);

    ImportJob job(cluster.client, file);
    QVERIFY(plan(job));
    QCOMPARE(job.count(ImportJob::Action::Unchanged), 40);
}

void JobsTest::findsDifferences()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    for (const QByteArray name : {"b", "c", "d"})
        cluster.rest().put("/app/" + name, applicationBody(name, "1"));
    const auto compared = [&cluster](const QByteArray &resources) {
        const ComparisonJob::Side left{.client = &cluster.client};
        const ComparisonJob::Side right{.file = "{\"nesoi_export\": 1, \"resources\": " + resources + "}"};
        ComparisonJob job({left, right});
        const QSignalSpy finished(&job, &ComparisonJob::finished);
        const QSignalSpy failed(&job, &ComparisonJob::failed);
        job.start();
        (void)waitFor([&] { return !finished.isEmpty() || !failed.isEmpty(); });
        QByteArrayList found{QByteArray::number(job.equalCount())};
        for (const ComparisonJob::Difference &one : job.differences())
            found << one.path + (one.texts[0].isNull() ? "" : " left") + (one.texts[1].isNull() ? "" : " right");
        return failed.isEmpty() ? found : QByteArrayList{"failed"};
    };
    QCOMPARE(compared("{}"), (QByteArrayList{"0", "/app/b left", "/app/c left", "/app/d left"}));
    QCOMPARE(compared(R"({"/app/a": {"name": "a", "config": 1}, "/app/c": {"name": "c", "config": 2},
        "/app/d": {"name": "d", "config": 1, "updated_at": "2001-01-01 00:00:00.000000"}, "/app/e": {}})"),
             (QByteArrayList{"1", "/app/a right", "/app/b left", "/app/c left right", "/app/e right"}));
    QCOMPARE(compared("[]"), QByteArrayList{"failed"});
}

void JobsTest::measuresTheLoadOfNodes()
{
    const NodeMetrics parsed = parseNodeMetrics(R"(# TYPE x
nesoi_http_requests_total{route="/app",method="GET",status="200"} 7
nesoi_http_requests_total{route="/app",method="PUT",status="503"} 2
nesoi_http_requests_total{route="/srv",method="PUT",status="500"} 1
nesoi_writes_total 12
nesoi_writes_total_of_others 3
nesoi_storage_ready 0
nesoi_disk_free_bytes 5e8
)")
                                   .value_or(NodeMetrics());
    QCOMPARE(parsed,
             (NodeMetrics{
                 .total = {.writes = 12, .requests = 10, .errors = 3}, .isStorageReady = false, .diskFreeBytes = 5e8}));
    QVERIFY(!parseNodeMetrics("nesoi_writes_refused_total 1\n"));

    Cluster cluster;
    MetricsReader meter(cluster.client);
    const QSignalSpy measured(&meter, &MetricsReader::measured);
    QVERIFY(cluster.start());
    QVERIFY(!meter.writesPerSecond());
    QVERIFY(waitFor([&] { return !measured.isEmpty(); }));
    QVERIFY(!meter.writesPerSecond()); // A rate needs two samples.
    int writes = 0;
    const auto write = [&] { cluster.rest().put("/app/a", applicationBody("a", QByteArray::number(++writes))); };
    write();
    const auto writing = connect(&meter, &MetricsReader::measured, this, write); // Each interval has a write.
    QVERIFY(waitFor([&] { return meter.writesPerSecond().value_or(0) > 0; }));
    disconnect(writing);
    const NodeLoad load = meter.loadOf(cluster.client.status().self);
    QCOMPARE(*meter.writesPerSecond(), load.perSecond->writes);
    QVERIFY(load.perSecond->requests >= load.perSecond->writes);
    QVERIFY(load.metrics->memoryBytes > 1e6 && load.metrics->fileBytes > 0 && load.metrics->diskFreeBytes > 0);
    cluster.node.kill();
    QVERIFY(waitFor([&] { return !meter.writesPerSecond(); }));
}

void JobsTest::saysWhyANodeIsNotMeasured()
{
    KeyFile key;
    Cluster cluster;
    QVERIFY(key.create() && cluster.node.start(key.options()));
    const QByteArray admin = "Authorization: Bearer " + key.adminToken() + "\r\n";
    const RawResponse token = cluster.rest().put("/tokens/few", R"({"name": "few", "allow": {"/app": "read"}})", admin);
    MetricsReader reader(cluster.client);
    const QSignalSpy measured(&reader, &MetricsReader::measured);
    cluster.client.connectTo({{u"127.0.0.1"_s, cluster.node.port()}},
                             {.token = jsonOf(token)["token"_L1].toString().toLatin1()});
    QVERIFY(waitFor([&] { return !measured.isEmpty(); }));
    const NodeLoad load = reader.loadOf(cluster.client.status().self);
    QVERIFY(!load.metrics);
    QVERIFY2(load.failure.contains(u"`read` on /metrics"_s), qPrintable(load.failure));
}

void JobsTest::exportAndImportKeepFilesAndOrder()
{
    Cluster from;
    Cluster to;
    QVERIFY(from.start() && to.start());
    from.rest().put("/app/a/config?format=yaml", yamlFile());
    from.rest().put("/app/b/config?format=text", fragileFile());
    from.rest().put("/app/c?restore=true", mismatchBody("c"));
    from.rest().put("/app/d", applicationBody("d", R"({"z": 1.10, "a": 1e6})"));
    to.rest().put("/app/d", applicationBody("d", R"({"a": 1e6, "z": 1.10})"));
    const QList paths{pathOf("/app/a"), pathOf("/app/b"), pathOf("/app/c"), pathOf("/app/d")};
    ImportJob job(to.client, exported(from.client, paths));
    QVERIFY(plan(job) && apply(job));
    QCOMPARE(job.count(ImportJob::Result::Done), 4);
    for (const ResourcePath &path : paths) {
        QCOMPARE(to.rest().get(path.text() + "/config").body, from.rest().get(path.text() + "/config").body);
    }
}

void JobsTest::comparesOrderOnlyInApplications()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    const QByteArray host = hostBody("a", R"(, "config": {"z": 1, "a": 2})");
    cluster.rest().put("/srv/web/a", host);
    for (const QByteArray name : {"a", "b"})
        cluster.rest().put("/app/" + name, applicationBody(name, R"({"z": 1, "a": 2})"));
    const ComparisonJob::Side left{.client = &cluster.client};
    const ComparisonJob::Side right{.file = R"({"nesoi_export": 1, "resources": {"/srv/web/a": )" + host + R"(,
        "/app/a": {"name": "a", "config": {"z": 1, "a": 2}}, "/app/b": {"name": "b", "config": {"a": 2, "z": 1}}}})"};
    ComparisonJob job({left, right});
    job.start();
    QVERIFY(waitFor([&] { return !job.differences().isEmpty(); }));
    QCOMPARE(job.equalCount(), 2);
    QCOMPARE(job.differences().first().path, "/app/b"_ba);
}

void JobsTest::parsesFilesFromWindows()
{
    const ExportDocument document{"nesoi", "now", {{"/app/a", "{\n  \"config\": \"# é\",\n  \"name\": \"a\"\n}\n"}}};
    const QByteArray text = "# Staging\r\n" + document.print().replace("\n", "\r\n");
    for (const Encoding encoding : {Encoding::Utf8Bom, Encoding::Utf16LeBom, Encoding::Utf16BeBom, Encoding::Utf16Le}) {
        const auto parsed = parseExportFile(QByteArray::fromStdString(*encodeText(text.toStdString(), encoding)));
        QVERIFY(parsed && *parsed == document);
    }
}

QTEST_GUILESS_MAIN(JobsTest)

} // namespace tst_jobs

#include "tst_jobs.moc"
