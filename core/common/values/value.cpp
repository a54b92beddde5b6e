// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/values/value.h"

#include "common/values/jsonsyntax.h"

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <map>
#include <random>
#include <utility>

namespace nesoi
{

namespace
{

using Type = ConfigValue::Type;

// GCC inlines too little in a unit as large as this library.
[[gnu::flatten]] void appendCompact(std::string &out, const ConfigValue &value)
{
    const bool isObject = value.type == Type::Object;
    if (isObject || value.type == Type::Array) {
        out += isObject ? '{' : '[';
        for (const ConfigValue &child : value.children) {
            if (&child != value.children.data())
                out += ',';
            if (isObject) {
                appendJsonString(out, child.key);
                out += ':';
            }
            appendCompact(out, child);
        }
        out += isObject ? '}' : ']';
    } else if (value.type == Type::String) {
        appendJsonString(out, value.text);
    } else {
        out += value.type == Type::Null ? "null" : std::string_view(value.text);
    }
}

/// Compares two integers exactly, and other numbers as the doubles that programs read.
bool isSameNumber(std::string_view a, std::string_view b)
{
    const auto parse = [](std::string_view text, double &number) {
        return std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc();
    };
    double x = 0;
    double y = 0;
    return a == b || (parse(a, x) && parse(b, y) && x == y && (x == 0 || !isJsonInteger(a) || !isJsonInteger(b)));
}

std::map<std::string_view, const ConfigValue *> membersByKey(const ConfigValue &object)
{
    std::map<std::string_view, const ConfigValue *> members;
    for (const ConfigValue &member : object.children)
        members.emplace(member.key, &member);
    return members;
}

} // namespace

const ConfigValue *ConfigValue::find(std::string_view name) const
{
    const auto member = std::ranges::find(children, name, &ConfigValue::key);
    return type == Type::Object && member != children.end() ? &*member : nullptr;
}

const ConfigValue &ConfigValue::at(std::string_view name) const
{
    static const ConfigValue null;
    const ConfigValue *member = find(name);
    return member != nullptr ? *member : null;
}

void ConfigValue::set(std::string name, ConfigValue value)
{
    const auto member = std::ranges::find(children, name, &ConfigValue::key);
    value.key = std::move(name);
    (member == children.end() ? children.emplace_back() : *member) = std::move(value);
}

void ConfigValue::remove(std::string_view name)
{
    if (type == Type::Object)
        std::erase_if(children, [name](const ConfigValue &member) { return member.key == name; });
}

std::size_t ObjectBuilder::slotOf(std::string_view key) const
{
    // The author of a file must not be able to choose keys that collide.
    static const std::uint64_t seed = (std::uint64_t(std::random_device()()) << 32U) | std::random_device()();
    std::uint64_t hash = seed;
    for (const char byte : key) {
        hash = (hash ^ static_cast<unsigned char>(byte)) * 0x9E3779B97F4A7C15U;
        hash ^= hash >> 32U;
    }
    std::size_t slot = hash % m_slots.size();
    while (m_slots[slot] != 0 && m_object.children[m_slots[slot] - 1].key != key)
        slot = (slot + 1) % m_slots.size();
    return slot;
}

bool ObjectBuilder::contains(std::string_view key) const
{
    return m_slots.empty() ? m_object.find(key) != nullptr : m_slots[slotOf(key)] != 0;
}

void ObjectBuilder::set(std::string key, ConfigValue value)
{
    ConfigValue &member = *findOrAdd(std::move(key)).first;
    value.key = std::move(member.key);
    member = std::move(value);
}

std::pair<ConfigValue *, bool> ObjectBuilder::findOrAdd(std::string &&key)
{
    constexpr std::size_t minHashedMembers = 8;
    std::vector<ConfigValue> &members = m_object.children;
    if (members.size() >= minHashedMembers && members.size() * 2 >= m_slots.size()) {
        m_slots.assign(members.size() * 4, 0);
        for (std::uint32_t place = 1; place <= members.size(); ++place)
            m_slots[slotOf(members[place - 1].key)] = place;
    }
    if (!m_slots.empty()) {
        std::uint32_t &place = m_slots[slotOf(key)];
        if (place != 0)
            return {&members[place - 1], false};
        place = static_cast<std::uint32_t>(members.size() + 1);
    } else if (const auto member = std::ranges::find(members, key, &ConfigValue::key); member != members.end()) {
        return {&*member, false};
    }
    members.emplace_back().key = std::move(key);
    return {&members.back(), true};
}

ConfigValue jsonBoolean(bool isTrue)
{
    return {Type::Boolean, isTrue ? "true" : "false"};
}

std::string stringMember(const ConfigValue &object, std::string_view name)
{
    const ConfigValue &member = object.at(name);
    return member.type == Type::String ? member.text : std::string();
}

std::string numberMember(const ConfigValue &object, std::string_view name)
{
    const ConfigValue &member = object.at(name);
    return member.type == Type::Number ? member.text : std::string();
}

std::size_t countMember(const ConfigValue &object, std::string_view name)
{
    return std::strtoul(object.at(name).text.c_str(), nullptr, 10);
}

bool flagMember(const ConfigValue &object, std::string_view name)
{
    return object.at(name).text == "true";
}

ConfigValue arrayOfTexts(const std::vector<std::string> &texts)
{
    ConfigValue array{ConfigValue::Type::Array};
    for (const std::string &text : texts)
        array.children.push_back(ConfigValue::string(text));
    return array;
}

std::vector<std::string> elementTexts(const ConfigValue &array)
{
    std::vector<std::string> texts(array.children.size());
    std::ranges::transform(array.children, texts.begin(), &ConfigValue::text);
    return texts;
}

std::string printCompact(const ConfigValue &value)
{
    std::string out;
    appendCompact(out, value);
    return out;
}

std::string printIndented(const ConfigValue &value)
{
    return indentJson(printCompact(value), 0) + '\n';
}

bool haveSameValues(const ConfigValue &a, const ConfigValue &b)
{
    if (a.type != b.type)
        return false;
    if (a.type == Type::Number)
        return isSameNumber(a.text, b.text);
    // Objects usually have their keys in the same order, and then need no maps.
    if (a.type != Type::Object || std::ranges::equal(a.children, b.children, {}, &ConfigValue::key, &ConfigValue::key))
        return a.text == b.text && std::ranges::equal(a.children, b.children, haveSameValues);
    return std::ranges::equal(membersByKey(a), membersByKey(b), [](const auto &x, const auto &y) {
        return x.first == y.first && haveSameValues(*x.second, *y.second);
    });
}

void applyMergePatch(ConfigValue &target, const ConfigValue &patch)
{
    if (patch.type != Type::Object) {
        target = {patch.type, patch.text, patch.children, target.key, 0, patch.spelling};
        return;
    }
    if (target.type != Type::Object)
        target = {.type = Type::Object, .key = target.key};
    auto pending = membersByKey(patch);
    for (ConfigValue &member : std::exchange(target.children, {})) {
        const auto change = pending.extract(member.key);
        if (!change)
            target.children.push_back(std::move(member));
        else if (change.mapped()->type != Type::Null)
            applyMergePatch(target.children.emplace_back(std::move(member)), *change.mapped());
    }
    for (const ConfigValue &change : patch.children) {
        if (change.type != Type::Null && pending.contains(change.key))
            applyMergePatch(target.children.emplace_back(ConfigValue{.key = change.key}), change);
    }
}

} // namespace nesoi
