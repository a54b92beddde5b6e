// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The only source that includes CLI11, whose header is slow to compile.

#include "commands/common/commandline.h"
#include "base/outofmemory.h"
#include "base/output.h"
#include "buildversion.h"
#include "commands/common/helptext.h"
#include "commands/common/hints.h"
#include "commands/common/nodeoptions.h"
#include "commands/common/options.h"
#include "commands/common/optionsfile.h"
#include "common/text/duration.h"
#include "common/text/spelling.h"
#include "net/readynode.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <iterator>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns Command::name, or an empty text for the program itself.
std::string commandNameOf(const CLI::App *app)
{
    if (app->get_parent() == nullptr)
        return {};
    const std::string group = commandNameOf(app->get_parent());
    return group.empty() ? app->get_name() : group + ' ' + app->get_name();
}

/// Returns the name of the command that the parsed words have selected, or an empty text.
std::string selectedName(const CLI::App *app)
{
    return app->get_subcommands().empty() ? commandNameOf(app) : selectedName(app->get_subcommands().front());
}

/// Replaces a duration by its number of seconds, such as "90" or "0.5". Keeps all other texts.
void convertDuration(std::string &text)
{
    if (const auto duration = parseDuration(text)) {
        text = std::to_string(duration->count() / 1000);
        if (const auto rest = duration->count() % 1000; rest != 0)
            text += '.' + std::to_string(1000 + rest).substr(1);
    }
}

std::string describeSeconds(const Option &option)
{
    const auto format
        = [](double seconds) { return formatDuration(std::chrono::milliseconds(std::llround(seconds * 1000))); };
    return std::string(std::holds_alternative<int *>(option.target) ? "Use whole seconds" : "Use seconds")
        + " or a duration such as 90s, 5m or 1h30m, from " + format(option.range.min) + " to "
        + format(option.range.max);
}

/// CLI11 would take an argument such as "[0].ports=[80,443]" for a list. So it gets a NUL, which no word can have.
void protectBrackets(std::vector<std::string> &words)
{
    for (std::string &word : words) {
        if (word.starts_with('[') && word.ends_with(']'))
            word += '\0';
    }
}

CLI::Option *addTarget(CLI::App &app, const Option &option, bool *target)
{
    return app.add_flag(option.name(), *target, option.help);
}

/// CLI11 itself would take an empty value for a missing one.
CLI::Option *addTarget(CLI::App &app, const Option &option, std::optional<std::string> *target)
{
    return app.add_option_function<std::string>(
        option.name(), [target](const std::string &value) { *target = value; }, option.help);
}

CLI::Option *addTarget(CLI::App &app, const Option &option, auto *target)
{
    return app.add_option(option.name(), *target, option.help);
}

/// The options must live as long as the parser.
void addOptions(CLI::App &app, const std::vector<Option> &options)
{
    for (const Option &option : options) {
        CLI::Option *added = std::visit([&](auto *target) { return addTarget(app, option, target); }, option.target);
        added->transform(CLI::Validator([&option](std::string &value) { return convertValue(option, value); }, ""));
#if CLI11_VERSION_MAJOR * 100 + CLI11_VERSION_MINOR >= 206
        // Values are stored before requirements are checked, as in earlier releases. parseWordsBeforeFile() needs that.
        added->callback_priority(CLI::CallbackPriority::PreRequirementsCheck);
#endif
        if (option.isArgument())
            added->required(!option.isOptionalArgument());
        else if (option.isList())
            added->allow_extra_args(false);
        if (!option.isArgument() && !option.isFlag()) // The message about a missing value names it.
            added->type_name(option.synopsis.substr(option.name().size() + 1));
        if (option.hasCommas)
            added->delimiter(',');
        if (!option.needs.empty())
            added->needs(app.get_option(option.needs));
        for (const std::string &name : option.excludes)
            added->excludes(app.get_option(name));
    }
}

void addCommands(CLI::App &app, const std::vector<Command> &commands)
{
    app.require_subcommand(0, 1);
    app.fallthrough(); // General options can also come after the command.
    for (const Command &command : commands) {
        CLI::App *group = command.group().empty() ? &app : app.get_subcommand(command.group());
        CLI::App *added = group->add_subcommand(command.word(), command.summary);
        addOptions(*added, command.options);
    }
}

void parseWords(CLI::App &app, std::vector<std::string> words)
{
    std::ranges::reverse(words); // CLI11 takes them from the end.
    protectBrackets(words);
    app.parse(words);
}

/// Like parseWords(), but an option may lack one that it needs if there is a file that can have it.
void parseWordsBeforeFile(CLI::App &app, const std::vector<std::string> &words, const CommonOptions &common)
{
    try {
        parseWords(app, words);
    } catch (const CLI::RequiresError &) {
        if (common.optionsFile.empty())
            throw;
    }
}

/// Returns whether the words select a command that takes no program, and do not end before the value of an option.
bool awaitsArguments(const CommandLine &line, CLI::App &app, const std::vector<std::string> &words)
{
    try {
        parseWords(app, words);
    } catch (const CLI::ParseError &error) { // The real parse reports it, unless the arguments were missing.
        if (dynamic_cast<const CLI::ArgumentMismatch *>(&error) != nullptr)
            return false;
    }
    const Command *command = line.find(selectedName(&app));
    return command != nullptr && command->program.empty();
}

/// Returns the message of the parser, without the marks of the words after "--".
std::string describeParseError(const CLI::ParseError &error, std::vector<std::string> unexpected)
{
    std::size_t marks = 0;
    for (std::string &word : unexpected)
        marks += std::erase(word, '\0');
    return marks > 0 && dynamic_cast<const CLI::ExtrasError *>(&error) != nullptr ? CLI::ExtrasError(unexpected).what()
                                                                                  : error.what();
}

/// Returns the names of the options in the parsed words.
std::set<std::string> givenOptions(const CLI::App *app)
{
    std::set<std::string> names;
    for (const CLI::Option *option : app->parse_order())
        names.insert(option->get_name());
    for (const CLI::App *command : app->get_subcommands())
        names.merge(givenOptions(command));
    return names;
}

/// Returns "a, b or c". last: what stands before the last name.
std::string listNames(const std::vector<std::string> &names, const char *last)
{
    std::string text;
    for (const std::string &name : names)
        text.append(text.empty() ? "" : &name == &names.back() ? last : ", ").append(name);
    return text;
}

/// Returns what to do after an error of the parser. command: null if the words name none.
std::string adviceForUsage(const Command *command, const std::vector<Option> &general,
                           const std::vector<std::string> &unexpected)
{
    std::string hint
        = hintForOption(unexpected, command != nullptr ? joinOptions({command->options, general}) : general);
    if (command != nullptr && unexpected.size() == 1 && !unexpected.front().starts_with('-'))
        hint = hintForPhrase(command->name + " PATH KEY");
    const auto hasOneHyphen = [](const std::string &word) { return word.starts_with('-') && !word.starts_with("--"); };
    if (hint.empty() && command != nullptr && command->program.empty() && std::ranges::any_of(unexpected, hasOneHyphen))
        hint = "If an argument begins with a hyphen, write -- before it.";
    return (hint.empty() ? "" : hint + ' ')
        + (command != nullptr ? "`nesoi " + command->name + " --help` lists the arguments and options."
                              : "`nesoi --help` lists the commands and options.");
}

/// Logs a hint if the word after the command, or one of its options, belongs to another tool. command: may be null.
void logHintForArgument(const Command *command, const std::vector<std::string> &words)
{
    const auto name = command != nullptr ? std::ranges::find(words, command->name) : words.end();
    if (name == words.end())
        return;
    for (auto word = name + 1; word != words.end(); ++word) {
        if (word != name + 1 && !word->starts_with("--"))
            continue;
        if (const std::string hint = hintForPhrase(*name + ' ' + word->substr(0, word->find('='))); !hint.empty())
            return log(hint);
    }
}

} // namespace

std::string convertValue(const Option &option, std::string &value)
{
    if (value.ends_with('\0')) // See protectBrackets().
        value.pop_back();
    if (value.starts_with('\0')) // See CommandLine::parse().
        value.erase(0, 1);
    const std::string given = value;
    if (option.refusesEmptyValue && value.empty())
        return "The value is empty";
    if (option.takesSeconds())
        convertDuration(value);
    std::string problem;
    if (std::holds_alternative<int *>(option.target))
        problem = CLI::Range(static_cast<int>(option.range.min), static_cast<int>(option.range.max))(value);
    else if (std::holds_alternative<double *>(option.target) && std::isnan(std::strtod(value.c_str(), nullptr)))
        problem = "The value is not a number"; // CLI::Range would accept it.
    else if (std::holds_alternative<double *>(option.target))
        problem = CLI::Range(option.range.min, option.range.max)(value);
    if (!problem.empty())
        return option.takesSeconds() ? describeSeconds(option) + ", not \"" + given + '"' : problem;
    return option.checkValue ? option.checkValue(value) : "";
}

std::optional<int> CommandLine::parse(std::vector<std::string> words)
{
    exitIfOutOfMemory(Failure);
    // The words after "--" are no options. They are another program, or else the remaining arguments.
    if (const auto dashes = std::ranges::find(words, "--"); dashes != words.end()) {
        m_common.hasDashes = true;
        m_common.program.assign(dashes + 1, words.end());
        words.erase(dashes, words.end());
    }
    const std::vector<Option> general = generalOptions(m_common);
    CLI::App app("", "nesoi");
    app.formatter_fn([&](const CLI::App *shown, const std::string & /*name*/, CLI::AppFormatMode mode) {
        return formatHelp(*this, general, commandNameOf(shown), mode == CLI::AppFormatMode::All);
    });
    app.set_help_all_flag("--help-all");
    app.set_version_flag("--version", std::string("nesoi ") + buildVersion());
    addOptions(app, general);
    addCommands(app, m_commands);
    if (m_common.hasDashes && awaitsArguments(*this, app, words)) {
        // A NUL marks them, because CLI11 ignores "--" after the first value of a list.
        for (const std::string &word : std::exchange(m_common.program, {}))
            words.push_back('\0' + word);
    }
    std::optional<OptionsFile> file;
    try {
        parseWordsBeforeFile(app, words, m_common);
        if (!m_common.optionsFile.empty()) {
            file.emplace(m_common.optionsFile, joinOptions({find(selectedName(&app))->options, general}),
                         givenOptions(&app));
            if (!file->read([](const Option &option, std::string value) { return convertValue(option, value); }))
                return WrongUsage;
            std::ranges::copy(file->words(), std::back_inserter(words));
            parseWords(app, words);
        }
    } catch (const CLI::Success &request) { // --help and --version
        if (request.get_name() == "CallForVersion")
            logHintForArgument(find(selectedName(&app)), words);
        return app.exit(request);
    } catch (const CLI::ParseError &error) {
        const std::vector<std::string> unknown = app.remaining();
        const Command *selected = find(selectedName(&app));
        if (selected == nullptr && !unknown.empty() && !unknown.front().starts_with('-'))
            log(describeUnknownCommand(unknown.front()));
        else if (selected != nullptr && selected->isGroup())
            log(describeGroup(*selected));
        else if (selected != nullptr && !selected->unexpectedWordsMessage.empty() && app.remaining_size(true) > 0)
            log(selected->unexpectedWordsMessage);
        else
            log(describeParseError(error, app.remaining(true)) + ". "
                + adviceForUsage(selected, general, app.remaining(true)));
        logHintForArgument(selected, words);
        return WrongUsage;
    }
    if (app.get_subcommands().empty() && !m_common.waitLimit())
        return logError("Name a command, such as `nesoi members`. `nesoi --help` lists all of them.", WrongUsage);
    m_onlyWaiting.run = [] { return Success; };
    m_chosen = app.get_subcommands().empty() ? &m_onlyWaiting : find(selectedName(&app));
    exitIfOutOfMemory(m_chosen->outputFailure);
    const std::optional<Error> problem = check();
    if (!problem)
        return std::nullopt;
    log(file ? file->withPlace(problem->text) : problem->text);
    logHintForArgument(m_chosen, words);
    return WrongUsage;
}

std::string CommandLine::describeGroup(const Command &group) const
{
    std::vector<std::string> words;
    for (const Command *command : listedCommands(group.name))
        words.push_back(command->word());
    return "Use nesoi " + group.name + ' ' + listNames(words, " or ") + ". `nesoi help " + group.name
        + "` explains them.";
}

std::optional<Error> CommandLine::check()
{
    if (m_chosen->isGroup())
        return Error{describeGroup(*m_chosen)};
    std::optional<Error> problem = m_chosen->usesNodes ? chooseNodes(m_common) : std::nullopt;
    if (m_chosen->usesNodes && !problem)
        problem = openCredentialFiles(m_common);
    for (const Option &option : m_chosen->options) {
        if (!problem && option.check)
            problem = option.check();
    }
    return !problem && m_chosen->check ? m_chosen->check() : problem;
}

int CommandLine::runWhenReady()
{
    const bool waits = m_chosen->usesNodes && !m_chosen->waitsItself;
    return !waits || awaitReadyNode(m_common.nodes, m_common.waitLimit()) ? m_chosen->run() : NoNode;
}

int CommandLine::run()
{
    const int exitCode = runWhenReady();
    const bool hasPrinted = std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
    const auto isDryRun
        = [](const Option &option) { return option.preventsWrites && *std::get<bool *>(option.target); };
    if (std::ranges::any_of(m_chosen->options, isDryRun))
        log("Nothing was written, because this is a dry run.");
    return hasPrinted ? exitCode : logError("The output cannot be written.", m_chosen->outputFailure);
}

const Command *CommandLine::find(const std::string &name) const
{
    const auto found = std::ranges::find(m_commands, name, &Command::name);
    return found != m_commands.end() ? &*found : nullptr;
}

std::vector<const Command *> CommandLine::listedCommands(const std::string &group) const
{
    std::vector<const Command *> listed;
    for (const Command &command : m_commands) {
        if (!command.summary.empty() && command.group() == group)
            listed.push_back(&command);
    }
    return listed;
}

std::string CommandLine::describeUnknownCommand(const std::string &name) const
{
    const std::string cause = "There is no command \"" + name + "\". ";
    std::string word = toLowerCase(name);
    if (const std::string hint = hintForPhrase(word); !hint.empty())
        return cause + hint;
    std::vector<std::string> names;
    for (const Command *command : listedCommands()) {
        names.push_back(command->name);
        if (std::ranges::count(command->synonyms, word) > 0)
            word = command->name;
    }
    std::ranges::sort(names);
    const std::string similar = word.empty() ? "" : listNames(similarNames(word, names), " or ");
    return cause + (similar.empty() ? "" : "Did you mean " + similar + "? ") + "`nesoi help` lists all commands.";
}

} // namespace nesoi::client
