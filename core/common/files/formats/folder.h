// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/values/value.h"
#include "result.h"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>

// An application that is a folder of files (docs/reference/folders.md).
//
// Its `config` has an *entry* for each file, under the file's path. An entry is the text of a UTF-8 file that has the
// format of its name. For any other file, it is an object with `encoding`, `format` and `text`. Such an object always
// has all three, so a merge patch replaces whole files. The patches in `for` have entries and nulls.
//
// Where code expects one file, a folder is a ConfigFile of the format Folder, whose text is the JSON of its entries.

namespace nesoi
{

inline constexpr std::size_t maxFolderFiles = 1000;
inline constexpr std::size_t maxFolderDepth = 10; ///< Levels of subfolders

using FolderFiles = std::map<std::string, ConfigFile, std::less<>>; ///< By their paths, such as "sites/shop.conf"

struct FolderError {
    std::string detail; ///< Sentences that say what to correct. They quote nothing of a file's content.
    bool isOverLimit = false; ///< There are too many files, or too many levels.
};

/// Returns whether the document of an application has the mark of a folder: `"config_file": {"nesoi_folder": 1}`.
[[nodiscard]] bool isFolder(const ConfigValue &document);
/// Returns that member `config_file`.
[[nodiscard]] ConfigValue folderMark();

/// Returns whether the name of a file is one of those that `nesoi` uses for its hidden files.
[[nodiscard]] bool isNameOfHiddenFile(std::string_view name);
/// Refuses a path that could leave the folder, or that no file in it may have.
[[nodiscard]] std::optional<FolderError> checkFolderPath(std::string_view path);

/// Returns a file with these bytes.
[[nodiscard]] ConfigFile fileOfBytes(std::string_view bytes, ConfigFormat format);
/// Returns nothing if the value is no entry. Its ConfigValue::key must be the path.
[[nodiscard]] std::optional<ConfigFile> fileOfEntry(const ConfigValue &entry);
/// The ConfigValue::key of the result is the path.
[[nodiscard]] ConfigValue entryOfFile(const std::string &path, const ConfigFile &file);

/// Checks the entries of a folder, their paths and their number. It does not parse the files.
[[nodiscard]] Result<FolderFiles, FolderError> filesOfFolder(const ConfigValue &entries);
/// Does the same for a file of the format Folder.
[[nodiscard]] Result<FolderFiles, FolderError> filesOfFolder(const ConfigFile &folder);
[[nodiscard]] ConfigValue entriesOfFiles(const FolderFiles &files);
/// Returns the file of the format Folder. Equal files give equal texts.
[[nodiscard]] ConfigFile folderOfFiles(const FolderFiles &files);
/// Returns what counts for --max-body: the bytes of the files and of their paths.
[[nodiscard]] std::size_t sizeOfFolder(const FolderFiles &files);

/// Returns whether the text of a file has a private key in PEM, and not only a reference to one.
[[nodiscard]] bool hasPrivateKey(std::string_view text);
inline constexpr char privateKeyWarning[]
    = "It has a private key, which all readers of the application and of its history can see. Store the file with "
      "nesoi secret put NAME --exact < FILE, and replace its content with nesoi-secret(NAME).";

/// Returns what the aliases of YAML add to a file. All files of a folder share one ParseLimits::maxAliasBytes.
[[nodiscard]] std::size_t bytesOfAliases(const ConfigFile &file, const ConfigValue &values);
inline constexpr char tooManyAliases[] = "The aliases in the YAML files of a folder may copy only as much as those of "
                                         "one file: use fewer, or store the files with format=text.";

/// Returns the entries of a folder or a patch with each file replaced by its values. An invalid file gives its text.
[[nodiscard]] ConfigValue withParsedFiles(ConfigValue entries);

} // namespace nesoi
