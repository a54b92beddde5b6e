// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/canonicaljson.h"
#include "resource/problem.h"
#include "result.h"

#include <QByteArray>
#include <QByteArrayView>

#include <array>
#include <optional>
#include <span>

namespace nesoi
{

class ResourcePath;
struct Document;
struct DocumentContext;
struct DocumentLimits;

/// What a ResourcePath addresses. The numbers are neither stored nor sent. Add new kinds before Revocation.
enum class ResourceKind : quint8 {
    Applications,
    Application,
    Services,
    Service,
    Host,
    Hooks,
    Hook,
    AllHooks,
    AllPrefixHooks,
    PrefixHooks, ///< Those with the same prefix.
    PrefixHook, ///< A web-hook of all applications with a prefix. No list of released programs contains it.
    Tokens,
    Token,
    Schema,
    Rollout,
    Turns, ///< Of a Rollout: which instances may change their version.
    Readings, ///< Of the metrics of a Rollout.
    Proposal, ///< A Rollout that the leader has yet to start. No instance sees it.
    Reviews,
    Review, ///< One approval or rejection of a Proposal.
    Report, ///< What the instance of a host tells the leader of a rollout, even if the host is not registered.
    Health, ///< Why the health check of an instance is failing, even if its host is not registered.
    Acknowledgement, ///< Ends the warnings about an application's past changes in the status.
    Maintenance, ///< While it exists, its host is out of service.
    AllMaintenance,
    Policies,
    Policy,
    Secrets,
    Secret, ///< The collection of its versions.
    SecretVersion, ///< An encrypted value (secrets/secretversion.h).
    Revocation, ///< Of the secret of a token (store/revocation.h). Clients never see it.
    Hold, ///< Since when the floor of a service has been broken (store/floors.h). Clients never see it.
    Unknown, ///< A record of a later version. Nodes store it and pass it on, but clients never see it.
    UnknownBelowTokens ///< The same; like a token, it needs a cluster key, and its tombstone stays for ever.
};
inline constexpr size_t kindCount = static_cast<size_t>(ResourceKind::UnknownBelowTokens) + 1;

[[nodiscard]] inline bool isHookKind(ResourceKind kind)
{
    return kind == ResourceKind::Hook || kind == ResourceKind::PrefixHook;
}

/// All that depends on the kind of a resource or a collection: one row of the table in kinds.cpp.
struct KindTraits {
    using Parse = Result<Document, Problem>(const ResourcePath &path, QByteArrayView body, const DocumentLimits &limits,
                                            const DocumentContext &context);

    ResourceKind kind;
    QByteArrayView root{}; ///< Its path if it is at the top, such as "/app".
    std::optional<ResourceKind> member{}; ///< What a name below it stands for.
    std::optional<ResourceKind> listed{}; ///< If it lists all records of a kind by their paths: this kind.
    QByteArrayView part{}; ///< Its last segment if each `owner` can have one, such as "schema".
    ResourceKind owner = ResourceKind::Application;
    bool hasHooks = false; ///< "web-hooks" below it stands for its Hooks.

    // Only for records:
    QByteArrayView label{}; ///< Its name in the metrics. Each known kind of record has one.
    bool isKnown = true; ///< False for the records that clients never see: no parse, no collection.
    int level = 0; ///< Clients can write it only if all members have this level. Wire format 2 has only level 0.
    Parse *parse = nullptr; ///< Implements parseDocument().
    QByteArray (*show)(QByteArrayView stored, const QByteArray &newSecret) = nullptr; ///< Null: shown as stored.
    KeyOrder keyOrder = KeyOrder::Sorted;
    std::span<const QByteArrayView> addedMembers{}; ///< Members that nodes add to responses, and ignore in requests.
    bool isListed = true; ///< False: only a request that names its path sees it or its changes.
    bool isExported = false; ///< Export files contain it, and imports accept it.
    bool isBulkEditable = true; ///< The console may replace text in many at once.
    bool hasIssuedSecret = false; ///< A node makes a secret when it creates one, shows it once, and keeps it.
    bool needsClusterKey = false; ///< A node in open mode refuses it and drops what it has.
    bool keepsTombstone = false; ///< Nodes never forget a deletion, so no old copy can come back.
};

extern const std::array<KindTraits, kindCount> resourceKinds; ///< In the order of ResourceKind.

[[nodiscard]] inline const KindTraits &traitsOf(ResourceKind kind)
{
    return resourceKinds[static_cast<size_t>(kind)];
}

} // namespace nesoi
