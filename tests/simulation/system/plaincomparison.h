// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/systemrun.h"

#include <map>
#include <set>
#include <vector>

namespace nesoi::simulation
{

/// Runs seeds with a set-up and with plain files, compares the failed requests of each episode, and sums them up.
class PlainComparison
{
public:
    static constexpr double allowedStarts = 2;

    struct Episode {
        quint64 seed = 0;
        QByteArray kind;
        QByteArray description;
        QByteArray service; ///< Its description
        bool hasFlaw = false;
        qint64 failed = 0;
        qint64 failedWithPlainFiles = 0;
        double extraStarts = 0; ///< The difference between these, in the requests that arrive during one restart

        [[nodiscard]] QByteArray describe() const;
    };

    /// Returns the checks that a set-up is meant to pass.
    [[nodiscard]] static std::set<Check> checksOf(Setup setup);

    explicit PlainComparison(std::set<Check> checks);

    /// Returns one violation for each check that is on and has failed. trace: gets the run with the set-up.
    std::vector<QByteArray> add(const SystemScenario &scenario, const TraceLog::Listener &trace = {});
    [[nodiscard]] const std::vector<Episode> &episodes() const { return m_episodes; }
    [[nodiscard]] QByteArray toMarkdown() const;

private:
    [[nodiscard]] QByteArray distribution() const;
    [[nodiscard]] QByteArray worstEpisodes() const;
    [[nodiscard]] QByteArray totals() const;
    [[nodiscard]] QByteArray counts() const;

    std::set<Check> m_checks;
    std::vector<Episode> m_episodes;
    std::map<Check, qint64> m_failedSeeds;
    std::map<QByteArray, qint64> m_cases;
};

} // namespace nesoi::simulation
