// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/membership.h"

#include <map>
#include <optional>

namespace nesoi
{

/// Knows which members do not respond to comparisons, and decides whether this node is behind: it hears ready members,
/// but cannot fetch from any of them. Such a node is not ready.
///
/// Both ends of a blocked link see failures. So a node gives way only to a member that still compares with others, or
/// to the leader. If all nodes are blocked, the leader therefore stays ready.
class FetchHealth
{
public:
    struct Facts {
        NodeId leader{};
        bool isCutOff = false;
        bool hasWaited = false; ///< The node is about to become ready without a comparison.
    };

    explicit FetchHealth(int intervalMs);

    /// Records a request that has got no valid response.
    void noteFailure(NodeId peer, MonotonicMs now);
    /// Records that the node has fetched some records, or has the same ones as a member.
    void noteProgress() { m_failures.reset(); }
    /// Records a finished comparison over TCP. isComplete: Comparison::isComplete().
    void noteFinished(NodeId peer, bool isComplete);
    void update(const Membership &members, const Facts &facts, MonotonicMs now);

    /// Returns when the last comparison with a member failed, or nothing if it did not.
    [[nodiscard]] std::optional<MonotonicMs> failedAt(NodeId peer) const;
    [[nodiscard]] bool isBehind() const { return m_isBehind; }

private:
    struct Failures {
        MonotonicMs first = 0;
        MonotonicMs last = 0;
    };

    const MonotonicMs m_patienceMs;
    std::map<NodeId, MonotonicMs> m_failedAt;
    std::optional<Failures> m_failures; ///< Since the last progress.
    bool m_isBehind = false;
};

} // namespace nesoi
