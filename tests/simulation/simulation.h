// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "faults.h"
#include "mutant.h"
#include "tracelog.h"

#include <QByteArray>

#include <array>
#include <optional>

namespace nesoi::simulation
{

/// The parameters of a run: equal scenarios give equal runs.
struct Scenario {
    static constexpr int maxNodes = 5000;

    quint64 seed = 1;
    int nodes = 5;
    int minutes = 3; ///< Time with faults. Healing takes additional time.
    Faults faults{};
    Mutant mutant = Mutant::None;
    bool isMixed = false; ///< There are future, old and current nodes. Old ones may be upgraded when they restart.
    bool hasRollouts = false; ///< Clients roll out changes instead of their other work. No node is old.
    bool isProtected = false; ///< With hasRollouts: a policy asks for approvals and has a metric.
    bool hasSites = false; ///< With hasRollouts: these have waves, and sites are cut off now and then.
    bool hasReverts = false; ///< Instead of all that, instances fall back, and the leader reverts.
    bool isQuick = false; ///< There are no clients, only one write at each node before the faults end.
    bool hasVoters = false; ///< An operator declares voters, and changes them during the faults.
    bool hasBrokenLinks = false; ///< Instead of other faults and work, links break while clients race.
    bool hasPauses = false; ///< Instead of other faults and work, machines are paused and resumed.
    std::optional<Schedule> schedule{}; ///< Replaces the random choice of faults.
};

/// A part of a scenario that an option turns on.
struct ScenarioSwitch {
    QByteArrayView name;
    bool Scenario::*isOn;
};
extern const std::array<ScenarioSwitch, 9> scenarioSwitches;

struct Verdict {
    std::optional<QByteArray> violation{}; ///< The first violated guarantee.
    qsizetype writes = 0; ///< Acknowledged writes.
    VirtualTime healing = 0; ///< From the end of the faults until all nodes agreed.
    qsizetype notifications = 0; ///< Notifications that arrived.
    qsizetype promoted = 0; ///< Rollouts.
    qsizetype takenBack = 0; ///< The same.
    qsizetype reverts = 0;
    Schedule injected{};
};

/// Runs a scenario to its end, or to the first violation.
[[nodiscard]] Verdict run(const Scenario &scenario, const TraceLog::Listener &trace = {});

/// Returns the command that repeats the run.
[[nodiscard]] QByteArray replayCommand(const Scenario &scenario);

} // namespace nesoi::simulation
