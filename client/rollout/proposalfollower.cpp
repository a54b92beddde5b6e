// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/proposalfollower.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "net/refusal.h"

#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr std::chrono::milliseconds proposalRequestInterval = 200ms; ///< Also if a node does not wait
/// For the leader to react to an approval or a rejection. If it finds no instance, it looks again for 5 s.
constexpr std::chrono::seconds maxReactionTime = 10s;
constexpr std::chrono::seconds maxArrivalTime = 30s; ///< For a rollout to reach a node that knows of its start

} // namespace

ProposalFollower::ProposalFollower(RolloutFollower &follower, ProposalRecord proposal)
    : m_follower(follower)
    , m_proposal(std::move(proposal))
{
}

int ProposalFollower::show()
{
    printApprovals();
    return finish();
}

int ProposalFollower::follow()
{
    printApprovals();
    if (m_proposal.isWaiting() && m_proposal.missingApprovals() > 0)
        print(describeProposal(m_proposal, m_follower.application()));
    if (const std::optional<int> code = awaitEnd())
        return *code;
    // Whatever the proposal says, a leader may have started its rollout at the same time.
    const std::optional<RolloutRecord> rollout = findRollout();
    m_progress.clear();
    if (rollout) {
        m_proposal.approvedBy = rollout->approvedBy;
        printApprovals();
        m_follower.warn(*rollout);
        return m_follower.follow(*rollout);
    }
    if (m_proposal.state == ProposalState::Started) {
        log("The leader has started the rollout, but it has not arrived. It may be lost with its node. Repeat the "
            "command: it follows the rollout if there is one.");
        return m_follower.exitCodeOr(NoNode);
    }
    if (!m_isReplaced)
        return finish();
    return logError("A later proposal has replaced this one. To see it: nesoi rollout " + m_follower.application());
}

void ProposalFollower::awaitLeader(const std::function<bool(const ProposalRecord &)> &hasReacted)
{
    const Clock::time_point end = Clock::now() + maxReactionTime;
    while (isWaiting() && !hasReacted(m_proposal) && Clock::now() < end && !m_follower.isInterrupted())
        poll(1s);
}

std::optional<RolloutRecord> ProposalFollower::findRollout()
{
    const auto isOwn = [this](const RolloutRecord &rollout) { return rollout.proposal == m_proposal.id; };
    for (const Clock::time_point end = Clock::now() + maxArrivalTime;;) {
        std::optional<RolloutRecord> rollout = RolloutRecord::parse(m_follower.fetch().body);
        if (rollout && !isOwn(*rollout))
            rollout = rollout->version > m_proposal.createdAt ? m_follower.findInHistory(isOwn) : std::nullopt;
        const bool isExpected = m_proposal.state == ProposalState::Started;
        if (rollout || !isExpected || Clock::now() > end || m_follower.isInterrupted())
            return rollout;
        m_progress.show("waiting for the rollout to arrive");
        m_follower.waitUntil(Clock::now() + proposalRequestInterval);
    }
}

bool ProposalFollower::isWaiting() const
{
    return m_proposal.isWaiting() && !m_isReplaced;
}

/// Waits for another state than that of the last response. Ignores the earlier states that a lagging node sends.
HttpResponse ProposalFollower::poll(std::chrono::seconds wait)
{
    m_follower.waitUntil(m_sentAt + proposalRequestInterval);
    m_sentAt = Clock::now();
    HttpResponse response = m_follower.poll("/rollout/proposal", m_etag, wait);
    std::optional<ProposalRecord> latest = ProposalRecord::parse(response.body);
    if (response.status != 304)
        m_isKnown = latest && latest->id == m_proposal.id;
    if (latest && latest->updatedAt >= m_proposal.updatedAt) {
        m_isReplaced = !m_isKnown;
        if (m_isKnown)
            m_proposal = *std::move(latest);
    }
    return response;
}

/// Returns an exit code if the end is not known.
std::optional<int> ProposalFollower::awaitEnd()
{
    for (Clock::time_point lastContact = Clock::now(); isWaiting();) {
        const std::size_t missing = m_proposal.missingApprovals();
        m_progress.show(missing > 0 ? "waiting for approvals: " + std::to_string(m_proposal.approvedBy.size()) + " of "
                                + std::to_string(m_proposal.approvals)
                                    : "waiting for the leader, which first tries the query of each metric");
        const HttpResponse response = poll(rolloutPoll);
        printApprovals();
        if (m_isKnown)
            lastContact = Clock::now();
        const bool givesUp
            = m_follower.isInterrupted() || isRefusedAccess(response) || Clock::now() > lastContact + commandTimeout;
        if (!givesUp || !isWaiting())
            continue;
        m_progress.clear();
        if (!m_follower.isInterrupted())
            log(response.status / 100 == 2 || response.status == 304 ? "The node does not know this proposal."
                                                                     : problemOf(response));
        log("The proposal stays in the cluster. To follow it: nesoi rollout " + m_follower.application()
            + ". To withdraw it, add --abort.");
        return m_follower.exitCodeOr(isRefusedAccess(response) ? Failure : NoNode);
    }
    return std::nullopt;
}

void ProposalFollower::printApprovals()
{
    for (const std::string &approver : m_proposal.approvedBy) {
        if (m_printedApprovers.insert(approver).second)
            print("Approved by " + approver + '.');
    }
}

void ProposalFollower::print(const std::string &line)
{
    m_progress.clear();
    m_follower.printLine(line);
}

int ProposalFollower::finish()
{
    using enum ProposalState;
    print(describeProposal(m_proposal, m_follower.application()));
    if (m_follower.printsJson())
        printBody(m_proposal.text);
    return m_proposal.state == Waiting || m_proposal.state == Started || m_proposal.state == Stored ? Success : Failure;
}

} // namespace nesoi::client
