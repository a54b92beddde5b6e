// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"
#include "rollout/leader/rolloutdriver.h"

#include <functional>
#include <map>
#include <tuple>
#include <vector>

namespace nesoi::simulation
{

/// Does what the thread "rollout" of nesoid does, except for the writes.
[[nodiscard]] RolloutDriver::Progress advanceDriver(SimulatedNode &node, RolloutDriver &driver);
/// job: returns the records that it has added.
void writeAsLeader(SimulatedNode &node, std::function<std::vector<RecordPointer>(Batch &)> job);

/// Knows when the datagrams of each node could last reach each other one.
class NetworkReach
{
public:
    explicit NetworkReach(Cluster &cluster);
    Q_DISABLE_COPY_MOVE(NetworkReach)

    [[nodiscard]] bool mayHaveHeardMajority(const SimulatedNode &node, VirtualTime since) const;

private:
    void watchNetwork();

    Cluster &m_cluster;
    /// By the sender, its id and the receiver. A node with a new data file is a further member.
    std::map<std::tuple<int, NodeId, int>, VirtualTime> m_reachedAt;
};

} // namespace nesoi::simulation
