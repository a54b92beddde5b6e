// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"

#include "common/text/encoding.h"

#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdio>

namespace nesoi::client
{

namespace
{

/// Returns the size of the C0 or C1 control character or DEL at the start of a text, or 0.
std::size_t controlSize(std::string_view text)
{
    const auto byte = static_cast<unsigned char>(text[0]);
    if (byte == 0xc2 && text.size() > 1 && static_cast<unsigned char>(text[1]) < 0xa0)
        return 2;
    return byte < 0x20 || byte == 0x7f ? 1 : 0;
}

/// Returns the size of the character at the start of a text if it can reorder its line, or 0.
std::size_t bidiControlSize(std::string_view text)
{
    const std::size_t size = utf8CharacterSize(text);
    return size > 1 && reordersLine(toUtf32(text.substr(0, size))[0]) ? size : 0;
}

/// Escapes all control characters but tabs and line ends. text: valid UTF-8.
std::string escapeControls(std::string_view text)
{
    std::string result;
    while (!text.empty()) {
        const std::size_t size = std::max<std::size_t>(utf8CharacterSize(text), 1);
        const bool isLayout = text[0] == '\t' || text[0] == '\n' || text.starts_with("\r\n");
        if ((controlSize(text) > 0 && !isLayout) || bidiControlSize(text) > 0)
            result += escapeCharacter(toUtf32(text.substr(0, size))[0]);
        else
            result += text.substr(0, size);
        text.remove_prefix(size);
    }
    return result;
}

} // namespace

bool reordersLine(char32_t character)
{
    const bool isMark = character == 0x061c || character == 0x200e || character == 0x200f;
    return isMark || (character >= 0x2028 && character <= 0x202e) || (character >= 0x2066 && character <= 0x2069);
}

std::string escapeCharacter(char32_t character)
{
    std::array<char, 16> escape{};
    std::snprintf(escape.data(), escape.size(), "\\u%04x", static_cast<unsigned>(character));
    return escape.data();
}

bool hasControlCharacter(std::string_view text)
{
    while (!text.empty() && controlSize(text) == 0)
        text.remove_prefix(1);
    return !text.empty();
}

std::string printable(std::string_view text)
{
    std::string result;
    while (!text.empty()) {
        const std::size_t control = controlSize(text);
        const std::size_t bidiControl = bidiControlSize(text);
        if (bidiControl > 0)
            result += escapeCharacter(toUtf32(text.substr(0, bidiControl))[0]);
        else
            result += control > 0 ? '?' : text[0];
        text.remove_prefix(std::max({control, bidiControl, std::size_t{1}}));
    }
    return result;
}

void printBody(std::string_view bytes)
{
    std::string escaped;
    if (isatty(STDOUT_FILENO) != 0) {
        escaped = escapeControls(decodeText(bytes).text);
        bytes = escaped;
    }
    std::fwrite(bytes.data(), 1, bytes.size(), stdout);
    std::fflush(stdout);
}

void printLines(const std::vector<std::string> &lines)
{
    for (const std::string &line : lines)
        std::puts(printable(line).c_str());
    std::fflush(stdout);
}

void log(std::string_view message)
{
    const std::string line = "nesoi: " + printable(message) + '\n';
    std::fputs(line.c_str(), stderr);
}

int logError(std::string_view message, ExitCode exitCode)
{
    log(message);
    return exitCode;
}

void logWarning(const std::string &text)
{
    if (!text.empty())
        log("Warning: " + text);
}

void logWarnings(const ApiWarnings &warnings, std::string_view restored)
{
    for (const ApiWarning &warning : warnings) {
        if (restored.empty() || warning.fields.at("working_version").text != restored)
            log("Warning: " + warning.text);
    }
}

bool confirm(int terminal, const std::string &question)
{
    tcflush(terminal, TCIFLUSH); // What was typed before the question does not count.
    std::fputs(('\n' + printable(question) + " [y/N] ").c_str(), stderr);
    std::string answer;
    for (char c = 0; answer.size() < 100 && read(terminal, &c, 1) == 1 && c != '\n';) {
        if (c != ' ')
            answer += c;
    }
    return answer == "y" || answer == "Y" || answer == "yes" || answer == "Yes" || answer == "YES";
}

std::string shortTime(const std::string &time)
{
    return time.substr(0, time.find('.'));
}

void printTable(const std::vector<std::vector<std::string>> &rows)
{
    std::vector<std::size_t> widths;
    for (const std::vector<std::string> &row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t column = 0; column < row.size(); ++column)
            widths[column] = std::max(widths[column], countCharacters(printable(row[column])));
    }
    for (const std::vector<std::string> &row : rows) {
        std::string line;
        std::size_t end = 0; // Where the next column begins
        for (std::size_t column = 0; column < row.size(); ++column) {
            line.append(end - std::min(end, countCharacters(line)), ' ');
            line += printable(row[column]);
            end += widths[column] + 2;
        }
        line.erase(line.find_last_not_of(' ') + 1);
        std::puts(line.c_str());
    }
}

OutputAsLog::OutputAsLog()
    : m_output(dup(STDOUT_FILENO))
{
    std::fflush(stdout);
    dup2(STDERR_FILENO, STDOUT_FILENO);
}

OutputAsLog::~OutputAsLog()
{
    std::fflush(stdout);
    dup2(m_output, STDOUT_FILENO);
    close(m_output);
}

} // namespace nesoi::client
