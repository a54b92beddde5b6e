// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/commandline.h"

#include <memory>

namespace nesoi
{

namespace
{

int printHelp(const std::optional<std::string> &name)
{
    CommandLine line;
    if (!name)
        return line.parse({"--help"}).value_or(Success);
    if (line.find(*name) != nullptr)
        return line.parse({*name, "--help"}).value_or(Success);
    log(line.describeUnknownCommand(*name));
    return WrongUsage;
}

} // namespace

Command makeHelpCommand(CommonOptions & /*common*/)
{
    const auto name = std::make_shared<std::optional<std::string>>();
    Command command;
    command.name = "help";
    command.summary = "Shows the options and examples of a command";
    command.options = {{"[COMMAND]", name.get(), "Default: lists all commands", {Completion::Kind::Commands}}};
    command.examples = {{"Show how to roll out a change", "nesoi help rollout"}};
    command.usesNodes = false;
    command.run = [name] { return printHelp(*name); };
    return command;
}

} // namespace nesoi
