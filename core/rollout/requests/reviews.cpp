// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/requests/reviews.h"

#include "resource/token.h"
#include "rollout/records/recordmembers.h"
#include "store/recordfields.h"
#include "store/revocation.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns "/SUBJECT" for a JWT, and otherwise the name of the token.
QByteArrayView identityOf(QByteArrayView client)
{
    return client.contains('/') ? client.sliced(client.indexOf('/')) : client;
}

/// An identity has one record for each verdict. So it counts once, and cannot take a rejection back.
QByteArray reviewNameOf(const QByteArray &proposal, bool approves, QByteArrayView client)
{
    return proposal + (approves ? "-yes-" : "-no-") + hashOf(identityOf(client)).toHex().first(32);
}

Problem refuseReviewer(const char *subtype, const QByteArray &detail)
{
    return {.status = 403, .type = "forbidden", .detail = detail, .subtype = subtype};
}

/// Checks all but the client's permissions. policy: may be null.
std::optional<Problem> checkApprover(const RolloutProposal &proposal, const Policy *policy, const QByteArray &client,
                                     const Person &person)
{
    if (isAuthorOf(proposal, client, person))
        return refuseReviewer("own-proposal",
                              '"' + client + "\" has proposed this change, so another person must approve it.");
    if (client == anonymousToken)
        return refuseReviewer("no-approver", "An approval needs an identity: send a token.");
    if (policy && !policy->approvers.isEmpty() && !namesClient(policy->approvers, client, person))
        return refuseReviewer("no-approver",
                              "The policy \"" + policy->name + "\" does not name \"" + client
                                  + "\" as an approver: ask " + policy->approvers.join(" or ") + '.'
                                  + explainUnprovenName(policy->approvers, client));
    return checkIdentity(person);
}

std::optional<Problem> checkStillWaiting(const Store &store, const RolloutProposal &proposal, const QByteArray &meant)
{
    const auto ended = [&proposal](const QByteArray &why) {
        return Problem{409, "proposal-ended",
                       "It is too late, because " + why + ": see " + proposal.path().text() + '.'};
    };
    if (proposal.id != meant)
        return ended("the latest proposal is another one");
    if (proposal.state != ProposalState::Waiting)
        return ended("the proposal has the state " + proposalStateName(proposal.state).toByteArray());
    const RecordPointer application = store.findIncludingTombstone(proposal.candidate.path);
    if (application && application->version() > proposal.base)
        return ended("the application has changed since it was proposed");
    return std::nullopt;
}

} // namespace

bool isAuthorOf(const RolloutProposal &proposal, QByteArrayView client, const Person &person)
{
    return identityOf(client) == identityOf(proposal.client)
        || (!person.id.isEmpty() && person.id == proposal.person.id);
}

std::optional<Problem> checkIdentity(const Person &person)
{
    if (!person.id.isEmpty() || !person.hasUnprovenName)
        return std::nullopt;
    return Problem{403, "forbidden",
                   "Authors and approvers need an identity, but this JWT does not prove whose it is: have its issuer "
                   "add the claim `sub`."};
}

Result<WriteRequest, Problem> reviewProposal(const Store &store, const ReviewRequest &request,
                                             const RolloutCaller &caller)
{
    const RecordPointer record = store.find(request.application.part(ResourceKind::Proposal));
    const std::optional<RolloutProposal> proposal = record ? RolloutProposal::parse(*record) : std::nullopt;
    if (!proposal)
        return noProposal(request.application);
    const PolicyPointer policy = store.policyOf(request.application);
    const QByteArrayList approvers = policy ? policy->approvers : QByteArrayList();
    if (!request.mayWrite && !namesClient(approvers, caller.client, caller.person))
        return refuseReviewer("no-approver",
                              '"' + caller.client + "\" has no write permission on " + request.application.text()
                                  + ", and no policy names it as an approver: ask an administrator for one of these."
                                  + explainUnprovenName(approvers, caller.client));
    const ResourcePath path = *request.application.part(ResourceKind::Reviews)
                                   .member(reviewNameOf(proposal->id, request.approves, caller.client));
    const bool isRepeated = proposal->id == request.proposal && store.holds(path);
    if (auto problem = isRepeated ? std::nullopt : checkStillWaiting(store, *proposal, request.proposal))
        return *std::move(problem);
    if (auto problem
        = request.approves ? checkApprover(*proposal, policy.get(), caller.client, caller.person) : std::nullopt)
        return *std::move(problem);
    CanonicalObject object;
    setString(object, "client", caller.client);
    setString(object, "proposal", proposal->id);
    setString(object, "verdict", request.approves ? "approved" : "rejected");
    return WriteRequest{.document = printDocument(path, std::move(object)),
                        .client = caller.client,
                        .fields = withPerson(fieldsWithReason(caller.reason), caller.person)};
}

ReviewTally ReviewTally::of(const Store &store, const RolloutProposal &proposal, const Policy *policy)
{
    ReviewTally tally;
    QByteArrayList countedIds; // A person has one review for each of their subjects.
    for (const RecordPointer &review :
         store.members(proposal.path().part(ResourceKind::Reviews), {.prefix = proposal.id}).records) {
        const QByteArray client = review->client().toByteArray();
        const Person person = personIn(review->fields());
        if (review->name() == reviewNameOf(proposal.id, false, client)) {
            tally.rejection = review;
        } else if (review->name() == reviewNameOf(proposal.id, true, client)
                   && !checkApprover(proposal, policy, client, person)
                   && (person.id.isEmpty() || !countedIds.contains(person.id))
                   && !isRevokedSince(store, client, review->time)) {
            const Account account = store.accountOf(client);
            if ((account.token || !account.isOfToken) && tally.approvers.size() < Policy::maxApprovals) {
                tally.approvers.append(client);
                countedIds.append(person.id);
            }
        }
    }
    std::ranges::sort(tally.approvers);
    return tally;
}

ApiWarnings warnOfAuthor(const Store &store, const Record &proposal)
{
    if (proposalStateOf(proposal.body()) != ProposalState::Waiting)
        return {};
    const QByteArrayView author = plainStringIn(proposal.body(), "client");
    const Account account = store.accountOf(author);
    if ((account.token || !account.isOfToken) && !isRevokedSince(store, author, proposal.time))
        return {};
    return {warningOf("author-revoked",
                      "The author's token " + tokenNameOf(author).toByteArray()
                          + " has been revoked. If it has leaked, reject this proposal.")};
}

Problem noProposal(const ResourcePath &application)
{
    return {.status = 404,
            .type = "not-found",
            .detail = "No change of " + application.text() + " has been proposed.",
            .subtype = "no-proposal"};
}

} // namespace nesoi
