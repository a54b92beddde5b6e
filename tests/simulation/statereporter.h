// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"
#include "common/api/instances/instancestate.h"

#include <optional>

namespace nesoi::simulation
{

/// Knows the true state of one instance, and tells the nodes why its host is missing. One in four behaves like a client
/// of 0.4.0, which only deletes the host.
class StateReporter
{
public:
    /// isOld: it surely reports no states.
    StateReporter(Cluster &cluster, ResourcePath host, bool isOld);

    void noteHeartbeat();
    /// Deletes the host, and reports a state. node: null if the instance reaches none. attributes: those that the
    /// report shares with the host, without braces.
    void leave(SimulatedNode *node, InstanceState state, const QByteArray &attributes);
    /// Sends the report of a restart that has not reached a node yet.
    void sendPending(SimulatedNode &node);

    /// Chooses whether the instance keeps serving, stops, crashes, hangs in a restart or is killed.
    void chooseFate();
    /// Call it while the instance serves.
    void meetFate(SimulatedNode &node, const QByteArray &attributes);
    /// Returns what is wrong unless the instance has met its fate, and instancesOf() shows that on each node.
    [[nodiscard]] std::optional<QByteArray> trouble(const ResourcePath &application) const;

    [[nodiscard]] bool isServing() const { return m_state == InstanceState::Serving; }
    [[nodiscard]] bool hasFate() const { return m_fate.has_value(); }
    [[nodiscard]] bool hasEnded() const { return m_hasMetFate && !isServing(); }

private:
    [[nodiscard]] QByteArray stateOn(const SimulatedNode &node, const ResourcePath &subject) const;

    Cluster &m_cluster;
    const ResourcePath m_host;
    const bool m_isOld;
    InstanceState m_state = InstanceState::Waiting;
    QByteArray m_pendingReport;
    std::optional<InstanceState> m_fate;
    bool m_hasMetFate = false;
};

} // namespace nesoi::simulation
