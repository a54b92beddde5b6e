// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "client/catalog/catalog.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/elidedlabel.h"
#include "editing/resource/fileexchange.h"
#include "editing/resource/renamedialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/unsavedguard.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "models/hostmodel.h"
#include "models/servicemodel.h"
#include "pages/services/servicelist.h"
#include "pages/services/servicespage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "runninginstance.h"
#include "shell/look/appearance.h"
#include "shell/look/systemscheme.h"
#include "shell/look/theme.h"
#include "shell/window/windowlayout.h"
#include "signin.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QDesktopServices>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QMessageBox>
#include <QSettings>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QTreeView>
#include <QUrl>
#include <QtTest>

namespace tst_servicespage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

using Action = ServicesPage::Action;
using HostAction = ResourceBrowser::Action;

QByteArray endpointsOf(const QByteArray &host)
{
    return R"(, "endpoints": {"http": "http://)" + host + R"(.example:8080/"})";
}

/// Returns the JSON of a host with an endpoint. further: more members of the object.
QByteArray body(const QByteArray &name, const QByteArray &further = {})
{
    return "{\"name\": \"" + name + '"' + endpointsOf(name) + further + '}';
}

/// Shows the page in a window with a menu. It contains services of a real node.
struct Fixture : PageWindow {
    ServicesPage *page = nullptr;
    QMenuBar *menus = nullptr;

    /// hosts: paths such as "dm/h1", each with more members for its JSON.
    [[nodiscard]] bool begin(const QList<std::pair<QByteArray, QByteArray>> &hosts)
    {
        if (!start())
            return false;
        for (const auto &[path, further] : hosts)
            rest().put("/srv/" + path, body(path.mid(path.indexOf('/') + 1), further));
        if (!waitFor([&] { return catalog.hosts().size() == hosts.size() && areRead(); }))
            return false;
        page = new ServicesPage(context);
        menus = new QMenuBar(&window); // Shortcuts work only if their actions are in a menu.
        QMenu *menu = menus->addMenu(u"Menu"_s);
        const QList<PageEntry> entries = page->entries();
        for (const PageEntry &entry : entries)
            menu->addAction(entry.action);
        show(page);
        return true;
    }
    [[nodiscard]] bool areRead() const
    {
        return std::ranges::all_of(catalog.services().rows(), &ServiceRow::isRead)
            && std::ranges::all_of(catalog.hosts().rows(), &HostRow::isRead);
    }
    [[nodiscard]] QTreeView &services() const { return page->services().view(); }
    [[nodiscard]] QTreeView &hosts() const { return page->browser().list().view(); }
    [[nodiscard]] ResourceEditor &editor() const { return page->browser().editor(); }
    [[nodiscard]] QLineEdit &filter() const { return *page->findChild<QLineEdit *>(u"serviceFilter"_s); }
    /// Returns the texts of one column.
    [[nodiscard]] static QStringList column(const QTreeView &view, int column)
    {
        QStringList texts;
        for (int row = 0; row < view.model()->rowCount(); ++row)
            texts << view.model()->index(row, column).data().toString();
        return texts;
    }
    [[nodiscard]] QStringList serviceNames() const { return column(services(), ServiceModel::Name); }
    [[nodiscard]] QStringList hostNames() const { return column(hosts(), HostModel::Name); }
    static void clickRow(const QTreeView &view, int row, Qt::KeyboardModifiers modifiers = {})
    {
        const QRect place = view.visualRect(view.model()->index(row, 0));
        QTest::mouseClick(view.viewport(), Qt::LeftButton, modifiers, place.center());
    }
    /// Selects a service with a click and waits for its hosts.
    [[nodiscard]] bool choose(const QString &service, qsizetype count) const
    {
        clickRow(services(), static_cast<int>(serviceNames().indexOf(service)));
        return waitFor([&] { return hostNames().size() == count; });
    }
    [[nodiscard]] QString header(const QString &part) const
    {
        const auto *label = page->findChild<QWidget *>(u"serviceHeader"_s)->findChild<QLabel *>(part);
        const auto *elided = qobject_cast<const ElidedLabel *>(label);
        if (!label->isVisible())
            return {};
        return elided ? elided->fullText() : label->text();
    }
    [[nodiscard]] QString emptyTitle(const QWidget &within) const
    {
        const QList<QLabel *> titles = within.findChildren<QLabel *>(u"title"_s);
        for (const QLabel *title : titles) {
            if (title->isVisible())
                return title->text();
        }
        return {};
    }
    [[nodiscard]] bool waitForShown(const QByteArray &path) const
    {
        return waitFor([&] { return editor().path() && editor().path()->text() == path && editor().base(); });
    }
    [[nodiscard]] QByteArrayList stored(const QByteArray &service) { return namesIn(rest().get("/srv/" + service)); }
};

QLineEdit &lineOf(const NameField &field)
{
    return *field.findChild<QLineEdit *>(u"name"_s);
}

/// Returns null if the dialog does not ask for the service.
NameField *serviceOf(const CreateDialog &dialog)
{
    return dialog.findChild<NameField *>(u"service"_s);
}

/// Receives the URLs that would be opened in a browser.
class UrlCatcher : public QObject
{
    Q_OBJECT

public:
    QList<QUrl> urls;

public Q_SLOTS:
    void take(const QUrl &url) { urls << url; }
};

} // namespace

class ServicesPageTest : public QObject
{
    Q_OBJECT

public:
    ServicesPageTest() { m_appearance.choose(Appearance::Choice::Light); }

private Q_SLOTS:
    void showsServicesAndTheirHosts();
    void showsStatesByMoreThanColour();
    void followsChangesElsewhere();
    void hostExpiresWithoutRefresh();
    void showsTheHostsThatAFloorHolds();
    void showsTheTrustedMaster();
    void filtersWhileTyping();
    void keyboardMovesBetweenServicesHostsAndEditor();
    void emptyListExplainsWhatToDo();
    void showsThatItIsNotConnected();
    void createsAHost();
    void createsAHostWithTheForm();
    void formAndTextShowTheSameHost();
    void formExplainsMistakes();
    void remembersWhetherFormOrTextIsShown();
    void showsTheStateOfAnInstanceBeforeItsForm();
    void createsAService();
    void otherServicesMayUseTheSameHostName();
    void duplicates();
    void renames();
    void deletesAHost();
    void deletesARefreshedHost();
    void headerShowsRefreshes();
    void deletesSeveralHosts();
    void deletesAService();
    void showsTheExpiredHostsOfAllServices();
    void deletesAllExpiredHostsExceptRevivedOnes();
    void takesAHostOutOfServiceAndBack();
    void showsThatAServiceHasLostItsHosts();
    void exportsTheHostsOfServices();
    void editsEndpoints();
    void marksEditedResources();
    void historyRestoresTheSelection();
    void focusesOnlyTheShownService();
    void opensTheBrowser();

private:
    QTemporaryDir m_folder;
    QSettings m_settings{m_folder.filePath(u"settings.ini"_s), QSettings::IniFormat};
    SystemScheme m_system{QDBusConnection(u"none"_s), false};
    Appearance m_appearance{m_settings, m_system};
};

void ServicesPageTest::showsServicesAndTheirHosts()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", ", \"master\": true, \"ttl\": 300"}, {"dm/h2", {}}, {"shop/eu-1", {}}}));
    QCOMPARE(f.serviceNames(), (QStringList{u"dm"_s, u"shop"_s}));
    QCOMPARE(Fixture::column(f.services(), ServiceModel::Hosts), (QStringList{u"2"_s, u"1"_s}));
    QCOMPARE(Fixture::column(f.services(), ServiceModel::Alive), (QStringList{u"2"_s, u"1"_s}));
    QCOMPARE(Fixture::column(f.services(), ServiceModel::Master), (QStringList{u"h1"_s, QString()}));
    QCOMPARE(f.emptyTitle(*f.page->findChild<QWidget *>(u"noService"_s)), u"No service selected"_s);
    takePicture(f.window, u"services-none-selected"_s);
    QVERIFY(f.choose(u"dm"_s, 2));
    QCOMPARE(f.hostNames(), (QStringList{u"h1"_s, u"h2"_s}));
    QCOMPARE(Fixture::column(f.hosts(), HostModel::Endpoints).first(), u"http://h1.example:8080/"_s);
    QCOMPARE(Fixture::column(f.hosts(), HostModel::Ttl).first(), u"5 min"_s);
    QCOMPARE(f.header(u"resourceName"_s), u"dm"_s);
    QCOMPARE(f.header(u"path"_s), u"/srv/dm"_s);
    QVERIFY(f.header(u"facts"_s).contains(u"2 of 2 host(s) alive"_s));
    QVERIFY(f.header(u"facts"_s).contains(u"h1"_s));
    Fixture::clickRow(f.hosts(), 1);
    QVERIFY(f.waitForShown("/srv/dm/h2"));
    QVERIFY(f.editor().json().text().contains("h2.example"));
    takePicture(f.window, u"services"_s);
    QVERIFY(f.choose(u"shop"_s, 1)); // The host of the other service is no longer shown.
    QVERIFY(!f.editor().path());
    QCOMPARE(f.header(u"path"_s), u"/srv/shop"_s);
    takePicture(f.window, u"services-host-none-selected"_s);
    Fixture::clickRow(f.services(), 0, Qt::ControlModifier);
    QCOMPARE(f.emptyTitle(*f.page->findChild<QWidget *>(u"noService"_s)), u"2 service(s) selected"_s);
}

void ServicesPageTest::showsStatesByMoreThanColour()
{
    Fixture f;
    QVERIFY(f.begin({{"all/h1", ", \"ttl\": 0.2"},
                     {"dm/h1", ", \"master\": true"},
                     {"dm/h2", ", \"master\": true"},
                     {"dm/h3-with-a-name-that-finds-no-room-in-a-column-of-a-table", ", \"ttl\": 0.2"},
                     {"fine/h1", {}}}));
    QVERIFY(
        waitFor([&] { return f.catalog.services().at(0).expired == 1 && f.catalog.services().at(1).expired == 1; }));
    QVERIFY(f.choose(u"dm"_s, 3));
    const auto picture = [&](const QTreeView &view, int row, int column) {
        const QModelIndex index = view.model()->index(row, column);
        return view.viewport()->grab(view.visualRect(index)).toImage().convertToFormat(QImage::Format_Mono);
    };
    // The states must be distinguishable without colours.
    QTRY_COMPARE(f.services().model()->index(0, 0).data(Qt::AccessibleDescriptionRole).toString(),
                 u"No host is usable (expired: 1, out of service: 0)."_s);
    QTRY_COMPARE(f.services().model()->index(1, 0).data(Qt::AccessibleDescriptionRole).toString(),
                 u"1 of 3 host(s) expired."_s);
    QTRY_COMPARE(f.services().model()->index(2, 0).data(Qt::AccessibleDescriptionRole).toString(), u"All is well."_s);
    QVERIFY(picture(f.hosts(), 0, HostModel::Status) != picture(f.hosts(), 2, HostModel::Status));
    QCOMPARE(f.header(u"remark"_s), u"1 expired"_s);
    Fixture::clickRow(f.hosts(), 1);
    QVERIFY(f.waitForShown("/srv/dm/h2"));
    takePicture(f.window, u"services-states"_s);
    m_appearance.choose(Appearance::Choice::Dark);
    takePicture(f.window, u"services-states-dark"_s);
    m_appearance.choose(Appearance::Choice::Light);
    f.window.setLayoutDirection(Qt::RightToLeft);
    takePicture(f.window, u"services-rtl"_s);
}

void ServicesPageTest::followsChangesElsewhere()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h2", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h2"));
    f.rest().put("/srv/dm/h1", body("h1"));
    f.rest().put("/srv/a/h1", body("h1"));
    QVERIFY(waitFor([&] { return f.hostNames() == QStringList({u"h1"_s, u"h2"_s}); }));
    QVERIFY(waitFor([&] { return f.serviceNames() == QStringList({u"a"_s, u"dm"_s}); }));
    QVERIFY(waitFor([&] { return f.header(u"facts"_s).contains(u"2 of 2 host(s) alive"_s); }));
    f.rest().put("/srv/dm/h2", body("moved"));
    f.rest().put("/srv/dm/h2", R"({"name": "h2", "endpoints": {"http": "http://moved/"}})");
    QVERIFY(waitFor([&] { return Fixture::column(f.hosts(), HostModel::Endpoints).last() == u"http://moved/"_s; }));
    QVERIFY(waitFor([&] { return f.editor().json().text().contains("http://moved/"); }));
    // The selection does not change.
    QCOMPARE(f.page->browser().list().selected().first().text(), "/srv/dm/h2"_ba);
    QCOMPARE(f.page->services().selected().first().text(), "/srv/dm"_ba);
    f.rest().remove("/srv/dm/h1");
    QVERIFY(waitFor([&] { return f.hostNames() == QStringList{u"h2"_s}; }));
}

void ServicesPageTest::hostExpiresWithoutRefresh()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    f.rest().put("/srv/dm/h2", body("h2", ", \"ttl\": 300"));
    const auto states = [&] { return Fixture::column(f.hosts(), HostModel::Status); };
    QVERIFY(waitFor([&] { return states() == QStringList({u"alive"_s, u"alive"_s}); }));
    f.rest().put("/srv/dm/h2", body("h2", ", \"ttl\": 0.2"));
    QVERIFY(waitFor([&] { return states() == QStringList({u"alive"_s, u"expired"_s}); }));
    QVERIFY(waitFor([&] { return f.header(u"facts"_s).contains(u"1 of 2 host(s) alive"_s); }));
    QCOMPARE(Fixture::column(f.services(), ServiceModel::Alive), QStringList{u"1"_s});
    f.rest().put("/srv/dm/h2", body("h2", ", \"ttl\": 300"));
    QVERIFY(waitFor([&] { return states() == QStringList({u"alive"_s, u"alive"_s}); }));
    QVERIFY(waitFor([&] { return f.header(u"facts"_s).contains(u"2 of 2 host(s) alive"_s); }));
}

void ServicesPageTest::showsTheHostsThatAFloorHolds()
{
    Fixture fixture;
    QVERIFY(fixture.begin({{"shop/web1", R"(, "ttl": 1000)"}}) && fixture.choose(u"shop"_s, 1));
    fixture.window.resize(1070, 690);
    RestClient &rest = fixture.rest();
    QCOMPARE(rest.put("/policies/floor", R"({"name": "floor", "covers": "/srv/*", "floor": "80%"})").status, 201);
    rest.put("/srv/shop/web2", body("web2", R"(, "ttl": 0.2)"));
    for (const QByteArray name : {"web3", "web4", "web5", "web6", "web7"})
        rest.put("/srv/shop/" + name + "/health", R"({"detail": "HTTP status 500"})");
    const auto states = [&] { return Fixture::column(fixture.hosts(), HostModel::Status); };
    QTRY_COMPARE(states(), (QStringList{u"alive"_s, u"held by the floor"_s}));
    QTRY_VERIFY(showsText(*fixture.page, u"below its floor"_s) && showsText(*fixture.page, u"1 of 6 healthy"_s));
    Fixture::clickRow(fixture.hosts(), 1);
    takePicture(fixture.window, u"services-floor"_s);
    QCOMPARE_LE(fixture.page->minimumSizeHint().height(), 690);
    QVERIFY(!button(*fixture.page, u"showCause"_s));
    QTRY_VERIFY(!fixture.page->action(ServicesPage::Action::DeleteExpired)->isEnabled());
    review(PlanTarget::of(fixture.context), deletePlan({*ResourcePath::parse("/srv/shop/web2")}, fixture.catalog),
           fixture.window);
    QVERIFY(PlanReview(fixture.window).text().contains(u"clients still use it"));

    rest.remove("/policies/floor");
    QTRY_COMPARE(states(), (QStringList{u"alive"_s, u"expired"_s}));
}

void ServicesPageTest::showsTheTrustedMaster()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", ", \"master\": true"}, {"dm/h2", ", \"master\": true"}, {"dm/h3", {}}}));
    QVERIFY(f.choose(u"dm"_s, 3));
    const auto masters = [&] { return Fixture::column(f.hosts(), HostModel::Master); };
    QVERIFY(waitFor([&] { return masters() == QStringList({u"outdated"_s, u"master"_s, QString()}); }));
    QVERIFY(f.header(u"facts"_s).contains(u"h2"_s));
    QCOMPARE(Fixture::column(f.services(), ServiceModel::Master), QStringList{u"h2"_s});
    QVERIFY(!f.services().isColumnHidden(ServiceModel::Master));
    // This only refreshes the host, so it causes no event.
    f.rest().put("/srv/dm/h1", body("h1", ", \"master\": true"));
    QVERIFY(waitFor([&] { return masters() == QStringList({u"master"_s, u"outdated"_s, QString()}); }));
    QVERIFY(waitFor([&] { return f.header(u"facts"_s).contains(u"h1"_s); }));
}

void ServicesPageTest::filtersWhileTyping()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"shop-eu/h1", {}}, {"shop-eu/h2", {}}, {"shop-us/h1", {}}}));
    QTest::keySequence(&f.services(), QKeySequence::Find);
    QVERIFY(f.filter().hasFocus());
    QTest::keyClicks(&f.filter(), u"SHOP eu"_s);
    QCOMPARE(f.serviceNames(), QStringList{u"shop-eu"_s});
    QCOMPARE(f.page->findChild<QLabel *>(u"serviceCount"_s)->text(), u"1 of 3"_s);
    QTest::keyClick(&f.filter(), Qt::Key_Down);
    QVERIFY(waitFor([&] { return f.hostNames().size() == 2; }));
    // If the focus is in the list of hosts, Ctrl+F moves it to the filter of the hosts.
    f.hosts().setFocus();
    QTest::keySequence(&f.hosts(), QKeySequence::Find);
    auto *hostFilter = f.page->findChild<QLineEdit *>(u"hostFilter"_s);
    QVERIFY(hostFilter->hasFocus());
    QTest::keyClicks(hostFilter, u"h2.example"_s); // The filter also searches endpoints.
    QCOMPARE(f.hostNames(), QStringList{u"h2"_s});
    // The shown service stays visible if it is filtered out.
    f.filter().setText(u"dm"_s);
    QCOMPARE(f.serviceNames(), QStringList{u"dm"_s});
    QCOMPARE(f.hostNames(), QStringList{u"h2"_s});
    QCOMPARE(f.header(u"path"_s), u"/srv/shop-eu"_s);
}

void ServicesPageTest::keyboardMovesBetweenServicesHostsAndEditor()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"dm/h2", {}}, {"shop/h1", {}}}));
    QVERIFY(f.services().hasFocus());
    QTest::keyClick(&f.services(), Qt::Key_Down);
    QVERIFY(waitFor([&] { return f.header(u"path"_s) == u"/srv/dm"_s; }));
    QTest::keyClick(&f.services(), Qt::Key_Down);
    QVERIFY(waitFor([&] { return f.header(u"path"_s) == u"/srv/shop"_s; }));
    QTest::keyClick(&f.services(), Qt::Key_Up);
    QVERIFY(waitFor([&] { return f.header(u"path"_s) == u"/srv/dm"_s; }));
    QTest::keyClick(&f.services(), Qt::Key_Return);
    QVERIFY(f.hosts().hasFocus());
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    QTest::keyClick(&f.hosts(), Qt::Key_Down);
    QVERIFY(f.waitForShown("/srv/dm/h2"));
    QTest::keyClick(&f.hosts(), Qt::Key_Return);
    const auto isInEditor = [&] { return f.editor().isAncestorOf(QApplication::focusWidget()); };
    QVERIFY(isInEditor());
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_F6);
    QVERIFY(f.services().hasFocus());
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_F6);
    QVERIFY(f.hosts().hasFocus());
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_F6);
    QVERIFY(isInEditor());
    // If no host is selected, F6 skips the editor.
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_F6);
    f.page->select(u"/srv/dm"_s);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_F6);
    QVERIFY(f.hosts().hasFocus());
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_F6);
    QVERIFY(f.services().hasFocus());
    // Tab moves the focus from left to right and from top to bottom.
    QStringList order;
    for (QWidget *next = f.services().nextInFocusChain(); next != &f.services(); next = next->nextInFocusChain()) {
        if (next->isVisible() && (next->focusPolicy() & Qt::TabFocus))
            order << next->objectName();
    }
    QCOMPARE(order,
             (QStringList{u"hostFilter"_s, u"hostCreate"_s, u"hostList"_s, u"serviceFilter"_s, u"serviceCreate"_s}));
}

void ServicesPageTest::emptyListExplainsWhatToDo()
{
    Fixture f;
    QVERIFY(f.begin({}));
    QVERIFY(waitFor([&] { return button(f.window, u"serviceCreateFirst"_s) != nullptr; }));
    QCOMPARE(f.emptyTitle(f.page->services()), u"No services yet"_s);
    takePicture(f.window, u"services-empty"_s);
    QVERIFY(!f.page->action(Action::Delete)->isEnabled());
    QVERIFY(!f.page->action(Action::Export)->isEnabled());
    QVERIFY(!f.page->browser().action(ResourceBrowser::Action::ShowRelated)->isEnabled());
    QVERIFY(click(f.window, u"serviceCreateFirst"_s));
    QVERIFY(openDialog<CreateDialog>(f.window));
}

void ServicesPageTest::showsThatItIsNotConnected()
{
    Fixture f;
    f.page = new ServicesPage(f.context);
    static_cast<PageWindow &>(f).show(f.page);
    QCOMPARE(f.emptyTitle(f.page->services()), u"Not connected"_s);
    QVERIFY(!button(f.window, u"serviceCreateFirst"_s));
}

void ServicesPageTest::createsAHost()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    QTest::keySequence(&f.services(), QKeySequence::New);
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QVERIFY(!serviceOf(*dialog)); // The service is already known.
    QTest::keyClicks(&lineOf(dialog->name()), u"h1"_s);
    QVERIFY(!dialog->name().problem().isEmpty()); // The name exists already.
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    lineOf(dialog->name()).clear();
    QTest::keyClicks(&lineOf(dialog->name()), u"h2"_s);
    takePicture(*dialog, u"create-host"_s);
    dialog->content().replaceText(R"({"endpoints": {"http": 5432}})"); // An endpoint must be a string.
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(dialog->isVisible());
    QVERIFY(!dialog->content().message().isEmpty());
    dialog->content().replaceText(R"({"endpoints": {"db": "tcp://h2:5432"}})");
    QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(f.waitForShown("/srv/dm/h2"));
    QVERIFY(f.rest().get("/srv/dm/h2").body.contains("tcp://h2:5432"));
    QVERIFY(waitFor([&] { return f.page->browser().list().selected().size() == 1; }));
    QCOMPARE(f.hostNames(), (QStringList{u"h1"_s, u"h2"_s}));
}

void ServicesPageTest::createsAHostWithTheForm()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    QTest::keySequence(&f.services(), QKeySequence::New);
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QTest::keyClicks(&lineOf(dialog->name()), u"h2"_s);
    QTest::keyClick(&lineOf(dialog->name()), Qt::Key_Tab);
    auto *name = dialog->findChild<QLineEdit *>(u"memberName"_s);
    QVERIFY(name->hasFocus());
    QTest::keyClick(name, Qt::Key_Tab); // The name "http" is proposed.
    QTest::keyClicks(QApplication::focusWidget(), u"http://h2.example/"_s);
    auto *ttl = dialog->findChild<QWidget *>(u"ttl"_s);
    ttl->findChild<QCheckBox *>()->click();
    ttl->findChild<QComboBox *>(u"unit"_s)->setCurrentIndex(1); // Minutes.
    takePicture(*dialog, u"create-host-form"_s);
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(f.waitForShown("/srv/dm/h2"));
    const QByteArray stored = f.rest().get("/srv/dm/h2").body;
    QVERIFY2(stored.contains("\"http\": \"http://h2.example/\""), stored);
    QVERIFY2(stored.contains("\"ttl\": 1800"), stored);
    takePicture(f.window, u"services-form"_s);
}

void ServicesPageTest::formAndTextShowTheSameHost()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", R"(, "zone": [1, {"rack": 7}], "ttl": 7200)"}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    const QByteArray before = f.editor().json().text();
    auto *address = f.editor().findChild<QLineEdit *>(u"memberValue"_s);
    QCOMPARE(address->text(), u"http://h1.example:8080/"_s);
    QCOMPARE(f.editor().findChild<QComboBox *>(u"unit"_s)->currentText(), u"hours"_s);
    address->setFocus();
    address->end(false);
    QTest::keyClicks(address, u"new"_s);
    QCOMPARE(f.editor().json().text(), QByteArray(before).replace("8080/", "8080/new")); // Nothing else changes.
    QVERIFY(f.editor().isEdited());

    QTest::keySequence(address, QKeySequence::Undo); // One step undoes what was typed in succession.
    QCOMPARE(f.editor().json().text(), before);
    QCOMPARE(address->text(), u"http://h1.example:8080/"_s);
    QVERIFY(!f.editor().isEdited());
    QTest::keySequence(address, QKeySequence::Redo);
    QCOMPARE(address->text(), u"http://h1.example:8080/new"_s);
    QVERIFY(address->hasFocus());

    auto *views = f.editor().findChild<QTabWidget *>(u"views"_s);
    views->setCurrentIndex(1);
    f.editor().json().replaceText(R"({"name": "h1", "endpoints": {"b": "tcp://b:1", "a": "tcp://a:2"}})");
    views->setCurrentIndex(0);
    const QList<QLineEdit *> names = f.editor().findChildren<QLineEdit *>(u"memberName"_s);
    QCOMPARE(names.size(), 2);
    QCOMPARE(names.first()->text(), u"b"_s); // In the order of the text.
    QVERIFY(!f.editor().findChild<QWidget *>(u"ttl"_s)->findChild<QCheckBox *>()->isChecked());
}

void ServicesPageTest::formExplainsMistakes()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    QVERIFY(click(f.editor(), u"addMember"_s));
    const auto line = [&](const QString &name) { return f.editor().findChildren<QLineEdit *>(name).last(); };
    line(u"memberName"_s)->setText(u"http"_s); // There is one with this name already.
    line(u"memberValue"_s)->setText(u"http://other/"_s);
    f.editor().save();
    const auto *problem = f.editor().findChild<QLabel *>(u"fieldProblem"_s);
    QVERIFY(problem->isVisible());
    QVERIFY2(problem->text().contains(u"twice"_s), qPrintable(problem->text()));
    takePicture(f.window, u"services-form-mistake"_s);
    line(u"memberName"_s)->setText(u"https"_s);
    QVERIFY(waitFor([&] { return !problem->isVisible(); }));

    f.editor().json().replaceText("{");
    const auto *formProblem = f.editor().findChild<QLabel *>(u"formProblem"_s);
    QVERIFY(waitFor([&] { return formProblem->isVisible(); }));
    QVERIFY(!line(u"memberName"_s)->isEnabled());
    f.editor().save(); // Shows the error in the text.
    QVERIFY(f.editor().json().isVisible());
}

void ServicesPageTest::remembersWhetherFormOrTextIsShown()
{
    Fixture f;
    QVERIFY(f.begin({}));
    QTemporaryDir folder;
    QSettings settings(folder.filePath(u"settings.ini"_s), QSettings::IniFormat);
    const auto viewsOf = [](const ServicesPage &page) { return page.findChild<QTabWidget *>(u"views"_s); };
    QCOMPARE(viewsOf(*f.page)->currentIndex(), 0);
    viewsOf(*f.page)->setCurrentIndex(1);
    saveLayout(settings, *f.page);
    ServicesPage next(f.context);
    restoreLayout(settings, next);
    QCOMPARE(viewsOf(next)->currentIndex(), 1);
}

void ServicesPageTest::showsTheStateOfAnInstanceBeforeItsForm()
{
    Fixture f;
    QVERIFY(f.begin({{"shop/db", {}}}));
    f.rest().put("/app/shop", applicationBody("shop"));
    const RunningInstance instance(f.node.port(), u"web1"_s);
    QVERIFY(f.choose(u"shop"_s, 2));
    const auto *views = f.editor().findChild<QTabWidget *>(u"views"_s);
    const auto *note = f.editor().findChild<QLabel *>(u"instanceNote"_s);
    Fixture::clickRow(f.hosts(), 1);
    QTRY_VERIFY(note->isVisible());
    QVERIFY(!views->isVisible());
    QTRY_VERIFY(f.editor().height() < f.hosts().height());
    takePicture(f.window, u"services-instance"_s);

    QTest::keyClick(&f.hosts(), Qt::Key_Return);
    QVERIFY(views->isVisible() && note->isVisible());
    takePicture(f.window, u"services-instance-form"_s);
    QVERIFY(click(f.editor(), u"unfoldForm"_s));
    QVERIFY(!views->isVisible());

    Fixture::clickRow(f.hosts(), 0);
    QTRY_VERIFY(views->isVisible() && !note->isVisible());
    QTRY_VERIFY(f.editor().height() > f.hosts().height());
}

void ServicesPageTest::createsAService()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    QVERIFY(click(f.window, u"serviceCreate"_s));
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog && serviceOf(*dialog));
    QCOMPARE(dialog->windowTitle(), u"New Service"_s);
    QVERIFY(lineOf(*serviceOf(*dialog)).hasFocus());
    QTest::keyClicks(&lineOf(*serviceOf(*dialog)), u"sh op"_s);
    QTest::keyClicks(&lineOf(dialog->name()), u"eu-1"_s);
    QVERIFY(!serviceOf(*dialog)->problem().isEmpty());
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    takePicture(*dialog, u"create-service-bad-name"_s);
    lineOf(*serviceOf(*dialog)).setText(u"shop"_s);
    QVERIFY(button(*dialog, u"create"_s)->isEnabled());
    takePicture(*dialog, u"create-service"_s);
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(f.waitForShown("/srv/shop/eu-1"));
    QCOMPARE(f.stored("shop"), QByteArrayList{"eu-1"});
    QCOMPARE(f.header(u"path"_s), u"/srv/shop"_s);
    QVERIFY(waitFor(
        [&] { return f.page->services().selected().value(0, ResourcePath::services()).text() == "/srv/shop"; }));
    QCOMPARE(f.hostNames(), QStringList{u"eu-1"_s});
    QCOMPARE(f.editor().path()->text(), "/srv/shop/eu-1"_ba); // The new service does not close the editor.
}

void ServicesPageTest::otherServicesMayUseTheSameHostName()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"shop/h2", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    f.page->create();
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog && serviceOf(*dialog));
    QTest::keyClicks(&lineOf(dialog->name()), u"h2"_s);
    QTest::keyClicks(&lineOf(*serviceOf(*dialog)), u"shop"_s);
    QVERIFY(!dialog->name().problem().isEmpty()); // The name is taken, even though the service "shop" is not shown.
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    QTest::keyClicks(&lineOf(*serviceOf(*dialog)), u"s"_s);
    QVERIFY(dialog->name().problem().isEmpty());
    lineOf(*serviceOf(*dialog)).setText(u"dm"_s); // Adds a host to an existing service.
    QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(f.waitForShown("/srv/dm/h2"));
    QCOMPARE(f.stored("dm"), (QByteArrayList{"h1", "h2"}));
}

void ServicesPageTest::duplicates()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h", {}}, {"dm/h-2", {}}}));
    QVERIFY(f.choose(u"dm"_s, 2));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h"));
    QTest::keyClick(&f.hosts(), Qt::Key_D, Qt::ControlModifier);
    CreateDialog *dialog = openDialog<CreateDialog>(f.window);
    QVERIFY(dialog);
    QCOMPARE(dialog->name().text(), u"h-3"_s);
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(f.waitForShown("/srv/dm/h-3"));
    QVERIFY(f.rest().get("/srv/dm/h-3").body.contains("http://h.example"));
}

void ServicesPageTest::renames()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    QTest::keyClick(&f.hosts(), Qt::Key_F2);
    RenameDialog *dialog = openDialog<RenameDialog>(f.window);
    QVERIFY(dialog);
    QTest::keyClicks(dialog->findChild<QLineEdit *>(u"name"_s), u"db1"_s);
    QTest::keyClick(dialog, Qt::Key_Return);
    QVERIFY(PlanReview(f.window).send());
    QVERIFY(f.waitForShown("/srv/dm/db1"));
    QVERIFY(waitFor([&] { return f.hostNames() == QStringList{u"db1"_s}; }));
    QCOMPARE(f.stored("dm"), QByteArrayList{"db1"});
}

void ServicesPageTest::deletesAHost()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"dm/h2", {}}}));
    QVERIFY(f.choose(u"dm"_s, 2));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    QTest::keyClick(&f.hosts(), Qt::Key_Delete);
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QVERIFY(review.text().contains(u"h1"_s));
    // The service still has another host.
    QVERIFY(!review.text().contains(u"The service"_s));
    QVERIFY(review.send());
    QVERIFY(f.waitForShown("/srv/dm/h2")); // The next host is selected.
    QCOMPARE(f.stored("dm"), QByteArrayList{"h2"});
}

void ServicesPageTest::deletesARefreshedHost()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", ", \"ttl\": 300"}, {"dm/h2", {}}}));
    QVERIFY(f.choose(u"dm"_s, 2));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    f.rest().put("/srv/dm/h1", body("h1", ", \"ttl\": 300"));
    f.page->browser().action(HostAction::Delete)->trigger();
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    f.rest().put("/srv/dm/h1", body("h1", ", \"ttl\": 300"));
    QVERIFY(review.send());
    QVERIFY(f.waitForBanner(u"h1 was deleted"_s));
    QCOMPARE(f.stored("dm"), QByteArrayList{"h2"});
}

void ServicesPageTest::headerShowsRefreshes()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", ", \"ttl\": 300"}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    const qint64 before = f.editor().base()->updatedAt;
    f.rest().put("/srv/dm/h1", body("h1", ", \"ttl\": 300"));
    QVERIFY(waitFor([&] { return f.editor().base()->updatedAt > before; }));
}

void ServicesPageTest::deletesSeveralHosts()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"dm/h2", {}}, {"dm/h3", {}}}));
    QVERIFY(f.choose(u"dm"_s, 3));
    Fixture::clickRow(f.hosts(), 0);
    Fixture::clickRow(f.hosts(), 2, Qt::ControlModifier);
    f.page->browser().action(HostAction::Delete)->trigger();
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QCOMPARE(review.rows().size(), 2);
    QVERIFY(review.send());
    QVERIFY(waitFor([&] { return f.hostNames() == QStringList{u"h2"_s}; }));
    QCOMPARE(f.stored("dm"), QByteArrayList{"h2"});
}

void ServicesPageTest::deletesAService()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"dm/h2", {}}, {"shop/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 2));
    QTest::keyClick(&f.services(), Qt::Key_Delete);
    PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QCOMPARE(review.rows().size(), 2);
    QCOMPARE(review.rows().at(1), u"/srv/dm/h2: delete"_s);
    QVERIFY(review.text().contains(u"The service dm"_s));
    takePicture(review.dialog(), u"delete-service"_s);
    QTest::keyClick(&review.dialog(), Qt::Key_Return); // Enter cancels.
    QVERIFY(waitFor([&] { return f.window.findChildren<PlanDialog *>().isEmpty(); }));
    QCOMPARE(f.stored("dm").size(), 2);

    f.window.activateWindow(); // A window manager does this after a dialog was closed.
    QVERIFY(waitFor([&] { return f.window.isActiveWindow(); }));
    QTest::keyClick(&f.services(), Qt::Key_Delete);
    review = PlanReview(f.window);
    QVERIFY(review.send());
    QVERIFY(waitFor([&] { return f.serviceNames() == QStringList{u"shop"_s}; }));
    QVERIFY(waitFor([&] { return f.header(u"path"_s) == u"/srv/shop"_s; })); // The next service is selected.
    QCOMPARE(f.stored("dm"), QByteArrayList());
    QCOMPARE(f.stored("shop"), QByteArrayList{"h1"});
}

void ServicesPageTest::showsTheExpiredHostsOfAllServices()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", ", \"ttl\": 0.2"}, {"dm/h2", {}}, {"shop/h1", ", \"ttl\": 0.2"}, {"shop/h3", {}}}));
    QVERIFY(waitFor([&] { return f.catalog.counts().expiredHosts == 2; }));
    QVERIFY(f.choose(u"shop"_s, 2));
    QVERIFY(f.services().isColumnHidden(ServiceModel::Master)); // No service has one.
    QCOMPARE(button(f.window, u"expiredHosts"_s)->text(), u"Expired Hosts (2)"_s);
    QTest::keyClick(button(f.window, u"expiredHosts"_s), Qt::Key_Space);
    QCOMPARE(Fixture::column(f.hosts(), HostModel::Service), (QStringList{u"dm"_s, u"shop"_s}));
    QCOMPARE(f.hostNames(), (QStringList{u"h1"_s, u"h1"_s}));
    QCOMPARE(f.header(u"resourceName"_s), u"Expired hosts"_s);
    QVERIFY(f.page->services().selected().isEmpty());
    QCOMPARE(f.visited.last(), placeOfExpiredHosts());
    takePicture(f.window, u"services-expired"_s);
    Fixture::clickRow(f.hosts(), 1);
    QVERIFY(f.waitForShown("/srv/shop/h1"));

    f.rest().put("/srv/shop/h1", body("h1", ", \"ttl\": 300")); // It comes back.
    QVERIFY(waitFor([&] { return Fixture::column(f.hosts(), HostModel::Service) == QStringList{u"dm"_s}; }));
    QVERIFY(f.choose(u"shop"_s, 2)); // A click on a service shows its hosts again.
    QVERIFY(!f.page->action(Action::ShowExpired)->isChecked());
    f.page->select(placeOfExpiredHosts().selection);
    QCOMPARE(f.hostNames(), QStringList{u"h1"_s});
    QVERIFY(click(f.window, u"expiredHosts"_s));
    QCOMPARE(f.emptyTitle(*f.page->findChild<QWidget *>(u"noService"_s)), u"No service selected"_s);
}

void ServicesPageTest::takesAHostOutOfServiceAndBack()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", ", \"ttl\": 3600"}, {"dm/h2", {}}}));
    const auto states = [&f] { return Fixture::column(f.hosts(), HostModel::Status); };
    QVERIFY(f.choose(u"dm"_s, 2));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(waitFor([&] { return f.page->action(Action::TakeOut)->isEnabled(); }));
    QVERIFY(!f.page->action(Action::PutBack)->isEnabled());
    f.page->action(Action::TakeOut)->trigger();
    const PlanReview takingOut(f.window);
    takingOut.setReason(u"new disk"_s);
    takePicture(takingOut.dialog(), u"take-out-of-service"_s);
    QVERIFY(takingOut.send());
    QCOMPARE(namesIn(f.rest().get("/srv/dm?alive=true")), QByteArrayList{"h2"});
    QVERIFY(waitFor([&] { return states() == QStringList({u"out of service"_s, u"alive"_s}); }));
    QCOMPARE(f.hosts().model()->index(0, HostModel::Status).data(Qt::ToolTipRole).toString(), u"new disk"_s);
    QCOMPARE(f.header(u"remark"_s), u"1 out of service"_s);
    takePicture(f.window, u"out-of-service"_s);

    // After the service was read again, the host still does not count as expired.
    f.rest().put("/srv/dm/h1", body("h1", ", \"ttl\": 3600"));
    QVERIFY(waitFor([&] { return !f.catalog.hosts().at(0).isAlive; }));
    QCOMPARE(f.catalog.services().at(0).expired, 0);

    QVERIFY(click(f.window, u"putBack"_s));
    QVERIFY(PlanReview(f.window).send());
    QVERIFY(waitFor([&] { return states() == QStringList({u"alive"_s, u"alive"_s}); }));
    QCOMPARE(f.rest().get("/maintenance").body, "{}\n");
    QVERIFY(!button(f.window, u"putBack"_s));
}

void ServicesPageTest::deletesAllExpiredHostsExceptRevivedOnes()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", ", \"ttl\": 0.2"}, {"dm/h2", {}}, {"shop/h1", ", \"ttl\": 0.2"}}));
    QVERIFY(waitFor([&] { return f.catalog.counts().expiredHosts == 2; }));
    f.page->select(placeOfExpiredHosts().selection);
    QVERIFY(click(f.window, u"deleteExpiredHosts"_s));
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    QCOMPARE(review.rows().size(), 2);
    QCOMPARE(review.rows().at(0), u"/srv/dm/h1: delete"_s);
    QCOMPARE(review.rows().at(1), u"/srv/shop/h1: delete"_s);
    takePicture(review.dialog(), u"delete-expired"_s);
    f.rest().put("/srv/shop/h1", body("h1", ", \"ttl\": 300"));
    QVERIFY(review.send());
    QVERIFY(showsText(f.window, u"came back and were kept"_s));
    QCOMPARE(f.stored("dm"), QByteArrayList{"h2"});
    QCOMPARE(f.stored("shop"), QByteArrayList{"h1"});
    QVERIFY(waitFor([&] { return f.emptyTitle(f.page->browser().list()) == u"No host has expired"_s; }));
}

void ServicesPageTest::showsThatAServiceHasLostItsHosts()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"shop/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    f.rest().remove("/srv/dm/h1");
    QVERIFY(waitFor([&] { return f.emptyTitle(f.page->browser().list()) == u"dm has no hosts any more"_s; }));
    QCOMPARE(f.header(u"path"_s), u"/srv/dm"_s);
    QCOMPARE(f.serviceNames(), QStringList{u"shop"_s});
    QVERIFY(button(f.window, u"hostCreateFirst"_s));
    QVERIFY(!f.editor().isVisible()); // There is no host to select.
    takePicture(f.window, u"services-no-hosts-any-more"_s);
    f.rest().put("/srv/dm/h2", body("h2"));
    QVERIFY(waitFor([&] { return f.hostNames() == QStringList{u"h2"_s}; }));
    QVERIFY(waitFor([&] { return f.header(u"facts"_s).contains(u"1 of 1"_s); }));
    QCOMPARE(f.page->services().selected().first().text(), "/srv/dm"_ba); // The service is selected again.
}

void ServicesPageTest::exportsTheHostsOfServices()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"dm/h2", {}}, {"shop/h1", {}}, {"till/h1", {}}}));
    Fixture::clickRow(f.services(), 0);
    Fixture::clickRow(f.services(), 2, Qt::ControlModifier);
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"services.json"_s);
    f.page->browser().files().exportTo(file, f.page->hostsOf(f.page->services().selected()));
    QVERIFY(f.waitForBanner(u"3 resource(s) were exported"_s));
    QFile written(file);
    QVERIFY(written.open(QIODevice::ReadOnly));
    const QByteArray content = written.readAll();
    QVERIFY(content.contains("/srv/dm/h2"));
    QVERIFY(content.contains("/srv/till/h1"));
    QVERIFY(!content.contains("/srv/shop"));
}

void ServicesPageTest::editsEndpoints()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    CodePane &pane = f.editor().json().pane();
    pane.select({f.editor().json().text().indexOf("8080"), 4});
    QTest::keyClicks(&pane, u"9090"_s);
    QTest::keySequence(&pane, QKeySequence::Save);
    QVERIFY(PlanReview(f.window).send());
    QVERIFY(f.waitForBanner(u"/srv/dm/h1 was saved"_s));
    QVERIFY(f.rest().get("/srv/dm/h1").body.contains("http://h1.example:9090/"));
    QVERIFY(waitFor(
        [&] { return Fixture::column(f.hosts(), HostModel::Endpoints) == QStringList{u"http://h1.example:9090/"_s}; }));
}

void ServicesPageTest::marksEditedResources()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"shop/h1", {}}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    CodePane &pane = f.editor().json().pane();
    pane.select({f.editor().json().text().indexOf("8080"), 4});
    QTest::keyClicks(&pane, u"9090"_s);
    QVERIFY(f.choose(u"shop"_s, 1)); // Shows another service for a moment.
    QVERIFY(f.choose(u"dm"_s, 1));
    takePicture(f.window, u"services-draft"_s);
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    QVERIFY(waitFor([&] { return f.editor().isEdited(); }));
    QVERIFY(f.editor().json().text().contains("9090"));
    const UnsavedGuard guard(f.window, f.drafts); // Asks before the window closes.
    f.window.close();
    QVERIFY(f.window.isVisible());
    QVERIFY(openDialog<QMessageBox>(f.window));
}

void ServicesPageTest::historyRestoresTheSelection()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"shop/h1", {}}}));
    QVERIFY(f.choose(u"shop"_s, 1));
    QVERIFY(waitFor([&] { return f.visited == QList<Place>{{pageId::services, u"/srv/shop"_s}}; }));
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(waitFor([&] { return f.visited.size() == 2; }));
    QCOMPARE(f.visited.last(), (Place{pageId::services, u"/srv/shop/h1"_s}));
    f.filter().setText(u"shop"_s);
    f.page->select(u"/srv/dm/h1"_s); // Selects the host even though its service is filtered out.
    QVERIFY(f.waitForShown("/srv/dm/h1"));
    QCOMPARE(f.page->services().selected().first().text(), "/srv/dm"_ba);
    QCOMPARE(f.page->browser().list().selected().first().text(), "/srv/dm/h1"_ba);
    f.page->select(u"/srv/shop"_s);
    QCOMPARE(f.header(u"path"_s), u"/srv/shop"_s);
    QVERIFY(!f.editor().path());
    f.page->select(u"/app/dm"_s); // The page ignores paths of other kinds.
    QCOMPARE(f.header(u"path"_s), u"/srv/shop"_s);
    f.page->select(u"/srv/new/h1"_s); // The host may be created later.
    QCOMPARE(f.header(u"path"_s), u"/srv/new"_s);
    QCOMPARE(f.emptyTitle(f.page->browser().list()), u"new has no hosts"_s);
    f.rest().put("/srv/new/h1", body("h1"));
    QVERIFY(waitFor([&] { return f.page->services().selected().size() == 1; }));
    QVERIFY(waitFor([&] { return f.page->browser().list().selected().size() == 1; }));
    QCOMPARE(f.page->browser().list().selected().first().text(), "/srv/new/h1"_ba);
    f.page->browser().action(ResourceBrowser::Action::ShowRelated)->trigger();
    QCOMPARE(f.opened.last(), (Place{pageId::webHooks, u"/srv/new/web-hooks"_s}));
}

void ServicesPageTest::focusesOnlyTheShownService()
{
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", ", \"ttl\": 300"}, {"shop/h1", ", \"ttl\": 300"}}));
    QVERIFY(f.choose(u"dm"_s, 1));
    // A refresh causes no event. The catalog only notices it for the service that is shown.
    const auto updatedAt = [&](const QByteArray &service) {
        return f.catalog.hosts().at(f.catalog.hosts().find({service, QByteArray("h1")})).updatedAt;
    };
    const qint64 dm = updatedAt("dm");
    const qint64 shop = updatedAt("shop");
    f.rest().put("/srv/shop/h1", body("h1", ", \"ttl\": 300"));
    f.rest().put("/srv/dm/h1", body("h1", ", \"ttl\": 300"));
    QVERIFY(waitFor([&] { return updatedAt("dm") > dm; }));
    QCOMPARE(updatedAt("shop"), shop);
    // While the page is hidden, the catalog does not notice refreshes at all.
    f.page->hide();
    ClusterClient client;
    Catalog focused(client); // Shows when a catalog would have noticed them.
    client.connectTo({f.address()});
    QVERIFY(waitFor([&] { return focused.progress().isComplete; }));
    focused.setFocus("dm");
    const auto refresh = [&] {
        const qint64 before = focused.hosts().at(0).updatedAt;
        f.rest().put("/srv/dm/h1", body("h1", ", \"ttl\": 300"));
        return waitFor([&] { return focused.hosts().at(0).updatedAt > before; });
    };
    QVERIFY(refresh()); // A request of the page may still have been in flight.
    const qint64 hidden = updatedAt("dm");
    QVERIFY(refresh() && refresh());
    QCOMPARE(updatedAt("dm"), hidden);
    f.page->setVisible(true);
    QVERIFY(waitFor([&] { return updatedAt("dm") > hidden; }));
}

void ServicesPageTest::opensTheBrowser()
{
    UrlCatcher catcher;
    QDesktopServices::setUrlHandler(u"http"_s, &catcher, "take");
    Fixture f;
    QVERIFY(f.begin({{"dm/h1", {}}, {"dm/h2", {}}}));
    f.rest().put("/srv/dm/h2", R"({"name": "h2", "endpoints": {"db": "tcp://h2:5432", "x": "file:///etc/passwd"}})");
    QVERIFY(f.choose(u"dm"_s, 2));
    QVERIFY(!f.page->action(Action::OpenInBrowser)->isEnabled());
    Fixture::clickRow(f.hosts(), 0);
    QVERIFY(f.page->action(Action::OpenInBrowser)->isEnabled());
    f.page->action(Action::OpenInBrowser)->trigger();
    QCOMPARE(catcher.urls, QList<QUrl>{QUrl(u"http://h1.example:8080/"_s)});
    QVERIFY(waitFor([&] { return Fixture::column(f.hosts(), HostModel::Endpoints).last().contains(u"tcp"_s); }));
    Fixture::clickRow(f.hosts(), 1);
    QVERIFY(f.waitForShown("/srv/dm/h2"));
    QVERIFY(!f.page->action(Action::OpenInBrowser)->isEnabled()); // Only HTTP addresses can be opened, not files.
    QDesktopServices::unsetUrlHandler(u"http"_s);
}

QTEST_MAIN(ServicesPageTest)

} // namespace tst_servicespage

#include "tst_servicespage.moc"
