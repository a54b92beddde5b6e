// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "turns/serviceturns.h"

#include "instances/watchedhost.h"
#include "resource/policy.h"
#include "resource/statusrecords.h"
#include "rollout/records/recordmembers.h"
#include "store/recordfields.h"
#include "turns/queueorder.h"

#include <algorithm>
#include <tuple>

namespace nesoi
{

namespace
{

constexpr qint64 serviceReadingPause = 900'000;
constexpr qint64 maxServiceBreak = 10'000'000;
constexpr InstanceShare shareWithoutBudget{25, true};

/// A host stays alive for most of its ttl after its instance has reported a failure.
bool hasReportedFailure(const Store &store, const ResourcePath &path)
{
    const RecordPointer report = store.find(path.part(ResourceKind::Health));
    const RecordPointer host = report ? store.find(path) : RecordPointer();
    return host && host->updatedAt() < report->time && stateOfHealthReport(report->body()) == InstanceState::Unhealthy;
}

} // namespace

std::optional<InstanceShare> restartBudgetOf(const Store &store, const ResourcePath &service)
{
    const PolicyPointer policy = store.policyOf(service);
    return policy ? policy->restartBudget : std::nullopt;
}

bool takesTurnsInService(const Store &store, const Record &application, const ResourcePath &service)
{
    const QByteArrayView fields = application.fields();
    const bool skipsTurns
        = (isEmergency(fields) && !isUrgent(fields)) || !recordFieldIn(fields, RecordTag::NoTurns).isEmpty();
    return !skipsTurns && restartBudgetOf(store, service);
}

ServiceTurns::ServiceTurns(const Store &store, IsHostAlive isAlive)
    : m_store(store)
    , m_isAlive([&store, hasNotExpired = std::move(isAlive)](const ResourcePath &host) {
        return hasNotExpired(host) && !hasReportedFailure(store, host);
    })
{
}

TurnPlace ServiceTurns::Queue::commonPlace() const
{
    return {.timeout = std::chrono::seconds(defaultRolloutTimeout),
            .startTimeout = std::chrono::milliseconds(activity.startTimeout / 1000),
            .bake = TurnPlace::canaryBake,
            .advice = DoubtAdvice::Unheard,
            .scoutAdvice = DoubtAdvice::Unheard};
}

size_t ServiceTurns::Queue::batchesAheadOf(const QueueMember &member) const
{
    return (member.waitersAhead.value_or(0) + turns + activity.absent) / activity.limit;
}

TurnPlace ServiceTurns::placeOf(const Record &application, const ResourcePath &host, qint64 now)
{
    // A start cannot wait for the next reading. Each instance gets each version anyway, so this adds no higher cost.
    if (Queue &known = m_queues[host.collection()]; known.changes.contains(application.path())
        && known.changes.at(application.path()).application().version() < application.version())
        known.readAt = std::min(known.readAt, now - serviceReadingPause);
    const Queue &queue = queueOf(host.collection(), now);
    TurnPlace place = queue.commonPlace();
    place.version = application.time.toUpdatedAt().toStdString();
    const auto change = queue.changes.find(application.path());
    if (change == queue.changes.end() || change->second.application().version() != application.version())
        return place;

    const auto entry = queue.members.find(host.text());
    const bool isUser = entry != queue.members.end() && entry->second.versions->contains(change->first);
    place.isServiceDown = queue.isDown;
    change->second.describe(isUser ? &entry->second : nullptr, place);
    if (!place.isUntried) // The start may have become slower, which those before it have found out.
        place.timeout = std::chrono::milliseconds(queue.longestStart / 1000);
    if (const VersionTurns::Waiter *waiter = isUser ? change->second.waiterOf(entry->second) : nullptr) {
        place.awaitsCanary = !waiter->isAdmitted;
        place.batchesAhead = place.awaitsCanary ? waiter->rank + 1 : queue.batchesAheadOf(entry->second);
    }
    return place;
}

std::optional<TurnPlace> ServiceTurns::placeForHosts(const ResourcePath &host, qint64 now)
{
    if (m_order == TurnOrder::Names || !restartBudgetOf(m_store, host.collection()))
        return std::nullopt;
    const Queue &queue = queueOf(host.collection(), now);
    TurnPlace place = queue.commonPlace();
    place.version = momentText(now).toStdString();
    const auto entry = queue.members.find(host.text());
    if (entry != queue.members.end() && entry->second.awaitsHostsSince && entry->second.waitersAhead)
        place.batchesAhead = queue.batchesAheadOf(entry->second);
    return place;
}

std::optional<size_t> ServiceTurns::rankOf(const ResourcePath &host, qint64 now)
{
    if (m_order == TurnOrder::Names || !restartBudgetOf(m_store, host.collection()))
        return std::nullopt;
    const Queue &queue = queueOf(host.collection(), now);
    const auto entry = queue.members.find(host.text());
    return entry == queue.members.end() ? std::nullopt : entry->second.waitersAhead;
}

ServiceTurns::Activity ServiceTurns::activityOf(const ResourcePath &service, qint64 now)
{
    return queueOf(service, now).activity;
}

ServiceTurns::Queue &ServiceTurns::queueOf(const ResourcePath &service, qint64 now)
{
    if (std::abs(now - m_sweptAt) >= serviceReadingPause) {
        std::erase_if(m_queues,
                      [now](const auto &entry) { return std::abs(now - entry.second.readAt) > maxServiceBreak; });
        m_seats.forgetUnused();
        m_sweptAt = now;
    }
    Queue &queue = m_queues[service];
    if (std::abs(now - queue.readAt) < serviceReadingPause)
        return queue;

    queue.readAt = now;
    readMembers(queue, service);
    readChanges(queue);
    queue.versions.forgetUnused();
    countBudget(queue, restartBudgetOf(m_store, service).value_or(shareWithoutBudget));
    const std::vector<QueueMember *> members = inQueueOrder(queue.members, now);
    for (const QueueMember *member : members) {
        for (const auto &[application, versions] : *member->versions)
            queue.changes.at(application).count(*member, versions);
    }
    for (auto &[application, change] : queue.changes)
        change.conclude();
    enqueue(queue, members);
    return queue;
}

void ServiceTurns::readMembers(Queue &queue, const ResourcePath &service) const
{
    const qint64 now = queue.readAt;
    for (const Instance &instance : instancesOf(m_store, m_isAlive, service, {.now = now}))
        queue.members.try_emplace(instance.path.text(), QueueMember{instance})
            .first->second.read(m_store, instance, queue.versions, now);
    // The deletion of a host can arrive before the report of its restart.
    std::erase_if(queue.members, [now](const auto &entry) {
        const QueueMember &member = entry.second;
        return member.seenAt != now && (!member.mayHaveTurn || member.instance.report);
    });
    for (auto &[host, member] : queue.members) {
        if (member.seenAt == now)
            continue;
        member.instance = {.path = member.instance.path, .state = InstanceState::Restarting, .since = member.seenAt};
        member.isInterrupted = true;
    }
}

/// Afterwards the members name only applications that exist.
void ServiceTurns::readChanges(Queue &queue)
{
    const std::map<ResourcePath, VersionTurns> last = std::exchange(queue.changes, {});
    for (auto &[host, member] : queue.members) {
        for (const auto &[path, versions] : *member.versions) {
            const auto known = last.find(path);
            if (RecordPointer application = queue.changes.contains(path) ? RecordPointer() : m_store.find(path))
                queue.changes.try_emplace(path, m_store, std::move(application),
                                          known == last.end() ? nullptr : &known->second, m_seats, m_order,
                                          queue.readAt);
        }
        const auto isDeleted = [&queue](const auto &entry) { return !queue.changes.contains(entry.first); };
        if (std::ranges::any_of(*member.versions, isDeleted)) {
            ReportedVersions::Map existing = *member.versions;
            std::erase_if(existing, isDeleted);
            member.versions = queue.versions.share(std::move(existing));
            member.changedAt = {}; // The application may return.
        }
        member.cannotWrite = std::ranges::any_of(*member.versions, [&queue](const auto &entry) {
            return entry.second.cannotWrite(queue.changes.at(entry.first).application());
        });
    }
}

void ServiceTurns::countBudget(Queue &queue, InstanceShare budget)
{
    qint64 &longestStart = queue.longestStart = Rollout::defaultTimeout;
    for (const auto &[host, member] : queue.members) {
        if (member.instance.isAlive() || queue.readAt < member.servedAt + maxInterruptionOf(member.startTimeout))
            longestStart = std::max(longestStart, member.startTimeout);
    }
    Activity &activity = queue.activity = {.startTimeout = longestStart};
    queue.turns = 0;
    queue.isDown = true;
    size_t spare = 0; // They serve, and use no budget.
    bool awaitsStart = false;
    bool hasIdleHost = false;
    for (auto &[host, member] : queue.members) {
        decideUse(queue, member);
        const bool isInService = !member.instance.isOutOfService;
        const bool isSpare = member.instance.isAlive() && member.use == BudgetUse::None;
        queue.turns += member.hasTurn() ? 1U : 0U;
        activity.absent += member.use == BudgetUse::Absence ? 1 : 0;
        activity.size += isInService && (isSpare || member.use != BudgetUse::None) ? 1 : 0;
        spare += isInService && isSpare ? 1 : 0;
        queue.isDown &= !isInService || (!member.instance.isAlive() && !member.hasTurn());
        awaitsStart |= member.isComing(longestStart, queue.readAt);
        hasIdleHost |= !isInService && !member.isMaster && (member.instance.isAlive() || member.hasTurn());
    }
    for (auto &[host, member] : queue.members)
        member.goesLast = member.isMaster || (hasIdleHost && activity.size == 1 && !member.instance.isOutOfService);
    activity.limit = budget.batchOf(activity.size);
    if (activity.absent > 0) // A deploy may restart one instance after the other.
        activity.startTimeout *= std::max<qint64>(1, qint64(activity.size / activity.limit));
    // The last instance that serves waits for one that is starting.
    if (awaitsStart && spare > 0 && spare + queue.turns <= activity.limit)
        activity.absent = std::max(activity.absent, activity.limit + 1 - spare - queue.turns);
}

void ServiceTurns::decideUse(Queue &queue, QueueMember &member)
{
    const Instance &instance = member.instance;
    bool isTrying = false;
    bool refuses = false;
    bool isInRollout = false;
    for (const auto &[application, versions] : *member.versions) {
        const VersionTurns &change = queue.changes.at(application);
        // A second trial can last for minutes, in which the instance serves.
        const bool isSettled = instance.isAlive() && versions.turnState == TurnState::Retrying
            && versions.used == versions.turnVersion && queue.readAt > instance.since + TurnBudget::settleTime;
        isTrying = isTrying || (versions.lateState == LateState::Trying && !isSettled);
        refuses = refuses || versions.refuses(change.application());
        isInRollout = isInRollout || (instance.isAlive() && change.isInRollout(member, versions));
    }
    member.decideUse(isTrying || isInRollout, refuses, queue.longestStart, queue.readAt);
    queue.activity.trying += member.hasTurn() && (isTrying || !isInRollout) ? 1 : 0;
}

/// Gives their places to the instances that wait only for the budget.
void ServiceTurns::enqueue(Queue &queue, const std::vector<QueueMember *> &members) const
{
    struct Admitted {
        QueueMember *member;
        bool goesLast;
        qint64 since;
    };
    std::vector<Admitted> admitted;
    for (QueueMember *member : members) {
        std::optional<Admitted> entry;
        if (member->awaitsHostsSince && member->instance.isAlive() && m_order == TurnOrder::LongestWait)
            entry = {member, member->goesLast, *member->awaitsHostsSince};
        for (const auto &[application, versions] : *member->versions) {
            const VersionTurns::Waiter *waiter = queue.changes.at(application).waiterOf(*member);
            if (waiter && waiter->isAdmitted && (!entry || waiter->since < entry->since))
                entry = {member, waiter->goesLast, waiter->since};
        }
        if (entry)
            admitted.push_back(*entry);
        member->waitersAhead.reset();
        member->mayHaveTurn = member->hasTurn();
    }
    std::ranges::stable_sort(admitted, {}, [](const Admitted &one) {
        const bool cannotWrite = one.member->cannotWrite;
        return std::tuple(cannotWrite, one.goesLast, cannotWrite ? 0 : one.since);
    });
    for (size_t place = 0; const Admitted &one : admitted) {
        one.member->waitersAhead = place;
        // Another node may already have seen the end of the batch before.
        one.member->mayHaveTurn |= place++ < queue.activity.limit;
        queue.activity.waiting += one.member->cannotWrite ? 0 : 1;
    }
}

} // namespace nesoi
