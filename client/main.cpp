// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The options of `nesoi`.

#include "apipath.h"
#include "buildversion.h"
#include "commands.h"
#include "copies.h"
#include "edit.h"
#include "output.h"
#include "proxy.h"
#include "restore.h"
#include "runarguments.h"
#include "watch.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

using namespace nesoi;

namespace
{

/// What the command line contains, before it is checked.
struct Arguments {
    Nodes nodes;
    std::string tokenFile;
    std::string certificates;
    bool printsJson = false;
    std::vector<std::string> command; ///< Everything after "--"

    std::string path;
    std::vector<std::string> paths;
    std::string file = "-";
    std::string format;
    std::string keptFile;
    bool isDryRun = false;
    bool prunes = false;
    bool isConfirmed = false;

    std::vector<std::string> labels;
    std::string host;
    RunArguments run;
};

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
            {"members", "[OPTION]..."},
            {"watch", "PATH [-- COMMAND [ARGUMENT]...]"},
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

void addCommands(CLI::App &app, Arguments &arguments)
{
    app.require_subcommand(0, 1);
    app.fallthrough(); // General options can also come after the command.
    app.footer("All commands also have the options --node, --token-file, --ca and --json: nesoi --help");
    const auto addPath = [&](CLI::App *command, const std::string &help) {
        command->add_option("PATH", arguments.path, help)->required()->option_text(" ");
    };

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
    addPath(edit, "Such as /app/shop");
    edit->add_option("--format", arguments.format, formatNames() + ".\nDefault: the present one, or else json")
        ->option_text("FORMAT");
    edit->add_option("--resume", arguments.keptFile, "Goes on with a text that could not be stored")
        ->option_text("FILE");

    CLI::App *deleting = app.add_subcommand("delete", "Deletes a resource");
    addPath(deleting, "Such as /app/shop");
    app.add_subcommand("members", "Shows the nodes of the cluster");
    addPath(app.add_subcommand("watch", "Prints a resource or passes it to a command, now and after each change"),
            "Such as /srv/shop?alive=true");

    CLI::App *exporting = app.add_subcommand("export", "Prints resources as a file for import");
    exporting->add_option("PATH", arguments.paths, "Only resources below these paths. Default: all")->option_text(" ");

    CLI::App *importing = app.add_subcommand("import", "Writes the resources of an exported file that differ");
    importing->add_option("FILE", arguments.file, "The file; - is the standard input")->required()->option_text(" ");
    importing->add_flag("--dry-run", arguments.isDryRun, "Only shows what would change");

    CLI::App *restore = app.add_subcommand("restore", "Restores a backup into the running cluster");
    restore
        ->add_option("BACKUP", arguments.file, "A backup, a folder for its newest backup, or - for\nthe standard input")
        ->required()
        ->option_text(" ");
    restore->add_option("PATH", arguments.paths, "Only resources below these paths. Default: all")->option_text(" ");
    restore->add_flag("--dry-run", arguments.isDryRun, "Only shows what would change");
    restore->add_flag("--prune", arguments.prunes, "Also deletes what is not in the backup");
    restore->add_flag("--yes", arguments.isConfirmed, "Does not show a preview and ask on a terminal");

    for (CLI::App *command : {put, edit, deleting, importing, restore}) {
        command
            ->add_option("--copies", arguments.nodes.copies,
                         "Succeeds only if N nodes, or a majority, have\nthe change on disk")
            ->option_text("N|majority")
            ->check([](const std::string &value) {
                return isCopiesValue(value) ? "" : "Use majority or a number such as 2, not \"" + value + '"';
            });
    }
    for (CLI::App *command : app.get_subcommands({}))
        command->group("Commands");
    app.footer("Instead of --node, --token-file and --ca, you can set the variables NESOI_NODE (with\n"
               "commas between several URLs), NESOI_TOKEN_FILE and NESOI_CA.\n\n"
               "Examples:\n"
               "  $ nesoi put /app/shop/config application.yml\n"
               "  $ nesoi get /app/shop\n"
               "  $ nesoi run --app shop=/etc/shop.yml --on-change HUP -- ./shop-server");
}

std::optional<Problem> readNodes(Arguments &arguments)
{
    Nodes &nodes = arguments.nodes;
    if (nodes.urls.empty())
        nodes.urls = {"http://127.0.0.1:6553"};
    for (std::string &url : nodes.urls) {
        const std::size_t scheme = url.starts_with("https://") ? 8 : 7;
        if ((!url.starts_with("http://") && scheme == 7) || url.size() == scheme
            || url.find_first_of("?# ") != std::string::npos)
            return Problem{"--node must be a URL such as http://127.0.0.1:6553, not \"" + withoutPassword(url) + "\"."};
        url.erase(url.find_last_not_of('/') + 1);
    }
    for (const auto &[option, path, file] : {std::tuple("--token-file", arguments.tokenFile, &nodes.tokenFile),
                                             std::tuple("--ca", arguments.certificates, &nodes.certificates)}) {
        if (const std::optional<Problem> problem = path.empty() ? std::nullopt : file->open(path))
            return Problem{std::string(option) + ": " + problem->text};
    }
    return std::nullopt;
}

std::optional<Problem> readPaths(const Arguments &arguments)
{
    std::vector<std::string> paths = arguments.paths;
    if (!arguments.path.empty())
        paths.push_back(arguments.path);
    for (const std::string &path : paths) {
        const bool isPrintable = std::all_of(path.begin(), path.end(), [](char c) { return c > ' ' && c < 0x7f; });
        if (!path.starts_with('/') || !isPrintable)
            return Problem{"The path must begin with a slash, such as /app/shop, not \"" + path + "\"."};
    }
    return std::nullopt;
}

/// Checks the arguments of put, edit and restore.
std::optional<Problem> checkFileArguments(const std::string &command, const Arguments &arguments)
{
    const std::string &path = arguments.path;
    const bool isApplication = matchesPath(path, {"/app/*", "/app/*/config"}) && isName(nameInPath(path));
    if (command == "edit" && (!isApplication || path.find('?') != std::string::npos))
        return Problem{"edit needs an application, such as /app/shop, not \"" + path + "\"."};
    if (!arguments.nodes.copies.empty() && hasParameter(path, "copies"))
        return Problem{"Use either --copies or ?copies= in the path, not both."};
    if (command == "put" && arguments.file == "-" && (arguments.tokenFile == "-" || arguments.certificates == "-"))
        return Problem{"The standard input can be read only once: name a FILE."};
    if (command == "restore" && arguments.file == "-" && (arguments.tokenFile == "-" || arguments.certificates == "-"))
        return Problem{"The standard input can be read only once: name a BACKUP."};
    if (arguments.format.empty())
        return std::nullopt;
    if (!parseFormat(arguments.format))
        return Problem{"--format must be " + formatNames() + ", not \"" + arguments.format + "\"."};
    if (command == "put" && (!isConfigPath(path) || hasParameter(path, "format")))
        return Problem{"--format needs a path such as /app/shop/config, not \"" + path + "\"."};
    return std::nullopt;
}

std::optional<Problem> readArguments(const std::string &command, Arguments &arguments)
{
    if (std::optional<Problem> problem = checkLabels(arguments.labels))
        return problem;
    if (!arguments.command.empty() && command != "run" && command != "watch")
        return Problem{"Only run and watch have a \"--\" and a command after it."};
    std::optional<Problem> problem = readNodes(arguments);
    if (!problem)
        problem = readPaths(arguments);
    if (!problem)
        problem = checkFileArguments(command, arguments);
    if (!problem && command == "run")
        problem = readRunOptions(arguments.run, arguments.command);
    return problem;
}

int execute(const std::string &command, const Arguments &arguments)
{
    if (command == "run")
        return run(arguments.nodes, arguments.run.run);
    if (command == "watch")
        return watchResource(arguments.nodes, arguments.path, arguments.command);
    if (command == "edit")
        return editApplication(
            arguments.nodes,
            {nameInPath(arguments.path), parseFormat(arguments.format), arguments.keptFile, arguments.printsJson});
    if (command == "restore")
        return restoreBackup(arguments.nodes,
                             {.backup = arguments.file,
                              .paths = arguments.paths,
                              .isDryRun = arguments.isDryRun,
                              .prunes = arguments.prunes,
                              .isConfirmed = arguments.isConfirmed,
                              .printsJson = arguments.printsJson});
    Commands commands(arguments.nodes, arguments.printsJson);
    if (command == "get" && arguments.labels.empty() && arguments.host.empty())
        return commands.get(arguments.path);
    if (command == "get")
        return commands.getConfiguration(arguments.path, {arguments.labels, arguments.host});
    if (command == "put")
        return commands.put(arguments.path, arguments.file, parseFormat(arguments.format));
    if (command == "delete")
        return commands.remove(arguments.path);
    if (command == "members")
        return commands.showMembers();
    if (command == "export")
        return commands.exportResources(arguments.paths);
    return commands.importResources(arguments.file, arguments.isDryRun);
}

} // namespace

int main(int argc, char **argv)
{
    // The words after "--" belong to another program, so they are not parsed.
    char **end = std::find(argv + 1, argv + argc, std::string_view("--"));
    Arguments arguments;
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
    const std::string command = app.get_subcommands().front()->get_name();
    if (const std::optional<Problem> problem = readArguments(command, arguments)) {
        log(problem->text);
        return WrongUsage;
    }
    std::signal(SIGPIPE, SIG_IGN); // A node that closes a connection must not end this process.
    curl_global_init(CURL_GLOBAL_DEFAULT);
    const int exitCode = execute(command, arguments);
    if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0)
        return exitCode;
    log("The output cannot be written.");
    return Failure;
}
