// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/commandline.h"

#include <memory>

namespace nesoi::client
{

namespace
{

int printHelp(std::vector<std::string> words)
{
    CommandLine line;
    std::string name;
    for (const std::string &word : words)
        name += (name.empty() ? "" : " ") + word;
    if (!words.empty() && line.find(name) == nullptr)
        return logError(line.describeUnknownCommand(name), WrongUsage);
    words.emplace_back("--help");
    return line.parse(words).value_or(Success);
}

} // namespace

Command makeHelpCommand(CommonOptions & /*common*/)
{
    const auto words = std::make_shared<std::vector<std::string>>();
    Command command;
    command.name = "help";
    command.summary = "Shows the options and examples of a command";
    command.options = {{"[COMMAND]", words.get(), "Default: lists all commands", {Completion::Kind::Commands}}};
    command.examples = {{"Show how to roll out a change", "nesoi help rollout"}};
    command.usesNodes = false;
    command.run = [words] { return printHelp(*words); };
    return command;
}

} // namespace nesoi::client
