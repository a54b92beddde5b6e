// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnszone.h"

#include <QTest>
#include <QtEndian>

namespace tst_dnszone
{

using namespace nesoi;

namespace
{

constexpr QByteArrayView edns("\0\0\x29\x10\0\0\0\0\0\0\0", 11); ///< Up to 4096 bytes.

QByteArray questionFor(const QByteArray &name, dns::Type type, QByteArrayView more = {})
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

int codeOf(const QByteArray &message)
{
    return message[3] & 0x0f;
}

} // namespace

/// Tests the limits of responses and malformed questions. tests/discovery asks with real programs.
class TestDnsZone : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void responsesAreTruncatedOverUdpOnly()
    {
        addHosts(100);
        const QByteArray question = questionFor(name, dns::Type::Srv);
        for (const QByteArray &one : {question, questionFor(name, dns::Type::Srv, edns)}) {
            const QByteArray response = m_zone.respond(one, DnsZone::Transport::Udp);
            QVERIFY(isTruncated(response));
            QCOMPARE(answersIn(response), 0);
        }
        const QByteArray complete = m_zone.respond(question, DnsZone::Transport::Tcp);
        QVERIFY(!isTruncated(complete));
        QCOMPARE(answersIn(complete), 100);
    }

    void ofVeryManyHostsSomeAreAnswered()
    {
        addHosts(5000);
        const QByteArray response = m_zone.respond(questionFor(name, dns::Type::Srv), DnsZone::Transport::Tcp);
        QVERIFY(!isTruncated(response));
        QVERIFY(answersIn(response) > 1000);
        QVERIFY(response.size() <= dns::maxTcp);
    }

    void publicClientsMustUseTcp()
    {
        addHosts(1);
        for (const QByteArray &question :
             {questionFor(name, dns::Type::Srv), questionFor(name, dns::Type::Srv, edns)}) {
            const QByteArray response = m_zone.respond(question, DnsZone::Transport::PublicUdp);
            QVERIFY(isTruncated(response));
            QVERIFY(response.size() <= question.size());
        }
    }

    void malformedMessagesAreRefused()
    {
        const QByteArray question = questionFor(name, dns::Type::A);
        const auto respond
            = [this](const QByteArray &message) { return m_zone.respond(message, DnsZone::Transport::Udp); };
        QVERIFY(respond({}).isEmpty());
        QByteArray response = question;
        response[2] = char(0x80);
        QVERIFY(respond(response).isEmpty()); // Two servers must not answer each other.
        for (qsizetype size = dns::headSize; size < question.size(); ++size)
            QCOMPARE(codeOf(respond(question.first(size))), int(dns::Code::FormatError));
        QByteArray update = question;
        update[2] = 0x28;
        QCOMPARE(codeOf(respond(update)), int(dns::Code::NotImplemented));
        QCOMPARE(codeOf(respond(questionFor("example.com", dns::Type::A))), int(dns::Code::Refused));
    }

private:
    static constexpr auto name = "_http._tcp.shop.srv.nesoi.internal";

    void addHosts(int count)
    {
        for (int i = 0; i < count; ++i) {
            const QByteArray address = "10.0." + QByteArray::number(i / 250) + '.' + QByteArray::number(i % 250);
            m_store.apply(RecordPointer(Record::create(
                *ResourcePath::fromRecordText("/srv/shop/h" + QByteArray::number(i)),
                HybridTime::fromMicroseconds(++m_time), NodeId{1}, Record::Kind::Value,
                "{\n  \"endpoints\": {\n    \"http\": \"http://" + address + "/\"\n  },\n  \"name\": \"h\"\n}\n")));
        }
    }

    qint64 m_time = 0;
    Store m_store;
    Liveness m_liveness{
        m_store, {.cluster = [] { return 0; }, .steady = [] { return 0; }, .upSince = [] { return 0; }}, {}, 0};
    DnsZone m_zone{m_store, m_liveness, "nesoi.internal"};
};

QTEST_GUILESS_MAIN(TestDnsZone)

} // namespace tst_dnszone

#include "tst_dnszone.moc"
