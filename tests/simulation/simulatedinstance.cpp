// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedinstance.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace nesoi::simulation
{

namespace
{

using Flaw = SimulatedConfig::Flaw;

constexpr VirtualTime instanceTick = 200 * millisecond;
constexpr VirtualTime instanceTtl = 3 * second;
constexpr VirtualTime failedCheckTime = 2 * second; // Until the instance gives up a candidate.

} // namespace

SimulatedInstance::SimulatedInstance(Cluster &cluster, RolloutChecker &checker, ResourcePath host)
    : m_cluster(cluster)
    , m_checker(checker)
    , m_random(cluster.random().split())
    , m_host(std::move(host))
    , m_nextRestart(m_random.between(20 * second, 200 * second))
{
    m_cluster.timeline().after(m_random.between(0, second), [this] { tick(); });
}

void SimulatedInstance::tick()
{
    m_cluster.timeline().after(instanceTick, [this] { tick(); });
    if (!m_node || !m_node->isServing() || m_node->isLeaving() || m_random.chance(0.01))
        m_node = m_cluster.anyLive();
    if (!m_node)
        return;
    read();
    if (!m_application)
        return;
    if (const Program program = wanted(); program.version != m_running.version)
        use(program);
    if (m_failsAt && now() >= *m_failsAt)
        fail();
    else if (!m_failsAt && !m_isHealed && now() >= m_nextRestart)
        restart();
    else if (now() >= m_nextHeartbeat)
        sendHeartbeat();
}

/// Keeps the last application if it is deleted.
void SimulatedInstance::read()
{
    const auto take = [this](RecordPointer &known, const RecordPointer &record) {
        if (record && (!known || m_isHealed || supersedes(*record, *known)))
            known = record;
    };
    const ResourcePath application = RolloutChecker::application();
    take(m_application, m_node->store().find(application));
    const RecordPointer rollout = m_node->store().findIncludingTombstone(application.part(ResourceKind::Rollout));
    take(m_rollout, rollout);
    if (m_isHealed && !rollout)
        m_rollout.reset();
}

SimulatedInstance::Program SimulatedInstance::wanted()
{
    Program ordinary{m_application->time.toUpdatedAt(), RolloutChecker::numberIn(m_application->body())};
    if (!m_rollout || m_rollout->isTombstone())
        return ordinary;
    const Rollout &rollout = m_checker.rolloutIn(*m_rollout);
    const bool hasTurn = std::any_of(rollout.steps.begin(), rollout.steps.begin() + rollout.step,
                                     [this](const auto &hosts) { return std::ranges::count(hosts, m_host) > 0; });
    const Program candidate{rollout.version(), RolloutChecker::numberIn(rollout.candidate.text)};
    const bool isOffered = (!rollout.hasEnded() || rollout.state == RolloutState::Promoted)
        && rollout.base.time.toUpdatedAt() == ordinary.version;
    return hasTurn && isOffered && candidate.version != m_refused && flawOf(candidate.config) != Flaw::Deaf ? candidate
                                                                                                            : ordinary;
}

void SimulatedInstance::use(const Program &program)
{
    // A flawed application, which a client has forced, would end the run. So only candidates do harm.
    const bool isCandidate = program.version != m_application->time.toUpdatedAt();
    const Flaw flaw = isCandidate ? flawOf(program.config) : Flaw::None;
    m_nextHeartbeat = 0;
    if (flaw == Flaw::Verify) {
        m_refused = program.version;
        return;
    }
    m_cluster.trace().add(TraceLog::noNode,
                          [&] { return m_host.text() + " uses " + QByteArray::number(program.config); });
    m_running = program;
    m_clockAhead.reset();
    m_failsAt = flaw == Flaw::None ? std::nullopt : std::optional(now() + m_random.between(0, maxFlawDelay));
}

/// The next tick goes back to the application.
void SimulatedInstance::fail()
{
    const Flaw flaw = flawOf(m_running.config);
    if (flaw == Flaw::Exit)
        m_node->write(m_host, std::nullopt);
    if (flaw == Flaw::Exit || (flaw == Flaw::Check && now() >= m_failsAt.value_or(0) + failedCheckTime))
        m_refused = m_running.version;
}

void SimulatedInstance::restart()
{
    m_cluster.trace().add(TraceLog::noNode, [&] { return m_host.text() + " restarts"; });
    m_node->write(m_host, std::nullopt);
    m_nextHeartbeat = now() + m_random.between(0, second);
    m_nextRestart = now() + m_random.between(20 * second, 200 * second);
}

void SimulatedInstance::sendHeartbeat()
{
    const QByteArray key = jsonString(RolloutChecker::application().text());
    QByteArray body = R"({"endpoints": {}, "nesoi_rollout": 1, "ttl": )" + QByteArray::number(instanceTtl / second)
        + R"(, "name": )" + jsonString(m_host.name()) + R"(, "using": {)" + key + ": " + jsonString(m_running.version);
    if (!m_refused.isEmpty())
        body += R"(}, "refused": {)" + key + R"(: {"cause": "exit", "version": )" + jsonString(m_refused) + '}';
    noteClock();
    m_node->write(m_host, body + "}}");
    m_nextHeartbeat = now() + instanceTtl / 3;
}

void SimulatedInstance::noteClock()
{
    const RecordPointer last = m_node->store().findIncludingTombstone(m_host);
    const qint64 ahead = std::max(m_node->clusterMicroseconds(), last ? last->time.toMicroseconds() : 0) - now();
    m_clockAhead = m_clockAhead.value_or(ahead);
    if (std::abs(ahead - *m_clockAhead) > second / 2)
        m_checker.config(m_running.config).hasMetWrongClock = true;
}

Flaw SimulatedInstance::flawOf(int config)
{
    const SimulatedConfig &known = m_checker.config(config);
    return std::ranges::count(known.hits, m_host) > 0 ? known.flaw : Flaw::None;
}

} // namespace nesoi::simulation
