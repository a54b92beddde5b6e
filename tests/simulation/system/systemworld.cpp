// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "systemworld.h"

#include "resource/canonicaljson.h"

#include <algorithm>

namespace nesoi::simulation
{

SystemWorld::SystemWorld(const SystemScenario &wanted, const TraceLog::Listener &listener)
    : scenario(wanted)
    , script(Script::generate(wanted.seed))
    , trace(timeline, listener)
    , passwords(script.configs.size())
{
    for (size_t config = 0; config < passwords.size(); ++config)
        passwords[config] = config;
}

const ResourcePath &SystemWorld::service()
{
    static const ResourcePath path = *ResourcePath::parse("/srv/web");
    return path;
}

const ResourcePath &SystemWorld::pathOf(Script::Application application)
{
    static const std::array paths{*ResourcePath::parse("/app/shop"), *ResourcePath::parse("/app/flags")};
    return paths.at(application);
}

size_t SystemWorld::configIn(QByteArrayView document)
{
    return topLevelMember(document, "config").toByteArray().toUInt();
}

std::chrono::steady_clock::time_point SystemWorld::steadyNow() const
{
    return std::chrono::steady_clock::time_point(std::chrono::microseconds(now() - longAgo));
}

bool SystemWorld::areConnected(size_t a, size_t b, VirtualTime time) const
{
    return a == b || now() - time >= std::max(sites[a].cutUntil, sites[b].cutUntil);
}

bool SystemWorld::hasDatabase(const Machine &machine) const
{
    return now() >= sites[machine.site].databaseDownUntil && hasPassword(machine.configs[Script::Shop]);
}

bool SystemWorld::showsFlaw(const Machine &machine, Script::Flaw early, Script::Flaw late) const
{
    return std::ranges::any_of(machine.configs, [&](size_t number) {
        const Script::Config &config = script.configs[number];
        return config.flaw == early || (config.flaw == late && now() >= *machine.readyAt + config.flawDelay);
    });
}

bool SystemWorld::responds(const Machine &machine) const
{
    return now() >= machine.readyAt.value_or(farAhead) && !crashes(machine)
        && !showsFlaw(machine, Script::Flaw::Stalls, Script::Flaw::Fails);
}

bool SystemWorld::crashes(const Machine &machine) const
{
    return now() >= machine.readyAt.value_or(farAhead)
        && (showsFlaw(machine, Script::Flaw::CannotStart, Script::Flaw::Crashes)
            || (script.exitsWithoutDatabase && !hasDatabase(machine)));
}

void SystemWorld::log(const Machine &machine, const std::function<QByteArray()> &text) const
{
    trace.add(TraceLog::noNode, [&] { return machine.host.name().toByteArray() + ' ' + text(); });
}

} // namespace nesoi::simulation
