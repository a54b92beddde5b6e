// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace nesoi
{

[[nodiscard]] constexpr bool isJsonSpace(int c)
{
    return c == ' ' || c == '\n' || c == '\r' || c == '\t';
}

/// Appends a string as JSON, with its quotes. Escapes only what must be escaped.
void appendJsonString(std::string &out, std::string_view utf8);

/// Indents valid JSON by two spaces for each level. compact: without white space. depth: of the surrounding container.
[[nodiscard]] std::string indentJson(std::string_view compact, std::size_t depth);

/// Returns the size of JSON without its white space. It need not be valid.
[[nodiscard]] std::size_t compactJsonSize(std::string_view json);

/// Returns whether a JSON number has neither a fraction nor an exponent.
[[nodiscard]] bool isJsonInteger(std::string_view number);

/// Returns whether programs that read this JSON number as an integer of 64 bits or a double keep all of its digits.
[[nodiscard]] bool isPortableNumber(std::string_view number);

} // namespace nesoi
