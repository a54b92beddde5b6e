// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "process/changesignal.h"
#include "process/processtree.h"
#include "run/host/masterelection.h"
#include "run/runner.h"

#include <functional>
#include <optional>

namespace nesoi::client
{

/// `nesoi run` with a program: starts, signals and stops it.
class Supervisor final : public Runner
{
public:
    Supervisor(Nodes nodes, RunOptions options);

    /// Returns the exit code when the program has ended.
    int exec();

private:
    void start() override;
    void announceChange() override;
    void abortStart() override;
    void giveUp(int exitCode) override { exitWith(exitCode); }

    void handleSignal(const signalfd_siginfo &info);
    void forwardSignal(const signalfd_siginfo &info);
    void suspend(bool hasProgramSignal);
    void terminate();
    void processEndOfProgram(int code);
    void noteExit(const RefusedVersion &failure);
    void processLoad();
    void restartOrExit();
    void restartProgram();
    void signalRole();
    void stopProgram();
    void exitWith(int code);
    void removeHost(std::function<void()> done);

    std::optional<MasterElection> m_election;
    ProcessTree m_tree;
    ChangeSignal m_changeSignal;
    ChangeSignal m_roleSignal;
    Timer m_drain;
    bool m_keepsHost = false; ///< The present restart lets the host expire.
    bool m_isTerminating = false; ///< SIGTERM has come.
    Clock::time_point m_exitExpectedUntil; ///< A program can outlive a signal such as SIGQUIT, and crash later.
    int m_programExitCode = 0;
};

} // namespace nesoi::client
