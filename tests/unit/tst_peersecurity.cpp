// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/peersecurity.h"

#include <QTest>

#include <optional>
#include <vector>

namespace tst_peersecurity
{

using namespace nesoi;
using namespace Qt::StringLiterals;

using Error = EnvelopeError;

class TestPeerSecurity : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void deliversMessages_data();
    void deliversMessages();
    void nothingReadableIsSentWithAKey();
    void nodesWithDifferentKeysRefuseEachOther_data();
    void nodesWithDifferentKeysRefuseEachOther();
    void alteredAndCutMessagesAreRefused_data();
    void alteredAndCutMessagesAreRefused();
    void aTicketIsValidForOneAddress();
    void aTicketIsValidForTwoHoursAtMost();
    void aTicketIsNotValidAfterARestart();
    void aRefusalIsNotLongerThanTheMessage();
    void aMessageIsRepeatedOnce();
    void aNodeThatAnswersFromAnotherAddressIsReached();

    void keysAreRotatedInAnyOrder();
    void aRefusalLeadsToACommonKey();
    void membersWithAnOldFirstKeyAreNamed();

    void aRequestIsRepeatedWithTheNewTicket_data();
    void aRequestIsRepeatedWithTheNewTicket();
    void aResponseToAnotherRequestIsRefused();
    void aRecordedRequestFromAnotherAddressIsRefused();
};

namespace
{

const QByteArray content("a message that is longer than its refusal");

ClusterKeys keysOf(const QByteArray &text)
{
    auto keys = ClusterKeys::parse(text);
    return keys ? *std::move(keys) : ClusterKeys();
}

const QByteArray oldKey = ClusterKeys::newLine();
const QByteArray newKey = ClusterKeys::newLine();

NetworkAddress addressOf(int host)
{
    return *NetworkAddress::fromText("10.0.0." + QByteArray::number(host) + ":6553");
}

struct Node {
    explicit Node(int host, const QByteArray &keys = {})
        : address(addressOf(host))
        , security(keysOf(keys), [this](const NetworkAddress &, Error error) { errors.push_back(error); })
    {
    }

    NetworkAddress address;
    std::vector<Error> errors;
    PeerSecurity security;
    QByteArrayList received;
};

/// Sends a message, and all that follows. Returns how many datagrams were sent.
int send(Node &from, Node &to, MonotonicMs now = 0)
{
    std::optional<OutgoingDatagram> next = from.security.seal({to.address, content}, now);
    int count = 0;
    for (; next; ++count) {
        Node &sender = count % 2 == 0 ? from : to;
        Node &receiver = count % 2 == 0 ? to : from;
        const auto opened = receiver.security.open(sender.address, next->bytes, now);
        if (!opened.content.isEmpty())
            receiver.received.append(opened.content);
        next = opened.toSend;
    }
    return count;
}

/// Returns a datagram with a valid ticket.
QByteArray validDatagram(Node &from, Node &to, MonotonicMs now = 0)
{
    send(from, to, now);
    return from.security.seal({to.address, content}, now).bytes;
}

void addModes()
{
    QTest::addColumn<QByteArray>("keys");
    QTest::newRow("open") << QByteArray();
    QTest::newRow("with a key") << oldKey;
}

} // namespace

void TestPeerSecurity::deliversMessages_data()
{
    addModes();
}

/// Only the first message needs a refusal and a repetition.
void TestPeerSecurity::deliversMessages()
{
    QFETCH(const QByteArray, keys);
    Node a(1, keys);
    Node b(2, keys);
    QCOMPARE(send(a, b), 3);
    QCOMPARE(send(a, b), 1);
    QCOMPARE(b.received, QByteArrayList({content, content}));
    QCOMPARE(send(b, a), 3);
    QCOMPARE(a.received, QByteArrayList({content}));
}

void TestPeerSecurity::nothingReadableIsSentWithAKey()
{
    Node a(1, oldKey);
    Node b(2, oldKey);
    const QByteArray first = validDatagram(a, b);
    const QByteArray second = validDatagram(a, b);
    QVERIFY(!first.contains(content.first(4)));
    QVERIFY(first.sliced(27) != second.sliced(27));
    QCOMPARE(first.size(), content.size() + Envelope::maxOverhead);
}

void TestPeerSecurity::nodesWithDifferentKeysRefuseEachOther_data()
{
    QTest::addColumn<QByteArray>("keys");
    QTest::addColumn<QByteArray>("others");
    QTest::addColumn<Error>("error");
    QTest::addColumn<Error>("errorOfSender");
    QTest::newRow("different") << oldKey << newKey << Error::Undecipherable << Error::Undecipherable;
    QTest::newRow("only the sender has one") << oldKey << QByteArray() << Error::Encrypted << Error::NotEncrypted;
    QTest::newRow("only the receiver has one") << QByteArray() << newKey << Error::NotEncrypted << Error::Encrypted;
}

/// The sender learns why from the refusal.
void TestPeerSecurity::nodesWithDifferentKeysRefuseEachOther()
{
    QFETCH(const QByteArray, keys);
    QFETCH(const QByteArray, others);
    QFETCH(const Error, error);
    QFETCH(const Error, errorOfSender);
    Node a(1, keys);
    Node b(2, others);
    QCOMPARE(send(a, b), 2);
    QVERIFY(b.received.isEmpty());
    QCOMPARE(b.errors, std::vector{error});
    QCOMPARE(a.errors, std::vector{errorOfSender});
    const auto request = b.security.openRequest(a.address, a.security.sealRequest(b.address, content, 0).body, 0);
    QCOMPARE(request.error, std::optional(error));
    QVERIFY(request.content.isEmpty());
}

void TestPeerSecurity::alteredAndCutMessagesAreRefused_data()
{
    addModes();
}

/// Open nodes can only notice changes of the first bytes and of the ticket.
void TestPeerSecurity::alteredAndCutMessagesAreRefused()
{
    QFETCH(const QByteArray, keys);
    Node a(1, keys);
    Node b(2, keys);
    const QByteArray good = validDatagram(a, b);
    const auto isAccepted
        = [&](QByteArrayView datagram) { return !b.security.open(a.address, datagram, 0).content.isEmpty(); };
    QVERIFY(isAccepted(good));
    const qsizetype length = keys.isEmpty() ? 39 : good.size();
    for (qsizetype i = 0; i < length; ++i) {
        QVERIFY(!isAccepted(good.first(i)));
        const bool isChecked = !keys.isEmpty() || i < 3 || (i >= 27 && i < 35);
        for (int bit = 0; bit < 8 && isChecked; ++bit) {
            QByteArray altered = good;
            altered[i] = char(altered[i] ^ (1 << bit));
            QVERIFY2(!isAccepted(altered), qPrintable(u"byte %1, bit %2"_s.arg(i).arg(bit)));
        }
    }
}

void TestPeerSecurity::aTicketIsValidForOneAddress()
{
    Node a(1);
    Node b(2);
    const QByteArray recorded = validDatagram(a, b);
    QVERIFY(b.security.open(addressOf(3), recorded, 0).content.isEmpty());
    QVERIFY(!b.security.open(a.address, recorded, 0).content.isEmpty());
}

void TestPeerSecurity::aTicketIsValidForTwoHoursAtMost()
{
    constexpr MonotonicMs hour = 3600 * 1000;
    Node a(1, oldKey);
    Node b(2, oldKey);
    const QByteArray recorded = validDatagram(a, b, hour / 2);
    QVERIFY(!b.security.open(a.address, recorded, 2 * hour - 1).content.isEmpty());
    QVERIFY(b.security.open(a.address, recorded, 2 * hour).content.isEmpty());
    send(a, b, 2 * hour);
    QCOMPARE(b.received.size(), 2);
}

void TestPeerSecurity::aTicketIsNotValidAfterARestart()
{
    Node a(1, oldKey);
    Node b(2, oldKey);
    const QByteArray recorded = validDatagram(a, b);
    Node restarted(2, oldKey);
    QVERIFY(restarted.security.open(a.address, recorded, 0).content.isEmpty());
    QCOMPARE(send(a, restarted), 3);
    QCOMPARE(restarted.received, QByteArrayList({content}));
}

void TestPeerSecurity::aRefusalIsNotLongerThanTheMessage()
{
    for (const QByteArray &keys : {QByteArray(), oldKey, newKey}) {
        Node b(2, oldKey);
        for (qsizetype size = 0; size < 60; ++size) {
            Node a(1, keys);
            const OutgoingDatagram message = a.security.seal({b.address, QByteArray(size, 'x')}, 0);
            const auto opened = b.security.open(a.address, message.bytes, 0);
            QVERIFY(opened.content.isEmpty());
            QVERIFY(!opened.toSend || opened.toSend->bytes.size() <= message.bytes.size());
            QVERIFY(opened.toSend || size < 40);
        }
    }
}

void TestPeerSecurity::aMessageIsRepeatedOnce()
{
    Node a(1);
    Node b(2);
    const OutgoingDatagram message = a.security.seal({b.address, content}, 0);
    const OutgoingDatagram refusal = b.security.open(a.address, message.bytes, 0).toSend.value();
    QVERIFY(a.security.open(b.address, refusal.bytes, 0).toSend);
    QVERIFY(!a.security.open(b.address, refusal.bytes, 0).toSend);
}

/// For example because of network address translation.
void TestPeerSecurity::aNodeThatAnswersFromAnotherAddressIsReached()
{
    Node a(1, oldKey);
    Node b(2, oldKey);
    const OutgoingDatagram message = a.security.seal({addressOf(9), content}, 0);
    const OutgoingDatagram refusal = b.security.open(a.address, message.bytes, 0).toSend.value();
    const OutgoingDatagram repeated = a.security.open(b.address, refusal.bytes, 0).toSend.value();
    QCOMPARE(repeated.to, addressOf(9));
    QCOMPARE(b.security.open(a.address, repeated.bytes, 0).content, content);
}

/// Nodes with any two neighbouring steps of a rotation reach each other, whichever talks first.
void TestPeerSecurity::keysAreRotatedInAnyOrder()
{
    const QByteArray nextKey = ClusterKeys::newLine();
    const QByteArrayList steps{oldKey, newKey + oldKey, newKey, nextKey + newKey};
    for (qsizetype i = 0; i < steps.size(); ++i) {
        for (qsizetype j = std::max<qsizetype>(i - 1, 0); j < std::min(i + 2, steps.size()); ++j) {
            Node a(1, steps[i]);
            Node b(2, steps[j]);
            send(a, b);
            send(b, a);
            QCOMPARE(b.received.size(), 1);
            QCOMPARE(a.received.size(), 1);
            if (j >= i && i + 1 < steps.size()) { // Then they are still neighbours.
                a.security.setKeys(keysOf(steps[i + 1]));
                send(b, a);
                send(a, b);
                QCOMPARE(b.received.size(), 2);
                QCOMPARE(a.received.size(), 2);
            }
        }
    }
}

/// One node is a whole rotation behind. Its first message has a key that the other one no longer has.
void TestPeerSecurity::aRefusalLeadsToACommonKey()
{
    const QByteArray nextKey = ClusterKeys::newLine();
    Node a(1, newKey + oldKey);
    Node b(2, nextKey + newKey);
    const auto request = a.security.sealRequest(b.address, content, 0);
    const auto refused = b.security.openRequest(a.address, request.body, 0);
    QCOMPARE(refused.error, std::optional(Error::Undecipherable));
    const auto response = a.security.openResponse(b.address, request, refused.refusal, 0);
    QVERIFY(response && !response->has_value());
    const QByteArray repeated = a.security.sealRequest(b.address, content, 0).body;
    QCOMPARE(b.security.openRequest(a.address, repeated, 0).content, content);

    Node c(3, newKey + oldKey);
    QCOMPARE(send(c, b), 3);
    QCOMPARE(b.received, QByteArrayList({content}));
}

void TestPeerSecurity::membersWithAnOldFirstKeyAreNamed()
{
    Node a(1, oldKey);
    Node b(2, oldKey);
    const auto old = [](Node &node, const Node &other) {
        std::vector<Member> members{{.id = {1}, .address = node.address, .version = {}},
                                    {.id = {2}, .address = other.address, .version = {}}};
        node.security.noteOldKeys(members, {1}, 0);
        return std::vector<bool>{members[0].hasOldKey, members[1].hasOldKey};
    };
    const auto talk = [&] {
        send(a, b);
        send(b, a);
    };
    QCOMPARE(old(a, b), std::vector<bool>({false, false}));
    talk();
    QCOMPARE(old(a, b), std::vector<bool>({false, false}));

    a.security.setKeys(keysOf(newKey + oldKey));
    talk();
    QCOMPARE(old(a, b), std::vector<bool>({false, true}));
    QCOMPARE(old(b, a), std::vector<bool>({true, false}));

    Node unknown(3);
    QCOMPARE(old(a, unknown), std::vector<bool>({false, true})); // It may have the old one.

    b.security.setKeys(keysOf(newKey + oldKey));
    talk();
    QCOMPARE(old(a, b), std::vector<bool>({false, false}));
    QCOMPARE(old(b, a), std::vector<bool>({false, false}));
}

void TestPeerSecurity::aRequestIsRepeatedWithTheNewTicket_data()
{
    addModes();
}

void TestPeerSecurity::aRequestIsRepeatedWithTheNewTicket()
{
    QFETCH(const QByteArray, keys);
    PeerSecurity client(keysOf(keys));
    PeerSecurity server(keysOf(keys));
    const QByteArray shortContent("x"); // Over TCP, a refusal may be longer than the request.

    auto request = client.sealRequest(addressOf(2), shortContent, 0);
    const auto refused = server.openRequest(addressOf(1), request.body, 0);
    QVERIFY(!refused.error);
    QVERIFY(refused.content.isEmpty());
    const auto response = client.openResponse(addressOf(2), request, refused.refusal, 0);
    QVERIFY(response.ok());
    QVERIFY(!response->has_value());

    request = client.sealRequest(addressOf(2), shortContent, 0);
    const auto accepted = server.openRequest(addressOf(1), request.body, 0);
    QVERIFY(accepted.refusal.isEmpty());
    QCOMPARE(accepted.content, shortContent);
    const QByteArray body = server.sealResponse(accepted, content);
    QCOMPARE(*client.openResponse(addressOf(2), request, body, 0), std::optional(content));
}

void TestPeerSecurity::aResponseToAnotherRequestIsRefused()
{
    PeerSecurity client(keysOf(oldKey));
    PeerSecurity server(keysOf(oldKey));
    const auto first = client.sealRequest(addressOf(2), content, 0);
    const auto second = client.sealRequest(addressOf(2), content, 0);
    const QByteArray response = server.sealResponse(server.openRequest(addressOf(1), first.body, 0), content);
    QVERIFY(client.openResponse(addressOf(2), first, response, 0).ok());
    QVERIFY(!client.openResponse(addressOf(2), second, response, 0).ok());
}

void TestPeerSecurity::aRecordedRequestFromAnotherAddressIsRefused()
{
    Node a(1, oldKey);
    Node b(2, oldKey);
    send(a, b); // Datagrams and requests have the same tickets.
    const QByteArray recorded = a.security.sealRequest(b.address, content, 0).body;
    QCOMPARE(b.security.openRequest(a.address, recorded, 0).content, content);
    QVERIFY(b.security.openRequest(addressOf(3), recorded, 0).content.isEmpty());
}

QTEST_APPLESS_MAIN(TestPeerSecurity)

} // namespace tst_peersecurity

#include "tst_peersecurity.moc"
