// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "applicationfiles.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/fileexchange.h"
#include "editing/resource/renamedialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourcelist.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "pages/applications/applicationspage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "rejectingproxy.h"

#include <QAccessible>
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QScrollBar>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTreeView>
#include <QtTest>

namespace tst_applicationspage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

using Action = ResourceBrowser::Action;

/// The page in a window with a menu, and a node with applications.
struct Fixture : PageWindow {
    ApplicationsPage *page = nullptr;
    QMenuBar *menus = nullptr;

    [[nodiscard]] bool begin(const QByteArrayList &names)
    {
        if (!start())
            return false;
        for (const QByteArray &name : names)
            rest().put("/app/" + name, applicationBody(name, R"({"colour": "blue"})"));
        return open(names.size());
    }
    [[nodiscard]] bool open(qsizetype count)
    {
        page = new ApplicationsPage(context);
        menus = new QMenuBar(&window); // Shortcuts only work if their actions are in a menu.
        QMenu *menu = menus->addMenu(u"Menu"_s);
        const QList<PageEntry> entries = page->browser().entries();
        for (const PageEntry &entry : entries)
            menu->addAction(entry.action);
        show(page);
        return waitFor([&] { return view().model()->rowCount() == count; });
    }
    [[nodiscard]] QTreeView &view() const { return page->browser().list().view(); }
    [[nodiscard]] QLineEdit &filter() const { return *page->findChild<QLineEdit *>(u"applicationFilter"_s); }
    [[nodiscard]] QString count() const { return page->findChild<QLabel *>(u"applicationCount"_s)->text(); }
    [[nodiscard]] QStringList rows() const
    {
        QStringList names;
        for (int row = 0; row < view().model()->rowCount(); ++row)
            names << view().model()->index(row, 0).data().toString();
        return names;
    }
    void clickRow(int row, Qt::KeyboardModifiers modifiers = {}) const
    {
        const QRect place = view().visualRect(view().model()->index(row, 0));
        QTest::mouseClick(view().viewport(), Qt::LeftButton, modifiers, place.center());
    }
    [[nodiscard]] JsonEditor &config() const { return page->browser().editor().views().configuration()->json(); }
    [[nodiscard]] bool waitForShown(const QByteArray &name) const
    {
        return waitFor([&] {
            const auto &path = page->browser().editor().path();
            return path && path->name() == name && page->browser().editor().base();
        });
    }
    [[nodiscard]] QByteArrayList stored() { return namesIn(rest().get("/app")); }
};

} // namespace

class ApplicationsPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void showsTheSelectedApplication();
    void filtersWhileTyping();
    void keyboardMovesBetweenFilterListAndEditor();
    void emptyListExplainsWhatToDo();
    void tabMovesTheFocus();
    void firstKeyPressSelectsARow();
    void createsByKeyboard();
    void checksNamesWhileTyping();
    void reportsANameThatWasTakenMeanwhile();
    void duplicates();
    void renames();
    void deletesAfterConfirmation();
    void deletesMany();
    void partlyFailedDeletionReportsBothParts();
    void deleteKeyInTheEditorDeletesCharacters();
    void doesNotDeleteAVersionThatWasNotShown();
    void changesElsewhereKeepSelectionAndText();
    void historyRestoresTheSelection();
    void quicklyPassedResourcesAreNotInTheHistory();
    void marksEditedResources();
    void menusContainTheEditorActions();
    void exportsAndImports();
    void duplicatesFileAndValuesAsTheyAreStored();
};

void ApplicationsPageTest::showsTheSelectedApplication()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop", "till"}));
    QCOMPARE(f.rows(), (QStringList{u"dm"_s, u"shop"_s, u"till"_s}));
    QCOMPARE(f.count(), u"3 application(s)"_s);
    takePicture(f.window, u"applications-none-selected"_s);
    f.clickRow(1);
    QVERIFY(f.waitForShown("shop"));
    takePicture(f.window, u"applications"_s);
    QTest::keyClick(&f.view(), Qt::Key_Down);
    QVERIFY(f.waitForShown("till"));
    f.rest().put("/app/new", applicationBody("new"));
    QVERIFY(waitFor([&] { return f.rows().contains(u"new"_s); }));
    QVERIFY(f.waitForShown("till"));
}

void ApplicationsPageTest::filtersWhileTyping()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop-eu", "shop-us", "till"}));
    QTest::keySequence(&f.view(), QKeySequence::Find);
    QVERIFY(f.filter().hasFocus());
    QTest::keyClicks(&f.filter(), u"SHOP us"_s);
    QCOMPARE(f.rows(), QStringList{u"shop-us"_s});
    QCOMPARE(f.count(), u"1 of 4"_s);
    QTest::keyClicks(&f.filter(), u"x"_s);
    QVERIFY(button(f.window, u"applicationClearFilter"_s));
    takePicture(f.window, u"applications-no-match"_s);
    QVERIFY(click(f.window, u"applicationClearFilter"_s));
    QCOMPARE(f.rows().size(), 4);
    QVERIFY(f.filter().hasFocus());
}

void ApplicationsPageTest::keyboardMovesBetweenFilterListAndEditor()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop"}));
    f.page->browser().action(Action::Filter)->trigger();
    QTest::keyClicks(&f.filter(), u"sh"_s);
    QTest::keyClick(&f.filter(), Qt::Key_Down);
    QVERIFY(f.view().hasFocus());
    QVERIFY(f.waitForShown("shop"));
    QTest::keyClick(&f.view(), Qt::Key_Return);
    QVERIFY(f.page->browser().editor().isInText(QApplication::focusWidget()));
    // In the editor, Ctrl+F searches in the text, and F6 returns to the list.
    QTest::keySequence(QApplication::focusWidget(), QKeySequence::Find);
    QVERIFY(!f.filter().hasFocus());
    QVERIFY(f.page->browser().editor().isInText(QApplication::focusWidget()));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_F6);
    QVERIFY(f.view().hasFocus());
}

void ApplicationsPageTest::emptyListExplainsWhatToDo()
{
    Fixture f;
    QVERIFY(f.begin({}));
    QVERIFY(waitFor([&] { return button(f.window, u"applicationCreateFirst"_s) != nullptr; }));
    takePicture(f.window, u"applications-empty"_s);
    QVERIFY(click(f.window, u"applicationCreateFirst"_s));
    QVERIFY(openDialog<CreateDialog>(f.window));
}

void ApplicationsPageTest::tabMovesTheFocus()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("dm"));
    f.page->setFocus();
    QVERIFY(f.view().hasFocus());
    QTest::keyClick(&f.view(), Qt::Key_Backtab);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Backtab);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Backtab);
    QStringList passed;
    for (int i = 0; i < 5; ++i) {
        passed << QApplication::focusWidget()->objectName();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    }
    QCOMPARE(passed,
             (QStringList{u"applicationFilter"_s, u"applicationCreate"_s, u"applicationFailing"_s, u"applicationList"_s,
                          u"more"_s}));
    QVERIFY(qobject_cast<QTabBar *>(QApplication::focusWidget()));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    QVERIFY(f.config().pane().hasFocus());
}

void ApplicationsPageTest::firstKeyPressSelectsARow()
{
    Fixture f;
    QVERIFY(f.begin({"dm"}));
    f.page->setFocus();
    QVERIFY(!f.page->browser().editor().path());
    for (const Action one : {Action::Duplicate, Action::Rename, Action::Delete, Action::ShowRelated})
        QVERIFY(!f.page->browser().action(one)->isEnabled()); // No application is selected.
    QTest::keyClick(&f.view(), Qt::Key_Down);
    QVERIFY(f.waitForShown("dm"));
}

void ApplicationsPageTest::createsByKeyboard()
{
    Fixture f;
    QVERIFY(f.begin({"dm"}));
    QTest::keySequence(&f.view(), QKeySequence::New);
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QTest::keyClicks(dialog->findChild<QLineEdit *>(u"name"_s), u"shop"_s);
    takePicture(*dialog, u"create"_s);
    QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(f.waitForShown("shop"));
    QVERIFY(f.rest().get("/app/shop").body.contains("\"config\": {}"));
    QVERIFY(waitFor([&] { return f.view().currentIndex().data().toString() == u"shop"_s; }));
}

void ApplicationsPageTest::checksNamesWhileTyping()
{
    Fixture f;
    QVERIFY(f.begin({"dm"}));
    f.page->browser().action(Action::New)->trigger();
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    auto *name = dialog->findChild<QLineEdit *>(u"name"_s);
    QTest::keyClicks(name, u"d m"_s);
    QVERIFY(!dialog->name().problem().isEmpty());
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    takePicture(*dialog, u"create-bad-name"_s);
    name->clear();
    QTest::keyClicks(name, u"dm"_s);
    QVERIFY(dialog->name().problem().contains(u"dm"_s)); // The name is in use.
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    QTest::keyClicks(name, u"2"_s);
    QVERIFY(dialog->name().problem().isEmpty());
    QVERIFY(button(*dialog, u"create"_s)->isEnabled());
    // The content is checked, too.
    dialog->content().replaceText("{\"confg\": 1}");
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(dialog->isVisible());
    QVERIFY(dialog->content().message().contains(u"config"_s));
}

void ApplicationsPageTest::reportsANameThatWasTakenMeanwhile()
{
    Fixture f;
    QVERIFY(f.begin({"dm"}));
    f.page->browser().action(Action::New)->trigger();
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QTest::keyClicks(dialog->findChild<QLineEdit *>(u"name"_s), u"shop"_s);
    f.rest().put("/app/shop", applicationBody("shop", "\"theirs\"")); // The console has not received the event yet.
    QVERIFY(click(*dialog, u"create"_s));
    const auto *problem = dialog->findChild<QLabel *>(u"problem"_s);
    QVERIFY(waitFor([&] { return problem->text().contains(u"shop"_s); }));
    QVERIFY(f.rest().get("/app/shop").body.contains("theirs"));
}

void ApplicationsPageTest::duplicates()
{
    Fixture f;
    QVERIFY(f.begin({"dm"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("dm"));
    QTest::keyClick(&f.view(), Qt::Key_D, Qt::ControlModifier);
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QCOMPARE(dialog->name().text(), u"dm-2"_s);
    takePicture(*dialog, u"duplicate"_s);
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(f.waitForShown("dm-2"));
    QVERIFY(f.rest().get("/app/dm-2").body.contains("blue"));
}

void ApplicationsPageTest::renames()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("dm"));
    QTest::keyClick(&f.view(), Qt::Key_F2);
    RenameDialog *dialog = openDialog<RenameDialog>(f.window);
    QVERIFY(dialog);
    takePicture(*dialog, u"rename"_s);
    QTest::keyClicks(dialog->findChild<QLineEdit *>(u"name"_s), u"shop"_s);
    QVERIFY(!button(*dialog, u"rename"_s)->isEnabled());
    QTest::keyClicks(dialog->findChild<QLineEdit *>(u"name"_s), u"s"_s);
    QTest::keyClick(dialog, Qt::Key_Return);
    QVERIFY(PlanReview(f.window).send());
    QVERIFY(f.waitForShown("shops"));
    QVERIFY(waitFor([&] { return f.rows() == QStringList({u"shop"_s, u"shops"_s}); }));
    QCOMPARE(f.stored(), (QByteArrayList{"shop", "shops"}));
    QVERIFY(f.rest().get("/app/shops").body.contains("blue"));
}

void ApplicationsPageTest::deletesAfterConfirmation()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop", "till"}));
    f.rest().post("/app/shop/web-hooks", hookBody("watcher"));
    QVERIFY(waitFor([&] { return f.catalog.hooks().size() == 1; }));
    f.clickRow(1);
    QVERIFY(f.waitForShown("shop"));
    QTest::keyClick(&f.view(), Qt::Key_Delete);
    PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QVERIFY(review.text().contains(u"shop"_s));
    QVERIFY(review.text().contains(u"1 web-hook"_s));
    takePicture(review.dialog(), u"delete"_s);
    QTest::keyClick(&review.dialog(), Qt::Key_Return); // The default button is Cancel.
    QVERIFY(waitFor([&] { return f.window.findChildren<PlanDialog *>().isEmpty(); }));
    QCOMPARE(f.stored().size(), 3);

    f.window.activateWindow(); // Like a window manager.
    QVERIFY(waitFor([&] { return f.window.isActiveWindow(); }));
    QTest::keyClick(&f.view(), Qt::Key_Delete);
    review = PlanReview(f.window);
    QVERIFY(review.send());
    QVERIFY(waitFor([&] { return f.rows() == QStringList({u"dm"_s, u"till"_s}); }));
    QVERIFY(f.waitForBanner(u"shop was deleted"_s));
    QVERIFY(f.waitForShown("till")); // The next application is selected.
    QVERIFY(f.rest().get("/app/shop/web-hooks/watcher").status == 200);
}

void ApplicationsPageTest::deletesMany()
{
    QByteArrayList names;
    for (int i = 100; i < 150; ++i)
        names << "app-" + QByteArray::number(i);
    Fixture f;
    QVERIFY(f.begin(names));
    f.clickRow(0);
    QTest::keySequence(&f.view(), QKeySequence::SelectAll);
    f.clickRow(1, Qt::ControlModifier); // Deselects this one.
    QCOMPARE(f.page->browser().list().selected().size(), 49);
    takePicture(f.window, u"applications-many-selected"_s);
    QVERIFY(!f.page->browser().action(Action::Rename)->isEnabled());
    f.page->browser().action(Action::Delete)->trigger();
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QCOMPARE(review.rows().size(), 49);
    takePicture(review.dialog(), u"delete-many"_s);
    QVERIFY(review.send());
    QVERIFY(waitFor([&] { return f.rows() == QStringList{u"app-101"_s}; }));
    QCOMPARE(f.stored(), QByteArrayList{"app-101"});
    QVERIFY(f.waitForShown("app-101"));
}

void ApplicationsPageTest::partlyFailedDeletionReportsBothParts()
{
    Fixture f;
    QVERIFY(f.start());
    RejectingProxy proxy(f.node.port(), {"POST /batch", "DELETE /app/b"}, "403 Forbidden");
    proxy.showPage();
    f.client.connectTo({{u"127.0.0.1"_s, proxy.port()}});
    for (const QByteArray name : {"a", "b", "c"})
        f.rest().put("/app/" + name, applicationBody(name, R"({"colour": "blue"})"));
    QVERIFY(f.waitUntilRead());
    QVERIFY(f.open(3));
    f.clickRow(0);
    QVERIFY(f.waitForShown("a"));
    f.page->browser().editor().json().replaceText("{}"); // An unsent change of a resource that is then deleted.
    QTest::keySequence(&f.view(), QKeySequence::SelectAll);
    f.page->browser().action(Action::Delete)->trigger();
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QVERIFY(review.sendAndFail());
    QCOMPARE(review.rows().size(), 1);
    QVERIFY(review.rows().first().startsWith(u"/app/b: ") && review.rows().first().contains(u"(status 403)"));
    review.cancel();
    QVERIFY(f.waitForBanner(u"2 resource(s) deleted"_s));
    QCOMPARE(f.stored(), QByteArrayList{"b"});
    QVERIFY(f.drafts.isEmpty());
}

void ApplicationsPageTest::deleteKeyInTheEditorDeletesCharacters()
{
    Fixture f;
    QVERIFY(f.begin({"dm"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("dm"));
    CodePane &pane = f.config().pane();
    pane.setFocus();
    pane.goTo(f.config().text().indexOf("blue"));
    QTest::keyClick(&pane, Qt::Key_Delete);
    QVERIFY(f.page->browser().editor().document().contains("\"lue\""));
    QVERIFY(f.window.findChildren<PlanDialog *>().isEmpty());
}

void ApplicationsPageTest::doesNotDeleteAVersionThatWasNotShown()
{
    Fixture f;
    QVERIFY(f.begin({"dm"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("dm"));
    f.page->browser().action(Action::Delete)->trigger();
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    f.rest().put("/app/dm", applicationBody("dm", "\"theirs\"")); // Another user changes it while the dialog is open.
    QVERIFY(review.sendAndFail());
    QCOMPARE(f.stored(), QByteArrayList{"dm"});
}

void ApplicationsPageTest::changesElsewhereKeepSelectionAndText()
{
    Fixture f;
    QVERIFY(f.begin({"b", "d"}));
    f.clickRow(1);
    QVERIFY(f.waitForShown("d"));
    for (const QByteArray name : {"a", "c", "e"})
        f.rest().put("/app/" + name, applicationBody(name));
    f.rest().remove("/app/b");
    QVERIFY(waitFor([&] { return f.rows() == QStringList({u"a"_s, u"c"_s, u"d"_s, u"e"_s}); }));
    QCOMPARE(f.page->browser().list().selected().first().name().toByteArray(), "d"_ba);
    // If another user deletes the selected application, its text stays and a banner reports it.
    f.rest().remove("/app/d");
    QVERIFY(f.waitForBanner(u"This resource was deleted elsewhere"_s));
    QVERIFY(f.page->browser().editor().json().text().contains("blue"));
}

void ApplicationsPageTest::historyRestoresTheSelection()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop"}));
    f.clickRow(1);
    QVERIFY(f.waitForShown("shop"));
    QVERIFY(waitFor([&] { return !f.visited.isEmpty(); }));
    QCOMPARE(f.visited.last(), (Place{pageId::applications, u"/app/shop"_s}));
    f.filter().setText(u"shop"_s);
    f.page->select(u"/app/dm"_s); // Also works if the filter hides it.
    QVERIFY(f.waitForShown("dm"));
    QCOMPARE(f.page->browser().list().selected().first().name().toByteArray(), "dm"_ba);
    f.page->browser().action(Action::ShowRelated)->trigger();
    QCOMPARE(f.opened.value(0), (Place{pageId::webHooks, u"/app/dm/web-hooks"_s}));
}

void ApplicationsPageTest::quicklyPassedResourcesAreNotInTheHistory()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop"}));
    f.clickRow(0);
    f.page->hide(); // As if the window showed another page.
    ApplicationsPage *hidden = f.page;
    QVERIFY(f.open(2));
    QTRY_VERIFY(f.page->isVisible());
    f.clickRow(1); // This visit begins later, so it also counts later.
    QVERIFY(waitFor([&] { return !f.visited.isEmpty(); }));
    const Place shop{pageId::applications, u"/app/shop"_s};
    QCOMPARE(f.visited, QList{shop});
    f.page = hidden;
    f.page->show();
    f.clickRow(1);
    QVERIFY(waitFor([&] { return f.visited == QList{shop, shop}; }));
}

void ApplicationsPageTest::marksEditedResources()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("dm"));
    CodePane &pane = f.config().pane();
    pane.select({f.config().text().indexOf("blue"), 4});
    QTest::keyClicks(&pane, u"green"_s);
    f.clickRow(1);
    QVERIFY(f.waitForShown("shop"));
    takePicture(f.window, u"applications-draft"_s);
    const auto spoken = [&](int row) {
        QAccessibleInterface *list = QAccessible::queryAccessibleInterface(&f.view());
        return list->tableInterface()->cellAt(row, 0)->text(QAccessible::Name);
    };
    QCOMPARE(spoken(0), u"dm, edited"_s);
    QCOMPARE(spoken(1), u"shop"_s);
    f.clickRow(0);
    QVERIFY(f.waitForShown("dm"));
    QVERIFY(waitFor([&] { return f.page->browser().editor().isEdited(); }));
    QVERIFY(f.page->browser().editor().json().text().contains("green"));
}

void ApplicationsPageTest::menusContainTheEditorActions()
{
    Fixture f;
    QVERIFY(f.begin({"dm"}));
    using Text = JsonEditor::Action;
    const QList<QAction *> offered = f.menus->actions().first()->menu()->actions();
    for (const Text one : {Text::Format, Text::FindNext, Text::GoToLine, Text::GoToError})
        QVERIFY(offered.contains(f.page->browser().editor().json().action(one)));
}

void ApplicationsPageTest::exportsAndImports()
{
    Fixture f;
    QVERIFY(f.begin({"dm", "shop", "till"}));
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"applications.json"_s);
    f.page->browser().files().exportTo(file,
                                       {*ResourcePath::fromRecordText("/app/dm"),
                                        *ResourcePath::fromRecordText("/app/shop"),
                                        *ResourcePath::fromRecordText("/app/till")});
    QVERIFY(f.waitForBanner(u"3 resource(s) were exported"_s));
    f.rest().remove("/app/dm");
    f.rest().put("/app/shop", applicationBody("shop", "\"changed\""));

    f.page->browser().files().importFrom(file);
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QCOMPARE(review.rows().size(), 2);
    QVERIFY(f.rest().get("/app/shop").body.contains("changed")); // The review has changed nothing.
    QVERIFY(review.send());
    QCOMPARE(f.stored(), (QByteArrayList{"dm", "shop", "till"}));
    QVERIFY(f.rest().get("/app/shop").body.contains("blue"));
}

void ApplicationsPageTest::duplicatesFileAndValuesAsTheyAreStored()
{
    Fixture f;
    QVERIFY(f.begin({"dm"}));
    QByteArray original = withoutTimes(f.rest().put("/app/dm?restore=true", mismatchBody("dm")));
    f.clickRow(0);
    QVERIFY(f.waitForShown("dm"));
    JsonEditor &json = f.page->browser().editor().json();
    QVERIFY(waitFor([&] { return json.text().contains("2.50"); }));
    json.replaceText(json.text().replace("2.50", "3"));
    QTest::keyClick(&f.view(), Qt::Key_D, Qt::ControlModifier);
    QVERIFY(!f.window.findChild<CreateDialog *>());
    QVERIFY(json.message().contains("values in the application's file"_L1));

    f.page->browser().editor().discard();
    f.view().setFocus();
    QTest::keyClick(&f.view(), Qt::Key_D, Qt::ControlModifier);
    const CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog && click(*dialog, u"create"_s));
    QVERIFY(f.waitForShown("dm-2"));
    QCOMPARE(withoutTimes(f.rest().get("/app/dm-2")), original.replace("\"dm\"", "\"dm-2\""));
}

QTEST_MAIN(ApplicationsPageTest)

} // namespace tst_applicationspage

#include "tst_applicationspage.moc"
