// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QByteArray>

#include <map>
#include <set>
#include <vector>

namespace nesoi
{

/// Finds the live records of a Store that mention a resource. Hosts and their reports mention the applications whose
/// paths they have as keys. Applications, rollouts and proposals mention the secrets that they pin.
///
/// Each write comes here, so the index parses no document. It may therefore find too many records, but never too few.
/// Not thread-safe.
class MentionIndex
{
public:
    /// A record with more mentions is found by each search instead. This limits the memory for one record.
    static constexpr size_t maxMentions = 256;

    /// Takes a record in place of another one with the same path. Either may be null, or of any kind.
    void replace(const Record *before, const Record *after);

    /// Returns the paths of the records of one kind, each once.
    [[nodiscard]] std::vector<ResourcePath> find(ResourceKind kind, const ResourcePath &mentioned) const;

private:
    /// By the kind of the records and the name that they mention. The empty name stands for all. No set is empty.
    std::map<std::pair<ResourceKind, QByteArray>, std::set<ResourcePath>> m_paths;
};

} // namespace nesoi
