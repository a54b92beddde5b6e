// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/historypages.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "net/refusal.h"

#include <utility>

namespace nesoi
{

int forEachHistoryEntry(Nodes &nodes, const std::string &path, const std::string &parameters,
                        const std::string &attribute, const std::function<bool(const ConfigValue &)> &function)
{
    EventLoop loop;
    const std::string target = "/history?limit=1000&path=" + percentEncoded(path) + parameters;
    std::string position;
    bool hasWarned = false;
    while (true) {
        const HttpResponse response = sendAndWait(loop, nodes, commandRequest("GET", target + position));
        if (response.status != 200)
            return logRefusal(response);
        if (response.lacksHistory && !std::exchange(hasWarned, true))
            log("Warning: the list may be incomplete, because some versions are no longer kept, or a node has not "
                "responded.");
        const ConfigValue page = parseResponse(response.body);
        if (page.type != ConfigValue::Type::Array)
            break;
        if (page.children.empty())
            return Success;
        for (const ConfigValue &entry : page.children) {
            if (!attribute.empty() && entry.find(attribute) == nullptr) // Compat(0.2.0): It ignores the parameters.
                return logError("The node is too old for this search. Upgrade nesoid.");
            if (!function(entry))
                return Success;
        }
        std::string next = "&before=" + versionName(page.children.back().at("etag").text).value_or("");
        if (!position.empty() && next >= position)
            break;
        position = std::move(next);
    }
    return logUnexpectedResponse("is not a history");
}

} // namespace nesoi
