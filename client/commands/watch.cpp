// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "net/offline.h"
#include "net/orderedwatch.h"
#include "net/sparenodes.h"
#include "process/program.h"

#include <sys/mman.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <tuple>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns a text that is equal for two responses if only the `updated_at` that Nesoi sets differs.
std::string comparableText(const std::string &path, const std::string &body)
{
    const bool isCollection = matchesPath(path, {"/app", "/srv/*", "/tokens", "/policies"});
    const bool isResource = matchesPath(path, {"/app/*", "/srv/*/*", "/tokens/*", "/policies/*"})
        && !matchesPath(path, {"/srv/*/web-hooks"});
    if (!isCollection && !isResource)
        return body;
    const auto removeTime = [](ConfigValue &resource) { resource.remove("updated_at"); };
    ConfigValue json = parseResponse(body);
    if (isCollection)
        std::ranges::for_each(json.children, removeTime);
    else
        removeTime(json);
    return printCompact(json);
}

/// Returns the entry that has the position of the last run. A command must not step back whichever nodes are named,
/// because it has left its results behind.
CacheEntry positionEntry(const Nodes &nodes, const std::string &path, const std::vector<std::string> &command)
{
    std::error_code error;
    std::string place = std::filesystem::current_path(error);
    for (const std::string &word : command)
        place += '\0' + word;
    std::vector<std::string> keys = command.empty() ? nodes.cacheKeys() : std::vector{place};
    keys.push_back(path);
    return {"watch", std::move(keys)};
}

/// `nesoi watch`. At most one command runs at a time, and it is repeated until it succeeds with the newest text.
class WatchCommand
{
public:
    WatchCommand(Nodes nodes, std::string path, std::vector<std::string> command)
        : m_nodes(std::move(nodes))
        , m_path(std::move(path))
        , m_command(std::move(command))
    {
    }

    int run();

private:
    void receive(const HttpResponse &response);
    void receiveSignal(int signal);
    void startCommand();
    void retryLater(const std::string &cause);

    static constexpr std::chrono::seconds firstDelay{1};
    static constexpr std::chrono::seconds maxDelay{30};

    EventLoop m_loop;
    Nodes m_nodes;
    std::string m_path;
    std::vector<std::string> m_command;
    CacheEntry m_position = positionEntry(m_nodes, m_path, m_command);
    OrderedWatch m_watch{m_loop, m_nodes, m_path, [this](const HttpResponse &response) { receive(response); }};
    SpareNodes m_spareNodes{m_loop, m_nodes};
    Timer m_retry{m_loop, [this] { m_isPending = true; }};
    std::chrono::seconds m_delay = firstDelay;
    std::string m_text;
    std::optional<std::string> m_comparable; ///< comparableText() of m_text; nothing while there is no resource
    std::optional<int> m_exitCode;
    pid_t m_process = 0; ///< The command; 0 if it does not run
    bool m_isPending = false; ///< The command must run with m_text.
    bool m_isFirstResponse = true;
};

int WatchCommand::run()
{
    std::signal(SIGCHLD, SIG_DFL); // If it was inherited as ignored, there would be no exit codes.
    // The system drops signals that process 1 does not handle.
    m_loop.handleSignals(getpid() == 1 ? signalSet({SIGCHLD, SIGTERM, SIGINT, SIGHUP, SIGQUIT}) : signalSet({SIGCHLD}),
                         [this](const signalfd_siginfo &info) { receiveSignal(static_cast<int>(info.ssi_signo)); });
    m_nodes.isCommand = false;
    m_watch.setMaxResponse(maxBodyBytes);
    m_watch.start(m_position.read().value_or(""));
    while (!m_exitCode || m_process != 0) {
        if (m_process == 0 && std::exchange(m_isPending, false))
            startCommand();
        m_loop.processEvents();
    }
    return *m_exitCode;
}

void WatchCommand::receive(const HttpResponse &response)
{
    const bool isFirst = std::exchange(m_isFirstResponse, false);
    const bool exists = response.status == 200;
    if (!exists && response.status != 404) {
        log(problemOf(response));
        if (isFirst && response.status >= 400)
            m_exitCode = Failure;
        return;
    }
    if (!exists)
        log(m_path + " does not exist.");
    logWarnings(response.warnings);
    const auto comparable = exists ? std::optional(comparableText(m_path, response.body)) : std::nullopt;
    if (comparable == std::exchange(m_comparable, comparable))
        return;
    std::ignore = m_position.write(m_watch.position()); // Without a cache, only this process knows it.
    m_text = exists ? response.body : std::string();
    m_delay = firstDelay;
    if (!m_command.empty())
        m_isPending = true;
    else if (printBody(m_text); std::ferror(stdout) != 0)
        m_exitCode = Failure;
}

void WatchCommand::receiveSignal(int signal)
{
    if (signal != SIGCHLD) {
        if (m_process != 0)
            kill(m_process, m_exitCode ? SIGKILL : signal);
        m_exitCode = 128 + signal;
        return;
    }
    int status = 0;
    for (pid_t ended = 0; (ended = waitpid(-1, &status, WNOHANG)) > 0;) { // Process 1 also gets orphans.
        if (ended != m_process)
            continue;
        m_process = 0;
        if (status != 0 && !m_exitCode)
            retryLater(m_command.front() + " has failed with exit code " + std::to_string(exitCode(status)) + '.');
    }
}

void WatchCommand::startCommand()
{
    m_retry.stop();
    ProgramStart start;
    start.command = m_command;
    start.variables = {m_comparable ? "WATCH_EVENT=changed" : "WATCH_EVENT=deleted"};
    start.input = memfd_create("nesoi", MFD_CLOEXEC);
    if (pwrite(start.input, m_text.data(), m_text.size(), 0) != static_cast<ssize_t>(m_text.size()))
        retryLater("There is not enough memory for the input of " + m_command.front() + '.');
    else if (const Result<pid_t, StartFailure> process = startProgram(start))
        m_process = *process;
    else
        retryLater("The command has not run.");
    close(start.input);
}

void WatchCommand::retryLater(const std::string &cause)
{
    log(m_isPending ? cause : cause + " The next attempt is in " + std::to_string(m_delay.count()) + " s.");
    m_retry.start(std::exchange(m_delay, std::min(2 * m_delay, maxDelay)));
}

} // namespace

Command makeWatchCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>();
    Command command;
    command.name = "watch";
    command.synonyms = {"events", "follow", "tail"};
    command.summary = "Prints a resource or passes it to a command, now and after each change";
    command.options = {pathArgument(*path, "Such as /srv/shop?alive=true", readablePatterns())};
    command.program = "[-- COMMAND [ARGUMENT]...]";
    command.examples = {
        {"Print each version of a file", "nesoi watch /app/shop/config"},
        {"Pass the live hosts to a script", "nesoi watch \"/srv/shop?alive=true\" -- ./update-proxy"},
    };
    command.run = [path, &common] { return WatchCommand(common.nodes, *path, common.program).run(); };
    return command;
}

} // namespace nesoi::client
