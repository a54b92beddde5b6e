// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "access/clusterkeys.h"
#include "client/transport/clusterclient.h"
#include "needs.h"
#include "nodeprocess.h"
#include "prometheustext.h"
#include "rejectingproxy.h"
#include "reservedport.h"
#include "restclient.h"
#include "waitfor.h"

#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QtTest>

#include <algorithm>

namespace tst_clusterclient
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

using Phase = ConnectionState::Phase;

NodeAddress addressOf(const NodeProcess &node)
{
    return {u"127.0.0.1"_s, node.port()};
}

/// Sets the gossip interval to a tenth of the default.
QStringList options(const NodeProcess *seed = nullptr, const QStringList &further = {})
{
    QStringList list{u"--gossip-interval"_s, u"50"_s};
    if (seed)
        list << u"--seed"_s << u"127.0.0.1:%1"_s.arg(seed->port());
    return list + further;
}

bool waitForPhase(const ClusterClient &client, Phase phase)
{
    return waitFor([&] { return client.state().phase == phase; });
}

bool waitForMembers(const ClusterClient &client, qsizetype alive)
{
    return waitFor([&] {
        return std::ranges::count(client.status().members, MemberStatus::State::Alive, &MemberStatus::state) == alive;
    });
}

ApiResponse responseTo(ClusterClient &client, const ApiRequest &request, const RequestLimits &limits = {})
{
    std::optional<ApiResponse> response;
    const QObject context;
    const RequestHandle handle = client.send(
        request, &context, [&](const ApiResponse &given) { response = given; }, limits);
    if (response || !waitFor([&] { return response.has_value(); }))
        return {}; // send() must not call the callback itself.
    return *response;
}

} // namespace

class ClusterClientTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void getsAllMembersFromOneNode();
    void secureClusterNeedsCertificateAndToken();
    void usesTheFirstNodeThatResponds();
    void reportsWhyNoNodeIsReachableAndRetries();
    void rejectsServersThatAreNotNodes();
    void failsOverIfTheEntryNodeIsKilled();
    void failsOverIfTheEntryNodeHangs();
    void doesNotFailOverToAnotherCluster();
    void prefersANodeThatIsNotCutOffUnlessTheUserChoosesIt();
    void aCancelledReadDoesNotDisturbTheNextOne();
    void closesItsConnectionsToANodeThatItHasLeft();
    void leavesANodeWithoutData();
    void asksForNoTokenIfAnotherNodeAcceptsIt();
    void reportsChangesOfOtherNodes();
    void requestsAReloadAfterARestart();
    void usesLongPollingWithoutAnEventStream();
    void responsesContainEtagBodyAndReason();
    void limitsResponses();
    void readsChunksOnlyIfAllArrive_data();
    void readsChunksOnlyIfAllArrive();
    void cancelsRequests();
    void requestsFailWhileOffline();
    void readOnlyClientChangesNothing();
};

void ClusterClientTest::getsAllMembersFromOneNode()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(options()) && b.start(options(&a)));
    ClusterClient client;
    QCOMPARE(client.state().phase, Phase::Idle);
    client.connectTo({addressOf(a)});
    QCOMPARE(client.state().phase, Phase::Connecting);
    QVERIFY(waitForMembers(client, 2));
    QCOMPARE(client.state().phase, Phase::Online);
    QCOMPARE(client.state().node, addressOf(a));
    QCOMPARE(client.knownNodes(), (QList{addressOf(a), addressOf(b)}));

    client.disconnectFromCluster();
    QCOMPARE(client.state().phase, Phase::Idle);
    QVERIFY(client.knownNodes().isEmpty());
}

void ClusterClientTest::secureClusterNeedsCertificateAndToken()
{
    NEEDS("openssl");
    const QTemporaryDir folder;
    const QString keyFile = folder.filePath(u"cluster.key"_s);
    QVERIFY(createCertificate(folder.path()));
    NodeProcess node;
    QCOMPARE(node.run({u"--new-cluster-key"_s, keyFile}), 0);
    QVERIFY(node.start({u"--cluster-key-file"_s, keyFile, u"--tls-cert"_s, folder.filePath(u"cert.pem"_s),
                        u"--tls-key"_s, folder.filePath(u"key.pem"_s)}));
    QFile file(keyFile);
    QVERIFY(file.open(QFile::ReadOnly));
    const auto keys = ClusterKeys::parse(file.readAll());
    QVERIFY(keys.ok());

    ClusterClient client;
    const QSignalSpy certificateRefused(&client, &ClusterClient::certificateRefused);
    const QSignalSpy tokenRefused(&client, &ClusterClient::tokenRefused);
    NodeAddress address = addressOf(node);
    address.isSecure = true;
    client.connectTo({address});
    QTRY_VERIFY(!certificateRefused.isEmpty());
    QVERIFY(tokenRefused.isEmpty());
    QVERIFY(!client.isOnline());

    Credentials credentials;
    credentials.certificates = {fingerprintOf(certificateRefused.first().first().value<QSslCertificate>())};
    client.setCredentials(credentials);
    QTRY_VERIFY(!tokenRefused.isEmpty());
    QVERIFY(!client.isOnline());

    credentials.token = keys->adminTokens().constFirst();
    client.setCredentials(credentials);
    QVERIFY(waitForPhase(client, Phase::Online));
    QTRY_VERIFY(client.followsEvents());
    QVERIFY(responseTo(client, ApiRequest::get(ResourcePath::applications())).ok());
}

void ClusterClientTest::usesTheFirstNodeThatResponds()
{
    NodeProcess a;
    QVERIFY(a.start());
    ClusterClient client;
    QTcpServer silent;
    QVERIFY(silent.listen(QHostAddress::LocalHost));
    client.connectTo(
        {{u"missing.invalid"_s}, {u"127.0.0.1"_s, silent.serverPort()}, {u"127.0.0.1"_s, 1}, addressOf(a)});
    QVERIFY(waitForPhase(client, Phase::Online));
    QCOMPARE(client.state().node, addressOf(a));
}

void ClusterClientTest::reportsWhyNoNodeIsReachableAndRetries()
{
    quint16 port = 0;
    {
        NodeProcess gone;
        QVERIFY(gone.start());
        port = gone.port();
    }
    const ReservedPort reserved(port);
    ClusterClient client;
    client.connectTo({{u"127.0.0.1"_s, port}});
    QVERIFY(waitForPhase(client, Phase::Offline));
    QVERIFY(client.state().reason.contains(u"127.0.0.1:%1"_s.arg(port)));
    QVERIFY(client.state().since.isValid());

    NodeProcess node;
    QVERIFY(node.start({u"--port"_s, QString::number(port)}));
    QVERIFY(waitForPhase(client, Phase::Online));
    QVERIFY(client.state().reason.isEmpty());
}

void ClusterClientTest::rejectsServersThatAreNotNodes()
{
    NodeProcess node;
    QVERIFY(node.start());
    RejectingProxy proxy(node.port(), {"GET /"});
    proxy.showPage();
    ClusterClient client;
    client.connectTo({{u"127.0.0.1"_s, proxy.port()}});
    QVERIFY(waitForPhase(client, Phase::Offline));
    QVERIFY(client.state().reason.contains(u"127.0.0.1:%1"_s.arg(proxy.port())));
}

void ClusterClientTest::failsOverIfTheEntryNodeIsKilled()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(options()) && b.start(options(&a)));
    ClusterClient client;
    client.connectTo({addressOf(a)});
    QVERIFY(waitForMembers(client, 2));
    QVERIFY(waitFor([&] { return client.followsEvents(); }));
    QTRY_COMPARE(RestClient(b.port()).get("/readyz").status, 200); // Without the data, it would send no events.

    const QSignalSpy states(&client, &ClusterClient::stateChanged);
    const QSignalSpy reloadNeeded(&client, &ClusterClient::reloadNeeded);
    a.kill();
    QVERIFY(waitFor([&] { return client.state().node == addressOf(b); }));
    QCOMPARE(states.first().first().value<ConnectionState>().phase, Phase::Connecting);
    QVERIFY(!states.first().first().value<ConnectionState>().reason.isEmpty());
    QVERIFY(waitFor([&] { return !reloadNeeded.isEmpty(); }));

    b.kill();
    QVERIFY(waitForPhase(client, Phase::Offline));
    QVERIFY(!client.status().members.isEmpty()); // The last known data stays available.
    QVERIFY(client.lastContact().isValid());
}

void ClusterClientTest::failsOverIfTheEntryNodeHangs()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(options()) && b.start(options(&a)));
    ClusterClient client;
    client.connectTo({addressOf(a)});
    QVERIFY(waitForMembers(client, 2));
    a.signal(SIGSTOP);
    QVERIFY(waitFor([&] { return client.state().node == addressOf(b); }));
}

void ClusterClientTest::doesNotFailOverToAnotherCluster()
{
    NodeProcess a;
    NodeProcess otherCluster;
    QVERIFY(a.start() && otherCluster.start({u"--cluster"_s, u"other"_s}));
    const RejectingProxy proxy(otherCluster.port(), {});
    otherCluster.suspend(); // Otherwise it could respond first.
    ClusterClient client;
    client.connectTo({addressOf(a), {u"127.0.0.1"_s, proxy.port()}});
    QVERIFY(waitForPhase(client, Phase::Online));
    QCOMPARE(client.state().node, addressOf(a));
    otherCluster.signal(SIGCONT);
    a.kill();
    QVERIFY(waitForPhase(client, Phase::Offline));
    const auto searches = [&] { return proxy.requests("GET /cluster").size(); };
    const qsizetype before = searches();
    QVERIFY(waitFor([&] { return searches() >= before + 2 && client.state().reason.contains(u"other"_s); }));
    QCOMPARE(client.state().phase, Phase::Offline);
}

void ClusterClientTest::prefersANodeThatIsNotCutOffUnlessTheUserChoosesIt()
{
    NodeProcess lonely;
    NodeProcess partner;
    NodeProcess good;
    QVERIFY(lonely.start(options()) && partner.start(options(&lonely)) && good.start());
    ClusterClient client;
    client.connectTo({addressOf(lonely)});
    QVERIFY(waitForMembers(client, 2));
    partner.kill();
    QTRY_VERIFY(client.status().isCutOff);

    client.connectTo({addressOf(lonely), addressOf(partner)});
    QVERIFY(waitForPhase(client, Phase::Online));
    QCOMPARE(client.state().node, addressOf(lonely));
    client.connectTo({addressOf(lonely), addressOf(good)});
    QVERIFY(waitForPhase(client, Phase::Online));
    QCOMPARE(client.state().node, addressOf(good));

    client.moveTo(addressOf(lonely));
    const QSignalSpy statusRead(&client, &ClusterClient::statusRead);
    QTRY_VERIFY(statusRead.size() >= 3);
    QCOMPARE(client.state().node, addressOf(lonely));
}

void ClusterClientTest::aCancelledReadDoesNotDisturbTheNextOne()
{
    NodeProcess node;
    QVERIFY(node.start());
    for (int i = 0; i < 50; ++i) {
        ClusterClient client;
        client.connectTo({addressOf(node)});
        QVERIFY(waitForPhase(client, Phase::Online));
        const QSignalSpy states(&client, &ClusterClient::stateChanged);
        client.moveTo(addressOf(node)); // Cancels the request for the rights of the token.
        QVERIFY(waitForPhase(client, Phase::Online));
        for (const QList<QVariant> &state : states)
            QVERIFY(!state.first().value<ConnectionState>().reason.contains(u"not a Nesoi node"));
    }
}

void ClusterClientTest::closesItsConnectionsToANodeThatItHasLeft()
{
    NodeProcess first;
    NodeProcess second;
    QVERIFY(first.start() && second.start());
    ClusterClient client;
    client.connectTo({addressOf(first), addressOf(second)});
    QVERIFY(waitFor([&] {
        if (client.isOnline() && client.state().node != addressOf(first)) // It avoids a node that responds late.
            client.moveTo(addressOf(first));
        return client.followsEvents() && responseTo(client, ApiRequest::get(ResourcePath::applications())).ok()
            && metric(first, "nesoi_http_connections") > 2.0 && client.state().node == addressOf(first);
    }));

    client.moveTo(addressOf(second));
    // One connection reads the metric. The time is shorter than the --idle-timeout of the node.
    QVERIFY(QTest::qWaitFor([&] { return metric(first, "nesoi_http_connections") == 1.0; }, 30'000));
}

void ClusterClientTest::leavesANodeWithoutData()
{
    NodeProcess empty;
    NodeProcess good;
    QVERIFY(empty.start({u"--begin-alone"_s, u"never"_s}) && good.start());
    ClusterClient client;
    client.connectTo({addressOf(empty), addressOf(good)});
    QVERIFY(waitFor([&] { return responseTo(client, ApiRequest::get(ResourcePath::applications())).ok(); }));
    QCOMPARE(client.state().node, addressOf(good));
}

void ClusterClientTest::asksForNoTokenIfAnotherNodeAcceptsIt()
{
    NodeProcess node;
    QVERIFY(node.start());
    const RejectingProxy refusing(node.port(), {"GET /"}, "401 Unauthorized");
    ClusterClient client;
    const QSignalSpy tokenRefused(&client, &ClusterClient::tokenRefused);
    client.connectTo({{u"127.0.0.1"_s, refusing.port()}, addressOf(node)});
    QVERIFY(waitForPhase(client, Phase::Online));
    QCOMPARE(client.state().node, addressOf(node));
    QVERIFY(tokenRefused.isEmpty());
}

void ClusterClientTest::reportsChangesOfOtherNodes()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(options()) && b.start(options(&a)));
    ClusterClient client;
    client.connectTo({addressOf(a)});
    QVERIFY(waitForMembers(client, 2));
    QVERIFY(waitFor([&] { return client.followsEvents(); }));

    QList<ChangeEvent> changes;
    connect(&client, &ClusterClient::changed, this, [&](const ChangeEvent &event) { changes.append(event); });
    RestClient other(b.port());
    for (int i = 0; i < 3; ++i) {
        const QByteArray name = "dm" + QByteArray::number(i);
        QCOMPARE(other.put("/app/" + name, applicationBody(name)).status, 201);
        QVERIFY(waitFor([&] { return changes.size() == i + 1; }));
        QCOMPARE(changes.last().kind, ChangeEvent::Kind::Created);
        QCOMPARE(changes.last().path.text(), "/app/" + name);
    }
}

void ClusterClientTest::requestsAReloadAfterARestart()
{
    QTemporaryDir folder;
    const QString file = folder.filePath(u"nesoi.db"_s);
    auto node = std::make_unique<NodeProcess>(file);
    QVERIFY(node->start());
    const quint16 port = node->port();
    ClusterClient client;
    const QSignalSpy reloadNeeded(&client, &ClusterClient::reloadNeeded);
    client.connectTo({{u"127.0.0.1"_s, port}});
    QVERIFY(waitFor([&] { return reloadNeeded.size() == 1; }));
    node = nullptr;
    const ReservedPort reserved(port);
    QVERIFY(waitForPhase(client, Phase::Offline));
    node = std::make_unique<NodeProcess>(file);
    QVERIFY(node->start({u"--port"_s, QString::number(port)}));
    QVERIFY(waitFor([&] { return reloadNeeded.size() == 2; }));
    QCOMPARE(client.state().phase, Phase::Online);
}

void ClusterClientTest::usesLongPollingWithoutAnEventStream()
{
    NodeProcess node;
    QVERIFY(node.start());
    const RejectingProxy proxy(node.port(), {"GET /events", "HEAD /web-hooks", "GET /web-hooks"});
    ClusterClient client;
    const QSignalSpy reloadNeeded(&client, &ClusterClient::reloadNeeded);
    const QSignalSpy changes(&client, &ClusterClient::collectionChanged);
    client.connectTo({{u"127.0.0.1"_s, proxy.port()}});
    QVERIFY(waitFor([&] { return !reloadNeeded.isEmpty(); }));
    QVERIFY(!client.followsEvents());
    QVERIFY(waitFor([&] { return proxy.requests("HEAD /app").size() >= 2; })); // The first one gets the ETag.
    QVERIFY(proxy.requests("HEAD /app").at(1).toLower().contains("prefer: wait="));

    RestClient rest(node.port());
    QCOMPARE(rest.put("/app/dm", applicationBody("dm")).status, 201);
    QVERIFY(waitFor([&] { return !changes.isEmpty(); }));
    QCOMPARE(changes.first().first().toByteArray(), QByteArray("/app"));
    QCOMPARE(rest.put("/srv/web/host1", hostBody("host1")).status, 201);
    QVERIFY(waitFor([&] { return changes.size() == 2; }));
    QCOMPARE(changes.last().first().toByteArray(), QByteArray("/srv"));
}

void ClusterClientTest::responsesContainEtagBodyAndReason()
{
    NodeProcess node;
    QVERIFY(node.start());
    ClusterClient client;
    client.connectTo({addressOf(node)});
    QVERIFY(waitForPhase(client, Phase::Online));
    const ResourcePath path = *ResourcePath::parse("/app/dm");

    const ApiResponse created = responseTo(client, ApiRequest::create(path, applicationBody("dm")));
    QCOMPARE(created.status, 201);
    QVERIFY(created.etag.startsWith('"'));
    QCOMPARE(responseTo(client, ApiRequest::get(path)).body, created.body);

    const ApiResponse again = responseTo(client, ApiRequest::create(path, applicationBody("dm")));
    QVERIFY(again.isConflict());
    QCOMPARE(again.problem.value().type, QByteArray("precondition-failed"));
    QVERIFY(!again.reason().isEmpty());
    const ApiResponse replaced
        = responseTo(client, ApiRequest::replace(path, applicationBody("dm", "{\"a\": 1}"), created.etag));
    QCOMPARE(replaced.status, 200);
    QVERIFY(responseTo(client, ApiRequest::remove(path, created.etag)).isConflict());
    QCOMPARE(responseTo(client, ApiRequest::remove(path, replaced.etag)).status, 204);
    QCOMPARE(responseTo(client, ApiRequest::get(path)).status, 404);
    const ApiResponse wrong = responseTo(client, ApiRequest::create(path, "{\"name\": 7}"));
    QVERIFY(wrong.problem && wrong.problem->pointer == "/name");
}

void ClusterClientTest::limitsResponses()
{
    NodeProcess node;
    QVERIFY(node.start());
    ClusterClient client;
    client.connectTo({addressOf(node)});
    QVERIFY(waitForPhase(client, Phase::Online));
    const ApiResponse response
        = responseTo(client, ApiRequest::get(ResourcePath::applications()), {.maxResponseBytes = 1});
    QVERIFY(response.error);
    QCOMPARE(response.error->kind, NetworkError::Kind::TooLarge);

    QTcpServer silent;
    QVERIFY(silent.listen(QHostAddress::LocalHost));
    std::optional<ApiResponse> late;
    const RequestHandle handle
        = client.sendTo({u"127.0.0.1"_s, silent.serverPort()}, ApiRequest::get(ResourcePath::applications()), this,
                        [&](const ApiResponse &given) { late = given; }, {.timeout = std::chrono::milliseconds(200)});
    QVERIFY(waitFor([&] { return late.has_value(); }));
    QVERIFY(late->error);
    QCOMPARE(late->error->kind, NetworkError::Kind::Timeout);
}

void ClusterClientTest::readsChunksOnlyIfAllArrive_data()
{
    QTest::addColumn<QByteArray>("chunks");
    QTest::addColumn<bool>("isComplete");

    QTest::newRow("complete") << QByteArray("1\r\n{\r\n1\r\n}\r\n0\r\n\r\n") << true;
    QTest::newRow("aborted after a chunk") << QByteArray("2\r\n{}\r\n") << false;
    QTest::newRow("aborted in a chunk") << QByteArray("9\r\n{}") << false;
    QTest::newRow("aborted after the head") << QByteArray() << false;
}

void ClusterClientTest::readsChunksOnlyIfAllArrive()
{
    QFETCH(QByteArray, chunks);
    QFETCH(bool, isComplete);
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    connect(&server, &QTcpServer::newConnection, &server, [&] {
        QTcpSocket *socket = server.nextPendingConnection();
        connect(socket, &QTcpSocket::readyRead, socket, [socket, chunks] {
            socket->readAll();
            socket->write("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nCache-Control: no-cache\r\n"
                          "Transfer-Encoding: chunked\r\n\r\n"
                          + chunks);
            socket->disconnectFromHost();
        });
    });
    ClusterClient client;
    std::optional<ApiResponse> response;
    const RequestHandle handle = client.sendTo({u"127.0.0.1"_s, server.serverPort()}, {.path = "/export"}, this,
                                               [&](const ApiResponse &given) { response = given; });
    QVERIFY(waitFor([&] { return response.has_value(); }));
    QCOMPARE(response->ok(), isComplete);
    QCOMPARE(response->body, isComplete ? "{}"_ba : QByteArray());
}

void ClusterClientTest::cancelsRequests()
{
    NodeProcess node;
    QVERIFY(node.start());
    ClusterClient client;
    client.connectTo({addressOf(node)});
    QVERIFY(waitForPhase(client, Phase::Online));
    const ApiRequest request = ApiRequest::get(ResourcePath::applications());
    int calls = 0;
    const auto count = [&](const ApiResponse &) { ++calls; };

    const QObject context;
    {
        const RequestHandle dropped = client.send(request, &context, count);
        QVERIFY(dropped.isActive());
    }
    auto gone = std::make_unique<QObject>();
    client.send(request, gone.get(), count).detach();
    gone = nullptr;
    RequestHandle replaced = client.send(request, &context, count);
    replaced = client.send(request, &context, count); // As if the user quickly selects another row.
    QVERIFY(waitFor([&] { return calls > 0; }));
    QVERIFY(responseTo(client, request).ok()); // The other responses would have arrived by now.
    QCOMPARE(calls, 1);
    QVERIFY(!replaced.isActive());
}

void ClusterClientTest::requestsFailWhileOffline()
{
    ClusterClient client;
    const ApiResponse response = responseTo(client, ApiRequest::get(ResourcePath::applications()));
    QVERIFY(response.error);
    QCOMPARE(response.error->kind, NetworkError::Kind::NotConnected);
    QVERIFY(!response.reason().isEmpty());
}

void ClusterClientTest::readOnlyClientChangesNothing()
{
    NodeProcess node;
    QVERIFY(node.start(options()));
    const ResourcePath shop = *ResourcePath::applications().member("shop");
    QCOMPARE(RestClient(node.port()).put("/app/shop", applicationBody("shop")).status, 201);
    ClusterClient client;
    const QSignalSpy rightsChanged(&client, &ClusterClient::rightsChanged);
    client.setReadOnly(true);
    QCOMPARE(rightsChanged.size(), 1);
    client.connectTo({addressOf(node)});
    QVERIFY(waitForPhase(client, Phase::Online));
    QVERIFY(!client.mayWrite(shop));
    const ResourcePath hook = *shop.hooks().member("h");
    for (const ApiRequest &request : {ApiRequest::replace(shop, applicationBody("shop", "1"), "*"),
                                      ApiRequest::remove(shop, {}), ApiRequest::testHook(hook)}) {
        const ApiResponse response = responseTo(client, request);
        QVERIFY(response.error);
        QCOMPARE(response.error->kind, NetworkError::Kind::ReadOnly);
        QVERIFY(!response.error->mayBeProcessed());
    }
    QCOMPARE(responseTo(client, ApiRequest::get(shop)).status, 200);

    client.setReadOnly(false);
    QVERIFY(client.mayWrite(shop));
    QCOMPARE(responseTo(client, ApiRequest::remove(shop, {})).status, 204);
}

QTEST_GUILESS_MAIN(ClusterClientTest)

} // namespace tst_clusterclient

#include "tst_clusterclient.moc"
