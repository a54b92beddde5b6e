// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/applicationhandler.h"

#include "common/values/jsonsyntax.h"
#include "http/requestbody.h"
#include "resource/folderchecks.h"
#include "rest/handlers/folderhandler.h"
#include "rest/read.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"
#include "rest/writes/patchrules.h"
#include "rest/writes/uploadslips.h"
#include "store/batch.h"
#include "store/entitytag.h"

namespace nesoi
{

namespace
{

/// current: the application; null if it does not exist.
Result<ConfigFormat, Problem> chooseFormat(const Request &request, const RecordPointer &current)
{
    if (const auto name = request.target.value("format")) {
        if (const auto format = parseFormat(asStd(*name)))
            return *format;
        return badParameter("format", formatNames());
    }
    if (const auto format = formatOfMediaType(asStd(request.field("Content-Type").value_or(QByteArray()))))
        return *format;
    const auto stored = current ? storedFile(current->body()) : std::nullopt;
    if (!stored || stored->storedFormat == ConfigFormat::Folder) // The body may be meant as a single file.
        return ConfigFormat::Json;
    // Compat(0.1.0): After a mismatch, a client sends either the original file or the JSON that GET has returned.
    const bool isJson = stored->file.format != stored->storedFormat && parseStrictJson(asStd(request.body)).ok();
    return isJson ? ConfigFormat::Json : stored->storedFormat;
}

/// Returns whether a file is within --max-body. JSON counts in its compact form, and a file that does not grow always
/// fits: so what a GET returns can be sent back.
bool fileFits(QByteArrayView file, ConfigFormat format, const RecordPointer &current, qint64 maxBytes)
{
    if (file.size() <= maxBytes || (format == ConfigFormat::Json && qint64(compactJsonSize(asStd(file))) <= maxBytes))
        return true;
    const bool mayFit = current && file.size() <= 2 * current->body().size(); // UTF-16 doubles it at most.
    const auto stored = mayFit ? storedFile(current->body()) : std::nullopt;
    return stored && file.size() <= std::ssize(stored->file.bytes());
}

} // namespace

Result<FileMembers, Problem> parseFileBody(const ApiCall &call, const RecordPointer &current)
{
    const auto format = chooseFormat(call.request, current);
    if (!format)
        return format.error();
    const bool isOfFolder = *format == ConfigFormat::Folder;
    if (auto problem = current ? checkKeepsKind(current->path(), current->body(), isOfFolder) : std::nullopt)
        return *std::move(problem);
    if (isOfFolder)
        return parseFileMembers(*format, call.request.body, limitsOfFolder(documentLimits(call.node), current));
    const qint64 maxBytes = call.node.budget.limits.maxBody;
    if (!fileFits(call.request.body, *format, current, maxBytes))
        return bodyTooLarge(maxBytes);
    return parseFileMembers(*format, call.request.body, documentLimits(call.node));
}

Result<Document, Problem> parseCandidateBody(const ApiCall &call, const RecordPointer &base)
{
    const auto isDocument = call.target.flag("document");
    if (!isDocument)
        return isDocument.error();
    if (!*isDocument) {
        const auto members = parseFileBody(call, base);
        return members ? replaceConfigFile(base->path(), base->body(), *members) : members.error();
    }
    if (call.target.value("format"))
        return badParameter("format", "left out with ?document=true");
    if (auto problem = checkSiteLevel(call.node, "A rollout of patches"))
        return *std::move(problem);
    if (const auto conditions = parseConditions(call.request); conditions && !conditions->allowsWrite(entityTag(*base)))
        return preconditionFailed(base->path()); // Another client may have changed one of the other fields.
    auto candidate = parseBody(call.node, base->path(), call.request.body, documentLimits(call.node));
    if (candidate && differBesideConfiguration(base->body(), candidate->text))
        return Problem{409, "conflict",
                       "A rollout changes only the configuration and `for`: send all other fields as they are stored."};
    return candidate;
}

std::optional<Response> putFile(const ApiCall &call)
{
    const ResourcePath &path = *call.resource;
    const RecordPointer current = call.node.store.find(path);
    auto members = parseFileBody(call, current);
    if (!members)
        return Response::of(explainSyntaxError(call.request, members.error()));
    auto document = replaceConfigFile(path, current ? current->body() : QByteArrayView(), *members);
    if (const auto problem = document ? checkUploadedFile(call.request, call.node.store, *document) : std::nullopt)
        return Response::of(*problem);
    members->parsed.reset();
    const auto derive = [path, file = *members](const RecordPointer &base) {
        return replaceConfigFile(path, base ? base->body() : QByteArrayView(), file);
    };
    auto write = prepareWrite(call, WriteRequest::Operation::Put, std::move(document));
    if (write)
        write->request.derivation
            = std::make_shared<WriteRequest::Derivation>(WriteRequest::Derivation{current, derive});
    return submitWrite(std::move(write), call.request.isAlone);
}

} // namespace nesoi
