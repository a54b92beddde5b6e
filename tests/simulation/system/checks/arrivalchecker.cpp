// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/checks/arrivalchecker.h"

#include "system/model/registry.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime steadyTime = 2 * minute; ///< A version that keeps coming and going has not arrived.

} // namespace

void ArrivalChecker::happened(const Script::Event &event)
{
    if (event.action == Script::Action::Grow) {
        for (const Machine &machine : m_world.machines) {
            if (!machine.isRetired)
                m_unknownStartTimes.insert(machine.number);
        }
    } else if (!event.isChange()) {
        m_hasFault = true;
    } else {
        const size_t config = event.targets.front();
        m_wanted[m_world.script.configs[config].application] = config;
        m_trials.erase(config);
        m_rollouts.erase(config);
        if (event.action == Script::Action::RollOut && m_world.setup() != Setup::Plain)
            m_rollouts[config]
                = m_unknownStartTimes.empty() ? nullptr : "a rollout has met the first start since it has grown";
    }
}

void ArrivalChecker::reverted(size_t config)
{
    if (!m_world.isFlawed(config))
        count(Check::Arrival, "a good version is reverted, so that its author must store it again");
}

void ArrivalChecker::started(const Machine &machine)
{
    m_unknownStartTimes.erase(machine.number);
    for (const Script::Application application : Script::applications) {
        const size_t config = machine.configs[application];
        m_trials[config][machine.number].obstacle = nullptr;
        Use &use = m_uses.try_emplace({machine.number, application}, Use{config}).first->second;
        if (use.config != config) {
            use.since = m_world.now();
            noteFallback(machine, application, use.config);
        }
        use.config = config;
    }
}

void ArrivalChecker::noteFallback(const Machine &machine, Script::Application application, size_t config)
{
    if (config != m_wanted[application])
        return;
    Trials &trials = m_trials[config][machine.number];
    trials.excuse = trials.obstacle;
    trials.hasUnexplainedFallback |= !trials.obstacle;
}

void ArrivalChecker::tick(Registry &registry)
{
    for (const Machine &machine : m_world.machines)
        noteObstacles(machine);
    m_stored = registry.storedConfigs();
    if (!m_hasFault || !registry.hasRollout())
        return;
    for (const size_t config : m_wanted) {
        if (m_rollouts.contains(config))
            m_rollouts[config] = "a rollout has met a fault or a deploy";
    }
}

void ArrivalChecker::noteObstacles(const Machine &machine)
{
    const VirtualTime readyAt = machine.readyAt.value_or(farAhead);
    if (m_world.now() < readyAt || m_world.now() - readyAt > m_world.script.probation)
        return;
    const char *obstacle = obstacleOn(machine);
    if (!obstacle)
        return;
    for (const size_t config : machine.configs)
        m_trials[config][machine.number].obstacle = obstacle;
}

/// Returns why the program fails even though one of its configurations is good, or null.
const char *ArrivalChecker::obstacleOn(const Machine &machine) const
{
    if (!m_world.isDatabaseUp(machine))
        return "a database outage";
    if (!m_world.hasDatabase(machine))
        return "a wrong address or wrong code";
    const bool fails = !machine.isStopping && !m_world.responds(machine);
    return fails ? "a flawed version of the other application" : nullptr;
}

void ArrivalChecker::finishEpisode()
{
    for (const Script::Application application : Script::applications) {
        size_t &wanted = m_wanted[application];
        if (m_world.isFlawed(wanted))
            continue;
        if (m_stored[application] != wanted && m_rollouts.contains(wanted) && m_rollouts[wanted]) {
            count(Check::Arrival, QByteArray("excused: ") + m_rollouts[wanted]);
            wanted = m_stored[application];
        }
        for (const Machine &machine : m_world.machines) {
            if (!machine.isRetired)
                checkArrival(machine, application);
        }
    }
    m_hasFault = false;
}

void ArrivalChecker::checkArrival(const Machine &machine, Script::Application application)
{
    const size_t wanted = m_wanted[application];
    const auto use = m_uses.find({machine.number, application});
    const bool hasIt = use != m_uses.end() && use->second.config == wanted;
    const QByteArray name = "the good version " + QByteArray::number(wanted);
    if (hasIt && use->second.since <= m_world.now() - steadyTime)
        count(Check::Arrival, "an instance has the good version");
    else if (isStuckWithFlaw(machine, application))
        count(Check::Arrival, "excused: the other application is flawed, and no fallback helps");
    else if (hasIt)
        violated(Check::Arrival, machine,
                 "has had " + name + " only for " + inSeconds(m_world.now() - use->second.since));
    else if (const QByteArray excuse = excuseFor(machine, wanted); !excuse.isEmpty())
        count(Check::Arrival, "excused: " + excuse);
    else
        violated(Check::Arrival, machine,
                 "lacks " + name + (m_stored[application] == wanted ? "" : ", which is not stored"));
}

/// Such an instance is down with plain files, too. application: the one whose stored version is good.
bool ArrivalChecker::isStuckWithFlaw(const Machine &machine, Script::Application application) const
{
    const Script::Application other = application == Script::Shop ? Script::Flags : Script::Shop;
    return m_world.isFlawed(m_stored[other]) && !m_world.wouldWork(machine, machine.configs);
}

/// An instance cannot tell a good version from a flawed one if it has failed in each trial, and the earlier one works.
QByteArray ArrivalChecker::excuseFor(const Machine &machine, size_t config)
{
    const Trials &trials = m_trials[config][machine.number];
    if (!trials.excuse || trials.hasUnexplainedFallback || !m_world.wouldWork(machine, machine.configs))
        return {};
    return trials.excuse + QByteArray(" has hit each trial that the instance gave up");
}

} // namespace nesoi::simulation
