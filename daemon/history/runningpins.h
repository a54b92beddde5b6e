// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"
#include "secrets/pins.h"
#include "storage/historyreader.h"

#include <optional>
#include <set>

namespace nesoi
{

/// Selects the instances whose pins findRunningPins() looks up.
struct RunningPinsQuery {
    IsHostAlive isAlive;
    std::optional<std::set<ResourcePath>> applications{}; ///< Nothing: all, which reads each host.
};

class HistoryAccess;

/// Returns the pins of the configurations that instances run instead of the stored ones, or may fall back to. A host
/// names only their versions, so this reads the node's own history. Call it on the thread "history".
[[nodiscard]] Result<SecretUses, StorageError> findRunningPins(HistoryAccess &access, const RunningPinsQuery &query);

} // namespace nesoi
