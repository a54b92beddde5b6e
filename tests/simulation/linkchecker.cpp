// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "linkchecker.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime timeToFindOut = 10 * second; // 20 intervals.

/// Returns whether a node must take its partners for a majority. Without voters, this goes by the members that it
/// lists, which MajorityChecker compares with the world.
bool mustBeMajority(const SimulatedNode &node, const NodeIds &partners)
{
    std::vector<NodeId> listed;
    NodeIds usable; // A node cannot use its link to one whose address it has never received.
    for (const Member &member : node.gossip().members(node.monotonicNow())) {
        if (member.state == MemberState::Left)
            continue;
        listed.push_back(member.id);
        const int number = SimulatedNetwork::nodeAt(member.address);
        const SimulatedNode *there = number < 0 ? nullptr : node.world().nodeAt(number);
        if (there && there->id() == member.id && partners.contains(member.id))
            usable.insert(member.id);
    }
    VoterLists lists = node.hasVoters() ? node.voterLists() : VoterLists(1);
    std::ranges::replace(lists, std::vector<NodeId>(), listed);
    return listed.size() > 1 && hasMostOfEach(lists, usable); // A node that has met none waits for its seeds.
}

} // namespace

LinkChecker::LinkChecker(Cluster &cluster)
    : m_cluster(cluster)
{
}

void LinkChecker::check()
{
    const VirtualTime now = m_cluster.timeline().now();
    const Nodes nodes = m_cluster.live();
    const Links links(m_cluster);
    const bool hasChanged = links != m_links;
    m_links = links;
    NodeIds ids;
    for (const SimulatedNode *node : nodes)
        ids.insert(node->id());

    const auto before = std::exchange(m_errorsSince, {});
    const bool hasSharedId = ids.size() < nodes.size();
    if (hasChanged || hasSharedId || m_cluster.network().conditions().extraDelay > 0)
        return;
    for (const QByteArray &error : findErrors(nodes)) {
        const auto known = before.find(error);
        m_errorsSince[error] = known == before.end() ? now : known->second;
        if (now - m_errorsSince[error] > timeToFindOut)
            m_cluster.writeChecker().violated(error);
    }
}

std::vector<QByteArray> LinkChecker::findErrors(const Nodes &nodes) const
{
    const bool hasOldNode = std::ranges::count(nodes, oldLevel, &SimulatedNode::level) > 0;
    const Links ways = m_links.withDetours();
    const bool isAnyCutOff = !std::ranges::all_of(nodes, &SimulatedNode::claimsMajority);
    std::vector<QByteArray> errors;
    for (const SimulatedNode *node : nodes) {
        if (!node->claimsMajority()) {
            if (mustBeMajority(*node, m_links.partnersOf(*node)))
                errors.push_back(node->name() + " is cut off, although it reaches a majority");
        } else if (!hasOldNode) {
            if (!node->mayBeMajority(ways.partnersOf(*node)))
                errors.push_back(node->name() + " is not cut off, although no majority hears it");
            if (!isAnyCutOff)
                continue;
            const std::vector<Member> members = node->gossip().members(node->monotonicNow());
            const NodeId vote = std::ranges::find(members, node->id(), &Member::id)->vote;
            const auto chosen = std::ranges::find(nodes, vote, &SimulatedNode::id);
            if (chosen != nodes.end() && !(*chosen)->claimsMajority())
                errors.push_back(node->name() + " votes for " + (*chosen)->name() + ", which is cut off");
        }
    }
    return errors;
}

} // namespace nesoi::simulation
