// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <array>
#include <vector>

namespace nesoi::simulation
{

/// Pauses a minority of the machines with their clocks, while the others receive writes and the heartbeats of hosts.
/// Some resumed machines have a slow disk, reach only one other node, or get the right wall clock at once. It checks:
///  - No node considers one of these hosts dead.
///  - A write whose copies a resumed node confirms wins against a write from the pause.
///  - A resumed node soon has the right time. From then on, it is ready only if it has the writes from the pause.
///  - Soon afterwards, it is ready and confirms copies again. The other nodes are ready all the time.
class PausedMachines
{
public:
    explicit PausedMachines(Cluster &cluster);

    void runOne(); ///< Runs the cluster through one pause.
    void stop() { m_isRunning = false; }

private:
    [[nodiscard]] std::vector<SimulatedNode *> chooseNodes();
    void sendHeartbeats();
    RecordPointer writeAtAwakeNode(const QByteArray &name);
    void resume(SimulatedNode &node);
    void writeWithCopies(SimulatedNode &node, bool mustSucceed);
    void watchFor(VirtualTime time);
    void check(const SimulatedNode &node);
    void violated(const SimulatedNode &node, const QByteArray &what);

    Cluster &m_cluster;
    Random m_random;
    bool m_isRunning = true;
    std::array<HeartbeatState, 3> m_hosts;
    SimulatedNode *m_awake; ///< It is not paused, and gets the heartbeats.
    std::vector<SimulatedNode *> m_resumed; ///< After the last pause.
    VirtualTime m_resumedAt = 0;
    RecordPointer m_missed; ///< A write from the last pause.
    RecordPointer m_earlier; ///< Another one, which the clients of resumed nodes replace.
};

} // namespace nesoi::simulation
