// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/dryrun.h"
#include "base/apipath.h"
#include "base/newfile.h"
#include "base/output.h"
#include "common/text/encoding.h"
#include "common/values/jsonsyntax.h"
#include "net/affectedinstances.h"
#include "net/filelimits.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"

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

/// Returns the document after a write, or logs why there is none and returns the exit code.
Result<ConfigValue, int> documentAfter(Nodes &nodes, const HttpRequest &write, ConfigValue before, bool printsJson)
{
    if (matchesPath(write.url, {"/app/*", "/app/*/config", "/app/*/schema"})) {
        const HttpResponse response = checkContent(nodes, write);
        if (response.status != 200)
            return reportRefusal(response, printsJson);
        logWarnings(response.warnings);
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
    HttpResponse response = sendCheck(nodes, commandRequest("POST", "/import?dry_run=true", file));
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
    if (isConfigPath(write.url) && !hasParameter(write.url, "format")) {
        const ConfigFormat format = formatOfNewFile("-", write.body, before).format;
        write.url = withParameter(write.url, "format=" + std::string(formatName(format)));
    }
    const Result<ConfigValue, int> after = documentAfter(nodes, write, before, options.printsJson);
    if (!after)
        return after.error();

    const std::vector<std::string> lines = ResourceChanges(nodes, path, options.showsSecrets).describe(before, *after);
    if (!options.printsJson)
        printLines(exists && lines.empty() ? std::vector<std::string>{"Nothing differs."} : lines);
    if (matchesPath(path, {"/policies/*", "/tokens/*"}))
        log("Warning: a node checks policies and tokens only when it stores them, so it may still refuse this one.");
    else if (const HttpResponse response = checkWrites(nodes, {{path, *after}}); response.status != 200)
        return reportRefusal(response, options.printsJson);
    if (!lines.empty())
        AffectedInstances(nodes, {path}, options.patchName).logPlannedChange(path);
    printBody(options.printsJson ? printIndented(*after) : endOfDryRun + std::string("\n"));
    return Success;
}

} // namespace nesoi::client
