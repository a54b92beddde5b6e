// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/rolloutrecord.h"

#include <cstddef>
#include <string>
#include <vector>

namespace nesoi
{

/// How the hosts that a rollout has reached are after its end.
struct Recovery {
    std::vector<std::string> healthy; ///< Alive with another version than the candidate
    std::vector<std::string> missing; ///< Have not reported that, or are gone
    std::vector<std::string> unknown; ///< Their service cannot be read.
    RolloutRecord::HostCause refusal; ///< What the host that has failed says itself; may be empty
};

/// Makes the lines that describe a rollout. They contain texts from nodes, so they need printable().
class RolloutReport
{
public:
    /// The state must outlive the report.
    explicit RolloutReport(const RolloutRecord &state);

    /// Returns a line for each cause for which hosts are skipped. first: the index of the first host to name.
    [[nodiscard]] std::vector<std::string> skippedLines(std::size_t first) const;
    /// Returns the line of a step that has begun. It counts from 1.
    [[nodiscard]] std::string stepLine(std::size_t step, const Recovery &recovery = {}) const;
    /// Returns the last line of a rollout that has ended.
    [[nodiscard]] std::string endLine(const Recovery &recovery) const;

private:
    [[nodiscard]] std::string nameOf(const std::string &host) const;
    [[nodiscard]] std::string namesOf(const std::vector<std::string> &hosts, std::size_t maxNamed = 10) const;
    [[nodiscard]] std::string outcomeOfLastStep(const Recovery &recovery) const;
    [[nodiscard]] std::string healthOf(const Recovery &recovery) const;

    const RolloutRecord &m_state;
    std::size_t m_instances = 0; ///< Also the skipped ones that are alive
    bool m_hasOneService = true;
};

} // namespace nesoi
