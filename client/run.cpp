// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run.h"
#include "environment.h"
#include "filewriter.h"
#include "output.h"
#include "program.h"

#include <sys/signalfd.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <functional>
#include <list>
#include <random>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

constexpr std::chrono::seconds maxRestartTime = 30s; ///< After this time, a program that is restarted is killed.

Clock::duration seconds(double count)
{
    return std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(count));
}

/// Keeps a file equal to the configuration of an application.
class ConfigurationFile
{
public:
    /// changed: called when apply() has something to do.
    ConfigurationFile(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                      const Instance &instance, std::function<void()> changed)
        : m_path("/app/" + application.name)
        , m_file(application.file)
        , m_instance(instance)
        , m_changed(std::move(changed))
        , m_watch(loop, nodes, m_path, [this](const HttpResponse &response) { receive(response); })
    {
    }

    void start() { m_watch.start(); }

    /// Writes the newest configuration to the file. Returns whether it has changed, or what is wrong.
    Result<bool, Problem> apply();

    [[nodiscard]] bool isAvailable() const { return !m_newest.empty(); }
    [[nodiscard]] Json configuration() const { return parseJson(m_written).value_or(Json()); }
    [[nodiscard]] const std::string &path() const { return m_path; }
    [[nodiscard]] const std::string &version() const { return m_writtenVersion; }

private:
    void receive(const HttpResponse &response);
    void receiveDocument(const std::string &text);
    void useFile(const std::string &problem);

    std::string m_path;
    std::string m_file;
    Instance m_instance;
    std::function<void()> m_changed;
    ResourceWatch m_watch;
    std::string m_newest; ///< The newest configuration, as text; empty if there is none yet
    std::string m_newestVersion; ///< `updated_at` of its document; empty if it is from the file
    std::string m_written; ///< The configuration in the file
    std::string m_writtenVersion;
};

void ConfigurationFile::receive(const HttpResponse &response)
{
    if (response.status == 200)
        receiveDocument(response.body);
    else if (response.status != 404)
        useFile(problemOf(response));
    else if (isAvailable())
        log("The application " + m_path + " was deleted. The program keeps its configuration.");
    else
        log("The application " + m_path + " does not exist yet. The program starts when it is created.");
}

void ConfigurationFile::receiveDocument(const std::string &text)
{
    const std::optional<Json> document = parseJson(text);
    const Result<Json, Problem> configuration = document
        ? configurationFor(m_instance, *document)
        : Result<Json, Problem>(Problem{"The node has not responded with JSON."});
    if (!configuration) {
        log(m_path + " is ignored: " + configuration.error().text);
        return;
    }
    // After a change of nodes, an older version may come first. Versions are times, whose texts have their order.
    const std::string version = stringMember(*document, "updated_at");
    if (version < m_newestVersion)
        return;
    m_newest = toText(*configuration);
    m_newestVersion = version;
    m_changed();
}

/// Uses the configuration of the last time if no node has responded yet.
void ConfigurationFile::useFile(const std::string &problem)
{
    if (isAvailable()) {
        log("Changes of " + m_path + " are not noticed at the moment: " + problem);
        return;
    }
    const Result<std::string, Problem> text = readFile(m_file, HttpRequest().maxResponse);
    const std::optional<Json> configuration = text ? parseJson(*text) : std::nullopt;
    if (!configuration) {
        log("The program starts when the configuration " + m_path + " can be read: " + problem);
        return;
    }
    log("The program uses " + m_file + " as it is, because " + m_path + " cannot be read: " + problem);
    m_newest = m_written = toText(*configuration);
    m_changed();
}

Result<bool, Problem> ConfigurationFile::apply()
{
    const bool hasChanged = m_newest != m_written;
    if (hasChanged) {
        if (const std::optional<Problem> problem = replaceFile(m_file, m_newest))
            return *problem;
    }
    m_written = m_newest;
    m_writtenVersion = m_newestVersion;
    return hasChanged;
}

/// Supervises the program.
class Supervisor
{
public:
    Supervisor(Nodes nodes, RunOptions options);

    /// Returns the exit code when the program has ended.
    int exec();

private:
    enum class State {
        Waiting, ///< For the configuration
        Running,
        Stopping, ///< From the deletion of the host until the program has ended
    };

    void handleSignal(int signal, bool isFromTerminal);
    void terminate();
    void processEndedChildren();
    void processChange();
    void applyChange();
    void passOnChange();
    void startProgram();
    void stopProgram();
    void sendToProgram(int signal);
    void exitWith(int code);
    void removeHost(std::function<void()> done);
    [[nodiscard]] Result<bool, Problem> writeFiles();
    [[nodiscard]] Json versions() const;

    Nodes m_nodes;
    RunOptions m_options;
    EventLoop m_loop;
    std::list<ConfigurationFile> m_files;
    std::optional<Registration> m_registration;
    Timer m_splay;
    Timer m_signalRetry;
    Timer m_drain;
    Timer m_restartLimit;
    State m_state = State::Waiting;
    pid_t m_program = 0; ///< 0 while it does not run
    bool m_restarts = false; ///< Whether the program starts again when it has ended
    bool m_isTerminating = false; ///< SIGTERM has come.
    bool m_hasWarned = false; ///< That the program does not handle the signal
    std::optional<int> m_exitCode;
};

Supervisor::Supervisor(Nodes nodes, RunOptions options)
    : m_nodes(std::move(nodes))
    , m_options(std::move(options))
    , m_splay(m_loop, [this] { applyChange(); })
    , m_signalRetry(m_loop, [this] { passOnChange(); })
    , m_drain(m_loop, [this] { sendToProgram(SIGTERM); })
    , m_restartLimit(m_loop, [this] { sendToProgram(SIGKILL); })
{
    for (const RunOptions::Application &application : m_options.applications)
        m_files.emplace_back(m_loop, m_nodes, application, m_options.instance, [this] { processChange(); });
    if (m_options.host)
        m_registration.emplace(m_loop, m_nodes, *m_options.host);
}

int Supervisor::exec()
{
    // Signals that report an error of this process, or stop it in a terminal, keep their usual effect.
    sigset_t signals;
    sigfillset(&signals);
    for (const int signal :
         {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGPIPE, SIGSEGV, SIGSYS, SIGTRAP, SIGTSTP, SIGTTIN, SIGTTOU})
        sigdelset(&signals, signal);
    m_loop.handleSignals(signals, [this](const signalfd_siginfo &signal) {
        handleSignal(static_cast<int>(signal.ssi_signo), signal.ssi_code == SI_KERNEL);
    });

    for (ConfigurationFile &file : m_files)
        file.start();
    processChange();
    while (!m_exitCode)
        m_loop.processEvents();
    return *m_exitCode;
}

void Supervisor::handleSignal(int signal, bool isFromTerminal)
{
    if (signal == SIGCHLD)
        processEndedChildren();
    else if (signal == SIGTERM)
        terminate();
    else if (m_program != 0 && !isFromTerminal) // A terminal also sends its signals to the program.
        sendToProgram(signal);
    else if (m_program == 0 && (signal == SIGINT || signal == SIGHUP || signal == SIGQUIT))
        exitWith(128 + signal);
}

void Supervisor::terminate()
{
    const bool isRepeated = std::exchange(m_isTerminating, true);
    m_restarts = false;
    if (m_program == 0)
        exitWith(128 + SIGTERM);
    else if (m_state == State::Running)
        stopProgram();
    else if (isRepeated) // Waits no longer for clients.
        m_drain.start(0s);
}

/// As process 1 of a container, this process also gets the children of other processes that have ended.
void Supervisor::processEndedChildren()
{
    int status = 0;
    while (const pid_t child = waitpid(-1, &status, WNOHANG)) {
        if (child < 0)
            break;
        if (child != m_program)
            continue;
        m_program = 0;
        m_state = State::Stopping;
        m_drain.stop();
        m_restartLimit.stop();
        m_signalRetry.stop();
        const int code = exitCode(status);
        removeHost([this, code] {
            if (m_restarts)
                startProgram();
            else
                m_exitCode = code;
        });
    }
}

/// A file can be written.
void Supervisor::processChange()
{
    const bool isComplete = std::all_of(m_files.begin(), m_files.end(), std::mem_fn(&ConfigurationFile::isAvailable));
    if (m_state == State::Waiting && isComplete) {
        startProgram();
    } else if (m_state == State::Running && !m_splay.isActive()) {
        std::uniform_real_distribution<double> delay(0, m_options.splay);
        std::random_device device;
        m_splay.start(seconds(delay(device)));
    } // If the program is being restarted, startProgram() writes the files.
}

void Supervisor::applyChange()
{
    if (m_state != State::Running)
        return;
    const Result<bool, Problem> hasChanged = writeFiles();
    if (!hasChanged) {
        log(hasChanged.error().text);
        m_splay.start(10s);
    } else if (*hasChanged) {
        passOnChange();
    } else if (m_registration && !m_signalRetry.isActive()) {
        m_registration->setVersions(versions());
    }
}

void Supervisor::passOnChange()
{
    if (m_options.onChange == RunOptions::OnChange::Restart) {
        log("The configuration has changed. The program is restarted.");
        m_restarts = true;
        m_restartLimit.start(seconds(m_options.drain) + maxRestartTime);
        stopProgram();
        return;
    }
    if (m_options.onChange == RunOptions::OnChange::Signal) {
        // A program that is still starting would be ended by the signal.
        if (!handlesSignal(m_program, m_options.signal)) {
            if (!std::exchange(m_hasWarned, true))
                log("The configuration has changed, but the program has no handler for the signal yet.");
            m_signalRetry.start(1s);
            return;
        }
        sendToProgram(m_options.signal);
    }
    if (m_registration)
        m_registration->setVersions(versions());
}

void Supervisor::startProgram()
{
    if (const Result<bool, Problem> hasChanged = writeFiles(); !hasChanged) {
        log(hasChanged.error().text);
        exitWith(1);
        return;
    }
    ProgramStart start{.command = m_options.command, .variables = {}, .endsWithParent = true};
    if (!m_options.environmentPrefix.empty()) {
        for (const ConfigurationFile &file : m_files) {
            std::vector<std::string> variables
                = environmentVariables(m_options.environmentPrefix, file.configuration());
            std::move(variables.begin(), variables.end(), std::back_inserter(start.variables));
        }
    }
    const Result<pid_t, StartFailure> program = nesoi::startProgram(start);
    if (!program) {
        exitWith(program.error());
        return;
    }
    m_program = *program;
    m_state = State::Running;
    m_restarts = false;
    if (m_registration)
        m_registration->start(versions());
}

/// Deletes the host, waits until clients have noticed this, and ends the program.
void Supervisor::stopProgram()
{
    m_state = State::Stopping;
    removeHost([this] { m_drain.start(seconds(m_options.drain)); });
}

void Supervisor::sendToProgram(int signal)
{
    if (m_program != 0)
        kill(m_program, signal);
}

void Supervisor::exitWith(int code)
{
    removeHost([this, code] { m_exitCode = code; });
}

void Supervisor::removeHost(std::function<void()> done)
{
    if (m_registration)
        m_registration->remove(std::move(done));
    else
        done();
}

Result<bool, Problem> Supervisor::writeFiles()
{
    bool hasChanged = false;
    for (ConfigurationFile &file : m_files) {
        Result<bool, Problem> result = file.apply();
        if (!result)
            return result;
        hasChanged |= *result;
    }
    return hasChanged;
}

Json Supervisor::versions() const
{
    Json versions = Json::object();
    for (const ConfigurationFile &file : m_files) {
        if (!file.version().empty())
            versions[file.path()] = file.version();
    }
    return versions;
}

} // namespace

int run(Nodes nodes, RunOptions options)
{
    return Supervisor(std::move(nodes), std::move(options)).exec();
}

} // namespace nesoi
