// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rollout.h"
#include "base/apipath.h"
#include "commands/common/folderfile.h"
#include "commands/common/options.h"
#include "rollout/rolloutstart.h"

#include <memory>

namespace nesoi::client
{

namespace
{

struct RolloutArguments {
    std::string path;
    std::string file; ///< Empty if there is none
    std::string format;
    std::string patchName;
    bool promotes = false;
    bool aborts = false;
    bool skipsBatches = false;
    RolloutOptions rollout;
};

std::optional<Error> checkRollout(const CommonOptions &common, RolloutArguments &options)
{
    if (std::optional<Error> problem = checkInput(common, options.file, "FILE"))
        return problem;
    if (common.nodes.isEmergency && options.file.empty() && !options.promotes)
        return Error{"--emergency needs a FILE, or --promote."};
    if (FolderFilePath::parse(options.path))
        return options.file.empty()
            ? std::optional(Error{"Name the new FILE, or only the application: /app/" + nameInPath(options.path)})
            : std::nullopt;
    return normalizeRolloutPath("rollout", options.path);
}

int runRollout(CommonOptions &common, RolloutArguments &options)
{
    const std::string application = nameInPath(options.path);
    options.rollout.printsJson = common.printsJson;
    if (const std::optional<FolderFilePath> file = FolderFilePath::parse(options.path))
        return changeFolderFile(common, {*file, {}, parseFormat(options.format), options.patchName}, options.file,
                                {options.rollout, true});
    if (!options.file.empty())
        return rollOutFile(common.nodes, application, options.file, parseFormat(options.format), options.rollout);
    if (options.promotes)
        return endRollout(common.nodes, application, RolloutEnd::Promote, options.rollout);
    if (options.aborts)
        return endRollout(common.nodes, application, options.skipsBatches ? RolloutEnd::AbortNow : RolloutEnd::Abort,
                          options.rollout);
    return followRollout(common.nodes, application, options.rollout);
}

} // namespace

Command makeRolloutCommand(CommonOptions &common)
{
    const auto options = std::make_shared<RolloutArguments>();
    std::vector<Option> stepOptions = rolloutOptions(common, options->rollout, "FILE");
    stepOptions.push_back(retryOption(options->rollout, "FILE"));
    Option emergency = emergencyOption(common, {"--no-wait", "--abort"});
    for (const Option &option : stepOptions)
        emergency.excludes.push_back(option.name());
    Option copies = copiesOption(common);
    copies.needs = "--emergency"; // Otherwise the leader writes the application, and not this client.
    Option dryRun = dryRunOption(options->rollout.isDryRun);
    dryRun.needs = "FILE";

    Command command;
    command.name = "rollout";
    command.synonyms = {"canary", "deploy"};
    command.summary = "Changes a configuration in steps, and rolls back if an instance fails";
    command.options = joinOptions({
        {
            pathArgument(options->path, "Such as /app/shop, or /app/web/files/site.conf\nfor one file of a folder",
                         {"/app/*"}),
            {.synopsis = "[FILE]",
             .target = &options->file,
             .help
             = "The new file or folder; - is the standard input.\nWithout FILE, the last rollout is followed or shown",
             .completion = {Completion::Kind::Files},
             .refusesEmptyValue = true},
            formatOption(options->format, "as for put", "FILE"),
            filePatchOption(options->patchName, options->path),
            {.synopsis = "--secret NAME",
             .target = &options->rollout.latestSecrets,
             .help = "Also changes to the latest version of this secret",
             .needs = "FILE"},
            dryRun,
        },
        stepOptions,
        {
            noWaitOption(options->rollout, {}),
            {.synopsis = "--promote",
             .target = &options->promotes,
             .help = "Stores the change without the remaining steps",
             .excludes = {"FILE"}},
            {.synopsis = "--abort",
             .target = &options->aborts,
             .help = "Rolls back the change in batches, or withdraws it\nif it waits for approvals",
             .excludes = {"FILE", "--promote"}},
            {.synopsis = "--now",
             .target = &options->skipsBatches,
             .help = "Rolls back all instances at once, even if the\nrollback has already begun",
             .needs = "--abort"},
            reasonOption(common),
            emergency,
            copies,
            showSecretsOption(options->rollout.showsSecrets),
        },
    });
    command.examples = {
        {"Roll out a file", "nesoi rollout /app/shop application.yml --reason \"larger pool\""},
        {"Only show the differences and the steps", "nesoi rollout /app/shop application.yml --dry-run"},
        {"Try it on the canaries for five minutes", "nesoi rollout /app/shop application.yml --label canary --bake 5m"},
        {"Roll out a folder with the latest versions of two secrets",
         "nesoi rollout /app/web conf.d/ --secret web-cert --secret web-key"},
        {"Also let Prometheus decide",
         "nesoi rollout /app/shop application.yml --metric 'rate(errors_total[{{elapsed}}])' --metric-limit 1"},
        {"Roll back the running rollout", "nesoi rollout /app/shop --abort"},
    };
    command.check = [options, &common] { return checkRollout(common, *options); };
    command.run = [options, &common] { return runRollout(common, *options); };
    return command;
}

} // namespace nesoi::client
