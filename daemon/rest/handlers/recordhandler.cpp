// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/recordhandler.h"

#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "history/historyservice.h"
#include "hooks/chatnotes.h"
#include "hooks/checkpoint.h"
#include "hooks/endpointpolicy.h"
#include "resource/application.h"
#include "resource/hookregistration.h"
#include "rest/schemas/schemachecker.h"
#include "rest/writes/copies.h"
#include "store/recordfields.h"

#include <QRandomGenerator>
#include <QStringBuilder>
#include <QUrl>

#include <algorithm>
#include <array>

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

/// Returns the context for parsing a Hook. path: a Hook that may already exist, or Hooks.
DocumentContext hookContext(const NodeContext &node, const ResourcePath &path, QByteArrayView json)
{
    const RecordPointer current = path.kind() == Kind::Hook ? node.store.find(path) : RecordPointer();
    const std::vector<RecordPointer> dead = node.liveness.dead();
    const bool mayBeChat = json.contains('+') || json.contains("\\u"); // Its state takes a look at each host.
    return {.currentSecret = current ? parseHook(current->body()).secret : QByteArray(),
            .seen = subjectState(node.store, path.subject(), dead),
            .seenByChat = mayBeChat ? chatState(node.store, path.subject(), dead) : 0};
}

/// Returns a new secret for a token: 160 random bits.
QByteArray randomSecret()
{
    std::array<quint32, 5> random{};
    QRandomGenerator::system()->fillRange(random.data(), random.size());
    return "nesoi_" + QByteArray(reinterpret_cast<const char *>(random.data()), sizeof random).toHex();
}

/// Refuses a web-hook with an address that the policy forbids. The addresses of a name are only known at each delivery.
Result<Document, Problem> checkEndpoint(const EndpointPolicy &policy, Result<Document, Problem> &&hook)
{
    const QHostAddress address
        = hook ? QHostAddress(QUrl::fromEncoded(parseHook(hook->text).endpoint).host()) : QHostAddress();
    if (address.isNull() || policy.allows(address))
        return std::move(hook);
    return Problem{400, "bad-endpoint",
                   "No notification goes to " + address.toString().toLatin1()
                       + ": name another receiver, or have the nodes allow this address with --hook-allow (and not "
                         "refuse it with --hook-deny).",
                   "/endpoint"};
}

/// Returns a body without a byte order mark, and converted to UTF-8 if it is UTF-16. Other bodies are not copied.
QByteArray asUtf8(QByteArrayView body)
{
    const bool isPlain = body.size() < 2 || (body[0] == '{' && body[1] != '\0');
    return isPlain ? QByteArray::fromRawData(body.data(), body.size()) : toByteArray(normalizeUnicode(asStd(body)));
}

std::optional<Response> writeDocument(const ApiCall &call, WriteRequest::Operation operation,
                                      Result<Document, Problem> &&document)
{
    return submitWrite(call.node, prepareWrite(call, operation, std::move(document)), call.request.isAlone);
}

/// Submits a write if its text is one of the resource's versions, and otherwise responds with a Problem.
std::optional<Response> submitIfKnown(const ApiCall &call, const WriteRequest &write, const Problem &otherwise)
{
    constexpr quint64 maxSearchedVersions = 1000;
    const ResourcePath &path = write.document.path;
    const quint64 hash = textHashOf(path, write.document.text);
    if (const RecordPointer current = call.node.store.find(path); current && textHashOf(path, current->body()) == hash)
        return submitWrite(call.node, write, false);
    const auto decide = [&node = call.node, write, hash, otherwise](const HistoryService::Found &page) {
        const bool isKnown = page && std::ranges::count(page->versions, hash, &Version::textHash) > 0;
        return isKnown ? submitWrite(node, write, false) : Response::refusal(page ? otherwise : page.error());
    };
    call.node.history.find({.paths = {path.text()}, .limit = maxSearchedVersions}, call.request.reply().then(decide));
    return std::nullopt;
}

/// Copies the reason of the request into a Maintenance that has none, so that lists and exports show it.
void addReason(Document &maintenance, const QByteArray &reason)
{
    auto object = parseCanonicalObject(maintenance.text, maxStoredDepth);
    if (!object || object->find("reason") || reason.isEmpty())
        return;
    object->set({"reason", JsonMember::Type::String, jsonString(reason), reason});
    maintenance = printDocument(maintenance.path, *std::move(object));
}

Response resultOf(const WriteOutcome &outcome)
{
    if (outcome.problem)
        return Response::refusal(*outcome.problem);
    if (outcome.record->isTombstone())
        return {.status = 204};
    const Record &record = *outcome.record;
    Response response{.status = outcome.created ? 201 : 200,
                      .body = record.shownBody(outcome.newSecret),
                      .entityTag = entityTag(record)};
    if (outcome.created)
        response.addField("Location", record.path().text());
    return response;
}

} // namespace

Response fileResponse(const Record &application)
{
    const auto stored = storedFile(application.body());
    if (!stored)
        return notFound(application.path());
    const ConfigFile &file = stored->file;
    Response response{.contentType
                      = toByteArray(mediaType(file.format)) + "; charset=" + toByteArray(charsetName(file.encoding)),
                      .body = toByteArray(file.bytes()),
                      .entityTag = entityTag(application)};
    response.addField("Nesoi-Format", toByteArray(formatName(file.format)));
    if (stored->source == EffectiveFile::Source::Mismatch)
        response.addField("Nesoi-Warning",
                          "This is `config`, because `config_file` disagrees with it: store the file again.");
    // A file may be HTML or JavaScript. No browser may run it with the rights of this origin.
    response.addField("X-Content-Type-Options", "nosniff");
    response.addField("Content-Security-Policy", "default-src 'none'; sandbox");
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
    } else if (read.isOfFile) {
        response = fileResponse(*record);
    } else {
        response.body = record->shownBody();
        response.entityTag = std::move(tag);
    }
    if (path.kind() == Kind::Application) // Also on a 404, because clients may subscribe before the resource exists.
        addSubscriptionsLink(response, path, read.baseUrl);
    return response;
}

DocumentLimits documentLimits(const NodeContext &node)
{
    const HttpLimits &http = node.budget.limits;
    return {.maxDepth = http.maxDepth, .maxFileBytes = http.maxBody, .maxJsonBytes = http.maxBody};
}

Result<Document, Problem> parseBody(const NodeContext &node, const ResourcePath &path, QByteArrayView body,
                                    const DocumentLimits &limits)
{
    const QByteArray json = asUtf8(body);
    if (path.traits().hasIssuedSecret)
        return parseDocument(path, json, limits, {.newSecret = randomSecret()});
    if (path.kind() == Kind::Hook)
        return checkEndpoint(node.hookPolicy, parseDocument(path, json, limits, hookContext(node, path, json)));
    return parseDocument(path, json, limits);
}

std::optional<Response> putRecord(const ApiCall &call)
{
    constexpr auto operation = WriteRequest::Operation::Put;
    const ResourcePath &path = *call.resource;
    const QByteArrayView body = call.request.body;
    DocumentLimits limits = documentLimits(call.node);
    limits.acceptsMismatch = call.target.value("restore") == "true";
    auto document = parseBody(call.node, path, body, limits);
    const bool mayBeOwnText = !document
        && (document.error().status == 413 || document.error().type == "too-deep" || body.contains("nesoi_file"))
        && call.node.store.findIncludingTombstone(path);
    if (!mayBeOwnText)
        return writeDocument(call, operation, std::move(document));

    // What a GET returns can be sent back, also an old version. It may have been stored with other limits, or by a node
    // of version 0.1.0, which did not check files.
    const auto write = prepareWrite(call, operation, parseBody(call.node, path, body, storedLimits));
    return write ? submitIfKnown(call, *write, document.error()) : Response::of(document.error());
}

std::optional<Response> putMaintenance(const ApiCall &call)
{
    const ResourcePath host = call.resource->collection();
    if (call.node.store.holds(host) || call.node.store.findIncludingTombstone(*call.resource))
        return putRecord(call);
    return Response::of({404, "not-found",
                         "There is no host " + host.text() + " to take out of service: see which there are at "
                             + host.collection().text() + '.'});
}

std::optional<Response> deleteRecord(const ApiCall &call)
{
    return writeDocument(call, WriteRequest::Operation::Delete, Document{.path = *call.resource, .text = {}});
}

std::optional<Response> postHook(const ApiCall &call)
{
    const ResourcePath &hooks = *call.resource;
    const QByteArray json = asUtf8(call.request.body);
    auto hook = parseNewHook(hooks, json, documentLimits(call.node), hookContext(call.node, hooks, json));
    return writeDocument(call, WriteRequest::Operation::Create, checkEndpoint(call.node.hookPolicy, std::move(hook)));
}

Result<QByteArray, Problem> parseRecordFields(const Request &request)
{
    const QByteArray reason = request.field("Nesoi-Reason").value_or(QByteArray());
    if (isValidReason(reason))
        return fieldsWithReason(reason);
    return Problem{400, "bad-reason",
                   "Nesoi-Reason must be one line of UTF-8 without control characters, and at most "
                       + QByteArray::number(maxReasonSize) + " bytes long."};
}

Result<WriteRequest, Problem> prepareWrite(const ApiCall &call, WriteRequest::Operation operation,
                                           Result<Document, Problem> &&document)
{
    if (!document)
        return document.error();
    if (const int level = document->path.traits().level; level > 0) {
        if (auto problem = checkLevel(call.node.gossip.view()->members, level, document->path.text()))
            return *std::move(problem);
    }
    auto conditions = parseConditions(call.request);
    if (!conditions)
        return conditions.error();
    if (document->path.kind() == Kind::Hook)
        conditions->keepFirstParts();
    auto fields = parseRecordFields(call.request);
    if (!fields)
        return fields.error();
    if (document->path.kind() == Kind::Maintenance)
        addReason(*document, reasonIn(*fields));
    WriteRequest write{.operation = operation,
                       .document = *std::move(document),
                       .precondition = *std::move(conditions),
                       .listener = &call.worker.writes,
                       .token = call.request.token,
                       .client = call.client(),
                       .fields = *std::move(fields)};
    write.isHeartbeat = isHeartbeat(write, call.node.store);
    const auto copies = requiredCopies(call.node, call.target, write.isHeartbeat);
    if (!copies)
        return copies.error();
    write.copies = *copies;
    return write;
}

std::optional<Response> submitWrite(const NodeContext &node, Result<WriteRequest, Problem> &&write, bool isAlone)
{
    if (!write)
        return Response::refusal(write.error());
    const auto outcome = node.schemaChecker->submit(
        *std::move(write), isAlone ? Writer::SubmitMode::InlineIfIdle : Writer::SubmitMode::Queued);
    return outcome ? std::optional(responseTo(*outcome)) : std::nullopt;
}

Response responseTo(const WriteOutcome &outcome)
{
    Response response = resultOf(outcome);
    if (outcome.decidedBy != DecidedBy::None)
        response.addField("Nesoi-Decided-By", outcome.decidedBy == DecidedBy::Leader ? "leader" : "node");
    if (outcome.copies > 0)
        response.addField("Nesoi-Copies", QByteArray::number(outcome.copies));
    return response;
}

Response notFound(const ResourcePath &path)
{
    if (path.kind() == Kind::Maintenance)
        return Response::of({404, "not-found", path.collection().text() + " is not out of service."});
    if (path.kind() == Kind::Rollout)
        return Response::of({404, "not-found", path.subject().text() + " has no rollout: start one with POST."});
    return Response::of({404, "not-found",
                         "There is nothing at " + path.text() + ": create it with PUT, or see what there is at "
                             + path.collection().text() + '.'});
}

void addSubscriptionsLink(Response &response, const ResourcePath &subject, const QByteArray &baseUrl)
{
    response.addField("Link", '<' % baseUrl % subject.text() % "/web-hooks>; rel=\"Subscriptions\"");
}

} // namespace nesoi
