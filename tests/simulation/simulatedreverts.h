// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "revertchecker.h"
#include "simulatedrunner.h"
#include "statereporter.h"

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::simulation
{

/// Two applications whose policies ask for reverts, instances that fall back or lie, clients that change the
/// applications through any node, and the real RolloutDriver on each node.
class SimulatedReverts
{
public:
    explicit SimulatedReverts(Cluster &cluster);
    Q_DISABLE_COPY_MOVE(SimulatedReverts)

    void heal() { m_isHealed = true; } ///< Stops the clients, and keeps the instances running.
    /// Returns what is wrong if the nodes differ, or if a revert is missing.
    [[nodiscard]] std::optional<QByteArray> trouble() const;
    [[nodiscard]] std::vector<StateReporter *> reporters();
    [[nodiscard]] qsizetype count() const { return m_checker.count(); }

private:
    /// What an instance has received of one application.
    struct Watch {
        RecordPointer seen{};
        std::map<std::string, RecordPointer> versions{}; ///< By their names in the ledger.
        std::optional<RevertChecker::Claim> lie{}; ///< It lasts until the next version.
    };
    /// A program under `nesoi run --fallback` that is offered no candidates.
    struct Instance {
        SimulatedNode *node = nullptr;
        std::vector<Watch> watches{};
        std::unique_ptr<SimulatedRunner> runner{};
        std::unique_ptr<StateReporter> reporter{};
        std::optional<VirtualTime> exitsAt{};
        RevertChecker::Claims claims{};
        QByteArray body{}; ///< With these claims.
        HeartbeatState heartbeats{};
        VirtualTime silentUntil = 0;
    };
    struct Driver {
        quint64 life = 0;
        std::unique_ptr<RolloutDriver> driver{};
    };

    void drive();
    [[nodiscard]] RolloutDriver &driverOf(const SimulatedNode &node);
    [[nodiscard]] std::future<RecordPointer> findReplaced(const Record &record);
    void revert(SimulatedNode &node, LeaderWrites &&reverts);

    void tick(size_t index);
    void startRunner(Instance &instance, const std::vector<client::Ledger::Memory> &memories);
    static void receive(Instance &instance, size_t application);
    [[nodiscard]] std::optional<InstanceState> runProgram(size_t index);
    void sendHeartbeat(size_t index);
    void lie(size_t application);

    void setUp(SimulatedNode &node);
    void act();
    void change(SimulatedNode &node, size_t application);
    [[nodiscard]] Document randomConfig(size_t application);
    [[nodiscard]] bool has(Mutant mutant) const { return m_cluster.world().mutant == mutant; }

    Cluster &m_cluster;
    Random m_random;
    RevertChecker m_checker;
    std::array<Instance, 6> m_instances; ///< The last two use only the first application.
    std::map<int, Driver> m_drivers; ///< By the number of the node.
    bool m_isHealed = false;
};

} // namespace nesoi::simulation
