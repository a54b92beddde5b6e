// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/clustertime.h"
#include "base/document.h"
#include "net/refusal.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <vector>

namespace nesoi::client
{

namespace
{

/// Returns by how many seconds the cluster is ahead of the node that has responded to GET /cluster.
std::time_t clusterClockOffset(const ConfigValue &cluster)
{
    constexpr double maxOffsetMs = 1e13;
    std::vector<double> offsets;
    const auto addOffsetOf = [&](const ConfigValue &object) {
        if (const ConfigValue &offset = object.at("clock_offset_ms"); offset.type == ConfigValue::Type::Number)
            offsets.push_back(std::clamp(std::strtod(offset.text.c_str(), nullptr), -maxOffsetMs, maxOffsetMs));
    };
    addOffsetOf(cluster);
    if (offsets.empty()) // Compat(0.3.0): Such a node lists only the clocks, and follows their median.
        std::ranges::for_each(cluster.at("members").children, addOffsetOf);
    std::ranges::sort(offsets);
    return offsets.empty() ? 0 : std::lround(offsets[offsets.size() / 2] / 1000);
}

} // namespace

std::optional<std::time_t> requestClusterTime(Nodes &nodes)
{
    const HttpResponse response = sendAndWait(nodes, commandRequest("GET", "/cluster"));
    if (response.status == 0) {
        logRefusal(response);
        return std::nullopt;
    }
    const std::time_t nodeTime = curl_getdate(response.date.c_str(), nullptr);
    if (nodeTime < 0) // A proxy has removed the header.
        return std::time(nullptr);
    return nodeTime + clusterClockOffset(parseResponse(response.body));
}

} // namespace nesoi::client
