// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/plan.h"
#include "editing/resource/importplan.h"
#include "editor/diffview.h"
#include "editor/pane/codepane.h"
#include "pages/changes/changespage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "shell/banner/bannerstack.h"

#include <QtTest>

namespace tst_safeguards
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// The page "Changes" after /app/old has become /app/new. Only the schema says that its pin is a secret.
struct Fixture : PageWindow {
    ChangesPage *page = nullptr;

    [[nodiscard]] bool begin()
    {
        if (!start())
            return false;
        rest().put("/app/old/config?format=yaml", "pin: hunter2\npool: 30\n");
        rest().put("/app/old/schema", R"({"properties": {"pin": {"writeOnly": true}}})");
        page = new ChangesPage(context);
        show(page);
        review(PlanTarget::of(context), renamePlan(*ResourcePath::parse("/app/old"), *ResourcePath::parse("/app/new")),
               window);
        return PlanReview(window).send() && waitFor([this] { return page->versions().rows().rowCount() == 6; });
    }
};

QString textOfPanes(const QWidget &within)
{
    QString text;
    for (const CodePane *pane : within.findChildren<CodePane *>())
        text += pane->text();
    return text;
}

} // namespace

/// Tests that secrets stay masked and data is not lost silently after a rename or an edit of an export, with a real
/// node.
class SafeguardsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theHistoryOfTheOldNameMasksSecrets();
    void undoKeepsTheOnlyCopy();
    void importWarnsIfValuesDisagreeWithTheFile();
    void aSchemaThatIsLeftOutStillMasks();
};

void SafeguardsTest::theHistoryOfTheOldNameMasksSecrets()
{
    Fixture f;
    QVERIFY(f.begin());
    const VersionList &versions = f.page->versions();
    versions.selectionModel()->select(versions.rows().index(1, 0),
                                      QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    QCOMPARE(versions.selectedVersions().first().path.text(), "/app/old");
    QVERIFY(waitFor([&] { return textOfPanes(f.page->diff()).contains("pool: 30"_L1); }));
    QVERIFY(!textOfPanes(f.page->diff()).contains("hunter2"_L1));
    for (const QString &action : {u"restore"_s, u"undoChanges"_s}) {
        QVERIFY(click(*f.page, action));
        const PlanReview review(f.window);
        QVERIFY(review.isOpen());
        QVERIFY(textOfPanes(review.dialog()).contains("pin: ***"_L1));
        review.cancel();
    }
}

void SafeguardsTest::undoKeepsTheOnlyCopy()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/old", applicationBody("old", "\"of another user\""));
    QVERIFY(waitFor([&] { return click(*f.banners, u"Undo…"_s); }));
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QCOMPARE(review.rows().filter(u"This resource has been changed in the meantime."_s).size(), 1);
    QVERIFY(!review.canSend());
}

void SafeguardsTest::importWarnsIfValuesDisagreeWithTheFile()
{
    Fixture f;
    QVERIFY(f.begin());
    const QByteArray stored = f.rest().get("/app/new").body;
    QVERIFY(f.rest().put("/app/new/config", "pool: 1\n").status == 200);
    for (const QByteArray pool : {"pool: 30", "pool: 40"}) {
        ExportDocument document;
        document.resources.emplace("/app/new", QByteArray(stored).replace("pool: 30", pool));
        review(PlanTarget::of(f.context), ImportPlan::of(document), f.window);
        const PlanReview review(f.window);
        QVERIFY(review.canSend());
        QCOMPARE(review.text().contains("does not match the file"_L1), pool == "pool: 40");
        review.cancel();
    }
}

void SafeguardsTest::aSchemaThatIsLeftOutStillMasks()
{
    Fixture f;
    QVERIFY(f.begin());
    const ExportDocument document{.resources = {{"/app/a", applicationBody("a")},
                                                {"/app/b", applicationBody("b", R"({"pin": "hunter2", "pool": 30})")},
                                                {"/app/b/schema", f.rest().get("/app/new/schema").body}}};
    review(PlanTarget::of(f.context), ImportPlan::of(document), f.window);
    const PlanReview review(f.window);
    QVERIFY(review.toggle(u"/app/b/schema"_s) && review.select(u"/app/b"_s));
    QVERIFY(textOfPanes(review.dialog()).contains(R"("pin": "***")"_L1));
}

QTEST_MAIN(SafeguardsTest)

} // namespace tst_safeguards

#include "tst_safeguards.moc"
