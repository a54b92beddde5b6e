// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "backup/backupprocess.h"

#include <QByteArray>
#include <QByteArrayView>

#include <spawn.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <thread>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace nesoi
{

namespace
{

constexpr char backupProcessName[] = "nesoid-backup";
constexpr qsizetype maxReportBytes = 32'768;

/// Starts the child with the arguments PARENT JOB. Returns an error number or 0.
int spawnBackupProcess(const BackupJob &job, int output, pid_t &child)
{
    QByteArray name(backupProcessName);
    QByteArray parent = QByteArray::number(getpid());
    QByteArray text = job.print();
    const std::array<char *, 4> arguments{name.data(), parent.data(), text.data(), nullptr};
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
    posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
    // This path still leads to the running version after a package has replaced the program.
    const int error = posix_spawn(&child, "/proc/self/exe", &actions, nullptr, arguments.data(), environ);
    posix_spawn_file_actions_destroy(&actions);
    return error;
}

} // namespace

BackupProcess::BackupProcess(const BackupJob &job)
    : m_output(memfd_create(backupProcessName, MFD_CLOEXEC))
{
    std::signal(SIGCHLD, SIG_DFL); // If it is ignored, the id of a child that has ended is free for other processes.
    if (const int error = m_output < 0 ? errno : spawnBackupProcess(job, m_output, m_child))
        m_report = {.error = u"Cannot start /proc/self/exe for it: %1."_s.arg(qt_error_string(error))};
}

BackupProcess::~BackupProcess()
{
    abort();
    if (m_output >= 0)
        close(m_output);
}

std::optional<BackupReport> BackupProcess::waitForReport(std::chrono::milliseconds limit)
{
    const auto end = std::chrono::steady_clock::now() + limit;
    while (!m_report) {
        if (int status = 0; waitpid(m_child, &status, WNOHANG) != 0)
            m_report = readReport(status);
        else if (std::chrono::steady_clock::now() >= end)
            break;
        else
            std::this_thread::sleep_for(2ms);
    }
    return m_report;
}

BackupReport BackupProcess::readReport(int status) const
{
    QByteArray text(maxReportBytes, '\0');
    text.resize(std::max<qsizetype>(pread(m_output, text.data(), maxReportBytes, 0), 0));
    if (const auto report = BackupReport::parse(text))
        return *report;
    if (!WIFSIGNALED(status))
        return {.error = u"Its process exited with code %1."_s.arg(WEXITSTATUS(status))};
    if (WTERMSIG(status) == SIGALRM)
        return {.error = u"A disk has not responded for minutes. Check the disk of --backup-dir."_s};
    return {.error = u"Its process was killed by signal %1."_s.arg(WTERMSIG(status))};
}

void BackupProcess::abort()
{
    for (const int signal : {SIGTERM, SIGKILL}) { // After the first one, it removes its partial file.
        if (!m_report)
            kill(m_child, signal);
        if (waitForReport(200ms))
            return;
    }
}

std::optional<int> BackupProcess::runIfChild(int argc, char **argv)
{
    if (argc != 3 || QByteArrayView(argv[0]) != backupProcessName)
        return std::nullopt;
    prctl(PR_SET_NAME, backupProcessName);
    prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (getppid() != QByteArray(argv[1]).toInt()) // The node has ended already.
        return 1;
    std::puts(runBackupJob(BackupJob::parse(argv[2])).print().constData());
    return 0;
}

} // namespace nesoi
