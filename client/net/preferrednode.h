// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"
#include "net/nodes.h"

#include <cstddef>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Sorts the URLs of nodes into the order of one instance (rendezvous hashing). So a fleet is spread evenly, and so
/// are the instances of a node that fails. A new node takes over only its own share.
void spreadOverNodes(std::vector<std::string> &urls, const std::string &instance);

/// Brings a client back to an earlier node of its list once that node is ready again.
class PreferredNode
{
public:
    /// interval: the average time between two checks. They cost nothing while the client uses its first node.
    PreferredNode(EventLoop &loop, Nodes &nodes, Clock::duration interval);

private:
    void scheduleCheck();
    void check(std::size_t node);

    Nodes &m_nodes;
    Clock::duration m_interval;
    NodeRequest m_request;
    Timer m_timer;
};

} // namespace nesoi::client
