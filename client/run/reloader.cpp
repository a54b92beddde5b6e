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
    , m_rule({.interrupts = options.reloadInterrupts,
              .hasChecks = options.hasHealthCheck(),
              .fallback = toDuration(options.hasProgram() ? 0 : options.fallback)})
    , m_command(loop, [this](const std::optional<BackgroundCommand::Fault> &failure) { processResult(failure); })
    , m_retryTimer(loop, [this] { this->retry(); })
    , m_startTimer(loop, [this] { startCommand(); })
    , m_runningCommand("command", deliveredPathsOf(options))
    , m_earlierCommand(options.reloads() ? m_runningCommand.read().value_or("") : "")
    , m_earlierCommandEnd(Clock::now() + toDuration(options.reloadTimeout))
{
}

void Reloader::noteCheck(bool isHealthy)
{
    m_rule.processCheck(isHealthy, Clock::now());
    if (!isBusy())
        m_retryTimer.setDue(m_rule.retryAt());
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
    m_rule.commandStarted(Clock::now());
    startCommand();
}

void Reloader::startCommand()
{
    if (!m_earlierCommand.empty() && Clock::now() < m_earlierCommandEnd
        && processIdentity(std::atoi(m_earlierCommand.c_str())) == m_earlierCommand)
        return m_startTimer.start(100ms);
    std::vector<std::string> command = m_options.reloadCommand;
    // If the service is ordered after the unit of this process, systemd lets its jobs wait until that has stopped.
    if (m_isStopping && std::filesystem::path(command.front()).filename() == "systemctl")
        command.insert(command.begin() + 1, "--job-mode=ignore-dependencies");
    m_command.start({.command = std::move(command), .variables = {}, .controlsService = true},
                    toDuration(m_options.reloadTimeout));
    std::ignore = m_runningCommand.write(processIdentity(m_command.process()));
}

void Reloader::noteStop(bool isFinal)
{
    m_isFinal = m_isFinal || isFinal;
    m_isStopping = true;
}

void Reloader::cancel()
{
    if (isBusy())
        m_applications.setReloading(false);
    m_command.cancel();
    m_startTimer.stop();
    m_state = State::Idle;
    m_rule.processCheck(false, Clock::now());
    scheduleRetry(m_applications.holdsRenderings());
}

void Reloader::processResult(const std::optional<BackgroundCommand::Fault> &failure)
{
    m_runningCommand.remove();
    m_state = failure ? State::Failed : State::Idle;
    m_applications.setReloading(false);
    if (!failure) {
        log("The " + m_options.reloadOption() + " command has succeeded.");
        if (m_rule.succeed())
            m_applications.retrySuspects();
        m_applications.confirmLoad();
    }
    scheduleRetry(failure || m_applications.holdsRenderings());
    m_ended(failure && blame(*failure));
}

bool Reloader::blame(const BackgroundCommand::Fault &failure)
{
    const std::string detail = "The " + m_options.reloadOption() + " command " + failure.text;
    const bool isExcused = m_rule.fail(m_applications.hasReturned(), Clock::now());
    const bool mayHaveWaited = m_isStopping && !failure.exitCode; // For the stop of this process
    if (!m_isFinal && !isExcused && !mayHaveWaited
        && m_applications.blameReload({HostCause::Reload, detail, {}, failure.exitCode}))
        return true;
    const char *usually = m_options.reloadInterrupts ? "later, but not while a health check passes." : "later.";
    log(detail + (isExcused ? " The program may not have started yet." : "") + " The files stay, and nesoi tries again "
        + (m_isStopping ? "at its next start." : usually));
    return false;
}

void Reloader::scheduleRetry(bool isNeeded)
{
    m_rule.scheduleRetry(isNeeded, Clock::now());
    m_retryTimer.setDue(m_rule.retryAt());
}

void Reloader::retry()
{
    const ReloadRule::Retry decision = m_rule.retry();
    scheduleRetry(isOwed() || m_applications.holdsRenderings());
    if (m_isStopping || decision == ReloadRule::Retry::Skip)
        return;
    if (decision == ReloadRule::Retry::Reexamine)
        m_applications.forgetAcquittals();
    m_applications.releaseRenderings();
    m_retry();
}

} // namespace nesoi
