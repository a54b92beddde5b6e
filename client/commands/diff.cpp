// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/apply.h"
#include "commands/common/options.h"
#include "commands/common/projectfile.h"

#include <memory>
#include <optional>
#include <string>

namespace nesoi
{

Command makeDiffCommand(CommonOptions &common)
{
    const auto options = std::make_shared<ApplyOptions>();
    const auto printed = std::make_shared<std::optional<std::string>>();
    const Option print{
        .synopsis = "--print NAME",
        .target = printed.get(),
        .help = "Only prints the merged file of this name, such as\nshop or shop@eu, with its secrets. Needs no node",
        .excludes = {"--prune", "--strict"}};
    Command command;
    command.name = "diff";
    command.summary = "Checks the files of a folder, and shows what apply would change";
    command.options = joinOptions({folderOptions(*options), {print, showSecretsOption(options->plan.showsSecrets)}});
    command.examples = {
        {"Compare a folder with the cluster", "nesoi diff config"},
        {"Also show the applications that have no file", "nesoi diff config --prune /app/"},
        {"Check an environment, and fail on warnings", "nesoi diff --environment prod --strict"},
        {"Show the file that results from two folders", "nesoi diff base production --print shop"},
    };
    command.outputFailure = WrongUsage; // 1 means that something differs.
    command.run = [options, printed, &common]() -> int {
        if (!options->environment.empty() && !loadEnvironment(common, *options, options->rollout.emplace()))
            return WrongUsage;
        return *printed ? printFolderFile(*options, **printed) : diffFolder(common.nodes, *options, common.printsJson);
    };
    return command;
}

} // namespace nesoi
