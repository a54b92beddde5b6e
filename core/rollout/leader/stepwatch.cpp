// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/stepwatch.h"

#include <algorithm>
#include <functional>
#include <set>
#include <span>
#include <string_view>
#include <utility>

namespace nesoi
{

void StepWatch::Host::beginBake(qint64 length)
{
    Q_ASSERT(isOnTrial() && isAlive);
    phase = Phase::Baking;
    bakedAt = record->updatedAt().toMicroseconds() + length;
}

void StepWatch::Host::leave()
{
    phase = Phase::Gone;
    failure.reset();
    missingSince.reset();
}

void StepWatch::Host::fail(Phase next, RolloutHost cause, qint64 now)
{
    if (role == Role::Tolerated) // Its first failure is counted already.
        return resume();
    if (!failure)
        failedAt = now;
    phase = next;
    failure = std::move(cause);
}

void StepWatch::Host::resume()
{
    Q_ASSERT(phase != Phase::Refused);
    if (phase != Phase::Baking)
        phase = Phase::Trying;
    failure.reset();
}

StepWatch::StepWatch(const Rollout &rollout, qint64 watchedSince, BatchGate &gate)
    : m_application(rollout.candidate.path)
    , m_version(rollout.version())
    , m_step(rollout.step)
    , m_bake(rollout.bake)
    , m_timeout(rollout.healthTimeout())
    , m_maxUnavailable(rollout.maxUnavailable.value_or(InstanceShare()))
    , m_watchedSince(watchedSince)
    , m_gate(&gate)
    , m_sites(std::make_unique<SiteWatch>(rollout))
    , m_stepBegin(rollout.turnsGiven({}))
    , m_stepEnd(m_stepBegin + rollout.steps.at(size_t(m_step) - 1).size())
    , m_turns{.version = m_version.toStdString(), .step = size_t(m_step), .count = m_stepBegin}
{
    std::set<std::string_view> tolerated;
    for (const RolloutHost &host : rollout.tolerated)
        tolerated.insert(host.path);
    std::set<size_t> testedWaves;
    std::vector<WatchedHost> planned = WatchedHost::allOf(rollout);
    m_hosts.reserve(planned.size());
    for (WatchedHost &watched : planned) {
        Host &host = m_hosts.emplace_back(Host{std::move(watched)});
        if (host.step < m_step || (host.step == m_step && !host.takesTurns))
            host.giveTurn();
        host.ownSite = m_sites->find(host.site);
        if (host.step < m_step && !host.isSkipped)
            testedWaves.insert(host.wave);
        if (tolerated.contains(asStd(host.path.text())))
            host.role = Role::Tolerated;
        else if (!rollout.waves.isEmpty() && host.step >= m_step && !testedWaves.contains(host.wave))
            host.role = Role::Canary;
    }
    m_wave = m_hosts[m_stepBegin].wave;
    m_tolerance = m_step > 1 ? std::max(rollout.tolerate.of(m_hosts.size()), tolerated.size()) : 0;
}

StepWatch::Verdict StepWatch::update(const Store &store, const IsHostAlive &isAlive, const RolloutTurns &turns,
                                     qint64 now)
{
    followRepairs(turns);
    follow(turns);
    SiteWatch::Verdict sites = readHosts(store, isAlive, now);
    m_wave = currentWave(now);
    if (std::optional<RolloutHost> failure = failureOfStep(); failure || sites.failure)
        return {.failure = failure ? failure : sites.failure};
    if (sites.awaited != m_turns.lost) {
        RolloutTurns next = m_turns;
        next.lost = std::move(sites.awaited);
        return {.turns = std::move(next)};
    }
    if (m_readHosts < m_hosts.size() || !sites.awaited.empty()
        || std::ranges::any_of(m_hosts, [&](const Host &host) { return isAwaited(host, now); })) {
        m_healthySince.reset();
        m_emptySince.reset();
        return {};
    }
    m_healthySince = m_healthySince.value_or(now);

    const bool isSettled = m_turns.count == m_stepBegin || now >= *m_healthySince + TurnBudget::settleTime;
    const auto awaitsTurn = [](const Host &host) { return host.takesTurns && !host.hasTurn(); };
    const std::span<const Host> step = std::span(m_hosts).subspan(m_stepBegin, m_stepEnd - m_stepBegin);
    if (std::ranges::any_of(step, awaitsTurn))
        return {.turns = isSettled ? nextBatch(now) : std::nullopt};
    // If no host of this step is left, the next one that is available takes their place.
    const std::span<const Host> rest = std::span(m_hosts).subspan(m_stepBegin);
    if (std::ranges::none_of(rest, &Host::isOnTrial)) {
        const auto substitute = std::ranges::find_if(m_hosts, [&](const Host &host) {
            return awaitsTurn(host) && host.wave <= m_wave && isAvailable(host, now);
        });
        if (substitute != m_hosts.end())
            return {.turns = isSettled ? turnsUpTo(size_t(substitute - m_hosts.begin()) + 1, now) : std::nullopt};
    }
    if (std::ranges::none_of(m_hosts, &Host::isOnTrial))
        return awaitAnyHost(now);
    m_emptySince.reset();
    const bool hasBaked = bake(now);
    return {.hasSucceeded = hasBaked, .bakingSince = m_bakingSince};
}

void StepWatch::follow(const RolloutTurns &turns)
{
    if (!turns.isTrying(m_turns.version, m_turns.step)) { // A record of another leader may have replaced it.
        m_turns.count = m_stepBegin;
        m_turns.absent.clear();
        m_turns.lost.clear();
    } else if (turns.count != m_turns.count || turns.absent != m_turns.absent || turns.lost != m_turns.lost) {
        m_turns = turns;
        m_turns.awaitedService.clear();
        m_healthySince.reset();
    } else {
        return;
    }
    m_turns.count = std::clamp(m_turns.count, m_stepBegin, m_hosts.size());
    const std::set<std::string_view> absent(m_turns.absent.begin(), m_turns.absent.end());
    for (size_t i = m_stepBegin; i < m_hosts.size(); ++i) {
        Host &host = m_hosts[i];
        if (!host.takesTurns)
            continue;
        // A turn that no record shows may not have reached its host. It is given again.
        if (i < m_turns.count)
            host.giveTurn();
        else if (host.usedVersion() != m_version && !host.failure)
            host.revokeTurn();
        host.isSkipped = absent.contains(asStd(host.path.text()));
    }
}

/// They outlast the step in which they were added.
void StepWatch::followRepairs(const RolloutTurns &turns)
{
    if (turns.version != m_turns.version || turns.repairs == m_turns.repairs)
        return;
    m_turns.repairs = turns.repairs;
    const std::set<std::string_view> repairs(turns.repairs.begin(), turns.repairs.end());
    for (Host &host : m_hosts)
        host.isRepair = repairs.contains(asStd(host.path.text()));
}

SiteWatch::Verdict StepWatch::readHosts(const Store &store, const IsHostAlive &isAlive, qint64 now)
{
    const bool readsLaterWaves = m_readHosts < m_hosts.size() || now >= m_laterWavesAt;
    if (readsLaterWaves)
        m_laterWavesAt = now + laterWavePause;
    m_readHosts = std::min(m_readHosts + WatchedHost::maxFirstReadings, m_hosts.size());
    const bool readsAll = m_readHosts == m_hosts.size();
    for (Host &host : std::span(m_hosts).first(m_readHosts)) {
        if (!host.hasTurn() && !host.takesTurns && !host.ownSite)
            continue;
        host.hasNewSign = false;
        if (readsLaterWaves || host.hasTurn() || host.wave <= m_wave) {
            const RecordPointer before = host.record;
            host.read(store, isAlive, m_application);
            noteRecord(host, before, now);
        }
        if (host.ownSite && readsAll)
            countInSite(host, now);
    }
    SiteWatch::Verdict sites = readsAll ? m_sites->update(store, isAlive, m_wave, now) : SiteWatch::Verdict();
    for (Host &host : std::span(m_hosts).first(m_readHosts)) {
        if (host.ownSite)
            examineLink(host, now);
        if (host.hasTurn() || host.takesTurns)
            examine(host, now);
        if (isChanging(host, now))
            m_gate->noteChanging(m_application, host.path);
    }
    return sites;
}

/// It is later than that of the step if all hosts of that wave are gone, or were gone when a substitute was chosen.
size_t StepWatch::currentWave(qint64 now) const
{
    const auto next = std::find_if(m_hosts.begin() + qsizetype(m_stepBegin), m_hosts.end(), [&](const Host &host) {
        return host.hasTurn() ? host.phase != Phase::Gone : isAvailable(host, now);
    });
    size_t wave = next == m_hosts.end() ? m_wave : next->wave;
    for (const Host &host : m_hosts)
        wave = host.isOnTrial() ? std::max(wave, host.wave) : wave;
    return wave;
}

void StepWatch::countInSite(const Host &host, qint64 now) const
{
    m_sites->count(*host.ownSite, host, now);
    if (!host.isOnTrial() || host.record || host.hasReported)
        return;
    SiteWatch::Tally &tally = host.ownSite->tally;
    tally.isRestarting = true;
    tally.isOverdue = tally.isOverdue || isOverdue(host, now);
}

/// The hosts of a site neither expire nor come back at the same moment. So a host that has fallen silent with its
/// neighbours has failed only if it stays silent after they are back.
void StepWatch::examineLink(Host &host, qint64 now)
{
    const qint64 ttl = host.ttl.value_or(expiryGrace);
    const bool isLost = host.isIn(SiteWatch::State::Lost);
    if (host.isAlive || isLost)
        host.aliveAt = now;
    if (host.failure || host.isIn(SiteWatch::State::Down)) {
        host.link = Link::Irrelevant;
        host.excusedUntil = SiteWatch::never;
        return;
    }
    if (isLost) {
        host.link = Link::Lost;
        host.missingSince.reset();
    } else {
        host.link = host.ownSite->heardAt < now - ttl / 2 ? Link::Quiet : Link::Up;
    }
    // A heartbeat that other nodes have passed on late shows nothing about the link.
    const bool isAmongLast
        = host.record && !host.isAlive && host.ownSite->lastSign < host.lastSign.toMicroseconds() + ttl / 2;
    if (isAmongLast || (host.isOutOfReach() && host.ownSite->heardAt <= host.aliveAt))
        host.excusedUntil = now + std::max(expiryGrace, ttl);
}

void StepWatch::examine(Host &host, qint64 now)
{
    const bool usesCandidate = host.usedVersion() == m_version;
    host.hasReported = host.hasReported || usesCandidate;
    if (host.isUnrepaired())
        return host.hasTurn() ? host.leave() : void();
    if (std::optional<RolloutHost> refusal = host.refusalOf(m_version)) // It says more than any other failure.
        return host.fail(Phase::Refused, *std::move(refusal), now);
    if (usesCandidate)
        host.giveTurn();
    if (host.phase == Phase::Waiting)
        return host.missingSince.reset();
    if (host.phase == Phase::Refused)
        return;
    if (host.isSkipped || host.hasStopped(m_version) || host.isIn(SiteWatch::State::LeftOut))
        return host.leave();

    if (host.isAlive && usesCandidate) {
        host.missingSince.reset();
    } else {
        host.missingSince = host.missingSince.value_or(now);
        host.interruptBake();
    }
    if ((host.missingSince || host.restarts > 0) && !host.failure && !isChanging(host, now)
        && m_gate->isChangedByOther(m_application, host.path)) {
        host.restarts = 0;
        if (host.missingSince) {
            host.missingSince = now;
            host.excusedUntil = now + m_timeout;
        }
    }
    if (std::optional<RolloutHost> failure = failureOf(host, now))
        host.fail(Phase::Failed, *std::move(failure), now);
    else
        host.resume();
}

/// Returns whether a host is awaited because of its turn. If it is missing later, something else may be the cause.
bool StepWatch::isChanging(const Host &host, qint64 now) const
{
    return isAwaited(host, now) && (host.failure || (host.step >= m_step && !host.hasReported));
}

/// Counts restarts. before: the host's record at the last call.
void StepWatch::noteRecord(Host &host, const RecordPointer &before, qint64 now)
{
    const RecordPointer &record = host.record;
    if (!record) {
        if (before && host.isOnTrial() && !host.missingSince) {
            ++host.restarts;
            host.trialId.clear();
        }
        return;
    }
    if (before && before->version() == record->version())
        return;
    host.heardAt = now;
    if (before && before->changedAt == record->changedAt)
        return;
    if (before && record->replaces != before->changedAt) // The host may have been deleted between two calls.
        host.interruptBake();
    if (host.reportedTrial.isEmpty() || !host.hasTurn())
        return;
    // An instance that is killed does not delete its host, and may be back before that expires.
    if (const QByteArray last = std::exchange(host.trialId, host.reportedTrial);
        !last.isEmpty() && last != host.trialId) {
        ++host.restarts;
        host.interruptBake();
    }
}

std::optional<RolloutHost> StepWatch::failureOf(const Host &host, qint64 now) const
{
    if (hasExpired(host, now))
        return RolloutHost{host.path.text().toStdString(), HostCause::Expired, "Its heartbeats have stopped."};
    // Compat(0.3.0): Clients and consoles match "It " at the start of each HostCause::Silent sentence. Like
    // subcauseInOldSentence(), they match "again and again" in this one, and "has ended" in silence().
    if (host.restarts > maxRestarts)
        return RolloutHost{host.path.text().toStdString(), HostCause::Restarts,
                           "It has restarted again and again since the change."};
    return isOverdue(host, now) && !host.isOutOfReach() ? std::optional(silence(host)) : std::nullopt;
}

RolloutHost StepWatch::silence(const Host &host) const
{
    const std::string time = " within " + QByteArray::number(double(m_timeout) / 1e6).toStdString() + " s.";
    if (!host.record)
        return {host.path.text().toStdString(), HostCause::Ended, "It has ended, and has not registered again" + time};
    return {host.path.text().toStdString(), HostCause::Silent, "It has not become healthy with the change" + time};
}

/// Returns nothing unless a canary has failed, or more hosts than the rollout tolerates.
std::optional<RolloutHost> StepWatch::failureOfStep() const
{
    const auto hasFailed = [](const Host &host) { return host.failure || host.role == Role::Tolerated; };
    if (size_t(std::ranges::count_if(m_hosts, hasFailed)) <= m_tolerance) {
        const auto canary
            = std::ranges::find_if(m_hosts, [](const Host &host) { return host.role == Role::Canary && host.failure; });
        return canary == m_hosts.end() ? std::nullopt : canary->failure;
    }
    const auto weight
        = [](const Host &host) { return std::pair(host.failure.has_value(), host.phase == Phase::Refused); };
    return std::ranges::max_element(m_hosts, {}, weight)->failure;
}

bool StepWatch::hasExpired(const Host &host, qint64 now) const
{
    return host.record && !host.isAlive && now >= m_watchedSince + std::max(expiryGrace, host.ttl.value_or(0))
        && now >= host.excusedUntil;
}

bool StepWatch::isOverdue(const Host &host, qint64 now) const
{
    return host.missingSince && now >= *host.missingSince + m_timeout + (host.takesTurns ? reportGrace : 0);
}

/// Returns whether a host is on its way to the candidate, or on its way back after a failure that is tolerated.
bool StepWatch::isAwaited(const Host &host, qint64 now) const
{
    if (!host.failure)
        return host.isOnTrial() && host.missingSince;
    const bool isBack = host.isAlive && host.usedVersion() != m_version;
    return !isBack && !host.hasStopped(m_version) && now < host.failedAt + m_timeout;
}

/// Returns whether a host that has not had its turn can be expected to take it.
bool StepWatch::isAvailable(const Host &host, qint64 now) const
{
    return host.record && !host.isUnrepaired() && !hasExpired(host, now) && !host.hasStopped(m_version)
        && !host.isIn(SiteWatch::State::LeftOut);
}

std::optional<RolloutTurns> StepWatch::nextBatch(qint64 now) const
{
    TurnBudget budget(m_maxUnavailable, std::bind_front(&BatchGate::limitOf, m_gate));
    for (const Host &host : m_hosts) {
        const bool isUnread = !host.hasTurn() && !host.takesTurns;
        if (host.isAlive || isUnread)
            budget.count(host, false);
    }
    size_t count = m_turns.count;
    for (; count < m_stepEnd; ++count) {
        const Host &host = m_hosts[count];
        if (!host.hasTurn() && isAvailable(host, now) && !budget.take(host))
            break;
    }
    return turnsUpTo(count, now);
}

BatchGate::Hosts StepWatch::batchOf(const RolloutTurns &next) const
{
    BatchGate::Hosts batch;
    for (size_t i = m_turns.count; i < next.count; ++i)
        batch.insert(m_hosts[i].path);
    return batch;
}

/// Returns nothing if there is no new turn, or if it is not known yet whether one of the hosts has expired.
std::optional<RolloutTurns> StepWatch::turnsUpTo(size_t count, qint64 now) const
{
    if (count <= m_turns.count)
        return std::nullopt;
    RolloutTurns turns = m_turns;
    for (; turns.count < count; ++turns.count) {
        const Host &host = m_hosts[turns.count];
        if (host.hasTurn() || !host.takesTurns)
            continue;
        if (!isAvailable(host, now))
            turns.absent.push_back(host.path.text().toStdString());
        else if (!host.isAlive)
            return std::nullopt;
    }
    return turns;
}

/// All hosts that have had their turn are gone or have failed, and no other one can take it.
StepWatch::Verdict StepWatch::awaitAnyHost(qint64 now)
{
    const auto failed = std::ranges::find_if(m_hosts, [](const Host &host) { return host.failure.has_value(); });
    if (failed != m_hosts.end())
        return {.failure = failed->failure};
    if (std::optional<RolloutHost> loss = m_sites->failureWithoutHosts())
        return {.failure = std::move(loss)};
    m_emptySince = m_emptySince.value_or(now);
    return {.failure = now < *m_emptySince + m_timeout ? std::nullopt : std::optional(silence(m_hosts[m_stepBegin]))};
}

/// All hosts on trial are alive with the candidate. Returns whether they have been for the whole bake.
bool StepWatch::bake(qint64 now)
{
    const auto awaitsBake = [](const Host &host) { return host.isOnTrial() && host.phase != Phase::Baking; };
    if (std::ranges::any_of(m_hosts, awaitsBake)) {
        m_bakingSince = now;
        for (Host &host : m_hosts) {
            if (host.isOnTrial())
                host.beginBake(m_bake);
        }
    }
    const qint64 end = m_bakingSince + m_bake;
    const auto isProven = [end](const Host &host) { return !host.isOnTrial() || hasOutlivedBake(host, end); };
    return now >= end && std::ranges::all_of(m_hosts, isProven);
}

/// Returns whether the host was still healthy after the bake. A failing one would seem alive until its ttl ends.
bool StepWatch::hasOutlivedBake(const Host &host, qint64 bakeEnd)
{
    if (!host.ttl)
        return true;
    // A heartbeat may be an old one that has arrived late. Or its time is early because a clock was set back.
    return host.heardAt > bakeEnd + (host.record->updatedAt().toMicroseconds() >= host.bakedAt ? 0 : *host.ttl);
}

MetricHosts StepWatch::metricHosts() const
{
    MetricHosts hosts;
    for (const Host &host : m_hosts) {
        if (host.isOnTrial())
            hosts.candidates.push_back(host.path);
        else if (!host.hasTurn() && (host.isAlive || !host.takesTurns))
            hosts.others.push_back(host.path);
        if (host.isOnTrial() && host.step < m_step)
            hosts.earlier.push_back(host.path);
    }
    return hosts;
}

void StepWatch::conclude(Rollout &rollout, const Verdict &verdict) const
{
    for (const Host &host : m_hosts) {
        if (host.failure && host.failure != verdict.failure && rollout.tolerated.size() < m_tolerance)
            rollout.tolerated.push_back(*host.failure);
        if (host.isSkipped && host.step < m_step)
            continue;
        if (host.isIn(SiteWatch::State::LeftOut) && !host.failure)
            rollout.skipped.push_back({host.path.text().toStdString(), HostCause::CutOff});
        else if (host.phase == Phase::Gone)
            rollout.skipped.push_back(
                {host.path.text().toStdString(), host.hasStopped(m_version) ? HostCause::Stopped : HostCause::Dead});
    }
    if (!verdict.hasSucceeded)
        return;
    RolloutSteps steps(rollout.steps.size());
    for (const Host &host : std::span(m_hosts).subspan(m_stepBegin)) {
        // In a site, a host keeps its seat after its turn. It may come back with the candidate, and the others
        // need the same places for a rollback even if they have missed this record.
        if (host.ownSite ? host.hasTurn() || !host.isIn(SiteWatch::State::LeftOut) : host.phase != Phase::Gone)
            steps[size_t(host.hasTurn() ? m_step : host.step) - 1].push_back(host.path);
    }
    // The number of the step is the rank of the record, so the steps that have begun stay even without any host.
    for (size_t step = 0; step < size_t(m_step); ++step) {
        if (steps[step].empty())
            steps[step] = rollout.steps[step];
    }
    std::erase(steps, std::vector<ResourcePath>());
    rollout.steps = std::move(steps);
}

} // namespace nesoi
