// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/proposalwatch.h"

#include "rollout/leader/stepwatch.h"
#include "rollout/records/recordmembers.h"
#include "rollout/requests/policyrules.h"
#include "rollout/requests/reviews.h"
#include "rollout/requests/startrequest.h"
#include "store/recordfields.h"
#include "turns/latecomers.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

/// Nothing announces a change of the application, the policy or a token. And a move is lost if the disk fails.
constexpr qint64 proposalReadingPause = 1'000'000;

RolloutProposal endedAs(RolloutProposal proposal, ProposalState state, const QByteArray &detail = {})
{
    proposal.state = state;
    proposal.detail = detail;
    return proposal;
}

MetricHosts hostsForTrial(const Rollout &plan)
{
    MetricHosts hosts{.candidates = plan.steps.front()};
    for (size_t step = 1; step < plan.steps.size(); ++step)
        hosts.others.insert(hosts.others.end(), plan.steps[step].begin(), plan.steps[step].end());
    return hosts;
}

} // namespace

ProposalWatch::ProposalWatch(const Store &store, IsHostAlive isAlive, AskMetric askMetric, CheckCandidate check,
                             ResourcePath application)
    : m_store(store)
    , m_isAlive(std::move(isAlive))
    , m_askMetric(std::move(askMetric))
    , m_check(std::move(check))
    , m_application(std::move(application))
{
}

void ProposalWatch::restart()
{
    m_trial.reset();
    m_foundAt.reset();
    m_behindSince.reset();
    m_unplannedSince.reset();
}

ProposalWatch::Step ProposalWatch::advance(const Moment &moment)
{
    if (moment.now < m_dueAt)
        return {};
    const ResourcePath path = m_application.part(ResourceKind::Proposal);
    const RecordPointer record = m_store.find(path);
    const RecordPointer application = m_store.findIncludingTombstone(m_application);
    const RecordPointer rollout = m_store.findIncludingTombstone(path.collection());
    // A proposal for an application that was created again may arrive before that.
    const bool isOrphan
        = record && application && application->isTombstone() && rolloutBaseOf(record->body()) < application->version();
    if (!record || (!isOrphan && proposalStateOf(record->body()) != ProposalState::Waiting))
        return {.isOver = true};
    if (!haveSameVersion(std::exchange(m_record, record), record)) {
        m_proposal = RolloutProposal::parse(*record);
        m_plan.reset();
        restart();
    }
    if (!isOrphan && !m_proposal)
        return {.isOver = true};

    const ResourcePath schemaPath = m_application.part(ResourceKind::Schema);
    const RecordPointer schema = m_store.findIncludingTombstone(schemaPath);
    std::optional<Finding> finding = isOrphan ? Finding() : examine(*m_proposal, application, rollout, moment);
    if (!finding) {
        m_foundAt.reset();
        m_dueAt = m_trial ? 0 : moment.now + proposalReadingPause;
        return {};
    }
    const std::optional<ProposalState> state = finding->next ? std::optional(finding->next->state) : std::nullopt;
    if (std::exchange(m_foundState, state) != state || !m_foundAt)
        m_foundAt = moment.now;
    if (moment.heardMajorityAt < *m_foundAt)
        return {.needsHorizon = true};
    m_foundAt.reset();
    m_dueAt = moment.now + proposalReadingPause;
    return {.move = LeaderWrites{
                {{path, record}, {m_application, application}, {path.collection(), rollout}, {schemaPath, schema}},
                writesOf(*std::move(finding), moment)}};
}

/// next: a copy of the waiting proposal. application, rollout: may be null or tombstones.
std::optional<ProposalWatch::Finding> ProposalWatch::examine(RolloutProposal next, const RecordPointer &application,
                                                             const RecordPointer &rollout, const Moment &moment)
{
    const RecordPointer previous = rollout && !rollout->isTombstone() ? rollout : RecordPointer();
    if (previous
        && topLevelMember(previous->body(), "proposal") == jsonString(next.id)) { // Only this half has arrived.
        next.rollout = plainStringIn(previous->body(), "version").toByteArray();
        return Finding{endedAs(std::move(next), ProposalState::Started)};
    }
    if (previous && previous->time.toMicroseconds() >= next.createdAt) // It must not start by surprise after that one.
        return Finding{endedAs(std::move(next), ProposalState::Superseded)};
    const auto policyPath = ResourcePath::policies().member(next.policy);
    const bool lacksPolicy = policyPath && !m_store.findIncludingTombstone(*policyPath);
    // This node may be behind the one that has accepted the proposal. Or the record was lost with that node.
    if (lacksPolicy || !application || application->version() < next.base) {
        m_behindSince = m_behindSince.value_or(moment.now);
        if (moment.now < *m_behindSince + Rollout::defaultTimeout)
            return std::nullopt;
    }
    if (!application || application->version() != next.base) {
        const bool isStored = application && recordFieldIn(application->fields(), RecordTag::Proposal) == next.id;
        return Finding{endedAs(std::move(next), isStored ? ProposalState::Stored : ProposalState::Superseded)};
    }
    if (lacksPolicy) {
        const QByteArray detail
            = "The leader does not have the policy \"" + next.policy + "\": propose the change again.";
        return Finding{endedAs(std::move(next), ProposalState::Failed, detail)};
    }

    const PolicyPointer policy = m_store.policyOf(m_application);
    if (std::exchange(m_policy, policy) != policy)
        m_plan.reset();
    const ReviewTally tally = ReviewTally::of(m_store, next, policy.get());
    if (tally.rejection) {
        next.rejectedBy = tally.rejection->client().toByteArray();
        return Finding{endedAs(std::move(next), ProposalState::Rejected, reasonOf(*tally.rejection))};
    }
    const int needed = std::max(next.approvals, policy && next.options.urgent != "true" ? policy->approvals : 0);
    if (needed != next.approvals || tally.approvers != next.approvedBy) {
        next.approvals = needed;
        next.approvedBy = tally.approvers;
        return Finding{std::move(next)};
    }
    if (tally.approvers.size() < needed || !moment.hasCaughtUp || checkPreviousRollout(previous, next.base)) {
        m_plan.reset();
        m_trial.reset();
        return std::nullopt;
    }
    std::optional<Finding> end = m_plan ? std::nullopt : prepareStart(next, application, moment);
    return m_plan ? start(std::move(next), rollout, moment) : std::move(end);
}

/// Sets m_plan, or returns the end of a proposal that cannot become a rollout. It does neither while instances may
/// return.
std::optional<ProposalWatch::Finding>
ProposalWatch::prepareStart(RolloutProposal next, const RecordPointer &application, const Moment &moment)
{
    m_trial.reset();
    const auto isNew = [&](const ResourcePath &host) {
        const RecordPointer record = m_store.find(host);
        return record && record->changedAt.toMicroseconds() >= next.createdAt && m_isAlive(host);
    };
    if (const auto problem = m_check ? m_check(next.candidate, isNew) : std::nullopt)
        return Finding{endedAs(std::move(next), ProposalState::Failed, problem->detail)};
    const auto options = RolloutOptions::parse(next.options);
    auto plan = options ? draftRollout(m_store, m_isAlive, {application, next.candidate, *options},
                                       {next.client, next.reason, moment.clusterNow, next.person})
                        : options.error();
    if (plan) {
        m_plan = *std::move(plan);
        m_plan->proposal = next.id;
        m_plan->approvedBy = next.approvedBy;
        m_unplannedSince.reset();
        return std::nullopt;
    }
    // The instances may only be restarting, or have expired because the last leader has failed.
    m_unplannedSince = m_unplannedSince.value_or(moment.now);
    if (plan.error().is("no-instances") && moment.now < *m_unplannedSince + StepWatch::expiryGrace)
        return std::nullopt;
    if (!options || !mayStoreUntested(*options, plan.error()))
        return Finding{endedAs(std::move(next), ProposalState::Failed, plan.error().detail)};
    WriteRequest write{.document = next.candidate,
                       .client = next.client,
                       .fields = withApprovers(fieldsWithReason(next.reason), next.approvedBy),
                       .isExemptFromLimits = true};
    if (m_policy)
        write.fields = withUntested(options->isUrgent ? withUrgent(write.fields) : write.fields);
    // Its instances may only be cut off. Their number is not known, so the limit of a policy comes first.
    if (const auto chosen = withWavesOfPolicy(m_policy.get(), *options))
        write.fields = withLatecomerRules(
            write.fields,
            {.candidate = next.candidate,
             .bake = chosen->bake,
             .timeout = chosen->timeout,
             .maxUnavailable = m_policy && m_policy->maxUnavailable ? m_policy->maxUnavailable : chosen->maxUnavailable,
             .waves = chosen->waves});
    write.fields = withRecordField(write.fields, RecordTag::Proposal, next.id);
    return Finding{endedAs(std::move(next), ProposalState::Stored), {std::move(write)}};
}

/// Starts m_plan once its metrics have given a value. previous: the last rollout or its tombstone; may be null.
std::optional<ProposalWatch::Finding> ProposalWatch::start(RolloutProposal next, const RecordPointer &previous,
                                                           const Moment &moment)
{
    Rollout &plan = *m_plan;
    if (!m_trial) {
        m_trial.emplace(plan, MetricWatch::trialStep, m_askMetric);
        m_trialSince = moment.now;
    }
    const MetricWatch::Verdict verdict = m_trial->update(
        m_trialSince, [&plan] { return hostsForTrial(plan); }, moment.now, moment.clusterNow);
    if (verdict.failure) {
        QByteArray detail = toByteArray(verdict.failure->detail);
        if (m_policy && m_policy->metric)
            detail.append(' ').append(urgentAdvice);
        return Finding{endedAs(std::move(next), ProposalState::Failed, detail)};
    }
    if (!verdict.hasPassed)
        return std::nullopt;
    plan.startedAt = startTimeAfter(previous, plan, moment.clusterNow);
    next.rollout = plan.version();
    Finding finding{endedAs(std::move(next), ProposalState::Started), {{.document = plan.print(), .client = "nesoi"}}};
    if (auto readings = MetricWatch(*m_trial).takeReadings(m_store, plan)) // The finding may be needed again.
        finding.writes.push_back(*std::move(readings));
    return finding;
}

std::vector<WriteRequest> ProposalWatch::writesOf(Finding &&finding, const Moment &moment) const
{
    std::vector<WriteRequest> writes = std::move(finding.writes);
    writes.push_back(finding.next ? WriteRequest{.document = finding.next->print(),
                                                 .client = "nesoi",
                                                 .fields = withPerson({}, finding.next->person)}
                                  : deletionOf(m_record, moment.clusterNow));
    // The reviews of this proposal stay. Their tombstones might reach the next leader before its end does.
    for (const RecordPointer &review : m_store.members(m_application.part(ResourceKind::Reviews), {}).records) {
        if (!finding.next || review->name() < QByteArrayView(finding.next->id))
            writes.push_back(deletionAt(review->path()));
    }
    return writes;
}

} // namespace nesoi
