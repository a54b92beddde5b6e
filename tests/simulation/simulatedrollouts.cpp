// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedrollouts.h"

#include "rollout/requests/startrequest.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr double meanActionPause = 1500 * millisecond;

RolloutCaller callerAt(const SimulatedNode &node)
{
    return {.client = racerPrefix,
            .reason = "a reason",
            .now = node.clusterMicroseconds(),
            .isCutOff = node.gossip().isCutOff()};
}

QByteArray describeMove(const RolloutMove &move)
{
    if (!move.to)
        return "deletes the rollout";
    if (move.toTurns)
        return "gives turns: " + toByteArray(move.toTurns->print());
    const QByteArray failure
        = move.to->failure ? toByteArray(": " + move.to->failure->path + ' ' + move.to->failure->cause.name()) : "";
    return "moves the candidate " + QByteArray::number(RolloutChecker::numberIn(move.to->candidate.text)) + " to "
        + rolloutStateName(move.to->state).toByteArray() + ", step " + QByteArray::number(move.to->step) + failure;
}

QByteArray describeProposal(const Record &record)
{
    const RolloutProposal proposal = RolloutProposal::parse(record).value();
    return "moves the proposal of " + QByteArray::number(RolloutChecker::numberIn(proposal.candidate.text)) + " to "
        + proposalStateName(proposal.state).toByteArray() + " [" + proposal.approvedBy.join(' ') + "] "
        + proposal.detail;
}

} // namespace

SimulatedRollouts::SimulatedRollouts(Cluster &cluster, bool isHealthy, double oldShare, bool hasSites)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
    , m_checker(cluster, isHealthy && !hasSites)
    , m_instanceChecker(cluster, m_checker, isHealthy && !hasSites)
    , m_sites(hasSites ? std::make_unique<SimulatedSites>(cluster, m_checker, isHealthy) : nullptr)
{
    std::vector hosts{"/srv/web/w1", "/srv/web/w2", "/srv/web/w3", "/srv/web/w4", "/srv/jobs/j1", "/srv/jobs/j2"};
    if (hasSites)
        hosts.assign(SimulatedSites::hosts.begin(), SimulatedSites::hosts.end());
    for (const char *host : hosts)
        m_instances.emplace_back(cluster, m_checker, m_instanceChecker, m_sites.get(), *ResourcePath::parse(host),
                                 m_random.chance(oldShare));
    cluster.world().racerStored = [](const SimulatedNode &, const Record &, bool) {};
    cluster.world().committed = [this](const SimulatedNode &node, const Commit &commit) {
        if (m_hooks.committed)
            m_hooks.committed(node, commit);
        m_checker.committed(node, commit);
        m_instanceChecker.committed(node, commit);
        for (const ResourcePath &rollout : pathsToNotice(commit))
            driverOf(node).notice(rollout);
    };
    drive();
}

// ---- The nodes

IsHostAlive SimulatedRollouts::livenessOf(const SimulatedNode &node)
{
    return [&node](const ResourcePath &host) { return node.live().liveness().isAlive(host); };
}

RolloutDriver &SimulatedRollouts::driverOf(const SimulatedNode &node)
{
    Driver &driver = m_drivers[node.number()];
    const auto ask = [this, &node](const QByteArray &query, const auto &done) { m_hooks.ask(node, query, done); };
    if (std::exchange(driver.life, node.life()) != node.life())
        driver.driver = std::make_unique<RolloutDriver>(node.store(), livenessOf(node), ask);
    return *driver.driver;
}

void SimulatedRollouts::drive()
{
    for (SimulatedNode *node : m_cluster.live()) {
        RolloutDriver::Progress progress = advanceDriver(*node, driverOf(*node));
        for (RolloutMove &move : progress.moves)
            apply(*node, std::move(move));
        for (LeaderWrites &writes : progress.writes)
            apply(*node, std::move(writes));
    }
    m_cluster.timeline().after(RolloutDriver::interval, [this] { drive(); });
}

/// Mutant::NoSubstitute.
void SimulatedRollouts::passWithoutSubstitute(RolloutMove &move)
{
    if (!move.to || !move.toTurns || move.toTurns->phase != RolloutTurns::Phase::Trying)
        return;
    Rollout next = *move.to;
    if (++next.step > std::ssize(next.steps) || move.toTurns->count <= next.turnsGiven({}))
        return;
    move.writes = {{.document = next.print(), .client = "nesoi"}};
    move.to = std::move(next);
    move.toTurns.reset();
}

void SimulatedRollouts::apply(SimulatedNode &node, RolloutMove &&move)
{
    if (m_cluster.world().mutant == Mutant::NoSubstitute)
        passWithoutSubstitute(move);
    if (m_sites)
        m_sites->mutate(move);
    writeAsLeader(node, [this, &node, pending = std::move(move)](Batch &batch) {
        std::vector<RecordPointer> records = RolloutMove(pending).apply(batch); // That uses up the writes.
        if (records.empty())
            return records;
        m_cluster.trace().add(node.number(), [&] { return describeMove(pending); });
        m_instanceChecker.moved(pending);
        m_checker.moved(node, pending);
        if (m_sites)
            m_sites->checker().moved(pending);
        if (m_hooks.moved)
            m_hooks.moved(node, pending);
        return records;
    });
}

void SimulatedRollouts::apply(SimulatedNode &node, LeaderWrites &&writes)
{
    if (m_hooks.mutate)
        m_hooks.mutate(node, writes);
    writeAsLeader(node, [this, &node, pending = std::move(writes)](Batch &batch) mutable {
        std::vector<RecordPointer> records = pending.apply(batch);
        if (m_hooks.written)
            m_hooks.written(records);
        for (const RecordPointer &record : records) {
            if (record->pathKind() == ResourceKind::Application) // No instance could try it.
                force(RolloutChecker::numberIn(record->body()));
            else if (record->pathKind() == ResourceKind::Proposal && !record->isTombstone())
                m_cluster.trace().add(node.number(), [&] { return describeProposal(*record); });
        }
        return records;
    });
}

// ---- The clients

void SimulatedRollouts::startClients()
{
    m_cluster.timeline().after(5 * second, [this] { act(); });
}

void SimulatedRollouts::act()
{
    if (m_isHealed)
        return;
    m_cluster.timeline().after(static_cast<VirtualTime>(m_random.exponential(meanActionPause)), [this] { act(); });
    SimulatedNode *node = m_cluster.anyLive();
    if (!node || node->isLeaving())
        return;
    // Waves take longer, and latecomers need the time between them.
    if (m_sites && (m_sites->isBehind(*node) || m_random.chance(0.85)))
        return;
    const ResourcePath application = RolloutChecker::application();
    const RecordPointer record = node->store().find(application.part(ResourceKind::Rollout));
    const Rollout *rollout = record ? &m_checker.rolloutIn(*record) : nullptr;
    if (!node->store().find(application))
        write(*node, m_checker.add({}));
    else if (!m_sites && m_random.chance(0.005))
        node->write(application, std::nullopt);
    else if (rollout && m_random.chance(rollout->state == RolloutState::Promoting ? 0.8 : 0.08))
        interfere(*node, *rollout);
    else
        start(*node, m_checker.add(randomConfig()));
}

void SimulatedRollouts::interfere(SimulatedNode &node, const Rollout &rollout)
{
    const int config = RolloutChecker::numberIn(rollout.candidate.text);
    const QByteArray number = QByteArray::number(config);
    const double choice = m_random.unit();
    if (choice < 0.6) {
        abort(node, rollout, choice < 0.15);
    } else if (choice < 0.8) {
        force(config);
        request(node, promoteRollout(node.store(), rollout.path(), rollout.version(), callerAt(node)),
                "promote " + number);
    } else {
        write(node, choice < 0.87 ? config : m_checker.add({}));
    }
}

void SimulatedRollouts::abort(SimulatedNode &node, const Rollout &rollout, bool isNow)
{
    if (isNow)
        m_instanceChecker.liftLimit();
    if (isNow && m_sites)
        m_sites->checker().liftLimit();
    WriteRequest write
        = (isNow ? abortRolloutNow : abortRollout)(node.store(), rollout.path(), rollout.version(), callerAt(node));
    if (m_cluster.world().mutant == Mutant::AbortByClock)
        write.document.ticks = 0;
    request(node, std::move(write),
            (isNow ? "abort now " : "abort ") + QByteArray::number(RolloutChecker::numberIn(rollout.candidate.text)));
}

void SimulatedRollouts::force(int config)
{
    m_checker.config(config).isForced = true;
    m_instanceChecker.liftLimit();
}

void SimulatedRollouts::write(SimulatedNode &node, int config)
{
    force(config);
    if (m_sites)
        m_sites->checker().liftLimit();
    const RecordPointer last = node.store().find(RolloutChecker::application());
    const bool keepsFields = last && m_cluster.world().mutant == Mutant::KeepWaves;
    node.submit({.document = RolloutChecker::documentOf(config),
                 .fields = keepsFields ? last->fields().toByteArray() : QByteArray()});
}

RolloutOptions::Parameters SimulatedRollouts::parametersOf(const SimulatedConfig &config)
{
    static_assert(SimulatedInstance::maxFlawDelay < InstanceChecker::bake);
    RolloutOptions::Parameters parameters{.bake = QByteArray::number(InstanceChecker::bake / second),
                                          .timeout = QByteArray::number(InstanceChecker::timeout / second)};
    if (config.maxUnavailable) {
        parameters.maxUnavailable = toByteArray(config.maxUnavailable->toText());
        parameters.tolerate = toByteArray(config.tolerate.toText());
    }
    return parameters;
}

void SimulatedRollouts::start(SimulatedNode &node, int config)
{
    const SimulatedConfig &known = m_checker.config(config);
    RolloutOptions::Parameters parameters = parametersOf(known);
    parameters.steps = m_random.chance(0.5) ? "1,50%" : "2";
    if (m_sites)
        m_sites->addWaves(known, parameters);
    RolloutStart start{.base = node.store().find(RolloutChecker::application()),
                       .candidate = RolloutChecker::documentOf(config),
                       .options = *RolloutOptions::parse(parameters)};
    start.options.maxUnavailable = known.maxUnavailable;
    if (m_cluster.world().mutant == Mutant::TolerateMore)
        start.options.tolerate = {100, true};
    if (!known.maxUnavailable)
        m_instanceChecker.liftLimit();
    if (auto write = startRollout(node.store(), livenessOf(node), start, callerAt(node)))
        request(node, *std::move(write), "start " + QByteArray::number(config));
}

void SimulatedRollouts::request(SimulatedNode &node, WriteRequest &&request, const QByteArray &what)
{
    node.writes().write(std::move(request), [this, &node, what](WriteOutcome &&outcome) {
        m_cluster.trace().add(node.number(), [&] {
            return "responds to " + what + ": " + (outcome.problem ? outcome.problem->type : QByteArray("done"))
                + (outcome.decidedBy == DecidedBy::Node ? ", decided alone" : "");
        });
        if (outcome.record && rolloutStateOf(outcome.record->body()) == RolloutState::Aborted)
            m_checker.aborted(*outcome.record, outcome.decidedBy);
    });
}

SimulatedConfig SimulatedRollouts::randomConfig()
{
    SimulatedConfig config;
    if (m_random.chance(0.5))
        config.maxUnavailable = m_random.chance(0.5) ? InstanceShare{2, false} : InstanceShare{75, true};
    if (m_random.chance(0.1))
        config.maxUnavailable.reset();
    if (m_random.chance(0.4))
        config.tolerate = m_random.chance(0.5) ? InstanceShare{1, false} : InstanceShare{40, true};
    const double share = m_random.chance(0.5) ? 0 : m_random.chance(0.3) ? 1 : 0.3;
    for (const SimulatedInstance &instance : m_instances) {
        if (m_random.chance(share))
            config.hits.push_back(instance.host());
    }
    if (!config.hits.empty())
        config.flaw = SimulatedConfig::Flaw(m_random.between(1, qint64(SimulatedConfig::Flaw::Deaf)));
    if (m_sites)
        m_sites->addWaves(config);
    return config;
}

// ---- The end

std::vector<StateReporter *> SimulatedRollouts::reporters()
{
    std::vector<StateReporter *> all;
    all.reserve(m_instances.size());
    for (SimulatedInstance &instance : m_instances)
        all.push_back(&instance.reporter());
    return all;
}

void SimulatedRollouts::heal()
{
    m_isHealed = true;
    if (m_sites)
        m_sites->heal();
    for (SimulatedInstance &instance : m_instances)
        instance.heal();
}

/// A latecomer that has refused the stored version stays with an earlier one, and holds its neighbours back.
bool SimulatedRollouts::hasSettled(const SimulatedInstance &instance, const QByteArray &stored) const
{
    if (instance.version().isEmpty())
        return false;
    if (m_instanceChecker.hasRefused(instance.host(), stored))
        return !instance.runningCandidate();
    return instance.version() == stored || std::ranges::any_of(m_instances, [&](const SimulatedInstance &other) {
               return areNeighbours(instance.host(), other.host())
                   && m_instanceChecker.hasRefused(other.host(), stored);
           });
}

std::optional<QByteArray> SimulatedRollouts::trouble()
{
    const std::vector<SimulatedNode *> nodes = m_cluster.live();
    if (nodes.empty())
        return QByteArray("no node is up");
    const ResourcePath application = RolloutChecker::application();
    for (const ResourcePath &path :
         {application, application.part(ResourceKind::Rollout), application.part(ResourceKind::Proposal)}) {
        const RecordPointer first = nodes.front()->store().find(path);
        for (const SimulatedNode *node : nodes) {
            const RecordPointer other = node->store().find(path);
            if (first && other ? first->version() != other->version() || first->body() != other->body()
                               : first != other)
                return nodes.front()->name() + " and " + node->name() + " differ in " + path.text();
        }
    }
    const RecordPointer current = nodes.front()->store().find(application);
    for (const SimulatedInstance &instance : m_instances) {
        if (current && !hasSettled(instance, current->time.toUpdatedAt()))
            return m_checker.trouble().value_or(instance.host().text() + " does not use the application");
    }
    return m_checker.trouble();
}

} // namespace nesoi::simulation
