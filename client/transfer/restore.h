// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"
#include "rollout/rollout.h"

#include <string>
#include <vector>

namespace nesoi::client
{

struct RestoreOptions : ChangeOptions {
    std::string backup; ///< A file, a folder with scheduled backups, or "-"
    std::vector<std::string> paths; ///< Empty: everything. A rollout has one application.
    bool prunes = false; ///< Also deletes what is not in the backup
    bool ignoresLostSecrets = false;
    bool isConfirmed = false; ///< Does not ask on a terminal
};

/// `nesoi restore`. Returns the exit code.
int restoreBackup(Nodes nodes, const RestoreOptions &options);

} // namespace nesoi::client
