// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "applicationfiles.h"
#include "client/jobs/resourcetexts.h"
#include "editing/plan/plan.h"
#include "keyfile.h"
#include "pagewindow.h"
#include "planreview.h"
#include "rejectingproxy.h"
#include "shell/banner/bannerstack.h"
#include "shell/connection/connectionband.h"

#include <QMessageBox>
#include <QtTest>

#include <map>

namespace tst_plans
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

ResourcePath pathOf(QByteArrayView text)
{
    return *ResourcePath::parse(text);
}

/// Returns a plan that writes these texts. A null text deletes.
Plan planOf(const std::map<QByteArray, QByteArray> &texts)
{
    Plan plan{.title = u"Test"_s};
    for (const auto &entry : texts)
        plan.paths << pathOf(entry.first);
    plan.decide = [texts](const PlanStep &step) { step.write(texts.at(step.path().text())); };
    return plan;
}

struct Fixture : PageWindow {
    [[nodiscard]] bool begin(const QStringList &options = {})
    {
        show(new QWidget);
        return start(options);
    }
    [[nodiscard]] PlanReview open(const Plan &plan)
    {
        review(PlanTarget::of(context), plan, window);
        return PlanReview(window);
    }
    [[nodiscard]] PlanReview clickInBanner(const QString &action)
    {
        QTest::qVerify(waitFor([&] { return click(*banners, action); }), "click", "", __FILE__, __LINE__);
        return PlanReview(window);
    }
    [[nodiscard]] PlanReview undo() { return clickInBanner(u"Undo…"_s); }
    /// Returns the resource without its time. Null if it does not exist.
    [[nodiscard]] QByteArray stored(const QByteArray &path)
    {
        const auto response = rest().get(path);
        return response.status == 200 ? *storedText(pathOf(path).kind(), response.body) : QByteArray();
    }
    [[nodiscard]] bool waitForHosts(int count) const
    {
        return waitFor([&] {
            int read = 0;
            for (qsizetype row = 0; row < catalog.hosts().size(); ++row)
                read += catalog.hosts().at(row).isRead ? 1 : 0;
            return read == count;
        });
    }
};

} // namespace

#define VERIFY_SHOWN(review, part) QVERIFY2((review).text().contains(part), qPrintable((review).text()))

/// Tests how plans are reviewed, sent and undone, with a real node.
class PlansTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void sendsTheChosenChangesWithAReason();
    void undoesAndRedoesWithoutHistory();
    void undoKeepsLaterChanges();
    void checksTheSchemaAndLeavesSecretsOut();
    void changesApplicationAndSchemaTogether();
    void namesInstancesAndWarnsOfPatches();
    void aHostWithItsNameAsALabelGetsThatPatchOnce();
    void saysIfInstancesAreUnknown();
    void conflictKeepsTheChoiceForAnotherReview();
    void handsAFailureOverIfAsked();
    void lostResponseIsClearedUp();
    void readOnlyConnectionSendsNothing();
    void endsIfTheClientLeavesTheCluster();
    void endsIfTheClientIsDestroyed();
    void canBeClosedAfterItsEnd();
    void stopsAndContinues();
    void sendsARequestOfThePlan();
    void warnsThatAWebHookLosesItsSecret();
    void warnsThatAHeartbeatRevertsAnEdit();
    void restoredTokenShowsItsSecret();
    void deletionSkipsMissingResourcesAndRevivedHosts();
    void renamesWithFileAndSchema();
    void renamingRefusesToLoseAnything();
    void halfDoneRenameSaysSo();
    void reviewsAndBannersNameTheResource();
    void everyDeletionSaysSo();
    void warnsOfTheLastHostHoweverItLeaves();
    void anUnsentReasonComesBack();
    void tabReachesOptionsBeforeTheReason();
};

namespace
{

QByteArray instanceBody(const QByteArray &name, const QByteArray &more = {})
{
    return hostBody(name, R"(, "nesoi_files": 1, "using": {"/app/shop": "2026-01-01 00:00:00.000000"})" + more);
}

} // namespace

void PlansTest::sendsTheChosenChangesWithAReason()
{
    Fixture f;
    QVERIFY(f.begin());
    for (const QByteArray name : {"a", "b", "c"})
        f.rest().put("/app/" + name, applicationBody(name, R"({"pool": {"max": 200}, "zone": "eu"})"));
    const QByteArray b = f.stored("/app/b");
    const PlanReview review = f.open(planOf({{"/app/a", applicationBody("a", R"({"pool": {"max": 30}, "zone": "us"})")},
                                             {"/app/b", {}},
                                             {"/app/c", f.stored("/app/c")},
                                             {"/app/d", applicationBody("d")}}));
    QCOMPARE(review.rows(), (QStringList{u"/app/a: change"_s, u"/app/b: delete"_s, u"/app/d: create"_s}));
    VERIFY_SHOWN(review, u"1 need"_s);
    QVERIFY(review.toggleChange(u"zone"_s));
    QVERIFY(review.toggle(u"/app/b"_s));
    QVERIFY(review.select(u"/app/a"_s));
    QCOMPARE(review.rows(), (QStringList{u"/app/a: 1 of 2 changes"_s, u"/app/b: left out"_s, u"/app/d: create"_s}));
    review.setReason(u" smaller\npool für alle "_s);
    takePicture(review.dialog(), u"plan-choice"_s);
    QVERIFY(review.send());
    QVERIFY(f.stored("/app/a").contains("30") && f.stored("/app/a").contains("eu"));
    QCOMPARE(f.stored("/app/b"), b);
    QVERIFY(!f.stored("/app/d").isNull());
    QVERIFY(waitFor([&] { return f.rest().get("/app/a/history").body.contains("\"smaller pool für alle\""); }));
    QVERIFY(f.bannerTexts().first().startsWith(u"2 resource"_s));
}

void PlansTest::undoesAndRedoesWithoutHistory()
{
    Fixture f;
    QVERIFY(f.begin());
    const RejectingProxy proxy(f.node.port(), {"GET /app/a/history", "GET /app/b/history", "GET /app/c/history"});
    QVERIFY(f.connectThrough(proxy));
    f.rest().put("/app/a/config?format=yaml", yamlFile());
    f.rest().put("/app/b?restore=true", mismatchBody("b"));
    const auto all = [&f] { return QByteArrayList{f.stored("/app/a"), f.stored("/app/b"), f.stored("/app/c")}; };
    const QByteArrayList before = all();
    Plan plan = planOf({{"/app/a", applicationBody("a")}, {"/app/b", {}}, {"/app/c", applicationBody("c")}});
    int changes = 0;
    plan.changed = [&changes] { ++changes; };
    QVERIFY(f.open(plan).send());
    const QByteArrayList after = all();

    f.undo().cancel(); // The offer stays.
    QVERIFY(f.undo().send());
    QCOMPARE(all(), before);
    QCOMPARE(f.rest().get("/app/a/config").body, yamlFile());
    QVERIFY(f.bannerTexts().first().endsWith(u"undone"_s));
    QVERIFY(f.clickInBanner(u"Redo…"_s).send());
    QCOMPARE(all(), after);
    QVERIFY(f.bannerTexts().first().endsWith(u"redone"_s));
    QCOMPARE(changes, 3);
}

void PlansTest::undoKeepsLaterChanges()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/srv/web/h", hostBody("h"));
    const QByteArray before = f.stored("/srv/web/h");
    const QByteArray host = hostBody("h", R"(, "ttl": 300)");
    QVERIFY(f.open(planOf({{"/app/a", applicationBody("a")}, {"/srv/web/h", host}})).send());
    f.rest().put("/app/a", applicationBody("a", "\"theirs\""));
    f.rest().put("/srv/web/h", host); // A heartbeat is no change.
    const PlanReview undo = f.undo();
    QCOMPARE(undo.rows(),
             (QStringList{u"/app/a: This resource has been changed in the meantime."_s, u"/srv/web/h: change"_s}));
    QVERIFY(undo.send());
    QVERIFY(f.stored("/app/a").contains("theirs"));
    QCOMPARE(f.stored("/srv/web/h"), before);
}

void PlansTest::checksTheSchemaAndLeavesSecretsOut()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/a/schema", R"({"properties": {"max": {"maximum": 100}, "pin": {"writeOnly": true}}})");
    f.rest().put("/app/a", applicationBody("a", R"({"max": 1, "pin": 1234, "zone": "eu"})"));
    Plan plan = planOf({{"/app/a", applicationBody("a", R"({"max": 2000, "pin": 5678, "zone": "us"})")}});
    plan.leavesSecretsOut = true;
    const PlanReview review = f.open(plan);
    VERIFY_SHOWN(review, u"must be at most 100"_s);
    QVERIFY(!review.canSend());
    takePicture(review.dialog(), u"plan-schema"_s);
    QVERIFY(review.toggleChange(u"max"_s));
    QVERIFY(review.toggleChange(u"zone"_s));
    QVERIFY(!review.canSend()); // Nothing is chosen.
    QVERIFY(review.toggleChange(u"zone"_s));
    QVERIFY(review.send());
    QCOMPARE(f.stored("/app/a"),
             storedText(ResourceKind::Application, applicationBody("a", R"({"max": 1, "pin": 1234, "zone": "us"})")));
}

void PlansTest::changesApplicationAndSchemaTogether()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/a/schema", R"({"type": "number"})");
    f.rest().put("/app/a", applicationBody("a", "1"));
    const QByteArrayList before{f.stored("/app/a"), f.stored("/app/a/schema")};
    const PlanReview review
        = f.open(planOf({{"/app/a", applicationBody("a", "\"x\"")}, {"/app/a/schema", R"({"type": "string"})"}}));
    QVERIFY(review.toggle(u"/app/a/schema"_s));
    QVERIFY(!review.canSend());
    QVERIFY(review.toggle(u"/app/a/schema"_s));
    QVERIFY(review.send());
    QVERIFY(f.undo().send());
    QCOMPARE((QByteArrayList{f.stored("/app/a"), f.stored("/app/a/schema")}), before);
}

void PlansTest::namesInstancesAndWarnsOfPatches()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/shop", applicationBody("shop", R"({"theme": "old"})"));
    f.rest().put("/srv/shop/web1", instanceBody("web1"));
    f.rest().put("/srv/shop/web2", instanceBody("web2", R"(, "labels": ["canary"])"));
    f.rest().put("/srv/shop/web3", instanceBody("web3"));
    f.rest().put("/srv/shop/dead", instanceBody("dead", R"(, "ttl": 0.1)"));
    f.rest().put("/srv/shop/other", hostBody("other"));
    f.rest().put("/srv/shop/away", instanceBody("away"));
    f.rest().put("/srv/shop/away/maintenance", "{}");
    QVERIFY(f.waitForHosts(6) && waitFor([&] { return f.catalog.counts().expiredHosts == 1; }));
    QVERIFY(waitFor([&] { return f.catalog.hosts().at(0).isOutOfService; }));
    const PlanReview review = f.open(planOf({{"/app/shop", R"({"name": "shop", "config": {"theme": "old"}, "for": {
        "web1": "new", "canary": {"config": {"theme": "new"}}, "canray": {"theme": "new"}}})"}}));
    VERIFY_SHOWN(review, u"affected: shop/web1, shop/web2, shop/web3\n"_s);
    VERIFY_SHOWN(review, u"changes only for: shop/web1, shop/web2\n"_s);
    VERIFY_SHOWN(review, u"“web1” replaces the whole configuration"_s);
    VERIFY_SHOWN(review, u"“canary” adds a key “config”"_s);
    VERIFY_SHOWN(review, u"the name or the label “canray”"_s);
    VERIFY_SHOWN(review, u"Patches for shop/web1: web1 (everything)"_s);
    VERIFY_SHOWN(review, u"Patches for shop/web2: canary (config)"_s);
    takePicture(review.dialog(), u"plan-patches"_s);
    review.cancel();

    const PlanReview note = f.open(planOf({{"/app/shop", applicationBody("shop", R"({"theme": "old"}, "note": 1)")}}));
    VERIFY_SHOWN(note, u"No instance in service gets a different configuration."_s);
    note.cancel();
    for (const Plan &plan :
         {deletePlan({pathOf("/app/shop")}, f.catalog), renamePlan(pathOf("/app/shop"), pathOf("/app/till"))}) {
        const PlanReview removal = f.open(plan);
        VERIFY_SHOWN(removal, u"will no longer exist: shop/web1, shop/web2, shop/web3"_s);
        VERIFY_SHOWN(removal, u"not in service: shop/away"_s);
        takePicture(removal.dialog(), plan.isDeletion ? u"plan-delete"_s : u"plan-rename"_s);
        removal.cancel();
    }
}

void PlansTest::aHostWithItsNameAsALabelGetsThatPatchOnce()
{
    Fixture f;
    QVERIFY(f.begin());
    const auto withPatch = [](const QByteArray &own) {
        return applicationBody("shop", R"({}, "for": {"canary": {"theme": "new"}, "web1": {"theme": )" + own + "}}");
    };
    f.rest().put("/app/shop", withPatch("1"));
    f.rest().put("/srv/shop/web1", instanceBody("web1", R"(, "labels": ["web1", "canary"])"));
    QVERIFY(f.waitForHosts(1));
    const PlanReview review = f.open(planOf({{"/app/shop", withPatch("2")}}));
    QVERIFY2(review.text().split(u'\n').contains(u"Patches for shop/web1: web1 (theme) + canary (theme)"_s),
             qPrintable(review.text()));
    VERIFY_SHOWN(review, u"No instance in service gets a different"_s); // The later patch hides the change.
}

void PlansTest::saysIfInstancesAreUnknown()
{
    Fixture f;
    KeyFile key;
    f.show(new QWidget);
    QVERIFY(f.startWithKey(key));
    Plan create = planOf({{"/tokens/ci", R"({"name": "ci", "allow": {"/app": "read", "/app/b": "write"}})"}});
    QString secret;
    create.finished = [&secret](const PlanResult &items) { secret = items.first().outcome->secret; };
    QVERIFY(f.open(create).send());
    f.window.findChild<QMessageBox *>()->close();
    f.client.connectTo({f.address()}, {.token = secret.toLatin1()});
    QVERIFY(f.waitUntilRead() && waitFor([&] { return f.client.ownToken().has_value(); }));

    const PlanReview review = f.open(
        planOf({{"/app/a", applicationBody("a")}, {"/app/b", applicationBody("b", R"({}, "for": {"x": {}})")}}));
    QCOMPARE(review.rows(),
             (QStringList{u"/app/a: Your token has no write permission on this resource."_s, u"/app/b: create"_s}));
    QVERIFY(review.select(u"/app/b"_s));
    VERIFY_SHOWN(review, u"Your token does not have permission to read all hosts"_s);
    QVERIFY(!review.text().contains(u"No "_s));
    QVERIFY(review.send());
}

void PlansTest::conflictKeepsTheChoiceForAnotherReview()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/a", applicationBody("a", R"({"x": 1, "y": 1})"));
    const PlanReview review
        = f.open(planOf({{"/app/a", applicationBody("a", R"({"x": 2, "y": 2})")}, {"/app/b", applicationBody("b")}}));
    QVERIFY(review.toggleChange(u"y"_s));
    f.rest().put("/app/a", applicationBody("a", R"({"x": 3, "y": 3})"));
    const QByteArray theirs = f.stored("/app/a");
    QVERIFY(review.sendAndFail());
    QCOMPARE(review.rows(), QStringList{u"/app/a: Another user has just changed this resource."_s});
    QCOMPARE(f.stored("/app/a"), theirs);
    takePicture(review.dialog(), u"plan-failed"_s);
    QVERIFY(review.reviewAgain());
    QVERIFY(review.send());
    QCOMPARE(f.stored("/app/a"), storedText(ResourceKind::Application, applicationBody("a", R"({"x": 2, "y": 3})")));
    QVERIFY(f.undo().send()); // Both attempts are undone.
    QCOMPARE(f.stored("/app/a"), theirs);
    QVERIFY(f.stored("/app/b").isNull());
}

void PlansTest::handsAFailureOverIfAsked()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/a", applicationBody("a", "\"theirs\""));
    Plan plan = writePlan(pathOf("/app/a"), applicationBody("a"), {}); // The user has seen that it is missing.
    plan.closesOnFailure = true;
    PlanResult result;
    plan.finished = [&result](const PlanResult &items) { result = items; };
    QVERIFY(f.open(plan).send());
    QCOMPARE(result.first().outcome->kind, SendOutcome::Kind::Conflict);
    QCOMPARE(result.first().outcome->now.text, f.stored("/app/a"));
    QCOMPARE(f.banners->count(), 0);
}

void PlansTest::lostResponseIsClearedUp()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/a", applicationBody("a", "1"));
    const QByteArray before = f.stored("/app/a");
    RejectingProxy proxy(f.node.port(), {"PUT /app/a"}, {});
    QVERIFY(f.connectThrough(proxy));
    const PlanReview review = f.open(planOf({{"/app/a", applicationBody("a", "2")}}));
    QVERIFY(review.sendAndFail());
    VERIFY_SHOWN(review, u"It is not known whether this resource was changed"_s);
    QVERIFY(waitFor([&] { return f.stored("/app/a") != before; }) && f.waitUntilRead());
    QVERIFY(review.send()); // Another review finds that nothing is left to do.
    QVERIFY(f.undo().sendAndFail());
    QVERIFY(waitFor([&] { return f.stored("/app/a") == before; }));
}

void PlansTest::readOnlyConnectionSendsNothing()
{
    Fixture f;
    QVERIFY(f.begin());
    f.client.setReadOnly(true);
    const ShownConnection shown{.title = u"Production"_s, .colour = Connection::Colour::Red, .isReadOnly = true};
    nesoi::review({f.client, f.catalog, *f.banners, shown}, planOf({{"/app/a", applicationBody("a")}}), f.window);
    const PlanReview review(f.window);
    VERIFY_SHOWN(review, u"This connection is read-only."_s);
    VERIFY_SHOWN(review, u"on Production"_s);
    QVERIFY(review.dialog().findChild<ConnectionBand *>());
    QVERIFY(!review.canSend());
    QVERIFY(review.dialog().minimumSizeHint().width() < 1000 && review.dialog().minimumSizeHint().height() < 620);
}

void PlansTest::endsIfTheClientLeavesTheCluster()
{
    Fixture f;
    NodeProcess production;
    QVERIFY(f.begin() && production.start());
    QVERIFY(f.open(planOf({{"/app/a", applicationBody("a")}})).send());
    QCOMPARE(f.banners->count(), 1);
    Plan plan = planOf({{"/app/b", applicationBody("b")}, {"/app/c", applicationBody("c")}});
    plan.isOrdered = true;
    const PlanReview review = f.open(plan);
    review.child<QPushButton>("send").click();
    f.client.connectTo({{u"127.0.0.1"_s, production.port()}});
    QVERIFY(!review.isOpen());
    QCOMPARE(f.banners->count(), 0);
    QVERIFY(f.waitUntilRead());
    QVERIFY(namesIn(RestClient(production.port()).get("/app")).isEmpty());
}

void PlansTest::endsIfTheClientIsDestroyed()
{
    Fixture f;
    QVERIFY(f.begin());
    auto client = std::make_unique<ClusterClient>();
    const PlanTarget target{*client, *new Catalog(*client, client.get()), *f.banners};
    client->connectTo({f.address()});
    QVERIFY(waitFor([&] { return client->isOnline(); }));
    nesoi::review(target, planOf({{"/app/a", applicationBody("a")}}), f.window);
    QVERIFY(PlanReview(f.window).send());
    const PlanReview undo = f.undo();
    undo.child<QPushButton>("send").click();
    client.reset();
    QVERIFY(!undo.isOpen());
    QCOMPARE(f.banners->count(), 0);
    QVERIFY(waitFor([&] { return f.window.findChildren<PlanDialog *>().isEmpty(); }));
    QVERIFY(!f.stored("/app/a").isNull());
}

/// An editor closes its review if another resource is opened, also just before the dialog deletes itself.
void PlansTest::canBeClosedAfterItsEnd()
{
    Fixture f;
    QVERIFY(f.begin());
    Plan plan = planOf({{"/app/a", applicationBody("a")}});
    plan.finished = [&f](const PlanResult &) { f.window.findChild<PlanDialog *>()->reject(); };
    QVERIFY(f.open(plan).send());
    QCOMPARE(f.banners->count(), 1);
}

void PlansTest::stopsAndContinues()
{
    Fixture f;
    QVERIFY(f.begin());
    const PlanReview review = f.open(planOf({{"/app/a", applicationBody("a")}, {"/app/b", applicationBody("b")}}));
    review.child<QPushButton>("send").click();
    review.cancel();
    QVERIFY(waitFor([&] { return review.canSend(); }));
    QVERIFY(namesIn(f.rest().get("/app")).isEmpty());
    QVERIFY(review.reviewAgain() && review.send());
    QCOMPARE(namesIn(f.rest().get("/app")), (QByteArrayList{"a", "b"}));
}

void PlansTest::sendsARequestOfThePlan()
{
    Fixture f;
    QVERIFY(f.begin());
    Plan plan = planOf({{"/app/a", applicationBody("a")}});
    QString mistake = u"The steps are invalid."_s;
    plan.request = [&mistake](const PlanItem &) -> Result<ApiRequest, QString> {
        if (!mistake.isEmpty())
            return std::exchange(mistake, {});
        return ApiRequest::create(pathOf("/app/b"), applicationBody("b"));
    };
    const PlanReview review = f.open(plan);
    QVERIFY(review.sendAndFail());
    VERIFY_SHOWN(review, u"The steps are invalid."_s);
    QVERIFY(review.reviewAgain() && review.send());
    QCOMPARE(namesIn(f.rest().get("/app")), QByteArrayList{"b"});
    QVERIFY(f.banners->count() == 1 && !button(*f.banners, u"Undo…"_s));
}

void PlansTest::warnsThatAWebHookLosesItsSecret()
{
    Fixture f;
    QVERIFY(f.begin());
    const QByteArray hook = "/app/a/web-hooks/h";
    const QByteArray etag
        = f.rest()
              .put(hook, R"({"name": "h", "endpoint": "http://127.0.0.1:9/", "secret": "0123456789abcdef0123"})")
              .field("ETag");
    const PlanReview removal = f.open(deletePlan({pathOf(hook)}, f.catalog));
    VERIFY_SHOWN(removal, u"Undo cannot restore it."_s);
    QVERIFY(removal.send());
    const PlanReview restore = f.open(restorePlan(pathOf(hook), etag));
    VERIFY_SHOWN(restore, u"If the web-hook had a secret, it is restored without the secret."_s);
    restore.cancel();
    const PlanReview undo = f.undo();
    VERIFY_SHOWN(undo, u"The web-hook loses its secret"_s);
    QVERIFY(undo.send());
    QVERIFY(f.stored(hook).contains("127.0.0.1:9") && !f.stored(hook).contains("secret"));
}

void PlansTest::warnsThatAHeartbeatRevertsAnEdit()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/srv/web/a", hostBody("a"));
    f.rest().put("/srv/web/b", instanceBody("b"));
    const PlanReview review = f.open(
        planOf({{"/srv/web/a", hostBody("a", R"(, "x": 1)")}, {"/srv/web/b", instanceBody("b", R"(, "x": 1)")}}));
    QCOMPARE(review.rows().first(), u"/srv/web/b: change"_s); // Those with warnings come first.
    VERIFY_SHOWN(review, u"its next heartbeat reverts the change"_s);
    QVERIFY(review.select(u"/srv/web/a"_s));
    QVERIFY(!review.text().contains(u"heartbeat"_s));
}

void PlansTest::restoredTokenShowsItsSecret()
{
    Fixture f;
    KeyFile key;
    f.show(new QWidget);
    QVERIFY(f.startWithKey(key));
    QVERIFY(f.open(planOf({{"/tokens/ci", R"({"name": "ci", "allow": {"/app": "read"}})"}})).send());
    delete f.window.findChild<QMessageBox *>();
    QVERIFY(f.open(deletePlan({pathOf("/tokens/ci")}, f.catalog)).send());
    const PlanReview undo = f.undo();
    VERIFY_SHOWN(undo, u"The token gets a new secret"_s);
    QVERIFY(undo.send());
    const auto *secret = f.window.findChild<QMessageBox *>();
    QVERIFY(secret && secret->informativeText().startsWith("nesoi_"_L1));
}

void PlansTest::deletionSkipsMissingResourcesAndRevivedHosts()
{
    Fixture f;
    QVERIFY(f.begin());
    const auto beat
        = [&f](const QByteArray &name) { f.rest().put("/srv/web/" + name, hostBody(name, R"(, "ttl": 0.1)")); };
    for (const QByteArray name : {"a", "b", "c"})
        beat(name);
    QVERIFY(f.waitForHosts(3) && waitFor([&] { return f.catalog.counts().expiredHosts == 3; }));
    const Plan plan = deletePlan(
        {pathOf("/srv/web/a"), pathOf("/srv/web/b"), pathOf("/srv/web/c"), pathOf("/srv/web/gone")}, f.catalog);
    beat("a");
    const PlanReview review = f.open(plan);
    QCOMPARE(review.rows(),
             (QStringList{u"/srv/web/a: The host has come back, so it is kept."_s, u"/srv/web/b: delete"_s,
                          u"/srv/web/c: delete"_s}));
    beat("b");
    QVERIFY(review.send());
    QVERIFY(!f.stored("/srv/web/a").isNull() && !f.stored("/srv/web/b").isNull() && f.stored("/srv/web/c").isNull());
}

void PlansTest::renamesWithFileAndSchema()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/a/config?format=yaml", yamlFile());
    f.rest().put("/app/a/schema", R"({"type": "object", "required": ["zone"]})");
    f.rest().put("/app/b/config?format=text", fragileFile());
    f.rest().put("/app/c?restore=true", mismatchBody("c"));
    f.rest().put("/app/d", applicationBody("d", R"({"z": 1.10, "a": 1e6}, "note": "x")"));
    for (const QByteArray from : {"/app/a", "/app/b", "/app/c", "/app/d"}) {
        const auto all = [&f](const QByteArray &path) {
            return QByteArrayList{f.rest().get(path + "/config").body, f.stored(path + "/schema"),
                                  withoutName(f.stored(path))};
        };
        const QByteArrayList before = all(from);
        const PlanReview review = f.open(renamePlan(pathOf(from), pathOf(from + '2')));
        QVERIFY(!review.toggle(QString::fromLatin1(from)));
        QVERIFY(review.send());
        QCOMPARE(all(from + '2'), before);
        QVERIFY(f.stored(from).isNull() && f.stored(from + "/schema").isNull());
        QVERIFY(f.undo().send());
        QCOMPARE(all(from), before);
        QVERIFY(f.stored(from + '2').isNull() && f.stored(from + "2/schema").isNull());
    }
}

void PlansTest::renamingRefusesToLoseAnything()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/a", applicationBody("a"));
    f.rest().put("/app/b", applicationBody("b"));
    f.rest().put("/app/a/web-hooks/h",
                 R"({"name": "h", "endpoint": "http://127.0.0.1:9/", "secret": "0123456789abcdef0123"})");
    const auto refusal = [&f](QByteArrayView from, QByteArrayView to) {
        const PlanReview review = f.open(renamePlan(pathOf(from), pathOf(to)));
        QString text = review.canSend() ? QString() : review.text();
        review.cancel();
        return text;
    };
    QVERIFY(refusal("/app/a", "/app/b").contains(u"/app/b already exists."_s));
    QVERIFY(refusal("/app/gone", "/app/c").contains(u"It has been deleted."_s));
    QVERIFY(refusal("/app/a/web-hooks/h", "/app/a/web-hooks/i").contains(u"has a secret"_s));

    const PlanReview review = f.open(renamePlan(pathOf("/app/a"), pathOf("/app/c")));
    f.rest().put("/app/c", applicationBody("c", "\"theirs\""));
    QVERIFY(review.sendAndFail());
    QVERIFY(!f.stored("/app/a").isNull() && f.stored("/app/c").contains("theirs"));
}

void PlansTest::halfDoneRenameSaysSo()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/old", applicationBody("old"));
    const PlanReview review = f.open(renamePlan(pathOf("/app/old"), pathOf("/app/new")));
    f.rest().put("/app/old", applicationBody("old", "\"theirs\""));
    QVERIFY(review.sendAndFail() && review.reviewAgain());
    VERIFY_SHOWN(review, u"both the original and the copy exist"_s);
    QVERIFY(!review.canSend());
    review.cancel();
    QVERIFY(f.bannerTexts().first().startsWith(u"1 resource"_s));
    QVERIFY(f.undo().send());
    QCOMPARE(namesIn(f.rest().get("/app")), QByteArrayList{"old"});
}

void PlansTest::reviewsAndBannersNameTheResource()
{
    Fixture f;
    QVERIFY(f.begin());
    const auto isInBanner = [&f] {
        return std::ranges::any_of(f.banners->findChildren<QLabel *>(),
                                   [](const QLabel *label) { return label->text().contains("/app/a"_L1); });
    };
    f.rest().put("/app/a", applicationBody("a", "1"));
    Plan plan = planOf({{"/app/a", applicationBody("a", "2")}});
    QVERIFY(f.open(plan).send() && isInBanner());
    const PlanReview undo = f.undo();
    VERIFY_SHOWN(undo, u"/app/a will be changed"_s);
    QVERIFY(undo.send() && isInBanner());

    plan.doneText = [](int) { return QString(); }; // Like a rollout
    QVERIFY(f.open(plan).send());
    QCOMPARE(f.banners->count(), 0);
}

void PlansTest::everyDeletionSaysSo()
{
    Fixture f;
    QVERIFY(f.begin());
    QVERIFY(f.open(planOf({{"/app/a", applicationBody("a")}})).send());
    const PlanReview undo = f.undo();
    VERIFY_SHOWN(undo, u"/app/a will be deleted"_s);
    QCOMPARE(undo.child<QPushButton>("send").text(), u"&Delete"_s);
    takePicture(undo.dialog(), u"plan-undo-deletes"_s);
    QTest::keyClick(&undo.dialog(), Qt::Key_Return);
    QVERIFY(!undo.isOpen() && !f.stored("/app/a").isNull());

    const PlanReview mixed = f.open(planOf({{"/app/a", {}}, {"/app/b", applicationBody("b")}}));
    const auto &send = mixed.child<QPushButton>("send");
    QVERIFY(send.text() == u"&Send and Delete"_s && !send.isDefault() && send.property("destructive").toBool());
    QVERIFY(mixed.toggle(u"/app/a"_s));
    QVERIFY(send.text() == u"&Send"_s && send.isDefault() && !send.property("destructive").toBool());
}

void PlansTest::warnsOfTheLastHostHoweverItLeaves()
{
    Fixture f;
    QVERIFY(f.begin());
    const ResourcePath a = pathOf("/srv/shop/a");
    const ResourcePath b = pathOf("/srv/shop/b");
    const QString warning = u"shop will have no host left"_s;
    f.rest().put(a.text(), hostBody("a"));
    f.rest().put(b.text(), hostBody("b"));
    f.rest().put("/srv/shop/dead", hostBody("dead", R"(, "ttl": 0.1)"));
    QVERIFY(f.waitForHosts(3) && waitFor([&] { return f.catalog.counts().expiredHosts == 1; }));
    const PlanReview both = f.open(maintenancePlan({a, b}, true));
    VERIFY_SHOWN(both, warning);
    takePicture(both.dialog(), u"plan-last-hosts"_s);
    QVERIFY(both.toggle(u"/srv/shop/b"_s) && !both.text().contains(warning));
    VERIFY_SHOWN(both, u"Hosts that stay in service in shop: b"_s);
    both.cancel();

    const PlanReview one = f.open(maintenancePlan({b}, true));
    f.rest().put("/srv/shop/a/maintenance", "{}"); // Another user takes the other host out meanwhile.
    QTRY_VERIFY(one.text().contains(warning));
    takePicture(one.dialog(), u"plan-last-host"_s);
    one.cancel();
    const auto warns = [&](const Plan &plan) {
        const PlanReview review = f.open(plan);
        const bool hasWarning = review.text().contains(warning);
        review.cancel();
        return hasWarning;
    };
    QVERIFY(warns(deletePlan({b}, f.catalog)));
    QVERIFY(warns(undoPlan({{.path = b, .existed = false, .text = f.stored(b.text())}})));
    QVERIFY(!warns(renamePlan(b, pathOf("/srv/shop/c"))));
    QVERIFY(!warns(deletePlan({a, pathOf("/srv/shop/dead")}, f.catalog)));
}

void PlansTest::anUnsentReasonComesBack()
{
    Fixture f;
    QVERIFY(f.begin());
    const auto reasonOf = [&f](const Plan &plan, const QString &typed = {}) {
        const PlanReview review = f.open(plan);
        QTest::keyClicks(&review.dialog().reasonField(), typed);
        QString reason = review.dialog().reasonField().text();
        review.cancel();
        return reason;
    };
    const Plan plan = planOf({{"/app/a", applicationBody("a")}});
    reasonOf(plan, u"new"_s);
    QCOMPARE(reasonOf(planOf({{"/app/b", applicationBody("b")}})), QString());
    QCOMPARE(reasonOf(plan, u" shop"_s), u"new shop"_s);
    QVERIFY(f.open(plan).send());
    QCOMPARE(reasonOf(plan), QString());
}

void PlansTest::tabReachesOptionsBeforeTheReason()
{
    Fixture f;
    QVERIFY(f.begin());
    Plan plan = planOf({{"/app/a", applicationBody("a")}});
    f.rest().put("/app/a", applicationBody("a", "1"));
    plan.delivery = {.rollsOut = true, .allowsUntested = true};
    const PlanReview review = f.open(plan);
    review.child<QAbstractButton>("rolloutOptions").click();
    review.child<QWidget>("timeout").setFocus();
    for (const QString &next : {u"reasonField"_s, u"send"_s, u"cancel"_s, u"changes"_s}) {
        QTest::keyClick(review.dialog().focusWidget(), Qt::Key_Tab);
        QCOMPARE(review.dialog().focusWidget()->objectName(), next);
    }
}

QTEST_MAIN(PlansTest)

} // namespace tst_plans

#include "tst_plans.moc"
