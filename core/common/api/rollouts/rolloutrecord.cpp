// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/rolloutrecord.h"

#include "common/files/formats/format.h"
#include "common/text/names.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <iterator>
#include <tuple>

namespace nesoi
{

namespace
{

void readChangeRecord(const ConfigValue &json, ChangeRecord &change)
{
    change.client = stringMember(json, "client");
    change.reason = stringMember(json, "reason");
    change.baseTag = stringMember(json, "base_tag");
    change.approvedBy = elementTexts(json.at("approved_by"));
}

/// Unlike strtod(), it ignores the locale.
std::optional<double> parseRecordNumber(std::string_view text)
{
    double number = 0;
    const bool isValid = std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc();
    return isValid ? std::optional(number) : std::nullopt;
}

std::chrono::seconds parseTimeoutOrDefault(std::string_view text)
{
    const double seconds = parseRecordNumber(text).value_or(0);
    return std::chrono::seconds(seconds > 0 ? std::lround(std::clamp(seconds, 1.0, 604800.0)) : defaultRolloutTimeout);
}

bool isHostPath(std::string_view path)
{
    constexpr std::string_view prefix = "/srv/";
    const std::size_t slash = path.rfind('/');
    return path.starts_with(prefix) && slash > prefix.size() && slash + 1 < path.size()
        && isName(path.substr(prefix.size(), slash - prefix.size()));
}

std::set<std::string> findReachedHosts(const RolloutRecord &state)
{
    const std::set<std::string> oldClients(state.oldClients.begin(), state.oldClients.end());
    const RolloutReach reach{state.step, state.turnsAtEnd};
    std::set<std::string> reached{state.failure.blamedPath()};
    for (const RolloutHost &tolerated : state.tolerated)
        reached.insert(tolerated.path);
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

RolloutRecord RolloutRecord::read(const ConfigValue &json)
{
    RolloutRecord state;
    readChangeRecord(json, state);
    state.version = stringMember(json, "version");
    state.step = countMember(json, "step");
    std::ranges::transform(json.at("steps").children, std::back_inserter(state.steps), elementTexts);
    std::ranges::transform(json.at("skipped").children, std::back_inserter(state.skipped), RolloutHost::parse);
    std::ranges::transform(json.at("tolerated").children, std::back_inserter(state.tolerated), RolloutHost::parse);
    state.unproven = elementTexts(json.at("unproven"));
    state.untestedPatches = elementTexts(json.at("untested_patches"));
    state.lastInstances = elementTexts(json.at("last_instances"));
    for (const ConfigValue &budget : json.at("restart_budgets").children)
        state.restartBudgets[budget.key] = InstanceShare::parse(budget.text).value_or(InstanceShare());
    state.oldClients = elementTexts(json.at("old_clients"));
    state.maxUnavailable
        = turnLimitOf(json.at("max_unavailable").text, json.at("step").text, json.at("turns_step").text);
    if (state.maxUnavailable)
        state.tolerate = InstanceShare::parse(stringMember(json, "tolerate")).value_or(InstanceShare());
    state.waves = RolloutWaves::parse(json.at("waves"));
    if (json.find("reached"))
        state.turnsAtEnd = countMember(json, "reached");
    state.returnsNow = flagMember(json, "now");
    state.isUrgent = flagMember(json, "urgent");
    state.failure = RolloutHost::parse(json.at("failure"));
    state.proposal = stringMember(json, "proposal");
    state.metrics = json.at("metrics").children;
    state.bake = numberMember(json, "bake");
    state.timeout = numberMember(json, "timeout");
    state.startTimeout = numberMember(json, "start_timeout");
    state.endedAt = stringMember(json, "ended_at");
    return state;
}

std::optional<RolloutRecord> RolloutRecord::parse(std::string_view text)
{
    const ConfigValue json = parseResponse(text);
    const std::optional<RolloutState> phase = parseRolloutState(json.at("state").text);
    RolloutRecord state = read(json);
    const auto isStep = [](const auto &hosts) { return !hosts.empty() && std::ranges::all_of(hosts, isHostPath); };
    if (!phase || state.version.empty() || state.step < 1 || state.step > state.steps.size()
        || !std::ranges::all_of(state.steps, isStep))
        return std::nullopt;
    state.phase = *phase;
    state.reached = findReachedHosts(state);
    state.text = text;
    return state;
}

std::chrono::seconds RolloutRecord::healthTimeout() const
{
    return parseTimeoutOrDefault(timeout.empty() ? startTimeout : timeout);
}

std::chrono::seconds RolloutRecord::budgetPatience() const
{
    return 2 * parseTimeoutOrDefault(startTimeout); // For a start that fails, and the way back.
}

bool RolloutRecord::isAheadOf(const RolloutRecord &other) const
{
    return version == other.version && std::tie(phase, step) > std::tie(other.phase, other.step);
}

std::vector<std::string> RolloutRecord::remainingHosts() const
{
    std::set<std::string_view> gone;
    for (const RolloutHost &entry : skipped)
        gone.insert(entry.path);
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

std::set<std::string> RolloutRecord::services() const
{
    std::set<std::string> paths;
    for (const std::vector<std::string> &hosts : steps) {
        for (const std::string &host : hosts)
            paths.insert(host.substr(0, host.rfind('/')));
    }
    for (const RolloutHost &host : skipped)
        paths.insert(host.path.substr(0, host.path.rfind('/')));
    return paths;
}

std::optional<ProposalRecord> ProposalRecord::parse(std::string_view text)
{
    const ConfigValue json = parseResponse(text);
    const std::optional<ProposalState> state = parseProposalState(json.at("state").text);
    ProposalRecord proposal;
    proposal.id = stringMember(json, "id");
    if (!state || !isName(proposal.id))
        return std::nullopt;
    readChangeRecord(json, proposal);
    proposal.state = *state;
    proposal.approvals = countMember(json, "approvals");
    proposal.options = json.at("options").children;
    proposal.warnings = WarningHeaders{.fields = printCompact(json.at("warnings"))}.parse();
    proposal.policy = stringMember(json, "policy");
    proposal.rejectedBy = stringMember(json, "rejected_by");
    proposal.detail = stringMember(json, "detail");
    proposal.rollout = stringMember(json, "rollout");
    proposal.createdAt = stringMember(json, "created_at");
    proposal.updatedAt = stringMember(json, "updated_at");
    proposal.text = text;
    return proposal;
}

bool isStateInProgress(std::string_view state)
{
    return parseProposalState(state) == ProposalState::Waiting
        || parseRolloutState(state).value_or(RolloutState::Aborted) <= RolloutState::Promoting;
}

std::optional<std::vector<RolloutReading>> RolloutReading::parseAll(std::string_view text, std::string_view version)
{
    const ConfigValue json = parseResponse(text);
    if (stringMember(json, "version") != version)
        return std::nullopt;
    std::vector<RolloutReading> readings;
    for (const ConfigValue &reading : json.at("readings").children) {
        readings.push_back({.at = stringMember(reading, "at"),
                            .step = countMember(reading, "step"),
                            .name = stringMember(reading, "name").substr(0, 100),
                            .limit = reading.at("limit").text.substr(0, 30),
                            .isGood = reading.at("verdict").text == "good",
                            .value = parseRecordNumber(reading.at("value").text),
                            .problem = stringMember(reading, "problem").substr(0, 1000)});
    }
    return readings;
}

} // namespace nesoi
