// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/review/pinchanges.h"

#include "common/files/formats/configfile.h"
#include "common/text/webencoding.h"

#include <map>
#include <utility>

namespace nesoi
{

SecretPins pinsOfReferences(const ConfigValue &document)
{
    const SecretPins stored = secretPinsOf(document);
    SecretPins pins;
    for (const std::string &name : secretsReferredBy(document))
        pins[name] = stored.contains(name) ? stored.at(name) : std::string(textPin);
    const SecretNames marks = secretMarksOf(document);
    for (const std::string &key : referenceKeysOf(document))
        pins.emplace(key, marks.contains(key) ? resolvedMark : textPin);
    return pins;
}

SecretPins changedPins(const ConfigValue &before, const ConfigValue &after)
{
    SecretPins old = pinsOfReferences(before);
    SecretPins pins = pinsOfReferences(after);
    std::erase_if(pins, [&old](const auto &pin) { return old[pin.first] == pin.second; });
    return pins;
}

std::string withPinParameters(std::string path, const SecretPins &pins)
{
    for (const auto &[name, version] : pins) {
        const char *start = path.contains('?') ? "&pin=" : "?pin=";
        path.append(start).append(percentEncoded(name)).append(":").append(version);
    }
    return path;
}

void setPins(ConfigValue &document, const SecretPins &pins)
{
    if (pins.empty())
        return;
    ConfigValue member = document.at(secretPinsMember);
    member.type = ConfigValue::Type::Object;
    for (const auto &[name, version] : pins)
        member.set(name, ConfigValue::string(version));
    document.set(std::string(secretPinsMember), std::move(member));
}

bool isPinsMember(const ConfigValue &member)
{
    return member.key == secretPinsMember && member.type == ConfigValue::Type::Object;
}

DifferenceLines describePinChanges(const ConfigValue &before, const ConfigValue &after)
{
    std::map<std::string, std::pair<std::string, std::string>> changes;
    for (const auto &[name, version] : pinsOfReferences(before))
        changes[name].first = version;
    for (const auto &[name, version] : pinsOfReferences(after))
        changes[name].second = version;
    const auto shown = [](const std::string &version) { return version == textPin ? "ordinary text" : version; };
    DifferenceLines lines;
    for (const auto &[name, versions] : changes) {
        const auto &[old, next] = versions;
        const bool isInBoth = !old.empty() && !next.empty();
        if (old == next || (!isInBoth && !isSecretVersionId(old) && !isSecretVersionId(next)))
            continue;
        if (old.empty())
            lines.push_back({.text = "added " + next, .after = next});
        else if (next.empty())
            lines.push_back({.text = "removed " + old, .before = old});
        else
            lines.push_back({.text = shown(old) + " → " + shown(next), .before = shown(old), .after = shown(next)});
        lines.back().prepend("secret " + name);
    }
    return lines;
}

} // namespace nesoi
