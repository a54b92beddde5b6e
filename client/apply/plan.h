// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/changeinprogress.h"
#include "apply/folder.h"
#include "apply/patchnotes.h"
#include "base/exitcode.h"
#include "common/values/secretreferences.h"
#include "net/nodes.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace nesoi::client
{

/// A write that makes a resource agree with a folder.
struct PlannedChange {
    enum class Action : std::uint8_t { Create, Replace, Delete };

    Action action = Action::Create;
    std::string path; ///< Of an application or a schema
    std::string etag{}; ///< Of the version that was compared; empty if there was none
    std::string file{}; ///< Its path; empty for a deletion
    std::string body{};
    std::optional<ConfigFormat> format{}; ///< Only a configuration has one.
    ConfigValue document{}; ///< The application afterwards; only for a configuration
    SecretPins pins{}; ///< As in a Candidate
    SecretPins storedPins{};
    ConfigValue base{};
    std::vector<std::string> differences{};
    ApiWarnings knownWarnings{}; ///< Those of a node that the plan has logged already, in its own words
    bool leavesJson = false; ///< Compat(0.1.0): The configuration was JSON, which is all that its hosts deliver.
    bool isPending = false; ///< Its rollout or proposal continues without this command.

    /// Only for a schema that needs bridgeSchemas(). The bridge is written before the preceding change, which is that
    /// of the configuration. The old schema returns if that change fails.
    std::string bridge{};
    std::string oldSchema{};
};

struct Plan {
    std::vector<PlannedChange> changes; ///< In an order in which a node accepts them
    std::vector<ChangeInProgress> conflicts; ///< They would store something else than the folder has.
    bool needsReplace = false; ///< A node refuses one of the changes until the conflicts are stopped.
    std::vector<PatchLabels> patches; ///< Of each application that has a file
    std::size_t unchangedFiles = 0;
    std::size_t sparedApplications = 0; ///< Those that exist and have the prefix of --prune, but stay
    std::vector<std::string>
        unreadable; ///< Paths of the applications that are missing, since the token cannot read them
    bool hasWarnings = false;
    ExitCode exitCode = Success; ///< Otherwise the errors were logged, and the changes are incomplete.
};

struct PlanOptions {
    std::optional<std::string> prunedPrefix; ///< Applications whose names begin so are deleted if they have no file.
    bool showsSecrets = false;
    std::set<std::string> retried; ///< The paths of the applications that count as changed in any case
    bool replacesCandidates = false; ///< A change in progress is a conflict also if the plan changes its application.

    [[nodiscard]] bool prunes(const std::string &name) const { return prunedPrefix && name.starts_with(*prunedPrefix); }
};

/// Compares a folder with the cluster, and lets a node check each change. Writes nothing. Logs all errors and warnings.
Plan makePlan(Nodes &nodes, const Folder &folder, const PlanOptions &options);

/// Compat(0.1.0): Like sendAndWait(), but goes on to the next node if one is too old to know the path.
HttpResponse sendToNewNode(EventLoop &loop, Nodes &nodes, const HttpRequest &request);

} // namespace nesoi::client
