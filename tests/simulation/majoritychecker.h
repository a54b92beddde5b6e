// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <map>
#include <utility>

namespace nesoi::simulation
{

/// Checks which members count for the majority:
///  1. A replaced member does not count for a node that has been in contact with its successor for a while.
///  2. Every other member counts until it is forgotten, unless it has left or was removed.
///
/// Members whose data file was copied are not checked, because they have run at several addresses.
/// The first rule needs a node that knows the member's address: a digest has only ids, and its sender may fail before
/// it has sent the details.
class MajorityChecker
{
public:
    explicit MajorityChecker(Cluster &cluster);

    void check(); ///< Call it at least every two seconds.

private:
    /// Returns the only node that has run with this id, or null if there is no such node.
    [[nodiscard]] const SimulatedNode *onlyNodeOf(NodeId id) const;
    [[nodiscard]] bool isAddressKnown(const SimulatedNode &observer, NodeId id) const;
    [[nodiscard]] bool areInContact(const SimulatedNode &observer, const SimulatedNode &successor) const;

    Cluster &m_cluster;
    /// Since when an observer has counted a replaced member, although it is in contact with the successor.
    std::map<std::pair<int, NodeId>, VirtualTime> m_countedSince;
};

} // namespace nesoi::simulation
