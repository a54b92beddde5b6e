// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <map>
#include <set>

namespace nesoi::simulation
{

/// Checks that each machine has one vote on the time, however many members have run on it. A node must have the right
/// time if it is connected with more right clocks than there are machines whose clock has ever been wrong. If voters
/// are declared, only their right clocks count for this.
class ClockChecker
{
public:
    explicit ClockChecker(Cluster &cluster);

    void check(); ///< Call it about twice a second.

private:
    [[nodiscard]] size_t countRightClocks(const SimulatedNode &observer) const;

    Cluster &m_cluster;
    std::set<int> m_wrong; ///< Nodes whose clock has ever been wrong.
    std::map<int, VirtualTime> m_misledSince; ///< By node.
};

} // namespace nesoi::simulation
