// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/apply.h"
#include "commands/common/command.h"
#include "rollout/rollout.h"

#include <string>
#include <vector>

// nesoi.toml, which describes the environments of a repository. A pull request can change it, so it is not trusted.

namespace nesoi::client
{

/// Returns the option for the key `folder-apps`.
Option folderAppsOption(ApplyOptions &apply);

/// Gives the options that the command line has left out their values from the environment that it names. Returns the
/// errors.
[[nodiscard]] std::vector<Finding> readEnvironment(CommonOptions &common, ApplyOptions &apply, RolloutOptions &rollout);
/// Does the same, unless it names none. Logs the errors, and returns whether there is none.
[[nodiscard]] bool loadEnvironment(CommonOptions &common, ApplyOptions &apply, RolloutOptions &rollout);

/// Returns the errors in nesoi.toml, or why it cannot be read. It does not look for the folders.
[[nodiscard]] std::vector<Finding> findProjectErrors();

/// Returns the valid names in nesoi.toml, if there is such a file. Logs nothing.
std::vector<std::string> environmentNames();

} // namespace nesoi::client
