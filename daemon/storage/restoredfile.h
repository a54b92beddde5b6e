// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/somenames.h"
#include "result.h"
#include "secrets/secretkeys.h"
#include "storage/datafile.h"
#include "store/hybridclock.h"

#include <QString>

#include <set>

namespace nesoi
{

/// What restoreDataFile() has found in a backup.
struct RestoredFile {
    HybridTime reaches; ///< BackupNotes::reaches.
    qint64 resources = 0;
    bool hadVoters = false; ///< The new file has none, because all nodes get new ids.
    bool hasCredentials = false; ///< It has tokens or secrets, so the new file has a RestoreWarning.
    SomeNames<20> tokens{};
    std::set<QString> missingKeys{}; ///< The ids of the keys of secrets that cannot be decrypted.
};

/// Creates the data file of a new cluster from a backup (`nesoid --restore`), completely or not at all. It never
/// replaces a file.
///
/// The file gets what a restore into an empty node would write, and a Recovery. Hosts with a ttl are deleted in it.
/// backup: may be compressed with gzip. maxStorage: that of the node, which limits the decompressed size.
[[nodiscard]] Result<RestoredFile, StorageError> restoreDataFile(const QString &backup, const QString &dataFile,
                                                                 const SecretKeys &keys, HybridTime now,
                                                                 qint64 maxStorage);

} // namespace nesoi
