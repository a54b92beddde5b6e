// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "process/processtable.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>

namespace nesoi::client
{

namespace
{

std::filesystem::path procFolder(pid_t process)
{
    return "/proc/" + std::to_string(process);
}

/// Returns an empty string if the process has ended.
std::string readProcFile(const std::filesystem::path &path)
{
    std::ifstream file(path);
    std::string text;
    std::getline(file, text, '\0');
    return text;
}

/// Returns the IDs of the processes or threads in a folder of /proc.
std::vector<pid_t> listProcessIds(const std::filesystem::path &folder)
{
    std::vector<pid_t> ids;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        if (const pid_t id = std::atoi(entry->path().filename().c_str()); id > 0)
            ids.push_back(id);
    }
    return ids;
}

/// Returns whether a set in /proc/PID/status, such as "SigCgt", has a signal.
bool isInSignalSet(const std::string &status, const std::string &set, int signal)
{
    const std::size_t line = status.find('\n' + set + ':');
    if (line == std::string::npos)
        return false;
    return ((std::strtoull(&status[line + set.size() + 2], nullptr, 16) >> static_cast<unsigned>(signal - 1)) & 1U)
        != 0;
}

} // namespace

ProcessTable::ProcessTable()
{
    if (std::error_code error; std::filesystem::read_symlink("/proc/self", error) != std::to_string(getpid()))
        return;
    for (const pid_t process : listProcessIds("/proc")) {
        const std::string stat = readProcFile(procFolder(process) / "stat"); // "PID (NAME) S PARENT …"
        const std::size_t nameEnd = stat.rfind(')');
        if (nameEnd != std::string::npos && nameEnd + 4 < stat.size())
            m_children.emplace(std::atoi(&stat[nameEnd + 4]), process);
    }
}

std::vector<pid_t> ProcessTable::childrenOf(pid_t parent) const
{
    std::vector<pid_t> children;
    for (auto [child, end] = m_children.equal_range(parent); child != end; ++child)
        children.push_back(child->second);
    return children;
}

std::vector<pid_t> ProcessTable::withDescendants(std::vector<pid_t> processes) const
{
    for (std::size_t i = 0; i < processes.size(); ++i) {
        const std::vector<pid_t> children = childrenOf(processes[i]);
        processes.insert(processes.end(), children.begin(), children.end());
    }
    return processes;
}

std::string processIdentity(pid_t process)
{
    constexpr std::size_t startField = 19; // After the name, the state is field 0.
    const std::string stat = readProcFile(procFolder(process) / "stat");
    std::istringstream rest(stat.substr(stat.rfind(')') + 1));
    const std::vector<std::string> fields(std::istream_iterator<std::string>(rest), {});
    return fields.size() > startField && fields[0] != "Z" ? std::to_string(process) + ' ' + fields[startField] : "";
}

bool isShell(pid_t process)
{
    // For a script, the first argument is its interpreter. Unlike `exe`, it also names the applet of BusyBox.
    static constexpr std::array shells{"ash", "bash", "dash", "ksh", "mksh", "sh", "zsh"};
    const std::string name = std::filesystem::path(readProcFile(procFolder(process) / "cmdline")).filename();
    return std::find(shells.begin(), shells.end(), name) != shells.end();
}

bool handlesSignal(pid_t process, int signal)
{
    const bool isScript = isShell(process);
    const std::string status = readProcFile(procFolder(process) / "status");
    if (isInSignalSet(status, "SigCgt", signal)) {
        // For `trap … EXIT`, bash catches all deadly signals, also ones that no script uses, and then ends.
        return !isScript || !isInSignalSet(status, "SigCgt", SIGVTALRM);
    }
    if (isScript) // It blocks signals only while it starts a command.
        return false;
    // While a thread is in sigwait(), its signals are not shown as blocked.
    return isInSignalSet(status, "SigBlk", signal)
        || readProcFile(procFolder(process) / "wchan").contains("sigtimedwait");
}

} // namespace nesoi::client
