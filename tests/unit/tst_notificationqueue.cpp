// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/notificationqueue.h"

#include <QTest>

#include <algorithm>
#include <limits>
#include <random>

namespace tst_notificationqueue
{

using namespace nesoi;

namespace
{

constexpr MonotonicMs minute = 60'000;
constexpr MonotonicMs day = 24 * 60 * minute;
const QByteArray otherReceiver("http://127.0.0.1:4322");
const QByteArray another("http://127.0.0.1:4323");

/// Any valid path.
ResourcePath at(const QByteArray &text)
{
    return *ResourcePath::parse(text);
}

ResourcePath hookOf(int number)
{
    return at("/srv/dm/web-hooks/" + QByteArray::number(number));
}

ResourcePath host(int number)
{
    return at("/srv/dm/host" + QByteArray::number(number).rightJustified(5, '0'));
}

ChangeSummary summaryOf(quint64 time, int hostNumber = 0, bool wasThere = true)
{
    return {.changes = {{host(hostNumber), wasThere}}, .time = {time}};
}

DeliveryOutcome received(qint64 endedAtMs = 0)
{
    return {true, "200", endedAtMs};
}

DeliveryOutcome refused(qint64 endedAtMs = 0)
{
    return {false, "500", endedAtMs};
}

DeliveryOutcome deferred(MonotonicMs retryAfterMs)
{
    return {.status = "429", .retryAfterMs = retryAfterMs};
}

/// A queue whose jitter always gives the shortest delay, with the functions that most tests need.
struct Bench {
    explicit Bench(NotificationQueue::Settings settings = {})
        : queue(settings, [] { return quint64(0); })
    {
    }

    /// Returns the hooks with a due delivery and begins their deliveries.
    std::vector<DueDelivery> take(MonotonicMs now, int most = std::numeric_limits<int>::max())
    {
        std::vector<DueDelivery> due;
        while (static_cast<int>(due.size()) < most) {
            std::optional<DueDelivery> next = queue.next(now);
            if (!next)
                break;
            due.push_back(*std::move(next));
        }
        return due;
    }

    void end(const std::vector<DueDelivery> &due, const DeliveryOutcome &outcome, MonotonicMs now)
    {
        for (const DueDelivery &delivery : due)
            queue.ended(delivery.attempt, outcome, now);
    }

    /// Returns the names of the hooks in the order of their deliveries, with one delivery in flight at a time.
    QByteArrayList turns(MonotonicMs now)
    {
        QByteArrayList names;
        while (const std::optional<DueDelivery> next = queue.next(now)) {
            names.append(next->hook.name().toByteArray());
            queue.ended(next->attempt, received(), now);
        }
        return names;
    }

    /// Returns the number of hooks that still have to be notified, including failing ones.
    [[nodiscard]] qsizetype pending() const
    {
        const NotificationQueue::Depth depth = queue.depth(0);
        return depth.waiting + depth.inFlight + depth.failing;
    }

    void post(int hook, MonotonicMs now = 0, const QByteArray &chat = "team")
    {
        queue.changed(hookOf(hook), otherReceiver, summaryOf(1), now, {chat, 1000});
    }

    /// Takes over a hook from another leader.
    void resume(int hook, MonotonicMs pendingMs, bool isGivenUp, MonotonicMs now = 0)
    {
        queue.resume(hookOf(hook), otherReceiver, summaryOf(1, 1), pendingMs, isGivenUp, now);
    }

    /// Lets the deliveries of hooks fail. Returns the time of their next attempts.
    MonotonicMs fail(int first, int count, const QByteArray &receiver, MonotonicMs now)
    {
        for (int i = first; i < first + count; ++i)
            queue.changed(hookOf(i), receiver, summaryOf(1), now);
        for (auto due = take(now); !due.empty(); due = take(now))
            end(due, refused(), now);
        return now + 2 * minute;
    }

    NotificationQueue queue;
};

/// Lets all attempts fail until no hook is waiting or the end has come. Returns when it stopped.
MonotonicMs failUntil(Bench &bench, MonotonicMs end)
{
    MonotonicMs now = 0;
    for (auto next = bench.queue.nextTime(); next && *next <= end; next = bench.queue.nextTime()) {
        now = *next;
        bench.end(bench.take(now), refused(), now);
    }
    return now;
}

int countOf(const std::vector<DueDelivery> &due, const std::function<bool(const DueDelivery &)> &predicate)
{
    return static_cast<int>(std::ranges::count_if(due, predicate));
}

bool isRetry(const DueDelivery &delivery)
{
    return delivery.failures > 0;
}

/// A simple and slow model of NotificationQueue: each hook has a list of all undelivered changes.
class Model
{
public:
    static constexpr int hookCount = 12;
    static constexpr NotificationQueue::Settings settings{
        .maxRetryDelay = 20'000, .giveUpAfter = 100'000, .maxInFlight = 5, .maxPerReceiver = 3};

    explicit Model(quint32 seed)
        : m_random(seed)
        , m_queue(settings, [this] { return quint64(m_random()); })
    {
    }

    /// Performs a random action on the queue and on the model. Returns the difference, or nothing if they agree.
    QByteArray step();

    int receipts = 0;
    int givenUp = 0;
    int revived = 0;
    int overflowing = 0; ///< Number of deliveries with more changes than they name.

private:
    struct Undelivered {
        ChangeSummary summary;
        MonotonicMs since = 0;
        bool counts = true; ///< Counts for the hook's age, but not for giving it up.
    };
    struct KnownHook {
        QByteArray receiver{};
        std::vector<Undelivered> undelivered{};
        std::optional<quint64> attempt{};
        size_t inFlight = 0; ///< Number of changes in flight, from the beginning of `undelivered`.
        bool isFailing = false;
        MonotonicMs nextTry = 0;
        int failures = 0;
        std::optional<quint64> id{}; ///< Id of the last attempt, if nothing has changed since then.

        [[nodiscard]] MonotonicMs since() const;
        [[nodiscard]] ChangeSummary summary() const;
    };
    struct InFlight {
        int hook = 0;
        QByteArray receiver{};
        bool isRetry = false;
    };

    int below(int bound) { return static_cast<int>(m_random() % static_cast<quint32>(bound)); }
    [[nodiscard]] ChangeSummary someSummary();
    KnownHook &addChange(int number, const ChangeSummary &summary, MonotonicMs since);
    void change();
    void resume();
    void remove();
    void clear();
    QByteArray begin();
    QByteArray end();
    QByteArray failed(KnownHook &hook, int number, const InFlight &attempt);
    [[nodiscard]] bool mayBegin(const KnownHook &hook) const;
    [[nodiscard]] QByteArray compare() const;

    std::mt19937 m_random;
    NotificationQueue m_queue;
    MonotonicMs m_now = 0;
    quint64 m_time = 0;
    std::map<int, KnownHook> m_hooks;
    std::map<quint64, InFlight> m_inFlight;
};

MonotonicMs Model::KnownHook::since() const
{
    MonotonicMs since = std::numeric_limits<MonotonicMs>::max();
    for (const Undelivered &one : undelivered) {
        if (one.counts)
            since = std::min(since, one.since);
    }
    return since;
}

ChangeSummary Model::KnownHook::summary() const
{
    ChangeSummary summary;
    for (const Undelivered &one : undelivered) {
        summary.changes.insert(one.summary.changes.begin(), one.summary.changes.end());
        summary.time = one.summary.time;
    }
    summary.more = summary.changes.size() > ChangeSummary::maxChanges;
    while (summary.changes.size() > ChangeSummary::maxChanges)
        summary.changes.erase(std::prev(summary.changes.end()));
    return summary;
}

ChangeSummary Model::someSummary()
{
    ChangeSummary summary{.time = {++m_time}};
    for (int i = below(3) == 0 ? 30 : 1; i > 0; --i)
        summary.changes.emplace(host(below(90)), below(2) == 0);
    return summary;
}

Model::KnownHook &Model::addChange(int number, const ChangeSummary &summary, MonotonicMs since)
{
    KnownHook &hook = m_hooks[number];
    if (const QByteArray receiver = number % 4 != below(100) ? QByteArray::number(number % 4) : QByteArray("elsewhere");
        hook.receiver != receiver) {
        hook.receiver = receiver;
        hook.failures = 0;
        hook.nextTry = std::min(hook.nextTry, m_now);
    }
    if (hook.undelivered.empty() || hook.isFailing)
        hook.nextTry = m_now;
    hook.undelivered.push_back({summary, since});
    hook.id.reset();
    return hook;
}

void Model::change()
{
    const int number = below(hookCount);
    const ChangeSummary summary = someSummary();
    KnownHook &hook = addChange(number, summary, m_now);
    if (std::exchange(hook.isFailing, false)) {
        ++revived;
        for (size_t i = 0; i + 1 < hook.undelivered.size(); ++i)
            hook.undelivered[i].counts = false;
    }
    m_queue.changed(hookOf(number), hook.receiver, summary, m_now);
}

/// Only for a hook for which nothing is pending.
void Model::resume()
{
    const int number = below(hookCount);
    if (const auto known = m_hooks.find(number); known != m_hooks.end() && !known->second.undelivered.empty())
        return;
    const ChangeSummary summary = someSummary();
    const MonotonicMs pending = below(150'000);
    KnownHook &hook = addChange(number, summary, m_now - std::min(pending, settings.giveUpAfter));
    hook.isFailing = below(3) == 0;
    m_queue.resume(hookOf(number), hook.receiver, summary, pending, hook.isFailing, m_now);
}

void Model::remove()
{
    const int number = below(hookCount);
    m_queue.remove(hookOf(number));
    m_hooks.erase(number);
}

void Model::clear()
{
    m_queue.clear();
    m_hooks.clear();
}

bool Model::mayBegin(const KnownHook &hook) const
{
    if (hook.undelivered.empty() || hook.attempt || hook.isFailing || hook.nextTry > m_now)
        return false;
    const auto count = [this](auto predicate) {
        return std::ranges::count_if(m_inFlight, [&](const auto &entry) { return predicate(entry.second); });
    };
    const auto isOfReceiver = [&](const InFlight &attempt) { return attempt.receiver == hook.receiver; };
    if (std::ssize(m_inFlight) >= settings.maxInFlight || count(isOfReceiver) >= settings.maxPerReceiver)
        return false;
    return hook.failures == 0
        || (count([](const InFlight &attempt) { return attempt.isRetry; }) < settings.maxInFlight / 2
            && count([&](const InFlight &attempt) { return attempt.isRetry && isOfReceiver(attempt); })
                < settings.maxPerReceiver / 2);
}

QByteArray Model::begin()
{
    const std::optional<DueDelivery> due = m_queue.next(m_now);
    if (!due) {
        std::optional<MonotonicMs> nextTime;
        for (const auto &[number, hook] : m_hooks) {
            if (mayBegin(hook))
                return "a hook may be told something, and is not";
            if (!hook.undelivered.empty() && !hook.attempt && !hook.isFailing && hook.nextTry > m_now)
                nextTime = std::min(nextTime.value_or(hook.nextTry), hook.nextTry);
        }
        return m_queue.nextTime() == nextTime ? QByteArray() : QByteArray("the next time is another");
    }
    const int number = due->hook.name().toInt();
    const auto found = m_hooks.find(number);
    if (found == m_hooks.end() || !mayBegin(found->second))
        return "a hook is notified that must not be";
    KnownHook &hook = found->second;
    if (due->summary != hook.summary())
        return "the news are others";
    if (due->failures != hook.failures)
        return "the failures are others";
    if (due->pendingMs != m_now - hook.since())
        return "it has been waiting for longer or shorter";
    if (due->isRepeated != hook.id.has_value() || (hook.id && *hook.id != due->id))
        return "the id is another";
    hook.id = due->id;
    if (due->summary.more)
        ++overflowing;
    hook.attempt = due->attempt;
    hook.inFlight = hook.undelivered.size();
    if (!m_inFlight.emplace(due->attempt, InFlight{number, hook.receiver, hook.failures > 0}).second)
        return "an attempt's number is used twice";
    return {};
}

QByteArray Model::end()
{
    if (m_inFlight.empty())
        return {};
    const auto ended = std::next(m_inFlight.begin(), below(static_cast<int>(m_inFlight.size())));
    const auto [number, attempt] = *ended;
    m_inFlight.erase(ended);
    const bool isReceived = below(4) == 0 || attempt.receiver == "3"; // That one never fails.
    m_queue.ended(number, isReceived ? received() : refused(), m_now);
    const auto found = m_hooks.find(attempt.hook);
    if (found == m_hooks.end() || found->second.attempt != number)
        return {}; // Removed, and perhaps created again.
    KnownHook &hook = found->second;
    hook.attempt.reset();
    if (!isReceived)
        return failed(hook, attempt.hook, attempt);
    ++receipts;
    hook.id.reset();
    hook.undelivered.erase(hook.undelivered.begin(),
                           hook.undelivered.begin() + static_cast<std::ptrdiff_t>(hook.inFlight));
    hook.failures = 0;
    hook.nextTry = m_now;
    return {};
}

QByteArray Model::failed(KnownHook &hook, int number, const InFlight &attempt)
{
    hook.nextTry = m_now;
    if (attempt.receiver != hook.receiver)
        return {};
    ++hook.failures;
    if (m_now - hook.since() >= settings.giveUpAfter) {
        hook.isFailing = hook.undelivered.size() == hook.inFlight;
        if (hook.isFailing) {
            ++givenUp;
            return {};
        }
        for (size_t i = 0; i < hook.inFlight; ++i)
            hook.undelivered[i].counts = false;
    }
    const MonotonicMs delay
        = std::min(settings.firstRetryDelay << std::min(hook.failures - 1, 20), settings.maxRetryDelay);
    const std::optional<HookState> state = m_queue.state(hookOf(number));
    if (!state || !state->nextTry)
        return "a hook that failed isn't tried again";
    hook.nextTry = *state->nextTry;
    const MonotonicMs waits = hook.nextTry - m_now;
    return waits >= delay * 4 / 5 && waits <= delay * 6 / 5 ? QByteArray() : QByteArray("the back-off is wrong");
}

QByteArray Model::compare() const
{
    NotificationQueue::Depth depth;
    for (const auto &[number, hook] : m_hooks) {
        const std::optional<HookState> state = m_queue.state(hookOf(number));
        const bool isWaiting = !hook.undelivered.empty() && !hook.attempt && !hook.isFailing;
        if (!state || state->isInFlight != hook.attempt.has_value() || state->isFailing != hook.isFailing
            || state->nextTry != (isWaiting ? std::optional(hook.nextTry) : std::nullopt)
            || state->failures != hook.failures)
            return "a hook's state is another";
        ++(isWaiting ? depth.waiting : hook.attempt ? depth.inFlight : depth.failing);
        if (hook.undelivered.empty()) {
            --depth.failing;
            continue;
        }
        if (!hook.isFailing)
            depth.oldest = std::max(depth.oldest, m_now - hook.since());
    }
    const NotificationQueue::Depth other = m_queue.depth(m_now);
    if (depth.waiting != other.waiting || depth.inFlight != other.inFlight || depth.failing != other.failing
        || depth.oldest != other.oldest)
        return "the depth is another";
    return {};
}

QByteArray Model::step()
{
    m_now += below(20) == 0 ? below(10'000) : below(100);
    QByteArray wrong;
    if (const int what = below(1000); what < 200)
        change();
    else if (what < 600)
        wrong = begin();
    else if (what < 970)
        wrong = end();
    else if (what < 990)
        resume();
    else if (what < 998)
        remove();
    else if (what == 998)
        clear();
    return wrong.isEmpty() ? compare() : wrong;
}

} // namespace

class TestNotificationQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void newsOfSeveralPathsNameAllOfThem();
    void newsRememberWhatWasThereBeforeTheFirstChange();
    void lateChangesKeepTheOriginalState();
    void newsBearTheNewestTime();
    void newsKeepSixtyFourPathsAndSayThatThereAreMore();
    void newsOfTooManyPathsAreTheSameInAnyOrder();

    void aChangeIsDueAtOnce();
    void oneDeliveryOfAHookIsInFlightAtATime();
    void changesBeforeADeliveryAreMerged();
    void aReceiptDropsOnlyDeliveredChanges();
    void aFailureKeepsUndeliveredAndNewChanges();
    void newsAreNeverMoreThanAreKept();

    void aDeliveryThatFailedIsTriedAgainLaterAndLater();
    void aRetryIsSpreadOverAFifthEitherWay_data();
    void aRetryIsSpreadOverAFifthEitherWay();
    void aReceiptEndsTheBackOff();
    void changesDoNotHastenARetry();
    void anotherReceiverIsTriedAtOnce();
    void anOldReceiversFailureIsNotHeldAgainstTheNewOne();
    void aHookIsGivenUpAfterADay();
    void aHookThatWasGivenUpIsNotTriedOfItself();
    void aHookThatWasGivenUpIsTriedWithTheNextChange();
    void aChangeDuringTheLastAttemptIsTriedAfterIt();

    void aRetryWaitsAsLongAsTheReceiverAsks_data();
    void aRetryWaitsAsLongAsTheReceiverAsks();
    void retryAfterCountsForOneAttemptOfOneHook();
    void retryAfterOfASuccessIsIgnored();
    void changesWaitForTheEndOfAPause();
    void hooksOfAChatTakeTurnsWithPauses();
    void retryAfterHoldsTheWholeChat();
    void chatsShareTheLimitOfTheirReceiver();
    void thePauseOfAChatOutlivesItsHooks();
    void aChatThatIsGoneGetsNothingUntilATestSucceeds();
    void retryAfterDoesNotDelayAnotherReceiver_data();
    void retryAfterDoesNotDelayAnotherReceiver();
    void retryAfterOfTheLastAttemptDelaysTheNextChange();

    void receiversTakeTurns();
    void hooksOfAReceiverTakeTurns();
    void newReceiversDoNotKeepOthersFromTheirTurn();
    void aReceiverThatComesBackGoesToTheEnd();
    void aSlowReceiverDelaysNoOthers();
    void deliveriesInFlightAreLimited();
    void hooksThatFailedHaveAtMostHalfOfAll();
    void hooksThatFailedHaveAtMostHalfOfTheirReceiversShare();
    void aReceiverWhoseShareIsFullIsNotTriedAgain();
    void aShareOfOneIsEnoughToTryAgain();
    void retriesTakeTurnsWithFirstTries();

    void aRepeatedNotificationKeepsItsId();
    void aNotificationOfSomethingNewHasANewId_data();
    void aNotificationOfSomethingNewHasANewId();

    void aResumedHookIsTriedAtOnceAndKeepsItsAge();
    void aResumedHookIsTriedOnceMoreAtLeast();
    void aResumedHookThatWasGivenUpWaitsForTheNextChange();

    void aRemovedHookIsNotNotified_data();
    void aRemovedHookIsNotNotified();
    void theEndOfARemovedHooksDeliveryIsNotItsSuccessors();
    void theDeliveryOfARemovedHookTakesUpRoomUntilItEnds();
    void aClearedQueueOnlyKnowsDeliveriesInFlight();
    void anEndCountsOnce();

    void theStateShowsHowAHookIsDoing();
    void aSuccessfulTestEndsTheWait();
    void theNextTimeIsThatOfTheFirstRetry();
    void theNextTimeIsNeverOneThatHasPassed();
    void theDepthCountsHooksByHowTheyStand();
    void theOldestIsTheOneThatWaitsForTheLongest();

    void aHundredThousandHooksAreNotifiedOnceEach();
    void agreesWithANaiveModel_data();
    void agreesWithANaiveModel();
};

// ---- News

void TestNotificationQueue::newsOfSeveralPathsNameAllOfThem()
{
    ChangeSummary summary = summaryOf(1, 1, true);
    summary.merge(summaryOf(2, 2, false));

    const std::map<ResourcePath, bool> expected{{host(1), true}, {host(2), false}};
    QVERIFY(summary.changes == expected);
    QVERIFY(!summary.more);
}

void TestNotificationQueue::newsRememberWhatWasThereBeforeTheFirstChange()
{
    ChangeSummary summary = summaryOf(1, 1, false);
    summary.merge(summaryOf(2, 1, true)); // Created, then replaced: the result is created.
    QCOMPARE(summary.changes.at(host(1)), false);
}

void TestNotificationQueue::lateChangesKeepTheOriginalState()
{
    ChangeSummary summary = summaryOf(2, 1, true);
    summary.merge(summaryOf(1, 1, false));
    QCOMPARE(summary.changes.at(host(1)), false);
}

void TestNotificationQueue::newsBearTheNewestTime()
{
    ChangeSummary summary{.time = {5}};
    summary.merge({.time = {4}});
    QCOMPARE(summary.time.ticks, 5U);
    summary.merge({.time = {6}});
    QCOMPARE(summary.time.ticks, 6U);
}

void TestNotificationQueue::newsKeepSixtyFourPathsAndSayThatThereAreMore()
{
    ChangeSummary summary;
    for (int i = 0; i < 64; ++i)
        summary.merge(summaryOf(1, i));
    QCOMPARE(summary.changes.size(), 64U);
    QVERIFY(!summary.more);

    summary.merge(summaryOf(2, 64));
    QCOMPARE(summary.changes.size(), 64U);
    QVERIFY(!summary.changes.contains(host(64)));
    QVERIFY(summary.more);

    ChangeSummary others = summaryOf(3, 1);
    others.merge(summary);
    QVERIFY(others.more); // Once some are unknown, they stay so.
}

void TestNotificationQueue::newsOfTooManyPathsAreTheSameInAnyOrder()
{
    ChangeSummary rising;
    ChangeSummary falling;
    for (int i = 0; i < 100; ++i) {
        rising.merge(summaryOf(static_cast<quint64>(i) + 1, i, i % 2 == 0));
        falling.merge(summaryOf(static_cast<quint64>(99 - i) + 1, 99 - i, (99 - i) % 2 == 0));
    }
    QVERIFY(rising == falling);
}

// ---- What is told

void TestNotificationQueue::aChangeIsDueAtOnce()
{
    Bench bench;
    QVERIFY(!bench.queue.next(0));
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(3), 10);

    const std::optional<DueDelivery> due = bench.queue.next(10);
    QVERIFY(due);
    QCOMPARE(due->hook.text(), hookOf(1).text());
    QVERIFY(due->summary == summaryOf(3));
    QCOMPARE(due->failures, 0);
    bench.queue.ended(due->attempt, received(), 11);
    QVERIFY(!bench.queue.next(day));
    QCOMPARE(bench.pending(), 0);
}

void TestNotificationQueue::oneDeliveryOfAHookIsInFlightAtATime()
{
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    const auto first = bench.take(0);
    QCOMPARE(first.size(), 1U);

    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2), 1);
    QVERIFY(!bench.queue.next(day));
    bench.end(first, received(), day);
    QVERIFY(bench.queue.next(day));
}

void TestNotificationQueue::changesBeforeADeliveryAreMerged()
{
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1, 1, false), 0);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2, 2, true), 0);
    const auto due = bench.take(0);
    QCOMPARE(due.size(), 1U);

    ChangeSummary expected = summaryOf(1, 1, false);
    expected.merge(summaryOf(2, 2, true));
    QVERIFY(due[0].summary == expected);
}

void TestNotificationQueue::aReceiptDropsOnlyDeliveredChanges()
{
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1, 1), 0);
    const auto first = bench.take(0);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2, 2), 5);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(3, 3), 6);
    bench.end(first, received(), 7);

    QCOMPARE(bench.queue.depth(7).oldest, 2); // Since the first of the remaining changes.
    const auto second = bench.take(7);
    QCOMPARE(second.size(), 1U);
    ChangeSummary expected = summaryOf(2, 2);
    expected.merge(summaryOf(3, 3));
    QVERIFY(second[0].summary == expected);
}

void TestNotificationQueue::aFailureKeepsUndeliveredAndNewChanges()
{
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1, 1, false), 0);
    const auto first = bench.take(0);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2, 1, true), 5);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(3, 3), 6);
    bench.end(first, refused(), 7);

    QCOMPARE(bench.queue.depth(7).oldest, 7);
    const auto second = bench.take(minute);
    QCOMPARE(second.size(), 1U);
    ChangeSummary expected = summaryOf(1, 1, false);
    expected.merge(summaryOf(3, 3));
    QVERIFY(second[0].summary == expected);
    QCOMPARE(second[0].failures, 1);
}

void TestNotificationQueue::newsAreNeverMoreThanAreKept()
{
    Bench bench;
    ChangeSummary many;
    for (int i = 0; i < 100; ++i)
        many.changes.emplace(host(i), true);
    bench.queue.changed(hookOf(1), otherReceiver, many, 0);
    const auto due = bench.take(0);
    QCOMPARE(due.at(0).summary.changes.size(), ChangeSummary::maxChanges);
    QVERIFY(due[0].summary.more);
}

// ---- Trying again

void TestNotificationQueue::aDeliveryThatFailedIsTriedAgainLaterAndLater()
{
    Bench bench;
    MonotonicMs now = 0;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), now);
    int failures = 0;
    for (const MonotonicMs seconds : {1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300, 300}) {
        const std::optional<DueDelivery> due = bench.queue.next(now);
        QVERIFY(due);
        QCOMPARE(due->failures, failures++);
        bench.queue.ended(due->attempt, refused(), now);
        QVERIFY(!bench.queue.next(now + seconds * 800 - 1));
        now += seconds * 800;
    }
}

void TestNotificationQueue::aRetryIsSpreadOverAFifthEitherWay_data()
{
    QTest::addColumn<int>("failures");
    QTest::addColumn<quint64>("random");
    QTest::addColumn<MonotonicMs>("delay");

    QTest::newRow("least of the first") << 1 << quint64(0) << MonotonicMs(800);
    QTest::newRow("most of the first") << 1 << quint64(400) << MonotonicMs(1200);
    QTest::newRow("the least again") << 1 << quint64(401) << MonotonicMs(800);
    QTest::newRow("least of the third") << 3 << quint64(0) << MonotonicMs(3200);
    QTest::newRow("most of the third") << 3 << quint64(1600) << MonotonicMs(4800);
    QTest::newRow("least of the longest") << 30 << quint64(0) << MonotonicMs(240'000);
    QTest::newRow("most of the longest") << 30 << quint64(120'000) << MonotonicMs(360'000);
}

void TestNotificationQueue::aRetryIsSpreadOverAFifthEitherWay()
{
    QFETCH(int, failures);
    QFETCH(quint64, random);
    QFETCH(MonotonicMs, delay);

    NotificationQueue queue({}, [random] { return random; });
    queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    MonotonicMs now = 0;
    MonotonicMs ended = 0;
    for (int i = 0; i < failures; ++i) {
        const std::optional<DueDelivery> due = queue.next(now);
        QVERIFY(due);
        queue.ended(due->attempt, refused(), now);
        ended = now;
        now = *queue.nextTime();
    }
    QCOMPARE(now - ended, delay);
}

void TestNotificationQueue::aReceiptEndsTheBackOff()
{
    Bench bench;
    const MonotonicMs now = bench.fail(1, 1, otherReceiver, 0);
    bench.end(bench.take(now), received(), now);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2), now);
    const auto due = bench.take(now);
    QCOMPARE(due.size(), 1U);
    QCOMPARE(due[0].failures, 0);
}

void TestNotificationQueue::changesDoNotHastenARetry()
{
    Bench bench;
    bench.fail(1, 1, otherReceiver, 0);
    for (MonotonicMs now = 0; now < 800; now += 10) {
        bench.queue.changed(hookOf(1), otherReceiver, summaryOf(static_cast<quint64>(now) + 2), now);
        QVERIFY(!bench.queue.next(now));
    }
    const auto due = bench.take(800);
    QCOMPARE(due.size(), 1U);
    QCOMPARE(due[0].summary.time.ticks, 792U);
}

void TestNotificationQueue::anotherReceiverIsTriedAtOnce()
{
    Bench bench;
    bench.fail(1, 1, otherReceiver, 0);
    bench.queue.changed(hookOf(1), another, summaryOf(2), 1);
    const auto due = bench.take(1);
    QCOMPARE(due.size(), 1U);
    QCOMPARE(due[0].failures, 0);
    // It has been waiting since the changes that the other receiver did not get.
    QCOMPARE(bench.queue.depth(1).oldest, 1);
}

void TestNotificationQueue::anOldReceiversFailureIsNotHeldAgainstTheNewOne()
{
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1, 1), 0);
    const auto first = bench.take(0);
    bench.queue.changed(hookOf(1), another, summaryOf(2, 2), 1);
    bench.end(first, refused(), 2);

    const auto due = bench.take(2);
    QCOMPARE(due.size(), 1U);
    QCOMPARE(due[0].failures, 0);
    QCOMPARE(due[0].summary.changes.size(), 2U);
}

void TestNotificationQueue::aHookIsGivenUpAfterADay()
{
    Bench bench;
    bench.fail(1, 1, otherReceiver, 0);
    failUntil(bench, day - 1);
    QVERIFY(!bench.queue.state(hookOf(1))->isFailing);

    const MonotonicMs givenUp = failUntil(bench, 2 * day);
    QVERIFY(givenUp >= day && givenUp <= day + 6 * minute);
    QVERIFY(bench.queue.state(hookOf(1))->isFailing);
    QCOMPARE(bench.pending(), 1);
}

void TestNotificationQueue::aHookThatWasGivenUpIsNotTriedOfItself()
{
    Bench bench;
    bench.fail(1, 1, otherReceiver, 0);
    failUntil(bench, 2 * day);
    QVERIFY(!bench.queue.nextTime());
    QVERIFY(!bench.queue.next(1000 * day));
    QVERIFY(!bench.queue.state(hookOf(1))->nextTry);
}

void TestNotificationQueue::aHookThatWasGivenUpIsTriedWithTheNextChange()
{
    Bench bench;
    bench.fail(1, 1, otherReceiver, 0);
    failUntil(bench, 2 * day);
    const int failures = bench.queue.state(hookOf(1))->failures;
    QVERIFY(failures > 280);

    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(5, 5), 10 * day);
    QVERIFY(!bench.queue.state(hookOf(1))->isFailing);
    const auto due = bench.take(10 * day);
    QCOMPARE(due.size(), 1U);
    QCOMPARE(due[0].failures, failures);
    QCOMPARE(due[0].summary.changes.size(), 2U); // Also what it was given up for.
    bench.end(due, refused(), 10 * day);

    QVERIFY(!bench.queue.state(hookOf(1))->isFailing);
    QCOMPARE(*bench.queue.nextTime(), 10 * day + 4 * minute); // The back-off continues …
    failUntil(bench, 11 * day - 1);
    QVERIFY(!bench.queue.state(hookOf(1))->isFailing);
    failUntil(bench, 12 * day);
    QVERIFY(bench.queue.state(hookOf(1))->isFailing); // … and a new day begins.
}

void TestNotificationQueue::aChangeDuringTheLastAttemptIsTriedAfterIt()
{
    Bench bench;
    bench.fail(1, 1, otherReceiver, 0);
    failUntil(bench, day - 1);
    const MonotonicMs last = *bench.queue.nextTime();
    const auto due = bench.take(last);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2, 2), last + 1);
    bench.end(due, refused(), last + 3);

    QVERIFY(!bench.queue.state(hookOf(1))->isFailing);
    QCOMPARE(bench.queue.depth(last + 3).oldest, 2);
    QVERIFY(!bench.queue.next(last + 3));
    const auto again = bench.take(last + 6 * minute);
    QCOMPARE(again.size(), 1U);
    QCOMPARE(again[0].summary.changes.size(), 2U);
}

void TestNotificationQueue::aRetryWaitsAsLongAsTheReceiverAsks_data()
{
    QTest::addColumn<MonotonicMs>("asked");
    QTest::addColumn<MonotonicMs>("wait");
    QTest::newRow("longer than the back-off") << 2 * minute << 2 * minute;
    QTest::newRow("shorter than the back-off") << MonotonicMs(100) << MonotonicMs(800);
    QTest::newRow("negative") << std::numeric_limits<MonotonicMs>::min() << MonotonicMs(800);
    QTest::newRow("longer than the longest wait") << day << 5 * minute;
    QTest::newRow("the largest number") << std::numeric_limits<MonotonicMs>::max() << 5 * minute;
}

void TestNotificationQueue::aRetryWaitsAsLongAsTheReceiverAsks()
{
    QFETCH(const MonotonicMs, asked);
    QFETCH(const MonotonicMs, wait);
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1, 1), 0);
    const auto first = bench.take(0);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2, 2), 5); // During the attempt.
    bench.end(first, deferred(asked), 10);
    QCOMPARE(*bench.queue.state(hookOf(1))->nextTry, 10 + wait);

    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(3, 3), 20); // During the wait.
    QCOMPARE(*bench.queue.state(hookOf(1))->nextTry, 10 + wait);
    QVERIFY(!bench.queue.next(10 + wait - 1));
    const auto due = bench.take(10 + wait);
    QCOMPARE(due.size(), 1U);
    QCOMPARE(due[0].summary.changes.size(), 3U);
}

void TestNotificationQueue::retryAfterCountsForOneAttemptOfOneHook()
{
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    bench.end(bench.take(0), deferred(minute), 0);
    bench.queue.changed(hookOf(2), otherReceiver, summaryOf(1), 1);
    QCOMPARE(bench.turns(1), QByteArrayList{"2"});

    bench.end(bench.take(minute), refused(), minute);
    QCOMPARE(*bench.queue.nextTime(), minute + 1600);
}

void TestNotificationQueue::retryAfterOfASuccessIsIgnored()
{
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    bench.end(bench.take(0), {.received = true, .status = "202", .retryAfterMs = minute}, 0);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2), 1);
    QCOMPARE(bench.take(1).size(), 1U);
}

void TestNotificationQueue::changesWaitForTheEndOfAPause()
{
    const DeliveryOutcome pausing{.received = true, .status = "200", .pauseMs = minute};
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    bench.end(bench.take(0), pausing, 0);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2), 1); // While it is idle
    QCOMPARE(bench.take(minute - 1).size(), 0U);
    const std::vector<DueDelivery> second = bench.take(minute);
    QCOMPARE(second.size(), 1U);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(3), minute); // While it is in flight
    bench.end(second, pausing, minute);
    QCOMPARE(*bench.queue.nextTime(), 2 * minute);
}

void TestNotificationQueue::hooksOfAChatTakeTurnsWithPauses()
{
    Bench bench;
    for (int hook = 0; hook < 30; ++hook)
        bench.post(hook);
    for (int hook = 0; hook < 30; ++hook) {
        const MonotonicMs now = hook * 1500;
        const std::vector<DueDelivery> due = bench.take(now);
        QCOMPARE(due.size(), 1U);
        QCOMPARE(due[0].hook, hookOf(hook));
        bench.post(0, now);
        bench.end(due, hook == 5 ? refused() : received(), now + 500);
        QVERIFY(bench.take(now + 1499).empty());
        QCOMPARE(*bench.queue.nextTime(), now + 1500);
    }
}

void TestNotificationQueue::retryAfterHoldsTheWholeChat()
{
    Bench bench;
    bench.post(1);
    for (MonotonicMs now = 0; now < 10'000; now += 1000) {
        bench.end(bench.take(now), deferred(1000), now);
        QCOMPARE(*bench.queue.state(hookOf(1))->nextTry, now + 1000);
    }
    bench.end(bench.take(minute), deferred(minute), minute);
    bench.post(2, minute);
    bench.post(3, minute, "other");
    bench.queue.recordTest(hookOf(2), refused(), minute, "team");
    QCOMPARE(*bench.queue.state(hookOf(2))->nextTry, 2 * minute);
    QCOMPARE(bench.turns(2 * minute - 1), QByteArrayList{"3"});
    QCOMPARE(bench.turns(2 * minute), QByteArrayList{"2"});
}

void TestNotificationQueue::chatsShareTheLimitOfTheirReceiver()
{
    Bench bench;
    for (int hook = 0; hook < 100; ++hook)
        bench.post(hook, 0, QByteArray::number(hook));
    QCOMPARE(bench.take(0).size(), 12U);
}

void TestNotificationQueue::thePauseOfAChatOutlivesItsHooks()
{
    Bench bench;
    bench.post(1);
    const std::vector<DueDelivery> due = bench.take(0);
    bench.queue.clear();
    bench.end(due, deferred(minute), 0);
    bench.post(2);
    bench.post(3);
    QVERIFY(bench.take(0).empty());
    bench.post(3, 0, "other");
    QCOMPARE(bench.turns(0), QByteArrayList{"3"});
    QCOMPARE(bench.turns(minute), QByteArrayList{"2"});
}

void TestNotificationQueue::aChatThatIsGoneGetsNothingUntilATestSucceeds()
{
    Bench bench;
    bench.post(1);
    bench.post(2);
    bench.end(bench.take(0), {.status = "404", .isGone = true}, 0);
    bench.post(1, minute);
    bench.post(3, minute);
    QVERIFY(bench.take(day).empty());
    QCOMPARE(bench.queue.depth(day).failing, 3);
    QCOMPARE(bench.queue.state(hookOf(3))->lastStatus, "404");
    bench.queue.recordTest(hookOf(4), received(), day, "team");
    for (int hook = 1; hook <= 3; ++hook)
        QCOMPARE(bench.turns(day + hook * 1000), QByteArrayList{QByteArray::number(hook)});
}

void TestNotificationQueue::retryAfterDoesNotDelayAnotherReceiver_data()
{
    QTest::addColumn<MonotonicMs>("failedAt");
    QTest::newRow("waiting") << MonotonicMs(0);
    QTest::newRow("given up") << day;
}

void TestNotificationQueue::retryAfterDoesNotDelayAnotherReceiver()
{
    QFETCH(const MonotonicMs, failedAt);
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    bench.end(bench.take(0), deferred(minute), failedAt);
    bench.queue.changed(hookOf(1), another, summaryOf(2), failedAt + 1);
    QCOMPARE(bench.take(failedAt + 1).size(), 1U);
}

void TestNotificationQueue::retryAfterOfTheLastAttemptDelaysTheNextChange()
{
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    bench.end(bench.take(0), deferred(minute), day);
    QVERIFY(bench.queue.state(hookOf(1))->isFailing);
    QVERIFY(!bench.queue.state(hookOf(1))->nextTry);

    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2), day + 1);
    QVERIFY(!bench.queue.state(hookOf(1))->isFailing);
    QCOMPARE(*bench.queue.state(hookOf(1))->nextTry, day + minute);
    QVERIFY(!bench.queue.next(day + minute - 1));
    QCOMPARE(bench.take(day + minute).size(), 1U);
}

// ---- Fairness

void TestNotificationQueue::receiversTakeTurns()
{
    Bench bench({.maxInFlight = 1});
    for (const int hook : {1, 2, 3, 4})
        bench.queue.changed(hookOf(hook), otherReceiver, summaryOf(1), 0);
    for (const int hook : {11, 12})
        bench.queue.changed(hookOf(hook), another, summaryOf(1), 0);
    QCOMPARE(bench.turns(0), (QByteArrayList{"1", "11", "2", "12", "3", "4"}));
}

void TestNotificationQueue::hooksOfAReceiverTakeTurns()
{
    Bench bench({.maxInFlight = 1});
    for (const int hook : {1, 2, 3})
        bench.queue.changed(hookOf(hook), otherReceiver, summaryOf(1), 0);
    QByteArrayList names;
    for (int i = 0; i < 7; ++i) { // The first one changes all the time.
        const auto due = bench.take(0);
        QCOMPARE(due.size(), 1U);
        names.append(due[0].hook.name().toByteArray());
        bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2), 0);
        bench.queue.changed(hookOf(3), otherReceiver, summaryOf(2), 0);
        bench.end(due, received(), 0);
    }
    QCOMPARE(names, (QByteArrayList{"1", "2", "3", "1", "3", "1", "3"}));
}

void TestNotificationQueue::newReceiversDoNotKeepOthersFromTheirTurn()
{
    Bench bench({.maxInFlight = 1});
    for (const int hook : {1, 2})
        bench.queue.changed(hookOf(hook), otherReceiver, summaryOf(1), 0);
    QByteArrayList names;
    for (int i = 10; i < 13; ++i) {
        bench.queue.changed(hookOf(i), "http://127.0.0.1:" + QByteArray::number(i), summaryOf(1), 0);
        const auto due = bench.take(0);
        QCOMPARE(due.size(), 1U);
        names.append(due[0].hook.name().toByteArray());
        bench.end(due, received(), 0);
    }
    QCOMPARE(names, (QByteArrayList{"1", "10", "2"}));
}

void TestNotificationQueue::aReceiverThatComesBackGoesToTheEnd()
{
    Bench bench({.maxInFlight = 1});
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    QCOMPARE(bench.turns(0), QByteArrayList{"1"});
    bench.queue.changed(hookOf(2), another, summaryOf(1), 0);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2), 0);
    QCOMPARE(bench.turns(0), (QByteArrayList{"2", "1"}));
}

void TestNotificationQueue::aSlowReceiverDelaysNoOthers()
{
    Bench bench;
    const auto isSlow = [](const DueDelivery &delivery) { return delivery.hook.name().size() == 4; };
    for (int i = 1000; i < 2000; ++i)
        bench.queue.changed(hookOf(i), otherReceiver, summaryOf(1), 0);
    for (int i = 0; i < 100; ++i)
        bench.queue.changed(hookOf(i), another, summaryOf(1), 0);

    const auto slow = bench.take(0);
    QCOMPARE(countOf(slow, isSlow), 12);
    size_t told = slow.size() - 12;
    QCOMPARE(told, 12U);
    for (const DueDelivery &delivery : slow) { // The slow ones don't end.
        if (!isSlow(delivery))
            bench.queue.ended(delivery.attempt, received(), 1);
    }
    for (auto due = bench.take(1); !due.empty(); due = bench.take(1)) {
        QCOMPARE(countOf(due, isSlow), 0);
        told += due.size();
        bench.end(due, received(), 1);
    }
    QCOMPARE(told, 100U);
}

void TestNotificationQueue::deliveriesInFlightAreLimited()
{
    Bench bench({.maxInFlight = 10, .maxPerReceiver = 3});
    for (int i = 0; i < 100; ++i)
        bench.queue.changed(hookOf(i), "http://127.0.0.1:" + QByteArray::number(i % 5), summaryOf(1), 0);
    const auto first = bench.take(0);
    QCOMPARE(first.size(), 10U);
    std::map<int, int> byReceiver;
    for (const DueDelivery &delivery : first)
        ++byReceiver[delivery.hook.name().toInt() % 5];
    for (const auto &[receiver, count] : byReceiver)
        QCOMPARE(count, 2); // They share.

    bench.end({first[0], first[1]}, received(), 0);
    QCOMPARE(bench.take(0).size(), 2U);
}

void TestNotificationQueue::hooksThatFailedHaveAtMostHalfOfAll()
{
    Bench bench({.maxInFlight = 10, .maxPerReceiver = 8});
    MonotonicMs now = 0;
    for (int i = 0; i < 10; ++i)
        now = bench.fail(i, 1, "http://127.0.0.1:" + QByteArray::number(i), 0);
    auto due = bench.take(now);
    QCOMPARE(due.size(), 5U);

    for (int i = 100; i < 120; ++i)
        bench.queue.changed(hookOf(i), "http://127.0.0.1:" + QByteArray::number(i), summaryOf(1), now);
    const auto fresh = bench.take(now);
    QCOMPARE(fresh.size(), 5U);
    QCOMPARE(countOf(fresh, isRetry), 0);

    bench.end(due, received(), now);
    due = bench.take(now);
    QCOMPARE(due.size(), 5U);
    QCOMPARE(countOf(due, isRetry), 5); // They have waited for longer.
}

void TestNotificationQueue::hooksThatFailedHaveAtMostHalfOfTheirReceiversShare()
{
    Bench bench({.maxInFlight = 100, .maxPerReceiver = 4});
    const MonotonicMs now = bench.fail(0, 10, otherReceiver, 0);
    const auto retries = bench.take(now);
    QCOMPARE(retries.size(), 2U);

    for (int i = 100; i < 110; ++i)
        bench.queue.changed(hookOf(i), otherReceiver, summaryOf(1), now);
    const auto fresh = bench.take(now);
    QCOMPARE(fresh.size(), 2U);
    QCOMPARE(countOf(fresh, isRetry), 0);
}

void TestNotificationQueue::aReceiverWhoseShareIsFullIsNotTriedAgain()
{
    Bench bench({.maxInFlight = 100, .maxPerReceiver = 4});
    const MonotonicMs now = bench.fail(0, 1, otherReceiver, 0);
    for (int i = 100; i < 104; ++i)
        bench.queue.changed(hookOf(i), otherReceiver, summaryOf(1), 0);
    const auto fresh = bench.take(0);
    QCOMPARE(fresh.size(), 4U);
    QVERIFY(!bench.queue.next(now));
    bench.queue.ended(fresh[0].attempt, received(), now);
    QCOMPARE(countOf(bench.take(now), isRetry), 1);
}

void TestNotificationQueue::aShareOfOneIsEnoughToTryAgain()
{
    Bench bench({.maxInFlight = 1, .maxPerReceiver = 1});
    const MonotonicMs now = bench.fail(0, 1, otherReceiver, 0);
    QCOMPARE(bench.take(now).size(), 1U);
}

void TestNotificationQueue::retriesTakeTurnsWithFirstTries()
{
    Bench bench({.maxInFlight = 1});
    const MonotonicMs now = bench.fail(1, 1, otherReceiver, 0);
    bench.queue.changed(hookOf(2), otherReceiver, summaryOf(1), 0);
    const auto second = bench.take(0); // It is in flight when the first one becomes due.
    QCOMPARE(second.size(), 1U);
    QVERIFY(!bench.queue.next(now));
    bench.queue.changed(hookOf(3), otherReceiver, summaryOf(1), now);
    bench.queue.changed(hookOf(4), another, summaryOf(1), now);
    bench.end(second, received(), now);
    QCOMPARE(bench.turns(now), (QByteArrayList{"1", "4", "3"}));
}

// ---- Ids

void TestNotificationQueue::aRepeatedNotificationKeepsItsId()
{
    quint64 random = 0;
    NotificationQueue queue({}, [&random] { return ++random; });
    queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    const auto first = queue.next(0);
    QVERIFY(!first->isRepeated);
    queue.ended(first->attempt, refused(), 0);
    const auto second = queue.next(minute);
    QVERIFY(second->isRepeated);
    QCOMPARE(second->id, first->id);
}

void TestNotificationQueue::aNotificationOfSomethingNewHasANewId_data()
{
    QTest::addColumn<bool>("isReceived");
    QTest::addColumn<bool>("changesMeanwhile");
    QTest::newRow("after a receipt") << true << false;
    QTest::newRow("after a failure") << false << false;
    QTest::newRow("during an attempt that succeeds") << true << true;
    QTest::newRow("during an attempt that fails") << false << true;
}

void TestNotificationQueue::aNotificationOfSomethingNewHasANewId()
{
    QFETCH(bool, isReceived);
    QFETCH(bool, changesMeanwhile);
    quint64 random = 0;
    NotificationQueue queue({}, [&random] { return ++random; });
    queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    const auto first = queue.next(0);
    if (changesMeanwhile)
        queue.changed(hookOf(1), otherReceiver, summaryOf(2), 0);
    queue.ended(first->attempt, isReceived ? received() : refused(), 0);
    if (!changesMeanwhile)
        queue.changed(hookOf(1), otherReceiver, summaryOf(2), 0);
    const auto second = queue.next(minute);
    QVERIFY(!second->isRepeated);
    QVERIFY(second->id != first->id);
}

// ---- Hooks to which another leader did not get through

void TestNotificationQueue::aResumedHookIsTriedAtOnceAndKeepsItsAge()
{
    Bench bench;
    bench.resume(1, 500, false, 100);
    QCOMPARE(bench.queue.depth(110).oldest, 510);
    QCOMPARE(bench.take(110).at(0).pendingMs, 510);
}

void TestNotificationQueue::aResumedHookIsTriedOnceMoreAtLeast()
{
    Bench bench;
    bench.resume(1, 2 * day, false);
    QCOMPARE(bench.queue.depth(0).oldest, day); // A longer time is not plausible.
    const auto due = bench.take(0);
    QCOMPARE(due.size(), 1U);
    bench.end(due, refused(), 200);
    QVERIFY(bench.queue.state(hookOf(1))->isFailing);
}

void TestNotificationQueue::aResumedHookThatWasGivenUpWaitsForTheNextChange()
{
    Bench bench;
    bench.resume(1, day, true);
    QVERIFY(bench.queue.state(hookOf(1))->isFailing);
    QVERIFY(!bench.queue.next(day));

    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2, 2), day);
    const auto due = bench.take(day);
    QCOMPARE(due.size(), 1U);
    QCOMPARE(due[0].summary.changes.size(), 2U);
}

// ---- What is gone

void TestNotificationQueue::aRemovedHookIsNotNotified_data()
{
    QTest::addColumn<int>("failures");
    QTest::addColumn<bool>("isGivenUp");
    QTest::newRow("ready") << 0 << false;
    QTest::newRow("waiting for its next try") << 1 << false;
    QTest::newRow("given up") << 0 << true;
}

void TestNotificationQueue::aRemovedHookIsNotNotified()
{
    QFETCH(int, failures);
    QFETCH(bool, isGivenUp);

    Bench bench;
    bench.resume(1, 0, isGivenUp);
    if (failures > 0)
        bench.end(bench.take(0), refused(), 0);
    QCOMPARE(bench.pending(), 1);
    bench.queue.remove(hookOf(1));

    QVERIFY(!bench.queue.next(10 * day));
    QVERIFY(!bench.queue.nextTime());
    QVERIFY(!bench.queue.state(hookOf(1)));
    QCOMPARE(bench.pending(), 0);
    QCOMPARE(bench.queue.depth(0).waiting + bench.queue.depth(0).failing, 0);
    bench.queue.remove(hookOf(1)); // Nor does it harm.
}

void TestNotificationQueue::theEndOfARemovedHooksDeliveryIsNotItsSuccessors()
{
    Bench bench;
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    const auto former = bench.take(0);
    bench.queue.remove(hookOf(1));
    QCOMPARE(bench.queue.depth(0).inFlight, 0);
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(2), 1);
    const auto successor = bench.take(1);
    QCOMPARE(successor.size(), 1U);

    bench.end(former, received(), 2);
    QVERIFY(bench.queue.state(hookOf(1))->isInFlight);
    QVERIFY(!bench.queue.state(hookOf(1))->lastDeliveryMs);
    QCOMPARE(bench.pending(), 1);
    bench.end(successor, refused(), 3);
    QCOMPARE(bench.queue.state(hookOf(1))->failures, 1);
    QCOMPARE(bench.take(minute).at(0).summary.time.ticks, 2U);
}

void TestNotificationQueue::theDeliveryOfARemovedHookTakesUpRoomUntilItEnds()
{
    Bench bench({.maxInFlight = 10, .maxPerReceiver = 1});
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    const auto former = bench.take(0);
    bench.queue.remove(hookOf(1));
    bench.queue.changed(hookOf(2), otherReceiver, summaryOf(1), 0);
    QVERIFY(!bench.queue.next(0));
    bench.end(former, refused(), 0);
    QCOMPARE(bench.take(0).size(), 1U);
}

void TestNotificationQueue::aClearedQueueOnlyKnowsDeliveriesInFlight()
{
    Bench bench({.maxInFlight = 4, .maxPerReceiver = 2});
    bench.fail(1, 2, otherReceiver, 0);
    bench.resume(3, 5, true);
    for (int i = 10; i < 20; ++i)
        bench.queue.changed(hookOf(i), otherReceiver, summaryOf(1), 0);
    const auto inFlight = bench.take(0);
    QCOMPARE(inFlight.size(), 2U);
    bench.queue.clear();

    QVERIFY(!bench.queue.next(10 * day));
    QVERIFY(!bench.queue.nextTime());
    QCOMPARE(bench.pending(), 0);
    QCOMPARE(bench.queue.depth(0).inFlight, 0);
    QCOMPARE(bench.queue.depth(0).failing, 0);
    QVERIFY(!bench.queue.state(hookOf(10)));

    for (int i = 10; i < 20; ++i)
        bench.queue.changed(hookOf(i), otherReceiver, summaryOf(2), 1);
    QVERIFY(!bench.queue.next(1));
    bench.end(inFlight, refused(), 2);
    const auto again = bench.take(2);
    QCOMPARE(again.size(), 2U);
    QCOMPARE(again[0].failures, 0);
    QCOMPARE(bench.pending(), 10);
}

void TestNotificationQueue::anEndCountsOnce()
{
    Bench bench({.maxInFlight = 1});
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    const auto due = bench.take(0);
    bench.end(due, refused(), 0);
    bench.end(due, received(), 0);
    bench.queue.ended(4711, received(), 0);
    QCOMPARE(bench.queue.state(hookOf(1))->failures, 1);
    QCOMPARE(bench.pending(), 1);
}

// ---- What is shown

void TestNotificationQueue::theStateShowsHowAHookIsDoing()
{
    Bench bench;
    QVERIFY(!bench.queue.state(hookOf(1)));
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 5);
    QVERIFY(*bench.queue.state(hookOf(1)) == HookState{.nextTry = 5});

    const auto first = bench.take(6);
    QVERIFY(*bench.queue.state(hookOf(1)) == HookState{.isInFlight = true});
    bench.end(first, {false, "timeout", 1'700'000'000'000}, 10);
    const HookState waiting{
        .lastDeliveryMs = 1'700'000'000'000, .lastStatus = "timeout", .failures = 1, .nextTry = 810};
    QVERIFY(*bench.queue.state(hookOf(1)) == waiting);

    bench.end(bench.take(810), received(1'700'000'001'000), 820);
    const HookState told{.lastDeliveryMs = 1'700'000'001'000, .lastStatus = "200"};
    QVERIFY(*bench.queue.state(hookOf(1)) == told);
}

void TestNotificationQueue::aSuccessfulTestEndsTheWait()
{
    Bench bench;
    bench.queue.recordTest(hookOf(1), refused(77), 0);
    const HookState tested{.lastDeliveryMs = 77, .lastStatus = "500"};
    QVERIFY(*bench.queue.state(hookOf(1)) == tested);
    QCOMPARE(bench.pending(), 0);
    QVERIFY(!bench.queue.next(day));

    bench.fail(1, 1, otherReceiver, 0);
    bench.queue.recordTest(hookOf(1), refused(78), 10);
    const HookState waiting{.lastDeliveryMs = 78, .lastStatus = "500", .failures = 1, .nextTry = 800};
    QVERIFY(*bench.queue.state(hookOf(1)) == waiting);
    QVERIFY(!bench.queue.next(20));
    bench.queue.recordTest(hookOf(1), received(79), 20);
    QCOMPARE(bench.take(20).size(), 1U);

    bench.resume(2, day, true);
    QVERIFY(bench.queue.state(hookOf(2))->isFailing);
    bench.queue.recordTest(hookOf(2), received(80), 30);
    QCOMPARE(bench.take(30).size(), 1U);

    bench.queue.recordTest(hookOf(3), received(81), 40);
    QVERIFY(!bench.queue.next(day)); // There is nothing to send.
    bench.queue.remove(hookOf(3));
    QVERIFY(!bench.queue.state(hookOf(3)));
}

void TestNotificationQueue::theNextTimeIsThatOfTheFirstRetry()
{
    Bench bench;
    QVERIFY(!bench.queue.nextTime());
    bench.queue.changed(hookOf(1), otherReceiver, summaryOf(1), 0);
    bench.queue.changed(hookOf(2), otherReceiver, summaryOf(1), 0);
    QVERIFY(!bench.queue.nextTime()); // They wait for nothing.
    const auto due = bench.take(0);
    QVERIFY(!bench.queue.nextTime());
    bench.queue.ended(due[0].attempt, refused(), 200);
    QCOMPARE(*bench.queue.nextTime(), 1000);
    QVERIFY(!bench.queue.next(999));
    QVERIFY(bench.queue.next(1000));
    QVERIFY(!bench.queue.nextTime());
}

void TestNotificationQueue::theNextTimeIsNeverOneThatHasPassed()
{
    Bench bench({.maxInFlight = 1});
    const MonotonicMs now = bench.fail(1, 3, otherReceiver, 0);
    QVERIFY(bench.queue.next(now));
    QVERIFY(!bench.queue.next(now)); // There is no capacity. nextTime() must not wake the caller for nothing.
    QVERIFY(!bench.queue.nextTime());
}

void TestNotificationQueue::theDepthCountsHooksByHowTheyStand()
{
    Bench bench;
    bench.fail(1, 2, otherReceiver, 0); // Wait for their next try.
    for (const int hook : {3, 4, 5})
        bench.queue.changed(hookOf(hook), otherReceiver, summaryOf(1), 0);
    bench.resume(6, day, true);
    bench.queue.recordTest(hookOf(7), received(), 0);
    QCOMPARE(bench.take(0, 1).size(), 1U);

    const NotificationQueue::Depth depth = bench.queue.depth(0);
    QCOMPARE(depth.waiting, 4);
    QCOMPARE(depth.inFlight, 1);
    QCOMPARE(depth.failing, 1);
    QCOMPARE(bench.pending(), 6);
}

void TestNotificationQueue::theOldestIsTheOneThatWaitsForTheLongest()
{
    Bench bench;
    QCOMPARE(bench.queue.depth(100).oldest, 0);
    bench.resume(1, day, true);
    QCOMPARE(bench.queue.depth(100).oldest, 0); // Given up: it doesn't wait.
    bench.queue.changed(hookOf(2), otherReceiver, summaryOf(1), 20);
    bench.queue.changed(hookOf(3), otherReceiver, summaryOf(1), 30);
    bench.queue.changed(hookOf(2), otherReceiver, summaryOf(2), 40);
    QCOMPARE(bench.queue.depth(100).oldest, 80);
    const auto due = bench.take(50, 1);
    QCOMPARE(bench.queue.depth(100).oldest, 80);
    bench.end(due, received(), 60);
    QCOMPARE(bench.queue.depth(100).oldest, 70);
}

// ---- All of it

void TestNotificationQueue::aHundredThousandHooksAreNotifiedOnceEach()
{
    constexpr int count = 100'000;
    Bench bench;
    for (int i = 0; i < count; ++i)
        bench.queue.changed(hookOf(i), "http://127.0.0.1:" + QByteArray::number(i % 1000), summaryOf(1), 0);
    QCOMPARE(bench.pending(), count);
    QCOMPARE(bench.queue.depth(0).waiting, count);

    std::vector<int> told(count);
    for (auto due = bench.take(0); !due.empty(); due = bench.take(0)) {
        QVERIFY(due.size() <= 512U);
        for (const DueDelivery &delivery : due)
            ++told[delivery.hook.name().toULongLong()];
        bench.end(due, received(), 0);
    }
    QCOMPARE(std::ranges::count(told, 1), count);
    QCOMPARE(bench.pending(), 0);
}

void TestNotificationQueue::agreesWithANaiveModel_data()
{
    QTest::addColumn<quint32>("seed");
    for (const quint32 seed : {1U, 2U, 3U, 4U, 5U})
        QTest::addRow("seed %u", seed) << seed;
}

void TestNotificationQueue::agreesWithANaiveModel()
{
    QFETCH(quint32, seed);
    Model model(seed);
    for (int i = 0; i < 9000; ++i) {
        const QByteArray wrong = model.step();
        QVERIFY2(wrong.isEmpty(), "In step " + QByteArray::number(i) + ": " + wrong);
    }
    // It arrived at its receiver.
    QVERIFY(model.receipts > 100);
    QVERIFY(model.givenUp > 10);
    QVERIFY(model.revived > 10);
    QVERIFY(model.overflowing > 10);
}

QTEST_APPLESS_MAIN(TestNotificationQueue)

} // namespace tst_notificationqueue

#include "tst_notificationqueue.moc"
