// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/jsonschema.h"

namespace nesoi::json_schema
{

struct Subschema;

/// Checks a value. All work is paid from the budget, and the depth of recursion is limited.
[[nodiscard]] SchemaReport evaluate(const Subschema &schema, const ConfigValue &value, SchemaBudget &budget);

/// Like evaluate(), but turns strings into numbers and booleans where only these satisfy the schema.
[[nodiscard]] SchemaReport evaluateUntyped(const Subschema &schema, ConfigValue &value, SchemaBudget &budget);

} // namespace nesoi::json_schema
