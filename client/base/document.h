// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "common/values/value.h"
#include "result.h"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi::client
{

inline constexpr std::size_t maxBodyBytes = 256U << 20U; ///< Upper limit for what is in memory at once

/// Why something failed.
struct Error {
    std::string text; ///< A sentence
};

using JsonMembers = std::map<std::string, ConfigValue>;

/// Returns a string for JSON, which must be UTF-8. Other bytes become U+FFFD.
ConfigValue jsonString(std::string_view bytes);
ConfigValue jsonArray(const std::vector<std::string> &strings);
/// Returns an object whose members are sorted by their keys. The keys become UTF-8 as in jsonString().
ConfigValue jsonObject(const JsonMembers &members);

/// Returns the text of a file. "-" is the standard input.
Result<std::string, Error> readFile(const std::string &path, std::size_t maxSize);

/// Returns whether the path of a file says nothing about its content: the standard input, or <(command) of a shell.
bool isNamelessFile(const std::string &file);

} // namespace nesoi::client
