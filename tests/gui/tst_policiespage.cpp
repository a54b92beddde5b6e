// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "keyedconsole.h"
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
    QVERIFY(click(page, u"save"_s) && PlanReview(page).send());
    QTRY_COMPARE(f.column("policies", 2), QStringList{u"1"_s});
    QVERIFY(!stored().metric && stored().maxFirstStep);

    page.deleteAction()->trigger();
    const PlanReview review(page);
    QVERIFY(review.text().contains(u"Delete the policy prod?") && review.send());
    QTRY_VERIFY(showsText(page, u"no policies yet"_s));
    QVERIFY(f.write("/app/prod-shop/config", "2"));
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
