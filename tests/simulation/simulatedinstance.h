// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rolloutchecker.h"

#include <optional>

namespace nesoi::simulation
{

/// A small replacement for `nesoi run` and its program. It follows the application and its rollout through any node.
class SimulatedInstance
{
public:
    static constexpr VirtualTime maxFlawDelay = second; ///< A flaw shows within this time.

    SimulatedInstance(Cluster &cluster, RolloutChecker &checker, ResourcePath host);
    Q_DISABLE_COPY_MOVE(SimulatedInstance)

    /// From now on it does not restart, and takes what its node has, even if that is older than what it had.
    void heal() { m_isHealed = true; }
    [[nodiscard]] const ResourcePath &host() const { return m_host; }
    [[nodiscard]] const QByteArray &version() const { return m_running.version; }

private:
    struct Program {
        QByteArray version{};
        int config = 0;
    };

    void tick();
    void read();
    [[nodiscard]] Program wanted();
    void use(const Program &program);
    void fail();
    void restart();
    void sendHeartbeat();
    void noteClock();
    [[nodiscard]] SimulatedConfig::Flaw flawOf(int config);
    [[nodiscard]] VirtualTime now() const { return m_cluster.timeline().now(); }

    Cluster &m_cluster;
    RolloutChecker &m_checker;
    Random m_random;
    const ResourcePath m_host;
    SimulatedNode *m_node = nullptr;
    RecordPointer m_application;
    RecordPointer m_rollout;
    Program m_running;
    QByteArray m_refused; ///< A version.
    std::optional<VirtualTime> m_failsAt;
    std::optional<qint64> m_clockAhead; ///< Of its first heartbeat with the running version.
    VirtualTime m_nextHeartbeat = 0;
    VirtualTime m_nextRestart = 0;
    bool m_isHealed = false;
};

} // namespace nesoi::simulation
