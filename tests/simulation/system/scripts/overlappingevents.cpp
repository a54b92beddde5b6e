// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/scripts/randomscripts.h"

#include <algorithm>

namespace nesoi::simulation
{

using enum Script::Action;

namespace
{

void addChange(Script &script, Random &random, VirtualTime time, Script::Action action, Script::Application application)
{
    using enum Script::Flaw;
    const bool isGood = action == Rotate || random.chance(0.6);
    script.events.push_back({time, action, {script.configs.size()}});
    script.configs.push_back({application, isGood ? None : pick(random, {CannotStart, Stalls, Crashes, Fails}),
                              random.between(3, 70) * second});
}

void addChanges(Script &script, Random &random, VirtualTime time)
{
    const Script::Action action = pick(random, {Write, Write, Write, RollOut, RollOut, RollOut, Rotate, Emergency});
    addChange(script, random, time, action, action == Write ? Script::Flags : Script::Shop);
    if (random.chance(0.25)) {
        const VirtualTime delay = random.between(0, pick(random, {second, 20 * second}));
        addChange(script, random, time + delay, pick(random, {RollOut, RollOut, Write}), Script::Flags);
    }
}

} // namespace

std::vector<size_t> pickSome(Random &random, size_t count)
{
    const double share = pick(random, {0.2, 0.5, 1.0, 1.0});
    const size_t certain = random.below(count);
    std::vector<size_t> some;
    for (size_t number = 0; number < count; ++number) {
        if (number == certain || random.chance(share))
            some.push_back(number);
    }
    return some;
}

void addFault(Script &script, Random &random, VirtualTime time)
{
    const Script::Action action
        = random.chance(0.4) ? DatabaseFails : pick(random, {Maintenance, Kill, Replace, Mute, LoseNode, CutSite});
    Script::Event event{time, action, {}, random.between(2, pick(random, {15, 80})) * second};
    if (action == DatabaseFails || action == Mute)
        event.targets = pickSome(random, action == Mute ? script.instances : script.sites);
    else
        event.targets.push_back(random.below(action >= LoseNode ? Script::maxSites : script.instances));
    script.events.push_back(event);
}

Script drawOverlappingEvents(quint64 seed)
{
    Random random(seed);
    Script script;
    script.sites = 1 + random.below(Script::maxSites);
    script.instances = pick<size_t>(random, {2, 3, 4, 5, 6, 8, 12});
    script.ttl = pick(random, {3, 6, 6, 15}) * second;
    script.startTime = random.between(300, 4000) * millisecond;
    script.bake = pick(random, {3, 10}) * second;
    script.budget = pick(random, {10, 25, 25, 50});
    script.load = pick(random, {0.25, 0.5, 0.7});
    script.databaseShare = pick(random, {0.2, 0.5, 0.9});
    script.exitsWithoutDatabase = random.chance(0.3);
    script.revokesEarly = random.chance(0.5);
    script.sites = std::min(script.sites, script.instances);
    VirtualTime time = script.begin + random.between(second, 10 * second);
    for (qint64 changes = random.between(1, 3); changes > 0; --changes) {
        addChanges(script, random, time);
        for (qint64 faults = random.between(0, 2); faults > 0; --faults)
            addFault(script, random, std::max(script.begin, time + random.between(-10 * second, 100 * second)));
        time += random.between(20 * second, 100 * second);
    }
    return script;
}

} // namespace nesoi::simulation
