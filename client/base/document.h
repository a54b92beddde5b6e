// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/format.h" // Before `Json` below. Otherwise GCC warns that ConfigFormat::Json shadows it.
#include "config/value.h"
#include "result.h"

#include <nlohmann/json.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

using Json = nlohmann::json;

inline constexpr std::size_t maxBodyBytes = 256U << 20U; ///< Upper limit for what is in memory at once

/// Why something failed.
struct Error {
    std::string text; ///< A sentence
};

/// Returns std::nullopt if the text is not JSON, or nested too deeply.
std::optional<Json> parseJson(std::string_view text);

/// Returns indented JSON with a newline at its end.
std::string toText(const Json &json);

/// Returns the string member of an object, or an empty string if there is none.
std::string stringMember(const Json &object, std::string_view name);

/// Parses the body of a response, and keeps order and spelling. Returns null if it is not JSON.
ConfigValue parseResponse(std::string_view body);

/// Returns the member of an object, or null if there is none.
const ConfigValue &memberOf(const ConfigValue &object, std::string_view name);

/// Returns the text of a file. "-" is the standard input.
Result<std::string, Error> readFile(const std::string &path, std::size_t maxSize);

/// Returns whether the path of a file says nothing about its content: the standard input, or <(command) of a shell.
bool isNamelessFile(const std::string &file);

} // namespace nesoi
