// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutrecord.h"
#include "common/api/rollouts/rolloutrisks.h"
#include "net/nodes.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Who has started a rollout or made a proposal, why, and what it changes.
struct Origin {
    std::vector<std::string> lines; ///< They contain texts from nodes, so they need printable().
    std::optional<HttpResponse> failure; ///< Why the differences are missing
    bool isMasked = false; ///< --show-secrets would show more of them.
};

/// Both read the version of the application that the candidate replaces. path: that of the application.
Origin describeOrigin(Nodes &nodes, const std::string &path, const RolloutRecord &rollout, bool showsSecrets);
Origin describeOrigin(Nodes &nodes, const std::string &path, const ProposalRecord &proposal, bool showsSecrets);

/// Converts "max_unavailable" to "--max-unavailable".
std::string optionOfParameter(std::string name);

} // namespace nesoi::client
