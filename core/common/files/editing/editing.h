// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/files/formats/format.h"
#include "common/files/formats/outline.h"
#include "common/values/value.h"
#include "result.h"

#include <cstdint>
#include <functional>
#include <set>
#include <string>

namespace nesoi
{

/// Why a change cannot be written into a file.
struct EditError {
    enum class Cause : std::uint8_t {
        InvalidFile, ///< It does not parse.
        Unsupported, ///< The format has no such value or key: null in TOML, a list in env, any key in a text.
        Unencodable, ///< Latin-1 lacks a character, and the format has no escapes.
        Repeated, ///< The key occurs several times, and programs may read more than the last one.
        Shared, ///< The value of `key` would be wrong, because an anchor of YAML shares it.
        Documents, ///< It would add or remove documents, or the patch of mergeFiles() has several.
        Layout, ///< The way in which the file is written leaves no place for the change.
    };

    Cause cause = Cause::Layout;
    std::string key{}; ///< As in ConfigDifference. Empty for the whole file.
    std::string detail{}; ///< Sentences that name the key, and say what to do. They quote no value.
};

struct EditedFile {
    ConfigFile file;
    ParsedSource source; ///< Of the new text.
};

/// Sets, adds and removes values in a file. All other bytes stay, and so does the order of keys.
///
/// change: gets the file's values, and makes them the wanted ones. A value that has a spelling is written that way, so
/// that all programs read it as in the file that it came from, which must have the same format. Others get the quotes
/// of the value that they replace, or those that they need. In properties, env and INI, numbers and booleans become
/// strings. The result is parsed again, and refused unless it has exactly the wanted values.
[[nodiscard]] Result<EditedFile, EditError>
editFile(const ConfigFile &file, const std::function<void(ConfigValue &)> &change, const ParseLimits &limits = {});

/// Writes the values of `patch` into `base` as a merge patch: null removes a key, and a key without a value
/// removes one that has a value. If the base has several documents, such as Spring's profiles, only the first one is
/// patched. A text replaces the base as a whole. Files of different formats are merged by their values alone.
[[nodiscard]] Result<ConfigFile, EditError> mergeFiles(const ConfigFile &base, const ConfigFile &patch);

/// A merge patch as its author has written it.
struct FilePatch {
    ConfigFormat format = ConfigFormat::Json;
    ConfigValue values{}; ///< With their spelling and lines. A null without a spelling is a key without a value.
    SourceEntry outline{};
    std::set<std::string, std::less<>> plainKeys{}; ///< Those of YAML that have no quotes

    /// target: the format of the file that it patches. In another one, the values have no spelling.
    [[nodiscard]] static Result<FilePatch, EditError> read(const ConfigFile &file, ConfigFormat target);
    /// Returns the same as read() does for these values as compact JSON.
    [[nodiscard]] static FilePatch ofJson(ConfigValue values);
    /// Does the rest of mergeFiles().
    [[nodiscard]] Result<ConfigFile, EditError> writeInto(const ConfigFile &base) const;
};

} // namespace nesoi
