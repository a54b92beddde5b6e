// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/clusterkeys.h"
#include "access/peersecurity.h"
#include "eventclient.h"
#include "gossip/comparecodec.h"
#include "gossip/wirecodec.h"
#include "hookreceiver.h"
#include "nodeprocess.h"
#include "resource/canonicaljson.h"
#include "resource/token.h"
#include "restclient.h"
#include "store/partindex.h"

#include <QByteArrayList>
#include <QDateTime>
#include <QFile>
#include <QJsonDocument>
#include <QNetworkDatagram>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>
#include <QUdpSocket>

#include <algorithm>
#include <utility>
#include <vector>

namespace tst_futurepeer
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

quint64 cluster()
{
    return clusterHash(qEnvironmentVariable("NESOI_CLUSTER", u"nesoi"_s).toUtf8());
}

HybridTime now()
{
    return HybridTime::fromMicroseconds(QDateTime::currentMSecsSinceEpoch() * 1000);
}

/// members: printed as nodes store them, each with a comma after it.
RecordPointer record(QByteArrayView path, const QByteArray &members, QByteArrayView fields = {},
                     HybridTime time = now())
{
    const ResourcePath parsed = *ResourcePath::fromRecordText(path);
    const QByteArray body = "{\n  " + members + "\n  \"name\": \"" + parsed.name().toByteArray()
        + "\",\n  \"updated_at\": \"" + time.toUpdatedAt() + "\"\n}\n";
    return RecordPointer(Record::create(parsed, time, {7}, Record::Kind::Value, body, {}, {}, {}, fields));
}

RecordPointer application(QByteArrayView path, QByteArrayView fields = {}, HybridTime time = now())
{
    return record(path, R"("config": {},)", fields, time);
}

/// A node of a later version. Its datagrams have an unknown kind, unknown flags and trailing bytes.
class FuturePeer
{
public:
    explicit FuturePeer(ClusterKeys keys = {})
        : m_security(std::move(keys))
    {
        if (!m_socket.bind(QHostAddress::LocalHost, 0))
            qFatal("There is no free port.");
    }

    /// Returns false if the node does not give a ticket.
    [[nodiscard]] bool send(const NodeProcess &node, const std::vector<RecordPointer> &records)
    {
        const NetworkAddress to = *NetworkAddress::fromText("127.0.0.1:" + QByteArray::number(node.port()));
        write(m_security.seal({to, datagramOf(records)}, 0));
        while (!m_hasTicket && (m_socket.hasPendingDatagrams() || m_socket.waitForReadyRead(testPatienceMs))) {
            if (const auto again = m_security.open(to, m_socket.receiveDatagram().data(), 0).toSend) {
                write(*again);
                m_hasTicket = true;
            }
        }
        return m_hasTicket;
    }

private:
    [[nodiscard]] static QByteArray datagramOf(const std::vector<RecordPointer> &records)
    {
        Encoder out;
        out.raw("NS\x03\x63"); // Format 3, kind 99.
        out.fixed32(quint32(cluster() >> 32));
        out.fixed64(7);
        out.raw(QByteArray::fromHex("01 01 01 01 00 80 00 00")); // Up to the records, with an unknown bit in extras.
        out.varint(records.size());
        for (const RecordPointer &each : records) {
            Encoder known;
            encode(known, *each, WireFormat::V3);
            const QByteArray bytes = known.take();
            QByteArray content = Decoder(bytes).sized(bytes.size()).toByteArray() + "more";
            content[0] = char(content.at(0) | 0x40);
            out.sized(content);
        }
        out.varint(0);
        out.raw("more");
        return out.take();
    }

    void write(const OutgoingDatagram &datagram)
    {
        m_socket.writeDatagram(datagram.bytes, QHostAddress::LocalHost, datagram.to.port);
    }

    PeerSecurity m_security;
    QUdpSocket m_socket;
    bool m_hasTicket = false;
};

/// Returns what a node in open mode gives to an empty one: sorted paths, each with its fields.
QByteArray recordsOf(const NodeProcess &node, WireFormat format = WireFormat::V3)
{
    CompareRequest request{.format = format};
    for (quint16 part = 0; part < PartIndex::partCount; ++part)
        request.parts.push_back({.number = part});
    const RawResponse raw = RestClient(node.port()).postAsMember("/cluster/compare", encode(request, cluster()));
    const auto response = decodeCompareResponse(open(raw.body, ClusterKeys()).envelope.content, cluster());
    if (!response)
        return "no valid response";
    QByteArrayList texts;
    for (const RecordPointer &each : response->records)
        texts << each->pathText().toByteArray() + '[' + each->fields().toByteArray() + ']';
    std::ranges::sort(texts);
    return texts.join(' ');
}

/// Returns the type and the path of the next event.
QByteArray nextEvent(EventClient &events)
{
    const StreamEvent event = events.next().value_or(StreamEvent());
    return event.type + ' ' + QJsonDocument::fromJson(event.data)["path"_L1].toString().toLatin1();
}

QByteArray format1Warning(quint16 port)
{
    return "The node at 127.0.0.1:" + QByteArray::number(port) + " speaks wire format 1";
}

} // namespace

/// Tests real nodes with mocks of other versions.
class TestFuturePeer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void unknownKindsAndFieldsAreStoredAndPassedOn()
    {
        NodeProcess first;
        NodeProcess second;
        QVERIFY(first.start(clusterOptions()));
        QVERIFY(second.start(clusterOptions({&first})));
        FuturePeer peer;
        QVERIFY(
            peer.send(first, {application("/app/a/future", "s"), application("/app/a", "f"), application("/locks/a")}));
        const QByteArray all = "/app/a/future[s] /app/a[f] /locks/a[]";
        QTRY_COMPARE(recordsOf(second), all);
        QCOMPARE(recordsOf(second, WireFormat::V2), "/app/a[]");
        QTRY_COMPARE(RestClient(second.port()).get("/readyz").status, 200); // Pushes alone are only a part of the data.

        first.kill();
        second.kill();
        QVERIFY(second.start(clusterOptions()));
        NodeProcess third;
        QVERIFY(third.start(clusterOptions({&second})));
        QTRY_COMPARE(recordsOf(third), all);
    }

    void clientsDoNotSeeUnknownKinds()
    {
        NodeProcess node;
        QVERIFY(node.start());
        EventClient events(node.port());
        FuturePeer peer;
        for (quint64 version = 0; version < 2; ++version) {
            std::vector<RecordPointer> records;
            for (const char *path : {"/app/a/hidden", "/srv/a/h/hidden", "/app/a/web-hooks/h/hidden", "/hidden/a"})
                records.push_back(application(path, {}, {now().ticks + version}));
            records.push_back(application("/app/a", {}, {now().ticks + version}));
            QVERIFY(peer.send(node, records));
            QVERIFY(nextEvent(events).endsWith(" /app/a"));
        }
        QVERIFY(recordsOf(node).contains("/hidden/a"));
        RestClient client(node.port());
        for (const char *target : {"/app", "/srv", "/web-hooks", "/export", "/history", "/search?q=config"}) {
            const RawResponse response = client.get(target);
            QVERIFY2(response.status == 200 && !response.body.contains("hidden"), target + response.body);
        }
        QCOMPARE(client.get("/app/a/hidden").status, 404);
        QCOMPARE(client.remove("/hidden/a").status, 404);
        QCOMPARE(client.get("/search?q=config&after=/hidden/a").status, 400);
    }

    void fieldsComeBackWithoutASecondEventOrNotification()
    {
        HookReceiver receiver;
        QVERIFY(receiver.start());
        NodeProcess node;
        QVERIFY(node.start());
        RestClient client(node.port());
        QCOMPARE(client.put("/app/a/web-hooks/h", hookBody("h", receiver.url("/ok?a"))).status, 201);
        QCOMPARE(client.put("/app/z/web-hooks/h", hookBody("h", receiver.url("/ok?z"))).status, 201);
        // The thread of web-hooks responds. If it saw a hook after its application, it could notify twice.
        QCOMPARE(client.get("/web-hooks").status, 200);
        EventClient events(node.port());
        FuturePeer peer;
        const HybridTime time = now();
        QVERIFY(peer.send(node, {application("/app/a", {}, time)}));
        QCOMPARE(nextEvent(events), "created /app/a");
        QVERIFY(receiver.waitFor(1));
        const QByteArray tag = client.get("/app/a").field("ETag");

        QVERIFY(peer.send(node, {application("/app/a", "f", time), application("/app/a/future")}));
        QTRY_VERIFY(recordsOf(node).contains("/app/a[f]"));
        QVERIFY(peer.send(node, {application("/app/z")}));
        QCOMPARE(nextEvent(events), "created /app/z");
        QVERIFY(receiver.waitFor(2));
        QCOMPARE(receiver.received().size(), size_t(2));
        QCOMPARE(receiver.received().back().target, "/ok?z");
        QCOMPARE(client.get("/app/a").field("ETag"), tag);
    }

    void aSchemaOfALaterReleaseLetsNoWritePassAndNotifiesNoWebHook()
    {
        HookReceiver receiver;
        QVERIFY(receiver.start());
        NodeProcess node;
        QVERIFY(node.start());
        RestClient client(node.port());
        QCOMPARE(client.put("/app/a/web-hooks/h", hookBody("h", receiver.url("/ok?a"))).status, 201);
        QCOMPARE(client.put("/app/z/web-hooks/h", hookBody("h", receiver.url("/ok?z"))).status, 201);
        QCOMPARE(client.get("/web-hooks").status, 200);
        FuturePeer peer;
        QVERIFY(peer.send(node, {record("/app/a/schema", "\"$schema\": \"https://json-schema.org/v2\",")}));
        QTRY_COMPARE(client.get("/app/a/schema").status, 200);

        const RawResponse refusal = client.put("/app/a", applicationBody("a"));
        QCOMPARE(problemType(refusal), "unusable-schema");
        QVERIFY2(refusal.body.contains("supported draft"), refusal.body);
        QCOMPARE(client.put("/app/z", applicationBody("z")).status, 201);
        QVERIFY(receiver.waitFor(1));
        QCOMPARE(receiver.received().front().target, "/ok?z");
    }

    void aHostWhoseFieldsCameBackStillExpires()
    {
        NodeProcess node;
        QVERIFY(node.start({u"--cut-off-hold"_s, u"0"_s})); // The peer responds to nothing.
        EventClient events(node.port());
        FuturePeer peer;
        const HybridTime time = now();
        const QByteArray members = "\"endpoints\": {},\n  \"ttl\": 1,";
        QVERIFY(peer.send(node, {record("/srv/a/h", members, {}, time), record("/srv/a/h", members, "f", time)}));
        QCOMPARE(nextEvent(events), "created /srv/a/h");
        QCOMPARE(nextEvent(events), "expired /srv/a/h");
        QCOMPARE(recordsOf(node), "/srv/a/h[f]");
    }

    void aTokenIsNotValidOnceItHasAnUnknownRestriction()
    {
        const QByteArray key = ClusterKeys::newLine();
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"key"_s));
        QVERIFY(file.open(QFile::WriteOnly, QFile::ReadOwner | QFile::WriteOwner) && file.write(key) == key.size());
        file.close();
        NodeProcess node;
        QVERIFY(node.start({u"--cluster-key-file"_s, file.fileName()}));
        FuturePeer peer(*ClusterKeys::parse(key));
        const auto status
            = [&] { return RestClient(node.port()).get("/app", "Authorization: Bearer secret\r\n").status; };
        const QByteArray members
            = R"("_sha256": )" + jsonString(hashOf("secret").toHex()) + ",\n  " + R"("allow": {"/": "read"},)";
        const HybridTime time = now();
        QVERIFY(peer.send(node, {record("/tokens/t", members, "f", time)}));
        QTRY_COMPARE(status(), 200);
        QVERIFY(peer.send(node, {record("/tokens/t", members + R"("from": "10.0.0.1",)", {}, {time.ticks + 1})}));
        QTRY_COMPARE(status(), 401);
        QTRY_VERIFY2(node.log().contains("The token t has a restriction"), node.log());
    }

    void aNodeInOpenModeRefusesUnknownKindsBelowTokens()
    {
        NodeProcess node;
        QVERIFY(node.start());
        FuturePeer peer;
        QVERIFY(peer.send(node, {application("/tokens/a/b"), application("/app/a")}));
        QTRY_COMPARE(recordsOf(node), "/app/a[]");
    }

    void aSenderOfFormat1IsLoggedOnce()
    {
        NodeProcess node;
        QVERIFY(node.start());
        QUdpSocket first;
        QUdpSocket second;
        for (QUdpSocket *socket : {&first, &second}) {
            QVERIFY(socket->bind(QHostAddress::LocalHost, 0));
            for (int i = 0; i < 3; ++i)
                socket->writeDatagram("NS\x01\x01" + QByteArray(40, '\1'), QHostAddress::LocalHost, node.port());
        }
        QTRY_VERIFY2(node.log().contains(format1Warning(second.localPort())), node.log());
        QCOMPARE(node.log().count(format1Warning(first.localPort())), 1);
    }

    void aSilentSeedOfFormat1IsLogged()
    {
        QTcpServer seed;
        QVERIFY(seed.listen(QHostAddress::LocalHost));
        NodeProcess node;
        QVERIFY(node.start({u"--seed"_s, u"127.0.0.1:%1"_s.arg(seed.serverPort())}));
        QVERIFY(seed.waitForNewConnection(testPatienceMs));
        QTcpSocket *connection = seed.nextPendingConnection();
        QTRY_VERIFY(connection->canReadLine());
        QCOMPARE(connection->readLine(), "POST /cluster/catch-up HTTP/1.1\r\n");
        const QByteArray body = R"({"status": 400, "type": "urn:nesoi:problem:bad-catch-up"})";
        connection->write("HTTP/1.1 400 Bad Request\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n\r\n"
                          + body);
        QTRY_VERIFY2(node.log().contains(format1Warning(seed.serverPort())), node.log());
    }
};

QTEST_GUILESS_MAIN(TestFuturePeer)

} // namespace tst_futurepeer

#include "tst_futurepeer.moc"
