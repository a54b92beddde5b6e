// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"
#include "net/nodes.h"

#include <cstddef>
#include <vector>

namespace nesoi::client
{

/// Warns if a running client has only one of several nodes left, as when the nodes are replaced one by one and its list
/// is not updated. It also keeps the addresses of their names current.
class SpareNodes
{
public:
    SpareNodes(EventLoop &loop, Nodes &nodes);

private:
    void beginCheck();
    void check(std::size_t node, std::size_t remaining);
    void conclude();

    Nodes &m_nodes;
    HttpTransfer m_probe;
    Timer m_timer;
    std::vector<NodeTarget> m_reached; ///< In this check
    bool m_hadSeveral = false;
    bool m_hasWarned = false;
};

} // namespace nesoi::client
