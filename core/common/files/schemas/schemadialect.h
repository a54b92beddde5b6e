// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace nesoi
{

/// The rules by which a JSON Schema is read (docs/reference/schemas.md).
enum class SchemaDialect : std::uint8_t {
    Draft7,
    Draft2020, ///< Also draft 2019-09.
    Unversioned, ///< Like Draft2020, but `format` is checked as in Draft7.
};

inline constexpr std::string_view draft7Uri = "http://json-schema.org/draft-07/schema#";

/// Returns the dialect that a value of `$schema` names, or nothing if it is not supported.
[[nodiscard]] std::optional<SchemaDialect> parseSchemaDialect(std::string_view uri);

/// Returns whether a keyword was added after draft 7. A schema without `$schema` is Unversioned if it has such a
/// keyword, and otherwise of Draft7.
[[nodiscard]] bool isLaterSchemaKeyword(std::string_view keyword);

} // namespace nesoi
