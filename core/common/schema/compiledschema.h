// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/decimal.h"
#include "common/schema/stringformats.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace nesoi::json_schema
{

/// The values of the keyword `type`. The first six have the order of ConfigValue::Type.
inline constexpr std::array<std::string_view, 7> typeNames{"null",  "boolean", "number", "string",
                                                           "array", "object",  "integer"};
inline constexpr unsigned integerBit = 1U << 6;
inline constexpr unsigned allTypes = (1U << typeNames.size()) - 1;

struct Subschema;
using Subschemas = std::vector<const Subschema *>;
/// The subschemas of one schema resource that have a `$dynamicAnchor`, by its name.
using DynamicAnchors = std::map<std::string, const Subschema *, std::less<>>;

struct NumberRule {
    enum class Kind : std::uint8_t { Minimum, ExclusiveMinimum, Maximum, ExclusiveMaximum, MultipleOf };

    Kind kind = Kind::Minimum;
    Decimal operand;
    std::string keyword;
    std::string reason;
};

/// An `enum` or a `const`.
struct ChoiceRule {
    std::vector<std::string> keys; ///< Sorted results of appendEqualityKey().
    unsigned types = 0; ///< One bit for each type among the values.
    std::string keyword;
    std::string reason;
};

/// What an object's schema says about one name.
struct MemberRule {
    const Subschema *schema = nullptr;
    Subschemas dependencies; ///< They apply to the object if it has this member.
    bool isRequired = false;
};

struct SizeRange {
    std::size_t min = 0;
    std::size_t max = std::numeric_limits<std::size_t>::max();
};

/// The keywords of one schema object or boolean. A pointer is null if its keyword is absent.
struct Subschema {
    const Subschema *reference = nullptr; ///< If it is set, nothing else counts. The target has no reference.
    const DynamicAnchors *dynamicAnchors = nullptr; ///< Of the resource that contains it; null if that has none.
    std::string_view falseKeyword; ///< Set in the schema `false`: the keyword that its violations name.
    unsigned types = allTypes; ///< One bit for each of typeNames.
    std::vector<ChoiceRule> choices;
    std::vector<NumberRule> numberRules;

    SizeRange length;
    const StringRule *pattern = nullptr;
    const StringRule *format = nullptr;

    SizeRange itemCount;
    Subschemas firstItems;
    const Subschema *otherItems = nullptr;
    const Subschema *contains = nullptr;
    SizeRange containsCount{.min = 1};
    const Subschema *unevaluatedItems = nullptr;
    bool hasUniqueItems = false;

    SizeRange memberCount;
    std::map<std::string, MemberRule, std::less<>> members;
    std::vector<std::string_view> required; ///< Keys of `members`.
    std::string_view requiredKeyword = "required"; ///< The keyword from which `required` comes.
    std::string requiredBy; ///< Set if `required` is a dependency: the quoted name of the other member.
    std::vector<std::pair<const StringRule *, const Subschema *>> patternMembers;
    const Subschema *otherMembers = nullptr;
    const Subschema *memberNames = nullptr;
    const Subschema *unevaluatedMembers = nullptr;

    const Subschema *dynamicDefault = nullptr; ///< The target of `$dynamicRef` if no resource in scope has its anchor.
    std::string dynamicAnchor; ///< The name for which `$dynamicRef` looks.
    Subschemas allOf; ///< Also has the target of a reference that applies beside other keywords.
    Subschemas anyOf;
    Subschemas oneOf;
    const Subschema *negated = nullptr;
    const Subschema *condition = nullptr;
    const Subschema *then = nullptr;
    const Subschema *otherwise = nullptr;

    [[nodiscard]] const Subschema &resolved() const { return reference ? *reference : *this; }
};

/// Owns the parts of a schema. They point to each other, so it must not be copied.
struct CompiledSchema {
    std::deque<Subschema> subschemas; ///< The first is the root.
    std::map<std::string, StringRule> patterns; ///< By their source.
    std::deque<DynamicAnchors> dynamicAnchors;
    bool isPlainDraft7 = false; ///< JsonSchema::isPlainDraft7().
};

} // namespace nesoi::json_schema
