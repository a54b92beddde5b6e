// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// What a write to a path reaches: the end of its chain of symbolic links. It need not exist.
struct WriteTarget {
    std::filesystem::path path;
    bool isDescriptor = false; ///< The path is a link in /proc, which names an open file.
    std::vector<uid_t> linkOwners{};

    static WriteTarget of(const std::string &file);
    /// Like of(), but refuses what `nesoi run` never writes to, such as a socket.
    static Result<WriteTarget, Error> checked(const std::string &file, bool isFolder = false);

    /// Returns the number if the target is a file descriptor of this process.
    [[nodiscard]] std::optional<int> ownDescriptor() const;
};

/// Returns whether the path names a device, a FIFO or a descriptor.
bool namesStream(const std::string &file);
/// Returns whether the path names a folder, or ends with a slash.
bool namesFolder(const std::string &path);
std::string withoutEndSlash(std::string path);

} // namespace nesoi::client
