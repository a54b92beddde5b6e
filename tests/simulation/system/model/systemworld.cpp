// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/model/systemworld.h"

#include "resource/canonicaljson.h"

#include <algorithm>

namespace nesoi::simulation
{

SystemWorld::SystemWorld(const SystemScenario &wanted, const TraceLog::Listener &listener)
    : scenario(wanted)
    , script(wanted.script())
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

qint64 SystemWorld::clusterNow() const
{
    return 1'782'000'000'000'000 + std::max(now(), m_idleUntil) - m_idleTime;
}

void SystemWorld::advance(VirtualTime time, VirtualTime idlePart)
{
    m_idleTime += idlePart;
    m_idleUntil = now() + idlePart;
    timeline.runUntil(now() + time);
}

std::chrono::steady_clock::time_point SystemWorld::steadyTime(VirtualTime time)
{
    return std::chrono::steady_clock::time_point(std::chrono::microseconds(time - longAgo));
}

bool SystemWorld::isQuietUntil(VirtualTime time) const
{
    // Hosts expire after their ttl. Under a policy, the nodes also wait for canaries and for refusals.
    const VirtualTime afterEffects = setup() >= Setup::Budget ? 2 * minute : script.ttl + 3 * second;
    const auto next = m_changeTimes.lower_bound(now() - afterEffects);
    return next == m_changeTimes.end() || *next > time;
}

bool SystemWorld::has(Protection protection) const
{
    constexpr std::array firstSetups{Setup::Budget, Setup::All, Setup::Fallback, Setup::Plain, Setup::All};
    return setup() >= firstSetups.at(size_t(protection)) && scenario.without != protection;
}

bool SystemWorld::areConnected(size_t a, size_t b, VirtualTime time) const
{
    return a == b || now() - time >= std::max(sites[a].cutUntil, sites[b].cutUntil);
}

bool SystemWorld::isDatabaseUp(const Machine &machine) const
{
    return now() >= sites[machine.site].databaseDownUntil;
}

bool SystemWorld::fits(size_t config, size_t release) const
{
    const Script::Config &values = script.configs[config];
    return hasPassword(config) && values.address >= oldestAddress && values.address <= newestAddress
        && release >= values.oldestCode && release <= values.newestCode;
}

bool SystemWorld::hasDatabase(const Machine &machine) const
{
    return isDatabaseUp(machine) && (machine.keepsConnection || fits(machine.configs[Script::Shop], machine.code));
}

bool SystemWorld::wouldWork(const Machine &machine, const Machine::Configs &configs) const
{
    return isDatabaseUp(machine) && fits(configs[Script::Shop], machine.installedCode)
        && std::ranges::none_of(configs, [this](size_t config) { return isFlawed(config); });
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
    return now() >= machine.readyAt.value_or(farAhead) && !machine.isStopping && !crashes(machine)
        && !showsFlaw(machine, Script::Flaw::Stalls, Script::Flaw::Fails);
}

double SystemWorld::successRate(const Machine &machine) const
{
    if (!responds(machine))
        return 0;
    const bool errs = std::ranges::any_of(
        machine.configs, [this](size_t config) { return script.configs[config].flaw == Script::Flaw::Errs; });
    return (hasDatabase(machine) ? 1 : 1 - script.databaseShare) * (errs ? 0.5 : 1);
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
