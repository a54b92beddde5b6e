// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// nesoi-sim: simulates a cluster in virtual time, from a seed.

#include "measurements.h"
#include "schedulefile.h"
#include "simulation.h"
#include "system/systemcommand.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFile>

#include <algorithm>

#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace nesoi::simulation;

namespace
{

QByteArray seconds(VirtualTime time)
{
    return QByteArray::number(static_cast<double>(time) / second, 'f', 2) + " s";
}

int report(const Scenario &scenario, const Verdict &verdict)
{
    if (verdict.violation) {
        print("\nseed " + QByteArray::number(scenario.seed) + ": " + *verdict.violation
              + (scenario.schedule ? QByteArray() : "\nreplay: " + replayCommand(scenario)) + '\n');
        return Violated;
    }
    const QByteArray work = scenario.hasRollouts ? QByteArray::number(verdict.promoted) + " rollouts promoted, "
            + QByteArray::number(verdict.takenBack) + " taken back"
                                                 : QByteArray::number(verdict.notifications) + " notifications";
    print("seed " + QByteArray::number(scenario.seed) + ": all promises kept; " + QByteArray::number(verdict.writes)
          + " writes, healed in " + seconds(verdict.healing) + "; " + work + '\n');
    return Fine;
}

int runOne(const Scenario &scenario, bool trace)
{
    return report(scenario,
                  run(scenario, trace ? [](const QByteArray &line) { print(line + '\n'); } : TraceLog::Listener()));
}

int writeFile(const QString &name, const QByteArray &content)
{
    QFile file(name);
    if (file.open(QIODevice::WriteOnly) && file.write(content) >= 0 && file.flush())
        return Fine;
    print("Cannot write " + name.toLocal8Bit() + ": " + file.errorString().toLocal8Bit() + '\n');
    return BadUsage;
}

int saveSchedule(const Scenario &scenario, const QString &name)
{
    const Scenario shrunk = shrink(scenario);
    return writeFile(name, toScheduleFile(shrunk)) == Fine ? runOne(shrunk, false) : BadUsage;
}

int replaySchedule(const QString &name, bool trace)
{
    QFile file(name);
    if (const auto scenario = file.open(QIODevice::ReadOnly) ? parseScheduleFile(file.readAll()) : std::nullopt)
        return runOne(*scenario, trace);
    print("Cannot read a schedule from " + name.toLocal8Bit() + ".\n");
    return BadUsage;
}

/// Runs one seed after another, up to the last one or until the (real) time is over. Stops at the first violation,
/// unless keepsGoing is set.
int runMany(Scenario scenario, quint64 last, qint64 realMinutes, bool keepsGoing, bool isSwarm)
{
    QElapsedTimer timer;
    timer.start();
    const bool showsProgress = isatty(STDOUT_FILENO) != 0;
    const quint64 first = scenario.seed;
    quint64 failed = 0;
    QByteArray summary = "0 runs";
    for (; scenario.seed <= last && (realMinutes == 0 || timer.elapsed() < realMinutes * 60'000); ++scenario.seed) {
        if (isSwarm)
            scenario.faults = chooseSwarm(scenario.seed);
        if (const Verdict verdict = run(scenario); verdict.violation) {
            report(scenario, verdict);
            if (!keepsGoing)
                return Violated;
            ++failed;
        }
        summary = "seed " + QByteArray::number(scenario.seed) + ", " + QByteArray::number(scenario.seed - first + 1)
            + " runs, " + QByteArray::number(timer.elapsed() / 1000) + " s, "
            + (failed == 0 ? QByteArray("no violation") : QByteArray::number(failed) + " failed");
        if (showsProgress)
            print('\r' + summary);
    }
    print((showsProgress ? "\r" : "") + summary + '\n');
    return failed == 0 ? Fine : Violated;
}

int drawCurve(const QString &sizes, quint64 seed, const QString &svgFile)
{
    std::vector<int> nodes;
    for (const QString &size : sizes.split(u','))
        nodes.push_back(size.toInt());
    const auto curve = measureCurve(nodes, seed, 20);
    print(toMarkdown(curve));
    return svgFile.isEmpty() ? Fine : writeFile(svgFile, toSvg(curve));
}

QByteArray distribution(VirtualTime p50, VirtualTime p99, VirtualTime max)
{
    return seconds(p50) + " (p50), " + seconds(p99) + " (p99), " + seconds(max) + " (max)\n";
}

int detect(int nodes, int kills, quint64 seed)
{
    const Detection detection = measureDetection(nodes, kills, seed);
    print(QByteArray::number(detection.kills) + " kills: dead for all others after "
          + distribution(detection.deadP50, detection.deadP99, detection.deadMax)
          + QByteArray::number(detection.leaderKills) + " of them the leader: another one after "
          + distribution(detection.failoverP50, detection.failoverP99, detection.failoverMax));
    return Fine;
}

int handOver(int nodes, int kills, quint64 seed)
{
    const HandOver result = measureHandOver(nodes, kills, seed);
    print(QByteArray::number(result.kills) + " leaders killed, " + QByteArray::number(result.notifications)
          + " notifications, " + QByteArray::number(result.repeated) + " sent again, the oldest had arrived "
          + seconds(result.oldest) + " before its leader died; " + QByteArray::number(result.untold)
          + " times something was not told\n");
    return result.untold == 0 ? Fine : Violated;
}

int soakFor(int nodes, int hours, double loss, quint64 seed)
{
    const Soak result = soak(nodes, hours, loss, seed);
    print(QByteArray::number(hours) + " h, " + QByteArray::number(nodes) + " nodes, loss " + QByteArray::number(loss)
          + ": " + QByteArray::number(result.deaths) + " false deaths, " + QByteArray::number(result.suspicions)
          + " suspicions, highest phi " + QByteArray::number(result.highestPhi, 'f', 1) + ", "
          + QByteArray::number(result.leaderChanges) + " leader changes\n");
    return result.deaths == 0 ? Fine : Violated;
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    QCommandLineParser parser;
    parser.setApplicationDescription(u"Simulates a Nesoi cluster in virtual time and checks its promises."_s);
    parser.addHelpOption();
    parser.addOptions({
        {u"seed"_s, u"What all randomness of the run is made from."_s, u"N"_s, u"1"_s},
        {u"seeds"_s, u"Runs all seeds of a range."_s, u"A..B"_s},
        {u"hunt"_s, u"Runs one seed after another for this real time."_s, u"MINUTES"_s},
        {u"keep-going"_s, u"With --seeds or --hunt: continues after a seed fails, and counts such seeds."_s},
        {u"nodes"_s, u"How many nodes."_s, u"N"_s, u"5"_s},
        {u"minutes"_s, u"How long faults happen, in virtual time."_s, u"N"_s, u"3"_s},
        {u"faults"_s,
         u"Which: all, none, swarm (two to four kinds for each seed), or of loss,duplicate,reorder,delay,partition,"
         "oneway,crash,restart,backup,absence,skew,jump,join,leave,wrongclock,disk,replace,blackout,copy,remove,"
         "turnover,tcp,slowdisk,link."_s,
         u"LIST"_s, u"all"_s},
        {u"mutant"_s, u"Breaks the algorithm on purpose."_s, u"NAME"_s, u"none"_s},
        {u"mixed"_s, u"Mixes old, current and future versions."_s},
        {u"rollouts"_s, u"Rolls out good and bad changes, instead of other work. Not with --mixed."_s},
        {u"protected"_s, u"Like --rollouts, with a policy that asks for approvals and has a metric."_s},
        {u"sites"_s, u"Like --rollouts, in waves, with sites that are cut off and return."_s},
        {u"reverts"_s, u"Instances fall back from bad changes, and the leader reverts these."_s},
        {u"links"_s, u"Breaks links under conditional writers, instead of other faults and work."_s},
        {u"pauses"_s, u"Pauses and resumes machines, instead of other faults and work."_s},
        {u"quick"_s, u"Checks only membership and convergence, without clients."_s},
        {u"voters"_s, u"Declares voters, and changes them during the faults."_s},
        {u"save"_s, u"Saves the faults of --seed. If it fails, leaves out those that the failure does not need."_s,
         u"FILE"_s},
        {u"replay"_s, u"Runs a saved schedule of faults."_s, u"FILE"_s},
        {u"trace"_s, u"Prints what happens."_s},
        {u"curve"_s, u"Measures convergence and traffic for clusters of these sizes."_s, u"SIZES"_s},
        {u"svg"_s, u"Where to draw the curve."_s, u"FILE"_s},
        {u"detect"_s, u"Measures how fast killed nodes and leaders are noticed."_s},
        {u"kills"_s, u"How many of them."_s, u"N"_s, u"200"_s},
        {u"hand-over"_s, u"Measures which notifications are repeated when leaders are killed."_s},
        {u"soak"_s, u"Counts false deaths in this many virtual hours."_s, u"HOURS"_s},
        {u"loss"_s, u"Of datagrams, in a soak."_s, u"PART"_s, u"0.05"_s},
    });
    parser.addOptions(systemOptions());
    parser.process(application);
    if (parser.isSet(u"replay"_s))
        return replaySchedule(parser.value(u"replay"_s), parser.isSet(u"trace"_s));

    Scenario scenario{.seed = parser.value(u"seed"_s).toULongLong(),
                      .nodes = parser.value(u"nodes"_s).toInt(),
                      .minutes = parser.value(u"minutes"_s).toInt()};
    const bool isSwarm = parser.value(u"faults"_s) == u"swarm";
    const auto faults = isSwarm ? chooseSwarm(scenario.seed) : faultsFromText(parser.value(u"faults"_s).toLatin1());
    const auto mutant = mutantFromText(parser.value(u"mutant"_s).toLatin1());
    if (!faults || !mutant || scenario.nodes < 1 || scenario.nodes > Scenario::maxNodes) {
        print("Unknown fault or mutant, or a number of nodes outside of 1 to 5000. See --help.\n");
        return BadUsage;
    }
    if (parser.isSet(u"system"_s))
        return simulateSystem(parser, *mutant);
    scenario.faults = *faults;
    scenario.mutant = *mutant;
    for (const ScenarioSwitch &each : scenarioSwitches)
        scenario.*each.isOn = parser.isSet(QString::fromLatin1(each.name));
    scenario.hasRollouts = scenario.hasRollouts || scenario.hasSites || scenario.isProtected;
    if (scenario.isMixed && (scenario.hasRollouts || scenario.hasReverts || scenario.hasVoters)) {
        print("Leave out --mixed: a cluster with old members starts no rollout and declares no voters.\n");
        return BadUsage;
    }
    if ((scenario.hasBrokenLinks || scenario.hasPauses) && (scenario.nodes < 3 || scenario.isMixed)) {
        print("Use --links and --pauses with at least three nodes, and without --mixed.\n");
        return BadUsage;
    }
    if (scenario.hasSites && scenario.isProtected) {
        print("Use either --sites or --protected.\n");
        return BadUsage;
    }
    if (parser.isSet(u"curve"_s))
        return drawCurve(parser.value(u"curve"_s), scenario.seed, parser.value(u"svg"_s));
    if (parser.isSet(u"detect"_s))
        return detect(scenario.nodes, parser.value(u"kills"_s).toInt(), scenario.seed);
    if (parser.isSet(u"hand-over"_s))
        return handOver(scenario.nodes, parser.value(u"kills"_s).toInt(), scenario.seed);
    if (parser.isSet(u"soak"_s))
        return soakFor(scenario.nodes, parser.value(u"soak"_s).toInt(), parser.value(u"loss"_s).toDouble(),
                       scenario.seed);
    if (parser.isSet(u"save"_s))
        return saveSchedule(scenario, parser.value(u"save"_s));
    const bool keepsGoing = parser.isSet(u"keep-going"_s);
    if (parser.isSet(u"hunt"_s))
        return runMany(scenario, ~quint64(0), std::max<qint64>(parser.value(u"hunt"_s).toLongLong(), 1), keepsGoing,
                       isSwarm);
    if (parser.isSet(u"seeds"_s)) {
        const QStringList range = parser.value(u"seeds"_s).split(u".."_s);
        scenario.seed = range.first().toULongLong();
        return runMany(scenario, range.last().toULongLong(), 0, keepsGoing, isSwarm);
    }
    return runOne(scenario, parser.isSet(u"trace"_s));
}
