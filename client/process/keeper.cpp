// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "process/keeper.h"
#include "base/output.h"
#include "process/jobcontrol.h"
#include "process/processtable.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <functional>
#include <optional>
#include <tuple>

namespace nesoi::client
{

namespace
{

void reportNumber(int pipe, int number)
{
    std::ignore = write(pipe, &number, sizeof number);
}

std::vector<pid_t> ownDescendants()
{
    const ProcessTable table;
    return table.withDescendants(table.childrenOf(getpid()));
}

/// Repeats until no child is left, because processes can fork in the meantime. Gives up on those that do not end.
void killOwnDescendants()
{
    for (int round = 0; round < 200; ++round) {
        for (const pid_t process : ownDescendants())
            kill(process, SIGKILL);
        pid_t child = 1;
        while (child > 0)
            child = waitpid(-1, nullptr, WNOHANG);
        if (child < 0)
            return;
        usleep(10'000);
    }
}

/// Collects children that have ended. Sets `program` to 0 if it is one of them. Returns false if no child is left.
bool collectChildren(pid_t supervisor, pid_t &program, int pipe)
{
    int status = 0;
    while (const pid_t child = waitpid(-1, &status, WNOHANG | WUNTRACED)) {
        if (child < 0)
            return false;
        if (child == program && !WIFSTOPPED(status)) {
            program = 0;
            reportNumber(pipe, exitCode(status));
            kill(supervisor, SIGCHLD);
        } else if (child == program && WSTOPSIG(status) == SIGTSTP) {
            kill(supervisor, SIGTSTP); // The program may have suspended only itself. The shell watches the supervisor.
        }
    }
    return true;
}

/// Passes on a signal that the program has sent to its parent. Others, as from `pkill -f`, reach the supervisor anyway.
void passToSupervisor(pid_t supervisor, const siginfo_t &signal)
{
    const std::vector<pid_t> descendants = ownDescendants();
    if (std::find(descendants.begin(), descendants.end(), signal.si_pid) != descendants.end())
        kill(supervisor, signal.si_signo);
}

/// Returns the blocked signals, which are all.
sigset_t becomeKeeper()
{
    sigset_t all;
    sigfillset(&all);
    sigprocmask(SIG_SETMASK, &all, nullptr);
    prctl(PR_SET_NAME, "run-keeper"); // Without "nesoi", so that it survives `pkill -9 nesoi`.
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    prctl(PR_SET_PDEATHSIG, SIGCHLD);
    return all;
}

void runKeeper(const ProgramStart &start, pid_t supervisor, int pipe)
{
    const sigset_t all = becomeKeeper();
    // In its own session, the keeper survives signals for the supervisor's group, and has no effect on job control.
    // In a terminal, the program stays in the shell's job. Elsewhere it leaves, too, so that no signal comes twice.
    const bool isInTerminal = hasControllingTerminal();
    if (!isInTerminal)
        setsid();
    const Result<pid_t, StartFailure> started = startProgram(start);
    if (isInTerminal)
        setsid();
    closeDescriptorsExcept(pipe);
    reportNumber(pipe, started ? *started : -started.error());
    if (!started)
        return;

    pid_t program = *started;
    while (getppid() == supervisor) {
        if (!collectChildren(supervisor, program, pipe))
            return;
        siginfo_t signal{};
        if (sigwaitinfo(&all, &signal) > 0 && signal.si_signo != SIGCHLD)
            passToSupervisor(supervisor, signal);
    }
    if (program != 0)
        kill(program, SIGKILL);
    killOwnDescendants();
    kill(-getpid(), SIGKILL); // The keeper's process group can also be found without /proc.
}

/// Returns the exit code of the command. Returns nothing if the supervisor ends or sends SIGTERM.
std::optional<int> awaitCommand(pid_t command, pid_t supervisor, const sigset_t &signals)
{
    siginfo_t signal{};
    while (getppid() == supervisor && (signal.si_signo != SIGTERM || signal.si_pid != supervisor)) {
        int status = 0;
        const pid_t child = waitpid(-1, &status, WNOHANG);
        if (child == command)
            return exitCode(status);
        if (child <= 0)
            sigwaitinfo(&signals, &signal);
    }
    return std::nullopt;
}

void runCommandKeeper(ProgramStart start, const std::string &temporaryFile, pid_t supervisor, int pipe)
{
    const sigset_t all = becomeKeeper();
    setsid();
    dup2(start.discardsOutput ? open("/dev/null", O_WRONLY | O_CLOEXEC) : STDERR_FILENO, STDOUT_FILENO);
    start.input = open("/dev/null", O_RDONLY | O_CLOEXEC);
    const Result<pid_t, StartFailure> started = startProgram(start);
    closeDescriptorsExcept(pipe);
    reportNumber(pipe, started ? *started : -started.error());
    if (!started)
        return;
    const std::optional<int> code = awaitCommand(*started, supervisor, all);
    if (start.controlsService && (code || getppid() != supervisor))
        return reportNumber(pipe, code.value_or(0));
    if (!code)
        kill(*started, SIGKILL);
    if (!start.controlsService)
        killOwnDescendants();
    std::error_code error;
    std::filesystem::remove_all(temporaryFile, error);
    reportNumber(pipe, code.value_or(128 + SIGKILL));
    kill(-getpid(), SIGKILL); // This also works without /proc.
}

Result<Keeper, StartFailure> forkKeeper(const ProgramStart &start, const std::function<void(pid_t, int)> &run)
{
    std::array<int, 2> pipe{-1, -1};
    const pid_t supervisor = getpid();
    const pid_t keeper = pipe2(pipe.data(), O_CLOEXEC) == 0 ? fork() : -1;
    if (keeper == 0) {
        run(supervisor, pipe[1]);
        _exit(0);
    }
    if (keeper < 0)
        log(start.command.front() + " cannot be started: " + std::strerror(errno) + '.');
    close(pipe[1]);
    int program = 0; // Or the negative StartFailure
    if (read(pipe[0], &program, sizeof program) == sizeof program && program > 0) {
        fcntl(pipe[0], F_SETFL, O_NONBLOCK);
        return Keeper{keeper, program, pipe[0]};
    }
    close(pipe[0]);
    if (keeper > 0)
        waitpid(keeper, nullptr, 0);
    return program == -NotFound ? NotFound : NotExecutable;
}

} // namespace

Result<Keeper, StartFailure> startKeeper(const ProgramStart &start)
{
    return forkKeeper(start, [&](pid_t supervisor, int pipe) { runKeeper(start, supervisor, pipe); });
}

Result<Keeper, StartFailure> startCommandKeeper(const ProgramStart &start, const std::string &temporaryFile)
{
    return forkKeeper(start,
                      [&](pid_t supervisor, int pipe) { runCommandKeeper(start, temporaryFile, supervisor, pipe); });
}

} // namespace nesoi::client
