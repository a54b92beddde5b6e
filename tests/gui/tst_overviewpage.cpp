// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "charts/map/clustermap.h"
#include "charts/tiles/stattile.h"
#include "consolefixture.h"
#include "editing/places.h"
#include "editing/resource/drafts.h"
#include "models/changemodel.h"
#include "pages/cluster/clusterrecorder.h"
#include "pages/overview/firststeps.h"
#include "pages/overview/issuebutton.h"
#include "pages/overview/issuelist.h"
#include "pages/overview/overviewpage.h"
#include "patientclients.h"
#include "shell/banner/bannerstack.h"
#include "signin.h"

#include <QClipboard>
#include <QLabel>
#include <QProcess>
#include <QPushButton>
#include <QStandardPaths>
#include <QTableView>
#include <QToolButton>
#include <QTreeView>
#include <QtTest>

namespace tst_overviewpage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Shows the page alone, connected to a node, and records which places it opens.
class Shown
{
public:
    explicit Shown(quint16 port)
    {
        makeClientsPatient();
        m_client.connectTo({{u"127.0.0.1"_s, port}});
        m_page.resize(980, 700);
        m_page.show();
    }

    [[nodiscard]] bool isReady()
    {
        return QTest::qWaitFor([this] { return m_catalog.progress().isComplete; }, testPatienceMs);
    }
    [[nodiscard]] ClusterClient &client() { return m_client; }
    [[nodiscard]] OverviewPage &page() { return m_page; }
    [[nodiscard]] const QList<Place> &opened() const { return m_opened; }
    [[nodiscard]] const QStringList &created() const { return m_created; }

    template <typename T>
    [[nodiscard]] T &part(const QString &name = {})
    {
        return *m_page.findChild<T *>(name);
    }
    [[nodiscard]] QString tile(const QString &name) { return part<StatTile>(name).accessibleName(); }
    [[nodiscard]] QTableView &table() { return part<QTableView>(u"changes"_s); }
    void clickChange(int row)
    {
        const QRect place = table().visualRect(table().model()->index(row, ChangeModel::Path));
        QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, place.center());
    }

private:
    ClusterClient m_client;
    Catalog m_catalog{m_client};
    ClusterRecorder m_recorder{m_client};
    Drafts m_drafts;
    BannerStack m_banners;
    QList<Place> m_opened;
    QStringList m_created;
    OverviewPage m_page{{m_client,
                         m_catalog,
                         m_drafts,
                         m_banners,
                         [this](const Place &place) { m_opened << place; },
                         [this](const Place &place) { m_created << place.page; },
                         {},
                         {}},
                        m_recorder};
};

} // namespace

class OverviewPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void emptyClusterShowsFirstSteps();
    void tilesShowCountsAndOpenPages();
    void changesOpenTheirResources();
    void issuesOpenTheirPages();
    void issuesShowTheHostsThatTheyAreAbout();
    void warnsOfFailingBackups();
    void saysWhatTheTokenMayNotRead();
    void fitsIntoTheWindow();
};

void OverviewPageTest::emptyClusterShowsFirstSteps()
{
    QVERIFY2(!QStandardPaths::findExecutable(u"curl"_s).isEmpty(), "curl is needed: scripts/packages install test");
    NodeProcess node;
    QVERIFY(node.start());
    Shown shown(node.port());
    QVERIFY(shown.isReady());
    auto &steps = shown.part<FirstSteps>();
    QVERIFY(steps.isVisible());
    QTest::mouseClick(steps.findChild<QPushButton *>(u"applicationGo"_s), Qt::LeftButton);
    QCOMPARE(shown.created(), QStringList{pageId::applications});
    QTest::mouseClick(steps.findChild<QPushButton *>(u"serviceGo"_s), Qt::LeftButton);
    QCOMPARE(shown.created().last(), pageId::services);

    for (const QString &step : {u"application"_s, u"service"_s}) {
        QTest::mouseClick(steps.findChild<QPushButton *>(step + u"Copy"_s), Qt::LeftButton);
        const QString line = QGuiApplication::clipboard()->text();
        QCOMPARE(line, steps.findChild<QLabel *>(step + u"Line"_s)->text());
        QCOMPARE(QProcess::execute(u"sh"_s, {u"-c"_s, line + u" --fail --silent --output /dev/null"_s}), 0);
    }
    QTRY_VERIFY(!steps.isVisible());
    QTRY_COMPARE(shown.tile(u"applicationCount"_s), u"Applications: 1"_s);
    QTRY_COMPARE(shown.tile(u"hostCount"_s), u"Hosts: 1, all alive"_s);
}

void OverviewPageTest::tilesShowCountsAndOpenPages()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    for (const char *path : {"/app/a", "/app/b", "/app/c"})
        QCOMPARE(rest.put(path, applicationBody(QByteArrayView(path).sliced(5))).status, 201);
    QCOMPARE(rest.put("/srv/tills/web1", hostBody("web1", R"(, "ttl": 0.2)")).status, 201);
    QCOMPARE(rest.put("/srv/tills/web2", hostBody("web2")).status, 201);
    Shown shown(node.port());
    QVERIFY(shown.isReady());
    QCOMPARE(rest.post("/app/a/web-hooks", hookBody("mine")).status, 201);
    QTRY_COMPARE(shown.tile(u"memberCount"_s), u"Nodes: 1, all alive"_s);
    QTRY_COMPARE(shown.tile(u"applicationCount"_s), u"Applications: 3"_s);
    QTRY_COMPARE(shown.tile(u"serviceCount"_s), u"Services: 1"_s);
    QTRY_COMPARE(shown.tile(u"hostCount"_s), u"Hosts: 2, 1 expired"_s);
    QTRY_VERIFY(shown.tile(u"hookCount"_s).startsWith(u"Web-hooks: 1"_s));
    QVERIFY(!shown.part<FirstSteps>().isVisible());

    QTest::mouseClick(&shown.part<StatTile>(u"memberCount"_s), Qt::LeftButton);
    QTest::keyClick(&shown.part<StatTile>(u"applicationCount"_s), Qt::Key_Space);
    QTest::mouseClick(&shown.part<StatTile>(u"serviceCount"_s), Qt::LeftButton);
    QTest::mouseClick(&shown.part<StatTile>(u"hostCount"_s), Qt::LeftButton);
    QTest::mouseClick(&shown.part<StatTile>(u"hookCount"_s), Qt::LeftButton);
    QCOMPARE(
        shown.opened(),
        (QList<Place>{
            {pageId::members}, {pageId::applications}, {pageId::services}, {pageId::services}, {pageId::webHooks}}));
}

void OverviewPageTest::changesOpenTheirResources()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    QCOMPARE(rest.put("/app/old", applicationBody("old")).status, 201);
    Shown shown(node.port());
    QVERIFY(shown.isReady());
    const auto rows = [&] { return shown.table().model()->rowCount(); };
    QTRY_COMPARE(rows(), 1); // From the history.
    QVERIFY(shown.table().isVisible());
    QVERIFY(!shown.part<QLabel>(u"noChanges"_s).isVisible());

    QCOMPARE(rest.put("/srv/tills/web1", hostBody("web1")).status, 201);
    QTRY_COMPARE(rows(), 2);
    QCOMPARE(rest.put("/app/shop", applicationBody("shop")).status, 201);
    QTRY_COMPARE(rows(), 3);
    QCOMPARE(rest.remove("/srv/tills/web1").status, 204);
    QTRY_COMPARE(rows(), 4);
    QCOMPARE(rest.remove("/app/old").status, 204);
    QTRY_COMPARE(rows(), 5);

    for (int row = 0; row < 4; ++row)
        shown.clickChange(row);
    QCOMPARE(shown.opened(),
             (QList<Place>{{pageId::applications},
                           {pageId::services, u"/srv/tills"_s},
                           {pageId::applications, u"/app/shop"_s},
                           {pageId::services, u"/srv/tills/web1"_s}}));
    QTest::keyClick(&shown.table(), Qt::Key_Return);
    QCOMPARE(shown.opened().size(), 5);
    QCOMPARE(shown.opened().last(), shown.opened().at(3));
}

void OverviewPageTest::issuesShowTheHostsThatTheyAreAbout()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/srv/shop/web1", hostBody("web1", R"(, "ttl": 0.2)")));
    QVERIFY(fixture.put("/srv/shop/web2", hostBody("web2")));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    window.open({pageId::overview});
    QVERIFY(ConsoleFixture::waitUntil([&] { return window.findChild<IssueButton *>() != nullptr; }));
    QTest::mouseClick(window.findChild<IssueButton *>(), Qt::LeftButton);
    const auto &hosts = *window.findChild<QTreeView *>(u"hostList"_s);
    QVERIFY(hosts.isVisible());
    QCOMPARE(hosts.model()->rowCount(), 1);
    QCOMPARE(hosts.model()->index(0, 0).data().toString(), u"web1"_s);
    QVERIFY(window.findChild<QToolButton *>(u"expiredHosts"_s)->isVisible());
    QVERIFY(window.findChild<QToolButton *>(u"deleteExpiredHosts"_s)->isEnabled());
}

void OverviewPageTest::issuesOpenTheirPages()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(2));
    Shown shown(fixture.node(0).port());
    QVERIFY(shown.isReady());
    auto &health = shown.part<IssueList>();
    QTRY_VERIFY(health.findChild<QLabel *>(u"noIssues"_s)->isVisible());
    QTRY_COMPARE(shown.client().status().members.size(), 2);

    QVERIFY(fixture.put("/srv/tills/web1", hostBody("web1", R"(, "ttl": 0.2)")));
    const auto needs = [&health](HealthIssue::Page place) {
        const auto buttons = health.findChildren<IssueButton *>();
        const auto found
            = std::ranges::find_if(buttons, [place](const IssueButton *one) { return one->issue().page == place; });
        return found == buttons.end() ? nullptr : *found;
    };
    QVERIFY(ConsoleFixture::waitUntil([&] { return needs(HealthIssue::Page::Services) != nullptr; }));
    QTest::mouseClick(needs(HealthIssue::Page::Services), Qt::LeftButton);
    QCOMPARE(shown.opened().last(), placeOfExpiredHosts());

    fixture.node(1).kill();
    QVERIFY(ConsoleFixture::waitUntil([&] {
        const IssueButton *button = needs(HealthIssue::Page::Members);
        return button != nullptr && button->issue().severity == HealthIssue::Severity::Critical
            && !button->issue().member.isEmpty();
    }));
    const QByteArray dead = needs(HealthIssue::Page::Members)->issue().member;
    needs(HealthIssue::Page::Members)->setFocus();
    QTest::keyClick(needs(HealthIssue::Page::Members), Qt::Key_Space);
    QCOMPARE(shown.opened().last(), placeOfMember(dead));
    const auto opened = shown.opened().size();
    QTest::keyClick(needs(HealthIssue::Page::Members), Qt::Key_Return);
    QCOMPARE(shown.opened().size(), opened + 1);
}

void OverviewPageTest::warnsOfFailingBackups()
{
    const QTemporaryDir folder;
    const QString disk = folder.filePath(u"disk"_s);
    const QString backups = disk + u"/backups"_s;
    NodeProcess node;
    QVERIFY(node.start({u"--backup-dir"_s, backups, u"--backup-every"_s, u"1s"_s}));
    QTRY_VERIFY(!QDir(backups).entryList({u"nesoi-*.db"_s}).isEmpty());
    // The node may create the folder again at any time, until a link to nowhere is in its place.
    QVERIFY(
        ConsoleFixture::waitUntil([&] { return QDir(disk).removeRecursively() && QFile::link(u"nowhere"_s, disk); }));

    Shown shown(node.port());
    QVERIFY(shown.isReady());
    QTRY_VERIFY(shown.page().findChild<IssueButton *>());
    const auto &warning = shown.part<IssueButton>();
    QVERIFY2(warning.issue().text.contains(u"backup"_s), qPrintable(warning.issue().text));
    QCOMPARE(shown.page().nextInFocusChain(), &warning);
}

void OverviewPageTest::saysWhatTheTokenMayNotRead()
{
    KeyFile key;
    QVERIFY(key.create());
    NodeProcess node;
    QVERIFY(node.start(key.options()));
    const QByteArray token = createToken(node.port(), key, "shop", R"({"/app/shop": "read"})");
    Shown shown(node.port());
    shown.client().connectTo({{u"127.0.0.1"_s, node.port()}}, {token});
    QVERIFY(shown.isReady());
    QTRY_VERIFY(shown.tile(u"serviceCount"_s).contains(u"no permission"_s));
    QVERIFY(!shown.tile(u"serviceCount"_s).contains(u'0'));
    QVERIFY(shown.tile(u"applicationCount"_s).contains(u"partial count"_s));
    QVERIFY(!showsText(shown.page(), u"All is well"_s));
    QVERIFY(!shown.part<FirstSteps>().isVisible());
    QVERIFY(std::ranges::any_of(shown.page().findChildren<IssueButton *>(), [](const IssueButton *button) {
        return button->issue().page == HealthIssue::Page::SignIn;
    }));
}

void OverviewPageTest::fitsIntoTheWindow()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(3));
    QVERIFY(fixture.connect());
    QVERIFY(fixture.waitForMembers(3));
    MainWindow &window = fixture.console().window();
    window.open({pageId::overview});
    auto &page = *window.findChild<OverviewPage *>();
    page.findChild<ClusterMap *>()->setAnimated(false);
    QTRY_VERIFY(page.findChild<FirstSteps *>()->isVisible());
    fixture.picture(u"overview-empty"_s);
    fixture.appearance().choose(Appearance::Choice::Dark);
    fixture.picture(u"overview-empty-dark"_s);
    fixture.appearance().choose(Appearance::Choice::Light);

    for (int i = 0; i < 12; ++i) {
        const QByteArray name = "app" + QByteArray::number(i);
        QVERIFY(fixture.put("/app/" + name, applicationBody(name)));
        QVERIFY(fixture.put("/srv/tills/" + name, hostBody(name, i == 3 ? R"(, "ttl": 0.2)" : "")));
    }
    QVERIFY(ConsoleFixture::waitUntil([&] { return fixture.console().catalog().counts().expiredHosts == 1; }));
    fixture.picture(u"overview-light"_s);
    fixture.node(2).kill();
    QVERIFY(fixture.waitForMembers(2));
    QVERIFY(ConsoleFixture::waitUntil([&] {
        return std::ranges::count(fixture.console().client().status().members, MemberStatus::State::Dead,
                                  &MemberStatus::state)
            == 1;
    }));
    fixture.appearance().choose(Appearance::Choice::Dark);
    fixture.picture(u"overview-dark"_s);
    fixture.language().choose(u"de"_s);
    window.resize(760, 620);
    fixture.picture(u"overview-narrow-de"_s);
    QVERIFY2(page.minimumSizeHint().width() < 100 * page.fontMetrics().averageCharWidth(),
             qPrintable(u"%1 %2"_s.arg(page.minimumSizeHint().width()).arg(page.fontMetrics().averageCharWidth())));
    auto &tile = *page.findChild<StatTile *>(u"memberCount"_s);
    QTRY_VERIFY2(tile.height() >= tile.sizeHint().height(), "Two rows of tiles have no room.");
}

QTEST_MAIN(OverviewPageTest)

} // namespace tst_overviewpage

#include "tst_overviewpage.moc"
