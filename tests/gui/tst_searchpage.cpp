// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "applicationfiles.h"
#include "editing/places.h"
#include "editing/plan/bulkdialog.h"
#include "editor/diffview.h"
#include "manyresources.h"
#include "pages/search/searchpage.h"
#include "pagewindow.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QTreeWidget>

namespace tst_searchpage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// The page beside a node with two applications and a host that contain "db1.example", and an application without it.
struct Fixture : PageWindow {
    SearchPage *page = nullptr;

    [[nodiscard]] bool begin()
    {
        if (!start())
            return false;
        rest().put("/app/shop", applicationBody("shop", R"({"cache": 60, "db": "db1.example", "debug": false})"));
        rest().put("/app/mail", applicationBody("mail", R"({"db": "DB1.example:5432"})"));
        rest().put("/app/news", applicationBody("news"));
        rest().put("/srv/db/db1.example", hostBody("db1.example", R"(, "note": "db1.example")"));
        page = new SearchPage(context);
        show(page);
        return true;
    }
    [[nodiscard]] QListWidget &matches() const { return *page->findChild<QListWidget *>(u"matches"_s); }
    [[nodiscard]] bool waitForMatches(int count) const
    {
        return waitFor([&] {
            return matches().count() == count && page->findChild<QPushButton *>(u"search"_s)->text() == "&Search"_L1;
        });
    }
    [[nodiscard]] QLineEdit &field(const QString &name) const { return *page->findChild<QLineEdit *>(name); }
    /// Searches for a text and enters what replaces it.
    [[nodiscard]] BulkDialog *reviewReplacement(const QString &text, const QString &replacement, int count)
    {
        page->select(text);
        if (!waitForMatches(count))
            return nullptr;
        field(u"replacement"_s).setText(replacement);
        QTest::keyClick(&field(u"replacement"_s), Qt::Key_Return);
        return openDialog<BulkDialog>(*page);
    }
    [[nodiscard]] QByteArray text(const char *path) { return withoutTimes(rest().get(path)); }
};

/// Waits until the dialog can send the changes.
bool waitUntilRead(const BulkDialog &dialog)
{
    return waitFor([&] { return dialog.findChild<QPushButton *>(u"send"_s)->isEnabled(); });
}

QString summary(const BulkDialog &dialog)
{
    return dialog.findChild<QLabel *>(u"summary"_s)->text();
}

/// Returns the rows of the dialog: path and reason.
QStringList rows(const BulkDialog &dialog)
{
    const auto *list = dialog.findChild<QTreeWidget *>(u"items"_s);
    QStringList rows;
    for (int i = 0; i < list->topLevelItemCount(); ++i) {
        if (!list->topLevelItem(i)->isHidden())
            rows << list->topLevelItem(i)->text(0) + u": "_s + list->topLevelItem(i)->text(1);
    }
    return rows;
}

} // namespace

class SearchPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void showsTheLinesWithTheText();
    void searchesAPart();
    void opensAMatchAndReturns();
    void readsAllPartsOfALongSearch();
    void replacesATextEverywhereAndUndoesIt();
    void replacesOnlyWhatIsChosen();
    void doesNotOverwriteNewerChanges();
    void undoLeavesNewerChanges();
    void refusesInvalidResults();
    void replacesATextInFilesAndUndoesIt();
    void refusesToDamageFiles();
};

void SearchPageTest::showsTheLinesWithTheText()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    takePicture(fixture.window, u"search-empty"_s);
    QTest::keyClicks(QApplication::focusWidget(), u"db1.example"_s);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    QVERIFY(fixture.waitForMatches(3));
    QCOMPARE(fixture.matches().item(0)->text(), u"/app/mail"_s);
    QCOMPARE(fixture.matches().item(1)->text(), u"/app/shop"_s);
    QCOMPARE(fixture.matches().item(2)->text(), u"/srv/db/db1.example"_s);
    QCOMPARE(fixture.matches().item(1)->data(Qt::AccessibleTextRole).toString(),
             uR"(/app/shop, "db": "db1.example",)"_s);
    takePicture(fixture.window, u"search"_s);

    QVERIFY(click(*fixture.page, u"matchCase"_s));
    QVERIFY(fixture.waitForMatches(2));
    fixture.page->select(u"db2.example"_s);
    QVERIFY(fixture.waitForMatches(0));
    QVERIFY(waitFor([&] {
        return fixture.page->findChild<QLabel *>(u"title"_s)->text() == u"No resource contains “db2.example”"_s;
    }));
}

void SearchPageTest::searchesAPart()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.page->findChild<QComboBox *>(u"scope"_s)->setCurrentIndex(2);
    fixture.page->select(u"db1.example"_s);
    QVERIFY(fixture.waitForMatches(1));
    QCOMPARE(fixture.matches().item(0)->text(), u"/srv/db/db1.example"_s);
}

void SearchPageTest::opensAMatchAndReturns()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.page->select(u"db1.example"_s);
    QVERIFY(fixture.waitForMatches(3));
    QCOMPARE(fixture.visited.last(), (Place{pageId::search, u"db1.example"_s}));
    fixture.matches().setCurrentRow(1);
    QTest::keyClick(&fixture.matches(), Qt::Key_Return);
    QCOMPARE(fixture.opened, (QList<Place>{{pageId::applications, u"/app/shop"_s}}));

    fixture.page->select(u"db1.example"_s); // As the window does when the user goes back.
    fixture.page->setFocus();
    QVERIFY(fixture.matches().hasFocus());
    QCOMPARE(fixture.matches().currentRow(), 1);
}

void SearchPageTest::readsAllPartsOfALongSearch()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    constexpr int count = 450; // A response contains 250 resources.
    QVERIFY(putMany(fixture.node.port(), count, [](int number) {
        const QByteArray name = "many" + QByteArray::number(number);
        return TestResource{"/app/" + name, applicationBody(name, R"("needle")")};
    }));
    fixture.page->select(u"needle"_s);
    QVERIFY(fixture.waitForMatches(count));
}

void SearchPageTest::replacesATextEverywhereAndUndoesIt()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    const QByteArray shop = fixture.text("/app/shop");
    const QByteArray host = fixture.text("/srv/db/db1.example");
    BulkDialog *dialog = fixture.reviewReplacement(u"db1.example"_s, u"db2.example"_s, 3);
    QVERIFY(dialog);
    QVERIFY(waitUntilRead(*dialog));
    QVERIFY2(summary(*dialog).startsWith("3 "_L1), qPrintable(summary(*dialog)));
    QCOMPARE(dialog->diff().changeCount(), 1);
    takePicture(*dialog, u"search-replace"_s);
    QCOMPARE(fixture.text("/app/shop"), shop); // Nothing has been sent yet.
    QTest::keyClick(dialog, Qt::Key_Return);

    QVERIFY(waitFor([&] { return fixture.text("/app/shop") == QByteArray(shop).replace("db1", "db2"); }));
    QVERIFY(waitFor([&] { return button(fixture.window, u"Undo…"_s) != nullptr; }));
    QCOMPARE(fixture.text("/srv/db/db1.example"),
             QByteArray(host).replace(": \"db1.example\",\n  \"updated", ": \"db2.example\",\n  \"updated"));
    QVERIFY(fixture.text("/app/mail").contains("db2.example:5432"));
    QVERIFY(fixture.waitForMatches(1)); // The name of the host.
    takePicture(fixture.window, u"search-replaced"_s);

    QVERIFY(click(fixture.window, u"Undo…"_s));
    auto *undo = openDialog<BulkDialog>(*fixture.page);
    QVERIFY(undo);
    QVERIFY(waitUntilRead(*undo));
    takePicture(*undo, u"search-undo"_s);
    QTest::keyClick(undo, Qt::Key_Return);
    QVERIFY(fixture.waitForMatches(3));
    QCOMPARE(fixture.text("/app/shop"), shop);
    QCOMPARE(fixture.text("/srv/db/db1.example"), host);
    QVERIFY(fixture.text("/app/mail").contains("DB1.example:5432"));
}

void SearchPageTest::replacesOnlyWhatIsChosen()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.page->select(u"db1.example"_s);
    QVERIFY(fixture.waitForMatches(3));
    fixture.matches().item(0)->setSelected(true);
    fixture.matches().item(1)->setSelected(true);
    fixture.field(u"replacement"_s).setText(u"x"_s);
    QVERIFY(click(*fixture.page, u"replace"_s));
    auto *dialog = openDialog<BulkDialog>(*fixture.page);
    QVERIFY(dialog);
    QVERIFY(waitUntilRead(*dialog));
    QCOMPARE(rows(*dialog), (QStringList{u"/app/mail: "_s, u"/app/shop: "_s}));
    dialog->findChild<QTreeWidget *>(u"items"_s)->topLevelItem(0)->setCheckState(0, Qt::Unchecked);
    QVERIFY2(summary(*dialog).startsWith("1 "_L1), qPrintable(summary(*dialog)));
    QVERIFY(click(*dialog, u"send"_s));
    QVERIFY(waitFor([&] { return fixture.text("/app/shop").contains(R"("db": "x")"); }));
    QVERIFY(fixture.text("/app/mail").contains("DB1.example:5432"));
}

void SearchPageTest::doesNotOverwriteNewerChanges()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    BulkDialog *dialog = fixture.reviewReplacement(u"db1.example"_s, u"db2.example"_s, 3);
    QVERIFY(dialog);
    QVERIFY(waitUntilRead(*dialog));
    fixture.rest().put("/app/shop", applicationBody("shop", R"({"db": "db1.example", "new": true})"));
    QVERIFY(click(*dialog, u"send"_s));
    QVERIFY(waitFor([&] { return rows(*dialog).size() == 1; }));
    QCOMPARE(rows(*dialog), QStringList{u"/app/shop: Another user has just changed it."_s});
    takePicture(*dialog, u"search-conflict"_s);

    QVERIFY(click(*dialog, u"Review Again"_s));
    QVERIFY(waitFor([&] { return dialog->diff().changeCount() == 1; }));
    QVERIFY(waitUntilRead(*dialog));
    QVERIFY(click(*dialog, u"Send"_s));
    QVERIFY(waitFor([&] { return fixture.text("/app/shop").contains("db2.example"); }));
    QVERIFY(fixture.text("/app/shop").contains(R"("new": true)"));
}

void SearchPageTest::undoLeavesNewerChanges()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    BulkDialog *dialog = fixture.reviewReplacement(u"db1.example"_s, u"db2.example"_s, 3);
    QVERIFY(dialog);
    QVERIFY(waitUntilRead(*dialog));
    QVERIFY(click(*dialog, u"send"_s));
    QVERIFY(waitFor([&] { return button(fixture.window, u"Undo…"_s) != nullptr; }));
    fixture.rest().put("/app/shop", applicationBody("shop", R"("newer")"));
    // A heartbeat gives the host a new ETag, but is no change.
    fixture.rest().put("/srv/db/db1.example", fixture.rest().get("/srv/db/db1.example").body);
    QVERIFY(click(fixture.window, u"Undo…"_s));
    auto *undo = openDialog<BulkDialog>(*fixture.page);
    QVERIFY(undo);
    QVERIFY(waitUntilRead(*undo));
    QCOMPARE(rows(*undo),
             (QStringList{u"/app/shop: It has been changed since."_s, u"/app/mail: "_s, u"/srv/db/db1.example: "_s}));
    QVERIFY(click(*undo, u"send"_s));
    QVERIFY(waitFor([&] { return fixture.text("/srv/db/db1.example").contains(R"("note": "db1.example")"); }));
    QVERIFY(waitFor([&] { return fixture.text("/app/mail").contains("DB1.example:5432"); }));
    QVERIFY(fixture.text("/app/shop").contains("newer"));
}

void SearchPageTest::refusesInvalidResults()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/mail", applicationBody("mail", R"({"cache": 60})"));
    fixture.rest().put("/srv/db/db1.example", hostBody("db1.example", R"(, "ttl": 60)"));
    BulkDialog *dialog = fixture.reviewReplacement(u": 60"_s, u": \"x\""_s, 3);
    QVERIFY(dialog);
    QVERIFY(waitUntilRead(*dialog));
    QCOMPARE(rows(*dialog).size(), 3);
    QVERIFY2(rows(*dialog).first().startsWith("/srv/db/db1.example: "_L1) && rows(*dialog).first().contains("ttl"_L1),
             qPrintable(rows(*dialog).first()));
    QVERIFY(click(*dialog, u"cancel"_s));

    dialog = fixture.reviewReplacement(u"cache\":"_s, u"cache"_s, 2);
    QVERIFY(dialog);
    QVERIFY(waitFor([&] { return summary(*dialog).startsWith("0 "_L1); }));
    QVERIFY(!dialog->findChild<QPushButton *>(u"send"_s)->isEnabled());
}

void SearchPageTest::replacesATextInFilesAndUndoesIt()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/a", R"({"name": "a", "config": 1, "note": "old"})");
    fixture.rest().put("/app/a/config?format=yaml", yamlFile());
    fixture.rest().put("/app/b/config?format=text", fragileFile());
    fixture.rest().put("/app/c", applicationBody("c", R"({"z": "old", "a": 1.10})"));
    BulkDialog *dialog = fixture.reviewReplacement(u"old"_s, u"x\\y"_s, 3);
    QVERIFY(dialog && waitUntilRead(*dialog) && click(*dialog, u"send"_s));
    QVERIFY(fixture.waitForMatches(0));
    QCOMPARE(fixture.rest().get("/app/a/config").body, yamlFile().replace("Old", "x\\y").replace("old", "x\\y"));
    QVERIFY(fixture.text("/app/a").contains(R"("zone": "x\\y.example")"));
    QVERIFY(fixture.text("/app/a").contains(R"("note": "x\\y")"));
    QCOMPARE(fixture.rest().get("/app/b/config").body, fragileFile().replace("old", "x\\y"));
    QVERIFY(fixture.text("/app/c").simplified().contains(R"("z": "x\\y", "a": 1.10)"));

    QVERIFY(waitFor([&] { return button(fixture.window, u"Undo…"_s) != nullptr; }));
    QVERIFY(click(fixture.window, u"Undo…"_s));
    dialog = openDialog<BulkDialog>(*fixture.page);
    QVERIFY(dialog && waitUntilRead(*dialog) && click(*dialog, u"send"_s));
    QVERIFY(fixture.waitForMatches(3));
    QCOMPARE(fixture.rest().get("/app/a/config").body, yamlFile());
    QCOMPARE(fixture.rest().get("/app/b/config").body, fragileFile());
}

void SearchPageTest::refusesToDamageFiles()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    const auto refusal = [&fixture](const QString &text, const QString &replacement) {
        const BulkDialog *dialog = fixture.reviewReplacement(text, replacement, 1);
        if (!dialog || !waitFor([&] { return summary(*dialog).startsWith("0 "_L1); }))
            return QString();
        const QString row = rows(*dialog).first();
        return click(*dialog, u"cancel"_s) ? row : QString();
    };
    fixture.rest().put("/app/a/config?format=yaml", yamlFile());
    QVERIFY(refusal(u"nesoi_file"_s, u"x"_s).contains("does not contain"_L1));
    QVERIFY(refusal(u"\"rate\": 1"_s, u"\"rate\": 2"_s).contains("nesoi edit"_L1));
    QVERIFY(refusal(u"Old.example"_s, u"["_s).contains("line"_L1));
    fixture.rest().put("/app/a?restore=true", mismatchBody("a"));
    QVERIFY(refusal(u"zone"_s, u"area"_s).contains("nesoi edit"_L1));
}

QTEST_MAIN(SearchPageTest)

} // namespace tst_searchpage

#include "tst_searchpage.moc"
