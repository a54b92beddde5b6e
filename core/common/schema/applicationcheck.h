// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/jsonschema.h"
#include "common/values/value.h"

#include <optional>
#include <string>
#include <vector>

// Applies a schema to the document of an application (docs/reference/schemas.md), on a node and in `nesoi check`.

namespace nesoi
{

/// The pointers of its findings begin at `config`.
struct ApplicationReport {
    std::vector<SchemaFinding> violations{};
    bool hasMore = false; ///< There may be more violations than the list holds.
    std::vector<SchemaFinding> unfinished{}; ///< Where a limit has ended the check
    std::string hint{}; ///< Sentences that explain the violations; usually empty
};

/// Checks `config`, and the result of each patch in `for`.
[[nodiscard]] ApplicationReport checkApplication(const JsonSchema &schema, const ConfigValue &application,
                                                 SchemaBudget &budget);

/// Returns a warning if a schema has rules for keys that do not apply, because `config` is no object. It compiles
/// nothing, and is quick. The result means nothing if the application violates the schema.
[[nodiscard]] std::optional<std::string> warnOfSkippedRules(const ConfigValue &schema, const ConfigValue &application);

} // namespace nesoi
