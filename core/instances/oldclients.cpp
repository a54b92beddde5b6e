// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/oldclients.h"

#include "common/api/instances/hostattributes.h"
#include "common/text/names.h"

namespace nesoi
{

bool mayBeCrash(const Record &record)
{
    return record.pathKind() == ResourceKind::Host && record.kind == Record::Kind::ShortLivedTombstone;
}

std::vector<RecordPointer> guessRestarts(const Store &store, HybridTime since)
{
    const IsHostAlive isNeverAlive = [](const ResourcePath &) { return false; };
    std::vector<RecordPointer> hosts = store.tombstones();
    std::erase_if(hosts, [&](const RecordPointer &deleted) {
        if (deleted->time <= since || deleted->pathKind() != ResourceKind::Host)
            return true;
        const std::optional<Instance> instance = instanceAt(store, isNeverAlive, deleted->path());
        // These two states do not say whether the instance has served before.
        return instance && instance->state != InstanceState::Unhealthy && instance->state != InstanceState::Starting;
    });
    return hosts;
}

bool patchesOnlyJson(const Record &host)
{
    return topLevelMember(host.body(), host_attribute::siteSupport).isNull();
}

bool ignoresSpelling(const Record &host)
{
    return patchesOnlyJson(host) || topLevelMember(host.body(), host_attribute::budgetSupport).isNull();
}

std::vector<std::string> patchNamesOfOldInstance(const Record &host, const ResourcePath &application)
{
    const auto report = ignoresSpelling(host) ? HostReport::parse(host, application) : std::nullopt;
    return report ? patchNames(labelsOfInstance(host), asStd(host.name())) : std::vector<std::string>();
}

} // namespace nesoi
