// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedrunner.h"

#include <memory>
#include <tuple>

namespace nesoi::simulation
{

SimulatedRunner::SimulatedRunner(Cluster &cluster, Options options, const std::vector<client::Ledger::Memory> &memories)
    : m_cluster(cluster)
    , m_options(options)
    , m_controller({.notice = client::Controller::Notice::Direct,
                    .hasHealthCheck = true,
                    .ttl = ttl,
                    .fallback = options.fallback})
{
    for (const client::Ledger::Memory &memory : memories)
        m_ledgers.push_back(&m_controller.addLedger({.verifies = options.verifies}, memory));
}

client::Offer SimulatedRunner::offerOf(const QByteArray &version, QByteArrayView document)
{
    return {.configuration
            = {.bytes = std::string(asStd(topLevelMember(document, "config"))), .version = version.toStdString()}};
}

client::SharedOffer SimulatedRunner::offerOf(const Record &application)
{
    return std::make_shared<const client::Offer>(offerOf(application.time.toUpdatedAt(), application.body()));
}

bool SimulatedRunner::followPlan()
{
    constexpr int maxActions = 20;
    for (client::Ledger *ledger : m_ledgers)
        std::ignore = ledger->takeTransitions();
    bool hasStarted = false;
    for (int actions = 0; actions < maxActions; ++actions) {
        if (m_controller.program() == client::Controller::Program::Restarting)
            m_controller.readyToRestart();
        m_controller.advanceTo(now());
        const client::Controller::Plan plan = m_controller.plan(client::Controller::Files::Current, {}, now());
        if (plan.action == client::Controller::Action::Wait
            && now() < m_controller.dueTime().value_or(client::Controller::Time::max()))
            return hasStarted;
        act(plan);
        hasStarted = hasStarted || plan.action == client::Controller::Action::Start;
    }
    m_cluster.writeChecker().violated("the controller of an instance never waits");
    return hasStarted;
}

void SimulatedRunner::act(const client::Controller::Plan &plan)
{
    using enum client::Controller::Action;
    switch (plan.action) {
    case Prepare:
    case Write:
        for (size_t application = 0; application < m_ledgers.size(); ++application)
            m_controller.written(ledger(application), plan.versions.at(application), now());
        break;
    case Start:
        m_controller.started(false, now());
        m_controller.beginChecks(true, now());
        break;
    case Announce:
        m_controller.restart(now());
        break;
    case Abort:
        m_cluster.writeChecker().violated("an instance cannot start its program");
        break;
    case Wait:
    case Retry:
        break;
    }
}

std::vector<client::Ledger::Memory> SimulatedRunner::memories() const
{
    std::vector<client::Ledger::Memory> memories;
    for (const client::Ledger *ledger : m_ledgers) {
        client::Ledger::Memory &memory = memories.emplace_back(ledger->memory());
        if (m_options.fallback == std::chrono::seconds() && !memory.refusal)
            memory.versions.clear();
    }
    return memories;
}

client::Controller::Time SimulatedRunner::now() const
{
    return client::Controller::Time(std::chrono::microseconds(m_cluster.timeline().now()));
}

} // namespace nesoi::simulation
