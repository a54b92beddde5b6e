// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historyservice.h"
#include "resource/application.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/recordhandler.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr quint64 maxSearchedVersions = 1000;

/// current: the application; null if it does not exist.
Result<ConfigFormat, Problem> chooseFormat(const Request &request, const RecordPointer &current)
{
    if (const auto name = request.target.value("format")) {
        if (const auto format = parseFormat(asStd(*name)))
            return *format;
        return Problem{400, "bad-query", "?format must be " + toByteArray(formatNames()) + '.'};
    }
    if (const auto format = formatOfMediaType(asStd(request.message.value("Content-Type"))))
        return *format;
    const auto stored = current ? storedFile(current->body()) : std::nullopt;
    if (!stored)
        return ConfigFormat::Json;
    // After a mismatch, a client sends either the original file or the JSON that GET has returned.
    const bool isJson = stored->file.format != stored->storedFormat && parseStrictJson(asStd(request.body)).ok();
    return isJson ? ConfigFormat::Json : stored->storedFormat;
}

void submitIfInHistory(const ApiCall &call, const WriteRequest &write, const Problem &otherwise)
{
    const auto decide = [&writer = call.node.writer, write, otherwise](const HistoryService::Found &page) {
        const quint64 hash = textHashOf(write.document.path, write.document.text);
        const bool isKnown = page && std::ranges::count(page->versions, hash, &Version::textHash) > 0;
        return isKnown ? submitWrite(writer, write, false) : Response::refusal(page ? otherwise : page.error());
    };
    call.node.history.find({.paths = {write.document.path.text()}, .limit = maxSearchedVersions},
                           call.request.reply().then(decide));
}

} // namespace

std::optional<Response> putApplication(const ApiCall &call)
{
    constexpr auto operation = WriteRequest::Operation::Put;
    const QByteArrayView body = call.request.body;
    DocumentLimits limits = documentLimits(call.node);
    limits.acceptsMismatch = call.target.value("restore") == "true";
    auto document = parseBody(call.node, *call.resource, body, limits);
    if (document || !body.contains("nesoi_file"))
        return submitWrite(call.node.writer, prepareWrite(call, operation, std::move(document)), call.request.isAlone);

    // An undo sends an old version as it is. A node of version 0.1.0 may have stored it without checking its file.
    limits.acceptsMismatch = true;
    const auto undo = prepareWrite(call, operation, parseBody(call.node, *call.resource, body, limits));
    if (!undo)
        return Response::of(document.error());
    submitIfInHistory(call, *undo, document.error());
    return std::nullopt;
}

std::optional<Response> putFile(const ApiCall &call)
{
    const ResourcePath &path = *call.resource;
    const RecordPointer current = call.node.store.find(path);
    const auto format = chooseFormat(call.request, current);
    if (!format)
        return Response::of(format.error());
    const auto members = parseFileMembers(*format, call.request.body, documentLimits(call.node));
    if (!members)
        return Response::of(members.error());
    const auto derive = [path, file = *members](const RecordPointer &base) {
        return replaceConfigFile(path, base ? base->body() : QByteArrayView(), file);
    };
    auto write = prepareWrite(call, WriteRequest::Operation::Put, derive(current));
    if (write)
        write->derivation = std::make_shared<WriteRequest::Derivation>(WriteRequest::Derivation{current, derive});
    return submitWrite(call.node.writer, std::move(write), call.request.isAlone);
}

} // namespace nesoi
