// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historyservice.h"
#include "rest/handlers/handlers.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"
#include "rest/writes/writeentrance.h"
#include "store/floors.h"
#include "store/version.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

std::optional<Response> writeDocument(const ApiCall &call, WriteRequest::Operation operation,
                                      Result<Document, Problem> &&document)
{
    return submitWrite(prepareWrite(call, operation, std::move(document)), call.request.isAlone);
}

/// Submits a write if its text is one of the resource's versions, and otherwise responds with a Problem.
std::optional<Response> submitIfKnown(const ApiCall &call, const PendingWrite &write, const Problem &otherwise)
{
    constexpr quint64 maxSearchedVersions = 1000;
    const ResourcePath &path = write.path();
    const quint64 hash = textHashOf(path, write.request.document.text);
    if (const RecordPointer current = call.node.store.find(path); current && textHashOf(path, current->body()) == hash)
        return submitWrite(write, false);
    const auto decide = [write, hash, otherwise](const HistoryService::Found &page) {
        const bool isKnown = page && std::ranges::count(page->versions, hash, &Version::textHash) > 0;
        return isKnown ? submitWrite(write, false) : Response::refusal(page ? otherwise : page.error());
    };
    call.node.history.find({.paths = {path.text()}, .limit = maxSearchedVersions}, call.request.reply().then(decide));
    return std::nullopt;
}

} // namespace

std::optional<Response> putRecord(const ApiCall &call)
{
    constexpr auto operation = WriteRequest::Operation::Put;
    const ResourcePath &path = *call.resource;
    if (path.kind() == ResourceKind::Host && call.node.store.maintenanceOf(path))
        call.handling.fields.emplace_back("Nesoi-Out-Of-Service", "true");
    if (path.kind() == ResourceKind::Health && floorOf(call.node.store, path.collection().collection()) > 0)
        call.handling.fields.emplace_back("Nesoi-Floor", "true");
    const QByteArrayView body = call.request.body;
    DocumentLimits limits = documentLimits(call.node);
    limits.acceptsMismatch = call.target.value("restore") == "true";
    auto document = parseBody(call.node, path, body, limits);
    const bool mayBeOwnText = !document
        && (document.error().status == 413 || document.error().type == "too-deep" || body.contains("nesoi_file"))
        && call.node.store.findIncludingTombstone(path);
    if (!mayBeOwnText)
        return writeDocument(call, operation, std::move(document));

    // What a GET returns can be sent back, also an old version. It may have been stored with other limits.
    // Compat(0.1.0): The same holds for a text with "nesoi_file", because these nodes did not check files.
    DocumentLimits widest = storedLimits;
    widest.memory = limits.memory;
    auto write = prepareWrite(call, operation, parseBody(call.node, path, body, widest));
    if (!write || write->check(PendingWrite::Stage::Pins))
        return Response::of(document.error());
    return submitIfKnown(call, *write, document.error());
}

std::optional<Response> postKeepAlive(const ApiCall &call)
{
    const auto known = parseRecordTag(call.request.field("If-Match").value_or(QByteArray()));
    if (!known)
        return Response::of({400, "bad-condition", "A keep-alive needs If-Match with the ETag of the last heartbeat."});
    if (!call.request.body.isEmpty())
        return Response::of({400, "bad-request", "A keep-alive has no body: change the host with PUT."});
    if (call.target.value("copies"))
        return Response::of({400, "bad-query", "A keep-alive is not stored, so it has no ?copies: use PUT for that."});
    if (const auto problem = refuseKeepAlives(call.node))
        return Response::of(*problem);
    const QByteArrayView token = call.access ? QByteArrayView(call.access->name) : QByteArrayView();
    const auto record = call.node.writes.keepAlive(*call.resource, *known, token);
    if (!record)
        return Response::refusal(record.error());
    call.handling.isKeepAlive = true;
    return Response{.status = 204,
                    .entityTag = entityTag(**record),
                    .fields = {{"Nesoi-Updated-At", (*record)->updatedAt().toUpdatedAt()}}};
}

std::optional<Response> deleteRecord(const ApiCall &call)
{
    return writeDocument(call, WriteRequest::Operation::Delete, Document{.path = *call.resource, .text = {}});
}

std::optional<Response> postHook(const ApiCall &call)
{
    return writeDocument(call, WriteRequest::Operation::Create,
                         parseNewHookBody(call.node, *call.resource, call.request.body));
}

} // namespace nesoi
