// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/newfile.h"

#include "config/configfile.h"
#include "config/encoding.h"

#include <strings.h>

#include <filesystem>

namespace nesoi
{

namespace
{

bool isBlankText(std::string_view text)
{
    return text.find_first_not_of(" \t\r\n") == std::string_view::npos;
}

} // namespace

bool hasUnknownExtension(const std::string &file)
{
    return !isNamelessFile(file) && formatOfFileName(file) == ConfigFormat::Text
        && strcasecmp(std::filesystem::path(file).extension().c_str(), ".txt") != 0;
}

ConfigFormat formatOfNewFile(const std::string &file, std::string_view bytes, const ConfigValue &current)
{
    if (!isNamelessFile(file) && !hasUnknownExtension(file))
        return formatOfFileName(file);
    const std::optional<EffectiveFile> present = effectiveFile(current);
    if (isNamelessFile(file))
        return present ? present->storedFormat : ConfigFormat::Json;
    if (!present)
        return ConfigFormat::Text;
    // Almost any text is valid YAML: a single string.
    const Result<ConfigValue, SyntaxError> values = parseConfig(present->storedFormat, decodeText(bytes).text);
    return values && values->type != ConfigValue::Type::String ? present->storedFormat : ConfigFormat::Text;
}

std::string describeLostKeys(const std::string &file, std::string_view bytes, const ConfigValue &current)
{
    if (!hasUnknownExtension(file) || memberOf(current, "config").children.empty())
        return {};
    const ConfigFormat format = effectiveFile(current)->storedFormat;
    const Result<ConfigValue, SyntaxError> values = parseConfig(format, decodeText(bytes).text);
    if (values && values->type != ConfigValue::Type::String)
        return {};
    const std::string cause = values
        ? "has no keys in " + std::string(formatName(format))
        : "is not valid " + std::string(formatName(format)) + " in line " + std::to_string(values.error().line);
    return file + ' ' + cause
        + ", so it counts as plain text, and `config` loses its keys. To keep them, correct "
          "the file or use --format.";
}

bool isEmptyInput(const std::string &file, std::string_view bytes)
{
    return isNamelessFile(file) && isBlankText(bytes);
}

std::optional<Error> checkEmptyInput(const std::string &file, std::string_view bytes, const ConfigValue &current)
{
    const std::optional<EffectiveFile> present = isEmptyInput(file, bytes) ? effectiveFile(current) : std::nullopt;
    const ConfigValue &config = memberOf(current, "config");
    const bool hasValues = !config.children.empty() || !isBlankText(config.text);
    if (!present || (present->source == EffectiveFile::Source::File ? isBlankText(present->file.text) : !hasValues))
        return std::nullopt;
    return Error{"Nothing was stored, because the input is empty, as after a command that has failed. To empty the "
                 "configuration, name an empty file, such as /dev/null."};
}

} // namespace nesoi
