// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/patchnotes.h"
#include "base/apipath.h"
#include "base/configuration.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/misreadvalues.h"
#include "base/output.h"
#include "base/parsedfile.h"
#include "commands/assignment.h"
#include "commands/common/clusterpaths.h"
#include "commands/common/options.h"
#include "common/files/editing/editing.h"
#include "common/files/editing/spelling.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/review/pinchanges.h"
#include "common/text/names.h"
#include "common/values/memberindex.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/dryrun.h"
#include "net/outcome.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"
#include "rollout/rolloutstart.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace nesoi::client
{

namespace
{

struct SetOptions : ChangeOptions {
    std::string path; ///< Of an application or a host
    std::vector<std::string> texts;
    std::vector<Assignment> assignments; ///< Parsed from the texts
    std::string patchName; ///< Of the patch that gets the values; empty for the configuration itself
    bool resetsPatch = false;
};

std::optional<Error> checkSet(SetOptions &options)
{
    if (std::optional<Error> problem = normalizeResourcePath("set", options.path))
        return problem;
    if (!namesApplication(options.path) && !namesHost(options.path))
        return wrongValue("set needs an application or a host, such as /app/shop or /srv/shop/web1", options.path);
    if (options.rollsOut && !namesApplication(options.path))
        return wrongValue("--rollout needs an application, such as /app/shop", options.path);
    if (!options.patchName.empty() && !namesApplication(options.path))
        return wrongValue("--for needs an application, such as /app/shop", options.path);
    if (!options.patchName.empty() && !isName(options.patchName))
        return wrongValue("--for needs one label or the name of a host, such as eu", options.patchName);
    if (options.texts.empty() && !options.resetsPatch)
        return Error{"set needs an ASSIGNMENT, such as pool.max=30."};
    for (const std::string &text : options.texts) {
        Result<Assignment, Error> assignment = Assignment::parse(text);
        if (!assignment)
            return assignment.error();
        if (text.substr(0, text.find('=')).ends_with('+'))
            log("Warning: there is no +=, so the + is a part of the key. To append to a list, use its length as the "
                "index, as in hosts[2]=web3.");
        options.assignments.push_back(*std::move(assignment));
    }
    return std::nullopt;
}

/// Returns the file of an application with the assignments written into it.
Result<ConfigFile, Error> fileWithAssignments(const SetOptions &options, const ConfigFile &file)
{
    if (file.format == ConfigFormat::Text)
        return Error{"The file of " + options.path + " has the format text, so it has no keys. Use: nesoi edit "
                     + options.path + (options.rollsOut ? " --rollout" : "")};
    std::optional<Error> problem;
    ConfigValue before;
    Result<EditedFile, EditError> edited = editFile(file, [&](ConfigValue &values) {
        before = values;
        if (const auto paths = assignValues(values, options.assignments, file.format); !paths)
            problem = paths.error();
    });
    if (problem)
        return *std::move(problem);
    if (!edited)
        return Error{edited.error().detail};
    for (const std::string &warning : warnOfMisreadValues(file.format, before, edited->source.values))
        log("Warning: " + warning);
    return std::move(edited->file);
}

/// Makes a patch remove all keys that are not wanted. Otherwise a new key in a removed object would bring them back.
void completeRemovals(ConfigValue &patch, const ConfigValue &ofFile, const ConfigValue &wanted)
{
    if (patch.type != ConfigValue::Type::Object || ofFile.type != ConfigValue::Type::Object)
        return;
    const MemberIndex fileMembers(ofFile);
    const MemberIndex wantedMembers(wanted);
    for (ConfigValue &member : patch.children)
        completeRemovals(member, fileMembers.at(member.key), wantedMembers.at(member.key));
    ConfigValue removals{ConfigValue::Type::Object};
    for (const ConfigValue &member : ofFile.children) {
        if (wantedMembers.find(member.key) == nullptr)
            removals.children.push_back({.key = member.key});
    }
    combinePatches(patch, removals);
}

/// Returns an application with the assignments in the patch that --for names.
Result<ConfigValue, Error> withAssignedPatch(const SetOptions &options, ConfigValue document)
{
    Result<ConfigValue, Error> patches = patchesToChange(document);
    if (!patches)
        return patches;
    const ConfigValue *old = options.resetsPatch ? nullptr : patches->find(options.patchName);
    ConfigValue patch = old != nullptr ? *old : ConfigValue{ConfigValue::Type::Object};
    InstanceConfig config = InstanceConfig::of(document);
    const ConfigFormat format = config.file.format;
    const ConfigValue ofFile = patchTarget(config.values, format);
    ConfigValue values = ofFile;
    if (old != nullptr)
        patchValues(values, patch, format);
    const Result<AssignmentPatch, Error> change = patchOfAssignments(values, options.assignments, format);
    if (!change)
        return change.error();
    ConfigValue remaining = patch; // In the spelling, a null is a flag. So what is removed must leave it.
    applyMergePatch(remaining, change->patch);
    patch.spelling = updatedSpelling(format, remaining);
    combinePatches(patch, change->patch);
    applyMergePatch(values, change->patch);
    completeRemovals(patch, ofFile, values);
    if (patch.type == ConfigValue::Type::Object && patch.children.empty())
        patches->remove(options.patchName);
    else
        patches->set(options.patchName, patch);
    if (const ConfigValue before = config.values; !config.applyPatches({patch})) { // Otherwise the node says why not.
        for (const std::string &warning : warnOfMisreadValues(format, before, config.values))
            log("Warning: " + warning);
    }
    setPatches(document, *std::move(patches));
    return document;
}

/// Rolls out the file or the patch that results from the assignments. Returns the exit code.
int rollOutValues(CommonOptions &common, const SetOptions &options, const ConfigValue &before, const std::string &etag)
{
    const ConfigFile stored = effectiveFile(before).value_or(EffectiveFile()).file;
    const Result<ConfigFile, Error> file = options.patchName.empty() ? fileWithAssignments(options, stored) : stored;
    const Result<ConfigValue, Error> patched = options.patchName.empty() ? before : withAssignedPatch(options, before);
    if (!file || !patched)
        return logError(file ? patched.error().text : file.error().text);
    Candidate candidate{nameInPath(options.path), file->bytes(), file->format, etag};
    candidate.patches = patchesOf(*patched);
    return rollOutChange(common.nodes, before, candidate, "The result", options).exitCode;
}

/// The request that carries out the assignments.
struct SetRequest {
    HttpRequest request;
    ConfigValue after; ///< The document with only this change. The response may also have those of other clients.
    bool fitsOneVersion = true; ///< It would undo what others have changed since the document was read.
};

/// Sends the whole file, because a merge patch cannot name an element. Compat(0.2.0): These nodes do not patch files.
Result<SetRequest, Error> requestForFile(const SetOptions &options, const ConfigValue &before, const ConfigFile &stored)
{
    const Result<ConfigFile, Error> file = fileWithAssignments(options, stored);
    if (!file)
        return file.error();
    HttpRequest request = commandRequest(
        "PUT", options.path + "/config?format=" + std::string(formatName(file->format)), file->bytes());
    request.contentType = "application/octet-stream"; // It names no format.
    Result<ConfigValue, Error> after = withConfigFile(before, request.body, file->format);
    if (!after)
        return after.error();
    return SetRequest{std::move(request), *std::move(after)};
}

Result<SetRequest, Error> requestForAssignments(const SetOptions &options, const ConfigValue &before)
{
    if (!options.patchName.empty()) { // A merge patch of the document could not store a null.
        const Result<ConfigValue, Error> after = withAssignedPatch(options, before);
        if (!after)
            return after.error();
        return SetRequest{commandRequest("PUT", options.path, printCompact(*after)), *after};
    }
    const bool isApplication = namesApplication(options.path);
    const std::optional<EffectiveFile> stored = isApplication ? effectiveFile(before) : std::nullopt;
    if (stored && stored->source == EffectiveFile::Source::File)
        return requestForFile(options, before, stored->file);
    Result<AssignmentPatch, Error> change
        = patchOfAssignments(isApplication ? before.at("config") : before, options.assignments);
    if (!change)
        return change.error();
    const ConfigValue patch = isApplication ? jsonObject({{"config", change->patch}}) : change->patch;
    SetRequest set{commandRequest("PATCH", options.path, printCompact(patch)), before, change->copiesArray};
    set.request.contentType = "application/merge-patch+json";
    applyMergePatch(set.after, patch);
    return set;
}

/// Prints what a successful write has changed. Returns the exit code.
int reportSetValues(CommonOptions &common, const SetOptions &options, const ConfigValue &before, ConfigValue after,
                    const HttpResponse &response, AffectedInstances &affected)
{
    SecretPins pins = pinsOfReferences(parseResponse(response.body)); // The node pins new references.
    std::erase_if(pins, [](const auto &pin) { return pin.second == textPin; });
    setPins(after, pins);
    if (common.printsJson) {
        printBody(response.body);
    } else {
        const auto lines = ResourceChanges(common.nodes, options.path, options.showsSecrets).describe(before, after);
        printLines(lines);
        printLines({lines.empty() ? "Nothing differs." : "replaced " + options.path});
    }
    if (printCompact(after) != printCompact(before))
        affected.logChange(options.path, response.etag);
    logWarnings(response.warnings);
    if (options.path.starts_with("/srv/") && before.find("ttl") != nullptr)
        log("Warning: the host has a ttl. If it sends its heartbeats with PUT, as nesoi run does, the next one will "
            "undo this change.");
    return confirmCopies(response, common.nodes) ? Success : Failure;
}

/// Returns a test for the version that the assignments make. Of a file it compares only the text, because a node of
/// another release may read other values from it.
ResultTest testForAssignments(const SetOptions &options, const ConfigValue &after)
{
    const std::optional<EffectiveFile> wanted = namesApplication(options.path) ? effectiveFile(after) : std::nullopt;
    if (!wanted || wanted->source != EffectiveFile::Source::File || !options.patchName.empty())
        return hasValuesOf(options.path, after);
    return [bytes = wanted->file.bytes()](const ConfigValue &version) {
        const std::optional<EffectiveFile> stored = effectiveFile(version);
        return stored && stored->file.bytes() == bytes;
    };
}

/// Returns whether the assignments would remove a further element if they were applied to their own result.
bool removesElement(const SetOptions &options)
{
    return std::ranges::any_of(options.assignments, [](const Assignment &assignment) {
        const auto value = parseStrictJson(assignment.value);
        return assignment.key.back().kind == KeyPart::Kind::Index && value && value->type == ConfigValue::Type::Null;
    });
}

/// Writes the assignments as one version. Starts again if another client came first. Returns the exit code.
int setValues(CommonOptions &common, const SetOptions &options)
{
    constexpr int maxAttempts = 100; // Each attempt fails only because another write has succeeded.
    Nodes &nodes = common.nodes;
    EventLoop loop;
    std::optional<AffectedInstances> affected;
    WriteOutcome response;
    ConfigValue before;
    for (int attempt = 1;; ++attempt) {
        const HttpResponse current = sendAndWait(loop, nodes, comparisonRequest(options.path));
        const ConfigValue earlier = std::exchange(before, parseResponse(current.body));
        // If the write that came first may be this one, a second removal would hit another element.
        if (response.isUnknown
            && (current.status != 200 || (removesElement(options) && !hasValuesOf(options.path, earlier)(before))))
            return reportRefusal(response, common.printsJson);
        if (current.status != 200)
            return reportRefusal(current, common.printsJson, adviceForPath(nodes, options.path, current));
        if (namesApplication(options.path) && isFolder(before) && !options.assignments.empty())
            return logError(options.path + " is a folder, and set cannot change its files. Use "
                            + (options.patchName.empty() ? "nesoi edit " + options.path + "/files/PATH"
                                                         : "nesoi put or rollout with " + options.path
                                       + "/files/PATH FILE --for " + options.patchName)
                            + '.');
        if (attempt == 1 && !options.patchName.empty() && !options.assignments.empty())
            noteDoubtfulLabels(nodes, PatchLabels::of(options.path, before), {options.patchName});
        if (options.rollsOut)
            return rollOutValues(common, options, before, current.etag);
        Result<SetRequest, Error> set = requestForAssignments(options, before);
        if (!set)
            return logError(set.error().text);
        if (options.isDryRun)
            return runDry(nodes, set->request, {options.showsSecrets, options.printsJson, options.patchName});
        if (!affected)
            affected.emplace(nodes, std::vector{options.path}, options.patchName);
        set->request.url = withCopies(set->request.url, nodes);
        WriteSender sender(loop, nodes);
        response = set->fitsOneVersion && !current.etag.empty() // A proxy may have removed it.
            ? sender.replace(std::move(set->request), current.etag, testForAssignments(options, set->after))
            : sender.send(std::move(set->request));
        if (response.status == 200)
            return reportSetValues(common, options, before, set->after, response, *affected);
        if (response.status != 412 || attempt == maxAttempts)
            return reportRefusal(response, common.printsJson, rolloutAdvice(response));
    }
}

} // namespace

Command makeSetCommand(CommonOptions &common)
{
    const auto options = std::make_shared<SetOptions>();
    Command command;
    command.name = "set";
    command.synonyms = {"patch", "update"};
    command.summary = "Changes single values of a configuration, or attributes of a host";
    const std::vector<Option> own{
        pathArgument(options->path, "Such as /app/shop or /srv/shop/web1", {"/app/*", "/srv/*/*"}),
        {"[ASSIGNMENT]", &options->texts,
         "KEY=VALUE, such as pool.max=30 or hosts[1]=c, with\n"
         "KEY as nesoi diff prints it. VALUE is JSON or text;\n"
         "a string stays a string. KEY:=JSON changes the type,\n"
         "and KEY=null removes KEY"},
        {.synopsis = "--for LABEL",
         .target = &options->patchName,
         .help = "Changes the patch for this label or host",
         .refusesEmptyValue = true},
        {.synopsis = "--reset", .target = &options->resetsPatch, .help = "Removes that patch first", .needs = "--for"},
        dryRunOption(options->isDryRun),
    };
    command.options = joinOptions({own, changeOptions(common, *options)});
    command.examples = {
        {"Change one value and remove another. A file keeps its comments and layout",
         "nesoi set /app/shop pool.max=30 debug=null"},
        {"Change the second element of an array", "nesoi set /app/shop 'hosts[1]=db3'"},
        {"Try a value on a few instances first", "nesoi set /app/shop pool.max=30 --rollout"},
        {"Give one site its own value", "nesoi set /app/shop --for eu pool.max=50"},
        {"Remove all values of that site", "nesoi set /app/shop --for eu --reset"},
        {"Replace a string with a number", "nesoi set /app/shop port:=80"},
    };
    command.check = [options] { return checkSet(*options); };
    command.run = [options, &common] {
        options->printsJson = common.printsJson;
        return setValues(common, *options);
    };
    return command;
}

} // namespace nesoi::client
