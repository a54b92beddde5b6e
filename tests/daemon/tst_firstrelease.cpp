// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "prometheustext.h"
#include "restclient.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>

namespace tst_firstrelease
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

QByteArray outputOf(const QStringList &arguments)
{
    QProcess process;
    process.start(QStringLiteral(NESOID_PATH), arguments);
    return process.waitForFinished(testPatienceMs) ? process.readAllStandardOutput().trimmed() : QByteArray();
}

QJsonObject clusterOf(const NodeProcess &node)
{
    return jsonOf(RestClient(node.port()).get("/cluster"));
}

QString idOf(const NodeProcess &node)
{
    return clusterOf(node)[u"self"].toObject()[u"id"].toString();
}

QJsonObject memberOf(const NodeProcess &node, const QString &id)
{
    const QJsonArray members = clusterOf(node)[u"members"].toArray();
    for (const auto &member : members) {
        if (member.toObject()[u"id"].toString() == id)
            return member.toObject();
    }
    return {};
}

} // namespace

/// Tests what programs for the release 3afa10b use, and later ones need not.
class TestFirstRelease : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void itsSettingsStartANode();
    void aClientMakesANodeLeave();
    void withAKeyOnlyAnAdministratorMay();
    void aNodeOfItsWireFormatIsRefusedAndLogged();
    void behindCountsWhatAMemberLacks();
    void itsMetricsAreMarkedAsDeprecated();
    void versionsTellBuildsApart();
};

void TestFirstRelease::itsSettingsStartANode()
{
    NodeProcess node;
    QVERIFY2(node.start({u"--fanout=3"_s, u"--max-clock-skew=60"_s, u"--tombstone-grace=24"_s, u"--leave-from=::/0"_s}),
             node.log());
    QCOMPARE(node.log().count("has no effect"), 3);
}

void TestFirstRelease::aClientMakesANodeLeave()
{
    NodeProcess staying;
    NodeProcess leaving;
    QVERIFY(staying.start(clusterOptions()) && leaving.start(clusterOptions({&staying})));
    const QString id = idOf(leaving);
    QTRY_COMPARE(memberOf(staying, id)[u"state"].toString(), u"alive"_s);
    RestClient client(leaving.port());
    QCOMPARE(client.post("/cluster/leave", "", "Origin: http://page.example\r\n").status, 403);
    QCOMPARE(client.post("/cluster/leave", "", "webhook-id: 1\r\n").status, 403);
    QCOMPARE(client.put("/app/last", applicationBody("last")).status, 201);

    const RawResponse response = client.post("/cluster/leave", "");
    QCOMPARE(response.status, 202);
    QCOMPARE(jsonOf(response), QJsonObject({{u"status"_s, u"leaving"_s}}));
    QCOMPARE(leaving.waitForExit(), 0);
    QTRY_COMPARE(memberOf(staying, id)[u"state"].toString(), u"left"_s);
    QTRY_COMPARE(RestClient(staying.port()).get("/app/last").status, 200);
}

void TestFirstRelease::withAKeyOnlyAnAdministratorMay()
{
    const QTemporaryDir folder;
    const QStringList key{u"--cluster-key-file"_s, folder.filePath(u"key"_s)};
    NodeProcess node;
    QCOMPARE(node.run({u"--new-cluster-key"_s, key.last()}), 0);
    const QByteArray admin = "Authorization: Bearer " + outputOf(key + QStringList{u"--admin-token"_s}) + "\r\n";
    QVERIFY(node.start(key));
    RestClient client(node.port());
    const RawResponse token = client.put("/tokens/ci", "{\"name\": \"ci\", \"allow\": {\"/\": \"write\"}}", admin);
    const QByteArray writer = "Authorization: Bearer " + jsonOf(token)[u"token"].toString().toUtf8() + "\r\n";

    QCOMPARE(client.post("/cluster/leave", "").status, 401);
    QCOMPARE(client.post("/cluster/leave", "", writer).status, 403);
    QCOMPARE(client.post("/cluster/leave", "", admin).status, 202);
    QCOMPARE(node.waitForExit(), 0);
}

void TestFirstRelease::aNodeOfItsWireFormatIsRefusedAndLogged()
{
    NodeProcess node;
    QVERIFY(node.start());
    for (int i = 0; i < 2; ++i)
        QCOMPARE(problemType(RestClient(node.port()).post("/cluster/catch-up", "x")), "bad-catch-up");
    QCOMPARE(node.log().count("127.0.0.1 has sent a request of wire format 1"), 1);
}

void TestFirstRelease::behindCountsWhatAMemberLacks()
{
    NodeProcess writing;
    NodeProcess absent;
    QVERIFY(writing.start(clusterOptions()) && absent.start(clusterOptions({&writing})));
    const QString id = idOf(absent);
    const auto behind = [&writing, &id] { return memberOf(writing, id)[u"behind"].toInt(-1); };
    RestClient client(writing.port());
    QCOMPARE(client.put("/app/both", applicationBody("both")).status, 201);
    QTRY_COMPARE(behind(), 0);

    absent.suspend();
    for (const char *name : {"a", "b", "c"})
        QCOMPARE(client.put("/app/"_ba + name, applicationBody(name)).status, 201);
    QCOMPARE(behind(), 3);
    QCOMPARE(metric(writing, "nesoi_cluster_member_behind_versions", {{"member", id.toLatin1()}}), 3.0);

    absent.signal(SIGCONT);
    QTRY_COMPARE(behind(), 0);
    QTRY_COMPARE(memberOf(absent, id)[u"behind"].toInt(-1), 0);
    QCOMPARE(RestClient(absent.port()).get("/app/c").status, 200);
}

void TestFirstRelease::itsMetricsAreMarkedAsDeprecated()
{
    NodeProcess node;
    QVERIFY(node.start());
    const auto page = PrometheusText::parse(RestClient(node.port()).get("/metrics").body);
    QVERIFY(page);
    for (const char *name :
         {"nesoi_catch_ups_total", "nesoi_cluster_member_behind_versions", "nesoi_replication_lag_versions",
          "nesoi_replication_refused_total", "nesoi_replication_reissued_total"}) {
        const PrometheusText::Family *family = page->family(name);
        QVERIFY2(family && !family->samples.empty() && family->help.startsWith("Deprecated"), name);
    }
    QCOMPARE(page->value("nesoi_http_refused_total", {{"reason", "length_required"}}), 0.0);
}

void TestFirstRelease::versionsTellBuildsApart()
{
    const QByteArray version = outputOf({u"--version"_s}).mid(qsizetype(sizeof "nesoid"));
    const QRegularExpression form(u"^" NESOI_VERSION "\\+(src\\.)?[0-9a-f]{7}(\\.dirty)?$"_s);
    QVERIFY2(form.match(QString::fromLatin1(version)).hasMatch() && version.size() <= 24, version);
    NodeProcess first;
    NodeProcess second;
    QVERIFY(first.start(clusterOptions()) && second.start(clusterOptions({&first})));
    QTRY_COMPARE(memberOf(first, idOf(second))[u"version"].toString().toLatin1(), version);
    QCOMPARE(metric(first, "nesoi_build_info", {{"version", version}}), 1.0);
}

QTEST_GUILESS_MAIN(TestFirstRelease)

} // namespace tst_firstrelease

#include "tst_firstrelease.moc"
