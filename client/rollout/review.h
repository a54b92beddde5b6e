// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutrecord.h"
#include "net/nodes.h"
#include "rollout/rolloutfollower.h"

#include <optional>
#include <string>

namespace nesoi::client
{

struct ReviewOptions {
    std::string proposal; ///< If it is not empty, no proposal with another id is approved.
    bool isConfirmed = false; ///< Does not ask.
    bool showsSecrets = false; ///< In differences
    bool printsJson = false; ///< Prints only the last state of the proposal, as the node sends it.
};

/// Shows the waiting proposal of an application, asks, and approves exactly that one. Returns the exit code.
int approveProposal(Nodes &nodes, const std::string &application, const ReviewOptions &options);

/// Rejects the waiting proposal of an application. Returns the exit code.
int rejectProposal(Nodes &nodes, const std::string &application, bool printsJson);

/// Rejects this proposal, and returns the exit code. Returns nothing if its rollout has started in the meantime.
std::optional<int> withdrawProposal(RolloutFollower &follower, const ProposalRecord &proposal);

} // namespace nesoi::client
