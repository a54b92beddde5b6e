// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "commands/common/update.h"
#include "commands/policydocument.h"
#include "common/text/names.h"
#include "net/copies.h"
#include "net/outcome.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace nesoi::client
{

namespace
{

/// acceptsApplication: the path of an application is valid, too.
Option policyNameArgument(std::string &name, bool acceptsApplication = false)
{
    return {.synopsis = "NAME",
            .target = &name,
            .help = acceptsApplication ? "The name of the policy, or an application such as\n/app/prod-shop for the "
                                         "policy that covers it"
                                       : "The name of the policy",
            .completion = {Completion::Kind::Paths, {"/policies/*"}, "/policies/"},
            .check = [&name, acceptsApplication]() -> std::optional<Error> {
                if (isName(name) || (acceptsApplication && namesApplication(name) && name.ends_with(nameInPath(name))))
                    return std::nullopt;
                return wrongValue("NAME must be the name of a policy, such as prod", name);
            }};
}

void printPolicies(const ConfigValue &policies)
{
    std::vector<std::vector<std::string>> rows{
        {"NAME", "COVERS", "APPROVALS", "MIN BAKE", "METRIC", "FLOOR", "RESTART BUDGET", "SERVICES"}};
    for (const ConfigValue &policy : policies.children) {
        const ConfigValue *metric = policy.find("metric");
        const std::string name = metric && metric->find("name") ? metric->at("name").text : "metric";
        rows.push_back({policy.key, policy.at("covers").text,
                        policy.find("approvals") ? policy.at("approvals").text : "0",
                        policy.find("min_bake") ? policy.at("min_bake").text + 's' : "-",
                        metric ? name + ", limit " + metric->at("limit").text : "-",
                        policy.find("floor") ? policy.at("floor").text : "-",
                        policy.find("restart_budget") ? policy.at("restart_budget").text : "-",
                        policy.find("services") ? listOf(elementTexts(policy.at("services")), 3) : "-"});
    }
    const auto endsWithoutRule = [](const auto &row) { return row.back() == "-"; };
    while (rows.front().back() != "METRIC" && std::all_of(rows.begin() + 1, rows.end(), endsWithoutRule))
        std::ranges::for_each(rows, [](auto &row) { row.pop_back(); });
    printTable(rows);
}

/// Prints /policies as a table, and one policy as JSON. Returns the exit code.
int showPolicies(CommonOptions &common, const std::string &path)
{
    const HttpResponse response = sendAndWait(common.nodes, commandRequest("GET", path));
    if (response.status != 200)
        return reportRefusal(response, common.printsJson);
    const ConfigValue json = parseResponse(response.body);
    if (common.printsJson || json.type != ConfigValue::Type::Object)
        printBody(response.body);
    else if (path == "/policies")
        printPolicies(json);
    else
        printBody(printIndented(json));
    return Success;
}

Result<ResourceUpdate, Error> updatePolicy(Nodes &nodes, const PolicyArguments &arguments)
{
    warnOfOldSamples(arguments.metric.value_or(""));
    return updateResource(nodes, "/policies/" + arguments.name,
                          [&arguments](const ConfigValue &policy) { return changePolicy(policy, arguments); });
}

/// Creates or changes a policy. Returns the exit code.
int setPolicy(CommonOptions &common, const PolicyArguments &arguments)
{
    const Result<ResourceUpdate, Error> update = updatePolicy(common.nodes, arguments);
    return update ? reportUpdate(common, *update) : logError(update.error().text, WrongUsage);
}

/// Sets the second policy of a preset. Prints only a change, and no second document for --json. Returns the exit code.
int setFloorPolicy(CommonOptions &common, const PolicyArguments &arguments)
{
    const Result<ResourceUpdate, Error> update = updatePolicy(common.nodes, arguments);
    if (!update)
        return logError(update.error().text);
    const auto &[path, before, response] = *update;
    if (response.status / 100 != 2)
        return logRefusal(response, "The policy for the applications is stored. For the floor, repeat the command.");
    const ConfigValue after = withoutAddedMembers(path, parseResponse(response.body));
    if (!common.printsJson && !haveSameValues(withoutAddedMembers(path, before), after))
        return reportUpdate(common, *update);
    logWarnings(response.warnings);
    return confirmCopies(response, common.nodes) ? Success : Failure;
}

/// Sets a policy for applications, and a floor for the services with the same names. Returns the exit code.
int setPresetPolicies(CommonOptions &common, PolicyArguments arguments)
{
    const HttpResponse response = sendAndWait(common.nodes, comparisonRequest("/policies"));
    if (response.status != 200)
        return reportRefusal(response, common.printsJson);
    const ConfigValue policies = parseResponse(response.body);
    const ConfigValue &stored = policies.at(arguments.name);
    if (!arguments.covers.value_or(stringMember(stored, "covers")).starts_with("/app/"))
        return setPolicy(common, arguments);
    const Result<PolicyArguments, Error> floor = planFloorPolicy(policies, arguments);
    const std::string budget = floor ? policies.at(floor->name).at("restart_budget").text : "";
    const bool changesServices = arguments.floor != "" || arguments.restartBudget.value_or(budget) != budget;
    if (changesServices && !floor)
        return logError(floor.error().text, WrongUsage);
    arguments.floor.reset();
    arguments.restartBudget.reset();
    if (const int exitCode = setPolicy(common, arguments); exitCode != Success)
        return exitCode;
    if (arguments.emergencyClients.empty() && stored.find("emergency") == nullptr)
        log("Only administrators can act in an emergency. Name the people on call with `nesoi policy set "
            + arguments.name + " --emergency-by TOKEN`.");
    return changesServices ? setFloorPolicy(common, *floor) : Success;
}

int deletePolicy(CommonOptions &common, const std::string &path)
{
    EventLoop loop;
    const WriteOutcome response
        = WriteSender(loop, common.nodes).send(commandRequest("DELETE", withCopies(path, common.nodes)));
    if (response.status / 100 != 2)
        return reportRefusal(response, common.printsJson);
    logWarnings(response.warnings);
    if (!common.printsJson)
        printLines({"deleted " + path});
    return confirmCopies(response, common.nodes) ? Success : Failure;
}

std::vector<Option> policyOptions(PolicyArguments &arguments)
{
    const auto share = [](std::string synopsis, std::optional<std::string> &target, std::string help, int min) {
        return Option{.synopsis = std::move(synopsis),
                      .target = &target,
                      .help = std::move(help),
                      .checkValue = [min](const std::string &value) { return checkInstanceShare(value, min); }};
    };
    const Completion tokens{Completion::Kind::Paths, {"/tokens/*"}, "/tokens/"};
    std::vector<Option> options{
        {.synopsis = "--preset production",
         .target = &arguments.preset,
         .help
         = "At least 1 approval and 60 s of bake, --auto-revert,\nand a floor of 50% for services with the same names",
         .completion = {Completion::Kind::Words, {"production"}},
         .refusesEmptyValue = true,
         .checkValue
         = [](const std::string &value) { return value == "production" ? "" : "The only preset is production"; }},
        {.synopsis = "--covers PATH",
         .target = &arguments.covers,
         .help = "An application, a service, or a prefix such as\n'/app/prod-*' or '/srv/prod-*'",
         .completion = {Completion::Kind::Paths, {"/app/*", "/srv/*"}},
         .refusesEmptyValue = true},
        {"--services PATH",
         &arguments.services,
         "The services that count for rollouts and reverts,\nsuch as '/srv/prod-*'. Repeat it to name all of them",
         {Completion::Kind::Paths, {"/srv/*"}}},
        {"--floor N%", &arguments.floor,
         "For services: if fewer hosts are alive, those that\nhave just expired stay listed"},
        share("--restart-budget N|N%", arguments.restartBudget,
              "For services: how many instances may restart or\nreload for a new version at the same time", 1),
        {.synopsis = "--approvals N",
         .target = &arguments.numbers["approvals"],
         .help = "How many approvals a change needs, from 0 to 10",
         .checkValue = checkNumber},
        {.synopsis = "--min-bake SECONDS",
         .target = &arguments.numbers["min_bake"],
         .help = "The shortest --bake that a rollout may have",
         .checkValue = checkNumber},
        share("--max-first-step N|N%", arguments.strings["max_first_step"],
              "The largest first step that a rollout may have", 1),
        share("--max-unavailable N|N%", arguments.strings["max_unavailable"],
              "The largest --max-unavailable of a rollout", 1),
        share("--max-tolerate N|N%", arguments.strings["max_tolerate"], "The largest --tolerate of a rollout", 0),
        {"--waves LIST", &arguments.waves, "The --waves of every rollout, such as eu,us,asia"},
        {"--wave-steps LIST", &arguments.waveSteps, "The --wave-steps of every rollout"},
        {"--metric QUERY", &arguments.metric, "A PromQL query that decides on each step"},
        {.synopsis = "--metric-limit NUMBER",
         .target = &arguments.metricLimit,
         .help = "The highest good value of the query",
         .checkValue = checkNumber},
        {"--metric-name TEXT", &arguments.metricName, "What messages call the metric"},
        {"--approver TOKEN[/SUBJECT]", &arguments.approvers,
         "Who may approve. Repeat it to name all of them.\nDefault: each writer of the application", tokens},
        {"--emergency-by TOKEN[/SUBJECT]", &arguments.emergencyClients,
         "Who may use --urgent and --emergency, besides\nadministrators. Repeat it to name all of them", tokens},
    };
    for (Option &option : options) { // The empty value removes a rule.
        option.checkValue = [check = option.checkValue](const std::string &value) {
            return check && !value.empty() ? check(value) : std::string();
        };
    }
    options.push_back(
        {"--forbid-untested", &arguments.forbidsUntested, "A change that no instance can try needs --emergency"});
    options.push_back({.synopsis = "--allow-untested",
                       .target = &arguments.allowsUntested,
                       .help = "Removes the rule --forbid-untested",
                       .excludes = {"--forbid-untested"}});
    options.push_back({"--auto-revert", &arguments.revertsAutomatically,
                       "Stores the previous version again when most\ninstances have fallen back to it"});
    options.push_back({.synopsis = "--no-auto-revert",
                       .target = &arguments.endsAutomaticReverts,
                       .help = "Removes the rule --auto-revert",
                       .excludes = {"--auto-revert"}});
    return options;
}

} // namespace

Command makePolicyCommand(CommonOptions & /*common*/)
{
    Command command;
    command.name = "policy";
    command.synonyms = {"lock", "policies", "protect"};
    command.summary = "Protects applications from direct changes, and services from losing their hosts";
    command.examples = {
        {"Require a rollout and one approval", "nesoi policy set prod --covers \"/app/prod-*\" --approvals 1"},
        {"Show the policy that covers an application", "nesoi policy show /app/prod-shop"},
    };
    return command;
}

Command makePolicyListCommand(CommonOptions &common)
{
    Command command;
    command.name = "policy list";
    command.summary = "Lists the policies";
    command.examples = {{"List the policies", "nesoi policy list"}};
    command.run = [&common] { return showPolicies(common, "/policies"); };
    return command;
}

Command makePolicyShowCommand(CommonOptions &common)
{
    const auto name = std::make_shared<std::string>();
    Command command;
    command.name = "policy show";
    command.summary = "Shows a policy";
    command.options = {policyNameArgument(*name, true)};
    command.examples = {
        {"Show a policy", "nesoi policy show prod"},
        {"Show the policy that covers an application", "nesoi policy show /app/prod-shop"},
    };
    command.run
        = [name, &common] { return showPolicies(common, isName(*name) ? "/policies/" + *name : *name + "/policy"); };
    return command;
}

Command makePolicySetCommand(CommonOptions &common)
{
    const auto arguments = std::make_shared<PolicyArguments>();
    Command command;
    command.name = "policy set";
    command.summary = "Creates a policy, or changes the rules that you name";
    command.options = joinOptions({{policyNameArgument(arguments->name)},
                                   policyOptions(*arguments),
                                   {reasonOption(common), copiesOption(common)}});
    command.examples = {
        {"Require a rollout and one approval", "nesoi policy set prod --covers \"/app/prod-*\" --approvals 1"},
        {"Set the rules for production",
         "nesoi policy set prod --preset production --covers \"/app/prod-*\" --emergency-by alice"},
        {"Let only production decide about changes", "nesoi policy set prod --services \"/srv/prod-*\""},
        {"Add two rules, and keep the others", "nesoi policy set prod --min-bake 5m --emergency-by oncall"},
        {"Keep services listed if most hosts expire", "nesoi policy set keep --covers \"/srv/prod-*\" --floor 50%"},
        {"Let instances take turns for each change",
         "nesoi policy set keep --covers \"/srv/prod-*\" --restart-budget 25%"},
    };
    command.run = [arguments, &common] {
        return arguments->preset.empty() ? setPolicy(common, *arguments) : setPresetPolicies(common, *arguments);
    };
    return command;
}

Command makePolicyDeleteCommand(CommonOptions &common)
{
    const auto name = std::make_shared<std::string>();
    Command command;
    command.name = "policy delete";
    command.summary = "Deletes a policy";
    command.options = {policyNameArgument(*name), reasonOption(common), copiesOption(common)};
    command.examples = {{"Delete a policy", "nesoi policy delete prod --reason \"replaced by prod-eu\""}};
    command.run = [name, &common] { return deletePolicy(common, "/policies/" + *name); };
    return command;
}

} // namespace nesoi::client
