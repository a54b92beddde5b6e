// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "systeminstance.h"

#include <algorithm>
#include <string>
#include <utility>

namespace nesoi::simulation
{

SystemInstance::SystemInstance(const SystemWorld &world, Registry &registry, SystemChecker &checker, Machine &machine)
    : m_world(world)
    , m_registry(registry)
    , m_checker(checker)
    , m_machine(machine)
    , m_random(world.scenario.seed * 100 + machine.number)
{
}

client::Ledger::Memory SystemInstance::memoryOf(Script::Application application) const
{
    return m_controller ? m_watches[application].ledger().memory() : m_disks[application].memory;
}

void SystemInstance::tick()
{
    if (m_world.now() < m_machine.downUntil)
        return endProcess();
    if (!m_controller)
        startProcess();
    if (m_world.crashes(m_machine) || m_world.now() >= m_drainedAt)
        return processExit();
    RegistryNode *node = m_registry.nodeFor(m_machine);
    if (!node)
        m_machine.heardSince.reset();
    bool hasNews = false;
    for (SystemWatch &watch : m_watches)
        hasNews |= watch.poll(node);
    if (hasNews)
        reconcile();
    while (m_world.now() >= m_checksAt || m_world.steadyNow() >= m_dueTime) {
        if (m_world.steadyNow() < m_dueTime)
            check();
        reconcile();
    }
    m_host->sendReports();
}

void SystemInstance::startProcess()
{
    const VirtualTime probation = Script::probation / (m_world.has(Mutant::ShortProbation) ? 10 : 1);
    m_controller.emplace(client::Controller::Options{
        .notice = client::Controller::Notice::Direct,
        .hasHealthCheck = true,
        .ttl = std::chrono::seconds(m_world.script.ttl / second),
        .fallback = std::chrono::microseconds(m_world.has(Protection::Fallback) ? probation : 0)});
    for (const Script::Application application : Script::applications)
        m_watches.emplace_back(m_world, m_registry, m_machine, application, *m_controller, m_disks[application]);
    m_host.emplace(m_world, m_registry, m_machine);
}

void SystemInstance::endProcess()
{
    std::ranges::for_each(m_watches, &SystemWatch::save);
    m_host.reset();
    m_watches.clear();
    m_controller.reset();
    m_checksAt = m_drainedAt = farAhead;
    m_machine.readyAt.reset();
    m_machine.heardSince.reset();
}

void SystemInstance::reconcile()
{
    client::Controller::Plan plan;
    do {
        m_controller->advanceTo(m_world.steadyNow());
        std::ranges::for_each(m_watches, &SystemWatch::follow);
        plan = m_controller->plan(client::Controller::Files::Current, {}, m_world.steadyNow());
        carryOut(plan);
        m_dueTime = m_controller->dueTime().value_or(client::Controller::Time::max());
    } while (plan.action != client::Controller::Action::Wait);
    publish(m_controller->isRunning() && m_controller->isLoaded());
}

void SystemInstance::carryOut(const client::Controller::Plan &plan)
{
    using enum client::Controller::Action;
    if (plan.action == Prepare || plan.action == Write) {
        for (const size_t application : Script::applications)
            m_controller->written(m_watches[application].ledger(), plan.versions[application], m_world.steadyNow());
    } else if (plan.action == Start) {
        startProgram();
    } else if (plan.action == Announce) {
        restartProgram();
    }
}

void SystemInstance::publish(bool hasCurrentVersions)
{
    const SystemHost::Notes &last = m_host->notes();
    SystemHost::Notes notes{.doubt = m_controller->doubtState(),
                            .isTrial = hasCurrentVersions ? m_controller->isTrying() : last.isTrial};
    for (const size_t application : Script::applications) {
        const SystemWatch &watch = m_watches[application];
        const client::Ledger &ledger = watch.ledger();
        SystemHost::Notes::Application &own = notes.applications[application];
        own.used = hasCurrentVersions ? ledger.usedVersion() : last.applications[application].used;
        own.refusal = ledger.refusal();
        own.refusesRollout = own.refusal && own.refusal->version == watch.rule().versionToReport();
        own.late = ledger.lateState();
        own.turn = ledger.turnState();
        if (own.turn)
            own.turnVersion = ledger.storedVersion();
    }
    if (notes == last)
        return;
    m_host->setNotes(std::move(notes));
    if (m_checksAt != farAhead)
        m_checksAt = m_world.now();
}

// ---- The program

Machine::Configs SystemInstance::writtenConfigs() const
{
    Machine::Configs configs{};
    for (const size_t application : Script::applications)
        configs[application] = std::stoul(m_watches[application].ledger().written()->configuration.bytes);
    return configs;
}

void SystemInstance::startProgram()
{
    m_keepsHost = false;
    m_machine.configs = writtenConfigs();
    m_machine.readyAt = m_world.now() + m_world.script.startTime * m_random.between(80, 120) / 100;
    m_world.log(m_machine, [this] {
        return "starts with shop " + QByteArray::number(m_machine.configs[Script::Shop]) + " and flags "
            + QByteArray::number(m_machine.configs[Script::Flags]);
    });
    m_checker.started(m_machine);
    m_controller->started(false, m_world.steadyNow());
    m_controller->beginChecks(true, m_world.steadyNow());
    m_host->enter(InstanceState::Starting);
    m_checksAt = m_programStartedAt = m_world.now();
}

void SystemInstance::restartProgram()
{
    m_world.log(m_machine, [] { return "drains"; });
    m_checker.interrupts(m_machine, writtenConfigs());
    m_host->enter(InstanceState::Restarting);
    const std::optional<VirtualTime> expiry = m_controller->isTryingCandidate() ? std::nullopt : m_host->letExpire();
    m_keepsHost = expiry.has_value();
    m_controller->restart(m_world.steadyNow());
    if (!m_keepsHost)
        m_host->remove();
    m_checksAt = farAhead;
    m_drainedAt = m_world.now() + expiry.value_or(0) + Script::drain;
}

void SystemInstance::processExit()
{
    if (m_controller->isRunning())
        m_world.log(m_machine, [] { return "crashes"; });
    m_machine.readyAt.reset();
    m_checksAt = m_drainedAt = farAhead;
    m_controller->exited({HostCause::Exit, "The program has exited.", {}, 1}, m_world.steadyNow());
    const bool restarts = m_controller->program() == client::Controller::Program::Restarting;
    m_host->enter(restarts ? InstanceState::Restarting : InstanceState::Crashed);
    reconcile();
    if (!m_keepsHost)
        m_host->remove();
    m_host->sendReports();
    if (restarts) {
        m_controller->readyToRestart();
        reconcile();
    } else {
        m_machine.downUntil = m_world.now() + 3 * second;
    }
}

void SystemInstance::check()
{
    const bool isHealthy = m_world.isHealthy(m_machine);
    if (isHealthy)
        m_machine.healthyConfigs.insert(m_machine.configs.begin(), m_machine.configs.end());
    m_checker.checked(m_machine, isHealthy);
    m_host->checked(isHealthy);
    const bool isStarting = m_host->awaitsFirstSuccess() && m_world.now() < m_programStartedAt + m_world.script.ttl;
    const VirtualTime limit = m_controller->checked(isHealthy, m_world.steadyNow()) / std::chrono::microseconds(1);
    m_checksAt = m_world.now() + std::min(isStarting ? 500 * millisecond : m_world.script.ttl / 3, limit);
}

} // namespace nesoi::simulation
