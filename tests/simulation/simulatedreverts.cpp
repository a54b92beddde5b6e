// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedreverts.h"

#include "rollout/requests/startrequest.h"
#include "simulatedrollouts.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr double meanChangePause = 8 * second;
constexpr VirtualTime maxExitDelay = 2 * second;
constexpr std::chrono::seconds fallbackTime{4}; // An instance has noticed the exit by then.

ResourcePath hostOfInstance(size_t index)
{
    return *RevertChecker::service().member(QByteArray::number(index).prepend('w'));
}

bool isRevertDecision(const LeaderWrites &decision)
{
    const WriteRequest &first = decision.writes.front();
    return first.document.path.kind() == ResourceKind::Application && first.client == "nesoi";
}

void applyAsLeader(SimulatedNode &node, LeaderWrites writes)
{
    writeAsLeader(node, [own = std::move(writes)](Batch &batch) mutable { return own.apply(batch); });
}

} // namespace

SimulatedReverts::SimulatedReverts(Cluster &cluster)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
    , m_checker(cluster)
{
    cluster.world().racerStored = [](const SimulatedNode &, const Record &, bool) {};
    cluster.world().committed = [this](const SimulatedNode &node, const Commit &commit) {
        m_checker.committed(node, commit);
        for (const ResourcePath &path : pathsToNotice(commit))
            driverOf(node).notice(path);
    };
    setUp(cluster.node(0));
    drive();
    for (size_t index = 0; index < m_instances.size(); ++index) {
        Instance &instance = m_instances.at(index);
        instance.reporter = std::make_unique<StateReporter>(cluster, hostOfInstance(index), false);
        instance.watches.resize(index + 2 < m_instances.size() ? 2 : 1);
        startRunner(instance, std::vector<client::Ledger::Memory>(instance.watches.size()));
        tick(index);
    }
    cluster.timeline().after(5 * second, [this] { act(); });
}

// ---- The nodes

RolloutDriver &SimulatedReverts::driverOf(const SimulatedNode &node)
{
    const auto isAlive = [this, &node](const ResourcePath &host) {
        return has(Mutant::CountTheDead) || node.live().liveness().isAlive(host);
    };
    const auto check = [this](const Document &document, const IsHostAlive &) {
        const bool passes = !m_checker.configIn(document.text).isInvalid || has(Mutant::RevertUnchecked);
        return passes ? std::nullopt : std::optional(Problem{422, "schema-violation", "It is invalid."});
    };
    Driver &driver = m_drivers[node.number()];
    if (std::exchange(driver.life, node.life()) != node.life())
        driver.driver = std::make_unique<RolloutDriver>(node.store(), isAlive, AskMetric(), check,
                                                        std::bind_front(&SimulatedReverts::findReplaced, this));
    return *driver.driver;
}

std::future<RecordPointer> SimulatedReverts::findReplaced(const Record &record)
{
    const HybridTime time{record.replaces.ticks - (has(Mutant::RevertTooFar) ? 1 : 0)};
    RecordPointer found = m_checker.versionAt(record.path(), time);
    if (found && (m_checker.configIn(found->body()).isForgotten || (!m_isHealed && m_random.chance(0.05))))
        found.reset();
    const auto result = std::make_shared<std::promise<RecordPointer>>();
    m_cluster.timeline().after(m_random.between(0, second), [result, found] { result->set_value(found); });
    return result->get_future();
}

void SimulatedReverts::drive()
{
    for (SimulatedNode *node : m_cluster.live()) {
        RolloutDriver::Progress progress = advanceDriver(*node, driverOf(*node));
        for (const RolloutMove &move : progress.moves)
            applyAsLeader(*node, {move.basis, move.writes});
        for (LeaderWrites &writes : progress.writes) {
            if (!isRevertDecision(writes))
                applyAsLeader(*node, std::move(writes));
            else if (!has(Mutant::NeverRevert))
                revert(*node, std::move(writes));
        }
    }
    m_cluster.timeline().after(RolloutDriver::interval, [this] { drive(); });
}

void SimulatedReverts::revert(SimulatedNode &node, LeaderWrites &&reverts)
{
    if (has(Mutant::RevertOne))
        reverts.writes.erase(reverts.writes.begin() + 1, reverts.writes.end());
    if (has(Mutant::RevertDuringChange))
        std::erase_if(reverts.basis, [](const auto &entry) { return entry.first.kind() != ResourceKind::Application; });
    if (has(Mutant::RevertByClock))
        reverts.writes.front().document.ticks = 0;
    if (has(Mutant::ForgetRevert))
        reverts.writes.front().fields.clear();
    m_checker.decided(node, reverts);
    const auto job = [this, &node, own = std::move(reverts)](Batch &batch) {
        std::vector<RecordPointer> records = LeaderWrites(own).apply(batch);
        for (const RecordPointer &record : records) {
            m_cluster.trace().add(node.number(), [&] { return "reverts to " + WriteChecker::toText(*record); });
            m_checker.written(batch, *record);
        }
        return records;
    };
    // Clients get their chance while the Writer is busy.
    if (SimulatedNode *other = m_cluster.anyLive(); other && !other->isLeaving() && !m_isHealed) {
        if (m_random.chance(0.2))
            change(*other, m_random.below(2));
        else if (m_random.chance(0.2))
            other->submit({.document = randomConfig(m_random.below(2))});
    }
    const VirtualTime delay = m_random.chance(0.5) ? 0 : m_random.between(0, 3 * second);
    m_cluster.timeline().after(delay, node.whileAlive([&node, job] { writeAsLeader(node, job); }));
}

// ---- The instances

void SimulatedReverts::tick(size_t index)
{
    m_cluster.timeline().after(m_random.between(800 * millisecond, second), [this, index] { tick(index); });
    Instance &instance = m_instances.at(index);
    const VirtualTime now = m_cluster.timeline().now();
    if (!m_isHealed && m_random.chance(instance.claims.front().refused ? 0.05 : 0.005))
        instance.silentUntil = now + m_random.between(0, 30 * second);
    if (!instance.node || !instance.node->isServing() || instance.node->isLeaving() || m_random.chance(0.03))
        instance.node = m_cluster.anyLive();
    const bool hasLink = instance.node && (now >= instance.silentUntil || m_isHealed);
    StateReporter &reporter = *instance.reporter;
    if (hasLink && reporter.hasFate() && reporter.isServing())
        reporter.meetFate(*instance.node, RevertChecker::attributesOf(instance.claims));
    if (reporter.hasEnded())
        return;
    for (size_t application = 0; hasLink && application < instance.watches.size(); ++application)
        receive(instance, application);
    if (const std::optional<InstanceState> state = runProgram(index))
        reporter.leave(hasLink ? instance.node : nullptr, *state, RevertChecker::attributesOf(instance.claims));
    else if (hasLink && instance.runner->controller().isRunning())
        sendHeartbeat(index);
}

void SimulatedReverts::startRunner(Instance &instance, const std::vector<client::Ledger::Memory> &memories)
{
    instance.runner
        = std::make_unique<SimulatedRunner>(m_cluster, SimulatedRunner::Options{.fallback = fallbackTime}, memories);
    for (size_t application = 0; application < instance.watches.size(); ++application) {
        if (const RecordPointer &seen = instance.watches[application].seen)
            instance.runner->ledger(application).store(SimulatedRunner::offerOf(*seen));
    }
}

void SimulatedReverts::receive(Instance &instance, size_t application)
{
    const RecordPointer stored = instance.node->store().find(RevertChecker::applications().at(application));
    Watch &watch = instance.watches.at(application);
    if (!stored || (watch.seen && !supersedes(*stored, *watch.seen)))
        return;
    const client::SharedOffer offer = SimulatedRunner::offerOf(*stored);
    watch.seen = watch.versions[offer->version()] = stored;
    watch.lie.reset();
    instance.runner->ledger(application).store(offer);
}

/// The program is healthy while it runs, but exits soon if one of its configurations hits it. Returns the state to
/// report if it has exited.
std::optional<InstanceState> SimulatedReverts::runProgram(size_t index)
{
    Instance &instance = m_instances.at(index);
    const VirtualTime now = m_cluster.timeline().now();
    const bool wasRunning = instance.runner->controller().isRunning();
    if (instance.exitsAt && now >= *instance.exitsAt && !instance.reporter->hasFate())
        instance.runner->controller().exited({HostCause::Exit, "The program has exited."}, instance.runner->now());
    const bool hasCrashed = instance.runner->controller().program() == client::Controller::Program::Stopping;
    if (hasCrashed) // A supervisor starts it again.
        startRunner(instance, instance.runner->memories());
    SimulatedRunner &runner = *instance.runner;
    const bool hasStarted = runner.followPlan();
    if (hasStarted) {
        instance.exitsAt.reset();
        for (size_t application = 0; application < instance.watches.size(); ++application) {
            if (index < m_checker.config(std::stoul(runner.ledger(application).written()->configuration.bytes)).hits)
                instance.exitsAt = now + m_random.between(0, maxExitDelay);
        }
    }
    if (runner.controller().isRunning())
        runner.controller().checked(true, runner.now());
    if (hasCrashed)
        return InstanceState::Crashed;
    return wasRunning && hasStarted ? std::optional(InstanceState::Restarting) : std::nullopt;
}

void SimulatedReverts::sendHeartbeat(size_t index)
{
    Instance &instance = m_instances.at(index);
    RevertChecker::Claims claims;
    for (size_t application = 0; application < instance.watches.size(); ++application) {
        const Watch &watch = instance.watches[application];
        const client::Ledger &ledger = instance.runner->ledger(application);
        RevertChecker::Claim truth{.used = watch.versions.at(ledger.usedVersion())};
        if (const std::optional<RefusedVersion> refusal = ledger.refusal())
            truth.refused = watch.versions.at(refusal->version);
        claims.at(application) = watch.lie.value_or(truth);
    }
    const ResourcePath host = hostOfInstance(index);
    if (claims != instance.claims)
        instance.body = m_checker.print(host, claims);
    instance.claims = claims;
    instance.node->heartbeat(host, instance.body, instance.heartbeats);
    instance.reporter->noteHeartbeat();
}

/// Lets all instances claim that they have refused their version, and run the one before it or an older one.
void SimulatedReverts::lie(size_t application)
{
    const quint64 further = m_random.below(2);
    for (Instance &instance : m_instances) {
        const RecordPointer seen
            = application < instance.watches.size() ? instance.watches[application].seen : RecordPointer();
        if (!seen || seen->replaces == HybridTime())
            continue;
        if (const RecordPointer earlier = m_checker.versionAt(seen->path(), {seen->replaces.ticks - further}))
            instance.watches[application].lie = {earlier, seen};
    }
}

// ---- The clients

/// Stores what the node lacks. Rollouts of the second application wait for an approval that never comes.
void SimulatedReverts::setUp(SimulatedNode &node)
{
    for (size_t application = 0; application < RevertChecker::applications().size(); ++application) {
        const ResourcePath &path = RevertChecker::applications().at(application);
        if (!node.store().policyOf(path))
            node.write(*ResourcePath::policies().member(path.name()),
                       R"({"auto_revert": true, "name": )" + jsonString(path.name()) + R"(, "covers": )"
                           + jsonString(path.text()) + R"(, "approvals": )" + QByteArray::number(application) + '}');
        if (!node.store().holds(path))
            node.submit({.document = m_checker.add(application, {})});
    }
}

Document SimulatedReverts::randomConfig(size_t application)
{
    const size_t hits = m_random.chance(0.5) ? m_instances.size() : m_random.below(m_instances.size());
    return m_checker.add(application, {m_random.chance(0.35) ? 0 : hits, m_random.chance(0.08), m_random.chance(0.05)});
}

void SimulatedReverts::act()
{
    if (m_isHealed)
        return;
    m_cluster.timeline().after(static_cast<VirtualTime>(m_random.exponential(meanChangePause)), [this] { act(); });
    SimulatedNode *node = m_cluster.anyLive();
    if (!node || node->isLeaving())
        return;
    setUp(*node);
    if (m_random.chance(0.4)) { // So that a node which is cut off can have all reports, too.
        for (Instance &instance : m_instances)
            instance.node = node;
    }
    const size_t application = m_random.below(2);
    const double choice = m_random.unit();
    if (choice < 0.15)
        return lie(application);
    if (choice < 0.35)
        return change(*node, application);
    node->submit({.document = randomConfig(application)});
    if (choice < 0.6)
        node->submit({.document = randomConfig(1 - application)});
}

/// Starts or proposes a rollout. It is promoted early, or fails because the instances ignore it.
void SimulatedReverts::change(SimulatedNode &node, size_t application)
{
    const ResourcePath &path = RevertChecker::applications().at(application);
    const RolloutStart start{.base = node.store().find(path),
                             .candidate = randomConfig(application),
                             .options = *RolloutOptions::parse({.timeout = "10"})};
    if (!start.base)
        return;
    const RolloutCaller caller{.client = racerPrefix, .reason = "a reason", .now = node.clusterMicroseconds()};
    if (auto write = startRollout(node.store(), SimulatedRollouts::livenessOf(node), start, caller))
        node.writes().write(*std::move(write), [](WriteOutcome &&) {});
    const auto promote = [&node, caller, rollout = path.part(ResourceKind::Rollout)] {
        if (!node.isLeaving())
            node.writes().write(promoteRollout(node.store(), rollout, {}, caller), [](WriteOutcome &&) {});
    };
    if (m_random.chance(0.5))
        m_cluster.timeline().after(2 * second, node.whileAlive(promote));
}

// ---- The end

std::vector<StateReporter *> SimulatedReverts::reporters()
{
    std::vector<StateReporter *> all;
    all.reserve(m_instances.size());
    for (const Instance &instance : m_instances)
        all.push_back(instance.reporter.get());
    return all;
}

std::optional<QByteArray> SimulatedReverts::trouble() const
{
    const std::vector<SimulatedNode *> nodes = m_cluster.live();
    if (nodes.empty())
        return QByteArray("no node is up");
    for (const ResourcePath &path : RevertChecker::applications()) {
        for (const SimulatedNode *node : nodes) {
            if (!haveSameVersion(node->store().find(path), nodes.front()->store().find(path)))
                return nodes.front()->name() + " and " + node->name() + " differ in " + path.text();
        }
    }
    return m_checker.trouble();
}

} // namespace nesoi::simulation
