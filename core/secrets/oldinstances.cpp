// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "secrets/oldinstances.h"

#include "config/format.h"
#include "config/names.h"
#include "resource/somenames.h"
#include "secrets/pins.h"

#include <algorithm>

namespace nesoi
{

std::shared_ptr<const OldInstances::Hosts> OldInstances::oldHosts(const Store &store)
{
    const std::lock_guard lock(m_mutex);
    if (const quint64 changes = store.size().hostChanges; std::exchange(m_hostChanges, changes) != changes) {
        Hosts hosts;
        for (const RecordPointer &host : store.liveRecords(ResourceKind::Host)) {
            if (topLevelMember(host->body(), "nesoi_secrets").isNull() && host->body().contains("\"/app/"))
                hosts.push_back(host->path());
        }
        m_hosts = std::make_shared<const Hosts>(std::move(hosts));
    }
    return m_hosts;
}

std::optional<Problem> OldInstances::check(const Store &store, const IsHostAlive &isAlive, const Document &application)
{
    const std::shared_ptr<const Hosts> hosts = oldHosts(store);
    const auto document = parseStrictJson(hosts->empty() ? "" : asStd(application.text));
    if (!document)
        return std::nullopt;
    const SecretPins pins = secretPinsOf(*document);
    const auto hasSecret = [&pins](const ConfigValue &value) {
        return std::ranges::any_of(secretsReferredIn(value), [&pins](const auto &name) { return pins.contains(name); });
    };
    const bool isForAll = hasSecret(document->at("config"));
    const auto patchHasSecret = [&](const std::string &name) { return hasSecret(document->at("for").at(name)); };
    SomeNames<10> found;
    for (const ResourcePath &path : *hosts) {
        const RecordPointer host = store.find(path);
        const auto report = host ? HostReport::parse(*host, application.path) : std::nullopt;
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
