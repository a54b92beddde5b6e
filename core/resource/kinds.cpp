// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/kinds.h"

#include "common/files/formats/format.h"
#include "resource/application.h"
#include "resource/document.h"
#include "resource/hookregistration.h"
#include "resource/policy.h"
#include "resource/statusrecords.h"
#include "resource/token.h"

namespace nesoi
{

namespace
{

using Kind = ResourceKind;

constexpr std::array<QByteArrayView, 1> addedToAll{"updated_at"};
constexpr std::array<QByteArrayView, 3> addedToTokens{"revoked", "token", "updated_at"};
constexpr std::array<QByteArrayView, 6> addedToHooks{"failing",     "failures", "last_delivery",
                                                     "last_status", "next_try", "updated_at"};

/// Parses the text of a schema: an object, `true` or `false`. Only its white space changes: unlike in other documents,
/// the top level keeps its order, too. Its keywords are not checked here, because that may take long.
Result<Document, Problem> parseSchemaDocument(const ResourcePath &path, QByteArrayView body,
                                              const DocumentLimits &limits, const DocumentContext &)
{
    // This has the limits and the messages of all documents, but sorts the top level.
    const auto object = parseCanonicalObject(body, limits.maxDepth, KeyOrder::Kept);
    if (!object && object.error().type != "not-an-object")
        return object.error();
    const auto schema = parseStrictJson(asStd(body), {.maxDepth = size_t(object ? limits.maxDepth : 0)});
    if (!schema || (!object && schema->type != ConfigValue::Type::Boolean))
        return Problem{400, "not-an-object", "Send a JSON Schema: an object, true or false.", ""};
    return Document{path, toByteArray(printIndented(*schema))};
}

Result<Document, Problem> refuseRolloutDocument(const ResourcePath &path, QByteArrayView, const DocumentLimits &,
                                                const DocumentContext &)
{
    return Problem{400, "not-a-document", "Only nodes write " + path.text() + ": start a rollout with POST."};
}

Result<Document, Problem> parseReportDocument(const ResourcePath &path, QByteArrayView body,
                                              const DocumentLimits &limits, const DocumentContext &)
{
    auto object = parseCanonicalObject(body, limits.maxDepth);
    if (!object)
        return object.error();
    return printDocument(path, *std::move(object));
}

Result<Document, Problem> refuseSecretDocument(const ResourcePath &path, QByteArrayView, const DocumentLimits &,
                                               const DocumentContext &)
{
    return Problem{400, "not-a-document",
                   "Only nodes write " + path.text() + ": send the value to " + path.collection().text() + '.'};
}

QByteArray withoutCiphertext(QByteArrayView stored, const QByteArray &)
{
    auto object = parseCanonicalObject(stored, maxStoredDepth);
    if (!object)
        return "{}\n";
    object->remove("ciphertext");
    return object->print();
}

} // namespace

constexpr std::array<KindTraits, kindCount> resourceKinds{{
    {.kind = Kind::Applications, .root = "/app", .member = Kind::Application},
    {.kind = Kind::Application,
     .hasHooks = true,
     .label = "application",
     .parse = parseApplication,
     .keyOrder = KeyOrder::Application,
     .addedMembers = addedToAll,
     .isExported = true},
    {.kind = Kind::Services, .root = "/srv", .member = Kind::Service},
    {.kind = Kind::Service, .member = Kind::Host, .hasHooks = true},
    {.kind = Kind::Host, .label = "host", .parse = parseHostDocument, .addedMembers = addedToAll, .isExported = true},
    {.kind = Kind::Hooks, .member = Kind::Hook},
    {.kind = Kind::Hook,
     .label = "web_hook",
     .parse = parseHookDocument,
     .show = [](QByteArrayView stored, const QByteArray &) { return shownHook(stored); },
     .addedMembers = addedToHooks,
     .isExported = true},
    {.kind = Kind::AllHooks, .root = "/web-hooks", .listed = Kind::Hook},
    {.kind = Kind::AllPrefixHooks, .root = "/prefix-hooks", .member = Kind::PrefixHooks, .listed = Kind::PrefixHook},
    {.kind = Kind::PrefixHooks, .member = Kind::PrefixHook},
    {.kind = Kind::PrefixHook,
     .label = "prefix_hook",
     .level = 5,
     .parse = parseHookDocument,
     .show = [](QByteArrayView stored, const QByteArray &) { return shownHook(stored); },
     .addedMembers = addedToHooks,
     .isListed = false,
     .isBulkEditable = false},
    {.kind = Kind::Tokens, .root = "/tokens", .member = Kind::Token},
    {.kind = Kind::Token,
     .label = "token",
     .parse = parseTokenDocument,
     .show = shownToken,
     .addedMembers = addedToTokens,
     .isBulkEditable = false,
     .hasIssuedSecret = true,
     .needsClusterKey = true,
     .keepsTombstone = true},
    {.kind = Kind::Schema,
     .part = "schema",
     .label = "schema",
     .level = 1,
     .parse = parseSchemaDocument,
     .keyOrder = KeyOrder::Kept,
     .isExported = true,
     .isBulkEditable = false},
    {.kind = Kind::Rollout,
     .part = "rollout",
     .label = "rollout",
     .level = 1,
     .parse = refuseRolloutDocument,
     .keyOrder = KeyOrder::Kept,
     .isListed = false,
     .isBulkEditable = false},
    {.kind = Kind::Turns,
     .part = "turns",
     .owner = Kind::Rollout,
     .label = "rollout_turns",
     .level = 2,
     .parse = refuseRolloutDocument,
     .isListed = false,
     .isBulkEditable = false},
    {.kind = Kind::Readings,
     .part = "readings",
     .owner = Kind::Rollout,
     .label = "rollout_readings",
     .level = 2,
     .parse = refuseRolloutDocument,
     .isListed = false,
     .isBulkEditable = false},
    {.kind = Kind::Proposal,
     .part = "proposal",
     .owner = Kind::Rollout,
     .label = "rollout_proposal",
     .level = 2,
     .parse = refuseRolloutDocument,
     .keyOrder = KeyOrder::Kept,
     .isListed = false,
     .isBulkEditable = false},
    {.kind = Kind::Reviews, .member = Kind::Review, .part = "reviews", .owner = Kind::Rollout},
    {.kind = Kind::Review,
     .label = "rollout_review",
     .level = 2,
     .parse = refuseRolloutDocument,
     .isListed = false,
     .isBulkEditable = false},
    {.kind = Kind::Report,
     .part = "report",
     .owner = Kind::Host,
     .label = "host_report",
     .level = 2,
     .parse = parseReportDocument,
     .addedMembers = addedToAll,
     .isListed = false,
     .isBulkEditable = false},
    {.kind = Kind::Health,
     .part = "health",
     .owner = Kind::Host,
     .label = "health_report",
     .level = 3,
     .parse = parseHealthDocument,
     .addedMembers = addedToAll,
     .isListed = false,
     .isBulkEditable = false},
    {.kind = Kind::Acknowledgement,
     .part = "acknowledgement",
     .label = "acknowledgement",
     .level = 3,
     .parse = parseAcknowledgementDocument,
     .addedMembers = addedToAll,
     .isListed = false,
     .isBulkEditable = false},
    {.kind = Kind::Maintenance,
     .part = "maintenance",
     .owner = Kind::Host,
     .label = "maintenance",
     .level = 1,
     .parse = parseMaintenanceDocument,
     .addedMembers = addedToAll,
     .isExported = true,
     .isBulkEditable = false},
    {.kind = Kind::AllMaintenance, .root = "/maintenance", .listed = Kind::Maintenance},
    {.kind = Kind::Policies, .root = "/policies", .member = Kind::Policy},
    {.kind = Kind::Policy,
     .label = "policy",
     .level = 2,
     .parse = parsePolicyDocument,
     .addedMembers = addedToAll,
     .isBulkEditable = false},
    {.kind = Kind::Secrets, .root = "/secrets", .member = Kind::Secret},
    {.kind = Kind::Secret, .member = Kind::SecretVersion},
    {.kind = Kind::SecretVersion,
     .label = "secret_version",
     .level = 2,
     .parse = refuseSecretDocument,
     .show = withoutCiphertext,
     .isListed = false,
     .isBulkEditable = false,
     .needsClusterKey = true,
     .keepsTombstone = true},
    {.kind = Kind::Revocation, .isKnown = false, .needsClusterKey = true, .keepsTombstone = true},
    {.kind = Kind::Hold, .isKnown = false, .level = 3, .isListed = false},
    {.kind = Kind::Unknown, .isKnown = false, .level = 1},
    {.kind = Kind::UnknownBelowTokens, .isKnown = false, .level = 1, .needsClusterKey = true, .keepsTombstone = true},
}};

} // namespace nesoi
