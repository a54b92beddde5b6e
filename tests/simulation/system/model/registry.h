// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/changefeed.h"
#include "live/liveness.h"
#include "random.h"
#include "rollout/leader/rolloutdriver.h"
#include "system/model/systemworld.h"
#include "turns/latecomers.h"

#include <deque>
#include <map>
#include <set>
#include <vector>

namespace nesoi::simulation
{

class Registry;

/// The node of a site, with the real Store, Liveness, floors, queues and RolloutDriver.
class RegistryNode final : private CommitListener
{
public:
    RegistryNode(SystemWorld &world, Registry &registry, size_t site);
    Q_DISABLE_COPY_MOVE(RegistryNode)

    /// Returns the new record, or null if the write is refused.
    RecordPointer write(WriteRequest request);
    void put(const ResourcePath &path, const QByteArray &body);
    void remove(const ResourcePath &path);
    void merge(const std::vector<RecordPointer> &records);
    /// Expires hosts, and does the work of the leader.
    void tick();

    [[nodiscard]] size_t site() const { return m_site; }
    [[nodiscard]] const Store &store() const { return m_store; }
    [[nodiscard]] IsHostAlive isAlive() const;
    [[nodiscard]] Latecomers &latecomers() { return m_latecomers; }
    /// Returns the numbers of the machines that discovery lists.
    [[nodiscard]] const std::vector<size_t> &listed() const { return m_listed; }
    /// Returns a number that changes with the applications and their rollouts.
    [[nodiscard]] quint64 revision() const { return m_revision; }

private:
    void committed(const Commit &commit) override;
    void commit(const Batch::Job &job);
    void updateListed();

    SystemWorld &m_world;
    Registry &m_registry;
    const size_t m_site;
    Store m_store;
    HybridClock m_clock;
    ExpiryHorizon m_horizon;
    Liveness m_liveness;
    ChangeFeed m_feed;
    Latecomers m_latecomers;
    RolloutDriver m_driver;
    std::vector<size_t> m_listed;
    quint64 m_revision = 0;
};

/// The nodes. Instead of gossip, each write reaches the connected nodes after a delay, and the others after their
/// return.
class Registry
{
public:
    static constexpr VirtualTime catchUpTime = second; ///< From the return of a node or a site until it has all records

    explicit Registry(SystemWorld &world);
    Q_DISABLE_COPY_MOVE(Registry)

    void tick();
    void replicate(const RegistryNode &from, const std::vector<RecordPointer> &records);
    /// Gives all connected nodes the same records.
    void compare();

    /// Returns the node that the clients in a site use, or null if they reach none.
    [[nodiscard]] RegistryNode *nodeFor(size_t site);
    [[nodiscard]] RegistryNode *nodeFor(const Machine &machine);
    [[nodiscard]] RegistryNode *leader() const { return m_leader && hasMajority(*m_leader) ? m_leader : nullptr; }
    [[nodiscard]] bool hasMajority(const RegistryNode &node) const;
    /// Returns whether a rollout is in flight.
    [[nodiscard]] bool hasRollout() const { return !m_rollouts.empty(); }
    /// Returns whether a rollout or its rollback needs the leader, and therefore the clocks of the nodes.
    [[nodiscard]] bool hasUnsettledRollout() const;
    /// Returns the configurations that were stored last.
    [[nodiscard]] const Machine::Configs &storedConfigs() const { return m_storedConfigs; }
    [[nodiscard]] bool wasStored(size_t config) const;
    /// Returns the version of an application that this one has replaced, or null.
    [[nodiscard]] RecordPointer replacedBy(const Record &application) const;
    [[nodiscard]] RolloutSeats &seatsOf(const RecordPointer &rollout);
    /// Returns null if the history lacks this version.
    [[nodiscard]] RecordPointer findVersion(const ResourcePath &application, QByteArrayView updatedAt) const;

private:
    void note(const RegistryNode &node, const RecordPointer &record);
    void noteRollout(const Record &rollout);
    [[nodiscard]] bool areLinked(const RegistryNode &a, const RegistryNode &b, VirtualTime time = 0) const;

    SystemWorld &m_world;
    Random m_random;
    Random m_testRandom; ///< For the records of the test service, so that they change no other delay
    std::deque<RegistryNode> m_nodes;
    RegistryNode *m_leader = nullptr;
    VirtualTime m_ledAt = longAgo;
    std::set<ResourcePath> m_paths; ///< Of all records
    std::vector<RecordPointer> m_history; ///< Of the applications
    Machine::Configs m_storedConfigs{};
    std::set<ResourcePath> m_rollouts; ///< Those in flight
    std::map<RecordPointer, RolloutSeats> m_seats;
};

} // namespace nesoi::simulation
