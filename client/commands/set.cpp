// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/set.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "config/configfile.h"
#include "net/copies.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"

#include <utility>

namespace nesoi
{

namespace
{

Result<ConfigValue, Error> patchOf(const SetOptions &options, const ConfigValue &document)
{
    const bool isApplication = options.path.starts_with("/app/");
    const ConfigValue &values = isApplication ? memberOf(document, "config") : document;
    // The node refuses each patch of a file, and says what to do.
    const bool isFile = isApplication && hasFileMarker(memberOf(document, "config_file"));
    const ConfigValue empty{ConfigValue::Type::Object};
    ConfigValue patch = empty;
    for (const Assignment &assignment : options.assignments) {
        if (std::optional<Error> problem = assignment.addTo(patch, isFile ? empty : values))
            return *std::move(problem);
    }
    if (isApplication)
        patch.set("config", std::exchange(patch, empty));
    return patch;
}

} // namespace

int setValues(Nodes &nodes, const SetOptions &options)
{
    EventLoop loop;
    const HttpResponse current = sendAndWait(loop, nodes, commandRequest("GET", options.path));
    if (current.status != 200)
        return reportRefusal(current, options.printsJson);
    const ConfigValue before = parseResponse(current.body);
    const Result<ConfigValue, Error> patch = patchOf(options, before);
    if (!patch) {
        log(patch.error().text);
        return Failure;
    }

    HttpRequest request = commandRequest("PATCH", withCopies(options.path, nodes));
    request.contentType = "application/merge-patch+json";
    request.body = printCompact(*patch);
    const HttpResponse response = sendAndWait(loop, nodes, std::move(request));
    if (response.status != 200)
        return reportRefusal(response, options.printsJson);
    if (options.printsJson) {
        printBody(response.body);
    } else {
        ConfigValue after = before; // The response may also have the changes of other clients.
        applyMergePatch(after, *patch);
        const auto lines = ResourceChanges(nodes, options.path, options.showsSecrets).describe(before, after);
        printLines(lines);
        printLines({lines.empty() ? "Nothing differs." : "replaced " + options.path});
    }
    if (!response.warning.empty())
        log("Warning: " + response.warning);
    if (options.path.starts_with("/srv/") && before.find("ttl") != nullptr)
        log("Warning: the host has a ttl. If its next heartbeat is a PUT, as from nesoi run, that undoes this change.");
    return confirmCopies(response, nodes) ? Success : Failure;
}

} // namespace nesoi
