// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <filesystem>
#include <system_error>

namespace nesoi
{

/// Returns whether all users can read a regular file: its mode allows that, and they can enter all folders above it.
[[nodiscard]] inline bool isPublicFile(std::filesystem::path path)
{
    using std::filesystem::perms;
    std::error_code error;
    const auto permits = [&](perms wanted) { return (status(path, error).permissions() & wanted) == wanted; };
    if (!permits(perms::others_read) || !is_regular_file(path, error))
        return false;
    for (path = canonical(path, error); path.has_relative_path();) {
        path = path.parent_path();
        if (!permits(perms::others_exec))
            return false;
    }
    return !error;
}

} // namespace nesoi
