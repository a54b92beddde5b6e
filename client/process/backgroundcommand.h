// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"
#include "process/keeper.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi::client
{

/// Runs a command that works for `nesoi run` itself, with a time limit.
class BackgroundCommand
{
public:
    struct Fault {
        std::string text; ///< The end of a sentence, such as "failed with exit code 1."
        std::optional<int> exitCode{};
    };
    using Done = std::function<void(std::optional<Fault> failure)>; ///< Gets nothing after a success.

    /// start() never calls the function itself.
    BackgroundCommand(EventLoop &loop, Done done);
    ~BackgroundCommand();
    BackgroundCommand(const BackgroundCommand &) = delete;
    BackgroundCommand &operator=(const BackgroundCommand &) = delete;

    /// Cancels the command in flight, and starts this one. temporaryFile: as for startCommandKeeper().
    void start(ProgramStart start, Clock::duration timeout, const std::string &temporaryFile = {});
    /// Kills the command and its descendants.
    void cancel();

    /// Handles SIGCHLD.
    void collectResult();
    [[nodiscard]] bool isRunning() const { return m_failureTimer.isActive(); }
    /// Returns 0 if no command is in flight.
    [[nodiscard]] pid_t process() const { return m_keeper.program; }

private:
    void finish(std::optional<Fault> failure);

    Done m_done;
    Keeper m_keeper;
    pid_t m_cancelled = 0; ///< The last keeper that was told to kill its command
    Timer m_failureTimer;
};

} // namespace nesoi::client
