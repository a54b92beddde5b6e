// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/requests/rolloutrequests.h"

#include "common/api/rollouts/rolloutpart.h"
#include "rollout/records/recordmembers.h"
#include "rollout/records/rollout.h"
#include "store/batch.h"
#include "store/recordfields.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr QByteArrayView asRequestedType = "rollout-as-requested";

Problem rolloutHasEnded(const ResourcePath &path, QByteArrayView state)
{
    return {409, "rollout-ended",
            "It is too late, because the rollout is " + state.toByteArray() + ": see " + path.text() + '.'};
}

/// What a client asks of a rollout.
struct StateRequest {
    RolloutState state;
    QByteArray version; ///< Empty: any rollout.
    bool returnsNow = false;
    bool firstReturns = false; ///< See firstReturnsMember.
};

Result<Document, Problem> withRequestedState(const ResourcePath &path, const RecordPointer &current,
                                             const StateRequest &request, const RolloutTurns &turns, qint64 now)
{
    const auto &[state, version, returnsNow, firstReturns] = request;
    if (!current)
        return noRollout(path);
    std::optional<Rollout> rollout = Rollout::parse(*current);
    if (!rollout)
        return Problem{409, "conflict", "This node cannot read " + path.text() + ": ask a node of a later release."};
    if (!version.isEmpty() && version != rollout->version())
        return rolloutHasEnded(path, "not the latest one");
    if (rollout->state == state || (state == RolloutState::Promoting && rollout->state == RolloutState::Promoted))
        return alreadyDone(path);
    if (rollout->state == RolloutState::TakenBack)
        return rolloutHasEnded(path, "rolled back");
    if (rollout->hasEnded())
        return rolloutHasEnded(path, rolloutStateName(rollout->state));
    rollout->cutShort(state, turns);
    rollout->returnsNow = returnsNow;
    if (firstReturns)
        setCompact(rollout->otherMembers, firstReturnsMember, JsonMember::Type::Boolean, "true");
    rollout->endedAt = std::max(now, rollout->startedAt);
    return rollout->print();
}

/// Refuses a request if the application has changed, and the leader has only not yet ended the rollout.
std::optional<Problem> checkBaseOfRollout(const Document &document, const Batch &batch)
{
    const RecordPointer application = batch.current(document.path.subject());
    const std::optional<RecordVersion> base = rolloutBaseOf(document.text);
    if (application && base && application->version() > *base)
        return rolloutHasEnded(document.path, "superseded by a change of its application");
    return std::nullopt;
}

WriteRequest requestState(const Store &store, const ResourcePath &path, const RolloutCaller &caller,
                          const StateRequest &request)
{
    const auto derive
        = [path, request, turns = turnsIn(store.find(path.part(ResourceKind::Turns))), now = caller.now](
              const RecordPointer &current) { return withRequestedState(path, current, request, turns, now); };
    WriteRequest write = confirmedWrite(store, path, caller, derive);
    write.addGuard(checkBaseOfRollout);
    write.isExemptFromLimits = true;
    return write;
}

} // namespace

WriteRequest confirmedWrite(const Store &store, const ResourcePath &path, const RolloutCaller &caller,
                            DeriveRollout derive)
{
    const RecordPointer current = store.find(path);
    auto first = derive(current);
    const Problem refusal = first ? Problem() : first.error();
    WriteRequest request{.document = first ? *std::move(first) : Document{path, QByteArray()},
                         .client = caller.client,
                         .fields = fieldsWithReason(caller.reason),
                         .buildsOnLatest = true};
    request.derivation
        = std::make_shared<const WriteRequest::Derivation>(WriteRequest::Derivation{current, std::move(derive)});
    request.guard = [refusal](const Document &document, const Batch &) {
        return document.text.isEmpty() ? std::optional(refusal) : std::nullopt;
    };
    return request;
}

Problem alreadyDone(const ResourcePath &path)
{
    return {409, asRequestedType.toByteArray(), "An earlier request has already done this: see " + path.text() + '.'};
}

WriteRequest promoteRollout(const Store &store, const ResourcePath &path, const QByteArray &version,
                            const RolloutCaller &caller)
{
    return requestState(store, path.part(ResourceKind::Rollout), caller, {RolloutState::Promoting, version});
}

WriteRequest abortRollout(const Store &store, const ResourcePath &path, const QByteArray &version,
                          const RolloutCaller &caller)
{
    return requestState(store, path.part(ResourceKind::Rollout), caller,
                        {.state = RolloutState::Aborted, .version = version, .firstReturns = caller.isCutOff});
}

WriteRequest abortRolloutNow(const Store &store, const ResourcePath &path, const QByteArray &version,
                             const RolloutCaller &caller)
{
    const ResourcePath own = path.part(ResourceKind::Rollout);
    const RecordPointer record = store.find(own);
    const std::optional<Rollout> rollout = record ? Rollout::parse(*record) : std::nullopt;
    if (!rollout || !rollout->isRolledBack() || (!version.isEmpty() && version != rollout->version()))
        return requestState(store, own, caller, {RolloutState::Aborted, version, true});
    // The record of the rollout has no later rank to say this.
    const Document returned
        = printTurns(own, {.version = rollout->version().toStdString(), .phase = RolloutTurns::Phase::Returned});
    const auto derive
        = [returned, own, meant = rollout->version()](const RecordPointer &current) -> Result<Document, Problem> {
        if (turnsIn(current).version > asStd(meant))
            return rolloutHasEnded(own, "not the latest one");
        return returned;
    };
    WriteRequest write = confirmedWrite(store, returned.path, caller, derive);
    write.isExemptFromLimits = true;
    return write;
}

Problem noRollout(const ResourcePath &path)
{
    // Compat(0.2.0): the console matches "has no rollout".
    return {.status = 404,
            .type = "not-found",
            .detail = path.subject().text() + " has no rollout: start one with POST.",
            .subtype = "no-rollout"};
}

bool isRolloutAsRequested(const Problem &problem)
{
    return problem.type == asRequestedType;
}

} // namespace nesoi
