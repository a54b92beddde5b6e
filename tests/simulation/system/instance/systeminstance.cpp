// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/instance/systeminstance.h"

#include <algorithm>
#include <string>
#include <utility>

namespace nesoi::simulation
{

using client::Controller;

namespace
{

constexpr VirtualTime restartPause = 3 * second; ///< Of the service manager, after an exit that it has not asked for

} // namespace

SystemInstance::SystemInstance(SystemWorld &world, Registry &registry, Machine &machine)
    : m_world(world)
    , m_registry(registry)
    , m_machine(machine)
    , m_program(world, machine)
{
}

const client::Ledger::Memory &SystemInstance::memoryOf(Script::Application application) const
{
    return m_disks[application].memory;
}

bool SystemInstance::isIdleUntil(VirtualTime time) const
{
    if (!m_controller)
        return m_machine.downUntil > time;
    return m_dueTime > SystemWorld::steadyTime(time)
        && std::ranges::all_of(m_watches, [time](const SystemWatch &watch) { return watch.isIdleUntil(time); });
}

void SystemInstance::tick()
{
    if (m_world.now() >= m_machine.downUntil) {
        if (!m_controller)
            startProcess();
        runProcess();
        if (m_controller->program() != Controller::Program::Stopping || m_program.isRunning())
            return;
        m_machine.downUntil = std::max(m_world.now() + 1, m_startsAgainAt.value_or(m_world.now() + restartPause));
    }
    if (m_controller)
        endProcess();
    if (m_world.script.isJob() && !m_machine.isRetired)
        m_machine.downUntil = m_world.script.nextPeriod(m_machine.downUntil);
}

void SystemInstance::startProcess()
{
    const Script &script = m_world.script;
    const VirtualTime probation = script.probation / (m_world.has(Mutant::ShortProbation) ? 10 : 1);
    Controller::Options options{.notice
                                = script.restartsOnChange ? Controller::Notice::Direct : Controller::Notice::None,
                                .interrupts = script.restartsOnChange && !m_world.has(Mutant::HostsOutOfTurn),
                                .hasHealthCheck = script.hasHealthCheck};
    if (!script.isJob())
        options.ttl = std::chrono::seconds(script.ttl / second);
    if (m_world.has(Protection::Fallback))
        options.fallback = std::chrono::microseconds(probation);
    m_controller.emplace(options);
    for (const Script::Application application : Script::applications)
        m_watches.emplace_back(m_world, m_registry, m_machine, application, *m_controller, m_disks[application]);
    m_host.emplace(m_world, m_registry, m_machine);
    m_hostList = m_writtenHostList;
    m_machine.runsSince = m_world.now();
    m_world.expectChange(m_world.now());
}

void SystemInstance::runProcess()
{
    if (const std::optional<int> code = m_program.tick())
        return processExit(*code);
    RegistryNode *node = m_registry.nodeFor(m_machine);
    if (!node)
        m_machine.heardSince.reset();
    bool hasNews = node && m_hostList != m_world.hostList;
    if (hasNews)
        m_hostList = m_world.hostList;
    for (SystemWatch &watch : m_watches)
        hasNews |= watch.poll(node);
    if (hasNews)
        reconcile();
    if (m_controller->hostsTurn() && m_world.now() >= m_asksForHostsAt)
        askForHostsTurn(node);
    while (m_world.now() >= m_checksAt || m_world.steadyNow() >= m_dueTime) {
        if (m_world.steadyNow() < m_dueTime)
            check();
        reconcile();
    }
    m_host->sendReports();
}

void SystemInstance::askForHostsTurn(RegistryNode *node)
{
    client::HostsTurn &turn = *m_controller->hostsTurn();
    if (node) {
        const auto place = node->latecomers().services().placeForHosts(m_machine.host, m_world.clusterNow());
        turn.observe(place.value_or(TurnPlace()), m_world.steadyNow());
    } else {
        turn.missPlace(m_world.steadyNow());
    }
    m_asksForHostsAt = m_world.now() + (turn.hasCome() ? 0 : turn.pause().count() * second);
    m_world.expectChange(m_asksForHostsAt);
    reconcile();
}

/// The process has exited, or its machine is down. In that case it gets no notice.
void SystemInstance::endProcess()
{
    m_program.kill();
    if (m_startsAgainAt)
        m_machine.downUntil = std::max(m_machine.downUntil, *m_startsAgainAt);
    m_host.reset();
    m_watches.clear();
    m_controller.reset();
    m_checksAt = farAhead;
    m_startsAgainAt.reset();
    m_machine.runsSince.reset();
    m_machine.heardSince.reset();
}

void SystemInstance::terminate(VirtualTime downUntil)
{
    if (!m_controller) {
        m_machine.downUntil = std::max(m_machine.downUntil, downUntil);
        return;
    }
    const bool isRepeated = isTerminating();
    m_startsAgainAt = std::max(m_startsAgainAt.value_or(downUntil), downUntil);
    if (isRepeated) // A service manager sends only one SIGTERM.
        return;
    m_world.log(m_machine, [] { return "is told to stop"; });
    m_machine.isTerminating = true;
    m_controller->stoppedFromOutside(m_world.steadyNow());
    for (const Script::Application application : Script::applications)
        m_host->noteStop(application, m_watches[application].rule().versionToReport());
    m_host->enter(InstanceState::Stopped);
    if (m_controller->isRunning())
        m_program.terminateAfter(m_world.script.drain);
    m_controller->stop(m_world.steadyNow());
    removeHost();
    reconcile();
}

void SystemInstance::reconcile()
{
    Controller::Plan plan;
    do {
        m_controller->advanceTo(m_world.steadyNow());
        std::ranges::for_each(m_watches, &SystemWatch::follow);
        plan = m_controller->plan(renderings(), {}, m_world.steadyNow());
        carryOut(plan);
        m_dueTime = m_controller->dueTime().value_or(Controller::Time::max());
    } while (plan.action != Controller::Action::Wait);
    publish(m_controller->isRunning() && m_controller->isLoaded());
}

void SystemInstance::carryOut(const Controller::Plan &plan)
{
    using enum Controller::Action;
    if (plan.action == Prepare || plan.action == Write)
        write(plan);
    else if (plan.action == Start)
        startProgram();
    else if (plan.action == Abort)
        abortStart();
    else if (plan.action == Announce && m_world.script.restartsOnChange)
        restartProgram();
    else if (plan.action == Announce)
        m_controller->loaded(m_world.steadyNow());
}

void SystemInstance::publish(bool hasCurrentVersions)
{
    const SystemHost::Notes &last = m_host->notes();
    const std::chrono::microseconds stopTime(m_world.script.drain + Script::maxStopTime);
    SystemHost::Notes notes{.doubt = m_controller->doubtState(),
                            .restartLimit = m_controller->restartLimit(stopTime),
                            .isTrial = hasCurrentVersions ? m_controller->isTrying() : last.isTrial};
    for (const size_t application : Script::applications) {
        const SystemWatch &watch = m_watches[application];
        const client::Ledger &ledger = watch.ledger();
        SystemHost::Notes::Application &own = notes.applications[application];
        own.used = hasCurrentVersions ? ledger.usedVersion() : last.applications[application].used;
        own.refusal = ledger.refusal();
        own.refusesRollout = own.refusal && own.refusal->version == watch.rule().versionToReport();
        own.late = ledger.lateState();
        own.turn = ledger.turnReport();
        if (own.turn && m_world.has(Mutant::ForgetWait))
            own.turn->since.clear();
        if (own.turn && m_world.has(Mutant::ForgetUndo))
            own.turn->isUndo = false;
    }
    if (const client::HostsTurn *turn = m_controller->hostsTurn())
        notes.awaitsHostsSince = turn->waitsSince();
    if (notes == last)
        return;
    m_host->setNotes(std::move(notes));
    if (m_checksAt != farAhead)
        m_checksAt = m_world.now();
}

void SystemInstance::reportAction()
{
    client::LedgersByPath ledgers;
    for (const Script::Application application : Script::applications)
        ledgers.emplace_back(SystemWorld::pathOf(application).text().toStdString(), &m_watches[application].ledger());
    if (const auto action = client::nextAction(*m_controller, ledgers, m_world.script.hasTemplate, true))
        m_host->setAction(action);
}

// ---- The files

void SystemInstance::write(const Controller::Plan &plan)
{
    bool isWritten = true;
    for (const size_t application : Script::applications)
        isWritten &= m_watches[application].write(plan.versions[application]);
    if (!writeTemplate() || !isWritten)
        m_controller->writeFailed(plan, m_world.steadyNow());
}

bool SystemInstance::writeTemplate()
{
    if (renderings() == Controller::Files::Current)
        return true;
    if (m_world.now() < m_machine.diskFullUntil)
        return false;
    m_writtenHostList = m_hostList;
    m_controller->renderingChanged();
    return true;
}

Controller::Files SystemInstance::renderings() const
{
    using enum Controller::Files;
    if (!m_world.script.hasTemplate)
        return Current;
    if (!m_writtenHostList)
        return m_hostList ? Unwritten : Unavailable;
    return m_hostList == m_writtenHostList ? Current : NewHosts;
}

Machine::Configs SystemInstance::writtenConfigs() const
{
    Machine::Configs configs{};
    for (const size_t application : Script::applications)
        configs[application] = std::stoul(m_watches[application].ledger().written()->configuration.bytes);
    return configs;
}

// ---- The program

void SystemInstance::startProgram()
{
    m_keepsHost = m_machine.isTerminating = false;
    if (!m_world.script.isJob() && m_host->hasAction())
        reportAction();
    m_program.start(writtenConfigs());
    m_controller->started(false, m_world.steadyNow());
    if (m_world.script.isJob())
        return;
    m_controller->beginChecks(true, m_world.steadyNow());
    m_host->expectStart(m_controller->expectedStart());
    m_host->enter(InstanceState::Starting);
    m_checksAt = m_programStartedAt = m_world.now();
}

void SystemInstance::abortStart()
{
    m_world.log(m_machine, [] { return "cannot start"; });
    m_host->enter(InstanceState::Crashed);
    m_controller->stop(m_world.steadyNow());
    removeHost();
}

void SystemInstance::restartProgram()
{
    m_world.log(m_machine, [] { return "drains for a restart"; });
    m_world.expectChange(m_world.now());
    m_world.notify(&SystemObserver::interrupts, m_machine, writtenConfigs());
    reportAction();
    m_host->enter(InstanceState::Restarting);
    const std::optional<VirtualTime> expiry = m_controller->isTryingCandidate() ? std::nullopt : m_host->letExpire();
    m_keepsHost = expiry.has_value();
    m_controller->restart(m_world.steadyNow());
    if (!m_keepsHost)
        m_host->remove();
    m_checksAt = farAhead;
    const VirtualTime drain = m_world.has(Mutant::LongDrain) ? 3 * minute : m_world.script.drain;
    m_program.terminateAfter(expiry.value_or(0) + drain);
}

void SystemInstance::removeHost()
{
    m_keepsHost = false;
    m_checksAt = farAhead;
    m_host->remove();
}

void SystemInstance::processExit(int code)
{
    const bool isUnexpected = m_controller->isRunning();
    m_checksAt = farAhead;
    const int reportedCode = m_world.has(Mutant::SuccessAsCrash) ? 1 : code;
    m_controller->exited({HostCause::Exit, "The program has exited.", {}, reportedCode}, m_world.steadyNow());
    const bool restarts = m_controller->program() == Controller::Program::Restarting;
    if (restarts && isUnexpected)
        reportAction();
    if (restarts)
        m_host->enter(InstanceState::Restarting);
    else if (isUnexpected && code == 0)
        m_host->stopUnasked();
    else if (isUnexpected)
        m_host->enter(InstanceState::Crashed);
    reconcile();
    if (!m_keepsHost)
        m_host->remove();
    m_host->sendReports();
    if (restarts) {
        m_controller->readyToRestart();
        reconcile();
    }
}

void SystemInstance::check()
{
    const bool isHealthy = m_world.isHealthy(m_machine);
    if (isHealthy)
        m_machine.healthyConfigs.insert(m_machine.configs.begin(), m_machine.configs.end());
    m_world.notify(&SystemObserver::checked, m_machine, isHealthy);
    const bool passes = isHealthy || !m_world.script.hasHealthCheck;
    if (passes != m_controller->isHealthy())
        m_world.log(m_machine, [passes] { return passes ? "passes its health check" : "fails its health check"; });
    m_host->checked(passes);
    if (passes && m_controller->isLoaded())
        m_host->setAction(std::nullopt);
    const bool isStarting = m_host->awaitsFirstSuccess() && m_world.now() < m_programStartedAt + m_world.script.ttl;
    const VirtualTime limit = m_controller->checked(passes, m_world.steadyNow()) / std::chrono::microseconds(1);
    m_checksAt = m_world.now() + std::min(isStarting ? 500 * millisecond : m_world.script.ttl / 3, limit);
}

} // namespace nesoi::simulation
