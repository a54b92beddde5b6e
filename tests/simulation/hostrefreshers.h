// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <vector>

namespace nesoi::simulation
{

/// Clients that refresh hosts with a ttl, each at its preferred node. Sometimes they pause for longer than the ttl.
/// Most of them send keep-alives, and an operator sometimes changes or deletes their hosts at any node.
class HostRefreshers
{
public:
    explicit HostRefreshers(Cluster &cluster);

    void start();
    void stop() { m_isRunning = false; }
    /// This long after stop(), all hosts are dead, and those with a `reap` are deleted.
    static constexpr VirtualTime maxLife = 12 * second;
    [[nodiscard]] static ResourcePath steadyHost(); ///< It never pauses, and no operator touches it.
    void refreshAll(SimulatedNode &node); ///< Sends a heartbeat of each host to this node.

private:
    struct HostRefresher {
        ResourcePath host;
        int ttl; ///< Seconds.
        int reap = 0; ///< Seconds; 0: never.
        bool sendsKeepAlives = true;
        SimulatedNode *node = nullptr;
        HeartbeatState state{};
    };
    void refresh(HostRefresher &refresher);
    void interfere(const HostRefresher &refresher);
    [[nodiscard]] static QByteArray bodyOf(const HostRefresher &refresher);
    void refreshLater(HostRefresher &refresher, VirtualTime least, VirtualTime most);

    Cluster &m_cluster;
    Random m_random;
    std::vector<HostRefresher> m_refreshers;
    bool m_isRunning = false;
};

} // namespace nesoi::simulation
