// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedhooks.h"

#include "hooks/notification.h"
#include "simulatednode.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace nesoi::simulation
{

namespace
{

/// Nothing is given up, so that all receivers are notified in the end.
constexpr NotificationQueue::Settings queueSettings{.firstRetryDelay = 200,
                                                    .maxRetryDelay = 5000,
                                                    .giveUpAfter = qint64(1000) * 3'600'000,
                                                    .maxInFlight = 6,
                                                    .maxPerReceiver = 2};

qint64 sizeOf(const std::vector<Checkpoint> &checkpoints)
{
    return 100 + std::ssize(checkpoints) * 100;
}

} // namespace

SimulatedHooks::SimulatedHooks(World &world, SimulatedNode &node, Random random, const Checkpoints &kept)
    : m_world(world)
    , m_node(node)
    , m_random(random)
    , m_notifier(
          node.author(), node.store(),
          [this](const ResourcePath &service) { return m_node.live().liveness().dead(service); }, queueSettings,
          [this] { return m_random.next(); })
    , m_coordinator(*this, m_notifier, withFault(kept.since(0)))
{
    m_world.timeline.after(m_random.between(0, CheckpointSchedule::interval * millisecond),
                           m_node.whileAlive([this] { tick(); }));
}

void SimulatedHooks::tick()
{
    m_coordinator.tick();
    callAfter(CheckpointSchedule::interval, [this] { tick(); });
}

void SimulatedHooks::committed(const Commit &commit)
{
    if (m_world.mutant == Mutant::MuteDeath && !commit.expired.empty())
        return;
    const auto isOfHook = [](const Change &change) { return change.after->pathKind() == ResourcePath::Kind::Hook; };
    if (m_wantsCommits || std::ranges::any_of(commit.changes, isOfHook))
        m_coordinator.committed({&commit, 1});
}

void SimulatedHooks::setLeading(bool isLeading)
{
    if (std::exchange(m_wantsCommits, isLeading) != isLeading)
        m_world.trace.add(m_node.number(), [&] {
            return QByteArray(isLeading ? "serves the web-hooks" : "stops serving the web-hooks");
        });
}

// ---- Clocks and members

MonotonicMs SimulatedHooks::now() const
{
    return m_node.monotonicNow();
}

qint64 SimulatedHooks::clusterMicroseconds() const
{
    return m_node.clusterMicroseconds();
}

void SimulatedHooks::callAfter(MonotonicMs delay, std::function<void()> callback)
{
    m_world.timeline.after(delay * millisecond, m_node.whileAlive(std::move(callback)));
}

HookCoordinator::Cluster SimulatedHooks::cluster() const
{
    const GossipNode &gossip = m_node.gossip();
    return {
        .self = m_node.id(), .leader = gossip.leader(), .isReady = gossip.isReady(), .members = gossip.members(now())};
}

// ---- Checkpoints

void SimulatedHooks::keep(std::vector<Checkpoint> &&checkpoints, Done done)
{
    m_node.keep(std::move(checkpoints), std::move(done));
}

void SimulatedHooks::request(const Member &member, Received received)
{
    const int peer = SimulatedNetwork::nodeAt(member.address);
    const auto response = std::make_shared<std::vector<Checkpoint>>();
    const auto respond = [peer, response, &world = m_world] {
        *response = world.nodeAt(peer)->checkpoints().since(0);
        return sizeOf(*response);
    };
    const auto ended = [this, response, received](bool hasSucceeded) {
        received(hasSucceeded ? withFault(*response) : std::vector<Checkpoint>());
    };
    m_world.network.request(m_node.number(), peer, respond, m_node.whileAlive(ended));
}

void SimulatedHooks::send(const CheckpointSchedule::Transfer &transfer, Done done)
{
    const int peer = SimulatedNetwork::nodeAt(transfer.to.address);
    const auto respond = [peer, transfer, &world = m_world] {
        world.trace.add(peer, [&] {
            return "receives checkpoints: " + QByteArray::number(transfer.checkpoints.size()) + ", the first of "
                + transfer.checkpoints.front().hook.text();
        });
        SimulatedHooks &other = world.nodeAt(peer)->hooks();
        other.m_coordinator.receive(other.withFault(transfer.checkpoints));
        return sizeOf(transfer.checkpoints);
    };
    m_world.network.request(m_node.number(), peer, respond, m_node.whileAlive(std::move(done)));
}

/// Returns what the mutant makes of checkpoints that come from other members or the data file.
std::vector<Checkpoint> SimulatedHooks::withFault(std::vector<Checkpoint> checkpoints) const
{
    if (m_world.mutant == Mutant::AssumeAccepted)
        std::ranges::for_each(checkpoints, [](Checkpoint &checkpoint) { checkpoint.isAccepted = true; });
    return checkpoints;
}

// ---- Notifications

void SimulatedHooks::deliver(const HookDelivery &delivery)
{
    const Notification notification = notificationOf(delivery, m_node.store(), "http://cluster");
    m_world.trace.add(m_node.number(),
                      [&] { return "notifies " + WriteChecker::toText(*delivery.record) + ": " + notification.body; });
    const auto ended = [this, delivery](bool isAccepted) {
        m_world.trace.add(m_node.number(),
                          [&] { return delivery.hook.text() + (isAccepted ? " was notified" : " was not notified"); });
        const bool isNotified = isAccepted || m_world.mutant == Mutant::DropOnFailure;
        m_coordinator.ended(delivery, {.received = isNotified, .status = isNotified ? "200" : "timeout"});
    };
    const Checkpoint &checkpoint = *checkpoints().find(delivery.hook);
    const quint64 state = subjectState(m_node.store(), delivery.hook.subject(), m_node.live().liveness().dead());
    m_world.receivers.deliver({.hook = delivery.record,
                               .id = notification.id,
                               .checkpoint = checkpoint,
                               .subject = m_node.subjectOf(delivery.hook),
                               .isOutdated = state != checkpoint.state,
                               .changedAt = delivery.summary.time,
                               .read = m_node.reader(delivery.hook)},
                              m_node.whileAlive(ended));
}

} // namespace nesoi::simulation
