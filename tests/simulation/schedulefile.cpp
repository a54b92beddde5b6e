// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "schedulefile.h"

#include <QByteArrayList>
#include <QRegularExpression>

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr char voterChangeName[] = "change-voters";

template <typename Number>
bool parseNumber(const QByteArray &text, Number &number, quint64 min, quint64 max)
{
    bool isNumber = false;
    const quint64 value = text.toULongLong(&isNumber);
    number = static_cast<Number>(value);
    return isNumber && value >= min && value <= max;
}

bool parseParameter(const QByteArray &name, const QByteArray &value, Scenario &scenario)
{
    if (name == "seed")
        return parseNumber(value, scenario.seed, 0, ~quint64(0));
    if (name == "nodes")
        return parseNumber(value, scenario.nodes, 1, Scenario::maxNodes);
    if (name == "minutes")
        return parseNumber(value, scenario.minutes, 0, 1'000'000);
    if (const auto faults = faultsFromText(value); faults && name == "faults") {
        scenario.faults = *faults;
        return true;
    }
    const auto mutant = mutantFromText(value);
    scenario.mutant = mutant.value_or(Mutant::None);
    return mutant && name == "mutant";
}

bool parseStep(const QByteArrayList &words, Scenario &scenario)
{
    ScheduledFault &step = scenario.schedule->emplace_back();
    if (const auto found = std::ranges::find(faultNames, words[1], &FaultName::name); found != faultNames.end())
        step.fault = found->fault;
    return (step.fault || words[1] == voterChangeName) && parseNumber(words[0], step.at, 0, quint64(1) << 62)
        && words[2].startsWith('n') && parseNumber(words[2].mid(1), step.node, 0, Scenario::maxNodes)
        && parseNumber(words[3], step.seed, 0, ~quint64(0));
}

bool parseScheduleLine(const QByteArray &line, Scenario &scenario)
{
    const auto found = std::ranges::find(scenarioSwitches, line, &ScenarioSwitch::name);
    if (found != scenarioSwitches.end()) {
        scenario.*found->isOn = true;
        return true;
    }
    const QByteArrayList words = line.split(' ');
    return words.size() == 2 ? parseParameter(words[0], words[1], scenario)
                             : words.size() == 4 && parseStep(words, scenario);
}

/// Returns the violation without its names and numbers.
QString kindOf(const Verdict &verdict)
{
    static const QRegularExpression names(QStringLiteral(R"(\S*[\d/]\S*)"));
    return QString::fromUtf8(verdict.violation.value_or(QByteArray())).remove(names);
}

} // namespace

QByteArray toScheduleFile(const Scenario &scenario)
{
    QByteArray text = "seed " + QByteArray::number(scenario.seed) + "\nnodes " + QByteArray::number(scenario.nodes)
        + "\nminutes " + QByteArray::number(scenario.minutes) + "\nfaults " + toText(scenario.faults) + '\n';
    if (scenario.mutant != Mutant::None)
        text += "mutant " + toText(scenario.mutant).toByteArray() + '\n';
    for (const ScenarioSwitch &each : scenarioSwitches) {
        if (scenario.*each.isOn)
            text += each.name.toByteArray() + '\n';
    }
    for (const ScheduledFault &step : *scenario.schedule) {
        text += QByteArray::number(step.at) + ' '
            + (step.fault ? toText(Faults(*step.fault)) : QByteArray(voterChangeName)) + " n"
            + QByteArray::number(step.node) + ' ' + QByteArray::number(step.seed) + '\n';
    }
    return text;
}

std::optional<Scenario> parseScheduleFile(const QByteArray &text)
{
    Scenario scenario{.schedule = Schedule()};
    for (const QByteArray &raw : text.split('\n')) {
        const QByteArray line = raw.simplified();
        if (!line.isEmpty() && !line.startsWith('#') && !parseScheduleLine(line, scenario))
            return {};
    }
    return scenario;
}

Scenario shrink(Scenario scenario)
{
    const Verdict original = run(scenario);
    scenario.schedule = original.injected;
    for (auto step = std::ssize(original.injected) - 1; step >= 0 && original.violation; --step) {
        Scenario shorter = scenario;
        shorter.schedule->erase(shorter.schedule->begin() + step);
        if (kindOf(run(shorter)) == kindOf(original))
            scenario = shorter;
    }
    return scenario;
}

} // namespace nesoi::simulation
