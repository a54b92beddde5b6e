// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace nesoi
{

/// A rollout moves through its states only in this order. Of two records of it, all nodes keep the one with the later
/// state.
enum class RolloutState : std::uint8_t { Running, Promoting, Superseded, Aborted, TakenBack, Promoted };

inline constexpr std::array<std::string_view, 6> rolloutStateNames{"running", "promoting",  "superseded",
                                                                   "aborted", "taken-back", "promoted"};

[[nodiscard]] constexpr std::optional<RolloutState> parseRolloutState(std::string_view name)
{
    const auto *found = std::ranges::find(rolloutStateNames, name);
    return found == rolloutStateNames.end()
        ? std::nullopt
        : std::optional(static_cast<RolloutState>(found - rolloutStateNames.begin()));
}

inline constexpr int defaultRolloutTimeout = 60; ///< In seconds.

/// The attributes of a host by which an instance and the leader talk about rollouts (docs/internals/rollouts.md).
namespace host_attribute
{
inline constexpr const char *used = "using";
inline constexpr const char *refused = "refused";
inline constexpr const char *trial = "nesoi_trial";
inline constexpr const char *rolloutSupport = "nesoi_rollout";
inline constexpr const char *turnSupport = "nesoi_turns"; ///< Compat(0.2.0): Its `nesoi run` lacks this attribute.
inline constexpr const char *secretSupport = "nesoi_secrets"; ///< Compat(0.2.0): Its `nesoi run` lacks this attribute.
inline constexpr const char *unproven = "nesoi_unproven";
inline constexpr const char *stopped = "stopped"; ///< Only in /srv/SERVICE/HOST/report.
inline constexpr const char *fileSupport = "nesoi_files"; ///< Compat(0.1.0): Its `nesoi run` lacks this attribute.
} // namespace host_attribute

} // namespace nesoi
