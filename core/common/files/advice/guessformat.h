// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"

#include <optional>
#include <string_view>

namespace nesoi
{

/// Returns the most likely format of a text without a file name. A text with a syntax error gets the format that it
/// resembles, so that the user sees the error. text: valid UTF-8.
[[nodiscard]] ConfigFormat guessFormat(std::string_view text);

/// Returns whether the name of a file tells its format. Of the names that count as Text, only those with .txt do.
[[nodiscard]] bool namesFormat(std::string_view path);

struct FormatFit {
    bool fits = false;
    std::optional<SyntaxError> error{}; ///< Nothing if the text is valid in the format.
};

/// Decides whether a file with an unknown extension keeps the format of the file that it replaces. It must be valid in
/// that format, and be more than a single string unless the format is Text. text: valid UTF-8.
[[nodiscard]] FormatFit checkFormatFit(ConfigFormat present, std::string_view text);

} // namespace nesoi
