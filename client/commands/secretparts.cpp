// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/secretparts.h"
#include "base/hiddenline.h"
#include "base/output.h"
#include "config/text/encoding.h"
#include "config/text/names.h"
#include "config/values/secretreferences.h"
#include "net/copies.h"
#include "net/refusal.h"

#include <unistd.h>

#include <cstdlib>
#include <utility>

namespace nesoi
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

} // namespace

Option secretNameArgument(std::string &name, bool acceptsApplication)
{
    return {.synopsis = acceptsApplication ? "[NAME]" : "NAME",
            .target = &name,
            .help = acceptsApplication
                ? "The name of a secret, or an application such as\n/app/shop. Default: all secrets"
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
    const HttpResponse response = sendAndWait(common.nodes, std::move(request));
    const std::string listing = "To see the versions: nesoi secret list " + name;
    if (response.status / 100 != 2) {
        const bool isUnsafe = hasProblemType(response, "too-few-copies");
        return reportRefusal(response, common.printsJson,
                             isUnsafe                  ? listing
                                 : response.isRepeated ? "The value may be stored. " + listing
                                                       : "");
    }
    logWarnings(response.warning);
    if (response.isRepeated)
        log("Warning: the response of a node was lost, so a second version may have the same value. " + listing);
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

} // namespace nesoi
