// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <set>

namespace nesoi
{

/// Returns the members of a configuration whose key, such as `pool.max`, spells a path that a JSON Schema has rules
/// for, and is not itself one of its `properties`. hasDocuments: the schema also describes each element of `config`.
///
/// Each branch of the schema counts, and references are followed if they are JSON pointers. The work is limited, so a
/// search in a huge schema may miss keys.
[[nodiscard]] std::set<const ConfigValue *> findDottedKeys(const ConfigValue &config, bool hasDocuments,
                                                           const ConfigValue &schema);

} // namespace nesoi
