// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutrecord.h"
#include "base/apipath.h"
#include "base/document.h"
#include "config/names.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <tuple>

namespace nesoi
{

namespace
{

RolloutRecord::HostCause parseHostCause(const ConfigValue &object)
{
    return {memberOf(object, "host").text, memberOf(object, "cause").text, memberOf(object, "detail").text};
}

bool isHostPath(const std::string &path)
{
    return matchesPath(path, {"/srv/*/*"}) && isName(nameInPath(path));
}

} // namespace

std::optional<RolloutRecord> RolloutRecord::parse(std::string_view text)
{
    const ConfigValue json = parseResponse(text);
    const std::optional<RolloutState> phase = parseRolloutState(memberOf(json, "state").text);
    RolloutRecord state;
    state.version = memberOf(json, "version").text;
    state.step = std::strtoul(memberOf(json, "step").text.c_str(), nullptr, 10);
    for (const ConfigValue &step : memberOf(json, "steps").children) {
        std::vector<std::string> &hosts = state.steps.emplace_back();
        for (const ConfigValue &host : step.children)
            hosts.push_back(host.text);
        if (hosts.empty() || !std::ranges::all_of(hosts, isHostPath))
            return std::nullopt;
    }
    if (!phase || state.version.empty() || state.step < 1 || state.step > state.steps.size())
        return std::nullopt;
    state.phase = *phase;
    for (const ConfigValue &host : memberOf(json, "skipped").children)
        state.skipped.push_back(parseHostCause(host));
    state.failure = parseHostCause(memberOf(json, "failure"));
    state.bake = memberOf(json, "bake").text;
    if (const double seconds = std::strtod(memberOf(json, "timeout").text.c_str(), nullptr); seconds > 0)
        state.timeout = std::chrono::seconds(std::lround(std::clamp(seconds, 1.0, 604800.0)));
    state.endedAt = memberOf(json, "ended_at").text;
    state.text = text;
    return state;
}

bool RolloutRecord::isAheadOf(const RolloutRecord &other) const
{
    return version == other.version && std::tie(phase, step) > std::tie(other.phase, other.step);
}

std::vector<std::string> RolloutRecord::reachedHosts() const
{
    std::vector<std::string> hosts;
    for (std::size_t index = 0; index < step; ++index)
        hosts.insert(hosts.end(), steps[index].begin(), steps[index].end());
    return hosts;
}

} // namespace nesoi
