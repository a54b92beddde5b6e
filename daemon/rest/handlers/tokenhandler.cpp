// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "http/workingmemory.h"
#include "resource/token.h"
#include "rest/handlers/handlers.h"
#include "rest/jsontext.h"
#include "rest/lazyjson.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"
#include "rollout/records/proposal.h"
#include "rollout/records/recordmembers.h"
#include "rollout/records/rollout.h"
#include "rollout/requests/lostprotection.h"
#include "store/batch.h"
#include "store/recordfields.h"
#include "store/rotation.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qint64 defaultOverlapSeconds = 3600;
constexpr qint64 maxOverlapSeconds = 30 * 24 * 3600;

/// Has the leader confirm that a write builds on the latest version. Otherwise it could bring back a secret that
/// another node has just replaced, which would revoke the new one.
std::optional<Response> submitTokenWrite(const ApiCall &call, Result<PendingWrite, Problem> &&write,
                                         WriteRequest::Derivation derivation)
{
    if (write) {
        write->request.derivation = std::make_shared<WriteRequest::Derivation>(std::move(derivation));
        write->request.buildsOnLatest = true;
    }
    return submitWrite(std::move(write), call.request.isAlone);
}

/// Returns a warning for a token whose claims seem to have a pattern.
ApiWarnings warnOfWildcards(const QByteArray &text)
{
    const QJsonObject claims = parseToken(text).value_or(Token()).trust.value_or(Trust()).claims;
    if (!QJsonDocument(claims).toJson().contains('*'))
        return {};
    return {
        warningOf("literal-wildcard",
                  "A * in a claim is no wildcard, and matches only itself. List each value, or use another claim.")};
}

/// Returns the overlap in microseconds.
Result<qint64, Problem> parseOverlap(QByteArrayView body)
{
    const auto object = parseCanonicalObject(body.trimmed().isEmpty() ? "{}" : body, 2);
    if (!object)
        return object.error();
    const JsonMember *member = object->find("overlap");
    bool isNumber = true;
    const double seconds = member ? member->text.toDouble(&isNumber) : defaultOverlapSeconds;
    if (object->members.size() > (member ? 1U : 0U) || !isNumber || seconds < 0 || seconds > maxOverlapSeconds)
        return Problem{400, "bad-overlap",
                       R"(Send only the seconds for which the old secret stays valid, such as {"overlap": 3600}. The )"
                       "maximum is 30 days.",
                       "/overlap"};
    return static_cast<qint64>(seconds * 1e6);
}

/// Returns the document of a token with a new secret. token: null if there is none.
Result<Document, Problem> rotatedDocument(const NodeContext &node, const ResourcePath &path, const RecordPointer &token,
                                          qint64 overlap)
{
    if (path.name() == "admin")
        return Problem{409, "no-secret", "The administrator's token follows from the cluster key: rotate that key."};
    if (!token)
        return Problem{404, "not-found", path.text() + " does not exist, so it cannot be rotated: create it with PUT."};
    auto document = parseBody(node, path, token->body(), storedLimits);
    if (document && document->newSecret.isEmpty())
        return Problem{409, "no-secret", path.text() + " has no secret, so there is nothing to rotate."};
    if (isRevokedToken(token->body()))
        return Problem{409, "no-secret", path.text() + " is revoked: review it, and PUT it to get a new secret."};
    if (const auto parsed = parseToken(token->body()); parsed && parsed->expires <= node.liveness.now())
        return Problem{409, "no-secret", path.text() + " has expired: PUT it with a later `expires` first."};
    const auto now = HybridTime::fromMicroseconds(node.liveness.now());
    if (previousSecretsAfterRotation(*token, now, overlap).size() > maxPreviousSecrets)
        return Problem{409, "too-many-secrets",
                       path.text() + " already has 8 previous secrets: wait until one ends, or rotate with overlap 0."};
    return document;
}

/// What one token has written and is still there.
struct Leftovers {
    int hosts = 0;
    std::vector<RecordPointer> rollouts;
    std::vector<RecordPointer> hooks;
    std::vector<RecordPointer> proposals;
    std::vector<RecordPointer> maintenance;
    ApiWarnings warnings; ///< Those that its deletion would get.
};

/// Returns them by the names of the tokens. In open mode, these are addresses.
std::map<QByteArray, Leftovers, std::less<>> findLeftovers(const Store &store)
{
    std::map<QByteArray, Leftovers, std::less<>> all;
    const auto of = [&all](QByteArrayView client) -> Leftovers & { return all[tokenNameOf(client).toByteArray()]; };
    for (const RecordPointer &host : store.liveRecords(ResourceKind::Host))
        ++of(host->client()).hosts;
    for (const RecordPointer &record : store.liveRecords(ResourceKind::Maintenance))
        of(record->client()).maintenance.push_back(record);
    for (const RecordPointer &hook : store.liveRecords(ResourceKind::Hook))
        of(hook->client()).hooks.push_back(hook);
    for (const RecordPointer &record : store.liveRecords(ResourceKind::Rollout)) {
        const bool isRunning = rolloutStateOf(record->body()) <= RolloutState::Promoting;
        if (const auto rollout = isRunning ? Rollout::parse(*record) : std::nullopt)
            of(rollout->client).rollouts.push_back(record);
    }
    for (const RecordPointer &record : store.liveRecords(ResourceKind::Proposal)) {
        if (proposalStateOf(record->body()) == ProposalState::Waiting)
            of(plainStringIn(record->body(), "client")).proposals.push_back(record);
    }
    return all;
}

/// Returns what findLeftovers() and the printing of its result need.
qint64 memoryOfLeftovers(const Store::Size &size)
{
    constexpr qint64 copies = 4; // The store's list, one that grows by doubling, and the one that is printed
    const qint64 listed = size.of(ResourceKind::Maintenance) + size.of(ResourceKind::Hook)
        + size.of(ResourceKind::Rollout) + size.of(ResourceKind::Proposal);
    return (copies * listed + size.of(ResourceKind::Host)) * qint64(sizeof(RecordPointer));
}

LazyJson describeLeftovers(Leftovers left)
{
    std::vector<LazyJson> members{LazyJson::member("hosts", {QByteArray::number(left.hosts)})};
    const auto addPaths = [&members](const char *key, std::vector<RecordPointer> records) {
        const auto print = [](const RecordPointer &record) {
            const ResourcePath path = record->path();
            return LazyJson{jsonString((path.kind() == ResourceKind::Maintenance ? path.collection() : path).text())};
        };
        members.push_back(LazyJson::member(key, LazyJson::array(LazyJson::each(std::move(records), print))));
    };
    if (!left.maintenance.empty())
        addPaths("maintenance", std::move(left.maintenance));
    if (!left.proposals.empty())
        addPaths("proposals", std::move(left.proposals));
    addPaths("rollouts", std::move(left.rollouts));
    if (!left.warnings.empty()) {
        const auto printFields = [](const QJsonValue &fields) { return LazyJson{toText(fields.toObject())}; };
        const auto printSentence
            = [](const ApiWarning &warning) { return LazyJson{jsonString(QByteArrayView(warning.text))}; };
        const QJsonArray fields = QJsonDocument::fromJson(toByteArray(printWarnings(left.warnings))).array();
        members.push_back(LazyJson::member(
            "warning_fields",
            LazyJson::array(LazyJson::each(std::vector<QJsonValue>(fields.begin(), fields.end()), printFields))));
        members.push_back(LazyJson::member("warnings", LazyJson::array(LazyJson::each(left.warnings, printSentence))));
    }
    addPaths("web_hooks", std::move(left.hooks));
    return LazyJson::object(LazyJson::each(std::move(members)));
}

bool hasTokenEnded(const NodeContext &node, const QByteArray &name)
{
    const auto path = ResourcePath::tokens().member(name);
    const RecordPointer record = path ? node.store.findIncludingTombstone(*path) : RecordPointer();
    if (!record || record->isTombstone())
        return record != nullptr;
    const auto token = parseToken(record->body());
    return token && (token->isRevoked || token->expires <= node.liveness.now());
}

} // namespace

std::optional<Response> putToken(const ApiCall &call)
{
    const ResourcePath &path = *call.resource;
    const auto document = parseBody(call.node, path, call.request.body, documentLimits(call.node));
    auto write = prepareWrite(call, WriteRequest::Operation::Put, Result(document));
    if (write)
        write->request.warnings = warnOfWildcards(write->request.document.text);
    const auto derive = [path, document, precondition = write ? write->request.precondition : Precondition()](
                            const RecordPointer &base) -> Result<Document, Problem> {
        if (!base && !precondition.allowsWrite({}))
            return preconditionFailed(path);
        return Result(document);
    };
    return submitTokenWrite(call, std::move(write), {{}, derive});
}

std::optional<Response> postRotation(const ApiCall &call)
{
    const auto overlap = parseOverlap(call.request.body);
    if (!overlap)
        return Response::of(overlap.error());
    if (auto problem
        = *overlap > 0 ? checkLevel(call.node.gossip.view()->members, identityLevel, "An overlap") : std::nullopt)
        return Response::of(*problem);
    const ResourcePath &path = *call.resource;
    auto write = prepareWrite(call, WriteRequest::Operation::Put, Document{.path = path, .text = {}});
    if (write) {
        write->request.overlap = *overlap;
        if (write->request.fields.isEmpty()) // Otherwise the history would show a change without a difference.
            write->request.fields
                = fieldsWithReason("Rotated, with an overlap of " + QByteArray::number(*overlap / 1'000'000) + " s");
    }
    const auto derive = [&node = call.node, path, overlap = *overlap](const RecordPointer &base) {
        return rotatedDocument(node, path, base, overlap);
    };
    return submitTokenWrite(call, std::move(write), {{}, derive});
}

std::optional<Response> getLeftovers(const ApiCall &call)
{
    const auto wanted = call.target.value("token");
    const auto reservation = std::make_shared<MemoryReservation>(call.node.memory);
    if (const auto problem = reservation->growTo(memoryOfLeftovers(call.node.store.size())))
        return Response::refusal(*problem);
    auto all = findLeftovers(call.node.store);
    if (const auto path = ResourcePath::tokens().member(wanted.value_or(QByteArray()))) {
        ProtectionChanges deletion;
        deletion.add({WriteRequest::Operation::Delete, {*path, {}}});
        if (ApiWarnings losses = deletion.describeLosses(call.node.store, call.node.liveness.now()); !losses.empty())
            all[path->name().toByteArray()].warnings = std::move(losses);
    }
    std::vector<std::pair<QByteArray, Leftovers>> listed;
    for (auto &[name, left] : all) {
        if (wanted ? name == *wanted : hasTokenEnded(call.node, name))
            listed.emplace_back(name, std::move(left));
    }
    // The reservation lasts until the response is sent.
    const auto describe
        = [reservation](const auto &one) { return LazyJson::member(one.first, describeLeftovers(one.second)); };
    return Response{.source = sourceOf(LazyJson::object(LazyJson::each(std::move(listed), describe)))};
}

} // namespace nesoi
