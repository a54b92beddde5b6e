// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <string>

namespace nesoi::client
{

/// Reads a line, with its line end, from the terminal of the standard input, and does not show it. It refuses a paste
/// of several lines, and keeps the rest of it from the shell. A signal takes effect once the terminal is restored.
Result<std::string, Error> readHiddenLine(const std::string &prompt);

} // namespace nesoi::client
