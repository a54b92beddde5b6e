// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <map>
#include <string>

// Which hosts are instances of an application. A change affects all instances that are alive and in service, even if
// their patches hide it.

namespace nesoi
{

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
inline constexpr const char *hostsTurn = "nesoi_hosts_turn"; ///< Since when a restart for new hosts waits for its turn
inline constexpr const char *doubt = "nesoi_doubt"; ///< A DoubtState
inline constexpr const char *fallback = "nesoi_fallback"; ///< Versions with secrets to which it may still fall back
inline constexpr const char *interrupted = "nesoi_interrupted"; ///< It has served until a restart; only in reports.
inline constexpr const char *startTimeout = "nesoi_start_timeout"; ///< How many seconds its restart may take
inline constexpr const char *action = "nesoi_action"; ///< Why the program was restarted or reloaded; only in reports.
inline constexpr const char *killed = "nesoi_killed"; ///< A sentence if its last restart has needed a kill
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

/// Returns whether a key and a version in a host's attribute are as `nesoi run` writes them. Others are the user's.
[[nodiscard]] bool isVersionOfApplication(const std::string &path, const std::string &version);

/// Returns the paths and the `updated_at` of the applications of which a host is an instance.
[[nodiscard]] std::map<std::string, std::string> usedApplications(const ConfigValue &host);
/// Returns whether a host in a list of live hosts has expired, and is there only because of a floor.
[[nodiscard]] bool isHeldHost(const ConfigValue &host);

} // namespace nesoi
