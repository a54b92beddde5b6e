// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/database.h"
#include "storage/orderedlog.h"
#include "store/hybridclock.h"

/// Compat(preview): Reads and converts the data file of that release, with schema version 4
/// (docs/internals/data-file.md). The caller has checked the file. The functions return false if there is an error.
namespace nesoi::format4
{

constexpr qint64 defaultHistoryBytes = 16 * 1024 * 1024; ///< --history-size of that release.
/// Record::replaces of a record that may have replaced a version of which nothing is left.
constexpr HybridTime unknownVersion{1};

/// Like visitInOrder(), and derives Record::replaces from the rows of each path. historyBytes: --history-size of the
/// node, which shows whether it may have pruned its history.
///
/// That release kept only the last heartbeat of each text of a host. So each row counts as a change. Then all nodes
/// agree on Record::changedAt, whatever else their files contain.
[[nodiscard]] bool visitRecords(Database &database, qint64 historyBytes, const RecordVisitor &visit);

/// Replaces the tables by those of the current version, in the open transaction.
[[nodiscard]] bool convert(Database &database, qint64 historyBytes, HybridTime now);

} // namespace nesoi::format4
