// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "consolefixture.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/form/foldereditor.h"
#include "editing/places.h"
#include "editing/resource/mergedialog.h"
#include "editing/resource/resourceeditor.h"
#include "editor/jsoneditor.h"
#include "editor/mergeview.h"
#include "editor/pane/codepane.h"
#include "editor/pane/secretcover.h"
#include "editor/text/changeset.h"
#include "editor/text/versionpair.h"
#include "pages/search/hitmodel.h"
#include "pagewindow.h"
#include "planreview.h"
#include "shell/window/mainwindow.h"
#include "signin.h"

#include <QAction>
#include <QComboBox>
#include <QListWidget>
#include <QtTest>

namespace tst_folders
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const ResourcePath web = *ResourcePath::applications().member("web");

QByteArray folderWith(const QByteArray &entries, const QByteArray &members = {})
{
    return canonicalJson(R"({"name": "web", "config_file": {"nesoi_folder": 1}, "config": )" + entries + members + '}',
                         web.text());
}

QString labelsOf(const ChangeSet &set)
{
    QStringList labels;
    for (const ChangeSet::Change &change : set.changes())
        labels << change.label + (change.isSecret ? u"!"_s : QString());
    return labels.join(u" | "_s);
}

struct Fixture : ConsoleFixture {
    ResourceEditor *editor = nullptr;
    FolderEditor *folder = nullptr;

    [[nodiscard]] bool begin(const QByteArray &document)
    {
        window().resize(800, 600);
        if (!startNodes(1) || !put("/app/web", document) || !connect())
            return false;
        window().open(placeOf(web));
        folder = window().findChild<FolderEditor *>();
        for (ResourceEditor *one : window().findChildren<ResourceEditor *>())
            editor = one->isAncestorOf(folder) ? one : editor;
        return waitFor([this] { return folder->isVisible(); });
    }
    [[nodiscard]] MainWindow &window() { return console().window(); }
    [[nodiscard]] QByteArray get(const QByteArray &path) { return RestClient(node(0).port()).get(path).body; }
    void type(const std::string &path, const QString &keys) const
    {
        folder->showFile(path);
        folder->file().goTo(0);
        QTest::keyClicks(&folder->file().pane(), keys);
    }
    void enterPath(int action, const QString &path)
    {
        folder->actions().at(action)->trigger();
        auto *field = openDialog<QDialog>(window())->findChild<QLineEdit *>();
        field->setText(path);
        QTest::keyClick(field, Qt::Key_Return);
    }
    [[nodiscard]] bool save()
    {
        editor->save();
        return PlanReview(window()).send();
    }
};

} // namespace

/// Tests applications that are folders of files.
class FoldersTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachKeyReachesTheDocument();
    void renamesAndRemovesFiles();
    void coversSecretsByValueAndByPath();
    void aLabelGetsWholeFiles();
    void rollsOutAFolder();
    void mergesFileByFile();
    void asksAboutAFileThatWasRemovedElsewhere();
    void listsEachFileAsOneChange();
    void showsFactsAsPlainText();
    void searchesAndReplacesInFiles();
};

void FoldersTest::eachKeyReachesTheDocument()
{
    Fixture f;
    QVERIFY(
        f.begin(folderWith(R"({"a.yaml": "a: 1\n", "b": {"encoding": "latin-1", "format": "text", "text": "ä"}})")));
    f.type("a.yaml", u"["_s);
    QVERIFY(f.editor->isEdited() && f.editor->views().text().contains(R"("[a: 1\n")"));
    f.folder->showFile("b");
    QVERIFY(!f.editor->views().isValid() && showsText(f.window(), u"a.yaml: "_s));
    takePicture(f.window(), u"folder-small"_s);
    f.editor->save();
    QCOMPARE(f.folder->path(), "a.yaml");
    QVERIFY(f.folder->file().error());

    f.folder->showFile("b");
    f.folder->file().pane().insertBytes(0, "€");
    QVERIFY(f.editor->views().text().contains("€ä") && !f.editor->views().isValid() && f.folder->isVisible());
    QVERIFY(showsText(f.window(), u"Latin-1"_s));
    f.editor->discard();
    QTRY_COMPARE(f.folder->file().text(), "ä"_ba);
    f.type("a.yaml", u"b"_s);
    f.folder->file().pane().undo();
    QTRY_VERIFY(!f.editor->isEdited());
}

void FoldersTest::renamesAndRemovesFiles()
{
    Fixture f;
    QVERIFY(f.begin(folderWith(R"({"a": "1\r\n", "b": "2", "c": "3"})")));
    for (const QString &path : {u"b"_s, u"b/x"_s, u"../x"_s, QString()}) {
        f.enterPath(1, path);
        QVERIFY(QApplication::activeModalWidget() && !f.editor->isEdited());
        QApplication::activeModalWidget()->close();
    }
    f.enterPath(1, u"z/a"_s);
    f.folder->showFile("b");
    f.folder->actions().at(2)->trigger();
    QVERIFY(f.save());
    QCOMPARE(f.get("/app/web/config").simplified(), R"({ "c": "3", "z/a": "1\r\n" })"_ba);
}

void FoldersTest::coversSecretsByValueAndByPath()
{
    Fixture f;
    QVERIFY(f.begin(folderWith(R"({"k8s.yaml": "data:\n  a: HIDE\nkind: Secret\n", "secrets/db": "HIDE"})")));
    const auto isCovered = [&f](const QByteArray &word) {
        CodePane &pane = f.folder->file().pane();
        (void)pane.grab();
        return pane.SendScintilla(QsciScintillaBase::SCI_INDICATORVALUEAT, SecretCover::indicator,
                                  static_cast<long>(pane.bytes().indexOf(word)))
            != 0;
    };
    QVERIFY(isCovered("HIDE") && !isCovered("kind"));
    f.folder->showFile("secrets/db");
    QVERIFY(isCovered("HIDE"));
    QVERIFY(click(*f.editor, u"editorSecrets"_s));
    QVERIFY(!isCovered("HIDE"));
}

void FoldersTest::aLabelGetsWholeFiles()
{
    Fixture f;
    QVERIFY(f.begin(folderWith(R"({"a": "1", "b": {"encoding": "latin-1", "format": "text", "text": "ä"}, "c": "3"})",
                               R"(, "for": {"eu": {"a": "2"}})")));
    auto &showFor = *f.window().findChild<QComboBox *>(u"showFor"_s);
    QTRY_VERIFY(showFor.isVisible());
    QTest::keyClick(&showFor, Qt::Key_End);
    QCOMPARE(f.folder->file().text(), "2"_ba);
    f.type("b", u"x"_s);
    f.folder->showFile("c");
    f.folder->actions().at(2)->trigger();
    takePicture(f.window(), u"folder-label"_s);
    QVERIFY(f.save());
    QCOMPARE(printCompact(parseJsonOrNull(asStd(f.get("/app/web"))).at("for")),
             R"({"eu":{"a":"2","b":{"encoding":"latin-1","format":"text","text":"xä"},"c":null}})");
    QCOMPARE(f.get("/app/web/files/b"), "\xE4"_ba);

    f.enterPath(0, u"d.yaml"_s);
    f.type("d.yaml", u"[invalid"_s);
    QVERIFY(f.editor->views().text().contains("[invalid") && !f.editor->isValid());
}

void FoldersTest::rollsOutAFolder()
{
    Fixture f;
    QVERIFY(f.begin(folderWith(R"({"a": "1", "b": "2"})")));
    f.type("b", u"x"_s);
    QVERIFY(click(*f.editor, u"Roll Out…"_s));
    const PlanReview review(f.window());
    QVERIFY(click(review.dialog(), u"untested"_s) && review.send());
    QTRY_COMPARE(f.get("/app/web/files/b"), "x2"_ba);
}

void FoldersTest::mergesFileByFile()
{
    Fixture f;
    QVERIFY(f.begin(folderWith(R"({"a": "1\n2\n3\n", "b": "1"})")));
    f.type("a", u"x"_s);
    f.enterPath(0, u"c"_s);
    QVERIFY(f.put("/app/web/files/b", "2") && f.put("/app/web/files/d", "4"));
    QVERIFY(waitFor([&] { return showsText(f.window(), u"elsewhere"_s); }));
    QVERIFY(f.save());
    QCOMPARE(f.get("/app/web/config").simplified(), R"({ "a": "x1\n2\n3\n", "b": "2", "c": "", "d": "4" })"_ba);

    f.type("a", u"y"_s);
    f.type("b", u"mine"_s);
    QVERIFY(f.put("/app/web/config?format=folder", R"({"a": "x1\n2\n4\n", "b": "theirs"})"));
    QVERIFY(waitFor([&] { return showsText(f.window(), u"elsewhere"_s); }));
    f.editor->save();
    const MergeDialog *dialog = openDialog<MergeDialog>(f.window());
    QTRY_VERIFY(showsText(*dialog, u"/app/web/files/a"_s));
    dialog->view().save();
    QCOMPARE(dialog->view().conflictCount(), 1);
    dialog->view().resolve(MergeView::Choice::Mine);
    dialog->view().save();
    QVERIFY(PlanReview(f.window()).send());
    QCOMPARE(f.get("/app/web/config").simplified(), R"({ "a": "yx1\n2\n4\n", "b": "mine2" })"_ba);
}

void FoldersTest::asksAboutAFileThatWasRemovedElsewhere()
{
    Fixture f;
    QVERIFY(f.begin(folderWith(R"({"a": "1", "b": "2", "c": "3"})")));
    f.type("b", u"mine"_s);
    QVERIFY(f.put("/app/web/config?format=folder", R"({"a": "1", "c": "3"})"));
    QVERIFY(waitFor([&] { return showsText(f.window(), u"elsewhere"_s); }));
    f.editor->save();
    const MergeDialog *dialog = openDialog<MergeDialog>(f.window());
    QCOMPARE(dialog->view().conflictCount(), 1);
    dialog->view().resolve(MergeView::Choice::Mine);
    dialog->view().save();
    QVERIFY(PlanReview(f.window()).send());
    QCOMPARE(f.get("/app/web/config").simplified(), R"({ "a": "1", "b": "mine2", "c": "3" })"_ba);
}

void FoldersTest::listsEachFileAsOneChange()
{
    const QByteArray before
        = folderWith(R"({"a": "1\n", "b.yaml": "kind: Secret\ndata: {a: HIDE}\n", "c": "", "s": "same"})");
    const QByteArray after = folderWith(R"({"a": "1", "d": {"encoding": "latin-1", "format": "text", "text": "ä\n"},
        "s": "same"})",
                                        R"(, "for": {"eu": {"a": null, "tls.key": "HIDE"}})");
    ChangeSet set(web, before, after);
    QCOMPARE(labelsOf(set),
             u"a (changed) | b.yaml (removed)! | c (removed) | d (added) | Patch for eu: a (added) | "
             "Patch for eu: tls.key (added)!"_s);
    const auto [old, next] = VersionPair(web, before, after, {}).shownTexts();
    QVERIFY2(!(old.masked + next.masked).contains("HIDE") && !next.plain.contains('"'), next.masked.constData());
    QVERIFY(old.plain.contains("The file is empty.") && next.plain.contains("1\nLine break at the end: no\n"));
    set.setAllChosen(false);
    set.setChosen(1, true);
    QCOMPARE(*set.result(), folderWith(R"({"a": "1\n", "c": "", "s": "same"})"));

    ChangeSet copy(web, {}, before);
    QCOMPARE(labelsOf(copy), u"a (added) | b.yaml (added)! | c (added) | s (added)"_s);
    copy.leaveOutSecrets();
    QCOMPARE(*copy.result(), *set.result());
}

void FoldersTest::showsFactsAsPlainText()
{
    const QByteArray file = R"({"name": "web", "config_file": {"nesoi_file": 1, "format": "env", "text": "A=1\n"}})";
    const QByteArray pinned = QByteArray(file).replace(
        R"(\n"})", R"(\r\n"}, "nesoi_secrets": {"db": "0123456789abcdef", "db|url": "resolved"})");
    QCOMPARE(VersionPair(web, file, pinned, {}).shownTexts().back().masked,
             "A=1\nOther fields of the document\nLine breaks: CRLF\nVersion of the secret db: 0123456789abcdef\n"
             "Filter for the secret db: url\n"_ba);
}

void FoldersTest::searchesAndReplacesInFiles()
{
    Fixture f;
    const QByteArray document = folderWith(R"({"a": "db1\n", "db1": "x\n\"db1\"\n", "tls.key": "db1 HIDE"})");
    HitModel model;
    model.add({findHits(web, document, {u"db1"_s})});
    QStringList rows;
    for (int row = 0; row < model.rowCount(); ++row)
        rows << model.index(row).data().toString();
    QCOMPARE(rows.join(u'|'),
             uR"(/app/web/files/a|1: db1|/app/web/files/db1|1: x|2: "db1"|/app/web/files/tls.key|1: ***)"_s);
    model.setData(model.index(5), Qt::Unchecked, Qt::CheckStateRole);
    QCOMPARE(replaceHits(model.matches().first(), "\\"),
             folderWith(R"({"a": "\\\n", "db1": "x\n\"\\\"\n", "tls.key": "db1 HIDE"})"));

    QVERIFY(f.begin(document));
    f.editor->views().select({u"db1"_s, 2, true, "db1"});
    QCOMPARE(f.folder->file().pane().selection(), (TextRange{3, 3}));
}

QTEST_MAIN(FoldersTest)

} // namespace tst_folders

#include "tst_folders.moc"
