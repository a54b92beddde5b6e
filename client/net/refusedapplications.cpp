// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/refusedapplications.h"
#include "base/document.h"
#include "common/api/status/statustype.h"

#include <algorithm>

namespace nesoi::client
{

Result<std::set<std::string>, HttpResponse> findRefusedApplications(Nodes &nodes, const std::string &path)
{
    const HttpResponse response = sendAndWait(nodes, comparisonRequest("/status?limit=100000&path=" + path));
    if (response.status != 200)
        return response;
    const ConfigValue status = parseResponse(response.body);
    std::set<std::string> refused;
    for (const ConfigValue &entry : status.at("entries").children) {
        if (parseStatusType(entry.at("type").text) == StatusType::VersionRefused
            && parseStatusSituation(entry.at("situation").text) != StatusSituation::EarlierRefused)
            refused.insert(entry.at("path").text);
    }
    return refused;
}

bool overridesHold(Nodes &nodes, const std::string &path)
{
    if (!nodes.isEmergency)
        return false;
    const ConfigValue status = parseResponse(sendAndWait(nodes, comparisonRequest("/status?path=" + path)).body);
    return std::ranges::any_of(status.at("entries").children, [](const ConfigValue &entry) {
        return flagMember(entry.at("details"), "restart_budget");
    });
}

} // namespace nesoi::client
