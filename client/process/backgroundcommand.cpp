// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "process/backgroundcommand.h"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <utility>

namespace nesoi::client
{

BackgroundCommand::BackgroundCommand(EventLoop &loop, Done done)
    : m_done(std::move(done))
    , m_failureTimer(
          loop, [this] { finish(Fault{m_keeper.process != 0 ? "did not finish in time." : "cannot be started."}); })
{
}

BackgroundCommand::~BackgroundCommand()
{
    cancel();
    if (m_cancelled != 0)
        waitpid(m_cancelled, nullptr, 0);
}

void BackgroundCommand::start(ProgramStart start, Clock::duration timeout, const std::string &temporaryFile)
{
    cancel();
    start.endsWithParent = !start.controlsService;
    const Result<Keeper, StartFailure> keeper = startCommandKeeper(start, temporaryFile);
    m_keeper = keeper ? *keeper : Keeper();
    m_failureTimer.start(keeper ? timeout : Clock::duration());
}

void BackgroundCommand::cancel()
{
    m_failureTimer.stop();
    const Keeper keeper = std::exchange(m_keeper, {});
    if (keeper.process != 0) {
        kill(keeper.process, SIGTERM);
        m_cancelled = keeper.process;
    }
    if (keeper.exitCodePipe >= 0)
        close(keeper.exitCodePipe);
}

void BackgroundCommand::collectResult()
{
    int code = 128 + SIGKILL; // It stays if the keeper was killed.
    if (m_keeper.process == 0 || read(m_keeper.exitCodePipe, &code, sizeof code) < 0)
        return;
    m_keeper.process = 0;
    // Compat(0.3.0): Client and console match "with exit code N." at the end.
    finish(code == 0 ? std::nullopt
                     : std::optional(Fault{"failed with exit code " + std::to_string(code) + '.', code}));
}

void BackgroundCommand::finish(std::optional<Fault> failure)
{
    cancel();
    m_done(std::move(failure));
}

} // namespace nesoi::client
