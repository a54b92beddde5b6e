// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/notificationqueue.h"

#include "hooks/subscription.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

struct Chat;
struct Receiver;

/// The phase of a hook. In all phases except Idle it has undelivered changes.
enum class Phase : quint8 { Idle, Ready, InFlight, Waiting, Failing };

struct Hook {
    const ResourcePath *path = nullptr; ///< Its key in `hooks`.
    Receiver *receiver = nullptr; ///< Null if only tests were sent to it.
    Chat *chat = nullptr; ///< Null unless it sends to a chat.
    std::unique_ptr<ChangeSummary> summary{}; ///< Undelivered changes, without those in flight.
    std::unique_ptr<ChangeSummary> sent{}; ///< Changes in flight.
    qint64 summaryBytes = 0; ///< Of these two.
    MonotonicMs since = 0; ///< Time of the oldest undelivered change; unused while it is idle.
    MonotonicMs summarySince = 0; ///< Time of the oldest change in `summary`.
    MonotonicMs nextTry = 0; ///< While it is ready or waiting. Otherwise: the earliest next attempt.
    quint64 turn = 0; ///< Its place in the order of ready hooks.
    quint64 attempt = 0; ///< While it is in flight.
    std::optional<quint64> id{}; ///< Id of the last notification, unless something has changed since then.
    std::optional<qint64> lastDeliveryMs{};
    QByteArray lastStatus{};
    int failures = 0;
    Phase phase = Phase::Idle;
};

struct EarlierTurn {
    template <typename T>
    bool operator()(const T *one, const T *other) const
    {
        return one->turn < other->turn;
    }
};

struct EarlierTry {
    bool operator()(const Hook *one, const Hook *other) const
    {
        return std::tie(one->nextTry, *one->path) < std::tie(other->nextTry, *other->path);
    }
};

/// Orders hooks by the age of their changes. Failing hooks come last.
struct PendingLonger {
    bool operator()(const Hook *one, const Hook *other) const
    {
        return std::tuple(one->phase == Phase::Failing, one->since, one)
            < std::tuple(other->phase == Phase::Failing, other->since, other);
    }
};

/// Ready hooks of one receiver: either those whose last attempt failed or the others.
struct Lane {
    std::set<Hook *, EarlierTurn> ready{};
    bool isInRound = false; ///< A hook is ready, and the receiver has capacity for it.
};

struct Receiver {
    QByteArray name;
    qsizetype users = 0; ///< Number of hooks and deliveries in flight that refer to it.
    int inFlight = 0;
    int retriesInFlight = 0; ///< Part of inFlight.
    quint64 turn = 0; ///< Its place in both rounds.
    Lane fresh{};
    Lane retries{};
};

/// Receivers with a hook that may be notified, as far as the receiver's limits allow.
using Round = std::set<Receiver *, EarlierTurn>;

/// The queue of one address of a chat. It lets one hook at a time into the lanes of the receiver.
struct Chat {
    ChatPace pace;
    qsizetype users = 0; ///< Number of hooks, deliveries in flight and pauses that refer to it.
    std::set<Hook *, EarlierTurn> ready{};
    Hook *admitted = nullptr; ///< The first ready hook, unless the chat is busy or paused.
    bool isBusy = false; ///< A delivery is in flight.
    std::optional<MonotonicMs> pausedUntil{};
    std::optional<DeliveryOutcome> gone{}; ///< The outcome that forbids further deliveries.
};

struct Attempt {
    Hook *hook = nullptr; ///< Null if the hook was removed.
    Receiver *receiver = nullptr; ///< The hook may have a different one by now.
    Chat *chat = nullptr;
    bool isRetry = false;
};

/// Returns about how much memory the details of a summary need. It may be null.
qint64 bytesOfDetails(const ChangeSummary *summary)
{
    constexpr qint64 bytesOfName = 200;
    if (!summary)
        return 0;
    qint64 bytes = std::ssize(summary->changes) * bytesOfName;
    for (const ChatNote &note : summary->chat.notes) {
        bytes += 2 * qint64(sizeof note) + note.reason.size();
        bytes += std::ssize(note.names) * (bytesOfName + (note.names.empty() ? 0 : note.names.begin()->size()));
    }
    return bytes;
}

int halfOf(int share)
{
    return std::max(1, share / 2);
}

} // namespace

void ChangeSummary::merge(const ChangeSummary &other)
{
    const bool isNothing = changes.empty() && !more;
    kind = isNothing || kind == other.kind ? other.kind : Kind::Change;
    const bool isOlder = other.time < time;
    for (const auto &[path, wasThere] : other.changes) {
        if (isOlder)
            changes.insert_or_assign(path, wasThere);
        else
            changes.try_emplace(path, wasThere);
    }
    more = more || other.more || changes.size() > maxChanges;
    while (changes.size() > maxChanges)
        changes.erase(std::prev(changes.end()));
    if (other.time > time || (other.time == time && other.reason > reason))
        reason = other.reason;
    time = std::max(time, other.time);
    isEmergency = isEmergency || other.isEmergency;
    chat.add(other.chat);
}

/// Hooks, receivers, chats and attempts are elements of std::map, so their addresses are stable.
///
/// Invariants:
///  1. A hook is in the index of its phase: `ready` of its chat or of a lane of its receiver, `waiting` or `attempts`.
///     Unless it is idle, it is also in `pending`. enter() and leave() ensure this. The sort keys of an index change
///     only between these calls.
///  2. A receiver is in a round if and only if its lane says so. updateRounds() ensures this. Call it after each change
///     of what is ready or in flight.
///  3. Of the ready hooks of a chat, only the admitted one is in a lane. Call admitNext() after each change of a chat.
struct NotificationQueue::Private {
    Settings settings;
    RandomBits random;
    std::map<ResourcePath, Hook> hooks{};
    std::map<QByteArray, Receiver> receivers{};
    std::map<QByteArray, Chat> chats{};
    std::set<std::pair<MonotonicMs, QByteArray>> pauses{}; ///< Their ends, and the addresses of their chats.
    std::map<quint64, Attempt> attempts{};
    int retriesInFlight = 0;
    Round fresh{};
    Round retries{};
    std::set<Hook *, EarlierTry> waiting{};
    std::set<Hook *, PendingLonger> pending{};
    qsizetype hooksInFlight = 0;
    qsizetype hooksFailing = 0;
    qint64 summaryBytes = 0; ///< Of all hooks.
    quint64 lastTurn = 0;
    quint64 lastAttempt = 0;

    Hook &hookAt(const ResourcePath &path);
    Hook &addChange(const ResourcePath &path, const QByteArray &receiver, const ChatPace &pace,
                    const ChangeSummary &summary, MonotonicMs now);
    void countSummaries(Hook &hook);
    void limitSummary(Hook &hook);
    void moveTo(Hook &hook, const QByteArray &name, const ChatPace &pace, MonotonicMs now);
    void release(Receiver &receiver);

    void release(Chat *chat);
    void admitNext(Chat &chat);
    void pauseAfter(Chat &chat, const DeliveryOutcome &outcome, MonotonicMs now);
    void close(Chat &chat, const DeliveryOutcome &outcome);
    void reopen(Chat &chat, MonotonicMs now);

    void enter(Hook &hook, Phase phase);
    void leave(Hook &hook);
    void setInLane(Hook &hook, bool isInLane);
    void makeReady(Hook &hook, MonotonicMs now);
    [[nodiscard]] DueDelivery begin(Hook &hook, MonotonicMs now);

    void updateRounds(Receiver &receiver);
    void updateRounds(Receiver &receiver, Lane &lane, Round &round, bool hasRoom) const;
    void moveToEnd(Receiver &receiver);
    [[nodiscard]] Hook *nextHook() const;

    void endWaits(MonotonicMs now);
    void succeeded(Hook &hook, MonotonicMs pause, MonotonicMs now);
    void schedule(Hook &hook, MonotonicMs now);
    void failed(Hook &hook, bool isOfFormerReceiver, MonotonicMs retryAfter, MonotonicMs now);
    [[nodiscard]] MonotonicMs backOff(int failures) const;
};

// ---- Hooks and receivers

Hook &NotificationQueue::Private::hookAt(const ResourcePath &path)
{
    const auto [found, isNew] = hooks.try_emplace(path);
    if (isNew)
        found->second.path = &found->first;
    return found->second;
}

/// Adds a change to a hook. The caller must then update the hook's phase.
Hook &NotificationQueue::Private::addChange(const ResourcePath &path, const QByteArray &receiver, const ChatPace &pace,
                                            const ChangeSummary &summary, MonotonicMs now)
{
    Hook &hook = hookAt(path);
    moveTo(hook, receiver, pace, now);
    if (!hook.summary) {
        hook.summary = std::make_unique<ChangeSummary>();
        hook.summarySince = now;
    }
    hook.summary->merge(summary);
    limitSummary(hook);
    if (hook.phase != Phase::InFlight)
        hook.id.reset();
    return hook;
}

/// Call this after a summary of the hook has changed.
void NotificationQueue::Private::countSummaries(Hook &hook)
{
    summaryBytes -= hook.summaryBytes;
    hook.summaryBytes = bytesOfDetails(hook.summary.get()) + bytesOfDetails(hook.sent.get());
    summaryBytes += hook.summaryBytes;
}

/// Removes details from the undelivered changes of a hook if all summaries together are too large.
void NotificationQueue::Private::limitSummary(Hook &hook)
{
    ChangeSummary &summary = *hook.summary;
    countSummaries(hook);
    if (summaryBytes <= settings.maxSummaryBytes)
        return;
    std::ranges::for_each(summary.chat.notes, &ChatNote::cutNames);
    countSummaries(hook);
    if (summaryBytes <= settings.maxSummaryBytes)
        return;
    summary.chat.keepOne();
    if (summary.changes.size() > 1) {
        summary.changes.erase(std::next(summary.changes.begin()), summary.changes.end());
        summary.more = true;
    }
    countSummaries(hook);
}

void NotificationQueue::Private::moveTo(Hook &hook, const QByteArray &name, const ChatPace &pace, MonotonicMs now)
{
    Receiver *former = hook.receiver;
    Chat *chat = pace.address.isEmpty() ? nullptr : &chats.try_emplace(pace.address, Chat{pace}).first->second;
    if (former && former->name == name && hook.chat == chat)
        return;
    Receiver &receiver = receivers.try_emplace(name, Receiver{name}).first->second;
    const Phase phase = hook.phase;
    leave(hook);
    hook.receiver = &receiver;
    ++receiver.users;
    if (chat)
        ++chat->users;
    release(std::exchange(hook.chat, chat));
    hook.failures = 0;
    hook.nextTry = std::min(hook.nextTry, now);
    enter(hook, phase == Phase::Waiting ? Phase::Ready : phase);
    if (former)
        release(*former);
}

void NotificationQueue::Private::release(Receiver &receiver)
{
    if (--receiver.users == 0)
        receivers.erase(receivers.find(receiver.name));
}

// ---- Chats

void NotificationQueue::Private::release(Chat *chat)
{
    if (chat && --chat->users == 0)
        chats.erase(chats.find(chat->pace.address));
}

void NotificationQueue::Private::admitNext(Chat &chat)
{
    Hook *next = chat.isBusy || chat.pausedUntil || chat.ready.empty() ? nullptr : *chat.ready.begin();
    if (next == chat.admitted)
        return;
    if (Hook *former = std::exchange(chat.admitted, next))
        setInLane(*former, false);
    if (next)
        setInLane(*next, true);
}

/// Begins the pause that follows an attempt. Only a success shortens a pause that has begun.
void NotificationQueue::Private::pauseAfter(Chat &chat, const DeliveryOutcome &outcome, MonotonicMs now)
{
    MonotonicMs end = now + std::max(chat.pace.pauseMs, std::min(outcome.retryAfterMs, settings.maxRetryDelay));
    if (chat.pausedUntil)
        pauses.erase({*chat.pausedUntil, chat.pace.address});
    else
        ++chat.users;
    if (!outcome.received)
        end = std::max(end, chat.pausedUntil.value_or(end));
    chat.pausedUntil = end;
    pauses.emplace(end, chat.pace.address);
    admitNext(chat);
}

void NotificationQueue::Private::close(Chat &chat, const DeliveryOutcome &outcome)
{
    chat.gone = outcome;
    while (!chat.ready.empty()) {
        Hook &hook = **chat.ready.begin();
        leave(hook);
        enter(hook, Phase::Failing);
    }
}

void NotificationQueue::Private::reopen(Chat &chat, MonotonicMs now)
{
    chat.gone.reset();
    for (auto &[path, hook] : hooks) {
        if (hook.chat == &chat && hook.phase == Phase::Failing) {
            leave(hook);
            hook.since = now;
            makeReady(hook, now);
        }
    }
}

// ---- A hook's phases

void NotificationQueue::Private::enter(Hook &hook, Phase phase)
{
    if (hook.chat && hook.chat->gone && phase != Phase::Idle && phase != Phase::InFlight) {
        phase = Phase::Failing;
        hook.failures = std::max(hook.failures, 1);
        hook.lastDeliveryMs = hook.chat->gone->endedAtMs;
        hook.lastStatus = hook.chat->gone->status;
    }
    hook.phase = phase;
    if (phase != Phase::Idle)
        pending.insert(&hook);
    switch (phase) {
    case Phase::Idle:
        break;
    case Phase::Ready:
        hook.turn = ++lastTurn;
        if (hook.chat) {
            hook.chat->ready.insert(&hook);
            admitNext(*hook.chat);
        } else {
            setInLane(hook, true);
        }
        break;
    case Phase::InFlight:
        ++hooksInFlight;
        break;
    case Phase::Waiting:
        waiting.insert(&hook);
        break;
    case Phase::Failing:
        ++hooksFailing;
        break;
    }
}

void NotificationQueue::Private::leave(Hook &hook)
{
    if (hook.phase != Phase::Idle)
        pending.erase(&hook);
    switch (hook.phase) {
    case Phase::Idle:
        break;
    case Phase::Ready:
        if (hook.chat) {
            hook.chat->ready.erase(&hook);
            admitNext(*hook.chat);
        } else {
            setInLane(hook, false);
        }
        break;
    case Phase::InFlight:
        --hooksInFlight;
        break;
    case Phase::Waiting:
        waiting.erase(&hook);
        break;
    case Phase::Failing:
        --hooksFailing;
        break;
    }
}

void NotificationQueue::Private::setInLane(Hook &hook, bool isInLane)
{
    Lane &lane = hook.failures > 0 ? hook.receiver->retries : hook.receiver->fresh;
    if (isInLane)
        lane.ready.insert(&hook);
    else
        lane.ready.erase(&hook);
    updateRounds(*hook.receiver);
}

void NotificationQueue::Private::makeReady(Hook &hook, MonotonicMs now)
{
    hook.nextTry = now;
    enter(hook, Phase::Ready);
}

/// Begins a delivery for a ready hook.
DueDelivery NotificationQueue::Private::begin(Hook &hook, MonotonicMs now)
{
    Receiver &receiver = *hook.receiver;
    const bool isRetry = hook.failures > 0;
    moveToEnd(receiver);
    if (hook.chat) {
        hook.chat->isBusy = true;
        ++hook.chat->users;
    }
    leave(hook);
    hook.sent = std::move(hook.summary);
    hook.attempt = ++lastAttempt;
    enter(hook, Phase::InFlight);
    attempts.emplace(hook.attempt, Attempt{&hook, &receiver, hook.chat, isRetry});
    ++receiver.users;
    ++receiver.inFlight;
    if (isRetry) {
        ++receiver.retriesInFlight;
        ++retriesInFlight;
    }
    updateRounds(receiver);
    const bool isRepeated = hook.id.has_value();
    if (!isRepeated)
        hook.id = random();
    return {*hook.path, *hook.sent, hook.failures, hook.attempt, *hook.id, isRepeated, now - hook.since};
}

// ---- Whose turn it is

void NotificationQueue::Private::updateRounds(Receiver &receiver)
{
    const bool hasRoom = receiver.inFlight < settings.maxPerReceiver;
    const bool hasRoomToRetry = hasRoom && receiver.retriesInFlight < halfOf(settings.maxPerReceiver);
    const bool wasInRound = receiver.fresh.isInRound || receiver.retries.isInRound;
    if (!wasInRound)
        receiver.turn = ++lastTurn;
    updateRounds(receiver, receiver.fresh, fresh, hasRoom);
    updateRounds(receiver, receiver.retries, retries, hasRoomToRetry);
}

void NotificationQueue::Private::updateRounds(Receiver &receiver, Lane &lane, Round &round, bool hasRoom) const
{
    const bool belongs = hasRoom && !lane.ready.empty();
    if (belongs == lane.isInRound)
        return;
    if (belongs)
        round.insert(&receiver);
    else
        round.erase(&receiver);
    lane.isInRound = belongs;
}

void NotificationQueue::Private::moveToEnd(Receiver &receiver)
{
    const size_t wasFresh = fresh.erase(&receiver);
    const size_t wasRetry = retries.erase(&receiver);
    receiver.turn = ++lastTurn;
    if (wasFresh > 0)
        fresh.insert(&receiver);
    if (wasRetry > 0)
        retries.insert(&receiver);
}

/// Returns the hook to notify next, or null if there is none.
Hook *NotificationQueue::Private::nextHook() const
{
    if (std::ssize(attempts) >= settings.maxInFlight)
        return nullptr;
    const bool mayRetry = retriesInFlight < halfOf(settings.maxInFlight);
    const Receiver *first = fresh.empty() ? nullptr : *fresh.begin();
    const Receiver *firstToRetry = retries.empty() || !mayRetry ? nullptr : *retries.begin();
    if (!first && !firstToRetry)
        return nullptr;
    if (!firstToRetry || (first && first->turn < firstToRetry->turn))
        return *first->fresh.ready.begin();
    if (!first || firstToRetry->turn < first->turn)
        return *firstToRetry->retries.ready.begin();
    return std::min(*first->fresh.ready.begin(), *first->retries.ready.begin(), EarlierTurn{});
}

// ---- Trying again

/// Makes waiting hooks ready when their time has come, even if there is no capacity for them: nextTime() must not
/// return a time in the past.
void NotificationQueue::Private::endWaits(MonotonicMs now)
{
    while (!pauses.empty() && pauses.begin()->first <= now) {
        Chat &chat = chats.at(pauses.begin()->second);
        pauses.erase(pauses.begin());
        chat.pausedUntil.reset();
        admitNext(chat);
        release(&chat);
    }
    while (!waiting.empty() && (*waiting.begin())->nextTry <= now) {
        Hook &hook = **waiting.begin();
        leave(hook);
        enter(hook, Phase::Ready);
    }
}

void NotificationQueue::Private::succeeded(Hook &hook, MonotonicMs pause, MonotonicMs now)
{
    leave(hook);
    hook.sent.reset();
    countSummaries(hook);
    hook.id.reset();
    hook.failures = 0;
    hook.since = hook.summarySince;
    hook.nextTry = now + pause;
    if (hook.summary)
        schedule(hook, now);
    else
        enter(hook, Phase::Idle);
}

/// Makes a hook ready, unless it must wait for its earliest next attempt.
void NotificationQueue::Private::schedule(Hook &hook, MonotonicMs now)
{
    if (hook.nextTry > now)
        enter(hook, Phase::Waiting);
    else
        makeReady(hook, now);
}

void NotificationQueue::Private::failed(Hook &hook, bool isOfFormerReceiver, MonotonicMs retryAfter, MonotonicMs now)
{
    leave(hook);
    const bool hasChanged = hook.summary != nullptr; // During the attempt.
    if (hasChanged) {
        hook.sent->merge(*hook.summary);
        hook.id.reset();
    }
    hook.summary = std::move(hook.sent);
    if (hasChanged) // Otherwise the next attempt has the same id, so it must have the same body.
        limitSummary(hook);
    if (isOfFormerReceiver) {
        makeReady(hook, now);
        return;
    }
    ++hook.failures;
    hook.nextTry = now + std::min(retryAfter, settings.maxRetryDelay);
    const bool isGivenUp = now - hook.since >= settings.giveUpAfter;
    if (isGivenUp && !hasChanged) {
        enter(hook, Phase::Failing);
        return;
    }
    if (isGivenUp)
        hook.since = hook.summarySince;
    if (!hook.chat || retryAfter == 0) // Otherwise the chat has said when it takes messages again.
        hook.nextTry = std::max(hook.nextTry, now + backOff(hook.failures));
    enter(hook, Phase::Waiting);
}

MonotonicMs NotificationQueue::Private::backOff(int failures) const
{
    MonotonicMs delay = settings.firstRetryDelay;
    for (int i = 1; i < failures && delay < settings.maxRetryDelay; ++i)
        delay *= 2;
    delay = std::min(delay, settings.maxRetryDelay);
    const auto spread = static_cast<quint64>(delay * 2 / 5);
    return delay - delay / 5 + static_cast<MonotonicMs>(random() % (spread + 1));
}

// ---- NotificationQueue

NotificationQueue::NotificationQueue(Settings settings, RandomBits random)
    : d(std::make_unique<Private>(Private{settings, std::move(random)}))
{
}

NotificationQueue::~NotificationQueue() = default;

void NotificationQueue::changed(const ResourcePath &hook, const QByteArray &receiver, const ChangeSummary &summary,
                                MonotonicMs now, const ChatPace &pace)
{
    Hook &changed = d->addChange(hook, receiver, pace, summary, now);
    if (changed.phase != Phase::Idle && changed.phase != Phase::Failing)
        return;
    d->leave(changed);
    changed.since = now;
    d->schedule(changed, now);
}

void NotificationQueue::resume(const ResourcePath &hook, const QByteArray &receiver, const ChangeSummary &summary,
                               MonotonicMs pendingMs, bool isGivenUp, MonotonicMs now, const ChatPace &pace)
{
    Hook &resumed = d->addChange(hook, receiver, pace, summary, now);
    d->leave(resumed);
    resumed.since = now - std::clamp<MonotonicMs>(pendingMs, 0, d->settings.giveUpAfter);
    if (isGivenUp)
        d->enter(resumed, Phase::Failing);
    else
        d->makeReady(resumed, now);
}

void NotificationQueue::remove(const ResourcePath &hook)
{
    const auto found = d->hooks.find(hook);
    if (found == d->hooks.end())
        return;
    Hook &removed = found->second;
    if (removed.phase == Phase::InFlight)
        d->attempts.at(removed.attempt).hook = nullptr;
    d->leave(removed);
    if (removed.receiver)
        d->release(*removed.receiver);
    d->release(removed.chat);
    d->summaryBytes -= removed.summaryBytes;
    d->hooks.erase(found);
}

void NotificationQueue::clear()
{
    while (!d->hooks.empty())
        remove(d->hooks.begin()->first);
}

std::optional<DueDelivery> NotificationQueue::next(MonotonicMs now)
{
    d->endWaits(now);
    Hook *hook = d->nextHook();
    if (!hook)
        return std::nullopt;
    return d->begin(*hook, now);
}

void NotificationQueue::ended(quint64 attempt, const DeliveryOutcome &outcome, MonotonicMs now)
{
    const auto found = d->attempts.find(attempt);
    if (found == d->attempts.end())
        return;
    const auto [hook, receiver, chat, isRetry] = found->second;
    d->attempts.erase(found);
    --receiver->inFlight;
    if (isRetry) {
        --receiver->retriesInFlight;
        --d->retriesInFlight;
    }
    d->updateRounds(*receiver);
    if (chat) {
        chat->isBusy = false;
        d->pauseAfter(*chat, outcome, now);
        if (outcome.isGone && hook && hook->chat == chat) // Otherwise the message may have gone to a new address.
            d->close(*chat, outcome);
    }
    if (hook) {
        hook->lastDeliveryMs = outcome.endedAtMs;
        hook->lastStatus = outcome.status;
        if (outcome.received)
            d->succeeded(*hook, outcome.pauseMs, now);
        else
            d->failed(*hook, hook->receiver != receiver || hook->chat != chat, outcome.retryAfterMs, now);
    }
    d->release(*receiver);
    d->release(chat);
}

void NotificationQueue::recordTest(const ResourcePath &hook, const DeliveryOutcome &outcome, MonotonicMs now,
                                   const QByteArray &chatAddress)
{
    if (const auto chat = d->chats.find(chatAddress); chat != d->chats.end()) {
        d->pauseAfter(chat->second, outcome, now);
        if (outcome.received && chat->second.gone)
            d->reopen(chat->second, now);
    }
    d->hookAt(hook);
    for (const ResourcePath &subscription : subscriptionsOf(hook)) {
        Hook &tested = d->hookAt(subscription);
        tested.lastDeliveryMs = outcome.endedAtMs;
        tested.lastStatus = outcome.status;
        const bool isFailing = tested.phase == Phase::Failing;
        if (!outcome.received || (!isFailing && tested.phase != Phase::Waiting))
            continue;
        d->leave(tested);
        if (isFailing)
            tested.since = now;
        d->makeReady(tested, now);
    }
}

std::vector<ResourcePath> NotificationQueue::ready() const
{
    std::vector<ResourcePath> hooks;
    for (const auto &[name, receiver] : d->receivers) {
        for (const Hook *hook : receiver.fresh.ready)
            hooks.push_back(*hook->path);
    }
    return hooks;
}

std::optional<MonotonicMs> NotificationQueue::nextTime() const
{
    std::optional<MonotonicMs> time;
    if (!d->waiting.empty())
        time = (*d->waiting.begin())->nextTry;
    if (!d->pauses.empty() && (!time || d->pauses.begin()->first < *time))
        time = d->pauses.begin()->first;
    return time;
}

std::optional<HookState> NotificationQueue::state(const ResourcePath &hook) const
{
    const auto found = d->hooks.find(hook);
    if (found == d->hooks.end())
        return std::nullopt;
    const Hook &known = found->second;
    HookState state{.lastDeliveryMs = known.lastDeliveryMs, .lastStatus = known.lastStatus, .failures = known.failures};
    if (known.phase == Phase::Ready || known.phase == Phase::Waiting)
        state.nextTry = std::max(std::optional(known.nextTry), known.chat ? known.chat->pausedUntil : std::nullopt);
    state.isInFlight = known.phase == Phase::InFlight;
    state.isFailing = known.phase == Phase::Failing;
    return state;
}

std::vector<ResourcePath> NotificationQueue::subscriptionsOf(const ResourcePath &hook) const
{
    return subscriptionsIn(d->hooks, hook);
}

std::optional<HookState> NotificationQueue::combinedState(const ResourcePath &hook) const
{
    const auto rank = [](const HookState &one) { return std::tie(one.isFailing, one.failures, one.lastDeliveryMs); };
    std::optional<HookState> worst;
    std::optional<MonotonicMs> nextTry;
    for (const ResourcePath &subscription : subscriptionsOf(hook)) {
        const HookState one = state(subscription).value_or(HookState());
        if (one.nextTry && (!nextTry || one.nextTry < nextTry))
            nextTry = one.nextTry;
        if (!worst || rank(one) > rank(*worst))
            worst = one;
    }
    if (worst)
        worst->nextTry = nextTry;
    return worst;
}

NotificationQueue::Depth NotificationQueue::depth(MonotonicMs now) const
{
    Depth depth{.inFlight = d->hooksInFlight, .failing = d->hooksFailing};
    depth.waiting = std::ssize(d->pending) - depth.inFlight - depth.failing;
    if (depth.waiting + depth.inFlight > 0) // Those come before the failing ones.
        depth.oldest = now - (*d->pending.begin())->since;
    return depth;
}

} // namespace nesoi
