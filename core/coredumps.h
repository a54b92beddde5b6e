// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

namespace nesoi
{

/// Keeps the keys, tokens and secrets of this process out of core dumps. Only the main thread may call it.
///
/// PR_SET_DUMPABLE would be shorter, but it also closes /proc/PID to the user's other processes. A program in a
/// container could no longer log to /proc/1/fd/1, and desktop portals would refuse the console.
class CoreDumps
{
public:
    /// Forbids dumps, unless NESOI_CORE_DUMPS is 1. Call it once, before the process reads a secret.
    static void forbid()
    {
        if (const char *value = std::getenv("NESOI_CORE_DUMPS"); value != nullptr && std::string_view(value) == "1")
            return;
        rlimit limit{};
        getrlimit(RLIMIT_CORE, &limit);
        std::string filter;
        std::ifstream(filterFile) >> filter;
        inherited() = Settings{limit, "0x" + filter};
        // If core_pattern is a pipe, Linux ignores every limit except 1. The filter is for a socket, which ignores that
        // one too, and for a hard limit of 0. It leaves all memory out of the dump.
        limit.rlim_cur = std::min<rlim_t>(1, limit.rlim_max);
        apply({limit, "0"});
    }

    /// Restores the settings with which this process was started. It is safe between fork() and exec().
    static void restore()
    {
        if (const std::optional<Settings> &settings = inherited())
            apply(*settings);
    }

private:
    struct Settings {
        rlimit limit;
        std::string filter;
    };

    static constexpr const char *filterFile = "/proc/self/coredump_filter";

    static std::optional<Settings> &inherited()
    {
        static std::optional<Settings> settings;
        return settings;
    }

    static void apply(const Settings &settings)
    {
        setrlimit(RLIMIT_CORE, &settings.limit);
        if (const int file = ::open(filterFile, O_WRONLY | O_CLOEXEC); file >= 0) {
            [[maybe_unused]] const ssize_t written = write(file, settings.filter.data(), settings.filter.size());
            close(file);
        }
    }
};

} // namespace nesoi
