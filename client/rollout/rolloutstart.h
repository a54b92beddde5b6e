// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "common/values/secretreferences.h"
#include "common/values/value.h"
#include "net/nodes.h"
#include "rollout/rollout.h"

#include <optional>
#include <string>

namespace nesoi::client
{

/// For a change that removes a file from a folder.
inline constexpr const char *originalsNote
    = "Note: on a host where a removed file was there before Nesoi, its original comes back. An edited file stays.";

/// Returns the paths that a stored folder has, but these entries do not. A single file has none.
[[nodiscard]] std::vector<std::string> filesThatLeave(const ConfigValue &current, const ConfigValue &entries);

/// A new configuration file for an application, or new patches, or both.
struct Candidate {
    std::string application;
    std::string bytes;
    ConfigFormat format = ConfigFormat::Json;
    std::string etag; ///< Of the version of the application that it replaces
    SecretPins pins{}; ///< Those that it changes, as from changedPins()
    SecretPins storedPins{}; ///< pinsOfReferences() of the version that it replaces. rollOutChange() sets them.
    std::optional<ConfigValue> patches{}; ///< All that it has, as from patchesOf(). Nothing: those of the base.
    ConfigValue base{}; ///< The document that it replaces. rollOutChange() sets it.
    std::string restored{}; ///< For an undo: the timestamp of the version that it brings back
    ApiWarnings knownWarnings{}; ///< Those that the caller has logged already

    [[nodiscard]] bool changesPatches() const;
    /// Returns the request that writes it, or that starts its rollout. It has no condition.
    [[nodiscard]] HttpRequest request(bool startsRollout) const;
};

/// Returns whether the document of an application has the file, the patches and the pins of a candidate.
bool hasCandidate(const ConfigValue &application, const Candidate &candidate);

struct RolloutResult {
    int exitCode = 0; ///< 0 if the change is stored or pending, or if nothing differs
    bool hasConflict = false; ///< It has not started, because the application has another version by now.
    bool isPending = false; ///< With --no-wait: the rollout or the proposal continues.
};

/// Starts or proposes a rollout, or joins the one that has this candidate already. Prints its steps and its end. In an
/// emergency, it writes the candidate instead.
RolloutResult startRollout(Nodes &nodes, const Candidate &candidate, const RolloutOptions &options);

/// Lets a node check the start of a rollout, and starts nothing. Logs what would prevent it, and returns the exit code.
/// replaces: a change that is in progress will be stopped first.
int checkRolloutStart(Nodes &nodes, const Candidate &candidate, const RolloutOptions &options, bool replaces = false);

/// Checks a candidate, shows how it differs from the document of its application, and rolls it out.
/// name: what a message calls the candidate.
RolloutResult rollOutChange(Nodes &nodes, const ConfigValue &current, Candidate candidate, const std::string &name,
                            const RolloutOptions &options);

/// Like rollOutChange(), for a file or a folder. Returns the exit code.
/// format: if there is none, the name of the file decides, or else the present format stays.
int rollOutFile(Nodes &nodes, const std::string &application, const std::string &file,
                std::optional<ConfigFormat> format, const RolloutOptions &options);

/// Logs that an application that does not exist cannot have a rollout. Returns the exit code.
/// advice: a sentence that says how to create it.
int refuseNewApplication(const std::string &path, const std::string &advice);

} // namespace nesoi::client
