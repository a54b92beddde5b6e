// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/assignment.h"
#include "config/encoding.h"

#include <algorithm>
#include <span>
#include <utility>

namespace nesoi
{

namespace
{

using ValueType = ConfigValue::Type;

/// Returns whether an object has a member that is null, outside of arrays. A patch would remove this member.
bool hasNullMember(const ConfigValue &value)
{
    return value.type == ValueType::Object && std::ranges::any_of(value.children, [](const ConfigValue &member) {
               return member.type == ValueType::Null || hasNullMember(member);
           });
}

/// Returns the value that a text stands for if it replaces `current`.
ConfigValue valueOfText(const std::string &text, const ConfigValue &current)
{
    const Result<ConfigValue, SyntaxError> json = parseStrictJson(text);
    if (!json || text.starts_with(' ') || text.ends_with(' '))
        return ConfigValue::string(text);
    if (json->type == ValueType::Null || json->type == ValueType::String)
        return *json;
    // 123e456 is more likely the beginning of a hash than a number.
    const bool hasExponent = json->type == ValueType::Number && text.find_first_of("eE") != std::string::npos;
    const bool isText = current.type == ValueType::String || (hasExponent && current.type != ValueType::Number);
    return isText ? ConfigValue::string(text) : *json;
}

/// Returns the patch that replaces a value as a whole. Otherwise two objects would be merged.
ConfigValue replacingPatch(ConfigValue value, const ConfigValue &current)
{
    if (value.type != ValueType::Object || current.type != ValueType::Object)
        return value;
    for (const ConfigValue &member : current.children) {
        const ConfigValue *replacement = value.find(member.key);
        value.set(member.key, replacement != nullptr ? replacingPatch(*replacement, member) : ConfigValue());
    }
    return value;
}

/// Removes the name of one member from the keys. If the object has a member with dots in its name, as "db.url" in a
/// .properties file, this takes several keys.
std::string takeMemberName(std::span<const std::string> &keys, const ConfigValue &object)
{
    std::string name;
    for (std::size_t count = 1; count <= keys.size(); ++count) {
        name += (count == 1 ? "" : ".") + keys[count - 1];
        if (object.find(name) != nullptr) {
            keys = keys.subspan(count);
            return name;
        }
    }
    return std::exchange(keys, keys.subspan(1)).front();
}

} // namespace

Result<Assignment, Error> Assignment::parse(const std::string &argument)
{
    if (!isUtf8(argument))
        return Error{"KEY=VALUE must be UTF-8."};
    Assignment assignment{.keys = {""}, .value = {}};
    std::size_t end = 0;
    for (; end < argument.size() && argument[end] != '=' && argument.compare(end, 2, ":=") != 0; ++end) {
        if (argument[end] == '.')
            assignment.keys.emplace_back();
        else
            assignment.keys.back()
                += argument[end] == '\\' && end + 1 < argument.size() ? argument[++end] : argument[end];
    }
    const std::string key = argument.substr(0, end);
    if (end == argument.size() || std::ranges::any_of(assignment.keys, &std::string::empty))
        return Error{"Write KEY=VALUE, such as pool.max=30, not \"" + key + (end < argument.size() ? "=…\"." : "\".")};
    assignment.isJson = argument[end] == ':';
    assignment.value = argument.substr(argument.find('=', end) + 1);
    if (assignment.isJson && !parseStrictJson(assignment.value))
        return Error{"The value after " + key + ":= must be JSON. For a string, use " + key + "=VALUE."};
    return assignment;
}

std::optional<Error> Assignment::addTo(ConfigValue &patch, const ConfigValue &current) const
{
    std::vector<std::string> names;
    std::string place;
    const ConfigValue *old = &current;
    bool hasParent = true;
    for (std::span<const std::string> rest = keys; !rest.empty();) {
        hasParent = old->type == ValueType::Object;
        if (!hasParent && old->type != ValueType::Null)
            return Error{place.empty() ? "The configuration is not an object, so it has no keys. Use nesoi edit."
                                       : place + " is not an object, so it has no keys. Set it as a whole."};
        names.push_back(takeMemberName(rest, *old));
        place += (place.empty() ? "" : ".") + names.back();
        old = &memberOf(*old, names.back());
    }
    const ConfigValue parsed = isJson ? *parseStrictJson(value) : valueOfText(value, *old);
    if (hasNullMember(parsed))
        return Error{"The value of " + place
                     + " has a key whose value is null, which a patch cannot store. Use nesoi edit."};
    if (parsed.type == ValueType::Null && !hasParent)
        return std::nullopt; // The patch would create the parents.

    ConfigValue *target = &patch;
    for (const std::string &name : names) {
        const bool isLast = &name == &names.back();
        const ConfigValue *earlier = target->find(name);
        if (earlier != nullptr && (isLast || earlier->type != ValueType::Object))
            return Error{place + " is set twice. Leave one out."};
        if (earlier == nullptr)
            target->set(name, isLast ? replacingPatch(parsed, *old) : ConfigValue{ValueType::Object});
        target = &*std::ranges::find(target->children, name, &ConfigValue::key);
    }
    return std::nullopt;
}

} // namespace nesoi
