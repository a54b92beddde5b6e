// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/assertions.h"

#include "common/text/encoding.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace nesoi::json_schema
{

namespace
{

using Type = ConfigValue::Type;

/// Returns a phrase such as "a string or null".
std::string describeTypes(unsigned types)
{
    constexpr std::array articles{"", "a ", "a ", "a ", "an ", "an ", "an "};
    std::string text;
    for (std::size_t index = typeNames.size(); index-- > 0;) {
        if ((types >> index & 1U) != 0)
            text.append(text.empty() ? "" : " or ").append(articles[index]).append(typeNames[index]);
    }
    return text;
}

bool satisfies(const Decimal &number, const NumberRule &rule)
{
    switch (rule.kind) {
    case NumberRule::Kind::Minimum:
        return std::is_gteq(number.compare(rule.operand));
    case NumberRule::Kind::ExclusiveMinimum:
        return std::is_gt(number.compare(rule.operand));
    case NumberRule::Kind::Maximum:
        return std::is_lteq(number.compare(rule.operand));
    case NumberRule::Kind::ExclusiveMaximum:
        return std::is_lt(number.compare(rule.operand));
    case NumberRule::Kind::MultipleOf:
        break;
    }
    return number.isMultipleOf(rule.operand);
}

} // namespace

// Some functions are not inlined, so that their variables stay out of the frames of the evaluator's recursion.

[[gnu::noinline]] bool checkType(CheckRun &run, const Subschema &schema, const Place &place)
{
    const Type type = place.value->type;
    if ((schema.types & typeBit(type)) != 0)
        return true;
    if (type == Type::Number && (schema.types & integerBit) != 0) {
        const auto number = run.parseNumber(place);
        if (!number || number->isInteger())
            return number.has_value();
    }
    return run.violate(place, "type", [&] {
        const bool isFraction = type == Type::Number && (schema.types & integerBit) != 0;
        return "must be " + describeTypes(schema.types) + ", not "
            + (isFraction ? "a fraction" : describeTypes(typeBit(type)));
    });
}

[[gnu::noinline]] bool checkChoices(CheckRun &run, const Subschema &schema, const Place &place)
{
    for (const ChoiceRule &rule : schema.choices) {
        std::string key; // No value has the empty key.
        if ((rule.types & typeBit(place.value->type)) != 0 && !run.appendKey(key, place))
            return false;
        if (!run.spendOnSearch(key, rule.keys.size(), place))
            return false;
        if (!std::ranges::binary_search(rule.keys, key)
            && !run.violate(place, rule.keyword, [&] { return rule.reason; }))
            return false;
    }
    return true;
}

[[gnu::noinline]] bool checkNumber(CheckRun &run, const Subschema &schema, const Place &place)
{
    const auto number = run.parseNumber(place);
    return number && std::ranges::all_of(schema.numberRules, [&](const NumberRule &rule) {
               return run.spend(rule.kind == NumberRule::Kind::MultipleOf ? 64 + number->digits.size() : 1, place)
                   && (satisfies(*number, rule) || run.violate(place, rule.keyword, [&] { return rule.reason; }));
           });
}

bool checkSize(CheckRun &run, std::size_t size, const SizeRange &range, const char *minKeyword, const char *maxKeyword,
               const char *unit, const Place &place)
{
    const auto violateLimit = [&](const char *keyword, const char *start, std::size_t limit) {
        return run.violate(place, keyword,
                           [&] { return start + std::to_string(limit) + ' ' + unit + (limit == 1 ? "" : "s"); });
    };
    return (size >= range.min || violateLimit(minKeyword, "must have at least ", range.min))
        && (size <= range.max || violateLimit(maxKeyword, "must have at most ", range.max));
}

[[gnu::noinline]] bool checkLength(CheckRun &run, const SizeRange &range, const Place &place)
{
    const std::string &text = place.value->text;
    if (text.size() / 4 >= range.min && text.size() <= range.max)
        return true;
    if (!run.spend(text.size() / 8, place))
        return false;
    return checkSize(run, countCharacters(text), range, "minLength", "maxLength", "character", place);
}

bool checkString(CheckRun &run, const StringRule *rule, const char *keyword, const Place &place)
{
    return !rule || run.search(*rule, place.value->text, keyword, place)
        || run.violate(place, keyword, [&] { return rule->reason; });
}

[[gnu::noinline]] bool checkUniqueItems(CheckRun &run, const Place &place)
{
    std::map<std::string, std::size_t> firstIndexes;
    const auto &items = place.value->children;
    for (std::size_t index = 0; index < items.size(); ++index) {
        const Place item{&items[index], &place};
        std::string key;
        if (!run.appendKey(key, item) || !run.spend(10, place) || !run.spendOnSearch(key, firstIndexes.size(), place))
            return false;
        const std::size_t first = firstIndexes.try_emplace(std::move(key), index).first->second;
        if (first != index
            && !run.violate(item, "uniqueItems", [&] { return "must differ from item " + std::to_string(first); }))
            return false;
    }
    return true;
}

[[gnu::noinline]] bool reportMissingMembers(CheckRun &run, const Subschema &schema, const Place &place)
{
    if (run.mode() == CheckRun::Mode::Test)
        return false;
    std::set<std::string_view> present;
    for (const ConfigValue &member : place.value->children) {
        if (!run.spend(10, place) || !run.spendOnSearch(member.key, present.size(), place))
            return false;
        present.insert(member.key);
    }
    const bool isDependency = !schema.requiredBy.empty();
    return std::ranges::all_of(schema.required, [&](std::string_view name) {
        const auto reason = [&] {
            return "must have the key " + quote(name) + (isDependency ? ", because it has " + schema.requiredBy : "");
        };
        return run.spendOnSearch(name, present.size(), place)
            && (present.contains(name) || run.violate(place, schema.requiredKeyword, reason));
    });
}

} // namespace nesoi::json_schema
