// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace nesoi::client
{

/// A part of a key such as `servers[2]."a b"`.
struct KeyPart {
    enum class Kind : std::uint8_t { Plain, Quoted, Index };

    Kind kind = Kind::Plain;
    std::string text{}; ///< A decoded name, or an index with its brackets
};

/// An argument of `nesoi set`: KEY=VALUE, or KEY:=JSON. KEY is written as in ConfigDifference.
struct Assignment {
    std::vector<KeyPart> key; ///< At least one part
    std::string value;
    bool isJson = false;

    static Result<Assignment, Error> parse(const std::string &argument);
};

/// Parses a KEY that stands alone. "." has no parts, and names all values.
Result<std::vector<KeyPart>, Error> parseKey(const std::string &key);

/// Returns the value that `nesoi set` would change for a key, or says which one the user may have meant.
Result<const ConfigValue *, Error> findValue(const ConfigValue &values, const std::vector<KeyPart> &key);

/// The indexes and the names of the members that lead to a value.
using ValuePath = std::vector<std::variant<std::size_t, std::string>>;

/// Carries out assignments on the values of a file in this format, and returns the places that they name. Elements are
/// removed last, so that all indexes count alike. After an error, the values are only partly changed.
Result<std::vector<ValuePath>, Error> assignValues(ConfigValue &values, const std::vector<Assignment> &assignments,
                                                   ConfigFormat format);

struct AssignmentPatch {
    ConfigValue patch{ConfigValue::Type::Object}; ///< A JSON merge patch (RFC 7396)
    bool copiesArray = false; ///< It has the other elements of an array, too, so it fits only this version.
};

/// Returns the patch that has the effect of assignValues(), or why a patch cannot express it.
Result<AssignmentPatch, Error> patchOfAssignments(const ConfigValue &values, const std::vector<Assignment> &assignments,
                                                  ConfigFormat format = ConfigFormat::Json);

} // namespace nesoi::client
