// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/pinning.h"

#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "rest/access/requestnote.h"
#include "secrets/oldinstances.h"
#include "secrets/secretkeys.h"

namespace nesoi
{

std::optional<Problem> checkSecretsLevel(const NodeContext &node, QByteArrayView feature)
{
    return checkLevel(node.gossip.view()->members, traitsOf(ResourceKind::SecretVersion).level, feature);
}

bool hasSecrets(const NodeContext &node)
{
    return !node.secretKeys.get()->isEmpty() || node.store.size().of(ResourceKind::SecretVersion) > 0;
}

Result<PinChoice, Problem> parsePinChoice(const ApiCall &call)
{
    PinChoice choice{.ignoresOldInstances = claimsEmergency(call.request)};
    for (const auto &[parameter, value] : call.target.query) {
        if (parameter != "pin")
            continue;
        if (value == "latest") {
            choice.takesLatest = true;
            continue;
        }
        const QByteArrayList parts = value.split(':');
        const bool isText = parts.last() == "none";
        if (parts.size() != 2 || !ResourcePath::isName(parts[0]) || !(isText || isSecretVersionId(asStd(parts[1])))
            || !choice.given.emplace(asStd(parts[0]), isText ? "" : asStd(parts[1])).second)
            return Problem{400, "bad-pin",
                           "?pin must be the name of a secret and one of its versions, such as db:5f0c2a9e41d7b386, "
                           "with each name only once. A write also takes NAME:none and latest."};
    }
    return choice;
}

Result<Document, Problem> pinApplication(const NodeContext &node, Document application, const RecordPointer &base,
                                         PinChoice choice)
{
    choice.hasSecrets = hasSecrets(node);
    auto pinned = pinSecrets(node.store, std::move(application), base, choice);
    const SecretPins pins = pinned ? secretPinsIn(pinned->text) : SecretPins();
    if (pins.empty())
        return pinned;
    const bool keepsPins = base && secretPinsIn(base->body()) == pins;
    auto problem = keepsPins ? std::nullopt : checkSecretsLevel(node, "A reference to a secret");
    const auto isAlive = [&node](const ResourcePath &host) { return node.liveness.isAlive(host); };
    if (!problem && !choice.ignoresOldInstances)
        problem = checkOldInstances(node.store, isAlive, *pinned);
    if (problem)
        return *std::move(problem);
    return pinned;
}

Result<Document, Problem> pinApplication(const ApiCall &call, Result<Document, Problem> &&application,
                                         const RecordPointer &base)
{
    const auto choice = parsePinChoice(call);
    if (!application || !choice)
        return application ? choice.error() : application.error();
    return pinApplication(call.node, *std::move(application), base, *choice);
}

Result<WriteRequest, Problem> pinWrite(const ApiCall &call, Result<WriteRequest, Problem> &&write)
{
    if (!write || write->document.path.kind() != ResourceKind::Application || write->isDeletion())
        return std::move(write);
    const bool hasText = !write->document.text.isEmpty(); // A patch may fit only the leader's version.
    if (hasText && !mentionsSecrets(write->document.text) && !call.target.value("pin"))
        return std::move(write);
    auto choice = parsePinChoice(call);
    if (!choice)
        return choice.error();
    const Document sent = write->document;
    const auto unpinned = write->derivation;
    const RecordPointer base = unpinned ? unpinned->base : call.node.store.find(sent.path);
    if (hasText) {
        auto pinned = pinApplication(call.node, sent, base, *choice);
        if (!pinned)
            return pinned.error();
        write->document = *std::move(pinned);
        choice->ignoresOldInstances = true; // The thread that writes need not read the hosts again.
    }
    const auto derive = [&node = call.node, sent, unpinned, chosen = *choice](const RecordPointer &latest) {
        auto document = unpinned ? unpinned->derive(latest) : sent;
        return document ? pinApplication(node, *std::move(document), latest, chosen) : document;
    };
    write->derivation = std::make_shared<WriteRequest::Derivation>(WriteRequest::Derivation{base, derive});
    return std::move(write);
}

} // namespace nesoi
