// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"
#include "store/batch.h"

#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

/// Returns why a candidate no longer passes the checks of a write. It may take long. isNewInstance: whether a host is
/// alive, and has registered or changed since the client's request.
using CheckCandidate
    = std::function<std::optional<Problem>(const Document &candidate, const IsHostAlive &isNewInstance)>;

/// Writes that the leader has decided on.
struct LeaderWrites {
    /// The records or tombstones that the decision is based on. Null: there was none.
    std::vector<std::pair<ResourcePath, RecordPointer>> basis{};
    std::vector<WriteRequest> writes{};

    /// Adds all writes to a batch, or none if the basis has changed. Returns the new records. Call it once, on the
    /// thread that writes.
    [[nodiscard]] std::vector<RecordPointer> apply(Batch &batch);
};

/// Returns whether two records, which may be null, are the same.
[[nodiscard]] bool haveSameVersion(const RecordPointer &a, const RecordPointer &b);

/// Returns the leader's deletion of a record.
[[nodiscard]] WriteRequest deletionAt(const ResourcePath &path);
/// The same for a rollout or a proposal. It is later than all ranks of that.
[[nodiscard]] WriteRequest deletionOf(const RecordPointer &ranked, qint64 clusterNow);

} // namespace nesoi
