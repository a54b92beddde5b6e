// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/update.h"
#include "base/output.h"
#include "net/copies.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"

#include <utility>

namespace nesoi::client
{

Result<ResourceUpdate, Error> updateResource(Nodes &nodes, const std::string &path, const DocumentChange &change)
{
    constexpr int maxAttempts = 10;
    EventLoop loop;
    for (int attempt = 1;; ++attempt) {
        const HttpResponse current = sendAndWait(loop, nodes, comparisonRequest(path));
        const bool exists = current.status == 200;
        if (!exists && (current.status != 404 || isUnknownRoute(current)))
            return ResourceUpdate{path, {}, {current}};
        const ConfigValue before = exists ? parseResponse(current.body) : ConfigValue();
        const Result<ConfigValue, Error> after = change(before);
        if (!after)
            return after.error();
        HttpRequest request = commandRequest("PUT", withCopies(path, nodes), printCompact(*after));
        const WriteOutcome response
            = WriteSender(loop, nodes)
                  .replace(std::move(request), exists ? current.etag : "", hasValuesOf(path, *after));
        if (response.status != 412 || attempt == maxAttempts)
            return ResourceUpdate{path, before, response};
    }
}

int reportUpdate(CommonOptions &common, const ResourceUpdate &update)
{
    const auto &[path, before, response] = update;
    if (response.status != 200 && response.status != 201)
        return reportRefusal(response, common.printsJson,
                             hasProblemType(response, "unknown-member") ? "Or upgrade nesoid on all nodes." : "");
    logWarnings(response.warnings);
    if (common.printsJson) {
        printBody(response.body);
    } else if (response.status == 201) {
        printLines({"created " + path});
    } else {
        const auto lines = ResourceChanges(common.nodes, path, true).describe(before, parseResponse(response.body));
        printLines(lines);
        printLines({lines.empty() ? "Nothing differs." : "replaced " + path});
    }
    return confirmCopies(response, common.nodes) ? Success : Failure;
}

} // namespace nesoi::client
