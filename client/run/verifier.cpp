// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/verifier.h"
#include "base/output.h"
#include "run/verifycommand.h"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <utility>

namespace nesoi
{

Verifier::Verifier(EventLoop &loop, const RunOptions::Application &application, double timeout, Done done)
    : m_command(application.verifyCommand)
    , m_timeout(timeout)
    , m_done(std::move(done))
    , m_failureTimer(loop, [this] { finish(m_failure); })
{
    if (!application.file.empty())
        m_file.emplace(application.file);
}

Verifier::~Verifier()
{
    const pid_t keeper = m_keeper.process;
    cancel();
    if (keeper != 0)
        waitpid(keeper, nullptr, 0);
}

void Verifier::start(std::string_view bytes, std::vector<std::string> variables)
{
    cancel();
    if (const std::optional<Error> problem = m_file ? m_file->create(bytes) : std::nullopt) {
        log(problem->text);
        failAfter({}, {"write", "The file for --verify cannot be written."});
        return;
    }
    const std::string path = m_file ? m_file->path() : std::string();
    const ProgramStart start{.command = m_file ? commandWithPath(m_command, path) : m_command,
                             .variables = std::move(variables),
                             .endsWithParent = true};
    const Result<Keeper, StartFailure> keeper = startCommandKeeper(start, path);
    if (!keeper) {
        failAfter({}, {"verify", "The --verify command cannot be started."});
        return;
    }
    m_keeper = *keeper;
    failAfter(std::chrono::duration_cast<Clock::duration>(m_timeout),
              {"verify", "The --verify command did not finish in time."});
}

void Verifier::cancel()
{
    m_failureTimer.stop();
    const Keeper keeper = std::exchange(m_keeper, {});
    if (keeper.process != 0)
        kill(keeper.process, SIGTERM);
    if (keeper.exitCodePipe >= 0)
        close(keeper.exitCodePipe);
    if (m_file)
        m_file->remove();
}

void Verifier::collectResult()
{
    int code = 128 + SIGKILL; // It stays if the keeper was killed.
    if (m_keeper.process == 0 || read(m_keeper.exitCodePipe, &code, sizeof code) < 0)
        return;
    m_keeper.process = 0;
    if (code == 0)
        finish(std::nullopt);
    else
        finish(
            // Compat(0.2.0): Released and present programs match "with exit code N." at the end.
            RefusedVersion{"verify", "The --verify command failed with exit code " + std::to_string(code) + '.'});
}

void Verifier::failAfter(Clock::duration delay, RefusedVersion refusal)
{
    m_failure = std::move(refusal);
    m_failureTimer.start(delay);
}

void Verifier::finish(std::optional<RefusedVersion> refusal)
{
    cancel();
    m_done(std::move(refusal));
}

} // namespace nesoi
