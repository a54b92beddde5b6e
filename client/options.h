// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "arguments.h"

#include <optional>

namespace nesoi
{

/// Parses the commands and options of `nesoi`. Returns an exit code if there is nothing more to do, as after --help.
std::optional<int> parseCommandLine(int argc, char **argv, Arguments &arguments);

} // namespace nesoi
