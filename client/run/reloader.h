// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "process/backgroundcommand.h"
#include "run/applicationset.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi::client
{

/// Runs the command of --reload or --restart, and tells the controller its result.
class Reloader
{
public:
    /// ended: called after each command.
    Reloader(EventLoop &loop, const RunOptions &options, Controller &controller, ApplicationSet &applications,
             std::function<void()> ended);

    /// Does nothing unless a command is due.
    void run();
    /// `nesoi run` is being stopped.
    void noteStop() { m_isStopping = true; }
    /// The program has exited or is being stopped, so it needs no reload.
    void cancel();
    /// Handles SIGCHLD.
    void collectResult() { m_command.collectResult(); }

private:
    void processResult(const std::optional<BackgroundCommand::Fault> &fault);
    void processFailure(const BackgroundCommand::Fault &fault);

    const RunOptions &m_options;
    Controller &m_controller;
    ApplicationSet &m_applications;
    std::function<void()> m_ended;
    BackgroundCommand m_command;
    Timer m_startTimer; ///< Runs while the command waits for m_earlierCommand.
    CacheEntry m_runningCommand; ///< Has its processIdentity(), because it outlives a kill of this process.
    std::string m_earlierCommand; ///< What that had at the start
    Clock::time_point m_earlierCommandEnd;
    bool m_isStopping = false;
};

} // namespace nesoi::client
