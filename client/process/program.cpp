// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "process/program.h"
#include "base/output.h"
#include "coredumps.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <set>
#include <system_error>

namespace nesoi::client
{

namespace
{

std::set<int> openFileDescriptors()
{
    std::set<int> descriptors;
    std::error_code error;
    for (const auto &entry : std::filesystem::directory_iterator("/proc/self/fd", error))
        descriptors.insert(std::atoi(entry.path().filename().c_str()));
    for (int descriptor = 0; error && descriptor < 1024; ++descriptor) // Without /proc
        descriptors.insert(descriptor);
    std::erase_if(descriptors, [](int descriptor) { return fcntl(descriptor, F_GETFD) < 0; }); // That of the iterator
    return descriptors;
}

/// Those that a shell has opened for the program, such as /dev/fd/63 for <(command).
const std::set<int> inheritedDescriptors = openFileDescriptors();

/// Keeps connections of this process from programs that it starts. libcurl does not do this.
void closeOwnDescriptorsOnExec()
{
    for (const int descriptor : openFileDescriptors()) {
        if (!inheritedDescriptors.contains(descriptor))
            fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    }
}

/// Returns the environment of this process with additional variables, which replace those with the same name.
std::vector<std::string> mergedEnvironment(const std::vector<std::string> &additional)
{
    std::vector<std::string> variables = additional;
    for (char **variable = environ; *variable != nullptr; ++variable) {
        const std::string_view text = *variable;
        const std::string_view name = text.substr(0, text.find('=') + 1);
        const bool isReplaced = std::any_of(additional.begin(), additional.end(),
                                            [&](const std::string &other) { return other.starts_with(name); });
        if (!isReplaced)
            variables.emplace_back(text);
    }
    return variables;
}

/// Returns what execvpe() needs. The texts must exist as long as the result.
std::vector<char *> pointers(std::vector<std::string> &texts)
{
    std::vector<char *> result(texts.size() + 1); // The last one stays null.
    std::transform(texts.begin(), texts.end(), result.begin(), [](std::string &text) { return text.data(); });
    return result;
}

/// The variable with which systemd passes sockets to this process. A program uses them only if it has its own ID.
const std::string ownListenVariable = "LISTEN_PID=" + std::to_string(getpid());

/// Becomes the program, or returns errno. Runs between fork() and exec(), so it must not allocate memory.
int execute(const ProgramStart &start, char *const *arguments, char **environment, pid_t parent)
{
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    std::signal(SIGPIPE, SIG_DFL);
    for (const int signal : start.defaultSignals)
        std::signal(signal, SIG_DFL);
    if (start.endsWithParent) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (getppid() != parent) // It has ended before prctl().
            _exit(1);
    }
    if (start.input >= 0)
        dup2(start.input, STDIN_FILENO);
    if (start.output >= 0)
        dup2(start.output, STDOUT_FILENO);
    static std::array<char, 32> listenVariable{"LISTEN_PID="};
    std::to_chars(std::strchr(listenVariable.data(), '\0'), &listenVariable.back(), getpid());
    for (char **variable = environment; *variable != nullptr; ++variable) {
        if (*variable == ownListenVariable)
            *variable = listenVariable.data();
    }
    CoreDumps::restore();
    execvpe(arguments[0], arguments, environment);
    return errno;
}

} // namespace

Result<pid_t, StartFailure> startProgram(const ProgramStart &start)
{
    std::vector<std::string> words = start.command;
    std::vector<std::string> variables = mergedEnvironment(start.variables);
    const std::vector<char *> arguments = pointers(words);
    std::vector<char *> environment = pointers(variables);

    closeOwnDescriptorsOnExec();

    // The new process reports an error through this pipe. If the program starts, the system closes the pipe.
    std::array<int, 2> report{-1, -1};
    int error = pipe2(report.data(), O_CLOEXEC) == 0 ? 0 : errno;
    const pid_t parent = getpid();
    const pid_t child = error == 0 ? fork() : -1;
    if (child == 0) {
        error = execute(start, arguments.data(), environment.data(), parent);
        const ssize_t written = write(report[1], &error, sizeof error);
        _exit(written == sizeof error ? 0 : 1);
    }
    if (child < 0 && error == 0)
        error = errno;
    close(report[1]);
    if (child > 0 && read(report[0], &error, sizeof error) == sizeof error)
        waitpid(child, nullptr, 0);
    close(report[0]);
    if (error == 0)
        return child;
    log(start.command.front() + " cannot be started: " + std::strerror(error) + '.');
    return error == ENOENT ? NotFound : NotExecutable;
}

int exitCode(int status)
{
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

bool isInheritedDescriptor(int descriptor)
{
    return inheritedDescriptors.contains(descriptor);
}

void reserveStandardDescriptors()
{
    for (int descriptor = 0; descriptor <= STDERR_FILENO; ++descriptor) {
        if (fcntl(descriptor, F_GETFD) < 0)
            open("/", O_PATH | O_CLOEXEC); // It gets the lowest free number, and can be neither read nor written.
    }
}

void closeDescriptorsExcept(int kept)
{
    for (const int descriptor : openFileDescriptors()) {
        if (descriptor != kept)
            close(descriptor);
    }
}

} // namespace nesoi::client
