// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/regularfile.h"

#include <sys/stat.h>

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// A name in a folder that is held open. The name need not exist. No function follows a symbolic link, so no change
/// leaves the folder, even if another user replaces a subfolder meanwhile. After a failure, error() has the cause.
class FolderEntry
{
public:
    using Status = struct stat;

    /// path: absolute, and without a slash at its end. Only the links before its last name are followed.
    explicit FolderEntry(const std::filesystem::path &path);
    /// Returns an entry below this one. If a folder on the way cannot be opened, all functions of the result fail.
    [[nodiscard]] FolderEntry at(const std::filesystem::path &relative) const;

    [[nodiscard]] const std::filesystem::path &path() const { return m_path; }
    [[nodiscard]] Status status() const; ///< It has zeros if the entry is missing.
    [[nodiscard]] bool exists() const { return status().st_mode != 0; }
    [[nodiscard]] bool isFolder() const { return S_ISDIR(status().st_mode); }
    /// Returns whether this user can change the content of a regular file, and no other name would see that.
    [[nodiscard]] bool isOverwritable() const;
    [[nodiscard]] int error() const { return m_openError != 0 ? m_openError : errno; }
    /// Returns null if this fails. The last copy closes the descriptor.
    [[nodiscard]] std::shared_ptr<const int> open(int flags) const;
    /// Returns nothing unless the entry is a regular file of at most this size.
    [[nodiscard]] std::optional<std::string> read(std::size_t maxBytes) const;

    /// Returns what a new file takes from its folder: the owner, the group and the read permissions.
    [[nodiscard]] FilePermissions inheritedPermissions() const;
    /// A file with a secret loses the permissions of others. A new one gets what this user can give it.
    [[nodiscard]] FilePermissions attainable(FilePermissions permissions, bool hasSecret) const;

    /// Does writeRegularFile().
    [[nodiscard]] bool write(const std::string &bytes, const FilePermissions &permissions, Overwrite overwrite) const;
    /// Creates a folder with the owner, the group and the read permissions of its parent.
    [[nodiscard]] bool makeFolder() const;
    [[nodiscard]] bool makePrivateFolder() const;
    [[nodiscard]] bool makeLink(const std::string &target) const;
    [[nodiscard]] bool moveTo(const FolderEntry &other) const;
    /// Removes a file, a link or an empty folder. Returns true if the entry is gone.
    [[nodiscard]] bool remove() const;
    /// Returns the hidden entry that a kill can leave during write() or makeFolder().
    [[nodiscard]] FolderEntry temporary() const;

private:
    [[nodiscard]] int folder() const { return m_folder ? *m_folder : -1; }
    [[nodiscard]] Status folderStatus() const;

    std::shared_ptr<const int> m_folder;
    int m_openError = 0; ///< Why m_folder is null
    std::filesystem::path m_path;
    std::string m_name;
};

/// Returns "a" and "a/b" for "a/b/c".
std::vector<std::string> subfoldersOf(const std::string &path);

} // namespace nesoi::client
