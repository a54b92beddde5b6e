// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "result.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi
{

/// The syntax of a configuration file. Folder is the JSON that stands for several files (folder.h).
enum class ConfigFormat : std::uint8_t { Json, Yaml, Toml, Properties, Env, Ini, Text, Folder };

/// Returns the name that the API uses, such as "yaml".
[[nodiscard]] std::string_view formatName(ConfigFormat format);
[[nodiscard]] std::optional<ConfigFormat> parseFormat(std::string_view name);
/// Returns the names that a single file can have, for a message: "json, yaml, … or text".
[[nodiscard]] std::string formatNames();

/// Returns whether all values of a format are strings, although it has keys.
[[nodiscard]] constexpr bool hasOnlyStringValues(ConfigFormat format)
{
    return format == ConfigFormat::Properties || format == ConfigFormat::Env || format == ConfigFormat::Ini;
}

/// Returns the format that the name of a file suggests, or Text.
[[nodiscard]] ConfigFormat formatOfFileName(std::string_view path);
/// Returns the usual end of a file's name, such as ".yaml".
[[nodiscard]] std::string_view fileExtension(ConfigFormat format);

/// Returns the format that a Content-Type names. `text/plain` names none: many clients send it by default.
[[nodiscard]] std::optional<ConfigFormat> formatOfMediaType(std::string_view contentType);
/// Returns a media type that no browser shows as a page.
[[nodiscard]] std::string_view mediaType(ConfigFormat format);

/// Upper limit for the whole document of an application that has a file.
inline constexpr std::size_t maxFileDocumentBytes = std::size_t{16} << 20;

struct ParseLimits {
    std::size_t maxDepth = 1000; ///< Levels of arrays and objects.
    std::size_t maxAliasBytes = maxFileDocumentBytes; ///< Total size of what YAML aliases copy, as compact JSON.
    bool allowsRepeatedKeys = false; ///< In JSON, the last value of a key counts. Otherwise a second one is an error.
    /// If set, the outline of YAML leaves out the children of collections that have no such key at any depth.
    bool (*isOutlinedKey)(std::string_view key) = nullptr;
};

/// Why a text is not valid in its format.
struct SyntaxError {
    std::size_t line = 1; ///< Counts from 1.
    std::size_t column = 1; ///< Counts characters from 1.
    std::string cause; ///< A phrase without a full stop. Valid UTF-8.

    /// Returns the error at this byte of a text.
    [[nodiscard]] static SyntaxError at(std::string_view text, std::size_t offset, std::string cause);
    /// Returns "line 3, column 7: a colon is missing".
    [[nodiscard]] std::string message() const;
};

/// Parses a file to the values that become `config`. JSON may have comments and trailing commas. text: valid UTF-8.
[[nodiscard]] Result<ConfigValue, SyntaxError> parseConfig(ConfigFormat format, std::string_view text,
                                                           const ParseLimits &limits = {});

/// Parses any JSON value by RFC 8259, such as the response of a node. Refuses a key that occurs twice.
[[nodiscard]] Result<ConfigValue, SyntaxError> parseStrictJson(std::string_view text, const ParseLimits &limits = {});

/// Returns the value of parseStrictJson(), or null if the text is not valid.
[[nodiscard]] ConfigValue parseJsonOrNull(std::string_view text, const ParseLimits &limits = {});

/// Parses the body of a response, and keeps order and spelling. Returns null if it is not JSON.
[[nodiscard]] ConfigValue parseResponse(std::string_view body);

} // namespace nesoi
