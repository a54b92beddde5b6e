// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "traffic.h"

#include <algorithm>

namespace nesoi::simulation
{

Traffic::Traffic(const SystemWorld &world, Registry &registry)
    : m_world(world)
    , m_registry(registry)
{
}

void Traffic::send(VirtualTime length)
{
    if (m_world.now() >= m_readAt + second)
        readDiscovery();
    const double requests = requestsPerSecond * double(length) / second;
    const double failedShare = 1 - servedShare();
    m_sent += requests;
    m_failed += requests * failedShare;
    const int percent = qRound(100 * failedShare);
    if (percent != m_tracedPercent)
        m_world.trace.add(TraceLog::noNode, [=] { return QByteArray::number(percent) + "% of the requests fail"; });
    m_tracedPercent = percent;
}

void Traffic::readDiscovery()
{
    m_readAt = m_world.now();
    for (size_t site = 0; site < m_world.script.sites; ++site) {
        if (const RegistryNode *node = m_registry.nodeFor(site))
            m_backends[site] = node->listed();
    }
}

double Traffic::servedShare() const
{
    const Script &script = m_world.script;
    std::vector<double> shares(m_world.machines.size());
    for (size_t site = 0; site < script.sites; ++site) {
        for (const size_t number : m_backends[site]) {
            if (m_world.areConnected(site, m_world.machines[number].site))
                shares[number] += 1 / double(script.sites * m_backends[site].size());
        }
    }
    const double capacity = 1 / (script.load * double(script.instances));
    double served = 0;
    for (const Machine &machine : m_world.machines) {
        if (m_world.responds(machine))
            served += std::min(shares[machine.number], capacity)
                * (m_world.hasDatabase(machine) ? 1 : 1 - script.databaseShare);
    }
    return served;
}

} // namespace nesoi::simulation
