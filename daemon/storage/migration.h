// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/database.h"
#include "storage/datafile.h"
#include "store/hybridclock.h"

#include <QString>

#include <optional>

namespace nesoi
{

/// Compat(0.1.0): Converts a data file of an earlier release to the current schema.
struct Migration {
    QString file;
    int version = 0; ///< Of its schema.
    qint64 historyBytes = 0;
    HybridTime now;

    /// Checks the file, copies it to FILE.formatN for the earlier release, and converts it. Logs what it does.
    ///
    /// database: in a write transaction that has changed nothing yet. This function ends it. It is the only one, so
    /// after a crash or an error the file is either as it was or completely converted.
    [[nodiscard]] std::optional<StorageError> run(Database &database) const;
};

} // namespace nesoi
