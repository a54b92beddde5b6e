// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "options.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "buildversion.h"
#include "commands/commands.h"
#include "net/copies.h"
#include "run/runarguments.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace nesoi
{

namespace
{

/// Help in the style of GNU programs, from which help2man makes a manual page.
class HelpFormatter : public CLI::Formatter
{
public:
    HelpFormatter()
    {
        column_width(29);
        label("Positionals", "Arguments");
        label("Subcommands", "Commands");
    }

    std::string make_usage(const CLI::App *app, std::string name) const override
    {
        return "Usage: " + name + ' ' + argumentsOf(app) + '\n';
    }

    /// For --help-all
    std::string make_expanded(const CLI::App *command) const override
    {
        std::string text = make_positionals(command) + make_groups(command, CLI::AppFormatMode::Sub);
        for (const char *heading : {"\nArguments:\n", "\nOptions:\n"})
            text = CLI::detail::find_and_replace(text, heading, "");
        return "\nnesoi " + command->get_name() + ' ' + argumentsOf(command) + ":\n  " + command->get_description()
            + '\n' + (text.empty() ? "" : '\n' + text);
    }

    std::string make_option_name(const CLI::Option *option, bool isPositional) const override
    {
        return CLI::detail::find_and_replace(CLI::Formatter::make_option_name(option, isPositional), ",", ", ");
    }

private:
    static std::string argumentsOf(const CLI::App *app)
    {
        static const std::map<std::string, std::string> arguments{
            {"run", "[OPTION]... -- PROGRAM [ARGUMENT]..."},
            {"get", "[OPTION]... PATH"},
            {"put", "[OPTION]... PATH [FILE]"},
            {"edit", "[OPTION]... PATH"},
            {"delete", "[OPTION]... PATH"},
            {"disable", "[OPTION]... PATH"},
            {"enable", "[OPTION]... PATH"},
            {"set", "[OPTION]... PATH ASSIGNMENT..."},
            {"rollout", "[OPTION]... PATH [FILE]"},
            {"diff", "[OPTION]... FOLDER"},
            {"apply", "[OPTION]... FOLDER"},
            {"history", "[OPTION]... PATH"},
            {"undo", "[OPTION]... PATH [VERSION]"},
            {"members", "[OPTION]..."},
            {"watch", "PATH [-- COMMAND [ARGUMENT]...]"},
            {"render", "[OPTION]... TEMPLATE"},
            {"export", "[PATH]..."},
            {"import", "[OPTION]... FILE"},
            {"restore", "[OPTION]... BACKUP [PATH]..."},
        };
        const auto found = arguments.find(app->get_name());
        return found != arguments.end() ? found->second : "[OPTION]... COMMAND [ARGUMENT]...";
    }
};

void addGeneralOptions(CLI::App &app, Arguments &arguments)
{
    app.set_help_flag("-h,--help", "Shows this help; after a command, that of the command");
    app.set_help_all_flag("--help-all", "Shows the help of all commands");
    app.set_version_flag("--version", std::string("nesoi ") + buildVersion(), "Shows the version");
    addList(&app, "--node", arguments.nodes.urls, "URL",
            "A node of the cluster. If there are several, they\nare tried in turn. Default: http://127.0.0.1:6553")
        ->delimiter(',')
        ->envname("NESOI_NODE");
    app.add_option("--token-file", arguments.tokenFile, "A file with the token for the nodes")
        ->option_text("FILE")
        ->envname("NESOI_TOKEN_FILE");
    app.add_option("--ca", arguments.certificates,
                   "A file with the certificate of the nodes or of\ntheir authority. Then no other one is trusted")
        ->option_text("FILE")
        ->envname("NESOI_CA");
    app.add_flag("--json", arguments.printsJson, "Prints responses as the REST API sends them");
}

/// Returns the error for an empty value. An unset variable of a script must not select the default.
std::string refuseEmptyValue(const std::string &value)
{
    return value.empty() ? "The value is empty" : "";
}

void addPathArgument(CLI::App *command, Arguments &arguments, const std::string &help)
{
    command->add_option("PATH", arguments.path, help)->required()->option_text(" ");
}

void addSetCommand(CLI::App &app, Arguments &arguments)
{
    CLI::App *set = app.add_subcommand("set", "Changes single values of a configuration, or attributes of a host");
    addPathArgument(set, arguments, "Such as /app/shop or /srv/shop/web1");
    set->add_option(
           "ASSIGNMENT", arguments.assignmentTexts,
           "KEY=VALUE, such as pool.max=30. VALUE is JSON or\ntext; a text stays a text. KEY:=JSON changes the\n"
           "type, and KEY=null removes KEY. \\. is a dot in a\nname")
        ->required()
        ->option_text(" ");
}

/// Adds the options that say how a rollout runs. Each of them needs another option.
void addRolloutOptions(CLI::App *command, RolloutOptions &options, CLI::Option *needed)
{
    const auto add = [&](const char *name, std::string &value, const char *text, const char *help) {
        command->add_option(name, value, help)->option_text(text)->needs(needed)->check(refuseEmptyValue);
    };
    add("--steps", options.steps, "LIST", "How many instances have the change after each\nstep. Default: 1,25%,100%");
    add("--label", options.label, "LABEL", "The instances with this label are the first step");
    add("--bake", options.bake, "SECONDS", "How long the instances of a step must stay\nhealthy. Default: 30");
    add("--timeout", options.timeout, "SECONDS",
        "How long an instance may take to be healthy with\nthe change. Default: 60");
}

void addRolloutCommand(CLI::App &app, Arguments &arguments)
{
    CLI::App *rollout
        = app.add_subcommand("rollout", "Changes a configuration in steps, and takes it back if an instance fails");
    addPathArgument(rollout, arguments, "Such as /app/shop");
    const char *fileHelp
        = "The new file; - is the standard input. Without\nFILE, the last rollout is followed or shown";
    CLI::Option *file
        = rollout->add_option("FILE", arguments.rolloutFile, fileHelp)->option_text(" ")->check(refuseEmptyValue);
    rollout->add_option("--format", arguments.format, formatNames() + ".\nDefault: as for put")
        ->option_text("FORMAT")
        ->needs(file);
    addRolloutOptions(rollout, arguments.rollout, file);
    rollout->add_flag("--no-wait", arguments.rollout.returnsAtOnce, "Does not wait for the end of the rollout");
    CLI::Option *promote
        = rollout->add_flag("--promote", arguments.promotes, "Stores the change without the remaining steps")
              ->option_text(" ")
              ->excludes(file);
    rollout->add_flag("--abort", arguments.aborts, "Takes the change back")->option_text(" ")->excludes(file, promote);
}

void addRenderCommand(CLI::App &app, Arguments &arguments)
{
    CLI::App *render = app.add_subcommand("render", "Prints what run --template would write now");
    render->add_option("TEMPLATE", arguments.file, "A Mustache template; - is the standard input")
        ->required()
        ->option_text(" ");
    addList(render, "--label", arguments.labels, "LABEL", "Uses the configuration for instances with this label");
    render->add_option("--host", arguments.host, "Uses the configuration for the instance on this host")
        ->option_text("HOST");
}

void addFolderCommands(CLI::App &app, Arguments &arguments)
{
    CLI::App *diff = app.add_subcommand("diff", "Checks the files of a folder, and shows what apply would change");
    CLI::App *apply = app.add_subcommand("apply", "Checks the files of a folder, and writes those that differ");
    for (CLI::App *command : {diff, apply}) {
        command
            ->add_option("FOLDER", arguments.apply.folder,
                         "In it, shop.yaml is /app/shop, and\nshop.schema.json is its schema")
            ->required()
            ->option_text(" ");
        command
            ->add_option(
                "--prune", arguments.prunedPrefix,
                "Also deletes applications and schemas without a\nfile whose paths begin so, such as /app/shop-")
            ->option_text("PREFIX");
    }
    addRolloutOptions(apply, arguments.rollout,
                      apply->add_flag("--rollout", arguments.rollsOut, "Rolls out each changed application in steps"));
}

void addHistoryCommands(CLI::App &app, Arguments &arguments)
{
    CLI::App *history = app.add_subcommand("history", "Shows who has changed what, when and why");
    addPathArgument(history, arguments, "Such as /app/shop, or /app for all applications");
    history->add_flag("--diff", arguments.showsDifferences, "Shows the values before and after each change");
    history->add_option("--limit", arguments.limit, "Shows at most N changes. Default: 20")
        ->option_text("N")
        ->check(CLI::Range(1, 1000));

    CLI::App *undo
        = app.add_subcommand("undo", "Brings back an earlier version of a resource, also after its deletion");
    addPathArgument(undo, arguments, "Such as /app/shop");
    undo->add_option("VERSION", arguments.version, "One that history shows. Default: the previous one")
        ->option_text(" ")
        ->check(refuseEmptyValue);
    undo->add_flag("--dry-run", arguments.isDryRun, "Only shows what would change");
}

/// Adds the options that several commands have.
void addSharedOptions(CLI::App &app, Arguments &arguments)
{
    for (const std::string name :
         {"put", "edit", "delete", "disable", "enable", "set", "rollout", "apply", "undo", "import", "restore"}) {
        CLI::App *command = app.get_subcommand(name);
        command->add_option("--reason", arguments.nodes.reason, "Why this is changed. The history shows it")
            ->option_text("TEXT");
        if (name == "rollout") // The leader writes the application, and not this client.
            continue;
        command
            ->add_option("--copies", arguments.nodes.copies,
                         "Succeeds only if N nodes, or a majority, have\nthe change on disk")
            ->option_text("N|majority")
            ->check([](const std::string &value) {
                return isCopiesValue(value) ? "" : "Use majority or a number such as 2, not \"" + value + '"';
            });
    }
    for (const char *name : {"set", "rollout", "diff", "apply", "history", "undo"}) {
        app.get_subcommand(name)->add_flag("--show-secrets", arguments.showsSecrets,
                                           "Shows the values of members such as password");
    }
}

void addCommands(CLI::App &app, Arguments &arguments)
{
    app.require_subcommand(0, 1);
    app.fallthrough(); // General options can also come after the command.
    app.footer("All commands also have the options --node, --token-file, --ca and --json: nesoi --help");
    const auto addPath = [&](CLI::App *command, const std::string &help) { addPathArgument(command, arguments, help); };

    addRunOptions(app.add_subcommand("run", "Runs a program with its configuration and registers it as a host"),
                  arguments.run);

    CLI::App *get = app.add_subcommand("get", "Shows a resource or a collection");
    addPath(get, "Such as /app/shop, /app/shop/config or /srv/shop");
    addList(get, "--label", arguments.labels, "LABEL", "Shows the configuration for instances with this label");
    get->add_option("--host", arguments.host, "Shows the configuration for the instance on this host")
        ->option_text("HOST");

    CLI::App *put = app.add_subcommand("put", "Creates or replaces a resource");
    addPath(put, "Such as /app/shop for a JSON document, or\n/app/shop/config for a configuration file");
    put->add_option("FILE", arguments.file, "The new text. Default: the standard input")->option_text(" ");
    put->add_option("--format", arguments.format,
                    formatNames() + ".\nDefault: by the name of FILE; for the standard\ninput, the present format")
        ->option_text("FORMAT");

    CLI::App *edit = app.add_subcommand("edit", "Opens the configuration of an application in $VISUAL or $EDITOR");
    addPath(edit, "Such as /app/shop, or /app/shop/schema");
    edit->add_option("--format", arguments.format, formatNames() + ".\nDefault: the present one, or else json")
        ->option_text("FORMAT");
    edit->add_option("--resume", arguments.keptFile, "Goes on with a text that could not be stored")
        ->option_text("FILE");

    CLI::App *deleting = app.add_subcommand("delete", "Deletes a resource");
    addPath(deleting, "Such as /app/shop");
    addPath(app.add_subcommand("disable", "Takes a host out of service, whatever its heartbeats say"),
            "Such as /srv/shop/web1");
    addPath(app.add_subcommand("enable", "Puts a host back in service"), "Such as /srv/shop/web1");
    addSetCommand(app, arguments);
    addRolloutCommand(app, arguments);
    addFolderCommands(app, arguments);
    addHistoryCommands(app, arguments);
    app.add_subcommand("members", "Shows the nodes of the cluster");
    addPath(app.add_subcommand("watch", "Prints a resource or passes it to a command, now and after each change"),
            "Such as /srv/shop?alive=true");
    addRenderCommand(app, arguments);

    CLI::App *exporting = app.add_subcommand("export", "Prints resources as a file for import");
    exporting->add_option("PATH", arguments.paths, "Only resources below these paths. Default: all")->option_text(" ");

    CLI::App *importing = app.add_subcommand("import", "Writes what differs in an export of Nesoi or of Consul's keys");
    importing
        ->add_option("FILE", arguments.file, "A file of nesoi export or of consul kv export;\n- is the standard input")
        ->required()
        ->option_text(" ");
    importing->add_flag("--dry-run", arguments.isDryRun, "Only shows what would change");
    importing->add_flag("--partial", arguments.isPartial, "Leaves out Consul's keys that cannot be kept");
    importing->add_flag("--replace", arguments.replaces,
                        "Lets Consul's keys replace a configuration even\nif it loses keys, types or its file");

    CLI::App *restore = app.add_subcommand("restore", "Restores a backup into the running cluster");
    restore
        ->add_option("BACKUP", arguments.file, "A backup, a folder for its newest backup, or - for\nthe standard input")
        ->required()
        ->option_text(" ");
    restore->add_option("PATH", arguments.paths, "Only resources below these paths. Default: all")->option_text(" ");
    restore->add_flag("--dry-run", arguments.isDryRun, "Only shows what would change");
    restore->add_flag("--prune", arguments.prunes, "Also deletes what is not in the backup");
    restore->add_flag("--yes", arguments.isConfirmed, "Does not show a preview and ask on a terminal");

    addSharedOptions(app, arguments);
    for (CLI::App *command : app.get_subcommands({}))
        command->group("Commands");
    app.footer("Instead of --node, --token-file and --ca, you can set the variables NESOI_NODE (with\n"
               "commas between several URLs), NESOI_TOKEN_FILE and NESOI_CA.\n\n"
               "Examples:\n"
               "  $ nesoi put /app/shop/config application.yml\n"
               "  $ nesoi get /app/shop\n"
               "  $ nesoi rollout /app/shop application.yml --reason \"larger pool\"\n"
               "  $ nesoi run --app shop=/etc/shop.yml --on-change HUP -- ./shop-server");
}

} // namespace

std::optional<int> parseCommandLine(int argc, char **argv, Arguments &arguments)
{
    // The words after "--" belong to another program, so they are not parsed.
    char **end = std::find(argv + 1, argv + argc, std::string_view("--"));
    if (end != argv + argc)
        arguments.command.assign(end + 1, argv + argc);

    CLI::App app("Client of Nesoi, the coordination and configuration manager", "nesoi");
    app.formatter(std::make_shared<HelpFormatter>());
    addGeneralOptions(app, arguments);
    addCommands(app, arguments);
    try {
        app.parse(static_cast<int>(end - argv), argv);
    } catch (const CLI::Success &request) { // --help and --version
        return app.exit(request);
    } catch (const CLI::ParseError &error) {
        log(std::string(error.what()) + ". `nesoi --help` and `nesoi COMMAND --help` list what there is.");
        return WrongUsage;
    }
    if (app.get_subcommands().empty()) {
        log("Name a command, such as `nesoi members`. `nesoi --help` lists all of them.");
        return WrongUsage;
    }
    arguments.commandName = app.get_subcommands().front()->get_name();
    return std::nullopt;
}

} // namespace nesoi
