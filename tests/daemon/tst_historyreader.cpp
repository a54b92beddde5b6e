// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/historyreader.h"
#include "writerfixture.h"

#include <QDir>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <optional>

namespace tst_historyreader
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

using Operation = WriteRequest::Operation;

/// Returns the paths of versions and their times, the newest first.
std::vector<std::pair<QByteArray, RecordVersion>> namesOf(const Result<std::vector<Version>, StorageError> &versions)
{
    std::vector<std::pair<QByteArray, RecordVersion>> names;
    for (const Version &version : *versions)
        names.emplace_back(version.record->path().text(), version.record->version());
    std::ranges::sort(names, std::ranges::greater(), [](const auto &name) { return name.second; });
    return names;
}

} // namespace

/// Tests reading old versions from the data file while a Writer has it open.
class TestHistoryReader : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        const QString memory = u"/dev/shm"_s;
        m_folder.emplace((QFileInfo(memory).isWritable() ? memory : QDir::tempPath()) + u"/tst_historyreader-XXXXXX"_s);
        m_log = {.file = m_folder->filePath(u"nesoi.db"_s)};
        setTime(june2026);
        m_node = std::make_unique<Fixture>(m_log);
        m_node->writer->start();
    }
    void cleanup()
    {
        m_node.reset();
        m_folder.reset();
    }

    void versionsAreFoundWhileTheNodeWrites()
    {
        HistoryReader reader = open();
        QVERIFY(reader.find({.limit = 10})->empty());
        const RecordPointer first = m_node->put("/app/a", "first").record;
        const RecordPointer second = m_node->put("/app/a", "second").record;
        const RecordPointer deleted = m_node->write(Operation::Delete, "/app/a").record;
        const auto versions = reader.find({.limit = 10});
        QCOMPARE(versions->size(), size_t(3));
        for (const RecordPointer &record : {first, second, deleted}) {
            const auto found = std::ranges::find(*versions, record->version(),
                                                 [](const Version &version) { return version.record->version(); });
            QVERIFY(found != versions->end());
            QCOMPARE(found->size, quint64(record->body().size()));
            QCOMPARE(found->record->replaces, record->replaces);
            QVERIFY(found->record->body().isEmpty());
        }
        QCOMPARE(second->replaces, first->time);
        QCOMPARE(deleted->replaces, second->time);

        const auto texts = reader.read({{{path("/app/a"), first->version()}, {path("/app/b"), first->version()}}});
        QCOMPARE(texts->size(), size_t(1));
        QCOMPARE(texts->front()->body(), first->body());
    }

    void aPageHasTheNewestAndWhatTheirOrderNeeds()
    {
        const RecordPointer other = m_node->put("/app/b").record;
        std::vector<RecordPointer> records;
        for (int i = 0; i < 6; ++i)
            records.push_back(m_node->put("/app/a", QByteArray::number(i)).record);
        HistoryReader reader = open();
        const auto times = [&](const HistoryQuery &query) {
            std::vector<qsizetype> indexes;
            for (const auto &[path, version] : namesOf(reader.find(query))) {
                const auto found = std::ranges::find(records, version, &Record::version);
                indexes.push_back(found - records.begin()); // 6: the other application.
            }
            return indexes;
        };
        QCOMPARE(times({.limit = 2}), (std::vector<qsizetype>{5, 4, 3}));
        QCOMPARE(times({.limit = 2, .before = records[3]->version()}), (std::vector<qsizetype>{5, 4, 3, 2, 1, 0}));
        QCOMPARE(times({.paths = {"/app/b"}, .limit = 2}), std::vector<qsizetype>{6});
        QCOMPARE(times({.limit = 100}), (std::vector<qsizetype>{5, 4, 3, 2, 1, 0, 6}));
    }

    void onlyWhatTheClientMayReadIsFound()
    {
        m_node->put("/app/a");
        m_node->put("/app/b");
        const QByteArray allow = R"({"/": "read", "/app/a": "none"})";
        const AccessRules access = *AccessRules::parse({"allow", JsonMember::Type::Object, allow});
        const auto names = namesOf(open().find({.access = access, .limit = 1}));
        QCOMPARE(names.size(), size_t(1));
        QCOMPARE(names.front().first, "/app/b"_ba);
    }

    void theVersionsAtATimeAreThoseOfWhatHasChangedSince()
    {
        m_node->put("/app/unchanged");
        const RecordPointer then = m_node->put("/app/a", "then").record;
        const RecordPointer last = m_node->put("/app/deleted").record;
        m_node->put("/app/a", "now");
        m_node->write(Operation::Delete, "/app/deleted");
        m_node->put("/app/new");
        const auto names = namesOf(open().find({.at = last->time}));
        QCOMPARE(names.size(), size_t(2));
        QVERIFY(names[0].second == last->version());
        QVERIFY(names[1].second == then->version());
    }

    void refreshesOfAHostAreNoVersions()
    {
        const RecordPointer change = m_node->putHost("one", "\"ttl\": 10").record;
        HistoryReader reader = open();
        for (int i = 0; i < 3; ++i) {
            QVERIFY(m_node->putHost("one", "\"ttl\": 10").record->isRefresh());
            const auto names = namesOf(reader.find({.limit = 10}));
            QCOMPARE(names.size(), size_t(1));
            QVERIFY(names.front().second == change->version());
        }
    }

    void deletedRowsAreLeftOut()
    {
        m_node.reset();
        m_log.historyBytes = 20'000;
        m_node = std::make_unique<Fixture>(m_log);
        m_node->writer->start();
        HistoryReader reader = open();
        for (int i = 0; i < 100; ++i) {
            m_node->put("/app/a", QByteArray(1000, 'x'));
            const auto versions = reader.find({.limit = 1000}); // Makes the index.
            QVERIFY(versions && !versions->empty());
        }
        QTRY_VERIFY(m_node->writer->statistics().log.historyBytes <= m_log.historyBytes);
        QVERIFY(reader.find({.limit = 1000})->size() < 25);
        reader.dropIndex();
        QVERIFY(reader.find({.limit = 1000})->size() < 25);
    }

    void aScanFindsSelectedVersionsAndTheirRows()
    {
        const RecordPointer early = m_node->put("/app/b", "early").record;
        const RecordPointer wanted = m_node->put("/app/b", "wanted").record;
        m_node->put("/app/a");
        m_node->put("/app/c");
        m_node->putHost("one", "\"ttl\": 10");
        m_node->putHost("one", "\"ttl\": 10");
        HistoryReader reader = open();
        QCOMPARE(reader.scan({}, 0)->rows.size(), size_t(5));
        QCOMPARE(reader.scan({}, wanted->sequence)->rows.size(), size_t(3));
        QCOMPARE(reader.scan({.firstPath = "/app/b", .lastPath = "/app/c"}, 0)->rows.size(), size_t(3));
        RowFilter filter{.after = early->time, .bits = QByteArray(1000, '\0')};
        filter.add("/app/b");
        const auto page = reader.scan(filter, 0);
        const VersionRow row{
            .path = "/app/b", .version = wanted->version(), .replaces = early->time, .sequence = wanted->sequence};
        QVERIFY(page->rows == std::vector{row});
        QCOMPARE(page->reached, page->last);

        const auto records = reader.readRows(std::vector<quint64>{1000, wanted->sequence});
        QVERIFY(records->size() == 2 && !records->front());
        QCOMPARE(records->back()->body(), wanted->body());
    }

    void scansAndTextsComeInPieces()
    {
        const size_t count = HistoryReader::maxRows + 1;
        for (size_t i = 0; i < count; ++i)
            m_node->submit(Operation::Put, "/app/a", {}, QByteArray(1000, 'x'));
        m_node->collector.await(count);
        HistoryReader reader = open();
        const auto first = reader.scan({}, 0);
        QCOMPARE(first->rows.size(), HistoryReader::maxRows);
        QCOMPARE(reader.scan({}, first->reached)->rows.size(), size_t(1));
        std::vector<quint64> sequences;
        for (const VersionRow &row : first->rows)
            sequences.push_back(row.sequence);
        const size_t read = reader.readRows(sequences)->size();
        QVERIFY(read > 900 && read < 1100);
    }

    void aMissingFileIsAnError() { QVERIFY(!HistoryReader::open(m_folder->filePath(u"none.db"_s))); }

private:
    [[nodiscard]] HistoryReader open() const { return *HistoryReader::open(m_log.file); }

    std::optional<QTemporaryDir> m_folder;
    SqliteLog::Settings m_log;
    std::unique_ptr<Fixture> m_node;
};

QTEST_GUILESS_MAIN(TestHistoryReader)

} // namespace tst_historyreader

#include "tst_historyreader.moc"
