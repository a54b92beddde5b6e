// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/patches/patches.h"

#include "common/files/editing/filepatch.h"
#include "common/files/editing/spelling.h"
#include "common/files/formats/configfile.h"
#include "common/values/memberindex.h"

#include <algorithm>
#include <map>
#include <utility>

namespace nesoi
{

namespace
{

void turnScalarsIntoStrings(ConfigValue &value)
{
    if (value.type == ConfigValue::Type::Number || value.type == ConfigValue::Type::Boolean)
        value.type = ConfigValue::Type::String;
    std::ranges::for_each(value.children, turnScalarsIntoStrings);
}

bool hasKeyWithoutValue(const ConfigValue &patch)
{
    return patch.type == ConfigValue::Type::Object ? std::ranges::any_of(patch.children, hasKeyWithoutValue)
                                                   : patch.type == ConfigValue::Type::Null && patch.spelling.empty();
}

} // namespace

bool ignoresPatches(const ConfigValue &document)
{
    const ConfigValue &patches = document.at("for");
    const ConfigValue &file = document.at("config_file");
    return patches.type == ConfigValue::Type::Object && !patches.children.empty() && hasFileMarker(file)
        && !flagMember(file, patchedFlag) && file.at("format").text != "json"
        && effectiveFile(document).value_or(EffectiveFile()).file.format != ConfigFormat::Json;
}

ConfigValue patchesOf(const ConfigValue &document)
{
    if (document.at("for").type != ConfigValue::Type::Object || ignoresPatches(document))
        return {ConfigValue::Type::Object};
    ConfigValue patches = document.at("for");
    const MemberIndex spellings(document.at(spellingMember));
    for (ConfigValue &patch : patches.children)
        patch.spelling = spellings.at(patch.key).text;
    return patches;
}

ConfigValue spellingOfPatches(const ConfigValue &patches, ConfigFormat format)
{
    ConfigValue member{ConfigValue::Type::Object};
    for (const ConfigValue &patch : patches.children) {
        if (std::string text = updatedSpelling(format, patch); !text.empty())
            member.children.push_back({ConfigValue::Type::String, std::move(text), {}, patch.key});
    }
    std::ranges::sort(member.children, {}, &ConfigValue::key); // As a node stores them.
    return member.children.empty() ? ConfigValue() : member;
}

void setPatches(ConfigValue &document, ConfigValue patches)
{
    const auto format = parseFormat(document.at("config_file").at("format").text);
    if (ConfigValue spelling = spellingOfPatches(patches, format.value_or(ConfigFormat::Json));
        spelling.children.empty())
        document.remove(spellingMember);
    else
        document.set(spellingMember, std::move(spelling));
    if (patches.children.empty())
        document.remove("for");
    else
        document.set("for", std::move(patches));
    const auto file = std::ranges::find(document.children, "config_file", &ConfigValue::key);
    if (file == document.children.end() || !hasFileMarker(*file))
        return;
    file->remove(patchedFlag);
    if (ignoresPatches(document))
        file->set(patchedFlag, jsonBoolean(true));
    std::ranges::sort(file->children, {}, &ConfigValue::key); // As a node stores them.
}

PatchNames changedPatches(const ConfigValue &before, const ConfigValue &after)
{
    std::map<std::string, std::pair<std::string, std::string>> texts;
    for (const ConfigValue &patch : before.children)
        texts[patch.key].first = printCompact(patch) + patch.spelling;
    for (const ConfigValue &patch : after.children)
        texts[patch.key].second = printCompact(patch) + patch.spelling;
    PatchNames names;
    for (const auto &[name, pair] : texts) {
        if (pair.first != pair.second)
            names.insert(name);
    }
    return names;
}

std::set<PatchCombination> changedCombinations(const ConfigValue &before, const ConfigValue &after,
                                               const std::vector<PatchCombination> &instances)
{
    const PatchNames changed = changedPatches(before, after);
    const PatchNames present = changedPatches({}, after);
    const auto isChanged = [&changed](const std::string &name) { return changed.contains(name); };
    std::set<PatchCombination> combinations;
    for (PatchCombination names : instances) {
        std::erase_if(names, [&](const std::string &name) { return !isChanged(name) && !present.contains(name); });
        if (names.size() > 1 && std::ranges::any_of(names, isChanged))
            combinations.insert(std::move(names));
    }
    return combinations;
}

void combinePatches(ConfigValue &patch, const ConfigValue &later)
{
    if (patch.type != ConfigValue::Type::Object || later.type != ConfigValue::Type::Object) {
        patch = later;
        return;
    }
    std::map<std::string, std::size_t> indexes;
    for (const ConfigValue &member : patch.children)
        indexes.emplace(member.key, indexes.size());
    for (const ConfigValue &member : later.children) {
        if (const auto index = indexes.find(member.key); index != indexes.end())
            combinePatches(patch.children[index->second], member);
        else
            patch.children.push_back(member);
    }
}

ConfigValue &patchTarget(ConfigValue &config, ConfigFormat format)
{
    if (format != ConfigFormat::Yaml || config.type != ConfigValue::Type::Array)
        return config;
    const auto first = std::ranges::find_if(
        config.children, [](const ConfigValue &document) { return document.type != ConfigValue::Type::Null; });
    return first != config.children.end() ? *first : config;
}

void patchValues(ConfigValue &config, ConfigValue patch, ConfigFormat format)
{
    if (hasOnlyStringValues(format))
        turnScalarsIntoStrings(patch);
    ConfigValue &target = patchTarget(config, format);
    if (!patch.spelling.empty()) { // Only a spelling can add a key without a value.
        const FilePatch spelled = spelledPatch(format, patch);
        if (hasKeyWithoutValue(spelled.values) && !applyFilePatch({format, target, {}}, spelled).has_value())
            return;
    }
    applyMergePatch(target, patch);
}

} // namespace nesoi
