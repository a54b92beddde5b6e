// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/folder.h"
#include "common/review/differencelines.h"

#include <optional>
#include <string>

namespace nesoi
{

/// The files and the patches of an application, as people may see them.
struct ApplicationContents {
    bool isFolder = false;
    FolderFiles files{}; ///< A single file has an empty path.
    std::optional<std::string> patches{}; ///< The indented JSON of `for`, if patches apply
    bool isMasked = false; ///< Something differs from the stored text.

    /// Masks secrets by the same rules as describeDifferences().
    [[nodiscard]] static ApplicationContents of(const ConfigValue &document, const DifferenceOptions &options);
};

} // namespace nesoi
