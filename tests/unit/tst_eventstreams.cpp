// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/nodecontext.h"
#include "rest/streams/eventstreams.h"

#include <QTest>

#include <map>
#include <memory>

namespace tst_eventstreams
{

using namespace nesoi;
using namespace std::chrono_literals;

namespace
{

using Time = EventStreams::Clock::time_point;

constexpr size_t bufferSize = 300;

/// A transport that stores the sent data, with clients that can stop reading.
class Transport
{
public:
    [[nodiscard]] EventStreams::Callbacks callbacks()
    {
        return {.stream =
                    [this](quint64 token, const QByteArray &bytes) {
                        if (m_unread.contains(token))
                            ++overruns;
                        sent[token].append(bytes);
                        --sendsLeft;
                        if (slow.contains(token))
                            m_unread.insert(token);
                        return !slow.contains(token);
                    },
                .endStream = [this](quint64 token) { ended.insert(token); },
                .hasTime = [this] { return sendsLeft > 0; }};
    }

    /// The client reads everything.
    void read(quint64 token) { m_unread.erase(token); }

    [[nodiscard]] QByteArray all(quint64 token) const
    {
        const auto found = sent.find(token);
        return found == sent.end() ? QByteArray() : found->second.join();
    }

    std::map<quint64, QByteArrayList> sent;
    std::set<quint64> slow;
    std::set<quint64> ended;
    int sendsLeft = 1'000'000; ///< Then there is no more time.
    int overruns = 0; ///< Number of times that something was sent to a blocked client.

private:
    std::set<quint64> m_unread;
};

} // namespace

/// Tests the streams of a worker in virtual time.
class EventStreamsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void aStreamBeginsWithWhereItIs();
    void everyStreamIsSentWhatItWants();
    void streamsThatWantTheSameShareTheirBytes();
    void whatComesBeforeAStreamsFirstTurnIsNotLost();
    void aStreamGoesOnAfterItsId();
    void anIdOfAnotherWorkerMayBeFurtherThanThisOne();
    void anIdThatCannotBeResumedFromIsReset_data();
    void anIdThatCannotBeResumedFromIsReset();
    void blockedClientsReceiveNothingMore();
    void aClientThatReadsAgainContinues();
    void aClientThatReadsAgainTooLateIsReset();
    void aWorkerThatWasBusyForTooLongResetsItsStreams();
    void sendingContinuesWhenThereIsTime();
    void manyRefreshesResetOnlyStreamsThatWantThem();
    void aSilentStreamIsKeptAlive();
    void anEventPutsTheKeepAliveOff();
    void blockedClientsReceiveNoKeepAlive();
    void itIsWokenOnlyWhileThereAreStreams();
    void allEndWhenTheNodeStops();

private:
    void change(int count = 1, QByteArrayView path = "/app/a");
    Response begin(quint64 token, const QByteArray &query = {}, const QByteArray &lastEventId = {});
    void pass(); ///< Does everything that is due.
    [[nodiscard]] QByteArray id(quint64 number) const { return "run-" + QByteArray::number(number); }

    std::unique_ptr<EventBuffer> m_events;
    std::unique_ptr<LiveState> m_state;
    std::unique_ptr<Transport> m_transport;
    std::unique_ptr<EventStreams> m_streams;
    Time m_now{1000h};
};

void EventStreamsTest::init()
{
    m_events = std::make_unique<EventBuffer>("run", bufferSize);
    m_state = std::make_unique<LiveState>();
    m_transport = std::make_unique<Transport>();
    m_streams = std::make_unique<EventStreams>(*m_events, *m_state, m_transport->callbacks());
}

void EventStreamsTest::change(int count, QByteArrayView path)
{
    const auto parsed = ResourcePath::parse(path);
    for (int i = 0; i < count; ++i) {
        const RecordPointer record(Record::create(*parsed, {}, {}, Record::Kind::Value, "{}\n"));
        m_events->committed({.changes = {{Change::Kind::Created, {}, record}}});
        m_streams->eventsAdded(m_now);
    }
}

Response EventStreamsTest::begin(quint64 token, const QByteArray &query, const QByteArray &lastEventId)
{
    Response response = m_streams->begin(
        token, {*EventFilter::of(*Target::parse("/events" + query)), "http://node", lastEventId}, m_now);
    pass();
    return response;
}

void EventStreamsTest::pass()
{
    while (m_streams->nextDeadline() && *m_streams->nextDeadline() <= m_now)
        m_streams->deadlineReached(m_now);
}

void EventStreamsTest::aStreamBeginsWithWhereItIs()
{
    change(3);
    const Response response = begin(1);
    QVERIFY(response.isStream);
    QCOMPARE(response.contentType, QByteArray("text/event-stream"));
    QCOMPARE(response.body, QByteArray("retry: 2000\nid: run-3\nevent: position\ndata: {}\n\n"));
    QVERIFY(m_transport->all(1).isEmpty());
}

void EventStreamsTest::everyStreamIsSentWhatItWants()
{
    begin(1);
    begin(2, "?path=/app/a");
    begin(3, "?path=/app/b&path=/app");
    change(1, "/app/a");
    change(1, "/app/b");
    QCOMPARE(m_transport->all(1).count("event: created"), 2);
    QCOMPARE(m_transport->all(2).count("event: created"), 1);
    QCOMPARE(m_transport->all(3).count("event: created"), 2); // Each only once, although two paths match it.
    QCOMPARE(m_state->eventsSent.value(), 5u);
}

void EventStreamsTest::streamsThatWantTheSameShareTheirBytes()
{
    begin(1, "?path=/app/");
    begin(2, "?path=/app/");
    change();
    QCOMPARE(m_transport->sent[1].size(), 1);
    QCOMPARE(m_transport->sent[1].first().constData(), m_transport->sent[2].first().constData());
}

void EventStreamsTest::whatComesBeforeAStreamsFirstTurnIsNotLost()
{
    begin(1);
    const Response response = m_streams->begin(2, {*EventFilter::of(*Target::parse("/events")), "http://node"}, m_now);
    change();
    QVERIFY(m_transport->all(2).isEmpty());
    pass();
    QVERIFY(m_transport->all(2).contains("id: run-1\nevent: created\n"));
    change();
    QCOMPARE(m_transport->all(2).count("event: "), 2);
}

void EventStreamsTest::aStreamGoesOnAfterItsId()
{
    begin(1);
    change(290); // More than a chunk.
    const Response response = begin(2, {}, id(5));
    QVERIFY(response.body.contains("\nid: run-5\nevent: position\n"));
    QCOMPARE(m_transport->all(2).count("event: created"), 285);
    QVERIFY(m_transport->all(2).startsWith("id: run-6\n"));
    QVERIFY(m_transport->sent[2].size() > 1);
    change();
    QCOMPARE(m_transport->all(2).count("event: created"), 286);
    QVERIFY(m_transport->sent[2].last().startsWith("id: run-291\n"));
}

void EventStreamsTest::anIdOfAnotherWorkerMayBeFurtherThanThisOne()
{
    begin(1);
    const RecordPointer record(Record::create(*ResourcePath::parse("/app/a"), {}, {}, Record::Kind::Value, "{}\n"));
    m_events->committed({.changes = {{Change::Kind::Created, {}, record}}}); // This worker has not processed it yet.
    QVERIFY(!begin(2, {}, id(1)).body.contains("reset"));
    QVERIFY(!m_transport->all(2).contains("event:"));
    QVERIFY(m_transport->all(1).contains("id: run-1\nevent: created\n"));
}

void EventStreamsTest::anIdThatCannotBeResumedFromIsReset_data()
{
    QTest::addColumn<QByteArray>("lastEventId");
    for (const char *lastEventId :
         {"run-99", "run-401", "run-18446744073709551616", "run-0400", "run-+400", "run- 400", "run-400 ", "run-400x",
          "run-", "run", "-", "400", "other-400", "runner-400", "run--400", "*", "run-400, run-400", "\"run-400\""})
        QTest::addRow("%s", lastEventId) << QByteArray(lastEventId);
    QTest::newRow("long") << QByteArray(10'000, '1');
    QTest::newRow("long number") << "run-" + QByteArray(10'000, '1');
}

void EventStreamsTest::anIdThatCannotBeResumedFromIsReset()
{
    QFETCH(QByteArray, lastEventId);
    change(400);
    const Response response = begin(1, {}, lastEventId);
    QVERIFY(response.isStream);
    // The reset comes before any other id. Otherwise a client that receives no more would assume that it is up to date.
    QVERIFY(response.body.startsWith("id: run-400\nevent: reset\ndata: {}\n\n"));
    QCOMPARE(m_state->resets.value(), 1u);
    change();
    QVERIFY(m_transport->all(1).startsWith("id: run-401\nevent: created\n"));
}

void EventStreamsTest::blockedClientsReceiveNothingMore()
{
    begin(1);
    begin(2);
    m_transport->slow = {1};
    change(100);
    QCOMPARE(m_transport->all(1).count("event: created"), 1);
    QCOMPARE(m_transport->all(2).count("event: created"), 100);
    QCOMPARE(m_transport->overruns, 0);
}

void EventStreamsTest::aClientThatReadsAgainContinues()
{
    begin(1);
    m_transport->slow = {1};
    change(200);
    for (int turn = 0; turn < 2; ++turn) { // Slowly at first, a chunk at a time.
        m_transport->read(1);
        m_streams->writable(1, m_now);
        pass();
    }
    m_transport->slow.clear();
    m_transport->read(1);
    m_streams->writable(1, m_now);
    pass();
    change();
    const QByteArray all = m_transport->all(1);
    for (quint64 number = 1; number <= 201; ++number)
        QCOMPARE(all.count("id: " + id(number) + "\nevent: created\n"), 1);
    QCOMPARE(all.count("reset"), 0);
    QCOMPARE(m_transport->overruns, 0);
}

void EventStreamsTest::aClientThatReadsAgainTooLateIsReset()
{
    begin(1);
    m_transport->slow = {1};
    change(2 + int(bufferSize));
    m_transport->slow.clear();
    m_transport->read(1);
    m_streams->writable(1, m_now);
    pass();
    QVERIFY(m_transport->sent[1].last().startsWith("id: run-302\nevent: reset\n"));
    QCOMPARE(m_transport->sent[1].size(), 2);
    change();
    QVERIFY(m_transport->sent[1].last().startsWith("id: run-303\nevent: created\n"));
}

void EventStreamsTest::aWorkerThatWasBusyForTooLongResetsItsStreams()
{
    begin(1);
    const RecordPointer record(Record::create(*ResourcePath::parse("/app/a"), {}, {}, Record::Kind::Value, "{}\n"));
    for (size_t i = 0; i <= bufferSize; ++i)
        m_events->committed({.changes = {{Change::Kind::Created, {}, record}}});
    m_streams->eventsAdded(m_now);
    QCOMPARE(m_transport->all(1), QByteArray("id: run-301\nevent: reset\ndata: {}\n\n"));
}

void EventStreamsTest::sendingContinuesWhenThereIsTime()
{
    for (quint64 token = 1; token <= 10; ++token)
        begin(token);
    m_transport->sendsLeft = 3;
    change(2);
    QCOMPARE(m_transport->sent.size(), 3u);
    m_transport->sendsLeft = 1000;
    QVERIFY(begin(11).body.contains("id: run-2\n"));
    change();
    for (quint64 token = 1; token <= 11; ++token)
        QCOMPARE(m_transport->all(token).count("event: created"), token == 11 ? 1 : 3);
}

void EventStreamsTest::manyRefreshesResetOnlyStreamsThatWantThem()
{
    begin(1);
    QVERIFY(!m_state->streamsWantRefreshes);
    begin(2, "?refreshes=true");
    QVERIFY(m_state->streamsWantRefreshes);
    const RecordPointer host(Record::create(*ResourcePath::parse("/srv/s/h"), {}, {}, Record::Kind::Value, "{}\n"));
    m_events->committed({.changes = {{Change::Kind::Created, {}, host}}});
    m_events->committed({.changes = {bufferSize * 2, {Change::Kind::Replaced, host, host}}});
    m_streams->eventsAdded(m_now);
    pass();
    QCOMPARE(m_transport->all(1).count("event: "), 1);
    QVERIFY(m_transport->all(1).startsWith("id: run-1\nevent: created\n"));
    QCOMPARE(m_transport->all(2), QByteArray("id: run-601\nevent: reset\ndata: {}\n\n"));
    QVERIFY(!begin(3, {}, id(1)).body.contains("reset"));
    QVERIFY(begin(4, "?refreshes=true", id(1)).body.contains("reset"));
}

void EventStreamsTest::aSilentStreamIsKeptAlive()
{
    change(7);
    begin(1, "?path=/srv/");
    change();
    const Time begun = m_now;
    for (int times = 1; times <= 3; ++times) {
        m_now = begun + 15s * times - 1ms;
        pass();
        QCOMPARE(m_transport->all(1).count("event: position\n"), times - 1);
        m_now = begun + 15s * times;
        pass();
        QCOMPARE(m_transport->all(1).count("event: position\n"), times);
    }
    // It has received everything up to here, although nothing matched its filter.
    QVERIFY(m_transport->all(1).endsWith("id: run-8\nevent: position\ndata: {}\n\n"));
}

void EventStreamsTest::anEventPutsTheKeepAliveOff()
{
    begin(1);
    m_now += 14s;
    change();
    m_now += 14s;
    pass();
    QVERIFY(!m_transport->all(1).contains("event: position"));
    m_now += 1s;
    pass();
    QVERIFY(m_transport->all(1).contains("event: position"));
}

void EventStreamsTest::blockedClientsReceiveNoKeepAlive()
{
    begin(1);
    m_transport->slow = {1};
    change();
    m_now += 1min;
    pass();
    QVERIFY(!m_transport->all(1).contains("event: position"));
    QCOMPARE(m_transport->overruns, 0);
}

void EventStreamsTest::itIsWokenOnlyWhileThereAreStreams()
{
    QVERIFY(!m_state->hasStreams);
    begin(1);
    begin(2, "?path=/srv/");
    QVERIFY(m_state->hasStreams);
    QCOMPARE(m_state->streams, 2);
    m_streams->clientDisconnected(1);
    m_streams->clientDisconnected(1);
    m_streams->clientDisconnected(7);
    QVERIFY(m_state->hasStreams);
    QCOMPARE(m_state->streams, 1);
    m_streams->clientDisconnected(2);
    QVERIFY(!m_state->hasStreams);
    QVERIFY(!m_streams->nextDeadline());
    change(int(bufferSize) * 2); // That were not processed.
    QVERIFY(begin(3).body.contains("\nid: run-600\n"));
    QVERIFY(m_transport->all(3).isEmpty());
}

void EventStreamsTest::allEndWhenTheNodeStops()
{
    begin(1);
    begin(2);
    m_streams->drain();
    QCOMPARE(m_transport->ended, (std::set<quint64>{1, 2}));
    const Response late = begin(3);
    QCOMPARE(late.status, 200); // With any other status, an EventSource would not reconnect.
    QVERIFY(!late.isStream);
    QVERIFY(!m_streams->nextDeadline());
    QVERIFY(!m_state->hasStreams);
}

QTEST_GUILESS_MAIN(EventStreamsTest)

} // namespace tst_eventstreams

#include "tst_eventstreams.moc"
