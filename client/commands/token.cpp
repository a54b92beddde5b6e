// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "base/proxy.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "commands/tokendocument.h"
#include "commands/tokenrules.h"
#include "common/text/duration.h"
#include "common/text/names.h"
#include "net/clustertime.h"
#include "net/copies.h"
#include "net/dryrun.h"
#include "net/outcome.h"
#include "net/refusal.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <list>
#include <memory>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

Option tokenNameArgument(std::string &name, bool exists)
{
    return {.synopsis = "NAME",
            .target = &name,
            .help = "The name of the token",
            .completion = exists ? Completion{Completion::Kind::Paths, {"/tokens/*"}, "/tokens/"} : Completion{},
            .check = [&name]() -> std::optional<Error> {
                const bool isSecret = name.starts_with("nesoi_") && name.size() > 32;
                if (isName(name) && !isSecret)
                    return std::nullopt;
                // The value is not quoted, because it may be a secret.
                return Error{"NAME must be the name of a token, such as shop, and not its path or its secret."};
            }};
}

Option asContextOption(CommonOptions &common)
{
    return {.synopsis = "--as-context",
            .target = &common.printsContext,
            .help = "Prints the nodes, the CA and the token as one file,\nfor --context-file and nesoi context import",
            .check = [&common]() -> std::optional<Error> {
                if (common.printsContext && common.printsJson)
                    return Error{"Use either --as-context or --json."};
                return std::nullopt;
            }};
}

void printContextFile(const Nodes &nodes, const ConfigValue &token)
{
    ContextFile file{nodes.urls, nodes.certificates.text(), stringMember(token, "token")};
    if (token.find("trust") != nullptr)
        file.tokenName = stringMember(token, "name");
    using Status = struct stat;
    if (Status output{}; fstat(STDOUT_FILENO, &output) == 0 && S_ISREG(output.st_mode))
        fchmod(STDOUT_FILENO, 0600);
    printBody(file.print());
}

/// Logs the URLs that may be those of removed nodes. The cluster forgets such nodes, and does not know their names or
/// load balancers. So a URL is suspect if the cluster does not list it and it accepts no connection.
void noteRemovedNodes(Nodes &nodes)
{
    if (nodes.urls.size() == 1) // It has just responded.
        return;
    EventLoop loop;
    const ConfigValue cluster = parseResponse(sendAndWait(loop, nodes, commandRequest("GET", "/cluster")).body);
    std::set<std::string> addresses;
    std::string list;
    for (const ConfigValue &node : cluster.at("members").children) {
        if (const std::string &address = node.at("address").text;
            node.at("state").text != "left" && addresses.insert(address).second)
            list += (list.empty() ? "" : ", ") + address;
    }
    const auto note = [&list](const std::string &url) {
        log("Note: the context includes " + url + ", which seems to be a removed or stopped node. The cluster has "
            + list + ". If that node is gone for good, correct `nodes` in this context and in your own.");
    };
    std::list<HttpTransfer> probes;
    for (const std::string &url : nodes.urls) {
        const std::string shown = withoutPassword(url);
        const auto isAt
            = [&shown](const std::string &address) { return shown.substr(shown.find_last_of("/@") + 1) == address; };
        if (addresses.empty() || std::ranges::any_of(addresses, isAt) || !describeProxy(url).empty())
            continue;
        HttpRequest request;
        request.url = shown;
        request.purpose = HttpRequest::Purpose::Connect;
        request.timeout = std::chrono::seconds(2);
        probes.emplace_back(loop).send(std::move(request), [shown, &note](const HttpResponse &response) {
            if (!response.error.empty())
                note(shown);
        });
    }
    while (std::ranges::any_of(probes, &HttpTransfer::isInFlight))
        loop.processEvents();
}

/// Prints nothing but the secret or its context file on the standard output, and returns the exit code.
int printSecret(CommonOptions &common, const HttpResponse &response)
{
    if (common.printsContext)
        printContextFile(common.nodes, parseResponse(response.body));
    else if (common.printsJson)
        printBody(response.body);
    else if (const std::string secret = stringMember(parseResponse(response.body), "token"); !secret.empty())
        printLines({secret});
    // Compat(0.4.0): The file of a bare token keeps its mode, because a script may write it for another user.
    if (std::error_code error; parseResponse(response.body).find("token") != nullptr)
        warnOfPublicToken(std::filesystem::canonical("/proc/self/fd/1", error));
    const bool isConfirmed = confirmCopies(response, common.nodes);
    if (common.printsContext)
        noteRemovedNodes(common.nodes);
    return isConfirmed ? Success : Failure;
}

int reportTokenRefusal(const CommonOptions &common, const HttpResponse &response, const std::string &advice)
{
    if (common.printsJson)
        printBody(response.body);
    return logRefusal(response, advice);
}

int refuseExistingToken(const std::string &name)
{
    return logError("The token " + name
                    + " already exists, and is unchanged. For a new secret, use `nesoi token rotate " + name
                    + "`. To change its permissions, use `nesoi token set " + name + "`.");
}

/// Returns the exit code that createToken() would have.
int checkNewToken(Nodes &nodes, const ConfigValue &document)
{
    HttpRequest probe;
    probe.url = "/livez";
    // Compat(0.5.0): Its dry run needs no node, so a script may use it just to print a document.
    if (const HttpResponse response = sendAndWait(nodes, std::move(probe)); response.status == 0) {
        log("Warning: no node has checked the token. " + problemOf(response));
        return Success;
    }
    const std::string name = stringMember(document, "name");
    HttpRequest request = commandRequest("PUT", "/tokens/" + name, printCompact(document));
    request.fields.emplace_back("If-None-Match: *");
    const HttpResponse response = checkWrite(nodes, std::move(request));
    return response.status == 412 ? refuseExistingToken(name) : reportCheck(response, false);
}

int createToken(CommonOptions &common, const ConfigValue &document)
{
    const std::string name = stringMember(document, "name");
    const std::string path = "/tokens/" + name;
    EventLoop loop;
    const WriteOutcome response
        = WriteSender(loop, common.nodes)
              .create(commandRequest("PUT", withCopies(path, common.nodes), printCompact(document)),
                      hasValuesOf(path, document));
    logWarnings(response.warnings);
    if (response.status / 100 == 2) {
        const bool hasSecret = parseResponse(response.body).find("token") != nullptr;
        log("The token " + name + " is created." + (hasSecret ? " Its secret is shown only now." : ""));
        return printSecret(common, response);
    }
    const std::string rotation = "For a new secret, use `nesoi token rotate " + name + "`.";
    if (response.isConflict()) {
        if (common.printsJson)
            printBody(response.body);
        return refuseExistingToken(name);
    }
    // Compat(0.2.0): These nodes know neither `quota` nor `trust`.
    if (hasProblemType(response, "unknown-member"))
        return reportTokenRefusal(common, response, "For --quota and --issuer, upgrade nesoid on all nodes.");
    return reportTokenRefusal(common, response, hasProblemType(response, "too-few-copies") ? rotation : "");
}

int createExpiringToken(CommonOptions &common, ConfigValue document, const std::string &expires)
{
    const std::optional<std::time_t> now = requestClusterTime(common.nodes);
    if (!now)
        return NoNode;
    const Result<ConfigValue, Error> expiry = makeExpiry(expires, *now);
    if (!expiry)
        return logError(expiry.error().text, WrongUsage);
    document.set("expires", *expiry);
    return createToken(common, document);
}

int rotateToken(CommonOptions &common, const std::string &name, int overlap)
{
    HttpRequest request = commandRequest("POST", withCopies("/tokens/" + name + "/rotate", common.nodes),
                                         printCompact(jsonObject({{"overlap", jsonNumber(overlap)}})));
    EventLoop loop;
    const WriteOutcome response = WriteSender(loop, common.nodes).send(std::move(request));
    logWarnings(response.warnings);
    // Compat(0.2.0): These nodes cannot rotate tokens.
    if (isUnknownRoute(response) || response.status == 405)
        return logError(
            "The node is too old to rotate tokens, and nothing has changed. Upgrade nesoid on all nodes. Until then, "
            "create a token with another name, give it to the clients, and revoke this one.");
    if (response.status / 100 != 2)
        return reportTokenRefusal(
            common, response,
            hasProblemType(response, "too-few-copies") ? "The new secret is lost, so rotate the token again." : "");
    log("The token " + name + " has a new secret, which is shown only now. The old one "
        + (overlap > 0 ? "works for another " + formatDuration(std::chrono::seconds(overlap)) + '.'
                       : "no longer works."));
    return printSecret(common, response);
}

/// Returns the response to GET /leftovers, or null if the node does not send one. A failure must not stop a revocation.
ConfigValue readLeftovers(Requester &requester, Nodes &nodes, const std::string &query)
{
    HttpRequest request;
    request.url = "/leftovers" + query;
    const HttpResponse response = sendAndWait(requester.loop(), nodes, std::move(request));
    if (isUnknownRoute(response)) // Compat(0.2.0): These nodes do not know the route.
        log("The node is too old to list the hosts, web-hooks and rollouts of a token. Upgrade nesoid, or look for the "
            "token in `nesoi history /`.");
    else if (response.status != 200 && response.status != 401 && response.status != 403)
        log("The hosts, web-hooks and rollouts of tokens cannot be listed: " + problemOf(response));
    return response.status == 200 ? parseResponse(response.body) : ConfigValue();
}

/// Returns "1 host" or "12 hosts", or an empty text if there is none. leftovers: those of one token.
std::string describeLeftHosts(const ConfigValue &leftovers)
{
    const std::string &count = leftovers.at("hosts").text;
    return count.empty() || count == "0" ? "" : count + (count == "1" ? " host" : " hosts");
}

/// leftovers: those of one token.
void logLeftovers(const ConfigValue &leftovers)
{
    const std::string beginning = "The token " + leftovers.key + " has left ";
    if (const std::string hosts = describeLeftHosts(leftovers); !hosts.empty())
        log(beginning + hosts + " behind.");
    for (const ConfigValue &path : leftovers.at("maintenance").children)
        log(beginning + "a host out of service. To put it back: nesoi enable " + path.text);
    for (const ConfigValue &path : leftovers.at("web_hooks").children)
        log(beginning + "a web-hook behind. To remove it: nesoi delete " + path.text);
    for (const ConfigValue &path : leftovers.at("rollouts").children)
        log(beginning + "a running rollout behind. To roll it back: nesoi rollout --abort " + path.text);
    for (const ConfigValue &path : leftovers.at("proposals").children)
        log(beginning + "a waiting proposal behind. To reject it: nesoi reject /app/" + nameInPath(path.text)
            + " --reason TEXT");
}

/// Returns false for a script that redirects its input or output, and for a background job.
bool isInteractive()
{
    return isatty(STDOUT_FILENO) != 0 && isatty(STDERR_FILENO) != 0 && tcgetpgrp(STDIN_FILENO) == getpgrp();
}

int revokeToken(CommonOptions &common, const std::string &name, bool isConfirmed)
{
    Requester requester(common);
    // Afterwards, the caller may have revoked its own token.
    ConfigValue leftovers = readLeftovers(requester, common.nodes, "?token=" + name).at(name);
    const std::string hosts = describeLeftHosts(leftovers);
    if (!hosts.empty())
        log("Warning: The token " + name + " has registered " + hosts + ". Instances that still use it will expire. "
            + "To replace its secret without an outage, use `nesoi token rotate " + name + "`.");
    if ((!hosts.empty() || leftovers.find("warnings") != nullptr) && !isConfirmed && isInteractive()) {
        for (const ConfigValue &warning : leftovers.at("warnings").children) // The deletion gets them, too.
            log("Warning: " + warning.text);
        if (!confirm(STDIN_FILENO, "Revoke it?"))
            return logError("The token is unchanged.");
    }
    if (!requester.write("DELETE", "/tokens/" + name))
        return requester.exitCode();
    if (!common.printsJson)
        printLines({"revoked " + name});
    leftovers.remove("hosts");
    logLeftovers(leftovers);
    return requester.exitCode();
}

std::string describeSignIn(const ConfigValue &token)
{
    if (token.find("revoked") != nullptr)
        return "revoked";
    if (const ConfigValue *trust = token.find("trust"))
        return stringMember(*trust, "issuer");
    return token.key == "anonymous" ? "-" : "secret";
}

int listTokens(CommonOptions &common)
{
    Requester requester(common);
    const std::optional<std::string> text = requester.read("/tokens");
    if (!text)
        return requester.exitCode();
    const ConfigValue tokens = parseResponse(*text);
    if (common.printsJson || tokens.type != ConfigValue::Type::Object) {
        printBody(*text);
        return Success;
    }
    std::vector<std::vector<std::string>> rows{{"NAME", "SIGN-IN", "EXPIRES", "QUOTA", "RULES"}};
    for (const ConfigValue &token : tokens.children) {
        const auto cell = [&token](const char *name) { return token.find(name) ? token.at(name).text : "-"; };
        std::vector<std::string> rules;
        for (const ConfigValue &rule : token.at("allow").children)
            rules.push_back(rule.key + '=' + rule.text);
        rows.push_back({token.key, describeSignIn(token), cell("expires"), cell("quota"), listOf(rules)});
    }
    printTable(rows);
    std::fflush(stdout);
    const ConfigValue leftovers = readLeftovers(requester, common.nodes, {});
    for (const ConfigValue &ofToken : leftovers.children)
        logLeftovers(ofToken);
    return Success;
}

Option allowOption(std::vector<std::string> &rules)
{
    return {"--allow PATH=PERMISSION", &rules,
            "A rule with read, write or none: /app/shop=read.\nFor secrets also store: /secrets/db=store"};
}

std::vector<Option> presetOptions(TokenArguments &arguments)
{
    TokenPreset &preset = arguments.preset;
    const Completion services{Completion::Kind::Paths, {"/srv/*"}, "/srv/"};
    return {
        {"--preset ROLE",
         &preset.role,
         "Gives the permissions of a role: instance, ci,\nreader, oncall or prometheus",
         {Completion::Kind::Words, tokenRoles()}},
        {"--app NAME", &preset.applications, "An application that the token reads, or with\n--preset ci also writes",
         Completion{Completion::Kind::Paths, {"/app/*"}, "/app/"}, "--preset"},
        {"--srv SERVICE[/HOST]", &preset.services,
         "Where an instance registers; HOST can be {CLAIM}.\nWith other presets, a service that the token reads",
         services, "--preset"},
        {"--elect", &preset.elects, "The instance takes part in an election", {}, "--srv"},
        {"--discover SERVICE", &preset.discoveredServices, "A service that the instance's templates read", services,
         "--preset"},
        {"--with-secrets",
         &arguments.readsSecrets,
         "The instance reads the secrets that its applications\nrefer to now, but no later ones",
         {},
         "--app"},
    };
}

std::vector<Option> trustOptions(TokenArguments &arguments)
{
    const Completion files{Completion::Kind::Files};
    return {
        {"--issuer URL", &arguments.issuer, "The token has no secret, and accepts JWTs of this\nissuer instead"},
        {"--audience TEXT", &arguments.audience, "The audience of the JWTs. Default: nesoi", {}, "--issuer"},
        {"--claim NAME=VALUE",
         &arguments.claims,
         "A claim that the JWTs must have. Repeat NAME to\naccept several values",
         {},
         "--issuer"},
        {"--subject-claim NAME",
         &arguments.subjectClaim,
         "The claim that the history shows. Default: sub",
         {},
         "--issuer"},
        {"--issuer-ca FILE", &arguments.issuerCertificates, "The certificate of the issuer or of its CA", files,
         "--issuer"},
        {"--jwks FILE", &arguments.keys, "The issuer's public keys, if the nodes cannot\nfetch them", files,
         "--issuer"},
    };
}

} // namespace

Command makeTokenCommand(CommonOptions & /*common*/)
{
    Command command;
    command.name = "token";
    command.summary = "Creates, lists, changes, rotates and revokes tokens";
    command.examples = {
        {"Create a token for instances",
         "nesoi token create shop --preset instance --app shop --srv shop --as-context >shop.context"},
        {"Replace its secret without an outage", "nesoi token rotate shop --overlap 1h --as-context >new.context"},
    };
    return command;
}

Command makeTokenCreateCommand(CommonOptions &common)
{
    struct State {
        TokenArguments arguments;
        bool isDryRun = false;
        ConfigValue document;
    };
    const auto state = std::make_shared<State>();
    TokenArguments &arguments = state->arguments;
    Command command;
    command.name = "token create";
    command.summary = "Creates a token, and prints its secret";
    command.options = joinOptions({
        {tokenNameArgument(arguments.name, false)},
        presetOptions(arguments),
        {
            allowOption(arguments.rules),
            {"--expires TIME", &arguments.expires, "A duration such as 90d, or YYYY-MM-DD [HH:MM:SS]\nin UTC"},
            {"--quota BYTES", &arguments.quota, "How much the token may store, such as 10M"},
        },
        trustOptions(arguments),
        {dryRunOption(state->isDryRun, "Only prints the token as JSON, and checks it")},
    });
    for (Option &option : command.options)
        option.refusesEmptyValue = !option.isFlag();
    command.options
        = joinOptions({command.options, {asContextOption(common), reasonOption(common), copiesOption(common)}});
    command.examples = {
        {"For one instance",
         "nesoi token create web1 --preset instance --app shop --srv shop/web1 --as-context >web1.context"},
        {"For a CI job",
         "nesoi token create ci --preset ci --app shop --srv shop --expires 90d --as-context >ci.context"},
        {"For a person on call", "nesoi token create alice --preset oncall --as-context >alice.context"},
        {"For the people of a group, who use nesoi login",
         "nesoi token create ops --allow /=write --issuer https://id.example.org --claim groups=ops"},
    };
    command.check = [state]() -> std::optional<Error> {
        // Except in a dry run, only the form of --expires counts until the cluster's time is known.
        const std::time_t now = state->isDryRun ? std::time(nullptr) : 0;
        Result<ConfigValue, Error> document = makeTokenDocument(state->arguments, now);
        if (!document)
            return document.error();
        state->document = *std::move(document);
        return std::nullopt;
    };
    command.run = [state, &common]() -> int {
        if (state->arguments.readsSecrets) {
            const int exitCode = grantPinnedSecrets(common, state->arguments.preset.applications, state->document);
            if (exitCode != Success)
                return exitCode;
        }
        if (state->isDryRun) {
            printBody(printIndented(state->document));
            return checkNewToken(common.nodes, state->document);
        }
        const std::string &expires = state->arguments.expires;
        return expires.empty() ? createToken(common, state->document)
                               : createExpiringToken(common, state->document, expires);
    };
    return command;
}

Command makeTokenListCommand(CommonOptions &common)
{
    Command command;
    command.name = "token list";
    command.summary = "Lists the tokens, and what revoked ones have left behind";
    command.examples = {{"List the tokens", "nesoi token list"}};
    command.run = [&common] { return listTokens(common); };
    return command;
}

Command makeTokenSetCommand(CommonOptions &common)
{
    const auto changes = std::make_shared<TokenRuleChanges>();
    Command command;
    command.name = "token set";
    command.summary = "Changes the rules or the expiry of a token, and keeps its secret";
    command.options = {
        tokenNameArgument(changes->name, true),
        allowOption(changes->rules),
        {.synopsis = "--remove PATH",
         .target = &changes->removedPaths,
         .help = "Removes the rule with exactly this path",
         .refusesEmptyValue = true},
        {.synopsis = "--expires TIME",
         .target = &changes->expires,
         .help = "A duration from now such as 90d, never, or\nYYYY-MM-DD [HH:MM:SS] in UTC",
         .refusesEmptyValue = true},
        reasonOption(common),
        copiesOption(common),
    };
    command.examples = {
        {"Let an instance read another secret", "nesoi token set web1 --allow /secrets/shop-mail=read"},
        {"Remove that rule", "nesoi token set web1 --remove /secrets/shop-mail"},
    };
    command.run = [changes, &common] { return setTokenRules(common, *changes); };
    return command;
}

Command makeTokenRotateCommand(CommonOptions &common)
{
    const auto name = std::make_shared<std::string>();
    const auto overlap = std::make_shared<int>(3600);
    Command command;
    command.name = "token rotate";
    command.summary = "Gives a token a new secret, and prints it";
    command.options = {
        tokenNameArgument(*name, true),
        {.synopsis = "--overlap SECONDS",
         .target = overlap.get(),
         .help = "How long the old secret still works. Default: 1h",
         .range = {0, 30 * 86400}},
        asContextOption(common),
        reasonOption(common),
        copiesOption(common),
    };
    command.examples = {
        {"Leave a day to deliver the new secret", "nesoi token rotate shop --overlap 1d --as-context >new.context"},
        {"End a leaked secret at once", "nesoi token rotate shop --overlap 0 --as-context >new.context"},
    };
    command.run = [name, overlap, &common] { return rotateToken(common, *name, *overlap); };
    return command;
}

Command makeTokenRevokeCommand(CommonOptions &common)
{
    const auto name = std::make_shared<std::string>();
    const auto isConfirmed = std::make_shared<bool>();
    Command command;
    command.name = "token revoke";
    command.summary = "Deletes a token, which ends all its secrets";
    command.options = {
        tokenNameArgument(*name, true),
        {"--yes", isConfirmed.get(), "Does not ask, even if there are warnings"},
        reasonOption(common),
        copiesOption(common),
    };
    command.examples = {{"Revoke a token after a leak", "nesoi token revoke deploy --copies majority --reason leaked"}};
    command.run = [name, isConfirmed, &common] { return revokeToken(common, *name, *isConfirmed); };
    return command;
}

} // namespace nesoi::client
