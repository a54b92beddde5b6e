// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/clusterkeys.h"
#include "eventclient.h"
#include "needs.h"
#include "nodeprocess.h"
#include "rest/routes.h"
#include "restclient.h"
#include "store/hybridclock.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QSysInfo>
#include <QTemporaryDir>
#include <QTest>

#include <array>
#include <csignal>
#include <map>
#include <memory>

namespace tst_access
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const QByteArray key = QByteArray(32, 'k').toBase64() + '\n';

QByteArray adminTokenOf(const QByteArray &clusterKey)
{
    return ClusterKeys::parse(clusterKey)->adminTokens().constFirst();
}

const QByteArray admin = adminTokenOf(key);

QByteArray contentOf(const QString &name)
{
    QFile file(name);
    return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
}

QByteArray bearer(const QByteArray &token)
{
    return token.isEmpty() ? QByteArray() : "Authorization: Bearer " + token + "\r\n";
}

QByteArray tokenBody(const QByteArray &name, const QByteArray &allow, const QByteArray &further = {})
{
    return "{\"name\": \"" + name + "\", \"allow\": " + allow + further + '}';
}

const QByteArray policyBody = "{\"name\": \"there\", \"covers\": \"/app/covered\"}";

/// A node with cluster keys.
class KeyedNode : public NodeProcess
{
public:
    /// Writes the key file and makes the node read it.
    void setKeys(const QByteArray &keys)
    {
        QFile file(keyFile());
        if (!file.open(QFile::WriteOnly, QFile::ReadOwner | QFile::WriteOwner) || file.write(keys) != keys.size())
            qFatal("The key file cannot be written.");
        file.close();
        if (isRunning())
            signal(SIGHUP);
    }
    [[nodiscard]] bool startWithKey(const QStringList &options = {})
    {
        setKeys(key);
        return start(QStringList{u"--cluster-key-file"_s, keyFile()} + options);
    }
    [[nodiscard]] RestClient client() const { return RestClient(port()); }

    /// Creates a token and returns its secret.
    QByteArray createToken(const QByteArray &name, const QByteArray &allow, const QByteArray &further = {}) const
    {
        client().remove("/tokens/" + name, bearer(admin));
        return jsonOf(client().put("/tokens/" + name, tokenBody(name, allow, further), bearer(admin)))["token"_L1]
            .toString()
            .toLatin1();
    }

private:
    [[nodiscard]] QString keyFile() const { return m_folder.filePath(u"cluster.key"_s); }

    QTemporaryDir m_folder;
};

// Who sends a request, in the order of the expected statuses.
using Statuses = std::array<int, 6>;
constexpr std::array<const char *, 6> clients{"no token", "unknown token", "none", "read", "write", "administrator"};

constexpr Statuses all(int status)
{
    return {status, status, status, status, status, status};
}

constexpr Statuses anyToken(int status)
{
    return {401, 401, status, status, status, status};
}

constexpr Statuses readers(int status)
{
    return {401, 401, 403, status, status, status};
}

constexpr Statuses writers(int status)
{
    return {401, 401, 403, 403, status, status};
}

constexpr Statuses administrators(int status)
{
    return {401, 401, 403, 403, 403, status};
}

struct Expectation {
    QByteArray path;
    std::map<QByteArray, Statuses> methods; ///< HEAD is as GET.
};

/// What is expected of a resource or a collection that clients with the right `read` or `write` can access.
Expectation resource(const char *path, int put, int post, int remove, int patch = 405)
{
    return {path,
            {{"GET", readers(200)},
             {"OPTIONS", all(204)},
             {"PUT", writers(put)},
             {"POST", writers(post)},
             {"DELETE", writers(remove)},
             {"PATCH", writers(patch)}}};
}

Expectation ofTokens(const char *path, int put, int remove)
{
    return {path,
            {{"GET", administrators(200)},
             {"OPTIONS", all(204)},
             {"PUT", administrators(put)},
             {"POST", administrators(405)},
             {"DELETE", administrators(remove)},
             {"PATCH", administrators(405)}}};
}

/// What is expected of a path that can only be read, or only be sent a POST.
Expectation fixed(const char *path, Statuses get, Statuses others, Statuses post)
{
    return {
        path,
        {{"GET", get}, {"OPTIONS", all(204)}, {"PUT", others}, {"POST", post}, {"DELETE", others}, {"PATCH", others}}};
}

/// Returns an expectation for each pattern of the route table, and for a path without a route.
std::map<QByteArray, Expectation> expectations()
{
    Expectation hookTest = resource("/app/there/web-hooks/hook/test", 405, 200, 405);
    hookTest.methods["GET"] = readers(405);
    const auto absent = [](const char *path) { return fixed(path, readers(404), writers(405), writers(405)); };
    const auto review = [](const char *path) { return fixed(path, readers(405), readers(405), readers(400)); };
    Expectation inFolder = resource("/app/there/files/a", 409, 405, 409); // The application is a single file.
    inFolder.methods["GET"] = readers(409);
    Expectation policy = resource("/policies/there", 405, 405, 405);
    policy.methods["PUT"] = administrators(200);
    policy.methods["DELETE"] = administrators(204);
    Expectation prefixHook = policy;
    prefixHook.path = "/prefix-hooks/app.unused/hook";
    Expectation keepAlive = resource("/srv/there/host/keep-alive", 405, 400, 405);
    keepAlive.methods["GET"] = readers(405);
    Expectation health = resource("/srv/there/host/health", 400, 405, 404);
    Expectation acknowledgement = resource("/app/there/acknowledgement", 200, 405, 405);
    health.methods["GET"] = acknowledgement.methods["GET"] = readers(405);
    const auto ofRollout = [](const char *path, int get) { // Neither it nor its application exists.
        Expectation expectation = resource(path, 405, 404, 405);
        expectation.methods["GET"] = readers(get);
        return expectation;
    };
    const auto ofSecret = [](const char *path, int put, int remove) { // The node has no secrets key.
        Expectation expectation = ofTokens(path, put, remove);
        expectation.methods["GET"] = administrators(404);
        return expectation;
    };
    // The administrator's request is left out (0), because it would end the node.
    const Expectation leave = fixed("/cluster/leave", administrators(405), administrators(405), administrators(0));
    Expectation member = fixed("/cluster/members/x", administrators(405), administrators(405), administrators(405));
    member.methods["DELETE"] = administrators(404);
    Expectation restored
        = fixed("/cluster/acknowledgement", administrators(405), administrators(405), administrators(405));
    restored.methods["PUT"] = administrators(200);
    Expectation voters = fixed("/cluster/voters", administrators(405), administrators(405), administrators(405));
    voters.methods["PUT"] = administrators(400);
    voters.methods["DELETE"] = administrators(202);
    Expectation consul = fixed("/v1/health/service/there", readers(200), anyToken(400), anyToken(400));
    consul.methods["PATCH"] = writers(405);
    Expectation nothing = fixed("/nothing", anyToken(404), anyToken(404), anyToken(404));
    nothing.methods["OPTIONS"] = all(404);
    return {
        {"other", nothing},
        {"/", fixed("/", anyToken(200), anyToken(405), anyToken(405))},
        {"/app", resource("/app", 405, 405, 405)},
        {"/app/{name}", resource("/app/there", 200, 405, 204, 200)},
        {"/app/{name}/config", resource("/app/there/config", 200, 405, 405)},
        {"/app/{name}/files/{path}", inFolder},
        {"/app/{name}/schema", resource("/app/there/schema", 200, 405, 204)},
        {"/app/{name}/check", fixed("/app/there/check", readers(405), readers(405), readers(200))},
        {"/app/{name}/differences", fixed("/app/there/differences", readers(200), readers(405), readers(200))},
        {"/app/{name}/contents", fixed("/app/there/contents", readers(200), readers(405), readers(405))},
        {"/app/{name}/rollout", ofRollout("/app/missing/rollout", 404)},
        {"/app/{name}/rollout/promote", ofRollout("/app/missing/rollout/promote", 405)},
        {"/app/{name}/rollout/abort", ofRollout("/app/missing/rollout/abort", 405)},
        {"/app/{name}/rollout/turns", absent("/app/there/rollout/turns")},
        {"/app/{name}/rollout/readings", absent("/app/there/rollout/readings")},
        {"/app/{name}/rollout/proposal", absent("/app/there/rollout/proposal")},
        {"/app/{name}/rollout/approve", review("/app/there/rollout/approve")},
        {"/app/{name}/rollout/reject", review("/app/there/rollout/reject")},
        {"/app/{name}/policy", resource("/app/covered/policy", 405, 405, 405)},
        {"/policies", resource("/policies", 405, 405, 405)},
        {"/policies/{name}", policy},
        {"/app/{name}/secrets", resource("/app/there/secrets", 405, 405, 405)},
        {"/secrets", ofTokens("/secrets", 405, 405)},
        {"/secrets/{name}", ofSecret("/secrets/missing", 503, 405)},
        {"/secrets/{name}/{version}", ofSecret("/secrets/missing/latest", 405, 404)},
        {"/secret-keys", ofTokens("/secret-keys", 405, 405)},
        {"/secret-keys/reencrypt",
         fixed("/secret-keys/reencrypt", administrators(405), administrators(405), administrators(503))},
        {"/secret-values", fixed("/secret-values", anyToken(400), anyToken(405), anyToken(405))},
        {"/srv", resource("/srv", 405, 405, 405)},
        {"/srv/{name}", resource("/srv/there", 405, 405, 405)},
        {"/srv/{name}/{host}", resource("/srv/there/host", 200, 405, 204, 200)},
        {"/srv/{name}/{host}/maintenance", resource("/srv/there/host/maintenance", 200, 405, 204)},
        {"/srv/{name}/{host}/report", resource("/srv/there/host/report", 200, 405, 405)},
        {"/srv/{name}/{host}/health", health},
        {"/app/{name}/acknowledgement", acknowledgement},
        {"/srv/{name}/{host}/keep-alive", keepAlive},
        {"/maintenance", resource("/maintenance", 405, 405, 405)},
        {"/{subject}/web-hooks", resource("/app/there/web-hooks", 405, 201, 405)},
        {"/{subject}/web-hooks/{hook}", resource("/app/there/web-hooks/hook", 200, 405, 204)},
        {"/{subject}/web-hooks/{hook}/deliveries", resource("/app/there/web-hooks/hook/deliveries", 405, 405, 405)},
        {"/{subject}/web-hooks/{hook}/test", hookTest},
        {"/web-hooks", resource("/web-hooks", 405, 405, 405)},
        {"/prefix-hooks", resource("/prefix-hooks", 405, 405, 405)},
        {"/prefix-hooks/{prefix}/{hook}", prefixHook},
        {"/prefix-hooks/{prefix}/{hook}/deliveries", ofTokens("/prefix-hooks/app.unused/hook/deliveries", 405, 405)},
        {"/prefix-hooks/{prefix}/{hook}/test",
         fixed("/prefix-hooks/app.unused/hook/test", administrators(405), administrators(405), administrators(200))},
        {"/tokens", ofTokens("/tokens", 405, 405)},
        {"/tokens/{name}", ofTokens("/tokens/there", 200, 204)},
        {"/tokens/{name}/rotate",
         fixed("/tokens/missing/rotate", administrators(405), administrators(405), administrators(400))},
        {"/leftovers", fixed("/leftovers", administrators(200), administrators(405), administrators(405))},
        {"/{resource}/history", resource("/app/there/history", 405, 405, 405)},
        {"/{resource}/history/{version}", absent("/app/there/history/none")},
        {"/openapi.json", fixed("/openapi.json", anyToken(200), anyToken(405), anyToken(405))},
        {"/history", fixed("/history", readers(200), readers(405), readers(405))},
        {"/export", fixed("/export", readers(200), readers(405), readers(405))},
        {"/import", fixed("/import", writers(405), writers(405), writers(400))},
        {"/batch", fixed("/batch", readers(405), readers(405), readers(400))},
        {"/restore", fixed("/restore", administrators(405), administrators(405), administrators(400))},
        {"/cluster/leave", leave},
        {"/cluster/members/{id}", member},
        {"/cluster/acknowledgement", restored},
        {"/cluster/voters", voters},
        {"/cluster/catch-up", fixed("/cluster/catch-up", all(405), all(405), all(400))},
        {"/search", fixed("/search", readers(400), readers(405), readers(405))},
        {"/cluster", fixed("/cluster", anyToken(200), anyToken(405), anyToken(405))},
        {"/status", fixed("/status", anyToken(200), anyToken(405), anyToken(405))},
        {"/instances", fixed("/instances", anyToken(200), anyToken(405), anyToken(405))},
        {"/overview", fixed("/overview", anyToken(200), anyToken(405), anyToken(405))},
        {"/ui", fixed("/ui/", all(200), all(405), all(405))},
        {"/ui/{file}", fixed("/ui/sign-in.json", all(200), all(405), all(405))},
        {"/cluster/status", fixed("/cluster/status", all(405), all(405), all(403))},
        {"/cluster/compare", fixed("/cluster/compare", all(405), all(405), all(403))},
        {"/cluster/hooks", fixed("/cluster/hooks", all(405), all(405), all(403))},
        {"/cluster/history", fixed("/cluster/history", all(405), all(405), all(403))},
        {"/cluster/writes", fixed("/cluster/writes", all(405), all(405), all(403))},
        {"/cluster/secret-keys", fixed("/cluster/secret-keys", all(405), all(405), all(403))},
        {"/events", fixed("/events", readers(200), readers(405), readers(405))},
        {"/discovery/prometheus", fixed("/discovery/prometheus", readers(200), readers(405), readers(405))},
        {"/v1/{path}", consul},
        {"/livez", fixed("/livez", all(200), all(405), all(405))},
        {"/readyz", fixed("/readyz", all(200), all(405), all(405))},
        {"/metrics", fixed("/metrics", readers(200), readers(405), readers(405))},
    };
}

QByteArray pathOf(const std::optional<StreamEvent> &event)
{
    return event ? QJsonDocument::fromJson(event->data)["path"_L1].toString().toLatin1() : QByteArray();
}

} // namespace

/// Tests tokens and their rules at nodes with a cluster key, and what protects open nodes from web pages.
class TestAccess : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void everyRequestNeedsItsRight_data();
    void everyRequestNeedsItsRight();

    // Tokens
    void theSecretIsShownOnce();
    void anotherPutKeepsTheSecret();
    void aDeletedTokenIsCreatedWithAnotherSecret();
    void badTokensAreRefused_data();
    void badTokensAreRefused();
    void aTokenCanBeThePasswordOfBasic();
    void aTokenInTheQueryDoesNotCount();
    void theIndexDescribesTheToken();
    void anonymousHoldsForRequestsWithoutAToken();
    void administratorsCanChangeWhileTheNodeRuns();
    void allNodesKnowATokenAndItsEnd();
    void secretsAppearNowhere();

    // What a token may not read
    void whatMayNotBeReadIsLeftOut_data();
    void whatMayNotBeReadIsLeftOut();
    void pagesHoldOnlyWhatMayBeRead();
    void theMasterIsChosenAmongAllHosts();
    void eventsOfOthersAreLeftOut();
    void aLongPollIgnoresWhatMayNotBeRead();
    void theHistoryOfOthersIsLeftOut();
    void aSearchFindsOnlyWhatMayBeRead();
    void aBackupIsRefusedUnlessItIsComplete();
    void anImportNeedsTheRightToWriteEverythingInIt();
    void aWebHookNeedsTheRightToReadWhatItWatches();
    void streamsAndWaitingRequestsEndWithTheToken_data();
    void streamsAndWaitingRequestsEndWithTheToken();

    // Refusals
    void aRefusalDoesNotTellWhatExists();
    void aRequestIsRefusedBeforeItsBody();
    void refusedRequestsAreLoggedTenASecond();
    void sharedCachesMustNotStoreResponses();

    // Open mode
    void anOpenNodeIgnoresTokens();
    void anOpenNodeAcceptsNoTokens();
    void theRequestsOf2011WorkWithCurl_data();
    void theRequestsOf2011WorkWithCurl();
    void aWebPageCannotWrite_data();
    void aWebPageCannotWrite();
    void aPageUnderAForeignNameCannotRead_data();
    void aPageUnderAForeignNameCannotRead();

private:
    void prepare() const;
    /// Waits until this number of requests is waiting for a change.
    [[nodiscard]] bool awaitWaitingReads(int count) const;

    std::unique_ptr<KeyedNode> m_node;
};

void TestAccess::initTestCase()
{
    m_node = std::make_unique<KeyedNode>();
    QVERIFY2(m_node->startWithKey({u"--log-level"_s, u"debug"_s}), m_node->log());
}

/// Creates the resources that the requests are for.
void TestAccess::prepare() const
{
    RestClient client = m_node->client();
    client.put("/app/there", applicationBody("there"), bearer(admin));
    client.put("/cluster/acknowledgement", "{}", bearer(admin));
    client.put("/app/there/acknowledgement", "{}", bearer(admin));
    client.put("/app/there/schema", "true", bearer(admin));
    client.put("/srv/there/host", hostBody("host"), bearer(admin));
    client.put("/srv/there/host/maintenance", "{}", bearer(admin));
    client.put("/srv/there/host/report", "{}", bearer(admin));
    client.put("/app/there/web-hooks/hook", hookBody("hook", "http://127.0.0.1:1/"), bearer(admin));
    client.put("/prefix-hooks/app.unused/hook", hookBody("hook", "http://127.0.0.1:1/"), bearer(admin));
    client.put("/tokens/there", tokenBody("there", "{}"), bearer(admin));
    client.put("/policies/there", policyBody, bearer(admin));
    client.remove("/app/there/web-hooks/there", bearer(admin));
}

bool TestAccess::awaitWaitingReads(int count) const
{
    const QByteArray metric = "\nnesoi_waiting_reads " + QByteArray::number(count) + '\n';
    return QTest::qWaitFor([&] { return m_node->client().get("/metrics", bearer(admin)).body.contains(metric); },
                           testPatienceMs);
}

void TestAccess::everyRequestNeedsItsRight_data()
{
    QTest::addColumn<QByteArray>("pattern");
    const auto all = expectations();
    for (const Route &route : routes())
        QVERIFY2(all.contains(route.pattern), "A route has no entry in expectations().");
    for (const auto &[pattern, expectation] : all)
        QTest::newRow(expectation.path) << pattern;
}

void TestAccess::everyRequestNeedsItsRight()
{
    NEEDS("long");
    QFETCH(const QByteArray, pattern);
    const Expectation expectation = expectations().at(pattern);
    const std::array<QByteArray, clients.size()> tokens{"",
                                                        "nesoi_unknown",
                                                        m_node->createToken("powerless", R"({"/": "none"})"),
                                                        m_node->createToken("reader", R"({"/": "read"})"),
                                                        m_node->createToken("writer", R"({"/": "write"})"),
                                                        admin};
    for (const QByteArray &method : {"GET"_ba, "HEAD"_ba, "OPTIONS"_ba, "PUT"_ba, "POST"_ba, "DELETE"_ba, "PATCH"_ba}) {
        const Statuses &expected = expectation.methods.at(method == "HEAD" ? "GET"_ba : method);
        for (size_t i = 0; i < clients.size() && expected[i] != 0; ++i) {
            if (i == 0 || method == "POST" || method == "DELETE")
                prepare();
            const QByteArray &path = expectation.path;
            const QByteArray name = method == "POST" ? "there"_ba : path.sliced(path.lastIndexOf('/') + 1);
            const QByteArray body = path.startsWith("/tokens") ? tokenBody(name, "{}")
                : path.startsWith("/policies")                 ? policyBody
                : path.startsWith("/srv")                      ? hostBody(name)
                : path.contains("-hooks")                      ? hookBody(name, "http://127.0.0.1:1/")
                                                               : applicationBody(name);
            const bool isStream = path == "/events" && method == "GET";
            const QByteArray sent = method == "PUT" || method == "POST" || method == "PATCH" ? body : QByteArray();
            int status = isStream ? EventClient(m_node->port(), path, bearer(tokens[i])).head().status
                                  : m_node->client().request(method, path, sent, bearer(tokens[i])).status;
            // The node retries the hook of prepare(), and refuses a test while an attempt is in flight.
            for (const QDeadlineTimer end(testPatienceMs);
                 status == 409 && path.endsWith("/test") && !end.hasExpired();)
                status = m_node->client().request(method, path, sent, bearer(tokens[i])).status;
            const QByteArray what = method + ' ' + path + " with " + clients[i] + ": " + QByteArray::number(status)
                + " instead of " + QByteArray::number(expected[i]);
            QVERIFY2(status == expected[i], what);
        }
    }
}

// ---- Tokens

void TestAccess::theSecretIsShownOnce()
{
    RestClient client = m_node->client();
    client.remove("/tokens/ci", bearer(admin));
    const RawResponse created = client.put("/tokens/ci", tokenBody("ci", R"({"/app": "read"})"), bearer(admin));
    QCOMPARE(created.status, 201);
    QCOMPARE(created.field("Location"), "/tokens/ci"_ba);
    const QByteArray token = jsonOf(created)["token"_L1].toString().toLatin1();
    QCOMPARE(token.size(), 46);
    QVERIFY(token.startsWith("nesoi_"));
    QCOMPARE(client.get("/app", bearer(token)).status, 200);

    const QJsonObject shown = jsonOf(client.get("/tokens/ci", bearer(admin)));
    QCOMPARE(shown.keys(), (QStringList{u"allow"_s, u"name"_s, u"updated_at"_s}));
    QCOMPARE(jsonOf(client.get("/tokens", bearer(admin)))["ci"_L1].toObject(), shown);
}

void TestAccess::anotherPutKeepsTheSecret()
{
    RestClient client = m_node->client();
    const QByteArray token = m_node->createToken("ci", R"({"/app": "read"})");
    QCOMPARE(client.put("/app/a", applicationBody("a"), bearer(token)).status, 403);
    const RawResponse changed = client.put("/tokens/ci", tokenBody("ci", R"({"/app": "write"})"), bearer(admin));
    QCOMPARE(changed.status, 200);
    QVERIFY(!jsonOf(changed).contains("token"_L1));
    QCOMPARE(client.put("/app/a", applicationBody("a"), bearer(token)).status / 100, 2);
    // What was read can be written back.
    const QByteArray shown = client.get("/tokens/ci", bearer(admin)).body;
    QCOMPARE(client.put("/tokens/ci", shown, bearer(admin)).status, 200);
    QCOMPARE(client.get("/app/a", bearer(token)).status, 200);
}

void TestAccess::aDeletedTokenIsCreatedWithAnotherSecret()
{
    RestClient client = m_node->client();
    const QByteArray first = m_node->createToken("ci", R"({"/app": "read"})");
    const QByteArray second = m_node->createToken("ci", R"({"/app": "read"})"); // Deletes the first one.
    QVERIFY(first != second);
    QCOMPARE(client.get("/app", bearer(first)).status, 401);
    QCOMPARE(client.get("/app", bearer(second)).status, 200);
    QCOMPARE(client.remove("/tokens/ci", bearer(admin)).status, 204);
    QCOMPARE(client.get("/app", bearer(second)).status, 401);
}

void TestAccess::badTokensAreRefused_data()
{
    QTest::addColumn<QByteArray>("name");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QByteArray>("type");
    const auto row = [](const char *description, const QByteArray &name, const QByteArray &body, const char *type) {
        QTest::newRow(description) << name << body << QByteArray(type);
    };
    row("reserved for administrators", "admin", tokenBody("admin", "{}"), "bad-name");
    row("reserved for nodes", "nesoi", tokenBody("nesoi", "{}"), "bad-name");
    row("another name", "ci", tokenBody("other", "{}"), "name-mismatch");
    row("no rules", "ci", R"({"name": "ci"})", "missing-member");
    row("an unknown path", "ci", tokenBody("ci", R"({"/events": "read"})"), "bad-rules");
    row("an unknown member", "ci", tokenBody("ci", "{}", R"(, "expire": "2027-01-31 12:00:00")"), "unknown-member");
    row("a date", "ci", tokenBody("ci", "{}", R"(, "expires": "2027-01-31")"), "bad-time");
    row("no time", "ci", tokenBody("ci", "{}", R"(, "expires": "2027-02-31 12:00:00")"), "bad-time");
    row("a number", "ci", tokenBody("ci", "{}", R"(, "expires": 1)"), "bad-time");
    row("tokens for everybody", "anonymous", tokenBody("anonymous", R"({"/tokens": "write"})"), "bad-rules");
}

void TestAccess::badTokensAreRefused()
{
    QFETCH(const QByteArray, name);
    QFETCH(const QByteArray, body);
    const RawResponse response = m_node->client().put("/tokens/" + name, body, bearer(admin));
    QCOMPARE(response.status, 400);
    QTEST(problemType(response), "type");
}

void TestAccess::aTokenCanBeThePasswordOfBasic()
{
    const QByteArray token = m_node->createToken("ci", R"({"/app": "read"})");
    const auto basic = [](const QByteArray &pair) { return "Authorization: Basic " + pair.toBase64() + "\r\n"; };
    RestClient client = m_node->client();
    QCOMPARE(client.get("/app", basic("anybody:" + token)).status, 200);
    QCOMPARE(client.get("/app", basic(':' + token)).status, 200);
    QCOMPARE(client.get("/app", basic(token + ':')).status, 401);
    QCOMPARE(client.get("/app", "authorization: bearer   " + token + "\r\n").status, 200);
    QCOMPARE(client.get("/app", "Authorization: Digest " + token + "\r\n").status, 401);
    QCOMPARE(client.get("/app", "Authorization: " + token + "\r\n").status, 401);
}

void TestAccess::aTokenInTheQueryDoesNotCount()
{
    const RawResponse response = m_node->client().get("/app?token=" + admin + "&access_token=" + admin);
    QCOMPARE(response.status, 401);
    QVERIFY(response.field("WWW-Authenticate").startsWith("Bearer"));
}

void TestAccess::theIndexDescribesTheToken()
{
    const QByteArray token = m_node->createToken("ci", R"({"/app/shop*": "write", "/srv": "read"})");
    const QJsonObject shown = jsonOf(m_node->client().get("/", bearer(token)))["token"_L1].toObject();
    QCOMPARE(shown["name"_L1].toString(), u"ci"_s);
    QCOMPARE(shown["allow"_L1].toObject(), (QJsonObject{{u"/app/shop*"_s, u"write"_s}, {u"/srv"_s, u"read"_s}}));
}

void TestAccess::anonymousHoldsForRequestsWithoutAToken()
{
    RestClient client = m_node->client();
    client.put("/app/open", applicationBody("open"), bearer(admin));
    const RawResponse created
        = client.put("/tokens/anonymous", tokenBody("anonymous", R"({"/app/open": "read"})"), bearer(admin));
    QCOMPARE(created.status, 201);
    QVERIFY(!jsonOf(created).contains("token"_L1));
    QCOMPARE(client.get("/app/open").status, 200);
    QCOMPARE(client.get("/app/open", bearer("nesoi_unknown")).status, 401);
    QCOMPARE(client.get("/app/there").status, 401);
    QCOMPARE(client.get("/cluster").status, 401);
    QCOMPARE(client.put("/app/open", applicationBody("open")).status, 401);
    client.put("/tokens/anonymous", tokenBody("anonymous", R"({"/": "read"})"), bearer(admin));
    QCOMPARE(client.get("/cluster").status, 200);
    QCOMPARE(client.remove("/tokens/anonymous", bearer(admin)).status, 204);
    QCOMPARE(client.get("/app/open").status, 401);
}

void TestAccess::administratorsCanChangeWhileTheNodeRuns()
{
    const QByteArray nextKey = QByteArray(32, 'n').toBase64() + '\n';
    const auto status = [&](const QByteArray &token) { return m_node->client().get("/tokens", bearer(token)).status; };
    m_node->setKeys(nextKey + key);
    QTRY_COMPARE(status(adminTokenOf(nextKey)), 200);
    QCOMPARE(status(admin), 200);
    m_node->setKeys(nextKey);
    QTRY_COMPARE(status(admin), 401);
    m_node->setKeys(key);
    QTRY_COMPARE(status(admin), 200);
    QCOMPARE(status(adminTokenOf(nextKey)), 401);
}

void TestAccess::allNodesKnowATokenAndItsEnd()
{
    KeyedNode first; // Not m_node, which would be left with a member that does not respond.
    KeyedNode other;
    QVERIFY2(first.startWithKey(), first.log());
    QVERIFY2(other.startWithKey(clusterOptions({&first})), other.log());
    const QByteArray token = first.createToken("ci", R"({"/app": "read"})");
    const auto status = [&] { return other.client().get("/app", bearer(token)).status; };
    QTRY_COMPARE(status(), 200);
    QCOMPARE(other.client().remove("/tokens/ci", bearer(admin)).status, 204);
    QCOMPARE(status(), 401);
    QTRY_COMPARE(first.client().get("/app", bearer(token)).status, 401);
}

void TestAccess::secretsAppearNowhere()
{
    EventClient events(m_node->port(), "/events", bearer(admin));
    const QByteArray token = m_node->createToken("secretive", R"({"/app": "read"})");
    const auto event = events.next();
    QCOMPARE(pathOf(event), "/tokens/secretive"_ba);
    RestClient client = m_node->client();
    QCOMPARE(client.put("/app/a", applicationBody("a"), bearer(token)).status, 403);
    QCOMPARE(client.get("/app/a?token=" + token).status, 401);
    QCOMPARE(client.get("/app/a", "Authorization: Digest " + token + "\r\n").status, 401);
    QByteArray seen = event->data + m_node->log();
    for (const char *path : {"/", "/tokens", "/tokens/secretive", "/metrics", "/cluster"})
        seen += client.get(path, bearer(admin)).body;
    seen += client.get("/", bearer(token)).body;
    const QByteArray hash = QCryptographicHash::hash(token, QCryptographicHash::Sha256).toHex();
    QVERIFY(!seen.contains(hash));
    QVERIFY(!seen.contains("sha256"));

    // Only the data file, with its history, has the hash.
    const QByteArray stored = contentOf(m_node->dataFile()) + contentOf(m_node->dataFile() + u"-wal"_s);
    QVERIFY(stored.contains(hash));
    seen += stored;
    for (const QByteArray &secret : {token.sliced(6), admin.sliced(6), key.first(40)})
        QVERIFY(!seen.contains(secret));
}

// ---- What a token may not read

void TestAccess::whatMayNotBeReadIsLeftOut_data()
{
    QTest::addColumn<QByteArray>("collection");
    QTest::addColumn<QByteArray>("allow");
    QTest::addColumn<QByteArray>("readable"); ///< The path of a member.
    QTest::addColumn<QByteArray>("hidden");
    QTest::newRow("applications") << "/app"_ba
                                  << R"({"/app/seen": "read"})"_ba
                                  << "/app/seen"_ba
                                  << "/app/unseen"_ba;
    QTest::newRow("an exception") << "/srv/x"_ba
                                  << R"({"/srv": "read", "/srv/x/unseen": "none"})"_ba
                                  << "/srv/x/seen"_ba
                                  << "/srv/x/unseen"_ba;
    QTest::newRow("hosts") << "/srv/s"_ba
                           << R"({"/srv/s/seen*": "read"})"_ba
                           << "/srv/s/seen"_ba
                           << "/srv/s/unseen"_ba;
    QTest::newRow("live hosts") << "/srv/s?alive=true"_ba
                                << R"({"/srv/s/seen*": "read"})"_ba
                                << "/srv/s/seen"_ba
                                << "/srv/s/unseen"_ba;
    QTest::newRow("services") << "/srv"_ba
                              << R"({"/srv/seen": "read"})"_ba
                              << "/srv/seen/h"_ba
                              << "/srv/unseen/h"_ba;
    QTest::newRow("web-hooks") << "/app/a/web-hooks"_ba
                               << R"({"/app/a/web-hooks/seen": "read"})"_ba
                               << "/app/a/web-hooks/seen"_ba
                               << "/app/a/web-hooks/unseen"_ba;
    QTest::newRow("all web-hooks") << "/web-hooks"_ba
                                   << R"({"/app/seen": "read"})"_ba
                                   << "/app/seen/web-hooks/h"_ba
                                   << "/app/unseen/web-hooks/h"_ba;
}

void TestAccess::whatMayNotBeReadIsLeftOut()
{
    QFETCH(const QByteArray, collection);
    QFETCH(const QByteArray, allow);
    QFETCH(const QByteArray, readable);
    QFETCH(const QByteArray, hidden);
    RestClient client = m_node->client();
    const auto put = [&](const QByteArray &path, const QByteArray &value) {
        const QByteArray name = path.sliced(path.lastIndexOf('/') + 1);
        const QByteArray body = path.contains("web-hooks") ? hookBody(name, "http://127.0.0.1:1/" + value)
            : path.startsWith("/srv")                      ? hostBody(name, R"(, "value": ")" + value + '"')
                                                           : applicationBody(name, '"' + value + '"');
        QCOMPARE(client.put(path, body, bearer(admin)).status / 100, 2);
    };
    const QByteArray token = m_node->createToken("partial", allow);
    const auto state = [&] { // Delivery states change without a write.
        const RawResponse response = client.get(collection, bearer(token));
        return std::pair(response.field("ETag").split('+').first(), namesIn(response));
    };
    client.remove(readable, bearer(admin));
    client.remove(hidden, bearer(admin));
    const auto empty = state();
    QVERIFY(empty.second.isEmpty());
    put(hidden, "1");
    QCOMPARE(state(), empty);
    put(readable, "1");
    const auto one = state();
    QCOMPARE(one.second.size(), 1);
    QVERIFY(!one.second.first().contains("unseen"));
    QVERIFY(one.first != empty.first);
    put(hidden, "2");
    QCOMPARE(state(), one);
    QCOMPARE(client.remove(hidden, bearer(admin)).status, 204);
    QCOMPARE(state(), one);
}

void TestAccess::pagesHoldOnlyWhatMayBeRead()
{
    RestClient client = m_node->client();
    for (const char *name : {"p1", "p2", "p3", "p4", "p5"})
        client.put(QByteArray("/srv/pages/") + name, hostBody(name), bearer(admin));
    const QByteArray token = m_node->createToken(
        "partial", R"({"/srv/pages/p1": "read", "/srv/pages/p3": "read", "/srv/pages/p5": "read"})");
    QByteArray target = "/srv/pages?limit=1";
    QByteArrayList names;
    while (!target.isEmpty()) {
        const RawResponse page = client.get(target, bearer(token));
        QCOMPARE(namesIn(page).size(), 1);
        names += namesIn(page);
        for (const auto &[field, value] : page.fields)
            QVERIFY2(!value.contains("p2") && !value.contains("p4"), value.constData());
        target = linkTarget(page, "next").replace("http://node", "");
    }
    QCOMPARE(names, (QByteArrayList{"p1", "p3", "p5"}));
}

void TestAccess::theMasterIsChosenAmongAllHosts()
{
    RestClient client = m_node->client();
    client.put("/srv/led/old", hostBody("old", R"(, "master": true)"), bearer(admin));
    const QByteArray token = m_node->createToken("partial", R"({"/srv/led/old": "read"})");
    QCOMPARE(namesIn(client.get("/srv/led?master=true", bearer(token))), QByteArrayList{"old"});
    client.put("/srv/led/new", hostBody("new", R"(, "master": true)"), bearer(admin));
    QCOMPARE(namesIn(client.get("/srv/led?master=true", bearer(token))), QByteArrayList());
}

void TestAccess::eventsOfOthersAreLeftOut()
{
    RestClient client = m_node->client();
    const QByteArray token = m_node->createToken("partial", R"({"/app/seen": "write"})");
    EventClient events(m_node->port(), "/events", bearer(token));
    QCOMPARE(EventClient(m_node->port(), "/events?path=/srv/", bearer(token)).head().status, 403);
    client.put("/app/unseen", applicationBody("unseen"), bearer(admin));
    client.put("/app/seen", applicationBody("seen"), bearer(token));
    auto event = events.next();
    QCOMPARE(pathOf(event), "/app/seen"_ba);
    QCOMPARE(QJsonDocument::fromJson(event->data)["by"_L1].toString(), u"partial"_s);
    client.remove("/app/unseen", bearer(admin));
    client.remove("/app/seen", bearer(admin));
    event = events.next();
    QCOMPARE(pathOf(event), "/app/seen"_ba);
    QCOMPARE(QJsonDocument::fromJson(event->data)["by"_L1].toString(), u"admin"_s);

    // A client that missed them does not receive them later, either.
    client.put("/app/unseen", applicationBody("unseen"), bearer(admin));
    client.put("/app/seen", applicationBody("seen"), bearer(admin));
    EventClient resumed(m_node->port(), "/events", bearer(token) + "Last-Event-ID: " + events.lastId() + "\r\n");
    QCOMPARE(pathOf(resumed.next()), "/app/seen"_ba);
}

void TestAccess::aLongPollIgnoresWhatMayNotBeRead()
{
    RestClient client = m_node->client();
    client.put("/app/seen", applicationBody("seen"), bearer(admin));
    const QByteArray token = m_node->createToken("partial", R"({"/app/seen": "read"})");
    const QByteArray tag = client.get("/app", bearer(token)).field("ETag");
    RawClient waiting(m_node->port());
    waiting.send("GET /app HTTP/1.1\r\nHost: node\r\nPrefer: wait=300\r\nIf-None-Match: " + tag + "\r\n" + bearer(token)
                 + "\r\n");
    QVERIFY(awaitWaitingReads(1));
    client.put("/app/unseen", applicationBody("unseen", "1"), bearer(admin));
    client.put("/app/unseen", applicationBody("unseen", "2"), bearer(admin));
    client.get("/app", bearer(admin)); // By now the node has looked at the waiting requests.
    QVERIFY(!waiting.hasInput());
    client.put("/app/seen", applicationBody("seen", "2"), bearer(admin));
    const auto response = waiting.readResponse();
    QVERIFY(response);
    QCOMPARE(namesIn(*response), QByteArrayList{"seen"});
    QCOMPARE(response->field("ETag"), client.get("/app", bearer(token)).field("ETag")); // No earlier change ended it.
}

void TestAccess::theHistoryOfOthersIsLeftOut()
{
    RestClient client = m_node->client();
    const QByteArray token = m_node->createToken("partial", R"({"/app/seen": "write", "/app/unseen": "none"})");
    client.put("/app/seen", applicationBody("seen", "1"), bearer(token));
    for (int i = 0; i < 10; ++i)
        client.put("/app/unseen", applicationBody("unseen", QByteArray::number(i)), bearer(admin));
    QCOMPARE(client.get("/app/unseen/history/previous", bearer(token)).status, 403);
    QCOMPARE(client.get("/app/unseen/config", bearer(token)).status, 403);
    QCOMPARE(client.get("/app/unseen/config/history/previous", bearer(token)).status, 403);
    QCOMPARE(client.get("/history?path=/app/unseen", bearer(token)).status, 403);
    const QJsonArray versions = QJsonDocument::fromJson(client.get("/history?limit=1", bearer(token)).body).array();
    QCOMPARE(versions.size(), 1);
    QCOMPARE(versions[0]["path"_L1].toString(), u"/app/seen"_s);
    QCOMPARE(versions[0]["by"_L1].toString(), u"partial"_s);
    const QByteArray all = client.get("/history", bearer(token)).body;
    QVERIFY(!all.contains("unseen") && !all.contains("/tokens"));

    // An administrator sees changes of tokens, too, but no secret.
    const QByteArray history = client.get("/history?path=/tokens/partial", bearer(admin)).body;
    const QString tag = QJsonDocument::fromJson(history).array()[0]["etag"_L1].toString();
    const RawResponse text = client.get("/tokens/partial/history/" + tag.toLatin1().replace('"', ""), bearer(admin));
    QCOMPARE(jsonOf(text).keys(), (QStringList{u"allow"_s, u"name"_s, u"updated_at"_s}));
}

void TestAccess::aSearchFindsOnlyWhatMayBeRead()
{
    RestClient client = m_node->client();
    const QByteArray token = m_node->createToken("partial", R"({"/app": "read", "/app/found-b": "none"})");
    for (const QByteArray &name : {"found-a"_ba, "found-b"_ba, "found-c"_ba})
        client.put("/app/" + name, applicationBody(name, "\"needle\""), bearer(admin));
    const auto find = [&](const QByteArray &text, const QByteArray &secret) {
        QByteArray paths;
        for (const QJsonValue &found :
             jsonOf(client.get("/search?q=" + text, bearer(secret)))["resources"_L1].toArray())
            paths += found["path"_L1].toString().toLatin1() + ' ';
        return paths;
    };
    QCOMPARE(find("needle", token), "/app/found-a /app/found-c "_ba);
    QCOMPARE(find("needle", admin), "/app/found-a /app/found-b /app/found-c "_ba);
    QCOMPARE(client.get("/search?q=needle&path=/app/found-b", bearer(token)).status, 403);

    // An administrator finds tokens by their rules, but not by what is stored of their secrets.
    QCOMPARE(find("found-b", admin), "/app/found-b /tokens/partial "_ba);
    const QByteArray hash = QCryptographicHash::hash(token, QCryptographicHash::Sha256).toHex();
    QVERIFY(contentOf(m_node->dataFile() + u"-wal"_s).contains(hash));
    QCOMPARE(find(hash, admin) + find("_sha256", admin), ""_ba);
}

void TestAccess::aBackupIsRefusedUnlessItIsComplete()
{
    RestClient client = m_node->client();
    const QByteArray token = m_node->createToken("partial", R"({"/": "read", "/app/hidden": "none"})");
    for (const QByteArray &target : {"/export"_ba, "/history?at=2026-01-01T00:00:00Z"_ba}) {
        const QByteArray path = (target.contains('?') ? '&' : '?') + "path="_ba;
        QCOMPARE(client.get(target, bearer(token)).status, 403);
        QCOMPARE(client.get(target + path + "/app", bearer(token)).status, 403);
        QCOMPARE(client.get(target + path + "/srv", bearer(token)).status, 200);
        QCOMPARE(client.get(target + path + "/app/seen", bearer(token)).status, 200);
    }
}

void TestAccess::anImportNeedsTheRightToWriteEverythingInIt()
{
    RestClient client = m_node->client();
    const QByteArray token = m_node->createToken("partial", R"({"/app/imported": "write"})");
    const QByteArray one = R"({"nesoi_export": 1, "resources": {"/app/imported": )" + applicationBody("imported");
    QCOMPARE(
        client.post("/import", one + R"(, "/app/other": )" + applicationBody("other") + "}}", bearer(token)).status,
        403);
    QCOMPARE(client.get("/app/imported", bearer(admin)).status, 404);
    QCOMPARE(client.post("/import", one + "}}", bearer(token)).status, 200);
    QCOMPARE(client.get("/app/imported", bearer(admin)).status, 200);
}

void TestAccess::aWebHookNeedsTheRightToReadWhatItWatches()
{
    RestClient client = m_node->client();
    const QByteArray hook = hookBody("watch", "http://127.0.0.1:1/");
    const QByteArray blind
        = m_node->createToken("blind", R"({"/srv/s/web-hooks": "write", "/app/a/web-hooks": "write"})");
    QCOMPARE(client.put("/srv/s/web-hooks/watch", hook, bearer(blind)).status, 403);
    QCOMPARE(client.post("/app/a/web-hooks", hook, bearer(blind)).status, 403);
    const QByteArray some = m_node->createToken("some", R"({"/srv/s": "write", "/srv/s/hidden": "none"})");
    QCOMPARE(client.put("/srv/s/web-hooks/watch", hook, bearer(some)).status, 403);
    const QByteArray whole = m_node->createToken("whole", R"({"/srv/s": "read", "/srv/s/web-hooks": "write"})");
    QCOMPARE(client.put("/srv/s/web-hooks/watch", hook, bearer(whole)).status, 201);
    QCOMPARE(client.remove("/srv/s/web-hooks/watch", bearer(blind)).status, 204);
}

void TestAccess::streamsAndWaitingRequestsEndWithTheToken_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::newRow("changed") << "PUT"_ba;
    QTest::newRow("deleted") << "DELETE"_ba;
    QTest::newRow("expired") << ""_ba;
}

void TestAccess::streamsAndWaitingRequestsEndWithTheToken()
{
    QFETCH(const QByteArray, method);
    const qint64 soon = (QDateTime::currentMSecsSinceEpoch() + 8999) * 1000;
    const QByteArray time = HybridTime::fromMicroseconds(soon).toUpdatedAt().first(19);
    const QByteArray expires = method.isEmpty() ? R"(, "expires": ")" + time + '"' : QByteArray();
    const QByteArray token = m_node->createToken("brief", R"({"/app": "read"})", expires);
    const QByteArray other = m_node->createToken("other", R"({"/app": "read"})");
    EventClient events(m_node->port(), "/events", bearer(token));
    EventClient others(m_node->port(), "/events", bearer(other));
    RawClient waiting(m_node->port());
    waiting.send("GET /app/nothing HTTP/1.1\r\nHost: node\r\nPrefer: wait=300\r\n" + bearer(token) + "\r\n");
    QVERIFY(awaitWaitingReads(1));
    if (!method.isEmpty())
        QCOMPARE(
            m_node->client()
                    .request(method, "/tokens/brief", method == "PUT" ? tokenBody("brief", "{}") : ""_ba, bearer(admin))
                    .status
                / 100,
            2);
    QVERIFY(!events.next());
    QVERIFY(events.hasEnded());
    const auto response = waiting.readResponse();
    QVERIFY(response);
    QCOMPARE(response->status, 503);
    QCOMPARE(problemType(*response), "token-changed"_ba);
    m_node->client().put("/app/later", applicationBody("later"), bearer(admin));
    QCOMPARE(pathOf(others.next()), "/app/later"_ba);
    m_node->client().remove("/app/later", bearer(admin));
}

// ---- Refusals

void TestAccess::aRefusalDoesNotTellWhatExists()
{
    prepare();
    const QByteArray powerless = m_node->createToken("powerless", "{}");
    for (const QByteArray &token : {""_ba, powerless}) {
        for (const char *method : {"GET", "PUT", "DELETE"}) {
            const auto refusal = [&](const QByteArray &path) {
                RawResponse response = m_node->client().request(method, path, {}, "If-Match: *\r\n" + bearer(token));
                return std::pair(response.status, response.body.replace(path, "PATH"));
            };
            QCOMPARE(refusal("/app/there").first, token.isEmpty() ? 401 : 403);
            QCOMPARE(refusal("/app/nothing"), refusal("/app/there"));
        }
    }
}

void TestAccess::aRequestIsRefusedBeforeItsBody()
{
    for (const QByteArray &length : {"Content-Length: 1000000"_ba, "Transfer-Encoding: chunked"_ba}) {
        RawClient client(m_node->port());
        client.send("PUT /app/a HTTP/1.1\r\nHost: node\r\nExpect: 100-continue\r\n" + length + "\r\n\r\n");
        const auto response = client.readResponse();
        QVERIFY(response);
        QCOMPARE(response->status, 401);
        QCOMPARE(response->field("Connection"), "close"_ba);
    }
}

void TestAccess::refusedRequestsAreLoggedTenASecond()
{
    KeyedNode node; // Earlier refusals would count, too.
    QVERIFY2(node.startWithKey(), node.log());
    const QByteArray token = node.createToken("ci", R"({"/app": "read"})");
    const qsizetype before = node.log().size();
    RestClient client = node.client();
    QElapsedTimer timer;
    timer.start();
    QCOMPARE(client.put("/srv/s/h", hostBody("h"), bearer(token)).status, 403);
    for (int i = 0; i < 100; ++i)
        QCOMPARE(client.get("/app").status, 401);
    const QStringList refused = QString::fromUtf8(node.log().sliced(before)).split(u'\n').filter(u"nesoi.access"_s);
    const qint64 seconds = timer.elapsed() / 1000 + 2; // That have begun.
    QVERIFY2(refused.size() >= 10 && refused.size() <= 10 * seconds, qPrintable(QString::number(refused.size())));
    QCOMPARE(refused.first().section(u": "_s, 1),
             u"Refused PUT /srv/s/h of 127.0.0.1: The token \"ci\" has no write permission on /srv/s/h: ask an "
             "administrator for it."_s);
}

void TestAccess::sharedCachesMustNotStoreResponses()
{
    QCOMPARE(m_node->client().get("/app", bearer(admin)).field("Cache-Control"), "private, no-cache"_ba);
}

// ---- Open mode

void TestAccess::anOpenNodeIgnoresTokens()
{
    NodeProcess node;
    QVERIFY2(node.start(), node.log());
    RestClient client(node.port());
    QCOMPARE(client.put("/app/a", applicationBody("a"), bearer("nesoi_unknown")).status, 201);
    QCOMPARE(client.get("/app/a", "Authorization: nonsense\r\n").status, 200);
    QCOMPARE(client.get("/app/a").field("Cache-Control"), "no-cache"_ba);
    QVERIFY(!jsonOf(client.get("/")).contains("token"_L1));
}

void TestAccess::anOpenNodeAcceptsNoTokens()
{
    NodeProcess node;
    QVERIFY2(node.start(), node.log());
    RestClient client(node.port());
    const RawResponse response = client.put("/tokens/ci", tokenBody("ci", R"({"/": "write"})"));
    QCOMPARE(response.status, 403);
    QCOMPARE(problemType(response), "open-mode"_ba);
    QCOMPARE(client.get("/tokens").body, "{}\n"_ba);
}

void TestAccess::theRequestsOf2011WorkWithCurl_data()
{
    QTest::addColumn<QString>("host");
    QTest::newRow("address") << u"127.0.0.1"_s;
    QTest::newRow("local name") << u"localhost"_s;
    QTest::newRow("DNS name") << u"nesoi.example"_s;
}

/// A fresh node needs neither options nor tokens.
void TestAccess::theRequestsOf2011WorkWithCurl()
{
    NEEDS("curl");
    QFETCH(const QString, host);
    NodeProcess node;
    QVERIFY2(node.start(), node.log());
    const QString port = QString::number(node.port());
    const auto curl = [&](const QStringList &arguments, const QString &path) {
        QProcess process;
        process.start(u"curl"_s,
                      QStringList{u"--silent"_s, u"--noproxy"_s, u"*"_s, u"--connect-to"_s, u"::127.0.0.1:"_s + port,
                                  u"--write-out"_s, u"%{http_code}"_s}
                          + arguments + QStringList{u"http://"_s + host + u':' + port + path});
        return process.waitForFinished() ? QString::fromUtf8(process.readAllStandardOutput().right(3)).toInt() : 0;
    };
    const auto send = [&](const QString &method, const QByteArray &body, const QString &path) {
        return curl({u"-X"_s, method, u"-d"_s, QString::fromUtf8(body)}, path);
    };
    QCOMPARE(send(u"PUT"_s, applicationBody("shop"), u"/app/shop"_s), 201);
    QCOMPARE(curl({}, u"/app"_s), 200);
    QCOMPARE(send(u"PUT"_s, hostBody("host1"), u"/srv/shop/host1"_s), 201);
    QCOMPARE(curl({}, u"/srv/shop"_s), 200);
    QCOMPARE(curl({u"-X"_s, u"HEAD"_s}, u"/app/shop"_s), 200);
    QCOMPARE(send(u"POST"_s, hookBody("host1"), u"/app/shop/web-hooks"_s), 201);
    for (const QString &path : {u"/app/shop/web-hooks/host1"_s, u"/srv/shop/host1"_s, u"/app/shop"_s})
        QCOMPARE(curl({u"-X"_s, u"DELETE"_s}, path), 204);
}

void TestAccess::aWebPageCannotWrite_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("target");
    QTest::newRow("put") << "PUT"_ba
                         << "/app/a"_ba;
    QTest::newRow("delete") << "DELETE"_ba
                            << "/app/a"_ba;
    QTest::newRow("post") << "POST"_ba
                          << "/app/a/web-hooks"_ba;
    QTest::newRow("for nodes") << "POST"_ba
                               << "/cluster/hooks"_ba;
}

void TestAccess::aWebPageCannotWrite()
{
    QFETCH(const QByteArray, method);
    QFETCH(const QByteArray, target);
    NodeProcess node;
    QVERIFY2(node.start({u"--cors-origin"_s, u"*"_s}), node.log());
    RestClient client(node.port());
    QCOMPARE(client.put("/app/a", applicationBody("a")).status, 201);
    for (const char *origin : {"Origin: http://page.example\r\n", "Origin: null\r\n", "Origin:\r\n"}) {
        const RawResponse response = client.request(method, target, applicationBody("a", "1"), origin);
        QCOMPARE(response.status, 403);
        QCOMPARE(problemType(response), "web-page"_ba);
        QCOMPARE(client.get("/app/a", origin).status, 200);
    }
    QCOMPARE(jsonOf(client.get("/app/a"))["config"_L1], QJsonValue(QJsonObject()));
}

void TestAccess::aPageUnderAForeignNameCannotRead_data()
{
    QTest::addColumn<QByteArray>("host");
    QTest::addColumn<QByteArray>("fields");
    QTest::addColumn<int>("status");
    const auto row = [](const char *name, const QByteArray &host, const QByteArray &fields, int status) {
        QTest::newRow(name) << host << fields << status;
    };
    const QByteArray browser = "Accept-Language: en-US,en;q=0.5\r\n";
    row("curl", "page.example:6553", "", 200);
    row("a browser", "page.example:6553", browser, 421);
    row("a browser, with a final dot", "page.example.:6553", browser, 421);
    row("a page that chose another language", "page.example", "Accept-Language: *\r\n", 421);
    row("a page that chose no language", "page.example", "Accept-Language:\r\n", 421);
    row("a page that invented a token", "page.example", browser + "Authorization: Bearer x\r\n", 421);
    row("a navigation from another page", "page.example",
        browser + "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\n", 421);
    row("the console", "page.example", browser + "Sec-Fetch-Site: none\r\n", 200);
    row("Node.js", "page.example", "Accept-Language: *\r\nSec-Fetch-Mode: cors\r\n", 200);
    row("the import of a module", "page.example", browser + "Origin: http://page.example\r\n", 421);
    row("the public name", "Nesoi.example", browser, 200);
    row("IPv4", "127.0.0.1:6553", browser, 200);
    row("IPv6", "[::ffff:127.0.0.1]:6553", browser, 200);
    row("a local name", "localhost:6553", browser, 200);
    row("the machine's name", QSysInfo::machineHostName().toUtf8(), browser, 200);
}

void TestAccess::aPageUnderAForeignNameCannotRead()
{
    QFETCH(const QByteArray, host);
    QFETCH(const QByteArray, fields);
    NodeProcess node;
    QVERIFY2(node.start({u"--public-url"_s, u"http://nesoi.example/config"_s}), node.log());
    RawClient client(node.port());
    client.send("GET /app HTTP/1.1\r\nHost: " + host + "\r\n" + fields + "\r\n");
    const auto response = client.readResponse();
    QVERIFY(response);
    QTEST(response->status, "status");
}

QTEST_GUILESS_MAIN(TestAccess)

} // namespace tst_access

#include "tst_access.moc"
