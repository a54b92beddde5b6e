// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Checks the value of an option, and converts a duration. Returns what is wrong as a phrase, or an empty text.
std::string convertValue(const Option &option, std::string &value);

/// One call of `nesoi`: parses its words by the table of commands, and runs the command that they name.
class CommandLine
{
public:
    CommandLine() = default;
    CommandLine(const CommandLine &) = delete;
    CommandLine &operator=(const CommandLine &) = delete;

    /// Parses and checks the words after the name of the program. Returns an exit code if there is nothing more to do,
    /// as after an error or --help.
    std::optional<int> parse(std::vector<std::string> words);
    /// Returns the exit code. Precondition: parse() has returned nothing.
    [[nodiscard]] int run();

    /// Returns null if no command has this name.
    [[nodiscard]] const Command *find(const std::string &name) const;
    /// Returns the commands that the help of a group shows, or that of the program.
    [[nodiscard]] std::vector<const Command *> listedCommands(const std::string &group = {}) const;
    /// Returns a message that suggests similar commands.
    [[nodiscard]] std::string describeUnknownCommand(const std::string &name) const;

private:
    [[nodiscard]] std::string describeGroup(const Command &group) const;
    std::optional<Error> check();
    int runWhenReady();

    CommonOptions m_common;
    std::vector<Command> m_commands = makeCommands(m_common);
    Command m_onlyWaiting; ///< For --wait-ready without a command
    const Command *m_chosen = nullptr;
};

} // namespace nesoi::client
