// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "editor/changeview.h"
#include "editor/diffview.h"
#include "editor/pane/panecolumn.h"
#include "resource/application.h"

#include <QAction>
#include <QCheckBox>
#include <QLabel>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>
#include <QTranslator>
#include <QTreeView>
#include <QtTest>

namespace tst_diffview
{

using namespace nesoi;
using namespace Qt::StringLiterals;

class DiffViewTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();

    void alignsCorrespondingLines();
    void showsUnifiedDiff();
    void changingTheModeKeepsTheCurrentChange();
    void marksDifferentWords();
    void showsChangesByNumbersAndSigns();
    void countsAddedAndRemovedLines();
    void showsThatNothingChanged();
    void selectsChangesByKeyboard();
    void selectsChangesByMouse();
    void scrollsToTheFirstChange();
    void synchronizesScrollingAndZooming();
    void showsEmptyTexts();
    void isReadOnly();
    void updatesTextsForAnotherLanguage();
    void showsLargeTexts();
    void foldsUnchangedLinesUntilClicked();
    void wrappedRowsStaySideBySide();
    void showsAChangeInAVeryLongLine();
    void masksSecretsUntilAsked();
    void showsTheLinesOfAFile();
    void listsSevenChangesAtOnce();
    void showsTheSelectedChangeInTheText();
    void saysWhyAChoiceIsInvalid();
    void listsTenThousandChanges();

private:
    [[nodiscard]] CodePane &before() const { return m_view->findChild<PaneColumn *>(u"before"_s)->pane(); }
    [[nodiscard]] CodePane &after() const { return m_view->findChild<PaneColumn *>(u"after"_s)->pane(); }
    void setTexts(const QByteArray &beforeText, const QByteArray &afterText);
    void show(const QByteArray &beforeText, const QByteArray &afterText);
    [[nodiscard]] QString header() const;
    [[nodiscard]] int currentChange() const; ///< Returns −1 if there is none.

    std::unique_ptr<DiffView> m_view;
};

namespace
{

class OtherLanguage : public QTranslator
{
public:
    [[nodiscard]] bool isEmpty() const override { return false; }
    QString translate(const char *, const char *text, const char *, int) const override
    {
        return u'<' + QString::fromUtf8(text) + u'>';
    }
};

bool hasMarker(const CodePane &pane, int row, CodePane::Marker marker)
{
    return (pane.markersAtLine(row) & 1U << marker) != 0;
}

bool isMarked(const CodePane &pane, qsizetype offset, CodePane::Indicator indicator)
{
    return pane.SendScintilla(QsciScintillaBase::SCI_INDICATORVALUEAT, static_cast<unsigned long>(indicator),
                              static_cast<long>(offset))
        != 0;
}

QString marginText(const CodePane &pane, int row)
{
    QByteArray text(32, '\0');
    const auto size = pane.SendScintilla(QsciScintillaBase::SCI_MARGINGETTEXT, static_cast<unsigned long>(row),
                                         static_cast<void *>(text.data()));
    return QString::fromUtf8(text.left(size)).simplified();
}

int firstRow(const CodePane &pane)
{
    return static_cast<int>(pane.SendScintilla(QsciScintillaBase::SCI_GETFIRSTVISIBLELINE));
}

QByteArray numberedLines(int count)
{
    QByteArray text;
    for (int i = 0; i < count; ++i)
        text += "line " + QByteArray::number(i) + '\n';
    return text;
}

QCheckBox &box(const QWidget &view, const QString &name)
{
    return *view.findChild<QCheckBox *>(name);
}

CodePane &paneOf(const QWidget &view, const QString &name)
{
    return view.findChild<PaneColumn *>(name)->pane();
}

long topOf(const CodePane &pane, int row)
{
    return pane.SendScintilla(QsciScintillaBase::SCI_VISIBLEFROMDOCLINE, row);
}

QString currentLine(const CodePane &pane)
{
    return pane.text(pane.markerFindNext(0, 1U << CodePane::CurrentSign)).trimmed();
}

ResourcePath shop()
{
    return *ResourcePath::parse("/app/shop");
}

QByteArray withYaml(const QByteArray &file, const QByteArray &document = {})
{
    return replaceConfigFile(shop(), document, *parseFileMembers(ConfigFormat::Yaml, file, {}))->text;
}

/// Returns a file in which `stage` makes seven differences, far apart.
QByteArray stageFile(const QByteArray &stage, const QByteArray &max)
{
    QByteArray file;
    for (const QByteArray &entry : QList<QByteArray>{
             "database:\n  host: db." + stage + "\n  password: " + stage + "-hunter2\n  pool:\n    max: " + max,
             "log: " + stage, "payment_key: sk_" + stage, "url: https://" + stage + ".example", "banner: " + stage}) {
        file += entry + '\n';
        for (int i = 0; i < 10; ++i)
            file += "filler" + QByteArray::number(file.count('\n')) + ": true\n";
    }
    return file;
}

const QByteArray oldText = "{\n  \"a\": 1,\n  \"gone\": true,\n  \"limit\": 100\n}\n";
const QByteArray newText = "{\n  \"a\": 1,\n  \"limit\": 250,\n  \"x\": []\n}\n";

} // namespace

void DiffViewTest::init()
{
    m_view = std::make_unique<DiffView>();
    m_view->resize(800, 400);
}

void DiffViewTest::cleanup()
{
    m_view.reset();
}

void DiffViewTest::setTexts(const QByteArray &beforeText, const QByteArray &afterText)
{
    const auto withText = [](const QByteArray &text) {
        return replaceConfigFile(shop(), {}, *parseFileMembers(ConfigFormat::Text, text, {}))->text;
    };
    m_view->setDocuments(shop(), withText(beforeText), withText(afterText));
}

QString DiffViewTest::header() const
{
    QString text;
    for (const QLabel *label : m_view->findChildren<QLabel *>())
        text += label->text() + u'\n';
    return text;
}

int DiffViewTest::currentChange() const
{
    return QRegularExpression(u"Change (\\d+) of"_s).match(header()).captured(1).toInt() - 1;
}

void DiffViewTest::show(const QByteArray &beforeText, const QByteArray &afterText)
{
    setTexts(beforeText, afterText);
    m_view->show();
    m_view->setFocus();
    QVERIFY(QTest::qWaitForWindowActive(m_view.get(), testPatienceMs));
}

void DiffViewTest::alignsCorrespondingLines()
{
    show(oldText, newText);
    QCOMPARE(before().bytes(), QByteArray("{\n  \"a\": 1,\n  \"gone\": true,\n  \"limit\": 100\n\n}"));
    QCOMPARE(after().bytes(), QByteArray("{\n  \"a\": 1,\n\n  \"limit\": 250,\n  \"x\": []\n}"));
    QVERIFY(hasMarker(before(), 2, CodePane::RemovedLine));
    QVERIFY(hasMarker(after(), 2, CodePane::FillerLine));
    QVERIFY(hasMarker(after(), 3, CodePane::AddedLine));
    QVERIFY(hasMarker(before(), 4, CodePane::FillerLine));
    QVERIFY(!hasMarker(before(), 1, CodePane::RemovedLine));
}

void DiffViewTest::showsUnifiedDiff()
{
    show(oldText, newText);
    m_view->actions().at(2)->trigger();
    QVERIFY(!before().isVisible());
    QCOMPARE(after().bytes(),
             QByteArray("{\n  \"a\": 1,\n  \"gone\": true,\n  \"limit\": 100\n  \"limit\": 250,\n  \"x\": []\n}"));
    QVERIFY(hasMarker(after(), 3, CodePane::RemovedLine));
    QVERIFY(hasMarker(after(), 4, CodePane::AddedLine));
    QCOMPARE(marginText(after(), 1), u"2 2"_s);
    QCOMPARE(marginText(after(), 3), u"4 −"_s);
    QCOMPARE(marginText(after(), 4), u"3 +"_s);
    QVERIFY(isMarked(after(), after().bytes().indexOf("250"), CodePane::AddedMark));
    QVERIFY(isMarked(after(), after().bytes().indexOf("100"), CodePane::RemovedMark));
}

void DiffViewTest::changingTheModeKeepsTheCurrentChange()
{
    show("a\nb\nc\nd\ne\n", "A\nb\nC\nd\nE\n");
    m_view->actions().at(0)->trigger();
    QTest::keyClick(&after(), Qt::Key_D, Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY(!before().isVisible());
    QCOMPARE(currentChange(), 1);
    QVERIFY(hasMarker(after(), 3, CodePane::CurrentSign));
    const QList<QToolButton *> buttons = m_view->findChildren<QToolButton *>();
    const auto toggle
        = std::find_if(buttons.begin(), buttons.end(), [](const QToolButton *button) { return button->isCheckable(); });
    QVERIFY(toggle != buttons.end());
    QTest::mouseClick(*toggle, Qt::LeftButton);
    QVERIFY(before().isVisible());
}

void DiffViewTest::marksDifferentWords()
{
    show(oldText, newText);
    const qsizetype limit = after().bytes().indexOf("250");
    QVERIFY(isMarked(after(), limit, CodePane::AddedMark));
    QVERIFY(isMarked(after(), limit + 3, CodePane::AddedMark)); // The comma
    QVERIFY(!isMarked(after(), limit - 3, CodePane::AddedMark));
    QVERIFY(isMarked(before(), before().bytes().indexOf("100"), CodePane::RemovedMark));
    // The whole line was removed, so no words are marked.
    QVERIFY(!isMarked(before(), before().bytes().indexOf("gone"), CodePane::RemovedMark));
}

void DiffViewTest::showsChangesByNumbersAndSigns()
{
    show(oldText, newText);
    QCOMPARE(marginText(before(), 1), u"2"_s);
    QCOMPARE(marginText(before(), 2), u"3 −"_s);
    QCOMPARE(marginText(after(), 2), QString());
    QCOMPARE(marginText(after(), 3), u"3 +"_s);
    QCOMPARE(marginText(after(), 5), u"5"_s);
}

void DiffViewTest::countsAddedAndRemovedLines()
{
    show(oldText, newText);
    QVERIFY(header().contains(u">2 line"_s) && header().contains(u"added"_s));
    QCOMPARE(m_view->removedLines(), 2);
    setTexts("a\n", "a\nb\n");
    QCOMPARE(m_view->removedLines(), 0);
    QVERIFY(!header().contains(u"removed"_s));
    QVERIFY(header().contains(u"added"_s));
}

void DiffViewTest::showsThatNothingChanged()
{
    show(oldText, oldText);
    QCOMPARE(m_view->changeCount(), 0);
    QCOMPARE(currentChange(), -1);
    QVERIFY(!after().isVisible());
    const QList<QLabel *> labels = m_view->findChildren<QLabel *>();
    QVERIFY(std::any_of(labels.begin(), labels.end(), [](const QLabel *label) {
        return label->isVisible() && label->text() == u"Nothing has changed."_s;
    }));
    m_view->actions().at(0)->trigger();
    m_view->actions().at(1)->trigger();
    QCOMPARE(currentChange(), -1);
    setTexts(oldText, newText);
    QVERIFY(after().isVisible());
}

void DiffViewTest::selectsChangesByKeyboard()
{
    show("a\nb\nc\nd\ne\n", "A\nb\nC\nd\nE\n");
    QCOMPARE(m_view->changeCount(), 3);
    QCOMPARE(currentChange(), 0);
    QTest::keyClick(&after(), Qt::Key_F7);
    QCOMPARE(currentChange(), 1);
    QVERIFY(hasMarker(after(), 2, CodePane::CurrentSign));
    QVERIFY(hasMarker(before(), 2, CodePane::CurrentSign));
    QVERIFY(!hasMarker(after(), 0, CodePane::CurrentSign));
    QTest::keyClick(&before(), Qt::Key_Down, Qt::AltModifier);
    QCOMPARE(currentChange(), 2);
    QTest::keyClick(&after(), Qt::Key_F7); // There is no next change.
    QCOMPARE(currentChange(), 2);
    QTest::keyClick(&after(), Qt::Key_F7, Qt::ShiftModifier);
    QTest::keyClick(&after(), Qt::Key_Up, Qt::AltModifier);
    QCOMPARE(currentChange(), 0);
}

void DiffViewTest::selectsChangesByMouse()
{
    show("a\nb\nc\n", "A\nb\nC\n");
    const QList<QToolButton *> buttons = m_view->findChildren<QToolButton *>();
    QVERIFY(!buttons.at(0)->isEnabled());
    QTest::mouseClick(buttons.at(1), Qt::LeftButton);
    QCOMPARE(currentChange(), 1);
    QVERIFY(!buttons.at(1)->isEnabled());
    QTest::mouseClick(buttons.at(0), Qt::LeftButton);
    QCOMPARE(currentChange(), 0);
}

void DiffViewTest::scrollsToTheFirstChange()
{
    QByteArray changed = numberedLines(1000);
    changed.replace("line 700\n", "LINE 700\n");
    box(*m_view, u"allLines"_s).setChecked(true);
    show(numberedLines(1000), changed);
    QVERIFY(firstRow(after()) > 600 && firstRow(after()) < 700);
    QCOMPARE(firstRow(before()), firstRow(after()));
}

void DiffViewTest::synchronizesScrollingAndZooming()
{
    box(*m_view, u"allLines"_s).setChecked(true);
    show(numberedLines(1000), numberedLines(1000) + "end\n");
    after().verticalScrollBar()->setValue(100);
    QCOMPARE(before().verticalScrollBar()->value(), 100);
    before().verticalScrollBar()->setValue(300);
    QCOMPARE(after().verticalScrollBar()->value(), 300);
    before().verticalScrollBar()->setMaximum(300); // As if the pane did not have its final size yet
    after().verticalScrollBar()->setValue(400);
    before().verticalScrollBar()->setMaximum(after().verticalScrollBar()->maximum());
    QTRY_COMPARE(before().verticalScrollBar()->value(), 400);
    const int height = before().textHeight(0);
    after().zoomIn(3);
    QTRY_VERIFY(before().textHeight(0) > height);
    QCOMPARE(before().textHeight(0), after().textHeight(0));
}

void DiffViewTest::showsEmptyTexts()
{
    show("", "{\n}\n");
    QVERIFY(header().contains(u">2 line"_s) && header().contains(u"added"_s));
    QVERIFY(hasMarker(after(), 0, CodePane::AddedLine));
    QVERIFY(hasMarker(before(), 1, CodePane::FillerLine));
    setTexts("{\n}\n", "");
    QCOMPARE(m_view->removedLines(), 2);
    m_view->actions().at(2)->trigger();
    QCOMPARE(after().bytes(), QByteArray("{\n}"));
}

void DiffViewTest::isReadOnly()
{
    show(oldText, newText);
    const QByteArray text = after().bytes();
    QTest::keyClicks(&after(), u"x"_s);
    QTest::keyClick(&after(), Qt::Key_Delete);
    QCOMPARE(after().bytes(), text);
}

void DiffViewTest::updatesTextsForAnotherLanguage()
{
    show(oldText, newText);
    OtherLanguage other;
    QVERIFY(QCoreApplication::installTranslator(&other));
    QTRY_COMPARE(before().accessibleName(), u"<Before>"_s);
    QVERIFY(m_view->actions().first()->text().startsWith(u'<'));
    QVERIFY(QCoreApplication::removeTranslator(&other));
    QTRY_COMPARE(before().accessibleName(), u"Before"_s);
    m_view->setTitles(u"Now"_s, u"Then"_s);
    QCOMPARE(before().accessibleName(), u"Now"_s);
}

void DiffViewTest::showsLargeTexts()
{
    const QByteArray text = numberedLines(30000);
    QByteArray changed = text;
    changed.replace("5\n", "five\n"); // Every tenth line
    show(text, changed);
    QCOMPARE(m_view->changeCount(), 3000);
}

void DiffViewTest::foldsUnchangedLinesUntilClicked()
{
    show(numberedLines(100), numberedLines(100).replace("line 50\n", "LINE 50\n"));
    QCOMPARE(after().lines(), 7);
    QVERIFY(after().text(0).contains(u"48"_s));
    QCOMPARE(marginText(after(), 3), u"51 +"_s);
    const int x = after().marginWidth(CodePane::NumberMargin) + 40;
    QTest::mouseClick(after().viewport(), Qt::LeftButton, {}, {x, after().textHeight(0) / 2});
    QTRY_COMPARE(after().lines(), 54);
    QCOMPARE(before().text(0), u"line 0\n"_s);
    QTest::keyClick(&box(*m_view, u"allLines"_s), Qt::Key_Space);
    QCOMPARE(after().lines(), 100);
}

void DiffViewTest::wrappedRowsStaySideBySide()
{
    const QByteArray words = QByteArray("word ").repeated(40);
    show("a\nsame\n" + words + "\nend\n", words.toUpper() + "\nsame\nb\nend\n");
    QTRY_VERIFY(topOf(after(), 1) > 1);
    QTRY_COMPARE(topOf(before(), 1), topOf(after(), 1));
    QTRY_COMPARE(topOf(before(), 3), topOf(after(), 3));
    const long narrow = topOf(after(), 3);
    m_view->resize(1600, 400);
    QTRY_VERIFY(topOf(after(), 3) < narrow && topOf(before(), 3) == topOf(after(), 3));
    QTRY_COMPARE(topOf(before(), 1), topOf(after(), 1));
}

void DiffViewTest::showsAChangeInAVeryLongLine()
{
    const QByteArray half = QByteArray("größe ").repeated(25000);
    show(half + "old " + half, half + "new " + half);
    const QByteArray shown = after().bytes();
    QVERIFY(shown.size() < 500 && shown.isValidUtf8());
    QVERIFY(isMarked(after(), shown.indexOf("new"), CodePane::AddedMark));
}

void DiffViewTest::masksSecretsUntilAsked()
{
    const QByteArray document = R"({"name": "shop", "config": {"pin": 4711, "password": "first"}})";
    const QByteArray changed = QByteArray(document).replace("first", "second");
    m_view->setDocuments(shop(), document, changed, R"({"properties": {"pin": {"writeOnly": true}}})");
    m_view->show();
    QCOMPARE(after().bytes(), before().bytes());
    QVERIFY(!after().bytes().contains("4711") && !after().bytes().contains("second"));
    QVERIFY(hasMarker(after(), 3, CodePane::AddedLine));
    QCOMPARE(currentLine(after()), uR"("password": "***")"_s);
    box(*m_view, u"showSecrets"_s).click();
    QVERIFY(after().bytes().contains("second") && before().bytes().contains("first"));
    m_view->setDocuments(*ResourcePath::parse("/app/other"), document, changed);
    QVERIFY(!after().bytes().contains("second"));
}

void DiffViewTest::showsTheLinesOfAFile()
{
    m_view->setDocuments(shop(), withYaml("a: 1\r\nb: 2\r\n"), withYaml("a: 1\r\nb: 3\r\n"));
    QCOMPARE(after().bytes(), "a: 1\nb: 3");
    QCOMPARE(after().format(), ConfigFormat::Yaml);
    m_view->setDocuments(shop(), withYaml("a: 1\r\n"), withYaml("a: 1\n", R"({"owner": "Ann"})"));
    QVERIFY(before().bytes().contains("CRLF") && after().bytes().contains("Ann"));
    m_view->setDocuments(shop(), withYaml("a: 1\r\nb: 2\n"), withYaml("a: 1\nb: 2\n"));
    QCOMPARE(before().bytes(), "a: 1␍\nb: 2");
    m_view->setDocuments(shop(), R"({"config": 1, "updated_at": "a"})", R"({"updated_at": "b", "config": 1})");
    QCOMPARE(m_view->changeCount(), 0);
}

void DiffViewTest::listsSevenChangesAtOnce()
{
    ChangeView view;
    view.setChanges({shop(), withYaml(stageFile("prod", "200")), withYaml(stageFile("test", "30"))});
    view.resize(1000, 480);
    view.show();
    QVERIFY(QTest::qWaitForWindowExposed(&view, testPatienceMs));
    auto *list = view.findChild<QTreeView *>(u"changes"_s);
    const QAbstractItemModel &model = *list->model();
    QCOMPARE(model.rowCount(), 7);
    QVERIFY(!view.findChild<QWidget *>(u"counter"_s)->isVisible());
    QVERIFY(list->viewport()->rect().contains(list->visualRect(model.index(6, 0))));
    const int height = list->height();
    view.setStyleSheet(u"QTreeView::item { padding: 6px; }"_s);
    QTRY_VERIFY(list->height() > height && list->viewport()->rect().contains(list->visualRect(model.index(6, 0))));
    QVERIFY(!list->accessibleName().isEmpty());
    QCOMPARE(model.index(2, 0).data().toString(), u"database.pool.max"_s);
    QCOMPARE(model.index(2, 1).data().toString(), u"200 → 30"_s);
    QCOMPARE(model.index(1, 1).data().toString(), u"*** → ***"_s);
    box(view, u"showSecrets"_s).click();
    QCOMPARE(model.index(1, 1).data().toString(), u"prod-hunter2 → test-hunter2"_s);

    const QSignalSpy changed(&view, &ChangeView::choiceChanged);
    list->setCurrentIndex(model.index(1, 1));
    QTest::keyClick(list, Qt::Key_Space);
    QCOMPARE(changed.count(), 1);
    QVERIFY(view.changes().result()->contains("prod-hunter2"));
    QVERIFY(!paneOf(view, u"after"_s).bytes().contains("test-hunter2"));
    list->actions().last()->trigger();
    QCOMPARE(view.changes().chosenCount(), 0);

    view.setChanges(view.changes(), false);
    QVERIFY(!model.index(0, 0).data(Qt::CheckStateRole).isValid());
    list->actions().first()->trigger();
    QCOMPARE(view.changes().chosenCount(), 0);
}

void DiffViewTest::showsTheSelectedChangeInTheText()
{
    ChangeView view;
    const CodePane &text = paneOf(view, u"after"_s);
    auto *list = view.findChild<QTreeView *>(u"changes"_s);
    const auto select = [list](int row) { list->setCurrentIndex(list->model()->index(row, 0)); };
    view.setChanges({shop(), withYaml(stageFile("prod", "200")), withYaml(stageFile("test", "30"))});
    select(6);
    QCOMPARE(currentLine(text), u"banner: test"_s);
    QTest::keyClick(list, Qt::Key_Space); // The line is unchanged now, but stays in view.
    QCOMPARE(currentLine(text), u"banner: prod"_s);

    const QByteArray document = R"({"name": "shop", "config": {"a": [1, 2], "b": 1, "c": {"d": 1}, "e": 1}})";
    view.setChanges(
        {shop(), document, R"({"name": "shop", "config": {"a": [1, 3], "b": 1, "c": {"n": 0, "d": 1}, "e": 2}})"});
    select(1);
    QCOMPARE(currentLine(text), uR"("n": 0,)"_s);
    select(2);
    QCOMPARE(currentLine(text), uR"("e": 2)"_s);
    view.setChanges({shop(), {}, document});
    select(1);
    QCOMPARE(currentLine(text), uR"("b": 1,)"_s);
}

void DiffViewTest::saysWhyAChoiceIsInvalid()
{
    ChangeView view;
    view.setChanges(
        {shop(), withYaml("a: &x\n  k: 1\nb:\n  <<: *x\n"), withYaml("a: &x\n  k: 1\n  n: 2\nb:\n  <<: *x\n")});
    auto *problem = view.findChild<QLabel *>(u"choiceProblem"_s);
    QVERIFY(problem->isHidden());
    QAbstractItemModel &model = *view.findChild<QTreeView *>(u"changes"_s)->model();
    model.setData(model.index(1, 0), Qt::Unchecked, Qt::CheckStateRole);
    QVERIFY(!problem->isHidden());
    QVERIFY2(problem->text().contains(u"anchor"_s), qPrintable(problem->text()));
    QCOMPARE(paneOf(view, u"after"_s).bytes(), "a: &x\n  k: 1\n  n: 2\nb:\n  <<: *x");
}

void DiffViewTest::listsTenThousandChanges()
{
    QByteArray file;
    for (int i = 0; i < 10000; ++i)
        file += "k" + QByteArray::number(i) + ": old\n";
    ChangeView view;
    view.setChanges({shop(), withYaml(file), withYaml(QByteArray(file).replace("old", "new"))});
    view.show();
    auto *list = view.findChild<QTreeView *>(u"changes"_s);
    QCOMPARE(list->model()->rowCount(), 10000);
    list->setCurrentIndex(list->model()->index(9999, 0));
    QCOMPARE(currentLine(paneOf(view, u"after"_s)), u"k9999: new"_s);
}

QTEST_MAIN(DiffViewTest)

} // namespace tst_diffview

#include "tst_diffview.moc"
