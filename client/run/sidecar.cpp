// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/sidecar.h"

#include "base/output.h"
#include "process/jobcontrol.h"

#include <sys/signalfd.h>
#include <sys/wait.h>

#include <csignal>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

Sidecar::Sidecar(Nodes nodes, RunOptions options)
    : Runner(std::move(nodes), std::move(options))
    , m_readinessLimit(m_loop, [this] { stopWaiting(); })
    , m_earlyCheck(m_loop, [this] { checkHost(); })
    , m_drain(m_loop,
              [this] {
                  m_host = Host::Deleted;
                  advance();
              })
    , m_next(m_loop, [this] { advance(); })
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
    if (m_registration && m_host == Host::Checked) {
        if (m_hasRestoredFiles && !m_reloader.isOwed())
            m_registration->setVersions(m_applications.settledVersions());
        m_registration->leaveHost(m_loop);
        m_reporter->setUnlisted(true);
    }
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
    if (signal == SIGQUIT || !m_options.reloadInterrupts || !m_applications.triedCandidate())
        reportStop();
    m_reloader.noteStop(signal == SIGQUIT); // During a shutdown, each reload fails.
    m_readinessLimit.stop();
    if (signal == SIGQUIT) {
        m_isLeaving = true;
        m_restartRule.stop();
    } else if (std::exchange(m_isTerminating, true)) {
        m_restartRule.stop();
        m_exitCode = 0;
    }
    advance();
}

void Sidecar::reportStop()
{
    if (m_isHealthy == false && !m_reloader.isBusy())
        noteStop();
    else if (m_reporter) // A service that is being restarted has not failed.
        m_reporter->noteStop();
}

void Sidecar::start()
{
    const bool isWritten = writeFiles(true);
    if (!isWritten && !m_applications.hasFiles()) {
        m_restartRule.stop();
        m_exitCode = 1;
        return;
    }
    m_readinessLimit.stop();
    m_readiness.announce();
    if (!isWritten)
        return;
    m_restartRule.programStarted();
    m_hasPendingChange = false;
    m_reloader.expectStart();
    if (m_applications.owesReload()) {
        announceChange();
    } else {
        if (m_options.reloads())
            log("The files are unchanged, so the " + m_options.reloadOption() + " command does not run.");
        m_applications.confirmLoad();
        publishVersions();
    }
    if (m_host == Host::Unknown)
        checkHost();
}

/// The machine must boot even if no configuration comes.
void Sidecar::stopWaiting()
{
    const bool hasChanged = m_applications.dropLeftovers();
    m_readiness.announce();
    if (hasChanged && m_options.reloads())
        announceChange();
}

void Sidecar::announceChange()
{
    if (!m_options.reloads())
        return publishVersions();
    m_reloader.prepare();
    m_next.start({});
}

void Sidecar::afterCheck(bool isHealthy)
{
    if (!std::exchange(m_wasChecked, true) && isHealthy)
        m_applications.trustOriginals();
    m_mayHaveClients |= isHealthy;
    if (!std::exchange(m_isHealthy, isHealthy).has_value())
        m_next.start({});
}

/// Takes the next step of a reload, a restart or a stop.
void Sidecar::advance()
{
    // The first check tells whether the service has started, and whether it has clients.
    const bool awaitsCheck
        = m_registration && m_host == Host::Checked && !m_isHealthy.has_value() && m_reloader.isBusy();
    if (m_exitCode || m_host == Host::Draining || (awaitsCheck && !m_isLeaving))
        return;
    if (m_host != Host::Deleted && (m_isLeaving || (m_options.reloadInterrupts && m_reloader.isBusy())))
        return drainHost();
    m_reloader.run();
    if (m_reloader.isBusy())
        return;
    if (m_host == Host::Deleted && !m_isLeaving)
        checkHost();
    if (m_hasFinalFiles)
        m_exitCode = 0;
    else if (m_isTerminating || m_isLeaving)
        restoreFiles();
}

void Sidecar::checkHost()
{
    m_earlyCheck.stop();
    const bool isRestarted = std::exchange(m_host, Host::Checked) == Host::Deleted;
    const bool isCurrent = m_restartRule.isRunning() && !m_reloader.isOwed();
    registerHost(isCurrent ? m_applications.versions() : m_applications.settledVersions(), {},
                 isRestarted && isCurrent);
}

void Sidecar::drainHost()
{
    const bool mayHaveClients = std::exchange(m_mayHaveClients, false) || !m_isHealthy.has_value();
    m_host = Host::Draining;
    m_isHealthy.reset();
    m_earlyCheck.stop();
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
    m_restartRule.stop();
    m_reloader.noteStop(true);
    m_hasFinalFiles = true;
    m_hasRestoredFiles = m_applications.finish();
    if (m_hasRestoredFiles && m_options.reloads())
        m_reloader.prepare();
    advance();
}

} // namespace nesoi
