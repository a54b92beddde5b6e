// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/instances/instanceconfig.h"

#include "config/rollout/rolloutstate.h"
#include "config/text/names.h"

#include <fnmatch.h>

namespace nesoi
{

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
    InstancePatches patches;
    for (const std::string &name : names) {
        if (const ConfigValue *patch = document.at("for").find(name))
            patches.push_back(patch);
    }
    return patches;
}

void InstanceConfig::applyPatches(const InstancePatches &patches)
{
    if (!patches.empty() && file.format == ConfigFormat::Json) {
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
}

bool InstanceConfig::operator==(const InstanceConfig &other) const
{
    return file.bytes() == other.file.bytes() && pins == other.pins && marks == other.marks
        && printCompact(values) == printCompact(other.values);
}

} // namespace nesoi
