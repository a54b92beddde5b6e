// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "common/values/value.h"
#include "result.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Where a key with its value, an element or a document stands in a file. Places are offsets of bytes in its text.
///
/// Unlike the values, an outline has all that was written: repeated keys and sections, `<<` and aliases.
struct SourceEntry {
    enum class Form : std::uint8_t {
        Scalar, ///< Its text is empty for `key:` and `KEY=`.
        NoValue, ///< A key of env or INI without a separator.
        Alias,
        Flow, ///< A collection in brackets, with commas.
        Block, ///< A collection with lines of its own: in YAML, a whole file, a section, a table of TOML with a header.
        /// A table of TOML that only the keys or headers below it name, an array of tables with headers, or the pair in
        /// YAML's `[a: b]`.
        Implied,
        Documents, ///< A YAML file with several documents.
    };

    Form form = Form::Scalar;
    bool isList = false;
    std::string key{}; ///< Decoded, as in the values. Empty for an element.
    std::size_t begin = 0; ///< Of the entry: its key, `export`, the dash of an element, or the bracket of a header.
    std::size_t keyEnd = 0; ///< After the key, the dash or the header. Without any of them, it equals `begin`.
    std::size_t tagBegin = 0; ///< Of the tag and anchor in YAML. Without them, it equals `valueBegin`.
    std::size_t valueBegin = 0; ///< Of the value, with its quotes or brackets.
    /// After the value, before the blanks and the comment that follow it. If there are sections, each one ends after
    /// its last key, and so does the part before them.
    std::size_t end = 0;
    std::vector<SourceEntry> children{}; ///< In the order of the file.

    [[nodiscard]] std::string_view valueIn(std::string_view text) const
    {
        return text.substr(valueBegin, end - valueBegin);
    }
};

struct ParsedSource {
    ConfigValue values; ///< With their spelling.
    SourceEntry outline;
};

/// Like parseConfig(), but also tells how and where the values are written.
[[nodiscard]] Result<ParsedSource, SyntaxError> parseSource(ConfigFormat format, std::string_view text,
                                                            const ParseLimits &limits = {});

} // namespace nesoi
