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

namespace nesoi::client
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

Reloader::Reloader(EventLoop &loop, const RunOptions &options, Controller &controller, ApplicationSet &applications,
                   std::function<void()> ended)
    : m_options(options)
    , m_controller(controller)
    , m_applications(applications)
    , m_ended(std::move(ended))
    , m_command(loop, [this](const std::optional<BackgroundCommand::Fault> &fault) { processResult(fault); })
    , m_startTimer(loop, [this] { run(); })
    , m_runningCommand("command", deliveredPathsOf(options))
    , m_earlierCommand(options.reloads() ? m_runningCommand.read().value_or("") : "")
    , m_earlierCommandEnd(Clock::now() + toDuration(options.reloadTimeout))
{
}

void Reloader::run()
{
    if (!m_controller.isReloading() || m_command.isRunning() || m_startTimer.isActive())
        return;
    if (!m_earlierCommand.empty() && Clock::now() < m_earlierCommandEnd
        && processIdentity(std::atoi(m_earlierCommand.c_str())) == m_earlierCommand)
        return m_startTimer.start(100ms);
    m_applications.restoreEditedFiles();
    if (m_applications.isMixed())
        return m_startTimer.start(1s);
    std::vector<std::string> command = m_options.reloadCommand;
    // If the service is ordered after the unit of this process, systemd lets its jobs wait until that has stopped.
    if (m_isStopping && std::filesystem::path(command.front()).filename() == "systemctl")
        command.insert(command.begin() + 1, "--job-mode=ignore-dependencies");
    m_controller.reloadStarted(Clock::now());
    m_command.start({.command = std::move(command), .variables = {}, .controlsService = true},
                    toDuration(m_options.reloadTimeout));
    std::ignore = m_runningCommand.write(processIdentity(m_command.process()));
}

void Reloader::cancel()
{
    m_command.cancel();
    m_startTimer.stop();
}

void Reloader::processResult(const std::optional<BackgroundCommand::Fault> &fault)
{
    m_runningCommand.remove();
    if (fault) {
        processFailure(*fault);
    } else {
        log("The " + m_options.reloadOption() + " command has succeeded.");
        m_controller.reloadSucceeded(Clock::now());
        m_applications.confirmLoad();
    }
    m_ended();
}

void Reloader::processFailure(const BackgroundCommand::Fault &fault)
{
    using enum Controller::ReloadFailure;
    const std::string detail = "The " + m_options.reloadOption() + " command " + fault.text;
    const RefusedVersion failure{HostCause::Reload, detail, {}, fault.exitCode};
    const auto result = m_controller.reloadFailed(failure, !m_isStopping || fault.exitCode, Clock::now());
    if (result == OtherFiles)
        return;
    if (result == Unexplained && m_applications.blameRenderings(failure))
        return m_controller.hurry();
    const char *usually = m_options.reloadInterrupts ? "later, but not while a health check passes." : "later.";
    log(detail + (result == MayBeStarting ? " The program may not have started yet." : "")
        + " The files stay, and nesoi tries again " + (m_isStopping ? "at its next start." : usually));
}

} // namespace nesoi::client
