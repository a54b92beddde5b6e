// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/apply.h"
#include "commands/common/options.h"
#include "commands/common/projectfile.h"

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace nesoi::client
{

namespace
{

struct ApplyArguments {
    ApplyOptions apply;
    bool rollsOut = false;
    RolloutOptions rollout;
};

/// An environment always gets rollouts, so that a pull request cannot turn them off.
std::optional<Error> chooseRollout(const CommonOptions &common, ApplyArguments &options,
                                   const std::vector<Option> &stepOptions)
{
    options.rollsOut = options.rollsOut || (!options.apply.environment.empty() && !common.nodes.isEmergency);
    for (const Option &option : stepOptions) {
        const bool isGiven
            = option.isFlag() ? *std::get<bool *>(option.target) : !std::get<std::string *>(option.target)->empty();
        if (isGiven && !options.rollsOut)
            return Error{option.name()
                         + (common.nodes.isEmergency ? " excludes --emergency." : " requires --rollout.")};
    }
    return std::nullopt;
}

int runApply(CommonOptions &common, ApplyArguments &options)
{
    if (!loadEnvironment(common, options.apply, options.rollout))
        return WrongUsage;
    // Compat(0.3.0): Without an environment, --json also prints the document of each rollout.
    options.rollout.printsJson = common.printsJson && options.apply.environment.empty();
    options.rollout.showsSecrets = options.apply.plan.showsSecrets;
    if (options.rollsOut)
        options.apply.rollout = options.rollout;
    options.apply.plan.replacesCandidates = options.apply.replaces && options.rollsOut; // A write ends them anyway.
    return applyFolder(common.nodes, options.apply, common.printsJson);
}

} // namespace

Command makeApplyCommand(CommonOptions &common)
{
    const auto options = std::make_shared<ApplyArguments>();
    std::vector<Option> stepOptions = rolloutOptions(common, options->rollout, {});
    stepOptions.push_back(retryOption(options->rollout, {}));
    stepOptions.push_back(noWaitOption(options->rollout, {}));
    Command command;
    command.name = "apply";
    command.summary = "Checks the files of a folder, and writes those that differ";
    command.options = joinOptions({
        folderOptions(options->apply),
        {folderAppsOption(options->apply)},
        {Option{"--replace", &options->apply.replaces,
                "Withdraws a proposal or aborts a rollout that\nwould store another file"}},
        {Option{"--rollout", &options->rollsOut, "Rolls out each changed application in steps"}},
        stepOptions,
        {reasonOption(common), emergencyOption(common, {"--rollout"}), copiesOption(common),
         showSecretsOption(options->apply.plan.showsSecrets)},
    });
    command.examples = {
        {"Write the files that differ", "nesoi apply config --reason \"release 12\""},
        {"Write a base with the values of one environment", "nesoi apply base production --prefix prod-"},
        {"Roll out each change in steps", "nesoi apply config --rollout --bake 2m"},
        {"Roll out an environment that nesoi.toml describes", "nesoi apply --environment prod"},
    };
    command.check = [options, stepOptions, &common] { return chooseRollout(common, *options, stepOptions); };
    command.run = [options, &common] { return runApply(common, *options); };
    return command;
}

} // namespace nesoi::client
