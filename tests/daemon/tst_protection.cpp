// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/clusterkeys.h"
#include "nodeprocess.h"
#include "resource/canonicaljson.h"
#include "rest/routes.h"
#include "restclient.h"

#include <QFile>
#include <QJsonObject>
#include <QMetaEnum>
#include <QTest>

#include <algorithm>
#include <vector>

namespace tst_protection
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const QByteArray key = QByteArray(32, 'k').toBase64() + '\n';
const QByteArray admin = "Authorization: Bearer " + ClusterKeys::parse(key)->adminTokens().constFirst() + "\r\n";
const QByteArray changed = applicationBody("{name}", "2");

/// A request that changes an application without a policy. In all its texts, {name} is the name of the application.
struct Change {
    enum Setup : quint8 { Nothing, RunningRollout, BackupWithIt, BackupWithoutIt }; ///< A backup becomes the body.

    QByteArray row; ///< Its method, and its pattern in the route table.
    QByteArray query{};
    QByteArray body{};
    QByteArray fields{};
    Setup setup = Nothing;
};

QByteArray batchOf(const QByteArray &members)
{
    return "{\"requests\": [{\"path\": \"/app/{name}\", " + members + "}]}";
}

const std::vector<Change> changes{
    {"PUT /app/{name}", "", changed},
    {"PUT /app/{name}", "?restore=true", changed, "If-Match: *\r\n"},
    {"PUT /app/{name}/config", "", "2"},
    {"PATCH /app/{name}", "", "{\"config\": 2}"},
    {"DELETE /app/{name}"},
    {"POST /app/{name}/rollout", "?allow_untested=true", "2"},
    {"POST /app/{name}/rollout/promote", "", "", "", Change::RunningRollout},
    {"POST /batch", "", batchOf("\"method\": \"PUT\", \"body\": " + jsonString(changed))},
    {"POST /batch", "", batchOf("\"method\": \"DELETE\"")},
    {"POST /import", "", "{\"nesoi_export\": 1, \"resources\": {\"/app/{name}\": " + changed + "}}"},
    {"POST /restore", "?path=/app/{name}", "", "", Change::BackupWithIt},
    {"POST /restore", "?path=/app/{name}&prune=true", "", "", Change::BackupWithoutIt},
};

/// The rows that have no way to change an application. An approval only lets a rollout begin: see tests/policies.
const QByteArrayList harmlessRows{
    "POST /app/{name}/check",
    "POST /app/{name}/rollout/abort",
    "POST /app/{name}/rollout/approve",
    "POST /app/{name}/rollout/reject",
    "PUT /app/{name}/schema",
    "DELETE /app/{name}/schema",
    "PUT /srv/{name}/{host}",
    "PATCH /srv/{name}/{host}",
    "DELETE /srv/{name}/{host}",
    "POST /srv/{name}/{host}/keep-alive",
    "PUT /srv/{name}/{host}/report",
    "PUT /srv/{name}/{host}/maintenance",
    "DELETE /srv/{name}/{host}/maintenance",
    "POST /{subject}/web-hooks",
    "PUT /{subject}/web-hooks/{hook}",
    "DELETE /{subject}/web-hooks/{hook}",
    "POST /{subject}/web-hooks/{hook}/test",
    "PUT /tokens/{name}",
    "DELETE /tokens/{name}",
    "POST /tokens/{name}/rotate",
    "PUT /policies/{name}",
    "DELETE /policies/{name}",
    "PUT /secrets/{name}",
    "DELETE /secrets/{name}/{version}",
    "POST /secret-keys/reencrypt",
    "PUT /v1/{path}",
    "POST /v1/{path}",
    "DELETE /v1/{path}",
    "POST /cluster/leave",
    "DELETE /cluster/members/{id}",
    "POST /cluster/catch-up",
    "POST /cluster/compare",
    "POST /cluster/hooks",
    "POST /cluster/history",
    "POST /cluster/writes",
    "POST /cluster/secret-keys",
    "POST /cluster/status",
};

QByteArray withName(QByteArray text, const QByteArray &name)
{
    text.replace("{subject}", "app/{name}").replace("{path}", "kv/app/{name}");
    for (const char *placeholder : {"{name}", "{host}", "{hook}", "{id}", "{version}"})
        text.replace(placeholder, name);
    return text;
}

/// Returns a data file that has the schema of an application, and perhaps the application. Empty after an error.
QByteArray backupOf(const QByteArray &name, bool hasApplication)
{
    NodeProcess node;
    if (!node.start())
        return {};
    RestClient(node.port()).put("/app/" + name + "/schema", "true");
    if (hasApplication)
        RestClient(node.port()).put("/app/" + name, withName(changed, name));
    QFile file(node.dataFile());
    return node.terminate() == 0 && file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

/// Sends each writing row of the route table for an application that a policy covers, and for a twin without a policy.
class TestProtection : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void eachWritingRowIsTried();
    void aChangeReachesOnlyTheTwin_data();
    void aChangeReachesOnlyTheTwin();
    void aHarmlessRowChangesNeither_data();
    void aHarmlessRowChangesNeither();

private:
    [[nodiscard]] bool start() { return m_node.start({u"--cluster-key-file"_s, m_keyFile}); }
    [[nodiscard]] RawResponse send(const QByteArray &name, const QByteArray &line, const QByteArray &body = {},
                                   const QByteArray &fields = {}) const;
    void create(const QByteArray &name, bool isCovered, Change::Setup setup = Change::Nothing) const;
    [[nodiscard]] QByteArray tagOf(const QByteArray &name) const { return send(name, "GET /app/{name}").field("ETag"); }

    QTemporaryDir m_folder;
    QString m_keyFile = m_folder.filePath(u"cluster.key"_s);
    NodeProcess m_node;
    int m_pairs = 0;
};

void TestProtection::initTestCase()
{
    QFile file(m_keyFile);
    QVERIFY(file.open(QFile::WriteOnly, QFile::ReadOwner | QFile::WriteOwner) && file.write(key) == key.size());
    file.close();
    QVERIFY2(start(), m_node.log());
}

/// line: the method and the target.
RawResponse TestProtection::send(const QByteArray &name, const QByteArray &line, const QByteArray &body,
                                 const QByteArray &fields) const
{
    const QByteArrayList words = withName(line, name).split(' ');
    return RestClient(m_node.port()).request(words.first(), words.last(), withName(body, name), admin + fields);
}

void TestProtection::create(const QByteArray &name, bool isCovered, Change::Setup setup) const
{
    const RawResponse created = send(name, "PUT /app/{name}", applicationBody(name, "1"));
    QCOMPARE(created.status, 201);
    if (setup == Change::RunningRollout) {
        const QByteArray version = jsonString(jsonOf(created)["updated_at"_L1].toString().toLatin1());
        const QByteArray host
            = hostBody("web1", ", \"nesoi_rollout\": 1, \"using\": {\"/app/{name}\": " + version + '}');
        QCOMPARE(send(name, "PUT /srv/{name}/web1", host).status, 201);
        QCOMPARE(send(name, "POST /app/{name}/rollout?timeout=3600", "2").status, 201);
    }
    if (isCovered) {
        const QByteArray policy = "{\"name\": \"of-{name}\", \"covers\": \"/app/{name}\", \"approvals\": 1}";
        QCOMPARE(send(name, "PUT /policies/of-{name}", policy).status, 201);
    }
}

void TestProtection::eachWritingRowIsTried()
{
    for (const Route &route : routes()) {
        const QByteArray method = QMetaEnum::fromType<Route::Method>().valueToKey(int(route.method));
        const QByteArray row = method.toUpper() + ' ' + route.pattern;
        QVERIFY2(route.method == Route::Method::Get || harmlessRows.contains(row)
                     || std::ranges::count(changes, row, &Change::row) > 0,
                 QByteArray("Add " + row + " to `changes` if it can change an application, else to `harmlessRows`."));
    }
}

void TestProtection::aChangeReachesOnlyTheTwin_data()
{
    QTest::addColumn<size_t>("index");
    for (size_t i = 0; i < changes.size(); ++i)
        QTest::addRow("%zu: %s", i, changes[i].row.constData()) << i;
}

void TestProtection::aChangeReachesOnlyTheTwin()
{
    QFETCH(const size_t, index);
    const Change &change = changes[index];
    const QByteArray covered = "covered" + QByteArray::number(++m_pairs);
    const QByteArray twin = "twin" + QByteArray::number(m_pairs);
    create(covered, true, change.setup);
    create(twin, false, change.setup);
    const QByteArrayList before{tagOf(covered), tagOf(twin)};
    const auto attempt = [&](const QByteArray &name) {
        const bool hasBackup = change.setup == Change::BackupWithIt || change.setup == Change::BackupWithoutIt;
        const QByteArray body = hasBackup ? backupOf(name, change.setup == Change::BackupWithIt) : change.body;
        return send(name, change.row + change.query, body, change.fields).body;
    };
    const QByteArray refusal = attempt(covered);
    QVERIFY2(refusal.contains("problem:protected") || refusal.contains("\"waiting\""), refusal);
    const QByteArray response = attempt(twin);
    // The leader writes some changes later. It has had more time for the covered application.
    QTRY_VERIFY2(tagOf(twin) != before.last(), response);
    QCOMPARE(tagOf(covered), before.first());
}

void TestProtection::aHarmlessRowChangesNeither_data()
{
    QTest::addColumn<QByteArray>("row");
    for (const QByteArray &row : harmlessRows)
        QTest::newRow(row) << row;
}

/// If the twin changes, the row belongs into `changes`.
void TestProtection::aHarmlessRowChangesNeither()
{
    QFETCH(const QByteArray, row);
    for (const bool isCovered : {true, false}) {
        const QByteArray name = (isCovered ? "covered" : "twin") + QByteArray::number(++m_pairs);
        create(name, isCovered);
        const QByteArray before = tagOf(name);
        // The body is valid for an application, a schema, a host and a web-hook.
        const QByteArray body = hostBody(name, ", \"config\": 2, \"endpoint\": \"http://127.0.0.1:1/\"");
        const RawResponse response = send(name, row, row.startsWith("DELETE") ? QByteArray() : body);
        QVERIFY2(response.status != 0 && response.status != 405 && !response.body.contains("unknown-path"),
                 response.body);
        if (row == "POST /cluster/leave")
            QVERIFY(m_node.waitForExit() && start());
        QCOMPARE(tagOf(name), before);
    }
}

QTEST_GUILESS_MAIN(TestProtection)

} // namespace tst_protection

#include "tst_protection.moc"
