// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rolloutstate.h"
#include "apipath.h"
#include "config/names.h"
#include "document.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <tuple>

namespace nesoi
{

namespace
{

RolloutState::HostCause parseHostCause(const ConfigValue &object)
{
    return {memberOf(object, "host").text, memberOf(object, "cause").text, memberOf(object, "detail").text};
}

bool isHostPath(const std::string &path)
{
    return matchesPath(path, {"/srv/*/*"}) && isName(nameInPath(path));
}

} // namespace

std::optional<RolloutState> RolloutState::parse(std::string_view text)
{
    static constexpr std::array<std::string_view, 6> phases{"running", "promoting",  "superseded",
                                                            "aborted", "taken-back", "promoted"};
    const ConfigValue json = parseResponse(text);
    const auto *phase = std::ranges::find(phases, memberOf(json, "state").text);
    RolloutState state;
    state.version = memberOf(json, "version").text;
    state.step = std::strtoul(memberOf(json, "step").text.c_str(), nullptr, 10);
    for (const ConfigValue &step : memberOf(json, "steps").children) {
        std::vector<std::string> &hosts = state.steps.emplace_back();
        for (const ConfigValue &host : step.children)
            hosts.push_back(host.text);
        if (hosts.empty() || !std::ranges::all_of(hosts, isHostPath))
            return std::nullopt;
    }
    if (phase == phases.end() || state.version.empty() || state.step < 1 || state.step > state.steps.size())
        return std::nullopt;
    state.phase = static_cast<Phase>(phase - phases.begin());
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

bool RolloutState::isAheadOf(const RolloutState &other) const
{
    return version == other.version && std::tie(phase, step) > std::tie(other.phase, other.step);
}

std::vector<std::string> RolloutState::reachedHosts() const
{
    std::vector<std::string> hosts;
    for (std::size_t index = 0; index < step; ++index)
        hosts.insert(hosts.end(), steps[index].begin(), steps[index].end());
    return hosts;
}

} // namespace nesoi
