// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "mutant.h"
#include "tracelog.h"

#include <QByteArray>

#include <array>
#include <map>
#include <optional>

// Simulates a service with all its protections (docs/internals/system-simulation.md).

namespace nesoi::simulation
{

enum class Protection : quint8 { Budget, Floor, Fallback, Evidence, Reverts };
inline constexpr std::array protectionNames{"budget", "floor", "fallback", "evidence", "reverts"};

/// The parameters of a run: equal scenarios give equal runs.
struct SystemScenario {
    quint64 seed = 1;
    std::optional<Protection> without{}; ///< If this is set, the run only counts requests.
    Mutant mutant = Mutant::None;
};

struct SystemVerdict {
    std::optional<QByteArray> violation{}; ///< The first one
    qint64 requests = 0;
    qint64 failedRequests = 0;
    std::map<QByteArray, qint64> cases{}; ///< How often each check and each exception has applied
};

[[nodiscard]] SystemVerdict runSystem(const SystemScenario &scenario, const TraceLog::Listener &trace = {});

} // namespace nesoi::simulation
