// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/assignment.h"
#include "common/files/differences/difference.h"
#include "common/text/encoding.h"
#include "common/text/spelling.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

using ValueType = ConfigValue::Type;
using KeyParts = std::span<const KeyPart>;

bool isEndOfKey(std::string_view rest)
{
    return rest.empty() || rest.starts_with('=') || rest.starts_with(":=");
}

/// Returns the size of the index with which a text begins, such as "[2]", or 0.
std::size_t sizeOfIndex(std::string_view text)
{
    constexpr std::size_t maxDigits = 9;
    const std::size_t end = text.find_first_not_of("0123456789", 1);
    if (!text.starts_with('[') || end < 2 || end > maxDigits + 1 || text[end] != ']')
        return 0;
    const std::string_view rest = text.substr(end + 1);
    return isEndOfKey(rest) || rest.starts_with('.') || rest.starts_with('[') ? end + 1 : 0;
}

/// Removes a name from the beginning of a key. Returns nothing if there is none.
std::optional<KeyPart> takeKeyName(std::string_view &rest)
{
    KeyPart part;
    if (rest.starts_with('"')) {
        std::size_t end = 1;
        while (end < rest.size() && rest[end] != '"')
            end += rest[end] == '\\' ? 2U : 1U;
        const Result<ConfigValue, SyntaxError> name = parseStrictJson(rest.substr(0, end + 1));
        if (!name)
            return std::nullopt;
        rest.remove_prefix(end + 1);
        return KeyPart{KeyPart::Kind::Quoted, name->text};
    }
    for (; !isEndOfKey(rest) && !rest.starts_with('.') && sizeOfIndex(rest) == 0; rest.remove_prefix(1)) {
        rest.remove_prefix(rest.starts_with('\\') && rest.size() > 1 ? 1 : 0);
        part.text += rest.front();
    }
    return part.text.empty() ? std::nullopt : std::optional(part);
}

/// Returns the name of a member that these parts spell together, such as "db.hosts[0]".
std::string joinKeyParts(KeyParts parts)
{
    std::string name;
    for (const KeyPart &part : parts)
        name.append(&part == parts.data() || part.kind == KeyPart::Kind::Index ? "" : ".").append(part.text);
    return name;
}

ValuePath::value_type stepOfPart(const KeyPart &part)
{
    if (part.kind == KeyPart::Kind::Index)
        return std::size_t{std::stoul(part.text.substr(1))};
    return part.text;
}

/// Returns null if there is no such element or member. Value: ConfigValue, with or without const.
template <typename Value>
Value *childAtStep(Value &parent, const ValuePath::value_type &step)
{
    if (const auto *index = std::get_if<std::size_t>(&step))
        return parent.type == ValueType::Array && *index < parent.children.size() ? &parent.children[*index] : nullptr;
    const auto member = std::ranges::find(parent.children, std::get<std::string>(step), &ConfigValue::key);
    return parent.type == ValueType::Object && member != parent.children.end() ? &*member : nullptr;
}

template <typename Value>
Value *valueAtPath(Value &values, std::span<const ValuePath::value_type> path)
{
    Value *value = &values;
    for (auto step = path.begin(); step != path.end() && value != nullptr; ++step)
        value = childAtStep(*value, *step);
    return value;
}

std::string keyOfPath(std::span<const ValuePath::value_type> path)
{
    std::string key;
    for (const auto &step : path) {
        const auto *index = std::get_if<std::size_t>(&step);
        key = index != nullptr ? key.append("[" + std::to_string(*index) + ']')
                               : keyOfMember(key, std::get<std::string>(step), false);
    }
    return key;
}

/// The beginning of a key that leads to an existing value.
struct KeyMatch {
    ValuePath path{};
    std::size_t parts = 0;
};

/// One name may take several parts, as in `spring.datasource: {url: …}`. Of equal matches, shorter names come first.
KeyMatch longestKeyMatch(const ConfigValue &value, KeyParts key)
{
    KeyMatch best;
    std::size_t maxNameSize = 0;
    for (const ConfigValue &child : value.children)
        maxNameSize = std::max(maxNameSize, child.key.size());
    for (std::size_t count = 1; count <= key.size(); ++count) {
        if (count > 1 && (key.front().kind == KeyPart::Kind::Quoted || key[count - 1].kind == KeyPart::Kind::Quoted))
            break;
        ValuePath::value_type step = joinKeyParts(key.first(count));
        if (count > 1 && std::get<std::string>(step).size() > maxNameSize)
            break;
        if (count == 1 && value.type == ValueType::Array)
            step = stepOfPart(key.front());
        const ConfigValue *child = childAtStep(value, step);
        if (child == nullptr)
            continue;
        KeyMatch match = longestKeyMatch(*child, key.subspan(count));
        match.path.insert(match.path.begin(), std::move(step));
        match.parts += count;
        if (match.parts > best.parts)
            best = std::move(match);
    }
    return best;
}

/// Returns where a new key goes in an INI file, which has at most two levels.
ValuePath pathInIni(const ConfigValue &values, KeyParts key, const KeyMatch &match)
{
    const auto isSection = [](const ConfigValue &value) { return value.type == ValueType::Object; };
    const std::string whole = joinKeyParts(key);
    const std::string &first = match.path.empty() ? key.front().text : std::get<std::string>(match.path.front());
    const bool namesSection = match.path.empty()
        ? values.children.empty() || std::ranges::any_of(values.children, isSection)
        : isSection(values.at(first));
    if (namesSection && whole.starts_with(first + '.'))
        return {first, whole.substr(first.size() + 1)};
    return {whole};
}

Result<ValuePath, Error> resolveKey(const ConfigValue &values, KeyParts key, ConfigFormat format)
{
    if (format == ConfigFormat::Properties || format == ConfigFormat::Env)
        return ValuePath{joinKeyParts(key)};
    KeyMatch match = longestKeyMatch(values, key);
    if (match.parts == key.size())
        return std::move(match.path);
    if (format == ConfigFormat::Ini)
        return pathInIni(values, key, match);
    const KeyPart &next = key[match.parts];
    const std::string beforeBracket = next.text.substr(0, next.text.find('['));
    if (next.kind == KeyPart::Kind::Plain && valueAtPath(values, match.path)->find(beforeBracket) != nullptr)
        return Error{next.text + " has no index such as [0]. If it is the name of a new key, put it in double quotes."};
    for (const KeyPart &part : key.subspan(match.parts))
        match.path.push_back(stepOfPart(part));
    return std::move(match.path);
}

/// Returns the value that a text stands for if it replaces a value of this type.
ConfigValue valueOfText(const std::string &text, ValueType current)
{
    const Result<ConfigValue, SyntaxError> json = parseStrictJson(text);
    if (!json || text.starts_with(' ') || text.ends_with(' '))
        return ConfigValue::string(text);
    if (json->type == ValueType::Null || json->type == ValueType::String)
        return *json;
    // 123e456 is more likely the beginning of a hash than a number.
    const bool hasExponent = json->type == ValueType::Number && text.find_first_of("eE") != std::string::npos;
    const bool isText = current == ValueType::String || (hasExponent && current != ValueType::Number);
    return isText ? ConfigValue::string(text) : *json;
}

/// current: null if there is no such value.
ConfigValue valueOfAssignment(const Assignment &assignment, const ConfigValue *current, ConfigFormat format)
{
    if (assignment.isJson)
        return *parseStrictJson(assignment.value);
    const ValueType type = current != nullptr ? current->type : ValueType::Null;
    return valueOfText(assignment.value,
                       hasOnlyStringValues(format) && type == ValueType::Null ? ValueType::String : type);
}

/// Returns the number of levels of arrays and objects.
std::size_t nestingOf(const ConfigValue &value)
{
    std::size_t deepest = 0;
    for (const ConfigValue &child : value.children)
        deepest = std::max(deepest, nestingOf(child));
    return isCollection(value) ? deepest + 1 : 0;
}

/// Refuses what no node can accept. Only a node knows its own limit, so it has to refuse the rest.
std::optional<Error> checkNesting(std::size_t levels)
{
    if (levels <= ParseLimits().maxDepth)
        return std::nullopt;
    return Error{"The assignment nests values " + std::to_string(levels)
                 + " levels deep. Nodes accept 63 levels, unless they have another --max-depth. If the dots are a part "
                   "of one name, put it in double quotes."};
}

/// Returns why a path does not fit the values. Its missing parts can be created.
std::optional<Error> checkValuePath(const ConfigValue &values, const ValuePath &path)
{
    const ConfigValue missing;
    const ConfigValue *value = &values;
    for (std::size_t depth = 0; depth < path.size(); ++depth) {
        const std::string key = keyOfPath(std::span(path).first(depth));
        const std::string name = key.empty() ? "The configuration" : key;
        const auto *index = std::get_if<std::size_t>(&path[depth]);
        if (index == nullptr && value->type == ValueType::Array)
            return Error{(name + " is an array, so name one of its elements, such as ").append(key).append("[0].")};
        if (value->type != ValueType::Null && value->type != (index != nullptr ? ValueType::Array : ValueType::Object))
            return Error{name
                         + (index != nullptr ? " is not an array, so it has no elements. "
                                             : " is not an object, so it has no keys. ")
                         + (key.empty() ? "Use nesoi edit." : "Set it as a whole.")};
        if (index != nullptr && *index > value->children.size())
            return Error{(keyOfPath(std::span(path).first(depth + 1)) + " does not exist. To add an element, set ")
                             .append(key)
                             .append("[" + std::to_string(value->children.size()) + "].")};
        const ConfigValue *child = childAtStep(*value, path[depth]);
        value = child != nullptr ? child : &missing;
    }
    return std::nullopt;
}

/// Stores a value, and creates what leads to it. path: checkValuePath() accepts it.
void storeAtPath(ConfigValue &values, std::span<const ValuePath::value_type> path, ConfigValue value)
{
    ConfigValue *target = &values;
    for (const auto &step : path) {
        const auto *name = std::get_if<std::string>(&step);
        if (target->type == ValueType::Null)
            *target = {.type = name != nullptr ? ValueType::Object : ValueType::Array, .key = target->key};
        ConfigValue *child = childAtStep(*target, step);
        target = child != nullptr ? child
                                  : &target->children.emplace_back(ConfigValue{.key = name != nullptr ? *name : ""});
    }
    value.key = std::move(target->key);
    *target = std::move(value);
}

void removeAtPath(ConfigValue &values, const ValuePath &path)
{
    ConfigValue *parent = valueAtPath(values, std::span(path).first(path.size() - 1));
    if (const ConfigValue *child = parent != nullptr ? childAtStep(*parent, path.back()) : nullptr)
        parent->children.erase(parent->children.begin() + (child - parent->children.data()));
}

bool beginsWithPath(const ValuePath &path, const ValuePath &beginning)
{
    return std::ranges::mismatch(beginning, path).in1 == beginning.end();
}

/// Returns whether an object has a member that is null, outside of arrays. A patch would remove this member.
bool hasNullMember(const ConfigValue &value)
{
    return value.type == ValueType::Object && std::ranges::any_of(value.children, [](const ConfigValue &member) {
               return member.type == ValueType::Null || hasNullMember(member);
           });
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

} // namespace

Result<Assignment, Error> Assignment::parse(const std::string &argument)
{
    if (!isUtf8(argument))
        return Error{"KEY=VALUE must be UTF-8."};
    const std::string key = argument.substr(0, argument.find('='));
    const Error malformed{"Write KEY=VALUE, such as pool.max=30, not \"" + key
                          + (key == argument ? "\". To remove a key, write KEY=null." : "=…\".")};
    Assignment assignment;
    std::string_view rest = argument;
    do {
        std::optional<KeyPart> part;
        if (const std::size_t size = sizeOfIndex(rest); size > 0) {
            part = {KeyPart::Kind::Index, std::string(rest.substr(0, size))};
            rest.remove_prefix(size);
        } else if (assignment.key.empty() || rest.starts_with('.')) {
            rest.remove_prefix(assignment.key.empty() ? 0 : 1);
            part = takeKeyName(rest);
        }
        if (!part || rest.empty())
            return malformed;
        assignment.key.push_back(*std::move(part));
    } while (!isEndOfKey(rest));
    assignment.isJson = rest.starts_with(':');
    assignment.value = rest.substr(rest.find('=') + 1);
    if (assignment.isJson && !parseStrictJson(assignment.value)) {
        const std::string whole = argument.substr(0, argument.size() - rest.size());
        return Error{"The value after " + whole + ":= must be JSON. For a string, use " + whole + "=VALUE."};
    }
    return assignment;
}

Result<std::vector<KeyPart>, Error> parseKey(const std::string &key)
{
    if (key == ".")
        return std::vector<KeyPart>();
    const Result<Assignment, Error> parsed = Assignment::parse(key + '=');
    if (!parsed || !parsed->value.empty())
        return Error{"Write a KEY such as server.port or hosts[0]. To change a value, use nesoi set."};
    return parsed->key;
}

Result<const ConfigValue *, Error> findValue(const ConfigValue &values, const std::vector<KeyPart> &key)
{
    KeyMatch match = longestKeyMatch(values, key);
    const ConfigValue *value = valueAtPath(values, match.path);
    if (match.parts == key.size())
        return value;
    const std::string missing = "There is no key " + joinKeyParts(key) + '.';
    if (value->type != ValueType::Object)
        return Error{missing};
    std::vector<std::string> names(value->children.size());
    std::ranges::transform(value->children, names.begin(), &ConfigValue::key);
    const std::vector<std::string> similar = similarNames(joinKeyParts(KeyParts(key).subspan(match.parts)), names);
    if (similar.empty())
        return Error{missing};
    match.path.emplace_back(similar.front());
    return Error{missing + " Did you mean " + keyOfPath(match.path) + '?'};
}

Result<std::vector<ValuePath>, Error> assignValues(ConfigValue &values, const std::vector<Assignment> &assignments,
                                                   ConfigFormat format)
{
    std::vector<ValuePath> paths;
    std::vector<ValuePath> removed;
    for (const Assignment &assignment : assignments) {
        const Result<ValuePath, Error> path = resolveKey(values, assignment.key, format);
        if (!path)
            return path.error();
        const ConfigValue *current = valueAtPath(values, *path);
        ConfigValue value = valueOfAssignment(assignment, current, format);
        if (std::optional<Error> problem = checkNesting(path->size() + nestingOf(value)))
            return *std::move(problem);
        if (std::optional<Error> problem = checkValuePath(values, *path))
            return *std::move(problem);
        if (std::ranges::any_of(paths, [&](const ValuePath &earlier) { return beginsWithPath(earlier, *path); })
            || std::ranges::any_of(removed, [&](const ValuePath &earlier) { return beginsWithPath(*path, earlier); }))
            return Error{keyOfPath(*path) + " is set twice. Leave one out."};
        paths.push_back(*path);
        // Otherwise min=10 would leave `min: 010`, which is 8 in YAML 1.1.
        if (current != nullptr && current->type == ValueType::Number && value.type == ValueType::Number
            && current->text == value.text && format == ConfigFormat::Yaml)
            value.spelling = value.text;
        if (value.type == ValueType::Null)
            removed.push_back(*path);
        else
            storeAtPath(values, *path, std::move(value));
    }
    std::ranges::sort(removed, std::greater());
    for (const ValuePath &path : removed)
        removeAtPath(values, path);
    return paths;
}

Result<AssignmentPatch, Error> patchOfAssignments(const ConfigValue &values, const std::vector<Assignment> &assignments,
                                                  ConfigFormat format)
{
    ConfigValue after = values;
    const Result<std::vector<ValuePath>, Error> paths = assignValues(after, assignments, format);
    if (!paths)
        return paths.error();
    const auto isIndex = [](const auto &step) { return std::holds_alternative<std::size_t>(step); };
    AssignmentPatch result;
    for (const ValuePath &path : *paths) {
        const std::span names(path.begin(), std::ranges::find_if(path, isIndex));
        const ConfigValue *old = valueAtPath(values, names);
        const ConfigValue *wanted = valueAtPath(after, names);
        result.copiesArray |= names.size() < path.size();
        if (wanted != nullptr && hasNullMember(*wanted))
            return Error{"The value of " + keyOfPath(names)
                         + " has a key whose value is null, which a patch cannot store. Use nesoi edit."};
        if (wanted != nullptr && wanted->type != ValueType::Null)
            storeAtPath(result.patch, names, old != nullptr ? replacingPatch(*wanted, *old) : *wanted);
        else if (wanted == nullptr && old != nullptr)
            storeAtPath(result.patch, names, {});
    }
    return result;
}

} // namespace nesoi::client
