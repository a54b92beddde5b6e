// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedinstance.h"

#include "config/formats/format.h"
#include "store/recordfields.h"

#include <QByteArrayList>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <utility>

namespace nesoi::simulation
{

namespace
{

using Flaw = SimulatedConfig::Flaw;

constexpr VirtualTime instanceTick = 200 * millisecond;
constexpr VirtualTime instanceTtl = 3 * second;
constexpr VirtualTime failedCheckTime = 1400 * millisecond; // Until the instance gives up. Its host is still alive.

/// Returns an attribute of a host that has a value for the application.
QByteArray attributeOfShop(const char *name, const QByteArray &value)
{
    return jsonString(name) + ": {" + jsonString(RolloutChecker::application().text()) + ": " + value + '}';
}

/// Replaces known, and returns whether the record is another one. Both may be null.
bool exchangeRecord(RecordPointer &known, const RecordPointer &record)
{
    const RecordPointer before = std::exchange(known, record);
    return before && record ? before->version() != record->version() : before != record;
}

} // namespace

SimulatedInstance::SimulatedInstance(Cluster &cluster, RolloutChecker &rollouts, InstanceChecker &checker,
                                     SimulatedSites *sites, ResourcePath host, bool isOld)
    : m_cluster(cluster)
    , m_rollouts(rollouts)
    , m_checker(checker)
    , m_sites(sites)
    , m_random(cluster.random().split())
    , m_host(std::move(host))
    , m_isOld(isOld)
    , m_process{.rule = CandidateRule(m_host.text().toStdString(), {}), .trialId = "0"}
    , m_nextStop(m_random.between(10 * second, sites ? 15 * minute : 2 * minute))
{
    m_checker.add(m_host);
    m_cluster.timeline().after(m_random.between(0, second), [this] { tick(); });
}

void SimulatedInstance::tick()
{
    m_cluster.timeline().after(instanceTick, [this] { tick(); });
    if (now() < m_nextStart)
        return;
    if (!m_node || !m_node->isServing() || m_node->isLeaving() || m_random.chance(0.01))
        m_node = m_cluster.anyLive();
    if (m_sites)
        m_node = m_sites->nodeOf(m_host, m_node);
    if (m_node)
        read();
    if (!m_application)
        return;
    if (m_process.failsAt && now() >= *m_process.failsAt)
        fail();
    follow();
    if (isHealthy())
        m_checker.healthy(m_host, runningCandidate());
    if (!m_isHealed && now() >= m_nextStop) {
        stop();
        return;
    }
    if (isHealthy() && now() >= m_nextHeartbeat)
        sendHeartbeat();
    sendReport(false);
}

// ---- The records

/// Keeps the last application if it is deleted.
void SimulatedInstance::read()
{
    static const ResourcePath application = RolloutChecker::application();
    static const ResourcePath rollout = application.part(ResourceKind::Rollout);
    static const ResourcePath turns = rollout.part(ResourceKind::Turns);
    const Store &store = m_node->store();
    const RecordPointer stored = store.find(application);
    if (stored && (!m_application || m_isHealed || supersedes(*stored, *m_application))
        && exchangeRecord(m_application, stored))
        receiveApplication();
    const bool hasRolloutChanged = exchangeRecord(m_process.rollout, store.find(rollout));
    const bool haveTurnsChanged = exchangeRecord(m_process.nodeTurns, store.find(turns));
    // One node in three sends the whole record, like a node of 0.2.0.
    if (m_process.rollout && !m_isOld && m_node->number() % 3 != 2) {
        readPart(hasRolloutChanged || haveTurnsChanged);
    } else if (const bool hadPart = !std::exchange(m_process.meaning, {}).empty(); hadPart || hasRolloutChanged) {
        readRollout(m_process.rollout,
                    m_process.rollout ? *parseStrictJson(asStd(m_process.rollout->body())) : ConfigValue());
    }
    if (!exchangeRecord(m_process.turns, m_process.rule.awaitsTurn() ? store.find(turns) : RecordPointer())
        || !m_process.turns)
        return;
    m_process.rule.observeTurns(givenTurns(m_process.turns), ruleTime());
    if (m_process.rollbackSeenAt)
        m_process.rollbackSeenAt = now();
}

void SimulatedInstance::receiveApplication()
{
    const Program last
        = std::exchange(m_stored, {m_application->time.toUpdatedAt(), RolloutChecker::numberIn(m_application->body())});
    if (!std::exchange(m_process.late, std::nullopt))
        m_process.kept = last;
    const Program &running = m_process.running;
    if (m_isOld || !hasLatecomerRules(*m_application) || running.version.isEmpty() || running.config == m_stored.config)
        return;
    trace("is late for", m_stored.config);
    m_process.late.emplace();
    m_sites->checker().waits(m_host, *m_application);
}

RolloutTurns SimulatedInstance::givenTurns(const RecordPointer &record) const
{
    RolloutTurns given = turnsIn(record);
    if (has(Mutant::TryOutOfTurn) && given.phase == RolloutTurns::Phase::Trying)
        given.count += 100;
    return given;
}

/// The instance gets its part only if the meaning has changed, or if the rule asks for it.
void SimulatedInstance::readPart(bool hasChanged)
{
    const std::optional<CandidateRule::Time> refreshTime = m_process.rule.refreshTime();
    const bool refreshes
        = refreshTime && ruleTime() >= *refreshTime && std::exchange(m_process.refreshTime, refreshTime) != refreshTime;
    if (!hasChanged && !refreshes && !m_process.meaning.empty())
        return;
    RolloutSeats seats(*parseStrictJson(asStd(m_process.rollout->body())));
    seats.setTurns(givenTurns(m_process.nodeTurns));
    const RolloutPart part = seats.partOf(asStd(m_host.text()));
    if (std::exchange(m_process.meaning, part.meaning()) == part.meaning() && !refreshes)
        return;
    const std::optional<CandidateRule::Time> due = m_process.rule.dueTime();
    readRollout(m_process.rollout, *parseStrictJson(part.print("{}")));
    if (m_process.rollbackSeenAt && part.released > 0 && m_process.rule.dueTime() != due)
        m_process.rollbackSeenAt = now();
}

void SimulatedInstance::readRollout(const RecordPointer &record, const ConfigValue &response)
{
    if (!record) {
        m_process.rule.observeAbsence(ruleTime());
        return;
    }
    if (!m_process.rule.observe(response, ruleTime()))
        return;
    const Rollout &rollout = m_rollouts.rolloutIn(*record);
    m_process.offered = {rollout.version(), RolloutChecker::numberIn(rollout.candidate.text), true};
    if (m_process.running.isCandidate && (rollout.isRolledBack() || rollout.version() > m_process.running.version))
        m_process.rollbackSeenAt = m_process.rollbackSeenAt.value_or(now());
}

/// Lets the program run what the rule says.
void SimulatedInstance::follow()
{
    CandidateRule &rule = m_process.rule;
    const Program &running = m_process.running;
    if (!has(Mutant::NoReturnTimer))
        rule.advanceTo(ruleTime());
    if (!isHealthy() || asStd(running.version) != rule.candidate() || has(Mutant::ReturnOutOfTurn)
        || (has(Mutant::ReturnAtNextRollout) && m_process.offered.version != running.version))
        rule.skipQueue();
    if (rule.candidate() != asStd(m_process.candidate.version))
        m_process.candidate = rule.candidate().empty() ? Program() : m_process.offered;

    const Program &candidate = m_process.candidate;
    bool tries = candidate.isCandidate && candidate.version != m_process.refusedVersion
        && rule.base() == asStd(m_stored.version);
    const Flaw flaw = tries ? flawOf(candidate) : Flaw::None;
    if (flaw == Flaw::Verify)
        refuse(candidate, "verify");
    else if (flaw == Flaw::Deaf)
        m_checker.failed(m_host, candidate.config, "silent", false);
    tries = tries && flaw != Flaw::Verify && flaw != Flaw::Deaf;
    if (tries && m_process.late)
        m_process.late.emplace();
    const Program wanted = tries ? candidate : m_sites ? followAsLatecomer() : m_stored;
    if (wanted.version != running.version || wanted.isCandidate != running.isCandidate)
        use(wanted);
    else if (m_process.rollbackSeenAt && !m_sites) // With waves, it may wait for its turn in the next rollout.
        m_checker.lingers(m_host, running.config, *m_process.rollbackSeenAt);
}

/// Returns what the program must run unless a rollout has a candidate for it.
SimulatedInstance::Program SimulatedInstance::followAsLatecomer()
{
    const Program &running = m_process.running;
    std::optional<LatecomerRule> &late = m_process.late;
    // Like the VersionRule, it does not leave a candidate for a version that is outdated already.
    const bool mayStay = running.isCandidate && running.version != m_process.refusedVersion;
    if (mayStay && !m_isHealed && m_process.rule.base() > asStd(m_stored.version))
        return running;
    if (!late)
        return m_stored;
    if (m_process.refusedVersion == m_stored.version) {
        late.emplace();
        if (m_isHealed) // The cause has gone.
            m_process.refusedVersion.clear();
        return m_process.kept;
    }
    if (const LateState before = late->state(); m_node && before != LateState::Trying && now() >= m_process.asksAt) {
        if (const auto place = m_sites->placeOf(*m_node, m_host); place && place->version == asStd(m_stored.version))
            late->observe(*place, isHealthy(), ruleTime());
        m_process.asksAt = now() + late->pause().count() * second;
        if (late->state() == LateState::Trying)
            m_sites->checker().triesLate(m_host, m_stored.config);
    }
    if (late->state() != LateState::Trying)
        return mayStay && running.version < m_stored.version ? running : m_process.kept;
    if (late->processCheck(isHealthy() && running.version == m_stored.version, ruleTime()))
        late.reset();
    return {m_stored.version, m_stored.config, late.has_value()};
}

// ---- The program

void SimulatedInstance::use(const Program &program)
{
    const bool wasHealthy = isHealthy();
    const Program last = std::exchange(m_process.running, program);
    const bool isRolledBack = std::exchange(m_process.rollbackSeenAt, std::nullopt).has_value();
    m_clockAhead.reset();
    m_nextHeartbeat = 0;
    // A flawed application, which a client has forced, would end the run. So only candidates do harm.
    m_process.failsAt.reset();
    if (!last.version.isEmpty() && last.config == program.config && !program.isCandidate)
        return;
    trace("starts with", program.config);
    restartProgram();
    if (m_sites)
        m_sites->checker().restarts(m_host, m_process.readyAt, wasHealthy,
                                    program.isCandidate ? program.config : last.config,
                                    !program.isCandidate                      ? "returns"
                                        : program.version == m_stored.version ? "catches up"
                                                                              : "tries");
    const bool returns = last.isCandidate && m_process.rule.base() == asStd(m_stored.version);
    if (!m_process.rule.timeout() || (!program.isCandidate && !returns))
        return;
    if (wasHealthy && program.isCandidate)
        m_checker.takesTurn(m_host, program.config, "tries it");
    else if (wasHealthy && isRolledBack) // Otherwise it has come back from a stop too late for its step.
        m_checker.takesTurn(m_host, last.config,
                            m_process.offered.version == last.version ? "returns" : "returns in the next rollout");
    else if (!wasHealthy && last.isCandidate)
        m_checker.recovers(m_host, last.config);
}

void SimulatedInstance::restartProgram()
{
    unregister();
    const Flaw flaw = flawOf(m_process.running);
    m_process.startedAt = now();
    m_process.readyAt = now() + m_random.between(300 * millisecond, 2 * second);
    if (flaw == Flaw::Stall)
        m_process.failsAt = now();
    else if (flaw != Flaw::None)
        m_process.failsAt = m_process.readyAt + m_random.between(-300 * millisecond, maxFlawDelay);
    if (flaw != Flaw::None && m_random.chance(0.3)) // A liveness probe stops it.
        m_nextStop = std::min(m_nextStop, m_process.failsAt.value_or(0) + m_random.between(0, second));
}

bool SimulatedInstance::isHealthy() const
{
    return !m_process.running.version.isEmpty() && now() >= m_process.readyAt
        && (!m_process.failsAt || now() < *m_process.failsAt);
}

/// Called at each tick while the flaw of the candidate shows.
void SimulatedInstance::fail()
{
    const Program &running = m_process.running;
    const Flaw flaw = flawOf(running);
    m_checker.unhealthy(m_host);
    const VirtualTime givesUpAt = m_isRegistered ? m_process.failsAt.value_or(0) + failedCheckTime
                                                 : m_process.startedAt + InstanceChecker::timeout;
    if (flaw == Flaw::Exit)
        refuse(running, "exit");
    else if (flaw == Flaw::Hang)
        m_checker.failed(m_host, running.config, m_isRegistered ? "expired" : "silent", false);
    else if (now() >= givesUpAt)
        refuse(running, "check");
}

void SimulatedInstance::refuse(const Program &program, const char *cause)
{
    trace("refuses", program.config);
    m_process.refusedVersion = program.version;
    m_process.cause = cause;
    m_nextHeartbeat = 0;
    m_checker.failed(m_host, program.config, cause, m_process.rule.timeout().has_value());
}

/// A supervisor or an autoscaler stops the instance. It comes back later.
void SimulatedInstance::stop()
{
    trace("is stopped with", m_process.running.config);
    if (m_process.running.isCandidate && !isHealthy())
        refuse(m_process.running, "check");
    if (has(Mutant::FailureAsStop))
        m_process.refusedVersion.clear();
    unregister();
    sendReport(!has(Mutant::MuteStop));
    m_checker.stopped(m_host);
    if (m_sites)
        m_sites->checker().stopped(m_host);
    m_process = {.rule = CandidateRule(m_host.text().toStdString(), m_process.rule.lastFailure()),
                 .trialId = QByteArray::number(now())};
    m_nextStart = now() + m_random.between(0, m_isOld || m_random.chance(0.4) ? second : 20 * second);
    m_nextStop = m_nextStart + m_random.between(10 * second, m_sites ? 15 * minute : 2 * minute);
}

// ---- The host

void SimulatedInstance::unregister()
{
    m_checker.unhealthy(m_host);
    if (std::exchange(m_isRegistered, false) && m_node)
        m_node->write(m_host, std::nullopt);
}

void SimulatedInstance::sendHeartbeat()
{
    if (!m_node)
        return;
    QByteArray body = R"({"endpoints": {}, "nesoi_rollout": 1, "reap": 3600, "ttl": )"
        + QByteArray::number(instanceTtl / second) + R"(, "name": )" + jsonString(m_host.name()) + ", "
        + attributeOfShop(host_attribute::used, jsonString(m_process.running.version));
    if (!m_isOld)
        body += R"(, "nesoi_turns": 1)";
    if (m_process.running.isCandidate)
        body += R"(, "nesoi_trial": )" + jsonString(m_process.trialId);
    if (!m_process.refusedVersion.isEmpty() && !has(Mutant::MuteFailure))
        body += ", " + refusedAttribute();
    const bool hasRefusedStored = m_process.refusedVersion == m_stored.version;
    if (m_sites) {
        body += R"(, "labels": [)" + jsonString(QByteArray(1, siteOf(m_host))) + ']';
        m_sites->checker().beats(m_host, m_process.running.config,
                                 hasRefusedStored ? std::optional(m_stored.config) : std::nullopt);
    }
    if (m_process.late && !hasRefusedStored)
        body += ", "
            + attributeOfShop(host_attribute::late,
                              jsonString(QByteArrayView(lateStateNames.at(size_t(m_process.late->state())))));
    noteClock();
    if (m_isOld)
        m_node->write(m_host, body + '}');
    else
        m_node->heartbeat(m_host, body + '}', m_heartbeats);
    m_isRegistered = true;
    m_nextHeartbeat = now() + instanceTtl / 3;
}

void SimulatedInstance::sendReport(bool isStopped)
{
    if (!m_node || m_isOld || (!isStopped && m_process.refusedVersion.isEmpty()))
        return;
    const QByteArray rollout = toByteArray(m_process.rule.versionToReport());
    QByteArrayList attributes;
    if (!rollout.isEmpty() && m_process.refusedVersion == rollout && !has(Mutant::MuteFailure))
        attributes.append(refusedAttribute());
    if (!rollout.isEmpty() && isStopped)
        attributes.append(attributeOfShop(host_attribute::stopped, jsonString(rollout)));
    const QByteArray report = attributes.join(", ");
    if (std::exchange(m_process.report, report) == report || report.isEmpty())
        return;
    m_node->write(m_host.part(ResourceKind::Report), '{' + report + '}');
    if (has(Mutant::ReportByHeartbeat) && !isStopped)
        sendHeartbeat();
}

QByteArray SimulatedInstance::refusedAttribute() const
{
    return attributeOfShop(host_attribute::refused,
                           R"({"cause": )" + jsonString(m_process.cause) + R"(, "version": )"
                               + jsonString(m_process.refusedVersion) + '}');
}

void SimulatedInstance::noteClock()
{
    const RecordPointer last = m_node->store().findIncludingTombstone(m_host);
    const qint64 ahead = std::max(m_node->clusterMicroseconds(), last ? last->updatedAt().toMicroseconds() : 0) - now();
    m_clockAhead = m_clockAhead.value_or(ahead);
    if (std::abs(ahead - *m_clockAhead) > second / 2)
        m_rollouts.config(m_process.running.config).hasMetWrongClock = true;
}

Flaw SimulatedInstance::flawOf(const Program &program)
{
    const SimulatedConfig &known = m_rollouts.config(program.config);
    if (!program.isCandidate || std::ranges::count(known.hits, m_host) == 0)
        return Flaw::None;
    if (program.version > m_stored.version || !m_process.late)
        return known.flaw;
    return m_isHealed ? Flaw::None : Flaw::Exit;
}

CandidateRule::Time SimulatedInstance::ruleTime() const
{
    return CandidateRule::Time(std::chrono::microseconds(now()));
}

void SimulatedInstance::trace(const char *what, int config)
{
    m_cluster.trace().add(TraceLog::noNode,
                          [&] { return m_host.text() + ' ' + what + ' ' + QByteArray::number(config); });
}

} // namespace nesoi::simulation
