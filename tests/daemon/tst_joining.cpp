// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "access/clusterkeys.h"
#include "discovery/dnsmessage.h"
#include "nodeprocess.h"
#include "rawclient.h"
#include "reservedport.h"
#include "restclient.h"

#include <QFile>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>
#include <QUdpSocket>

#include <algorithm>
#include <array>
#include <csignal>
#include <vector>

namespace tst_joining
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const QStringList neverAlone{u"--begin-alone"_s, u"never"_s};

QStringList seedAt(const ReservedPort &port)
{
    return {u"--seed"_s, u"127.0.0.1:%1"_s.arg(port.number())};
}

/// Sends a request without reading its response.
RawClient begin(const NodeProcess &node, QByteArrayView method, QByteArrayView target, QByteArrayView body = {},
                QByteArrayView fields = {})
{
    RawClient client(node.port());
    client.send(RawClient::requestBytes(method, target, body, fields));
    return client;
}

RawResponse responseOf(RawClient &client)
{
    return client.readResponse().value_or(RawResponse());
}

/// Starts a node, reads /app/shop, and stops the node. Returns the status. The stop ends the wait for the data.
int readDuringOneRun(NodeProcess &node, const QStringList &options = {})
{
    if (!node.start(options))
        return 0;
    RawClient client(node.port());
    client.send(RawClient::requestBytes("GET", "/livez") + RawClient::requestBytes("GET", "/app/shop"));
    return responseOf(client).status == 200 && node.terminate() == 0 ? responseOf(client).status : 0;
}

/// Returns the code of the response to a question for the service "shop", or -1 if there is no response.
int dnsCodeAt(quint16 port)
{
    const QByteArray question
        = "\x12\x34\x01\0\0\1\0\0\0\0\0\0"_ba + *encodeDnsName("shop.srv.nesoi.internal") + "\0\1\0\1"_ba;
    QUdpSocket socket;
    socket.connectToHost(QHostAddress::LocalHost, port);
    socket.write(question);
    const QByteArray response = socket.waitForReadyRead(testPatienceMs) ? socket.readAll() : QByteArray();
    return response.size() < dns::headSize ? -1 : response[3] & 0x0f;
}

} // namespace

/// Tests nodes that lack the cluster's data. A suspended node stands for a silent seed.
class TestJoining : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aNodeWithoutDataDoesNotGuess()
    {
        NodeProcess seed;
        QVERIFY(seed.start(clusterOptions()));
        QCOMPARE(RestClient(seed.port()).put("/app/shop", applicationBody("shop")).status, 201);
        QCOMPARE(RestClient(seed.port()).put("/srv/shop/a", hostBody("a")).status, 201);
        seed.suspend();
        const ReservedPort dnsPort;
        const QStringList options = clusterOptions({&seed}, neverAlone);
        NodeProcess node;
        QVERIFY(node.start(options));
        node.kill(); // The next start must still know that the file is new.
        QVERIFY(node.start(options + QStringList{u"--dns-port"_s, QString::number(dnsPort.number())}));
        NodeProcess other; // Its equal, empty data must not count.
        QVERIFY(other.start(clusterOptions({&node}, neverAlone)));

        std::vector<RawClient> clients;
        for (const char *target : {"/app/shop", "/app/shop?wait=30", "/srv", "/export", "/discovery/prometheus",
                                   "/events", "/history", "/app/shop/history", "/search?q=shop", "/web-hooks"})
            clients.push_back(begin(node, "GET", target));
        clients.push_back(begin(node, "PUT", "/app/shop", applicationBody("shop"), "If-None-Match: *\r\n"));
        clients.push_back(begin(node, "DELETE", "/app/shop"));
        clients.push_back(begin(node, "POST", "/import", "{}"));
        clients.push_back(begin(other, "GET", "/app/shop"));
        for (RawClient &client : clients) {
            const RawResponse response = responseOf(client);
            QCOMPARE(response.status, 503);
            QCOMPARE(problemType(response), "no-data"_ba);
            QCOMPARE(response.field("Retry-After"), "1"_ba);
        }
        RestClient client(node.port());
        for (const char *target : {"/", "/livez", "/metrics", "/cluster"})
            QCOMPARE(client.get(target).status, 200);
        QCOMPARE(problemType(client.get("/readyz")), "starting"_ba);
        QVERIFY(jsonOf(client.get("/cluster"))["leader"_L1].isNull());
        QCOMPARE(dnsCodeAt(dnsPort.number()), int(dns::Code::ServerFailure));

        seed.signal(SIGCONT);
        QTRY_COMPARE(client.get("/app/shop").status, 200);
        QTRY_COMPARE(RestClient(other.port()).get("/app/shop").status, 200);
        QCOMPARE(dnsCodeAt(dnsPort.number()), int(dns::Code::NoError));

        seed.kill();
        other.kill();
        node.kill();
        QVERIFY(node.start(options));
        QCOMPARE(RestClient(node.port()).get("/app/shop").status, 200);
    }

    void anUnusedFileCountsAsNew()
    {
        NodeProcess seed;
        QVERIFY(seed.start(clusterOptions()));
        QCOMPARE(RestClient(seed.port()).put("/app/shop", applicationBody("shop")).status, 201);
        seed.suspend();
        const QStringList options = clusterOptions({&seed}, neverAlone);
        NodeProcess node;
        QCOMPARE(readDuringOneRun(node), 404);
        QCOMPARE(readDuringOneRun(node), 404);
        QCOMPARE(readDuringOneRun(node, options), 503);
        QCOMPARE(readDuringOneRun(node, options), 503);

        QVERIFY(node.start()); // Another run without seeds changes nothing.
        QCOMPARE(RestClient(node.port()).get("/app/shop").status, 404);
        node.kill();
        QCOMPARE(readDuringOneRun(node, neverAlone), 503);

        QVERIFY(node.start(options));
        seed.signal(SIGCONT);
        QTRY_COMPARE(RestClient(node.port()).get("/app/shop").status, 200);
    }

    void copiesOfAnUnusedFileGetTheirOwnIds()
    {
        NodeProcess image;
        QCOMPARE(readDuringOneRun(image), 404);
        std::array<NodeProcess, 2> clones;
        QStringList ids;
        for (NodeProcess &clone : clones) {
            QVERIFY(QFile::copy(image.dataFile(), clone.dataFile()));
            QVERIFY(clone.start(neverAlone));
            ids << jsonOf(RestClient(clone.port()).get("/cluster"))["self"_L1]["id"_L1].toString();
        }
        QVERIFY(ids[0] != ids[1]);
    }

    void aFileThatHeldARecordIsNotNew()
    {
        const ReservedPort silent;
        NodeProcess node;
        QVERIFY(node.start());
        QCOMPARE(RestClient(node.port()).put("/app/shop", applicationBody("shop")).status, 201);
        node.kill();
        QCOMPARE(readDuringOneRun(node, seedAt(silent) + neverAlone), 200);
        QVERIFY(node.log().contains("has stored records while it was alone"));

        QVERIFY(node.start());
        RawClient deleting = begin(node, "DELETE", "/app/shop");
        QCOMPARE(responseOf(deleting).status, 204);
        node.kill();
        QCOMPARE(readDuringOneRun(node, seedAt(silent) + neverAlone), 404);
    }

    void recordsOfANodeThatWasAloneAreMerged()
    {
        NodeProcess seed;
        NodeProcess node;
        QVERIFY(seed.start(clusterOptions()));
        QVERIFY(node.start());
        QCOMPARE(RestClient(seed.port()).put("/app/shop", applicationBody("shop")).status, 201);
        QCOMPARE(RestClient(node.port()).put("/app/test", applicationBody("test")).status, 201);
        node.kill();
        QVERIFY(node.start(clusterOptions({&seed}, neverAlone)));
        QTRY_COMPARE(RestClient(node.port()).get("/app/shop").status, 200);
        QTRY_COMPARE(RestClient(seed.port()).get("/app/test").status, 200);
    }

    void theFirstNodeOfAnEmptyClusterIsNotNew()
    {
        NodeProcess first;
        NodeProcess second;
        QVERIFY(first.start(clusterOptions()));
        QVERIFY(second.start(clusterOptions({&first}, neverAlone)));
        QTRY_COMPARE(RestClient(second.port()).get("/app/shop").status, 404);
        second.suspend();
        QCOMPARE(first.terminate(), 0);
        QCOMPARE(readDuringOneRun(first, clusterOptions({&second}, neverAlone)), 404);
    }

    void aBootstrapWithSeedsIsNeededOnlyOnce()
    {
        const ReservedPort silent;
        NodeProcess node;
        QCOMPARE(readDuringOneRun(node), 404);
        QVERIFY(node.start(seedAt(silent)));
        QTRY_COMPARE(RestClient(node.port()).get("/app/shop").status, 404);
        node.kill();
        QVERIFY(node.start(seedAt(silent) + neverAlone));
        QCOMPARE(RestClient(node.port()).put("/app/shop", applicationBody("shop")).status, 201);
        node.kill();
        QCOMPARE(readDuringOneRun(node, seedAt(silent) + neverAlone), 200);
    }

    void requestsAndTokensWaitForTheData()
    {
        const QTemporaryDir folder;
        const QByteArray key = QByteArray(32, 'k').toBase64() + '\n';
        QFile keyFile(folder.filePath(u"key"_s));
        QVERIFY(keyFile.open(QFile::WriteOnly | QFile::Unbuffered, QFile::ReadOwner | QFile::WriteOwner));
        keyFile.write(key);
        const QStringList withKey{u"--cluster-key-file"_s, keyFile.fileName()};
        const QByteArray admin
            = "Authorization: Bearer " + ClusterKeys::parse(key)->adminTokens().constFirst() + "\r\n";
        NodeProcess seed;
        QVERIFY(seed.start(clusterOptions({}, withKey)));
        RestClient atSeed(seed.port());
        QCOMPARE(atSeed.put("/app/shop", applicationBody("shop"), admin).status, 201);
        const RawResponse token = atSeed.put("/tokens/ci", "{\"name\": \"ci\", \"allow\": {\"/\": \"write\"}}", admin);
        QCOMPARE(token.status, 201);
        const QByteArray ci = "Authorization: Bearer " + jsonOf(token)["token"_L1].toString().toLatin1() + "\r\n";
        seed.suspend();

        NodeProcess node;
        QVERIFY(node.start(clusterOptions({&seed}, withKey + neverAlone)));
        const QByteArray large = applicationBody("large", '"' + QByteArray(80'000, 'x') + '"');
        RawClient pipelining = begin(node, "PUT", "/app/shop", applicationBody("shop"), ci + "If-None-Match: *\r\n");
        pipelining.send(RawClient::requestBytes("PUT", "/app/large", large, ci));
        RawClient known = begin(node, "GET", "/cluster", {}, ci);
        RawClient unknown = begin(node, "GET", "/cluster", {}, "Authorization: Bearer wrong\r\n");
        begin(node, "DELETE", "/app/shop", {}, ci).reset();
        QCOMPARE(RestClient(node.port()).get("/cluster", admin).status, 200);
        seed.signal(SIGCONT);
        QCOMPARE(responseOf(pipelining).status, 412);
        QCOMPARE(responseOf(pipelining).status, 201);
        QCOMPARE(responseOf(known).status, 200);
        QCOMPARE(responseOf(unknown).status, 401);
        QCOMPARE(RestClient(node.port()).get("/app/shop", ci).status, 200);
    }

    void aRequestRightAfterTheStartOutlastsASilentSeed()
    {
        const ReservedPort silent;
        NodeProcess node;
        QVERIFY(node.start(seedAt(silent)));
        QCOMPARE(RestClient(node.port()).put("/app/shop", applicationBody("shop")).status, 201);
        QVERIFY(node.log().contains("bootstraps a new cluster"));
    }

    void newNodesThatAreEachOthersSeedsBeginACluster()
    {
        const std::array<ReservedPort, 3> ports;
        const QStringList seeds = seedAt(ports[0]) + seedAt(ports[1]) + seedAt(ports[2]);
        std::array<NodeProcess, 3> nodes;
        for (size_t i = 0; i < nodes.size(); ++i)
            QVERIFY(nodes[i].start(seeds + QStringList{u"--port"_s, QString::number(ports[i].number())}));
        QCOMPARE(RestClient(nodes[0].port()).put("/app/shop", applicationBody("shop")).status, 201);
        for (const NodeProcess &node : nodes)
            QTRY_COMPARE(RestClient(node.port()).get("/app/shop").status, 200);
    }

    void aStoppingNodeRespondsToWaitingRequests()
    {
        NodeProcess node;
        QVERIFY(node.start(neverAlone));
        RawClient client(node.port());
        client.send(RawClient::requestBytes("GET", "/livez") + RawClient::requestBytes("GET", "/app"));
        QCOMPARE(responseOf(client).status, 200);
        QCOMPARE(node.terminate(), 0);
        QCOMPARE(problemType(responseOf(client)), "no-data"_ba);
    }

    void waitingRequestsCountAsBufferedInput()
    {
        NodeProcess node;
        QVERIFY(node.start(neverAlone + QStringList{u"--max-input-buffered"_s, u"1M"_s, u"--max-body"_s, u"64K"_s}));
        const QByteArray body = applicationBody("shop", '"' + QByteArray(30'000, 'x') + '"');
        std::vector<RawClient> clients;
        clients.reserve(100);
        for (int i = 0; i < 100; ++i)
            clients.push_back(begin(node, "PUT", "/app/shop", body));
        QCOMPARE(RestClient(node.port()).get("/livez").status, 200);
        // That response does not show that the workers have read the other requests.
        QTRY_VERIFY(std::ranges::any_of(clients, [](RawClient &client) { return client.hasInput(); }));
        node.signal(SIGTERM); // Ends the wait of the others.
        QVERIFY(std::ranges::any_of(clients,
                                    [](RawClient &client) { return problemType(responseOf(client)) == "overloaded"; }));
    }
};

QTEST_GUILESS_MAIN(TestJoining)

} // namespace tst_joining

#include "tst_joining.moc"
