// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "backup/backupjob.h"

#include <QString>

#include <sys/types.h>

#include <chrono>
#include <optional>

namespace nesoi
{

/// A BackupJob in a child process: this program under the name "nesoid-backup".
///
/// A thread would not do. If it hung on the backup's disk, nothing could end its read transaction, and the write-ahead
/// log would grow until the disk of the data file is full. QProcess would copy the page tables of the whole node, and
/// its destructor waits for a process that hangs.
///
/// Threads: the main thread, because the child is told to end when the thread that started it ends.
class BackupProcess
{
public:
    explicit BackupProcess(const BackupJob &job);
    ~BackupProcess(); ///< Calls abort().
    Q_DISABLE_COPY_MOVE(BackupProcess)

    /// Returns the report if the process has ended, or ends within this time.
    [[nodiscard]] std::optional<BackupReport> waitForReport(std::chrono::milliseconds limit);
    /// Ends the process. Waits for a fraction of a second at most, even if it hangs.
    void abort();

    /// Does the job and returns the exit code if this process is such a child. Otherwise returns nothing.
    [[nodiscard]] static std::optional<int> runIfChild(int argc, char **argv);

private:
    [[nodiscard]] BackupReport readReport(int status) const;

    pid_t m_child = 0;
    int m_output = -1; ///< A file in memory, the standard output of the child.
    std::optional<BackupReport> m_report; ///< Nothing while the child exists.
};

} // namespace nesoi
