// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// The options of `nesoi policy set`. One that is missing keeps its field, and an empty value removes it.
struct PolicyArguments {
    std::string name;
    std::string preset; ///< The other options override its rules.
    std::optional<std::string> covers;
    std::optional<std::string> floor;
    std::optional<std::string> restartBudget;
    std::optional<std::string> waves;
    std::optional<std::string> waveSteps;
    std::optional<std::string> metric;
    std::optional<std::string> metricLimit;
    std::optional<std::string> metricName;
    bool forbidsUntested = false;
    bool allowsUntested = false;
    bool revertsAutomatically = false;
    bool endsAutomaticReverts = false;
    std::vector<std::string> services;
    std::vector<std::string> approvers;
    std::vector<std::string> emergencyClients;
    // The options that only set a field, by its name:
    std::map<std::string, std::optional<std::string>> numbers;
    std::map<std::string, std::optional<std::string>> strings;
};

/// Returns a policy with the changes that the options name. policy: null for a new one.
Result<ConfigValue, Error> changePolicy(ConfigValue policy, const PolicyArguments &arguments);

/// Returns the options for the policy that gives services their floor and their restart budget. arguments: those of a
/// preset for applications. policies: all that are stored.
Result<PolicyArguments, Error> planFloorPolicy(const ConfigValue &policies, const PolicyArguments &arguments);

} // namespace nesoi::client
