// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "common/files/advice/guessformat.h"
#include "consolefixture.h"
#include "editing/form/configeditor.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "filedrop.h"
#include "pages/applications/applicationlist.h"
#include "pagewindow.h"
#include "planreview.h"
#include "signin.h"

#include <QClipboard>
#include <QFileDialog>
#include <QMessageBox>
#include <QTreeView>

namespace tst_newapplication
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

class Fixture : public ConsoleFixture
{
public:
    [[nodiscard]] bool begin()
    {
        if (!startNodes(1) || !put("/app/other", applicationBody("other")) || !connect())
            return false;
        window().open({pageId::applications});
        return true;
    }
    [[nodiscard]] MainWindow &window() { return console().window(); }
    [[nodiscard]] auto get(const char *path) { return RestClient(node(0).port()).get(path); }
    [[nodiscard]] CreateDialog *openEmptyDialog()
    {
        window().findChild<QAction *>(u"applications.new"_s)->trigger();
        return openDialog<CreateDialog>(window());
    }
    /// Creates the application "shop", and returns its file.
    [[nodiscard]] QByteArray create(CreateDialog &dialog)
    {
        dialog.name().setText(u"shop"_s);
        if (!waitFor([&] { return click(dialog, u"create"_s); })
            || !waitFor([&] { return isBannerShown(u"created"_s); }))
            return {};
        return get("/app/shop/config").body;
    }
};

JsonEditor &editorOf(const CreateDialog &dialog)
{
    return dialog.findChild<ConfigEditor *>()->json();
}

} // namespace

class NewApplicationTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void guessesTheFormat_data();
    void guessesTheFormat();
    void pastedTextBecomesTheFile_data();
    void pastedTextBecomesTheFile();
    void pastingIntoTheListOpensTheDialog();
    void opensAFile();
    void droppedFileKeepsItsEncoding();
    void refusesAContextFile();
    void unknownExtensionKeepsTheFormatIfItFits();
    void syntaxErrorIsMarkedAtItsLine();
    void creationCanBeUndone();
    void escapeAsksBeforeTextIsLost();
};

void NewApplicationTest::guessesTheFormat_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("format");
    const auto add = [](const char *format, const char *text) {
        QTest::newRow(QByteArray(text).toPercentEncoding()) << QByteArray(text) << QByteArray(format);
    };
    add("json", "// the shop\n{\"a\": 1}");
    add("json", "{\"a\": 1,, }");
    add("json", "[1, 2]");
    add("yaml", "# the shop\r\nurl: http://db/?a=1\r\n");
    add("yaml", "pool:\n  max: [1\n");
    add("yaml", "---\n- a\n");
    add("yaml", "max:\t30\n");
    add("toml", "[pool]\nmax = 30\nname = \"a: b\"\n");
    add("ini", "; the shop\n[pool]\nname = main pool\n");
    add("env", "DB_URL=postgres://db/shop\nMAX=3\n");
    add("properties", "db.url=jdbc:postgresql://db/shop\n");
    add("text", "server {\n  listen 80;\n}\n");
    add("text", "# only a comment\n");
}

void NewApplicationTest::guessesTheFormat()
{
    QFETCH(QByteArray, text);
    QTEST(QByteArray::fromStdString(std::string(formatName(guessFormat(text.toStdString())))), "format");
}

void NewApplicationTest::pastedTextBecomesTheFile_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<bool>("replacesAll");
    QTest::newRow("YAML beside the braces") << "# pools\r\nmax: 30\r\n"_ba << false;
    QTest::newRow("JSON with a comment") << "{\n\t\"max\": 30 // enough\n}"_ba << true;
}

void NewApplicationTest::pastedTextBecomesTheFile()
{
    QFETCH(QByteArray, text);
    QFETCH(bool, replacesAll);
    Fixture f;
    QVERIFY(f.begin());
    CreateDialog *dialog = f.openEmptyDialog();
    QVERIFY(dialog);
    QApplication::clipboard()->setText(QString::fromUtf8(text));
    editorOf(*dialog).pane().selectAll(replacesAll);
    editorOf(*dialog).pane().paste();
    QTRY_VERIFY(editorOf(*dialog).fileFormat());
    QCOMPARE(f.create(*dialog), text);
    QCOMPARE(jsonOf(f.get("/app/shop"))[u"config"][u"max"].toInt(), 30);
}

void NewApplicationTest::pastingIntoTheListOpensTheDialog()
{
    Fixture f;
    QVERIFY(f.begin());
    QApplication::clipboard()->setText(u"MAX=30\n"_s);
    auto &list = *f.window().findChild<ApplicationList *>();
    QTest::keySequence(&list.view(), QKeySequence::Paste);
    auto *dialog = openDialog<CreateDialog>(f.window());
    QVERIFY(dialog);
    QCOMPARE(editorOf(*dialog).fileFormat(), ConfigFormat::Env);
    QCOMPARE(f.create(*dialog), "MAX=30\n");
}

void NewApplicationTest::opensAFile()
{
    Fixture f;
    QTemporaryFile file;
    QVERIFY(f.begin() && file.open() && file.write("max: 30\n") > 0 && file.flush());
    CreateDialog *dialog = f.openEmptyDialog();
    QVERIFY(dialog && click(*dialog, u"Open File…"_s));
    auto *chooser = openDialog<QFileDialog>(*dialog);
    QVERIFY(chooser);
    chooser->findChild<QLineEdit *>(u"fileNameEdit"_s)->setText(file.fileName());
    static_cast<QDialog *>(chooser)->accept();
    QCOMPARE(f.create(*dialog), "max: 30\n");
}

void NewApplicationTest::droppedFileKeepsItsEncoding()
{
    Fixture f;
    QVERIFY(f.begin());
    CreateDialog *dialog = f.openEmptyDialog();
    QVERIFY(dialog);
    const QByteArray latin1 = "city=K\xf6ln\r\n";
    const DroppedFile file(u"till.properties"_s, latin1);
    QVERIFY(file.dropOn(*dialog));
    QCOMPARE(dialog->name().text(), u"till"_s);
    QCOMPARE(f.create(*dialog), latin1);
}

void NewApplicationTest::refusesAContextFile()
{
    Fixture f;
    QVERIFY(f.begin());
    CreateDialog *dialog = f.openEmptyDialog();
    const DroppedFile file(u"admin.context"_s, R"({"nesoi_context": 1, "nodes": ["http://a"], "token": "hunter2"})");
    QVERIFY(dialog && file.dropOn(*dialog));
    QVERIFY(showsText(*dialog, u"This is a context file"_s));
    QVERIFY(!editorOf(*dialog).text().contains("hunter2"));
}

void NewApplicationTest::unknownExtensionKeepsTheFormatIfItFits()
{
    Fixture f;
    QVERIFY(f.begin());
    CreateDialog *dialog = f.openEmptyDialog();
    QVERIFY(dialog);
    dialog->findChild<ConfigEditor *>()->setFormat(ConfigFormat::Toml);
    QVERIFY(DroppedFile(u"shop.toml.new"_s, "MAX=30\n").dropOn(*dialog));
    QCOMPARE(editorOf(*dialog).fileFormat(), ConfigFormat::Toml);
    QVERIFY(DroppedFile(u"shop.bak"_s, "max: 30\n").dropOn(*dialog));
    QCOMPARE(editorOf(*dialog).fileFormat(), ConfigFormat::Yaml);
    QVERIFY(DroppedFile(u"shop.conf"_s, "listen 80\n").dropOn(*dialog)); // In YAML, this is a single string.
    QCOMPARE(editorOf(*dialog).fileFormat(), ConfigFormat::Text);
    QVERIFY(DroppedFile(u"shop.bak"_s, "max: 30\n").dropOn(*dialog));
    QCOMPARE(editorOf(*dialog).fileFormat(), ConfigFormat::Text);
    QVERIFY(DroppedFile(u"shop.json"_s, "{}").dropOn(*dialog));
    QCOMPARE(editorOf(*dialog).fileFormat(), ConfigFormat::Json);
}

void NewApplicationTest::syntaxErrorIsMarkedAtItsLine()
{
    Fixture f;
    QVERIFY(f.begin());
    const DroppedFile file(u"shop.yml"_s, "a: 1\nb: 2\nc: d: e\n");
    QVERIFY(file.dropOn(f.window()));
    auto *dialog = openDialog<CreateDialog>(f.window());
    QVERIFY(dialog);
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(dialog->isVisible());
    const CodePane &pane = editorOf(*dialog).pane();
    QCOMPARE(pane.lineAt(pane.caret()), 2);
}

void NewApplicationTest::creationCanBeUndone()
{
    Fixture f;
    QVERIFY(f.begin());
    CreateDialog *dialog = f.openEmptyDialog();
    QVERIFY(dialog);
    QCOMPARE(f.create(*dialog).trimmed(), "{}");
    QVERIFY(waitFor([&] { return click(f.window(), u"Undo…"_s); }));
    QVERIFY(PlanReview(f.window()).send());
    QCOMPARE(f.get("/app/shop").status, 404);
}

void NewApplicationTest::escapeAsksBeforeTextIsLost()
{
    Fixture f;
    QVERIFY(f.begin());
    QPointer<CreateDialog> dialog = f.openEmptyDialog();
    QVERIFY(dialog);
    QTest::keyClick(dialog, Qt::Key_Escape);
    QTRY_VERIFY(!dialog); // Nothing was typed.

    dialog = f.openEmptyDialog();
    QVERIFY(dialog);
    QTest::keyClicks(&editorOf(*dialog).pane(), u"1"_s);
    for (const QString &answer : {u"Keep Editing"_s, u"Discard Changes"_s}) {
        QTest::keyClick(dialog, Qt::Key_Escape);
        const auto *question = openDialog<QMessageBox>(*dialog);
        QVERIFY(question && dialog->isVisible());
        QVERIFY(click(*question, answer));
    }
    QTRY_VERIFY(!dialog);
}

QTEST_MAIN(NewApplicationTest)

} // namespace tst_newapplication

#include "tst_newapplication.moc"
