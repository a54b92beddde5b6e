// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"
#include "rest/streams/eventfilter.h"

namespace nesoi::simulation
{

/// A client of GET /events that checks whether it receives the right events. Sometimes it reads slowly or disconnects,
/// and resumes with its last id at the same node or another one.
class EventStreamClient
{
public:
    /// target: as in a request.
    EventStreamClient(Cluster &cluster, const QByteArray &target);

    void start();
    void check();

private:
    void connectLater(VirtualTime max);
    void connect();
    bool take(const QByteArray &bytes);
    void takeBlocks(const QByteArray &bytes);
    void takeBlock(const QByteArray &block);
    void takeReset(quint64 number);
    void takeEvent(quint64 number, const QByteArray &kind, const QByteArray &data);
    /// Checks that it has received all wanted events up to this number.
    void moveTo(quint64 number);
    void breakOff();
    void disconnect(quint64 connection);
    void ended();
    void readOn();
    [[nodiscard]] bool isConnected() const;
    [[nodiscard]] bool wants(const SimulatedLive::Visible &visible) const;
    [[nodiscard]] const std::vector<SimulatedLive::Visible> &visible() const { return m_node->live().visible(); }
    void object(const QByteArray &what);

    Cluster &m_cluster;
    Random m_random;
    const QByteArray m_target;
    EventFilter m_filter;
    QByteArray m_lastId;
    SimulatedNode *m_node = nullptr; ///< The node that it is or was last connected to.
    quint64 m_life = 0; ///< Number of that node's start.
    quint64 m_token = 0; ///< While it is connected.
    quint64 m_connection = 0; ///< Counts them.
    quint64 m_position = 0; ///< It knows all changes up to this number.
    bool m_isSlow = false;
    bool m_isBroken = false; ///< The connection is broken, and the node has not noticed yet.
    VirtualTime m_readsSince = 0; ///< Since when it has been connected and not slow.
};

} // namespace nesoi::simulation
