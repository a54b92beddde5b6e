// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/database.h"
#include "storage/datafile.h"

#include <QString>

#include <optional>

namespace nesoi
{

/// Converts a data file of an earlier release to the current schema. First copies it to FILE.formatN, which that
/// release can open. Logs what it does.
///
/// database: has checked the file in a write transaction, and has changed nothing yet. The caller commits that
/// transaction, so after a crash or an error the file is either as it was or completely converted.
[[nodiscard]] std::optional<StorageError> migrate(Database &database, const QString &file, int version);

} // namespace nesoi
