// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/findbar.h"
#include "editor/pane/codepane.h"
#include "shell/banner/fadedeffect.h"
#include "shell/look/boxes.h"

#include <QApplication>
#include <QClipboard>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QtTest>

namespace tst_codepane
{

using namespace nesoi;
using namespace Qt::StringLiterals;

class CodePaneTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void coloursEachFormat_data();
    void coloursEachFormat();
    void keepsEveryByte();
    void typesTheLineEndOfTheText_data();
    void typesTheLineEndOfTheText();
    void pastedFileKeepsItsLineEnds();
    void indentsWithTabsIfTheTextDoes();
    void findsBehindAByteOrderMark();
    void wrapsLongLines();
    void replacesOneMatchAfterTheOther();
    void replacesAllInOneStep();
    void fadedPaneShowsOnlyItsPresentText();
};

namespace
{

QColor colourAt(CodePane &pane, qsizetype offset)
{
    pane.recolor();
    const long style = pane.SendScintilla(QsciScintilla::SCI_GETSTYLEAT, static_cast<unsigned long>(offset));
    const auto bgr = static_cast<QRgb>(pane.SendScintilla(QsciScintilla::SCI_STYLEGETFORE, style));
    return {qBlue(bgr), qGreen(bgr), qRed(bgr)};
}

} // namespace

void CodePaneTest::coloursEachFormat_data()
{
    QTest::addColumn<QByteArray>("text");

    QTest::newRow("json") << QByteArray("// note\n{\"port\": 80}\n");
    QTest::newRow("yaml") << QByteArray("# note\nport: 80\n");
    QTest::newRow("toml") << QByteArray("# note\n[server]\nport = 80\n");
    QTest::newRow("ini") << QByteArray("; note\r\n[server]\r\nport=80\r\n");
    QTest::newRow("env") << QByteArray("# note\nport=80\n");
    QTest::newRow("properties") << QByteArray("# note\nport: 80\n");
}

void CodePaneTest::coloursEachFormat()
{
    QFETCH(QByteArray, text);
    CodePane pane;
    pane.setBytes(text);
    pane.setFormat(parseFormat(QTest::currentDataTag()).value_or(ConfigFormat::Text));
    QPalette dark;
    dark.setColor(QPalette::Base, QColor(30, 31, 34));
    dark.setColor(QPalette::Text, QColor(230, 230, 230));
    for (const QPalette &palette : {QPalette(), dark}) {
        pane.setPalette(palette);
        QCOMPARE(colourAt(pane, text.indexOf("port")).name(), pane.theme().name.name());
        QCOMPARE(colourAt(pane, text.indexOf("note")).name(), pane.theme().muted.name());
    }
    pane.setFormat(ConfigFormat::Text);
    QCOMPARE(colourAt(pane, text.indexOf("port")).name(), pane.theme().text.name());
}

void CodePaneTest::keepsEveryByte()
{
    const QByteArray text = QByteArrayLiteral("\xEF\xBB\xBFk: 1\r\n\tm: \0 \nn\rlast");
    CodePane pane;
    pane.setBytes(text);
    pane.setFormat(ConfigFormat::Yaml);
    pane.goTo(text.size());
    QTest::keyClicks(&pane, u"!"_s);
    QCOMPARE(pane.bytes(), text + '!');
}

void CodePaneTest::typesTheLineEndOfTheText_data()
{
    QTest::addColumn<QByteArray>("end");

    QTest::newRow("LF") << QByteArray("\n");
    QTest::newRow("CRLF") << QByteArray("\r\n");
    QTest::newRow("CR") << QByteArray("\r");
}

void CodePaneTest::typesTheLineEndOfTheText()
{
    QFETCH(QByteArray, end);
    CodePane pane;
    pane.setBytes("other\r\nfile");
    pane.replaceRange({0, pane.length()}, "a" + end + "b");
    QCOMPARE(pane.lineEnd(), end);
    pane.setBytes("a" + end + "b");
    pane.goTo(1);
    QTest::keyClick(&pane, Qt::Key_Return);
    QApplication::clipboard()->setText(u"x\ny"_s);
    pane.paste();
    QCOMPARE(pane.bytes(), "a" + end + "x" + end + "y" + end + "b");
}

void CodePaneTest::pastedFileKeepsItsLineEnds()
{
    CodePane pane;
    pane.setBytes("{\n}\n");
    pane.selectAll();
    QApplication::clipboard()->setText(u"a=1\r\nb=2\r\n"_s);
    pane.paste();
    QCOMPARE(pane.bytes(), QByteArray("a=1\r\nb=2\r\n"));
}

void CodePaneTest::indentsWithTabsIfTheTextDoes()
{
    CodePane pane;
    pane.setBytes("a\n\tb");
    QTest::keyClick(&pane, Qt::Key_Tab);
    QCOMPARE(pane.bytes(), QByteArray("\ta\n\tb"));
    pane.setBytes("a\n  b");
    QTest::keyClick(&pane, Qt::Key_Tab);
    QCOMPARE(pane.bytes(), QByteArray("  a\n  b"));
}

void CodePaneTest::findsBehindAByteOrderMark()
{
    CodePane pane;
    pane.setBytes("\xEF\xBB\xBFport=80");
    QVERIFY(pane.findAll(u"80"_s, true, 10) == std::vector<TextRange>({{8, 2}}));
}

void CodePaneTest::wrapsLongLines()
{
    CodePane pane;
    pane.resize(300, 200);
    pane.setBytes(QByteArray("word ").repeated(100));
    pane.setWrapping(true);
    pane.show();
    QVERIFY(pane.isWrapping());
    QTRY_VERIFY(pane.SendScintilla(QsciScintilla::SCI_WRAPCOUNT, 0) > 1);
    QCOMPARE(pane.lines(), 1);
}

void CodePaneTest::replacesOneMatchAfterTheOther()
{
    QWidget window;
    auto *pane = new CodePane(&window);
    auto *bar = new FindBar(*pane, &window);
    pane->setBytes("db db\r\nDB");
    bar->openReplace();
    bar->findChild<QLineEdit *>()->setText(u"db"_s);
    auto *replacement = bar->findChild<QLineEdit *>(u"replacement"_s);
    replacement->setText(u"dbé"_s); // It contains what is searched for.
    replacement->setFocus();
    QTest::keyClick(replacement, Qt::Key_Return);
    QCOMPARE(pane->bytes(), QByteArray("dbé db\r\nDB"));
    bar->next();
    bar->findChild<QPushButton *>(u"replace"_s)->click();
    QCOMPARE(pane->bytes(), QByteArray("dbé db\r\ndbé"));

    pane->setReadOnly(true);
    bar->openReplace();
    QVERIFY(!replacement->isVisibleTo(bar));
}

void CodePaneTest::replacesAllInOneStep()
{
    QWidget window;
    auto *pane = new CodePane(&window);
    auto *bar = new FindBar(*pane, &window);
    constexpr int lines = 12'000; // More than the bar counts.
    const QByteArray text = QByteArray("é\t= old\r\n").repeated(lines);
    pane->setBytes(text);
    bar->openReplace();
    bar->findChild<QLineEdit *>()->setText(u"old"_s);
    bar->findChild<QLineEdit *>(u"replacement"_s)->setText(u"newer"_s);
    bar->findChild<QPushButton *>(u"replaceAll"_s)->click();
    QVERIFY(pane->bytes() == QByteArray("é\t= newer\r\n").repeated(lines));
    pane->undo();
    QVERIFY(pane->bytes() == text);
}

void CodePaneTest::fadedPaneShowsOnlyItsPresentText()
{
    QWidget window;
    auto *page = new QWidget;
    auto *pane = new CodePane;
    boxColumn(0, {pane}, page);
    boxColumn(0, {page}, &window);
    window.resize(300, 200);
    pane->setBytes(QByteArray("\"first lines\"\n").repeated(50) + QByteArray("2\n").repeated(100));
    page->setGraphicsEffect(new FadedEffect(page));
    window.show();
    QVERIFY(QTest::qWaitForWindowExposed(&window, testPatienceMs));
    window.repaint();
    pane->setFirstVisibleLine(60);
    pane->viewport()->repaint();
    // grab() would paint everything again, on a clean background.
    const QRect text(60, 0, 150, 150);
    const QImage shown = window.screen()->grabWindow(window.winId()).toImage().copy(text);
    const QImage clean = window.grab(text).toImage();
    QCOMPARE(shown.convertToFormat(QImage::Format_RGB32), clean.convertToFormat(QImage::Format_RGB32));
}

QTEST_MAIN(CodePaneTest)

} // namespace tst_codepane

#include "tst_codepane.moc"
