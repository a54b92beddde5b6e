// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/policy.h"
#include "rollout/records/proposal.h"
#include "rollout/requests/rolloutrequests.h"

// The approvals and rejections of proposals. Each is a record of its own, so that none replaces another. Its name
// begins with the id of its proposal.

namespace nesoi
{

/// Returns whether a Record::client is the author of a proposal. Two JWTs are of one person if they have the same
/// subject, whatever their tokens, or the same issuer and `sub`.
[[nodiscard]] bool isAuthorOf(const RolloutProposal &proposal, QByteArrayView client, const Person &person);

/// Refuses a JWT that does not say whose it is. With a second JWT, its holder could be both author and approver.
[[nodiscard]] std::optional<Problem> checkIdentity(const Person &person);

struct ReviewRequest {
    ResourcePath application;
    QByteArray proposal; ///< The id of the one that the client has seen.
    bool approves = true;
    bool mayWrite = true; ///< The client has write permission on the application and its rollout.
};

/// Returns the write of an approval or a rejection. The Problems are `not-found`, `proposal-ended` and `forbidden`.
[[nodiscard]] Result<WriteRequest, Problem> reviewProposal(const Store &store, const ReviewRequest &request,
                                                           const RolloutCaller &caller);

/// The reviews of a proposal that a node has.
struct ReviewTally {
    QByteArrayList approvers{}; ///< Those that count now, in alphabetical order; at most Policy::maxApprovals.
    RecordPointer rejection{};

    /// policy: the present one; may be null.
    [[nodiscard]] static ReviewTally of(const Store &store, const RolloutProposal &proposal, const Policy *policy);
};

/// Returns the warnings about its author for the reviewers of a proposal.
[[nodiscard]] ApiWarnings warnOfAuthor(const Store &store, const Record &proposal);

/// Returns the 404 Problem of an application without a proposal.
[[nodiscard]] Problem noProposal(const ResourcePath &application);

} // namespace nesoi
