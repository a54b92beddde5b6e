// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/clusterkeys.h"
#include "nodeprocess.h"
#include "restclient.h"
#include "savedtexts.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

#include <cstdlib>

#include <fcntl.h>
#include <unistd.h>

namespace tst_keyfile
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr int patienceMs = isSanitized ? 120'000 : 30'000;

QByteArray contentOf(const QString &name)
{
    QFile file(name);
    return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
}

void write(const QString &name, const QByteArray &content)
{
    QFile file(name);
    if (!file.open(QFile::WriteOnly, QFile::ReadOwner | QFile::WriteOwner) || file.write(content) != content.size())
        qFatal("Cannot write %s.", qPrintable(name));
}

QStringList withKey(const QString &file)
{
    return {u"--cluster-key-file"_s, file};
}

/// Returns the header field with the administrator's token of the first of these keys.
QByteArray tokenField(const QByteArray &keys)
{
    return "Authorization: Bearer " + ClusterKeys::parse(keys)->adminTokens().constFirst() + "\r\n";
}

qsizetype countOfMembers(const NodeProcess &node, const QByteArray &token)
{
    return jsonOf(RestClient(node.port()).get("/cluster", token))["members"_L1].toArray().size();
}

/// Returns what the node knows about the other member of two.
QJsonObject otherMember(const NodeProcess &node, const QByteArray &token)
{
    const QJsonObject cluster = jsonOf(RestClient(node.port()).get("/cluster", token));
    const QJsonArray members = cluster["members"_L1].toArray();
    const auto other = std::ranges::find_if(
        members, [&cluster](const QJsonValue &member) { return member["id"_L1] != cluster["self"_L1]["id"_L1]; });
    return other == members.end() ? QJsonObject() : (*other).toObject();
}

bool hasOtherOldKey(const NodeProcess &node, const QByteArray &token)
{
    return otherMember(node, token)["old_key"_L1].toBool();
}

QString stateOfOther(const NodeProcess &node, const QByteArray &token)
{
    return otherMember(node, token)["state"_L1].toString();
}

} // namespace

/// Tests the options for cluster keys with real nodes.
class TestKeyFile : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void aNewFileIsPrivateAndReplacesNone();
    void aNewFileIsSynced();
    void aNewFileThatCannotBeWrittenIsRemoved();
    void theTokenOfTheFirstKeyIsPrinted();
    void aFileIsReadAsPeopleSaveIt();
    void aFileThatAllUsersCanReadOrWriteIsRefused();
    void aNodeThatHadAKeyDoesNotStartWithoutOne();
    void aChangedFileIsReadAfterSighup();
    void aChangedFileIsReadWithoutASignal();
    void inATerminalSighupReloadsAndClosingStops();
    void aMemberWithARemovedKeyIsShutOut();
    void secretsAreNeitherLoggedNorMeasured();

private:
    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_file;
};

/// Each test has a file with one key.
void TestKeyFile::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_file = m_folder->filePath(u"cluster.key"_s);
    write(m_file, ClusterKeys::newLine());
}

void TestKeyFile::aNewFileIsPrivateAndReplacesNone()
{
    const QString file = m_folder->filePath(u"new.key"_s);
    NodeProcess node;
    QCOMPARE(node.run({u"--new-cluster-key"_s, file}), 0);
    const QByteArray content = contentOf(file);
    QVERIFY(ClusterKeys::parse(content).ok());
    const auto others = QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
    QCOMPARE(QFile::permissions(file) & others, QFile::Permissions());

    QCOMPARE(node.run({u"--new-cluster-key"_s, file}), 1);
    QCOMPARE(contentOf(file), content);
}

void TestKeyFile::aNewFileIsSynced()
{
    QDir disk(m_folder->filePath(u"disk"_s));
    QVERIFY(disk.mkpath(u"."_s));
    QProcess program;
    program.start(u"env"_s,
                  {u"LD_PRELOAD="_s + QStringLiteral(HANGING_DISK_PATH), u"HANGING_DISK="_s + disk.path(),
                   u"ASAN_OPTIONS=verify_asan_link_order=0"_s, QStringLiteral(NESOID_PATH), u"--new-cluster-key"_s,
                   m_file + u".new"_s});
    QTRY_VERIFY_WITH_TIMEOUT(disk.exists(u"waiting"_s), patienceMs);
    QVERIFY(ClusterKeys::parse(contentOf(m_file + u".new"_s)).ok());
    QVERIFY(disk.rename(disk.path(), m_folder->filePath(u"gone"_s)));
    QVERIFY(program.waitForFinished(patienceMs));
    QCOMPARE(program.exitCode(), 0);
}

void TestKeyFile::aNewFileThatCannotBeWrittenIsRemoved()
{
    const QString file = m_folder->filePath(u"new.key"_s);
    QProcess program;
    // ThreadSanitizer would exceed the limit with a temporary file of its own.
    program.start(u"env"_s,
                  {u"TMPDIR=/nonexistent"_s, u"prlimit"_s, u"--fsize=1"_s, QStringLiteral(NESOID_PATH),
                   u"--new-cluster-key"_s, file});
    QVERIFY(program.waitForFinished(patienceMs));
    QVERIFY(program.readAllStandardError().contains("cannot be created"));
    QVERIFY(!QFile::exists(file));
}

void TestKeyFile::theTokenOfTheFirstKeyIsPrinted()
{
    write(m_file, ClusterKeys::newLine() + ClusterKeys::newLine());
    QProcess program;
    program.start(QStringLiteral(NESOID_PATH), withKey(m_file) + QStringList{u"--admin-token"_s});
    QVERIFY(program.waitForFinished());
    QCOMPARE(program.exitCode(), 0);
    QCOMPARE(program.readAllStandardOutput(),
             ClusterKeys::parse(contentOf(m_file))->adminTokens().constFirst() + QByteArray("\n"));
}

void TestKeyFile::aFileIsReadAsPeopleSaveIt()
{
    const auto outputFor = [this](const QByteArray &content) {
        write(m_file, content);
        QProcess program;
        program.setProcessChannelMode(QProcess::MergedChannels);
        program.start(QStringLiteral(NESOID_PATH), withKey(m_file) + QStringList{u"--admin-token"_s});
        return program.waitForFinished(patienceMs) ? program.readAll().trimmed() : QByteArray();
    };
    const QByteArray key = ClusterKeys::newLine();
    for (const QByteArray &saved : savedTexts(key + ClusterKeys::newLine().trimmed() + " # old\n"))
        QCOMPARE(outputFor(saved), ClusterKeys::parse(key)->adminTokens().constFirst());
    QVERIFY(outputFor("# new\r\n" + key + "faulty\r\n").contains("Line 3 is not a key"));
}

void TestKeyFile::aFileThatAllUsersCanReadOrWriteIsRefused()
{
    NodeProcess node;
    for (const QFile::Permission others : {QFile::ReadOther, QFile::WriteOther}) {
        QVERIFY(QFile::setPermissions(m_file, QFile::ReadOwner | others));
        QVERIFY(!node.start(withKey(m_file)));
        QCOMPARE(node.waitForExit(), 1);
        QVERIFY2(node.log().contains("chmod o=") && node.log().contains("defaultMode"), node.log());
    }
    QVERIFY(!QFile::exists(node.dataFile()));

    QVERIFY(QFile::setPermissions(m_file, QFile::ReadOwner | QFile::ReadGroup));
    QVERIFY2(node.start(withKey(m_file)), node.log());
}

void TestKeyFile::aNodeThatHadAKeyDoesNotStartWithoutOne()
{
    NodeProcess node;
    QVERIFY2(node.start(withKey(m_file)), node.log());
    QCOMPARE(node.terminate(), 0);
    QVERIFY(!node.start());
    QCOMPARE(node.waitForExit(), 1);
    QVERIFY2(node.log().contains("--cluster-key-file"), node.log());

    QVERIFY2(node.start({u"--open"_s}), node.log());
    QCOMPARE(node.terminate(), 0);
    QVERIFY2(node.start(), node.log()); // Once is enough.
}

void TestKeyFile::aChangedFileIsReadAfterSighup()
{
    const QByteArray old = contentOf(m_file);
    const QByteArray token = tokenField(old);
    const QString otherFile = m_folder->filePath(u"other.key"_s);
    write(otherFile, old);
    NodeProcess a;
    NodeProcess b;
    QVERIFY2(a.start(clusterOptions({}, withKey(m_file))), a.log());
    QVERIFY2(b.start(clusterOptions({&a}, withKey(otherFile))), b.log());
    QTRY_COMPARE_WITH_TIMEOUT(countOfMembers(a, token), 2, patienceMs);
    QVERIFY(!hasOtherOldKey(a, token));

    write(m_file, "no key\n" + old);
    a.signal(SIGHUP);
    QTRY_VERIFY_WITH_TIMEOUT(a.log().contains("The previous keys stay in use."), patienceMs);

    write(m_file, ClusterKeys::newLine() + old);
    a.signal(SIGHUP);
    QTRY_VERIFY_WITH_TIMEOUT(hasOtherOldKey(a, token), patienceMs);
    write(otherFile, contentOf(m_file));
    b.signal(SIGHUP);
    QTRY_VERIFY_WITH_TIMEOUT(!hasOtherOldKey(a, token) && !hasOtherOldKey(b, token), patienceMs);
    RestClient(a.port()).put("/app/shop", applicationBody("shop"), token);
    QTRY_COMPARE_WITH_TIMEOUT(RestClient(b.port()).get("/app/shop", token).status, 200, patienceMs);
}

void TestKeyFile::aChangedFileIsReadWithoutASignal()
{
    NodeProcess node;
    QVERIFY2(node.start(withKey(m_file)), node.log());
    write(m_file, ClusterKeys::newLine());
    QTRY_COMPARE_WITH_TIMEOUT(countOfMembers(node, tokenField(contentOf(m_file))), 1, patienceMs);
}

void TestKeyFile::inATerminalSighupReloadsAndClosingStops()
{
    const int terminal = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
    QCOMPARE(unlockpt(terminal), 0);
    const QString log = m_folder->filePath(u"log"_s);
    QProcess node;
    node.setStandardErrorFile(log);
    node.start(u"setsid"_s,
               QStringList{u"sh"_s, u"-c"_s, uR"(exec env --default-signal=HUP "$@" <"$0")"_s,
                           QString::fromLatin1(ptsname(terminal)), QStringLiteral(NESOID_PATH),
                           u"--address=127.0.0.1"_s, u"--port=0"_s, u"--data-file"_s, m_folder->filePath(u"nesoi.db"_s)}
                   + withKey(m_file));
    QTRY_VERIFY_WITH_TIMEOUT(contentOf(log).contains(" serves "), patienceMs);
    write(m_file, ClusterKeys::newLine());
    QVERIFY(node.processId() > 0);
    kill(static_cast<pid_t>(node.processId()), SIGHUP);
    QTRY_VERIFY_WITH_TIMEOUT(contentOf(log).contains("key file has changed"), patienceMs);
    QVERIFY(!contentOf(log).contains("Stopping"));

    close(terminal);
    QVERIFY(node.waitForFinished(patienceMs));
    QVERIFY2(contentOf(log).contains("Stopped."), contentOf(log));
}

void TestKeyFile::aMemberWithARemovedKeyIsShutOut()
{
    const QByteArray oldToken = tokenField(contentOf(m_file));
    const QString oldFile = m_folder->filePath(u"old.key"_s);
    write(oldFile, contentOf(m_file));
    NodeProcess a;
    NodeProcess b;
    QVERIFY2(a.start(clusterOptions({}, withKey(m_file))), a.log());
    QVERIFY2(b.start(clusterOptions({&a}, withKey(oldFile))), b.log());
    QTRY_COMPARE_WITH_TIMEOUT(countOfMembers(a, oldToken), 2, patienceMs);
    QTRY_COMPARE(RestClient(b.port()).get("/readyz").status, 200); // Later it cannot copy the data.

    write(m_file, ClusterKeys::newLine());
    a.signal(SIGHUP);
    QTRY_VERIFY_WITH_TIMEOUT(a.log().contains("another cluster key"), patienceMs);
    const QByteArray token = tokenField(contentOf(m_file));
    QTRY_COMPARE_WITH_TIMEOUT(RestClient(a.port()).get("/app", oldToken).status, 401, patienceMs);
    QCOMPARE(RestClient(a.port()).put("/app/ours", applicationBody("ours"), token).status, 201);
    QCOMPARE(RestClient(b.port()).put("/app/theirs", applicationBody("theirs"), oldToken).status, 201);
    // By then each of them has tried to send its change.
    QTRY_COMPARE_WITH_TIMEOUT(stateOfOther(a, token), u"dead"_s, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(stateOfOther(b, oldToken), u"dead"_s, patienceMs);
    QCOMPARE(RestClient(a.port()).get("/app/theirs", token).status, 404);
    QCOMPARE(RestClient(b.port()).get("/app/ours", oldToken).status, 404);
}

void TestKeyFile::secretsAreNeitherLoggedNorMeasured()
{
    NodeProcess node;
    QVERIFY2(node.start(withKey(m_file) + QStringList{u"--log-level"_s, u"debug"_s}), node.log());
    const QByteArray key = contentOf(m_file);
    write(m_file, key.chopped(10)); // Faulty.
    node.signal(SIGHUP);
    QTRY_VERIFY_WITH_TIMEOUT(node.log().contains("The previous keys stay in use."), patienceMs);
    const QByteArray metrics = RestClient(node.port()).get("/metrics", tokenField(key)).body;
    QVERIFY(metrics.contains("nesoi_build_info"));
    QCOMPARE(node.terminate(), 0);
    const QByteArray token = ClusterKeys::parse(key)->adminTokens().constFirst();
    for (const QByteArray &secret : {key.first(10), token}) {
        QVERIFY(!node.log().contains(secret));
        QVERIFY(!metrics.contains(secret));
    }
}

QTEST_GUILESS_MAIN(TestKeyFile)

} // namespace tst_keyfile

#include "tst_keyfile.moc"
