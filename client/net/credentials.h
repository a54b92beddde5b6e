// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

namespace nesoi::client
{

/// The file of --token-file or --ca. It can be in UTF-8 or UTF-16, and have comments and any line ends.
class CredentialFile
{
public:
    /// Reads a file for the first time. Returns why this failed.
    std::optional<Error> open(std::string path);
    /// Uses a text that is in no file. origin: names it in messages.
    void assign(std::string origin, std::string_view bytes);
    /// Reads a regular file again. Keeps the text if that fails, or if it came from a pipe.
    void refresh();
    [[nodiscard]] bool isOpen() const { return !m_path.empty(); }

    /// Returns the lines without comments and indentation.
    [[nodiscard]] std::string text() const;
    /// Returns the first word of text().
    [[nodiscard]] std::string token() const;
    /// Returns token() after refresh(), or nothing if no file is open.
    [[nodiscard]] std::optional<std::string> currentToken();
    /// Returns a sentence that says where to look if a node refuses the token. It does not contain the token.
    [[nodiscard]] std::string tokenHint() const;

private:
    std::optional<Error> read();
    void parse(std::string_view bytes);

    std::string m_path; ///< Or the origin of an assigned text
    bool m_isAssigned = false;
    std::vector<std::string> m_lines; ///< Trimmed. Comments are empty lines.
};

/// Logs a warning if all users can read this token or context file, but only once for each path.
void warnOfPublicToken(const std::string &path);

/// Returns "read", "store", "write" or "none" for a path. rules: the field `allow` of a token.
std::string permissionOn(const ConfigValue &rules, std::string_view path);

} // namespace nesoi::client
