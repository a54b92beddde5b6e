// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "mutant.h"
#include "system/scripts/script.h"
#include "tracelog.h"

#include <QByteArray>

#include <array>
#include <map>
#include <optional>
#include <vector>

// Simulates a service with its protections, or with plain files (docs/internals/system-simulation.md).

namespace nesoi::simulation
{

enum class Protection : quint8 { Budget, Floor, Fallback, Evidence, Reverts };
inline constexpr std::array protectionNames{"budget", "floor", "fallback", "evidence", "reverts"};

/// Each set-up also has the protections of those before it.
enum class Setup : quint8 { Plain, Fallback, Budget, All };
inline constexpr std::array setupNames{"plain", "fallback", "budget", "all"};

/// The checks of a run with episodes.
enum class Check : quint8 { Cost, Jobs, Arrival, Hold, Gate, Lag, Undo, Master, Reason, Production };
inline constexpr std::array checkNames{"cost", "jobs", "arrival", "hold",   "gate",
                                       "lag",  "undo", "master",  "reason", "production"};

struct NamedScript;

/// The parameters of a run: equal scenarios give equal runs.
struct SystemScenario {
    quint64 seed = 1;
    std::optional<Setup> setup{}; ///< If this is set, the script has episodes. Otherwise all protections are on.
    const NamedScript *named = nullptr; ///< Replaces the script of the seed.
    std::optional<Protection> without{}; ///< If this is set, the run only counts requests.
    Mutant mutant = Mutant::None;
    bool mayHaveTestService = true;
    bool tracesNodes = true; ///< The trace also has the records of the nodes, and the places in their queues.

    [[nodiscard]] Script script() const;
};

struct SystemVerdict {
    /// A version of the shop is stored, or a rollout begins or ends.
    struct Decision {
        VirtualTime time = 0;
        QByteArray text;

        bool operator==(const Decision &) const = default;
    };

    std::optional<QByteArray> violation{}; ///< The first one of a run without episodes
    std::map<Check, QByteArray> violations{}; ///< The first one of each check in a run with episodes
    qint64 requests = 0;
    qint64 failedRequests = 0;
    std::vector<qint64> failedInEpisodes{};
    std::vector<Decision> decisions{};
    std::map<QByteArray, qint64> cases{}; ///< How often each check and each exception has applied
};

[[nodiscard]] SystemVerdict runSystem(const SystemScenario &scenario, const TraceLog::Listener &trace = {});

} // namespace nesoi::simulation
