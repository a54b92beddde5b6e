// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/instances.h"

// What nodes must guess about the instances that do not say it: those of older releases, and users' own clients.

namespace nesoi
{

/// Returns whether a record is all that is left of an instance that may have crashed.
[[nodiscard]] bool mayBeCrash(const Record &record);

/// Returns the tombstones of the hosts that were deleted after a time, unless a report says why. Their instances may be
/// restarting, with any application.
[[nodiscard]] std::vector<RecordPointer> guessRestarts(const Store &store, HybridTime since);

/// Compat(0.3.0): Returns whether the instance of a host patches only JSON.
[[nodiscard]] bool patchesOnlyJson(const Record &host);
/// Compat(0.4.0): Returns whether it ignores at least the spelling of patches.
[[nodiscard]] bool ignoresSpelling(const Record &host);
/// Compat(0.4.0): Returns the patchNames() of such an instance, and nothing for other hosts.
[[nodiscard]] std::vector<std::string> patchNamesOfOldInstance(const Record &host, const ResourcePath &application);

} // namespace nesoi
