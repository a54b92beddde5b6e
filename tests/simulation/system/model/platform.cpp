// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/model/platform.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

Platform::Platform(SystemWorld &world, Registry &registry)
    : m_world(world)
    , m_registry(registry)
{
    Random random(world.scenario.seed);
    for (size_t slot = 0; slot < world.script.instances; ++slot)
        m_slots.push_back(addInstance(slot, random.between(second, 6 * second)));
}

size_t Platform::addInstance(size_t slot, VirtualTime delay)
{
    const size_t number = m_world.machines.size();
    m_world.machines.push_back({.number = number,
                                .site = slot % m_world.script.sites,
                                .host = *SystemWorld::service().member(QByteArray('w' + QByteArray::number(number))),
                                .isMaster = slot == 0 && m_world.script.masterShare > 0,
                                .installedCode = m_world.code,
                                .downUntil = m_world.now() + delay});
    m_instances.emplace_back(m_world, m_registry, m_world.machines.back());
    return number;
}

void Platform::tick()
{
    for (Deploy &deploy : m_deploys)
        advance(deploy);
    m_deploys.remove_if([this](const Deploy &deploy) { return deploy.slot == m_slots.size(); });
    for (Machine &machine : m_world.machines) {
        m_instances[machine.number].tick();
        if (m_world.isHealthy(machine))
            machine.healthyAt = m_world.now();
        else if (m_world.script.probeTime > 0 && machine.runsSince)
            probe(machine);
    }
}

bool Platform::isIdleUntil(VirtualTime time) const
{
    return std::ranges::all_of(m_instances, [time](const SystemInstance &one) { return one.isIdleUntil(time); });
}

void Platform::stop(size_t slot, VirtualTime length)
{
    m_instances[m_slots[slot]].terminate(m_world.now() + length);
}

size_t Platform::replace(size_t slot, VirtualTime delay)
{
    return std::exchange(m_slots[slot], addInstance(slot, delay));
}

void Platform::retire(size_t number)
{
    m_world.machines[number].isRetired = true;
    m_instances[number].terminate(farAhead);
}

/// A deploy continues without an instance that does not become healthy, so that it ends in each run.
void Platform::advance(Deploy &deploy)
{
    Machine &machine = machineIn(deploy.slot);
    if (!deploy.stoppedAt) {
        deploy.stoppedAt = m_world.now();
        machine.installedCode = m_world.code;
        if (!m_world.script.isJob()) // The next run of a job gets the new code.
            stop(deploy.slot, 0);
    }
    const VirtualTime deadline = *deploy.stoppedAt + 3 * m_world.restartTime();
    m_world.expectChange(deadline);
    const bool isBack = machine.runsSince >= deploy.stoppedAt && m_world.isHealthy(machine) && machine.heardSince;
    if (isBack || m_world.script.isJob() || m_world.now() >= deadline)
        deploy = {.slot = deploy.slot + 1};
}

void Platform::probe(const Machine &machine)
{
    const VirtualTime deadline = std::max(*machine.runsSince, machine.healthyAt) + m_world.script.probeTime;
    m_world.expectChange(deadline);
    SystemInstance &instance = m_instances[machine.number];
    if (m_world.now() < deadline || instance.isTerminating())
        return;
    m_world.log(machine, [] { return "fails its liveness probe"; });
    instance.terminate(m_world.now());
}

} // namespace nesoi::simulation
