// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"
#include "common/files/formats/folder.h"
#include "rollout/rolloutstart.h"

#include <optional>
#include <string>

// One file of an application that is a folder. The commands read and write the whole application, so that a direct
// write, a dry run, a rollout and a patch all get the same result.

namespace nesoi::client
{

struct FolderFilePath {
    std::string application; ///< Such as /app/web
    std::string name; ///< Its path in the folder, decoded

    /// Accepts /app/NAME/files/PATH and /app/NAME/config/PATH without a query. It does not check PATH.
    [[nodiscard]] static std::optional<FolderFilePath> parse(const std::string &path);
    /// Returns the first of these two forms, percent-encoded.
    [[nodiscard]] std::string text() const;

    /// Returns the refusal if this document is no folder.
    [[nodiscard]] std::optional<Error> checkApplication(const ConfigValue &document) const;
    /// Returns the refusal for a file that these entries lack.
    [[nodiscard]] Error missingIn(const ConfigValue &entries) const;
};

/// Returns the refusal for an application that has a single file. application: its path.
[[nodiscard]] Error notAFolder(const std::string &application);

/// Returns the paths of some files for a message.
[[nodiscard]] std::string listOfFiles(const ConfigValue &entries);

struct FolderFileChange {
    FolderFilePath file;
    std::optional<std::string> bytes{}; ///< Nothing removes the file.
    std::optional<ConfigFormat> format{}; ///< Default: the present one, or else that of its name
    std::string patchName{}; ///< Of the patch that gets the change; empty for the folder itself

    /// Returns the result for a version of the application.
    [[nodiscard]] Result<Candidate, Error> candidate(const ConfigValue &document, const std::string &etag) const;
};

/// Returns --for. It checks that the path is that of a file.
Option filePatchOption(std::string &patchName, const std::string &path);

/// Writes a change, rolls it out, or only shows it. Returns the exit code.
/// source: the argument FILE, from which the bytes are read; empty for a removal.
int changeFolderFile(CommonOptions &common, FolderFileChange change, const std::string &source, ChangeOptions options);

} // namespace nesoi::client
