// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnszone.h"
#include "resource/serviceendpoint.h"

#include <QRandomGenerator>
#include <QSet>
#include <QTest>
#include <QtEndian>

#include <utility>

namespace tst_dnszone
{

using namespace nesoi;
using namespace Qt::StringLiterals;
using dns::Code;
using dns::Type;

namespace
{

constexpr QByteArrayView edns("\0\0\x29\x10\0\0\0\0\0\0\0", 11); ///< Up to 4096 bytes.

QByteArray questionFor(const QByteArray &name, Type type, QByteArrayView more = {})
{
    QByteArray message("\x12\x34\x01\0\0\1\0\0\0\0\0", 11);
    message.append(more.isEmpty() ? '\0' : '\1');
    message.append(*encodeDnsName(name));
    message.append('\0').append(char(type)).append('\0').append('\1');
    return message.append(more);
}

int answersIn(const QByteArray &message)
{
    return qFromBigEndian<quint16>(message.data() + 6);
}

bool isTruncated(const QByteArray &message)
{
    return (message[2] & 0x02) != 0;
}

bool hasAuthority(const QByteArray &message)
{
    return (message[2] & 0x04) != 0;
}

Code codeOf(const QByteArray &message)
{
    return Code(message[3] & 0x0f);
}

QByteArray hostWith(const QByteArray &endpoint)
{
    return "{\n  \"endpoints\": {\n    \"http\": \"" + endpoint + "\"\n  },\n  \"name\": \"h\"\n}\n";
}

} // namespace

/// Tests the limits of responses, malformed questions, and rare names. tests/recipes asks with real programs.
class TestDnsZone : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void responsesAreTruncatedOverUdpOnly()
    {
        setHosts(100);
        const QByteArray question = questionFor(name, Type::Srv);
        QVERIFY(isTruncated(respond(question)));
        QCOMPARE(answersIn(respond(question)), 9);
        QVERIFY(isTruncated(respond(questionFor(name, Type::Srv, edns))));
        QCOMPARE(answersIn(respond(questionFor(name, Type::Srv, edns))), 24);
        const QByteArray complete = respond(question, DnsZone::Transport::Tcp);
        QVERIFY(!isTruncated(complete));
        QCOMPARE(answersIn(complete), 100);
    }

    void missingAddressesOfTargetsAreNoTruncation()
    {
        setHosts(9);
        const QByteArray response = respond(questionFor(name, Type::Srv));
        QVERIFY(!isTruncated(response));
        QCOMPARE(answersIn(response), 9);
        QVERIFY(response.size() <= dns::maxPlainUdp);
    }

    void ofVeryManyHostsSomeAreAnswered()
    {
        setHosts(5000);
        const QByteArray response = respond(questionFor(name, Type::Srv), DnsZone::Transport::Tcp);
        QVERIFY(!isTruncated(response));
        QVERIFY(answersIn(response) > 1300);
        QVERIFY(response.size() <= dns::maxTcp);
    }

    void aLargeServiceIsReadInStepsAndOnlyOnce()
    {
        setHosts(2000);
        put("/srv/small/h", "10.0.0.1:1");
        QVERIFY(!m_zone.respond(questionFor(name, Type::Srv), DnsZone::Transport::Udp, QHostAddress::LocalHost));
        QCOMPARE(answersIn(ask("small.srv", Type::A)), 1);
        QCOMPARE(m_calls, 1);
        QVERIFY(isTruncated(ask("shop.srv", Type::A)));
        QVERIFY(m_calls > 20);

        const QByteArray all = questionFor("shop.srv.nesoi.internal", Type::A);
        put("/srv/shop/new", "10.9.9.9:1");
        m_zone.dropUnused();
        QCOMPARE(answersIn(respond(all, DnsZone::Transport::Tcp)), 2001);
        QCOMPARE(m_calls, 1);
        m_zone.dropUnused();
        m_zone.dropUnused();
        QCOMPARE(answersIn(respond(all, DnsZone::Transport::Tcp)), 2001);
        QVERIFY(m_calls > 20);
    }

    void truncatedResponsesHaveEachHostInTurn()
    {
        setHosts(100);
        QSet<QByteArray> addresses;
        for (int i = 0; i < 5000 && addresses.size() < 100; ++i)
            addresses.insert(ask("shop.srv", Type::A).last(4));
        QCOMPARE(addresses.size(), 100);
    }

    /// In the longer rounds, the ServiceIndex forgets the first changes.
    void recordsFollowRandomChanges()
    {
        setHosts(0);
        QRandomGenerator random(1);
        QHash<QByteArray, int> hosts;
        for (int round = 0; round < 300; ++round) {
            for (int left = random.bounded(round % 10 == 0 ? 200 : 5); left > 0; --left) {
                const QByteArray path = "/srv/shop/h" + QByteArray::number(random.bounded(12));
                if (random.bounded(2) == 0) {
                    hosts[path] = random.bounded(8);
                    put(path, "10.0.0." + QByteArray::number(hosts[path]) + ":1");
                } else {
                    hosts.remove(path);
                    remove(path);
                }
            }
            const QSet<int> expected(hosts.cbegin(), hosts.cend());
            for (const char *below : {"shop.srv", "shop.service"}) {
                const QByteArray response = ask(below, Type::A);
                QCOMPARE(answersIn(response), expected.size());
                for (const int last : expected)
                    QVERIFY(response.contains("\0\4\x0a\0\0"_ba + char(last)));
            }
        }
    }

    void publicClientsMustUseTcp()
    {
        setHosts(1);
        for (const QByteArray &question : {questionFor(name, Type::Srv), questionFor(name, Type::Srv, edns)}) {
            const QByteArray response = respond(question, DnsZone::Transport::PublicUdp);
            QVERIFY(isTruncated(response));
            QVERIFY(response.size() <= question.size());
        }
    }

    void malformedMessagesAreRefused()
    {
        const QByteArray question = questionFor(name, Type::A, edns);
        QVERIFY(respond({}).isEmpty());
        QByteArray response = question;
        response[2] = char(0x80);
        QVERIFY(respond(response).isEmpty()); // Two servers must not answer each other.
        for (qsizetype size = dns::headSize; size < question.size(); ++size)
            QCOMPARE(codeOf(respond(question.first(size))), Code::FormatError);
    }

    void otherRequestsAreRefusedWithoutAuthority()
    {
        QByteArray update = questionFor(name, Type::Soa, edns);
        update[2] = 0x28;
        QByteArray chaos = questionFor(name, Type::A);
        chaos.back() = 3;
        const std::pair<QByteArray, Code> cases[] = {{update, Code::NotImplemented},
                                                     {questionFor("nesoi.internal", Type(252)), Code::NotImplemented},
                                                     {chaos, Code::Refused},
                                                     {questionFor("internal", Type::A), Code::Refused},
                                                     {questionFor("example.com", Type::A, edns), Code::Refused}};
        for (const auto &[question, code] : cases) {
            const QByteArray response = respond(question);
            QCOMPARE(codeOf(response), code);
            QVERIFY(!hasAuthority(response));
            QCOMPARE(response.size(), question.size()); // It has the question, and EDNS if the client knows it.
        }
    }

    void anyClassIsAnsweredWithoutAuthority()
    {
        QByteArray question = questionFor("nesoi.internal", Type::Any);
        QVERIFY(hasAuthority(respond(question)));
        question.back() = char(255);
        QCOMPARE(answersIn(respond(question)), 2);
        QVERIFY(!hasAuthority(respond(question)));
    }

    void ednsIsChecked()
    {
        const auto with = [this](const QByteArray &records, char count) {
            QByteArray question = questionFor("nesoi.internal", Type::Soa, records);
            question[11] = count;
            return respond(question);
        };
        const QByteArray plain = edns.toByteArray();
        const QByteArray ownEdns = "\0\0\x29\x04\xd0\0\0\0\0\0\0"_ba;
        const QByteArray afterAnotherRecord = with("\xc0\x0c\0\x10\0\1\0\0\0\0\0\1\0"_ba + plain, 2);
        QCOMPARE(answersIn(afterAnotherRecord), 1);
        QVERIFY(afterAnotherRecord.endsWith(ownEdns));
        const QByteArray withCutOption = plain.chopped(1) + "\4\0\x0a\0\x08"_ba;
        for (const QByteArray &response : {with(plain + plain, 2), with("\1a" + plain, 1), with(withCutOption, 1)}) {
            QCOMPARE(codeOf(response), Code::FormatError);
            QVERIFY(response.endsWith(ownEdns));
        }
    }

    void lowerCaseWinsAmongServices()
    {
        put("/srv/CART/h", "10.0.0.1:1");
        put("/srv/cart/h", "10.0.0.2:1");
        put("/srv/Cart/h", "10.0.0.3:1");
        for (const auto &[path, last] :
             {std::pair("/srv/cart/h", '\2'), {"/srv/Cart/h", '\3'}, {"/srv/CART/h", '\1'}}) {
            const QByteArray response = ask("CART.srv", Type::A);
            QCOMPARE(answersIn(response), 1);
            QCOMPARE(response.back(), last);
            remove(path);
        }
        QCOMPARE(codeOf(ask("cart.srv", Type::A)), Code::NoSuchName);
    }

    void aNameExistsAsLongAsOneBelowIt()
    {
        put("/srv/a.EU/h", "10.0.0.1:1");
        put("/srv/a.EU/i", "10.0.0.1:1");
        put("/srv/b-eu/h", "10.0.0.1:1");
        remove("/srv/a.EU/h");
        QCOMPARE(codeOf(ask("eu.srv", Type::A)), Code::NoError);
        QCOMPARE(codeOf(ask("eu.master", Type::A)), Code::NoError);
        QCOMPARE(codeOf(ask("_tcp.eu.srv", Type::A)), Code::NoSuchName);
        QByteArray oneLabel = questionFor("a-eu.srv.nesoi.internal", Type::A);
        QCOMPARE(codeOf(respond(oneLabel.replace('-', '.'))), Code::NoSuchName);
        remove("/srv/a.EU/i");
        QCOMPARE(codeOf(ask("eu.srv", Type::A)), Code::NoSuchName);
    }

    void aServiceMayLookLikeAnEndpoint()
    {
        put("/srv/odd/h", "10.0.0.1:1");
        put("/srv/_http._udp.odd/h", "10.0.0.2:1");
        QCOMPARE(answersIn(ask("_http._udp.odd.srv", Type::A)), 1);
        QCOMPARE(answersIn(ask("_http._udp.odd.srv", Type::Any)), 2);
        put("/srv/_http._udp.odd/h", "odd.example:1");
        QCOMPARE(answersIn(ask("_http._udp.odd.srv", Type::Cname)), 0);
        QCOMPARE(answersIn(ask("_http._udp.odd.srv", Type::Srv)), 1);
    }

    void aCnameStandsAlone()
    {
        put("/srv/db/a", "db.example:1");
        put("/srv/db/b", "DB.example.:2");
        for (const Type type : {Type::A, Type::Srv, Type::Cname, Type::Any}) {
            QCOMPARE(answersIn(ask("db.srv", type)), 1);
            QVERIFY(ask("db.srv", type).endsWith(*encodeDnsName("db.example")));
        }
        put("/srv/db/b", "other.example:2");
        QCOMPARE(answersIn(ask("db.srv", Type::Any)), 0);
        put("/srv/db/b", "10.0.0.1:2");
        QCOMPARE(answersIn(ask("db.srv", Type::Cname)), 0);
        QCOMPARE(answersIn(ask("db.srv", Type::Any)), 1);
    }

    void aliasesAreFollowedButNotIntoALoop()
    {
        put("/srv/one/h", "two.srv.nesoi.internal:1");
        put("/srv/two/h", "three.srv.nesoi.internal:1");
        QCOMPARE(codeOf(ask("one.srv", Type::A)), Code::NoSuchName);
        QCOMPARE(answersIn(ask("one.srv", Type::A)), 2);
        QCOMPARE(codeOf(ask("one.srv", Type::Cname)), Code::NoError);
        QCOMPARE(answersIn(ask("one.srv", Type::Cname)), 1);
        put("/srv/three/h", "10.0.0.1:1");
        QCOMPARE(answersIn(ask("one.srv", Type::A)), 3);
        put("/srv/three/h", "two.srv.nesoi.internal:1");
        for (const Type type : {Type::A, Type::Cname}) {
            QCOMPARE(codeOf(ask("one.srv", type)), Code::NoError);
            QCOMPARE(answersIn(ask("one.srv", type)), 0);
        }
    }

    void endpointsAreParsed_data()
    {
        QTest::addColumn<QString>("expected"); // Scheme, host, port, path and query.
        QTest::newRow("HTTP://Web.example/A?B#c") << "http web.example 80 /A ?B";
        QTest::newRow("https://u:p;q@[FD00::7]") << "https fd00::7 443  ";
        QTest::newRow("http://[fe80::1%25eth0]:81/") << "http fe80::1%25eth0 81 / ";
        QTest::newRow("web:81/a b?to=http://other") << " web 81 /a%20b ?to=http://other";
        QTest::newRow("jdbc:postgresql://db:5432/shop") << "jdbc:postgresql db 5432 /shop ";
        QTest::newRow("jdbc:sqlserver://db:1433;user=a@b") << "jdbc:sqlserver db 1433  ";
        QTest::newRow("jdbc:oracle:thin:@//db:1521/shop") << "jdbc:oracle:thin db 1521 /shop ";
        QTest::newRow("r2dbc:mysql://db/shop") << "r2dbc:mysql db 0 /shop ";
        QTest::newRow("10.0.0.7:") << " 10.0.0.7 0  ";
        for (const char *other :
             {"8080", ":8080", "/run/shop", "unix:/run/shop", "unix:///run/shop", "two words", "mongodb://a:1,b:2/",
              "http://a:65536/", "http://a:1; server b:2", "mailto:a@b.example"})
            QTest::newRow(other) << "";
    }

    void endpointsAreParsed()
    {
        QFETCH(QString, expected);
        QByteArrayList parts;
        visitEndpoints(hostWith(QTest::currentDataTag()), [&parts](const ServiceEndpoint &one) {
            parts << one.scheme << one.host << QByteArray::number(one.port) << one.path << one.query;
        });
        QCOMPARE(QString::fromUtf8(parts.join(' ')), expected);
    }

private:
    static constexpr auto name = "_http._tcp.shop.srv.nesoi.internal";

    QByteArray respond(const QByteArray &message, DnsZone::Transport transport = DnsZone::Transport::Udp)
    {
        for (m_calls = 1;; ++m_calls) {
            if (const auto response = m_zone.respond(message, transport, QHostAddress::LocalHost))
                return *response;
        }
    }

    QByteArray ask(const QByteArray &below, Type type) { return respond(questionFor(below + ".nesoi.internal", type)); }

    void apply(const QByteArray &path, Record::Kind kind, const QByteArray &body)
    {
        const RecordPointer record(Record::create(*ResourcePath::fromRecordText(path),
                                                  HybridTime::fromMicroseconds(++m_time), NodeId{1}, kind, body));
        m_index.committed({.changes = {m_store.apply(record)}});
    }

    void put(const QByteArray &path, const QByteArray &endpoint)
    {
        apply(path, Record::Kind::Value, hostWith(endpoint));
    }
    void remove(const QByteArray &path) { apply(path, Record::Kind::Tombstone, {}); }

    /// Makes these the only hosts of the service "shop".
    void setHosts(int count)
    {
        for (const RecordPointer &host : m_store.members(*ResourcePath::services().member("shop"), {}).records)
            remove(host->pathText().toByteArray());
        for (int i = 0; i < count; ++i)
            put("/srv/shop/h" + QByteArray::number(i),
                "http://10.0." + QByteArray::number(i / 250) + '.' + QByteArray::number(i % 250));
    }

    qint64 m_time = 0;
    int m_calls = 0; ///< How many the last response has needed.
    Store m_store;
    Liveness m_liveness{
        m_store, {.cluster = [] { return 0; }, .steady = [] { return 0; }, .upSince = [] { return 0; }}, {}, 0};
    ServiceIndex m_index{m_store, m_liveness};
    DnsZone m_zone{m_store, m_index, "nesoi.internal"};
};

QTEST_GUILESS_MAIN(TestDnsZone)

} // namespace tst_dnszone

#include "tst_dnszone.moc"
