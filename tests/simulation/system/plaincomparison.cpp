// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/plaincomparison.h"

#include "common/api/turns/turnplace.h"
#include "system/model/traffic.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <span>
#include <utility>

namespace nesoi::simulation
{

namespace
{

/// The upper limits of all buckets but the last, in starts
constexpr std::array bucketLimits{-0.1, 0.1, 1.0, PlainComparison::allowedStarts, 5.0};
using Buckets = std::array<qint64, bucketLimits.size() + 1>;

QByteArray row(const QByteArray &name, std::span<const qint64> numbers)
{
    QByteArray text = "| " + name;
    for (const qint64 number : numbers)
        text += " | " + QByteArray::number(number);
    return text + " |\n";
}

/// Returns how many starts it takes until all instances have had their turn after a canary.
double startsForTurns(const Script &script, const Script::Episode &episode)
{
    const VirtualTime canaryTime = (TurnPlace::gatheringTime + TurnPlace::canaryBake).count() * second;
    VirtualTime absences = 0; // An instance that is removed for good uses the budget for a minute.
    for (const Script::Event &event : script.events) {
        const bool removes = event.action == Script::Action::ScaleOut || event.action == Script::Action::ScaleIn;
        if (removes && event.time >= episode.begin && event.time < episode.end)
            absences += std::ssize(event.targets) * minute;
    }
    return std::ceil(double(script.instances) / double(script.batchSize()))
        + double(canaryTime + absences) / double(script.restartTime(episode.startTime));
}

/// Returns null if an episode that has cost more than the allowed starts has no excuse.
const char *excuseForCost(const SystemScenario &scenario, size_t number, const PlainComparison::Episode &cost)
{
    const Script script = scenario.script();
    const Script::Episode &episode = script.episodes[number];
    double allowed = PlainComparison::allowedStarts * (episode.endsOldVersion ? 2 : 1);
    if (cost.extraStarts <= allowed)
        return "a write and a change of the world have cost up to two starts each";
    if (scenario.setup >= Setup::Budget && (episode.hasFlaw || episode.endsOldVersion))
        allowed += startsForTurns(script, episode);
    if (cost.extraStarts <= allowed)
        return "a repair has taken its turns";
    const bool isProbeTight = script.probeTime > 0 && script.probeTime < 2 * episode.startTime;
    if (isProbeTight && cost.extraStarts <= allowed + 1)
        return "a liveness probe leaves no time for a second start";
    if (episode.beginsWithFlaw)
        return "a flawed version of an earlier episode is still stored";
    if (scenario.setup != Setup::All)
        return nullptr;
    SystemScenario withoutFloor = scenario;
    withoutFloor.without = Protection::Floor;
    const double share = double(runSystem(withoutFloor).failedInEpisodes[number] - cost.failedWithPlainFiles)
        / double(cost.failed - cost.failedWithPlainFiles);
    return share * cost.extraStarts <= allowed ? "the floor has kept failed hosts in discovery" : nullptr;
}

} // namespace

QByteArray PlainComparison::Episode::describe() const
{
    return QByteArray::number(extraStarts, 'f', 1) + " starts more than plain files (" + QByteArray::number(failed)
        + " failed instead of " + QByteArray::number(failedWithPlainFiles) + "): " + description;
}

std::set<Check> PlainComparison::checksOf(Setup setup)
{
    if (setup <= Setup::Fallback)
        return {Check::Cost, Check::Jobs, Check::Arrival, Check::Reason};
    using enum Check;
    return {Cost, Jobs, Arrival, Hold, Gate, Lag, Undo, Master, Reason, Production};
}

PlainComparison::PlainComparison(std::set<Check> checks)
    : m_checks(std::move(checks))
{
}

std::vector<QByteArray> PlainComparison::add(const SystemScenario &scenario, const TraceLog::Listener &trace)
{
    SystemVerdict verdict = runSystem(scenario, trace);
    const SystemVerdict plain = runSystem({.seed = scenario.seed, .setup = Setup::Plain, .named = scenario.named});
    const Script script = scenario.script();
    for (size_t number = 0; number < script.episodes.size(); ++number) {
        const Script::Episode &scripted = script.episodes[number];
        Episode episode{.seed = scenario.seed,
                        .kind = scripted.kind,
                        .description = script.describe(scripted),
                        .service = script.describe(),
                        .hasFlaw = scripted.hasFlaw,
                        .failed = verdict.failedInEpisodes[number],
                        .failedWithPlainFiles = plain.failedInEpisodes[number]};
        const double start = Traffic::requestsPerSecond * double(script.restartTime(scripted.startTime)) / second;
        episode.extraStarts = double(episode.failed - episode.failedWithPlainFiles) / start;
        const bool isCostly = episode.extraStarts > allowedStarts;
        if (const char *excuse = isCostly ? excuseForCost(scenario, number, episode) : nullptr)
            ++verdict.cases[QByteArray("cost: excused: ") + excuse];
        else if (isCostly)
            verdict.violations.emplace(Check::Cost, episode.describe());
        m_episodes.push_back(std::move(episode));
    }
    for (const auto &[name, count] : verdict.cases)
        m_cases[name] += count;
    std::vector<QByteArray> violations;
    for (const auto &[check, text] : verdict.violations) {
        if (!m_checks.contains(check))
            continue;
        ++m_failedSeeds[check];
        violations.push_back(checkNames.at(size_t(check)) + (": " + text));
    }
    return violations;
}

QByteArray PlainComparison::toMarkdown() const
{
    return distribution() + '\n' + worstEpisodes() + '\n' + totals() + '\n' + counts();
}

QByteArray PlainComparison::distribution() const
{
    std::map<QByteArray, Buckets> byKind;
    Buckets all{};
    for (const Episode &episode : m_episodes) {
        const auto bucket = size_t(std::ranges::lower_bound(bucketLimits, episode.extraStarts) - bucketLimits.begin());
        ++byKind[episode.kind].at(bucket);
        ++all.at(bucket);
    }
    QByteArray text = "| Extra cost in starts";
    for (const double limit : bucketLimits)
        text += " | up to " + QByteArray::number(limit);
    text += " | more |\n|---|" + QByteArray("---:|").repeated(std::ssize(all)) + '\n';
    for (const auto &[kind, buckets] : byKind)
        text += row(kind, buckets);
    return text + row("all events", all);
}

QByteArray PlainComparison::worstEpisodes() const
{
    std::vector<Episode> worst(std::min<size_t>(5, m_episodes.size()));
    std::ranges::partial_sort_copy(m_episodes, worst, std::greater(), &Episode::extraStarts, &Episode::extraStarts);
    QByteArray text = "The worst events:\n\n";
    for (const Episode &episode : worst)
        text += "- seed " + QByteArray::number(episode.seed) + ": " + episode.describe() + "\n  " + episode.service
            + '\n';
    return text;
}

QByteArray PlainComparison::totals() const
{
    QByteArray text = "| Events | Count | Failed with Nesoi | Failed with plain files |\n|---|---:|---:|---:|\n";
    for (const bool hasFlaw : {false, true}) {
        qint64 count = 0;
        qint64 failed = 0;
        qint64 failedWithPlainFiles = 0;
        for (const Episode &episode : m_episodes) {
            if (episode.hasFlaw != hasFlaw)
                continue;
            ++count;
            failed += episode.failed;
            failedWithPlainFiles += episode.failedWithPlainFiles;
        }
        text += row(hasFlaw ? "with a flawed version" : "without a flawed version",
                    std::array{count, failed, failedWithPlainFiles});
    }
    return text;
}

QByteArray PlainComparison::counts() const
{
    QByteArray text = "| Case | Count |\n|---|---:|\n";
    for (const auto &[name, count] : m_cases)
        text += row(name, std::array{count});
    for (const auto &[check, count] : m_failedSeeds)
        text += row(QByteArray("seeds that violate ") + checkNames.at(size_t(check)), std::array{count});
    return text;
}

} // namespace nesoi::simulation
