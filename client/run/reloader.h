// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "process/backgroundcommand.h"
#include "rules/reloadrule.h"
#include "run/applicationset.h"
#include "run/run.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi
{

/// Runs the command of --reload or --restart, tells the applications its result, and asks for it again after a failure.
class Reloader
{
public:
    /// ended: called after each command; its argument says that ApplicationSet::apply() is due at once.
    /// retry: called when it is time for another attempt.
    Reloader(EventLoop &loop, const RunOptions &options, ApplicationSet &applications,
             std::function<void(bool hasOtherFiles)> ended, std::function<void()> retry);

    /// The program may not accept a reload yet. So for a while, a failure says nothing about its files.
    void expectStart() { m_rule.expectStart(m_applications.owesReload(), Clock::now()); }
    void noteCheck(bool isHealthy);

    /// The files have changed. They must stay as they are until the command has ended.
    void prepare();
    /// Does nothing unless it follows prepare().
    void run();
    /// `nesoi run` is being stopped. isFinal: no other files can follow the next command.
    void noteStop(bool isFinal);
    /// The program has exited or is being stopped, so it needs no reload.
    void cancel();
    /// Handles SIGCHLD.
    void collectResult() { m_command.collectResult(); }

    /// Returns whether the command is prepared or running.
    [[nodiscard]] bool isBusy() const { return m_state == State::Prepared || m_state == State::Running; }
    /// Returns whether the program may lack the current files.
    [[nodiscard]] bool isOwed() const { return m_state != State::Idle; }

private:
    enum class State { Idle, Prepared, Running, Failed };

    void startCommand();
    void processResult(const std::optional<BackgroundCommand::Fault> &failure);
    [[nodiscard]] bool blame(const BackgroundCommand::Fault &failure);
    void scheduleRetry(bool isNeeded);
    void retry();

    const RunOptions &m_options;
    ApplicationSet &m_applications;
    std::function<void(bool)> m_ended;
    std::function<void()> m_retry;
    ReloadRule m_rule;
    BackgroundCommand m_command;
    Timer m_retryTimer;
    Timer m_startTimer; ///< Runs while the command waits for m_earlierCommand.
    CacheEntry m_runningCommand; ///< Has its processIdentity(), because it outlives a kill of this process.
    std::string m_earlierCommand; ///< What that had at the start
    Clock::time_point m_earlierCommandEnd;
    State m_state = State::Idle;
    bool m_isStopping = false;
    bool m_isFinal = false;
};

} // namespace nesoi
