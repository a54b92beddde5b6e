// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/files/formats/folder.h"

#include <optional>
#include <string>
#include <vector>

// The folder of a user that has the files of one application.

namespace nesoi::client
{

struct LocalFolder {
    FolderFiles files;
    std::vector<std::string> skipped; ///< Paths inside the folder. Those of subfolders end with a slash.
    std::vector<std::string> links; ///< The paths that have got the content of their targets
};

/// Reads a folder with its subfolders, and checks its paths, links and limits. It parses no file, and may return none.
/// format: of all files. Without it, the name of each file decides.
[[nodiscard]] Result<LocalFolder, Error> readLocalFolder(const std::string &path,
                                                         std::optional<ConfigFormat> format = {});

struct FileOrFolder {
    std::string bytes; ///< For a folder, the text of folderOfFiles()
    std::optional<ConfigFormat> format; ///< Folder, or else the format that the user has named
};

/// Reads the argument FILE of a command. If that is a folder, it logs the skipped entries, and needs at least one file.
[[nodiscard]] Result<FileOrFolder, Error> readFileOrFolder(const std::string &path,
                                                           std::optional<ConfigFormat> format = {});

/// Writes files into a new or empty folder. After a failure, it removes what it has created.
/// Precondition: the files come from filesOfFolder(), which checks their paths.
[[nodiscard]] std::optional<Error> writeLocalFolder(const std::string &path, const FolderFiles &files);

} // namespace nesoi::client
