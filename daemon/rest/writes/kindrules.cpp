// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/kindrules.h"

#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "instances/crashloop.h"
#include "live/serviceindex.h"
#include "resource/folderchecks.h"
#include "resource/hookregistration.h"
#include "resource/policy.h"
#include "resource/statusrecords.h"
#include "rest/writes/pinning.h"
#include "store/batch.h"
#include "store/floors.h"

#include <functional>
#include <set>

namespace nesoi
{

namespace
{

/// Runs on the thread that writes, so that simultaneous requests cannot break the floor together.
std::optional<Problem> guardFloor(const NodeContext &node, const Document &maintenance, const Batch &batch)
{
    const ResourcePath host = maintenance.path.collection();
    const ResourcePath service = host.collection();
    const int percent = floorOf(node.store, service);
    const bool countsHeld = node.liveness.isHeld(host); // Held hosts are no substitute for a live one.
    const auto serves = [&](const ResourcePath &one) {
        return one.collection() == service && node.store.holds(one)
            && (node.liveness.isInService(one) || (countsHeld && node.liveness.isHeld(one)));
    };
    if (percent == 0 || !serves(host))
        return std::nullopt;
    std::set<ResourcePath> leaving{host};
    for (const Record *record : batch.records()) {
        if (record->pathKind() == ResourceKind::Maintenance && serves(record->path().collection()))
            leaving.insert(record->path().collection());
    }
    const ServiceIndex::Counts counts = node.services.countsOf(service.name());
    const qint64 remaining = counts.inService + (countsHeld ? counts.held : 0) - std::ssize(leaving);
    if (!isBelowFloor(remaining, counts.total(), percent))
        return std::nullopt;
    return Problem{409, "below-floor",
                   "Without " + host.text() + ", the service would be below its floor of " + QByteArray::number(percent)
                       + "% of all its hosts: put another one back first, delete those that are gone, or use nesoi "
                         "disable --force (with curl, ?force=true)."};
}

/// Runs on the thread that writes, because another request may have created the application meanwhile.
std::optional<Problem> guardFolder(const Document &application, const Batch &batch)
{
    const RecordPointer current = batch.current(application.path);
    return checkKeepsKind(application.path, current ? current->body() : QByteArrayView(),
                          isFolderText(application.text));
}

} // namespace

std::optional<Problem> checkLevelFor(const NodeContext &node, const ResourcePath &path)
{
    const int level = path.traits().level;
    return level > 0 ? checkLevel(node.gossip.view()->members, level, path.text()) : std::nullopt;
}

std::optional<Problem> checkLevelOfKind(PendingWrite &write)
{
    const bool isExempt
        = write.way == PendingWrite::Way::Restore && (write.request.isDeletion() || !write.path().isKnown());
    return isExempt ? std::nullopt : checkLevelFor(write.node, write.path());
}

std::optional<Problem> checkFolder(PendingWrite &write)
{
    if (!write.stores(ResourceKind::Application))
        return std::nullopt;
    write.request.addGuard(guardFolder);
    const QByteArray &text = write.request.document.text; // Empty for a patch that fits only the leader's version
    const bool becomesFolder = isFolderText(text);
    if (const RecordPointer current = write.node.store.find(write.path()))
        return text.isEmpty() ? std::nullopt : checkKeepsKind(write.path(), current->body(), becomesFolder);
    // An old node that comes later must not block the changes of a folder that programs use.
    return becomesFolder ? checkLevel(write.node.gossip.view()->members, folderLevel, "A folder") : std::nullopt;
}

std::optional<Problem> checkHostOfMaintenance(PendingWrite &write)
{
    if (!write.stores(ResourceKind::Maintenance))
        return std::nullopt;
    const ResourcePath host = write.path().collection();
    if (write.node.store.holds(host) || write.node.store.findIncludingTombstone(write.path()))
        return std::nullopt;
    return Problem{404, "not-found",
                   "There is no host " + host.text() + " to take out of service: see the list of hosts at "
                       + host.collection().text() + '.'};
}

std::optional<Problem> checkFloorOfMaintenance(PendingWrite &write)
{
    if (write.stores(ResourceKind::Maintenance) && !write.isForced)
        write.request.addGuard(std::bind_front(guardFloor, std::cref(write.node)));
    return std::nullopt;
}

std::optional<Problem> checkStateOfInstance(PendingWrite &write)
{
    Document &report = write.request.document;
    if (!write.stores(ResourceKind::Health) || stateOfHealthReport(report.text) == InstanceState::Unhealthy)
        return std::nullopt;
    passOnCrashes(report, write.node.store.find(report.path), write.node.liveness.now());
    // The report of an instance that is gone must not keep the next one from registering.
    const Account account = write.node.store.accountOf(write.request.client);
    if (account.quota() > 0 && 2 * (account.bytes + storedSize(report.path.text(), report.text)) > account.quota())
        return Problem{
            .status = 507,
            .type = "storage-full",
            .detail
            = "The states of instances may fill only half of a token's quota: ask an administrator to raise it.",
            .subtype = "quota"};
    return checkLevel(write.node.gossip.view()->members, instanceStateLevel, "The state of an instance");
}

std::optional<Problem> checkLevelOfPolicy(PendingWrite &write)
{
    if (!write.stores(ResourceKind::Policy))
        return std::nullopt;
    const PolicyField &newest = *std::ranges::max_element(policyFields(), {}, [&write](const PolicyField &field) {
        return topLevelMember(write.request.document.text, field.name).isNull() ? 0 : field.level;
    });
    return checkLevel(write.node.gossip.view()->members, newest.level,
                      QByteArray("A policy with `" + newest.name + '`'));
}

std::optional<Problem> checkLevelOfHook(PendingWrite &write)
{
    if (!write.stores(ResourceKind::Hook) || !parseHook(write.request.document.text).authorization)
        return std::nullopt;
    return checkLevel(write.node.gossip.view()->members, hookAuthorizationLevel,
                      "A web-hook with `nesoi_authorization`");
}

std::optional<Problem> checkApprovalsOfPolicy(PendingWrite &write)
{
    if (!write.stores(ResourceKind::Policy) || !write.node.tokens.isOpen()
        || topLevelMember(write.request.document.text, "approvals").toDouble() <= 0)
        return std::nullopt;
    if (write.way != PendingWrite::Way::Restore)
        return Problem{403, "open-mode",
                       "This node runs in open mode, in which clients have no identity, so it cannot count approvals: "
                       "start the nodes with a cluster key first, or leave out `approvals`.",
                       "/approvals"};
    if (!write.changesContent())
        return std::nullopt;
    return Problem{403, "open-mode",
                   write.path().text()
                       + " of the backup needs approvals, which a node in open mode cannot count: start the "
                         "nodes with a cluster key first, or restore only the paths /app and /srv."};
}

std::optional<Problem> checkCoversOfPolicy(PendingWrite &write)
{
    if (!write.stores(ResourceKind::Policy))
        return std::nullopt;
    const QByteArrayView covers = topLevelMember(write.request.document.text, "covers");
    for (const RecordPointer &other : write.node.store.members(ResourcePath::policies(), {}).records) {
        if (other->name() != write.path().name() && topLevelMember(other->body(), "covers") == covers)
            return Problem{409, "conflict",
                           other->pathText().toByteArray()
                               + " has the same `covers`, and only one policy can count: change that one instead.",
                           "/covers"};
    }
    return std::nullopt;
}

std::optional<Problem> checkFeaturesOfToken(PendingWrite &write)
{
    const QByteArray &text = write.request.document.text;
    if (!write.stores(ResourceKind::Token) || text.isEmpty()) // A rotation changes only the secret.
        return std::nullopt;
    for (const QByteArrayView field : {"quota", "trust"}) {
        const bool isUsed = !topLevelMember(text, field).isNull();
        const QByteArray feature = "A token with `" + field.toByteArray() + '`';
        if (auto problem
            = isUsed ? checkLevel(write.node.gossip.view()->members, identityLevel, feature) : std::nullopt)
            return problem;
    }
    const auto token = parseToken(text);
    return token && token->rules.namesSecrets() ? checkSecretsLevel(write.node, "A rule for /secrets") : std::nullopt;
}

std::optional<Problem> checkUseOfSecret(PendingWrite &write)
{
    const ResourcePath &version = write.path();
    if (version.kind() != ResourceKind::SecretVersion || !write.request.isDeletion() || write.isForced)
        return std::nullopt;
    const ResourcePath secret = version.collection();
    for (const SecretUse &use : usesOfSecret(write.node.store, secret)) {
        if (use.version == asStd(version.name()))
            return Problem{409, "secret-in-use",
                           (mayRead(write.access, use.path.text()) ? use.path.text() : "An application")
                               + " uses this version, so its new instances could not start: replace it with nesoi "
                                 "secret rotate "
                               + secret.name().toByteArray() + " first, or add --force (with curl, ?force=true)."};
    }
    return std::nullopt;
}

} // namespace nesoi
