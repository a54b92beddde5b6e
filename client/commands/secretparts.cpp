// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/secretparts.h"
#include "base/hiddenline.h"
#include "base/output.h"
#include "common/files/patches/instanceconfig.h"
#include "common/text/encoding.h"
#include "common/text/names.h"
#include "common/values/secretreferences.h"
#include "net/copies.h"
#include "net/historypages.h"
#include "net/instancelist.h"
#include "net/outcome.h"
#include "net/refusal.h"

#include <unistd.h>

#include <cstdlib>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxSecretInput = 65536 + 5; ///< With a byte order mark and the final newline

/// Removes what editors and shells add to a value, and warns of what they may have added.
std::string withoutEditorMarks(std::string value)
{
    if (encodingName(decodeText(value).encoding).ends_with("-bom"))
        value = normalizeUnicode(value);
    if (value.ends_with('\n'))
        value.resize(value.size() - (value.ends_with("\r\n") ? 2 : 1));
    constexpr std::string_view whiteSpace = " \t\r\n";
    const std::size_t begin = value.find_first_not_of(whiteSpace);
    const std::size_t end = value.find_last_not_of(whiteSpace) + 1;
    if (value.find('\n', begin) < end)
        log("Warning: the value has several lines. For a file such as an SSH key, use --exact, which keeps the final "
            "newline.");
    else if (!value.empty() && (begin > 0 || end < value.size()))
        log("Warning: the value begins or ends with white space, which is stored with it. If you mean that, use "
            "--exact.");
    return value;
}

Result<std::string, Error> readSecretValue(const std::string &name, bool isExact)
{
    const bool isTerminal = isatty(STDIN_FILENO) != 0;
    Result<std::string, Error> input
        = isTerminal ? readHiddenLine("Value of " + name + " (not shown): ") : readFile("-", maxSecretInput);
    if (!input)
        return isTerminal ? input.error() : Error{"The standard input cannot be read, or has more than 64 KiB."};
    if (isTerminal && input->ends_with('\n')) // The key that ends the input is no part of it.
        input->pop_back();
    std::string value = isExact ? *std::move(input) : withoutEditorMarks(*std::move(input));
    if (value.empty())
        return Error{"The value is empty. Pass it on the standard input."};
    return value;
}

/// Returns whether an instance gets another pin with this version than the stored one has, or nothing if that is
/// unknown.
std::optional<bool> hasOldPin(ApplicationVersions &versions, const std::string &version, const ConfigValue &instance,
                              const std::string &name)
{
    if (version.empty())
        return false;
    const auto &document = versions.at(version);
    if (!document)
        return std::nullopt;
    if (versions.stored() && secretPinsOf(*versions.stored())[name] == secretPinsOf(*document)[name])
        return false;
    InstanceConfig config = InstanceConfig::of(*document);
    return !config.applyPatches(findPatches(*document, patchNamesOf(instance))) && config.pins.contains(name);
}

} // namespace

Option secretNameArgument(std::string &name, bool acceptsApplication)
{
    return {.synopsis = acceptsApplication ? "[NAME]" : "NAME",
            .target = &name,
            .help = acceptsApplication ? "The name of a secret, or an application such as\n/app/shop. Default: all "
                                         "secrets. Of the instances that\nuse them, only those with --srv are seen"
                                       : "The name of the secret",
            .completion = {Completion::Kind::Paths, {"/secrets/*"}, "/secrets/"},
            .refusesEmptyValue = true,
            .check = [&name, acceptsApplication]() -> std::optional<Error> {
                const bool isApplication = name.starts_with("/app/") && isName(name.substr(5));
                if (isName(name) || (acceptsApplication && (name.empty() || isApplication)))
                    return std::nullopt;
                // The argument is not quoted, because it may be NAME=VALUE.
                return Error{"NAME must be the name of a secret, such as prod-db, and not its path or its value."};
            }};
}

Option exactOption(bool &isExact)
{
    return {"--exact", &isExact, "Keeps every byte, including a final newline"};
}

std::string checkSecretVersionOrLatest(const std::string &value)
{
    return isSecretVersionId(value) || value == "latest"
        ? ""
        : "Use latest, or a version that `nesoi secret list NAME` shows";
}

std::optional<Error> checkSecretInput(const CommonOptions &common)
{
    if (common.readsInput())
        return Error{
            "The standard input is needed for the value, so --context-file, --token-file and --ca must name files."};
    return std::nullopt;
}

Result<ConfigValue, int> storeSecretFromInput(CommonOptions &common, const std::string &name, bool isExact)
{
    Result<std::string, Error> value = readSecretValue(name, isExact);
    if (!value)
        return logError("Nothing is stored. " + value.error().text, WrongUsage);
    HttpRequest request = commandRequest("PUT", withCopies("/secrets/" + name, common.nodes), *std::move(value));
    request.contentType = "text/plain; charset=utf-8";
    EventLoop loop;
    const WriteOutcome response = WriteSender(loop, common.nodes).send(std::move(request));
    const std::string listing = "To see the versions: nesoi secret list " + name;
    if (response.status / 100 != 2)
        return reportRefusal(response, common.printsJson, hasProblemType(response, "too-few-copies") ? listing : "");
    logWarnings(response.warnings);
    ConfigValue version = parseResponse(response.body);
    if (!isSecretVersionId(stringMember(version, "version")))
        return logUnexpectedResponse("names no version");
    if (confirmCopies(response, common.nodes))
        return version;
    return logError(listing);
}

HttpResponse sendToNodeWithSecret(Nodes &nodes, const HttpRequest &request)
{
    EventLoop loop;
    return sendToNodesInTurn(loop, nodes, request, [](const HttpResponse &response) { return response.status == 404; });
}

OldSecretUses::OldSecretUses(const ConfigValue &secret)
{
    for (const ConfigValue &use : secret.at("used_by").children) {
        if (use.at("path").text == use.at("application").text + "/instances")
            running.insert(use.at("application").text);
    }
    for (const ConfigValue &version : secret.at("versions").children) {
        for (const ConfigValue &path : version.at("unconfirmed").children)
            unconfirmed.insert(path.text);
    }
}

OldSecretHosts::OldSecretHosts(Nodes &nodes, std::string secret, std::string path, const OldSecretUses &uses)
    : name(std::move(secret))
    , application(std::move(path))
{
    const InstanceList list(nodes, application);
    ApplicationVersions versions(nodes, application);
    for (const ConfigValue &instance : list.instances()) {
        const ConfigValue &use = instance.at("applications").at(application);
        const std::string &state = instance.at("state").text;
        if (state == "stopped" || state == "crashed" || !flagMember(use, "trusted"))
            continue;
        const std::string &version = use.at("version").text;
        const bool isNewer = use.find("stored_version") != nullptr && version >= use.at("stored_version").text;
        const std::optional<bool> isOld = isNewer ? false : hasOldPin(versions, version, instance, name);
        if (isOld.value_or(false) && state != "silent")
            running.push_back(instance.at("host").text);
        else if (isOld.value_or(true)
                 || hasOldPin(versions, use.at("confirmed_version").text, instance, name).value_or(true))
            unconfirmed.push_back(instance.at("host").text);
    }
    if (list.doubt.empty())
        return;
    if (running.empty() && uses.running.contains(application))
        running.emplace_back("its instances");
    if (unconfirmed.empty() && (uses.unconfirmed.contains(application) || list.response.status == 0))
        unconfirmed.emplace_back("its instances");
}

void OldSecretHosts::warn() const
{
    if (!running.empty())
        log("Warning: an old value of " + name + " is still in use, because an earlier version of " + application
            + " runs on " + listOf(running)
            + ". Restart the programs that do not follow changes, and fix any refusal. See: nesoi instances "
            + application);
    if (!unconfirmed.empty())
        log("Warning: an old value of " + name + " may still be in use, because the stored version of " + application
            + " is not confirmed on " + listOf(unconfirmed)
            + ". Unless the program watches its file, restart it, and give `nesoi run` --on-change or --reload. See: "
              "nesoi instances "
            + application);
}

} // namespace nesoi::client
