// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/records/rolloutoptions.h"
#include "simulatedinstance.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>

namespace nesoi::simulation
{

/// An application with its instances, clients that change it, and the real RolloutDriver on each node.
class SimulatedRollouts
{
public:
    /// How ProtectedRollouts takes part. Without a policy, all are null.
    struct Hooks {
        std::function<void(const SimulatedNode &, const QByteArray &query, const std::function<void(MetricReading)> &)>
            ask{};
        std::function<void(const SimulatedNode &, const Commit &)> committed{};
        std::function<void(const SimulatedNode &, const RolloutMove &)> moved{};
        std::function<void(const SimulatedNode &, LeaderWrites &)> mutate{};
        std::function<void(const std::vector<RecordPointer> &)> written{}; ///< By LeaderWrites.
    };

    /// isHealthy: the run has no faults. oldShare: the chance of each instance to behave like release 0.2.0.
    SimulatedRollouts(Cluster &cluster, bool isHealthy, double oldShare = 0, bool hasSites = false);

    /// Lets clients start, promote and abort rollouts, and write the application, through any node.
    void startClients();
    void write(SimulatedNode &node, int config);
    void start(SimulatedNode &node, int config);
    void abort(SimulatedNode &node, const Rollout &rollout, bool isNow);
    /// Tells the checkers that a configuration may become the application at once.
    void force(int config);
    void request(SimulatedNode &node, WriteRequest &&request, const QByteArray &what);
    void heal(); ///< Stops the clients, and keeps the instances running.

    /// Returns what is wrong if a rollout has not ended on all nodes, or if an instance does not use the application.
    [[nodiscard]] std::optional<QByteArray> trouble();
    [[nodiscard]] std::vector<StateReporter *> reporters();
    [[nodiscard]] Hooks &hooks() { return m_hooks; }
    [[nodiscard]] RolloutChecker &checker() { return m_checker; }
    [[nodiscard]] InstanceChecker &instanceChecker() { return m_instanceChecker; }
    [[nodiscard]] const std::deque<SimulatedInstance> &instances() const { return m_instances; }
    [[nodiscard]] SimulatedConfig randomConfig();
    [[nodiscard]] static RolloutOptions::Parameters parametersOf(const SimulatedConfig &config); ///< All but `steps`.
    [[nodiscard]] static IsHostAlive livenessOf(const SimulatedNode &node);

private:
    struct Driver {
        quint64 life = 0;
        std::unique_ptr<RolloutDriver> driver{};
    };

    void drive();
    [[nodiscard]] RolloutDriver &driverOf(const SimulatedNode &node);
    void passWithoutSubstitute(RolloutMove &move);
    void apply(SimulatedNode &node, RolloutMove &&move);
    void apply(SimulatedNode &node, LeaderWrites &&writes);
    void act();
    void interfere(SimulatedNode &node, const Rollout &rollout);
    [[nodiscard]] bool hasSettled(const SimulatedInstance &instance, const QByteArray &stored) const;

    Cluster &m_cluster;
    Random m_random;
    RolloutChecker m_checker;
    InstanceChecker m_instanceChecker;
    std::unique_ptr<SimulatedSites> m_sites; ///< May be null.
    std::deque<SimulatedInstance> m_instances;
    std::map<int, Driver> m_drivers; ///< By the number of the node.
    Hooks m_hooks;
    bool m_isHealed = false;
};

} // namespace nesoi::simulation
