// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"

#include "common/text/encoding.h"

#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdio>

namespace nesoi::client
{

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
