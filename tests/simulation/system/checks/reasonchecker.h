// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/checks/episodechecker.h"

#include <QByteArrayList>

#include <map>

namespace nesoi::simulation
{

/// Checks that `nesoi instances` says why Nesoi has restarted an instance, and why one lacks a stored version.
class ReasonChecker final : public EpisodeChecker
{
public:
    using EpisodeChecker::EpisodeChecker;

    void started(const Machine &machine) override;
    void checked(const Machine &machine, bool isHealthy) override;
    void interrupts(const Machine &machine, const Machine::Configs &next) override;
    void tick(Registry &registry) override;

private:
    /// One run of `nesoi run`.
    struct Process {
        std::optional<VirtualTime> since{};
        std::optional<Machine::Configs> configs{}; ///< Of the last start or interruption
        bool isDraining = false; ///< The next start may get later versions than those.
        QByteArrayList causes{}; ///< What has changed at the last restart; empty once the program is back
        /// By what the reason does not explain, since when that has been so
        std::map<QByteArray, VirtualTime> gaps{};
    };

    [[nodiscard]] Process &processOf(const Machine &machine);
    [[nodiscard]] QByteArrayList findWithheld(const Machine &machine, Registry &registry) const;
    void check(const Machine &machine, Registry &registry);

    std::map<size_t, Process> m_processes; ///< By machine
    VirtualTime m_checkedAt = longAgo;
};

} // namespace nesoi::simulation
