// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/banner/bannerstack.h"
#include "shell/banner/bannerview.h"
#include "shell/look/theme.h"
#include "shell/window/offlinenotice.h"

#include <QAccessible>
#include <QGraphicsEffect>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QVBoxLayout>
#include <QtTest>

namespace tst_shellbanners
{

using namespace nesoi;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class BannersTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void isHiddenWithoutBanners();
    void showsTheNewestFirst();
    void replacesABannerWithTheSameKey();
    void limitsTheNumberOfBanners();
    void pagedBannersDoNotPileUp();
    void actionRunsAndDismisses();
    void threeButtonsLeaveRoomForTheText();
    void closeButtonDismisses();
    void permanentBannersCannotBeDismissed();
    void removesBannersAfterTheirLifetime();
    void replacedBannerGetsItsFullLifetime();
    void toastsDoNotMoveThePage();
    void bannersAreAlertsForScreenReaders();
    void announcesEveryConfirmation();
    void announcesACountingTextOnce();
    void offlineBannerShowsTheAge_data();
    void offlineBannerShowsTheAge();
    void greysThePageWhileOffline();
    void updatingTheAgeKeepsTheFocus();
    void greyedTextIsReadable();

private:
    static QString text(const BannerStack &stack, int index)
    {
        const QLayoutItem *item = stack.layout()->itemAt(index);
        return item->widget()->findChild<QLabel *>(u"text"_s)->text();
    }
};

void BannersTest::isHiddenWithoutBanners()
{
    QWidget window;
    auto *layout = new QVBoxLayout(&window);
    auto *stack = new BannerStack(&window);
    layout->addWidget(stack);
    window.show();
    QVERIFY(!stack->isVisible());
    stack->post({Banner::Severity::Error, u"Bad."_s});
    QVERIFY(stack->isVisible());
    QVERIFY(stack->dismissNewest());
    QVERIFY(!stack->isVisible());
    QVERIFY(!stack->dismissNewest());
}

void BannersTest::showsTheNewestFirst()
{
    BannerStack stack;
    stack.post({Banner::Severity::Info, u"First."_s});
    stack.post({Banner::Severity::Warning, u"Second."_s});
    QCOMPARE(text(stack, 0), u"Second."_s);
    QVERIFY(stack.dismissNewest());
    QCOMPARE(text(stack, 0), u"First."_s);
}

void BannersTest::replacesABannerWithTheSameKey()
{
    BannerStack stack;
    Banner banner{Banner::Severity::Error, u"Not saved."_s, u"Disk full."_s};
    banner.key = u"save"_s;
    stack.post(banner);
    banner.text = u"Still not saved."_s;
    stack.post(banner);
    QCOMPARE(stack.count(), 1);
    QCOMPARE(text(stack, 0), u"Still not saved."_s);
    stack.remove(u"save"_s);
    QCOMPARE(stack.count(), 0);
}

void BannersTest::limitsTheNumberOfBanners()
{
    BannerStack stack;
    for (int i = 0; i < 10; ++i)
        stack.post({Banner::Severity::Error, QString::number(i)});
    QCOMPARE(stack.count(), BannerStack::maxBanners);
    QCOMPARE(text(stack, 0), u"9"_s);
}

void BannersTest::pagedBannersDoNotPileUp()
{
    BannerStack stack;
    stack.setPaged();
    const auto post = [&stack](const Banner &banner) {
        stack.post(banner);
        QCoreApplication::processEvents();
    };
    const auto shown = [&stack] {
        QStringList texts;
        for (const BannerView *view : stack.findChildren<BannerView *>()) {
            if (view->isVisible())
                texts << view->banner().text;
        }
        return texts.join(u' ');
    };
    const Banner saved{.text = u"Saved."_s, .actions = {{u"Undo"_s, {}}}, .key = u"plan"_s};
    post({.text = u"Offline."_s, .dismissible = false});
    post(saved);
    post(Banner::failed(u"Bad."_s, {}));
    post(Banner::failed(u"Bad."_s, {}));
    QCOMPARE(stack.count(), 3);
    QCOMPARE(shown(), u"Offline. Bad."_s);
    QTest::mouseClick(stack.findChildren<QToolButton *>(u"otherBanners"_s).last(), Qt::LeftButton);
    QCOMPARE(shown(), u"Offline. Saved."_s);
    QTest::keyClick(stack.focusWidget(), Qt::Key_Space);
    QCOMPARE(shown(), u"Offline. Bad."_s);

    stack.post({Banner::Severity::Warning, u"Risky."_s});
    post(saved);
    QCOMPARE(shown(), u"Offline. Saved. Risky."_s);

    for (int i = 0; i < BannerStack::maxPagedBanners; ++i)
        stack.post(Banner::failed(QString::number(i), {}));
    while (stack.count() > 2)
        stack.dismissNewest();
    QCOMPARE(shown(), u"Offline. Saved."_s);
}

void BannersTest::actionRunsAndDismisses()
{
    BannerStack stack;
    int retries = 0;
    stack.post({Banner::Severity::Error, u"Not saved."_s, {}, {{u"Retry"_s, [&retries] { ++retries; }}}});
    auto *button = stack.findChild<QPushButton *>();
    QCOMPARE(button->text(), u"Retry"_s);
    button->setFocus();
    QTest::keyClick(button, Qt::Key_Space);
    QCOMPARE(retries, 1);
    QCOMPARE(stack.count(), 0);
}

void BannersTest::threeButtonsLeaveRoomForTheText()
{
    const Banner::Action action{u"Änderungen zeigen"_s, {}};
    BannerView view({.text = u"Anderswo geändert"_s, .actions = {action, action, action}});
    view.show();
    const QWidget &text = *view.findChild<QLabel *>(u"text"_s);
    QCOMPARE(view.findChildren<QPushButton *>().size(), 3);
    for (const QPushButton *button : view.findChildren<QPushButton *>()) {
        QVERIFY(button->y() > text.geometry().bottom());
        QVERIFY(button->width() >= button->sizeHint().width());
    }

    view.setBanner({.text = u"Gespeichert"_s, .actions = {action}});
    QTRY_COMPARE(view.findChildren<QPushButton *>().size(), 1);
    QTRY_VERIFY(view.findChild<QPushButton *>()->x() > text.geometry().right());
}

void BannersTest::closeButtonDismisses()
{
    BannerStack stack;
    QSignalSpy focusLost(&stack, &BannerStack::focusLost);
    stack.post({Banner::Severity::Error, u"Bad."_s});
    stack.show();
    auto *closeButton = stack.findChild<QToolButton *>(u"dismiss"_s);
    QCOMPARE(closeButton->accessibleName(), u"Dismiss"_s);
    closeButton->setFocus();
    QTest::mouseClick(closeButton, Qt::LeftButton);
    QCOMPARE(stack.count(), 0);
    QCOMPARE(focusLost.size(), 1);
}

void BannersTest::permanentBannersCannotBeDismissed()
{
    BannerStack stack;
    Banner banner{Banner::Severity::Warning, u"Offline."_s};
    banner.dismissible = false;
    stack.post(banner);
    QVERIFY(!stack.dismissNewest());
    QVERIFY(!stack.findChild<QToolButton *>(u"dismiss"_s)->isVisibleTo(&stack));
    QCOMPARE(stack.count(), 1);
}

void BannersTest::removesBannersAfterTheirLifetime()
{
    BannerStack stack;
    Banner banner{Banner::Severity::Good, u"Saved."_s};
    banner.lifetime = 20ms;
    stack.post(banner);
    QCOMPARE(stack.count(), 1);
    QTRY_COMPARE(stack.count(), 0);
}

void BannersTest::replacedBannerGetsItsFullLifetime()
{
    BannerStack stack;
    Banner banner{Banner::Severity::Good, u"a was saved."_s};
    banner.key = u"saved"_s;
    banner.lifetime = 50ms;
    stack.post(banner);
    banner.text = u"b was saved."_s;
    banner.lifetime = 1min;
    stack.post(banner);
    BannerStack other;
    banner.lifetime = 100ms; // Ends after the lifetime of the first banner.
    other.post(banner);
    QTRY_COMPARE(other.count(), 0);
    QCOMPARE(stack.count(), 1);
}

void BannersTest::toastsDoNotMoveThePage()
{
    BannerStack passing;
    BannerStack stack;
    stack.setToasts(passing);
    Banner banner{Banner::Severity::Good, u"Saved."_s};
    banner.key = u"saved"_s;
    banner.lifetime = 1min;
    stack.post(banner);
    stack.post({Banner::Severity::Error, u"Not saved."_s});
    QCOMPARE(stack.count(), 1);
    QCOMPARE(text(stack, 0), u"Not saved."_s);
    QCOMPARE(text(passing, 0), u"Saved."_s);
    QVERIFY(stack.dismissNewest());
    QCOMPARE(passing.count(), 0);
    stack.post(banner);
    stack.remove(u"saved"_s);
    QCOMPARE(passing.count(), 0);
    QCOMPARE(stack.count(), 1);
}

void BannersTest::bannersAreAlertsForScreenReaders()
{
    BannerStack stack;
    stack.post({Banner::Severity::Error, u"“shop” could not be saved."_s, u"The disk is full."_s});
    auto *view = stack.findChild<BannerView *>();
    QAccessibleInterface *interface = QAccessible::queryAccessibleInterface(view);
    QCOMPARE(interface->role(), QAccessible::AlertMessage);
    QCOMPARE(interface->text(QAccessible::Name), u"Error: “shop” could not be saved."_s);
    QCOMPARE(interface->text(QAccessible::Description), u"The disk is full."_s);
}

void BannersTest::announcesEveryConfirmation()
{
    BannerStack stack;
    stack.post(Banner::done(u"a was saved."_s, u"saved"_s, 1min));
    const QSignalSpy done(stack.findChild<BannerView *>(), &BannerView::announced);
    stack.post(Banner::done(u"b was saved."_s, u"saved"_s, 1min));
    QCOMPARE(done.size(), 1);
}

void BannersTest::announcesACountingTextOnce()
{
    BannerStack stack;
    Banner offline{Banner::Severity::Warning, u"Offline for 1 s."_s};
    offline.key = u"offline"_s;
    stack.post(offline);
    const QSignalSpy again(stack.findChild<BannerView *>(), &BannerView::announced);
    offline.text = u"Offline for 2 s."_s;
    stack.post(offline);
    QVERIFY(again.isEmpty());
}

void BannersTest::offlineBannerShowsTheAge_data()
{
    QTest::addColumn<qint64>("seconds");
    QTest::addColumn<QString>("says");

    QTest::newRow("now") << 0LL << u"0 second"_s;
    QTest::newRow("59 s") << 59LL << u"59 second"_s;
    QTest::newRow("a minute") << 60LL << u"1 minute"_s;
    QTest::newRow("an hour less one") << 3599LL << u"59 minute"_s;
    QTest::newRow("an hour") << 3600LL << u"1 hour"_s;
    QTest::newRow("two days") << 172800LL << u"2 day"_s;
}

void BannersTest::offlineBannerShowsTheAge()
{
    QFETCH(qint64, seconds);
    QFETCH(QString, says);
    const QString text = OfflineNotice::ageText(std::chrono::seconds(seconds));
    QVERIFY2(text.contains(says), qPrintable(text));
}

void BannersTest::greysThePageWhileOffline()
{
    BannerStack stack;
    QWidget page;
    OfflineNotice notice(stack, page);
    QSignalSpy retry(&notice, &OfflineNotice::retryRequested);

    ShownConnection state{ShownConnection::Phase::Offline, u"Production"_s, u"10.0.0.1:6553"_s,
                          u"Connection refused."_s, QDateTime::currentDateTimeUtc().addSecs(-200)};
    notice.setState(state);
    QVERIFY(page.graphicsEffect() != nullptr);
    QCOMPARE(stack.count(), 1);
    QVERIFY2(text(stack, 0).contains(u"3 minute"_s), qPrintable(text(stack, 0)));
    QCOMPARE(stack.findChild<QLabel *>(u"reason"_s)->text(), u"Connection refused."_s);
    stack.findChild<QPushButton *>()->click();
    QCOMPARE(retry.size(), 1);
    QCOMPARE(stack.count(), 1); // The banner stays until there is a connection.

    state.phase = ShownConnection::Phase::Connected;
    notice.setState(state);
    QVERIFY(page.graphicsEffect() == nullptr);
    QCOMPARE(stack.count(), 0);
}

void BannersTest::updatingTheAgeKeepsTheFocus()
{
    BannerStack stack;
    QWidget page;
    OfflineNotice notice(stack, page);
    notice.setState({ShownConnection::Phase::Offline, u"P"_s, {}, {}, QDateTime::currentDateTimeUtc().addSecs(-5)});
    auto *button = stack.findChild<QPushButton *>();
    const QString before = text(stack, 0);
    QTRY_VERIFY(text(stack, 0) != before);
    QCOMPARE(stack.findChild<QPushButton *>(), button); // The button was not replaced, so it keeps the focus.
}

void BannersTest::greyedTextIsReadable()
{
    // Calculates the colours of FadedEffect: grey, with an opacity of 75 %, on the colour of the window.
    for (const Theme &theme : {Theme::light(), Theme::dark()}) {
        const auto faded = [&theme](const QColor &colour) {
            const int grey = qGray(colour.rgb());
            const auto mixed = [grey](int ground) { return (grey * 3 + ground) / 4; };
            return QColor(mixed(theme.window.red()), mixed(theme.window.green()), mixed(theme.window.blue()));
        };
        QVERIFY(contrast(faded(theme.text), faded(theme.surface)) >= 4.5);
    }
}

QTEST_MAIN(BannersTest)

} // namespace tst_shellbanners

#include "tst_shellbanners.moc"
