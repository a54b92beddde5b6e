// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "needs.h"
#include "nodeprocess.h"
#include "restclient.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QtTest>

#include <algorithm>
#include <atomic>
#include <future>

#include <sys/resource.h>

namespace tst_program
{

using namespace nesoi;
using namespace Qt::StringLiterals;

/// Tests how nesoid works with shells, service managers and scripts: exit codes, messages, signals.
class ProgramTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void asksForNothingButAnswers_data();
    void asksForNothingButAnswers();
    void wrongUsageIsCode2AndPointsToHelp();

    void checkOfAMissingDataFileIsFineAndMakesNone();
    void checkOfASoundDataFileIsFine();
    void checkOfAForeignDataFileIsCode1AndOneSentence();
    void checkWorksBesideANodeThatWrites();
    void checkBesideANodeFindsDamage();
    void takenPortIsCode1AndOneSentence();

    void otherUsersCannotReadTheDataFile();
    void logIsJsonWhereAskedFor();
    void filesMayBeOpenedUpToTheHardLimit();

    void signalStopsInOrder_data();
    void signalStopsInOrder();
    void secondSignalEndsAtOnce();
    void sighupDoesNotEndIt();

private:
    static QStringList settings(const NodeProcess &node, const QStringList &others = {});
};

QStringList ProgramTest::settings(const NodeProcess &node, const QStringList &others)
{
    return QStringList{u"--address"_s, u"127.0.0.1"_s, u"--port"_s, u"0"_s, u"--data-file"_s, node.dataFile()} + others;
}

void ProgramTest::asksForNothingButAnswers_data()
{
    QTest::addColumn<QString>("option");
    QTest::newRow("help") << u"--help"_s;
    QTest::newRow("version") << u"--version"_s;
}

void ProgramTest::asksForNothingButAnswers()
{
    QFETCH(QString, option);
    NodeProcess node;
    QCOMPARE(node.run({option}), 0);
    QCOMPARE(node.log(), QByteArray());
}

void ProgramTest::wrongUsageIsCode2AndPointsToHelp()
{
    NodeProcess node;
    QCOMPARE(node.run({u"--prot"_s, u"1"_s}), 2);
    QCOMPARE(node.log(),
             QByteArray("nesoid: --prot is not an option of nesoid; did you mean --port?\nTry 'nesoid --help'.\n"));
}

void ProgramTest::checkOfAMissingDataFileIsFineAndMakesNone()
{
    NodeProcess node;
    QCOMPARE(node.run(settings(node, {u"--check"_s})), 0);
    QVERIFY(!QFile::exists(node.dataFile()));
}

void ProgramTest::checkOfASoundDataFileIsFine()
{
    NodeProcess node;
    QVERIFY2(node.start(), node.log().constData());
    QCOMPARE(node.terminate(), 0);
    QCOMPARE(node.run(settings(node, {u"--check"_s})), 0);
    QCOMPARE(node.log(), QByteArray());
}

void ProgramTest::checkOfAForeignDataFileIsCode1AndOneSentence()
{
    NodeProcess node;
    QFile file(node.dataFile());
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("a shopping list\n");
    file.close();
    QCOMPARE(node.run(settings(node, {u"--check"_s})), 1);
    QVERIFY(node.log().startsWith("nesoid: "));
    QCOMPARE(node.log().count('\n'), 1);
}

void ProgramTest::checkWorksBesideANodeThatWrites()
{
    NodeProcess node;
    QVERIFY2(node.start({u"--history-size"_s, u"0"_s}), node.log().constData()); // So it also deletes rows.
    std::atomic<bool> isDone = false;
    auto writes = std::async(std::launch::async, [&isDone, port = node.port()] {
        RestClient client(port);
        for (int i = 0; i == 0 || !isDone; ++i) {
            if (client.put("/app/shop", applicationBody("shop", QByteArray::number(i))).status / 100 != 2)
                return false;
        }
        return true;
    });
    NodeProcess check;
    bool isFine = true;
    for (int i = 0; i < 10 && isFine; ++i)
        isFine = check.run(settings(node, {u"--check"_s})) == 0;
    isDone = true;
    QVERIFY2(isFine, check.log().constData());
    QVERIFY2(writes.get(), node.log().constData());

    const QByteArray last = RestClient(node.port()).get("/app/shop").body;
    node.kill();
    QVERIFY2(node.start(), node.log().constData());
    QCOMPARE(RestClient(node.port()).get("/app/shop").body, last);
}

void ProgramTest::checkBesideANodeFindsDamage()
{
    NEEDS("sqlite3");
    NodeProcess node;
    QVERIFY2(node.start(), node.log().constData());
    QCOMPARE(RestClient(node.port()).put("/app/shop", applicationBody("shop")).status, 201);
    QCOMPARE(QProcess::execute(u"sqlite3"_s, {node.dataFile(), u".timeout 60000"_s, u"UPDATE log SET time = 1"_s}), 0);
    NodeProcess check;
    QCOMPARE(check.run(settings(node, {u"--check"_s})), 1);
    QVERIFY2(check.log().contains("is damaged"), check.log().constData());
}

void ProgramTest::takenPortIsCode1AndOneSentence()
{
    NodeProcess first;
    QVERIFY2(first.start(), first.log().constData());
    NodeProcess second;
    const QString port = QString::number(first.port());
    QCOMPARE(second.run(settings(second, {u"--port"_s, port, u"--log-level"_s, u"error"_s})), 1);
    QVERIFY(second.log().startsWith("nesoid: "));
    QVERIFY(second.log().contains(port.toLatin1()));
    QCOMPARE(second.log().count('\n'), 1);
}

void ProgramTest::otherUsersCannotReadTheDataFile()
{
    NodeProcess node;
    QVERIFY2(node.start(), node.log().constData());
    const auto others = QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
    QCOMPARE(QFile::permissions(node.dataFile()) & others, QFile::Permissions());
}

void ProgramTest::logIsJsonWhereAskedFor()
{
    NodeProcess node;
    QVERIFY2(node.start({u"--log-format"_s, u"json"_s}), node.log().constData());
    QCOMPARE(node.terminate(), 0);
    const QList<QByteArray> lines = node.log().trimmed().split('\n');
    for (const QByteArray &line : lines)
        QVERIFY2(QJsonDocument::fromJson(line).object().contains("message"_L1), line.constData());
}

void ProgramTest::filesMayBeOpenedUpToTheHardLimit()
{
    rlimit limit{};
    QCOMPARE(getrlimit(RLIMIT_NOFILE, &limit), 0);
    limit.rlim_cur = std::min<rlim_t>(limit.rlim_max / 2, 512); // The node inherits it.
    QCOMPARE(setrlimit(RLIMIT_NOFILE, &limit), 0);

    NodeProcess node;
    QVERIFY2(node.start(), node.log().constData());
    QFile limits(u"/proc/%1/limits"_s.arg(node.pid()));
    QVERIFY(limits.open(QIODevice::ReadOnly));
    const QList<QByteArray> lines = limits.readAll().split('\n');
    const auto files = std::find_if(lines.begin(), lines.end(),
                                    [](const QByteArray &line) { return line.startsWith("Max open files"); });
    QVERIFY(files != lines.end());
    const QList<QByteArray> columns = files->simplified().split(' '); // Max open files SOFT HARD files
    QCOMPARE(columns.value(3), columns.value(4));
}

void ProgramTest::signalStopsInOrder_data()
{
    QTest::addColumn<int>("number");
    QTest::newRow("SIGTERM") << SIGTERM;
    QTest::newRow("SIGINT") << SIGINT;
}

void ProgramTest::signalStopsInOrder()
{
    QFETCH(int, number);
    NodeProcess node;
    QVERIFY2(node.start(), node.log().constData());
    node.signal(number);
    QCOMPARE(node.waitForExit(), 0);
    QVERIFY(node.log().endsWith("Stopped.\n"));
}

void ProgramTest::secondSignalEndsAtOnce()
{
    NodeProcess node;
    QVERIFY2(node.start(), node.log().constData());
    node.signal(SIGSTOP); // So that both signals arrive before it ends.
    node.signal(SIGTERM);
    node.signal(SIGINT);
    node.signal(SIGCONT);
    const std::optional<int> code = node.waitForExit();
    QVERIFY2(code == 128 + SIGTERM || code == 128 + SIGINT, node.log().constData());
}

void ProgramTest::sighupDoesNotEndIt()
{
    NodeProcess node;
    QVERIFY2(node.start(), node.log().constData());
    node.signal(SIGHUP);
    QCOMPARE(node.terminate(), 0);
}

QTEST_GUILESS_MAIN(ProgramTest)

} // namespace tst_program

#include "tst_program.moc"
