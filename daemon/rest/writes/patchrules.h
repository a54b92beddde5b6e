// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/writes/pendingwrite.h"

namespace nesoi
{

/// Refuses patches that cannot be written into a file that is not JSON, or that an old node or instance would ignore.
[[nodiscard]] std::optional<Problem> checkPatches(PendingWrite &write);
/// Compat(0.4.0): Names the live instances that would ignore the spelling of a new or changed patch.
[[nodiscard]] std::optional<ApiWarning> warnOfIgnoredSpelling(const NodeContext &node, const Document &document);
/// Compat(0.3.0): Returns why not all nodes can handle such patches, rollouts of patches, or waves.
[[nodiscard]] std::optional<Problem> checkSiteLevel(const NodeContext &node, QByteArrayView feature);

} // namespace nesoi
