// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "run/run.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// What the command line of `nesoi run` contains, before it is checked.
struct RunArguments {
    std::vector<std::string> applications; ///< "NAME" or "NAME=FILE"
    std::vector<std::string> templates; ///< "IN=OUT"
    std::vector<std::string> labels;
    std::vector<std::string> verifyCommands; ///< "COMMAND" or "NAME=COMMAND"
    std::vector<std::string> inPlaceCommands; ///< The same
    double verifyTimeout = 0; ///< 0 if the option is missing
    std::optional<std::string> checkCommand;
    bool writesInPlace = false;
    bool provesReload = false;
    std::string onChange;
    std::optional<std::string> reloadCommand;
    std::optional<std::string> restartCommand;
    std::string onRole;
    std::optional<std::string> stopSignal;
    std::string service; ///< "SERVICE" or "SERVICE/HOST"
    std::vector<std::string> endpoints; ///< "NAME=URI"
    std::vector<std::string> attributes; ///< "KEY=VALUE"
    RunOptions run;
    HostOptions registration;
};

/// Checks the arguments and completes their member `run`. command: the words after "--", if `hasDashes`.
std::optional<Error> readRunOptions(RunArguments &arguments, const std::vector<std::string> &command, bool hasDashes);

} // namespace nesoi::client
