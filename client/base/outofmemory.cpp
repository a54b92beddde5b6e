// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/outofmemory.h"
#include "base/regularfile.h"

#include <unistd.h>

#include <cstdio>
#include <new>

namespace nesoi::client
{

void exitIfOutOfMemory(ExitCode exitCode)
{
    static ExitCode code = Failure;
    code = exitCode;
    std::set_new_handler([] {
        std::fflush(stdout);
        writeToDescriptor(
            STDERR_FILENO,
            "nesoi: Out of memory. Check the size of the input, or raise the memory limit of this command.\n");
        _exit(code);
    });
}

} // namespace nesoi::client
