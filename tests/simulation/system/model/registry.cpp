// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/model/registry.h"

#include "common/api/rollouts/rolloutstate.h"
#include "common/files/formats/format.h"
#include "resource/canonicaljson.h"
#include "rollout/records/rollout.h"
#include "store/recordfields.h"
#include "system/model/testservice.h"

#include <algorithm>
#include <future>
#include <tuple>
#include <utility>

namespace nesoi::simulation
{

RegistryNode::RegistryNode(SystemWorld &world, Registry &registry, size_t site)
    : m_world(world)
    , m_registry(registry)
    , m_site(site)
    , m_liveness(m_store,
                 {.cluster = [&world] { return world.clusterNow(); },
                  .steady = [&world] { return world.clusterNow(); },
                  .upSince = [] { return 0; },
                  .horizon = [this] { return m_horizon; }},
                 {.isLeader = [this] { return m_registry.leader() == this; },
                  .isHealthy = [] { return true; },
                  .write = [this](WriteRequest &&request) { write(std::move(request)); },
                  .noteTime = [] {}},
                 0)
    , m_feed(m_liveness, {this})
    , m_latecomers(m_store, isAlive())
    , m_driver(m_store, isAlive(), {}, {}, [&registry](const Record &application) {
        std::promise<RecordPointer> replaced;
        replaced.set_value(registry.replacedBy(application));
        return replaced.get_future();
    })
{
    m_liveness.start([] {});
}

IsHostAlive RegistryNode::isAlive() const
{
    return [this](const ResourcePath &host) { return m_liveness.isAlive(host); };
}

RecordPointer RegistryNode::write(WriteRequest request)
{
    RecordPointer record;
    commit([&](Batch &batch) { record = batch.decide(request).record; });
    return record;
}

void RegistryNode::put(const ResourcePath &path, const QByteArray &body)
{
    const auto document = parseDocument(path, body, {}, {});
    if (!document || !write({.document = *document}))
        qFatal("The node refuses %s: %s", path.text().constData(), body.constData());
}

void RegistryNode::remove(const ResourcePath &path)
{
    write({.operation = WriteRequest::Operation::Delete, .document = {path, QByteArray()}});
}

void RegistryNode::commit(const Batch::Job &job)
{
    Batch batch({.store = m_store,
                 .clock = m_clock,
                 .now = m_world.clusterNow(),
                 .author = {m_site + 1},
                 .maxStorage = std::numeric_limits<qint64>::max()});
    job(batch);
    const std::vector<RecordPointer> records(batch.records().begin(), batch.records().end());
    merge(records);
    m_registry.replicate(*this, records);
}

void RegistryNode::merge(const std::vector<RecordPointer> &records)
{
    Commit changes;
    for (const RecordPointer &record : records)
        changes.changes.push_back(m_store.apply(record));
    m_feed.committed(changes);
    for (const ResourcePath &path : pathsToNotice(changes))
        m_driver.notice(path);
}

void RegistryNode::committed(const Commit &commit)
{
    for (const Change &change : commit.changes)
        m_revision += change.after->pathText().startsWith("/app/") ? 1U : 0U;
    if (!std::ranges::all_of(commit.changes, isRefresh) || !commit.expired.empty() || !commit.revived.empty()
        || !commit.relisted.empty())
        updateListed();
}

void RegistryNode::updateListed()
{
    m_listed.clear();
    if (m_world.has(Mutant::EmptyBelowFloor) && m_liveness.heldSince(SystemWorld::service()))
        return;
    for (const Machine &machine : m_world.machines) {
        if (m_store.holds(machine.host) && (m_liveness.isInService(machine.host) || m_liveness.isHeld(machine.host)))
            m_listed.push_back(machine.number);
    }
}

void RegistryNode::tick()
{
    const qint64 now = m_world.clusterNow();
    m_horizon.isHeld = !m_registry.hasMajority(*this);
    if (!m_horizon.isHeld)
        m_horizon = {.untilUs = now, .majorityUs = now};
    std::ignore = m_feed.processExpirations();
    RolloutDriver::Progress progress = m_driver.advance({m_registry.leader() == this, m_horizon, now, now});
    for (LeaderWrites &move : progress.moves)
        commit([&](Batch &batch) { std::ignore = move.apply(batch); });
    for (LeaderWrites &writes : progress.writes)
        commit([&](Batch &batch) { std::ignore = writes.apply(batch); });
}

// ---- Between the nodes

Registry::Registry(SystemWorld &world)
    : m_world(world)
    , m_random(world.scenario.seed)
    , m_testRandom(world.scenario.seed)
{
    for (size_t site = 0; site < Script::maxSites; ++site)
        m_nodes.emplace_back(world, *this, site);
    tick();
}

void Registry::tick()
{
    constexpr VirtualTime failoverTime = 4 * second;
    for (RegistryNode &node : m_nodes) {
        if (!leader() && m_world.now() >= m_ledAt + failoverTime)
            m_leader = &node;
        node.tick();
    }
    if (leader())
        m_ledAt = m_world.now();
}

void Registry::replicate(const RegistryNode &from, const std::vector<RecordPointer> &records)
{
    for (const RecordPointer &record : records) {
        if (!record->isRefresh())
            note(from, record);
    }
    Random &random = !records.empty() && TestService::owns(*records.front()) ? m_testRandom : m_random;
    for (RegistryNode &to : m_nodes) {
        const VirtualTime delay = random.between(1, random.chance(0.02) ? 500 : 40) * millisecond;
        if (&to != &from && areLinked(from, to))
            m_world.timeline.after(delay, [&to, records] { to.merge(records); });
    }
}

void Registry::note(const RegistryNode &node, const RecordPointer &record)
{
    m_paths.insert(record->path());
    if (m_world.scenario.tracesNodes) {
        m_world.trace.add(int(node.site()), [&] {
            return (record->isTombstone() ? "deletes " : "stores ") + record->path().text() + ' '
                + record->body().toByteArray().simplified();
        });
    }
    if (record->pathKind() == ResourceKind::Rollout)
        noteRollout(*record);
    if (record->pathKind() != ResourceKind::Application)
        return;
    m_world.expectChange(m_world.now());
    m_history.push_back(record);
    const size_t config = SystemWorld::configIn(record->body());
    m_storedConfigs[m_world.script.configs[config].application] = config;
    if (!revertTimeIn(record->fields()))
        return;
    const size_t reverted = SystemWorld::configIn(replacedBy(*record)->body());
    m_world.trace.add(TraceLog::noNode, [=] { return "the leader reverts " + QByteArray::number(reverted); });
    m_world.notify(&SystemObserver::reverted, reverted);
}

bool Registry::hasUnsettledRollout() const
{
    return hasRollout() || std::ranges::any_of(m_nodes, [](const RegistryNode &node) {
               const Store &store = node.store();
               return std::ranges::any_of(
                   store.liveRecords(ResourceKind::Rollout), [&store](const RecordPointer &rollout) {
                       const ResourcePath path = rollout->path();
                       return !isRolloutSettled(*rollout, store.find(path.subject()),
                                                turnsIn(store.find(path.part(ResourceKind::Turns))));
                   });
           });
}

void Registry::noteRollout(const Record &rollout)
{
    m_world.expectChange(m_world.now());
    const std::string state = parseJsonOrNull(asStd(rollout.body())).at("state").text;
    if (parseRolloutState(state).value_or(RolloutState::Aborted) <= RolloutState::Promoting)
        m_rollouts.insert(rollout.path());
    else if (m_rollouts.erase(rollout.path()) > 0)
        m_world.trace.add(TraceLog::noNode, [&] { return "the rollout ends as " + toByteArray(state); });
}

void Registry::compare()
{
    for (const RegistryNode &from : m_nodes) {
        std::vector<RecordPointer> records;
        for (const ResourcePath &path : m_paths) {
            if (RecordPointer record = from.store().findIncludingTombstone(path))
                records.push_back(std::move(record));
        }
        for (RegistryNode &to : m_nodes) {
            if (&to != &from && areLinked(from, to))
                to.merge(records);
        }
    }
}

/// Returns whether both nodes have been up and connected for this time.
bool Registry::areLinked(const RegistryNode &a, const RegistryNode &b, VirtualTime time) const
{
    return m_world.areConnected(a.site(), b.site(), time)
        && m_world.now() - time
        >= std::max(m_world.sites[a.site()].nodeDownUntil, m_world.sites[b.site()].nodeDownUntil);
}

bool Registry::hasMajority(const RegistryNode &node) const
{
    return std::ranges::any_of(
        m_nodes, [&](const RegistryNode &other) { return &other != &node && areLinked(node, other, catchUpTime); });
}

RegistryNode *Registry::nodeFor(size_t site)
{
    for (size_t offset = 0; offset < Script::maxSites; ++offset) {
        const size_t other = (site + offset) % Script::maxSites;
        if (m_world.now() > m_world.sites[other].nodeDownUntil + catchUpTime && m_world.areConnected(site, other))
            return &m_nodes[other];
    }
    return nullptr;
}

RegistryNode *Registry::nodeFor(const Machine &machine)
{
    return m_world.now() < machine.mutedUntil ? nullptr : nodeFor(machine.site);
}

RolloutSeats &Registry::seatsOf(const RecordPointer &rollout)
{
    if (!m_seats.contains(rollout))
        m_seats.try_emplace(rollout, parseJsonOrNull(asStd(rollout->body())));
    return m_seats.at(rollout);
}

bool Registry::wasStored(size_t config) const
{
    return std::ranges::any_of(
        m_history, [config](const RecordPointer &record) { return SystemWorld::configIn(record->body()) == config; });
}

RecordPointer Registry::replacedBy(const Record &application) const
{
    return findVersion(application.path(), application.replaces.toUpdatedAt());
}

RecordPointer Registry::findVersion(const ResourcePath &application, QByteArrayView updatedAt) const
{
    const auto found = std::ranges::find_if(m_history, [&](const RecordPointer &record) {
        return record->path() == application && record->time.toUpdatedAt() == updatedAt;
    });
    return found == m_history.end() ? RecordPointer() : *found;
}

} // namespace nesoi::simulation
