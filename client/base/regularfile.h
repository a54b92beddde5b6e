// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <fcntl.h>
#include <sys/types.h>

#include <cerrno>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi::client
{

/// The extended attribute that names the format of a file. A replaced file loses it.
inline constexpr const char *formatAttribute = "user.nesoi.format";
inline constexpr const char *accessListAttribute = "system.posix_acl_access";

struct FilePermissions {
    uid_t owner = 0;
    gid_t group = 0;
    mode_t mode = 0;
    std::map<std::string, std::string> attributes{}; ///< The access control list, the security label and those of users

    /// Returns nothing unless the path itself is a regular file.
    static std::optional<FilePermissions> of(const std::filesystem::path &path);
};

/// Writes all bytes to a file descriptor, and waits if necessary. Returns false and sets errno if this fails.
bool writeToDescriptor(int file, std::string_view bytes);

/// Returns the problem for a value of errno.
Error writeProblem(const std::string &path, int error);

/// Gives a new file the owner and the permissions of another one as far as possible, and never wider ones.
void imitatePermissions(const std::optional<FilePermissions> &from, int to);

/// Gives a regular file new content. It keeps its owner, permissions, extended attributes and hard links. Only this
/// user can read a new file. path: absolute, and no symbolic link.
///
/// If possible, the file is replaced in one step, so that readers see either the old content or the new one. Otherwise
/// it is overwritten. Returns a warning for the user, which is usually empty.
Result<std::string, Error> writeRegularFile(const std::filesystem::path &path, std::string_view bytes);

/// Says when a file that exists is overwritten instead of being replaced.
enum class Overwrite {
    IfIrreplaceable,
    AlsoIfDiskIsFull, ///< For the return to an earlier version, which is worth the risk of a partial write
    Always,
};

/// Like the function above, but its error is a value of errno. permissions: replace those that the file has.
/// folder: a descriptor of a folder that is locked. The path is then a name in it, and the permissions are required.
Result<std::string, int> writeRegularFile(const std::filesystem::path &path, std::string_view bytes,
                                          Overwrite overwrite, const std::optional<FilePermissions> &permissions = {},
                                          int folder = AT_FDCWD);

inline bool isLackOfSpace(int error)
{
    return error == ENOSPC || error == EDQUOT;
}

} // namespace nesoi::client
