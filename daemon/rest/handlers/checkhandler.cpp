// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/checkhandler.h"

#include "resource/application.h"
#include "rest/access/accesscontrol.h"
#include "rest/access/requestnote.h"
#include "rest/handlers/applicationhandler.h"
#include "rest/handlers/patchhandler.h"
#include "rest/handlers/readhandler.h"
#include "rest/read.h"
#include "rest/schemas/schemachecker.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/kindrules.h"
#include "rest/writes/parsebody.h"
#include "rest/writes/patchrules.h"
#include "rest/writes/secretwarnings.h"
#include "store/batch.h"
#include "store/entitytag.h"
#include "store/exportdocument.h"
#include "store/recordfields.h"

#include <utility>

namespace nesoi
{

namespace
{

/// What a client would write.
struct ProposedChange {
    Document document; ///< The response shows it, and conditions are about it.
    SchemaCheck check;
    QByteArray newSchema{}; ///< The text of a schema that comes with an application.
    bool skipsSchema = false; ///< The client may neither read the schema nor write the application.
};

/// Replaces all of `config`, which a merge patch cannot do. Unlike ?format=json, it gives the application no file.
Result<Document, Problem> parseProposedConfig(const ApiCall &call)
{
    const ResourcePath &path = *call.resource;
    const RecordPointer current = call.node.store.find(path);
    if (!current)
        return *notFound(path).problem;
    const DocumentLimits limits = documentLimits(call.node);
    const auto members = parseFileMembers(ConfigFormat::Json, call.request.body, limits);
    auto object = members ? parseCanonicalObject(current->body(), maxStoredDepth, KeyOrder::Kept) : members.error();
    if (!object)
        return object.error();
    object->set(JsonMember(members->config));
    return parseBody(call.node, path, printDocument(path, *std::move(object)).text, limits);
}

Result<Document, Problem> parseProposedApplication(const ApiCall &call)
{
    const ResourcePath &path = *call.resource;
    if (call.target.value("part") == "config")
        return parseProposedConfig(call);
    if (call.target.value("format")) {
        const RecordPointer current = call.node.store.find(path);
        const auto members = parseFileBody(call, current);
        return members ? replaceConfigFile(path, current ? current->body() : QByteArrayView(), *members)
                       : members.error();
    }
    if (hasPatchType(call.request))
        return patchedDocument(call);
    DocumentLimits limits = documentLimits(call.node);
    limits.acceptsMismatch = call.target.value("restore") == "true";
    return parseBody(call.node, path, call.request.body, limits);
}

/// Returns an application as a write would store it. A check leaves out the policy, so that it also serves rollouts.
Result<Document, Problem> asWritten(const ApiCall &call, Result<Document, Problem> &&application)
{
    if (!application)
        return application.error();
    PendingWrite write = beginWrite(call, PendingWrite::Way::Request, application->path);
    write.request.document = *std::move(application);
    if (claimsEmergency(call.request))
        write.request.fields = withEmergency({});
    if (auto problem = write.check(PendingWrite::Stage::Pins))
        return *std::move(problem);
    return std::move(write.request.document);
}

Result<Document, Problem> parseProposedSchema(const ApiCall &call, QByteArrayView body)
{
    const ResourcePath path = call.resource->part(ResourceKind::Schema);
    auto schema = parseBody(call.node, path, body, documentLimits(call.node));
    const RecordPointer current = call.node.store.find(path);
    if (schema && !(current && current->body() == schema->text)) {
        if (auto problem = checkLevelFor(call.node, path))
            return *std::move(problem);
    }
    return schema;
}

Result<ProposedChange, Problem> parseProposedPair(const ApiCall &call)
{
    const DocumentLimits limits = documentLimits(call.node);
    const auto pair = parseCanonicalObject(call.request.body, limits.maxDepth + 1, KeyOrder::Kept);
    if (!pair)
        return pair.error();
    const JsonMember *schemaMember = pair->find("schema");
    const JsonMember *applicationMember = pair->find("application");
    if (!schemaMember || !applicationMember)
        return Problem{400, "missing-member",
                       "With ?part=both, send the fields `application` and `schema`. The schema may be null.", ""};
    const auto application = asWritten(call, parseBody(call.node, *call.resource, applicationMember->text, limits));
    if (!application)
        return application.error();
    if (schemaMember->type == JsonMember::Type::Null)
        return ProposedChange{*application, {application->path, application->text}, "true"};
    const auto schema = parseProposedSchema(call, schemaMember->text);
    if (!schema)
        return schema.error();
    return ProposedChange{*application, SchemaCheck::ofPair(*schema, *application), schema->text};
}

/// A writer can find out whether a hidden schema accepts a configuration by writing it. A reader must not.
bool mustSkipSchema(const ApiCall &call)
{
    return hasHiddenCounterpart(call.access, *call.resource)
        && !call.access->rules.allows(Right::Write, call.resource->text());
}

Result<ProposedChange, Problem> parseProposedChange(const ApiCall &call)
{
    const auto part = call.target.value("part");
    if (part && (call.target.value("format") || (*part != "schema" && *part != "both" && *part != "config")))
        return badParameter("part", "schema, both or config, and cannot be combined with ?format");
    const bool hasSchema = part && *part != "config";
    // Such a check is compared with the stored schema, for example by its conditions.
    if (const ResourcePath schema = call.resource->part(ResourceKind::Schema); hasSchema && call.access) {
        if (const auto missing = missingRightTo(Right::Read, call.access->rules, schema))
            return forbidden(*call.access, *missing);
    }
    if (part == "both")
        return parseProposedPair(call);
    const auto document
        = hasSchema ? parseProposedSchema(call, call.request.body) : asWritten(call, parseProposedApplication(call));
    if (!document)
        return document.error();
    if (!hasSchema && mustSkipSchema(call))
        return ProposedChange{.document = *document, .check = {document->path, {}}, .skipsSchema = true};
    const bool isHidden = hasHiddenCounterpart(call.access, document->path);
    return ProposedChange{*document, SchemaCheck::of(*document, call.node.store, isHidden)};
}

std::optional<Problem> checkProposedConditions(const ApiCall &call, const ResourcePath &path)
{
    const auto conditions = parseConditions(call.request);
    if (!conditions)
        return conditions.error();
    const RecordPointer current = call.node.store.find(path);
    if (conditions->allowsWrite(current ? entityTag(*current) : QByteArray()))
        return std::nullopt;
    return preconditionFailed(path, RefusedRequest::Check);
}

ApiWarnings takeWarningsOfCheck(const ApiCall &call, ProposedChange &change)
{
    ApiWarnings warnings = warnOfPinnedSecrets(call.node, call.access, change.document, true);
    if (auto warning = warnOfIgnoredSpelling(call.node, change.document))
        warnings.push_back(*std::move(warning));
    if (change.skipsSchema)
        warnings.insert(
            warnings.begin(),
            warningOf("schema-hidden", "No schema was checked, because the token has no read permission on it."));
    for (ApiWarning &warning : takeWriteWarnings(call, change.document, change.newSchema)) {
        // The change may be the repair, and a folder may have an empty file on purpose.
        warning.isAdvisory = warning.is("refused-base") || warning.is("no-keys");
        warnings.push_back(std::move(warning));
    }
    return warnings;
}

Response responseToCheck(const Document &document, const ApiWarnings &warnings, const std::optional<Problem> &problem)
{
    if (problem)
        return Response::refusal(*problem);
    const bool isSchema = document.path.kind() == ResourceKind::Schema;
    Response response{.body = isSchema ? document.text : withoutUpdatedAt(document.text)};
    response.addWarnings(warnings);
    return response;
}

} // namespace

Result<ApiWarnings, Problem> warnOfCandidate(const ApiCall &call, QByteArrayView candidate)
{
    const Target withoutQuery{call.target.path};
    const ApiCall check{call.node,     call.worker, call.request,  withoutQuery,
                        call.resource, call.access, call.handling, nullptr};
    auto document = asWritten(check, parseBody(call.node, *call.resource, candidate, documentLimits(call.node)));
    if (!document)
        return document.error();
    ProposedChange change{
        .document = *std::move(document), .check = {*call.resource, {}}, .skipsSchema = mustSkipSchema(call)};
    return takeWarningsOfCheck(check, change);
}

std::optional<Response> postCheck(const ApiCall &call)
{
    auto change = parseProposedChange(call);
    if (const auto problem = change ? checkProposedConditions(call, change->document.path) : change.error())
        return Response::refusal(*problem);
    const ApiWarnings warnings = takeWarningsOfCheck(call, *change);
    const auto respond = [document = change->document, warnings](const std::optional<Problem> &problem) {
        return responseToCheck(document, warnings, problem);
    };
    SchemaChecker &checker = *call.node.schemaChecker;
    if (const auto problem = checker.run(change->check, SchemaChecker::Effort::Quick);
        !SchemaChecker::needsFullEffort(problem))
        return respond(problem);
    // One lane for all: readers may send these requests, and must not delay any write.
    const auto refusal = checker.runLater("/check", change->check, call.request.reply().then(respond));
    return refusal ? std::optional(respond(refusal)) : std::nullopt;
}

} // namespace nesoi
