// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "applicationfiles.h"
#include "editing/copylinkaction.h"
#include "editing/form/documenteditor.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/savewatch.h"
#include "editing/versionlist.h"
#include "editor/diffview.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "keyfile.h"
#include "pages/applications/applicationspage.h"
#include "pages/applications/instancemodel.h"
#include "pages/applications/instancestab.h"
#include "pages/applications/rolloutview.h"
#include "pages/applications/runningdiff.h"
#include "pages/applications/timelineview.h"
#include "pagewindow.h"
#include "planreview.h"
#include "rejectingproxy.h"
#include "runninginstance.h"
#include "shell/look/theme.h"
#include "signin.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace tst_rollouts
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// The page of applications, which shows "shop".
struct Fixture : PageWindow {
    ApplicationsPage *page = nullptr;

    [[nodiscard]] bool begin(const QByteArray &file, const QByteArray &format = "yaml")
    {
        return start() && rest().put("/app/shop/config?format=" + format, file).status == 201 && open();
    }
    /// Shows a rollout from "max: 20" to this file, which waits for an instance.
    [[nodiscard]] bool beginWithRollout(const QByteArray &file)
    {
        if (!begin("max: 20\n"))
            return false;
        putInstance("web1");
        const bool hasStarted = rest().post("/app/shop/rollout?timeout=3600", file).status == 201;
        showRollout();
        return hasStarted;
    }
    void showShop()
    {
        page = new ApplicationsPage(context);
        window.resize(1076, 670); // The size of a page in a console of 1280×720
        show(page);
        page->select(u"/app/shop"_s);
    }
    [[nodiscard]] bool open()
    {
        showShop();
        return waitFor([this] { return editor().base().has_value(); });
    }
    [[nodiscard]] ResourceEditor &editor() const { return page->browser().editor(); }
    void showRollout() const { page->select(u"/app/shop/rollout"_s); }
    void showStatus() const { page->select(u"/app/shop/status"_s); }
    [[nodiscard]] bool showTimeline() const
    {
        auto *history = page->findChild<TimelineView *>();
        editor().showTab(history);
        return history->isVisible();
    }
    [[nodiscard]] bool showsLine(const QString &line) const
    {
        return std::ranges::any_of(page->findChildren<CodePane *>(), [&line](const CodePane *pane) {
            return pane->isVisible() && pane->text().contains(line);
        });
    }
    [[nodiscard]] bool hasMark() const
    {
        return !editor().views().tabIcon(editor().views().indexOf(page->findChild<InstancesTab *>())).isNull();
    }
    [[nodiscard]] bool protect()
    {
        return rest().put("/policies/prod", R"({"name": "prod", "covers": "/app/shop", "min_bake": 120})").status
            == 201;
    }
    void edit(const QByteArray &what, const QByteArray &by) const
    {
        editor().edit(editor().document().replace(what, by));
    }
    [[nodiscard]] bool waitForText(const QString &part) const
    {
        return waitFor([&] { return showsText(*page, part); });
    }
    /// Waits for this column of the list of instances. It ignores times in parentheses.
    [[nodiscard]] bool waitForInstances(int column, const QStringList &expected) const
    {
        return waitFor([&] {
            const QAbstractItemModel &model = *page->findChild<InstanceModel *>();
            QStringList texts;
            for (int row = 0; row < model.rowCount(); ++row)
                texts << model.index(row, column).data().toString().section(u" ("_s, 0, 0);
            return texts == expected;
        });
    }
    [[nodiscard]] bool clickSoon(const QString &name) const
    {
        return waitFor([&] { return click(*page, name); });
    }
    /// Registers a host that says that it uses the application. It never gets a change.
    void putInstance(const QByteArray &name, int support = 1, QJsonObject host = {})
    {
        const QJsonObject used{{u"/app/shop"_s, jsonOf(rest().get("/app/shop")).value("updated_at"_L1)}};
        host.insert(u"endpoints"_s, QJsonObject());
        host.insert(u"name"_s, QString::fromLatin1(name));
        host.insert(u"nesoi_rollout"_s, support);
        host.insert(u"nesoi_secrets"_s, 1);
        host.insert(u"using"_s, used);
        rest().put("/srv/shop/" + name, QJsonDocument(host).toJson());
    }
};

} // namespace

class RolloutsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void startsWithALabelPromotesAndUndoes();
    void abortsAndEditsTheChangeAgain();
    void keepsPinsAndRollsOutThoseOfAnEarlierVersion();
    void namesTheInstancesThatNeedAttention();
    void doesNotEndALaterRollout();
    void warnsThatASaveEndsARollout();
    void refusesWhatARolloutCannotDo();
    void keepsItsOptionsAfterACancelAndALostResponse();
    void countsDownFromTheChangeOfAHostNotFromItsHeartbeat();
    void listsChangesAndRolloutsInOneTimeline();
    void showsARefusalWithoutTheRolloutBeforeIt();
    void keepsUnhealthyInstancesListed();
    void showsTwelveInstancesBesideARollout();
    void showsTheProgressOfTurns();
    void hurriesAWriteIfThePolicyAllowsIt();
    void copiesALinkToWhatItShows();
    void keepsItsActionsIfANodeListsNoInstances();
    void showsSitesPatchesAndAFloor();
    void explainsAProposalAndOffersWhatTheTokenMayDo();
    void showsAnApproverTheWarningsOfTheAuthor();
    void rollsOutAnUndoAndClearsItsBanner();
    void promotesAndDeletesUnderAPolicyOnlyInAnEmergency();
    void rollsOutOnlyTheProtectedPartOfAPlan();
    void proposesASaveAndWithdrawsIt();
    void proposesAPatch();
    void aLaterConsoleFindsWhatWasStarted_data();
    void aLaterConsoleFindsWhatWasStarted();
    void saysWhatTheTokenMayNotRead();
    void saysThatANodeIsTooOld();
    void showsNoApplicationWithoutItsSchema();
    void proposesSavesAndDeletesASchema();
};

void RolloutsTest::startsWithALabelPromotesAndUndoes()
{
    Fixture f;
    QVERIFY(f.begin(yamlFile()));
    const RunningInstance one(f.node.port(), u"web1"_s);
    const RunningInstance canary(f.node.port(), u"web2"_s, {u"--label"_s, u"canary"_s});
    f.putInstance("web3", 0);
    QVERIFY(f.waitForInstances(InstanceModel::Site, {{}, {}, u"canary"_s}));
    const QByteArray changed = yamlFile().replace("Old.", "New.");

    f.edit("Old.", "New.");
    QVERIFY(f.clickSoon(u"rollOut"_s));
    const PlanReview start(f.window);
    start.child<QComboBox>("label").setCurrentText(u"canary"_s);
    start.child<QLineEdit>("bake").setText(u"3600"_s);
    start.child<QLineEdit>("timeout").setText(u"3600"_s);
    start.setReason(u"new zone"_s);
    takePicture(start.dialog(), u"rollout-start"_s);
    QVERIFY(start.send());
    QVERIFY(f.waitForText(u"step 1 of 2"_s));
    QVERIFY(f.waitForText(u"Reason for the change: new zone"_s));
    QVERIFY(f.waitForText(u"does not reload: shop/web3"_s));
    QVERIFY(f.waitForInstances(InstanceModel::Version, {u"stored"_s, u"stored"_s, u"trying"_s}));
    QCOMPARE(canary.file(), changed);
    QCOMPARE(one.file(), yamlFile());
    QVERIFY(!f.editor().isEdited() && f.clickSoon(u"showDifference"_s));
    QVERIFY(waitFor([&] { return f.page->findChild<RunningDiff *>()->findChild<DiffView *>()->changeCount() == 1; }));
    takePicture(f.window, u"rollout-running"_s);

    f.editor().views().setCurrentIndex(0);
    QVERIFY(f.waitForText(u"Saving a change ends the rollout."_s));
    takePicture(f.window, u"rollout-hint"_s);
    QVERIFY(f.clickSoon(u"Show"_s));
    QVERIFY(f.clickSoon(u"abort"_s));
    const PlanReview abort(f.window);
    QCOMPARE(abort.child<QLabel>("notes").text().section(u": "_s, -1), u"shop/web2"_s);
    abort.cancel();
    QVERIFY(f.clickSoon(u"promote"_s));
    const PlanReview promotion(f.window);
    QVERIFY2(promotion.text().contains(u"affected: shop/web1, shop/web3"_s), qPrintable(promotion.text()));
    QVERIFY(promotion.send());
    QVERIFY(f.waitForText(u"Promoted"_s));
    QVERIFY(f.waitForInstances(InstanceModel::Version, {u"stored"_s, u"old"_s, u"stored"_s}));
    QCOMPARE(f.rest().get("/app/shop/config").body, changed);
    takePicture(f.window, u"rollout-promoted"_s);
    QVERIFY(f.waitForText(u"Running ("_s)); // The third instance never gets the change.
    QCOMPARE(f.page->findChild<RunningDiff *>()->findChild<DiffView *>()->changeCount(), 1);

    QVERIFY(f.clickSoon(u"undoRollout"_s));
    QVERIFY(PlanReview(f.window).send());
    QCOMPARE(f.rest().get("/app/shop/config").body, yamlFile());
}

void RolloutsTest::abortsAndEditsTheChangeAgain()
{
    Fixture f;
    QVERIFY(f.beginWithRollout("max: 30 # more\n"));
    QVERIFY(f.clickSoon(u"abort"_s));
    const PlanReview abort(f.window);
    abort.setReason(u"too early"_s);
    QVERIFY2(abort.text().contains(u"in batches"_s), qPrintable(abort.text()));
    QVERIFY2(!abort.text().contains(u"will be changed"_s), qPrintable(abort.text()));
    takePicture(abort.dialog(), u"rollout-abort"_s);
    QVERIFY(abort.send());
    QVERIFY(f.waitForText(u"Aborted in step 1 of 1"_s));
    QVERIFY(waitFor([&] { return f.rest().get("/app/shop/rollout/history").body.contains("too early"); }));
    QCOMPARE(f.rest().get("/app/shop/config").body, "max: 20\n");

    QVERIFY(f.clickSoon(u"editCandidate"_s));
    QVERIFY(f.editor().isEdited());
    QVERIFY(f.editor().document().contains("max: 30 # more"));
}

void RolloutsTest::keepsPinsAndRollsOutThoseOfAnEarlierVersion()
{
    KeyFile key;
    KeyFile secretsKey;
    Fixture f;
    QVERIFY(key.create() && secretsKey.create() && f.node.start(key.options() + secretsKey.secretsOptions()));
    createToken(f.node.port(), key, "anonymous", R"({"/": "write"})");
    QVERIFY(f.connect());
    const auto putSecret
        = [&] { return jsonOf(f.rest().put("/secrets/db", "x", adminField(key)))["version"_L1].toString().toLatin1(); };
    const QByteArray old = putSecret();
    const QByteArray pinned = putSecret();
    f.rest().put("/app/shop", applicationBody("shop", "{\"colour\": \"red\", \"password\": \"nesoi-secret(db)\"}"));
    putSecret();
    QVERIFY(f.open());
    f.edit("red", "blue");
    QVERIFY(f.editor().isValid());
    f.editor().save();
    QVERIFY(PlanReview(f.window).send());
    QVERIFY(waitFor([&] { return !f.editor().isEdited(); }));
    QVERIFY(f.rest().get("/app/shop").body.contains(pinned));

    f.putInstance("web1");
    QVERIFY(f.waitForInstances(InstanceModel::Name, {u"shop/web1"_s}));
    f.edit(pinned, old);
    QVERIFY(f.clickSoon(u"rollOut"_s));
    QVERIFY(PlanReview(f.window).send());
    QVERIFY(f.rest().get("/app/shop/rollout").body.contains(old));
}

void RolloutsTest::namesTheInstancesThatNeedAttention()
{
    Fixture f;
    QVERIFY(f.begin("max: 20\n"));
    const auto report = [&f](const QByteArray &name, const QByteArray &path, const QString &field, QJsonObject host) {
        host.insert(u"endpoints"_s, QJsonObject());
        host.insert(u"name"_s, QString::fromLatin1(name));
        host.insert(u"nesoi_rollout"_s, 1);
        host.insert(u"using"_s, QJsonObject{{u"/app/shop"_s, jsonOf(f.rest().get(path)).value(field)}});
        f.rest().put("/srv/shop/" + name, QJsonDocument(host).toJson());
    };
    report("web1", "/app/shop", u"updated_at"_s, {});
    report("web2", "/app/shop", u"updated_at"_s, {{u"nesoi_turns"_s, 1}, {u"nesoi_unproven"_s, true}});
    QCOMPARE(f.rest().post("/app/shop/rollout?timeout=3600", "max: 30\n").status, 201);
    f.showRollout();
    QVERIFY(f.waitForText(u"Not in batches because nesoi is too old: shop/web1"_s));
    QVERIFY(f.waitForText(u"Cannot show that the file was loaded: shop/web2"_s));

    report("web1", "/app/shop/rollout", u"version"_s, {});
    QCOMPARE(f.rest().post("/app/shop/rollout/abort", {}).status, 200);
    QVERIFY(f.waitForText(u"Not rolled back yet: shop/web1"_s));
    report("web1", "/app/shop", u"updated_at"_s, {});
    QVERIFY(waitFor([&] { return !showsText(*f.page, u"Not rolled back yet"_s); }));
}

void RolloutsTest::doesNotEndALaterRollout()
{
    Fixture f;
    QVERIFY(f.beginWithRollout("max: 30\n"));
    QVERIFY(f.clickSoon(u"promote"_s));
    const PlanReview promotion(f.window);
    QCOMPARE(f.rest().post("/app/shop/rollout/abort", {}).status, 200);
    QCOMPARE(f.rest().post("/app/shop/rollout?timeout=3600", "max: 40\n").status, 201);
    QVERIFY(promotion.sendAndFail());
    QVERIFY2(promotion.text().contains(u"too late"_s), qPrintable(promotion.text()));
    QCOMPARE(jsonOf(f.rest().get("/app/shop/rollout")).value("state"_L1).toString(), u"running"_s);

    // Another review does not offer it again.
    QCOMPARE(f.rest().post("/app/shop/rollout/abort", {}).status, 200);
    QVERIFY(f.waitForText(u"Aborted in step"_s));
    promotion.child<QPushButton>("send").click();
    QVERIFY(f.waitForText(RolloutView::tr("This rollout has ended.")));
    QVERIFY(!promotion.canSend());
}

void RolloutsTest::warnsThatASaveEndsARollout()
{
    Fixture f;
    QVERIFY(f.beginWithRollout("max: 30\n"));
    f.edit("max: 20", "max: 20 # enough");
    f.editor().save();
    const PlanReview review(f.window);
    const auto warns = [&review] { return review.text().contains(u"ends the rollout"_s); };
    QVERIFY(waitFor(warns));
    QCOMPARE(f.rest().post("/app/shop/rollout/abort", {}).status, 200);
    QVERIFY(waitFor([&] { return !warns(); }));
    review.cancel();
}

void RolloutsTest::refusesWhatARolloutCannotDo()
{
    Fixture f;
    QVERIFY(f.start());
    f.rest().put("/app/shop", R"({"name": "shop", "config": {"z": 1.10, "a": 1}, "owner": "ann"})");
    QVERIFY(f.open() && f.waitUntilRead());
    f.showRollout();
    QVERIFY(f.waitForText(u"No instance is registered"_s) && f.waitForText(u"No instance is in service"_s));
    QVERIFY(!f.page->findChild<RolloutView *>()->isVisible());
    takePicture(f.window, u"status-none"_s);
    const auto refusal = [&f] {
        if (!f.clickSoon(u"rollOut"_s))
            return QString();
        const PlanReview review(f.window);
        QString text = review.canSend() ? QString() : review.text();
        review.cancel();
        return text;
    };
    f.edit("1.10", "2.50");
    QVERIFY(refusal().contains(u"No running instance"_s));
    f.putInstance("web1");
    QVERIFY(f.waitForInstances(InstanceModel::Name, {u"shop/web1"_s}));
    f.edit("ann", "bob");
    QVERIFY(refusal().contains(u"changes to owner"_s));

    f.edit("bob", "ann");
    QVERIFY(f.clickSoon(u"rollOut"_s));
    const PlanReview review(f.window);
    QVERIFY(review.text().contains(u"JSON file"_s));
    for (const auto &[name, text] : {std::pair("steps", u"5, 2"_s), {"bake", u"5m"_s}, {"timeout", u"-1"_s}}) {
        QTest::keyClicks(&review.child<QLineEdit>(name), text);
        QVERIFY2(!review.canSend() && review.text().contains(u"Correct the field"), name);
        review.child<QLineEdit>(name).clear();
    }
    review.child<QLineEdit>("steps").setText(u"1, 50%"_s);
    QVERIFY(review.send());
    QVERIFY(f.rest().get("/app/shop/rollout").body.simplified().contains(R"("config": { "z": 2.50, "a": 1 })"));
}

void RolloutsTest::keepsItsOptionsAfterACancelAndALostResponse()
{
    Fixture f;
    QVERIFY(f.start());
    f.rest().put("/app/shop/config?format=yaml", "max: 20\n");
    f.putInstance("web1");
    const RejectingProxy lossy(f.node.port(), {"POST /app/shop/rollout"}, {});
    QVERIFY(f.connectThrough(lossy) && f.open());
    f.edit("max: 20", "max: 20 # enough");
    QVERIFY(f.clickSoon(u"rollOut"_s));
    const PlanReview cancelled(f.window);
    cancelled.child<QLineEdit>("steps").setText(u"50%,100%"_s);
    cancelled.child<QLineEdit>("bake").setText(u"3600"_s);
    cancelled.cancel();

    QVERIFY(f.clickSoon(u"rollOut"_s) && PlanReview(f.window).send());
    QCOMPARE(jsonOf(f.rest().get("/app/shop/rollout")).value("bake"_L1).toInt(), 3600);
    QVERIFY(waitFor([&] { return f.client.isOnline() && click(f.window, u"Retry"_s); }));
    const PlanReview retry(f.window);
    QVERIFY(retry.child<QCheckBox>("rollsOut").isChecked());
    QCOMPARE(retry.child<QLineEdit>("steps").text(), u"50%,100%"_s);
}

void RolloutsTest::countsDownFromTheChangeOfAHostNotFromItsHeartbeat()
{
    Fixture f;
    QVERIFY(f.begin("max: 20\n"));
    f.putInstance("web1");
    const QJsonObject rollout = jsonOf(f.rest().post("/app/shop/rollout?timeout=3600&bake=110", "max: 30\n"));
    f.showRollout();
    QVERIFY(f.waitForText(u"healthy with the change: 0 of 1"_s));
    QJsonObject host = jsonOf(f.rest().get("/srv/shop/web1"));
    host.insert(u"using"_s, QJsonObject{{u"/app/shop"_s, rollout.value("version"_L1)}});
    host.insert(u"ttl"_s, 600);
    host.remove(u"updated_at"_s);
    const auto secondsLeft = [&f] {
        return f.waitForText(u"Bake time left"_s)
            ? f.page->findChild<QLabel *>(u"countdown"_s)->text().section(u' ', -2, -2).toInt()
            : 110;
    };
    QCOMPARE(f.rest().put("/srv/shop/web1", QJsonDocument(host).toJson()).status, 200);
    QVERIFY(waitFor([&] { return secondsLeft() <= 106; }));

    QCOMPARE(f.rest().put("/srv/shop/web1", QJsonDocument(host).toJson()).status, 200);
    delete f.page;
    QVERIFY(f.connect() && f.open());
    f.showRollout();
    QVERIFY(secondsLeft() > 0 && secondsLeft() <= 106);
}

void RolloutsTest::listsChangesAndRolloutsInOneTimeline()
{
    Fixture f;
    QVERIFY(f.beginWithRollout("max: 30\n") && f.waitForText(u"step 1 of 1"_s) && f.showTimeline());
    const QAbstractItemModel &rows = *f.page->findChild<VersionList *>()->model();
    QTRY_COMPARE(rows.rowCount(), 2);
    QCOMPARE(f.rest().post("/app/shop/rollout/abort", {}).status, 200);
    QCOMPARE(f.rest().post("/app/shop/rollout?timeout=3600", "max: 40\n").status, 201);
    QTRY_COMPARE(rows.rowCount(), 3);
    QTRY_VERIFY(rows.index(1, VersionModel::What).data().toString().contains(u"aborted"_s));
    QTRY_VERIFY(f.showsLine(u"max: 40"_s) && !button(*f.page, u"goBack"_s));
    takePicture(f.window, u"status-timeline"_s);
}

void RolloutsTest::showsARefusalWithoutTheRolloutBeforeIt()
{
    Fixture f;
    QVERIFY(f.begin("max: 20\n"));
    const RunningInstance instance(f.node.port(), u"web1"_s, {u"--verify"_s, u"grep -q 20"_s});
    QVERIFY(f.waitForInstances(InstanceModel::Version, {u"stored"_s}) && !f.hasMark());
    QCOMPARE(f.rest().post("/app/shop/rollout", "max: 400\n", "Nesoi-Reason: for the sale\r\n").status, 201);
    f.showRollout();
    QVERIFY(f.waitForText(u"Rolled back"_s));
    f.rest().put("/app/shop/config", "max: 30\n", "Nesoi-Reason: quick fix\r\n");
    QVERIFY(f.waitForText(u"refused the current version"_s) && f.waitForText(u"shop/web1: Its --verify command"_s)
            && f.waitForText(u"quick fix"_s) && f.hasMark());
    QTRY_VERIFY(!showsText(*f.page, u"Rolled back"_s));
    QVERIFY(
        f.waitForInstances(InstanceModel::Reason, {u"Its --verify command refused the change with exit code 1."_s}));

    QVERIFY(f.showTimeline());
    QTRY_VERIFY(f.showsLine(u"max: 30"_s));
    takePicture(f.window, u"status-refused"_s);
    auto *timeline = f.page->findChild<VersionList *>();
    QTest::keyClick(timeline, Qt::Key_Down);
    QVERIFY(showsText(*f.page, u"for the sale"_s) && !f.showsLine(u"max: 30"_s));
    QTRY_VERIFY(f.showsLine(u"max: 400"_s));
    QTest::keyClick(timeline, Qt::Key_Up);
    QVERIFY(f.clickSoon(u"Undo…"_s) && PlanReview(f.window).send());
    QCOMPARE(f.rest().get("/app/shop/config").body, "max: 20\n");
    QTRY_VERIFY(!f.hasMark());
}

void RolloutsTest::keepsUnhealthyInstancesListed()
{
    Fixture f;
    QVERIFY(f.begin("max: 20\n"));
    const QStringList check{u"--check-command"_s, u"grep -q 20 shop.conf"_s, u"--ttl"_s, u"3"_s};
    const RunningInstance canary(f.node.port(), u"web1"_s, check);
    const RunningInstance other(f.node.port(), u"web2"_s, check);
    QVERIFY(f.waitForText(u"2 of 2 instance(s) healthy"_s) && f.waitForText(u"Stored version on 2 of 2"_s));
    QCOMPARE(f.rest().post("/app/shop/rollout?timeout=3600", "max: 30\n").status, 201);
    f.showRollout();
    QVERIFY(f.waitForInstances(InstanceModel::State, {u"unhealthy"_s, u"serving"_s})
            && f.waitForText(u"1 of 2 instance(s) healthy"_s) && f.waitForText(u"on 1 of 2, 1 in a rollout"_s));
    QVERIFY(f.waitForInstances(InstanceModel::Version, {u"trying"_s, u"stored"_s}));
    QCOMPARE(f.rest().get("/srv/shop/web1").status, 404);
    takePicture(f.window, u"rollout-canary"_s);

    f.rest().put("/app/shop/config", "max: 40\n", "Nesoi-Reason: larger pool\r\n");
    delete f.page;
    QVERIFY(f.protect() && f.open());
    f.showStatus();
    QVERIFY(f.waitForText(u"0 of 2 instance(s) healthy"_s) && f.waitForText(u"/srv/shop: 0 of 2"_s) && f.hasMark());
    takePicture(f.window, u"status-down"_s);
    QVERIFY(f.clickSoon(u"restoreWorking"_s) && PlanReview(f.window).send());
    QVERIFY(f.waitForText(u"2 of 2 instance(s) healthy"_s));
}

void RolloutsTest::showsTwelveInstancesBesideARollout()
{
    const Theme theme = Theme::light();
    qApp->setStyleSheet(theme.styleSheet());
    const auto reset = qScopeGuard([] { qApp->setStyleSheet({}); });
    Fixture f;
    QVERIFY(f.begin("max: 20\n"));
    for (int number = 10; number < 22; ++number)
        f.putInstance("web" + QByteArray::number(number), 1,
                      {{u"labels"_s, QJsonArray{number % 2 ? u"eu"_s : u"us"_s}}});
    QCOMPARE(f.rest().post("/app/shop/rollout?timeout=3600&waves=eu,us", "max: 30\n", "Nesoi-Reason: sale\r\n").status,
             201);
    f.showRollout();
    QStringList sites(12);
    sites[0] = u"eu"_s;
    sites[6] = u"us"_s;
    QVERIFY(f.waitForText(u"Rollout in step 1"_s) && f.waitForInstances(InstanceModel::Site, sites));
    // The rows must fit after everything above them has appeared.
    QVERIFY(f.waitForText(u"sale · Not in batches"_s) && f.waitForText(u"healthy with the change"_s)
            && f.waitForText(u"Changed by"_s) && waitFor([&] { return button(*f.page, u"promote"_s); }));
    QCoreApplication::processEvents();
    takePicture(f.window, u"instances-twelve"_s);
    const auto &list = *f.page->findChild<InstancesTab *>()->findChild<QTreeView *>();
    QTRY_VERIFY(list.viewport()->rect().contains(list.visualRect(list.model()->index(11, InstanceModel::Name))));
    QCOMPARE(f.window.size(), QSize(1076, 670));
}

void RolloutsTest::showsTheProgressOfTurns()
{
    Fixture f;
    QVERIFY(f.begin("max: 20\n"));
    const RunningInstance first(f.node.port(), u"web1"_s);
    const RunningInstance second(f.node.port(), u"web2"_s);
    const RunningInstance third(f.node.port(), u"web3"_s);
    QVERIFY(f.waitForText(u"3 of 3 instance(s) healthy"_s));
    QCOMPARE(f.rest().put("/policies/few", R"({"name": "few", "covers": "/srv/shop", "restart_budget": 1})").status,
             201);
    f.rest().put("/app/shop/config", "max: 30\n");
    f.showRollout();
    QVERIFY(f.waitForText(u"Taking turns: 0 done, 1 trying, 2 waiting"_s));
    takePicture(f.window, u"instances-turns"_s);
    QVERIFY(f.waitForText(u"Stored version on 3 of 3"_s));
    QTRY_VERIFY(!showsText(*f.page, u"Taking turns"_s));
}

void RolloutsTest::hurriesAWriteIfThePolicyAllowsIt()
{
    KeyFile key;
    Fixture f;
    QVERIFY(key.create() && f.node.start(key.options()));
    createToken(f.node.port(), key, "anonymous", R"({"/": "write"})");
    QVERIFY(f.connect() && f.rest().put("/app/shop/config?format=yaml", "max: 20\n").status == 201 && f.open());
    const RunningInstance first(f.node.port(), u"web1"_s);
    const RunningInstance second(f.node.port(), u"web2"_s);
    const RunningInstance third(f.node.port(), u"web3"_s);
    QVERIFY(f.waitForText(u"3 of 3 instance(s) healthy"_s));
    f.rest().put("/policies/few", R"({"name": "few", "covers": "/srv/shop", "restart_budget": 1})", adminField(key));
    f.rest().put("/app/shop/config", "max: 30\n");
    f.showRollout();
    const InstanceModel &instances = *f.page->findChild<InstanceModel *>();
    QTRY_VERIFY(instances.index(2, InstanceModel::Reason).data().toString().contains(u"waits for its turn"_s));
    QTRY_VERIFY(button(*f.page, u"hurry"_s));
    f.rest().put("/policies/prod", R"({"name": "prod", "covers": "/app/shop"})", adminField(key));
    QTRY_VERIFY(!button(*f.page, u"hurry"_s) && showsText(*f.page, u"Taking turns"_s));
    f.rest().remove("/policies/prod", adminField(key));

    QVERIFY(f.clickSoon(u"hurry"_s));
    const PlanReview review(f.window);
    QVERIFY(!review.canSend());
    review.setReason(u"outage"_s);
    takePicture(review.dialog(), u"instances-hurry"_s);
    QVERIFY(review.send());
    QCOMPARE(QJsonDocument::fromJson(f.rest().get("/app/shop/history").body)[0][u"bypass"].toString(),
             u"restart-limit"_s);
    QVERIFY(f.waitForText(u"Stored version on 3 of 3"_s));
    QCOMPARE(third.file(), "max: 30\n"_ba);
}

void RolloutsTest::copiesALinkToWhatItShows()
{
    Fixture f;
    QVERIFY(f.beginWithRollout("max: 30\n") && f.waitForText(u"step 1 of 1"_s));
    QAction &copy = *f.page->findChild<CopyLinkAction *>();
    const auto link = [&copy] {
        copy.trigger();
        return QApplication::clipboard()->text();
    };
    const QString shop = u"http://127.0.0.1:%1/ui/#/app/shop"_s.arg(f.node.port());
    QTRY_VERIFY(copy.isEnabled());
    QVERIFY(link().startsWith(shop + u"/rollout?version=2"_s));
    f.editor().views().setCurrentIndex(0);
    QCOMPARE(link(), shop);

    NodeProcess withoutPage;
    QVERIFY(withoutPage.start({u"--ui"_s, u"off"_s}));
    RestClient(withoutPage.port()).put("/app/shop/config?format=yaml", "max: 20\n");
    f.client.connectTo({*NodeAddress::fromText(u"127.0.0.1:%1"_s.arg(withoutPage.port()))});
    QVERIFY(f.waitUntilRead());
    f.showRollout();
    QVERIFY(f.waitForText(u"No instance is registered"_s) && !copy.isEnabled());
}

void RolloutsTest::keepsItsActionsIfANodeListsNoInstances()
{
    Fixture f;
    QVERIFY(f.start());
    f.rest().put("/app/shop/config?format=yaml", "max: 20\n");
    f.rest().put("/app/shop/config", "max: 25\n");
    f.putInstance("web1");
    QCOMPARE(f.rest().post("/app/shop/rollout?timeout=3600", "max: 30\n").status, 201);
    const RejectingProxy old(f.node.port(), {"GET /instances"});
    QVERIFY(f.connectThrough(old) && f.open());
    f.showRollout();
    QVERIFY(f.waitForText(u"too old to list instances"_s) && f.waitForText(u"running version unknown"_s));
    QVERIFY(f.clickSoon(u"abort"_s) && PlanReview(f.window).send() && f.waitForText(u"Aborted"_s));
    takePicture(f.window, u"instances-old-node"_s);
    QVERIFY(f.showTimeline());
    auto *timeline = f.page->findChild<VersionList *>();
    QTRY_COMPARE(timeline->selectedVersions().size(), 1);
    QTest::keyClick(timeline, Qt::Key_Down);
    QVERIFY(f.clickSoon(u"goBack"_s) && PlanReview(f.window).send());
    QCOMPARE(f.rest().get("/app/shop/config").body, "max: 20\n");
}

void RolloutsTest::showsSitesPatchesAndAFloor()
{
    Fixture f;
    QVERIFY(f.start());
    f.rest().put("/app/shop",
                 R"({"name": "shop", "config": {"max": 20}, "for": {"eu": {"vat": 19}, "web1": {"log": 1}}})");
    f.rest().put("/policies/floor", R"({"name": "floor", "covers": "/srv/shop", "floor": "90%"})");
    const RunningInstance reachable(f.node.port(), u"web1"_s, {u"--label"_s, u"eu"_s});
    f.putInstance("web2");
    QJsonObject remote = jsonOf(f.rest().get("/srv/shop/web2"));
    remote.remove(u"updated_at"_s);
    const auto setRemote = [&](const QString &key, const QJsonValue &value) {
        remote.insert(key, value);
        f.rest().put("/srv/shop/web2", QJsonDocument(remote).toJson());
    };
    setRemote(u"labels"_s, QJsonArray{u"us"_s});
    QVERIFY(f.protect() && f.open() && f.waitForInstances(InstanceModel::Patches, {u"eu + web1"_s, {}}));
    const auto start = f.rest().post("/app/shop/rollout?waves=us,eu&urgent=true&timeout=5&format=json",
                                     R"({"max": 30})", "Nesoi-Reason: sale\r\n");
    QVERIFY2(start.status == 201, start.body);
    setRemote(u"ttl"_s, 0.2);
    f.showRollout();
    QVERIFY(f.waitForText(u"us (lost): 1 instance"_s) && f.waitForText(u"eu: 1 instance"_s)
            && f.waitForText(u"Urgent rollout"_s));
    takePicture(f.window, u"rollout-waves"_s);
    QVERIFY(f.waitForText(u"The site us could not be reached"_s));
    QVERIFY(f.waitForText(u"without a live instance: us."_s) && f.waitForText(u"Stored version on 1 of 2"_s));
    takePicture(f.window, u"instances-lost-site"_s);
    QVERIFY(f.showTimeline() && f.waitForText(u"A site was lost"_s));
    QTRY_VERIFY(f.showsLine(u"30"_s));
    takePicture(f.window, u"status-floor"_s);
}

void RolloutsTest::showsAnApproverTheWarningsOfTheAuthor()
{
    KeyFile key;
    Fixture f;
    QVERIFY(key.create() && f.node.start(key.options()));
    createToken(f.node.port(), key, "anonymous", R"({"/": "write"})");
    QVERIFY(f.connect());
    f.rest().put("/app/shop/config?format=yaml", "max: 20\n");
    f.rest().put("/app/shop/schema", R"({"properties": {"max": {"maximum": 50}}})");
    f.rest().put("/policies/prod", R"({"name": "prod", "covers": "/app/*", "approvals": 1})", adminField(key));
    QCOMPARE(f.rest().post("/app/shop/rollout?allow_untested=true", "- 010\n", adminField(key)).status, 202);
    f.putInstance("web1");
    QCOMPARE(f.rest().put("/srv/shop/web1/maintenance", "{}").status, 201);
    delete f.page;
    f.client.connectTo({f.address()}, {.token = createToken(f.node.port(), key, "ann", R"({"/": "write"})")});
    QVERIFY(f.open());
    f.showRollout();
    QVERIFY(f.clickSoon(u"approve"_s));
    const PlanReview approval(f.window);
    for (const QString &part :
         {u"when it was proposed"_s, u"rules for keys did not apply"_s, u"YAML 1.1"_s, u"without trying it"_s})
        QVERIFY2(approval.text().count(part) == 1, qPrintable(approval.text()));
}

void RolloutsTest::explainsAProposalAndOffersWhatTheTokenMayDo()
{
    KeyFile key;
    Fixture f;
    QVERIFY(key.create() && f.node.start(key.options()));
    createToken(f.node.port(), key, "anonymous", R"({"/": "write"})");
    QVERIFY(f.connect());
    f.rest().put("/app/shop/config?format=yaml", "max: 20\n");
    f.putInstance("web1");
    f.rest().put(
        "/policies/prod",
        R"({"name": "prod", "covers": "/app/*", "approvals": 2, "approvers": ["ann", "olga"], "emergency": ["olga"]})",
        adminField(key));
    const QByteArray fields = adminField(key) + "Nesoi-Reason: for the sale\r\n";
    QCOMPARE(f.rest()
                 .post("/app/shop/rollout?steps=100%25&bake=0&timeout=3600&allow_untested=true", "max: 30\n", fields)
                 .status,
             202);
    const auto signIn = [&](const QByteArray &name, const QByteArray &rules) {
        delete f.page;
        f.client.connectTo({f.address()}, {.token = createToken(f.node.port(), key, name, rules)});
        const bool isOpen = f.open();
        f.showRollout();
        return isOpen;
    };
    const auto offered = [&f] {
        QStringList names{u"approve"_s, u"reject"_s, u"abort"_s, u"promote"_s};
        names.removeIf([&f](const QString &name) { return !button(*f.page, name); });
        return names.join(u' ');
    };
    QVERIFY(signIn("reader", R"({"/app/shop": "read"})") && f.waitForText(u"Ask one of these: ann, olga"_s));
    QCOMPARE(offered(), QString());
    QVERIFY(signIn("ann", R"({"/": "read"})") && f.clickSoon(u"approve"_s));
    const PlanReview approval(f.window);
    for (const QString &part :
         {u"by admin"_s, u"for the sale"_s, u"Steps: 100%"_s, u"without a canary"_s, u"no bake time"_s})
        QVERIFY2(approval.text().contains(part), qPrintable(approval.text()));
    takePicture(f.window, u"proposal-risks"_s);
    takePicture(approval.dialog(), u"proposal-approval"_s);
    QVERIFY(approval.send() && f.waitForText(u"You have approved"_s));
    QCOMPARE(offered(), u"reject"_s);

    QVERIFY(signIn("olga", R"({"/": "write"})") && f.clickSoon(u"approve"_s));
    const PlanReview last(f.window);
    const QRect place = button(*f.page, u"approve"_s)->geometry();
    QCOMPARE(f.window.focusWidget(), button(*f.page, u"approve"_s));
    QVERIFY(last.send());
    QTRY_COMPARE(offered(), u"abort promote"_s);
    QVERIFY(!qobject_cast<QPushButton *>(f.window.focusWidget()));
    QVERIFY(!button(*f.page, u"promote"_s)->geometry().intersects(place));
    QVERIFY(signIn("dana", R"({"/": "write"})"));
    QTRY_VERIFY(f.page->findChild<RolloutWatch *>()->reading().policy);
    QTRY_COMPARE(offered(), u"abort"_s);
}

void RolloutsTest::rollsOutAnUndoAndClearsItsBanner()
{
    Fixture f;
    QVERIFY(f.begin("max: 20\n"));
    f.putInstance("web1");
    QVERIFY(f.waitForInstances(InstanceModel::Name, {u"shop/web1"_s}));
    const auto save = [&f](const QByteArray &comment) {
        f.edit("max: 20", "max: 20 # " + comment);
        return f.clickSoon(u"save"_s) && PlanReview(f.window).send()
            && waitFor([&] { return button(f.window, u"Undo…"_s) != nullptr; });
    };
    QVERIFY(save("one") && click(f.window, u"Undo…"_s));
    const PlanReview undo(f.window);
    undo.child<QCheckBox>("rollsOut").click();
    QVERIFY(undo.send());
    QVERIFY(f.waitForBanner(u"Rollout started: /app/shop"_s));
    QCOMPARE(f.rest().get("/app/shop/config").body, "max: 20 # one\n");
    QTRY_VERIFY(!button(f.window, u"Undo…"_s) && !button(f.window, u"Redo…"_s));

    // The rollout of another user does the same.
    QVERIFY(f.waitForText(u"step 1 of 1"_s) && save("two"));
    QCOMPARE(f.rest().post("/app/shop/rollout", "max: 40\n").status, 201);
    QTRY_VERIFY(!button(f.window, u"Undo…"_s));
}

void RolloutsTest::promotesAndDeletesUnderAPolicyOnlyInAnEmergency()
{
    Fixture f;
    QVERIFY(f.beginWithRollout("max: 30\n") && f.protect());
    const auto sendInEmergency = [&f] {
        const PlanReview review(f.window);
        QVERIFY(!review.canSend());
        QTRY_VERIFY(review.text().contains(u"“prod” allows this only in an emergency"_s));
        review.child<QCheckBox>("emergency").click();
        QVERIFY(!review.canSend());
        review.setReason(u"db3 is down"_s);
        takePicture(review.dialog(), u"rollout-emergency"_s);
        QVERIFY(review.send());
        QTRY_VERIFY(f.rest().get("/app/shop/history?limit=1").body.contains("\"emergency\""));
    };
    QVERIFY(f.clickSoon(u"promote"_s));
    sendInEmergency();
    QCOMPARE(f.rest().get("/app/shop/config").body, "max: 30\n");
    review(PlanTarget::of(f.context), deletePlan({*f.editor().path()}, f.catalog), f.window);
    sendInEmergency();
    QCOMPARE(f.rest().get("/app/shop").status, 404);
}

void RolloutsTest::rollsOutOnlyTheProtectedPartOfAPlan()
{
    Fixture f;
    QVERIFY(f.begin("max: 20\n") && f.protect());
    f.rest().put("/app/till", applicationBody("till"));
    f.putInstance("web1");
    QVERIFY(f.waitForInstances(InstanceModel::Name, {u"shop/web1"_s}));
    Plan plan{.paths = {*f.editor().path(), *ResourcePath::parse("/app/till")}};
    plan.decide
        = [](const PlanStep &step) { step.write(applicationBody(step.path().name().toByteArray(), "\"new\"")); };
    review(PlanTarget::of(f.context), plan, f.window);
    const PlanReview both(f.window);
    QCOMPARE(both.rows(), (QStringList{u"/app/shop: roll out"_s, u"/app/till: change"_s}));
    takePicture(both.dialog(), u"rollout-mixed"_s);
    QVERIFY(both.send());
    QCOMPARE(jsonOf(f.rest().get("/app/shop/rollout")).value("bake"_L1).toInt(), 120);
    QCOMPARE(f.rest().get("/app/shop/config").body, "max: 20\n");
    QVERIFY(f.rest().get("/app/till").body.contains("new"));
    QVERIFY(waitFor([&] { return click(f.window, u"Undo…"_s); }));
    QCOMPARE(PlanReview(f.window).rows(), QStringList{u"/app/till: change"_s});
}

void RolloutsTest::proposesASaveAndWithdrawsIt()
{
    KeyFile key;
    Fixture f;
    QVERIFY(f.startWithKey(key));
    RestClient rest(f.node.port());
    rest.put("/app/shop/config?format=yaml", "max: 20\n", adminField(key));
    rest.put("/policies/prod", R"({"name": "prod", "covers": "/app/*", "approvals": 1})", adminField(key));
    QVERIFY(f.open() && f.waitUntilRead());
    f.edit("max: 20", "max: 20 # enough");
    QVERIFY(f.clickSoon(u"save"_s));
    const PlanReview save(f.window);
    QVERIFY(!save.canSend() && save.text().contains(u"after 1 approval"_s));
    save.child<QCheckBox>("untested").click();
    QVERIFY(save.send());
    QVERIFY(f.waitForText(u"Waiting for approval (0 of 1)"_s) && f.waitForText(u"it is stored untested"_s));
    QVERIFY(!f.editor().isEdited() && f.waitForText(u"Another person must"_s) && !button(*f.page, u"approve"_s));

    QVERIFY(f.clickSoon(u"reject"_s));
    const PlanReview rejection(f.window);
    QVERIFY(!rejection.canSend());
    rejection.setReason(u"not today"_s);
    QVERIFY(rejection.send());
    QVERIFY(f.waitForText(u"Rejected by admin"_s) && f.waitForText(u"not today"_s));
    QVERIFY(f.clickSoon(u"editCandidate"_s));
    QVERIFY(f.editor().document().contains("# enough"));
}

void RolloutsTest::proposesAPatch()
{
    KeyFile key;
    Fixture f;
    QVERIFY(f.startWithKey(key));
    RestClient rest(f.node.port());
    rest.put("/app/shop/config?format=yaml", "max: 20\n", adminField(key));
    rest.put("/policies/prod", R"({"name": "prod", "covers": "/app/*", "approvals": 1})", adminField(key));
    QVERIFY(f.open() && f.waitUntilRead());
    f.editor().edit(QByteArray(f.editor().document()).insert(1, R"("for": {"eu": {"max": 4711}},)"));
    QVERIFY(f.clickSoon(u"save"_s));
    const PlanReview save(f.window);
    save.child<QCheckBox>("untested").click();
    QVERIFY(save.send());
    QVERIFY(f.waitForText(u"Waiting for approval (0 of 1)"_s));
    takePicture(f.window, u"proposed-patch"_s);
    QVERIFY(!f.editor().isEdited() && f.clickSoon(u"reject"_s));
    const PlanReview rejection(f.window);
    rejection.setReason(u"not today"_s);
    QVERIFY(rejection.send());
    QVERIFY(f.waitForText(u"Rejected by admin"_s) && f.clickSoon(u"editCandidate"_s));
    QVERIFY(f.editor().document().contains("\"max\": 4711") && f.editor().views().json().isVisible());
}

void RolloutsTest::aLaterConsoleFindsWhatWasStarted_data()
{
    QTest::addColumn<int>("approvals");
    QTest::newRow("rollout") << 0;
    QTest::newRow("proposal") << 1;
}

void RolloutsTest::aLaterConsoleFindsWhatWasStarted()
{
    QFETCH(int, approvals);
    KeyFile key;
    Fixture f;
    QVERIFY(key.create() && f.node.start(key.options()));
    createToken(f.node.port(), key, "anonymous", R"({"/": "write"})");
    QVERIFY(f.connect() && f.rest().put("/app/shop/config?format=yaml", "max: 20\n").status == 201);
    const QByteArray policy = R"({"name": "prod", "covers": "/app/*", "approvals": )" + QByteArray::number(approvals);
    QCOMPARE(f.rest().put("/policies/prod", policy + '}', adminField(key)).status, 201);
    f.putInstance("web1");
    f.client.connectTo({f.address()}, {.token = key.adminToken()});
    QVERIFY(f.waitUntilRead() && f.open() && f.waitForInstances(InstanceModel::Name, {u"shop/web1"_s}));
    f.edit("max: 20", "max: 20 # enough");
    QVERIFY(f.clickSoon(u"save"_s) && PlanReview(f.window).send());
    QCOMPARE(f.drafts.unconfirmed().size(), 1);

    // Meanwhile, another one has taken its place.
    f.rest().post("/app/shop/rollout/abort", {});
    QCOMPARE(f.rest().post("/app/shop/rollout", "max: 40\n", adminField(key)).status, approvals > 0 ? 202 : 201);
    const SaveWatch watch(PlanTarget::of(f.context), f.context.open);
    QTRY_VERIFY(f.drafts.unconfirmed().isEmpty());
    QVERIFY(f.drafts.isEmpty() && !button(f.window, u"Apply Again…"_s));
}

void RolloutsTest::saysWhatTheTokenMayNotRead()
{
    KeyFile key;
    Fixture f;
    QVERIFY(key.create() && f.node.start(key.options()));
    QCOMPARE(RestClient(f.node.port()).put("/app/shop", applicationBody("shop"), adminField(key)).status, 201);
    f.client.connectTo({f.address()}, {.token = createToken(f.node.port(), key, "ann", R"({"/app/shop": "read"})")});
    QVERIFY(f.open());
    f.showRollout();
    QVERIFY(f.waitForText(u"does not have permission to read services"_s));
    takePicture(f.window, u"rollout-no-right"_s);
}

void RolloutsTest::saysThatANodeIsTooOld()
{
    Fixture f;
    QVERIFY(f.start());
    f.rest().put("/app/shop", applicationBody("shop", "1234"));
    const RejectingProxy old(f.node.port(), {"GET /app/shop/rollout", "GET /app/shop/schema"});
    QVERIFY(f.connectThrough(old) && f.open());
    f.edit("1234", "5");
    f.showRollout();
    QVERIFY(f.waitForText(u"too old for rollouts and schemas"_s));
    const DocumentEditor &tabs = f.editor().views();
    QVERIFY(!tabs.isTabVisible(tabs.indexOf(f.page->findChild<DocumentEditor *>(u"schema"_s)->parentWidget())));
    QVERIFY(button(*f.page, u"save"_s)->isEnabled() && !button(*f.page, u"rollOut"_s)->isEnabled());
}

void RolloutsTest::showsNoApplicationWithoutItsSchema()
{
    Fixture f;
    QVERIFY(f.start());
    f.rest().put("/app/shop/config?format=yaml", "pin: 1234\n");
    f.rest().put("/app/shop/schema", R"({"properties": {"pin": {"writeOnly": true}}})");
    const RejectingProxy failing(f.node.port(), {"GET /app/shop/schema"}, "500 Internal Server Error");
    QVERIFY(f.connectThrough(failing));
    f.showShop();
    QVERIFY(f.waitForText(u"could not be read"_s));
    QVERIFY(!f.editor().base());
}

void RolloutsTest::proposesSavesAndDeletesASchema()
{
    Fixture f;
    QVERIFY(f.begin("pool:\n  max: 20\npassword: hunter2\n"));
    auto &schema = *f.page->findChild<DocumentEditor *>(u"schema"_s);
    auto &remove = *f.page->findChild<QAction *>(u"applications.deleteSchema"_s);
    f.editor().showTab(schema.parentWidget());
    QVERIFY(waitFor([&] { return schema.text().contains("writeOnly"); }));
    const QByteArray proposal = schema.text();
    QVERIFY(!proposal.contains("hunter2") && !remove.isEnabled());
    takePicture(f.window, u"schema-proposal"_s);

    for (const QByteArray type : {"int", "string"}) { // No type of JSON Schema; not that of the configuration.
        schema.replaceText(QByteArray(proposal).replace("integer", type));
        QVERIFY(waitFor([&] { return !schema.isValid(); }));
        takePicture(f.window, u"schema-"_s + QString::fromLatin1(type));
        schema.replaceText(proposal);
        QVERIFY(waitFor([&] { return schema.isValid(); }));
    }
    QVERIFY(f.clickSoon(u"save"_s));
    QVERIFY(PlanReview(f.window).send());
    QCOMPARE(f.rest().put("/app/shop/config", "pool: {max: many}").status, 422);

    QVERIFY(waitFor([&] { return remove.isEnabled(); }));
    remove.trigger();
    QVERIFY(PlanReview(f.window).send());
    QCOMPARE(f.rest().get("/app/shop/schema").status, 404);
    QCOMPARE(f.rest().get("/app/shop").status, 200);
}

QTEST_MAIN(RolloutsTest)

} // namespace tst_rollouts

#include "tst_rollouts.moc"
