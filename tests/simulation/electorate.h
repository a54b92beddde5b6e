// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"
#include "timeline.h"

#include <QByteArray>

#include <map>
#include <set>
#include <utility>
#include <vector>

namespace nesoi::simulation
{

class SimulatedNode;

using NodeIds = std::set<NodeId>;
using VoterLists = std::vector<std::vector<NodeId>>;

/// Returns whether a group has more than half of the voters of each list that is not empty.
[[nodiscard]] bool hasMostOfEach(const VoterLists &lists, const NodeIds &group);
/// Returns the same for disks that may have had several ids. No list counts a disk twice.
[[nodiscard]] bool haveMostOfEach(const VoterLists &lists, const std::vector<NodeIds> &disks);

/// The checkers' own account of which members one node must count. It follows from the datagrams that the network has
/// delivered to the node, and from what has really happened to their senders. It is saved together with the roster, so
/// crashes, backups and copies affect both alike.
class Electorate
{
public:
    void received(const QByteArray &datagram);
    /// Lets time pass in which the node has acted as a part of a majority. Only this time allows it to forget.
    void age(VirtualTime time, VirtualTime forgetAfter);

    /// Returns whether the node may take a group for a majority. With declared voters, this is exact. Otherwise it
    /// leaves out each member that the node may not know, and each one that has left or was removed or replaced.
    [[nodiscard]] bool mayBeMajority(const SimulatedNode &node, const NodeIds &group) const;

private:
    struct Sender {
        std::pair<quint64, quint64> progress{}; ///< Its highest generation and heartbeat.
        VirtualTime silence = 0;
    };
    std::map<NodeId, Sender> m_senders;
};

} // namespace nesoi::simulation
