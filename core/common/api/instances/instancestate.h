// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <array>
#include <cstdint>
#include <string_view>

// What an instance says about itself (docs/reference/instances.md).
namespace nesoi
{

enum class InstanceState : std::uint8_t {
    Waiting,
    Starting,
    Serving, ///< Its host is alive, so it needs no report.
    Unhealthy,
    Restarting,
    Crashed,
    Stopped,
    // Only nodes know these:
    Silent, ///< Its host has expired, and it has not said why.
    TokenRefused,
    Disabled, ///< It would serve, but is out of service.
};
inline constexpr std::array<std::string_view, 10> instanceStateNames{
    "waiting", "starting", "serving", "unhealthy",     "restarting",
    "crashed", "stopped",  "silent",  "token-refused", "disabled"};

[[nodiscard]] constexpr bool hasExited(InstanceState state)
{
    return state == InstanceState::Crashed || state == InstanceState::Stopped;
}

/// What can be wrong with an instance even while it serves. Each has a StatusType of the same name.
enum class InstanceCondition : std::uint8_t { NameShared, ReloadFailing, TemplateFailing, FileEdited, HealthFlapping };
inline constexpr std::array<std::string_view, 5> instanceConditionNames{
    "name-shared", "reload-failing", "template-failing", "file-edited", "health-flapping"};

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

/// Why an instance has no version of an application.
enum class WaitCause : std::uint8_t {
    Pending, ///< It is being read or verified.
    Missing,
    Forbidden,
    Secret,
    Refused,
};
inline constexpr std::array<std::string_view, 5> waitCauseNames{"pending", "missing", "forbidden", "secret", "refused"};

} // namespace nesoi
