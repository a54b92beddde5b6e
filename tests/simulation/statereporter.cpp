// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "statereporter.h"

#include "instances/instances.h"
#include "simulatedrollouts.h"

#include <algorithm>
#include <array>
#include <utility>

namespace nesoi::simulation
{

namespace
{

QByteArray nameOfInstanceState(InstanceState state)
{
    return toByteArray(instanceStateNames.at(size_t(state)));
}

} // namespace

StateReporter::StateReporter(Cluster &cluster, ResourcePath host, bool isOld)
    : m_cluster(cluster)
    , m_host(std::move(host))
    , m_isOld(isOld || cluster.random().chance(0.25))
{
}

void StateReporter::noteHeartbeat()
{
    m_state = InstanceState::Serving;
    m_pendingReport.clear();
}

void StateReporter::leave(SimulatedNode *node, InstanceState state, const QByteArray &attributes)
{
    if (node && isServing())
        node->write(m_host, std::nullopt);
    m_state = state;
    if (m_isOld)
        return;
    const bool hidesCrash = state == InstanceState::Crashed && m_cluster.world().mutant == Mutant::CrashAsStop;
    m_pendingReport = R"({"reason": "It is simulated.", "nesoi_state": )"
        + jsonString(nameOfInstanceState(hidesCrash ? InstanceState::Stopped : state)) + ", " + attributes + '}';
    if (node)
        sendPending(*node);
    else if (hasExited(state))
        m_pendingReport.clear();
}

void StateReporter::sendPending(SimulatedNode &node)
{
    if (!m_pendingReport.isEmpty())
        node.write(m_host.part(ResourceKind::Health), std::exchange(m_pendingReport, {}));
}

void StateReporter::chooseFate()
{
    using enum InstanceState;
    constexpr std::array fates{Serving, Stopped, Crashed, Restarting, Silent};
    m_fate = fates.at(m_cluster.random().below(fates.size()));
}

void StateReporter::meetFate(SimulatedNode &node, const QByteArray &attributes)
{
    if (!m_fate || m_hasMetFate)
        return;
    m_hasMetFate = true;
    m_cluster.trace().add(node.number(), [&] { return m_host.text() + " stays " + nameOfInstanceState(*m_fate); });
    if (m_fate == InstanceState::Serving || m_fate == InstanceState::Silent)
        m_state = *m_fate;
    else
        leave(&node, *m_fate, attributes);
}

QByteArray StateReporter::stateOn(const SimulatedNode &node, const ResourcePath &subject) const
{
    const IsHostAlive isAlive = SimulatedRollouts::livenessOf(node);
    for (const Instance &instance : instancesOf(node.store(), isAlive, subject, {.now = node.clusterMicroseconds()})) {
        if (instance.path == m_host)
            return nameOfInstanceState(instance.state);
    }
    return "unknown";
}

std::optional<QByteArray> StateReporter::trouble(const ResourcePath &application) const
{
    if (m_state == InstanceState::Waiting) // It has never got the application.
        return std::nullopt;
    if (!m_hasMetFate)
        return m_host.text() + " does not serve again";
    const bool isKnown = !m_isOld || isServing() || m_state == InstanceState::Silent;
    const QByteArray expected = isKnown ? nameOfInstanceState(m_state) : "unknown";
    for (const SimulatedNode *node : m_cluster.live()) {
        for (const ResourcePath &subject : {application, m_host.collection(), m_host}) {
            if (const QByteArray state = stateOn(*node, subject); state != expected)
                return m_host.text() + " is " + nameOfInstanceState(m_state) + ", but " + state + " in "
                    + subject.text() + " on " + node->name();
        }
    }
    return std::nullopt;
}

} // namespace nesoi::simulation
