// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/datagrampacker.h"
#include "gossip/wirecodec.h"
#include "store/partindex.h"

#include <QTest>

namespace tst_wirecodec
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr quint64 cluster = 0x0123456789ABCDEF;

RecordPointer record(QByteArrayView path, quint64 time, QByteArray body, quint64 changedAt = 0,
                     const QByteArray &client = {}, quint64 replaces = 0)
{
    const auto kind = body.isEmpty() ? Record::Kind::ShortLivedTombstone : Record::Kind::Value;
    return RecordPointer(Record::create(*ResourcePath::parse(path), {time}, {7}, kind, std::move(body), {changedAt},
                                        client, {replaces}));
}

Message fullMessage()
{
    Message message{.header = {.kind = MessageKind::Ack,
                               .sender = {~quint64(0)},
                               .generation = 3,
                               .heartbeat = 300,
                               .startedAtMs = 1'790'000'000'000,
                               .sentAtUs = 1'790'000'000'000'000,
                               .echoUs = 1'789'999'999'999'000,
                               .delayUs = 12}};
    message.range = IdRange{{5}, {~quint64(0)}};
    message.entries = {{.id = {5}, .generation = 2, .heartbeat = 9, .revision = 1, .compared = 3},
                       {.id = {6}, .generation = 1, .compared = DigestEntry::endOfNumbers / 2 - 1, .down = true}};
    message.details = {{.id = {5},
                        .generation = 2,
                        .revision = 1,
                        .address = *NetworkAddress::fromText("[2001:db8::1]:6553"),
                        .priority = -1000,
                        .startedAtMs = 5,
                        .vote = {6},
                        .version = "0.1.0"},
                       {.id = {6},
                        .generation = 1,
                        .revision = 4,
                        .address = *NetworkAddress::fromText("10.1.2.3:1"),
                        .priority = 1000,
                        .left = true}};
    message.state = StoreState{.period = 500'000, .fingerprint = ~quint64(0), .isUrgent = true};
    message.isEqual = true;
    message.holdsUntil = 1'000'000;
    message.records = {record("/app/dm", 12, "{}\n", 0, {}, 11), record("/srv/dm/host1", 39, {}),
                       record("/srv/dm/host2", 40, "{ }\n", 20, "10.0.0.7")};
    message.parts = {0, 4095};
    return message;
}

} // namespace

class TestWireCodec : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void numbersComeBack_data();
    void numbersComeBack();
    void refusesNumbersOfTooManyBytes_data();
    void refusesNumbersOfTooManyBytes();
    void refusesMoreItemsThanThereAreBytes();
    void everyPartOfAMessageComesBack();
    void everyCutDatagramIsMalformed();
    void nothingMayFollow();
    void deadMembersComeBackInFormat3();
    void tellsOtherClustersAndVersionsFromGarbage();
    void refusesWhatIsNotSound_data();
    void refusesWhatIsNotSound();
    void sizesAreAtLeastWhatIsWritten();
    void packsUpToTheMtuAndNoFurther();
    void namesThePartOfARecordThatFitsIntoNoDatagram();
    void partsOfADigestCoverAllIds();
};

void TestWireCodec::numbersComeBack_data()
{
    QTest::addColumn<quint64>("number");
    QTest::addColumn<qsizetype>("size");
    QTest::newRow("0") << quint64(0) << qsizetype(1);
    QTest::newRow("127") << quint64(127) << qsizetype(1);
    QTest::newRow("128") << quint64(128) << qsizetype(2);
    QTest::newRow("2^14") << quint64(1 << 14) << qsizetype(3);
    QTest::newRow("2^63 - 1") << ~quint64(0) / 2 << qsizetype(9);
    QTest::newRow("2^64 - 1") << ~quint64(0) << qsizetype(10);
}

void TestWireCodec::numbersComeBack()
{
    QFETCH(const quint64, number);
    QFETCH(const qsizetype, size);
    Encoder out;
    out.varint(number);
    out.fixed64(number);
    out.fixed16(static_cast<quint16>(number));
    const QByteArray bytes = out.take();
    QCOMPARE(bytes.size(), size + 10);
    QCOMPARE(Encoder::varintSize(number), size);
    Decoder in(bytes);
    QCOMPARE(in.varint(), number);
    QCOMPARE(in.fixed64(), number);
    QCOMPARE(in.fixed16(), static_cast<quint16>(number));
    QVERIFY(!in.failed() && in.atEnd());
}

void TestWireCodec::refusesNumbersOfTooManyBytes_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("65 bits") << QByteArray(9, '\xFF') + '\x02';
    QTest::newRow("endless") << QByteArray(20, '\xFF');
    QTest::newRow("cut") << QByteArray(3, '\xFF');
    QTest::newRow("longer than need be") << QByteArray("\x81\x00", 2);
}

void TestWireCodec::refusesNumbersOfTooManyBytes()
{
    QFETCH(const QByteArray, bytes);
    Decoder in(bytes);
    QCOMPARE(in.varint(), quint64(0));
    QVERIFY(in.failed());
}

void TestWireCodec::refusesMoreItemsThanThereAreBytes()
{
    Encoder out;
    out.varint(3);
    out.raw(QByteArray(29, 'x'));
    const QByteArray bytes = out.take();
    QCOMPARE(Decoder(bytes).count(10), qsizetype(0));
    QCOMPARE(Decoder(bytes).count(9), qsizetype(3));
}

void TestWireCodec::everyPartOfAMessageComesBack()
{
    const Message sent = fullMessage();
    const auto got = decode(encode(sent, cluster), cluster);
    QVERIFY(got.ok());
    QVERIFY(got->header == sent.header);
    QVERIFY(got->range == sent.range);
    QVERIFY(got->entries == sent.entries);
    QVERIFY(got->details == sent.details);
    QCOMPARE(got->state, sent.state);
    QCOMPARE(got->isEqual, sent.isEqual);
    QCOMPARE(got->holdsUntil, sent.holdsUntil);
    QCOMPARE(got->parts, sent.parts);
    QCOMPARE(got->records.size(), sent.records.size());
    for (size_t i = 0; i < sent.records.size(); ++i) {
        const Record &one = *got->records[i];
        const Record &other = *sent.records[i];
        QCOMPARE(one.pathText(), other.pathText());
        QVERIFY(one.time == other.time && one.author == other.author && one.changedAt == other.changedAt);
        QVERIFY(one.kind == other.kind);
        QCOMPARE(one.body(), other.body());
        QCOMPARE(one.client(), other.client());
        QVERIFY(one.replaces == other.replaces);
    }
}

void TestWireCodec::everyCutDatagramIsMalformed()
{
    const QByteArray datagram = encode(fullMessage(), cluster);
    for (qsizetype size = 0; size < datagram.size(); ++size) {
        const auto got = decode(datagram.first(size), cluster);
        QVERIFY(!got.ok());
        QVERIFY(got.error() == WireError::Malformed);
    }
}

void TestWireCodec::nothingMayFollow()
{
    QVERIFY(!decode(encode(fullMessage(), cluster) + '\0', cluster).ok());
}

void TestWireCodec::deadMembersComeBackInFormat3()
{
    const RosterEntry largest{.id = {5},
                              .generation = DigestEntry::endOfNumbers - 1,
                              .address = *NetworkAddress::fromText("[2001:db8::1]:6553"),
                              .version = QByteArray(MemberDetails::maxVersionSize, 'v'),
                              .downMs = DigestEntry::endOfNumbers - 1};
    Message message{.header = {.kind = MessageKind::Push, .sender = {1}, .format = WireFormat::V3}};
    const qsizetype emptySize = encode(message, cluster).size();
    message.dead = {largest};
    const QByteArray datagram = encode(message, cluster);
    QCOMPARE(datagram.size(), emptySize + 1 + maxDeadMemberSize);
    QVERIFY(decode(datagram + "more", cluster)->dead == message.dead);
    for (qsizetype size = 0; size < datagram.size(); ++size)
        QVERIFY(!decode(datagram.first(size), cluster).ok());

    message.dead = {largest, largest, largest, largest};
    message.dead[0].id = {};
    message.dead[1].generation = 0;
    message.dead[2].address.port = 0;
    message.dead[3].version = "\n";
    for (const RosterEntry &invalid : message.dead)
        QVERIFY(!decode(encode({.header = message.header, .dead = {invalid}}, cluster), cluster).ok());
}

void TestWireCodec::tellsOtherClustersAndVersionsFromGarbage()
{
    QByteArray datagram = encode(fullMessage(), cluster);
    QVERIFY(decode(datagram, ~cluster).error() == WireError::OtherCluster);
    datagram[2] = 4;
    QVERIFY(decode(datagram, cluster).error() == WireError::UnknownVersion);
    datagram[0] = 'X';
    QVERIFY(decode(datagram, cluster).error() == WireError::Malformed);
}

void TestWireCodec::refusesWhatIsNotSound_data()
{
    QTest::addColumn<Message>("message");
    const auto row = [](const char *name, auto spoil) {
        Message message = fullMessage();
        spoil(message);
        QTest::newRow(name) << message;
    };
    row("sender 0", [](Message &m) { m.header.sender = {}; });
    row("generation 0", [](Message &m) { m.header.generation = 0; });
    row("entries that fall", [](Message &m) { std::swap(m.entries[0], m.entries[1]); });
    row("an entry twice", [](Message &m) { m.entries[1].id = m.entries[0].id; });
    row("an entry out of range", [](Message &m) { m.range->first = {6}; });
    row("a range backwards", [](Message &m) { m.range->last = {4}; });
    row("details of revision 0", [](Message &m) { m.details[0].revision = 0; });
    row("port 0", [](Message &m) { m.details[0].address.port = 0; });
    row("a long version", [](Message &m) { m.details[0].version = QByteArray(33, 'x'); });
    row("a version with a line break", [](Message &m) { m.details[0].version = "1\n"; });
    row("a priority too high", [](Message &m) { m.details[1].priority = 1001; });
    row("a record without an author", [](Message &m) {
        m.records[0] = RecordPointer(Record::create(m.records[0]->path(), {5}, {}, Record::Kind::Value, "{}\n"_ba));
    });
    row("a record after the year 9999",
        [](Message &m) { m.records[0] = record("/app/a", HybridTime::max.ticks + 1, "{}\n"); });
    row("a change after the record", [](Message &m) { m.records[0] = record("/srv/a/h", 5, "{}\n", 6); });
    row("a client with a line break", [](Message &m) { m.records[0] = record("/app/a", 5, "{}\n", 0, "a\n"); });
    row("a client with a long name",
        [](Message &m) { m.records[0] = record("/app/a", 5, "{}\n", 0, QByteArray(129, 'x')); });
    row("a part that does not exist", [](Message &m) { m.parts = {static_cast<quint16>(PartIndex::partCount)}; });
    row("a heartbeat without end", [](Message &m) { m.entries[0].heartbeat = DigestEntry::endOfNumbers; });
}

void TestWireCodec::refusesWhatIsNotSound()
{
    QFETCH(const Message, message);
    QVERIFY(!decode(encode(message, cluster), cluster).ok());
}

void TestWireCodec::sizesAreAtLeastWhatIsWritten()
{
    const Message message = fullMessage();
    qsizetype most = encodedSize(message.header);
    for (const DigestEntry &entry : message.entries)
        most += encodedSize(entry);
    for (const MemberDetails &details : message.details)
        most += encodedSize(details, message.header.format);
    for (const RecordPointer &each : message.records)
        most += encodedSize(*each, message.header.format);
    most += static_cast<qsizetype>(message.parts.size()) * 2;
    const qsizetype written = encode(message, cluster).size();
    QVERIFY(written <= most);
    QVERIFY(written > most - 80);
}

void TestWireCodec::packsUpToTheMtuAndNoFurther()
{
    DatagramPacker packer({.header = {.kind = MessageKind::Push, .sender = {7}}}, cluster, 512, 4);
    quint64 added = 0;
    while (packer.add(record("/app/a" + QByteArray::number(added), added + 1, QByteArray(60, 'x'))))
        ++added;
    QCOMPARE(packer.records(), size_t(added));
    const std::vector<QByteArray> datagrams = packer.take();
    QCOMPARE(datagrams.size(), size_t(4));
    quint64 expected = 0;
    for (const QByteArray &datagram : datagrams) {
        QVERIFY(datagram.size() <= 512);
        QVERIFY(datagram.size() > 350);
        const auto message = decode(datagram, cluster);
        QVERIFY(message.ok());
        for (const RecordPointer &each : message->records)
            QCOMPARE(each->time.ticks, ++expected);
    }
    QCOMPARE(expected, added);
}

void TestWireCodec::namesThePartOfARecordThatFitsIntoNoDatagram()
{
    DatagramPacker packer({.header = {.kind = MessageKind::Push, .sender = {7}}}, cluster, 512, 4);
    const RecordPointer large = record("/app/a", 1, QByteArray(512, 'x'));
    QVERIFY(packer.add(large));
    QVERIFY(packer.add(large));
    const auto message = decode(packer.take().front(), cluster);
    QVERIFY(message.ok() && message->records.empty());
    QCOMPARE(message->parts, std::vector{static_cast<quint16>(PartIndex::partOf(large->pathText()))});
}

void TestWireCodec::partsOfADigestCoverAllIds()
{
    std::vector<DigestEntry> digest;
    for (quint64 id = 1; id <= 100; ++id)
        digest.push_back({.id = {id * 1000}, .generation = 1, .heartbeat = id, .revision = 1});
    const std::vector<DigestPart> parts = splitDigest(digest, 200);
    QVERIFY(parts.size() > 5);
    quint64 next = 0;
    size_t entries = 0;
    for (const DigestPart &part : parts) {
        QCOMPARE(part.range.first.value, next);
        next = part.range.last.value + 1;
        entries += part.entries.size();
        for (const DigestEntry &entry : part.entries)
            QVERIFY(part.range.contains(entry.id));
    }
    QCOMPARE(next, quint64(0)); // Beyond the last id.
    QCOMPARE(entries, digest.size());
    QCOMPARE(splitDigest({}, 200).size(), size_t(1));
}

QTEST_APPLESS_MAIN(TestWireCodec)

} // namespace tst_wirecodec

#include "tst_wirecodec.moc"
