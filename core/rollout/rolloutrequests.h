// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/hostreport.h"
#include "rollout/rolloutoptions.h"
#include "store/store.h"
#include "store/writerequest.h"

// The writes with which clients start, promote and abort a rollout. Submit them like other conditional writes, so that
// the leader confirms them. A refusal that depends on the last rollout comes as their outcome.

namespace nesoi
{

/// Who asks, and when.
struct RolloutCaller {
    QByteArray client{}; ///< Record::client.
    QByteArray reason{}; ///< Checked already; empty if there is none.
    qint64 now = 0; ///< The cluster's time, in microseconds since 1970.
};

struct RolloutStart {
    RecordPointer base; ///< The live application.
    Document candidate; ///< Made from the base, and checked.
    RolloutOptions options;
    Precondition precondition{}; ///< About the application.
    bool isPreview = false; ///< The client wants to see the rollout, even if that must be proposed first.
};

/// Plans a rollout that meets the policy of its application. It lacks only its time. The Problems are `no-change`,
/// `no-instances` and `policy-violation`.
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

/// Returns the write that makes the leader promote without the remaining steps. path: of the rollout or its
/// application. version: of the rollout that is meant; empty: any. The Problems of the outcome are `not-found`,
/// `rollout-ended`, `conflict`, and one that isRolloutAsRequested().
[[nodiscard]] WriteRequest promoteRollout(const Store &store, const ResourcePath &path, const QByteArray &version,
                                          const RolloutCaller &caller);
/// The same, to abort it.
[[nodiscard]] WriteRequest abortRollout(const Store &store, const ResourcePath &path, const QByteArray &version,
                                        const RolloutCaller &caller);
/// Like abortRollout(), but all hosts return at once. If the rollback has begun, this writes the rollout's turns.
[[nodiscard]] WriteRequest abortRolloutNow(const Store &store, const ResourcePath &path, const QByteArray &version,
                                           const RolloutCaller &caller);

/// Returns the 404 Problem of an application without a rollout. path: of the rollout or its application.
[[nodiscard]] Problem noRollout(const ResourcePath &path);

/// Returns whether nothing was written because an earlier request has done the same. Respond as to a success, with the
/// record in the store.
[[nodiscard]] bool isRolloutAsRequested(const Problem &problem);

} // namespace nesoi
