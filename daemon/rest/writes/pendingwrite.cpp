// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/pendingwrite.h"

#include "resource/hookregistration.h"
#include "rest/access/accesscontrol.h"
#include "rest/schemas/schemachecker.h"
#include "rest/writes/kindrules.h"
#include "rest/writes/patchrules.h"
#include "rest/writes/pinning.h"
#include "rest/writes/secretwarnings.h"
#include "rollout/requests/lostprotection.h"
#include "rollout/requests/policyrules.h"
#include "rollout/requests/reviews.h"
#include "store/bypass.h"
#include "store/floors.h"
#include "store/recordfields.h"
#include "store/version.h"

#include <QVarLengthArray>

#include <array>

namespace nesoi
{

namespace
{

std::optional<Problem> checkPermission(PendingWrite &write)
{
    if (!write.access)
        return std::nullopt;
    const AccessRules &rules = write.access->rules;
    const auto missing = write.request.isDeletion() ? missingRightTo(Right::Write, rules, write.path())
                                                    : missingRightToPut(rules, write.path());
    return missing ? std::optional(forbidden(*write.access, *missing)) : std::nullopt;
}

std::optional<Problem> checkAuthor(PendingWrite &write)
{
    const PolicyPointer policy = write.node.store.policyOf(write.path());
    if (!policy || policy->approvals == 0)
        return std::nullopt;
    if (write.access && write.access->name != anonymousToken)
        return checkIdentity(personOf(write.access));
    return Problem{
        403, write.access ? "forbidden" : "open-mode",
        "The policy \"" + policy->name
            + "\" needs approvals, so a change needs an author: send a token, on a node with a cluster key."};
}

void prependWarnings(WriteRequest &request, const ApiWarnings &warnings)
{
    request.warnings.insert(request.warnings.begin(), warnings.begin(), warnings.end());
}

std::optional<Problem> warnOfSecrets(PendingWrite &write)
{
    prependWarnings(write.request, warnOfPinnedSecrets(write.node, write.access, write.request.document));
    return std::nullopt;
}

std::optional<Problem> planCandidate(PendingWrite &write)
{
    auto record = write.plan(std::move(write.request.document), std::move(write.request.warnings));
    if (!record)
        return withOtherTokens(record.error(), write.access.get());
    record->isDryRun = write.request.isDryRun;
    write.request = *std::move(record);
    return checkLevelOfKind(write);
}

std::optional<Problem> checkPolicy(PendingWrite &write)
{
    const Store &store = write.node.store;
    const auto problem = write.restored ? enforcePolicy(store, *write.restored)
                                        : enforcePolicy(store, write.request, personOf(write.access));
    return problem ? std::optional(withOtherTokens(*problem, write.access.get())) : std::nullopt;
}

std::optional<Problem> checkUntestedCreation(PendingWrite &write)
{
    if (!write.stores(ResourceKind::Application) || isEmergency(write.request.fields))
        return std::nullopt;
    const auto isAlive = [&write](const ResourcePath &host) { return write.node.liveness.isAlive(host); };
    const PolicyPointer policy = policyOfUntestedCreation(write.node.store, isAlive, write.path());
    if (!policy)
        return std::nullopt;
    if (policy->forbidsUntested && !write.isForced)
        return refuseUntestedCreation(*policy, write.path());
    write.request.fields = withUntested(write.request.fields);
    prependWarnings(write.request,
                    {warningOf("untested-creation",
                               "Live instances use the name of this protected application, and get it untested.")});
    return std::nullopt;
}

std::optional<Problem> warnOfLostProtection(PendingWrite &write)
{
    if (ProtectionChanges changes; changes.add(write.request))
        prependWarnings(write.request, changes.describeLosses(write.node.store, write.node.liveness.now()));
    return std::nullopt;
}

/// Marks the ways around a policy that the earlier checks have not marked.
std::optional<Problem> markBypass(PendingWrite &write)
{
    const NodeContext &node = write.node;
    QByteArray &fields = write.request.fields;
    if (write.path().kind() == ResourceKind::Policy) {
        ProtectionChanges changes;
        changes.add(write.request);
        if (!changes.describeLosses(node.store, node.liveness.now()).empty())
            fields = withBypass(fields, Bypass::WeakerPolicy);
    } else if (write.stores(ResourceKind::Maintenance) && (write.isForced || write.isBulk())) {
        const ResourcePath host = write.path().collection();
        if (floorOf(node.store, host.collection()) > 0 && node.store.holds(host)
            && (node.liveness.isInService(host) || node.liveness.isHeld(host)))
            fields = withBypass(fields, Bypass::Floor);
    } else if (!recordFieldIn(fields, RecordTag::NoTurns).isEmpty() && hasRestartLimit(node.store, write.path())) {
        fields = withBypass(fields, Bypass::RestartLimit);
    }
    return std::nullopt;
}

std::optional<Problem> checkSchema(PendingWrite &write)
{
    if (write.fitsSchema || write.request.isDeletion())
        return std::nullopt;
    write.request.hasHiddenCounterpart = hasHiddenCounterpart(write.access, write.path());
    return write.node.schemaChecker->prepare(write.request);
}

struct WriteCheck {
    PendingWrite::Stage stage;
    std::optional<Problem> (*run)(PendingWrite &write);
    unsigned ways; ///< A bit for each PendingWrite::Way to which it applies.
};

/// The checks of every write, in their order. The Batch then decides conditions and quotas. tst_protection tries each
/// stage on each way.
constexpr auto writeChecks = [] {
    using enum PendingWrite::Stage;
    using enum PendingWrite::Way;
    constexpr auto only = [](auto... ways) { return ((1U << unsigned(ways)) | ...); };
    constexpr unsigned all = ~0U;
    return std::to_array<WriteCheck>({
        // In the other requests, the row of the route table covers all that is written.
        {Path, checkPermission, only(Batch, Import)},
        {Path, checkAuthor, only(Candidate)},
        {Path, checkHostOfMaintenance, only(Request)}, // A batch or a file may disable a host before it registers.
        {Kind, checkApprovalsOfPolicy, all},
        // What a cluster has once stored can be restored.
        {Kind, checkCoversOfPolicy, ~only(Restore)},
        {Kind, checkFeaturesOfToken, ~only(Restore)},
        {Kind, checkUseOfSecret, ~only(Restore)},
        {Kind, checkLevelOfKind, all},
        {Kind, checkFolder, ~only(Leader)},
        {Kind, checkLevelOfPolicy, all},
        {Kind, checkLevelOfHook, all},
        {Kind, checkStateOfInstance, all},
        {Pins, choosePins, ~only(Restore, Leader)},
        {Pins, checkKeptPins, only(Restore, Leader)},
        {Pins, checkPatches, ~only(Leader)},
        {Policy, warnOfSecrets, only(Request, Batch, Candidate)},
        {Policy, planCandidate, only(Candidate)},
        {Policy, checkPolicy, ~only(Leader)}, // A rollout is the way that a policy asks for.
        {Policy, checkUntestedCreation, ~only(Candidate, Leader)},
        {Policy, warnOfLostProtection, only(Request)}, // A restore judges all its writes together.
        {Policy, checkFloorOfMaintenance, only(Request, Batch)},
        {Policy, markBypass, ~only(Candidate, Leader)},
        {Schema, checkSchema, all}, // For a request, the WriteEntrance does this without blocking.
    });
}();

} // namespace

std::optional<Problem> PendingWrite::check(Stage last)
{
    for (; m_passed < writeChecks.size() && writeChecks[m_passed].stage <= last; ++m_passed) {
        const WriteCheck &next = writeChecks[m_passed];
        if ((next.ways & (1U << unsigned(way))) == 0)
            continue;
        if (auto problem = next.run(*this))
            return problem;
    }
    return std::nullopt;
}

bool PendingWrite::changesContent() const
{
    const RecordPointer current = node.store.find(path());
    return !current || !haveSameContent(path(), current->body(), request.document.text);
}

std::optional<Problem> checkCandidate(const NodeContext &node, const Document &candidate,
                                      const IsHostAlive &isNewInstance)
{
    PendingWrite write(node, PendingWrite::Way::Leader, {}, {.document = candidate});
    write.isNewInstance = isNewInstance;
    if (auto problem = write.check(PendingWrite::Stage::Policy))
        return problem;
    auto problem = write.check(PendingWrite::Stage::Schema);
    if (problem) // The schema may be hidden from a reader of the rollout.
        problem->detail = "The candidate does not pass " + candidate.path.part(ResourceKind::Schema).text()
            + " any more. To see why, start the rollout again.";
    return problem;
}

bool haveSameContent(const ResourcePath &path, QByteArrayView left, QByteArrayView right)
{
    if (isHookKind(path.kind())) // Compat(preview): Its web-hooks may lack `_seen`.
        return shownHook(left) == shownHook(right) && topLevelMember(left, "secret") == topLevelMember(right, "secret");
    return textHashOf(path, left) == textHashOf(path, right);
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

} // namespace nesoi
