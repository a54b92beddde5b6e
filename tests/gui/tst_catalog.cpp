// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "client/catalog/catalog.h"
#include "manyresources.h"
#include "nodeprocess.h"
#include "rejectingproxy.h"
#include "reservedport.h"
#include "restclient.h"
#include "waitfor.h"

#include <QSignalSpy>
#include <QtTest>

#include <algorithm>
#include <future>
#include <utility>

namespace tst_catalog
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

NodeAddress addressOf(const NodeProcess &node)
{
    return {u"127.0.0.1"_s, node.port()};
}

QStringList options(const NodeProcess *seed = nullptr)
{
    QStringList list{u"--gossip-interval"_s, u"50"_s};
    if (seed)
        list << u"--seed"_s << u"127.0.0.1:%1"_s.arg(seed->port());
    return list;
}

/// A client and its catalog.
struct Console {
    explicit Console(const NodeAddress &node) { client.connectTo({node}); }
    [[nodiscard]] bool waitUntilComplete() const
    {
        return waitFor([this] { return catalog.progress().isComplete; });
    }
    [[nodiscard]] QByteArrayList applications() const
    {
        QByteArrayList names;
        for (const ApplicationRow &row : catalog.applications().rows())
            names.append(row.name);
        return names;
    }
    [[nodiscard]] const HostRow *host(const QByteArray &service, const QByteArray &name) const
    {
        const qsizetype row = catalog.hosts().find({service, name});
        return row < 0 ? nullptr : &catalog.hosts().at(row);
    }
    [[nodiscard]] const HookRow *hook(const QByteArray &path) const
    {
        const qsizetype row = catalog.hooks().find(path);
        return row < 0 ? nullptr : &catalog.hooks().at(row);
    }

    ClusterClient client;
    Catalog catalog{client};
};

/// Counts the signals of a table.
struct Watch {
    explicit Watch(const TableSignals &table)
        : inserted(&table, &TableSignals::inserted)
        , removed(&table, &TableSignals::removed)
        , changed(&table, &TableSignals::changed)
    {
    }
    [[nodiscard]] bool isQuiet() const { return inserted.isEmpty() && removed.isEmpty() && changed.isEmpty(); }

    QSignalSpy inserted;
    QSignalSpy removed;
    QSignalSpy changed;
};

} // namespace

class CatalogTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsExistingResources();
    void followsApplications();
    void followsHosts();
    void hostsExpireAndComeBack();
    void readsALiveServiceWithOneRequest();
    void readsManyServicesWithFewRequests();
    void trustedMasterIsTheOneThatNodesReturn();
    void readsRefreshesOfTheFocusedService();
    void readsManyNewHosts();
    void followsHooks();
    void listsHooksOfAllResources();
    void keepsDataWhileOffline();
    void followsHooksAfterAReconnection();
    void reportsOnlyChangesAfterAReconnection();
    void followsWithoutAnEventStream();
    void clearsTheCatalogForAnotherCluster();
    void keepsChangesDuringTheFirstRead();
    void followsBurstsOfChanges();
};

void CatalogTest::readsExistingResources()
{
    const qint64 beganMs = QDateTime::currentMSecsSinceEpoch();
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    for (const QByteArray name : {"shop", "dm", "a-b"})
        rest.put("/app/" + name, applicationBody(name, "{\"updated_at\": \"2001-01-01 00:00:00.000000\"}"));
    rest.put("/srv/web/host2", hostBody("host2"));
    rest.put("/srv/web/host1", hostBody("host1", ", \"ttl\": 100, \"master\": true"));
    const Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());

    QCOMPARE(console.applications(), (QByteArrayList{"a-b", "dm", "shop"}));
    const qint64 updatedMs = console.catalog.applications().at(1).updatedAt / 1000;
    QVERIFY(beganMs <= updatedMs && updatedMs <= QDateTime::currentMSecsSinceEpoch());
    QCOMPARE(console.catalog.services().size(), 1);
    const ServiceRow &service = console.catalog.services().at(0);
    QCOMPARE(service.hosts, 2);
    QCOMPARE(service.master, QByteArray("host1"));
    QVERIFY(service.isRead);
    const HostRow *host = console.host("web", "host1");
    QVERIFY(host && host->isRead && host->isMaster && host->isTrustedMaster && host->isAlive);
    QCOMPARE(host->ttl, 100.0);
    QVERIFY(host->endpoints.startsWith('{'));
    QCOMPARE(console.catalog.counts(), (CatalogCounts{.applications = 3, .services = 1, .hosts = 2, .hooks = 0}));
}

void CatalogTest::followsApplications()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    rest.put("/app/dm", applicationBody("dm"));
    const Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());
    const Watch watch(console.catalog.applications());

    rest.put("/app/a", applicationBody("a"));
    QVERIFY(waitFor([&] { return console.applications() == QByteArrayList{"a", "dm"}; }));
    const qint64 before = console.catalog.applications().at(1).updatedAt;
    rest.put("/app/dm", applicationBody("dm", "{\"a\": 1}"));
    QVERIFY(waitFor([&] { return console.catalog.applications().at(1).updatedAt > before; }));
    rest.remove("/app/a");
    QVERIFY(waitFor([&] { return console.applications() == QByteArrayList{"dm"}; }));
    QCOMPARE(watch.inserted.size(), 1);
    QCOMPARE(watch.changed.size(), 1);
    QCOMPARE(watch.removed.size(), 1);
}

void CatalogTest::followsHosts()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    const Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());

    rest.put("/srv/web/host1", hostBody("host1", ", \"ttl\": 100"));
    QVERIFY(waitFor([&] { return console.host("web", "host1") && console.host("web", "host1")->isRead; }));
    QCOMPARE(console.catalog.services().at(0).hosts, 1);
    QCOMPARE(console.host("web", "host1")->ttl, 100.0);
    rest.put("/srv/web/host1", hostBody("host1", ", \"ttl\": 200"));
    QVERIFY(waitFor([&] { return console.host("web", "host1")->ttl == 200.0; }));
    rest.remove("/srv/web/host1");
    QVERIFY(waitFor([&] { return console.catalog.services().size() == 0; }));
    QCOMPARE(console.catalog.hosts().size(), 0);
}

void CatalogTest::hostsExpireAndComeBack()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    rest.put("/srv/web/dead", hostBody("dead", ", \"ttl\": 0.01"));
    QVERIFY(waitFor([&] { return namesIn(rest.get("/srv/web?alive=true")).isEmpty(); }));
    const Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());
    QVERIFY(!console.host("web", "dead")->isAlive);
    QCOMPARE(console.catalog.counts().expiredHosts, 1);

    rest.put("/srv/web/dead", hostBody("dead", ", \"ttl\": 1000"));
    QVERIFY(waitFor([&] { return console.host("web", "dead")->isAlive; }));
    QVERIFY(waitFor([&] { return console.catalog.counts().expiredHosts == 0; }));
    rest.put("/srv/web/dying", hostBody("dying", ", \"ttl\": 0.2"));
    QVERIFY(waitFor([&] { return console.host("web", "dying") && !console.host("web", "dying")->isAlive; }));
    QCOMPARE(console.catalog.services().at(0).expired, 1);
}

void CatalogTest::readsALiveServiceWithOneRequest()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    for (const QByteArray service : {"/srv/good", "/srv/mixed"}) {
        for (const QByteArray name : {"a", "a-1", "a.1", "a1"})
            rest.put(service + '/' + name, hostBody(name, ", \"ttl\": 1000"));
    }
    rest.put("/srv/mixed/dead", hostBody("dead", ", \"ttl\": 0.01"));
    QVERIFY(waitFor([&] { return namesIn(rest.get("/srv/mixed?alive=true")).size() == 4; }));
    const RejectingProxy proxy(node.port(), {});
    const Console console({u"127.0.0.1"_s, proxy.port()});
    QVERIFY(console.waitUntilComplete());

    QCOMPARE(proxy.requests("GET /srv/good").size(), 1);
    QCOMPARE(console.catalog.hosts().size(), 9);
    for (const HostRow &host : console.catalog.hosts().rows()) {
        QVERIFY(host.isRead);
        QCOMPARE(host.isAlive, host.name != "dead");
    }
}

void CatalogTest::readsManyServicesWithFewRequests()
{
    constexpr int services = 300;
    NodeProcess node;
    QVERIFY(node.start());
    QVERIFY(putMany(node.port(), services, [](int i) {
        const QByteArray name = i % 2 ? "live" : "dead";
        return TestResource{"/srv/s" + QByteArray::number(i) + '/' + name,
                            hostBody(name, i % 2 ? ", \"ttl\": 1000" : ", \"ttl\": 0.01")};
    }));
    RestClient rest(node.port());
    rest.put("/srv/s1/dead", hostBody("dead", ", \"ttl\": 0.01"));
    QVERIFY(waitFor([&] { return namesIn(rest.get("/srv/s1?alive=true")).size() == 1; }));

    for (const QByteArrayList &missingRoutes : {QByteArrayList(), QByteArrayList{"GET /status"}}) {
        const RejectingProxy proxy(node.port(), missingRoutes);
        const Console console({u"127.0.0.1"_s, proxy.port()});
        QVERIFY(console.waitUntilComplete());
        if (missingRoutes.isEmpty())
            QCOMPARE_LT(proxy.requests("GET /srv").size() + proxy.requests("POST").size(), services / 20);
        QCOMPARE(console.catalog.hosts().size(), services + 1);
        QCOMPARE(console.catalog.counts().expiredHosts, services / 2 + 1);
        for (const HostRow &host : console.catalog.hosts().rows())
            QVERIFY(host.isRead && host.isAlive == (host.name == "live"));
    }
}

void CatalogTest::trustedMasterIsTheOneThatNodesReturn()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    for (const QByteArray name : {"a", "b", "c"})
        rest.put("/srv/db/" + name, hostBody(name, ", \"master\": true"));
    const Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());
    const auto trusted = [&] {
        QByteArrayList names;
        for (const HostRow &row : console.catalog.hosts().rows()) {
            if (row.isTrustedMaster)
                names.append(row.name);
        }
        return names;
    };
    QCOMPARE(trusted(), namesIn(rest.get("/srv/db?master=true")));
    QCOMPARE(trusted(), QByteArrayList{"c"});
    rest.put("/srv/db/a", hostBody("a", ", \"master\": true")); // A heartbeat, which causes no event.
    QVERIFY(waitFor([&] { return trusted() == QByteArrayList{"a"}; }));
    QCOMPARE(console.catalog.services().at(0).master, QByteArray("a"));
    rest.remove("/srv/db/a");
    QVERIFY(waitFor([&] { return trusted() == QByteArrayList{"c"}; }));
}

void CatalogTest::readsRefreshesOfTheFocusedService()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    const QByteArray body = hostBody("host1", ", \"ttl\": 100");
    rest.put("/srv/web/host1", body);
    Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());
    console.catalog.setFocus("web");
    const qint64 before = console.host("web", "host1")->updatedAt;
    QCOMPARE(rest.put("/srv/web/host1", body).status, 200);
    QVERIFY(waitFor([&] { return console.host("web", "host1")->updatedAt > before; }));
    console.catalog.setFocus({});
}

void CatalogTest::readsManyNewHosts()
{
    NodeProcess node;
    QVERIFY(node.start());
    const Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());
    constexpr int hosts = 1'300; // More than one page.
    QVERIFY(putMany(node.port(), hosts, [](int i) {
        const QByteArray name = "host" + QByteArray::number(i);
        return TestResource{"/srv/web/" + name, hostBody(name, i % 2 ? ", \"ttl\": 1000" : "")};
    }));
    QVERIFY(waitFor([&] {
        return console.catalog.hosts().size() == hosts
            && std::ranges::all_of(console.catalog.hosts().rows(), &HostRow::isRead);
    }));
    QVERIFY(std::ranges::all_of(console.catalog.hosts().rows(), &HostRow::isAlive));
    const Console another(addressOf(node));
    QVERIFY(another.waitUntilComplete());
    QCOMPARE(another.catalog.hosts().rows(), console.catalog.hosts().rows());
}

void CatalogTest::followsHooks()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    const Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());
    rest.post("/app/dm/web-hooks", hookBody("h", "http://127.0.0.1:9/"));
    QVERIFY(
        waitFor([&] { return console.hook("/app/dm/web-hooks/h") && console.hook("/app/dm/web-hooks/h")->isRead; }));
    QVERIFY(console.hook("/app/dm/web-hooks/h")->updatedAt > 0);
    rest.put("/app/dm/web-hooks/h", hookBody("h", "http://127.0.0.1:10/"));
    QVERIFY(waitFor([&] { return console.hook("/app/dm/web-hooks/h")->endpoint == "http://127.0.0.1:10/"; }));
    rest.remove("/app/dm/web-hooks/h");
    QVERIFY(waitFor([&] { return !console.hook("/app/dm/web-hooks/h"); }));
}

void CatalogTest::listsHooksOfAllResources()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    constexpr int hooks = 1'200; // More than two pages.
    QVERIFY(putMany(node.port(), hooks, [](int i) {
        const QByteArray name = "h" + QByteArray::number(i);
        const QByteArray subject = i % 2 ? "/app/a-" + QByteArray::number(i % 7) : QByteArray("/srv/a");
        return TestResource{subject + "/web-hooks/" + name, hookBody(name)};
    }));
    Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());
    QCOMPARE(console.catalog.hooks().size(), hooks);
    QVERIFY(std::ranges::all_of(console.catalog.hooks().rows(), &HookRow::isRead));

    console.catalog.followHooks(true); // Changes of the delivery state cause no event.
    rest.put("/app/a/web-hooks/bad", hookBody("bad", "http://127.0.0.1:1/"));
    rest.put("/app/a", applicationBody("a"));
    QVERIFY(waitFor(
        [&] { return console.hook("/app/a/web-hooks/bad") && console.hook("/app/a/web-hooks/bad")->failures; }));
    QCOMPARE(console.hook("/app/a/web-hooks/bad")->lastStatus, QByteArray("unreachable"));
    QCOMPARE(console.catalog.hooks().size(), hooks + 1);
}

void CatalogTest::keepsDataWhileOffline()
{
    QTemporaryDir folder;
    const QString file = folder.filePath(u"nesoi.db"_s);
    auto node = std::make_unique<NodeProcess>(file);
    QVERIFY(node->start());
    const quint16 port = node->port();
    RestClient rest(port);
    rest.put("/app/dm", applicationBody("dm"));
    rest.put("/srv/web/host1", hostBody("host1", ", \"ttl\": 1000, \"master\": true"));
    const Console console({u"127.0.0.1"_s, port});
    QVERIFY(console.waitUntilComplete());
    const Watch applications(console.catalog.applications());
    const Watch services(console.catalog.services());
    const Watch hosts(console.catalog.hosts());

    node = nullptr;
    const ReservedPort reserved(port);
    QVERIFY(waitFor([&] { return console.client.state().phase == ConnectionState::Phase::Offline; }));
    QCOMPARE(console.applications(), QByteArrayList{"dm"});
    node = std::make_unique<NodeProcess>(file);
    QVERIFY(node->start({u"--port"_s, QString::number(port)}));
    const QSignalSpy reloadNeeded(&console.client, &ClusterClient::reloadNeeded);
    QVERIFY(waitFor([&] { return !reloadNeeded.isEmpty(); }));
    QVERIFY(console.waitUntilComplete());
    QVERIFY2(applications.isQuiet() && services.isQuiet() && hosts.isQuiet(), "Nothing changed, yet rows did.");
}

void CatalogTest::followsHooksAfterAReconnection()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    rest.put("/app/a/web-hooks/bad", hookBody("bad", "http://127.0.0.1:1/"));
    Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());
    QVERIFY(waitFor([&] { return console.client.followsEvents(); }));
    console.catalog.followHooks(true);

    node.signal(SIGSTOP); // As if a laptop was suspended.
    QVERIFY(waitFor([&] { return !console.client.isOnline(); }));
    node.signal(SIGCONT);
    QVERIFY(waitFor([&] { return console.client.isOnline() && console.client.followsEvents(); }));
    rest.put("/app/a", applicationBody("a"));
    QVERIFY(waitFor([&] { return console.hook("/app/a/web-hooks/bad")->failures > 0; }));
}

void CatalogTest::reportsOnlyChangesAfterAReconnection()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(options()) && b.start(options(&a)));
    RestClient restA(a.port());
    RestClient restB(b.port());
    for (int i = 0; i < 500; ++i)
        restA.put("/app/a" + QByteArray::number(i), applicationBody("a" + QByteArray::number(i)));
    QVERIFY(waitFor([&] { return restB.get("/app").body == restA.get("/app").body; }));
    const Console console(addressOf(a));
    QVERIFY(console.waitUntilComplete());
    QVERIFY(waitFor([&] { return console.client.knownNodes().size() == 2; }));
    QCOMPARE(console.catalog.applications().size(), 500);
    const Watch watch(console.catalog.applications());

    a.signal(SIGSTOP); // The node sends no more events, but the console has not noticed it yet.
    restB.remove("/app/a100");
    restB.put("/app/a200", applicationBody("a200", "{\"a\": 1}"));
    restB.put("/app/new", applicationBody("new"));
    QVERIFY(waitFor([&] { return console.client.state().node == addressOf(b); }));
    QVERIFY(waitFor([&] { return console.applications().contains("new"); }));
    QVERIFY(console.waitUntilComplete());
    QCOMPARE(console.catalog.applications().size(), 500);
    QCOMPARE(watch.inserted.size(), 1);
    QCOMPARE(watch.removed.size(), 1);
    QCOMPARE(watch.changed.size(), 1);
}

void CatalogTest::followsWithoutAnEventStream()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    const RejectingProxy proxy(node.port(), {"GET /events"});
    const Console console({u"127.0.0.1"_s, proxy.port()});
    QVERIFY(console.waitUntilComplete());
    rest.put("/app/dm", applicationBody("dm"));
    rest.put("/srv/web/host1", hostBody("host1"));
    QVERIFY(waitFor([&] { return console.applications() == QByteArrayList{"dm"}; }));
    QVERIFY(waitFor([&] { return console.host("web", "host1") != nullptr; }));
    rest.remove("/app/dm");
    QVERIFY(waitFor([&] { return console.applications().isEmpty(); }));
}

void CatalogTest::clearsTheCatalogForAnotherCluster()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start() && b.start());
    RestClient(a.port()).put("/app/a", applicationBody("a"));
    RestClient(b.port()).put("/app/b", applicationBody("b"));
    Console console(addressOf(a));
    QVERIFY(console.waitUntilComplete());
    console.client.connectTo({addressOf(b)});
    QCOMPARE(console.applications(), QByteArrayList());
    QVERIFY(waitFor([&] { return console.applications() == QByteArrayList{"b"}; }));
}

void CatalogTest::keepsChangesDuringTheFirstRead()
{
    NodeProcess node;
    QVERIFY(node.start());
    constexpr int applications = 5'000;
    QVERIFY(putMany(node.port(), applications, [](int i) {
        const QByteArray name = "a" + QByteArray::number(100'000 + i);
        return TestResource{"/app/" + name, applicationBody(name)};
    }));
    const Console console(addressOf(node));
    QVERIFY(waitFor([&] { return console.client.followsEvents(); }));
    RestClient rest(node.port());
    for (int i = 0; i < 200; ++i) { // The names are scattered, so some are before and some after the reader's position.
        const QByteArray name = "a" + QByteArray::number(100'000 + (i * 977) % applications);
        if (i % 3)
            rest.put("/app/" + name, applicationBody(name, "{\"a\": 1}"));
        else
            rest.remove("/app/" + name);
        rest.put("/app/" + name + "x", applicationBody(name + "x"));
        QCoreApplication::processEvents();
    }
    QVERIFY(console.waitUntilComplete());
    const QByteArrayList expected = namesIn(rest.get("/app"));
    QVERIFY(waitFor([&] { return console.applications() == expected; }));
    const Console another(addressOf(node));
    QVERIFY(another.waitUntilComplete());
    QVERIFY(waitFor([&] { return another.catalog.applications().rows() == console.catalog.applications().rows(); }));
}

void CatalogTest::followsBurstsOfChanges()
{
    NodeProcess node;
    QVERIFY(node.start());
    const Console console(addressOf(node));
    QVERIFY(console.waitUntilComplete());
    QVERIFY(waitFor([&] { return console.client.followsEvents(); }));
    static constexpr int applications = 2'000;
    auto writer = std::async(std::launch::async, putMany, node.port(), applications, [](int i) {
        const QByteArray name = "a" + QByteArray::number((i * 7'919) % applications); // Not in sorted order.
        return TestResource{"/app/" + name, applicationBody(name)};
    });
    QVERIFY(waitFor([&] { return console.catalog.applications().size() == applications; }));
    QVERIFY(writer.get());
    QCOMPARE(console.applications(), namesIn(RestClient(node.port()).get("/app")));
}

QTEST_GUILESS_MAIN(CatalogTest)

} // namespace tst_catalog

#include "tst_catalog.moc"
