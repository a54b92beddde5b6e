// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterview.h"
#include "status/statusentry.h"

#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace nesoi
{

/// Pairs of nodes, each with the smaller id first.
using NodePairs = std::set<std::pair<NodeId, NodeId>>;

/// Finds the members that are live, but have long been without direct contact with this node. It sends nothing.
///
/// It waits for longer than the detection of a failure takes, so a node that is dead or cut off has no broken links.
///
/// Threads: one.
class LinkWatch
{
public:
    /// Call it about once a second. withoutReports: NodeReports::failingPeers().
    void update(const ClusterView &view, const std::set<NodeId> &withoutReports);
    [[nodiscard]] const std::vector<NodeId> &unreached() const { return m_unreached; }

private:
    /// A limit needs both values, because the gossip interval is a setting, and this process may be paused.
    struct Moment {
        MonotonicMs time = 0;
        quint64 round = 0;
    };
    struct Contact {
        Moment byReport;
        Moment byDatagram;
    };

    std::map<NodeId, Contact> m_contacts; ///< The last ones with each live member
    std::vector<NodeId> m_unreached;
};

/// Returns one entry for all the pairs whose nodes are both live, or none.
[[nodiscard]] std::vector<StatusEntry> checkLinks(const ClusterView &view, const NodePairs &broken);

/// Returns null if the view lacks that member.
[[nodiscard]] const Member *findMemberIn(const ClusterView &view, NodeId id);

} // namespace nesoi
