// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/instancestate.h"
#include "common/values/value.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi
{

/// Whether a failing instance should try its other version, given what the others of its service have found out.
enum class DoubtAdvice : std::uint8_t {
    Unheard, ///< The node does not know of its failure yet.
    Wait, ///< Another one compares.
    Compare,
    Alone, ///< There is no other one.
    Follow, ///< Another one serves with that version.
    Keep, ///< Another one fails with that, too, or tries it.
};
inline constexpr std::array<std::string_view, 6> doubtAdviceNames{"unheard", "wait",   "compare",
                                                                  "alone",   "follow", "keep"};

/// What an instance says about one application in the attribute `nesoi_turn`.
struct TurnReport {
    TurnState state = TurnState::Waiting;
    std::string version{};
    std::string since{}; ///< The first version for which it has waited since its last trial; may be empty
    bool isUndo = false; ///< The program has served with this content before.

    [[nodiscard]] ConfigValue toJson() const;
    bool operator==(const TurnReport &) const = default;
};

/// The place of a host in a queue for the stored version, as any node sees it (docs/internals/turns.md).
struct TurnPlace {
    /// A host waits at least this long, so that the others know of it, and it knows of those that have just begun.
    static constexpr std::chrono::seconds gatheringTime{5};
    static constexpr std::chrono::seconds canaryBake{10};

    std::string version{}; ///< Of the application
    std::chrono::milliseconds timeout{}; ///< Of its rollout
    std::chrono::milliseconds startTimeout{}; ///< The longest one in the queue. It matters only above `timeout`.
    std::chrono::milliseconds bake{}; ///< How long a host must be healthy before the next one follows
    std::optional<std::size_t> batchesAhead{}; ///< Nothing unless the host is alive, and says that it is late.
    bool isPaused = false; ///< Another rollout gives turns.
    std::string refusedBy{}; ///< The path of a host of the same service and site; may be empty

    // Only in the queue of a service:
    bool isUntried = false; ///< The version needs a canary.
    bool awaitsCanary = false; ///< That is another host.
    bool isSecondCanary = false; ///< Another host has refused the untried version.
    bool mayStartWithIt = false; ///< Something has stopped the host, so its next start can be its trial.
    bool isHeld = false;
    bool isServiceDown = false;
    std::string startVersion{}; ///< What an instance should start with, unless that is the stored version
    std::optional<DoubtAdvice> advice{}; ///< Compat(0.4.0): Its nodes give none.
    /// The same for a choice between the stored version and an earlier one. Compat(0.5.0): Its nodes give none.
    std::optional<DoubtAdvice> scoutAdvice{};

    [[nodiscard]] static TurnPlace parse(const ConfigValue &object);
    [[nodiscard]] std::string print() const;
    /// Returns how long a batch can take to start, to fail at the end of its bake, and to start again.
    [[nodiscard]] std::chrono::milliseconds patience() const
    {
        return 2 * std::max(timeout, startTimeout) + bake + std::chrono::seconds(5);
    }
};

} // namespace nesoi
