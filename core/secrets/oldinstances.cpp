// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "secrets/oldinstances.h"

#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
#include "common/text/names.h"
#include "instances/countingservices.h"
#include "instances/instances.h"
#include "resource/somenames.h"
#include "secrets/pins.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// keys: of the references that only a host with this attribute resolves.
std::optional<Problem> checkInstancesWithout(const char *attribute, const SecretNames &keys, const Store &store,
                                             const IsHostAlive &isAlive, const Document &application)
{
    if (keys.empty())
        return std::nullopt;
    const auto isOld = [attribute](const Record &host) { return topLevelMember(host.body(), attribute).isNull(); };
    InstanceRange instances = instancesOf(store, isAlive, application.path, {.filter = isOld});
    const auto document = parseStrictJson(instances.isEmpty() ? "" : asStd(application.text));
    if (!document)
        return std::nullopt;
    const auto hasSecret = [&keys](const ConfigValue &value) {
        return std::ranges::any_of(referenceKeysIn(value), [&keys](const auto &key) { return keys.contains(key); });
    };
    const bool isForAll = hasSecret(document->at("config"));
    const auto patchHasSecret = [&](const std::string &name) { return hasSecret(document->at("for").at(name)); };
    const CountingServices counting(store, application.path, CountingServices::Purpose::Rollouts);
    SomeNames<10> found;
    for (const Instance &instance : instances) {
        const ResourcePath &path = instance.path;
        if (instance.runs() && !instance.isOutOfService && counting.includesHost(path)
            && (isForAll || std::ranges::any_of(patchNames(instance.labels(), asStd(path.name())), patchHasSecret)))
            found.add(path.text());
    }
    if (found.isEmpty())
        return std::nullopt;
    return Problem{409, "old-instances",
                   "Instances of " + application.path.text()
                       + " would get a reference in place of its secret: upgrade nesoi on " + found.toText()
                       + ", or stop them. Hosts that are out of service do not count."};
}

} // namespace

std::optional<Problem> checkOldInstances(const Store &store, const IsHostAlive &isAlive, const Document &application)
{
    const SecretNames marks = secretMarksIn(application.text);
    if (auto problem = checkInstancesWithout(host_attribute::encodingSupport, marks, store, isAlive, application))
        return problem;
    SecretNames names;
    for (const auto &[name, id] : secretPinsIn(application.text))
        names.insert(name);
    return checkInstancesWithout(host_attribute::secretSupport, names, store, isAlive, application);
}

} // namespace nesoi
