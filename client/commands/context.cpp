// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "base/proxy.h"
#include "commands/common/nodeoptions.h"
#include "commands/common/options.h"
#include "common/text/names.h"
#include "net/contexts.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <memory>
#include <utility>

namespace nesoi::client
{

namespace
{

Option contextArgument(const char *synopsis, std::string &name)
{
    return {.synopsis = synopsis,
            .target = &name,
            .help = "The name of the context",
            .completion = {Completion::Kind::Contexts},
            .checkValue
            = [](const std::string &value) { return isName(value) ? "" : "Use letters, digits and \"._-\""; }};
}

/// Returns the exit code. result: printed after a success.
int changeContexts(const std::string &result, const std::function<std::optional<Error>(ClientSettings &)> &change)
{
    if (const std::optional<Error> problem = changeSettings(change))
        return logError(problem->text);
    printLines({result});
    return Success;
}

/// Checks the general options, which become the content of a context. A token from a pipe is read now.
std::optional<Error> readContextOptions(CommonOptions &common)
{
    if (common.contextFile)
        return Error{"For a context file, use `nesoi context import NAME FILE`."};
    std::optional<Error> problem = normalizeNodeUrls(common.nodes.urls);
    addMissingSchemes(common, true); // The context may get a token later.
    if (!problem)
        problem = checkTokenName(common.nodes);
    if (!problem && common.certificates)
        problem = makeLastingPath("--ca", *common.certificates);
    if (problem || !common.tokenFile)
        return problem;
    std::string &path = *common.tokenFile;
    if (std::error_code error; !isNamelessFile(path) && !std::filesystem::is_fifo(path, error))
        return makeLastingPath("--token-file", path);
    if (common.nodes.tokenFile.open(std::exchange(path, {})) || common.nodes.tokenFile.token().empty())
        return Error{"--token-file: The input has no token."};
    return std::nullopt;
}

int setContext(CommonOptions &common, const std::string &name)
{
    if (const std::optional<Error> problem = readContextOptions(common))
        return logError(problem->text, WrongUsage);
    return changeContexts("saved the context " + name, [&](ClientSettings &settings) -> std::optional<Error> {
        Context &context = settings.contexts[name];
        if (!common.nodes.urls.empty())
            context.nodes = common.nodes.urls;
        if (context.nodes.empty())
            return Error{"A new context needs --node."};
        if (common.certificates) {
            context.certificates = *common.certificates;
            context.certificateText.clear();
        }
        context.tokenName = common.nodes.tokenName.value_or(context.tokenName);
        if (common.tokenFile || common.tokenCommand) {
            context.forgetCredentials();
            context.tokenFile = common.tokenFile.value_or("");
            context.tokenCommand = common.tokenCommand.value_or("");
            context.token = common.nodes.tokenFile.token();
        }
        return std::nullopt;
    });
}

int importContext(const std::string &name, const std::string &path)
{
    const Result<ContextFile, Error> file = readContextFile(path);
    if (!file)
        return logError(file.error().text, WrongUsage);
    return changeContexts("saved the context " + name, [&](ClientSettings &settings) -> std::optional<Error> {
        Context &context = settings.contexts[name];
        if (!context.nodes.empty() && std::ranges::find_first_of(context.nodes, file->nodes) == context.nodes.end())
            return Error{"The context " + name + " has none of the file's nodes, so it may be of another cluster. "
                         + "Choose another name, or run `nesoi context delete " + name + "` first."};
        if (!context.nodes.empty())
            log("This replaces the nodes and the credentials that the context had.");
        context = Context::of(*file);
        if (settings.current != name)
            log("To make it the current context, run `nesoi context use " + name + "`.");
        return std::nullopt;
    });
}

/// name: empty for no context.
int useContext(const std::string &name)
{
    const std::string result = name.empty() ? "there is no current context" : "the current context is " + name;
    return changeContexts(result, [&](ClientSettings &settings) -> std::optional<Error> {
        if (!name.empty() && !settings.contexts.contains(name))
            return unknownContext(name);
        settings.current = name;
        if (!name.empty())
            warnOfVariables({"NESOI_CONTEXT", "NESOI_CONTEXT_FILE", "NESOI_NODE", "NESOI_TOKEN_FILE",
                             "NESOI_TOKEN_COMMAND", "NESOI_TOKEN"});
        return std::nullopt;
    });
}

int deleteContext(const std::string &name)
{
    return changeContexts("deleted the context " + name, [&](ClientSettings &settings) -> std::optional<Error> {
        if (settings.contexts.erase(name) == 0)
            return unknownContext(name);
        if (settings.current == name)
            settings.current.clear();
        return std::nullopt;
    });
}

/// Returns a text without secrets.
std::string describeCredentials(const Context &context)
{
    if (!context.login.idToken.empty())
        return "login at " + context.login.issuer;
    if (!context.token.empty())
        return "stored token";
    if (!context.tokenCommand.empty())
        return "token command";
    return context.tokenFile.empty() ? "none" : context.tokenFile;
}

int listContexts(bool printsJson)
{
    const Result<ClientSettings, Error> settings = readSettings();
    if (!settings)
        return logError(settings.error().text, WrongUsage);
    JsonMembers json;
    std::vector<std::vector<std::string>> rows{{"CURRENT", "NAME", "NODES", "CREDENTIALS"}};
    for (const auto &[name, context] : settings->contexts) {
        std::vector<std::string> urls = context.nodes;
        std::ranges::transform(urls, urls.begin(), withoutPassword);
        rows.push_back({name == settings->current ? "*" : "", name, listOf(urls), describeCredentials(context)});
        json[name] = jsonObject({{"current", jsonBoolean(name == settings->current)},
                                 {"nodes", jsonArray(urls)},
                                 {"credentials", jsonString(describeCredentials(context))}});
    }
    if (printsJson)
        printBody(printIndented(jsonObject(json)));
    else
        printTable(rows);
    return Success;
}

Command commandWithoutNodes(std::string name, std::string summary)
{
    Command command;
    command.name = std::move(name);
    command.summary = std::move(summary);
    command.usesNodes = false;
    return command;
}

} // namespace

Command makeContextCommand(CommonOptions & /*common*/)
{
    Command command = commandWithoutNodes("context", "Remembers the nodes and credentials of your clusters");
    command.examples = {
        {"Remember a cluster", "nesoi context set prod --node https://10.0.0.1:6553 --ca ca.pem --token-file my.token"},
        {"Use it from now on", "nesoi context use prod"},
    };
    return command;
}

Command makeContextSetCommand(CommonOptions &common)
{
    const auto name = std::make_shared<std::string>();
    Command command = commandWithoutNodes("context set", "Saves --node, --ca and the token options in a context");
    command.options = {contextArgument("NAME", *name)};
    command.examples = {
        {"Add a context", "nesoi context set prod --node https://10.0.0.1:6553,https://10.0.0.2:6553 --ca ca.pem"},
        {"Store a token from the standard input in it", "nesoi context set prod --token-file -"},
    };
    command.run = [name, &common] { return setContext(common, *name); };
    return command;
}

Command makeContextImportCommand(CommonOptions & /*common*/)
{
    const auto name = std::make_shared<std::string>();
    const auto file = std::make_shared<std::string>();
    Command command = commandWithoutNodes("context import", "Saves the content of a context file in a context");
    command.options = {
        contextArgument("NAME", *name),
        {"FILE", file.get(), "What --as-context has printed; - is the standard input", {Completion::Kind::Files}},
    };
    command.examples = {{"Use the file that your administrator has sent", "nesoi context import prod my.context"}};
    command.run = [name, file] { return importContext(*name, *file); };
    return command;
}

Command makeContextUseCommand(CommonOptions & /*common*/)
{
    const auto name = std::make_shared<std::string>();
    const auto usesNone = std::make_shared<bool>();
    Command command = commandWithoutNodes("context use", "Chooses the context for commands that name no nodes");
    command.options = {contextArgument("[NAME]", *name), {"--none", usesNone.get(), "Uses no context"}};
    command.examples = {{"Switch to production", "nesoi context use prod"}};
    command.check = [name, usesNone] {
        return name->empty() == *usesNone ? std::nullopt : std::optional(Error{"Name either a context or --none."});
    };
    command.run = [name] { return useContext(*name); };
    return command;
}

Command makeContextListCommand(CommonOptions &common)
{
    Command command = commandWithoutNodes("context list", "Lists the contexts, without their secrets");
    command.examples = {{"Show the current context", "nesoi context list"}};
    command.run = [&common] { return listContexts(common.printsJson); };
    return command;
}

Command makeContextDeleteCommand(CommonOptions & /*common*/)
{
    const auto name = std::make_shared<std::string>();
    Command command = commandWithoutNodes("context delete", "Forgets a context and its credentials");
    command.options = {contextArgument("NAME", *name)};
    command.examples = {{"Forget a cluster", "nesoi context delete staging"}};
    command.run = [name] { return deleteContext(*name); };
    return command;
}

} // namespace nesoi::client
