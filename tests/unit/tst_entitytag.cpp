// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/entitytag.h"

#include <QTest>

namespace tst_entitytag
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

RecordPointer recordAt(quint64 time, quint64 author)
{
    return RecordPointer(
        Record::create(*ResourcePath::parse("/app/dm"), {time}, {author}, Record::Kind::Value, "{}\n"));
}

} // namespace

class TestEntityTag : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aRecordsTagNamesItsTimeAndOrigin()
    {
        QCOMPARE(entityTag(*recordAt(0x1a2b, 0xfedcba9876543210)), "\"0000000000001a2b-fedcba9876543210\""_ba);
    }

    void aStateIsLeftOutOfATagWhereItIsAskedFor()
    {
        const auto list = [](const char *text) { return EntityTagList::parse(text); };
        const Precondition given{.ifMatch = list("\"a+1\", W/\"b+2+3-gzip\", \"c\""), .ifNoneMatch = list("\"d+1\"")};
        QVERIFY(!given.allowsWrite("\"a\""));
        Precondition stored = given;
        stored.keepFirstParts();
        QVERIFY(stored.allowsWrite("\"a\""));
        QVERIFY(stored.allowsWrite("\"c\""));
        QVERIFY(stored.allowsWrite("\"b\""));
        QVERIFY(!stored.allowsWrite("\"a+1\""));
        QVERIFY(stored.ifNoneMatch->matches("\"d\""));
        QVERIFY(Precondition().allowsWrite("\"a\""));
        Precondition any{.ifMatch = list("*")};
        any.keepFirstParts();
        QVERIFY(any.allowsWrite("\"a\""));
    }

    void aCollectionsTagIsTheSameOnEveryMachine()
    {
        CollectionHash hash;
        QCOMPARE(hash.entityTag(), "\"00000000000000000000000000000000\""_ba);
        hash.add("dm", *recordAt(0x1a2b, 7));
        QCOMPARE(hash.entityTag(), "\"55a932c16091d0f1f12675d1874c77eb\""_ba);
        hash.add("a-name-beyond-eight-bytes");
        QCOMPARE(hash.entityTag(), "\"d6fefa7d0655df1039a548f83c5aeff0\""_ba);
    }

    void aRefreshOfAHostChangesOnlyTheSecondPart()
    {
        const auto tag = [](quint64 time, quint64 changedAt) {
            CollectionHash hash;
            const RecordPointer host(Record::create(*ResourcePath::fromRecordText("/srv/s/h1"), {time}, {1},
                                                    Record::Kind::Value, "{}\n", {changedAt}));
            hash.add("h1", *host);
            return hash.entityTag();
        };
        const QByteArray before = tag(1, 1);
        const QByteArray refreshed = tag(2, 1);
        const QByteArray changed = tag(2, 2);
        QVERIFY(refreshed != before);
        QCOMPARE(firstPart(refreshed), firstPart(before));
        QVERIFY(firstPart(changed) != firstPart(before));
    }

    void theTagOfARecordNamesItsVersion()
    {
        const auto version = parseRecordTag(entityTag(*recordAt(0x1a2b, 7)));
        QVERIFY(version && version->time.ticks == 0x1a2b && version->author == NodeId{7});
        QVERIFY(parseRecordTag("0000000000001a2b-0000000000000007") == version);
        QVERIFY(parseRecordTag("W/\"0000000000001a2b-0000000000000007-gzip\"") == version);
        for (const char *text : {"", "\"\"", "a-b", "0000000000001a2b-000000000000000g", "*"})
            QVERIFY(!parseRecordTag(text));
    }

    void theFirstPartOfATagWithOnePartIsTheTag()
    {
        QCOMPARE(firstPart("\"a\""), "\"a\""_ba);
        QCOMPARE(firstPart("\"a+b\""), "\"a\""_ba);
        QCOMPARE(firstPart({}), QByteArray());
    }

    void theOrderOfMembersDoesNotMatter()
    {
        CollectionHash forwards;
        forwards.add("a", *recordAt(1, 1));
        forwards.add("b", *recordAt(2, 1));
        CollectionHash backwards;
        backwards.add("b", *recordAt(2, 1));
        backwards.add("a", *recordAt(1, 1));
        QCOMPARE(forwards.entityTag(), backwards.entityTag());
    }

    void whatIsRemovedLeavesNoTrace()
    {
        CollectionHash hash;
        hash.add("a", *recordAt(1, 1));
        const CollectionHash before = hash;
        hash.add("b", *recordAt(2, 1));
        hash.add("c");
        hash.remove("b", *recordAt(2, 1));
        hash.remove("c");
        QCOMPARE(hash, before);
    }

    void everyPartOfAMemberCounts()
    {
        CollectionHash a;
        a.add("a", *recordAt(1, 1));
        for (const auto &[name, time, author] : {std::tuple("b", 1, 1), {"a", 2, 1}, {"a", 1, 2}, {"aa", 1, 1}}) {
            CollectionHash other;
            other.add(name, *recordAt(quint64(time), quint64(author)));
            QVERIFY(a.entityTag() != other.entityTag());
        }
        CollectionHash nameAlone;
        nameAlone.add("a");
        QVERIFY(a.entityTag() != nameAlone.entityTag());
    }

    void twoMembersThatSwapTheirTimesChangeTheTag()
    {
        CollectionHash one;
        one.add("a", *recordAt(1, 1));
        one.add("b", *recordAt(2, 1));
        CollectionHash other;
        other.add("a", *recordAt(2, 1));
        other.add("b", *recordAt(1, 1));
        QVERIFY(one.entityTag() != other.entityTag());
    }

    void fieldValuesAreReadByTheGrammar_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<bool>("valid");
        QTest::newRow("one") << "\"a\""_ba << true;
        QTest::newRow("empty tag") << "\"\""_ba << true;
        QTest::newRow("weak") << "W/\"a\""_ba << true;
        QTest::newRow("list") << "\"a\", W/\"b\" ,\"c\""_ba << true;
        QTest::newRow("a comma in a tag") << "\"a,b\""_ba << true;
        QTest::newRow("empty elements") << ", \"a\", ,"_ba << true;
        QTest::newRow("obs-text") << "\"\xc3\xa4\""_ba << true;
        QTest::newRow("any") << " * "_ba << true;
        QTest::newRow("nothing") << ""_ba << false;
        QTest::newRow("only commas") << ", ,"_ba << false;
        QTest::newRow("no quotes") << "a"_ba << false;
        QTest::newRow("no closing quote") << "\"a"_ba << false;
        QTest::newRow("only a quote") << "\""_ba << false;
        QTest::newRow("only W/") << "W/"_ba << false;
        QTest::newRow("small w") << "w/\"a\""_ba << false;
        QTest::newRow("space within") << "\"a b\""_ba << false;
        QTest::newRow("delete within") << "\"\x7f\""_ba << false;
        QTest::newRow("no comma") << "\"a\" \"b\""_ba << false;
        QTest::newRow("any in a list") << "\"a\", *"_ba << false;
        QTest::newRow("any and more") << "*, \"a\""_ba << false;
    }
    void fieldValuesAreReadByTheGrammar()
    {
        QFETCH(const QByteArray, value);
        QFETCH(const bool, valid);
        QCOMPARE(EntityTagList::parse(value).has_value(), valid);
    }

    void tagsAreCompared_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("tag");
        QTest::addColumn<bool>("matches");
        const QByteArray tag("\"0a-1b\"");
        QTest::newRow("same") << tag << tag << true;
        QTest::newRow("other") << "\"0a-1c\""_ba << tag << false;
        QTest::newRow("beginning") << "\"0a\""_ba << tag << false;
        QTest::newRow("last of a list") << "\"a\", \"0a-1b\""_ba << tag << true;
        QTest::newRow("any") << "*"_ba << tag << true;
        QTest::newRow("any of nothing") << "*"_ba << QByteArray() << false;
        QTest::newRow("absent") << tag << QByteArray() << false;
        // In the forms that compressing proxies create.
        for (const char *changed : {"W/\"0a-1b\"", "\"0a-1b-gzip\"", "W/\"0a-1b-gzip\"", "\"0a-1b-br\"",
                                    "\"0a-1b-zstd\"", "\"0a-1b-deflate\"", "\"a\", \"0a-1b-gzip\""})
            QTest::newRow(changed) << QByteArray(changed) << tag << true;
        QTest::newRow("other, changed") << "\"0a-1c-gzip\""_ba << tag << false;
        QTest::newRow("nothing but a coding") << "\"-gzip\""_ba << tag << false;
    }
    void tagsAreCompared()
    {
        QFETCH(const QByteArray, value);
        QFETCH(const QByteArray, tag);
        const auto list = EntityTagList::parse(value);
        QVERIFY(list);
        QTEST(list->matches(tag), "matches");
    }

    void aWriteGoesOnWhereItsConditionsHold_data()
    {
        QTest::addColumn<QByteArray>("ifMatch");
        QTest::addColumn<QByteArray>("ifNoneMatch");
        QTest::addColumn<QByteArray>("current");
        QTest::addColumn<bool>("allowed");
        const QByteArray absent;
        QTest::newRow("no condition") << absent << absent << "\"a\""_ba << true;
        QTest::newRow("no condition, absent") << absent << absent << absent << true;
        QTest::newRow("still the same") << "\"a\""_ba << absent << "\"a\""_ba << true;
        QTest::newRow("changed since") << "\"a\""_ba << absent << "\"b\""_ba << false;
        QTest::newRow("gone since") << "\"a\""_ba << absent << absent << false;
        QTest::newRow("must exist, does not") << "*"_ba << absent << absent << false;
        QTest::newRow("must not exist, does not") << absent << "*"_ba << absent << true;
        QTest::newRow("must not exist, does") << absent << "*"_ba
                                              << "\"a\""_ba << false;
        QTest::newRow("must differ, is the same") << absent << "W/\"a\""_ba
                                                  << "\"a\""_ba << false;
        QTest::newRow("both, one fails") << "\"a\""_ba
                                         << "*"_ba
                                         << "\"a\""_ba << false;
    }
    void aWriteGoesOnWhereItsConditionsHold()
    {
        QFETCH(const QByteArray, ifMatch);
        QFETCH(const QByteArray, ifNoneMatch);
        QFETCH(const QByteArray, current);
        Precondition precondition;
        if (!ifMatch.isNull())
            precondition.ifMatch = EntityTagList::parse(ifMatch);
        if (!ifNoneMatch.isNull())
            precondition.ifNoneMatch = EntityTagList::parse(ifNoneMatch);
        QTEST(precondition.allowsWrite(current), "allowed");
    }
};

QTEST_APPLESS_MAIN(TestEntityTag)

} // namespace tst_entitytag

#include "tst_entitytag.moc"
