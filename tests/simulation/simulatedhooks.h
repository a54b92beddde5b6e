// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hookcoordinator.h"
#include "hooks/notifier.h"
#include "random.h"
#include "storage/writer.h"

#include <functional>
#include <vector>

namespace nesoi::simulation
{

class SimulatedNode;
struct World;

/// A node's web-hooks: nesoid's own HookCoordinator and Notifier, with simulated clocks, disk, network and receivers.
/// It exists while the node is up.
class SimulatedHooks final : public CommitListener, private HookCoordinator::Environment
{
public:
    /// kept: the checkpoints in the data file.
    SimulatedHooks(World &world, SimulatedNode &node, Random random, const Checkpoints &kept);

    void committed(const Commit &commit) override;
    void stop(const std::function<void()> &done) { m_coordinator.stop(done); }
    [[nodiscard]] const Checkpoints &checkpoints() const { return m_notifier.checkpoints(); }

private:
    [[nodiscard]] MonotonicMs now() const override;
    [[nodiscard]] qint64 clusterMicroseconds() const override;
    [[nodiscard]] HookCoordinator::Cluster cluster() const override;
    void callAfter(MonotonicMs delay, std::function<void()> callback) override;
    void setLeading(bool isLeading) override;
    void keep(std::vector<Checkpoint> &&checkpoints, Done done) override;
    void request(const Member &member, Received received) override;
    void send(const CheckpointSchedule::Transfer &transfer, Done done) override;
    void deliver(const HookDelivery &delivery) override;

    void tick();
    [[nodiscard]] std::vector<Checkpoint> withFault(std::vector<Checkpoint> checkpoints) const;

    World &m_world;
    SimulatedNode &m_node;
    Random m_random;
    Notifier m_notifier;
    HookCoordinator m_coordinator;
    bool m_wantsCommits = false; ///< Also those that do not change web-hooks.
};

} // namespace nesoi::simulation
