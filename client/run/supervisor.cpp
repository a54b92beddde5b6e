// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/supervisor.h"

#include "base/output.h"
#include "process/jobcontrol.h"

#include <sys/signalfd.h>
#include <unistd.h>

#include <csignal>
#include <functional>
#include <tuple>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

Supervisor::Supervisor(Nodes nodes, RunOptions options)
    : Runner(std::move(nodes), std::move(options))
    , m_tree(
          m_loop, m_options.stop, [this](int code) { processEndOfProgram(code); }, [this] { restartOrExit(); },
          [this](std::string remark) {
              if (m_registration)
                  m_registration->describeStop(std::move(remark));
          })
    , m_changeSignal(m_loop, m_tree, m_options.signal, "configuration", [this] { processLoad(); })
    , m_roleSignal(m_loop, m_tree, m_options.roleSignal, "role", [] {})
    , m_drain(m_loop, [this] { m_tree.terminate(); })
{
    if (m_registration && m_options.elects)
        m_election.emplace(m_loop, m_nodes, *m_registration, *m_options.host, m_options.roleFile, m_options.overwrite,
                           [this] { signalRole(); });
}

int Supervisor::exec()
{
    // Signals that report an error of this process, or stop it in the background, keep their usual effect.
    sigset_t signals;
    sigfillset(&signals);
    for (const int signal : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGPIPE, SIGSEGV, SIGSYS, SIGTRAP, SIGTTIN, SIGTTOU})
        sigdelset(&signals, signal);
    m_loop.handleSignals(signals, [this](const signalfd_siginfo &info) { handleSignal(info); });
    m_tree.collectEndedChildren(); // Those of a script that has become this process

    if (const std::optional<Error> problem = m_election ? m_election->writeRole() : std::nullopt) {
        log(problem->text);
        reportAbort();
        m_registration->finish();
        return 1;
    }
    processEvents();
    return finish();
}

void Supervisor::handleSignal(const signalfd_siginfo &info)
{
    const auto signal = static_cast<int>(info.ssi_signo);
    const auto sender = static_cast<pid_t>(info.ssi_pid);
    if (signal == SIGCHLD) {
        m_tree.collectEndedChildren();
        collectCommands();
        return;
    }
    // SIGXFSZ comes from this process. A script with `trap 'kill 0' EXIT` returns the signal that it has received.
    const bool isStopSignal = signal == SIGTERM || signal == m_options.stop.signal.number;
    if (sender == getpid() || (isStopSignal && m_tree.isBeingTerminated(sender)))
        return;
    const bool isHangUp
        = signal == SIGHUP && (m_controller.program() == Program::Waiting || info.ssi_code == SI_KERNEL);
    const bool asksToEnd = signal == SIGINT || signal == SIGQUIT || (isHangUp && !isSignalIgnored(SIGHUP));
    if (asksToEnd) {
        m_controller.askedToExit();
        m_exitExpectedUntil = Clock::now() + m_options.stop.timeoutOrDefault();
        m_changeSignal.forgetLast();
        m_roleSignal.forgetLast();
    }
    if (signal == SIGTERM)
        terminate();
    else if (signal == SIGTSTP)
        suspend(isFromTerminal(info) && m_tree.sharesProcessGroup());
    else if (!m_tree.isEmpty())
        forwardSignal(info);
    else if (asksToEnd)
        exitWith(128 + signal);
}

void Supervisor::forwardSignal(const signalfd_siginfo &info)
{
    if (isFromTerminal(info) && m_tree.sharesProcessGroup())
        return;
    const auto signal = static_cast<int>(info.ssi_signo);
    const bool isReload = (signal == SIGHUP || signal == SIGUSR1 || signal == SIGUSR2) && info.ssi_code != SI_KERNEL;
    if (isReload)
        m_applications.prepareReload();
    if (isReload && signal == SIGHUP && m_applications.isMixed())
        return log(
            "SIGHUP is not passed on, because a folder has files of two versions. Send it again after the repair.");
    if (signal == SIGINT || signal == SIGQUIT)
        m_tree.sendThroughShells(signal);
    else if (!isReload || !m_tree.sendToHandlers(signal))
        m_tree.sendToProgram(signal);
    if (isReload && signal == SIGHUP) { // The other two often only reopen logs.
        m_controller.confirmFiles();
        reconcileSoon();
    }
}

/// hasProgramSignal: the terminal has also sent SIGTSTP to the program.
void Supervisor::suspend(bool hasProgramSignal)
{
    if (isSignalIgnored(SIGTSTP))
        return;
    if (!hasProgramSignal) // Outside the job of a shell, SIGTSTP has no effect.
        m_tree.sendToAll(m_tree.sharesProcessGroup() ? SIGTSTP : SIGSTOP);
    suspendThisProcess();
    m_tree.sendToAll(SIGCONT);
}

void Supervisor::terminate()
{
    const bool isRepeated = std::exchange(m_isTerminating, true);
    if (!isRepeated)
        noteStop();
    reportStop();
    const Program before = m_controller.program();
    m_controller.stop(Clock::now());
    if (before == Program::Waiting)
        exitWith(128 + SIGTERM);
    else if (before == Program::Running || before == Program::AskedToExit)
        stopProgram();
    else if (isRepeated) // Waits no longer for clients.
        m_drain.start(0s);
    else if (m_keepsHost)
        removeHost([] {});
}

void Supervisor::processEndOfProgram(int code)
{
    if (m_controller.isRunning() && m_changeSignal.mayHaveCaused(code)) {
        log("The program exited on the --on-change signal, so it is restarted. Use --on-change restart for this "
            "program.");
        reportRestart();
        m_controller.restart(Clock::now());
    } else if (m_controller.isRunning() && m_roleSignal.mayHaveCaused(code)) {
        log("The program exited on the --on-role signal, so it is restarted. Handle the signal in the program, or omit "
            "--on-role.");
        reportState(InstanceState::Restarting, "The role has changed.");
        m_controller.restart(Clock::now());
    } else if (m_controller.program() == Program::AskedToExit) {
        noteStop();
    }
    // Compat(0.3.0): Client and console match "with exit code N." at the end.
    const std::string detail = "The program exited with exit code " + std::to_string(code) + '.';
    noteExit({HostCause::Exit, detail, {}, code});
    m_programExitCode = code;
    m_drain.stop();
    reconcile();
    removeHost([] {});
}

void Supervisor::noteExit(const RefusedVersion &failure)
{
    const bool wasAsked = m_controller.program() == Program::AskedToExit && Clock::now() < m_exitExpectedUntil;
    const bool isUnexpected = m_controller.isRunning() && !wasAsked;
    if (isUnexpected) // It may have got its last version only just now.
        publish(true);
    m_controller.exited(failure, Clock::now());
    const bool restarts = m_controller.program() == Program::Restarting;
    if (isUnexpected && restarts) {
        reportAction(true);
        reportState(InstanceState::Restarting,
                    failure.detail
                        + (m_controller.isFallingBack() ? " It falls back to the last good version."
                                                        : " It is started again."));
    } else if (isUnexpected && failure.exitCode == 0 && m_registration) {
        m_registration->stopUnasked(failure.detail);
    } else if (isUnexpected) {
        reportState(InstanceState::Crashed, failure.detail);
    } else if (!restarts) {
        reportStop();
    }
}

void Supervisor::abortStart()
{
    reportAbort();
    exitWith(m_programExitCode != 0 ? m_programExitCode : 1);
}

void Supervisor::restartOrExit()
{
    removeHost([this] {
        if (m_controller.program() == Program::Restarting)
            m_controller.readyToRestart();
        else
            m_exitCode = m_programExitCode;
        reconcile();
    });
}

void Supervisor::announceChange()
{
    if (m_options.onChange == RunOptions::OnChange::Restart) {
        restartProgram();
    } else if (m_options.onChange == RunOptions::OnChange::Signal) {
        m_applications.restoreEditedFiles();
        m_changeSignal.send();
    } else if (m_options.reloads()) {
        m_reloader.run();
    } else {
        processLoad();
    }
}

void Supervisor::processLoad()
{
    m_controller.loaded(Clock::now());
    reconcileSoon();
}

void Supervisor::restartProgram()
{
    log("The configuration has changed. The program is restarted.");
    reportRestart();
    const std::optional<Clock::duration> expiryAndDrain = letHostExpire();
    m_keepsHost = expiryAndDrain.has_value();
    const Clock::duration delay = expiryAndDrain.value_or(toDuration(m_options.drain));
    m_controller.restart(Clock::now());
    m_tree.applyDefaultTimeout(delay);
    removeHost([this, delay] { m_drain.start(delay); });
}

void Supervisor::signalRole()
{
    if (m_options.roleSignal == 0)
        return;
    m_applications.restoreEditedFiles();
    if (m_controller.isRunning())
        m_roleSignal.send();
    else // Without a handler, the signal would end the program before its stop signal.
        std::ignore = m_tree.sendToHandlers(m_options.roleSignal);
}

void Supervisor::start()
{
    m_keepsHost = false;
    m_applications.restoreEditedFiles();
    if (m_applications.isOutOfSpace())
        log("The program starts with its last good files. Free some space, and it gets the new ones.");
    m_controller.started(false, Clock::now());
    std::vector<std::string> variables = m_applications.variables();
    ProgramStart program{.command = m_options.command, .variables = variables, .defaultSignals = {SIGTERM}};
    if (m_options.onChange == RunOptions::OnChange::Signal)
        program.defaultSignals.push_back(m_options.signal);
    if (m_options.roleSignal != 0)
        program.defaultSignals.push_back(m_options.roleSignal);
    if (const std::optional<StartFailure> failure = m_tree.start(std::move(program))) {
        noteExit({HostCause::Exit, "The program cannot be started."});
        if (m_controller.program() == Program::Restarting)
            m_controller.readyToRestart();
        else
            exitWith(*failure);
        return;
    }
    m_changeSignal.forgetLast();
    m_roleSignal.forgetLast();
    registerHost(std::move(variables), true);
    if (m_election)
        m_election->start();
}

/// Deletes the host, waits until clients have noticed this, and ends the program.
void Supervisor::stopProgram()
{
    removeHost([this] { m_drain.start(toDuration(m_options.drain)); });
}

void Supervisor::exitWith(int code)
{
    m_controller.stop(Clock::now());
    removeHost([this, code] { m_exitCode = code; });
}

void Supervisor::removeHost(std::function<void()> done)
{
    m_changeSignal.cancel();
    m_roleSignal.cancel();
    if (m_election)
        m_election->stop();
    m_reloader.cancel();
    if (m_keepsHost && m_controller.program() == Program::Restarting)
        done();
    else
        deleteHost(std::move(done));
}

} // namespace nesoi::client
