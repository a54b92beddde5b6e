// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"
#include "storage/descriptor.h"

#include <QByteArray>
#include <QString>

#include <functional>
#include <optional>

namespace nesoi
{

/// The reason why reading or writing failed: one sentence that names the file and says what to do.
struct StorageError {
    QString sentence;
    bool isInUse = false; ///< Another nesoid has locked the file.
};

/// Functions that check, lock or create the data file without SQLite.

/// Returns the file that a name refers to, with symbolic links resolved, so that one file has one lock.
[[nodiscard]] QString resolvedFileName(const QString &name);

enum class MissingLock : quint8 {
    Create, ///< Create FILE.lock if it does not exist.
    Ignore, ///< If it does not exist, no process holds the lock: lock nothing and create nothing.
};
/// Prevents other nesoid processes from using a data file: an flock() on FILE.lock, which contains this process id for
/// error messages of the others. The data file itself has SQLite's locks, so that people can read it with `sqlite3`
/// while the node is running. The lock lasts until the result is closed or the process ends; FILE.lock stays.
[[nodiscard]] Result<Descriptor, StorageError> lockDataFile(const QString &dataFile, MissingLock missing);

/// Checks the first 100 bytes of a file. Refuses folders, empty files, files of other programs and those with another
/// schema. Only reads. The caller must hold the lock: closing a file drops the locks that SQLite has on it in this
/// process.
[[nodiscard]] std::optional<StorageError> inspectHeader(const QString &file);

/// Refuses a data file whose write-ahead log (FILE-wal) has lost acknowledged writes. Only reads.
///
/// SQLite reads such a log up to the first invalid frame and silently drops the rest, as if a crash had cut it short.
/// But a transaction is synced before anything is written after it. So if there are valid frames after a transaction
/// that would be dropped, the cause was no crash: the log was damaged later. Only damage at the end of the log looks
/// like a crash and is treated as one.
[[nodiscard]] std::optional<StorageError> inspectWriteAheadLog(const QString &file);

/// Refuses a missing data file that has left a write-ahead log, a journal or a symbolic link. SQLite would write the
/// log into a new file, and the link may lead to a disk that is not mounted.
[[nodiscard]] std::optional<StorageError> refuseLostFile(const QString &file);

/// If all users of the machine have access to the data file, as often after a restore, leaves it to its owner alone.
/// Access for a group alone stays. Logs what it does.
void hideFromOtherUsers(const QString &file);

/// Creates a file under another name (FILE.new), syncs it, and then renames it. So there is never an incomplete file,
/// and an existing file is never replaced. fill: writes the content to the file with the given name.
[[nodiscard]] std::optional<StorageError>
createFile(const QString &file, const std::function<std::optional<StorageError>(const QString &)> &fill);

/// Returns the error of a failed system call as a sentence.
[[nodiscard]] StorageError systemError(int errorNumber, const QString &file);

/// Returns the error for a damaged data file.
[[nodiscard]] StorageError damaged(const QString &file, const QString &what);

} // namespace nesoi
