// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/format.h"

// The parsers behind parseConfig(), and what they share. docs/files.md describes the dialects.

namespace nesoi
{

using ParsedConfig = Result<ConfigValue, SyntaxError>;

[[nodiscard]] ParsedConfig parseJsonFile(std::string_view text, const ParseLimits &limits);
[[nodiscard]] ParsedConfig parseYamlFile(std::string_view text, const ParseLimits &limits);
[[nodiscard]] ParsedConfig parseTomlFile(std::string_view text, const ParseLimits &limits);
[[nodiscard]] ParsedConfig parsePropertiesFile(std::string_view text, const ParseLimits &limits);
[[nodiscard]] ParsedConfig parseEnvFile(std::string_view text, const ParseLimits &limits);
[[nodiscard]] ParsedConfig parseIniFile(std::string_view text, const ParseLimits &limits);

/// Converts a decimal number such as "+01.50" or ".5e3", and keeps as much of its spelling as JSON allows. Returns the
/// text as a string if it is no such number, or if programs could not read all of its digits.
[[nodiscard]] ConfigValue decimalOrString(std::string_view text);

/// Returns the cause of the error for nesting beyond the limit.
[[nodiscard]] std::string tooDeepCause(const ParseLimits &limits);

/// Removes spaces and tabs at both ends.
[[nodiscard]] std::string_view trimBlanks(std::string_view text);

} // namespace nesoi
