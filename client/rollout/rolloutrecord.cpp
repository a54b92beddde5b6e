// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutrecord.h"
#include "base/apipath.h"
#include "base/document.h"
#include "config/rollout/rolloutturns.h"
#include "config/text/names.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <iterator>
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

std::vector<std::string> parseTexts(const ConfigValue &array)
{
    std::vector<std::string> texts;
    texts.reserve(array.children.size());
    for (const ConfigValue &element : array.children)
        texts.push_back(element.text);
    return texts;
}

/// turns: the field `reached`, or null.
std::set<std::string> findReachedHosts(const RolloutRecord &state, const ConfigValue *turns)
{
    const std::set<std::string> oldClients(state.oldClients.begin(), state.oldClients.end());
    RolloutReach reach{.step = state.step};
    if (turns)
        reach.turns = std::strtoul(turns->text.c_str(), nullptr, 10);
    std::set<std::string> reached{state.failure.host};
    for (const RolloutRecord::HostCause &tolerated : state.tolerated)
        reached.insert(tolerated.host);
    std::size_t index = 0;
    for (std::size_t step = 1; step <= state.steps.size(); ++step) {
        for (const std::string &host : state.steps[step - 1]) {
            if (reach.includes(index++, step, !oldClients.contains(host)))
                reached.insert(host);
        }
    }
    reached.erase("");
    return reached;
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
        const std::vector<std::string> &hosts = state.steps.emplace_back(parseTexts(step));
        if (hosts.empty() || !std::ranges::all_of(hosts, isHostPath))
            return std::nullopt;
    }
    if (!phase || state.version.empty() || state.step < 1 || state.step > state.steps.size())
        return std::nullopt;
    state.phase = *phase;
    for (const ConfigValue &host : memberOf(json, "skipped").children)
        state.skipped.push_back(parseHostCause(host));
    state.failure = parseHostCause(memberOf(json, "failure"));
    if (state.hasFailedByMetric()) // The record names the first host of the step, for older clients.
        state.failure.host.clear();
    state.proposal = memberOf(json, "proposal").text;
    state.approvedBy = parseTexts(memberOf(json, "approved_by"));
    state.hasMetrics = !memberOf(json, "metrics").children.empty();
    for (const ConfigValue &host : memberOf(json, "tolerated").children)
        state.tolerated.push_back(parseHostCause(host));
    state.unproven = parseTexts(memberOf(json, "unproven"));
    state.oldClients = parseTexts(memberOf(json, "old_clients"));
    state.reached = findReachedHosts(state, json.find("reached"));
    state.hasTurns = turnLimitOf(json).has_value();
    state.returnsNow = memberOf(json, "now").text == "true";
    state.baseTag = memberOf(json, "base_tag").text;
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

std::vector<std::string> RolloutRecord::remainingHosts() const
{
    std::set<std::string_view> gone;
    for (const HostCause &entry : skipped)
        gone.insert(entry.host);
    std::vector<std::string> remaining;
    for (const std::vector<std::string> &hosts : steps)
        std::ranges::copy_if(hosts, std::back_inserter(remaining),
                             [&gone](const std::string &host) { return !gone.contains(host); });
    return remaining;
}

std::size_t RolloutRecord::hostsInSteps(std::size_t count) const
{
    std::size_t hosts = 0;
    for (std::size_t index = 0; index < count; ++index)
        hosts += steps[index].size();
    return hosts;
}

} // namespace nesoi
