// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/commandline.h"

#include <string>
#include <vector>

namespace nesoi::client
{

/// Returns help in the style of GNU programs, from which help2man makes a manual page. CLI11's own formatter has
/// another layout in each of its releases.
///
/// general: the options of all commands. name: that of a command; empty for the program. isExpanded: for --help-all.
std::string formatHelp(const CommandLine &line, const std::vector<Option> &general, const std::string &name,
                       bool isExpanded);

} // namespace nesoi::client
