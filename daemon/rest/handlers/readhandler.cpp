// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/readhandler.h"

#include "resource/application.h"
#include "rest/consul/consulhandler.h"
#include "rest/handlers/collectionhandler.h"
#include "rest/handlers/folderhandler.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/reviewwarnings.h"
#include "rest/handlers/rolloutparthandler.h"
#include "rest/handlers/statuslisthandler.h"
#include "rest/streams/eventstreams.h"
#include "rest/streams/longpolls.h"
#include "rollout/requests/reviews.h"
#include "store/memorycost.h"
#include "store/recovery.h"

#include <QStringBuilder>

#include <algorithm>
#include <iterator>

namespace nesoi
{

namespace
{

/// A client that has asked for a host reads the live hosts next, so the index must have that version, too.
bool hasSeenVersion(const NodeContext &node, const Read &read)
{
    if (!read.isSeen(node.store))
        return false;
    const bool isOfHost = read.seen && read.path.kind() == ResourceKind::Host;
    const RecordPointer host = isOfHost ? node.store.findIncludingTombstone(read.path) : RecordPointer();
    return !host || node.services.hasReceived(*host);
}

Response getApplication(const NodeContext &node, const Read &read)
{
    MemoryReservation memory(node.memory);
    const RecordPointer record = read.isOfFile ? node.store.find(read.path) : RecordPointer();
    const bool parses = record && !answerConditions(read.conditions, entityTag(*record));
    if (const auto problem = memory.waitFor(parses ? MemoryCost::parsingOf(record->body()) : 0))
        return Response::refusal(*problem);
    Response response = read.rolloutHost.isEmpty() ? getRecord(node.store, read) : getForRolloutHost(node, read);
    const bool showsState = !read.isOfFile && (response.status == 200 || response.status == 404);
    if (const auto time = showsState ? recoveryTimeOf(node.store, read.path) : std::nullopt)
        response.addField("Nesoi-Recovered-At", time->toUpdatedAt());
    return response;
}

Response getProposalWithWarnings(const NodeContext &node, const Read &read)
{
    Response response = getRecord(node.store, read);
    if (const RecordPointer record = node.store.find(read.path); record && response.status == 200)
        response.addWarnings(warnReviewer(node, read.access, *record));
    return response;
}

Response responseWithFile(const Record &application, const ConfigFile &file)
{
    Response response{.contentType
                      = toByteArray(mediaType(file.format)) + "; charset=" + toByteArray(charsetName(file.encoding)),
                      .body = toByteArray(file.bytes()),
                      .entityTag = entityTag(application)};
    response.addField("Nesoi-Format", toByteArray(formatName(file.format)));
    response.forbidExecution();
    return response;
}

} // namespace

Response fileResponse(const Record &application)
{
    const auto stored = storedFile(application.body());
    if (!stored)
        return notFound(application.path());
    Response response = responseWithFile(application, stored->file);
    // Compat(0.1.0): These nodes can store a `config` that disagrees with the file.
    if (stored->source == EffectiveFile::Source::Mismatch)
        response.addWarnings({warningOf(
            "file-mismatch", "This is `config`, because `config_file` disagrees with it: store the file again.")});
    return response;
}

Response getRecord(const Store &store, const Read &read)
{
    const ResourcePath &path = read.path;
    const RecordPointer record = store.find(path);
    QByteArray tag = record ? entityTag(*record) : QByteArray();
    Response response;
    if (!record) {
        response = notFound(path);
    } else if (auto answer = answerConditions(read.conditions, tag)) {
        response = *std::move(answer);
    } else if (read.pathInFolder) {
        const auto file = findFileInFolder(*record, *read.pathInFolder);
        response = file ? responseWithFile(*record, *file) : Response::of(file.error());
    } else if (read.isOfFile) {
        response = fileResponse(*record);
    } else {
        response.body = record->shownBody();
        response.entityTag = std::move(tag);
    }
    // Also on a 404, because clients may subscribe before the resource exists.
    if (path.kind() == ResourceKind::Application && !read.pathInFolder)
        addSubscriptionsLink(response, path, read.baseUrl);
    return response;
}

Response notFound(const ResourcePath &path)
{
    if (path.kind() == ResourceKind::Maintenance)
        return Response::of({404, "not-found", path.collection().text() + " is not out of service."});
    if (isHookKind(path.kind())) {
        const ResourcePath list
            = path.kind() == ResourceKind::Hook ? path.collection() : ResourcePath::allPrefixHooks();
        return Response::of({404, "not-found",
                             "There is no web-hook " + path.text()
                                 + ". To see those that exist, use nesoi hook list (with curl, " + list.text() + ")."});
    }
    if (path.kind() == ResourceKind::Turns)
        return Response::of({404, "not-found", "No rollout of " + path.subject().text() + " has given any turns."});
    if (path.kind() == ResourceKind::Readings)
        return Response::of({404, "not-found", "No rollout of " + path.subject().text() + " has read a metric."});
    if (path.kind() == ResourceKind::Proposal)
        return Response::of(noProposal(path.subject()));
    if (path.kind() == ResourceKind::Rollout)
        return Response::of(noRollout(path));
    return Response::of({404, "not-found",
                         "There is nothing at " + path.text() + ": create it with PUT, or see what there is at "
                             + path.collection().text() + '.'});
}

void addSubscriptionsLink(Response &response, const ResourcePath &subject, const QByteArray &baseUrl)
{
    response.addField("Link", '<' % baseUrl % subject.text() % "/web-hooks>; rel=\"Subscriptions\"");
}

std::optional<Response> evaluateRead(const NodeContext &node, const Read &read)
{
    if (read.consul)
        return evaluateConsulQuery(node, *read.consul, read.access);
    if (!read.statusOf.isEmpty())
        return evaluateStatus(node, read);
    if (!hasSeenVersion(node, read))
        return LongPolls::notSeenYet();
    if (read.path.kind() == ResourceKind::Application)
        return getApplication(node, read);
    if (!read.rolloutHost.isEmpty())
        return getForRolloutHost(node, read);
    if (read.path.kind() == ResourceKind::Proposal)
        return getProposalWithWarnings(node, read);
    if (read.path.isOfHooks())
        return node.store.holds(read.path) ? std::nullopt : std::optional(getHooks(node.store, read, {}));
    return read.path.isRecord() ? getRecord(node.store, read)
                                : getCollection(node.store, node.services, node.representations, read);
}

std::optional<Response> getResource(const ApiCall &call)
{
    const NodeContext &node = call.node;
    auto read = Read::of(*call.resource, call.request);
    if (!read)
        return Response::of(read.error());
    read->baseUrl = call.baseUrl();
    read->access = call.access;
    read->isOfFile = call.isOfFile();
    read->pathInFolder = call.pathInFolder();
    if (read->wait || !hasSeenVersion(node, *read)) {
        auto response = call.worker.longPolls.begin(call.request.token, *std::move(read), LongPolls::Clock::now());
        call.handling.isLongPoll = !response;
        return response;
    }
    read->arrivedAtUs = std::chrono::ceil<std::chrono::microseconds>(call.request.arrivedAt.time_since_epoch()).count();
    auto response = evaluateRead(node, *read);
    if (!response) {
        node.hooks.states(hooksOf(*read), call.request.reply().then([&node, asked = *read](const auto &states) {
            return getHooks(node.store, asked, states);
        }));
    }
    return response;
}

std::optional<Response> getEvents(const ApiCall &call)
{
    auto filter = EventFilter::of(call.target);
    if (!filter)
        return Response::of(filter.error());
    if (call.request.message->method() == QHttpServerRequest::Method::Head)
        return EventStreams::head();
    filter->access = call.access;
    return call.worker.streams.begin(call.request.token,
                                     {.filter = *std::move(filter),
                                      .baseUrl = call.baseUrl(),
                                      .lastEventId = call.request.message->value("Last-Event-ID")},
                                     EventStreams::Clock::now());
}

} // namespace nesoi
