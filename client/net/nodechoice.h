// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace nesoi::client
{

/// Decides which node gets one request next. It sends nothing itself. Nodes are indexes of Nodes::targets.
class NodeChoice
{
public:
    enum class Step : std::uint8_t {
        Try, ///< The request goes to node().
        Search, ///< All untried nodes are probed, to find one that is neither cut off nor stale.
        UseOutdated, ///< There is no better node than outdated().
        AwaitStale, ///< The request waits until node() has caught up.
        Fail, ///< No node is left.
    };

    /// A node that is cut off or stale.
    struct Outdated {
        std::size_t node = 0;
        HttpResponse response{};
        bool isProbe = false; ///< The node has not received the request yet.
    };

    NodeChoice(std::size_t count, std::size_t first);

    [[nodiscard]] std::size_t first() const { return m_first; }
    [[nodiscard]] std::size_t node() const { return m_node; }
    /// A node that was added after the request began counts as tried.
    [[nodiscard]] bool isTried(std::size_t node) const { return node >= m_isTried.size() || m_isTried[node]; }
    /// Returns whether the response of a node that is cut off or stale is good enough.
    [[nodiscard]] bool acceptsOutdated() const { return m_acceptsOutdated; }
    /// Returns the first node that was avoided. Call it only after the steps Search and UseOutdated.
    [[nodiscard]] const Outdated &outdated() const { return *m_outdated; }

    void select(std::size_t node);
    /// Leaves node() after a failure. mayCatchUp: it has failed only because it is stale. preferred: as for avoid().
    [[nodiscard]] Step skip(bool mayCatchUp, std::size_t preferred);
    /// Leaves a node that is cut off or stale. preferred: the node that other requests use.
    [[nodiscard]] Step avoid(Outdated outdated, std::size_t preferred, bool maySearch);
    /// Returns to outdated(), and ends the search.
    [[nodiscard]] Outdated takeOutdated();

private:
    std::size_t m_first;
    std::size_t m_node;
    std::vector<bool> m_isTried; ///< For each node
    std::optional<Outdated> m_outdated;
    bool m_acceptsOutdated;
    std::optional<std::size_t> m_staleNode; ///< The first one that was too stale for the request
    bool m_hasWaited = false; ///< A request waits only once for a stale node.
};

} // namespace nesoi::client
