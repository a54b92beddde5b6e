// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/review.h"
#include "base/apipath.h"
#include "commands/common/options.h"

#include <memory>

namespace nesoi::client
{

Command makeApproveCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>();
    const auto options = std::make_shared<ReviewOptions>();
    Command command;
    command.name = "approve";
    command.summary = "Shows the change that waits for approvals, and approves it";
    command.options = {
        pathArgument(*path, "Such as /app/shop", {"/app/*"}),
        {"--yes", &options->isConfirmed, "Approves without asking"},
        {.synopsis = "--proposal ID",
         .target = &options->proposal,
         .help = "Approves only the proposal with this id",
         .refusesEmptyValue = true},
        reasonOption(common),
        copiesOption(common),
        showSecretsOption(options->showsSecrets),
    };
    command.examples = {{"Review a change", "nesoi approve /app/prod-shop"}};
    command.check = [path] { return normalizeRolloutPath("approve", *path); };
    command.run = [path, options, &common] {
        options->printsJson = common.printsJson;
        return approveProposal(common.nodes, nameInPath(*path), *options);
    };
    return command;
}

Command makeRejectCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>();
    Command command;
    command.name = "reject";
    command.summary = "Rejects the change that waits for approvals, with a --reason";
    command.options
        = {pathArgument(*path, "Such as /app/shop", {"/app/*"}), reasonOption(common), copiesOption(common)};
    command.examples = {{"Reject a change", "nesoi reject /app/prod-shop --reason \"db3 is not in sync yet\""}};
    command.check = [path, &common]() -> std::optional<Error> {
        if (common.nodes.reason.empty())
            return Error{"reject needs --reason TEXT, which tells the author why."};
        return normalizeRolloutPath("reject", *path);
    };
    command.run = [path, &common] { return rejectProposal(common.nodes, nameInPath(*path), common.printsJson); };
    return command;
}

} // namespace nesoi::client
