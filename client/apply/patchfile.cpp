// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/patchfile.h"

#include "common/files/editing/excerpts.h"
#include "common/files/editing/spelling.h"
#include "common/files/formats/outline.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/files/patches/writtenvalues.h"
#include "common/values/memberindex.h"

#include <algorithm>

namespace nesoi::client
{

namespace
{

/// Returns the first value of a patch that would mean something else as JSON, or null. base: what it replaces.
const ConfigValue *findSpecialValue(const ConfigValue &value, const ConfigValue &base, ConfigFormat format)
{
    using Type = ConfigValue::Type;
    const bool isFlag
        = value.type == Type::Null && value.spelling.empty() && base.type == Type::Null && !value.key.empty();
    if (isBeyondJson(format, value) || (isFlag && (format == ConfigFormat::Yaml || format == ConfigFormat::Ini)))
        return &value;
    const MemberIndex members(base);
    for (const ConfigValue &child : value.children) {
        if (const ConfigValue *found = findSpecialValue(child, members.at(child.key), format))
            return found;
    }
    return nullptr;
}

/// Returns the first value of YAML whose tag a merge would drop, or null.
const ConfigValue *findLostTag(const ConfigValue &value)
{
    const bool isObject = value.type == ConfigValue::Type::Object;
    if ((isObject || value.type == ConfigValue::Type::Null) && value.spelling.starts_with('!'))
        return &value;
    for (std::size_t i = 0; isObject && i < value.children.size(); ++i) {
        if (const ConfigValue *found = findLostTag(value.children[i]))
            return found;
    }
    return nullptr;
}

/// Returns why a valid file cannot be a patch. config: the application's file, or an excerpt.
std::optional<Finding> checkPatchFile(const ConfigFile &config, const FolderFile &file)
{
    ConfigValue base = InstanceConfig::ofFile(config).values;
    // It must meet the rules for the file of a later folder.
    if (config.format != ConfigFormat::Text) {
        if (const auto merged = mergeConfigs({{}, config.bytes(), config.format, jsonObject({{"config", base}})}, file);
            !merged)
            return Finding::about(file.path, merged.error().text);
    }
    const ConfigValue values = parseSource(file.format, file.decoded().text)->values;
    if (values.type != ConfigValue::Type::Object && values.type != ConfigValue::Type::Null)
        return Finding::about(file.path, "A patch must be a single document with the keys that it changes.");
    const bool keepsSpelling = file.format == config.format;
    const ConfigValue *lost
        = keepsSpelling ? findLostTag(values) : findSpecialValue(values, patchTarget(base, config.format), file.format);
    if (lost == nullptr)
        return std::nullopt;
    const std::string why = keepsSpelling
        ? "A patch cannot give a tag to an object or to a missing value. Put the tag into the application's file."
        : "A patch in another format than the application's file can have no tags, dates, octal numbers, variables or "
          "keys without a value. Write a plain value.";
    return Finding{file.path, lost->line, 0, why, file.path + ": line " + std::to_string(lost->line) + ": " + why};
}

/// Returns the spelling of a patch, or an empty text if it needs none. sources: have passed checkPatchFile().
std::string neededSpelling(const ConfigFile &config, ConfigValue patch, const std::vector<FolderFile> &sources)
{
    if (config.format == ConfigFormat::Json || std::ranges::count(sources, config.format, &FolderFile::format) == 0)
        return {};
    FilePatch combined{.values = {ConfigValue::Type::Object}};
    for (const FolderFile &file : sources) {
        if (auto written = FilePatch::read(file.decoded(), config.format);
            written && !written->values.children.empty()) {
            combinePatches(combined.values, written->values);
            combined.plainKeys.merge(written->plainKeys);
        }
    }
    const auto plain = FilePatch::ofJson(patch).writeInto(config);
    patch.spelling = printSpelling(config, std::move(combined));
    const auto spelled = spelledPatch(config.format, patch).writeInto(config);
    // The order of variables comes from the spelling, too.
    const bool usesVariables = config.format == ConfigFormat::Env && dependsOnSpelling(config.format, patch);
    return plain && spelled && !usesVariables && areReadAlike(*plain, *spelled) ? "" : patch.spelling;
}

/// A file such as db.conf gets the format of its application only later. Its patch files tell which one that is.
ConfigFile fileToPatch(const FolderApplication &files)
{
    ConfigFile config = files.config.decoded();
    for (const auto &[label, sources] : files.patchFiles) {
        for (const FolderFile &file : sources) {
            if (config.format != ConfigFormat::Text || file.format == ConfigFormat::Json)
                continue;
            if (const auto values = parseConfig(file.format, config.text); values && !values->children.empty())
                config.format = file.format;
            return config;
        }
    }
    return config;
}

/// Returns the values of each label, from its valid files.
std::vector<ConfigValue> combinedPatches(const FolderApplication &files)
{
    std::vector<ConfigValue> patches;
    for (const auto &[label, sources] : files.patchFiles) {
        ConfigValue &patch = patches.emplace_back(ConfigValue{.type = ConfigValue::Type::Object, .key = label});
        for (const FolderFile &file : sources) {
            if (file.document.at("config").type == ConfigValue::Type::Object)
                combinePatches(patch, file.document.at("config"));
        }
    }
    return patches;
}

} // namespace

void collectPatches(Folder &folder, FolderApplication &files)
{
    for (const auto &[label, sources] : files.patchFiles) {
        for (std::size_t i = 0; !files.config.exists() && i < sources.size(); ++i)
            folder.unusable.push_back(Finding::about(
                sources[i].path, "A patch needs the file of its application. Add that file, or correct this name."));
    }
    if (files.patchFiles.empty() || !files.config.isValid())
        return;
    const ConfigFile config = fileToPatch(files);
    const std::vector<ConfigValue> patches = combinedPatches(files);
    const auto count = std::ranges::count_if(patches, [](const ConfigValue &patch) { return !patch.children.empty(); });
    const bool mayBeJson = files.config.format == ConfigFormat::Json || files.config.format == ConfigFormat::Text;
    if (!mayBeJson && std::size_t(count) * config.text.size() > maxPatchedBytes) {
        folder.invalid.push_back(Finding::about(files.config.path, tooManyPatches).movedTo(files.config.lastPath()));
        files.config.document = {};
        return;
    }
    forEachExcerpt(config, patches, [&](const ConfigValue &patch, const ConfigFile &excerpt) {
        const std::vector<FolderFile> &sources = files.patchFiles.at(patch.key);
        const std::size_t errors = folder.invalid.size();
        for (const FolderFile &file : sources) {
            if (const auto error
                = file.isValid() && checkPatchFile(excerpt, file) ? checkPatchFile(config, file) : std::nullopt)
                folder.invalid.push_back(*error);
        }
        if (folder.invalid.size() == errors)
            (files.patches[patch.key] = patch).spelling = neededSpelling(excerpt, patch, sources);
    });
}

} // namespace nesoi::client
