// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "client/catalog/statuswatch.h"
#include "editing/places.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editor/diffview.h"
#include "keyedconsole.h"
#include "models/statustexts.h"
#include "pages/applications/applicationspage.h"
#include "planreview.h"
#include "runninginstance.h"
#include "shell/window/sidebarbutton.h"

#include <QTemporaryFile>

namespace tst_protectededits
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// The console of "user" shows the application "shop", which has an instance and needs an approval.
struct Fixture : KeyedConsole {
    QTemporaryFile tokenFile;
    std::optional<RunningInstance> instance;

    [[nodiscard]] bool begin(const QByteArray &rules, const QByteArray &emergency)
    {
        QByteArray policy
            = R"({"name": "prod", "covers": "/app/s*", "approvals": 1, "min_bake": 120, "emergency": ["NAME"]})";
        if (!start() || !write("/app/shop/config?format=yaml", "a: old\nb: old\nc: old\nd: old\ne: old\n")
            || !write("/app/blog/config", "1") || !write("/policies/prod", policy.replace("NAME", emergency))
            || !tokenFile.open() || tokenFile.write(key.adminToken()) < 0 || !tokenFile.flush())
            return false;
        instance.emplace(keyed.port(), u"web1"_s,
                         QStringList{u"--token-file"_s, tokenFile.fileName(), u"--label=eu"_s});
        window().resize(1280, 720);
        if (!waitFor([this] { return read("/srv/shop/web1").status == 200; }) || !signIn(rules))
            return false;
        window().open({pageId::applications, u"/app/shop"_s});
        return waitFor([this] { return editor().base() && button(window(), u"policyLock"_s); });
    }
    ResourceEditor &editor() { return window().findChild<ApplicationsPage *>()->browser().editor(); }
    [[nodiscard]] bool propose()
    {
        editor().edit(editor().document().replace(": old", ": new").replace("\"old\"", "\"new\""));
        return waitFor([this] { return click(editor(), u"Propose…"_s); });
    }
    [[nodiscard]] bool post(const QByteArray &target, const QByteArray &body) const
    {
        return RestClient(keyed.port())
                   .post(target, body, QByteArray(adminField(key) + "Nesoi-Reason: not today\r\n"))
                   .status
            / 100
            == 2;
    }
    [[nodiscard]] QJsonObject proposal() const { return jsonOf(read("/app/shop/rollout/proposal")); }
    [[nodiscard]] bool reject() const
    {
        return post("/app/shop/rollout/reject?proposal=" + proposal().value(u"id").toString().toLatin1(), {});
    }
    QString state() { return StatusTexts::state(StatusWatch::of(console().client()).report(), "/app/shop"); }
    qint64 waiting() { return window().findChild<SidebarButton *>(pageId::overview)->badge().count; }
};

} // namespace

/// Tests how the console shows a policy before the user acts.
class ProtectedEditsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void offersAReaderNoCreation();
    void aDeveloperProposesAndSeesTheRejection();
    void anUrgentRolloutInWavesReplacesAProposal();
    void anEmergencySkipsTheTurnsOfAnUnprotectedApplication();
};

void ProtectedEditsTest::offersAReaderNoCreation()
{
    Fixture f;
    QVERIFY(f.begin(R"({"/": "read"})", "admin"));
    const ResourceBrowser &browser = f.window().findChild<ApplicationsPage *>()->browser();
    using enum ResourceBrowser::Action;
    for (const auto action : {New, Import, Duplicate})
        QVERIFY(!browser.action(action)->isEnabled());
}

void ProtectedEditsTest::aDeveloperProposesAndSeesTheRejection()
{
    Fixture f;
    QVERIFY(f.begin(R"({"/app": "write", "/srv": "read"})", "olga"));
    QVERIFY(button(f.window(), u"policyLock"_s)->toolTip().contains(u"at least 120 s"));
    QCOMPARE(button(f.window(), u"policyLock"_s)->text(), u"Protected"_s);
    QVERIFY(f.post("/app/shop/rollout", "a: 1\n") && f.propose());
    QTRY_COMPARE(f.waiting(), 1);
    const PlanReview review(f.window());
    QVERIFY(review.text().contains(u"proposal of another user") && !review.canSend());
    QVERIFY(button(review.dialog(), u"Propose"_s));
    QVERIFY(!button(review.dialog(), u"emergency"_s) && !button(review.dialog(), u"urgent"_s));
    takePicture(review.dialog(), u"protect-blocked"_s);
    QVERIFY(review.dialog().height() <= 676);
    QTRY_VERIFY(review.dialog().findChild<DiffView *>()->height() >= 200);

    QVERIFY(f.reject());
    QTRY_VERIFY(review.canSend());
    auto &bake = review.child<QLineEdit>("bake");
    QCOMPARE(bake.placeholderText(), u"120"_s);
    bake.setText(u"5"_s);
    QVERIFY(!review.canSend());
    bake.clear();
    QVERIFY(review.send());
    QCOMPARE(f.proposal().value(u"options").toObject(), QJsonObject());
    QTRY_COMPARE(f.waiting(), 1);

    QVERIFY(f.reject());
    QTRY_VERIFY(f.state().contains(u"rejected") && f.state().contains(u"not today"));
    QCOMPARE(f.waiting(), 0);
    f.picture(u"protect-rejected"_s);
    ClusterClient &client = f.console().client();
    client.connectLike(client, client.credentials());
    QVERIFY(!f.state().contains(u"rejected"));
    QTRY_VERIFY(f.state().contains(u"rejected"));
    f.window().open({pageId::overview});
    f.picture(u"protect-overview"_s);
    QVERIFY(f.write("/policies/prod", R"({"name": "prod", "covers": "/app/blog"})")
            && f.write("/app/shop/config", "a: 2\n"));
    QTRY_VERIFY(!f.state().contains(u"rejected"));
}

void ProtectedEditsTest::anUrgentRolloutInWavesReplacesAProposal()
{
    Fixture f;
    QVERIFY(f.begin(R"({"/": "write"})", "user") && f.post("/app/shop/rollout", "a: 1\n"));
    const QAbstractItemModel &list = *f.window().findChild<QTreeView *>(u"applicationList"_s)->model();
    QTRY_VERIFY(list.index(1, 0).data(Qt::ToolTipRole).toString().contains(u"“prod” protects"));
    QVERIFY(!list.index(0, 0).data(Qt::ToolTipRole).toString().contains(u"protects"));
    QTRY_COMPARE(f.waiting(), 1);
    QVERIFY(f.propose());
    const PlanReview review(f.window());
    takePicture(f.window(), u"protect-lock"_s);
    review.child<QCheckBox>("urgent").click();
    QVERIFY(button(review.dialog(), u"urgent"_s) && button(review.dialog(), u"Start Rollout"_s) && !review.canSend());
    review.setReason(u"db3 is down"_s);
    review.child<QLineEdit>("waves").setText(u"eu, us"_s);
    QTRY_VERIFY(review.text().contains(u"replaces the proposal"));
    takePicture(review.dialog(), u"protect-urgent"_s);
    QVERIFY(review.send());
    const auto rollout = f.read("/app/shop/rollout");
    QVERIFY2(rollout.body.contains("\"urgent\"") && rollout.body.contains("eu,us"), rollout.body.constData());

    QVERIFY(f.propose());
    const PlanReview second(f.window());
    QTRY_VERIFY(second.text().contains(u"Another rollout") && !second.canSend());
}

void ProtectedEditsTest::anEmergencySkipsTheTurnsOfAnUnprotectedApplication()
{
    Fixture f;
    QVERIFY(f.begin(R"({"/app": "write", "/": "read"})", "olga"));
    QVERIFY(f.write("/policies/prod", R"({"name": "prod", "covers": "/srv/shop", "restart_budget": 1})"));
    QTRY_VERIFY(!button(f.window(), u"policyLock"_s));
    QTRY_VERIFY(!f.console().catalog().hosts().rows().isEmpty());
    f.editor().edit(f.editor().document().replace(": old", ": new").replace("\"old\"", "\"new\""));
    QTRY_VERIFY(click(f.editor(), u"Save…"_s));
    const PlanReview review(f.window());
    QVERIFY(button(review.dialog(), u"emergency"_s) && !button(review.dialog(), u"urgent"_s));
    QVERIFY(review.text().contains(u"will take turns"));
    review.child<QCheckBox>("emergency").click();
    QVERIFY(!review.text().contains(u"will take turns"));
    review.setReason(u"db3 is down"_s);
    QTRY_VERIFY(review.canSend());
    QVERIFY(review.send());
    QVERIFY(f.read("/app/shop/history?limit=1").body.contains("restart-limit"));
}

QTEST_MAIN(ProtectedEditsTest)

} // namespace tst_protectededits

#include "tst_protectededits.moc"
