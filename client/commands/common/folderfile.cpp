// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/folderfile.h"
#include "apply/patchnotes.h"
#include "base/apipath.h"
#include "base/newfile.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "common/files/patches/patches.h"
#include "common/review/pinchanges.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/dryrun.h"
#include "net/outcome.h"
#include "net/refusal.h"

#include <algorithm>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns the command that makes a change under a policy. source: as for changeFolderFile().
std::string rolloutOfFileChange(const FolderFileChange &change, const std::string &source)
{
    return (change.bytes ? "nesoi rollout " + change.file.text() + ' ' + source
                         : "nesoi delete " + change.file.text() + " --rollout")
        + (change.format ? " --format " + std::string(formatName(*change.format)) : "")
        + (change.patchName.empty() ? "" : " --for " + change.patchName);
}

} // namespace

std::optional<FolderFilePath> FolderFilePath::parse(const std::string &path)
{
    const std::string application = "/app/" + nameInPath(path);
    if (!namesApplication(application) || path.contains('?')
        || (path + '/').starts_with(application + "/config/history/"))
        return std::nullopt;
    for (const std::string &prefix : {application + "/files/", application + "/config/"}) {
        if (path.starts_with(prefix) && path != prefix)
            return FolderFilePath{application, percentDecoded(path.substr(prefix.size()))};
    }
    return std::nullopt;
}

std::string FolderFilePath::text() const
{
    std::string path = application + "/files/";
    for (const char byte : name)
        path += byte == '/' ? std::string("/") : percentEncoded({&byte, 1});
    return path;
}

std::optional<Error> FolderFilePath::checkApplication(const ConfigValue &document) const
{
    if (document.type == ConfigValue::Type::Null)
        return Error{application + " does not exist. Create it with: nesoi put " + application + "/config FOLDER"};
    return isFolder(document) ? std::nullopt : std::optional(notAFolder(application));
}

Error FolderFilePath::missingIn(const ConfigValue &entries) const
{
    return {application + " has no file " + name + ". It has " + listOfFiles(entries) + '.'};
}

Error notAFolder(const std::string &application)
{
    return {application + " is not a folder of files. Its only file is " + application
            + "/config. For a single value, use: nesoi get " + application + " KEY, or nesoi set " + application
            + " KEY=VALUE"};
}

std::string listOfFiles(const ConfigValue &entries)
{
    std::vector<std::string> names;
    names.reserve(entries.children.size());
    for (const ConfigValue &entry : entries.children)
        names.push_back(entry.key);
    return listOf(names);
}

Result<Candidate, Error> FolderFileChange::candidate(const ConfigValue &document, const std::string &etag) const
{
    if (std::optional<Error> problem = file.checkApplication(document))
        return *std::move(problem);
    const ConfigValue &stored = document.at("config");
    ConfigValue patches = patchesOf(document);
    ConfigValue patch{ConfigValue::Type::Object, {}, patches.at(patchName).children};
    ConfigValue entries = stored;
    applyMergePatch(entries, patch);
    if (!bytes && entries.find(file.name) == nullptr)
        return file.missingIn(entries);
    const std::optional<ConfigFile> old = fileOfEntry(entries.at(file.name));
    const ConfigFormat newFormat = format.value_or(old ? old->format : formatOfFileName(file.name));
    patch.set(file.name, bytes ? entryOfFile(file.name, fileOfBytes(*bytes, newFormat)) : ConfigValue());
    applyMergePatch(entries, patch);
    const Result<FolderFiles, FolderError> files = filesOfFolder(entries);
    if (!files)
        return Error{files.error().detail};

    Candidate result{nameInPath(file.application),
                     patchName.empty() ? folderOfFiles(*files).text : printIndented(stored), ConfigFormat::Folder,
                     etag};
    result.storedPins = pinsOfReferences(document);
    result.base = document;
    if (patchName.empty())
        return result;
    if (!bytes && stored.find(file.name) == nullptr) // Only the patch has added it.
        patch.remove(file.name);
    std::ranges::sort(patch.children, {}, &ConfigValue::key);
    if (patch.children.empty())
        patches.remove(patchName);
    else
        patches.set(patchName, std::move(patch));
    result.patches = std::move(patches);
    return result;
}

Option filePatchOption(std::string &patchName, const std::string &path)
{
    return {.synopsis = "--for LABEL",
            .target = &patchName,
            .help = "Changes one file of a folder only for the\ninstances with this label or host",
            .refusesEmptyValue = true,
            .check = [&patchName, &path]() -> std::optional<Error> {
                if (!patchName.empty() && !FolderFilePath::parse(path))
                    return wrongValue("--for needs a file of a folder, such as /app/web/files/site.conf", path);
                if (!patchName.empty() && !isName(patchName))
                    return wrongValue("--for needs one label or the name of a host, such as eu", patchName);
                return std::nullopt;
            }};
}

int changeFolderFile(CommonOptions &common, FolderFileChange change, const std::string &source, ChangeOptions options)
{
    constexpr int maxAttempts = 100; // Each attempt fails only because another write has succeeded.
    if (!source.empty()) {
        Result<std::string, Error> bytes = readFile(source, maxFileDocumentBytes);
        if (!bytes)
            return logError(bytes.error().text, WrongUsage);
        change.bytes = *std::move(bytes);
    }
    options.printsJson = common.printsJson;
    Nodes &nodes = common.nodes;
    const std::string &path = change.file.application;
    EventLoop loop;
    WriteOutcome response;
    for (int attempt = 1; attempt == 1 || (response.isConflict() && attempt <= maxAttempts); ++attempt) {
        const HttpResponse current = sendAndWait(loop, nodes, comparisonRequest(path));
        if (current.status != 200 && current.status != 404)
            return reportRefusal(current, common.printsJson);
        const ConfigValue before = current.status == 200 ? parseResponse(current.body) : ConfigValue();
        const Result<Candidate, Error> candidate = change.candidate(before, current.etag);
        if (const auto problem
            = candidate ? checkEmptyInput(source, change.bytes.value_or(""), before) : candidate.error())
            return logError(problem->text);
        if (attempt == 1 && !change.patchName.empty())
            noteDoubtfulLabels(nodes, PatchLabels::of(path, before), {change.patchName});
        if (options.rollsOut)
            return rollOutChange(nodes, before, *candidate, path, options).exitCode;
        HttpRequest request = candidate->request(false);
        if (options.isDryRun)
            return runDry(nodes, std::move(request), {options.showsSecrets, common.printsJson, change.patchName});
        AffectedInstances affected(nodes, {path}, change.patchName);
        request.url = withCopies(request.url, nodes);
        response = WriteSender(loop, nodes).replace(std::move(request), current.etag, [&](const ConfigValue &version) {
            return hasCandidate(version, *candidate);
        });
        if (response.status / 100 != 2)
            continue;
        logWarnings(response.warnings);
        affected.logChange(path, response.etag);
        if (!change.bytes)
            log(originalsNote);
        const bool isNew = before.at("config").find(change.file.name) == nullptr
            && before.at("for").at(change.patchName).find(change.file.name) == nullptr;
        const std::string line = (!change.bytes ? "deleted "
                                      : isNew   ? "created "
                                                : "replaced ")
            + change.file.text() + (change.patchName.empty() ? "" : " for " + change.patchName);
        printBody(common.printsJson ? response.body : line + '\n');
        return confirmCopies(response, nodes) ? Success : Failure;
    }
    const int code = reportRefusal(response, common.printsJson);
    if (hasProblemType(response, "protected") && !nodes.isEmergency)
        log("To roll out this change: " + rolloutOfFileChange(change, source));
    return code;
}

} // namespace nesoi::client
