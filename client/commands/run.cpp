// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/run.h"
#include "commands/common/options.h"
#include "net/readynode.h"
#include "run/options/dryrun.h"
#include "run/options/runarguments.h"

#include <memory>

namespace nesoi::client
{

namespace
{

/// Returns the options for the files and variables of the program.
std::vector<Option> configurationOptions(RunArguments &arguments)
{
    return {
        {"--app NAME[=FILE]",
         &arguments.applications,
         "Writes the configuration of this application to the\nfile or folder before the program starts and "
         "after\neach change",
         {.kind = Completion::Kind::Paths, .words = {"/app/*"}, .root = "/app/", .hasFileAfterSign = true}},
        {"--template IN=OUT",
         &arguments.templates,
         "Renders the Mustache template IN with live hosts and\nconfigurations, and keeps the file OUT up to date",
         {Completion::Kind::Files}},
        {"--in-place", &arguments.writesInPlace,
         "Overwrites files instead of replacing them, for a\ncontainer that mounts a file without its folder"},
        {"--keep-edits", &arguments.run.keepsEdits,
         "Keeps an edited file until its stored version changes,\nfor a program that rewrites its own file"},
        {"--env PREFIX_", &arguments.run.environmentPrefix,
         "Also passes strings, numbers and booleans of the\nconfiguration as variables, such as PREFIX_COLOR.\nWith "
         "\"\", they have no prefix"},
        {"--on-change ACTION",
         &arguments.onChange,
         "What happens to the program after a change: HUP,\nUSR1 or USR2 sends a signal, restart restarts it",
         {Completion::Kind::Words, {"HUP", "USR1", "USR2", "restart"}}},
        {.synopsis = "--reload COMMAND",
         .target = &arguments.reloadCommand,
         .help = "Runs after each change, such as 'systemctl reload\nnginx'. If it fails, the old files come back",
         .excludes = {"--on-change"}},
        {.synopsis = "--restart COMMAND",
         .target = &arguments.restartCommand,
         .help = "Like --reload, but the host first leaves discovery\nand is drained. Only without a program",
         .excludes = {"--on-change", "--reload"}},
        {.synopsis = "--reload-timeout SECONDS",
         .target = &arguments.run.reloadTimeout,
         .help = "The command fails if it takes longer than this.\nDefault: 30 for --reload, and 120 plus "
                 "--start-timeout\nfor --restart",
         .range = {0.1, 86400}},
        {"--verify [NAME=]COMMAND", &arguments.verifyCommands,
         "Uses a new file only if this command accepts it, such\nas 'nginx -t -c'. Its path is appended, or replaces "
         "{}"},
        {"--verify-in-place [NAME=]COMMAND", &arguments.inPlaceCommands,
         "Writes a new file, and puts the old one back unless\nthis command accepts it, such as 'nginx -t'"},
        {.synopsis = "--verify-timeout SECONDS",
         .target = &arguments.verifyTimeout,
         .help = "Refuses the new file if the --verify command has\nnot finished after this time. Default: 30",
         .range = {0.1, 86400}},
        {.synopsis = "--fallback SECONDS",
         .target = &arguments.run.fallback,
         .help
         = "Returns to the last good version if the program exits\nor is unhealthy within this time after any change",
         .range = {0, 604800}},
        {.synopsis = "--splay SECONDS",
         .target = &arguments.run.splay,
         .help = "Delays each change by a random time up to this limit,\nso that not all instances restart at once",
         .range = {0, 86400}},
        labelsOption(arguments.labels,
                     "Gets the configuration for instances with this\nlabel. A later label takes precedence"),
        {"--spread", &arguments.run.spreads,
         "Prefers one node of --node, chosen by the instance's\nname, so that a fleet uses all nodes evenly"},
    };
}

std::vector<Option> stopOptions(RunArguments &arguments)
{
    Completion signals{Completion::Kind::Words};
    for (const NamedSignal &signal : stopSignals)
        signals.words.emplace_back(signal.name);
    return {
        {"--stop-signal SIGNAL", &arguments.stopSignal,
         "Stops the program with INT, QUIT, HUP, USR1, USR2 or\nWINCH, also for a restart. Default: TERM", signals},
        {.synopsis = "--stop-timeout SECONDS",
         .target = &arguments.run.stop.timeout,
         .help = "Kills the program this long after the stop signal.\n"
                 "Default: 30 for a restart, and no limit if nesoi\nitself is stopped",
         .range = {0.1, 86400}},
    };
}

std::vector<Option> registrationOptions(RunArguments &arguments)
{
    return {
        {"--srv SERVICE[/HOST]",
         &arguments.service,
         "Registers the program as a host of this service.\nThe default for HOST is the name of the machine",
         {.kind = Completion::Kind::Paths, .words = {"/srv/*", "/srv/*/*"}, .root = "/srv/"}},
        {.synopsis = "--endpoint NAME=URI",
         .target = &arguments.endpoints,
         .help
         = "An endpoint of the host. Without a host in the URI,\nas in http://:8080/, it gets this machine's address",
         .needs = "--srv"},
        {.synopsis = "--attribute KEY=VALUE",
         .target = &arguments.attributes,
         .help = "An attribute of the host. true, false, whole numbers,\narrays and objects are JSON, everything else "
                 "is text",
         .needs = "--srv"},
        {.synopsis = "--check URL",
         .target = &arguments.registration.check.url,
         .help = "The health check: http or https (any 2xx status), or\n"
                 "tcp://HOST:PORT. The host is registered while it passes",
         .needs = "--srv"},
        {.synopsis = "--check-command COMMAND",
         .target = &arguments.checkCommand,
         .help = "A health check that passes if this command exits\nwith 0, such as 'redis-cli -e ping'",
         .needs = "--srv"},
        {.synopsis = "--check-proves-reload",
         .target = &arguments.provesReload,
         .help = "Tells rollouts that the health check fails if the\nprogram has not loaded its current file",
         .needs = "--srv"},
        {.synopsis = "--ttl SECONDS",
         .target = &arguments.registration.ttl,
         .help = "The host expires this long after its last successful\n"
                 "health check, which runs three times in this period.\nDefault: 10",
         .needs = "--srv",
         .range = {1, 86400}},
        {.synopsis = "--start-timeout SECONDS",
         .target = &arguments.run.startTimeout,
         .help = "How long the program may need to become healthy\n"
                 "after a start. Default: three times as long as its\nlast start",
         .range = {0.1, 86400}},
        {.synopsis = "--drain SECONDS",
         .target = &arguments.run.drain,
         .help = "Waits after the host is deleted and before the\nprogram is stopped or restarted. Default: 0",
         .needs = "--srv",
         .range = {0, 86400}},
    };
}

std::vector<Option> electionOptions(RunArguments &arguments)
{
    return {
        {.synopsis = "--elect",
         .target = &arguments.run.elects,
         .help = "The instances of the service elect one master.\nDuring a network partition, there can be two",
         .needs = "--srv"},
        {.synopsis = "--role-file FILE",
         .target = &arguments.run.roleFile,
         .help = "Writes master or standby to this file before the\nprogram starts and after each change",
         .completion = {Completion::Kind::Files},
         .needs = "--elect"},
        {.synopsis = "--on-role SIGNAL",
         .target = &arguments.onRole,
         .help = "Sends HUP, USR1 or USR2 when the role has changed",
         .completion = {Completion::Kind::Words, {"HUP", "USR1", "USR2"}},
         .needs = "--role-file"},
    };
}

std::vector<Option> settingsFileOptions(CommonOptions &common, bool &isDryRun)
{
    return {
        {.synopsis = "--config FILE",
         .target = &common.optionsFile,
         .help = "Reads options from lines such as 'ttl = 30'. An\noption on the command line replaces all its lines",
         .completion = {Completion::Kind::Files},
         .refusesEmptyValue = true,
         .canBeInFile = false},
        {.synopsis = "--dry-run",
         .target = &isDryRun,
         .help = "Only checks the options, permissions, files and\ncommands, and shows what would be written",
         .canBeInFile = false},
    };
}

} // namespace

Command makeRunCommand(CommonOptions &common)
{
    const auto options = std::make_shared<RunArguments>();
    const auto isDryRun = std::make_shared<bool>();
    Command command;
    command.name = "run";
    command.synonyms = {"exec", "start"};
    command.summary = "Configures and registers a program, and can also start it";
    command.options = joinOptions({configurationOptions(*options), stopOptions(*options), registrationOptions(*options),
                                   electionOptions(*options), settingsFileOptions(common, *isDryRun)});
    command.program = "[-- PROGRAM [ARGUMENT]...]";
    command.examples = {
        {"Keep a file up to date, and signal each change",
         "nesoi run --app shop=/etc/shop.yml --on-change HUP --fallback 5m -- ./shop-server"},
        {"Configure a service that systemd runs",
         "nesoi run --app web=/etc/nginx/conf.d/web.conf --reload \"systemctl reload nginx\""},
        {"Deliver a folder of files that change together",
         "nesoi run --app web=/etc/nginx/conf.d/ --verify-in-place \"nginx -t\" --reload \"nginx -s reload\""},
        {"Pass the configuration as variables",
         "nesoi run --app shop --env SHOP_ --on-change restart --splay 1m -- ./shop-server"},
        {"Register the program while it accepts connections",
         "nesoi run --srv shop --endpoint http=http://:8080/ --check tcp://127.0.0.1:8080 -- ./shop-server"},
    };
    command.check = [options, &common] { return readRunOptions(*options, common.program, common.hasDashes); };
    command.waitsItself = true; // With its last configuration, the program must start even if no node does.
    command.run = [options, isDryRun, &common]() -> int {
        const bool hasFiles = !options->run.applications.empty() || !options->run.renderings.empty();
        if ((*isDryRun || !hasFiles) && !awaitReadyNode(common.nodes, common.waitLimit()))
            return NoNode;
        if (*isDryRun)
            return dryRun(common.nodes, options->run);
        options->run.waitLimit = common.waitLimit();
        return run(common.nodes, options->run);
    };
    return command;
}

} // namespace nesoi::client
