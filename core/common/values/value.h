// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace nesoi
{

/// A JSON value whose members keep their order, and whose numbers keep their spelling.
///
/// Functions on it are recursive. The parsers limit its depth.
struct ConfigValue {
    enum class Type : std::uint8_t { Null, Boolean, Number, String, Array, Object };

    Type type = Type::Null;
    std::string text{}; ///< A decoded string, a number as it was written, "true" or "false". Otherwise empty.
    std::vector<ConfigValue> children{}; ///< Elements of an array, or members of an object.
    std::string key{}; ///< Name of this value if it is a member of an object. No object has a key twice.
    std::size_t line = 0; ///< Of a member's key or an element in the file that parseConfig() read, from 1. 0: unknown.
    /// A scalar as its file has it, with its quotes and tag, or the tag of a collection. Only parseSource() sets it.
    std::string spelling{};

    [[nodiscard]] static ConfigValue string(std::string text) { return {Type::String, std::move(text)}; }

    /// Returns the member with this key. Returns null if there is none, or if this is no object. Takes linear time.
    [[nodiscard]] const ConfigValue *find(std::string_view name) const;
    /// Like find(), but returns a JSON null if there is no such member.
    [[nodiscard]] const ConfigValue &at(std::string_view name) const;
    /// Replaces a member of an object in its place, or appends it. Takes linear time.
    void set(std::string name, ConfigValue value);
    /// Removes the member with this key, if this is an object that has one. Takes linear time.
    void remove(std::string_view name);
};

[[nodiscard]] inline bool isCollection(const ConfigValue &value)
{
    return value.type == ConfigValue::Type::Object || value.type == ConfigValue::Type::Array;
}

[[nodiscard]] ConfigValue jsonBoolean(bool isTrue);
template <typename Integer>
[[nodiscard]] ConfigValue jsonNumber(Integer number)
{
    return {ConfigValue::Type::Number, std::to_string(number)};
}

// These return an empty value, 0 or false if the object has no such member.
[[nodiscard]] std::string stringMember(const ConfigValue &object, std::string_view name);
[[nodiscard]] std::string numberMember(const ConfigValue &object, std::string_view name); ///< As it was written.
[[nodiscard]] std::size_t countMember(const ConfigValue &object, std::string_view name);
[[nodiscard]] bool flagMember(const ConfigValue &object, std::string_view name);

[[nodiscard]] std::vector<std::string> elementTexts(const ConfigValue &array);
[[nodiscard]] ConfigValue arrayOfTexts(const std::vector<std::string> &texts); ///< They must be UTF-8.

/// Builds an object of any size. It finds a member in constant time.
class ObjectBuilder
{
public:
    void reserve(std::size_t members) { m_object.children.reserve(members); }
    [[nodiscard]] bool contains(std::string_view key) const;
    /// Replaces a member in its place, or appends it.
    void set(std::string key, ConfigValue value);
    /// Returns the member with this key, and whether it is a new one, which is null. Its key must not be changed.
    std::pair<ConfigValue *, bool> findOrAdd(std::string &&key);
    [[nodiscard]] ConfigValue finish() && { return std::move(m_object); }

private:
    [[nodiscard]] std::size_t slotOf(std::string_view key) const; ///< The one that has the key, or a free one.

    ConfigValue m_object{ConfigValue::Type::Object};
    /// A hash table of the members' places, counted from 1; 0: free. It has no copy of the keys, and is half empty.
    /// Small objects have none.
    std::vector<std::uint32_t> m_slots;
};

/// Returns JSON without white space.
[[nodiscard]] std::string printCompact(const ConfigValue &value);
/// Returns JSON that is indented by two spaces, with a line end after it.
[[nodiscard]] std::string printIndented(const ConfigValue &value);

/// Returns whether two values are equal, apart from the order of members and the spelling of numbers.
[[nodiscard]] bool haveSameValues(const ConfigValue &a, const ConfigValue &b);

/// Applies a JSON merge patch (RFC 7396). Members keep their places, and new ones are appended.
void applyMergePatch(ConfigValue &target, const ConfigValue &patch);

} // namespace nesoi
