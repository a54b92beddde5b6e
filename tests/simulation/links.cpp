// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "links.h"

namespace nesoi::simulation
{

Links::Links(Cluster &cluster)
    : m_senders(size_t(cluster.size()), {.reaches = std::vector<char>(size_t(cluster.size()))})
{
    const std::vector<SimulatedNode *> nodes = cluster.live();
    for (const SimulatedNode *from : nodes) {
        Sender &sender = m_senders[size_t(from->number())];
        sender.id = from->id();
        sender.life = from->life();
        for (const SimulatedNode *to : nodes)
            sender.reaches[size_t(to->number())]
                = from == to || cluster.network().reaches(from->number(), to->number());
    }
}

/// This is Warshall's algorithm.
Links Links::withDetours() const
{
    Links ways = *this;
    for (size_t via = 0; via < m_senders.size(); ++via) {
        for (Sender &from : ways.m_senders) {
            for (size_t to = 0; to < m_senders.size(); ++to)
                from.reaches[to] = from.reaches[to] || (from.reaches[via] && ways.m_senders[via].reaches[to]);
        }
    }
    return ways;
}

NodeIds Links::partnersOf(const SimulatedNode &node) const
{
    const auto own = size_t(node.number());
    NodeIds partners;
    for (size_t other = 0; other < m_senders.size(); ++other) {
        if (m_senders[own].reaches[other] && m_senders[other].reaches[own])
            partners.insert(m_senders[other].id);
    }
    return partners;
}

} // namespace nesoi::simulation
