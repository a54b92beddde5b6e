// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/notifier.h"

#include "hooks/notification.h"
#include "resource/hookregistration.h"
#include "store/expiryindex.h"
#include "store/recordfields.h"

#include <algorithm>
#include <unordered_set>
#include <utility>

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

constexpr MonotonicMs maxPendingError = 60'000; ///< By which Checkpoint::pendingMs may be too small.

bool isLive(const RecordPointer &record)
{
    return record && !record->isTombstone();
}

ChangeSummary summaryOf(const Record &record, bool wasThere, ChangeSummary::Kind kind)
{
    const bool isOfHost = record.pathKind() == Kind::Maintenance; // Programs know only hosts.
    return {.kind = kind,
            .changes = {{isOfHost ? record.path().collection() : record.path(), wasThere || isOfHost}},
            .time = record.changedAt};
}

ChangeSummary summaryOfExpiry(const Record &host)
{
    ChangeSummary summary = summaryOf(host, true, ChangeSummary::Kind::Expired);
    summary.time
        = HybridTime::fromMicroseconds(host.updatedAt().toMicroseconds() + lifetimeOf(host.body()).ttl.value_or(0));
    return summary;
}

bool isSentElsewhere(const HookRegistration &before, const HookRegistration &after)
{
    return before.endpoint != after.endpoint || before.secret != after.secret
        || before.authorization != after.authorization;
}

ChatPace paceOf(const ParsedHook &hook)
{
    const std::optional<ChatAddress> &chat = hook.registration.chat;
    // Discord takes 30 messages in a minute, and Slack 60.
    return chat ? ChatPace{chat->url, chat->service == ChatService::Discord ? 2000 : 1000} : ChatPace();
}

/// Returns whether the Store has a change of a web-hook's subject that was committed after the web-hook.
bool hasLaterChange(const Store &store, const Record &hook)
{
    const auto isLater = [&hook](const RecordPointer &record) {
        return record && record->sequence > hook.sequence && record->changedAt > hook.time; // Not a mere refresh
    };
    const ResourcePath subject = hook.path().subject();
    return subject.kind() == Kind::Service ? std::ranges::any_of(store.members(subject, {}).records, isLater)
                                           : isLater(store.findIncludingTombstone(subject));
}

/// Returns whether a message for people is pending. Then each change is added to it, so that none is unknown.
bool isCollectingNotes(const ParsedHook &hook, const NotificationQueue &queue)
{
    const auto queued = queue.state(hook.path);
    return queued && (queued->nextTry || queued->isInFlight) && hook.registration.chat;
}

} // namespace

Notifier::Notifier(NodeId author, const Store &store, DeadHosts deadHosts, NotificationQueue::Settings settings,
                   NotificationQueue::RandomBits random)
    : m_author(author)
    , m_store(store)
    , m_deadHosts(std::move(deadHosts))
    , m_maxComparisonBytes(settings.maxComparisonBytes)
    , m_queue(settings, std::move(random))
{
}

// ---- Checkpoints

void Notifier::receive(const Checkpoint &checkpoint, MonotonicMs now)
{
    if (!m_checkpoints.merge(checkpoint) || !m_isLeading)
        return;
    m_settling.emplace_back(now + settlingMs, checkpoint.hook);
    // A retry may be accepted before that time, although the receiver ignores its known id.
    const auto queued = m_queue.state(checkpoint.hook);
    if (const RecordPointer hook = findHook(checkpoint.hook); hook && queued && queued->nextTry)
        notifyIfDue(ParsedHook(*hook, checkpoint.hook), now);
}

void Notifier::forgetDeleted()
{
    for (const Checkpoint &one : m_checkpoints.since(0)) {
        const ResourcePath hook = hookOfSubscription(one.hook);
        const auto queued = m_queue.state(one.hook);
        const bool isIdle = !queued || (!queued->nextTry && !queued->isInFlight);
        const bool hasEnded = hook != one.hook && one.state == 0 && (one.isAccepted || one.isGivenUp) && isIdle
            && !m_store.findIncludingTombstone(subjectOfSubscription(one.hook));
        if (hasEnded) {
            m_queue.remove(one.hook);
            m_sent.erase(one.hook);
        }
        if (hasEnded || !m_store.findIncludingTombstone(hook))
            m_checkpoints.remove(one.hook);
    }
}

/// Stores a checkpoint with the current time and this node as the leader.
void Notifier::note(Checkpoint checkpoint, qint64 clusterUs)
{
    const Checkpoint *known = m_checkpoints.find(checkpoint.hook);
    checkpoint.time = HybridTime::fromMicroseconds(clusterUs);
    checkpoint.leader = m_author;
    if (known)
        checkpoint.succeed(*known);
    m_checkpoints.merge(checkpoint);
}

// ---- Leading

void Notifier::becomeLeader(MonotonicMs now)
{
    m_isLeading = true;
    for (const RecordPointer &record : m_store.members(ResourcePath::allHooks(), {}).records) {
        const ParsedHook hook(*record);
        if (hook.registration.refreshes)
            m_hooksOfRefreshes.insert(hook.path.text());
        takeOver(hook, now);
    }
    takeOverPrefixHooks(now);
}

/// Looks at the applications once for each prefix. For each web-hook, it then checks only those that have changed.
void Notifier::takeOverPrefixHooks(MonotonicMs now)
{
    std::map<QByteArray, std::vector<RecordPointer>> byPrefix;
    for (const RecordPointer &hook : m_store.liveRecords(Kind::PrefixHook)) {
        if (const auto prefix = hook->path().coveredPrefix())
            byPrefix[*prefix].push_back(hook);
    }
    for (const auto &[prefix, hooks] : byPrefix) {
        const ApplicationsByChange covered = findApplicationsByChange(m_store, prefix);
        for (const RecordPointer &hook : hooks) {
            m_prefixHooks[prefix].insert(hook->path());
            for (const ResourcePath &subscription : subscriptionsToCheck(*hook, covered))
                takeOver(ParsedHook(*hook, subscription), now);
        }
    }
}

/// Continues where the last leader has stopped with a subscription.
void Notifier::takeOver(const ParsedHook &hook, MonotonicMs now)
{
    const Checkpoint *last = m_checkpoints.find(hook.path);
    const bool isGivenUp = last && last->isGivenUp;
    const bool mustNotify = isDue(hook);
    if (!mustNotify && !isGivenUp)
        return;
    const MonotonicMs pendingMs = last && !last->isAccepted && !(isGivenUp && mustNotify) ? last->pendingMs : 0;
    m_queue.resume(hook.path, receiverOf(hook.registration.endpoint), unknownChangeFor(hook), pendingMs, !mustNotify,
                   now, paceOf(hook));
}

/// Returns the subscriptions that may be due: those with a checkpoint, and those of applications with a later change.
std::set<ResourcePath> Notifier::subscriptionsToCheck(const Record &prefixHook,
                                                      const ApplicationsByChange &covered) const
{
    const ResourcePath path = prefixHook.path();
    const HybridTime since = subscribedSince(prefixHook);
    std::set<ResourcePath> subscriptions;
    for (const ResourcePath &subscription : m_checkpoints.subscriptionsOf(path)) {
        if (m_checkpoints.find(subscription)->registration.time >= since) // Not of a deleted web-hook with this name
            subscriptions.insert(subscription);
    }
    for (auto later = covered.upper_bound(since); later != covered.end(); ++later)
        subscriptions.insert(subscriptionOf(path, later->second));
    return subscriptions;
}

/// Returns whether a subscription must be notified.
bool Notifier::isDue(const ParsedHook &hook) const
{
    const Checkpoint *last = m_checkpoints.find(hook.path);
    const quint64 state = stateOf(hook);
    const bool isSameRegistration = last && last->registration == hook.record.version();
    if (last) {
        const bool isSettled = last->isAccepted || (last->isGivenUp && isSameRegistration);
        if (!isSettled || last->state != state)
            return true;
    }
    if (hook.record.pathKind() == Kind::Hook)
        return !isSameRegistration && hook.registration.seen != state;
    const RecordPointer change
        = last ? RecordPointer() : lastChangeOf(m_store, hook.subject(), hook.registration.chat.has_value());
    return change && change->changedAt > subscribedSince(hook.record);
}

RecordPointer Notifier::findHook(const ResourcePath &subscription) const
{
    return m_store.find(hookOfSubscription(subscription));
}

void Notifier::stepDown()
{
    m_isLeading = false;
    m_settling.clear();
    m_sent.clear();
    m_hooksOfRefreshes.clear();
    m_prefixHooks.clear();
    m_queue.clear();
    for (const HookDelivery &delivery : std::exchange(m_waiting, {}))
        m_queue.ended(delivery.attempt, {}, 0);
}

void Notifier::committed(const Commit &commit, MonotonicMs now)
{
    const bool mayNotify = m_isLeading && m_store.size().hasHooks();
    std::unordered_set<const Record *> revived;
    for (const RecordPointer &host : commit.revived)
        revived.insert(&*host);
    for (const Change &change : commit.changes) {
        if (change.kind == Change::Kind::Stale)
            continue;
        const bool isRevived = revived.contains(&*change.after);
        if (change.after->pathKind() == Kind::Hook)
            hookChanged(change, now);
        else if (change.after->pathKind() == Kind::PrefixHook)
            prefixHookChanged(change, now);
        else if (mayNotify && (isRevived || !isRefresh(change) || wantsRefreshesOf(*change.after)))
            changed(change, isRevived, now);
    }
    if (!mayNotify)
        return;
    for (const RecordPointer &host : commit.expired)
        expired(*host, now);
}

/// Returns whether a web-hook is notified of the heartbeats of a host. It is called for each one, so it must be cheap.
bool Notifier::wantsRefreshesOf(const Record &host) const
{
    const QByteArrayView path = host.pathText();
    const auto service = QByteArray::fromRawData(path.data(), path.size() - host.name().size());
    const auto hook = m_hooksOfRefreshes.lower_bound(service);
    return hook != m_hooksOfRefreshes.end() && hook->startsWith(service);
}

/// Returns the web-hooks of a subject, including those for a prefix of its name.
std::vector<RecordPointer> Notifier::hooksOfSubject(const ResourcePath &subject) const
{
    std::vector<RecordPointer> hooks = m_store.members(subject.hooks(), {}).records;
    if (subject.kind() != Kind::Application || m_prefixHooks.empty())
        return hooks;
    for (qsizetype size = 0; size <= subject.name().size(); ++size) {
        const auto found = m_prefixHooks.find(subject.name().first(size));
        if (found == m_prefixHooks.end())
            continue;
        for (const ResourcePath &path : found->second) {
            if (RecordPointer hook = m_store.find(path))
                hooks.push_back(std::move(hook));
        }
    }
    return hooks;
}

void Notifier::changed(const Change &change, bool isRevived, MonotonicMs now)
{
    const Record &record = *change.after;
    const ResourcePath subject = record.path().subject();
    const std::vector<RecordPointer> hooks = hooksOfSubject(subject);
    if (hooks.empty())
        return;
    ChangeSummary summary = summaryOf(record, isLive(change.before),
                                      isRevived ? ChangeSummary::Kind::Revived : ChangeSummary::Kind::Change);
    if (change.before != change.after) // Otherwise a host has come back without a write.
        summary.reason = reasonOf(record);
    summary.isEmergency = isEmergency(record.fields());
    const bool isMereRefresh = isRefresh(change) && !isRevived;
    const bool changesSubject = record.pathKind() != Kind::Schema && record.traits().isListed;
    // A keep-alive has the row of an earlier heartbeat.
    const bool hasOwnRow
        = change.before != change.after && (!change.before || change.before->sequence != record.sequence);
    std::optional<ChatNote> chatNote;
    bool isNoteKnown = isMereRefresh; // A note may take long to make, and a refresh has none.
    for (const RecordPointer &stored : hooks) {
        const ParsedHook hook(*stored, subscriptionOf(stored->path(), subject));
        // If the hook was registered after the change, its client may have seen it: hookChanged() decides.
        if (stored->pathKind() == Kind::Hook && stored->sequence > record.sequence && hasOwnRow
            && !isCollectingNotes(hook, m_queue))
            continue;
        if (hook.registration.chat) {
            if (!std::exchange(isNoteKnown, true))
                chatNote = noteOfChange(m_store, change, isRevived, m_maxComparisonBytes);
            if (chatNote)
                notify(hook, {.chat = {{*chatNote}}}, now);
        } else if (changesSubject && (!isMereRefresh || hook.registration.refreshes)) {
            notify(hook, summary, now);
        }
    }
}

void Notifier::hookChanged(const Change &change, MonotonicMs now)
{
    const Record &hook = *change.after;
    const ResourcePath path = hook.path();
    m_hooksOfRefreshes.erase(path.text());
    if (hook.isTombstone()) {
        dropDeliveries(path, now);
    } else if (m_isLeading) {
        const ParsedHook parsed(hook);
        if (parsed.registration.refreshes)
            m_hooksOfRefreshes.insert(path.text());
        if (isLive(change.before) && isSentElsewhere(parseHook(change.before->body()), parsed.registration))
            m_queue.remove(path); // Failures of the previous receiver do not count.
        if (isLive(change.before) || hook.author != m_author || !canWaitForCommits(parsed))
            notifyIfDue(parsed, now);
    }
}

void Notifier::prefixHookChanged(const Change &change, MonotonicMs now)
{
    const Record &hook = *change.after;
    const ResourcePath path = hook.path();
    const std::optional<QByteArray> prefix = path.coveredPrefix();
    if (!prefix || !m_isLeading)
        return;
    if (hook.isTombstone()) {
        dropDeliveries(path, now);
        m_prefixHooks[*prefix].erase(path);
        if (m_prefixHooks[*prefix].empty())
            m_prefixHooks.erase(*prefix);
        return;
    }
    m_prefixHooks[*prefix].insert(path);
    const HookRegistration registration = parseHook(hook.body());
    if (!isLive(change.before) && hook.author == m_author && registration.seen == 0)
        return; // It was just created here, so all later changes have later commits.
    if (isLive(change.before) && isSentElsewhere(parseHook(change.before->body()), registration)) {
        for (const ResourcePath &subscription : m_queue.subscriptionsOf(path))
            m_queue.remove(subscription); // Failures of the previous receiver do not count.
    }
    for (const ResourcePath &subscription : subscriptionsToCheck(hook, findApplicationsByChange(m_store, *prefix))) {
        const ParsedHook parsed(hook, subscription);
        const RecordPointer last = lastChangeOf(m_store, parsed.subject(), registration.chat.has_value());
        if (!last || last->sequence < hook.sequence) // Otherwise its commit follows.
            notifyIfDue(parsed, now);
    }
}

/// Forgets the notifications of a deleted web-hook. Its checkpoints stay as long as the tombstone: see forgetDeleted().
void Notifier::dropDeliveries(const ResourcePath &hook, MonotonicMs now)
{
    for (const ResourcePath &subscription : subscriptionsIn(m_sent, hook))
        m_sent.erase(subscription);
    for (const ResourcePath &subscription : m_queue.subscriptionsOf(hook))
        m_queue.remove(subscription);
    const auto isOfHook = [&hook](const HookDelivery &delivery) { return hookOfSubscription(delivery.hook) == hook; };
    for (const HookDelivery &delivery : m_waiting) {
        if (isOfHook(delivery))
            m_queue.ended(delivery.attempt, {}, now);
    }
    std::erase_if(m_waiting, isOfHook);
}

/// Returns whether the commits that follow are enough for a web-hook that was just created on this node. The Store may
/// already have their changes, which must be reported neither twice nor as unknown. A chat has missed nothing.
bool Notifier::canWaitForCommits(const ParsedHook &hook) const
{
    if (hook.registration.chat)
        return true;
    if (hook.registration.seen == stateOf(hook)) // Only an earlier web-hook of this name can be due.
        return !m_checkpoints.find(hook.record.path());
    return hasLaterChange(m_store, hook.record);
}

void Notifier::expired(const Record &host, MonotonicMs now)
{
    for (const RecordPointer &record : m_store.members(host.path().hooks(), {}).records) {
        const ParsedHook hook(*record);
        notify(hook, hook.registration.chat ? ChangeSummary{.chat = {{noteOfExpiry(host)}}} : summaryOfExpiry(host),
               now);
    }
}

void Notifier::notifyIfDue(const ParsedHook &hook, MonotonicMs now)
{
    const auto queued = m_queue.state(hook.path);
    if (queued && queued->isInFlight)
        return; // ended() decides.
    if (!isCollectingNotes(hook, m_queue) && isDue(hook))
        notify(hook, unknownChangeFor(hook), now);
}

/// Notifies web-hooks that another leader has notified, if that leader knew another state.
void Notifier::checkSettled(MonotonicMs now)
{
    for (; !m_settling.empty() && m_settling.front().first <= now; m_settling.pop_front()) {
        if (const RecordPointer hook = findHook(m_settling.front().second))
            notifyIfDue(ParsedHook(*hook, m_settling.front().second), now);
    }
}

std::vector<RecordPointer> Notifier::deadHostsFor(const ResourcePath &subject) const
{
    return subject.kind() == Kind::Service ? m_deadHosts(subject) : std::vector<RecordPointer>();
}

/// Returns the state of a web-hook's subject, as far as the web-hook is notified of it.
quint64 Notifier::stateOf(const ParsedHook &hook) const
{
    const ResourcePath subject = hook.subject();
    const std::vector<RecordPointer> dead = deadHostsFor(subject);
    return hook.registration.chat ? chatState(m_store, subject, dead) : subjectState(m_store, subject, dead);
}

ChangeSummary Notifier::unknownChangeFor(const ParsedHook &hook) const
{
    const ResourcePath subject = hook.subject();
    ChangeSummary summary = unknownChange(m_store, subject);
    if (hook.registration.chat)
        summary.chat = notesOfState(m_store, subject, deadHostsFor(subject), m_maxComparisonBytes);
    return summary;
}

void Notifier::notify(const ParsedHook &hook, const ChangeSummary &summary, MonotonicMs now)
{
    m_queue.changed(hook.path, receiverOf(hook.registration.endpoint), summary, now, paceOf(hook));
}

// ---- Deliveries

std::optional<HookDelivery> Notifier::next(MonotonicMs now, qint64 clusterUs)
{
    checkSettled(now);
    while (auto due = m_queue.next(now)) {
        const RecordPointer hook = findHook(due->hook);
        if (!hook) { // The hook was deleted. committed() will be called soon.
            m_queue.remove(due->hook);
            m_queue.ended(due->attempt, {}, now);
            continue;
        }
        // Receivers ignore known ids, so a repeated notification cannot report a newer state than the first one.
        Sent &sent = m_sent[due->hook];
        const ParsedHook parsed(*hook, due->hook);
        const Checkpoint *last = m_checkpoints.find(due->hook);
        if (!due->isRepeated)
            sent.state = stateOf(parsed);
        else if (last && last->state != sent.state) // Nor can it correct what another leader has reported since.
            notify(parsed, unknownChangeFor(parsed), now);
        recordAttempt(parsed, sent.state, due->pendingMs, clusterUs);
        sent.revision = m_checkpoints.revisionOf(due->hook);
        m_waiting.push_back({*std::move(due), hook, sent.revision});
    }
    const auto isKept = [this](const HookDelivery &delivery) { return delivery.revision <= m_keptRevision; };
    const auto first = std::ranges::find_if(m_waiting, isKept);
    if (first == m_waiting.end())
        return std::nullopt;
    HookDelivery delivery = std::move(*first);
    m_waiting.erase(first);
    return delivery;
}

/// Records that a web-hook is about to be notified of this state, unless recordDue() has done so. Each attempt needs a
/// checkpoint of its own: another leader may have taken the last one into account, and notified the web-hook of a newer
/// state.
void Notifier::recordAttempt(const ParsedHook &hook, quint64 state, MonotonicMs pendingMs, qint64 clusterUs)
{
    const ResourcePath &path = hook.path;
    const Checkpoint *last = m_checkpoints.find(path);
    Sent &sent = m_sent[path];
    const bool isUnused = sent.recorded == m_checkpoints.revisionOf(path) && sent.recorded != sent.revision;
    if (isUnused && last && last->registration == hook.record.version() && last->state == state
        && pendingMs < last->pendingMs + maxPendingError)
        return;
    note({.hook = path, .registration = hook.record.version(), .state = state, .pendingMs = pendingMs}, clusterUs);
    sent.recorded = m_checkpoints.revisionOf(path);
}

void Notifier::recordDue(qint64 clusterUs)
{
    for (const ResourcePath &path : m_queue.ready()) {
        if (const RecordPointer hook = findHook(path)) {
            const ParsedHook parsed(*hook, path);
            recordAttempt(parsed, stateOf(parsed), 0, clusterUs);
        }
    }
}

void Notifier::notKept(MonotonicMs now, qint64 clusterUs)
{
    for (const HookDelivery &delivery : std::exchange(m_waiting, {}))
        ended(delivery, {.status = "storage"}, now, clusterUs);
}

void Notifier::ended(const HookDelivery &delivery, const DeliveryOutcome &outcome, MonotonicMs now, qint64 clusterUs)
{
    m_queue.ended(delivery.attempt, outcome, now);
    const RecordPointer hook = findHook(delivery.hook);
    const Checkpoint *last = m_checkpoints.find(delivery.hook);
    if (!last && !hook)
        return;
    // Another leader may have notified the hook before this attempt ended. Then the leader must do so again. If this
    // node has notified a new registration, only that notification counts.
    const bool isOnly = m_isLeading && m_checkpoints.revisionOf(delivery.hook) == delivery.revision;
    const bool isOutdated = m_isLeading && !isOnly && last && last->leader == m_author;
    const auto queued = m_queue.state(delivery.hook);
    const bool isGivenUp = isOnly && queued && queued->isFailing;
    // If the subject has changed meanwhile, the receiver may have read a newer state than the checkpoint's.
    const bool isAccepted = isOnly && outcome.received && !(queued && queued->nextTry);
    if (!isOutdated && (!isOnly || isAccepted || isGivenUp)) {
        Checkpoint result = last ? *last : Checkpoint{.hook = delivery.hook, .registration = hook->version()};
        result.isAccepted = isAccepted;
        result.isGivenUp = isGivenUp;
        note(std::move(result), clusterUs);
    }
    const bool isRegisteredAgain = hook && hook->version() != delivery.record->version();
    if (m_isLeading && hook && (!isOnly || isRegisteredAgain))
        notifyIfDue(ParsedHook(*hook, delivery.hook), now);
}

} // namespace nesoi
