// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "process/processtree.h"
#include "base/output.h"
#include "process/jobcontrol.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <sstream>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr auto scanInterval = 100ms;
constexpr Clock::duration maxTrapTime = 5s;
constexpr auto slowStopTime = 5s;
constexpr auto flushTime = 1s; ///< For processes that end by themselves after the program, such as `tee`
constexpr int maxKillRounds = 50;

} // namespace

ProcessTree::ProcessTree(EventLoop &loop, StopOptions stop, std::function<void(int)> programEnded,
                         std::function<void()> ended, std::function<void(std::string)> describeStop)
    : m_stop(stop)
    , m_programEnded(std::move(programEnded))
    , m_ended(std::move(ended))
    , m_describeStop(std::move(describeStop))
    , m_terminationTimer(loop, [this] { terminateNext(); })
    , m_slowStopTimer(loop, [this] { m_describeStop("The program is still stopping."); })
    , m_killTimer(loop, [this] { killAll(); })
{
    std::signal(SIGCHLD, SIG_DFL); // If it is ignored, Linux discards exit codes.
    prctl(PR_SET_CHILD_SUBREAPER, 1); // For the case that the keeper is killed
}

std::optional<StartFailure> ProcessTree::start(ProgramStart start)
{
    const ProcessTable table;
    m_otherProcesses = table.withDescendants(table.childrenOf(getpid()));
    start.endsWithParent = true;
    start.defaultSignals.push_back(m_stop.signal.number);
    const Result<Keeper, StartFailure> keeper = startKeeper(start);
    if (!keeper)
        return keeper.error();
    m_keeper = *keeper;
    m_isProgramRunning = true;
    m_terminated.clear();
    m_shellCommands.clear();
    m_killRounds = 0;
    return std::nullopt;
}

void ProcessTree::collectEndedChildren()
{
    // As process 1 of a container, this process also gets children that do not belong to the program.
    int status = 0;
    std::optional<int> keeperStatus;
    for (pid_t child = 0; (child = waitpid(-1, &status, WNOHANG)) > 0;) {
        if (child == m_keeper.process) {
            m_keeper.process = 0;
            keeperStatus = status;
        }
    }
    if (int code = 0; m_isProgramRunning && read(m_keeper.exitCodePipe, &code, sizeof code) == sizeof code)
        endProgram(code);
    if (keeperStatus == 0)
        finish();
    else if (keeperStatus)
        killAll();
}

void ProcessTree::endProgram(int code)
{
    m_isProgramRunning = false;
    m_terminationTimer.start(m_terminated.empty() ? flushTime : 0s);
    applyDefaultTimeout();
    m_programEnded(code);
}

void ProcessTree::finish()
{
    if (m_isProgramRunning)
        endProgram(128 + SIGKILL);
    m_terminationTimer.stop();
    m_slowStopTimer.stop();
    m_killTimer.stop();
    if (m_killRounds == 0)
        m_describeStop({});
    close(std::exchange(m_keeper, {}).exitCodePipe);
    reclaimTerminal();
    m_ended();
}

/// Returns the program and the processes that have lost their parent, as arguments for kill().
std::vector<pid_t> ProcessTree::roots(const ProcessTable &table) const
{
    if (isEmpty())
        return {};
    std::vector<pid_t> processes = table.childrenOf(m_keeper.process != 0 ? m_keeper.process : getpid());
    if (m_keeper.process == 0) {
        for (const pid_t other : m_otherProcesses)
            std::erase(processes, other);
    } else if (processes.empty()) { // /proc does not show them, but they may be in the keeper's process group.
        const bool hasLeftGroup = m_isProgramRunning && getpgid(m_keeper.program) != m_keeper.process;
        processes.push_back(hasLeftGroup ? m_keeper.program : -m_keeper.process);
    }
    return processes;
}

bool ProcessTree::sharesProcessGroup() const
{
    return m_isProgramRunning && getpgid(m_keeper.program) == getpgrp();
}

bool ProcessTree::isBeingTerminated(pid_t process) const
{
    return m_terminated.contains(process) || (!m_terminated.empty() && process != 0 && process == m_keeper.process);
}

void ProcessTree::sendToProgram(int signal) const
{
    if (m_isProgramRunning)
        kill(m_keeper.program, signal);
}

void ProcessTree::sendToAll(int signal) const
{
    const ProcessTable table;
    for (const pid_t process : table.withDescendants(roots(table)))
        kill(process, signal);
}

bool ProcessTree::sendToHandlers(int signal) const
{
    const ProcessTable table;
    if (table.isEmpty() || handlesSignal(m_keeper.program, signal)) {
        sendToProgram(signal);
        return true;
    }
    bool isSent = false;
    std::vector<pid_t> processes = roots(table);
    for (std::size_t i = 0; i < processes.size(); ++i) {
        if (!handlesSignal(processes[i], signal))
            std::ranges::copy(table.childrenOf(processes[i]), std::back_inserter(processes));
        else if (kill(processes[i], signal) == 0)
            isSent = true;
    }
    return isSent;
}

void ProcessTree::sendThroughShells(int signal) const
{
    const ProcessTable table;
    std::vector<pid_t> processes = m_isProgramRunning ? std::vector{m_keeper.program} : roots(table);
    for (std::size_t i = 0; i < processes.size(); ++i) {
        if (isShell(processes[i]))
            std::ranges::copy(table.childrenOf(processes[i]), std::back_inserter(processes));
        kill(processes[i], signal);
    }
}

void ProcessTree::terminate()
{
    if (isEmpty())
        return;
    if (m_terminated.empty() && m_killRounds == 0)
        m_slowStopTimer.start(slowStopTime);
    if (m_stop.timeout > 0)
        killAfter(m_stop.timeoutOrDefault());
    sendToAll(SIGCONT); // A stopped process handles no signal.
    const ProcessTable table;
    for (const pid_t process : m_isProgramRunning ? std::vector{m_keeper.program} : roots(table))
        terminateProcess(table, process);
    m_terminationTimer.start(scanInterval);
}

void ProcessTree::terminateProcess(const ProcessTable &table, pid_t process)
{
    if (isShell(process)) {
        for (const pid_t command : table.childrenOf(process))
            m_shellCommands.emplace(command, Clock::now() + trapTime());
    }
    m_terminated.insert(process);
    // Without a handler, a script or a helper could ignore another signal, or dump its core.
    const bool getsStopSignal = table.isEmpty() || handlesSignal(process, m_stop.signal.number);
    kill(process, getsStopSignal ? m_stop.signal.number : SIGTERM);
}

/// Returns how long a script has to stop its commands itself. Its trap cannot run during a foreground command.
Clock::duration ProcessTree::trapTime() const
{
    if (m_stop.signal.number == SIGINT) // Shells expect that their commands get it too, as from Ctrl+C.
        return {};
    return std::min<Clock::duration>(maxTrapTime, m_stop.timeoutOrDefault() / 2);
}

void ProcessTree::terminateNext()
{
    if (m_terminated.empty()) {
        log("The program has exited, so its remaining processes are being stopped. A server must stay in the "
            "foreground.");
        terminate();
        return;
    }
    const ProcessTable table;
    const std::vector<pid_t> orphans = roots(table);
    for (const pid_t process : table.withDescendants(orphans)) {
        const auto command = m_shellCommands.find(process);
        const bool isDue = (command != m_shellCommands.end() && command->second <= Clock::now())
            || (!m_isProgramRunning && std::ranges::find(orphans, process) != orphans.end());
        if (isDue && !m_terminated.contains(process))
            terminateProcess(table, process);
    }
    if (!m_isProgramRunning || !m_shellCommands.empty())
        m_terminationTimer.start(scanInterval);
}

void ProcessTree::applyDefaultTimeout(Clock::duration delay)
{
    if (m_stop.timeout <= 0)
        killAfter(delay + StopOptions::defaultTimeout);
}

/// A time that is already set stays.
void ProcessTree::killAfter(Clock::duration delay)
{
    if (!m_killTimer.isActive())
        m_killTimer.start(delay);
}

void ProcessTree::killAll()
{
    m_terminationTimer.stop();
    m_slowStopTimer.stop();
    if (m_killRounds++ == 0)
        reportKill();
    if (m_keeper.process == 0 && roots(ProcessTable()).empty()) {
        finish();
    } else if (m_killRounds > maxKillRounds) {
        log("Some processes of the program cannot be killed. They may belong to another user. Stop them yourself.");
        finish();
    } else {
        sendToAll(SIGKILL);
        m_killTimer.start(scanInterval);
    }
}

void ProcessTree::reportKill() const
{
    if (m_keeper.process == 0) {
        log("The process run-keeper was killed, so the program is being killed too. To stop the program, send SIGTERM "
            "to nesoi instead.");
        m_describeStop("The program was killed, because its process run-keeper was killed.");
        return;
    }
    std::ostringstream limit;
    limit << std::chrono::duration<double>(m_stop.timeoutOrDefault()).count() << " s after SIG" << m_stop.signal.name;
    log("Some processes of the program did not exit in time, and are being killed. They were still running "
        + limit.str() + ". Give them more time with --stop-timeout, or choose another signal with --stop-signal.");
    m_describeStop((m_isProgramRunning ? "The program was killed " : "Processes of the program were killed ")
                   + limit.str() + ": see --stop-timeout and --stop-signal.");
}

} // namespace nesoi::client
