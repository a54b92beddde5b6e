// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/model/platform.h"

#include <array>

namespace nesoi::simulation
{

/// Sets the service up, and carries out the events of the script.
class Operator
{
public:
    Operator(SystemWorld &world, Registry &registry, Platform &platform);
    Q_DISABLE_COPY_MOVE(Operator)

private:
    void storePolicies(RegistryNode &node) const;
    void carryOut(const Script::Event &event);
    [[nodiscard]] bool change(RegistryNode &node, Script::Action action, size_t config);
    [[nodiscard]] Script::Action actionFor(const Script::Event &change) const;
    void alterWorld(const Script::Event &event);
    void disturb(const Script::Event &event, size_t target);
    void disturbInstance(const Script::Event &event, size_t slot);
    void extend(VirtualTime &until, VirtualTime length) const;
    void disable(Machine &machine, VirtualTime length);
    void enable(Machine &machine);
    void storeAgainOnceItWorks(const Script::Event &event);
    void revokeOnceUnused(size_t password);
    [[nodiscard]] bool isInUse(size_t password, const Store &store) const;
    [[nodiscard]] Document documentOf(size_t config) const;

    SystemWorld &m_world;
    Registry &m_registry;
    Platform &m_platform;
    std::array<const Script::Event *, Script::applications.size()> m_lastChanges{};
};

} // namespace nesoi::simulation
