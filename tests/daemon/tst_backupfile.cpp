// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/backupfile.h"
#include "storage/database.h"
#include "writerfixture.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <sqlite3.h>

namespace tst_backupfile
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// What readBackup() returns.
struct Reading {
    explicit Reading(const QString &file)
    {
        const auto result = readBackup(file, [this](const RecordPointer &record) {
            rows += record->pathText().toByteArray() + ' ' + QByteArray::number(record->time.ticks)
                + record->fields().toByteArray();
            return true;
        });
        error = result ? result->sentence : QString();
    }

    QByteArrayList rows;
    QString error;
};

bool always()
{
    return true;
}

} // namespace

class TestBackupFile : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_file = m_folder->filePath(u"nesoi.db"_s);
        m_backup = m_folder->filePath(u"backup.db"_s);
        setTime(june2026);
    }

    void recordsComeByPathAndTheNewestFirst()
    {
        Fixture node({.file = m_file});
        fill(node);
        QVERIFY(!writeBackup(m_file, m_backup, always));
        const Reading reading(m_backup);
        QCOMPARE(reading.error, QString());
        QCOMPARE(reading.rows, m_rows);

        int visits = 0;
        QVERIFY(!readBackup(m_backup, [&visits](const RecordPointer &) { return ++visits < 2; }));
        QCOMPARE(visits, 2);
    }

    void aDataFileWithoutANameIsRead()
    {
        fillAndClose();
        QFile file(m_file);
        QVERIFY(file.open(QIODevice::ReadOnly) && QDir(m_folder->path()).removeRecursively());
        const Reading reading(u"/proc/self/fd/%1"_s.arg(file.handle()));
        QCOMPARE(reading.error, QString());
        QCOMPARE(reading.rows, m_rows);
    }

    void readingWritesNothingBesideTheFile()
    {
        fillAndClose();
        const QStringList before = files();
        QVERIFY(!readBackup(m_file, [&](const RecordPointer &) { return files() == before; }));
        QCOMPARE(files(), before);
        QCOMPARE(Reading(m_file).rows, m_rows);
    }

    void aChangedFileIsRefusedBeforeAnyVisit_data()
    {
        QTest::addColumn<QByteArray>("sql");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *sql, const QString &says) { QTest::newRow(sql) << QByteArray(sql) << says; };
        row("UPDATE log SET body = 'x' WHERE path = '/app/a-b'", u"is corrupt"_s);
        row("UPDATE log SET fields = NULL", u"is corrupt"_s);
        row("DELETE FROM log WHERE path = '/app/a-b'", u"rows of the log are missing"_s);
        row("UPDATE meta SET value = 9 WHERE key = 'generation'", u"the table meta"_s);
        row("CREATE TRIGGER t AFTER INSERT ON log BEGIN SELECT 1; END", u"other tables"_s);
        row("DROP VIEW resource; ALTER TABLE log RENAME TO l; CREATE VIEW log AS SELECT * FROM l", u"other tables"_s);
        row("PRAGMA user_version = 1000", u"newer nesoid"_s);
        row("PRAGMA application_id = 1", u"not a data file"_s);
    }
    void aChangedFileIsRefusedBeforeAnyVisit()
    {
        QFETCH(const QByteArray, sql);
        QFETCH(const QString, says);
        fillAndClose();
        QVERIFY(Database::open(m_file, SQLITE_OPEN_READWRITE, {})->run(sql.constData()));
        const Reading reading(m_file);
        QVERIFY2(reading.error.startsWith(u"The backup "_s) && reading.error.contains(says), qPrintable(reading.error));
        QVERIFY(reading.rows.isEmpty());
    }

    void damagedBytesAreRefusedOrHarmless()
    {
        fillAndClose();
        QFile file(m_file);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray whole = file.readAll();
        QRandomGenerator random(1);
        int refused = 0;
        for (qsizetype offset = 0; offset < whole.size(); offset += 1 + random.bounded(100)) {
            QByteArray bytes = offset % 4 == 0 ? whole.first(offset) : whole;
            if (offset < bytes.size())
                bytes[offset] = char(~bytes[offset]);
            QFile copy(m_backup);
            QVERIFY(copy.open(QIODevice::WriteOnly) && copy.write(bytes) == bytes.size() && copy.flush());
            const Reading reading(m_backup);
            QCOMPARE(reading.rows, reading.error.isEmpty() ? m_rows : QByteArrayList());
            QVERIFY(!reading.error.contains(m_backup));
            refused += reading.error.isEmpty() ? 0 : 1;
        }
        QVERIFY(refused > 100);
    }

    void aFileWithAWriteAheadLogIsRefused()
    {
        Fixture node({.file = m_file});
        fill(node);
        QVERIFY(Reading(m_file).error.contains(u"write-ahead log"_s));
    }

    void aBackupHasTheStateOfItsBeginning()
    {
        Fixture node({.file = m_file});
        node.writer->start();
        for (int i = 0; i < 8; ++i)
            node.put("/app/" + QByteArray::number(i), QByteArray(500'000, 'x'));
        int steps = 0;
        QVERIFY(!writeBackup(m_file, m_backup, [&] {
            const auto others = QFile::ReadGroup | QFile::ReadOther;
            return !(QFile::permissions(m_backup + u".new"_s) & others)
                && !node.put("/app/later-" + QByteArray::number(++steps)).problem;
        }));
        QVERIFY(steps > 2);
        QCOMPARE(Reading(m_backup).rows.size(), 8);
        QCOMPARE(files().filter(u"backup"_s), QStringList{u"backup.db"_s});
        const Fixture restored({.file = m_backup});
        QCOMPARE(restored.store.size().of(ResourceKind::Application), 8);
    }

    void theNodeKeepsItsLocksAfterABackup()
    {
        Fixture node({.file = m_file});
        fill(node);
        QVERIFY(!writeBackup(m_file, m_backup, always));
        // A reader that finds no lock of the node deletes the write-ahead log when it ends.
        const QString read = u"import sqlite3, sys; c = sqlite3.connect(sys.argv[1]); "
                             "c.execute('SELECT * FROM meta').fetchall(); c.close()"_s;
        QCOMPARE(QProcess::execute(u"python3"_s, {u"-c"_s, read, m_file}), 0);
        QVERIFY(QFile::exists(m_file + u"-wal"_s));
    }

    void aBackupThatFailsLeavesTheLastOne()
    {
        fillAndClose();
        QVERIFY(!writeBackup(m_file, m_backup, always));
        QVERIFY(writeBackup(m_file, m_backup, [] { return false; }));
        QVERIFY(!QFile::exists(m_backup + u".new"_s));
        QCOMPARE(Reading(m_backup).rows, m_rows);
        QVERIFY(writeBackup(m_file, m_folder->filePath(u"no/folder"_s), always));
    }

private:
    /// Writes the records of m_rows, and rows that a reader leaves out.
    static void fill(Fixture &node)
    {
        const auto record = [](QByteArrayView at, quint64 time, quint64 changedAt = 0, QByteArrayView fields = {}) {
            return RecordPointer(
                Record::create(path(at), {time}, NodeId{7}, Record::Kind::Value, "{}\n", {changedAt}, {}, {}, fields));
        };
        node.writer->merge({record("/srv/s/h", 1), record("/srv/s/h", 2, 1), record("/srv/s/h", 3, 1),
                            record("/app/a-b", 4), record("/app/a/web-hooks/h", 5), record("/app/a", 6),
                            record("/app/a", 6, 0, " why"), record("/app/a", 1ULL << 63),
                            RecordPointer(Record::create(path("/app/a-b"), {8}, {7}, Record::Kind::Tombstone, {}))});
        node.writer->start();
        QTRY_COMPARE(node.writer->statistics().merged, quint64(9));
    }

    void fillAndClose()
    {
        Fixture node({.file = m_file});
        fill(node);
    }

    [[nodiscard]] QStringList files() const { return QDir(m_folder->path()).entryList(QDir::Files); }

    const QByteArrayList m_rows{"/app/a 9223372036854775808",
                                "/app/a 6 why",
                                "/app/a/web-hooks/h 5",
                                "/app/a-b 8",
                                "/app/a-b 4",
                                "/srv/s/h 3",
                                "/srv/s/h 1"};
    std::optional<QTemporaryDir> m_folder;
    QString m_file;
    QString m_backup;
};

QTEST_GUILESS_MAIN(TestBackupFile)

} // namespace tst_backupfile

#include "tst_backupfile.moc"
