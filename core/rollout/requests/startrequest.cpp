// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/requests/startrequest.h"

#include "common/api/rollouts/rolloutrisks.h"
#include "common/files/formats/format.h"
#include "instances/instances.h"
#include "rollout/records/failedpins.h"
#include "rollout/records/recordmembers.h"
#include "rollout/requests/patchedchange.h"
#include "rollout/requests/policyrules.h"
#include "rollout/requests/reviews.h"
#include "rollout/requests/rolloutplan.h"
#include "store/batch.h"
#include "store/hash128.h"
#include "store/recordfields.h"
#include "turns/serviceturns.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace nesoi
{

namespace
{

constexpr qsizetype maxRolloutBytes = qsizetype(24) << 20; // The largest application, indented once more, and hosts.

Problem applicationHasChanged(const ResourcePath &application, bool isConditional)
{
    if (isConditional)
        return preconditionFailed(application);
    return {409, "conflict", application.text() + " has changed in the meantime: start the rollout again."};
}

DeriveRollout deriveStart(const Store &store, Rollout &&planned, qint64 now)
{
    const RecordPointer last = store.findIncludingTombstone(planned.path());
    return [rollout = std::move(planned), now, last](const RecordPointer &previous) -> Result<Document, Problem> {
        if (auto problem = checkPreviousRollout(previous, rollout.base))
            return *std::move(problem);
        Rollout started = rollout;
        started.startedAt = startTimeAfter(previous ? previous : last, rollout, now);
        return started.print();
    };
}

/// Returns the proposal in a record, which may be null, if it waits to replace this base.
std::optional<RolloutProposal> waitingProposalIn(const RecordPointer &record, const RecordVersion &base)
{
    const bool isWaiting
        = record && proposalStateOf(record->body()) == ProposalState::Waiting && rolloutBaseOf(record->body()) == base;
    return isWaiting ? RolloutProposal::parse(*record) : std::nullopt;
}

/// Only its author may replace a proposal that waits, with another one or with a rollout. An urgent change replaces
/// any.
std::optional<Problem> checkAuthorOf(const std::optional<RolloutProposal> &waiting, const RolloutCaller &caller,
                                     bool isUrgent)
{
    if (!waiting || isUrgent || isAuthorOf(*waiting, caller.client, caller.person))
        return std::nullopt;
    return Problem{409, "proposal-waiting",
                   "A change of " + waiting->candidate.path.text() + " that \"" + waiting->client
                       + "\" has proposed is still waiting: approve or reject it first. " + urgentAdvice};
}

/// Returns RolloutProposal::warnings. The others may reveal something about a secret or a schema, so each approver asks
/// for them with /check.
ApiWarnings warningsForApprovers(const RolloutStart &start, const Result<Rollout, Problem> &plan)
{
    constexpr size_t maxWarnings = 20;
    ApiWarnings warnings = plan
        ? warnOfPlan(RolloutRecord::read(parseResponse(asStd(plan->print().text))))
        : ApiWarnings{warningOf("no-instances", "No instance could try the change when it was proposed.")};
    for (const ApiWarning &warning : start.warnings) {
        if (warnings.size() < maxWarnings
            && (warning.is("refused-base") || warning.is("kept-pin") || warning.is("text-reference")
                || warning.is("old-spelling")))
            warnings.push_back(warning);
    }
    return warnings;
}

/// policy: may be null.
DeriveRollout deriveProposal(const Store &store, const RolloutStart &start, const Policy *policy,
                             const RolloutCaller &caller, const Result<Rollout, Problem> &plan)
{
    const RolloutProposal proposal{.candidate = start.candidate,
                                   .base = start.base->version(),
                                   .options = start.options.given,
                                   .client = caller.client,
                                   .reason = caller.reason,
                                   .policy = policy ? policy->name : QByteArray(),
                                   .approvals = policy && !start.options.isUrgent ? policy->approvals : 0,
                                   .warnings = warningsForApprovers(start, plan)};
    // Whatever the clocks say, it comes after the last rollout, because a later one would supersede it.
    const qint64 earliest = std::max({caller.now, momentAfterRanks(store.findIncludingTombstone(proposal.path())),
                                      momentAfterRanks(store.find(proposal.path().collection()))});
    return [proposal, caller, earliest,
            isUrgent = start.options.isUrgent](const RecordPointer &previous) -> Result<Document, Problem> {
        const std::optional<RolloutProposal> waiting = waitingProposalIn(previous, proposal.base);
        if (auto problem = checkAuthorOf(waiting, caller, isUrgent))
            return *std::move(problem);
        if (waiting && waiting->candidate.text == proposal.candidate.text && waiting->options == proposal.options)
            return alreadyDone(proposal.path()); // Its approvals stay.
        RolloutProposal created = proposal;
        created.create(std::max(earliest, momentAfterRanks(previous)));
        return created.print();
    };
}

/// The instances need the budgets for a rollback without a leader.
void noteRestartBudgets(const Store &store, Rollout &rollout)
{
    ConfigValue budgets{ConfigValue::Type::Object};
    for (const ResourcePath &host : rollout.steps | std::views::join) {
        if (const auto budget = restartBudgetOf(store, host.collection()))
            budgets.set(host.collection().text().toStdString(), ConfigValue::string(budget->toText()));
    }
    if (!budgets.children.empty())
        setCompact(rollout.otherMembers, "restart_budgets", JsonMember::Type::Object,
                   toByteArray(printCompact(budgets)));
}

void noteLastInstances(const Store &store, const IsHostAlive &isAlive, Rollout &rollout)
{
    const std::vector<std::string> all = findLastInstances(store, isAlive, rollout.candidate.path);
    const std::set<std::string_view> last(all.begin(), all.end());
    std::vector<QByteArray> planned;
    for (const ResourcePath &host : rollout.steps | std::views::join) {
        if (last.contains(asStd(host.text())))
            planned.push_back(host.text());
    }
    if (!planned.empty())
        setCompact(rollout.otherMembers, "last_instances", JsonMember::Type::Array,
                   printCompactArray(planned, jsonString));
}

/// Notes the services that cannot try the candidate, because their live instances are out of service.
void noteUntestedServices(const IsHostAlive &isAlive, Rollout &rollout)
{
    std::set<QByteArray> services;
    for (const RolloutHost &skipped : rollout.skipped) {
        const auto host = ResourcePath::restore(ResourceKind::Host, toByteArray(skipped.path));
        if (skipped.cause == HostCause::Maintenance && isAlive(host))
            services.insert(host.collection().text());
    }
    for (const ResourcePath &host : rollout.steps | std::views::join)
        services.erase(host.collection().text());
    if (!services.empty())
        setCompact(rollout.otherMembers, untestedServicesMember, JsonMember::Type::Array,
                   printCompactArray(services, jsonString));
}

/// A version stays held back after the instances that have refused it have left.
bool isRefusedOrHeld(const Store &store, const IsHostAlive &isAlive, const Record &application)
{
    return std::ranges::any_of(instancesOf(store, isAlive, application.path()), [&](const Instance &instance) {
        return instance.runs()
            && (instance.versions.refuses(application) || instance.versions.turnFor(application) == TurnState::Held);
    });
}

} // namespace

std::optional<Problem> checkPreviousRollout(const RecordPointer &previous, const RecordVersion &base)
{
    if (!previous)
        return std::nullopt;
    const std::optional<RolloutState> state = rolloutStateOf(previous->body());
    const QByteArray path = previous->pathText().toByteArray();
    const bool isOfLaterRelease = !state && !topLevelMember(previous->body(), "state").isNull();
    const std::optional<Rollout> rollout = Rollout::parse(*previous);
    const bool isBaseCurrent = rollout && base <= rollout->base;
    if (isBaseCurrent && state == RolloutState::Promoted)
        return Problem{409, "rollout-running", path + " is being promoted right now: try again in a moment."};
    if (isOfLaterRelease ? topLevelMember(previous->body(), "ended_at").isNull()
                         : isBaseCurrent && !rollout->hasEnded())
        return Problem{409, "rollout-running", path + " has not ended yet: wait for it, or abort it."};
    return std::nullopt;
}

/// Returns a time that is later than the base and than all ranks of the previous rollout, whatever the clocks say.
qint64 startTimeAfter(const RecordPointer &previous, const Rollout &rollout, qint64 now)
{
    const qint64 taken = std::max(momentAfterRanks(previous), rollout.base.time.toMicroseconds());
    // Two nodes may start from the same time. Different candidates should still get different versions.
    Hash128 hash;
    hash.absorb(rollout.candidate.text);
    return std::max(now, taken + 1) + qint64(hash.low % Rollout::rankSpan);
}

Result<Rollout, Problem> draftRollout(const Store &store, const IsHostAlive &isAlive, const RolloutStart &start,
                                      const RolloutCaller &caller)
{
    const ResourcePath &application = start.candidate.path;
    const PolicyPointer policy = store.policyOf(application);
    Rollout rollout{.candidate = start.candidate,
                    .base = start.base->version(),
                    .bake = start.options.bake,
                    .timeout = start.options.timeout,
                    .maxUnavailable = start.options.maxUnavailable,
                    .tolerate = start.options.tolerate,
                    .isUrgent = policy && start.options.isUrgent,
                    .client = caller.client,
                    .reason = caller.reason};
    if (rollout.isCandidate(*start.base) && (!start.options.retries || !isRefusedOrHeld(store, isAlive, *start.base)))
        return Problem{409, "no-change", application.text() + " has this content already: there is nothing to try."};
    if (auto problem
        = policy && rollout.isUrgent ? checkEmergency(store, *policy, caller.client, caller.person) : std::nullopt)
        return *std::move(problem);
    const auto options = withWavesOfPolicy(policy.get(), start.options);
    auto plan = options ? planRollout(store, isAlive, *start.base, start.candidate, *options) : options.error();
    if (!plan)
        return plan.error();
    rollout.steps = std::move(plan->steps);
    rollout.waves = std::move(plan->waves);
    rollout.startTimeout = plan->startTimeout;
    notePinsInRollout(store, *start.base, rollout);
    noteRestartBudgets(store, rollout);
    noteLastInstances(store, isAlive, rollout);
    rollout.skipped = std::move(plan->skipped);
    noteUntestedServices(isAlive, rollout);
    rollout.oldClients = std::move(plan->oldClients);
    rollout.unproven = std::move(plan->unproven);
    if (!plan->untestedPatches.empty())
        setCompact(rollout.otherMembers, untestedPatchesMember, JsonMember::Type::Array,
                   printCompactArray(plan->untestedPatches, jsonString));
    if (start.options.metric)
        rollout.metrics.push_back(*start.options.metric);
    if (auto problem = policy ? adaptToPolicy(*policy, start.options.given, rollout) : std::nullopt)
        return *std::move(problem);
    return rollout;
}

bool mayStoreUntested(const RolloutOptions &options, const Problem &problem)
{
    return options.allowsUntested && problem.is("no-instances") && !problem.is("no-label")
        && !problem.is("untested-forbidden");
}

Result<WriteRequest, Problem> startRollout(const Store &store, const IsHostAlive &isAlive, const RolloutStart &start,
                                           const RolloutCaller &caller)
{
    const ResourcePath &application = start.candidate.path;
    if (!start.precondition.allowsWrite(entityTag(*start.base)))
        return applicationHasChanged(application, true);
    auto rollout = draftRollout(store, isAlive, start, caller);
    if (!rollout && (start.isPreview || !mayStoreUntested(start.options, rollout.error())))
        return rollout.error();
    const PolicyPointer policy = store.policyOf(application);
    const bool proposes = !start.isPreview
        && (!rollout || !rollout->metrics.empty() || (policy && policy->approvals > 0 && !rollout->isUrgent));
    const ResourcePath path = application.part(proposes ? ResourceKind::Proposal : ResourceKind::Rollout);
    const RecordVersion base = start.base->version();
    const auto waiting
        = proposes ? std::nullopt : waitingProposalIn(store.find(path.part(ResourceKind::Proposal)), base);
    const qint64 earliest = std::max(caller.now, waiting ? waiting->createdAt : 0); // So the rollout supersedes it.
    if (auto problem = proposes ? checkPreviousRollout(store.find(path.collection()), base)
                                : checkAuthorOf(waiting, caller, start.options.isUrgent))
        return *std::move(problem);

    const auto guard = [base, isConditional = start.precondition.ifMatch.has_value()](
                           const Document &document, const Batch &batch) -> std::optional<Problem> {
        const RecordPointer current = batch.current(document.path.subject());
        const RecordPointer previous = batch.current(document.path); // The derivation does not see a new tombstone.
        if (!current || current->version() != base || (previous && previous->time.ticks >= document.ticks))
            return applicationHasChanged(document.path.subject(), isConditional);
        return std::nullopt;
    };
    WriteRequest request = confirmedWrite(store, path, caller,
                                          proposes ? deriveProposal(store, start, policy.get(), caller, rollout)
                                                   : deriveStart(store, *std::move(rollout), earliest));
    request.addGuard(guard);
    request.warnings = start.warnings;
    if (proposes)
        request.fields = withPerson(request.fields, caller.person);
    if (request.document.text.size() > maxRolloutBytes)
        return Problem{413, "body-too-large",
                       "With its indented values and its hosts, a rollout may have at most 24 MiB: split the file."};
    return request;
}

} // namespace nesoi
