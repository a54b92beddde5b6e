// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/applicationhandler.h"

#include "history/historyservice.h"
#include "resource/application.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr quint64 maxSearchedVersions = 1000;

/// current: the application; null if it does not exist.
Result<ConfigFormat, Problem> chooseFormat(const Request &request, const Target &target, const RecordPointer &current)
{
    if (const auto name = target.value("format")) {
        if (const auto format = parseFormat(asStd(*name)))
            return *format;
        return Problem{400, "bad-query", "?format must be " + toByteArray(formatNames()) + '.'};
    }
    if (const auto format = formatOfMediaType(asStd(request.head.contentType)))
        return *format;
    const auto stored = current ? storedFile(current->body()) : std::nullopt;
    if (!stored)
        return ConfigFormat::Json;
    // After a mismatch, a client sends either the original file or the JSON that GET has returned.
    const bool isJson = stored->file.format != stored->storedFormat && parseStrictJson(asStd(request.body)).ok();
    return isJson ? ConfigFormat::Json : stored->storedFormat;
}

} // namespace

ApplicationHandler::ApplicationHandler(const NodeContext &node, const RecordHandler &records, HttpWorker &worker,
                                       std::shared_ptr<WorkerInbox> inbox)
    : m_node(node)
    , m_records(records)
    , m_worker(worker)
    , m_inbox(std::move(inbox))
{
}

std::optional<Response> ApplicationHandler::put(const ResourcePath &path, const Request &request, const Target &target,
                                                const QByteArray &client) const
{
    constexpr auto operation = WriteRequest::Operation::Put;
    DocumentLimits limits = m_records.limits();
    limits.acceptsMismatch = target.value("restore") == "true";
    auto document = m_records.parse(path, request.body, limits);
    if (document || !request.body.contains("nesoi_file"))
        return m_records.submit(m_records.prepare(operation, std::move(document), request, client), request.isAlone);

    // An undo sends an old version as it is. A node of version 0.1.0 may have stored it without checking its file.
    limits.acceptsMismatch = true;
    const auto undo = m_records.prepare(operation, m_records.parse(path, request.body, limits), request, client);
    if (!undo)
        return Response::of(document.error());
    submitIfInHistory(*undo, document.error());
    return std::nullopt;
}

void ApplicationHandler::submitIfInHistory(const WriteRequest &write, const Problem &otherwise) const
{
    const auto decide = [this, write, otherwise](const HistoryService::Found &page) {
        const quint64 hash = textHashOf(write.document.path, write.document.text);
        const bool isKnown = page && std::ranges::count(page->versions, hash, &Version::textHash) > 0;
        auto response = isKnown ? m_records.submit(write, false) : Response::refusal(page ? otherwise : page.error());
        if (response)
            m_worker.answer(write.token, *std::move(response));
    };
    m_node.history.find({.paths = {write.document.path.text()}, .limit = maxSearchedVersions},
                        [inbox = m_inbox, decide](HistoryService::Found &&found) {
                            inbox->put([decide, page = std::move(found)] { decide(page); });
                        });
}

std::optional<Response> ApplicationHandler::putFile(const ResourcePath &path, const Request &request,
                                                    const Target &target, const QByteArray &client) const
{
    const RecordPointer current = m_node.store.find(path);
    const auto format = chooseFormat(request, target, current);
    if (!format)
        return Response::of(format.error());
    const auto members = parseFileMembers(*format, request.body, m_records.limits());
    if (!members)
        return Response::of(members.error());
    const auto derive = [path, file = *members](const RecordPointer &base) {
        return replaceConfigFile(path, base ? base->body() : QByteArrayView(), file);
    };
    auto write = m_records.prepare(WriteRequest::Operation::Put, derive(current), request, client);
    if (write)
        write->derivation = std::make_shared<WriteRequest::Derivation>(WriteRequest::Derivation{current, derive});
    return m_records.submit(std::move(write), request.isAlone);
}

} // namespace nesoi
