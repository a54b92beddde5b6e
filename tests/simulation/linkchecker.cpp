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

/// Adds a link for each way through other nodes (Warshall's algorithm).
std::vector<std::vector<bool>> withDetours(std::vector<std::vector<bool>> links)
{
    for (size_t via = 0; via < links.size(); ++via) {
        for (std::vector<bool> &from : links) {
            for (size_t to = 0; to < links.size(); ++to)
                from[to] = from[to] || (from[via] && links[via][to]);
        }
    }
    return links;
}

/// Returns with how many nodes a node has links in both directions, itself included.
int countPartners(const std::vector<std::vector<bool>> &links, size_t node)
{
    int count = 0;
    for (size_t other = 0; other < links.size(); ++other)
        count += other == node || (links[node][other] && links[other][node]) ? 1 : 0;
    return count;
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
    const Links links = linksOf(nodes);
    std::map<NodeId, quint64> lives;
    for (const SimulatedNode *node : nodes)
        lives[node->id()] = node->life();
    const bool hasChanged = links != m_links || lives != m_lives;
    m_links = links;
    m_lives = lives;

    const auto before = std::exchange(m_errorsSince, {});
    const bool hasSharedId = lives.size() < nodes.size();
    if (hasChanged || hasSharedId || m_cluster.network().conditions().extraDelay > 0)
        return;
    for (const QByteArray &error : findErrors(nodes)) {
        const auto known = before.find(error);
        m_errorsSince[error] = known == before.end() ? now : known->second;
        if (now - m_errorsSince[error] > timeToFindOut)
            m_cluster.writeChecker().violated(error);
    }
}

LinkChecker::Links LinkChecker::linksOf(const Nodes &nodes) const
{
    Links links;
    for (const SimulatedNode *from : nodes) {
        std::vector<bool> &row = links.emplace_back();
        for (const SimulatedNode *to : nodes)
            row.push_back(m_cluster.network().reaches(from->number(), to->number()));
    }
    return links;
}

std::vector<QByteArray> LinkChecker::findErrors(const Nodes &nodes) const
{
    const bool hasOldNode = std::ranges::count(nodes, oldLevel, &SimulatedNode::level) > 0;
    const Links ways = withDetours(m_links);
    std::vector<QByteArray> errors;
    for (size_t i = 0; i < nodes.size(); ++i) {
        const GossipNode &gossip = nodes[i]->gossip();
        const std::vector<Member> members = gossip.members(nodes[i]->monotonicNow());
        if (gossip.isCutOff()) {
            // A node cannot use its link to one of which it has never heard.
            const auto unknown = std::ranges::count_if(nodes, [&members](const SimulatedNode *other) {
                const auto member = std::ranges::find(members, other->id(), &Member::id);
                return member == members.end() || member->state == MemberState::Left
                    || member->address != SimulatedNetwork::addressOf(other->number());
            });
            if (countPartners(m_links, i) - unknown >= gossip.majority())
                errors.push_back(nodes[i]->name() + " is cut off, although it reaches a majority");
        } else if (!hasOldNode) {
            if (countPartners(ways, i) < gossip.majority())
                errors.push_back(nodes[i]->name() + " is not cut off, although no majority hears it");
            const NodeId vote = std::ranges::find(members, nodes[i]->id(), &Member::id)->vote;
            const auto chosen = std::ranges::find(nodes, vote, &SimulatedNode::id);
            if (chosen != nodes.end() && (*chosen)->gossip().isCutOff())
                errors.push_back(nodes[i]->name() + " votes for " + (*chosen)->name() + ", which is cut off");
        }
    }
    return errors;
}

} // namespace nesoi::simulation
