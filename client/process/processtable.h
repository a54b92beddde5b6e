// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <sys/types.h>

#include <map>
#include <string>
#include <vector>

namespace nesoi::client
{

/// The parents of all processes at one moment. It is empty if /proc is missing or belongs to another PID namespace.
class ProcessTable
{
public:
    ProcessTable();

    [[nodiscard]] bool isEmpty() const { return m_children.empty(); }
    [[nodiscard]] std::vector<pid_t> childrenOf(pid_t parent) const;
    /// Returns these processes and their descendants, parents first.
    [[nodiscard]] std::vector<pid_t> withDescendants(std::vector<pid_t> processes) const;

private:
    std::multimap<pid_t, pid_t> m_children; ///< By parent
};

/// Returns the ID of a process and the time of its start, or an empty text if it has ended.
std::string processIdentity(pid_t process);

/// Returns whether a process is a shell. Shells do not pass signals on to their commands.
bool isShell(pid_t process);

/// Returns whether a process has a handler for a signal, or seems to wait for it with sigwait() or signalfd(). Linux
/// does not show the latter for certain.
bool handlesSignal(pid_t process, int signal);

} // namespace nesoi::client
