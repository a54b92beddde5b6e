// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/roster.h"
#include "storage/database.h"

namespace nesoi::schema
{

/// Reads the tables roster and standing. They have no checksum: invalid rows are ignored, and gossip corrects the rest.
[[nodiscard]] Roster readRoster(Database &database);
/// Replaces their content, in the open transaction.
[[nodiscard]] bool writeRoster(Database &database, const Roster &roster);

} // namespace nesoi::schema
