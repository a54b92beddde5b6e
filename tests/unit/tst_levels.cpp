// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/comparecodec.h"
#include "gossip/comparison.h"
#include "gossip/datagrampacker.h"
#include "gossip/level.h"
#include "gossip/wirecodec.h"
#include "resource/pathfilter.h"
#include "resource/token.h"
#include "store/store.h"

#include <QByteArrayList>
#include <QTest>

#include <limits>
#include <tuple>
#include <utility>
#include <vector>

namespace tst_levels
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr quint64 cluster = 0x0102030405060708;

/// body: empty for a tombstone.
RecordPointer record(QByteArrayView path, QByteArrayView fields = {}, QByteArrayView body = "{}")
{
    const auto kind = body.isEmpty() ? Record::Kind::Tombstone : Record::Kind::Value;
    return RecordPointer(Record::create(*ResourcePath::fromRecordText(path), {5}, {7}, kind, body, {}, {}, {}, fields));
}

Message push(WireFormat format, std::vector<RecordPointer> records)
{
    return {.header = {.kind = MessageKind::Push, .sender = {9}, .format = format}, .records = std::move(records)};
}

/// Returns the paths, each with its fields.
QByteArray textOf(const std::vector<RecordPointer> &records)
{
    QByteArrayList texts;
    for (const RecordPointer &each : records)
        texts << each->pathText().toByteArray() + '[' + each->fields().toByteArray() + ']';
    return texts.join(' ');
}

QByteArray withLength(const QByteArray &content)
{
    Encoder out;
    out.sized(content);
    return out.take();
}

/// Returns a record in format 3 as a later version may write it. rest: follows the body.
QByteArray futureRecord(quint8 flags, const QByteArray &path, const QByteArray &rest = {})
{
    return withLength(char(flags) + QByteArray::fromHex("0000000000000005 0000000000000007") + withLength(path)
                      + withLength("{}") + rest);
}

/// Returns the number of records that were fetched.
size_t compare(Store &store, const Store &other, WireFormat format)
{
    size_t fetched = 0;
    Comparison comparison(store, 0, {}, format);
    while (const auto request = comparison.next()) {
        const auto received = decodeCompareRequest(encode(*request, cluster), cluster);
        const QByteArray response = encode(respondToComparison(*received, other, 10'000, 0), cluster);
        for (const RecordPointer &each : comparison.take(*decodeCompareResponse(response, cluster))) {
            store.apply(each);
            ++fetched;
        }
    }
    return fetched;
}

Member member(quint64 id, int level, MemberState state = MemberState::Alive)
{
    return {.id = {id},
            .address = *NetworkAddress::fromText("10.0.0." + QByteArray::number(id) + ":6553"),
            .version = "0.1.0",
            .state = state,
            .level = level};
}

} // namespace

/// Tests what lets nodes of different versions work together.
class TestLevels : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theLevelTravelsInTheVersionText()
    {
        QCOMPARE((VersionAndLevel{"0.2.0+1a2b3c4", 1}.toText()), "0.2.0+1a2b3c4 L1");
        QCOMPARE((VersionAndLevel{"0.1.0", 0}.toText()), "0.1.0");
        QVERIFY((VersionAndLevel::parse("1.0 L12") == VersionAndLevel{"1.0", 12}));
        for (const QByteArray text : {"0.1.0", "", "1 L", "1 Lx", "1 L-1", "1 L1000", "1 L1 "})
            QVERIFY((VersionAndLevel::parse(text) == VersionAndLevel{text, 0}));
        const QByteArray longest = VersionAndLevel{QByteArray(40, 'x'), 999}.toText();
        QCOMPARE(longest.size(), 32);
        QCOMPARE(VersionAndLevel::parse(longest).level, 999);
    }

    void aFeatureIsRefusedWithTheNamesOfOldMembers()
    {
        std::vector members{member(1, 2), member(2, 0, MemberState::Left), member(3, 1, MemberState::Dead)};
        QVERIFY(!checkLevel(members, 1, "/app/a/schema"));
        QVERIFY(checkLevel(members, 1, "It", LeftMembers::Count)->detail.endsWith("for a day after it has left)."));
        const auto problem = checkLevel(members, 2, "/app/a/schema");
        QVERIFY(problem);
        QCOMPARE(problem->status, 409);
        QCOMPARE(problem->type, "old-member");
        QCOMPARE(problem->detail,
                 "/app/a/schema needs a newer nesoid on all nodes: upgrade 10.0.0.3:6553 (0000000000000003, release "
                 "0.1.0, dead).");
        for (quint64 id = 4; id < 20; ++id)
            members.push_back(member(id, 0));
        QVERIFY(checkLevel(members, 2, "It")->detail.endsWith(" and 12 more."));
    }

    void unknownPathsAreAcceptedWithinLimits_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<bool>("isAccepted");
        for (const char *text : {"/app/a/future", "/tokens/a/b", "/locks/a", "/srv/a/h/x", "/a/b/c/d/e/f/g/h"})
            QTest::newRow(text) << QByteArray(text) << true;
        for (const char *text : {"/", "/locks", "locks/a/b", "/locks/", "/locks/a/", "/locks//a", "/locks/..",
                                 "/locks/a b", "/srv/a", "/app/a/web-hooks", "/a/b/c/d/e/f/g/h/i"})
            QTest::newRow(text) << QByteArray(text) << false;
        const QByteArray name = '/' + QByteArray(99, 'x');
        QTest::newRow("300 bytes") << name.repeated(3) << true;
        QTest::newRow("301 bytes") << name.repeated(3) + 'x' << false;
        QTest::newRow("a long name") << "/locks/" + QByteArray(129, 'x') << false;
    }
    void unknownPathsAreAcceptedWithinLimits()
    {
        QFETCH(const QByteArray, text);
        QFETCH(const bool, isAccepted);
        const auto path = ResourcePath::fromRecordText(text);
        QCOMPARE(path.has_value(), isAccepted);
        QVERIFY(!ResourcePath::fromKnownRecordText(text));
        if (!isAccepted)
            return;
        QVERIFY(!ResourcePath::parse(text));
        QVERIFY(!path->isKnown() && !path->traits().isExported);
        QVERIFY(!anySelects(withAllBelow({"/", "/app", "/srv", "/tokens", text}), *path));
        QCOMPARE(record(text)->path(), *path);
    }

    void unknownRecordsAreInNoCollection()
    {
        Store store;
        for (const char *path : {"/app/a/future", "/srv/a/h/x", "/tokens/a/b"})
            QVERIFY(!store.apply(record(path)).isVisible());
        for (const char *path : {"/app", "/srv/a", "/tokens", "/web-hooks", "/app/a/web-hooks"})
            QVERIFY(!store.holds(*ResourcePath::parse(path)));
        QVERIFY(store.services({}).services.empty());
        QCOMPARE(store.size().of(ResourceKind::Hook), 0);
        QCOMPARE(store.size().unknown, 3);
        QCOMPARE(textOf(store.liveRecords(ResourceKind::UnknownBelowTokens)), "/tokens/a/b[]");
        store.drop(store.liveRecords(ResourceKind::Unknown));
        QCOMPARE(store.size().unknown, 1);
    }

    void unknownTombstonesAreForgottenLikeKnownOnes()
    {
        const TombstoneGrace grace;
        QCOMPARE(grace.oldFrom(*record("/app/a/future", {}, {})), grace.oldFrom(*record("/app/a", {}, {})));
        QCOMPARE(grace.oldFrom(*record("/tokens/a/b", {}, {})), std::numeric_limits<qint64>::max());
        QVERIFY(record("/tokens/a/b")->traits().needsClusterKey);
    }

    void format2HasTheBytesOfTheFirstRelease()
    {
        const Message message = push(WireFormat::V2, {record("/app/a/future"), record("/app/a", "f")});
        QCOMPARE(encode(message, cluster).toHex(),
                 QByteArray::fromHex("4e53 02 04 01020304 0000000000000009 01 00 00 00 00 00 00 00"
                                     "01 01 0000000000000005 0000000000000007 06 2f6170702f61 02 7b7d 00")
                     .toHex());
    }

    void format2RefusesWhatTheFirstReleaseRefuses()
    {
        const QByteArray datagram = encode(push(WireFormat::V2, {record("/app/a")}), cluster);
        QVERIFY(decode(datagram, cluster).ok());
        QVERIFY(!decode(QByteArray(datagram).replace("/app/a", "/new/a"), cluster).ok());
        QVERIFY(!decode(QByteArray(datagram).replace(3, 1, "\x05"), cluster).ok());
    }

    void aNegativeAgeFromTheFirstReleaseCountsAsUnknown()
    {
        Message sent = push(WireFormat::V2, {});
        sent.entries = {{.id = {5}, .generation = 1, .compared = ~quint64(3), .down = true}};
        const auto received = decode(encode(sent, cluster), cluster);
        QVERIFY(received.ok());
        QVERIFY((received->entries.at(0) == DigestEntry{.id = {5}, .generation = 1, .down = true}));
    }

    void format3CarriesUnknownKindsAndFields()
    {
        const Message sent
            = push(WireFormat::V3, {record("/app/a/future"), record("/app/a", "f"), record("/app/b", "g", {})});
        const QByteArray datagram = encode(sent, cluster);
        const auto received = decode(datagram, cluster);
        QVERIFY(received.ok() && received->header == sent.header);
        QCOMPARE(textOf(received->records), "/app/a/future[] /app/a[f] /app/b[g]");
        for (qsizetype size = 0; size < datagram.size(); ++size)
            QVERIFY(!decode(datagram.first(size), cluster).ok());
        for (const RecordPointer &each : sent.records) {
            Encoder out;
            encode(out, *each, WireFormat::V3);
            QCOMPARE(out.take().size(), encodedSize(*each, WireFormat::V3));
        }
    }

    void format3SkipsWhatIsUnknown()
    {
        const QByteArray head = QByteArray::fromHex("4e53 03 77 01020304 0000000000000009 01 00 00 00 00 80 00");
        const QByteArray details
            = QByteArray::fromHex("0000000000000009 01 01 f0 0a000001 1999 00 00") + withLength("9 L9");
        const QByteArray records = futureRecord(1 + 64 + 128, "/app/a", "more") + futureRecord(0, "/app/no-kind")
            + futureRecord(1, "/no path") + futureRecord(1 + 32, "/app/large", withLength(QByteArray(4097, 'f')))
            + futureRecord(1 + 32 + 64, "/app/b", withLength("f") + "more");
        const auto message
            = decode(head + '\1' + withLength(details + "more") + '\5' + records + '\0' + "more", cluster);
        QVERIFY(message.ok());
        QVERIFY(message->header.kind == MessageKind::Push);
        QCOMPARE(message->details.at(0).version, "9 L9");
        QCOMPARE(textOf(message->records), "/app/a[] /app/b[f]");
        QCOMPARE(message->skippedRecords, size_t(3));

        const QByteArray start = QByteArray::fromHex("4e43 03 02 0102030405060708 00 00 01 05");
        const auto response = decodeCompareResponse(start + records + "more", cluster);
        QVERIFY(response);
        QCOMPARE(textOf(response->records), "/app/a[] /app/b[f]");
        QCOMPARE(response->skippedRecords, size_t(3));
        QVERIFY(decodeCompareRequest(encode(CompareRequest{.format = WireFormat::V3}, cluster) + "more", cluster));
    }

    void aRecordIsAnnouncedOnlyInAFormatInWhichItIsTooLarge()
    {
        for (const WireFormat format : {WireFormat::V2, WireFormat::V3}) {
            DatagramPacker packer(push(format, {}), cluster, 512, 1);
            QVERIFY(packer.add(record("/app/a", QByteArray(600, 'f'))));
            QVERIFY(packer.add(record("/app/a/future", {}, QByteArray(600, 'x'))));
            const auto message = decode(packer.take().front(), cluster);
            QCOMPARE(message->records.size(), size_t(format == WireFormat::V2 ? 1 : 0));
            QCOMPARE(message->parts.size(), size_t(format == WireFormat::V2 ? 0 : 2));
        }
    }

    void comparisonsInFormat2CoverOnlyWhatItCarries()
    {
        Store newer;
        for (const RecordPointer &each : {record("/app/a", "f"), record("/app/a/future"), record("/locks/a", {}, {})})
            newer.apply(each);
        Store old;
        QCOMPARE(compare(old, newer, WireFormat::V2), size_t(1));
        QCOMPARE(old.fingerprint(0), newer.fingerprint(0, WireFormat::V2));
        QCOMPARE(compare(old, newer, WireFormat::V2), size_t(0));
        QCOMPARE(compare(newer, old, WireFormat::V2), size_t(0));
        QVERIFY(newer.needsFormat3(0) && !old.needsFormat3(0));
    }

    void comparisonsInFormat3BringLostFieldsBack()
    {
        Store whole;
        Store stripped;
        whole.apply(record("/app/a", "f"));
        whole.apply(record("/app/b", "g", {}));
        QCOMPARE(compare(stripped, whole, WireFormat::V2), size_t(2));
        QVERIFY(stripped.fingerprint(0) != whole.fingerprint(0));
        std::ignore = compare(whole, stripped, WireFormat::V3);
        QCOMPARE(compare(stripped, whole, WireFormat::V3), size_t(2));
        QCOMPARE(stripped.fingerprint(0), whole.fingerprint(0));
        QCOMPARE(textOf(stripped.tombstones()), "/app/b[g]");
        QCOMPARE(stripped.size().stored, whole.size().stored);
    }

    void clientsDoNotNoticeThatFieldsComeBack()
    {
        Store store;
        const ResourcePath path = store.apply(record("/app/a")).after->path();
        const QByteArray tag = store.membersTag(ResourcePath::applications());
        const quint64 changes = store.changesOf(path);
        const Change change = store.apply(record("/app/a", "f"));
        QVERIFY(change.kind == Change::Kind::Completed && !change.isVisible());
        QCOMPARE(store.membersTag(ResourcePath::applications()), tag);
        QCOMPARE(store.changesOf(path), changes);
        QVERIFY(store.apply(record("/app/a")).kind == Change::Kind::Stale);
    }

    void aTokenWithAnUnknownRestrictionIsNotValid_data()
    {
        QTest::addColumn<QByteArray>("members");
        QTest::addColumn<bool>("isValid");
        QTest::newRow("all that 0.1.0 stores")
            << R"("allow": {"/": "read", "/app/a*": "write", "/srv/a/web-hooks": "none", "/metrics": "read", )"
               R"("/tokens": "read"}, "expires": "2030-01-01 00:00:00", "updated_at": "2026-01-01 00:00:00.000000")"_ba
            << true;
        QTest::newRow("a member") << R"("allow": {"/": "read"}, "from": "10.0.0.0/8")"_ba << false;
        QTest::newRow("a hidden member") << R"("allow": {"/": "read"}, "_uses": 1)"_ba << false;
        QTest::newRow("a path") << R"("allow": {"/": "read", "/app/a/future": "none"})"_ba << false;
        QTest::newRow("a right") << R"("allow": {"/": "append"})"_ba << false;
        QTest::newRow("a condition") << R"("allow": {"/": {"right": "read", "from": "10.0.0.1"}})"_ba << false;
    }
    void aTokenWithAnUnknownRestrictionIsNotValid()
    {
        QFETCH(const QByteArray, members);
        QFETCH(const bool, isValid);
        QCOMPARE(parseToken(R"({"_sha256": "00", "name": "t", )" + members + '}').has_value(), isValid);
    }
};

QTEST_APPLESS_MAIN(TestLevels)

} // namespace tst_levels

#include "tst_levels.moc"
