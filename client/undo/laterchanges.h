// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "net/nodes.h"
#include "result.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// The history of a resource from one version on. An entry is an element of the node's list of versions.
struct LaterChanges {
    std::optional<ConfigValue> own{}; ///< The entry of that version; nothing if the history lacks it
    std::vector<ConfigValue> later{}; ///< The newest first, without those that were overwritten

    /// version: a versionName(), or an exact `updated_at`. An error is the response that has failed.
    [[nodiscard]] static Result<LaterChanges, HttpResponse> read(Nodes &nodes, const std::string &path,
                                                                 const std::string &version);
};

/// Returns the name by which the user knows the version of an entry.
[[nodiscard]] std::string versionOfEntry(const ConfigValue &entry);

/// Logs a line for each of the first entries, with the keys that it has changed, and its time, author and reason.
void logHistoryEntries(Nodes &nodes, const std::string &path, const std::vector<ConfigValue> &entries);

/// Logs which later changes a return to the version with this ETag drops.
void logDroppedChanges(Nodes &nodes, const std::string &path, const std::string &etag);

} // namespace nesoi::client
