// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/checkrun.h"
#include "common/schema/compiledschema.h"
#include "common/schema/place.h"

#include <cstddef>

// Checks the keywords that apply no subschema. As in CheckRun, the functions return whether the check continues.

namespace nesoi::json_schema
{

/// Returns the bit of a type in Subschema::types and ChoiceRule::types.
[[nodiscard]] constexpr unsigned typeBit(ConfigValue::Type type)
{
    return 1U << static_cast<unsigned>(type);
}

[[nodiscard]] bool checkType(CheckRun &run, const Subschema &schema, const Place &place);
/// Checks `enum` and `const`.
[[nodiscard]] bool checkChoices(CheckRun &run, const Subschema &schema, const Place &place);
[[nodiscard]] bool checkNumber(CheckRun &run, const Subschema &schema, const Place &place);
/// unit: what is counted, in the singular.
[[nodiscard]] bool checkSize(CheckRun &run, std::size_t size, const SizeRange &range, const char *minKeyword,
                             const char *maxKeyword, const char *unit, const Place &place);
[[nodiscard]] bool checkLength(CheckRun &run, const SizeRange &range, const Place &place);
/// rule: of a `pattern` or a `format`, or null.
[[nodiscard]] bool checkString(CheckRun &run, const StringRule *rule, const char *keyword, const Place &place);
[[nodiscard]] bool checkUniqueItems(CheckRun &run, const Place &place);
/// Reports the required keys that an object lacks. It must lack at least one.
[[nodiscard]] bool reportMissingMembers(CheckRun &run, const Subschema &schema, const Place &place);

} // namespace nesoi::json_schema
