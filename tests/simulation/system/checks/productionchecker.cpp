// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/checks/productionchecker.h"

#include "system/model/testservice.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace nesoi::simulation
{

ProductionChecker::ProductionChecker(const SystemWorld &world, SystemVerdict &verdict)
    : EpisodeChecker(world, verdict)
    , m_decisions(verdict.decisions)
{
}

void ProductionChecker::tick(Registry &registry)
{
    if (const size_t stored = registry.storedConfigs()[Script::Shop]; std::exchange(m_stored, stored) != stored)
        m_decisions.push_back({m_world.now(), "version " + QByteArray::number(stored) + " is stored"});
    if (std::exchange(m_hasRollout, registry.hasRollout()) != registry.hasRollout())
        m_decisions.push_back({m_world.now(), m_hasRollout ? "a rollout begins" : "a rollout ends"});
}

void ProductionChecker::finish()
{
    if (TestService::shapeIn(m_world).instances == 0 || m_world.scenario.without)
        return;
    SystemScenario alone = m_world.scenario;
    alone.mayHaveTestService = false;
    const std::vector<SystemVerdict::Decision> expected = runSystem(alone).decisions;
    const auto [with, without] = std::ranges::mismatch(m_decisions, expected);
    if (with == m_decisions.end() && without == expected.end())
        return count(Check::Production, "a test service has changed nothing");
    // Any host makes the leader look again, which shifts its next looks. After that, the runs cannot be compared.
    if (with != m_decisions.end() && without != expected.end() && std::abs(with->time - without->time) <= second)
        return count(Check::Production, "a test service has moved a decision by up to a second");
    const auto describe = [](auto decision, auto end) -> QByteArray {
        return decision == end ? QByteArray("nothing more happens")
                               : QByteArray(decision->text + " at " + inSeconds(decision->time));
    };
    violated(Check::Production,
             "with the test service, " + describe(with, m_decisions.end()) + "; without it, "
                 + describe(without, expected.end()));
}

} // namespace nesoi::simulation
