// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace nesoi
{

/// What Nesoi does to an instance (docs/reference/instances.md). The earlier ones say more about an outage.
enum class InstanceAction : std::uint8_t {
    // It withholds the stored version:
    Held,
    Queued,
    Refused,
    // It has restarted or reloaded the program, which has not been healthy since:
    Retry, ///< With a version that was withheld, because the program is not healthy without it.
    Fallback,
    Rollback,
    Rollout,
    Change,
    Hosts, ///< Those of a template
};
inline constexpr std::array<std::string_view, 9> instanceActionNames{
    "held", "queued", "refused", "retry", "fallback", "rollback", "rollout", "change", "hosts"};

[[nodiscard]] constexpr bool isWithholding(InstanceAction action)
{
    return action < InstanceAction::Retry;
}

} // namespace nesoi
