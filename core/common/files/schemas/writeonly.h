// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <string_view>
#include <vector>

namespace nesoi
{

/// Returns the parts of a configuration that a JSON Schema may mark `writeOnly`.
///
/// Nothing is validated, so that this also works for a configuration that violates the schema. Instead, each branch of
/// `anyOf`, `oneOf` and `if` counts, and each pattern of `patternProperties` matches every member.
///
/// path: if the configuration is a file of a folder. What the schema has for this member then applies to it, too.
[[nodiscard]] std::vector<const ConfigValue *> findWriteOnlyValues(const ConfigValue &config, const ConfigValue &schema,
                                                                   std::string_view path = {});

} // namespace nesoi
