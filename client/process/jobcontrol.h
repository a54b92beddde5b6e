// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <sys/signalfd.h>

namespace nesoi::client
{

/// Returns whether this process has a controlling terminal.
bool hasControllingTerminal();

/// Returns whether a terminal has sent this signal to the whole process group.
bool isFromTerminal(const signalfd_siginfo &signal);

/// Moves this process to the foreground if the process group that is there has ended.
void reclaimTerminal();

/// Stops this process as Ctrl+Z does, and returns when it continues. Returns at once if no shell could continue it.
/// SIGTSTP and SIGCONT must be blocked.
void suspendThisProcess();

/// Returns whether this process was started with the signal ignored, as by `nohup`.
bool isSignalIgnored(int signal);

} // namespace nesoi::client
