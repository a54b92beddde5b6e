// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <fstream>

#include <sched.h>
#include <unistd.h>

namespace nesoi
{

/// Lets a user who is not root mount a tmpfs, if the system allows user namespaces. The process must have one thread.
inline void enterMountNamespace()
{
    const uid_t user = geteuid();
    const gid_t group = getegid();
    if (user == 0 || unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0)
        return;
    std::ofstream("/proc/self/setgroups") << "deny";
    std::ofstream("/proc/self/uid_map") << user << ' ' << user << " 1";
    std::ofstream("/proc/self/gid_map") << group << ' ' << group << " 1";
}

} // namespace nesoi
