// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/finding.h"
#include "base/document.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/format.h"
#include "common/values/value.h"

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace nesoi::client
{

/// A configuration, a patch or a schema in a folder.
struct FolderFile {
    std::string path; ///< For messages, such as "base/shop.yaml + prod/shop.yaml"; empty if there is no such file
    std::string bytes{};
    ConfigFormat format = ConfigFormat::Json;
    ConfigValue document{}; ///< Has `config` and `config_file`. It is null if the file is missing or invalid.
    std::vector<FolderFile> sources{}; ///< The files from which it was merged; empty if it is a single one

    [[nodiscard]] bool exists() const { return !path.empty(); }
    [[nodiscard]] bool isValid() const { return document.type == ConfigValue::Type::Object; }
    [[nodiscard]] const std::string &lastPath() const { return sources.empty() ? path : sources.back().path; }
    [[nodiscard]] ConfigFile decoded() const;
};

/// Returns the bytes of a configuration with a later file written into it.
[[nodiscard]] Result<std::string, Error> mergeConfigs(const FolderFile &base, const FolderFile &patch);

struct FolderApplication {
    FolderFile config;
    FolderFile schema;
    std::map<std::string, std::vector<FolderFile>> patchFiles; ///< By their labels, in the order of the folders
    std::map<std::string, ConfigValue>
        patches; ///< Of those files, as in patchesOf(). An empty object stands for no patch.

    // Only an application that is a folder has these.
    /// Paths that end with a slash, in the order of the folders. They are listed by their labels, or under "".
    std::map<std::string, std::vector<std::string>> subfolders;
    /// The merged files of those subfolders, by their names in the warnings of a node: "a.yaml" or "a.yaml for eu".
    std::map<std::string, FolderFile> parts;
};

/// What the name of a file in a folder says.
struct EntryName {
    std::string application; ///< Without the prefix. It need not be a valid name.
    std::optional<std::string> label; ///< Of a patch
    bool isSchema = false;
    ConfigFormat format = ConfigFormat::Text;

    /// Returns nothing if the name is not that of a configuration file.
    [[nodiscard]] static std::optional<EntryName> of(const std::filesystem::path &path);
    [[nodiscard]] bool isConfig() const { return !label && !isSchema; }
};

/// An entry of a folder that is neither a configuration nor a schema.
struct IgnoredEntry {
    std::string name; ///< That of a subfolder ends with a slash.
    std::string shown; ///< For messages: with its folder if there are several
};

/// The files of `nesoi apply`: shop.yaml is the configuration of the application "shop", shop.schema.json its schema,
/// and shop@eu.yaml its patch for the label "eu". The subfolders web/ and web@eu/ do the same if "web" is a folder app.
struct Folder {
    std::map<std::string, FolderApplication> applications; ///< By their names, which begin with the prefix
    std::string prefix;
    std::set<std::string> folderApps; ///< The names of the applications that are subfolders, with the prefix
    bool isEnvironment = false; ///< It has a prefix, or was merged from several folders.
    std::vector<IgnoredEntry> ignored;
    std::vector<std::string> skipped; ///< Entries inside those subfolders, such as the backups of editors
    std::vector<Finding> unusable; ///< Files that cannot be read or have wrong names
    std::vector<Finding> invalid; ///< Files with syntax errors, and those that cannot be merged
};

/// Gives a file its document, unless there is a problem or a merge conflict.
void parseFolderFile(Folder &folder, FolderFile &file, const std::optional<Error> &problem);
/// Writes the file of a later folder into `file`. The result is invalid if one of the two is.
void mergeFolderFile(Folder &folder, FolderFile &file, FolderFile later, bool isSchema);

/// Returns why the file of an application is not worth parsing.
using FolderFileCheck = std::function<std::optional<Error>(const std::string &application, const FolderFile &file)>;

/// Reads and parses the files of folders, and of the subfolders in folderApps. A file of a later folder is a merge
/// patch on the earlier one with its name. prefix: comes before each name. skippedFile: may be empty.
/// check: may be null. Its problem counts unless a later folder has an overlay, which may make the file smaller.
Folder readFolders(const std::vector<std::string> &paths, const std::string &prefix, const std::string &skippedFile,
                   const std::vector<std::string> &folderApps = {}, const FolderFileCheck &check = {});

/// Reads one application from some entries of a folder, which must all have its EntryName.
/// config: its file with the bytes, whatever its name; need not exist.
Folder readOneApplication(FolderFile config, const std::vector<std::filesystem::path> &entries,
                          const FolderFileCheck &check);

/// Logs the entries that were left out.
void logIgnoredEntries(const Folder &folder);

} // namespace nesoi::client
