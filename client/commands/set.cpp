// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "commands/assignment.h"
#include "commands/common/options.h"
#include "config/configfile.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"
#include "rollout/rolloutstart.h"

#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

struct SetOptions {
    std::string path; ///< Of an application or a host
    std::vector<std::string> texts;
    std::vector<Assignment> assignments; ///< Parsed from the texts
    bool showsSecrets = false;
    bool rollsOut = false;
    RolloutOptions rollout;
};

std::optional<Error> checkSet(SetOptions &options)
{
    if (std::optional<Error> problem = normalizeResourcePath("set", options.path))
        return problem;
    if (!namesApplication(options.path) && !namesHost(options.path))
        return wrongValue("set needs an application or a host, such as /app/shop or /srv/shop/web1", options.path);
    if (options.rollsOut && !namesApplication(options.path))
        return wrongValue("--rollout needs an application, such as /app/shop", options.path);
    for (const std::string &text : options.texts) {
        Result<Assignment, Error> assignment = Assignment::parse(text);
        if (!assignment)
            return assignment.error();
        options.assignments.push_back(*std::move(assignment));
    }
    return std::nullopt;
}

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

/// Returns whether a file is just the JSON that its values give, as after `set --rollout`. Then nothing is lost if it
/// is printed again.
bool hasPrintedFile(const ConfigValue &application)
{
    const std::optional<EffectiveFile> current = effectiveFile(application);
    return current && current->file.format == ConfigFormat::Json
        && current->file.bytes() == printIndented(memberOf(application, "config"));
}

/// Rolls out the JSON file that results from the assignments. Returns the exit code.
int rollOutValues(CommonOptions &common, const SetOptions &options, const ConfigValue &before, const std::string &etag)
{
    if (!hasPrintedFile(before)) {
        log(options.path + " has a file, whose layout and comments nesoi set cannot keep. Use: nesoi edit "
            + options.path + " --rollout");
        return Failure;
    }
    ConfigValue after = before;
    after.remove("config_file");
    const Result<ConfigValue, Error> patch = patchOf(options, after);
    if (!patch) {
        log(patch.error().text);
        return Failure;
    }
    applyMergePatch(after, *patch);
    RolloutOptions rollout = options.rollout;
    rollout.printsJson = common.printsJson;
    rollout.showsSecrets = options.showsSecrets;
    const Candidate candidate{nameInPath(options.path), printIndented(memberOf(after, "config")), ConfigFormat::Json,
                              etag};
    return rollOutChange(common.nodes, before, candidate, "The result", rollout).exitCode;
}

/// Sends the assignments as one PATCH. Returns the exit code.
int setValues(CommonOptions &common, const SetOptions &options)
{
    Nodes &nodes = common.nodes;
    EventLoop loop;
    const HttpResponse current = sendAndWait(loop, nodes, comparisonRequest(options.path));
    if (current.status != 200)
        return reportRefusal(current, common.printsJson);
    const ConfigValue before = parseResponse(current.body);
    if (options.rollsOut)
        return rollOutValues(common, options, before, current.etag);
    const Result<ConfigValue, Error> patch = patchOf(options, before);
    if (!patch) {
        log(patch.error().text);
        return Failure;
    }

    AffectedInstances affected(nodes, {options.path});
    HttpRequest request = commandRequest("PATCH", withCopies(options.path, nodes));
    request.contentType = "application/merge-patch+json";
    request.body = printCompact(*patch);
    const HttpResponse response = sendAndWait(loop, nodes, std::move(request));
    if (response.status != 200) {
        const bool needsRollout
            = response.status == 409 && hasFileMarker(memberOf(before, "config_file")) && hasPrintedFile(before);
        return reportRefusal(response, common.printsJson, needsRollout ? "Or add --rollout." : "");
    }
    ConfigValue after = before; // The response may also have the changes of other clients.
    applyMergePatch(after, *patch);
    if (common.printsJson) {
        printBody(response.body);
    } else {
        const auto lines = ResourceChanges(nodes, options.path, options.showsSecrets).describe(before, after);
        printLines(lines);
        printLines({lines.empty() ? "Nothing differs." : "replaced " + options.path});
    }
    if (printCompact(after) != printCompact(before))
        affected.logChange(options.path);
    if (!response.warning.empty())
        log("Warning: " + response.warning);
    if (options.path.starts_with("/srv/") && before.find("ttl") != nullptr)
        log("Warning: the host has a ttl. If it sends its heartbeats with PUT, as nesoi run does, the next one will "
            "undo this change.");
    return confirmCopies(response, nodes) ? Success : Failure;
}

} // namespace

Command makeSetCommand(CommonOptions &common)
{
    const auto options = std::make_shared<SetOptions>();
    Command command;
    command.name = "set";
    command.summary = "Changes single values of a configuration, or attributes of a host";
    const std::vector<Option> own{
        pathArgument(options->path, "Such as /app/shop or /srv/shop/web1", {"/app/*", "/srv/*/*"}),
        {"ASSIGNMENT", &options->texts,
         "KEY=VALUE, such as pool.max=30. VALUE is JSON or\n"
         "text; a string stays a string. KEY:=JSON changes\n"
         "the type, and KEY=null removes KEY. Write \\. for\n"
         "a dot in a name"},
        reasonOption(common),
        copiesOption(common),
        showSecretsOption(options->showsSecrets),
    };
    command.options = joinOptions({own, optionalRolloutOptions(options->rollsOut, options->rollout)});
    command.examples = {
        {"Change one value and remove another. For a stored file, use nesoi edit",
         "nesoi set /app/shop pool.max=30 debug=null"},
        {"Try a value on a few instances first", "nesoi set /app/shop pool.max=30 --rollout"},
        {"Replace a string with a number", "nesoi set /app/shop port:=80"},
    };
    command.check = [options] { return checkSet(*options); };
    command.run = [options, &common] { return setValues(common, *options); };
    return command;
}

} // namespace nesoi
