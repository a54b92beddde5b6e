// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "faultyvfs.h"
#include "mountnamespace.h"
#include "needs.h"
#include "nodeprocess.h"
#include "resource/hookregistration.h"
#include "restclient.h"
#include "storage/backupfile.h"
#include "storage/database.h"
#include "storage/format4.h"
#include "storage/schema.h"
#include "writerfixture.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QLoggingCategory>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <map>
#include <tuple>

#include <sqlite3.h>
#include <sys/mount.h>
#include <sys/wait.h>
#include <unistd.h>

namespace tst_migration
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

QByteArray bytesOf(const QString &name)
{
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

bool writeBytes(const QString &name, const QByteArray &bytes)
{
    QFile file(name);
    return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.flush()
        && file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
}

/// Returns a file that released/write-files has made.
QString released(int format, const QString &suffix)
{
    return QFileInfo(QFINDTESTDATA("released/write-files")).path() + u"/format%1%2"_s.arg(format).arg(suffix);
}

/// Copies a released data file with its write-ahead log. node: "a", "b" or "pruned".
bool install(int format, const QString &node, const QString &file)
{
    const QString source = released(format, u"-%1.db"_s.arg(node));
    QFile::remove(file + u"-wal"_s);
    QFile::remove(file + u"-shm"_s);
    return writeBytes(file, bytesOf(source))
        && (!QFile::exists(source + u"-wal"_s) || writeBytes(file + u"-wal"_s, bytesOf(source + u"-wal"_s)));
}

qint64 formatOf(const QString &file)
{
    auto database = Database::open(file, SQLITE_OPEN_READONLY, {});
    return database ? database->integer("PRAGMA user_version").value_or(0) : 0;
}

/// Returns the records of a file by path, the newest first. Returns none if there is an error.
std::map<QByteArray, std::vector<RecordPointer>> recordsIn(const QString &file)
{
    std::map<QByteArray, std::vector<RecordPointer>> records;
    const auto error = readBackup(file, [&records](const RecordPointer &record) {
        records[record->pathText().toByteArray()].push_back(record);
        return true;
    });
    return error ? decltype(records)() : records;
}

/// Returns all of recordsIn() as one text.
QByteArray contentOf(const QString &file)
{
    QByteArray text;
    for (const auto &[at, records] : recordsIn(file)) {
        for (const RecordPointer &record : records)
            text += at + entityTag(*record) + QByteArray::number(record->changedAt.ticks) + ' '
                + QByteArray::number(record->replaces.ticks) + record->body().toByteArray();
    }
    return text;
}

/// Starts and stops a node in this process. Returns why it did not start.
QString startOnce(const SqliteLog::Settings &settings)
{
    return Fixture(settings).refusal;
}

/// The nodes of the released files had receivers and members on loopback addresses.
const QStringList noDeliveries{u"--hook-deny"_s, u"127.0.0.0/8"_s};

} // namespace

/// Tests the data files of earlier releases.
class TestMigration : public QObject
{
    Q_OBJECT

public:
    static void initMain() { enterMountNamespace(); }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<int>("format");
        QTest::newRow("3afa10b") << 4;
        QTest::newRow("bc0fe3e") << 10;
    }
    void init()
    {
        QFETCH_GLOBAL(const int, format);
        QLoggingCategory::setFilterRules(u"nesoi.storage.info=false"_s);
        setTime(QDateTime::currentMSecsSinceEpoch() * 1000);
        m_format = format;
        m_folder.emplace();
        m_file = m_folder->filePath(u"nesoi.db"_s);
        m_copy = m_file + u".format"_s + QString::number(format);
        QVERIFY(install(m_format, u"a"_s, m_file));
    }

    void aNodeRespondsAsTheReleaseDid()
    {
        const QJsonObject state = QJsonDocument::fromJson(bytesOf(released(m_format, u".json"_s))).object();
        const QJsonObject responses = state["responses"_L1].toObject();
        QCOMPARE(responses.size(), 7);
        NodeProcess node(m_file);
        for (const bool isFirstStart : {true, false}) {
            QVERIFY2(node.start(noDeliveries), node.log().constData());
            QCOMPARE(node.log().contains(m_copy.toUtf8()), isFirstStart);
            RestClient client(node.port());
            QCOMPARE(jsonOf(client.get("/cluster"))["self"_L1]["id"_L1], state["id"_L1]);
            for (auto entry = responses.begin(); entry != responses.end(); ++entry) {
                const RawResponse response = client.get(entry.key().toUtf8());
                QCOMPARE(response.body, entry->toObject()["body"_L1].toString().toUtf8());
                QCOMPARE(response.field("ETag"), entry->toObject()["etag"_L1].toString().toUtf8());
            }
            QCOMPARE(client.get("/app/deleted").status, 404);
            QVERIFY(client.get("/app/deleted/history/previous").body.contains("last text"));
            node.kill();
        }
    }

    void theHistoryIsLinkedAndSecretsAndMembersStay()
    {
        {
            const Fixture node({.file = m_file});
            QCOMPARE(node.refusal, QString());
            QCOMPARE(parseHook(node.store.find(path("/app/shop/web-hooks/served"))->body()).secret,
                     "the secret of the web-hook"_ba);
            QCOMPARE(node.writer->savedMemberAddresses(), std::vector{*NetworkAddress::fromText("127.0.4.2:16553")});
            QCOMPARE(node.writer->generation(), quint64(3));
        }
        auto records = recordsIn(m_file);
        const std::vector<RecordPointer> &shop = records["/app/shop"];
        QCOMPARE(shop.size(), size_t(3));
        QVERIFY(shop[0]->replaces == shop[1]->time && shop[1]->replaces == shop[2]->time);
        QVERIFY(shop[2]->replaces == HybridTime() && records["/app/late"].at(0)->replaces == HybridTime());
        const std::vector<RecordPointer> &deleted = records["/app/deleted"];
        QVERIFY(deleted.size() == 2 && deleted[0]->isTombstone() && deleted[0]->replaces == deleted[1]->time);
        if (m_format == 4) { // It has only the last heartbeat of each text, so the time of the first one is lost.
            QCOMPARE(records["/srv/quiet/beating"].size(), size_t(1));
            QCOMPARE(records["/srv/web/alive"].size(), size_t(2));
            QVERIFY(records["/srv/web/alive"][1]->replaces == format4::unknownVersion);
        }
    }

    void historyThatWasPrunedIsMarked()
    {
        QVERIFY(install(4, u"pruned"_s, m_file));
        QCOMPARE(startOnce({.file = m_file}), QString());
        auto records = recordsIn(m_file);
        QVERIFY(records["/app/first"].at(0)->replaces == HybridTime());
        QCOMPARE(records["/app/shop"].size(), size_t(8));
        QVERIFY(records["/app/shop"].back()->replaces == format4::unknownVersion);
    }

    void onlyPendingNotificationsAreDeliveredAfterwards()
    {
        const Fixture node({.file = m_file});
        QCOMPARE(node.refusal, QString());
        Checkpoints checkpoints;
        const QString other = m_folder->filePath(u"b.db"_s);
        QVERIFY(install(m_format, u"b"_s, other));
        for (const std::vector<Checkpoint> &ofNode :
             {node.writer->checkpoints(), Fixture({.file = other}).writer->checkpoints()}) {
            for (const Checkpoint &checkpoint : ofNode)
                checkpoints.merge(checkpoint);
        }
        const std::vector dead{node.store.find(path("/srv/web/dead"))};
        QByteArrayList due;
        for (const RecordPointer &hook : node.store.members(ResourcePath::allHooks(), {}).records) {
            const quint64 state = subjectState(node.store, hook->path().subject(), dead);
            const Checkpoint *last = checkpoints.find(hook->path());
            if (last ? !last->isAccepted || last->state != state || last->registration != hook->version() : state != 0)
                due += hook->pathText().toByteArray();
        }
        QCOMPARE(due, QByteArrayList{"/app/shop/web-hooks/pending"});
        QVERIFY(checkpoints.find(path(due.first()))->pendingMs > 1000);
    }

    void nodesThatEachMigrateAgree()
    {
        const QString other = m_folder->filePath(u"b.db"_s);
        QVERIFY(install(m_format, u"b"_s, other));
        NodeProcess a(m_file);
        NodeProcess b(other);
        QVERIFY(a.start(clusterOptions({}, noDeliveries)) && b.start(clusterOptions({&a}, noDeliveries)));
        for (const char *at : {"/app", "/srv", "/srv/web", "/srv/quiet"})
            QTRY_COMPARE(RestClient(b.port()).get(at).field("ETag"), RestClient(a.port()).get(at).field("ETag"));
        QVERIFY(a.terminate() == 0 && b.terminate() == 0);
        const Fixture one({.file = m_file});
        const Fixture two({.file = other});
        const qint64 period = one.store.grace().periodOf(clusterClock.now());
        QVERIFY(one.store.fingerprint(period) == two.store.fingerprint(period));
    }

    void theCopyHasTheOldFormatAndTheSameRecords()
    {
        QCOMPARE(startOnce({.file = m_file}), QString());
        QCOMPARE(formatOf(m_file), schema::currentVersion);
        QCOMPARE(formatOf(m_copy), m_format);
        QVERIFY(!(QFile::permissions(m_copy) & (QFile::ReadGroup | QFile::ReadOther)));
        QVERIFY(contentOf(m_copy).contains("/app/late")); // It was in the write-ahead log.
        QCOMPARE(contentOf(m_copy), contentOf(m_file));
    }

    void aCheckChangesNothing()
    {
        const auto report = SqliteLog::check({.file = m_file});
        QVERIFY(report && report->records > 10);
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files), (QStringList{u"nesoi.db"_s, u"nesoi.db-wal"_s}));
        QVERIFY(bytesOf(m_file) == bytesOf(released(m_format, u"-a.db"_s)));
        QVERIFY(bytesOf(m_file + u"-wal"_s) == bytesOf(released(m_format, u"-a.db-wal"_s)));
    }

    void aDamagedFileIsNotMigrated()
    {
        QVERIFY(install(m_format, u"b"_s, m_file));
        const QByteArray damaged = bytesOf(m_file).replace("last text", "LAST TEXT");
        QVERIFY(writeBytes(m_file, damaged));
        QVERIFY(!SqliteLog::check({.file = m_file}));
        QVERIFY(startOnce({.file = m_file}).contains(u"row 2, /app/deleted, is corrupt"_s));
        QVERIFY(bytesOf(m_file) == damaged && !QFile::exists(m_copy));
    }

    void aFaultAtAnyStepLosesNothing_data()
    {
        QTest::addColumn<int>("result");
        QTest::addColumn<bool>("isBackup"); // It has a journal instead of a write-ahead log.
        QTest::newRow("kill") << FaultyVfs::killsProcess << false;
        QTest::newRow("kill, restored backup") << FaultyVfs::killsProcess << true;
        QTest::newRow("full") << SQLITE_FULL << false;
        QTest::newRow("error") << SQLITE_IOERR << false;
    }
    void aFaultAtAnyStepLosesNothing()
    {
        QFETCH(const int, result);
        QFETCH(const bool, isBackup);
        QCOMPARE(startOnce({.file = m_file}), QString());
        const QByteArray content = contentOf(m_file);
        const QByteArray backup = bytesOf(m_copy);
        int calls = 0;
        for (bool hasStarted = false; !hasStarted; ++calls) {
            QVERIFY(QFile::remove(m_copy) && install(m_format, u"a"_s, m_file));
            QVERIFY(!isBackup || (QFile::remove(m_file + u"-wal"_s) && writeBytes(m_file, backup)));
            hasStarted = startsDespite(calls, result);
            std::ignore = startsDespite(calls, result); // The next attempt meets a fault, too.
            QCOMPARE(startOnce({.file = m_file}), QString());
            QCOMPARE(contentOf(m_file), content);
            QCOMPARE(contentOf(m_copy), content);
            QCOMPARE(formatOf(m_copy), m_format);
            QVERIFY(calls < 500);
        }
        QVERIFY(calls > 15);
    }

    void aDiskWithAnyFreeSpaceLosesNothing()
    {
        NEEDS("namespaces");
        QCOMPARE(startOnce({.file = m_file}), QString());
        const QByteArray content = contentOf(m_file);
        const QTemporaryDir disk;
        const QByteArray folder = QFile::encodeName(disk.path());
        const QString file = disk.filePath(u"nesoi.db"_s);
        int failures = 0;
        for (int size = 72;; size += 4) { // In KiB
            QCOMPARE(mount("tmpfs", folder.constData(), "tmpfs", 0, qPrintable(u"size=%1k"_s.arg(size))), 0);
            const auto unmount = qScopeGuard([&folder] { umount2(folder.constData(), MNT_DETACH); });
            QVERIFY(install(m_format, u"a"_s, file));
            const QString refusal = startOnce({.file = file});
            failures += refusal.contains(u"was not migrated"_s) && refusal.contains(u"MiB of free space"_s) ? 1 : 0;
            QCOMPARE(mount(nullptr, folder.constData(), nullptr, MS_REMOUNT, "size=1m"), 0);
            QCOMPARE(startOnce({.file = file}), QString());
            QCOMPARE(contentOf(file), content);
            QCOMPARE(contentOf(disk.filePath(QFileInfo(m_copy).fileName())), content);
            if (refusal.isEmpty())
                break;
            QVERIFY(size < 1000);
        }
        QVERIFY(failures > 5);
    }

private:
    /// Opens the file in another process, whose disk fails after some calls. Returns whether that has succeeded.
    [[nodiscard]] bool startsDespite(int calls, int result) const
    {
        const pid_t child = fork();
        if (child == 0) {
            FaultyVfs disk;
            sqlite3_vfs_register(sqlite3_vfs_find(FaultyVfs::name().constData()), 1); // The copy uses it, too.
            disk.failAfter(calls, FaultyVfs::AnyCall, result);
            Store store;
            const auto log
                = SqliteLog::open({.file = m_file}, [&](const RecordPointer &one) { return store.apply(one); });
            _exit(log ? 0 : 1);
        }
        int status = 1;
        return waitpid(child, &status, 0) == child && status == 0;
    }

    int m_format = 0;
    std::optional<QTemporaryDir> m_folder;
    QString m_file;
    QString m_copy;
};

QTEST_GUILESS_MAIN(TestMigration)

} // namespace tst_migration

#include "tst_migration.moc"
