// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "mountnamespace.h"
#include "needs.h"
#include "nodeprocess.h"
#include "prometheustext.h"
#include "restclient.h"
#include "storage/backupfile.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QStorageInfo>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>
#include <csignal>
#include <memory>

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>

namespace tst_backups
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr qint64 mebibyte = qint64(1024) * 1024;

/// Creates a file that takes this much space on its disk.
bool allocate(const QString &path, qint64 bytes)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && posix_fallocate(file.handle(), 0, bytes) == 0;
}

/// Makes a file take all but this much of the free space in a folder.
bool leaveFree(const QString &folder, qint64 bytes)
{
    return allocate(folder + u"/filler"_s, QStorageInfo(folder).bytesAvailable() - bytes);
}

int modeOf(const QString &path)
{
    struct stat file = {};
    return stat(QFile::encodeName(path).constData(), &file) == 0 ? int(file.st_mode & 0777) : -1;
}

/// Returns the paths and bodies of all records in a backup, or the error.
QByteArray contentOf(const QString &backup)
{
    QByteArray content;
    const auto error = readBackup(backup, [&content](const RecordPointer &record) {
        content.append(record->pathText()).append(' ').append(record->body());
        return true;
    });
    return error ? error->sentence.toUtf8() : content;
}

} // namespace

/// Tests the scheduled backups of real nodes.
class TestBackups : public QObject
{
    Q_OBJECT

public:
    static void initMain() { enterMountNamespace(); }

private Q_SLOTS:
    void init();
    void cleanup();

    void aBackupIsCompleteAndPrivate();
    void aNodeWithoutAFolderReportsNoBackups();
    void onlyTheOldestOwnBackupsAreRemoved();
    void theNewestBackupDecidesAfterARestart();
    void aNodeThatLostItsDiskKeepsTheEarlierBackups();
    void backupsFromTheFutureNeitherCountNorGo();
    void aBackupInUseAsDataFileStays();
    void aFailureIsReportedAndRetried();
    void aDamagedDataFileReplacesNoBackup();
    void aFullBackupDiskCostsNoGoodBackup();
    void theDataFileKeepsItsReserve();
    void aHangingDiskBlocksNeitherRequestsNorTheStop();
    void aHangingBackupEndsBeforeTheDataDiskIsFull();
    void aKilledNodeLeavesNoPartialFile();
    void checkTestsTheFolder();

private:
    [[nodiscard]] bool start(const QString &every, int keep = 100, const QStringList &further = {});
    /// Starts the node and waits until its first backup hangs.
    [[nodiscard]] bool startHanging();
    /// Runs the node once without backups. Returns its id.
    [[nodiscard]] QString makeDataFile();
    [[nodiscard]] bool mountDisk(const QString &folder, int mebibytes);
    [[nodiscard]] int put(const QByteArray &name, const QByteArray &config = "{}") const;
    [[nodiscard]] QJsonObject cluster() const { return jsonOf(RestClient(m_node->port()).get("/cluster")); }
    [[nodiscard]] double attempts(const char *result) const;
    [[nodiscard]] double age() const { return metric(*m_node, "nesoi_backup_age_seconds").value_or(-1); }
    [[nodiscard]] pid_t backupProcess() const;
    /// Returns the names of all files in the folder of the backups, in order.
    [[nodiscard]] QStringList files() const { return QDir(m_backups).entryList(QDir::Files | QDir::Hidden); }
    [[nodiscard]] QStringList backups() const { return QDir(m_backups).entryList({u"nesoi-*"_s}, QDir::Files); }
    [[nodiscard]] QString pathOf(const QString &name) const { return m_backups + u'/' + name; }
    /// Copies the data file as a backup with this age in seconds. Returns its name.
    [[nodiscard]] QString addBackup(const QString &id, qint64 seconds) const;

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_data; ///< The folder of the data file.
    QString m_backups;
    QString m_hangs; ///< While this folder exists, the backups of startHanging() hang.
    QString m_mounted;
    std::unique_ptr<NodeProcess> m_node;
};

void TestBackups::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_data = m_folder->filePath(u"data"_s);
    m_backups = m_folder->filePath(u"new/backups"_s);
    m_hangs = m_folder->filePath(u"hangs"_s);
    QVERIFY(QDir().mkdir(m_data));
    m_node = std::make_unique<NodeProcess>(m_data + u"/nesoi.db"_s);
}

void TestBackups::cleanup()
{
    m_node.reset();
    if (!m_mounted.isEmpty())
        umount2(QFile::encodeName(m_mounted).constData(), MNT_DETACH);
    m_mounted.clear();
}

bool TestBackups::start(const QString &every, int keep, const QStringList &further)
{
    return m_node->start(
        QStringList{u"--backup-dir"_s, m_backups, u"--backup-every"_s, every, u"--backup-keep"_s, QString::number(keep)}
        + further);
}

bool TestBackups::startHanging()
{
    qputenv("ASAN_OPTIONS", qgetenv("ASAN_OPTIONS") + ":verify_asan_link_order=0"); // The disk is loaded first.
    qputenv("HANGING_DISK", m_hangs.toLocal8Bit());
    qputenv("HANGING_PROCESS", "nesoid-backup");
    qputenv("LD_PRELOAD", HANGING_DISK_PATH);
    const bool isStarted = QDir().mkdir(m_hangs) && start(u"1h"_s);
    qunsetenv("LD_PRELOAD");
    return isStarted && QTest::qWaitFor([this] { return QFile::exists(m_hangs + u"/waiting"_s); }, testPatienceMs);
}

QString TestBackups::makeDataFile()
{
    if (!m_node->start() || put("shop") != 201)
        return {};
    const QString id = cluster()[u"self"].toObject()[u"id"].toString();
    return m_node->terminate() == 0 ? id : QString();
}

bool TestBackups::mountDisk(const QString &folder, int mebibytes)
{
    const QByteArray size = "size=" + QByteArray::number(mebibytes) + 'm';
    if (QDir().mkpath(folder) && mount("tmpfs", QFile::encodeName(folder).constData(), "tmpfs", 0, size.data()) == 0)
        m_mounted = folder;
    return !m_mounted.isEmpty();
}

int TestBackups::put(const QByteArray &name, const QByteArray &config) const
{
    return RestClient(m_node->port()).put("/app/" + name, applicationBody(name, config)).status;
}

double TestBackups::attempts(const char *result) const
{
    return metric(*m_node, "nesoi_backups_total", {{"result", result}}).value_or(-1);
}

pid_t TestBackups::backupProcess() const
{
    const QStringList processes = QDir(u"/proc"_s).entryList({u"[0-9]*"_s}, QDir::Dirs);
    for (const QString &process : processes) {
        QFile arguments(u"/proc/%1/cmdline"_s.arg(process));
        if (arguments.open(QIODevice::ReadOnly)
            && arguments.readAll().startsWith("nesoid-backup\0"_ba + QByteArray::number(m_node->pid()) + '\0'))
            return process.toInt();
    }
    return 0;
}

QString TestBackups::addBackup(const QString &id, qint64 seconds) const
{
    const QString time = QDateTime::currentDateTimeUtc().addSecs(-seconds).toString(u"yyyyMMdd'T'HHmmss'Z'");
    const QString name = u"nesoi-%1-%2.db"_s.arg(time, id);
    return QDir().mkpath(m_backups) && QFile::copy(m_node->dataFile(), pathOf(name)) ? name : QString();
}

void TestBackups::aBackupIsCompleteAndPrivate()
{
    const QString keyFile = m_folder->filePath(u"cluster.key"_s);
    QCOMPARE(m_node->run({u"--new-cluster-key"_s, keyFile}), 0);
    const QStringList key{u"--cluster-key-file"_s, keyFile};
    QProcess printer;
    printer.start(QStringLiteral(NESOID_PATH), key + QStringList{u"--admin-token"_s});
    QVERIFY(printer.waitForFinished(testPatienceMs));
    const QByteArray admin = "Authorization: Bearer " + printer.readAllStandardOutput().trimmed() + "\r\n";
    QVERIFY2(m_node->start(key), m_node->log());
    RestClient client(m_node->port());
    QCOMPARE(client.put("/app/shop", applicationBody("shop", "\"first\""), admin).status, 201);
    QCOMPARE(client.put("/app/shop", applicationBody("shop", "\"second\""), admin).status, 200);
    QCOMPARE(client.put("/tokens/ci", "{\"name\": \"ci\", \"allow\": {\"/app\": \"read\"}}", admin).status, 201);
    const QByteArray hook
        = "{\"name\": \"h\", \"endpoint\": \"http://127.0.0.1:1/\", \"secret\": \"open-sesame-open-sesame\"}";
    QCOMPARE(client.put("/app/other/web-hooks/h", hook, admin).status, 201);
    const QString id = jsonOf(client.get("/cluster", admin))[u"self"].toObject()[u"id"].toString();
    QCOMPARE(m_node->terminate(), 0);

    QVERIFY2(start(u"1h"_s, 1, key), m_node->log());
    QTRY_VERIFY2(m_node->log().contains("Wrote the backup"), m_node->log());
    QCOMPARE(files().size(), 1);
    QVERIFY(QRegularExpression(u"^nesoi-\\d{8}T\\d{6}Z-%1\\.db$"_s.arg(id)).match(files().first()).hasMatch());
    const QString backup = pathOf(files().first());
    QCOMPARE(modeOf(backup), 0600);
    QCOMPARE(modeOf(m_backups), 0700);
    const QByteArray content = contentOf(backup);
    for (const char *part : {"\"first\"", "\"second\"", "/tokens/ci", "open-sesame"})
        QVERIFY2(content.contains(part), content);

    NodeProcess restored(backup);
    QVERIFY2(restored.start(key), restored.log());
    QVERIFY(RestClient(restored.port()).get("/app/shop", admin).body.contains("second"));
}

void TestBackups::aNodeWithoutAFolderReportsNoBackups()
{
    QVERIFY(m_node->start());
    QVERIFY(!metric(*m_node, "nesoi_backup_age_seconds"));
    QVERIFY(cluster()[u"backup"].isNull());
}

void TestBackups::onlyTheOldestOwnBackupsAreRemoved()
{
    const QString id = makeDataFile();
    const QString oldest = addBackup(id, 30'000);
    const QString older = addBackup(id, 20'000);
    QStringList staying{addBackup(id, 10'000), addBackup(u"0123456789abcdef"_s, 40'000)};
    for (const QString &name : {QString(oldest + u".gz"_s), u"nesoi-before-the-upgrade-%1.db"_s.arg(id),
                                u".nesoi-0123456789abcdef-1.partial"_s, u"notes"_s}) {
        QVERIFY(allocate(pathOf(name), 1));
        staying << name;
    }
    QVERIFY(start(u"1h"_s, 2));
    QTRY_COMPARE(attempts("ok"), 1);
    for (const QString &name : std::as_const(staying))
        QVERIFY2(files().contains(name), qPrintable(name));
    QVERIFY(!files().contains(oldest) && !files().contains(older));
    QCOMPARE(files().size(), staying.size() + 1);
}

void TestBackups::theNewestBackupDecidesAfterARestart()
{
    const QString id = makeDataFile();
    const QStringList before{addBackup(id, 200'000), addBackup(id, 80'000)};
    for (int i = 0; i < 3; ++i) {
        QVERIFY(start(u"1d"_s, 1));
        QTRY_VERIFY(age() >= 80'000 && age() < 81'000);
        QVERIFY(cluster()[u"backup"].toObject()[u"age_s"].toInteger() >= 80'000);
        QCOMPARE(metric(*m_node, "nesoi_backup_bytes"), double(QFileInfo(pathOf(before.last())).size()));
        QTRY_VERIFY(metric(*m_node, "nesoi_uptime_seconds") > 1); // Long enough for a backup that was due.
        QCOMPARE(attempts("ok"), 0);
        m_node->kill();
    }
    QCOMPARE(files(), before);

    QVERIFY(start(u"80006s"_s, 1)); // Due while the node runs.
    QTRY_COMPARE(attempts("ok"), 1);
    QVERIFY(age() < 1000);
    QCOMPARE(files().size(), 1);
}

void TestBackups::aNodeThatLostItsDiskKeepsTheEarlierBackups()
{
    const QString good = addBackup(makeDataFile(), 100);
    QVERIFY(QDir(m_data).removeRecursively() && QDir().mkdir(m_data));
    QVERIFY(start(u"1s"_s, 1));
    QTRY_VERIFY(attempts("ok") >= 3);
    QVERIFY(files().contains(good));
}

void TestBackups::backupsFromTheFutureNeitherCountNorGo()
{
    const QString future = addBackup(makeDataFile(), -1'000'000);
    QVERIFY(start(u"1h"_s, 1));
    QTRY_COMPARE(attempts("ok"), 1);
    QCOMPARE(files().size(), 2);
    QCOMPARE(files().last(), future);
    QCOMPARE(m_node->terminate(), 0);
    QVERIFY(start(u"1h"_s, 1));
    QTRY_VERIFY(m_node->log().contains(("The newest backup is "_L1 + pathOf(files().first())).toUtf8()));
}

void TestBackups::aBackupInUseAsDataFileStays()
{
    const QString inUse = pathOf(addBackup(makeDataFile(), 100));
    m_node = std::make_unique<NodeProcess>(inUse);
    QVERIFY(start(u"1h"_s, 1));
    QTRY_COMPARE(attempts("ok"), 1);
    QVERIFY(QFile::exists(inUse));
}

void TestBackups::aFailureIsReportedAndRetried()
{
    const QString obstacle = QFileInfo(m_backups).path();
    QVERIFY(allocate(obstacle, 1));
    QVERIFY(start(u"1h"_s));
    QTRY_VERIFY(attempts("failed") >= 1);
    QTRY_VERIFY(m_node->log().contains("The backup has failed: " + obstacle.toUtf8() + " is not a folder."));
    QVERIFY(RestClient(m_node->port()).get("/metrics").body.contains("\nnesoi_backup_age_seconds +Inf\n"));
    QCOMPARE(cluster()[u"backup"].toObject(),
             QJsonObject({{u"age_s"_s, QJsonValue::Null}, {u"every_s"_s, 3600}, {u"failing"_s, true}}));
    QCOMPARE(put("shop"), 201);

    QVERIFY(QFile::remove(obstacle));
    QTRY_COMPARE(attempts("ok"), 1);
    QVERIFY(std::isfinite(age()));
    QCOMPARE(cluster()[u"backup"].toObject()[u"failing"].toBool(true), false);
}

void TestBackups::aDamagedDataFileReplacesNoBackup()
{
    QVERIFY(m_node->start());
    QCOMPARE(put("shop", "\"precious\""), 201);
    QCOMPARE(m_node->terminate(), 0); // Now the record is in the file itself.
    QVERIFY(start(u"1s"_s, 1));
    QTRY_VERIFY(attempts("ok") >= 1);

    QFile file(m_node->dataFile());
    QVERIFY(file.open(QIODevice::ReadWrite | QIODevice::Unbuffered));
    QVERIFY(file.seek(file.readAll().indexOf("precious")));
    QCOMPARE(file.write("q"), 1);
    QTRY_VERIFY(attempts("failed") >= 2);
    QVERIFY2(m_node->log().contains("has failed its integrity check"), m_node->log());
    QCOMPARE(m_node->terminate(), 0);
    QCOMPARE(files().size(), 1);
    QVERIFY(contentOf(pathOf(files().first())).contains("precious"));
}

void TestBackups::aFullBackupDiskCostsNoGoodBackup()
{
    NEEDS("namespaces");
    QVERIFY(mountDisk(m_backups, 2));
    const QString good = addBackup(makeDataFile(), 100);
    QVERIFY(leaveFree(m_backups, 8192));
    QVERIFY(start(u"1s"_s, 1));
    QTRY_VERIFY(attempts("failed") >= 2);
    QCOMPARE(files(), QStringList({u"filler"_s, good}));
    QVERIFY(age() >= 100);

    QVERIFY(QFile::remove(pathOf(u"filler"_s)));
    QTRY_VERIFY(attempts("ok") >= 1);
    QVERIFY(!backups().contains(good));
}

void TestBackups::theDataFileKeepsItsReserve()
{
    NEEDS("namespaces");
    QVERIFY(mountDisk(m_data, 70));
    m_backups = m_data + u"/backups"_s;
    QVERIFY(m_node->start());
    QCOMPARE(put("large", '"' + QByteArray(1'000'000, 'x') + '"'), 201);
    QCOMPARE(m_node->terminate(), 0);
    QVERIFY(start(u"1s"_s));
    QTRY_VERIFY(attempts("failed") >= 1);
    QTRY_VERIFY(m_node->log().contains("a reserve for the data file"));
    QVERIFY(backups().size() >= 3);
    QCOMPARE(files(), backups());
    QVERIFY(QStorageInfo(m_data).bytesAvailable() >= 63 * mebibyte);
    QCOMPARE(put("shop"), 201);
}

void TestBackups::aHangingDiskBlocksNeitherRequestsNorTheStop()
{
    QVERIFY2(startHanging(), m_node->log());
    const pid_t child = backupProcess();
    QVERIFY(child > 0);
    QCOMPARE(kill(child, SIGSTOP), 0); // Like a process that waits for a server, it reacts only to SIGKILL.
    QTRY_VERIFY([child] {
        QFile status(u"/proc/%1/status"_s.arg(child));
        return status.open(QIODevice::ReadOnly) && status.readAll().contains("(stopped)");
    }());
    QCOMPARE(put("shop"), 201);
    QVERIFY(std::isinf(age()));
    QCOMPARE(m_node->terminate(), 0);
    QCOMPARE(backups(), QStringList());
    QCOMPARE(files().size(), 1); // The partial file.

    QVERIFY(start(u"1h"_s));
    QTRY_COMPARE(attempts("ok"), 1);
    QCOMPARE(files(), backups());
}

void TestBackups::aHangingBackupEndsBeforeTheDataDiskIsFull()
{
    NEEDS("namespaces");
    QVERIFY(mountDisk(m_data, 16));
    QVERIFY2(startHanging(), m_node->log());
    QVERIFY(leaveFree(m_data, 4 * mebibyte));
    QTRY_VERIFY(m_node->log().contains("The backup has failed: The disk of the data file is nearly full."));
    QCOMPARE(put("shop"), 201);

    QVERIFY(QDir().rename(m_hangs, m_hangs + u".over"_s));
    QTRY_COMPARE(attempts("ok"), 1); // A data disk that is nearly full does not prevent backups to another one.
}

void TestBackups::aKilledNodeLeavesNoPartialFile()
{
    QVERIFY2(startHanging(), m_node->log());
    QCOMPARE(files().size(), 1);
    QCOMPARE(backups(), QStringList());
    m_node->kill();
    QTRY_COMPARE(files(), QStringList());
}

void TestBackups::checkTestsTheFolder()
{
    const QStringList check{u"--address"_s,     u"127.0.0.1"_s, u"--port"_s,       u"0"_s,   u"--data-file"_s,
                            m_node->dataFile(), u"--check"_s,   u"--backup-dir"_s, m_backups};
    QCOMPARE(m_node->run(check), 0);
    const QString parent = QFileInfo(m_backups).path();
    QVERIFY(!QFile::exists(parent));
    QVERIFY(allocate(parent, 1));
    QCOMPARE(m_node->run(check), 1);
    QVERIFY2(m_node->log().contains(parent.toUtf8() + " is not a folder"), m_node->log());
}

QTEST_GUILESS_MAIN(TestBackups)

} // namespace tst_backups

#include "tst_backups.moc"
