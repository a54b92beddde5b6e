// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/finding.h"

namespace nesoi::client
{

Finding Finding::of(const Error &error)
{
    return {.text = error.text, .message = error.text};
}

Finding Finding::of(const std::string &file, const SyntaxError &error)
{
    return {file, error.line, error.column, error.cause + '.', file + ": " + error.message() + '.'};
}

Finding Finding::of(const std::string &file, const FileWarning &warning)
{
    return {file, warning.line, 0, (warning.key.empty() ? "" : warning.key + ": ") + warning.explanation(),
            file + ": " + warning.message()};
}

Finding Finding::about(const std::string &file, const std::string &text, std::size_t line)
{
    return {file, line, 0, text, file + ": " + text};
}

Finding Finding::movedTo(const std::string &source) const
{
    return source == file ? *this : Finding{.file = source, .text = message, .message = message};
}

} // namespace nesoi::client
