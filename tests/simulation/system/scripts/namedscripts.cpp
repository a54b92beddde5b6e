// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/scripts/namedscripts.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

using enum Script::Action;

constexpr VirtualTime eventTime = 200 * second;

Script service(size_t instances, VirtualTime startTime)
{
    return {.instances = instances,
            .startTime = startTime,
            .probation = 5 * minute,
            .begin = 3 * minute,
            .end = 25 * minute};
}

void store(Script &script, VirtualTime time, const Script::Config &config = {})
{
    script.events.push_back({time, Write, {script.configs.size()}});
    script.configs.push_back(config);
}

Script asEpisode(Script script, const char *kind)
{
    const auto isFlawed = [](const Script::Config &config) { return config.flaw != Script::Flaw::None; };
    const auto growth = std::ranges::find(script.events, Grow, &Script::Event::action);
    script.episodes.push_back({.kind = kind,
                               .begin = script.begin,
                               .end = script.end,
                               .startTime = growth == script.events.end() ? script.startTime : growth->length,
                               .hasFlaw = std::ranges::any_of(script.configs, isFlawed)});
    return script;
}

Script repairByRollout()
{
    Script script = service(4, 3 * second);
    script.load = 0.7;
    script.events.push_back({eventTime, OpenAddress});
    script.events.push_back({eventTime, CloseAddress, {3}});
    store(script, eventTime + 12 * second, {.address = 1});
    script.events.back().action = RollOut;
    return asEpisode(script, "database moves");
}

Script slowStart()
{
    Script script = service(1, 80 * second);
    script.events.push_back({eventTime, Stop, {0}, 10 * second});
    store(script, eventTime + 5 * second);
    return asEpisode(script, "write while stopped");
}

Script grownStart()
{
    Script script = service(1, second);
    script.events.push_back({eventTime - second, Grow, {}, 100 * second});
    store(script, eventTime);
    return asEpisode(script, "good write");
}

Script slowRollout()
{
    Script script = service(2, 80 * second);
    store(script, eventTime);
    script.events.back().action = RollOut;
    return asEpisode(script, "good rollout");
}

Script jobAfterChange()
{
    Script script = service(1, second);
    script.program = Script::Program::Job;
    script.workTime = 5 * second;
    script.period = minute;
    script.drain = 0;
    script.hasHealthCheck = false;
    script.restartsOnChange = false;
    store(script, eventTime);
    return asEpisode(script, "good write");
}

Script recyclingWorker()
{
    Script script = service(2, second);
    script.program = Script::Program::Worker;
    script.workTime = 20 * second;
    script.period = 50 * second;
    store(script, eventTime);
    return asEpisode(script, "good write");
}

Script fullDisk()
{
    Script script = service(4, 3 * second);
    script.events.push_back({eventTime - second, FillDisk, {0, 1, 2, 3}, 30 * second});
    store(script, eventTime);
    return asEpisode(script, "good write");
}

Script heldMove()
{
    Script script = service(4, 3 * second);
    store(script, eventTime, {.address = 1});
    script.events.push_back({eventTime + 2 * minute, OpenAddress});
    script.events.push_back({eventTime + 2 * minute, CloseAddress});
    return asEpisode(script, "database moves");
}

Script writeDuringDeploy()
{
    Script script = service(2, 12 * second);
    script.events.push_back({eventTime, Deploy});
    store(script, eventTime + 3 * second);
    return asEpisode(script, "good write");
}

Script newHosts()
{
    Script script = service(4, 3 * second);
    script.hasTemplate = true;
    script.events.push_back({eventTime, ChangeHosts});
    return asEpisode(script, "new hosts");
}

Script hostsOnFullDisks()
{
    Script script = newHosts();
    script.events.push_back({eventTime + second, FillDisk, {0, 1, 2, 3}, 5 * minute});
    return script;
}

Script frequentWrites()
{
    Script script = service(6, 3 * second);
    for (VirtualTime time = eventTime; time < eventTime + 12 * minute; time += 20 * second)
        store(script, time);
    return asEpisode(script, "generator");
}

Script urgentUndo()
{
    Script script = service(4, 3 * second);
    store(script, eventTime, {.flaw = Script::Flaw::Errs});
    script.events.push_back({eventTime + 3 * minute, Undo, {Script::Shop}});
    return asEpisode(script, "flawed write");
}

Script masterAsCanary()
{
    Script script = service(3, 3 * second);
    script.masterShare = 0.3;
    store(script, eventTime, {.flaw = Script::Flaw::Stalls});
    return asEpisode(script, "flawed write");
}

Script outageDuringHold()
{
    Script script = service(4, second);
    script.exitsWithoutDatabase = true;
    store(script, eventTime, {.flaw = Script::Flaw::Stalls});
    script.events.push_back({eventTime + 6 * minute, DatabaseFails, {0}, 15 * second});
    return asEpisode(script, "flawed write");
}

Script lastInService()
{
    Script script = service(3, 3 * second);
    script.events.push_back({eventTime - 20 * second, Maintenance, {0, 2}, 5 * minute});
    store(script, eventTime, {.flaw = Script::Flaw::Stalls});
    return asEpisode(script, "flawed write");
}

Script failingUndo()
{
    Script script = service(2, 3 * second);
    script.events.push_back({eventTime, OpenAddress});
    store(script, eventTime, {.address = 1});
    script.events.push_back({eventTime + minute, CloseAddress});
    script.events.push_back({eventTime + 90 * second, Undo, {Script::Shop}});
    return asEpisode(script, "undo");
}

Script disabledForDeploy()
{
    Script script = service(2, 3 * second);
    store(script, eventTime);
    script.events.push_back({eventTime + second, Maintenance, {1}, 30 * second});
    script.events.push_back({eventTime + 2 * second, Stop, {1}, 20 * second});
    return asEpisode(script, "good write");
}

constexpr std::array<NamedScript, 18> scripts{{
    {"repair-by-rollout", Setup::Budget, Check::Cost, repairByRollout},
    {"slow-start", Setup::Fallback, Check::Cost, slowStart},
    {"grown-start", Setup::Fallback, Check::Cost, grownStart},
    {"slow-rollout", Setup::Fallback, Check::Arrival, slowRollout},
    {"job-after-change", Setup::Fallback, Check::Jobs, jobAfterChange},
    {"recycling-worker", Setup::Fallback, Check::Arrival, recyclingWorker},
    {"full-disk", Setup::Budget, Check::Arrival, fullDisk},
    {"held-move", Setup::Budget, Check::Hold, heldMove},
    {"write-during-deploy", Setup::Budget, Check::Gate, writeDuringDeploy},
    {"new-hosts", Setup::Budget, Check::Gate, newHosts},
    {"frequent-writes", Setup::Budget, Check::Lag, frequentWrites},
    {"urgent-undo", Setup::Budget, Check::Undo, urgentUndo},
    {"master-as-canary", Setup::Budget, Check::Master, masterAsCanary},
    {"outage-during-hold", Setup::Budget, Check::Hold, outageDuringHold},
    {"last-in-service", Setup::Budget, Check::Master, lastInService},
    {"failing-undo", Setup::Budget, Check::Undo, failingUndo},
    {"disabled-for-deploy", Setup::Budget, Check::Gate, disabledForDeploy},
    {"hosts-on-full-disks", Setup::Budget, Check::Gate, hostsOnFullDisks},
}};

} // namespace

std::span<const NamedScript> namedScripts()
{
    return scripts;
}

const NamedScript *findNamedScript(QByteArrayView name)
{
    const auto found = std::ranges::find_if(scripts, [name](const NamedScript &one) { return name == one.name; });
    return found == scripts.end() ? nullptr : &*found;
}

} // namespace nesoi::simulation
