// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "secrets/oldinstances.h"

#include "config/formats/format.h"
#include "config/text/names.h"
#include "resource/somenames.h"
#include "secrets/pins.h"

#include <algorithm>

namespace nesoi
{

std::optional<Problem> checkOldInstances(const Store &store, const IsHostAlive &isAlive, const Document &application)
{
    std::vector<RecordPointer> hosts = store.recordsMentioning(application.path, ResourceKind::Host);
    std::erase_if(hosts,
                  [](const RecordPointer &host) { return !topLevelMember(host->body(), "nesoi_secrets").isNull(); });
    const auto document = parseStrictJson(hosts.empty() ? "" : asStd(application.text));
    if (!document)
        return std::nullopt;
    const SecretPins pins = secretPinsOf(*document);
    const auto hasSecret = [&pins](const ConfigValue &value) {
        return std::ranges::any_of(secretsReferredIn(value), [&pins](const auto &name) { return pins.contains(name); });
    };
    const bool isForAll = hasSecret(document->at("config"));
    const auto patchHasSecret = [&](const std::string &name) { return hasSecret(document->at("for").at(name)); };
    SomeNames<10> found;
    for (const RecordPointer &host : hosts) {
        const ResourcePath path = host->path();
        const auto report = HostReport::parse(*host, application.path);
        if (report && isAlive(path) && WriterCheck().passes(store, *host, path, application.path)
            && (isForAll || std::ranges::any_of(patchNames(report->labels, asStd(path.name())), patchHasSecret)))
            found.add(path.text());
    }
    if (found.isEmpty())
        return std::nullopt;
    return Problem{409, "old-instances",
                   "Instances of " + application.path.text()
                       + " would get a reference in place of its secret: upgrade nesoi on " + found.toText()
                       + ", or stop them."};
}

} // namespace nesoi
