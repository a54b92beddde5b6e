// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

namespace nesoi
{

/// What a node asks of its backup process (BackupProcess).
struct BackupJob {
    QString dataFile;
    QString folder;
    QByteArray nodeId; ///< In hexadecimal.
    int keep = 0; ///< Number of backups to keep. 0: make none, only find the newest.

    [[nodiscard]] QByteArray print() const;
    [[nodiscard]] static BackupJob parse(const QByteArray &text);
};

/// The outcome of a BackupJob.
struct BackupReport {
    QString file{}; ///< The backup that was made or found; empty if there is none.
    qint64 ageSeconds = 0; ///< When the job began.
    qint64 bytes = 0;
    QString error{}; ///< Sentences. Empty if all went well. With a file, only an old backup could not be removed.

    [[nodiscard]] QByteArray print() const;
    [[nodiscard]] static std::optional<BackupReport> parse(const QByteArray &text);
};

/// Free space on the disk of the data file that backups leave at least.
inline constexpr qint64 minBackupReserve = qint64(64) * 1024 * 1024;

/// Does a job in a process of its own: it sets signal handlers and the priority, and an alarm ends it if a disk hangs.
///
/// A backup is copied, synced and read back under another name. Then it gets its name, and only then old ones go.
[[nodiscard]] BackupReport runBackupJob(const BackupJob &job);

} // namespace nesoi
