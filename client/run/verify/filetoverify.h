// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <optional>
#include <string>

namespace nesoi::client
{

/// A hidden, temporary file with the next content of another file. It has the same extension. For a folder, it is a
/// folder with the files of the application.
///
/// It lies beside that file and has its permissions. If that is impossible, it is a private file in $TMPDIR.
class FileToVerify
{
public:
    /// Removes the files that a killed process has left for this original.
    explicit FileToVerify(std::string original);
    ~FileToVerify() { remove(); }
    FileToVerify(const FileToVerify &) = delete;
    FileToVerify &operator=(const FileToVerify &) = delete;

    /// Returns why this failed.
    std::optional<Error> create(const std::string &bytes, bool isFolder);
    void remove();

    /// Returns an absolute path, or an empty string if the file does not exist.
    [[nodiscard]] const std::string &path() const { return m_path; }

private:
    [[nodiscard]] bool fillFile(const std::string &bytes, bool isBeside) const;
    [[nodiscard]] bool fillFolder(const std::string &bytes, bool isBeside) const;

    std::string m_original;
    std::string m_path;
    int m_descriptor = -1; ///< Holds a lock, which tells other processes that the file is in use
};

} // namespace nesoi::client
