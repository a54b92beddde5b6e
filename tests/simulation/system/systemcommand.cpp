// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/systemcommand.h"

#include "system/comparison.h"
#include "system/plaincomparison.h"
#include "system/scripts/namedscripts.h"

#include <algorithm>
#include <cstdio>
#include <functional>

namespace nesoi::simulation
{

using namespace Qt::StringLiterals;

namespace
{

void printLine(const QByteArray &line)
{
    print(line + '\n');
}

ExitCode refuse(const char *what)
{
    printLine(QByteArray("Unknown ") + what + ". See --help.");
    return BadUsage;
}

QStringList seedRange(const QCommandLineParser &parser)
{
    return parser.value(parser.isSet(u"seeds"_s) ? u"seeds"_s : u"seed"_s).split(u".."_s);
}

/// Runs the seeds, and prints their violations and then the summary. run: returns the violations of one seed.
ExitCode runSeeds(const QCommandLineParser &parser, SystemScenario scenario,
                  const std::function<std::vector<QByteArray>(const SystemScenario &)> &run,
                  const std::function<QByteArray()> &summary)
{
    const quint64 first = scenario.seed;
    const quint64 last = seedRange(parser).last().toULongLong();
    quint64 failed = 0;
    for (; scenario.seed <= last && (failed == 0 || parser.isSet(u"keep-going"_s)); ++scenario.seed) {
        const std::vector<QByteArray> violations = run(scenario);
        for (const QByteArray &violation : violations)
            printLine("seed " + QByteArray::number(scenario.seed) + ": " + violation);
        failed += violations.empty() ? 0U : 1U;
    }
    printLine('\n' + summary() + '\n' + QByteArray::number(scenario.seed - first) + " seeds, "
              + (failed == 0 ? QByteArray("no violation") : QByteArray::number(failed) + " failed"));
    return failed == 0 ? Fine : Violated;
}

/// Returns the protections that --without names for a seed.
std::vector<Protection> protectionsNamed(const QByteArray &name, quint64 seed)
{
    std::vector<Protection> named;
    for (size_t number = 0; number < protectionNames.size(); ++number) {
        if (name == protectionNames.at(number) || name == "each"
            || (name == "one" && number == seed % protectionNames.size()))
            named.push_back(Protection(number));
    }
    return named;
}

ExitCode compareProtections(const QCommandLineParser &parser, SystemScenario scenario)
{
    const QByteArray without = parser.value(u"without"_s).toLatin1();
    const std::vector<Protection> named = protectionsNamed(without, scenario.seed);
    if (named.empty() && without != "none")
        return refuse("protection");
    if (parser.isSet(u"trace"_s)) {
        if (parser.isSet(u"without"_s) && named.size() == 1)
            scenario.without = named.front();
        const SystemVerdict verdict = runSystem(scenario, printLine);
        printLine(QByteArray::number(verdict.failedRequests) + " of " + QByteArray::number(verdict.requests)
                  + " requests have failed");
        return verdict.violation ? Violated : Fine;
    }
    ProtectionComparison comparison;
    const auto run = [&](const SystemScenario &one) {
        const std::optional<QByteArray> violation = comparison.add(one, protectionsNamed(without, one.seed));
        return violation ? std::vector{*violation} : std::vector<QByteArray>();
    };
    return runSeeds(parser, scenario, run, [&] { return comparison.toMarkdown(); });
}

ExitCode compareWithPlainFiles(const QCommandLineParser &parser, const SystemScenario &scenario)
{
    std::set<Check> checks = PlainComparison::checksOf(*scenario.setup);
    if (scenario.named)
        checks.insert(scenario.named->check);
    for (const QString &name : parser.values(u"check"_s)) {
        if (name != u"each" && std::ranges::count(checkNames, name.toStdString()) == 0)
            return refuse("check");
        for (size_t number = 0; number < checkNames.size(); ++number) {
            if (name == u"each" || name.toLatin1() == checkNames.at(number))
                checks.insert(Check(number));
        }
    }
    PlainComparison comparison(checks);
    const TraceLog::Listener trace = parser.isSet(u"trace"_s) ? printLine : TraceLog::Listener();
    const auto summary = [&] {
        if (!trace)
            return comparison.toMarkdown();
        QByteArray text;
        for (const PlainComparison::Episode &episode : comparison.episodes())
            text += episode.describe() + '\n';
        return text;
    };
    return runSeeds(
        parser, scenario, [&](const SystemScenario &one) { return comparison.add(one, trace); }, summary);
}

} // namespace

void print(const QByteArray &text)
{
    std::fwrite(text.constData(), 1, static_cast<size_t>(text.size()), stdout);
    std::fflush(stdout);
}

QList<QCommandLineOption> systemOptions()
{
    QStringList scripts;
    for (const NamedScript &script : namedScripts())
        scripts.append(QString::fromLatin1(script.name));
    return {
        {u"system"_s, u"Runs a service with all protections, and counts its failed requests."_s},
        {u"without"_s,
         u"With --system: also runs each seed without budget, floor, fallback, evidence or reverts; or without each, "
         "one or none of them."_s,
         u"NAME"_s, u"one"_s},
        {u"setup"_s,
         u"With --system: runs episodes with the protections of fallback, budget, all or plain, and compares each with "
         "plain files."_s,
         u"NAME"_s},
        {u"scenario"_s, u"Like --setup, with one of these episodes: "_s + scripts.join(u", ") + u'.', u"NAME"_s},
        {u"check"_s,
         u"With --setup: also checks cost, arrival, hold, gate, lag, undo, master, reason or production; or each of "
         "them."_s,
         u"NAME"_s},
        {u"trace-nodes"_s, u"With --setup and --trace: also prints records and places in queues."_s},
    };
}

ExitCode simulateSystem(const QCommandLineParser &parser, Mutant mutant)
{
    SystemScenario scenario{.seed = seedRange(parser).first().toULongLong(), .mutant = mutant};
    if (parser.isSet(u"scenario"_s)) {
        scenario.named = findNamedScript(parser.value(u"scenario"_s).toLatin1());
        if (!scenario.named)
            return refuse("scenario");
        scenario.setup = scenario.named->setup;
    }
    if (parser.isSet(u"setup"_s)) {
        const auto name = std::ranges::find(setupNames, parser.value(u"setup"_s).toStdString());
        if (name == setupNames.end())
            return refuse("set-up");
        scenario.setup = Setup(name - setupNames.begin());
    }
    if (!scenario.setup)
        return compareProtections(parser, scenario);
    if (parser.isSet(u"without"_s)) {
        printLine("Leave out --without: episodes are compared with plain files.");
        return BadUsage;
    }
    scenario.tracesNodes = parser.isSet(u"trace-nodes"_s);
    return compareWithPlainFiles(parser, scenario);
}

} // namespace nesoi::simulation
