// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/jsoneditor.h"
#include "editor/mergeview.h"
#include "editor/pane/panecolumn.h"

#include <QAction>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>
#include <QTranslator>
#include <QtTest>

namespace tst_mergeview
{

using namespace nesoi;
using namespace Qt::StringLiterals;

class MergeViewTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();

    void mergesChangesOfOneSide();
    void alignsConflicts();
    void resolvesConflictsByKeyboard();
    void resolvesConflictsByMouse();
    void takingBothInsertsAComma();
    void takingARemovalRemovesTheLines();
    void goesToTheNextOpenConflict();
    void choiceCanBeChanged();
    void doesNotOverwriteEdits();
    void editingThePlaceholderResolvesTheConflict();
    void undoReopensAConflict();
    void savesOnlyValidTextWithoutConflicts();
    void savesByKeyboard();
    void cancels();
    void synchronizesScrolling();
    void ignoresOrderAndWhiteSpace();
    void newTextsResetTheView();
    void updatesTextsForAnotherLanguage();

private:
    void show(const QByteArray &mine, const QByteArray &base, const QByteArray &theirs);
    [[nodiscard]] QByteArray result() const { return m_view->result().text(); }
    [[nodiscard]] CodePane &column(int index) const { return m_view->findChildren<PaneColumn *>().at(index)->pane(); }
    [[nodiscard]] QPushButton *button(const QString &text) const;
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier)
    {
        QTest::keyClick(&m_view->result().pane(), key, modifiers);
    }

    std::unique_ptr<MergeView> m_view;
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

const QByteArray base = R"({"config": {"a": 1, "b": 2, "c": 3, "d": 4, "e": 5}, "name": "shop"})";
/// Compared with base, there are two conflicts (b, d), one change of mine (a), and one of theirs (e).
const QByteArray mine = R"({"config": {"a": 10, "b": 20, "c": 3, "d": 40, "e": 5}, "name": "shop"})";
const QByteArray theirs = R"({"config": {"a": 1, "b": 200, "c": 3, "d": 400, "e": 500}, "name": "shop"})";

bool hasMarker(const CodePane &pane, int row, CodePane::Marker marker)
{
    return (pane.markersAtLine(row) & 1U << marker) != 0;
}

/// Replaces QsciScintilla::annotation(), which returns uninitialised memory in QScintilla 2.14.
QByteArray annotationAt(const CodePane &pane, int line)
{
    const auto row = static_cast<unsigned long>(line);
    QByteArray text(pane.SendScintilla(QsciScintilla::SCI_ANNOTATIONGETTEXT, row, static_cast<void *>(nullptr)), '\0');
    pane.SendScintilla(QsciScintilla::SCI_ANNOTATIONGETTEXT, row, static_cast<void *>(text.data()));
    return text;
}

} // namespace

void MergeViewTest::init()
{
    m_view = std::make_unique<MergeView>();
    m_view->resize(900, 600);
}

void MergeViewTest::cleanup()
{
    m_view.reset();
}

void MergeViewTest::show(const QByteArray &mineText, const QByteArray &baseText, const QByteArray &theirText)
{
    m_view->setTexts(mineText, baseText, theirText, "/app/shop");
    m_view->show();
    m_view->setFocus();
    QVERIFY(QTest::qWaitForWindowActive(m_view.get(), testPatienceMs));
}

QPushButton *MergeViewTest::button(const QString &text) const
{
    const QList<QPushButton *> buttons = m_view->findChildren<QPushButton *>();
    const auto found = std::find_if(buttons.begin(), buttons.end(),
                                    [&](const QPushButton *each) { return each->text().remove(u'&') == text; });
    return found == buttons.end() ? nullptr : *found;
}

void MergeViewTest::mergesChangesOfOneSide()
{
    show(R"({"config": {"a": 10, "b": 2}, "name": "shop"})", R"({"config": {"a": 1, "b": 2}, "name": "shop"})",
         R"({"config": {"a": 1, "b": 20}, "name": "shop"})");
    QCOMPARE(m_view->conflictCount(), 0);
    QCOMPARE(m_view->currentConflict(), -1);
    QCOMPARE(result(),
             QByteArray("{\n  \"config\": {\n    \"a\": 10,\n    \"b\": 20\n  },\n  \"name\": \"shop\"\n}\n"));
    QVERIFY(m_view->canSave());
    QVERIFY(button(u"Continue"_s)->isEnabled());
    QVERIFY(!m_view->canResolve());
}

void MergeViewTest::alignsConflicts()
{
    show(R"({"a": 1, "b": [1, 2], "c": 1})", R"({"a": 1, "b": 2, "c": 1})", R"({"a": 1, "b": 3, "c": 1})");
    QCOMPARE(m_view->conflictCount(), 1);
    for (int i = 0; i < 3; ++i) {
        QCOMPARE(column(i).lines(), column(0).lines());
        QVERIFY(hasMarker(column(i), 2, CodePane::ConflictLine));
        QVERIFY(hasMarker(column(i), 2, CodePane::CurrentSign));
        QCOMPARE(column(i).text(column(i).lines() - 2).trimmed(), u"\"c\": 1"_s);
    }
    QVERIFY(hasMarker(column(1), 3, CodePane::FillerLine));
}

void MergeViewTest::resolvesConflictsByKeyboard()
{
    show(mine, base, theirs);
    QCOMPARE(m_view->conflictCount(), 2);
    QCOMPARE(m_view->conflictsLeft(), 2);
    QVERIFY(result().contains("\"a\": 10,"));
    QVERIFY(result().contains("\"e\": 500"));
    press(Qt::Key_1, Qt::AltModifier);
    QVERIFY(result().contains("    \"b\": 20,\n"));
    QCOMPARE(m_view->conflictsLeft(), 1);
    QCOMPARE(m_view->currentConflict(), 1);
    press(Qt::Key_2, Qt::AltModifier);
    QVERIFY(result().contains("    \"d\": 400,\n"));
    QCOMPARE(m_view->conflictsLeft(), 0);
    QCOMPARE(result(),
             QByteArray("{\n  \"config\": {\n    \"a\": 10,\n    \"b\": 20,\n    \"c\": 3,\n    \"d\": 400,\n"
                        "    \"e\": 500\n  },\n  \"name\": \"shop\"\n}\n"));
    press(Qt::Key_3, Qt::AltModifier);
    QVERIFY(result().contains("    \"d\": 40,\n    \"d\": 400,\n"));
    QVERIFY(!m_view->canSave()); // The name "d" occurs twice.
}

void MergeViewTest::resolvesConflictsByMouse()
{
    show(mine, base, theirs);
    const QList<QToolButton *> buttons = m_view->findChildren<QToolButton *>();
    const auto theirsButton = std::find_if(buttons.begin(), buttons.end(), [](const QToolButton *each) {
        return each->defaultAction() && each->defaultAction()->text() == u"Take &Theirs"_s;
    });
    QVERIFY(theirsButton != buttons.end());
    QTest::mouseClick(*theirsButton, Qt::LeftButton);
    QTest::mouseClick(*theirsButton, Qt::LeftButton);
    QVERIFY(result().contains("\"b\": 200,") && result().contains("\"d\": 400,"));
    QVERIFY(button(u"Continue"_s)->isEnabled());
}

void MergeViewTest::takingBothInsertsAComma()
{
    show(R"({"config": {"a": 1, "x": 1}, "name": "shop"})", R"({"config": {"a": 1}, "name": "shop"})",
         R"({"config": {"a": 1, "y": 1}, "name": "shop"})");
    QCOMPARE(m_view->conflictCount(), 1);
    m_view->resolve(MergeView::Choice::Both);
    QVERIFY(result().contains("    \"a\": 1,\n    \"x\": 1,\n    \"y\": 1\n"));
    QVERIFY(m_view->canSave());
}

void MergeViewTest::takingARemovalRemovesTheLines()
{
    show(R"({"a": 1, "c": 3})", R"({"a": 1, "b": 2, "c": 3})", R"({"a": 1, "b": 20, "c": 3})");
    QCOMPARE(m_view->conflictCount(), 1);
    m_view->resolve(MergeView::Choice::Mine);
    QCOMPARE(result(), QByteArray("{\n  \"a\": 1,\n  \"c\": 3\n}\n"));
    m_view->resolve(MergeView::Choice::Theirs); // The user can still choose the other version.
    QCOMPARE(result(), QByteArray("{\n  \"a\": 1,\n  \"b\": 20,\n  \"c\": 3\n}\n"));
}

void MergeViewTest::goesToTheNextOpenConflict()
{
    show(mine, base, theirs);
    press(Qt::Key_F7);
    QCOMPARE(m_view->currentConflict(), 1);
    QVERIFY(hasMarker(column(0), 5, CodePane::CurrentSign));
    press(Qt::Key_F7);
    QCOMPARE(m_view->currentConflict(), 1);
    m_view->resolve(MergeView::Choice::Mine);
    QCOMPARE(m_view->currentConflict(), 0); // Continues at the beginning, with the conflict that is left.
    press(Qt::Key_F7, Qt::ShiftModifier);
    QCOMPARE(m_view->currentConflict(), 0);
}

void MergeViewTest::choiceCanBeChanged()
{
    show(mine, base, theirs);
    m_view->resolve(MergeView::Choice::Mine);
    m_view->resolve(MergeView::Choice::Mine);
    m_view->goToPrevious();
    QVERIFY(m_view->canResolve());
    // The position of the conflict changes if lines are added before it.
    m_view->result().replaceText({0, 0}, "\n\n");
    m_view->resolve(MergeView::Choice::Theirs);
    QVERIFY(result().contains("    \"b\": 200,\n    \"c\": 3,\n    \"d\": 40,\n"));
}

void MergeViewTest::doesNotOverwriteEdits()
{
    show(mine, base, theirs);
    m_view->resolve(MergeView::Choice::Mine);
    m_view->goToPrevious();
    const qsizetype at = result().indexOf("20,");
    m_view->result().replaceText({at, 2}, "21");
    QVERIFY(!m_view->canResolve());
    m_view->resolve(MergeView::Choice::Theirs);
    QVERIFY(result().contains("\"b\": 21,"));
}

void MergeViewTest::editingThePlaceholderResolvesTheConflict()
{
    show(mine, base, theirs);
    const qsizetype at = result().indexOf("<<<<<<< 1 >>>>>>>");
    QVERIFY(at > 0);
    m_view->result().pane().select({at, 17});
    QTest::keyClicks(&m_view->result().pane(), u"\"b\": 77,"_s);
    QCOMPARE(m_view->conflictsLeft(), 1);
    QVERIFY(!m_view->canResolve());
    press(Qt::Key_F7);
    press(Qt::Key_1, Qt::AltModifier);
    QCOMPARE(m_view->conflictsLeft(), 0);
    QVERIFY(m_view->canSave());
    QVERIFY(result().contains("    \"b\": 77,\n    \"c\": 3,\n    \"d\": 40,\n"));
}

void MergeViewTest::undoReopensAConflict()
{
    show(mine, base, theirs);
    const QByteArray reloadNeeded = result();
    press(Qt::Key_1, Qt::AltModifier);
    press(Qt::Key_1, Qt::AltModifier);
    QCOMPARE(m_view->conflictsLeft(), 0);
    press(Qt::Key_Z, Qt::ControlModifier);
    QCOMPARE(m_view->conflictsLeft(), 1);
    press(Qt::Key_Z, Qt::ControlModifier);
    QCOMPARE(result(), reloadNeeded);
    QTRY_VERIFY(hasMarker(column(0), 3, CodePane::ConflictLine));
    m_view->goToPrevious();
    press(Qt::Key_2, Qt::AltModifier);
    QVERIFY(result().contains("\"b\": 200,"));
}

void MergeViewTest::savesOnlyValidTextWithoutConflicts()
{
    show(mine, base, theirs);
    const QSignalSpy saved(m_view.get(), &MergeView::saveRequested);
    QVERIFY(!m_view->canSave());
    QVERIFY(!button(u"Continue"_s)->isEnabled());
    QVERIFY(m_view->result().message().isEmpty()); // Open conflicts are not reported as invalid JSON.
    m_view->save();
    m_view->resolve(MergeView::Choice::Mine);
    m_view->resolve(MergeView::Choice::Mine);
    QVERIFY(button(u"Continue"_s)->isEnabled());
    m_view->result().replaceText({0, 1}, "[");
    m_view->save();
    QCOMPARE(saved.count(), 0);
    QVERIFY(!button(u"Continue"_s)->isEnabled());
    QVERIFY(!m_view->result().message().isEmpty());
    m_view->result().replaceText({0, 1}, "{");
    QTRY_VERIFY(button(u"Continue"_s)->isEnabled());
    QTest::mouseClick(button(u"Continue"_s), Qt::LeftButton);
    QCOMPARE(saved.count(), 1);
    QCOMPARE(saved.first().first().toByteArray(), result());
}

void MergeViewTest::savesByKeyboard()
{
    show(mine, base, theirs);
    const QSignalSpy saved(m_view.get(), &MergeView::saveRequested);
    press(Qt::Key_2, Qt::AltModifier);
    press(Qt::Key_2, Qt::AltModifier);
    press(Qt::Key_Return, Qt::ControlModifier);
    QCOMPARE(saved.count(), 1);
    QVERIFY(!saved.first().first().toByteArray().contains('<'));
}

void MergeViewTest::cancels()
{
    show(mine, base, theirs);
    const QSignalSpy cancelled(m_view.get(), &MergeView::cancelled);
    QTest::mouseClick(button(u"Cancel"_s), Qt::LeftButton);
    QCOMPARE(cancelled.count(), 1);
}

void MergeViewTest::synchronizesScrolling()
{
    QByteArray members;
    for (int i = 1000; i < 1200; ++i)
        members += ", \"m" + QByteArray::number(i) + "\": 1";
    show(QByteArray(mine).insert(mine.size() - 1, members), QByteArray(base).insert(base.size() - 1, members),
         QByteArray(theirs).insert(theirs.size() - 1, members));
    column(1).verticalScrollBar()->setValue(50);
    QCOMPARE(column(0).verticalScrollBar()->value(), 50);
    QCOMPARE(column(2).verticalScrollBar()->value(), 50);
    column(2).verticalScrollBar()->setValue(20);
    QCOMPARE(column(0).verticalScrollBar()->value(), 20);
}

void MergeViewTest::ignoresOrderAndWhiteSpace()
{
    show(R"({"b": 2, "a": 1})", R"({"a": 1, "b": 2})", "{\n\"a\":1,\n\"b\":3}");
    QCOMPARE(m_view->conflictCount(), 0);
    QCOMPARE(result(), QByteArray("{\n  \"a\": 1,\n  \"b\": 3\n}\n"));
}

void MergeViewTest::newTextsResetTheView()
{
    show(mine, base, theirs);
    m_view->resolve(MergeView::Choice::Mine);
    m_view->setTexts(base, base, base, "/app/shop");
    QCOMPARE(m_view->conflictCount(), 0);
    QVERIFY(m_view->canSave());
    m_view->setTexts("", "", "", "/app/shop");
    QVERIFY(!m_view->canSave());
    m_view->setTexts(mine, base, theirs, "/app/shop");
    QCOMPARE(m_view->conflictsLeft(), 2);
}

void MergeViewTest::updatesTextsForAnotherLanguage()
{
    show(mine, base, theirs);
    OtherLanguage other;
    QVERIFY(QCoreApplication::installTranslator(&other));
    QTRY_VERIFY(button(u"<Continue>"_s) != nullptr);
    QVERIFY(column(0).accessibleName().startsWith(u'<'));
    const int line = m_view->result().pane().lineAt(result().indexOf("<<<<<<<"));
    QVERIFY(annotationAt(m_view->result().pane(), line).startsWith('<'));
    QVERIFY(QCoreApplication::removeTranslator(&other));
    QTRY_VERIFY(button(u"Continue"_s) != nullptr);
}

QTEST_MAIN(MergeViewTest)

} // namespace tst_mergeview

#include "tst_mergeview.moc"
