// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "turns/serviceturns.h"

#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
#include "instances/watchedhost.h"
#include "resource/policy.h"
#include "resource/statusrecords.h"
#include "rollout/records/recordmembers.h"
#include "store/recordfields.h"
#include "turns/queueorder.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr qint64 serviceReadingPause = 900'000;
constexpr qint64 maxServiceBreak = 10'000'000;
constexpr size_t refusalsForHold = 2;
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

bool ServiceTurns::Member::isDownTooLong(qint64 now) const
{
    return !instance.isAlive() && std::abs(now - instance.since) > maxInterruptionOf(startTimeout);
}

// ---- One version

bool ServiceTurns::Trials::admits(const QByteArray &host) const
{
    const auto waiter = waiters.find(host);
    return waiter != waiters.end() && !isHeld && (hasPassed || (waiter->second == 0 && !isRunning && !isDeferred));
}

const ServiceTurns::Trials &ServiceTurns::Change::trialsOf(const ReportedVersions &versions) const
{
    return versions.turnFor(*application) >= TurnState::Suspected ? second : first;
}

/// Returns whether the rollout is about to interrupt an instance.
bool ServiceTurns::Change::isInRollout(const Member &member, const ReportedVersions &versions) const
{
    if (!seats)
        return false;
    const RolloutPart part = seats->partOf(asStd(member.instance.path.text()));
    const std::optional<qint64> candidate = parseMoment(toByteArray(part.version));
    return versions.used == candidate ? part.hasFailed() : part.mayTry && versions.refused != candidate;
}

/// Call it in the order of the queue.
void ServiceTurns::Change::count(const Member &member, const ReportedVersions &versions, qint64 now)
{
    using enum TurnState;
    const Instance &instance = member.instance;
    const std::optional<TurnState> turn = versions.turnFor(*application);
    const bool isAlive = instance.isAlive();
    const bool refuses = versions.refuses(*application);
    const bool isTrying = turn == Trying || turn == Retrying;
    Trials &trials = turn >= Suspected ? second : first;

    doubts[sites.siteOf(member.labels).label].count(instance, versions, member.doubt);
    serving += isAlive ? 1 : 0;
    // A service that was stopped before the write must not start with its old version.
    if ((isAlive || turn || refuses) && versions.used != 0 && versions.used < application->time.toMicroseconds())
        ++earlier[versions.used];
    if (isAlive && (turn == Waiting || turn == Held || turn == Suspected))
        trials.waiters.emplace(instance.path.text(), trials.waiters.size());
    if (isAlive && (turn == Waiting || turn == Held) && !versions.cannotWrite(*application))
        hasNextCanary = true;
    if (turn == Held || (turn == Blamed && isAlive))
        trials.isHeld = true;
    if ((turn == Passed || turn == Cleared)
        && (isAlive || member.isChanging || instance.state == InstanceState::Stopped))
        first.hasPassed = trials.hasPassed = true;
    if (isAlive ? isTrying : member.isChanging && (isTrying || refuses || member.seenAt != now))
        first.isRunning = second.isRunning = true;

    // A refusal counts once the earlier version has worked. A version can also take its instance down with it.
    const bool isLost = instance.state == InstanceState::Silent
        || (instance.state < InstanceState::Crashed && instance.state != InstanceState::Unhealthy
            && member.isDownTooLong(now));
    const bool blames = versions.blames(*application) && instance.state != InstanceState::Stopped && !member.lacksSecret
        && member.doubt != DoubtState::Comparing;
    if (blames || (turn == Trying && isLost) || (turn == Passed && instance.state == InstanceState::Crashed))
        ++refusals;
}

void ServiceTurns::Change::conclude()
{
    first.hasPassed = first.hasPassed || revertTimeIn(application->fields());
    first.isHeld = !first.hasPassed && (first.isHeld || refusals >= refusalsForHold);
    // While a version is with its canaries, a second trial would only repeat theirs, unless a revert depends on it.
    const bool isWithCanaries = !first.hasPassed && hasNextCanary && 2 * refusals <= serving;
    second.isHeld = !second.hasPassed && (second.isHeld || isWithCanaries);
    // The first instance that has recovered may be the only one that serves.
    second.isDeferred = std::ranges::any_of(doubts, [](const auto &site) { return site.second.isOpen(); });
}

/// Returns what most instances run while the stored version has not passed a trial or a rollout. Otherwise returns 0.
qint64 ServiceTurns::Change::startVersion() const
{
    if (first.hasPassed || isPromoted || earlier.empty())
        return 0;
    return std::ranges::max_element(earlier, {}, [](const auto &entry) { return entry.second; })->first;
}

// ---- The queue

ServiceTurns::ServiceTurns(const Store &store, IsHostAlive isAlive)
    : m_store(store)
    , m_isAlive([&store, hasNotExpired = std::move(isAlive)](const ResourcePath &host) {
        return hasNotExpired(host) && !hasReportedFailure(store, host);
    })
{
}

TurnPlace ServiceTurns::placeOf(const Record &application, const ResourcePath &host, qint64 now)
{
    TurnPlace place{.version = application.time.toUpdatedAt().toStdString(),
                    .timeout = std::chrono::seconds(defaultRolloutTimeout),
                    .bake = TurnPlace::canaryBake,
                    .advice = DoubtAdvice::Unheard};
    // A start cannot wait for the next reading. Each instance gets each version anyway, so this adds no higher cost.
    if (Queue &known = m_queues[host.collection()]; known.changes.contains(application.path())
        && known.changes.at(application.path()).application->version() < application.version())
        known.readAt = std::min(known.readAt, now - serviceReadingPause);
    const Queue &queue = queueOf(host.collection(), now);
    place.startTimeout = std::chrono::milliseconds(queue.activity.startTimeout / 1000);
    const auto found = queue.changes.find(application.path());
    if (found == queue.changes.end() || found->second.application->version() != application.version())
        return place;
    const Change &change = found->second;
    place.isPaused = bool(change.rollout);
    place.isHeld = change.first.isHeld;
    place.isServiceDown = queue.activity.size == 0;
    if (const qint64 version = change.startVersion(); version != 0)
        place.startVersion = momentText(version).toStdString();

    const auto entry = queue.members.find(host.text());
    if (entry == queue.members.end() || !entry->second.versions.contains(found->first))
        return place;
    const Member &member = entry->second;
    const ReportedVersions &versions = member.versions.at(found->first);
    const Trials &trials = change.trialsOf(versions);
    place.advice
        = change.doubts.at(change.sites.siteOf(member.labels).label).adviceFor(member.instance, versions, member.doubt);
    place.isHeld = trials.isHeld;
    place.isUntried = !trials.hasPassed;
    if (trials.hasPassed)
        place.bake = std::chrono::milliseconds(TurnBudget::settleTime / 1000);
    // Only `nesoi run` is starting, beside a service that keeps running.
    if (member.instance.isAlive() && versions.used != 0 && versions.used < application.time.toMicroseconds())
        place.startVersion = momentText(versions.used).toStdString();

    if (const auto waiter = trials.waiters.find(host.text()); waiter != trials.waiters.end() && !place.isPaused) {
        place.awaitsCanary = !trials.admits(host.text());
        place.batchesAhead = place.awaitsCanary ? waiter->second + 1
                                                : (member.waitersAhead.value_or(0) + queue.changing) / queue.limit;
    }
    return place;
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
        m_sweptAt = now;
    }
    Queue &queue = m_queues[service];
    if (std::abs(now - queue.readAt) < serviceReadingPause)
        return queue;

    queue.readAt = now;
    queue.activity = {};
    queue.changing = 0;
    queue.admitted = 0;
    readMembers(queue, service);
    readChanges(queue);
    for (auto &[host, member] : queue.members) {
        member.cannotWrite = std::ranges::any_of(member.versions, [&queue](const auto &entry) {
            return entry.second.cannotWrite(*queue.changes.at(entry.first).application);
        });
    }
    const std::vector<Member *> order = inQueueOrder(queue.members, now);
    for (Member *member : order)
        count(queue, *member);
    for (const auto &[host, member] : queue.members) {
        for (const auto &[application, versions] : member.versions) {
            Change &change = queue.changes.at(application);
            if (member.doubt)
                change.doubts.at(change.sites.siteOf(member.labels).label).nominate(member.instance, *member.doubt);
        }
    }
    for (auto &[application, change] : queue.changes)
        change.conclude();
    queue.limit = restartBudgetOf(m_store, service).value_or(shareWithoutBudget).batchOf(queue.activity.size);
    for (Member *member : order)
        enqueue(queue, *member);
    return queue;
}

void ServiceTurns::readMembers(Queue &queue, const ResourcePath &service) const
{
    const qint64 now = queue.readAt;
    for (const Instance &instance : instancesOf(m_store, m_isAlive, service, {.now = now})) {
        Member &member = queue.members.try_emplace(instance.path.text(), Member{instance}).first->second;
        member.instance = instance;
        member.seenAt = now;
        member.startTimeout = instance.startTimeout();
        if (member.changedAt != instance.attributes().changedAt)
            readAttributes(member);
        if (hasExited(instance.state) || (!instance.isAlive() && !instance.report))
            member.doubt.reset();
    }
    // The deletion of a host can arrive before the report of its restart.
    std::erase_if(queue.members,
                  [now](const auto &entry) { return entry.second.seenAt != now && !entry.second.mayHaveTurn; });
    for (auto &[host, member] : queue.members) {
        if (member.seenAt == now)
            continue;
        member.instance = {.path = member.instance.path, .state = InstanceState::Restarting, .since = member.seenAt};
        member.isInterrupted = true;
    }
}

void ServiceTurns::readAttributes(Member &member) const
{
    const Record &record = member.instance.attributes();
    member.changedAt = record.changedAt;
    member.versions = ReportedVersions::parse(record);
    std::erase_if(member.versions, [&](const auto &entry) { return !member.instance.mayRead(m_store, entry.first); });
    member.labels.clear();
    for (const ConfigValue &label : entriesOf(record, "labels"))
        member.labels.push_back(label.text);
    member.doubt
        = parseEnumName<DoubtState>(doubtStateNames, asStd(plainStringIn(record.body(), host_attribute::doubt)));
    member.lacksSecret
        = std::ranges::any_of(entriesOf(record, host_attribute::refused), [](const ConfigValue &refusal) {
              return RefusedVersion::parse(refusal).cause == HostCause::Secret;
          });
    member.isInterrupted = isInterruptedInstance(record.body());
}

/// Afterwards the members name only applications that have a Change.
void ServiceTurns::readChanges(Queue &queue) const
{
    std::map<ResourcePath, Change> last = std::exchange(queue.changes, {});
    for (auto &[host, member] : queue.members) {
        for (const auto &[application, versions] : member.versions) {
            if (!queue.changes.contains(application))
                queue.changes.emplace(application, readChange(application, last[application]));
        }
        if (std::erase_if(member.versions,
                          [&](const auto &entry) { return !queue.changes.at(entry.first).application; })
            > 0)
            member.changedAt = {}; // The application may yet arrive.
    }
    std::erase_if(queue.changes, [](const auto &entry) { return !entry.second.application; });
}

ServiceTurns::Change ServiceTurns::readChange(const ResourcePath &application, const Change &last) const
{
    Change change{m_store.find(application)};
    if (!change.application)
        return change;
    const PolicyPointer policy = m_store.policyOf(application);
    const QByteArray waves
        = recordFieldIn(change.application->fields(), RecordTag::Waves).toByteArray().split(' ').first();
    change.sites = WaveLabels::parse(asStd(waves.isEmpty() && policy ? policy->waves : waves));

    const RecordPointer rollout = m_store.find(application.part(ResourceKind::Rollout));
    if (!rollout)
        return change;
    change.isPromoted = rolloutStateOf(rollout->body()) == RolloutState::Promoted
        && parseMoment(plainStringIn(rollout->body(), "ended_at").toByteArray())
            >= change.application->time.toMicroseconds();
    const RolloutTurns turns = turnsIn(m_store.find(application.part(ResourceKind::Turns)));
    if (rolloutBaseOf(rollout->body()) != change.application->version()
        || isRolloutSettled(*rollout, change.application, turns))
        return change;
    change.rollout = rollout;
    change.seats = rollout == last.rollout
        ? last.seats
        : std::make_shared<RolloutSeats>(parseJsonOrNull(asStd(rollout->body()), {.maxDepth = maxStoredDepth + 1}));
    change.seats->setTurns(turns);
    return change;
}

/// Decides whether an instance uses the budget, and counts it for its versions.
void ServiceTurns::count(Queue &queue, Member &member)
{
    const Instance &instance = member.instance;
    const qint64 now = queue.readAt;
    bool isTrying = false;
    bool refuses = false;
    bool isInRollout = false;
    for (const auto &[application, versions] : member.versions) {
        const Change &change = queue.changes.at(application);
        // A second trial can last for minutes, in which the instance serves.
        const bool isSettled = instance.isAlive() && versions.turnState == TurnState::Retrying
            && versions.used == versions.turnVersion && now > instance.since + TurnBudget::settleTime;
        isTrying = isTrying || (versions.lateState == LateState::Trying && !isSettled);
        refuses = refuses || versions.refuses(*change.application);
        isInRollout = isInRollout || (instance.isAlive() && change.isInRollout(member, versions));
    }

    if (instance.isAlive()) {
        member.isChanging = isTrying || isInRollout || now < member.downAt + TurnBudget::settleTime;
    } else {
        member.isChanging = (member.isInterrupted || (member.mayHaveTurn && (isTrying || refuses)))
            && !hasExited(instance.state) && !member.isDownTooLong(now);
        member.downAt = member.isChanging ? now : 0;
    }
    queue.changing += member.isChanging ? 1 : 0;
    queue.activity.trying += member.isChanging && (isTrying || !isInRollout) ? 1 : 0;
    queue.activity.size += (member.isChanging || instance.isAlive()) && !instance.isOutOfService ? 1 : 0;
    if (member.isChanging || (instance.isAlive() && !member.versions.empty()))
        queue.activity.startTimeout = std::max(queue.activity.startTimeout, member.startTimeout);
    for (const auto &[application, versions] : member.versions)
        queue.changes.at(application).count(member, versions, now);
}

/// Gives an instance its place if any of its versions waits only for the budget. Call it in the order of the queue.
void ServiceTurns::enqueue(Queue &queue, Member &member)
{
    const bool isAdmitted = std::ranges::any_of(member.versions, [&](const auto &entry) {
        const Change &change = queue.changes.at(entry.first);
        return !change.rollout && change.trialsOf(entry.second).admits(member.instance.path.text());
    });
    member.waitersAhead = isAdmitted ? std::optional(queue.admitted++) : std::nullopt;
    queue.activity.waiting += isAdmitted && !member.cannotWrite ? 1 : 0;
    // Another node may already have seen the end of the batch before.
    member.mayHaveTurn = member.isChanging || (isAdmitted && member.waitersAhead < queue.limit);
}

} // namespace nesoi
