// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "check/checkreport.h"

#include "base/exitcode.h"
#include "base/output.h"
#include "common/text/names.h"

#include <algorithm>
#include <vector>

namespace nesoi::client
{

namespace
{

using Severity = CheckReport::Severity;

std::string nameOfSeverity(Severity severity)
{
    return severity >= Severity::Invalid ? "error" : "warning";
}

/// Editors and CI systems need a line, so what is about a whole file gets the first one.
std::size_t shownLineOf(const Finding &finding)
{
    return finding.file.empty() || finding.file.ends_with('/') ? 0 : std::max<std::size_t>(finding.line, 1);
}

std::string compilerLineOf(const Finding &finding, Severity severity)
{
    std::string place = finding.file.empty() ? "nesoi" : finding.file;
    for (const std::size_t number : {shownLineOf(finding), finding.column}) {
        if (number > 0)
            place += ':' + std::to_string(number);
    }
    return place + ": " + nameOfSeverity(severity) + ": " + finding.text;
}

ConfigValue jsonOfFinding(const Finding &finding, Severity severity)
{
    JsonMembers members{{"severity", jsonString(nameOfSeverity(severity))}, {"text", jsonString(finding.text)}};
    if (!finding.file.empty())
        members["file"] = jsonString(finding.file);
    if (const std::size_t line = shownLineOf(finding); line > 0)
        members["line"] = jsonNumber(line);
    if (finding.column > 0)
        members["column"] = jsonNumber(finding.column);
    return jsonObject(members);
}

std::string countOfThings(std::size_t count, const std::string &noun)
{
    return (count == 0 ? "no" : std::to_string(count)) + ' ' + noun + (count == 1 ? "" : "s");
}

void logWhatNeedsNode(const CheckReport &report)
{
    if (!report.secrets.empty())
        log("Only a node can check that these secrets exist: " + listOf({report.secrets.begin(), report.secrets.end()})
            + '.');
    if (!report.filesOfUnknownFormat.empty())
        log("Only a node knows the format of "
            + listOf({report.filesOfUnknownFormat.begin(), report.filesOfUnknownFormat.end()})
            + ". To check the syntax, schema and patches of such a file, name it, and add --format.");
    log(std::string("Only a node can check permissions, policies, ")
        + (report.lacksSchema ? "stored patches and stored schemas" : "and stored patches") + ": use nesoi diff.");
}

} // namespace

int CheckReport::print(bool isStrict, bool printsJson) const
{
    std::vector<std::string> lines;
    ConfigValue list{ConfigValue::Type::Array};
    Severity worst = Severity::Doubt;
    std::size_t errors = 0;
    for (const auto &[finding, severity] : findings) {
        lines.push_back(compilerLineOf(finding, severity));
        list.children.push_back(jsonOfFinding(finding, severity));
        worst = std::max(worst, severity);
        errors += severity >= Severity::Invalid ? 1 : 0;
    }
    if (printsJson)
        printBody(
            printIndented(jsonObject({{"findings", list}, {"secrets", jsonArray({secrets.begin(), secrets.end()})}})));
    else
        printLines(lines);
    if (!files.empty())
        log("Checked " + countOfThings(files.size(), "file") + ": " + countOfThings(errors, "error") + ", "
            + countOfThings(findings.size() - errors, "warning") + '.');
    if (worst == Severity::Unusable)
        return WrongUsage;
    if (worst == Severity::Invalid)
        return Failure;
    if (worst == Severity::Warning && isStrict)
        return logError("With --strict, a warning is an error.");
    logWhatNeedsNode(*this);
    return Success;
}

} // namespace nesoi::client
