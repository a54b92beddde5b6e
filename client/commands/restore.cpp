// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "transfer/restore.h"
#include "base/apipath.h"
#include "commands/common/options.h"

#include <memory>
#include <optional>
#include <vector>

namespace nesoi::client
{

Command makeRestoreCommand(CommonOptions &common)
{
    const auto options = std::make_shared<RestoreOptions>();
    Command command;
    command.name = "restore";
    command.summary = "Restores a backup into the running cluster";
    const std::vector<Option> own{
        {"BACKUP",
         &options->backup,
         "A backup file, a folder (its newest backup is\nused), or - for the standard input",
         {Completion::Kind::Files}},
        pathsArgument(options->paths),
        dryRunOption(options->isDryRun),
        {"--prune", &options->prunes, "Also deletes what is not in the backup"},
        {"--ignore-lost-secrets", &options->ignoresLostSecrets,
         "Restores even if a secrets key is lost, or if an\napplication needs a destroyed version"},
        {"--yes", &options->isConfirmed, "Restores without a dry run and without asking"},
    };
    command.options = joinOptions({own, changeOptions(common, *options)});
    command.examples = {
        {"Show what the newest backup would change", "nesoi restore /var/backups/nesoi --dry-run"},
        {"Restore one application", "nesoi restore /var/backups/nesoi /app/shop"},
    };
    command.check = [options, &common]() -> std::optional<Error> {
        if (options->rollsOut
            && (options->paths.size() != 1 || !namesApplication(options->paths.front()) || options->prunes))
            return Error{
                "--rollout changes only a configuration, so it needs one path such as /app/shop, and no --prune."};
        return checkInput(common, options->backup, "BACKUP");
    };
    command.run = [options, &common] {
        options->printsJson = common.printsJson;
        return restoreBackup(common.nodes, *options);
    };
    return command;
}

} // namespace nesoi::client
