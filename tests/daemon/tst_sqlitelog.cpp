// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "faultyvfs.h"
#include "mountnamespace.h"
#include "needs.h"
#include "storage/schema.h"
#include "storage/sqlitelog.h"
#include "store/store.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <array>
#include <csignal>
#include <cstddef>
#include <map>
#include <thread>

#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sqlite3.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace tst_sqlitelog
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr NodeId elsewhere{0xfedcba9876543210};

/// Makes a system call fail with an error until the calling thread ends. Returns whether that is possible.
bool failInThisThread(int call, int error)
{
    std::array<sock_filter, 4> filter{{BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
                                       BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, quint32(call), 0, 1),
                                       BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | quint32(error)),
                                       BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)}};
    const sock_fprog program{.len = quint16(filter.size()), .filter = filter.data()};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

/// Returns the content of a record as text, for comparisons.
using Content = std::tuple<QByteArray, quint64, quint64, quint64, quint64, QByteArray, QByteArray, Record::Kind>;

Content content(const Record &record)
{
    return {record.path().text(),        record.time.ticks,
            record.author.value,         record.changedAt.ticks,
            record.replaces.ticks,       record.client().toByteArray(),
            record.body().toByteArray(), record.kind};
}

using MutableRecord = QExplicitlySharedDataPointer<Record>;

MutableRecord value(QByteArrayView path, quint64 time, NodeId author = elsewhere, QByteArray body = "{}\n"_ba)
{
    return MutableRecord(Record::create(*ResourcePath::parse(path), {time}, author, Record::Kind::Value, body, {},
                                        "10.0.0.7", {time - 1}));
}

MutableRecord tombstone(QByteArrayView path, quint64 time, NodeId author = elsewhere)
{
    return MutableRecord(Record::create(*ResourcePath::parse(path), {time}, author, Record::Kind::Tombstone, {}));
}

std::optional<StorageError> append(SqliteLog &log, const std::vector<MutableRecord> &records, bool sweep = false)
{
    std::vector<Record *> raw;
    for (const MutableRecord &record : records)
        raw.push_back(record.data());
    return log.append(raw, sweep);
}

/// An open log with its state, like in a Writer.
struct OpenLog {
    explicit OpenLog(const SqliteLog::Settings &settings)
        : result(SqliteLog::open(settings, [this](const RecordPointer &record) {
            rows.push_back(content(*record));
            writes = std::max(writes, record->time.ticks / 1000);
            return store.apply(record);
        }))
    {
    }

    SqliteLog *operator->() { return result->get(); }
    [[nodiscard]] bool ok() const { return result.ok(); }
    [[nodiscard]] QString sentence() const { return result ? QString() : result.error().sentence; }

    /// Appends one record and applies it. The times of these records are 1000, 2000, …
    bool put(QByteArrayView path, const QByteArray &body = "{}\n"_ba) { return write(path, Record::Kind::Value, body); }
    bool remove(QByteArrayView path) { return write(path, Record::Kind::Tombstone, {}); }

    /// Puts a host. If its text stays the same, this is a refresh.
    bool putHost(QByteArrayView path, const QByteArray &text = "x"_ba, bool sweep = false)
    {
        const RecordPointer current = store.find(*ResourcePath::parse(path));
        const bool isRefresh = current && current->body() == text;
        return write(path, Record::Kind::Value, text, sweep, isRefresh ? current->changedAt : HybridTime());
    }

    bool write(QByteArrayView path, Record::Kind kind, const QByteArray &body, bool sweep = false,
               HybridTime changedAt = {})
    {
        const MutableRecord record(
            Record::create(*ResourcePath::parse(path), {(writes + 1) * 1000}, elsewhere, kind, body, changedAt));
        if (append(**result, {record}, sweep))
            return false;
        ++writes;
        applyToStore(RecordPointer(record.data()));
        return true;
    }

    /// Like a Writer.
    void applyToStore(const RecordPointer &record) { (*result)->noteChange(record, store.apply(record)); }

    Store store;
    std::vector<Content> rows; // The records that were loaded.
    quint64 writes = 0; // Records of put(), remove() and putHost(), also from before the file was opened.
    Result<std::unique_ptr<SqliteLog>, StorageError> result;
};

/// Returns the place for temporary folders: in memory if possible, because no test here needs data to survive power
/// loss.
QString scratch()
{
    const QString memory = u"/dev/shm"_s;
    return (QFileInfo(memory).isWritable() ? memory : QDir::tempPath()) + u"/tst_sqlitelog-XXXXXX"_s;
}

QByteArray bytesOf(const QString &name)
{
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void writeBytes(const QString &name, const QByteArray &bytes)
{
    QFile file(name);
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
}

/// Returns a folder's files with their content, without FILE.lock. The content of a -shm is left out, because it is
/// only SQLite's temporary data.
std::map<QString, QByteArray> snapshot(const QString &folder)
{
    std::map<QString, QByteArray> files;
    for (const QString &name : QDir(folder).entryList(QDir::Files | QDir::Hidden)) {
        if (!name.endsWith(u".lock"_s))
            files[name] = name.endsWith(u"-shm"_s) ? QByteArray() : bytesOf(folder + u'/' + name);
    }
    return files;
}

/// Runs SQL on a file like a user with a sqlite3 shell. Returns the first column of the first row as text.
QByteArray shell(const QString &file, const char *sql)
{
    sqlite3 *handle = nullptr;
    QByteArray answer;
    if (sqlite3_open(QFile::encodeName(file).constData(), &handle) == SQLITE_OK) {
        char *message = nullptr;
        sqlite3_exec(
            handle, sql,
            [](void *out, int, char **values, char **) {
                if (static_cast<QByteArray *>(out)->isNull())
                    *static_cast<QByteArray *>(out) = values[0] ? values[0] : "";
                return 0;
            },
            &answer, &message);
        if (message)
            answer = QByteArray("error: ") + message;
        sqlite3_free(message);
    }
    sqlite3_close(handle);
    return answer;
}

QByteArray versionStatement(int version)
{
    return "PRAGMA application_id = 0x4e65736f; PRAGMA user_version = " + QByteArray::number(version);
}

} // namespace

class TestSqliteLog : public QObject
{
    Q_OBJECT

public:
    static void initMain() { enterMountNamespace(); }

private Q_SLOTS:
    void init()
    {
        m_folder.emplace(scratch());
        QVERIFY(m_folder->isValid());
        m_file = m_folder->filePath(u"nesoi.db"_s);
    }
    void cleanup() { m_folder.reset(); }

    // ---- A new file

    void aNewFileHasAnIdentityAndNoRecords()
    {
        OpenLog log({.file = m_file});
        QVERIFY2(log.ok(), qPrintable(log.sentence()));
        QVERIFY(log->nodeId().value != 0);
        QCOMPARE(log->generation(), quint64(1));
        QCOMPARE(log->notedTime(), 0);
        QVERIFY(log.rows.empty());
        QVERIFY(!QFile::exists(m_file + u".new"_s));
    }

    void twoNewFilesHaveDifferentIdentities()
    {
        OpenLog one({.file = m_file});
        OpenLog other({.file = m_folder->filePath(u"other.db"_s)});
        QVERIFY(one->nodeId() != other->nodeId());
    }

    void whatACrashLeftOfANewFileIsRemoved()
    {
        writeBytes(m_file + u".new"_s, "half a file"_ba);
        writeBytes(m_file + u".new-journal"_s, "half a journal"_ba);
        OpenLog log({.file = m_file});
        QVERIFY2(log.ok(), qPrintable(log.sentence()));
        QVERIFY(!QFile::exists(m_file + u".new"_s));
        QVERIFY(!QFile::exists(m_file + u".new-journal"_s));
    }

    void aWriteAheadLogWithoutItsFileIsRefused()
    {
        OpenLog log({.file = m_file});
        QVERIFY(log.put("/app/a"));
        const QTemporaryDir crash(scratch());
        const QString copy = copyTo(crash);
        QVERIFY(QFile::remove(copy));
        const auto before = snapshot(crash.path());
        QVERIFY(OpenLog({.file = copy}).sentence().contains(u"is missing, but "_s + copy + u"-wal"_s));
        QVERIFY(!SqliteLog::check({.file = copy}));
        QVERIFY(snapshot(crash.path()) == before);
    }

    void otherUsersLoseTheirAccessButAGroupDoesNot()
    {
        QVERIFY(OpenLog({.file = m_file}).ok());
        for (const auto &[before, after] : {std::pair(0644U, 0600U), std::pair(0640U, 0640U)}) {
            QCOMPARE(chmod(qPrintable(m_file), before), 0);
            OpenLog log({.file = m_file});
            for (const QString &suffix : {u""_s, u"-wal"_s, u"-shm"_s}) {
                struct stat status = {};
                QCOMPARE(stat(qPrintable(m_file + suffix), &status), 0);
                QCOMPARE(status.st_mode & 0777, after);
            }
        }
    }

    void aFolderThatIsNotThereIsNamed()
    {
        OpenLog log({.file = m_folder->filePath(u"no/such/nesoi.db"_s)});
        QVERIFY(log.sentence().contains(m_folder->filePath(u"no/such"_s) + u" does not exist"_s));
    }

    void aDiskThatFailsWhileTheFileIsMadeLeavesNoFile_data() { everyFault(); }
    void aDiskThatFailsWhileTheFileIsMadeLeavesNoFile()
    {
        QFETCH(const unsigned, kinds);
        QFETCH(const int, result);
        FaultyVfs disk;
        int failures = 0;
        for (int calls = 0;; ++calls) {
            disk.failAfter(calls, kinds, result);
            OpenLog log({.file = m_file, .vfs = FaultyVfs::name()});
            if (log.ok())
                break;
            ++failures;
            QVERIFY2(log.sentence().contains(m_file), qPrintable(log.sentence()));
            QVERIFY(!QFile::exists(m_file + u".new"_s));
            if (QFile::exists(m_file)) // Only opening it failed, so it is complete.
                QVERIFY(SqliteLog::check({.file = m_file}).ok());
            QVERIFY(calls < 200);
            QFile::remove(m_file);
        }
        QVERIFY(failures > 0 || kinds == FaultyVfs::Truncate);
    }

    // ---- Reading back

    void whatIsAppendedIsReadBack()
    {
        std::vector<Content> written;
        {
            OpenLog log({.file = m_file});
            const std::vector records{
                value("/app/dm", 1, NodeId{5}, "{\n  \"name\": \"\xc3\xa4\xf0\x9f\x90\x99\"\n}\n"_ba),
                value("/srv/dm/host1", 0x7fffffffffffffff),
                value("/srv/dm/web-hooks/hook", 3, NodeId{1}, QByteArray(200'000, 'x')),
                tombstone("/app/dm/web-hooks/hook", 4, NodeId{5}),
                MutableRecord(Record::create(*ResourcePath::parse("/srv/dm/host2"), {5}, elsewhere,
                                             Record::Kind::ShortLivedTombstone, {})),
                MutableRecord(Record::create(*ResourcePath::parse("/srv/dm/host3"), {0xffffffffffffffff}, elsewhere,
                                             Record::Kind::Value, "{}\n"_ba, {7}))};
            for (const MutableRecord &record : records)
                written.push_back(content(*record));
            QVERIFY(!append(**log.result, records));
        }
        OpenLog again({.file = m_file});
        QCOMPARE(again.rows, written);
    }

    void theIdentityStaysAndTheGenerationCountsUp()
    {
        NodeId id;
        for (quint64 start = 1; start <= 3; ++start) {
            OpenLog log({.file = m_file});
            QCOMPARE(log->generation(), start);
            if (start == 1)
                id = log->nodeId();
            QCOMPARE(log->nodeId(), id);
        }
    }

    void sequencesRiseFromStartToStart()
    {
        quint64 last = 0;
        for (int start = 0; start < 2; ++start) {
            OpenLog log({.file = m_file});
            const std::vector records{value("/app/a", 1), value("/app/b", 2)};
            QVERIFY(!append(**log.result, records));
            QCOMPARE(records[0]->sequence, last + 1);
            QCOMPARE(records[1]->sequence, last + 2);
            last += 2;
        }
    }

    void aSymbolicLinkIsTheFileThatItNames()
    {
        QVERIFY(OpenLog({.file = m_file}).ok());
        const QString link = m_folder->filePath(u"link.db"_s);
        QVERIFY(QFile::link(m_file, link));
        OpenLog log({.file = link});
        QVERIFY2(log.ok(), qPrintable(log.sentence()));
        OpenLog second({.file = m_file});
        QVERIFY(second.sentence().contains(u"is in use"_s));
    }

    void aSymbolicLinkToAMissingFileIsRefused()
    {
        const QString link = m_folder->filePath(u"link.db"_s);
        QVERIFY(QFile::link(m_file, link));
        const QString sentence = OpenLog({.file = link}).sentence();
        QVERIFY2(sentence.contains(u"is a symbolic link to"_s), qPrintable(sentence));
        QCOMPARE(SqliteLog::check({.file = link}).error().sentence, sentence);
        QVERIFY(!QFile::exists(m_file));
    }

    void aFileIsCreatedWithEitherWayToNameIt_data()
    {
        QTest::addColumn<int>("call");
        QTest::addColumn<int>("error");
#ifdef SYS_link
        QTest::newRow("no hard links, as on FAT") << SYS_link << EPERM;
#else
        QTest::newRow("no hard links, as on FAT") << SYS_linkat << EPERM;
#endif
        QTest::newRow("no flags for rename, as on NFS") << SYS_renameat2 << EINVAL;
    }

    void aFileIsCreatedWithEitherWayToNameIt()
    {
        QFETCH(int, call);
        QFETCH(int, error);
        bool isCreated = false;
        std::thread([&] { isCreated = failInThisThread(call, error) && OpenLog({.file = m_file}).ok(); }).join();
        QVERIFY(isCreated);
        QVERIFY(!QFile::exists(m_file + u".new"_s));
        QVERIFY(OpenLog({.file = m_file}).put("/app/a"));
    }

    // ---- History

    void historyIsCountedTheSameAfterAStart()
    {
        SqliteLog::Statistics before;
        {
            OpenLog log({.file = m_file});
            for (int i = 0; i < 20; ++i)
                QVERIFY(log.put(i % 2 ? "/app/a" : "/app/b", QByteArray(i * 10, ' ')));
            before = log->statistics();
        }
        QCOMPARE(before.liveRows, 2);
        QCOMPARE(before.historyRows, 18);
        OpenLog again({.file = m_file});
        QCOMPARE(again->statistics().liveRows, before.liveRows);
        QCOMPARE(again->statistics().historyRows, before.historyRows);
        QCOMPARE(again->statistics().historyBytes, before.historyBytes);
    }

    void historyBeyondTheBudgetIsPrunedOldestFirst()
    {
        {
            OpenLog log({.file = m_file, .historyBytes = 1000});
            for (int i = 0; i < 50; ++i)
                QVERIFY(log.put("/app/a", QByteArray::number(i).rightJustified(100)));
            QVERIFY(log->wantsPruning());
            while (log->wantsPruning())
                QVERIFY(!log->prune(7));
            QVERIFY(log->statistics().historyBytes <= 1000);
            QCOMPARE(log->statistics().historyRows + qint64(log->statistics().pruned), 49);
        }
        OpenLog again({.file = m_file});
        QVERIFY(again.rows.size() > 1);
        for (size_t i = 0; i < again.rows.size(); ++i)
            QCOMPARE(std::get<1>(again.rows[i]), quint64(50 - again.rows.size() + 1 + i) * 1000);
        QCOMPARE(again.store.find(*ResourcePath::parse("/app/a"))->body().trimmed(), "49"_ba);
    }

    void pruningNeverMakesASequenceComeAgain()
    {
        quint64 sequence = 0;
        {
            OpenLog log({.file = m_file, .historyBytes = 0});
            QVERIFY(log.put("/app/a"));
            const MutableRecord later = value("/app/a", 1'000'000);
            QVERIFY(!append(**log.result, {later}));
            log.applyToStore(RecordPointer(later.data()));
            // A late record that was not newer: even the last row is history.
            const MutableRecord stale = value("/app/a", 2);
            QVERIFY(!append(**log.result, {stale}));
            log.applyToStore(RecordPointer(stale.data()));
            QVERIFY(!log->prune(100));
            QCOMPARE(log->statistics().pruned, quint64(2));
            sequence = stale->sequence;
        }
        OpenLog again({.file = m_file});
        QVERIFY2(again.ok(), qPrintable(again.sentence()));
        QCOMPARE(again.rows.size(), size_t(1));
        const MutableRecord next = value("/app/b", 3);
        QVERIFY(!append(**again.result, {next}));
        QCOMPARE(next->sequence, sequence + 1);
    }

    // ---- Refreshes

    void onlyTheLastChangeOfARefreshedHostIsHistory()
    {
        OpenLog log({.file = m_file});
        for (int i = 0; i < 20; ++i)
            QVERIFY(log.putHost("/srv/dm/one"));
        QCOMPARE(log->outdatedRows(), size_t(18));
        QCOMPARE(log->statistics().liveRows, 1);
        QCOMPARE(log->statistics().historyRows, 1);
        QVERIFY(log.putHost("/srv/dm/two", "x"_ba, true));
        QCOMPARE(log->outdatedRows(), size_t(0));
        QCOMPARE(shell(m_file, "SELECT group_concat(time) FROM log"), "1000,20000,21000"_ba);
    }

    void pruningSweepsAsWell()
    {
        OpenLog log({.file = m_file});
        for (int i = 0; i < 20; ++i)
            QVERIFY(log.putHost("/srv/dm/one"));
        QVERIFY(!log->prune(1));
        QCOMPARE(log->outdatedRows(), size_t(0));
        QCOMPARE(shell(m_file, "SELECT count(*) FROM log"), "2"_ba);
    }

    void refreshesSpareTheHistoryOfAllOthers()
    {
        {
            OpenLog log({.file = m_file});
            QVERIFY(log.put("/app/a", "1"_ba) && log.put("/app/a", "2"_ba)); // 1, 2
            for (const char *saying : {"a", "a", "b", "b", "b", "a"}) // 3…8
                QVERIFY(log.putHost("/srv/dm/one", saying));
            QVERIFY(log.putHost("/srv/dm/one", "a"_ba, true)); // 9
            QVERIFY(log.putHost("/srv/dm/other", "a"_ba, true)); // 10
            QCOMPARE(log->statistics().historyRows, 4); // The application's first row, and three changes of the host.
        }
        OpenLog again({.file = m_file});
        QVERIFY2(again.ok(), qPrintable(again.sentence()));
        std::vector<quint64> writes;
        for (const Content &row : again.rows)
            writes.push_back(std::get<1>(row) / 1000);
        QCOMPARE(writes, (std::vector<quint64>{1, 2, 3, 5, 8, 9, 10}));
    }

    void whatACrashLeftOutdatedIsStillSoAfterAStart()
    {
        OpenLog log({.file = m_file});
        QVERIFY(log.putHost("/srv/dm/one", "before"_ba));
        for (int i = 0; i < 20; ++i)
            QVERIFY(log.putHost(i % 2 ? "/srv/dm/one" : "/srv/dm/two"));
        const QTemporaryDir crash(scratch());
        OpenLog after({.file = copyTo(crash)});
        QVERIFY2(after.ok(), qPrintable(after.sentence()));
        QCOMPARE(after->outdatedRows(), size_t(16));
        QCOMPARE(after->outdatedRows(), log->outdatedRows());
        QCOMPARE(after->statistics().liveRows, 2);
        QCOMPARE(after->statistics().historyRows, 3);
        QCOMPARE(after->statistics().historyBytes, log->statistics().historyBytes);
        QVERIFY(after.putHost("/srv/dm/one", "x"_ba, true));
        QCOMPARE(after->statistics().pruned, quint64(16));
    }

    void aCrashBetweenRefreshesAndSweepsHoldsTheNewest()
    {
        OpenLog log({.file = m_file, .historyBytes = 2000});
        for (int i = 1; i <= 200; ++i) {
            QVERIFY(log.putHost("/srv/dm/host-" + QByteArray::number(i % 7), QByteArray::number(i / 50), i % 5 == 0));
            if (i % 60 == 0)
                QVERIFY(!log->prune(3));
            if (i % 3 != 0)
                continue;
            const QTemporaryDir crash(scratch());
            OpenLog after({.file = copyTo(crash), .historyBytes = 2000});
            QVERIFY2(after.ok(), qPrintable(after.sentence()));
            QCOMPARE(after.writes, quint64(i));
            QCOMPARE(after->outdatedRows(), log->outdatedRows());
            const ResourcePath service = *ResourcePath::parse("/srv/dm");
            QCOMPARE(after.store.membersTag(service), log.store.membersTag(service));
        }
    }

    void sweepingNeverMakesASequenceComeAgain()
    {
        quint64 sequence = 0;
        {
            OpenLog log({.file = m_file});
            QVERIFY(log.putHost("/srv/dm/one") && log.putHost("/srv/dm/one"));
            QVERIFY(log.put("/srv/dm/one", "something else"_ba));
            QVERIFY(!log->prune(0));
            sequence = log.store.find(*ResourcePath::parse("/srv/dm/one"))->sequence;
        }
        OpenLog again({.file = m_file});
        QCOMPARE(again.rows.size(), size_t(2));
        const MutableRecord next = value("/app/a", 2'000'000);
        QVERIFY(!append(**again.result, {next}));
        QCOMPARE(next->sequence, sequence + 1);
    }

    void aSweepThatFailsIsTriedAgain()
    {
        FaultyVfs disk;
        {
            OpenLog log({.file = m_file, .vfs = FaultyVfs::name()});
            for (int i = 0; i < 10; ++i)
                QVERIFY(log.putHost("/srv/dm/one"));
            disk.failAfter(0, FaultyVfs::Write, SQLITE_FULL);
            QVERIFY(!log.putHost("/srv/dm/one", "x"_ba, true));
            QVERIFY(log->prune(1));
            QCOMPARE(log->outdatedRows(), size_t(8));
            QCOMPARE(log->statistics().pruned, quint64(0));
            disk.heal();
            QVERIFY(log.putHost("/srv/dm/one", "x"_ba, true));
            QCOMPARE(log->statistics().pruned, quint64(8));
        }
        OpenLog again({.file = m_file});
        QVERIFY2(again.ok(), qPrintable(again.sentence()));
        QCOMPARE(again.rows.size(), size_t(3)); // The first one, and the last two.
    }

    void aForgottenTombstoneTakesOutdatedRowsAlong()
    {
        OpenLog log({.file = m_file});
        for (int i = 0; i < 5; ++i)
            QVERIFY(log.putHost("/srv/dm/one"));
        for (int i = 0; i < 3; ++i)
            QVERIFY(log.putHost("/srv/dm/other"));
        QVERIFY(log.remove("/srv/dm/one"));
        const std::vector gone = log.store.tombstones();
        QVERIFY(!log->drop(gone));
        log.store.drop(gone);
        QCOMPARE(log->outdatedRows(), size_t(1)); // Of the other.
        QCOMPARE(log->statistics().liveRows, 1);
        QCOMPARE(log->statistics().historyRows, 1);
        const QTemporaryDir crash(scratch());
        OpenLog after({.file = copyTo(crash)});
        QVERIFY2(after.ok(), qPrintable(after.sentence()));
        QCOMPARE(after.rows.size(), size_t(3));
        QCOMPARE(after->outdatedRows(), size_t(1));
    }

    // ---- Forgotten deletions

    void aForgottenTombstoneTakesItsHistoryAlong()
    {
        {
            OpenLog log({.file = m_file});
            QVERIFY(log.put("/app/gone", "old"));
            QVERIFY(log.put("/app/stays"));
            QVERIFY(log.put("/app/gone", "new"));
            QVERIFY(log.remove("/app/gone"));
            QVERIFY(!log->drop(log.store.tombstones()));
            QCOMPARE(log->statistics().liveRows, 1);
            QCOMPARE(log->statistics().historyRows, 0);
            QCOMPARE(log->statistics().historyBytes, 0);
        }
        OpenLog again({.file = m_file});
        QVERIFY2(again.ok(), qPrintable(again.sentence()));
        QCOMPARE(again.rows.size(), size_t(1));
        QVERIFY(!again.store.findIncludingTombstone(*ResourcePath::parse("/app/gone")));
    }

    void aFileWhoseRowsAreAllForgottenIsNotNew()
    {
        {
            OpenLog log({.file = m_file});
            QVERIFY(log.put("/app/gone") && log.remove("/app/gone"));
            QVERIFY(!log->drop(log.store.tombstones()));
        }
        OpenLog again({.file = m_file, .joinsCluster = true});
        QVERIFY2(again.ok(), qPrintable(again.sentence()));
        QVERIFY(again.rows.empty());
        QVERIFY(again->hasData());
    }

    void forgettingATombstoneSparesWhatCameAfterIt()
    {
        {
            OpenLog log({.file = m_file});
            QVERIFY(log.remove("/app/a"));
            const std::vector<RecordPointer> forgotten = log.store.tombstones();
            QCOMPARE(forgotten.size(), size_t(1));
            QVERIFY(log.put("/app/a", "back"));
            QVERIFY(!log->drop(forgotten));
        }
        OpenLog again({.file = m_file});
        QCOMPARE(again.rows.size(), size_t(1));
        QCOMPARE(again.store.find(*ResourcePath::parse("/app/a"))->body(), "back"_ba);
    }

    void eachPeriodNotesTheLastRow()
    {
        {
            OpenLog log({.file = m_file});
            QVERIFY(!log->endPeriod(3));
            QVERIFY(log.put("/app/a") && log.put("/app/b"));
            QVERIFY(!log->endPeriod(3));
            QCOMPARE(log->lastRows(), (std::vector<quint64>{0, 2}));
        }
        OpenLog again({.file = m_file});
        QCOMPARE(again->lastRows(), (std::vector<quint64>{0, 2}));
        QVERIFY(again.put("/app/c"));
        QVERIFY(!again->endPeriod(3) && !again->endPeriod(3));
        QCOMPARE(again->lastRows(), (std::vector<quint64>{2, 3, 3}));
        QCOMPARE(shell(m_file, "SELECT group_concat(period || ' ' || seq, ', ') FROM running"), "2 2, 3 3, 4 3"_ba);
    }

    // ---- What else is kept

    void theNodeIdAndTheNotedTimeOutliveARestart()
    {
        {
            OpenLog log({.file = m_file});
            QVERIFY(!log->changeNodeId(elsewhere));
            QCOMPARE(log->nodeId(), elsewhere);
            QVERIFY(!log->noteTime(4711));
        }
        OpenLog again({.file = m_file});
        QCOMPARE(again->nodeId(), elsewhere);
        QCOMPARE(again->notedTime(), 4711);
    }

    void checkpointsAreKept()
    {
        const Checkpoint one{.hook = *ResourcePath::parse("/app/a/web-hooks/one"),
                             .registration = {{1}, {2}},
                             .state = 0xfedcba9876543210,
                             .isAccepted = true,
                             .pendingMs = 5,
                             .time = {6},
                             .leader = elsewhere,
                             .others = {{NodeId{7}, HybridTime{3}}}};
        Checkpoint other = one;
        other.hook = *ResourcePath::parse("/srv/s/web-hooks/other");
        other.isAccepted = false;
        other.isGivenUp = true;
        {
            OpenLog log({.file = m_file});
            QVERIFY(!log->keepCheckpoints({{one, other}}));
            other.time = {8};
            QVERIFY(!log->keepCheckpoints({{other}})); // The first one stays.
        }
        {
            OpenLog log({.file = m_file});
            QCOMPARE(log->checkpoints(), (std::vector<Checkpoint>{one, other}));
        }
        QCOMPARE(shell(m_file, "UPDATE checkpoint SET state = 1 WHERE hook LIKE '/srv/%'"), QByteArray());
        OpenLog damaged({.file = m_file});
        QCOMPARE(damaged->checkpoints(), std::vector<Checkpoint>{one});
        QVERIFY(!damaged->keepCheckpoints({}, SqliteLog::OtherCheckpoints::AreDropped));
        QCOMPARE(damaged->checkpoints(), std::vector<Checkpoint>());
    }

    void membersAreRemembered()
    {
        const NetworkAddress last = *NetworkAddress::fromText("10.0.0.3:6553");
        {
            OpenLog log({.file = m_file});
            QVERIFY(!log->saveMemberAddresses({*NetworkAddress::fromText("10.0.0.1:6553"), last}));
            QVERIFY(!log->saveMemberAddresses({last}));
        }
        OpenLog again({.file = m_file});
        QCOMPARE(again->members(), std::vector<NetworkAddress>{last});
    }

    void theRosterIsRemembered()
    {
        const NetworkAddress address = *NetworkAddress::fromText("10.0.0.3:6553");
        Roster roster{.past = Roster::Past::Named, .hasLoneWrites = true, .heldSince = 7, .firstAddress = address};
        roster.members = {{.id = {1}, .generation = 2, .address = address, .version = "0.2.0 L1", .downMs = 5},
                          {.id = {~quint64(0)}, .generation = 1, .address = address, .hasLeft = true}};
        {
            OpenLog log({.file = m_file});
            QVERIFY(log->roster() == Roster());
            QVERIFY(!log->saveMemberAddresses({address})); // As in the file of an earlier release.
            QVERIFY(log->roster() == Roster{.past = Roster::Past::Unnamed});
            QVERIFY(!log->saveRoster({.members = {{.id = {9}, .generation = 1, .address = address}}}));
            QVERIFY(!log->saveRoster(roster));
        }
        QCOMPARE(shell(m_file, "INSERT INTO roster VALUES(3, 1, 'no address', '', 0, 0)"), QByteArray());
        OpenLog again({.file = m_file});
        QVERIFY(again->roster() == roster);
    }

    void theViewShowsTheCurrentResources()
    {
        const HybridTime time = HybridTime::fromMicroseconds(1'782'000'000'123'456);
        OpenLog log({.file = m_file});
        QVERIFY(!append(**log.result,
                        {value("/app/a", time.ticks, elsewhere, "new"), value("/app/a", 5, elsewhere, "old"),
                         value("/app/b", 5, elsewhere, "gone"), tombstone("/app/b", 6),
                         value("/app/c", 7, NodeId{0x7000000000000000}, "loses the tie"),
                         value("/app/c", 7, elsewhere, "wins the tie")}));
        QCOMPARE(shell(m_file, "SELECT group_concat(path || ' ' || body, ', ') FROM resource"),
                 "/app/a new, /app/c wins the tie"_ba);
        QCOMPARE(shell(m_file, "SELECT updated_at FROM resource WHERE path = '/app/a'"), time.toUpdatedAt());
        QCOMPARE(shell(m_file, "SELECT author FROM resource WHERE path = '/app/a'"), elsewhere.toHex());
    }

    // ---- Refusals

    void aFileThatIsNoDataFileIsRefusedAndStaysAsItIs_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("sql");
        QTest::addColumn<QString>("says");
        QTest::newRow("empty") << ""_ba
                               << ""_ba << u"is empty"_s;
        QTest::newRow("text") << "Dear diary,\n"_ba.repeated(100) << ""_ba << u"a file of another program"_s;
        QTest::newRow("a byte") << "S"_ba
                                << ""_ba << u"a file of another program"_s;
        QTest::newRow("only the magic") << QByteArray("SQLite format 3\0", 16) << ""_ba << u"is truncated"_s;
        QTest::newRow("foreign database") << ""_ba
                                          << "CREATE TABLE t(a)"_ba << u"database of another program"_s;
        QTest::newRow("foreign id") << ""_ba
                                    << "PRAGMA application_id = 7; CREATE TABLE log(seq)"_ba
                                    << u"database of another program"_s;
        QTest::newRow("newer") << ""_ba << versionStatement(schema::currentVersion + 1) << u"made by a newer nesoid"_s;
        for (const int version : {1, 9})
            QTest::addRow("version %d", version)
                << ""_ba << versionStatement(version) << u" was made by an earlier nesoid that was never released"_s;
        QTest::newRow("no tables") << ""_ba << versionStatement(schema::currentVersion) << u"is damaged"_s;
    }
    void aFileThatIsNoDataFileIsRefusedAndStaysAsItIs()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QByteArray, sql);
        QFETCH(const QString, says);
        writeBytes(m_file, bytes);
        if (!sql.isEmpty())
            QCOMPARE(shell(m_file, sql.constData()), QByteArray());
        const auto before = snapshot(m_folder->path());
        QVERIFY(before.at(u"nesoi.db"_s).isEmpty() == (bytes.isEmpty() && sql.isEmpty()));

        const QString refusal = OpenLog({.file = m_file}).sentence();
        QVERIFY2(refusal.contains(says) && refusal.startsWith(m_file), qPrintable(refusal));
        const auto check = SqliteLog::check({.file = m_file});
        QVERIFY(!check);
        QCOMPARE(check.error().sentence, refusal);
        QVERIFY(snapshot(m_folder->path()) == before);
    }

    void aFolderIsRefused()
    {
        QVERIFY(QDir().mkpath(m_file));
        QVERIFY(OpenLog({.file = m_file}).sentence().contains(u"is a folder"_s));
    }

    void aNewerVersionThatStandsInTheWriteAheadLogOnlyIsRefused()
    {
        QVERIFY(OpenLog({.file = m_file}).ok());
        // A copy made while a newer program has the file open: its header is still that of this version.
        sqlite3 *newer = nullptr;
        QCOMPARE(sqlite3_open(QFile::encodeName(m_file).constData(), &newer), SQLITE_OK);
        QCOMPARE(
            sqlite3_exec(newer, versionStatement(schema::currentVersion + 1).constData(), nullptr, nullptr, nullptr),
            SQLITE_OK);
        const QTemporaryDir copy(scratch());
        const QString copied = copyTo(copy);
        sqlite3_close(newer);

        const auto before = snapshot(copy.path());
        QCOMPARE(before.size(), size_t(2));
        const QString refusal = OpenLog({.file = copied}).sentence();
        QVERIFY2(refusal.contains(u"made by a newer nesoid"_s), qPrintable(refusal));
        QVERIFY(snapshot(copy.path()) == before);
    }

    void aSecondLogInTheSameProcessIsRefused()
    {
        OpenLog first({.file = m_file});
        QVERIFY(first.put("/app/a"));
        const auto before = snapshot(m_folder->path());
        const QString refusal = OpenLog({.file = m_file}).sentence();
        QVERIFY2(refusal.contains(u"is in use by another nesoid (pid %1)"_s.arg(getpid())), qPrintable(refusal));
        QVERIFY(!SqliteLog::check({.file = m_file}));
        QVERIFY(snapshot(m_folder->path()) == before);
        QVERIFY(first.put("/app/b"));
    }

    void aLogInAnotherProcessIsRefusedUntilThatOneIsKilled()
    {
        int ready[2];
        QCOMPARE(pipe(ready), 0);
        const pid_t child = fork();
        if (child == 0) {
            OpenLog log({.file = m_file});
            const bool told = log.ok() && log.put("/app/child") && write(ready[1], "!", 1) == 1;
            while (told)
                pause();
            _exit(1);
        }
        char byte = 0;
        close(ready[1]);
        QCOMPARE(read(ready[0], &byte, 1), ssize_t(1));
        close(ready[0]);
        const auto before = snapshot(m_folder->path());
        const QString refusal = OpenLog({.file = m_file}).sentence();
        const bool unchanged = snapshot(m_folder->path()) == before;
        kill(child, SIGKILL);
        waitpid(child, nullptr, 0);

        QVERIFY2(refusal.contains(u"is in use by another nesoid (pid %1)"_s.arg(child)), qPrintable(refusal));
        QVERIFY(unchanged);
        OpenLog after({.file = m_file});
        QVERIFY2(after.ok(), qPrintable(after.sentence()));
        QCOMPARE(after.rows.size(), size_t(1));
    }

    void aRowThatIsNotWhatWasWrittenIsNamed()
    {
        fillAndClose();
        QCOMPARE(shell(m_file, "UPDATE log SET body = 'other' WHERE seq = 17"), QByteArray());
        const auto before = snapshot(m_folder->path());
        const QString refusal = OpenLog({.file = m_file}).sentence();
        QVERIFY2(refusal.contains(u"row 17, /app/app-17"_s), qPrintable(refusal));
        QVERIFY(snapshot(m_folder->path()) == before);
    }

    void rowsThatAreMissingAreMissed_data()
    {
        QTest::addColumn<QByteArray>("sql");
        QTest::newRow("first") << "DELETE FROM log WHERE seq = 1"_ba;
        QTest::newRow("middle") << "DELETE FROM log WHERE seq BETWEEN 10 AND 20"_ba;
        QTest::newRow("renumbered") << "UPDATE log SET seq = 1000 WHERE seq = 1"_ba;
        QTest::newRow("identity") << "UPDATE meta SET value = 4711 WHERE key = 'node_id'"_ba;
        QTest::newRow("no meta") << "DELETE FROM meta"_ba;
    }
    void rowsThatAreMissingAreMissed()
    {
        QFETCH(const QByteArray, sql);
        fillAndClose();
        QCOMPARE(shell(m_file, sql.constData()), QByteArray());
        const auto before = snapshot(m_folder->path());
        const QString refusal = OpenLog({.file = m_file}).sentence();
        QVERIFY2(refusal.contains(u"is damaged"_s), qPrintable(refusal));
        QVERIFY(snapshot(m_folder->path()) == before);
    }

    void aFileCutOffAnywhereIsRefusedAndStaysAsItIs()
    {
        fillAndClose();
        const QByteArray whole = bytesOf(m_file);
        QRandomGenerator random(3);
        for (qsizetype size = 0; size < whole.size(); size += 1 + random.bounded(200)) {
            writeBytes(m_file, whole.first(size));
            const auto before = snapshot(m_folder->path());
            const QString refusal = OpenLog({.file = m_file}).sentence();
            QVERIFY2(refusal.startsWith(m_file), qPrintable(u"%1 bytes: %2"_s.arg(size).arg(refusal)));
            QVERIFY(snapshot(m_folder->path()) == before);
        }
    }

    void aFlippedByteIsRefusedOrHarmless()
    {
        fillAndClose();
        const QByteArray whole = bytesOf(m_file);
        std::vector<Content> rows;
        NodeId id;
        {
            OpenLog log({.file = m_file});
            rows = log.rows;
            id = log->nodeId();
        }
        QRandomGenerator random(4);
        int refused = 0;
        int harmless = 0;
        for (qsizetype offset = 0; offset < whole.size(); offset += offset < 200 ? 1 : 1 + random.bounded(48)) {
            QByteArray flipped = whole;
            flipped[offset] = char(flipped[offset] ^ (random.bounded(2) ? 0xff : 1 << random.bounded(8)));
            writeBytes(m_file, flipped);
            const auto before = snapshot(m_folder->path());
            OpenLog log({.file = m_file});
            if (log.ok()) {
                ++harmless;
                QVERIFY2(log.rows == rows && log->nodeId() == id, qPrintable(u"offset %1"_s.arg(offset)));
            } else {
                ++refused;
                QVERIFY2(snapshot(m_folder->path()) == before, qPrintable(u"offset %1"_s.arg(offset)));
            }
        }
        QVERIFY2(refused > 500,
                 qPrintable(u"%1 refused, %2 harmless"_s.arg(refused).arg(harmless))); // The rest is tolerance.
        QVERIFY(harmless > 0);
    }

    void aDamagedFileWithAWriteAheadLogStaysAsItIs()
    {
        const QTemporaryDir copy(scratch());
        QString copied;
        {
            fillAndClose();
            OpenLog log({.file = m_file});
            QVERIFY(log.put("/app/in-the-wal"));
            copied = copyTo(copy);
        }
        writeBytes(copied, bytesOf(copied).replace("app-17\"", "APP-17\""));
        const auto before = snapshot(copy.path());
        QCOMPARE(before.size(), size_t(2));
        const QString refusal = OpenLog({.file = copied}).sentence();
        QVERIFY2(refusal.contains(u"row 17"_s), qPrintable(refusal));
        QVERIFY(snapshot(copy.path()) == before);
    }

    // ---- Durability

    void aCopyAfterAnyAcknowledgedWriteHoldsIt()
    {
        OpenLog log({.file = m_file, .historyBytes = 2000});
        QVERIFY(log.ok());
        for (int i = 1; i <= 300; ++i) {
            QVERIFY(log.put("/app/app-" + QByteArray::number(i % 40), QByteArray(i * 3, 'x')));
            if (i % 50 == 0)
                QVERIFY(!log->prune(1000));
            if (i % 10 != 0)
                continue;
            const QTemporaryDir copy(scratch());
            OpenLog copied({.file = copyTo(copy)});
            QVERIFY2(copied.ok(), qPrintable(copied.sentence()));
            QCOMPARE(copied.writes, quint64(i));
            QCOMPARE(copied.store.membersTag(ResourcePath::applications()),
                     log.store.membersTag(ResourcePath::applications()));
        }
    }

    void aFlippedByteOfTheWriteAheadLogIsRefusedUnlessItLooksLikeACrash()
    {
        OpenLog log({.file = m_file});
        std::vector<qint64> ends; // Of the write-ahead log, after each write.
        for (int i = 1; i <= 12; ++i) {
            QVERIFY(log.put("/app/app-" + QByteArray::number(i), QByteArray(i % 5 * 2000, 'x')));
            ends.push_back(QFileInfo(m_file + u"-wal"_s).size());
        }
        const QByteArray whole = bytesOf(m_file + u"-wal"_s);
        QCOMPARE(whole.size(), ends.back());
        QRandomGenerator random(5);
        int refused = 0;
        for (qsizetype offset = 0; offset < whole.size(); offset += 1 + random.bounded(400)) {
            const QTemporaryDir copy(scratch());
            const QString copied = copyTo(copy);
            QByteArray flipped = whole;
            flipped[offset] = char(flipped[offset] ^ (random.bounded(2) ? 0xff : 1 << random.bounded(8)));
            writeBytes(copied + u"-wal"_s, flipped);
            const auto before = snapshot(copy.path());
            OpenLog damaged({.file = copied});
            if (damaged.ok()) {
                QVERIFY2(offset >= ends[ends.size() - 3], qPrintable(u"offset %1"_s.arg(offset)));
                QVERIFY(damaged.rows.size() >= 10);
            } else {
                ++refused;
                QVERIFY(snapshot(copy.path()) == before);
            }
        }
        QVERIFY(refused > 0);
    }

    void aWriteAheadLogCutOffAnywhereHoldsWhatWasWrittenBefore()
    {
        OpenLog log({.file = m_file});
        std::vector<qint64> ends{QFileInfo(m_file + u"-wal"_s).size()};
        for (int i = 1; i <= 12; ++i) {
            QVERIFY(log.put("/app/app-" + QByteArray::number(i), QByteArray(i % 5 * 2000, 'x')));
            ends.push_back(QFileInfo(m_file + u"-wal"_s).size());
        }
        QRandomGenerator random(6);
        for (qint64 size = 0; size <= ends.back(); size += 1 + random.bounded(900)) {
            const QTemporaryDir copy(scratch());
            const QString copied = copyTo(copy);
            writeBytes(copied + u"-wal"_s, bytesOf(m_file + u"-wal"_s).first(size));
            OpenLog after({.file = copied});
            QVERIFY2(after.ok(), qPrintable(after.sentence()));
            const auto whole = std::upper_bound(ends.begin(), ends.end(), size) - ends.begin() - 1;
            QCOMPARE(qsizetype(after.rows.size()), qMax<qsizetype>(whole, 0));
        }
    }

    void whatAFailedSyncLeftInTheWriteAheadLogIsNoDamage()
    {
        FaultyVfs disk;
        OpenLog log({.file = m_file, .vfs = FaultyVfs::name()});
        for (const int size : {40'000, 20'000, 9000}) { // Each leaves a shorter rest over that of the one before.
            disk.failAfter(0, FaultyVfs::Sync, SQLITE_IOERR_FSYNC);
            QVERIFY(!log.put("/app/refused", QByteArray(size, 'x')));
            disk.heal();
        }
        QVERIFY(log.put("/app/acknowledged"));
        const QTemporaryDir crash(scratch());
        OpenLog after({.file = copyTo(crash)});
        QVERIFY2(after.ok(), qPrintable(after.sentence()));
        QCOMPARE(after.rows.size(), size_t(1));
    }

    void anOrderlyEndLeavesOneFile()
    {
        {
            OpenLog log({.file = m_file});
            QVERIFY(log.put("/app/a"));
            QVERIFY(!log->checkpoint());
        }
        const auto files = snapshot(m_folder->path());
        QCOMPARE(files.size(), size_t(1));
    }

    void everyFaultIsReportedAndUndone_data()
    {
        everyFault();
    }
    void everyFaultIsReportedAndUndone()
    {
        QFETCH(const unsigned, kinds);
        QFETCH(const int, result);
        FaultyVfs disk;
        std::vector<Content> acknowledged;
        const QByteArray body(20'000, 'x'); // Several pages, so that there are several calls to fail.
        {
            OpenLog log({.file = m_file, .vfs = FaultyVfs::name()});
            QVERIFY2(log.ok(), qPrintable(log.sentence()));
            int failures = 0;
            for (int calls = 0; calls < 40; ++calls) {
                const quint64 time = quint64(calls + 1) * 1000;
                const std::vector records{value("/app/a", time, elsewhere, body)};
                disk.failAfter(calls, kinds, result);
                const auto error = append(**log.result, records);
                disk.heal();
                if (error) {
                    ++failures;
                    QVERIFY2(error->sentence.contains(m_file), qPrintable(error->sentence));
                    QVERIFY(!log->probe());
                } else {
                    acknowledged.push_back(content(*records[0]));
                }
                const std::vector next{value("/app/b", time + 1)};
                QVERIFY(!append(**log.result, next));
                acknowledged.push_back(content(*next[0]));
            }
            QVERIFY(failures > 0 || kinds == FaultyVfs::Truncate || kinds == FaultyVfs::Open);
        }
        OpenLog again({.file = m_file});
        QVERIFY2(again.ok(), qPrintable(again.sentence()));
        QVERIFY(again.rows == acknowledged);
    }

    void aWriteWhoseSyncFailedIsNotThereAfterACrash()
    {
        FaultyVfs disk;
        OpenLog log({.file = m_file, .vfs = FaultyVfs::name()});
        QVERIFY(log.put("/app/acknowledged"));
        disk.failAfter(0, FaultyVfs::Sync, SQLITE_IOERR_FSYNC);
        QVERIFY(!log.put("/app/refused", QByteArray(50'000, 'x')));
        const QTemporaryDir crash(scratch());
        OpenLog after({.file = copyTo(crash)});
        QVERIFY2(after.ok(), qPrintable(after.sentence()));
        QCOMPARE(after.rows.size(), size_t(1));
        disk.heal();
    }

    void aPruningThatFailsIsTriedAgain()
    {
        FaultyVfs disk;
        OpenLog log({.file = m_file, .historyBytes = 0, .vfs = FaultyVfs::name()});
        for (int i = 0; i < 10; ++i)
            QVERIFY(log.put("/app/a"));
        disk.failAfter(0, FaultyVfs::Write, SQLITE_FULL);
        QVERIFY(log->prune(100));
        QCOMPARE(log->statistics().historyRows, 9);
        disk.heal();
        QVERIFY(!log->prune(100));
        QCOMPARE(log->statistics().historyRows, 0);
    }

    void aProbeTellsWhetherTheDiskTakesWrites()
    {
        FaultyVfs disk;
        OpenLog log({.file = m_file, .vfs = FaultyVfs::name()});
        QVERIFY(!log->probe());
        disk.failAfter(0, FaultyVfs::Write, SQLITE_FULL);
        const auto error = log->probe();
        QVERIFY(error && error->sentence.contains(u"No space is left"_s));
        disk.heal();
        QVERIFY(!log->probe());
        QCOMPARE(shell(m_file, "SELECT count(*) FROM meta WHERE key = 'probe'"), "0"_ba);
    }

    void aFullDiskIsReportedAndRecoversWhenThereIsSpace()
    {
        NEEDS("namespaces");
        const QTemporaryDir mountPoint(scratch());
        const QByteArray folder = QFile::encodeName(mountPoint.path());
        QCOMPARE(mount("tmpfs", folder.constData(), "tmpfs", 0, "size=1536k"), 0);
        const QString file = mountPoint.filePath(u"nesoi.db"_s);
        const QString ballast = mountPoint.filePath(u"ballast"_s);
        size_t written = 0;
        QString sentence;
        bool recovered = false;
        {
            writeBytes(ballast, QByteArray(512 * 1024, 'b'));
            OpenLog log({.file = file});
            std::optional<StorageError> error;
            while (log.ok() && !error && written < 10'000) {
                error = append(
                    **log.result,
                    {value("/app/a" + QByteArray::number(written), written + 1, elsewhere, QByteArray(1000, 'x'))});
                written += error ? 0 : 1;
            }
            sentence = error ? error->sentence : u"none"_s;
            QFile::remove(ballast);
            recovered = log.ok() && !log->probe() && log.put("/app/after");
        }
        const size_t found = OpenLog({.file = file}).rows.size();
        umount2(folder.constData(), MNT_DETACH);

        QVERIFY2(sentence.contains(u"No space is left for "_s + file), qPrintable(sentence));
        QVERIFY(written > 50);
        QVERIFY(recovered);
        QCOMPARE(found, written + 1);
    }

    void aFullDiskAtTheFirstStartLeavesNothingBehind()
    {
        NEEDS("namespaces");
        const QTemporaryDir mountPoint(scratch());
        const QByteArray folder = QFile::encodeName(mountPoint.path());
        QCOMPARE(mount("tmpfs", folder.constData(), "tmpfs", 0, "size=16k"), 0);
        writeBytes(mountPoint.filePath(u"ballast"_s), QByteArray(8 * 1024, 'b'));
        const QString sentence = OpenLog({.file = mountPoint.filePath(u"nesoi.db"_s)}).sentence();
        const auto files = snapshot(mountPoint.path());
        umount2(folder.constData(), MNT_DETACH);
        QVERIFY2(sentence.contains(u"No space is left"_s), qPrintable(sentence));
        QCOMPARE(files.size(), size_t(1));
    }

    void aFileThatIsMovedAwayTakesNoWrites()
    {
        OpenLog log({.file = m_file});
        QVERIFY(log.put("/app/a"));
        QVERIFY(QFile::rename(m_file, m_file + u".away"_s));
        QVERIFY(!log.put("/app/b"));
        QVERIFY(log->probe()); // An error, so the node is not ready.
        QVERIFY(QFile::rename(m_file + u".away"_s, m_file));
        QVERIFY(!log->probe());
        QVERIFY(log.put("/app/c"));
    }

    void aDeletedWriteAheadLogTakesNoWritesAndLosesNone()
    {
        {
            OpenLog log({.file = m_file});
            QVERIFY(log.put("/app/a"));
            QVERIFY(QFile::remove(m_file + u"-wal"_s));
            QVERIFY(!log.put("/app/b"));
            QVERIFY(log->probe());
        }
        QCOMPARE(shell(m_file, "SELECT group_concat(path) FROM resource"), "/app/a"_ba);
        QVERIFY(OpenLog({.file = m_file}).put("/app/b"));
    }

    // ---- Beside a sqlite3 shell

    void aShellReadsWhileTheNodeWrites()
    {
        OpenLog log({.file = m_file});
        sqlite3 *reader = nullptr;
        QCOMPARE(sqlite3_open(QFile::encodeName(m_file).constData(), &reader), SQLITE_OK);
        QCOMPARE(sqlite3_exec(reader, "BEGIN; SELECT count(*) FROM log", nullptr, nullptr, nullptr), SQLITE_OK);
        QVERIFY(log.put("/app/a"));
        QVERIFY(!log->checkpoint());
        QCOMPARE(shell(m_file, "SELECT count(*) FROM resource"), "1"_ba);
        sqlite3_close(reader);
        QVERIFY(log.put("/app/b"));
    }

    void aWritingShellIsReportedAndWaitedFor()
    {
        OpenLog log({.file = m_file});
        sqlite3 *writer = nullptr;
        QCOMPARE(sqlite3_open(QFile::encodeName(m_file).constData(), &writer), SQLITE_OK);
        QCOMPARE(sqlite3_exec(writer, "BEGIN IMMEDIATE", nullptr, nullptr, nullptr), SQLITE_OK);
        const auto error = append(**log.result, {value("/app/a", 1)});
        sqlite3_close(writer);
        QVERIFY(error && error->sentence.contains(u"locked by another program"_s));
        QVERIFY(log.put("/app/a"));
    }

    // ---- check()

    void checkFindsNoFile()
    {
        const auto report = SqliteLog::check({.file = m_file});
        QVERIFY(report && !report->exists);
        QVERIFY(QDir(m_folder->path()).isEmpty());
    }

    void checkCountsAndChangesNothing()
    {
        fillAndClose();
        QVERIFY(QFile::remove(m_file + u".lock"_s));
        const auto before = snapshot(m_folder->path());
        const auto report = SqliteLog::check({.file = m_file});
        QVERIFY(report && report->exists);
        QCOMPARE(report->records, 50);
        QVERIFY(snapshot(m_folder->path()) == before);
        QVERIFY(!QFile::exists(m_file + u".lock"_s));
    }

    void checkLeavesAWriteAheadLogAlone()
    {
        OpenLog log({.file = m_file});
        QVERIFY(log.put("/app/a"));
        const QTemporaryDir copy(scratch());
        const QString copied = copyTo(copy);
        const auto before = snapshot(copy.path());
        const auto report = SqliteLog::check({.file = copied});
        QVERIFY(report);
        QCOMPARE(report->records, 1);
        QVERIFY(snapshot(copy.path()) == before);
    }

private:
    static void everyFault()
    {
        QTest::addColumn<unsigned>("kinds");
        QTest::addColumn<int>("result");
        QTest::newRow("write, full") << unsigned(FaultyVfs::Write) << SQLITE_FULL;
        QTest::newRow("write, error") << unsigned(FaultyVfs::Write) << SQLITE_IOERR_WRITE;
        QTest::newRow("sync") << unsigned(FaultyVfs::Sync) << SQLITE_IOERR_FSYNC;
        QTest::newRow("truncate") << unsigned(FaultyVfs::Truncate) << SQLITE_IOERR_TRUNCATE;
        QTest::newRow("open") << unsigned(FaultyVfs::Open) << SQLITE_CANTOPEN;
        QTest::newRow("any") << unsigned(FaultyVfs::AnyCall) << SQLITE_IOERR;
    }

    void fillAndClose()
    {
        OpenLog log({.file = m_file});
        for (int i = 1; i <= 50; ++i) {
            const QByteArray name = "app-" + QByteArray::number(i);
            QVERIFY(log.put("/app/" + name, "{\n  \"name\": \"" + name + "\"\n}\n" + QByteArray(i * 10, ' ')));
        }
    }

    /// The state after a crash: the file and its write-ahead log as they are now.
    QString copyTo(const QTemporaryDir &folder) const
    {
        const QString copy = folder.filePath(u"nesoi.db"_s);
        writeBytes(copy, bytesOf(m_file));
        if (QFile::exists(m_file + u"-wal"_s))
            writeBytes(copy + u"-wal"_s, bytesOf(m_file + u"-wal"_s));
        return copy;
    }

    std::optional<QTemporaryDir> m_folder;
    QString m_file;
};

QTEST_GUILESS_MAIN(TestSqliteLog)

} // namespace tst_sqlitelog

#include "tst_sqlitelog.moc"
