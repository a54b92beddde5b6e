// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/apply.h"
#include "commands/common/options.h"

#include <memory>

namespace nesoi
{

Command makeDiffCommand(CommonOptions &common)
{
    const auto options = std::make_shared<ApplyOptions>();
    Command command;
    command.name = "diff";
    command.summary = "Checks the files of a folder, and shows what apply would change";
    command.options = joinOptions({folderOptions(*options), {showSecretsOption(options->plan.showsSecrets)}});
    command.examples = {
        {"Compare a folder with the cluster", "nesoi diff config"},
        {"Also show the applications that have no file", "nesoi diff config --prune /app/"},
    };
    command.outputFailure = WrongUsage; // 1 means that something differs.
    command.run = [options, &common] { return diffFolder(common.nodes, *options, common.printsJson); };
    return command;
}

} // namespace nesoi
