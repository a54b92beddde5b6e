// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "common/files/formats/outline.h"

// The parsers behind parseConfig(), and what they share. docs/reference/formats.md describes the dialects.

namespace nesoi
{

using ParsedConfig = Result<ConfigValue, SyntaxError>;

// With an outline, they fill it and keep the spelling of the values.
[[nodiscard]] ParsedConfig parseJsonFile(std::string_view text, const ParseLimits &limits, SourceEntry *outline);
[[nodiscard]] ParsedConfig parseYamlFile(std::string_view text, const ParseLimits &limits, SourceEntry *outline);
[[nodiscard]] ParsedConfig parseTomlFile(std::string_view text, const ParseLimits &limits, SourceEntry *outline);
[[nodiscard]] ParsedConfig parsePropertiesFile(std::string_view text, const ParseLimits &limits, SourceEntry *outline);
[[nodiscard]] ParsedConfig parseEnvFile(std::string_view text, const ParseLimits &limits, SourceEntry *outline);
[[nodiscard]] ParsedConfig parseIniFile(std::string_view text, const ParseLimits &limits, SourceEntry *outline);

/// Returns the outline of a valid TOML file, and gives its values their spelling.
[[nodiscard]] SourceEntry outlineOfToml(std::string_view text, ConfigValue &values);
/// Returns the place after the string of TOML that begins at this quote.
[[nodiscard]] std::size_t endOfTomlString(std::string_view text, std::size_t begin);

/// Returns the place of the first `#---`, with which Spring begins another document of properties, or the text's size.
[[nodiscard]] std::size_t endOfFirstPropertiesDocument(std::string_view text);

/// Returns the first place from this one that is neither white space nor in a comment that begins with #.
[[nodiscard]] std::size_t skipSpaceAndComments(std::string_view text, std::size_t place);

[[nodiscard]] inline ConfigValue withLine(ConfigValue value, std::size_t line)
{
    value.line = line;
    return value;
}

/// Converts a decimal number such as "+01.50" or ".5e3", and keeps as much of its spelling as JSON allows. Returns the
/// text as a string if it is no such number, or if programs could not read all of its digits.
[[nodiscard]] ConfigValue decimalOrString(std::string_view text);

/// Returns the cause of the error for nesting beyond the limit.
[[nodiscard]] std::string tooDeepCause(const ParseLimits &limits);

[[nodiscard]] inline bool consistsOf(std::string_view text, std::string_view characters)
{
    return text.find_first_not_of(characters) == std::string_view::npos;
}

[[nodiscard]] inline bool hasAnyOf(std::string_view text, std::string_view characters)
{
    return text.find_first_of(characters) != std::string_view::npos;
}

/// Removes spaces and tabs at both ends.
[[nodiscard]] std::string_view trimBlanks(std::string_view text);

} // namespace nesoi
