// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "registry.h"
#include "systemchecker.h"
#include "systeminstance.h"

#include <deque>
#include <vector>

namespace nesoi::simulation
{

/// Sets the service up, and carries out the events of the script. It never fixes a flawed version.
class Operator
{
public:
    Operator(SystemWorld &world, Registry &registry, SystemChecker &checker);
    Q_DISABLE_COPY_MOVE(Operator)

    [[nodiscard]] std::deque<SystemInstance> &instances() { return m_instances; }

private:
    void storePolicies(RegistryNode &node) const;
    [[nodiscard]] size_t addInstance(size_t site, VirtualTime delay);
    void carryOut(const Script::Event &event);
    [[nodiscard]] bool change(RegistryNode &node, Script::Action action, size_t config);
    void disturb(const Script::Event &event, size_t target);
    void disable(Machine &machine, VirtualTime length);
    void enable(Machine &machine);
    void revokeOnceUnused(size_t password);
    [[nodiscard]] bool isInUse(size_t password, const Store &store) const;
    [[nodiscard]] Document documentOf(size_t config) const;

    SystemWorld &m_world;
    Registry &m_registry;
    SystemChecker &m_checker;
    std::deque<SystemInstance> m_instances; ///< By the numbers of their machines
    std::vector<size_t> m_machines; ///< The present machine for each instance of the script
    std::array<size_t, Script::applications.size()> m_lastChanges{}; ///< The configurations that were sent last
};

} // namespace nesoi::simulation
