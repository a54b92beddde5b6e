// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/folder.h"
#include "common/api/warnings/apiwarning.h"
#include "common/values/value.h"

#include <vector>

namespace nesoi::client
{

struct FolderWarnings {
    std::vector<Finding> lines;
    std::vector<Finding> doubts; ///< Further lines about what may be intended, so that --strict accepts them
    ApiWarnings ofMergedFile; ///< A node finds these, too. `lines` covers them.
};

/// Returns the warnings about a configuration, each with the line of the file that the user has written. Only a warning
/// that results from merging names a line of the merged file. schema: null if there is none.
[[nodiscard]] FolderWarnings findFolderWarnings(const FolderApplication &files, const ConfigValue &schema);

} // namespace nesoi::client
