// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/httpwrite.h"

#include "common/files/patches/referencecheck.h"
#include "common/text/versionname.h"
#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "resource/application.h"
#include "resource/hookregistration.h"
#include "resource/schemaviolations.h"
#include "rest/access/requestnote.h"
#include "rest/dryrun.h"
#include "rest/read.h"
#include "rest/writes/copies.h"
#include "rest/writes/pinning.h"
#include "rest/writes/uploadslips.h"
#include "rest/writes/writeentrance.h"
#include "status/statusservice.h"
#include "store/batch.h"
#include "store/expiryindex.h"
#include "store/keepalive.h"
#include "store/recordfields.h"
#include "store/version.h"

#include <algorithm>
#include <iterator>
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

/// Asks the status, which has counted the instances already, so that a write reads no host.
std::optional<ApiWarning> warnOfRefusedBase(const NodeContext &node, const Document &application)
{
    const RecordPointer base
        = node.status && !application.text.isEmpty() ? node.store.find(application.path) : RecordPointer();
    const auto counts = base ? node.status->board().refusalOf(*base) : std::nullopt;
    if (!counts || counts->workingHash == textHashOf(application.path, application.text))
        return std::nullopt;
    const QByteArray working = HybridTime::fromMicroseconds(counts->workingVersion).toUpdatedAt();
    QByteArray text = "This change builds on a version that " + QByteArray::number(counts->blaming()) + " of "
        + QByteArray::number(counts->total())
        + " instances have refused. Unless it fixes the cause, it will fail too. ";
    if (counts->workingVersion == 0)
        text += "To find the version that works: nesoi history " + application.path.text();
    else
        text += "To return to the version that works: nesoi undo " + application.path.text() + ' '
            + QByteArray::fromStdString(shortVersionName(counts->workingVersion))
            + (node.store.policyOf(application.path) ? " --rollout" : "");
    const ApiWarning warning = warningOf("refused-base", text)
                                   .with("count", jsonNumber(counts->blaming()))
                                   .with("instances", jsonNumber(counts->total()));
    return counts->workingVersion == 0 ? warning : warning.with("working_version", asStd(working));
}

/// Returns nothing if the memory is short. The check against the schema needs more, so it then refuses the write.
std::optional<ApiWarning> warnOfSchema(const NodeContext &node, QByteArrayView schema, QByteArrayView application)
{
    MemoryReservation memory(node.memory);
    if (schema.isEmpty() || memory.waitFor(MemoryCost::parsingOf(schema) + MemoryCost::parsingOf(application)))
        return std::nullopt;
    const auto skipped = warnOfSkippedRules(schema, application);
    return skipped ? std::optional(ApiWarning::of("skipped-rules", *skipped)) : std::nullopt;
}

/// Returns why a web-hook that asks for links gets none from this node.
std::optional<ApiWarning> warnOfLinks(const NodeContext &node, QByteArrayView hook)
{
    const QByteArrayView value = topLevelMember(hook, linksMember);
    if (value.isNull() || value == "false")
        return std::nullopt;
    if (value != "true") {
        ApiWarning warning
            = warningOf("hook-links", "`nesoi_links` has no effect. To get links, set it to true, without quotes.");
        warning.isAdvisory = true; // Compat(0.5.0): Scripts may have used this name for something else.
        return warning;
    }
    if (!parseHook(hook).chat)
        return warningOf("hook-links",
                         "Only messages to a chat get links. Begin the endpoint with slack+, mattermost+ or discord+, "
                         "or leave out `nesoi_links` (--links).");
    if (node.webPage.isEnabled && !node.publicUrl.isEmpty())
        return std::nullopt;
    return warningOf(
        "hook-links",
        node.publicUrl.isEmpty()
            ? "Messages from this node have no links, because it does not know its address for browsers. Start all "
              "nodes with --public-url URL, and without --ui off."
            : "Messages from this node have no links, because its web page is off. Start all nodes without --ui off.");
}

ApiWarnings warnOfHook(const NodeContext &node, const Document &hook)
{
    ApiWarnings warnings;
    if (auto links = warnOfLinks(node, hook.text))
        warnings.push_back(*std::move(links));
    if (!topLevelMember(hook.text, "headers").isNull())
        warnings.push_back(warningOf("hook-headers",
                                     "`headers` is stored and shown, but never sent. To send an Authorization header, "
                                     "use `nesoi_authorization`, or nesoi hook add --authorization-file."));
    const RecordPointer current = hook.text.isEmpty() ? RecordPointer() : node.store.find(hook.path);
    if (current && parseHook(current->body()).authorization && !parseHook(hook.text).authorization)
        warnings.push_back(warningOf("hook-headers",
                                     "The web-hook loses its Authorization header. If the receiver needs one, give "
                                     "`nesoi_authorization` again."));
    return warnings;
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

RecordPointer findReadableSchema(const Store &store, const TokenPointer &access, const ResourcePath &application)
{
    const RecordPointer schema = store.find(application.part(ResourceKind::Schema));
    return schema && mayRead(access, schema->pathText()) ? schema : RecordPointer();
}

ApiWarnings takeWriteWarnings(const ApiCall &call, Document &document, QByteArrayView newSchema)
{
    const Store &store = call.node.store;
    if (document.path.kind() == ResourceKind::Schema) {
        const RecordPointer application = store.find(document.path.subject());
        const auto skipped = application ? warnOfSchema(call.node, document.text, application->body()) : std::nullopt;
        return skipped ? ApiWarnings{*skipped} : ApiWarnings();
    }
    if (isHookKind(document.path.kind()))
        return warnOfHook(call.node, document);
    if (document.path.kind() != ResourceKind::Application)
        return {};
    const RecordPointer stored
        = newSchema.isEmpty() ? findReadableSchema(store, call.access, document.path) : RecordPointer();
    const QByteArrayView schema = stored ? stored->body() : newSchema;
    ApiWarnings warnings = warnOfFailedPins(store, document, call.target.values("pin"), claimsEmergency(call.request));
    if (auto refusal = warnOfRefusedBase(call.node, document))
        warnings.insert(warnings.begin(), *std::move(refusal));
    if (removesAllKeys(store, document))
        warnings.push_back(warningOf("no-keys",
                                     "This change removes all keys of the configuration. Once it is stored, nesoi undo "
                                         + document.path.text() + " brings them back."));
    if (hasMalformedReference(document.text) && hasSecrets(call.node))
        warnings.push_back(warningOf("text-reference", malformedReferenceWarning));
    if (const auto skipped = warnOfSchema(call.node, schema, document.text))
        warnings.push_back(*skipped);
    std::ranges::move(takeWarnings(document, schema), std::back_inserter(warnings));
    return warnings;
}

PendingWrite beginWrite(const ApiCall &call, PendingWrite::Way way, const ResourcePath &path,
                        WriteRequest::Operation operation)
{
    PendingWrite write(call.node, way, call.access,
                       {.operation = operation,
                        .document = {path, {}},
                        .listener = &call.worker.writes,
                        .token = call.request.token,
                        .client = call.client(),
                        .fields = claimsEmergency(call.request) ? withEmergency({}) : QByteArray()});
    write.request.isDryRun = isDryRunPath(call.request.target.path);
    write.pins = call.target.values("pin");
    return write;
}

std::optional<Problem> completeWrite(const ApiCall &call, PendingWrite &write, Result<Document, Problem> &&document,
                                     QByteArrayView newSchema)
{
    if (!document)
        return write.check(PendingWrite::Stage::Path).value_or(document.error());
    WriteRequest &request = write.request;
    request.document = *std::move(document);
    if (auto problem = write.check(PendingWrite::Stage::Kind))
        return problem;
    auto conditions = parseConditions(call.request);
    if (!conditions)
        return conditions.error();
    if (isHookKind(write.path().kind()))
        conditions->keepFirstParts();
    auto fields = parseRecordFields(call.request);
    if (!fields)
        return fields.error();
    if (write.path().kind() == ResourceKind::Maintenance) {
        addReason(request.document, reasonIn(*fields));
        write.isForced = call.target.value("force") == "true";
    }
    request.precondition = *std::move(conditions);
    request.fields = *std::move(fields);
    request.warnings = takeWriteWarnings(call, request.document, newSchema);
    request.isHeartbeat = isHeartbeat(request, call.node.store);
    call.handling.isHeartbeat = request.isHeartbeat;
    // The master is the claimant with the latest heartbeat, so a crash must not lose that of a claimant.
    request.asksForKeepAlives = request.isHeartbeat
        && hasPreference(call.request.field("Prefer").value_or(QByteArray()), "keep-alive")
        && lifetimeOf(request.document.text).ttl && !isMaster(request.document.text) && !refuseKeepAlives(call.node);
    const auto copies = requiredCopies(call.node, call.target, request.isHeartbeat, isEmergency(request.fields));
    if (!copies)
        return copies.error();
    copies->addTo(request);
    return std::nullopt;
}

Result<PendingWrite, Problem> prepareWrite(const ApiCall &call, WriteRequest::Operation operation,
                                           Result<Document, Problem> &&document)
{
    PendingWrite write = beginWrite(call, PendingWrite::Way::Request, *call.resource, operation);
    if (auto problem = completeWrite(call, write, std::move(document)))
        return *std::move(problem);
    return write;
}

std::optional<Response> submitWrite(Result<PendingWrite, Problem> &&write, bool isAlone)
{
    if (!write)
        return Response::refusal(write.error());
    WriteEntrance &entrance = write->node.writes;
    const auto mode = isAlone ? Writer::SubmitMode::InlineIfIdle : Writer::SubmitMode::Queued;
    const auto outcome = entrance.submit(*std::move(write), mode);
    return outcome ? std::optional(responseTo(*outcome)) : std::nullopt;
}

std::optional<Response> submitChange(const ApiCall &call, WriteRequest::Derivation derivation)
{
    // If the change does not fit this node's version, it may fit the leader's. Without a base, the Batch tries again.
    const RecordPointer current = call.node.store.find(*call.resource);
    auto document = derivation.derive(current);
    if (document)
        derivation.base = current;
    else
        document = Document{.path = *call.resource, .text = {}};
    auto write = prepareWrite(call, WriteRequest::Operation::Put, std::move(document));
    if (write) {
        write->request.derivation = std::make_shared<WriteRequest::Derivation>(std::move(derivation));
        write->request.buildsOnLatest = true;
    }
    return submitWrite(std::move(write), call.request.isAlone);
}

Response responseTo(const WriteOutcome &outcome)
{
    Response response = resultOf(outcome);
    if (!outcome.problem)
        response.addWarnings(outcome.warnings);
    if (outcome.decidedBy != DecidedBy::None)
        response.addField("Nesoi-Decided-By", outcome.decidedBy == DecidedBy::Leader ? "leader" : "node");
    if (outcome.copies > 0)
        response.addField("Nesoi-Copies", QByteArray::number(outcome.copies));
    return response;
}

} // namespace nesoi
