// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <string>
#include <string_view>
#include <vector>

namespace nesoi::client
{

/// Splits the command of an option such as --verify into words, with quotes and backslashes as in a shell. Nothing is
/// expanded.
Result<std::vector<std::string>, Error> parseCommand(std::string_view text, const std::string &option);

/// Returns whether a word is "{}", an option such as "--config={}", or a path such as "{}/main.conf".
bool isPathPlaceholder(const std::string &word);

/// Puts a path in place of each placeholder. Appends it if there is none.
std::vector<std::string> commandWithPath(std::vector<std::string> words, const std::string &path);

} // namespace nesoi::client
