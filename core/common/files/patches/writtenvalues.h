// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/files/formats/outline.h"
#include "common/values/value.h"

#include <map>
#include <set>
#include <string>
#include <string_view>

namespace nesoi
{

/// How a value and its key stand in a file.
struct WrittenValue {
    ConfigValue::Type type = ConfigValue::Type::Null;
    std::string text{};
    std::string spelling{};
    std::string key{}; ///< The last part, with its quotes. Only YAML has it, because only there do they matter.
    std::set<std::string> usedTooEarly{}; ///< The variables of env that it uses above their definition

    bool operator==(const WrittenValue &) const = default;
};

/// By their keys as in ConfigDifference, but without masks. It also has the collections.
using WrittenValues = std::map<std::string, WrittenValue>;

/// Returns the values of the document that patches change.
[[nodiscard]] WrittenValues writtenValuesOf(const ConfigFile &file);
[[nodiscard]] WrittenValues writtenValuesOf(const ConfigValue &values);

/// Returns whether the usual programs get the same values from two files. They may expand templates before parsing.
[[nodiscard]] bool areReadAlike(const ConfigFile &one, const ConfigFile &other);
/// Returns whether a text has something like `${NAME}`, whose replacement depends on the quotes around it.
[[nodiscard]] bool hasPlaceholder(std::string_view text);
/// Returns whether JSON would lose the meaning of a value: it has a tag or a variable, or is a date or an octal number.
[[nodiscard]] bool isBeyondJson(ConfigFormat format, const ConfigValue &value);
/// Compat(0.4.0): Returns whether a patch of patchesOf() is wrong without its spelling, whichever program reads it.
/// That release refuses such patch files, and its instances must not get them.
[[nodiscard]] bool dependsOnSpelling(ConfigFormat format, const ConfigValue &patch);

} // namespace nesoi
