// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Starts the command of `nesoi` that the user has named. commands/common/table.cpp lists the commands.

#include "commands/common/commandline.h"
#include "coredumps.h"

#include <curl/curl.h>

#include <algorithm>
#include <csignal>
#include <optional>

int main(int argc, char **argv)
{
    nesoi::CoreDumps::forbid();
    nesoi::client::CommandLine line;
    if (const std::optional<int> exitCode = line.parse({argv + std::min(argc, 1), argv + argc}))
        return *exitCode;
    std::signal(SIGPIPE, SIG_IGN); // A node that closes a connection must not end this process.
    curl_global_init(CURL_GLOBAL_DEFAULT);
    return line.run();
}
