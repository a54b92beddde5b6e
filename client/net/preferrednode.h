// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"
#include "net/nodes.h"

#include <cstddef>

namespace nesoi::client
{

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
