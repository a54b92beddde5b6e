// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <sys/types.h>

#include <string>
#include <vector>

namespace nesoi::client
{

/// The exit codes of shells for programs that cannot be started.
enum StartFailure { NotExecutable = 126, NotFound = 127 };

struct ProgramStart {
    std::vector<std::string> command; ///< The program, which is searched in PATH, and its arguments
    std::vector<std::string> variables; ///< Additional environment variables: "SHOP_CURRENCY=EUR"
    int input = -1; ///< File descriptor of its standard input; -1: that of this process
    int output = -1; ///< The same for its standard output
    bool discardsOutput = false; ///< Its standard output is /dev/null. Only for startCommandKeeper().
    bool controlsService = false; ///< See startCommandKeeper().
    bool endsWithParent = false; ///< The system kills the program if this process ends.
    /// Signals that the program does not inherit as ignored. Shells and Java could not handle them otherwise.
    std::vector<int> defaultSignals{};
};

/// Starts a program. An error is the exit code for it, after a message.
Result<pid_t, StartFailure> startProgram(const ProgramStart &start);

/// Returns the exit code for the status of waitpid(): that of the program, or 128 + the number of the signal.
int exitCode(int status);

/// Returns whether this process was started with this file descriptor. Programs get only these.
bool isInheritedDescriptor(int descriptor);

/// Occupies those of the descriptors 0 to 2 that are closed, so that messages cannot go to a connection or a file.
void reserveStandardDescriptors();

void closeDescriptorsExcept(int kept);

} // namespace nesoi::client
