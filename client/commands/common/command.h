// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "base/exitcode.h"
#include "net/nodes.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace nesoi::client
{

/// What a shell offers for a value.
struct Completion {
    enum class Kind : std::uint8_t { Nothing, Words, Commands, Contexts, Environments, Files, Folders, Paths };

    Kind kind = Kind::Nothing;
    /// For Words, these words. For Paths, patterns such as "/app/*/config", in which an asterisk stands for the names
    /// that the cluster has there.
    std::vector<std::string> words{};
    std::string root{}; ///< For Paths: the beginning that the user leaves out, such as "/app/"
    bool hasFileAfterSign = false; ///< The name of a file follows after "=".
};

/// An option or an argument of a command. The parser, the help and the completion all follow this description.
struct Option {
    /// A bool makes a flag. A vector takes any number of values.
    using Target = std::variant<bool *, int *, double *, std::string *, std::optional<std::string> *,
                                std::vector<std::string> *>;

    struct Range {
        double min = 0;
        double max = 0;
    };

    /// "--dry-run" or "--host HOST" for an option, "PATH" for an argument, and "[FILE]" for one that can be left out.
    /// A value with the name SECONDS can also be a duration, which arrives as its number of seconds.
    std::string synopsis;
    Target target; ///< Gets the value
    std::string help; ///< Its lines have at most 55 characters.
    Completion completion{};
    std::string needs{}; ///< The name of an earlier option, without which this one is an error
    std::vector<std::string> excludes{}; ///< The names of earlier options, with which this one is an error
    Range range{}; ///< The limits for an int or a double
    bool refusesEmptyValue = false; ///< An unset variable of a script must not select the default.
    bool hasCommas = false; ///< Commas separate several values.
    bool canBeInFile = true; ///< False: it is an error in the file of --config.
    bool preventsWrites = false; ///< It is the flag of dryRunOption().
    bool isOfRollout = false; ///< The help lists it below a heading of its own.
    /// Optional; returns what is wrong with a value as a phrase, or an empty text. The parser calls it.
    std::function<std::string(const std::string &)> checkValue{};
    /// Optional; checks the target before Command::check, also if the option is missing.
    std::function<std::optional<Error>()> check{};

    [[nodiscard]] bool isArgument() const { return !synopsis.starts_with('-'); }
    [[nodiscard]] bool isOptionalArgument() const { return synopsis.starts_with('['); }
    [[nodiscard]] bool isFlag() const { return std::holds_alternative<bool *>(target); }
    [[nodiscard]] bool isList() const { return std::holds_alternative<std::vector<std::string> *>(target); }
    [[nodiscard]] bool takesSeconds() const { return synopsis.ends_with(" SECONDS"); }
    /// Returns "--host" or "FILE".
    [[nodiscard]] std::string name() const
    {
        return isOptionalArgument() ? synopsis.substr(1, synopsis.size() - 2) : synopsis.substr(0, synopsis.find(' '));
    }
};

/// The values of the options that all commands have.
struct CommonOptions {
    Nodes nodes; ///< Complete when Command::check is called
    // chooseNodes() completes these five from the variables and the settings.
    std::optional<std::string> tokenFile;
    std::optional<std::string> tokenCommand;
    std::optional<std::string> certificates;
    std::optional<std::string> contextFile;
    std::string context; ///< The name of the context in use; empty if there is none
    std::string optionsFile; ///< The value of --config, for a command that has this option
    double waitReady = -1; ///< The seconds of --wait-ready; negative if the option is missing
    bool printsJson = false;
    bool printsContext = false; ///< --as-context, for a command that has this option
    std::vector<std::string> program; ///< The words after "--"
    bool hasDashes = false; ///< Even if no word follows them

    /// Returns the time of --wait-ready, if it is given. Even for 0, it leaves a node the time to respond.
    [[nodiscard]] std::optional<std::chrono::milliseconds> waitLimit() const
    {
        if (waitReady < 0)
            return std::nullopt;
        return std::chrono::milliseconds(std::llround(std::max(waitReady, 1.0) * 1000));
    }
    [[nodiscard]] bool readsInput() const { return tokenFile == "-" || certificates == "-" || contextFile == "-"; }
};

/// A command of `nesoi`. Its functions own the variables to which its options point.
struct Command {
    struct Example {
        std::string purpose;
        std::string line;
    };

    std::string name; ///< "get", or "token list" for a command of the group "token", which comes earlier in the table
    std::vector<std::string> synonyms; ///< What other tools call it. They only lead to a suggestion.
    std::string summary; ///< Empty for a command that the help and the completion do not show
    std::string task; ///< Its heading in the help of the program. makeCommands() sets it.
    std::vector<Option> options; ///< With the arguments
    std::string program; ///< The usage of the words after "--"; empty if the command takes none
    /// Optional; replaces the parser's message about unexpected words, which quotes them. They may be a secret.
    std::string unexpectedWordsMessage;
    std::vector<Example> examples;
    bool usesNodes = true; ///< False: the options for the nodes are not checked, and their files are not read.
    bool waitsItself = false; ///< True: it runs at once, and follows --wait-ready on its own.
    ExitCode outputFailure = Failure; ///< The exit code if the output cannot be written, or memory runs out
    /// Optional; checks the options together, and completes what follows from them. An error is WrongUsage.
    std::function<std::optional<Error>()> check;
    std::function<int()> run; ///< Returns the exit code. It is empty for a group of commands.

    [[nodiscard]] bool isGroup() const { return !run; }
    /// Returns "token" for "token list", and an empty text for "get".
    [[nodiscard]] std::string group() const { return name.substr(0, name == word() ? 0 : name.find(' ')); }
    /// Returns "list" for "token list".
    [[nodiscard]] std::string word() const { return name.substr(name.find(' ') + 1); }
};

/// Returns all commands in the order of the help. They refer to `common`.
std::vector<Command> makeCommands(CommonOptions &common);

} // namespace nesoi::client
