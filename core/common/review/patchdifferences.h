// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/review/differencelines.h"

namespace nesoi
{

/// Appends what the instances with each patch get, such as "for eu, us: pool.max: 20 → 30". Returns false if that would
/// take too long, or if only one version is a folder. secrets: those of the two documents.
bool appendPatchDifferences(DifferenceLines &lines, const ConfigValue &before, const ConfigValue &after,
                            const DifferenceOptions &options, const Secrets &secrets);

} // namespace nesoi
