// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// `nesoi __complete INDEX -- nesoi WORD...` tells the scripts of completion.cpp what to offer for the word with this
// index. Its first line is one of these:
//
//   words       The other lines are whole words. A tab and a description may follow each.
//   files       The shell offers files, after the last "=" if the word has one.
//   folders     The same with folders.
//   program N   The words from index N on are the command line of another program.

#include "base/output.h"
#include "commands/common/clusterpaths.h"
#include "commands/common/commandline.h"
#include "commands/common/nodeoptions.h"
#include "commands/common/options.h"
#include "commands/common/projectfile.h"
#include "net/contexts.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <sstream>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Follows an unfinished command line word by word. It skips what is wrong, which the parser would refuse.
class Completer
{
public:
    explicit Completer(CommonOptions &common)
        : m_common(common)
        , m_options(generalOptions(common))
    {
    }

    /// Returns the lines of the output.
    std::vector<std::string> complete(const std::vector<std::string> &words, std::size_t index);

private:
    [[nodiscard]] bool hasCommand() const { return m_command != nullptr && !m_command->isGroup(); }
    [[nodiscard]] const Option *findOption(const std::string &name) const;
    [[nodiscard]] const Option *nextArgument() const;
    void read(const std::string &word);
    void keepValue(const Option &option, std::string value);
    Nodes *usableNodes();
    [[nodiscard]] std::vector<std::string> optionNames() const;
    std::vector<std::string> offerValues(const Completion &completion, const std::string &value);

    CommonOptions &m_common;
    CommandLine m_line;
    const Command *m_command = nullptr;
    std::string m_group; ///< Its commands are offered.
    std::vector<Option> m_options; ///< The general ones, and those of the command
    const Option *m_pending = nullptr; ///< The next word is the value of this option.
    std::size_t m_arguments = 0; ///< The number of arguments so far
    bool m_hasDashes = false; ///< "--" has ended the options.
};

const Option *Completer::findOption(const std::string &name) const
{
    const auto found = std::ranges::find(m_options, name, &Option::name);
    return found != m_options.end() ? &*found : nullptr;
}

const Option *Completer::nextArgument() const
{
    std::size_t position = 0;
    for (const Option &option : m_options) {
        if (option.isArgument() && (position++ == m_arguments || option.isList()))
            return &option;
    }
    return nullptr;
}

void Completer::read(const std::string &word)
{
    if (m_pending != nullptr) {
        keepValue(*std::exchange(m_pending, nullptr), word);
    } else if (word == "--" && !m_hasDashes) {
        m_hasDashes = true;
    } else if (word.starts_with("--") && !m_hasDashes) {
        const std::size_t sign = word.find('=');
        const Option *option = findOption(word.substr(0, sign));
        if (option != nullptr && sign != std::string::npos)
            keepValue(*option, word.substr(sign + 1));
        else if (option != nullptr && !option->isFlag())
            m_pending = option;
    } else if (hasCommand()) {
        ++m_arguments;
        if (const Command *group = m_line.find(word); group != nullptr && m_command->name == "help")
            m_group = group->name;
    } else if (const Command *command = m_line.find(m_group.empty() ? word : m_group + ' ' + word)) {
        m_group = command->isGroup() ? command->name : "";
        m_command = command;
        m_options = joinOptions({m_options, command->options});
    }
}

/// Keeps the values that say how to reach the nodes.
void Completer::keepValue(const Option &option, std::string value)
{
    std::vector<std::string> &urls = m_common.nodes.urls;
    if (option.target == Option::Target(&urls)) {
        std::istringstream list(value + ',');
        for (std::string url; std::getline(list, url, ',');)
            urls.push_back(url);
    } else if (option.target == Option::Target(&m_common.context)) {
        m_common.context = std::move(value);
    } else if (const auto *text = std::get_if<std::optional<std::string> *>(&option.target)) {
        if (const char *home = std::getenv("HOME"); home != nullptr && value.starts_with("~/"))
            value.replace(0, 1, home); // The shell has not expanded the words yet.
        **text = std::move(value);
    }
}

/// Returns null if the options for the nodes are wrong, or name a pipe. Reading that could wait, or use up its text.
Nodes *Completer::usableNodes()
{
    const auto isPipe = [](const std::string &file) { return !file.empty() && !canBeReadAgain(file); };
    const char *variable = std::getenv("NESOI_CONTEXT_FILE");
    if (isPipe(m_common.contextFile.value_or(variable != nullptr ? variable : "")))
        return nullptr;
    if (chooseNodes(m_common) || m_common.tokenCommand) // The Tab key must not run a command.
        return nullptr;
    if (isPipe(m_common.tokenFile.value_or("")) || isPipe(m_common.certificates.value_or("")))
        return nullptr;
    return openCredentialFiles(m_common) ? nullptr : &m_common.nodes;
}

std::vector<std::string> Completer::optionNames() const
{
    std::vector<std::string> names{"--help\tShows the help"};
    if (m_command == nullptr)
        names.insert(names.end(), {"--help-all\tShows the help of all commands", "--version\tShows the version"});
    else if (!m_command->program.empty())
        names.emplace_back("--\tA program and its arguments follow");
    for (const Option &option : m_options) {
        std::string help = option.help;
        std::ranges::replace(help, '\n', ' ');
        if (!option.isArgument())
            names.push_back(option.name() + '\t' + help.substr(0, help.find(". ")));
    }
    return names;
}

std::vector<std::string> Completer::offerValues(const Completion &completion, const std::string &value)
{
    std::vector<std::string> offers;
    if (completion.kind == Completion::Kind::Words) {
        offers = completion.words;
    } else if (completion.kind == Completion::Kind::Commands) {
        for (const Command *command : m_line.listedCommands(m_group))
            offers.push_back(command->word() + '\t' + command->summary);
    } else if (completion.kind == Completion::Kind::Contexts) {
        if (const Result<ClientSettings, Error> settings = readSettings()) {
            for (const auto &[name, context] : settings->contexts)
                offers.push_back(name);
        }
    } else if (completion.kind == Completion::Kind::Environments) {
        offers = environmentNames();
    } else if (completion.kind == Completion::Kind::Paths) {
        for (const std::string &path : completePath(usableNodes(), completion.words, completion.root + value))
            offers.push_back(path.substr(completion.root.size()));
    }
    return offers;
}

std::vector<std::string> Completer::complete(const std::vector<std::string> &words, std::size_t index)
{
    for (std::size_t before = 1; before < index; ++before) {
        if (words[before] == "--" && (!hasCommand() || !m_command->program.empty()))
            return {"program " + std::to_string(before + 1)};
        read(words[before]);
    }

    const std::string word = index < words.size() ? words[index] : "";
    std::string kept; // The part of the word before the value
    const Option *option = std::exchange(m_pending, nullptr);
    bool offersOptions = option == nullptr && word.starts_with('-') && !m_hasDashes;
    if (const std::size_t sign = word.find('='); offersOptions && sign != std::string::npos) {
        option = findOption(word.substr(0, sign));
        kept = word.substr(0, sign + 1);
        offersOptions = option == nullptr;
    } else if (option == nullptr && !offersOptions && hasCommand()) {
        option = nextArgument();
        offersOptions = option == nullptr;
    }
    if (offersOptions && m_hasDashes)
        return {"words"};
    const Completion completion = option != nullptr ? option->completion : Completion{Completion::Kind::Commands};
    const std::string value = word.substr(kept.size());
    if (completion.kind == Completion::Kind::Files || (completion.hasFileAfterSign && value.contains('=')))
        return {"files"};
    if (completion.kind == Completion::Kind::Folders)
        return {"folders"};

    if (completion.kind == Completion::Kind::Paths) { // --node can also come after the cursor.
        for (std::size_t after = index + 1; after < words.size() && words[after] != "--"; ++after)
            read(words[after]);
    }
    std::vector<std::string> lines{"words"};
    for (const std::string &offer : offersOptions ? optionNames() : offerValues(completion, value)) {
        if (offer.starts_with(value))
            lines.push_back(kept + offer);
    }
    return lines;
}

int printOffers(CommonOptions &common, std::size_t index)
{
    // The lookup of a node's name can block for longer than its request may take.
    std::signal(SIGALRM, [](int) { _exit(Success); });
    alarm(static_cast<unsigned>(std::chrono::ceil<std::chrono::seconds>(completionTimeout).count()));
    for (const std::string &line : Completer(common).complete(common.program, std::min(index, common.program.size())))
        printBody(line + '\n');
    return Success;
}

} // namespace

Command makeCompleteCommand(CommonOptions &common)
{
    const auto index = std::make_shared<int>();
    Command command;
    command.name = "__complete";
    command.options
        = {{.synopsis = "INDEX", .target = index.get(), .help = "The word to complete", .range = {1, 1'000'000}}};
    command.program = "-- WORD...";
    command.examples = {{"List the applications", "nesoi __complete 2 -- nesoi get /app/"}};
    command.usesNodes = false;
    command.run = [index, &common] { return printOffers(common, static_cast<std::size_t>(*index)); };
    return command;
}

} // namespace nesoi::client
