// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <QByteArray>

#include <map>
#include <vector>

namespace nesoi::simulation
{

/// Compares what the nodes believe with the links that really work. After the time that a node needs to find out:
///  1. It is cut off unless it hears a majority that also hears it, directly or through other nodes.
///  2. It is not cut off if its links to a majority work in both directions.
///  3. If it is not cut off, it does not vote for a node that is.
///
/// Old nodes pass on the gossip of nodes that do not hear them, so only the second rule holds beside them.
class LinkChecker
{
public:
    explicit LinkChecker(Cluster &cluster);

    void check(); ///< Call it about twice a second.

private:
    using Nodes = std::vector<SimulatedNode *>;
    using Links = std::vector<std::vector<bool>>; ///< By the places of the sender and the receiver in Nodes.

    [[nodiscard]] Links linksOf(const Nodes &nodes) const;
    [[nodiscard]] std::vector<QByteArray> findErrors(const Nodes &nodes) const;

    Cluster &m_cluster;
    Links m_links; ///< At the last check.
    std::map<NodeId, quint64> m_lives; ///< Of the running nodes at the last check.
    std::map<QByteArray, VirtualTime> m_errorsSince;
};

} // namespace nesoi::simulation
