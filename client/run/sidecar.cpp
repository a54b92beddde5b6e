// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/sidecar.h"

#include "base/output.h"
#include "process/jobcontrol.h"

#include <sys/signalfd.h>
#include <sys/wait.h>

#include <csignal>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

Sidecar::Sidecar(Nodes nodes, RunOptions options)
    : Runner(std::move(nodes), std::move(options))
    , m_readinessLimit(m_loop, [this] { stopWaiting(); })
    , m_earlyCheck(m_loop, [this] { checkHost(); })
    , m_drain(m_loop, [this] {
        m_host = Host::Deleted;
        advance();
    })
{
}

int Sidecar::exec()
{
    std::signal(SIGCHLD, SIG_DFL);
    m_loop.handleSignals(signalSet({SIGCHLD, SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGXFSZ}),
                         [this](const signalfd_siginfo &info) { handleSignal(static_cast<int>(info.ssi_signo)); });
    m_readinessLimit.start(25s); // nesoi@.service allows 30 s.
    if (m_applications.hasFiles()) // The host must not expire because a node or a verification is slow.
        m_earlyCheck.start(500ms);

    processEvents();
    m_earlyCheck.stop();
    if (m_registration && m_host > Host::Unknown && m_host < Host::Draining) {
        if (m_stop == Stop::RolledBack && m_controller.isLoaded())
            m_registration->setVersions(m_applications.versions(), false);
        m_registration->leaveHost(m_loop);
        m_reporter->setUnlisted(true);
    }
    // After the last heartbeat, so that it counts if no other nesoi continues before the host expires.
    reportState(InstanceState::Stopped, "nesoi was told to stop. The service may still be running.");
    return finish();
}

void Sidecar::handleSignal(int signal)
{
    if (signal == SIGCHLD) {
        while (waitpid(-1, nullptr, WNOHANG) > 0) { }
        collectCommands();
        return;
    }
    if (signal == SIGXFSZ || (signal == SIGHUP && isSignalIgnored(SIGHUP)))
        return;
    // Taking a candidate back with a restart makes the service unavailable. So the rollout must not go on without it.
    const bool isFailing = m_host == Host::Down || m_host == Host::Failing;
    if (signal == SIGQUIT || !m_options.reloadInterrupts || !m_controller.isTrying())
        noteStop(isFailing && !m_controller.isReloading()); // A service that is being restarted has not failed.
    m_reloader.noteStop();
    m_readinessLimit.stop();
    m_stop = std::max(m_stop, Stop::Asked);
    if (signal == SIGQUIT || m_isTerminating) // During a shutdown, each reload fails.
        m_controller.stop(Clock::now());
    if (signal == SIGQUIT)
        reportStop();
    if (signal == SIGQUIT && m_registration && m_registration->isLeftToExpire()) { // It must still be deleted.
        m_drain.stop();
        m_host = Host::Failing;
    }
    if (signal == SIGQUIT)
        m_isLeaving = true;
    else if (m_isTerminating)
        m_exitCode = 0;
    else
        m_isTerminating = true;
    advance();
}

void Sidecar::start()
{
    m_readinessLimit.stop();
    m_readiness.announce();
    m_controller.started(m_applications.owesReload(), Clock::now());
    if (m_options.reloads() && m_controller.isLoaded())
        log("The files are unchanged, so the " + m_options.reloadOption() + " command does not run.");
    if (m_host == Host::Unknown)
        checkHost();
}

void Sidecar::abortStart()
{
    m_readinessLimit.stop();
    if (m_applications.hasFiles())
        return m_readiness.announce();
    m_controller.stop(Clock::now());
    reportAbort();
    m_exitCode = 1;
}

void Sidecar::giveUp(int exitCode)
{
    m_readinessLimit.stop();
    m_controller.stop(Clock::now());
    m_exitCode = exitCode;
}

/// The machine must boot even if no configuration comes.
void Sidecar::stopWaiting()
{
    const bool hasChanged = m_applications.dropLeftovers();
    m_readiness.announce();
    if (hasChanged && m_options.reloads())
        m_controller.announce();
    reconcile();
}

void Sidecar::announceChange()
{
    if (!m_options.reloads()) // Otherwise advance() runs the command.
        m_controller.loaded(Clock::now());
}

void Sidecar::afterCheck(bool isHealthy)
{
    const Host failing = m_host <= Host::Down ? Host::Down : Host::Failing;
    m_host = isHealthy ? Host::Passing : failing;
}

void Sidecar::advance()
{
    // The first check tells whether the service has started, and whether it has clients.
    const bool awaitsCheck = m_registration && m_host == Host::Unchecked && m_controller.isReloading();
    if (m_exitCode || m_host == Host::Draining || (awaitsCheck && !m_isLeaving))
        return;
    if (m_host != Host::Deleted && (m_isLeaving || (m_options.reloadInterrupts && m_controller.isReloading())))
        return drainHost();
    m_reloader.run();
    if (m_controller.isReloading())
        return;
    if (m_host == Host::Deleted && !m_isLeaving)
        checkHost();
    if (m_stop > Stop::Asked)
        m_exitCode = 0;
    else if (m_stop == Stop::Asked)
        restoreFiles();
}

void Sidecar::checkHost()
{
    m_earlyCheck.stop();
    const bool isRestarted = m_host == Host::Deleted;
    m_host = Host::Unchecked;
    registerHost({}, isRestarted && m_controller.isRunning() && m_controller.isLoaded());
}

void Sidecar::drainHost()
{
    const bool mayHaveClients = m_host != Host::Down;
    m_host = Host::Draining;
    if (!m_isLeaving)
        reportRestart();
    m_earlyCheck.stop();
    if (const std::optional<Clock::duration> delay = m_isLeaving ? std::nullopt : letHostExpire())
        return m_drain.start(*delay);
    if (m_registration && mayHaveClients)
        log("The host " + m_options.host->path() + " leaves discovery, because the service is about to "
            + (m_isLeaving ? "stop." : "restart."));
    if (m_registration)
        m_registration->adoptHost();
    deleteHost([this, mayHaveClients] { m_drain.start(toDuration(mayHaveClients ? m_options.drain : 0)); });
}

/// No process would watch a candidate after this one, so the service gets its good files back.
void Sidecar::restoreFiles()
{
    m_controller.stop(Clock::now());
    m_stop = m_applications.finish() ? Stop::RolledBack : Stop::Finished;
    if (m_stop == Stop::RolledBack && m_options.reloads())
        m_controller.announce();
    advance();
}

} // namespace nesoi::client
