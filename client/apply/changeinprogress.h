// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutrecord.h"
#include "common/values/value.h"
#include "net/nodes.h"
#include "result.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// A rollout or a proposal that is about to replace the stored version of an application.
struct ChangeInProgress {
    std::string application; ///< Its name
    std::optional<ProposalRecord> proposal{};
    std::string rolloutVersion{}; ///< Empty for a proposal
    std::string title{}; ///< Such as "rollout of /app/shop by ci (larger pool)"
    ConfigValue candidate{};
    std::vector<std::string> differences{}; ///< From the stored version to the candidate

    [[nodiscard]] std::string path() const
    {
        return "/app/" + application + (proposal ? "/rollout/proposal" : "/rollout");
    }
};

/// Returns the change of this version of an application, if there is one that the token may read, or else the response
/// that has failed.
Result<std::optional<ChangeInProgress>, HttpResponse>
findChangeInProgress(EventLoop &loop, Nodes &nodes, const std::string &application, const std::string &etag);

/// Withdraws or aborts exactly these changes. Except in an emergency, it waits until the instances have returned.
/// Returns the exit code.
int stopChanges(Nodes &nodes, const std::vector<ChangeInProgress> &changes, bool printsJson);

} // namespace nesoi::client
