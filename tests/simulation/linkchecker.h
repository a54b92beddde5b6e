// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"
#include "links.h"

#include <QByteArray>

#include <map>
#include <vector>

namespace nesoi::simulation
{

/// Compares what the nodes believe with the links that really work. After the time that a node needs to find out:
///  1. It is cut off unless it hears a majority that also hears it, directly or through other nodes. Electorate says
///     which groups may be one, so time alone makes no majority.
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

    [[nodiscard]] std::vector<QByteArray> findErrors(const Nodes &nodes) const;

    Cluster &m_cluster;
    Links m_links; ///< At the last check.
    std::map<QByteArray, VirtualTime> m_errorsSince;
};

} // namespace nesoi::simulation
