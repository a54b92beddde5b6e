// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"
#include "process/keeper.h"
#include "process/processtable.h"
#include "process/stopoptions.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace nesoi::client
{

/// A program and all processes that it starts.
///
/// Signals go to the topmost processes that can act on them. So a server gets them also below a start script, and it
/// still controls its workers itself.
class ProcessTree
{
public:
    /// programEnded: called with the exit code of the program. ended: called after that, when no process is left.
    /// describeStop: gets a sentence if a stop is slow or needs a kill, and an empty one if it has ended without a
    /// kill.
    ProcessTree(EventLoop &loop, StopOptions stop, std::function<void(int)> programEnded, std::function<void()> ended,
                std::function<void(std::string)> describeStop);

    /// Starts the program. The tree must be empty. An error is the exit code for it, after a message.
    std::optional<StartFailure> start(ProgramStart start);

    /// Handles SIGCHLD.
    void collectEndedChildren();

    [[nodiscard]] bool isEmpty() const { return m_keeper.exitCodePipe < 0; }
    /// Returns whether the program gets the signals that a terminal sends to this process.
    [[nodiscard]] bool sharesProcessGroup() const;
    /// Returns whether terminate() has reached this process. The keeper counts, because it passes signals on.
    [[nodiscard]] bool isBeingTerminated(pid_t process) const;

    void sendToProgram(int signal) const;
    void sendToAll(int signal) const;
    /// Sends a signal to the topmost processes that use it. Returns false if there is none.
    [[nodiscard]] bool sendToHandlers(int signal) const;
    /// Sends a signal to the program, and if that is a shell, to its commands.
    void sendThroughShells(int signal) const;

    /// Sends the stop signal to the program, and then to each process whose parent has ended. Kills those that are left
    /// after StopOptions::timeout, if that is set.
    void terminate();
    /// Without that timeout, kills the processes that are left after this delay and its default.
    void applyDefaultTimeout(Clock::duration delay = {});

private:
    [[nodiscard]] std::vector<pid_t> roots(const ProcessTable &table) const;
    void terminateProcess(const ProcessTable &table, pid_t process);
    void terminateNext();
    [[nodiscard]] Clock::duration trapTime() const;
    void killAfter(Clock::duration delay);
    void killAll();
    void reportKill() const;
    void endProgram(int code);
    void finish();

    StopOptions m_stop;
    std::function<void(int)> m_programEnded;
    std::function<void()> m_ended;
    std::function<void(std::string)> m_describeStop;
    Keeper m_keeper; ///< Its `process` is 0 after its end.
    bool m_isProgramRunning = false;
    std::vector<pid_t> m_otherProcesses; ///< Descendants of this process from before the start of the program
    std::set<pid_t> m_terminated;
    std::map<pid_t, Clock::time_point> m_shellCommands; ///< When the commands of terminated shells get the signal
    Timer m_terminationTimer;
    Timer m_slowStopTimer;
    Timer m_killTimer;
    int m_killRounds = 0;
};

} // namespace nesoi::client
