// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "process/program.h"

namespace nesoi::client
{

/// The process between `nesoi run` and its program.
///
/// It adopts the descendants that lose their parent, so that none can leave the tree. It ends after the last of them.
/// If `nesoi run` is killed, it kills them all.
struct Keeper {
    pid_t process = 0;
    pid_t program = 0;
    /// A pipe that does not block. When the program has ended, the keeper writes its exit code as an int, and sends
    /// SIGCHLD. The caller closes it.
    int exitCodePipe = -1;
};

/// Starts a keeper, which starts the program. An error is the exit code for it, after a message.
Result<Keeper, StartFailure> startKeeper(const ProgramStart &start);

/// Starts a keeper for a command that works for `nesoi run` itself. The command has its own session and no input, and
/// prints to the standard error output.
///
/// If the command or `nesoi run` ends, or on SIGTERM, this keeper kills all descendants and removes the temporary file.
/// It writes the exit code after that.
///
/// With ProgramStart::controlsService, the descendants may be the service. So only SIGTERM kills any, and only those in
/// the command's process group.
Result<Keeper, StartFailure> startCommandKeeper(const ProgramStart &start, const std::string &temporaryFile);

} // namespace nesoi::client
