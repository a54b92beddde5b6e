// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/person.h"
#include "store/store.h"
#include "store/writerequest.h"

// The writes with which clients promote and abort a rollout; startrequest.h has those that start one. Submit them like
// other conditional writes, so that the leader confirms them. A refusal that depends on the last rollout comes as their
// outcome.

namespace nesoi
{

/// Who asks, and when.
struct RolloutCaller {
    QByteArray client{}; ///< Record::client.
    QByteArray reason{}; ///< Checked already; empty if there is none.
    qint64 now = 0; ///< The cluster's time, in microseconds since 1970.
    Person person{};
    bool isCutOff = false; ///< Its node sees no majority.
};

using DeriveRollout = std::function<Result<Document, Problem>(const RecordPointer &current)>;

/// Returns a write that the leader confirms, even if this node would refuse it: the leader may have a later record.
[[nodiscard]] WriteRequest confirmedWrite(const Store &store, const ResourcePath &path, const RolloutCaller &caller,
                                          DeriveRollout derive);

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

/// Returns the Problem that isRolloutAsRequested().
[[nodiscard]] Problem alreadyDone(const ResourcePath &path);
/// Returns whether nothing was written because an earlier request has done the same. Respond as to a success, with the
/// record in the store.
[[nodiscard]] bool isRolloutAsRequested(const Problem &problem);

} // namespace nesoi
