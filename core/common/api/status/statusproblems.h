// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/status/statustype.h"
#include "common/values/value.h"

#include <vector>

namespace nesoi
{

/// The entries of a status that describe the same problem. They point into its document.
struct StatusProblem {
    std::vector<const ConfigValue *> entries; ///< The most severe one comes first.
    const ConfigValue *cause; ///< The entry whose advice applies.
};

/// status: the response to GET /status.
[[nodiscard]] std::vector<StatusProblem> findStatusProblems(const ConfigValue &status);

} // namespace nesoi
