// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/equalitykey.h"

#include "common/schema/decimal.h"

#include <algorithm>
#include <bit>
#include <vector>

namespace nesoi::json_schema
{

namespace
{

/// Appends a text and a byte that UTF-8 never has.
void appendTerminated(std::string &key, std::string_view text)
{
    key += text;
    key += '\xFF';
}

bool appendNumberKey(std::string &key, std::string_view text)
{
    const auto number = Decimal::parse(text);
    if (!number)
        return false;
    key += number->isNegative ? '-' : '+';
    appendTerminated(key, number->digits);
    appendTerminated(key, std::to_string(number->exponent));
    return true;
}

bool appendMemberKeys(std::string &key, const ConfigValue &object, SchemaBudget &budget)
{
    const std::uint64_t comparisons = 2 * std::uint64_t(std::bit_width(object.children.size()));
    std::vector<const ConfigValue *> members;
    for (const ConfigValue &member : object.children) {
        if (!budget.spend(comparisons * (1 + member.key.size() / 32)))
            return false;
        members.push_back(&member);
    }
    std::ranges::sort(members, {}, &ConfigValue::key);
    for (const ConfigValue *member : members) {
        appendTerminated(key, member->key);
        if (!appendEqualityKey(key, *member, budget))
            return false;
    }
    return true;
}

} // namespace

bool appendEqualityKey(std::string &key, const ConfigValue &value, SchemaBudget &budget)
{
    if (!budget.spend(4 + value.text.size() / 4))
        return false;
    key += static_cast<char>(value.type);
    if (value.type == ConfigValue::Type::Number)
        return appendNumberKey(key, value.text);
    appendTerminated(key, value.children.empty() ? value.text : std::to_string(value.children.size()));
    if (value.type == ConfigValue::Type::Object)
        return appendMemberKeys(key, value, budget);
    return std::ranges::all_of(value.children,
                               [&](const ConfigValue &item) { return appendEqualityKey(key, item, budget); });
}

} // namespace nesoi::json_schema
