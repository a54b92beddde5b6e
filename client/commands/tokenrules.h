// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"

#include <string>
#include <vector>

// The rules of a token that depend on what the cluster has stored. The functions return the exit code.
namespace nesoi::client
{

/// Adds a rule to the document of a token for each secret that these applications pin now, and logs their names.
int grantPinnedSecrets(CommonOptions &common, const std::vector<std::string> &applications, ConfigValue &token);

/// The arguments of `nesoi token set`.
struct TokenRuleChanges {
    std::string name;
    std::vector<std::string> rules; ///< PATH=PERMISSION
    std::vector<std::string> removedPaths;
    std::string expires; ///< Empty if the expiry stays as it is
};

/// Changes the rules or the expiry of a stored token, and keeps its secrets and its other fields.
int setTokenRules(CommonOptions &common, const TokenRuleChanges &changes);

} // namespace nesoi::client
