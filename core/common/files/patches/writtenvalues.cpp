// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/patches/writtenvalues.h"

#include "common/files/differences/difference.h"
#include "common/files/editing/spelling.h"
#include "common/files/formats/parsers.h"
#include "common/files/formats/readers.h"
#include "common/files/patches/patches.h"
#include "common/values/memberindex.h"
#include "common/values/secretreferences.h"

#include <algorithm>
#include <array>
#include <functional>

namespace nesoi
{

namespace
{

/// entry: empty for a value that has none of its own. yaml: the text of the file; empty for other formats.
void collectWrittenValues(WrittenValues &all, const std::string &key, const ConfigValue &value,
                          const SourceEntry &entry, std::string_view yaml)
{
    static const SourceEntry none;
    const bool hasKey = !yaml.empty() && !entry.key.empty();
    all[key] = {value.type, value.text, value.spelling,
                std::string(hasKey ? yaml.substr(entry.begin, entry.keyEnd - entry.begin) : "")};
    std::map<std::string_view, const SourceEntry *> entries;
    for (const SourceEntry &child : entry.children)
        entries[child.key] = &child;
    for (std::size_t i = 0; i < value.children.size(); ++i) {
        const ConfigValue &child = value.children[i];
        if (value.type == ConfigValue::Type::Object)
            collectWrittenValues(all, keyOfMember(key, child.key, false), child,
                                 entries.contains(child.key) ? *entries[child.key] : none, yaml);
        else
            collectWrittenValues(all, key + '[' + std::to_string(i) + ']', child,
                                 i < entry.children.size() ? entry.children[i] : none, yaml);
    }
}

void noteEarlyUses(WrittenValues &all, const ConfigValue &variables)
{
    const MemberIndex definitions(variables);
    for (const ConfigValue &variable : variables.children) {
        for (const std::string_view used : variablesUsedIn(variable.spelling)) {
            if (definitions.at(used).line > variable.line)
                all[keyOfMember({}, variable.key, false)].usedTooEarly.emplace(used);
        }
    }
}

/// No reader sees a reference, and its secret gets the quotes that it needs.
std::string withoutSecretReferences(std::string_view text)
{
    std::string rest;
    std::size_t begin = 0;
    for (const SecretReference &reference : findSecretReferences(text)) {
        rest += text.substr(begin, reference.begin - begin);
        begin = reference.end;
    }
    return rest.append(text.substr(begin));
}

/// Returns whether all usual readers take a spelling for just the value that Nesoi reads.
bool isUnmistakable(ConfigFormat format, const WrittenValue &value)
{
    using enum ConfigValue::Type;
    const std::string &spelling = value.spelling;
    const bool isQuoted = hasAnyOf(spelling.substr(0, 1), "\"'");
    const auto isAscii = [](unsigned char byte) { return byte < 0x80; };
    if (format == ConfigFormat::Ini || hasPlaceholder(value.text)
        || isBeyondJson(format, {.type = value.type, .spelling = spelling}))
        return false;
    if (format == ConfigFormat::Env)
        return isQuoted ? spelling.size() == value.text.size() + 2 && !hasAnyOf(value.text, "\\`\"'")
                        : !hasAnyOf(withoutSecretReferences(spelling), " \t\\`\"'~#&|;<>()[]{}?*!^");
    if (format == ConfigFormat::Properties) // Java has two encodings, and some libraries split lists at commas.
        return std::ranges::all_of(spelling, isAscii) && !spelling.contains("\\,");
    if (format == ConfigFormat::Yaml && value.type == Number) // YAML 1.1 takes 1e3, 0o17 and -.5 for strings.
        return spelling.starts_with("0x") || (!hasAnyOf(spelling, "eEo") && spelling.find_first_not_of("+-.") < 2);
    if (format == ConfigFormat::Yaml && value.type == String) // Ruby has :symbols, and numbers such as 1,000.
        return !hasTypeInYaml(spelling) && !spelling.starts_with(':') && !consistsOf(spelling, "0123456789,");
    return true;
}

bool hasValueThatNeedsSpelling(ConfigFormat format, const ConfigValue &value)
{
    const bool isFlag = value.type == ConfigValue::Type::Null && value.spelling.empty() && !value.key.empty();
    const bool isTyped
        = format == ConfigFormat::Yaml && value.type == ConfigValue::Type::String && hasTypeInYaml(value.spelling);
    return isFlag || isTyped || isBeyondJson(format, value)
        || std::ranges::any_of(value.children, std::bind_front(hasValueThatNeedsSpelling, format));
}

} // namespace

WrittenValues writtenValuesOf(const ConfigFile &file)
{
    const bool isProperties = file.format == ConfigFormat::Properties;
    const std::string_view text(file.text.data(),
                                isProperties ? endOfFirstPropertiesDocument(file.text) : file.text.size());
    auto source = parseSource(file.format, text);
    if (!source)
        return {};
    const ConfigValue &target = patchTarget(source->values, file.format);
    const SourceEntry &entry = &target == &source->values
        ? source->outline
        : source->outline.children.at(std::size_t(&target - source->values.children.data()));
    WrittenValues all;
    collectWrittenValues(all, {}, target, entry, file.format == ConfigFormat::Yaml ? text : "");
    if (file.format == ConfigFormat::Env)
        noteEarlyUses(all, target);
    return all;
}

WrittenValues writtenValuesOf(const ConfigValue &values)
{
    WrittenValues all;
    collectWrittenValues(all, {}, values, {}, {});
    return all;
}

bool areReadAlike(const ConfigFile &one, const ConfigFile &other)
{
    const auto areAlike = [format = one.format](const WrittenValue &a, const WrittenValue &b) {
        return a.spelling == b.spelling || (isUnmistakable(format, a) && isUnmistakable(format, b));
    };
    const auto keyOf = [](const WrittenValue &value) {
        return WrittenValue{ConfigValue::Type::String, value.key, value.key};
    };
    return one.text == other.text
        || std::ranges::equal(writtenValuesOf(one), writtenValuesOf(other), [&](const auto &a, const auto &b) {
               const bool haveKeys = !a.second.key.empty() && !b.second.key.empty();
               return a.first == b.first && areAlike(a.second, b.second)
                   && (!haveKeys || areAlike(keyOf(a.second), keyOf(b.second)));
           });
}

bool hasPlaceholder(std::string_view text)
{
    constexpr std::array marks{"$", "{{", "{%", "%{", "#{", "<%", "(("};
    return std::ranges::any_of(marks, [text](const char *mark) { return text.contains(mark); });
}

bool isBeyondJson(ConfigFormat format, const ConfigValue &value)
{
    using enum ConfigFormat;
    const std::string_view written = value.spelling;
    const std::string_view digits = written.substr(hasAnyOf(written.substr(0, 1), "+-") ? 1 : 0);
    const bool isOctal = value.type == ConfigValue::Type::Number && digits.starts_with('0')
        && hasAnyOf(digits.substr(1, 1), "0123456789");
    return (format == Yaml && (written.starts_with('!') || isOctal))
        || (format == Toml && value.type == ConfigValue::Type::String && !consistsOf(written.substr(0, 1), "\"'"))
        || (format == Env && !variablesUsedIn(written).empty());
}

bool dependsOnSpelling(ConfigFormat format, const ConfigValue &patch)
{
    return !patch.spelling.empty()
        && (format == ConfigFormat::Ini || hasValueThatNeedsSpelling(format, spelledPatch(format, patch).values));
}

} // namespace nesoi
