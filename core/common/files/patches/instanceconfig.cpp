// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/patches/instanceconfig.h"

#include "common/files/editing/editing.h"
#include "common/files/editing/spelling.h"
#include "common/files/formats/folder.h"
#include "common/files/patches/patches.h"
#include "common/files/patches/writtenvalues.h"
#include "common/text/names.h"
#include "common/values/memberindex.h"

#include <utility>

namespace nesoi
{

namespace
{

/// Returns why the patch cannot be written into the file.
std::optional<std::string> writePatch(InstanceConfig &config, const FilePatch &patch)
{
    using Type = ConfigValue::Type;
    constexpr const char *lacksKeys = "The file has no keys at its top level.";
    if (patch.values.type != Type::Object)
        return "It must be an object with the keys that it changes.";
    if (const Type type = patchTarget(config.values, config.file.format).type;
        config.file.format == ConfigFormat::Text || (type != Type::Object && type != Type::Null))
        return lacksKeys;
    auto file = patch.writeInto(config.file);
    if (!file)
        return file.error().detail;
    auto source = parseSource(file->format, file->text);
    if (!source || (config.values.type == Type::Array && source->values.type != Type::Array)) // It was a list.
        return lacksKeys;
    config.file = *std::move(file);
    config.values = std::move(source->values);
    return std::nullopt;
}

/// A value without a spelling gets the quotes of the one that it replaces. Those must be the quotes of the file, and
/// not those of another patch. So a patch takes the final values in advance wherever this can matter.
void takeFinalValues(ConfigValue &patch, const ConfigValue &last, bool isSpelled)
{
    using enum ConfigValue::Type;
    if (patch.type == Object) {
        const MemberIndex members(last);
        for (ConfigValue &member : patch.children)
            takeFinalValues(member, members.at(member.key), isSpelled);
    } else if (patch.type != Null && last.type != Null && last.type != Object
               && (isSpelled || hasPlaceholder(last.text))) {
        patch = last;
    }
}

std::optional<std::string> writePatches(InstanceConfig &config, const InstancePatches &patches)
{
    std::vector<FilePatch> spelled;
    ConfigValue combined;
    for (const ConfigValue &patch : patches)
        combinePatches(combined, spelled.emplace_back(spelledPatch(config.file.format, patch)).values);
    for (std::size_t i = 0; i < patches.size(); ++i) {
        if (i + 1 < patches.size())
            takeFinalValues(spelled[i].values, combined, !patches[i].spelling.empty());
        if (const auto cause = writePatch(config, spelled[i]))
            return "The patch for " + abbreviate(patches[i].key) + " cannot be applied. " + *cause;
    }
    return std::nullopt;
}

std::optional<std::string> patchFolder(InstanceConfig &config, const InstancePatches &patches)
{
    for (const ConfigValue &patch : patches)
        applyMergePatch(config.values, patch);
    const auto files = filesOfFolder(config.values);
    if (!files)
        return (patches.empty() ? "" : "The patches cannot be applied. ") + files.error().detail;
    config.values = entriesOfFiles(*files);
    config.file.text = printIndented(config.values);
    return std::nullopt;
}

} // namespace

InstancePatches findPatches(const ConfigValue &document, const std::vector<std::string> &names)
{
    if (ignoresPatches(document))
        return {};
    InstancePatches patches;
    for (const std::string &name : names) {
        if (const ConfigValue *patch = document.at("for").find(name))
            patches.emplace_back(*patch).spelling = document.at(spellingMember).at(name).text;
    }
    return patches;
}

InstanceConfig InstanceConfig::of(const ConfigValue &document)
{
    return {effectiveFile(document).value_or(EffectiveFile()).file, document.at("config"), secretPinsOf(document),
            secretMarksOf(document)};
}

InstanceConfig InstanceConfig::ofFile(const ConfigFile &file)
{
    auto values = parseConfig(file.format, file.text);
    return {file, values ? *std::move(values) : ConfigValue()};
}

std::optional<std::string> InstanceConfig::applyPatches(const InstancePatches &patches)
{
    if (file.format != ConfigFormat::Json) {
        if (auto cause
            = file.format == ConfigFormat::Folder ? patchFolder(*this, patches) : writePatches(*this, patches))
            return cause;
    } else if (!patches.empty()) {
        const std::string before = printCompact(values);
        for (const ConfigValue &patch : patches)
            applyMergePatch(values, patch);
        if (printCompact(values) != before)
            file = {.text = printIndented(values)};
    }
    SecretNames referred = pins.empty() ? SecretNames() : referenceKeysIn(values, file.format);
    std::erase_if(marks, [&referred](const std::string &mark) { return !referred.contains(mark); });
    for (const std::string &mark : marks)
        referred.insert(secretOfKey(mark));
    std::erase_if(pins, [&referred](const auto &pin) { return !referred.contains(pin.first); });
    return std::nullopt;
}

bool InstanceConfig::operator==(const InstanceConfig &other) const
{
    return file.bytes() == other.file.bytes() && pins == other.pins && marks == other.marks
        && printCompact(values) == printCompact(other.values);
}

} // namespace nesoi
