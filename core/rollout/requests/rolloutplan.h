// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/warnings/apiwarning.h"
#include "instances/hostreport.h"
#include "rollout/records/rollout.h"
#include "rollout/records/rolloutoptions.h"
#include "store/store.h"

namespace nesoi
{

/// Which hosts try a candidate, and in which order.
struct RolloutPlan {
    RolloutSteps steps;
    RolloutWaves waves;
    std::vector<RolloutHost> skipped;
    std::vector<QByteArray> oldClients; ///< Rollout::oldClients
    std::vector<QByteArray> unproven; ///< Rollout::unproven
    std::vector<QByteArray> untestedPatches; ///< They change, but none of the hosts tries them.
    qint64 startTimeout = Rollout::defaultTimeout; ///< Rollout::startTimeout
};

/// Returns the plan for the hosts that use an application, or the Problem `no-instances` or `bad-query`.
///
/// The first hosts should prove much and hurt little. So those whose configuration changes come first, and among them
/// masters come last. Each service loses about the same share of its hosts in a step.
[[nodiscard]] Result<RolloutPlan, Problem> planRollout(const Store &store, const IsHostAlive &isAlive,
                                                       const Record &base, const Document &candidate,
                                                       const RolloutOptions &options);
/// Returns the `no-instances` of planRollout(), without all its details. Its memory does not grow with the instances.
[[nodiscard]] std::optional<Problem> checkInstancesForRollout(const Store &store, const IsHostAlive &isAlive,
                                                              const Record &base, const Document &candidate,
                                                              const RolloutOptions &options);

/// Returns the hosts of an application besides which their services have no serving instance. Only those count whose
/// service or application has a policy.
[[nodiscard]] std::vector<std::string> findLastInstances(const Store &store, const IsHostAlive &isAlive,
                                                         const ResourcePath &application);
/// Returns the warning of them for a waiting proposal, unless it has had that from the start.
[[nodiscard]] ApiWarnings warnOfLastInstances(const Store &store, const IsHostAlive &isAlive, const Record &proposal);

} // namespace nesoi
