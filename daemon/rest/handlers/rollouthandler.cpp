// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/rollouthandler.h"

#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "resource/policy.h"
#include "rest/access/accesscontrol.h"
#include "rest/handlers/applicationhandler.h"
#include "rest/handlers/readhandler.h"
#include "rest/writes/copies.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/kindrules.h"
#include "rest/writes/patchrules.h"
#include "rest/writes/pinning.h"
#include "rollout/requests/policyrules.h"
#include "rollout/requests/reviews.h"
#include "rollout/requests/startrequest.h"
#include "store/bypass.h"

#include <QByteArrayList>

#include <algorithm>
#include <functional>
#include <memory>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

/// Passes the outcome of one write to a function, and then deletes itself.
class SingleWriteListener final : public WriteListener
{
public:
    explicit SingleWriteListener(std::function<void(WriteOutcome)> done)
        : m_done(std::move(done))
    {
    }

    void written(std::vector<WriteOutcome> &&outcomes) override
    {
        m_done(std::move(outcomes.front()));
        delete this;
    }

private:
    std::function<void(WriteOutcome)> m_done;
};

RolloutCaller callerOf(const ApiCall &call)
{
    return RolloutCaller{.client = call.client(),
                         .reason = call.request.field("Nesoi-Reason").value_or(QByteArray()),
                         .now = call.node.liveness.now(),
                         .person = personOf(call.access),
                         .isCutOff = call.node.gossip.view()->isCutOff};
}

/// Checks what all requests have in common. parameters: those that the route takes. Others are refused, because a
/// misspelt one would make a change faster or wider than the client expects.
Result<RolloutCaller, Problem> parseRolloutCaller(const ApiCall &call, const QByteArrayList &parameters)
{
    const auto isKnown = [&parameters](const auto &parameter) { return parameters.contains(parameter.first); };
    if (!std::ranges::all_of(call.target.query, isKnown))
        return Problem{.status = 400,
                       .type = "bad-query",
                       .detail = "This request has only the parameters ?" + parameters.join(", ?") + '.',
                       .subtype = "unknown-parameter"};
    if (auto problem = checkLevelFor(call.node, *call.resource))
        return *std::move(problem);
    if (const auto fields = parseRecordFields(call.request); !fields)
        return fields.error();
    return callerOf(call);
}

/// Returns why not all nodes can give turns yet.
std::optional<Problem> checkTurnSupport(const ApiCall &call, QByteArrayView feature)
{
    return checkLevel(call.node.gossip.view()->members, traitsOf(ResourceKind::Turns).level, feature);
}

/// Compat(0.3.0): As the leader, such a node would take a lost site for a failure.
std::optional<Problem> checkWaveSupport(const ApiCall &call, const RolloutOptions &options)
{
    const PolicyPointer policy = call.node.store.policyOf(call.resource->subject());
    if (options.waves.isEmpty() && (!policy || policy->waves.isEmpty()))
        return std::nullopt;
    return checkSiteLevel(call.node, "A rollout with waves");
}

/// status: of a success.
Response rolloutResponse(const Store &store, const ResourcePath &path, WriteOutcome outcome, int status)
{
    const bool isRepeated = outcome.problem && isRolloutAsRequested(*outcome.problem);
    if (isRepeated || (!outcome.problem && outcome.record->pathKind() == ResourceKind::Turns)) {
        outcome.problem.reset();
        outcome.record = store.find(path);
        if (!outcome.record)
            return notFound(path);
    }
    outcome.created = status == 201 || path.kind() == ResourceKind::Proposal; // Also if it replaces an earlier one.
    Response response = responseTo(outcome);
    if (!outcome.problem)
        response.status = status;
    return response;
}

std::optional<Response> submitRollout(const ApiCall &call, PendingWrite &&write, int status)
{
    if (const auto problem = write.check(PendingWrite::Stage::Kind))
        return Response::of(*problem);
    const auto copies = requiredCopies(call.node, call.target, false);
    if (!copies)
        return Response::refusal(copies.error());
    const ResourcePath shown = write.stores(ResourceKind::Proposal) ? write.path() : *call.resource;
    const auto respond = [&store = call.node.store, path = shown, status](const WriteOutcome &outcome) {
        return rolloutResponse(store, path, outcome, status);
    };
    auto listener = std::make_unique<SingleWriteListener>(call.request.reply().then(respond));
    write.request.listener = listener.get();
    copies->addTo(write.request);
    auto refusal = submitWrite(std::move(write), false);
    if (!refusal)
        std::ignore = listener.release();
    return refusal;
}

/// Returns the write of the candidate. It becomes that of a rollout or a proposal when it has got its pins.
Result<PendingWrite, Problem> parseRolloutStart(const ApiCall &call, const RolloutCaller &caller, bool isPreview)
{
    const Target &target = call.target;
    RolloutOptions::Parameters parameters;
    for (const auto &[name, member] : RolloutOptions::names)
        parameters.*member = target.value(name);
    auto options = RolloutOptions::parse(parameters);
    auto conditions = parseConditions(call.request);
    if (!options || !conditions)
        return options ? conditions.error() : options.error();
    if (options->isUrgent && caller.reason.isEmpty())
        return Problem{400, "bad-reason", "An urgent rollout needs a reason: add the header Nesoi-Reason."};
    if (auto problem = checkWaveSupport(call, *options))
        return *std::move(problem);
    if (auto problem = checkLevel(call.node.gossip.view()->members, safeguardLevel,
                                  options->isUrgent ? "An urgent rollout" : "A retry")) {
        if (options->isUrgent || options->retries)
            return *std::move(problem);
        // Compat(0.3.0): These nodes cannot continue a proposal that names the options.
        options->given.urgent = options->given.retry = std::nullopt;
    }
    // Compat(0.2.0): Such a node may become the leader, so the rollout must do without turns.
    if (auto problem = checkTurnSupport(call, "A limit for unavailable or failing instances")) {
        if (target.value("max_unavailable") || target.value("tolerate"))
            return *std::move(problem);
        options->maxUnavailable.reset();
    }
    const ResourcePath path = call.resource->subject();
    PendingWrite write = beginWrite(call, PendingWrite::Way::Candidate, path);
    if (auto problem = write.check(PendingWrite::Stage::Path))
        return *std::move(problem);
    const RecordPointer base = call.node.store.find(path);
    if (!base)
        return Problem{404, "not-found", path.text() + " does not exist: store its first version with PUT."};
    const bool isOldDryRun = isPreview && call.request.field("User-Agent") == "nesoi/0.3.0";
    if (auto problem = isOldDryRun ? checkOldRotation(*base, write.pins) : std::nullopt)
        return *std::move(problem);
    auto file = parseCandidateBody(call, base);
    if (!file)
        return file.error();
    write.request.document = *std::move(file);
    write.plan = [&call, caller, base, options, conditions, isPreview](Document &&candidate, ApiWarnings warnings) {
        for (ApiWarning &warning : takeWriteWarnings(call, candidate)) {
            if (!options->retries || !warning.is("refused-base"))
                warnings.push_back(std::move(warning));
        }
        return startRollout(call.node.store, std::bind_front(&Liveness::isAlive, &call.node.liveness),
                            {base, std::move(candidate), *options, *conditions, isPreview, std::move(warnings)},
                            caller);
    };
    return write;
}

/// Responds with the record that a write would store.
Response previewRollout(const WriteRequest &write, qint64 now)
{
    auto document = write.derivation->derive(write.derivation->base);
    if (!document)
        return Response::of(document.error());
    document->stamp(HybridTime::fromMicroseconds(now).toUpdatedAt());
    Response response{.body = document->text};
    response.addWarnings(write.warnings);
    return response;
}

std::optional<Response> endRollout(const ApiCall &call, const QByteArrayList &parameters,
                                   decltype(abortRollout) makeWrite, int status)
{
    const auto caller = parseRolloutCaller(call, parameters);
    if (!caller)
        return Response::of(caller.error());
    const std::optional<QByteArray> version = call.target.value("version");
    if (version && version->isEmpty()) // A client that has lost the version must not end another rollout.
        return Response::of(badParameter("version", "the `version` of a rollout"));
    WriteRequest write = makeWrite(call.node.store, *call.resource, version.value_or(QByteArray()), *caller);
    if (makeWrite == abortRolloutNow && hasRestartLimit(call.node.store, call.resource->subject()))
        write.fields = withBypass(write.fields, Bypass::RestartLimit);
    return submitRollout(call, {call.node, PendingWrite::Way::Request, call.access, std::move(write)}, status);
}

Result<PendingWrite, Problem> prepareReview(const ApiCall &call, const QByteArray &proposal, bool approves,
                                            const RolloutCaller &caller)
{
    if (approves && !call.access)
        return Problem{403, "open-mode", "In open mode, clients have no identity, so they cannot approve."};
    const ResourcePath application = call.resource->subject();
    const auto mayWrite = [&call](const ResourcePath &path) {
        return !call.access || call.access->rules.allows(Right::Write, path.text());
    };
    const bool mayRollOut = mayWrite(application) && mayWrite(application.part(ResourceKind::Rollout));
    auto write = reviewProposal(call.node.store, {application, proposal, approves, mayRollOut}, caller);
    if (!write)
        return withOtherTokens(write.error(), call.access.get());
    return PendingWrite(call.node, PendingWrite::Way::Request, call.access, *std::move(write));
}

std::optional<Response> submitReview(const ApiCall &call, bool approves)
{
    const auto caller = parseRolloutCaller(call, {"proposal", "copies"});
    if (!caller)
        return Response::of(caller.error());
    const QByteArray proposal = call.target.value("proposal").value_or(QByteArray());
    if (proposal.isEmpty())
        return Response::of(badParameter("proposal", "the `id` of the proposal that you have read"));
    if (!approves && caller->reason.isEmpty())
        return Response::of({400, "bad-reason", "Tell the author why, in the header Nesoi-Reason."});
    auto write = prepareReview(call, proposal, approves, *caller);
    return write ? submitRollout(call, *std::move(write), 200) : Response::of(write.error());
}

} // namespace

std::optional<Problem> checkReview(const ApiCall &call, const QByteArray &proposal, bool approves)
{
    const ResourcePath rollout = call.resource->part(ResourceKind::Rollout);
    if (const auto missing = call.access ? missingRightTo(Right::Read, call.access->rules, rollout) : std::nullopt)
        return forbidden(*call.access, *missing);
    if (auto problem = checkLevelFor(call.node, rollout))
        return problem;
    auto write = prepareReview(call, proposal, approves, callerOf(call));
    return write ? write->check(PendingWrite::Stage::Policy) : write.error();
}

std::optional<Response> postRollout(const ApiCall &call)
{
    QByteArrayList parameters{"format", "document"};
    for (const auto &[name, member] : RolloutOptions::names)
        parameters.append(name);
    const auto caller = parseRolloutCaller(call, parameters + QByteArrayList{"pin", "dry_run", "copies"});
    const auto isDryRun = call.target.flag("dry_run");
    if (!caller || !isDryRun)
        return Response::of(caller ? isDryRun.error() : caller.error());
    auto write = parseRolloutStart(call, *caller, *isDryRun);
    if (!write)
        return Response::of(write.error());
    // The plan needs only a sixth of this. But the leader will need it all to watch the hosts, and cannot refuse.
    constexpr qint64 bytesPerHost = 1500;
    const qint64 hosts = std::ssize(call.node.store.recordsMentioning(call.resource->subject(), ResourceKind::Host));
    MemoryReservation reservation(call.node.memory);
    if (const auto problem = reservation.growTo(hosts * bytesPerHost))
        return Response::refusal(*problem);
    if (const auto problem = write->check(PendingWrite::Stage::Policy))
        return Response::of(*problem);
    const int status = write->stores(ResourceKind::Proposal) ? 202 : 201;
    return *isDryRun ? previewRollout(write->request, caller->now) : submitRollout(call, *std::move(write), status);
}

std::optional<Response> postApproval(const ApiCall &call)
{
    return submitReview(call, true);
}

std::optional<Response> postRejection(const ApiCall &call)
{
    return submitReview(call, false);
}

std::optional<Response> postPromotion(const ApiCall &call)
{
    return endRollout(call, {"version", "copies"}, promoteRollout, 202);
}

std::optional<Response> postAbort(const ApiCall &call)
{
    const auto isNow = call.target.flag("now");
    if (!isNow)
        return Response::of(isNow.error());
    if (const auto problem = *isNow ? checkTurnSupport(call, "A rollback without batches") : std::nullopt)
        return Response::of(*problem);
    return endRollout(call, {"version", "now", "copies"}, *isNow ? abortRolloutNow : abortRollout, 200);
}

} // namespace nesoi
