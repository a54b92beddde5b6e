// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/instance/systemhost.h"
#include "system/instance/systemprogram.h"
#include "system/instance/systemwatch.h"

#include <array>
#include <deque>
#include <optional>

namespace nesoi::simulation
{

/// `nesoi run` with both applications, and a service manager or a timer that starts it again after each exit. It acts
/// as Runner and Supervisor do, and the real Controller decides.
class SystemInstance
{
public:
    SystemInstance(SystemWorld &world, Registry &registry, Machine &machine);
    Q_DISABLE_COPY_MOVE(SystemInstance)

    void tick();
    /// Sends SIGTERM to `nesoi run`. It is not started again before this time.
    void terminate(VirtualTime downUntil);

    [[nodiscard]] bool isTerminating() const { return m_startsAgainAt.has_value(); }
    /// Returns whether only health checks are due until this time.
    [[nodiscard]] bool isIdleUntil(VirtualTime time) const;
    [[nodiscard]] const client::Ledger::Memory &memoryOf(Script::Application application) const;

private:
    void startProcess();
    void runProcess();
    void askForHostsTurn(RegistryNode *node);
    void endProcess();
    void reconcile();
    void carryOut(const client::Controller::Plan &plan);
    void write(const client::Controller::Plan &plan);
    [[nodiscard]] bool writeTemplate();
    void publish(bool hasCurrentVersions);
    void reportAction();
    void startProgram();
    void abortStart();
    void restartProgram();
    void removeHost();
    void processExit(int code);
    void check();
    [[nodiscard]] client::Controller::Files renderings() const;
    [[nodiscard]] Machine::Configs writtenConfigs() const;

    SystemWorld &m_world;
    Registry &m_registry;
    Machine &m_machine;
    SystemProgram m_program;
    std::array<SystemWatch::Disk, Script::applications.size()> m_disks;
    std::optional<size_t> m_writtenHostList; ///< In the file of the template

    // Only while the process runs:
    std::optional<client::Controller> m_controller;
    std::deque<SystemWatch> m_watches;
    std::optional<SystemHost> m_host;
    std::optional<size_t> m_hostList; ///< The last one that a node has sent
    client::Controller::Time m_dueTime;
    VirtualTime m_programStartedAt = 0;
    VirtualTime m_asksForHostsAt = 0;
    VirtualTime m_checksAt = farAhead;
    std::optional<VirtualTime> m_startsAgainAt; ///< Set after SIGTERM
    bool m_keepsHost = false; ///< The present restart lets the host expire.
};

} // namespace nesoi::simulation
