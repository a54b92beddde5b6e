// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Starts the command of `nesoi` that the user has named.

#include "apply/apply.h"
#include "arguments.h"
#include "base/apipath.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "commands/commands.h"
#include "commands/edit.h"
#include "commands/history.h"
#include "commands/render.h"
#include "commands/set.h"
#include "commands/undo.h"
#include "commands/watch.h"
#include "options.h"
#include "rollout/rollout.h"
#include "run/run.h"
#include "transfer/restore.h"

#include <csignal>
#include <cstdio>
#include <optional>
#include <string>

using namespace nesoi;

namespace
{

int executeRollout(Arguments &arguments)
{
    const std::string application = nameInPath(arguments.path);
    if (arguments.rolloutFile)
        return rollOutFile(arguments.nodes, application, *arguments.rolloutFile, parseFormat(arguments.format),
                           arguments.rollout);
    if (arguments.promotes || arguments.aborts)
        return endRollout(arguments.nodes, application, arguments.aborts ? RolloutEnd::Abort : RolloutEnd::Promote,
                          arguments.rollout);
    return followRollout(arguments.nodes, application, arguments.rollout);
}

/// Executes a command that sends a request and prints the response.
int executeSimple(const std::string &command, const Arguments &arguments)
{
    Commands commands(arguments.nodes, arguments.printsJson);
    if (command == "get" && arguments.labels.empty() && arguments.host.empty())
        return commands.get(arguments.path);
    if (command == "get")
        return commands.getConfiguration(arguments.path, {arguments.labels, arguments.host});
    if (command == "put")
        return commands.put(arguments.path, arguments.file, parseFormat(arguments.format));
    if (command == "delete")
        return commands.remove(arguments.path);
    if (command == "disable")
        return commands.disableHost(arguments.path);
    if (command == "enable")
        return commands.enableHost(arguments.path);
    if (command == "members")
        return commands.showMembers();
    if (command == "export")
        return commands.exportResources(arguments.paths);
    return commands.importResources(
        arguments.file,
        {.isDryRun = arguments.isDryRun, .isPartial = arguments.isPartial, .replaces = arguments.replaces});
}

int execute(const std::string &command, Arguments &arguments)
{
    if (command == "run")
        return run(arguments.nodes, arguments.run.run);
    if (command == "watch")
        return watchResource(arguments.nodes, arguments.path, arguments.command);
    if (command == "render")
        return printRendered(arguments.nodes, arguments.file, {arguments.labels, arguments.host});
    if (command == "edit")
        return editApplication(arguments.nodes,
                               {nameInPath(arguments.path), parseFormat(arguments.format), arguments.keptFile,
                                arguments.printsJson, isSchemaPath(arguments.path)});
    if (command == "restore")
        return restoreBackup(arguments.nodes,
                             {.backup = arguments.file,
                              .paths = arguments.paths,
                              .isDryRun = arguments.isDryRun,
                              .prunes = arguments.prunes,
                              .isConfirmed = arguments.isConfirmed,
                              .printsJson = arguments.printsJson});
    if (command == "set")
        return setValues(arguments.nodes,
                         {arguments.path, arguments.assignments, arguments.showsSecrets, arguments.printsJson});
    if (command == "rollout")
        return executeRollout(arguments);
    if (command == "diff")
        return diffFolder(arguments.nodes, arguments.apply);
    if (command == "apply")
        return applyFolder(arguments.nodes, arguments.apply);
    if (command == "history")
        return showHistory(arguments.nodes,
                           {.path = arguments.path,
                            .limit = arguments.limit,
                            .showsDifferences = arguments.showsDifferences,
                            .showsSecrets = arguments.showsSecrets,
                            .printsJson = arguments.printsJson});
    if (command == "undo")
        return undoChange(arguments.nodes,
                          {.path = arguments.path,
                           .version = arguments.version,
                           .isDryRun = arguments.isDryRun,
                           .showsSecrets = arguments.showsSecrets,
                           .printsJson = arguments.printsJson});
    return executeSimple(command, arguments);
}

} // namespace

int main(int argc, char **argv)
{
    Arguments arguments;
    if (const std::optional<int> exitCode = parseCommandLine(argc, argv, arguments))
        return *exitCode;
    const std::string &command = arguments.commandName;
    if (const std::optional<Error> problem = readArguments(command, arguments)) {
        log(problem->text);
        return WrongUsage;
    }
    std::signal(SIGPIPE, SIG_IGN); // A node that closes a connection must not end this process.
    curl_global_init(CURL_GLOBAL_DEFAULT);
    const int exitCode = execute(command, arguments);
    if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0)
        return exitCode;
    log("The output cannot be written.");
    return command == "diff" ? WrongUsage : Failure; // For diff, 1 means that something differs.
}
