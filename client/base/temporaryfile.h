// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <filesystem>
#include <string>

namespace nesoi::client
{

/// A new file that only this user can read. Its name is hidden, because programs read all files of folders such as
/// conf.d.
struct TemporaryFile {
    static constexpr const char *forReplacing = ".nesoi-replace-";
    static constexpr const char *forVerifying = ".nesoi-verify-";

    std::string path;
    int descriptor = -1; ///< Holds a lock, which tells other processes that the file is in use
};

/// Creates a file, which the caller must close. prefix: one of TemporaryFile. After a failure, the descriptor is -1,
/// and errno is set.
TemporaryFile createTemporaryFile(const std::filesystem::path &folder, const char *prefix,
                                  const std::string &extension = {});

/// Like createTemporaryFile(), but creates a folder for a verification.
TemporaryFile createTemporaryFolder(const std::filesystem::path &parent);

/// Returns the hidden name under which an entry is prepared in a folder that is locked.
inline std::string temporaryNameFor(const std::string &name)
{
    return '.' + name + ".nesoi-new";
}

/// Removes the temporary files that killed processes have left in a folder. They may contain secrets.
void removeAbandonedFiles(const std::filesystem::path &folder);

} // namespace nesoi::client
