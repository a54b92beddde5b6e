// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/values/value.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace nesoi
{

struct WriterOptions {
    bool allowsBlockScalars = true; ///< YAML's `|`, which takes in deeply indented comments after it.
    std::set<std::string, std::less<>> plainKeys{}; ///< Get no quotes, as in their source: `404` stays a number.
};

/// Writes keys and values for one file, so that the usual readers of its format agree on them. Lines end with '\n'.
class ValueWriter
{
public:
    /// unit: one level of indentation. options: must outlive this object.
    ValueWriter(const ConfigFile &file, std::string unit, const WriterOptions &options);

    [[nodiscard]] std::string key(std::string_view name, bool isInFlow = false) const;
    /// Returns a value without lines of its own: a scalar, or a collection in brackets.
    ///
    /// replaced: the text of the old value, whose quotes it keeps if it can. indentation: if there is one, JSON has a
    /// line for each value.
    [[nodiscard]] std::string value(const ConfigValue &value, bool isInFlow, std::string_view replaced = {},
                                    const std::optional<std::string> &indentation = {}) const;
    /// Returns what stands between a key and its value by default.
    [[nodiscard]] std::string_view separator() const;
    /// Returns a member of any format but YAML and JSON as `key = value`.
    [[nodiscard]] std::string statement(const ConfigValue &member, std::string_view separator) const;
    /// Returns whether a member of env or INI can be written. They have no escapes for some keys and values.
    [[nodiscard]] bool canWrite(const ConfigValue &member) const;

    /// A value after a key or dash of YAML.
    struct Block {
        std::string head{}; ///< On the line of the key or dash.
        std::string lines{}; ///< Below it.
    };
    /// column: of the key or dash. isCompact: a collection begins in the head, as after a dash.
    [[nodiscard]] Block block(const ConfigValue &value, std::size_t column, bool isCompact,
                              std::string_view replaced = {}) const;
    /// Returns a member or element of YAML at this column, without the indentation of its first line.
    [[nodiscard]] std::string blockEntry(const ConfigValue &value, bool isElement, std::size_t column) const;
    /// Does the same for all children of a collection.
    [[nodiscard]] std::string blockEntries(const ConfigValue &collection, std::size_t column) const;

private:
    [[nodiscard]] bool needsEscape(char32_t character) const;
    [[nodiscard]] bool needsEscapes(std::string_view text, std::u32string_view allowed = {}) const;
    [[nodiscard]] std::string escaped(std::string_view text, std::u32string_view marks) const;
    [[nodiscard]] bool readsAs(const std::string &statement, const ConfigValue &value) const;
    [[nodiscard]] bool canUseSpelling(const ConfigValue &value, bool isInFlow) const;
    [[nodiscard]] std::string string(const ConfigValue &value, bool isInFlow, std::string_view replaced) const;
    [[nodiscard]] std::string envString(std::string_view text, char quote, bool expands) const;
    [[nodiscard]] std::string iniString(const ConfigValue &value, char quote) const;

    ConfigFormat m_format;
    char32_t m_lastCharacter; ///< Higher ones need an escape.
    std::string m_unit;
    const WriterOptions &m_options;
};

} // namespace nesoi
