// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/writes/pendingwrite.h"

// The rules of single kinds that depend on the cluster. parseDocument() has those that depend only on the text.

namespace nesoi
{

/// Returns why clients cannot write a path yet: some member does not know its kind.
[[nodiscard]] std::optional<Problem> checkLevelFor(const NodeContext &node, const ResourcePath &path);

// Rows of the list of checks:
[[nodiscard]] std::optional<Problem> checkLevelOfKind(PendingWrite &write);
[[nodiscard]] std::optional<Problem> checkStateOfInstance(PendingWrite &write); ///< Also calls passOnCrashes().
[[nodiscard]] std::optional<Problem> checkFolder(PendingWrite &write);
[[nodiscard]] std::optional<Problem> checkHostOfMaintenance(PendingWrite &write);
[[nodiscard]] std::optional<Problem> checkFloorOfMaintenance(PendingWrite &write);
[[nodiscard]] std::optional<Problem> checkLevelOfPolicy(PendingWrite &write);
[[nodiscard]] std::optional<Problem> checkLevelOfHook(PendingWrite &write);
[[nodiscard]] std::optional<Problem> checkApprovalsOfPolicy(PendingWrite &write);
[[nodiscard]] std::optional<Problem> checkCoversOfPolicy(PendingWrite &write);
[[nodiscard]] std::optional<Problem> checkFeaturesOfToken(PendingWrite &write);
[[nodiscard]] std::optional<Problem> checkUseOfSecret(PendingWrite &write);

} // namespace nesoi
