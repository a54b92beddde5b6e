// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/exitcode.h"

#include <string>

namespace nesoi::client
{

/// An application or a template without which the program cannot start.
struct MissingInput {
    std::string text; ///< Sentences that name it, and say why it is missing
    ExitCode exitCode = Failure;
};

} // namespace nesoi::client
