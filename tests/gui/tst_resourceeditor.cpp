// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "applicationfiles.h"
#include "editing/form/documenteditor.h"
#include "editing/resource/mergedialog.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/unsavedguard.h"
#include "editor/diffview.h"
#include "editor/jsoneditor.h"
#include "editor/mergeview.h"
#include "editor/pane/codepane.h"
#include "editor/text/jsontext.h"
#include "needs.h"
#include "pagewindow.h"
#include "planreview.h"
#include "reservedport.h"

#include <QClipboard>
#include <QLabel>
#include <QMessageBox>
#include <QProcess>
#include <QSignalSpy>
#include <QtTest>

namespace tst_resourceeditor
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const ResourcePath shop = *ResourcePath::applications().member("shop");
const ResourcePath other = *ResourcePath::applications().member("other");

/// An editor that shows the whole document of the application "shop" of a real node. There is also an application
/// "other".
struct Fixture : PageWindow {
    ResourceEditor *editor = nullptr;

    [[nodiscard]] bool begin()
    {
        if (!start())
            return false;
        rest().put("/app/shop", applicationBody("shop", R"({"colour": "blue", "size": 1})"));
        rest().put("/app/other", applicationBody("other"));
        editor = new ResourceEditor(context);
        show(editor);
        editor->open(shop);
        editor->showTab(&editor->json());
        return waitFor([this] { return editor->base().has_value(); });
    }
    /// Changes the colour to green. Then another user stores this configuration, and the editor says so.
    [[nodiscard]] bool beginWithConflict(const QByteArray &theirs)
    {
        if (!begin())
            return false;
        replaceWord("blue", u"green"_s);
        rest().put("/app/shop", applicationBody("shop", theirs));
        return waitForBanner(u"This resource was changed elsewhere while you were editing it"_s);
    }
    /// Writes a resource or its file as another user, and opens the resource.
    [[nodiscard]] bool putAndOpen(const QByteArray &path, const QByteArray &suffix, const QByteArray &body)
    {
        editor->close();
        if (rest().put(path + suffix, body).status >= 300)
            return false;
        editor->open(*ResourcePath::fromRecordText(path));
        return waitFor([this] { return editor->base().has_value(); });
    }
    void setMember(QByteArrayView name, const QByteArray &value) const
    {
        editor->json().apply(editMember(text(), name, value));
    }
    [[nodiscard]] QByteArray text() const { return editor->json().text(); }
    [[nodiscard]] QByteArray stored(const QByteArray &path = "/app/shop") { return rest().get(path).body; }
    /// Replaces a word by the keyboard, as a user would.
    void replaceWord(const QByteArray &word, const QString &replacement) const
    {
        const qsizetype at = text().indexOf(word);
        QVERIFY(at >= 0);
        editor->json().pane().select({at, word.size()});
        editor->json().pane().setFocus();
        QTest::keyClicks(&editor->json().pane(), replacement);
    }
    [[nodiscard]] QString label(const QString &name) const { return editor->findChild<QLabel *>(name)->text(); }
    [[nodiscard]] bool waitUntilClean() const
    {
        return waitFor([this] { return !editor->isEdited() && drafts.isEmpty(); });
    }
};

/// Waits for the dialog with the difference and confirms it.
bool sendReviewed(const QWidget &within)
{
    return PlanReview(within).send() && waitFor([&within] { return within.findChildren<PlanDialog *>().isEmpty(); });
}

bool saveAndWait(const Fixture &f)
{
    f.editor->save();
    return sendReviewed(f.window) && f.waitUntilClean();
}

} // namespace

class ResourceEditorTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void hidesMembersThatNodesAdd();
    void reviewsAChangeBeforeSending();
    void reviewClosesIfAnotherResourceIsShown();
    void doesNotSendInvalidTexts();
    void marksProblemsThatANodeReports();
    void doesNotSendUnchangedContent();
    void showsChangesElsewhere();
    void changesElsewhereKeepEdits();
    void takingTheirsCanBeUndone();
    void mergesConflicts();
    void mergesConflictsThatAreFoundWhileSending();
    void rewritingTheSameContentIsNoConflict();
    void recreatesADeletedResource();
    void keepsDraftsWhileAnotherResourceIsShown();
    void discardingCanBeUndone();
    void keepsTheTextWhileOffline();
    void saysThatSavingHasFailedUntilTheTextIsStored();
    void hostsAndHooks();
    void copiesPathAndCurlCommands();
    void closingTheWindowAsksForConfirmation();
    void showsThatAResourceDoesNotExist();
    void aNewOrderIsAChangeOnlyInApplications();
    void mergingKeepsOrderAndSpelling();
    void valuesChangeOnlyWithTheirFile();
    void editingKeepsEachCharacterOfAFile();
    void curlCommandWritesALargeFile();
    void keepsAStoredMismatch();
    void membersOfTheUserHaveNoRules();
};

void ResourceEditorTest::hidesMembersThatNodesAdd()
{
    Fixture f;
    QVERIFY(f.begin());
    QVERIFY(f.text().contains("\"colour\": \"blue\""));
    QVERIFY(!f.text().contains("updated_at"));
    QCOMPARE(f.label(u"resourceName"_s), u"shop"_s);
    QCOMPARE(f.label(u"path"_s), u"/app/shop"_s);
    QVERIFY(f.label(u"updated"_s).startsWith(u"Updated"_s));
    QVERIFY(!f.editor->findChild<QLabel *>(u"updated"_s)->toolTip().isEmpty());
    QTRY_COMPARE(f.label(u"author"_s), u"Changed by 127.0.0.1"_s);
    QVERIFY(!f.editor->isEdited());
    QVERIFY(!f.editor->action(ResourceEditor::Action::Save)->isEnabled());
    takePicture(f.window, u"editor"_s);
}

void ResourceEditorTest::reviewsAChangeBeforeSending()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("blue", u"green"_s);
    QVERIFY(f.editor->isEdited());
    QVERIFY(f.drafts.contains(shop));
    QCOMPARE(f.label(u"remark"_s), u"Edited"_s);
    takePicture(f.window, u"editor-edited"_s);

    f.editor->action(ResourceEditor::Action::Save)->trigger();
    PlanDialog *dialog = openDialog<PlanDialog>(f.window);
    QVERIFY(dialog);
    QVERIFY(PlanReview(f.window).canSend());
    QCOMPARE(dialog->findChild<DiffView *>()->changeCount(), 1);
    QTest::keyClick(dialog, Qt::Key_Escape);
    QVERIFY(f.editor->isEdited()); // The user continues to edit.
    QVERIFY(f.stored().contains("blue"));

    QVERIFY(waitFor([&] { return f.window.findChildren<PlanDialog *>().isEmpty(); }));
    QVERIFY(click(f.window, u"save"_s));
    QVERIFY(sendReviewed(f.window));
    QVERIFY(f.waitUntilClean());
    QVERIFY(f.stored().contains("green"));
    QVERIFY(f.waitForBanner(u"/app/shop was saved"_s));
    QCOMPARE(f.label(u"remark"_s), QString());
    QVERIFY(!f.editor->base()->etag.isEmpty());
}

void ResourceEditorTest::reviewClosesIfAnotherResourceIsShown()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("blue", u"green"_s);
    f.editor->save();
    QVERIFY(openDialog<PlanDialog>(f.window));
    f.editor->close(); // The page does this after a deletion.
    QVERIFY(waitFor([&] { return f.window.findChildren<PlanDialog *>().isEmpty(); }));
    QVERIFY(f.stored().contains("blue"));
}

void ResourceEditorTest::doesNotSendInvalidTexts()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("\"config\"", u"\"confg\""_s);
    f.editor->save();
    QVERIFY(f.window.findChildren<PlanDialog *>().isEmpty());
    QVERIFY(f.editor->json().message().contains(u"config"_s));
    QVERIFY(f.stored().contains("\"config\""));
}

void ResourceEditorTest::marksProblemsThatANodeReports()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("blue", u"green"_s);
    // Without its own checks, the console sends a text that the node refuses.
    f.replaceWord("\"shop\"", u"\"shoq\""_s);
    f.editor->json().setCheck({});
    f.editor->save();
    QVERIFY(sendReviewed(f.window));
    QVERIFY(f.waitForBanner(u"Your changes were not saved"_s));
    QVERIFY(f.editor->json().message().contains(u"name"_s));
    QVERIFY(f.editor->isEdited());
    takePicture(f.window, u"editor-refused"_s);
}

void ResourceEditorTest::doesNotSendUnchangedContent()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("\"blue\"", u"   \"blue\""_s);
    QVERIFY(f.editor->isEdited());
    f.editor->save();
    QVERIFY(!f.editor->isEdited());
    QVERIFY(f.window.findChildren<PlanDialog *>().isEmpty());
}

void ResourceEditorTest::showsChangesElsewhere()
{
    Fixture f;
    QVERIFY(f.begin());
    QByteArray config = "[0";
    for (int i = 1; i < 300; ++i)
        config += ", " + QByteArray::number(i);
    f.rest().put("/app/shop", applicationBody("shop", config + ']'));
    QVERIFY(waitFor([&] { return f.text().contains("299"); }));
    CodePane &pane = f.editor->json().pane();
    pane.setCursorPosition(150, 3);
    pane.setFirstVisibleLine(140);
    f.rest().put("/app/shop", applicationBody("shop", config + ", 300]"));
    QVERIFY(waitFor([&] { return f.text().contains("300"); }));
    QCOMPARE(pane.firstVisibleLine(), 140);
    int line = 0;
    int column = 0;
    pane.getCursorPosition(&line, &column);
    QCOMPARE(line, 150);
    QVERIFY(!f.editor->isEdited());
}

void ResourceEditorTest::changesElsewhereKeepEdits()
{
    Fixture f;
    QVERIFY(f.beginWithConflict(R"({"colour": "red", "size": 1})"));
    QVERIFY(f.text().contains("green"));
    QVERIFY(waitFor([&] {
        return std::ranges::any_of(f.editor->findChildren<QLabel *>(),
                                   [](const QLabel *label) { return label->text().contains("by 127.0.0.1"_L1); });
    }));
    takePicture(f.window, u"editor-changed"_s);

    QVERIFY(click(f.window, u"Show what changed"_s));
    Dialog *dialog = openDialog<Dialog>(f.window);
    QVERIFY(dialog);
    QCOMPARE(dialog->findChild<DiffView *>()->changeCount(), 1);
    takePicture(*dialog, u"changed-elsewhere"_s);
    QTest::keyClick(dialog, Qt::Key_Escape);

    // The other user has now made the same change, so there is no difference left.
    f.rest().put("/app/shop", applicationBody("shop", R"({"colour": "green", "size": 1})"));
    QVERIFY(f.waitUntilClean());
    QVERIFY(f.bannerTexts().isEmpty());
}

void ResourceEditorTest::takingTheirsCanBeUndone()
{
    Fixture f;
    QVERIFY(f.beginWithConflict(R"({"colour": "red", "size": 1})"));
    QVERIFY(click(f.window, u"Take theirs"_s));
    QVERIFY(f.text().contains("red"));
    QVERIFY(!f.editor->isEdited());
    QVERIFY(f.drafts.isEmpty());
    QTest::keySequence(&f.editor->json().pane(), QKeySequence::Undo);
    QVERIFY(f.text().contains("green")); // The user can restore the discarded text.
    QVERIFY(f.editor->isEdited());
}

void ResourceEditorTest::mergesConflicts()
{
    Fixture f;
    QVERIFY(f.beginWithConflict(R"({"colour": "red", "size": 2})"));
    f.editor->save();
    MergeDialog *dialog = openDialog<MergeDialog>(f.window);
    QVERIFY(dialog);
    QCOMPARE(dialog->view().conflictCount(), 1);
    takePicture(*dialog, u"merge"_s);
    dialog->view().resolve(MergeView::Choice::Mine);
    QVERIFY(waitFor([&] { return dialog->view().canSave(); }));
    dialog->view().save();
    QVERIFY(sendReviewed(f.window));
    QVERIFY(f.waitUntilClean());
    QVERIFY(waitFor([&] { return f.stored().contains("green"); }));
    QVERIFY(f.stored().contains("\"size\": 2")); // The change of the other user is kept.
    QVERIFY(!f.bannerTexts().contains(u"This resource was changed elsewhere while you were editing it"_s));
}

void ResourceEditorTest::mergesConflictsThatAreFoundWhileSending()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("blue", u"green"_s);
    f.editor->save();
    QVERIFY(openDialog<PlanDialog>(f.window));
    // The resource changes after the user has seen the difference, but before the text is sent.
    f.rest().put("/app/shop", applicationBody("shop", R"({"colour": "red", "size": 1})"));
    QVERIFY(sendReviewed(f.window));
    MergeDialog *dialog = openDialog<MergeDialog>(f.window);
    QVERIFY(dialog);
    QVERIFY(f.stored().contains("red")); // The other user's change was not overwritten.
    dialog->view().resolve(MergeView::Choice::Theirs);
    QVERIFY(waitFor([&] { return dialog->view().canSave(); }));
    dialog->view().save();
    QVERIFY(f.waitUntilClean());
    QVERIFY(f.text().contains("red"));
}

void ResourceEditorTest::rewritingTheSameContentIsNoConflict()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/srv/web/host1", hostBody("host1", ", \"ttl\": 60"));
    const ResourcePath host = *ResourcePath::fromRecordText("/srv/web/host1");
    f.editor->open(host);
    QVERIFY(waitFor([&] { return f.editor->path() == host && f.editor->base(); }));
    f.replaceWord("60", u"90"_s);
    for (int i = 0; i < 3; ++i)
        f.rest().put("/srv/web/host1", hostBody("host1", ", \"ttl\": 60")); // The host refreshes itself.
    f.editor->save();
    QVERIFY(sendReviewed(f.window));
    QVERIFY(f.waitUntilClean());
    QVERIFY(f.window.findChildren<MergeDialog *>().isEmpty());
    QVERIFY(f.stored("/srv/web/host1").contains("90"));
}

void ResourceEditorTest::recreatesADeletedResource()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().remove("/app/shop");
    QVERIFY(f.waitForBanner(u"This resource was deleted elsewhere"_s));
    QVERIFY(f.text().contains("blue"));
    takePicture(f.window, u"editor-gone"_s);
    QVERIFY(click(f.window, u"Create again…"_s));
    QVERIFY(sendReviewed(f.window));
    QVERIFY(waitFor([&] { return f.stored().contains("blue"); }));
    QVERIFY(waitFor([&] { return !f.bannerTexts().contains(u"This resource was deleted elsewhere"_s); }));
}

void ResourceEditorTest::keepsDraftsWhileAnotherResourceIsShown()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("blue", u"green"_s);
    f.editor->open(other);
    QVERIFY(waitFor([&] { return f.editor->base() && f.text().contains("other"); }));
    QVERIFY(!f.editor->isEdited());
    QVERIFY(f.drafts.contains(shop));
    f.rest().put("/app/shop", applicationBody("shop", R"({"colour": "blue", "size": 2})"));

    f.editor->open(shop);
    QVERIFY(waitFor([&] { return f.editor->isEdited(); }));
    QVERIFY(f.text().contains("green"));
    // The resource was changed while the draft was not shown.
    QVERIFY(f.waitForBanner(u"This resource was changed elsewhere while you were editing it"_s));
    QTest::keySequence(&f.editor->json().pane(), QKeySequence::Undo);
    QVERIFY(f.text().contains("blue"));
}

void ResourceEditorTest::discardingCanBeUndone()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("blue", u"green"_s);
    QVERIFY(click(f.window, u"discard"_s));
    QVERIFY(f.text().contains("blue"));
    QVERIFY(!f.editor->isEdited());
    QTest::keySequence(&f.editor->json().pane(), QKeySequence::Undo);
    QVERIFY(f.text().contains("green"));
    QVERIFY(f.drafts.contains(shop));
}

void ResourceEditorTest::keepsTheTextWhileOffline()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("blue", u"green"_s);
    const quint16 port = f.node.port();
    f.editor->save();
    QVERIFY(PlanReview(f.window).canSend());
    f.node.kill();
    const ReservedPort reserved(port);
    QVERIFY(sendReviewed(f.window));
    QVERIFY(waitFor([&] {
        const QStringList texts = f.bannerTexts();
        return texts.contains(u"Your changes were not saved"_s)
            || texts.contains(u"It is not known whether your changes were saved"_s);
    }));
    QVERIFY(f.text().contains("green"));
    takePicture(f.window, u"editor-unreached"_s);

    QVERIFY(waitFor([&] { return !f.client.isOnline(); })); // Otherwise it ends the next request when it finds out.
    QVERIFY(f.node.start({u"--port"_s, QString::number(port)}));
    QVERIFY(waitFor([&] { return f.client.isOnline(); }));
    f.editor->save();
    QVERIFY(sendReviewed(f.window));
    QVERIFY(f.waitUntilClean());
    RestClient rest(f.node.port());
    QVERIFY(rest.get("/app/shop").body.contains("green"));
}

void ResourceEditorTest::saysThatSavingHasFailedUntilTheTextIsStored()
{
    Fixture f;
    QVERIFY(f.begin());
    f.replaceWord("blue", u"green"_s);
    const quint16 port = f.node.port();
    f.editor->save();
    QVERIFY(PlanReview(f.window).canSend());
    f.node.kill();
    const ReservedPort reserved(port);
    QVERIFY(sendReviewed(f.window));
    const auto showsFailure = [&f] { return !f.bannerTexts().filter(u" saved"_s).isEmpty(); };
    QVERIFY(waitFor([&] { return showsFailure() && !f.client.isOnline(); }));

    // In a cluster, the console is back within milliseconds. The user must still learn what has happened.
    const QSignalSpy reloads(&f.client, &ClusterClient::reloadNeeded);
    QVERIFY(f.node.start({u"--port"_s, QString::number(port)}));
    QVERIFY(waitFor([&] { return !reloads.isEmpty(); }));
    QVERIFY(showsFailure());

    QCOMPARE(RestClient(port).put("/app/shop", f.editor->document()).status, 200); // The write arrives late.
    QVERIFY(f.waitUntilClean());
    QVERIFY(waitFor([&] { return !showsFailure(); }));
}

void ResourceEditorTest::hostsAndHooks()
{
    Fixture f;
    QVERIFY(f.begin());
    const ResourcePath hook = *ResourcePath::fromRecordText("/app/shop/web-hooks/till");
    f.rest().put(hook.text(), R"({"name": "till", "endpoint": "http://127.0.0.1:1/", "secret": "0123456789abcdef"})");
    f.rest().put("/app/shop", applicationBody("shop")); // This causes a notification, which fails.
    QVERIFY(waitFor([&] { return f.stored(hook.text()).contains("failures"); }));
    f.editor->open(hook);
    QVERIFY(waitFor([&] { return f.editor->path() == hook && f.editor->base(); }));
    QVERIFY(!f.text().contains("failures"));
    QVERIFY(f.text().contains("\"secret\": true"));
    f.replaceWord("127.0.0.1:1/", u"127.0.0.1:1/hooks"_s);
    f.editor->save();
    QVERIFY(sendReviewed(f.window));
    QVERIFY(f.waitUntilClean());
    QVERIFY(f.stored(hook.text()).contains("127.0.0.1:1/hooks"));
    QVERIFY(f.stored(hook.text()).contains("\"secret\": true")); // The node has kept the secret.
}

void ResourceEditorTest::copiesPathAndCurlCommands()
{
    Fixture f;
    QVERIFY(f.begin());
    const QClipboard *clipboard = QGuiApplication::clipboard();
    f.editor->action(ResourceEditor::Action::CopyPath)->trigger();
    QCOMPARE(clipboard->text(), u"/app/shop"_s);
    f.editor->action(ResourceEditor::Action::CopyGet)->trigger();
    QCOMPARE(clipboard->text(), u"curl http://127.0.0.1:%1/app/shop"_s.arg(f.node.port()));
    f.editor->action(ResourceEditor::Action::CopyPut)->trigger();
    QVERIFY(clipboard->text().startsWith(u"curl -X PUT -H 'If-Match: \""_s));
    QVERIFY(clipboard->text().contains(u"\"colour\": \"blue\""_s));
}

void ResourceEditorTest::closingTheWindowAsksForConfirmation()
{
    Fixture f;
    QVERIFY(f.begin());
    const UnsavedGuard guard(f.window, f.drafts);
    f.replaceWord("blue", u"green"_s);
    f.window.close();
    QVERIFY(f.window.isVisible());
    QMessageBox *question = openDialog<QMessageBox>(f.window);
    QVERIFY(question);
    QVERIFY(question->informativeText().contains(u"/app/shop"_s));
    takePicture(*question, u"unsaved"_s);
    QTest::keyClick(question, Qt::Key_Escape);
    QVERIFY(f.window.isVisible());
    QVERIFY(waitFor([&] { return f.window.findChildren<QMessageBox *>().isEmpty(); }));

    f.window.close();
    question = openDialog<QMessageBox>(f.window);
    QVERIFY(question);
    QVERIFY(click(*question, u"Discard Changes"_s));
    QVERIFY(waitFor([&] { return !f.window.isVisible(); }));
}

void ResourceEditorTest::showsThatAResourceDoesNotExist()
{
    Fixture f;
    QVERIFY(f.begin());
    f.editor->open(*ResourcePath::applications().member("nothing"));
    const auto *title = f.editor->findChild<QLabel *>(u"title"_s);
    QVERIFY(waitFor([&] { return title->text() == u"/app/nothing does not exist"_s; }));
    f.rest().put("/app/nothing", applicationBody("nothing"));
    QVERIFY(waitFor([&] { return f.editor->base().has_value(); })); // The resource exists now.
}

void ResourceEditorTest::aNewOrderIsAChangeOnlyInApplications()
{
    Fixture f;
    QVERIFY(f.begin());
    f.setMember("config", R"({"size": 1, "colour": "blue"})");
    f.editor->json().format();
    QVERIFY(saveAndWait(f));
    QVERIFY(f.stored().simplified().contains(R"("size": 1, "colour": "blue")"));

    QVERIFY(f.putAndOpen("/srv/web/a", "", hostBody("a", R"(, "config": {"a": 1, "b": 2})")));
    f.setMember("config", R"({"b": 2, "a": 1})");
    f.editor->save();
    QVERIFY(!f.editor->isEdited());
}

void ResourceEditorTest::mergingKeepsOrderAndSpelling()
{
    Fixture f;
    QVERIFY(f.begin());
    f.setMember("for", R"({"web": {"z": 1e6}, "canary": {}})");
    f.rest().put("/app/shop", applicationBody("shop", R"({"size": 1.10, "colour": "blue"})"));
    QVERIFY(f.waitForBanner(u"This resource was changed elsewhere while you were editing it"_s));
    f.editor->save();
    MergeDialog *dialog = openDialog<MergeDialog>(f.window);
    QVERIFY(dialog);
    dialog->view().save();
    QVERIFY(sendReviewed(f.window));
    QVERIFY(f.waitUntilClean());
    QVERIFY(f.stored().simplified().contains(R"(1.10, "colour": "blue" }, "for": { "web": { "z": 1e6 }, "canary")"));
}

void ResourceEditorTest::valuesChangeOnlyWithTheirFile()
{
    Fixture f;
    QVERIFY(f.begin());
    QVERIFY(f.putAndOpen("/app/shop", "/config?format=yaml", yamlFile()));
    for (const char *config : {R"({"zone": "new", "rate": 1.10})", R"({"rate": 1.10, "zone": "Old.example"})"}) {
        f.setMember("config", config);
        QVERIFY(!f.editor->json().isValid());
        QVERIFY(f.editor->json().message().contains("values in the application's file"_L1));
        f.editor->action(ResourceEditor::Action::CopyPut)->trigger();
        QVERIFY(!QGuiApplication::clipboard()->text().contains("restore"_L1));
    }
    f.setMember("config", {});
    f.replaceWord("Old", u"new"_s);
    QVERIFY(saveAndWait(f));
    QCOMPARE(f.stored("/app/shop/config"), yamlFile().replace("Old", "new"));
    QVERIFY(f.text().contains(R"("zone": "new.example")"));
}

void ResourceEditorTest::editingKeepsEachCharacterOfAFile()
{
    Fixture f;
    QVERIFY(f.begin());
    const QByteArray file = fragileFile().repeated(200);
    QVERIFY(f.putAndOpen("/app/shop", "/config?format=text", file));
    f.setMember("owner", "[1]");
    f.editor->json().format();
    f.editor->open(other); // The text becomes a draft.
    f.editor->open(shop);
    QVERIFY(waitFor([&] { return f.editor->isEdited(); }));
    QVERIFY(saveAndWait(f));
    QVERIFY(f.stored().contains("owner"));
    QCOMPARE(f.stored("/app/shop/config"), file);
}

void ResourceEditorTest::curlCommandWritesALargeFile()
{
    NEEDS("curl");
    Fixture f;
    QVERIFY(f.begin());
    const QByteArray file = fragileFile().repeated(2'000);
    QVERIFY(f.putAndOpen("/app/shop", "/config?format=text", file));
    f.setMember("owner", "1");
    f.editor->action(ResourceEditor::Action::CopyPut)->trigger();
    const QString command = QGuiApplication::clipboard()->text();
    QCOMPARE(command.toUtf8().size(), command.size()); // All invisible characters are escaped.
    QProcess shell;
    shell.start(u"sh"_s, QStringList());
    shell.write(command.toUtf8() + " --noproxy '*'\n");
    shell.closeWriteChannel();
    QVERIFY(shell.waitForFinished(testPatienceMs));
    QVERIFY2(f.stored().contains("owner"), shell.readAllStandardError().constData());
    QCOMPARE(f.stored("/app/shop/config"), file);
}

void ResourceEditorTest::keepsAStoredMismatch()
{
    Fixture f;
    QVERIFY(f.begin());
    QVERIFY(f.putAndOpen("/app/shop", "?restore=true", mismatchBody("shop")));
    QByteArray before = withoutTimes(f.rest().get("/app/shop"));
    f.replaceWord("ann", u"bob"_s);
    QVERIFY(saveAndWait(f));
    QCOMPARE(withoutTimes(f.rest().get("/app/shop")), before.replace("ann", "bob"));
}

void ResourceEditorTest::membersOfTheUserHaveNoRules()
{
    Fixture f;
    QVERIFY(f.begin());
    const QByteArray own = R"(, "config": {"updated_at": "blue"}, "failing": 1, "secret": true, "token": "t")";
    const QList<std::pair<QByteArray, QByteArray>> resources{
        {"/srv/web/a", hostBody("a", own + R"(, "config_file": {"nesoi_file": 1})")},
        {"/app/a", R"({"name": "a", "config_file": {"text": "nesoi_file"}, "ttl": 0, "for": "us")" + own + '}'}};
    for (const auto &[path, body] : resources) {
        QVERIFY(f.putAndOpen(path, "", body));
        QCOMPARE(f.text(), canonicalJson(body, path));
        f.replaceWord("blue", u"green"_s);
        QVERIFY(saveAndWait(f));
        QCOMPARE(f.editor->base()->text, canonicalJson(body, path).replace("blue", "green"));
    }
    f.setMember("ttl", "1e999");
    QVERIFY(!f.editor->json().isValid());
    QVERIFY(!f.editor->json().message().contains("seconds"_L1));
}

QTEST_MAIN(ResourceEditorTest)

} // namespace tst_resourceeditor

#include "tst_resourceeditor.moc"
