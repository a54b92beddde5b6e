// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "simulatednode.h"

#include <memory>
#include <set>
#include <vector>

namespace nesoi::simulation
{

struct ClusterSettings {
    quint64 seed = 1;
    int nodes = 3;
    GossipSettings gossip{};
    TombstoneGrace grace{};
    qint64 compareBytes = 1024 * 1024;
    qint64 bufferedEvents = 16'384;
    Mutant mutant = Mutant::None;
    TraceLog::Listener trace{};
    std::vector<int> levels{currentLevel}; ///< Of the nodes by their number. The list repeats.
    double upgradeChance = 0; ///< World::upgradeChance.
    BeginAlone beginAlone = BeginAlone::IfEmpty;
};

/// Nodes on a virtual network, all of them started. The first ones have established, empty data files.
class Cluster
{
public:
    explicit Cluster(ClusterSettings settings);

    /// Starts a node and returns its number. file: its data file; empty: a new one with a new member id.
    int addNode(SimulatedNode::DataFile file = {});
    [[nodiscard]] SimulatedNode::DataFile newDataFile(bool hasData = false)
    {
        return {{.memberId = {m_random.next() | 1}}, {.hasData = hasData}};
    }
    void runFor(VirtualTime time) { m_timeline.runUntil(m_timeline.now() + time); }

    [[nodiscard]] SimulatedNode &node(int number) { return *m_nodes[static_cast<size_t>(number)]; }
    [[nodiscard]] int size() const { return static_cast<int>(m_nodes.size()); }
    [[nodiscard]] std::vector<SimulatedNode *> live() const;
    /// Returns the nodes that are up or will come back.
    [[nodiscard]] std::vector<SimulatedNode *> remaining() const;
    void retire(int number) { m_retired.insert(number); } ///< The node has left for good.
    [[nodiscard]] bool isRetired(int number) const { return m_retired.contains(number); }
    [[nodiscard]] SimulatedNode *anyLive(); ///< Returns a random node that serves clients, or null if there is none.
    [[nodiscard]] SimulatedNode *leader() const; ///< One of them if there are several; null if there is none.

    /// Returns how the records of live nodes differ; nothing if all hold the same, as far as they understand it.
    [[nodiscard]] std::optional<QByteArray> difference() const;
    /// Returns what is wrong if there is not exactly one live leader that all live nodes agree on.
    [[nodiscard]] std::optional<QByteArray> leaderTrouble() const;
    /// Returns what is wrong if a web-hook's receiver does not know what all nodes have. Only valid if all nodes have
    /// the same records.
    [[nodiscard]] std::optional<QByteArray> hookTrouble() const;
    /// Returns which live node lacks the cluster's data.
    [[nodiscard]] std::optional<QByteArray> dataTrouble() const;
    [[nodiscard]] bool considers(const SimulatedNode &observer, const SimulatedNode &member, MemberState state) const;

    [[nodiscard]] Timeline &timeline() { return m_timeline; }
    [[nodiscard]] SimulatedNetwork &network() { return m_network; }
    [[nodiscard]] WriteChecker &writeChecker() { return m_writeChecker; }
    [[nodiscard]] Receivers &receivers() { return m_receivers; }
    [[nodiscard]] ExpiryChecker &deaths() { return m_deaths; }
    [[nodiscard]] TraceLog &trace() { return m_trace; }
    [[nodiscard]] World &world() { return m_world; }
    [[nodiscard]] Random &random() { return m_random; }

private:
    int addNode(SimulatedNode::DataFile file, int minLevel);

    const std::vector<int> m_levels;
    Random m_random;
    Timeline m_timeline;
    TraceLog m_trace;
    SimulatedNetwork m_network;
    WriteChecker m_writeChecker;
    Receivers m_receivers;
    ExpiryChecker m_deaths;
    World m_world;
    std::vector<std::unique_ptr<SimulatedNode>> m_nodes;
    std::set<int> m_retired;
};

} // namespace nesoi::simulation
