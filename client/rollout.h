// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/format.h"
#include "nodes.h"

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
    bool printsJson = false; ///< Prints only the last state of the rollout, as the node sends it.
};

/// A new configuration file for an application that exists.
struct Candidate {
    std::string application;
    std::string bytes;
    std::optional<ConfigFormat> format; ///< Nothing: the present one
    std::string etag; ///< Of the version of the application that it replaces
};

/// Starts a rollout, and prints its steps and its end. Returns the exit code, which is 0 if it was promoted.
int startRollout(Nodes &nodes, const Candidate &candidate, const RolloutOptions &options);

} // namespace nesoi
