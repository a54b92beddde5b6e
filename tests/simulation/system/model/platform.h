// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/instance/systeminstance.h"

#include <deque>
#include <list>
#include <vector>

namespace nesoi::simulation
{

/// Runs the instances, as Kubernetes or an operator's scripts do: with deploys, autoscaling and liveness probes. A slot
/// is an instance of the script, whose machine may be replaced.
class Platform
{
public:
    Platform(SystemWorld &world, Registry &registry);
    Q_DISABLE_COPY_MOVE(Platform)

    void tick();
    /// Returns whether no instance has a timer that is due until this time.
    [[nodiscard]] bool isIdleUntil(VirtualTime time) const;

    /// Sends SIGTERM. The instance starts again after this time, or as soon as it has exited.
    void stop(size_t slot, VirtualTime length);
    /// Gives the slot a new machine that starts after the delay. Returns the number of the old one.
    size_t replace(size_t slot, VirtualTime delay);
    /// Stops a machine for good.
    void retire(size_t number);
    void deploy() { m_deploys.emplace_back(); }

    [[nodiscard]] Machine &machineIn(size_t slot) const { return m_world.machines[m_slots[slot]]; }
    [[nodiscard]] const SystemInstance &instanceIn(size_t slot) const { return m_instances[m_slots[slot]]; }

private:
    struct Deploy {
        size_t slot = 0;
        std::optional<VirtualTime> stoppedAt{}; ///< Of the instance in that slot
    };

    [[nodiscard]] size_t addInstance(size_t slot, VirtualTime delay);
    void advance(Deploy &deploy);
    void probe(const Machine &machine);

    SystemWorld &m_world;
    Registry &m_registry;
    std::deque<SystemInstance> m_instances; ///< By the numbers of their machines
    std::vector<size_t> m_slots; ///< The number of the present machine in each
    std::list<Deploy> m_deploys;
};

} // namespace nesoi::simulation
