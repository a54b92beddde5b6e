// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "writes/writecoordinator.h"

#include <map>
#include <optional>

namespace nesoi::simulation
{

class SimulatedNode;
struct World;

/// A small replacement for nesoid's WriteService, with the real WriteCoordinator. It lives while its node is up.
class SimulatedWrites
{
public:
    SimulatedWrites(World &world, SimulatedNode &node, quint64 firstNumber);

    void write(WriteRequest &&request, WriteCoordinator::Finished finished);
    void receive(int from, const QByteArray &datagram);
    void flush();
    [[nodiscard]] bool isIdle() const { return m_coordinator.isIdle(); }

    /// As in nesoid, it is as old as the last tick of the gossip.
    [[nodiscard]] const WriteRoster &roster();
    void forgetRoster() { m_roster.reset(); }

private:
    [[nodiscard]] WriteEnvironment environment(quint64 firstNumber);
    void tick();
    void request(const OutgoingWriteRequest &outgoing);
    [[nodiscard]] QByteArray mutateCalls(const QByteArray &bytes);
    [[nodiscard]] QByteArray mutateAnswers(const QByteArray &bytes) const;

    World &m_world;
    SimulatedNode &m_node;
    const quint64 m_cluster;
    std::optional<WriteRoster> m_roster;
    WriteCoordinator m_coordinator;
    bool m_isTicking = false;
    std::map<quint64, quint64> m_trueNumbers; ///< Of the calls that a mutant has renumbered.
};

} // namespace nesoi::simulation
