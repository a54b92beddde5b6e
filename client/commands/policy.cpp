// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "commands/policydocument.h"
#include "config/text/names.h"
#include "net/copies.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace nesoi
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
    std::vector<std::vector<std::string>> rows{{"NAME", "COVERS", "APPROVALS", "MIN BAKE", "METRIC", "FLOOR"}};
    for (const ConfigValue &policy : policies.children) {
        const ConfigValue *metric = policy.find("metric");
        const std::string name = metric && metric->find("name") ? metric->at("name").text : "metric";
        rows.push_back({policy.key, policy.at("covers").text,
                        policy.find("approvals") ? policy.at("approvals").text : "0",
                        policy.find("min_bake") ? policy.at("min_bake").text + 's' : "-",
                        metric ? name + ", limit " + metric->at("limit").text : "-",
                        policy.find("floor") ? policy.at("floor").text : "-"});
    }
    if (std::all_of(rows.begin() + 1, rows.end(), [](const auto &row) { return row.back() == "-"; }))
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

/// Prints what a successful write has changed. Returns the exit code.
int reportSetPolicy(CommonOptions &common, const std::string &path, const ConfigValue &before,
                    const HttpResponse &response)
{
    logWarnings(response.warning);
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

/// Creates or changes a policy. Starts again if another write came first. Returns the exit code.
int setPolicy(CommonOptions &common, const PolicyArguments &arguments)
{
    constexpr int maxAttempts = 10;
    const std::string path = "/policies/" + arguments.name;
    warnOfOldSamples(arguments.metric.value_or(""));
    EventLoop loop;
    for (int attempt = 1;; ++attempt) {
        const HttpResponse current = sendAndWait(loop, common.nodes, comparisonRequest(path));
        const bool exists = current.status == 200;
        if (!exists && (current.status != 404 || isUnknownRoute(current)))
            return reportRefusal(current, common.printsJson);
        const ConfigValue before = exists ? parseResponse(current.body) : ConfigValue();
        const Result<ConfigValue, Error> after = changePolicy(before, arguments);
        if (!after)
            return logError(after.error().text, WrongUsage);
        HttpRequest request = commandRequest("PUT", withCopies(path, common.nodes), printCompact(*after));
        request.fields = {exists ? "If-Match: " + current.etag : "If-None-Match: *"};
        const HttpResponse response = sendAndWait(loop, common.nodes, std::move(request));
        if (response.status / 100 == 2)
            return reportSetPolicy(common, path, before, response);
        if (response.status != 412 || attempt == maxAttempts)
            return reportRefusal(response, common.printsJson,
                                 hasProblemType(response, "unknown-member") ? "Or upgrade nesoid on all nodes." : "");
    }
}

int deletePolicy(CommonOptions &common, const std::string &path)
{
    const HttpResponse response = sendAndWait(common.nodes, commandRequest("DELETE", withCopies(path, common.nodes)));
    const bool isDeletedAlready = response.status == 404 && response.isRepeated && !isUnknownRoute(response);
    if (response.status / 100 != 2 && !isDeletedAlready)
        return reportRefusal(response, common.printsJson);
    logWarnings(response.warning);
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
        {.synopsis = "--covers PATH",
         .target = &arguments.covers,
         .help = "An application, a service, or a prefix such as\n'/app/prod-*' or '/srv/prod-*'",
         .completion = {Completion::Kind::Paths, {"/app/*", "/srv/*"}},
         .refusesEmptyValue = true},
        {"--floor N%", &arguments.floor,
         "For services: if fewer hosts are alive, those that\nhave just expired stay listed"},
        {.synopsis = "--approvals N",
         .target = &arguments.approvals,
         .help = "How many approvals a change needs, from 0 to 10",
         .checkValue = checkNumber},
        {.synopsis = "--min-bake SECONDS",
         .target = &arguments.minBake,
         .help = "The shortest --bake that a rollout may have",
         .checkValue = checkNumber},
        share("--max-first-step N|N%", arguments.maxFirstStep, "The largest first step that a rollout may have", 1),
        share("--max-unavailable N|N%", arguments.maxUnavailable, "The largest --max-unavailable of a rollout", 1),
        share("--max-tolerate N|N%", arguments.maxTolerate, "The largest --tolerate of a rollout", 0),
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
        {"Add two rules, and keep the others", "nesoi policy set prod --min-bake 5m --emergency-by oncall"},
        {"Keep services listed if most hosts expire", "nesoi policy set keep --covers \"/srv/prod-*\" --floor 50%"},
    };
    command.run = [arguments, &common] { return setPolicy(common, *arguments); };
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

} // namespace nesoi
