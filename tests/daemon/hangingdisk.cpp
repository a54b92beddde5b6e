// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// A disk that hangs on demand and is fast otherwise, for a process that is started with this library in LD_PRELOAD.
// While the folder in HANGING_DISK exists, each call that flushes a file blocks. If that takes long, it creates a file
// "waiting" in the folder. Nothing is really flushed. If HANGING_PROCESS is set, only processes of this name block.
// While the file in SLOW_DISK exists, each such call takes 1.2 seconds.

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <string>

namespace
{

constexpr int pollMicroseconds = 20'000;
constexpr int slowMicroseconds = 1'200'000;

int flush()
{
    static const char *const folder = std::getenv("HANGING_DISK");
    static const char *const process = std::getenv("HANGING_PROCESS");
    if (process && std::string(process) != program_invocation_name)
        return 0;
    static const char *const slow = std::getenv("SLOW_DISK");
    if (slow && access(slow, F_OK) == 0)
        usleep(slowMicroseconds);
    while (folder && access(folder, F_OK) == 0) {
        usleep(pollMicroseconds);
        const int waiting = creat((std::string(folder) + "/waiting").c_str(), 0600);
        if (waiting >= 0)
            close(waiting);
    }
    return 0;
}

} // namespace

extern "C" int fsync(int /*descriptor*/)
{
    return flush();
}

extern "C" int fdatasync(int /*descriptor*/)
{
    return flush();
}
