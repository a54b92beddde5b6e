// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/values/value.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// What /app/NAME/rollout/proposal says, apart from the candidate.
struct ProposalRecord {
    enum class State : std::uint8_t { Waiting, Started, Stored, Rejected, Superseded, Failed };

    std::string id;
    State state = State::Waiting;
    std::size_t approvals = 0; ///< How many it needs
    std::vector<std::string> approvedBy;
    std::string baseTag; ///< The ETag of the application that the candidate replaces
    std::string createdAt;
    std::string updatedAt;
    std::string text; ///< The whole response

    /// Returns nothing if the text is no proposal.
    static std::optional<ProposalRecord> parse(std::string_view text);

    [[nodiscard]] bool isWaiting() const { return state == State::Waiting; }
    [[nodiscard]] std::size_t missingApprovals() const;
    /// Returns a sentence that says what it waits for, or how it has ended. application: such as "/app/shop".
    [[nodiscard]] std::string stateLine(const std::string &application) const;
    /// Returns the options of its rollout, as on a command line.
    [[nodiscard]] std::string describeOptions() const;
};

} // namespace nesoi
