// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "hooks/chatnotes.h"
#include "resource/resourcepath.h"
#include "store/record.h"

#include <QByteArray>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

/// All changes of a hook's subject since its last notification, merged into one summary.
struct ChangeSummary {
    enum class Kind : quint8 { Change, Expired, Revived };
    Kind kind = Kind::Change; ///< Change also if several kinds were merged.
    /// The resources that changed (the application, or hosts of the service), and whether each existed before its first
    /// change.
    std::map<ResourcePath, bool> changes{};
    /// More resources have changed: there were more than maxChanges, or it is not known which.
    bool more = false;
    HybridTime time{}; ///< Time of the newest change; 0: unknown.
    QByteArray reason{}; ///< Of the newest change; empty if it has none.
    bool isEmergency = false; ///< One of the changes has gone around a policy.
    ChatNotes chat{}; ///< Only for a chat web-hook.

    static constexpr size_t maxChanges = 64;

    /// Merges another summary into this one. Their order matters only for `chat`: if there are too many paths, the
    /// first ones in path order are kept.
    void merge(const ChangeSummary &other);
    bool operator==(const ChangeSummary &) const = default;
};

/// A notification to send now.
struct DueDelivery {
    ResourcePath hook;
    ChangeSummary summary;
    int failures = 0; ///< Number of consecutive failed attempts before this one.
    /// Identifies the attempt in ended(), even if the hook was deleted and registered again in the meantime.
    quint64 attempt = 0;
    quint64 id = 0; ///< Random. A repeated attempt keeps the id if nothing has changed since the previous attempt.
    bool isRepeated = false; ///< The id was kept.
    MonotonicMs pendingMs = 0; ///< How long the hook has been waiting for the oldest of the changes.
};

/// The result of a delivery.
struct DeliveryOutcome {
    bool received = false; ///< Also if a message to a chat has only probably arrived.
    QByteArray status{}; ///< "200", or the reason for the failure in one word, such as "timeout".
    qint64 endedAtMs = 0; ///< Wall clock, since 1970.
    MonotonicMs retryAfterMs = 0; ///< The receiver asks for this wait before the next attempt.
    MonotonicMs pauseMs = 0; ///< After a success, the next notification waits for this time.
    bool isGone = false; ///< The chat forbids further use of its address.
};

/// Names the queue that all hooks with the same address of a chat share.
struct ChatPace {
    QByteArray address{}; ///< Empty: the hook does not send to a chat.
    MonotonicMs pauseMs = 0; ///< From the end of an attempt to the next one.
};

/// The delivery state of a hook.
struct HookState {
    std::optional<qint64> lastDeliveryMs{}; ///< When the last attempt ended: wall clock, since 1970.
    QByteArray lastStatus{}; ///< DeliveryOutcome::status of that attempt.
    int failures = 0; ///< Number of consecutive failed attempts.
    std::optional<MonotonicMs> nextTry{}; ///< May be in the past, if other deliveries come first.
    bool isInFlight = false;
    bool isFailing = false; ///< Deliveries have stopped until the subject changes again or a test succeeds.

    bool operator==(const HookState &) const = default;
};

/// Decides which hook is notified of what, and when. At most one delivery per hook is in flight; changes that happen
/// meanwhile are merged into the next one. A failed delivery is repeated for a day with exponential back-off and
/// jitter, and new changes do not make it earlier. The receiver can ask for a longer wait, up to maxRetryDelay. After
/// that day the hook is failing. The next change or successful test starts a new series of attempts. Each change is
/// followed by at least one attempt.
///
/// Each subscription of a PrefixHook counts as a hook of its own.
///
/// Deliveries are fair: receivers take turns, and so do the hooks of one receiver. A slow receiver only uses its own
/// share of the deliveries in flight. Retries may use at most half of each share and half of the total, but at least
/// one delivery.
///
/// Hooks with the same address of a chat also take turns among themselves: one delivery is in flight, and a pause
/// follows it. A wait that the chat asks for holds all of them. If the address is gone, they fail without an attempt
/// until a test succeeds.
///
/// Threads: one. No I/O; time and randomness are arguments.
///
/// Invariants:
///  1. A hook with undelivered changes is either ready, in flight, waiting for its next attempt, or failing.
///  2. Changes are dropped only when the receiver has accepted them, or when the hook is removed.
///  3. Memory: one state for each hook that was ever notified, with at most ChangeSummary::maxChanges paths.
///     While all summaries together exceed Settings::maxSummaryBytes, those that grow keep only one path or note.
class NotificationQueue
{
public:
    struct Settings {
        MonotonicMs firstRetryDelay = 1000; ///< Doubles with every failure; each delay is randomized by ±20 %.
        MonotonicMs maxRetryDelay = 300'000;
        MonotonicMs giveUpAfter = 24 * 3'600'000; ///< Counted from the oldest undelivered change.
        int maxInFlight = 512;
        int maxPerReceiver = 12; ///< Part of maxInFlight.
        qint64 maxSummaryBytes = 64 << 20;
        qint64 maxComparisonBytes = 256 << 20; ///< For finding the keys that a message to a chat names
    };
    using RandomBits = std::function<quint64()>;

    NotificationQueue(Settings settings, RandomBits random);
    ~NotificationQueue();

    /// Adds a change of a hook's subject. receiver: "http://host:port", which several hooks may share. If it has
    /// changed, failures of the previous receiver do not count.
    void changed(const ResourcePath &hook, const QByteArray &receiver, const ChangeSummary &summary, MonotonicMs now,
                 const ChatPace &pace = {});
    /// Takes over a hook from another leader that could not deliver its notification. It is tried at once unless that
    /// leader had given up. pendingMs: how long the changes have been pending. The hook must not have other undelivered
    /// changes.
    void resume(const ResourcePath &hook, const QByteArray &receiver, const ChangeSummary &summary,
                MonotonicMs pendingMs, bool isGivenUp, MonotonicMs now, const ChatPace &pace = {});
    /// Removes a hook. A delivery in flight continues, but its outcome is ignored.
    void remove(const ResourcePath &hook);
    /// Removes all hooks, because another node leads. Deliveries in flight continue, but their outcomes are ignored.
    void clear();

    /// Returns the next delivery and counts it as in flight. Returns nothing if none is due or too many are in flight.
    [[nodiscard]] std::optional<DueDelivery> next(MonotonicMs now);
    /// Ends a delivery. Call it for each delivery that next() returned, even after remove() and clear(): until then it
    /// counts as in flight.
    void ended(quint64 attempt, const DeliveryOutcome &outcome, MonotonicMs now);
    /// Records the outcome of a test delivery as the hook's last one. If it has succeeded, the hook is notified of
    /// undelivered changes at once, even if deliveries had stopped.
    void recordTest(const ResourcePath &hook, const DeliveryOutcome &outcome, MonotonicMs now,
                    const QByteArray &chatAddress = {});

    /// Returns the hooks that are due but wait for others, without those whose last attempt failed or whose chat is
    /// busy.
    [[nodiscard]] std::vector<ResourcePath> ready() const;
    /// Returns when the next hook is due for a retry or the next pause ends, or nothing if there is neither.
    [[nodiscard]] std::optional<MonotonicMs> nextTime() const;

    /// Returns the state of a hook, or nothing if it was never notified.
    [[nodiscard]] std::optional<HookState> state(const ResourcePath &hook) const;
    /// Returns the subscriptions of a web-hook that have a state. After a test, its own path is one of them.
    [[nodiscard]] std::vector<ResourcePath> subscriptionsOf(const ResourcePath &hook) const;
    /// Returns the state of all these together. It shows a failure if one of them has failed.
    [[nodiscard]] std::optional<HookState> combinedState(const ResourcePath &hook) const;

    struct Depth {
        /// Hooks that wait for a delivery, without those in flight and failing ones.
        qsizetype waiting = 0;
        qsizetype inFlight = 0; ///< Hooks, without deliveries of removed hooks.
        qsizetype failing = 0;
        /// How long the oldest undelivered change has been pending, in ms. Failing hooks do not count.
        MonotonicMs oldest = 0;
    };
    [[nodiscard]] Depth depth(MonotonicMs now) const;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace nesoi
