// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"
#include "resource/policy.h"
#include "rollout/records/rollout.h"
#include "rollout/records/rolloutoptions.h"
#include "store/store.h"
#include "store/writerequest.h"

#include <optional>

// What a policy means for writes and for rollouts (docs/reference/policies.md).

namespace nesoi
{

inline constexpr char urgentAdvice[] = "If your change cannot wait, roll it out with --urgent --reason TEXT.";

/// Returns why a client may not write in an emergency.
[[nodiscard]] std::optional<Problem> checkEmergency(const Store &store, const Policy &policy, const QByteArray &client,
                                                    const Person &person);
/// Returns why a client's write may not go around the policy of its application. Otherwise it may give the write a
/// guard, and leaves the mark of an emergency in its fields only if there is such a policy.
[[nodiscard]] std::optional<Problem> enforcePolicy(const Store &store, WriteRequest &write, const Person &person);
/// The same for a record of a backup that keeps its version.
[[nodiscard]] std::optional<Problem> enforcePolicy(const Store &store, const Record &restored);

/// Returns the policy of an application that does not exist although live instances use it or wait for it, and
/// otherwise null. They would get its first version untested. path: of any resource.
[[nodiscard]] PolicyPointer policyOfUntestedCreation(const Store &store, const IsHostAlive &isAlive,
                                                     const ResourcePath &path);
[[nodiscard]] Problem refuseUntestedCreation(const Policy &policy, const ResourcePath &application);

/// Returns the options with the waves that a policy requires. The Problems are `policy-violation`, and `bad-query` for
/// options that need waves. policy: may be null.
[[nodiscard]] Result<RolloutOptions, Problem> withWavesOfPolicy(const Policy *policy, RolloutOptions options);
/// Gives a planned rollout the metric of a policy, and its limits where the client has chosen nothing. Returns the 409
/// Problem `policy-violation` if it still exceeds one.
[[nodiscard]] std::optional<Problem> adaptToPolicy(const Policy &policy, const RolloutOptions::Parameters &chosen,
                                                   Rollout &rollout);

/// Returns whether a policy limits how many instances of an application may restart together.
[[nodiscard]] bool hasRestartLimit(const Store &store, const ResourcePath &application);

} // namespace nesoi
