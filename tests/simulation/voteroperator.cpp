// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "voteroperator.h"

#include <algorithm>
#include <vector>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime firstDeclarationAt = 3 * second;
constexpr VirtualTime timeToNoticeLoss = 12 * second;
constexpr size_t maxDeclaredVoters = 9;

/// Returns the members that `nesoi members` shows as live.
std::vector<NodeId> candidatesAt(const SimulatedNode &node)
{
    std::vector<NodeId> ids;
    for (const Member &member : node.gossip().members(node.monotonicNow())) {
        if (member.isLive() && ids.size() < maxDeclaredVoters)
            ids.push_back(member.id);
    }
    return ids;
}

void removeAnyOf(std::vector<NodeId> &ids, Random &random)
{
    ids.erase(ids.begin() + qsizetype(random.below(ids.size())));
}

} // namespace

VoterOperator::VoterOperator(Cluster &cluster)
    : m_cluster(cluster)
{
    cluster.timeline().after(firstDeclarationAt, [this] {
        if (SimulatedNode *node = m_cluster.anyLive())
            node->declareVoters(candidatesAt(*node), VoterChange::Agreed);
        watchForLoss(firstDeclarationAt);
    });
}

void VoterOperator::change(SimulatedNode &node, Random &random)
{
    if (!node.isServing())
        return;
    const std::vector<NodeId> live = candidatesAt(node);
    std::vector<NodeId> ids = node.voters().latest();
    if (random.chance(0.03)) {
        ids.clear();
    } else if (ids.empty() || random.chance(0.6)) {
        ids = live;
        while (ids.size() > 3 && random.chance(0.7))
            removeAnyOf(ids, random);
    } else {
        if (random.chance(0.6))
            removeAnyOf(ids, random);
        if (const NodeId added = live[random.below(live.size())]; std::ranges::count(ids, added) == 0)
            ids.push_back(added);
    }
    node.declareVoters(ids,
                       m_cluster.world().mutant == Mutant::ForceVoters ? VoterChange::Forced : VoterChange::Agreed);
}

/// since: when a list could last get a majority.
void VoterOperator::watchForLoss(VirtualTime since)
{
    const VirtualTime now = m_cluster.timeline().now();
    if (canAnyListDecide())
        since = now;
    SimulatedNode *node = now - since >= timeToNoticeLoss ? m_cluster.anyLive() : nullptr;
    if (node && node->declareVoters(candidatesAt(*node), VoterChange::Forced))
        since = now;
    m_cluster.timeline().after(second, [this, since] { watchForLoss(since); });
}

/// Returns false if voters are declared, and no node can ever have a majority of its lists again.
bool VoterOperator::canAnyListDecide() const
{
    std::vector<SimulatedNode *> nodes = m_cluster.remaining();
    NodeIds existing;
    for (const SimulatedNode *node : nodes)
        existing.insert(node->id());
    std::erase_if(nodes, [](const SimulatedNode *node) { return !node->hasVoters(); });
    return nodes.empty() || std::ranges::any_of(nodes, [&](const SimulatedNode *node) {
               return hasMostOfEach(node->voterLists(), existing);
           });
}

std::optional<QByteArray> VoterOperator::trouble() const
{
    const std::vector<SimulatedNode *> nodes = m_cluster.live();
    for (const SimulatedNode *node : nodes) {
        if (node->voterLists() != nodes.front()->voterLists())
            return nodes.front()->name() + " and " + node->name() + " have different voters";
        if (node->voters().isChanging())
            return node->name() + " does not complete a change of the voters";
        if (node->hasVoters() && !node->claimsMajority())
            return node->name() + " has no majority of the voters";
    }
    return {};
}

} // namespace nesoi::simulation
