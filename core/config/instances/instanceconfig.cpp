// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/instances/instanceconfig.h"

#include "config/editing/editing.h"
#include "config/instances/patches.h"
#include "config/rollout/rolloutstate.h"
#include "config/text/names.h"

#include <fnmatch.h>

#include <utility>

namespace nesoi
{

namespace
{

/// Returns why the patch cannot be written into the file.
std::optional<std::string> writePatch(InstanceConfig &config, const ConfigValue &patch)
{
    using Type = ConfigValue::Type;
    constexpr const char *lacksKeys = "The file has no keys at its top level.";
    if (patch.type != Type::Object)
        return "It must be an object with the keys that it changes.";
    if (const Type type = patchTarget(config.values, config.file.format).type;
        config.file.format == ConfigFormat::Text || (type != Type::Object && type != Type::Null))
        return lacksKeys;
    auto file = mergeFiles(config.file, {.text = printCompact(patch)});
    if (!file)
        return file.error().detail;
    auto source = parseSource(file->format, file->text);
    if (!source || (config.values.type == Type::Array && source->values.type != Type::Array)) // It was a list.
        return lacksKeys;
    config.file = *std::move(file);
    config.values = std::move(source->values);
    return std::nullopt;
}

} // namespace

bool isVersionOfApplication(const std::string &path, const std::string &version)
{
    return path.starts_with("/app/") && isName(path.substr(5)) && fnmatch("[0-9]*-*-* *:*:*", version.c_str(), 0) == 0;
}

std::map<std::string, std::string> usedApplications(const ConfigValue &host)
{
    std::map<std::string, std::string> versions;
    for (const ConfigValue &used : host.at(host_attribute::used).children) {
        if (isVersionOfApplication(used.key, used.text))
            versions[used.key] = used.text;
    }
    return versions;
}

bool isHeldHost(const ConfigValue &host)
{
    return host.at(host_attribute::held).text == "true";
}

InstancePatches findPatches(const ConfigValue &document, const std::vector<std::string> &names)
{
    const ConfigValue &all = patchesOf(document);
    InstancePatches patches;
    for (const std::string &name : names) {
        if (const ConfigValue *patch = all.find(name))
            patches.push_back(patch);
    }
    return patches;
}

InstanceConfig InstanceConfig::of(const ConfigValue &document)
{
    return {effectiveFile(document).value_or(EffectiveFile()).file, document.at("config"), secretPinsOf(document),
            secretMarksOf(document)};
}

std::optional<std::string> InstanceConfig::applyPatches(const InstancePatches &patches)
{
    if (file.format != ConfigFormat::Json) {
        for (const ConfigValue *patch : patches) {
            if (const auto cause = writePatch(*this, *patch))
                return "The patch for " + abbreviate(patch->key) + " cannot be applied. " + *cause;
        }
    } else if (!patches.empty()) {
        const std::string before = printCompact(values);
        for (const ConfigValue *patch : patches)
            applyMergePatch(values, *patch);
        if (printCompact(values) != before)
            file = {.text = printIndented(values)};
    }
    SecretNames referred = pins.empty() ? SecretNames() : referenceKeysIn(values);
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
