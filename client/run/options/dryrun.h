// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "run/run.h"

namespace nesoi::client
{

/// Prints what run() would do at its start, and logs all that would fail. Writes nothing, and starts no process.
/// Returns the exit code.
int dryRun(Nodes &nodes, const RunOptions &options);

} // namespace nesoi::client
