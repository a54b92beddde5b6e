// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/systemrun.h"

#include "system/checks/arrivalchecker.h"
#include "system/checks/budgetchecker.h"
#include "system/checks/episodechecker.h"
#include "system/checks/productionchecker.h"
#include "system/checks/reasonchecker.h"
#include "system/checks/systemchecker.h"
#include "system/model/operator.h"
#include "system/model/testservice.h"
#include "system/model/traffic.h"
#include "system/scripts/namedscripts.h"
#include "system/scripts/randomscripts.h"

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime shortStep = 250 * millisecond;
constexpr VirtualTime longStep = 10 * second;

/// The parts of a run.
class System
{
public:
    explicit System(SystemWorld &world)
        : m_world(world)
        , m_registry(world)
        , m_platform(world, m_registry)
        , m_operator(world, m_registry, m_platform)
        , m_testService(world, m_registry)
        , m_traffic(world, m_registry)
    {
    }

    /// Returns the length of the next step, which is long if nothing is about to happen.
    [[nodiscard]] VirtualTime nextStep() const
    {
        const VirtualTime end = (m_world.now() / longStep + 1) * longStep;
        const bool isIdle
            = m_world.isQuietUntil(end) && m_platform.isIdleUntil(end) && !m_registry.hasUnsettledRollout();
        return isIdle ? end - m_world.now() : shortStep;
    }

    void advance(VirtualTime step)
    {
        m_world.advance(step, step - shortStep);
        m_registry.tick();
        m_platform.tick();
        m_testService.tick();
        m_world.notify(&SystemObserver::tick, m_registry);
        if (m_world.now() > m_world.script.begin && m_world.now() <= m_world.script.end)
            m_traffic.send(step);
    }

    [[nodiscard]] const Traffic &traffic() const { return m_traffic; }

private:
    SystemWorld &m_world;
    Registry m_registry;
    Platform m_platform;
    Operator m_operator;
    TestService m_testService;
    Traffic m_traffic;
};

void runOverlappingEvents(SystemWorld &world, System &system, SystemVerdict &verdict)
{
    const VirtualTime maxTime = world.script.end + 15 * minute;
    SystemChecker checker(world, verdict);
    world.observers = {&checker};
    while (world.now() < world.script.end
           || (!world.scenario.without && !checker.hasSettled() && world.now() < maxTime))
        system.advance(shortStep);
    checker.finish();
}

void runEpisodes(SystemWorld &world, System &system, SystemVerdict &verdict)
{
    JobChecker jobs(world, verdict);
    ArrivalChecker arrivals(world, verdict);
    BudgetChecker budget(world, verdict);
    ReasonChecker reasons(world, verdict);
    ProductionChecker production(world, verdict);
    world.observers = {&jobs, &arrivals, &production};
    if (world.setup() != Setup::Plain && !world.script.isJob())
        world.observers.push_back(&reasons);
    if (world.has(Protection::Budget))
        world.observers.push_back(&budget);
    for (const Script::Episode &episode : world.script.episodes) {
        world.trace.add(TraceLog::noNode, [&] { return "NEXT EPISODE: " + world.script.describe(episode); });
        const qint64 failedBefore = system.traffic().failed();
        while (world.now() < episode.end)
            system.advance(system.nextStep());
        arrivals.finishEpisode();
        verdict.failedInEpisodes.push_back(system.traffic().failed() - failedBefore);
    }
    production.finish();
}

} // namespace

Script SystemScenario::script() const
{
    if (named)
        return named->make();
    return setup ? drawEpisodes(seed) : drawOverlappingEvents(seed);
}

SystemVerdict runSystem(const SystemScenario &scenario, const TraceLog::Listener &trace)
{
    SystemVerdict verdict;
    SystemWorld world(scenario, trace);
    world.trace.add(TraceLog::noNode, [&] { return world.script.describe(); });
    System system(world);
    if (world.script.episodes.empty())
        runOverlappingEvents(world, system, verdict);
    else
        runEpisodes(world, system, verdict);
    verdict.requests = system.traffic().sent();
    verdict.failedRequests = system.traffic().failed();
    return verdict;
}

} // namespace nesoi::simulation
