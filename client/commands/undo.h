// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <string>

namespace nesoi
{

struct UndoOptions {
    std::string path; ///< Of a resource, which may have been deleted
    std::string version; ///< As versionName() returns it; empty for the last text that differs from the current one
    bool isDryRun = false;
    bool showsSecrets = false;
    bool printsJson = false;
};

/// Writes an earlier text of a resource again, unless the resource changes meanwhile. Returns the exit code.
int undoChange(Nodes nodes, const UndoOptions &options);

} // namespace nesoi
