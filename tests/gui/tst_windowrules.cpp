// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "consolefixture.h"
#include "shell/look/windowrules.h"

#include <QDialog>
#include <QLabel>
#include <QMessageBox>
#include <QScreen>
#include <QToolTip>
#include <QtTest>

namespace tst_windowrules
{

using namespace nesoi;
using namespace Qt::StringLiterals;

class WindowRulesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void toolTipsAreNoHtml();
    void messageBoxesAreNoHtml();
    void windowsShrinkToTheScreen();
    void smallWindowKeepsItsPlace();
};

void WindowRulesTest::toolTipsAreNoHtml()
{
    ConsoleFixture fixture;
    for (const QString &text : {u"plain"_s, u"<h1>big</h1>"_s}) { // Qt uses the label of the first one again.
        QToolTip::showText({10, 10}, text, &fixture.console().window());
        const QWidgetList windows = QApplication::topLevelWidgets();
        const auto tip = std::ranges::find(windows, Qt::ToolTip, &QWidget::windowType);
        QVERIFY(tip != windows.end());
        const auto &label = dynamic_cast<const QLabel &>(**tip);
        QCOMPARE(label.text(), text);
        QCOMPARE(label.textFormat(), Qt::PlainText);
    }
}

void WindowRulesTest::messageBoxesAreNoHtml()
{
    ConsoleFixture fixture;
    QMessageBox box(QMessageBox::Warning, {}, u"<h1>big</h1>"_s, QMessageBox::Ok, &fixture.console().window());
    box.setInformativeText(u"<img src=x>"_s);
    box.open();
    const auto labels = box.findChildren<QLabel *>();
    QVERIFY(labels.size() >= 2);
    for (const QLabel *label : labels)
        QCOMPARE(label->textFormat(), Qt::PlainText);
}

void WindowRulesTest::windowsShrinkToTheScreen()
{
    QObject owner;
    fitWindowsToScreen(owner);
    QWidget window;
    const QRect screen = window.screen()->availableGeometry();
    window.resize(screen.size() * 2);
    window.move(screen.center());
    window.show();
    QDialog dialog(&window);
    dialog.resize(300, screen.height());
    dialog.open();
    QVERIFY(QTest::qWaitForWindowExposed(&dialog, testPatienceMs));
    QVERIFY(screen.contains(window.frameGeometry()));
    QVERIFY(screen.contains(dialog.frameGeometry()));
    QCOMPARE(dialog.width(), 300);
}

void WindowRulesTest::smallWindowKeepsItsPlace()
{
    QObject owner;
    fitWindowsToScreen(owner);
    QWidget window;
    window.resize(200, 100);
    window.move(50, 60);
    window.show();
    QCOMPARE(window.size(), QSize(200, 100));
    QCOMPARE(window.pos(), QPoint(50, 60));
}

QTEST_MAIN(WindowRulesTest)

} // namespace tst_windowrules

#include "tst_windowrules.moc"
