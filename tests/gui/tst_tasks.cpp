// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/statuswatch.h"
#include "client/jobs/resourcetexts.h"
#include "consolefixture.h"
#include "editing/form/configeditor.h"
#include "editing/form/foldereditor.h"
#include "editing/places.h"
#include "editing/resource/mergedialog.h"
#include "editor/diffview.h"
#include "editor/jsoneditor.h"
#include "editor/mergeview.h"
#include "editor/pane/codepane.h"
#include "filedrop.h"
#include "keyedconsole.h"
#include "keyfile.h"
#include "models/membermodel.h"
#include "needs.h"
#include "pages/applications/applicationlist.h"
#include "pages/applications/rolloutview.h"
#include "pages/applications/runningdiff.h"
#include "pages/changes/changespage.h"
#include "pages/compare/comparedialog.h"
#include "pages/overview/statuslist.h"
#include "pages/search/hitmodel.h"
#include "pages/search/searchpage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "reservedport.h"
#include "runninginstance.h"
#include "runningprometheus.h"
#include "shell/banner/bannerstack.h"
#include "shell/connection/connectionband.h"
#include "shell/window/sidebarbutton.h"
#include "signin.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenuBar>
#include <QPushButton>
#include <QTableView>
#include <QTemporaryFile>
#include <QTreeWidget>

#include <array>

namespace tst_tasks
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

qsizetype countShopInstances(const Catalog &catalog)
{
    return std::ranges::count_if(catalog.hosts().rows(),
                                 [](const HostRow &host) { return host.useOf("shop") != nullptr; });
}

/// Does what a user does: clicks visible widgets and types where the focus is. Counts the clicks.
class User
{
public:
    explicit User(MainWindow &window)
        : m_window(window)
    {
    }

    void click(QWidget &widget, QPoint place = {})
    {
        QTest::mouseClick(&widget, Qt::LeftButton, {}, place);
        ++m_clicks;
    }
    void openPage(const QString &page) { click(*m_window.findChild<SidebarButton *>(page)); }
    /// Clicks the button with this text or object name in the open dialog or the window, as soon as it is enabled.
    [[nodiscard]] bool click(const QString &name)
    {
        QAbstractButton *found = nullptr;
        const bool isThere = waitFor([&] {
            const QWidget *dialog = QApplication::activeModalWidget();
            found = button(dialog ? *dialog : m_window, name);
            return found && found->isEnabled();
        });
        if (isThere)
            click(*found);
        return isThere;
    }
    /// Clicks a menu, and an action in it.
    void choose(QAction &action)
    {
        QMenuBar &bar = *m_window.menuBar();
        const QList<QAction *> menus = bar.actions();
        for (QAction *menu : menus) {
            if (menu->menu() && menu->menu()->actions().contains(&action)) {
                click(bar, bar.actionGeometry(menu).center());
                // Newer versions of Qt ignore a click if the mouse has not moved.
                menu->menu()->setActiveAction(&action);
                QTest::keyClick(menu->menu(), Qt::Key_Return);
                ++m_clicks;
            }
        }
    }
    static void type(const QString &text) { QTest::keyClicks(QApplication::focusWidget(), text); }
    static void pressEnter() { QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return); }
    [[nodiscard]] int clicks() const { return m_clicks; }

private:
    MainWindow &m_window;
    int m_clicks = 0;
};

/// Saves a picture of the open dialog (see takePicture()).
void takePictureOfDialog(const QString &name)
{
    if (QWidget *dialog = QApplication::activeModalWidget())
        takePicture(*dialog, name);
}

} // namespace

/// Does the tasks of docs/guides/console.md with the whole console and real nodes.
class TasksTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void replaceAHostNameEverywhereAndUndoIt();
    void makeAnApplicationFromAYamlFile();
    void changeTheFilesOfAFolder();
    void removeADeadNode();
    void tellAPartitionFromDeadNodes();
    void findOutWhyAWebHookFails();
    void undoTheCauseOfAnOutage();
    void undoACrashAndKeepALaterChange();
    void returnToTheVersionThatWorks();
    void doNotReturnToAVersionThatNeverRan();
    void seeAnOutageThatNoChangeHasCaused();
    void seeThatAllInstancesWereStopped();
    void findARefusedConfigurationByKeyboard();
    void changeAValueForOneSite();
    void finishAnInvalidPatchLater();
    void saveOnANodeThatIsCutOff_data();
    void saveOnANodeThatIsCutOff();
    void copyAnApplicationToProduction();
    void rotateASecret();
    void seeWhoStillUsesAnOldPassword();
    void copyTwoOfSevenChangesToProductionAndUndoThat();
    void giveAnApplicationItsToken();
    void rollOutABadChangeAndReadWhyItWasTakenBack();
    void approveAChangeAndSeeAMetricRollItBack();
    void copyToAProtectedProductionByARollout();
    void promoteOneKeyAndApproveItAsAnotherPerson();
    void changeTheToken();
};

void TasksTest::replaceAHostNameEverywhereAndUndoIt()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    for (const QByteArray name : {"billing", "search", "shop"})
        QVERIFY(fixture.put("/app/" + name, applicationBody(name, R"({"database": "db1.example"})")));
    QVERIFY(fixture.put("/app/till", applicationBody("till")));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    const auto count
        = [&](const QByteArray &text) { return RestClient(fixture.node(0).port()).get("/app").body.count(text); };

    User user(window);
    user.openPage(pageId::search);
    user.click(*window.findChild<QLineEdit *>(u"text"_s));
    user.type(u"db1.example"_s);
    user.pressEnter();
    QVERIFY(waitFor([&] { return window.findChild<HitModel *>()->count() == 3; }));
    QVERIFY(waitFor([&] { return button(window, u"replace"_s)->isEnabled(); })); // The search has ended.
    user.click(*window.findChild<SearchPage *>()->findChild<QLineEdit *>(u"replacement"_s)); // Editors have one, too.
    user.type(u"db2.example"_s);
    takePicture(window, u"task-search"_s);
    user.pressEnter();
    QVERIFY(waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
    takePictureOfDialog(u"task-replace"_s);
    QVERIFY(user.click(u"send"_s));
    QVERIFY(waitFor([&] { return count("db2.example") == 3; }));
    QCOMPARE(count("db1.example"), 0);
    QCOMPARE(user.clicks(), 4);

    User undoing(window);
    QVERIFY(undoing.click(u"Undo…"_s));
    QVERIFY(undoing.click(u"send"_s));
    QVERIFY(waitFor([&] { return count("db1.example") == 3; }));
    QCOMPARE(undoing.clicks(), 2);
}

void TasksTest::makeAnApplicationFromAYamlFile()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.connect());
    MainWindow &window = fixture.console().window();
    const QByteArray yaml = "# The shop\r\ndatabase:\r\n  pool: {max: 30}  # enough\r\n  url: 'pg://db1'";

    const DroppedFile file(u"shop.yaml"_s, yaml);
    QVERIFY(file.dropOn(window));
    QVERIFY(openDialog<QDialog>(window));
    takePictureOfDialog(u"task-create"_s);
    User user(window);
    QVERIFY(user.click(u"create"_s));
    QVERIFY(waitFor([&] { return fixture.isBannerShown(u"was created"_s); }));
    QCOMPARE(user.clicks(), 1);
    RestClient rest(fixture.node(0).port());
    QCOMPARE(rest.get("/app/shop/config").body, yaml);
    QCOMPARE(jsonOf(rest.get("/app/shop"))[u"config"][u"database"][u"url"].toString(), u"pg://db1"_s);
}

void TasksTest::changeTheFilesOfAFolder()
{
    const QByteArray site = "server {\r\n    listen 80;\r\n    include parts/*;\r\n}";
    const QByteArray binary("\xFF\0\r\x85\n", 5);
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/app/web/config?format=folder", R"({"db.yaml": "password: hidden\npool: 20\n"})"));
    QVERIFY(fixture.put("/app/web/files/site.conf", site) && fixture.put("/app/web/files/logo.bin", binary));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    window.resize(1280, 800);
    window.open({pageId::applications, u"/app/web"_s});
    const auto &folder = *window.findChild<FolderEditor *>();
    const auto &files = *folder.findChild<QListWidget *>();
    QVERIFY(waitFor([&] { return files.isVisible() && files.count() == 3; }));

    User user(window);
    user.click(*files.viewport(), files.visualItemRect(files.item(2)).center());
    folder.file().pane().select({site.indexOf("80"), 0});
    QTest::keyClicks(&folder.file().pane(), u"80"_s);
    QVERIFY(user.click(u"Add File…"_s));
    QTest::keyClicks(openDialog<QDialog>(window)->findChild<QLineEdit *>(), u"parts/gzip"_s);
    takePictureOfDialog(u"task-folder-add"_s);
    QVERIFY(user.click(u"applyPath"_s));
    QTest::keyClicks(&folder.file().pane(), u"gzip on;"_s);
    QCOMPARE(files.item(1)->text(), u"logo.bin"_s);
    QCOMPARE(files.item(3)->text(), u"site.conf •"_s);
    takePicture(window, u"task-folder"_s);
    QVERIFY(user.click(u"save"_s));
    const PlanReview review(window);
    const QAbstractItemModel &changes = *review.child<QAbstractItemView>("changes").model();
    QCOMPARE(changes.rowCount(), 2);
    QCOMPARE(changes.index(0, 0).data().toString(), u"parts/gzip (added)"_s);
    QCOMPARE(changes.index(1, 0).data().toString(), u"site.conf (changed)"_s);
    takePicture(review.dialog(), u"task-folder-review"_s);
    QVERIFY(review.send());

    RestClient rest(fixture.node(0).port());
    QCOMPARE(rest.get("/app/web/files/site.conf").body, QByteArray(site).replace("80", "8080"));
    QCOMPARE(rest.get("/app/web/files/parts/gzip").body, "gzip on;"_ba);
    QCOMPARE(rest.get("/app/web/files/db.yaml").body, "password: hidden\npool: 20\n"_ba);
    QCOMPARE(rest.get("/app/web/files/logo.bin").body, binary);
    QTRY_COMPARE(files.item(3)->text(), u"site.conf"_s);
}

void TasksTest::removeADeadNode()
{
    KeyedConsole fixture;
    NodeProcess second;
    NodeProcess lost;
    QVERIFY(fixture.key.create() && fixture.keyed.start(clusterOptions({}, fixture.key.options())));
    for (NodeProcess *node : {&second, &lost})
        QVERIFY(node->start(clusterOptions({&fixture.keyed}, fixture.key.options())));
    QVERIFY(fixture.signIn(R"({"/": "write"})") && fixture.waitForMembers(3));
    MainWindow &window = fixture.window();
    window.resize(1280, 720);
    ClusterClient &client = fixture.console().client();
    const QString address = u"127.0.0.1:%1"_s.arg(lost.port());
    const auto &table = *window.findChild<QTableView *>(u"nodes"_s);
    User user(window);
    const auto selectNode = [&] {
        const QModelIndex row = table.model()->match(table.model()->index(0, 0), Qt::DisplayRole, address).value(0);
        user.click(*table.viewport(), table.visualRect(row).center());
    };
    user.openPage(pageId::members);
    selectNode();
    lost.kill();
    QVERIFY(waitFor([&] { return showsText(window, u"Only an administrator can remove"_s); }));
    QVERIFY(!button(window, u"removeNode"_s));

    client.requestSignIn();
    QVERIFY(enterToken(window, fixture.key.adminToken()));
    QVERIFY(waitFor([&] { return window.connectionState().token == u"admin"_s; }));
    selectNode();
    client.setReadOnly(true);
    QVERIFY(!button(window, u"removeNode"_s));
    client.setReadOnly(false);
    QVERIFY(user.click(u"removeNode"_s));
    QVERIFY(showsText(*openDialog<QDialog>(window), u"network partition"_s));
    takePictureOfDialog(u"task-remove-node"_s);
    QVERIFY(user.click(u"remove"_s));
    QVERIFY(waitFor(
        [&] { return RestClient(second.port()).get("/cluster", adminField(fixture.key)).body.contains(R"("left")"); }));
    QVERIFY(waitFor([&] { return !button(window, u"removeNode"_s); }));
}

void TasksTest::tellAPartitionFromDeadNodes()
{
    KeyedConsole fixture;
    NodeProcess second;
    NodeProcess apart;
    QVERIFY(fixture.key.create() && fixture.keyed.start(clusterOptions({}, fixture.key.options())));
    for (NodeProcess *node : {&second, &apart})
        QVERIFY(node->start(clusterOptions({&fixture.keyed}, fixture.key.options())));
    QVERIFY(fixture.signIn(R"({"/": "write"})") && fixture.waitForMembers(3));
    const ClusterStatus &cluster = fixture.console().client().status();
    const QByteArray ids
        = cluster.members[0].id + R"(", ")" + cluster.members[1].id + R"(", ")" + cluster.members[2].id;
    QVERIFY(waitFor([&] { return fixture.write("/cluster/voters", R"({"voters": [")" + ids + R"("]})"); }));
    QTRY_VERIFY(cluster.voters.value_or(QByteArrayList()).size() == 3 && !cluster.areVotersChanging);
    QVERIFY(waitFor([&] { return fixture.write("/app/shop?copies=3", applicationBody("shop")); }));
    MainWindow &window = fixture.window();
    const auto &problems = *window.findChild<StatusList *>();
    const auto overview = [&problems] {
        QStringList texts;
        for (int row = 0; row < problems.entries().size(); ++row)
            texts << problems.model()->index(row, 0).data(Qt::ToolTipRole).toString();
        return texts;
    };
    const QString port = QString::number(apart.port());
    apart.kill();
    const ReservedPort reserved(port.toUShort());
    QTRY_COMPARE(overview().filter(u"The node is dead."_s).size(), 1);

    // With another cluster key, the node still responds to the console, but not to the other nodes.
    KeyFile otherKey;
    QVERIFY(otherKey.create() && apart.start(clusterOptions({}, otherKey.options() << u"--port"_s << port)));
    QTRY_COMPARE(overview().filter(u"The node is running, but cut off."_s).size(), 1);
    QVERIFY(overview().filter(u"vote"_s).isEmpty());
    fixture.picture(u"task-partition-overview"_s);
    User user(window);
    user.openPage(pageId::members);
    const auto &table = *window.findChild<QTableView *>(u"nodes"_s);
    const auto find = [&table](int column, const QString &text) {
        return table.model()->match(table.model()->index(0, column), Qt::DisplayRole, text, -1, Qt::MatchContains);
    };
    QCOMPARE(find(MemberModel::Status, u"running, but cut off"_s).size(), 1);
    user.click(*table.viewport(), table.visualRect(find(MemberModel::Address, u':' + port).value(0)).center());
    QVERIFY(showsText(window, u"running, but cut off · voter"_s) && !button(window, u"removeNode"_s));
    fixture.picture(u"task-partition-majority"_s);

    QVERIFY(user.click(u"connectHere"_s));
    QTRY_COMPARE(find(MemberModel::Status, u"running, but out of reach"_s).size(), 2);
    QCOMPARE(find(MemberModel::Status, u"in a minority"_s).size(), 1);
    QCOMPARE(find(MemberModel::Lag, u"lag unknown"_s).size(), 3);
    QVERIFY(find(MemberModel::Role, u"leader"_s).isEmpty() && !button(window, u"handOverVote"_s));
    QTRY_COMPARE(overview().filter(u"the connected node cannot reach it"_s).size(), 2);
    QCOMPARE(problems.entries().first().type, StatusType::NodeCutOff);
    QVERIFY(overview().filter(QRegularExpression(u"vote|remove|dead"_s)).isEmpty());
    fixture.picture(u"task-partition-minority"_s);
    window.resize(800, 600);
    fixture.picture(u"task-partition-small"_s);

    second.kill();
    QTRY_COMPARE(find(MemberModel::Status, u"dead"_s).size(), 1);
}

void TasksTest::findOutWhyAWebHookFails()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop", "1")));
    QVERIFY(fixture.put("/app/shop/web-hooks/deploy", hookBody("deploy", "http://127.0.0.1:9/")));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop", "2")));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    const auto &problems = *window.findChild<StatusList *>();
    QVERIFY(waitFor([&] { return problems.isVisible(); }));

    User user(window);
    user.click(*problems.viewport(), problems.visualRect(problems.currentIndex()).center());
    const auto text = [&](const QString &name) { return window.findChild<QLabel *>(name)->text(); };
    QVERIFY(waitFor([&] { return text(u"deliveriesState"_s).contains(u"could not reach the receiver"_s); }));
    QVERIFY(text(u"deliveriesAdvice"_s).contains(u"port"_s));
    QCOMPARE(user.clicks(), 1);
    takePicture(window, u"task-web-hook"_s);
}

void TasksTest::undoTheCauseOfAnOutage()
{
    const QByteArray file = "/app/shop/config?format=yaml";
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1)
            && fixture.put("/app/shop", R"({"name": "shop", "config": {}, "for": {"web1": {"a": 1}}})"));
    QVERIFY(fixture.put(file, "max: 20\n") && fixture.put("/srv/mail/mx1", hostBody("mx1")));
    RestClient rest(fixture.node(0).port());
    const QStringList check{u"--check-command"_s, u"grep -q 20 shop.conf"_s, u"--ttl"_s, u"2"_s};
    const RunningInstance first(fixture.node(0).port(), u"web1"_s, check);
    const RunningInstance second(fixture.node(0).port(), u"web2"_s, check);
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    window.resize(1280, 720);
    const auto &problems = *window.findChild<StatusList *>();
    const auto &services = *window.findChild<QTreeView *>(u"serviceList"_s);
    const auto isDown = [&] {
        const QString state = services.model()->index(1, 0).data(Qt::AccessibleDescriptionRole).toString();
        return state.startsWith(u"0 of 2 healthy"_s);
    };
    const auto isUp = [&] {
        // An unhealthy host stays alive until its ttl ends, and the hidden list may not show the outage.
        return namesIn(rest.get("/srv/shop?alive=true")).size() == 2
            && !rest.get("/status").body.contains("service-unhealthy")
            && !problems.entries().value(0).path.startsWith("/srv");
    };
    QTRY_VERIFY(isUp());
    window.open({pageId::services});
    QCOMPARE(rest.put(file, "max: 0\n", "Nesoi-Reason: smaller pool\r\n").status, 200);
    QVERIFY(fixture.put("/app/shop/schema", "{}")); // A later change, which is not the cause.
    QTRY_VERIFY(isDown());
    QCOMPARE(window.findChild<SidebarButton *>(pageId::applications)->badge(), (Badge{1, Badge::Kind::Critical}));
    fixture.picture(u"task-outage-list"_s);

    User user(window);
    user.click(*services.viewport(), services.visualRect(services.model()->index(1, 0)).center());
    const auto &instances = *window.findChild<QTreeWidget *>(u"unhealthyInstances"_s);
    QTRY_COMPARE(instances.topLevelItemCount(), 2);
    QVERIFY(instances.topLevelItem(1)->text(0) == u"web2" && instances.topLevelItem(1)->text(2).contains(u"code 1"));
    QVERIFY(!window.findChild<QAction *>(u"services.delete"_s)->isEnabled());
    fixture.picture(u"task-outage-service"_s);
    QVERIFY(user.click(u"Show the Change"_s) && user.click(u"undoChanges"_s));
    QCOMPARE(window.findChild<ChangesPage *>()->versions().selectedVersions().first().reason, u"smaller pool"_s);
    fixture.picture(u"task-outage-change"_s);
    QVERIFY(user.click(u"send"_s));
    QCOMPARE(user.clicks(), 4);
    QTRY_VERIFY(isUp());

    // The same from the Overview, with a policy that requires a rollout although no instance could try one.
    QVERIFY(fixture.put(file, "max: 1\n"));
    window.open({pageId::overview});
    QTRY_VERIFY(
        rest.get("/status").body.contains("service-unhealthy")); // The hidden list may still show the last outage.
    QTRY_VERIFY(isDown());
    const QString attempt = jsonOf(rest.put(file, "max: 2\n")).value(u"updated_at").toString(); // It is no cure.
    QVERIFY(!attempt.isEmpty());
    QTRY_COMPARE(rest.get("/status?path=/app/shop").body.count(attempt.toLatin1()), 3); // Stored, and run by both
    QVERIFY(fixture.put("/policies/prod", R"({"name": "prod", "covers": "/app/*"})"));
    QTRY_VERIFY(isDown());
    QCOMPARE(problems.entries().size(), 1);
    fixture.picture(u"task-outage-overview"_s);
    QTRY_VERIFY(StatusWatch::of(fixture.console().client()).report().workingVersionOf("/app/shop") > 0);
    User onCall(window);
    const AttentionEntry cause = problems.entries().first().cause();
    QVERIFY2(cause.details.contains(u"changed_at"),
             qPrintable(cause.summary + QString::fromUtf8(rest.get("/status").body)));
    onCall.click(*problems.viewport(), problems.visualRect(problems.currentIndex()).center());
    QVERIFY(onCall.click(u"undoChanges"_s));
    QVERIFY(PlanReview(window).canSend());
    QVERIFY(PlanReview(window).text().contains(u"Unhealthy instances get this change"));
    QVERIFY(!PlanReview(window).text().contains(u"No running instance has the name"));
    takePictureOfDialog(u"task-outage-protected"_s);
    QVERIFY(onCall.click(u"send"_s));
    QCOMPARE(onCall.clicks(), 3);
    QTRY_VERIFY(isUp());
}

void TasksTest::undoACrashAndKeepALaterChange()
{
    const QByteArray file = "/app/shop/config?format=yaml";
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put(file, "max: 20\nvat: 19\n") && fixture.connect());
    RestClient rest(fixture.node(0).port());
    const RunningInstance instance(fixture.node(0).port(), u"web1"_s);
    QTRY_COMPARE(jsonOf(rest.get("/status?path=/app/shop")).value(u"instances")[u"current"].toInt(), 1);
    MainWindow &window = fixture.console().window();
    const auto &problems = *window.findChild<StatusList *>();
    QVERIFY(fixture.put(file, "max: 2000\nvat: 19\n"));
    QTRY_VERIFY(instance.hasExited() && problems.entries().value(0).type == StatusType::ServiceUnhealthy);
    QVERIFY(fixture.put(file, "max: 2000\nvat: 25\n"));

    User user(window);
    user.click(*problems.viewport(), problems.visualRect(problems.currentIndex()).center());
    QVERIFY(user.click(u"undoChanges"_s));
    const PlanReview review(window);
    QVERIFY(review.text().contains(u"later changes") && review.toggleChange(u"vat"_s) && review.send());
    QCOMPARE(rest.get("/app/shop/config").body, "max: 20\nvat: 25\n"_ba);
}

void TasksTest::returnToTheVersionThatWorks()
{
    const QByteArray file = "/app/shop/config?format=yaml";
    const QByteArray good = "max: 20\nvat: 19";
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put(file, good) && fixture.connect());
    RestClient rest(fixture.node(0).port());
    const RunningInstance instance(fixture.node(0).port(), u"web1"_s, {u"--verify"_s, u"grep -q '20$'"_s});
    const auto count = [&rest](QStringView state) {
        return jsonOf(rest.get("/status?path=/app/shop")).value(u"instances")[state].toInt();
    };
    QTRY_COMPARE(count(u"current"), 1);
    rest.put(file, "max: 900\nvat: 19", "Nesoi-Reason: larger pool\r\n");
    QTRY_COMPARE(count(u"refused"), 1);
    const QByteArray harmless = jsonOf(rest.put(file, "max: 900\nvat: 25")).value(u"updated_at").toString().toLatin1();
    QTRY_VERIFY(rest.get("/srv/shop/web1").body.contains(harmless) && count(u"refused") == 1);
    MainWindow &window = fixture.console().window();
    window.resize(1280, 720);
    const auto &problems = *window.findChild<StatusList *>();
    QTRY_VERIFY(problems.entries().value(0).type == StatusType::VersionRefused);

    User user(window);
    user.click(*problems.viewport(), problems.visualRect(problems.currentIndex()).center());
    QTRY_VERIFY(showsText(window, u"larger pool"_s) && showsText(window, u"Stored version on 0 of 1, 1 refused"_s));
    const DiffView &difference = *window.findChild<RunningDiff *>()->findChild<DiffView *>();
    QTRY_VERIFY(difference.isVisible() && showsText(difference, u"Works ("_s));
    const auto panes = difference.findChildren<CodePane *>();
    for (const QString &line : {u"max: 20"_s, u"max: 900"_s})
        QVERIFY(std::ranges::any_of(panes, [&line](const CodePane *pane) { return pane->text().contains(line); }));
    fixture.picture(u"task-working-version"_s);

    BannerStack banners;
    const Plan edit{.paths = {*ResourcePath::parse("/app/shop")},
                    .decide = [](const PlanStep &step) { step.write(R"({"name": "shop", "config": 1})"); }};
    review({fixture.console().client(), fixture.console().catalog(), banners}, edit, window);
    QTRY_VERIFY(PlanReview(window).text().contains(u"instances have refused"));
    PlanReview(window).cancel();

    QVERIFY(user.click(u"restoreWorking"_s));
    const PlanReview undo(window);
    QVERIFY(undo.text().contains(u"last version that worked") && !undo.text().contains(u"instances have refused"));
    QVERIFY(undo.send() && !showsText(window, u"with warnings"_s));
    QCOMPARE(rest.get("/app/shop/config").body, good);
    QTRY_VERIFY(showsText(window, u"Stored version on 1 of 1"_s) && !button(window, u"restoreWorking"_s));
}

void TasksTest::doNotReturnToAVersionThatNeverRan()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop", R"({"name": "shop", "config": {"vat": 19}})"));
    QVERIFY(fixture.put("/app/shop", R"({"name": "shop", "config": {"vat": 19}, "for": {"us": {"vat": 7}}})"));
    QVERIFY(fixture.put("/policies/prod", R"({"name": "prod", "covers": "/app/*"})") && fixture.connect());
    std::optional<QTemporaryFile> database(std::in_place);
    QVERIFY(database->open());
    const QStringList check{u"--check-command"_s, u"test -e "_s + database->fileName(), u"--ttl"_s, u"2"_s,
                            u"--label"_s};
    const RunningInstance europe(fixture.node(0).port(), u"eu1"_s, check + QStringList{u"eu"_s});
    const RunningInstance america(fixture.node(0).port(), u"us1"_s, check + QStringList{u"us"_s});
    MainWindow &window = fixture.console().window();
    window.open({pageId::applications, u"/app/shop/status"_s});
    QTRY_VERIFY(showsText(window, u"2 of 2 instances healthy"_s));

    database.reset();
    const AttentionReport &status = StatusWatch::of(fixture.console().client()).report();
    QTRY_VERIFY(status.worstOf("/app/shop") && status.worstOf("/app/shop")->isOutage());
    QTRY_VERIFY(!status.hasServed.isEmpty() || !status.worstOf("/app/shop")->details.contains(u"changed_at"));
    QVERIFY(!button(window, u"restoreWorking"_s) && !button(window, u"showDifference"_s));
    fixture.picture(u"task-never-ran"_s);

    User user(window);
    window.open({pageId::overview});
    const auto &problems = *window.findChild<StatusList *>();
    QTRY_VERIFY(problems.entries().value(0).isOutage()
                && !problems.entries().first().cause().details.contains(u"changed_at"));
    window.open(placeOfChange("/app/shop"));
    QVERIFY(user.click(u"undoChanges"_s));
    const PlanReview review(window);
    const QCheckBox &untested = review.child<QCheckBox>("untested");
    QVERIFY(untested.isVisible() && !untested.isChecked());
}

void TasksTest::seeAnOutageThatNoChangeHasCaused()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop/config?format=yaml", "max: 20\n"));
    QVERIFY(fixture.put("/app/till", applicationBody("till")) && fixture.connect());
    std::optional<QTemporaryFile> database(std::in_place);
    QVERIFY(database->open());
    const QStringList check{u"--check-command"_s, u"test -e "_s + database->fileName(), u"--ttl"_s, u"2"_s};
    const RunningInstance first(fixture.node(0).port(), u"web1"_s, check);
    const RunningInstance second(fixture.node(0).port(), u"web2"_s, check);
    MainWindow &window = fixture.console().window();
    window.resize(1280, 720);
    window.open({pageId::applications, u"/app/shop/status"_s});
    QTRY_VERIFY(showsText(window, u"2 of 2 instances healthy"_s));
    const QAbstractItemModel &list = *window.findChild<ApplicationList *>()->view().model();
    const auto state = [&list](int row) { return list.index(row, 0).data(Qt::AccessibleDescriptionRole).toString(); };
    QTRY_COMPARE(state(0), u"All is well."_s);

    database.reset();
    QTRY_VERIFY(state(0).startsWith(u"0 of 2 healthy"_s) && showsText(window, u"0 of 2 instances healthy"_s));
    QCOMPARE(state(1), u"No instance is in service."_s);
    const AttentionReport &status = StatusWatch::of(fixture.console().client()).report();
    QCOMPARE(status.worstOf("/app/shop")->severity, StatusSeverity::Critical);
    for (const QString page : {pageId::applications, pageId::services})
        QCOMPARE(window.findChild<SidebarButton *>(page)->badge(), (Badge{1, Badge::Kind::Critical}));
    QVERIFY(showsText(window, u"Stored version on 2 of 2"_s) && !showsText(window, u"was changed"_s));
    QVERIFY(!button(window, u"restoreWorking"_s) && !button(window, u"Undo…"_s));
    fixture.picture(u"task-outage-application"_s);
}

void TasksTest::seeThatAllInstancesWereStopped()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop/config?format=yaml", "max: 20\n") && fixture.connect());
    MainWindow &window = fixture.console().window();
    window.open({pageId::applications, u"/app/shop/status"_s});
    const QAbstractItemModel &list = *window.findChild<ApplicationList *>()->view().model();
    const auto state = [&list] { return list.index(0, 0).data(Qt::AccessibleDescriptionRole).toString(); };
    RunningInstance instance(fixture.node(0).port(), u"web1"_s);
    QTRY_VERIFY(showsText(window, u"Stored version on 1 of 1"_s));
    QTRY_COMPARE(state(), u"All is well."_s);

    instance.stop();
    QTRY_COMPARE(state(), u"No instance is in service."_s);
    fixture.picture(u"task-stopped-application"_s);
}

void TasksTest::findARefusedConfigurationByKeyboard()
{
    const QByteArray good = "pool:\n  max: 20";
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(2) && fixture.put("/app/shop/config?format=yaml", good));
    QVERIFY(fixture.put("/srv/mail/mx1", hostBody("mx1", R"(, "ttl": 0.2)")));
    const RunningInstance instance(fixture.node(0).port(), u"web1"_s, {u"--verify"_s, u"grep -qE '200?$'"_s});
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    QTRY_COMPARE(instance.file(), good);
    QVERIFY(fixture.put("/app/shop/config?format=yaml", good + "00"));

    const auto &problems = *window.findChild<StatusList *>();
    QTRY_VERIFY(problems.entries().size() == 2 && problems.entries().last().type == StatusType::VersionRefused);
    QVERIFY(!showsText(window, u"All is well"_s));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_1, Qt::ControlModifier);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
    const QString entry = problems.currentIndex().data(Qt::AccessibleTextRole).toString();
    QVERIFY2(entry.contains(u"shop/web1: Its --verify command refused the change"_s), qPrintable(entry));
    takePicture(window, u"task-refused-overview"_s);
    User::pressEnter();
    QTRY_VERIFY(showsText(window, u"Stored version on 0 of 1, 1 refused"_s));
    QTRY_VERIFY(window.findChild<RunningDiff *>()->isVisible());
    QCOMPARE(window.findChild<SidebarButton *>(pageId::applications)->badge(), Badge{1});
    takePicture(window, u"task-refused"_s);

    QVERIFY(fixture.put("/app/shop/config?format=yaml", good + "0"));
    QTRY_VERIFY(showsText(window, u"Stored version on 1 of 1"_s));
    QTRY_COMPARE(problems.entries().size(), 1);
}

void TasksTest::changeAValueForOneSite()
{
    const QByteArray shared = "# Taxes\nvat: 19\npool: 20\n";
    const QByteArray application = R"({"name": "shop", "for": {"us": {"vat": 7}}, "config_file": {"nesoi_file": 1,
        "format": "yaml", "encoding": "utf-8", "text": "# Taxes\nvat: 19\npool: 20\n"}})";
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop", application));
    const RunningInstance europe(fixture.node(0).port(), u"eu1"_s, {u"--label"_s, u"eu"_s});
    const RunningInstance america(fixture.node(0).port(), u"us1"_s, {u"--label"_s, u"us"_s});
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    window.resize(1280, 720);
    window.open({pageId::applications, u"/app/shop"_s});
    JsonEditor &file = window.findChild<ConfigEditor *>()->json();
    auto &showFor = *window.findChild<QComboBox *>(u"showFor"_s);
    QVERIFY(waitFor([&] { return file.isVisible() && file.text() == shared && showFor.count() == 5; }));
    QTRY_COMPARE(file.pane().markerFindNext(0, 1U << CodePane::PatchSign), 1);
    takePicture(window, u"task-patch-all"_s);

    QTest::keyClick(&showFor, Qt::Key_End);
    QCOMPARE(showFor.currentText(), u"shop/us1"_s);
    QTRY_COMPARE(america.file(), file.text());
    QVERIFY(file.isReadOnly());
    takePicture(window, u"task-patch-instance"_s);

    QTest::keyClicks(&showFor, u"us"_s);
    QCOMPARE(file.text(), "# Taxes\nvat: 7\npool: 20\n"_ba);
    file.pane().select({file.text().indexOf('7'), 1});
    QTest::keyClicks(&file.pane(), u"8"_s);
    takePicture(window, u"task-patch-label"_s);
    QVERIFY(click(window, u"save"_s));
    const PlanReview review(window);
    takePicture(review.dialog(), u"task-patch-review"_s);
    QVERIFY(review.send());
    QVERIFY(waitFor([&] { return america.file() == "# Taxes\nvat: 8\npool: 20\n"; }));
    QCOMPARE(europe.file(), shared);
    QCOMPARE(RestClient(fixture.node(0).port()).get("/app/shop/config").body, shared);
    QCOMPARE(showFor.currentText(), u"us"_s);
}

void TasksTest::finishAnInvalidPatchLater()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/till", applicationBody("till")));
    QVERIFY(fixture.put("/app/shop", R"({"name": "shop", "for": {"us": {"vat": 7}}, "config_file": {"nesoi_file": 1,
        "format": "yaml", "encoding": "utf-8", "text": "vat: 19\n"}})"));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    window.open({pageId::applications, u"/app/shop"_s});
    JsonEditor &file = window.findChild<ConfigEditor *>()->json();
    auto &showFor = *window.findChild<QComboBox *>(u"showFor"_s);
    QTRY_COMPARE(showFor.count(), 2);
    QTest::keyClicks(&showFor, u"us"_s);
    file.pane().goTo(file.text().size());
    QTest::keyClicks(&file.pane(), u"banner: Sale: all prices in USD"_s);

    window.open({pageId::applications, u"/app/till"_s});
    QTRY_VERIFY(!file.text().contains("banner"));
    window.open({pageId::applications, u"/app/shop"_s});
    QTRY_COMPARE(file.text(), "vat: 7\nbanner: Sale: all prices in USD"_ba);
    QTRY_COMPARE(showFor.currentText(), u"us"_s);
    fixture.picture(u"task-patch-invalid"_s);
    file.pane().select({file.text().lastIndexOf(':'), 1});
    QTest::keyClicks(&file.pane(), u","_s);
    QVERIFY(click(window, u"save"_s) && PlanReview(window).send());
    QVERIFY(RestClient(fixture.node(0).port()).get("/app/shop").body.contains(R"("Sale, all prices in USD")"));
}

void TasksTest::saveOnANodeThatIsCutOff_data()
{
    QTest::addColumn<bool>("isOverwritten");
    QTest::newRow("it arrives later") << false;
    QTest::newRow("it is overwritten") << true;
}

void TasksTest::saveOnANodeThatIsCutOff()
{
    QFETCH(bool, isOverwritten);
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(3) && fixture.connect() && fixture.waitForMembers(3));
    QTRY_VERIFY(fixture.put("/app/shop?copies=3", applicationBody("shop", R"({"a": 1, "z": 1})")));
    MainWindow &window = fixture.console().window();
    window.open({pageId::applications, u"/app/shop"_s});
    JsonEditor &file = window.findChild<ConfigEditor *>()->json();
    QTRY_VERIFY(file.text().contains(R"("a": 1)"));
    file.replaceText(file.text().replace(R"("a": 1)", R"("a": "mine")"));
    QVERIFY(click(window, u"save"_s));
    const PlanReview review(window);

    // The two sides of the partition never run at the same time.
    std::array<std::optional<ReservedPort>, 3> ports;
    const auto stop = [&](int index) {
        const quint16 port = fixture.node(index).port();
        fixture.node(index).kill();
        ports.at(size_t(index)).emplace(port);
    };
    const auto restart = [&](int index) {
        // So soon after joining, a node may not have stored the addresses of the others yet.
        QStringList options{u"--port"_s, QString::number(ports.at(size_t(index))->number())};
        for (const auto &port : ports)
            options << u"--seed"_s << u"127.0.0.1:%1"_s.arg(port->number());
        return fixture.node(index).start(clusterOptions({}, options));
    };
    stop(1);
    stop(2);
    QVERIFY(review.send());
    QTRY_VERIFY(fixture.isBannerShown(u"Saved only on a node that is cut off"_s));
    fixture.picture(u"task-saved-cut-off"_s);
    stop(0);
    QVERIFY(restart(1) && restart(2));
    const QString warning = u"Your change of /app/shop"_s;
    QTRY_VERIFY(fixture.isBannerShown(warning + u" was saved only"_s));
    QVERIFY(file.text().contains("mine") && button(window, u"discard"_s));

    RestClient other(fixture.node(1).port());
    if (isOverwritten) {
        QCOMPARE(other.put("/app/shop", applicationBody("shop", R"({"a": 1, "z": "theirs"})")).status, 200);
        QTRY_VERIFY(RestClient(fixture.node(2).port()).get("/app/shop").body.contains("theirs"));
    }
    QVERIFY(restart(0));
    if (isOverwritten) {
        QTRY_VERIFY(fixture.isBannerShown(warning + u" was overwritten"_s));
        fixture.picture(u"task-overwritten"_s);
        window.open({pageId::overview});
        QVERIFY(click(window, u"Apply Again…"_s));
        auto *merge = openDialog<MergeDialog>(window);
        QVERIFY(merge);
        merge->view().save();
        QVERIFY(PlanReview(window).send());
        QTRY_VERIFY(other.get("/app/shop").body.contains("mine"));
        QVERIFY(other.get("/app/shop").body.contains("theirs"));
    }
    QTRY_VERIFY(!fixture.isBannerShown(warning));
    QVERIFY(file.text().contains("mine") && !button(window, u"discard"_s));
    const QDir drafts = QFileInfo(fixture.settings().fileName()).dir().filePath(u"drafts"_s);
    QTRY_VERIFY(drafts.isEmpty());
}

void TasksTest::copyAnApplicationToProduction()
{
    ConsoleFixture fixture;
    NodeProcess production;
    QVERIFY(fixture.startNodes(1) && production.start());
    for (const QByteArray name : {"billing", "shop"})
        QVERIFY(fixture.put("/app/" + name, applicationBody(name)));
    MainWindow &window = fixture.console().window();
    const QString address = u"127.0.0.1:%1"_s.arg(production.port());
    window.connectTo({u"Production"_s, {address}, {}, Connection::Colour::Red});
    window.connectTo({u"Staging"_s, {fixture.address(0)}, {}, Connection::Colour::Green});
    QVERIFY(waitFor([&] { return fixture.console().catalog().progress().isComplete; }));

    User user(window);
    user.choose(*window.findChild<QAction *>(u"compareWith"_s));
    QVERIFY(user.click(u"compare"_s));
    const auto *dialog = window.findChild<CompareDialog *>();
    QVERIFY(dialog);
    QTreeWidget &list = dialog->list();
    QVERIFY(waitFor([&] { return list.topLevelItemCount() == 2; }));
    user.click(*list.viewport(), list.visualItemRect(list.topLevelItem(1)).center());
    takePictureOfDialog(u"task-compare"_s);
    QVERIFY(user.click(u"copyToRight"_s));
    QVERIFY(waitFor([&] { return QApplication::activeModalWidget() != dialog; }));
    takePictureOfDialog(u"task-copy"_s);
    QVERIFY(user.click(u"send"_s));
    RestClient rest(production.port());
    QVERIFY(waitFor([&] { return rest.get("/app/shop").status == 200; }));
    QCOMPARE(rest.get("/app/billing").status, 404);
    QCOMPARE(user.clicks(), 6);
}

void TasksTest::copyTwoOfSevenChangesToProductionAndUndoThat()
{
    ConsoleFixture fixture;
    NodeProcess production;
    QVERIFY(fixture.startNodes(1) && production.start());
    QVERIFY(fixture.put("/app/shop", R"({"name": "shop", "for": {"web1": {"log": "trace"}}, "config": {
        "database": {"host": "db.staging", "password": "test", "pool": {"max": 30}},
        "payment": {"api_key": "sk_test", "rate": 1.10}, "log": "debug", "checkout": "new"}})"));
    const auto shop = [](const QByteArray &pool, const QByteArray &checkout) {
        return *storedText(ResourceKind::Application,
                           R"({"name": "shop", "config": {
            "database": {"host": "db.example", "password": "real", "pool": {"max": )"
                               + pool + R"(}},
            "payment": {"api_key": "sk_live", "rate": 1.10}, "log": "warning", "checkout": ")"
                               + checkout + "\"}}");
    };
    RestClient rest(production.port());
    const auto stored = [&rest] { return *storedText(ResourceKind::Application, rest.get("/app/shop").body); };
    QCOMPARE(rest.put("/app/shop", shop("200", "old")).status, 201);
    MainWindow &window = fixture.console().window();
    window.connectTo({u"Production"_s, {u"127.0.0.1:%1"_s.arg(production.port())}, {}, Connection::Colour::Red});
    window.connectTo({u"Staging"_s, {fixture.address(0)}, {}, Connection::Colour::Green});
    QVERIFY(waitFor([&] { return fixture.console().catalog().progress().isComplete; }));
    const QByteArray staging = RestClient(fixture.node(0).port()).get("/app/shop").body;

    User user(window);
    user.choose(*window.findChild<QAction *>(u"compareWith"_s));
    QVERIFY(user.click(u"compare"_s));
    QVERIFY(user.click(u"Copy to Production…"_s));
    const PlanReview review(window);
    QVERIFY(review.isOpen());
    QCOMPARE(review.child<QAbstractItemView>("changes").model()->rowCount(), 7);
    // The password, the key and `for` are left out already.
    QVERIFY(review.toggleChange(u"database.host"_s) && review.toggleChange(u"log"_s));
    review.setReason(u"new checkout"_s);
    QVERIFY(review.text().contains(u"2 of 7 changes are chosen"_s));
    takePictureOfDialog(u"task-copy-two"_s);
    QVERIFY(review.send());
    QCOMPARE(stored(), shop("30", "new"));
    QVERIFY(rest.get("/app/shop/history?limit=1").body.contains("new checkout"));

    takePictureOfDialog(u"task-copied"_s);
    QVERIFY(user.click(u"Close"_s));
    QVERIFY(waitFor([&] { return !window.findChild<CompareDialog *>(); }));
    QVERIFY(fixture.isBannerShown(u"copied to Production"_s));
    QVERIFY(user.click(u"Undo…"_s));
    const PlanReview undo(window);
    QVERIFY(undo.isOpen());
    QCOMPARE(undo.dialog().findChild<ConnectionBand *>()->accessibleName(), u"Production"_s);
    QVERIFY(undo.send());
    QCOMPARE(stored(), shop("200", "old"));
    QCOMPARE(RestClient(fixture.node(0).port()).get("/app/shop").body, staging);
}

void TasksTest::giveAnApplicationItsToken()
{
    KeyFile key;
    NodeProcess node;
    QVERIFY(key.create() && node.start(key.options()));
    ConsoleFixture fixture;
    MainWindow &window = fixture.console().window();
    window.connectTo({{}, {u"127.0.0.1:%1"_s.arg(node.port())}});
    QVERIFY(enterToken(window, key.adminToken()));
    ClusterClient &client = fixture.console().client();
    QVERIFY(waitFor([&] { return client.ownToken().has_value(); }));
    const auto status = [&](const ApiRequest &request) {
        std::optional<int> result;
        client.send(request, this, [&](const ApiResponse &response) { result = response.status; }).detach();
        (void)waitFor([&] { return result.has_value(); });
        return result.value_or(0);
    };
    for (const QByteArray name : {"billing", "shop"}) {
        QCOMPARE(status({.method = ApiRequest::Method::Put, .path = "/app/" + name, .body = applicationBody(name)}),
                 201);
    }

    User user(window);
    user.openPage(pageId::tokens);
    QVERIFY(user.click(u"New Token…"_s));
    QVERIFY(waitFor([] { return qobject_cast<QLineEdit *>(QApplication::focusWidget()) != nullptr; }));
    user.type(u"shop"_s);
    takePictureOfDialog(u"task-token"_s);
    QVERIFY(user.click(u"create"_s));
    QVERIFY(user.click(u"Copy and Close"_s));
    QCOMPARE(user.clicks(), 4);

    client.setCredentials({.token = QApplication::clipboard()->text().toLatin1()});
    QVERIFY(waitFor([&] { return client.ownToken() && client.ownToken()->name == "shop"; }));
    QCOMPARE(status(ApiRequest::get(*ResourcePath::parse("/app/shop"))), 200);
    QCOMPARE(status(ApiRequest::get(*ResourcePath::parse("/app/billing"))), 403);
}

void TasksTest::changeTheToken()
{
    KeyFile key;
    NodeProcess node;
    QVERIFY(key.create() && node.start(key.options()));
    RestClient rest(node.port());
    for (const QByteArray name : {"billing", "shop"})
        QCOMPARE(rest.put("/app/" + name, applicationBody(name), adminField(key)).status, 201);
    QCOMPARE(rest.put("/srv/web/web1", hostBody("web1"), adminField(key)).status, 201);
    ConsoleFixture fixture;
    MainWindow &window = fixture.console().window();
    const Catalog &catalog = fixture.console().catalog();
    const auto shows = [&](const QString &identity) {
        return waitFor([&] { return window.findChild<QPushButton *>(u"identity"_s)->text() == identity; });
    };
    User user(window);

    window.connectTo({{}, {u"127.0.0.1:%1"_s.arg(node.port())}});
    QVERIFY(enterToken(window, createToken(node.port(), key, "shop", R"({"/app/shop": "read"})")));
    QVERIFY(shows(u"Token: shop"_s) && waitFor([&] { return catalog.progress().isComplete; }));
    user.openPage(pageId::applications);
    QVERIFY(showsText(window, u"Your token has permission to read only some applications."_s));
    fixture.picture(u"task-some-applications"_s);
    user.openPage(pageId::services);
    QVERIFY(showsText(window, u"Your token does not have permission to read services."_s));
    QVERIFY(!showsText(window, u"No services yet"_s));
    fixture.picture(u"task-no-services"_s);

    QVERIFY(user.click(u"Use Another Token…"_s));
    QVERIFY(enterToken(window, key.adminToken()));
    QVERIFY(shows(u"Token: admin"_s) && waitFor([&] { return catalog.progress().resources == 3; }));
    QVERIFY(!showsText(window, u"permission to read"_s));
    QVERIFY(!fixture.settings().contains(u"withToken"_s));
    QVERIFY(!QFileInfo(fixture.settings().fileName()).dir().exists(u"tokens.ini"_s));

    user.choose(*window.findChild<QAction *>(u"signOut"_s));
    QVERIFY(shows(u"Not signed in"_s) && waitFor([&] { return showsText(window, u"needs a token"_s); }));
    QCOMPARE(catalog.progress().resources, 0);
    fixture.picture(u"task-signed-out"_s);
    QVERIFY(user.click(u"Sign In…"_s));
    QVERIFY(openDialog<SignInDialog>(window));
}

void TasksTest::rollOutABadChangeAndReadWhyItWasTakenBack()
{
    const QByteArray good = "pool:\n  max: 20";
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop/config?format=yaml", good));
    const RunningInstance first(fixture.node(0).port(), u"web1"_s);
    const RunningInstance second(fixture.node(0).port(), u"web2"_s);
    QVERIFY(fixture.connect());
    QVERIFY(waitFor([&] { return countShopInstances(fixture.console().catalog()) == 2; }));
    MainWindow &window = fixture.console().window();
    window.open({pageId::applications, u"/app/shop"_s});
    JsonEditor &file = window.findChild<ConfigEditor *>()->json();
    QVERIFY(waitFor([&] { return file.isVisible() && file.text() == good; }));

    User user(window);
    file.setFocus();
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_End, Qt::ControlModifier);
    user.type(u"00"_s);
    QVERIFY(user.click(u"rollOut"_s));
    QVERIFY(user.click(u"send"_s));
    QVERIFY(waitFor([&] { return showsText(window, u"Rolled back in step 1 of 2"_s); }));
    // The leader may see the host go before it has said why.
    QTRY_VERIFY(showsText(window, u"shop/web1 has failed. Its program exited with code 3"_s));
    QCOMPARE(user.clicks(), 2);
    QVERIFY(waitFor([&] { return first.file() == good; }));
    QCOMPARE(second.file(), good);
    QCOMPARE(RestClient(fixture.node(0).port()).get("/app/shop/config").body, good);
    takePicture(window, u"task-rollout"_s);

    QVERIFY(user.click(u"editCandidate"_s));
    QVERIFY(file.isVisible());
    QCOMPARE(file.text(), good + "00");
}

void TasksTest::approveAChangeAndSeeAMetricRollItBack()
{
    NEEDS("prometheus");
    std::optional<RunningInstance> canary;
    const RunningPrometheus prometheus([&canary] {
        const bool isBad = canary && canary->file().contains("max: 1\n");
        return QByteArray(isBad ? "errors{host=\"web1\"} 0.4\n" : "errors{host=\"web1\"} 0.02\n");
    });
    KeyFile key;
    NodeProcess node;
    QVERIFY2(prometheus.isRunning(), "Install Prometheus with: scripts/packages install test");
    QVERIFY(key.create() && node.start(key.options() << u"--prometheus-url"_s << prometheus.url()));
    RestClient rest(node.port());
    const QByteArray good = "pool:\n  max: 20\n";
    const QByteArray policy = R"({"name": "prod", "covers": "/app/shop", "approvals": 1, "approvers": ["ann"],
        "metric": {"name": "error ratio", "query": "errors{host=~'{{candidates}}'}", "limit": 0.1}})";
    createToken(node.port(), key, "anonymous", R"({"/app": "read", "/srv": "write"})");
    const QByteArray approver = createToken(node.port(), key, "ann", R"({"/": "read"})");
    QCOMPARE(rest.put("/app/shop/config?format=yaml", good, adminField(key)).status, 201);
    QCOMPARE(rest.put("/policies/prod", policy, adminField(key)).status, 201);
    canary.emplace(node.port(), u"web1"_s);
    const RunningInstance second(node.port(), u"web2"_s);
    ConsoleFixture fixture;
    MainWindow &window = fixture.console().window();
    window.connectTo({{}, {u"127.0.0.1:%1"_s.arg(node.port())}});
    QVERIFY(enterToken(window, approver));
    QVERIFY(waitFor([&] { return countShopInstances(fixture.console().catalog()) == 2; }));
    const QByteArray fields = adminField(key) + "Nesoi-Reason: fewer connections\r\n";
    QCOMPARE(rest.post("/app/shop/rollout?bake=10", "pool:\n  max: 1\n", fields).status, 202);

    window.open({pageId::applications, u"/app/shop/rollout"_s});
    const RolloutView &tab = *window.findChild<RolloutView *>();
    QTRY_VERIFY(showsText(tab, u"Waiting for approval (0 of 1)"_s) && showsText(tab, u"fewer connections"_s));
    fixture.picture(u"task-proposal"_s);
    QCOMPARE(canary->file(), good);
    User user(window);
    QVERIFY(user.click(u"approve"_s) && user.click(u"send"_s));
    QTRY_VERIFY(showsText(tab, u"Rolled back in step 1 of 2"_s));
    QVERIFY(showsText(tab, u"A metric exceeded its limit"_s) && showsText(tab, u"Approved by ann"_s));
    QTRY_VERIFY(
        showsText(tab, u"error ratio: latest value 0.4 · worst value 0.4 · upper limit 0.1 · above the limit"_s));
    QCOMPARE(user.clicks(), 2);
    QTRY_COMPARE(canary->file(), good);
    QCOMPARE(second.file(), good);
    QCOMPARE(rest.get("/app/shop/config").body, good);
    fixture.picture(u"task-metric"_s);
}

void TasksTest::copyToAProtectedProductionByARollout()
{
    ConsoleFixture fixture;
    NodeProcess production;
    QVERIFY(fixture.startNodes(1) && production.start() && fixture.put("/app/shop/config?format=yaml", "max: 30\n"));
    RestClient rest(production.port());
    QCOMPARE(rest.put("/app/shop/config?format=yaml", "max: 20\n").status, 201);
    QCOMPARE(rest.put("/policies/prod", R"({"name": "prod", "covers": "/app/*", "min_bake": 3600})").status, 201);
    const RunningInstance instance(production.port(), u"web1"_s);
    QTRY_COMPARE(rest.get("/srv/shop/web1").status, 200);
    MainWindow &window = fixture.console().window();
    window.connectTo({u"Production"_s, {u"127.0.0.1:%1"_s.arg(production.port())}, {}, Connection::Colour::Red});
    QVERIFY(fixture.connect());

    User user(window);
    user.choose(*window.findChild<QAction *>(u"compareWith"_s));
    QVERIFY(user.click(u"compare"_s) && user.click(u"Copy to Production…"_s));
    QVERIFY(PlanReview(window).text().contains(u"The policy “prod” requires a rollout."_s));
    takePictureOfDialog(u"task-copy-rollout"_s);
    QVERIFY(user.click(u"Start Rollout"_s));
    QTRY_COMPARE(instance.file(), "max: 30\n");
    QTRY_VERIFY(showsText(*window.findChild<CompareDialog *>(), u"Rollout started: /app/shop"_s));
    QVERIFY(!showsText(window, u"copied to"_s));
    QCOMPARE(rest.get("/app/shop/config").body, "max: 20\n");
}

void TasksTest::promoteOneKeyAndApproveItAsAnotherPerson()
{
    KeyedConsole fixture;
    QVERIFY(fixture.start() && fixture.write("/secrets/smtp", "old"));
    const QByteArray mail = "mail: nesoi-secret(smtp)\n";
    QVERIFY(fixture.write("/app/shop/config?format=yaml", "host: db.prod\npassword: real\nmax: 20\n" + mail));
    QVERIFY(fixture.write("/secrets/smtp", "new"));
    QVERIFY(
        fixture.write("/app/staging-shop", R"({"name": "staging-shop", "config": {}, "for": {"web1": {"max": 1}}})"));
    QVERIFY(fixture.write("/app/staging-shop/config?format=yaml", "host: db.test\npassword: test\nmax: 30\n" + mail));
    QVERIFY(fixture.write("/policies/prod", R"({"name": "prod", "covers": "/app/shop", "approvals": 1})"));
    const quint16 port = fixture.keyed.port();
    QTemporaryFile token;
    QVERIFY(token.open() && token.write(fixture.key.adminToken()) > 0 && token.flush());
    const RunningInstance instance(port, u"web1"_s, {u"--token-file"_s, token.fileName()});
    QTRY_COMPARE(fixture.read("/srv/shop/web1").status, 200);
    const QByteArray before = instance.file();
    QVERIFY(before.contains("max: 20") && before.contains("old"));
    QVERIFY(fixture.signIn(R"({"/app/shop": "write", "/app/staging-shop": "read"})"));
    MainWindow &window = fixture.window();
    window.resize(1280, 720);

    User developer(window);
    developer.openPage(pageId::applications);
    window.findChild<ApplicationList *>()->view().selectAll();
    developer.choose(*window.findChild<QAction *>(u"applications.compare"_s));
    QTRY_VERIFY(showsText(window, u"Differences: 5."_s));
    QVERIFY(!button(window, u"Copy to staging-shop…"_s)->isEnabled());
    takePictureOfDialog(u"task-compare-keys"_s);
    QVERIFY(developer.click(u"Copy to shop…"_s));
    const PlanReview review(window);
    takePictureOfDialog(u"task-promote-nothing"_s);
    QVERIFY(!review.canSend() && review.toggleChange(u"max"_s));
    review.child<QLineEdit>("bake").setText(u"1"_s);
    takePictureOfDialog(u"task-promote"_s);
    QVERIFY2(review.send(), qPrintable(review.isOpen() ? review.text() : QString()));
    QVERIFY(developer.click(u"Close"_s));
    QCOMPARE(instance.file(), before);

    fixture.console().client().requestSignIn();
    QVERIFY(enterToken(window, createToken(port, fixture.key, "ann", R"({"/app/shop": "write"})")));
    QTRY_COMPARE(fixture.console().client().ownToken().value_or(Token()).name, "ann"_ba);
    window.open({pageId::applications, u"/app/shop/rollout"_s});
    User approver(window);
    QVERIFY(approver.click(u"approve"_s) && approver.click(u"send"_s));
    QTRY_COMPARE(fixture.read("/app/shop/config").body, "host: db.prod\npassword: real\nmax: 30\n" + mail);
    QCOMPARE(instance.file(), QByteArray(before).replace("20", "30"));
}

void TasksTest::rotateASecret()
{
    KeyedConsole fixture;
    QVERIFY(fixture.start() && fixture.write("/secrets/db", "first"));
    QVERIFY(fixture.write("/app/shop/config?format=text", "password nesoi-secret(db)\n"));
    QVERIFY(fixture.write("/policies/prod", R"({"name": "prod", "covers": "/app/shop"})"));
    QTemporaryFile token;
    QVERIFY(token.open() && token.write(fixture.key.adminToken()) > 0 && token.flush());
    const RunningInstance instance(fixture.keyed.port(), u"web1"_s, {u"--token-file"_s, token.fileName()});
    QVERIFY(fixture.signIn());
    QTRY_COMPARE(countShopInstances(fixture.console().catalog()), 1);
    QCOMPARE(instance.file(), "password first\n"_ba);

    User user(fixture.window());
    user.openPage(pageId::secrets);
    QVERIFY(user.click(u"Rotate…"_s) && openDialog<Dialog>(fixture.window()));
    user.type(u"hunter2"_s);
    for (int stop = 0; stop < 3; ++stop) // Past "Show" and "From File…"
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    user.type(u"yearly rotation"_s);
    user.pressEnter();
    const PlanReview review(fixture.window());
    QVERIFY(review.text().contains(u"shop/web1"));
    review.child<QLineEdit>("bake").setText(u"1"_s);
    takePictureOfDialog(u"task-rotate"_s);
    QVERIFY(user.click(u"send"_s));
    QCOMPARE(user.clicks(), 3);
    QTRY_COMPARE(instance.file(), "password hunter2\n"_ba);
    QTRY_COMPARE(fixture.column("secretUses", 2), QStringList{u"latest version"_s});
    QCOMPARE(jsonOf(fixture.read("/app/shop/rollout")).value(u"reason").toString(), u"yearly rotation"_s);
    QVERIFY(!showsText(fixture.window(), u"hunter2"_s));
    fixture.picture(u"task-rotated"_s);
}

void TasksTest::seeWhoStillUsesAnOldPassword()
{
    KeyedConsole fixture;
    QVERIFY(fixture.start() && fixture.write("/secrets/db", "first"));
    QVERIFY(fixture.write("/app/shop/config?format=text", "password nesoi-secret(db)\n"));
    QTemporaryFile token;
    QVERIFY(token.open() && token.write(fixture.key.adminToken()) > 0 && token.flush());
    const QStringList options{u"--token-file"_s, token.fileName(), u"--fallback"_s, u"300"_s};
    const RunningInstance first(fixture.keyed.port(), u"web1"_s, options);
    const RunningInstance second(fixture.keyed.port(), u"web2"_s, options);
    QVERIFY(fixture.signIn());
    QTRY_COMPARE(countShopInstances(fixture.console().catalog()), 2);
    MainWindow &window = fixture.window();
    window.resize(1280, 720);

    User user(window);
    user.openPage(pageId::secrets);
    QVERIFY(user.click(u"Rotate…"_s) && openDialog<Dialog>(window));
    user.type(u"wrong2000"_s); // The program exits with it.
    user.pressEnter();
    const PlanReview review(window);
    review.child<QCheckBox>("rollsOut").click();
    QVERIFY(review.send());
    QTRY_COMPARE(jsonOf(fixture.read("/status?path=/app/shop")).value(u"instances")[u"refused"].toInt(), 2);
    const QStringList states{u"2 instances still use this version"_s, u"stored, but another version is still needed"_s};
    QTRY_COMPARE(fixture.column("secretUses", 2), states);
    const QStringList versions = fixture.column("secretVersions", 0);
    QCOMPARE(fixture.column("secretUses", 1), (QStringList{versions.at(1), versions.at(0)}));
    QVERIFY(first.file() == "password first\n" && second.file() == "password first\n");
    fixture.picture(u"task-old-password"_s);

    auto &uses = *window.findChild<QTreeWidget *>(u"secretUses"_s);
    user.click(*uses.viewport(), uses.visualItemRect(uses.topLevelItem(0)).center());
    QTest::keyClick(&uses, Qt::Key_Return);
    QVERIFY(user.click(u"restoreWorking"_s) && PlanReview(window).send());
    user.openPage(pageId::secrets);
    QTRY_COMPARE(fixture.column("secretUses", 2).last(), u"older version"_s);
}

QTEST_MAIN(TasksTest)

} // namespace tst_tasks

#include "tst_tasks.moc"

#include <algorithm>
