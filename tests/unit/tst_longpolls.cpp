// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/nodecontext.h"
#include "rest/streams/longpolls.h"

#include <QTest>

#include <functional>
#include <map>
#include <memory>

namespace tst_longpolls
{

using namespace nesoi;
using namespace std::chrono_literals;

namespace
{

using Time = LongPolls::Clock::time_point;

constexpr size_t bufferSize = 10;

} // namespace

/// Tests the long polls of a worker in virtual time. The value at a path is a number, which is also its tag.
class LongPollsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void aReadThatIsNewsIsAnsweredAtOnce();
    void aReadIsAnsweredWhenItsPathChanges_data();
    void aReadIsAnsweredWhenItsPathChanges();
    void aChangeElsewhereIsNotLookedAt();
    void aChangeThatMakesNoDifferenceEndsNoWait();
    void aChangeDuringTheFirstLookIsNotMissed();
    void whatTheBufferNoLongerHoldsIsNotMissed();
    void manyOfTheSameAreLookedAtOnce();
    void aReadEndsWhenItsTimeIsUp();
    void readsEndInTheOrderOfTheirTimes();
    void aClientThatHasGoneIsForgotten();
    void itIsWokenOnlyWhileClientsWait();
    void pathsTakeTurnsWhileThereIsTime();
    void aChangeDuringAPassIsNotMissed();
    void aReadThatBeginsDuringAPassGetsNoOlderResponse();
    void manyChangesCostOneLook();
    void refreshesConcernOnlyTheirHostAndMasters();
    void tokensAreCheckedOnceForAllTheirReads();

    void hooksAreAskedAboutOnceASecond();
    void manyWhoWaitForTheSameHooksAskOnce();
    void pagesAreAskedAboutEach();
    void veryManyHooksAreAskedAboutLessOften();
    void aHooksChangeIsNoticedWithoutWaitingForTheNextQuestion();
    void aReadOfAHookEndsInTimeThoughTheLeaderIsSilent();
    void theFirstAnswerOfTheLeaderIsWaitedFor();

    void aVersionThatIsNotHereYetIsWaitedFor();
    void aVersionThatDoesNotComeIsWaitedForASecond_data();
    void aVersionThatDoesNotComeIsWaitedForASecond();
    void newsAreWaitedForOnceTheVersionIsHere();
    void aHookIsShownOnceItsVersionIsHere();

    void endingAWaitAnswersAtOnce();
    void allAreAnsweredWhenTheNodeStops();

private:
    std::optional<Response> begin(quint64 token, QByteArrayView path, std::chrono::seconds wait = 10s,
                                  const QByteArray &tag = "0");
    std::optional<Response> beginUnseen(quint64 token, QByteArrayView path,
                                        std::optional<std::chrono::seconds> wait = {});
    void change(QByteArrayView path);
    void write(QByteArrayView path); ///< Without informing the reads.
    void receiveStates(QByteArrayView hooks, int states = 0);
    [[nodiscard]] Response evaluate(const Read &read) const;
    [[nodiscard]] bool isSeen(const Read &read) const;
    void pass(std::chrono::milliseconds time);

    std::unique_ptr<EventBuffer> m_events;
    std::unique_ptr<LiveState> m_state;
    std::unique_ptr<LongPolls> m_reads;
    std::map<QByteArray, int> m_numbers; ///< By path.
    int m_looks = 0;
    size_t m_maxAnswers = 0; ///< There is time until there are this many.
    std::function<void()> m_atLook;
    std::vector<QByteArray> m_asked;
    std::map<quint64, Response> m_answers;
    std::vector<quint64> m_order;
    Time m_now{};
};

void LongPollsTest::init()
{
    m_events = std::make_unique<EventBuffer>("run", bufferSize);
    m_state = std::make_unique<LiveState>();
    m_numbers.clear();
    m_looks = 0;
    m_maxAnswers = 1000;
    m_atLook = {};
    m_asked.clear();
    m_answers.clear();
    m_order.clear();
    m_now = LongPolls::Clock::now();
    m_reads = std::make_unique<LongPolls>(
        *m_events, *m_state,
        LongPolls::Callbacks{
            .evaluate = [this](const Read &read) -> std::optional<Response> {
                ++m_looks;
                if (!isSeen(read))
                    return LongPolls::notSeenYet();
                if (read.path.kind() == ResourcePath::Kind::Hook)
                    return std::nullopt;
                Response response = evaluate(read);
                if (m_atLook)
                    std::exchange(m_atLook, {})();
                return response;
            },
            .evaluateWith
            = [this](const Read &read,
                     const ShownHookStates &) { return isSeen(read) ? evaluate(read) : LongPolls::notSeenYet(); },
            .requestStates = [this](const HookSelection &hooks) { m_asked.push_back(hooks.path.text()); },
            .answer =
                [this](quint64 token, Response &&response) {
                    m_order.push_back(token);
                    m_answers.emplace(token, std::move(response));
                },
            .hasTime = [this] { return m_order.size() < m_maxAnswers; }});
}

Response LongPollsTest::evaluate(const Read &read) const
{
    const auto number = m_numbers.find(read.path.text());
    const QByteArray tag = '"' + QByteArray::number(number == m_numbers.end() ? 0 : number->second) + '"';
    const bool isKnown = read.conditions.ifNoneMatch && read.conditions.ifNoneMatch->matches(tag);
    return {.status = isKnown ? 304 : 200, .entityTag = tag};
}

/// The number at a path is also the time of its version.
bool LongPollsTest::isSeen(const Read &read) const
{
    const auto number = m_numbers.find(read.path.text());
    return !read.seen || (number != m_numbers.end() && quint64(number->second) >= read.seen->time.ticks);
}

std::optional<Response> LongPollsTest::beginUnseen(quint64 token, QByteArrayView path,
                                                   std::optional<std::chrono::seconds> wait)
{
    Read read{
        .path = *ResourcePath::parse(path), .seen = RecordVersion{{1}, {}}, .baseUrl = "http://node", .wait = wait};
    if (wait)
        read.conditions.ifNoneMatch = EntityTagList::parse("\"1\"");
    return m_reads->begin(token, std::move(read), m_now);
}

std::optional<Response> LongPollsTest::begin(quint64 token, QByteArrayView path, std::chrono::seconds wait,
                                             const QByteArray &tag)
{
    Read read{.path = *ResourcePath::parse(path), .baseUrl = "http://node", .wait = wait};
    read.conditions.ifNoneMatch = EntityTagList::parse('"' + tag + '"');
    return m_reads->begin(token, std::move(read), m_now);
}

void LongPollsTest::write(QByteArrayView path)
{
    const auto parsed = ResourcePath::parse(path);
    ++m_numbers[parsed->text()];
    const RecordPointer record(Record::create(*parsed, {}, {}, Record::Kind::Value, "{}\n"));
    m_events->committed({.changes = {{Change::Kind::Created, {}, record}}});
}

void LongPollsTest::change(QByteArrayView path)
{
    write(path);
    m_reads->eventsAdded(m_now);
}

void LongPollsTest::receiveStates(QByteArrayView hooks, int states)
{
    ShownHookStates told;
    for (int i = 0; i < states; ++i)
        told[*ResourcePath::parse("/app/a/web-hooks/k" + QByteArray::number(i))] = {};
    m_reads->receiveStates({*ResourcePath::parse(hooks)}, told, m_now);
}

void LongPollsTest::pass(std::chrono::milliseconds time)
{
    const Time until = m_now + time;
    while (m_reads->nextDeadline() && *m_reads->nextDeadline() <= until) {
        m_now = std::max(m_now, *m_reads->nextDeadline());
        m_reads->deadlineReached(m_now);
    }
    m_now = until;
}

void LongPollsTest::aReadThatIsNewsIsAnsweredAtOnce()
{
    const auto response = begin(1, "/app/a", 10s, "other");
    QVERIFY(response);
    QCOMPARE(response->status, 200);
    QCOMPARE(response->fields, HeaderFields({{"Preference-Applied", "wait=10"}}));
    QCOMPARE(m_state->waitingReads, 0);
}

void LongPollsTest::aReadIsAnsweredWhenItsPathChanges_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("changed");

    QTest::newRow("application") << QByteArray("/app/a") << QByteArray("/app/a");
    QTest::newRow("applications") << QByteArray("/app") << QByteArray("/app/a");
    QTest::newRow("host") << QByteArray("/srv/s/h") << QByteArray("/srv/s/h");
    QTest::newRow("service") << QByteArray("/srv/s") << QByteArray("/srv/s/h");
    QTest::newRow("services") << QByteArray("/srv") << QByteArray("/srv/s/h");
    QTest::newRow("hooks") << QByteArray("/srv/s/web-hooks") << QByteArray("/srv/s/web-hooks/k");
    QTest::newRow("all hooks") << QByteArray("/web-hooks") << QByteArray("/srv/s/web-hooks/k");
}

void LongPollsTest::aReadIsAnsweredWhenItsPathChanges()
{
    QFETCH(QByteArray, path);
    QFETCH(QByteArray, changed);
    QVERIFY(!begin(1, path));
    QCOMPARE(m_state->waitingReads, 1);
    ++m_numbers[path];
    change(changed);
    QCOMPARE(m_answers.at(1).status, 200);
    QCOMPARE(m_answers.at(1).fields, HeaderFields({{"Preference-Applied", "wait=10"}}));
    QCOMPARE(m_state->waitingReads, 0);
}

void LongPollsTest::aChangeElsewhereIsNotLookedAt()
{
    for (const char *path : {"/app/a", "/srv/s", "/srv/s/h", "/app/a/web-hooks", "/web-hooks"})
        QVERIFY(!begin(quint64(m_looks) + 1, path));
    const int before = m_looks;
    for (const char *path : {"/app/aa", "/srv/ss/h", "/srv/t/s", "/app/web-hooks", "/srv/web-hooks/web-hook"})
        change(path);
    QCOMPARE(m_looks, before);
    change("/app/b/web-hooks/k");
    QCOMPARE(m_looks, before + 1); // Among all hooks.
}

void LongPollsTest::aChangeThatMakesNoDifferenceEndsNoWait()
{
    QVERIFY(!begin(1, "/srv/s"));
    change("/srv/s/h"); // The number at /srv/s stays.
    QVERIFY(m_answers.empty());
    ++m_numbers["/srv/s"];
    change("/srv/s/h");
    QVERIFY(m_answers.contains(1));
}

void LongPollsTest::aChangeDuringTheFirstLookIsNotMissed()
{
    m_atLook = [this] { write("/app/a"); }; // Changed after the read was evaluated.
    QVERIFY(!begin(1, "/app/a"));
    m_reads->eventsAdded(m_now);
    QCOMPARE(m_answers.at(1).status, 200);
}

void LongPollsTest::whatTheBufferNoLongerHoldsIsNotMissed()
{
    QVERIFY(!begin(1, "/app/a"));
    QVERIFY(!begin(2, "/app/c"));
    write("/app/a");
    for (size_t i = 0; i <= bufferSize; ++i)
        write("/app/b");
    m_reads->eventsAdded(m_now);
    QVERIFY(m_answers.contains(1));
    QVERIFY(!m_answers.contains(2));
    change("/app/c");
    QVERIFY(m_answers.contains(2));
}

void LongPollsTest::manyOfTheSameAreLookedAtOnce()
{
    for (quint64 token = 1; token <= 100; ++token)
        QVERIFY(!begin(token, "/srv/s"));
    ++m_numbers["/srv/s"];
    const int before = m_looks;
    change("/srv/s/h");
    QCOMPARE(m_looks, before + 1);
    QCOMPARE(m_answers.size(), 100u);
}

void LongPollsTest::aReadEndsWhenItsTimeIsUp()
{
    QVERIFY(!begin(1, "/app/a", 3s));
    pass(2999ms);
    QVERIFY(m_answers.empty());
    pass(1ms);
    QCOMPARE(m_answers.at(1).status, 304);
    QCOMPARE(m_answers.at(1).fields, HeaderFields({{"Preference-Applied", "wait=3"}}));
    QVERIFY(!m_reads->nextDeadline());
}

void LongPollsTest::readsEndInTheOrderOfTheirTimes()
{
    QVERIFY(!begin(1, "/app/a", 30s));
    QVERIFY(!begin(2, "/app/a", 10s));
    QVERIFY(!begin(3, "/app/b", 20s));
    pass(1min);
    QCOMPARE(m_order, (std::vector<quint64>{2, 3, 1}));
}

void LongPollsTest::aClientThatHasGoneIsForgotten()
{
    QVERIFY(!begin(1, "/app/a"));
    m_reads->clientDisconnected(1);
    m_reads->clientDisconnected(1);
    m_reads->clientDisconnected(2);
    change("/app/a");
    pass(1min);
    QVERIFY(m_answers.empty());
    QCOMPARE(m_state->waitingReads, 0);
}

void LongPollsTest::itIsWokenOnlyWhileClientsWait()
{
    QVERIFY(!m_state->hasReads);
    QVERIFY(begin(1, "/app/a", 10s, "other"));
    QVERIFY(!m_state->hasReads);
    QVERIFY(!begin(1, "/app/a"));
    QVERIFY(!begin(2, "/app/b"));
    QVERIFY(m_state->hasReads);
    change("/app/a");
    QVERIFY(m_state->hasReads);
    m_reads->clientDisconnected(2);
    QVERIFY(!m_state->hasReads);
}

void LongPollsTest::pathsTakeTurnsWhileThereIsTime()
{
    for (quint64 token = 1; token <= 100; ++token)
        QVERIFY(!begin(token, "/app/popular"));
    QVERIFY(!begin(101, "/app/rare"));
    const int before = m_looks;
    m_maxAnswers = 10;
    change("/app/popular");
    QCOMPARE(m_order.size(), 10u);
    QVERIFY(*m_reads->nextDeadline() <= m_now);
    m_maxAnswers = 12;
    change("/app/rare");
    QVERIFY(m_answers.contains(101));
    m_maxAnswers = 1000;
    pass(0ms);
    QCOMPARE(m_answers.size(), 101u);
    QCOMPARE(m_looks, before + 2);
}

void LongPollsTest::aChangeDuringAPassIsNotMissed()
{
    QVERIFY(!begin(1, "/srv/s"));
    QVERIFY(!begin(2, "/srv/s"));
    m_atLook = [this] {
        ++m_numbers["/srv/s"];
        m_maxAnswers = 0;
    };
    change("/srv/s/h"); // The first read finds nothing new.
    change("/srv/s/h");
    QVERIFY(m_answers.empty());
    m_maxAnswers = 1000;
    pass(0ms);
    QCOMPARE(m_answers.size(), 2u);
}

void LongPollsTest::aReadThatBeginsDuringAPassGetsNoOlderResponse()
{
    QVERIFY(!begin(1, "/app/a"));
    QVERIFY(!begin(2, "/app/a"));
    m_maxAnswers = 1;
    change("/app/a");
    m_numbers["/app/a"] = 0;
    QVERIFY(!begin(3, "/app/a"));
    m_maxAnswers = 1000;
    pass(0ms);
    QCOMPARE(m_order, (std::vector<quint64>{1, 2}));
}

void LongPollsTest::manyChangesCostOneLook()
{
    QVERIFY(!begin(1, "/srv/s"));
    const int before = m_looks;
    m_maxAnswers = 0;
    for (size_t i = 0; i < bufferSize; ++i)
        change("/srv/s/h");
    m_maxAnswers = 1000;
    pass(0ms);
    QCOMPARE(m_looks, before + 1);
}

void LongPollsTest::refreshesConcernOnlyTheirHostAndMasters()
{
    const auto looksAfter = [this](size_t refreshes, QByteArrayView host, const QByteArray &text = "{}\n") {
        const int before = m_looks;
        const RecordPointer record(Record::create(*ResourcePath::parse(host), {}, {}, Record::Kind::Value, text));
        m_events->committed({.changes = {refreshes, {Change::Kind::Replaced, record, record}}});
        m_reads->eventsAdded(m_now);
        return m_looks - before;
    };
    QVERIFY(!begin(1, "/srv/s"));
    QVERIFY(!m_state->readsWantRefreshes);
    QCOMPARE(looksAfter(bufferSize * 2, "/srv/s/h"), 0);
    QVERIFY(!begin(2, "/srv/s/h"));
    Read master{.path = *ResourcePath::parse("/srv/s"), .onlyMaster = true, .wait = 10s};
    master.conditions.ifNoneMatch = EntityTagList::parse("\"0\"");
    QVERIFY(!m_reads->begin(3, std::move(master), m_now));
    QVERIFY(m_state->readsWantRefreshes);
    QCOMPARE(looksAfter(1, "/srv/s/other"), 0);
    QCOMPARE(looksAfter(1, "/srv/s/h"), 1);
    QCOMPARE(looksAfter(1, "/srv/s/other", "{\n  \"master\": true\n}\n"), 1);
    QCOMPARE(looksAfter(bufferSize * 2, "/srv/t/h"), 2); // Some were missed.
    m_reads->clientDisconnected(2);
    m_reads->clientDisconnected(3);
    QVERIFY(!m_state->readsWantRefreshes);
}

void LongPollsTest::tokensAreCheckedOnceForAllTheirReads()
{
    for (quint64 token = 1; token <= 100; ++token)
        QVERIFY(!begin(token, "/app/a"));
    int checks = 0;
    m_reads->endOutdated([&checks](const TokenPointer &) { return ++checks > 0; });
    QCOMPARE(checks, 1);
    m_reads->endOutdated([](const TokenPointer &) { return false; });
    QCOMPARE(m_answers.size(), 100u);
}

void LongPollsTest::hooksAreAskedAboutOnceASecond()
{
    QVERIFY(!begin(1, "/app/a/web-hooks/k", 60s));
    QCOMPARE(m_asked.size(), 1u);
    for (int seconds = 0; seconds < 10; ++seconds) {
        receiveStates("/app/a/web-hooks/k");
        pass(1s);
    }
    QVERIFY(m_asked.size() >= 10 && m_asked.size() <= 11);
    QVERIFY(m_answers.empty());
    ++m_numbers["/app/a/web-hooks/k"];
    receiveStates("/app/a/web-hooks/k");
    QCOMPARE(m_answers.at(1).status, 200);
    QVERIFY(!m_reads->nextDeadline());
}

void LongPollsTest::manyWhoWaitForTheSameHooksAskOnce()
{
    for (quint64 token = 1; token <= 10; ++token)
        QVERIFY(!begin(token, "/app/a/web-hooks/k"));
    QCOMPARE(m_asked.size(), 1u);
    receiveStates("/app/a/web-hooks/k");
    pass(1100ms);
    QCOMPARE(m_asked.size(), 2u);
    ++m_numbers["/app/a/web-hooks/k"];
    receiveStates("/app/a/web-hooks/k");
    QCOMPARE(m_answers.size(), 10u);
}

void LongPollsTest::pagesAreAskedAboutEach()
{
    const auto page = [](const QByteArray &after) {
        return HookSelection{*ResourcePath::parse("/app/a/web-hooks/k"), {.after = after, .limit = 1}};
    };
    const auto read = [&](const QByteArray &after) {
        Read one{.path = page(after).path, .selection = page(after).selection, .baseUrl = "http://node", .wait = 10s};
        one.conditions.ifNoneMatch = EntityTagList::parse("\"0\"");
        return one;
    };
    QVERIFY(!m_reads->begin(1, read("a"), m_now));
    QVERIFY(!m_reads->begin(2, read("a"), m_now));
    QVERIFY(!m_reads->begin(3, read("b"), m_now));
    QCOMPARE(m_asked.size(), 2u);
    m_numbers["/app/a/web-hooks/k"] = 1;
    m_reads->receiveStates(page("a"), {}, m_now);
    QCOMPARE(m_order, (std::vector<quint64>{1, 2}));
    m_reads->receiveStates(page("b"), {}, m_now);
    QVERIFY(m_answers.contains(3));
}

void LongPollsTest::veryManyHooksAreAskedAboutLessOften()
{
    QVERIFY(!begin(1, "/app/a/web-hooks/k", 60s));
    receiveStates("/app/a/web-hooks/k", 10'000);
    pass(1900ms);
    QCOMPARE(m_asked.size(), 1u);
    pass(200ms);
    QCOMPARE(m_asked.size(), 2u);
    receiveStates("/app/a/web-hooks/k", 10);
    pass(1100ms);
    QCOMPARE(m_asked.size(), 3u);
}

void LongPollsTest::aHooksChangeIsNoticedWithoutWaitingForTheNextQuestion()
{
    QVERIFY(!begin(1, "/app/a/web-hooks/k"));
    receiveStates("/app/a/web-hooks/k");
    change("/app/a/web-hooks/k");
    QCOMPARE(m_asked.size(), 2u);
    receiveStates("/app/a/web-hooks/k");
    QCOMPARE(m_answers.at(1).status, 200);
}

void LongPollsTest::aReadOfAHookEndsInTimeThoughTheLeaderIsSilent()
{
    QVERIFY(!begin(1, "/app/a/web-hooks/k", 3s));
    receiveStates("/app/a/web-hooks/k");
    pass(3s);
    QCOMPARE(m_answers.at(1).status, 304);
    receiveStates("/app/a/web-hooks/k");
    QCOMPARE(m_order.size(), 1u);
}

void LongPollsTest::theFirstAnswerOfTheLeaderIsWaitedFor()
{
    QVERIFY(!begin(1, "/app/a/web-hooks/k", 1s));
    pass(2s);
    QVERIFY(m_answers.empty());
    receiveStates("/app/a/web-hooks/k");
    QCOMPARE(m_answers.at(1).status, 304);
}

void LongPollsTest::aVersionThatIsNotHereYetIsWaitedFor()
{
    QVERIFY(!beginUnseen(1, "/app/a"));
    pass(999ms);
    QVERIFY(m_answers.empty());
    change("/app/a");
    QCOMPARE(m_answers.at(1).status, 200);
    QCOMPARE(m_answers.at(1).fields, HeaderFields());
    QCOMPARE(beginUnseen(2, "/app/a")->status, 200);
}

void LongPollsTest::aVersionThatDoesNotComeIsWaitedForASecond_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<int>("wait"); // -1: the client prefers nothing.
    QTest::newRow("application") << QByteArray("/app/a") << -1;
    QTest::newRow("prefers not to wait") << QByteArray("/app/a") << 0;
    QTest::newRow("prefers to wait") << QByteArray("/app/a") << 300;
    QTest::newRow("web-hook") << QByteArray("/app/a/web-hooks/k") << -1;
}

void LongPollsTest::aVersionThatDoesNotComeIsWaitedForASecond()
{
    QFETCH(const QByteArray, path);
    QFETCH(const int, wait);
    QVERIFY(!beginUnseen(1, path, wait < 0 ? std::nullopt : std::optional(std::chrono::seconds(wait))));
    pass(999ms);
    QVERIFY(m_answers.empty());
    pass(1ms);
    QCOMPARE(m_answers.at(1).status, 503);
    QCOMPARE(m_answers.at(1).fields.at(0), HeaderFields::value_type("Retry-After", "1"));
    QVERIFY(!m_reads->nextDeadline());
}

void LongPollsTest::newsAreWaitedForOnceTheVersionIsHere()
{
    QVERIFY(!beginUnseen(1, "/app/a", 10s));
    pass(500ms);
    change("/app/a"); // Back to the state that the client knows.
    pass(9s);
    QVERIFY(m_answers.empty());
    QVERIFY(!beginUnseen(2, "/app/a", 10s));
    pass(500ms);
    QCOMPARE(m_answers.at(1).status, 304);
    change("/app/a");
    QCOMPARE(m_answers.at(2).status, 200);
}

void LongPollsTest::aHookIsShownOnceItsVersionIsHere()
{
    QVERIFY(!beginUnseen(1, "/app/a/web-hooks/k"));
    QVERIFY(m_asked.empty());
    change("/app/a/web-hooks/k");
    QCOMPARE(m_asked.size(), 1u);
    pass(5s);
    QVERIFY(m_answers.empty());
    receiveStates("/app/a/web-hooks/k");
    QCOMPARE(m_answers.at(1).status, 200);
}

void LongPollsTest::endingAWaitAnswersAtOnce()
{
    QVERIFY(!begin(1, "/app/a", 300s));
    QVERIFY(!begin(2, "/app/a/web-hooks/k"));
    for (const quint64 token : {1u, 2u, 3u})
        m_reads->endWait(token, m_now);
    QCOMPARE(m_answers.at(1).status, 304);
    QVERIFY(!m_answers.contains(2));
    receiveStates("/app/a/web-hooks/k");
    QCOMPARE(m_answers.at(2).status, 304);
    QCOMPARE(m_answers.size(), size_t(2));
    QVERIFY(!m_reads->nextDeadline());
}

void LongPollsTest::allAreAnsweredWhenTheNodeStops()
{
    QVERIFY(!begin(1, "/app/a", 300s));
    QVERIFY(!begin(2, "/srv", 10s));
    QVERIFY(!begin(3, "/app/a/web-hooks/k"));
    QVERIFY(!begin(4, "/app/b/web-hooks/k"));
    receiveStates("/app/a/web-hooks/k");
    m_reads->drain();
    for (const quint64 token : {1u, 2u, 3u})
        QCOMPARE(m_answers.at(token).status, 304);
    receiveStates("/app/b/web-hooks/k");
    QCOMPARE(m_answers.at(4).status, 304);
    QCOMPARE(begin(5, "/app/a")->status, 304);
}

QTEST_GUILESS_MAIN(LongPollsTest)

} // namespace tst_longpolls

#include "tst_longpolls.moc"
