// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/files/formats/format.h"

#include <filesystem>

namespace nesoi::client
{

/// The text that a user edits, in a folder that only this user can read. It stays on disk until remove() is called.
struct Draft {
    std::string application; ///< Its name. For a file of a folder, a slash and the path of that file follow.
    std::string etag; ///< Of the version on which the text is based; empty for a new application
    ConfigFormat format = ConfigFormat::Json;
    bool isFile = true; ///< False: strict JSON is stored as `config` only.
    std::filesystem::path file{};

    /// Makes the folder and the file, and sets `file`. Returns why this failed.
    std::optional<Error> create(std::string_view text);
    /// Returns the draft that an earlier `nesoi edit` has left.
    static Result<Draft, Error> open(const std::string &file);

    /// Stores the members for open(). Returns why this failed.
    [[nodiscard]] std::optional<Error> saveState() const;
    /// Stores the text of another version in the folder. Returns its path.
    [[nodiscard]] Result<std::string, Error> saveOtherVersion(std::string_view text) const;
    /// Returns whether the folder has more files than create() has made, such as a swap file.
    [[nodiscard]] bool hasEditorFiles() const;
    /// Removes the folder, with the backups that the editor has made there.
    void remove() const;
};

} // namespace nesoi::client
