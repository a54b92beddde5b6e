// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/reloader.h"

#include "base/output.h"
#include "process/processtable.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <tuple>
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

std::vector<std::string> deliveredPathsOf(const RunOptions &options)
{
    std::vector<std::string> paths;
    const auto add = [&paths](const RunOptions::Application &output) {
        std::error_code error;
        paths.push_back(std::filesystem::absolute(output.file, error));
    };
    std::ranges::for_each(options.applications, add);
    std::ranges::for_each(options.renderings, add, &RunOptions::Rendering::output);
    return paths;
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
    , m_startTimer(loop, [this] { startCommand(); })
    , m_runningCommand("command", deliveredPathsOf(options))
    , m_earlierCommand(m_runningCommand.read().value_or(""))
    , m_earlierCommandEnd(Clock::now() + toDuration(options.reloadTimeout))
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
    if (!m_earlierCommand.empty() && Clock::now() < m_earlierCommandEnd
        && processIdentity(std::atoi(m_earlierCommand.c_str())) == m_earlierCommand)
        return m_startTimer.start(100ms);
    std::vector<std::string> command = m_options.reloadCommand;
    if (m_isStopping && waitsForStop(command))
        command.insert(command.begin() + 1, "--job-mode=ignore-dependencies");
    m_command.start({.command = std::move(command), .variables = {}, .controlsService = true},
                    toDuration(m_options.reloadTimeout));
    std::ignore = m_runningCommand.write(processIdentity(m_command.process()));
}

void Reloader::noteStop(bool isFinal)
{
    m_isFinal = m_isFinal || isFinal;
    if (!std::exchange(m_isStopping, true) && m_state == State::Running && waitsForStop(m_options.reloadCommand))
        m_startTimer.start(2s);
}

void Reloader::cancel()
{
    if (isBusy())
        m_applications.setReloading(false);
    m_command.cancel();
    m_startTimer.stop();
    m_retryTimer.stop();
    m_state = State::Idle;
    m_isHealthy = false;
}

void Reloader::processResult(const std::optional<BackgroundCommand::Fault> &failure)
{
    m_startTimer.stop();
    m_runningCommand.remove();
    m_state = failure ? State::Failed : State::Idle;
    m_applications.setReloading(false);
    if (!failure) {
        log("The " + m_options.reloadOption() + " command has succeeded.");
        m_startEnd = {};
        if (std::exchange(m_awaitsRecovery, false))
            m_applications.retrySuspects();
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
    if (!m_isEarly && !std::exchange(m_awaitsRecovery, false))
        awaitRecovery();
    const bool mayHaveWaited = m_isStopping && !failure.exitCode; // A script may have called systemctl.
    if (!m_isFinal && !m_isEarly && !mayHaveWaited
        && m_applications.blameReload({HostCause::Reload, detail, {}, failure.exitCode}))
        return true;
    log(detail + (m_isEarly ? " The program may not have started yet." : "") + " The files stay, and nesoi tries again "
        + (m_isStopping                     ? "at its next start."
               : m_options.reloadInterrupts ? "at its next start, or earlier unless a health check passes."
                                            : "later."));
    return false;
}

/// If a version has brought the service down, no reload can succeed. So --fallback gives it time to start again.
void Reloader::awaitRecovery()
{
    const bool judgesByHealth = m_options.fallback > 0 && m_options.hasHealthCheck() && !m_options.hasProgram();
    if (!judgesByHealth || m_options.reloadInterrupts || !m_applications.hasReturned())
        return;
    m_awaitsRecovery = m_isEarly = true;
    m_isHealthy = false; // The next check that passes ends the wait.
    m_startEnd = Clock::now() + std::min<Clock::duration>(60s, toDuration(m_options.fallback));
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
    if (m_isHealthy && m_retries % 5 == 0) // The command may work again, and fail only because of the version.
        m_applications.forgetAcquittals();
    m_applications.releaseRenderings();
    m_retry();
}

} // namespace nesoi
