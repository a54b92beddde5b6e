// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "keyedconsole.h"
#include "models/policytexts.h"
#include "pages/policies/policiespage.h"
#include "planreview.h"
#include "resource/policy.h"

namespace tst_policiespage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

/// Tests the page for policies with a real node.
class PoliciesPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void createsChangesAndDeletesAPolicy();
    void saysWhatIsLostAndAppliesThePreset();
    void findsTheSameLossesAsTheNode();
    void onlyAnAdministratorChangesPolicies();
};

namespace
{

void fill(const QWidget &form, const char *name, const char *text)
{
    auto *field = form.findChild<QLineEdit *>(QLatin1StringView(name));
    field->selectAll();
    QTest::keyClick(field, Qt::Key_Backspace);
    QTest::keyClicks(field, QLatin1StringView(text));
}

} // namespace

void PoliciesPageTest::createsChangesAndDeletesAPolicy()
{
    KeyedConsole f;
    QVERIFY(f.start() && f.signIn() && f.write("/app/prod-shop/config", "1"));
    f.window().open({pageId::policies});
    const auto &page = *f.window().findChild<PoliciesPage *>();
    QVERIFY(waitFor([&] { return click(page, u"New Policy…"_s); }));
    auto *dialog = openDialog<CreateDialog>(page);
    QVERIFY(dialog);
    dialog->name().setText(u"prod"_s);
    fill(*dialog, "covers", "/app/prod-*");
    fill(*dialog, "approvals", "two");
    QVERIFY(click(*dialog, u"create"_s) && showsText(*dialog, u"from 0 to 10"_s));
    takePicture(*dialog, u"policy-new"_s);
    fill(*dialog, "approvals", "2");
    fill(*dialog, "approvers", "admin, sso/alice");
    fill(*dialog, "max_first_step", "25%");
    fill(*dialog, "metricquery", "errors{job=\"shop\"}");
    fill(*dialog, "metriclimit", "0.01");
    QVERIFY(click(*dialog, u"create"_s));
    QTRY_COMPARE(f.column("policies", 1), QStringList{u"/app/prod-*"_s});
    const auto stored = [&] { return *Policy::parse(f.read("/policies/prod").body); };
    QCOMPARE(stored().approvers, (QByteArrayList{"admin", "sso/alice"}));
    QVERIFY(stored().approvals == 2 && stored().maxFirstStep && stored().metric);
    QVERIFY(!f.write("/app/prod-shop/config", "2"));

    QTRY_VERIFY(!page.findChild<CreateDialog *>());
    QTRY_COMPARE(page.findChild<QLineEdit *>(u"metricquery"_s)->text(), u"errors{job=\"shop\"}"_s);
    f.pictures(u"policies"_s);
    fill(page, "metricquery", "");
    fill(page, "metriclimit", "");
    fill(page, "approvals", "1");
    QVERIFY(click(page, u"save"_s) && PlanReview(page).text().contains(u"“prod”: Each change needs 2 approval"));
    QVERIFY(PlanReview(page).send());
    QTRY_VERIFY(f.column("policies", 2).value(0).startsWith(u"1 approval"));
    QVERIFY(!stored().metric && stored().maxFirstStep);

    page.deleteAction()->trigger();
    const PlanReview review(page);
    QTRY_VERIFY(review.text().contains(u"Each change needs a rollout. Each change needs 1 approval"));
    takePicture(review.dialog(), u"policy-delete"_s);
    QVERIFY(review.text().contains(u"Delete the policy prod?") && review.send());
    QTRY_VERIFY(showsText(page, u"no policies yet"_s));
    QVERIFY(f.write("/app/prod-shop/config", "2"));
}

void PoliciesPageTest::saysWhatIsLostAndAppliesThePreset()
{
    KeyedConsole f;
    QVERIFY(f.start() && f.signIn());
    QVERIFY(f.write("/policies/prod",
                    R"({"name": "prod", "covers": "/app/prod-*", "approvals": 1, "emergency": ["olga"]})"));
    f.window().resize(1280, 720);
    f.window().open({pageId::policies});
    auto &page = *f.window().findChild<PoliciesPage *>();
    page.create();
    auto *dialog = openDialog<CreateDialog>(page);
    dialog->name().setText(u"orders"_s);
    fill(*dialog, "covers", "/app/prod-orders");
    fill(*dialog, "min_bake", "300");
    QTRY_VERIFY(showsText(*dialog, u"/app/prod-orders loses these rules of the policy “prod”: Each change needs 1"_s));
    QVERIFY(showsText(*dialog, u"olga may no longer"_s) && !showsText(*dialog, u"Floor"_s));
    QTRY_VERIFY(!showsText(*dialog, u"must be"_s));
    takePicture(*dialog, u"policy-weaker"_s);
    QVERIFY(click(*dialog, u"preset"_s));
    QTRY_VERIFY(!showsText(*dialog, u"loses"_s));
    dialog->findChild<QCheckBox *>(u"forbid_untested"_s)->click();
    fill(*dialog, "services", "/srv/prod-*, /srv/orders");
    fill(*dialog, "waves", "eu,us");
    QVERIFY(click(*dialog, u"create"_s));
    QTRY_VERIFY(!page.findChild<CreateDialog *>());
    const Policy stored = *Policy::parse(f.read("/policies/orders").body);
    QVERIFY(stored.approvals == 1 && stored.minBake == 300'000'000 && stored.autoRevert);
    QVERIFY(stored.forbidsUntested && stored.waves == "eu,us");
    QCOMPARE(stored.services, QByteArrayList({"/srv/orders", "/srv/prod-*"}));

    page.create(u"/srv/prod-*"_s);
    dialog = openDialog<CreateDialog>(page);
    dialog->name().setText(u"floor"_s);
    QVERIFY(!showsText(*dialog, u"Waves"_s) && click(*dialog, u"preset"_s) && click(*dialog, u"create"_s));
    QTRY_COMPARE(f.column("policies", 2).value(0), u"50% floor"_s);
    QTRY_COMPARE(page.findChild<QLineEdit *>(u"floor"_s)->text(), u"50%"_s);

    QTRY_VERIFY(!page.findChild<CreateDialog *>());
    fill(page, "restart_budget", "25%");
    QVERIFY(click(page, u"preset"_s) && click(page, u"save"_s) && PlanReview(page).send());
    QTRY_COMPARE(f.column("policies", 2).value(0), u"50% floor, budget 25%"_s);
    f.picture(u"policy-floor"_s);
    fill(page, "restart_budget", "");
    QVERIFY(click(page, u"save"_s) && PlanReview(page).text().contains(u"The restart budget is 25%."));
}

void PoliciesPageTest::findsTheSameLossesAsTheNode()
{
    KeyedConsole f;
    QVERIFY(f.start());
    const QList<QByteArrayList> rules{
        // With a strict value and a weak one
        {"services", R"(["/srv/prod-*"])", R"(["/srv/*"])"},
        {"approvals", "2", "1"},
        {"approvers", R"(["sso/ann"])", R"(["sso"])"},
        {"emergency", R"(["ann"])", R"(["ann", "bob"])"},
        {"min_bake", "60", "59.5"},
        {"max_first_step", "1", "2"},
        {"max_unavailable", R"("10%")", "2"},
        {"max_tolerate", "0", R"("1%")"},
        {"waves", R"("eu,us")", R"("us")"},
        {"metric", R"({"query": "up", "limit": 1})", R"({"query": "up", "limit": 2})"},
        {"forbid_untested", "true", "false"},
        {"auto_revert", "true", "false"},
        {"floor", R"("50%")", R"("0%")"},
        {"restart_budget", R"("25%")", R"("50%")"},
    };
    PolicySet stored;
    for (const QByteArrayList &rule : rules) {
        for (const int value : {1, 2, 1}) {
            const QByteArray covers = rule[0] == "floor" || rule[0] == "restart_budget" ? "/srv/*" : "/app/*";
            const QByteArray text
                = R"({"name": "p", "covers": ")" + covers + "\", \"" + rule[0] + "\": " + rule[value] + '}';
            const bool isLoss = PolicyTexts::losses(stored, {{"p"_ba, text}}).join(u' ').contains(u"loses");
            const auto response = RestClient(f.keyed.port()).put("/policies/p", text, adminField(f.key));
            QVERIFY2(isLoss == response.field("Nesoi-Warning").contains("loses") && (isLoss || value == 1),
                     text.constData());
            stored = stored.with({{"p"_ba, text}});
        }
    }
}

void PoliciesPageTest::onlyAnAdministratorChangesPolicies()
{
    KeyedConsole f;
    QVERIFY(f.start() && f.signIn(R"({"/": "write"})"));
    QVERIFY(f.write("/policies/prod", R"({"name": "prod", "covers": "/app/shop"})"));
    f.window().open(placeOf(*ResourcePath::parse("/policies/prod")));
    const auto &page = *f.window().findChild<PoliciesPage *>();
    const auto *covers = page.findChild<QLineEdit *>(u"covers"_s);
    QTRY_COMPARE(covers->text(), u"/app/shop"_s);
    QVERIFY(!covers->isEnabled() && !page.newAction()->isEnabled() && !page.deleteAction()->isEnabled());

    createToken(f.keyed.port(), f.key, "user", R"({"/app": "write"})");
    QTRY_VERIFY(showsText(page, u"permission to read /policies."_s));
}

QTEST_MAIN(PoliciesPageTest)

} // namespace tst_policiespage

#include "tst_policiespage.moc"
