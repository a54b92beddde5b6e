// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/patchfile.h"

#include "config/formats/outline.h"
#include "config/formats/readers.h"
#include "config/instances/instanceconfig.h"
#include "config/instances/patches.h"

namespace nesoi
{

namespace
{

/// Returns the first value of a patch that would mean something else as JSON, or null. base: what it replaces.
const ConfigValue *findSpecialValue(const ConfigValue &value, const ConfigValue &base, ConfigFormat format)
{
    using enum ConfigFormat;
    using Type = ConfigValue::Type;
    const std::string &written = value.spelling;
    const bool isOctal = value.type == Type::Number && written.size() > 1 && written[0] == '0' && written[1] >= '0'
        && written[1] <= '9';
    const bool isFlag = value.type == Type::Null && written.empty() && base.type == Type::Null && !value.key.empty();
    if ((format == Yaml && (written.starts_with('!') || isOctal)) || (isFlag && (format == Yaml || format == Ini))
        || (format == Toml && value.type == Type::String && written.find_first_of("\"'") != 0)
        || (format == Env && !variablesUsedIn(written).empty()))
        return &value;
    for (const ConfigValue &child : value.children) {
        if (const ConfigValue *found = findSpecialValue(child, base.at(child.key), format))
            return found;
    }
    return nullptr;
}

bool isWrittenInQuotes(const ConfigValue &value)
{
    return value.spelling.starts_with('"') || value.spelling.starts_with('\'');
}

/// Returns the first value of a patch that gains or loses quotes which its readers care about, or null.
const ConfigValue *findRequotedValue(const ConfigValue &value, const ConfigValue &base, const ConfigValue &result,
                                     ConfigFormat format)
{
    if (value.type != ConfigValue::Type::Null && result.type == ConfigValue::Type::String
        && isWrittenInQuotes(value) != isWrittenInQuotes(result)) {
        // In YAML, a single word needs quotes only if some reader takes it for another type.
        const bool isWord = !value.text.empty()
            && value.text.find_first_not_of("0123456789+-._:aefilnorstuyAEFILNORSTUYZ") == std::string::npos;
        if (format == ConfigFormat::Ini
            || (format == ConfigFormat::Yaml && isWord && isWrittenInQuotes(result) && !isWrittenInQuotes(base)))
            return &value;
    }
    if (value.type != ConfigValue::Type::Object)
        return nullptr;
    for (const ConfigValue &child : value.children) {
        if (const ConfigValue *found = findRequotedValue(child, base.at(child.key), result.at(child.key), format))
            return found;
    }
    return nullptr;
}

} // namespace

Result<ConfigValue, Error> parsePatchFile(const FolderFile &config, const FolderFile &file)
{
    const ConfigValue values = parseSource(file.format, file.decoded().text)->values;
    if (values.type == ConfigValue::Type::Null)
        return ConfigValue{ConfigValue::Type::Object};
    if (values.type != ConfigValue::Type::Object)
        return Error{"A patch must be a single document with the keys that it changes."};
    const auto refuse = [](const ConfigValue &value, const char *why) {
        return Error{"line " + std::to_string(value.line) + ": " + why};
    };
    InstanceConfig patched{config.decoded(), parseSource(config.format, config.decoded().text)->values};
    const ConfigValue base = patchTarget(patched.values, config.format);
    if (const ConfigValue *special = findSpecialValue(values, base, file.format))
        return refuse(*special,
                      "A patch is stored as JSON, which has no tags, dates, octal numbers, variables or keys without a "
                      "value. Write a plain value.");
    const ConfigValue &patch = file.document.at("config");
    if (file.format != config.format || patched.applyPatches({&patch})) // A node says why it does not fit.
        return patch;
    const ConfigValue *requoted
        = findRequotedValue(values, base, patchTarget(patched.values, config.format), file.format);
    if (requoted == nullptr)
        return patch;
    return refuse(
        *requoted,
        file.format == ConfigFormat::Ini
            ? "A patched value gets its quotes from the application's file. Give that file this key, with the same "
              "quoting."
            : "Instances would get this value as a string. Put it in quotes, or write true, false or a plain number.");
}

} // namespace nesoi
