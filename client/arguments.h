// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/apply.h"
#include "commands/assignment.h"
#include "net/nodes.h"
#include "rollout/rollout.h"
#include "run/runarguments.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// What the command line contains.
struct Arguments {
    std::string commandName; ///< Such as "get"
    Nodes nodes;
    std::string tokenFile;
    std::string certificates;
    bool printsJson = false;
    std::vector<std::string> command; ///< Everything after "--"

    std::string path;
    std::vector<std::string> paths;
    std::string file = "-";
    std::string format;
    std::string keptFile;
    bool isDryRun = false;
    bool isPartial = false;
    bool replaces = false;
    bool prunes = false;
    bool isConfirmed = false;

    std::vector<std::string> labels;
    std::string host;
    RunArguments run;

    std::vector<std::string> assignmentTexts;
    std::vector<Assignment> assignments; ///< Parsed from assignmentTexts
    std::string version;
    int limit = 20;
    bool showsDifferences = false;
    bool showsSecrets = false;

    std::optional<std::string> rolloutFile;
    RolloutOptions rollout;
    bool promotes = false;
    bool aborts = false;

    ApplyOptions apply;
    std::optional<std::string> prunedPrefix;
    bool rollsOut = false;
};

/// Checks the arguments, opens the files that they name, and completes the members that follow from others.
std::optional<Error> readArguments(const std::string &command, Arguments &arguments);

} // namespace nesoi
