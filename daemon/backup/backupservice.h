// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "backup/backupjob.h"

#include <QString>
#include <QTimer>

#include <chrono>
#include <memory>
#include <mutex>
#include <optional>

namespace nesoi
{

class BackupProcess;
class Writer;

/// Decides when to make a backup, and knows how the last ones ended. Only a BackupProcess touches the folder.
///
/// The wall clock counts once, for the age of the newest backup at the start. Afterwards a steady clock measures all
/// times, so a clock that jumps causes neither more nor fewer backups.
///
/// Threads: the main thread; status() any.
class BackupService
{
public:
    struct Settings {
        QString dataFile;
        QString folder;
        std::chrono::seconds interval;
        int keep = 1;
    };
    struct Status {
        std::optional<double> ageSeconds{}; ///< Of the last good backup; nothing if there is none.
        qint64 intervalSeconds = 0;
        qint64 bytes = 0; ///< Of the last good backup.
        quint64 made = 0;
        quint64 failed = 0;
        bool isFailing = false; ///< The last attempt has failed.
    };

    /// Looks for the newest backup. Waits for the folder's disk for a second at most.
    BackupService(Settings settings, const Writer &writer);
    ~BackupService();

    /// Makes backups from now on. Call it when the node is ready: before, it may lack the data of other members.
    void start();
    /// Aborts a backup in flight, and makes no more.
    void stop();

    [[nodiscard]] Status status() const;

private:
    using Clock = std::chrono::steady_clock;

    void beginJob(int keep);
    void poll();
    void noteGood(const BackupReport &report);
    void noteFailed(const QString &error);

    const Settings m_settings;
    const Writer &m_writer;
    QTimer m_timer;
    bool m_isStarted = false;
    Clock::time_point m_due;
    std::chrono::seconds m_retryDelay{0};

    // The job in flight
    std::unique_ptr<BackupProcess> m_process; ///< Null if there is none.
    bool m_isSearch = false; ///< It only looks for the newest backup.
    Clock::time_point m_began;
    qint64 m_minFreeBytes = 0; ///< With less on the disk of the data file, it is aborted.
    bool m_isAborted = false;

    mutable std::mutex m_mutex; ///< Guards what follows.
    Status m_status;
    std::optional<Clock::time_point> m_lastGood;
};

} // namespace nesoi
