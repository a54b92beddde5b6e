// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <string>
#include <vector>

namespace nesoi::client
{

/// How a rollout runs. The texts are values of options; the node decides if they are empty.
struct RolloutOptions {
    std::string steps;
    std::string label;
    std::string bake;
    std::string timeout;
    std::string maxUnavailable;
    std::string tolerate;
    std::string waves;
    std::string waveSteps;
    std::string tolerateSites;
    std::string metric;
    std::string metricLimit;
    std::string metricName;
    std::vector<std::string> latestSecrets; ///< The change also pins the latest version of each.
    bool isUrgent = false;
    bool allowsUntested = false; ///< Stores a change that no instance can try.
    bool retries = false; ///< Also rolls out the stored file, if instances have refused it.
    bool isDryRun = false; ///< Only shows and checks the change.
    /// For a dry run: the command has printed its own output, so the steps go to the standard error output.
    bool hasShownChange = false;
    bool skipsSchema = false; ///< For a dry run: the command has checked the schema, which it may change first.
    bool returnsAtOnce = false; ///< Does not wait for the end.
    bool showsSecrets = false; ///< In differences
    bool printsJson = false; ///< Prints only the last state of the rollout, as the node sends it.
};

/// The options of a command that either writes its change or rolls it out.
struct ChangeOptions : RolloutOptions {
    bool rollsOut = false;
};

/// Reports why a node has refused to start or end a rollout, in terms of options. Returns the exit code.
/// newOptions: those of the request that need a newer release on all nodes; may be empty.
int reportRolloutRefusal(HttpResponse response, const Nodes &nodes, bool printsJson, const std::string &newOptions,
                         std::string advice = {});

/// Follows the last rollout or proposal of an application, or shows it if it has ended. Returns the exit code.
int followRollout(Nodes &nodes, const std::string &application, const RolloutOptions &options);

enum class RolloutEnd { Promote, Abort, AbortNow };

/// Ends the running rollout of an application. Without one, an abort withdraws the waiting proposal. Returns the exit
/// code, which is 0 if it has ended in this way.
int endRollout(Nodes &nodes, const std::string &application, RolloutEnd end, const RolloutOptions &options);

} // namespace nesoi::client
