// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "result.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

namespace json_schema
{
struct CompiledSchema;
}

/// The work that checks may still do. It is counted in steps and not in time, so a busy node decides like an idle one.
/// Several checks can share one budget.
struct SchemaBudget {
    std::uint64_t steps = 10'000'000;

    /// Subtracts steps. Returns false, and leaves none, if there are too few.
    [[nodiscard]] bool spend(std::uint64_t count)
    {
        const bool isEnough = count <= steps;
        steps = isEnough ? steps - count : 0;
        return isEnough;
    }
};

/// What is wrong at one place of a value or of a schema.
struct SchemaFinding {
    std::string pointer; ///< RFC 6901. Empty for the whole.
    std::string keyword; ///< Such as "maximum". Can be empty if a check was not finished.
    std::string reason; ///< A phrase that follows the place: "must be at most 100". It quotes no checked value.
    std::optional<std::string> patch{}; ///< The label of the patch that has caused it. See checkApplication().

    bool operator==(const SchemaFinding &) const = default;
};

/// The result of checking a value, or the errors of a schema.
struct SchemaReport {
    static constexpr std::size_t maxViolations = 100;

    std::vector<SchemaFinding> violations{}; ///< Each is certain, also if the check was not finished.
    bool hasMore = false; ///< There are more violations than the list holds.
    std::optional<SchemaFinding> unfinished{}; ///< Where and why the check stopped at a limit, such as the budget.

    [[nodiscard]] bool isValid() const { return violations.empty() && !unfinished; }
};

/// A compiled JSON Schema of draft 7 or 2020-12. docs/reference/schemas.md describes the dialects and the limits.
///
/// It never changes, so any threads may use it at once. Copies are cheap.
class JsonSchema
{
public:
    /// Compiles a schema with bounded work. An error has at least one violation, with a pointer into the schema, and is
    /// never `unfinished`. The result does not refer to the argument.
    [[nodiscard]] static Result<JsonSchema, SchemaReport> compile(const ConfigValue &schema);

    /// Checks a value, and subtracts the work from the budget. The deepest recursion needs less than 2 MiB of stack.
    [[nodiscard]] SchemaReport check(const ConfigValue &value, SchemaBudget &budget) const;
    /// Checks a value from a format that has only strings. A string that spells a JSON number or boolean counts as that
    /// if `type`, `enum` or `const` allows it only so. Whatever check() accepts is also accepted here.
    [[nodiscard]] SchemaReport checkUntyped(const ConfigValue &value, SchemaBudget &budget) const;

    /// Returns whether the schema has nothing of a later draft, and no `$schema` without a version.
    [[nodiscard]] bool isPlainDraft7() const;
    /// Returns a rough estimate of the bytes that the compiled schema occupies.
    [[nodiscard]] std::size_t memory() const;

private:
    explicit JsonSchema(std::shared_ptr<const json_schema::CompiledSchema> compiled);

    std::shared_ptr<const json_schema::CompiledSchema> m_compiled;
};

} // namespace nesoi
