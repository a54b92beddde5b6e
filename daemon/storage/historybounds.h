// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <algorithm>

namespace nesoi
{

/// What a node remembers about rows that it no longer has. It shows for which times resources may be missing without a
/// trace. A new node inherits these values from other members.
struct HistoryBounds {
    /// Since when the other values are maintained: the creation of the data file, or its migration.
    HybridTime since = HybridTime::max;
    HybridTime oldest = HybridTime::max; ///< The earliest time of a version that was ever stored or named.
    HybridTime forgotten{}; ///< The time of the newest dropped Tombstone of an exported resource.
    HybridTime forgottenHosts{}; ///< The same for a ShortLivedTombstone.
    bool isCopied = false; ///< The node has copied the history of the other members.
    /// The data was lost, and a backup has brought back only the states until the first of these times. It was restored
    /// at the second one.
    HybridTime lostAfter = HybridTime::max;
    HybridTime lostUntil{};

    /// Returns whether `oldest` is the first write of the cluster, because the notes began before it.
    [[nodiscard]] bool knowsFirstWrite() const { return since <= oldest; }

    void noteStored(const Record &record)
    {
        oldest = std::min(oldest,
                          record.isRefresh() || record.replaces == HybridTime() ? record.changedAt : record.replaces);
    }
    void noteDropped(const Record &tombstone)
    {
        HybridTime &time = tombstone.kind == Record::Kind::ShortLivedTombstone ? forgottenHosts : forgotten;
        if (tombstone.traits().isExported)
            time = std::max(time, tombstone.time);
    }
    void merge(const HistoryBounds &other)
    {
        since = std::min(since, other.since);
        oldest = std::min(oldest, other.oldest);
        forgotten = std::max(forgotten, other.forgotten);
        forgottenHosts = std::max(forgottenHosts, other.forgottenHosts);
        isCopied = isCopied || other.isCopied;
        lostAfter = std::min(lostAfter, other.lostAfter);
        lostUntil = std::max(lostUntil, other.lostUntil);
    }

    bool operator==(const HistoryBounds &) const = default;
};

} // namespace nesoi
