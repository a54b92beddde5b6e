// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "storage/backupfile.h"
#include "storage/database.h"
#include "storage/historyreader.h"
#include "writerfixture.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <set>

namespace tst_erasure
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr QByteArrayView markStart("@@");
constexpr qsizetype markDigits = 6;

/// Returns the numbers of the ciphertexts of which a file or its write-ahead log has any part.
std::set<int> marksIn(const QString &name)
{
    std::set<int> marks;
    for (const QString &suffix : {u""_s, u"-wal"_s}) {
        QFile file(name + suffix);
        const QByteArray bytes = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        for (qsizetype at = bytes.indexOf(markStart); at >= 0; at = bytes.indexOf(markStart, at + 1)) {
            const QByteArray mark = bytes.mid(at + markStart.size(), markDigits + 1);
            if (mark.size() > markDigits && mark.endsWith(';') && mark.chopped(1).toInt() > 0)
                marks.insert(mark.chopped(1).toInt());
        }
    }
    return marks;
}

ResourcePath versionPath(int version)
{
    return path("/secrets/db/" + NodeId{quint64(version)}.toHex());
}

/// A data file with its store, in which a test decides when secrets are erased.
class Log
{
public:
    explicit Log(const QString &file)
        : sqlite(*SqliteLog::open({.file = file, .historyBytes = 100'000, .hasClusterKey = true},
                                  [this](const RecordPointer &record) { return store.apply(record); }))
    {
    }

    /// An empty body makes a tombstone.
    RecordPointer add(const ResourcePath &at, const QByteArray &body)
    {
        const auto kind = body.isEmpty() ? Record::Kind::Tombstone : Record::Kind::Value;
        const quint64 ticks = HybridTime::fromMicroseconds(june2026).ticks + ++m_writes;
        m_pending.push_back(Record::create(at, {ticks}, {1}, kind, body, {}, {}, {ticks - 1}));
        return m_owned.emplace_back(m_pending.back());
    }
    RecordPointer addSecret(int version, int mark, int repeats = 10)
    {
        const QByteArray part = markStart.toByteArray() + QByteArray::number(mark).rightJustified(markDigits, '0');
        return add(versionPath(version), "{\"ciphertext\": \"" + QByteArray(part + ';').repeated(repeats) + "\"}");
    }
    [[nodiscard]] bool commit()
    {
        if (sqlite->append(std::exchange(m_pending, {})))
            return false;
        for (const RecordPointer &record : std::exchange(m_owned, {}))
            sqlite->noteChange(record, store.apply(record));
        return true;
    }

    Store store;
    std::unique_ptr<SqliteLog> sqlite;

private:
    std::vector<Record *> m_pending;
    std::vector<RecordPointer> m_owned;
    quint64 m_writes = 0;
};

} // namespace

class TestErasure : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_file = m_folder->filePath(u"nesoi.db"_s);
        setTime(june2026);
    }

    /// Pruning makes SQLite move rows between pages. This test fails with secure_delete alone.
    void noPartOfAReplacedCiphertextStaysAmongOtherWrites()
    {
        constexpr int sizes[] = {2, 5, 10, 20, 30, 700};
        QRandomGenerator random(1);
        Log log(m_file);
        std::map<int, int> live; // The marks by version.
        int marks = 0;
        for (int round = 0; round < 150; ++round) {
            for (int i = 0; i < 60; ++i)
                log.add(path("/app/a" + QByteArray::number(random.bounded(30))),
                        '"' + QByteArray(random.bounded(50, 900), 'x') + '"');
            for (int i = 0; i < 12; ++i) {
                const bool replaces = live.size() > 200;
                const int version
                    = replaces ? std::next(live.begin(), random.bounded(int(live.size())))->first : marks + 1;
                if (replaces && random.bounded(2) == 0) {
                    log.add(versionPath(version), {});
                    live.erase(version);
                } else {
                    live[version] = ++marks;
                    log.addSecret(version, marks, sizes[random.bounded(6)]);
                }
            }
            QVERIFY(log.commit());
            QVERIFY(!log.sqlite->prune(1000));
            QVERIFY(!log.sqlite->eraseSecrets());
            std::set<int> expected;
            for (const auto &[version, mark] : live)
                expected.insert(mark);
            QList<int> wrong;
            std::ranges::set_symmetric_difference(marksIn(m_file), expected, std::back_inserter(wrong));
            QCOMPARE(wrong.value(0), 0);
        }
        QVERIFY(log.sqlite->statistics().pruned > 8000);
        log.sqlite.reset();
        QVERIFY(SqliteLog::check({.file = m_file, .hasClusterKey = true}).ok());
    }

    void aStartErasesWhatACrashHasLeft()
    {
        RecordPointer kept;
        {
            Log log(m_file);
            log.addSecret(1, 1);
            kept = log.addSecret(2, 2);
            log.add(versionPath(1), {});
            QVERIFY(log.commit());
        }
        QVERIFY(marksIn(m_file) == (std::set{1, 2}));
        const Fixture node({.file = m_file, .hasClusterKey = true});
        node.writer->start();
        QTRY_VERIFY(node.writer->statistics().log.pruned == 1 && !node.writer->statistics().log.hasSecretsToErase);
        QVERIFY(marksIn(m_file) == std::set{2});
        QCOMPARE(node.store.find(versionPath(2))->replaces.ticks, kept->replaces.ticks);
    }

    void aStaleRowIsErased()
    {
        Log log(m_file);
        Record *stale = Log(m_folder->filePath(u"other.db"_s)).addSecret(1, 1)->copy();
        const RecordPointer owner(stale);
        log.addSecret(1, 2);
        log.addSecret(1, 3);
        QVERIFY(log.commit());
        QVERIFY(!log.sqlite->append({&stale, 1}));
        log.sqlite->noteChange(owner, log.store.apply(owner));
        QVERIFY(!log.sqlite->eraseSecrets());
        QVERIFY(marksIn(m_file) == std::set{3});
    }

    void aReaderOnlyDelaysTheErasure()
    {
        Log log(m_file);
        log.addSecret(1, 1);
        QVERIFY(log.commit());
        auto reader = Database::open(m_file, SQLITE_OPEN_READONLY, {});
        QVERIFY(reader->run("BEGIN; SELECT count(*) FROM log"));
        log.add(versionPath(1), {});
        QVERIFY(log.commit());
        QVERIFY(!log.sqlite->eraseSecrets());
        QVERIFY(log.sqlite->hasSecretsToErase());
        reader->rollBack();
        QVERIFY(!log.sqlite->eraseSecrets());
        QVERIFY(!log.sqlite->hasSecretsToErase());
        QVERIFY(marksIn(m_file).empty());
    }

    void aBackupLacksWhatIsNotErasedYet()
    {
        Log log(m_file);
        log.addSecret(1, 1);
        log.addSecret(2, 2, 700);
        log.add(versionPath(1), {});
        log.addSecret(2, 3);
        QVERIFY(log.commit());
        const QString backup = m_folder->filePath(u"backup.db"_s);
        QVERIFY(!writeBackup(m_file, backup, [] { return true; }));
        QVERIFY(marksIn(backup) == std::set{3});
        int records = 0;
        QVERIFY(!readBackup(backup, [&records](const RecordPointer &) { return ++records > 0; }));
        QCOMPARE(records, 2);
    }

    void secretsAreNoHistory()
    {
        Log log(m_file);
        const RecordPointer first = log.addSecret(1, 1);
        log.addSecret(1, 2);
        QVERIFY(log.commit());
        QCOMPARE(log.sqlite->statistics().historyRows, 0);
        auto reader = HistoryReader::open(m_file);
        QVERIFY(reader->scan({}, 0)->rows.empty());
        QVERIFY(!reader->readRows(std::array{first->sequence})->front());
        QVERIFY(reader->find({.paths = {versionPath(1).text()}, .limit = 10})->empty());
        QVERIFY(!log.sqlite->eraseSecrets());
        QVERIFY(!log.sqlite->addHistory({&first, 1}, log.store));
        QVERIFY(marksIn(m_file) == std::set{2});
    }

private:
    std::optional<QTemporaryDir> m_folder;
    QString m_file;
};

QTEST_GUILESS_MAIN(TestErasure)

} // namespace tst_erasure

#include "tst_erasure.moc"
