// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/options.h"
#include "commands/secretparts.h"
#include "common/values/secretreferences.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/outcome.h"
#include "net/refusal.h"

#include <unistd.h>

#include <memory>

namespace nesoi::client
{

namespace
{

struct SecretArguments {
    std::string name;
    std::string version;
    bool isForced = false;
    bool isExact = false;
};

int putSecret(CommonOptions &common, const std::string &name, bool isExact)
{
    const Result<ConfigValue, int> stored = storeSecretFromInput(common, name, isExact);
    if (!stored)
        return stored.error();
    if (common.printsJson)
        printBody(printIndented(*stored));
    else
        printLines({"stored version " + stringMember(*stored, "version") + " of " + name});
    const ConfigValue secret = parseResponse(sendAndWait(common.nodes, commandRequest("GET", "/secrets/" + name)).body);
    if (!secret.at("used_by").children.empty()) {
        log("Applications keep the version that they have. To roll this one out: nesoi secret rotate " + name
            + " --to latest");
        log("If it must change together with a file or another secret: nesoi rollout PATH FILE --secret " + name);
        log("The next nesoi apply of these applications also takes this version.");
    }
    return Success;
}

int printSecretValue(CommonOptions &common, const SecretArguments &arguments)
{
    const std::string path
        = "/secrets/" + arguments.name + '/' + (arguments.version.empty() ? "latest" : arguments.version);
    const HttpResponse response = sendToNodeWithSecret(common.nodes, commandRequest("GET", path));
    if (response.status != 200)
        return reportRefusal(response, common.printsJson);
    if (!isSecretVersionId(response.secretVersion))
        return logError(
            "The response is not a secret. Check --node, and that proxies pass on the Nesoi-Secret-Version header.");
    if (common.printsJson)
        printBody(printIndented(jsonObject({{"name", jsonString(arguments.name)},
                                            {"value", jsonString(response.body)},
                                            {"version", jsonString(response.secretVersion)}})));
    else // A program would take the newline for a part of the value.
        printBody(response.body + (isatty(STDOUT_FILENO) != 0 ? "\n" : ""));
    return Success;
}

int destroySecretVersion(CommonOptions &common, const SecretArguments &arguments)
{
    const std::string path
        = "/secrets/" + arguments.name + '/' + arguments.version + (arguments.isForced ? "?force=true" : "");
    WriteSender sender(common.nodes,
                       [&common](const HttpRequest &request) { return sendToNodeWithSecret(common.nodes, request); });
    const WriteOutcome response = sender.send(commandRequest("DELETE", withCopies(path, common.nodes)));
    if (response.status / 100 != 2)
        return reportRefusal(response, common.printsJson);
    logWarnings(response.warnings);
    if (!common.printsJson)
        printLines({"destroyed version " + arguments.version + " of " + arguments.name});
    if (!arguments.isForced)
        log(std::string("No user of this version was found. ") + onlySrvNote);
    return confirmCopies(response, common.nodes) ? Success : Failure;
}

} // namespace

Command makeSecretCommand(CommonOptions & /*common*/)
{
    Command command;
    command.name = "secret";
    command.synonyms = {"secrets"};
    command.summary = "Keeps passwords that configurations refer to as nesoi-secret(NAME)";
    command.examples = {
        {"Store a password", "nesoi secret put prod-db <password.txt"},
        {"Roll out a new one to all applications that use it", "nesoi secret rotate prod-db <new-password.txt"},
    };
    return command;
}

Command makeSecretPutCommand(CommonOptions &common)
{
    const auto arguments = std::make_shared<SecretArguments>();
    Command command;
    command.name = "secret put";
    command.summary = "Stores the standard input as a new version, and changes no application";
    command.options = {secretNameArgument(arguments->name), exactOption(arguments->isExact), reasonOption(common),
                       copiesOption(common)};
    command.unexpectedWordsMessage = secretValueAdvice;
    command.examples = {
        {"Type a password, which is not shown", "nesoi secret put prod-db"},
        {"Store a file as it is", "nesoi secret put prod-tls-key --exact <key.pem"},
    };
    command.check = [&common] { return checkSecretInput(common); };
    command.run = [arguments, &common] { return putSecret(common, arguments->name, arguments->isExact); };
    return command;
}

Command makeSecretGetCommand(CommonOptions &common)
{
    const auto arguments = std::make_shared<SecretArguments>();
    Command command;
    command.name = "secret get";
    command.summary = "Prints the value of a secret";
    command.options = {
        secretNameArgument(arguments->name),
        {.synopsis = "[VERSION]",
         .target = &arguments->version,
         .help = "A version from nesoi secret list. Default: latest",
         .checkValue = checkSecretVersionOrLatest},
    };
    command.examples = {{"Print the latest version", "nesoi secret get prod-db"}};
    command.run = [arguments, &common] { return printSecretValue(common, *arguments); };
    return command;
}

Command makeSecretDestroyCommand(CommonOptions &common)
{
    const auto arguments = std::make_shared<SecretArguments>();
    Command command;
    command.name = "secret destroy";
    command.summary = "Removes a version of a secret for ever";
    command.options = {
        secretNameArgument(arguments->name),
        {.synopsis = "VERSION",
         .target = &arguments->version,
         .help = "A version from nesoi secret list",
         .checkValue =
             [](const std::string &value) {
                 return isSecretVersionId(value) ? "" : "Use a version that `nesoi secret list NAME` shows";
             }},
        {"--force", &arguments->isForced,
         "Destroys it even if an application or an instance uses\nit. Only instances that run with --srv are seen"},
        reasonOption(common),
        copiesOption(common),
    };
    command.examples = {{"Destroy an old password", "nesoi secret destroy prod-db 3f0a6c21d94be758"}};
    command.run = [arguments, &common] { return destroySecretVersion(common, *arguments); };
    return command;
}

} // namespace nesoi::client
