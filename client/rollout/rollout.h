// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/format.h"
#include "net/nodes.h"

#include <optional>
#include <string>

namespace nesoi
{

/// How a rollout runs. The texts are values of options; the node decides if they are empty.
struct RolloutOptions {
    std::string steps;
    std::string label;
    std::string bake;
    std::string timeout;
    bool returnsAtOnce = false; ///< Does not wait for the end.
    bool showsSecrets = false; ///< In differences
    bool printsJson = false; ///< Prints only the last state of the rollout, as the node sends it.
};

/// A new configuration file for an application that exists.
struct Candidate {
    std::string application;
    std::string bytes;
    std::optional<ConfigFormat> format; ///< Nothing: the present one
    std::string etag; ///< Of the version of the application that it replaces
};

struct RolloutResult {
    int exitCode = 0; ///< 0 if it was promoted, or if nothing differs
    bool lacksInstances = false; ///< It has not started, because no instance could try the change.
};

/// Starts a rollout, and prints its steps and its end.
RolloutResult startRollout(Nodes &nodes, const Candidate &candidate, const RolloutOptions &options);

/// Shows how a file differs from the configuration of an application, and rolls it out. Returns the exit code.
/// format: if there is none, the name of the file decides, or else the present format stays.
int rollOutFile(Nodes &nodes, const std::string &application, const std::string &file,
                std::optional<ConfigFormat> format, const RolloutOptions &options);

/// Follows the last rollout of an application, or shows it if it has ended. Returns the exit code.
int followRollout(Nodes &nodes, const std::string &application, const RolloutOptions &options);

enum class RolloutEnd { Promote, Abort };

/// Ends the running rollout of an application. Returns the exit code, which is 0 if it has ended in this way.
int endRollout(Nodes &nodes, const std::string &application, RolloutEnd end, const RolloutOptions &options);

} // namespace nesoi
