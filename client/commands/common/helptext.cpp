// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/helptext.h"

#include <algorithm>
#include <functional>

namespace nesoi::client
{

namespace
{

constexpr const char *secondsHelp = "SECONDS is a number, or a duration such as 90s, 5m or 1h30m.\n";

/// Returns what follows the name of a command in its usage.
std::string usageOf(const Command &command)
{
    std::string usage = command.isGroup() ? "COMMAND [OPTION]... [ARGUMENT]..." : "[OPTION]...";
    for (const Option &option : command.options) {
        if (option.isArgument())
            usage += ' ' + option.synopsis + (option.isList() ? "..." : "");
    }
    return command.program.empty() ? usage : usage + ' ' + command.program;
}

std::string footerOf(const Command &command)
{
    std::string footer = std::ranges::any_of(command.options, &Option::takesSeconds) ? secondsHelp : "";
    if (command.usesNodes)
        footer += "All commands also have --node, --token-file, --ca, --context and --json: nesoi --help\n";
    footer += footer.empty() ? "Examples:" : "\nExamples:";
    for (const auto &[purpose, line] : command.examples)
        footer.append("\n  # ").append(purpose).append("\n  $ ").append(line);
    return footer;
}

std::string footerOfProgram()
{
    return "Instead of --node, --token-file, --ca and --context, you can set the variables NESOI_NODE\n"
           "(with commas between several URLs), NESOI_TOKEN_FILE, NESOI_CA and NESOI_CONTEXT.\n"
           "NESOI_TOKEN can hold the token itself. There are also NESOI_CONTEXT_FILE,\n"
           "NESOI_TOKEN_COMMAND and NESOI_TOKEN_NAME.\n"
        + std::string(secondsHelp)
        + "`nesoi help COMMAND` shows the options of a command, and more examples.\n\n"
          "Examples:\n"
          "  $ nesoi put /app/shop/config application.yml\n"
          "  $ nesoi get /app/shop server.port\n"
          "  $ nesoi rollout /app/shop application.yml --reason \"larger pool\"\n"
          "  $ nesoi run --app shop=/etc/shop.yml --on-change HUP -- ./shop-server";
}

/// Returns a name with its description in a second column.
std::string formatHelpRow(const std::string &name, const std::string &description, std::size_t column = 29)
{
    const std::string indent(column, ' ');
    std::string row = "  " + name;
    row += row.size() < indent.size() ? indent.substr(row.size()) : '\n' + indent;
    for (const char c : description)
        row.append(1, c).append(c == '\n' ? indent : "");
    return row + '\n';
}

std::string formatOptionRows(const std::vector<Option> &options, const std::function<bool(const Option &)> &isWanted)
{
    std::string rows;
    for (const Option &option : options) {
        if (isWanted(option))
            rows += formatHelpRow(option.isArgument() ? option.name() : option.synopsis, option.help);
    }
    return rows;
}

std::string formatHelpSection(const std::string &heading, const std::string &rows)
{
    return rows.empty() ? "" : '\n' + heading + ":\n" + rows;
}

/// Returns the part of --help-all for a command, or for a group with its commands.
std::string formatExpandedHelp(const CommandLine &line, const Command &command)
{
    std::string text = formatOptionRows(command.options, &Option::isArgument)
        + formatOptionRows(command.options, std::not_fn(&Option::isArgument));
    for (const Command *member : line.listedCommands(command.name))
        text += formatExpandedHelp(line, *member);
    return "\nnesoi " + command.name + ' ' + usageOf(command) + ":\n  " + command.summary + '\n'
        + (text.empty() ? "" : '\n' + text);
}

/// Lists the commands of a group, or those of the program by their tasks.
std::string formatCommandList(const CommandLine &line, const std::string &group)
{
    constexpr std::size_t summaryColumn = 15;
    std::string text;
    std::string lastHeading;
    for (const Command *command : line.listedCommands(group)) {
        const std::string heading = group.empty() ? command->task : "Commands";
        const std::string row = formatHelpRow(command->word(), command->summary, summaryColumn);
        text += heading == lastHeading ? row : formatHelpSection(heading, row);
        lastHeading = heading;
    }
    return text;
}

} // namespace

std::string formatHelp(const CommandLine &line, const std::vector<Option> &general, const std::string &name,
                       bool isExpanded)
{
    const Command *command = line.find(name);
    const std::vector<Option> &options = command != nullptr ? command->options : general;
    std::string flags = formatHelpRow("-h, --help", "Shows this help; after a command, that of the command")
        + formatHelpRow("--help-all", "Shows the help of all commands");
    if (command == nullptr)
        flags += formatHelpRow("--version", "Shows the version");
    const auto isOrdinary = [](const Option &option) { return !option.isArgument() && !option.isOfRollout; };
    std::string body = formatHelpSection("Arguments", formatOptionRows(options, &Option::isArgument))
        + formatHelpSection("Options", flags + formatOptionRows(options, isOrdinary))
        + formatHelpSection("Options of the rollout", formatOptionRows(options, &Option::isOfRollout));
    if (isExpanded) {
        std::string commands;
        for (const Command *member : line.listedCommands(name))
            commands += formatExpandedHelp(line, *member) + '\n';
        body += formatHelpSection("Commands", commands);
    } else {
        body.insert(0, formatCommandList(line, name));
    }

    if (command != nullptr)
        return command->summary + "\nUsage: nesoi " + name + ' ' + usageOf(*command) + '\n' + body + '\n'
            + footerOf(*command) + '\n';
    return "Client of Nesoi, the configuration and service discovery server\n"
           "Usage: nesoi [OPTION]... COMMAND [ARGUMENT]...\n"
        + body + '\n' + footerOfProgram() + '\n';
}

} // namespace nesoi::client
