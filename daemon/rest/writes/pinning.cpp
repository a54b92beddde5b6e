// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/pinning.h"

#include "common/files/formats/configfile.h"
#include "common/files/formats/format.h"
#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "resource/application.h"
#include "rollout/requests/policyrules.h"
#include "secrets/oldinstances.h"
#include "secrets/secretkeys.h"
#include "secrets/secretversion.h"
#include "store/recordfields.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Compat(0.3.0): These nodes drop the marks in their next write of the application.
std::optional<Problem> checkLevelOfMarks(const NodeContext &node, const Document &application,
                                         const RecordPointer &base)
{
    constexpr int encodingLevel = 3;
    if (std::ranges::includes(secretMarksIn(base ? base->body() : QByteArrayView()), secretMarksIn(application.text)))
        return std::nullopt;
    return checkLevel(node.gossip.view()->members, encodingLevel, "A reference with a filter");
}

Result<Document, Problem> pinApplication(const NodeContext &node, Document application, const RecordPointer &base,
                                         PinChoice choice)
{
    choice.hasSecrets = hasSecrets(node);
    MemoryReservation memory(node.memory);
    if (auto problem = memory.waitFor(choice.hasSecrets ? memoryToTrySecrets(application.text) : 0))
        return *std::move(problem);
    auto pinned = pinSecrets(node.store, std::move(application), base, choice);
    const SecretPins pins = pinned ? secretPinsIn(pinned->text) : SecretPins();
    if (pins.empty())
        return pinned;
    const bool keepsPins = base && secretPinsIn(base->body()) == pins;
    auto problem = keepsPins ? std::nullopt : checkSecretsLevel(node, "A reference to a secret");
    if (!problem)
        problem = checkLevelOfMarks(node, *pinned, base);
    const auto isAlive = [&node](const ResourcePath &host) { return node.liveness.isAlive(host); };
    if (!problem && !choice.ignoresOldInstances)
        problem = checkOldInstances(node.store, isAlive, *pinned);
    if (problem)
        return *std::move(problem);
    return pinned;
}

} // namespace

/// The policy refuses a direct write of a client that may not claim an emergency, but not its rollout.
bool ignoresOldInstances(const PendingWrite &write)
{
    if (!isEmergency(write.request.fields))
        return false;
    const PolicyPointer policy = write.node.store.policyOf(write.path());
    return write.way != PendingWrite::Way::Candidate || !policy
        || !checkEmergency(write.node.store, *policy, write.request.client, personOf(write.access));
}

std::optional<Problem> checkSecretsLevel(const NodeContext &node, QByteArrayView feature)
{
    return checkLevel(node.gossip.view()->members, traitsOf(ResourceKind::SecretVersion).level, feature);
}

bool hasSecrets(const NodeContext &node)
{
    return !node.secretKeys.get()->isEmpty() || node.store.size().of(ResourceKind::SecretVersion) > 0;
}

qint64 memoryToTrySecrets(QByteArrayView application)
{
    return mayHaveFileMark(application) && mentionsSecrets(application) ? MemoryCost::editingOf(application) : 0;
}

Result<PinChoice, Problem> parsePinChoice(const QByteArrayList &values)
{
    PinChoice choice;
    for (const QByteArray &value : values) {
        if (value == "latest") {
            choice.takesLatest = true;
            continue;
        }
        const QByteArrayList parts = value.split(':');
        const bool isText = parts.last() == "none";
        const std::string_view id = asStd(parts.last());
        const bool isResolved = parts[0].contains('|') ? id == resolvedMark : isSecretVersionId(id);
        if (parts.size() != 2 || !isReferenceKey(asStd(parts[0])) || !(isText || isResolved)
            || !choice.given.emplace(asStd(parts[0]), isText ? "" : id).second)
            return Problem{400, "bad-pin",
                           "?pin must be the name of a secret and one of its versions, such as db:5f0c2a9e41d7b386, "
                           "with each name only once. A write also takes NAME:none, NAME|FILTER:resolved, "
                           "NAME|FILTER:none and latest."};
    }
    return choice;
}

ApiWarnings warnOfFailedPins(const Store &store, const Document &application, const QByteArrayList &values,
                             bool isEmergency)
{
    const auto choice = parsePinChoice(values);
    const RecordPointer base = choice && choice->takesLatest ? store.find(application.path) : RecordPointer();
    ApiWarnings warnings;
    for (const auto &[name, id] : base ? failedLatestVersions(store, *base, isEmergency) : SecretPins()) {
        const QByteArray secret = toByteArray(name);
        const QByteArray warning = "The pin of the secret " + secret
            + " is kept, because the rollout of its latest version was rolled back. To try it again: nesoi secret "
              "rotate "
            + secret + " --to " + toByteArray(id);
        if (!choice->given.contains(name)
            && (application.text.contains(QByteArray('(' + secret + ')'))
                || application.text.contains(QByteArray('(' + secret + '|'))))
            warnings.push_back(warningOf("kept-pin", warning).with("secret", name).with("version", id));
    }
    return warnings;
}

std::optional<Problem> checkOldRotation(const Record &application, const QByteArrayList &values)
{
    const auto choice = parsePinChoice(values);
    const SecretNames marks = choice ? secretMarksIn(application.body()) : SecretNames();
    const SecretNames keys = marks.empty() ? marks : referenceKeysOf(parseJsonOrNull(asStd(application.body())));
    for (const std::string &mark : marks) {
        if (const std::string name = secretOfKey(mark); choice->given.contains(name) && !keys.contains(name))
            return Problem{400, "bad-pin",
                           "This release of nesoi cannot change the pin of nesoi-secret(" + toByteArray(mark)
                               + "): upgrade nesoi."};
    }
    return std::nullopt;
}

std::optional<Problem> choosePins(PendingWrite &write)
{
    WriteRequest &request = write.request;
    const bool hasText = !request.document.text.isEmpty(); // A patch may fit only the leader's version.
    if (!write.stores(ResourceKind::Application)
        || (hasText && !mentionsSecrets(request.document.text) && write.pins.isEmpty()))
        return std::nullopt;
    auto choice = parsePinChoice(write.pins);
    if (!choice)
        return choice.error();
    choice->isEmergency = isEmergency(request.fields);
    choice->isLenient = write.way == PendingWrite::Way::Import;
    choice->ignoresOldInstances = ignoresOldInstances(write);
    const Document sent = request.document;
    const auto unpinned = request.derivation;
    const RecordPointer base = unpinned ? unpinned->base : write.node.store.find(sent.path);
    if (hasText) {
        auto pinned = pinApplication(write.node, sent, base, *choice);
        if (!pinned)
            return pinned.error();
        request.document = *std::move(pinned);
        choice->ignoresOldInstances = true; // The thread that writes need not read the hosts again.
    }
    const auto derive = [&node = write.node, sent, unpinned, chosen = *choice](const RecordPointer &latest) {
        auto document = unpinned ? unpinned->derive(latest) : sent;
        return document ? pinApplication(node, *std::move(document), latest, chosen) : document;
    };
    request.derivation = std::make_shared<WriteRequest::Derivation>(WriteRequest::Derivation{base, derive});
    return std::nullopt;
}

std::optional<Problem> checkKeptPins(PendingWrite &write)
{
    const NodeContext &node = write.node;
    const Document &document = write.request.document;
    const SecretPins pins = write.stores(ResourceKind::Application) ? secretPinsIn(document.text) : SecretPins();
    if (pins.empty())
        return std::nullopt;
    const bool isRestore = write.way == PendingWrite::Way::Restore;
    if (auto problem = isRestore ? checkLevelOfMarks(node, document, node.store.find(document.path)) : std::nullopt)
        return problem;
    if (write.isForced || ignoresOldInstances(write) || !write.changesContent())
        return std::nullopt;
    if (isRestore) // RestoredSecrets decides which versions exist afterwards.
        return checkOldInstances(node.store, std::bind_front(&Liveness::isAlive, &node.liveness), document);
    for (const auto &[name, id] : pins) {
        const auto version = findSecretVersion(node.store, name, id);
        if (!version && version.error().type == "secret-destroyed") // One that is only missing may be on its way.
            return Problem{410, "secret-destroyed",
                           "The pinned version of the secret " + toByteArray(name)
                               + " was destroyed: start the rollout again with another one."};
    }
    return checkOldInstances(node.store, write.isNewInstance, document);
}

} // namespace nesoi
