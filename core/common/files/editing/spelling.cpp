// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/spelling.h"

#include "common/files/editing/valuewriter.h"
#include "common/values/memberindex.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

/// Keeps the members for which a function, which may change them, returns true.
template <typename Keeps>
void keepMembers(ConfigValue &object, const Keeps &keeps)
{
    std::vector<ConfigValue> kept;
    for (ConfigValue &member : object.children) {
        if (keeps(member))
            kept.push_back(std::move(member));
    }
    object.children = std::move(kept);
}

/// Drops removals, and values from another format. Returns whether anything is left.
bool keepSpelledValues(ConfigValue &value, ConfigFormat format)
{
    if (value.type == ConfigValue::Type::Null)
        return value.spelling.empty() && (format == ConfigFormat::Yaml || format == ConfigFormat::Ini);
    if (value.type != ConfigValue::Type::Object || value.children.empty())
        return !value.spelling.empty() || value.text.empty();
    keepMembers(value, [format](ConfigValue &member) { return keepSpelledValues(member, format); });
    return !value.children.empty();
}

/// Gives the keys of a spelling the values of the patch. Returns whether anything is left.
bool followPatch(ConfigValue &spelled, const ConfigValue &patch)
{
    using enum ConfigValue::Type;
    if (spelled.type == Object && patch.type == Object && !spelled.children.empty()) {
        keepMembers(spelled, [members = MemberIndex(patch)](ConfigValue &member) {
            return members.find(member.key) != nullptr && followPatch(member, members.at(member.key));
        });
        return !spelled.children.empty();
    }
    if (spelled.type == Object || patch.type == Object || spelled.type == Null || patch.type == Null)
        return spelled.type == patch.type;
    spelled = patch;
    return true;
}

/// spelled: has no other keys or values than the patch.
void takeSpelling(ConfigValue &patch, const ConfigValue &spelled)
{
    if (patch.type == ConfigValue::Type::Null) {
        patch.spelling.clear();
    } else if (patch.type != ConfigValue::Type::Object) {
        patch = spelled;
    } else {
        const MemberIndex members(spelled);
        for (ConfigValue &member : patch.children) {
            if (const ConfigValue *written = members.find(member.key))
                takeSpelling(member, *written);
        }
    }
}

} // namespace

std::string printSpelling(const ConfigFile &file, FilePatch written)
{
    if (written.values.children.empty() || !keepSpelledValues(written.values, file.format))
        return {};
    const WriterOptions options{.plainKeys = std::move(written.plainKeys)};
    const ValueWriter writer(file, "  ", options);
    if (file.format == ConfigFormat::Yaml)
        return writer.blockEntries(written.values, 0) + '\n';
    std::string statements;
    std::string sections;
    for (const ConfigValue &member : written.values.children) {
        if (member.type != ConfigValue::Type::Object) {
            statements += writer.statement(member, writer.separator()) + '\n';
            continue;
        }
        sections += '[' + writer.key(member.key) + "]\n";
        for (const ConfigValue &child : member.children)
            sections += writer.statement(child, writer.separator()) + '\n';
    }
    return statements + sections;
}

std::string updatedSpelling(ConfigFormat format, const ConfigValue &patch)
{
    if (patch.spelling.empty() || patch.type != ConfigValue::Type::Object || format == ConfigFormat::Json)
        return {};
    bool hasValues = false;
    const auto follow
        = [&](ConfigValue &values) { hasValues = followPatch(values, patch) && !values.children.empty(); };
    const auto edited = editFile({.format = format, .text = patch.spelling}, follow, {.maxAliasBytes = 0});
    return edited && hasValues ? edited->file.text : std::string();
}

FilePatch spelledPatch(ConfigFormat format, const ConfigValue &patch)
{
    FilePatch result = FilePatch::ofJson(patch);
    const ConfigFile spelling{.format = format, .text = updatedSpelling(format, patch)};
    if (spelling.text.empty())
        return result;
    if (auto written = FilePatch::read(spelling, format)) {
        takeSpelling(result.values, written->values);
        result.format = format;
        result.plainKeys = std::move(written->plainKeys);
    }
    return result;
}

} // namespace nesoi
