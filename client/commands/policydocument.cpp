// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/policydocument.h"
#include "commands/common/options.h"
#include "common/api/presets/policypreset.h"
#include "common/text/names.h"

#include <utility>

namespace nesoi::client
{

namespace
{

/// parse: makes the value of the field from the text.
void changeField(ConfigValue &object, const char *key, const std::optional<std::string> &text,
                 ConfigValue (*parse)(std::string_view))
{
    if (text && text->empty())
        object.remove(key);
    else if (text)
        object.set(key, parse(*text));
}

void changeList(ConfigValue &policy, const char *key, std::vector<std::string> entries)
{
    if (entries.empty())
        return;
    std::erase(entries, "");
    if (entries.empty())
        policy.remove(key);
    else
        policy.set(key, jsonArray(entries));
}

/// Returns "/srv/prod-*" for "/app/prod-*", and an empty text for a path without applications.
std::string servicesNamedLike(const std::string &covers)
{
    return covers.starts_with("/app/") ? "/srv/" + covers.substr(5) : "";
}

} // namespace

Result<ConfigValue, Error> changePolicy(ConfigValue policy, const PolicyArguments &arguments)
{
    policy.type = ConfigValue::Type::Object;
    policy.remove("updated_at");
    policy.set("name", jsonString(arguments.name));
    changeField(policy, "covers", arguments.covers, jsonString);
    if (policy.find("covers") == nullptr)
        return Error{"There is no policy " + arguments.name + ". To create it, add --covers, such as '/app/prod-*'."};
    if (!arguments.preset.empty())
        applyProductionPreset(policy);
    changeField(policy, "floor", arguments.floor, jsonString);
    changeField(policy, "restart_budget", arguments.restartBudget, jsonString);
    for (const auto &[key, text] : arguments.numbers)
        changeField(policy, key.c_str(), text, parseResponse);
    for (const auto &[key, text] : arguments.strings)
        changeField(policy, key.c_str(), text, jsonString);
    changeField(policy, "waves", arguments.waves, jsonString);
    changeField(policy, "wave_steps", arguments.waves == "" ? arguments.waves : arguments.waveSteps, jsonString);
    if (arguments.forbidsUntested || arguments.allowsUntested)
        changeField(policy, "forbid_untested", arguments.forbidsUntested ? "true" : "", parseResponse);
    changeList(policy, "services", arguments.services);
    changeList(policy, "approvers", arguments.approvers);
    changeList(policy, "emergency", arguments.emergencyClients);
    if (arguments.revertsAutomatically || arguments.endsAutomaticReverts)
        changeField(policy, "auto_revert", arguments.revertsAutomatically ? "true" : "", parseResponse);

    ConfigValue metric = arguments.metric == "" ? ConfigValue() : policy.at("metric");
    metric.type = ConfigValue::Type::Object;
    changeField(metric, "query", arguments.metric, jsonString);
    changeField(metric, "limit", arguments.metricLimit, parseResponse);
    changeField(metric, "name", arguments.metricName, jsonString);
    if (metric.children.empty())
        policy.remove("metric");
    else if (metric.find("query") != nullptr && metric.find("limit") != nullptr)
        policy.set("metric", std::move(metric));
    else
        return Error{"A metric needs both --metric and --metric-limit. To remove it, use --metric \"\"."};
    return policy;
}

Result<PolicyArguments, Error> planFloorPolicy(const ConfigValue &policies, const PolicyArguments &arguments)
{
    const bool hasFloor = arguments.floor != "";
    if (hasFloor && arguments.floor
        && (!arguments.floor->ends_with('%') || !checkInstanceShare(*arguments.floor, 0).empty()))
        return wrongValue("--floor needs a percentage from 0 to 100, such as 50%", *arguments.floor);
    const std::string coveredBefore = stringMember(policies.at(arguments.name), "covers");
    const std::string services = servicesNamedLike(arguments.covers.value_or(coveredBefore));
    PolicyArguments floor;
    floor.covers = services;
    floor.restartBudget = arguments.restartBudget;
    if (hasFloor) {
        floor.preset = arguments.preset;
        floor.floor = arguments.floor;
    }
    for (const ConfigValue &policy : policies.children) {
        if (isName(policy.key) && stringMember(policy, "covers") == services) { // Nodes refuse a second one.
            floor.name = policy.key;
            return floor;
        }
    }
    floor.name = arguments.name + "-floor";
    const ConfigValue *stored = policies.find(floor.name);
    if (isName(floor.name)
        && (stored == nullptr || stringMember(*stored, "covers") == servicesNamedLike(coveredBefore)))
        return floor;
    return Error{"Nothing has changed, because the name " + floor.name + " is "
                 + (stored != nullptr ? "taken" : "too long")
                 + ". First set the floor with `nesoi policy set NAME --covers '" + services + "' --floor 50%`."};
}

} // namespace nesoi::client
