// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "process/tokencommand.h"

#include "base/output.h"
#include "common/api/signin/loginflow.h"
#include "process/keeper.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <ctime>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::seconds tokenCommandTimeout{30};
constexpr std::chrono::seconds tokenCommandPause{1};

bool awaitReadable(int descriptor, Clock::time_point end)
{
    pollfd wanted{descriptor, POLLIN, 0};
    while (Clock::now() < end) {
        if (poll(&wanted, 1, 100) > 0)
            return true;
    }
    return false;
}

/// Returns the output once the command has exited. An error is the end of a sentence.
Result<std::string, Error> awaitTokenOutput(int output, const Keeper &keeper)
{
    const Clock::time_point end = Clock::now() + tokenCommandTimeout;
    std::string text;
    std::array<char, 4096> buffer{};
    while (awaitReadable(output, end)) {
        const ssize_t size = read(output, buffer.data(), buffer.size());
        if (size <= 0)
            break;
        if (text.append(buffer.data(), static_cast<std::size_t>(size)).size() > maxTokenBytes + 2) // With a line end
            return Error{"prints more than 16 KiB. It must print only the token."};
    }
    int code = 128 + SIGKILL; // It stays if the keeper was killed.
    if (!awaitReadable(keeper.exitCodePipe, end) || read(keeper.exitCodePipe, &code, sizeof code) < 0)
        return Error{"did not finish in 30 seconds."};
    if (code != 0)
        return Error{"failed with exit code " + std::to_string(code) + '.'};
    return text;
}

Result<std::string, Error> runTokenScript(const std::string &script)
{
    Result<std::string, Error> text = Error{"cannot be started."};
    std::array<int, 2> pipe{};
    if (pipe2(pipe.data(), O_CLOEXEC) != 0)
        return text;
    // If SIGCHLD was inherited as ignored, there would be no exit code. Setting it always would discard a pending one.
    using Action = struct sigaction;
    if (Action action{}; sigaction(SIGCHLD, nullptr, &action) == 0 && action.sa_handler == SIG_IGN)
        std::signal(SIGCHLD, SIG_DFL);
    const ProgramStart start{.command = {"/bin/sh", "-c", script},
                             .variables = {std::string(TokenCommand::markerVariable) + "=1"},
                             .output = pipe[1],
                             .endsWithParent = true};
    const Result<Keeper, StartFailure> keeper = startCommandKeeper(start, {});
    close(pipe[1]);
    if (keeper) {
        text = awaitTokenOutput(pipe[0], *keeper);
        kill(keeper->process, SIGTERM);
        waitpid(keeper->process, nullptr, 0);
        close(keeper->exitCodePipe);
    }
    close(pipe[0]);
    return text;
}

} // namespace

std::optional<Error> TokenCommand::run()
{
    const Clock::time_point start = Clock::now();
    Result<std::string, Error> text = runTokenScript(m_script);
    // A command that hangs must not block the caller all the time.
    m_nextRun = Clock::now() + tokenCommandPause + 3 * (Clock::now() - start);
    if (!text)
        return Error{"The --token-command " + text.error().text};
    text->erase(text->find_last_not_of(" \t\r\n") + 1);
    if (text->empty() || !std::ranges::all_of(*text, [](char c) { return c > ' ' && c <= '~'; }))
        return Error{"The --token-command must print only the token, on one line."};
    m_token = *text;
    m_renewAt = renewalTimeOf(m_token, std::time(nullptr));
    m_nextRun = Clock::now() + tokenCommandPause;
    return std::nullopt;
}

std::string TokenCommand::currentToken(bool isRefused)
{
    const bool isDue = isRefused || (m_renewAt && std::time(nullptr) >= *m_renewAt);
    if (const std::optional<Error> problem = isDue && Clock::now() >= m_nextRun ? run() : std::nullopt)
        log("Warning: " + problem->text + " The previous token stays in use.");
    return m_token;
}

} // namespace nesoi::client
