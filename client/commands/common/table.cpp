// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/command.h"

/// Declares the function of a command and calls it, so that a command needs no header.
#define NESOI_COMMAND(make)                                                                                            \
    [&common] {                                                                                                        \
        Command make(CommonOptions &);                                                                                 \
        return make(common);                                                                                           \
    }()

namespace nesoi::client
{

std::vector<Command> makeCommands(CommonOptions &common)
{
    std::vector<Command> all;
    const auto add = [&all](const char *task, std::initializer_list<Command> commands) {
        for (const Command &command : commands)
            all.emplace_back(command).task = task;
    };
    // clang-format off
    add("Read and write", {
        NESOI_COMMAND(makeGetCommand),
        NESOI_COMMAND(makePutCommand),
        NESOI_COMMAND(makeSetCommand),
        NESOI_COMMAND(makeEditCommand),
        NESOI_COMMAND(makeCopyCommand),
        NESOI_COMMAND(makeDeleteCommand),
        NESOI_COMMAND(makeSearchCommand),
        NESOI_COMMAND(makeDiffCommand),
        NESOI_COMMAND(makeWatchCommand),
    });
    add("Run programs and services", {
        NESOI_COMMAND(makeRunCommand),
        NESOI_COMMAND(makeStatusCommand),
        NESOI_COMMAND(makeInstancesCommand),
        NESOI_COMMAND(makeDisableCommand),
        NESOI_COMMAND(makeEnableCommand),
        NESOI_COMMAND(makeRenderCommand),
        NESOI_COMMAND(makeHookCommand),
        NESOI_COMMAND(makeHookAddCommand),
        NESOI_COMMAND(makeHookListCommand),
        NESOI_COMMAND(makeHookTestCommand),
        NESOI_COMMAND(makeHookDeleteCommand),
    });
    add("Change safely", {
        NESOI_COMMAND(makeRolloutCommand),
        NESOI_COMMAND(makeRolloutsCommand),
        NESOI_COMMAND(makeApproveCommand),
        NESOI_COMMAND(makeRejectCommand),
        NESOI_COMMAND(makeCheckCommand),
        NESOI_COMMAND(makeApplyCommand),
        NESOI_COMMAND(makeHistoryCommand),
        NESOI_COMMAND(makeUndoCommand),
        NESOI_COMMAND(makePolicyCommand),
        NESOI_COMMAND(makePolicyListCommand),
        NESOI_COMMAND(makePolicyShowCommand),
        NESOI_COMMAND(makePolicySetCommand),
        NESOI_COMMAND(makePolicyDeleteCommand),
        NESOI_COMMAND(makeSecretCommand),
        NESOI_COMMAND(makeSecretPutCommand),
        NESOI_COMMAND(makeSecretGetCommand),
        NESOI_COMMAND(makeSecretListCommand),
        NESOI_COMMAND(makeSecretRotateCommand),
        NESOI_COMMAND(makeSecretDestroyCommand),
        NESOI_COMMAND(makeSecretKeysCommand),
        NESOI_COMMAND(makeSecretReencryptCommand),
    });
    add("Operate a cluster", {
        NESOI_COMMAND(makeMembersCommand),
        NESOI_COMMAND(makeVotersCommand),
        NESOI_COMMAND(makeVotersListCommand),
        NESOI_COMMAND(makeVotersSetCommand),
        NESOI_COMMAND(makeVotersUnsetCommand),
        NESOI_COMMAND(makeAcknowledgeCommand),
        NESOI_COMMAND(makeExportCommand),
        NESOI_COMMAND(makeImportCommand),
        NESOI_COMMAND(makeRestoreCommand),
    });
    add("Access", {
        NESOI_COMMAND(makeContextCommand),
        NESOI_COMMAND(makeContextSetCommand),
        NESOI_COMMAND(makeContextImportCommand),
        NESOI_COMMAND(makeContextUseCommand),
        NESOI_COMMAND(makeContextListCommand),
        NESOI_COMMAND(makeContextDeleteCommand),
        NESOI_COMMAND(makeLoginCommand),
        NESOI_COMMAND(makeWhoamiCommand),
        NESOI_COMMAND(makeTokenCommand),
        NESOI_COMMAND(makeTokenCreateCommand),
        NESOI_COMMAND(makeTokenListCommand),
        NESOI_COMMAND(makeTokenSetCommand),
        NESOI_COMMAND(makeTokenRotateCommand),
        NESOI_COMMAND(makeTokenRevokeCommand),
    });
    add("Help", {
        NESOI_COMMAND(makeHelpCommand),
        NESOI_COMMAND(makeCompletionCommand),
        NESOI_COMMAND(makeCompleteCommand),
    });
    // clang-format on
    return all;
}

} // namespace nesoi::client
