// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "systemchecker.h"
#include "systemhost.h"
#include "systemwatch.h"

#include <array>
#include <deque>
#include <optional>

namespace nesoi::simulation
{

/// `nesoi run --on-change restart --fallback --drain` with both applications, and a service manager that starts it
/// again after each exit. It acts as Runner and Supervisor do, and the real Controller decides.
class SystemInstance
{
public:
    SystemInstance(const SystemWorld &world, Registry &registry, SystemChecker &checker, Machine &machine);
    Q_DISABLE_COPY_MOVE(SystemInstance)

    void tick();
    [[nodiscard]] client::Ledger::Memory memoryOf(Script::Application application) const;

private:
    void startProcess();
    void endProcess();
    void reconcile();
    void carryOut(const client::Controller::Plan &plan);
    void publish(bool hasCurrentVersions);
    void startProgram();
    void restartProgram();
    void processExit();
    void check();
    [[nodiscard]] Machine::Configs writtenConfigs() const;

    const SystemWorld &m_world;
    Registry &m_registry;
    SystemChecker &m_checker;
    Machine &m_machine;
    Random m_random;
    std::array<SystemWatch::Disk, Script::applications.size()> m_disks;

    // Only while the process runs:
    std::optional<client::Controller> m_controller;
    std::deque<SystemWatch> m_watches;
    std::optional<SystemHost> m_host;
    client::Controller::Time m_dueTime;
    VirtualTime m_programStartedAt = 0;
    VirtualTime m_checksAt = farAhead;
    VirtualTime m_drainedAt = farAhead;
    bool m_keepsHost = false; ///< The present restart lets the host expire.
};

} // namespace nesoi::simulation
