// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "client/transport/namelookup.h"
#include "editing/collection/requestdialog.h"
#include "editing/plan/plan.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/resourceoperations.h"
#include "keyfile.h"
#include "needs.h"
#include "pages/secrets/secretspage.h"
#include "pages/secrets/storedialog.h"
#include "pagewindow.h"
#include "planreview.h"
#include "rejectingproxy.h"
#include "shell/banner/bannerstack.h"
#include "signin.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QtTest>

namespace tst_outcomes
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

ResourcePath pathOf(QByteArrayView text)
{
    return *ResourcePath::parse(text);
}

NodeAddress localAddress(quint16 port)
{
    return {u"127.0.0.1"_s, port};
}

QByteArray shop(const QByteArray &hosts)
{
    return applicationBody("shop", R"({"hosts": [)" + hosts + "]}");
}

/// A plan that changes the application a second time if it is applied twice.
Plan planToRemoveFirstHost()
{
    const auto decide = [](const PlanStep &step) {
        QJsonArray hosts = QJsonDocument::fromJson(step.now().text)[u"config"][u"hosts"].toArray();
        hosts.removeFirst();
        step.write(applicationBody("shop", QJsonDocument(QJsonObject{{u"hosts"_s, hosts}}).toJson()));
    };
    return {.title = u"Test"_s, .paths = {pathOf("/app/shop")}, .decide = decide};
}

Plan planToWrite(const QByteArray &path, const QByteArray &text)
{
    return {.title = u"Test"_s, .paths = {pathOf(path)}, .decide = [text](const PlanStep &step) { step.write(text); }};
}

std::optional<ApiResponse> responseTo(ClusterClient &client, const NodeAddress &node, const ApiRequest &request)
{
    std::optional<ApiResponse> response;
    const RequestHandle handle
        = client.sendTo(node, request, &client, [&response](const ApiResponse &given) { response = given; });
    (void)waitFor([&response] { return response.has_value(); });
    return response;
}

/// A console that reaches its node through a proxy, which at first passes everything on.
struct Fixture : PageWindow {
    std::optional<RejectingProxy> proxy;
    KeyFile key;
    KeyFile secretsKey;

    /// status: see RejectingProxy.
    [[nodiscard]] bool begin(const QByteArray &status = {})
    {
        show(new QWidget);
        if (!start() || rest().put("/app/shop", shop("1, 2, 3")).status != 201)
            return false;
        return connectThrough(proxy.emplace(node.port(), QByteArrayList(), status));
    }
    [[nodiscard]] bool beginWithKeys()
    {
        show(new QWidget);
        if (!key.create() || !secretsKey.create() || !node.start(key.options() + secretsKey.secretsOptions()))
            return false;
        proxy.emplace(node.port(), QByteArrayList(), QByteArray());
        client.connectTo({localAddress(proxy->port())}, {.token = key.adminToken()});
        return waitUntilRead();
    }
    void repeatWrites(const std::function<void()> &inBetween = [] {})
    {
        proxy->setRejected({"PUT", "POST", "DELETE"});
        proxy->repeat(inBetween);
    }
    [[nodiscard]] PlanReview open(const Plan &plan)
    {
        review(PlanTarget::of(context), plan, window);
        return PlanReview(window);
    }
    [[nodiscard]] bool shows(const QString &part) const
    {
        return waitFor([&] { return showsText(window, part); });
    }
    [[nodiscard]] QJsonArray hosts() { return jsonOf(rest().get("/app/shop")).value(u"config")[u"hosts"].toArray(); }
    [[nodiscard]] qsizetype versionsOf(const QByteArray &path)
    {
        return QJsonDocument::fromJson(rest().get(path + "/history").body).array().size();
    }
};

} // namespace

/// Tests what the console does and says if a write arrives twice, if its response is lost, or if something else than a
/// node responds.
class OutcomesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void foreignResponseIsNoSuccess_data();
    void foreignResponseIsNoSuccess();
    void notFoundPageOfAProxyCountsIfANodeIsBehindIt();
    void emptyResponseCountsIfAProxyAlwaysRemovesItsMark();
    void storedPageIsNotForeign();
    void foreignResponseLeadsToTheNextNodeOnce();
    void repeatedWriteSucceedsOnce_data();
    void repeatedWriteSucceedsOnce();
    void repetitionAfterAnotherChangeIsNeitherMergedNorSentAgain_data();
    void repetitionAfterAnotherChangeIsNeitherMergedNorSentAgain();
    void secondReviewWarnsThatTheChangeMayBeThere();
    void repeatedRolloutHasStarted();
    void newTokenSaysThatItsSecretIsLost();
    void creationWithoutAResponseIsUnknown();
    void repeatedSecretNamesBothVersions();
    void repeatedRemovalSucceeds();
    void warnsOfAWriteThatTheNodeHasDecidedAlone();
    void warnsIfTheNodeIsCutOff();
    void wordsTheWarningOfRemovedKeys();
    void triesEachAddressOfAName();
    void checksTheCertificateOfTheName();
};

void OutcomesTest::foreignResponseIsNoSuccess_data()
{
    QTest::addColumn<QByteArray>("status");
    for (const char *status : {"200 OK", "302 Found", "403 Forbidden", "404 Not Found", "502 Bad Gateway"})
        QTest::newRow(status) << QByteArray(status);
}

void OutcomesTest::foreignResponseIsNoSuccess()
{
    QFETCH(QByteArray, status);
    Fixture f;
    QVERIFY(f.begin(status));
    f.proxy->setRejected({"DELETE", "GET /export", "GET /livez"});
    f.proxy->showPage();
    const auto exported = responseTo(f.client, f.client.state().node, {.path = "/export"});
    QVERIFY(exported && exported->error && exported->status == 0 && exported->body.isEmpty());

    const PlanReview review = f.open(deletePlan({pathOf("/app/shop")}, f.catalog));
    QVERIFY(review.sendAndFail());
    QVERIFY2(review.text().contains(u"is not from a Nesoi node"), qPrintable(review.text()));
    review.cancel();
    QCOMPARE(f.banners->count(), 0);
}

void OutcomesTest::notFoundPageOfAProxyCountsIfANodeIsBehindIt()
{
    Fixture f;
    QVERIFY(f.begin("404 Not Found"));
    f.proxy->setRejected({"GET /app/new", "DELETE"});
    f.proxy->showPage();
    const NodeAddress proxy = localAddress(f.proxy->port());
    const auto read = responseTo(f.client, proxy, {.path = "/app/new"});
    QVERIFY(read && !read->error && read->status == 404 && read->body.isEmpty());
    const auto deleted = responseTo(f.client, proxy, {.method = ApiRequest::Method::Delete, .path = "/app/shop"});
    QVERIFY(deleted && deleted->error && deleted->error->kind == NetworkError::Kind::Foreign);

    QVERIFY(f.open(planToWrite("/app/new", applicationBody("new"))).send());
    QCOMPARE(f.rest().get("/app/new").status, 200);
}

void OutcomesTest::emptyResponseCountsIfAProxyAlwaysRemovesItsMark()
{
    Fixture f;
    QVERIFY(f.begin());
    QCOMPARE(f.rest().put("/app/mail", applicationBody("mail")).status, 201);
    const auto remove = [&f](const QByteArray &path) {
        return responseTo(f.client, localAddress(f.proxy->port()), {.method = ApiRequest::Method::Delete, .path = path})
            .value_or(ApiResponse());
    };
    f.proxy->removeCacheControl("HTTP/1.1");
    QCOMPARE(remove("/app/shop").status, 204);
    f.proxy->removeCacheControl("HTTP/1.1 204");
    const ApiResponse doubtful = remove("/app/mail");
    QVERIFY(doubtful.error && doubtful.error->foreignStatus == 204);
}

void OutcomesTest::storedPageIsNotForeign()
{
    Fixture f;
    QVERIFY(f.begin());
    const QByteArray page = "<html>Sign in</html>\n";
    QCOMPARE(f.rest().put("/app/page/config?format=text", page).status, 201);
    const auto response = responseTo(f.client, f.address(), {.path = "/app/page/config"});
    QVERIFY(response && response->ok());
    QCOMPARE(response->body, page);
}

void OutcomesTest::foreignResponseLeadsToTheNextNodeOnce()
{
    Fixture f;
    QVERIFY(f.begin("200 OK"));
    RejectingProxy second(f.node.port(), {"GET /export"}, "200 OK");
    f.proxy->setRejected({"GET /export"});
    f.proxy->showPage();
    second.showPage();
    f.client.connectTo({localAddress(f.proxy->port()), localAddress(second.port()), f.address()});
    QVERIFY(f.waitUntilRead());
    f.client.moveTo(localAddress(f.proxy->port()));
    QVERIFY(f.waitUntilRead());

    bool isExported = false;
    RequestHandle request;
    QVERIFY(waitFor([&] {
        if (!request.isActive() && !isExported)
            request = f.client.send({.path = "/export"}, this, [&](const ApiResponse &one) { isExported = one.ok(); });
        return isExported;
    }));
    QCOMPARE(f.client.state().node, f.address());
}

void OutcomesTest::repeatedWriteSucceedsOnce_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("versions");

    QTest::newRow("change") << "/app/shop"_ba << shop("2, 3") << 2;
    QTest::newRow("deletion") << "/app/shop"_ba << QByteArray() << 2;
    QTest::newRow("creation") << "/app/bank"_ba << applicationBody("bank") << 1;
    QTest::newRow("host") << "/srv/web/a"_ba << hostBody("a") << 1;
    QTest::newRow("file, to which the node adds the values")
        << "/app/shop"_ba
        << QByteArray(R"({"name": "shop", "config_file": {"nesoi_file": 1, "format": "yaml", "text": "a: 1\n"}})") << 2;
}

void OutcomesTest::repeatedWriteSucceedsOnce()
{
    QFETCH(QByteArray, path);
    QFETCH(QByteArray, text);
    QFETCH(int, versions);
    Fixture f;
    QVERIFY(f.begin());
    f.repeatWrites();
    const PlanReview review = f.open(planToWrite(path, text));
    QVERIFY(review.send());
    QVERIFY(f.waitForBanner(u"1 resource(s) changed"_s));
    QCOMPARE(f.versionsOf(path), versions);
}

void OutcomesTest::repetitionAfterAnotherChangeIsNeitherMergedNorSentAgain_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("theirs");

    QTest::newRow("further change") << shop("2, 3") << shop("2, 3, 4");
    QTest::newRow("undone change") << shop("2, 3") << shop("1, 2, 3");
    QTest::newRow("undone deletion") << QByteArray() << shop("1, 2, 3");
}

void OutcomesTest::repetitionAfterAnotherChangeIsNeitherMergedNorSentAgain()
{
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, theirs);
    Fixture f;
    QVERIFY(f.begin());
    f.repeatWrites([&] { f.rest().put("/app/shop", theirs); });
    std::optional<SendOutcome> outcome;
    Plan plan = planToWrite("/app/shop", text);
    plan.closesOnFailure = true;
    plan.finished = [&outcome](const PlanResult &result) { outcome = result.first().outcome; };
    QVERIFY(f.open(plan).send() && outcome);
    QCOMPARE(outcome->kind, SendOutcome::Kind::Unreached); // The editor merges only after a Conflict.
    QVERIFY(outcome->mayBeWritten && outcome->reason.contains(u"already in the history"));
    QCOMPARE(f.versionsOf("/app/shop"), 3);
}

void OutcomesTest::secondReviewWarnsThatTheChangeMayBeThere()
{
    Fixture f;
    QVERIFY(f.begin());
    f.proxy->setRejected({"PUT"});
    const PlanReview review = f.open(planToRemoveFirstHost());
    QVERIFY(review.sendAndFail());
    QCOMPARE(f.hosts(), (QJsonArray{2, 3}));
    f.rest().put("/app/shop", shop("2, 3, 4"));
    QVERIFY(f.waitUntilRead() && review.reviewAgain());
    QVERIFY2(review.text().contains(u"may already contain your change"), qPrintable(review.text()));
}

void OutcomesTest::repeatedRolloutHasStarted()
{
    Fixture f;
    QVERIFY(f.begin());
    const QByteArray version = jsonOf(f.rest().get("/app/shop")).value(u"updated_at").toString().toLatin1();
    f.rest().put("/srv/web/a", hostBody("a", R"(, "nesoi_rollout": 1, "using": {"/app/shop": ")" + version + "\"}"));
    QVERIFY(f.connectThrough(*f.proxy));
    f.repeatWrites();
    Plan plan = planToRemoveFirstHost();
    plan.delivery.rollsOut = true;
    const PlanReview review = f.open(plan);
    QVERIFY(review.send());
    QVERIFY(f.waitForBanner(u"Rollout started: /app/shop"_s));
    QCOMPARE(jsonOf(f.rest().get("/app/shop/rollout")).value(u"state").toString(), u"running"_s);
}

void OutcomesTest::newTokenSaysThatItsSecretIsLost()
{
    Fixture f;
    QVERIFY(f.beginWithKeys());
    f.proxy->setRejected({"PUT"});
    const PlanReview lost = f.open(planToWrite("/tokens/ci", R"({"name": "ci", "allow": {"/app": "read"}})"));
    QVERIFY(lost.sendAndFail() && f.waitUntilRead() && lost.send());
    QVERIFY(f.shows(u"The response with the secret was lost"_s));

    f.repeatWrites();
    ResourceOperations operations(
        f.context, [](const ResourcePath &) { return false; }, f.window);
    CreateDialog &dialog = operations.create(ResourcePath::tokens(), R"({"allow": {"/app": "read"}})");
    dialog.name().setText(u"deploy"_s);
    QVERIFY(click(dialog, u"create"_s));
    QTRY_VERIFY(showsText(dialog, u"/tokens/deploy exists, perhaps because this request arrived twice"_s));
}

void OutcomesTest::creationWithoutAResponseIsUnknown()
{
    Fixture f;
    QVERIFY(f.begin());
    f.proxy->setRejected({"PUT"});
    ResourceOperations operations(
        f.context, [](const ResourcePath &) { return false; }, f.window);
    CreateDialog &dialog = operations.create(pathOf("/srv/web"), hostBody("a"));
    dialog.name().setText(u"a"_s);
    QVERIFY(click(dialog, u"create"_s));
    QTRY_VERIFY(showsText(dialog, u"It is not known whether it was created"_s));
    f.proxy->setRejected({});
    QVERIFY(f.waitUntilRead() && click(dialog, u"create"_s));
    QVERIFY(f.waitForBanner(u"/srv/web/a was created"_s));
    QCOMPARE(f.versionsOf("/srv/web/a"), 1);
}

void OutcomesTest::repeatedSecretNamesBothVersions()
{
    Fixture f;
    QVERIFY(f.beginWithKeys());
    f.show(new SecretsPage(f.context));
    f.repeatWrites();
    QVERIFY(waitFor([&f] { return click(f.window, u"New Secret…"_s); }));
    auto *dialog = openDialog<StoreDialog>(f.window);
    QVERIFY(dialog);
    QTest::keyClicks(QApplication::focusWidget(), u"db"_s);
    dialog->findChild<QLineEdit *>(u"value"_s)->setText(u"sesame"_s);
    QVERIFY(click(*dialog, u"store"_s));
    QVERIFY(f.shows(u"of /secrets/db was stored just before yours"_s));
}

void OutcomesTest::repeatedRemovalSucceeds()
{
    Fixture f;
    QVERIFY(f.begin());
    f.repeatWrites();
    bool hasSucceeded = false;
    auto *dialog = new RequestDialog(f.context, u"Test"_s, &f.window);
    dialog->send({.method = ApiRequest::Method::Delete, .path = "/app/shop"},
                 [&hasSucceeded](const ApiResponse &) { hasSucceeded = true; });
    QTRY_VERIFY(hasSucceeded);
}

void OutcomesTest::warnsOfAWriteThatTheNodeHasDecidedAlone()
{
    NodeProcess leader;
    Fixture f;
    f.show(new QWidget);
    QVERIFY(leader.start(patientClusterOptions() + QStringList{u"--priority"_s, u"10"_s}));
    QVERIFY(f.start(patientClusterOptions({&leader})));
    const ClusterStatus &status = f.client.status();
    QTRY_VERIFY(!status.leader.isEmpty() && status.leader != status.self && !status.mayBeOutdated());
    f.client.moveTo(f.address());
    QVERIFY(f.waitUntilRead());

    Plan batch{.title = u"Test"_s, .paths = {pathOf("/app/a"), pathOf("/app/b")}};
    batch.decide = [](const PlanStep &step) { step.write(applicationBody(step.path().name())); };
    leader.suspend();
    QVERIFY(f.open(batch).send());
    QVERIFY(f.shows(u"The node has accepted the change alone"_s));
    f.banners->clear();
    QVERIFY(f.open(planToWrite("/app/shop", shop("1"))).send());
    QVERIFY(f.shows(u"may overwrite it"_s));
}

void OutcomesTest::warnsIfTheNodeIsCutOff()
{
    NodeProcess partner;
    Fixture f;
    f.show(new QWidget);
    QVERIFY(f.start(clusterOptions()) && partner.start(clusterOptions({&f.node})));
    const ClusterStatus &status = f.client.status();
    QTRY_VERIFY(!status.hasSingleMember() && !status.mayBeOutdated());
    QVERIFY(f.open(planToWrite("/app/shop", shop("1"))).send());
    const QString warning = u"Saved only on a node that is cut off"_s;
    QVERIFY(!showsText(f.window, warning));

    partner.kill(); // The node cannot know whether this was before or after the write.
    QVERIFY(f.shows(warning));
    f.banners->clear();
    QVERIFY(f.open(planToWrite("/app/shop", shop("2"))).send());
    QVERIFY(showsText(f.window, warning) && button(*f.banners, u"Undo…"_s));
}

void OutcomesTest::wordsTheWarningOfRemovedKeys()
{
    Fixture f;
    QVERIFY(f.begin());
    QVERIFY(f.open(planToWrite("/app/shop", applicationBody("shop"))).send());
    QVERIFY(f.shows(u"removes all keys of the configuration"_s) && !showsText(f.window, u"nesoi undo"_s));
}

void OutcomesTest::triesEachAddressOfAName()
{
    NodeProcess node;
    QVERIFY(node.start());
    const RejectingProxy proxy(node.port(), {});
    const QHostAddress sick(u"127.0.0.2"_s);
    QTcpServer silent;
    QVERIFY(silent.listen(sick, proxy.port()));
    const QString name = sick.toString(); // So Qt alone would get no further than the silent server.
    NameLookup::fixedNames = {{name, {sick, QHostAddress(QHostAddress::LocalHost)}}};
    const auto reset = qScopeGuard([] { NameLookup::fixedNames.clear(); });

    ClusterClient client;
    client.connectTo({{name, proxy.port()}});
    QTRY_VERIFY(client.followsEvents());
    const QString given = u"%1:%2"_s.arg(name).arg(proxy.port());
    QCOMPARE(client.state().node.toText(), given);
    for (const QByteArray &request : proxy.requests("GET"))
        QVERIFY2(request.toLower().contains(QByteArray("\nhost: " + given.toLatin1() + '\r')), request.constData());
}

void OutcomesTest::checksTheCertificateOfTheName()
{
    NEEDS("openssl");
    const QTemporaryDir folder;
    QFile certificate(folder.filePath(u"cert.pem"_s));
    QVERIFY(createCertificate(folder.path()) && certificate.open(QFile::ReadOnly));
    NodeProcess node;
    KeyFile key;
    const QStringList tls{u"--tls-cert"_s, certificate.fileName(), u"--tls-key"_s, folder.filePath(u"key.pem"_s)};
    QVERIFY(key.create() && node.start(key.options() + tls));
    ClusterClient client;
    client.setCredentials({.ca = certificate.readAll()});
    const auto isAccepted = [&](const QString &name) {
        const auto response = responseTo(client, {name, node.port(), true, u"127.0.0.1"_s}, {.path = "/cluster"});
        return response && !response->error;
    };
    QVERIFY(isAccepted(u"127.0.0.1"_s));
    QVERIFY(!isAccepted(u"127.0.0.2"_s)); // The certificate is for the address, but not for this name.
}

QTEST_MAIN(OutcomesTest)

} // namespace tst_outcomes

#include "tst_outcomes.moc"
