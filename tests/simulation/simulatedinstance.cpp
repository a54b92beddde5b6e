// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedinstance.h"

#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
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
constexpr VirtualTime maxStartTime = 2 * second;
/// Only the next health check shows that a start is over.
constexpr VirtualTime maxMeasuredStart = maxStartTime + second + 2 * instanceTick;

/// Returns an attribute of a host that has a value for the application.
QByteArray attributeOfShop(const char *name, const QByteArray &value)
{
    return jsonString(name) + ": {" + jsonString(RolloutChecker::application().text()) + ": " + value + '}';
}

QByteArray refusedAttribute(const RefusedVersion &refusal)
{
    return attributeOfShop(host_attribute::refused,
                           R"({"cause": )" + jsonString(toByteArray(refusal.cause.name())) + R"(, "version": )"
                               + jsonString(toByteArray(refusal.version)) + '}');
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
    , m_reporter(cluster, m_host, isOld)
    , m_process(newProcess({}, {client::Ledger::Memory()}))
    , m_nextStop(m_random.between(10 * second, sites ? 15 * minute : 2 * minute))
{
    m_checker.add(m_host);
    m_cluster.timeline().after(m_random.between(0, second), [this] { tick(); });
}

SimulatedInstance::Process SimulatedInstance::newProcess(const std::string &lastFailure,
                                                         const std::vector<client::Ledger::Memory> &memories) const
{
    return {.rule = CandidateRule(m_host.text().toStdString(), lastFailure),
            .runner
            = std::make_unique<SimulatedRunner>(m_cluster, SimulatedRunner::Options{.verifies = true}, memories),
            .trialId = QByteArray::number(now())};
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
    if (m_node && m_reporter.hasFate() && m_reporter.isServing())
        m_reporter.meetFate(*m_node, sharedAttributes(version()));
    if (m_reporter.hasEnded())
        return;
    if (m_node) {
        m_reporter.sendPending(*m_node);
        read();
    }
    if (!m_application)
        return;
    if (isFailing())
        showFlaw();
    if (m_process.application != m_application)
        receiveApplication();
    offerCandidate();
    askForPlace();
    verify();
    followPlan();
    if (isHealthy())
        m_checker.healthy(m_host, runningCandidate());
    if (!m_isHealed && now() >= m_nextStop) {
        stop();
        return;
    }
    if (now() >= m_nextCheck)
        check();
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
    if (stored && !haveSameVersion(stored, m_application)
        && (!m_application || m_isHealed || supersedes(*stored, *m_application)))
        m_application = stored;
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
    const client::SharedOffer offer = SimulatedRunner::offerOf(*m_application);
    m_process.application = m_application;
    m_stored = programOf(*offer);
    ledger().store(
        offer, !m_isOld && hasLatecomerRules(*m_application) ? client::TurnReason::Waves : client::TurnReason::None);
    if (ledger().awaitedVersion().empty())
        return;
    trace("is late for", m_stored.config);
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
    m_process.offered = SimulatedRunner::offerOf(rollout.version(), rollout.candidate.text);
    m_process.offered.source = client::Offer::Source::Rollout;
    m_process.offered.timeout = double(InstanceChecker::timeout) / second;
    if (m_process.running.isCandidate && (rollout.isRolledBack() || rollout.version() > m_process.running.version))
        m_process.rollbackSeenAt = m_process.rollbackSeenAt.value_or(now());
}

void SimulatedInstance::offerCandidate()
{
    CandidateRule &rule = m_process.rule;
    const std::string_view running = asStd(m_process.running.version);
    if (!has(Mutant::NoReturnTimer))
        rule.advanceTo(ruleTime());
    if (!isHealthy() || running != rule.candidate() || has(Mutant::ReturnOutOfTurn)
        || (has(Mutant::ReturnAtNextRollout) && m_process.offered.version() != running))
        rule.skipQueue();

    client::SharedOffer &candidate = m_process.candidate;
    if (rule.candidate().empty()) {
        candidate.reset();
    } else if (!candidate || candidate->version() != rule.candidate()) {
        if (const std::optional<CandidateRule::Duration> timeout = rule.timeout())
            m_process.offered.dueAt = ruleTime() + *timeout;
        candidate = std::make_shared<const client::Offer>(m_process.offered);
    }
    const bool isDeaf = candidate && flawOf(programOf(*candidate)) == Flaw::Deaf;
    if (isDeaf)
        m_checker.failed(m_host, programOf(*candidate).config, "silent", false);
    ledger().setRollout(rule.base(), isDeaf ? nullptr : candidate);
}

void SimulatedInstance::askForPlace()
{
    if (!m_node || now() < m_process.asksAt || ledger().awaitedVersion().empty())
        return;
    if (const std::optional<TurnPlace> place = m_sites->placeOf(*m_node, m_host))
        controller().observePlace(ledger(), *place, ruleTime());
    m_process.asksAt = now() + ledger().turn().pause().count() * second;
}

// ---- The program

void SimulatedInstance::verify()
{
    while (const client::SharedOffer offer = ledger().toVerify()) {
        const Program program = programOf(*offer);
        if (flawOf(program) != Flaw::Verify) {
            ledger().verified(std::nullopt);
            continue;
        }
        trace("cannot verify", program.config);
        m_checker.failed(m_host, program.config, "verify", m_process.rule.timeout().has_value());
        ledger().verified(RefusedVersion{HostCause::Verify, "It is invalid."});
    }
}

void SimulatedInstance::followPlan()
{
    const bool hasStarted = m_process.runner->followPlan();
    if (!controller().isRunning())
        return m_cluster.writeChecker().violated(m_host.text() + " runs no program");
    const Program &running = m_process.running;
    const std::optional<RefusedVersion> refusal = ledger().refusal();
    if (refusal != m_process.refusal || ledger().lateState() != m_process.lateState)
        m_nextCheck = 0;
    m_process.refusal = refusal;
    m_process.lateState = ledger().lateState();
    // The Controller decides how long a health check may fail.
    if (isFailing() && m_process.flaw != Flaw::Exit && refusal && refusal->version == asStd(running.version))
        noteFailure("check");

    const Program written = programOf(*ledger().written());
    if (hasStarted)
        start(written);
    else if (written != running && written.config == running.config)
        rename(written);
    else if (m_process.rollbackSeenAt && !m_sites) // With waves, it may wait for its turn in the next rollout.
        m_checker.lingers(m_host, running.config, *m_process.rollbackSeenAt);
}

/// What the program runs is now known as this version.
void SimulatedInstance::rename(const Program &program)
{
    m_process.running = program;
    m_process.base = m_application->version();
    m_process.rollbackSeenAt.reset();
    m_process.flaw = m_process.flaw == Flaw::None ? Flaw::None : flawOf(program);
    m_clockAhead.reset();
    m_nextCheck = 0;
}

void SimulatedInstance::start(const Program &program)
{
    const bool wasHealthy = isHealthy();
    const bool isRolledBack = m_process.rollbackSeenAt.has_value();
    const Program last = m_process.running;
    if (!last.version.isEmpty())
        unregister(InstanceState::Restarting);
    rename(program);
    trace("starts with", program.config);
    restartProgram();
    m_checker.starts(m_host, program.version, program.config);
    if (m_sites && program.isCandidate && program.version == m_stored.version)
        m_sites->checker().triesLate(m_host, program.config);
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
                            m_process.offered.version() == asStd(last.version) ? "returns"
                                                                               : "returns in the next rollout");
    else if (!wasHealthy && last.isCandidate)
        m_checker.recovers(m_host, last.config);
}

void SimulatedInstance::restartProgram()
{
    const Flaw flaw = flawOf(m_process.running);
    m_process.flaw = flaw;
    m_process.readyAt = now() + m_random.between(300 * millisecond, maxStartTime);
    m_process.mayStartUntil = now() + maxMeasuredStart;
    if (flaw == Flaw::Stall)
        m_process.failsAt = now();
    else if (flaw != Flaw::None)
        m_process.failsAt = m_process.readyAt + m_random.between(-300 * millisecond, maxFlawDelay);
    if (flaw != Flaw::None && m_random.chance(0.3)) // A liveness probe stops it.
        m_nextStop = std::min(m_nextStop, m_process.failsAt + m_random.between(0, second));
}

bool SimulatedInstance::isHealthy() const
{
    return !m_process.running.version.isEmpty() && now() >= m_process.readyAt && !isFailing();
}

bool SimulatedInstance::isFailing() const
{
    return m_process.flaw != Flaw::None && now() >= m_process.failsAt;
}

void SimulatedInstance::showFlaw()
{
    m_checker.unhealthy(m_host);
    if (m_process.flaw == Flaw::Exit) {
        noteFailure("exit");
        controller().exited({HostCause::Exit, "The program has exited."}, ruleTime());
    } else if (m_process.flaw == Flaw::Hang) {
        m_checker.failed(m_host, m_process.running.config, m_reporter.isServing() ? "expired" : "silent", false);
    }
}

/// Tells the checker that the instance must refuse what its program runs.
void SimulatedInstance::noteFailure(const char *cause)
{
    trace("fails with", m_process.running.config);
    m_checker.failed(m_host, m_process.running.config, cause, m_process.rule.timeout().has_value());
    m_checker.refuses(m_host, m_process.running.version);
}

/// Runs the health check. A heartbeat follows each success.
void SimulatedInstance::check()
{
    if (isFailing() && m_process.flaw == Flaw::Hang)
        return;
    const client::Controller::Duration pause = std::min<client::Controller::Duration>(
        controller().checked(isHealthy(), ruleTime()), SimulatedRunner::ttl / 3);
    if (isHealthy()) {
        m_process.mayStartUntil = 0;
        sendHeartbeat();
    }
    if (m_reporter.isServing() && m_node)
        m_nextCheck = now() + pause / std::chrono::microseconds(1);
}

/// A supervisor or an autoscaler stops the instance. It comes back later.
void SimulatedInstance::stop()
{
    trace("is stopped with", m_process.running.config);
    if (m_process.running.isCandidate && m_process.running.version != m_stored.version && !isHealthy()) {
        if (now() < m_process.mayStartUntil) // It is a failure only if the last start was quicker.
            m_checker.failed(m_host, m_process.running.config, "check", false);
        else
            noteFailure("check");
    }
    controller().checked(isHealthy(), ruleTime()); // It knows as much as a liveness probe.
    controller().stoppedFromOutside(ruleTime());
    controller().stop(ruleTime());
    m_process.refusal = has(Mutant::FailureAsStop) ? std::nullopt : ledger().refusal();
    unregister(InstanceState::Stopped);
    sendReport(!has(Mutant::MuteStop));
    m_checker.stopped(m_host);
    if (m_sites)
        m_sites->checker().stopped(m_host);
    if (m_isOld)
        m_checker.mayForgetRefusals(m_host);
    const bool forgets = m_isOld || has(Mutant::ForgetRefusal);
    m_process = newProcess(m_process.rule.lastFailure(),
                           forgets ? std::vector<client::Ledger::Memory>(1) : m_process.runner->memories());
    m_nextStart = now() + m_random.between(0, m_isOld || m_random.chance(0.4) ? second : 20 * second);
    m_nextStop = m_nextStart + m_random.between(10 * second, m_sites ? 15 * minute : 2 * minute);
}

// ---- The host

void SimulatedInstance::unregister(InstanceState state)
{
    m_checker.unhealthy(m_host);
    m_reporter.leave(m_node, state, sharedAttributes(version()));
}

/// Returns what the host and the report of a state have in common.
QByteArray SimulatedInstance::sharedAttributes(const QByteArray &usedVersion) const
{
    QByteArray text = R"("nesoi_rollout": 1, )" + attributeOfShop(host_attribute::used, jsonString(usedVersion));
    if (m_process.refusal && !has(Mutant::MuteFailure))
        text += ", " + refusedAttribute(*m_process.refusal);
    if (m_sites)
        text += R"(, "labels": [)" + jsonString(QByteArray(1, siteOf(m_host))) + ']';
    if (m_process.lateState)
        text += ", "
            + attributeOfShop(host_attribute::late,
                              jsonString(QByteArrayView(lateStateNames.at(size_t(*m_process.lateState)))));
    return text;
}

void SimulatedInstance::sendHeartbeat()
{
    if (!m_node)
        return;
    QByteArray body = R"({"endpoints": {}, "reap": 3600, "ttl": )" + QByteArray::number(SimulatedRunner::ttl.count())
        + R"(, "name": )" + jsonString(m_host.name()) + ", " + sharedAttributes(toByteArray(ledger().usedVersion()));
    if (!m_isOld)
        body += R"(, "nesoi_turns": 1)";
    if (controller().isTrying())
        body += R"(, "nesoi_trial": )" + jsonString(m_process.trialId);
    if (m_sites) {
        const bool hasRefusedStored = m_checker.hasRefused(m_host, m_stored.version);
        m_sites->checker().beats(m_host, m_process.running.config,
                                 hasRefusedStored ? std::optional(m_stored.config) : std::nullopt);
    }
    noteClock();
    if (m_isOld)
        m_node->write(m_host, body + '}');
    else
        m_node->heartbeat(m_host, body + '}', m_heartbeats);
    m_reporter.noteHeartbeat();
}

void SimulatedInstance::sendReport(bool isStopped)
{
    if (!m_node || m_isOld || (!isStopped && !m_process.refusal))
        return;
    const QByteArray rollout = toByteArray(m_process.rule.versionToReport());
    QByteArrayList attributes;
    if (m_process.refusal && m_process.refusal->version == asStd(rollout) && !has(Mutant::MuteFailure))
        attributes.append(refusedAttribute(*m_process.refusal));
    if (!rollout.isEmpty() && isStopped)
        attributes.append(attributeOfShop(host_attribute::stopped, jsonString(rollout)));
    const QByteArray report = attributes.join(", ");
    if (std::exchange(m_process.report, report) == report || report.isEmpty())
        return;
    m_node->write(m_host.part(ResourceKind::Report), '{' + report + '}');
    if (has(Mutant::ReportByHeartbeat) && !isStopped)
        sendHeartbeat();
}

void SimulatedInstance::noteClock()
{
    const RecordPointer last = m_node->store().findIncludingTombstone(m_host);
    const qint64 ahead = std::max(m_node->clusterMicroseconds(), last ? last->updatedAt().toMicroseconds() : 0) - now();
    m_clockAhead = m_clockAhead.value_or(ahead);
    if (std::abs(ahead - *m_clockAhead) > second / 2)
        m_rollouts.config(m_process.running.config).hasMetWrongClock = true;
}

/// A flawed application, which a client has forced, would end the run. So only candidates and late trials do harm.
Flaw SimulatedInstance::flawOf(const Program &program)
{
    const SimulatedConfig &known = m_rollouts.config(program.config);
    if (!program.isCandidate || std::ranges::count(known.hits, m_host) == 0)
        return Flaw::None;
    return program.version == m_stored.version ? Flaw::Exit : known.flaw;
}

SimulatedInstance::Program SimulatedInstance::programOf(const client::Offer &offer)
{
    return {toByteArray(offer.version()), std::stoi(offer.configuration.bytes), offer.isCandidate()};
}

void SimulatedInstance::trace(const char *what, int config)
{
    m_cluster.trace().add(TraceLog::noNode,
                          [&] { return m_host.text() + ' ' + what + ' ' + QByteArray::number(config); });
}

} // namespace nesoi::simulation
