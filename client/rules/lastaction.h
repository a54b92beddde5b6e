// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/instanceaction.h"
#include "common/values/value.h"
#include "rules/controller.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

/// Why the program was restarted or reloaded. The health reports say so until it is healthy again.
struct LastAction {
    InstanceAction cause = InstanceAction::Change;
    std::string application{}; ///< Its path; may be empty.
    bool isRestart = false;

    /// Returns whether the earlier action must stay, so that the nodes keep knowing that a version is not to blame.
    [[nodiscard]] bool wouldHide(const std::optional<LastAction> &earlier) const;
    [[nodiscard]] ConfigValue toJson() const; ///< For the attribute `nesoi_action`

    bool operator==(const LastAction &) const = default;
};

using LedgersByPath = std::vector<std::pair<std::string, const Ledger *>>;

/// Returns why the program needs a restart or a reload. Call it before the program gets the wanted versions.
[[nodiscard]] std::optional<LastAction> nextAction(const Controller &controller, const LedgersByPath &ledgers,
                                                   bool hasTemplates, bool isRestart);

} // namespace nesoi::client
