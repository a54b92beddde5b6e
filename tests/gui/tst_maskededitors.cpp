// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "consolefixture.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/form/resourceform.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/mergedialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editor/mergeview.h"
#include "editor/pane/codepane.h"
#include "editor/pane/secretcover.h"
#include "hookreceiver.h"
#include "pagewindow.h"
#include "planreview.h"
#include "shell/window/mainwindow.h"

#include <QMessageBox>
#include <QScrollBar>
#include <QtTest>

namespace tst_maskededitors
{

using namespace nesoi;
using namespace Qt::StringLiterals;

/// Tests that editors, forms and merges keep secrets off the screen, and still save them unchanged.
class MaskedEditorsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void coversOnlyTheSecrets_data();
    void coversOnlyTheSecrets();
    void aSecretLeavesNoTraceOnTheScreen();
    void anApplicationIsEditedWithCoveredSecrets();
    void aMergeCoversSecretsAndKeepsItsResult();
    void formsMaskPasswordsAndFitASmallScreen();
};

namespace
{

/// Returns the text of a pane with a ~ for each covered byte.
QByteArray readable(CodePane &pane)
{
    (void)pane.grab();
    QByteArray text = pane.bytes();
    for (int i = 0; i < text.size(); ++i) {
        if (pane.SendScintilla(QsciScintillaBase::SCI_INDICATORVALUEAT, SecretCover::indicator, i) != 0)
            text[i] = '~';
    }
    return text;
}

bool showsSecret(const QWidget &within)
{
    return std::ranges::any_of(within.findChildren<CodePane *>(),
                               [](CodePane *pane) { return readable(*pane).contains("HIDE"); });
}

QByteArray shopFile(const QByteArray &pool)
{
    return "pin: HIDE1\npassword: HIDE2\npool: " + pool;
}

struct Fixture : ConsoleFixture {
    ResourceBrowser *browser = nullptr;

    [[nodiscard]] bool begin()
    {
        window().resize(1366, 728);
        return startNodes(1) && put("/app/shop/config?format=yaml", shopFile("3"))
            && put("/app/shop/schema", R"({"properties": {"pin": {"writeOnly": true}}})") && connect()
            && open("/app/shop");
    }
    [[nodiscard]] bool open(const QByteArray &path)
    {
        window().open(placeOf(*ResourcePath::parse(path)));
        for (ResourceBrowser *one : window().findChildren<ResourceBrowser *>())
            browser = one->isVisible() ? one : browser;
        return browser && waitFor([this] { return editor().base().has_value(); });
    }
    [[nodiscard]] MainWindow &window() { return console().window(); }
    [[nodiscard]] ResourceEditor &editor() const { return browser->editor(); }
    [[nodiscard]] JsonEditor &file() const { return editor().views().configuration()->json(); }
    [[nodiscard]] QByteArray get(const QByteArray &path) { return RestClient(node(0).port()).get(path).body; }
};

} // namespace

void MaskedEditorsTest::coversOnlyTheSecrets_data()
{
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("one line") << "json"_ba
                              << R"({"password":"HIDE","shards":4,"token":"HIDE"})"_ba;
    QTest::newRow("URL") << "yaml"_ba
                         << "db: pg://me:HIDE@db/ä\r\ntoken: HIDE\r\nb: 1"_ba;
    QTest::newRow("comment") << "toml"_ba
                             << "# password = HIDE\na = 1\n"_ba;
    QTest::newRow("reference") << "env"_ba
                               << "TOKEN=nesoi-secret(db)\nPASSWORD=HIDE\n"_ba;
    QTest::newRow("text") << "text"_ba
                          << "listen 80\npassword HIDE\n"_ba;
    QTest::newRow("invalid") << "json"_ba
                             << "[\n\"password\": \"HIDE\",\n\"a\": 1"_ba;
}

void MaskedEditorsTest::coversOnlyTheSecrets()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, text);
    CodePane pane;
    pane.setFormat(*parseFormat(format.toStdString()));
    SecretCover::set(pane, EditorMasker{.isConfiguration = true});
    pane.setBytes(text);
    QCOMPARE(readable(pane), text.replace("HIDE", "~~~~"));
}

void MaskedEditorsTest::aSecretLeavesNoTraceOnTheScreen()
{
    const auto pictureOf = [](const QByteArray &secret, bool isSelected) {
        CodePane pane;
        pane.resize(400, 100);
        SecretCover::set(pane, EditorMasker{.isConfiguration = true});
        pane.setBytes(R"({"password": "x)" + secret + R"(x"})");
        pane.selectAll(isSelected);
        return pane.grab().toImage();
    };
    for (const bool isSelected : {false, true})
        QCOMPARE(pictureOf("gQ_l", isSelected), pictureOf("l_Qg", isSelected));
}

void MaskedEditorsTest::anApplicationIsEditedWithCoveredSecrets()
{
    Fixture f;
    QVERIFY(f.begin() && f.put("/app/other/config?format=env", "TOKEN=HIDE"));
    QVERIFY(!showsSecret(f.editor()));
    QTest::keyClick(&f.file().pane(), Qt::Key_End, Qt::ControlModifier);
    QTest::keyClicks(&f.file().pane(), u"0:"_s);
    QVERIFY(!f.editor().views().isValid() && !showsSecret(f.editor()));
    QTest::keyClick(&f.file().pane(), Qt::Key_Backspace);
    QCOMPARE(readable(f.file().pane()), "pin: ~~~~~\npassword: ~~~~~\npool: 30");
    f.editor().save();
    QVERIFY(PlanReview(f.window()).send());
    QCOMPARE(f.get("/app/shop/config"), shopFile("30"));
    f.picture(u"masked-application"_s);

    f.browser->action(ResourceBrowser::Action::Duplicate)->trigger();
    auto *duplicate = openDialog<CreateDialog>(f.window());
    QVERIFY(duplicate && !showsSecret(*duplicate));
    takePicture(*duplicate, u"masked-duplicate"_s);
    duplicate->reject();

    QVERIFY(click(f.editor(), u"editorSecrets"_s));
    QCOMPARE(readable(f.file().pane()), shopFile("30"));
    f.editor().open(*ResourcePath::parse("/app/other"));
    QVERIFY(!showsSecret(f.editor())); // The previous text is still there.
    QTRY_COMPARE(readable(f.file().pane()), "TOKEN=~~~~");
}

void MaskedEditorsTest::aMergeCoversSecretsAndKeepsItsResult()
{
    Fixture f;
    QVERIFY(f.begin());
    f.file().replaceText(shopFile("4"));
    QVERIFY(f.put("/app/shop/config", shopFile("5")));
    QTRY_VERIFY(f.editor().action(ResourceEditor::Action::Merge)->isEnabled());
    f.editor().save();
    auto *merge = openDialog<MergeDialog>(f.window());
    QVERIFY(merge && !showsSecret(*merge));
    takePicture(*merge, u"masked-merge"_s);
    QVERIFY(click(*merge, u"Show secrets"_s) && showsSecret(*merge) && click(*merge, u"Show secrets"_s));
    merge->view().resolve(MergeView::Choice::Mine);
    QTest::keyClick(merge, Qt::Key_Escape);
    const auto *question = openDialog<QMessageBox>(*merge);
    QVERIFY(question && click(*question, u"Keep Editing"_s));
    merge->view().save();
    QVERIFY(PlanReview(f.window()).send());
    QCOMPARE(f.get("/app/shop/config"), shopFile("4"));
}

void MaskedEditorsTest::formsMaskPasswordsAndFitASmallScreen()
{
    Fixture f;
    HookReceiver receiver;
    QVERIFY(f.begin() && receiver.start());
    const QByteArray url = receiver.url("/status?code=500").replace("://", "://ci:HIDE@");
    QVERIFY(f.put("/app/shop/web-hooks/ci", hookBody("ci", url)) && f.put("/app/shop/config", shopFile("4")));
    QVERIFY(f.put("/srv/shop/web1", R"({"name": "web1", "endpoints": {"http": ")" + url + "\"}}"));
    for (const QByteArray path : {"/srv/shop/web1", "/app/shop/web-hooks/ci"}) {
        QVERIFY(f.open(path));
        auto *field = f.editor().findChild<QLineEdit *>(path.startsWith("/srv") ? u"memberValue"_s : u"endpoint"_s);
        f.editor().showTab(f.editor().findChild<ResourceForm *>()); // A web-hook opens with its deliveries.
        QTRY_COMPARE(field->text().toUtf8(), url);
        QTest::keyClicks(field, u"&a=1"_s);
        QVERIFY(!field->displayText().contains("HIDE"_L1) && !showsSecret(f.editor()));
        f.editor().save();
        QVERIFY(PlanReview(f.window()).send());
        QVERIFY(f.get(path).contains(url + "&a=1"));
        QVERIFY(click(f.editor(), u"editorSecrets"_s) && field->displayText().contains("HIDE"_L1));
    }
    QTRY_COMPARE(f.editor().findChild<ResourceForm *>()->verticalScrollBar()->maximum(), 0);
}

QTEST_MAIN(MaskedEditorsTest)

} // namespace tst_maskededitors

#include "tst_maskededitors.moc"
