// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "consolefixture.h"
#include "editing/places.h"
#include "editing/resource/elidedlabel.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourcelist.h"
#include "models/applicationmodel.h"
#include "models/filtermodel.h"
#include "pages/applications/applicationspage.h"
#include "pages/overview/tilelist.h"
#include "pagewindow.h"
#include "shell/banner/bannerstack.h"
#include "signin.h"

#include <QClipboard>
#include <QFileDialog>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QTreeView>
#include <QtTest>

namespace tst_firstscreen
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Stores an application, and registers this many instances in each site.
bool startApplication(ConsoleFixture &fixture, const QByteArray &name, const QByteArrayList &sites, int count)
{
    const QByteArray path = "/app/" + name;
    bool isDone = fixture.put(QByteArray(path + "/config?format=yaml"), "pool: 20\n");
    const QJsonDocument stored = QJsonDocument::fromJson(RestClient(fixture.node(0).port()).get(path).body);
    for (const QByteArray &site : sites) {
        const QString fields = uR"(, "nesoi_rollout": 1, "using": {"%1": "%2"}, "labels": ["%3"])"_s.arg(
            QLatin1StringView(path), stored[u"updated_at"].toString(), QLatin1StringView(site));
        for (int i = 1; i <= count; ++i) {
            const QByteArray host = site + QByteArray::number(i);
            isDone = isDone && fixture.put(QByteArray("/srv/" + name + '/' + host), hostBody(host, fields.toUtf8()));
        }
    }
    return isDone;
}

/// Lets the host of the first instance in a site expire.
bool lose(ConsoleFixture &fixture, const QByteArray &name, const QByteArray &site)
{
    const QByteArray host = "/srv/" + name + '/' + site + '1';
    RestClient rest(fixture.node(0).port());
    QJsonObject document = QJsonDocument::fromJson(rest.get(host).body).object();
    document.remove(u"updated_at");
    document[u"ttl"] = 0.2;
    return fixture.put(host, QJsonDocument(document).toJson());
}

bool startSystem(ConsoleFixture &fixture)
{
    return startApplication(fixture, "billing", {"eu", "us"}, 3) && startApplication(fixture, "edge", {"eu"}, 40)
        && startApplication(fixture, "kiosk", {"asia", "eu", "sa", "us"}, 2)
        && startApplication(fixture, "staging-mailer", {"eu", "us"}, 2) && lose(fixture, "staging-mailer", "us")
        && startApplication(fixture, "wiki", {}, 0) && fixture.connect();
}

/// Returns the texts of the visible buttons that are cut off, or lie outside of the window.
QStringList squeezedButtons(const QWidget &window)
{
    QStringList texts;
    for (const QPushButton *one : window.findChildren<QPushButton *>()) {
        const bool isInside = one->mapTo(&window, one->rect().topRight()).x() < window.width();
        if (one->isVisible() && !one->text().isEmpty() && (one->width() < one->sizeHint().width() || !isInside))
            texts << one->text();
    }
    return texts;
}

} // namespace

class FirstScreenTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void emptyClusterOffersTheFirstSteps();
    void tilesShowWhatRuns();
    void manyApplicationsAreCounted();
    void listShowsDetailsAndOnlyFailingApplications();
    void smallWindowsKeepNamesAndButtons();
    void hostsFillThePageAndMessagesDoNotMoveIt();
};

void FirstScreenTest::emptyClusterOffersTheFirstSteps()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.connect());
    MainWindow &window = fixture.console().window();
    window.resize(1280, 800);
    const auto &steps = *window.findChild<QWidget *>(u"firstSteps"_s);
    QTRY_VERIFY(steps.isVisible());
    fixture.picture(u"first-steps"_s);
    steps.findChild<QLineEdit *>()->actions().first()->trigger();
    QCOMPARE(QGuiApplication::clipboard()->text(),
             u"nesoi put --node %1 /app/shop/config shop.yaml"_s.arg(fixture.address(0)));
    for (const QString &text : {u"Choose a File…"_s, u"New Service…"_s, u"Import…"_s}) {
        QVERIFY(click(steps, text));
        auto *dialog = openDialog<QDialog>(window);
        QVERIFY(dialog);
        QCOMPARE(qobject_cast<QFileDialog *>(dialog) == nullptr, text == u"New Service…"_s);
        dialog->reject();
        window.open({pageId::overview});
    }
    QVERIFY(fixture.put("/app/shop", applicationBody("shop")));
    QTRY_VERIFY(!steps.isVisible() && showsText(window, u"No application has instances"_s));
}

void FirstScreenTest::tilesShowWhatRuns()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(3) && startSystem(fixture) && fixture.waitForMembers(3));
    MainWindow &window = fixture.console().window();
    window.resize(1280, 800);
    auto &applications = *window.findChild<TileList *>(u"applicationTiles"_s);
    auto &nodes = *window.findChild<TileList *>(u"nodeTiles"_s);
    QTRY_COMPARE(applications.count(), 4);
    QTRY_COMPARE(applications.tiles().first().state, u"3 of 4 instances healthy"_s);
    const Tile failing = applications.tiles().first();
    QCOMPARE(failing.sites.last().dots, (QList{Tile::Dot::Down, Tile::Dot::Healthy}));
    QVERIFY(applications.item(0)->data(Qt::AccessibleTextRole).toString().contains(u"us: 1 of 2 instances healthy"_s));
    QTRY_COMPARE(applications.tiles().last().sites.value(2).dots.size(), 4); // Two of four sites share a row.
    fixture.picture(u"system"_s);

    fixture.node(2).kill();
    QTRY_VERIFY(nodes.tiles().first().state.startsWith(u"dead"_s));
    QCOMPARE(nodes.tiles().first().place, placeOfMember(fixture.memberId(2)));
    window.resize(800, 600);
    fixture.picture(u"system-small"_s);
    QTest::mouseClick(nodes.viewport(), Qt::LeftButton, {}, nodes.visualItemRect(nodes.item(0)).center());
    QCOMPARE(window.currentPage(), pageId::members);
    window.open({pageId::overview});
    applications.setCurrentRow(0);
    QTest::keyClick(&applications, Qt::Key_Return);
    QCOMPARE(window.findChild<ApplicationsPage *>()->browser().editor().path()->text(), "/app/staging-mailer");
}

void FirstScreenTest::manyApplicationsAreCounted()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    for (int i = 10; i < 30; ++i)
        QVERIFY(startApplication(fixture, "shop" + QByteArray::number(i), {"eu"}, 1));
    QVERIFY(lose(fixture, "shop29", "eu") && fixture.connect());
    MainWindow &window = fixture.console().window();
    window.resize(1280, 800);
    const auto &list = *window.findChild<TileList *>(u"applicationTiles"_s);
    QTRY_VERIFY(list.count() > 3 && list.tiles().first().state == u"0 of 1 instance healthy"_s);
    QCOMPARE(list.tiles().first().title, u"shop29"_s);
    QCOMPARE(list.tiles().last().title, u"and %1 more"_s.arg(21 - list.count()));
    fixture.picture(u"system-many"_s);
}

void FirstScreenTest::listShowsDetailsAndOnlyFailingApplications()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && startSystem(fixture));
    MainWindow &window = fixture.console().window();
    window.resize(1920, 1000);
    window.open({pageId::applications});
    const ResourceList &list = window.findChild<ApplicationsPage *>()->browser().list();
    const auto cell = [&list](int column) { return list.rows().index(0, column).data().toString(); };
    QTRY_COMPARE(cell(ApplicationModel::Instances), u"6"_s);
    QTRY_COMPARE(cell(ApplicationModel::Format), u"YAML"_s);
    QVERIFY(fixture.put("/app/billing/config?format=toml", "pool = 20\n"));
    QTRY_COMPARE(cell(ApplicationModel::Format), u"TOML"_s);
    fixture.picture(u"list-wide"_s);

    QVERIFY(click(list, u"Only Failing"_s));
    QTRY_VERIFY(list.rows().rowCount() < 3);
    const int before = list.rows().rowCount();
    QVERIFY(lose(fixture, "kiosk", "eu"));
    QTRY_VERIFY(list.rows().rowCount() > before);
    window.open({pageId::applications, u"/app/wiki"_s});
    QCOMPARE(list.rows().rowCount(), 5);
}

void FirstScreenTest::smallWindowsKeepNamesAndButtons()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && startSystem(fixture));
    QVERIFY(fixture.put("/policies/prod", R"({"name": "prod", "covers": "/app/billing"})"));
    QVERIFY(fixture.put("/app/wiki/web-hooks/chat", "{\"name\": \"chat\", \"endpoint\": \"http://127.0.0.1:9/\"}"));
    MainWindow &window = fixture.console().window();
    window.open({pageId::applications, u"/app/staging-mailer"_s});
    const ResourceBrowser &browser = window.findChild<ApplicationsPage *>()->browser();
    QTRY_VERIFY(browser.editor().base());
    browser.editor().setFocus();
    QTest::keyClicks(window.focusWidget(), u"#"_s);
    QTRY_VERIFY(browser.editor().isEdited());
    const auto &title = *browser.findChild<ElidedLabel *>(u"resourceName"_s);
    for (const QSize size : {QSize(1280, 800), QSize(960, 800), QSize(800, 600), QSize(640, 420)}) {
        window.resize(size);
        for (const Place &place :
             {Place{pageId::overview}, Place{pageId::services, u"/srv/billing/eu1"_s},
              Place{pageId::webHooks, u"/app/wiki/web-hooks/chat"_s}, Place{pageId::search, u"pool"_s},
              Place{pageId::changes}, Place{pageId::tokens}, Place{pageId::members}, Place{pageId::secrets},
              Place{pageId::policies, u"/policies/prod"_s}, Place{pageId::applications}}) {
            window.open(place);
            fixture.picture(u"width-%1-%2"_s.arg(size.width()).arg(place.page));
            QTRY_COMPARE(squeezedButtons(window).join(u'|'), QString());
        }
        QTRY_COMPARE(title.text(), title.fullText());
        QTRY_VERIFY(browser.list().view().columnWidth(ApplicationModel::Name) > 130);
        QCOMPARE(window.findChild<QWidget *>(u"sidebar"_s)->width() < 100, size.width() < 1280);
    }
}

void FirstScreenTest::hostsFillThePageAndMessagesDoNotMoveIt()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && startApplication(fixture, "shop", {"eu", "us"}, 6) && fixture.connect());
    MainWindow &window = fixture.console().window();
    window.resize(1280, 720);
    window.open({pageId::services, u"/srv/shop"_s});
    auto &hosts = *window.findChild<QTreeView *>(u"hostList"_s);
    const auto lastRow = [&hosts] { return hosts.visualRect(hosts.model()->index(11, 0)); };
    QTRY_VERIFY(hosts.viewport()->rect().contains(lastRow()));

    const int height = hosts.height();
    const auto &services = *window.findChild<QTreeView *>(u"serviceList"_s);
    const QPoint place = services.mapTo(&window, QPoint());
    window.banners().post(Banner::failed(u"It has failed"_s, u"Try again."_s));
    QTRY_VERIFY(hosts.height() < height);
    QCOMPARE(services.mapTo(&window, QPoint()), place);
    fixture.picture(u"hosts"_s);

    QTest::mouseClick(hosts.viewport(), Qt::LeftButton, {}, lastRow().center());
    QTRY_VERIFY(hosts.height() < height / 2 && hosts.viewport()->rect().contains(lastRow()));
}

QTEST_MAIN(FirstScreenTest)

} // namespace tst_firstscreen

#include "tst_firstscreen.moc"
