// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/jsonschema.h"

#include <string>

namespace nesoi::json_schema
{

/// Appends bytes that two values share if and only if JSON Schema calls them equal. So values can be sorted and
/// searched. Returns false if the budget ends, or if Decimal cannot hold a number.
[[nodiscard]] bool appendEqualityKey(std::string &key, const ConfigValue &value, SchemaBudget &budget);

} // namespace nesoi::json_schema
