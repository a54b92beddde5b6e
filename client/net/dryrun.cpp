// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/dryrun.h"
#include "base/apipath.h"
#include "base/newfile.h"
#include "base/output.h"
#include "common/api/warnings/filewarnings.h"
#include "common/text/encoding.h"
#include "common/text/webencoding.h"
#include "common/values/jsonsyntax.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/filelimits.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

namespace nesoi::client
{

namespace
{

HttpResponse sendCheck(Nodes &nodes, HttpRequest request)
{
    request.isRepeatable = true;
    request.needsCurrentData = true;
    return sendAndWait(nodes, std::move(request));
}

void warnOfOldCheck(Nodes &nodes, const std::string &subject)
{
    if (!std::exchange(nodes.hasWarnedOfOldCheck, true))
        log("Warning: the node is too old to check " + subject
            + " in a dry run, so it may still refuse the real command. Upgrade nesoid.");
}

HttpResponse responseWithStatus(long status, std::string error = {})
{
    HttpResponse response;
    response.status = status;
    response.error = std::move(error);
    return response;
}

/// Compat(0.5.0): These nodes have no dry run of a single write. That of an import covers most of them.
HttpResponse checkOnOldNode(Nodes &nodes, const std::string &method, const std::string &path, const ConfigValue &result)
{
    if (method == "POST") // The plan of a rollout has been checked before.
        return responseWithStatus(200);
    if (result.type != ConfigValue::Type::Null && !matchesPath(path, {"/policies/*", "/tokens/*"})) {
        HttpResponse response = checkWrites(nodes, {{path, result}});
        response.warnings.clear(); // They speak of an imported file.
        if (response.status == 200)
            warnOfUncheckedCopies(nodes, response);
        return response;
    }
    if (method == "DELETE") {
        if (HttpResponse current = sendAndWait(nodes, comparisonRequest(path)); current.status != 200)
            return current;
    }
    warnOfOldCheck(nodes, method == "DELETE" ? "a deletion" : path);
    return responseWithStatus(200);
}

/// Returns the document after a write, or logs why there is none and returns the exit code.
Result<ConfigValue, int> documentAfter(Nodes &nodes, const HttpRequest &write, ConfigValue before, bool printsJson,
                                       ApiWarnings &logged)
{
    if (matchesPath(write.url, {"/app/*", "/app/*/config", "/app/*/schema"})) {
        const HttpResponse response = checkContent(nodes, write);
        if (response.status != 200)
            return reportRefusal(response, printsJson);
        logged = response.warnings;
        logWarnings(logged);
        return parseResponse(response.body);
    }
    // Only applications have a check, but the same --max-body applies to all documents.
    if (const auto refusal = compactJsonSize(write.body) > printCompact(before).size()
            ? checkFileLimits(nodes, nameInPath(write.url), write.body)
            : std::nullopt)
        return reportRefusal(*refusal, printsJson);
    const Result<ConfigValue, SyntaxError> body = parseStrictJson(normalizeUnicode(write.body));
    if (!body)
        return logError("The document is not valid JSON: " + body.error().message() + '.');
    if (write.method != "PATCH")
        return *body;
    applyMergePatch(before, *body);
    return before;
}

} // namespace

void printEndOfDryRun()
{
    if (isatty(STDOUT_FILENO) == 0)
        printLines({"Nothing is written, because this is a dry run."});
}

HttpResponse checkWrite(Nodes &nodes, HttpRequest write, const ConfigValue &result)
{
    const std::string method = write.method;
    const std::string path = resourceOfPath(write.url);
    // libcurl or a proxy would remove such a segment together with the prefix, and the write would be a real one.
    if ((percentDecoded(path) + '/').contains("/../"))
        return responseWithStatus(400, "The path must not contain \"..\".");
    if (isConfigPath(write.url))
        write.contentType = "application/octet-stream"; // It names no format.
    const std::string target = "/dry-run" + withCopies(write.url, nodes);
    write.url = target;
    HttpResponse response = sendCheck(nodes, std::move(write));
    // Compat(0.5.0): These nodes refuse a large body before they look at its path.
    if (isUnknownRoute(response.status == 413 ? sendCheck(nodes, commandRequest(method, target)) : response))
        return checkOnOldNode(nodes, method, path, result);
    return response;
}

int reportCheck(const HttpResponse &response, bool printsJson, std::string_view advice)
{
    if (response.status / 100 != 2)
        return reportRefusal(response, printsJson, advice);
    logWarnings(response.warnings);
    return Success;
}

int checkUnchangedCopies(Nodes &nodes)
{
    if (nodes.copies.empty() || nodes.copies == "1")
        return Success;
    const HttpResponse response = checkWrites(nodes, {});
    if (response.status == 200)
        warnOfUncheckedCopies(nodes, response);
    return isRefusedAccess(response) ? Success : reportCheck(response, false);
}

void warnOfUncheckedCopies(Nodes &nodes, const HttpResponse &response)
{
    if (!nodes.copies.empty() && nodes.copies != "1" && response.copies.empty()) // Compat(0.5.0): They ignore it.
        warnOfOldCheck(nodes, "--copies");
}

HttpResponse checkContent(Nodes &nodes, HttpRequest write)
{
    const std::string query = write.url.substr(std::min(write.url.find('?'), write.url.size()));
    const std::string target = "/app/" + nameInPath(write.url) + "/check" + query;
    write.url = isSchemaPath(write.url) ? withParameter(target, "part=schema") : target;
    write.method = "POST";
    return sendCheck(nodes, std::move(write));
}

HttpResponse checkWrites(Nodes &nodes, const JsonMembers &documents)
{
    const std::string file = R"({"nesoi_export":1,"resources":)" + printCompact(jsonObject(documents)) + '}';
    HttpResponse response = sendCheck(nodes, commandRequest("POST", withCopies("/import?dry_run=true", nodes), file));
    if (const ApiProblem problem = ApiProblem::parse(response.body); problem.pointer)
        response.error = problem.detail; // The place in that file would mean nothing to the user.
    return response;
}

int runDry(Nodes &nodes, HttpRequest write, const DryRunOptions &options)
{
    const std::string path = resourceOfPath(write.url);
    const HttpResponse current = sendAndWait(nodes, comparisonRequest(path));
    const bool exists = current.status == 200;
    if (!exists && (current.status != 404 || isUnknownRoute(current)))
        return reportRefusal(current, options.printsJson);
    const ConfigValue before = exists ? parseResponse(current.body) : ConfigValue();
    HttpRequest withFormat = write;
    if (isConfigPath(write.url) && !hasParameter(write.url, "format")) {
        const ConfigFormat format = formatOfNewFile("-", write.body, before).format;
        withFormat.url = withParameter(write.url, "format=" + std::string(formatName(format)));
    }
    ApiWarnings logged;
    const Result<ConfigValue, int> after = documentAfter(nodes, withFormat, before, options.printsJson, logged);
    if (!after)
        return after.error();

    const std::vector<std::string> lines = ResourceChanges(nodes, path, options.showsSecrets).describe(before, *after);
    if (!options.printsJson)
        printLines(exists && lines.empty() ? std::vector<std::string>{"Nothing differs."} : lines);
    HttpResponse response = checkWrite(nodes, std::move(write), *after);
    response.warnings = withoutKnownWarnings(std::move(response.warnings), logged);
    if (const int code = reportCheck(response, options.printsJson); code != Success)
        return code;
    if (!lines.empty())
        AffectedInstances(nodes, {path}, options.patchName).logPlannedChange(path);
    if (options.printsJson)
        printBody(printIndented(*after));
    else
        printEndOfDryRun();
    return Success;
}

} // namespace nesoi::client
