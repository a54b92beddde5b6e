// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace nesoi
{

/// names: those of all values of the enum, in their order.
template <typename Enum>
[[nodiscard]] constexpr std::optional<Enum> parseEnumName(std::span<const std::string_view> names,
                                                          std::string_view name)
{
    const auto found = std::ranges::find(names, name);
    return found == names.end() ? std::nullopt : std::optional(static_cast<Enum>(found - names.begin()));
}

/// A rollout moves through its states only in this order. Of two records of it, all nodes keep the one with the later
/// state.
enum class RolloutState : std::uint8_t { Running, Promoting, Superseded, Aborted, TakenBack, Promoted };

inline constexpr std::array<std::string_view, 6> rolloutStateNames{"running", "promoting",  "superseded",
                                                                   "aborted", "taken-back", "promoted"};

[[nodiscard]] constexpr std::optional<RolloutState> parseRolloutState(std::string_view name)
{
    return parseEnumName<RolloutState>(rolloutStateNames, name);
}

/// Of two records of one proposal, all nodes keep the one with the later state.
enum class ProposalState : std::uint8_t {
    Waiting, ///< For approvals, or for the trial of its metrics.
    Superseded, ///< The application has changed, or another rollout has started.
    Failed,
    Rejected,
    Stored, ///< No instance could try it, so it has become the application without a rollout.
    Started,
};

inline constexpr std::array<std::string_view, 6> proposalStateNames{"waiting",  "superseded", "failed",
                                                                    "rejected", "stored",     "started"};

[[nodiscard]] constexpr std::optional<ProposalState> parseProposalState(std::string_view name)
{
    return parseEnumName<ProposalState>(proposalStateNames, name);
}

/// What an instance does that has missed the promotion of a rollout with waves.
enum class LateState : std::uint8_t {
    Waiting,
    HeldBack, ///< Another instance has refused the version.
    Trying,
};
inline constexpr std::array<std::string_view, 3> lateStateNames{"waiting", "held-back", "trying"};

/// How far an instance has come with a stored version for which its service takes turns (docs/internals/turns.md).
enum class TurnState : std::uint8_t {
    // The first trial, under a restart budget:
    Waiting,
    Held, ///< Two others have refused the version. This outlasts their hosts.
    Trying,
    Passed,
    // The second trial of a version that has been healthy, and has failed later:
    Suspected, ///< It has refused the version, but the cause may have been another one.
    Retrying,
    Cleared,
    Blamed,
};
inline constexpr std::array<std::string_view, 8> turnStateNames{"waiting",   "held",     "trying",  "passed",
                                                                "suspected", "retrying", "cleared", "blamed"};

/// What an instance does whose health check fails during a probation.
enum class DoubtState : std::uint8_t {
    Waiting, ///< For a DoubtAdvice
    WaitingAgain, ///< It has compared before, so others come first.
    Comparing, ///< It tries the earlier version.
    Excused, ///< That has failed, too.
};
inline constexpr std::array<std::string_view, 4> doubtStateNames{"waiting", "waiting-again", "comparing", "excused"};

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
inline constexpr const char *encodingSupport = "nesoi_encodings"; ///< Compat(0.3.0): Its `nesoi run` lacks this.
inline constexpr const char *siteSupport = "nesoi_sites"; ///< Compat(0.3.0): Its `nesoi run` lacks this attribute.
inline constexpr const char *late = "nesoi_late"; ///< A LateState for each application
inline constexpr const char *budgetSupport = "nesoi_budget"; ///< Compat(0.4.0): Its `nesoi run` lacks this attribute.
inline constexpr const char *turn = "nesoi_turn"; ///< A version and a TurnState for each application
inline constexpr const char *doubt = "nesoi_doubt"; ///< A DoubtState
inline constexpr const char *fallback = "nesoi_fallback"; ///< Versions with secrets to which it may still fall back
inline constexpr const char *interrupted = "nesoi_interrupted"; ///< It has served until a restart; only in reports.
inline constexpr const char *unproven = "nesoi_unproven";
inline constexpr const char *waiting = "nesoi_waiting"; ///< A WaitCause for each application
inline constexpr const char *unconfirmed = "nesoi_unconfirmed"; ///< The versions that the program was last told of
inline constexpr const char *conditions = "nesoi_conditions"; ///< A sentence for each InstanceCondition
inline constexpr const char *state = "nesoi_state"; ///< An InstanceState; only in /srv/SERVICE/HOST/health.
inline constexpr const char *unplanned = "nesoi_unplanned"; ///< A stop that may be a failure; only in reports.
inline constexpr const char *held = "nesoi_held"; ///< Nodes add it to an expired host that a floor keeps listed.
inline constexpr const char *stopped = "stopped"; ///< Only in /srv/SERVICE/HOST/report.
inline constexpr const char *fileSupport = "nesoi_files"; ///< Compat(0.1.0): Its `nesoi run` lacks this attribute.
} // namespace host_attribute

} // namespace nesoi
