// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/folder.h"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace nesoi::client
{

/// The private subfolder of a folder that `nesoi run` writes. NAME.files has the FolderContent of an application, and
/// NAME.next the one that is being written.
inline constexpr const char *folderStoreName = ".nesoi-folder";

/// What Configuration::bytes say about a folder: its entries, and two members whose keys are no valid paths. So each
/// copy of these bytes knows which files must stay private.
struct FolderContent {
    FolderFiles files{};
    std::set<std::string> secrets{}; ///< The paths of the files that have a secret
    /// What was found in place of some files. It is nothing if a file was missing or unreadable.
    std::map<std::string, std::optional<ConfigFile>> edits{};

    /// Returns nothing if the bytes are damaged, or if a path could leave the folder. Empty bytes have no files.
    static std::optional<FolderContent> parse(const std::string &bytes);
    [[nodiscard]] std::string print() const;
    /// Returns whether a file has a secret or a private key, so that other users must not read it.
    [[nodiscard]] bool isPrivate(const std::string &path) const;
    [[nodiscard]] bool hasSubfolder(const std::string &path) const;
    /// Adds the files of an earlier version that this one lacks and has a place for. Returns whether there were any.
    bool keepFilesOf(const FolderContent &earlier);
};

} // namespace nesoi::client
