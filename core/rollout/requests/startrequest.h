// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"
#include "rollout/records/rolloutoptions.h"
#include "rollout/requests/rolloutrequests.h"

// Plans a rollout, and makes the write that starts or proposes it.

namespace nesoi
{

struct RolloutStart {
    RecordPointer base; ///< The live application.
    Document candidate; ///< Made from the base, and checked.
    RolloutOptions options;
    Precondition precondition{}; ///< About the application.
    bool isPreview = false; ///< The client wants to see the rollout, even if that must be proposed first.
    ApiWarnings warnings{}; ///< About the candidate.
};

/// Plans a rollout that meets the policy of its application. It lacks only its time. The Problems are `no-change`,
/// `no-instances`, `bad-query`, `policy-violation`, and `forbidden` for an urgent one.
[[nodiscard]] Result<Rollout, Problem> draftRollout(const Store &store, const IsHostAlive &isAlive,
                                                    const RolloutStart &start, const RolloutCaller &caller);
/// Returns whether a Problem of draftRollout() lets the leader store the change without a rollout.
[[nodiscard]] bool mayStoreUntested(const RolloutOptions &options, const Problem &problem);
/// Returns why a rollout of this base cannot replace the previous one, which may be null.
[[nodiscard]] std::optional<Problem> checkPreviousRollout(const RecordPointer &previous, const RecordVersion &base);
/// Returns Rollout::startedAt. previous: the last record or tombstone at its path; may be null.
[[nodiscard]] qint64 startTimeAfter(const RecordPointer &previous, const Rollout &rollout, qint64 now);

/// Returns the write that starts a rollout. If that needs approvals, has a metric or stays untested, it returns the
/// write of a RolloutProposal instead. The Problems are those of draftRollout(), `precondition-failed`,
/// `rollout-running`, `proposal-waiting` and `body-too-large`. Those of the outcome are `rollout-running`,
/// `proposal-waiting`, one that isRolloutAsRequested(), and `conflict` or `precondition-failed` if the application has
/// changed meanwhile.
[[nodiscard]] Result<WriteRequest, Problem> startRollout(const Store &store, const IsHostAlive &isAlive,
                                                         const RolloutStart &start, const RolloutCaller &caller);

} // namespace nesoi
