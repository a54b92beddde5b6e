// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/advice/guessformat.h"

#include "common/files/differences/difference.h"

#include <strings.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

namespace nesoi
{

namespace
{

/// Returns the lines that are neither empty nor comments, without white space around them.
std::vector<std::string> significantLines(std::string_view text)
{
    std::vector<std::string> lines;
    for (const std::string &line : linesOfText(text)) {
        const std::size_t begin = line.find_first_not_of(" \t\r");
        if (begin != std::string::npos && line[begin] != '#' && line[begin] != ';' && line.compare(begin, 2, "//") != 0)
            lines.push_back(line.substr(begin, line.find_last_not_of(" \t\r") + 1 - begin));
    }
    return lines;
}

bool isSectionLine(const std::string &line)
{
    return line.starts_with('[') && line.ends_with(']');
}

bool isVariableLine(std::string_view line)
{
    if (line.starts_with("export "))
        return true;
    const std::size_t end = line.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
    return end != 0 && end != std::string_view::npos && line[end] == '=';
}

bool isYamlLine(const std::string &line)
{
    const std::size_t colon = std::min((line + ' ').find(": "), line.find(":\t"));
    return line.starts_with("---") || line.starts_with("- ") || (colon != std::string::npos && colon < line.find('='));
}

} // namespace

ConfigFormat guessFormat(std::string_view text)
{
    const std::vector<std::string> lines = significantLines(text);
    if (lines.empty())
        return ConfigFormat::Text;
    const std::string &first = lines.front();
    const auto isValid = [text](ConfigFormat format) { return static_cast<bool>(parseConfig(format, text)); };
    if (isValid(ConfigFormat::Json) || first.starts_with('{') || first == "[")
        return ConfigFormat::Json;
    if (isYamlLine(first))
        return ConfigFormat::Yaml;
    if (isVariableLine(first) && isValid(ConfigFormat::Env))
        return ConfigFormat::Env;
    if (isValid(ConfigFormat::Toml))
        return ConfigFormat::Toml;
    if (std::ranges::any_of(lines, isSectionLine))
        return ConfigFormat::Ini;
    return first.contains('=') ? ConfigFormat::Properties : ConfigFormat::Text;
}

bool namesFormat(std::string_view path)
{
    return formatOfFileName(path) != ConfigFormat::Text
        || strcasecmp(std::filesystem::path(path).extension().c_str(), ".txt") == 0;
}

FormatFit checkFormatFit(ConfigFormat present, std::string_view text)
{
    const Result<ConfigValue, SyntaxError> values = parseConfig(present, text);
    if (!values)
        return {.error = values.error()};
    // Almost any text is valid YAML: a single string.
    return {.fits = present == ConfigFormat::Text || values->type != ConfigValue::Type::String};
}

} // namespace nesoi
