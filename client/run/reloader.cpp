// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/reloader.h"

#include "base/output.h"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

/// If the service is ordered after the unit of this process, systemd lets its jobs wait until that unit has stopped.
bool waitsForStop(const std::vector<std::string> &command)
{
    return std::filesystem::path(command.front()).filename() == "systemctl";
}

} // namespace

Reloader::Reloader(EventLoop &loop, const RunOptions &options, ApplicationSet &applications,
                   std::function<void(bool)> ended, std::function<void()> retry)
    : m_options(options)
    , m_applications(applications)
    , m_ended(std::move(ended))
    , m_retry(std::move(retry))
    , m_command(loop, [this](const std::optional<BackgroundCommand::Fault> &failure) { processResult(failure); })
    , m_retryTimer(loop, [this] { this->retry(); })
    , m_unblock(loop, [this] { startCommand(); })
{
}

void Reloader::expectStart()
{
    if (m_options.reloadInterrupts || m_isHealthy) // A restart needs no running service.
        return;
    if (m_options.hasHealthCheck())
        m_startEnd = Clock::now() + 60s;
    else if (m_applications.owesReload())
        m_startEnd = Clock::now() + 5s;
}

void Reloader::noteCheck(bool isHealthy)
{
    if (!m_options.hasHealthCheck() || std::exchange(m_isHealthy, isHealthy) || !isHealthy)
        return;
    m_startEnd = {};
    if (m_state == State::Failed && !m_options.reloadInterrupts) {
        m_applications.forgetAcquittals();
        m_retryTimer.start({});
    }
}

void Reloader::prepare()
{
    m_state = State::Prepared;
    m_retryTimer.stop();
    m_applications.setReloading(true);
}

void Reloader::run()
{
    if (m_state != State::Prepared)
        return;
    m_state = State::Running;
    m_isEarly = Clock::now() < m_startEnd;
    startCommand();
}

void Reloader::startCommand()
{
    std::vector<std::string> command = m_options.reloadCommand;
    if (m_isStopping && waitsForStop(command))
        command.insert(command.begin() + 1, "--job-mode=ignore-dependencies");
    m_command.start({.command = std::move(command), .variables = {}, .controlsService = true},
                    toDuration(m_options.reloadTimeout));
}

void Reloader::noteStop(bool isFinal)
{
    m_isFinal = m_isFinal || isFinal;
    if (!std::exchange(m_isStopping, true) && m_state == State::Running && waitsForStop(m_options.reloadCommand))
        m_unblock.start(2s);
}

void Reloader::cancel()
{
    if (isBusy())
        m_applications.setReloading(false);
    m_command.cancel();
    m_retryTimer.stop();
    m_state = State::Idle;
    m_isHealthy = false;
}

void Reloader::processResult(const std::optional<BackgroundCommand::Fault> &failure)
{
    m_unblock.stop();
    m_state = failure ? State::Failed : State::Idle;
    m_applications.setReloading(false);
    if (!failure) {
        log("The " + m_options.reloadOption() + " command has succeeded.");
        m_startEnd = {};
        m_applications.confirmLoad();
    }
    if (failure || m_applications.holdsRenderings())
        scheduleRetry();
    else
        m_retries = 0;
    m_ended(failure && blame(*failure));
}

bool Reloader::blame(const BackgroundCommand::Fault &failure)
{
    const std::string detail = "The " + m_options.reloadOption() + " command " + failure.text;
    const bool mayHaveWaited = m_isStopping && !failure.exitCode; // A script may have called systemctl.
    if (!m_isFinal && !m_isEarly && !mayHaveWaited
        && m_applications.blameReload({HostCause::Reload, detail, {}, failure.exitCode}))
        return true;
    log(detail + (m_isEarly ? " The program may not have started yet." : "") + " The files stay, and nesoi tries again "
        + (m_isStopping                     ? "at its next start."
               : m_options.reloadInterrupts ? "unless a health check passes."
                                            : "later."));
    return false;
}

void Reloader::scheduleRetry()
{
    const std::chrono::seconds pause = std::min(1s * (1 << std::min(m_retries, 5)), 30s);
    m_retryTimer.start(m_options.reloadInterrupts ? 10 * pause : pause);
}

void Reloader::retry()
{
    if (!isOwed() && !m_applications.holdsRenderings())
        return;
    ++m_retries;
    scheduleRetry();
    if (m_isStopping || (m_options.reloadInterrupts && m_isHealthy)) // No retry interrupts a service that works.
        return;
    m_applications.releaseRenderings();
    m_retry();
}

} // namespace nesoi
