// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "majoritychecker.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime replacementTime = 15 * second; // Of ten nodes, two may not talk to each other for nine seconds.

} // namespace

MajorityChecker::MajorityChecker(Cluster &cluster)
    : m_cluster(cluster)
{
}

void MajorityChecker::check()
{
    const VirtualTime now = m_cluster.timeline().now();
    const auto before = std::exchange(m_countedSince, {});
    for (const SimulatedNode *observer : m_cluster.live()) {
        for (const Member &member : observer->gossip().members(observer->monotonicNow())) {
            const SimulatedNode *node = member.isLive() ? nullptr : onlyNodeOf(member.id);
            if (!node)
                continue;
            const QByteArray name = " member " + member.id.toHex().first(4) + " of " + node->name();
            if (member.state == MemberState::Left) {
                if (node->id() == member.id && !m_cluster.world().departed.contains(member.id))
                    m_cluster.writeChecker().violated(observer->name() + " does not count" + name);
            } else if (node->predecessors().contains(member.id) && areInContact(*observer, *node)
                       && isAddressKnown(*observer, member.id)) {
                const std::pair key(observer->number(), member.id);
                const auto known = before.find(key);
                const VirtualTime since = known == before.end() ? now : known->second;
                m_countedSince[key] = std::max({since, observer->startedAt(), node->startedAt()});
                if (now - m_countedSince[key] > replacementTime)
                    m_cluster.writeChecker().violated(observer->name() + " counts the replaced" + name);
            }
        }
    }
}

const SimulatedNode *MajorityChecker::onlyNodeOf(NodeId id) const
{
    const SimulatedNode *found = nullptr;
    for (int number = 0; number < m_cluster.size(); ++number) {
        const SimulatedNode &node = m_cluster.node(number);
        if (node.ids().contains(id) && std::exchange(found, &node))
            return nullptr;
    }
    return found;
}

bool MajorityChecker::isAddressKnown(const SimulatedNode &observer, NodeId id) const
{
    const auto hasAddress = [id](const Member &member) { return member.id == id && member.address.port != 0; };
    return std::ranges::any_of(m_cluster.live(), [&](const SimulatedNode *node) {
        return areInContact(observer, *node)
            && std::ranges::any_of(node->gossip().members(node->monotonicNow()), hasAddress);
    });
}

/// Nodes of level 0 know nothing of replacements.
bool MajorityChecker::areInContact(const SimulatedNode &observer, const SimulatedNode &successor) const
{
    const SimulatedNetwork &network = m_cluster.network();
    return successor.isUp() && observer.level() != oldLevel && network.conditions().loss == 0
        && network.reaches(observer.number(), successor.number())
        && network.reaches(successor.number(), observer.number())
        && m_cluster.considers(observer, successor, MemberState::Alive);
}

} // namespace nesoi::simulation
