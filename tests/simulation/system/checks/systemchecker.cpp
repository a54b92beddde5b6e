// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/checks/systemchecker.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime spreadTime = 2 * Registry::catchUpTime; ///< All connected nodes have a write after this time.

} // namespace

SystemChecker::SystemChecker(const SystemWorld &world, SystemVerdict &verdict)
    : m_world(world)
    , m_verdict(verdict)
    , m_versions(world.script.configs.size())
{
}

void SystemChecker::violated(const QByteArray &text)
{
    if (m_verdict.violation || m_world.scenario.without)
        return;
    m_world.trace.add(TraceLog::noNode, [&] { return "VIOLATION: " + text; });
    m_verdict.violation = "at " + QByteArray::number(m_world.now() / second) + " s, " + text;
}

void SystemChecker::happened(const Script::Event &event)
{
    using enum Script::Action;
    if (event.action == Emergency)
        m_versions[event.targets.front()].isEmergency = true;
    if (event.action == Mute || event.action == CutSite)
        m_partitionEnd = std::max(m_partitionEnd, m_world.now() + event.length);
    if (event.action != DatabaseFails)
        return;
    for (size_t config = Script::applications.size(); config < m_versions.size(); ++config) {
        Version &version = m_versions[config];
        if (m_world.now() > version.startedAt + m_world.script.probation)
            continue;
        if (++version.databaseFailures == 1 && !m_world.isFlawed(config)
            && m_world.script.configs[config].application == Script::Shop)
            count("1: a database fails in the probation of a good, protected version");
    }
}

void SystemChecker::started(const Machine &machine)
{
    m_passing.erase(machine.number);
    const bool hasFlaw = std::ranges::any_of(machine.configs, [this](size_t one) { return m_world.isFlawed(one); });
    for (const size_t config : machine.configs) {
        Version &version = m_versions[config];
        version.startedAt = m_world.now();
        version.hasMetFlaw |= hasFlaw;
        if (!m_world.hasDatabase(machine))
            version.databaseFailures = std::max(version.databaseFailures, 1);
        if (version.machines.insert(machine.number).second && m_world.isFlawed(config))
            count(hadGoodVersion(machine) ? "2: an instance gets a flawed version" : "2, excused: it had no good one");
    }
}

void SystemChecker::checked(const Machine &machine, bool isHealthy)
{
    if (isHealthy) {
        m_passing.insert(machine.number);
        m_interrupted.erase(machine.number);
    } else {
        m_passing.erase(machine.number);
    }
}

void SystemChecker::tick(Registry &registry)
{
    for (const Machine &machine : m_world.machines) {
        const bool isDown = m_world.now() < machine.downUntil;
        if (isDown || !m_world.hasDatabase(machine) || m_world.now() < machine.inServiceFrom)
            m_interrupted.erase(machine.number); // It would not serve anyway.
        for (const size_t config : machine.configs) {
            if (!isDown && m_world.isFlawed(config) && hadGoodVersion(machine)) {
                m_flawSeenAt = m_world.now();
                m_lastFlaw = {machine.number, config};
            }
        }
    }
    for (size_t site = 0; site < Script::maxSites; ++site) {
        if (const RegistryNode *node = registry.nodeFor(site))
            checkDiscovery(*node);
    }
}

// ---- 1. One temporary failure of the database never reverts a good version.

void SystemChecker::reverted(size_t config)
{
    if (m_world.isFlawed(config))
        count("1: a flawed version is reverted");
    else if (const char *excuse = excuseForRevert(config))
        count(QByteArray("1, excused: ") + excuse);
    else
        violated("the good version " + QByteArray::number(config) + " is reverted");
}

const char *SystemChecker::excuseForRevert(size_t config) const
{
    const Version &version = m_versions[config];
    const auto neverHealthy = std::ranges::count_if(
        version.machines, [&](size_t number) { return !m_world.machines[number].healthyConfigs.contains(config); });
    if (2 * neverHealthy > std::ssize(version.machines))
        return "it was never healthy on most instances";
    if (version.hasMetFlaw)
        return "it has run with a flawed version of the other application";
    return version.databaseFailures > 1 ? "the database has failed again" : nullptr;
}

// ---- 2. A version that fails within its probation ends up on no instance that had a good one.

bool SystemChecker::hadGoodVersion(const Machine &machine) const
{
    return std::ranges::all_of(Script::applications, [&](Script::Application application) {
        return std::ranges::any_of(machine.healthyConfigs, [&](size_t config) {
            return m_world.script.configs[config].application == application && !m_world.isFlawed(config)
                && m_world.hasPassword(config);
        });
    });
}

bool SystemChecker::hasSettled() const
{
    return m_world.now() > m_flawSeenAt + 2 * minute;
}

void SystemChecker::finish()
{
    m_verdict.cases["4: discovery is read while at most half of the instances serve"] = m_discoveryChecks;
    if (!hasSettled())
        violated(m_world.machines[m_lastFlaw.first].host.text() + " ends up with the flawed version "
                 + QByteArray::number(m_lastFlaw.second));
}

// ---- 3. Nesoi interrupts no more instances than the budget allows.

void SystemChecker::interrupts(const Machine &machine, const Machine::Configs &next)
{
    if (const char *excuse = excuseForInterruption(machine, next))
        return count(QByteArray("3, excused: ") + excuse);
    count("3: a serving instance is interrupted");
    // Nothing waits forever for a peer.
    if (std::erase_if(m_interrupted, [this](const auto &one) { return m_world.now() >= one.second + 2 * minute; }) > 0)
        count("3, excused: another one has been interrupted for two minutes");
    m_interrupted.emplace(machine.number, m_world.now());
    if (m_interrupted.size() <= m_world.script.batchSize())
        return;
    QByteArray text
        = "the budget is " + QByteArray::number(m_world.script.batchSize()) + ", but these are interrupted:";
    for (const auto &[number, since] : m_interrupted)
        text += ' ' + m_world.machines[number].host.name().toByteArray();
    violated(text);
}

const char *SystemChecker::excuseForInterruption(const Machine &machine, const Machine::Configs &next) const
{
    if (!m_world.isHealthy(machine) || !m_passing.contains(machine.number) || m_world.now() < machine.inServiceFrom)
        return "it is failing, starting or out of service";
    for (const size_t config : next) {
        if (m_versions[config].isEmergency && !m_versions[config].machines.contains(machine.number))
            return "an emergency write";
    }
    return m_world.now() < m_partitionEnd + spreadTime || !machine.heardSince ? "a partition" : nullptr;
}

// ---- 4. While an instance serves, is heard and is in service, discovery is not empty.

void SystemChecker::checkDiscovery(const RegistryNode &node)
{
    const VirtualTime before = m_world.now() - spreadTime;
    const auto serving = size_t(std::ranges::count_if(m_world.machines, [&](const Machine &machine) {
        return machine.heardSince.value_or(farAhead) <= before && machine.inServiceFrom <= before
            && m_world.areConnected(machine.site, node.site(), spreadTime) && m_world.isHealthy(machine);
    }));
    if (serving > 0 && 2 * serving <= m_world.script.instances)
        ++m_discoveryChecks;
    if (serving > 0 && node.listed().empty())
        violated("discovery is empty on n" + QByteArray::number(node.site()));
}

} // namespace nesoi::simulation
