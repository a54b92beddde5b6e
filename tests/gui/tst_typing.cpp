// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "consolefixture.h"
#include "editing/form/configeditor.h"
#include "editing/places.h"
#include "editing/plan/plan.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/secretdialog.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "pages/applications/applicationspage.h"
#include "pages/compare/comparedialog.h"
#include "pages/services/servicespage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "rejectingproxy.h"
#include "runninginstance.h"

#include <QClipboard>
#include <QMessageBox>
#include <QTreeWidget>
#include <QWindow>
#include <QtTest>

#include <csignal>

namespace tst_typing
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Has spaces, also at the beginning, and the mnemonic letters of all buttons.
const QByteArray sentence = " send the second record";

/// Sends a key as the window system does: Qt decides which widget or shortcut gets it.
void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
{
    QVERIFY(waitFor([] { return QGuiApplication::focusWindow() != nullptr; }));
    QTest::keyClick(QGuiApplication::focusWindow(), key, modifiers);
}

void type(const QByteArray &text)
{
    for (const char character : text) {
        QVERIFY(QGuiApplication::focusWindow());
        QTest::keyClick(QGuiApplication::focusWindow(), character);
    }
}

/// Returns whether a button is down. In a message box, a letter releases it only later.
bool hasPressedButton(const QWidget &dialog)
{
    return std::ranges::any_of(dialog.findChildren<QAbstractButton *>(), &QAbstractButton::isDown);
}

/// The whole console, which shows the application "shop".
struct Fixture : ConsoleFixture {
    [[nodiscard]] bool start() { return startNodes(1) && put("/app/shop/config?format=yaml", "ttl: 60"); }
    [[nodiscard]] bool begin() { return start() && connect() && open(); }
    [[nodiscard]] bool open()
    {
        window().activateWindow();
        window().open({pageId::applications, u"/app/shop"_s});
        return waitFor([this] { return editor().base() && window().isActiveWindow(); });
    }
    [[nodiscard]] MainWindow &window() { return console().window(); }
    [[nodiscard]] ResourceEditor &editor() { return window().findChild<ApplicationsPage *>()->browser().editor(); }
    [[nodiscard]] JsonEditor &file() { return editor().findChild<ConfigEditor *>()->json(); }
    [[nodiscard]] auto get(const QByteArray &path) { return RestClient(node(0).port()).get(path); }
    /// Changes the file to "ttl: 600".
    void edit()
    {
        file().pane().setFocus();
        press(Qt::Key_End, Qt::ControlModifier);
        type("0");
    }
    /// Types the sentence as soon as a review opens. Returns whether the review then waits for a confirmation.
    [[nodiscard]] bool typeIntoReview()
    {
        if (!openDialog<PlanDialog>(window()))
            return false;
        type(sentence);
        return PlanReview(window()).canSend();
    }
};

bool waitForReason(quint16 port, const QByteArray &path, const QByteArray &reason = sentence)
{
    return waitFor([&] { return RestClient(port).get(path + "/history").body.contains('"' + reason.trimmed() + '"'); });
}

} // namespace

/// Tests that typed text never confirms a dialog, with real key events, the whole console and real nodes.
class TypingTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theReasonOfASaveReachesTheHistory();
    void theReasonStaysWithTheDraft();
    void textIsKeptWhileTheReviewReads();
    void textInListsAndOnButtonsGoesToTheReason();
    void tabAndSpaceStillSend();
    void textNeitherStopsNorRepeatsAFailedChange();
    void textIsDroppedIfTheNodeKeepsNoReasons();
    void enterCancelsADeletion();
    void aCopyToProductionWaitsForItsReason();
    void aHostStaysInServiceUntilEnter();
    void aRolloutHasItsReasonAndItsOwnFields();
    void textDoesNotCancelACreation();
    void textDoesNotDiscardChanges();
    void textDoesNotCloseTheSecretOfAToken();
};

void TypingTest::theReasonOfASaveReachesTheHistory()
{
    Fixture f;
    QVERIFY(f.begin());
    f.edit();
    press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(f.typeIntoReview());
    QCOMPARE(f.get("/app/shop/config").body, "ttl: 60");
    press(Qt::Key_Return);
    QVERIFY(waitForReason(f.node(0).port(), "/app/shop"));
    QCOMPARE(f.get("/app/shop/config").body, "ttl: 600");
    QVERIFY(waitFor([&] { return !f.editor().isEdited(); }));
    QCOMPARE(f.file().text(), "ttl: 600");
}

void TypingTest::theReasonStaysWithTheDraft()
{
    Fixture f;
    QVERIFY(f.begin());
    f.edit();
    press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(f.typeIntoReview());
    press(Qt::Key_Escape);
    f.window().activateWindow(); // There is no window manager that does this.
    QTRY_VERIFY(f.file().pane().hasFocus());
    press(Qt::Key_Backspace);
    QTRY_VERIFY(!f.editor().isEdited());
    type("1");
    f.editor().close();
    f.editor().open(*ResourcePath::parse("/app/shop"));
    QTRY_VERIFY(f.editor().isEdited());
    f.editor().save();
    QVERIFY(PlanReview(f.window()).send());
    QVERIFY(waitForReason(f.node(0).port(), "/app/shop"));

    f.file().replaceText("ttl: 5");
    f.editor().save();
    QCOMPARE(PlanReview(f.window()).dialog().reasonField().text(), QString());
}

void TypingTest::textIsKeptWhileTheReviewReads()
{
    Fixture f;
    QVERIFY(f.begin());
    f.edit();
    f.node(0).suspend();
    press(Qt::Key_S, Qt::ControlModifier);
    const auto *dialog = openDialog<PlanDialog>(f.window());
    QVERIFY(dialog);
    type("longer cache");
    press(Qt::Key_Return); // Nothing is shown yet that it could confirm.
    QCOMPARE(dialog->phase(), PlanDialog::Phase::Reading);
    f.node(0).signal(SIGCONT);
    QVERIFY(PlanReview(f.window()).canSend());
    type(" time");
    press(Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(waitForReason(f.node(0).port(), "/app/shop", "longer cache time"));
}

void TypingTest::textInListsAndOnButtonsGoesToTheReason()
{
    Fixture f;
    QVERIFY(f.begin());
    f.edit();
    press(Qt::Key_S, Qt::ControlModifier);
    const PlanReview review(f.window());
    QVERIFY(review.canSend() && review.select(u"/app/shop"_s));
    for (const char *name : {"changes", "send", "cancel"}) {
        review.child<QWidget>(name).setFocus();
        type("a b ");
    }
    for (CodePane *pane : review.dialog().findChildren<CodePane *>()) {
        if (pane->isVisible())
            pane->setFocus();
    }
    QVERIFY(!review.child<QLineEdit>("reasonField").hasFocus());
    type("c d");
    press(Qt::Key_Return);
    QVERIFY(waitForReason(f.node(0).port(), "/app/shop", "a b a b a b c d"));
}

void TypingTest::tabAndSpaceStillSend()
{
    Fixture f;
    QVERIFY(f.begin());
    f.edit();
    press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(f.typeIntoReview());
    const QPushButton &send = PlanReview(f.window()).child<QPushButton>("send");
    for (int stop = 0; stop < 20 && !send.hasFocus(); ++stop)
        press(Qt::Key_Tab);
    press(Qt::Key_Space);
    QVERIFY(waitForReason(f.node(0).port(), "/app/shop"));
}

void TypingTest::textNeitherStopsNorRepeatsAFailedChange()
{
    Fixture f;
    QVERIFY(f.begin());
    f.window().findChild<QAction *>(u"applications.delete"_s)->trigger();
    const PlanReview review(f.window());
    QVERIFY(review.canSend() && f.put("/app/shop/config", "ttl: 1"));
    type("old");
    f.node(0).suspend();
    QVERIFY(click(review.dialog(), u"send"_s));
    type(sentence); // The reason is on its way, so it stays as it is.
    QCOMPARE(review.dialog().phase(), PlanDialog::Phase::Sending);
    f.node(0).signal(SIGCONT);
    QVERIFY(waitFor([&] { return review.dialog().phase() == PlanDialog::Phase::Failed; }));
    type(" and closed");
    QVERIFY(review.isOpen());
    QCOMPARE(review.dialog().phase(), PlanDialog::Phase::Failed);
    QVERIFY(click(review.dialog(), u"send"_s));
    type(" for ever");
    QVERIFY(waitFor([&] { return review.canSend(); }));
    QCOMPARE(f.get("/app/shop").status, 200);
    press(Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(waitForReason(f.node(0).port(), "/app/shop", "old and closed for ever"));
}

void TypingTest::textIsDroppedIfTheNodeKeepsNoReasons()
{
    Fixture f;
    QVERIFY(f.start());
    RejectingProxy old(f.node(0).port(), {});
    old.reportOldRelease();
    f.window().connectTo({{}, {u"127.0.0.1:%1"_s.arg(old.port())}});
    QVERIFY(waitFor([&] { return f.console().catalog().progress().isComplete; }) && f.open());
    f.edit();
    press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(f.typeIntoReview());
    const PlanReview saving(f.window());
    QVERIFY(saving.child<QLineEdit>("reasonField").isHidden());
    saving.child<QPushButton>("send").setFocus();
    type("a b");
    QCOMPARE(saving.dialog().phase(), PlanDialog::Phase::Reviewing);
    QCOMPARE(f.file().text(), "ttl: 600");
    press(Qt::Key_Return);
    QVERIFY(waitFor([&] { return !saving.isOpen(); }));
    QCOMPARE(f.get("/app/shop/config").body, "ttl: 600");

    f.window().findChild<QAction *>(u"applications.delete"_s)->trigger();
    QVERIFY(f.typeIntoReview());
    const PlanReview deletion(f.window());
    press(Qt::Key_Return);
    QVERIFY(!deletion.isOpen());
    QCOMPARE(f.get("/app/shop").status, 200);
}

void TypingTest::enterCancelsADeletion()
{
    Fixture f;
    QVERIFY(f.begin());
    QAction &remove = *f.window().findChild<QAction *>(u"applications.delete"_s);
    remove.trigger();
    QVERIFY(f.typeIntoReview());
    const PlanReview cancelled(f.window());
    press(Qt::Key_Return);
    QVERIFY(!cancelled.isOpen());
    QCOMPARE(f.get("/app/shop").status, 200);

    remove.trigger(); // The reason is still there.
    QVERIFY(openDialog<PlanDialog>(f.window()) && PlanReview(f.window()).canSend());
    press(Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(waitForReason(f.node(0).port(), "/app/shop"));
    QCOMPARE(f.get("/app/shop").status, 404);
}

void TypingTest::aCopyToProductionWaitsForItsReason()
{
    Fixture f;
    NodeProcess production;
    QVERIFY(f.start() && production.start());
    f.window().connectTo({u"Production"_s, {u"127.0.0.1:%1"_s.arg(production.port())}});
    QVERIFY(f.connect());
    f.window().findChild<QAction *>(u"compareWith"_s)->trigger();
    QVERIFY(waitFor([&] { return click(f.window(), u"compare"_s); }));
    QVERIFY(waitFor([&] { return click(f.window(), u"copyToRight"_s); }));
    QVERIFY(f.typeIntoReview());
    QCOMPARE(RestClient(production.port()).get("/app/shop").status, 404);
    press(Qt::Key_Return);
    QVERIFY(waitForReason(production.port(), "/app/shop"));
}

void TypingTest::aHostStaysInServiceUntilEnter()
{
    Fixture f;
    QVERIFY(f.start() && f.put("/srv/shop/web1", hostBody("web1")) && f.connect());
    f.window().open({pageId::services, u"/srv/shop/web1"_s});
    QAction &takeOut = *f.window().findChild<ServicesPage *>()->action(ServicesPage::Action::TakeOut);
    QVERIFY(waitFor([&] { return takeOut.isEnabled(); }));
    takeOut.trigger();
    QVERIFY(f.typeIntoReview());
    QCOMPARE(f.get("/srv/shop/web1/maintenance").status, 404);
    press(Qt::Key_Return);
    QVERIFY(waitForReason(f.node(0).port(), "/srv/shop/web1/maintenance"));
}

void TypingTest::aRolloutHasItsReasonAndItsOwnFields()
{
    Fixture f;
    QVERIFY(f.begin());
    const RunningInstance instance(f.node(0).port(), u"web1"_s);
    const auto &hosts = f.console().catalog().hosts();
    QVERIFY(waitFor([&] { return hosts.size() == 1 && hosts.at(0).useOf("shop"); }));
    f.edit();
    QVERIFY(waitFor([&] { return click(f.window(), u"rollOut"_s); }));
    QVERIFY(f.typeIntoReview());
    QCOMPARE(f.get("/app/shop/rollout").status, 404);
    const PlanReview review(f.window());
    QVERIFY(click(review.dialog(), u"rolloutOptions"_s));
    auto &steps = review.child<QLineEdit>("steps");
    steps.setFocus();
    type("1, 100%");
    QCOMPARE(steps.text(), u"1, 100%"_s);
    press(Qt::Key_Return);
    QVERIFY(waitForReason(f.node(0).port(), "/app/shop/rollout"));
}

void TypingTest::textDoesNotCancelACreation()
{
    Fixture f;
    QVERIFY(f.begin());
    f.window().findChild<QAction *>(u"applications.new"_s)->trigger();
    const QPointer<CreateDialog> dialog = openDialog<CreateDialog>(f.window());
    QVERIFY(dialog);
    type("till");
    f.node(0).suspend();
    QVERIFY(click(*dialog, u"create"_s));
    type(sentence);
    QVERIFY(dialog && dialog->isVisible());
    f.node(0).signal(SIGCONT);
    QVERIFY(waitFor([&] { return f.isBannerShown(u"/app/till was created"_s); }));
}

void TypingTest::textDoesNotDiscardChanges()
{
    Fixture f;
    QVERIFY(f.begin());
    f.edit();
    f.window().close();
    const QPointer<QMessageBox> question = openDialog<QMessageBox>(f.window());
    QVERIFY(question);
    type(sentence);
    QVERIFY(question && question->isVisible() && !hasPressedButton(*question));
    press(Qt::Key_Return);
    QVERIFY(waitFor([&] { return !question; }));
    QVERIFY(f.window().isVisible() && f.editor().isEdited());
    QCOMPARE(f.file().text(), "ttl: 600");
}

void TypingTest::textDoesNotCloseTheSecretOfAToken()
{
    ConsoleFixture f;
    showSecret(nullptr, *ResourcePath::tokens().member("ci"), {.secret = u"nesoi_secret"_s}, &f.console().window());
    const QPointer<QMessageBox> secret = openDialog<QMessageBox>(f.console().window());
    QVERIFY(secret);
    type(sentence);
    QVERIFY(secret && secret->isVisible() && !hasPressedButton(*secret));
    press(Qt::Key_Return);
    QCOMPARE(QGuiApplication::clipboard()->text(), u"nesoi_secret"_s);
}

QTEST_MAIN(TypingTest)

} // namespace tst_typing

#include "tst_typing.moc"
