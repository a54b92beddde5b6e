// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "systemrun.h"

#include "operator.h"
#include "traffic.h"

namespace nesoi::simulation
{

SystemVerdict runSystem(const SystemScenario &scenario, const TraceLog::Listener &trace)
{
    constexpr VirtualTime step = 250 * millisecond;
    constexpr VirtualTime maxTime = Script::end + 15 * minute;

    SystemVerdict verdict;
    SystemWorld world(scenario, trace);
    world.trace.add(TraceLog::noNode, [&] { return world.script.describe(); });
    SystemChecker checker(world, verdict);
    Registry registry(world, [&checker](size_t config) { checker.reverted(config); });
    Operator staff(world, registry, checker);
    Traffic traffic(world, registry);
    while (world.now() < Script::end || (!scenario.without && !checker.hasSettled() && world.now() < maxTime)) {
        world.timeline.runUntil(world.now() + step);
        registry.tick();
        for (SystemInstance &instance : staff.instances())
            instance.tick();
        checker.tick(registry);
        if (world.now() > Script::begin && world.now() <= Script::end)
            traffic.send(step);
    }
    checker.finish();
    verdict.requests = traffic.sent();
    verdict.failedRequests = traffic.failed();
    return verdict;
}

} // namespace nesoi::simulation
