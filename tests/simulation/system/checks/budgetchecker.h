// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/checks/episodechecker.h"

#include <map>
#include <vector>

namespace nesoi::simulation
{

/// Has the checks that concern a restart budget: `hold`, `gate`, `lag`, `undo` and `master`.
class BudgetChecker final : public EpisodeChecker
{
public:
    using EpisodeChecker::EpisodeChecker;

    void happened(const Script::Event &event) override;
    void started(const Machine &machine) override;
    void exits(const Machine &machine) override;
    void interrupts(const Machine &machine, const Machine::Configs &next) override;
    void tick(Registry &registry) override;

private:
    struct DirectWrite {
        VirtualTime time = 0;
        Script::Application application = Script::Shop;
        size_t config = 0;
    };

    struct Turn {
        VirtualTime time = 0;
        Machine::Configs before{};
        bool isUndo = false;
        VirtualTime checkedAt = time; ///< The last time that a return would not have helped
    };

    void checkGate(const Machine &machine, const Machine::Configs &next);
    void checkMaster(const Machine &machine, const Machine::Configs &next);
    void checkLastInService(const Machine &machine, const Machine::Configs &next);
    void checkScouts(const Machine &machine, Script::Application application);
    void checkHold(const Machine::Configs &stored);
    void checkLag(const Machine &machine, const Machine::Configs &stored);
    void checkReturn(const Machine &machine);
    void checkUndo();
    void forgetServed(const Machine &machine);
    [[nodiscard]] bool isServing(const Machine &machine) const;
    [[nodiscard]] bool hasReplica(std::optional<size_t> site, bool mayBeAway) const;
    [[nodiscard]] const char *excuseForMaster(const Machine &master, size_t config) const;
    [[nodiscard]] bool isAway(const Machine &machine) const;

    std::vector<DirectWrite> m_writes;
    std::map<std::pair<size_t, Script::Application>, VirtualTime> m_arrivals; ///< The time of a machine's newest write
    std::map<size_t, VirtualTime> m_interruptedAt; ///< By machine, until its next start
    std::map<size_t, VirtualTime> m_servedAt; ///< By machine, the last time that it has served and was registered
    std::map<size_t, VirtualTime> m_failedAt; ///< By machine, the last time that its started program has failed
    std::multiset<size_t> m_crashes; ///< Has a machine once for each recent crash
    std::map<size_t, Turn> m_inTurn; ///< The machines that Nesoi has interrupted, until they serve again
    std::map<size_t, std::map<size_t, VirtualTime>>
        m_served; ///< When each configuration has last served on each machine
    std::map<size_t, std::set<size_t>> m_triedBy; ///< The machines that have started with each configuration
    std::map<size_t, std::set<size_t>> m_refusedBy; ///< Those of them that have then served without it
    std::set<size_t> m_emergencies;
    std::set<size_t> m_everStored;
    std::set<size_t> m_rolledOutToMaster; ///< No other instance served when the rollout of these began.
    bool m_isLastChangeUndo = false;
    std::optional<DirectWrite> m_undo; ///< Until the next change
    std::map<size_t, VirtualTime> m_undoWitnesses; ///< What m_served had for its configuration before
    VirtualTime m_partitionEnd = longAgo;
    VirtualTime m_unheldAt = 0; ///< The last time that no hold has kept the service down
    VirtualTime m_obstructedAt = 0; ///< The last time that a stored version could not have been delivered
    VirtualTime m_busyAt = 0; ///< The last time that an instance did not serve
};

} // namespace nesoi::simulation
