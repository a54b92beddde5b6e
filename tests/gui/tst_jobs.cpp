// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/comparisonjob.h"
#include "client/jobs/deliveries.h"
#include "client/jobs/exportparser.h"
#include "client/jobs/resourcetexts.h"
#include "client/transport/metricsreader.h"
#include "common/text/encoding.h"
#include "hookreceiver.h"
#include "keyfile.h"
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

} // namespace

/// Tests operations that need several requests, such as comparisons.
class JobsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void restoresExactTexts();
    void testsAHookAndReadsItsDeliveries();
    void parsesItsOwnFiles();
    void findsDifferences();
    void aNarrowTokenReadsOnlyFromTheGivenNode();
    void measuresTheLoadOfNodes();
    void saysWhyANodeIsNotMeasured();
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

void JobsTest::aNarrowTokenReadsOnlyFromTheGivenNode()
{
    KeyFile key;
    Cluster cluster;
    NodeProcess other; // It has not joined, so its data stays different.
    QVERIFY(key.create() && cluster.node.start(key.options()) && other.start(key.options()));
    const QByteArray admin = "Authorization: Bearer " + key.adminToken() + "\r\n";
    for (const quint16 port : {cluster.node.port(), other.port()}) {
        RestClient rest(port);
        rest.put("/tokens/anonymous", R"({"name": "anonymous", "allow": {"/": "read", "/app/x": "none"}})", admin);
        rest.put("/app/a", applicationBody("a", QByteArray::number(port)), admin);
        rest.put("/app/b", applicationBody("b"), admin);
        rest.put("/srv/web/a", hostBody("a", R"(, "config": {"port": )" + QByteArray::number(port) + '}'), admin);
    }
    cluster.client.connectTo({{u"127.0.0.1"_s, cluster.node.port()}});
    QVERIFY(waitFor([&] { return cluster.client.isOnline(); }));
    const ComparisonJob::Side left{.client = &cluster.client};
    const ComparisonJob::Side right{.client = &cluster.client, .node = NodeAddress{u"127.0.0.1"_s, other.port()}};
    ComparisonJob job({left, right});
    job.start();
    QVERIFY(waitFor([&] { return job.equalCount() > 0; }));
    QCOMPARE(job.equalCount(), 1);
    QCOMPARE(job.differences().size(), 2);
}

void JobsTest::measuresTheLoadOfNodes()
{
    const NodeMetrics parsed = parseNodeMetrics(R"(# TYPE x
nesoi_writes_total 12
process_resident_memory_bytes 5e7
process_resident_memory_bytes_of_others 3
)")
                                   .value_or(NodeMetrics());
    QCOMPARE(parsed, (NodeMetrics{.memoryBytes = 5e7}));
    QVERIFY(!parseNodeMetrics("nesoi_writes_refused_total 1\n"));

    Cluster cluster;
    MetricsReader meter(cluster.client);
    QVERIFY(cluster.start());
    const QByteArray id = cluster.client.status().self;
    cluster.rest().put("/app/a", applicationBody("a"));
    QVERIFY(waitFor([&] { return meter.loadOf(id).metrics.value_or(NodeMetrics()).resources == 1; }));
    QVERIFY(meter.loadOf(id).metrics->memoryBytes > 1e6);
    cluster.node.kill();
    QVERIFY(waitFor([&] { return !meter.loadOf(id).metrics; }));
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
    QVERIFY2(load.failure.contains(u"read permission on /metrics"_s), qPrintable(load.failure));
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
