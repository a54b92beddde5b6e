// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/httpwrite.h"

#include "config/advice/warnings.h"
#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "resource/application.h"
#include "resource/schemaviolations.h"
#include "rest/read.h"
#include "rest/writes/copies.h"
#include "rest/writes/pinning.h"
#include "rest/writes/writeentrance.h"
#include "store/batch.h"
#include "store/expiryindex.h"
#include "store/keepalive.h"
#include "store/recordfields.h"

#include <QVarLengthArray>

#include <utility>

namespace nesoi
{

namespace
{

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
    if (isKeptAlive(record))
        response.addField("Preference-Applied", "keep-alive");
    return response;
}

} // namespace

std::optional<Problem> checkLevelFor(const NodeContext &node, const ResourcePath &path)
{
    const int level = path.traits().level;
    return level > 0 ? checkLevel(node.gossip.view()->members, level, path.text()) : std::nullopt;
}

std::optional<Problem> refuseKeepAlives(const NodeContext &node)
{
    if (!node.acceptsKeepAlives)
        return Problem{409, "needs-put", "This node runs with --keep-alives off: send the host with PUT."};
    return checkKeepAliveLevel(node.gossip.view()->members);
}

Result<QByteArray, Problem> parseRecordFields(const Request &request)
{
    const QByteArray reason = request.field("Nesoi-Reason").value_or(QByteArray());
    if (!isValidReason(reason))
        return Problem{400, "bad-reason",
                       "Nesoi-Reason must be one line of UTF-8 without control characters, and at most "
                           + QByteArray::number(maxReasonSize) + " bytes long."};
    const std::optional<QByteArray> emergency = request.field("Nesoi-Emergency");
    if (!emergency)
        return fieldsWithReason(reason);
    if (*emergency != "true")
        return Problem{400, "bad-emergency", "Nesoi-Emergency must be `true`, or be left out."};
    if (reason.isEmpty())
        return Problem{400, "bad-reason", "An emergency needs a reason: add the header Nesoi-Reason."};
    return withEmergency(fieldsWithReason(reason));
}

bool hasHiddenCounterpart(const TokenPointer &access, const ResourcePath &path)
{
    if (!access || !SchemaCheck::appliesTo(path))
        return false;
    const auto isHidden = [&](ResourceKind kind) { return !mayRead(access, path.part(kind).text()); };
    if (path.kind() == ResourceKind::Schema)
        return isHidden(ResourceKind::Rollout) || isHidden(ResourceKind::Proposal);
    if (path.kind() != ResourceKind::Application)
        return isHidden(ResourceKind::Schema);
    // Each write of an application comes here, so this path is built without an allocation.
    QVarLengthArray<char, ResourcePath::maxSize> schema(path.text().begin(), path.text().end());
    const QByteArrayView part = traitsOf(ResourceKind::Schema).part;
    schema.append('/');
    schema.append(part.data(), part.size());
    return !mayRead(access, QByteArrayView(schema.data(), schema.size()));
}

RecordPointer findReadableSchema(const Store &store, const TokenPointer &access, const ResourcePath &application)
{
    const RecordPointer schema = store.find(application.part(ResourceKind::Schema));
    return schema && mayRead(access, schema->pathText()) ? schema : RecordPointer();
}

QByteArray takeWarningHeader(const ApiCall &call, Document &document, QByteArrayView newSchema)
{
    const Store &store = call.node.store;
    if (document.path.kind() == ResourceKind::Schema) {
        const RecordPointer application = store.find(document.path.subject());
        return toByteArray(application ? warnOfSkippedRules(document.text, application->body()).value_or("") : "");
    }
    if (document.path.kind() != ResourceKind::Application)
        return {};
    const RecordPointer stored
        = newSchema.isEmpty() ? findReadableSchema(store, call.access, document.path) : RecordPointer();
    const QByteArrayView schema = stored ? stored->body() : newSchema;
    std::vector<std::string> warnings = takeWarnings(document, schema);
    if (auto warning = warnOfSkippedRules(schema, document.text))
        warnings.insert(warnings.begin(), *std::move(warning));
    if (hasMalformedReference(document.text) && hasSecrets(call.node))
        warnings.emplace(warnings.begin(),
                         "A program will get the text nesoi-secret( as it is. A reference must stand in a value, as "
                         "nesoi-secret(NAME) without quotes, blanks or slashes.");
    return toByteArray(joinWarnings(warnings));
}

Result<WriteRequest, Problem> prepareWrite(const ApiCall &call, WriteRequest::Operation operation,
                                           Result<Document, Problem> &&document, QByteArrayView newSchema)
{
    if (!document)
        return document.error();
    if (auto problem = checkLevelFor(call.node, document->path))
        return *std::move(problem);
    auto conditions = parseConditions(call.request);
    if (!conditions)
        return conditions.error();
    if (document->path.kind() == ResourceKind::Hook)
        conditions->keepFirstParts();
    auto fields = parseRecordFields(call.request);
    if (!fields)
        return fields.error();
    if (document->path.kind() == ResourceKind::Maintenance)
        addReason(*document, reasonIn(*fields));
    WriteRequest write{.operation = operation,
                       .document = *std::move(document),
                       .precondition = *std::move(conditions),
                       .listener = &call.worker.writes,
                       .token = call.request.token,
                       .client = call.client(),
                       .fields = *std::move(fields)};
    write.warning = takeWarningHeader(call, write.document, newSchema);
    write.hasHiddenCounterpart = hasHiddenCounterpart(call.access, write.document.path);
    write.isHeartbeat = isHeartbeat(write, call.node.store);
    call.handling.isHeartbeat = write.isHeartbeat;
    // The master is the claimant with the latest heartbeat, so a crash must not lose that of a claimant.
    write.asksForKeepAlives = write.isHeartbeat
        && hasPreference(call.request.field("Prefer").value_or(QByteArray()), "keep-alive")
        && lifetimeOf(write.document.text).ttl && !isMaster(write.document.text) && !refuseKeepAlives(call.node);
    const auto copies = requiredCopies(call.node, call.target, write.isHeartbeat, isEmergency(write.fields));
    if (!copies)
        return copies.error();
    write.copies = *copies;
    return write;
}

std::optional<Response> submitWrite(const NodeContext &node, Result<WriteRequest, Problem> &&write, bool isAlone)
{
    if (!write)
        return Response::refusal(write.error());
    const auto mode = isAlone ? WriteEntrance::Mode::InlineIfIdle : WriteEntrance::Mode::Queued;
    const auto outcome = node.writes.submit(*std::move(write), mode);
    return outcome ? std::optional(responseTo(*outcome)) : std::nullopt;
}

Response responseTo(const WriteOutcome &outcome)
{
    Response response = resultOf(outcome);
    if (!outcome.problem && !outcome.warning.isEmpty())
        response.addField("Nesoi-Warning", outcome.warning);
    if (outcome.decidedBy != DecidedBy::None)
        response.addField("Nesoi-Decided-By", outcome.decidedBy == DecidedBy::Leader ? "leader" : "node");
    if (outcome.copies > 0)
        response.addField("Nesoi-Copies", QByteArray::number(outcome.copies));
    return response;
}

} // namespace nesoi
