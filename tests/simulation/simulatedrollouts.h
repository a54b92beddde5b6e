// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/rolloutoptions.h"
#include "simulatedinstance.h"

#include <deque>
#include <map>
#include <memory>

namespace nesoi::simulation
{

/// An application with its instances, clients that change it, and the real RolloutDriver on each node.
class SimulatedRollouts
{
public:
    /// isHealthy: the run has no faults.
    SimulatedRollouts(Cluster &cluster, bool isHealthy);

    /// Lets clients start, promote and abort rollouts, and write the application, through any node.
    void startClients();
    void write(SimulatedNode &node, int config);
    void start(SimulatedNode &node, int config);
    void heal(); ///< Stops the clients.

    /// Returns what is wrong if a rollout has not ended on all nodes, or if an instance does not use the application.
    [[nodiscard]] std::optional<QByteArray> trouble();
    [[nodiscard]] RolloutChecker &checker() { return m_checker; }

private:
    struct Driver {
        quint64 life = 0;
        std::unique_ptr<RolloutDriver> driver{};
    };

    void drive();
    [[nodiscard]] RolloutDriver &driverOf(const SimulatedNode &node);
    void apply(SimulatedNode &node, RolloutMove &&move);
    void act();
    void interfere(SimulatedNode &node, const Rollout &rollout);
    void request(SimulatedNode &node, WriteRequest &&request, const QByteArray &what);
    [[nodiscard]] SimulatedConfig randomConfig();

    Cluster &m_cluster;
    Random m_random;
    RolloutChecker m_checker;
    std::deque<SimulatedInstance> m_instances;
    std::map<int, Driver> m_drivers; ///< By the number of the node.
    bool m_isHealed = false;
};

} // namespace nesoi::simulation
