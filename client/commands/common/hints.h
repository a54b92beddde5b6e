// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"

#include <string>
#include <vector>

// What a user may have meant by a wrong command line. Each function returns a sentence, or an empty text.

namespace nesoi::client
{

/// Knows words such as "mv" or "rollout status", for which the name of a command would not be help enough.
std::string hintForPhrase(const std::string &phrase);

/// Looks at the first unknown option among the words that the parser has not expected.
std::string hintForOption(const std::vector<std::string> &unexpected, const std::vector<Option> &known);

} // namespace nesoi::client
