// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "notifysocket.h"
#include "rawclient.h"

#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QTest>

#include <tuple>

#include <sys/ptrace.h>
#include <sys/wait.h>

namespace tst_systemd
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

QByteArray contents(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Returns 0 if there is no thread with this name.
pid_t findThread(const NodeProcess &node, const QByteArray &name)
{
    const QDir threads(u"/proc/%1/task"_s.arg(node.pid()));
    for (const QString &thread : threads.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        if (contents(threads.filePath(thread + "/comm"_L1)).trimmed() == name)
            return thread.toInt();
    }
    return 0;
}

/// Returns how often the main thread has gone to sleep.
int countSleeps(const NodeProcess &node)
{
    const QByteArray status = contents(u"/proc/%1/task/%1/status"_s.arg(node.pid()));
    const QByteArray key("\nvoluntary_ctxt_switches:");
    const qsizetype begin = status.indexOf(key) + key.size();
    return status.sliced(begin, status.indexOf('\n', begin) - begin).trimmed().toInt();
}

int statusOf(const NodeProcess &node, QByteArrayView path)
{
    const auto response = RawClient(node.port()).request("GET", path);
    return response ? response->status : 0;
}

/// Returns the next message that is not for the watchdog.
QByteArray receiveNews(const NotifySocket &systemd)
{
    QByteArray message = systemd.receive();
    while (message == "WATCHDOG=1")
        message = systemd.receive();
    return message;
}

} // namespace

/// Tests the messages of a node to systemd.
class SystemdTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void tellsThatItIsReadyThatItRunsAndThatItStops();
    void isReadyOnceTheNodeHasSoughtOtherMembers();
    void saysWhyItWaitsUntilItHasTheData();
    void isSilentWhileAWorkerHangs();
};

void SystemdTest::tellsThatItIsReadyThatItRunsAndThatItStops()
{
    const NotifySocket systemd;
    NodeProcess node;
    QVERIFY2(node.start(), node.log());
    QCOMPARE(receiveNews(systemd), QByteArray("READY=1"));
    for (int i = 0; i < 3; ++i)
        QCOMPARE(systemd.receive(), QByteArray("WATCHDOG=1"));
    node.signal(SIGTERM);
    QCOMPARE(receiveNews(systemd), QByteArray("STOPPING=1"));
    QCOMPARE(node.waitForExit(), 0);
}

void SystemdTest::isReadyOnceTheNodeHasSoughtOtherMembers()
{
    const NotifySocket systemd;
    NodeProcess node;
    QElapsedTimer timer;
    timer.start();
    QVERIFY2(node.start({u"--seed"_s, u"127.0.0.1:1"_s}), node.log()); // Nothing is there.
    QCOMPARE(receiveNews(systemd), QByteArray("READY=1"));
    QCOMPARE_GE(timer.elapsed(), 4900); // It seeks them for five seconds.
    QCOMPARE(statusOf(node, "/readyz"), 200);
}

void SystemdTest::saysWhyItWaitsUntilItHasTheData()
{
    NodeProcess seed;
    QVERIFY2(seed.start(), seed.log());
    seed.suspend();
    const NotifySocket systemd;
    NodeProcess node;
    QVERIFY2(node.start({u"--begin-alone"_s, u"never"_s, u"--seed"_s, u"127.0.0.1:%1"_s.arg(seed.port())}), node.log());
    QByteArray messages;
    QTRY_VERIFY(messages.append(systemd.takeAll()).contains("STATUS=Waiting for a node that has the cluster's data."));
    QVERIFY(messages.startsWith("STATUS=Reading the data file.\n"));
    QVERIFY(!messages.contains("READY=1"));

    seed.signal(SIGCONT);
    QTRY_VERIFY(messages.append(systemd.takeAll()).contains("STATUS=\nREADY=1\n"));
}

void SystemdTest::isSilentWhileAWorkerHangs()
{
    const NotifySocket systemd;
    NodeProcess node;
    QVERIFY2(node.start({u"--threads"_s, u"2"_s}), node.log());
    QCOMPARE(receiveNews(systemd), QByteArray("READY=1"));
    QTRY_VERIFY(findThread(node, "http-1") != 0);
    const pid_t worker = findThread(node, "http-1");
    if (::ptrace(PTRACE_SEIZE, worker, nullptr, nullptr) != 0)
        QSKIP("This system lets no process stop threads of another.");
    QCOMPARE(::ptrace(PTRACE_INTERRUPT, worker, nullptr, nullptr), 0L);
    QCOMPARE(::waitpid(worker, nullptr, __WALL), worker);

    std::ignore = systemd.dropAll();
    const int before = countSleeps(node);
    QTRY_VERIFY(countSleeps(node) >= before + 6); // Only the watchdog's timer wakes the main thread.
    QVERIFY(systemd.dropAll() <= 1); // The worker may have run since the last check.

    QCOMPARE(::ptrace(PTRACE_DETACH, worker, nullptr, nullptr), 0L);
    QCOMPARE(systemd.receive(), QByteArray("WATCHDOG=1"));
    QCOMPARE(node.terminate(), 0);
}

QTEST_GUILESS_MAIN(SystemdTest)

} // namespace tst_systemd

#include "tst_systemd.moc"
