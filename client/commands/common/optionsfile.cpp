// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/optionsfile.h"
#include "base/output.h"
#include "common/files/formats/parsers.h"
#include "common/text/encoding.h"
#include "common/text/spelling.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

namespace nesoi::client
{

namespace
{

bool excludeEachOther(const Option &a, const Option &b)
{
    return std::ranges::count(a.excludes, b.name()) > 0 || std::ranges::count(b.excludes, a.name()) > 0;
}

bool isInQuotes(std::string_view text)
{
    return (text.find_first_of("\"'") == 0 && text.find(text.front(), 1) == text.size() - 1) || text.starts_with("“");
}

/// Returns a sentence if a value probably has more than its author meant, and otherwise null.
const char *warningAboutSetting(const Option &option, const std::string &value)
{
    const auto has = [&value](const char *part) { return value.contains(part); };
    const std::size_t quote = value.find_first_of("\"'");
    // Each side of a pair such as NAME=FILE may have quotes. In commands and attributes, they have a meaning.
    const bool isPair = option.name() == "--app" || option.name() == "--template" || option.name() == "--endpoint";
    const std::size_t sign = isPair ? value.find('=') : std::string::npos;
    if (isInQuotes(value) || isInQuotes(value.substr(0, sign)) || isInQuotes(value.substr(sign + 1)))
        return "The quotes are part of the value.";
    if (std::min({value.find(" #"), value.find("\t#"), value.find(" ;")}) < quote)
        return "The value is the whole rest of the line. Put a comment on a line of its own.";
    if (has("\u00a0") || has("\u200b"))
        return "The value has an invisible character, such as a no-break space. Type it again.";
    return nullptr;
}

} // namespace

OptionsFile::OptionsFile(std::string path, std::vector<Option> options, std::set<std::string> given)
    : m_path(std::move(path))
    , m_options(std::move(options))
    , m_given(std::move(given))
{
}

bool OptionsFile::read(const ValueCheck &checkValue)
{
    constexpr std::size_t maxBytes = 65536;
    constexpr std::size_t maxProblems = 10;
    const Result<std::string, Error> bytes = readFile(m_path, maxBytes);
    if (!bytes) {
        log("--config: " + bytes.error().text);
        return false;
    }
    const std::string text = normalizeUnicode(*bytes) + '\n';
    std::map<int, Error> problems;
    std::string_view rest = text;
    for (int number = 1; !rest.empty(); ++number) {
        const std::size_t end = rest.find_first_of("\r\n");
        const std::optional<Error> problem = parseLine(number, trimBlanks(rest.substr(0, end)));
        if (problem && problems.size() < maxProblems)
            problems[number] = *problem;
        rest.remove_prefix(end + (rest.substr(end, 2) == "\r\n" ? 2 : 1));
    }
    for (auto entry = m_entries.begin(); entry != m_entries.end() && problems.size() < maxProblems; ++entry) {
        if (const char *warning = warningAboutSetting(entry->option, entry->value))
            log("Warning: " + placeOf(entry->line) + warning);
        if (const std::optional<Error> problem = checkEntry(*entry, checkValue))
            problems[entry->line] = *problem;
    }
    for (const auto &[line, problem] : problems)
        log(placeOf(line) + problem.text);
    return problems.empty();
}

std::optional<Error> OptionsFile::parseLine(int number, std::string_view line)
{
    if (line.empty() || line.starts_with('#') || line.starts_with(';'))
        return std::nullopt;
    if (std::ranges::any_of(line, [](unsigned char c) { return c < ' ' && c != '\t'; }))
        return Error{"The line has a control character. Save the file as plain text."};
    const std::size_t sign = line.find('=');
    if (sign == std::string_view::npos || sign == 0)
        return Error{"Write option = value, such as ttl = 30 or spread = true, or begin a comment with #."};
    const std::string name(trimBlanks(line.substr(0, sign)));
    const auto option = std::ranges::find(m_options, "--" + name, &Option::name);
    if (option == m_options.end())
        return unknownOption(name);
    if (!option->canBeInFile)
        return Error{"--" + name + " works only on the command line. Remove this line."};
    const std::string value(trimBlanks(line.substr(sign + 1)));
    if (!isReplaced(*option))
        m_entries.push_back({number, *option, option->isFlag() ? toLowerCase(value) : value}); // Ansible writes True.
    return std::nullopt;
}

Error OptionsFile::unknownOption(const std::string &name) const
{
    std::vector<std::string> names;
    for (const Option &option : m_options) {
        if (option.canBeInFile)
            names.push_back(option.name().substr(2));
    }
    const std::vector<std::string> similar = similarNames(toLowerCase(name), names);
    const auto isOfOption = [](char c) { return (c >= 'a' && c <= 'z') || c == '-' || c == '_'; };
    if (similar.empty() && name.size() <= 20 && std::ranges::all_of(name, isOfOption))
        return {"There is no option \"" + name + "\". --help lists the options."};
    if (similar.empty()) // A key in base64 ends with an equals sign, too.
        return {"The text before \"=\" is not an option. --help lists the options."};
    return {"There is no option \"" + name + "\". Did you mean " + similar.front() + '?'};
}

bool OptionsFile::isReplaced(const Option &option) const
{
    return std::ranges::any_of(m_options, [&](const Option &other) {
        return m_given.contains(other.name()) && (other.name() == option.name() || excludeEachOther(option, other));
    });
}

std::optional<Error> OptionsFile::checkEntry(const Entry &entry, const ValueCheck &checkValue) const
{
    const Option &option = entry.option;
    const std::string name = option.name().substr(2);
    bool hasNeeded = option.needs.empty() || entry.isOff() || m_given.contains(option.needs);
    for (const Entry &other : m_entries) {
        hasNeeded = hasNeeded || (other.option.name() == option.needs && !other.isOff());
        if (other.line >= entry.line)
            continue;
        if (!option.isList() && other.option.synopsis == option.synopsis)
            return Error{name + " is already set in line " + std::to_string(other.line) + ". Remove one of the two."};
        if (excludeEachOther(option, other.option))
            return Error{name + " cannot be combined with line " + std::to_string(other.line)
                         + ". Remove one of the two."};
    }
    if (option.isFlag() && entry.value != "true" && !entry.isOff())
        return Error{name + " must be true or false."};
    // Only an optional tells an empty value from a missing one.
    if (entry.value.empty() && !std::holds_alternative<std::optional<std::string> *>(option.target))
        return Error{name + " has no value. Add one, or remove the line."};
    if (const std::string problem = checkValue(option, entry.value); !problem.empty())
        return Error{name + ": " + problem + '.'};
    if (!hasNeeded)
        return Error{name + " needs the option " + option.needs.substr(2) + '.'};
    return std::nullopt;
}

std::vector<std::string> OptionsFile::words() const
{
    std::vector<std::string> all;
    for (const Entry &entry : m_entries) {
        if (!entry.isOff())
            all.push_back(entry.option.name());
        if (!entry.option.isFlag())
            all.push_back(entry.value);
    }
    return all;
}

std::string OptionsFile::withPlace(const std::string &message) const
{
    const std::string name = message.substr(0, message.find_first_of(" :"));
    std::vector<int> lines;
    for (const Entry &entry : m_entries) {
        if (entry.option.name() != name)
            continue;
        if (name == "--token-file" && !entry.value.contains('/')) // It may be the token itself.
            return placeOf(entry.line) + "token-file needs the path of a readable file that has the token.";
        if (message.contains('"' + entry.value + '"'))
            return placeOf(entry.line) + message;
        lines.push_back(entry.line);
    }
    return lines.size() == 1 ? placeOf(lines.front()) + message : "With the options of " + m_path + ": " + message;
}

} // namespace nesoi::client
