// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/options.h"
#include "base/apipath.h"
#include "base/output.h"
#include "commands/common/folderfile.h"
#include "common/api/rollouts/rolloutturns.h"
#include "common/api/rollouts/rolloutwaves.h"
#include "common/files/formats/format.h"
#include "common/text/encoding.h"
#include "common/text/names.h"
#include "common/text/webencoding.h"
#include "net/copies.h"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Checks the form of seconds that the node gets. The node checks their limits.
std::string checkSeconds(const std::string &value)
{
    if (value.find_first_not_of("0123456789.") == std::string::npos)
        return {};
    return "Use seconds or a duration such as 90s, 5m or 1h30m, not \"" + value + '"';
}

std::optional<Error> checkPaths(const std::vector<std::string> &paths)
{
    for (const std::string &path : paths) {
        if (!path.starts_with('/') || !std::ranges::all_of(path, [](char c) { return c > ' ' && c < 0x7f; }))
            return wrongValue("The path must begin with a slash, such as /app/shop", path);
    }
    return std::nullopt;
}

/// Keeps the general commands away from secrets. They could print a value, or store one with its final newline.
/// Encodes the name of a file in a folder, which the user may type as it is.
std::optional<Error> checkResourcePath(std::string &path)
{
    // Nodes decode a path, and proxies may remove its dots and double slashes.
    const std::string plain = std::filesystem::path(percentDecoded(path.substr(0, path.find('?')))).lexically_normal();
    if (plain.starts_with("/secrets") || plain.starts_with("/secret-values"))
        return Error{"Secrets have their own commands: nesoi secret put, get, list, rotate and destroy. `nesoi help "
                     "secret` explains them."};
    if (const std::optional<FolderFilePath> file = FolderFilePath::parse(path.substr(0, path.find('?')))) {
        if (path.contains('?')) // The node would take the part before it for the name.
            return Error{"The path of a file takes no parameters. Write %3F for a ? in its name."};
        if (const std::optional<FolderError> problem = checkFolderPath(file->name))
            return Error{problem->detail};
        path = file->text();
    }
    return path.empty() ? std::nullopt : checkPaths({path});
}

std::optional<Error> checkLabels(const std::vector<std::string> &labels)
{
    const auto label = std::ranges::find_if_not(labels, isName);
    if (label != labels.end())
        return wrongValue("--label must have letters, digits and \"._-\" only", *label);
    return std::nullopt;
}

/// Removes the blanks at the ends, as HTTP does. A line end would begin another field of the request.
std::optional<Error> readReason(std::string &reason)
{
    constexpr std::size_t maxReasonBytes = 1000;
    reason.erase(reason.find_last_not_of(" \t\r\n") + 1);
    reason.erase(0, reason.find_first_not_of(" \t\r\n"));
    if (!isUtf8(reason) || hasControlCharacter(reason) || reason.size() > maxReasonBytes)
        return Error{"--reason must be one line of UTF-8 without control characters, with at most 1000 bytes."};
    return std::nullopt;
}

/// Replaces the value of --prune by the beginning of the names.
std::optional<Error> readEnvironmentPrefix(std::string &prefix)
{
    const std::string name = parseNamePrefix(prefix).value_or("");
    if (!prefix.empty() && name.empty())
        return wrongValue("--prefix needs the beginning of a name, such as prod-", prefix);
    prefix = name;
    return std::nullopt;
}

/// environment: the value of --prefix.
std::optional<Error> readPrunedPrefix(std::optional<std::string> &prefix, const std::string &environment)
{
    if (!prefix)
        return std::nullopt;
    const std::string given = *prefix;
    prefix = parseNamePrefix(given);
    if (!prefix)
        return wrongValue("--prune needs a path prefix, such as /app/shop-, or /app/ for all applications", given);
    if (!prefix->starts_with(environment))
        return Error{"--prune " + given + " could delete the applications of other environments. With --prefix "
                     + environment + ", use --prune /app/" + environment + '.'};
    return std::nullopt;
}

} // namespace

std::vector<Option> generalOptions(CommonOptions &common)
{
    return {
        {.synopsis = "--node URL",
         .target = &common.nodes.urls,
         .help = "A node, as a URL or HOST:PORT. Several ones are\ntried in turn. Default: http://127.0.0.1:6553",
         .hasCommas = true},
        {.synopsis = "--token-file FILE",
         .target = &common.tokenFile,
         .help = "A file with the token for the nodes",
         .completion = {Completion::Kind::Files}},
        {.synopsis = "--token-command COMMAND",
         .target = &common.tokenCommand,
         .help = "A shell command that prints the token. It runs\nagain before a JWT expires",
         .excludes = {"--token-file"}},
        {"--token-name NAME", &common.nodes.tokenName, "The token to use if several accept your JWT"},
        {.synopsis = "--ca FILE",
         .target = &common.certificates,
         .help = "A file with the certificate of the nodes or of\ntheir CA. No other certificate is then trusted",
         .completion = {Completion::Kind::Files}},
        {.synopsis = "--context NAME",
         .target = &common.context,
         .help
         = "Uses the nodes and credentials of this context, and\nignores the variables. Default: the current context",
         .completion = {Completion::Kind::Contexts},
         .refusesEmptyValue = true},
        {.synopsis = "--context-file FILE",
         .target = &common.contextFile,
         .help = "Like --context, for a file that --as-context has\nprinted. It is read again when it changes",
         .completion = {Completion::Kind::Files},
         .excludes = {"--context"},
         .refusesEmptyValue = true},
        {.synopsis = "--wait-ready SECONDS",
         .target = &common.waitReady,
         .help = "Waits this long for a node that is starting. run\ngives up if it has no configuration by then, "
                 "but\nuses an existing file at once",
         .range = {0, 86400}},
        {"--json", &common.printsJson, "Prints responses as the REST API sends them"},
    };
}

Option pathArgument(std::string &path, std::string help, std::vector<std::string> patterns)
{
    return {.synopsis = "PATH",
            .target = &path,
            .help = std::move(help),
            .completion = {Completion::Kind::Paths, std::move(patterns)},
            .check = [&path] { return checkResourcePath(path); }};
}

Option pathsArgument(std::vector<std::string> &paths)
{
    return {.synopsis = "[PATH]",
            .target = &paths,
            .help = "Only resources below these paths. Default: all",
            .completion = {Completion::Kind::Paths, {"/app/*", "/srv/*", "/srv/*/*"}},
            .check = [&paths] { return checkPaths(paths); }};
}

std::vector<std::string> resourcePatterns(std::initializer_list<std::string> others)
{
    std::vector<std::string> patterns{"/app/*",     "/app/*/config",        "/app/*/schema",      "/app/*/web-hooks/*",
                                      "/srv/*/*",   "/srv/*/*/maintenance", "/srv/*/web-hooks/*", "/tokens/*",
                                      "/policies/*"};
    patterns.insert(patterns.end(), others);
    return patterns;
}

std::vector<std::string> readablePatterns()
{
    return resourcePatterns({"/app/*/policy", "/app/*/rollout", "/app/*/rollout/proposal", "/app/*/rollout/readings",
                             "/app/*/secrets", "/srv/*", "/cluster", "/maintenance", "/web-hooks"});
}

Option reasonOption(CommonOptions &common)
{
    return {.synopsis = "--reason TEXT",
            .target = &common.nodes.reason,
            .help = "The reason for the change, which the history shows",
            .check = [&common] { return readReason(common.nodes.reason); }};
}

Option emergencyOption(CommonOptions &common, std::vector<std::string> excludes)
{
    return {.synopsis = "--emergency",
            .target = &common.nodes.isEmergency,
            .help = "Writes directly even if a policy protects the\napplication, and skips the turns of a "
                    "restart\nbudget. Needs --reason",
            .excludes = std::move(excludes),
            .check = [&common]() -> std::optional<Error> {
                if (common.nodes.isEmergency && common.nodes.reason.empty())
                    return Error{"--emergency needs --reason TEXT, which the history and the web-hooks show."};
                return std::nullopt;
            }};
}

Option copiesOption(CommonOptions &common)
{
    return {.synopsis = "--copies N|majority",
            .target = &common.nodes.copies,
            .help = "Succeeds only if N nodes, or a majority, have\nthe change on disk",
            .completion = {Completion::Kind::Words, {"majority"}},
            .checkValue = [](const std::string &value) {
                return isCopiesValue(value) ? "" : "Use majority or a number such as 2, not \"" + value + '"';
            }};
}

Option showSecretsOption(bool &showsSecrets)
{
    return {"--show-secrets", &showsSecrets, "Shows the values of keys such as password"};
}

Option dryRunOption(bool &isDryRun, std::string help)
{
    return {.synopsis = "--dry-run", .target = &isDryRun, .help = std::move(help), .preventsWrites = true};
}

Option labelsOption(std::vector<std::string> &labels, std::string help)
{
    return {.synopsis = "--label LABEL", .target = &labels, .help = std::move(help), .check = [&labels] {
                return checkLabels(labels);
            }};
}

Option formatOption(std::string &format, const std::string &defaultHelp, std::string needs)
{
    std::vector<std::string> names;
    for (int index = 0; index <= static_cast<int>(ConfigFormat::Text); ++index)
        names.emplace_back(formatName(static_cast<ConfigFormat>(index)));
    return {.synopsis = "--format FORMAT",
            .target = &format,
            .help = formatNames() + ".\nDefault: " + defaultHelp,
            .completion = {Completion::Kind::Words, std::move(names)},
            .needs = std::move(needs),
            .check = [&format]() -> std::optional<Error> {
                if (format.empty() || parseFormat(format))
                    return std::nullopt;
                return wrongValue("--format must be " + formatNames(), format);
            }};
}

void warnOfOldSamples(const std::string &query)
{
    if (!query.empty() && !query.contains("{{elapsed}}]"))
        log("The metric may judge samples from before the change. Give its selectors the range [{{elapsed}}].");
}

std::vector<Option> rolloutOptions(CommonOptions &common, RolloutOptions &options, const std::string &needs)
{
    std::vector<Option> all{
        {"--steps LIST", &options.steps, "How many instances have the change after each\nstep. Default: 1,25%,100%"},
        {.synopsis = "--label LABEL",
         .target = &options.label,
         .help = "Uses the instances with this label as canaries",
         .check = [&options] { return options.label.empty() ? std::nullopt : checkLabels({options.label}); }},
        {.synopsis = "--bake SECONDS",
         .target = &options.bake,
         .help = "How long the instances of a step must stay\nhealthy. Default: 30",
         .checkValue = checkSeconds},
        {.synopsis = "--timeout SECONDS",
         .target = &options.timeout,
         .help = "How long an instance may take to be healthy with\nthe change. Default: 60, or more for slow starts",
         .checkValue = checkSeconds},
        {.synopsis = "--max-unavailable N|N%",
         .target = &options.maxUnavailable,
         .help = "How many instances of a service may change at the\nsame time, also in a rollback. Default: 25%",
         .checkValue = [](const std::string &value) { return checkInstanceShare(value, 1); }},
        {.synopsis = "--tolerate N|N%",
         .target = &options.tolerate,
         .help = "How many instances may fail after the first step\nwithout a rollback. Default: 0",
         .checkValue = [](const std::string &value) { return checkInstanceShare(value, 0); }},
        {.synopsis = "--waves LIST",
         .target = &options.waves,
         .help
         = "Changes one site after another. A site is a label:\neu,us,asia, or 'shop-*' for each one that matches",
         .excludes = {"--label"},
         .checkValue =
             [](const std::string &value) {
                 return WaveLabels::parse(value).entries.empty() ? std::string("Write ") + WaveLabels::expected : "";
             }},
        {"--wave-steps LIST", &options.waveSteps,
         "How many sites have the change after each wave,\nsuch as 1,10%,100%. Default: one more each time"},
        {.synopsis = "--tolerate-sites N|N%",
         .target = &options.tolerateSites,
         .help = "How many sites the rollout may leave out if they\nare out of reach for --timeout. Default: 0",
         .checkValue = [](const std::string &value) { return checkInstanceShare(value, 0); }},
        {.synopsis = "--metric QUERY",
         .target = &options.metric,
         .help = "A PromQL query that also decides on each step",
         .check = [&options]() -> std::optional<Error> {
             if (!options.metric.empty() && options.metricLimit.empty())
                 return Error{"--metric needs --metric-limit, the highest good value of the query."};
             if (options.metric.find('\n', options.metric.find('#')) != std::string::npos)
                 return Error{"--metric joins the lines of its query, so remove the comments, or write one line."};
             warnOfOldSamples(options.metric);
             return std::nullopt;
         }},
        {.synopsis = "--metric-limit NUMBER",
         .target = &options.metricLimit,
         .help = "The highest good value of the query",
         .needs = "--metric",
         .checkValue = checkNumber},
        {"--metric-name TEXT", &options.metricName, "What messages call the metric", {}, "--metric"},
        {"--allow-untested", &options.allowsUntested,
         "Stores the change if no live instance can try it. Only\nthose that run with --srv can"},
        {.synopsis = "--urgent",
         .target = &options.isUrgent,
         .help = "Skips the approvals, metric and minimum bake time\nof a policy, but no step. Needs --reason",
         .excludes = {"--metric"},
         .check = [&options, &common]() -> std::optional<Error> {
             if (options.isUrgent && common.nodes.reason.empty())
                 return Error{"--urgent needs --reason TEXT, which the history and the web-hooks show."};
             return std::nullopt;
         }},
    };
    for (Option &option : all) {
        if (option.needs.empty())
            option.needs = needs;
        option.refusesEmptyValue = !option.isFlag();
        option.isOfRollout = true;
    }
    return all;
}

Option retryOption(RolloutOptions &options, const std::string &needs)
{
    return {.synopsis = "--retry",
            .target = &options.retries,
            .help = "Also rolls out a file that is stored already, if\ninstances have refused it",
            .needs = needs,
            .isOfRollout = true};
}

Option noWaitOption(RolloutOptions &options, const std::string &needs)
{
    return {.synopsis = "--no-wait",
            .target = &options.returnsAtOnce,
            .help = "Does not wait for approvals or the end of the rollout",
            .needs = needs,
            .isOfRollout = true};
}

std::vector<Option> changeOptions(CommonOptions &common, ChangeOptions &options, bool hasShowSecrets)
{
    std::vector<Option> all{reasonOption(common), emergencyOption(common), copiesOption(common)};
    if (hasShowSecrets)
        all.push_back(showSecretsOption(options.showsSecrets));
    all.push_back({.synopsis = "--rollout",
                   .target = &options.rollsOut,
                   .help = "Rolls out the change in steps",
                   .excludes = {"--emergency", "--copies"}}); // The leader writes the application, and not this client.
    return joinOptions({all, rolloutOptions(common, options, "--rollout"), {noWaitOption(options, "--rollout")}});
}

std::vector<Option> folderOptions(ApplyOptions &options)
{
    return {
        {"[FOLDER]",
         &options.folders,
         "A folder in which shop.yaml defines /app/shop,\nand shop.schema.json defines its schema. A file in\n"
         "a later folder is merged into the earlier one",
         {Completion::Kind::Folders}},
        {.synopsis = "--environment NAME",
         .target = &options.environment,
         .help = "Takes the folders, prefix, steps and times from\nnesoi.toml. For apply, it implies --rollout",
         .completion = {Completion::Kind::Environments},
         .excludes = {"FOLDER"},
         .refusesEmptyValue = true,
         .check = [&options]() -> std::optional<Error> {
             if (options.folders.empty() && options.environment.empty())
                 return Error{"Name a FOLDER, or an environment of nesoi.toml with --environment NAME."};
             return std::nullopt;
         }},
        {.synopsis = "--prefix PREFIX",
         .target = &options.prefix,
         .help = "Comes before each name: with prod-, shop.yaml\ndefines /app/prod-shop",
         .refusesEmptyValue = true,
         .check = [&options] { return readEnvironmentPrefix(options.prefix); }},
        {.synopsis = "--prune PREFIX",
         .target = &options.plan.prunedPrefix,
         .help = "Also deletes applications and schemas that have\nthis prefix, such as /app/shop-, but no file",
         .completion = {Completion::Kind::Paths, {"/app/*"}},
         .check =
             [&options] { // With --environment, loadEnvironment() calls this again when the prefix is known.
                 return options.folders.empty() ? std::nullopt
                                                : readPrunedPrefix(options.plan.prunedPrefix, options.prefix);
             }},
        {.synopsis = "--prune-unused-only",
         .target = &options.prunesOnlyUnused,
         .help = "Fails if --prune would delete an application with\nlive instances, or all that have the prefix. It "
                 "sees\nonly the instances that run with --srv",
         .needs = "--prune"},
        {"--strict", &options.isStrict, "Fails if there is a warning about a file"},
    };
}

std::vector<Option> joinOptions(std::initializer_list<std::vector<Option>> groups)
{
    std::vector<Option> all;
    for (const std::vector<Option> &group : groups)
        all.insert(all.end(), group.begin(), group.end());
    return all;
}

std::string checkInstanceShare(const std::string &value, int min)
{
    if (const std::optional<InstanceShare> share = InstanceShare::parse(value); share && share->number >= min)
        return {};
    return std::string("Use a number of instances or a percentage") + (min > 0 ? " above 0" : "")
        + ", such as 2 or 25%, not \"" + value + '"';
}

std::string checkNumber(const std::string &value)
{
    if (parseResponse(value).type == ConfigValue::Type::Number)
        return {};
    return "Use a number such as 2 or 0.01, not \"" + value + '"';
}

std::optional<Error> normalizeResourcePath(const std::string &command, std::string &path)
{
    if (path.find_first_of("?#") != std::string::npos)
        return Error{command + " needs a path without parameters, such as /app/shop."};
    path = resourceOfPath(path);
    return std::nullopt;
}

std::optional<Error> normalizeRolloutPath(const std::string &command, std::string &path)
{
    if (std::optional<Error> problem = normalizeResourcePath(command, path))
        return problem;
    if (matchesPath(path, {"/app/*/rollout", "/app/*/rollout/proposal"}))
        path = "/app/" + nameInPath(path);
    if (!namesApplication(path))
        return wrongValue(command + " needs an application, such as /app/shop", path);
    return std::nullopt;
}

bool namesApplication(const std::string &path)
{
    return matchesPath(path, {"/app/*"}) && isName(nameInPath(path));
}

bool namesHost(const std::string &path)
{
    return matchesPath(path, {"/srv/*/*"}) && hasOwnHistory(path);
}

Error wrongValue(const std::string &expectation, const std::string &value)
{
    return {expectation + ", not \"" + value + "\"."};
}

std::optional<Error> checkCopies(const CommonOptions &common, const std::string &path)
{
    if (!common.nodes.copies.empty() && hasParameter(path, "copies"))
        return Error{"Use either --copies or ?copies= in the path, not both."};
    return std::nullopt;
}

std::optional<Error> checkInput(const CommonOptions &common, const std::string &file, const std::string &argument)
{
    if (file == "-" && common.readsInput())
        return Error{"The standard input can be read only once: name a " + argument + '.'};
    return std::nullopt;
}

} // namespace nesoi::client
