// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/options/verifycommand.h"

#include "common/text/names.h"

#include <algorithm>
#include <utility>

namespace nesoi::client
{

namespace
{

bool isOneOf(char c, std::string_view characters)
{
    return characters.contains(c);
}

Error shellProblem(const std::string &option, const std::string &subject)
{
    const char *example = option == "--verify" ? R"(sh -c '… "$1"' sh {})" : "sh -c '…'";
    return {option + " uses no shell, so " + subject + " has no effect. Use a script: " + example};
}

Result<std::vector<std::string>, Error> splitCommandWords(std::string_view text, const std::string &option)
{
    std::vector<std::string> words;
    bool isInWord = false;
    char quote = '\0';
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        const bool isSpace = quote == '\0' && isOneOf(c, " \t\n");
        if (!std::exchange(isInWord, !isSpace) && !isSpace)
            words.emplace_back();
        if (isSpace)
            continue;
        if (c == '\\' && i + 1 < text.size() && (quote == '\0' || (quote == '"' && isOneOf(text[i + 1], "\"\\$`"))))
            words.back() += text[++i];
        else if (quote == '\0' ? isOneOf(c, "'\"") : c == quote)
            quote = quote == '\0' ? c : '\0';
        else if (quote == '\0' && isOneOf(c, "|&;<>$`"))
            return shellProblem(option, std::string{'"', c, '"'});
        else
            words.back() += c;
    }
    if (quote != '\0')
        return Error{"The " + option + " command lacks a closing " + quote + '.'};
    return words;
}

} // namespace

Result<std::vector<std::string>, Error> parseCommand(std::string_view text, const std::string &option)
{
    Result<std::vector<std::string>, Error> words = splitCommandWords(text, option);
    if (!words)
        return words;
    if (words->empty() || words->front().empty())
        return Error{option + " needs a command" + (option == "--verify" ? ", such as 'nginx -t -c'." : ".")};
    const auto hasBraces = [](const std::string &word) { return word.contains("{}"); };
    if (option == "--verify" && std::ranges::any_of(*words, hasBraces)
        && std::ranges::none_of(*words, isPathPlaceholder))
        return shellProblem(option, "{} inside a longer argument");
    return words;
}

bool isPathPlaceholder(const std::string &word)
{
    // A word with other characters may be a script, whose shell would interpret the path.
    const auto isPlain = [](char c) { return isOneOf(c, ".=:/@") || isName({&c, 1}); };
    const std::size_t braces = word.find("{}");
    if (braces == std::string::npos)
        return false;
    const std::string rest = word.substr(braces + 2);
    return (rest.empty() || rest.starts_with('/')) && std::ranges::all_of(word.substr(0, braces) + rest, isPlain);
}

std::vector<std::string> commandWithPath(std::vector<std::string> words, const std::string &path)
{
    if (std::ranges::none_of(words, isPathPlaceholder))
        words.emplace_back("{}");
    for (std::string &word : words) {
        if (isPathPlaceholder(word))
            word.replace(word.find("{}"), 2, path);
    }
    return words;
}

} // namespace nesoi::client
