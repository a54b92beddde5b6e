// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/chunkedset.h"
#include "store/record.h"

#include <compare>
#include <vector>

namespace nesoi
{

/// Finds the live records of a Store that mention a resource. Hosts and their reports mention the applications whose
/// paths they have as keys. Applications, rollouts and proposals mention the secrets that they pin.
///
/// Each write comes here, so the index parses no document. It may therefore find too many records, but never too few.
///
/// Memory: 20 bytes for each mention, and so at most 5 KiB for a record.
///
/// Not thread-safe.
class MentionIndex
{
public:
    /// A record with more mentions is found by each search instead. This limits the memory for one record.
    static constexpr size_t maxMentions = 256;

    /// Takes a record in place of another one with the same path. Either may be null, or of any kind. The index
    /// points to a record until it is replaced, but does not keep it alive.
    void replace(const Record *before, const Record *after);

    /// Returns the records of one kind, each once.
    [[nodiscard]] std::vector<RecordPointer> find(ResourceKind kind, const ResourcePath &mentioned) const;

private:
    struct Mention {
        size_t name; ///< A hash of the name and of the record's kind. The empty name stands for all.
        const Record *record;

        auto operator<=>(const Mention &other) const
        {
            return name != other.name ? name <=> other.name : std::compare_three_way()(record, other.record);
        }
    };

    ChunkedSet<Mention> m_mentions;
};

} // namespace nesoi
