// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/checkpoint.h"
#include "hooks/notificationqueue.h"
#include "hooks/subscription.h"
#include "resource/hookregistration.h"
#include "store/store.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace nesoi
{

/// A notification to send now.
struct HookDelivery : DueDelivery {
    RecordPointer record{}; ///< The web-hook's record.
    quint64 revision = 0; ///< Checkpoints::revisionOf() when the delivery began.
};

/// A subscription, with the record of its web-hook and the parsed text of that.
struct ParsedHook {
    ParsedHook(const Record &stored, ResourcePath subscription)
        : record(stored)
        , registration(parseHook(stored.body()))
        , path(std::move(subscription))
    {
    }
    explicit ParsedHook(const Record &ordinary)
        : ParsedHook(ordinary, ordinary.path())
    {
    }

    [[nodiscard]] ResourcePath subject() const { return subjectOfSubscription(path); }

    const Record &record;
    const HookRegistration registration;
    const ResourcePath path; ///< Of the subscription.
};

/// Decides which web-hooks to notify of which changes, and what the next leader must know about that.
///
/// A running leader adds each change to the NotificationQueue. Before it sends a notification, it records the state of
/// the subject in the web-hook's Checkpoint, on disk. A new leader compares these states with the current ones. So each
/// change is followed by a notification, whichever nodes fail. A notification may be sent twice.
///
/// A PrefixHook has no checkpoint for an application that has not changed since the web-hook was created. So a new
/// leader compares the times of these two instead.
///
/// Threads: one. No I/O; time and randomness are arguments. clusterUs: the cluster's time in microseconds since 1970.
class Notifier
{
public:
    /// Returns the dead hosts of a service. Those of other services are ignored.
    using DeadHosts = std::function<std::vector<RecordPointer>(const ResourcePath &service)>;

    /// author: Checkpoint::leader of this process.
    Notifier(NodeId author, const Store &store, DeadHosts deadHosts, NotificationQueue::Settings settings,
             NotificationQueue::RandomBits random);

    // ---- Checkpoints

    /// Processes a checkpoint of the data file or of another member. If another leader has notified a web-hook, this
    /// one notifies it again after settlingMs, unless their data is equal by then or this node no longer leads.
    void receive(const Checkpoint &checkpoint, MonotonicMs now);
    /// Removes the checkpoints of web-hooks whose tombstones were dropped, and what a PrefixHook knows of such
    /// applications.
    void forgetDeleted();
    [[nodiscard]] const Checkpoints &checkpoints() const { return m_checkpoints; }

    // ---- Leading

    /// Time until leaders know of each other after a partition, and have compared their data.
    static constexpr MonotonicMs settlingMs = 2000;

    /// Starts leading. Commits that are not passed to committed() afterwards must already be visible in the Store.
    void becomeLeader(MonotonicMs now);
    void stepDown();
    [[nodiscard]] bool isLeading() const { return m_isLeading; }

    /// Processes a commit, in the order in which commits became visible. A node that does not lead only needs the
    /// commits that change web-hooks.
    void committed(const Commit &commit, MonotonicMs now);

    /// Returns the next notification to send, if its checkpoint is on disk. Call ended() for each of them.
    [[nodiscard]] std::optional<HookDelivery> next(MonotonicMs now, qint64 clusterUs);
    /// Returns whether notifications wait until their checkpoints are on disk.
    [[nodiscard]] bool waitsForDisk() const { return !m_waiting.empty(); }
    /// Records the checkpoints of all notifications that are due next, so that one write is enough for them.
    void recordDue(qint64 clusterUs);
    /// The checkpoints up to this revision are on disk.
    void kept(quint64 revision) { m_keptRevision = std::max(m_keptRevision, revision); }
    /// The disk has refused checkpoints. The notifications that wait for them are repeated later.
    void notKept(MonotonicMs now, qint64 clusterUs);
    void ended(const HookDelivery &delivery, const DeliveryOutcome &outcome, MonotonicMs now, qint64 clusterUs);

    [[nodiscard]] NotificationQueue &queue() { return m_queue; }
    [[nodiscard]] const NotificationQueue &queue() const { return m_queue; }

private:
    void changed(const Change &change, bool isRevived, MonotonicMs now);
    void hookChanged(const Change &change, MonotonicMs now);
    void prefixHookChanged(const Change &change, MonotonicMs now);
    void takeOverPrefixHooks(MonotonicMs now);
    void takeOver(const ParsedHook &hook, MonotonicMs now);
    void dropDeliveries(const ResourcePath &hook, MonotonicMs now);
    [[nodiscard]] std::vector<RecordPointer> hooksOfSubject(const ResourcePath &subject) const;
    [[nodiscard]] std::set<ResourcePath> subscriptionsToCheck(const Record &prefixHook,
                                                              const ApplicationsByChange &covered) const;
    [[nodiscard]] RecordPointer findHook(const ResourcePath &subscription) const;
    [[nodiscard]] bool isDue(const ParsedHook &hook) const;
    [[nodiscard]] bool canWaitForCommits(const ParsedHook &hook) const;
    [[nodiscard]] bool wantsRefreshesOf(const Record &host) const;
    void expired(const Record &host, MonotonicMs now);
    void notifyIfDue(const ParsedHook &hook, MonotonicMs now);
    void notify(const ParsedHook &hook, const ChangeSummary &summary, MonotonicMs now);
    void checkSettled(MonotonicMs now);
    [[nodiscard]] std::vector<RecordPointer> deadHostsFor(const ResourcePath &subject) const;
    [[nodiscard]] quint64 stateOf(const ParsedHook &hook) const;
    [[nodiscard]] ChangeSummary unknownChangeFor(const ParsedHook &hook) const;
    void note(Checkpoint checkpoint, qint64 clusterUs);
    void recordAttempt(const ParsedHook &hook, quint64 state, MonotonicMs pendingMs, qint64 clusterUs);

    const NodeId m_author;
    const Store &m_store;
    const DeadHosts m_deadHosts;
    const qint64 m_maxComparisonBytes;
    NotificationQueue m_queue;
    Checkpoints m_checkpoints;
    struct Sent {
        quint64 state = 0; ///< What the last new notification reported.
        quint64 revision = 0; ///< Checkpoints::revisionOf() for the last attempt.
        quint64 recorded = 0; ///< The same for the last checkpoint of recordAttempt().
    };
    std::map<ResourcePath, Sent> m_sent; ///< By subscription.
    std::set<QByteArray> m_hooksOfRefreshes; ///< While it leads: the paths of the web-hooks that want refreshes.
    /// While it leads: the paths of the PrefixHooks by their prefixes, as far as it has processed their commits.
    std::map<QByteArray, std::set<ResourcePath>, std::less<>> m_prefixHooks;
    std::vector<HookDelivery> m_waiting; ///< For the disk.
    quint64 m_keptRevision = 0; ///< See kept().
    bool m_isLeading = false;
    std::deque<std::pair<MonotonicMs, ResourcePath>> m_settling; ///< Web-hooks of receive(), by the time of the check.
};

} // namespace nesoi
