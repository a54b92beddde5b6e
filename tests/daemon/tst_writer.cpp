// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "faultyvfs.h"
#include "resource/token.h"
#include "writerfixture.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <chrono>
#include <future>
#include <map>
#include <thread>

namespace tst_writer
{

using namespace nesoi;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

Precondition ifMatch(QByteArrayView tags)
{
    return {.ifMatch = EntityTagList::parse(tags)};
}

Precondition ifNoneMatch(QByteArrayView tags)
{
    return {.ifNoneMatch = EntityTagList::parse(tags)};
}

const QByteArray ttl = "\"ttl\": 1000"_ba; ///< What a host says of its life.

/// Refreshes wait for another write.
constexpr RefreshBatcher::Settings patient{.maxDelay = 1h, .gap = 1h};

int status(const WriteOutcome &outcome)
{
    return outcome.problem ? outcome.problem->status : outcome.created ? 201 : 200;
}

RecordPointer versionOf(QByteArrayView at, quint64 time, QByteArrayView fields = {})
{
    return RecordPointer(Record::create(*ResourcePath::fromRecordText(at), {time}, NodeId{7}, Record::Kind::Value,
                                        "{}\n"_ba, {}, {}, {}, fields));
}

/// Calls Writer::merge() or Writer::addHistory(), and waits for the result.
bool isStoredBy(decltype(&Writer::addHistory) function, Fixture &node, std::vector<RecordPointer> records)
{
    std::promise<bool> result;
    (*node.writer.*function)(std::move(records), [&result](bool isOnDisk) { result.set_value(isOnDisk); });
    return result.get_future().get();
}

/// Returns "PATH TIME FIELDS" of each row in the file of a stopped node.
QByteArrayList rowsIn(const SqliteLog::Settings &settings)
{
    Store store;
    QByteArrayList rows;
    const auto log = SqliteLog::open(settings, [&](const RecordPointer &record) {
        rows += record->pathText().toByteArray() + ' ' + QByteArray::number(record->time.ticks) + ' '
            + record->fields().toByteArray();
        return store.apply(record);
    });
    return rows;
}

} // namespace

class TestWriter : public QObject
{
    Q_OBJECT

    using Operation = WriteRequest::Operation;

private Q_SLOTS:
    void init()
    {
        const QString memory = u"/dev/shm"_s;
        m_folder.emplace((QFileInfo(memory).isWritable() ? memory : QDir::tempPath()) + u"/tst_writer-XXXXXX"_s);
        QVERIFY(m_folder->isValid());
        m_log = {.file = m_folder->filePath(u"nesoi.db"_s)};
        setTime(june2026);
    }
    void cleanup() { m_folder.reset(); }

    // ---- The limit of what is stored

    void beyondMaxStorageOnlyWhatAddsDataIsRefused()
    {
        Fixture node(m_log, {.maxStorage = 3000});
        node.writer->start();
        const QByteArray filling(1000, 'x');
        QVERIFY(!node.put("/app/a", filling).problem);
        QVERIFY(!node.put("/app/b", filling).problem);
        const WriteOutcome refused = node.put("/app/c", filling);
        QVERIFY(refused.problem);
        QCOMPARE(refused.problem->status, 507);
        QVERIFY(!node.store.find(path("/app/c")));
        QVERIFY(node.put("/app/a", filling + filling).problem);
        QVERIFY(!node.put("/app/a", filling).problem); // The same size again.
        QVERIFY(!node.write(Fixture::Operation::Delete, "/app/b").problem);
        QVERIFY(!node.put("/app/c", filling).problem);
        QVERIFY(node.store.size().stored <= 3000);
    }

    void whatOthersWroteIsTakenBeyondMaxStorage()
    {
        Fixture node(m_log, {.maxStorage = 1000});
        const RecordPointer record(Record::create(path("/app/large"), HybridTime::fromMicroseconds(june2026), NodeId{7},
                                                  Record::Kind::Value, QByteArray(5000, 'x')));
        node.writer->start();
        node.writer->merge({record});
        QTRY_VERIFY(node.store.find(path("/app/large")));
        QCOMPARE(node.put("/app/a").problem->status, 507);
    }

    // ---- Tokens

    void anOpenNodeAcceptsAndKeepsNoTokens()
    {
        const auto token = [](QByteArrayView name, Record::Kind kind) {
            return RecordPointer(Record::create(path("/tokens/" + name.toByteArray()),
                                                HybridTime::fromMicroseconds(june2026), NodeId{7}, kind,
                                                kind == Record::Kind::Value ? "{}\n"_ba : QByteArray()));
        };
        const auto mergeBoth = [&](Fixture &node) {
            node.writer->start();
            node.writer->merge({token("ci", Record::Kind::Value), token("old", Record::Kind::Tombstone)});
            node.put("/app/a"); // It comes after the merge.
            return node.store.size().of(ResourceKind::Token) + node.store.size().tombstones;
        };
        {
            Fixture keyed(withKey());
            QCOMPARE(mergeBoth(keyed), 2);
        }
        {
            Fixture open(withoutKey());
            QCOMPARE(open.store.size().of(ResourceKind::Token) + open.store.size().tombstones, 0);
            QCOMPARE(mergeBoth(open), 0);
        }
        const Fixture keyedAgain(withKey());
        QCOMPARE(keyedAgain.store.size().of(ResourceKind::Token) + keyedAgain.store.size().tombstones, 0);
        QVERIFY(keyedAgain.store.find(path("/app/a")));
    }

    void ofTwoRequestsThatCreateATokenTheFirstSecretCounts()
    {
        Fixture node(withKey());
        node.writer->start();
        node.hold();
        std::vector<quint64> requests;
        for (const char *secret : {"first", "second"}) {
            Document document
                = *parseDocument(path("/tokens/ci"), R"({"name": "ci", "allow": {}})", {}, {.newSecret = secret});
            std::ignore = node.writer->submit(
                {Operation::Put, std::move(document), {}, &node.collector, requests.emplace_back(++node.token)});
        }
        node.release();
        const auto outcomes = node.collector.await(requests.back());
        QCOMPARE(outcomes.at(requests[0]).newSecret, "first"_ba);
        QCOMPARE(outcomes.at(requests[1]).newSecret, QByteArray());
        QCOMPARE(parseToken(node.store.find(path("/tokens/ci"))->body())->hash, hashOf("first"));
    }

    // ---- Outcomes

    void aWriteIsStampedAndSeenByReaders()
    {
        Fixture node(m_log);
        node.writer->start();
        const WriteOutcome outcome = node.put("/app/dm");
        QCOMPARE(status(outcome), 201);
        QCOMPARE(outcome.record->author, node.writer->author());
        QVERIFY(node.writer->author().value != 0 && node.writer->author() != node.writer->nodeId());
        const QByteArray time = outcome.record->time.toUpdatedAt();
        QVERIFY2(time.startsWith("2026-06-21 00:00:"), time.constData());
        QVERIFY(outcome.record->body().contains("\"updated_at\": \"" + time + '"'));
        QCOMPARE(node.store.find(path("/app/dm")), outcome.record);
    }

    void aSecondPutReplaces()
    {
        Fixture node(m_log);
        node.writer->start();
        const WriteOutcome first = node.put("/app/dm");
        const WriteOutcome second = node.put("/app/dm");
        QCOMPARE(status(second), 200);
        QVERIFY(second.record->time > first.record->time);
    }

    void aDeletionLeavesATombstone()
    {
        Fixture node(m_log);
        node.writer->start();
        node.put("/app/dm");
        const WriteOutcome outcome = node.write(Operation::Delete, "/app/dm");
        QVERIFY(!outcome.problem && outcome.record->isTombstone() && !outcome.created);
        QVERIFY(!node.store.find(path("/app/dm")));
        QCOMPARE(status(node.put("/app/dm")), 201);
    }

    void whatIsRefusedSaysWhy_data()
    {
        QTest::addColumn<bool>("isThere");
        QTest::addColumn<Operation>("operation");
        QTest::addColumn<QByteArray>("ifMatchTags");
        QTest::addColumn<QByteArray>("ifNoneMatchTags");
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("type");
        const QByteArray none;
        QTest::newRow("delete what is not there")
            << false << Operation::Delete << none << none << 404 << "not-found"_ba;
        QTest::newRow("delete a version of what is not there")
            << false << Operation::Delete << "\"x\""_ba << none << 404 << "not-found"_ba;
        QTest::newRow("create what is there") << true << Operation::Create << none << none << 409 << "conflict"_ba;
        QTest::newRow("put over another version")
            << true << Operation::Put << "\"x\""_ba << none << 412 << "precondition-failed"_ba;
        QTest::newRow("put what must not be there")
            << true << Operation::Put << none << "*"_ba << 412 << "precondition-failed"_ba;
        QTest::newRow("put over what is not there")
            << false << Operation::Put << "*"_ba << none << 412 << "precondition-failed"_ba;
        QTest::newRow("delete another version")
            << true << Operation::Delete << "\"x\""_ba << none << 412 << "precondition-failed"_ba;
    }
    void whatIsRefusedSaysWhy()
    {
        QFETCH(const bool, isThere);
        QFETCH(const Operation, operation);
        QFETCH(const QByteArray, ifMatchTags);
        QFETCH(const QByteArray, ifNoneMatchTags);
        Fixture node(m_log);
        node.writer->start();
        if (isThere)
            node.put("/app/dm");
        const RecordPointer before = node.store.find(path("/app/dm"));
        Precondition precondition;
        if (!ifMatchTags.isNull())
            precondition = ifMatch(ifMatchTags);
        if (!ifNoneMatchTags.isNull())
            precondition = ifNoneMatch(ifNoneMatchTags);
        const WriteOutcome outcome = node.write(operation, "/app/dm", precondition);
        QVERIFY(outcome.problem && !outcome.record);
        QTEST(outcome.problem->status, "status");
        QTEST(outcome.problem->type, "type");
        QVERIFY(outcome.problem->detail.contains("/app/dm"));
        QCOMPARE(node.store.find(path("/app/dm")), before);
        QCOMPARE(node.writer->statistics().refused, quint64(1));
    }

    void conditionsThatHoldLetAWriteThrough()
    {
        Fixture node(m_log);
        node.writer->start();
        const WriteOutcome created = node.write(Operation::Put, "/app/dm", ifNoneMatch("*"));
        QCOMPARE(status(created), 201);
        const WriteOutcome replaced = node.write(Operation::Put, "/app/dm", ifMatch(entityTag(*created.record)));
        QCOMPARE(status(replaced), 200);
        QVERIFY(!node.write(Operation::Delete, "/app/dm", ifMatch(entityTag(*replaced.record))).problem);
    }

    // ---- Batches

    void aBatchIsOneTransactionAndOneDelivery()
    {
        Fixture node(m_log);
        node.writer->start();
        node.hold();
        const Writer::Statistics before = node.writer->statistics();
        const int deliveries = node.collector.deliveries();
        for (int i = 0; i < 100; ++i)
            node.submit(Operation::Put, "/app/app-" + QByteArray::number(i));
        node.release();
        QCOMPARE(node.collector.await(101).size(), size_t(101));
        QCOMPARE(node.writer->statistics().log.transactions - before.log.transactions, quint64(1));
        QCOMPARE(node.writer->statistics().batches - before.batches, quint64(1));
        QCOMPARE(node.writer->statistics().batchBuckets[7], quint64(1)); // 65 to 128
        QCOMPARE(node.collector.deliveries() - deliveries, 1);
    }

    void aBatchIsNoGreaterThanItMayBe()
    {
        Fixture node(m_log, {.maxBatch = 10});
        node.writer->start();
        node.hold();
        for (int i = 0; i < 35; ++i)
            node.submit(Operation::Put, "/app/app-" + QByteArray::number(i));
        node.release();
        node.collector.await(36);
        QCOMPARE(node.writer->statistics().batches, quint64(1 + 4));
    }

    void aWriteSeesThoseBeforeItInItsBatch()
    {
        Fixture node(m_log);
        node.writer->start();
        node.hold();
        const quint64 first = node.submit(Operation::Create, "/app/dm");
        const quint64 second = node.submit(Operation::Create, "/app/dm");
        const quint64 third = node.submit(Operation::Delete, "/app/dm");
        const quint64 fourth = node.submit(Operation::Delete, "/app/dm");
        const quint64 fifth = node.submit(Operation::Put, "/app/dm", ifNoneMatch("*"));
        const quint64 sixth = node.submit(Operation::Put, "/app/dm", ifNoneMatch("*"));
        node.release();
        auto outcomes = node.collector.await(7);
        QCOMPARE(status(outcomes[first]), 201);
        QCOMPARE(status(outcomes[second]), 409);
        QVERIFY(!outcomes[third].problem);
        QCOMPARE(status(outcomes[fourth]), 404);
        QCOMPARE(status(outcomes[fifth]), 201);
        QCOMPARE(status(outcomes[sixth]), 412);
        QCOMPARE(node.store.find(path("/app/dm")), outcomes[fifth].record);
        QCOMPARE(node.writer->statistics().batches, quint64(2));
    }

    void eachListenerReceivesItsOwnOutcomes()
    {
        Fixture node(m_log);
        Collector other;
        node.writer->start();
        node.hold();
        const quint64 mine = node.submit(Operation::Put, "/app/mine");
        Document document = *parseDocument(path("/app/theirs"), "{\"name\": \"theirs\", \"config\": 1}", {});
        QVERIFY(!node.writer->submit({.document = std::move(document), .listener = &other, .token = 4711}));
        node.release();
        const auto theirs = other.await(1);
        QCOMPARE(theirs.size(), size_t(1));
        QCOMPARE(theirs.at(4711).record->path(), path("/app/theirs"));
        QVERIFY(!node.collector.await(2)[mine].problem);
    }

    void manyThreadsWriteAndReadTheirOwnWrites()
    {
        Fixture node(m_log);
        node.writer->start();
        std::atomic<int> wrong = 0;
        std::vector<std::thread> threads;
        for (int t = 0; t < 4; ++t) {
            threads.emplace_back([&, t] {
                Collector mine;
                for (quint64 i = 1; i <= 200; ++i) {
                    const ResourcePath at = path("/app/app-" + QByteArray::number(t));
                    Document document = *parseDocument(at,
                                                       "{\"name\": \"" + at.name().toByteArray()
                                                           + "\", \"config\": " + QByteArray::number(i) + "}",
                                                       {});
                    const auto mode = i % 3 == 0 ? Writer::SubmitMode::Queued : Writer::SubmitMode::InlineIfIdle;
                    if (auto outcome
                        = node.writer->submit({.document = std::move(document), .listener = &mine, .token = i}, mode))
                        mine.add(*std::move(outcome));
                    const WriteOutcome outcome = mine.await(i)[i];
                    if (outcome.problem || node.store.find(at) != outcome.record)
                        ++wrong;
                }
            });
        }
        for (std::thread &thread : threads)
            thread.join();
        QCOMPARE(wrong.load(), 0);
        QCOMPARE(node.writer->statistics().writes, quint64(800));
    }

    void anIdleWriterLetsTheCallerWrite()
    {
        Fixture node(m_log);
        node.writer->start();
        Document document = *parseDocument(path("/app/a"), "{\"name\": \"a\", \"config\": 1}", {});
        std::optional<WriteOutcome> outcome;
        quint64 token = 0;
        while (!outcome) { // At first, the Writer's thread may still be busy.
            outcome = node.writer->submit({.document = document, .listener = &node.collector, .token = ++token},
                                          Writer::SubmitMode::InlineIfIdle);
            if (!outcome)
                node.collector.await(token);
        }
        QCOMPARE(outcome->token, token);
        QCOMPARE(outcome->created, token == 1);
        QCOMPARE(node.store.find(path("/app/a")), outcome->record);
        QCOMPARE(node.collector.deliveries(), int(token) - 1);
        QCOMPARE(node.writer->statistics().queued, 0);
    }

    void aPatientThreadDoesNotWaitForTheWritesOfOthers()
    {
        Fixture node(m_log);
        node.writer->start();
        node.hold();
        Document document = *parseDocument(path("/app/a"), "{\"name\": \"a\", \"config\": 1}", {});
        QVERIFY(!node.writer->submit({.document = document, .listener = &node.collector, .token = 7},
                                     Writer::SubmitMode::InlineIfIdle));
        node.release();
        QVERIFY(!node.collector.await(2)[7].problem);
    }

    void historyIsPrunedThoughOnlyPatientThreadsWrite()
    {
        SqliteLog::Settings log = m_log;
        log.historyBytes = 4000;
        Fixture node(log);
        node.writer->start();
        for (quint64 i = 1; i <= 200; ++i) {
            Document document = *parseDocument(path("/app/a"), "{\"name\": \"a\", \"config\": 1}", {});
            if (auto outcome
                = node.writer->submit({.document = std::move(document), .listener = &node.collector, .token = i},
                                      Writer::SubmitMode::InlineIfIdle))
                node.collector.add(*std::move(outcome));
            QVERIFY(!node.collector.await(i)[i].problem);
            QVERIFY(node.writer->statistics().log.historyBytes <= 2 * log.historyBytes + 200);
        }
        QTRY_VERIFY(node.writer->statistics().log.historyBytes <= log.historyBytes);
    }

    // ---- Starts and stops

    void whatWasWrittenIsThereAfterARestart()
    {
        QByteArray tag;
        HybridTime last;
        NodeId id;
        NodeId author;
        {
            Fixture node(m_log);
            node.writer->start();
            for (int i = 0; i < 30; ++i)
                last = node.put("/app/app-" + QByteArray::number(i % 7)).record->time;
            last = node.write(Operation::Delete, "/app/app-3").record->time;
            tag = node.store.membersTag(ResourcePath::applications());
            id = node.writer->nodeId();
            author = node.writer->author();
        }
        Fixture again(m_log);
        QCOMPARE(again.store.membersTag(ResourcePath::applications()), tag);
        QCOMPARE(again.store.size().tombstones, 1);
        QCOMPARE(again.writer->nodeId(), id);
        QCOMPARE(again.writer->generation(), quint64(2));
        again.writer->start();
        const WriteOutcome next = again.put("/app/next");
        QVERIFY(next.record->time > last);
        QVERIFY(next.record->author != author);
    }

    void aWriteIsLaterThanTheOneBeforeThoughTheClockWentBack()
    {
        HybridTime last;
        {
            Fixture node(m_log);
            node.writer->start();
            last = node.put("/app/dm").record->time;
        }
        setTime(june2026 - 3'600'000'000);
        Fixture again(m_log);
        again.writer->start();
        QVERIFY(again.put("/app/dm").record->time > last);
    }

    void stoppingWritesWhatWaits()
    {
        {
            Fixture node(m_log);
            node.writer->start();
            node.hold();
            for (int i = 0; i < 50; ++i)
                node.submit(Operation::Put, "/app/app-" + QByteArray::number(i));
            std::thread stopper([&] { node.writer->stop(); });
            node.release();
            stopper.join();
            const auto outcomes = node.collector.await(51);
            QCOMPARE(outcomes.size(), size_t(51));
            for (const auto &[token, outcome] : outcomes)
                QVERIFY(!outcome.problem);
        }
        QCOMPARE(Fixture(m_log).store.size().of(ResourceKind::Application), 51);
    }

    void afterTheStopWritesAreRefused()
    {
        Fixture node(m_log);
        node.writer->start();
        node.writer->stop();
        const WriteOutcome outcome = node.put("/app/dm");
        QCOMPARE(status(outcome), 503);
        QCOMPARE(outcome.problem->type, "stopping"_ba);
    }

    void whatWaitsBeforeTheStartIsWrittenByTheStop()
    {
        Fixture node(m_log);
        node.submit(Operation::Put, "/app/dm");
        node.writer->stop();
        QVERIFY(!node.collector.await(1)[1].problem);
    }

    void aStopLeavesOneFile()
    {
        {
            Fixture node(m_log);
            node.writer->start();
            node.put("/app/dm");
        }
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files), (QStringList{u"nesoi.db"_s, u"nesoi.db.lock"_s}));
    }

    void aRefusedFileIsNoWriter()
    {
        Fixture node(m_log);
        QCOMPARE(Fixture(m_log).writer, nullptr);
        QVERIFY(Fixture(m_log).refusal.contains(u"is in use"_s));
    }

    void beyondTheQueueWritesAreRefused()
    {
        Fixture node(m_log, {.maxQueued = 5});
        for (int i = 0; i < 8; ++i)
            node.submit(Operation::Put, "/app/app-" + QByteArray::number(i));
        const auto refused = node.collector.await(3);
        QCOMPARE(refused.size(), size_t(3));
        for (const auto &[token, outcome] : refused)
            QCOMPARE(outcome.problem->type, "overloaded"_ba);
        QCOMPARE(node.writer->statistics().queued, 5);
        node.writer->start();
        QCOMPARE(node.collector.await(8).size(), size_t(8));
        QCOMPARE(status(node.put("/app/later")), 201);
    }

    // ---- A disk in trouble

    void aFailingDiskIsReportedAndNothingOfTheBatchIsVisible_data()
    {
        QTest::addColumn<unsigned>("kind");
        QTest::addColumn<int>("result");
        QTest::newRow("full") << unsigned(FaultyVfs::Write) << SQLITE_FULL;
        QTest::newRow("write error") << unsigned(FaultyVfs::Write) << SQLITE_IOERR_WRITE;
        QTest::newRow("sync error") << unsigned(FaultyVfs::Sync) << SQLITE_IOERR_FSYNC;
    }
    void aFailingDiskIsReportedAndNothingOfTheBatchIsVisible()
    {
        QFETCH(const unsigned, kind);
        QFETCH(const int, result);
        expectTrouble();
        FaultyVfs disk;
        m_log.vfs = FaultyVfs::name();
        QByteArray tag;
        {
            Fixture node(m_log);
            node.writer->start();
            const RecordPointer current = node.put("/app/dm").record;
            node.hold();
            tag = node.store.membersTag(ResourcePath::applications());
            disk.failAfter(0, kind, result);
            node.submit(Operation::Put, "/app/dm");
            node.submit(Operation::Delete, "/app/dm");
            node.submit(Operation::Create, "/app/new");
            node.submit(Operation::Create, "/app/new"); // A conflict only if the previous write counts.
            node.release();
            for (const auto &[token, outcome] : node.collector.await(6)) {
                if (token <= 2)
                    continue;
                QCOMPARE(status(outcome), 503);
                QCOMPARE(outcome.problem->type, "storage"_ba);
                QVERIFY(outcome.problem->detail.contains(m_log.file.toUtf8()));
                QVERIFY(!outcome.record);
            }
            QCOMPARE(node.store.find(path("/app/dm")), current);
            QCOMPARE(node.store.membersTag(ResourcePath::applications()), tag);
            QVERIFY(node.writer->storageError());
            QCOMPARE(node.writer->statistics().failed, quint64(4));
            disk.heal();
        }
        QCOMPARE(Fixture(m_log).store.membersTag(ResourcePath::applications()), tag);
    }

    void whenTheDiskIsWellWritesAreTakenWithoutARestart()
    {
        expectTrouble();
        FaultyVfs disk;
        m_log.vfs = FaultyVfs::name();
        Fixture node(m_log);
        node.writer->start();
        node.put("/app/before");
        disk.failAfter(0, FaultyVfs::Write, SQLITE_FULL);
        QCOMPARE(status(node.put("/app/refused")), 503);
        QVERIFY(node.writer->storageError()->contains(u"No space is left"_s));
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"^Writes succeed again"_s));
        disk.heal();
        QTRY_VERIFY(!node.writer->storageError()); // The probe noticed it, not a write.
        const WriteOutcome outcome = node.put("/app/after");
        QCOMPARE(status(outcome), 201);
    }

    void whileTheDiskFailsAWriteMayFindThatItIsWell()
    {
        expectTrouble();
        FaultyVfs disk;
        m_log.vfs = FaultyVfs::name();
        Fixture node(m_log);
        node.writer->start();
        disk.failAfter(0, FaultyVfs::Sync, SQLITE_IOERR_FSYNC);
        QCOMPARE(status(node.put("/app/refused")), 503);
        disk.heal();
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"^Writes succeed again"_s));
        QCOMPARE(status(node.put("/app/after")), 201);
        QVERIFY(!node.writer->storageError());
    }

    void everyFailingCallIsUndone()
    {
        FaultyVfs disk;
        m_log.vfs = FaultyVfs::name();
        QByteArray tag;
        int failures = 0;
        {
            Fixture node(m_log);
            node.writer->start();
            for (int calls = 0; calls < 12; ++calls) {
                const QByteArray before = node.store.membersTag(ResourcePath::applications());
                disk.failAfter(calls, FaultyVfs::Write | FaultyVfs::Sync, SQLITE_IOERR);
                const WriteOutcome outcome = node.put("/app/app-" + QByteArray::number(calls), QByteArray(9000, 'x'));
                disk.heal();
                failures += outcome.problem ? 1 : 0;
                QCOMPARE(outcome.problem.has_value(), node.store.membersTag(ResourcePath::applications()) == before);
                QCOMPARE(status(node.put("/app/steady")) / 100, 2);
            }
            tag = node.store.membersTag(ResourcePath::applications());
        }
        QVERIFY(failures > 3);
        QCOMPARE(Fixture(m_log).store.membersTag(ResourcePath::applications()), tag);
    }

    // ---- Fields and copied history

    void aCopyWithFieldsReplacesOneWithout()
    {
        const QByteArray fields("\1\0\xff"_ba.leftJustified(Record::maxFieldsSize, 'f'));
        {
            Fixture node(m_log);
            node.writer->start();
            for (const QByteArray &copy : {""_ba, fields, ""_ba, "other"_ba})
                QVERIFY(isStoredBy(&Writer::merge, node, {versionOf("/app/a", 5, copy)}));
            QCOMPARE(node.store.find(path("/app/a"))->fields(), fields);
            QCOMPARE(node.writer->statistics().log.historyRows, 0);

            const QTemporaryDir crash;
            for (const QString &suffix : {u""_s, u"-wal"_s})
                QVERIFY(QFile::copy(m_log.file + suffix, crash.filePath(u"nesoi.db"_s + suffix)));
            const Fixture after({.file = crash.filePath(u"nesoi.db"_s)});
            QCOMPARE(after.store.find(path("/app/a"))->fields(), fields);
            QCOMPARE(after.writer->statistics().log.historyRows, 0);
        }
        QCOMPARE(rowsIn(m_log), QByteArrayList{"/app/a 5 " + fields});
    }

    void unknownKindsAreKeptButThoseOfTokensNeedAKey()
    {
        {
            Fixture node(withKey());
            node.writer->start();
            QVERIFY(isStoredBy(&Writer::merge, node,
                               {versionOf("/locks/a", 4), versionOf("/locks/a", 5, "why"),
                                versionOf("/app/a/notes/n", 6), versionOf("/tokens/t/revoked/x", 7)}));
        }
        const QByteArrayList others{"/locks/a 4 ", "/locks/a 5 why", "/app/a/notes/n 6 "};
        QCOMPARE(rowsIn(withKey()), others + QByteArrayList{"/tokens/t/revoked/x 7 "});
        QVERIFY(Fixture(withoutKey()).writer);
        QCOMPARE(rowsIn(m_log), others);
    }

    void addedHistoryIsStoredOnceAndNeverCurrent()
    {
        const std::vector versions{versionOf("/app/a", 3), versionOf("/app/a", 2),   versionOf("/app/a", 2),
                                   versionOf("/app/a", 4), versionOf("/app/a", 5),   versionOf("/app/a", 6),
                                   versionOf("/app/b", 2), versionOf("/app/none", 1)};
        for (int start = 0; start < 2; ++start) {
            Fixture node(m_log);
            node.writer->start();
            QVERIFY(isStoredBy(&Writer::merge, node,
                               {versionOf("/app/a", 4), versionOf("/app/a", 5), versionOf("/app/b", 9)}));
            const quint64 batches = node.writer->statistics().batches;
            QVERIFY(isStoredBy(&Writer::addHistory, node, versions));
            QVERIFY(isStoredBy(&Writer::addHistory, node, versions));
            QCOMPARE(node.writer->statistics().batches, batches);
            QCOMPARE(node.writer->statistics().log.historyRows, 4);
            QCOMPARE(node.store.find(path("/app/a"))->time.ticks, quint64(5));
            QVERIFY(!node.store.find(path("/app/none")));
        }
        QCOMPARE(rowsIn(m_log),
                 (QByteArrayList{"/app/a 4 ", "/app/a 5 ", "/app/b 9 ", "/app/a 2 ", "/app/b 2 ", "/app/a 3 "}));
    }

    void addedHistoryReplacesACopyWithoutFields()
    {
        {
            Fixture node(m_log);
            node.writer->start();
            QVERIFY(isStoredBy(&Writer::merge, node, {versionOf("/app/a", 4), versionOf("/app/a", 5)}));
            for (const char *fields : {"why", "", "why"})
                QVERIFY(isStoredBy(&Writer::addHistory, node, {versionOf("/app/a", 4, fields)}));
            QCOMPARE(node.writer->statistics().log.historyRows, 1);
        }
        QCOMPARE(rowsIn(m_log), (QByteArrayList{"/app/a 5 ", "/app/a 4 why"}));
    }

    void addedHistoryIsPrunedOldestFirst()
    {
        m_log.historyBytes = 1000;
        {
            Fixture node(m_log);
            node.writer->start();
            QVERIFY(isStoredBy(&Writer::merge, node, {versionOf("/app/a", 5000), versionOf("/app/a", 5001)}));
            std::vector<RecordPointer> versions;
            for (quint64 time = 1; time < 5000; ++time)
                versions.push_back(versionOf("/app/a", time));
            QVERIFY(isStoredBy(&Writer::addHistory, node, versions));
            QVERIFY(node.writer->statistics().log.historyBytes <= 2000);
            QTRY_VERIFY(node.writer->statistics().log.historyBytes <= 1000);
        }
        QByteArrayList rows = rowsIn(m_log);
        std::ranges::sort(rows);
        QVERIFY(rows.size() > 10);
        QCOMPARE(rows.first(), "/app/a " + QByteArray::number(5002 - rows.size()) + ' ');
    }

    void theBoundsOfTheHistoryOutliveARestart()
    {
        HistoryBounds bounds;
        {
            Fixture node(m_log);
            node.writer->start();
            QVERIFY(qAbs(node.writer->historyBounds().since.toMicroseconds() - june2026) < 60'000'000);
            QVERIFY(isStoredBy(&Writer::merge, node, {versionOf("/app/a", 5)}));
            node.writer->mergeHistoryBounds({.forgotten = {3}, .forgottenHosts = {4}, .isCopied = true}, {});
            node.writer->stop();
            bounds = node.writer->historyBounds();
        }
        QVERIFY(bounds == (HistoryBounds{bounds.since, {5}, {3}, {4}, true}));
        QVERIFY(Fixture(m_log).writer->historyBounds() == bounds);
    }

    // ---- Upkeep

    void historyIsPrunedWhenNothingElseIsToDo()
    {
        m_log.historyBytes = 10'000;
        Fixture node(m_log);
        node.writer->start();
        for (int i = 0; i < 30; ++i)
            node.put("/app/dm", QByteArray(1000, 'x'));
        QTRY_VERIFY(node.writer->statistics().log.historyBytes <= 10'000);
        QVERIFY(node.writer->statistics().log.pruned > 0);
    }

    void historyIsBoundedUnderLoad()
    {
        m_log.historyBytes = 100'000;
        Fixture node(m_log);
        node.writer->start();
        for (int round = 0; round < 40; ++round) {
            for (int i = 0; i < 100; ++i)
                node.submit(Operation::Put, "/app/app-" + QByteArray::number(i % 10), {}, QByteArray(500, 'x'));
            node.collector.await(node.token);
            QVERIFY(node.writer->statistics().log.historyBytes < 400'000);
        }
    }

    void refreshesNeitherGrowTheFileNorPushHistoryOut()
    {
        constexpr int hosts = 200;
        m_log.historyBytes = 25'000;
        {
            Fixture node(m_log);
            node.writer->start();
            for (int i = 0; i < 10; ++i)
                node.put("/app/dm", QByteArray(500, 'x'));
            for (int round = 0; round < 60; ++round) {
                for (int i = 0; i < hosts; ++i)
                    node.submitHost(QByteArray::number(i), ttl);
                node.collector.await(node.token);
            }
            node.writer->stop();
            QVERIFY(node.writer->statistics().log.rows > hosts * 60);
            QVERIFY(node.writer->statistics().fileBytes < 500'000); // Without pruning it would be about 2 MB.
        }
        Store store;
        int versions = 0;
        const auto log = SqliteLog::open(m_log, [&](const RecordPointer &record) {
            versions += record->pathText() == "/app/dm" ? 1 : 0;
            return store.apply(record);
        });
        QVERIFY(log);
        QCOMPARE(versions, 10);
    }

    void refreshesThatWaitAreWrittenWithoutFurtherAsking()
    {
        Fixture node(m_log);
        node.writer->start();
        constexpr int hosts = 100;
        for (int i = 0; i < 2 * hosts; ++i)
            node.submitHost(QByteArray::number(i % hosts), ttl);
        const auto outcomes = node.collector.await(node.token);
        QCOMPARE(outcomes.size(), size_t(2 * hosts));
        QVERIFY(!outcomes.at(node.token).problem && !outcomes.at(node.token).created);
    }

    void anyOtherWriteTakesARefreshAlong()
    {
        Fixture node(m_log, {.refreshes = patient});
        node.writer->start();
        node.submitHost("one", ttl);
        node.collector.await(1); // It is a change.
        const quint64 refresh = node.submitHost("one", ttl);
        const quint64 before = node.writer->statistics().batches;
        const quint64 other = node.submit(Operation::Put, "/app/a");
        const auto outcomes = node.collector.await(3);
        QVERIFY(!outcomes.at(refresh).problem && !outcomes.at(other).problem);
        QVERIFY(outcomes.at(refresh).record->time < outcomes.at(other).record->time); // In their order.
        node.writer->stop();
        QCOMPARE(node.writer->statistics().batches - before, quint64(1));
    }

    void onlyARefreshOfAHostWithATtlWaits_data()
    {
        QTest::addColumn<QByteArray>("current"); // What the host says of its life.
        QTest::addColumn<QByteArray>("asked");
        QTest::newRow("another ttl") << "\"ttl\": 10"_ba
                                     << "\"ttl\": 20"_ba;
        QTest::newRow("something more") << "\"ttl\": 10"_ba
                                        << "\"ttl\": 10, \"master\": true"_ba;
        QTest::newRow("something else") << "\"ttl\": 10, \"zone\": 1"_ba
                                        << "\"ttl\": 10, \"zone\": 2"_ba;
        QTest::newRow("no ttl") << "\"zone\": 1"_ba
                                << "\"zone\": 1"_ba;
    }
    void onlyARefreshOfAHostWithATtlWaits()
    {
        QFETCH(const QByteArray, current);
        QFETCH(const QByteArray, asked);
        Fixture node(m_log, {.refreshes = patient});
        node.writer->start();
        node.submitHost("one", current);
        node.submitHost("one", asked);
        QCOMPARE(node.collector.await(2).size(), size_t(2));
    }

    void aStopWritesRefreshesThatWait()
    {
        Fixture node(m_log, {.refreshes = patient});
        node.writer->start();
        node.submitHost("one", ttl);
        node.collector.await(1);
        const quint64 refresh = node.submitHost("one", ttl);
        node.writer->stop();
        QVERIFY(!node.collector.await(2).at(refresh).problem);
    }

    void afterAStopRefreshesHaveLeftNoRows()
    {
        {
            Fixture node(m_log);
            node.writer->start();
            for (int i = 0; i < 100; ++i)
                node.putHost("one", ttl);
            node.putHost("one", ttl + ", \"zone\": 1");
        }
        Fixture again(m_log);
        const SqliteLog::Statistics log = again.writer->statistics().log;
        QCOMPARE(log.liveRows, 1);
        QCOMPARE(log.historyRows, 1); // The text before the change.
    }

    void aRefreshTakesOneTransaction()
    {
        Fixture node(m_log);
        node.writer->start();
        const quint64 before = node.writer->statistics().log.transactions;
        for (int i = 0; i < 50; ++i)
            node.putHost("one", ttl);
        QCOMPARE(node.writer->statistics().log.transactions - before, quint64(50));
    }

    void onlyARefreshInTimeIsNoChange_data()
    {
        QTest::addColumn<QByteArray>("life");
        QTest::addColumn<qint64>("after"); // Seconds.
        QTest::addColumn<QByteArray>("lifeThen");
        QTest::addColumn<bool>("isRefresh");
        QTest::newRow("in time") << ttl << qint64(900) << ttl << true;
        QTest::newRow("late") << ttl << qint64(1100) << ttl << false;
        QTest::newRow("something else") << ttl << qint64(900) << "\"ttl\": 1000, \"zone\": 1"_ba << false;
        QTest::newRow("no ttl") << "\"zone\": 1"_ba << qint64(1) << "\"zone\": 1"_ba << true;
    }
    void onlyARefreshInTimeIsNoChange()
    {
        QFETCH(const QByteArray, life);
        QFETCH(const qint64, after);
        QFETCH(const QByteArray, lifeThen);
        QFETCH(const bool, isRefresh);
        Fixture node(m_log);
        node.writer->start();
        const RecordPointer first = node.putHost("one", life).record;
        QCOMPARE(first->changedAt, first->time);
        setTime(june2026 + after * 1'000'000);
        const RecordPointer second = node.putHost("one", lifeThen).record;
        QVERIFY(second->time > first->time);
        QCOMPARE(second->changedAt, isRefresh ? first->time : second->time);
    }

    void onlyHostsWithTtlAndReapLeaveShortLivedTombstones_data()
    {
        QTest::addColumn<QByteArray>("life");
        QTest::addColumn<Record::Kind>("kind");
        QTest::newRow("ttl and reap") << "\"ttl\": 10, \"reap\": 10"_ba << Record::Kind::ShortLivedTombstone;
        QTest::newRow("ttl") << ttl << Record::Kind::Tombstone;
    }
    void onlyHostsWithTtlAndReapLeaveShortLivedTombstones()
    {
        QFETCH(const QByteArray, life);
        QFETCH(const Record::Kind, kind);
        Fixture node(m_log);
        node.writer->start();
        node.putHost("one", life);
        QCOMPARE(node.write(Operation::Delete, "/srv/dm/one").record->kind, kind);
    }

    void aReapedHostsTombstoneComesRightAfterIt()
    {
        Fixture node(m_log);
        node.writer->start();
        const RecordPointer host = node.putHost("one", ttl).record;
        setTime(june2026 + 60'000'000);
        const RecordPointer tombstone = node.write(Operation::Reap, "/srv/dm/one").record;
        QCOMPARE(tombstone->time.ticks, host->time.ticks + 1);
        QCOMPARE(tombstone->kind, Record::Kind::ShortLivedTombstone);
    }

    // ---- What else is kept

    void membersAreRemembered()
    {
        const std::vector<NetworkAddress> members{*NetworkAddress::fromText("10.0.0.1:6553"),
                                                  *NetworkAddress::fromText("[fd00::1]:6553")};
        {
            Fixture node(m_log);
            node.writer->start();
            node.writer->saveMemberAddresses(members);
        }
        QCOMPARE(Fixture(m_log).writer->savedMemberAddresses(), members);
    }

    void anotherNodeIdIsKept()
    {
        {
            Fixture node(m_log);
            node.writer->changeNodeId(NodeId{5});
            QCOMPARE(node.writer->nodeId(), NodeId{5});
        }
        QCOMPARE(Fixture(m_log).writer->nodeId(), NodeId{5});
    }

    void theNotedTimeIsTheLatestThatTheFileKnows()
    {
        {
            Fixture node(m_log);
            QCOMPARE(node.writer->notedTime(), 0);
            node.writer->start();
            node.put("/app/a");
        }
        {
            Fixture node(m_log);
            QVERIFY(node.writer->notedTime() >= june2026 && node.writer->notedTime() < june2026 + 60'000'000);
            setTime(june2026 + 3'600'000'000);
            node.writer->noteTime();
        }
        QVERIFY(Fixture(m_log).writer->notedTime() >= june2026 + 3'600'000'000);
    }

    void checkpointsOfHooksWithoutATombstoneAreDropped()
    {
        const auto checkpoint = [](QByteArrayView hook) {
            return Checkpoint{.hook = path(hook), .registration = {{1}, {2}}, .state = 2, .time = {3}, .leader = {4}};
        };
        const std::vector<Checkpoint> kept{checkpoint("/app/a/web-hooks/deleted"), checkpoint("/app/a/web-hooks/one")};
        {
            Fixture node(m_log);
            node.writer->start();
            node.writer->merge(
                {RecordPointer(Record::create(kept[0].hook, {5}, NodeId{7}, Record::Kind::Tombstone, {})),
                 RecordPointer(Record::create(kept[1].hook, {6}, NodeId{7}, Record::Kind::Value, "{}\n"_ba))});
            node.writer->keepCheckpoints({kept[0], kept[1], checkpoint("/app/a/web-hooks/gone")});
        }
        QCOMPARE(Fixture(m_log).writer->checkpoints(), kept);
        QCOMPARE(Fixture(m_log).writer->checkpoints(), kept);
    }

private:
    /// The single line when writes begin to fail.
    static void expectTrouble() { QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"^Writes are refused"_s)); }

    [[nodiscard]] SqliteLog::Settings withKey() const { return {.file = m_log.file, .hasClusterKey = true}; }
    [[nodiscard]] SqliteLog::Settings withoutKey() const { return {.file = m_log.file, .mayLoseKey = true}; }

    std::optional<QTemporaryDir> m_folder;
    SqliteLog::Settings m_log;
};

QTEST_GUILESS_MAIN(TestWriter)

} // namespace tst_writer

#include "tst_writer.moc"
