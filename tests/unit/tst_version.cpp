// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/version.h"

#include <QTest>

#include <algorithm>
#include <vector>

namespace tst_version
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const ResourcePath application = *ResourcePath::parse("/app/a");

/// Record::replaces of one tick has a meaning of its own.
HybridTime timeOf(quint64 number)
{
    return {number * 10};
}

/// Returns a version. Its author is the same number as its time. text: null: the resource was deleted.
Version version(quint64 time, quint64 replaces, const QByteArray &text = "{}\n"_ba, const QByteArray &client = "ci"_ba)
{
    const auto kind = text.isNull() ? Record::Kind::Tombstone : Record::Kind::Value;
    return {.record
            = RecordPointer(Record::create(application, timeOf(time), {time}, kind, {}, {}, client, timeOf(replaces))),
            .textHash = textHashOf(application, text)};
}

QByteArray text(int number)
{
    return "{\n  \"config\": " + QByteArray::number(number) + "\n}\n";
}

/// Returns the times of the versions that are marked.
std::vector<quint64> overwritten(std::vector<Version> versions, quint64 current)
{
    relateVersions(versions, timeOf(current));
    std::vector<quint64> times;
    for (const Version &version : versions) {
        if (version.isOverwritten)
            times.push_back(version.record->author.value);
    }
    return times;
}

using Times = std::vector<quint64>;

} // namespace

class TestVersion : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void changesOneAfterAnotherAreNotMarked()
    {
        QCOMPARE(overwritten({version(4, 3, text(4)), version(3, 2, {}), version(2, 1, text(2)), version(1, 0)}, 4),
                 Times());
    }

    void aConcurrentChangeIsMarked()
    {
        QCOMPARE(overwritten({version(3, 1, text(3)), version(2, 1, text(2)), version(1, 0, text(1))}, 3), Times{2});
        // Also if there were further changes on both sides and afterwards.
        QCOMPARE(overwritten({version(9, 8, text(9)), version(8, 6, text(8)), version(7, 5, text(7)),
                              version(6, 1, text(6)), version(5, 1, text(5)), version(1, 0, text(1))},
                             9),
                 (Times{7, 5}));
    }

    void aConcurrentDeletionIsMarked()
    {
        QCOMPARE(overwritten({version(3, 1, text(3)), version(2, 1, {}), version(1, 0, text(1))}, 3), Times{2});
    }

    void aRepeatedRequestIsNotMarked()
    {
        QCOMPARE(overwritten({version(3, 1, text(2)), version(2, 1, text(2)), version(1, 0, text(1))}, 3), Times());
        QCOMPARE(overwritten({version(3, 1, {}), version(2, 1, {}), version(1, 0, text(1))}, 3), Times());
    }

    void aReapedHostThatCameBackIsNotMarked()
    {
        QCOMPARE(overwritten({version(3, 1, {}, "nesoi"), version(1, 0, text(1))}, 1), Times());
    }

    /// A host has repeated an old text without knowing the change.
    void aChangeThatARefreshReplacedIsMarked()
    {
        QCOMPARE(overwritten({version(3, 1, text(3)), version(1, 0, text(1))}, 1), Times{3});
    }

    void nothingIsMarkedBeyondAnUnknownVersion()
    {
        QCOMPARE(overwritten({version(9, 7, text(9)), version(5, 1, text(5)), version(4, 1, text(4))}, 9), Times());
        QCOMPARE(overwritten({version(9, 0, text(9)), version(5, 1, text(5)), version(4, 1, text(4))}, 9), Times());
    }

    void eventsFollowFromTheReplacedVersion()
    {
        std::vector<Version> versions{version(5, 4, text(5)), version(4, 3, {}), version(3, 2, text(3)),
                                      version(2, 0, text(2))};
        relateVersions(versions, timeOf(5));
        using Event = Version::Event;
        const std::vector expected{Event::Created, Event::Deleted, Event::Replaced, Event::Created};
        QVERIFY(std::ranges::equal(versions, expected, {}, &Version::event));
        QVERIFY(versions[0].isCurrent && !versions[1].isCurrent);
        QVERIFY(versions[0].replaces == (RecordVersion{timeOf(4), {4}}));
        QVERIFY(!versions[3].replaces);
    }

    void aReplacedVersionThatIsUnknownExisted()
    {
        std::vector<Version> versions{version(5, 4, text(5))};
        relateVersions(versions, timeOf(5));
        QVERIFY(versions[0].event == Version::Event::Replaced);
        QVERIFY(!versions[0].replaces && versions[0].followsGap);
    }

    void aMigratedVersionFollowsAGapUnlessAnOlderOneIsKnown()
    {
        const Version migrated{
            .record = RecordPointer(Record::create(application, timeOf(5), {5}, Record::Kind::Value, {}, {}, {}, {1}))};
        std::vector<Version> versions{migrated};
        relateVersions(versions, timeOf(5));
        QVERIFY(versions[0].followsGap && findPrevious(versions).isMissing);

        versions = {migrated, version(3, 0, text(3))};
        relateVersions(versions, timeOf(5));
        QVERIFY(!versions[0].followsGap && !versions[1].isOverwritten);
        QCOMPARE(findPrevious(versions).version, &versions[1]);
    }

    void thePreviousTextIsFoundBehindEqualOnesButNotBehindAGap()
    {
        std::vector<Version> versions{version(5, 4, text(1)), version(4, 2, text(1)), version(2, 0, text(2))};
        relateVersions(versions, timeOf(5));
        QCOMPARE(findPrevious(versions).version, &versions[2]);

        versions[1] = version(4, 3, text(1));
        relateVersions(versions, timeOf(5));
        QVERIFY(findPrevious(versions).isMissing && !findPrevious(versions).version);
    }

    void textsAreComparedWithoutWhatNodesAdd()
    {
        const auto hash
            = [](const char *path, const char *text) { return textHashOf(*ResourcePath::parse(path), text); };
        QCOMPARE(hash("/app/a", "{\n  \"config\": 1,\n  \"updated_at\": \"1\"\n}\n"),
                 hash("/app/a", "{\n  \"config\": 1,\n  \"updated_at\": \"2\"\n}\n"));
        QVERIFY(hash("/app/a", "{\n  \"config\": 1,\n  \"updated_at\": \"1\"\n}\n")
                != hash("/app/a", "{\n  \"config\": 2,\n  \"updated_at\": \"1\"\n}\n"));
        QCOMPARE(hash("/app/a/web-hooks/h", "{\n  \"_seen\": \"1\",\n  \"name\": \"h\"\n}\n"),
                 hash("/app/a/web-hooks/h", "{\n  \"_seen\": \"2\",\n  \"name\": \"h\"\n}\n"));
    }
};

QTEST_APPLESS_MAIN(TestVersion)

} // namespace tst_version

#include "tst_version.moc"
