// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/folder.h"
#include "check/checkreport.h"

namespace nesoi::client
{

/// Checks local files with the code of the nodes, as a node would that has their secrets and no earlier versions.
struct FolderCheck {
    CheckReport &report;
    bool allowsLargeFiles = false; ///< The nodes have raised --max-body and --max-depth.
    bool knowsFormats = false; ///< The user has named the format.

    /// Returns the check that must come before a file is parsed.
    [[nodiscard]] FolderFileCheck sizeCheck() const;
    /// Adds the errors that reading has found, and checks all applications.
    void run(const Folder &folder) const;
};

} // namespace nesoi::client
