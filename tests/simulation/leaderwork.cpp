// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "leaderwork.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime networkWatchInterval = 100 * millisecond;
constexpr VirtualTime maxDatagramAge = 2500 * millisecond; // The faults Delay and Reorder together.

} // namespace

RolloutDriver::Progress advanceDriver(SimulatedNode &node, RolloutDriver &driver)
{
    const bool ignoresMajority = node.world().mutant == Mutant::RollOutCutOff;
    const GossipNode &gossip = node.gossip();
    const bool isRecovering = node.world().timeline.now() - Liveness::recoveryUs < node.healthySince()
        && node.healthySince() > node.startedAt();
    const bool leads = gossip.leader() == node.id() && gossip.isReady() && !isRecovering;
    RolloutDriver::Progress progress
        = driver.advance({.leads = leads && (ignoresMajority || !gossip.isCutOff()),
                          .horizon = leads && !ignoresMajority ? gossip.expiryHorizon() : ExpiryHorizon(),
                          .steadyNow = node.steadyMicroseconds(),
                          .clusterNow = node.clusterMicroseconds()});
    if (progress.needsHorizon)
        node.advanceHorizon();
    return progress;
}

void writeAsLeader(SimulatedNode &node, std::function<std::vector<RecordPointer>(Batch &)> job)
{
    const auto records = std::make_shared<std::vector<RecordPointer>>();
    node.submit([records, own = std::move(job)](Batch &batch) { *records = own(batch); },
                [&node, records](bool isOnDisk) {
                    for (const RecordPointer &record : isOnDisk ? *records : std::vector<RecordPointer>())
                        node.push(record);
                });
}

NetworkReach::NetworkReach(Cluster &cluster)
    : m_cluster(cluster)
{
    watchNetwork();
}

bool NetworkReach::mayHaveHeardMajority(const SimulatedNode &node, VirtualTime since) const
{
    NodeIds heard{node.id()};
    for (const auto &[link, at] : m_reachedAt) {
        if (std::get<2>(link) == node.number() && at >= since)
            heard.insert(std::get<1>(link));
    }
    return node.mayBeMajority(heard);
}

void NetworkReach::watchNetwork()
{
    const std::vector<SimulatedNode *> nodes = m_cluster.live();
    for (const SimulatedNode *from : nodes) {
        for (int to = 0; to < m_cluster.size(); ++to) {
            if (from->number() != to && m_cluster.network().reaches(from->number(), to))
                m_reachedAt[{from->number(), from->id(), to}] = m_cluster.timeline().now() + maxDatagramAge;
        }
    }
    m_cluster.timeline().after(networkWatchInterval, [this] { watchNetwork(); });
}

} // namespace nesoi::simulation
