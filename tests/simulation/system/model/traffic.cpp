// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/model/traffic.h"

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
    if (m_world.script.isJob())
        return countJobs();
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

void Traffic::countJobs()
{
    const Script &script = m_world.script;
    if (m_world.now() < m_periodEnd)
        return;
    const double requests = requestsPerSecond * double(script.period) / second / double(script.instances);
    for (const Machine &machine : m_world.machines) {
        if (m_periodEnd == 0 || machine.isRetired)
            continue;
        m_sent += requests;
        if (machine.succeededAt > m_periodEnd - script.period)
            continue;
        m_failed += requests;
        m_world.log(machine, [] { return "has had no successful run in this period"; });
    }
    m_periodEnd = script.nextPeriod(m_world.now() + 1);
}

void Traffic::readDiscovery()
{
    m_readAt = m_world.now();
    for (size_t site = 0; site < m_world.script.sites; ++site) {
        if (const RegistryNode *node = m_registry.nodeFor(site))
            m_backends[site] = node->listed();
    }
}

/// Adds a share of all requests to those of the machines.
void Traffic::spread(double share, bool needsMaster, std::vector<double> &shares) const
{
    const auto suits = [&](size_t number) { return !needsMaster || m_world.machines[number].isMaster; };
    for (size_t site = 0; site < m_world.script.sites; ++site) {
        const auto backends = size_t(std::ranges::count_if(m_backends[site], suits));
        for (const size_t number : m_backends[site]) {
            if (suits(number) && m_world.areConnected(site, m_world.machines[number].site))
                shares[number] += share / double(m_world.script.sites * backends);
        }
    }
}

double Traffic::servedShare() const
{
    const Script &script = m_world.script;
    std::vector<double> shares(m_world.machines.size());
    spread(1 - script.masterShare, false, shares);
    const double capacity = 1 / (script.load * double(script.instances));
    for (double &share : shares)
        share = std::min(share, capacity);
    if (script.masterShare > 0) // The master has room for these.
        spread(script.masterShare, true, shares);
    double served = 0;
    for (const Machine &machine : m_world.machines)
        served += shares[machine.number] * m_world.successRate(machine);
    return served;
}

} // namespace nesoi::simulation
