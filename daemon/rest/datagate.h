// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "rest/nodecontext.h"
#include "rest/routes.h"

#include <chrono>

namespace nesoi
{

/// Keeps requests away from a node that lacks the cluster's data (docs/reference/cluster.md, "A node without data").
///
/// Threads: one instance per HTTP worker, on its thread.
class DataGate
{
public:
    using Clock = std::chrono::steady_clock;

    explicit DataGate(const NodeContext &node)
        : m_node(node)
    {
    }

    /// Returns whether the node has the data. Once true, it stays so and costs no lock.
    [[nodiscard]] bool isOpen();
    /// Returns until when a request that arrives now waits for the data.
    [[nodiscard]] Clock::time_point endOfWait() const;

    /// Returns whether a route reads or changes the data.
    [[nodiscard]] static bool needsData(const Route &route);
    [[nodiscard]] static Problem problem();

private:
    const NodeContext &m_node;
    bool m_isOpen = false;
};

} // namespace nesoi
