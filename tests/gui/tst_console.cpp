// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "app/console.h"
#include "app/consolewindows.h"
#include "consolefixture.h"
#include "editing/places.h"
#include "editing/plan/plandialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "pages/applications/applicationspage.h"
#include "pages/hooks/hookform.h"
#include "pages/overview/overviewpage.h"
#include "pages/search/hitmodel.h"
#include "pages/search/searchpage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "reservedport.h"
#include "restclient.h"
#include "shell/banner/bannerstack.h"
#include "shell/command/commandpalette.h"
#include "shell/connection/connectionband.h"
#include "shell/connection/connectiondialog.h"
#include "shell/connection/savedconnections.h"
#include "shell/window/sidebarbutton.h"
#include "waitfor.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QListWidget>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTabWidget>
#include <QtTest>

#include <sys/resource.h>

namespace tst_console
{

using namespace nesoi;
using namespace Qt::StringLiterals;

class ConsoleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void clientAcceptsTheAddressesOfTheWindow_data();
    void clientAcceptsTheAddressesOfTheWindow();
    void showsTheConnectionState_data();
    void showsTheConnectionState();
    void aFailedFirstConnectionKeepsItsForm();
    void connectsAndReportsAFailOver();
    void showsThatItsNodeIsCutOffUntilItFindsAnotherOne();
    void leavesAStaleNodeAndWarnsIfThereIsNoOther();
    void keepsTheLastStateWhileOffline();
    void disconnects();
    void draftsAreNotKeptForAnotherCluster();
    void undoesTheLastChangeByKeyboard();
    void productionIsMarkedAndReadOnly();
    void windowsShowDifferentClusters();
    void webHookFormFitsBelowBanners();
    void paletteFindsEveryResource();
    void paletteOpensPaths();
    void paletteOpensAMember();
    void paletteUsesTheChosenLanguage();
    void contentsAreSearchedFromEverywhere();
    void zoomShortcutsWorkInTheFindBar();
};

void ConsoleTest::clientAcceptsTheAddressesOfTheWindow_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QStringList>("nodes");

    QTest::newRow("IPv4") << u"10.0.0.1"_s << QStringList{u"10.0.0.1:6553"_s};
    QTest::newRow("IPv6") << u"::1 [fe80::1]:7000"_s << QStringList{u"[::1]:6553"_s, u"[fe80::1]:7000"_s};
    QTest::newRow("names") << u"Node1, node_2.example.org:80; a-b"_s
                           << QStringList{u"node1:6553"_s, u"node_2.example.org:80"_s, u"a-b:6553"_s};
    QTest::newRow("URL") << u"http://node1:6554/"_s << QStringList{u"node1:6554"_s};
    QTest::newRow("the last port") << u"node1:65535"_s << QStringList{u"node1:65535"_s};
}

void ConsoleTest::clientAcceptsTheAddressesOfTheWindow()
{
    QFETCH(QString, typed);
    QFETCH(QStringList, nodes);
    const auto addresses = parseAddresses(typed);
    QVERIFY(addresses);
    QCOMPARE(*addresses, nodes);
    QStringList taken;
    for (const NodeAddress &node : nodeAddresses(*addresses))
        taken << node.toText();
    QCOMPARE(taken, nodes);
}

void ConsoleTest::showsTheConnectionState_data()
{
    using Client = ConnectionState::Phase;
    using Shown = ShownConnection::Phase;
    QTest::addColumn<ConnectionState>("state");
    QTest::addColumn<QString>("cluster");
    QTest::addColumn<QDateTime>("contact");
    QTest::addColumn<ShownConnection>("shown");

    const NodeAddress node{u"10.0.0.2"_s};
    const QDateTime then = QDateTime::currentDateTimeUtc();
    const QString asked = u"10.0.0.1:6553"_s;
    const QString entry = u"10.0.0.2:6553"_s;
    QTest::newRow("none") << ConnectionState{} << u"green"_s << then << ShownConnection{};
    QTest::newRow("a first search") << ConnectionState{Client::Connecting, {}, then} << QString() << QDateTime()
                                    << ShownConnection{Shown::Connecting, asked, asked};
    QTest::newRow("online") << ConnectionState{Client::Online, node} << u"green"_s << then
                            << ShownConnection{Shown::Connected, u"green"_s, entry};
    QTest::newRow("from one to another") << ConnectionState{Client::Connecting, node, then, u"why"_s} << u"green"_s
                                         << then
                                         << ShownConnection{Shown::Connecting, u"green"_s, entry, u"why"_s, then};
    QTest::newRow("offline") << ConnectionState{Client::Offline, node, then, u"why"_s} << u"green"_s << then
                             << ShownConnection{Shown::Offline, u"green"_s, entry, u"why"_s, then};
    QTest::newRow("never reached") << ConnectionState{Client::Offline, {}, then, u"why"_s} << QString() << QDateTime()
                                   << ShownConnection{Shown::Offline, asked, asked, u"why"_s};
}

void ConsoleTest::showsTheConnectionState()
{
    QFETCH(ConnectionState, state);
    QFETCH(QString, cluster);
    QFETCH(QDateTime, contact);
    QFETCH(ShownConnection, shown);
    const Connection asked{{}, {u"10.0.0.1:6553"_s}};
    QCOMPARE(ConnectionControl::shown(state, asked, cluster, contact), shown);
    const Connection named{u"Mine"_s, asked.addresses};
    if (shown.phase != ShownConnection::Phase::None)
        shown.title = u"Mine"_s;
    QCOMPARE(ConnectionControl::shown(state, named, cluster, contact), shown);
}

void ConsoleTest::aFailedFirstConnectionKeepsItsForm()
{
    ConsoleFixture fixture;
    MainWindow &window = fixture.console().window();
    window.resize(1280, 720);
    for (const QString &name : {u"a"_s, u"b"_s, u"c"_s, u"d"_s})
        recordUse(fixture.settings(), {name, {name + u":1"_s}}, QDateTime::currentDateTimeUtc());
    const ReservedPort port;
    const auto *welcome = window.findChild<QWidget *>(u"welcome"_s);
    welcome->findChild<QLineEdit *>(u"address"_s)->setText(u"127.0.0.1:%1"_s.arg(port.number()));
    QVERIFY(click(*welcome, u"connect"_s));
    QTRY_VERIFY(welcome->findChild<QLabel *>(u"problem"_s)->isVisible());
    QVERIFY(button(*welcome, u"importContext"_s) && button(*welcome, u"copy"_s));
    fixture.picture(u"first-connection-failed"_s);

    NodeProcess node;
    QVERIFY(node.start({u"--port"_s, QString::number(port.number())}));
    QTRY_VERIFY(window.findChild<OverviewPage *>()->isVisible());
}

void ConsoleTest::connectsAndReportsAFailOver()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(3));
    MainWindow &window = fixture.console().window();
    QVERIFY(fixture.connect());
    QCOMPARE(window.connectionState().node, fixture.address(0));
    QCOMPARE(window.connectionState().title, fixture.console().client().status().cluster);
    QVERIFY(fixture.waitForMembers(3));
    QTRY_COMPARE(window.findChild<SidebarButton *>(pageId::members)->badge(), Badge());

    QSignalSpy shown(&fixture.console().client(), &ClusterClient::stateChanged);
    fixture.node(0).kill();
    QVERIFY(fixture.waitUntil([&] { return fixture.console().client().state().node != fixture.nodeAddress(0); }));
    QCOMPARE(window.connectionState().phase, ShownConnection::Phase::Connected);
    QVERIFY(fixture.isBannerShown(fixture.address(0)));
    for (const auto &change : std::as_const(shown))
        QVERIFY(change.first().value<ConnectionState>().phase != ConnectionState::Phase::Offline);
    QVERIFY(fixture.waitUntil([&] {
        return window.findChild<SidebarButton *>(pageId::members)->badge() == Badge{1, Badge::Kind::Critical};
    }));
}

void ConsoleTest::showsThatItsNodeIsCutOffUntilItFindsAnotherOne()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(2));
    const ReservedPort port;
    const QString otherAddress = u"127.0.0.1:%1"_s.arg(port.number());
    MainWindow &window = fixture.console().window();
    window.connectTo(Connection{{}, {fixture.address(0), otherAddress}});
    QVERIFY(fixture.waitForMembers(2));
    const QString warning = fixture.address(0) + u" is cut off"_s;

    fixture.node(1).kill();
    QTRY_VERIFY(fixture.isBannerShown(warning));
    QCOMPARE(window.connectionState().phase, ShownConnection::Phase::Connected);
    fixture.picture(u"cut-off"_s);

    NodeProcess other;
    QVERIFY(other.start({u"--port"_s, QString::number(port.number())}));
    QTRY_VERIFY(fixture.isBannerShown(otherAddress + u" instead of "_s + fixture.address(0)));
    QCOMPARE(window.connectionState().node, otherAddress);
    QTRY_VERIFY(!fixture.isBannerShown(warning));
}

void ConsoleTest::leavesAStaleNodeAndWarnsIfThereIsNoOther()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(2));
    MainWindow &window = fixture.console().window();
    window.connectTo(Connection{{}, {fixture.address(0)}});
    QVERIFY(fixture.waitForMembers(2));
    const auto fillDisk = [&](int index) {
        const rlimit limit{0, RLIM_INFINITY};
        return prlimit(pid_t(fixture.node(index).pid()), RLIMIT_FSIZE, &limit, nullptr) == 0
            && RestClient(fixture.node(index).port()).put("/app/shop", applicationBody("shop")).status == 503;
    };

    QVERIFY(fillDisk(0));
    QTRY_COMPARE(window.connectionState().node, fixture.address(1));
    QVERIFY(fillDisk(1));
    QTRY_VERIFY(fixture.isBannerShown(fixture.address(1) + u" may have outdated data"_s));
}

void ConsoleTest::keepsTheLastStateWhileOffline()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop")));
    MainWindow &window = fixture.console().window();
    QVERIFY(fixture.connect());
    QVERIFY(fixture.waitUntil([&] { return fixture.console().catalog().counts().applications == 1; }));
    const auto *page = window.findChild<OverviewPage *>();
    QVERIFY(page->isVisible());

    const quint16 port = fixture.node(0).port();
    fixture.node(0).kill();
    const ReservedPort reserved(port);
    QVERIFY(fixture.waitUntil([&] { return window.connectionState().phase == ShownConnection::Phase::Offline; }));
    QVERIFY(window.connectionState().knownAt.isValid());
    QVERIFY(page->isVisible());
    QCOMPARE(fixture.console().catalog().counts().applications, 1);

    QVERIFY(fixture.node(0).start({u"--port"_s, QString::number(port)}));
    QVERIFY(fixture.waitUntil([&] { return window.connectionState().phase == ShownConnection::Phase::Connected; }));
    QVERIFY(!window.connectionState().knownAt.isValid());
}

void ConsoleTest::disconnects()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop")));
    QVERIFY(fixture.connect());
    QVERIFY(fixture.waitUntil([&] { return fixture.console().catalog().counts().applications == 1; }));
    MainWindow &window = fixture.console().window();
    Q_EMIT window.disconnectRequested();
    QCOMPARE(window.connectionState().phase, ShownConnection::Phase::None);
    QVERIFY(fixture.waitUntil([&] { return fixture.console().catalog().counts() == CatalogCounts{}; }));
    QCOMPARE(window.findChild<SidebarButton *>(pageId::members)->badge(), Badge());
}

void ConsoleTest::draftsAreNotKeptForAnotherCluster()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop", "\"staging\"")));
    NodeProcess production;
    QVERIFY(production.start());
    QCOMPARE(RestClient(production.port()).put("/app/shop", applicationBody("shop", "\"production\"")).status, 201);
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    const Place shop{pageId::applications, u"/app/shop"_s};
    const ResourceEditor &editor = window.findChild<ApplicationsPage *>()->browser().editor();
    window.open(shop);
    QVERIFY(fixture.waitUntil([&] { return editor.base().has_value(); }));
    editor.json().replaceText(applicationBody("shop", "\"edited\""));
    QVERIFY(editor.isEdited());

    const Connection other{{}, {u"127.0.0.1:%1"_s.arg(production.port())}};
    const auto clickAnswer = [&](QMessageBox::ButtonRole role) {
        const auto *question = window.findChild<QMessageBox *>();
        const QList<QAbstractButton *> buttons = question ? question->buttons() : QList<QAbstractButton *>();
        for (QAbstractButton *button : buttons) {
            if (question->buttonRole(button) == role)
                button->click();
        }
        return question && fixture.waitUntil([&] { return !window.findChild<QMessageBox *>(); });
    };
    window.connectTo(other);
    QVERIFY(clickAnswer(QMessageBox::RejectRole));
    QCOMPARE(window.connectionState().node, fixture.address(0));
    QVERIFY(editor.isEdited());

    window.connectTo(other);
    QVERIFY(clickAnswer(QMessageBox::DestructiveRole));
    QVERIFY(fixture.waitUntil([&] { return fixture.console().catalog().progress().isComplete; }));
    QVERIFY(!editor.path());
    window.open(shop);
    QVERIFY(fixture.waitUntil([&] { return editor.base().has_value(); }));
    QVERIFY(editor.json().text().contains("production"));
    QVERIFY(!editor.isEdited());
}

void ConsoleTest::undoesTheLastChangeByKeyboard()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop", applicationBody("shop", "1")) && fixture.connect());
    MainWindow &window = fixture.console().window();
    window.open({pageId::applications, u"/app/shop"_s});
    ResourceEditor &editor = window.findChild<ApplicationsPage *>()->browser().editor();
    QVERIFY(fixture.waitUntil([&] { return editor.base().has_value(); }));
    const auto stored = [&] { return RestClient(fixture.node(0).port()).get("/app/shop/config").body.trimmed(); };
    const auto change = [&] {
        editor.json().replaceText(applicationBody("shop", "2"));
        return click(editor, u"save"_s) && PlanReview(window).send() && stored() == "2";
    };
    QVERIFY(change());
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window, testPatienceMs));
    QTest::keyClick(&window, Qt::Key_Escape);
    QCOMPARE(window.banners().count(), 0);
    CodePane &pane = editor.json().acting().pane();
    pane.setFocus();
    QTest::keyClick(&pane, Qt::Key_Z, Qt::ControlModifier | Qt::AltModifier);
    QVERIFY(PlanReview(window).send());
    QCOMPARE(stored(), "1");
    const auto *undo = window.findChild<QAction *>(u"undoLastChange"_s);
    QVERIFY(!undo->isEnabled());

    QTRY_VERIFY(!editor.isEdited() && editor.json().text().contains("\"config\": 1"));
    QVERIFY(change() && undo->isEnabled());
    Q_EMIT window.disconnectRequested();
    QVERIFY(!undo->isEnabled());
}

void ConsoleTest::productionIsMarkedAndReadOnly()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop")));
    MainWindow &window = fixture.console().window();
    const auto *band = window.findChild<ConnectionBand *>();
    QVERIFY(!band->isVisible());
    window.connectTo({u"Production"_s, {fixture.address(0)}, {}, Connection::Colour::Red, true});
    window.open({pageId::applications, u"/app/shop"_s});
    const ResourceBrowser &browser = window.findChild<ApplicationsPage *>()->browser();
    QVERIFY(fixture.waitUntil([&] { return browser.editor().base().has_value(); }));
    QVERIFY(band->isVisible());
    QVERIFY(band->accessibleName().startsWith(u"Production"_s));
    using Action = ResourceBrowser::Action;
    const auto mayWrite = [&browser] {
        QSet<bool> enabled{!browser.editor().json().pane().isReadOnly()};
        for (const Action one : {Action::New, Action::Duplicate, Action::Rename, Action::Delete, Action::Import})
            enabled << browser.action(one)->isEnabled();
        return enabled;
    };
    QCOMPARE(mayWrite(), QSet{false});
    fixture.picture(u"production"_s);

    // The user allows changes. Dialogs show what they change.
    QTest::keyClick(&window, Qt::Key_O, Qt::ControlModifier);
    auto *connections = window.findChild<ConnectionDialog *>();
    QVERIFY(connections);
    connections->findChild<QCheckBox *>(u"readOnly"_s)->click();
    connections->findChild<QPushButton *>(u"save"_s)->click();
    QCOMPARE(mayWrite(), QSet{true});
    QVERIFY(band->isVisible());
    browser.action(Action::Delete)->trigger();
    auto *dialog = window.findChild<PlanDialog *>();
    QVERIFY(dialog && dialog->findChild<ConnectionBand *>());
    QVERIFY(dialog->findChild<ConnectionBand *>()->isVisible());
    QCOMPARE(dialog->findChild<ConnectionBand *>()->accessibleName(), u"Production"_s);
}

void ConsoleTest::windowsShowDifferentClusters()
{
    NodeProcess staging;
    NodeProcess production;
    QVERIFY(staging.start() && production.start());
    QCOMPARE(RestClient(production.port()).put("/app/shop", applicationBody("shop")).status, 201);
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(u"settings.ini"_s), QSettings::IniFormat);
    LanguageSwitch language(settings);
    language.choose(u"en"_s);
    const SystemScheme system(QDBusConnection(u"none"_s), false);
    Appearance appearance(settings, system);
    ConsoleWindows windows(settings, appearance, language);
    const auto isRead = [](const Console &console) {
        return ConsoleFixture::waitUntil([&console] { return console.catalog().progress().isComplete; });
    };

    Console &first = windows.open({u"Staging"_s, {u"127.0.0.1:%1"_s.arg(staging.port())}});
    QVERIFY(isRead(first));
    saveConnections(settings,
                    savedConnections(settings)
                        << Connection{u"Production"_s, {u"127.0.0.1:%1"_s.arg(production.port())}});
    QTest::keyClick(&first.window(), Qt::Key_O, Qt::ControlModifier);
    auto *dialog = first.window().findChild<ConnectionDialog *>();
    QVERIFY(dialog);
    dialog->findChild<QListWidget *>()->setCurrentRow(1);
    dialog->findChild<QPushButton *>(u"newWindow"_s)->click();
    const QList<Console *> both = windows.findChildren<Console *>();
    QCOMPARE(both.size(), 2);
    const QPointer<Console> second = both.last();
    QVERIFY(isRead(*second));
    QVERIFY(first.window().windowTitle().startsWith(u"Staging"_s));
    QVERIFY(second->window().windowTitle().startsWith(u"Production"_s));
    QCOMPARE(first.catalog().counts().applications, 0);
    QVERIFY(ConsoleFixture::waitUntil([&] { return second->catalog().counts().applications == 1; }));

    second->window().close();
    QVERIFY(ConsoleFixture::waitUntil([&] { return !second; }));
    QVERIFY(first.window().isVisible());
    QCOMPARE(first.client().state().phase, ConnectionState::Phase::Online);
}

void ConsoleTest::webHookFormFitsBelowBanners()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    for (const QByteArray name :
         {"prod-orders", "staging-orders", "company-europe-prod-payments-api", "company-europe-test-payments-api"})
        QVERIFY(fixture.put("/app/" + name, applicationBody(name))
                && fixture.put("/app/" + name + "/web-hooks/deploy", hookBody("deploy", "http://127.0.0.1:9/")));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    window.resize(1280, 720);
    window.open({pageId::webHooks, u"/app/prod-orders/web-hooks/deploy"_s});
    auto &form = *window.findChild<HookForm *>();
    qobject_cast<QTabWidget *>(form.parent()->parent())->setCurrentWidget(&form);
    for (const QString &language : {u"en"_s, u"fr"_s, u"de"_s}) {
        fixture.language().choose(language);
        window.banners().post(Banner::failed(u"A file could not be read"_s, language));
        QCoreApplication::processEvents();
        fixture.picture(u"web-hook-form-"_s + language);
        QVERIFY(waitFor([&] { return form.isVisible() && form.widget()->height() <= form.viewport()->height(); }));
    }
}

void ConsoleTest::paletteFindsEveryResource()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    QCOMPARE(rest.put("/app/shop", applicationBody("shop")).status, 201);
    QCOMPARE(rest.put("/srv/tills/web1", hostBody("web1")).status, 201);
    ClusterClient client;
    Catalog catalog(client);
    QList<Place> gone;
    const auto sources = makeResourceCommands(catalog, client, [&gone](const Place &place) { gone << place; });
    const auto listed = [&sources] {
        QStringList list;
        for (const auto &source : sources) {
            const auto found = source->commands();
            for (const Command &command : found)
                list << command.title + u" | "_s + command.subtitle;
        }
        return list;
    };
    QVERIFY(listed().isEmpty());

    client.connectTo({{u"127.0.0.1"_s, node.port()}});
    QVERIFY(QTest::qWaitFor([&] { return catalog.progress().isComplete; }, testPatienceMs));
    QCOMPARE(rest.post("/app/shop/web-hooks", hookBody("mine")).status, 201);
    QVERIFY(QTest::qWaitFor([&] { return catalog.hooks().size() == 1; }, testPatienceMs));
    const QString member = client.status().members.first().address;
    QCOMPARE(listed(),
             (QStringList{u"shop | Application"_s, u"tills | Service"_s, u"web1 | Host of tills"_s,
                          u"mine | Web-hook of shop"_s, member + u" | Node"_s}));
    QCOMPARE(rest.remove("/app/shop").status, 204);
    QVERIFY(QTest::qWaitFor([&] { return catalog.applications().size() == 0; }, testPatienceMs));
    QVERIFY(!listed().contains(u"shop | Application"_s));

    for (const auto &source : sources) {
        const auto found = source->commands();
        for (const Command &command : found)
            source->run(command.id);
    }
    const QString id = QString::fromLatin1(client.status().members.first().id);
    QVERIFY(gone.contains({pageId::services, u"/srv/tills"_s}));
    QVERIFY(gone.contains({pageId::services, u"/srv/tills/web1"_s}));
    QCOMPARE(gone.last(), (Place{pageId::members, id}));
}

void ConsoleTest::paletteOpensPaths()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/srv/shop/web1", hostBody("web1")));
    for (const QByteArray name : {"shop", "shop2"})
        QVERIFY(fixture.put("/app/" + name, applicationBody(name)));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    Place shown;
    connect(&window, &MainWindow::placeShown, this, [&shown](const Place &place) { shown = place; });
    const auto enter = [&](const QString &text) {
        window.commandPalette().open();
        auto *query = window.findChild<QLineEdit *>(u"query"_s);
        QTest::keyClicks(query, text);
        QTest::keyClick(query, Qt::Key_Return);
        return shown;
    };
    for (const QByteArray path : {"/app/shop2", "/app/shop", "/srv/shop", "/policies/prod", "/secrets/db"})
        QCOMPARE(enter(QString::fromLatin1(path)), placeOf(*ResourcePath::parse(path)));
    QCOMPARE(enter(u" /app/shop/schema "_s).selection, u"/app/shop"_s);
    QCOMPARE(enter(u"/cluster/members/"_s + QString::fromLatin1(fixture.memberId(0))),
             placeOfMember(fixture.memberId(0)));
    QCOMPARE(enter(u"/var/log"_s).page, QString(pageId::search));
}

void ConsoleTest::paletteOpensAMember()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(2));
    QVERIFY(fixture.connect());
    QVERIFY(fixture.waitForMembers(2));
    MainWindow &window = fixture.console().window();
    QTest::keyClick(&window, Qt::Key_K, Qt::ControlModifier);
    auto *query = window.findChild<QLineEdit *>(u"query"_s);
    QTRY_VERIFY(query->isVisible());
    fixture.picture(u"palette"_s);
    fixture.appearance().choose(Appearance::Choice::Dark);
    fixture.picture(u"palette-dark"_s);
    QTest::keyClicks(query, QString::number(fixture.node(1).port()));
    QTest::keyClick(query, Qt::Key_Return);
    QCOMPARE(window.currentPage(), QString(pageId::members));
}

void ConsoleTest::paletteUsesTheChosenLanguage()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/srv/tills/web1", hostBody("web1")));
    QVERIFY(fixture.connect());
    const auto sources = makeResourceCommands(fixture.console().catalog(), fixture.console().client(), {});
    const auto kindOfHosts = [&] { return sources.at(2)->commands().first().subtitle; };
    QCOMPARE(kindOfHosts(), u"Host of tills"_s);
    fixture.language().choose(u"fr"_s); // The test uses hosts, because "Application" is the same word in French.
    QCOMPARE(kindOfHosts(), u"Hôte de tills"_s);
}

void ConsoleTest::contentsAreSearchedFromEverywhere()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop", "\"db1.example\"")));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window, testPatienceMs));
    window.findChild<SidebarButton *>(pageId::services)->setFocus();
    QTest::keyClick(&window, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(window.currentPage(), QString(pageId::search));
    const auto *page = window.findChild<SearchPage *>();
    QVERIFY(page->findChild<QLineEdit *>(u"text"_s)->hasFocus());

    window.open({pageId::overview});
    QTest::keyClick(&window, Qt::Key_K, Qt::ControlModifier);
    auto *query = window.findChild<QLineEdit *>(u"query"_s);
    QTest::keyClicks(query, u"db1.example"_s);
    QTest::keyClick(query, Qt::Key_Return);
    QCOMPARE(window.currentPage(), QString(pageId::search));
    const auto *matches = page->findChild<HitModel *>();
    QVERIFY(fixture.waitUntil([&] { return matches->count() == 1; }));
}

void ConsoleTest::zoomShortcutsWorkInTheFindBar()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop")));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window, testPatienceMs));
    window.open({pageId::applications, u"/app/shop"_s});
    const ResourceEditor &editor = window.findChild<ApplicationsPage *>()->browser().editor();
    QVERIFY(fixture.waitUntil([&] { return editor.base().has_value(); }));
    CodePane &pane = editor.json().acting().pane();
    const auto zoom = [&pane] { return pane.SendScintilla(QsciScintillaBase::SCI_GETZOOM); };
    editor.json().acting().find();
    QWidget *search = QApplication::focusWidget();
    QVERIFY(search != &pane);
    for (QWidget *widget : {search, static_cast<QWidget *>(&pane)}) {
        widget->setFocus();
        QTest::keyClick(widget, Qt::Key_Plus, Qt::ControlModifier);
        QCOMPARE(zoom(), 1);
        QTest::keyClick(widget, Qt::Key_0, Qt::ControlModifier);
        QCOMPARE(zoom(), 0);
    }
    QCOMPARE(fixture.appearance().zoom(), 100);
}

QTEST_MAIN(ConsoleTest)

} // namespace tst_console

#include "tst_console.moc"
