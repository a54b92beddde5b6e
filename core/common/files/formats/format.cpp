// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/format.h"

#include "common/files/formats/parsers.h"
#include "common/text/encoding.h"
#include "common/text/linenumbers.h"
#include "common/text/spelling.h"
#include "common/values/jsonscanner.h"
#include "common/values/jsonsyntax.h"

#include <algorithm>
#include <array>
#include <span>

namespace nesoi
{

namespace
{

struct FormatRow {
    std::string_view name;
    std::array<std::string_view, 2> extensions; ///< The usual one first.
    std::string_view mediaType; ///< Of responses.
    std::string_view otherSubtype; ///< Names the format in a Content-Type, as its name does.
    ParsedConfig (*parse)(std::string_view, const ParseLimits &, SourceEntry *);
};

ParsedConfig parseTextFile(std::string_view text, const ParseLimits &, SourceEntry *outline)
{
    if (outline)
        outline->end = text.size();
    return ConfigValue::string(std::string(text));
}

/// In the order of ConfigFormat.
constexpr std::array<FormatRow, 8> formatRows{{
    {"json", {".json", ".jsonc"}, "application/json", "jsonc", parseJsonFile},
    {"yaml", {".yaml", ".yml"}, "application/yaml", "yml", parseYamlFile},
    {"toml", {".toml"}, "application/toml", "", parseTomlFile},
    {"properties", {".properties"}, "text/x-java-properties", "java-properties", parsePropertiesFile},
    {"env", {".env"}, "text/x-env", "dotenv", parseEnvFile},
    {"ini", {".ini"}, "text/x-ini", "", parseIniFile},
    {"text", {".txt"}, "text/plain", "", parseTextFile},
    {"folder", {".json"}, "application/json", "", parseJsonFile},
}};

const FormatRow &rowOf(ConfigFormat format)
{
    return formatRows[static_cast<size_t>(format)];
}

template <typename Predicate>
std::optional<ConfigFormat> findFormat(Predicate matches)
{
    const auto *row = std::ranges::find_if(formatRows, matches);
    return row == formatRows.end() ? std::nullopt : std::optional(ConfigFormat(row - formatRows.begin()));
}

/// Removes up to maxSize of these characters from the beginning of a text, and returns them.
std::string_view takePrefix(std::string_view &text, std::string_view characters, size_t maxSize = SIZE_MAX)
{
    const std::string_view prefix = text.substr(0, std::min(text.find_first_not_of(characters), maxSize));
    text.remove_prefix(prefix.size());
    return prefix;
}

/// Names a no-break space in the line of an error or the one before it, because the user cannot see it.
SyntaxError withNoBreakSpace(SyntaxError error, std::string_view text)
{
    constexpr std::string_view space = "\u00A0";
    LineCounter lines;
    for (size_t place = text.find(space); place != std::string_view::npos; place = text.find(space, place + 1)) {
        if (const size_t line = lines.lineAt(text, place); line == error.line || line + 1 == error.line) {
            error.cause
                += "; line " + std::to_string(line) + " has a no-break space (U+00A0), which only looks like a space";
            break;
        }
    }
    return error;
}

ParsedConfig parseInFormat(ConfigFormat format, std::string_view text, const ParseLimits &limits, SourceEntry *outline)
{
    if (format != ConfigFormat::Text) {
        // These are byte order marks that decodeText() took for Latin-1.
        if (text.starts_with("ï»¿") || text.starts_with("ÿþ") || text.starts_with("þÿ"))
            return SyntaxError{.cause = "the file does not have the encoding that its byte order mark names"};
        if (const size_t nul = text.find('\0'); nul != std::string_view::npos)
            return SyntaxError::at(text, nul, "this is a NUL character; save the file as UTF-8, UTF-16 or Latin-1");
    }
    ParsedConfig values = rowOf(format).parse(text, limits, outline);
    return values ? std::move(values) : ParsedConfig(withNoBreakSpace(values.error(), text));
}

} // namespace

std::string_view formatName(ConfigFormat format)
{
    return rowOf(format).name;
}

std::optional<ConfigFormat> parseFormat(std::string_view name)
{
    return findFormat([name](const FormatRow &row) { return row.name == name; });
}

std::string formatNames()
{
    std::string names;
    for (const FormatRow &row : std::span(formatRows).first(size_t(ConfigFormat::Text)))
        names.append(names.empty() ? "" : ", ").append(row.name);
    return names + " or text";
}

ConfigFormat formatOfFileName(std::string_view path)
{
    const std::string name = toLowerCase(path.substr(path.rfind('/') + 1));
    const auto isExtension = [&name](std::string_view end) { return !end.empty() && name.ends_with(end); };
    return findFormat([&](const FormatRow &row) { return std::ranges::any_of(row.extensions, isExtension); })
        .value_or(name.starts_with(".env.") ? ConfigFormat::Env : ConfigFormat::Text);
}

std::string_view fileExtension(ConfigFormat format)
{
    return rowOf(format).extensions.front();
}

std::optional<ConfigFormat> formatOfMediaType(std::string_view contentType)
{
    std::string subtype = toLowerCase(trimBlanks(contentType.substr(0, contentType.find(';'))));
    subtype.erase(0, subtype.find_last_of("/+") + 1);
    if (subtype.starts_with("x-"))
        subtype.erase(0, 2);
    if (subtype.empty() || subtype == formatName(ConfigFormat::Folder))
        return std::nullopt;
    return findFormat([&](const FormatRow &row) { return row.name == subtype || row.otherSubtype == subtype; });
}

std::string_view mediaType(ConfigFormat format)
{
    return rowOf(format).mediaType;
}

SyntaxError SyntaxError::at(std::string_view text, size_t offset, std::string cause)
{
    SyntaxError error{.cause = std::move(cause)};
    for (size_t i = 0; i < std::min(offset, text.size()); ++i) {
        if (isLineEndAt(text, i)) {
            ++error.line;
            error.column = 1;
        } else if (!isUtf8Continuation(text[i])) {
            ++error.column;
        }
    }
    return error;
}

std::string SyntaxError::message() const
{
    return "line " + std::to_string(line) + ", column " + std::to_string(column) + ": " + cause;
}

ParsedConfig parseConfig(ConfigFormat format, std::string_view text, const ParseLimits &limits)
{
    return parseInFormat(format, text, limits, nullptr);
}

Result<ParsedSource, SyntaxError> parseSource(ConfigFormat format, std::string_view text, const ParseLimits &limits)
{
    SourceEntry outline;
    auto values = parseInFormat(format, text, limits, &outline);
    if (!values)
        return values.error();
    return ParsedSource{*std::move(values), std::move(outline)};
}

ConfigValue decimalOrString(std::string_view text)
{
    std::string_view json;
    if (JsonScanner(text).takeNumber(json) && json.size() == text.size() && isPortableNumber(text))
        return {ConfigValue::Type::Number, std::string(text)};
    constexpr std::string_view digits = "0123456789";
    std::string_view rest = text;
    std::string number(takePrefix(rest, "+-", 1) == "-" ? "-" : "");
    const std::string_view zeros = takePrefix(rest, "0");
    const std::string_view whole = takePrefix(rest, digits);
    const bool hasPoint = !takePrefix(rest, ".", 1).empty();
    const std::string_view fraction = takePrefix(rest, digits);
    const std::string_view exponent = rest;
    bool isNumber = !zeros.empty() || !whole.empty() || !fraction.empty();
    if (isNumber && !takePrefix(rest, "eE", 1).empty()) {
        takePrefix(rest, "+-", 1);
        isNumber = !takePrefix(rest, digits).empty();
    }
    if (isNumber && rest.empty()) {
        number += whole.empty() ? "0" : whole;
        if (hasPoint)
            number.append(".").append(fraction.empty() ? "0" : fraction);
        if (isPortableNumber(number.append(exponent)))
            return {ConfigValue::Type::Number, std::move(number)};
    }
    return ConfigValue::string(std::string(text));
}

std::string tooDeepCause(const ParseLimits &limits)
{
    return "values may be nested at most " + std::to_string(limits.maxDepth) + " levels deep";
}

size_t skipSpaceAndComments(std::string_view text, size_t place)
{
    while ((place = text.find_first_not_of(" \t\r\n", place)) < text.size() && text[place] == '#')
        place = text.find_first_of("\r\n", place);
    return std::min(place, text.size());
}

std::string_view trimBlanks(std::string_view text)
{
    takePrefix(text, " \t");
    return text.substr(0, text.find_last_not_of(" \t") + 1);
}

} // namespace nesoi
