// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/plan.h"
#include "net/nodes.h"
#include "rollout/rollout.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi::client
{

struct ApplyOptions {
    std::string environment; ///< Its name in nesoi.toml; empty if the command line names the folders
    std::string projectFile; ///< The path of that nesoi.toml, which is not the file of an application
    std::vector<std::string> folders; ///< The base comes first.
    std::string prefix; ///< Comes before the name of each application
    std::string folderApps; ///< The names of the subfolders that are applications, with commas between them
    bool isStrict = false; ///< A warning is an error.
    bool prunesOnlyUnused = false; ///< A warning about a deletion is an error.
    bool replaces = false; ///< Stops the conflicts of the plan.
    PlanOptions plan;
    std::optional<RolloutOptions> rollout; ///< Nothing: changes are written at once.
};

/// Returns the names in a value of --folder-apps.
std::vector<std::string> parseFolderApps(const std::string &list);

/// Returns the beginning of names for a value of --prune or --prefix such as /app/shop-. Returns nothing if it is
/// invalid.
std::optional<std::string> parseNamePrefix(std::string_view text);

/// Prints a file as `apply` would store it. Returns the exit code. printed: such as shop, shop.schema or
/// /app/prod-shop, or web/sites/a.conf for one file of a folder.
int printFolderFile(const ApplyOptions &options, const std::string &printed);

/// Prints how a folder differs from the cluster. Returns 0 if it does not, 1 if it does, and more after an error.
int diffFolder(Nodes &nodes, const ApplyOptions &options, bool printsJson);

/// Checks all files of a folder, and then writes those that differ. Returns the exit code.
int applyFolder(Nodes &nodes, const ApplyOptions &options, bool printsJson);

} // namespace nesoi::client
