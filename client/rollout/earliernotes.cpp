// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/earliernotes.h"
#include "base/apipath.h"
#include "base/output.h"
#include "common/review/earlierchanges.h"
#include "net/resourcechanges.h"

namespace nesoi::client
{

void pointOutEarlierChanges(EventLoop &loop, Nodes &nodes, const std::string &path, const ConfigValue &next)
{
    const auto get = [&](const std::string &part) {
        const HttpResponse response = sendAndWait(loop, nodes, commandRequest("GET", path + part));
        return response.status == 200 ? response.body : std::string();
    };
    const ApplicationPast past{
        .rollout = RolloutRecord::parse(get("/rollout")),
        .entries = parseResponse(get("/history?limit=" + std::to_string(ApplicationPast::maxEntries))).children,
        .readVersion =
            [&get](const std::string &etag) {
                return parseResponse(get("/history/" + versionName(etag).value_or("unknown")));
            },
        .readSchemas
        = [&] { return ResourceChanges(nodes, path, false, ResourceChanges::Schemas::WithHistory).schemas(); }};
    for (const std::string &note : describeEarlierChanges("Note: the change of " + path, next, past))
        log(note);
}

void pointOutEarlierChanges(Nodes &nodes, const std::string &path, const ConfigValue &next)
{
    EventLoop loop;
    pointOutEarlierChanges(loop, nodes, path, next);
}

} // namespace nesoi::client
