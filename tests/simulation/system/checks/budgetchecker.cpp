// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/checks/budgetchecker.h"

#include "system/model/registry.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime maxWait = 5 * minute; ///< For a trial during an outage, and for a write besides its turns
constexpr VirtualTime reportTime = 2 * second; ///< Until all nodes act on a report
constexpr VirtualTime maxAbsence = 10 * minute;
constexpr VirtualTime pauseAfterStop = 10 * second; ///< In which a deploy may stop the next instance
constexpr VirtualTime maxWaitOfMaster = 3 * minute;
constexpr size_t crashesInLoop = 3;
constexpr qint64 maxScouts = 2;
constexpr VirtualTime maxUndoPause = 10 * second; ///< Between two turns. A canary bakes for longer.

} // namespace

void BudgetChecker::happened(const Script::Event &event)
{
    using enum Script::Action;
    if (event.action == Mute || event.action == CutSite)
        m_partitionEnd = std::max(m_partitionEnd, m_world.now() + event.length + 2 * Registry::catchUpTime);
    if (event.action == Kill || event.action == Replace) // The last report of a start counts for up to five minutes.
        m_obstructedAt = std::max(m_obstructedAt, m_world.now() + std::min(maxWait, 6 * m_world.restartTime()));
    if (!event.isChange())
        return;
    const size_t config = event.targets.front();
    const DirectWrite write{m_world.now(), m_world.script.configs[config].application, config};
    if (event.action != RollOut)
        m_writes.push_back(write);
    if (event.action == RollOut && !hasReplica(std::nullopt, false))
        m_rolledOutToMaster.insert(config);
    if (event.action == Emergency)
        m_emergencies.insert(config);
    m_undo = event.action == Undo && m_everStored.contains(config) ? std::optional(write) : std::nullopt;
    m_isLastChangeUndo = event.action == Undo;
    m_undoWitnesses.clear();
    for (const auto &[number, time] : m_served[config]) {
        if (m_world.machines[number].configs[write.application] != config)
            m_undoWitnesses.emplace(number, time);
    }
}

void BudgetChecker::started(const Machine &machine)
{
    m_interruptedAt.erase(machine.number);
    for (const Script::Application application : Script::applications) {
        m_triedBy[machine.configs[application]].insert(machine.number);
        checkScouts(machine, application);
    }
}

/// A version that has failed on two instances, and still cannot work, is left to the scouts.
void BudgetChecker::checkScouts(const Machine &machine, Script::Application application)
{
    const size_t config = machine.configs[application];
    const auto refusals
        = std::ranges::count_if(m_refusedBy[config], [this](size_t one) { return !m_world.machines[one].isRetired; });
    if (refusals < 2 || !m_served[config].empty() || m_emergencies.contains(config)
        || m_world.script.configs[config].flaw == Script::Flaw::None || m_world.now() < m_partitionEnd)
        return;
    if (m_world.script.probeTime != 0)
        return count(Check::Hold, "excused: a liveness probe may have stopped it");
    count(Check::Hold, "an instance tries a version that is held back");
    const auto isScout = [&](const Machine &one) { return one.readyAt && one.configs[application] == config; };
    if (std::ranges::count_if(m_world.machines, isScout) > maxScouts)
        violated(Check::Hold, machine, "is the third to try " + QByteArray::number(config) + ", which is held back");
}

void BudgetChecker::exits(const Machine &machine)
{
    if (!m_world.crashes(machine))
        return;
    m_crashes.insert(machine.number);
    forgetServed(machine);
}

/// An instance does not vouch for a configuration with which it has failed.
void BudgetChecker::forgetServed(const Machine &machine)
{
    for (const size_t config : machine.configs) {
        if (m_served[config].contains(machine.number))
            m_served[config][machine.number] = longAgo;
    }
}

void BudgetChecker::interrupts(const Machine &machine, const Machine::Configs &next)
{
    const bool wasServing = isServing(machine) && machine.heardSince;
    m_interruptedAt[machine.number] = m_world.now();
    if (wasServing)
        m_inTurn.emplace(machine.number, Turn{m_world.now(), machine.configs, m_isLastChangeUndo});
    const bool isEmergency = std::ranges::any_of(Script::applications, [&](Script::Application application) {
        return next[application] != machine.configs[application] && m_emergencies.contains(next[application]);
    });
    const VirtualTime checkInterval = m_world.script.ttl / 3;
    if (const auto failed = m_failedAt.find(machine.number);
        failed != m_failedAt.end() && m_world.now() < failed->second + checkInterval + reportTime)
        return count(Check::Gate, "excused: the nodes cannot know yet that it has recovered");
    if (!wasServing || isEmergency || m_world.now() < m_partitionEnd || m_world.script.isJob())
        return;
    checkGate(machine, next);
    if (machine.isMaster)
        checkMaster(machine, next);
    else
        checkLastInService(machine, next);
}

/// The only instance in service is no canary while one without requests could be.
void BudgetChecker::checkLastInService(const Machine &machine, const Machine::Configs &next)
{
    const auto isInService
        = [this](const Machine &one) { return !one.isRetired && m_world.now() >= one.inServiceFrom; };
    if (!isInService(machine) || std::ranges::count_if(m_world.machines, isInService) > 1)
        return;
    for (const size_t config : next) {
        const auto couldTry = [&](const Machine &one) {
            return isServing(one) && !one.isMaster && !m_triedBy[config].contains(one.number);
        };
        if (m_served[config].empty() && std::ranges::count(m_writes, config, &DirectWrite::config) > 0
            && std::ranges::any_of(m_world.machines, couldTry))
            violated(Check::Master, machine, "is alone in service, and the first to try " + QByteArray::number(config));
    }
}

bool BudgetChecker::isServing(const Machine &machine) const
{
    const bool passes = m_world.script.hasHealthCheck ? m_world.isHealthy(machine) : machine.readyAt.has_value();
    return passes && !m_interruptedAt.contains(machine.number) && !machine.isTerminating;
}

/// Returns whether an instance has just served, and the nodes can know that it no longer does.
bool BudgetChecker::isAway(const Machine &machine) const
{
    const auto served = m_servedAt.find(machine.number);
    const bool isDisabled = m_world.now() < machine.inServiceFrom;
    if (served == m_servedAt.end() || (isServing(machine) && !isDisabled) || machine.isRetired
        || m_crashes.count(machine.number) >= crashesInLoop)
        return false;
    const VirtualTime absence = m_world.now() - served->second;
    const VirtualTime noticingTime = reportTime + (machine.isTerminating ? 0 : m_world.script.ttl);
    const VirtualTime timeToStart = m_world.script.restartTime(m_world.script.startTime);
    return (m_interruptedAt.contains(machine.number) || absence > noticingTime)
        && absence
        < (machine.runsSince && !isDisabled ? timeToStart : std::min(timeToStart, minute - m_world.script.ttl));
}

/// An instance that has just served uses the budget until it is back, whatever has stopped it.
void BudgetChecker::checkGate(const Machine &machine, const Machine::Configs &next)
{
    count(Check::Gate, "a serving instance is interrupted");
    const auto away = std::ranges::count_if(m_world.machines, [this](const Machine &one) { return isAway(one); });
    const auto size = std::ranges::count_if(m_world.machines, [this](const Machine &one) {
        return !one.isRetired || m_world.now() < one.healthyAt + maxAbsence;
    });
    const qint64 budget = std::max<qint64>(1, size * m_world.script.budget / 100);
    if (away > budget)
        violated(Check::Gate, machine,
                 QByteArray(next == machine.configs ? "restarts for new hosts" : "restarts") + ", so "
                     + QByteArray::number(away) + " instances are away with a budget of " + QByteArray::number(budget));
}

/// A master gets only a version that has passed elsewhere.
void BudgetChecker::checkMaster(const Machine &machine, const Machine::Configs &next)
{
    count(Check::Master, "a master is interrupted");
    for (const size_t config : next) {
        if (!m_served[config].empty())
            continue;
        if (const char *excuse = excuseForMaster(machine, config))
            count(Check::Master, QByteArray("excused: ") + excuse);
        else
            violated(Check::Master, machine, "is the master, and the first to try " + QByteArray::number(config));
    }
}

/// Returns whether an instance serves that is no master. site: nothing for any.
bool BudgetChecker::hasReplica(std::optional<size_t> site, bool mayBeAway) const
{
    return std::ranges::any_of(m_world.machines, [&](const Machine &one) {
        return !one.isMaster && one.site == site.value_or(one.site)
            && (mayBeAway ? isServing(one) || isAway(one) : isServing(one) && one.heardSince);
    });
}

const char *BudgetChecker::excuseForMaster(const Machine &master, size_t config) const
{
    if (!hasReplica(std::nullopt, true) || m_rolledOutToMaster.contains(config))
        return "it is alone, or was when the rollout began";
    const bool isWritten = std::ranges::count(m_writes, config, &DirectWrite::config) > 0;
    if (!isWritten && m_world.setup() == Setup::All && !hasReplica(master.site, true))
        return "it is alone in the first wave of a rollout";
    const Script::Application application = m_world.script.configs[config].application;
    const auto missed = std::ranges::count_if(m_writes, [&](const DirectWrite &write) {
        return write.application == application && write.time > m_arrivals.at({master.number, application})
            && write.time < m_world.now() - maxWaitOfMaster && write.config != config;
    });
    return missed > 0 ? "later writes have overtaken each canary for three minutes" : nullptr;
}

void BudgetChecker::tick(Registry &registry)
{
    if (m_world.script.isJob())
        return;
    const Machine::Configs stored = registry.storedConfigs();
    m_everStored.insert(stored.begin(), stored.end());
    checkHold(stored);
    for (const Machine &machine : m_world.machines) {
        if (machine.isRetired && m_world.now() < machine.healthyAt + minute + m_world.script.ttl)
            m_busyAt = std::max(m_busyAt, m_world.now()); // The nodes wait for its return.
        if (machine.isRetired)
            continue;
        if (!isServing(machine) && m_world.now() > machine.readyAt.value_or(farAhead)
            && !m_interruptedAt.contains(machine.number)) {
            forgetServed(machine);
            m_failedAt[machine.number] = m_world.now();
        }
        if (!isServing(machine) || !machine.heardSince) {
            m_busyAt = std::max(m_busyAt, m_world.now() + (m_inTurn.contains(machine.number) ? 0 : pauseAfterStop));
        } else {
            if (m_world.now() >= machine.inServiceFrom)
                m_servedAt[machine.number] = m_world.now();
            else
                m_busyAt = std::max(m_busyAt, m_world.now() + pauseAfterStop);
            for (const size_t config : machine.configs)
                m_served[config][machine.number] = m_world.now();
            for (const size_t config : stored) {
                if (m_triedBy[config].contains(machine.number) && m_served[config].empty())
                    m_refusedBy[config].insert(machine.number);
            }
            m_inTurn.erase(machine.number);
        }
        if (machine.runsSince.value_or(farAhead) < m_world.now() - maxWait)
            m_crashes.erase(machine.number);
        const bool isInFailingTrial = m_inTurn.contains(machine.number) && !m_world.wouldWork(machine, machine.configs);
        if (!m_world.wouldWork(machine, stored) || m_world.now() < std::max(machine.diskFullUntil, m_partitionEnd)
            || machine.isTerminating || isInFailingTrial)
            m_obstructedAt = std::max(m_obstructedAt, m_world.now());
        checkLag(machine, stored);
        checkReturn(machine);
    }
    checkUndo();
}

/// If no instance serves and the stored versions would work, an instance tries them.
void BudgetChecker::checkHold(const Machine::Configs &stored)
{
    const auto servesOrTries = [&](const Machine &machine) {
        return m_world.isHealthy(machine) || (machine.readyAt && machine.configs == stored);
    };
    const auto helped = std::ranges::find_if(m_world.machines, [&](const Machine &machine) {
        return !machine.isRetired && m_world.wouldWork(machine, stored);
    });
    if (helped == m_world.machines.end() || std::ranges::any_of(m_world.machines, servesOrTries))
        m_unheldAt = m_world.now();
    else if (m_world.now() > m_unheldAt + maxWait + 2 * m_world.restartTime())
        violated(Check::Hold, *helped, "stays down like all others, although the stored versions would work");
}

/// Each direct write, or a later one, arrives after the turns of all instances at the latest.
void BudgetChecker::checkLag(const Machine &machine, const Machine::Configs &stored)
{
    const VirtualTime maxLag = maxWait + qint64(m_world.script.instances) * m_world.restartTime();
    for (const Script::Application application : Script::applications) {
        VirtualTime &arrival = m_arrivals.try_emplace({machine.number, application}, m_world.now() - 1).first->second;
        for (const DirectWrite &write : m_writes) {
            const bool hasArrived
                = machine.configs[application] == stored[application] || machine.configs[application] == write.config;
            if (write.application == application && hasArrived)
                arrival = std::max(arrival, write.time);
        }
        const auto oldest = std::ranges::find_if(m_writes, [&](const DirectWrite &write) {
            return write.application == application && write.time > arrival;
        });
        if (oldest != m_writes.end() && m_world.now() > std::max(oldest->time, m_obstructedAt) + maxLag)
            violated(Check::Lag, machine, "has got no write since the one at " + inSeconds(oldest->time));
    }
}

/// An instance that does not come up with an undo returns to the version with which it has just served.
void BudgetChecker::checkReturn(const Machine &machine)
{
    const auto turn = m_inTurn.find(machine.number);
    if (turn == m_inTurn.end() || !turn->second.isUndo || machine.runsSince.value_or(farAhead) > turn->second.time)
        return;
    if (machine.configs == turn->second.before || !m_world.wouldWork(machine, turn->second.before)
        || m_world.wouldWork(machine, machine.configs))
        turn->second.checkedAt = m_world.now();
    else if (m_world.now() > turn->second.checkedAt + maxWait + 2 * m_world.restartTime())
        violated(Check::Undo, machine, "stays down with an undo, although its version before would work");
}

/// An undo needs no canary, so its turns follow each other without a pause.
void BudgetChecker::checkUndo()
{
    if (!m_undo || m_world.now() <= std::max({m_undo->time, m_busyAt, m_obstructedAt}) + maxUndoPause)
        return;
    const bool isRemembered = std::ranges::any_of(m_undoWitnesses, [this](const auto &witness) {
        return m_world.machines[witness.first].runsSince.value_or(farAhead) < witness.second;
    });
    const auto masters
        = std::ranges::count_if(m_world.machines, [](const Machine &one) { return one.isMaster && !one.isRetired; });
    for (const Machine &machine : m_world.machines) {
        const bool awaitsOtherMaster = machine.isMaster && masters > 1 && !hasReplica(std::nullopt, false);
        if (isRemembered && !machine.isRetired && !awaitsOtherMaster
            && machine.configs[m_undo->application] != m_undo->config)
            violated(Check::Undo, machine, "waits for an undo, although all instances serve");
    }
    count(Check::Undo,
          isRemembered ? "all instances serve after an undo" : "excused: no running process knows it as good");
    m_undo.reset();
}

} // namespace nesoi::simulation
