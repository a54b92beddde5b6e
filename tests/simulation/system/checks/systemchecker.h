// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/model/registry.h"

#include <map>
#include <set>

namespace nesoi::simulation
{

/// Has the four checks of a run with overlapping events. They judge by the SystemWorld.
class SystemChecker final : public SystemObserver
{
public:
    SystemChecker(const SystemWorld &world, SystemVerdict &verdict);

    void happened(const Script::Event &event) override;
    void started(const Machine &machine) override;
    void checked(const Machine &machine, bool isHealthy) override;
    void interrupts(const Machine &machine, const Machine::Configs &next) override;
    void reverted(size_t config) override;
    void tick(Registry &registry) override;

    /// Returns whether no flawed version has been where it must not stay, for long enough to call it the end.
    [[nodiscard]] bool hasSettled() const;
    void finish();

private:
    struct Version {
        bool isEmergency = false;
        int databaseFailures = 0; ///< Since its first start
        VirtualTime startedAt = longAgo; ///< The last time
        bool hasMetFlaw = false; ///< A program has had it together with a flawed version of the other application.
        std::set<size_t> machines{}; ///< Those that have started it
    };

    void checkDiscovery(const RegistryNode &node);
    [[nodiscard]] bool hadGoodVersion(const Machine &machine) const;
    [[nodiscard]] const char *excuseForRevert(size_t config) const;
    [[nodiscard]] const char *excuseForInterruption(const Machine &machine, const Machine::Configs &next) const;
    void count(const QByteArray &name) { ++m_verdict.cases[name]; }
    void violated(const QByteArray &text);

    const SystemWorld &m_world;
    SystemVerdict &m_verdict;
    std::vector<Version> m_versions; ///< By the numbers of the configurations
    std::map<size_t, VirtualTime> m_interrupted; ///< The machines that use the budget, and since when
    std::set<size_t> m_passing; ///< The machines whose program has passed its last health check
    VirtualTime m_partitionEnd = longAgo;
    VirtualTime m_flawSeenAt = longAgo;
    std::pair<size_t, size_t> m_lastFlaw; ///< The machine and the configuration
    qint64 m_discoveryChecks = 0;
};

} // namespace nesoi::simulation
