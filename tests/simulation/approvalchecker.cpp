// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "approvalchecker.h"

#include <algorithm>

namespace nesoi::simulation
{

ApprovalChecker::ApprovalChecker(Cluster &cluster, RolloutChecker &rollouts, int needed, bool isHealthy)
    : m_cluster(cluster)
    , m_rollouts(rollouts)
    , m_needed(needed)
    , m_isHealthy(isHealthy)
{
}

void ApprovalChecker::creates(int config)
{
    m_requests[config].isCreation = true;
}

void ApprovalChecker::writesInEmergency(const Client &client, int config)
{
    m_requests[config].isEmergency |= client.mayActInEmergency;
}

void ApprovalChecker::proposes(const Client &client, int config, bool allowsUntested)
{
    m_requests[config].author = client.person;
    m_requests[config].allowsUntested |= allowsUntested;
}

void ApprovalChecker::approves(const Client &client, int config, const RecordVersion &base)
{
    Requests &requests = m_requests[config];
    requests.approvals[base].clients.insert(client.name);
    if (client.mayApprove && client.person != requests.author)
        requests.approvals[base].persons.insert(client.person);
}

bool ApprovalChecker::isApproved(int config, const std::function<bool(const RecordVersion &)> &isMeant)
{
    return std::ranges::any_of(m_requests[config].approvals, [&](const auto &entry) {
        return std::ssize(entry.second.persons) >= m_needed && isMeant(entry.first);
    });
}

void ApprovalChecker::runs(const ResourcePath &host, int candidate, const RecordVersion &base)
{
    // An instance knows its base only by `updated_at`.
    const auto isBase
        = [&base](const RecordVersion &meant) { return meant.time.toMicroseconds() == base.time.toMicroseconds(); };
    if (!isApproved(candidate, isBase))
        violated(candidate, "reaches " + host.text() + " without its approvals");
}

void ApprovalChecker::written(const std::vector<RecordPointer> &records)
{
    for (const RecordPointer &record : records) {
        if (record->pathKind() != ResourceKind::Application)
            continue;
        const int config = RolloutChecker::numberIn(record->body());
        if (!m_requests[config].allowsUntested)
            violated(config, "is stored untested, which its author has not allowed");
    }
}

void ApprovalChecker::committed(const SimulatedNode &node, const Commit &commit)
{
    for (const Change &change : commit.changes) {
        const Record &record = *change.after;
        if (!change.isVisible() || record.isTombstone())
            continue;
        if (record.pathKind() == ResourceKind::Application) {
            checkApplication(node, change);
        } else if (record.pathKind() == ResourceKind::Rollout) {
            const Rollout &rollout = m_rollouts.rolloutIn(record);
            checkNames(RolloutChecker::numberIn(rollout.candidate.text), rollout.base, rollout.approvedBy);
        } else if (record.pathKind() == ResourceKind::Proposal) {
            const RolloutProposal proposal = RolloutProposal::parse(record).value();
            checkNames(RolloutChecker::numberIn(proposal.candidate.text), proposal.base, proposal.approvedBy);
        }
    }
}

void ApprovalChecker::checkApplication(const SimulatedNode &node, const Change &change)
{
    const int config = RolloutChecker::numberIn(change.after->body());
    const Requests &requests = m_requests[config];
    // Without a leader, a node cannot know that the application exists.
    const bool isNew = !m_isHealthy || !change.before || change.before->isTombstone();
    if (!requests.isEmergency && !(requests.isCreation && isNew)
        && !isApproved(config, [](const RecordVersion &) { return true; }))
        violated(config, "becomes the application of " + node.name() + " without its approvals");
}

void ApprovalChecker::checkNames(int config, const RecordVersion &base, const QByteArrayList &approvers)
{
    for (const QByteArray &client : approvers) {
        if (!m_requests[config].approvals[base].clients.contains(client))
            violated(config, "has an approval that " + client + " has given to another candidate or base");
    }
}

void ApprovalChecker::violated(int config, const QByteArray &what)
{
    m_cluster.writeChecker().violated("the candidate " + QByteArray::number(config) + ' ' + what);
}

} // namespace nesoi::simulation
