// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/datafile.h"
#include "storage/historybounds.h"
#include "store/record.h"

#include <QString>

#include <functional>
#include <optional>

namespace nesoi
{

/// What a backup says about itself.
struct BackupNotes {
    HybridTime reaches; ///< It has the changes up to this time: when it was made, or else that of its newest record.
    HistoryBounds bounds{};
    bool hasClusterKey = false; ///< Its node had one.
    bool hasVoters = false; ///< Its cluster had declared some.

    /// Returns the bounds for a cluster that has lost its data, and gets the whole backup now.
    [[nodiscard]] HistoryBounds boundsAfterLoss(HybridTime now) const;
};

inline constexpr char emptyBackupSentence[]
    = "The backup is empty. It may come from a node that had lost its disk: use an older backup.";

/// Returns the maximum size of the file of an import or a restore, after decompression.
[[nodiscard]] qint64 maxBytesToTransfer(qint64 maxStorage);

/// Returns whether a restore brings back a record. Rollouts, reports, holds and recoveries belong to their own time.
[[nodiscard]] bool isRestorable(const Record &record);

/// Returns an error if the text of a record from a backup is damaged. record: of a known kind, and no tombstone.
[[nodiscard]] std::optional<StorageError> checkRestoredText(const Record &record);

/// Reads a backup: a copy of a data file of any released version. It may come from anywhere.
///
/// First checks the whole file like a start does, so visit is not called for a damaged one. Then visits all records,
/// also history and tombstones, but no heartbeats that were replaced. They come in the order of ResourcePath, and
/// within a path the newest first. visit: returns false to stop, which is no error. If it is empty, the file
/// is only checked. The texts of records are not parsed.
///
/// Needs a few megabytes of memory, and a temporary file for sorting the paths. Writes nothing to the file or beside
/// it. file: may be /proc/self/fd/N. It must not be a file that SQLite has open in this process. Errors do not name it.
/// notes: if not null, set before the first visit.
[[nodiscard]] std::optional<StorageError>
readBackup(const QString &file, const std::function<bool(const RecordPointer &)> &visit, BackupNotes *notes = nullptr);

/// Copies one state of a data file while its node writes. Can be called from any thread.
///
/// The copy is as large as the data file, needs no other file, and only its owner can read it. In the current format,
/// it notes when it was made, and has no replaced version of a secret. It is written as
/// TARGET.new, synced, and then replaces the target. Only a crash leaves TARGET.new behind. goOn: called before each
/// megabyte; returns false to give up, which is an error.
[[nodiscard]] std::optional<StorageError> writeBackup(const QString &dataFile, const QString &target,
                                                      const std::function<bool()> &goOn);

} // namespace nesoi
