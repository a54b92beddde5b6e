// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "client/jobs/deliveries.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/elidedlabel.h"
#include "editing/resource/renamedialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourcelist.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "hookreceiver.h"
#include "models/deliverymodel.h"
#include "models/filtermodel.h"
#include "models/hookmodel.h"
#include "pages/hooks/deliveriespane.h"
#include "pages/hooks/hookdelegate.h"
#include "pages/hooks/hooklist.h"
#include "pages/hooks/hookspage.h"
#include "pages/hooks/hooktexts.h"
#include "pagewindow.h"
#include "planreview.h"
#include "rejectingproxy.h"
#include "shell/look/theme.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QCompleter>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QToolButton>
#include <QTreeView>

namespace tst_hookspage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

using Action = ResourceBrowser::Action;

/// The page in a window with a menu, and a node with web-hooks.
struct Fixture : PageWindow {
    HookReceiver receiver;
    HooksPage *page = nullptr;

    /// hooks: path of the watched resource and name, such as "/app/dm mine".
    [[nodiscard]] bool begin(const QByteArrayList &hooks, const QStringList &options = {})
    {
        if (!receiver.start() || !start(options))
            return false;
        for (const QByteArray &hook : hooks)
            add(hook.split(' ').at(0), hook.split(' ').at(1));
        open();
        return waitFor([&] { return view().model()->rowCount() == hooks.size(); });
    }
    void open()
    {
        page = new HooksPage(context);
        auto *menus = new QMenuBar(&window); // Shortcuts only work if their actions are in a menu.
        QMenu *menu = menus->addMenu(u"Menu"_s);
        const QList<PageEntry> entries = page->entries();
        for (const PageEntry &entry : entries)
            menu->addAction(entry.action);
        show(page);
    }
    /// endpointPath: determines how the receiver responds. Empty: with 200.
    void add(const QByteArray &subject, const QByteArray &name, const QByteArray &endpointPath = {})
    {
        const QByteArray endpoint = receiver.url(endpointPath.isEmpty() ? "/ok/" + name : endpointPath);
        rest().post(subject + "/web-hooks", hookBody(name, endpoint));
    }
    void change(const QByteArray &application)
    {
        rest().put("/app/" + application, applicationBody(application, QByteArray::number(++m_changes)));
    }
    [[nodiscard]] QTreeView &view() const { return page->browser().list().view(); }
    [[nodiscard]] QLineEdit &filter() const { return *page->findChild<QLineEdit *>(u"hookFilter"_s); }
    [[nodiscard]] QString label(const QString &name) const { return page->findChild<QLabel *>(name)->text(); }
    [[nodiscard]] QString noticeTitle() const { return page->list().findChild<QLabel *>(u"title"_s)->text(); }
    [[nodiscard]] QStringList column(int column) const
    {
        QStringList texts;
        for (int row = 0; row < view().model()->rowCount(); ++row)
            texts << view().model()->index(row, column).data().toString();
        return texts;
    }
    [[nodiscard]] QStringList names() const { return column(HookModel::Name); }
    void clickRow(int row, Qt::KeyboardModifiers modifiers = {}) const
    {
        const QRect place = view().visualRect(view().model()->index(row, 0));
        QTest::mouseClick(view().viewport(), Qt::LeftButton, modifiers, place.center());
    }
    [[nodiscard]] bool waitForShown(const QByteArray &path) const
    {
        return waitFor([&] {
            const auto &shown = page->browser().editor().path();
            return shown && shown->text() == path && page->browser().editor().base();
        });
    }
    [[nodiscard]] bool waitForState(const QString &state) const
    {
        return waitFor([&] { return column(HookModel::Status).contains(state); });
    }
    [[nodiscard]] const QAbstractItemModel &deliveries() const { return *page->deliveries().table().model(); }
    [[nodiscard]] QString delivery(int row, int column) const
    {
        return deliveries().index(row, column).data().toString();
    }
    /// Waits for the result of a test and returns it.
    [[nodiscard]] QString testResult() const
    {
        const auto *result = page->findChild<QWidget *>(u"deliveriesResult"_s);
        QString text;
        (void)waitFor([&] {
            const auto *label = result->findChild<QLabel *>(u"text"_s);
            const auto *reason = result->findChild<QLabel *>(u"reason"_s);
            text = label ? label->text() + u" | "_s + reason->text() : QString();
            return label && label->isVisible();
        });
        return text;
    }
    [[nodiscard]] QByteArrayList stored(const QByteArray &subject)
    {
        return namesIn(rest().get(subject + "/web-hooks"));
    }

private:
    int m_changes = 0;
};

} // namespace

class HooksPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();

    void showsHooksOfApplicationsAndServices();
    void filtersWhileTyping();
    void showsTheStateOfTheReceiver();
    void filtersFailingHooks();
    void explainsFailingHooksAtOnce();
    void advisesWhatToDo_data();
    void advisesWhatToDo();
    void describesEveryState_data();
    void describesEveryState();
    void highlightsFailingHooks();
    void showsDeliveriesWithResponses();
    void masksPasswordsUntilAsked();
    void textsDoNotOverlapTheDeliveries();
    void showsOnlyDeliveriesOfTheSelectedHook();
    void showsTestResults_data();
    void showsTestResults();
    void testsAnUnreachableReceiver();
    void sendsTestsByKeyboard();
    void showsDeliveriesBeforeTheForm();
    void createsByKeyboard();
    void createsTheFirstHook();
    void createsAHookWithTheForm();
    void checksTheSubject();
    void managesAHookForAPrefix();
    void olderNodesHaveNoHooksForAPrefix();
    void duplicates();
    void renames();
    void deletesAfterAChangeOfTheDeliveryState();
    void deletesSeveral();
    void savesAfterAChangeOfTheDeliveryState();
    void keepsSecretsHidden();
    void registersAChat();
    void historyRestoresTheSelection();
    void showsHooksOfOneResource();
    void explainsThatAResourceHasNoHooks();
    void showsThatItIsNotConnected();
    void mirrorsTheLayoutForRightToLeftLanguages();
};

/// Sets the look of the console for the pictures.
void HooksPageTest::initTestCase()
{
    QApplication::setStyle(u"fusion"_s);
    QApplication::setPalette(Theme::light().palette());
    qApp->setStyleSheet(Theme::light().styleSheet());
}

void HooksPageTest::showsHooksOfApplicationsAndServices()
{
    Fixture f;
    QVERIFY(f.begin({"/app/shop mine", "/srv/db watcher", "/app/dm other"}));
    QCOMPARE(f.column(HookModel::Subject), (QStringList{u"/app/dm"_s, u"/app/shop"_s, u"/srv/db"_s}));
    QCOMPARE(f.names(), (QStringList{u"other"_s, u"mine"_s, u"watcher"_s}));
    QVERIFY(waitFor([&] { return f.column(HookModel::Status) == QStringList({u"idle"_s, u"idle"_s, u"idle"_s}); }));
    QCOMPARE(f.label(u"hookCount"_s), u"3 web-hook(s)"_s);
    QVERIFY(!f.page->deliveries().isVisible());
    takePicture(f.window, u"hooks-none-selected"_s);
    f.clickRow(1);
    QVERIFY(f.waitForShown("/app/shop/web-hooks/mine"));
    QVERIFY(f.page->deliveries().isVisible());
    QTest::keyClick(&f.view(), Qt::Key_Down);
    QVERIFY(f.waitForShown("/srv/db/web-hooks/watcher"));
    QVERIFY(waitFor([&] { return f.label(u"deliveriesEmpty"_s).contains(u"Send a test"_s); }));
    takePicture(f.window, u"hooks-idle"_s);
    f.page->browser().action(Action::ShowRelated)->trigger();
    QCOMPARE(f.opened.value(0), (Place{pageId::services, u"/srv/db"_s}));
}

void HooksPageTest::filtersWhileTyping()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm a", "/app/shop b", "/srv/shop c"}));
    QTest::keySequence(&f.view(), QKeySequence::Find);
    QVERIFY(f.filter().hasFocus());
    QTest::keyClicks(&f.filter(), u"SHOP"_s);
    QCOMPARE(f.names(), (QStringList{u"b"_s, u"c"_s}));
    QTest::keyClicks(&f.filter(), u" ok/c"_s); // Also searches in the endpoint.
    QVERIFY(waitFor([&] { return f.names() == QStringList{u"c"_s}; })); // The console may not know the endpoint yet.
    QTest::keyClicks(&f.filter(), u"x"_s);
    takePicture(f.window, u"hooks-no-match"_s);
    QVERIFY(click(f.window, u"hookClearFilter"_s));
    QCOMPARE(f.names().size(), 3);
}

void HooksPageTest::showsTheStateOfTheReceiver()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm mine"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QVERIFY(waitFor([&] { return f.label(u"deliveriesTitle"_s) == u"Idle"_s; }));
    QVERIFY(f.receiver.answer("/ok/mine", 503));
    f.change("dm");
    QVERIFY(f.waitForState(u"retrying"_s));
    QVERIFY(waitFor([&] { return f.label(u"deliveriesTitle"_s) == u"Retrying"_s; }));
    QVERIFY(f.label(u"deliveriesState"_s).contains(u"in a row have failed. The last response had status 503."_s));
    QVERIFY(f.column(HookModel::Failures).first().toInt() >= 1);
    QVERIFY(waitFor([&] { return f.label(u"deliveriesState"_s).contains(u"Next attempt in"_s); }));
    takePicture(f.window, u"hooks-retrying"_s);
    QVERIFY(f.receiver.answer("/ok/mine", 200));
    QVERIFY(f.waitForState(u"healthy"_s));
    QVERIFY(waitFor([&] { return f.label(u"deliveriesTitle"_s) == u"Healthy"_s; }));
    QVERIFY(!f.column(HookModel::LastDelivery).first().isEmpty());
}

void HooksPageTest::filtersFailingHooks()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm good"}));
    QVERIFY(click(f.window, u"hookFailing"_s));
    QVERIFY(f.names().isEmpty());
    QTRY_COMPARE(f.noticeTitle(), u"No web-hook is failing"_s);
    // There is no web-hook with problems, so there is no need to create one.
    QVERIFY(!button(f.window, u"hookCreateFirst"_s));
    takePicture(f.window, u"hooks-none-in-trouble"_s);
    f.add("/app/dm", "bad", "/status?code=500");
    f.change("dm");
    QVERIFY(waitFor([&] { return f.names() == QStringList{u"bad"_s}; }));
    QTRY_COMPARE(button(f.window, u"hookFailing"_s)->text(), u"Failing (1)"_s);
    takePicture(f.window, u"hooks-in-trouble"_s);
    // A test is not repeated, so one failure is enough.
    QVERIFY(f.receiver.answer("/ok/good", 500));
    f.rest().post("/app/dm/web-hooks/good/test", {});
    QTRY_COMPARE(f.names(), (QStringList{u"bad"_s, u"good"_s}));
    QCOMPARE(button(f.window, u"hookFailing"_s)->text(), u"Failing (2)"_s);
    QVERIFY(f.receiver.answer("/ok/good", 200));
    f.change("dm");
    QTRY_COMPARE(f.names(), QStringList{u"bad"_s});
    QTest::mouseClick(button(f.window, u"hookAll"_s), Qt::LeftButton);
    QCOMPARE(f.names(), (QStringList{u"bad"_s, u"good"_s}));
}

/// Nodes give up after a day, so the test changes the rows of the catalog instead. The console is offline meanwhile, so
/// it does not read them again.
void HooksPageTest::explainsFailingHooksAtOnce()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm good", "/app/shop bad", "/srv/db worse"}));
    f.filter().setText(u"good"_s);
    f.node.kill();
    QVERIFY(waitFor([&] { return !f.client.isOnline(); }));
    auto &hooks = const_cast<SortedTable<HookRow> &>(f.catalog.hooks());
    for (const QByteArray path : {"/app/shop/web-hooks/bad", "/srv/db/web-hooks/worse"}) {
        HookRow row = hooks.at(hooks.find(path));
        row.isRead = true;
        row.isFailing = true;
        row.failures = 300;
        row.lastStatus = "unreachable";
        hooks.put(row);
    }
    f.page->select(u"/app/shop/web-hooks/bad"_s);
    QCOMPARE(f.names(), (QStringList{u"good"_s, u"bad"_s, u"worse"_s}));
    QCOMPARE(f.label(u"deliveriesTitle"_s), u"Failing"_s);
    QVERIFY(f.label(u"deliveriesState"_s).contains(u"could not reach the receiver"_s));
    QVERIFY(f.label(u"deliveriesAdvice"_s).contains(u"port"_s));
    takePicture(f.window, u"hooks-failing"_s);
    QTest::keyClick(&f.view(), Qt::Key_Down);
    QCOMPARE(f.page->browser().editor().path()->text(), "/srv/db/web-hooks/worse"_ba);
    // Only the status says which web-hooks are failing, and it is outdated.
    QVERIFY(click(f.window, u"hookFailing"_s));
    QVERIFY(f.names().isEmpty());
    QTRY_COMPARE(f.noticeTitle(), u"No web-hook is known to be failing"_s);
    takePicture(f.window, u"hooks-trouble-unknown"_s);
    QTest::keyClick(button(f.window, u"hookAll"_s), Qt::Key_Space);
    QCOMPARE(f.names().size(), 3);
    f.page->select(u"/app/dm/web-hooks"_s); // Shows all web-hooks of a resource, not only failing ones.
    QCOMPARE(f.names(), QStringList{u"good"_s});
}

void HooksPageTest::advisesWhatToDo_data()
{
    QTest::addColumn<QByteArray>("status");
    QTest::addColumn<QString>("advice");

    QTest::newRow("nothing sent") << QByteArray() << QString();
    QTest::newRow("received") << QByteArray("204") << QString();
    QTest::newRow("redirect") << QByteArray("301") << u"new address"_s;
    QTest::newRow("signature") << QByteArray("401") << u"secret"_s;
    QTest::newRow("not found") << QByteArray("404") << u"path"_s;
    QTest::newRow("error") << QByteArray("500") << u"its log"_s;
    QTest::newRow("timeout") << QByteArray("timeout") << u"respond first"_s;
    QTest::newRow("unreachable") << QByteArray("unreachable") << u"port"_s;
    QTest::newRow("tls") << QByteArray("tls") << u"certificate"_s;
    QTest::newRow("forbidden") << QByteArray("forbidden") << u"--hook-allow"_s;
    QTest::newRow("storage") << QByteArray("storage") << u"disk"_s;
}

void HooksPageTest::advisesWhatToDo()
{
    QFETCH(const QByteArray, status);
    QFETCH(const QString, advice);
    const QString shown = HookTexts::advice({.path = "/app/dm/web-hooks/mine", .lastStatus = status, .isRead = true});
    QCOMPARE(shown.isEmpty(), advice.isEmpty());
    QVERIFY2(shown.contains(advice), qPrintable(shown));
}

void HooksPageTest::describesEveryState_data()
{
    QTest::addColumn<HookRow>("row");
    QTest::addColumn<QString>("title");
    QTest::addColumn<QString>("sentence");

    HookRow row{.path = "/app/dm/web-hooks/mine", .endpoint = "http://localhost/"};
    row.isRead = true;
    QTest::newRow("idle") << row << u"Idle"_s << u"Nothing has been sent"_s;
    row.lastStatus = "204";
    QTest::newRow("healthy") << row << u"Healthy"_s << u"status 204"_s;
    row.lastStatus = "503";
    QTest::newRow("a test failed") << row << u"Last Attempt Failed"_s << u"No notification is pending"_s;
    row.failures = 3;
    row.lastStatus = "timeout";
    row.nextTry = 8'200'000;
    QTest::newRow("retrying") << row << u"Retrying"_s << u"Next attempt in 9 s."_s;
    QTest::newRow("timeout") << row << u"Retrying"_s << u"attempt timed out"_s;
    row.nextTry = 200'000'000;
    QTest::newRow("minutes") << row << u"Retrying"_s << u"Next attempt in 4 min."_s;
    row.nextTry = 1;
    QTest::newRow("due") << row << u"Retrying"_s << u"about to start"_s;
    row.lastStatus = "unreachable";
    QTest::newRow("unreachable") << row << u"Retrying"_s << u"could not reach the receiver"_s;
    row.lastStatus = "tls";
    QTest::newRow("tls") << row << u"Retrying"_s << u"TLS"_s;
    row.lastStatus = "forbidden";
    QTest::newRow("forbidden") << row << u"Retrying"_s << u"not allowed"_s;
    row.isFailing = true;
    QTest::newRow("failing") << row << u"Failing"_s << u"stopped until \u2066/app/dm\u2069 changes"_s;
}

void HooksPageTest::describesEveryState()
{
    QFETCH(const HookRow, row);
    QFETCH(const QString, title);
    QFETCH(const QString, sentence);
    QCOMPARE(HookTexts::title(HookModel::stateOf(row)), title);
    QVERIFY2(HookTexts::description(row, 100'000).contains(sentence), qPrintable(HookTexts::description(row, 100'000)));
}

void HooksPageTest::highlightsFailingHooks()
{
    SortedTable<HookRow> table;
    HookRow row{.path = "/app/dm/web-hooks/a", .endpoint = "http://10.0.0.7:4322/nesoi"};
    row.isRead = true;
    table.put(row);
    row.path = "/app/dm/web-hooks/b";
    row.lastStatus = "200";
    table.put(row);
    row.path = "/app/dm/web-hooks/c";
    row.failures = 3;
    table.put(row);
    row.path = "/app/dm/web-hooks/d";
    row.isFailing = true;
    table.put(row);
    HookModel model(table);
    Drafts drafts;
    QTreeView view;
    view.setModel(&model);
    view.setItemDelegate(new HookDelegate(drafts, view));
    view.setRootIsDecorated(false);
    view.resize(700, 200);
    view.show();
    takePicture(view, u"hooks-states"_s);

    const auto picture = [&view, &model](int state) {
        const QRect place = view.visualRect(model.index(state, HookModel::Status));
        return view.viewport()->grab(QRect(place.topLeft(), QSize(24, place.height()))).toImage();
    };
    // Each state has its own symbol.
    for (int one = 0; one < 4; ++one) {
        for (int other = one + 1; other < 4; ++other)
            QVERIFY(picture(one) != picture(other));
    }
}

void HooksPageTest::showsDeliveriesWithResponses()
{
    Fixture f;
    QVERIFY(f.begin({}));
    f.add("/app/dm", "mine", "/status?code=500&body=Traceback%20(most%20recent%20call%20last)");
    QVERIFY(waitFor([&] { return f.names().size() == 1; }));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    f.change("dm");
    QVERIFY(waitFor([&] { return f.deliveries().rowCount() >= 2; })); // The notification and its first repetition.
    const auto *response = f.page->findChild<QPlainTextEdit *>(u"deliveriesResponse"_s);
    QVERIFY(response->isVisible()); // Shows the last failure without a click.
    const int last = f.deliveries().rowCount() - 1;
    QCOMPARE(f.delivery(last, DeliveryModel::Outcome), u"refused"_s);
    QCOMPARE(f.delivery(last, DeliveryModel::Status), u"500"_s);
    QCOMPARE(f.delivery(last, DeliveryModel::Cause), u"change"_s);
    QVERIFY(f.deliveries().index(last, 0).data(Qt::ToolTipRole).toString().contains(f.address().toText()));
    QVERIFY(f.delivery(last, DeliveryModel::Duration).contains(QRegularExpression(u"\\d m?s$"_s)));
    QVERIFY(f.deliveries().index(last, 1).data(Qt::ToolTipRole).toString().contains(u"Traceback"_s));

    QTreeView &table = f.page->deliveries().table();
    QTest::mouseClick(table.viewport(), Qt::LeftButton, {}, table.visualRect(f.deliveries().index(0, 0)).center());
    QVERIFY(response->isVisible());
    QCOMPARE(response->toPlainText(), u"Traceback (most recent call last)"_s);
    QVERIFY(f.label(u"deliveriesReason"_s).contains(u"500"_s));
    takePicture(f.window, u"hooks-deliveries"_s);
    // New attempts are inserted above. The selection stays.
    const QByteArray before = table.currentIndex().data(TableModel::PathRole).toByteArray();
    const int rows = f.deliveries().rowCount();
    QVERIFY(click(f.window, u"deliveriesTest"_s));
    QVERIFY(waitFor([&] { return f.deliveries().rowCount() > rows; }));
    QCOMPARE(table.currentIndex().data(TableModel::PathRole).toByteArray(), before);
    QVERIFY(table.currentIndex().row() > 0);
}

void HooksPageTest::masksPasswordsUntilAsked()
{
    Fixture f;
    QVERIFY(f.begin({}));
    const QByteArray url = f.receiver.url("/status?code=500&body=http%3A%2F%2Fci%3Ahunter%32%40x");
    f.rest().post("/app/dm/web-hooks", hookBody("mine", QByteArray(url).replace("://", "://ci:hunter2@")));
    QVERIFY(waitFor([&] { return f.column(HookModel::Endpoint).join(u' ').contains("ci:***@"_L1); }));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QVERIFY(click(f.window, u"deliveriesTest"_s));
    QVERIFY(f.testResult().contains("ci:***@x"_L1));
    QVERIFY(waitFor([&] { return f.deliveries().rowCount() > 0; }));
    const auto passwords = [&f] {
        return QStringList{f.column(HookModel::Endpoint).first(),
                           f.view().model()->index(0, HookModel::Endpoint).data(Qt::ToolTipRole).toString(),
                           f.deliveries().index(0, DeliveryModel::Outcome).data(Qt::ToolTipRole).toString(),
                           f.page->findChild<QPlainTextEdit *>(u"deliveriesResponse"_s)->toPlainText(),
                           f.page->findChild<ElidedLabel *>(u"deliveriesReceiver"_s)->fullText()}
            .filter(u"hunter2"_s)
            .size();
    };
    QCOMPARE(passwords(), 0);
    QVERIFY(click(f.window, u"editorSecrets"_s));
    QCOMPARE(passwords(), 3); // The list also has other web-hooks, so it stays masked.
}

void HooksPageTest::textsDoNotOverlapTheDeliveries()
{
    Fixture f;
    QVERIFY(f.begin({}));
    f.add("/app/dm", "mine", "/status?code=401&body=no");
    QVERIFY(waitFor([&] { return f.names().size() == 1; }));
    f.window.setFixedSize(900, 560); // Here English texts need more space than German ones at 1366 × 768.
    f.clickRow(0);
    f.change("dm");
    const auto *reason = f.page->findChild<QLabel *>(u"deliveriesReason"_s);
    const QTreeView &table = f.page->deliveries().table();
    QVERIFY(waitFor([&] { return reason->isVisible() && table.isVisible(); }));
    QVERIFY(
        waitFor([&] { return reason->mapToGlobal(QPoint()).y() >= table.mapToGlobal(QPoint(0, table.height())).y(); }));
    QCOMPARE(reason->text(), DeliveryModel::tr("The receiver responded with status %1.").arg(401));
    takePicture(f.window, u"hooks-small"_s);
}

void HooksPageTest::showsOnlyDeliveriesOfTheSelectedHook()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm a", "/app/dm b"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/a"));
    QVERIFY(click(f.window, u"deliveriesTest"_s));
    QVERIFY(waitFor([&] { return f.deliveries().rowCount() == 1; }));
    // The list never shows attempts of another web-hook. Late responses are ignored.
    int wrong = 0;
    connect(&f.deliveries(), &QAbstractItemModel::rowsInserted, &f.window, [&] { ++wrong; });
    Q_EMIT f.client.reloadNeeded(); // The pane reads them again.
    f.clickRow(1);
    QCOMPARE(f.deliveries().rowCount(), 0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/b"));
    QVERIFY(waitFor([&] { return f.label(u"deliveriesEmpty"_s).contains(u"Nothing was sent"_s); }));
    QCOMPARE(wrong, 0);
    // The same applies to the result of a test.
    QVERIFY(click(f.window, u"deliveriesTest"_s));
    f.clickRow(0);
    QVERIFY(waitFor([&] { return f.deliveries().rowCount() == 1; }));
    QVERIFY(!f.page->findChild<QWidget *>(u"deliveriesResult"_s)->findChild<QLabel *>(u"text"_s));
}

void HooksPageTest::showsTestResults_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("reason");

    QTest::newRow("received") << "/ok"_ba << u"The test was received"_s << u"Status 200 after"_s;
    QTest::newRow("refused") << "/status?code=503&body=out%20of%20order"_ba << u"The test was not received: refused"_s
                             << u"Response: “out of order”"_s;
    QTest::newRow("timeout") << "/hang"_ba << u"The test was not received: timeout"_s << u"It took"_s;
}

void HooksPageTest::showsTestResults()
{
    QFETCH(const QByteArray, path);
    QFETCH(const QString, text);
    QFETCH(const QString, reason);
    Fixture f;
    QVERIFY(f.begin({}, {u"--hook-timeout"_s, path == "/hang" ? u"3"_s : u"60"_s}));
    // A new leader does not know the states of deliveries yet.
    QVERIFY(waitFor([&] { return !f.client.status().leader.isEmpty(); }));
    f.add("/app/dm", "mine", path);
    QVERIFY(waitFor([&] { return f.names().size() == 1; }));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QVERIFY(waitFor([&] { return button(f.window, u"deliveriesTest"_s) != nullptr; }));
    QVERIFY(click(f.window, u"deliveriesTest"_s));
    QVERIFY(!button(f.window, u"deliveriesTest"_s)->isEnabled()); // Only one test at a time is possible.
    const QString result = f.testResult();
    QVERIFY2(result.startsWith(text), qPrintable(result));
    QVERIFY2(result.contains(reason), qPrintable(result));
    QVERIFY(button(f.window, u"deliveriesTest"_s)->isEnabled());
    if (path != "/ok") // The attempt will not be repeated, but the web-hook is not healthy.
        QVERIFY(f.waitForState(u"last failed"_s));
    QVERIFY(waitFor([&] { return f.delivery(0, DeliveryModel::Cause) == u"test"_s; }));
    takePicture(f.window, u"hooks-test-"_s + QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY(f.receiver.waitFor(1));
    QVERIFY(f.receiver.received().front().body.contains("\"test\""));
}

void HooksPageTest::testsAnUnreachableReceiver()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm mine"}));
    f.receiver.kill();
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QVERIFY(click(f.window, u"deliveriesTest"_s));
    QVERIFY2(f.testResult().startsWith(u"The test was not received: unreachable"_s), qPrintable(f.testResult()));
    takePicture(f.window, u"hooks-test-unreachable"_s);
    // The result disappears when the selection changes.
    f.page->browser().showNothing();
    QVERIFY(!f.page->deliveries().isVisible());
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QVERIFY(!f.page->findChild<QWidget *>(u"deliveriesResult"_s)->findChild<QLabel *>(u"text"_s));
}

void HooksPageTest::sendsTestsByKeyboard()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm mine"}));
    QVERIFY(!f.page->deliveries().testAction()->isEnabled());
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QTest::keyClick(&f.view(), Qt::Key_T, Qt::ControlModifier);
    QVERIFY(f.testResult().startsWith(u"The test was received"_s));
    QVERIFY(!f.label(u"deliveriesState"_s).contains(u"Nothing"_s) && f.page->deliveries().table().isVisible());
}

void HooksPageTest::showsDeliveriesBeforeTheForm()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm mine"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    const auto *endpoint = f.page->browser().editor().findChild<QLineEdit *>(u"endpoint"_s);
    QVERIFY(f.page->deliveries().isVisible() && !endpoint->isVisible());
    QTest::keyClick(&f.view(), Qt::Key_Return);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Right);
    QVERIFY(endpoint->isVisible());
    f.page->deliveries().testAction()->trigger();
    QVERIFY(f.page->deliveries().isVisible());
}

void HooksPageTest::createsByKeyboard()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm mine"}));
    f.rest().put("/srv/db/host1", hostBody("host1"));
    QVERIFY(waitFor([&] { return f.catalog.services().size() == 1; }));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QTest::keySequence(&f.view(), QKeySequence::New);
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    auto *subject = dialog->findChild<QLineEdit *>(u"subject"_s);
    auto *name = dialog->findChild<QLineEdit *>(u"name"_s);
    QCOMPARE(subject->text(), u"/app/dm"_s); // The resource of the selected web-hook.
    QVERIFY(waitFor([&] { return name->hasFocus(); }));
    QTest::keyClicks(name, u"mine"_s);
    QVERIFY(!dialog->name().problem().isEmpty()); // This resource has a web-hook with this name.
    QTest::keyClick(name, Qt::Key_Backtab);
    QVERIFY(subject->hasFocus());
    subject->clear();
    QTest::keyClicks(subject, u"db"_s);
    QVERIFY(subject->completer()->popup()->isVisible());
    QCOMPARE(subject->completer()->completionModel()->index(0, 0).data().toString(), u"/srv/db"_s);
    QTest::keyClick(subject->completer()->popup(), Qt::Key_Down);
    QTest::keyClick(subject->completer()->popup(), Qt::Key_Return);
    QCOMPARE(subject->text(), u"/srv/db"_s);
    QVERIFY(dialog->name().problem().isEmpty()); // This resource has none with this name.
    dialog->content().replaceText("{\"endpoint\": \"" + f.receiver.url() + "\"}");
    takePicture(*dialog, u"hooks-create"_s);
    QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(f.waitForShown("/srv/db/web-hooks/mine"));
    QCOMPARE(f.stored("/srv/db"), QByteArrayList{"mine"});
    QVERIFY(waitFor([&] { return f.view().currentIndex().data().toString() == u"/srv/db"_s; }));
}

void HooksPageTest::createsTheFirstHook()
{
    Fixture f;
    QVERIFY(f.begin({}));
    QVERIFY(waitFor([&] { return button(f.window, u"hookCreateFirst"_s) != nullptr; }));
    takePicture(f.window, u"hooks-empty"_s);
    QVERIFY(click(f.window, u"hookCreateFirst"_s));
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    auto *subject = dialog->findChild<QLineEdit *>(u"subject"_s);
    // There is no web-hook yet whose resource could be the default.
    QVERIFY(waitFor([&] { return subject->hasFocus(); }));
    QTest::keyClicks(subject, u"/app/dm"_s);
    QTest::keyClicks(dialog->findChild<QLineEdit *>(u"name"_s), u"mine"_s);
    // The address is missing.
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(dialog->isVisible());
    QVERIFY(dialog->content().message().contains(u"Expected a URL"_s));
    takePicture(*dialog, u"hooks-create-no-endpoint"_s);
    dialog->content().replaceText("{\"endpoint\": \"" + f.receiver.url() + "\"}");
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QCOMPARE(f.stored("/app/dm"), QByteArrayList{"mine"});
}

void HooksPageTest::createsAHookWithTheForm()
{
    Fixture f;
    QVERIFY(f.begin({}));
    f.page->select(u"/app/dm/web-hooks"_s);
    f.page->create();
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    auto *name = dialog->findChild<QLineEdit *>(u"name"_s);
    QTest::keyClicks(name, u"mine"_s);
    QTest::keyClick(name, Qt::Key_Tab);
    auto *endpoint = dialog->findChild<QLineEdit *>(u"endpoint"_s);
    QVERIFY(endpoint->hasFocus());
    QTest::keyClicks(endpoint, u"127.0.0.1"_s);
    const auto *problem = dialog->findChild<QLabel *>(u"fieldProblem"_s);
    QVERIFY(waitFor([&] { return problem->isVisible(); }));
    takePicture(*dialog, u"hooks-create-form"_s);
    endpoint->setText(QString::fromLatin1(f.receiver.url("/ok/mine")));
    QVERIFY(waitFor([&] { return !problem->isVisible(); }));
    QVERIFY(click(*dialog, u"createSecret"_s));
    QVERIFY(dialog->findChild<QLineEdit *>(u"secretText"_s)->text().startsWith(u"whsec_"_s));
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QVERIFY(f.rest().get("/app/dm/web-hooks/mine").body.contains("\"secret\": true"));

    // The stored secret stays unless the user removes it.
    const ResourceEditor &editor = f.page->browser().editor();
    editor.views().setCurrentIndex(1);
    auto *secret = editor.findChild<QLineEdit *>(u"secretText"_s);
    QCOMPARE(secret->placeholderText(), u"set, but hidden"_s);
    secret->setText(u"x"_s);
    secret->clear();
    QVERIFY(editor.json().text().contains("\"secret\": true"));
    takePicture(f.window, u"hooks-form"_s);
    QVERIFY(click(editor, u"removeSecret"_s));
    QVERIFY(!editor.json().text().contains("secret"));
}

void HooksPageTest::managesAHookForAPrefix()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm mine", "/srv/db other"}));
    f.page->create();
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    dialog->findChild<QLineEdit *>(u"subject"_s)->setText(u"/app/prod-*"_s);
    dialog->findChild<QLineEdit *>(u"name"_s)->setText(u"audit"_s);
    dialog->findChild<QLineEdit *>(u"endpoint"_s)->setText(QString::fromLatin1(f.receiver.url("/ok/audit")));
    QVERIFY(waitFor([&] { return click(*dialog, u"create"_s); }));
    const QByteArray path = "/prefix-hooks/app.prod-/audit";
    QVERIFY(f.waitForShown(path));
    QTRY_COMPARE(f.column(HookModel::Subject), QStringList({u"/app/dm"_s, u"/app/prod-*"_s, u"/srv/db"_s}));
    QVERIFY(click(f.window, u"deliveriesTest"_s));
    QVERIFY(f.testResult().startsWith(u"The test was received"));
    takePicture(f.window, u"hooks-prefix"_s);

    ResourceEditor &editor = f.page->browser().editor();
    editor.views().setCurrentIndex(1);
    editor.findChild<QLineEdit *>(u"endpoint"_s)
        ->setText(u"slack+"_s + QString::fromLatin1(f.receiver.url("/ok/chat")));
    QTRY_VERIFY(button(editor, u"links"_s));
    button(editor, u"links"_s)->click();
    takePicture(f.window, u"hooks-links"_s);
    QVERIFY(waitFor([&] { return click(editor, u"save"_s); }));
    QVERIFY(PlanReview(f.window).send());
    QVERIFY(jsonOf(f.rest().get(path))[u"nesoi_links"].toBool());
    f.rest().put(path, hookBody("audit", f.receiver.url("/ok/elsewhere"))); // No event announces this.
    QTRY_VERIFY(editor.json().text().contains("elsewhere"));

    f.page->select(u"/app/prod-shop/web-hooks"_s);
    QCOMPARE(f.names(), QStringList{u"audit"_s});
    f.clickRow(0);
    f.page->browser().action(Action::Delete)->trigger();
    QVERIFY(PlanReview(f.window).send());
    QCOMPARE(f.rest().get(path).status, 404);
    QTRY_COMPARE(f.catalog.hooks().size(), 2);
}

void HooksPageTest::olderNodesHaveNoHooksForAPrefix()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm mine"}));
    RejectingProxy proxy(f.node.port(), {"GET /prefix-hooks"});
    proxy.reportOldRelease();
    QVERIFY(f.connectThrough(proxy));
    QTRY_COMPARE(f.names(), QStringList{u"mine"_s});
    f.page->create();
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    dialog->findChild<QLineEdit *>(u"subject"_s)->setText(u"/app/*"_s);
    dialog->findChild<QLineEdit *>(u"name"_s)->setText(u"audit"_s);
    QVERIFY(dialog->findChild<QLabel *>(u"subjectProblem"_s)->text().contains(u"0.6.0"));
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
}

void HooksPageTest::checksTheSubject()
{
    Fixture f;
    QVERIFY(f.begin({}));
    f.rest().put("/app/dm", applicationBody("dm"));
    QVERIFY(waitFor([&] { return f.catalog.applications().size() == 1; }));
    f.page->create();
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    auto *subject = dialog->findChild<QLineEdit *>(u"subject"_s);
    const auto *problem = dialog->findChild<QLabel *>(u"subjectProblem"_s);
    const auto *hint = dialog->findChild<QLabel *>(u"subjectHint"_s);
    QTest::keyClicks(dialog->findChild<QLineEdit *>(u"name"_s), u"mine"_s);
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    subject->setText(u"/srv"_s); // The text is not complete yet.
    QVERIFY(!problem->isVisible());
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    for (const QString &wrong :
         {u"none"_s, u"/app/d m"_s, u"/srv/db/host1"_s, u"/app/dm/web-hooks"_s, u"/web-hooks"_s}) {
        subject->setText(wrong);
        QVERIFY2(problem->isVisible(), qPrintable(wrong));
        QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    }
    takePicture(*dialog, u"hooks-create-bad-subject"_s);
    subject->setText(u"/app/none"_s);
    QVERIFY(!problem->isVisible());
    QVERIFY(hint->isVisible() && hint->text().contains(u"none"_s)); // The application may be created later.
    QVERIFY(button(*dialog, u"create"_s)->isEnabled());
    subject->setText(u"/app/dm"_s);
    QVERIFY(!hint->isVisible());
    QVERIFY(button(*dialog, u"create"_s)->isEnabled());
    subject->setText(u"dm"_s);
    QVERIFY(click(*dialog, u"create"_s) && !problem->isVisible());
    f.rest().put("/srv/dm/h", hostBody("h"));
    QTRY_COMPARE(f.catalog.services().size(), 1);
    subject->clear();
    subject->setText(u"dm"_s); // Now two resources have this name.
    QVERIFY(problem->isVisible());
}

void HooksPageTest::duplicates()
{
    Fixture f;
    QVERIFY(f.begin({"/srv/db mine"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/srv/db/web-hooks/mine"));
    QTest::keyClick(&f.view(), Qt::Key_D, Qt::ControlModifier);
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QCOMPARE(dialog->name().text(), u"mine-2"_s);
    QVERIFY(!dialog->findChild<QLineEdit *>(u"subject"_s));
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(f.waitForShown("/srv/db/web-hooks/mine-2"));
    QVERIFY(f.rest().get("/srv/db/web-hooks/mine-2").body.contains(f.receiver.url("/ok/mine")));
}

void HooksPageTest::renames()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm mine"}));
    f.change("dm");
    QVERIFY(f.waitForState(u"healthy"_s));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QTest::keyClick(&f.view(), Qt::Key_F2);
    RenameDialog *dialog = openDialog<RenameDialog>(f.window);
    QVERIFY(dialog);
    QTest::keyClicks(dialog->findChild<QLineEdit *>(u"name"_s), u"yours"_s);
    QTest::keyClick(dialog, Qt::Key_Return);
    QVERIFY(PlanReview(f.window).send());
    QVERIFY(f.waitForShown("/app/dm/web-hooks/yours"));
    QVERIFY(waitFor([&] { return f.names() == QStringList{u"yours"_s}; }));
    QCOMPARE(f.stored("/app/dm"), QByteArrayList{"yours"});
}

void HooksPageTest::deletesAfterAChangeOfTheDeliveryState()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm mine", "/app/shop other"}));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    const QByteArray seen = f.page->browser().editor().base()->etag;
    f.change("dm");
    QVERIFY(f.waitForState(u"healthy"_s));
    QVERIFY(f.rest().get("/app/dm/web-hooks/mine").field("ETag") != seen);
    QTest::keyClick(&f.view(), Qt::Key_Delete);
    PlanReview review(f.window);
    QVERIFY(review.isOpen());
    takePicture(review.dialog(), u"hooks-delete"_s);
    QVERIFY(review.send());
    QVERIFY(f.waitForBanner(u"mine was deleted"_s));
    QVERIFY(f.waitForShown("/app/shop/web-hooks/other")); // The next web-hook is selected.
    QVERIFY(f.stored("/app/dm").isEmpty());
    // Deletes a web-hook that already had a delivery state when it was read.
    f.change("shop");
    QVERIFY(f.waitForState(u"healthy"_s));
    f.page->browser().editor().action(ResourceEditor::Action::Reload)->trigger();
    QVERIFY(waitFor([&] { return f.page->browser().editor().base()->etag.contains('+'); }));
    f.change("shop");
    QVERIFY(f.receiver.waitFor(3));
    f.page->browser().action(Action::Delete)->trigger();
    review = PlanReview(f.window);
    QVERIFY(review.send());
    QVERIFY(waitFor([&] { return f.names().isEmpty(); }));
    QVERIFY(f.stored("/app/shop").isEmpty());
    QVERIFY(waitFor([&] { return !f.page->deliveries().isVisible(); }));
}

void HooksPageTest::deletesSeveral()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm a", "/app/dm b", "/srv/db c"}));
    f.clickRow(0);
    f.clickRow(2, Qt::ControlModifier);
    QVERIFY(!f.page->deliveries().isVisible());
    takePicture(f.window, u"hooks-several"_s);
    f.page->browser().action(Action::Delete)->trigger();
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QVERIFY(review.send());
    QVERIFY(waitFor([&] { return f.names() == QStringList{u"b"_s}; }));
    QCOMPARE(f.stored("/app/dm"), QByteArrayList{"b"});
    QVERIFY(f.stored("/srv/db").isEmpty());
}

void HooksPageTest::savesAfterAChangeOfTheDeliveryState()
{
    Fixture f;
    QVERIFY(f.begin({}));
    f.add("/app/dm", "mine", "/status?code=500");
    f.change("dm");
    QVERIFY(f.waitForState(u"retrying"_s));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    ResourceEditor &editor = f.page->browser().editor();
    QVERIFY(!editor.json().text().contains("failures")); // The delivery state is not part of the edited text.
    const QByteArray seen = editor.base()->etag;
    QVERIFY(waitFor([&] { return f.rest().get("/app/dm/web-hooks/mine").field("ETag") != seen; }));
    CodePane &pane = editor.json().pane();
    pane.select({editor.json().text().indexOf("/status?code=500"), 16});
    QTest::keyClicks(&pane, u"/ok"_s);
    QTest::keySequence(&pane, QKeySequence::Save);
    QVERIFY(PlanReview(f.window).send());
    QVERIFY(f.waitForBanner(u"/app/dm/web-hooks/mine was saved"_s));
    QVERIFY(!editor.isEdited());
    QVERIFY(f.rest().get("/app/dm/web-hooks/mine").body.contains(f.receiver.url("/ok")));
    QVERIFY(f.waitForState(u"healthy"_s)); // A new endpoint gets a notification at once.
    QVERIFY(waitFor([&] { return f.column(HookModel::Endpoint).first().endsWith(u"/ok"_s); }));
}

void HooksPageTest::keepsSecretsHidden()
{
    Fixture f;
    QVERIFY(f.begin({}));
    const QByteArray body = R"({"name": "mine", "secret": "correct horse battery staple", "endpoint": ")"
        + f.receiver.url("/ok/mine") + "\"}";
    f.rest().post("/app/dm/web-hooks", body);
    QVERIFY(waitFor([&] { return f.names().size() == 1; }));
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/mine"));
    QVERIFY(f.page->browser().editor().json().text().contains("\"secret\": true"));
    // A web-hook with a secret cannot be copied. The dialog says so before it sends anything.
    QTest::keyClick(&f.view(), Qt::Key_D, Qt::ControlModifier);
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(dialog->isVisible());
    QVERIFY(dialog->content().message().contains(u"secret"_s));
    takePicture(*dialog, u"hooks-duplicate-secret"_s);
    QCOMPARE(f.stored("/app/dm"), QByteArrayList{"mine"});
}

void HooksPageTest::registersAChat()
{
    Fixture f;
    QVERIFY(f.begin({}));
    f.page->select(u"/app/dm/web-hooks"_s);
    f.page->create();
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    dialog->findChild<QLineEdit *>(u"name"_s)->setText(u"team"_s);
    dialog->findChild<QLineEdit *>(u"endpoint"_s)->setText(QString::fromLatin1(f.receiver.url("/ok/hidden")));
    QVERIFY(click(*dialog, u"createSecret"_s));
    dialog->findChild<QComboBox *>(u"hookFormat"_s)->setCurrentText(u"Discord"_s);
    takePicture(*dialog, u"hooks-create-chat"_s);
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(f.waitForShown("/app/dm/web-hooks/team"));

    const ResourceEditor &editor = f.page->browser().editor();
    editor.views().setCurrentIndex(1);
    QVERIFY(waitFor([&] { return editor.findChild<QComboBox *>(u"hookFormat"_s)->currentText() == u"Discord"; }));
    QCOMPARE(editor.findChild<QLineEdit *>(u"endpoint"_s)->text(), QString::fromLatin1(f.receiver.url("/")));
    QVERIFY(editor.json().text().contains("\"secret\": true"));
    QVERIFY(!editor.json().text().contains("hidden"));
    QVERIFY(f.rest().post("/app/dm/web-hooks/team/test", {}).body.contains("\"received\""));
}

void HooksPageTest::historyRestoresTheSelection()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm a", "/app/dm b", "/srv/db c"}));
    f.clickRow(1);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/b"));
    QVERIFY(waitFor([&] { return !f.visited.isEmpty(); }));
    QCOMPARE(f.visited.last(), (Place{pageId::webHooks, u"/app/dm/web-hooks/b"_s}));
    f.filter().setText(u"b"_s);
    f.page->select(u"/srv/db/web-hooks/c"_s); // Also works if the filter hides it.
    QVERIFY(f.waitForShown("/srv/db/web-hooks/c"));
    QCOMPARE(f.page->browser().list().selected().first().text(), "/srv/db/web-hooks/c"_ba);
    f.page->select(u"/app/dm/web-hooks"_s);
    f.page->select(u"/srv/db/web-hooks/c"_s); // Also works if the list shows the web-hooks of another resource.
    QVERIFY(f.waitForShown("/srv/db/web-hooks/c"));
    QCOMPARE(f.names().size(), 3);
}

void HooksPageTest::showsHooksOfOneResource()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm a", "/app/dm-2 b", "/srv/dm c"}));
    f.clickRow(2);
    QVERIFY(f.waitForShown("/srv/dm/web-hooks/c"));
    f.page->select(u"/app/dm/web-hooks"_s);
    QCOMPARE(f.names(), QStringList{u"a"_s});
    QVERIFY(!f.page->browser().editor().path());
    QVERIFY(button(f.window, u"hookSubject"_s)->text().contains(u"/app/dm"_s));
    f.add("/app/dm", "new");
    f.add("/srv/dm", "other");
    QVERIFY(waitFor([&] { return f.names() == QStringList({u"a"_s, u"new"_s}); }));
    takePicture(f.window, u"hooks-of-one"_s);
    f.page->create();
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QCOMPARE(dialog->findChild<QLineEdit *>(u"subject"_s)->text(), u"/app/dm"_s);
    dialog->reject();
    QVERIFY(click(f.window, u"hookSubject"_s));
    QCOMPARE(f.names().size(), 5);
    QVERIFY(!button(f.window, u"hookSubject"_s));
    QCOMPARE(f.visited.last(), (Place{pageId::webHooks, u"/web-hooks"_s}));
    f.page->select(u"/app/dm/web-hooks"_s);
    f.page->select(u"/web-hooks"_s);
    QCOMPARE(f.names().size(), 5);
}

void HooksPageTest::explainsThatAResourceHasNoHooks()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm a"}));
    f.page->select(u"/app/shop/web-hooks"_s);
    QVERIFY(f.names().isEmpty());
    const auto *empty = f.page->browser().list().findChild<QLabel *>(u"title"_s);
    QVERIFY(empty->isVisible() && empty->text().contains(u"/app/shop"_s));
    takePicture(f.window, u"hooks-of-none"_s);
    QVERIFY(click(f.window, u"hookCreateFirst"_s));
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QCOMPARE(dialog->findChild<QLineEdit *>(u"subject"_s)->text(), u"/app/shop"_s);
    dialog->reject();
    QVERIFY(click(f.window, u"hookClearFilter"_s));
    QCOMPARE(f.names(), QStringList{u"a"_s});
}

void HooksPageTest::showsThatItIsNotConnected()
{
    Fixture f;
    f.open();
    const auto *title = f.page->browser().list().findChild<QLabel *>(u"title"_s);
    QVERIFY(title->isVisible());
    QCOMPARE(title->text(), u"Not connected"_s);
    QVERIFY(!button(f.window, u"hookCreateFirst"_s));
    QVERIFY(!f.page->deliveries().testAction()->isEnabled());
}

void HooksPageTest::mirrorsTheLayoutForRightToLeftLanguages()
{
    Fixture f;
    QVERIFY(f.begin({"/app/dm a", "/srv/db b"}));
    f.window.setLayoutDirection(Qt::RightToLeft);
    f.page->select(u"/app/dm/web-hooks"_s);
    f.clickRow(0);
    QVERIFY(f.waitForShown("/app/dm/web-hooks/a"));
    QVERIFY(click(f.window, u"deliveriesTest"_s));
    QVERIFY(f.testResult().startsWith(u"The test was received"_s));
    QVERIFY(waitFor([&] { return f.deliveries().rowCount() == 1; }));
    const QTreeView &table = f.page->deliveries().table();
    QVERIFY(table.visualRect(f.deliveries().index(0, DeliveryModel::Time)).left()
            > table.visualRect(f.deliveries().index(0, DeliveryModel::Cause)).left());
    takePicture(f.window, u"hooks-right-to-left"_s);
}

QTEST_MAIN(HooksPageTest)

} // namespace tst_hookspage

#include "tst_hookspage.moc"
