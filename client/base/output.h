// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/exitcode.h"
#include "common/api/warnings/apiwarning.h"
#include "common/text/names.h"
#include "common/text/printable.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi::client
{

/// Prints JSON or a file byte for byte. A terminal gets UTF-8, in which control characters and those that could
/// reorder a line are escaped as in JSON.
void printBody(std::string_view bytes);

/// Prints lines without their control characters, at once.
void printLines(const std::vector<std::string> &lines);

/// Prints a message on the standard error output.
void log(std::string_view message);

/// Logs why a command fails, and returns this exit code.
[[nodiscard]] int logError(std::string_view message, ExitCode exitCode = Failure);

void logWarning(const std::string &text); ///< Prints nothing for an empty text.
/// restored: the timestamp of the version that an undo brings back. The advice to return to it is left out.
void logWarnings(const ApiWarnings &warnings, std::string_view restored = {});

/// Asks a question on the standard error output, and returns whether the user types "yes" on this terminal.
bool confirm(int terminal, const std::string &question);

/// Prints rows with aligned columns. The first row is the heading.
void printTable(const std::vector<std::vector<std::string>> &rows);

/// Sends the standard output to the standard error output for as long as it exists.
class OutputAsLog
{
public:
    OutputAsLog();
    ~OutputAsLog();
    OutputAsLog(const OutputAsLog &) = delete;
    OutputAsLog &operator=(const OutputAsLog &) = delete;

private:
    int m_output;
};

} // namespace nesoi::client
