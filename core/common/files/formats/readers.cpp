// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/readers.h"

#include "common/files/formats/parsers.h"
#include "common/text/encoding.h"
#include "common/text/spelling.h"

#include <algorithm>
#include <array>
#include <set>

namespace nesoi
{

namespace
{

/// Returns whether a backslash precedes one of these characters.
bool hasEscapeOf(std::string_view text, std::string_view characters)
{
    const auto isEscape = [characters](char a, char b) { return a == '\\' && hasAnyOf({&b, 1}, characters); };
    return std::ranges::adjacent_find(text, isEscape) != text.end();
}

/// Returns whether a text has `${NAME}` or `${NAME:-DEFAULT}`. python-dotenv expands these even in single quotes.
bool hasDotenvVariable(std::string_view text)
{
    text = text.substr(0, text.rfind('}') + 1);
    for (std::size_t at = text.find("${"); at != std::string_view::npos; at = text.find("${", at)) {
        at = text.find_first_of(":}", at);
        if (text[at] == '}' || text[at + 1] == '-')
            return true;
    }
    return false;
}

/// Returns whether the closing quote of a value is the last one of its kind in a file.
bool hasLastQuote(std::string_view spelling, std::string_view file)
{
    const std::size_t begin = file.find(spelling);
    return begin != std::string_view::npos && file.rfind(spelling.back()) < begin + spelling.size();
}

ReaderNames findEnvMisreaders(std::string_view text, std::string_view written, std::string_view file)
{
    ReaderNames readers;
    std::string spelling(written);
    std::erase(spelling, '\r'); // Further lines of a value end as those of its file do.
    const char quote = quoteAround(text, spelling);
    const bool hasEscapes = quote == '\0' && spelling != text;
    if (hasAnyOf(text, "\r"))
        readers.emplace_back("shells");
    // It takes a final backslash for the escape of the closing quote, if another quote follows.
    if ((text.ends_with('\\') && !hasLastQuote(written, file)) || (hasEscapes && hasEscapeOf(spelling, "$`"))
        || (quote == '"' && hasEscapeOf(text, "\\'abfnrtv"))
        || (quote == '\'' && (hasEscapeOf(text, "\\") || hasDotenvVariable(text))))
        readers.emplace_back("python-dotenv");
    if (hasEscapes && hasEscapeOf(spelling, "\"\\$`"))
        readers.emplace_back("the dotenv of Node.js");
    return readers;
}

/// Returns whether one of several words is a keyword of PHP. A single word is meant as one.
bool hasPhpKeyword(std::string_view text)
{
    constexpr std::array<std::string_view, 8> keywords{"yes", "no", "on", "off", "true", "false", "none", "null"};
    for (std::size_t begin = 0; begin < text.size();) {
        const std::string_view word = text.substr(begin, text.find_first_of(" \t", begin) - begin);
        const auto isWord = [word](std::string_view keyword) {
            return std::ranges::equal(word, keyword, [](char a, char b) { return (a | ' ') == b; });
        };
        if (word.size() < text.size() && std::ranges::any_of(keywords, isWord))
            return true;
        begin += word.size() + 1;
    }
    return false;
}

bool isMisreadByPhp(std::string_view text, char quote)
{
    if (quote != '\0')
        return quote == '"' && (hasEscapeOf(text, "\\$") || text.contains("${"));
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (hasAnyOf(text.substr(i, 1), "!\"&'();=^|~\n") || text.substr(i, 2) == "${")
            return true;
        if (text[i] == '$') // It takes in the next character, which may be the end of the line.
            i += text.substr(i, 2) == "$\\" ? 2U : 1U;
        if (i >= text.size())
            return true;
    }
    return hasPhpKeyword(text);
}

bool isMisreadByMariaDb(std::string_view text, std::string_view spelling)
{
    constexpr std::size_t maxValueBytes = 4000; // With its key, a line must fit into 4 KiB.
    char quote = '\0';
    for (const char c : spelling) {
        if (c == '\n' || (c == '#' && quote == '\0'))
            return true;
        if (quote == '\0' ? c == '\'' || c == '"' : c == quote)
            quote = quote == '\0' ? c : '\0';
    }
    const bool losesQuotes
        = text == spelling && text.size() > 1 && quoteAround(text.substr(1, text.size() - 2), text) != '\0';
    // It trims the no-break space of Latin-1, which in UTF-8 is also the last byte of letters such as à.
    return losesQuotes || spelling.ends_with('\xA0') || text.size() > maxValueBytes || hasEscapeOf(text, "bnrst\"'\\");
}

ReaderNames findIniMisreaders(std::string_view text, std::string_view spelling)
{
    if (hasAnyOf(trimBlanks(spelling).substr(0, 1), "\r\n")) // It has a line of its own, to keep its own quotes.
        return {"configparser", "PHP", "MariaDB"};
    ReaderNames readers;
    const char quote = quoteAround(text, spelling);
    if (quote != '\0' || hasAnyOf(text, "%") || hasUnicodeSpaceAtEdge(text))
        readers.emplace_back("configparser");
    if (isMisreadByPhp(text, quote))
        readers.emplace_back("PHP");
    if (isMisreadByMariaDb(text, spelling))
        readers.emplace_back("MariaDB");
    return readers;
}

} // namespace

ReaderNames findMisreaders(ConfigFormat format, std::string_view text, std::string_view spelling, std::string_view file)
{
    if (format == ConfigFormat::Env)
        return findEnvMisreaders(text, spelling, file);
    return format == ConfigFormat::Ini ? findIniMisreaders(text, spelling) : ReaderNames();
}

std::string describeMisreading(ConfigFormat format, const ReaderNames &readers, std::string_view subject)
{
    std::string text;
    for (std::size_t i = 0; i < readers.size(); ++i)
        text.append(i == 0 ? "" : i + 1 < readers.size() ? ", " : " and ").append(readers[i]);
    return text.append(" would misread ")
        .append(subject)
        .append(". If your program uses such a reader, choose a value of letters, digits, - and _")
        .append(format == ConfigFormat::Env ? ", or pass it with nesoi run --env."
                                            : ". In single quotes, PHP and MariaDB read most other values, too.");
}

std::vector<std::string_view> expansionsIn(std::string_view spelling)
{
    std::vector<std::string_view> expansions;
    char quote = '\0';
    for (std::size_t i = 0; i < spelling.size(); ++i) {
        const char c = spelling[i];
        if (quote == '\0' ? c == '\'' || c == '"' : c == quote)
            quote = quote == '\0' ? c : '\0';
        else if (quote != '\'' && c == '\\')
            ++i;
        else if (quote != '\'' && c == '$' && (quote == '\0' || !isLiteralAfterDollar(spelling.substr(i + 1))))
            expansions.push_back(spelling.substr(i, spelling.find_first_of("}$", i + 1) - i));
    }
    return expansions;
}

std::vector<std::string_view> variablesUsedIn(std::string_view spelling)
{
    constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
    constexpr std::size_t none = std::string_view::npos;
    std::vector<std::string_view> names;
    const auto addWord = [&](std::string_view text) {
        return names.emplace_back(text.substr(0, text.find_first_not_of(letters))).size();
    };
    for (const std::string_view expansion : expansionsIn(spelling)) {
        addWord(expansion.substr(expansion.starts_with("${#") ? 3 : expansion.starts_with("${") ? 2 : 1));
        const std::string_view sum = expansion.starts_with("$((") ? expansion.substr(0, expansion.find("))")) : "";
        for (std::size_t at = sum.find_first_of(letters); at != none; at = sum.find_first_of(letters, at))
            at += addWord(sum.substr(at));
    }
    for (std::size_t at = spelling.find("${"); at != none; at = spelling.find("${", at + 1)) // python-dotenv
        names.push_back(spelling.substr(at + 2, spelling.find_first_of(":}$", at + 2) - at - 2));
    return names;
}

bool isLiteralAfterDollar(std::string_view rest)
{
    return consistsOf(rest.substr(0, 1), " \"%&'),./:;<>]|}");
}

bool hasTypeInYaml(std::string_view spelling)
{
    static const std::set<std::string_view> words{"y",    "n",     "yes",  "no", "on", "off",
                                                  "true", "false", "null", "~",  "=",  "<<"};
    const std::string lower = toLowerCase(spelling);
    const std::string number = lower.substr(hasAnyOf(lower.substr(0, 1), "+-") ? 1 : 0);
    const bool hasBase = number.starts_with("0x") || number.starts_with("0o") || number.starts_with("0b");
    return words.contains(lower) || number == ".inf" || number == ".nan"
        || (hasAnyOf(number.substr(number.starts_with('.') ? 1 : 0, 1), "0123456789")
            && std::ranges::count(number, '.') < 2
            && consistsOf(number, hasBase ? "0123456789abcdefox_" : "0123456789_.:+-etz "));
}

bool isUnicodeSpace(char32_t c)
{
    return (c >= 0x2000 && c <= 0x200A)
        || std::u32string_view(U"\u0085\u00A0\u1680\u2028\u2029\u202F\u205F\u3000").contains(c);
}

bool hasUnicodeSpaceAtEdge(std::string_view text)
{
    const std::u32string characters = toUtf32(text);
    return !text.empty() && (isUnicodeSpace(characters.front()) || isUnicodeSpace(characters.back()));
}

char quoteAround(std::string_view text, std::string_view spelling)
{
    const bool isQuoted = spelling.size() == text.size() + 2 && hasAnyOf(spelling.substr(0, 1), "\"'")
        && spelling.back() == spelling.front() && spelling.substr(1, text.size()) == text;
    return isQuoted ? spelling.front() : '\0';
}

} // namespace nesoi
