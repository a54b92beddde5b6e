// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/leaderwrites.h"

#include "rollout/records/rollout.h"

#include <algorithm>

namespace nesoi
{

std::vector<RecordPointer> LeaderWrites::apply(Batch &batch)
{
    const auto holds
        = [&batch](const auto &entry) { return haveSameVersion(batch.current(entry.first), entry.second); };
    if (!std::ranges::all_of(basis, holds))
        return {};
    std::vector<RecordPointer> records;
    for (WriteRequest &write : writes) {
        if (const WriteOutcome outcome = batch.decide(write); outcome.record)
            records.push_back(outcome.record);
    }
    return records;
}

bool haveSameVersion(const RecordPointer &a, const RecordPointer &b)
{
    return a && b ? a->version() == b->version() : a == b;
}

WriteRequest deletionAt(const ResourcePath &path)
{
    return {.operation = WriteRequest::Operation::Delete, .document = {.path = path, .text = {}}, .client = "nesoi"};
}

WriteRequest deletionOf(const RecordPointer &ranked, qint64 clusterNow)
{
    WriteRequest request = deletionAt(ranked->path());
    request.document.ticks = HybridTime::fromMicroseconds(std::max(clusterNow, momentAfterRanks(ranked))).ticks;
    return request;
}

} // namespace nesoi
