// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/systemrun.h"

#include <array>
#include <map>
#include <utility>
#include <vector>

namespace nesoi::simulation
{

/// Runs seeds with all protections and without one, and sums up the results.
class ProtectionComparison
{
public:
    /// A smaller difference is noise, because each protection shifts the times of restarts.
    static constexpr int clearPercent = 2;

    struct Total {
        qint64 seeds = 0;
        qint64 failedWith = 0;
        qint64 failedWithout = 0;
        qint64 better = 0; ///< The number of seeds in which the protection has clearly helped
        std::vector<std::pair<qint64, quint64>> worse{}; ///< The additional failed requests, and the seed
    };

    /// Returns the violation of the run with all protections. others: each is left out in a further run.
    std::optional<QByteArray> add(SystemScenario scenario, const std::vector<Protection> &others);
    [[nodiscard]] const Total &totalOf(Protection protection) const { return m_totals.at(size_t(protection)); }
    [[nodiscard]] QByteArray toMarkdown() const;

private:
    std::array<Total, protectionNames.size()> m_totals;
    std::map<QByteArray, qint64> m_cases;
};

} // namespace nesoi::simulation
