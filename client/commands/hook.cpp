// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "base/progress.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "common/review/differencelines.h"
#include "common/text/encoding.h"
#include "net/copies.h"
#include "net/outcome.h"
#include "net/refusal.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::string_view prefixHooksBeginning = "/prefix-hooks/app."; ///< A prefix and a name follow.

struct HookOptions {
    /// The path of an application or a service, or a prefix such as /app/prod-*. For `hook list`, also /, /app or /srv.
    std::string owner;
    std::string name;
    std::string url;
    std::string secretFile;
    std::string authorizationFile;
    bool reportsHeartbeats = false;
    bool wantsLinks = false;
    bool showsSecrets = false;

    [[nodiscard]] bool hasPrefix() const { return owner.ends_with('*'); }
    [[nodiscard]] std::string path() const
    {
        if (!hasPrefix())
            return owner + "/web-hooks/" + name;
        return std::string(prefixHooksBeginning) + nameInPath(owner.substr(0, owner.size() - 1)) + '/' + name;
    }
};

Option hookOwnerArgument(HookOptions &options)
{
    return pathArgument(options.owner, "An application, a service, or a prefix: '/app/prod-*'", {"/app/*", "/srv/*"});
}

/// Returns the arguments that name an existing web-hook.
std::vector<Option> existingHookArguments(HookOptions &options)
{
    return {hookOwnerArgument(options), {"[NAME]", &options.name, "The web-hook, unless PATH is its whole path"}};
}

std::optional<Error> checkHookPrefix(const std::string &owner)
{
    constexpr std::size_t maxPrefixSize = 124;
    const std::string name = nameInPath(owner);
    if (!name.contains('*'))
        return std::nullopt;
    if (owner.starts_with("/srv/"))
        return Error{"A web-hook can cover a prefix of applications, but not of services. Add one to each service."};
    const std::string prefix = name.substr(0, name.size() - 1);
    if (!name.ends_with('*') || prefix.size() > maxPrefixSize || !isName(prefix + 'x'))
        return wrongValue("A prefix has up to 124 characters of a name and then one *, such as '/app/prod-*'", owner);
    return std::nullopt;
}

/// Also accepts the paths of the REST API, such as /app/shop/web-hooks and /app/shop/web-hooks/NAME.
std::optional<Error> normalizeHookOwner(HookOptions &options)
{
    std::string &path = options.owner;
    if (std::optional<Error> problem = normalizeResourcePath("hook", path))
        return problem;
    if (matchesPath(path, {"/*/*/web-hooks/*", "/prefix-hooks/*/*"}) && options.name.empty()) {
        options.name = path.substr(path.rfind('/') + 1);
        path.erase(path.rfind('/'));
    }
    if (matchesPath(path, {"/*/*/web-hooks"}))
        path.erase(path.rfind('/'));
    if (path.starts_with(prefixHooksBeginning))
        path = "/app/" + path.substr(prefixHooksBeginning.size()) + '*';
    if (!matchesPath(path, {"/app/*", "/srv/*"}))
        return wrongValue("A web-hook belongs to an application or a service, such as /app/shop or /srv/shop", path);
    return checkHookPrefix(path);
}

std::optional<Error> checkHookPath(HookOptions &options)
{
    if (std::optional<Error> problem = normalizeHookOwner(options))
        return problem;
    if (!isName(options.name)) // It is not quoted, because it may be the URL of a chat.
        return Error{"After the path, name the web-hook, with letters, digits and \"._-\". To see those that exist: "
                     "nesoi hook list"};
    return std::nullopt;
}

/// Reads a secret or a URL, without what editors and shells add to it.
Result<std::string, Error> readHookLine(const std::string &file)
{
    constexpr std::size_t maxBytes = 16384;
    constexpr std::string_view whiteSpace = " \t\r\n";
    const Result<std::string, Error> bytes = readFile(file, maxBytes);
    if (!bytes)
        return bytes.error();
    std::string line = normalizeUnicode(*bytes);
    line.erase(line.find_last_not_of(whiteSpace) + 1).erase(0, line.find_first_not_of(whiteSpace));
    if (line.empty() || hasControlCharacter(line))
        return Error{(file == "-" ? "The standard input" : file)
                     + " must have one line of text, without control characters."};
    return line;
}

std::optional<Error> checkHookAdd(const CommonOptions &common, HookOptions &options)
{
    if (int(options.url == "-") + int(options.secretFile == "-") + int(options.authorizationFile == "-") > 1)
        return Error{"Only one of URL, --secret-file and --authorization-file can come from the standard input."};
    std::optional<Error> problem = checkHookPath(options);
    if (!problem)
        problem = checkInput(common, options.url, "URL");
    if (!problem)
        problem = checkInput(common, options.authorizationFile, "--authorization-file");
    return problem ? problem : checkInput(common, options.secretFile, "--secret-file");
}

/// Returns a web-hook for --json. A masked URL gets another key, so that a node refuses the document if a script sends
/// it back.
ConfigValue withMaskedEndpoint(ConfigValue hook)
{
    const auto endpoint = std::ranges::find(hook.children, "endpoint", &ConfigValue::key);
    if (endpoint == hook.children.end())
        return hook;
    if (std::string masked = maskSecretsInText(endpoint->text); masked != endpoint->text) {
        endpoint->key = "masked_endpoint";
        endpoint->text = std::move(masked);
    }
    return hook;
}

/// Returns the document of a new web-hook, or why one of its files cannot be read.
Result<ConfigValue, Error> readNewHook(const HookOptions &options)
{
    JsonMembers hook{{"name", jsonString(options.name)}, {"endpoint", jsonString(options.url)}};
    const std::map<std::string, std::string> files{{"endpoint", options.url == "-" ? "-" : ""},
                                                   {"nesoi_authorization", options.authorizationFile},
                                                   {"secret", options.secretFile}};
    for (const auto &[key, file] : files) {
        if (file.empty())
            continue;
        const Result<std::string, Error> line = readHookLine(file);
        if (!line)
            return line.error();
        hook[key] = jsonString(*line);
    }
    if (options.reportsHeartbeats)
        hook["refreshes"] = jsonBoolean(true);
    if (options.wantsLinks)
        hook["nesoi_links"] = jsonBoolean(true);
    return jsonObject(hook);
}

/// Compat(0.5.0): These nodes would store `nesoi_authorization` as an ordinary attribute, and show it. Returns the exit
/// code if one of them is in the cluster.
std::optional<int> refuseOldNodes(CommonOptions &common)
{
    constexpr int authorizationLevel = 5;
    Requester requester(common);
    const std::optional<ConfigValue> cluster = requester.readJson("/cluster");
    if (!cluster)
        return requester.exitCode();
    const auto isOld = [](const ConfigValue &node) {
        const bool counts = node.at("state").text != "left" && !node.at("version").text.empty();
        return counts && countMember(node, "level") < authorizationLevel;
    };
    if (std::ranges::none_of(cluster->at("members").children, isOld))
        return std::nullopt;
    return logError("--authorization-file needs a newer nesoid on all nodes. To see their releases: nesoi members");
}

int addHook(CommonOptions &common, const HookOptions &options)
{
    const Result<ConfigValue, Error> hook = readNewHook(options);
    if (!hook)
        return logError(hook.error().text, WrongUsage);
    if (const std::optional<int> code = options.authorizationFile.empty() ? std::nullopt : refuseOldNodes(common))
        return *code;
    const std::string &url = hook->at("endpoint").text;
    HttpRequest request = commandRequest("PUT", withCopies(options.path(), common.nodes), printCompact(*hook));
    // Nodes show only the beginning of the URL of a chat, whose scheme has a plus sign.
    const std::size_t host = url.find("://");
    const std::size_t shown = url.find('+') < host ? url.find('/', host + 3) : std::string::npos;
    const auto hasEndpoint
        = [&](const ConfigValue &one) { return one.at("endpoint").text.substr(0, shown) == url.substr(0, shown); };
    EventLoop loop;
    const WriteOutcome response = WriteSender(loop, common.nodes).create(std::move(request), hasEndpoint);
    const std::string arguments
        = (options.hasPrefix() ? '\'' + options.owner + '\'' : options.owner) + ' ' + options.name;
    if (options.hasPrefix() && isUnknownRoute(response) && !common.printsJson) // Compat(0.5.0)
        return logError(
            "A web-hook for a prefix needs a newer nesoid on all nodes. To see their releases: nesoi members");
    if (response.isConflict() && !common.printsJson)
        return logError(options.path() + " exists already. To replace it, first run: nesoi hook delete " + arguments);
    if (response.status / 100 != 2)
        return reportRefusal(response, common.printsJson);
    printBody(common.printsJson ? printIndented(withMaskedEndpoint(parseResponse(response.body)))
                                : "created " + options.path() + '\n');
    logWarnings(response.warnings);
    // A service without hosts is an empty list, and never gets 404.
    if (namesApplication(options.owner)
        && sendAndWait(loop, common.nodes, commandRequest("GET", options.owner)).status == 404)
        log("Note: " + options.owner + " does not exist yet. The web-hook is notified when it is created.");
    return confirmCopies(response, common.nodes) ? Success : Failure;
}

/// Returns why an attempt has failed, and what the receiver has said.
std::string describeFailedDelivery(const ConfigValue &attempt, bool showsSecrets)
{
    std::string said = showsSecrets ? attempt.at("response").text : maskSecretsInText(attempt.at("response").text);
    said.erase(said.find_last_not_of(" \r\n") + 1);
    const std::string &reason = attempt.at("reason").text; // It may have the URL of a redirect.
    return (showsSecrets ? reason : maskSecretsInText(reason))
        + (said.empty() ? "" : " Its response: " + shownPart(said));
}

int runHookTest(CommonOptions &common, const HookOptions &options)
{
    Requester requester(common);
    const std::optional<std::string> text = requester.send(commandRequest("POST", options.path() + "/test"));
    if (!text)
        return requester.exitCode();
    const ConfigValue attempt = parseResponse(*text);
    if (common.printsJson) {
        ConfigValue shown = attempt;
        for (const char *key : {"reason", "response"}) {
            if (const std::string &said = attempt.at(key).text; !said.empty() && !options.showsSecrets)
                shown.set(key, jsonString(maskSecretsInText(said)));
        }
        printBody(printIndented(shown));
    }
    if (attempt.at("outcome").text != "received")
        return logError("The test has failed. " + describeFailedDelivery(attempt, options.showsSecrets));
    if (!common.printsJson)
        printLines({"The receiver accepted the test with status " + attempt.at("status").text + '.'});
    return Success;
}

std::string stateOfHook(const ConfigValue &hook)
{
    const std::string &status = hook.at("last_status").text;
    if (flagMember(hook, "failing"))
        return "failing";
    if (countMember(hook, "failures") > 0 || status == "storage")
        return "retrying";
    if (status.empty()) // The leader has not notified it yet, or has not responded.
        return "unknown";
    return status.starts_with('2') ? "ok" : "unconfirmed"; // A chat gets no message twice.
}

/// Returns why the last notification has not arrived. Only the list of deliveries has the details.
/// state: is corrected if only a test has failed.
std::string explainHookFailure(Requester &requester, Nodes &nodes, const ConfigValue &hook, bool showsSecrets,
                               std::string &state)
{
    const std::string &status = hook.at("last_status").text;
    if (status == "storage")
        return "The leader's disk refuses writes. See: nesoi status";
    const HttpResponse list = sendAndWait(requester.loop(), nodes, commandRequest("GET", hook.key + "/deliveries"));
    const std::vector<ConfigValue> attempts = parseResponse(list.body).children;
    if (state == "unconfirmed" && !attempts.empty() && flagMember(attempts.front(), "test")) {
        state = "test-failed";
        return describeFailedDelivery(attempts.front(), showsSecrets);
    }
    for (const ConfigValue &attempt : attempts) {
        if (!flagMember(attempt, "test") && attempt.find("reason") != nullptr)
            return describeFailedDelivery(attempt, showsSecrets);
    }
    return "The last attempt ended with: " + status;
}

/// Returns the web-hooks of a list whose paths have this beginning, or logs why it cannot.
std::optional<ConfigValue> readHooksBelow(Requester &requester, const std::string &list, const std::string &prefix)
{
    constexpr std::size_t pageSize = 1000;
    ConfigValue hooks{ConfigValue::Type::Object};
    const std::string target = list + "?limit=" + std::to_string(pageSize) + "&prefix=" + percentEncoded(prefix);
    const bool mayBeUnknown = list == "/prefix-hooks"; // Compat(0.5.0): These nodes have none.
    std::string position;
    while (const std::optional<ConfigValue> page = requester.readJson(target + position, mayBeUnknown)) {
        hooks.children.insert(hooks.children.end(), page->children.begin(), page->children.end());
        if (page->children.size() < pageSize)
            return hooks;
        position = "&after=" + percentEncoded(page->children.back().key);
    }
    return std::nullopt;
}

/// Returns whether a web-hook for a prefix covers an application that `hook list` asks for.
bool coversListedOwner(const ConfigValue &hook, const std::string &owner)
{
    const std::string &covers = hook.at("covers").text;
    if (owner == "/" || owner == "/app" || owner.starts_with(covers.substr(0, covers.size() - 1)))
        return true;
    return owner.ends_with('*') && covers.starts_with(owner.substr(0, owner.size() - 1));
}

/// Returns the web-hooks that are notified of the owner, or of anything below it. Logs why it cannot.
std::optional<ConfigValue> readListedHooks(Requester &requester, const HookOptions &options)
{
    const std::string &owner = options.owner;
    const std::string prefix = options.hasPrefix() ? owner.substr(0, owner.size() - 1) : owner + '/';
    std::optional<ConfigValue> hooks = readHooksBelow(requester, "/web-hooks", owner == "/" ? owner : prefix);
    // That list leaves out what the token may not read. The one of the owner tells a refusal from an empty list.
    const bool mayBeHidden = hooks && hooks->children.empty() && matchesPath(owner, {"/*/*"}) && !options.hasPrefix();
    if (!hooks || (mayBeHidden && !requester.read(owner + "/web-hooks")))
        return std::nullopt;
    if (owner.starts_with("/srv"))
        return hooks;
    const std::optional<ConfigValue> others = readHooksBelow(requester, "/prefix-hooks", "/");
    if (!others)
        return std::nullopt;
    std::ranges::copy_if(others->children, std::back_inserter(hooks->children),
                         [&owner](const ConfigValue &hook) { return coversListedOwner(hook, owner); });
    return hooks;
}

std::string ownerOfListedHook(const ConfigValue &hook)
{
    return hook.key.starts_with(prefixHooksBeginning) ? hook.at("covers").text
                                                      : hook.key.substr(0, hook.key.rfind("/web-hooks/"));
}

int listHooks(CommonOptions &common, const HookOptions &options)
{
    Requester requester(common);
    const bool isAll = options.owner == "/";
    std::optional<ConfigValue> hooks = readListedHooks(requester, options);
    if (!hooks)
        return requester.exitCode();
    if (!options.name.empty())
        std::erase_if(hooks->children, [&](const ConfigValue &hook) { return hook.key != options.path(); });
    std::vector<std::vector<std::string>> rows{{"PATH", "NAME", "URL", "STATE", "LAST ATTEMPT (UTC)", "REASON"}};
    Progress progress;
    for (ConfigValue &hook : hooks->children) {
        progress.show("web-hook " + std::to_string(rows.size()) + " of " + std::to_string(hooks->children.size()));
        std::string state = stateOfHook(hook);
        const bool hasFailed = state != "ok" && state != "unknown";
        const std::string reason
            = hasFailed ? explainHookFailure(requester, common.nodes, hook, options.showsSecrets, state) : "";
        const std::string &last = hook.at("last_delivery").text;
        const std::string &url = hook.at("endpoint").text;
        rows.push_back({ownerOfListedHook(hook), hook.at("name").text,
                        options.showsSecrets ? url : maskSecretsInText(url), state,
                        last.empty() ? "-" : shortTime(last), reason});
        if (hasFailed)
            hook.set("last_failure", jsonString(reason));
        if (!options.showsSecrets)
            hook = withMaskedEndpoint(std::move(hook));
    }
    progress.clear();
    const auto isMasked = [](const ConfigValue &hook) { return hook.find("masked_endpoint") != nullptr; };
    if (common.printsJson && std::ranges::any_of(hooks->children, isMasked))
        log("Note: a URL with a secret is shown as `masked_endpoint`. To get its `endpoint`, add --show-secrets.");
    if (common.printsJson)
        printBody(printIndented(*hooks));
    else if (rows.size() > 1)
        printTable(rows);
    else
        log("Found no web-hook" + (isAll ? "" : " of " + options.owner)
            + " that you can read. To add one: nesoi hook add PATH NAME URL");
    return Success;
}

} // namespace

Command makeHookCommand(CommonOptions & /*common*/)
{
    Command command;
    command.name = "hook";
    command.synonyms = {"hooks", "notify", "web-hook", "web-hooks", "webhook", "webhooks"};
    command.summary = "Manages web-hooks, which tell your server or chat of changes";
    command.examples = {
        {"Notify a server of each change", "nesoi hook add /app/shop mine http://10.0.0.7:4322/nesoi"},
        {"See whether notifications arrive", "nesoi hook list"},
    };
    return command;
}

Command makeHookAddCommand(CommonOptions &common)
{
    const auto options = std::make_shared<HookOptions>();
    Command command;
    command.name = "hook add";
    command.summary = "Registers a web-hook";
    command.options = {
        hookOwnerArgument(*options),
        {.synopsis = "NAME",
         .target = &options->name,
         .help = "A name for the web-hook",
         .checkValue =
             [](const std::string &name) {
                 return isName(name) ? "" : "Write a name of letters, digits and \"._-\" before the URL";
             }},
        {"URL", &options->url,
         "The receiver, or - for the standard input. For a chat,\nbegin with slack+, mattermost+ or discord+"},
        {.synopsis = "--secret-file FILE",
         .target = &options->secretFile,
         .help = "Signs notifications with the secret in this file",
         .completion = {Completion::Kind::Files},
         .refusesEmptyValue = true},
        {.synopsis = "--authorization-file FILE",
         .target = &options->authorizationFile,
         .help = "Sends the Authorization header with the value in\nthis file, such as: Bearer TOKEN",
         .completion = {Completion::Kind::Files},
         .refusesEmptyValue = true},
        {"--refreshes", &options->reportsHeartbeats, "Also notifies it of the heartbeats of hosts"},
        {"--links", &options->wantsLinks, "Adds links to the web page to the messages of a chat"},
        reasonOption(common),
        copiesOption(common),
    };
    command.examples = {
        {"Notify a server of each change", "nesoi hook add /app/shop mine http://10.0.0.7:4322/nesoi"},
        {"Tell a chat of all applications with a prefix", "nesoi hook add '/app/prod-*' team - <chat-url.txt"},
        {"Tell a chat when hosts come and go", "nesoi hook add /srv/shop team - <chat-url.txt"},
    };
    command.unexpectedWordsMessage = "Use: nesoi hook add PATH NAME URL. `nesoi hook add --help` lists the options.";
    command.check = [options, &common] { return checkHookAdd(common, *options); };
    command.run = [options, &common] { return addHook(common, *options); };
    return command;
}

Command makeHookListCommand(CommonOptions &common)
{
    const auto options = std::make_shared<HookOptions>();
    options->owner = "/";
    Command command;
    command.name = "hook list";
    command.summary = "Shows the web-hooks, and why one fails";
    command.options = {hookOwnerArgument(*options), showSecretsOption(options->showsSecrets)};
    command.options.front().synopsis = "[PATH]";
    command.options.front().help = "An application, a service or a prefix. Default: all";
    command.examples = {{"Show the web-hooks of an application", "nesoi hook list /app/shop"}};
    command.check = [options]() -> std::optional<Error> {
        if (matchesPath(options->owner, {"/web-hooks", "/prefix-hooks"}))
            options->owner = "/";
        if (options->owner != "/" && !matchesPath(options->owner, {"/app", "/srv"}))
            return normalizeHookOwner(*options);
        return normalizeResourcePath("hook", options->owner);
    };
    command.run = [options, &common] { return listHooks(common, *options); };
    return command;
}

Command makeHookTestCommand(CommonOptions &common)
{
    const auto options = std::make_shared<HookOptions>();
    Command command;
    command.name = "hook test";
    command.summary = "Sends a test notification, and shows the result";
    command.options = joinOptions({existingHookArguments(*options), {showSecretsOption(options->showsSecrets)}});
    command.examples = {{"Check a receiver", "nesoi hook test /app/shop mine"}};
    command.check = [options] { return checkHookPath(*options); };
    command.run = [options, &common] { return runHookTest(common, *options); };
    return command;
}

Command makeHookDeleteCommand(CommonOptions &common)
{
    const auto options = std::make_shared<HookOptions>();
    Command command;
    command.name = "hook delete";
    command.summary = "Deletes a web-hook";
    command.options = joinOptions({existingHookArguments(*options), {reasonOption(common), copiesOption(common)}});
    command.examples = {{"Stop the notifications", "nesoi hook delete /app/shop mine"}};
    command.check = [options] { return checkHookPath(*options); };
    command.run = [options, &common] {
        Requester requester(common);
        if (requester.write("DELETE", options->path()) && !common.printsJson)
            printLines({"deleted " + options->path()});
        return requester.exitCode();
    };
    return command;
}

} // namespace nesoi::client
