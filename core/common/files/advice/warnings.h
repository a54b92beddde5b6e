// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/files/formats/outline.h"
#include "common/values/value.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace nesoi
{

/// A place in a file that the usual readers of its format do not all read as Nesoi does (docs/reference/formats.md).
struct FileWarning {
    enum class Kind : std::uint8_t {
        YamlVersions, ///< YAML 1.2 and Nesoi get `reading`, and YAML 1.1 gets `otherReading`.
        TagWithoutValue, ///< `password: !abc` is null for Nesoi, and PyYAML refuses it.
        EmptyDocument, ///< A `---` without content makes `config` an array, and Spring ignores it. It has no key.
        Profiles, ///< Spring uses the document that begins here only for a profile, and Nesoi always. It has no key.
        DottedKey, ///< One key for Nesoi and the schema. For Spring, it is a path that the schema has rules for.
        CutComment, ///< Nesoi cuts a comment from the value. systemd (env) and configparser (INI) keep it.
        KeptComment, ///< Nesoi keeps a `#` in a value of env. The dotenv of Node.js cuts the value there.
        Backticks, ///< Nesoi keeps them around a value of env. The dotenv of Node.js removes them.
        RepeatedKey, ///< Nesoi takes this value. Others also read that of `otherLine`, or refuse the file.
        RepeatedSection, ///< Nesoi merges it with that of `otherLine`. Others keep them apart, or refuse the file.
        ContinuedLine, ///< Nesoi keeps the backslash at the end of the line. For systemd, the next line continues it.
        NoBreakSpace, ///< Nesoi takes U+00A0 for a part of the key or value, although it looks like a space.
        NotLatin1, ///< Nesoi reads these properties as Unicode, and Java's `load(InputStream)` as Latin-1.
        ByteOrderMark, ///< Nesoi skips it. Java, configparser and shells take it for text. It has no key.
    };

    static constexpr std::size_t maxPerKind = 5;

    Kind kind = Kind::YamlVersions;
    std::size_t line = 1; ///< Counts from 1.
    std::string key{}; ///< As in ConfigDifference, but shortened. It ends at a secret. Empty for the whole file.
    /// A short JSON value, such as `10` or `"NO"`. Empty if the kind says it all, or if the value is a secret.
    std::string reading{};
    std::string otherReading{}; ///< Empty if `reading` is.
    std::size_t otherLine = 0; ///< Of the previous occurrence of what is repeated.
    std::size_t more = 0; ///< Number of further warnings of this kind that are left out.

    /// Returns English sentences that begin with "Line 3", name both readings, and say what to do.
    [[nodiscard]] std::string message() const;
    [[nodiscard]] std::string explanation() const; ///< The same without the line and the key.

    bool operator==(const FileWarning &) const = default;
};

/// Returns the values of a file, and only as much of their spelling and outline as findWarnings() needs.
[[nodiscard]] Result<ParsedSource, SyntaxError> parseForWarnings(const ConfigFile &file, ParseLimits limits);

/// Returns the warnings about a file in the order of its lines, at most maxPerKind of each kind. Takes linear time.
///
/// source: from parseSource() for this file. schemas: the JSON Schemas that apply to it. They name the paths that a
/// dotted key can spell, and further secrets.
[[nodiscard]] std::vector<FileWarning> findWarnings(const ConfigFile &file, const ParsedSource &source,
                                                    std::span<const ConfigValue> schemas = {});

} // namespace nesoi
