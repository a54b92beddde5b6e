// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/database.h"
#include "store/record.h"

#include <functional>

namespace nesoi
{

using RecordVisitor = std::function<bool(const RecordPointer &)>; ///< Returns false to stop.

/// Visits the rows of a log that schema::checkLog() has accepted: in the order of ResourcePath, and within a path the
/// newest first. Leaves out heartbeats that were replaced, and further copies of a version. Returns false if there is
/// an error. version: of the schema.
[[nodiscard]] bool visitInOrder(Database &database, int version, const RecordVisitor &visit);

} // namespace nesoi
