// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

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
#include <map>
#include <vector>

namespace tst_protection
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const QByteArray key = QByteArray(32, 'k').toBase64() + '\n';
const QByteArray admin = "Authorization: Bearer " + ClusterKeys::parse(key)->adminTokens().constFirst() + "\r\n";
const QByteArray reference = "\"nesoi-secret({name})\"";
const QByteArray changed = applicationBody("{name}", reference);

/// The columns of the table. obstruct() makes a check fail.
enum Check : quint8 { Permission = 1, Pins = 2, Protection = 4, Schema = 8, Quota = 16 };
const std::map<Check, QByteArray> refusals{{Permission, "problem:forbidden"},
                                           {Pins, "problem:old-instances"},
                                           {Protection, "problem:protected"},
                                           {Schema, "problem:schema-violation"},
                                           {Quota, "problem:storage-full"}};

/// A request that changes an application without a policy. In all its texts, {name} is the name of the application.
struct Change {
    /// A backup becomes the body. The first two have a schema.
    enum Setup : quint8 { Nothing, Folder, RunningRollout, BackupWithIt, BackupWithoutIt, BackupWithoutSchema };

    QByteArray row; ///< Its method, and its pattern in the route table.
    QByteArray query{};
    QByteArray body{};
    QByteArray fields{};
    Setup setup = Nothing;
    int exceptions = 0; ///< The checks that do not stop it.
};

QByteArray batchOf(const QByteArray &members, const QByteArray &path = "/app/{name}")
{
    return "{\"requests\": [{\"path\": \"" + path + "\", " + members + "}]}";
}

QByteArray exportOf(const QByteArray &path, const QByteArray &body)
{
    return "{\"nesoi_export\": 1, \"resources\": {\"" + path + "\": " + body + "}}";
}

constexpr int ofText = Pins | Schema | Quota;
const QByteArray byLeader
    = "GET /app/{name}/rollout"; ///< The instance takes the candidate, and the leader promotes it.

const std::vector<Change> changes{
    {"PUT /app/{name}", "", changed},
    {"PUT /app/{name}", "?restore=true", changed, "If-Match: *\r\n"},
    {"PUT /app/{name}/config", "", reference},
    {"PUT /app/{name}/files/{path}", "", reference, "", Change::Folder},
    {"DELETE /app/{name}/files/{path}", "", "", "", Change::Folder, Pins},
    {"PATCH /app/{name}", "", "{\"config\": " + reference + '}'},
    {"DELETE /app/{name}", "", "", "", Change::Nothing, ofText},
    {"POST /app/{name}/rollout", "?allow_untested=true", reference},
    {"POST /app/{name}/rollout/promote", "", "", "", Change::RunningRollout, Quota},
    {byLeader, "", "", "", Change::RunningRollout, Permission | Protection | Quota}, // Its start has passed these.
    {"POST /batch", "", batchOf("\"method\": \"PUT\", \"body\": " + jsonString(changed))},
    {"POST /batch", "", batchOf("\"method\": \"DELETE\""), "", Change::Nothing, ofText},
    {"POST /import", "", exportOf("/app/{name}", changed)},
    {"POST /restore", "?path=/app/{name}", "", "", Change::BackupWithIt, Schema},
    {"POST /restore", "?path=/app/{name}", "", "", Change::BackupWithoutSchema},
    {"POST /restore", "?path=/app/{name}&prune=true", "", "", Change::BackupWithoutIt, Pins | Schema},
};

/// The rows that have no way to change an application. An approval only lets a rollout begin.
const QByteArrayList harmlessRows{
    "POST /app/{name}/check",
    "POST /app/{name}/differences",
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
    "PUT /srv/{name}/{host}/health",
    "DELETE /srv/{name}/{host}/health",
    "PUT /app/{name}/acknowledgement",
    "PUT /srv/{name}/{host}/maintenance",
    "DELETE /srv/{name}/{host}/maintenance",
    "POST /{subject}/web-hooks",
    "PUT /{subject}/web-hooks/{hook}",
    "DELETE /{subject}/web-hooks/{hook}",
    "POST /{subject}/web-hooks/{hook}/test",
    "PUT /prefix-hooks/{prefix}/{hook}",
    "DELETE /prefix-hooks/{prefix}/{hook}",
    "POST /prefix-hooks/{prefix}/{hook}/test",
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
    "PUT /cluster/acknowledgement",
    "PUT /cluster/voters",
    "DELETE /cluster/voters",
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
    text.replace("{subject}", "app/{name}").replace("{path}", "kv/app/{name}").replace("{prefix}", "app.{name}");
    for (const char *placeholder : {"{name}", "{host}", "{hook}", "{id}", "{version}"})
        text.replace(placeholder, name);
    return text;
}

} // namespace

/// The table of all ways to write and of their checks. It sends each writing row of the route table.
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
    void eachCheckStopsEachChange_data();
    void eachCheckStopsEachChange();
    void theRulesOfAKindApply_data();
    void theRulesOfAKindApply();
    void theLeaderChecksAProposalAgain();
    void theLeaderPromotesNoDestroyedSecret();
    void aRestoredSchemaMustFitTheCandidates();
    void onlyAnAllowedEmergencyIgnoresOldInstances();

private:
    [[nodiscard]] bool start() { return m_node.start(m_options); }
    [[nodiscard]] QByteArray backupOf(const QByteArray &name, Change::Setup setup) const;
    [[nodiscard]] QByteArray attempt(const QByteArray &name, const Change &change, const QByteArray &token = {}) const;
    /// Returns its header. rules: further ones, each after a comma.
    [[nodiscard]] QByteArray addWriter(const QByteArray &name, const QByteArray &rules = {}) const;
    void registerHost(const QByteArray &name, const QByteArray &host = "web1") const;
    void obstruct(const QByteArray &name, Check check) const;
    [[nodiscard]] RawResponse send(const QByteArray &name, const QByteArray &line, const QByteArray &body = {},
                                   const QByteArray &fields = {}) const;
    void create(const QByteArray &name, bool isCovered, Change::Setup setup = Change::Nothing,
                const QByteArray &token = {}) const;
    [[nodiscard]] QByteArray tagOf(const QByteArray &name) const { return send(name, "GET /app/{name}").field("ETag"); }

    QTemporaryDir m_folder;
    QString m_keyFile = m_folder.filePath(u"cluster.key"_s);
    QString m_secretsKeyFile = m_folder.filePath(u"secrets.key"_s);
    QStringList m_options{u"--cluster-key-file"_s, m_keyFile, u"--secrets-key-file"_s, m_secretsKeyFile};
    NodeProcess m_node;
    int m_pairs = 0;
};

void TestProtection::initTestCase()
{
    QFile file(m_keyFile);
    QVERIFY(file.open(QFile::WriteOnly, QFile::ReadOwner | QFile::WriteOwner) && file.write(key) == key.size());
    file.close();
    QCOMPARE(m_node.run({u"--new-secrets-key"_s, m_secretsKeyFile}), 0);
    QVERIFY2(start(), m_node.log());
}

/// line: the method and the target. fields: may have another token than the administrator's.
RawResponse TestProtection::send(const QByteArray &name, const QByteArray &line, const QByteArray &body,
                                 const QByteArray &fields) const
{
    const QByteArrayList words = withName(line, name).split(' ');
    return RestClient(m_node.port())
        .request(words.first(), words.last(), withName(body, name),
                 fields.contains("Bearer") ? fields : admin + fields);
}

void TestProtection::create(const QByteArray &name, bool isCovered, Change::Setup setup, const QByteArray &token) const
{
    const RawResponse created = setup == Change::Folder
        ? send(name, "PUT /app/{name}/config?format=folder", "{\"{path}\": \"1\", \"other\": \"1\"}")
        : send(name, "PUT /app/{name}", applicationBody(name, "1"));
    QCOMPARE(created.status, 201);
    QCOMPARE(send(name, "PUT /secrets/{name}", "value").status, 201);
    if (setup == Change::RunningRollout) {
        registerHost(name);
        QCOMPARE(send(name, "POST /app/{name}/rollout?timeout=3600&bake=0", reference, token).status, 201);
    }
    if (isCovered) {
        const QByteArray policy = "{\"name\": \"of-{name}\", \"covers\": \"/app/{name}\", \"approvals\": 1}";
        QCOMPARE(send(name, "PUT /policies/of-{name}", policy).status, 201);
    }
}

/// Returns the data file of another node, or nothing after an error.
QByteArray TestProtection::backupOf(const QByteArray &name, Change::Setup setup) const
{
    NodeProcess node;
    if (!node.start(m_options))
        return {};
    RestClient client(node.port());
    client.put("/secrets/" + name, "value", admin);
    if (setup != Change::BackupWithoutSchema)
        client.put("/app/" + name + "/schema", "true", admin);
    if (setup != Change::BackupWithoutIt)
        client.put("/app/" + name, withName(changed, name), admin);
    QFile file(node.dataFile());
    return node.terminate() == 0 && file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
}

/// Returns the body of the response.
QByteArray TestProtection::attempt(const QByteArray &name, const Change &change, const QByteArray &token) const
{
    if (change.row == byLeader)
        registerHost(name);
    const QByteArray body = change.setup >= Change::BackupWithIt ? backupOf(name, change.setup) : change.body;
    return send(name, change.row + change.query, body, token + change.fields).body;
}

QByteArray TestProtection::addWriter(const QByteArray &name, const QByteArray &rules) const
{
    const RawResponse token
        = send(name, "PUT /tokens/{name}", "{\"name\": \"{name}\", \"allow\": {\"/\": \"write\"" + rules + "}}");
    return "Authorization: Bearer " + jsonOf(token)["token"_L1].toString().toLatin1() + "\r\n";
}

/// Registers an instance that uses the candidate, or else the application. The host "old" knows no secrets.
void TestProtection::registerHost(const QByteArray &name, const QByteArray &host) const
{
    const QString stored = jsonOf(send(name, "GET /app/{name}"))["updated_at"_L1].toString();
    const QString version = jsonOf(send(name, "GET /app/{name}/rollout"))["version"_L1].toString(stored);
    const QByteArray members = ", \"nesoi_rollout\": 1, \"using\": {\"/app/{name}\": " + jsonString(version.toLatin1())
        + (host == "old" ? "}" : "}, \"nesoi_secrets\": 1");
    QCOMPARE(send(name, "PUT /srv/{name}/" + host, hostBody(host, members)).status / 100, 2);
}

/// The writer is the token with the name of the application.
void TestProtection::obstruct(const QByteArray &name, Check check) const
{
    const auto put = [&](const QByteArray &path, const QByteArray &members) {
        QCOMPARE(send(name, "PUT " + path, "{\"name\": \"{name}\", " + members + '}').status / 100, 2);
    };
    switch (check) {
    case Permission:
        return put("/tokens/{name}", "\"allow\": {\"/\": \"read\", \"/app/other\": \"write\"}");
    case Pins:
        return registerHost(name, "old");
    case Protection:
        return put("/policies/{name}", "\"covers\": \"/app/{name}\", \"approvals\": 1");
    case Quota:
        return put("/tokens/{name}", "\"allow\": {\"/\": \"write\", \"/tokens\": \"write\"}, \"quota\": 1");
    case Schema: // Only a client that cannot see a candidate gets such a schema past it.
        const QByteArray token = addWriter("blind-" + name, ", \"/app/" + name + "/rollout\": \"none\"");
        const QByteArray schema = "{\"type\": [\"integer\", \"object\"], \"minProperties\": 2, "
                                  "\"additionalProperties\": {\"const\": \"1\"}}";
        QCOMPARE(send(name, "PUT /app/{name}/schema", schema, token).status, 201);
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
    for (size_t i = 0; i < changes.size(); ++i) {
        if ((changes[i].exceptions & Protection) == 0)
            QTest::addRow("%zu: %s", i, changes[i].row.constData()) << i;
    }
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
    const QByteArray refusal = attempt(covered, change);
    QVERIFY2(refusal.contains("problem:protected") || refusal.contains("\"waiting\""), refusal);
    const QByteArray response = attempt(twin, change);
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

void TestProtection::eachCheckStopsEachChange_data()
{
    QTest::addColumn<size_t>("index");
    QTest::addColumn<int>("check");
    QTest::addColumn<int>("padding"); // A large body takes another way through the node.
    for (size_t i = 0; i < changes.size(); ++i) {
        for (const auto &[check, refusal] : refusals) {
            for (const int padding : changes[i].body.isEmpty() ? std::vector{0} : std::vector{0, 40'000})
                QTest::addRow("%zu: %s, %s, %d", i, changes[i].row.constData(), refusal.constData(), padding)
                    << i << int(check) << padding;
        }
    }
}

void TestProtection::eachCheckStopsEachChange()
{
    QFETCH(const size_t, index);
    QFETCH(const int, check);
    QFETCH(const int, padding);
    Change change = changes[index];
    change.body.append(padding, ' ');
    const QByteArray name = "cell" + QByteArray::number(++m_pairs);
    const QByteArray token = addWriter(name, ", \"/tokens\": \"write\"");
    create(name, false, change.setup, token);
    obstruct(name, Check(check));
    const QByteArray before = tagOf(name);
    const QByteArray response = attempt(name, change, token);
    if ((change.exceptions & check) != 0) {
        QTRY_VERIFY2(tagOf(name) != before, response);
        return;
    }
    if (change.setup == Change::RunningRollout && (check & ofText) != 0)
        QTRY_VERIFY(send(name, "GET /app/{name}/rollout").body.contains("\"cause\": \"invalid\""));
    else
        QVERIFY2(response.contains(refusals.at(Check(check)))
                     || (check == Protection && response.contains("\"waiting\"")),
                 response);
    QCOMPARE(tagOf(name), before);
}

void TestProtection::theRulesOfAKindApply_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<bool>("isOnlyForPut");
    QTest::newRow("application") << "/app/{name}"_ba << applicationBody("other") << false;
    QTest::newRow("schema") << "/app/{name}/schema"_ba
                            << "{\"type\": 1}"_ba << false;
    QTest::newRow("host") << "/srv/{name}/web1"_ba << hostBody("web1", ", \"ttl\": 0") << false;
    QTest::newRow("maintenance of no host") << "/srv/{name}/web1/maintenance"_ba
                                            << "{}"_ba << true;
}

void TestProtection::theRulesOfAKindApply()
{
    QFETCH(const QByteArray, path);
    QFETCH(const QByteArray, body);
    QFETCH(const bool, isOnlyForPut);
    const QByteArray refusal = problemType(send("kind", "PUT " + path, body));
    QVERIFY(!refusal.isEmpty());
    for (const Change &change :
         {Change{"POST /import", "", exportOf(path, body)},
          Change{"POST /batch", "", batchOf("\"method\": \"PUT\", \"body\": " + jsonString(body), path)}}) {
        const QByteArray name = "kind" + QByteArray::number(++m_pairs);
        QCOMPARE(attempt(name, change).contains(refusal), !isOnlyForPut);
        QCOMPARE(send(name, "GET " + path).status, isOnlyForPut ? 200 : 404);
    }
}

void TestProtection::theLeaderChecksAProposalAgain()
{
    for (const auto &[check, detail] : {std::pair(Pins, "/old, or stop"), std::pair(Schema, "/schema any more")}) {
        const QByteArray name = "proposed" + QByteArray::number(++m_pairs);
        create(name, true);
        registerHost(name);
        const RawResponse proposal = send(name, "POST /app/{name}/rollout", reference, addWriter(name));
        obstruct(name, check);
        const QByteArray id = jsonOf(proposal)["id"_L1].toString().toLatin1().toPercentEncoding();
        QCOMPARE(send(name, "POST /app/{name}/rollout/approve?proposal=" + id).status, 200);
        QTRY_COMPARE(jsonOf(send(name, "GET /app/{name}/rollout/proposal"))["state"_L1].toString(), u"failed"_s);
        QVERIFY(send(name, "GET /app/{name}/rollout/proposal").body.contains(detail));
        QCOMPARE(send(name, "GET /app/{name}/rollout").status, 404);
    }
}

void TestProtection::theLeaderPromotesNoDestroyedSecret()
{
    const QByteArray name = "destroyed";
    create(name, false, Change::RunningRollout);
    const QByteArray before = tagOf(name);
    const QByteArray version = send(name, "GET /secrets/{name}/latest").field("Nesoi-Secret-Version");
    QCOMPARE(send(name, "DELETE /secrets/{name}/" + version + "?force=true").status, 204);
    QCOMPARE(send(name, "POST /app/{name}/rollout/promote").status, 202);
    QTRY_VERIFY(send(name, "GET /app/{name}/rollout").body.contains("was destroyed"));
    QCOMPARE(tagOf(name), before);
}

void TestProtection::aRestoredSchemaMustFitTheCandidates()
{
    const QByteArrayList names{"running", "waiting"};
    for (const QByteArray &name : names) {
        create(name, name == "waiting");
        obstruct(name, Schema);
    }
    QFile file(m_node.dataFile());
    QVERIFY(m_node.terminate() == 0 && file.open(QFile::ReadOnly));
    const QByteArray backup = file.readAll();
    QVERIFY2(start(), m_node.log());
    for (const QByteArray &name : names) {
        const auto restore = [&](const char *part = "") {
            return RestClient(m_node.port()).post("/restore?path=/app/" + name + part, backup, admin);
        };
        QCOMPARE(send(name, "DELETE /app/{name}/schema").status, 204);
        registerHost(name);
        QCOMPARE(send(name, "POST /app/{name}/rollout?timeout=3600", reference).status, name == "waiting" ? 202 : 201);
        QCOMPARE(problemType(restore()), "schema-violation");
        QVERIFY(restore("/schema").body.contains("abort or reject"));
        QCOMPARE(send(name, "GET /app/{name}/schema").status, 404);
        const QByteArray wayOut = name == "waiting" ? "POST /app/{name}/rollout" : "POST /app/{name}/rollout/abort";
        QCOMPARE(send(name, wayOut, "2").status / 100, 2);
        QCOMPARE(restore().status, 200);
        QCOMPARE(send(name, "GET /app/{name}/schema").status, 200);
    }
}

void TestProtection::onlyAnAllowedEmergencyIgnoresOldInstances()
{
    const QByteArray name = "urgent";
    const QByteArray emergency = "Nesoi-Emergency: true\r\nNesoi-Reason: down\r\n";
    const QByteArray line = "POST /app/{name}/rollout?timeout=3600&bake=0";
    create(name, false);
    obstruct(name, Pins);
    const QByteArray policy = "{\"name\": \"{name}\", \"covers\": \"/app/{name}\", \"emergency\": [\"oncall\"]}";
    QCOMPARE(send(name, "PUT /policies/{name}", policy).status, 201);
    QCOMPARE(problemType(send(name, line, reference, addWriter("ci") + emergency)), "old-instances");
    QCOMPARE(send(name, line, reference, addWriter("oncall") + emergency).status, 201);
    registerHost(name, "old");
    QTRY_VERIFY(send(name, "GET /app/{name}").body.contains("nesoi_secrets"));
}

QTEST_GUILESS_MAIN(TestProtection)

} // namespace tst_protection

#include "tst_protection.moc"
