// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "turns/versionturns.h"

#include "common/files/formats/format.h"
#include "instances/watchedhost.h"
#include "resource/policy.h"
#include "rollout/records/recordmembers.h"
#include "store/recordfields.h"

#include <algorithm>
#include <tuple>

namespace nesoi
{

namespace
{

constexpr size_t refusalsForHold = 2;
/// If writes come faster than canaries, the stored version never passes. Then a master is a canary after this time.
constexpr qint64 maxWaitOfMaster = 180'000'000;

} // namespace

std::shared_ptr<RolloutSeats> SharedSeats::of(const Record &rollout)
{
    std::shared_ptr<RolloutSeats> &seats = m_all[{rollout.path(), rollout.version()}];
    if (!seats)
        seats
            = std::make_shared<RolloutSeats>(parseJsonOrNull(asStd(rollout.body()), {.maxDepth = maxStoredDepth + 1}));
    return seats;
}

void SharedSeats::forgetUnused()
{
    std::erase_if(m_all, [](const auto &entry) { return entry.second.use_count() == 1; });
}

VersionTurns::VersionTurns(const Store &store, RecordPointer application, const VersionTurns *last, SharedSeats &seats,
                           TurnOrder order, qint64 now)
    : m_application(std::move(application))
    , m_order(order)
    , m_now(now)
{
    m_hadPassed = last && last->m_first.hasPassed && last->m_application->version() == m_application->version();
    const ResourcePath path = m_application->path();
    const PolicyPointer policy = store.policyOf(path);
    const QByteArray waves = recordFieldIn(m_application->fields(), RecordTag::Waves).toByteArray().split(' ').first();
    m_sites = WaveLabels::parse(asStd(waves.isEmpty() && policy ? policy->waves : waves));

    const RecordPointer rollout = store.find(path.part(ResourceKind::Rollout));
    if (!rollout)
        return;
    m_isPromoted = rolloutStateOf(rollout->body()) == RolloutState::Promoted
        && parseMoment(plainStringIn(rollout->body(), "ended_at").toByteArray())
            >= m_application->time.toMicroseconds();
    const RolloutTurns turns = turnsIn(store.find(path.part(ResourceKind::Turns)));
    if (rolloutBaseOf(rollout->body()) != m_application->version() || isRolloutSettled(*rollout, m_application, turns))
        return;
    m_rollout = rollout;
    m_seats = seats.of(*rollout);
    m_seats->setTurns(turns);
}

bool VersionTurns::isInRollout(const QueueMember &member, const ReportedVersions &versions) const
{
    if (!m_seats)
        return false;
    const RolloutPart part = m_seats->partOf(asStd(member.host()));
    const std::optional<qint64> candidate = parseMoment(toByteArray(part.version));
    return versions.used == candidate ? part.hasFailed() : part.mayTry && versions.refused != candidate;
}

/// An instance keeps its place while it learns of a new write.
bool VersionTurns::waitsForLastVersion(const ReportedVersions &versions) const
{
    const qint64 version = m_application->time.toMicroseconds();
    return m_order == TurnOrder::LongestWait && versions.turnState == TurnState::Waiting
        && versions.turnVersion < version && std::chrono::microseconds(m_now - version) < TurnPlace::gatheringTime;
}

void VersionTurns::count(const QueueMember &member, const ReportedVersions &versions)
{
    using enum TurnState;
    const Instance &instance = member.instance;
    const std::optional<TurnState> turn = versions.turnFor(*m_application);
    const bool isAlive = instance.isAlive();
    const bool awaitsFirstTrial = turn == Waiting || turn == Held || waitsForLastVersion(versions);
    const bool cannotWrite = versions.cannotWrite(*m_application);

    m_doubts[member.siteAmong(m_sites)].count(instance, versions, member.doubt);
    if (member.doubt)
        m_doubters.push_back(&member);
    m_scouts.count(member, versions, *m_application);
    countProgress(member, versions);
    m_isUndo |= m_order == TurnOrder::LongestWait && turn && versions.hasRunBefore;
    m_hasNextCanary |= isAlive && awaitsFirstTrial && !cannotWrite;
    if (!member.goesLast) {
        m_hasReplica |= isAlive ? awaitsFirstTrial || versions.lateState
                                : member.use != BudgetUse::None && !versions.blames(*m_application);
        m_newestOnReplica = std::max(m_newestOnReplica, isAlive ? versions.used : 0);
    }
    if (m_stoppedCanary.isEmpty() && member.isBetweenRuns() && !member.goesLast && !versions.refuses(*m_application))
        m_stoppedCanary = member.host();
    m_isStartingWithIt |= turn == Trying && !isAlive && member.use != BudgetUse::None && !member.isBetweenRuns();
    if (!isAlive || (!awaitsFirstTrial && turn != Suspected))
        return;
    Waiter waiter;
    if (m_order == TurnOrder::LongestWait) {
        // Compat(0.5.0): Its instances do not say since when they wait, and each write puts them behind all others.
        waiter.since = versions.turnSince != 0 ? versions.turnSince : versions.turnVersion;
        waiter.goesLast = member.goesLast;
    }
    m_candidates.push_back({&member, turn == Suspected, member.cannotWrite, waiter});
}

void VersionTurns::countProgress(const QueueMember &member, const ReportedVersions &versions)
{
    using enum TurnState;
    const Instance &instance = member.instance;
    const std::optional<TurnState> turn = versions.turnFor(*m_application);
    const bool isAlive = instance.isAlive();
    const bool refuses = versions.refuses(*m_application);
    const bool isTrying = turn == Trying || turn == Retrying;
    Trials &trials = turn >= Suspected ? m_second : m_first;

    m_serving += isAlive ? 1 : 0;
    // A service that was stopped before the write must not start with its old version.
    if ((isAlive || turn || refuses) && versions.used != 0 && versions.used < m_application->time.toMicroseconds())
        ++m_earlier[versions.used];
    if (turn == Held || (turn == Blamed && isAlive))
        trials.isHeld = true;
    if ((turn == Passed || turn == Cleared)
        && (isAlive || member.hasTurn() || instance.state == InstanceState::Stopped))
        m_first.hasPassed = trials.hasPassed = true;
    if (isAlive ? isTrying : member.hasTurn() && (isTrying || refuses || member.seenAt != m_now))
        m_first.isRunning = m_second.isRunning = true;

    // A new machine does not know how long a start takes, and is unhealthy until its first one has ended.
    const bool isWell = isAlive || instance.state == InstanceState::Stopped || instance.state == InstanceState::Starting
        || (instance.state == InstanceState::Unhealthy && member.servedAt == 0);
    m_isDoubted |= refuses || (versions.used == m_application->time.toMicroseconds() && !isWell && !member.hasTurn());

    // A refusal counts once the earlier version has worked. A version can also take its instance down with it.
    const bool isLost = instance.state == InstanceState::Silent
        || (instance.state < InstanceState::Crashed && instance.state != InstanceState::Unhealthy
            && member.isDownTooLong(m_now));
    const bool blames = versions.blames(*m_application) && instance.state != InstanceState::Stopped
        && !member.lacksSecret && member.doubt != DoubtState::Comparing;
    if (blames || (turn == Trying && isLost) || (turn == Passed && instance.state == InstanceState::Crashed)) {
        ++m_refusals;
        m_refusedAt = std::max(m_refusedAt, blames ? m_now : instance.since);
    }
}

void VersionTurns::conclude()
{
    std::ranges::sort(m_doubters, {}, &QueueMember::host);
    for (const QueueMember *member : std::exchange(m_doubters, {}))
        m_doubts.at(member->siteAmong(m_sites)).nominate(member->instance, *member->doubt);

    // A master that has come after the loss of an instance has replaced that one, and is no reason for more caution.
    const auto wasThere = [this](const Candidate &one) { return one.member->instance.since <= m_refusedAt; };
    const bool isOnlyMasterLeft = m_order == TurnOrder::LongestWait && m_hasNextCanary && !m_hasReplica
        && std::ranges::any_of(m_candidates, wasThere);
    // A new process does not know that the last one has passed, as with a worker that recycles itself.
    m_first.hasPassed |= (m_hadPassed && !m_isDoubted) || revertTimeIn(m_application->fields());
    m_first.isHeld = !m_first.hasPassed && (m_first.isHeld || m_refusals >= (isOnlyMasterLeft ? 1 : refusalsForHold));
    // While a version is with its canaries, a second trial would only repeat theirs, unless a revert depends on it.
    const bool isWithCanaries = !m_first.hasPassed && m_hasNextCanary && 2 * m_refusals <= m_serving;
    m_second.isHeld = !m_second.hasPassed && (m_second.isHeld || isWithCanaries);
    // The first instance that has recovered may be the only one that serves.
    m_second.isDeferred = std::ranges::any_of(m_doubts, [](const auto &site) { return site.second.isOpen(); });
    rankWaiters();
}

void VersionTurns::rankWaiters()
{
    for (Candidate &candidate : m_candidates) {
        Waiter &waiter = candidate.waiter;
        if (m_now > waiter.since + maxWaitOfMaster && m_newestOnReplica > waiter.since && m_refusals == 0)
            waiter.goesLast = false;
    }
    std::ranges::stable_sort(m_candidates, {}, [](const Candidate &one) {
        return std::tuple(one.waiter.goesLast, one.cannotWrite, one.cannotWrite ? 0 : one.waiter.since);
    });
    std::array<size_t, 2> counts{};
    for (Candidate &candidate : std::exchange(m_candidates, {})) {
        const Trials &trials = candidate.isSecondTrial ? m_second : m_first;
        Waiter &waiter = candidate.waiter;
        waiter.rank = counts.at(candidate.isSecondTrial ? 1 : 0)++;
        waiter.needsCanary = !trials.hasPassed && (!m_isUndo || candidate.isSecondTrial || waiter.goesLast);
        const bool isCanary
            = waiter.rank == 0 && !trials.isRunning && !trials.isDeferred && !(waiter.goesLast && m_hasReplica);
        waiter.isAdmitted = !trials.isHeld && (isCanary || !waiter.needsCanary);
        m_waiters.emplace(candidate.member->host(), waiter);
    }
}

const VersionTurns::Waiter *VersionTurns::waiterOf(const QueueMember &member) const
{
    const auto waiter = m_waiters.find(member.host());
    return waiter == m_waiters.end() || m_rollout ? nullptr : &waiter->second;
}

const Doubts &VersionTurns::doubtsOf(const QueueMember &member) const
{
    return m_doubts.at(member.siteAmong(m_sites));
}

void VersionTurns::describe(const QueueMember *member, TurnPlace &place) const
{
    place.isPaused = bool(m_rollout);
    place.isHeld = m_first.isHeld;
    // Until the version has passed a trial or a rollout, an instance starts with what most others run.
    if (!m_first.hasPassed && !m_isPromoted && (!m_isUndo || m_first.isHeld) && !m_earlier.empty()) {
        const auto mostUsed = std::ranges::max_element(m_earlier, {}, [](const auto &entry) { return entry.second; });
        place.startVersion = momentText(mostUsed->first).toStdString();
    }
    if (!member)
        return;

    const ReportedVersions &versions = member->versions->at(m_application->path());
    // After an exit, a new process asks. It would take a hold of the second trials for one of its first trial.
    const bool isSecond
        = versions.turnFor(*m_application) >= TurnState::Suspected && !hasExited(member->instance.state);
    const Trials &trials = isSecond ? m_second : m_first;
    const Waiter *waiter = waiterOf(*member);
    place.advice = doubtsOf(*member).adviceFor(member->instance, versions, member->doubt);
    place.scoutAdvice = m_scouts.adviceFor(*member, versions, *m_application, m_now);
    place.isHeld = trials.isHeld;
    place.isUntried = waiter ? waiter->needsCanary : !trials.hasPassed && (!m_isUndo || isSecond);
    place.isSecondCanary = place.isUntried && m_refusals > 0;
    place.mayStartWithIt
        = m_order == TurnOrder::LongestWait && member->host() == m_stoppedCanary && !m_isStartingWithIt;
    if (!place.isUntried)
        place.bake = std::chrono::milliseconds(TurnBudget::settleTime / 1000);
    // Only `nesoi run` is starting, beside a service that keeps running.
    if (member->instance.isAlive() && versions.used != 0 && versions.used < m_application->time.toMicroseconds())
        place.startVersion = momentText(versions.used).toStdString();
    // It has had the stored version outside a trial, so its restart is no reason to go back.
    if (versions.used == m_application->time.toMicroseconds() && !versions.lateState && versions.refused == 0)
        place.startVersion.clear();
}

} // namespace nesoi
