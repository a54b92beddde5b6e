// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "clockchecker.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime maxRightOffset = 50 * millisecond;
constexpr VirtualTime maxMeasuringError = 1500 * millisecond; // More than half of the longest delay.
constexpr VirtualTime timeToMeasure = 10 * second;

} // namespace

ClockChecker::ClockChecker(Cluster &cluster)
    : m_cluster(cluster)
{
}

void ClockChecker::check()
{
    const VirtualTime now = m_cluster.timeline().now();
    for (const SimulatedNode *node : m_cluster.remaining()) {
        if (std::abs(node->clockOffset()) > maxRightOffset)
            m_wrong.insert(node->number());
    }
    auto before = std::exchange(m_misledSince, {});
    for (const SimulatedNode *node : m_cluster.live()) {
        const VirtualTime error = node->clusterMicroseconds() - node->wallMicroseconds() + node->clockOffset();
        if (std::abs(error) <= maxMeasuringError || countRightClocks(*node) <= m_wrong.size())
            continue;
        const VirtualTime since = before.try_emplace(node->number(), now).first->second;
        m_misledSince[node->number()] = since;
        if (now - std::max(since, node->startedAt()) > timeToMeasure)
            m_cluster.writeChecker().violated(node->name() + " has a wrong time, although most clocks are right");
    }
}

size_t ClockChecker::countRightClocks(const SimulatedNode &observer) const
{
    const SimulatedNetwork &network = m_cluster.network();
    const std::vector<NodeId> &voters = observer.voters().latest();
    NodeIds right;
    for (const SimulatedNode *node : m_cluster.live()) {
        if (!m_wrong.contains(node->number()) && network.conditions().loss == 0
            && network.reaches(observer.number(), node->number()) && network.reaches(node->number(), observer.number())
            && m_cluster.timeline().now() - node->startedAt() > second
            && (node == &observer || node->id() != observer.id())
            && (voters.empty() || std::ranges::count(voters, node->id()) > 0))
            right.insert(node->id());
    }
    return right.size();
}

} // namespace nesoi::simulation
