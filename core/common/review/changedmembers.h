// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/masking/secrets.h"
#include "common/review/differencelines.h"
#include "common/values/value.h"

#include <string>
#include <vector>

namespace nesoi
{

/// Returns the keys whose values differ, such as "pool.max". Unlike in findChangedKeys(), a list counts as one key, and
/// so does an object that was added or removed. secrets: those of both documents.
std::vector<std::string> changedMembers(const ConfigValue &before, const ConfigValue &after, const Secrets &secrets);

/// Does the same for two documents of an application. The keys are relative to `config`. Those of a folder begin with a
/// path, as in "db.yaml: pool.max".
std::vector<std::string> changedKeysOfApplication(const ConfigValue &before, const ConfigValue &after,
                                                  const DifferenceOptions &options);

} // namespace nesoi
