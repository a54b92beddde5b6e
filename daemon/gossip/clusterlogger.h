// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "access/envelope.h"
#include "gossip/clusterview.h"

#include <atomic>
#include <map>
#include <mutex>
#include <optional>
#include <set>

namespace nesoi
{

/// Logs one line for each change in the cluster: members that join, fail or leave, new leaders, wrong clocks, and
/// refused messages.
class ClusterLogger
{
public:
    /// A larger offset causes a warning. Below half of it, the clock is right again.
    static constexpr double wrongClockMs = 2000;

    void note(const ClusterView &view, const GossipNode &gossip, MonotonicMs now);

private:
    void noteState(const Member &member);
    void noteClock(const Member &member);
    void noteData(const ClusterView &view, const GossipNode &gossip, MonotonicMs now);
    void noteBehind(const ClusterView &view);
    void noteTimeJump(const ClusterView &view);
    void noteLeader(const ClusterView &view);
    void noteMajority(const ClusterView &view, const GossipNode &gossip);
    void noteRefused(const GossipNode::Statistics &gossip, MonotonicMs now);

    std::map<NodeId, MemberState> m_states;
    std::set<NodeId> m_wrongClocks;
    GossipNode::Statistics m_refused; ///< The counts that were logged last.
    MonotonicMs m_logsRefusedAt = 0;
    NodeId m_leader;
    bool m_isCutOff = false;
    bool m_isBehind = false;
    bool m_isHeld = false;
    std::optional<MonotonicMs> m_timeJumpedAt;
    std::optional<MonotonicMs> m_warnsOfDataAt; ///< Set while the node lacks the cluster's data.
};

/// Counts the messages of other nodes that cannot be read, and logs the reason once a minute for each sender address.
///
/// Threads: any.
class UnreadableLogger
{
public:
    void note(const NetworkAddress &from, EnvelopeError error);
    [[nodiscard]] quint64 count() const { return m_count.load(std::memory_order_relaxed); }

private:
    std::atomic<quint64> m_count{0};
    std::mutex m_mutex; ///< Guards what follows.
    std::set<NetworkAddress> m_logged; ///< Senders in the current minute.
    MonotonicMs m_minuteBegan = 0;
};

} // namespace nesoi
