// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "simulation.h"

#include <QDebug>

#include <functional>

namespace nesoi::simulation
{

/// Returns whether one of the seeds from 1 to maxSeed has a violation that `matches` accepts. The search begins at the
/// scenario's seed, so a test that names a good one needs only one run. If that seed no longer fits, it just takes
/// longer.
[[nodiscard]] inline bool isCaught(Scenario scenario, quint64 maxSeed,
                                   const std::function<bool(const QByteArray &)> &matches)
{
    for (quint64 runs = 1; runs <= maxSeed; ++runs) {
        if (const Verdict verdict = run(scenario); verdict.violation && matches(*verdict.violation)) {
            if (runs > 1)
                qInfo() << "This took" << runs << "runs. It is quicker with the first seed" << scenario.seed;
            return true;
        }
        scenario.seed = scenario.seed % maxSeed + 1;
    }
    return false;
}

} // namespace nesoi::simulation
