// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/networkaddress.h"
#include "random.h"
#include "timeline.h"

#include <QByteArray>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace nesoi::simulation
{

/// The faults of the network.
struct NetworkConditions {
    double loss = 0; ///< Probability for each datagram, 0 … 1.
    double duplication = 0;
    double reordering = 0; ///< Fraction of datagrams that are delayed by up to 300 ms.
    double breaking = 0; ///< Probability for each request over TCP.
    VirtualTime extraDelay = 0; ///< Added to every delay.
};

/// Datagrams and connections between numbered nodes.
class SimulatedNetwork
{
public:
    using Receiver = std::function<void(int from, const QByteArray &datagram)>;

    SimulatedNetwork(Timeline &timeline, Random random);

    [[nodiscard]] static NetworkAddress addressOf(int node);
    [[nodiscard]] static int nodeAt(const NetworkAddress &address); ///< −1 if no node has it.

    void listen(int node, Receiver receiver);
    void stopListening(int node);
    void send(int from, int to, const QByteArray &datagram);

    /// Sends a request over TCP. respond: handles it at the other node, and returns the sizes of request and response.
    /// ended: called once, with whether the response arrived in time.
    void request(int from, int to, std::function<qint64()> respond, std::function<void(bool hasSucceeded)> ended);

    void setConditions(const NetworkConditions &conditions) { m_conditions = conditions; }
    [[nodiscard]] const NetworkConditions &conditions() const { return m_conditions; }
    /// Assigns a node to a group. Nodes of different groups do not reach each other. By default a node is in group 0.
    void setGroup(int node, int group) { m_groups[node] = group; }
    void joinGroups() { m_groups.clear(); }
    void isolate(int node) { m_isolated.insert(node); } ///< From everyone, until it rejoins.
    void rejoin(int node) { m_isolated.erase(node); }
    [[nodiscard]] bool isIsolated(int node) const { return m_isolated.contains(node); }
    void cut(int from, int to) { m_cut.insert({from, to}); } ///< One way.
    void mend() { m_cut.clear(); }
    [[nodiscard]] bool hasCuts() const { return !m_cut.empty(); }
    [[nodiscard]] bool reaches(int from, int to) const;
    /// Lets all connections from and to a node time out. Its datagrams still pass.
    void blockTcp(int node) { m_withoutTcp.insert(node); }
    void unblockTcp(int node) { m_withoutTcp.erase(node); }
    [[nodiscard]] bool hasTcp(int node) const { return !m_withoutTcp.contains(node); }
    /// Returns whether a round trip is short enough for any request over TCP to succeed.
    [[nodiscard]] bool canAnswerInTime() const;

private:
    [[nodiscard]] VirtualTime delay();
    [[nodiscard]] bool isConnected(int from, int to);
    void deliver(int from, int to, const QByteArray &datagram);

    Timeline &m_timeline;
    Random m_random;
    NetworkConditions m_conditions;
    std::map<int, Receiver> m_receivers;
    std::map<int, int> m_groups;
    std::set<int> m_isolated;
    std::set<int> m_withoutTcp;
    std::set<std::pair<int, int>> m_cut;
};

} // namespace nesoi::simulation
