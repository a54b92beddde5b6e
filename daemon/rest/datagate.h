// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "rest/nodecontext.h"
#include "rest/routes.h"

#include <chrono>
#include <optional>

namespace nesoi
{

/// Keeps requests away from a node that lacks the cluster's data (docs/reference/cluster.md, "A node without data").
/// After a restart, it also lets changes wait until the node has the policies and schemas that it has missed.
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
    /// Returns whether any request may have to wait. Once false, it stays so and costs no lock.
    [[nodiscard]] bool isStarting();
    /// Returns until when a request waits for the changes that the node has missed; nothing: not at all.
    [[nodiscard]] std::optional<Clock::time_point> endOfCatchingUp(const Request &request, const Route &route) const;

    /// Returns whether a route reads or changes the data.
    [[nodiscard]] static bool needsData(const Route &route);
    [[nodiscard]] static Problem problem();

private:
    const NodeContext &m_node;
    bool m_isOpen = false;
    bool m_hasCaughtUp = false; ///< Or the time for it is over.
};

} // namespace nesoi
