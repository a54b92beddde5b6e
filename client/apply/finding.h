// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/files/advice/warnings.h"
#include "common/files/formats/format.h"

#include <compare>
#include <cstddef>
#include <string>

namespace nesoi::client
{

/// An error or a warning about a local file.
struct Finding {
    std::string file{}; ///< Empty if the text names what it is about. A folder ends with a slash.
    std::size_t line = 0; ///< Counts from 1. 0: unknown.
    std::size_t column = 0;
    std::string text{}; ///< Sentences without the place
    std::string message{}; ///< With the place in words, as `diff` and `apply` log it

    [[nodiscard]] static Finding of(const Error &error);
    [[nodiscard]] static Finding of(const std::string &file, const SyntaxError &error);
    [[nodiscard]] static Finding of(const std::string &file, const FileWarning &warning);
    /// Its message leaves out the line.
    [[nodiscard]] static Finding about(const std::string &file, const std::string &text, std::size_t line = 0);

    /// Returns a finding about a merged file for one of its sources, to which its line does not apply.
    [[nodiscard]] Finding movedTo(const std::string &source) const;

    auto operator<=>(const Finding &) const = default;
};

} // namespace nesoi::client
