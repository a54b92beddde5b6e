// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "config/format.h"
#include "config/value.h"

#include <map>
#include <string>
#include <vector>

namespace nesoi
{

/// A configuration or a schema in a folder.
struct FolderFile {
    std::string path; ///< For messages; empty if there is no such file
    std::string bytes{};
    ConfigFormat format = ConfigFormat::Json;
    ConfigValue document{}; ///< Has `config` and `config_file`. It is null if the file is missing or invalid.

    [[nodiscard]] bool exists() const { return !path.empty(); }
    [[nodiscard]] bool isValid() const { return document.type == ConfigValue::Type::Object; }
};

struct FolderApplication {
    FolderFile config;
    FolderFile schema;
};

/// The files of `nesoi apply`: shop.yaml is the configuration of the application "shop", shop.schema.json its schema.
struct Folder {
    std::map<std::string, FolderApplication> applications; ///< By their names
    std::vector<std::string> ignored; ///< Names of the other entries. Those of folders end with a slash.
    std::vector<Error> unusable; ///< Files that cannot be read or have wrong names
    std::vector<Error> invalid; ///< Files with syntax errors
};

/// Reads and parses the files of a folder, but not those of its subfolders.
Folder readFolder(const std::string &path);

} // namespace nesoi
