// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/checks/reasonchecker.h"

#include "instances/actions.h"
#include "system/model/registry.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

/// Returns what `nesoi instances` says about a machine.
QByteArray reasonOn(const RegistryNode &node, const Machine &machine, qint64 now)
{
    const std::optional<Instance> instance = instanceAt(node.store(), node.isAlive(), machine.host, now);
    if (!instance)
        return {};
    const auto mayName = [](const ResourcePath &) { return true; };
    const ReportedVersions::Map reported = ReportedVersions::parse(instance->attributes());
    QByteArray reason = explainInstance(node.store(), *instance, reported, mayName).toUtf8();
    for (const auto &[path, versions] : reported) {
        if (versions.refuses(*node.store().find(path))) // The command prints such a line below its table.
            reason += " [It has refused " + path.text() + ".]";
    }
    return reason;
}

/// Returns whether one sentence has one of the names and one of the phrases.
bool says(const QByteArray &reason, const QByteArrayList &names, const QByteArrayList &phrases)
{
    return std::ranges::any_of(reason.split('.'), [&](const QByteArray &sentence) {
        const auto isInIt = [&sentence](const QByteArray &part) { return sentence.contains(part); };
        return std::ranges::any_of(names, isInIt) && std::ranges::any_of(phrases, isInIt);
    });
}

QByteArrayList differences(const Machine::Configs &a, const Machine::Configs &b)
{
    QByteArrayList paths;
    for (const Script::Application application : Script::applications) {
        if (a[application] != b[application])
            paths.append(SystemWorld::pathOf(application).text());
    }
    return paths;
}

} // namespace

ReasonChecker::Process &ReasonChecker::processOf(const Machine &machine)
{
    Process &process = m_processes[machine.number];
    if (process.since != machine.runsSince)
        process = {.since = machine.runsSince};
    return process;
}

/// Nesoi also starts a program again after a crash, and a version may arrive during a restart.
void ReasonChecker::started(const Machine &machine)
{
    Process &process = processOf(machine);
    if (process.configs)
        process.causes += differences(*process.configs, machine.configs);
    process.configs = machine.configs;
    process.isDraining = false;
}

void ReasonChecker::checked(const Machine &machine, bool isHealthy)
{
    if (isHealthy || !m_world.script.hasHealthCheck)
        processOf(machine).causes.clear();
}

void ReasonChecker::interrupts(const Machine &machine, const Machine::Configs &next)
{
    Process &process = processOf(machine);
    if (next == machine.configs) // An earlier restart may still matter more.
        process.causes.append("template");
    else
        process.causes = differences(machine.configs, next);
    process.configs = next;
    process.isDraining = true;
}

void ReasonChecker::tick(Registry &registry)
{
    if (m_world.now() < m_checkedAt + second)
        return;
    m_checkedAt = m_world.now();
    for (const Machine &machine : m_world.machines) {
        const bool isCutOff = m_world.now() < m_world.sites.at(machine.site).cutUntil; // Its node lets no host expire.
        if (machine.readyAt && !machine.isTerminating && !isCutOff && registry.nodeFor(machine))
            check(machine, registry);
        else
            processOf(machine).gaps.clear();
    }
}

/// Returns the applications whose stored version the node of a machine has, but Nesoi does not give to its program.
QByteArrayList ReasonChecker::findWithheld(const Machine &machine, Registry &registry) const
{
    constexpr VirtualTime writeRetryPause = 10 * second;
    if (m_processes.at(machine.number).isDraining || m_world.now() < machine.diskFullUntil + writeRetryPause)
        return {};
    QByteArrayList paths;
    const Store &store = registry.nodeFor(machine)->store();
    for (const Script::Application application : Script::applications) {
        const ResourcePath &path = SystemWorld::pathOf(application);
        const size_t config = machine.configs[application];
        const size_t stored = registry.storedConfigs()[application];
        const bool isCandidate = !registry.wasStored(config); // It returns with a batch of its rollout.
        if (config != stored && !isCandidate && SystemWorld::configIn(store.find(path)->body()) == stored)
            paths.append(path.text());
    }
    return paths;
}

void ReasonChecker::check(const Machine &machine, Registry &registry)
{
    Process &process = processOf(machine);
    const QByteArrayList withheld = findWithheld(machine, registry);
    if (withheld.isEmpty() && process.causes.isEmpty())
        return process.gaps.clear();
    const QByteArray reason = reasonOn(*registry.nodeFor(machine), machine, m_world.clusterNow());
    std::map<QByteArray, VirtualTime> gaps;
    const auto expect = [&](const char *state, const QByteArrayList &names, const QByteArrayList &phrases) {
        if (says(reason, names, phrases))
            return count(Check::Reason, QByteArray("seconds in which it is explained that an instance ") + state);
        const QByteArray gap = state + (" (" + names.join(", ") + ')');
        gaps[gap] = process.gaps.contains(gap) ? process.gaps[gap] : m_world.now();
        // A failing instance reports once in each ttl.
        if (m_world.now() > gaps[gap] + m_world.script.ttl + 2 * second)
            violated(Check::Reason, machine, gap + ", but its reason is: " + reason);
    };
    if (!process.causes.isEmpty())
        expect("was restarted", process.causes, {"Nesoi restarts it", "Nesoi has restarted it"});
    for (const QByteArray &path : withheld) {
        expect("lacks a stored version", {path},
               {"waits", "is held back", "back from a change", "refused", "has failed"});
    }
    process.gaps = std::move(gaps);
}

} // namespace nesoi::simulation
